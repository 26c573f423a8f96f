/*
 * result_words.c: builds the headlines, labels, margins and captions that describe a result.
 */
#include "common/explain/result_words.h"

#include "common/audit/ties.h"
#include "common/define/names.h"
#include "common/explain/result_rule_words.h"
#include "common/text/bounded.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

/* A text about one contest, while it is being written. */
struct draft {
	const struct result_contest *c;
	struct result_locale l;
	const char *tag;
	char *out;                 /* buffer of RESULT_TEXT bytes */
};

static struct draft begin(char *out, const struct result_contest *c, struct result_locale l)
{
	out[0] = '\0';
	return (struct draft){ .c = c, .l = l, .tag = l.tag, .out = out };
}

#define say(draft, ...) bounded_sentence((draft)->out, RESULT_TEXT, __VA_ARGS__)

const struct result_contest *result_post(const struct result *r, uint16_t position)
{
	return &r->contests[r->manifest->counting_order[position]];
}

struct bidi_text result_title(const struct result_contest *c, struct result_locale l)
{
	return bidi_isolate(c->contest->title.in[l.names]);
}

struct bidi_text result_name(const struct result_contest *c, uint16_t option,
                             struct result_locale l)
{
	return bidi_isolate(c->contest->options[option].name.in[l.names]);
}

static struct bidi_text name(const struct draft *t, uint16_t option)
{
	return result_name(t->c, option, t->l);
}

const char *result_slot_name(char out[static RESULT_TEXT], const struct result_contest *c,
                             uint16_t slot, struct result_locale l)
{
	const struct draft t = begin(out, c, l);
	uint16_t one = result_slot_option(c, slot), other;
	struct ranking r;

	if (slot < view_first(c->contest)) {   /* view_first: the first option's index in counts */
		say(&t, "%s", words_in(l.tag, "(blank)"));
	} else if (one != MANIFEST_NONE) {
		say(&t, "%s", name(&t, one).text);
	} else if (manifest_is_compared(c->contest)) {   /* Schulze or Borda */
		manifest_pair_of(c->contest, (uint16_t)(slot - 1), &one, &other);
		say(&t, "%s > %s", name(&t, one).text, name(&t, other).text);
	} else {
		ranking_read(&r, slot, c->contest->options_len, c->contest->max);
		for (unsigned int i = 0; i < r.len; i++)
			say(&t, "%u %s%s", i + 1, name(&t, r.option[i]).text, i + 1 < r.len ? "," : "");
	}
	return out;
}

static const char *votes_text(char out[static DIGITS_TEXT], const struct draft *t, uint64_t votes)
{
	return digits_text(out, t->tag, votes, t->c->view[0].decimals);
}

bool result_names_fit(const struct result_contest *c, const uint16_t *options, uint16_t len,
                      struct result_locale l)
{
	size_t bytes = 0;

	for (uint16_t i = 0; i < len; i++)
		bytes += strlen(result_name(c, options[i], l).text);
	return len <= RESULT_NAMES_MAX || bytes <= RESULT_LIST_BYTES;
}

static const char *list(char out[static RESULT_TEXT], const struct draft *t,
                        const uint16_t *option, uint16_t len)
{
	const bool fits = result_names_fit(t->c, option, len, t->l);
	const unsigned int before = (fits ? len : RESULT_NAMES_MAX) - 1u;
	char first[RESULT_NAMES_MAX * (sizeof(struct bidi_text) + 2)] = "";

	for (unsigned int i = 0; i < before; i++)
		bounded_append(first, sizeof(first), ", ", "%s", name(t, option[i]).text);
	if (!fits)
		(void)snprintf(out, RESULT_TEXT, words_in(t->tag, "%s and %u more"), first, len - before);
	else if (len > 1)
		(void)snprintf(out, RESULT_TEXT, words_in(t->tag, "%s and %s"), first,
		               name(t, option[len - 1]).text);
	else
		(void)snprintf(out, RESULT_TEXT, "%s", name(t, option[0]).text);
	return out;
}

