/* certificate_batch.c: splits a batch of quorum certificates among threads, each of which uses
 * batch signature verification. */
#include "common/audit/certificate_batch.h"

#include "common/belenios/crew.h"   /* crew: worker threads */
#include "crypto/mem.h"
#include "crypto/sign_many.h"

#include <assert.h>
#include <stdlib.h>

struct work {
	struct quorums *q;
	const struct committee *committee;
	size_t per_thread;         /* certificates that a thread takes at a time */
};

enum status quorums_add(struct quorums *q, const struct archive_record *rec, uint64_t offset)
{
	struct quorum *one = &q->batch[q->len];
	enum status st = certificate_decode(&one->certificate, rec->bytes, rec->len);

	if (st != ST_OK)
		return st;
	one->offset = offset;
	if (q->len++ == 0)
		hash256_init(&q->hash);
	hash_field(&q->hash, rec->bytes, rec->len);
	return ST_OK;
}

/* Verifies as many certificates from the start of list as fit in one batch verification, and at
 * least one.  If the batch fails, verifies them individually.  Returns how many it processed. */
static size_t check_some(struct quorum *list, size_t len, const struct committee *c,
                         struct sign_many *many)
{
	size_t taken = 0;
	bool all_valid;

	if (many != NULL) {
		sign_many_begin(many);
		while (taken < len && certificate_collect(many, &list[taken].certificate, c))
			taken++;
	}
	all_valid = taken > 0 && sign_many_verify(many);
	if (taken == 0)
		taken = 1;
	for (size_t i = 0; i < taken; i++)
		list[i].st = all_valid ? ST_OK : certificate_check(&list[i].certificate, c);
	return taken;
}

static enum status check_batch(void *ctx, size_t worker, size_t index, struct crew_note *note)
{
	const struct work *w = ctx;
	size_t first = index * w->per_thread;
	size_t end = first + w->per_thread < w->q->len ? first + w->per_thread : w->q->len;
	/* If this allocation fails, the certificates are verified one by one. */
	struct sign_many *many = malloc(sizeof(*many));

	(void)worker;
	(void)note;
	while (first < end)
		first += check_some(w->q->batch + first, end - first, w->committee, many);
	free(many);
	return ST_OK;
}

static bool is_known(const struct quorums *q)
{
	struct hash h = q->hash;
	uint8_t hash[HASH256_BYTES];

	hash256_final(&h, hash);
	return q->held_len < q->known_len && mem_is_equal(hash, q->known[q->held_len], sizeof(hash));
}

void quorums_check(struct quorums *q, const struct committee *c, size_t threads)
{
	struct work w = { .q = q, .committee = c, .per_thread = (q->len + threads - 1) / threads };
	size_t jobs = (q->len + w.per_thread - 1) / w.per_thread;
	struct crew_note note;
	enum status st = ST_OK;

	if (is_known(q))
		for (size_t i = 0; i < q->len; i++)
			q->batch[i].st = ST_OK;
	else
		st = crew_run(threads, jobs, check_batch, &w, &note);
	assert(st == ST_OK);   /* failures are reported in each certificate's st */
	(void)st;
}

enum status quorums_next(struct quorums *q)
{
	void *more = reallocarray(q->held, q->held_len + 1, sizeof(*q->held));

	if (more == NULL)
		return ST_NO_MEMORY;
	q->held = more;
	hash256_final(&q->hash, q->held[q->held_len++]);
	q->len = 0;
	return ST_OK;
}

void quorums_restart(struct quorums *q)
{
	free(q->known);
	q->known = q->held;
	q->known_len = q->held_len;
	q->held = NULL;
	q->held_len = 0;
}

void quorums_free(struct quorums *q)
{
	free(q->held);
	free(q->known);
}
