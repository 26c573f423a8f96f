/*
 * form.h: the election form, a workbook in which the officer describes an election.
 *
 * The sheet "Election" has one setting per row, "Ballot" one candidate or option per row, and
 * "People" the officials and voting machines. The optional sheet "Rules" says how winners are
 * decided and how seats or a budget are allocated.
 *
 * Reading a form fills in a struct plan, the draft of the election definition. Invalid entries are
 * recorded as errors, together with their cells.
 */
#ifndef KALPIS_OFFICER_FORM_H
#define KALPIS_OFFICER_FORM_H

#include "common/base/cli.h"
#include "common/define/plan.h"   /* struct plan: an election definition in memory */
#include "tally-server/officer/findings.h"
#include "tally-server/officer/form/ballot_doubts.h"

enum { FORM_MACHINES = 64 };

enum { FORM_PATH_BYTES = 64 };

/* The spreadsheet cell from which a JSON field of the election definition was read. */
struct form_origin {
	const struct form_origin *next;
	char path[FORM_PATH_BYTES];          /* the field, such as "contests[0].budget" */
	char sheet[TABLE_PLACE_BYTES], cell[TABLE_PLACE_BYTES];
	uint32_t row;
};

/* An official. The strings belong to the plan's arena; "" means unknown. */
struct form_person {
	const char *name;
	const char *phone;
	const char *server;      /* name of the person who runs this trustee's server */
};

/* Which workflow fills in the form. */
enum form_workflow {
	FORM_UNATTENDED, /* nobody can be asked, so a doubt is an error */
	FORM_DRIVE,      /* trustees may have servers of their own */
	FORM_NETWORK     /* `kalpis new`: each trustee's computer is their server */
};

enum form_answer { FORM_UNSAID, FORM_NO, FORM_YES };

/* The options of `tally-officer new` that settle what a form leaves in doubt. */
struct form_options {
	struct cli_list rules; /* "QUESTION=RULE" */
	bool takes_last_row;   /* of a setting that is given twice */
};

/* Too large for the stack: allocate it with form_new. */
struct form {
	struct plan plan;
	struct form_person officer, registrar;
	struct form_person trustee[LIMIT_TRUSTEES];
	uint16_t trustees;
	const char *machine[FORM_MACHINES];
	uint16_t machines;
	/* Set it before reading a file.  Unless it is FORM_UNATTENDED, the rules for posts are left
	 * to form_confirm, which asks about whatever is in doubt. */
	enum form_workflow workflow;
	enum form_answer one_post;   /* may a person hold only one post? */
	enum form_answer needs_vote; /* do unopposed candidates need a vote? */
	bool has_slate_rules;        /* the file has a rule for posts, even if it names no post */
	bool is_settled;             /* the rules for posts were applied when the file was read */
	bool accepts_few_trustees;
	bool for_belenios;       /* the election must be verifiable with Belenios */
	bool is_file;            /* read from a file, so corrections are made in that file */
	bool is_further_vote;    /* only the title and the questions are used */
	char file[LIMIT_PATH_BYTES];   /* if set, form_ask_name reads this file without asking */
	bool has_machines;       /* also ask about servers and voting machines */
	bool has_keys;           /* signing keys exist: trustees can only be renamed */
	const struct form_origin *origins;   /* linked list, allocated in the plan's arena */
	uint32_t contest_row[LIMIT_CONTESTS]; /* each contest's first row number in "Ballot" */
	const struct form_options
		*options; /* NULL unless the program has them; set it before reading */
	struct findings found;
};

/* Allocates an empty form. Returns NULL if memory runs out. */
struct form *form_new(void);
/* Reads the workbook at path into f. Returns ST_FORMAT if it is not an election form. Errors in
 * single cells do not fail the call; they are collected in f->found. */
MUST_USE enum status form_read(struct form *f, const char *path, struct fault *fault);
/* Like form_read, for a file that is already in memory. path is used in messages. */
MUST_USE enum status form_read_bytes(struct form *f, const char *path, const void *bytes,
                                     size_t len, struct fault *fault);
/* Prints the notes or the errors of a form that was read.  ST_FORMAT if it has errors. */
MUST_USE enum status form_check(const struct form *f, const char *path, struct fault *fault);
/* Fills in the names of the officials' public-key files ("trustee-1.card", ..., "registrar.card",
 * "officer.card"), and the plan's ids and default values. */
void form_complete(struct form *f);
/* What ballot_doubts_next needs to know about this election. */
struct ballot_doubt form_doubts(const struct form *f);
/* Settles the doubts of ballot_doubts.h.  It may remove options.  Returns ST_DENIED if the user
 * aborts. */
MUST_USE enum status form_settle_meaning(struct form *f);
void form_free(struct form *f);
/* Returns the cell from which the definition's JSON field `path`, or its nearest parent field, was
 * read. Returns NULL if no such cell was recorded. */
const struct form_origin *form_origin_of(const struct form *f, const char *path);

/* Generates an empty form in this language, as an .xlsx workbook. The caller frees *out. */
MUST_USE enum status form_empty(uint8_t **out, size_t *len, const char *language);

/* Converts a language name ("German") to its tag; a tag ("fr", "fr-CH") is copied unchanged.
 * Returns ST_FORMAT for an unknown name. */
MUST_USE enum status form_language(char out[static LIMIT_LANGUAGE_BYTES + 1], const char *name);
/* Parses yes ("yes", "ja", "x") or no ("no", ""). Returns ST_FORMAT for an unknown word. */
MUST_USE enum status form_yes(bool *out, const char *text);
/* Size of the buffer for a timestamp. */
enum { FORM_MOMENT = 48 };
/* form_is_midnight returns true for times such as "0:00" and "24:00".
 *
 * form_moment combines a date, a time and a UTC offset (ahead), as people type them, into a
 * timestamp such as "2027-05-03T08:00+02:00". "24:00" is the end of that day, and an empty offset
 * means this computer's time zone. Returns ST_FORMAT for invalid input. */
bool form_is_midnight(const char *time);
MUST_USE enum status form_moment(char out[static FORM_MOMENT], const char *day, const char *time,
                                 const char *ahead);

#endif
