/*
 * test_dialect_trustees.c: the ceremony and the shares of elections that Belenios verifies, on the
 * chain (protocol-ceremony.md §14): what is false is refused, whoever is left out ends it, and what
 * comes out is what Belenios's own checks take.
 */
#include "common/rules/dialect_trustees.h"

#include "common/base/alloc.h"
#include "common/belenios/encode.h"
#include "common/office/act.h"
#include "common/rules/judge.h"
#include "common/rules/state.h"
#include "crypto/belenios/belenios_impl.h"
#include "crypto/belenios/belenios_trustee.h"
#include "crypto/rng.h"
#include "tests/unit/lib/ceremony.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"

#include <stdlib.h>
#include <string.h>

#define DEFINITION(format, suite, threshold, trustees, more) \
	"{ \"format\": " format ", " \
	"\"title\":{\"en\":\"Town\"},\"languages\":[\"en\"],\"suite\":\"" suite "\"," more \
	"\"threshold\":" threshold ",\"trustees\":[" trustees "],\"registrar\":\"registrar.card\"," \
	"\"officer\":\"officer.card\",\"publish_min\":1,\"dkg_min_minutes\":0,\"rehearsal\":true," \
	"\"units\":[{\"id\":\"u\",\"name\":{\"en\":\"U\"}}]," \
	"\"styles\":[{\"id\":\"s\",\"unit\":\"u\",\"contests\":[\"c\"]}]," \
	"\"contests\":[{\"id\":\"c\",\"type\":\"choose\",\"min\":1,\"max\":1,\"blank\":true," \
	"\"title\":{\"en\":\"C\"},\"options\":[{\"id\":\"a\",\"name\":{\"en\":\"A\"}}," \
	"{\"id\":\"b\",\"name\":{\"en\":\"B\"}}]}]}"
#define THEIRS "\"belenios\":{\"administrator\":\"A\",\"credential_authority\":\"R\"},"
#define THREE "\"t1.card\",\"t2.card\",\"t3.card\""
#define FOUR THREE ",\"t4.card\""
#define TWO "\"t1.card\",\"t2.card\""

static const char TWO_OF_THREE[] = DEFINITION("1", "belenios-2048", "2", THREE, THEIRS);
static const char THREE_OF_FOUR[] = DEFINITION("1", "rfc3526-2048", "3", FOUR, THEIRS);
static const char TWO_OF_TWO[] = DEFINITION("1", "rfc3526-2048", "2", TWO, THEIRS);
static const char NATIVE[] = DEFINITION("1", "ristretto255", "2", THREE, "");
/* With what newer versions of Belenios want signed. */
static const char SECOND_TWO_OF_THREE[] = DEFINITION("2", "belenios-2048", "2", THREE, THEIRS);
static const char SECOND_THREE_OF_FOUR[] = DEFINITION("2", "rfc3526-2048", "3", FOUR, THEIRS);
static const char SECOND_TWO_OF_TWO[] = DEFINITION("2", "rfc3526-2048", "2", TWO, THEIRS);

static struct town town;
static struct town *const t = &town;

typedef struct town_tx (*say)(struct town *t, unsigned int trustee);

/* All do a step, but those in silent. */
static void step(say what, trustee_set silent)
{
	struct town_tx txs[LIMIT_TRUSTEES];
	size_t len = 0;

	for (unsigned int i = 1; i <= t->n; i++)
		if (!trustee_in(silent, i))
			txs[len++] = what(t, i);
	if (len > 0)
		town_block(t, txs, len);
}

static void advance(void)
{
	town_block_one(t, town_phase(t, TX_ADVANCE, town_everyone(t)));
}

/* The inner message of a trustee's transaction; its length to *len. */
static uint8_t *message(const struct town_tx *tx, size_t *len)
{
	struct tx_trustee_message m;
	struct tx opened;

	assert_int_equal(tx_decode(&opened, tx->wire, tx->len), ST_OK);
	assert_int_equal(tx_trustee_message_decode(&m, &opened), ST_OK);
	*len = m.message_len;
	return tx->wire + (m.message - tx->wire);
}

