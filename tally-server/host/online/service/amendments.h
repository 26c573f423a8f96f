/*
 * amendments.h: withdrawals, corrections and settlements of ties, from the organiser's order until
 * they are on the chain (protocol.md 7.16).
 *
 * The trustees approve one proposal at a time, so amendments wait in the order in which they were
 * given.  The caller holds the election's lock.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_AMENDMENTS_H
#define KALPIS_HOST_ONLINE_SERVICE_AMENDMENTS_H

#include "common/audit/result.h"
#include "tally-server/host/online/online.h"

enum { AMENDMENTS_MAX = 64 };

struct amendment {
	enum tx_type type;             /* TX_NOTICE: a withdrawal.  TX_DECISION: the winner of a tie. */
	bool is_correction;            /* a TX_NOTICE that corrects; option may be AMEND_WHOLE */
	uint16_t contest, option;      /* indices into the manifest */
	uint64_t asked;                /* in minutes since 1970 */
	char text[LIMIT_REPORT_TEXT + 1];
};

struct amendments {
	struct amendment at[AMENDMENTS_MAX];
	size_t count;
};

void amendments_read(struct amendments *out, const struct election_dir *dir);
MUST_USE enum status amendments_write(const struct amendments *list, const struct election_dir *dir,
                                      struct fault *fault);
bool amendments_are_pending(const struct election_dir *dir);
/* Is a lot that was just entered still on its way to the chain? */
bool amendments_expect_lot(const struct online *o);
bool amendments_is_correction_next(const struct election_dir *dir);
/* Returns the name of the order that requested it. */
const char *amendments_order(const struct amendment *a);
bool amendments_is_on_ballot(const struct manifest *m, const struct amendment *a);
/* Returns the number of its notice or decision on the chain, or 0 if there is none. */
size_t amendments_find(const struct election *e, const struct amendment *a);
/* Is the option tied in the final result? */
bool amendments_is_tied(const struct result *r, uint16_t contest, uint16_t option);

/* Proposes the oldest amendment when no other proposal is pending, and announces it once it is on
 * the chain. Drops it if it is no longer possible, or was not approved within PROPOSE_REQUEST_MIN.
 */
online_step step_amendments;

#endif
