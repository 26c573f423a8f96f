/*
 * group.c: see group.h.  Chooses the door, and does what is the same behind each.
 *
 * Invariant: no function here looks at the value of a scalar or an element, but through a door.
 */
#include "crypto/group/group.h"

#include "crypto/ct.h"
#include "crypto/group/group_impl.h"
#include "crypto/mem.h"

#include <assert.h>
#include <string.h>

const struct group *group_by_name(const char *name)
{
	const struct group *const suites[] = {
		group_ristretto255(),
		group_belenios2048(),
		group_rfc3526_2048(),
	};

	for (size_t i = 0; i < sizeof(suites) / sizeof(suites[0]); i++)
		if (strcmp(name, suites[i]->name) == 0)
			return suites[i];
	return NULL;
}

bool group_is_here(const struct group *g)
{
	return g->decode != NULL;
}

const char *group_name(const struct group *g)
{
	return g->name;
}

size_t group_element_len(const struct group *g)
{
	return g->element_len;
}

size_t group_scalar_len(const struct group *g)
{
	return g->scalar_len;
}

size_t group_wide_len(const struct group *g)
{
	return g->wide_len;
}

bool group_is_ristretto(const struct group *g)
{
	return g->is_ristretto;
}

/* --- scalars ------------------------------------------------------------------------------ */

void group_scalar_zero(const struct group *g, struct scalar *out)
{
	g->scalar_u64(g, out, 0);
}

void group_scalar_u64(const struct group *g, struct scalar *out, uint64_t value)
{
	g->scalar_u64(g, out, value);
}

void group_scalar_u128(const struct group *g, struct scalar *out, uint64_t low, uint64_t high)
{
	const uint64_t words[2] = { low, high };
	struct scalar part;

	g->scalar_u64(g, out, 0);
	if (g->scalar_words > sizeof(words) / sizeof(words[0])) {
		memcpy(out->opaque, words, sizeof(words));   /* below q */
		return;
	}
	for (size_t i = 4; i-- > 0;) {
		g->scalar_u64(g, &part, (uint64_t)1 << 32);
		g->scalar_mul(g, out, out, &part);
		g->scalar_u64(g, &part, words[i / 2] >> (32 * (i % 2)) & 0xffffffff);
		g->scalar_add(g, out, out, &part);
	}
}

void group_scalar_wide(const struct group *g, struct scalar *out, const uint8_t *wide)
{
	g->scalar_wide(g, out, wide);
}

enum status group_scalar_decode(const struct group *g, struct scalar *out, const uint8_t *bytes)
{
	if (g->scalar_decode(g, out, bytes))
		return ST_OK;
	g->scalar_u64(g, out, 0);
	return ST_SCALAR;
}

void group_scalar_encode(const struct group *g, uint8_t *bytes, const struct scalar *a)
{
	g->scalar_encode(g, bytes, a);
}

void group_scalar_add(const struct group *g, struct scalar *out, const struct scalar *a,
                      const struct scalar *b)
{
	g->scalar_add(g, out, a, b);
}

void group_scalar_sub(const struct group *g, struct scalar *out, const struct scalar *a,
                      const struct scalar *b)
{
	g->scalar_sub(g, out, a, b);
}

void group_scalar_mul(const struct group *g, struct scalar *out, const struct scalar *a,
                      const struct scalar *b)
{
	g->scalar_mul(g, out, a, b);
}

void group_scalar_wide_var(const struct group *g, struct scalar *out, const uint8_t *wide)
{
	(g->scalar_wide_var != NULL ? g->scalar_wide_var : g->scalar_wide)(g, out, wide);
}

enum status group_scalar_decode_var(const struct group *g, struct scalar *out,
                                    const uint8_t *bytes)
{
	if (g->scalar_decode_var == NULL)
		return group_scalar_decode(g, out, bytes);
	if (g->scalar_decode_var(g, out, bytes))
		return ST_OK;
	g->scalar_u64(g, out, 0);
	return ST_SCALAR;
}

void group_scalar_add_var(const struct group *g, struct scalar *out, const struct scalar *a,
                          const struct scalar *b)
{
	(g->scalar_add_var != NULL ? g->scalar_add_var : g->scalar_add)(g, out, a, b);
}

