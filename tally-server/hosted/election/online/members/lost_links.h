/*
 * lost_links.h: lets a member ask for a new code without the organiser (docs/spec/online.md §9).
 *
 * The gateway does not know the members, so its answer cannot depend on them.  It leaves the hash
 * of the address in the inbox.  If the address is listed, the service mails it a single-use link,
 * at most once a day.  Only the button on that link's page requests the card change, so neither a
 * stranger nor a mail scanner can invalidate a code.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_LOST_LINKS_H
#define KALPIS_HOST_ONLINE_MEMBERS_LOST_LINKS_H

#include "tally-server/hosted/election/state/members.h"
#include "tally-server/hosted/election/online/online.h"

/* While members can vote, publishes the pages for requesting a new link, and serves the requests in
 * the inbox. At other times, and in a test ballot, requests are discarded. */
online_step step_lost_links;

bool lost_links_are_offered(const struct online *o);
/* Writes a reminder's link, with which this member can ask for a new code once. */
MUST_USE enum status lost_links_put_personal(FILE *mail, const struct online *o, size_t index,
                                             const struct member *who, struct fault *fault);

#endif
