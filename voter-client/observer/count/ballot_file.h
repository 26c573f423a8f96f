/*
 * ballot_file.h: reads plaintext ranked ballots from a BLT file, a PrefLib file or a spreadsheet,
 * for `kalpis count`.  man voter-observer describes the layouts.
 *
 * Invariant: a file is either read completely, or refused with the line and the cause.  Whatever
 * was skipped or assumed is listed in the notes.
 */
#ifndef KALPIS_OBSERVER_COUNT_BALLOT_FILE_H
#define KALPIS_OBSERVER_COUNT_BALLOT_FILE_H

#include "common/base/cli.h"
#include "common/base/limits.h"
#include "common/count/ranking.h"
#include "common/table/limit.h"

enum {
	BALLOT_FILE_BYTES = 64 << 20,
	BALLOT_FILE_WORDS = 128,     /* different words in the cells that hold names */
	BALLOT_FILE_NOTES = TABLE_COLUMNS_MAX + TABLE_SHEETS_MAX + 2 * BALLOT_FILE_WORDS,
	BALLOT_FILE_NAME_BYTES = LIMIT_TEXT_BYTES + 1,
	BALLOT_MARKS_MAX = TABLE_COLUMNS_MAX,
	BALLOT_OVERVOTE = RANKING_OPTIONS_MAX   /* in place of a candidate: several, but not which */
};

enum ballot_best { BEST_UNSET, BEST_ONE, BEST_ZERO, BEST_HIGHEST };
enum ballot_policy { POLICY_UNSET, POLICY_SKIP, POLICY_STOP, POLICY_DISCARD };
enum ballot_duplicates { DUPLICATES_UNSET, DUPLICATES_FIRST, DUPLICATES_LAST, DUPLICATES_ALL };
enum ballot_after_id { AFTER_ID_UNSET, AFTER_ID_COUNT, AFTER_ID_CHOICE };

/* The command's options of the same names.  All may be zero. */
struct ballot_options {
	const char *sheet, *question, *weight;
	struct cli_list columns, ignore, blank, alias, candidate;
	enum ballot_best best;
	enum ballot_policy equal, repeated;
	enum ballot_duplicates duplicates;
	enum ballot_after_id after_id;
};

/* Identical ballots. */
struct ballot_row {
	uint32_t line;
	uint32_t ballots;                    /* at least 1 */
	uint64_t no_opinion;                 /* the set of candidates who are compared with nobody */
	uint8_t rank[RANKING_OPTIONS_MAX];   /* from 1 (best), without gaps; 0 is unranked */
	bool has_earlier, has_later;         /* another row has the same voter or ballot id */
	bool is_too_high;                    /* it had a rank above the number of candidates */
	uint8_t marks;                       /* bit i: it stands out in ballot_file.marked[i] */
};

/* How many ballots have some property, and the line of the first. */
struct ballot_cases {
	uint32_t ballots, line;
};

struct ballot_file {
	const char *path;                    /* only for messages */
	const struct ballot_options *options;
	const char *layout;                  /* a translated phrase */
	char title[BALLOT_FILE_NAME_BYTES];
	char name[RANKING_OPTIONS_MAX][BALLOT_FILE_NAME_BYTES];   /* distinct, and safe to print */
	/* The names in JSON.  Without --question, they are whole headings, such as "Chair [Ada]". */
	char full_name[RANKING_OPTIONS_MAX][BALLOT_FILE_NAME_BYTES];
	bool withdrawn[RANKING_OPTIONS_MAX];
	uint64_t doubtful;                   /* the set of names such as "None" and "Write-in" */
	struct ballot_spelling {             /* two names that may be one candidate's */
		uint32_t line;                   /* 0 if there are none */
		unsigned int rare, common;
	} similar;
	unsigned int candidates;
	unsigned int seats;                  /* 0 if the file does not say */
	uint32_t ballots;                    /* 1 to LIMIT_VOTERS, including duplicates */
	struct ballot_row *row;
	size_t rows, row_cap;
	struct ballot_cases equal, repeated, skipped, too_high, no_opinion;
	uint32_t duplicate_line;             /* the first row with has_earlier, or 0 */
	char duplicate_id[BALLOT_FILE_NAME_BYTES];
	bool may_have_boxes; /* the duplicates may be the papers of another box */
	struct ballot_marked { /* an ignored column in which some rows stand out */
		uint32_t line;     /* the first such row */
		char heading[BALLOT_FILE_NAME_BYTES], letter[8];
	} marked[8];
	unsigned int marked_len;
	char note[BALLOT_FILE_NOTES][FAULT_TEXT_BYTES];
	unsigned int notes;
};