void group_scalar_sub_var(const struct group *g, struct scalar *out, const struct scalar *a,
                          const struct scalar *b)
{
	(g->scalar_sub_var != NULL ? g->scalar_sub_var : g->scalar_sub)(g, out, a, b);
}

void group_scalar_mul_var(const struct group *g, struct scalar *out, const struct scalar *a,
                          const struct scalar *b)
{
	g->scalar_mul_var(g, out, a, b);
}

void group_scalar_neg(const struct group *g, struct scalar *out, const struct scalar *a)
{
	struct scalar zero;

	g->scalar_u64(g, &zero, 0);
	g->scalar_sub(g, out, &zero, a);
}

void group_scalar_neg_var(const struct group *g, struct scalar *out, const struct scalar *a)
{
	struct scalar zero;

	g->scalar_u64(g, &zero, 0);
	group_scalar_sub_var(g, out, &zero, a);
}

void group_scalar_inv(const struct group *g, struct scalar *out, const struct scalar *a)
{
	g->scalar_inv(g, out, a);
}

void group_scalar_select(const struct group *g, struct scalar *out, const struct scalar *a,
                         const struct scalar *b, unsigned int pick_b)
{
	uint64_t mask = ct_mask(pick_b);

	assert(g->scalar_words * sizeof(uint64_t) <= sizeof(out->opaque));
	for (size_t i = 0; i < g->scalar_words * sizeof(uint64_t); i++)
		out->opaque[i] = (unsigned char)ct_pick(a->opaque[i], b->opaque[i], mask);
}

bool group_scalar_is_equal(const struct group *g, const struct scalar *a, const struct scalar *b)
{
	return mem_is_equal(a->opaque, b->opaque, g->scalar_words * sizeof(uint64_t));
}

bool group_scalar_is_zero(const struct group *g, const struct scalar *a)
{
	return mem_is_zero(a->opaque, g->scalar_words * sizeof(uint64_t));
}

/* --- elements ----------------------------------------------------------------------------- */

void group_identity(const struct group *g, struct element *out)
{
	g->identity(g, out);
}

void group_generator(const struct group *g, struct element *out)
{
	g->generator(g, out);
}

enum status group_decode_var(const struct group *g, struct element *out, const uint8_t *bytes)
{
	if (g->decode(g, out, bytes))
		return ST_OK;
	g->identity(g, out);
	return ST_ELEMENT;
}

enum status group_decode_many_var(const struct group *g, struct element *const out[],
                                  const uint8_t *const bytes[], size_t len)
{
	enum status st = ST_OK;

	for (size_t at = 0; at < len; at += GROUP_DECODE_MANY) {
		size_t n = len - at < GROUP_DECODE_MANY ? len - at : GROUP_DECODE_MANY;
		uint32_t good = 0;

		if (g->decode_many != NULL)
			good = g->decode_many(g, out + at, bytes + at, n);
		else
			for (size_t i = 0; i < n; i++)
				good |= (uint32_t)g->decode(g, out[at + i], bytes[at + i]) << i;
		for (size_t i = 0; i < n; i++)
			if ((good >> i & 1) == 0) {
				g->identity(g, out[at + i]);
				st = ST_ELEMENT;
			}
	}
	return st;
}

void group_encode(const struct group *g, uint8_t *bytes, const struct element *a)
{
	g->encode(g, bytes, a);
}

void group_encode_many(const struct group *g, uint8_t *bytes, const struct element *a, size_t len)
{
	if (g->encode_many != NULL && g->encode_many(g, bytes, a, len))
		return;
	for (size_t i = 0; i < len; i++)
		g->encode(g, bytes + i * g->element_len, &a[i]);
}

/* Spread the bytes over 64 bits.  Multiples of the generator are nobody's to choose. */
static uint64_t tag(const struct group *g, const struct element *a)
{
	uint8_t bytes[GROUP_ELEMENT_BYTES_MAX];
	size_t len = group_element_len(g);
	uint64_t h = UINT64_C(0x9e3779b97f4a7c15);

	group_encode(g, bytes, a);
	for (size_t i = 0; i < len; i += 8) {
		uint64_t word = 0;

		for (size_t k = i; k < len && k < i + 8; k++)
			word = word << 8 | bytes[k];
		h = (h ^ word) * UINT64_C(0xff51afd7ed558ccd);
		h ^= h >> 32;
	}
	return h;
}

