/*
 * check.c: proofs and signatures of everything but ballots and tests: see check.h.
 *
 * Invariant: nothing here reads the moving state; every case ends in a signature of somebody who
 * has the right to this act.
 */
#include "common/rules/check.h"

#include "common/base/alloc.h"
#include "common/rules/check_amend.h"
#include "common/rules/check_ballot.h"
#include "common/rules/mixing.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "crypto/sign.h"

#include <stdlib.h>
#include <string.h>

/* protocol.md 7.1, A2, B2. */
bool check_is_of_phase(const struct manifest *m, enum tx_type type, enum election_phase phase)
{
	if (!tx_is_of_format(type, manifest_tx_format(m)))
		return false;
	switch (type) {
	case TX_DKG_COMMIT:
		return phase == PHASE_COMMIT;
	case TX_DKG_DEAL:
		return phase == PHASE_DEAL;
	case TX_DKG_COMPLAIN:
		return phase == PHASE_COMPLAIN || (phase == PHASE_ENROL && manifest_has_late_lists(m));
	case TX_DKG_CONFIRM:
		return phase == PHASE_CONFIRM && !manifest_has_rounds(m);
	case TX_ADVANCE:
		return phase >= PHASE_COMMIT && phase <= PHASE_CONFIRM;
	case TX_ROLL:
	case TX_ROLL_CHANGE:
	case TX_OPEN:
		return phase == PHASE_ENROL;
	case TX_DEVICE:
		return phase == PHASE_ENROL || phase == PHASE_OPEN ||
		       (phase == PHASE_CLOSED && !manifest_has_finish(m));
	case TX_BALLOT:
		return phase == PHASE_OPEN || phase == PHASE_CLOSED;
	case TX_CARD_CHANGE:
		return phase == PHASE_OPEN && !manifest_is_belenios(m);
	case TX_EXTEND:
	case TX_CLOSE:
		return phase == PHASE_OPEN;
	case TX_TEST:
	case TX_END:
		return phase == PHASE_CLOSED;
	case TX_KIOSK_CLOSING:
		return phase == PHASE_CLOSED || phase == PHASE_ENDED;
	case TX_NOTICE:
		return phase <= PHASE_CLOSED && !manifest_is_belenios(m);
	case TX_CANCEL:
		return phase <= PHASE_CLOSED;
	case TX_SHARE:
	case TX_RESULT:
	case TX_MIXERS:
	case TX_MIX:
		return phase == PHASE_ENDED;
	case TX_STATEMENT:
		return phase >= PHASE_CLOSED && phase <= PHASE_FINAL;
	case TX_DECISION:
	case TX_NEXT_VOTE:
		return phase == PHASE_FINAL || phase == PHASE_CANCELLED;
	case TX_REPORT:
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
		return true;   /* always: who was wronged does not wait for a phase */
	case TX_GENESIS:
		break;
	}
	return false;
}

static const uint8_t *context_of(const struct election_params *p, enum tx_type type)
{
	if (manifest_has_rounds(p->manifest) && tx_is_step(type))
		return p->step_start;   /* protocol.md 5.1 */
	switch (tx_context(type)) {
	case TX_OF_DEALS:
		return p->dealt;
	case TX_OF_END:
		return p->end_block;
	case TX_OF_ELECTION:
		break;
	}
	return NULL;
}

struct signable check_message(const struct election_params *p, enum tx_type type,
                             const uint8_t *body, size_t body_len)
{
	const bool has_key = p->has_key && !tx_is_keyless(type, p->manifest->format);

	return (struct signable){
		.purpose = tx_purpose(type), .group = p->manifest->suite,
		.election_id = p->manifest->election_id,
		.y = has_key ? p->y_bytes : NULL, .y_len = has_key ? p->y_len : 0,
		.body = body, .body_len = body_len, .context = context_of(p, type),
	};
}

static enum status signed_by(const struct election_params *p, const struct tx *tx,
                             const struct tx_signed *s, const uint8_t *key)
{
	const struct signable m = check_message(p, tx->type, s->body, s->body_len);

	return sign_verify(key, s->sig, &m);
}

static enum status may_act(const struct election_params *p, unsigned int trustee)
{
	if (trustee < 1 || trustee > p->manifest->trustees_len)
		return ST_ROLE;
	return trustee_in(p->excluded, trustee) ? ST_EXCLUDED : ST_OK;
}

