/*
 * editor.h: the ballot editor.  It changes a form's questions as they were entered, before
 * form_settle.  The results are those of menu.h.
 */
#ifndef KALPIS_OFFICER_EDITOR_H
#define KALPIS_OFFICER_EDITOR_H

#include "tally-server/officer/editor/texts.h"

/* --- ballot.c: the list of questions --------------------------------------------------------- */

/* Lets the user add, change, move and delete questions, until the ballot is complete.  It always
 * leaves at least one question with ST_OK.  `is_correction` says that the summary has been seen. */
MUST_USE enum status editor_ballot(struct form *f, bool is_correction);
/* Moves or deletes the question at *index, which then follows it. */
MUST_USE enum status editor_arrange(struct form *f, size_t *index, enum prompt_verb verb);
/* Adds the gate's doubts below an item: those about one name, EDITOR_TITLE or EDITOR_ALL. */
void editor_add_doubts(struct prompt_item *item, const struct form *f, const struct plan_contest *c,
                       unsigned int subject);
enum { EDITOR_TITLE = LIMIT_OPTIONS, EDITOR_ALL };
/* What was said about the candidates from this question on must be asked again. */
void editor_forget_persons(struct plan *p, size_t first);
struct texts_list editor_titles(struct plan *p);

/* --- question.c: one question ---------------------------------------------------------------- */

/* Asks for the names and rules of a question that has only its title. */
MUST_USE enum status editor_new_question(struct form *f, struct plan_contest *c);
/* Lets the user change everything about a question.  Back keeps the changes. */
MUST_USE enum status editor_question(struct form *f, struct plan_contest *c);
/* Replays a correction that release 0.10.0 or earlier has saved.  ST_NOT_FOUND if there is none. */
MUST_USE enum status editor_replay_correction(struct form *f, size_t index);
struct texts_list editor_names(struct plan_contest *c);

/* --- rules.c: how a question is decided ------------------------------------------------------ */

/* In the order in which they are asked. */
enum editor_rule {
	RULE_STEP_KIND,
	RULE_STEP_YES,
	RULE_STEP_NO,
	RULE_STEP_SEATS,
	RULE_STEP_METHOD,
	RULE_STEP_COUNT,
	RULE_STEP_WINNERS,
	RULE_STEP_NAMES,
	RULE_STEP_CHOICES,
	RULE_STEP_MAJORITY,
	RULE_STEP_ABSTENTIONS
};

/* Asks for those of the rules from `first` to `last` that apply.  Enter keeps each. */
MUST_USE enum status editor_ask_rules(struct form *f, struct plan_contest *c,
                                      enum editor_rule first, enum editor_rule last);
bool editor_rule_applies(const struct plan_contest *c, enum editor_rule rule);
/* Says briefly how the rule is set. */
const char *editor_rule_value(struct menu *m, const struct plan_contest *c, enum editor_rule rule);
/* Adapts the way of voting to the names and seats.  It keeps the majority.  `was_unopposed` says
 * that voters could tick everybody before the change. */
void editor_fit_rules(struct plan_contest *c, bool was_unopposed);
bool editor_is_unopposed(const struct plan_contest *c);
/* Asks about those questions of a file that its rules for posts could be misapplied to. */
MUST_USE enum status editor_ask_unsaid(struct form *f);

/* --- preview.c ------------------------------------------------------------------------------- */

/* Shows the questions as voters will see them.  ST_OK also after Back. */
MUST_USE enum status editor_preview(const struct form *f);

#endif
