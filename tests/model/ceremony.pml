/*
 * ceremony.pml: can t honest trustees decrypt the votes under the key that they made?
 * (docs/develop/model.md §5, docs/spec/protocol.md §6)
 *
 * The first t - 1 trustees are dishonest ("liars").  They may be silent in any step, send invalid
 * shares ("bad parts"), and complain about valid ones.  An honest trustee may be late in any step,
 * but responds before `open`.  A step ends as soon as the rules allow, and is repeated if too few
 * take part.  Messages within a step are independent, so one fixed order covers all orders.
 * A "list" is a trustee's complaints, or its confirmation of the key.
 *
 * Not modelled: the cryptography (every invalid value is detected), cancellation, and more than one
 * complaint among liars.  tests/unit/common/test_ceremonies.c covers those with the real rules.
 */
#ifndef TRUSTEES
#define TRUSTEES 3
#endif
#ifndef THRESHOLD
#define THRESHOLD 2
#endif
#if TRUSTEES > 5
#error "SIZE counts five trustees"
#endif

#define BIT(i) (1 << (i))
#define IN(set, i) (((set) / BIT(i)) % 2)
#define SIZE(set) (IN(set, 0) + IN(set, 1) + IN(set, 2) + IN(set, 3) + IN(set, 4))
#define LIARS (BIT(THRESHOLD - 1) - 1)
#define LEFT ((BIT(TRUSTEES) - 1) & ~excluded)
#define HONEST(set) ((set) & ~LIARS)

/* 6.2: those present sign `advance`; liars may sign it and say nothing else. */
#define ENOUGH_SIGN(set) (SIZE((set) | (LEFT & LIARS)) >= THRESHOLD)
/* 6.3: in the step complain there are t lists, or one that complains. */
#define ENOUGH_SAID (SIZE(said) >= THRESHOLD || at_fault != 0)
/* 6.7: whoever was excluded after the deals holds a part of this key. */
#define ROUND_GIVES_A_KEY ((excluded & members) == 0)
/* 6.9: a list may come until `open`, and `open` waits for it. */
#define LATE_LISTS true

byte excluded, members, dealt, said, at_fault;
byte published;                 /* whose part somebody's complaint has shown to everybody */
byte bad[TRUSTEES];             /* from whom a trustee has a bad part */
byte i;
byte rounds;

/* Everybody in `who` speaks or is silent; liars choose, honest ones may be late. */
#define EACH(who) for (i : 0 .. TRUSTEES - 1) { if :: IN(who, i) -> if
#define ELSE_SILENT :: printf("trustee %d is silent\n", i + 1) fi :: else fi }

inline deal()
{
	dealt = dealt | BIT(i);
	if
	:: IN(LIARS, i) ->
		byte j;
		for (j : 0 .. TRUSTEES - 1) {
			if
			:: IN(HONEST(members), j) ->
				printf("trustee %d deals a bad part to %d\n", i + 1, j + 1);
				bad[j] = bad[j] | BIT(i)
			:: skip
			fi
		}
	:: else
	fi
}

inline list()
{
	said = said | BIT(i);
	if
	:: !IN(LIARS, i) -> at_fault = at_fault | bad[i]
	:: IN(LIARS, i)
	:: IN(LIARS, i) ->
		printf("trustee %d complains of a good part, and so shows its own\n", i + 1);
		published = published | BIT(i);
		at_fault = at_fault | BIT(i)
	fi
}

/* An honest trustee who responded in each step is never excluded. */
inline exclude(who, spoke)
{
	assert((HONEST(who) & (spoke)) == 0);
	excluded = excluded | (who)
}

active proctype chain()
{
round:
#ifdef SECOND_ROUND
	rounds++;
#endif
	if
	:: SIZE(LEFT) < THRESHOLD -> goto failed
	:: else
	fi;
committing:
	atomic {
		members = 0;
		EACH(LEFT) :: members = members | BIT(i) ELSE_SILENT;
		if
		:: members == LEFT
		:: members != LEFT && ENOUGH_SIGN(members) -> exclude(LEFT & ~members, members)
		:: else -> goto committing
		fi
	}
dealing:
	atomic {
		dealt = 0;
		for (i : 0 .. TRUSTEES - 1) { bad[i] = 0 }
		EACH(members) :: deal() ELSE_SILENT;
		if
		:: dealt == members
		:: dealt != members && ENOUGH_SIGN(dealt) -> exclude(members & ~dealt, dealt); goto round
		:: else -> goto dealing
		fi
	}
complaining:
	atomic {
		said = 0; at_fault = 0; published = 0;
		EACH(members) :: list() ELSE_SILENT;
		if
		:: said == members
		:: said != members && ENOUGH_SIGN(said) && ENOUGH_SAID
		:: else -> goto complaining
		fi;
		exclude(at_fault, said);
		if
		:: !ROUND_GIVES_A_KEY -> goto round
		:: else -> printf("trustee 0: the key stands\n")
		fi
	}
	/* No share that a complaint has revealed belongs to the final key. */
	assert(published == 0);
	atomic {
		for (i : 0 .. TRUSTEES - 1) {
			if
			:: LATE_LISTS && IN(HONEST(members) & ~said, i) ->
				said = said | BIT(i);
				at_fault = at_fault | bad[i]
			:: else
			fi
		}
		exclude(at_fault, members);
		if
		:: !ROUND_GIVES_A_KEY -> goto round
		:: else -> printf("trustee 0: the polls open\n")
		fi
	}
#ifdef SECOND_ROUND
	assert(rounds < 2);
#endif
	/* Each remaining honest trustee has only valid shares. */
	for (i : 0 .. TRUSTEES - 1) { assert(!IN(HONEST(members), i) || bad[i] == 0) }
failed:
	skip
}
