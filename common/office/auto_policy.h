/*
 * auto_policy.h: decides what an automatic trustee (a server that holds trustee keys) may sign or
 * decrypt (docs/spec/auto-trustee.md §2).
 *
 * Invariant: the verdict depends only on the facts that are passed in.
 */
#ifndef KALPIS_OFFICE_AUTO_POLICY_H
#define KALPIS_OFFICE_AUTO_POLICY_H

#include "common/office/auto_offer.h"
#include "common/rules/election.h"

enum auto_task { AUTO_SIGN, AUTO_CEREMONY, AUTO_APPROVE, AUTO_DECRYPT, AUTO_ERASE, AUTO_TASKS };
enum auto_answer { AUTO_YES, AUTO_WAIT, AUTO_ASK, AUTO_NEVER };
enum auto_reply { AUTO_UNANSWERED, AUTO_APPROVED, AUTO_REFUSED };

/* The policy's clauses, in the order in which they are checked.  auto_policy_clause_name returns
 * the names that the specification uses. */
enum auto_clause {
	AUTO_NO_CLAUSE,
	AUTO_HOLDERS, AUTO_FORMAT, AUTO_FRESH_KEY, AUTO_EXCLUSION, AUTO_PROPOSAL_TYPE,
	AUTO_PROPOSAL_VALID, AUTO_ONE_TALLY,
	AUTO_DUE, AUTO_CONFIRMED, AUTO_FINISH_TIME, AUTO_COSIGNED,
	AUTO_SMALL_GROUPS, AUTO_WEIGHTS, AUTO_INTERRUPTION,
	AUTO_CLAUSES
};

struct auto_facts {
	enum auto_task task;
	bool is_meeting;
	const struct manifest *m;
	const struct auto_offer *offer;   /* NULL unless partner servers share the key */
	bool has_signed_other;        /* this trustee key has signed a different manifest */

	/* From the chain; zero for AUTO_SIGN. */
	bool is_due;                  /* this trustee's step is due; AUTO_ERASE: election is over */
	unsigned int excluded;        /* the number of trustees excluded from the key ceremony */
	unsigned int confirmed;       /* trustees who have checked their secret share */
	unsigned int cosigners;       /* nodes that have cosigned `end` */
	uint32_t rare_weights;        /* voters whose weight too few others share */
	enum tx_type proposal;        /* for AUTO_APPROVE */
	bool is_proposal_valid;

	/* From this server's clock and records. */
	bool is_early;                /* by this server's clock, voting is not over yet */
	bool has_other_tally;         /* this trustee key was already used for a different tally */
	bool is_interrupted;
	enum auto_reply reply[AUTO_CLAUSES];   /* the operator's reply to each clause that asks */
};

struct auto_verdict {
	enum auto_answer answer;
	enum auto_clause clause;      /* AUTO_NO_CLAUSE with AUTO_YES */
};

struct auto_verdict auto_policy_decide(const struct auto_facts *f);

/* Returns the smallest size of a group of ballots, and the fewest voters sharing one weight,
 * that need no approval from the operator. Before there is a tally, the caller doubles it for
 * weights. */
uint32_t auto_policy_group_min(bool is_meeting);
/* Both functions return static strings. */
const char *auto_policy_clause_name(enum auto_clause clause);
const char *auto_policy_answer_name(enum auto_answer answer);

#endif
