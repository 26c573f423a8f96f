/*
 * result_explain.c: the sentences that explain how an outcome follows from the counts, and the
 * notes that apply to the whole election.
 */
#include "common/explain/result_explain.h"

#include "common/audit/result_doubt.h"
#include "common/audit/ties.h"
#include "common/define/format_number.h"
#include "common/define/rule_words.h"
#include "common/explain/result_rule_words.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { NAMES_PER_PARAGRAPH = 12 };   /* the longest names then fit in RESULT_TEXT */

__attribute__((format(printf, 3, 4)))
static void say(const struct result_sentences *to, const char *fact, const char *format, ...)
{
	char text[RESULT_TEXT];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	to->sentence(to->ctx, fact, text);
}

static void end_paragraph(const struct result_sentences *to)
{
	to->end_paragraph(to->ctx);
}

/* --- single transferable vote ---------------------------------------------------------------- */

static void explain_rounds(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	const uint64_t quota = count_quota(&c->count) / c->count.one;
	char text[DIGITS_TEXT], round[RESULT_TEXT];

	if (result_cell(c, ROW_QUOTA, 0).is_shown) {
		say(to, NULL, "%s", words_in(l.tag, c->contest->rule->sentence));
		say(to, "quota", words_in(l.tag, "The quota for a seat starts at %s votes, and falls if "
		                          "votes are exhausted."),
		    digits_text(text, l.tag, result_cell(c, ROW_QUOTA, 0).figure, c->table.decimals));
	} else if (c->count.rounds_len > 0) {
		say(to, "quota", words_count(l.tag, "The quota for a seat is %s vote.",
		                             "The quota for a seat is %s votes.", quota),
		    digits_text(text, l.tag, quota, 0));
	}
	if (c->redirected > 0)
		say(to, "redirected",
		    words_count(l.tag, "%s ballot had a withdrawn candidate first, and counts for its next "
		                "choice.", "%s ballots had a withdrawn candidate first, and count for "
		                "their next choice.", c->redirected),
		    digits_text(text, l.tag, c->redirected, 0));
	if (c->only_withdrawn > 0)
		say(to, "only-withdrawn",
		    words_count(l.tag, "%s ballot ranked only withdrawn candidates.",
		                "%s ballots ranked only withdrawn candidates.", c->only_withdrawn),
		    digits_text(text, l.tag, c->only_withdrawn, 0));
	end_paragraph(to);
	for (const uint16_t *s = c->table.column; s < c->table.column + c->table.columns; s++) {
		if (result_round(round, c, *s, l)[0] != '\0')
			say(to, "transfers", words_in(l.tag, "Round %u: %s"), *s + 1u, round);
		end_paragraph(to);
	}
	if (c->table.columns < c->count.rounds_len)
		say(to, NULL, "%s", words_in(l.tag, "The rounds that are not shown only pass on more "
		                             "surplus votes."));
	if (result_cell(c, ROW_EXHAUSTED, 0).is_shown)
		say(to, NULL, "%s", words_in(l.tag, "Exhausted votes could not be transferred: the ballot "
		                             "had no further choice, or a fraction was lost in rounding."));
}

/* --- majorities and ties --------------------------------------------------------------------- */

static void explain_stage_tie(const struct result_sentences *to, const struct result_contest *c,
                              unsigned int stage, struct result_locale l)
{
	const struct count_round *s = &c->count.round[stage];
	const struct bidi_text from = result_name(c, count_source(s), l);
	const uint64_t each = result_cell(c, count_source(s), stage - 1).figure;
	char names[RESULT_TEXT], votes[DIGITS_TEXT];

	say(to, "broken-ties", words_in(l.tag, "In round %u, %s were tied at %s each."), stage,
	    result_set_names(names, c, s->tied, l), digits_text(votes, l.tag, each, c->table.decimals));
	if (s->tie_round > 0)
		say(to, "broken-ties", s->surplus != 0 ?
		    words_in(l.tag, "By the rules, the latest round in which they differed decides: %s had "
		             "more votes in round %u, so that surplus was transferred first.") :
		    words_in(l.tag, "By the rules, the latest round in which they differed decides: %s had "
		             "fewer votes in round %u, and was eliminated."), from.text, s->tie_round);
	else
		say(to, "broken-ties", s->surplus != 0 ?
		    words_in(l.tag, "Earlier rounds did not settle it, so an automatic lot did: the "
		             "surplus of %s was transferred first.") :
		    words_in(l.tag, "Earlier rounds did not settle it, so an automatic lot did: %s was "
		             "eliminated."), from.text);
	end_paragraph(to);
}

