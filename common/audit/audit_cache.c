/*
 * audit_cache.c: caches how far an archive has been verified, and resumes from there.
 *
 * Invariant: the cache holds only the state that results from the blocks whose hash it stores, and
 * the hashes of the certificate batches whose signatures were valid. The election fingerprint that
 * the caller gave, the contents of the certificates and the other signatures after the blocks are
 * checked on every run.
 */
#include "common/audit/audit_impl.h"

#include "common/audit/audit_resume.h"

#include <stdlib.h>
#include <string.h>

enum { REPORTS_MAX = 1 << 20, BATCHES_MAX = 1 << 20 };

/* The cached state of an audit after `blocks` blocks.  `hash` identifies those blocks. */
struct cached {
	uint64_t blocks;
	uint8_t hash[HASH256_BYTES];
	struct audit_line lines[AUDIT_CHECKS];
	struct block_header head;
	uint8_t head_id[BLOCK_ID_BYTES];
	struct checkpoint heads[COSIGNED_HEADS];
	uint8_t (*ids)[BLOCK_ID_BYTES];
	uint64_t *views;
	struct closing *closings;
	struct audit_report *reports;
	size_t reports_len;
	struct election *election;
};

static void cached_free(struct cached *p)
{
	free(p->ids);
	free(p->views);
	free(p->closings);
	free(p->reports);
	election_free(p->election);
}

static void marshal_state(struct cached *p, struct marshal *t)
{
	size_t ids = (size_t)p->blocks, views = ids, kiosks = LIMIT_KIOSKS;

	marshal_value(t, &p->blocks, sizeof(p->blocks));
	marshal_value(t, p->hash, sizeof(p->hash));
	marshal_value(t, p->lines, sizeof(p->lines));
	marshal_value(t, &p->head, sizeof(p->head));
	marshal_value(t, p->head_id, sizeof(p->head_id));
	marshal_value(t, p->heads, sizeof(p->heads));
	p->ids = marshal_array(t, p->ids, &ids, sizeof(*p->ids), SIZE_MAX / sizeof(*p->ids));
	p->views = marshal_array(t, p->views, &views, sizeof(*p->views), SIZE_MAX / sizeof(*p->ids));
	p->closings = marshal_array(t, p->closings, &kiosks, sizeof(*p->closings), LIMIT_KIOSKS);
	p->reports = marshal_array(t, p->reports, &p->reports_len, sizeof(*p->reports), REPORTS_MAX);
}

/* The audit grows its reports array only when the length is a power of two, so a restored array
 * needs capacity up to the next power of two. */
static enum status grow_reports(struct cached *p)
{
	size_t cap = 1;
	void *more;

	while (cap < p->reports_len)
		cap *= 2;
	if (p->reports_len == 0)
		return ST_OK;
	if ((more = reallocarray(p->reports, cap, sizeof(*p->reports))) == NULL)
		return ST_NO_MEMORY;
	p->reports = more;
	return ST_OK;
}

/* Moves the cached state into r and clears p.  The checks of block 0 are not restored, because
 * their results depend on the caller's options. */
static void restore(struct reading *r, struct cached *p)
{
	struct audit *a = r->a;

	for (int i = AUDIT_BLOCKS; i < AUDIT_CHECKS; i++) {
		a->lines[i].outcome = p->lines[i].outcome;
		a->lines[i].count = p->lines[i].count;
	}
	a->head = p->head;
	memcpy(a->head_id, p->head_id, sizeof(a->head_id));
	a->blocks = p->blocks;
	a->remembered = p->blocks;
	memcpy(r->head, p->heads, sizeof(r->head));
	free(r->ids);
	free(r->views);
	free(r->closings);
	r->ids = p->ids;
	r->views = p->views;
	r->ids_cap = (size_t)p->blocks;
	r->closings = p->closings;
	free(a->reports);
	a->reports = p->reports;
	a->reports_len = p->reports_len;
	election_free(a->election);
	a->election = p->election;
	*p = (struct cached){ .blocks = 0 };
}

