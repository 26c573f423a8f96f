/*
 * next_ballot.h: derives the ballot of a further vote from the vote before it (hall.md 5.4).
 *
 * Invariant: only the title, the times, the questions and the styles differ from that vote's.
 */
#ifndef KALPIS_MEMBER_NEXT_BALLOT_H
#define KALPIS_MEMBER_NEXT_BALLOT_H

#include "common/audit/run_off.h"
#include "common/define/refusal.h"
#include "common/desk/people.h"

/* How the organiser departs from the usual run-off (run-off.md 1.2). It starts zeroed. */
struct next_changes {
	bool is_swapped[LIMIT_CONTESTS][LIMIT_OPTIONS]; /* dropped, or else added */
	/* Most votes instead of a majority; otherwise more than half of the votes. */
	bool has_other_majority[LIMIT_CONTESTS];
};

/* Does this contest need a run-off that can be filled in?  Motions, budgets, lists and categories
 * get none, nor does a tie that a lot can still settle by the signed rules.  `changes` may be NULL
 * here and below. */
bool next_ballot_find_run_off(struct run_off *out, const struct result_contest *c,
                              const struct next_changes *changes);
bool next_ballot_has_any_run_off(const struct result *r);
/* Names the run-off's candidates who have won another post, and the posts that it leaves open. */
void next_ballot_warn_of_posts(const struct result *r);
/* Says what the run-off would decide, with those warnings. */
void next_ballot_print_run_off(const struct result *r, const struct next_changes *changes);
/* Reads and prints the changes that a draft of r's run-off states. */
void next_ballot_read_changes(struct next_changes *out, const struct result *r,
                              const struct manifest *draft);
void next_ballot_print_changes(const struct manifest *draft);
/* If the result is in doubt, says why, and asks whether to go on.  ST_AGAIN: the user will not. */
MUST_USE enum status next_ballot_accept_doubts(const struct election *e, struct fault *fault);

/* Each makes the manifest of a draft with this number, which follows `last`, and which the caller
 * frees.  A run-off depends only on its arguments, so that every trustee can derive it too. */
MUST_USE enum status next_ballot_run_off(struct manifest **out, struct refusal *why,
                                         const struct result *r, const struct manifest *last,
                                         const struct next_changes *changes, uint32_t draft);
/* The same questions as `last`, which was cancelled, without its times. */
MUST_USE enum status next_ballot_repeat(struct manifest **out, struct refusal *why,
                                        const struct manifest *last, uint32_t draft);
/* The title, times and questions of `asked`.  If that has one style, all of `first`'s get it. */
MUST_USE enum status next_ballot_other(struct manifest **out, struct refusal *why,
                                       const struct manifest *first, const struct manifest *last,
                                       const struct manifest *asked, uint32_t draft);

/* For a run-off that is an election of its own: writes a list of people (people.h) with the same
 * people, and the run-off as its definition.  The caller frees *out. */
MUST_USE enum status next_ballot_write_people(char **out, size_t *len, const struct people *people,
                                              const struct result *r);

#endif
