/*
 * certified.c: searches the rest of an archive for a quorum certificate that covers a disputed
 * block or one of its descendants.
 */
#include "common/audit/audit_impl.h"

#include <stdlib.h>
#include <string.h>

struct link {
	uint64_t view;
	uint8_t id[BLOCK_ID_BYTES];
};

/* The disputed block and its descendants, in ascending order of view. */
struct branch {
	struct link *links;
	size_t len;
	size_t cap;
};

static enum status add(struct branch *l, uint64_t view, const uint8_t id[static BLOCK_ID_BYTES])
{
	if (l->len == l->cap) {
		size_t cap = l->cap == 0 ? 16 : 2 * l->cap;
		struct link *more = realloc(l->links, cap * sizeof(*more));

		if (more == NULL)
			return ST_NO_MEMORY;
		l->links = more;
		l->cap = cap;
	}
	l->links[l->len].view = view;
	memcpy(l->links[l->len++].id, id, BLOCK_ID_BYTES);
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

static bool is_signed(const struct branch *l, const struct certificate *cert,
                      const struct committee *c)
{
	const struct link *found = bsearch(cert, l->links, l->len, sizeof(*l->links), compare);

	return cert->type != VOTE_NULLIFY && found != NULL &&
	       memcmp(found->id, cert->block, sizeof(found->id)) == 0 &&
	       certificate_check(cert, c) == ST_OK;
}

enum status certified_read(bool *out, const struct reading *r)
{
	const struct audit *a = r->a;
	struct branch l = { NULL, 0, 0 };
	struct archive_record rec;
	struct certificate cert;
	uint8_t id[BLOCK_ID_BYTES];
	enum status st;

	block_id(id, &r->refused);
	st = r->is_whole ? add(&l, r->refused.view, id) : ST_OK;
	for (uint64_t i = a->failed_height; !r->is_whole && i < a->blocks && st == ST_OK; i++)
		st = add(&l, r->views[i], r->ids[i]);
	*out = false;
	if (l.len == 0)
		return st;
	/* The certificates that passed.  A cosignature contradicts only a block that is final. */
	*out = r->certificates > 0 &&
	       (a->failed == AUDIT_COSIGNATURES ? a->certified_height + 1 == a->blocks :
	                                          r->last_cert_view == r->views[a->failed_height]);
	for (size_t i = 0; i < r->quorums->len && st == ST_OK && !*out; i++)
		*out = is_signed(&l, &r->quorums->batch[i].certificate, &r->committee);
	while (st == ST_OK && !*out && readahead_next(r->in, NULL, &rec) == ST_OK) {
		if (rec.kind == ARCHIVE_BLOCK && is_next(&l, &rec.header)) {
			block_id(id, &rec.header);
			st = add(&l, rec.header.view, id);
		}
		*out = rec.kind == ARCHIVE_CERTIFICATE &&
		       certificate_decode(&cert, rec.bytes, rec.len) == ST_OK &&
		       is_signed(&l, &cert, &r->committee);
	}
	free(l.links);
	return st;
}
