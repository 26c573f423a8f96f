/*
 * view.h: result tables as they are shown on the public page and in print.  There is one table for
 * each separately counted group of ballots and each way of counting (unweighted or weighted).
 *
 * Percentages are relative to the non-blank ballots, or to the total points given.
 *
 * Invariant: a group's number of ballots is shown only if neither that number nor a difference
 * between groups singles out fewer than publish_min ballots.  If the number is hidden, percentages
 * are shown only where their base is the sum of the published counts, and so reveals nothing new.
 */
#ifndef KALPIS_AUDIT_VIEW_H
#define KALPIS_AUDIT_VIEW_H

#include "common/audit/audit.h"

struct view {
	uint16_t group;                     /* index into the tally's groups; MANIFEST_NONE for a
	                                     * total */
	const struct manifest_contest *contest;
	const uint64_t *counts;             /* contest->ciphertexts_len entries */
	bool is_weighted;                   /* each ballot counts with its voter's weight */
	bool is_told;                       /* ballots, weight and power may be shown */
	unsigned int decimals;              /* decimal places of the counts */
	uint32_t ballots;
	uint64_t weight;                    /* total weight of the voters who cast the ballots */
	uint64_t power;                     /* `weight` if is_weighted, otherwise `ballots` */
	uint64_t whole;                     /* base of the percentages; 0 if it must not be shown */
};

/* May the group's number of ballots be shown?  live is the total number of counted ballots. */
bool view_shows_size(const struct election *e, uint32_t live, uint16_t group);
/* Fills in a group's tables and returns how many there are: 1 or 2, or 0 if the group was not
 * decrypted.  live is the total number of counted ballots (struct state_summary). */
unsigned int view_make(struct view out[static 2], const struct election *e, uint32_t live,
                       uint16_t group);
/* The size of an array that holds the counts of both tables of a contest. */
enum { VIEW_COUNTS = 2 * (LIMIT_OPTIONS + 1) };
/* These add up several groups, storing the sums in counts.  Begin with one group, then add the
 * rest. */
void view_begin_total(struct view *total, uint64_t *counts, const struct view *first);
void view_add(struct view *total, uint64_t *counts, const struct view *v);
/* Computes the total weight of the voters whose ballots count. Returns false if the weight must not
 * be shown: there is no roll, fewer than publish_min people voted, or at least one but fewer than
 * publish_min did not vote. */
bool view_voted_weight(const struct election *e, uint64_t *weight);
/* Has the election ended without a published count for any contest on this counted ballot? */
bool view_is_unpublished(const struct audit *of, const struct ballot_record *ballot);
/* Lists a table's slots, most votes first and ties in ballot order. Leaves out the blank count, and
 * unnamed placeholder candidates without votes. Returns how many. */
uint16_t view_order(const struct view *v, uint16_t out[static LIMIT_OPTIONS + 1]);
/* Sets *of to the choices or points available on all non-blank ballots, and *left to those not
 * used. Returns false if the contest is ranked, voters could not leave any unused, or the numbers
 * must not be shown. */
bool view_unused(const struct view *v, uint64_t *left, uint64_t *of);
/* Returns the index of the first option's count: 1 if the blank count precedes it, otherwise 0. */
uint16_t view_first(const struct manifest_contest *c);
/* These return count / whole (or v->whole) in tenths of a percent, rounding halves up. They return
 * 0 if the divisor is 0. */
unsigned int view_permille(uint64_t count, uint64_t whole);
unsigned int view_share(const struct view *v, uint64_t count);

#endif
