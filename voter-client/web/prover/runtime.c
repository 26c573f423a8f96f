/*
 * runtime.c: memory, randomness and strings for the WebAssembly prover, in place of the C library,
 * crypto/mem.c and crypto/rng.c.
 *
 * Memory is never reused.  An instance serves one voting card, and the host then zeroes all of it.
 */
#include "voter-client/web/prover/prover.h"

#include "crypto/ct.h"
#include "crypto/group/fast/fast.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "voter-client/web/prover/libc.h"

/* The heap can be generous, because pages that are never touched use no physical memory. */
enum { HEAP_BYTES = 16 << 20, HEAP_ALIGN = 64 };

static _Alignas(HEAP_ALIGN) uint8_t heap[HEAP_BYTES];
static size_t heap_used;

void *malloc(size_t len)
{
	uint8_t *p = heap + heap_used;

	if (len > HEAP_BYTES - heap_used)
		return NULL;
	heap_used += (len + HEAP_ALIGN - 1) / HEAP_ALIGN * HEAP_ALIGN;
	return p;
}

void *aligned_alloc(size_t align, size_t len)
{
	return align <= HEAP_ALIGN ? malloc(len) : NULL;
}

void free(void *p)
{
	(void)p;
}

void *mem_secret_alloc(size_t len)
{
	return malloc(len);
}

void mem_secret_free(void *p)
{
	(void)p;
}

void mem_wipe(void *p, size_t len)
{
	memset(p, 0, len);
	__asm__ volatile("" : : "r"(p) : "memory");
}

bool mem_is_equal(const void *a, const void *b, size_t len)
{
	const uint8_t *x = a, *y = b;
	uint64_t difference = 0;

	for (size_t i = 0; i < len; i++)
		difference = ct_hide(difference | (uint8_t)(x[i] ^ y[i]));
	return difference == 0;
}

bool mem_is_zero(const void *p, size_t len)
{
	const uint8_t *x = p;
	uint64_t bits = 0;

	for (size_t i = 0; i < len; i++)
		bits = ct_hide(bits | x[i]);
	return bits == 0;
}

size_t strlen(const char *s)
{
	size_t len = 0;

	while (s[len] != '\0')
		len++;
	return len;
}

void rng_bytes(void *out, size_t len)
{
	prover_random(out, len);
}

/* No CPU-specific arithmetic: libdecaf computes everything, as in voter-client/core/portable.c. */
const struct fast_backend *fast_chosen(void)
{
	return NULL;
}

const struct fast_secret *fast_secret(void)
{
	return NULL;
}

const void *fast_base(void)
{
	return NULL;
}
