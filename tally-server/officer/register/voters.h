/*
 * voters.h: reads a list of voters: a table in a workbook or a text file (register.h), or lines of
 * the form "STYLE WEIGHT NOTE" (voters_line.h). It also reads the list of issued cards, whose lines
 * begin with the card's fingerprint (cards.h).
 *
 * voters_parse neither prints nor prompts. It returns the chosen columns, a classification of each
 * row, notes and errors. It may instead return questions; the caller then stores the answers in the
 * settings (struct voters_config) and parses again. voters_ask.c does that at a terminal.
 *
 * Invariant: a list is read and checked completely before anything is made from it.
 */
#ifndef KALPIS_OFFICER_VOTERS_H
#define KALPIS_OFFICER_VOTERS_H

#include "common/define/manifest.h"
#include "tally-server/officer/findings.h"
#include "tally-server/officer/register/fates.h"
#include "tally-server/officer/register/config.h"

enum { VOTERS_NOTE_MAX = 200 };   /* bytes; the most that fits on a card */

struct voter {
	uint16_t style;       /* index into the manifest's styles */
	uint32_t weight;
	const char *note;     /* identifies the voter on the envelope; may be "" */
	unsigned int line;    /* line or row number in the file, from 1 */
	uint32_t row;         /* row index in the table, from 0 */
	uint64_t print;       /* card fingerprint, only in a list of issued cards */
	unsigned int decimals;   /* decimal places implied in `weight` */
};

enum { VOTERS_QUESTIONS_MAX = 60 };

/* The subject of a question, and the field of struct voters_config that takes the answer. */
enum voters_topic {
	VOTERS_SHEET,            /* which of two sheets is the list: sheet */
	VOTERS_COLUMN,           /* where a column is: columns.chosen */
	VOTERS_WEIGHTS,          /* whether a column like "Weight" is meant: columns.chosen */
	VOTERS_ROWS,             /* whether some rows are voters: row */
	VOTERS_NO_ADDRESS,       /* rows without an email address: without_address */
	VOTERS_SHARED_ADDRESS    /* rows that share an email address: shared_address */
};

struct voters_question {
	enum voters_topic topic;
	const char *sheet[2];         /* for VOTERS_SHEET: the names to choose from */
	enum column column;
	size_t rows;                  /* how many rows it concerns */
	char reason[FINDING_BYTES];   /* why they may not be voters */
};

struct voters {
	char *text;           /* owned; holds the notes of a line-based list */
	struct book *book;    /* owned; holds the notes of a table */
	const struct table *table;     /* the voters' sheet in book; NULL for a line-based list */
	struct columns columns;
	struct voter *list;   /* owned */
	size_t count;
	size_t cap;
	unsigned int heading; /* line number of the heading; 0 if there is none */
	uint8_t *fate;        /* owned: an enum fate for each row of the table, or for each line */
	size_t rows;          /* length of `fate` */
	size_t letters;       /* voters without an email address, if addresses are needed */
	size_t shared;        /* voters with the same email address as an earlier one */
	struct voters_question *question;   /* owned */
	unsigned int questions;
	uint8_t *question_of; /* owned: the question about each row, from 1; 0: none */
	uint32_t ignored_weights;   /* an unused column of unequal weights, from 1; 0: none */
	struct findings found;
	struct {
		const char *format;     /* NULL if this note quotes no row */
		size_t row;
	} quoted[FINDINGS_NOTES];
};

/*
 * Parses a list of voters from memory; path is used only in messages. Call voters_free afterwards,
 * even after a failure.
 *
 * Returns ST_AGAIN, only with config->may_ask, if out has questions. Returns ST_FORMAT if the file
 * is not a list, is empty, or has errors (see out->found), and ST_STYLE if its columns are
 * ambiguous. Other failures are ST_USAGE, ST_LIMIT and ST_NO_MEMORY.
 */
MUST_USE enum status voters_parse(struct voters *out, const struct manifest *m, const char *path,
                                  const void *bytes, size_t len, const struct voters_config *config,
                                  struct fault *fault);
/* Like voters_parse, but asks the questions at the terminal. ST_DENIED: the user aborts. */
MUST_USE enum status voters_ask(struct voters *out, const struct manifest *m, const char *path,
                                const void *bytes, size_t len, const struct voters_config *config,
                                struct fault *fault);
/* Reads the file at path and passes it to voters_ask. config may be NULL. */
MUST_USE enum status voters_read(struct voters *out, const struct manifest *m, const char *path,
                                 const struct voters_config *config, struct fault *fault);
/* Reads the members of a meeting interactively, before there is a manifest. All get the same ballot
 * style, weights may differ, and names can replace numbers. */
MUST_USE enum status voters_read_members(struct voters *out, const char *path, struct fault *fault);
/* voters_name writes the voter's name as the list has it, or "" if it has none. */
enum { VOTERS_NAME_BYTES = 256 };
void voters_name(char out[static VOTERS_NAME_BYTES], const struct voters *v,
                 const struct voter *of);
/* Returns ST_DUPLICATE, naming both lines, if two voters have the same non-empty note. Notes are
 * compared as voter numbers are (numbers_fold). */
MUST_USE enum status voters_check_notes(struct voters *v, const char *path,
                                        const struct voters_config *config, struct fault *fault);
/* Reads a list of issued cards (issued.txt). */
MUST_USE enum status voters_read_issued(struct voters *out, const struct manifest *m,
                                        const char *path, struct fault *fault);
void voters_free(struct voters *v);

/* Checks that a note can be printed on a card. Returns ST_LIMIT if it is too long, and ST_DENIED if
 * it has control or invisible characters or is not UTF-8. */
MUST_USE enum status voters_check_note(const char *note);
MUST_USE enum status voters_add(struct voters *v, const struct voter *voter, struct fault *fault);
/* Notes the voters' cells with forbidden characters, which names and postal addresses lose. */
void voters_note_forbidden(struct voters *v);
/* Adds a note that quotes a row. format is static, and takes the row's number and its text. */
void voters_note_row(struct voters *v, const char *format, size_t row);
/* Prints a row's number and its text. */
void voters_say_row(const struct voters *v, size_t row);
/* Appends a question. There must be fewer than VOTERS_QUESTIONS_MAX so far. */
struct voters_question *voters_new_question(struct voters *v, enum voters_topic topic);
void voters_ask_about(struct voters *v, size_t row, struct voters_question *q);  /* adds row to q */

#endif