const char *result_names(char out[static RESULT_TEXT], const struct result_contest *c,
                         const uint16_t *options, uint16_t len, struct result_locale l)
{
	const struct draft t = begin(out, c, l);

	return list(out, &t, options, len);
}

const char *result_set_names(char out[static RESULT_TEXT], const struct result_contest *c,
                             uint64_t set, struct result_locale l)
{
	uint16_t those[RANKING_OPTIONS_MAX] = { 0 }, len = 0;

	for (; set != 0; set &= set - 1)
		those[len++] = (uint16_t)__builtin_ctzll(set);
	return result_names(out, c, those, len, l);
}

const char *result_row_name(const struct result_contest *c, uint16_t row, struct result_locale l)
{
	return row == ROW_EXHAUSTED ? words_in(l.tag, "Exhausted") :
	       row == ROW_SET_ASIDE ? words_in(l.tag, "Used for vacant seats") :
	       row == ROW_QUOTA ? words_in(l.tag, "Quota") : c->contest->options[row].name.in[l.names];
}

const char *result_cell_note(const struct result_contest *c, uint16_t row, struct result_cell cell,
                             struct result_locale l)
{
	if (cell.is_eliminated)
		return words_in(l.tag, "eliminated");
	if (cell.is_over_limit)
		return words_in(l.tag, "passed over");
	if (!c->has_rounds || !cell.wins)
		return "";
	if (c->option[row].reason == RESULT_AS_REOPEN)
		return words_in(l.tag, "vacant seat");
	return c->option[row].status == RESULT_ELECTED || c->option[row].reason == RESULT_BY_CAP ?
	       result_label(c, row, l) : "";
}

const char *result_table_caption(const struct result_contest *c, struct result_locale l)
{
	return c->has_pairs ?
	       words_in(l.tag, "How many voters ranked the name on the left above the name at the "
	                "top.") :
	       c->count.earlier_len > 0 ?
	       words_in(l.tag, "Votes in each round of the last count.") :
	       words_in(l.tag, "Votes in each round.");
}

/* Returns the option whose id is this answer, or else the first whose name means it (names_answer),
 * or MANIFEST_NONE. */
static uint16_t find_answer(const struct result_contest *c, const char *answer,
                            struct result_locale l)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (strcmp(c->contest->options[i].id, answer) == 0)
			return i;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (strcmp(names_answer(c->contest->options[i].name.in[l.names]), answer) == 0)
			return i;
	return MANIFEST_NONE;
}

/*
 * A motion is a contest with a "yes" option, a "no" option and possibly an "abstain" option.  It is
 * reported as carried or not carried.  Returns the "yes" option, or MANIFEST_NONE if the contest is
 * not a motion.
 */
static uint16_t find_yes_option(const struct result_contest *c, struct result_locale l)
{
	const struct manifest_contest *def = c->contest;
	const unsigned int answers = find_answer(c, "abstain", l) == MANIFEST_NONE ? 2 : 3;

	if (manifest_is_ranked(def) || def->options_len != answers || def->outcome.seats != 1 ||
	    def->outcome.budget.amount > 0 || def->outcome.apportion.method != METHOD_NONE ||
	    find_answer(c, "no", l) == MANIFEST_NONE)
		return MANIFEST_NONE;
	return find_answer(c, "yes", l);
}

static bool is_motion(const struct result_contest *c, struct result_locale l)
{
	return find_yes_option(c, l) != MANIFEST_NONE;
}

bool result_is_motion(const struct result_contest *c)
{
	return is_motion(c, (struct result_locale){ 0 });
}

bool result_is_current(const struct result_contest *c)
{
	return c == &c->result->contests[c->index];
}

bool result_is_carried(const struct result_contest *c, struct result_locale l)
{
	return is_motion(c, l) && c->option[find_yes_option(c, l)].status == RESULT_ELECTED;
}

bool result_has_things(const struct result_contest *c)
{
	return c->result->stated.things >> c->index & 1;
}

