/*
 * town_message.c: what the people of a town say: see town.h.
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"

#include "common/base/alloc.h"
#include "common/rules/mixing.h"
#include "common/rules/state.h"
#include "crypto/belenios/belenios_credential.h"
#include "crypto/ceremony/threshold.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <stdlib.h>
#include <string.h>

enum { ROOM = 1 << 18 };

/* A body under construction. */
struct draft {
	uint8_t *buf;
	struct writer w;
};

static struct draft begin(enum tx_type type)
{
	struct draft d = { .buf = malloc(ROOM) };

	assert_non_null(d.buf);
	writer_init(&d.w, d.buf, ROOM);
	tx_begin(&d.w, type);
	return d;
}

static struct town_tx end(struct draft *d)
{
	struct town_tx tx = { .wire = d->buf };

	assert_int_equal(writer_end(&d->w, &tx.len), ST_OK);
	return tx;
}

static struct signable statement(struct town *t, const struct draft *d)
{
	const struct election_params *p = election_params(t->e);
	struct signable m = check_message(p, (enum tx_type)d->buf[0], d->buf + 1, d->w.pos - 1);

	params_unref(p);   /* the state holds it still */
	return m;
}

static struct town_tx sign(struct town *t, struct draft *d, const struct sign_secret *secret)
{
	const struct signable m = statement(t, d);
	uint8_t sig[64];

	sign_message(secret, sig, &m);
	writer_bytes(&d->w, sig, sizeof(sig));
	return end(d);
}

struct town_tx town_message(struct town *t, enum tx_type type, unsigned int trustee,
                            const void *message, size_t len)
{
	struct draft d = begin(type);

	tx_trustee_message_body(&d.w, (uint8_t)trustee, message, len);
	return sign(t, &d, &t->trustee[trustee - 1]);
}

/* --- ceremony -------------------------------------------------------------------------------- */

/* Of the present round. */
static const struct dkg_params *dkg(const struct town *t)
{
	return &t->e->now.params->dkg;
}

/* A deal is deterministic, so the one that was made for the commitment is used again. */
static const struct dkg_deal *make_deal(struct town *t, unsigned int trustee)
{
	static struct made {
		uint8_t params[sizeof(struct dkg_params)], self[sizeof(struct dkg_self)];
		struct dkg_deal deal;
	} all[DKG_MAX];
	const struct dkg_self *self = &t->self[trustee - 1];
	struct made *last = &all[trustee - 1];

	if (memcmp(last->params, dkg(t), sizeof(last->params)) != 0 ||
	    memcmp(last->self, self, sizeof(last->self)) != 0) {
		assert_int_equal(dkg_deal_make(dkg(t), &last->deal, self), ST_OK);
		memcpy(last->params, dkg(t), sizeof(last->params));
		memcpy(last->self, self, sizeof(last->self));
	}
	return &last->deal;
}

struct town_tx town_commit(struct town *t, unsigned int trustee)
{
	const struct dkg_deal *deal = make_deal(t, trustee);
	uint8_t commit[DKG_COMMIT_BYTES];

	dkg_commit(dkg(t), commit, (uint8_t)trustee, deal);
	return town_message(t, TX_DKG_COMMIT, trustee, commit, sizeof(commit));
}

struct town_tx town_deal(struct town *t, unsigned int trustee)
{
	const struct dkg_deal *deal = make_deal(t, trustee);
	size_t len = dkg_deal_len(dkg(t));
	uint8_t *bytes = malloc(len);
	struct town_tx tx;

	assert_non_null(bytes);
	dkg_deal_encode(dkg(t), bytes, deal);
	tx = town_message(t, TX_DKG_DEAL, trustee, bytes, len);
	free(bytes);
	return tx;
}

static struct dkg_deal *deal_on_chain(struct town *t, unsigned int dealer)
{
	const struct params_blob *b = &t->e->now.deal[dealer - 1];
	struct dkg_deal *deal = alloc_zero(1, sizeof(*deal));

	assert_non_null(deal);
	assert_int_equal(dkg_deal_decode(dkg(t), deal, b->bytes, b->len), ST_OK);
	return deal;
}

struct town_tx town_complain(struct town *t, unsigned int trustee)
{
	struct dkg_complaint list[DKG_MAX];
	size_t count = 0;
	size_t len;
	uint8_t bytes[8192];