static enum status say_once(struct town_tx tx)
{
	enum status st = town_try(t, &tx);

	town_tx_free(&tx);
	return st;
}

/* --- deals ----------------------------------------------------------------------------------- */

static void a_deal_with_a_false_signature_is_refused(void **state)
{
	size_t len, other_len, tail = belenios_proof_len(group_belenios2048());
	struct town_tx good, other;
	struct judgement j;
	struct evidence e = { .kind = EVIDENCE_FALSE_MESSAGE };
	uint8_t *bytes, *others;

	town_new(t, 3, TWO_OF_THREE);
	step(town_commit, 0);
	good = town_deal(t, 1);
	other = town_deal(t, 2);
	bytes = message(&good, &len);
	others = message(&other, &other_len);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len)), ST_OK);
	/* As it would be natively; and with more. */
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len - tail)), ST_FORMAT);
	/* Another trustee's signature of its own coefficients. */
	memcpy(bytes + len - tail, others + len - tail, tail);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len)), ST_SIGNATURE);
	town_tx_free(&other);
	other = town_message(t, TX_DKG_DEAL, 1, bytes, len);
	e.tx = other.wire;
	e.tx_len = other.len;
	assert_int_equal(judge_check(&j, &e, t->m, NULL), ST_OK);
	assert_int_equal(j.role, CULPRIT_TRUSTEE);
	assert_int_equal(j.index, 1);
	assert_int_equal(j.why, ST_SIGNATURE);
	e.tx = good.wire;
	memset(bytes + len - tail, 0xff, tail);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len)), ST_SCALAR);
	town_tx_free(&other);
	town_tx_free(&good);
	town_free(t);
}

/* protocol-ceremony.md 14.8: the certificate with its place stands behind the coefficients'. */
static void a_deal_of_format_2_has_a_certificate_for_its_place(void **state)
{
	size_t len, other_len, tail = belenios_proof_len(group_belenios2048());
	struct town_tx good, other;
	uint8_t *bytes, *others;

	town_new(t, 3, SECOND_TWO_OF_THREE);
	step(town_commit, 0);
	good = town_deal(t, 1);
	other = town_deal(t, 2);
	bytes = message(&good, &len);
	others = message(&other, &other_len);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len)), ST_OK);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len - tail)), ST_FORMAT);
	/* That of another place; that of the card, which names none. */
	memcpy(bytes + len - tail, others + len - tail, tail);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len)), ST_SIGNATURE);
	belenios_proof_encode(t->m->suite, bytes + len - tail, &t->m->trustees[0].certificate);
	assert_int_equal(say_once(town_message(t, TX_DKG_DEAL, 1, bytes, len)), ST_SIGNATURE);
	town_tx_free(&other);
	town_tx_free(&good);
	town_free(t);
}

/* --- confirms -------------------------------------------------------------------------------- */

/* A confirm's key proof, the signature of all certificates, that of the key. */
static void what_a_confirm_of_format_2_signs_is_checked(void **state)
{
	size_t step_len = belenios_proof_len(group_belenios2048()), len = 3 * step_len;
	uint8_t proofs[2][TX_KEY_PROOF_BYTES], mixed[TX_KEY_PROOF_BYTES];

	town_new(t, 3, SECOND_TWO_OF_THREE);
	step(town_commit, 0);
	step(town_deal, 0);
	step(town_complain, 0);
	for (unsigned int i = 0; i < 2; i++) {
		struct town_tx tx = town_confirm(t, i + 1);
		struct tx_confirm said;
		struct tx opened;

		assert_int_equal(tx_decode(&opened, tx.wire, tx.len), ST_OK);
		assert_int_equal(tx_confirm_decode(&said, &opened), ST_OK);
		assert_int_equal(said.key_proof_len, len);
		memcpy(proofs[i], said.key_proof, len);
		town_tx_free(&tx);
	}
	assert_int_equal(say_once(town_confirm_with(t, 1, proofs[0], len)), ST_OK);
	assert_int_equal(say_once(town_confirm_with(t, 1, proofs[0], step_len)), ST_FORMAT);
	assert_int_equal(say_once(town_confirm_with(t, 1, proofs[0], len - step_len)), ST_FORMAT);
	for (size_t part = 0; part < 3; part++) {   /* of another trustee */
		memcpy(mixed, proofs[0], len);
		memcpy(mixed + part * step_len, proofs[1] + part * step_len, step_len);
		assert_int_equal(say_once(town_confirm_with(t, 1, mixed, len)),
		                 part == 0 ? ST_PROOF : ST_SIGNATURE);
	}
	memcpy(mixed, proofs[0], len);
	memset(mixed + len - step_len, 0xff, step_len);
	assert_int_equal(say_once(town_confirm_with(t, 1, mixed, len)), ST_SCALAR);
	town_free(t);
}

