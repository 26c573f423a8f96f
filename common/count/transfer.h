/*
 * transfer.h: what the rules that count in rounds share: the trace, elections and tie-breaks.
 *
 * Invariant: in each round, the options' votes, the exhausted votes and those set aside add up to
 * the ballots in the count.
 */
#ifndef KALPIS_COUNT_TRANSFER_H
#define KALPIS_COUNT_TRANSFER_H

#include "common/count/count.h"

struct transfer {
	struct count *out;
	const struct count_input *in;
	struct count_round now;      /* the round that is being counted; it starts as the last one */
	uint64_t continuing;         /* the set that is not withdrawn, elected or eliminated */
	unsigned int seats;          /* still open, including the reserved ones */
	uint64_t reopen;             /* in format 7, the set of the option to re-open nominations */
	bool needs_approval;         /* ranked.md 8.5 applies */
};

/* Gives each pile to its first continuing option, with no value yet. `one` is one vote. */
void transfer_begin(struct transfer *t, struct count *out, const struct count_input *in,
                    uint32_t one);
/* Moves the pile to its next choice in the set, or to COUNT_NOBODY. */
void transfer_advance(struct count_pile *p, uint64_t set);
/* Returns the set of the options in `set` that have at least this many votes. */
uint64_t transfer_reaching(const struct transfer *t, uint64_t set, uint64_t votes);
/* Narrows a non-empty set to the one option with the most or the fewest votes (ranked.md 2.7). */
uint64_t transfer_pick(struct transfer *t, uint64_t set, bool is_most);
/* Returns the set of the one option to eliminate next (ranked.md 2.6, 8.2, 9.3). */
uint64_t transfer_pick_loser(struct transfer *t);
/* Must options be eliminated one at a time (ranked.md 8.2; protocol.md E5)? */
bool transfer_eliminates_singly(const struct transfer *t);
/* Returns the open seats that are not reserved for protected options (ranked.md 9.3). */
unsigned int transfer_free_seats(const struct transfer *t);
void transfer_eliminate(struct transfer *t, uint64_t set);
/* Elects the whole set, or nobody if too few seats are open. */
void transfer_elect(struct transfer *t, uint64_t set);
/* Elects the winners of the round, and sets t->seats to 0 if it is the last (ranked.md 7.2).
 * `may_transfer` is false if Meek's method has stopped moving surpluses. */
void transfer_elect_round(struct transfer *t, bool may_transfer);
/* Adds t->now to the trace. After the last round, t->seats is 0 and the places are set. */
MUST_USE enum status transfer_record(struct transfer *t);

#endif
