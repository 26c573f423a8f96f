/*
 * words_contest.c: the screens of the contests, and the review of all choices.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include "common/define/consequence.h"
#include "common/define/rule_words.h"
#include "common/explain/reopen_words.h"
#include "common/ledger/amend.h"
#include "common/words/digits.h"
#include "voter-client/kiosk/session/votes.h"

#include <stddef.h>

/* --- instructions ----------------------------------------------------------------------------- */

/* Whether the instruction says how many will be elected. */
static bool names_seats(const struct manifest_contest *c)
{
	const struct outcome_rule *r = &c->outcome;

	return votes_in_order(c) && r->seats > 1 && r->seats <= c->options_len && !r->has_reopen;
}

static const char *rule(const struct session *s, const struct manifest_contest *c,
                        struct screen *out)
{
	const char *l = screen_language(s);
	const uint32_t max = votes_max(c), each_max = votes_each_max(c);

	switch (c->type) {
	case CONTEST_CHOOSE:
		if (consequence_is_motion(c))
			return words_in(l, "Vote on this motion.");
		if (c->min == max || (max == 1 && c->min == 0))
			return screen_print(out, words_in(l, "Choose %u."), max);
		if (c->min > 0)
			return screen_print(out, words_in(l, "Choose %u to %u."), c->min, max);
		return screen_print(out, words_in(l, "Choose up to %u."), max);
	case CONTEST_SCORE:
		out->ask_brief = screen_print(out, words_in(l, "Give %u points, up to %u per option."), max,
		                              each_max);
		return screen_print(out, words_in(l, "You have %u points to give, up to %u per option."),
		                                  max,
		                    each_max);
	case CONTEST_RANKED:
		if (c->may_be_equal) {
			out->ask_brief = screen_print(out, words_in(l, "0 to %u points each; more is "
			                                               "better."), each_max);
			return screen_print(out, words_in(l, "Give each 0 to %u points. More is better; equal "
			                                     "points mean a tie."), each_max);
		}
		if (max == 1)
			return screen_print(out, words_in(l, "Choose %u."), max);
		out->ask_brief = screen_print(out, words_in(l, "Choose up to %u, favourite first."), max);
		if (names_seats(c))
			return screen_print(out, words_in(l, "%u will be elected. Choose up to %u, starting "
			                                     "with your favourite."), c->outcome.seats, max);
		return screen_print(out, words_in(l, "Choose up to %u, starting with your favourite."),
		                    max);
	}
	return "";
}

void words_blank(const struct session *s, struct screen_item *item)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	const char *l = screen_language(s);

	item->text = consequence_blank_abstains(c) ? words_in(l, "Abstain") :
	                                             words_in(l, "Leave blank");
	if (consequence_blank_abstains(c) && rule_abstention(c, l)[0] != '\0')
		item->detail = c->outcome.base == BASE_VOTES ? words_in(l, "Neither for nor against") :
		                                               words_in(l, "Same effect as voting against");
}

const char *words_left_blank(const struct session *s, const struct manifest_contest *c)
{
	return consequence_blank_abstains(c) ? words_in(screen_language(s), "Abstain") :
	                                       words_in(screen_language(s), "Left blank");
}

/* --- the status line -------------------------------------------------------------------------- */

static const char *both(struct screen *out, const char *one, const char *two)
{
	return screen_print(out, "%s %s", one, two);
}

static void points_status(const struct session *s, struct screen *out, uint32_t total,
                          uint32_t left)
{
	const char *l = screen_language(s);
	const char *gave = screen_print(out, words_count(l, "You gave %u point.", "You gave %u points.",
	                                                 total), total);

	if (left == 0) {
		out->status = both(out, gave, words_in(l, "None are left."));
		return;
	}
	out->status_brief = screen_print(out, words_count(l, "%u point is left.",
	                                                  "%u points are left.", left), left);
	out->status = both(out, gave, out->status_brief);
}

/* For a ranking with ties: shows the order that the points give.  Unused points do not matter
 * there. */
static void ties_status(const struct session *s, struct screen *out, uint32_t total)
{
	const char *l = screen_language(s);

	if (total == 0)
		out->status = words_in(l, "You have not given any points yet.");
	else if (votes_state(s, s->place) == VOTES_TO_BLANK)
		out->status = words_in(l, "All have the same points: it counts as left blank.");
	else
		out->status = screen_print(out, words_in(l, "You chose %s."),
		                           screen_chosen(out, s, s->place, false));
}

