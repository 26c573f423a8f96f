/*
 * ballot_numbers.h: the numbers of cast ballots that the live page shows, read once each from the
 * monitor's copy of the chain.
 *
 * Invariant: they are sorted.
 */
#ifndef KALPIS_FOLLOW_BALLOT_NUMBERS_H
#define KALPIS_FOLLOW_BALLOT_NUMBERS_H

#include "common/ballot/ballot.h"
#include "voter-client/observer/follow/copy.h"

/* It starts zeroed. */
struct ballot_numbers {
	uint8_t (*number)[BALLOT_PREFIX_BYTES]; /* owned */
	size_t count;
	bool is_full;  /* there are more than a page can embed */
	uint64_t leaf; /* index of the next transaction to read */
};

/* Adds the copy's further ballots. The copy must not be in the middle of a batch. */
MUST_USE enum status ballot_numbers_read(struct ballot_numbers *n, const struct copy *c);
void ballot_numbers_free(struct ballot_numbers *n);

#endif
