/*
 * amend.c: decodes and encodes the payloads that amend.h declares.
 */
#include "common/ledger/amend.h"

#include "common/ledger/transaction_impl.h"
#include "crypto/mem.h"

#include <assert.h>
#include <string.h>

/* The size of a signer's byte plus signature, and of the registrar's and officer's together. */
enum { SIGNER_BYTES = 1 + TX_SIG_BYTES, BOTH_BYTES = 2 * SIGNER_BYTES };

/* --- signatures ------------------------------------------------------------------------------ */

static enum status read_official(struct reader *r, struct amend_official *out)
{
	uint8_t deputy;
	enum status st = reader_u8(r, &deputy);

	if (st != ST_OK)
		return st;
	if (deputy > 1)
		return ST_FORMAT;
	out->is_deputy = deputy == 1;
	return reader_view(r, &out->sig, TX_SIG_BYTES);
}

void amend_official_write(struct writer *w, bool is_deputy, const uint8_t sig[static 64])
{
	writer_u8(w, is_deputy ? 1 : 0);
	writer_bytes(w, sig, TX_SIG_BYTES);
}

static enum status read_both(struct reader *r, struct amend_both *out)
{
	enum status st;

	out->body = r->buf;
	out->body_len = r->pos;
	if ((st = read_official(r, &out->registrar)) != ST_OK ||
	    (st = read_official(r, &out->officer)) != ST_OK)
		return st;
	return reader_end(r);
}

/* --- the roll -------------------------------------------------------------------------------- */

enum status amend_roll_decode(struct amend_roll *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_view(&r, &out->root, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_vec32(&r, &out->struck, &out->struck_len, LIMIT_TX_BYTES)) != ST_OK ||
	    (st = reader_vec32(&r, &out->added, &out->added_len, LIMIT_TX_BYTES)) != ST_OK ||
	    (st = reader_view(&r, &out->new_root, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_u32(&r, &out->count)) != ST_OK ||
	    (st = reader_u64(&r, &out->weight_sum)) != ST_OK)
		return st;
	return read_both(&r, &out->by);
}

void amend_roll_body(struct writer *w, const struct amend_roll *c)
{
	writer_bytes(w, c->root, TX_HASH_BYTES);
	writer_vec32(w, c->struck, c->struck_len);
	writer_vec32(w, c->added, c->added_len);
	writer_bytes(w, c->new_root, TX_HASH_BYTES);
	writer_u32(w, c->count);
	writer_u64(w, c->weight_sum);
}

static enum status read_change(struct reader *r, struct amend_card *out)
{
	enum status st;

	if ((st = reader_u32(r, &out->place)) != ST_OK ||
	    (st = reader_vec16(r, &out->old_key, &out->old_len, 256)) != ST_OK ||
	    (st = reader_vec16(r, &out->new_key, &out->new_len, 256)) != ST_OK)
		return st;
	return reader_u8(r, &out->reason);
}

/* protocol.md 7.24. */
enum status amend_card_decode(struct amend_card *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	struct amend_card next;
	enum status st = read_change(&r, out);

	if (st != ST_OK)
		return st;
	out->count = 1;
	for (uint32_t last = out->place; reader_left(&r) > BOTH_BYTES; last = next.place) {
		if (read_change(&r, &next) != ST_OK || next.old_len != out->old_len ||
		    next.new_len != out->new_len || next.reason != out->reason)
			return ST_FORMAT;
		if (next.place <= last)
			return ST_ORDER;
		if (++out->count > AMEND_CHANGES_MAX)
			return ST_LIMIT;
	}
	return read_both(&r, &out->by);
}

struct amend_card amend_card_at(const struct amend_card *c, size_t index)
{
	const size_t len = c->by.body_len / c->count;   /* all changes have the same length */
	struct amend_card out = *c;
	struct reader r;
	enum status st;

	assert(index < c->count);
	reader_init(&r, c->by.body + index * len, len);
	st = read_change(&r, &out);
	assert(st == ST_OK);
	return out;
}

void amend_card_body(struct writer *w, const struct amend_card *c)
{
	writer_u32(w, c->place);
	writer_vec16(w, c->old_key, c->old_len);
	writer_vec16(w, c->new_key, c->new_len);
	writer_u8(w, c->reason);
}

/* --- closing time ---------------------------------------------------------------------------- */

enum status amend_extend_decode(struct amend_extend *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_u32(&r, &out->closes)) != ST_OK)
		return st;
	/* Without the members' deadline, only a count and whole signatures follow. */
	out->members_close = 0;
	if (reader_left(&r) % SIGNER_BYTES == sizeof(out->members_close) + 1 &&
	    (reader_u32(&r, &out->members_close) != ST_OK || out->members_close == 0))
		return ST_FORMAT;
	return tx_read_cosigned(&r, &out->by);
}

void amend_extend_body(struct writer *w, const struct amend_extend *x)
{
	writer_bytes(w, x->anchor, TX_HASH_BYTES);
	writer_u32(w, x->closes);
	if (x->members_close != 0)
		writer_u32(w, x->members_close);
}

/* --- notices, decisions, cancellation -------------------------------------------------------- */

static enum status read_texts(struct reader *r, struct amend_texts *out, unsigned int languages)
{
	enum status st;

	assert(languages <= LIMIT_LANGUAGES);
	out->count = languages;
	for (unsigned int i = 0; i < languages; i++) {
		if ((st = reader_vec16(r, &out->text[i], &out->len[i], LIMIT_REPORT_TEXT)) != ST_OK)
			return st;
		if (out->len[i] == 0)
			return ST_FORMAT;
	}
	return ST_OK;
}

