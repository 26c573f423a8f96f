/*
 * hash.h: SHA-256 and SHA-512 (FIPS 180-4) for the public page, compiled to WebAssembly.
 *
 * Messages are padded in place, so `data` must be followed by 144 writable bytes.
 */
#ifndef KALPIS_PAGE_HASH_H
#define KALPIS_PAGE_HASH_H

#include <stddef.h>
#include <stdint.h>

/* Call this once, first. `constants` holds the first 64 fractional bits of the cube roots of the
 * first 80 primes, then of the square roots of the first 8 primes, all big-endian. */
void hash_begin(const uint8_t constants[static 704]);

void hash_sha256(uint8_t out[static 32], uint8_t *data, size_t len);
void hash_sha512(uint8_t out[static 64], uint8_t *data, size_t len);

#endif
