/*
 * copies.pml: do the decisions in copies.h keep the six rules of docs/spec/server-copies.md?
 *
 * One election with one or two ballots runs on a server that has at most one accident: a reboot, a
 * rollback to any earlier state, or its loss. A lost server is restored on a second machine, and
 * may return. The backup's destination is separate, on the same disk, absent, changed after the
 * snapshot, or empty after the rollback; a destination that went back further than the disk acts
 * like an empty one. For each machine it may be silent or full at any time, and the public address
 * may lead to either machine.
 *
 * Assumptions:
 *
 * - The operator may stay silent, but answers truly. They run `recover` only while the other
 *   machine is off for good, and they overrule only a copy that has not released its count.
 * - If the finish time passes in a gap, or a recovery keeps a held `end`, the trustees ask whether
 *   the votes have been counted (server-backup.md, "One count only"), and get a true answer.
 * - A restored server leaves its mark at the destination before it takes a ballot.
 * - A lost server returns only if its count had not been released.
 * - The clock is right. For a snapshot with its memory, setting the clock takes the boot's place.
 *
 * promise.pml has moves and orders. Nominations, meetings and partners are left out. RULE selects
 * one rule's assertions. OLD selects the decisions of release 0.7.0.
 */
#define M_IF(condition, a, b) ((condition) -> (a) : (b))
#include "copies.h"

#ifdef OLD
#undef M_IS_AS_OPEN
#undef M_MAY_RECOVER
#undef M_GIVES_WAY
#define M_IS_AS_OPEN(stage) false
#define M_MAY_RECOVER(e) true
#define M_GIVES_WAY(e) true
#endif

#ifndef BALLOTS
#define BALLOTS 2
#endif
#ifdef RULE
#define CHECK(rule, fact) assert(RULE != rule || (fact))
#else
#define CHECK(rule, fact) assert(fact)
#endif

mtype = { SEPARATE, SAME_DISK, ABSENT, CHANGED, EMPTY, OFF, RUNNING, STOPPED, WORKS, SILENT, FULL,
          REBOOT, ROLLBACK, LOSS };

typedef Disk {
	byte ballots;          /* a set */
	byte stage = M_OPEN;
	short knows = 1;       /* the set of marks; mark 0 stands for none */
	byte mark;             /* the last one that a destination accepted */
	bit place;             /* the destination that this disk reaches */
	bool is_restarted, is_stated, is_guarded, is_blocked;
	bool has_gap;          /* an open one */
	bool is_allowed;       /* the operator has let the count go ahead without an answer */
	bool has_waited;
	byte answer
}
typedef Place { byte mark, ballots; byte stage = M_OPEN; bool has_next, is_stated }
typedef Side { byte stage, ballots, at_risk }
typedef Evidence {
	Side own, other;
	byte destination, rival, answer, losses;
	short precedence, later_order;
	bool has_gap, has_waited, is_same_end, prefers_other, has_moved, has_consent
}

#define SNAPSHOT 2
Disk disk[3];              /* of the two machines, and the snapshot */
Place place[3];            /* the first destination, another, and the first as in the snapshot */
mtype kind, accident;
mtype power[2] = OFF;
bool has_reached[2], has_snapshot, is_closed, has_returned, was_settled;
byte receipts, saved;      /* the ballots cast, and those that reached a separate destination */
byte marks;
byte tally;                /* 1 + the ballots that were counted */

/* These are used only within one step, which resets them. */
Evidence e;
byte both, lead, kept, left, from;
bool takes_other;

#define self _pid
#define OWN disk[self]
#define RIVAL disk[1 - self]
#define THERE place[OWN.place]
#define SIZE(set) (((set) & 1) + ((set) >> 1))
#define KNOWS(mark) (OWN.knows >> (mark) & 1)
#define IS_STALE(i) (accident == ROLLBACK && !was_settled || accident == LOSS && i == 0)

inline copy_disk(to, source)
{
	disk[to].ballots = disk[source].ballots;
	disk[to].stage = disk[source].stage;
	disk[to].knows = disk[source].knows;
	disk[to].mark = disk[source].mark;
	disk[to].place = disk[source].place;
	disk[to].is_stated = disk[source].is_stated;
	disk[to].answer = disk[source].answer
}

