/*
 * test_mix_wide.c: mix steps over ballots of several ciphertexts (protocol-mix.md §7).
 * tests/verifiers/test_mix has the forgeries.
 */
#include "crypto/mem.h"
#include "tests/unit/lib/mixforge.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct mixforge f;
static void *work, *secrets;

/* Ballot i holds the numbers i * width, i * width + 1, and so on. */
static void begin(uint8_t width)
{
	uint32_t numbers[MIXFORGE_MAX];

	for (uint32_t i = 0; i < MIXFORGE_MAX; i++)
		numbers[i] = i;
	f.s.width = 1;
	mixforge_inputs(&f, 0, numbers, MIXFORGE_MAX);
	f.s.width = width;
	f.s.len = (size_t)MIXFORGE_MAX / width;
}

static enum status verify(void)
{
	return mix_verify_var(&f.s, f.layer, mix_len(&f.s), work);
}

static void step(void)
{
	struct dlog_slot slots[DLOG_SLOTS_MIN];
	struct dlog d;

	must_ok(mix_prove(f.layer, &f.s, &f.x[mix_trustee(f.s.members, f.s.layer) - 1], secrets, work));
	assert_true(mem_is_zero(secrets, mix_secret_bytes()));
	if (f.s.layer + 1 == MIXFORGE_LAYERS) {
		must_ok(dlog_init(&d, f.s.g, slots, DLOG_SLOTS_MIN));
		must_ok(mix_find_numbers_var(f.layer, &f.s, &d));
	}
	assert_int_equal(verify(), ST_OK);
}

static void every_ballot_comes_out_whole_at_every_width(void **state)
{
	for (uint8_t width = 2; width <= MIX_WIDTH_MAX; width++) {
		uint64_t seen = 0;

		begin(width);
		for (; f.s.layer < MIXFORGE_LAYERS; f.s.layer++) {
			step();
			mix_outputs(f.inputs, &f.s, f.layer);
		}
		for (size_t i = 0; i < f.s.len * width; i++) {
			const uint32_t first = mix_number(&f.s, f.layer, i - i % width);

			assert_int_equal(first % width, 0);
			assert_int_equal(mix_number(&f.s, f.layer, i), first + i % width);
			seen |= UINT64_C(1) << first / width;
		}
		assert_int_equal(seen, (UINT64_C(1) << f.s.len) - 1);
	}
}

static struct element alpha_difference(const uint8_t *ballot, size_t j, size_t k)
{
	struct element a, b;

	must_ok(group_decode_var(f.s.g, &a, ballot + j * MIX_CIPHERTEXT_BYTES));
	must_ok(group_decode_var(f.s.g, &b, ballot + k * MIX_CIPHERTEXT_BYTES));
	group_sub_var(f.s.g, &a, &a, &b);
	return a;
}

/* alpha is a ciphertext's first half, r g. Reusing r in a row would keep their difference. */
static void no_row_can_be_matched_to_its_input_by_its_alphas(void **state)
{
	begin(MIX_WIDTH_MAX);
	step();
	for (size_t pair = 0; pair < f.s.len * f.s.len; pair++)
		for (size_t j = 0; j < f.s.width; j++)
			for (size_t k = 0; k < j; k++) {
				const uint8_t *input = f.inputs + pair / f.s.len * mix_ballot_bytes(&f.s);
				const uint8_t *output = mix_at(&f.s, f.layer, pair % f.s.len, MIX_ALPHA);
				const struct element before = alpha_difference(input, j, k);
				const struct element after = alpha_difference(output, j, k);

				assert_false(group_is_equal(f.s.g, &before, &after));
			}
}

/* Identities as inputs make each output alpha r g, so equal randomness would be equal bytes. */
static void no_two_ciphertexts_of_a_step_share_their_randomness(void **state)
{
	uint8_t outputs[MIXFORGE_MAX][MIX_CIPHERTEXT_BYTES];

	begin(4);
	memset(f.inputs, 0, sizeof(f.inputs));
	step();
	mix_outputs(outputs[0], &f.s, f.layer);
	for (size_t i = 0; i < MIXFORGE_MAX; i++)
		for (size_t k = 0; k < i; k++)
			assert_memory_not_equal(outputs[i], outputs[k], MIX_PART_BYTES);
}

static void the_digest_covers_every_ciphertext(void **state)
{
	uint8_t right[HASH512_BYTES], other[HASH512_BYTES];
	struct mix_place p;   /* the step's trustee and keys */

	begin(3);
	step();
	must_ok(mix_place_of(&p, &f.s));
	mix_digest(right, &f.s, &p, f.layer);
	for (size_t i = 0; i < 2 * mix_ballot_bytes(&f.s); i += MIX_PART_BYTES) {
		const size_t size = mix_ballot_bytes(&f.s), last = f.s.len - 1;
		uint8_t *at = i < size ? f.inputs + last * size + i :
		              f.layer + mix_offset(&f.s, last, MIX_ALPHA) + i - size;

		*at ^= 1;
		mix_digest(other, &f.s, &p, f.layer);
		*at ^= 1;
		assert_memory_not_equal(right, other, sizeof(right));
	}
}

static void width_and_length_are_bounded(void **state)
{
	struct mix_place p;

	begin(MIX_WIDTH_MAX);
	f.s.len = MIX_WIDE_LIST_MAX;
	assert_int_equal(mix_place_of(&p, &f.s), ST_OK);
	f.s.len++;
	assert_int_equal(mix_place_of(&p, &f.s), ST_LIMIT);
	f.s.len = 1;
	f.s.width = MIX_WIDTH_MAX + 1;
	assert_int_equal(mix_place_of(&p, &f.s), ST_LIMIT);
	f.s.width = 0;
	assert_int_equal(mix_place_of(&p, &f.s), ST_LIMIT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_ballot_comes_out_whole_at_every_width),
		cmocka_unit_test(no_row_can_be_matched_to_its_input_by_its_alphas),
		cmocka_unit_test(no_two_ciphertexts_of_a_step_share_their_randomness),
		cmocka_unit_test(the_digest_covers_every_ciphertext),
		cmocka_unit_test(width_and_length_are_bounded),
	};

	must(test_start(NULL) == 0);
	work = aligned_alloc(64, mix_room_bytes(group_ristretto255()) / 64 * 64 + 64);
	secrets = mem_secret_alloc(mix_secret_bytes());
	must(work != NULL && secrets != NULL);
	mixforge_init(&f);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
