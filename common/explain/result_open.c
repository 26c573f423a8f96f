/*
 * result_open.c: explains a missed majority, and says what follows any outcome that leaves a seat
 * open (docs/spec/outcomes.md 2.5).
 */
#include "common/explain/sentence.h"

#include "common/audit/run_off.h"
#include "common/define/rule_words.h"
#include "common/explain/declaration.h"
#include "common/words/digits.h"
#include "common/words/words.h"

/* --- a missed majority ----------------------------------------------------------------------- */

/* Returns the total of which the majority is a fraction, or 0 if the sentence cannot name it. */
static uint64_t base_of(const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	const struct view *v = &c->view[0];

	if (rule->needed == NEEDED_MOST || rule->min_votes > 0)
		return 0;
	switch (rule->base) {
	case BASE_VOTES:
		return v->power - (c->contest->blank ? v->counts[0] : 0);
	case BASE_BALLOTS:
		return v->power;
	case BASE_ROLL:
		return c->roll[v->is_weighted][0];
	case BASE_CARDS:
		break;
	}
	return 0;
}

static bool has_any_reached(const struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (!outcome_is_reopen(&c->contest->outcome, i) &&
		    (c->settled.is_elected[i] || result_votes(c, 0, i) >= c->outcome.least[0]))
			return true;
	return false;
}

static void explain_needed(const struct result_sentences *to, const struct result_contest *c,
                           const char *tag)
{
	char needed[DIGITS_TEXT], base[DIGITS_TEXT], share[RULE_WORDS_TEXT];

	(void)digits_text(needed, tag, c->outcome.least[0], c->view[0].decimals);
	if (base_of(c) == 0) {
		say(to, "missed",
		    result_has_things(c) ? words_in(tag, "Too few options reached the %s votes needed.") :
		    has_any_reached(c)   ? words_in(tag, "Nobody else reached the %s votes needed.") :
		                           words_in(tag, "Nobody reached the %s votes needed."),
		    needed);
		return;
	}
	say(to, "missed",
	    result_has_things(c) ?
	        words_in(tag, "Too few options reached the %s votes needed, which is %s of %s.") :
	    has_any_reached(c) ?
	        words_in(tag, "Nobody else reached the %s votes needed, which is %s of %s.") :
	        words_in(tag, "Nobody reached the %s votes needed, which is %s of %s."),
	    needed, rule_majority(share, &c->contest->outcome, tag),
	    digits_text(base, tag, base_of(c), c->view[0].decimals));
}

/* Says what the base includes, where the table of votes does not add up to it. */
static void explain_base(const struct result_sentences *to, const struct result_contest *c,
                         const char *tag)
{
	uint64_t left_out = 0;
	char text[DIGITS_TEXT];

	if (c->contest->outcome.base == BASE_ROLL) {
		say(to, NULL, "%s", words_in(tag, "That total includes those who did not vote."));
		return;
	}
	if (c->contest->outcome.base == BASE_BALLOTS && c->contest->blank && c->view[0].counts[0] > 0)
		say(to, NULL, "%s", words_in(tag, "That total includes blank ballots."));
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		left_out += c->is_passed_over[i] ? result_votes(c, 0, i) : 0;
	if (left_out > 0 && c->contest->max == 1)
		say(to, "missed-left-out",
		    words_count(tag, "That total includes %s vote for somebody who is not counted here.",
		                "That total includes %s votes for candidates who are not counted here.",
		                left_out),
		    digits_text(text, tag, left_out, c->view[0].decimals));
	else if (left_out > 0)
		say(to, NULL, "%s",
		    words_in(tag, "That total includes ballots for candidates who are not counted here."));
}

/* With two counts, somebody can have enough votes in one of them only. */
static void explain_shortfall(const struct result_sentences *to, const struct result_contest *c,
                              const char *tag)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	const bool is_known = c->view[0].is_told && c->outcome.least[0] == c->outcome.most[0];

	if (c->ways == 2) {
		say(to, NULL, "%s",
		    words_in(tag, "A winner must succeed in both the unweighted and the weighted count."));
	} else if (c->outcome.most[0] == 1) {
		say(to, NULL, "%s", words_in(tag, "It takes at least one vote to win."));
	} else if (rule->needed != NEEDED_MOST && !is_known) {
		say(to, NULL, "%s", words_in(tag, "The required majority was not reached."));
	} else {
		explain_needed(to, c, tag);
		if (base_of(c) > 0)
			explain_base(to, c, tag);
	}
}

/* A run-off between candidates with equal votes may well end in the same way, so they are named. */
static void explain_equal_votes(const struct result_sentences *to, const struct result_contest *c,
                                struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], most = 0;
	const uint16_t len = result_with_status(c, RESULT_NOT_ELECTED, order);
	char names[RESULT_TEXT];

	while (most < len && result_votes(c, 0, order[most]) == result_votes(c, 0, order[0]))
		most++;
	if (c->ways == 1 && most > run_off_missed_seats(c) && result_votes(c, 0, order[0]) > 0)
		say(to, "missed-tie", words_in(l.tag, "There is a tie in the count: %s."),
		    result_names(names, c, order, most, l));
}

void result_explain_majority(const struct result_sentences *to, const struct result_contest *c,
                             struct result_locale l)
{
	if (run_off_missed_seats(c) == 0 || result_is_motion(c))
		return;
	explain_shortfall(to, c, l.tag);
	explain_equal_votes(to, c, l);
	end_paragraph(to);
}

/* --- the next step --------------------------------------------------------------------------- */

static const char *next_step(enum declared_step step)
{
	switch (step) {
	case STEP_NEW_VOTE:
		return WORDS("The next step is a new vote, unless the organisation’s rules say otherwise.");
	case STEP_REGISTER:
		return WORDS("The next step is for the trustees to count the register, and to state the "
		             "same numbers.");
	case STEP_CARDS:
		return WORDS("The next step is for the election office to compare the votes with the "
		             "number of voting cards that it handed out.");
	case STEP_RUN_OFF_OR_LOT:
		return WORDS("The next step is a run-off or a lot, as the organisation’s rules say.");
	case STEP_RUN_OFF:
		return WORDS("The next step is a run-off, unless the organisation’s rules say otherwise.");
	case STEP_EARLIER_POST: /* the headline says it */
	case STEP_LOT:          /* result_explain_ties says it */
	case STEP_NONE:
		break;
	}
	return NULL;
}

void result_explain_next(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l)
{
	const char *step = next_step(declare_next(c));

	if (step != NULL)
		say(to, NULL, "%s", words_in(l.tag, step));
	end_paragraph(to);
}
