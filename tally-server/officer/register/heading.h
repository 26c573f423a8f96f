/*
 * heading.h: what stands above a column of a register, in English, Dutch, French, German, Italian,
 * Polish, Portuguese, Spanish and Swedish.
 *
 * Invariant: a word is a hint.  What the column holds decides (columns.h).
 */
#ifndef KALPIS_OFFICER_HEADING_H
#define KALPIS_OFFICER_HEADING_H

#include "common/table/table.h"

enum heading {
	HEADING_DISTRICT,
	HEADING_STYLE,
	HEADING_WEIGHT,
	HEADING_NUMBER,
	HEADING_NAME,
	HEADING_PART,        /* of a number that has several: "Prefix" */
	HEADING_LEFT,        /* when somebody left, or died */
	HEADING_ENTITLED,    /* to vote: yes or no */
	HEADING_STREET,      /* beside it stands the number of a house */
	HEADING_OTHER,
	HEADING_UNKNOWN
};

/* How sure a heading says it. */
enum {
	RANK_HINT = 1,       /* "Note", "Serial no.", "Rights" */
	RANK_WORD = 2,       /* "No.", "Votes" */
	RANK_OWN = 3         /* "Member no.": a number that voters themselves have */
};

enum heading heading_read(unsigned int *rank, const char *text);
/* The column under "Born" or "Geburtsdatum" in this row, which may be SIZE_MAX; else UINT32_MAX. */
uint32_t heading_birth_date(const struct table *t, size_t row);
/* What a heading says about the email addresses below it. */
enum heading_email {
	HEADING_EMAIL_NONE,
	HEADING_EMAIL_FOREIGN,   /* "Emergency contact", "Parent's email": not the voter's own */
	HEADING_EMAIL_SOME,      /* "Work email", "E-mail 2" */
	HEADING_EMAIL_PLAIN      /* "Email", "E-Mail-Adresse" */
};
enum heading_email heading_email(const char *text);
/* "Status", "Membership status", "Mitgliedschaft". */
bool heading_is_status(const char *text);
/* "No.", and nothing of what. */
bool heading_is_bare(const char *text);
/*
 * Does this row go on with the heading: "(surname)", "First name", "(as on the passport)"?
 * Whatever could be somebody's name is none, so that no voter is taken for one.
 */
bool heading_is_second(const struct table *t, size_t row);

/* A cell says that somebody has no vote: "resigned", "verstorben 2026". */
bool heading_is_gone(const char *text);
/* "Expired", "Cancelled": the same, but only in a status column. */
bool heading_is_ended(const char *text);
/* The same of the people below: "Former members", "Guests:". */
bool heading_is_of_others(const char *text);

#endif
