/*
 * sign_many.c: batch verification of Ed25519 signatures, with one multiplication per distinct key.
 *
 * A signature (R, s) by the key A is valid if s B - h A = R.  Each equation gets a random 128-bit
 * weight, and their sum is checked.  Within the prime-order subgroup, a false equation passes with
 * probability 2^-128.  B and every A are in that subgroup, but R may be any point of the curve, so
 * fast_edwards_sum_many also checks the subgroup membership of every R, with the same weights.
 */
#include "crypto/sign_many.h"

#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/sign_fast.h"

#include <string.h>

enum { AT_ONCE = 8 };   /* points decoded in one call */

void sign_many_begin(struct sign_many *m)
{
	m->len = 0;
	m->keys_len = 0;
}

/* The key's index, after adding it if it is new.  SIGN_MANY_KEYS: there is no room. */
static size_t find_key(struct sign_many *m, const uint8_t key[static SIGN_KEY_BYTES])
{
	size_t i = 0;

	/* The first bytes tell most keys apart. */
	while (i < m->keys_len && (fast_word(m->key[i]) != fast_word(key) ||
	                           !mem_is_equal(m->key[i], key, SIGN_KEY_BYTES)))
		i++;
	if (i == m->keys_len && i < SIGN_MANY_KEYS) {
		memcpy(m->key[i], key, SIGN_KEY_BYTES);
		memset(m->s[i], 0, sizeof(m->s[i]));
		memset(m->h[i], 0, sizeof(m->h[i]));
		m->keys_len++;
	}
	return i;
}

/* sum += weight * a */
static void add_weighted(uint64_t sum[static 4], const uint8_t weight[static FAST_WEIGHT_BYTES],
                         const uint64_t a[static 4])
{
	const uint64_t w[4] = { fast_word(weight), fast_word(weight + 8) };
	uint64_t product[4];

	fast_scalar_mul_var(product, w, a);
	fast_scalar_add(sum, sum, product);
}

bool sign_many_add(struct sign_many *m, const uint8_t *const keys[], const uint8_t *const sigs[],
                   size_t count, const struct signable *s)
{
	uint64_t scalar[SIGN_MANY_KEYS][2][4];
	size_t by[SIGN_MANY_KEYS];
	const size_t keys_before = m->keys_len;
	uint8_t digest[HASH512_BYTES];

	if (fast_base() == NULL || count > SIGN_MANY_KEYS || m->len + count > SIGN_MANY_MAX)
		return false;
	sign_digest(digest, s);
	for (size_t i = 0; i < count; i++) {
		if ((by[i] = find_key(m, keys[i])) == SIGN_MANY_KEYS ||
		    !sign_scalars(scalar[i][0], scalar[i][1], keys[i], sigs[i], digest,
		                  sizeof(digest))) {
			m->keys_len = keys_before;
			return false;
		}
	}
	if (m->len == 0)
		rng_bytes(m->weight, sizeof(m->weight));
	for (size_t i = 0; i < count; i++, m->len++) {
		add_weighted(m->s[by[i]], m->weight[m->len], scalar[i][0]);
		add_weighted(m->h[by[i]], m->weight[m->len], scalar[i][1]);
		memcpy(m->r[m->len], sigs[i], sizeof(m->r[m->len]));
	}
	return true;
}

/* Computes the left side for key i from its weighted sums.  If the key has no table, it calls
 * sign_fast_note twice, which normally builds one. */
static bool sum_of_key(struct fast_point *out, const struct sign_many *m, size_t i)
{
	if (sign_fast_sum(out, m->key[i], m->s[i], m->h[i]))
		return true;
	sign_fast_note(m->key[i]);
	sign_fast_note(m->key[i]);
	return sign_fast_sum(out, m->key[i], m->s[i], m->h[i]);
}

/* Adds the left sides of all equations.  False if a key is invalid or gets no table. */
static bool sum_left(struct fast_point *out, const struct sign_many *m)
{
	struct fast_point of_key;

	fast_point_identity(out);
	for (size_t i = 0; i < m->keys_len; i++) {
		if (sign_key_check(m->key[i]) != ST_OK || !sum_of_key(&of_key, m, i))
			return false;
		fast_edwards_add(out, &of_key);
	}
	return true;
}

static bool is_same(const struct fast_point *a, const struct fast_point *b)
{
	struct fast_number x[2], y[2];

	fast_mul(&x[0], &a->x.n, &b->z.n);
	fast_mul(&x[1], &b->x.n, &a->z.n);
	fast_mul(&y[0], &a->y.n, &b->z.n);
	fast_mul(&y[1], &b->y.n, &a->z.n);
	return fast_is_equal(&x[0], &x[1]) && fast_is_equal(&y[0], &y[1]);
}

bool sign_many_verify(struct sign_many *m)
{
	const uint8_t (*const r)[SIGN_BYTES / 2] = (const uint8_t (*)[SIGN_BYTES / 2])m->r;
	const uint8_t (*const weight)[FAST_WEIGHT_BYTES] =
		(const uint8_t (*)[FAST_WEIGHT_BYTES])m->weight;
	struct fast_point left, right;

	if (fast_base() == NULL || m->len < SIGN_MANY_MIN || !sum_left(&left, m))
		return false;
	for (size_t i = 0; i < m->len; i += AT_ONCE)
		if (!fast_edwards_read(m->point + i, r + i,
		                       m->len - i < AT_ONCE ? m->len - i : AT_ONCE))
			return false;
	return fast_edwards_sum_many(&right, m->point, weight, m->len, m->work) &&
	       is_same(&left, &right);
}
