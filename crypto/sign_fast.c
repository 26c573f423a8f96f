/*
 * sign_fast.c: a lock-free cache of precomputed tables for Ed25519 public keys that are used
 * repeatedly.
 *
 * Invariant: a cache entry (slot) has either any number of readers or one writer.  A thread that
 * cannot access an entry immediately does not wait, and sign.c verifies without a table.
 */
#include "crypto/sign_fast.h"

#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_edwards.h"
#include "crypto/mem.h"
#include "crypto/sign.h"

#include <stdatomic.h>
#include <string.h>

enum { SLOTS = 32, WRITE_LOCKED = -1, KEY = 32 };

struct slot {
	atomic_int readers;            /* number of readers, or WRITE_LOCKED */
	atomic_uint_least64_t prefix;  /* the key's first bytes, for lookups; 0: empty */
	atomic_bool is_used;           /* used since eviction last looked at it */
	uint8_t key[KEY];
	bool has_table;
	struct fast_edwards table;
};

static struct slot slots[SLOTS];
static atomic_uint next;

static bool try_read_lock(struct slot *p)
{
	int readers = atomic_load(&p->readers);

	while (readers != WRITE_LOCKED)
		if (atomic_compare_exchange_weak(&p->readers, &readers, readers + 1))
			return true;
	return false;
}

static void read_unlock(struct slot *p)
{
	(void)atomic_fetch_sub(&p->readers, 1);
}

static bool try_write_lock(struct slot *p)
{
	int nobody = 0;

	return atomic_compare_exchange_strong(&p->readers, &nobody, WRITE_LOCKED);
}

static void write_unlock(struct slot *p)
{
	atomic_store(&p->readers, 0);
}

static uint64_t prefix_of(const uint8_t key[static KEY])
{
	uint64_t prefix;

	memcpy(&prefix, key, sizeof(prefix));
	return prefix;
}

/* Finds the key's entry and enters it as a reader; NULL if that fails. */
static struct slot *find(const uint8_t key[static KEY])
{
	const uint64_t prefix = prefix_of(key);

	for (size_t i = 0; i < SLOTS; i++) {
		struct slot *p = &slots[i];

		if (atomic_load_explicit(&p->prefix, memory_order_relaxed) != prefix || !try_read_lock(p))
			continue;
		if (mem_is_equal(p->key, key, KEY))
			return p;
		read_unlock(p);
	}
	return NULL;
}

bool sign_fast_sum(struct fast_point *out, const uint8_t key[static KEY],
                   const uint64_t s[static 4], const uint64_t h[static 4])
{
	struct slot *p = find(key);
	bool is_found;

	if (p == NULL)
		return false;
	is_found = p->has_table && fast_edwards_sum(out, s, h, &p->table);
	if (!atomic_load_explicit(&p->is_used, memory_order_relaxed))
		atomic_store_explicit(&p->is_used, true, memory_order_relaxed);
	read_unlock(p);
	return is_found;
}

/* Computes the point that R must equal if the signature is valid. */
static bool find_r(struct fast_point *out, const uint8_t key[static KEY],
                   const uint8_t sig[static 2 * KEY], const void *message, size_t len)
{
	uint64_t s[4], h[4];

	return sign_scalars(s, h, key, sig, message, len) && sign_fast_sum(out, key, s, h);
}

bool sign_fast_verify(const uint8_t *const keys[], const uint8_t *const sigs[], size_t count,
                      const void *message, size_t len)
{
	struct fast_point sums[SIGN_FAST_MAX];
	uint8_t r[SIGN_FAST_MAX][KEY];

	if (fast_base() == NULL || count > SIGN_FAST_MAX)
		return false;
	for (size_t i = 0; i < count; i++)
		if (!find_r(&sums[i], keys[i], sigs[i], message, len))
			return false;
	fast_edwards_write(r, sums, count);
	for (size_t i = 0; i < count; i++)
		if (!mem_is_equal(r[i], sigs[i], KEY))
			return false;
	return true;
}

/* Second-chance eviction: returns an entry that was not used recently, locked for writing; or
 * NULL. */
static struct slot *evict(void)
{
	for (size_t tries = 0; tries < (size_t)2 * SLOTS; tries++) {
		struct slot *p = &slots[atomic_fetch_add(&next, 1) % SLOTS];

		if (!atomic_exchange(&p->is_used, false) && try_write_lock(p))
			return p;
	}
	return NULL;
}

/* A key gets its table only when it is seen again, because most keys sign once. */
static void make_table(struct slot *p, const uint8_t key[static KEY])
{
	if (!try_write_lock(p))
		return;
	if (!p->has_table && mem_is_equal(p->key, key, KEY)) {
		p->has_table = fast_edwards_make(&p->table, key);
		atomic_store_explicit(&p->is_used, true, memory_order_relaxed);
	}
	write_unlock(p);
}

void sign_fast_note(const uint8_t key[static KEY])
{
	struct slot *p;

	if (fast_base() == NULL)
		return;
	if ((p = find(key)) != NULL) {
		read_unlock(p);
		make_table(p, key);
	} else if ((p = evict()) != NULL) {
		memcpy(p->key, key, KEY);
		p->has_table = false;
		atomic_store_explicit(&p->prefix, prefix_of(key), memory_order_relaxed);
		write_unlock(p);
	}
}

bool sign_is_sound(const uint8_t key[static KEY], const uint8_t sig[static SIGN_BYTES],
                   const uint8_t again[static SIGN_BYTES], const void *p, size_t len)
{
	return mem_is_equal(sig, again, SIGN_BYTES) && sign_verify_bytes(key, sig, p, len) == ST_OK;
}
