/*
 * roll_marshal.c: serialises a voter roll for the verification cache.
 */
#include "common/define/roll_impl.h"

#include "common/base/alloc.h"
#include "common/base/marshal.h"

#include <stdlib.h>

static void marshal_cards(struct roll *r, struct marshal *t)
{
	size_t cards = r->cards_len, places = r->cards_len;

	r->cards = marshal_array(t, r->cards, &cards, sizeof(*r->cards), LIMIT_VOTERS);
	r->cards_at = marshal_array(t, r->cards_at, &places, sizeof(*r->cards_at), LIMIT_VOTERS);
	r->cards_len = (uint32_t)cards;
}

/* A roll may share replacement cards with older rolls.  This writes them all, so that the roll read
 * back is self-contained. */
static void write_cards(const struct roll *r, struct marshal *t)
{
	struct roll all = *r;
	enum status st = roll_take_cards(&all, r, NULL);

	if (st == ST_OK)
		marshal_cards(&all, t);
	else if (t->st == ST_OK)
		t->st = st;
	free(all.cards);
	free(all.cards_at);
}

/* Writes the roll *r, or reads a new one into *r, depending on t->is_reading. */
void roll_pass(struct roll **r, const struct manifest *m, struct marshal *t)
{
	struct roll *x = *r;
	size_t entries, fingerprints;

	if (t->is_reading) {
		*r = NULL;
		if ((x = alloc_zero(1, sizeof(*x))) == NULL) {
			t->st = ST_NO_MEMORY;
			return;
		}
		x->manifest = m;
	}
	entries = x->count * x->entry_len;
	fingerprints = x->prints == NULL ? 0 : x->count;
	marshal_value(t, &x->entry_len, sizeof(x->entry_len));
	marshal_value(t, &x->count, sizeof(x->count));
	marshal_value(t, &x->weight_sum, sizeof(x->weight_sum));
	marshal_value(t, &x->vacant, sizeof(x->vacant));
	marshal_value(t, &x->vacant_weight, sizeof(x->vacant_weight));
	marshal_value(t, &x->removed, sizeof(x->removed));
	marshal_value(t, &x->removed_weight, sizeof(x->removed_weight));
	marshal_value(t, &x->papers, sizeof(x->papers));
	marshal_value(t, &x->is_weighted, sizeof(x->is_weighted));
	marshal_value(t, x->root, sizeof(x->root));
	x->entries = marshal_array(t, x->entries, &entries, 1, SIZE_MAX / 2);
	x->prints = marshal_array(t, x->prints, &fingerprints, sizeof(*x->prints), LIMIT_VOTERS);
	if (t->is_reading)
		marshal_cards(x, t);
	else
		write_cards(x, t);
	if (t->is_reading && t->st == ST_OK)
		t->st = roll_index_prefixes(x);
	if (t->is_reading && t->st != ST_OK)
		roll_free(x);
	else
		*r = x;
}
