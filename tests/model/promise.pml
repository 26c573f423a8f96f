/*
 * promise.pml: if a ballot with a receipt is not counted, does the result say that ballots may be
 * missing (docs/spec/server-copies.md)?
 *
 * One election with two ballots runs on one machine at a time; copies.pml has two that run at once.
 * It may be moved, and has up to two accidents: a reboot, a rollback to a snapshot, a second restore
 * of the move's backup, or a return to the old machine. Backups go to another host, to a second
 * disk that a snapshot may include, or nowhere. At any check they may be unreachable, and the mail
 * server may be down. A clock may be past the close at boot. An old disk may carry out an order, and
 * the organiser may draw a lot after the count.
 *
 * The operator may stay silent, but answers truly. restart.pml has the break that is no gap.
 *
 * Drafts are left out. RULE selects one assertion. OLD selects release 0.8.0's merges, moves, mail
 * and clock. MOVES=1 allows only the accidents of a move, and MOVES=0
 * only the others.
 */
#define M_IF(condition, a, b) ((condition) -> (a) : (b))
#include "copies.h"

#ifdef OLD
#undef M_BY_RISK
#undef M_MAY_RECOVER
#define M_BY_RISK(e) M_BY_ORDERS(e)
#define M_MAY_RECOVER(e) (e.has_consent || e.losses == 0)
#define IS_NEW false
#else
#define IS_NEW true
#endif

#ifndef ACCIDENTS
#define ACCIDENTS 2
#endif
#ifndef MOVES
#define MOVES 2
#endif
#ifndef RULE
#define RULE 0
#endif
#define CHECK(rule, fact) assert(RULE != 0 && RULE != rule || (fact))

#define PROMISE  1
#define BALLOTS  2   /* `recover` recommends the state that drops fewer */
#define MAIL     3   /* a question reaches the operator once the mail server works */
#define CLOCK    4   /* voting does not end early */
#define DECISION 5   /* a recovery drops no lot in silence */

mtype = { HOST, SECOND_DISK, ABSENT, RUNNING, STOPPED, MOVED_AWAY };

/* What a backup has too. */
typedef Copy {
	byte ballots;          /* a set */
	byte stage = M_OPEN;
	byte lot;              /* 0: none */
	byte mark;             /* the last one that the destination accepted */
	bool has_gap;          /* an open one */
	bool is_stated
}
typedef Side { byte stage, ballots, at_risk }
typedef Evidence {
	Side own, other;
	byte destination, rival, answer, losses;
	short precedence, later_order;
	bool has_gap, has_waited, is_same_end, prefers_other, has_moved, has_consent
}

#define DISK     0
#define BACKUP   1
#define SAVED    2   /* a snapshot of the disk, or the last backup of a move */
#define SAVED_TO 3   /* the second disk at that time */
Copy at[4];
mtype kind, power;
bool has_snapshot, has_moved, is_closed, is_clock_ahead, has_reached, has_order;
bool is_asked, is_told, is_allowed, has_waited;
byte answer, accidents;
bool is_forked;              /* the destination has a mark that this disk does not know */
byte receipts;
bool has_hidden_loss;        /* the operator knows of an accident that the server does not */
byte announced;              /* the last lot that members were told of */

Evidence e;                  /* this and the next are used only within one step */
bool takes_other;

#define OWN at[DISK]
#define THERE at[BACKUP]
#define SIZE(set) (((set) & 1) + ((set) >> 1))

inline copy(to, from)
{
	at[to].ballots = at[from].ballots;
	at[to].stage = at[from].stage;
	at[to].lot = at[from].lot;
	at[to].mark = at[from].mark;
	at[to].has_gap = at[from].has_gap;
	at[to].is_stated = at[from].is_stated
}

inline end_evidence()
{
	e.own.stage = 0; e.other.stage = 0; e.own.ballots = 0; e.other.ballots = 0;
	e.own.at_risk = 0; e.other.at_risk = 0; e.destination = 0; e.answer = 0; e.losses = 0;
	e.later_order = 0; e.has_gap = false; e.has_waited = false; e.has_moved = false;
	e.has_consent = false;
	takes_other = false
}

inline withdraw_question()
{
	is_asked = false;
	is_told = false;
	is_allowed = false;
	has_waited = false;
	answer = M_NO_ANSWER
}

inline boot(after_gap)
{
	power = RUNNING;
	has_reached = false;
	OWN.has_gap = OWN.has_gap || after_gap && OWN.stage <= M_HELD;
	withdraw_question()
}