bool result_elects_people(const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;

	return !result_has_things(c) && rule->budget.amount == 0 &&
	       rule->apportion.method == METHOD_NONE && !result_is_motion(c);
}

const char *result_label(const struct result_contest *c, uint16_t option, struct result_locale l)
{
	const char *by_rules = result_rules_label(c, option, l);

	if (by_rules != NULL)
		return by_rules;
	switch (c->option[option].status) {
	case RESULT_ELECTED:
		if (is_motion(c, l) || c->option[option].reason == RESULT_BY_RUN_OFF)
			return is_motion(c, l) ? "" : words_in(l.tag, "won a run-off");
		if (c->option[option].reason == RESULT_BY_LOT)
			return result_has_things(c) ? words_in(l.tag, "chosen after a tie") :
			       words_in(l.tag, "elected after a tie");
		return result_has_things(c) ? words_in(l.tag, "chosen") : words_in(l.tag, "elected");
	case RESULT_TIED:
		return words_in(l.tag, "tied");
	case RESULT_WITHDRAWN:
		return c->option[option].reason == RESULT_BY_OTHER_POST ?
		       words_in(l.tag, "elected to another post") : words_in(l.tag, "withdrawn");
	case RESULT_DECLINED:
		return words_in(l.tag, "declined");
	case RESULT_ANNULLED:
		return c->is_annulled ? "" : words_in(l.tag, "annulled");
	case RESULT_UNDECIDED:
	case RESULT_NOT_ELECTED:
	case RESULT_UNUSED:
		break;
	}
	return "";
}

const char *result_labelled_name(char out[static RESULT_TEXT], const struct result_contest *c,
                                 uint16_t option, struct result_locale l)
{
	const struct draft t = begin(out, c, l);
	const char *label = result_label(c, option, l);
	char facts[RESULT_TEXT];

	say(&t, "%s", name(&t, option).text);
	if (result_facts(facts, c, option, l)[0] != '\0' || label[0] != '\0')
		say(&t, "(%s%s%s)", facts, facts[0] != '\0' && label[0] != '\0' ? "; " : "", label);
	return out;
}

/* --- the headline ---------------------------------------------------------------------------- */

/* Counts the options that share the highest non-zero vote, and puts them first in out.  Ignores the
 * contest's outcome rule. */
static uint16_t find_most(const struct result_contest *c, unsigned int way,
                          uint16_t out[static LIMIT_OPTIONS])
{
	uint16_t len = result_order(c, way, out), most = 0;   /* way: unweighted or weighted */

	while (most < len && result_votes(c, way, out[most]) > 0 &&
	       result_votes(c, way, out[most]) == result_votes(c, way, out[0]))
		most++;
	return most;
}

/* Does the contest need a fraction other than half? The lead over the runner-up then says nothing
 * about the outcome. */
static bool needs_supermajority(const struct result_contest *c)
{
	return c->contest->outcome.needed > NEEDED_HALF;
}

static void say_lead(const struct draft *t)
{
	uint16_t order[LIMIT_OPTIONS] = { 0 }, len = result_order(t->c, 0, order);
	uint64_t lead = result_votes(t->c, 0, order[0]) -
	                (len > 1 ? result_votes(t->c, 0, order[1]) : 0);
	const struct bidi_text first = name(t, order[0]);
	char text[DIGITS_TEXT];

	(void)votes_text(text, t, lead);
	if (len == 1)
		say(t, words_in(t->tag, "%s: %s"), first.text, text);
	else if (manifest_has_points(t->c->contest))
		say(t, words_count(t->tag, "%s comes first by %s point", "%s comes first by %s points",
		                   lead), first.text, text);
	else if (len == 2)
		say(t, words_count(t->tag, "%s has %s vote more than %s", "%s has %s votes more than %s",
		                   lead), first.text, text, name(t, order[1]).text);
	else
		say(t, words_count(t->tag, "%s comes first by %s vote", "%s comes first by %s votes",
		                   lead), first.text, text);
}