	for (unsigned int i = 1; i <= t->n; i++) {
		struct dkg_deal *deal;
		struct scalar share;

		if (i == trustee || trustee_in(t->e->now.excluded, i))
			continue;
		deal = deal_on_chain(t, i);
		if (dkg_share_open(dkg(t), &share, &t->self[trustee - 1], (uint8_t)i,
		                   deal) != ST_OK)
			assert_int_equal(dkg_complaint_make(dkg(t), &list[count++],
			                                    &t->self[trustee - 1], (uint8_t)i,
			                                    deal), ST_OK);
		free(deal);
	}
	len = dkg_complaints_len(dkg(t), count);
	assert_true(len <= sizeof(bytes));
	if (dkg(t)->rounds && count == 0)
		dkg_complaints_encode_none(dkg(t), bytes, t->e->now.confirm_hash);
	else
		dkg_complaints_encode(dkg(t), bytes, list, count);
	return town_message(t, TX_DKG_COMPLAIN, trustee, bytes, len);
}

static void take_shares(struct town *t, trustee_set of)
{
	const struct dkg_deal *deals[DKG_MAX] = { NULL };
	struct dkg_deal *mine[DKG_MAX] = { NULL };

	for (unsigned int i = 1; i <= t->n; i++)
		if (!trustee_in(t->e->now.excluded, i))
			deals[i - 1] = mine[i - 1] = deal_on_chain(t, i);
	for (unsigned int i = 1; i <= t->n; i++)
		if (deals[i - 1] != NULL && trustee_in(of, i))
			assert_int_equal(dkg_share_sum(dkg(t), &t->share[i - 1], &t->self[i - 1],
			                               t->e->now.keys, deals), ST_OK);
	for (unsigned int i = 0; i < t->n; i++)
		free(mine[i]);
}

struct town_tx town_confirm_with(struct town *t, unsigned int trustee, const void *key_proof,
                                 size_t len)
{
	struct draft d = begin(TX_DKG_CONFIRM);

	tx_confirm_body(&d.w, (uint8_t)trustee, t->e->now.step_block, t->e->now.confirm_hash,
	                key_proof, len);
	return sign(t, &d, &t->trustee[trustee - 1]);
}

/* What Belenios has signed once the deals are known (protocol-ceremony.md 14.8). */
static void sign_keys(struct town *t, unsigned int trustee, uint8_t *bytes)
{
	struct dkg_deal *own = deal_on_chain(t, trustee);
	struct belenios_proof certs[DKG_MAX];
	const struct dkg_signed of = { certs, own->commit, &t->e->now.keys->share[trustee - 1] };

	for (unsigned int i = 0; i < t->n; i++)
		assert_int_equal(dkg_deal_cert(dkg(t), &certs[i], t->e->now.deal[i].bytes,
		                               t->e->now.deal[i].len), ST_OK);
	assert_int_equal(dkg_signatures_make(dkg(t), bytes, &t->self[trustee - 1], &of), ST_OK);
	free(own);
}

struct town_tx town_confirm(struct town *t, unsigned int trustee)
{
	uint8_t proof[TX_KEY_PROOF_BYTES];
	size_t len = dkg_key_proof_len(dkg(t));
	size_t more = dkg_signatures_len(dkg(t));

	if (len > 0) {
		take_shares(t, (trustee_set)(1u << (trustee - 1)));
		assert_int_equal(dkg_key_prove(dkg(t), proof, &t->self[trustee - 1],
		                               &t->share[trustee - 1],
		                               &t->e->now.keys->share[trustee - 1]), ST_OK);
	}
	if (more > 0)
		sign_keys(t, trustee, proof + len);
	return town_confirm_with(t, trustee, proof, len + more);
}

typedef struct town_tx (*town_say)(struct town *t, unsigned int trustee);

static void step(struct town *t, town_say say, trustee_set by)
{
	struct town_tx txs[LIMIT_TRUSTEES];
	trustee_set present = by & (trustee_set)~t->e->now.excluded;
	size_t len = 0;

	for (unsigned int i = 1; i <= t->n; i++)
		if (trustee_in(present, i))
			txs[len++] = say(t, i);
	town_block(t, txs, len);
	if ((present | t->e->now.excluded) != town_everyone(t))
		town_block_one(t, town_phase(t, TX_ADVANCE, present));
}

void town_ceremony(struct town *t, trustee_set by)
{
	step(t, town_commit, by);
	step(t, town_deal, by);
	step(t, town_complain, by);
	if (!dkg(t)->rounds)
		step(t, town_confirm, by);
	assert_int_equal(election_phase(t->e), PHASE_ENROL);
	if (dkg_key_proof_len(dkg(t)) == 0)   /* otherwise town_confirm has taken them */
		take_shares(t, town_everyone(t));
}

/* --- phases ---------------------------------------------------------------------------------- */

