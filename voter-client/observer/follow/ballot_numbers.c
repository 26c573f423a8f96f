/*
 * ballot_numbers.c: collects the ballot numbers for the live page (ballot_numbers.h).
 */
#include "voter-client/observer/follow/ballot_numbers.h"

#include "common/base/alloc.h"
#include "voter-client/observer/site/day.h"

#include <stdlib.h>
#include <string.h>

static int compare(const void *a, const void *b)
{
	return memcmp(a, b, BALLOT_PREFIX_BYTES);
}

enum status ballot_numbers_read(struct ballot_numbers *n, const struct copy *c)
{
	struct store_place item;
	const size_t before = n->count;
	enum status st = ST_OK;

	if (n->number == NULL && (n->number = alloc_sparse(SITE_SLIPS_MAX, sizeof(*n->number))) == NULL)
		return ST_NO_MEMORY;
	while (!n->is_full && (st = store_item_by_leaf(c->store, &item, n->leaf)) == ST_OK) {
		n->leaf++;
		if (item.type == TX_BALLOT && !(n->is_full = n->count == SITE_SLIPS_MAX))
			memcpy(n->number[n->count++], item.tracker, BALLOT_PREFIX_BYTES);
	}
	if (n->count > before)
		qsort(n->number, n->count, sizeof(*n->number), compare);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

void ballot_numbers_free(struct ballot_numbers *n)
{
	free(n->number);
	*n = (struct ballot_numbers){ .count = 0 };
}
