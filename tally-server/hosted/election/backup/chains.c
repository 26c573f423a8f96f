/*
 * chains.c: reads copies of a chain from archives and from the nodes' stores. Only a copy that adds
 * something to the best one so far is verified in full.
 */
#include "tally-server/hosted/election/backup/chains.h"

#include "common/base/alloc.h"
#include "common/ledger/store.h"
#include "common/office/office.h"
#include "common/text/hex.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

#define NODE_STORE NODE_DATA "/chain.db"
#define EXPORT     "chain-%u.kalpis"   /* in the scratch folder */

static enum status visit_block(const struct archive_record *block, chains_visitor *visit, void *ctx)
{
	enum status st = block_body_check(&block->header, block->body, block->body_len);
	const uint8_t *item;
	struct reader body;
	struct tx tx;
	size_t len;

	reader_init(&body, block->body, block->body_len);
	while (st == ST_OK && visit != NULL && block_item_next(&body, &item, &len) == ST_OK)
		if ((st = tx_decode(&tx, item, len)) == ST_OK)
			st = visit(ctx, &block->header, &tx);
	return st;
}

/* Checks the blocks' hashes, and visits each transaction unless `visit` is NULL. */
static enum status walk(struct block_header *tip, const char *archive, chains_visitor *visit,
                        void *ctx)
{
	FILE *f = fopen(archive, "re");
	struct archive_reader reader = { 0 };
	struct archive_record record;
	uint8_t tip_id[BLOCK_ID_BYTES];
	enum status st = f == NULL ? ST_IO : archive_read_begin(&reader, f), next = ST_OK;

	*tip = (struct block_header){ 0 };
	while (st == ST_OK && (next = archive_read_next(&reader, &record)) == ST_OK) {
		if (record.kind != ARCHIVE_BLOCK)
			continue;
		block_id(tip_id, tip);
		if (tip->version == 0 || (st = block_follows(&record.header, tip, tip_id)) == ST_OK)
			st = visit_block(&record, visit, ctx);
		*tip = record.header;
	}
	archive_read_end(&reader);
	if (f != NULL)
		(void)fclose(f);
	return st != ST_OK || next == ST_NOT_FOUND ? st : next;
}

bool chains_is_intact(const char *archive)
{
	struct block_header tip;

	return walk(&tip, archive, NULL, NULL) == ST_OK;
}

void chains_free(struct chains_copy *copy)
{
	free(copy->digests);
	*copy = (struct chains_copy){ .digests = NULL };
}

/* --- the longest copy ------------------------------------------------------------------------- */

static enum status summarise(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct chains_copy *copy = ctx;

	if ((copy->count & (copy->count - 1)) == 0) {   /* the array is full at each power of two */
		void *larger = reallocarray(copy->digests, 2 * copy->count + 1, HASH256_BYTES);

		if (larger == NULL)
			return ST_NO_MEMORY;
		copy->digests = larger;
	}
	hash256(copy->digests[copy->count++], tx->wire, tx->wire_len);
	copy->ballots += tx->type == TX_BALLOT;
	copy->has_roll = copy->has_roll || tx->type == TX_ROLL;
	copy->has_end = copy->has_end || tx->type == TX_END;
	copy->is_cancelled = copy->is_cancelled || tx->type == TX_CANCEL;
	if (tx->type == TX_END)
		block_id(copy->end_block, h);
	return ST_OK;
}

static bool continues(const struct chains_copy *later, const struct chains_copy *earlier)
{
	return earlier->count == 0 ||
	       (later->count >= earlier->count &&
	        memcmp(later->digests, earlier->digests, earlier->count * HASH256_BYTES) == 0);
}

static enum status verify(struct chains_copy *copy)
{
	struct fault ignored;
	struct audit audit;
	const enum status st = office_archive(&audit, copy->archive.text, NULL, &ignored);

	if (st == ST_OK)
		copy->nodes = audit.manifest->trustees_len;
	audit_free(&audit);
	return st;
}

static enum status refuse_fork(const struct chains_copy *a, const struct chains_copy *b,
                               struct fault *fault)
{
	(void)fault_set(fault, ST_FORK, "two copies of the election's chain contradict each other; "
	                "they end at the blocks %llu and %llu", (unsigned long long)a->height,
	                (unsigned long long)b->height);
	fault_next(fault, "Use --list to see the generations, and --at to restore an earlier one.");
	return ST_FORK;
}

static enum status consider(struct chains_copy *best, const char *archive, bool is_store,
                            struct fault *fault)
{
	struct chains_copy copy = { .stores = best->stores, .stores_height = best->stores_height };
	struct block_header tip;
	enum status read = walk(&tip, archive, summarise, &copy), st = ST_OK;
	const bool is_known = continues(best, &copy) &&
	                      (copy.count < best->count || tip.height <= best->height);

