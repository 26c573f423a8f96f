/*
 * certified.c: searches the rest of an archive for a quorum certificate that covers a rejected
 * block or one of its descendants.
 */
#include "common/audit/certified.h"

#include <stdlib.h>
#include <string.h>

struct link {
	uint64_t view;
	uint8_t id[BLOCK_ID_BYTES];
};

/* The rejected block and its descendants, in ascending order of view. */
struct branch {
	struct link *links;
	size_t len;
	size_t cap;
};

static enum status add(struct branch *l, const struct block_header *h)
{
	if (l->len == l->cap) {
		size_t cap = l->cap == 0 ? 16 : 2 * l->cap;
		struct link *more = realloc(l->links, cap * sizeof(*more));

		if (more == NULL)
			return ST_NO_MEMORY;
		l->links = more;
		l->cap = cap;
	}
	l->links[l->len].view = h->view;
	block_id(l->links[l->len].id, h);
	l->len++;
	return ST_OK;
}

static bool is_next(const struct branch *l, const struct block_header *h)
{
	const struct link *last = &l->links[l->len - 1];

	return h->view > last->view && memcmp(h->parent, last->id, sizeof(last->id)) == 0;
}

static int compare(const void *key, const void *link)
{
	uint64_t a = ((const struct certificate *)key)->view, b = ((const struct link *)link)->view;

	return (a > b) - (a < b);
}

static bool is_signed(const struct branch *l, const struct archive_record *rec,
                      const struct committee *c)
{
	struct certificate cert;
	const struct link *found;

	if (certificate_decode(&cert, rec->bytes, rec->len) != ST_OK || cert.type == VOTE_NULLIFY)
		return false;
	found = bsearch(&cert, l->links, l->len, sizeof(*l->links), compare);
	return found != NULL && memcmp(found->id, cert.block, sizeof(found->id)) == 0 &&
	       certificate_check(&cert, c) == ST_OK;
}

enum status certified_read(bool *out, struct readahead *in, const struct committee *c,
                           const struct block_header *h)
{
	struct branch l = { NULL, 0, 0 };
	struct archive_record rec;
	enum status st = add(&l, h);

	*out = false;
	while (st == ST_OK && !*out && readahead_next(in, NULL, &rec) == ST_OK) {
		if (rec.kind == ARCHIVE_BLOCK && is_next(&l, &rec.header))
			st = add(&l, &rec.header);
		else if (rec.kind == ARCHIVE_CERTIFICATE)
			*out = is_signed(&l, &rec, c);
	}
	free(l.links);
	return st;
}