static void say_first_of_both(const struct draft *t)
{
	uint16_t heads[LIMIT_OPTIONS], weight[LIMIT_OPTIONS];

	if (find_most(t->c, 0, heads) != 1 || find_most(t->c, 1, weight) != 1)
		say(t, "%s", words_in(t->tag, "Nobody comes first in both counts"));
	else if (heads[0] == weight[0])
		say(t, words_in(t->tag, "%s comes first in both the unweighted and the weighted count"),
		    name(t, heads[0]).text);
	else
		say(t, words_in(t->tag, "%s comes first in the unweighted count, %s in the weighted count"),
		    name(t, heads[0]).text, name(t, weight[0]).text);
}

static void say_first(const struct draft *t)
{
	uint16_t order[LIMIT_OPTIONS], most = find_most(t->c, 0, order);
	char names[RESULT_TEXT];

	if (t->c->ways == 2)
		say_first_of_both(t);
	else if (most == 0)
		say(t, "%s", words_in(t->tag, "Nobody received a vote"));
	else if (most > 1 && (t->c->lots > 0 || t->c->result->stated.is_meeting))
		say(t, words_in(t->tag, "%s were tied in the count"), list(names, t, order, most));
	else if (most > 1)
		say(t, words_count(t->tag, "%s is tied", "%s are tied", most), list(names, t, order, most));
	else
		say_lead(t);
}

/* Does it need half of a known total that includes more than the votes for and against? */
static bool needs_more_than_a_lead(const struct result_contest *c)
{
	return c->rule.needed == NEEDED_HALF && c->rule.base != BASE_VOTES && c->ways == 1 &&
	       c->view[0].is_told && c->outcome.least[0] == c->outcome.most[0];
}

/* States the numbers behind a motion's outcome.  "Yes" can lead and still fail, so the text names a
 * missed quorum or majority where there is one. */
static void say_motion_figures(const struct draft *t, uint16_t approval)
{
	const struct result_contest *c = t->c;
	const uint64_t votes = result_votes(c, 0, approval);
	uint16_t most[LIMIT_OPTIONS];
	char has[DIGITS_TEXT], needed[DIGITS_TEXT];

	if (c->outcome.kind == OUTCOME_NO_QUORUM)
		say(t, "%s", words_in(t->tag, "too few people voted"));
	else if (needs_supermajority(c) && c->option[approval].status == RESULT_ELECTED)
		say(t, "%s", words_in(t->tag, "the required majority was reached"));
	else if (c->option[approval].status == RESULT_ELECTED && needs_more_than_a_lead(c))
		say(t, words_count(t->tag, "%s has %s vote, and needed %s",
		                   "%s has %s votes, and needed %s", votes), name(t, approval).text,
		    votes_text(has, t, votes), votes_text(needed, t, c->outcome.most[0]));
	else if (find_most(c, 0, most) != 1 || most[0] != approval ||
	         c->outcome.reason[approval] != REASON_TOO_FEW_VOTES)
		say_first(t);
	else if (c->ways == 2 || !c->view[0].is_told)   /* is_told: its size may be shown */
		say(t, "%s", words_in(t->tag, "the required majority was not reached"));
	else
		say(t, words_count(t->tag, "%s has %s vote, but needed %s",
		                   "%s has %s votes, but needed %s", votes), name(t, approval).text,
		    votes_text(has, t, votes), votes_text(needed, t, c->outcome.least[0]));
}

static void say_motion(const struct draft *t)
{
	const uint16_t approval = find_yes_option(t->c, t->l);
	char text[RESULT_TEXT];
	const struct draft figures = begin(text, t->c, t->l);

	say_motion_figures(&figures, approval);
	say(t, words_in(t->tag, "%s: %s"), t->c->option[approval].status == RESULT_ELECTED ?
	    words_in(t->tag, "Carried") : words_in(t->tag, "Not carried"), text);
}

