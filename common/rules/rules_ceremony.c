/*
 * rules_ceremony.c: the key ceremony as rules of the chain (protocol.md §6).
 *
 * Each step ends when every trustee that is not excluded has acted, or at `advance`, which excludes
 * the silent ones (in the last step it needs t confirmations and excludes nobody). What follows a
 * step is in rules_rounds.c, and in rules_single_round.c for Belenios elections and format 1.
 *
 * Belenios numbers trustees without gaps and wants a confirmation of each: with its suites whoever
 * is excluded, or silent in the last step, ends the ceremony (protocol-ceremony.md §14).
 *
 * Invariant: `acted` names those whose message of the present step is on the chain; the transcript
 * folds every ceremony transaction in chain order.
 */
#include "common/rules/state.h"

#include "common/base/alloc.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

static trustee_set everyone(const struct election *e)
{
	return (trustee_set)((1u << e->m->trustees_len) - 1u);
}

static unsigned int set_size(trustee_set set)
{
	return (unsigned int)__builtin_popcount(set);
}

enum status rule_act(struct election *e, unsigned int trustee)
{
	if (!trustee_in(everyone(e), trustee))
		return ST_ROLE;
	if (trustee_in(e->now.excluded, trustee))
		return ST_EXCLUDED;
	if (trustee_in(e->now.acted, trustee))
		return ST_DUPLICATE;
	e->now.acted |= (trustee_set)(1u << (trustee - 1));
	return ST_OK;
}

/* protocol.md 6.6 */
void rule_transcript(struct election *e, const uint8_t id[static TX_ID_BYTES])
{
	struct hash h;

	hash256_purpose(&h, "ceremony");
	hash_field(&h, e->now.transcript, sizeof(e->now.transcript));
	hash_field(&h, id, TX_ID_BYTES);
	hash256_final(&h, e->now.transcript);
}

/* Take a trustee's message into slot[trustee - 1]. */
static enum status take_message(struct election *e, struct params_blob *slot, const struct tx *tx,
                                unsigned int *trustee)
{
	struct tx_trustee_message msg;
	enum status st;

	if ((st = tx_trustee_message_decode(&msg, tx)) != ST_OK ||
	    (st = rule_act(e, msg.trustee)) != ST_OK)
		return st;
	*trustee = msg.trustee;
	return state_blob(e, &slot[msg.trustee - 1], msg.message, msg.message_len);
}

/* protocol.md 6.3. */
enum status rule_commit(struct election *e, const struct tx *tx)
{
	unsigned int trustee;

	return take_message(e, e->now.commit, tx, &trustee);
}

static enum status decode_deal(struct election *e, unsigned int trustee)
{
	return dkg_deal_decode(&e->now.params->dkg, &e->scratch_deal[trustee - 1],
	                       e->now.deal[trustee - 1].bytes, e->now.deal[trustee - 1].len);
}

/*
 * protocol.md 6.4: a copied E would turn a complaint into a key to somebody else's share, and an
 * old polynomial would give parts to whoever was excluded since.
 */
static enum status take_once(struct election *e, const struct dkg_deal *deal)
{
	uint8_t bytes[DKG_ONCE_MAX * GROUP_ELEMENT_BYTES_MAX];
	uint8_t keys[DKG_ONCE_MAX][HASH256_BYTES];
	size_t element_len = group_element_len(e->m->suite);
	size_t count = dkg_deal_once(&e->now.params->dkg, bytes, deal);
	enum status st;

	for (size_t k = 0; k < count; k++) {
		hash256(keys[k], bytes + k * element_len, element_len);
		if (index_find(&e->ephemerals, keys[k]) != NULL)
			return ST_COPIED;
	}
	for (size_t k = 0; k < count; k++) {
		st = index_put(&e->ephemerals, e->journal, keys[k]);
		if (st != ST_OK && st != ST_DUPLICATE)   /* what stands twice in one deal harms nobody */
			return st;
	}
	return ST_OK;
}

/* protocol.md 6.3, 6.4. */
enum status rule_deal(struct election *e, const struct tx *tx)
{
	unsigned int trustee;
	enum status st;

	if ((st = take_message(e, e->now.deal, tx, &trustee)) != ST_OK ||
	    (st = decode_deal(e, trustee)) != ST_OK)
		return st;
	return take_once(e, &e->scratch_deal[trustee - 1]);
}

/* protocol.md 6.5, 6.9. */
enum status rule_complain(struct election *e, const struct tx *tx)
{
	struct dkg_complaint list[DKG_MAX];
	size_t count;
	unsigned int trustee;
	enum status st;

	if ((st = take_message(e, e->now.complaint, tx, &trustee)) != ST_OK ||
	    (st = dkg_complaints_decode(&e->now.params->dkg, list, &count,
	                                e->now.complaint[trustee - 1].bytes,
	                                e->now.complaint[trustee - 1].len)) != ST_OK)
		return st;
	for (size_t i = 0; i < count; i++)
		if (trustee_in(e->now.excluded, list[i].dealer))
			return ST_EXCLUDED;
	return ST_OK;
}