static struct town_tx cosign(struct town *t, struct draft *d, trustee_set by)
{
	const struct signable m = statement(t, d);
	uint8_t trustees[LIMIT_TRUSTEES], sigs[LIMIT_TRUSTEES][64];
	unsigned int count = 0;

	for (unsigned int i = 1; i <= t->n; i++) {
		if (!trustee_in(by, i))
			continue;
		trustees[count] = (uint8_t)i;
		sign_message(&t->trustee[i - 1], sigs[count++], &m);
	}
	tx_cosign_list(&d->w, trustees, (const uint8_t (*)[64])sigs, count);
	return end(d);
}

struct town_tx town_cosign(struct town *t, const uint8_t *body, size_t len, trustee_set by)
{
	struct draft d = { .buf = malloc(ROOM) };

	assert_non_null(d.buf);
	writer_init(&d.w, d.buf, ROOM);
	writer_bytes(&d.w, body, len);
	return cosign(t, &d, by);
}

struct town_tx town_phase(struct town *t, enum tx_type type, trustee_set by)
{
	struct draft d = begin(type);
	const struct roll *roll = election_roll(t->e);
	uint8_t y[GROUP_ELEMENT_BYTES_MAX];

	if (type == TX_ADVANCE) {
		tx_advance_body(&d.w, (uint8_t)t->e->now.phase, t->e->now.anchor);
	} else if (type == TX_OPEN) {
		assert_non_null(roll);
		group_encode(t->m->suite, y, &t->e->now.keys->y);
		tx_open_body(&d.w, t->e->now.anchor, roll->root, roll->count, roll->weight_sum, y,
		             group_element_len(t->m->suite));
	} else {
		tx_step_body(&d.w, t->e->now.anchor);
	}
	return cosign(t, &d, by);
}

/* --- enrolment ------------------------------------------------------------------------------- */

void town_credential(struct town *t, struct credential *out)
{
	char theirs[BELENIOS_CODE_TEXT];
	struct credential_code ours;

	if (manifest_is_belenios(t->m)) {
		belenios_code_generate(theirs);
		assert_int_equal(credential_derive_belenios(out, t->m->suite, t->m->belenios.uuid, theirs),
		                 ST_OK);
		return;
	}
	credential_code_generate(&ours);
	assert_int_equal(credential_derive(out, t->m->suite, t->m->election_id, &ours), ST_OK);
}

void town_roll_root(uint8_t out[static 32], const struct group *g, const void *entries,
                    size_t count)
{
	const uint8_t *entry = entries;
	struct merkle_frontier f;
	uint8_t leaf[32];

	merkle_frontier_init(&f);
	for (size_t i = 0; i < count; i++) {
		merkle_leaf_hash(leaf, entry + i * roll_entry_len(g), roll_entry_len(g));
		assert_int_equal(merkle_frontier_append(&f, leaf), ST_OK);
	}
	merkle_frontier_root(&f, out);
}

struct town_tx town_roll(struct town *t, const uint16_t *styles, const uint32_t *weights,
                         uint32_t voters)
{
	const struct group *g = t->m->suite;
	size_t entry_len = roll_entry_len(g);
	const uint32_t places = voters + manifest_vacant_count(t->m) - t->vacant_left_out;
	uint8_t *entries = malloc(places * entry_len + 1);
	struct draft d = begin(TX_ROLL);
	struct writer w;
	uint8_t root[32];

	assert_non_null(entries);
	assert_true(voters <= TOWN_VOTERS);
	writer_init(&w, entries, places * entry_len);
	for (uint32_t i = 0; i < voters; i++) {
		struct roll_entry e = { .weight = weights == NULL ? 1 : weights[i],
		                        .style = styles == NULL ? 0 : styles[i] };

		town_credential(t, &t->voter[i]);
		e.key = t->voter[i].key_bytes;
		roll_entry_write(&w, g, &e);
	}
	for (size_t i = 0; i < places - voters; i++)
		roll_entry_write(&w, g, &(struct roll_entry){
			.key = t->m->vacant_keys + i * MANIFEST_VACANT_KEY_BYTES, .weight = 1 });
	roll_sort(g, entries, places);
	t->voters = voters;
	town_roll_root(root, g, entries, places);
	tx_roll_body(&d.w, 0, 1, entries, places * entry_len, root);
	free(entries);
	return sign(t, &d, &t->registrar);
}

struct town_tx town_device(struct town *t, uint16_t kiosk)
{
	return town_labelled_device(t, kiosk, "Hall, left");
}

struct town_tx town_labelled_device(struct town *t, uint16_t kiosk, const char *label)
{
	struct draft d = begin(TX_DEVICE);
	uint8_t curve[32];

