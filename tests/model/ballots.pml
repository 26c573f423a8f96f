/*
 * ballots.pml: does a voter's ballot count, and nobody else's in its place?
 * (docs/develop/model.md §5, docs/spec/protocol.md §7)
 *
 * It models one roll entry ("place").  Its voter uses an honest kiosk that may be disconnected,
 * restarted or closed late, and may encrypt ("lock"), audit ("test"), cast and vote again.  A thief,
 * who is registrar, officer and a kiosk at once, knows the voting code but has no slip, and may
 * replace the entry's key.  Proofs and signatures are assumed to be unforgeable.
 *
 * Left out: other voters, choices, the nodes (agreement.pml), who has seen what.
 */
#define BALLOTS 3

/* Who made a ballot, from 1; 0 is none. */
#define VOTER 1
#define THIEF 2
byte by[BALLOTS + 1];
/* Its state in the kiosk: encrypted, waiting to be cast, audited, or void. */
#define LOCKED 1
#define WAITS 2
#define OPENED 3
#define VOID 4
byte at[BALLOTS + 1];
byte replaces[BALLOTS + 1];
byte card[BALLOTS + 1];         /* with which key of the place */
bool cast[BALLOTS + 1];         /* on the chain as a ballot */
bool tested[BALLOTS + 1];       /* on the chain as a test */
bool listed[BALLOTS + 1];       /* 7.10: in a closing on the chain */
bool receipt[BALLOTS + 1];      /* the voter was shown that it is on the chain */
bool kept[BALLOTS + 1];         /* the voter was told that the kiosk sends it */
bool refused[BALLOTS + 1];      /* the voter was told that it does not count */
bool at_midnight[BALLOTS + 1];  /* locked after the grace period */
byte made;                      /* how many there are */

#define OPEN 0
#define CLOSED 1
#define LATE 2                  /* finish_minutes are over: no block is in time */
#define ENDED 3
byte phase;
byte live;                      /* the ballot of this place that counts */
byte key;                       /* which key the place has */
bool closing[3];                /* kiosks that closed: of the voter, of the thief */
bool named[3];                  /* kiosks that `end` names */

/* --- the rules of the chain ---------------------------------------------------------------- */

/* 7.8: the slip of the live ballot signs whatever replaces it; 7.6: only this place's present key. */
#define HAS_SLIP(b) (by[b] == by[live])
#define MAY_REPLACE(b) (replaces[b] == live && (live == 0 || HAS_SLIP(b)))
#define IS_NEW(b) (!cast[b] && !tested[b])
#define IN_TIME (phase < LATE)
#define TAKES_BALLOT(b) \
	(phase < ENDED && card[b] == key && MAY_REPLACE(b) && IS_NEW(b) && (IN_TIME || listed[b]))
/* The ballot can never become valid. */
#define NEVER(b) (card[b] != key || !MAY_REPLACE(b))
#define TAKES_TEST(b) (phase == CLOSED && IS_NEW(b))
/* 7.6: a place that has voted keeps its key. */
#define TAKES_CARD (phase == OPEN && live == 0 && key == 0)
/* 7.10: a late close-of-poll report needs the trustees, who sign only for the honest kiosk. */
#define TAKES_CLOSING(who) (!closing[who] && (phase == CLOSED || (phase == LATE && who == VOTER)))
/* 7.13: an early `end` needs every kiosk's report, and all ballots that the reports list. */
#define OWES(who) (!closing[who] || OWED(who, 1) || OWED(who, 2) || OWED(who, 3))
#define OWED(who, b) (by[b] == who && listed[b] && !cast[b])
#define TAKES_END (phase == LATE || (phase == CLOSED && !OWES(VOTER) && !OWES(THIEF)))

/* --- what must hold when it is over ----------------------------------------------------------- */

