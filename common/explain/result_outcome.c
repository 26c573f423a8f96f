/*
 * result_outcome.c: what a headline leaves unsaid about the seats: further winners, and why a seat
 * is not filled (docs/spec/outcomes.md §11, slate.md §2).
 */
#include "common/explain/sentence.h"

#include "common/audit/result_waiting.h"
#include "common/define/format_number.h"
#include "common/explain/reopen_words.h"
#include "common/words/words.h"

/* --- winners --------------------------------------------------------------------------------- */

static void list_all(const struct result_sentences *to, const struct result_contest *c,
                     const char *fact, const uint16_t *options, uint16_t len,
                     struct result_locale l)
{
	for (uint16_t i = 0; i < len; i++) {
		say(to, fact, "%s%s", result_name(c, options[i], l).text, i + 1 < len ? "," : ".");
		if (i % NAMES_PER_PARAGRAPH == NAMES_PER_PARAGRAPH - 1 || i + 1 == len)
			end_paragraph(to);
	}
}

void result_explain_winners(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len = result_with_status(c, RESULT_ELECTED, those);

	/* The headline of a budget only counts the funded projects. */
	if (len > 0 && (c->contest->outcome.budget.amount > 0 || c->contest->lists != NULL ||
	                !result_names_fit(c, those, len, l))) {
		say(to, NULL, "%s", words_in(l.tag, "All winners:"));
		list_all(to, c, "winners", those, len, l);
	}
	if (c->waits_for == MANIFEST_NONE)
		return;
	say(to, NULL, "%s",
	    words_in(l.tag, "Somebody who stands here may still win that post, and "
	                    "would then not be counted here."));
	if ((len = result_waiting_winners(those, c)) > 0)
		say(to, NULL, "%s", words_in(l.tag, "Elected however that is decided:"));
	list_all(to, c, "either-way", those, len, l);
	end_paragraph(to);
}

/* --- seats that are not filled --------------------------------------------------------------- */

/* Counts the seats that no party list could take, plus those for which a list has no candidate. */
static uint32_t count_list_vacancies(const struct result_contest *c)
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

static void explain_causes(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	const struct bidi_text reopen = !c->contest->outcome.has_reopen ?
	                                    bidi_isolate("") :
	                                    result_name(c, c->contest->outcome.reopen, l);
	const uint32_t *vacant = c->settled.explained;
	uint16_t declined[LIMIT_OPTIONS];
	uint32_t n;

	if ((n = c->settled.reopened) > 0)
		say(to, "vacancies",
		    c->contest->outcome.no_further_places ?
		        words_count(l.tag, "%u seat stays vacant, because “%s” ended the count.",
		                    "%u seats stay vacant, because “%s” ended the count.", n) :
		        words_count(l.tag, "%u seat stays vacant, because “%s” won it.",
		                    "%u seats stay vacant, because “%s” won them.", n),
		    n, reopen.text);
	if ((n = vacant[VACANT_CANDIDATES]) > 0)
		say(to, "vacancies",
		    words_count(l.tag, "%u seat stays vacant, because there were too few candidates.",
		                "%u seats stay vacant, because there were too few candidates.", n),
		    n);
	if ((n = vacant[VACANT_CAP]) > 0)
		say(to, "vacancies",
		    words_count(l.tag,
		                "%u seat stays vacant, because a limit ruled out a candidate and "
		                "nobody else qualified.",
		                "%u seats stay vacant, because limits ruled out "
		                "candidates and nobody else qualified.",
		                n),
		    n);
	if ((n = vacant[VACANT_REOPEN] - c->settled.reopened) > 0 && reopen_preferred(&c->count) != 0)
		to->sentence(to->ctx, "vacancies",
		             reopen_vacancy((char[REOPEN_TEXT]){ 0 }, n, reopen.text, l.tag));
	else if (n > 0)
		say(to, "vacancies",
		    words_count(l.tag,
		                "%u seat stays vacant, because too few candidates finished ahead of "
		                "“%s”.",
		                "%u seats stay vacant, because too few candidates finished ahead "
		                "of “%s”.",
		                n),
		    n, reopen.text);
	/* With one seat the headline says so unless somebody declined, and it may be a motion. */
	if ((n = vacant[VACANT_VOTES]) > 0 &&
	    (c->contest->outcome.seats > 1 || c->contest->outcome.has_reopen || c->previous != NULL ||
	     result_with_status(c, RESULT_DECLINED, declined) > 0))
		say(to, "vacancies",
		    words_count(l.tag,
		                "%u seat stays vacant, because too few candidates got the votes "
		                "needed.",
		                "%u seats stay vacant, because too few candidates got the votes "
		                "needed.",
		                n),
		    n);
}