static void write_texts(struct writer *w, const struct amend_texts *t)
{
	for (unsigned int i = 0; i < t->count; i++)
		writer_vec16(w, t->text[i], t->len[i]);
}

/* Another election's optional fingerprint follows a flag. */
static enum status read_fingerprint(struct reader *r, const uint8_t **out)
{
	uint8_t is_there;
	const enum status st = reader_u8(r, &is_there);

	*out = NULL;
	if (st != ST_OK || is_there == 0)
		return st;
	return is_there == 1 ? reader_view(r, out, TX_HASH_BYTES) : ST_FORMAT;
}

static void write_fingerprint(struct writer *w, const uint8_t *fingerprint)
{
	writer_u8(w, fingerprint != NULL);
	if (fingerprint != NULL)
		writer_bytes(w, fingerprint, TX_HASH_BYTES);
}

enum status amend_notice_decode(struct amend_notice *out, const struct tx *tx,
                                unsigned int languages)
{
	struct reader r = tx_payload(tx);
	enum status st;

	out->run_off = NULL;
	if ((st = reader_u16(&r, &out->number)) != ST_OK || (st = reader_u8(&r, &out->kind)) != ST_OK ||
	    (st = reader_u16(&r, &out->contest)) != ST_OK ||
	    (st = reader_u16(&r, &out->option)) != ST_OK ||
	    (out->kind == DECISION_RUN_OFF && (st = read_fingerprint(&r, &out->run_off)) != ST_OK) ||
	    (st = read_texts(&r, &out->texts, languages)) != ST_OK)
		return st;
	out->body = r.buf;
	out->body_len = r.pos;
	if ((st = read_official(&r, &out->officer)) != ST_OK ||
	    (st = tx_read_cosigned(&r, &out->by)) != ST_OK)
		return st;
	out->by.body = out->body;
	out->by.body_len = out->body_len;
	return ST_OK;
}

void amend_notice_body(struct writer *w, const struct amend_notice *n)
{
	writer_u16(w, n->number);
	writer_u8(w, n->kind);
	writer_u16(w, n->contest);
	writer_u16(w, n->option);
	if (n->kind == DECISION_RUN_OFF)
		write_fingerprint(w, n->run_off);
	write_texts(w, &n->texts);
}

enum status amend_cancel_decode(struct amend_cancel *out, const struct tx *tx,
                                unsigned int languages)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK ||
	    (st = read_fingerprint(&r, &out->successor)) != ST_OK ||
	    (st = read_texts(&r, &out->texts, languages)) != ST_OK)
		return st;
	return tx_read_cosigned(&r, &out->by);
}

void amend_cancel_body(struct writer *w, const struct amend_cancel *c)
{
	writer_bytes(w, c->anchor, TX_HASH_BYTES);
	write_fingerprint(w, c->successor);
	write_texts(w, &c->texts);
}

/* --- the next vote --------------------------------------------------------------------------- */

enum status amend_next_vote_decode(struct amend_next_vote *out, const struct tx *tx,
                                   unsigned int format)
{
	struct reader r = tx_payload(tx);
	enum status st;

	out->statements = 0;
	if ((st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_view(&r, &out->successor, TX_HASH_BYTES)) != ST_OK ||
	    (format >= 10 && (st = reader_u8(&r, &out->statements)) != ST_OK) ||
	    (st = read_official(&r, &out->officer)) != ST_OK ||
	    (st = tx_read_cosigned(&r, &out->by)) != ST_OK)
		return st;
	out->by.body_len -= SIGNER_BYTES;
	return ST_OK;
}

void amend_next_vote_body(struct writer *w, const struct amend_next_vote *n, unsigned int format)
{
	writer_bytes(w, n->anchor, TX_HASH_BYTES);
	writer_bytes(w, n->successor, TX_HASH_BYTES);
	if (format >= 10)
		writer_u8(w, n->statements);
}

/* --- reports --------------------------------------------------------------------------------- */

static const uint8_t NOBODY[PARTY_BYTES] = { PARTY_TRUSTEE, 0, 0 };

enum status amend_report_decode(struct amend_report *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	const uint8_t *skipped;
	enum status st;

	if (reader_left(&r) < 2 * (size_t)PARTY_BYTES)
		return ST_FORMAT;
	out->is_about = memcmp(r.buf + PARTY_BYTES, NOBODY, PARTY_BYTES) != 0;
	if ((st = party_read(&r, &out->by)) != ST_OK ||
	    (st = out->is_about ? party_read(&r, &out->about)
	                         : reader_view(&r, &skipped, PARTY_BYTES)) != ST_OK ||
	    (st = reader_u8(&r, &out->number)) != ST_OK ||
	    (st = reader_view(&r, &out->text, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_u32(&r, &out->attachment_len)) != ST_OK ||
	    (st = reader_view(&r, &out->attachment, TX_HASH_BYTES)) != ST_OK)
		return st;
	if (out->number >= AMEND_REPORTS || out->attachment_len > AMEND_ATTACHMENT_BYTES)
		return ST_LIMIT;
	if ((out->attachment_len == 0) != mem_is_zero(out->attachment, TX_HASH_BYTES))
		return ST_FORMAT;
	return tx_read_signed(&r, &out->sig);
}

void amend_report_body(struct writer *w, const struct amend_report *r)
{
	party_write(w, &r->by);
	if (r->is_about)
		party_write(w, &r->about);
	else
		writer_bytes(w, NOBODY, PARTY_BYTES);
	writer_u8(w, r->number);
	writer_bytes(w, r->text, TX_HASH_BYTES);
	writer_u32(w, r->attachment_len);
	writer_bytes(w, r->attachment, TX_HASH_BYTES);
}
