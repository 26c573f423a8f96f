/*
 * check_ballot.c: proofs and signatures of ballots and tests, one by one and in batches.
 *
 * What is cheap comes first (attacks N76): bytes, roll, style, then keys and signatures, then the
 * proof.
 *
 * Invariant: a batch and a single check accept the same set; whatever a batch refuses is checked
 * again alone, so that the reason is the same too.
 */
#include "common/rules/check_ballot.h"

#include "common/ballot/ballot_text.h"
#include "common/ballot/facts.h"
#include "common/base/alloc.h"
#include "crypto/mem.h"
#include "crypto/proof/batch.h"
#include "crypto/sign.h"

#include <stdlib.h>
#include <string.h>

enum {
	CHECK_ITEMS_MAX = 1024,
	CHECK_TERMS_MAX = 24576,
	CHECK_ROWS_MAX = 24576,
	TOGETHER = 4,     /* ballots whose keys are read at once */
	KEYS_MAX = 5      /* of a ballot, with the R of its signatures */
};

/* A ballot whose bytes, roll entry and keys are in order: what is left are equations. */
struct prepared {
	struct ballot b;
	struct ballotproof_setup setup;
	struct ballotproof_bytes bytes;
	struct element credential;
	struct element old_slip;
	struct element r, old_r;              /* the R of their signatures, where has_r */
	uint32_t voter;                       /* on the roll */
	bool has_r;
	uint8_t ctx[BALLOTPROOF_CTX_BYTES];   /* this, setup and bytes: not of a Belenios suite */
};

/* --- what both ways begin with ---------------------------------------------------------------- */

/* A key that signs: canonical and not the identity. */
static enum status decode_key(const struct group *g, struct element *out, const uint8_t *bytes)
{
	enum status st = group_decode_var(g, out, bytes);

	if (st != ST_OK)
		return st;
	return group_is_identity(g, out) ? ST_KEY : ST_OK;
}

static void prepare_proof(const struct election_params *p, const struct ballot_body *body,
                          struct ballotproof_setup *setup, struct ballotproof_bytes *bytes,
                          uint8_t *ctx)
{
	*setup = ballot_setup_style(p->ballots, body->style);
	bytes->ciphertexts = body->ciphertexts;
	bytes->ciphertexts_len = ballotproof_ciphertexts_len(setup->g, setup->layout);
	bytes->proof = body->proof;
	bytes->proof_len = body->proof_len;
	ballot_context(ctx, p->ballots, body);
}

/* protocol.md §7: the slip key that a later ballot would have to hold is a key at all. */
static enum status check_slip_key(const struct election_params *p, const struct ballot_body *body)
{
	struct element key;

	return body->slip_key == NULL ? ST_OK :
	       decode_key(p->manifest->suite, &key, body->slip_key);
}

/* The keys of a ballot, one after the other: the first that is wrong says why. */
static enum status decode_keys(const struct election_params *p, struct prepared *r)
{
	const struct group *g = p->manifest->suite;
	enum status st;

	if ((st = decode_key(g, &r->credential, r->b.credential)) != ST_OK ||
	    (st = check_slip_key(p, &r->b.body)) != ST_OK)
		return st;
	return r->b.old_slip_key == NULL ? ST_OK :
	       decode_key(g, &r->old_slip, r->b.old_slip_key);
}

/* The keys of some ballots, and the R of their signatures: several points read at once cost less.
 * has_r says whose are all good. */
static void read_keys(const struct group *g, struct prepared *const r[], size_t len)
{
	struct element *points[TOGETHER * KEYS_MAX] = { NULL }, slip_key[TOGETHER];
	const uint8_t *bytes[TOGETHER * KEYS_MAX] = { NULL };
	size_t ends[TOGETHER], all = 0;
	enum status st;

	for (size_t i = 0; i < len; i++) {
		const struct ballot *b = &r[i]->b;
		struct element *const to[KEYS_MAX] = { &r[i]->credential, &r[i]->r, &slip_key[i],
			                               &r[i]->old_slip, &r[i]->old_r };
		const uint8_t *const from[KEYS_MAX] = { b->credential, b->signature, b->body.slip_key,
			                                b->old_slip_key, b->old_signature };
		size_t keys = from[2] == NULL ? 2 : from[3] == NULL ? 3 : KEYS_MAX;

		memcpy(points + all, to, keys * sizeof(to[0]));
		memcpy(bytes + all, from, keys * sizeof(from[0]));
		ends[i] = all += keys;
	}
	st = group_decode_many_var(g, points, bytes, all);
	(void)st;   /* what is no point is the identity now, which no key may be */
	for (size_t i = 0, at = 0; i < len; i++)
		for (r[i]->has_r = true; at < ends[i]; at++)
			r[i]->has_r = r[i]->has_r && !group_is_identity(g, points[at]);
}

