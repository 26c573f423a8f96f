/*
 * point.c: point addition and doubling on edwards25519, with complete formulas.
 */
#include "voter-client/observer/page/wasm/point.h"

const struct stored_point IDENTITY = { { { 0 } }, { { 1 } }, { { 1 } }, { { 0 } } };

struct point gather(const struct stored_point *const from[static LANES])
{
	const struct number *x[LANES], *y[LANES], *z[LANES], *t[LANES];

	for (int i = 0; i < LANES; i++) {
		x[i] = &from[i]->x;
		y[i] = &from[i]->y;
		z[i] = &from[i]->z;
		t[i] = &from[i]->t;
	}
	return (struct point){ fe_gather(x), fe_gather(y), fe_gather(z), fe_gather(t) };
}

void scatter(struct stored_point *const to[static LANES], const struct point *p)
{
	struct number *x[LANES], *y[LANES], *z[LANES], *t[LANES];

	for (int i = 0; i < LANES; i++) {
		x[i] = &to[i]->x;
		y[i] = &to[i]->y;
		z[i] = &to[i]->z;
		t[i] = &to[i]->t;
	}
	fe_scatter(x, &p->x);
	fe_scatter(y, &p->y);
	fe_scatter(z, &p->z);
	fe_scatter(t, &p->t);
}

struct point broadcast(const struct stored_point *p)
{
	const struct stored_point *from[LANES];

	for (int i = 0; i < LANES; i++)
		from[i] = p;
	return gather(from);
}

void store_summands(struct summand *const to[static LANES], const struct fe *x,
                           const struct fe *y, const struct fe *xy)
{
	struct fe sum = fe_add(y, x), difference = fe_sub(y, x), product = fe_mul(xy, &d);
	struct number *at[3][LANES];

	for (int i = 0; i < LANES; i++) {
		at[0][i] = &to[i]->sum;
		at[1][i] = &to[i]->difference;
		at[2][i] = &to[i]->product;
	}
	sum = fe_mul(&sum, &half);
	difference = fe_mul(&difference, &half);
	fe_scatter(at[0], &sum);
	fe_scatter(at[1], &difference);
	fe_scatter(at[2], &product);
}

/* The last step of addition and doubling: (e*f, g*h, f*g, e*h). Compared with the limbs of a
 * reduced element, those of e and g may be up to 4 times as large, those of f 3 times, and those of
 * h twice (see field_fused.h). */
static struct point point_of(const struct fe *e, const struct fe *f, const struct fe *g,
                             const struct fe *h)
{
	struct fe e1 = fe_tight(e), g1 = fe_tight(g);

	return (struct point){ fe_mul(&e1, f), fe_mul(&g1, h), fe_mul(f, &g1), fe_mul(&e1, h) };
}

void add(struct stored_point *const to[static LANES], const struct summand *const s[static LANES],
                unsigned is_minus)
{
	const struct number *with[3][LANES];
	struct point p = gather((const struct stored_point *const *)to);
	struct fe sum = fe_add(&p.y, &p.x), difference = fe_sub(&p.y, &p.x);
	struct fe a, b, c, minus_c, e, f, g, h;

	for (int i = 0; i < LANES; i++) {
		bool is_plus = (is_minus >> i & 1) == 0;

		with[0][i] = is_plus ? &s[i]->difference : &s[i]->sum;
		with[1][i] = is_plus ? &s[i]->sum : &s[i]->difference;
		with[2][i] = &s[i]->product;
	}
	a = fe_gather(with[0]);
	b = fe_gather(with[1]);
	c = fe_gather(with[2]);
	a = fe_mul(&difference, &a);
	b = fe_mul(&sum, &b);
	c = fe_mul(&p.t, &c);
	minus_c = fe_neg(&c);
	c = fe_pick(is_minus, &c, &minus_c);
	e = fe_sub(&b, &a);
	f = fe_sub(&p.z, &c);
	g = fe_add(&p.z, &c);
	h = fe_add(&b, &a);
	p = point_of(&e, &f, &g, &h);
	scatter(to, &p);
}

void add_point(struct point *p, const struct point *q)
{
	struct fe p1 = fe_sub(&p->y, &p->x), q1 = fe_sub(&q->y, &q->x);
	struct fe p2 = fe_add(&p->y, &p->x), q2 = fe_add(&q->y, &q->x);
	struct fe tt = fe_mul(&p->t, &q->t), c = fe_mul(&tt, &d2), zz = fe_mul(&p->z, &q->z);
	struct fe z2 = fe_add(&zz, &zz), f = fe_sub(&z2, &c), g = fe_add(&z2, &c), a, b, e, h;

	p1 = fe_tight(&p1);
	p2 = fe_tight(&p2);
	a = fe_mul(&p1, &q1);
	b = fe_mul(&p2, &q2);
	e = fe_sub(&b, &a);
	h = fe_add(&b, &a);
	*p = point_of(&e, &f, &g, &h);
}

void twice(struct point *p)
{
	struct fe a = fe_sq(&p->x), b = fe_sq(&p->y), zz = fe_sq(&p->z), c = fe_add(&zz, &zz);
	struct fe xy = fe_add(&p->x, &p->y), h = fe_add(&a, &b), g = fe_sub(&a, &b);
	struct fe f = fe_add(&c, &g), e;

	xy = fe_tight(&xy);
	xy = fe_sq(&xy);
	e = fe_sub(&h, &xy);
	f = fe_tight(&f);
	*p = point_of(&e, &f, &g, &h);
}
