/*
 * roll.c: entries, chunks and the whole roll (formats-files.md §6).
 *
 * Invariant: entries ascend strictly by the bytes of their keys, so that no key is there twice and
 * nothing but the set of entries shows (attacks.md N23, N30).
 */
#include "common/define/roll_impl.h"

#include "common/base/alloc.h"
#include "common/base/reader.h"
#include "common/define/credential.h"
#include "crypto/merkle.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TAIL_BYTES = 4 + 2, CHUNK_HEAD_BYTES = 1024, KEYS_AT_ONCE = 64, FRONT_BITS = 16 };

static const uint64_t COUNT_MAX = UINT64_C(1) << 36;   /* formats-files.md §3.7 */
static const uint64_t BELENIOS_COUNT_MAX = UINT64_C(1) << 32;   /* §3.8 */

size_t roll_entry_len(const struct group *g)
{
	return group_element_len(g) + TAIL_BYTES;
}

size_t roll_chunk_entries_max(const struct group *g)
{
	size_t fit = (LIMIT_TX_BYTES - CHUNK_HEAD_BYTES) / roll_entry_len(g);

	return fit < LIMIT_ROLL_CHUNK ? fit : LIMIT_ROLL_CHUNK;
}

void roll_entry_write(struct writer *w, const struct group *g, const struct roll_entry *e)
{
	writer_bytes(w, e->key, group_element_len(g));
	writer_u32(w, e->weight);
	writer_u16(w, e->style);
}

void roll_entry_read(struct roll_entry *e, const struct group *g, const uint8_t *bytes)
{
	struct reader r;

	reader_init(&r, bytes, roll_entry_len(g));
	if (reader_view(&r, &e->key, group_element_len(g)) != ST_OK ||
	    reader_u32(&r, &e->weight) != ST_OK ||
	    reader_u16(&r, &e->style) != ST_OK)
		abort();   /* the caller promised that many bytes */
}

static int compare_keys(const void *a, const void *b, void *key_len)
{
	return memcmp(a, b, *(const size_t *)key_len);
}

void roll_sort(const struct group *g, uint8_t *entries, size_t count)
{
	size_t key_len = group_element_len(g);

	qsort_r(entries, count, roll_entry_len(g), compare_keys, &key_len);
}

/* path is the number of an entry, counted from 0, or NULL for the roll as a whole. */
__attribute__((format(printf, 4, 5)))
static enum status refuse(struct refusal *why, enum status st, const size_t *entry,
                          const char *format, ...)
{
	va_list args;

	if (why == NULL)
		return st;
	why->line = 0;
	why->path[0] = '\0';
	if (entry != NULL)
		(void)snprintf(why->path, sizeof(why->path), "[%zu]", *entry);
	va_start(args, format);
	(void)vsnprintf(why->reason, sizeof(why->reason), format, args);
	va_end(args);
	return st;
}

/* --- one chunk ----------------------------------------------------------------------------- */

/* Keys of count entries, read together; false: one of them is none, or the neutral element. */
static bool are_keys(const struct manifest *m, const uint8_t *entries, size_t count)
{
	struct element key[KEYS_AT_ONCE], *out[KEYS_AT_ONCE];
	const uint8_t *bytes[KEYS_AT_ONCE];

	for (size_t i = 0; i < count; i++) {
		out[i] = &key[i];
		bytes[i] = entries + i * roll_entry_len(m->suite);
	}
	if (group_decode_many_var(m->suite, out, bytes, count) != ST_OK)
		return false;
	for (size_t i = 0; i < count; i++)
		if (group_is_identity(m->suite, &key[i]))
			return false;
	return true;
}

static enum status check_key(const struct manifest *m, struct refusal *why, size_t index,
                             const uint8_t *bytes)
{
	struct element key;
	enum status st = group_decode_var(m->suite, &key, bytes);

	if (st != ST_OK)
		return refuse(why, st, &index, "the credential is not an element of the group");
	if (group_is_identity(m->suite, &key))
		return refuse(why, ST_IDENTITY, &index, "the credential is the neutral element");
	return ST_OK;
}

/* has_key: its key was looked at and is one. */
static enum status check_entry(const struct manifest *m, struct refusal *why, size_t index,
                               const uint8_t *bytes, bool has_key)
{
	struct roll_entry e;
	enum status st;

	roll_entry_read(&e, m->suite, bytes);
	if (!has_key && (st = check_key(m, why, index, e.key)) != ST_OK)
		return st;
	if (e.weight < 1 || e.weight > LIMIT_WEIGHT)
		return refuse(why, ST_LIMIT, &index, "the weight is %u; it must be 1 to %d", e.weight,
		              LIMIT_WEIGHT);
	if (e.style >= m->styles_len)
		return refuse(why, ST_STYLE, &index, "the manifest has no ballot style %u", e.style);
	return ST_OK;
}

