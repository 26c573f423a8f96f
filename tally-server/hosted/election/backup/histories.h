/*
 * histories.h: compares two histories of one election, of which only one is kept
 * (docs/spec/server-copies.md §4).
 */
#ifndef KALPIS_HOST_BACKUP_HISTORIES_H
#define KALPIS_HOST_BACKUP_HISTORIES_H

#include "tally-server/hosted/election/backup/chains.h"

/* What one chain has and another lacks. Times are those of the last such block, or 0. */
struct histories_lead {
	uint64_t card_change_min, order_min;   /* order: an extension or a notice */
	uint64_t first_min;                    /* of the first transaction of any kind */
	uint64_t first_decision_min;           /* of the first decline or lot */
	uint64_t ballots, decisions;
	uint64_t changes;                      /* to the roll or a card, and orders */
	uint64_t replayed;                     /* the transactions that replay_run would submit */
	bool has_count;                        /* a decryption share or a mix step */
};

MUST_USE enum status histories_lead(struct histories_lead *out, const struct chains_copy *chain,
                                    const struct chains_copy *other, struct fault *fault);

/* The ballots that `other` has and `kept` lacks. */
struct histories_ballots {
	uint64_t doubles;    /* the member has another ballot in `kept` */
	uint64_t invalid;    /* the code had been cancelled in `kept` by then */
	uint64_t lost;       /* all the others */
	uint64_t savable;    /* those of the lost ones that `kept` would still accept */
	bool is_too_late;    /* `kept` has opened, and accepts no more ballots */
};

/* Classifies them, and writes HISTORIES_DOUBLES in `work` if there are any. With `saves`, it also
 * writes the savable ones to REPLAY_BALLOTS. */
MUST_USE enum status histories_compare(struct histories_ballots *out, const struct dir *work,
                                       const struct chains_copy *kept,
                                       const struct chains_copy *other, bool saves,
                                       struct fault *fault);
/* Writes HISTORIES_ORDERS in `work`, if `other` has orders that `kept` lacks. */
MUST_USE enum status histories_list_orders(const struct dir *work, const struct chains_copy *kept,
                                           const struct dir *other_work,
                                           const struct chains_copy *other, struct fault *fault);

#endif