static void explain_later_ties(const struct result_sentences *to, const struct result_contest *c,
                               struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], all = result_order(c, 0, order), those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < all; i++) {
		if (c->is_tied_later[order[i]])
			those[len++] = order[i];
		if (len == 0 ||
		    (i + 1 < all && result_votes(c, 0, order[i + 1]) == result_votes(c, 0, order[i])))
			continue;
		say(to, "later-ties", words_in(l.tag, "Once that was settled, there was another tie: %s."),
		    result_names(names, c, those, len, l));
		len = 0;
	}
}

static void explain_tie_winners(const struct result_sentences *to, const struct result_contest *c,
                                struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->outcome.is_tied[i] && c->option[i].status == RESULT_ELECTED)
			those[len++] = i;
	if (len > 0 && c->lots > 0)
		say(to, "tie-winners", words_in(l.tag, "After the published decision, %s won."),
		    result_names(names, c, those, len, l));
}

/* The manifest's tie rule defaults to "again" (a new vote), so that value may not be a deliberate
 * choice.  The text therefore names the tie rule only if it is a lot. */
static void explain_tie(const struct result_sentences *to, const struct result_contest *c,
                        struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->outcome.is_tied[i])
			those[len++] = i;
	if (len == 0)
		return;
	say(to, "tie", words_in(l.tag, "There is a tie in the count: %s."),
	    result_names(names, c, those, len, l));
	explain_tie_winners(to, c, l);
	explain_later_ties(to, c, l);
	len = result_with_status(c, RESULT_TIED, those);
	if (len > 0 && c->result->stated.is_meeting)
		say(to, NULL, "%s", words_in(l.tag, "A run-off is a separate vote with its own result. The "
		                             "minutes say how the meeting dealt with this tie."));
	else if (len == 1)
		say(to, "tied-alone", words_in(l.tag, "%s is the only one still tied, but does not win "
		                               "automatically: that takes a published decision."),
		    result_name(c, those[0], l).text);
	else if (len > 1)
		say(to, NULL, "%s", c->contest->is_tie_by_lot ?
		    words_in(l.tag, "It will be settled by lot.") :
		    words_in(l.tag, "The count does not settle it."));
}

void result_explain_ties(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len;
	char names[RESULT_TEXT];

	if (!c->has_outcome || c->outcome.kind != OUTCOME_DECIDED)
		return;
	explain_tie(to, c, l);
	end_paragraph(to);
	for (unsigned int i = 1; i < c->count.rounds_len; i++)
		if (c->count.round[i].tied != 0)
			explain_stage_tie(to, c, i, l);
	for (uint16_t i = 0; c->contest->lists != NULL && i < c->contest->outcome.apportion.lists_len;
	     i++)
		if ((len = ties_in_list(those, c, i)) > 0)
			say(to, "broken-ties", words_in(l.tag, "%s have equal votes, so their order on the "
			                                "list decides."),
			    result_names(names, c, those, len, l));
	end_paragraph(to);
}

static void explain_ballot_quorum(const struct result_sentences *to, const struct result_contest *c,
                                  const char *tag)
{
	const uint64_t needed = c->quorum.needed;
	char text[DIGITS_TEXT];

	say(to, "quorum", c->quorum.reached < needed ?
	    words_count(tag, "Too few people voted: %s ballot was needed.",
	                "Too few people voted: %s ballots were needed.", needed) :
	    words_count(tag, "The quorum of %s ballot was reached.",
	                "The quorum of %s ballots was reached.", needed),
	    digits_text(text, tag, needed, 0));
}