/* Two neighbours; index is that of the second. */
static enum status check_order(const struct manifest *m, struct refusal *why, size_t index,
                               const uint8_t *before, const uint8_t *entry)
{
	int order = memcmp(before, entry, group_element_len(m->suite));

	if (order == 0)
		return refuse(why, ST_DUPLICATE, &index, "the credential is on the roll twice");
	if (order > 0)
		return refuse(why, ST_ORDER, &index, "the entries are not in ascending order");
	return ST_OK;
}

static enum status check_len(const struct manifest *m, struct refusal *why, size_t len)
{
	if (len == 0 || len % roll_entry_len(m->suite) != 0)
		return refuse(why, ST_FORMAT, NULL, "a chunk of %zu bytes does not hold whole entries",
		              len);
	if (len / roll_entry_len(m->suite) > roll_chunk_entries_max(m->suite))
		return refuse(why, ST_LIMIT, NULL, "a chunk has at most %zu entries",
		              roll_chunk_entries_max(m->suite));
	return ST_OK;
}

enum status roll_chunk_check(const struct manifest *m, struct refusal *why,
                             const uint8_t *entries, size_t len)
{
	size_t entry_len = roll_entry_len(m->suite), count = len / entry_len;
	enum status st = check_len(m, why, len);
	bool has_keys = false;

	for (size_t i = 0; i < count && st == ST_OK; i++) {
		const uint8_t *entry = entries + i * entry_len;

		if (i % KEYS_AT_ONCE == 0)
			has_keys = are_keys(m, entry, count - i < KEYS_AT_ONCE ? count - i : KEYS_AT_ONCE);
		if (i > 0)
			st = check_order(m, why, i, entry - entry_len, entry);
		if (st == ST_OK)
			st = check_entry(m, why, i, entry, has_keys);
	}
	return st;
}

/* --- the whole ----------------------------------------------------------------------------- */

enum status roll_weights_check(const struct manifest *m, struct refusal *why,
                               uint64_t weight_sum, bool is_weighted)
{
	if (manifest_is_belenios(m) && weight_sum > BELENIOS_COUNT_MAX)
		return refuse(why, ST_LIMIT, NULL,
		              "all weights make %llu; in a Belenios election they make at most 2^32",
		              (unsigned long long)weight_sum);
	if (weight_sum > COUNT_MAX / m->value_max)
		return refuse(why, ST_LIMIT, NULL,
		              "one selection takes up to %u and all weights make %llu: a count "
		              "could exceed 2^36 and not be found", m->value_max,
		              (unsigned long long)weight_sum);
	if (is_weighted && !m->weights_reveal)
		return refuse(why, ST_DEFINITION, NULL,
		              "unequal weights can reveal votes; the definition must say "
		              "\"weights_reveal\": \"accepted\"");
	return ST_OK;
}

/* Place for the entries of all chunks.  Sets entry_len and count. */
static enum status gather(struct roll *r, struct refusal *why, const struct roll_chunk *chunks,
                          size_t chunks_len)
{
	size_t bytes = 0;
	enum status st;

	r->entry_len = roll_entry_len(r->manifest->suite);
	for (size_t i = 0; i < chunks_len; i++) {
		if ((st = check_len(r->manifest, why, chunks[i].len)) != ST_OK)
			return st;
		bytes += chunks[i].len;
		if (bytes / r->entry_len > LIMIT_VOTERS)
			return refuse(why, ST_LIMIT, NULL, "a roll has at most %d entries", LIMIT_VOTERS);
	}
	if (bytes == 0)
		return refuse(why, ST_ROLL, NULL, "the roll is empty");
	if ((r->entries = malloc(bytes)) == NULL)
		return ST_NO_MEMORY;
	r->count = (uint32_t)(bytes / r->entry_len);
	bytes = 0;
	for (size_t i = 0; i < chunks_len; i++) {
		memcpy(r->entries + bytes, chunks[i].entries, chunks[i].len);
		bytes += chunks[i].len;
	}
	return ST_OK;
}

/* Order, sum of weights and root, in one walk. */
static enum status walk(struct roll *r, struct refusal *why)
{
	struct merkle_frontier frontier;
	uint32_t first_weight = 0;
	enum status st;

	merkle_frontier_init(&frontier);
	for (uint32_t i = 0; i < r->count; i++) {
		const uint8_t *entry = r->entries + i * r->entry_len;
		uint8_t leaf[MERKLE_HASH_BYTES];
		struct roll_entry e;

		if (i > 0 && (st = check_order(r->manifest, why, i, entry - r->entry_len, entry)) != ST_OK)
			return st;
		roll_entry_read(&e, r->manifest->suite, entry);
		first_weight = i == 0 ? e.weight : first_weight;
		r->is_weighted |= e.weight != first_weight;
		r->weight_sum += e.weight;
		if (manifest_is_vacant_key(r->manifest, e.key)) {
			r->vacant++;
			r->vacant_weight += e.weight;
		}
		merkle_leaf_hash(leaf, entry, r->entry_len);
		if ((st = merkle_frontier_append(&frontier, leaf)) != ST_OK)
			return st;
	}
	merkle_frontier_root(&frontier, r->root);
	return ST_OK;
}

