/*
 * mixforge.c: an independent prover and verifier of mix steps ("layers"), which can forge them. See
 * mixforge.h. Symbols and equation numbers are those of protocol-mix.md.
 */
#include "tests/unit/lib/mixforge.h"

#include "crypto/group/elgamal.h"
#include "crypto/group/shamir.h"
#include "crypto/rng.h"
#include "tests/unit/lib/must.h"

#include <string.h>

enum { MEMBERS = 1 | 4 | 8, T = MIXFORGE_LAYERS, MAX = MIXFORGE_MAX };   /* trustees 1, 3, 4 */

/* --- arithmetic ------------------------------------------------------------------------------- */

static const struct group *G(void)
{
	return group_ristretto255();
}

static struct scalar number(uint64_t v)
{
	struct scalar k;

	group_scalar_u64(G(), &k, v);
	return k;
}

static struct scalar random_scalar(void)
{
	struct scalar k;

	rng_scalar(G(), &k);
	return k;
}

static struct scalar times(const struct scalar *a, const struct scalar *b)
{
	struct scalar k;

	group_scalar_mul(G(), &k, a, b);
	return k;
}

static struct scalar minus(const struct scalar *a)
{
	struct scalar k;

	group_scalar_neg(G(), &k, a);
	return k;
}

static void add(struct scalar *to, const struct scalar *a, const struct scalar *b)
{
	struct scalar k = times(a, b);

	group_scalar_add(G(), to, to, &k);
}

/* *to += k a */
static void add_mul(struct element *to, const struct scalar *k, const struct element *a)
{
	struct element part;

	group_mul_var(G(), &part, a, k);
	group_add(G(), to, to, &part);
}

static void add_mul_g(struct element *to, const struct scalar *k)
{
	struct element g;

	group_generator(G(), &g);
	add_mul(to, k, &g);
}

/* --- the election ----------------------------------------------------------------------------- */

void mixforge_init(struct mixforge *f)
{
	struct scalar coeff[T];

	memset(f, 0, sizeof(*f));
	for (size_t i = 0; i < T; i++)
		coeff[i] = random_scalar();
	group_mul_base(G(), &f->y, &coeff[0]);
	for (uint8_t j = 1; j <= MIXFORGE_TRUSTEES; j++) {
		shamir_eval(G(), &f->x[j - 1], j, coeff, T);
		group_mul_base(G(), &f->keys[j - 1], &f->x[j - 1]);
	}
	must_ok(mix_bases(f->bases, G(), MAX));
	rng_bytes(f->election_id, sizeof(f->election_id));
	rng_bytes(f->end, sizeof(f->end));
	f->s = (struct mix_statement){
		.g = G(), .bases = f->bases, .election_id = f->election_id, .end = f->end, .y = &f->y,
		.keys = f->keys, .contest = 2, .members = MEMBERS, .bound = 100, .inputs = f->inputs,
		.width = 1,
	};
}

void mixforge_inputs(struct mixforge *f, uint8_t layer, const uint32_t *numbers, size_t len)
{
	struct mix_place p;   /* the step's trustee and keys */

	must(len <= MAX);
	f->s.layer = layer;
	f->s.len = len;
	must_ok(mix_place_of(&p, &f->s));
	for (size_t i = 0; i < len; i++) {
		struct ciphertext c;

		f->opening[i] = random_scalar();
		f->number[i] = number(numbers[i]);
		elgamal_encrypt(G(), &c, &p.before, NULL, &f->opening[i], &f->number[i]);
		ciphertext_encode(G(), f->inputs + i * MIX_CIPHERTEXT_BYTES, &c);
	}
}

/* --- a layer ---------------------------------------------------------------------------------- */

struct row {
	struct element part[MIX_T + 1];
	struct scalar r, c, chain, w, w_chain, u;   /* u is the weight of the row's input */
};

struct forger {
	struct mixforge *f;
	enum mixforge_lie lie;
	struct mix_place p;
	struct scalar x;
	size_t at[2];                     /* the rows of the inputs 0 and 1 */
	size_t order[MAX];
	struct ciphertext in[MAX];
	struct row row[MAX];
	struct scalar u[MAX];
	uint8_t d[HASH512_BYTES];
	struct scalar end;                /* the multiple of g in the chain's last element */
};

static bool is_mixed_up(const struct forger *l)
{
	return l->lie == MIXFORGE_UNCOUNTED || l->lie == MIXFORGE_BLENDED ||
	       l->lie == MIXFORGE_UNCHAINED;
}

