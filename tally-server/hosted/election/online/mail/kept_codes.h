/*
 * kept_codes.h: the mailed voting codes that an election keeps if its reminders repeat them
 * (docs/spec/online.md 9.6).
 *
 * Invariant: a kept code goes only to the address that already has it, and only while it is valid.
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_KEPT_CODES_H
#define KALPIS_HOST_ONLINE_MAIL_KEPT_CODES_H

#include "tally-server/hosted/election/online/online.h"

/* Call it when the mail server has accepted a message, before that leaves the queue.  If its code
 * cannot be stored, reminders offer a new link instead. */
void kept_codes_add(const struct online *o, const struct queue_entry *e);
/* Finds the valid code that was mailed to this member at `to`.  The caller wipes *out. */
bool kept_codes_find(struct queue_code *out, const struct online *o, size_t member, const char *to);

#endif
