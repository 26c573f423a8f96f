/*
 * rules.h: the further rules of a question at a meeting: categories, a budget, party lists,
 * a minimum of votes, descriptions and links (docs/spec/outcomes.md).
 *
 * Whether they can be met together is decided by compiling the question into a manifest.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_RULES_H
#define KALPIS_HOST_MEETING_LOGIC_RULES_H

#include "common/define/manifest.h"

#include <stdio.h>

struct fault;
struct meeting;
struct meeting_question;

enum { MEETING_OPTIONS = 24, MEETING_NAME = 120, MEETING_TEXT = 400 };   /* the last two: bytes */
enum { MEETING_BODY = 20000 + 1 };   /* the whole text of a question */

/* A category or, where seats are shared among lists, a list of candidates. */
struct meeting_group {
	char name[MEETING_NAME];
	uint32_t members;                            /* bit i: name i */
	uint32_t min, max;                           /* max may be OUTCOME_UNBOUNDED */
};

struct meeting_details {
	char description[MEETING_TEXT];
	char link[MANIFEST_LINK_BYTES + 1];
};

/* A question's further rules; all zeros means that it has none. With a budget or party lists,
 * meeting_question.seats is how many options a member may choose. */
struct meeting_rules {
	uint32_t min_votes;
	uint32_t reopen;                             /* the name that re-opens nominations, from 1 */
	uint32_t no_further_places;                  /* 0 or 1 */
	uint32_t budget, stops_at_overrun, cost[MEETING_OPTIONS];   /* see struct outcome_budget */
	char unit[MEETING_NAME];                     /* of the budget, such as a currency */
	uint32_t method;                             /* enum outcome_method */
	uint32_t list_seats, threshold, first_divisor;   /* threshold: per mille; divisor: tenths */
	struct meeting_group group[MEETING_OPTIONS];
	unsigned int groups;
	struct meeting_details details[1 + MEETING_OPTIONS];   /* of the question, then of each name */
	char body[MEETING_BODY];                     /* the question's whole text, or what an amendment
	                                              * changes. Only an amendment has a description. */
};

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

/* Refuses rules that cannot be met together. */
MUST_USE enum status meeting_check_rules(const struct meeting *h, const struct meeting_question *q,
                                         struct fault *fault);
/* Shows the chair a sentence for each rule. If the rules cannot be met, shows why and returns
 * false. */
bool meeting_show_rules(const struct meeting *h, const struct meeting_question *q);

#endif