static void share_of(struct scalar *x, unsigned int trustee)
{
	struct town_tx unused = town_confirm(t, trustee);   /* computes the share */

	town_tx_free(&unused);
	*x = t->share[trustee - 1];
}

static void prove_key(uint8_t *out, const struct scalar *x)
{
	struct belenios_proof proof;
	struct element key;

	assert_int_equal(belenios_key_prove(t->m->suite, &proof, &key, x), ST_OK);
	belenios_proof_encode(t->m->suite, out, &proof);
}

static void a_confirm_with_a_false_proof_is_refused(void **state)
{
	uint8_t proof[TX_KEY_PROOF_BYTES];
	size_t len = belenios_proof_len(group_belenios2048());
	struct evidence e = { .kind = EVIDENCE_FALSE_MESSAGE };
	const struct election_params *p;
	struct judgement j;
	struct town_tx tx;
	struct scalar x;

	town_new(t, 3, TWO_OF_THREE);
	step(town_commit, 0);
	step(town_deal, 0);
	step(town_complain, 0);
	assert_int_equal(say_once(town_confirm(t, 1)), ST_OK);
	share_of(&x, 2);
	prove_key(proof, &x);
	assert_int_equal(say_once(town_confirm_with(t, 2, proof, len)), ST_OK);
	/* Replayed by another; of a key that is no part of this one; too short; none. */
	assert_int_equal(say_once(town_confirm_with(t, 1, proof, len)), ST_PROOF);
	assert_int_equal(say_once(town_confirm_with(t, 2, proof, len - 1)), ST_FORMAT);
	assert_int_equal(say_once(town_confirm_with(t, 2, proof, 0)), ST_FORMAT);
	rng_scalar(t->m->suite, &x);
	prove_key(proof, &x);
	assert_int_equal(say_once(town_confirm_with(t, 2, proof, len)), ST_PROOF);
	/* And whoever signed it is named. */
	tx = town_confirm_with(t, 2, proof, len);
	e.tx = tx.wire;
	e.tx_len = tx.len;
	p = election_params(t->e);
	assert_int_equal(judge_check(&j, &e, t->m, p), ST_OK);
	assert_int_equal(j.index, 2);
	assert_int_equal(j.why, ST_PROOF);
	town_tx_free(&tx);
	tx = town_confirm(t, 2);
	e.tx = tx.wire;
	e.tx_len = tx.len;
	assert_int_equal(judge_check(&j, &e, t->m, p), ST_OPENING);
	params_unref(p);
	town_tx_free(&tx);
	memset(proof, 0xff, len);
	assert_int_equal(say_once(town_confirm_with(t, 2, proof, len)), ST_SCALAR);
	town_free(t);
}

