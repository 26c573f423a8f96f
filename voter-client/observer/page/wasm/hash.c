/*
 * hash.c: one-shot SHA-256 and SHA-512 (FIPS 180-4). Messages are padded in place.
 */
#include "voter-client/observer/page/wasm/hash.h"

/* SHA-512's round constants and initial state. SHA-256 uses the upper 32 bits of each. */
static uint64_t k[80], start[8];

static uint64_t load(const uint8_t *bytes, size_t len)
{
	uint64_t x = 0;

	for (size_t i = 0; i < len; i++)
		x = x << 8 | bytes[i];
	return x;
}

static void store(uint8_t *bytes, uint64_t x, size_t len)
{
	for (size_t i = len; i-- > 0; x >>= 8)
		bytes[i] = (uint8_t)x;
}

static inline uint32_t rotr32(uint32_t x, int n)
{
	return x >> n | x << (32 - n);
}

static inline uint64_t rotr64(uint64_t x, int n)
{
	return x >> n | x << (64 - n);
}

static void block256(uint32_t state[static 8], const uint8_t *block)
{
	uint32_t a = state[0], b = state[1], c = state[2], d = state[3];
	uint32_t e = state[4], f = state[5], g = state[6], h = state[7], w[64];

	for (size_t i = 0; i < 16; i++)
		w[i] = (uint32_t)load(block + 4 * i, 4);
	for (size_t i = 16; i < 64; i++) {
		uint32_t x = w[i - 15], y = w[i - 2];

		w[i] = w[i - 16] + (rotr32(x, 7) ^ rotr32(x, 18) ^ x >> 3) + w[i - 7] +
		       (rotr32(y, 17) ^ rotr32(y, 19) ^ y >> 10);
	}
	for (size_t i = 0; i < 64; i++) {
		uint32_t t1 = h + (rotr32(e, 6) ^ rotr32(e, 11) ^ rotr32(e, 25)) + (g ^ (e & (f ^ g))) +
		              (uint32_t)(k[i] >> 32) + w[i];
		uint32_t t2 = (rotr32(a, 2) ^ rotr32(a, 13) ^ rotr32(a, 22)) + ((a & b) | (c & (a | b)));

		h = g, g = f, f = e, e = d + t1;
		d = c, c = b, b = a, a = t1 + t2;
	}
	state[0] += a, state[1] += b, state[2] += c, state[3] += d;
	state[4] += e, state[5] += f, state[6] += g, state[7] += h;
}

static void block512(uint64_t state[static 8], const uint8_t *block)
{
	uint64_t a = state[0], b = state[1], c = state[2], d = state[3];
	uint64_t e = state[4], f = state[5], g = state[6], h = state[7], w[80];

	for (size_t i = 0; i < 16; i++)
		w[i] = load(block + 8 * i, 8);
	for (size_t i = 16; i < 80; i++) {
		uint64_t x = w[i - 15], y = w[i - 2];

		w[i] = w[i - 16] + (rotr64(x, 1) ^ rotr64(x, 8) ^ x >> 7) + w[i - 7] +
		       (rotr64(y, 19) ^ rotr64(y, 61) ^ y >> 6);
	}
	for (size_t i = 0; i < 80; i++) {
		uint64_t t1 = h + (rotr64(e, 14) ^ rotr64(e, 18) ^ rotr64(e, 41)) + (g ^ (e & (f ^ g))) +
		              k[i] + w[i];
		uint64_t t2 = (rotr64(a, 28) ^ rotr64(a, 34) ^ rotr64(a, 39)) + ((a & b) | (c & (a | b)));

		h = g, g = f, f = e, e = d + t1;
		d = c, c = b, b = a, a = t1 + t2;
	}
	state[0] += a, state[1] += b, state[2] += c, state[3] += d;
	state[4] += e, state[5] += f, state[6] += g, state[7] += h;
}

/* Pads the message in place and returns its new length, a multiple of the block size. */
static size_t pad(uint8_t *data, size_t len, size_t block)
{
	size_t whole = (len + 1 + block / 8 + block - 1) / block * block;

	data[len] = 0x80;
	for (size_t i = len + 1; i < whole; i++)
		data[i] = 0;
	store(data + whole - 8, (uint64_t)len * 8, 8);
	return whole;
}

void hash_sha256(uint8_t out[static 32], uint8_t *data, size_t len)
{
	uint32_t state[8];
	size_t whole = pad(data, len, 64);

	for (size_t i = 0; i < 8; i++)
		state[i] = (uint32_t)(start[i] >> 32);
	for (size_t at = 0; at < whole; at += 64)
		block256(state, data + at);
	for (size_t i = 0; i < 8; i++)
		store(out + 4 * i, state[i], 4);
}

void hash_sha512(uint8_t out[static 64], uint8_t *data, size_t len)
{
	uint64_t state[8];
	size_t whole = pad(data, len, 128);

	for (size_t i = 0; i < 8; i++)
		state[i] = start[i];
	for (size_t at = 0; at < whole; at += 128)
		block512(state, data + at);
	for (size_t i = 0; i < 8; i++)
		store(out + 8 * i, state[i], 8);
}

void hash_begin(const uint8_t constants[static 704])
{
	for (size_t i = 0; i < 80; i++)
		k[i] = load(constants + 8 * i, 8);
	for (size_t i = 0; i < 8; i++)
		start[i] = load(constants + 640 + 8 * i, 8);
}
