/*
 * roll_change.c: applies corrections to the roll before the polls open, and replaces voting cards
 * while they are open (protocol.md 7.4, 7.6).  The interface is in roll.h.
 *
 * Invariant: rolls are immutable.  A change creates a new roll, so users of the old one are not
 * affected.
 */
#include "common/define/roll_impl.h"

#include "common/base/alloc.h"
#include "common/define/credential.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* --- corrections ----------------------------------------------------------------------------- */

struct merge {
	const struct roll *old;
	const uint8_t *struck, *added;   /* keys to remove; entries to add */
	size_t struck_left, added_left, key_len;
	uint8_t *out;
	size_t out_len;          /* in bytes */
};

/* Copies an entry of the old roll to the output, unless it is the next entry to be removed. */
static void take_old(struct merge *m, const uint8_t *entry)
{
	if (m->struck_left > 0 && memcmp(m->struck, entry, m->key_len) == 0) {
		m->struck += m->key_len;
		m->struck_left--;
		return;
	}
	memcpy(m->out + m->out_len, entry, m->old->entry_len);
	m->out_len += m->old->entry_len;
}

static void take_added(struct merge *m)
{
	memcpy(m->out + m->out_len, m->added, m->old->entry_len);
	m->out_len += m->old->entry_len;
	m->added += m->old->entry_len;
	m->added_left--;
}

/* Merges the old roll with the sorted lists of additions and removals.  Returns ST_DUPLICATE if an
 * added voter's public key is already on the roll, and ST_ROLL if a key to be removed is not. */
static enum status merge_all(struct merge *m)
{
	for (uint32_t i = 0; i < m->old->count; i++) {
		const uint8_t *entry = m->old->entries + i * m->old->entry_len;

		while (m->added_left > 0 && memcmp(m->added, entry, m->key_len) < 0)
			take_added(m);
		if (m->added_left > 0 && memcmp(m->added, entry, m->key_len) == 0)
			return ST_DUPLICATE;
		take_old(m, entry);
	}
	while (m->added_left > 0)
		take_added(m);
	return m->struck_left == 0 ? ST_OK : ST_ROLL;
}

/* Builds a roll from the entries, as if they had arrived in chunks of the maximum size. */
static enum status assemble(struct roll **out, struct refusal *why, const struct manifest *m,
                            const uint8_t *entries, size_t len)
{
	size_t part = roll_chunk_entries_max(m->suite) * roll_entry_len(m->suite);
	size_t count = (len + part - 1) / part;
	struct roll_chunk *chunks = alloc_zero(count + 1, sizeof(*chunks));
	enum status st;

	if (chunks == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < count; i++) {
		chunks[i].entries = entries + i * part;
		chunks[i].len = len - i * part < part ? len - i * part : part;
	}
	st = roll_assemble(out, why, m, chunks, count);
	free(chunks);
	return st;
}

enum status roll_correct(struct roll **out, struct refusal *why, const struct roll *old,
                         const uint8_t *struck, size_t struck_count, const uint8_t *added,
                         size_t added_count)
{
	struct merge m = {
		.old = old, .struck = struck, .added = added, .struck_left = struck_count,
		.added_left = added_count, .key_len = group_element_len(old->manifest->suite),
	};
	enum status st;

	*out = NULL;
	m.out = malloc((old->count + added_count) * old->entry_len);
	if (m.out == NULL)
		return ST_NO_MEMORY;
	if ((st = merge_all(&m)) == ST_OK)
		st = assemble(out, why, old->manifest, m.out, m.out_len);
	free(m.out);
	return st;
}

/* --- replaced cards -------------------------------------------------------------------------- */

/* Looks up the replacement card for a roll index in r alone, not in r->older. */
static const struct roll_card *find_at(const struct roll *r, uint32_t place)
{
	uint32_t low = 0, high = r->cards_len;

	while (low < high) {
		uint32_t mid = low + (high - low) / 2;
		const struct roll_card *card = &r->cards[r->cards_at[mid]];

		if (card->place == place)
			return card;
		if (card->place < place)
			low = mid + 1;
		else
			high = mid;
	}
	return NULL;
}

const struct roll_card *roll_card_at(const struct roll *r, uint32_t place)
{
	const struct roll_card *card = NULL;

	for (; r != NULL && card == NULL; r = r->older)
		card = find_at(r, place);
	return card;
}

bool roll_has_card(const struct roll *r, const struct roll_card *card)
{
	return roll_card_at(r, card->place) == card;
}

static const struct roll_card *find_key(const struct roll *r, const uint8_t *key, size_t key_len)
{
	uint32_t low = 0, high = r->cards_len;

	while (low < high) {
		uint32_t mid = low + (high - low) / 2;
		int order = memcmp(r->cards[mid].key, key, key_len);

		if (order == 0)
			return &r->cards[mid];
		if (order < 0)
			low = mid + 1;
		else
			high = mid;
	}
	return NULL;
}

/* Finds the newest replacement card with this public key.  Returns NULL if there is none, or if
 * that card has itself been replaced. */
