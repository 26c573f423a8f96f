/*
 * unit.c: times a thing and D in turn, and gives the median of their ratios (unit.h).
 */
#include "tests/bench/unit.h"

#include "crypto/group/group.h"
#include "crypto/mem.h"

#include <dlfcn.h>
#include <err.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

enum { POINTS = 256, BURST = 2 * POINTS, BURSTS_MAX = 4096 };

static uint8_t points[POINTS][32];
static double bursts[BURSTS_MAX];
static size_t bursts_len;
static FILE *figures;
static const char *prefix = "";

double unit_seconds(void)
{
	struct timespec ts;

	if (clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &ts) != 0)
		abort();
	return (double)ts.tv_sec + (double)ts.tv_nsec * 1e-9;
}

void unit_init(void)
{
	const struct group *g = group_ristretto255();
	const char *wanted = getenv("KALPIS_ARITHMETIC");
	struct element e;
	struct scalar k;

	figures = fdopen(dup(STDOUT_FILENO), "w");
	if (figures == NULL || dup2(STDERR_FILENO, STDOUT_FILENO) < 0 || crypto_init() != ST_OK)
		abort();
	if (wanted != NULL && group_arithmetic_choose(wanted) != ST_OK) {
		fprintf(stderr, "KALPIS_ARITHMETIC: there is no %s here\n", wanted);
		exit(EXIT_FAILURE);
	}
	for (uint64_t i = 0; i < POINTS; i++) {
		group_scalar_u64(g, &k, i + 2);
		group_mul_base(g, &e, &k);
		group_encode(g, points[i], &e);
	}
	(void)unit_decode_s();   /* caches are warm, and the clock runs at its pace */
	bursts_len = 0;
}

double unit_decode_s(void)
{
	const struct group *g = group_ristretto255();
	const char *own = group_arithmetic();
	struct element e;
	double start;

	/* D is the library's, whoever computes otherwise. */
	if (group_arithmetic_choose("library") != ST_OK)
		abort();
	start = unit_seconds();
	for (size_t i = 0; i < BURST; i++)
		if (group_decode_var(g, &e, points[i % POINTS]) != ST_OK)
			abort();
	start = (unit_seconds() - start) / BURST;
	if (group_arithmetic_choose(own) != ST_OK)
		abort();
	if (bursts_len < BURSTS_MAX)
		bursts[bursts_len++] = start;
	return start;
}

static int compare(const void *a, const void *b)
{
	const double *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

double unit_median(double *values, size_t len)
{
	qsort(values, len, sizeof(*values), compare);
	return len % 2 == 1 ? values[len / 2] : (values[len / 2 - 1] + values[len / 2]) / 2;
}

double unit_cost_after(unit_run *first, unit_run *run, void *ctx, size_t count, size_t rounds)
{
	double ratios[UNIT_ROUNDS_MAX];

	if (rounds == 0 || rounds > UNIT_ROUNDS_MAX)
		abort();
	for (size_t i = 0; i < rounds; i++) {
		double before, start, took;

		if (first != NULL)
			first(ctx);
		before = unit_decode_s();
		start = unit_seconds();
		run(ctx);
		took = (unit_seconds() - start) / (double)count;
		ratios[i] = took / ((before + unit_decode_s()) / 2);
	}
	return unit_median(ratios, rounds);
}

double unit_cost(unit_run *run, void *ctx, size_t count, size_t rounds)
{
	return unit_cost_after(NULL, run, ctx, count, rounds);
}

static double peer_start_s;

static void start_peer(void)
{
	peer_start_s = unit_seconds();
}

void unit_compare(const char *name, unit_run *run, void *ctx, size_t count, size_t rounds)
{
	double theirs[UNIT_ROUNDS_MAX], ours[UNIT_ROUNDS_MAX], ratios[UNIT_ROUNDS_MAX];
	void (*peer)(size_t count, void (*start)(void));
	const char *path = getenv("PEER");
	void *library;
	char key[64];

	if (path == NULL)
		return;
	if ((library = dlopen(path, RTLD_NOW)) == NULL)
		errx(EXIT_FAILURE, "PEER: %s", dlerror());
	(void)snprintf(key, sizeof(key), "peer_%s", name);
	if ((*(void **)&peer = dlsym(library, key)) == NULL)
		return;
	for (size_t i = 0; i < rounds; i++) {
		double start = unit_seconds();

		run(ctx);
		ours[i] = (unit_seconds() - start) / (double)count;
		peer(count, start_peer);
		theirs[i] = (unit_seconds() - peer_start_s) / (double)count;
		ratios[i] = theirs[i] / ours[i];
	}
	(void)fprintf(figures, "%s_ratio=%.2f\n%s_theirs_us=%.1f\n%s_ours_us=%.1f\n", key,
	              unit_median(ratios, rounds), key, unit_median(theirs, rounds) * 1e6, key,
	              unit_median(ours, rounds) * 1e6);
	(void)fflush(figures);
}

void unit_prefix(const char *words)
{
	prefix = words;
}

void unit_print(const char *name, double cost)
{
	(void)fprintf(figures, "%s%s_D=%.*f\n", prefix, name, cost < 10 ? 3 : 1, cost);
	(void)fflush(figures);
}

void unit_print_us(const char *name, double seconds)
{
	(void)fprintf(figures, "%s%s_us=%.2f\n", prefix, name, seconds * 1e6);
	(void)fflush(figures);
}

void unit_print_size(const char *name, size_t number)
{
	(void)fprintf(figures, "%s%s=%zu\n", prefix, name, number);
	(void)fflush(figures);
}

void unit_print_decode(void)
{
	unit_print_us("decode", unit_median(bursts, bursts_len));
	bursts_len = 0;
}
