/*
 * sum.c: multi-scalar multiplication by Pippenger's method. For each window of the scalars, every
 * point is added to the bucket of its digit. Signed digits halve the number of buckets. Each SIMD
 * lane handles its own window, with its own buckets.
 */
#include "voter-client/observer/page/wasm/sum.h"

enum { MAX_WINDOW = 13, SCALAR_BITS = 254 };

static size_t buckets_of(int window)
{
	return ((size_t)1 << (window - 1)) + 1;
}

static int windows_of(int window)
{
	return (SCALAR_BITS / window + LANES) / LANES * LANES;
}

/* The cheapest window width, if a window costs 2.5 additions per bucket and one per point. */
static int best_window(size_t count)
{
	int best = 2;
	size_t least = SIZE_MAX;

	for (int w = 2; w <= MAX_WINDOW; w++) {
		size_t cost = (size_t)windows_of(w) * (count + ((size_t)5 << (w - 2)));

		if (cost < least) {
			least = cost;
			best = w;
		}
	}
	return best;
}

void write_digits(struct work *w, size_t i, const uint8_t scalar[static 32])
{
	int over = 0;

	for (int at = 0; at < w->windows; at++) {
		size_t bit = (size_t)at * (size_t)w->window, byte = bit / 8;
		size_t len = byte >= 32 ? 0 : 32 - byte;
		uint64_t bits = load_little(scalar + (len == 0 ? 0 : byte), len < 4 ? len : 4);
		int digit = (int)(bits >> (bit % 8)) & ((1 << w->window) - 1);

		digit += over;
		over = digit > 1 << (w->window - 1);
		w->digits[(size_t)at * w->count + i] = (int16_t)(digit - (over << w->window));
	}
}

/* Computes the sums of LANES consecutive windows, starting at `at`, one in each lane. */
static struct point add_windows(struct work *w, int at)
{
	struct point above = broadcast(&IDENTITY), all = above;
	struct stored_point *to[LANES];
	int top = 0;

	for (size_t i = 0; i < w->count; i++) {
		const struct summand *s[LANES];
		unsigned is_minus = 0;
		int any = 0;

		for (int lane = 0; lane < LANES; lane++) {
			int digit = w->digits[(size_t)(at + lane) * w->count + i];
			int place = digit < 0 ? -digit : digit;

			for (; top <= place; top++)
				for (int k = 0; k < LANES; k++)
					w->buckets[k][top] = IDENTITY;
			to[lane] = &w->buckets[lane][place];
			s[lane] = &w->summands[i];
			is_minus |= (unsigned)(digit < 0) << lane;
			any |= place;
		}
		if (any != 0)
			add(to, s, is_minus);
	}
	while (--top > 0) {                     /* running sums weight bucket k by k */
		const struct stored_point *from[LANES];
		struct point bucket;

		for (int lane = 0; lane < LANES; lane++)
			from[lane] = &w->buckets[lane][top];
		bucket = gather(from);
		add_point(&above, &bucket);
		add_point(&all, &above);
	}
	return all;
}

/* The number of windows up to the highest nonzero digit, rounded up to a multiple of LANES. It is
 * small when the scalars are small, as in a tally. */
static int used(const struct work *w)
{
	size_t digits = (size_t)w->windows * w->count;

	while (digits > 0 && w->digits[digits - 1] == 0)
		digits--;
	return digits == 0 ? 0 : (int)((digits - 1) / w->count) / LANES * LANES + LANES;
}

/* Combines the lanes into one point, weighting lane i by 2^(i * window). */
static struct point add_lanes(const struct point *p, int window)
{
	struct stored_point lanes[LANES], *to[LANES];
	struct point sum;

	for (int i = 0; i < LANES; i++)
		to[i] = &lanes[i];
	scatter(to, p);
	sum = broadcast(to[LANES - 1]);
	for (int i = LANES - 1; i-- > 0;) {
		struct point lane = broadcast(to[i]);

		for (int k = 0; k < window; k++)
			twice(&sum);
		add_point(&sum, &lane);
	}
	return sum;
}

struct point add_up(struct work *w)
{
	struct point sum = broadcast(&IDENTITY);

	for (int at = used(w); (at -= LANES) >= 0;) {
		struct point more = add_windows(w, at);

		for (int i = 0; i < LANES * w->window; i++)
			twice(&sum);
		add_point(&sum, &more);
	}
	return add_lanes(&sum, w->window);
}

/* Lays out the scratch buffer `room`: the struct work, then buckets, summands and digits. */
struct work *begin(void *room, size_t count)
{
	struct work *w = room;
	struct stored_point *buckets = (struct stored_point *)(w + 1);

	w->count = count;
	w->window = best_window(count);
	w->windows = windows_of(w->window);
	for (int i = 0; i < LANES; i++, buckets += buckets_of(w->window))
		w->buckets[i] = buckets;
	w->summands = (struct summand *)buckets;
	w->digits = (int16_t *)(w->summands + count);
	return w;
}

size_t room_for(size_t count)
{
	int window = best_window(count);

	return sizeof(struct work) + LANES * buckets_of(window) * sizeof(struct stored_point) +
	       count * (sizeof(struct summand) + sizeof(int16_t) * (size_t)windows_of(window));
}