static enum status prepare_bytes(const struct election_params *p, const struct tx *tx,
                                 const struct ballot *decoded, struct prepared *out)
{
	struct roll_entry entry;
	enum status st;

	if (decoded != NULL)
		out->b = *decoded;
	else if ((st = ballot_decode(&out->b, p->manifest, tx)) != ST_OK)
		return st;
	out->voter = roll_find(p->roll, out->b.credential);
	if (out->voter == ROLL_NONE)
		return ST_ROLL;
	roll_at(p->roll, out->voter, &entry);
	return entry.style == out->b.body.style ? ST_OK : ST_STYLE;
}

/* 1..TOGETHER ballots */
static void prepare_some(const struct election_params *p, const struct tx *txs, size_t len,
                         const struct ballot *const *decoded, struct prepared *out,
                         enum status *results)
{
	struct prepared *good[TOGETHER] = { NULL };
	size_t good_len = 0;

	for (size_t i = 0; i < len; i++) {
		results[i] = prepare_bytes(p, &txs[i], decoded == NULL ? NULL : decoded[i], &out[i]);
		if (results[i] == ST_OK)
			good[good_len++] = &out[i];
	}
	if (good_len > 0)
		read_keys(p->manifest->suite, good, good_len);
	for (size_t i = 0; i < len; i++) {
		if (results[i] == ST_OK && !out[i].has_r)
			results[i] = decode_keys(p, &out[i]);
		if (results[i] == ST_OK && p->ballots->belenios == NULL)
			prepare_proof(p, &out[i].b.body, &out[i].setup, &out[i].bytes, out[i].ctx);
	}
}

static enum status prepare(const struct election_params *p, const struct tx *tx,
                           struct prepared *out)
{
	enum status st;

	prepare_some(p, tx, 1, NULL, out, &st);
	return st;
}

/* --- scratch --------------------------------------------------------------------------------- */

static void work_free(struct ballotproof_work *w)
{
	free(w->points);
	free(w->scalars);
	*w = (struct ballotproof_work){ 0 };
}

static enum status work_fit(struct ballotproof_work *w, const struct ballotproof_setup *setup)
{
	size_t points = ballotproof_work_points(setup->g, setup->layout);
	size_t scalars = ballotproof_work_scalars(setup->layout);

	if (w->points_len >= points && w->scalars_len >= scalars)
		return ST_OK;
	work_free(w);
	w->points = alloc_zero(points, sizeof(*w->points));
	w->scalars = alloc_zero(scalars, sizeof(*w->scalars));
	if (w->points == NULL || w->scalars == NULL) {
		work_free(w);
		return ST_NO_MEMORY;
	}
	w->points_len = points;
	w->scalars_len = scalars;
	return ST_OK;
}

/* --- one by one ------------------------------------------------------------------------------ */

static enum status verify_signatures(const struct election_params *p, const struct prepared *r)
{
	const struct group *g = p->manifest->suite;
	struct signable m = ballot_message(p->ballots, "ballot", &r->b.body);
	enum status st = schnorr_verify(g, &r->credential, &m, r->b.signature, schnorr_len(g));

	if (st != ST_OK || r->b.old_slip_key == NULL)
		return st;
	m = ballot_message(p->ballots, "revote", &r->b.body);
	return schnorr_verify(g, &r->old_slip, &m, r->b.old_signature, schnorr_len(g));
}

static enum status verify_proof(const struct prepared *r)
{
	struct ballotproof_work work = { 0 };
	enum status st = work_fit(&work, &r->setup);

	if (st == ST_OK)
		st = ballotproof_verify(&r->setup, &work, r->ctx, &r->bytes);
	work_free(&work);
	return st;
}

/*
 * protocol-belenios.md §3: the text is of this election and of this credential, signed with it, and
 * every proof in it holds.  All but the proofs comes before our own signatures' check: it is cheap.
 */
static enum status verify_text(const struct election_params *p, const struct prepared *r)
{
	struct bel_vote *v = NULL;
	enum status st;

	if ((st = ballot_text_read(&v, p->ballots, &r->b.body)) == ST_OK &&
	    (st = ballot_text_credential(v, p->ballots, r->b.credential)) == ST_OK &&
	    (st = verify_signatures(p, r)) == ST_OK &&
	    (st = ballot_text_signature(v, p->ballots, r->b.text_signature)) == ST_OK)
		st = ballot_text_check(v, p->ballots);
	bel_vote_free(v);
	return st;
}

