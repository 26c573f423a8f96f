/*
 * nomination_mail.h: queues the mails that follow from the record of nominations.
 *
 * Invariant: a recipient comes from the member list or from the organiser, never from a member. The
 * record is only read, so nothing that a member can see shows whether a mail was sent.
 *
 * Each mail has a key that the queue accepts once, so any call can be repeated. The caller holds
 * the election's lock, and has called nominations_read_members.
 */
#ifndef KALPIS_HOST_ONLINE_NOMINATIONS_NOMINATION_MAIL_H
#define KALPIS_HOST_ONLINE_NOMINATIONS_NOMINATION_MAIL_H

#include "tally-server/hosted/election/online/nominations/nominations.h"
#include "tally-server/hosted/election/online/online.h"

/* Queues the mails to individuals that are due. Lowers *next_s to when the next one will be. */
MUST_USE enum status nomination_mail_notices(const struct online *o, const struct nominations *n,
                                             uint64_t *next_s, struct fault *fault);
/* Queues the mails that go to everybody, for up to `count` more members. *cursor is an iterator of
 * n->people, and becomes NULL at the end. */
MUST_USE enum status nomination_mail_everybody(const struct online *o, const struct nominations *n,
                                               void **cursor, size_t count, struct fault *fault);
/* Just before the start: drops outdated mail, and queues all that is still to be told. */
MUST_USE enum status nomination_mail_finish(const struct online *o, const struct nominations *n,
                                            struct fault *fault);
/* How many members have an address, but have not been sent the call and will not be. */
size_t nomination_mail_uninvited(const struct nominations *n);

#endif