static void shuffle(struct forger *l, size_t len)
{
	for (size_t i = 0; i < len; i++)
		l->order[i] = i;
	for (size_t i = len; i > 1; i--) {
		size_t j = rng_below((uint32_t)i), last = l->order[i - 1];

		l->order[i - 1] = l->order[j];
		l->order[j] = last;
	}
	for (size_t i = 0; i < len; i++)
		if (l->order[i] < 2)
			l->at[l->order[i]] = i;
}

static void encrypt(const struct forger *l, struct row *row, const struct ciphertext *in)
{
	struct scalar strip = times(&l->p.lambda, &l->x), less = minus(&strip);

	row->part[MIX_ALPHA] = in->a;
	row->part[MIX_BETA] = in->b;
	add_mul_g(&row->part[MIX_ALPHA], &row->r);
	add_mul(&row->part[MIX_BETA], &less, &in->a);
	add_mul(&row->part[MIX_BETA], &row->r, &l->p.after);
}

/* Replaces the rows (a, b) of inputs 0 and 1 with (a / 2, 2 b) or (a - b, 2 b). */
static void mix_up(struct forger *l)
{
	struct row *a = &l->row[l->at[0]], *b = &l->row[l->at[1]];
	const struct scalar two = number(2), one = number(1), less = minus(&one);
	struct scalar half;

	group_scalar_inv(G(), &half, &two);
	for (size_t i = MIX_ALPHA; i <= MIX_BETA; i++) {
		if (l->lie == MIXFORGE_UNCOUNTED)
			group_mul_var(G(), &a->part[i], &a->part[i], &half);
		else
			add_mul(&a->part[i], &less, &b->part[i]);
		add_mul(&b->part[i], &one, &b->part[i]);
	}
	if (l->lie == MIXFORGE_UNCOUNTED)
		a->r = times(&a->r, &half);
	else
		group_scalar_sub(G(), &a->r, &a->r, &b->r);
	b->r = times(&b->r, &two);
}

static void make_outputs(struct forger *l)
{
	const struct scalar one = number(1), other = number(5), none = number(0);
	struct row *a = &l->row[l->at[0]], *b = &l->row[l->at[1]];
	struct ciphertext zero;

	for (size_t i = 0; i < l->f->s.len; i++) {
		l->row[i].r = random_scalar();
		encrypt(l, &l->row[i], &l->in[l->order[i]]);
	}
	if (l->lie == MIXFORGE_DOUBLED)
		encrypt(l, b, &l->in[0]);
	if (l->lie == MIXFORGE_ALPHA)
		add_mul_g(&a->part[MIX_ALPHA], &one);
	if (l->lie == MIXFORGE_BETA)
		add_mul_g(&a->part[MIX_BETA], &one);
	if (l->lie == MIXFORGE_SWAPPED) {
		zero.b = a->part[MIX_BETA];
		a->part[MIX_BETA] = b->part[MIX_BETA];
		b->part[MIX_BETA] = zero.b;
	}
	if (l->lie == MIXFORGE_UNTIED) {
		elgamal_encrypt(G(), &zero, &l->p.after, NULL, &a->r, &other);
		a->part[MIX_ALPHA] = zero.a;
		a->part[MIX_BETA] = zero.b;
		elgamal_encrypt(G(), &zero, &l->p.after, NULL, &b->r, &none);
		b->part[MIX_ALPHA] = zero.a;
		b->part[MIX_BETA] = zero.b;
	}
	if (is_mixed_up(l))
		mix_up(l);
}

/* The commitment for input i uses the generator F and the randomness c of its output row. */
static void make_commitments(struct forger *l)
{
	const struct element *F = l->f->bases + 1;
	const struct scalar one = number(1), two = number(2);
	struct scalar half;

	group_scalar_inv(G(), &half, &two);
	for (size_t i = 0; i < l->f->s.len; i++) {
		struct element *c = &l->row[l->order[i]].part[MIX_C];
		size_t input = l->order[i];

		l->row[i].c = random_scalar();
		group_mul_base(G(), c, &l->row[i].c);
		if (l->lie == MIXFORGE_NO_PERMUTATION && input == 1)
			add_mul(c, &one, &F[l->at[0]]);
		else if (is_mixed_up(l) && input == 1)
			add_mul(c, &half, &F[l->at[1]]);
		else
			add_mul(c, l->lie == MIXFORGE_UNCOUNTED && input == 0 ? &two : &one, &F[i]);
		if ((l->lie == MIXFORGE_BLENDED || l->lie == MIXFORGE_UNCHAINED) && input == 0)
			add_mul(c, &half, &F[l->at[1]]);
	}
}

