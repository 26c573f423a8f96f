/*
 * interventions.h: tells a member when the organiser prints, redirects or blocks their code, and
 * counts these acts for the result (docs/spec/online.md).
 *
 * Each act is recorded as a key of the mail queue, also if the member has no address. Its notice
 * has a fixed recipient, so that no later order can divert or drop it. Members count from 1.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_INTERVENTIONS_H
#define KALPIS_HOST_ONLINE_MEMBERS_INTERVENTIONS_H

#include "common/audit/stated.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/members.h"

/* `who` has the member's details from before the act. */
typedef enum status intervention(const struct online *o, size_t member, const struct member *who,
                                 struct fault *fault);
MUST_USE intervention interventions_print, interventions_redirect, interventions_remove;
/* Notes that the organiser, and not the member, asked to replace the member's present card. */
MUST_USE enum status interventions_order_block(const struct online *o, size_t member,
                                               struct fault *fault);
/* Call this once the chain has replaced that card, and before the new one is recorded. */
MUST_USE intervention interventions_block;

/* The member's address before the first redirection.  False: it was never changed. */
bool interventions_listed_address(char out[static MAIL_ADDRESS_BYTES], const struct online *o,
                                  size_t member);
/* Sets the numbers of printed, redirected and blocked codes. */
void interventions_count(struct stated *s, const struct online *o);

#endif
