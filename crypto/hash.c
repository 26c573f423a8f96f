/*
 * hash.c: see hash.h.  SHA-256 and SHA-512 of libsodium; their blocks by instructions that the
 * processor has besides, where it does, in libsodium's state.
 *
 * Invariant: the state knows which function it runs; a final of the other one stops the process,
 * for a hash of the wrong kind is our own bug.
 */
#include "crypto/hash.h"

#include "crypto/hash_blocks.h"
#include "crypto/mem.h"

#include <assert.h>
#include <sodium.h>
#include <string.h>

struct state {
	union {
		crypto_hash_sha256_state s256;
		crypto_hash_sha512_state s512;
	};
	size_t out_len;   /* HASH256_BYTES or HASH512_BYTES; anything else: not initialised */
};

_Static_assert(sizeof(struct state) <= sizeof(struct hash), "the library's state fits");
_Static_assert(_Alignof(struct state) <= _Alignof(struct hash), "and is aligned");

static struct state *state_of(struct hash *h)
{
	return (struct state *)(void *)h->opaque;
}

/* The low width bytes of v, big-endian. */
static void put_be(uint8_t *out, uint64_t v, size_t width)
{
	for (size_t i = 0; i < width; i++)
		out[i] = (uint8_t)(v >> (8 * (width - 1 - i)));
}

/* --- SHA-256 --------------------------------------------------------------------------------- */

enum { BLOCK = 64, LENGTH = 8 };

static hash_blocks *blocks_of;   /* NULL: the library's */

static void update256(crypto_hash_sha256_state *s, const uint8_t *p, size_t len)
{
	size_t held = (size_t)(s->count >> 3) % BLOCK;

	if (blocks_of == NULL) {
		(void)crypto_hash_sha256_update(s, p, len);
		return;
	}
	s->count += (uint64_t)len << 3;
	if (held > 0) {
		size_t fits = BLOCK - held < len ? BLOCK - held : len;

		memcpy(s->buf + held, p, fits);
		p += fits;
		len -= fits;
		if (held + fits < BLOCK)
			return;
		blocks_of(s->state, s->buf, 1);
	}
	blocks_of(s->state, p, len / BLOCK);
	memcpy(s->buf, p + len / BLOCK * BLOCK, len % BLOCK);
}

/* FIPS 180-4, 5.1.1: a bit, zeros, the length. */
static void final256(crypto_hash_sha256_state *s, uint8_t *out)
{
	size_t held = (size_t)(s->count >> 3) % BLOCK;
	uint64_t bits = __builtin_bswap64(s->count);   /* whoever has blocks_of is little-endian */

	if (blocks_of == NULL) {
		(void)crypto_hash_sha256_final(s, out);
		return;
	}
	s->buf[held++] = 0x80;
	if (held > BLOCK - LENGTH) {
		memset(s->buf + held, 0, BLOCK - held);
		blocks_of(s->state, s->buf, 1);
		held = 0;
	}
	memset(s->buf + held, 0, BLOCK - LENGTH - held);
	memcpy(s->buf + BLOCK - LENGTH, &bits, LENGTH);
	blocks_of(s->state, s->buf, 1);
	for (size_t i = 0; i < 8; i++) {
		uint32_t word = __builtin_bswap32(s->state[i]);

		memcpy(out + 4 * i, &word, sizeof(word));
	}
}

void hash256(uint8_t out[static HASH256_BYTES], const void *p, size_t len)
{
	crypto_hash_sha256_state s;

	(void)crypto_hash_sha256_init(&s);
	if (len > 0)
		update256(&s, p, len);
	final256(&s, out);
	mem_wipe(&s, sizeof(s));
}

/* --- SHA-512: the same, twice as wide -------------------------------------------------------- */

enum { LONG_BLOCK = HASH512_BLOCK_BYTES, LONG_LENGTH = 16, STRIDE = 5 };

static hash512_blocks *long_blocks_of;   /* NULL: the library's */

static void update512(crypto_hash_sha512_state *s, const uint8_t *p, size_t len)
{
	size_t held = (size_t)(s->count[1] >> 3) % LONG_BLOCK;

	if (long_blocks_of == NULL) {
		(void)crypto_hash_sha512_update(s, p, len);
		return;
	}
	s->count[1] += (uint64_t)len << 3;   /* nobody hashes 2^61 bytes */
	if (held > 0) {
		size_t fits = LONG_BLOCK - held < len ? LONG_BLOCK - held : len;

		memcpy(s->buf + held, p, fits);
		p += fits;
		len -= fits;
		if (held + fits < LONG_BLOCK)
			return;
		long_blocks_of(s->state, s->buf, 1);
	}
	long_blocks_of(s->state, p, len / LONG_BLOCK);
	memcpy(s->buf, p + len / LONG_BLOCK * LONG_BLOCK, len % LONG_BLOCK);
}

static void final512(crypto_hash_sha512_state *s, uint8_t *out)
{
	size_t held = (size_t)(s->count[1] >> 3) % LONG_BLOCK;
	uint64_t bits = __builtin_bswap64(s->count[1]);

	if (long_blocks_of == NULL) {
		(void)crypto_hash_sha512_final(s, out);
		return;
	}
	s->buf[held++] = 0x80;
	if (held > LONG_BLOCK - LONG_LENGTH) {
		memset(s->buf + held, 0, LONG_BLOCK - held);
		long_blocks_of(s->state, s->buf, 1);
		held = 0;
	}
	memset(s->buf + held, 0, LONG_BLOCK - sizeof(bits) - held);
	memcpy(s->buf + LONG_BLOCK - sizeof(bits), &bits, sizeof(bits));
	long_blocks_of(s->state, s->buf, 1);
	for (size_t i = 0; i < 8; i++) {
		uint64_t word = __builtin_bswap64(s->state[i]);

		memcpy(out + 8 * i, &word, sizeof(word));
	}
}

