/*
 * test_keyfile.c: unattended machines encrypt their key files with 32 random bytes and no key
 * stretching. Passphrases that people choose are stretched.
 */
#include "common/base/file.h"
#include "common/wire/keyfile.h"
#include "tests/unit/lib/cheap_seal.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct passphrase passphrase_of(const char *text)
{
	struct passphrase p = { .len = strlen(text) };

	memcpy(p.text, text, p.len);
	return p;
}

/* Asserts the eight-byte magic, which says how the file is encrypted. */
static void assert_magic(const char *path, const char *magic)
{
	uint8_t *bytes;
	size_t len;

	assert_int_equal(file_read(path, &bytes, &len, 4096), ST_OK);
	assert_memory_equal(bytes, magic, 8);
	free(bytes);
}

static void a_machine_key_opens_only_its_own_file(void **state)
{
	const char *path = scratch_path("machine.key");
	struct passphrase first, second, person = passphrase_of("five words of my own");
	struct keyfile made, found;

	passphrase_make_key(&first);
	passphrase_make_key(&second);
	keyfile_generate(&made, KEYFILE_NODE, NULL);
	assert_int_equal(keyfile_save(path, &made, &first), ST_OK);
	assert_magic(path, "KALPSEK1");
	assert_int_equal(keyfile_load(&found, path, KEYFILE_NODE, &second), ST_SEAL);
	assert_int_equal(keyfile_load(&found, path, KEYFILE_NODE, &person), ST_SEAL);
	assert_int_equal(keyfile_load(&found, path, KEYFILE_KIOSK, &first), ST_SEAL);
	assert_int_equal(keyfile_load(&found, path, KEYFILE_NODE, &first), ST_OK);
	assert_memory_equal(found.sign_seed, made.sign_seed, sizeof(made.sign_seed));
	assert_int_equal(keyfile_replace(path, &made, &second), ST_OK);
	assert_int_equal(keyfile_load(&found, path, KEYFILE_NODE, &first), ST_SEAL);
	assert_int_equal(keyfile_load(&found, path, KEYFILE_NODE, &second), ST_OK);
}

static void every_altered_byte_is_noticed(void **state)
{
	const char *path = scratch_path("altered.key");
	struct passphrase p;
	struct keyfile k;
	uint8_t *bytes;
	size_t len;

	passphrase_make_key(&p);
	keyfile_generate(&k, KEYFILE_KIOSK, NULL);
	assert_int_equal(keyfile_save(path, &k, &p), ST_OK);
	assert_int_equal(file_read(path, &bytes, &len, 4096), ST_OK);
	for (size_t i = 0; i < len; i++) {
		bytes[i] ^= 1;
		assert_int_equal(file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE), ST_OK);
		assert_int_equal(keyfile_load(&k, path, KEYFILE_KIOSK, &p), ST_SEAL);
		bytes[i] ^= 1;
	}
	for (size_t shorter = 0; shorter < len; shorter += 7) {
		assert_int_equal(file_write(path, bytes, shorter, FILE_REPLACE, FILE_PRIVATE), ST_OK);
		assert_int_equal(keyfile_load(&k, path, KEYFILE_KIOSK, &p), ST_SEAL);
	}
	free(bytes);
}

/* This includes near misses of a machine key: one digit short, or with an upper-case digit. */
static void a_typed_passphrase_is_stretched(void **state)
{
	static const char *const typed[] = {
		"five words of my own",
		"machine-key:000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1",
		"machine-key:000102030405060708090A0b0c0d0e0f101112131415161718191a1b1c1d1e1f",
	};
	uint8_t key[32];

	for (size_t i = 0; i < sizeof(typed) / sizeof(typed[0]); i++) {
		const char *path = scratch_path("person.key");
		const struct passphrase p = passphrase_of(typed[i]);
		struct keyfile k;

		assert_false(passphrase_is_key(key, &p));
		keyfile_generate(&k, KEYFILE_OFFICER, NULL);
		assert_int_equal(keyfile_replace(path, &k, &p), ST_OK);
		assert_magic(path, "KALPSEAL");
		assert_int_equal(keyfile_load(&k, path, KEYFILE_OFFICER, &p), ST_OK);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_machine_key_opens_only_its_own_file),
		cmocka_unit_test(every_altered_byte_is_noticed),
		cmocka_unit_test(a_typed_passphrase_is_stretched),
	};

	cheap_seal();   /* low Argon2id cost; test_keyfile_kept.c uses the real one */
	return cmocka_run_group_tests(tests, test_start, scratch_end);
}
