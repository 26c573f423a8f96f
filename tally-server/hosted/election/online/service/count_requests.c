/*
 * count_requests.c: chooses who mixes from among the trustees who are present.
 *
 * Invariant: a proposal whose members all asked for it stays for SETTLED_MIN, so that no trustee
 * can keep the others from approving it by asking again and again.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/base/clock.h"
#include "common/rules/mixing.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/proposals.h"

#include <stdlib.h>

enum { SETTLED_MIN = 10 };

/* The members of the pending proposal; 0 unless it is `mixers`. */
static trustee_set proposed_members(const struct conductor *c)
{
	struct proposal p;
	uint8_t *bytes;
	const trustee_set members = proposal_read(c, &p, &bytes) ? act_mixers_members(&p) : 0;

	free(bytes);
	return members;
}

static trustee_set who_asked(const struct conductor *c)
{
	return (trustee_set)dir_number(&c->dir.work, LAYOUT_PROPOSAL_ASKED);
}

/* The trustee whose mix step is due, counted from 1, or 0. */
static unsigned int due_mixer(const struct online *o)
{
	const struct election_params *p;
	unsigned int number;

	if (!online_has_people(o) || !conductor_is_in(&o->conductor, PHASE_ENDED))
		return 0;
	p = election_params(o->conductor.chain.election);
	number = mixing_next(p);
	params_unref(p);
	return number;
}

/* The due trustee has no task while the count is held back (count_guard.h). */
static bool may_ask(const struct online *o, unsigned int trustee)
{
	const struct conductor *c = &o->conductor;
	const unsigned int due = due_mixer(o);
	trustee_set members;

	if (due == 0 || due == trustee + 1 || online_task(o, due - 1) != TASK_DECRYPT)
		return false;
	if (!dir_has(&c->dir.work, LAYOUT_PROPOSAL))
		return true;
	members = proposed_members(c);
	return members != 0 && !trustee_in(members, trustee + 1) && !proposal_is_approved(c) &&
	       (members != who_asked(c) ||
	        clock_unix_min() > dir_number(&c->dir.work, LAYOUT_PROPOSED) + SETTLED_MIN);
}

void count_requests_put_json(json_t *to, const struct online *o, unsigned int trustee)
{
	if (may_ask(o, trustee))
		json_put_text(to, "count_without", o->conductor.trustee[due_mixer(o) - 1].name);
}

static trustee_set who_approved(const struct conductor *c)
{
	trustee_set approved = 0;

	for (unsigned int i = 0; i < c->trustees; i++)
		if (dir_has(&c->dir.work, layout_name(TRUSTEE_APPROVAL, i).text))
			approved |= trustee_bit(i + 1);
	return approved;
}

/* Names this trustee, then others who are present, and then those whom the rules suggest. Among
 * those present, anybody who held up an earlier turn comes last. */
static enum status propose_with(struct conductor *c, unsigned int trustee, struct fault *fault)
{
	const struct election_params *p = election_params(c->chain.election);
	const trustee_set approved = who_approved(c), asked = who_asked(c);
	const trustee_set reliable = (trustee_set)~p->mixing.stalled;
	const trustee_set preferred[] = { approved & reliable, asked & reliable, approved, asked };
	struct proposal_request r = { .type = TX_MIXERS };
	trustee_set present = trustee_bit(trustee + 1);
	enum status st;

	for (size_t k = 0; k < sizeof(preferred) / sizeof(preferred[0]); k++)
		for (unsigned int i = 1; i <= c->trustees; i++)
			if (trustee_in(preferred[k], i) && trustee_count(present) < c->threshold)
				present |= trustee_bit(i);
	r.mixers = mixing_choose(p, present, mixing_next(p));
	params_unref(p);
	st = proposal_request(c, &r, fault);
	return st != ST_OK ? st : dir_put(&c->dir.work, fault, LAYOUT_PROPOSAL_ASKED, "%u", present);
}

enum status step_count_requests(struct online *o, struct fault *fault)
{
	struct conductor *c = &o->conductor;
	const unsigned int due = due_mixer(o);
	enum status st = ST_OK;

	/* The absent trustee has mixed after all, and the proposal must not hold up the next one. */
	if (due != 0 && trustee_in(proposed_members(c), due) && !proposal_is_approved(c))
		proposal_drop(c);
	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++)
		if (dir_remove(&c->dir.work, FORMAT(STATE_COUNT_REQUEST, i + 1)) && may_ask(o, i))
			st = propose_with(c, i, fault);
	return st;
}
