/*
 * open_state.c: the checks of docs/spec/remote.md 3.3. Signatures and notices are checked by the
 * chain's own rules, against a snapshot that has only the manifest and the key.
 */
#include "voter-client/kiosk/remote/open_state.h"

#include "common/base/alloc.h"
#include "common/ledger/receipt.h"
#include "common/rules/chain.h"
#include "common/rules/check_amend.h"
#include "common/rules/state.h"
#include "common/rules/state_preimage.h"

#include <stdlib.h>
#include <string.h>

enum { HEADERS_MAX = 2048, REST_NOTICES = 17 };   /* the field of `rest` with the notices' hash */

static enum status read_tx(struct reader *r, struct tx *tx, enum tx_type type)
{
	const uint8_t *bytes;
	size_t len;
	enum status st;

	if ((st = reader_vec32(r, &bytes, &len, LIMIT_TX_BYTES)) != ST_OK ||
	    (st = tx_decode(tx, bytes, len)) != ST_OK)
		return st;
	return tx->type == type ? ST_OK : ST_FORMAT;
}

static enum status verify_key(struct open_state *o, struct election_params *p, struct reader *r)
{
	struct tx_open open;
	struct tx tx;
	enum status st;

	if ((st = read_tx(r, &tx, TX_OPEN)) != ST_OK || (st = tx_open_decode(&open, &tx)) != ST_OK)
		return st;
	if (open.y_len != group_element_len(p->manifest->suite))
		return ST_FORMAT;
	memcpy(p->y_bytes, open.y, open.y_len);
	p->y_len = open.y_len;
	p->has_key = true;
	o->voters = open.roll_count - manifest_vacant_count(p->manifest);
	st = check_cosigned(p, &tx, &open.by);
	return st != ST_OK ? st : group_decode_var(p->manifest->suite, &o->y, open.y);
}

/* Finality matters: an `open` that became void still has the trustees' signatures. What has been
 * read so far is exactly the body of its block. */
static enum status verify_headers(struct block_header *first, const struct manifest *m,
                                  struct reader *r)
{
	const size_t body_len = r->pos;
	struct certified_head head;
	struct committee nodes;
	uint16_t count;
	enum status st;

	if ((st = reader_u16(r, &count)) != ST_OK || (st = block_header_read(r, first)) != ST_OK ||
	    (st = block_body_check(first, r->buf, body_len)) != ST_OK)
		return st;
	if (count == 0 || count > HEADERS_MAX)
		return ST_LIMIT;
	head.header = *first;
	for (uint16_t i = 1; i < count; i++) {
		const struct block_header parent = head.header;
		uint8_t id[BLOCK_ID_BYTES];

		block_id(id, &parent);
		if ((st = block_header_read(r, &head.header)) != ST_OK ||
		    (st = block_follows(&head.header, &parent, id)) != ST_OK)
			return st;
	}
	if ((st = certificate_read(r, &head.certificate)) != ST_OK ||
	    (st = manifest_committee(&nodes, m)) != ST_OK)
		return st;
	return certified_head_check(&head, &nodes);
}

/* Sets *notices to the running hash of the notices before `open`. */
static enum status verify_state(const uint8_t **notices, const struct block_header *header,
                                struct reader *r)
{
	const uint8_t *state, *rest;
	uint8_t digest[HASH256_BYTES];
	size_t state_len, len;
	struct reader fields;
	struct hash h;
	enum status st;

	if ((st = reader_vec16(r, &state, &state_len, STATE_PREIMAGE_BYTES)) != ST_OK ||
	    (st = reader_vec16(r, &rest, &len, STATE_PREIMAGE_BYTES)) != ST_OK)
		return st;
	hash256_purpose(&h, "rest");
	hash_update(&h, rest, len);
	hash256_final(&h, digest);
	hash256_purpose(&h, "state");
	hash_update(&h, state, state_len);
	hash_field(&h, digest, sizeof(digest));
	hash256_final(&h, digest);
	if (memcmp(digest, header->state_hash, sizeof(digest)) != 0)
		return ST_HASH;
	reader_init(&fields, rest, len);
	for (unsigned int i = 0; i <= REST_NOTICES && st == ST_OK; i++)
		st = reader_vec32(&fields, notices, &len, STATE_PREIMAGE_BYTES);
	return st == ST_OK && len != HASH256_BYTES ? ST_FORMAT : st;
}