/* One after the other, for the first reason of protocol.md §7.7. */
static enum status verify_in_turn(const struct election_params *p, const struct prepared *r)
{
	enum status st;

	if (p->ballots->belenios != NULL)
		return verify_text(p, r);
	st = verify_signatures(p, r);
	return st == ST_OK ? verify_proof(r) : st;
}

static enum status verify_opened(const struct election_params *p, const struct ballot_test *t)
{
	struct ballotproof_setup setup;
	struct ballotproof_bytes bytes;
	struct ballotproof_work work = { 0 };
	uint8_t ctx[BALLOTPROOF_CTX_BYTES];
	uint64_t values[LIMIT_BALLOT_CIPHERTEXTS];
	enum status st;

	prepare_proof(p, &t->body, &setup, &bytes, ctx);
	if ((st = work_fit(&work, &setup)) != ST_OK)
		return st;
	for (size_t i = 0; i < t->body.ciphertexts_len; i++)
		values[i] = ballot_test_selection(t, p->manifest, i);
	st = ballotproof_opened(&setup, &work, ctx, &bytes, t->openings,
	                        ballotproof_openings_len(setup.g, setup.layout),
	                        values, t->body.ciphertexts_len);
	work_free(&work);
	return st;
}

/* The text names its credential, which is a member of the group because the roll's are. */
static enum status verify_opened_text(const struct election_params *p,
                                      const struct ballot_test *t)
{
	const struct group *g = p->manifest->suite;
	uint8_t credential[GROUP_ELEMENT_BYTES_MAX];
	struct bel_vote *v = NULL;
	enum status st;

	if ((st = ballot_text_read(&v, p->ballots, &t->body)) != ST_OK)
		return st;
	group_encode(g, credential, &v->credential);
	if (roll_find(p->roll, credential) == ROLL_NONE)
		st = ST_ROLL;
	else if ((st = ballot_text_check(v, p->ballots)) == ST_OK)
		st = ballot_text_opened(v, p->ballots, t);
	bel_vote_free(v);
	return st;
}

static enum status check_test(const struct election_params *p, const struct tx *tx, uint8_t *id)
{
	struct ballot_test t;
	struct signable m;
	enum status st;

	if ((st = ballot_test_decode(&t, p->manifest, tx)) != ST_OK)
		return st;
	m = check_message(p, TX_TEST, t.sig.body, t.sig.body_len);
	if ((st = sign_verify(t.kiosk_key, t.sig.sig, &m)) != ST_OK ||
	    (st = check_slip_key(p, &t.body)) != ST_OK)
		return st;
	memcpy(id, t.id, TX_ID_BYTES);
	return p->ballots->belenios != NULL ? verify_opened_text(p, &t) : verify_opened(p, &t);
}

/* --- in batches ------------------------------------------------------------------------------ */

struct checker {
	void *mem;
	size_t mem_len;
	struct ballotproof_work work;
	size_t bad[CHECK_ITEMS_MAX];
	size_t items[CHECK_ITEMS_MAX];   /* item of the batch -> index of the transaction */
	size_t items_len;
	struct choices **read;           /* of this run; NULL: nobody asks for them */
};

enum status checker_new(struct checker **out)
{
	*out = alloc_zero(1, sizeof(**out));
	return *out == NULL ? ST_NO_MEMORY : ST_OK;
}

void checker_free(struct checker *c)
{
	if (c == NULL)
		return;
	work_free(&c->work);
	free(c->mem);
	free(c);
}

/* Who signs, and how. */
struct signer {
	const struct element *key, *r;
	const uint8_t *key_bytes, *signature;
};

static enum status collect_signature(struct batch *b, const struct election_params *p,
                                     const struct prepared *r, const char *purpose,
                                     const struct signer *by)
{
	const struct group *g = p->manifest->suite;
	const struct signable m = ballot_message(p->ballots, purpose, &r->b.body);
	struct schnorr_claim claim = { .r = *by->r };
	enum status st = r->has_r ? schnorr_claim_read(g, &claim, by->key_bytes, &m, by->signature) :
	                            schnorr_claim(g, &claim, by->key, &m, by->signature,
	                                          schnorr_len(g));

	if (st == ST_OK)
		batch_schnorr(b, BALLOTPROOF_BASE_G, by->key, &claim);
	return st;
}