static void explain_weight_quorum(const struct result_sentences *to, const struct result_contest *c,
                                  const char *tag)
{
	const struct view *v = &c->view[c->ways - 1];   /* way: unweighted or weighted */
	char text[DIGITS_TEXT];

	say(to, "quorum-weight", c->quorum_weight.reached < c->quorum_weight.needed ?
	    words_in(tag, "The quorum by voting weight, which is %s, was not reached.") :
	    words_in(tag, "The quorum by voting weight, which is %s, was reached."),
	    digits_text(text, tag, c->quorum_weight.needed, v->decimals));
	if (v->is_weighted && v->is_told)   /* is_told: its size may be shown */
		say(to, "weight-cast", words_in(tag, "Those who voted have a weight of %s."),
		    digits_text(text, tag, c->quorum_weight.reached, v->decimals));
}

void result_explain_quorum(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	if (c->quorum.needed > 0)
		explain_ballot_quorum(to, c, l.tag);
	if (c->quorum_weight.needed > 0)
		explain_weight_quorum(to, c, l.tag);
	end_paragraph(to);
}

static void explain_needed(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	char text[DIGITS_TEXT];

	switch (c->outcome.kind) {
	case OUTCOME_NO_QUORUM:
		break;
	case OUTCOME_DEPENDS:
		say(to, NULL, "%s", words_in(l.tag, "The outcome depends on how many voting cards were "
		                             "handed out, which the public record does not show."));
		break;
	case OUTCOME_DECIDED:
		if (!c->has_pairs && c->ways == 1 && c->view[0].is_told &&
		    c->contest->outcome.needed != NEEDED_MOST)
			say(to, "needed", words_in(l.tag, "Votes needed: %s."),
			    digits_text(text, l.tag, c->outcome.least[0], c->view[0].decimals));
		break;
	}
}

/* --- unusual winners ------------------------------------------------------------------------- */

/* Did any ballot contribute to this elected option's seat? */
static bool has_support(const struct result_contest *c, uint16_t option)
{
	for (unsigned int s = 0; s < c->count.rounds_len; s++)
		if (c->count.round[s].votes[option] > 0)
			return true;
	for (uint16_t other = 0; c->has_pairs && other < c->contest->options_len; other++)
		if (c->pairs.before[option][other] > 0)
			return true;
	return !c->has_pairs && result_votes(c, 0, option) > 0;
}

static void explain_winners(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], elected = result_with_status(c, RESULT_ELECTED, those), len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < elected; i++)
		if (!has_support(c, those[i]))
			those[len++] = those[i];
	if (len > 0)
		say(to, "unsupported", c->has_pairs ?
		    words_count(l.tag, "%s wins although no ballot ranked them above anybody.",
		                "%s win although no ballot ranked them above anybody.", len) :
		    words_count(l.tag, "%s wins without a single vote.", "%s win without a single vote.",
		                len), result_names(names, c, those, len, l));
	if (result_with_status(c, RESULT_DECLINED, those) > 0)
		say(to, NULL, "%s", words_in(l.tag, "The count does not pass a declined seat on. If a "
		                             "decision names a successor, the tables still show what the "
		                             "count gave that person."));
}

/* --- categories, budgets and party lists ----------------------------------------------------- */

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

/* Counts the seats that no party list could take, plus those for which a list has no candidate. */
static uint32_t count_vacant(const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	uint32_t vacant = 0, awarded = 0;
	bool has_tie = false;

	for (uint16_t i = 0; i < rule->apportion.lists_len; i++) {
		vacant += c->settled.list[i].vacant;
		awarded += c->settled.list[i].seats;
		has_tie |= c->settled.list[i].reason == REASON_TIED;
	}
	return rule->apportion.lists_len == 0 || has_tie ? vacant : vacant + rule->seats - awarded;
}

