/*
 * sum.h: multi-scalar multiplication, the sum of scalar[i] * point[i].
 */
#ifndef KALPIS_PAGE_SUM_H
#define KALPIS_PAGE_SUM_H

#include "voter-client/observer/page/wasm/point.h"

struct work {
	size_t count;                           /* terms */
	int window, windows;                    /* bits per digit; digits per scalar */
	struct stored_point *buckets[LANES];    /* bucket 0 takes zero digits and is ignored */
	struct summand *summands;
	int16_t *digits;                        /* signed digits, ordered by window, then term */
};

/* room_for() gives the scratch bytes that `count` terms need; begin() lays out a sum in them. */
size_t room_for(size_t count);
struct work *begin(void *room, size_t count);

/* Sets the scalar of term i. The caller stores the term's point in summands[i]. */
void write_digits(struct work *w, size_t i, const uint8_t scalar[static 32]);

/* Computes the sum, and returns it in all lanes. */
struct point add_up(struct work *w);

#endif
