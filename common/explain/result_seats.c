/*
 * result_seats.c: explains from the count's trace who got the seats, and who was passed over
 * (docs/spec/ranked.md §9).
 */
#include "common/explain/sentence.h"

#include "common/words/digits.h"
#include "common/words/words.h"

/* --- categories ------------------------------------------------------------------------------ */

/* Lists the options that have this reason, and returns how many.  With RESULT_BY_CAP, lists
 * only those that lost because `category` was full. */
static uint16_t with_reason(uint16_t out[static LIMIT_OPTIONS], const struct result_contest *c,
                            enum result_reason reason, uint16_t category)
{
	uint16_t all = result_order(c, 0, out), len = 0;

	for (uint16_t i = 0; i < all; i++)
		if (c->option[out[i]].reason == reason &&
		    (reason != RESULT_BY_CAP || c->settled.category[out[i]] == category))
			out[len++] = out[i];
	return len;
}

static void explain_categories(const struct result_sentences *to, const struct result_contest *c,
                               struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len;
	char names[RESULT_TEXT];

	for (uint16_t k = 0; k < c->contest->outcome.categories_len; k++) {
		const struct outcome_category *category = &c->contest->outcome.categories[k];
		const struct bidi_text name = bidi_isolate(c->contest->categories[k].name.in[l.names]);
		uint32_t eligible = 0;

		if ((len = with_reason(those, c, RESULT_BY_CAP, k)) > 0)
			say(to, "capped",
			    words_count(l.tag, "%s is passed over, because the category \"%s\" has reached its "
			                "limit.", "%s are passed over, because the category \"%s\" has reached "
			                "its limit.", len), result_names(names, c, those, len, l), name.text);
		end_paragraph(to);
		for (uint16_t i = 0; i < c->contest->options_len; i++)
			eligible += category->has[i] && outcome_is_eligible(c->settled.reason[i]);
		if (eligible < category->min)
			say(to, "unfilled", words_in(l.tag, "The category \"%s\" has too few eligible "
			                             "candidates to fill its reserved seats."), name.text);
		end_paragraph(to);
	}
	if ((len = with_reason(those, c, RESULT_BY_RESERVED_SEAT, 0)) > 0)
		say(to, "reserved",
		    words_count(l.tag, "%s is passed over, because the remaining seats are reserved.",
		                "%s are passed over, because the remaining seats are reserved.", len),
		    result_names(names, c, those, len, l));
	end_paragraph(to);
}

/* --- recounts -------------------------------------------------------------------------------- */

static bool has_lot(const struct count *count)
{
	const struct count_round *last = &count->round[count->rounds_len - 1];

	for (const struct count_round *r = count->round; r <= last; r++)
		if (r->tied != 0 && r->tie_round == 0)
			return true;
	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		if (count_has(count->placed_by_lot, i) &&
		    (count->elected_in[i] > 0 || last->votes[i] >= last->quota))
			return true;
	return false;
}

static void explain_earlier_count(const struct result_sentences *to, const struct result_contest *c,
                                  unsigned int index, struct result_locale l)
{
	const struct count *count = count_at(&c->count, index);
	uint64_t left = (count->kept & ~count->protected) | count->over_cap;
	char votes[DIGITS_TEXT], names[RESULT_TEXT];

	say(to, "recounts", words_in(l.tag, "Count %u gave seats in this order:"), index + 1);
	for (unsigned int place = 1; left != 0; place++) {
		const uint8_t option = count_option_at(count, place);
		const unsigned int round = count->elected_in[option];
		uint64_t n;

		if (!count_has(left, option))
			continue;
		left &= ~(UINT64_C(1) << option);
		n = count->round[round - 1].votes[option];
		say(to, "recounts", words_in(l.tag, "%s (%s in round %u)%s"),
		    result_name(c, option, l).text,
		    n % count->one == 0 ? digits_text(votes, l.tag, n / count->one, 0) :
		    digits_text(votes, l.tag, n, c->contest->rule->decimals), round, left != 0 ? "," : ".");
		if (place % (NAMES_PER_PARAGRAPH / 2) == 0)
			end_paragraph(to);
	}
	if (has_lot(count))
		say(to, NULL, "%s", words_in(l.tag, "An automatic lot broke a tie in that count."));
	say(to, "recounts", words_in(l.tag, "With %s, a limit would be exceeded, so the ballots were "
	                             "counted again."), result_set_names(names, c, count->over_cap, l));
	end_paragraph(to);
}

/* Names those who lost although they had a quota, or were among the last left. */
static void explain_losers(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	const uint64_t set = count_without_seat(&c->count, &c->contest->outcome);
	const uint64_t rejected = c->count.rejected;
	char names[RESULT_TEXT];

	if (rejected != 0)
		say(to, "rejected",
		    words_count(l.tag, "%s lost, because at least as many voters ranked them below “%s” as "
		                "above it.", "%s lost, because at least as many voters ranked them below "
		                "“%s” as above it.", (unsigned int)__builtin_popcountll(rejected)),
		    result_set_names(names, c, rejected, l),
		    result_name(c, c->contest->outcome.reopen, l).text);
	if (set != 0)
		say(to, "no-free-seat", words_in(l.tag, "No seat was free for %s, despite a full quota: "
		                                 "the winners of an earlier count keep their seats."),
		    result_set_names(names, c, set, l));
	end_paragraph(to);
}