	rng_bytes(curve, sizeof(curve));
	tx_device_body(&d.w, kiosk, t->kiosk_key, curve, label);
	return sign(t, &d, &t->officer);
}

void town_enrol(struct town *t, const uint16_t *styles, const uint32_t *weights, uint32_t voters)
{
	struct town_tx txs[2] = { town_roll(t, styles, weights, voters), town_device(t, 0) };

	town_block(t, txs, 2);
}

void town_open(struct town *t)
{
	trustee_set by = town_everyone(t) & (trustee_set)~t->e->now.excluded;

	town_block_one(t, town_phase(t, TX_OPEN, by));
	assert_int_equal(ballot_setup_new(&t->setup, t->m, &t->e->now.keys->y, 4), ST_OK);
}

void town_close_and_end(struct town *t)
{
	trustee_set by = town_everyone(t) & (trustee_set)~t->e->now.excluded;

	town_block_one(t, town_phase(t, TX_CLOSE, by));
	town_block_one(t, town_phase(t, TX_END, by));
}

/* --- result ---------------------------------------------------------------------------------- */

struct town_tx town_share(struct town *t, unsigned int trustee)
{
	const struct election_params *p = election_params(t->e);
	struct element *partial = alloc_zero(p->sums->count, sizeof(*partial));
	size_t own = thdec_share_len(t->m->suite, p->sums->count);
	size_t len = own + thdec_factors_len(p->sums);
	uint8_t *bytes = malloc(len);
	uint8_t proof[DLEQ_BYTES_MAX];
	struct town_tx tx;

	assert_non_null(partial);
	assert_non_null(bytes);
	assert_int_equal(thdec_share_make(p->sums, partial, proof, (uint8_t)trustee,
	                                  &t->share[trustee - 1], &p->share_key[trustee - 1]),
	                 ST_OK);
	thdec_share_encode(t->m->suite, bytes, partial, p->sums->count, proof);
	assert_int_equal(thdec_factors_make(p->sums, bytes + own, partial, &t->share[trustee - 1],
	                                    &p->share_key[trustee - 1]), ST_OK);
	tx = town_message(t, TX_SHARE, trustee, bytes, len);
	params_unref(p);
	free(partial);
	free(bytes);
	return tx;
}

/* Numbers of a last layer are found by trying. */
static void find_numbers(uint8_t *layer, const struct mix_statement *s)
{
	size_t len = dlog_slots(s->bound, s->len);
	struct dlog_slot *slots = alloc_zero(len, sizeof(*slots));
	struct dlog dlog;

	assert_non_null(slots);
	assert_int_equal(dlog_init(&dlog, s->g, slots, len), ST_OK);
	assert_int_equal(mix_find_numbers_var(layer, s, &dlog), ST_OK);
	free(slots);
}

struct town_tx town_layer_at(struct town *t, size_t list, uint8_t turn, uint8_t layer,
                             uint16_t contest, uint16_t index, unsigned int trustee)
{
	const struct election_params *p = election_params(t->e);
	struct draft d = begin(TX_MIX);
	struct mix_statement s;
	void *secrets, *room;
	uint8_t *to;

	mixing_statement(&s, p, list);
	secrets = mem_secret_alloc(mix_secret_bytes());
	room = alloc_zero(1, mix_room_bytes(s.g));
	assert_non_null(secrets);
	assert_non_null(room);
	tx_mix_place(&d.w, turn, layer, contest, index);
	to = writer_room(&d.w, mix_len(&s));
	assert_non_null(to);
	assert_int_equal(mix_prove(to, &s, &t->share[mixing_next(p) - 1], secrets, room), ST_OK);
	if (s.layer + 1 == mix_layers(s.members))
		find_numbers(to, &s);
	mem_secret_free(secrets);
	free(room);
	params_unref(p);
	return sign(t, &d, &t->trustee[trustee - 1]);
}

struct town_tx town_layer(struct town *t, size_t list)
{
	const struct election_params *p = election_params(t->e);
	const struct thdec_list *l = &p->tally->lists[list];
	struct town_tx tx = town_layer_at(t, list, p->mixing.turn, p->mixing.layers,
	                                  (uint16_t)l->contest, (uint16_t)l->list, mixing_next(p));

	params_unref(p);
	return tx;
}

struct town_tx town_mixers(struct town *t, uint8_t turn, trustee_set by)
{
	struct draft d = begin(TX_MIXERS);

	tx_mixers_body(&d.w, t->e->now.end_block, turn);
	return cosign(t, &d, by);
}

