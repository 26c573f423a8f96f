/*
 * members_import.h: turns the organiser's member list into the stored list (members.h), using the
 * section [members] of online.ini, questions at the terminal, or both.
 *
 * Nothing here opens the organiser's file or needs privileges.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_MEMBERS_IMPORT_H
#define KALPIS_HOST_ONLINE_MEMBERS_MEMBERS_IMPORT_H

#include "common/base/conf.h"
#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/officer/form/form.h"
#include "tally-server/officer/register/postal.h"
#include "tally-server/officer/register/voters.h"

/* The keys of [members].  The table has no terminating entry. */
enum { MEMBERS_IMPORT_KEYS = 14 };
extern const struct conf_key MEMBERS_IMPORT_KEY[MEMBERS_IMPORT_KEYS];

struct members_source {
	const char *name;              /* of the file, for messages */
	const void *bytes;             /* at most BOOK_FILE_BYTES */
	size_t len;
	const struct conf *settings;   /* has the keys above; NULL in the dialogue */
	bool is_asking;                /* open questions are asked at the terminal */
	bool is_review;                /* the organiser wants to change how the list is read */
};

/*
 * Parses and stores the organiser's member list. Unless source->is_review is set, prints how the
 * list was read, or the errors in it. On success it has written the files `members`, `listed` and
 * `listed-summary`; a list that is refused leaves them unchanged. ST_DENIED: the organiser
 * interrupted a question.
 */
MUST_USE enum status members_import_list(const struct election_dir *dir, const struct form *form,
                                         const struct members_source *source, struct fault *fault);
/* Writes the lines of the file `members`. identifiers is NULL, or has an entry for each row. */
void members_import_put(FILE *f, const struct voters *v, const struct manifest *m,
                        char *const *identifiers, const struct postal *postal);
/* Prints the totals and the address column of the last import, for the review before the start. */
void members_import_show(const struct election_dir *dir);

#endif
