/*
 * wide.c: a bare-metal program for an emulated processor with AVX-512 IFMA (full_ifma). It checks
 * that eight-lane point decoding and multi-scalar multiplication agree with the portable code, and
 * reports to the serial port.
 */
#include "crypto/group/fast/fast.h"

#include <string.h>

enum {
	ROUNDS = 60,
	TERMS = 200,
	SERIAL = 0x3f8,
	SHUTDOWN = 0x8900,       /* the I/O port that stops the emulator */
	WORK_BYTES = 1 << 20
};

/* Workspace, placed above the program in memory. */
struct area {
	_Alignas(64) uint8_t work[WORK_BYTES];
	struct fast_point points[TERMS];
	uint64_t scalars[TERMS][4];
};

static struct area *const area = (struct area *)(uintptr_t)0x800000;
static uint64_t seed = 0x9e3779b97f4a7c15;

/* --- a minimal runtime ------------------------------------------------------------------------ */

void *memcpy(void *restrict to, const void *restrict from, size_t len)
{
	void *at = to;

	__asm__ volatile("rep movsb" : "+D"(at), "+S"(from), "+c"(len) : : "memory");
	return to;
}

void *memset(void *to, int byte, size_t len)
{
	void *at = to;

	__asm__ volatile("rep stosb" : "+D"(at), "+c"(len) : "a"(byte) : "memory");
	return to;
}

static void put(uint16_t port, char c)
{
	__asm__ volatile("outb %0, %1" : : "a"(c), "Nd"(port));
}

static bool is_busy(void)
{
	uint8_t state;

	__asm__ volatile("inb %1, %0" : "=a"(state) : "Nd"((uint16_t)(SERIAL + 5)));
	return (state & 0x60) != 0x60;   /* the UART's two "transmitter empty" bits */
}

static void say(const char *text)
{
	for (; *text != '\0'; text++) {
		while (is_busy())
			;
		put(SERIAL, *text);
	}
	while (is_busy())
		;
}

/* --- tests ------------------------------------------------------------------------------------ */

/* xorshift64 (Marsaglia 2003) */
static uint64_t random_word(void)
{
	seed ^= seed << 13;
	seed ^= seed >> 7;
	return seed ^= seed << 17;
}

static bool is_same(const struct fast_point *a, const struct fast_point *b)
{
	struct fast_number left, right;
	bool is_x;

	fast_mul(&left, &a->x.n, &b->z.n);
	fast_mul(&right, &b->x.n, &a->z.n);
	is_x = fast_is_equal(&left, &right);
	fast_mul(&left, &a->y.n, &b->z.n);
	fast_mul(&right, &b->y.n, &a->z.n);
	return is_x && fast_is_equal(&left, &right);
}

/* Compares affine points. (x, y) and (-x, -y) are the same element (RFC 9496). */
static bool is_same_element(const struct fast_point *a, const struct fast_point *b)
{
	struct fast_number left, right;

	fast_mul(&left, &a->x.n, &b->y.n);
	fast_mul(&right, &b->x.n, &a->y.n);
	return fast_is_equal(&left, &right);
}

/* Decodes random even numbers below 2^255 with both backends, and keeps the valid points. Returns
 * how many results agreed. */
static size_t read_points(const struct fast_backend *backend, size_t *kept)
{
	struct fast_point ours[FAST_LANES], theirs[FAST_LANES], *to[FAST_LANES], *at[FAST_LANES];
	uint64_t bytes[FAST_LANES][4];
	const uint8_t *from[FAST_LANES];
	uint32_t good, right;
	size_t same = 0;

	for (size_t k = 0; k < FAST_LANES; k++) {
		for (size_t i = 0; i < 4; i++)
			bytes[k][i] = random_word();
		bytes[k][0] &= ~(uint64_t)1;
		bytes[k][3] &= INT64_MAX;
		to[k] = &ours[k];
		at[k] = &theirs[k];
		from[k] = (const uint8_t *)bytes[k];
	}
	good = backend->read(to, from, FAST_LANES);
	right = fast_portable.read(at, from, FAST_LANES);
	for (size_t k = 0; k < FAST_LANES; k++) {
		bool is_point = right >> k & 1;

		same += (good >> k & 1) == is_point &&
		        (!is_point || is_same_element(&ours[k], &theirs[k]));
		if (is_point && *kept < TERMS)
			area->points[(*kept)++] = theirs[k];
	}
	return same;
}

static bool sums_are_the_same(const struct fast_backend *backend, size_t len)
{
	struct fast_point ours, theirs;

	for (size_t i = 0; i < len; i++)
		for (size_t w = 0; w < 4; w++)
			area->scalars[i][w] = i % 4 == 0 && w > 1 ? 0 : random_word() >> (w == 3 ? 4 : 0);
	return fast_sum(backend, &ours, area->scalars[0], 4, area->points, len, area->work,
	                WORK_BYTES) &&
	       fast_sum(&fast_portable, &theirs, area->scalars[0], 4, area->points, len, area->work,
	                WORK_BYTES) &&
	       is_same(&ours, &theirs);
}

static void say_figure(const char *key, size_t n)
{
	char digits[24] = { 0 };
	size_t at = sizeof(digits) - 1;

	do
		digits[--at] = (char)('0' + n % 10);
	while ((n /= 10) > 0);
	say(key);
	say("=");
	say(&digits[at]);
	say("\n");
}

static void try_all(const struct fast_backend *backend)
{
	size_t same = 0, kept = 0, sums = 0, tried = 0;

	for (size_t i = 0; i < ROUNDS; i++)
		same += read_points(backend, &kept);
	say_figure("numbers", (size_t)ROUNDS * FAST_LANES);
	say_figure("read_the_same", same);
	say_figure("points", kept);
	for (size_t len = 1; len <= kept; len += 1 + len / 4, tried++)
		sums += sums_are_the_same(backend, len);
	say_figure("sums", tried);
	say_figure("sums_the_same", sums);
}

static __attribute__((noinline)) void run(void)
{
	const struct fast_backend *backend;

	put(SERIAL + 3, 3);   /* eight data bits */
	__builtin_cpu_init();
	backend = fast_ifma();
	say_figure("ifma", backend != NULL);
	if (backend != NULL)
		try_all(backend);
	for (const char *word = "Shutdown"; *word != '\0'; word++)
		put(SHUTDOWN, *word);
}

/* What boot.S jumps to. */
__attribute__((section(".first"))) void first(void);

void first(void)
{
	run();
}
