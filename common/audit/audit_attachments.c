/*
 * audit_attachments.c: matches each text and attachment to the report that contains its hash.
 *
 * Invariant: a text or attachment is accepted only for a report that contains its hash.  Whether an
 * attachment is valid evidence is reported separately and never affects the audit's verdict.
 */
#include "common/audit/audit_impl.h"

#include "common/base/reader.h"
#include "common/rules/accuse.h"
#include "common/text/text.h"
#include "crypto/hash.h"

#include <string.h>

/* Checks that records of one kind are in strictly ascending order, and stores next in last. */
static enum status check_order(bool *has, uint8_t last[static 32], const uint8_t next[static 32])
{
	if (*has && memcmp(last, next, 32) >= 0)
		return ST_ORDER;
	*has = true;
	memcpy(last, next, 32);
	return ST_OK;
}

static enum status take_text(struct attachment_order *b, struct audit *a,
                             const struct archive_record *rec)
{
	const uint8_t *id, *random, *text;
	uint8_t hash[HASH256_BYTES];
	struct reader in;
	struct hash h;
	size_t len;
	enum status st;

	reader_init(&in, rec->bytes, rec->len);
	if ((st = reader_view(&in, &id, TX_ID_BYTES)) != ST_OK ||
	    (st = reader_view(&in, &random, 32)) != ST_OK ||
	    (st = reader_vec16(&in, &text, &len, LIMIT_REPORT_TEXT)) != ST_OK ||
	    (st = reader_end(&in)) != ST_OK ||
	    (st = check_order(&b->has_text, b->text, id)) != ST_OK ||
	    (st = text_check((const char *)text, len, LIMIT_REPORT_TEXT)) != ST_OK)
		return st;
	hash256_init(&h);
	hash_update(&h, random, 32);
	hash_update(&h, text, len);
	hash256_final(&h, hash);
	for (size_t i = 0; i < a->reports_len; i++) {
		struct audit_report *r = &a->reports[i];

		if (memcmp(r->tx, id, TX_ID_BYTES) != 0 || memcmp(r->text_hash, hash, sizeof(hash)) != 0)
			continue;
		if (len > 0)
			memcpy(r->text, text, len);
		r->text[len] = '\0';
		return ST_OK;
	}
	return ST_HASH;
}

/* Is the attachment valid evidence against the party that the report names, and does the chain
 * support it (protocol.md 7.15)? */
static bool is_evidence(const struct audit *a, struct audit_report *r, const uint8_t *bytes,
                        size_t len)
{
	const struct election_params *p = election_params(a->election);
	struct accusation found;
	struct evidence e;
	/* accuse_stand checks the evidence against the election's state. */
	bool holds = evidence_decode(&e, bytes, len) == ST_OK &&
	             accuse_check(&found, p, &e) == ST_OK && accuse_stand(&e, a->election) == ST_OK &&
	             r->has_about && party_slot(&found.accused) == party_slot(&r->about);

	if (holds)
		r->kind = found.kind;
	params_unref(p);
	return holds;
}

static enum status take_attachment(struct attachment_order *b, struct audit *a,
                                   const struct archive_record *rec)
{
	uint8_t hash[HASH256_BYTES];
	bool has_report = false;
	enum status st;

	hash256(hash, rec->bytes, rec->len);
	if ((st = check_order(&b->has_attachment, b->attachment, hash)) != ST_OK)
		return st;
	for (size_t i = 0; i < a->reports_len; i++) {
		struct audit_report *r = &a->reports[i];

		if (r->attachment_len != rec->len || rec->len == 0 ||
		    memcmp(r->attachment, hash, sizeof(hash)) != 0)
			continue;
		has_report = true;
		r->has_attachment = true;
		r->is_proven = is_evidence(a, r, rec->bytes, rec->len);
	}
	return has_report ? ST_OK : ST_HASH;
}

enum status attachments_take(struct attachment_order *b, struct audit *a,
                             const struct archive_record *rec)
{
	if (a->manifest == NULL || a->election == NULL ||
	    !tx_is_of_format(TX_REPORT, a->manifest->format))
		return ST_FORMAT;
	return rec->kind == ARCHIVE_REPORT_TEXT ? take_text(b, a, rec) : take_attachment(b, a, rec);
}