/* --- how a step ends ------------------------------------------------------------------------- */

enum status rule_read_deals(struct election *e)
{
	enum status st = ST_OK;

	for (unsigned int i = 1; st == ST_OK && i <= e->m->trustees_len; i++)
		if (e->now.deal[i - 1].bytes != NULL)
			st = decode_deal(e, i);
	return st;
}

enum status rule_judge_complaints(struct election *e, trustee_set *at_fault)
{
	const struct dkg_params *p = &e->now.params->dkg;
	struct dkg_complaint list[DKG_MAX];
	size_t count;
	enum status st;

	*at_fault = 0;
	for (unsigned int j = 1; j <= e->m->trustees_len; j++) {
		const struct params_blob *sent = &e->now.complaint[j - 1];

		if (trustee_in(e->now.excluded, j) || sent->bytes == NULL)
			continue;
		if ((st = dkg_complaints_decode(p, list, &count, sent->bytes, sent->len)) != ST_OK)
			return st;
		for (size_t i = 0; i < count; i++) {
			unsigned int dealer = list[i].dealer;

			st = dkg_complaint_judge(p, (uint8_t)j, &list[i], &e->scratch_deal[dealer - 1]);
			*at_fault |= (trustee_set)(1u << ((st == ST_OK ? dealer : j) - 1));
		}
	}
	return ST_OK;
}

/* protocol.md 6.8 */
bool rule_is_lost(const struct election *e)
{
	if (e->dkg.belenios && e->now.excluded != 0)
		return true;
	return e->m->trustees_len - set_size(e->now.excluded) < e->m->threshold;
}

static void fail_ceremony(struct election *e)
{
	e->now.phase = PHASE_FAILED;
}

/* protocol.md 6.5, 6.8. */
enum status rule_make_keys(struct election *e)
{
	const struct dkg_deal *deals[DKG_MAX] = { NULL };
	struct dkg_result *keys = alloc_zero(1, sizeof(*keys));
	enum status st = keys == NULL ? ST_NO_MEMORY : state_own(e, keys, free);

	if (st != ST_OK)
		return st;
	for (unsigned int i = 1; i <= e->m->trustees_len; i++)
		if (!trustee_in(e->now.excluded, i))
			deals[i - 1] = &e->scratch_deal[i - 1];
	st = dkg_result_make(&e->now.params->dkg, keys, deals);
	if (st == ST_THRESHOLD || st == ST_IDENTITY) {
		fail_ceremony(e);
		return ST_OK;
	}
	if (st != ST_OK)
		return st;
	e->now.keys = keys;
	dkg_confirm(&e->now.params->dkg, e->now.confirm_hash, keys, e->now.transcript);
	return ST_OK;
}

static enum status end_step(struct election *e)
{
	enum status st = e->dkg.rounds ? rounds_end_step(e) : single_end_step(e);

	if (rule_is_lost(e))
		fail_ceremony(e);
	/* protocol.md 6.9: who has sent its list when the key stands sends no other. */
	if (e->now.phase != PHASE_ENROL || !manifest_has_late_lists(e->m))
		e->now.acted = 0;
	e->now.step_time = e->now.time;
	e->now.step_over = true;
	return st;
}

/* What `advance` does to the silent: in the last step nothing, but it needs t who were not. */
static enum status leave_silent(struct election *e)
{
	enum election_phase last = e->dkg.rounds ? PHASE_COMPLAIN : PHASE_CONFIRM;

	if (e->now.phase != last || e->dkg.belenios) {
		e->now.excluded |= (trustee_set)(everyone(e) & ~e->now.acted);
		return ST_OK;
	}
	if (e->dkg.rounds && rounds_has_complaint(e))
		return ST_OK;
	return set_size(e->now.acted) < e->m->threshold ? ST_THRESHOLD : ST_OK;
}

/* protocol.md 6.2 */
enum status rule_advance(struct election *e, const struct tx *tx)
{
	struct tx_advance msg;
	enum status st;

	if ((st = tx_advance_decode(&msg, tx)) != ST_OK)
		return st;
	if (msg.step != (uint8_t)e->now.phase)
		return ST_PHASE;
	if (e->now.time < e->now.step_time + e->m->dkg_min_minutes)
		return ST_EARLY;
	if ((st = leave_silent(e)) != ST_OK)
		return st;
	e->now.set_anchor = true;
	return end_step(e);
}

/* protocol.md 6.9: a late list with complaints ends the round as one in time does. */
static bool is_reopened(const struct election *e)
{
	return e->now.phase == PHASE_ENROL && manifest_has_late_lists(e->m) && rounds_has_complaint(e);
}

enum status rule_step_end(struct election *e)
{
	if (is_reopened(e))
		return end_step(e);
	if (e->now.phase > PHASE_CONFIRM || e->now.step_over)
		return ST_OK;
	if ((e->now.acted | e->now.excluded) != everyone(e))
		return ST_OK;
	return end_step(e);
}
