/*
 * watch.h: finds the problems that an election's service can see (election/problems.h).
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_WATCH_H
#define KALPIS_HOST_ONLINE_SERVICE_WATCH_H

#include "tally-server/hosted/election/online/online.h"

/* Adds the problem that a failed step indicates. */
void watch_note_failure(struct problems *found, const struct online *o, online_step *step,
                        const struct fault *fault);
/* Ends a round: adds the problems that no step reports, and saves the list. */
void watch_finish(struct online *o, struct problems *found);
/* Returns the sentence that tells members why they cannot vote, or NULL if they can. */
const char *watch_interruption(const struct online *o);

#endif