/* "You chose 2: Ada, Ben.", or in the voter's order "You chose 1 Ben, 2 Ada." */
static void choices_status(const struct session *s, struct screen *out, uint32_t total,
                           uint32_t left)
{
	const char *l = screen_language(s), *names = screen_chosen(out, s, s->place, false);
	const char *more = screen_print(out, words_count(l, "You can choose %u more.",
	                                                 "You can choose %u more.", left), left);
	const char *chose;

	if (total == 0 && left == 1) /* the instruction says as much */
		return;
	if (total == 0) {
		out->status_brief = words_in(l, "You have not chosen yet.");
		out->status = both(out, out->status_brief,
		                   screen_print(out, words_in(l, "You can choose %u."), left));
		return;
	}
	chose = manifest_is_ranked(votes_contest(s, s->place)) || total + left == 1 ?
	        screen_print(out, words_in(l, "You chose %s."), names) :
	        screen_print(out, words_in(l, "You chose %u: %s."), total, names);
	out->status_brief = screen_print(out, words_in(l, "You chose %u."), total);
	out->status = chose;
	if (left == 0 || s->in_order)   /* in_order: on the page that reviews a ranking */
		return;
	out->status_brief = both(out, out->status_brief, more);
	out->status = both(out, chose, more);
}

static void status(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	uint32_t total = votes_total(s, s->place);

	if (votes_is_blank(s, s->place) && consequence_blank_abstains(c))
		out->status = words_in(screen_language(s), "You are abstaining.");
	else if (votes_is_blank(s, s->place))
		out->status = words_in(screen_language(s), "You are leaving this question blank.");
	else if (manifest_has_points(c))
		points_status(s, out, total, votes_max(c) - total);
	else if (c->may_be_equal)
		ties_status(s, out, total);
	else
		choices_status(s, out, total, votes_max(c) - total);
}

/* One contest's entry in the overview of the voter's progress. */
static const char *so_far(const struct session *s, struct screen *out, uint16_t place)
{
	const struct manifest_contest *c = votes_contest(s, place);
	const char *l = screen_language(s);
	uint32_t total = votes_total(s, place);

	if (place == s->place)
		return words_in(l, "You are here");
	if (votes_is_blank(s, place))
		return words_left_blank(s, c);
	if (total == 0)
		return (s->seen >> place & 1) == 0 ? words_in(l, "Not yet") :
		                                     words_in(l, "Nothing chosen");
	if (c->may_be_equal)
		return words_in(l, "Points given");
	return screen_print(out, manifest_has_points(c) ? words_in(l, "%u of %u points") :
	                                                  words_in(l, "%u of %u chosen"),
	                    total, votes_max(c));
}

static void say_so_far(const struct session *s, struct screen *out)
{
	out->here = s->place;
	out->so_far_len = votes_places(s);
	for (uint16_t p = 0; p < out->so_far_len; p++)
		out->so_far[p] = (struct screen_line){
			.role = LINE_FACT, .text = screen_text(s, &votes_contest(s, p)->title),
			.value = so_far(s, out, p) };
}

/* --- official notices ------------------------------------------------------------------------- */

static const char *notice_kind(const char *l, uint8_t kind)
{
	switch ((enum notice_kind)kind) {
	case NOTICE_CORRECTION:
		return words_in(l, "Correction");
	case NOTICE_WITHDRAWAL:
		return words_in(l, "Withdrawn");
	case NOTICE_CALLED_OFF:
		return words_in(l, "This question is cancelled and will NOT count");
	case NOTICE_NAMED:   /* a late name is simply shown as an option */
		break;
	}
	return words_in(l, "Notice");
}

static const char *notices_text(const struct session *s, struct screen *out, uint16_t option)
{
	uint16_t contest = s->c.manifest->styles[s->style].contests[s->place].contest;
	/* A contest's notice starts a line, and in line mode a leading "! " means a refusal
	 * (docs/run/kiosk.md). */
	const char *mark = option == AMEND_WHOLE ? "" : "! ", *text = NULL;

	for (size_t i = 0; i < s->notices_len; i++) {
		const struct election_notice *n = &s->notices[i];

		if (n->contest != contest || n->option != option)
			continue;
		if (text == NULL)
			text = screen_print(out, "%s", "");
		screen_append(out, text[0] == '\0' ? "" : "\n", mark);
		screen_append(out, "", notice_kind(screen_language(s), n->kind));
		screen_append(out, words_in(screen_language(s), ": "), n->text);
	}
	return text;
}

/* Returns a warning if the voter has chosen a withdrawn option in this contest, or NULL. */
static const char *withdrawal_warning(const struct session *s, uint16_t place)
{
	uint16_t contest = s->c.manifest->styles[s->style].contests[place].contest;

	for (size_t i = 0; i < s->notices_len; i++) {
		const struct election_notice *n = &s->notices[i];

		if (n->contest == contest && n->kind == NOTICE_WITHDRAWAL && n->option != AMEND_WHOLE &&
		    votes_of(s, place, n->option) != 0)
			return words_in(screen_language(s), "You chose a withdrawn option.");
	}
	return NULL;
}

