/*
 * control.h: the operator's commands `block` and `election` (docs/run/server.md).
 */
#ifndef KALPIS_OPERATOR_CONTROL_H
#define KALPIS_OPERATOR_CONTROL_H

#include "tally-server/hosted/supervisor/takedown.h"

/* Blocks an address, or lifts its block. Without an address, lists the blocked ones. */
MUST_USE enum status control_block(const struct settings *s, const char *address, bool is_lifted,
                                   struct fault *fault);

struct control_order {
	const char *election;   /* its number or name */
	enum takedown state;
	const char *reason;     /* public; may be "" */
	bool is_confirmed;      /* --yes, which erasing requires */
};

/* Changes an election's state, and mails its organisers. */
MUST_USE enum status control_election(const struct settings *s, const struct control_order *order,
                                      struct fault *fault);
/* Finds an election by its number or name, and locks it until this process ends. */
MUST_USE enum status control_lock(struct store *store, struct record *out, const struct dir *home,
                                  const char *election, struct fault *fault);

#endif