static void explain_new_rules(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	const uint64_t changed = c->changed_by_new_rules;
	uint64_t gain = changed, loss;
	char names[RESULT_TEXT];

	if (gain == 0)
		return;
	for (unsigned int i = 0; i < c->contest->options_len; i++)
		gain &= ~((uint64_t)c->outcome.is_elected[i] << i);
	loss = changed & ~gain;
	say(to, NULL, "%s", words_in(l.tag, "This result follows the counting rules that were signed "
	                             "for this vote. Kalpis has since corrected them."));
	if (loss != 0)
		say(to, "new-rules", words_in(l.tag, "The new rules would not elect %s."),
		    result_set_names(names, c, loss, l));
	if (gain != 0)
		say(to, "new-rules", words_in(l.tag, "The new rules would elect %s."),
		    result_set_names(names, c, gain, l));
	end_paragraph(to);
}

/* --- the order of election ------------------------------------------------------------------- */

/* ranked.md 7.3: names the round that ordered two who won together with equal votes. */
static void explain_equal_winners(const struct result_sentences *to, const struct result_contest *c,
                                  uint16_t a, uint16_t b, struct result_locale l)
{
	const struct count *count = &c->count;
	unsigned int round = count->elected_in[a];

	if (round != count->elected_in[b] || count_has(count->protected, a))
		return;
	while (round > 0 && count->round[round - 1].votes[a] == count->round[round - 1].votes[b])
		round--;
	if (round > 0 && round < count->elected_in[a] &&
	    count->round[round - 1].votes[a] > count->round[round - 1].votes[b])
		say(to, "order-round", words_in(l.tag, "%s finished level with %s, but had more votes in "
		                                "round %u."),
		    result_name(c, a, l).text, result_name(c, b, l).text, round);
}

/* Names two neighbours in the count's order whom the lot separated, if the first has a seat. */
static void explain_order_lot(const struct result_sentences *to, const struct result_contest *c,
                              uint16_t first, uint16_t second, struct result_locale l)
{
	if (count_has(c->count.placed_by_lot, second) &&
	    (c->outcome.is_elected[first] || outcome_is_reopen(&c->contest->outcome, first)))
		say(to, "order-lot",
		    words_in(l.tag, "%s and %s had equal votes, so an automatic lot "
		                    "put them in this order."),
		    result_name(c, first, l).text, result_name(c, second, l).text);
}

void result_explain_last_seat(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	const uint16_t *order = c->table.by_place;

	for (uint16_t i = 1; c->count.rounds_len > 0 && i < c->table.options; i++)
		if (c->outcome.is_elected[order[i - 1]] && !c->outcome.is_elected[order[i]])
			explain_order_lot(to, c, order[i - 1], order[i], l);
	end_paragraph(to);
}

static void explain_order(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	const uint16_t *order = c->table.by_place;
	const bool *has_won = c->outcome.is_elected;
	const unsigned int all = c->outcome.elected;
	char labelled[RESULT_TEXT];

	if (all > 1)
		say(to, NULL, "%s", result_has_things(c) ? words_in(l.tag, "Chosen in this order:") :
		                                           words_in(l.tag, "Order of election:"));
	for (unsigned int i = 0, n = 0; all > 1 && n < all; i++) {
		if (!has_won[order[i]])
			continue;
		n++;
		say(to, "order", "%u. %s%s", n, c->option[order[i]].status == RESULT_ELECTED ?
		    result_name(c, order[i], l).text : result_labelled_name(labelled, c, order[i], l),
		    n < all ? "," : ".");
		if (n % NAMES_PER_PARAGRAPH == 0 || n == all)
			end_paragraph(to);
	}
	for (uint16_t i = 1; i < c->table.options; i++) {
		explain_order_lot(to, c, order[i - 1], order[i], l);
		if (has_won[order[i - 1]] && has_won[order[i]])
			explain_equal_winners(to, c, order[i - 1], order[i], l);
		end_paragraph(to);
	}
}

void result_explain_seats(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len;
	char names[RESULT_TEXT];

	if (!c->has_outcome || c->is_annulled)
		return;
	result_explain_winners(to, c, l);
	result_explain_slate(to, c, l);
	if (c->outcome.kind != OUTCOME_DECIDED)
		return;
	for (unsigned int i = 0; i < c->count.earlier_len; i++)
		explain_earlier_count(to, c, i, l);
	if (c->count.rounds_len > 0)
		explain_order(to, c, l);
	explain_categories(to, c, l);
	explain_losers(to, c, l);
	if (c->has_rounds && (len = with_reason(those, c, RESULT_BY_PLACE, 0)) > 0)
		say(to, "replacements",
		    words_count(l.tag, "%s is next in the order of the count, and wins instead.",
		                "%s are next in the order of the count, and win instead.", len),
		    result_names(names, c, those, len, l));
	end_paragraph(to);
	result_explain_vacancies(to, c, l);
	explain_new_rules(to, c, l);
}
