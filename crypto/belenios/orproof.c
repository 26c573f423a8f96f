/*
 * orproof.c: proves one case, makes up the others, and checks many proofs as one sum.
 *
 * Invariant: the prover gives every case a challenge and a response of its own, the true one a
 * challenge of 0 at first, so that its commitment is response*(g, y); only masks tell them apart.
 */
#include "crypto/belenios/orproof.h"

#include "crypto/belenios/belenios_impl.h"
#include "crypto/ct.h"
#include "crypto/group/power.h"
#include "crypto/mem.h"
#include "crypto/proof/sigma.h"

size_t orproof_key_room(const struct group *g)
{
	return 2 * power_table_len(g);
}

enum status orproof_key_init(struct orproof_key *k, struct element *storage,
                             const struct group *g, const struct element *y)
{
	struct element generator;

	if (group_is_identity(g, y))
		return ST_IDENTITY;
	group_generator(g, &generator);
	*k = (struct orproof_key){.g = g, .y = *y};
	power_table_init(g, &k->g_table, storage, &generator);
	power_table_init(g, &k->y_table, storage + power_table_len(g), y);
	return ST_OK;
}

static bool is_count(size_t count)
{
	return count >= 1 && count <= ORPROOF_CASES_MAX;
}

/* "A,B" as it stands in the text of a challenge, with a comma before all but the first. */
static void add_commitments(struct hash *h, const struct group *g, bool is_first,
                            const struct element *a, const struct element *b)
{
	if (!is_first)
		belenios_text(h, ",");
	belenios_text_element(h, g, a);
	belenios_text(h, ",");
	belenios_text_element(h, g, b);
}

/* --- verifying ------------------------------------------------------------------------------ */

void orproof_batch_begin(struct orproof_batch *b, const struct orproof_key *k)
{
	b->key = k;
	b->st = ST_OK;
	b->wrong = 0;
	b->proofs = 0;
	b->open_len = 0;
	b->cases_len = 0;
	b->bases_len = 0;
}

static void refuse(struct orproof_batch *b, enum status st, size_t number)
{
	if (b->st != ST_OK)
		return;
	b->st = st;
	b->wrong = number;
}

/* A case's commitments into the hash of its proof, and after the last one: does that hold? */
static void case_end(struct orproof_batch *b, size_t i)
{
	const struct group *g = b->key->g;
	const struct power_sum *ab = &b->sums[2 * i];
	struct orproof_open *open = &b->open[b->cases[i].open];
	struct scalar want;

	if (!b->cases[i].has_b) {
		belenios_text_element(&open->h, g, &ab[0].out);
	} else if (b->bases[ab[0].base[0]].is_member && b->bases[ab[1].base[0]].is_member) {
		add_commitments(&open->h, g, b->cases[i].is_first, &ab[0].out, &ab[1].out);
	} else {
		refuse(b, ST_ELEMENT, open->number);
		return;
	}
	if (!b->cases[i].is_last)
		return;
	belenios_challenge(g, &want, &open->h);
	if (!group_scalar_is_equal(g, &open->sum, &want))
		refuse(b, ST_PROOF, open->number);
}

/* All cases that wait.  The proof to which the last one belongs may have more to come. */
static void work_out(struct orproof_batch *b)
{
	if (b->st != ST_OK || b->cases_len == 0)
		return;
	power_sums_var(b->key->g, b->bases, b->bases_len, b->sums, 2 * b->cases_len);
	for (size_t i = 0; i < b->cases_len && b->st == ST_OK; i++)
		case_end(b, i);
	b->open[0] = b->open[b->open_len - 1];
	b->open_len = 1;
	b->cases_len = 0;
	b->bases_len = 0;
}

static size_t base_find(const struct orproof_batch *b, const struct element *at)
{
	size_t i = 0;

	while (i < b->bases_len && b->bases[i].at != at)
		i++;
	return i;
}

static size_t base_of(struct orproof_batch *b, const struct element *at, bool ask_member)
{
	size_t i = base_find(b, at);

	if (i == b->bases_len)
		b->bases[b->bases_len++] = (struct power_base){.at = at};
	b->bases[i].ask_member = b->bases[i].ask_member || ask_member;
	return i;
}

