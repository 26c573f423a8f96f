/*
 * statement.h: the payload of a `statement`, in which one official or trustee gives the register's
 * numbers or a hand count's findings (hall.md §2, §3).
 *
 * Invariant: a decoded statement borrows from its bytes, its entries ascend and are within their
 * limits, and encoding it gives the same bytes.
 */
#ifndef KALPIS_LEDGER_STATEMENT_H
#define KALPIS_LEDGER_STATEMENT_H

#include "common/ledger/report.h"

enum {
	STATEMENTS_MAX = 16, /* by one author */
	/* Of a whole transaction: type, author, number, subject, count, entries and signature. */
	STATEMENT_BYTES_MAX = 1 + PARTY_BYTES + 4 + 10 * LIMIT_UNITS + TX_SIG_BYTES
};

enum statement_subject { STATEMENT_REGISTER = 1, STATEMENT_HAND_COUNT = 2 };

/* The least favourable comes first. */
enum statement_finding {
	FINDING_DIFFER = 1,
	FINDING_TOO_CLOSE = 2,
	FINDING_AGREE_NOT_CERTAIN = 3,
	FINDING_AGREE = 4,
	FINDING_IDENTICAL = 5 /* since format 10 */
};

struct statement_entry {
	uint16_t index;                 /* of a unit, or in a hand count of a contest */
	uint32_t count;                 /* signatures, or papers */
	enum statement_finding finding; /* only in a hand count */
	/* These are 0 before format 10. */
	uint32_t without_card; /* only in the register: members who were present and took no card */
	uint16_t decisions;    /* only in a hand count: how many the compared result had */
};

struct statement {
	unsigned int format;    /* the election's, which determines the entries' fields */
	struct report_party by; /* the officer, the registrar or a trustee */
	uint8_t number;         /* 1 to STATEMENTS_MAX */
	enum statement_subject subject;
	uint16_t count;         /* of entries; at least 1 */
	const uint8_t *entries; /* see statement_entry_at */
	struct tx_signed sig;
};

/* Reads the signed part of a statement, and leaves `sig` unset. */
MUST_USE enum status statement_read(struct reader *r, struct statement *out, unsigned int format);
/* Does not verify the signature. */
MUST_USE enum status statement_decode(struct statement *out, const struct tx *tx,
                                      unsigned int format);
struct statement_entry statement_entry_at(const struct statement *s, size_t index);
/* Writes the bytes to be signed, with s->count entries from `entries`. */
void statement_body(struct writer *w, const struct statement *s,
                    const struct statement_entry *entries);

#endif
