/*
 * form_doubts.c: asks the organiser what the words on a ballot cannot tell: what kind a question
 * is, which answer carries a motion, and whether two names are one person.
 *
 * Invariant: each prompt names its subject, because saved answers are found by their prompt's text.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/define/names.h"
#include "common/prompt/answer.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_prompts.h"
#include "tally-server/officer/form/form_slate.h"

#include <stdio.h>
#include <string.h>

enum status form_choose_unless(bool is_skipped, unsigned int *chosen, unsigned int count,
                               const char *format, const char *title)
{
	char question[2 * TALK_LINE], line[TALK_LINE];
	unsigned long saved = 0;
	unsigned int typed = 0;
	enum status st;

	(void)snprintf(question, sizeof(question), talk_word(format), title, *chosen);
	if (!is_skipped)
		st = talk_choose(&typed, count, question);
	else if ((st = form_ask_line(line, ASK_SKIPPED, question)) == ST_OK &&
	         talk_number(&saved, line, "") && saved <= count)
		typed = (unsigned int)saved;
	if (st == ST_OK && typed > 0)
		*chosen = typed;
	return st;
}

enum status form_choose(unsigned int *chosen, unsigned int count, const char *format,
                        const char *title)
{
	return form_choose_unless(false, chosen, count, format, title);
}

enum status form_decide(unsigned int *chosen, unsigned int count, const char *format,
                        const char *title)
{
	enum status st;

	*chosen = 0;
	while ((st = form_choose(chosen, count, format, title)) == ST_OK && *chosen == 0)
		talk_say(TALK_PLAIN, "Please type an answer.");
	return st;
}

/* --- kinds ------------------------------------------------------------------------------------ */

static bool may_be_motion(const struct plan_contest *c)
{
	return c->options >= 2 && c->options <= 3 && c->spares == 0;
}

enum status form_ask_kind(enum plan_kind *kind, const struct plan_contest *c, bool is_skipped)
{
	unsigned int chosen;
	enum status st;

	if (!is_skipped) {
		talk_say(TALK_LIST, "1  A post: people are elected");
		talk_say(TALK_LIST, "2  A motion: it is carried or not");
		talk_say(TALK_LIST, "3  A poll: any other question");
	}
	for (;;) {
		chosen = *kind == PLAN_MOTION && !may_be_motion(c) ? PLAN_POLL : *kind;
		st = form_choose_unless(is_skipped, &chosen, PLAN_POLL,
		                        WORDS("Is \"%s\" a post, a motion or a poll? Type its "
		                              "number, or press Enter for %u"),
		                        c->title.in[0]);
		if (st != ST_OK || chosen != PLAN_MOTION || may_be_motion(c))
			break;
		talk_say(TALK_WAIT, "A motion has one answer in favour, one against, and perhaps one to "
		                    "abstain. You can change the answers from the summary.");
	}
	*kind = (enum plan_kind)chosen;
	return st;
}

/* Returns the option, from 1, that Enter chooses for this answer.  It is never `taken`. */
static unsigned int suggest(const struct plan_contest *c, const char *answer, unsigned int taken)
{
	unsigned int unknown = 0;

	for (unsigned int i = c->options; i > 0; i--) {
		const char *word = names_answer(c->option[i - 1].name.in[0]);

		if (i != taken && strcmp(word, answer) == 0)
			return i;
		if (i != taken && word[0] == '\0' && !answer_name_is_neutral(c->option[i - 1].name.in[0]))
			unknown = i;
	}
	return unknown > 0 ? unknown : taken == 1 ? 2 : 1;
}

static enum status ask_answers(struct plan_contest *c, bool is_skipped)
{
	unsigned int yes = suggest(c, "yes", 0), no;
	enum status st;

	for (unsigned int i = 0; !is_skipped && i < c->options; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, c->option[i].name.in[0]);
	st = form_choose_unless(is_skipped, &yes, c->options,
	                        WORDS("Which answer is in favour of \"%s\"? Type its number, "
	                              "or press Enter for %u"),
	                        c->title.in[0]);
	do {
		no = suggest(c, "no", yes);
		if (st == ST_OK && c->options > 2)
			st = form_choose_unless(
				is_skipped, &no, c->options,
				WORDS("Which answer is against \"%s\"? The third "
			          "one is an abstention. Type its number, or press Enter for %u"),
				c->title.in[0]);
	} while (st == ST_OK && no == yes);
	c->ranked = NULL;
	c->may_be_equal = false;
	form_make_motion(c, (uint16_t)(yes - 1), (uint16_t)(no - 1));
	return st;
}

