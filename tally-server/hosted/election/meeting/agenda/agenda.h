/*
 * agenda.h: the questions of a meeting: building, validating, showing and changing them.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_AGENDA_H
#define KALPIS_HOST_MEETING_AGENDA_AGENDA_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

enum { MEETING_MAJORITIES = 4, MEETING_BASES = 4, MEETING_COUNTS = 3 };
/* Untranslated descriptions, indexed by enum outcome_base and enum meeting_count_by respectively.
 */
extern const char *const MEETING_BASE_WORDS[MEETING_BASES],
	*const MEETING_COUNT_WORDS[MEETING_COUNTS];

/* The rule in words, such as "more than half of the votes cast".  Valid until the next call. */
const char *meeting_majority_text(const struct meeting_question *q);
struct meeting_title {
	char text[MEETING_TEXT];
};
/* The question as members read it: followed by its only candidate's name, unless it has that. */
struct meeting_title meeting_title(const struct meeting_question *q);
/* The question's text, shortened and without the prefix of a run-off or a repeated vote. */
void meeting_subject(char out[static MEETING_SUBJECT], const struct meeting_question *q);
/* Returns the text after a leading bullet, or the whole line if it has none. */
const char *meeting_skip_bullet(const char *line);
/* Validates an option's name and adds it to q. */
MUST_USE enum status meeting_add_name(struct meeting_question *q, const char *name,
                                      struct fault *fault);
/* Removes an option, and a category that has no other. */
void meeting_drop_name(struct meeting_question *q, unsigned int index);
/* Does exactly one of its names mean yes, and exactly one no? */
bool meeting_has_yes_and_no(const struct meeting_question *q);
/* Marks the option with this name as re-opening nominations, and adds it if q lacks it. */
MUST_USE enum status meeting_set_reopen(struct meeting_question *q, const char *name,
                                        struct fault *fault);
/* Adds a category that gets at most `max` seats. meeting_join_cap then adds each of its members. */
MUST_USE enum status meeting_add_cap(struct meeting_question *q, const char *name, uint64_t max,
                                     struct fault *fault);
MUST_USE enum status meeting_join_cap(struct meeting_question *q, const char *name,
                                      struct fault *fault);
/* Returns the counting rule with this name, or NULL. Meetings offer those that count in rounds. */
const struct count_rule *meeting_find_method(const char *name);
/* Returns the name of q's counting rule, or NULL if it has none or the default one. */
const char *meeting_named_method(const struct meeting_question *q);
/* Turns a question with at most one name into a vote of yes or no. */
void meeting_make_motion(struct meeting_question *q);
/* Calls meeting_make_motion if q has at most one option, or if its options are one "yes", one "no"
 * and any number of abstentions. Does nothing if q is already a motion. */
void meeting_detect_motion(struct meeting_question *q);
/* The majority that a question needs unless the chair says otherwise. */
enum outcome_needed meeting_usual_majority(unsigned int seats);
/* True if q->seats means how many options a member may choose, as with party lists or a budget. */
bool meeting_counts_choices(const struct meeting_question *q);
/* Does a rule of rules.h affect who wins? Never for a motion. */
bool meeting_has_further_rules(const struct meeting_question *q);
void meeting_show_question(const struct meeting *h, const struct meeting_question *q);
/* Tells the chair of an open doubt, of unprintable characters, and of seats that may stay vacant.
 * Call it after a long listing, so that this is seen. */
void meeting_warn_about(const struct meeting *h, const struct meeting_question *q);
/* Returns the question with this typed number, or NULL if there is none. */
struct meeting_question *meeting_find_question(struct meeting *h, const char *number);
/* Refuses if the agenda is full. */
MUST_USE enum status meeting_check_room(const struct meeting *h, struct fault *fault);
/* Refuses a question that cannot be voted on. */
MUST_USE enum status meeting_check_question(const struct meeting *h,
                                            const struct meeting_question *q, struct fault *fault);
/* Appends a copy of the draft. */
MUST_USE enum status meeting_add_question(struct meeting *h, const struct meeting_question *draft,
                                          struct fault *fault);
/* Is q, which missed its quorum, on the agenda again? */
bool meeting_is_repeated(const struct meeting *h, const struct meeting_question *q);
bool meeting_may_repeat(const struct meeting *h, const struct meeting_question *q);
/* Appends a copy of a question that missed its quorum. The minutes keep both votes. */
MUST_USE enum status meeting_repeat_question(struct meeting *h, const struct meeting_question *q,
                                             struct fault *fault);
/* Replaces a waiting question.  ST_AGAIN: the change is refused. */
MUST_USE enum status meeting_change_question(struct meeting *h, struct meeting_question *q,
                                             const struct meeting_question *changed,
                                             struct fault *fault);
MUST_USE enum status meeting_swap_questions(struct meeting *h, struct meeting_question *a,
                                            struct meeting_question *b, struct fault *fault);
/* Takes a waiting question off the agenda, together with its waiting amendments. */
MUST_USE enum status meeting_drop_question(struct meeting *h, struct meeting_question *q,
                                           struct fault *fault);
/* A question's number on the agenda, from 1. */
unsigned int meeting_question_number(const struct meeting *h, const struct meeting_question *q);
/* How many questions are waiting for a vote. */
unsigned int meeting_ready_count(const struct meeting *h);
/* Shows the agenda with each question's outcome. */
void meeting_show_agenda(const struct meeting *h);
/* Returns the warning that a secret ballot on q needs because of unequal shares, or NULL. */
const char *meeting_weight_risk(const struct meeting *h, const struct meeting_question *q);

#endif
