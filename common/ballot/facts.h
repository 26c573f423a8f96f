/*
 * facts.h: extracts the identifying fields of a transaction (id, tracker, credential) without
 * verifying it.  For code that stores, sorts or looks up transactions of any type.
 */
#ifndef KALPIS_BALLOT_FACTS_H
#define KALPIS_BALLOT_FACTS_H

#include "common/ballot/ballot.h"
#include "common/define/roll.h"

struct facts {
	struct tx tx;                 /* points into the encoded transaction */
	uint8_t id[TX_ID_BYTES];
	bool has_tracker;             /* true for a cast or audited ballot */
	uint8_t tracker[BALLOT_TRACKER_BYTES];
	const uint8_t *credential;    /* a cast ballot's credential (borrowed); otherwise NULL */
	const uint8_t *replaced;      /* tracker of the ballot that it replaces (borrowed), or NULL */
	struct ballot ballot;         /* a cast ballot, decoded; points into the transaction */
};

/* Extracts the fields of a decoded transaction.  Can fail with ST_FORMAT, ST_LIMIT or ST_STYLE. */
MUST_USE enum status facts_read(struct facts *out, const struct manifest *m, const struct tx *tx);
/* Decodes a transaction received from a peer, and extracts its fields.  Also fails with ST_PHASE
 * for a genesis transaction, which is never sent over the network. */
MUST_USE enum status facts_of(struct facts *out, const struct manifest *m, const uint8_t *wire,
                              size_t wire_len);
/* Like facts_read, for a cast ballot that was decoded as b from `wire`, a copy of tx's bytes. */
void facts_of_ballot(struct facts *out, const struct tx *tx, const struct ballot *b,
                     const uint8_t *wire);
/* Makes a ballot that points into `from` point into `to`, a copy of the same bytes. */
void facts_move_ballot(struct ballot *b, const uint8_t *to, const uint8_t *from);
/* Copies f to *out, and its transaction's bytes to wire, which must be large enough.  *out then
 * points into wire. */
void facts_copy(struct facts *out, uint8_t *wire, const struct facts *f);
/* Returns the roll index of a ballot's credential.  Returns ROLL_NONE if f is not a cast ballot,
 * the credential is not on the roll, or there is no roll. */
uint32_t facts_voter(const struct facts *f, const struct roll *roll);

#endif