static enum status signed_by_trustee(const struct election_params *p, const struct tx *tx,
                                     const struct tx_signed *s, unsigned int trustee)
{
	enum status st = may_act(p, trustee);

	return st != ST_OK ? st :
	       signed_by(p, tx, s, p->manifest->trustees[trustee - 1].sign_key);
}

/* Every signature given holds, of trustees who are not excluded, however few. protocol.md 5.4. */
static enum status all_signed(const struct election_params *p, const struct tx *tx,
                              const struct tx_cosigned *by)
{
	const struct signable m = check_message(p, tx->type, by->body, by->body_len);
	enum status st;

	for (unsigned int i = 0; i < by->count; i++) {
		if ((st = may_act(p, by->trustee[i])) != ST_OK ||
		    (st = sign_verify(p->manifest->trustees[by->trustee[i] - 1].sign_key,
		                      by->sig[i], &m)) != ST_OK)
			return st;
	}
	return ST_OK;
}

enum status check_cosigned(const struct election_params *p, const struct tx *tx,
                           const struct tx_cosigned *by)
{
	enum status st = all_signed(p, tx, by);

	return st == ST_OK && by->count < p->manifest->threshold ? ST_THRESHOLD : st;
}

/* A phase change: it names the one before it. */
static enum status cosigned(const struct election_params *p, const struct tx *tx,
                            const struct tx_cosigned *by, const uint8_t *anchor)
{
	if (!mem_is_equal(anchor, p->anchor, sizeof(p->anchor)))
		return ST_HASH;
	return check_cosigned(p, tx, by);
}

/* --- ceremony -------------------------------------------------------------------------------- */

static enum status check_commit(const struct election_params *p, const struct tx *tx)
{
	struct tx_trustee_message msg;
	enum status st;

	if ((st = tx_trustee_message_decode(&msg, tx)) != ST_OK)
		return st;
	if (msg.message_len != DKG_COMMIT_BYTES)
		return ST_FORMAT;
	return signed_by_trustee(p, tx, &msg.sig, msg.trustee);
}

static enum status check_deal(const struct election_params *p, const struct tx *tx)
{
	struct tx_trustee_message msg;
	struct dkg_deal *deal = NULL;
	const struct params_blob *commit;
	enum status st;

	if ((st = tx_trustee_message_decode(&msg, tx)) != ST_OK ||
	    (st = signed_by_trustee(p, tx, &msg.sig, msg.trustee)) != ST_OK)
		return st;
	commit = &p->commit[msg.trustee - 1];
	if (commit->bytes == NULL)
		return ST_EXCLUDED;
	deal = alloc_zero(1, sizeof(*deal));
	if (deal == NULL)
		return ST_NO_MEMORY;
	if ((st = dkg_deal_decode(&p->dkg, deal, msg.message, msg.message_len)) == ST_OK)
		st = dkg_deal_check(&p->dkg, msg.trustee, deal, commit->bytes);
	free(deal);
	return st;
}

/* ST_OK when what it reveals is proved, whoever turns out to be at fault. */
static enum status check_complaint(const struct election_params *p, unsigned int complainer,
                                   const struct dkg_complaint *c, struct dkg_deal *scratch)
{
	const struct params_blob *deal = &p->deal[c->dealer - 1];
	enum status st;

	if (deal->bytes == NULL || trustee_in(p->excluded, c->dealer))
		return ST_EXCLUDED;
	if ((st = dkg_deal_decode(&p->dkg, scratch, deal->bytes, deal->len)) != ST_OK)
		return st;
	st = dkg_complaint_judge(&p->dkg, (uint8_t)complainer, c, scratch);
	/* protocol.md 6.9: when the key stands, nobody brings a new round by a false word. */
	return st == ST_REFUTED && p->phase == PHASE_COMPLAIN ? ST_OK : st;
}

static enum status check_complain(const struct election_params *p, const struct tx *tx)
{
	struct dkg_complaint list[DKG_MAX];
	struct tx_trustee_message msg;
	struct dkg_deal *scratch = NULL;
	size_t count;
	enum status st;