/* Reads or writes the hashes of verified certificate batches.  They come last in the cache file,
 * because certificates follow the blocks in the archive. */
static void marshal_quorums(struct marshal *t, uint8_t (**hashes)[HASH256_BYTES], size_t *len)
{
	*hashes = marshal_array(t, *hashes, len, sizeof(**hashes), BATCHES_MAX);
}

/* Can the cache be used?  Not for a Belenios election, and not if the caller's `each` callback
 * needs the election's state as it was at each transaction. */
static bool may_cache(const struct reading *r)
{
	/* With hears_again, `each` needs no state; with hears_belenios, it ignores this election. */
	return r->o->memory != NULL && !manifest_is_belenios(r->a->manifest) &&
	       (r->o->each == NULL || r->o->hears_belenios || r->o->hears_again);
}

/* Passes the transactions of a cached block to the `each` callback, without verifying them. */
static void replay_block(void *ctx, const struct archive_record *rec)
{
	struct reading *r = ctx;
	struct reader in;
	const uint8_t *item;
	size_t len;
	struct tx tx;

	r->a->head = rec->header;
	reader_init(&in, rec->body, rec->body_len);
	while (block_item_next(&in, &item, &len) == ST_OK && tx_decode(&tx, item, len) == ST_OK)
		r->o->each(r->o->ctx, r->a, &tx, rec->header.height);
}

enum status audit_cache_load(struct reading *r)
{
	struct cached p = { .blocks = 0 };
	struct quorums *q = r->quorums;
	struct cache m;
	enum status st = ST_OK;

	if (!may_cache(r) || cache_open(&m, r->o->memory, CACHE_OF_ARCHIVE,
	                                r->a->manifest->election_id) != ST_OK)
		return ST_OK;
	marshal_state(&p, &m.stream);
	if (m.stream.st == ST_OK && grow_reports(&p) == ST_OK &&
	    election_read(&p.election, r->a->manifest, &m.stream) == ST_OK &&
	    (st = readahead_skip(r->in, p.blocks, p.hash, r->o->hears_again ? replay_block : NULL,
	                         r)) == ST_OK) {
		restore(r, &p);
		marshal_quorums(&m.stream, &q->known, &q->known_len);
	}
	cached_free(&p);
	cache_close(&m);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

void audit_cache_save(struct reading *r)
{
	const struct audit *a = r->a;
	struct cached p = {
		.blocks = a->blocks, .head = a->head, .ids = r->ids, .views = r->views,
		.closings = r->closings, .reports = a->reports, .reports_len = a->reports_len,
	};
	struct cache *m = &r->memory;

	/* "memory" in these field names means the verification cache. */
	if (!may_cache(r) || r->place.new_bytes < r->o->memory_least ||
	    (r->is_resumable && r->place.new_bytes < r->place.end / AUDIT_CACHE_SHARE) ||
	    !election_is_lasting(a->election) || /* cannot be serialised */
	    cache_begin(m, r->o->memory, CACHE_OF_ARCHIVE, a->manifest->election_id) != ST_OK)
		return;
	r->place.new_bytes = 0;
	readahead_blocks(r->in, p.hash);
	memcpy(p.lines, a->lines, sizeof(p.lines));
	memcpy(p.head_id, a->head_id, sizeof(p.head_id));
	memcpy(p.heads, r->head, sizeof(p.heads));
	marshal_state(&p, &m->stream);
	/* If the cache cannot be written, the next run simply verifies everything again. */
	r->is_remembering = election_write(a->election, &m->stream) == ST_OK;
	if (!r->is_remembering)
		cache_close(m);
}

void audit_cache_end(struct reading *r)
{
	struct quorums *q = r->quorums;

	if (!r->is_remembering)
		return;
	marshal_quorums(&r->memory.stream, &q->held, &q->held_len);
	cache_save(&r->memory);
	cache_close(&r->memory);
}