/* The disk is replaced by SAVED. Only the destination's latest mark is told from the others. */
inline go_back()
{
	accidents++;
	has_hidden_loss = true;
	has_order = false;
	copy(DISK, SAVED);
	is_forked = kind != ABSENT && THERE.mark != OWN.mark
}

inline upload()
{
	OWN.mark = (OWN.mark == at[SAVED].mark -> at[SAVED].mark + 1 : OWN.mark);
	copy(BACKUP, DISK)
}

/* The loss is announced, and the operator has nothing left to tell. */
inline state_loss()
{
	OWN.is_stated = OWN.is_stated || OWN.stage <= M_HELD;
	OWN.has_gap = false;
	has_hidden_loss = false;
	power = RUNNING;
	withdraw_question()
}

inline check(reaches_backups, reaches_mail)
{
	has_reached = has_reached || reaches_backups;
	if
	:: kind != ABSENT && reaches_backups && !is_forked -> upload()
	:: else
	fi;
	e.destination =
		(kind == ABSENT -> M_NOTHING_NEWER :
		(reaches_backups && is_forked -> M_NEWER :
		(has_reached -> M_NOTHING_NEWER : M_SILENT)));
	e.answer = answer;
	e.has_gap = OWN.has_gap && !is_allowed;
	e.has_waited = has_waited;
	if
	:: M_MUST_STOP(e) -> power = STOPPED
	:: else ->
		if
		:: OWN.stage > M_HELD
		:: OWN.stage <= M_HELD && !M_MAY_COUNT(e) && (OWN.stage == M_HELD || OWN.has_gap) ->
			is_told = is_told || reaches_mail && (IS_NEW || !is_asked);
			is_asked = true;
			CHECK(MAIL, is_told || !reaches_mail)
		:: OWN.stage == M_HELD && M_MAY_COUNT(e) ->
			printf("machine 0 counts\n");
			OWN.is_stated = OWN.is_stated || OWN.has_gap;
			OWN.stage = M_COUNTED;
			CHECK(PROMISE, OWN.is_stated || (receipts & ~OWN.ballots) == 0);
			/* What follows depends on none of this. */
			receipts = 0; OWN.has_gap = false; has_snapshot = false; has_moved = false;
			withdraw_question()
		:: else
		fi
	fi;
	end_evidence()
}

/* The backup is never known to be complete, so a loss is always announced. */
inline merge(consents)
{
	e.own.stage = OWN.stage;
	e.other.stage = (THERE.stage == M_HELD -> M_UNSEEN : THERE.stage);
	e.own.ballots = SIZE(OWN.ballots & ~THERE.ballots);
	e.other.ballots = SIZE(THERE.ballots & ~OWN.ballots);
	e.own.at_risk = (is_closed -> e.own.ballots : 0);
	e.other.at_risk = (is_closed -> e.other.ballots : 0);
	e.later_order = (THERE.lot != 0 && THERE.lot != OWN.lot -> 1 : (has_order -> -1 : 0));
	e.has_consent = consents;
	takes_other = M_TAKES_OTHER(e);
	e.losses = (takes_other -> e.own.at_risk + (IS_NEW && OWN.lot != 0 && OWN.lot != THERE.lot) :
	                           e.other.at_risk);
	CHECK(BALLOTS, !M_MAY_CHOOSE(e) || (takes_other -> e.own.at_risk <= e.other.at_risk :
	                                                   e.other.at_risk <= e.own.at_risk));
	if
	:: M_MAY_RECOVER(e) ->
		printf("machine 0 recovers\n");
		OWN.ballots = (!is_closed -> OWN.ballots | THERE.ballots :
		              (takes_other -> THERE.ballots : OWN.ballots));
		OWN.lot = (takes_other -> THERE.lot : OWN.lot);
		CHECK(DECISION, OWN.lot == announced || consents);
		announced = OWN.lot;
		OWN.mark = THERE.mark;
		is_forked = false;
		state_loss()
	:: else
	fi;
	end_evidence()
}

inline call_off(consents)
{
	e.has_moved = true;
	e.has_consent = consents;
	if
	:: M_MAY_RECOVER(e) ->
		printf("machine 0 calls off the move\n");
		boot(IS_NEW)
	:: else
	fi;
	end_evidence()
}

inline roll_back(has_both_disks)
{
	printf("machine 0 is rolled back\n");
	if
	:: has_both_disks -> copy(BACKUP, SAVED_TO)
	:: else
	fi;
	go_back();
	boot(true)
}

#define IS_UP (power == RUNNING)
#define MAY_FAIL (accidents < ACCIDENTS)
#define MAY_ROLL_BACK (MAY_FAIL && MOVES != 1 && has_snapshot)

