/*
 * setup.h: sets up an online election, from a dialogue, a configuration file or a backup.
 *
 * A caller that changes the work folder holds the lock of home_lock. The service does not conduct
 * the election until the file `started` exists.
 */
#ifndef KALPIS_HOST_ONLINE_SETUP_SETUP_H
#define KALPIS_HOST_ONLINE_SETUP_SETUP_H

#include "common/base/conf.h"
#include "tally-server/hosted/election/online/online.h"

/* --- apply.c, dialogue.c, review.c, settings.c ------------------------------------------------ */

/* Checks an answer, acts on it unless the election is hosted, and saves it. If acting fails, it
 * becomes the question's default; an invalid answer leaves o->answer as it was. */
MUST_USE enum status answer_give(struct online *o, enum answer which, const char *value,
                                 struct fault *fault);
/* Asks for what is missing, lets the organiser check everything, and starts the election. */
MUST_USE enum status setup_ask(struct online *o, struct fault *fault);
/* Asks every question that has no saved answer. */
MUST_USE enum status setup_ask_missing(struct online *o, struct fault *fault);
/* Asks until the organiser types exactly this word. */
MUST_USE enum status setup_ask_word(const char *question, const char *word, struct fault *fault);
/* Reads online.ini, and starts the election. */
MUST_USE enum status setup_read(struct online *o, const char *path, struct fault *fault);

/* --- setup_ballot.c --------------------------------------------------------------------------- */

/*
 * The ballot is either typed in or read from a filled-in form (a spreadsheet). A typed ballot is
 * held in o->form and saved in the file `ballot`. A form is copied to the work folder and parsed
 * only in unprivileged child processes; o->form is then NULL in the parent.
 */

/* Makes and saves a ballot with one question; the names are separated by "|". */
MUST_USE enum status setup_ballot(struct online *o, const char *title, const char *question,
                                  const char *names, uint32_t seats, struct fault *fault);
/* Replaces o->form by a typed ballot without any text. */
MUST_USE enum status setup_new_ballot(struct online *o, struct fault *fault);
/* Checks and saves o->form after it was filled in or changed. */
MUST_USE enum status setup_keep_ballot(struct online *o, struct fault *fault);
/* Reads, checks and saves a form. */
MUST_USE enum status setup_keep_form(struct online *o, const char *path, struct fault *fault);
/* Loads the saved ballot.  False: there is no valid one. */
bool setup_load_ballot(struct online *o);
bool setup_has_form(const struct online *o);   /* the ballot is a spreadsheet, not typed in */
void setup_forget_ballot(struct online *o);

/* Completes the definition in o->form with the settings in o->answer, for a list of `members`
 * members, and checks it. It opens no file but that of the time zone. A missing answer leaves its
 * default. */
MUST_USE enum status setup_complete(struct online *o, size_t members, struct fault *fault);

/* A job sees the complete definition in o->form, with all answers that are known. */
typedef enum status setup_job(struct online *o, const void *argument, struct fault *fault);
/* Runs the job in a child process that has given up root (see home_run_unprivileged). */
MUST_USE enum status setup_with_ballot(struct online *o, setup_job *job, const void *argument,
                                       struct fault *fault);
/* Warns of overridden parts of the form, trustees who are candidates, and missing fonts. */
MUST_USE enum status setup_warn(struct online *o, struct fault *fault);

/* --- setup.c ---------------------------------------------------------------------------------- */

/* An election definition as written by plan_write, with its title, its first language and the
 * number of places for late voters. */
struct setup_definition {
	const char *text;
	size_t len;
	const char *title, *language;
	uint32_t vacant;
};

MUST_USE enum status setup_save_definition(const struct dir *work, const struct setup_definition *d,
                                           struct fault *fault);
/* Writes the definition.  From then on the service conducts the election. */
MUST_USE enum status setup_start(struct online *o, struct fault *fault);
/* As setup_start, for a definition that was made elsewhere.  The answers must have been saved, and
 * the files `members` and `listed` written. */
MUST_USE enum status setup_start_with(struct online *o, const struct setup_definition *d,
                                      struct fault *fault);
/* Records the answer for which a trustee's link was made, before that answer is changed. */
MUST_USE enum status setup_note_invited(const struct online *o, unsigned int trustee,
                                        const char *answer, struct fault *fault);
/* If that answer has changed since then or since setup_reopen, gives trustee i a new link, and
 * forgets their key. */
MUST_USE enum status setup_replace_trustee(const struct online *o, unsigned int i,
                                           struct fault *fault);
/* Takes an election whose voting has not opened back to its setup, with all answers. Trustees who
 * are people keep their keys, unless the genesis block exists or the election was cancelled. */
MUST_USE enum status setup_reopen(struct online *o, struct fault *fault);
MUST_USE enum status setup_restore(struct online *o, const char *path, struct fault *fault);
/* Is there a setup that was begun and not started? */
bool setup_is_unfinished(const struct online *o);
/* Deletes an unfinished setup.  The SSH key stays, because a backup server may already allow it. */
MUST_USE enum status setup_discard(struct online *o, struct fault *fault);
/* Deletes an unfinished setup that nobody has touched for ONLINE_KEEP_DAYS. */
MUST_USE enum status setup_expire(struct online *o, struct fault *fault);

/* The number of places on the roll for members who are added after the start. */
uint32_t setup_vacant(const struct online *o, size_t members);

#endif
