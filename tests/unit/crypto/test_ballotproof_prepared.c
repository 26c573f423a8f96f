/*
 * test_ballotproof_prepared.c: a precomputation gives exactly one valid ballot, and the prover
 * detects hardware faults (protocol-ballotproof.md §7).
 */
#include "crypto/mem.h"
#include "crypto/proof/ballotproof_prepared.h"
#include "tests/unit/lib/ballotcase.h"
#include "tests/unit/lib/test.h"

#define COUNT(a) (sizeof(a) / sizeof((a)[0]))

/* Choose 1 of 3; up to 2 of 3, or blank; three scores of 0 to 4, at most 5 together. */
static const struct ballotlayout_rule CHOOSE = { 0, 3, 1, 1, 1, false };
static const struct ballotlayout_rule APPROVE = { 0, 3, 1, 0, 2, true };
static const struct ballotlayout_rule SCORE = { 0, 3, 4, 0, 5, false };

static void prepare(struct ballotcase *c)
{
	enum status st;

	ballotproof_prepare(c->secrets, &c->setup, "a name", 6, NULL, 0);
	while ((st = ballotproof_prepare_step(c->secrets, &c->setup)) == ST_AGAIN)
		continue;
	assert_int_equal(st, ST_OK);
}

static enum status prove_prepared(struct ballotcase *c, const uint64_t *values)
{
	return ballotproof_prove_prepared(c->ciphertexts, c->proof, c->openings, c->secrets,
	                                  &c->setup, c->ctx, values);
}

static enum status opened(struct ballotcase *c, const uint64_t *values)
{
	return ballotproof_opened(&c->setup, &c->work, c->ctx, &c->bytes, c->openings,
	                          ballotproof_openings_len(c->g, &c->layout), values,
	                          c->layout.ciphertexts_len);
}

static bool is_wiped(const struct ballotcase *c)
{
	return mem_is_zero(c->secrets,
	                   ballotproof_secrets_len(c->g, &c->layout) * sizeof(*c->secrets));
}

static void a_prepared_ballot_is_valid(void **state)
{
	static const struct ballotlayout_rule *const OF[] = { &CHOOSE, &APPROVE, &SCORE };

	for (size_t i = 0; i < COUNT(OF); i++) {
		struct ballotcase *c = ballotcase_new(group_ristretto255(), OF[i], 1);
		uint64_t values[16] = { 0 };

		do {
			if (!ballotcase_is_legal(&c->layout, values))
				continue;
			prepare(c);
			assert_int_equal(prove_prepared(c, values), ST_OK);
			assert_true(is_wiped(c));
			assert_int_equal(ballotcase_verify(c), ST_OK);
			assert_int_equal(opened(c, values), ST_OK);
		} while (ballotcase_next(&c->layout, values, 0));
		ballotcase_free(c);
	}
}

static void a_preparation_serves_one_ballot(void **state)
{
	struct ballotcase *c = ballotcase_new(group_ristretto255(), &CHOOSE, 1);
	const uint64_t legal[] = { 0, 1, 0 };
	const uint64_t illegal[] = { 1, 1, 0 };

	assert_int_equal(prove_prepared(c, legal), ST_PHASE);   /* not prepared */
	ballotproof_prepare(c->secrets, &c->setup, NULL, 0, NULL, 0);
	assert_int_equal(prove_prepared(c, legal), ST_PHASE);   /* only partly prepared */
	prepare(c);
	assert_int_equal(prove_prepared(c, legal), ST_OK);
	assert_int_equal(prove_prepared(c, legal), ST_PHASE);
	prepare(c);
	assert_int_equal(prove_prepared(c, illegal), ST_RANGE);
	assert_true(is_wiped(c));
	assert_int_equal(prove_prepared(c, legal), ST_PHASE);
	ballotcase_free(c);
}