/* Names the eliminated candidates whom the voters preferred to a seat that stays vacant. */
static void explain_preferred(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	const uint16_t reopen = c->contest->outcome.reopen;
	uint64_t set = c->settled.explained[VACANT_REOPEN] > 0 ? reopen_preferred(&c->count) : 0;
	char text[REOPEN_TEXT];

	for (; set != 0; set &= set - 1) {
		const uint16_t i = (uint16_t)__builtin_ctzll(set);

		to->sentence(to->ctx, "preferred",
		             reopen_preference(text, reopen_compare(c->piles, c->piles_len, i, reopen),
		                               result_name(c, i, l).text, result_name(c, reopen, l).text,
		                               l.tag));
		end_paragraph(to);
	}
}

/* Explains a count that had candidates and ballots, but no ballot for any of them. */
static void explain_no_votes(const struct result_sentences *to, const struct result_contest *c,
                             struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	if (c->only_withdrawn == 0 || c->count.rounds_len > 0)
		return;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (!c->is_passed_over[i] && !outcome_is_reopen(&c->contest->outcome, i))
			those[len++] = i;
	if (len == 0)
		return;
	say(to, "no-votes",
	    words_in(l.tag, "All votes went to candidates who are not counted here. "
	                    "None passed on to %s, and nobody wins without a vote."),
	    result_names(names, c, those, len, l));
	if (c->contest->max == 1)
		say(to, NULL, "%s", words_in(l.tag, "The ballot allowed no second choice."));
}

/* Lists the options that have this status, although the count or a lot gives them a seat. */
static uint16_t find_holders(uint16_t out[static LIMIT_OPTIONS], const struct result_contest *c,
                             enum result_status status)
{
	uint16_t len = 0;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->option[i].status == status && (c->settled.is_elected[i] || c->drawn[i] > 0))
			out[len++] = i;
	return len;
}

static void explain_decisions(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len;
	char names[RESULT_TEXT];

	if ((len = find_holders(those, c, RESULT_DECLINED)) > 0)
		say(to, "declined-seats",
		    words_count(l.tag, "%s declined, and the count gives that seat to nobody else.",
		                "%s declined, and the count gives those seats to nobody else.", len),
		    result_names(names, c, those, len, l));
	if ((len = find_holders(those, c, RESULT_ANNULLED)) > 0)
		say(to, "annulled-seats",
		    words_count(l.tag,
		                "The count gives a seat to %s, whose candidacy was annulled. It "
		                "stays vacant, because an annulled candidate is not replaced.",
		                "The count gives seats to %s, whose candidacies were annulled. They stay "
		                "vacant, because annulled candidates are not replaced.",
		                len),
		    result_names(names, c, those, len, l));
}

void result_explain_vacancies(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	const uint32_t vacant = count_list_vacancies(c);

	/* A meeting usually votes again on seats that a plain vote leaves open. */
	if (!result_has_things(c) &&
	    (!c->result->stated.is_meeting || format_number_includes_6(c->result->manifest->format))) {
		explain_causes(to, c, l);
		explain_no_votes(to, c, l);
		end_paragraph(to);
		explain_preferred(to, c, l);
	}
	result_explain_majority(to, c, l);
	if (vacant > 0)
		say(to, "vacant",
		    words_count(l.tag, "%u seat stays vacant.", "%u seats stay vacant.", vacant), vacant);
	/* A later count may have given the seat to somebody else. */
	if (result_elects_people(c) && result_is_current(c))
		explain_decisions(to, c, l);
	end_paragraph(to);
}