static void say_no_winner(const struct draft *t)
{
	uint16_t those[LIMIT_OPTIONS], len = result_with_status(t->c, RESULT_DECLINED, those);
	char names[RESULT_TEXT];

	if (t->c->contest->outcome.budget.amount > 0)
		say(t, "%s", words_in(t->tag, "No project is funded"));
	else if (len > 0)
		say(t, words_count(t->tag, "%s has declined the seat", "%s have declined their seats", len),
		    list(names, t, those, len));
	else if (t->c->contest->is_uncontested)
		say(t, "%s", words_in(t->tag, "The post is vacant"));
	else if (result_has_things(t->c))
		say(t, "%s", words_in(t->tag, "Nothing is chosen"));
	else
		say(t, "%s", words_in(t->tag, "Nobody is elected"));
}

/* A tie is stated in the past tense if it may have been settled outside the count: by a meeting's
 * run-off, or with the seat of a winner who declined. */
static void say_tie(const struct draft *t)
{
	uint16_t those[LIMIT_OPTIONS], len = 0;
	const bool is_past = t->c->result->stated.is_meeting ||
	                     (t->c->previous == NULL &&
	                      result_with_status(t->c, RESULT_DECLINED, those) > 0);
	const uint16_t tied = result_with_status(t->c, RESULT_TIED, those);
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < tied; i++)
		if (ties_prospect(t->c, those[i]) == TIE_OPEN)
			those[len++] = those[i];
	if (len == 1)
		say(t, words_in(t->tag, "%s awaits a decision on a tie"), name(t, those[0]).text);
	else if (len > 1 && is_past)
		say(t, words_in(t->tag, "%s were tied in the count"), list(names, t, those, len));
	else if (len > 1)
		say(t, words_count(t->tag, "%s is tied", "%s are tied", len), list(names, t, those, len));
}

static void say_sure_winners(const struct draft *t)
{
	uint16_t those[LIMIT_OPTIONS], all = result_order(t->c, 0, those), len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < all; i++)
		if (ties_prospect(t->c, those[i]) == TIE_WINS_ANYWAY)
			those[len++] = those[i];
	if (len > 0)
		say(t, result_has_things(t->c) ?
		    words_count(t->tag, "%s is chosen however the tie is settled",
		                "%s are chosen however the tie is settled", len) :
		    words_count(t->tag, "%s is elected however the tie is settled",
		                "%s are elected however the tie is settled", len),
		    list(names, t, those, len));
}

static bool are_all_by_run_off(const struct result_contest *c, const uint16_t *those, uint16_t len)
{
	for (uint16_t i = 0; i < len; i++)
		if (!result_is_by_run_off(c, those[i]))
			return false;
	return len > 0;
}

/* States who has won and who is tied. */
static void say_seats(const struct draft *t)
{
	uint16_t those[LIMIT_OPTIONS], len = result_with_status(t->c, RESULT_ELECTED, those);
	char names[RESULT_TEXT], won[RESULT_TEXT], tied[RESULT_TEXT], anyway[RESULT_TEXT];
	const struct draft winners = begin(won, t->c, t->l), tie = begin(tied, t->c, t->l);
	const struct draft certain = begin(anyway, t->c, t->l);

	for (uint16_t i = 0, n = 0; t->c->table.has_transfers && i < t->c->table.options; i++)
		if (t->c->option[t->c->table.by_place[i]].status == RESULT_ELECTED)
			those[n++] = t->c->table.by_place[i];   /* the chart's order */
	if (result_rules_headline(won, t->c, t->l)[0] == '\0' && len > 0)
		say(&winners, t->c->contest->is_uncontested ?
		    words_count(t->tag, "%s is elected unopposed", "%s are elected unopposed", len) :
		    result_has_things(t->c) ?
		    words_count(t->tag, "%s is chosen", "%s are chosen", len) :
		    words_count(t->tag, "%s is elected", "%s are elected", len),
		    list(names, t, those, len));
	if (are_all_by_run_off(t->c, those, len))
		say(&winners, "%s", words_in(t->tag, "(run-off)"));
	say_tie(&tie);
	say_sure_winners(&certain);
	if (won[0] != '\0')
		say(t, "%s%s", won, tied[0] != '\0' || anyway[0] != '\0' ? "." : "");
	if (tied[0] != '\0')
		say(t, "%s%s", tied, anyway[0] != '\0' ? "." : "");
	if (anyway[0] != '\0')
		say(t, "%s", anyway);
	if (t->out[0] == '\0')
		say_no_winner(t);
}

