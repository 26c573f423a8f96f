/*
 * mail_id.h: the ids by which bounces name a hosted election's messages (election/mail/bounce.h).
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_MAIL_ID_H
#define KALPIS_HOST_ONLINE_MAIL_MAIL_ID_H

#include "tally-server/hosted/election/online/online.h"

bool mail_id_has_key(const struct online *o);
/* The digest of the member's present card. The election must have a key. */
uint32_t mail_id_card(const struct online *o, size_t member);
/* Whether this message is a member's way to the ballot. */
bool mail_id_is_invitation(const struct queue_entry *e);
/* True for such mail to members and candidates, but not to the organiser. */
bool mail_id_is_about_nominations(const struct queue_entry *e);
/* Whether bounces can hold this message back. Mail to officials always goes. */
bool mail_id_may_pause(const struct queue_entry *e);
/* Makes the id for a message to this address, and adds a member's message to the log of sent mail.
 * Returns out, or NULL if the election has no key. */
const char *mail_id_make(char out[static BOUNCE_ID_TEXT], const struct online *o,
                         const struct queue_entry *e, const char *to);

#endif