/* Notices about the whole contest go above the options, so that the voter sees them first. */
static void say_contest_notices(const struct session *s, struct screen *out)
{
	const char *text = notices_text(s, out, AMEND_WHOLE);

	if (text != NULL)
		screen_say(out, LINE_WARN, text);
	if (s->may_miss_notices)
		screen_say(out, LINE_WARN, words_in(screen_language(s),
		                                    "There may be more notices: ask a poll worker."));
}

/* --- costs, lists and descriptions ----------------------------------------------------------- */

/* Appends a line to `text`, which must be NULL or the text that was last written to the screen's
 * buffer. */
static const char *add_line(struct screen *out, const char *text, const char *line)
{
	if (line == NULL || line[0] == '\0')
		return text;
	if (text == NULL)
		return screen_print(out, "%s", line);
	screen_append(out, "\n", line);
	return text;
}

/* A link is shown as text, because a kiosk cannot open it. */
static const char *add_details(const struct session *s, struct screen *out, const char *text,
                               const struct manifest_details *d)
{
	if (s->in_order)
		return text;
	return add_line(out, add_line(out, text, d->description.in[s->set.language]), d->link);
}

const char *words_option(const struct session *s, struct screen *out, uint16_t option)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	const char *text = notices_text(s, out, option);
	char facts[RULE_SENTENCE_TEXT];

	(void)rule_option(facts, s->c.manifest, c, option, s->set.language, screen_language(s));
	text = add_line(out, text, facts);
	if (!session_opens_statements(s))
		return s->shows_details ? add_details(s, out, text, &c->options[option].details) : text;
	if (s->over != OVER_NONE || s->in_order || !session_has_statement(s, option))
		return text;
	if (facts[0] == '\0')
		return add_line(out, text, words_in(screen_language(s), "Statement: press D"));
	screen_append(out, ". ", words_in(screen_language(s), "Statement: press D"));
	return text;
}

void words_statement(const struct session *s, struct screen *out)
{
	const struct manifest_option *option = &votes_contest(s, s->place)->options[s->statement];
	const char *text = add_details(s, out, NULL, &option->details);

	out->title = screen_text(s, &option->name);
	if (text != NULL)
		screen_say(out, LINE_PLAIN, text);
}

/* Adds the majority, with the number of seats, if one is needed. At a meeting, the contest's title
 * already states it. */
static bool say_majority(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	char text[RULE_WORDS_TEXT];

	if (!c->has_outcome || c->outcome.needed == NEEDED_MOST || s->c.is_meeting)
		return false;
	out->ask = both(out, out->ask, rule_words(text, c, screen_language(s)));
	return true;
}

/* Adds the contest's description, and its budget, without which the options' costs mean nothing. */
static void say_details(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	const char *l = screen_language(s), *text = add_details(s, out, NULL, &c->details);
	char amount[RULE_WORDS_TEXT];

	if (text != NULL)
		screen_say(out, LINE_PLAIN, text);
	if (c->outcome.budget.amount == 0)
		return;
	text = screen_print(out, words_in(l, "Budget: %s."),
	                    rule_amount(amount, c, c->outcome.budget.amount, s->set.language, l));
	out->ask_brief = both(out, out->ask_brief == NULL ? out->ask : out->ask_brief, text);
	out->ask = both(out, out->ask, text);
}

/* A budget has no seats. */
static void say_seats(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	const unsigned int seats = c->outcome.seats;

	if (seats < 2 || c->outcome.budget.amount > 0 || names_seats(c))
		return;
	if (out->ask_brief == NULL)
		out->ask_brief = out->ask;
	out->ask = both(out, out->ask,
	                screen_print(out, words_count(screen_language(s), "There is %u seat to fill.",
	                                              "There are %u seats to fill.", seats), seats));
}

/* Returns NULL if the contest is not weighted, or the voter's weight is not known. */
static const char *weight_text(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	const char *l = screen_language(s), *unit = c->weight_name.in[s->set.language];
	char digits[DIGITS_TEXT];

	if (s->weight == 0 || !s->c.manifest->weights_reveal || c->count == COUNT_HEADS)
		return NULL;
	return screen_print(out, words_in(l, "Your voting weight is %s%s%s."),
	                    digits_text(digits, l, s->weight, c->weight_decimals),
	                    unit == NULL ? "" : " ", unit == NULL ? "" : unit);
}

/* The weight, the majority's base, caps, reserved seats and re-opened nominations decide what
 * effect a vote has. */