static void keep_notice(struct kept_notice *out, const struct amend_notice *n)
{
	out->kind = n->kind;
	out->contest = n->contest;
	out->option = n->option;
	for (unsigned int i = 0; i < n->texts.count; i++)
		memcpy(out->text[i], n->texts.text[i], n->texts.len[i]);
}

static enum status verify_notices(struct open_state *o, const struct election_params *p,
                                  const uint8_t *expected, struct reader *r)
{
	uint8_t id[TX_ID_BYTES];
	uint16_t before;
	enum status st;

	if ((st = reader_u16(r, &before)) != ST_OK || (st = reader_u16(r, &o->notices_count)) != ST_OK)
		return st;
	for (uint16_t i = 0; i < o->notices_count; i++) {
		struct amend_notice n;
		struct tx tx;

		if ((st = read_tx(r, &tx, TX_NOTICE)) != ST_OK || (st = check_amend(p, &tx)) != ST_OK ||
		    (st = amend_notice_decode(&n, &tx, p->manifest->languages_len)) != ST_OK ||
		    (st = chain_tx_id(id, p->manifest, &tx)) != ST_OK)
			return st;
		if (n.number != i + 1 || (n.kind == NOTICE_NAMED && i >= before))
			return ST_ORDER;
		if (i < before)
			state_run(o->early, id);
		if (i < LIMIT_NOTICES)
			keep_notice(&o->notice[i], &n);
		else if (n.kind == NOTICE_NAMED)   /* a candidate would be missing from the ballot */
			return ST_LIMIT;
	}
	return before <= o->notices_count && memcmp(o->early, expected, sizeof(o->early)) == 0 ?
	       reader_end(r) : ST_HASH;
}

static enum status give_names(const struct open_state *o, const struct manifest *m)
{
	enum status st = ST_OK;

	for (uint16_t i = 0; st == ST_OK && i < o->notices_count && i < LIMIT_NOTICES; i++) {
		const struct kept_notice *n = &o->notice[i];
		struct manifest_text name = { .in = { NULL } };

		for (uint16_t k = 0; k < m->languages_len; k++)
			name.in[k] = n->text[k];
		if (n->kind == NOTICE_NAMED && n->option >= manifest_named(&m->contests[n->contest]))
			st = manifest_give_name(m, n->contest, &name);
	}
	return st;
}

enum status open_state_verify(struct open_state **out, const struct manifest *m, const void *proof,
                              size_t len)
{
	struct election_params snapshot = { .manifest = m };
	struct open_state *o = alloc_zero(1, sizeof(*o));
	const uint8_t *notices = NULL;
	struct block_header header;
	struct reader r;
	enum status st = ST_NO_MEMORY;

	reader_init(&r, proof, len);
	if (o == NULL || (st = verify_key(o, &snapshot, &r)) != ST_OK ||
	    (st = verify_headers(&header, m, &r)) != ST_OK ||
	    (st = verify_state(&notices, &header, &r)) != ST_OK ||
	    (st = verify_notices(o, &snapshot, notices, &r)) != ST_OK ||
	    (st = give_names(o, m)) != ST_OK) {
		free(o);
		return st;
	}
	block_id(o->block, &header);
	*out = o;
	return ST_OK;
}

size_t open_state_notices(const struct open_state *o, uint16_t language,
                          struct election_notice out[static LIMIT_NOTICES])
{
	size_t count = 0;

	for (uint16_t i = 0; i < o->notices_count && i < LIMIT_NOTICES; i++) {
		const struct kept_notice *n = &o->notice[i];

		if (n->kind != NOTICE_NAMED)
			out[count++] = (struct election_notice){ n->kind, n->contest, n->option,
				                                     n->text[language], NULL };
	}
	return count;
}