static enum status collect(struct checker *c, struct batch *b, const struct election_params *p,
                           const struct prepared *r)
{
	const struct signer voter = { &r->credential, &r->r, r->b.credential, r->b.signature };
	const struct signer slip = { &r->old_slip, &r->old_r, r->b.old_slip_key,
		                     r->b.old_signature };
	size_t terms = ballotproof_batch_terms(r->setup.layout) + 4;
	enum status st;

	if ((st = work_fit(&c->work, &r->setup)) != ST_OK ||
	    (st = batch_item_open(b, terms, ballotproof_batch_row(r->setup.layout))) != ST_OK)
		return st;
	if ((st = collect_signature(b, p, r, "ballot", &voter)) != ST_OK ||
	    (r->b.old_slip_key != NULL &&
	     (st = collect_signature(b, p, r, "revote", &slip)) != ST_OK) ||
	    (st = ballotproof_collect(b, &r->setup, &c->work, r->ctx, &r->bytes)) != ST_OK) {
		batch_item_drop(b);
		return st;
	}
	batch_item_close(b);
	return ST_OK;
}

/* The batch refused it: alone, it says why. */
static enum status reason_alone(const struct election_params *p, const struct tx *tx)
{
	struct prepared r;
	enum status st = prepare(p, tx, &r);

	if (st == ST_OK)
		st = verify_in_turn(p, &r);
	return st == ST_OK ? ST_INTERNAL : st;   /* batch and single must agree */
}

/* Verify what was collected. */
static void settle(struct checker *c, struct batch *b, const struct election_params *p,
                   const struct tx *txs, enum status *results)
{
	size_t bad_len = 0;

	if (c->items_len > 0 && batch_verify(b, c->bad, &bad_len) != ST_OK)
		for (size_t i = 0; i < bad_len; i++)
			results[c->items[c->bad[i]]] = reason_alone(p, &txs[c->items[c->bad[i]]]);
	batch_reset(b);
	c->items_len = 0;
}

static enum status ready(struct checker *c, struct batch *b, const struct election_params *p,
                         const struct batch_room *room)
{
	size_t need = batch_bytes(p->manifest->suite, p->ballots->bases_len, room);

	if (need == 0)
		return ST_INTERNAL;
	if (c->mem_len < need) {
		free(c->mem);
		c->mem_len = 0;
		need = (need + 63) / 64 * 64;
		c->mem = aligned_alloc(64, need);
		if (c->mem == NULL)
			return ST_NO_MEMORY;
		c->mem_len = need;
	}
	batch_init(b, p->manifest->suite, p->ballots->bases, p->ballots->bases_len, room, c->mem,
	           c->mem_len);
	return ST_OK;
}

/* --- alone ----------------------------------------------------------------------------------- */

/* A batch of one: proof and signatures are one sum.  False: not good, or there was no memory. */
static bool is_good_at_once(const struct election_params *p, const struct prepared *r)
{
	const struct batch_room room = {
		.items = 1, .terms = ballotproof_batch_terms(r->setup.layout) + 4,
		.rows = ballotproof_batch_row(r->setup.layout),
	};
	struct checker *c = NULL;
	struct batch b;
	size_t bad, bad_len;
	bool is_good = false;

	if (checker_new(&c) == ST_OK && ready(c, &b, p, &room) == ST_OK) {
		is_good = collect(c, &b, p, r) == ST_OK && batch_verify(&b, &bad, &bad_len) == ST_OK;
		batch_wipe(&b);
	}
	checker_free(c);
	return is_good;
}

static enum status check_ballot(const struct election_params *p, const struct tx *tx, uint8_t *id)
{
	struct prepared r;
	enum status st = prepare(p, tx, &r);

	if (st != ST_OK)
		return st;
	memcpy(id, r.b.id, TX_ID_BYTES);
	if (p->ballots->belenios == NULL && is_good_at_once(p, &r))
		return ST_OK;
	return verify_in_turn(p, &r);
}

enum status check_ballot_once(const struct election_params *p, const struct tx *tx,
                              uint8_t id[static TX_ID_BYTES])
{
	return tx->type == TX_BALLOT ? check_ballot(p, tx, id) : check_test(p, tx, id);
}

/* --- many ------------------------------------------------------------------------------------ */

/* No memory: they are read again, which costs time and nothing else. */
static struct choices *keep_choices(const struct checker *c, const struct prepared *r,
                                    const struct tx *tx)
{
	size_t len = r->b.body.ciphertexts_len;
	struct choices *read = alloc_zero(1, sizeof(*read) + len * sizeof(read->at[0]) + tx->wire_len);

	if (read == NULL)
		return NULL;
	read->wire = memcpy(read->at + len, tx->wire, tx->wire_len);
	read->wire_len = tx->wire_len;
	read->ballot = r->b;
	facts_move_ballot(&read->ballot, read->wire, tx->wire);
	read->voter = r->voter;
	read->len = len;
	ballotproof_ciphertexts(&c->work, read->at, read->len);
	return read;
}

