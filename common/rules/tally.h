/*
 * tally.h: what is added up, in which groups, and what may be opened (protocol.md §8).
 *
 * While ballots arrive, cells hold the running sums of one (contest, unit): a ciphertext for each
 * of the contest's slots, the number of ballots and their weight.  At `end` the cells are merged
 * into groups: from the leaves of merge_into, a group with fewer than publish_min ballots joins
 * its parent; a root still below is withheld, unless it has no ballot at all.
 *
 * Aggregates stand in the order contest, group, slot; a slot is the blank selection where the
 * contest has one, then the options.
 *
 * Invariant: the groups of a contest are disjoint and cover every unit that carries it.
 */
#ifndef KALPIS_RULES_TALLY_H
#define KALPIS_RULES_TALLY_H

#include "common/base/limits.h"
#include "common/define/manifest.h"
#include "crypto/ceremony/threshold.h"
#include "crypto/group/elgamal.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Running sums of one contest in one unit. */
struct tally_cell {
	uint16_t contest;
	uint16_t unit;
	uint32_t ballots;
	uint32_t papers;        /* of these, entered by tellers */
	uint64_t weight;
	uint32_t first;        /* its first sum in tally_cells.sums */
};

/* All cells of an election: those (contest, unit) for which a style of the unit carries it. */
struct tally_cells {
	const struct manifest *manifest;   /* borrowed */
	struct tally_cell *cells;          /* by contest, then unit */
	size_t cells_len;
	struct ciphertext *sums;
	size_t sums_len;
};

MUST_USE enum status tally_cells_init(struct tally_cells *c, const struct manifest *m);
void tally_cells_free(struct tally_cells *c);
/* The cell of a contest for a unit; NULL when no style of that unit carries it. */
struct tally_cell *tally_cell_at(const struct tally_cells *c, uint16_t contest, uint16_t unit);

struct tally_group {
	uint16_t contest;
	uint16_t unit;          /* the unit it ended in: the one that publishes it */
	uint32_t ballots;
	uint32_t papers;        /* of these, entered by tellers */
	uint64_t weight;
	bool withheld;          /* never opened: too few, or called off */
	bool called_off;        /* format 2 */
	uint32_t first;         /* index of its first count: its aggregate, or of a mixed contest behind
	                           all aggregates (told_len); none when withheld */
};

struct tally_aggregate {
	uint16_t contest;
	uint16_t group;         /* index into groups */
	uint16_t slot;
	bool opened;            /* it has ballots, or the election is Belenios's: shares are made
	                           for it; else it counts 0 */
	uint64_t bound;         /* the largest possible count */
	struct ciphertext sum;
};

/* Which group the ballots of a unit ended in. */
struct tally_member {
	uint16_t contest;
	uint16_t unit;
	uint16_t group;         /* index into groups */
};

/* The live ballot of a voter, where contests are mixed. */
struct tally_ballot {
	uint16_t style;
	const uint8_t *ciphertexts;         /* encoded; NULL: there is none */
};

/* The tally of an ended election.  Immutable. */
struct tally {
	struct tally_member *members;       /* by contest, then unit; one for each cell */
	size_t members_len;
	struct tally_group *groups;         /* by contest, then unit */
	size_t groups_len;
	struct tally_aggregate *aggregates; /* of groups that are not withheld */
	size_t aggregates_len;
	size_t told_len;                    /* aggregates; then for each mixed contest how many ballots
	                                       are blank, and the first choices of the others */
	struct ciphertext *opened;          /* the opened aggregates in order: what is decrypted */
	struct element *alpha;              /* room for their alphas: threshold.h */
	size_t opened_len;
	bool has_lot;                       /* the last of `opened` is no aggregate, but the pair that
	                                       seeds the STV lot (ranked.md 2.8) */
	struct thdec_list *lists;           /* what is mixed (ranked.md 6.1), by contest, then list */
	size_t lists_len;
	uint8_t *pairs;                     /* of all lists */
	struct element *bases;              /* mix_bases for the longest */
	uint8_t digest[32];                 /* H("tally", every group, aggregate and list) */
};

/* The fewest ballots that members cast themselves in a published group that has both those and
 * papers; 0 if there is no such group.  Tellers can work out the total of these ballots. */
uint32_t tally_fewest_beside_papers(const struct tally *t);
/* "published", "withheld", "called off".  Static. */
const char *tally_fate_name(const struct tally_group *g);
/* called_off: bit c stands for contest c; format 2.  ballots: one for each voter of the roll, in
 * its order; NULL where no contest is mixed. */
MUST_USE enum status tally_make(struct tally **out, const struct tally_cells *c,
                                uint64_t called_off, const struct tally_ballot *ballots,
                                size_t ballots_len);
/* The same, with each contest's ballots sorted as in ranked.md 6.2 before they are cut into
 * lists.  With votes_root NULL they stay in the order of the roll. */
MUST_USE enum status tally_make_sorted(struct tally **out, const struct tally_cells *c,
                                       uint64_t called_off, const struct tally_ballot *ballots,
                                       size_t ballots_len, const uint8_t *votes_root);
void tally_free(struct tally *t);

#endif