static void natively_a_confirm_has_no_proof(void **state)
{
	static const uint8_t PROOF[64] = { 1 };
	struct evidence e = { .kind = EVIDENCE_FALSE_MESSAGE };
	struct judgement j;
	struct town_tx tx;

	town_new(t, 3, NATIVE);
	step(town_commit, 0);
	step(town_deal, 0);
	step(town_complain, 0);
	tx = town_confirm(t, 1);
	assert_int_equal(tx.len, 1 + 1 + 32 + 32 + 64);
	assert_int_equal(town_try(t, &tx), ST_OK);
	town_tx_free(&tx);
	tx = town_confirm_with(t, 1, PROOF, sizeof(PROOF));
	assert_int_equal(town_try(t, &tx), ST_FORMAT);
	e.tx = tx.wire;
	e.tx_len = tx.len;
	assert_int_equal(judge_all(&j, &e, t->e), ST_FORMAT);
	town_tx_free(&tx);
	town_free(t);
}

/* --- whoever is left out --------------------------------------------------------------------- */

static void expect_failure(const char *who)
{
	struct fault why = { 0 };
	struct bel_trustees *theirs = NULL;

	assert_int_equal(election_phase(t->e), PHASE_FAILED);
	assert_int_equal(election_failure(t->e, &why), ST_PHASE);
	if (strstr(why.what, who) == NULL || strstr(why.why, "every trustee") == NULL ||
	    strstr(why.next, "new manifest without") == NULL || strstr(why.next, who) == NULL)
		fail_msg("%s\n%s\n%s", why.what, why.why, why.next);
	assert_int_equal(dialect_trustees(&theirs, t->e), ST_PHASE);
	assert_null(theirs);
	assert_int_equal(say_once(town_phase(t, TX_ADVANCE, town_everyone(t))), ST_PHASE);
	town_free(t);
}

static void a_silent_trustee_ends_the_ceremony_in_every_step(void **state)
{
	say const SAY[] = { town_commit, town_deal, town_complain, town_confirm };

	for (size_t silent_in = 0; silent_in < 4; silent_in++) {
		town_new(t, 3, TWO_OF_THREE);
		for (size_t i = 0; i < silent_in; i++)
			step(SAY[i], 0);
		step(SAY[silent_in], 1u << 1);
		assert_int_equal(election_phase(t->e), silent_in + 1);
		advance();
		expect_failure("trustee 2 (Trustee 2)");
	}
}

/* Natively two of three would be enough to go on, and one is not enough to advance. */
static void advance_without_confirmations_fails_however_many_there_are(void **state)
{
	for (trustee_set silent = 6; silent <= 7; silent++) {
		town_new(t, 3, TWO_OF_THREE);
		step(town_commit, 0);
		step(town_deal, 0);
		step(town_complain, 0);
		step(town_confirm, silent);
		advance();
		expect_failure("trustee 3 (Trustee 3)");
	}
	town_new(t, 3, NATIVE);
	step(town_commit, 0);
	step(town_deal, 0);
	step(town_complain, 0);
	step(town_confirm, 6);
	assert_int_equal(say_once(town_phase(t, TX_ADVANCE, town_everyone(t))), ST_THRESHOLD);
	town_block_one(t, town_confirm(t, 2));
	advance();
	assert_int_equal(election_phase(t->e), PHASE_ENROL);
	town_free(t);
}

static struct ceremony c;
static struct prng r;

static struct town_tx commit_of(struct town *of, unsigned int trustee)
{
	return town_message(of, TX_DKG_COMMIT, trustee, c.commit[trustee - 1], DKG_COMMIT_BYTES);
}

static struct town_tx deal_of(struct town *of, unsigned int trustee)
{
	static uint8_t bytes[16 * 1024];

	assert_true(dkg_deal_len(&c.p) <= sizeof(bytes));
	dkg_deal_encode(&c.p, bytes, &c.deal[trustee - 1]);
	return town_message(of, TX_DKG_DEAL, trustee, bytes, dkg_deal_len(&c.p));
}

static struct town_tx complaint_of(unsigned int trustee, unsigned int dealer)
{
	struct dkg_complaint entry;
	uint8_t bytes[1024];

	cheat_complaint(&c, &entry, (uint8_t)trustee, (uint8_t)dealer);
	assert_true(dkg_complaints_len(&c.p, 1) <= sizeof(bytes));
	dkg_complaints_encode(&c.p, bytes, &entry, 1);
	return town_message(t, TX_DKG_COMPLAIN, trustee, bytes, dkg_complaints_len(&c.p, 1));
}