static void explain_rules(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	char text[RULE_SENTENCE_TEXT];

	if (c->invalid_rankings > 0)
		say(to, "invalid", words_count(l.tag, "%u ballot held no valid ranking, and counts as "
		                               "blank.", "%u ballots held no valid ranking, and count as "
		                               "blank.", c->invalid_rankings), c->invalid_rankings);
	end_paragraph(to);
	for (unsigned int i = 0; c->has_outcome && rule_sentence(text, c->contest, i, l.names, l.tag);
	     i++) {
		to->sentence(to->ctx, "limits", text);
		end_paragraph(to);
	}
}

/* --- the order of election, and vacant seats ------------------------------------------------- */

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
		if (count_has(c->count.placed_by_lot, order[i]) &&
		    (has_won[order[i - 1]] || outcome_is_reopen(&c->contest->outcome, order[i - 1])))
			say(to, "order-lot", words_in(l.tag, "%s and %s had equal votes, so an automatic lot "
			                              "put them in this order."),
			    result_name(c, order[i - 1], l).text, result_name(c, order[i], l).text);
		end_paragraph(to);
	}
}

static void explain_vacancies(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	const uint32_t *vacant = c->settled.vacant;
	uint16_t barred[LIMIT_OPTIONS];
	uint32_t n;

	if ((n = vacant[VACANT_CANDIDATES]) > 0)
		say(to, "vacancies",
		    words_count(l.tag, "%u seat stays vacant, because there were too few candidates.",
		                "%u seats stay vacant, because there were too few candidates.", n), n);
	if ((n = vacant[VACANT_REOPEN]) > 0)
		say(to, "vacancies", c->has_rounds ?
		    words_count(l.tag, "%u seat stays vacant, because “%s” won it.",
		                "%u seats stay vacant, because “%s” won them.", n) :
		    words_count(l.tag, "%u seat stays vacant, because too few candidates finished ahead of "
		                "“%s”.", "%u seats stay vacant, because too few candidates finished ahead "
		                "of “%s”.", n), n, result_name(c, c->contest->outcome.reopen, l).text);
	if ((n = vacant[VACANT_CAP]) > 0)
		say(to, "vacancies", with_reason(barred, c, RESULT_BY_REOPEN, 0) > 0 ?
		    words_count(l.tag, "%u seat stays vacant, because the others are over a limit, or lost "
		                "to the option of electing nobody.", "%u seats stay vacant, because the "
		                "others are over a limit, or lost to the option of electing nobody.", n) :
		    words_count(l.tag, "%u seat stays vacant, because nobody else can take it within the "
		                "limits.", "%u seats stay vacant, because nobody else can take them within "
		                "the limits.", n), n);
	/* With one seat the headline says so, and the contest may be a motion. */
	if ((n = vacant[VACANT_VOTES]) > 0 && (c->contest->outcome.seats > 1 ||
	                                       c->contest->outcome.has_reopen))
		say(to, "vacancies",
		    words_count(l.tag, "%u seat stays vacant, because too few candidates got the votes "
		                "needed.", "%u seats stay vacant, because too few candidates got the votes "
		                "needed.", n), n);
}

void result_explain_seats(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	const uint32_t vacant = count_vacant(c);
	uint16_t those[LIMIT_OPTIONS], len;
	char names[RESULT_TEXT];

	if (!c->has_outcome || c->outcome.kind != OUTCOME_DECIDED || c->is_annulled)
		return;
	if (c->count.rounds_len > 0)
		explain_order(to, c, l);
	explain_categories(to, c, l);
	if (c->has_rounds && (len = with_reason(those, c, RESULT_BY_PLACE, 0)) > 0)
		say(to, "replacements",
		    words_count(l.tag, "%s is next in the order of the count, and wins instead.",
		                "%s are next in the order of the count, and win instead.", len),
		    result_names(names, c, those, len, l));
	end_paragraph(to);
	/* A meeting usually votes again on seats that a plain vote leaves open. */
	if (!result_has_things(c) &&
	    (!c->result->stated.is_meeting || format_number_includes_6(c->result->manifest->format)))
		explain_vacancies(to, c, l);
	if (vacant > 0)
		say(to, "vacant", words_count(l.tag, "%u seat stays vacant.", "%u seats stay vacant.",
		                              vacant), vacant);
	end_paragraph(to);
}

