/*
 * remix.c: groups the approvals of `mixers` transactions (which restart the mixing) on the USB
 * drive by the proposal that they approve.
 */
#include "common/desk/remix.h"

#include "common/rules/mixing.h"

#include <string.h>

static bool read_approval(struct approval_file *out, const struct workspace *d, size_t index)
{
	return d->has_chain && d->due.act == DUE_MIX && !d->files.items[index].is_gone &&
	       approval_file_read(out, &d->files.items[index].is) == ST_OK &&
	       out->proposal.tx[0] == TX_MIXERS;
}

/* Returns the trustees whose approvals count for this proposal. */
static trustee_set eligible(const struct workspace *d, const struct proposal *p)
{
	if (manifest_names_mixers(d->manifest))
		return act_mixers_members(p);
	return election_left(d->audit.election) & (trustee_set)~trustee_bit(turn_mixer(d));
}

/* Collects at most one approval per eligible trustee, and returns the set of signers. */
static trustee_set collect(struct approval by[static LIMIT_TRUSTEES], const struct workspace *d,
                           const struct proposal *p)
{
	const trustee_set wanted = eligible(d, p);
	trustee_set found = 0;
	struct approval_file a;

	for (size_t i = 0; i < d->files.count; i++) {
		if (!read_approval(&a, d, i) || a.proposal.tx_len != p->tx_len ||
		    memcmp(a.proposal.tx, p->tx, p->tx_len) != 0 ||
		    !trustee_in(wanted & (trustee_set)~found, a.approval.signer))
			continue;
		by[trustee_count(found)] = a.approval;
		found |= trustee_bit(a.approval.signer);
	}
	return found;
}

unsigned int remix_approvals_needed(const struct workspace *d, const struct proposal *p)
{
	struct approval by[LIMIT_TRUSTEES];
	const unsigned int have = trustee_count(collect(by, d, p));

	return have < d->manifest->threshold ? d->manifest->threshold - have : 0;
}

static bool find_ready(struct approval_file *out, const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (read_approval(out, d, i) && remix_approvals_needed(d, &out->proposal) == 0)
			return true;
	return false;
}

bool remix_is_ready(const struct workspace *d)
{
	struct approval_file a;

	return find_ready(&a, d);
}

bool remix_next_for(struct proposal *out, const struct workspace *d, unsigned int trustee,
                    size_t *at)
{
	struct approval by[LIMIT_TRUSTEES];
	struct approval_file a;

	if (remix_is_ready(d))
		return false;
	while (*at < d->files.count) {
		trustee_set signers;

		if (!read_approval(&a, d, (*at)++))
			continue;
		signers = collect(by, d, &a.proposal);
		/* Each proposal is offered once: at the file of its first approval. */
		if (signers != 0 && by[0].signer == a.approval.signer &&
		    trustee_in(eligible(d, &a.proposal) & (trustee_set)~signers, trustee)) {
			*out = a.proposal;
			return true;
		}
	}
	return false;
}

bool remix_awaits(const struct workspace *d, unsigned int trustee)
{
	struct proposal p;
	size_t at = 0;

	return remix_next_for(&p, d, trustee, &at);
}

enum status remix_combine(const struct workspace *d, uint8_t *tx, size_t cap, size_t *len)
{
	struct approval by[LIMIT_TRUSTEES];
	struct approval_file a;
	size_t count, bad;

	if (!find_ready(&a, d))
		return ST_THRESHOLD;
	count = trustee_count(collect(by, d, &a.proposal));
	return act_combine(d->params, &a.proposal, by, count, tx, cap, len, &bad);
}

trustee_set remix_suggest(const struct workspace *d, unsigned int trustee)
{
	return mixing_choose(d->params, trustee_bit(trustee), turn_mixer(d));
}