const char *result_headline(char out[static RESULT_TEXT], const struct result_contest *c,
                            struct result_locale l)
{
	char text[RESULT_TEXT];
	const struct draft t = begin(text, c, l), whole = begin(out, c, l);

	if (c->state == RESULT_CALLED_OFF)
		say(&t, "%s", words_in(l.tag, "This contest was called off"));
	else if (c->is_annulled)
		say(&t, "%s", words_in(l.tag, "The result was annulled"));
	else if (c->state == RESULT_WITHHELD)
		say(&t, "%s", words_in(l.tag, "Too few ballots to publish a result"));
	else if (c->state == RESULT_INCOMPLETE)
		say(&t, "%s", words_in(l.tag, "No overall result: some ballots are not published"));
	else if (!c->has_outcome)
		say_first(&t);
	else if (c->waits_for != MANIFEST_NONE)
		say(&t, words_in(l.tag, "The outcome waits for a decision on “%s”"),
		    result_title(&c->result->contests[c->waits_for], l).text);
	else if (c->outcome.kind == OUTCOME_DEPENDS)
		say(&t, "%s", words_in(l.tag, "The count alone does not decide the outcome"));
	else if (is_motion(c, l))
		say_motion(&t);
	else
		say_seats(&t);
	if (c->contest->is_uncontested)
		say(&whole, words_in(l.tag, "%s (no vote was held)"), text);
	else if (c->result->is_provisional && c->ways > 0)
		say(&whole, words_in(l.tag, "Provisional: %s"), text);
	else
		say(&whole, "%s", text);
	return out;
}

/* --- the margin ------------------------------------------------------------------------------ */

/* Finds the weakest winner (*last) and the strongest loser (*next).  Returns false if there is no
 * such pair, or if the last seat was tied. */
static bool find_cutoff(const struct result_contest *c, uint16_t *last, uint16_t *next)
{
	uint16_t order[LIMIT_OPTIONS];
	const uint16_t seats = c->has_outcome ? c->outcome.elected : 1;

	if (c->ways != 1 || seats == 0 || c->is_annulled || manifest_is_ranked(c->contest) ||
	    result_has_rules(c) || (c->rule.is_format10 && (c->lots > 0 || c->previous != NULL)) ||
	    result_order(c, 0, order) <= seats)
		return false;
	*last = order[seats - 1];
	*next = order[seats];
	if (c->has_outcome && c->outcome.is_tied[*next])
		return false;
	return result_votes(c, 0, *last) > result_votes(c, 0, *next);
}

const char *result_margin(char out[static RESULT_TEXT], const struct result_contest *c,
                          struct result_locale l)
{
	const struct draft t = begin(out, c, l);
	const bool has_points = manifest_has_points(c->contest);
	char text[DIGITS_TEXT];
	uint16_t last, next;
	unsigned int share;
	uint64_t lead;

	if (needs_supermajority(c) || !find_cutoff(c, &last, &next))
		return out;
	lead = result_votes(c, 0, last) - result_votes(c, 0, next);
	share = has_points ? 0 : view_share(&c->view[0], lead);
	if (c->has_outcome)
		say(&t, has_points ?
		    words_count(l.tag, "%s is %s point ahead of %s.", "%s is %s points ahead of %s.",
		                lead) :
		    words_count(l.tag, "%s is %s vote ahead of %s.", "%s is %s votes ahead of %s.", lead),
		    name(&t, last).text, votes_text(text, &t, lead), name(&t, next).text);
	if (share > 0 && (c->has_outcome || c->contest->options_len == 2))
		say(&t, words_in(l.tag, "That is %s percentage points."),
		    digits_text(text, l.tag, share, 1));
	else if (share > 0)
		say(&t, words_in(l.tag, "That is %s percentage points ahead of %s."),
		    digits_text(text, l.tag, share, 1), name(&t, next).text);
	return out;
}