void hash512(uint8_t out[static HASH512_BYTES], const void *p, size_t len)
{
	crypto_hash_sha512_state s;

	(void)crypto_hash_sha512_init(&s);
	if (len > 0)
		update512(&s, p, len);
	final512(&s, out);
	mem_wipe(&s, sizeof(s));
}

/* --- both ------------------------------------------------------------------------------------ */

/* Each against the library.  Every program does this when it starts; tests try all lengths. */
bool hash_by_processor(bool wanted)
{
	uint8_t message[2 * LONG_BLOCK + 5], ours[HASH512_BYTES], right[HASH512_BYTES];

	blocks_of = wanted ? hash_blocks_for_cpu() : NULL;
	long_blocks_of = wanted ? hash512_blocks_for_cpu() : NULL;
	for (size_t len = 0; long_blocks_of != NULL && len <= sizeof(message); len += STRIDE) {
		memset(message, (int)len + 1, sizeof(message));
		hash512(ours, message, len);
		(void)crypto_hash_sha512(right, message, len);
		if (!mem_is_equal(ours, right, HASH512_BYTES))
			long_blocks_of = NULL;
	}
	for (size_t len = 0; blocks_of != NULL && len <= 2 * BLOCK + 5; len += STRIDE) {
		memset(message, (int)len + 1, sizeof(message));
		hash256(ours, message, len);
		(void)crypto_hash_sha256(right, message, len);
		if (!mem_is_equal(ours, right, HASH256_BYTES))
			blocks_of = NULL;
	}
	return blocks_of != NULL || long_blocks_of != NULL;
}

void hash256_init(struct hash *h)
{
	struct state *s = state_of(h);

	crypto_hash_sha256_init(&s->s256);
	s->out_len = HASH256_BYTES;
}

void hash512_init(struct hash *h)
{
	struct state *s = state_of(h);

	crypto_hash_sha512_init(&s->s512);
	s->out_len = HASH512_BYTES;
}

void hash512_init_zeros(struct hash *h)
{
	static const uint64_t after[8] = {
		0xcf7881d5774acbe8, 0x533362e0fbc78070, 0x0267639d87460eda, 0x3086cb40e85931b0,
		0x717dc95288a023a3, 0x96bab2c14ce0b5e0, 0x6fc4fe04eae33e0b, 0x91f4d80cbd668bee,
	};
	struct state *s = state_of(h);

	hash512_init(h);
	memcpy(s->s512.state, after, sizeof(after));
	s->s512.count[1] = 8 * HASH512_BLOCK_BYTES;
}

void hash_update(struct hash *h, const void *p, size_t len)
{
	struct state *s = state_of(h);

	assert(s->out_len == HASH256_BYTES || s->out_len == HASH512_BYTES);
	assert(p != NULL || len == 0);
	if (len == 0)
		return;
	if (s->out_len == HASH256_BYTES)
		update256(&s->s256, p, len);
	else
		update512(&s->s512, p, len);
}

void hash256_final(struct hash *h, uint8_t out[static HASH256_BYTES])
{
	struct state *s = state_of(h);

	assert(s->out_len == HASH256_BYTES);
	final256(&s->s256, out);
	mem_wipe(h, sizeof(*h));
}

void hash512_final(struct hash *h, uint8_t out[static HASH512_BYTES])
{
	struct state *s = state_of(h);

	assert(s->out_len == HASH512_BYTES);
	final512(&s->s512, out);
	mem_wipe(h, sizeof(*h));
}

static void frame(struct hash *h, size_t len)
{
	uint8_t head[4];

	assert(len <= UINT32_MAX);
	put_be(head, len, sizeof(head));
	hash_update(h, head, sizeof(head));
}

/* protocol.md §2: everything hashed begins with its purpose, so that no two uses collide. */
static void begin(struct hash *h, const char *purpose)
{
	static const char prefix[] = "kalpis/v1/";
	size_t prefix_len = sizeof(prefix) - 1;
	size_t purpose_len = strlen(purpose);

	frame(h, prefix_len + purpose_len);
	hash_update(h, prefix, prefix_len);
	hash_update(h, purpose, purpose_len);
}

void hash256_purpose(struct hash *h, const char *purpose)
{
	hash256_init(h);
	begin(h, purpose);
}

void hash512_purpose(struct hash *h, const char *purpose)
{
	hash512_init(h);
	begin(h, purpose);
}

void hash_field(struct hash *h, const void *p, size_t len)
{
	frame(h, len);
	hash_update(h, p, len);
}

void hash_field_u8(struct hash *h, uint8_t v)
{
	hash_field(h, &v, 1);
}

void hash_field_u32(struct hash *h, uint32_t v)
{
	uint8_t b[4];

	put_be(b, v, sizeof(b));
	hash_field(h, b, sizeof(b));
}

void hash_field_u64(struct hash *h, uint64_t v)
{
	uint8_t b[8];

	put_be(b, v, sizeof(b));
	hash_field(h, b, sizeof(b));
}

void hash_field_text(struct hash *h, const char *s)
{
	hash_field(h, s, strlen(s));
}
