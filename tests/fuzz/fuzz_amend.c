/*
 * fuzz_amend.c: fuzzes the transaction payloads that formats 2 and 9 added. Whatever decodes must
 * encode to the same bytes. The first byte is the transaction's type.
 */
#include "common/ledger/amend.h"
#include "common/ledger/statement.h"
#include "tests/unit/lib/must.h"

#include <string.h>

enum { LANGUAGES = 2 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void put_both(struct writer *w, const struct amend_both *by)   /* the two officials */
{
	amend_official_write(w, by->registrar.is_deputy, by->registrar.sig);
	amend_official_write(w, by->officer.is_deputy, by->officer.sig);
}

static void put_cosigned(struct writer *w, const struct tx_cosigned *by)
{
	uint8_t sig[LIMIT_TRUSTEES][TX_SIG_BYTES];

	for (unsigned int i = 0; i < by->count; i++)
		memcpy(sig[i], by->sig[i], TX_SIG_BYTES);
	tx_cosign_list(w, by->trustee, (const uint8_t (*)[TX_SIG_BYTES])sig, by->count);
}

static bool put_roll(struct writer *w, const struct tx *tx)
{
	struct amend_roll c;

	if (amend_roll_decode(&c, tx) != ST_OK)
		return false;
	amend_roll_body(w, &c);
	put_both(w, &c.by);
	return true;
}

static bool put_card(struct writer *w, const struct tx *tx)
{
	struct amend_card c;

	if (amend_card_decode(&c, tx) != ST_OK)
		return false;
	for (size_t i = 0; i < c.count; i++) {
		c = amend_card_at(&c, i);
		amend_card_body(w, &c);
	}
	put_both(w, &c.by);
	return true;
}

static bool put_extend(struct writer *w, const struct tx *tx)
{
	struct amend_extend e;

	if (amend_extend_decode(&e, tx) != ST_OK)
		return false;
	amend_extend_body(w, &e);
	put_cosigned(w, &e.by);
	return true;
}

static bool put_notice(struct writer *w, const struct tx *tx)
{
	struct amend_notice n;

	if (amend_notice_decode(&n, tx, LANGUAGES) != ST_OK)
		return false;
	amend_notice_body(w, &n);
	amend_official_write(w, n.officer.is_deputy, n.officer.sig);
	put_cosigned(w, &n.by);
	return true;
}

static bool put_cancel(struct writer *w, const struct tx *tx)
{
	struct amend_cancel c;

	if (amend_cancel_decode(&c, tx, LANGUAGES) != ST_OK)
		return false;
	amend_cancel_body(w, &c);
	put_cosigned(w, &c.by);
	return true;
}

static bool put_report(struct writer *w, const struct tx *tx)
{
	struct amend_report r;

	if (amend_report_decode(&r, tx) != ST_OK)
		return false;
	amend_report_body(w, &r);
	writer_bytes(w, r.sig.sig, TX_SIG_BYTES);
	return true;
}

static bool put_statement(struct writer *w, const struct tx *tx)
{
	struct statement_entry entries[LIMIT_UNITS];
	struct statement s;

	if (statement_decode(&s, tx, 9) != ST_OK && statement_decode(&s, tx, 10) != ST_OK)
		return false;
	must(tx->wire_len <= STATEMENT_BYTES_MAX);
	for (size_t i = 0; i < s.count; i++)
		entries[i] = statement_entry_at(&s, i);
	statement_body(w, &s, entries);
	writer_bytes(w, s.sig.sig, TX_SIG_BYTES);
	return true;
}

static bool put_next_vote(struct writer *w, const struct tx *tx)
{
	struct amend_next_vote n;

	const unsigned int format = amend_next_vote_decode(&n, tx, 9) == ST_OK ? 9 : 10;

	if (amend_next_vote_decode(&n, tx, format) != ST_OK)
		return false;
	amend_next_vote_body(w, &n, format);
	amend_official_write(w, n.officer.is_deputy, n.officer.sig);
	put_cosigned(w, &n.by);
	return true;
}

static bool put_closing(struct writer *w, const struct tx *tx)
{
	struct tx_closing c;

	if (tx_closing_decode(&c, tx, 2) != ST_OK)
		return false;
	tx_closing_body(w, c.kiosk, c.kiosk_key, c.cast, c.tested, c.voided, c.root);
	tx_closing_waiting(w, (const uint8_t (*)[TX_HASH_BYTES])c.waiting, c.waiting_len);
	writer_bytes(w, c.sig.sig, TX_SIG_BYTES);
	put_cosigned(w, &c.by);
	return true;
}

static bool put_end(struct writer *w, const struct tx *tx)
{
	uint16_t kiosks[LIMIT_KIOSKS];
	struct tx_end e;

	if (tx_end_decode(&e, tx, 2) != ST_OK)
		return false;
	for (size_t i = 0; i < e.kiosks_len; i++)
		kiosks[i] = tx_end_kiosk(&e, i);
	tx_step_body(w, e.anchor);
	tx_end_kiosks(w, kiosks, e.kiosks_len);
	put_cosigned(w, &e.by);
	return true;
}

static bool put(struct writer *w, const struct tx *tx)
{
	if (tx->type == TX_ROLL_CHANGE)
		return put_roll(w, tx);
	if (tx->type == TX_CARD_CHANGE)
		return put_card(w, tx);
	if (tx->type == TX_EXTEND)
		return put_extend(w, tx);
	if (tx->type == TX_NOTICE || tx->type == TX_DECISION)
		return put_notice(w, tx);
	if (tx->type == TX_CANCEL)
		return put_cancel(w, tx);
	if (tx->type == TX_REPORT)
		return put_report(w, tx);
	if (tx->type == TX_STATEMENT)
		return put_statement(w, tx);
	if (tx->type == TX_NEXT_VOTE)
		return put_next_vote(w, tx);
	if (tx->type == TX_KIOSK_CLOSING)
		return put_closing(w, tx);
	return tx->type == TX_END && put_end(w, tx);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static uint8_t again[LIMIT_TX_BYTES];
	struct writer w;
	struct tx tx;
	size_t len;

	if (tx_decode(&tx, data, size) != ST_OK)
		return 0;
	writer_init(&w, again, sizeof(again));
	tx_begin(&w, tx.type);
	if (!put(&w, &tx))
		return 0;
	must_ok(writer_end(&w, &len));
	must(len == size);
	must(memcmp(again, data, len) == 0);
	return 0;
}