/* Borrows path and options.  Call ballot_file_free afterwards, even on failure. */
MUST_USE enum status ballot_file_read(struct ballot_file *out, const char *path, const void *bytes,
                                      size_t len, const struct ballot_options *options,
                                      struct fault *fault);
void ballot_file_free(struct ballot_file *f);
/* Sets the error "PATH:LINE: ..." with the advice to correct the file, and returns ST_FORMAT. */
__attribute__((format(printf, 4, 5)))
enum status ballot_file_refuse(const struct ballot_file *f, struct fault *fault, uint32_t line,
                               const char *format, ...);
/* Replaces that advice with the values of --equal, and returns ST_FORMAT. */
enum status ballot_file_advise_equal(struct fault *fault);
/* Sets the error that asks whether the names in f->similar are the same, and returns ST_FORMAT. */
enum status ballot_file_refuse_similar(const struct ballot_file *f, struct fault *fault);
enum status ballot_file_refuse_option(const struct ballot_file *f, struct fault *fault,
                                      const char *option);
enum status ballot_file_lacks_memory(const struct ballot_file *f, struct fault *fault);
__attribute__((format(printf, 2, 3)))
void ballot_file_note(struct ballot_file *f, const char *format, ...);

/* --- for the readers ------------------------------------------------------------------------- */

bool ballot_file_is_blt(const char *text);
bool ballot_file_is_preflib(const char *text);
/* Each fills an empty f.  The first two overwrite their text. */
MUST_USE enum status ballot_file_blt(struct ballot_file *f, char *text, struct fault *fault);
MUST_USE enum status ballot_file_preflib(struct ballot_file *f, char *text, struct fault *fault);
struct table;
MUST_USE enum status ballot_file_table(struct ballot_file *f, const struct table *t,
                                       struct fault *fault);

/* Copies as much of a name or title as fits, and makes it safe to print. */
void ballot_file_copy(char out[static BALLOT_FILE_NAME_BYTES], const char *text);
MUST_USE enum status ballot_file_add_name(struct ballot_file *f, const char *name, uint32_t line,
                                          struct fault *fault);

/* A ballot as the file has it, before --equal and --repeated apply. */
struct ballot_marks {
	uint32_t line, ballots;
	uint64_t no_opinion;
	size_t count;                        /* above BALLOT_MARKS_MAX if some did not fit */
	uint32_t rank[BALLOT_MARKS_MAX];     /* ascending */
	uint8_t candidate[BALLOT_MARKS_MAX];
};

/* Marks may be added in any order.  A lower rank is better. */
void ballot_marks_add(struct ballot_marks *m, unsigned int candidate, uint32_t rank);
/* Appends a row to f, unless the number of ballots is 0. */
MUST_USE enum status ballot_marks_store(struct ballot_file *f, const struct ballot_marks *m,
                                        struct fault *fault);
/* Records the ballot in f->too_high if it has a rank above the number of candidates. */
void ballot_marks_find_high_rank(struct ballot_file *f, const struct ballot_marks *m);
/* Records the ballot in f->skipped if its ranks, counted from 1, leave a gap. */
void ballot_marks_find_gap(struct ballot_file *f, const struct ballot_marks *m);

struct ballot_id {
	const char *text;
	size_t row;                          /* an index into f->row */
};

/* Sorts the ids, and flags the rows that share one.  Only mail addresses ignore case. */
void ballot_marks_find_duplicates(struct ballot_file *f, struct ballot_id *id, size_t count);

#endif