/* --- tables ---------------------------------------------------------------------------------- */

const char *result_summary_caption(char out[static RESULT_TEXT], const struct result_contest *c,
                                   const struct view *v, struct result_locale l)
{
	if (!c->table.has_transfers)
		return result_caption(out, c, v, l);
	(void)snprintf(out, RESULT_TEXT, "%s", words_in(l.tag, "The totals include transferred votes, "
	               "so their sum can exceed the number of ballots."));
	return out;
}

const char *result_caption(char out[static RESULT_TEXT], const struct result_contest *c,
                           const struct view *v, struct result_locale l)
{
	const struct draft t = begin(out, c, l);
	const struct manifest_contest *def = c->contest;
	bool has_run_off = false;

	for (uint16_t i = 0; i < def->options_len; i++)
		has_run_off |= result_is_by_run_off(c, i);
	if (has_run_off)
		say(&t, "%s", words_in(l.tag, "Votes before the run-off."));
	if (manifest_is_compared(def))
		say(&t, "%s", words_in(l.tag, "Each number shows how many other candidates finished "
		                       "lower."));
	else if (manifest_is_ranked(def) && c->redirected > 0)
		say(&t, "%s",
		    words_in(l.tag, "First choices, plus votes passed on from candidates who "
		                    "are not counted here."));
	else if (manifest_is_ranked(def))
		say(&t, "%s", words_in(l.tag, "First choices."));
	else if (manifest_has_points(def))
		say(&t, "%s", words_in(l.tag, "In points."));
	if (!v->is_weighted && def->count == COUNT_BOTH)
		say(&t, "%s", words_in(l.tag, "Unweighted: every ballot counts the same."));
	else if (v->is_weighted && (def->count == COUNT_BOTH || c->result->is_weighted))
		say(&t, "%s", words_in(l.tag, "Weighted: some voters have more votes than others."));
	if (v->is_weighted && def->weight_name.in[0] != NULL)
		say(&t, words_in(l.tag, "Votes are counted in %s."),
		    bidi_isolate(def->weight_name.in[l.names]).text);
	return out;
}

const char *result_shares(char out[static RESULT_TEXT], const struct view *v, const char *tag)
{
	const struct draft t = begin(out, NULL, (struct result_locale){ .tag = tag });
	const struct manifest_contest *def = v->contest;
	char whole[DIGITS_TEXT];

	if (v->whole <= 1)
		return out;
	(void)digits_text(whole, tag, v->whole, v->decimals);
	if (manifest_has_points(def))
		say(&t, words_in(tag, "Percentages are of the %s points given."), whole);
	else if (v->is_weighted && v->power != v->ballots)
		say(&t, words_in(tag, "Percentages are of %s weighted votes."), whole);
	else
		say(&t, words_in(tag, "Percentages are of %s ballots."), whole);
	if (!manifest_has_points(def) && def->blank && v->counts[0] > 0) {
		say(&t, "%s", words_in(tag, "Blank ballots are left out."));
		if (def->outcome.needed != NEEDED_MOST && def->outcome.base != BASE_VOTES)
			say(&t, "%s", words_in(tag, "The required majority is based on a larger total, which "
			                       "includes them."));
	}
	if (!manifest_has_points(def) && def->max > 1)
		say(&t, "%s", words_in(tag, "Voters could choose several options, so the total can exceed "
		                       "a hundred percent."));
	return out;
}

/* --- rounds ---------------------------------------------------------------------------------- */

/* Names those who win a seat in this round.  Says "is elected" only if no later decision has
 * changed that. */
