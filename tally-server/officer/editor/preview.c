/*
 * preview.c: shows the ballot as voters will see it, one question on each page.  It is compiled
 * first, so it also has what the rules add and remove.
 */
#include "tally-server/officer/editor/editor.h"

#include "common/define/consequence.h"
#include "common/prompt/saved_answers.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"
#include "tally-server/officer/papers/papers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { STAND_INS = 4 }; /* for trustees who have not been named yet */

/* form_settle changes a question's categories in place. */
static enum status copy_subsets(struct plan_subsets *s, struct arena *arena)
{
	struct plan_subset *copy = s->len == 0 ? NULL : arena_alloc(arena, s->len, sizeof(*copy));

	if (copy != NULL)
		s->at = memcpy(copy, s->at, s->len * sizeof(*copy));
	return copy != NULL || s->len == 0 ? ST_OK : ST_NO_MEMORY;
}

static enum status compile(struct manifest **out, const struct form *f, struct fault *fault)
{
	struct form *copy = form_new();
	enum status st = ST_OK;

	if (copy == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	*copy = *f;
	copy->plan.arena = (struct arena){ .chunks = NULL };
	copy->trustees = f->trustees > 0 ? f->trustees : STAND_INS;
	copy->needs_vote = f->needs_vote == FORM_UNSAID ? FORM_YES : f->needs_vote;
	copy->for_belenios = false;
	for (uint16_t i = 0; st == ST_OK && i < f->plan.contests; i++)
		if ((st = copy_subsets(&copy->plan.contest[i].rules.categories, &copy->plan.arena)) ==
		    ST_OK)
			st = copy_subsets(&copy->plan.contest[i].rules.lists, &copy->plan.arena);
	if (st == ST_OK && !f->is_settled)
		form_settle(copy);
	form_complete(copy);
	st = st == ST_OK ? form_compile(out, copy, fault) : fault_set(fault, st, "not enough memory");
	form_free(copy);
	return st;
}

static void say_contest(const struct manifest_contest *c)
{
	const char *box = manifest_has_points(c) || manifest_is_ranked(c) ? "[__]" : "[ ]";
	char text[PRINT_RULE_BYTES];

	talk_say(TALK_PLAIN, "%s", c->title.in[0]);
	talk_say(TALK_PLAIN, "%s",
	         consequence_is_motion(c) ? talk_word("Vote on this motion.") :
	                                    print_rule_text(text, c, words_locale()));
	talk_gap();
	for (uint16_t i = 0; i < manifest_named(c); i++)
		talk_indented(2, "%s %s", box, c->options[i].name.in[0]);
	if (c->blank)
		talk_indented(2, "[ ] %s",
		              consequence_blank_abstains(c) ? talk_word("Abstain") :
		                                              talk_word("Leave blank"));
}

enum status editor_preview(const struct form *f)
{
	struct manifest *m = NULL;
	struct fault fault = { .st = ST_OK };
	enum status st = ST_OK;

	if (compile(&m, f, &fault) != ST_OK)
		talk_fault(&fault);
	for (int i = 0; m != NULL && st != ST_DENIED && i >= 0 && i < m->contests_len;
	     i += st == ST_AGAIN ? -1 : 1) {
		const struct prompt_item next = { .label = i + 1 < m->contests_len ? talk_word("Next") :
			                                                                 talk_word("Done") };
		struct prompt_menu menu = { talk_word("To go on, press Enter"), &next, .count = 1 };
		char title[TALK_LINE];

		(void)snprintf(title, sizeof(title), talk_word("Question %u of %u"), (unsigned int)i + 1,
		               m->contests_len);
		prompt_page(title);
		say_contest(&m->contests[i]);
		saved_answers_pause(true);
		st = prompt_menu(&menu);
		saved_answers_pause(false);
	}
	manifest_free(m);
	return st == ST_DENIED ? st : ST_OK;
}
