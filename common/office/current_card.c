/*
 * reissue.c: searches an archive for a transaction that is already on the chain and copies it out,
 * and follows the replacements of a voting card.
 */
#include "common/office/current_card.h"

#include "common/base/alloc.h"
#include "common/define/credential.h"
#include "common/ledger/amend.h"
#include "common/ledger/archive.h"
#include "common/office/office.h"

#include <stdlib.h>
#include <string.h>

typedef enum status visit_fn(void *ctx, const uint8_t *item, size_t len);

static enum status visit_block(const struct archive_record *r, visit_fn *visit, void *ctx)
{
	struct reader body;
	const uint8_t *item;
	size_t len;
	enum status st = ST_OK;

	reader_init(&body, r->body, r->body_len);
	while (st == ST_OK && block_item_next(&body, &item, &len) == ST_OK)
		st = visit(ctx, item, len);
	return st;
}

/* Visits every transaction after block 0, in order.  An archive that is cut short is no error. */
static enum status visit_archive(const char *archive, visit_fn *visit, void *ctx,
                                 struct fault *fault)
{
	struct archive_reader in = { .buf = NULL };
	struct archive_record r;
	FILE *file;
	enum status st = office_open(&file, archive,
	                             "Export the archive from a node: tally-server export", fault);

	if (st != ST_OK)
		return st;
	st = archive_read_begin(&in, file);
	while (st == ST_OK && (st = archive_read_next(&in, &r)) == ST_OK && r.kind == ARCHIVE_BLOCK)
		if (r.header.height > 0)
			st = visit_block(&r, visit, ctx);
	archive_read_end(&in);
	(void)fclose(file);
	return st == ST_NOT_FOUND || st == ST_INCOMPLETE ? ST_OK : st;
}

struct search {
	enum tx_type type;
	unsigned int by;
	uint8_t *tx;
	size_t len;
};

/* A trustee's message begins with the trustee's number. */
static enum status keep_match(void *ctx, const uint8_t *item, size_t len)
{
	struct search *s = ctx;

	if (item[0] != s->type || (s->by != 0 && (len < 2 || item[1] != s->by)))
		return ST_OK;
	free(s->tx);
	s->len = len;
	s->tx = alloc_zero(1, len);
	if (s->tx == NULL)
		return ST_NO_MEMORY;
	memcpy(s->tx, item, len);
	return ST_OK;
}

enum status office_find_tx(uint8_t **out, size_t *len, const char *archive, enum tx_type type,
                           unsigned int by, struct fault *fault)
{
	struct search s = { .type = type, .by = by };
	enum status st = visit_archive(archive, keep_match, &s, fault);

	*out = NULL;
	*len = 0;
	if (st != ST_OK || s.tx == NULL) {
		free(s.tx);
		return st != ST_OK ? st : ST_NOT_FOUND;
	}
	*out = s.tx;
	*len = s.len;
	return ST_OK;
}

struct current_card {
	const struct manifest *manifest;
	uint64_t print;
};

/* Card changes are on the chain in the order in which they were made. */
static enum status follow_change(void *ctx, const uint8_t *item, size_t len)
{
	struct current_card *card = ctx;
	const struct manifest *m = card->manifest;
	size_t key_len = group_element_len(m->suite);
	struct amend_card c;
	struct tx tx;

	if (item[0] != TX_CARD_CHANGE || tx_decode(&tx, item, len) != ST_OK ||
	    amend_card_decode(&c, &tx) != ST_OK)
		return ST_OK;
	for (size_t i = 0; i < c.count; i++) {
		c = amend_card_at(&c, i);
		if (credential_fingerprint(m->election_id, c.old_key, key_len) == card->print)
			card->print = credential_fingerprint(m->election_id, c.new_key, key_len);
	}
	return ST_OK;
}

enum status office_current_card(uint64_t *print, const struct manifest *m, const char *archive,
                                struct fault *fault)
{
	struct current_card card = { m, *print };
	enum status st = visit_archive(archive, follow_change, &card, fault);

	*print = card.print;
	return st;
}

enum status office_result_tx(uint8_t **out, size_t *len, const struct election *e,
                             const char *archive, struct fault *fault)
{
	*out = NULL;
	return !manifest_signs_result(election_manifest(e)) && election_phase(e) == PHASE_FINAL ?
	       office_find_tx(out, len, archive, TX_RESULT, 0, fault) : ST_PHASE;
}
