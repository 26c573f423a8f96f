/*
 * readahead.c: reads an archive into a ring of buffers, each of which holds a run of records.
 *
 * The records of the first buffer are returned to the caller, while a thread pool verifies the
 * ballots in the others.  A terminal shows how much of the file has been read.
 */
#include "common/audit/readahead.h"

#include "common/audit/bundle.h"
#include "common/base/alloc.h"
#include "common/base/progress.h"
#include "common/belenios/crew.h"   /* crew: worker threads */
#include "common/words/words.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum {
	BUFFERS = 3,                     /* one being consumed, one being verified, one waiting */
	RECORDS_MAX = BUNDLE_ITEMS,
	BUFFER_BYTES = 1 << 20           /* a buffer accepts no more records after this many bytes */
};

/* A record with its own copy of the bytes. */
struct stored {
	struct archive_record rec;
	uint8_t *bytes;
	uint64_t offset;
	size_t ballots, first;           /* its transactions in the bundle: count and first index */
};

struct buffer {
	struct stored record[RECORDS_MAX];
	size_t len, next;
	struct bundle bundle;                  /* params is non-NULL while verification is pending */
};

struct readahead {
	struct archive_reader in;
	struct bundle_pool *pool;
	struct buffer *ring[BUFFERS];      /* a ring of buffers */
	size_t first, filled;            /* index of the current buffer; number of filled buffers */
	enum status end;                 /* the status that ended reading, or ST_OK */
	enum archive_kind kind;
	uint64_t offset;
	struct readahead_place blocks;
	struct progress line;
};

static struct buffer *buffer_at(const struct readahead *a, size_t i)
{
	return a->ring[(a->first + i) % BUFFERS];
}

/* --- checking ------------------------------------------------------------------------------- */

static void collect_ballots(struct buffer *p)
{
	struct bundle *l = &p->bundle;

	l->ballots = 0;
	for (size_t i = 0; i < p->len; i++) {
		struct stored *k = &p->record[i];
		struct reader in;
		const uint8_t *item;
		size_t len;
		struct tx tx;

		k->first = l->ballots;
		if (k->rec.kind != ARCHIVE_BLOCK)
			continue;
		reader_init(&in, k->rec.body, k->rec.body_len);
		while (l->ballots < BUNDLE_BALLOTS && block_item_next(&in, &item, &len) == ST_OK &&
		       tx_decode(&tx, item, len) == ST_OK)
			if (tx_has_tracker(tx.type) || tx.type == TX_ROLL)
				l->tx[l->ballots++] = tx;
		k->ballots = l->ballots - k->first;
	}
}

static void begin_checks(struct readahead *a, struct buffer *p, const struct election *e)
{
	collect_ballots(p);
	if (p->bundle.ballots == 0)
		return;
	p->bundle.params = election_params(e);
	bundle_begin(a->pool, &p->bundle);
}

/* Waits for the buffer's verification to finish, or cancels it if the results are not needed. */
static void end_checks(struct readahead *a, struct buffer *p, bool are_needed)
{
	if (p->bundle.params == NULL)
		return;
	if (are_needed)
		bundle_await(a->pool, &p->bundle);
	else
		bundle_drop(a->pool, &p->bundle);
	params_unref(p->bundle.params);
	p->bundle.params = NULL;
}

/* --- reading -------------------------------------------------------------------------------- */

static void free_decoded(struct buffer *p)
{
	for (size_t i = 0; i < p->bundle.ballots; i++)
		free(p->bundle.read[i]);
	p->bundle.ballots = 0;
}

static void clear_buffer(struct buffer *p)
{
	for (size_t i = 0; i < p->len; i++)
		free(p->record[i].bytes);
	free_decoded(p);
	p->len = 0;
	p->next = 0;
}

static enum status store(struct stored *k, const struct archive_record *rec, uint64_t offset)
{
	*k = (struct stored){ .rec = *rec, .offset = offset };
	k->bytes = malloc(rec->len + 1);
	if (k->bytes == NULL)
		return ST_NO_MEMORY;
	memcpy(k->bytes, rec->bytes, rec->len);
	k->rec.bytes = k->bytes;
	if (rec->kind == ARCHIVE_BLOCK)
		k->rec.body = k->bytes + (rec->body - rec->bytes);
	return ST_OK;
}

/* Reading ahead pays off only from PHASE_ENROL to PHASE_CLOSED inclusive, when many transactions
 * are verified against the same snapshot of the election's parameters. */
