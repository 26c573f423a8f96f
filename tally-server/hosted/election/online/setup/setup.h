/*
 * setup.h: turns a draft's ballot and settings into an online election.
 *
 * A caller that changes the work folder holds the lock of home_lock. The service does not conduct
 * the election until the file `started` exists.
 */
#ifndef KALPIS_HOST_ONLINE_SETUP_SETUP_H
#define KALPIS_HOST_ONLINE_SETUP_SETUP_H

#include "tally-server/hosted/election/online/online.h"

/* Replaces o->form by a ballot without any text. */
MUST_USE enum status setup_new_ballot(struct online *o, struct fault *fault);
/* Completes the definition in o->form with the settings in o->answer, for a list of `members`
 * members, and checks it. It opens no file but that of the time zone. A missing answer leaves its
 * default. */
MUST_USE enum status setup_complete(struct online *o, size_t members, struct fault *fault);

/* An election definition as written by plan_write, with its title, its first language and the
 * number of places for late voters. */
struct setup_definition {
	const char *text;
	size_t len;
	const char *title, *language;
	uint32_t vacant;
};

/* Saves the definition. From then on the service conducts the election. The answers must have been
 * saved, and the files `members` and `listed` written. */
MUST_USE enum status setup_start(const struct dir *work, const struct setup_definition *d,
                                 struct fault *fault);
/* Records the answer for which a trustee's link was made, before that answer is changed. */
MUST_USE enum status setup_note_invited(const struct online *o, unsigned int trustee,
                                        const char *answer, struct fault *fault);
/* If that answer has changed since then, gives trustee i a new link, and forgets their key. */
MUST_USE enum status setup_replace_trustee(const struct online *o, unsigned int i,
                                           struct fault *fault);

/* The number of places on the roll for members who are added after the start. */
uint32_t setup_vacant(const struct online *o, size_t members);

/* Each returns true, and sets the warning, if no installed font has one of the characters. */
bool unprintable_in_ballot(struct fault *warning, const struct online *o, const struct manifest *m);
bool unprintable_in_letters(struct fault *warning, const struct online *o);

#endif
