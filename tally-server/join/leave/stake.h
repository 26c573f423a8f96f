/*
 * stake.h: what still depends on this computer and its keys (docs/spec/join.md, "Leaving").
 *
 * Invariant: it needs neither a chain nor the network, and an election that is not known to be over
 * counts as running.
 */
#ifndef KALPIS_JOIN_LEAVE_STAKE_H
#define KALPIS_JOIN_LEAVE_STAKE_H

#include "tally-server/join/roles.h"

/* In ascending order of what is lost with the keys. */
enum stake {
	STAKE_UNSIGNED, /* no signed ballot can name this computer's keys */
	STAKE_REPLACED,
	STAKE_ABANDONED, /* cancelled, or the key ceremony failed */
	STAKE_COUNTED,
	STAKE_TIE,
	STAKE_REQUEST,
	STAKE_UNKNOWN, /* the ballot may be signed, but there is no usable chain here */
	STAKE_RUNNING
};

/* Returns the highest of the roles' stakes. */
enum stake stake_of(const struct roles *all);
/* A few untranslated words, for a list. */
const char *stake_name(enum stake stake);
/* Says whether the others can go on without this computer.  For STAKE_RUNNING. */
void stake_say_absence(const struct roles *all);
/* Says what is lost with the keys. */
void stake_say_loss(const struct roles *all, enum stake stake);

/* Finds the key file that this member's secret words open.  Returns false if there is none. */
bool stake_find_key(struct member_path *out, const struct member *m);

#endif