void group_tags_var(const struct group *g, uint64_t *out, const struct element *a, size_t len)
{
	if (g->tags != NULL && g->tags(g, out, a, len))
		return;
	for (size_t i = 0; i < len; i++)
		out[i] = tag(g, &a[i]);
}

void group_add(const struct group *g, struct element *out, const struct element *a,
               const struct element *b)
{
	g->add(g, out, a, b);
}

void group_sub(const struct group *g, struct element *out, const struct element *a,
               const struct element *b)
{
	g->sub(g, out, a, b);
}

void group_add_var(const struct group *g, struct element *out, const struct element *a,
                   const struct element *b)
{
	g->add_var(g, out, a, b);
}

void group_sub_var(const struct group *g, struct element *out, const struct element *a,
                   const struct element *b)
{
	g->sub_var(g, out, a, b);
}

void group_neg(const struct group *g, struct element *out, const struct element *a)
{
	g->neg(g, out, a);
}

void group_select(const struct group *g, struct element *out, const struct element *a,
                  const struct element *b, unsigned int pick_b)
{
	g->select(g, out, a, b, pick_b);
}

bool group_is_equal(const struct group *g, const struct element *a, const struct element *b)
{
	return g->is_equal(g, a, b);
}

bool group_is_identity(const struct group *g, const struct element *a)
{
	struct element e;

	g->identity(g, &e);
	return g->is_equal(g, a, &e);
}

/* sums[j] = the sum of the m[i] with i % 4 = j, for len <= GROUP_MULTIPLES_MAX. */
static void four_sums(const struct group *g, struct element sums[4], const struct group_multiple *m,
                      size_t len)
{
	struct element product;

	if (g->four_sums != NULL && g->four_sums(g, sums, m, len))
		return;
	for (size_t i = 0; i < 4; i++)
		g->identity(g, &sums[i]);
	for (size_t i = 0; i < len; i++) {
		g->mul(g, &product, m[i].a, m[i].k);
		g->add(g, &sums[i % 4], &sums[i % 4], &product);
	}
	mem_wipe(&product, sizeof(product));
}

void group_mul_many(const struct group *g, struct element *out, const struct group_multiple *m,
                    size_t len)
{
	struct element products[4];

	for (size_t at = 0; at < len; at += 4) {
		size_t n = len - at < 4 ? len - at : 4;

		four_sums(g, products, m + at, n);
		memcpy(out + at, products, n * sizeof(*out));
	}
	mem_wipe(products, sizeof(products));
}

void group_add_multiples(const struct group *g, struct element *sums, size_t sums_len,
                         const struct group_multiple *m, size_t len)
{
	struct element parts[4];

	assert(sums_len == 1 || sums_len == 2);
	for (size_t at = 0; at < len; at += GROUP_MULTIPLES_MAX) {
		size_t n = len - at < GROUP_MULTIPLES_MAX ? len - at : GROUP_MULTIPLES_MAX;

		four_sums(g, parts, m + at, n);
		for (size_t i = 0; i < 4; i++)
			g->add(g, &sums[i % sums_len], &sums[i % sums_len], &parts[i]);
	}
	mem_wipe(parts, sizeof(parts));
}

void group_mul(const struct group *g, struct element *out, const struct element *a,
               const struct scalar *k)
{
	g->mul(g, out, a, k);
}

void group_mul_base(const struct group *g, struct element *out, const struct scalar *k)
{
	g->mul_base(g, out, k);
}

void group_mul_var(const struct group *g, struct element *out, const struct element *a,
                   const struct scalar *k)
{
	g->mul_var(g, out, a, k);
}

void group_mul_base_add_var(const struct group *g, struct element *out, const struct scalar *j,
                            const struct element *a, const struct scalar *k)
{
	g->mul_base_add_var(g, out, j, a, k);
}

void group_table_init(const struct group *g, struct group_table *t, const struct element *base)
{
	g->table_init(g, t, base);
}

void group_table_mul(const struct group *g, struct element *out, const struct group_table *t,
                     const struct scalar *k)
{
	g->table_mul(g, out, t, k);
}

enum status group_derive(const struct group *g, struct element *out, const uint8_t uniform[64])
{
	if (g->derive != NULL && g->derive(g, out, uniform))
		return ST_OK;
	g->identity(g, out);
	return ST_INTERNAL;
}
