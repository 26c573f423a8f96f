/*
 * votes.h: a member's folders for the votes of one evening (docs/spec/join.md, "Further votes").
 *
 * The first vote has the folder joined/NAME, and vote N has joined/NAME-vote-N.  All have the same
 * keys, ports and workflow id.  Only the newest is a member; the others are kept as they were.
 */
#ifndef KALPIS_NETWORK_VOTES_H
#define KALPIS_NETWORK_VOTES_H

#include "common/define/manifest.h"
#include "common/transport/network/member.h"

/* What the member had when it left vote N, for those who are still there. */
#define VOTES_EARLIER "out/earlier-%u"
#define VOTES_EARLIER_ARCHIVE VOTES_EARLIER "/election.kalpis"
#define VOTES_EARLIER_BUNDLE VOTES_EARLIER "/bundle-%u"
#define VOTES_EARLIER_INDEX VOTES_EARLIER "/index"

/* On an official's computer: the voting machines that an earlier vote approved, by number. */
#define VOTES_MACHINES "work/earlier-machines"
struct votes_machines {
	struct member_keys of[UINT8_MAX];
};

/* The number of the vote that this folder is for, from 1. */
unsigned int votes_number(const struct member *m);
/* The same member in another vote's folder, which need not exist. */
struct member votes_member(const struct member *m, unsigned int number);
/* Has this member moved on to a later vote? */
bool votes_has_later(const struct member *m);
/* Loads the member of the newest vote in place of *m.  Returns whether that is another one. */
bool votes_follow(struct member *m);

/* The manifest that the member keeps for one of its votes, or NULL.  The caller frees it. */
struct manifest *votes_manifest(const struct member *m, unsigned int number);

#endif
