/*
 * hints.c: keeps and rotates a host's possible addresses (hints.h).
 */
#include "tally-server/join/nearby/hints.h"

#include <assert.h>
#include <string.h>

static bool is_announced(const struct hints *h, const struct address *at)
{
	for (size_t i = HINT_ANNOUNCED; i < HINTS; i++)
		if (roster_is_same_address(&h->list[i].at, at))
			return true;
	return false;
}

void hints_add(struct hints *h, enum hint_source source, const struct address *at)
{
	if (source == HINT_ANNOUNCED) {
		if (!is_announced(h, at))
			h->list[HINT_ANNOUNCED + h->announcements++ % HINTS_ANNOUNCED] = (struct hint){ *at,
				                                                                            0 };
	} else if (source == HINT_WORKED) {
		h->list[source] = (struct hint){ *at, h->attempts };
		memset(&h->list[HINT_ANNOUNCED], 0, HINTS_ANNOUNCED * sizeof(h->list[0]));
	} else if (!roster_is_same_address(&h->list[source].at, at)) {
		h->list[source] = (struct hint){ *at, 0 };
		h->prefers_announced = false;
	}
}

/* Returns NULL if that part of the list is empty. */
static const struct hint *least_recent(const struct hints *h, size_t from, size_t to)
{
	const struct hint *found = NULL;

	for (const struct hint *at = h->list + from; at < h->list + to; at++)
		if (at->at.host[0] != '\0' && (found == NULL || at->tried < found->tried))
			found = at;
	return found;
}

bool hints_are_empty(const struct hints *h)
{
	return least_recent(h, 0, HINTS) == NULL;
}

struct address hints_next(struct hints *h)
{
	const struct hint *known = least_recent(h, 0, HINT_ANNOUNCED);
	const struct hint *announced = least_recent(h, HINT_ANNOUNCED, HINTS);
	const struct hint *next = known == NULL || (announced != NULL && h->prefers_announced) ?
	                              announced :
	                              known;

	assert(next != NULL);
	h->prefers_announced = next != announced;
	h->attempts++;
	for (struct hint *same = h->list; same < h->list + HINTS; same++)
		if (roster_is_same_address(&same->at, &next->at))
			same->tried = h->attempts;
	return next->at;
}