/* Chooses the weights u' that make either the commitments or the outputs verify. */
static void choose_u(struct forger *l)
{
	struct scalar *a = &l->row[l->at[0]].u, *b = &l->row[l->at[1]].u;
	const struct scalar one = number(1), two = number(2), other = number(5);
	struct scalar half, k;

	group_scalar_inv(G(), &half, &two);
	for (size_t i = 0; i < l->f->s.len; i++)
		l->row[i].u = l->u[l->order[i]];
	if (l->lie == MIXFORGE_UNCOUNTED) {
		*a = times(a, &two);
		*b = times(b, &half);
	}
	if (l->lie == MIXFORGE_BLENDED || l->lie == MIXFORGE_UNCHAINED) {
		add(b, a, &one);
		*b = times(b, &half);
	}
	if (l->lie == MIXFORGE_NO_PERMUTATION) {
		add(a, b, &one);
		*b = number(0);
	}
	if (l->lie == MIXFORGE_UNTIED) {   /* sum and product come out right */
		struct scalar product = times(a, b), sum = times(a, &l->f->number[0]);

		add(&sum, b, &l->f->number[1]);
		group_scalar_inv(G(), &k, &other);
		*a = times(&sum, &k);
		group_scalar_inv(G(), &k, a);
		*b = times(&product, &k);
	}
}

static void make_chain(struct forger *l)
{
	const struct element *before = &l->f->bases[0];
	struct scalar product = number(1);

	l->end = number(0);
	for (size_t i = 0; i < l->f->s.len; i++) {
		struct row *row = &l->row[i];
		struct scalar end;

		row->chain = random_scalar();
		row->w = random_scalar();
		row->w_chain = random_scalar();
		product = times(&product, &l->u[i]);
		group_mul_base(G(), &row->part[MIX_CHAIN], &row->chain);
		add_mul(&row->part[MIX_CHAIN], &row->u, before);
		group_mul_base(G(), &row->part[MIX_T], &row->w_chain);
		add_mul(&row->part[MIX_T], &row->w, before);
		end = times(&l->end, &row->u);
		group_scalar_add(G(), &l->end, &end, &row->chain);
		before = &row->part[MIX_CHAIN];
	}
	if (l->lie == MIXFORGE_UNCHAINED) {
		struct element *last = &l->row[l->f->s.len - 1].part[MIX_CHAIN];

		l->end = random_scalar();
		group_mul_base(G(), last, &l->end);
		add_mul(last, &product, &l->f->bases[0]);
	}
}

/* --- encoding --------------------------------------------------------------------------------- */

static void write_rows(struct forger *l, size_t parts)
{
	for (size_t i = 0; i < l->f->s.len; i++)
		for (size_t k = 0; k < parts; k++)
			group_encode(G(), l->f->layer + i * MIX_ROW_BYTES + k * MIX_PART_BYTES,
			             &l->row[i].part[k]);
}

/* mask[i] is the nonce of the response s_(i + 1). */
static void write_t_values(struct forger *l, const struct scalar mask[MIX_ANSWERS], uint8_t *out)
{
	const struct scalar less = minus(&mask[3]), lambda = times(&mask[4], &l->p.lambda);
	struct element t[MIX_ELEMENTS];

	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		group_identity(G(), &t[i]);
	add_mul_g(&t[0], &mask[0]);
	add_mul_g(&t[1], &mask[1]);
	add_mul_g(&t[2], &mask[2]);
	add_mul_g(&t[3], &less);
	add_mul(&t[4], &less, &l->p.after);
	add_mul_g(&t[5], &mask[4]);
	for (size_t i = 0; i < l->f->s.len; i++) {
		struct scalar k = times(&lambda, &l->u[i]);

		add_mul(&t[2], &l->row[i].w, &l->f->bases[i + 1]);
		add_mul(&t[3], &l->row[i].w, &l->row[i].part[MIX_ALPHA]);
		add_mul(&t[4], &l->row[i].w, &l->row[i].part[MIX_BETA]);
		add_mul(&t[4], &k, &l->in[i].a);
	}
	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		group_encode(G(), out + i * MIX_PART_BYTES, &t[i]);
}

static void write_answer(uint8_t *out, const struct scalar *mask, const struct scalar *x,
                         const struct scalar *known)
{
	struct scalar s = *mask;

	add(&s, x, known);
	group_scalar_encode(G(), out, &s);
}

