/*
 * rules.h: the further rules of a question at a meeting: categories, a budget, party lists,
 * a minimum of votes, descriptions and links (docs/spec/outcomes.md).
 *
 * Whether they can be met together is decided by compiling the question into a manifest.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_RULES_H
#define KALPIS_HOST_MEETING_AGENDA_RULES_H

#include "common/define/consequence.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Does r have a rule that affects who wins? */
bool meeting_rules_decide(const struct meeting_rules *r);
/* Is any rule set? If so, the election needs manifest format 4. */
bool meeting_rules_are_set(const struct meeting_rules *r);
/* Returns the value of "seats" for the contest's definition. */
unsigned int meeting_rules_seats(const struct meeting_rules *r, unsigned int seats,
                                 unsigned int names);

/* These write and read the rules as lines of the meeting's state file. meeting_rules_read takes one
 * line, and returns false if it is malformed or not a rule. */
void meeting_rules_write(FILE *f, const struct meeting_rules *r);
bool meeting_rules_read(struct meeting_rules *r, const char *word, const char *text);

/* Says what it takes to win. Returns out, or NULL if the rules are refused. */
const char *meeting_consequence(char out[static CONSEQUENCE_TEXT], const struct meeting *h,
                                const struct meeting_question *q);
/* Refuses rules that cannot be met together. */
MUST_USE enum status meeting_check_rules(const struct meeting *h, const struct meeting_question *q,
                                         struct fault *fault);
/* Shows the chair a sentence for each rule. If the rules cannot be met, shows why and returns
 * false. */
bool meeting_show_rules(const struct meeting *h, const struct meeting_question *q);

/* Returns the definition for the open questions, or for `only` unless that is NULL. `only` need not
 * be on the agenda. The caller frees the text. NULL: out of memory. */
char *meeting_definition(const struct meeting *h, const struct meeting_question *only);

#endif
