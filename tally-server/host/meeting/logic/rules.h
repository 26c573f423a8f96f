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

struct here;
struct here_question;

enum { HERE_OPTIONS = 24, HERE_NAME = 120, HERE_TEXT = 400 };

/* A category or, where seats are shared among lists, a list of candidates. */
struct here_group {
	char name[HERE_NAME];
	uint32_t members;                            /* bit i: name i */
	uint32_t min, max;                           /* max may be OUTCOME_UNBOUNDED */
};

struct here_details {
	char description[HERE_TEXT];
	char link[MANIFEST_LINK_BYTES + 1];
};

/* A question's further rules; all zeros means that it has none. With a budget or party lists,
 * here_question.seats is how many options a member may choose. */
struct here_rules {
	uint32_t min_votes;
	uint32_t budget, stops_at_overrun, cost[HERE_OPTIONS];
	char unit[HERE_NAME];
	uint32_t method;                             /* enum outcome_method */
	uint32_t list_seats, threshold, first_divisor;
	struct here_group group[HERE_OPTIONS];
	unsigned int groups;
	struct here_details details[1 + HERE_OPTIONS];   /* of the question, then of each name */
};

/* Does r have a rule that affects who wins: a minimum of votes, a budget, lists or categories? */
bool here_rules_decide(const struct here_rules *r);
/* Is any rule set? If so, the election needs manifest format 4. */
bool here_rules_are_set(const struct here_rules *r);
/* Returns the value of "seats" for the contest's definition. */
unsigned int here_rules_seats(const struct here_rules *r, unsigned int seats, unsigned int names);

/* Writes the JSON object {"LANGUAGE": "text (beside)"} for the meeting's language. beside may be
 * NULL. */
void here_json_text(FILE *f, const char *text, const char *beside);
/* These write the rules as JSON members of a contest's or an option's definition, each followed by
 * a comma. */
void here_rules_define(FILE *f, const struct here_rules *r);
void here_rules_define_option(FILE *f, const struct here_rules *r, unsigned int option);

/* These write and read the rules as lines of the meeting's state file. here_rules_read takes one
 * line, and returns false if it is malformed or not a rule. */
void here_rules_write(FILE *f, const struct here_rules *r);
bool here_rules_read(struct here_rules *r, const char *word, const char *text);

/* Can the question's rules be met together?  If not, the chair has been told why. */
bool here_check_rules(const struct here *h, const struct here_question *q);
/* Shows the chair a sentence for each rule. If the rules cannot be met, shows why and returns
 * false. */
bool here_show_rules(const struct here *h, const struct here_question *q);

#endif
