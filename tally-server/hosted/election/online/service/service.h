/*
 * service.h: the service's main loop, its steps and the parts that only they use.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_SERVICE_H
#define KALPIS_HOST_ONLINE_SERVICE_SERVICE_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/online.h"

online_step step_conduct, step_page;   /* prepare.c: advance the election; publish trustee.html */
online_step step_status;               /* status.c: writes the public and private status */
online_step step_disk;                 /* service.c: fails if the disk is almost full */

/* Writes the link that invites a trustee. Returns false if there is none yet. */
bool invitation_link(char out[static ONLINE_TEXT], const struct online *o, unsigned int trustee);

/* Does the folder have the answers or members of a setup that `kalpis online` never started, or of
 * an interrupted restore? The service erases them after ONLINE_KEEP_DAYS. */
bool service_has_unfinished_setup(const struct online *o);

/* Runs the service until SIGTERM or SIGINT, or until a hosted election has nothing left to do. */
MUST_USE enum status service_run(struct online *o, struct fault *fault);

/* --- watch.c: the problems that the service can see (election/problems.h) --------------------- */

/* Adds the problem that a failed step indicates. */
void watch_note_failure(struct problems *found, const struct online *o, online_step *step,
                        const struct fault *fault);
/* Ends a round: adds the problems that no step reports, and saves the list. */
void watch_finish(struct online *o, struct problems *found);
/* Returns the sentence that tells members why they cannot vote, or NULL if they can. */
const char *watch_interruption(const struct online *o);

/* --- status_page.c: the public page /status/ -------------------------------------------------- */

void status_page_put(FILE *f, const struct online *o, const struct facts *s, const char *headline);
/* Does the page link to the form for lost links, and to the result? */
bool status_page_offers_lost_links(const struct online *o);
bool status_page_has_result(const struct online *o);

/* --- expiry.c: forgotten elections, which would keep their member lists for ever -------------- */

/* Invariant: an election in which voting has opened is never ended here. */

online_step step_expire;

/* --- count_requests.c: counting without the trustee who is due (online.md 3.9) ---------------- */

/* A request only makes the service propose `mixers`. The trustees that it names must still approve
 * it, and they mix the same ballots. Trustees are indexed from 0. */

/* Acts on the requests that trustees and the organiser have made, and deletes them. */
online_step step_count_requests;
/* If this trustee's request would be followed, adds the member "count_without" for /state. */
void count_requests_put_json(json_t *to, const struct online *o, unsigned int trustee);

#endif