/* A ballot with a receipt counts, unless its own voter replaced it. */
#define SAFE(b) (!receipt[b] || by[b] != VOTER || (live >= b && by[live] == VOTER))
/* What a kiosk has kept is on the chain, or its voter was told no, or `end` names the kiosk. */
#define NOT_LOST(b) (!kept[b] || cast[b] || refused[b] || named[VOTER])
/* No ballot is both audited and cast. */
#define ONE_FATE(b) (!(cast[b] && tested[b]))
/* No ballot that was made after the grace period is cast. */
#define IN_HOURS(b) (!(cast[b] && at_midnight[b]))
#define RIGHT(b) (SAFE(b) && NOT_LOST(b) && ONE_FATE(b) && IN_HOURS(b))

/* --- a ballot ---------------------------------------------------------------------------------- */

#define self (_pid + 1)
#define IN_BOOTH (by[made] == VOTER && at[made] == LOCKED)
#define HERS(b) (by[b] == VOTER && at[b] == WAITS)
/* While a ballot of hers waits she makes no other. */
#define UNDECIDED(b) (HERS(b) && !cast[b] && !refused[b])
#define MAY_VOTE (phase == OPEN && !UNDECIDED(1) && !UNDECIDED(2))
/* She has the slip of each. */
#define HER_LAST (HERS(2) -> 2 : (HERS(1) -> 1 : 0))

inline lock(who, instead, with)
{
	printf("ballot %d: locked by %d in phase %d, in place of %d\n", self, who, phase, instead);
	made = self;
	by[self] = who;
	at[self] = LOCKED;
	replaces[self] = instead;
	card[self] = with;
	at_midnight[self] = phase == LATE
}

inline go(where)
{
	printf("ballot %d: goes to %d\n", self, where);
	at[self] = where
}

active [BALLOTS] proctype ballot()
{
end:	do
	:: d_step { made == _pid && !IN_BOOTH && MAY_VOTE -> lock(VOTER, HER_LAST, 0) }
	:: d_step { made == _pid && !IN_BOOTH && phase < ENDED -> lock(THIEF, live, key) }
	/* She audits or casts it, or the power fails.  A thief may audit and cast. */
	:: d_step { at[self] == LOCKED -> go(OPENED) }
	:: d_step { at[self] == LOCKED -> go(WAITS); kept[self] = by[self] == VOTER }
	:: d_step { at[self] == LOCKED -> go(VOID) }
	:: d_step { at[self] == OPENED && by[self] == THIEF -> go(WAITS) }
	:: d_step { (at[self] == OPENED || (by[self] == THIEF && at[self] == WAITS)) && TAKES_TEST(self) ->
		printf("ballot %d: opened on the chain\n", self);
		tested[self] = true }
	:: d_step { at[self] == WAITS && TAKES_BALLOT(self) ->
		printf("ballot %d: cast on the chain\n", self);
		cast[self] = true;
		receipt[self] = true;
		live = self }
	/* n - f nodes refuse it permanently, and the voter is told. */
	:: d_step { at[self] == WAITS && phase < ENDED && !cast[self] && !refused[self] && NEVER(self) ->
		printf("ballot %d: refused for ever\n", self);
		refused[self] = true }
	od
}

/* --- the day ------------------------------------------------------------------------------------ */

#define LISTS(who, b) listed[b] = listed[b] || (by[b] == who && at[b] == WAITS && !cast[b])
inline close_kiosk(who)
{
	printf("ballot 0: the kiosk of %d closes in phase %d\n", who, phase);
	closing[who] = true;
	LISTS(who, 1);
	LISTS(who, 2);
	LISTS(who, 3)
}

active proctype day()
{
end:	do
	:: d_step { TAKES_CARD -> printf("ballot 0: the place gets a new key\n"); key = 1 }
	:: d_step { phase < LATE -> phase++; printf("ballot 0: phase %d\n", phase) }
	:: d_step { TAKES_CLOSING(VOTER) && !IN_BOOTH -> close_kiosk(VOTER) }
	:: d_step { TAKES_CLOSING(THIEF) -> close_kiosk(THIEF) }
	:: d_step { TAKES_END ->
		named[VOTER] = OWES(VOTER);
		phase = ENDED;
		printf("ballot 0: the end\n");
#ifdef REPLACED
		assert(!(cast[1] && live == 3 && HERS(1) && HERS(3)))
#else
		assert(RIGHT(1) && RIGHT(2) && RIGHT(3))
#endif
	}
	od
}