	(void)snprintf(copy.archive.text, sizeof(copy.archive.text), "%s", archive);
	copy.height = tip.height;
	if (read == ST_OK && !is_known && (read = verify(&copy)) == ST_OK) {
		if (continues(&copy, best)) {
			chains_free(best);
			*best = copy;
			copy.digests = NULL;
		} else {
			st = refuse_fork(best, &copy, fault);
		}
	}
	if (read == ST_OK && is_store) {
		best->stores++;
		best->stores_height = tip.height > best->stores_height ? tip.height : best->stores_height;
	}
	chains_free(&copy);
	return read == ST_NO_MEMORY ? fault_set(fault, read, "not enough memory") : st;
}

enum status chains_consider(struct chains_copy *best, const char *archive, struct fault *fault)
{
	return consider(best, archive, false, fault);
}

/* A full disk must not make a sound store look damaged. */
static enum status consider_store(struct chains_copy *best, const char *path,
                                  const struct dir *scratch, struct fault *fault)
{
	static unsigned int exports;
	const struct path archive = dir_path(scratch, FORMAT(EXPORT, exports++));
	struct store *store = NULL;
	enum status st, written = ST_OK;
	FILE *f;

	if (store_open(&store, path, STORE_READ, NULL) != ST_OK)
		return ST_OK;
	f = fopen(archive.text, "we");
	st = f == NULL ? ST_IO : store_export(store, f, STORE_ALL);
	if (f == NULL || ferror(f) != 0)
		written = dir_refuse(scratch, fault, ST_IO, archive.text);
	if (f != NULL)
		(void)fclose(f);
	store_close(store);
	return st == ST_OK ? consider(best, archive.text, true, fault) : written;
}

enum status chains_gather(struct chains_copy *best, const struct dir *work,
                          const struct dir *scratch, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < LIMIT_TRUSTEES; i++) {
		const char *store = FORMAT(NODE_STORE, layout_name(NODE_FOLDER, i).text);

		st = consider_store(best, dir_path(work, store).text, scratch, fault);
	}
	return st == ST_OK ? chains_consider(best, dir_path(work, LAYOUT_ARCHIVE).text, fault) : st;
}

bool chains_find_ballots(struct chains_ballots *out, const struct dir *work, const char *wanted)
{
	uint8_t prefix[STORE_PREFIX_BYTES], id[BLOCK_ID_BYTES];
	const bool is_prefix = hex_decode(prefix, sizeof(prefix), wanted, strlen(wanted)) == ST_OK;
	uint64_t seen = 0;   /* the length of the longest log so far */

	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++) {
		const char *path = FORMAT(NODE_STORE, layout_name(NODE_FOLDER, i).text);
		struct store *store = NULL;
		struct block_header tip;
		struct store_place item;

		if (store_open(&store, dir_path(work, path).text, STORE_READ, NULL) == ST_OK &&
		    store_tip(store, &tip, id) == ST_OK && tip.log_size > seen) {
			for (uint64_t leaf = tip.log_size; leaf-- > seen;)
				if (store_item_by_leaf(store, &item, leaf) == ST_OK && item.type == TX_BALLOT) {
					hex_encode(out->last, item.tracker, sizeof(prefix));
					break;
				}
			if (is_prefix && store_item_by_prefix(store, &item, prefix) == ST_OK)
				out->has_wanted = true;
			seen = tip.log_size;
		}
		store_close(store);
	}
	return seen > 0;
}

/* --- differences ------------------------------------------------------------------------------ */

struct difference {
	void *sorted;
	size_t count;
	chains_visitor *visit;
	void *ctx;
};

static int compare_digests(const void *a, const void *b)
{
	return memcmp(a, b, HASH256_BYTES);
}

static enum status visit_if_missing(void *ctx, const struct block_header *h, const struct tx *tx)
{
	const struct difference *d = ctx;
	uint8_t digest[HASH256_BYTES];

	hash256(digest, tx->wire, tx->wire_len);
	return bsearch(digest, d->sorted, d->count, sizeof(digest), compare_digests) != NULL ? ST_OK :
	       d->visit(d->ctx, h, tx);
}

enum status chains_visit_missing(const struct chains_copy *from, const struct chains_copy *kept,
                                 chains_visitor *visit, void *ctx)
{
	struct difference d = { NULL, kept->count, visit, ctx };
	struct block_header tip;
	enum status st;

	if (continues(kept, from))
		return ST_OK;
	if ((d.sorted = alloc_zero(d.count + 1, HASH256_BYTES)) == NULL)
		return ST_NO_MEMORY;
	if (d.count > 0)
		memcpy(d.sorted, kept->digests, d.count * HASH256_BYTES);
	qsort(d.sorted, d.count, HASH256_BYTES, compare_digests);
	st = walk(&tip, from->archive.text, visit_if_missing, &d);
	free(d.sorted);
	return st;
}