static void begin_dealt(bool is_bad)
{
	town_new(t, 3, TWO_OF_THREE);
	prng_seed(&r, "test_dialect_trustees");
	memset(&c, 0, sizeof(c));
	c.p = t->e->dkg;
	memcpy(c.self, t->self, sizeof(c.self));
	ceremony_deal(&c);
	if (is_bad)
		cheat_bad_share(&c, &r, 1, 3);
	step(commit_of, 0);
	step(deal_of, 0);
}

/* A bad share and a false complaint: natively two of three would go on. */
static void a_complaint_that_is_judged_ends_the_ceremony_either_way(void **state)
{
	begin_dealt(true);
	town_block_one(t, town_complain(t, 1));
	town_block_one(t, town_complain(t, 2));
	town_block_one(t, complaint_of(3, 1));
	assert_int_equal(t->e->now.excluded, 1);
	assert_null(t->e->now.keys);
	expect_failure("trustee 1 (Trustee 1)");

	begin_dealt(false);
	town_block_one(t, town_complain(t, 1));
	town_block_one(t, complaint_of(2, 3));
	assert_int_equal(election_phase(t->e), PHASE_COMPLAIN);
	town_block_one(t, town_complain(t, 3));
	assert_int_equal(t->e->now.excluded, 2);
	expect_failure("trustee 2 (Trustee 2)");
}

/* --- what comes out -------------------------------------------------------------------------- */

static void check_with_belenios(const struct bel_trustees *theirs, const struct bel_election *e)
{
	size_t wrong;

	assert_int_equal(theirs->items_len, 1);
	assert_int_equal(theirs->items[0].count, t->n);
	assert_int_equal(theirs->items[0].threshold, t->m->threshold);
	assert_int_equal(bel_pedersen_check(theirs, e, &theirs->items[0], &wrong), ST_OK);
	for (size_t i = 0; i < theirs->count; i++)
		assert_int_equal(bel_trustee_check(theirs, e, i), ST_OK);
	assert_int_equal(bel_key_check(theirs, e), ST_OK);
}

/* Belenios's "trustees", written and read again: the same checks hold of what was read. */
static void check_as_text(const struct bel_trustees *theirs, const struct bel_election *e)
{
	size_t room = bel_trustees_room(theirs), len;
	uint8_t *bytes = malloc(room);
	struct bel_trustees *again;
	struct writer w;

	assert_non_null(bytes);
	writer_init(&w, bytes, room);
	bel_trustees_encode(&w, e->g, theirs);
	assert_int_equal(writer_end(&w, &len), ST_OK);
	assert_int_equal(bel_trustees_decode(&again, e, bytes, len), ST_OK);
	check_with_belenios(again, e);
	bel_trustees_free(again);
	free(bytes);
}

static void what_comes_out_is_what_belenios_checks(void **state)
{
	static const char *const ALL[] = { TWO_OF_THREE, THREE_OF_FOUR, SECOND_TWO_OF_THREE,
	                                   SECOND_THREE_OF_FOUR };

	for (size_t i = 0; i < 4; i++) {
		const struct election_params *p;
		struct bel_trustees *theirs;
		size_t wrong;

		if (i == 1 && !is_full_effort())
			continue;   /* the other three have both formats and both groups */
		if (i == 3 && !is_full_effort())
			town_new(t, 2, SECOND_TWO_OF_TWO);
		else
			town_new(t, i % 2 == 0 ? 3 : 4, ALL[i]);
		assert_int_equal(dialect_trustees(&theirs, t->e), ST_PHASE);
		town_ceremony(t, town_everyone(t));
		p = election_params(t->e);
		assert_non_null(p->belenios);
		assert_true(group_is_equal(t->m->suite, &p->belenios->y, &p->y));
		assert_int_equal(dialect_trustees(&theirs, t->e), ST_OK);
		assert_int_equal(theirs->items[0].has_signatures, i >= 2);
		assert_int_equal(theirs->has_key_signature[0], i >= 2);
		check_with_belenios(theirs, p->belenios);
		check_as_text(theirs, p->belenios);
		/* They would notice. */
		theirs->poks[0] = theirs->poks[1];
		assert_int_equal(bel_trustee_check(theirs, p->belenios, 0), ST_PROOF);
		theirs->commits[1].signature = theirs->commits[0].signature;
		assert_int_equal(bel_pedersen_check(theirs, p->belenios, &theirs->items[0], &wrong),
		                 ST_SIGNATURE);
		assert_int_equal(wrong, 1);
		bel_trustees_free(theirs);
		params_unref(p);
		town_free(t);
	}
}

