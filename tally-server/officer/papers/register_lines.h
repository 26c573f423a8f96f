/*
 * register_lines.h: the members' lines in the register that they sign, such as "Clark, Dr Mary",
 * in the order in which a poll worker looks them up.
 */
#ifndef KALPIS_OFFICER_REGISTER_LINES_H
#define KALPIS_OFFICER_REGISTER_LINES_H

#include "tally-server/officer/register/voters.h"

enum { REGISTER_DETAILS_MAX = 4, REGISTER_NUMBER_BYTES = 24 };

/* What the organiser has decided. */
struct register_layout {
	uint32_t names;       /* their column, or COLUMNS_NONE for those that the list's reader found */
	bool is_family_first; /* in a column of whole names */
	/* Columns that are added, one after the other, to the lines that are still equal. */
	uint32_t detail[REGISTER_DETAILS_MAX];
	unsigned int details;
};

struct register_line {
	const struct voter *member;
	char *text;        /* "" if the member has no name */
	char *family;      /* the first sort key */
	char *given;       /* the second, without titles */
	bool has_namesake; /* the next line has the same district and text */
};

struct register_lines {
	struct register_line *line; /* by district, and then by name */
	size_t count;
	bool has_names;
	bool is_guessed; /* a family name was picked from a whole name */
};

/* The lines borrow from `members`.  Call register_lines_free, also after ST_NO_MEMORY. */
MUST_USE enum status register_lines_make(struct register_lines *out, const struct voters *members,
                                         const struct register_layout *layout,
                                         const char *language);
/* The member's number, or else their place in the list. */
const char *register_line_number(char place[static REGISTER_NUMBER_BYTES],
                                 const struct voters *members, const struct register_line *line);
void register_lines_free(struct register_lines *lines);

#endif
