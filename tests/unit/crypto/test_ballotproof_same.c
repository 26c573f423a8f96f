/*
 * test_ballotproof_same.c: batch verification, single verification and the individual equations
 * accept the same ballots, both valid and mutated. MUTANTS sets the number of cases, and
 * KALPIS_ARITHMETIC selects the backend.
 */
#include "crypto/mem.h"
#include "crypto/proof/ballotproof_impl.h"
#include "tests/unit/lib/ballotcase.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { BATCH = 64, OPTIONS = 5, LEN = 32, PARTS_MAX = 64 };

static const struct ballotlayout_rule RULE = { 0, OPTIONS, 1, 1, 1, false };

static struct prng prng;
static size_t mutants = 320;

/* The i-th point or scalar of the ciphertexts and proof. All have the same length. */
static uint8_t *part(struct ballotcase *c, size_t i)
{
	size_t first = c->bytes.ciphertexts_len / LEN;

	return i < first ? c->ciphertexts + i * LEN : c->proof + (i - first) * LEN;
}

/* Makes at most one change: flips a bit, or replaces a value with another one, 0, 1 or the largest
 * scalar. */
static void change(struct ballotcase *c)
{
	size_t parts = (c->bytes.ciphertexts_len + c->bytes.proof_len) / LEN;
	uint8_t *at = part(c, prng_below(&prng, parts));
	struct scalar k;

	group_scalar_u64(c->g, &k, 1);
	switch (prng_below(&prng, 6)) {
	case 0:
		at[prng_below(&prng, LEN)] ^= (uint8_t)(1u << prng_below(&prng, 8));
		break;
	case 1:
		memmove(at, part(c, prng_below(&prng, parts)), LEN);
		break;
	case 2:
		memset(at, 0, LEN);
		break;
	case 3:
		group_scalar_encode(c->g, at, &k);
		break;
	case 4:
		group_scalar_neg(c->g, &k, &k);
		group_scalar_encode(c->g, at, &k);
		break;
	default:
		break;   /* unchanged */
	}
}

/* Checks the equations of protocol-ballotproof.md §5 one by one. */
static bool holds(struct ballotcase *c)
{
	struct ballotproof_claim claim;

	if (ballotproof_decode(&claim, &c->setup, &c->work, &c->bytes) != ST_OK ||
	    ballotproof_challenges(&claim, c->ctx, &c->bytes) != ST_OK ||
	    !ballotproof_sums_hold(&claim))
		return false;
	for (int n = BALLOTPROOF_EQUATION_B; n <= BALLOTPROOF_EQUATION_BETA; n++)
		if (!ballotproof_equation_holds(&claim, (enum ballotproof_equation)n, &c->work))
			return false;
	return true;
}

static void the_same_ballots_are_accepted(void **state)
{
	static const uint64_t values[OPTIONS] = { 0, 0, 1, 0, 0 };
	static uint8_t ciphertexts[PARTS_MAX * LEN], proof[PARTS_MAX * LEN];
	struct ballotcase *c = ballotcase_new(group_ristretto255(), &RULE, 1);
	struct batch *b = ballotcase_batch_new(c, BATCH);
	size_t good = 0, done = 0;

	assert_int_equal(ballotcase_prove(c, values), ST_OK);
	memcpy(ciphertexts, c->ciphertexts, c->bytes.ciphertexts_len);
	memcpy(proof, c->proof, c->bytes.proof_len);
	while (done < mutants) {
		bool is_good[BATCH], is_named[BATCH] = { false };
		size_t bad[BATCH], bad_len, items = 0, false_items = 0;

		for (size_t i = 0; i < BATCH; i++, done++) {
			bool want;

			memcpy(c->ciphertexts, ciphertexts, c->bytes.ciphertexts_len);
			memcpy(c->proof, proof, c->bytes.proof_len);
			change(c);
			want = holds(c);
			assert_int_equal(ballotcase_verify(c) == ST_OK, want);
			good += want;
			if (ballotcase_batch_add(c, b) == ST_OK) {
				is_good[items++] = want;
				false_items += !want;
			} else {
				assert_false(want);
			}
		}
		assert_int_equal(batch_verify(b, bad, &bad_len), false_items > 0 ? ST_PROOF : ST_OK);
		for (size_t i = 0; i < bad_len; i++)
			is_named[bad[i]] = true;
		for (size_t i = 0; i < items; i++)
			assert_int_equal(is_named[i], !is_good[i]);
		batch_reset(b);
	}
	assert_in_range(good, 1, done - 1);
	print_message("%s: %zu ballots, %zu of them accepted\n", group_arithmetic(), done, good);
	ballotcase_batch_free(b);
	ballotcase_free(c);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(the_same_ballots_are_accepted) };
	const char *more = getenv("MUTANTS");

	if (test_start(NULL) != 0)
		return 1;
	prng_seed(&prng, "test_ballotproof_same");
	if (more != NULL)
		mutants = strtoul(more, NULL, 10);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
