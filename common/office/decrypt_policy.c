/*
 * decrypt_policy.c: decides whether a trustee may decrypt.  It computes how many nodes or trustees
 * must agree on the end of voting, so that a forked chain cannot get two tallies decrypted.
 */
#include "common/office/decrypt_policy.h"

#include "common/office/due.h"

enum { CLOCK_SLACK_MINUTES = 1 };   /* a block's time may be this far ahead (consensus.md R3) */

/* The smallest quorum size at which any two quorums share more than `dishonest` members. */
static unsigned int overlapping(unsigned int all, unsigned int dishonest)
{
	return (all + dishonest) / 2 + 1;
}

/* The nodes of excluded trustees still cosign, and may cosign both sides of a fork. */
static unsigned int dishonest_nodes(const struct election *e)
{
	const struct manifest *m = election_manifest(e);

	return m->threshold - 1u + m->trustees_len - trustee_count(election_left(e));
}

unsigned int decrypt_policy_cosigners(const struct election *e)
{
	return overlapping(election_manifest(e)->trustees_len, dishonest_nodes(e));
}

unsigned int decrypt_policy_confirmers(const struct election *e)
{
	return overlapping(trustee_count(election_left(e)), election_manifest(e)->threshold - 1u);
}

/* These cosigners share at least cosigners + gamma - n nodes with any gamma others. */
bool decrypt_policy_is_cosigned(const struct decrypt_view *v)
{
	const unsigned int gamma = decrypt_policy_cosigners(v->election);

	return v->cosigners >= gamma &&
	       v->cosigners + gamma > election_manifest(v->election)->trustees_len +
	                                  dishonest_nodes(v->election) + v->replaced_cosigners;
}

bool decrypt_policy_must_compare(const struct decrypt_view *v)
{
	/* In a remote election one operator may run every node. */
	return !decrypt_policy_is_cosigned(v) || v->is_spare_key || v->has_replacement ||
	       manifest_is_remote(election_manifest(v->election));
}

enum status decrypt_policy_check(const struct decrypt_view *v)
{
	if (v->is_spare_key && !decrypt_policy_is_cosigned(v) && !v->has_declared)
		return ST_ONCE;   /* the lost key may have decrypted another tally */
	if (election_manifest(v->election)->day.closes_automatically &&
	    v->minutes + CLOCK_SLACK_MINUTES < election_finish_time(v->election))
		return ST_EARLY;
	return ST_OK;
}

enum status decrypt_policy_approve(const struct decrypt_view *v, enum tx_type step)
{
	return step == TX_MIXERS ? decrypt_policy_check(v) : ST_OK;
}