/* Both elements of a ciphertext become bases together. */
static bool are_bases(const struct orproof_batch *b, const struct ciphertext two[2])
{
	return base_find(b, &two[0].a) < b->bases_len && base_find(b, &two[1].a) < b->bases_len;
}

/* For a proof that begins here, or for one more case about two elements. */
static void make_room(struct orproof_batch *b, const struct element *first)
{
	if (b->cases_len == ORPROOF_TOGETHER || base_find(b, first) + 2 > POWER_BASES_MAX)
		work_out(b);
}

static void open_proof(struct orproof_batch *b, const struct hash *prefix, size_t number)
{
	struct orproof_open *open;

	if (b->cases_len == 0)
		b->open_len = 0;
	open = &b->open[b->open_len++];
	open->h = *prefix;
	open->number = number;
	group_scalar_zero(b->key->g, &open->sum);
}

/* by*the element of a table + challenge*base, for a proof that was opened last. */
static void case_add(struct orproof_batch *b, const struct belenios_proof *proof, bool is_first,
                     bool is_last)
{
	struct power_sum *ab = &b->sums[2 * b->cases_len];

	for (size_t i = 0; i < 2; i++) {
		ab[i].base[0] = ab[i].base[1] = POWER_NO_BASE;
		ab[i].k = &proof->challenge;
		ab[i].table[0] = ab[i].table[1] = NULL;
		ab[i].by[0] = proof->response;
	}
	b->cases[b->cases_len].open = b->open_len - 1;
	b->cases[b->cases_len].is_first = is_first;
	b->cases[b->cases_len].is_last = is_last;
	b->cases_len++;
}

/* A = response*g + challenge*alpha, B = response*y - m*challenge*g + challenge*beta */
static void case_fill(struct orproof_batch *b, const struct orproof_case *one, bool ask_member)
{
	const struct orproof_key *k = b->key;
	struct power_sum *ab = &b->sums[2 * (b->cases_len - 1)];
	struct scalar number;

	b->cases[b->cases_len - 1].has_b = true;
	if (one->two != NULL && !ask_member && are_bases(b, one->two)) {
		for (size_t i = 0; i < 2; i++) {
			ab[0].base[i] = base_find(b, &one->two[i].a);
			ab[1].base[i] = base_find(b, &one->two[i].b);
		}
	} else {
		ab[0].base[0] = base_of(b, &one->ct->a, ask_member);
		ab[1].base[0] = base_of(b, &one->ct->b, ask_member);
	}
	ab[0].table[0] = &k->g_table;
	ab[1].table[0] = &k->y_table;
	if (one->m == 0)
		return;
	group_scalar_u64(k->g, &number, one->m);
	group_scalar_mul(k->g, &number, &number, ab[1].k);
	group_scalar_neg(k->g, &ab[1].by[1], &number);
	ab[1].table[1] = &k->g_table;
}

void orproof_batch_add(struct orproof_batch *b, const struct hash *prefix,
                       const struct orproof_case *cases, size_t count,
                       const struct belenios_proof *proofs, bool ask_members)
{
	const struct group *g = b->key->g;
	size_t number = b->proofs++;
	struct scalar *sum;

	if (!is_count(count)) {
		work_out(b);
		refuse(b, ST_LIMIT, number);
	}
	if (b->st != ST_OK)
		return;
	make_room(b, &cases[0].ct->a);
	open_proof(b, prefix, number);
	sum = &b->open[b->open_len - 1].sum;
	for (size_t i = 0; i < count; i++)
		group_scalar_add(g, sum, sum, &proofs[i].challenge);
	for (size_t i = 0; i < count && b->st == ST_OK; i++) {
		if (i > 0)
			make_room(b, &cases[i].ct->a);
		case_add(b, &proofs[i], i == 0, i + 1 == count);
		case_fill(b, &cases[i], ask_members);
	}
}

