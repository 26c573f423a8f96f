/*
 * statement.c: decodes and encodes a `statement` (hall.md 2.1).
 */
#include "common/ledger/statement.h"

#include "common/ledger/transaction_impl.h"

#include <assert.h>

static size_t entry_len(const struct statement *s)
{
	const size_t common = sizeof(uint16_t) + sizeof(uint32_t);

	if (s->subject == STATEMENT_HAND_COUNT)
		return common + sizeof(uint8_t) + (s->format >= 10 ? sizeof(uint16_t) : 0);
	return common + (s->format >= 10 ? sizeof(uint32_t) : 0);
}

static uint32_t big_endian(const uint8_t *p, size_t len)
{
	uint32_t n = 0;

	for (size_t i = 0; i < len; i++)
		n = n << 8 | p[i];
	return n;
}

struct statement_entry statement_entry_at(const struct statement *s, size_t index)
{
	const size_t len = entry_len(s);
	const uint8_t *p = s->entries + index * len;
	struct statement_entry entry;

	assert(index < s->count);
	entry = (struct statement_entry){ .index = (uint16_t)big_endian(p, 2),
		                              .count = big_endian(p + 2, 4) };
	if (s->subject == STATEMENT_REGISTER) {
		entry.without_card = big_endian(p + 6, len - 6);
	} else {
		entry.finding = (enum statement_finding)p[6];
		entry.decisions = (uint16_t)big_endian(p + 7, len - 7);
	}
	return entry;
}

/* hall.md 3.3 */
static enum status check_entries(const struct statement *s)
{
	const enum statement_finding last = s->format >= 10 ? FINDING_IDENTICAL : FINDING_AGREE;

	for (size_t i = 0; i < s->count; i++) {
		const struct statement_entry entry = statement_entry_at(s, i);

		if (i > 0 && entry.index <= statement_entry_at(s, i - 1).index)
			return ST_ORDER;
		if (entry.count > LIMIT_VOTERS || entry.without_card > LIMIT_VOTERS)
			return ST_LIMIT;
		if (s->subject == STATEMENT_HAND_COUNT &&
		    (entry.finding < FINDING_DIFFER || entry.finding > last))
			return ST_FORMAT;
	}
	return ST_OK;
}

enum status statement_read(struct reader *r, struct statement *out, unsigned int format)
{
	struct statement s = { .format = format };
	uint8_t subject;
	enum status st;

	if ((st = party_read(r, &s.by)) != ST_OK || (st = reader_u8(r, &s.number)) != ST_OK ||
	    (st = reader_u8(r, &subject)) != ST_OK || (st = reader_u16(r, &s.count)) != ST_OK)
		return st;
	if (s.by.role == PARTY_NODE || s.by.role == PARTY_KIOSK)
		return ST_ROLE;
	if (s.number == 0 || s.count == 0 ||
	    (subject != STATEMENT_REGISTER && subject != STATEMENT_HAND_COUNT))
		return ST_FORMAT;
	if (s.number > STATEMENTS_MAX || s.count > LIMIT_UNITS)
		return ST_LIMIT;
	s.subject = (enum statement_subject)subject;
	if ((st = reader_view(r, &s.entries, s.count * entry_len(&s))) != ST_OK ||
	    (st = check_entries(&s)) != ST_OK)
		return st;
	*out = s;
	return ST_OK;
}

enum status statement_decode(struct statement *out, const struct tx *tx, unsigned int format)
{
	struct reader r = tx_payload(tx);
	struct statement s;
	enum status st;

	if ((st = statement_read(&r, &s, format)) == ST_OK &&
	    (st = tx_read_signed(&r, &s.sig)) == ST_OK)
		*out = s;
	return st;
}

void statement_body(struct writer *w, const struct statement *s,
                    const struct statement_entry *entries)
{
	party_write(w, &s->by);
	writer_u8(w, s->number);
	writer_u8(w, (uint8_t)s->subject);
	writer_u16(w, s->count);
	for (size_t i = 0; i < s->count; i++) {
		writer_u16(w, entries[i].index);
		writer_u32(w, entries[i].count);
		if (s->subject == STATEMENT_HAND_COUNT)
			writer_u8(w, (uint8_t)entries[i].finding);
		if (s->format >= 10 && s->subject == STATEMENT_HAND_COUNT)
			writer_u16(w, entries[i].decisions);
		else if (s->format >= 10)
			writer_u32(w, entries[i].without_card);
	}
}