/* --- undoing --------------------------------------------------------------------------------- */

static void apply(const struct town_tx *wire)
{
	const struct election_params *p = election_params(t->e);
	struct verdict verdict;
	struct tx tx;

	assert_int_equal(tx_decode(&tx, wire->wire, wire->len), ST_OK);
	assert_int_equal(election_check(p, &tx, &verdict), ST_OK);
	params_unref(p);
	assert_int_equal(election_apply(t->e, &tx, &verdict), ST_OK);
}

static void an_undone_confirm_leaves_nothing(void **state)
{
	static const uint8_t ID[32] = { 1 };
	struct election_digest digest;
	struct bel_trustees *theirs;
	struct town_tx last;

	town_new(t, 3, TWO_OF_THREE);
	step(town_commit, 0);
	step(town_deal, 0);
	step(town_complain, 0);
	step(town_confirm, 1u << 2);
	last = town_confirm(t, 3);
	for (int round = 0; round < 2; round++) {
		assert_int_equal(election_begin(t->e, election_height(t->e) + 1, t->minutes), ST_OK);
		apply(&last);
		assert_int_equal(election_finish(t->e, &digest), ST_OK);
		assert_int_equal(election_push(t->e, ID), ST_OK);
		assert_int_equal(election_phase(t->e), PHASE_ENROL);
		assert_int_equal(dialect_trustees(&theirs, t->e), ST_OK);
		bel_trustees_free(theirs);
		assert_int_equal(election_pop(t->e), ST_OK);
		assert_int_equal(election_phase(t->e), PHASE_CONFIRM);
		assert_null(t->e->now.belenios);
		assert_null(t->e->now.key_proof[2].bytes);
		assert_non_null(t->e->now.key_proof[1].bytes);
	}
	town_block_one(t, last);
	assert_int_equal(election_phase(t->e), PHASE_ENROL);
	town_free(t);
}

/* --- shares ---------------------------------------------------------------------------------- */

enum { SUMS = 3 };

/* Sums to open, and a snapshot of the end that has them. */
struct opening {
	struct ciphertext sums[SUMS];
	struct element alpha[SUMS], partial[SUMS];
	struct thdec d;
	struct election_params *p;
	uint8_t proof[DLEQ_BYTES_MAX];
	uint8_t message[SUMS * (GROUP_ELEMENT_BYTES_MAX + BELENIOS_PROOF_BYTES_MAX) +
	                DLEQ_BYTES_MAX];
	size_t own, len;
};

