/*
 * vacant.c: distributes the roll's vacant places for late voters among the ballot styles, by
 * Adams's apportionment method.
 */
#include "tally-server/officer/cards/vacant.h"

#include <stdlib.h>

struct style_share {
	uint64_t voters;
	uint64_t places;
	uint32_t lowest_weight;
};

static void count_voters(struct style_share *shares, const struct cards *c)
{
	for (size_t i = 0; i < c->count; i++) {
		struct roll_entry e;

		roll_entry_read(&e, c->m->suite, c->entries + i * c->entry_len);
		if (shares[e.style].voters++ == 0 || e.weight < shares[e.style].lowest_weight)
			shares[e.style].lowest_weight = e.weight;
	}
}

/* The style with more voters per place wins. If neither has a place yet, the larger one wins. */
static bool has_better_claim(const struct style_share *a, const struct style_share *b)
{
	if (a->voters == 0 || b->voters == 0 || (a->places == 0 && b->places == 0))
		return a->voters > b->voters;
	return a->voters * b->places > b->voters * a->places;
}

enum status vacant_add(struct cards *c)
{
	const uint32_t count = manifest_vacant_count(c->m);
	struct style_share shares[LIMIT_STYLES] = { { 0 } };
	uint8_t *entries;
	struct writer w;

	if (count == 0)
		return ST_OK;
	if ((entries = realloc(c->entries, (c->count + count) * c->entry_len)) == NULL)
		return ST_NO_MEMORY;
	c->entries = entries;
	count_voters(shares, c);
	writer_init(&w, entries + c->count * c->entry_len, count * c->entry_len);
	for (size_t i = 0; i < count; i++) {
		uint16_t best = 0;

		for (uint16_t s = 1; s < c->m->styles_len; s++)
			if (has_better_claim(&shares[s], &shares[best]))
				best = s;
		shares[best].places++;
		roll_entry_write(&w, c->m->suite, &(struct roll_entry){
			.key = c->m->vacant_keys + i * MANIFEST_VACANT_KEY_BYTES,
			.weight = shares[best].lowest_weight, .style = best });
	}
	c->cap = c->count += count;
	return ST_OK;
}