	if ((st = tx_trustee_message_decode(&msg, tx)) != ST_OK ||
	    (st = signed_by_trustee(p, tx, &msg.sig, msg.trustee)) != ST_OK ||
	    (st = dkg_complaints_decode(&p->dkg, list, &count, msg.message,
	                                msg.message_len)) != ST_OK)
		return st;
	/* protocol.md 6.5: whoever has no complaint confirms the keys. */
	if (p->dkg.rounds && count == 0 &&
	    !mem_is_equal(msg.message + 1, p->confirm_hash, sizeof(p->confirm_hash)))
		return ST_HASH;
	scratch = alloc_zero(1, sizeof(*scratch));
	if (scratch == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; st == ST_OK && i < count; i++)
		st = check_complaint(p, msg.trustee, &list[i], scratch);
	free(scratch);
	return st;
}

/* protocol-ceremony.md 14.8: signatures of what stands in the deals. */
static enum status check_key_signatures(const struct election_params *p, unsigned int trustee,
                                        const uint8_t *bytes, size_t len)
{
	const struct params_blob *own = &p->deal[trustee - 1];
	struct belenios_proof certs[DKG_MAX];
	struct dkg_deal *deal = alloc_zero(1, sizeof(*deal));
	struct dkg_signed of;
	enum status st;

	if (deal == NULL)
		return ST_NO_MEMORY;
	st = dkg_deal_decode(&p->dkg, deal, own->bytes, own->len);
	for (uint8_t i = 0; st == ST_OK && i < p->dkg.n; i++)
		st = dkg_deal_cert(&p->dkg, &certs[i], p->deal[i].bytes, p->deal[i].len);
	of = (struct dkg_signed){ certs, deal->commit, &p->share_key[trustee - 1] };
	if (st == ST_OK)
		st = dkg_signatures_check(&p->dkg, bytes, len, (uint8_t)trustee, &of);
	free(deal);
	return st;
}

enum status check_key_proof(const struct election_params *p, unsigned int trustee,
                            const uint8_t *bytes, size_t len)
{
	size_t proof = dkg_key_proof_len(&p->dkg);
	enum status st;

	if (len != proof + dkg_signatures_len(&p->dkg))
		return ST_FORMAT;
	st = dkg_key_check(&p->dkg, bytes, proof, &p->share_key[trustee - 1]);
	if (st != ST_OK || len == proof)
		return st;
	return check_key_signatures(p, trustee, bytes + proof, len - proof);
}

static enum status check_confirm(const struct election_params *p, const struct tx *tx)
{
	struct tx_confirm msg;
	enum status st;

	if ((st = tx_confirm_decode(&msg, tx)) != ST_OK)
		return st;
	if (msg.key_proof_len != dkg_key_proof_len(&p->dkg) + dkg_signatures_len(&p->dkg))
		return ST_FORMAT;
	if ((st = signed_by_trustee(p, tx, &msg.sig, msg.trustee)) != ST_OK)
		return st;
	if (!mem_is_equal(msg.step_block, p->step_block, sizeof(p->step_block)) ||
	    !mem_is_equal(msg.hash, p->confirm_hash, sizeof(p->confirm_hash)))
		return ST_HASH;
	return check_key_proof(p, msg.trustee, msg.key_proof, msg.key_proof_len);
}

static enum status check_advance(const struct election_params *p, const struct tx *tx)
{
	struct tx_advance msg;
	enum status st = tx_advance_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (msg.step != (uint8_t)p->phase)
		return ST_PHASE;
	return cosigned(p, tx, &msg.by, msg.anchor);
}

/* --- enrolment and phases -------------------------------------------------------------------- */

/* protocol.md 7.4. */
static enum status check_roll(const struct election_params *p, const struct tx *tx)
{
	struct tx_roll msg;
	enum status st;

	if ((st = tx_roll_decode(&msg, tx)) != ST_OK ||
	    (st = signed_by(p, tx, &msg.sig, p->manifest->registrar->sign_key)) != ST_OK)
		return st;
	return roll_chunk_check(p->manifest, NULL, msg.entries, msg.entries_len);
}

/* protocol.md 7.5. */
static enum status check_device(const struct election_params *p, const struct tx *tx)
{
	struct tx_device msg;
	enum status st;

