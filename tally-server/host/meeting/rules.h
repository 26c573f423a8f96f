/*
 * rules.h: the further rules of a question at a meeting: categories, a budget, party lists,
 * a minimum of votes, descriptions and links (docs/spec/outcomes.md).
 *
 * Whether they can be met together is decided by compiling the question into a manifest.
 */
#ifndef KALPIS_HOST_MEETING_RULES_H
#define KALPIS_HOST_MEETING_RULES_H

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

/* All zero: there are none.  With a budget or lists, the question's own number of seats is how many
 * names a member may choose. */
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

/* Do they change who wins? */
bool here_rules_decide(const struct here_rules *r);
/* Is any of them set, so that the election needs format 4? */
bool here_rules_are_set(const struct here_rules *r);
/* The contest's "seats". */
unsigned int here_rules_seats(const struct here_rules *r, unsigned int seats, unsigned int names);

/* {"en": "TEXT (BESIDE)"} in the language of the meeting; beside may be NULL. */
void here_json_text(FILE *f, const char *text, const char *beside);
/* Members of the contest's definition, and of an option's, each followed by a comma. */
void here_rules_define(FILE *f, const struct here_rules *r);
void here_rules_define_option(FILE *f, const struct here_rules *r, unsigned int option);

/* As lines of the meeting's saved state.  here_rules_read takes one line, and returns false if it
 * is malformed or not one of these. */
void here_rules_write(FILE *f, const struct here_rules *r);
bool here_rules_read(struct here_rules *r, const char *word, const char *text);

/* Can the question's rules be met together?  If not, the chair has been told why. */
bool here_check_rules(const struct here *h, const struct here_question *q);
/* A sentence for each rule.  False: they cannot be met, and the reason is shown instead. */
bool here_show_rules(const struct here *h, const struct here_question *q);

#endif