const struct roll_card *roll_card_of(const struct roll *r, const uint8_t *key)
{
	size_t key_len = group_element_len(r->manifest->suite);
	const struct roll_card *card = NULL;

	for (const struct roll *x = r; x != NULL && card == NULL; x = x->older)
		card = find_key(x, key, key_len);
	return card != NULL && roll_has_card(r, card) ? card : NULL;
}

static int compare_u64(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

/* Is this credential fingerprint already in use?  A fingerprint must identify one roll entry, so
 * the fingerprints of original cards count even after those cards have been replaced. */
static bool is_fingerprint_taken(const struct roll *r, uint64_t print)
{
	for (const struct roll *x = r; x != NULL; x = x->older)
		for (uint32_t i = 0; i < x->cards_len; i++)
			if (x->cards[i].print == print && roll_has_card(r, &x->cards[i]))
				return true;
	/* prints: the credentials' fingerprints */
	return bsearch(&print, r->prints, r->count, sizeof(print), compare_u64) != NULL;
}

static int compare_cards(const void *a, const void *b, void *key_len)
{
	return memcmp(((const struct roll_card *)a)->key, ((const struct roll_card *)b)->key,
	              *(const size_t *)key_len);
}

static int compare_places(const void *a, const void *b, void *cards)
{
	uint32_t x = ((const struct roll_card *)cards)[*(const uint32_t *)a].place;
	uint32_t y = ((const struct roll_card *)cards)[*(const uint32_t *)b].place;

	return (x > y) - (x < y);
}

/* Copies into r the cards of old that are still valid, except those that r reaches through
 * r->older.  Then adds newest, if it is not NULL. */
static void copy_cards(struct roll *r, const struct roll *old, const struct roll_card *newest)
{
	for (const struct roll *x = old; x != r->older; x = x->older)
		for (uint32_t i = 0; i < x->cards_len; i++)
			if ((newest == NULL || x->cards[i].place != newest->place) &&
			    roll_has_card(old, &x->cards[i]))
				r->cards[r->cards_len++] = x->cards[i];
	if (newest != NULL)
		r->cards[r->cards_len++] = *newest;
}

/*
 * Cards are stored in a chain of rolls of increasing size.  A new roll merges only the older rolls
 * that are no larger than what it has collected so far, so each card is copied O(log n) times
 * instead of at every change.
 */
enum status roll_take_cards(struct roll *r, const struct roll *old, const struct roll_card *newest)
{
	size_t key_len = group_element_len(old->manifest->suite);
	uint32_t capacity = 1;

	for (r->older = old; r->older != NULL; r->older = r->older->older) {
		if (newest != NULL && r->older->cards_len > capacity)
			break;
		capacity += r->older->cards_len;
	}
	r->cards = alloc_zero(capacity, sizeof(*r->cards));
	r->cards_at = alloc_zero(capacity, sizeof(*r->cards_at));
	r->cards_len = 0;
	if (r->cards == NULL || r->cards_at == NULL)
		return ST_NO_MEMORY;
	copy_cards(r, old, newest);
	qsort_r(r->cards, r->cards_len, sizeof(*r->cards), compare_cards, &key_len);
	for (uint32_t i = 0; i < r->cards_len; i++)
		r->cards_at[i] = i;
	qsort_r(r->cards_at, r->cards_len, sizeof(*r->cards_at), compare_places, r->cards);
	return ST_OK;
}

static bool has_reason(const struct roll *r, uint32_t place, enum card_reason reason)
{
	const struct roll_card *card = roll_card_at(r, place);

	return card != NULL && card->reason == reason;
}

bool roll_is_paper(const struct roll *r, uint32_t index)
{
	return r->papers > 0 && has_reason(r, index, CARD_PAPER);
}

bool roll_is_removed(const struct roll *r, uint32_t index)
{
	return r->removed > 0 && has_reason(r, index, CARD_REMOVED);
}

enum status roll_change_card(struct roll **out, const struct roll *old, uint32_t place,
                             const uint8_t *key, enum card_reason reason)
{
	size_t key_len = group_element_len(old->manifest->suite);
	struct roll_card newest = {
		.place = place, .reason = reason,
		.print = credential_fingerprint(old->manifest->election_id, key, key_len),
	};
	struct roll_entry entry;
	struct roll *r;
	enum status st;

	assert(key_len == sizeof(newest.key));
	*out = NULL;
	if (roll_find(old, key) != ROLL_NONE || is_fingerprint_taken(old, newest.print))
		return ST_DUPLICATE;
	if ((r = alloc_zero(1, sizeof(*r))) == NULL)
		return ST_NO_MEMORY;
	memcpy(newest.key, key, key_len);
	*r = *old;
	r->base = old->base != NULL ? old->base : old;
	roll_at(old, place, &entry);
	r->papers += reason == CARD_PAPER;
	r->papers -= roll_is_paper(old, place);
	if (reason == CARD_REMOVED) {
		r->removed++;
		r->removed_weight += entry.weight;
	}
	if (roll_is_vacant(old, place)) {
		r->vacant--;
		r->vacant_weight -= entry.weight;
	}
	if ((st = roll_take_cards(r, old, &newest)) != ST_OK) {
		roll_free(r);
		return st;
	}
	*out = r;
	return ST_OK;
}
