/*
 * decision.h: the rules by which a copy of the server stops, counts, or is merged with another
 * (docs/spec/server-copies.md, "The rules").
 *
 * The callers collect the evidence and carry out the decision. tests/model/copies.pml checks the
 * rules, and tests/unit/server/test_supervisor_copies.c compares this function with that model.
 */
#ifndef KALPIS_COPIES_DECISION_H
#define KALPIS_COPIES_DECISION_H

#include <stdbool.h>
#include <stdint.h>

/* How far an election has come in one copy. */
enum decision_stage {
	DECISION_MISSING,
	DECISION_OPEN,       /* the chain has no `end` */
	DECISION_HELD,       /* it has one, and the count has been held ever since */
	DECISION_RELEASED,   /* a trustee may have made a share, or the election was cancelled */
	DECISION_UNSEEN,     /* a backup has `end`, and its copy may have counted afterwards */
	DECISION_COUNTED,    /* the chain has a share or a mix step */
	DECISION_OVER,       /* the result or the cancellation was announced */
	DECISION_DELETED     /* the member list is gone */
};

/* What the backup's destination has shown since the server started. */
enum decision_destination {
	DECISION_NOTHING_NEWER, /* or there is none */
	DECISION_SILENT,
	DECISION_NEWER /* it has a mark that this copy does not know */
};

/* Whether another copy answers at the public address, and how its last mark compares. */
enum decision_rival { DECISION_NO_RIVAL, DECISION_RIVAL_BEHIND, DECISION_RIVAL_NOT_BEHIND };

/* The operator can approve a count beside another copy, and refuse any. */
enum decision_answer { DECISION_NO_ANSWER, DECISION_APPROVED, DECISION_REFUSED };

struct decision_copy {
	enum decision_stage stage;
	uint64_t ballots;   /* those that the other copy lacks */
	uint64_t at_risk;   /* those of them that a merge would drop if it kept the other state */
};

/* A caller leaves zero what does not concern the part of the decision that it uses. */
struct decision_evidence {
	struct decision_copy own, other;
	enum decision_destination destination;
	enum decision_rival rival;
	bool has_gap;    /* an open one that holds the count (election/backup/gaps.h) */
	bool has_waited; /* the count has waited for a day */
	enum decision_answer answer;
	bool is_same_end;
	int precedence;        /* > 0: `other` is sounder, or the operator's choice; < 0: `own` */
	int later_order;       /* > 0: `other` has the later order; < 0: `own` */
	bool prefers_other;    /* if nothing else differs */
	uint64_t losses;       /* what a recovery would give up */
	bool has_moved;        /* this copy stopped for a move, so another may have run since */
	bool has_consent;
};

struct decision {
	bool must_stop;
	bool may_count;      /* otherwise the operator is asked */
	bool may_choose;     /* a merge could keep either state */
	bool takes_other;    /* a merge keeps the other copy's state */
	bool forgets_end;    /* the state that it gives up has an `end` that was never counted */
	bool blocks_count;   /* that state may have been counted, so the kept one must not be */
	bool may_recover;
};

struct decision decision_take(const struct decision_evidence *e);

#endif
