/*
 * pending.h: the orders that wait for the trustees or the service, and what happens when another is
 * given meanwhile (docs/spec/api.md §5). A caller that writes holds the election's lock.
 */
#ifndef KALPIS_HOST_STATE_PENDING_H
#define KALPIS_HOST_STATE_PENDING_H

#include "tally-server/hosted/election/state/changes.h"

enum pending_kind {
	PENDING_EXTENSION = 1 << 0,      /* of voting or of typing */
	PENDING_CANCELLATION = 1 << 1,
	PENDING_NOTICE = 1 << 2,         /* a withdrawal, a correction or a declined seat */
	PENDING_LOT = 1 << 3,
	PENDING_CODE = 1 << 4,           /* a new code for one member */
	PENDING_REMOVAL = 1 << 5,        /* of one member */
	PENDING_REMINDER = 1 << 6,
	PENDING_NOTE = 1 << 7,
	PENDING_DELETION = 1 << 8
};

enum pending_outcome { PENDING_BOTH, PENDING_REPLACES, PENDING_REFUSED };

struct pending_rule {
	unsigned int first, second;      /* sets of kinds: one that waits, and one that is given */
	enum pending_outcome outcome;
	enum status refusal;
	const char *what;                /* tells the organiser; untranslated */
};

/* Returns the set of kinds that wait. Codes and removals count only for this member, from 1. */
unsigned int pending_read(const struct election_dir *dir, size_t member);
/* Returns the first rule that applies, or NULL if the orders do not affect each other. */
const struct pending_rule *pending_conflict(unsigned int waiting, enum pending_kind second);

/* The trustees approve one proposal at a time, so withdrawals, corrections, settlements of ties and
 * declined seats ("amendments") wait in the order in which they were given. */
enum { AMENDMENTS_MAX = 64 };

enum amendment_kind {
	AMENDMENT_PLAIN,      /* TX_NOTICE: a withdrawal.  TX_DECISION: the winner of a lot. */
	AMENDMENT_CORRECTION, /* a TX_NOTICE whose option may be AMEND_WHOLE */
	AMENDMENT_DECLINE,    /* a TX_DECISION: a winner declines */
	AMENDMENT_KEEP,       /* the same by a successor who keeps a later post */
	AMENDMENT_WINNER,     /* before format 10, a ruling on who won after a missed majority */
	AMENDMENT_RUN_OFF     /* a TX_DECISION: the winner of a run-off */
};

struct amendment {
	enum tx_type type;
	enum amendment_kind kind;
	uint16_t contest, option;      /* indices into the manifest */
	uint64_t asked;                /* in minutes since 1970 */
	char text[LIMIT_REPORT_TEXT + 1];
	char run_off[65];              /* its fingerprint, or "" if it was held elsewhere */
};

struct amendments {
	struct amendment at[AMENDMENTS_MAX];
	size_t count;
};

static inline bool amendment_is_lot(const struct amendment *a)
{
	return a->type == TX_DECISION && a->kind == AMENDMENT_PLAIN;
}

static inline bool amendment_names_winner(const struct amendment *a)
{
	return amendment_is_lot(a) || a->kind >= AMENDMENT_WINNER;
}

void amendments_read(struct amendments *out, const struct election_dir *dir);
MUST_USE enum status amendments_write(const struct amendments *list, const struct election_dir *dir,
                                      struct fault *fault);
bool amendments_are_pending(const struct election_dir *dir);

#endif
