/*
 * run_off.h: who stands in a further vote on the seats that a count left open (outcomes.md 2.5).
 *
 * This is a proposal for the officials. It changes no outcome, so the verifiers do not repeat it.
 */
#ifndef KALPIS_AUDIT_RUN_OFF_H
#define KALPIS_AUDIT_RUN_OFF_H

#include "common/audit/result.h"

struct run_off {
	uint16_t options[LIMIT_OPTIONS]; /* in ballot order */
	uint16_t len;                    /* 0 if no run-off can fill a seat */
	uint32_t seats;
	bool is_for_tie;      /* otherwise too few reached the votes needed */
	bool follows_choice;  /* otherwise the first vote had points or rankings */
	bool keeps_majority;  /* otherwise the most votes win it */
	bool keeps_min_votes; /* not after a tie, nor a minimum in points, which it does not award */
};

/* Returns the number of seats that are open because too few options reached the majority or the
 * minimum of votes. It is 0 for rankings, budgets and lists, and while there is a tie. */
uint32_t run_off_missed_seats(const struct result_contest *c);
/* Is there a decision of kind *other* on it? Its text then says what followed. */
bool run_off_has_ruling(const struct result_contest *c);
/* Returns an earlier post whose own run-off could take a candidate from this one, or MANIFEST_NONE
 * (run-off.md 4.1). */
uint16_t run_off_waits_for(const struct result_contest *c);
/* After a tie, the tied options stand. After a missed majority, the best two for each open seat do,
 * and any with as many votes. The caller must leave out a motion that was not tied. */
void run_off_find(struct run_off *out, const struct result_contest *c);

#endif
