/*
 * portable.c: stubs that remove optimisations from kalpis-verify. They report that CPU-specific
 * arithmetic, batch verification, threads and the cache are unavailable, so the shared code uses
 * its plain fallback.
 */
#include "common/audit/audit_impl.h"
#include "common/belenios/crew.h"   /* crew: worker threads */
#include "crypto/group/fast/fast.h"
#include "crypto/group/group.h"
#include "crypto/hash_blocks.h"
#include "crypto/proof/batch.h"
#include "crypto/sign_fast.h"
#include "crypto/sign_many.h"

#include <assert.h>

/* --- hashes: use libsodium's implementation --------------------------------------------------- */

hash_blocks *hash_blocks_for_cpu(void)
{
	return NULL;
}

hash512_blocks *hash512_blocks_for_cpu(void)
{
	return NULL;
}

/* --- group arithmetic: use libdecaf's implementation ------------------------------------------ */

void fast_init(void)
{
}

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

/* The next four functions are never called, because fast_chosen returns no backend ("way"). */
size_t fast_sum_bytes(const struct fast_backend *backend, size_t len)
{
	(void)backend, (void)len;
	assert(!"no way was chosen");
	return 0;
}

bool fast_sum(const struct fast_backend *backend, struct fast_point *out, const uint64_t *k,
              size_t stride, const struct fast_point *a, size_t len, void *work, size_t work_bytes)
{
	(void)backend, (void)out, (void)k, (void)stride, (void)a, (void)len, (void)work,
		(void)work_bytes;
	return false;
}

void fast_put_terms(const struct fast_backend *backend, struct fast_term *terms, const uint64_t *k,
                    size_t stride, const struct fast_point *a, size_t len)
{
	(void)backend, (void)terms, (void)k, (void)stride, (void)a, (void)len;
	assert(!"no way was chosen");
}

bool fast_sum_terms(const struct fast_backend *backend, struct fast_point *out,
                    const struct fast_term *terms, size_t len, void *work, size_t work_bytes)
{
	(void)backend, (void)out, (void)terms, (void)len, (void)work, (void)work_bytes;
	return false;
}

/* Naive multi-scalar multiplication: the sum of the individual products. */
void group_msm_var(const struct group *g, struct element *out, const struct scalar *k,
                   const struct element *a, size_t len, struct element *work, size_t work_len)
{
	struct element sum, product;

	(void)work, (void)work_len;
	group_identity(g, &sum);
	for (size_t i = 0; i < len; i++) {
		group_mul_var(g, &product, &a[i], &k[i]);
		group_add_var(g, &sum, &sum, &product);
	}
	*out = sum;   /* assigned last, because out may alias an element of a */
}

size_t group_msm_work(const struct group *g, size_t len)
{
	(void)g, (void)len;
	return 0;
}

/* --- batches: always full, so check_ballot.c verifies each ballot separately ------------------ */

size_t batch_bytes(const struct group *g, size_t bases_len, const struct batch_room *room)
{
	(void)g, (void)bases_len, (void)room;
	return 1;
}

void batch_init(struct batch *b, const struct group *g, const struct element *bases,
                size_t bases_len, const struct batch_room *room, void *mem, size_t mem_len)
{
	(void)b, (void)g, (void)bases, (void)bases_len, (void)room, (void)mem, (void)mem_len;
}

enum status batch_item_open(struct batch *b, size_t terms, size_t row)
{
	(void)b, (void)terms, (void)row;
	return ST_AGAIN;
}

void batch_item_close(struct batch *b)
{
	(void)b;
}

void batch_item_drop(struct batch *b)
{
	(void)b;
}

void batch_equation(struct batch *b)
{
	(void)b;
}

void batch_term(struct batch *b, const struct element *p, const struct scalar *k)
{
	(void)b, (void)p, (void)k;
}

void batch_base(struct batch *b, size_t index, const struct scalar *k)
{
	(void)b, (void)index, (void)k;
}

void batch_schnorr(struct batch *b, size_t base_g, const struct element *pk,
                   const struct schnorr_claim *claim)
{
	(void)b, (void)base_g, (void)pk, (void)claim;
}

/* Never called, because the batch is always empty. */
enum status batch_verify(struct batch *b, size_t *bad, size_t *bad_len)
{
	(void)b, (void)bad;
	*bad_len = 0;
	return ST_PROOF;
}

void batch_reset(struct batch *b)
{
	(void)b;
}

void batch_wipe(struct batch *b)
{
	(void)b;
}

/* --- signatures: no batching, so sign.c verifies each separately ------------------------------ */

bool sign_fast_verify(const uint8_t *const keys[], const uint8_t *const sigs[], size_t count,
                      const void *p, size_t len)
{
	(void)keys, (void)sigs, (void)count, (void)p, (void)len;
	return false;
}

void sign_fast_note(const uint8_t key[static 32])
{
	(void)key;
}

void sign_many_begin(struct sign_many *m)
{
	m->len = 0;
}

bool sign_many_add(struct sign_many *m, const uint8_t *const keys[], const uint8_t *const sigs[],
                   size_t count, const struct signable *s)
{
	(void)m, (void)keys, (void)sigs, (void)count, (void)s;
	return false;
}

bool sign_many_verify(struct sign_many *m)
{
	(void)m;
	return false;
}

/* --- thread pool: runs the work on the calling thread ----------------------------------------- */

size_t crew_threads(uint64_t wanted)
{
	(void)wanted;
	return 1;
}

enum status crew_run(size_t threads, size_t count, crew_work *work, void *ctx,
                     struct crew_note *note)
{
	(void)threads;
	*note = (struct crew_note){ .st = ST_OK };
	for (size_t i = 0; i < count && note->st == ST_OK; i++) {
		note->index = i;
		note->st = work(ctx, 0, i, note);
	}
	return note->st;
}

/* --- no cache of earlier verifications -------------------------------------------------------- */

enum status audit_cache_load(struct reading *r)
{
	(void)r;
	return ST_OK;
}

void audit_cache_save(struct reading *r)
{
	(void)r;
}

void audit_cache_end(struct reading *r)
{
	(void)r;
}
