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

unsigned int decrypt_policy_cosigners(const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	const unsigned int excluded = m->trustees_len - trustee_count(election_left(e));

	/* The nodes of excluded trustees still cosign, and may cosign both sides of a fork. */
	return overlapping(m->trustees_len, m->threshold - 1u + excluded);
}

unsigned int decrypt_policy_confirmers(const struct election *e)
{
	return overlapping(trustee_count(election_left(e)), election_manifest(e)->threshold - 1u);
}

static bool is_cosigned(const struct decrypt_view *v)
{
	return v->cosigners >= decrypt_policy_cosigners(v->election);
}

bool decrypt_policy_must_compare(const struct decrypt_view *v)
{
	/* In a remote election one operator may run every node. */
	return !is_cosigned(v) || v->is_spare_key || manifest_is_remote(election_manifest(v->election));
}

enum status decrypt_policy_check(const struct decrypt_view *v)
{
	if (v->is_spare_key && !is_cosigned(v))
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