/* Computes the secrets that the responses in the step's head prove knowledge of. */
static void sum_known(const struct forger *l, struct scalar known[MIX_ANSWERS])
{
	const struct scalar one = number(1);

	for (size_t i = 0; i < MIX_ANSWERS; i++)
		known[i] = number(0);
	for (size_t i = 0; i < l->f->s.len; i++) {
		const struct row *row = &l->row[i];

		add(&known[0], &row->c, &one);
		add(&known[2], &row->c, &l->u[l->order[i]]);
		add(&known[3], &row->r, &row->u);
	}
	for (size_t i = 0; l->lie == MIXFORGE_UNTIED && i < 2; i++) {
		struct scalar k = minus(&l->f->opening[i]);

		add(&known[3], &k, &l->u[i]);
	}
	known[1] = l->end;
	known[4] = l->x;
}

static void write_answers(struct forger *l, const struct scalar mask[MIX_ANSWERS], uint8_t *out)
{
	struct scalar known[MIX_ANSWERS], x;

	sum_known(l, known);
	mix_challenge(&l->f->s, &x, l->d, l->f->layer);
	for (size_t i = 0; i < MIX_ANSWERS; i++)
		write_answer(out + i * MIX_PART_BYTES, &mask[i], &x, &known[i]);
	for (size_t i = 0; i < l->f->s.len; i++) {
		uint8_t *row = l->f->layer + i * MIX_ROW_BYTES;

		write_answer(row + (size_t)MIX_S_CHAIN * MIX_PART_BYTES, &l->row[i].w_chain, &x,
		             &l->row[i].chain);
		write_answer(row + (size_t)MIX_S_U * MIX_PART_BYTES, &l->row[i].w, &x, &l->row[i].u);
	}
}

/* Writes the decrypted numbers, and 0 for one that cannot be decoded. */
static void write_numbers(const struct forger *l, uint8_t *out)
{
	for (size_t i = 0; i < l->f->s.len; i++) {
		struct element at;
		uint32_t v = 0;

		group_identity(G(), &at);
		while (v < l->f->s.bound && !group_is_equal(G(), &at, &l->row[i].part[MIX_BETA])) {
			const struct scalar one = number(1);

			add_mul_g(&at, &one);
			v++;
		}
		v = v == l->f->s.bound ? 0 : v;
		for (size_t k = 0; k < 4; k++)
			*out++ = (uint8_t)(v >> (24 - 8 * k));
	}
}

void mixforge_make(struct mixforge *f, enum mixforge_lie lie)
{
	uint8_t *head = f->layer + f->s.len * MIX_ROW_BYTES;
	struct scalar mask[MIX_ANSWERS];
	const struct scalar one = number(1);
	struct forger l = { .f = f, .lie = lie };

	must(f->s.len >= 2 || lie == MIXFORGE_HONEST);
	must_ok(mix_place_of(&l.p, &f->s));
	l.x = f->x[l.p.trustee - 1];
	if (lie == MIXFORGE_WRONG_KEY)
		add(&l.x, &one, &one);
	must_ok(ciphertexts_decode_var(G(), l.in, f->inputs, f->s.len));
	shuffle(&l, f->s.len);
	make_outputs(&l);
	make_commitments(&l);
	write_rows(&l, MIX_C + 1);
	mix_digest(l.d, &f->s, &l.p, f->layer);
	for (size_t i = 0; i < f->s.len; i++)
		mix_weight(G(), &l.u[i], l.d, i + 1);
	choose_u(&l);
	make_chain(&l);
	write_rows(&l, MIX_T + 1);
	for (size_t i = 0; i < MIX_ANSWERS; i++)
		mask[i] = random_scalar();
	write_t_values(&l, mask, head);
	write_answers(&l, mask, head + (size_t)MIX_ELEMENTS * MIX_PART_BYTES);
	if (l.p.is_last)
		write_numbers(&l, head + MIX_HEAD_BYTES);
}

/* --- each equation alone ---------------------------------------------------------------------- */

/* A decoded mix step. */
struct decoded {
	struct ciphertext in[MAX];
	struct element part[MAX][MIX_T + 1];
	struct scalar s_chain[MAX], s_u[MAX], u[MAX];
	struct element t[MIX_ELEMENTS];
	struct scalar s[MIX_ANSWERS], x;
};

static void read_element(struct element *out, const uint8_t *bytes)
{
	must_ok(group_decode_var(G(), out, bytes));
}

static void read_scalar(struct scalar *out, const uint8_t *bytes)
{
	must_ok(group_scalar_decode(G(), out, bytes));
}