static void a_preparation_serves_no_other_layout_or_key(void **state)
{
	struct ballotcase *c = ballotcase_new(group_ristretto255(), &APPROVE, 1);
	struct ballotcase *other = ballotcase_new(group_ristretto255(), &CHOOSE, 1);
	const struct ballotproof_setup setup = c->setup;
	const uint64_t three[] = { 0, 1, 0 }, four[] = { 0, 1, 0, 1 };

	prepare(c);
	c->setup.layout = &other->layout;
	assert_int_equal(prove_prepared(c, three), ST_STYLE);
	assert_true(is_wiped(c));
	c->setup = setup;
	prepare(c);
	group_add(c->g, &c->bases[BALLOTPROOF_BASE_Y], &c->bases[BALLOTPROOF_BASE_Y], &c->bases[0]);
	assert_int_equal(prove_prepared(c, four), ST_KEY);
	assert_true(is_wiped(c));
	prepare(c);
	assert_int_equal(prove_prepared(c, four), ST_OK);
	ballotcase_free(c);
	ballotcase_free(other);
}

/* Simulates a hardware fault. */
static void a_corrupt_preparation_is_refused(void **state)
{
	struct ballotcase *c = ballotcase_new(group_ristretto255(), &CHOOSE, 1);
	struct ballotproof_prepared *p = (struct ballotproof_prepared *)(void *)c->secrets;
	size_t steps = 1;

	ballotproof_prepare(c->secrets, &c->setup, NULL, 0, NULL, 0);
	while (ballotproof_prepare_step(c->secrets, &c->setup) == ST_AGAIN)
		steps++;
	for (size_t i = 0; i < 2 * c->layout.ciphertexts_len + c->layout.bits_len; i++) {
		ballotproof_prepare(c->secrets, &c->setup, NULL, 0, NULL, 0);
		for (size_t step = 1; step < steps; step++)
			assert_int_equal(ballotproof_prepare_step(c->secrets, &c->setup), ST_AGAIN);
		group_add(c->g, &p->r_g[i], &p->r_g[i], &c->bases[0]);
		assert_int_equal(ballotproof_prepare_step(c->secrets, &c->setup), ST_INTERNAL);
		assert_true(is_wiped(c));
	}
	ballotcase_free(c);
}

static void flip_each(struct ballotcase *c, uint8_t *bytes, size_t len)
{
	const struct ballotproof_prepared *p = (const struct ballotproof_prepared *)(void *)c->secrets;

	for (size_t i = 0; i < 8 * len; i++) {
		bytes[i / 8] ^= (uint8_t)(1u << i % 8);
		assert_false(ballotproof_prepared_agrees(p, &c->setup, c->ctx, c->ciphertexts, c->proof));
		bytes[i / 8] ^= (uint8_t)(1u << i % 8);
	}
	assert_true(ballotproof_prepared_agrees(p, &c->setup, c->ctx, c->ciphertexts, c->proof));
}

/* Covers ballots with one-bit values and with larger ones. */
static void the_prover_detects_each_flipped_bit(void **state)
{
	static const uint64_t VALUES[][3] = { { 0, 1, 0 }, { 0, 4, 1 } };
	static const struct ballotlayout_rule *const OF[] = { &CHOOSE, &SCORE };

	for (size_t i = 0; i < COUNT(OF); i++) {
		struct ballotcase *c = ballotcase_new(group_ristretto255(), OF[i], 1);
		struct ballotproof_prepared *p = (struct ballotproof_prepared *)(void *)c->secrets;

		prepare(c);
		assert_true(ballotproof_bits(p->bits, &c->layout, VALUES[i]));
		assert_int_equal(ballotproof_prepared_prove(p, c->ciphertexts, c->proof, c->openings,
		                                            &c->setup, c->ctx, VALUES[i]), ST_OK);
		flip_each(c, c->ciphertexts, c->bytes.ciphertexts_len);
		flip_each(c, c->proof, c->bytes.proof_len);
		ballotcase_free(c);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_prepared_ballot_is_valid),
		cmocka_unit_test(a_preparation_serves_one_ballot),
		cmocka_unit_test(a_preparation_serves_no_other_layout_or_key),
		cmocka_unit_test(a_corrupt_preparation_is_refused),
		cmocka_unit_test(the_prover_detects_each_flipped_bit),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