/* One run of a checker. */
struct run {
	struct checker *c;
	struct batch *batch;
	const struct election_params *p;
	const struct tx *txs;
	const struct ballot *const *decoded;
	enum status *results;
	struct verdict *verdicts;
};

/* One ballot into the batch; settles and tries again when the batch is full. */
static enum status take(const struct run *run, size_t at, const struct prepared *r)
{
	const struct election_params *p = run->p;
	struct checker *c = run->c;
	enum status st = collect(c, run->batch, p, r);

	memcpy(run->verdicts[at].id, r->b.id, sizeof(run->verdicts[at].id));
	if (st == ST_AGAIN && c->items_len > 0) {
		settle(c, run->batch, p, run->txs, run->results);
		st = collect(c, run->batch, p, r);
	}
	if (st == ST_AGAIN)   /* larger than any batch */
		return check_ballot_once(p, &run->txs[at], run->verdicts[at].id);
	if (st == ST_NO_MEMORY)
		return st;
	if (st != ST_OK)
		return reason_alone(p, &run->txs[at]);
	c->items[c->items_len++] = at;
	if (c->read != NULL)
		c->read[at] = keep_choices(c, r, &run->txs[at]);
	return ST_OK;
}

/* The ballots that follow each other from there on, a few at most: how many there were. */
static size_t take_some(const struct run *run, size_t at, size_t len)
{
	struct prepared r[TOGETHER];
	size_t some = 0;

	while (some < TOGETHER && at + some < len && run->txs[at + some].type == TX_BALLOT)
		some++;
	prepare_some(run->p, &run->txs[at], some, run->decoded == NULL ? NULL : run->decoded + at, r,
	             &run->results[at]);
	for (size_t i = 0; i < some; i++)
		if (run->results[at + i] == ST_OK)
			run->results[at + i] = take(run, at + i, &r[i]);
	return some;
}

void checker_run(struct checker *c, const struct election_params *p, const struct tx *txs,
                 size_t len, enum status *results, struct verdict *verdicts)
{
	checker_run_reading(c, p, txs, len, results, verdicts, NULL);
}

void checker_run_reading(struct checker *c, const struct election_params *p, const struct tx *txs,
                         size_t len, enum status *results, struct verdict *verdicts,
                         struct choices **read)
{
	checker_run_decoded(c, p, txs, NULL, len, results, verdicts, read);
}

void checker_run_decoded(struct checker *c, const struct election_params *p, const struct tx *txs,
                         const struct ballot *const *decoded, size_t len, enum status *results,
                         struct verdict *verdicts, struct choices **read)
{
	/* Belenios's proofs do not add up: each ballot of that kind is checked alone. */
	bool batching = p->ballots != NULL && p->ballots->belenios == NULL &&
	                check_is_of_phase(p->manifest, TX_BALLOT, p->phase);
	struct batch *b = batching ? alloc_zero(1, sizeof(*b)) : NULL;
	const struct batch_room room = {
		.items = CHECK_ITEMS_MAX, .terms = CHECK_TERMS_MAX, .rows = CHECK_ROWS_MAX,
	};
	struct run run = {
		.c = c, .p = p, .txs = txs, .decoded = decoded, .results = results, .verdicts = verdicts,
	};

	if (b != NULL && ready(c, b, p, &room) != ST_OK) {
		free(b);
		b = NULL;
	}
	run.batch = b;
	c->items_len = 0;
	c->read = read;
	for (size_t i = 0; i < len; i++) {
		if (read != NULL)
			read[i] = NULL;
		memcpy(verdicts[i].params, p->hash, sizeof(verdicts[i].params));
	}
	for (size_t i = 0; i < len;) {
		size_t taken = b == NULL ? 0 : take_some(&run, i, len);

		if (taken == 0)
			results[i] = election_check(p, &txs[i], &verdicts[i]);
		i += taken > 0 ? taken : 1;
	}
	if (b != NULL) {
		settle(c, b, p, txs, results);
		batch_wipe(b);
	}
	free(b);
	for (size_t i = 0; i < len; i++) {
		if (results[i] == ST_OK)
			continue;
		mem_wipe(&verdicts[i], sizeof(verdicts[i]));
		if (read != NULL) {
			free(read[i]);
			read[i] = NULL;
		}
	}
}
