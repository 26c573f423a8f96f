/*
 * voters.h: reads a list of voters: a table in a workbook or a text file (register.h), or lines of
 * the form "STYLE WEIGHT NOTE" (voters_line.h).  It also reads the list of issued cards, whose
 * lines begin with the card's fingerprint (cards.h).
 *
 * voters_parse neither prints nor prompts.  It returns the columns that it chose, a fate for each
 * row, notes and errors; or else questions, whose answers the caller puts into the wish before it
 * parses again.  voters_ask.c does that at a terminal.
 *
 * Invariant: a list is read and checked completely before anything is made from it.
 */
#ifndef KALPIS_OFFICER_VOTERS_H
#define KALPIS_OFFICER_VOTERS_H

#include "common/define/manifest.h"
#include "tally-server/officer/findings.h"
#include "tally-server/officer/register/fates.h"
#include "tally-server/officer/register/wish.h"

enum { VOTERS_NOTE_MAX = 200 };   /* bytes: what fits on a card */

struct voter {
	uint16_t style;       /* index into the manifest's styles */
	uint32_t weight;
	const char *note;     /* for the envelope; "" when there is none */
	unsigned int line;    /* of the file, from 1 */
	uint32_t row;         /* of the table, from 0 */
	uint64_t print;       /* of the card; 0 in a list of voters */
	unsigned int decimals;   /* of the weight, as it was written */
};

enum { VOTERS_QUESTIONS_MAX = 60 };

/* What a question is about, and the member of the wish that takes the answer. */
enum voters_topic {
	VOTERS_SHEET,            /* which of two sheets is the list: sheet */
	VOTERS_COLUMN,           /* where a column is: columns.chosen */
	VOTERS_WEIGHTS,          /* whether a column like "Weight" is meant: columns.chosen */
	VOTERS_ROWS,             /* whether some rows are voters: row */
	VOTERS_NO_ADDRESS,       /* without_address */
	VOTERS_SHARED_ADDRESS    /* shared_address */
};

struct voters_question {
	enum voters_topic topic;
	const char *sheet[2];
	enum column column;
	size_t rows;                  /* how many rows it concerns */
	char reason[FINDING_BYTES];   /* why they may not be voters */
};

struct voters {
	char *text;           /* owned; the notes are in it */
	struct book *book;    /* or in this one */
	const struct table *table;     /* of it, which has the voters; NULL: it is a list of lines */
	struct columns columns;
	struct voter *list;   /* owned */
	size_t count;
	size_t cap;
	unsigned int heading; /* the last line that was taken for one; 0: none */
	uint8_t *fate;        /* owned: an enum fate for each row of the table, or for each line */
	size_t rows;
	size_t letters;       /* voters without an email address, if addresses are needed */
	size_t shared;        /* voters with the same email address as an earlier one */
	struct voters_question *question;   /* owned */
	unsigned int questions;
	uint8_t *question_of; /* owned: the question about each row, from 1; 0: none */
	struct findings found;
};

/*
 * path is only for messages.  ST_AGAIN, only with wish->may_ask: out has questions.  ST_FORMAT: the
 * file is no list, is empty, or has the errors in out->found.  ST_STYLE: its columns are ambiguous.
 * ST_USAGE, ST_LIMIT, ST_NO_MEMORY.  Call voters_free afterwards, also after a failure.
 */
MUST_USE enum status voters_parse(struct voters *out, const struct manifest *m, const char *path,
                                  const void *bytes, size_t len, const struct voters_wish *wish,
                                  struct fault *fault);
/*
 * voters_ask.c: the same, with the questions asked at the terminal.  With is_review the organiser
 * can then change any column and the fate of any row.  ST_DENIED: a question was interrupted.
 */
MUST_USE enum status voters_ask(struct voters *out, const struct manifest *m, const char *path,
                                const void *bytes, size_t len, const struct voters_wish *wish,
                                bool is_review, struct fault *fault);
/* voters_ask for a file.  wish may be NULL. */
MUST_USE enum status voters_read(struct voters *out, const struct manifest *m, const char *path,
                                 const struct voters_wish *wish, struct fault *fault);
/* The members of an assembly, before there is a manifest: all have one ballot, perhaps of several
 * weights, and a name will do in place of a number.  Somebody is at the terminal. */
MUST_USE enum status voters_read_members(struct voters *out, const char *path, struct fault *fault);
/* "Nora Bell", as the list has it; "" if it has no name. */
enum { VOTERS_NAME_BYTES = 256 };
void voters_name(char out[static VOTERS_NAME_BYTES], const struct voters *v,
                 const struct voter *of);
/* ST_DUPLICATE: two voters have the same note; both lines are named. */
MUST_USE enum status voters_check_notes(struct voters *v, const char *path,
                                        const struct voters_wish *wish, struct fault *fault);
/* A list of cards that were issued, read as by voters_read. */
MUST_USE enum status voters_read_issued(struct voters *out, const struct manifest *m,
                                        const char *path, struct fault *fault);
void voters_free(struct voters *v);

/* For register.h.  What a printer or a terminal would obey, or not show, has no place on a card:
 * ST_LIMIT, ST_DENIED. */
MUST_USE enum status voters_check_note(const char *note);
MUST_USE enum status voters_add(struct voters *v, const struct voter *voter, struct fault *fault);
/* At most VOTERS_QUESTIONS_MAX times. */
struct voters_question *voters_new_question(struct voters *v, enum voters_topic topic);
void voters_ask_about(struct voters *v, size_t row, struct voters_question *q);

#endif
