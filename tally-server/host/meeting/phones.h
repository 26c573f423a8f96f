/*
 * phones.h: the state of a meeting as members' phones see it (remote.md 1.4).
 *
 * The gateway serves it at /meeting.  Both functions do nothing in a meeting without phones.
 */
#ifndef KALPIS_HOST_MEETING_PHONES_H
#define KALPIS_HOST_MEETING_PHONES_H

#include "common/base/fault.h"

struct here;

/* Publishes whether a round is open, and which rounds were cancelled.  Phones offer a ballot only
 * while this says that a round is open, so call it whenever the meeting is saved. */
MUST_USE enum status here_tell_members(const struct here *h, struct fault *fault);
/* Publishes that the meeting has ended, and waits until phones have had time to ask. */
void here_dismiss_members(const struct here *h);

void here_stop_gateway(struct here *h);
MUST_USE enum status here_revive_gateway(struct here *h, struct fault *fault);
/* These two work on the current folder's round, and do nothing in a meeting without phones. */
MUST_USE enum status here_admit_gateway(struct here *h, struct fault *fault);
/* Enters a new folder, and defines an election that never opens.  Its trustees are the real ones,
 * on their phones, or made-up ones. */
MUST_USE enum status here_define_placeholder(struct here *h, bool is_real, struct fault *fault);
/* Serves the voting page while no round has run yet. */
MUST_USE enum status here_serve_placeholder(struct here *h, struct fault *fault);
/* Tests the address and keeps it.  After a failure the meeting has no address. */
MUST_USE enum status here_use_phones(struct here *h, const char *address, struct fault *fault);

#endif
