/*
 * phones.h: voting on members' phones: the gateway, and the meeting's state that it serves at
 * /meeting (remote.md 1.4).  Without an address for phones, no gateway runs and nothing is
 * published.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_PHONES_H
#define KALPIS_HOST_MEETING_LOGIC_PHONES_H

#include "common/base/fault.h"

struct here;

/* Are the votes marked as a rehearsal? They are if the meeting has made-up members, or if the
 * address for phones begins with "http://". */
bool here_is_practice(const struct here *h);
/* Publishes whether a round is open, which rounds were cancelled, and the latest outcomes. Phones
 * offer a ballot only while this state says that a round is open, so call this function whenever
 * the meeting is saved. */
MUST_USE enum status here_tell_members(const struct here *h, struct fault *fault);
/* Publishes that the meeting has ended, and waits long enough for phones to poll that state. */
void here_dismiss_members(const struct here *h);

void here_stop_gateway(struct here *h);
/* Starts the current round's gateway unless it is running. */
MUST_USE enum status here_revive_gateway(struct here *h, struct fault *fault);
/* Generates the gateway's signing key, admits the gateway to the current round, and starts it. On a
 * server, it writes the configuration that the running gateway reloads. */
MUST_USE enum status here_admit_gateway(struct here *h, struct fault *fault);
/* Sets h->dir to a new folder, and defines a placeholder election there that never opens. With
 * is_real its trustees are the real ones on their phones; otherwise they are made up. */
MUST_USE enum status here_define_placeholder(struct here *h, bool is_real, struct fault *fault);
/* Serves the voting page while no round has run yet. */
MUST_USE enum status here_serve_placeholder(struct here *h, struct fault *fault);
/* Tests and stores the public address at which phones vote. After a failure the meeting has
 * none. */
MUST_USE enum status here_use_phones(struct here *h, const char *address, struct fault *fault);

#endif
