/*
 * asks.h: requests whose answer is not known yet: submissions until they are checked and durable,
 * receipts until they are final.
 *
 * Pure, bounded.  Invariant: a token is given out once.
 */
#ifndef KALPIS_NODE_ASKS_H
#define KALPIS_NODE_ASKS_H

#include "common/net/link.h"
#include "common/wire/message.h"

enum {
	ASKS_MAX = 1024,
	/* So that nobody shuts out the others.  An honest kiosk keeps to RULE_FLIGHT. */
	ASKS_OF_KIOSK = 64,
	ASKS_OF_READERS = 256
};
#define ASKS_READER UINT32_MAX

struct ask {
	enum message_kind kind;       /* SUBMIT or RECEIPT */
	uint8_t about[32];            /* id of the transaction, or the tracker */
	struct link_token token;
	uint64_t deadline_ms;
	uint32_t from;                /* number of the kiosk, or ASKS_READER */
};

struct asks {
	struct ask ask[ASKS_MAX];
	size_t len;
};

/* ST_AGAIN when there are too many, of all or of this asker. */
MUST_USE enum status asks_add(struct asks *a, const struct ask *ask);
/* Take one of this kind about this, or one whose time has come.  false: there is none. */
bool asks_take(struct asks *a, struct ask *out, enum message_kind kind,
               const uint8_t about[static 32]);
bool asks_take_due(struct asks *a, struct ask *out, uint64_t now_ms);
bool asks_has(const struct asks *a, enum message_kind kind, const uint8_t about[static 32]);
/* The number of requests of this kind that one kiosk is waiting for. */
size_t asks_count(const struct asks *a, enum message_kind kind, uint32_t from);
/* When the first of them is due; UINT64_MAX. */
uint64_t asks_deadline(const struct asks *a);

#endif
