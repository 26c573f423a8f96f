/*
 * report_words.c: encodes the file with a report's text and attachment, of which the chain holds
 * only the hashes, and merges such files into an archive.
 */
#include "common/office/report_words.h"

#include "common/base/alloc.h"
#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/ledger/archive.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

static const char MAGIC[16] NONSTRING = "kalpis-reported\n";

void report_words_hash(uint8_t out[static 32], const struct report_words *w)
{
	struct hash h;

	hash256_init(&h);
	hash_update(&h, w->random, sizeof(w->random));
	hash_update(&h, w->text, strlen(w->text));
	hash256_final(&h, out);
}

enum status report_words_encode(const struct report_words *w, uint8_t *out, size_t cap, size_t *len)
{
	struct writer to;

	writer_init(&to, out, cap);
	writer_bytes(&to, MAGIC, sizeof(MAGIC));
	writer_bytes(&to, w->election_id, sizeof(w->election_id));
	writer_bytes(&to, w->report, sizeof(w->report));
	writer_bytes(&to, w->random, sizeof(w->random));
	writer_vec16(&to, w->text, strlen(w->text));
	writer_vec32(&to, w->attachment, w->attachment_len);
	return writer_end(&to, len);
}

enum status report_words_decode(struct report_words *out, const void *bytes, size_t len)
{
	const uint8_t *text;
	size_t text_len;
	struct reader r;
	enum status st;

	*out = (struct report_words){ .attachment = NULL };
	reader_init(&r, bytes, len);
	if ((st = reader_magic(&r, MAGIC, sizeof(MAGIC))) != ST_OK ||
	    (st = reader_bytes(&r, out->election_id, sizeof(out->election_id))) != ST_OK ||
	    (st = reader_bytes(&r, out->report, sizeof(out->report))) != ST_OK ||
	    (st = reader_bytes(&r, out->random, sizeof(out->random))) != ST_OK ||
	    (st = reader_vec16(&r, &text, &text_len, LIMIT_REPORT_TEXT)) != ST_OK ||
	    (st = reader_vec32(&r, &out->attachment, &out->attachment_len,
	                       AMEND_ATTACHMENT_BYTES)) != ST_OK ||
	    (st = reader_end(&r)) != ST_OK ||
	    (st = text_check((const char *)text, text_len, LIMIT_REPORT_TEXT)) != ST_OK)
		return st;
	if (text_len == 0)
		return ST_FORMAT;
	memcpy(out->text, text, text_len);
	return ST_OK;
}

/* --- merging into an archive ------------------------------------------------------------------ */

/* The state of a merge.  An archive has texts sorted by report id, then attachments by hash. */
struct attaching {
	struct archive_writer out;
	struct report_words *reports;        /* sorted by report id */
	size_t count;
	bool *is_matched;                    /* per file: its hashes match a report on the chain */
	struct attachment {
		uint8_t hash[32];
		size_t words_file;
	} *attachments;                      /* sorted by hash */
	size_t attachments_len;
	size_t text_at, attachment_at;       /* indices of the next text and attachment to write */
};

static int compare_reports(const void *a, const void *b)
{
	return memcmp(((const struct report_words *)a)->report,
	              ((const struct report_words *)b)->report, TX_ID_BYTES);
}

static int compare_attachments(const void *a, const void *b)
{
	return memcmp(((const struct attachment *)a)->hash, ((const struct attachment *)b)->hash, 32);
}

static enum status prepare(struct attaching *at, struct report_words *reports, size_t count)
{
	*at = (struct attaching){ .reports = reports, .count = count };
	at->is_matched = alloc_zero(count + 1, sizeof(*at->is_matched));
	at->attachments = alloc_zero(count + 1, sizeof(*at->attachments));
	if (at->is_matched == NULL || at->attachments == NULL)
		return ST_NO_MEMORY;
	qsort(reports, count, sizeof(*reports), compare_reports);
	for (size_t i = 0; i < count; i++) {
		struct attachment *a = &at->attachments[at->attachments_len];

		if (reports[i].attachment_len == 0)
			continue;
		hash256(a->hash, reports[i].attachment, reports[i].attachment_len);
		a->words_file = i;
		at->attachments_len++;
	}
	qsort(at->attachments, at->attachments_len, sizeof(*at->attachments), compare_attachments);
	return ST_OK;
}

