/*
 * archive_merge.c: reads an archive three times, one record at a time: for its last certificate,
 * for the hash links up to that certificate's block, and to apply what is new.
 */
#include "voter-client/watch/archive_merge.h"

#include "common/ledger/archive.h"

#include <string.h>

struct merge {
	struct copy *copy;
	struct certified_head head;
	bool has_certificate, has_head, differs;
	uint64_t blocks, known_view;
	uint8_t last_id[BLOCK_ID_BYTES];
};

static bool decode_final(struct certificate *out, const struct archive_record *r)
{
	return r->kind == ARCHIVE_CERTIFICATE && certificate_decode(out, r->bytes, r->len) == ST_OK &&
	       out->type == VOTE_FINALIZE;
}

static enum status find_certificate(struct merge *m, const struct archive_record *r)
{
	struct certificate c;

	if (decode_final(&c, r)) {
		m->head.certificate = c;
		m->has_certificate = true;
	}
	return ST_OK;
}

static enum status check_link(struct merge *m, const struct archive_record *r)
{
	const uint64_t height = m->blocks;
	uint8_t ours[BLOCK_ID_BYTES];

	if (r->kind != ARCHIVE_BLOCK || m->has_head)
		return ST_OK;
	if (r->header.height != m->blocks++ ||
	    (height > 0 && memcmp(r->header.parent, m->last_id, BLOCK_ID_BYTES) != 0))
		return ST_PARENT;
	block_id(m->last_id, &r->header);
	m->head.header = r->header;
	m->has_head = memcmp(m->last_id, m->head.certificate.block, BLOCK_ID_BYTES) == 0;
	if ((height == 0 || height == copy_height(m->copy) || m->has_head) &&
	    copy_id(m->copy, ours, height) == ST_OK)
		m->differs |= memcmp(ours, m->last_id, BLOCK_ID_BYTES) != 0;
	if (height == 0 && m->differs)
		return ST_ELECTION;
	return block_body_check(&r->header, r->body, r->body_len);
}

static enum status apply(struct merge *m, const struct archive_record *r)
{
	struct copy *c = m->copy;
	struct certificate certificate;
	enum status st;

	if (decode_final(&certificate, r) && certificate.view > m->known_view) {
		st = certificate_check(&certificate, &c->committee);
		return st == ST_OK ? store_put_certificate(c->store, &certificate) : st;
	}
	if (r->kind != ARCHIVE_BLOCK || r->header.height <= copy_height(c) ||
	    copy_height(c) >= m->head.header.height)
		return ST_OK;
	if ((st = copy_add(c, &r->header, r->body, r->body_len)) != ST_OK)
		return c->broken != ST_OK || st == ST_NO_MEMORY ? st : ST_FORK;
	if (r->header.height < m->head.header.height)
		return ST_OK;
	return copy_prove(c, &m->head);
}

static enum status read_all(struct merge *m, FILE *file,
                            enum status (*each)(struct merge *, const struct archive_record *))
{
	struct archive_reader in;
	struct archive_record r;
	enum status st, handled = ST_OK;

	if (fseek(file, 0, SEEK_SET) != 0)
		return ST_IO;
	st = archive_read_begin(&in, file);
	while (st == ST_OK && handled == ST_OK && (st = archive_read_next(&in, &r)) == ST_OK)
		handled = each(m, &r);
	archive_read_end(&in);
	return st == ST_OK || st == ST_NOT_FOUND ? handled : st;
}

enum status archive_merge(struct copy *c, uint64_t *height, FILE *file)
{
	struct merge m = { .copy = c, .known_view = replay_tip(c->replay)->view };
	enum status st, dropped;

	if ((st = read_all(&m, file, find_certificate)) != ST_OK ||
	    (st = read_all(&m, file, check_link)) != ST_OK)
		return st;
	if ((m.has_certificate || m.blocks != 1) &&
	    (!m.has_head || certified_head_check(&m.head, &c->committee) != ST_OK))
		return ST_CERTIFICATE;
	*height = m.head.header.height;
	if (m.differs)
		return ST_FORK;
	st = read_all(&m, file, apply);
	return (dropped = copy_drop(c)) == ST_OK ? st : dropped;
}
