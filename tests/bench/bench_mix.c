/*
 * bench_mix.c: the cost per ballot of proving a mix step ("layer"), verifying it, and recovering
 * the plaintexts, for ten candidates and for the largest number of rankings. The keys "wide_" are
 * for full rankings of 40 candidates, with 500 and with 5,000 ballots; equal costs show that the
 * work is linear. Prints key=value lines in the machine-independent unit D (unit.h, bench.md).
 */
#include "tests/bench/unit.h"

#include "crypto/group/elgamal.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tests/unit/lib/mixforge.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>

enum { WIDE_BOUND = 41 * 41 * 41 * 41 * 41 };   /* five ranks, each empty or one of 40 */
enum { LEN = MIX_LIST_MAX, ROUNDS = 3, TEN_CANDIDATES = 9864101, RANKINGS_MAX = 1431655766 };

static struct mixforge f;   /* test keys f.x, and the public statement f.s */
static struct element bases[LEN + 1];
static uint8_t inputs[MIX_WIDE_LIST_MAX * MIX_WIDTH_MAX * MIX_CIPHERTEXT_BYTES];
static uint8_t layer[MIX_BYTES_MAX];
static void *work, *secrets;
static struct dlog_slot slots[DLOG_SLOTS_MAX];
static struct dlog d;

static void make(void *ctx)
{
	(void)ctx;
	must_ok(mix_prove(layer, &f.s, &f.x[mix_trustee(f.s.members, f.s.layer) - 1], secrets, work));
}

static void verify(void *ctx)
{
	(void)ctx;
	must_ok(mix_verify_var(&f.s, layer, mix_len(&f.s), work));
}

static void make_table(void *ctx)
{
	(void)ctx;
	must_ok(dlog_init(&d, f.s.g, slots, dlog_slots(f.s.bound, f.s.len * f.s.width)));
}

static void find(void *ctx)
{
	(void)ctx;
	must_ok(mix_find_numbers_var(layer, &f.s, &d));
}

/* Makes the input of the last mix step, which is encrypted under one remaining key. */
static void encrypt(uint32_t bound)
{
	struct mix_place p;   /* the keys before and after this step */

	f.s.bound = bound;
	f.s.layer = MIXFORGE_LAYERS - 1;
	must_ok(mix_place_of(&p, &f.s));
	for (size_t i = 0; i < f.s.len * f.s.width; i++) {
		struct ciphertext c;
		struct scalar r;

		rng_scalar(f.s.g, &r);
		elgamal_encrypt_u64(f.s.g, &c, &p.before, NULL, &r, rng_below(bound));
		ciphertext_encode(f.s.g, inputs + i * MIX_CIPHERTEXT_BYTES, &c);
	}
}

static void bench(uint32_t bound, const char *table, const char *number)
{
	encrypt(bound);
	make(NULL);
	unit_print(table, unit_cost(make_table, NULL, 1, 1));
	unit_print(number, unit_cost(find, NULL, f.s.len, 1));
	verify(NULL);
}

/* Ballots are mixed in lists of equal length. ctx points to the number of lists. */
static void make_lists(void *ctx)
{
	for (f.s.list = 0; f.s.list < *(const uint32_t *)ctx; f.s.list++)
		make(NULL);
	f.s.list--;
}

static void verify_lists(void *ctx)
{
	for (uint32_t i = 0; i < *(const uint32_t *)ctx; i++)
		verify(NULL);
}

static void compare_10000(void)
{
	uint32_t lists = 3;

	f.s.len = 3334;
	unit_compare("prove_mix", make_lists, &lists, lists * f.s.len, ROUNDS);
	make(NULL);
	unit_compare("verify_mix", verify_lists, &lists, lists * f.s.len, ROUNDS);
	f.s.len = LEN;
}

static void bench_wide(uint32_t ballots, const char *making, const char *verifying)
{
	uint32_t lists = (ballots + MIX_WIDE_LIST_MAX - 1) / MIX_WIDE_LIST_MAX;

	f.s.width = MIX_WIDTH_MAX;
	f.s.len = ballots / lists;
	encrypt(WIDE_BOUND);
	f.s.layer = 0;
	unit_print(making, unit_cost(make_lists, &lists, ballots, 1));
	unit_print(verifying, unit_cost(verify_lists, &lists, ballots, ROUNDS));
}

int main(void)
{
	unit_init();
	unit_prefix("mix_");
	mixforge_init(&f);
	must_ok(mix_bases(bases, f.s.g, LEN));
	work = aligned_alloc(64, mix_room_bytes(f.s.g) / 64 * 64 + 64);
	secrets = mem_secret_alloc(mix_secret_bytes());
	must(work != NULL && secrets != NULL);
	f.s.bases = bases;
	f.s.inputs = inputs;
	f.s.len = LEN;
	encrypt(TEN_CANDIDATES);
	f.s.layer = 0;
	unit_print_size("row_bytes", MIX_ROW_BYTES);
	unit_print_size("room_bytes", mix_room_bytes(f.s.g) + mix_secret_bytes());
	unit_print("make", unit_cost(make, NULL, LEN, ROUNDS));
	unit_print("verify", unit_cost(verify, NULL, LEN, ROUNDS));
	compare_10000();
	bench(TEN_CANDIDATES, "table_10_candidates", "number_10_candidates");
	bench(RANKINGS_MAX, "table_most", "number_most");
	bench_wide(5000, "wide_make_5000", "wide_verify_5000");
	bench_wide(500, "wide_make_500", "wide_verify_500");
	unit_print_size("wide_row_bytes", mix_row_bytes(&f.s));
	bench(WIDE_BOUND, "wide_table", "wide_numbers");
	unit_print_decode();
	mem_secret_free(secrets);
	return 0;
}