static int compare_u64(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a;
	uint64_t y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

/* Whom a fingerprint names must be one entry (formats-files.md 5.5; attacks.md N34). */
static enum status check_fingerprints(struct roll *r, struct refusal *why)
{
	uint64_t *print = malloc(r->count * sizeof(*print));
	enum status st = ST_OK;

	if (print == NULL)
		return ST_NO_MEMORY;
	for (uint32_t i = 0; i < r->count; i++)
		print[i] = credential_fingerprint(r->manifest->election_id, r->entries + i * r->entry_len,
		                                  r->entry_len - TAIL_BYTES);
	qsort(print, r->count, sizeof(*print), compare_u64);
	for (uint32_t i = 1; i < r->count && st == ST_OK; i++)
		if (print[i] == print[i - 1])
			st = refuse(why, ST_DUPLICATE, NULL, "two credentials have the same fingerprint");
	if (st == ST_OK && !manifest_is_first(r->manifest)) {
		r->prints = print;
		return ST_OK;
	}
	free(print);
	return st;
}

/* The first bits of a key. */
static uint32_t front_of(const struct roll *r, const uint8_t *key)
{
	return ((uint32_t)key[0] << 8 | key[1]) >> (FRONT_BITS - r->from_bits);
}

/* Where keys that begin alike stand, a few each: whoever looks for one need not look at others all
 * over the roll. */
enum status roll_index_prefixes(struct roll *r)
{
	uint32_t place = 0, fronts;

	while (r->from_bits < FRONT_BITS && r->count >> r->from_bits > 1)
		r->from_bits++;
	fronts = (uint32_t)1 << r->from_bits;
	r->from = alloc_zero(fronts + (size_t)1, sizeof(*r->from));
	if (r->from == NULL)
		return ST_NO_MEMORY;
	for (uint32_t f = 0; f <= fronts; f++) {
		while (place < r->count && front_of(r, r->entries + place * r->entry_len) < f)
			place++;
		r->from[f] = place;
	}
	return ST_OK;
}

enum status roll_assemble(struct roll **out, struct refusal *why, const struct manifest *m,
                          const struct roll_chunk *chunks, size_t chunks_len)
{
	struct roll *r = alloc_zero(1, sizeof(*r));
	enum status st = ST_NO_MEMORY;

	*out = NULL;
	if (r == NULL)
		goto out;
	r->manifest = m;
	if ((st = gather(r, why, chunks, chunks_len)) != ST_OK ||
	    (st = walk(r, why)) != ST_OK ||
	    (st = roll_weights_check(m, why, r->weight_sum, r->is_weighted)) != ST_OK ||
	    (st = check_fingerprints(r, why)) != ST_OK ||
	    (st = roll_index_prefixes(r)) != ST_OK)
		goto out;
	*out = r;
	r = NULL;
out:
	roll_free(r);
	if (st == ST_NO_MEMORY)
		return refuse(why, st, NULL, "there is not enough memory for the roll");
	return st;
}

void roll_free(struct roll *r)
{
	if (r == NULL)
		return;
	if (r->base == NULL) {
		free(r->entries);
		free(r->prints);
		free(r->from);
	}
	free(r->cards);
	free(r->cards_at);
	free(r);
}

void roll_at(const struct roll *r, uint32_t index, struct roll_entry *out)
{
	assert(index < r->count);
	roll_entry_read(out, r->manifest->suite, r->entries + index * r->entry_len);
	if (roll_card_at(r, index) != NULL)
		out->key = roll_card_at(r, index)->key;
}

uint32_t roll_find(const struct roll *r, const uint8_t *key)
{
	size_t key_len = r->entry_len - TAIL_BYTES;
	uint32_t low = r->from[front_of(r, key)];
	uint32_t high = r->from[front_of(r, key) + 1];
	const struct roll_card *card = roll_card_of(r, key);

	if (card != NULL)
		return card->place;
	while (low < high) {
		uint32_t mid = low + (high - low) / 2;
		int order = memcmp(r->entries + mid * r->entry_len, key, key_len);

		if (order == 0)
			return roll_card_at(r, mid) == NULL ? mid : (uint32_t)ROLL_NONE;
		if (order < 0)
			low = mid + 1;
		else
			high = mid;
	}
	return ROLL_NONE;
}

uint32_t roll_find_at(const struct roll *r, uint32_t likely, const uint8_t *key)
{
	size_t key_len = r->entry_len - TAIL_BYTES;
	bool is_there = r->cards_len == 0 && likely < r->count &&
	                memcmp(r->entries + likely * r->entry_len, key, key_len) == 0;

	return is_there ? likely : roll_find(r, key);
}

bool roll_is_vacant(const struct roll *r, uint32_t index)
{
	struct roll_entry entry;

	if (r->vacant == 0)
		return false;
	roll_at(r, index, &entry);
	return manifest_is_vacant_key(r->manifest, entry.key);
}
