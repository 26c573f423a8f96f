/*
 * form.h: the officer's form: a workbook of four sheets that says what an election shall be.
 *
 * "Election" has a question and its answer in each row, "Ballot" a name on the ballot, "People" who
 * takes part.  "Rules", which may be missing, says how seats or money are shared.
 * An empty form is written by form_empty.
 *
 * Invariant: what stands in the form is in the plan, or is a mistake with its cell.
 */
#ifndef KALPIS_OFFICER_FORM_H
#define KALPIS_OFFICER_FORM_H

#include "common/define/plan.h"
#include "tally-server/officer/findings.h"

enum { FORM_MACHINES = 64 };

enum { FORM_PATH_BYTES = 64 };

/* The cell from which a key of the definition comes. */
struct form_origin {
	const struct form_origin *next;
	char path[FORM_PATH_BYTES];          /* "contests[0].budget" */
	char sheet[TABLE_PLACE_BYTES], cell[TABLE_PLACE_BYTES];
	uint32_t row;
};

/* Texts are the plan's; "" when nothing is known. */
struct form_person {
	const char *name;
	const char *phone;
	const char *server;      /* who looks after a trustee's server */
};

/* Too large for a stack. */
struct form {
	struct plan plan;
	struct form_person officer, registrar;
	struct form_person trustee[LIMIT_TRUSTEES];
	uint16_t trustees;
	const char *machine[FORM_MACHINES];
	uint16_t machines;
	bool for_belenios;       /* its programs can check the election, too */
	bool is_file;            /* it was read from one, and is corrected there */
	char file[LIMIT_PATH_BYTES];   /* its name; if set, form_ask_name reads it without asking */
	bool has_machines;       /* they are asked for, too */
	bool has_keys;           /* people have made theirs: only their names can change */
	const struct form_origin *origins;   /* in the plan's arena */
	struct findings found;
};

/* Nothing is known yet.  NULL: no memory. */
struct form *form_new(void);
/* ST_FORMAT: it is no form; mistakes are in f->found, and are no failure here. */
MUST_USE enum status form_read(struct form *f, const char *path, struct fault *fault);
/* The same for a file's contents; path is only for messages. */
MUST_USE enum status form_read_bytes(struct form *f, const char *path, const void *bytes,
                                     size_t len, struct fault *fault);
/* Prints the notes or the errors of a form that was read.  ST_FORMAT if it has errors. */
MUST_USE enum status form_check(const struct form *f, const char *path, struct fault *fault);
/* "trustee-1.card", ..., "registrar.card", "officer.card"; ids, and what is usual. */
void form_complete(struct form *f);
void form_free(struct form *f);
/* The cell of this key, or of the nearest key above it; NULL: there is none. */
const struct form_origin *form_origin_of(const struct form *f, const char *path);

/* An empty form in this language, for Excel and LibreOffice.  The caller frees *out. */
MUST_USE enum status form_empty(uint8_t **out, size_t *len, const char *language);

/* form_terms.c: "German, fr" as tags.  ST_FORMAT: a language that is not known by its name. */
MUST_USE enum status form_language(char out[static LIMIT_LANGUAGE_BYTES + 1], const char *name);
/* "yes", "ja", "x"; "no", "": ST_FORMAT for another word. */
MUST_USE enum status form_yes(bool *out, const char *text);
/* A day, a time and how far clocks are ahead of UTC, as a definition has them.  ahead "": as far as
 * those of this computer.  ST_FORMAT. */
enum { FORM_MOMENT = 48 };
/* "0:00", "24:00"; 24:00 is the end of the day, also for form_moment. */
bool form_is_midnight(const char *time);
MUST_USE enum status form_moment(char out[static FORM_MOMENT], const char *day, const char *time,
                                 const char *ahead);

#endif
