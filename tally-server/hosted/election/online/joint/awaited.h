/*
 * awaited.h: which servers an election with partners is waiting for, and why
 * (docs/spec/partners.md §6).  Without partners, these functions do nothing.
 */
#ifndef KALPIS_HOST_ONLINE_JOINT_AWAITED_H
#define KALPIS_HOST_ONLINE_JOINT_AWAITED_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/online.h"

/* Mails the organiser about a server that holds up the election or has failed.  A partner mails its
 * own operator instead, if home is silent, if that lasts days, or if its own trustee refuses. */
online_step step_awaited;

/* True if voting has opened, and too few servers still have their key to count the votes. */
bool awaited_are_keys_lost(const struct online *o);
/* True if so many servers refuse the pending proposal that it cannot be approved. */
bool awaited_is_refused(const struct online *o);
/* Describes the first server that has failed or refuses. Returns false if there is none. */
bool awaited_find_failure(const struct online *o, struct fault *out);

/* Adds the members "role" and "servers". */
void awaited_put_json(json_t *to, const struct online *o);
/* Writes a line about each server that is not ready. */
void awaited_put_lines(FILE *f, const struct online *o, void (*put_text)(FILE *, const char *));
/* Writes the sentence about a server in this state; "" for "ready" or an unknown state. */
void awaited_sentence(char out[static TALK_LINE], const char *language, const char *host,
                      const char *state, const char *clause);  /* clause: as in struct peer_state */
/* Returns the value of `trustee` in this server's /peer. */
const char *awaited_own_trustee(const struct online *o);

#endif
