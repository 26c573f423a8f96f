/*
 * decrypt_policy.h: when a trustee's program may decrypt or mix, and what the trustee must compare
 * first (protocol.md 9.4, 9.6; security.md, claims 3 and 4).
 *
 * No rule of the chain enforces any of this.  It keeps honest trustees from decrypting two
 * different tallies of a forked chain, whose difference could be one voter's ballot.
 */
#ifndef KALPIS_OFFICE_DECRYPT_POLICY_H
#define KALPIS_OFFICE_DECRYPT_POLICY_H

#include "common/rules/election.h"

/* What a trustee's computer knows beyond the chain.  Every path to a decryption share takes this as
 * a parameter.  Only `kalpis join` knows of replacements and declarations. */
struct decrypt_conditions {
	bool is_spare_key;    /* see decrypt_view */
	bool has_declared;    /* see decrypt_view; it holds for one dialogue */
	trustee_set replaced; /* the trustees whose computers have been replaced */
	trustee_set lost_logs; /* those whose nodes have lost their logs, which counts the same */
	bool is_confirmed;    /* the trustee has agreed already, and is not asked to type yes */
};

/* What one trustee knows when it is asked to decrypt. */
struct decrypt_view {
	const struct election *election;
	unsigned int cosigners;     /* nodes that have cosigned the log up to `end` */
	bool is_spare_key;          /* restored from backup, without a record of past decryptions */
	uint64_t minutes;           /* this computer's time, in minutes since 1970 */
	/* Only `kalpis join` knows these. */
	bool has_replacement;            /* some node has been replaced, or lost its log */
	unsigned int replaced_cosigners; /* cosigners whose key may have run on two computers */
	bool has_declared; /* this trustee never agreed to close or count on an earlier computer */
};

/* Returns the cosigning quorum, Gamma. If this many nodes cosign one `end` block, no other `end`
 * block can get as many, provided that fewer than t of the non-excluded trustees are dishonest. The
 * quorum may exceed the number of nodes. */
unsigned int decrypt_policy_cosigners(const struct election *e);
/* Returns how many trustees, including this one, must see the same digest of the encrypted tally to
 * rule out a fork without relying on cosignatures. */
unsigned int decrypt_policy_confirmers(const struct election *e);
/* Do the cosignatures rule out that another `end` has Gamma of them?  A replaced node may have
 * cosigned both, although its trustee is honest. */
bool decrypt_policy_is_cosigned(const struct decrypt_view *v);
/* Must the trustee compare the digest of the encrypted tally with the other trustees before
 * decrypting? An automatic trustee does not compare: it waits until all nodes have cosigned,
 * or asks its operator (auto_policy.h). */
bool decrypt_policy_must_compare(const struct decrypt_view *v);
/*
 * May this trustee decrypt and mix? Returns ST_ONCE if the trustee uses a spare key, too few
 * nodes have cosigned, and there is no declaration. Returns ST_EARLY if the election closes
 * automatically and, by this computer's clock, its finish time is more than a minute away.
 */
MUST_USE enum status decrypt_policy_check(const struct decrypt_view *v);
/* May this trustee approve the step?  `mixers` is refused if the trustee could not mix
 * afterwards. */
MUST_USE enum status decrypt_policy_approve(const struct decrypt_view *v, enum tx_type step);

#endif
