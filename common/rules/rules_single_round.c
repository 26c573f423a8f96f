/*
 * rules_single_round.c: the single-round key ceremony of format 1 and of Belenios elections, in
 * which each trustee confirms the resulting public keys in a last step (protocol.md B4 to B8).
 */
#include "common/rules/state.h"

#include "common/define/dialect.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <string.h>

enum status rule_confirm(struct election *e, const struct tx *tx)
{
	struct tx_confirm msg;
	enum status st;

	if ((st = tx_confirm_decode(&msg, tx)) != ST_OK ||
	    (st = rule_act(e, msg.trustee)) != ST_OK)
		return st;
	if (!mem_is_equal(msg.step_block, e->now.step_block, sizeof(e->now.step_block)) ||
	    !mem_is_equal(msg.hash, e->now.confirm_hash, sizeof(e->now.confirm_hash)))
		return ST_HASH;
	if (msg.key_proof_len == 0)
		return ST_OK;
	return state_blob(e, &e->now.key_proof[msg.trustee - 1], msg.key_proof, msg.key_proof_len);
}

/* Judges the complaints, excludes the dealers and complainers at fault, and computes the public
 * keys (protocol.md §6).  A Belenios election whose ceremony has failed gets no keys. */
static enum status end_complaints(struct election *e)
{
	struct hash h;
	trustee_set at_fault;
	enum status st;

	if ((st = rule_read_deals(e)) != ST_OK || (st = rule_judge_complaints(e, &at_fault)) != ST_OK)
		return st;
	e->now.excluded |= at_fault;
	hash256_purpose(&h, "ceremony-end");
	hash_field(&h, e->now.transcript, sizeof(e->now.transcript));
	hash_field_u32(&h, e->now.excluded);
	hash256_final(&h, e->now.transcript);
	e->now.set_step_block = true;
	e->now.phase = PHASE_CONFIRM;
	return e->dkg.belenios && rule_is_lost(e) ? ST_OK : rule_make_keys(e);
}

static void drop_belenios(void *object)
{
	bel_election_free(object);
}

/* Ends the confirm step.  The election public key is now fixed, so a Belenios election's
 * description is built here, unless the ceremony has failed. */
static enum status end_confirms(struct election *e)
{
	enum status st;

	e->now.phase = PHASE_ENROL;
	if (!e->dkg.belenios || rule_is_lost(e))
		return ST_OK;
	st = dialect_election(&e->now.belenios, e->m, &e->now.keys->y);
	return st == ST_OK ? state_own(e, e->now.belenios, drop_belenios) : st;
}

enum status single_end_step(struct election *e)
{
	enum status st = ST_OK;

	switch (e->now.phase) {
	case PHASE_COMMIT:
		e->now.phase = PHASE_DEAL;
		break;
	case PHASE_DEAL:
		e->now.phase = PHASE_COMPLAIN;
		memcpy(e->now.dealt, e->now.transcript, sizeof(e->now.dealt));
		break;
	case PHASE_COMPLAIN:
		st = end_complaints(e);
		break;
	case PHASE_CONFIRM:
		st = end_confirms(e);
		break;
	case PHASE_ENROL:
	case PHASE_OPEN:
	case PHASE_CLOSED:
	case PHASE_ENDED:
	case PHASE_FINAL:
	case PHASE_FAILED:
	case PHASE_CANCELLED:
		return ST_INTERNAL;
	}
	return st;
}