static void read_layer(struct decoded *l, const struct mixforge *f, const struct mix_place *p)
{
	const uint8_t *head = mix_head(&f->s, f->layer);
	uint8_t d[HASH512_BYTES];

	must_ok(ciphertexts_decode_var(G(), l->in, f->inputs, f->s.len));
	mix_digest(d, &f->s, p, f->layer);
	mix_challenge(&f->s, &l->x, d, f->layer);
	for (size_t i = 0; i < f->s.len; i++) {
		for (size_t k = 0; k <= MIX_T; k++)
			read_element(&l->part[i][k], mix_at(&f->s, f->layer, i, (enum mix_part)k));
		read_scalar(&l->s_chain[i], mix_at(&f->s, f->layer, i, MIX_S_CHAIN));
		read_scalar(&l->s_u[i], mix_at(&f->s, f->layer, i, MIX_S_U));
		mix_weight(G(), &l->u[i], d, i + 1);
	}
	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		read_element(&l->t[i], head + i * MIX_PART_BYTES);
	for (size_t i = 0; i < MIX_ANSWERS; i++)
		read_scalar(&l->s[i], head + (MIX_ELEMENTS + i) * MIX_PART_BYTES);
}

/* right[i] = the right side of equation (i + 1), for (1) to (6) */
static void right_sides(struct element right[MIX_ELEMENTS], const struct decoded *l,
                        const struct mixforge *f, const struct mix_place *p)
{
	const struct scalar less_x = minus(&l->x), less_s4 = minus(&l->s[3]);
	const struct scalar s5_lambda = times(&l->s[4], &p->lambda);
	struct scalar product = l->x;

	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		group_identity(G(), &right[i]);
	for (size_t i = 0; i < f->s.len; i++) {
		struct scalar xu = times(&less_x, &l->u[i]), lu = times(&s5_lambda, &l->u[i]);

		product = times(&product, &l->u[i]);
		add_mul(&right[0], &less_x, &l->part[i][MIX_C]);
		add_mul(&right[0], &l->x, &f->bases[i + 1]);
		add_mul(&right[2], &l->s_u[i], &f->bases[i + 1]);
		add_mul(&right[2], &xu, &l->part[i][MIX_C]);
		add_mul(&right[3], &l->s_u[i], &l->part[i][MIX_ALPHA]);
		add_mul(&right[3], &xu, &l->in[i].a);
		add_mul(&right[4], &l->s_u[i], &l->part[i][MIX_BETA]);
		add_mul(&right[4], &lu, &l->in[i].a);
		add_mul(&right[4], &xu, &l->in[i].b);
	}
	add_mul_g(&right[0], &l->s[0]);
	add_mul_g(&right[1], &l->s[1]);
	add_mul(&right[1], &less_x, &l->part[f->s.len - 1][MIX_CHAIN]);
	add_mul(&right[1], &product, &f->bases[0]);
	add_mul_g(&right[2], &l->s[2]);
	add_mul_g(&right[3], &less_s4);
	add_mul(&right[4], &less_s4, &p->after);
	add_mul_g(&right[5], &l->s[4]);
	add_mul(&right[5], &less_x, p->part);
}

/* Equations (7) and (8) of row i. */
static unsigned int row_fails(const struct decoded *l, const struct mixforge *f,
                              const struct mix_place *p, size_t i)
{
	const struct scalar less_x = minus(&l->x);
	struct element right;
	unsigned int fails;

	group_identity(G(), &right);
	add_mul_g(&right, &l->s_chain[i]);
	add_mul(&right, &l->s_u[i], i == 0 ? &f->bases[0] : &l->part[i - 1][MIX_CHAIN]);
	add_mul(&right, &less_x, &l->part[i][MIX_CHAIN]);
	fails = group_is_equal(G(), &right, &l->part[i][MIX_T]) ? 0 : 1u << 7;
	if (p->is_last) {
		const struct scalar v = number(mix_number(&f->s, f->layer, i));

		group_mul_base(G(), &right, &v);
		fails |= group_is_equal(G(), &right, &l->part[i][MIX_BETA]) ? 0 : 1u << 8;
	}
	return fails;
}

unsigned int mixforge_fails(const struct mixforge *f)
{
	struct element right[MIX_ELEMENTS];
	unsigned int fails = 0;
	struct mix_place p;
	struct decoded l;

	must_ok(mix_place_of(&p, &f->s));
	read_layer(&l, f, &p);
	right_sides(right, &l, f, &p);
	for (unsigned int i = 0; i < MIX_ELEMENTS; i++)
		fails |= group_is_equal(G(), &right[i], &l.t[i]) ? 0 : 1u << (i + 1);
	for (size_t i = 0; i < f->s.len; i++)
		fails |= row_fails(&l, f, &p, i);
	return fails;
}
