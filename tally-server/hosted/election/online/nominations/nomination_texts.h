/*
 * nomination_texts.h: the wording of the mails about nominations.
 *
 * Invariant: what a member has typed is mailed to nobody but that member.
 */
#ifndef KALPIS_HOST_ONLINE_NOMINATIONS_NOMINATION_TEXTS_H
#define KALPIS_HOST_ONLINE_NOMINATIONS_NOMINATION_TEXTS_H

#include "tally-server/hosted/election/online/nominations/nominations.h"
#include "tally-server/hosted/election/online/online.h"

struct nomination_mail {
	const struct online *o;
	const struct nominations *n;
	const char *kind;
	const char *person, *name;   /* the recipient; person is "" for the organiser */
	const json_t *about;         /* an entry or a request, if the kind needs one */
};

/* The text has the recipient's link, so wipe it. Returns false if the kind is unknown. */
bool nomination_texts_write(char out[static QUEUE_TEXT_BYTES], const struct nomination_mail *m);

#endif
