/*
 * form_meaning.c: settles the words of a ballot that may say more than its rules do: answers that
 * are no person, and titles that state a rule.
 *
 * The organiser is asked where that is possible.  Otherwise an abstention becomes the blank vote, a
 * title that plainly contradicts the rules stops a form, "None of the above" in a stated post stops
 * `tally-officer new`, and any other doubt is a warning.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/define/rule_words.h"
#include "common/prompt/answer.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_slate.h"

#include <string.h>
#include <sys/param.h>

void form_confirm_text(struct form *f, const char *text)
{
	struct form_confirmed *one = arena_alloc(&f->plan.arena, 1, sizeof(*one));

	if (one == NULL)
		return; /* the organiser is asked again */
	*one = (struct form_confirmed){ f->confirmed, text };
	f->confirmed = one;
}

static bool is_confirmed(const struct form *f, const char *text)
{
	const struct form_confirmed *one = f->confirmed;

	while (one != NULL && one->text != text)
		one = one->next;
	return one != NULL;
}

static bool is_stated_post(const struct form *f, const struct plan_contest *c)
{
	return (form_posts(f) >> (c - f->plan.contest) & 1) != 0;
}

static bool decides(const struct form *f, const struct plan_contest *c)
{
	return plan_declares_winners(c) || is_stated_post(f, c);
}

/* On a USB drive, a question that elects nobody keeps the prompts of earlier releases. */
static bool may_ask(const struct form *f, const struct plan_contest *c)
{
	return f->workflow == FORM_NETWORK || (f->workflow == FORM_DRIVE && decides(f, c));
}

/* --- answers that are no person --------------------------------------------------------------- */

void form_make_blank(struct form *f, struct plan_contest *c, uint16_t option)
{
	const char *name = c->option[option].name.in[0];

	if (!form_drop_abstention(c, option))
		form_confirm_text(f, name);
	else
		form_warn(f, WORDS("in \"%s\", the blank vote takes the place of \"%s\", which cannot win"),
		          c->title.in[0], name);
}

static bool can_reopen(const struct form *f, const struct plan_contest *c)
{
	return c->rules.reopen == 0 && form_may_be_post(c) && decides(f, c);
}

/* Returns false if --rule does not settle this answer, which rejects all candidates. */
static bool follow_given_role(struct form *f, struct plan_contest *c, uint16_t option)
{
	const enum rule_role role = form_given_role(f, c);

	if (role == RULE_ROLE_ABSTAINS)
		form_make_blank(f, c, option);
	else if (role == RULE_ROLE_REOPENS && can_reopen(f, c))
		form_make_reopen(c, option);
	else
		return role == RULE_ROLE_CANDIDATE;
	return true;
}

static void refuse_rejection(struct form *f, const struct plan_contest *c, const char *name)
{
	const ptrdiff_t index = c - f->plan.contest;
	char what[FINDING_BYTES], option[64];

	(void)bounded_printf(what, sizeof(what),
	                     fault_word("\"%.60s\" could be elected. In the column \"Post or "
	                                "motion\", write vacant beside it if nobody is then elected, "
	                                "or else abstention or candidate"),
	                     name);
	(void)bounded_printf(option, sizeof(option), "--rule '%td=vacant'", index + 1);
	form_refuse(f, f->contest_row[index], NULL, what, option);
	f->needs_answer = true;
}

static void assume_answer(struct form *f, struct plan_contest *c, uint16_t option,
                          enum answer_meaning meaning)
{
	const char *name = c->option[option].name.in[0];

	if (meaning == ANSWER_NAME_ABSTAINS && decides(f, c)) {
		form_make_blank(f, c, option);
		return;
	}
	if (meaning != ANSWER_NAME_REJECTS_ALL)
		form_warn(f,
		          WORDS(
					  "in \"%s\", \"%s\" is counted like any other answer. If it abstains, remove "
					  "it, or write abstention beside it in a form's column \"Post or motion\""),
		          c->title.in[0], name);
	else if (f->options != NULL && f->contest_row[c - f->plan.contest] > 0 &&
	         is_stated_post(f, c) && can_reopen(f, c))
		refuse_rejection(f, c, name);
	else if (decides(f, c))
		form_warn(f,
		          WORDS("\"%s\" can be elected like any candidate. To leave its "
		                "seat vacant, use the rule \"Re-open nominations\""),
		          name);
}

static enum status ask_answer(struct form *f, struct plan_contest *c, uint16_t option,
                              enum answer_meaning meaning)
{
	enum { ABSTAINS = 1, REOPENS, WINS };
	const bool may_reopen = can_reopen(f, c);
	const char *name = c->option[option].name.in[0];
	char subject[2 * TALK_LINE];
	unsigned int chosen;
	enum status st;

