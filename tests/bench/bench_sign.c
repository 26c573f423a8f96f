/*
 * bench_sign.c: the cost of Ed25519 signing and verification (docs/develop/bench.md).
 */
#include "tests/bench/unit.h"

#include "crypto/group/group.h"
#include "crypto/sign.h"
#include "crypto/sign_many.h"

#include <stdlib.h>

/* Messages differ, so that table entries are not already in the CPU's cache. */
enum { MESSAGES = SIGN_MANY_MAX / 3, ROUNDS = 15, QUORUM = 3 };

struct bench {
	uint8_t key[QUORUM][SIGN_KEY_BYTES];
	uint8_t sig[MESSAGES][QUORUM][SIGN_BYTES];
};

static struct signable message(const int *i)
{
	return (struct signable){ .purpose = "bench", .body = i, .body_len = sizeof(*i) };
}

static void check(void *ctx)
{
	const struct bench *b = ctx;

	for (int i = 0; i < MESSAGES; i++) {
		const struct signable m = message(&i);

		if (sign_verify(b->key[0], b->sig[i][0], &m) != ST_OK)
			abort();
	}
}

static void check_quorum(void *ctx)
{
	const struct bench *b = ctx;
	const uint8_t *const keys[QUORUM] = { b->key[0], b->key[1], b->key[2] };

	for (int i = 0; i < MESSAGES; i++) {
		const uint8_t *const sigs[QUORUM] = { b->sig[i][0], b->sig[i][1], b->sig[i][2] };
		const struct signable m = message(&i);

		if (sign_verify_all(keys, sigs, QUORUM, &m) != ST_OK)
			abort();
	}
}

static void check_many(void *ctx)
{
	static struct sign_many many;
	const struct bench *b = ctx;
	const uint8_t *const keys[QUORUM] = { b->key[0], b->key[1], b->key[2] };

	sign_many_begin(&many);
	for (int i = 0; i < MESSAGES; i++) {
		const uint8_t *const sigs[QUORUM] = { b->sig[i][0], b->sig[i][1], b->sig[i][2] };
		const struct signable m = message(&i);

		if (!sign_many_add(&many, keys, sigs, QUORUM, &m))
			abort();
	}
	if (!sign_many_verify(&many))
		abort();
}

static void make(void *ctx)
{
	struct bench *b = ctx;
	struct sign_secret secret;

	for (size_t k = 0; k < QUORUM; k++) {
		sign_keygen(&secret, b->key[k]);
		for (int i = 0; i < MESSAGES; i++) {
			const struct signable m = message(&i);

			sign_message(&secret, b->sig[i][k], &m);
		}
	}
}

int main(void)
{
	static struct bench b;

	unit_init();
	make(&b);
	check_quorum(&b);
	unit_print("make_signature", unit_cost(make, &b, (size_t)MESSAGES * QUORUM, ROUNDS / 3));
	unit_print("check_signature", unit_cost(check, &b, MESSAGES, ROUNDS));
	unit_print("check_signature_of_three", unit_cost(check_quorum, &b, (size_t)MESSAGES * QUORUM,
	                                                 ROUNDS));
	unit_print("check_signature_of_3072", unit_cost(check_many, &b, (size_t)MESSAGES * QUORUM,
	                                                ROUNDS));
	if (group_arithmetic_choose("library") != ST_OK)
		abort();
	unit_print("check_signature_by_new_key", unit_cost(check, &b, MESSAGES, ROUNDS));
	return 0;
}