struct town_tx town_named_mixers(struct town *t, uint8_t turn, trustee_set members, trustee_set by)
{
	struct draft d = begin(TX_MIXERS);

	tx_mixers_body(&d.w, t->e->now.end_block, turn);
	tx_mixers_members(&d.w, members);
	return cosign(t, &d, by);
}

void town_mix(struct town *t)
{
	while (!election_is_mixed(t->e))
		for (size_t i = 0, layers = t->e->now.mixing.is.layers;
		     i < election_tally(t->e)->lists_len && layers == t->e->now.mixing.is.layers; i++)
			town_block_one(t, town_layer(t, i));
}

struct town_tx town_result(struct town *t, trustee_set by)
{
	struct draft d = begin(TX_RESULT);
	size_t room = election_tally(t->e)->aggregates_len;
	uint64_t *counts = alloc_zero(room + 1, sizeof(*counts));
	uint32_t len;

	assert_non_null(counts);
	assert_int_equal(election_combine(t->e, counts, room, &len), ST_OK);
	tx_result_body(&d.w, t->e->now.anchor, t->e->now.end_height, counts, len);
	free(counts);
	return manifest_signs_result(t->m) ? cosign(t, &d, by) : end(&d);
}

void town_finish(struct town *t)
{
	trustee_set by = town_everyone(t) & (trustee_set)~t->e->now.excluded;
	unsigned int have = 0;

	for (unsigned int i = 1; i <= t->n && have < t->m->threshold; i++) {
		if (election_tally(t->e)->opened_len == 0 || !trustee_in(by, i))
			continue;
		town_block_one(t, town_share(t, i));
		have++;
	}
	town_mix(t);
	town_block_one(t, town_result(t, by));
	assert_int_equal(election_phase(t->e), PHASE_FINAL);
}

/* --- ballots --------------------------------------------------------------------------------- */

static struct town_tx make_ballot(struct town *t, uint32_t voter, struct ballot_intent *intent,
                                  const uint32_t *selections, size_t len, struct scalar *slip,
                                  uint8_t *tracker)
{
	uint8_t blinding[32], device[32];
	struct ballot_locked *b;
	struct town_tx tx;

	rng_bytes(blinding, sizeof(blinding));
	rng_bytes(device, sizeof(device));
	intent->credential = &t->voter[voter];
	intent->blinding = blinding;
	intent->device = device;
	assert_int_equal(ballot_lock(&b, t->setup, intent, selections, len), ST_OK);
	if (slip != NULL)
		*slip = *b->slip;
	if (tracker != NULL)
		memcpy(tracker, b->tracker, 32);
	assert_int_equal(ballot_cast(b, t->setup, intent), ST_OK);
	tx.len = b->wire_len;
	tx.wire = malloc(tx.len);
	assert_non_null(tx.wire);
	memcpy(tx.wire, b->wire, tx.len);
	ballot_locked_free(b);
	return tx;
}

struct town_tx town_ballot(struct town *t, uint32_t voter, uint16_t style,
                           const uint32_t *selections, size_t len)
{
	struct ballot_intent intent = { .style = style };

	return make_ballot(t, voter, &intent, selections, len, NULL, NULL);
}

struct town_tx town_reballot(struct town *t, uint32_t voter, uint16_t style,
                             const uint32_t *selections, size_t len, const uint8_t *replaced,
                             const struct scalar *old_slip, struct scalar *slip,
                             uint8_t tracker[static 32])
{
	struct ballot_intent intent = { .style = style, .replaced = replaced, .old_slip = old_slip };

	return make_ballot(t, voter, &intent, selections, len, slip, tracker);
}

struct town_tx town_test(struct town *t, uint32_t voter, uint16_t style,
                         const uint32_t *selections, size_t len)
{
	uint8_t blinding[32], device[32];
	struct ballot_intent intent = { .style = style, .credential = &t->voter[voter],
	                                .blinding = blinding, .device = device };
	struct draft d = { .buf = malloc(ROOM) };
	struct ballot_locked *b;
	size_t written;

	assert_non_null(d.buf);
	rng_bytes(blinding, sizeof(blinding));
	rng_bytes(device, sizeof(device));
	assert_int_equal(ballot_lock(&b, t->setup, &intent, selections, len), ST_OK);
	assert_int_equal(ballot_open_test(b, 0, t->kiosk_key, d.buf, ROOM, &written), ST_OK);
	assert_int_equal(ballot_cast(b, t->setup, &intent), ST_PHASE);
	ballot_locked_free(b);
	writer_init(&d.w, d.buf, ROOM);
	d.w.pos = written;
	return sign(t, &d, &t->kiosk);
}
