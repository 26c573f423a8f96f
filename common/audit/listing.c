/*
 * listing.c: lists an archive's blocks in a second pass, which checks no signature.
 */
#include "common/audit/listing.h"

#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>

static enum status read_item(struct listing_item *out, const struct manifest *m, struct reader *in)
{
	const uint8_t *bytes;
	struct ballot_test test;
	struct ballot ballot;
	struct tx tx;
	size_t len;
	enum status st;

	if ((st = block_item_next(in, &bytes, &len)) != ST_OK ||
	    (st = tx_decode(&tx, bytes, len)) != ST_OK)
		return st;
	out->type = tx.type;
	if (tx.type == TX_BALLOT && (st = ballot_decode(&ballot, m, &tx)) == ST_OK)
		memcpy(out->number, ballot.body.tracker, sizeof(out->number));
	if (tx.type != TX_TEST || (st = ballot_test_decode(&test, m, &tx)) != ST_OK)
		return st;
	memcpy(out->number, test.body.tracker, sizeof(out->number));
	out->opened = opened_new(m, &test);
	return out->opened == NULL ? ST_NO_MEMORY : ST_OK;
}

static enum status add_block(struct listing *l, const struct manifest *m,
                             const struct archive_record *rec)
{
	struct listing_block *b = &l->blocks[l->count];
	struct reader in;
	enum status st = ST_OK;

	if (rec->kind != ARCHIVE_BLOCK ||
	    block_body_check(&rec->header, rec->body, rec->body_len) != ST_OK ||
	    (l->count > 0 && memcmp(rec->header.parent, b[-1].id, sizeof(b->id)) != 0))
		return ST_HASH;
	if ((b->items = alloc_zero((size_t)rec->header.n_items + 1, sizeof(*b->items))) == NULL)
		return ST_NO_MEMORY;
	l->count++;
	block_id(b->id, &rec->header);
	b->view = rec->header.view;
	reader_init(&in, rec->body, rec->body_len);
	while (st == ST_OK && b->count < rec->header.n_items)
		st = read_item(&b->items[b->count++], m, &in);
	return st;
}

/* Certificates and blocks both ascend by view. */
static enum status add_signers(struct listing *l, struct archive_reader *in)
{
	struct archive_record rec;
	struct certificate c;
	uint64_t at = 0, covered = 0;
	enum status st;

	while ((st = archive_read_next(in, &rec)) == ST_OK) {
		if (rec.kind != ARCHIVE_CERTIFICATE ||
		    certificate_decode(&c, rec.bytes, rec.len) != ST_OK || c.type != VOTE_FINALIZE)
			continue;
		while (at + 1 < l->count && l->blocks[at].view < c.view)
			at++;
		l->blocks[at].signers = c.signers;
		while (covered <= at)
			l->blocks[covered++].certified_by = at;
	}
	return st == ST_NOT_FOUND || st == ST_INCOMPLETE ? ST_OK : st;
}

enum status listing_read(struct listing *out, const struct audit *a, FILE *file)
{
	struct archive_reader in = { .offset = 0 };
	struct archive_record rec;
	enum status st;

	*out = (struct listing){ .blocks = alloc_zero(a->blocks, sizeof(*out->blocks)) };
	if (out->blocks == NULL)
		return ST_NO_MEMORY;
	st = archive_read_begin(&in, file);
	while (st == ST_OK && out->count < a->blocks && (st = archive_read_next(&in, &rec)) == ST_OK)
		st = add_block(out, a->manifest, &rec);
	if (st == ST_OK && memcmp(out->blocks[out->count - 1].id, a->head_id, BLOCK_ID_BYTES) != 0)
		st = ST_HASH;
	if (st == ST_OK)
		st = add_signers(out, &in);
	archive_read_end(&in);
	return st;
}

void listing_free(struct listing *l)
{
	for (uint64_t height = 0; height < l->count; height++) {
		for (uint32_t i = 0; i < l->blocks[height].count; i++)
			free(l->blocks[height].items[i].opened);
		free(l->blocks[height].items);
	}
	free(l->blocks);
	*l = (struct listing){ .count = 0 };
}

const char *listing_label(enum tx_type type)
{
	switch (type) {
	case TX_GENESIS:
		return WORDS("Election setup");
	case TX_DKG_COMMIT:
	case TX_DKG_DEAL:
	case TX_DKG_COMPLAIN:
	case TX_DKG_CONFIRM:
	case TX_ADVANCE:
		return WORDS("Step of the key ceremony");
	case TX_ROLL:
		return WORDS("Anonymous voter list");
	case TX_DEVICE:
		return WORDS("Device admitted");
	case TX_OPEN:
		return WORDS("Polls opened");
	case TX_BALLOT:
		return WORDS("Encrypted ballot");
	case TX_TEST:
		return WORDS("Test ballot");
	case TX_CLOSE:
		return WORDS("Polls closed");
	case TX_END:
		return WORDS("End of voting");
	case TX_KIOSK_CLOSING:
		return WORDS("Closing report");
	case TX_SHARE:
		return WORDS("Decryption share");
	case TX_RESULT:
		return WORDS("Result");
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
	case TX_REPORT:
		return WORDS("Reported problem");
	case TX_ROLL_CHANGE:
	case TX_CARD_CHANGE:
		return WORDS("Change to the voter list");
	case TX_EXTEND:
		return WORDS("Voting extended");
	case TX_NOTICE:
		return WORDS("Notice about the ballot");
	case TX_CANCEL:
		return WORDS("Election cancelled");
	case TX_DECISION:
		return WORDS("Decision about the result");
	case TX_MIXERS:
	case TX_MIX:
		return WORDS("Mixing of ballots");
	case TX_STATEMENT:
		return WORDS("Count made in the hall");
	case TX_NEXT_VOTE:
		return WORDS("Next vote");
	}
	return "";
}