inline copy_place(to, source)
{
	place[to].mark = place[source].mark;
	place[to].ballots = place[source].ballots;
	place[to].stage = place[source].stage;
	place[to].is_stated = place[source].is_stated
}

/* The trustees' guard of the assumptions. */
inline guard(i)
{
	disk[i].is_guarded = disk[i].is_guarded || is_closed && disk[i].stage == M_OPEN
}

inline boot(i, has_break)
{
	power[i] = RUNNING;
	has_reached[i] = false;
	disk[i].is_restarted = true;
	disk[i].has_gap = has_break && disk[i].stage <= M_HELD;
	guard(i)
}

inline write_mark(i)
{
	marks++;
	assert(marks < 15);
	place[disk[i].place].mark = marks;
	disk[i].mark = marks;
	disk[i].knows = disk[i].knows | 1 << marks;
	disk[i].is_restarted = false
}

inline begin_evidence()
{
	e.own.stage = OWN.stage;
	e.answer = OWN.answer;
	e.has_gap = OWN.has_gap && !OWN.is_allowed;
	e.has_waited = OWN.has_waited
}

inline end_evidence()
{
	e.own.stage = 0; e.other.stage = 0; e.own.ballots = 0; e.other.ballots = 0;
	e.destination = 0; e.rival = 0; e.answer = 0; e.losses = 0; e.has_gap = false;
	e.has_waited = false;
	e.is_same_end = false; e.prefers_other = false; e.has_consent = false;
	both = 0; lead = 0; kept = 0; left = 0; from = 0; takes_other = false
}

inline ask_address()
{
	e.other.stage = RIVAL.stage;
	e.own.ballots = SIZE(OWN.ballots & ~RIVAL.ballots);
	e.other.ballots = SIZE(RIVAL.ballots & ~OWN.ballots);
	e.rival = (RIVAL.mark < OWN.mark -> M_BEHIND : M_NOT_BEHIND);
	/* The replacement stops exactly if the lost server has a ballot that it lacks. */
	CHECK(5, self == 0 || OWN.stage > M_HELD || M_MUST_STOP(e) == (e.other.ballots > 0));
	CHECK(5, RIVAL.stage <= M_HELD || M_MUST_STOP(e))
}

inline ask_destination(link)
{
	has_reached[self] = has_reached[self] || link != SILENT;
	if
	:: kind == ABSENT || link == SILENT || !KNOWS(THERE.mark) -> skip
	:: else ->
		if
		:: link == WORKS && (OWN.is_restarted || THERE.mark != OWN.mark ||
		                     THERE.ballots != OWN.ballots || THERE.stage != OWN.stage) ->
			write_mark(self);
			THERE.ballots = OWN.ballots;
			THERE.stage = OWN.stage;
			THERE.is_stated = OWN.is_stated;
			saved = saved | (kind == SAME_DISK -> 0 : OWN.ballots)
		:: else
		fi
	fi;
	e.destination =
		(kind == ABSENT -> M_NOTHING_NEWER :
		(link != SILENT && !KNOWS(THERE.mark) -> M_NEWER :
		(has_reached[self] -> M_NOTHING_NEWER : M_SILENT)))
}

/* One check of the supervisor. The address leads to the other machine, or to this one. */
inline check(link, meets_rival)
{
	begin_evidence();
	if
	:: meets_rival -> ask_address()
	:: else
	fi;
	if
	:: !M_MUST_STOP(e) -> ask_destination(link)
	:: else
	fi;
	/* A healthy server never stops. It waits only after a gap, and then for a day if it reaches its
	 * backups. */
	CHECK(4, IS_STALE(self) || accident == LOSS || was_settled || !M_MUST_STOP(e) &&
	         (accident != 0 && (!e.has_waited || link == SILENT) || M_MAY_COUNT(e)));
	if
	:: M_MUST_STOP(e) ->
		printf("machine %d stops\n", self);
		power[self] = STOPPED
	:: OWN.stage == M_HELD && M_MAY_COUNT(e) ->
		printf("machine %d releases the count\n", self);
		OWN.stage = M_RELEASED;
		OWN.is_stated = OWN.is_stated || OWN.has_gap;
		CHECK(4, OWN.is_stated || receipts == OWN.ballots || was_settled)
	:: else
	fi;
	end_evidence()
}

