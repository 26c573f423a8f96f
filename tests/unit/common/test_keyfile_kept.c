/*
 * test_keyfile_kept.c: old key files still open after the Argon2id cost is raised.
 *
 * This program defines a higher seal_cost, and keeps the production minimum. tests/compat/keys/ has
 * a trustee's key file from each release, at that release's cost. The expected public keys come
 * from the same releases.
 */
#include "common/wire/keyfile.h"
#include "crypto/seal.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/test.h"

#include <string.h>

const struct seal_cost seal_cost = { .operations = 4, .memory_kib = 288 << 10 };

static const struct {
	const char *path, *name, *signing_key;
} KEPT[] = {
	{ "tests/compat/keys/v1.key", "",
	  "c2a4340f96f30554cc560066224fbbef33df0ed0be6360afc6d4072d441fc135" },
	{ "tests/compat/keys/v2.key", "Trustee 2",
	  "fe83a803f1e421c0a0bd2e8110a6e2554500ebe20f735ad6ebc4a1a11046e075" }
};
static const struct passphrase PASS = { .text = "a passphrase of tests", .len = 21 };

static void key_files_of_each_release_open_when_sealing_costs_more(void **state)
{
	struct sign_secret secret;
	uint8_t public[32], card[32];
	struct keyfile k;

	for (size_t i = 0; i < sizeof(KEPT) / sizeof(KEPT[0]); i++) {
		assert_int_equal(keyfile_load(&k, KEPT[i].path, KEYFILE_TRUSTEE, &PASS), ST_OK);
		assert_string_equal(k.name, KEPT[i].name);
		sign_from_seed(&secret, public, k.sign_seed);
		assert_int_equal(hex_bytes(card, sizeof(card), KEPT[i].signing_key), sizeof(card));
		assert_memory_equal(public, card, sizeof(card));
	}
}

static void new_key_files_use_the_higher_cost(void **state)
{
	uint8_t sealed[SEAL_OVERHEAD_BYTES + 5];

	assert_int_equal(seal_close(sealed, "share", 5, "share", "pass", 4), ST_OK);
	assert_memory_equal(sealed + 9, "\0\0\0\4\0\4\x80\0", 8);   /* 4 passes, 288 MiB */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(key_files_of_each_release_open_when_sealing_costs_more),
		cmocka_unit_test(new_key_files_use_the_higher_cost),
	};
	return cmocka_run_group_tests(tests, test_start, NULL);
}