enum status form_ask_motion(struct plan_contest *c, bool is_brief, const struct plan_rules *before)
{
	const enum status st = ask_answers(c, is_brief && form_is_plain_motion(c));

	return st == ST_OK ? form_ask_majority(c, NEEDED_HALF, before) : st;
}

enum status form_ask_unsaid(struct form *f)
{
	struct plan *p = &f->plan;
	enum status st = ST_OK;

	for (struct plan_contest *c = p->contest; st == ST_OK && c < p->contest + p->contests; c++) {
		const bool seems_post = form_is_post(c);
		enum plan_kind kind = seems_post ? PLAN_POST : PLAN_MOTION;

		if (!f->has_slate_rules || c->kind != PLAN_UNSAID || !form_may_be_post(c) ||
		    (seems_post && !may_be_motion(c)))
			continue;
		/* Confirming what the words suggest leaves the file's answers and rules as they are. */
		if ((st = form_ask_kind(&kind, c, false)) != ST_OK || (kind == PLAN_POST) == seems_post)
			continue;
		c->kind = kind;
		if (kind == PLAN_MOTION)
			st = c->rules.has_needed ? ask_answers(c, false) : form_ask_motion(c, false, NULL);
	}
	return st;
}

/* --- people who stand twice, and unopposed posts ---------------------------------------------- */

/* Asks a question with two keywords until one is typed.  `name` fills in its format. */
static enum status decide(enum form_answer *out, const char *format, const char *name)
{
	char rest[TALK_LINE];
	unsigned int which;
	enum status st;

	while ((st = answer_menu(&which, rest, format, name)) == ST_OK && which == 0)
		talk_say(TALK_PLAIN, "Please type an answer.");
	*out = which == 1 ? FORM_YES : which == 2 ? FORM_NO : FORM_UNSAID;
	return st;
}

/* Equal names are one person, unless the organiser says otherwise. */
static enum status ask_same(void *unused, const struct form_namesakes *pair)
{
	const char *earlier = pair->earlier->name.in[0], *name = pair->option->name.in[0];
	const bool are_equal = pair->match == FORM_NAMES_EQUAL;
	char rest[TALK_LINE];
	unsigned int which;
	enum status st;

	(void)unused;
	do
		st = answer_menu(&which, rest,
		                 are_equal ? WORDS("Is %s (for \"%s\") the same person as %s (for \"%s\")? "
		                                   "If so, press Enter. If not, type [different]") :
		                             WORDS("Is %s (for \"%s\") the same person as %s (for \"%s\")? "
		                                   "Type [different] or [same]"),
		                 name, pair->post->title.in[0], earlier, pair->earlier_post->title.in[0]);
	while (st == ST_OK && which == 0 && !are_equal);
	if (st == ST_OK && which != 1)
		pair->option->same_as = earlier;
	return st;
}

/* Records that the remaining candidates are new people.  Returns whether anybody stands twice. */
static bool close_persons(struct plan *p, uint64_t posts)
{
	bool stands_twice = false;

	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; (posts >> i & 1) != 0 && k < p->contest[i].options; k++) {
			struct plan_option *o = &p->contest[i].option[k];

			o->same_as = o->same_as == NULL ? "" : o->same_as;
			stands_twice |= o->same_as[0] != '\0';
		}
	return stands_twice;
}

static enum status ask_one_post(struct form *f, uint64_t posts)
{
	enum status st;

	if (f->one_post == FORM_NO)
		return ST_OK;
	if ((st = form_visit_namesakes(&f->plan, posts, ask_same, NULL)) != ST_OK ||
	    !close_persons(&f->plan, posts) || f->one_post == FORM_YES)
		return st;
	return decide(&f->one_post,
	              WORDS("Somebody stands for several posts. If they may hold only the first that "
	                    "they win, type [one]. If they may hold more, type [several]"),
	              "");
}

enum status form_ask_slate(struct form *f)
{
	const struct plan_contest *unopposed = form_first_unopposed(&f->plan);
	const enum status st = ask_one_post(f, form_posts(f));

	if (st != ST_OK || unopposed == NULL || f->needs_vote != FORM_UNSAID)
		return st;
	return decide(&f->needs_vote,
	              WORDS("\"%s\" is unopposed. If voters may reject unopposed candidates, type "
	                    "[vote]. If they are elected without a vote, type [elect]"),
	              unopposed->title.in[0]);
}
