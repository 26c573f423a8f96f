/*
 * agenda.h: the questions of a meeting: building, validating, showing and changing them.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_AGENDA_H
#define KALPIS_HOST_MEETING_LOGIC_AGENDA_H

#include "tally-server/host/meeting/logic/meeting.h"

enum { HERE_MAJORITIES = 4, HERE_BASES = 4, HERE_COUNTS = 3 };
/* Untranslated descriptions, indexed by enum outcome_base and enum here_count_by respectively. */
extern const char *const HERE_BASE_WORDS[HERE_BASES], *const HERE_COUNT_WORDS[HERE_COUNTS];

/* The rule in words, such as "more than half of the votes cast".  Valid until the next call. */
const char *here_rule(const struct here_question *q);
/* The question's text, shortened and without the prefix of a run-off or a repeated vote. */
void here_subject(char out[static HERE_SUBJECT], const struct here_question *q);
/* Guesses from its first word whether a question asks where, when or how much, so that its options
 * are not people. The chair is shown the guess. */
bool here_asks_for_things(const char *text);
/* Is it a question that yes or no cannot answer, such as "Who shall chair?" */
bool here_asks_for_names(const char *text);
/* Returns the text after a leading bullet, or the whole line if it has none. */
const char *here_skip_bullet(const char *line);
/* Validates an option's name and adds it to q. If it is invalid, tells the chair and returns
 * false. */
bool here_add_name(struct here_question *q, const char *name);
/* Turns a question with at most one name into a vote of yes or no. */
void here_make_motion(struct here_question *q);
/* Calls here_make_motion if q has at most one option, or if its options are one "yes", one "no" and
 * any number of abstentions. Does nothing if q is already a motion. */
void here_detect_motion(struct here_question *q);
/* The majority that a question needs unless the chair says otherwise. */
enum outcome_needed here_usual_majority(unsigned int seats);
/* True if q->seats means how many options a member may choose, as with party lists or a budget. */
bool here_counts_choices(const struct here_question *q);
void here_show_question(const struct here *h, const struct here_question *q);
/* Warns the chair about unprintable characters, candidates who are also trustees, and a question
 * that asks for names but has none. Call it after a long listing, so that the warnings are seen. */
void here_warn_about(const struct here *h, const struct here_question *q);
/* Returns the question with this typed number, or NULL if there is none. */
struct here_question *here_find_question(struct here *h, const char *number);
/* Can another question be added? If the agenda is full, tells the chair and returns false. */
bool here_has_room(const struct here *h);
/* Can the question be voted on?  If not, the chair has been told why. */
bool here_check_question(const struct here *h, const struct here_question *q);
/* Appends a copy of the draft.  ST_AGAIN: it was refused, and the chair has been told why. */
MUST_USE enum status here_add_question(struct here *h, const struct here_question *draft,
                                       struct fault *fault);
/* Replaces a waiting question.  If the change is refused, the chair is told why and the result
 * is still ST_OK. */
MUST_USE enum status here_change_question(struct here *h, struct here_question *q,
                                          const struct here_question *changed, struct fault *fault);
/* Exchanges two questions' places.  ST_AGAIN: the chair has been told why not. */
MUST_USE enum status here_swap_questions(struct here *h, struct here_question *a,
                                         struct here_question *b, struct fault *fault);
/* Takes a waiting question off the agenda, together with its waiting amendments. */
MUST_USE enum status here_drop_question(struct here *h, struct here_question *q,
                                        struct fault *fault);
/* A question's number on the agenda, from 1. */
unsigned int here_number(const struct here *h, const struct here_question *q);
/* How many questions are waiting for a vote. */
unsigned int here_ready(const struct here *h);
/* Shows the agenda with each question's outcome. */
void here_list(const struct here *h);

#endif