/* Do the report's hashes match this text and attachment? */
static bool matches(const struct amend_report *r, const struct report_words *w)
{
	uint8_t text[32], attachment[32] = { 0 };

	report_words_hash(text, w);
	if (w->attachment_len > 0)
		hash256(attachment, w->attachment, w->attachment_len);
	return mem_is_equal(r->text, text, sizeof(text)) && r->attachment_len == w->attachment_len &&
	       mem_is_equal(r->attachment, attachment, sizeof(attachment));
}

static void scan_block(struct attaching *at, const struct archive_record *block)
{
	const uint8_t *item;
	struct reader r;
	size_t len;

	reader_init(&r, block->body, block->body_len);
	while (block_item_next(&r, &item, &len) == ST_OK) {
		struct amend_report report;
		uint8_t id[TX_ID_BYTES];
		struct tx tx;

		if (len == 0 || item[0] != TX_REPORT || tx_decode(&tx, item, len) != ST_OK ||
		    amend_report_decode(&report, &tx) != ST_OK)
			continue;
		tx_plain_id(id, &tx);
		for (size_t i = 0; i < at->count; i++) {   /* a file may be given twice */
			const struct report_words *w = &at->reports[i];

			if (memcmp(w->report, id, sizeof(id)) == 0 && matches(&report, w) &&
			    mem_is_equal(block->header.election_id, w->election_id, 32))
				at->is_matched[i] = true;
		}
	}
}

/* Writes the new texts whose report id is below `before`, or all remaining ones if it is NULL.
 * Duplicates are skipped. */
static void put_texts(struct attaching *at, const uint8_t *before)
{
	for (; at->text_at < at->count; at->text_at++) {
		const struct report_words *w = &at->reports[at->text_at];
		int order = before == NULL ? -1 : memcmp(w->report, before, TX_ID_BYTES);

		if (order > 0)
			return;
		if (order < 0 && (at->text_at == 0 || compare_reports(w, w - 1) != 0))
			archive_write_text(&at->out, w->report, w->random, w->text);
	}
}

static void put_attachments(struct attaching *at, const uint8_t *before)
{
	for (; at->attachment_at < at->attachments_len; at->attachment_at++) {
		const struct attachment *a = &at->attachments[at->attachment_at];
		const struct report_words *w = &at->reports[a->words_file];
		int order = before == NULL ? -1 : memcmp(a->hash, before, sizeof(a->hash));

		if (order > 0)
			return;
		if (order < 0 && (at->attachment_at == 0 || compare_attachments(a, a - 1) != 0))
			archive_write_attachment(&at->out, w->attachment, w->attachment_len);
	}
}

/* Copies one record of the old archive, after the new records that must precede it. */
static enum status copy(struct attaching *at, const struct archive_record *r)
{
	uint8_t hash[32];

	if (r->kind == ARCHIVE_BLOCK)
		scan_block(at, r);
	if (r->kind == ARCHIVE_REPORT_TEXT) {
		if (r->len < TX_ID_BYTES)
			return ST_FORMAT;
		put_texts(at, r->bytes);
	} else if (r->kind == ARCHIVE_ATTACHMENT) {
		put_texts(at, NULL);
		hash256(hash, r->bytes, r->len);
		put_attachments(at, hash);
	}
	archive_write_record(&at->out, r);
	return at->out.st;
}

enum status report_attach(FILE *in, FILE *out, struct report_words *reports, size_t count,
                          size_t *bad)
{
	struct archive_reader reader = { .buf = NULL };
	struct archive_record record;
	struct attaching at;
	enum status st = prepare(&at, reports, count);

	if (st != ST_OK || (st = archive_read_begin(&reader, in)) != ST_OK)
		goto out;
	archive_write_begin(&at.out, out);
	while ((st = archive_read_next(&reader, &record)) == ST_OK)
		if ((st = copy(&at, &record)) != ST_OK)
			goto out;
	if (st != ST_NOT_FOUND)   /* the regular end of the archive */
		goto out;
	put_texts(&at, NULL);
	put_attachments(&at, NULL);
	st = archive_write_end(&at.out);
	for (*bad = 0; st == ST_OK && *bad < count; (*bad)++)
		if (!at.is_matched[*bad]) {
			st = ST_NOT_FOUND;
			break;
		}
out:
	archive_read_end(&reader);
	free(at.is_matched);
	free(at.attachments);
	return st;
}
