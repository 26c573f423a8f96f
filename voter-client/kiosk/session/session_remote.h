/*
 * session_remote.h: what a session needs to vote through a gateway (docs/spec/remote.md §7).
 *
 * Such a session has no poll workers, slips or ballot audits. The check on a second device takes
 * the audit's place: AT_OLD_SLIP asks for the check code, AT_OLD_CHECK and AT_TESTING wait for the
 * gateways, and AT_OPENED shows the ballot.
 */
#ifndef KALPIS_SESSION_SESSION_REMOTE_H
#define KALPIS_SESSION_SESSION_REMOTE_H

#include <stdbool.h>
#include <stdint.h>

/* How long a station goes on sending the unconfirmed ballot of a member who has left. */
enum { SESSION_UNCONFIRMED_MS = 30 * 60000 };

/* What the election's fingerprint was compared with. */
enum session_trust { TRUST_SERVER, TRUST_LINK, TRUST_WORDS, TRUST_TYPED };

struct session_remote {
	enum session_trust trust;
	uint32_t voters;         /* on the roll when voting opened, as the trustees signed it */
	bool is_station;         /* members use this computer one after another */
};

/* Which last screen END_REMOTE shows. */
enum session_outcome {
	OUTCOME_UNCONFIRMED, /* the ballot has no receipt yet, and is being sent again */
	OUTCOME_REFUSED,     /* the same, but every gateway refuses it */
	OUTCOME_PENDING,     /* a gateway reports an earlier ballot, which has no receipt yet */
	OUTCOME_USED,        /* an earlier ballot has a receipt */
	OUTCOME_OVERTAKEN,   /* the same, found only after this ballot was sent */
	OUTCOME_ON_PAPER,
	OUTCOME_CLOSED,
	OUTCOME_NO_ANSWER,
	OUTCOME_FALSE_DATA, /* the election public key could not be verified */
	OUTCOME_CHECK_CODE,
	OUTCOME_NO_CHECK_CODE, /* no gateway took the opening */
	OUTCOME_CHECK_FAILED,  /* the check code opened nothing */
	OUTCOME_CHECK_DIFFERS, /* it did, and the member says that these are not their choices */
	OUTCOME_COUNT
};

#endif