void orproof_batch_add_schnorr(struct orproof_batch *b, const struct hash *prefix,
                               const struct element *image, const struct belenios_proof *proof)
{
	struct power_sum *a;
	size_t number = b->proofs++;

	if (b->st != ST_OK)
		return;
	make_room(b, image);
	open_proof(b, prefix, number);
	b->open[b->open_len - 1].sum = proof->challenge;
	a = &b->sums[2 * b->cases_len];
	case_add(b, proof, true, true);
	b->cases[b->cases_len - 1].has_b = false;
	a->base[0] = base_of(b, image, false);
	a->table[0] = &b->key->g_table;
}

enum status orproof_batch_end(struct orproof_batch *b, size_t *wrong)
{
	work_out(b);
	*wrong = b->wrong;
	return b->st;
}

/* --- proving -------------------------------------------------------------------------------- */

/*
 * Random challenge and response for case j, the challenge 0 where it is the true one.  is_true: all
 * ones or 0.
 */
static void draw(const struct group *g, struct belenios_proof *out, const struct hash *prefix,
                 const uint8_t entropy[static NONCE_ENTROPY_BYTES], const struct scalar *r,
                 size_t j, uint64_t is_true)
{
	struct belenios_nonce n = {.prefix = prefix, .number = 2 * (uint32_t)j};
	struct scalar zero;

	group_scalar_zero(g, &zero);
	belenios_nonce_scalar(g, &out->challenge, entropy, r, &n);
	n.number++;
	belenios_nonce_scalar(g, &out->response, entropy, r, &n);
	group_scalar_select(g, &out->challenge, &out->challenge, &zero, (unsigned int)is_true & 1);
}

/* response*(g, y) + challenge*(alpha, beta - m*g), in constant time but for m, which is public. */
static void commit(const struct orproof_key *k, struct element *a, struct element *b,
                   const struct orproof_case *one, const struct belenios_proof *proof)
{
	const struct group *g = k->g;
	struct element part, without;
	struct scalar number;

	group_mul_base(g, a, &proof->response);
	group_mul(g, &part, &one->ct->a, &proof->challenge);
	group_add(g, a, a, &part);
	group_generator(g, &without);
	group_scalar_u64(g, &number, one->m);
	group_mul_var(g, &without, &without, &number);
	group_sub(g, &without, &one->ct->b, &without);
	group_mul(g, b, &k->y, &proof->response);
	group_mul(g, &part, &without, &proof->challenge);
	group_add(g, b, b, &part);
	mem_wipe(&part, sizeof(part));
}

/* The true case's challenge is what the others leave; its response follows from r. */
static void answer(const struct group *g, struct belenios_proof *proofs, size_t count,
                   size_t which, const struct scalar *total, const struct scalar *r)
{
	struct scalar rest = *total, response;

	for (size_t j = 0; j < count; j++)
		group_scalar_sub(g, &rest, &rest, &proofs[j].challenge);
	for (size_t j = 0; j < count; j++) {
		unsigned int is_true = (unsigned int)~ct_mask((uint64_t)(j ^ which)) & 1;

		sigma_respond(g, &response, SIGMA_MINUS, &proofs[j].response, &rest, r);
		group_scalar_select(g, &proofs[j].response, &proofs[j].response, &response,
		                    is_true);
		group_scalar_select(g, &proofs[j].challenge, &proofs[j].challenge, &rest, is_true);
	}
	mem_wipe(&response, sizeof(response));
	mem_wipe(&rest, sizeof(rest));
}

enum status orproof_prove(const struct orproof_key *k, struct belenios_proof *proofs,
                          const struct hash *prefix, const struct orproof_case *cases,
                          size_t count, size_t which, const struct scalar *r)
{
	uint8_t entropy[NONCE_ENTROPY_BYTES];
	struct hash h = *prefix;
	struct element a, b;
	struct scalar total;

	if (!is_count(count))
		return ST_LIMIT;
	nonce_entropy(entropy);
	for (size_t j = 0; j < count; j++) {
		draw(k->g, &proofs[j], prefix, entropy, r, j, ~ct_mask((uint64_t)(j ^ which)));
		commit(k, &a, &b, &cases[j], &proofs[j]);
		add_commitments(&h, k->g, j == 0, &a, &b);
	}
	belenios_challenge(k->g, &total, &h);
	answer(k->g, proofs, count, which, &total, r);
	mem_wipe(entropy, sizeof(entropy));
	return ST_OK;
}
