/*
 * verify_once.c: lets the programs of one test verify each signature and public key only once.
 *
 * Every command verifies the election's definition again, and many verify the whole chain. If
 * VERIFY_ONCE is set, the programs in build/cheap/ and the tests' helper programs share the hashes
 * of the exact inputs that they have found valid. tests/run sets it only at EFFORT=0, in an IPC
 * namespace of the test's own. The proofs of ballots and of decryption are verified every time.
 */
#include "crypto/hash.h"
#include "crypto/proof/pok.h"
#include "crypto/sign.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/shm.h>

__typeof__(sign_key_check) __real_sign_key_check, __wrap_sign_key_check;
__typeof__(sign_verify) __real_sign_verify, __wrap_sign_verify;
__typeof__(sign_verify_all) __real_sign_verify_all, __wrap_sign_verify_all;
__typeof__(pok_verify) __real_pok_verify, __wrap_pok_verify;

enum { SLOTS = 2048, TABLE_KEY = 0x6b616c70 };

static _Atomic uint64_t *valid;   /* NULL: nothing is remembered */

/* Confined programs cannot share a file, so this uses System V shared memory. */
__attribute__((constructor)) static void open_table(void)
{
	const int id = getenv("VERIFY_ONCE") == NULL ? -1 :
	               shmget(TABLE_KEY, SLOTS * sizeof(*valid), IPC_CREAT | 0666);
	void *table = id < 0 ? NULL : shmat(id, NULL, 0);

	valid = (intptr_t)table == -1 ? NULL : table;
}

static bool is_known(uint64_t *id, struct hash *inputs)
{
	uint8_t digest[HASH512_BYTES];

	hash512_final(inputs, digest);
	memcpy(id, digest, sizeof(*id));
	return valid != NULL && valid[*id % SLOTS] == *id;
}

static enum status remember(uint64_t id, enum status st)
{
	if (valid != NULL && st == ST_OK)
		valid[id % SLOTS] = id;
	return st;
}

enum status __wrap_sign_key_check(const uint8_t key[static SIGN_KEY_BYTES])
{
	struct hash h;
	uint64_t id;

	hash512_init(&h);
	hash_field(&h, key, SIGN_KEY_BYTES);
	return is_known(&id, &h) ? ST_OK : remember(id, __real_sign_key_check(key));
}

static bool is_known_signature(uint64_t *id, const uint8_t *key, const uint8_t *sig,
                               const struct signable *m)
{
	struct hash h;

	hash512_init(&h);
	hash_field(&h, key, SIGN_KEY_BYTES);
	hash_field(&h, sig, SIGN_BYTES);
	signable_hash(&h, m);
	return is_known(id, &h);
}

enum status __wrap_sign_verify(const uint8_t key[static SIGN_KEY_BYTES],
                               const uint8_t sig[static SIGN_BYTES], const struct signable *m)
{
	uint64_t id = 0;

	if (valid != NULL && is_known_signature(&id, key, sig, m))
		return ST_OK;
	return remember(id, __real_sign_verify(key, sig, m));
}

enum status __wrap_sign_verify_all(const uint8_t *const keys[], const uint8_t *const sigs[],
                                   size_t count, const struct signable *m)
{
	size_t known = 0;
	enum status st;
	uint64_t id;

	while (valid != NULL && known < count && is_known_signature(&id, keys[known], sigs[known], m))
		known++;
	st = count > 0 && known == count ? ST_OK : __real_sign_verify_all(keys, sigs, count, m);
	for (size_t i = known; valid != NULL && i < count; i++)
		if (!is_known_signature(&id, keys[i], sigs[i], m))
			(void)remember(id, st);
	return st;
}

/* Only the proof of possession in a public-key file is remembered. */
enum status __wrap_pok_verify(const struct group *g, const uint8_t *proof, size_t proof_len,
                              const char *purpose, const uint8_t context[static POK_CONTEXT_BYTES],
                              const struct element *base, const struct element *element)
{
	struct hash h;
	uint64_t id;

	if (strcmp(purpose, "card") != 0 || base != NULL)
		return __real_pok_verify(g, proof, proof_len, purpose, context, base, element);
	hash512_init(&h);
	hash_field(&h, context, POK_CONTEXT_BYTES);
	hash_field_text(&h, group_name(g));
	hash_field(&h, proof, proof_len);
	hash_field(&h, element, sizeof(*element));
	if (is_known(&id, &h))
		return ST_OK;
	return remember(id, __real_pok_verify(g, proof, proof_len, purpose, context, base, element));
}