	if ((st = tx_device_decode(&msg, tx)) != ST_OK ||
	    (st = signed_by(p, tx, &msg.sig, p->manifest->officer->sign_key)) != ST_OK)
		return st;
	if (msg.kiosk >= LIMIT_KIOSKS)
		return ST_LIMIT;
	if (mem_is_zero(msg.curve_key, TX_KEY_BYTES))
		return ST_KEY;
	if ((st = sign_key_check(msg.sign_key)) != ST_OK)
		return st;
	if (manifest_device_kind(p->manifest, msg.label, msg.label_len) == DEVICE_UNLISTED)
		return ST_ROLE;   /* protocol.md 7.23 */
	return text_check((const char *)msg.label, msg.label_len, TX_LABEL_BYTES);
}

/* protocol.md 7.6. */
static enum status check_open(const struct election_params *p, const struct tx *tx)
{
	struct tx_open msg;
	enum status st = tx_open_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (msg.y_len != p->y_len || !mem_is_equal(msg.y, p->y_bytes, p->y_len))
		return ST_KEY;
	return cosigned(p, tx, &msg.by, msg.anchor);
}

/* protocol.md 7.18, 7.19: a step that nodes submit has an empty list of signatures. */
static enum status check_unsigned(const struct election_params *p, const struct tx_cosigned *by,
                                  const uint8_t *anchor)
{
	if (!mem_is_equal(anchor, p->anchor, sizeof(p->anchor)))
		return ST_HASH;
	return by->count == 0 ? ST_OK : ST_FORMAT;
}

static enum status check_step(const struct election_params *p, const struct tx *tx)
{
	struct tx_step msg;
	enum status st = tx_step_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (p->manifest->day.closes_automatically)
		return check_unsigned(p, &msg.by, msg.anchor);
	return cosigned(p, tx, &msg.by, msg.anchor);
}

static enum status check_end(const struct election_params *p, const struct tx *tx)
{
	struct tx_end msg;
	enum status st = tx_end_decode(&msg, tx, p->manifest->format);

	if (st != ST_OK)
		return st;
	/* Only trustees may give up on a device that still owes ballots (protocol.md 7.19). */
	if (p->manifest->day.closes_automatically && msg.kiosks_len == 0)
		return check_unsigned(p, &msg.by, msg.anchor);
	return cosigned(p, tx, &msg.by, msg.anchor);
}

/* Whether trustees must have signed it depends on its time: rules_deadlines.c. */
static enum status check_closing(const struct election_params *p, const struct tx *tx)
{
	struct tx_closing msg;
	enum status st;

	if ((st = tx_closing_decode(&msg, tx, p->manifest->format)) != ST_OK ||
	    (st = signed_by(p, tx, &msg.sig, msg.kiosk_key)) != ST_OK)
		return st;
	return all_signed(p, tx, &msg.by);
}

/* --- result ---------------------------------------------------------------------------------- */

/* protocol.md 8.4: our proof; and in an election that Belenios verifies, theirs. */
enum status check_share_message(const struct election_params *p, unsigned int trustee,
                                const uint8_t *message, size_t len)
{
	const struct element *key = &p->share_key[trustee - 1];
	struct element *partial = alloc_zero(p->sums->count, sizeof(*partial));
	size_t own = thdec_share_len(p->sums->g, p->sums->count);
	uint8_t proof[DLEQ_BYTES_MAX];
	enum status st = ST_FORMAT;

	if (partial == NULL)
		return ST_NO_MEMORY;
	if (len == own + thdec_factors_len(p->sums) &&
	    (st = thdec_share_decode_var(p->sums->g, partial, p->sums->count, proof, message,
	                                 own)) == ST_OK &&
	    (st = thdec_share_check(p->sums, (uint8_t)trustee, key, partial, proof)) == ST_OK)
		st = thdec_factors_check_var(p->sums, message + own, len - own, key, partial);
	free(partial);
	return st;
}

static enum status check_share(const struct election_params *p, const struct tx *tx)
{
	struct tx_trustee_message msg;
	enum status st;

	if ((st = tx_trustee_message_decode(&msg, tx)) != ST_OK ||
	    (st = signed_by_trustee(p, tx, &msg.sig, msg.trustee)) != ST_OK)
		return st;
	if (p->sums == NULL)
		return ST_TALLY;   /* no ballots: there is nothing to decrypt */
	return check_share_message(p, msg.trustee, msg.message, msg.message_len);
}

static enum status check_result(const struct election_params *p, const struct tx *tx)
{
	struct tx_result msg;
	enum status st = tx_result_decode(&msg, tx, p->manifest->format);