init
{
	atomic {
		if
		:: kind = HOST
		:: kind = SECOND_DISK
		:: kind = ABSENT
		fi;
		has_reached = true;
		power = RUNNING
	}
end:	do
	/* Members, the organiser and the time. */
	:: d_step { IS_UP && !is_closed && !is_clock_ahead && OWN.stage == M_OPEN && receipts < 3 ->
		printf("machine 0 takes a ballot\n");
		OWN.ballots = OWN.ballots | receipts + 1;
		receipts = 2 * receipts + 1 }
	:: d_step { IS_UP && is_forked && OWN.stage == M_OPEN && !has_order ->
		printf("machine 0 carries out an order\n");
		has_order = true }
	:: d_step { IS_UP && OWN.stage == M_COUNTED && OWN.lot == 0 ->
		printf("machine 0 records a lot\n");
		OWN.lot = 1 + accidents;
		announced = OWN.lot }
	:: d_step { !is_closed -> is_closed = true; is_clock_ahead = false }
	:: d_step { is_clock_ahead -> is_clock_ahead = false }
	:: d_step { IS_UP && OWN.stage == M_OPEN && (is_closed || is_clock_ahead && !IS_NEW) ->
		printf("machine 0 ends voting\n");
		CHECK(CLOCK, is_closed);
		OWN.stage = M_HELD }
	:: d_step { IS_UP && is_asked && OWN.stage == M_HELD -> has_waited = true }

	/* The supervisor. */
	:: d_step { IS_UP -> check(true, true) }
	:: d_step { IS_UP -> check(true, false) }
	:: d_step { IS_UP -> check(false, true) }
	:: d_step { IS_UP -> check(false, false) }

	/* The operator. */
	:: d_step { IS_UP && is_told && has_hidden_loss -> answer = M_REFUSED }
	:: d_step { IS_UP && is_told -> answer = M_NO_ANSWER; is_allowed = true }
	:: d_step { IS_UP && is_told && !has_hidden_loss ->
		OWN.has_gap = false;
		withdraw_question() }
	:: d_step { power != STOPPED && has_hidden_loss && OWN.stage <= M_HELD ->
		printf("machine 0 is declared to be rolled back\n");
		state_loss() }
	:: d_step { power == STOPPED && THERE.lot + OWN.lot >= announced -> merge(false) }
	:: d_step { power == STOPPED -> merge(true) }
	:: d_step { power == MOVED_AWAY && is_forked -> power = STOPPED }
	:: d_step { power == MOVED_AWAY && !is_forked -> call_off(false) }
	:: d_step { power == MOVED_AWAY && !is_forked -> call_off(true) }
	:: d_step { IS_UP && MAY_FAIL && !has_snapshot && !has_moved && !is_forked && MOVES != 1 ->
		has_snapshot = true;
		copy(SAVED, DISK);
		copy(SAVED_TO, BACKUP) }
	:: d_step { IS_UP && kind != ABSENT && !has_moved && !is_forked && OWN.stage == M_OPEN &&
	            MOVES != 0 ->
		printf("machine 0 is moved\n");
		upload();
		has_snapshot = false;
		has_moved = true;
		OWN.has_gap = OWN.has_gap && IS_NEW;
		copy(SAVED, DISK);
		copy(BACKUP, DISK);
		copy(SAVED_TO, DISK);
		boot(IS_NEW) }

	/* Accidents. */
	:: d_step { IS_UP && MAY_FAIL && MOVES != 1 -> accidents++; boot(true) }
	:: d_step { IS_UP && MAY_FAIL && MOVES != 1 && !is_closed && RULE != PROMISE ->
		printf("machine 0 boots with a clock that is past the close\n");
		accidents++;
		is_clock_ahead = true;
		boot(true) }
	:: d_step { MAY_ROLL_BACK -> roll_back(false) }
	:: d_step { MAY_ROLL_BACK && kind == SECOND_DISK -> roll_back(true) }
	:: d_step { MAY_FAIL && has_moved ->
		printf("machine 0 is restored from the move's backup again\n");
		if
		:: kind == SECOND_DISK -> copy(BACKUP, SAVED_TO)
		:: else
		fi;
		go_back();
		boot(IS_NEW) }
	:: d_step { MAY_FAIL && has_moved ->
		printf("machine 0 is the old one again\n");
		if
		:: kind == SECOND_DISK -> copy(BACKUP, SAVED_TO)
		:: else
		fi;
		go_back();
		power = MOVED_AWAY }
	od
}