static void say_winners(const struct draft *t, unsigned int stage, bool has_quota)
{
	const struct count_round *r = &t->c->count.round[stage];
	uint16_t those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];
	bool is_elected = !result_has_things(t->c);

	for (uint16_t i = 0; i < t->c->contest->options_len; i++) {
		if (!count_has(r->elected, i) || (r->votes[i] >= r->quota) != has_quota ||
		    outcome_is_reopen(&t->c->contest->outcome, i) || count_has(t->c->count.protected, i))
			continue;
		those[len++] = i;
		is_elected &= t->c->option[i].status == RESULT_ELECTED;
	}
	if (len == 0)
		return;
	(void)list(names, t, those, len);
	if (has_quota && is_elected)
		say(t, words_count(t->tag, "%s reaches the quota and is elected.",
		                   "%s reach the quota and are elected.", len), names);
	else if (has_quota)
		say(t, words_count(t->tag, "%s reaches the quota.", "%s reach the quota.", len), names);
	else if (result_has_things(t->c))
		say(t, words_count(t->tag, "%s is the last option left.", "%s are the last options left.",
		                   len), names);
	else if (is_elected)
		say(t, words_count(t->tag, "%s is the last candidate left, and is elected without reaching "
		                   "the quota.", "%s are the last candidates left, and are elected without "
		                   "reaching the quota.", len), names);
	else
		say(t, words_count(t->tag, "%s is the last candidate left.",
		                   "%s are the last candidates left.", len), names);
}

static void say_protected(const struct draft *t, uint64_t set)
{
	char names[RESULT_TEXT];

	if (set != 0)
		say(t, words_count(t->tag, "%s keeps the seat won in an earlier count.",
		                   "%s keep the seats won in an earlier count.",
		                   (unsigned int)__builtin_popcountll(set)),
		    result_set_names(names, t->c, set, t->l));
}

static void say_transfer(const struct draft *t, const struct count_round *s)
{
	const uint8_t from = count_source(s);
	char names[RESULT_TEXT];

	if (s == t->c->count.round && t->c->count.passed_over != 0)
		say(t, words_in(t->tag, "Because of a limit, the ballots are counted again without %s."),
		    result_set_names(names, t->c, t->c->count.passed_over, t->l));
	if (s->surplus == 0 && s->eliminated == 0)
		return;
	(void)result_set_names(names, t->c, s->surplus | s->eliminated, t->l);
	if (s->surplus != 0)
		say(t, outcome_is_reopen(&t->c->contest->outcome, from) ?
		    words_in(t->tag, "“%s” stays in the count with its surplus votes.") :
		    words_in(t->tag, "The surplus votes of %s go to the next choices."), names);
	else
		say(t, from != COUNT_NOBODY ? words_in(t->tag, "%s is eliminated.") :
		    words_in(t->tag, "%s are eliminated, because they cannot catch up."), names);
	if (s->tied != 0 && s->tie_round == 0)
		say(t, "%s", words_in(t->l.tag, "There was a tie, so this was decided by lot."));
}

const char *result_transfer(char out[static RESULT_TEXT], const struct result_contest *c,
                            unsigned int stage, struct result_locale l)
{
	const struct draft t = begin(out, c, l);

	say_transfer(&t, &c->count.round[stage]);
	return out;
}

const char *result_round(char out[static RESULT_TEXT], const struct result_contest *c,
                         unsigned int stage, struct result_locale l)
{
	const struct draft t = begin(out, c, l);
	const struct count_round *r = &c->count.round[stage];

	say_transfer(&t, r);
	say_protected(&t, r->elected & c->count.protected);
	say_winners(&t, stage, true);
	say_winners(&t, stage, false);
	if (c->contest->outcome.has_reopen && result_cell(c, c->contest->outcome.reopen, stage).wins)
		say(&t, c->contest->outcome.no_further_places ?
		    words_in(l.tag, "“%s” reaches the quota, which ends the count.") :
		    r->votes[c->contest->outcome.reopen] < r->quota ?
		    words_in(l.tag, "“%s” is among the last left, so a seat stays vacant.") :
		    words_in(l.tag, "“%s” takes a seat, which stays vacant."),
		    name(&t, c->contest->outcome.reopen).text);
	return out;
}