	if (st != ST_OK)
		return st;
	if (msg.counts_len != p->tally->aggregates_len)
		return ST_TALLY;
	if (!mem_is_equal(msg.anchor, p->anchor, sizeof(p->anchor)))
		return ST_HASH;
	return manifest_signs_result(p->manifest) ? check_cosigned(p, tx, &msg.by) : ST_OK;
}

/* --- mixing (ranked.md 6) -------------------------------------------------------------------- */

/* ranked.md 6.5: every member of the turn has signed that it is one. */
static bool have_members_signed(const struct election_params *p, const struct tx_mixers *msg)
{
	trustee_set signers = 0;

	for (unsigned int i = 0; i < msg->by.count; i++)
		signers |= trustee_bit(msg->by.trustee[i]);
	return mixing_are_members(p, msg->members) && (msg->members & ~signers) == 0;
}

static enum status check_mixers(const struct election_params *p, const struct tx *tx)
{
	struct tx_mixers msg;
	enum status st = mixing_decode(&msg, p->manifest, tx);

	if (st != ST_OK)
		return st;
	if (!mem_is_equal(msg.end, p->end_block, sizeof(p->end_block)))
		return ST_HASH;
	if (mixing_is_done(p) || msg.turn != p->mixing.turn + 1)
		return ST_PHASE;
	if ((st = check_cosigned(p, tx, &msg.by)) != ST_OK)
		return st;
	return have_members_signed(p, &msg) ? ST_OK : ST_THRESHOLD;
}

static enum status check_mix(const struct election_params *p, const struct tx *tx)
{
	struct tx_mix msg;
	size_t list;
	enum status st = tx_mix_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (mixing_is_done(p) || msg.turn != p->mixing.turn || msg.layer != p->mixing.layers)
		return ST_PHASE;
	if ((list = mixing_find(p, msg.contest, msg.list)) == p->tally->lists_len)
		return ST_TALLY;
	if ((st = signed_by_trustee(p, tx, &msg.sig, mixing_next(p))) != ST_OK)
		return st;
	return mixing_check(p, list, msg.message, msg.message_len);
}

/* id: of a ballot or test the one that was checked; of others it is there already. */
static enum status check_by_type(const struct election_params *p, const struct tx *tx, uint8_t *id)
{
	switch (tx->type) {
	case TX_DKG_COMMIT:
		return check_commit(p, tx);
	case TX_DKG_DEAL:
		return check_deal(p, tx);
	case TX_DKG_COMPLAIN:
		return check_complain(p, tx);
	case TX_DKG_CONFIRM:
		return check_confirm(p, tx);
	case TX_ADVANCE:
		return check_advance(p, tx);
	case TX_ROLL:
		return check_roll(p, tx);
	case TX_DEVICE:
		return check_device(p, tx);
	case TX_OPEN:
		return check_open(p, tx);
	case TX_CLOSE:
		return check_step(p, tx);
	case TX_END:
		return check_end(p, tx);
	case TX_KIOSK_CLOSING:
		return check_closing(p, tx);
	case TX_SHARE:
		return check_share(p, tx);
	case TX_RESULT:
		return check_result(p, tx);
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
		return check_first_report(p, tx);
	case TX_ROLL_CHANGE:
	case TX_CARD_CHANGE:
	case TX_EXTEND:
	case TX_NOTICE:
	case TX_CANCEL:
	case TX_REPORT:
	case TX_DECISION:
	case TX_STATEMENT:
	case TX_NEXT_VOTE:
		return check_amend(p, tx);
	case TX_MIXERS:
		return check_mixers(p, tx);
	case TX_MIX:
		return check_mix(p, tx);
	case TX_BALLOT:
	case TX_TEST:
		return check_ballot_once(p, tx, id);
	case TX_GENESIS:
		break;
	}
	return ST_INTERNAL;
}

enum status election_check(const struct election_params *p, const struct tx *tx,
                           struct verdict *verdict)
{
	enum status st = ST_PHASE;

	memcpy(verdict->params, p->hash, sizeof(verdict->params));
	if (check_is_of_phase(p->manifest, tx->type, p->phase)) {
		if (!tx_has_tracker(tx->type))
			tx_plain_id(verdict->id, tx);
		st = check_by_type(p, tx, verdict->id);
	}
	if (st != ST_OK)
		mem_wipe(verdict, sizeof(*verdict));
	return st;
}