void result_explain_count(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	char rule[RULE_WORDS_TEXT];

	if (c->state == RESULT_WITHHELD)
		say(to, "minimum", words_in(l.tag, "With fewer than %u ballots no result is published, "
		                            "because it could reveal how somebody voted."),
		    c->result->manifest->publish_min);
	if (c->has_outcome && rule_words(rule, c->contest, l.tag)[0] != '\0')
		to->sentence(to->ctx, "seats", rule);
	if (c->has_rounds && c->outcome.kind == OUTCOME_DECIDED)
		explain_rounds(to, c, l);
	else if (c->has_outcome)
		explain_needed(to, c, l);
	end_paragraph(to);
	if (c->has_outcome)
		explain_winners(to, c, l);
	end_paragraph(to);
	explain_rules(to, c, l);
}

void result_explain_contest(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	result_explain_quorum(to, c, l);
	result_explain_count(to, c, l);
	result_explain_ties(to, c, l);
}

/* --- the whole election ---------------------------------------------------------------------- */

void result_explain_remote(const struct result_sentences *to, const struct result *r,
                           struct result_locale l)
{
	const struct manifest_remote *remote = &r->manifest->remote;
	const char *tag = l.tag;
	char origins[MANIFEST_GATEWAYS_MAX * (MANIFEST_ORIGIN_BYTES + 2)];
	size_t at = 0;

	for (uint16_t i = 0; i < remote->gateways_len; i++)
		at += (size_t)snprintf(origins + at, sizeof(origins) - at, "%s%s", i == 0 ? "" : ", ",
		                       remote->gateways[i]);
	if (at == 0)
		return;
	say(to, "gateways", words_in(tag, "People could vote online, at %s."), origins);
	say(to, NULL, "%s", words_in(tag, "Online voting suits elections with a low risk of coercion: "
	                             "nobody can check that a voter was alone, and voters have to "
	                             "trust their device and that website."));
	end_paragraph(to);
}

static void explain_late(const struct result_sentences *to, const struct result *r, const char *tag)
{
	char places[DIGITS_TEXT], given[DIGITS_TEXT], voted[DIGITS_TEXT];

	if (r->late.given == 0)
		return;
	say(to, "late-voters",
	    words_count(tag, "%s place for late voters: %s added to the list, %s voted.",
	                "%s places for late voters: %s added to the list, %s voted.", r->late.places),
	    digits_text(places, tag, r->late.places, 0), digits_text(given, tag, r->late.given, 0),
	    digits_text(voted, tag, r->late.voted, 0));
}

static void explain_removed(const struct result_sentences *to, const struct result *r,
                            struct result_locale l)
{
	if (r->removed == 0)
		return;
	say(to, "removed", words_count(l.tag, "%u member was removed during the vote, and does not "
	                               "count towards the turnout, a quorum or a majority.",
	                               "%u members were removed during the vote, and do not count "
	                               "towards the turnout, a quorum or a majority.", r->removed),
	    r->removed);
	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		if (c->is_changed_by_removals)
			say(to, "removed-effect", words_in(l.tag, "That changed the outcome of “%s”."),
			    result_title(c, l).text);
	end_paragraph(to);
}

static void explain_papers(const struct result_sentences *to, const struct result *r,
                           const char *tag)
{
	if (r->papers_received == 0)
		return;
	say(to, "papers", words_count(tag, "The tellers checked in %u paper ballot, and typed in %u.",
	                              "The tellers checked in %u paper ballots, and typed in %u.",
	                              r->papers_received), r->papers_received, r->papers_entered);
	say(to, NULL, "%s", words_in(tag, "Only the tellers can confirm that this matches the "
	                             "papers."));
	end_paragraph(to);
}