	(void)bounded_printf(subject, sizeof(subject), "\"%.200s\" (%.200s)", name, c->title.in[0]);
	talk_say(TALK_LIST, "1  It is an abstention: it cannot win, and becomes the blank vote");
	talk_say(TALK_LIST, "2  The seat stays vacant: candidates must finish ahead of it");
	talk_say(TALK_LIST, "3  It wins, like any other candidate or answer");
	for (;;) {
		chosen = meaning == ANSWER_NAME_ABSTAINS                  ? ABSTAINS :
		         meaning == ANSWER_NAME_REJECTS_ALL && may_reopen ? REOPENS :
		                                                            WINS;
		st = form_choose(&chosen, WINS,
		                 WORDS("What should follow if %s gets the most votes? Type its number, or "
		                       "press Enter for %u"),
		                 subject);
		if (st != ST_OK || chosen != REOPENS || may_reopen)
			break;
		talk_say(TALK_WAIT, "Only one answer can leave seats vacant, and only where people are "
		                    "elected.");
	}
	if (st != ST_OK)
		return st;
	if (chosen == REOPENS)
		form_make_reopen(c, option);
	else if (chosen == WINS || !form_drop_abstention(c, option))
		form_confirm_text(f, name);
	return ST_OK;
}

static enum status settle_answers(struct form *f, struct plan_contest *c)
{
	enum status st = ST_OK;

	for (uint16_t i = 0, count; st == ST_OK && i < c->options; i = c->options < count ? i : i + 1) {
		const enum answer_meaning meaning = form_answer_meaning(c, i);

		count = c->options;
		if (meaning == ANSWER_NAME_ORDINARY || is_confirmed(f, c->option[i].name.in[0]) ||
		    (meaning == ANSWER_NAME_UNDECIDED && !decides(f, c)) ||
		    (meaning == ANSWER_NAME_REJECTS_ALL && (!decides(f, c) || follow_given_role(f, c, i))))
			continue;
		if (may_ask(f, c))
			st = ask_answer(f, c, i, meaning);
		else
			assume_answer(f, c, i, meaning);
	}
	return st;
}

/* --- titles ----------------------------------------------------------------------------------- */

static void follow_title(struct plan_contest *c, const struct written_rule *claim)
{
	const uint32_t seats = form_seats(c), names = (uint32_t)c->options + c->spares;
	struct written_rule rule = *claim;

	if (c->ranked != NULL)
		rule.parts &= 1U << RULE_PART_SEATS;
	rule_apply(&c->rules, &rule);
	if (c->rules.needed == NEEDED_MOST)
		c->rules.needed_of = BASE_VOTES;
	if (rule_has(&rule, RULE_PART_SEATS) && (c->max == seats || c->max > c->rules.seats))
		c->max = c->ranked != NULL ? c->rules.seats : MAX(MIN(c->rules.seats, names), 1);
}

static enum status ask_title(struct form *f, struct plan_contest *c,
                             const struct title_claim *claim)
{
	static struct plan_contest followed;
	char text[RULE_WORDS_TEXT];
	unsigned int chosen = claim->is_plain ? 1 : 2;
	enum status st;

	followed = *c;
	follow_title(&followed, &claim->rule);
	talk_say(TALK_LIST, "1  As the title says. %s",
	         form_rule_words(text, &followed, words_locale()));
	talk_say(TALK_LIST, "2  As it was set. %s", form_rule_words(text, c, words_locale()));
	st = form_choose(&chosen, 2,
	                 WORDS("The title \"%s\" does not match the rules. Which is right? Type its "
	                       "number, or press Enter for %u"),
	                 c->title.in[0]);
	if (st == ST_OK && chosen == 1)
		*c = followed;
	if (st == ST_OK)
		form_confirm_text(f, c->title.in[0]);
	return st;
}

static enum status settle_title(struct form *f, struct plan_contest *c)
{
	const uint32_t row = f->contest_row[c - f->plan.contest];
	struct title_claim claim;
	struct fault fault;
	bool can_follow;

	if (c->title.in[0] == NULL || is_confirmed(f, c->title.in[0]) ||
	    !form_title_differs(&claim, c, &fault) || (claim.rule.parts & form_given_parts(f, c)) != 0)
		return ST_OK;
	/* A ranked question has no majority to take from its title. */
	can_follow = c->ranked == NULL || rule_has(&claim.rule, RULE_PART_SEATS);
	if (can_follow && may_ask(f, c))
		return ask_title(f, c, &claim);
	if (can_follow && claim.is_plain && decides(f, c) && row > 0) {
		form_refuse_rule(f, c, row, NULL, fault.what);
		f->needs_answer = true;
	} else {
		form_warn(f, "%s", fault.what);
	}
	return ST_OK;
}

enum status form_settle_meaning(struct form *f)
{
	struct plan *p = &f->plan;
	enum status st = ST_OK;

	for (struct plan_contest *c = p->contest; st == ST_OK && c < p->contest + p->contests; c++)
		if ((st = settle_title(f, c)) == ST_OK)
			st = settle_answers(f, c);
	return st;
}