inline settle(states_loss)
{
	OWN.has_gap = false;
	OWN.is_allowed = false;
	OWN.has_waited = false;
	OWN.answer = M_NO_ANSWER;
	OWN.is_stated = OWN.is_stated || states_loss;
	OWN.is_guarded = OWN.is_guarded || states_loss && OWN.stage == M_HELD;
	was_settled = true;
	guard(self)
}

inline resume(states_loss)
{
	OWN.knows = (1 << (marks + 1)) - 1;   /* a new epoch */
	power[self] = RUNNING;
	settle(states_loss)
}

inline recover(consents, other_first)
{
	from = (THERE.has_next -> 1 : OWN.place);
	begin_evidence();
	e.other.stage = (place[from].stage == M_OPEN || place[from].stage == M_COUNTED ->
	                 place[from].stage : M_UNSEEN);
	e.own.ballots = SIZE(OWN.ballots & ~place[from].ballots);
	e.other.ballots = SIZE(place[from].ballots & ~OWN.ballots);
	e.is_same_end = OWN.stage > M_OPEN && e.other.stage > M_OPEN &&
	                OWN.ballots == place[from].ballots;
	e.prefers_other = other_first;
	e.has_consent = consents;
	takes_other = M_TAKES_OTHER(e);
	kept = (takes_other -> e.other.stage : e.own.stage);
	left = (takes_other -> e.own.stage : e.other.stage);
	lead = (takes_other -> OWN.ballots & ~place[from].ballots : place[from].ballots & ~OWN.ballots);
	e.losses = (is_closed -> SIZE(lead) : 0);
	both = OWN.ballots | place[from].ballots;
	if
	:: M_MAY_RECOVER(e) ->
		printf("machine %d recovers, and drops %d ballots\n", self, e.losses);
		/* An end that was never counted costs no ballot, and no other gives way to it. */
		CHECK(1, kept != M_HELD || left > M_HELD || e.losses == 0 ||
		         e.own.ballots > 0 && e.other.ballots > 0);
		CHECK(1, left <= M_HELD || kept > M_HELD || e.is_same_end);
		OWN.is_blocked = M_BLOCKS_COUNT(e, kept, left) ||
		                 left > M_OPEN && kept == M_OPEN && !M_FORGETS_END(e, left);
		CHECK(6, !OWN.is_blocked || left > M_HELD);
		OWN.ballots = (takes_other -> place[from].ballots : OWN.ballots) | (is_closed -> 0 : lead);
		OWN.stage = (takes_other && kept == M_UNSEEN -> M_RELEASED : kept);
		OWN.is_stated = (takes_other -> place[from].is_stated : OWN.is_stated);
		OWN.place = from;
		CHECK(2, OWN.ballots == both || consents && SIZE(both & ~OWN.ballots) == e.losses);
		resume((e.other.stage == M_OPEN || e.losses > 0))
	:: else
	fi;
	CHECK(6, !consents || power[self] == RUNNING);
	end_evidence()
}

#define MAY_CHECK (power[self] == RUNNING)
#define MAY_MEET (power[0] == RUNNING && power[1] == RUNNING)
#define IS_ALONE (power[1 - self] == OFF && (self == 0 || has_returned))
#define MAY_RECOVER (power[self] == STOPPED && IS_ALONE)