void result_explain_claims(const struct result_sentences *to, const struct result *r,
                           struct result_locale l)
{
	const char *organisation = r->manifest->claims.organisation;
	const char *operator = r->manifest->claims.operator;

	if (organisation != NULL)
		say(to, "claims", words_in(l.tag, "Held by %s."), bidi_isolate(organisation).text);
	if (operator != NULL)
		say(to, "claims", words_in(l.tag, "The server was run by %s."),
		    bidi_isolate(operator).text);
	if (organisation != NULL || operator != NULL)
		say(to, NULL, "%s", words_in(l.tag, "The signed rules say so; the checks cannot confirm "
		                             "it."));
	end_paragraph(to);
}

static void explain_stated(const struct result_sentences *to, const struct result *r,
                           const char *tag)
{
	char one[STATED_TEXT], all[STATED_COUNTS * STATED_TEXT + 1];
	size_t at = 0;

	for (enum stated_count i = 0; i < STATED_COUNTS; i++)
		if ((i != STATED_REMOVED || r->stated.count[i] != r->removed) &&
		    stated_sentence(one, &r->stated, i, tag)[0] != '\0')
			at += (size_t)snprintf(all + at, sizeof(all) - at, " %s", one);
	if (at > 0)
		say(to, "stated", "%s%s", words_in(tag, "What the publisher says (not checked):"), all);
}

/* outcomes.md 10.7. */
static void explain_doubt(const struct result_sentences *to, const struct result *r,
                          const char *tag)
{
	if (r->contests_len > 0 && result_has_doubt(r))
		say(to, "effect", "%s", result_may_depend_on(r, RESULT_DOUBT_ALL) ?
		    words_in(tag, "The count does not rule out that the members concerned could have "
		             "changed an outcome.") :
		    words_in(tag, "Together, the members concerned could not have changed any outcome."));
	end_paragraph(to);
}

void result_explain_voters(const struct result_sentences *to, const struct result *r,
                           struct result_locale l)
{
	explain_late(to, r, l.tag);
	end_paragraph(to);
	explain_removed(to, r, l);
	explain_papers(to, r, l.tag);
	explain_stated(to, r, l.tag);
	end_paragraph(to);
	explain_doubt(to, r, l.tag);
}

void result_explain_election(const struct result_sentences *to, const struct result *r,
                             struct result_locale l)
{
	result_explain_claims(to, r, l);
	result_explain_remote(to, r, l);
	result_explain_voters(to, r, l);
}

/* --- joining the sentences into paragraphs --------------------------------------------------- */

static void paragraph_add(void *ctx, const char *fact, const char *text)
{
	struct result_paragraph *p = ctx;
	const size_t len = strlen(p->text);

	(void)fact;   /* only the result page checks the facts in sentences */
	(void)snprintf(p->text + len, sizeof(p->text) - len, "%s%s", len == 0 ? "" : " ", text);
}

static void paragraph_end(void *ctx)
{
	struct result_paragraph *p = ctx;

	if (p->text[0] != '\0')
		p->to->line(p->to->ctx, p->text);
	p->text[0] = '\0';
}

struct result_sentences result_paragraphs(struct result_paragraph *p,
                                          const struct result_lines *to)
{
	p->to = to;
	p->text[0] = '\0';
	return (struct result_sentences){ paragraph_add, paragraph_end, p };
}

void result_explain(const struct result_lines *to, const struct result_contest *c,
                    struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	result_explain_contest(&sentences, c, l);
	result_explain_seats(&sentences, c, l);
}

void result_explain_rules(const struct result_lines *to, const struct result_contest *c,
                          struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	explain_rules(&sentences, c, l);
	result_explain_seats(&sentences, c, l);
}

void result_remarks(const struct result_lines *to, const struct result *r, struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	result_explain_election(&sentences, r, l);
}
