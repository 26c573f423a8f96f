/*
 * fast_eight_few.h: multi-scalar multiplication with few terms (fast.h), by Straus's method (1964).
 * Each point has a table of its multiples up to 2^(bits - 1), and all points share the doublings.
 * Each lane handles an eighth of the digits.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_FEW_H
#define KALPIS_GROUP_FAST_EIGHT_FEW_H

#include "crypto/group/fast/fast_eight_one.h"
#include "crypto/group/fast/fast_eight_points.h"

enum {
	EIGHT_BITS = 4,                    /* bits per digit */
	EIGHT_DIGITS = 8,                  /* digits per lane: 256 bits in all */
	EIGHT_TABLE = (1 << (EIGHT_BITS - 1)) + 1
};

_Static_assert(sizeof(struct eight_row) * EIGHT_TABLE == FAST_FEW_BYTES, "one table per term");

/* Builds the tables 0, P, 2P, ... for len <= 8 points, as y - x, y + x, 2z and 2dt. */
static WORDS_CODE inline void eight_make_tables(struct eight_row *tables,
                                                const struct fast_term *terms, size_t len)
{
	const struct fast_number factor = { { (uint64_t)2 * FAST_D } };
	struct fast_number minus[EIGHT], plus[EIGHT], t[EIGHT];
	struct eight_points p, row;
	struct eight_niels one;
	struct eight constant;

	/* Unused lanes repeat the first point. */
	for (size_t k = 0; k < EIGHT; k++) {
		const struct fast_number *n = terms[k < len ? k : 0].point.number;

		minus[k] = n[0];
		plus[k] = n[1];
		t[k] = n[2];
	}
	eight_load(&one.minus, minus);
	eight_load(&one.plus, plus);
	eight_load(&one.t, t);
	eight_splat(&constant, &factor);
	eight_identities(&p);
	for (size_t m = 0; m < EIGHT_TABLE; m++) {
		struct eight_row *to[EIGHT];

		if (m > 0)
			eight_add_niels(&p, &one, 0);
		row = p;
		eight_add(&row.z, &p.z, &p.z);
		eight_mul(&row.t, &p.t, &constant);
		for (size_t k = 0; k < EIGHT; k++)
			to[k] = &tables[(k < len ? k : 0) * EIGHT_TABLE + m];
		eight_store_points(to, &row);
	}
}

/* In each lane, adds the term's point multiplied by that lane's digit number `at`. */
static WORDS_CODE inline void eight_add_digits(struct eight_points *p, struct eight_row *table,
                                               const struct fast_term *term, size_t at)
{
	struct eight_row *from[EIGHT];
	struct eight minus, plus;
	struct columns a, b, c, d;
	struct eight_points q;
	unsigned int mask = 0;

	for (size_t k = 0; k < EIGHT; k++) {
		uint64_t bits = fast_digits(term, k * EIGHT_DIGITS + at, EIGHT_BITS, 1);
		int32_t digit = fast_digit(bits, EIGHT_BITS);

		mask |= (unsigned int)(digit < 0) << k;
		from[k] = &table[digit < 0 ? -digit : digit];
	}
	eight_load_points(&q, from);
	eight_pick(&minus, &q.minus, &q.plus, (uint8_t)mask);
	eight_pick(&plus, &q.plus, &q.minus, (uint8_t)mask);
	eight_times(&a, &p->minus, &minus);
	eight_times(&b, &p->plus, &plus);
	eight_times(&c, &p->t, &q.t);
	eight_negate(&c, (uint8_t)mask);
	eight_times(&d, &p->z, &q.z);
	eight_join(p, &a, &b, &c, &d);
}

static WORDS_CODE void eight_few(struct fast_point *out, const struct fast_term *terms, size_t len,
                                 void *work)
{
	struct fast_point parts[EIGHT];
	struct eight_row *tables = work;
	struct eight_points sum;

	for (size_t i = 0; i < len; i += EIGHT)
		eight_make_tables(&tables[i * EIGHT_TABLE], &terms[i],
		                  len - i < EIGHT ? len - i : EIGHT);
	eight_identities(&sum);
	for (size_t at = EIGHT_DIGITS; at-- > 0;) {
		for (size_t i = 0; i < EIGHT_BITS && at + 1 < EIGHT_DIGITS; i++)
			eight_double(&sum);
		for (size_t i = 0; i < len; i++)
			eight_add_digits(&sum, &tables[i * EIGHT_TABLE], &terms[i], at);
	}
	eight_export(parts, &sum);
	*out = parts[EIGHT - 1];
	for (size_t k = EIGHT - 1; k-- > 0;) {
		eight_double_one(out, (size_t)EIGHT_BITS * EIGHT_DIGITS);
		fast_point_add(out, out, &parts[k]);
	}
}

#endif
