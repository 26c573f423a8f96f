/*
 * actions.h: the organiser's orders that concern the whole election.  reissue.h has those that
 * concern a member.
 *
 * Each takes the election's lock, checks the order, and leaves files for the service.  None prints
 * or asks, so that a terminal and the console can both use them.
 */
#ifndef KALPIS_HOST_ONLINE_ACTIONS_H
#define KALPIS_HOST_ONLINE_ACTIONS_H

#include "tally-server/host/online/online.h"

/* Sends the invitation again, to the same address.  trustee counts from 0. */
MUST_USE enum status action_invite(const struct online *o, unsigned int trustee,
                                   struct fault *fault);
/* message may be "", and has the limits of answer_check_message. */
MUST_USE enum status action_remind(const struct online *o, const char *message,
                                   struct fault *fault);
MUST_USE enum status action_delete(const struct online *o, struct fault *fault);

/*
 * The trustees must approve the following orders; unless they are people (online_has_people), they
 * do so at once.  Only a cancellation before the codes are sent needs no approval.
 */

/* closes is in minutes since 1970. */
MUST_USE enum status action_extend(const struct online *o, uint32_t closes, struct fault *fault);
MUST_USE enum status action_cancel(const struct online *o, bool *needs_approval, const char *reason,
                                   struct fault *fault);
/* contest and option are indices into the manifest.  text is published; "" is a standard one. */
MUST_USE enum status action_withdraw(const struct online *o, uint16_t contest, uint16_t option,
                                     const char *text, struct fault *fault);
/* The winners must be tied, and no more than the seats that are left. */
MUST_USE enum status action_lot(const struct online *o, uint16_t contest, const uint16_t *winners,
                                size_t count, const char *text, struct fault *fault);

/* Takes the election's lock, and tells the service that something may change. */
MUST_USE enum status action_lock(const struct online *o, int *lock, struct fault *fault);
MUST_USE enum status action_check_not_closed(const struct online *o, struct fault *fault);
MUST_USE enum status action_check_open(const struct online *o, struct fault *fault);

#endif
