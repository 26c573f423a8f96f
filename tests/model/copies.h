/*
 * copies.h: the decisions about a copy of the server (docs/spec/server-copies.md, "The rules").
 *
 * copies.pml and promise.pml take their decisions from here, and
 * tests/unit/server/test_supervisor_copies.c compares the product with them. Both languages read
 * this file, so it has only macros. They take a structure like decision_evidence, and the constants
 * have the values of decision.h.
 */
#ifndef KALPIS_TESTS_MODEL_COPIES_H
#define KALPIS_TESTS_MODEL_COPIES_H

#define M_OPEN     1
#define M_HELD     2
#define M_RELEASED 3
#define M_UNSEEN   4
#define M_COUNTED  5
#define M_OVER     6

#define M_NOTHING_NEWER 0
#define M_SILENT 1
#define M_NEWER 2

#define M_NO_RIVAL   0
#define M_BEHIND     1
#define M_NOT_BEHIND 2

#define M_NO_ANSWER 0
#define M_APPROVED 1
#define M_REFUSED 2

#ifndef M_IF
#define M_IF(condition, a, b) ((condition) ? (a) : (b))
#endif

/* NOLINTBEGIN(bugprone-macro-parentheses): Promela allows none around a structure's name. */

/* Rule 1. */
#define M_IS_AS_OPEN(stage) ((stage) == M_HELD)
#define M_RANK(e, stage) M_IF(e.is_same_end && (stage) < M_COUNTED, M_RELEASED, \
                              M_IF(M_IS_AS_OPEN(stage), M_OPEN, stage))
#define M_BALLOTS_DECIDE(e) (e.own.ballots != e.other.ballots && \
	(e.own.stage > M_OPEN || e.other.stage > M_OPEN || e.own.ballots == 0 || e.other.ballots == 0))
#define M_BY_ORDERS(e) M_IF(e.later_order != 0, e.later_order > 0, \
	M_IF(M_BALLOTS_DECIDE(e), e.other.ballots > e.own.ballots, e.prefers_other))
#define M_BY_RISK(e) \
	M_IF(e.own.at_risk != e.other.at_risk, e.other.at_risk > e.own.at_risk, M_BY_ORDERS(e))
#define M_MAY_CHOOSE(e) (M_RANK(e, e.other.stage) == M_RANK(e, e.own.stage) && e.precedence == 0)
#define M_TAKES_OTHER(e) (M_RANK(e, e.other.stage) > M_RANK(e, e.own.stage) || \
	(M_RANK(e, e.other.stage) == M_RANK(e, e.own.stage) && \
	 (e.precedence > 0 || (e.precedence == 0 && M_BY_RISK(e)))))
#define M_FORGETS_END(e, left) (!e.is_same_end && (left) == M_HELD)
#define M_BLOCKS_COUNT(e, kept, left) (!e.is_same_end && (left) >= M_UNSEEN && (kept) < M_OVER)

/* Rules 2 and 6. */
#define M_MAY_RECOVER(e) (e.has_consent || (e.losses == 0 && !e.has_moved))

/* Rules 4 and 5. */
#define M_WAITS(e) (e.has_gap && (!e.has_waited || e.destination == M_SILENT))
#define M_MAY_COUNT(e) \
	(!M_MUST_STOP(e) && e.answer != M_REFUSED && !M_WAITS(e) && \
	 (e.rival == M_NO_RIVAL || e.answer == M_APPROVED))

/* Rule 5. */
#define M_LACKS(e) (e.other.ballots > 0 || (e.own.ballots == 0 && e.rival == M_NOT_BEHIND))
#define M_GIVES_WAY(e) (e.other.stage > M_HELD || (e.own.stage <= M_HELD && M_LACKS(e)))
#define M_MUST_STOP(e) (e.destination == M_NEWER || (e.rival != M_NO_RIVAL && M_GIVES_WAY(e)))

/* NOLINTEND(bugprone-macro-parentheses) */

#endif