static bool may_prefetch(const struct election *e)
{
	return e != NULL && election_phase(e) >= PHASE_ENROL && election_phase(e) <= PHASE_CLOSED;
}

/* Could this block change the snapshot?  Only a transaction that needs a block of its own can. */
static bool may_change_params(const struct archive_record *rec)
{
	return rec->kind == ARCHIVE_BLOCK && rec->body_len > 4 && tx_is_known(rec->body[4]) &&
	       tx_is_alone((enum tx_type)rec->body[4]);
}

/* Reads the next record.  If it is a block, adds its header to the running hash. */
static enum status read_record(struct readahead *a, struct archive_record *rec)
{
	const uint64_t offset = a->in.offset;
	enum status st = archive_read_next(&a->in, rec);

	progress_share(&a->line, a->in.offset);
	if (st == ST_OK && rec->kind == ARCHIVE_BLOCK) {
		hash_field(&a->blocks.headers, rec->bytes, BLOCK_HEADER_BYTES);
		a->blocks.count++;
		a->blocks.tip_offset = offset;
		a->blocks.end = a->in.offset;
		a->blocks.new_bytes += rec->len;
	}
	return st;
}

static void fill(struct readahead *a, struct buffer *p, const struct election *e)
{
	size_t most = may_prefetch(e) ? RECORDS_MAX : 1, bytes = 0, items = 0;
	struct archive_record rec;

	while (a->end == ST_OK && p->len < most && bytes < BUFFER_BYTES && items < BUNDLE_ITEMS &&
	       (p->len == 0 || !may_change_params(&p->record[p->len - 1].rec))) {
		uint64_t begins = a->in.offset;

		a->end = read_record(a, &rec);
		if (a->end == ST_OK)
			a->end = store(&p->record[p->len], &rec, begins);
		if (a->end != ST_OK)
			break;
		items += rec.kind == ARCHIVE_BLOCK ? rec.header.n_items : 0;
		bytes += p->record[p->len++].rec.len;
	}
	if (most > 1)
		begin_checks(a, p, e);
}

/* Restarts verification for every buffer that was started against an outdated snapshot. */
static void renew_checks(struct readahead *a, const struct election *e)
{
	const struct election_params *now = election_params(e);

	for (size_t i = 0; i < a->filled; i++) {
		struct buffer *p = buffer_at(a, i);

		if (p->bundle.ballots == 0 || p->bundle.params == now)
			continue;
		end_checks(a, p, false);
		free_decoded(p);
		begin_checks(a, p, e);
	}
	params_unref(now);
}

/* Discards the consumed buffer, refills the ring, and waits until the next buffer is verified. */
static void advance(struct readahead *a, const struct election *e)
{
	if (a->filled > 0) {
		clear_buffer(buffer_at(a, 0));
		a->first = (a->first + 1) % BUFFERS;
		a->filled--;
	}
	if (e != NULL)
		renew_checks(a, e);
	while (a->end == ST_OK && a->filled < BUFFERS && (a->filled == 0 || may_prefetch(e))) {
		fill(a, buffer_at(a, a->filled), e);
		a->filled += buffer_at(a, a->filled)->len > 0 ? 1 : 0;
	}
	if (a->filled > 0)
		end_checks(a, buffer_at(a, 0), e != NULL);
}

enum status readahead_next(struct readahead *a, const struct election *e,
                           struct archive_record *out)
{
	struct buffer *p = buffer_at(a, 0);
	const struct stored *k;

	if (p->next == p->len) {
		advance(a, e);
		p = buffer_at(a, 0);
	}
	if (a->filled == 0) {
		a->offset = a->in.offset;
		a->kind = a->in.last;
		return a->end;
	}
	k = &p->record[p->next++];
	*out = k->rec;
	a->offset = k->offset;
	a->kind = k->rec.kind;
	return ST_OK;
}

enum status readahead_begin(struct readahead *a)
{
	struct stat file;

	progress_begin(&a->line, words_in(words_user_language(), "Checking the archive"),
	               fstat(fileno(a->in.file), &file) == 0 ? (size_t)file.st_size : 0);
	return archive_read_begin(&a->in, a->in.file);
}

