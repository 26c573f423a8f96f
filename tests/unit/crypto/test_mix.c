/*
 * test_mix.c: mix steps ("layers", protocol-mix.md): valid ones verify, forgeries are refused, and
 * every verification equation is needed.
 */
#include "crypto/group/shamir.h"
#include "crypto/mem.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/mixforge.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct mixforge f;
static void *work, *secrets;

static enum status verify(void)
{
	return mix_verify_var(&f.s, f.layer, mix_len(&f.s), work);
}

/* Makes a mix step with the production code, including the decrypted numbers. */
static enum status make(void)
{
	struct dlog_slot slots[DLOG_SLOTS_MIN];
	struct dlog d;
	enum status st;

	st = mix_prove(f.layer, &f.s, &f.x[mix_trustee(f.s.members, f.s.layer) - 1], secrets, work);
	assert_true(mem_is_zero(secrets, mix_secret_bytes()));
	if (st != ST_OK || f.s.layer + 1 < mix_layers(f.s.members))
		return st;
	must_ok(dlog_init(&d, f.s.g, slots, DLOG_SLOTS_MIN));
	return mix_find_numbers_var(f.layer, &f.s, &d);
}

/* --- what is accepted ------------------------------------------------------------------------- */

static int by_size(const void *a, const void *b)
{
	const uint32_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

/* Runs three mix steps in sequence, and asserts that the same numbers come out. */
static void assert_mixed(const uint32_t *numbers, size_t len)
{
	uint32_t want[MIXFORGE_MAX], have[MIXFORGE_MAX];

	mixforge_inputs(&f, 0, numbers, len);
	for (f.s.layer = 0; f.s.layer < MIXFORGE_LAYERS; f.s.layer++) {
		assert_int_equal(make(), ST_OK);
		assert_int_equal(verify(), ST_OK);
		assert_int_equal(mixforge_fails(&f), 0);
		mix_outputs(f.inputs, &f.s, f.layer);
	}
	for (size_t i = 0; i < len; i++) {
		want[i] = numbers[i];
		have[i] = mix_number(&f.s, f.layer, i);
	}
	qsort(want, len, sizeof(*want), by_size);
	qsort(have, len, sizeof(*have), by_size);
	assert_memory_equal(have, want, len * sizeof(*want));
}

static void every_number_comes_out(void **state)
{
	static const uint32_t one[] = { 7 }, two[] = { 0, 99 }, equal[] = { 5, 5, 5 }, none[9] = { 0 };
	uint32_t many[MIXFORGE_MAX];
	struct prng r;

	prng_seed(&r, __func__);
	for (size_t i = 0; i < MIXFORGE_MAX; i++)
		many[i] = (uint32_t)prng_below(&r, f.s.bound);
	assert_mixed(one, 1);
	assert_mixed(two, 2);
	assert_mixed(equal, 3);
	assert_mixed(none, 9);
	assert_mixed(many, MIXFORGE_MAX - 1);
	assert_mixed(many, MIXFORGE_MAX);
}

static void identity_ciphertexts_are_mixed_too(void **state)
{
	static const uint32_t numbers[] = { 0, 3, 0 };

	mixforge_inputs(&f, 0, numbers, 3);
	memset(f.inputs, 0, MIX_CIPHERTEXT_BYTES);    /* two identities, which encrypt 0 with r = 0 */
	assert_int_equal(make(), ST_OK);
	assert_int_equal(verify(), ST_OK);
}

/* The list is long enough to be verified in several chunks. */
static void a_long_list_is_checked_to_its_end(void **state)
{
	enum { LONG = 1027 };
	uint8_t *inputs = malloc((size_t)LONG * MIX_CIPHERTEXT_BYTES), *layer;
	struct element *bases = aligned_alloc(64, (LONG + 1) * sizeof(*bases));
	static const uint32_t numbers[] = { 1 };
	struct mixforge *m = malloc(sizeof(*m));

	mixforge_inputs(&f, 0, numbers, 1);
	*m = f;
	must(inputs != NULL && bases != NULL);
	must_ok(mix_bases(bases, f.s.g, LONG));
	for (size_t i = 0; i < LONG; i++)
		memcpy(inputs + i * MIX_CIPHERTEXT_BYTES, f.inputs, MIX_CIPHERTEXT_BYTES);
	m->s.inputs = inputs;
	m->s.bases = bases;
	m->s.len = LONG;
	layer = malloc(mix_len(&m->s));
	assert_int_equal(mix_prove(layer, &m->s, &f.x[0], secrets, work), ST_OK);
	assert_int_equal(mix_verify_var(&m->s, layer, mix_len(&m->s), work), ST_OK);
	for (size_t i = 0; i < LONG; i += 513) {
		layer[i * MIX_ROW_BYTES + (size_t)MIX_S_U * MIX_PART_BYTES] ^= 1;
		assert_int_equal(mix_verify_var(&m->s, layer, mix_len(&m->s), work), ST_PROOF);
		layer[i * MIX_ROW_BYTES + (size_t)MIX_S_U * MIX_PART_BYTES] ^= 1;
	}
	free(layer);
	free(m);
	free(bases);
	free(inputs);
}

/* --- forgeries -------------------------------------------------------------------------------- */

/* The equation that catches each forgery, or 0 if several do. A wrong key also breaks
 * decryption. */
static const unsigned int CAUGHT_BY[MIXFORGE_LIES] = {
	[MIXFORGE_UNCOUNTED] = 1, [MIXFORGE_BLENDED] = 2, [MIXFORGE_UNTIED] = 3,
	[MIXFORGE_ALPHA] = 4, [MIXFORGE_BETA] = 5, [MIXFORGE_SWAPPED] = 5,
	[MIXFORGE_WRONG_KEY] = 6,
	[MIXFORGE_UNCHAINED] = 7,
};

static void each_forgery_is_refused_and_each_equation_is_needed(void **state)
{
	static const uint32_t numbers[] = { 6, 2, 9, 0 };

	for (uint8_t layer = 0; layer < MIXFORGE_LAYERS; layer++) {
		mixforge_inputs(&f, layer, numbers, 4);
		mixforge_make(&f, MIXFORGE_HONEST);
		assert_int_equal(mixforge_fails(&f), 0);
		assert_int_equal(verify(), ST_OK);
		for (int lie = MIXFORGE_HONEST + 1; lie < MIXFORGE_LIES; lie++) {
			mixforge_make(&f, (enum mixforge_lie)lie);
			assert_int_equal(verify(), ST_PROOF);
			if (CAUGHT_BY[lie] == 0)
				assert_int_not_equal(mixforge_fails(&f), 0);
			else if (lie == MIXFORGE_WRONG_KEY)
				assert_int_equal(mixforge_fails(&f) & ~(1u << 8), 1u << CAUGHT_BY[lie]);
			else
				assert_int_equal(mixforge_fails(&f), 1u << CAUGHT_BY[lie]);
		}
	}
}

/* Adds `by` to decrypted number i of the last step. */
static void change_number(size_t i, int by)
{
	uint8_t *at = f.layer + f.s.len * MIX_ROW_BYTES + MIX_HEAD_BYTES + 4 * i + 3;

	*at = (uint8_t)(*at + by);
}

static void altered_or_out_of_range_numbers_are_refused(void **state)
{
	static const uint32_t numbers[] = { 6, 2, 9, 1 };

	mixforge_inputs(&f, MIXFORGE_LAYERS - 1, numbers, 4);
	mixforge_make(&f, MIXFORGE_HONEST);
	change_number(1, 1);
	assert_int_equal(mixforge_fails(&f), 1u << 8);
	assert_int_equal(verify(), ST_PROOF);
	change_number(2, -1);                     /* the sum is right again */
	assert_int_equal(verify(), ST_PROOF);
	change_number(1, -1);
	change_number(2, 1);
	assert_int_equal(verify(), ST_OK);
	f.s.bound = 10;
	assert_int_equal(verify(), ST_OK);
	f.s.bound = 9;
	assert_int_equal(verify(), ST_RANGE);
	assert_int_equal(make(), ST_RANGE);
	f.s.bound = 100;
}

/* --- binding to the statement ----------------------------------------------------------------- */

static void a_layer_is_bound_to_its_statement(void **state)
{
	static const uint32_t numbers[] = { 6, 2, 9 };
	enum { PROOFS = 7, CASES = 14 };
	struct mix_statement other[CASES];
	struct element generator;

	mixforge_inputs(&f, 1, numbers, 3);
	assert_int_equal(make(), ST_OK);
	for (size_t i = 0; i < CASES; i++)
		other[i] = f.s;
	other[0].contest++;
	other[1].list++;
	other[2].turn++;
	other[3].layer = 0;
	other[4].members = 2 | 4 | 8;
	other[5].election_id = f.end;
	other[6].end = f.election_id;
	group_generator(f.s.g, &generator);
	other[7].y = &generator;
	other[8].members = 1 | 4;                /* too few to hold the key */
	other[9].members = 0;
	other[10].members |= 1u << SHAMIR_MAX;
	other[11].layer = MIXFORGE_LAYERS;
	other[12].len = 0;
	other[13].len = MIX_LIST_MAX + 1;
	for (size_t i = 0; i < CASES; i++)
		assert_int_equal(mix_verify_var(&other[i], f.layer, mix_len(&f.s), work),
		                 i < PROOFS ? ST_PROOF : i < PROOFS + 2 ? ST_KEY : ST_LIMIT);
	assert_int_equal(verify(), ST_OK);
	assert_int_equal(mix_verify_var(&f.s, f.layer, mix_len(&f.s) - 1, work), ST_FORMAT);
	assert_int_equal(mix_verify_var(&f.s, f.layer, mix_len(&f.s) + 12, work), ST_FORMAT);
}

/* Trustee 3's key share makes the remaining key 0 before the last step. */
static void the_remaining_key_is_zero_only_after_the_last_layer(void **state)
{
	static const uint32_t numbers[] = { 6, 2 };
	struct mix_place p;   /* the step's trustee and keys */
	struct element last;

	mixforge_inputs(&f, 2, numbers, 2);
	must_ok(mix_place_of(&p, &f.s));
	assert_true(group_is_identity(f.s.g, &p.after));
	last = f.keys[3];
	group_identity(f.s.g, &f.keys[3]);
	assert_int_equal(make(), ST_KEY);
	f.keys[3] = last;
	assert_int_equal(make(), ST_OK);
}

static void each_byte_of_a_layer_is_verified(void **state)
{
	static const uint32_t numbers[] = { 6, 2 };
	size_t len;

	mixforge_inputs(&f, 2, numbers, 2);
	assert_int_equal(make(), ST_OK);
	len = mix_len(&f.s);
	for (size_t i = 0; i < len; i += effort_step(4)) {
		f.layer[i] ^= 2;
		assert_int_not_equal(verify(), ST_OK);
		f.layer[i] ^= 2;
	}
	f.inputs[70] ^= 2;
	assert_int_not_equal(verify(), ST_OK);
	f.inputs[70] ^= 2;
	assert_int_equal(verify(), ST_OK);
}

/* --- secrets ---------------------------------------------------------------------------------- */

static struct scalar scalar_at(const uint8_t *layer, size_t i)
{
	struct scalar k;

	must_ok(group_scalar_decode(f.s.g, &k, layer + i * MIX_PART_BYTES));
	return k;
}

static void challenge_of(struct scalar *x, const uint8_t *layer)
{
	uint8_t d[HASH512_BYTES];
	struct mix_place p;

	must_ok(mix_place_of(&p, &f.s));
	mix_digest(d, &f.s, &p, layer);
	mix_challenge(&f.s, x, d, layer);
}

/* Computes (s - s~) / (x - x~) for response i: the secret that a reused nonce would reveal. */
static struct scalar leaked_secret(const uint8_t *a, const struct scalar *x, const uint8_t *b,
                                   const struct scalar *y, size_t i)
{
	struct scalar s = scalar_at(a, i), t = scalar_at(b, i), k;

	group_scalar_sub(f.s.g, &s, &s, &t);
	group_scalar_sub(f.s.g, &k, x, y);
	group_scalar_inv(f.s.g, &k, &k);
	group_scalar_mul(f.s.g, &k, &k, &s);
	return k;
}

static void two_turns_do_not_leak_the_key(void **state)
{
	enum { LEN = 3, S5 = LEN * 7 + MIX_ELEMENTS + 4 };   /* the key share's response */
	static const uint32_t numbers[LEN] = { 6, 2, 9 }, members[] = { 1 | 4 | 8, 1 | 4 | 16 };
	uint8_t first[LEN * MIX_ROW_BYTES + MIX_HEAD_BYTES];
	struct scalar x, y, k;

	mixforge_inputs(&f, 0, numbers, LEN);
	assert_int_equal(make(), ST_OK);
	memcpy(first, f.layer, sizeof(first));
	challenge_of(&x, first);
	for (uint8_t i = 0; i < 3; i++) {   /* first repeat the same step, as after a fault */
		f.s.turn = i > 0;
		f.s.members = members[i / 2];
		assert_int_equal(make(), ST_OK);
		challenge_of(&y, f.layer);
		k = leaked_secret(first, &x, f.layer, &y, S5);
		assert_false(group_scalar_is_equal(f.s.g, &k, &f.x[0]));
		for (size_t at = 0; at < (size_t)LEN * MIX_ROW_BYTES; at += MIX_PART_BYTES)
			assert_memory_not_equal(first + at, f.layer + at, MIX_PART_BYTES);
	}
	f.s.turn = 0;
	f.s.members = members[0];
}

/* A late fault changes the challenge but not the digest d, so d must not determine the nonces. */
static void no_nonce_is_used_with_two_challenges(void **state)
{
	static const char *const drawn[] = { "chain", "w", "w^", "mask" };
	static const uint32_t numbers[] = { 6, 2 };
	uint8_t d[HASH512_BYTES] = { 1 };
	struct mix_draw early, a, b;
	struct mix_place p;
	struct scalar k, m;

	mixforge_inputs(&f, 0, numbers, 2);
	must_ok(mix_place_of(&p, &f.s));
	mix_draw_from(&early, &f.s, &p, &f.x[0], NULL, 0);
	mix_draw_from(&a, &f.s, &p, &f.x[0], d, sizeof(d));
	mix_draw_from(&b, &f.s, &p, &f.x[0], d, sizeof(d));
	for (size_t i = 0; i < 4; i++) {
		mix_draw(&k, &a, drawn[i], 1);
		mix_draw(&m, &b, drawn[i], 1);
		assert_false(group_scalar_is_equal(f.s.g, &k, &m));
		mix_draw(&m, &early, drawn[i], 1);
		assert_false(group_scalar_is_equal(f.s.g, &k, &m));
	}
}

static void count_step(void *ctx)
{
	++*(size_t *)ctx;
}

static void progress_is_reported_for_every_ciphertext(void **state)
{
	static const uint32_t numbers[] = { 6, 2, 9 };
	size_t steps = 0;

	mixforge_inputs(&f, 0, numbers, 3);
	f.s.on_step = count_step;
	f.s.step_ctx = &steps;
	assert_mixed(numbers, 3);
	f.s.on_step = NULL;
	assert_int_equal(steps, 3 * (2 * MIXFORGE_LAYERS + 1));
}

static void another_trustees_share_makes_no_layer(void **state)
{
	static const uint32_t numbers[] = { 6, 2 };

	mixforge_inputs(&f, 0, numbers, 2);
	assert_int_equal(mix_prove(f.layer, &f.s, &f.x[1], secrets, work), ST_KEY);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_number_comes_out),
		cmocka_unit_test(identity_ciphertexts_are_mixed_too),
		cmocka_unit_test(a_long_list_is_checked_to_its_end),
		cmocka_unit_test(each_forgery_is_refused_and_each_equation_is_needed),
		cmocka_unit_test(altered_or_out_of_range_numbers_are_refused),
		cmocka_unit_test(a_layer_is_bound_to_its_statement),
		cmocka_unit_test(the_remaining_key_is_zero_only_after_the_last_layer),
		cmocka_unit_test(each_byte_of_a_layer_is_verified),
		cmocka_unit_test(two_turns_do_not_leak_the_key),
		cmocka_unit_test(no_nonce_is_used_with_two_challenges),
		cmocka_unit_test(progress_is_reported_for_every_ciphertext),
		cmocka_unit_test(another_trustees_share_makes_no_layer),
	};

	must(test_start(NULL) == 0);
	work = aligned_alloc(64, mix_room_bytes(group_ristretto255()) / 64 * 64 + 64);
	secrets = mem_secret_alloc(mix_secret_bytes());
	must(work != NULL && secrets != NULL);
	mixforge_init(&f);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