active [2] proctype machine()
{
end:	do
	:: d_step { power[self] == RUNNING && !is_closed && SIZE(receipts) < BALLOTS ->
		printf("machine %d takes a ballot\n", self);
		OWN.ballots = OWN.ballots | receipts + 1;
		receipts = 2 * receipts + 1 }
	:: d_step { power[self] == RUNNING && is_closed && OWN.stage == M_OPEN ->
		printf("machine %d ends voting\n", self);
		OWN.stage = M_HELD }
	:: d_step { power[self] == RUNNING && OWN.stage == M_RELEASED && !OWN.is_blocked &&
	            (!OWN.is_guarded || tally == 0 || tally == 1 + OWN.ballots) ->
		printf("machine %d counts\n", self);
		CHECK(1, tally == 0 || tally == 1 + OWN.ballots);
		CHECK(3, OWN.is_stated || (saved & ~OWN.ballots) == 0);
		tally = 1 + OWN.ballots;
		OWN.stage = M_COUNTED }
	:: d_step { MAY_CHECK -> check(WORKS, false) }
	:: d_step { MAY_CHECK -> check(SILENT, false) }
	:: d_step { MAY_CHECK -> check(FULL, false) }
	:: d_step { MAY_MEET -> check(WORKS, true) }
	:: d_step { MAY_MEET -> check(SILENT, true) }

	/* The operator. */
	:: d_step { MAY_CHECK && OWN.stage == M_HELD && OWN.has_gap -> OWN.has_waited = true }
	:: d_step { MAY_CHECK && OWN.stage <= M_HELD && OWN.has_gap && !IS_STALE(self) ->
		OWN.has_gap = false }
	:: d_step { MAY_CHECK && OWN.stage <= M_HELD && OWN.has_gap && accident == ROLLBACK ->
		OWN.is_allowed = true }
	:: d_step { MAY_CHECK && OWN.stage <= M_HELD && (OWN.has_gap || MAY_MEET) ->
		OWN.answer = (IS_STALE(self) -> M_REFUSED : M_APPROVED) }
	:: d_step { MAY_CHECK && accident == ROLLBACK && !was_settled ->
		printf("machine %d is declared to be rolled back\n", self);
		settle(true) }
	:: d_step { MAY_RECOVER -> recover(false, false) }
	:: d_step { MAY_RECOVER -> recover(false, true) }
	:: d_step { MAY_RECOVER -> recover(true, false) }
	:: d_step { MAY_RECOVER -> recover(true, true) }
	:: d_step { power[self] == STOPPED && IS_ALONE && tally == 0 && RIVAL.stage <= M_HELD ->
		printf("machine %d is overruled\n", self);
		resume(true) }
	:: d_step { has_returned && power[self] != OFF && power[1 - self] != OFF -> power[self] = OFF }
	od
}

inline roll_back()
{
	printf("machine 0 is rolled back\n");
	accident = ROLLBACK;
	copy_disk(0, SNAPSHOT);
	if
	:: kind == SAME_DISK -> copy_place(0, SNAPSHOT)
	:: kind == EMPTY -> disk[0].place = 1
	:: else
	fi;
	boot(0, true)
}

#define IS_WELL (accident == 0)

init
{
	atomic {
		if
		:: kind = SEPARATE
		:: kind = SAME_DISK
		:: kind = ABSENT
		:: kind = CHANGED
		:: kind = EMPTY
		fi;
		write_mark(0);
		has_reached[0] = true;
		power[0] = RUNNING
	}
end:	do
	:: is_closed = true
	:: d_step { IS_WELL && !has_snapshot ->
		has_snapshot = true;
		copy_disk(SNAPSHOT, 0);
		copy_place(SNAPSHOT, 0) }
	:: d_step { IS_WELL && has_snapshot && kind == CHANGED && disk[0].place == 0 ->
		write_mark(0);   /* the last mark at the former destination */
		place[0].has_next = true;
		disk[0].place = 1;
		copy_place(1, 0) }
	:: d_step { accident == ROLLBACK && kind == EMPTY && disk[0].place == 1 -> disk[0].place = 0 }
	:: d_step { IS_WELL && has_snapshot -> roll_back() }
	:: d_step { IS_WELL && !has_snapshot -> accident = REBOOT; boot(0, false) }
	:: d_step { IS_WELL && !has_snapshot -> accident = REBOOT; boot(0, true) }
	:: d_step { IS_WELL && !has_snapshot && kind == SEPARATE ->
		printf("machine 0 is lost, and restored as machine 1\n");
		accident = LOSS;
		power[0] = OFF;
		disk[1].ballots = place[0].ballots;
		disk[1].stage = (place[0].stage == M_OPEN -> M_OPEN : M_RELEASED);
		disk[1].knows = disk[0].knows;
		disk[1].is_stated = true;
		boot(1, false);
		write_mark(1) }
	:: d_step { accident == LOSS && !has_returned && disk[0].stage <= M_HELD ->
		printf("machine 0 returns\n");
		has_returned = true;
		boot(0, true) }
	od
}