static void opening_make(struct opening *o, unsigned int trustee)
{
	static const uint8_t END[32] = { 5 };
	const struct election_params *p = election_params(t->e);
	const struct group *g = t->m->suite;
	struct scalar k;

	o->p = alloc_zero(1, sizeof(*o->p));
	assert_non_null(o->p);
	memcpy(o->p, p, sizeof(*p));
	params_unref(p);
	o->p->phase = PHASE_ENDED;
	memcpy(o->p->end_block, END, sizeof(END));
	for (size_t i = 0; i < SUMS; i++) {
		rng_scalar(g, &k);
		elgamal_encrypt_u64(g, &o->sums[i], &o->p->y, NULL, &k, i);
	}
	assert_int_equal(thdec_init(&o->d, o->alpha, g, t->m->election_id, END, &o->p->y, o->sums,
	                            SUMS), ST_OK);
	thdec_set_belenios(&o->d, o->p->belenios->fingerprint);
	o->p->sums = &o->d;
	o->own = thdec_share_len(g, SUMS);
	o->len = o->own + thdec_factors_len(&o->d);
	assert_true(o->len <= sizeof(o->message));
	assert_int_equal(thdec_share_make(&o->d, o->partial, o->proof, (uint8_t)trustee,
	                                  &t->share[trustee - 1], &o->p->share_key[trustee - 1]),
	                 ST_OK);
	thdec_share_encode(g, o->message, o->partial, SUMS, o->proof);
	assert_int_equal(thdec_factors_make(&o->d, o->message + o->own, o->partial,
	                                    &t->share[trustee - 1],
	                                    &o->p->share_key[trustee - 1]), ST_OK);
}

/* What a node says of these bytes as the share of this trustee, signed by it. */
static enum status say_share(const struct opening *o, unsigned int trustee, size_t len)
{
	uint8_t tx[sizeof(o->message) + 256];
	struct verdict verdict;
	struct tx opened;
	struct writer w;
	size_t tx_len;

	writer_init(&w, tx, sizeof(tx));
	tx_begin(&w, TX_SHARE);
	tx_trustee_message_body(&w, (uint8_t)trustee, o->message, len);
	assert_int_equal(writer_end(&w, &tx_len), ST_OK);
	assert_int_equal(act_sign(o->p, tx, &tx_len, sizeof(tx), &t->trustee[trustee - 1]), ST_OK);
	assert_int_equal(tx_decode(&opened, tx, tx_len), ST_OK);
	return election_check(o->p, &opened, &verdict);
}

/*
 * belenios.md, "Partial decryption": B = w'*alpha for a w' of one's own, then the factor that
 * fits the answer.  Nothing of Belenios's challenge depends on the factor.
 */
static void false_factor(struct opening *o, unsigned int trustee, size_t k)
{
	const struct group *g = t->m->suite;
	const struct element *key = &o->p->share_key[trustee - 1];
	struct belenios_proof proof = { 0 };
	struct scalar w, w2, v;
	struct element a, b;
	struct hash h;
	uint8_t digest[HASH256_BYTES];

	rng_scalar(g, &w);
	rng_scalar(g, &w2);
	group_mul_base(g, &a, &w);
	group_mul(g, &b, &o->alpha[k], &w2);
	hash256_init(&h);
	belenios_text(&h, "decrypt|");
	belenios_text(&h, o->d.fingerprint);
	belenios_text(&h, "|");
	belenios_text_element(&h, g, key);
	belenios_text(&h, "|");
	belenios_text_element(&h, g, &a);
	belenios_text(&h, ",");
	belenios_text_element(&h, g, &b);
	hash256_final(&h, digest);
	belenios_scalar(g, &proof.challenge, digest);
	/* response = w - c*x; factor = (w2 - response)/c * alpha */
	group_scalar_mul(g, &v, &proof.challenge, &t->share[trustee - 1]);
	group_scalar_sub(g, &proof.response, &w, &v);
	group_scalar_sub(g, &v, &w2, &proof.response);
	group_scalar_inv(g, &w, &proof.challenge);
	group_scalar_mul(g, &v, &v, &w);
	group_mul(g, &o->partial[k], &o->alpha[k], &v);
	group_encode(g, o->message + k * group_element_len(g), &o->partial[k]);
	belenios_proof_encode(g, o->message + o->own + k * belenios_proof_len(g), &proof);
}

/* Whatever proof of ours the liar can have for a list with a false factor. */
static void prove_anyway(struct opening *o, unsigned int trustee)
{
	struct element honest[SUMS];
	const struct dleq_statement about = {
		.purpose = "share", .context = o->d.digest, .context_len = HASH256_BYTES,
		.b = &o->p->share_key[trustee - 1], .c = o->d.alpha, .d = o->partial, .count = SUMS,
	};

	if (dleq_prove(t->m->suite, o->proof, &about, &t->share[trustee - 1]) != ST_OK)
		assert_int_equal(thdec_share_make(&o->d, honest, o->proof, (uint8_t)trustee,
		                                  &t->share[trustee - 1],
		                                  &o->p->share_key[trustee - 1]), ST_OK);
	memcpy(o->message + SUMS * group_element_len(t->m->suite), o->proof,
	       dleq_len(t->m->suite));
}