static void say_effect(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	char sentence[RULE_SENTENCE_TEXT], ticks[REOPEN_TEXT];
	const char *l = screen_language(s), *text;
	const bool has_rules = rule_concerns_voters(c);

	if (s->in_order)
		return;
	text = add_line(out, weight_text(s, out),
	                consequence_blank_abstains(c) ? NULL : rule_abstention(c, l));
	for (unsigned int i = 0; has_rules && rule_sentence(sentence, c, i, s->set.language, l); i++)
		text = add_line(out, text, sentence);
	if (reopen_ticks(ticks, c, s->set.language, l)[0] != '\0')
		text = add_line(out, text, ticks);
	if (text != NULL)
		screen_say(out, LINE_PLAIN, text);
}

void words_contest(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	const char *warning = withdrawal_warning(s, s->place);

	out->title = screen_text(s, &c->title);
	out->ask = rule(s, c, out);
	if (!say_majority(s, out))
		say_seats(s, out);
	if (s->in_order) {
		out->ask = words_in(screen_language(s), "Is this your order? + moves a name up, - moves "
		                                        "it down.");
		out->ask_brief = words_in(screen_language(s), "Your order: + up, - down.");
		out->asks_below = true;
	}
	say_contest_notices(s, out);
	say_details(s, out);
	say_effect(s, out);
	say_so_far(s, out);
	status(s, out);
	if (warning != NULL) {
		out->status = both(out, out->status, warning);
		out->status_brief = out->warning = warning;
	}
}

/* --- the review ------------------------------------------------------------------------------- */

static const char *more_possible(const struct session *s, struct screen *out, uint16_t place)
{
	const struct manifest_contest *c = votes_contest(s, place);
	const char *l = screen_language(s);
	uint32_t left = votes_max(c) - votes_total(s, place);

	if (manifest_has_points(c))
		return screen_print(out, words_count(l, "%u point is left", "%u points are left", left),
		                    left);
	return screen_print(out, words_count(l, "%u more possible", "%u more possible", left), left);
}

const char *words_reviewed(const struct session *s, struct screen *out, uint16_t place,
                           bool in_lines)
{
	const struct manifest_contest *c = votes_contest(s, place);
	const char *l = screen_language(s), *warning = withdrawal_warning(s, place);
	const char *chosen, *note = NULL;

	switch (votes_state(s, place)) {
	case VOTES_FULL:
	case VOTES_BLANK:
		break;
	case VOTES_SOME:
		note = more_possible(s, out, place);
		break;
	case VOTES_NONE:
		return words_in(l, "Nothing chosen");
	case VOTES_TO_BLANK:
		return votes_total(s, place) > 0 ?
		       words_in(l, "All have the same points: it counts as left blank") :
		       words_in(l, "Nothing chosen: it counts as left blank");
	case VOTES_TOO_FEW:
		note = screen_print(out, words_count(l, "Too few: %u is needed", "Too few: %u are needed",
		                                     c->min), c->min);
		break;
	}
	if ((chosen = screen_chosen(out, s, place, in_lines)) == NULL)
		return note;
	if (warning != NULL)
		screen_append(out, ". ", warning);
	if (note != NULL) {
		screen_append(out, " (", note);
		screen_append(out, "", ")");
	}
	return chosen;
}

unsigned int words_empty(const struct session *s)
{
	unsigned int empty = 0;

	for (uint16_t p = 0; p < votes_places(s); p++)
		empty += votes_total(s, p) == 0 && !votes_is_blank(s, p);
	return empty;
}

static void review_status(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	unsigned int empty = words_empty(s);

	if (s->has_no_paper) {
		out->status = words_in(l, "The printer needs paper for your slip. Your choices are kept.");
		out->status_brief = words_in(l, "! No paper for your slip.");
		return;
	}
	if (votes_first_bad(s) < votes_places(s)) {
		out->status = words_in(l, "! A question is not complete. Choose it to complete it.");
		out->status_brief = words_in(l, "! A question is not complete.");
		return;
	}
	if (empty == 0 || s->service == SERVICE_CLOSED) {
		words_uncast(s, out);
		return;
	}
	out->status_brief = screen_print(out, words_count(l, "! %u question is empty.",
	                                                  "! %u questions are empty.", empty), empty);
	out->status = both(out, out->status_brief,
	                   words_count(l, "You can fill it in or leave it empty.",
	                               "You can fill them in or leave them empty.", empty));
}

void words_review(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Is this what you want?");
	out->ask = words_in(l, "To change a line, choose it.");
	if (session_is_belenios(s))
		screen_say(out, LINE_PLAIN, words_in(l, "Planning to test this machine? A test makes your "
		                                        "choices public, together with your card."));
	words_paper_advice(s, out);
	review_status(s, out);
}
