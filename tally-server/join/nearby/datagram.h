/*
 * datagram.h: the UDP broadcasts by which computers on one network find each other
 * (docs/spec/join.md, "Finding each other").
 *
 * Invariant: a datagram is only a hint.  A pinned key, or the digits that people compare, decide
 * whether the computer at that address is the right one.
 */
#ifndef KALPIS_JOIN_NEARBY_DATAGRAM_H
#define KALPIS_JOIN_NEARBY_DATAGRAM_H

#include "common/transport/network/roster.h"

enum {
	DATAGRAM_PORT = 4030,
	DATAGRAM_BYTES = 512,
	DATAGRAM_TAG_BYTES = 16,
	DATAGRAM_TITLE_BYTES = 200
};

enum datagram_kind {
	DATAGRAM_ANNOUNCEMENT = 1, /* a host misses a member */
	DATAGRAM_OFFER = 2         /* an organiser is pairing */
};

struct datagram {
	enum datagram_kind kind;
	struct address address;               /* the sender's; numeric */
	uint8_t slot;                         /* ANNOUNCEMENT: a host's */
	uint8_t tag[DATAGRAM_TAG_BYTES];      /* ANNOUNCEMENT: see datagram_tag */
	char title[DATAGRAM_TITLE_BYTES + 1]; /* OFFER: valid text */
};

/* Returns the length. */
size_t datagram_write(uint8_t out[static DATAGRAM_BYTES], const struct datagram *d);
MUST_USE enum status datagram_read(struct datagram *out, const uint8_t *bytes, size_t len);
/* Only members know the workflow id.  The tag covers the address, so a stranger who repeats an
 * announcement cannot put another into it. */
void datagram_tag(uint8_t out[static DATAGRAM_TAG_BYTES], const struct datagram *d,
                  const uint8_t workflow_id[static WORKFLOW_ID_BYTES]);

/* --- sockets (broadcast.c) ------------------------------------------------------------------- */

/* Returns a socket that receives the broadcasts of all networks, or -1.  Other processes on this
 * computer can listen too. */
int broadcast_listen(void);
/* Waits for one datagram.  Returns false after the timeout, or if it was invalid. */
bool broadcast_receive(struct datagram *out, int fd, int timeout_ms);
/* Sends d on each network, with this computer's address there as its host.  An announcement gets
 * its tag from workflow_id.  Failures are ignored, because senders repeat. */
void broadcast_send(struct datagram d, const uint8_t workflow_id[static WORKFLOW_ID_BYTES]);

#endif