static enum status belenios_alone(const struct opening *o, unsigned int trustee)
{
	return thdec_factors_check_var(&o->d, o->message + o->own, o->len - o->own,
	                               &o->p->share_key[trustee - 1], o->partial);
}

static void check_shares(struct opening *o)
{
	size_t step_len = belenios_proof_len(t->m->suite);

	opening_make(o, 2);
	assert_int_equal(say_share(o, 2, o->len), ST_OK);
	assert_int_equal(say_share(o, 1, o->len), ST_PROOF);        /* another's */
	assert_int_equal(say_share(o, 2, o->own), ST_FORMAT);       /* as it would be natively */
	assert_int_equal(say_share(o, 2, o->len - step_len), ST_FORMAT);
	assert_int_equal(say_share(o, 2, o->len - 1), ST_FORMAT);
	/* Each of Belenios's proofs. */
	for (size_t k = 0; k < SUMS; k++) {
		uint8_t *last = &o->message[o->own + (k + 1) * step_len - 1];

		*last ^= 1;
		assert_int_equal(say_share(o, 2, o->len), ST_PROOF);
		*last ^= 1;
	}
	/* Ours, with Belenios's untouched. */
	o->message[o->own - 1] ^= 1;
	assert_int_equal(say_share(o, 2, o->len), ST_PROOF);
	o->message[o->own - 1] ^= 1;
	assert_int_equal(say_share(o, 2, o->len), ST_OK);
	/* A true proof under another fingerprint. */
	o->d.fingerprint[0] = o->d.fingerprint[0] == 'A' ? 'B' : 'A';
	assert_int_equal(say_share(o, 2, o->len), ST_PROOF);
	memcpy(o->d.fingerprint, o->p->belenios->fingerprint, sizeof(o->d.fingerprint));
	/* A factor that is false, of which Belenios's proof holds. */
	for (size_t k = 0; k < SUMS; k++) {
		false_factor(o, 2, k);
		assert_int_equal(belenios_alone(o, 2), ST_OK);
		assert_int_equal(say_share(o, 2, o->len), ST_PROOF);
	}
	prove_anyway(o, 2);
	assert_int_equal(belenios_alone(o, 2), ST_OK);
	assert_int_equal(say_share(o, 2, o->len), ST_PROOF);
	free(o->p);
}

static void a_share_needs_both_proofs(void **state)
{
	static struct opening o;
	static const char *const ALL[] = { TWO_OF_THREE, TWO_OF_TWO };

	for (size_t i = 0; i < (is_full_effort() ? 2u : 1u); i++) {
		town_new(t, i == 0 ? 3 : 2, ALL[i]);
		town_ceremony(t, town_everyone(t));
		check_shares(&o);
		town_free(t);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_deal_with_a_false_signature_is_refused),
		cmocka_unit_test(a_deal_of_format_2_has_a_certificate_for_its_place),
		cmocka_unit_test(what_a_confirm_of_format_2_signs_is_checked),
		cmocka_unit_test(a_confirm_with_a_false_proof_is_refused),
		cmocka_unit_test(natively_a_confirm_has_no_proof),
		cmocka_unit_test(a_silent_trustee_ends_the_ceremony_in_every_step),
		cmocka_unit_test(advance_without_confirmations_fails_however_many_there_are),
		cmocka_unit_test(a_complaint_that_is_judged_ends_the_ceremony_either_way),
		cmocka_unit_test(what_comes_out_is_what_belenios_checks),
		cmocka_unit_test(an_undone_confirm_leaves_nothing),
		cmocka_unit_test(a_share_needs_both_proofs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