enum status readahead_resume(struct readahead *a, const struct readahead_place *place)
{
	a->blocks = *place;
	a->in.records = place->count;
	a->in.offset = place->end;
	a->in.last = ARCHIVE_BLOCK;
	a->in.buf = malloc(ARCHIVE_RECORD_MAX);
	return a->in.buf == NULL ? ST_NO_MEMORY : ST_OK;
}

/* --- skipping cached blocks ------------------------------------------------------------------ */

void readahead_blocks(const struct readahead *a, uint8_t hash[static 32])
{
	struct hash h = a->blocks.headers;

	hash256_final(&h, hash);
}

struct readahead_place readahead_place(const struct readahead *a)
{
	return a->blocks;
}

/* Reads blocks 1 to blocks - 1, and returns whether the running hash then equals `hash`. */
static bool skip_blocks(struct readahead *a, uint64_t blocks, const uint8_t hash[static 32],
                        readahead_each *each, void *ctx)
{
	struct archive_record rec;
	uint8_t have[HASH256_BYTES];

	for (uint64_t i = 1; i < blocks; i++) {
		if (read_record(a, &rec) != ST_OK || rec.kind != ARCHIVE_BLOCK ||
		    block_body_check(&rec.header, rec.body, rec.body_len) != ST_OK)
			return false;
		if (each != NULL)
			each(ctx, &rec);
	}
	readahead_blocks(a, have);
	return mem_is_equal(have, hash, sizeof(have));
}

enum status readahead_skip(struct readahead *a, uint64_t blocks, const uint8_t hash[static 32],
                           readahead_each *each, void *ctx)
{
	const struct archive_reader in = a->in;
	const struct readahead_place before = a->blocks;
	const off_t place = ftello(in.file);
	bool is_known;

	/* Skipping needs a seekable file, not a pipe, and no records may be buffered. */
	if (place < 0 || a->filled > 1 || buffer_at(a, 0)->next != buffer_at(a, 0)->len)
		return ST_NOT_FOUND;
	is_known = skip_blocks(a, blocks, hash, NULL, NULL);
	if (!is_known || each != NULL) {
		a->in = in;
		a->blocks = before;
		if (fseeko(in.file, place, SEEK_SET) != 0)
			return ST_IO;
	}
	if (is_known && each != NULL && !skip_blocks(a, blocks, hash, each, ctx))
		return ST_IO;
	a->blocks.new_bytes = 0;
	return is_known ? ST_OK : ST_NOT_FOUND;
}

/* --- accessors and lifetime ----------------------------------------------------------------- */

struct chain_checked readahead_checked(const struct readahead *a)
{
	const struct buffer *p = buffer_at(a, 0);
	const struct stored *k = &p->record[p->next - 1];

	return (struct chain_checked){
		.tx = p->bundle.tx + k->first, .result = p->bundle.result + k->first,
		.verdict = p->bundle.verdict + k->first, .read = p->bundle.read + k->first,
		.len = k->ballots,
	};
}

enum archive_kind readahead_kind(const struct readahead *a)
{
	return a->kind;
}

uint64_t readahead_offset(const struct readahead *a)
{
	return a->offset;
}

const uint8_t *readahead_beginning(const struct readahead *a, size_t *len)
{
	*len = a->in.begins;
	return a->in.buf;
}

enum status readahead_new(struct readahead **out, FILE *file, unsigned int jobs)
{
	struct readahead *a = alloc_zero(1, sizeof(*a));
	bool has_buffers = true;

	*out = a;
	if (a == NULL)
		return ST_NO_MEMORY;
	a->in.file = file;
	hash256_init(&a->blocks.headers);
	for (size_t i = 0; i < BUFFERS; i++) {
		a->ring[i] = alloc_sparse(1, sizeof(*a->ring[i]));
		has_buffers = has_buffers && a->ring[i] != NULL;
	}
	if (has_buffers && bundle_pool_new(&a->pool, crew_threads(jobs)) == ST_OK)
		return ST_OK;
	readahead_free(a);
	*out = NULL;
	return ST_NO_MEMORY;
}

void readahead_free(struct readahead *a)
{
	if (a == NULL)
		return;
	for (size_t i = 0; i < BUFFERS; i++) {
		if (a->ring[i] == NULL)
			continue;
		end_checks(a, a->ring[i], false);
		clear_buffer(a->ring[i]);
		free(a->ring[i]);
	}
	progress_end(&a->line);
	bundle_pool_free(a->pool);
	archive_read_end(&a->in);
	free(a);
}
