/*
 * libc.h: the declarations that the prover's sources take from the C library and from libsodium.
 * The WebAssembly build has neither, so web.mk makes each of their headers include this one.
 * runtime.c and sha2.c define the functions.
 */
#ifndef KALPIS_WEB_LIBC_H
#define KALPIS_WEB_LIBC_H

#include <stddef.h>
#include <stdint.h>

#define assert(x) ((x) ? (void)0 : __builtin_trap())
#define memcpy __builtin_memcpy
#define memmove __builtin_memmove
#define memset __builtin_memset

void *aligned_alloc(size_t align, size_t len);
void *calloc(size_t count, size_t size);   /* only in code that the linker drops */
void *malloc(size_t len);
void free(void *p);
size_t strlen(const char *s);
/* Called only by functions that the linker discards. */
int posix_memalign(void **out, size_t align, size_t len);
int memcmp(const void *a, const void *b, size_t len);
int strcmp(const char *a, const char *b);

/* crypto/hash.c reads these members, so they match libsodium's.  count is in bits. */
typedef struct {
	uint32_t state[8];
	uint64_t count;
	uint8_t buf[64];
} crypto_hash_sha256_state;

typedef struct {
	uint64_t state[8];
	uint64_t count[2];
	uint8_t buf[128];
} crypto_hash_sha512_state;

int crypto_hash_sha256_init(crypto_hash_sha256_state *s);
int crypto_hash_sha256_update(crypto_hash_sha256_state *s, const uint8_t *p, size_t len);
int crypto_hash_sha256_final(crypto_hash_sha256_state *s, uint8_t *out);
int crypto_hash_sha512_init(crypto_hash_sha512_state *s);
int crypto_hash_sha512_update(crypto_hash_sha512_state *s, const uint8_t *p, size_t len);
int crypto_hash_sha512_final(crypto_hash_sha512_state *s, uint8_t *out);
/* Called only by functions that the linker discards. */
int crypto_hash_sha256(uint8_t *out, const uint8_t *p, size_t len);
int crypto_hash_sha512(uint8_t *out, const uint8_t *p, size_t len);

#endif
