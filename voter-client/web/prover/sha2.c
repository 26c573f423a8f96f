/*
 * sha2.c: libsodium's incremental SHA-2 interface, built on the compression functions of the public
 * page's verifier. The page's script must call hash_begin first, to supply SHA-2's constants.
 */
#include "voter-client/web/prover/libc.h"

/* NOLINTNEXTLINE(bugprone-suspicious-include): its compression functions are static */
#include "voter-client/observer/page/wasm/hash.c"

int crypto_hash_sha256_init(crypto_hash_sha256_state *s)
{
	memset(s, 0, sizeof(*s));
	for (size_t i = 0; i < 8; i++)
		s->state[i] = (uint32_t)(start[i] >> 32);
	return 0;
}

int crypto_hash_sha256_update(crypto_hash_sha256_state *s, const uint8_t *p, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		s->buf[s->count / 8 % sizeof(s->buf)] = p[i];
		s->count += 8;
		if (s->count / 8 % sizeof(s->buf) == 0)
			block256(s->state, s->buf);
	}
	return 0;
}

int crypto_hash_sha256_final(crypto_hash_sha256_state *s, uint8_t *out)
{
	uint8_t tail[2 * sizeof(s->buf)];
	size_t held = (size_t)(s->count / 8 % sizeof(s->buf));
	size_t padded = pad(tail, held, sizeof(s->buf));

	store(tail + padded - 8, s->count, 8);
	(void)crypto_hash_sha256_update(s, tail + held, padded - held);
	for (size_t i = 0; i < 8; i++)
		store(out + 4 * i, s->state[i], 4);
	return 0;
}

int crypto_hash_sha512_init(crypto_hash_sha512_state *s)
{
	memset(s, 0, sizeof(*s));
	memcpy(s->state, start, sizeof(s->state));
	return 0;
}

int crypto_hash_sha512_update(crypto_hash_sha512_state *s, const uint8_t *p, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		s->buf[s->count[1] / 8 % sizeof(s->buf)] = p[i];
		s->count[1] += 8;
		if (s->count[1] / 8 % sizeof(s->buf) == 0)
			block512(s->state, s->buf);
	}
	return 0;
}

int crypto_hash_sha512_final(crypto_hash_sha512_state *s, uint8_t *out)
{
	uint8_t tail[2 * sizeof(s->buf)];
	size_t held = (size_t)(s->count[1] / 8 % sizeof(s->buf));
	size_t padded = pad(tail, held, sizeof(s->buf));

	store(tail + padded - 8, s->count[1], 8);
	(void)crypto_hash_sha512_update(s, tail + held, padded - held);
	for (size_t i = 0; i < 8; i++)
		store(out + 8 * i, s->state[i], 8);
	return 0;
}
