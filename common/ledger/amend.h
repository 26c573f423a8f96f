/*
 * amend.h: the officials' transactions that format 2 added: roll corrections, card changes,
 * extensions of the closing time, notices, cancellation, decisions and reports (protocol.md §7).
 * Format 9 adds the next vote (hall.md §5).
 *
 * Invariant: a decoded struct borrows from the payload, every list is within its limit, and
 * encoding a decoded value gives the same bytes.
 */
#ifndef KALPIS_LEDGER_AMEND_H
#define KALPIS_LEDGER_AMEND_H

#include "common/ledger/report.h"
#include "common/ledger/transaction.h"

enum { AMEND_WHOLE = 0xffff, AMEND_REPORTS = 16, AMEND_ATTACHMENT_BYTES = 1 << 20 };

/* A signature by the registrar or the officer, or by that official's deputy. */
struct amend_official {
	bool is_deputy;
	const uint8_t *sig;
};

/* The signed bytes, with the signatures of both registrar and officer. */
struct amend_both {
	const uint8_t *body;
	size_t body_len;
	struct amend_official registrar;
	struct amend_official officer;
};

struct amend_roll {
	const uint8_t *root;              /* Merkle root of the roll before the change */
	const uint8_t *struck;            /* voters' credentials to remove, concatenated */
	size_t struck_len;                /* in bytes */
	const uint8_t *added;             /* the entries to add, encoded as in roll.h */
	size_t added_len;                 /* in bytes */
	const uint8_t *new_root;
	uint32_t count;                   /* number of entries in the new roll */
	uint64_t weight_sum;              /* total weight of the new roll */
	struct amend_both by;
};

enum { AMEND_CHANGES_MAX = 4096 };   /* in one `card-change` */

/* A `card-change` with one of its changes: the first, until amend_card_at selects another. */
struct amend_card {
	size_t count;                     /* of changes; above 1 only from format 5 on */
	uint32_t place;                   /* the voter's index on the roll */
	const uint8_t *old_key;
	size_t old_len;
	const uint8_t *new_key;
	size_t new_len;
	uint8_t reason;                   /* enum card_reason */
	struct amend_both by;
};

struct amend_extend {
	const uint8_t *anchor;            /* id of the block of the last phase change */
	uint32_t closes;                  /* new closing time, in minutes since 1970 */
	uint32_t members_close;           /* new deadline for members; 0: the field is absent */
	struct tx_cosigned by;
};

/* One text for each language of the manifest, in the manifest's order. */
struct amend_texts {
	const uint8_t *text[LIMIT_LANGUAGES];
	size_t len[LIMIT_LANGUAGES];
	unsigned int count;
};

enum notice_kind {
	NOTICE_CORRECTION = 1,
	NOTICE_WITHDRAWAL = 2,
	NOTICE_CALLED_OFF = 3,
	NOTICE_NAMED = 4                  /* the text names a placeholder candidate */
};
enum decision_kind {
	DECISION_LOT = 1,
	DECISION_DECLINED = 2,
	DECISION_ANNULLED = 3,
	DECISION_OTHER = 4,
	DECISION_RUN_OFF = 5
};

/* The payload of a notice or of a decision, which have the same fields. */
struct amend_notice {
	uint16_t number;
	uint8_t kind;                     /* enum notice_kind or enum decision_kind */
	uint16_t contest;                 /* AMEND_WHOLE: the whole election (decisions only) */
	uint16_t option;                  /* AMEND_WHOLE: the whole contest */
	const uint8_t *run_off;           /* with DECISION_RUN_OFF: its fingerprint, or NULL */
	struct amend_texts texts;
	const uint8_t *body;              /* the bytes that the officer and trustees sign */
	size_t body_len;
	struct amend_official officer;
	struct tx_cosigned by;
};

struct amend_cancel {
	const uint8_t *anchor;            /* id of the block of the last phase change */
	const uint8_t *successor;         /* id of the replacement election; NULL: none */
	struct amend_texts texts;
	struct tx_cosigned by;
};

struct amend_next_vote {
	const uint8_t *anchor;    /* id of the block with `result` or `cancel` */
	const uint8_t *successor; /* the next vote's fingerprint */
	uint8_t statements;       /* since format 10: how many its signers had seen */
	struct amend_official officer;
	struct tx_cosigned by; /* its body is what the officer signs too */
};

struct amend_report {
	struct report_party by;
	bool is_about;                    /* false: the report names no party */
	struct report_party about;
	uint8_t number;                   /* the report's number, below AMEND_REPORTS */
	const uint8_t *text;              /* SHA-256 of 32 random bytes and the text */
	uint32_t attachment_len;
	const uint8_t *attachment;        /* SHA-256 of the attachment; zeros if there is none */
	struct tx_signed sig;
};

/* Each function decodes the payload of one type of transaction, without verifying its signatures.
 * `languages` is the number of languages in the manifest. */
MUST_USE enum status amend_roll_decode(struct amend_roll *out, const struct tx *tx);
MUST_USE enum status amend_card_decode(struct amend_card *out, const struct tx *tx);
MUST_USE enum status amend_extend_decode(struct amend_extend *out, const struct tx *tx);
MUST_USE enum status amend_notice_decode(struct amend_notice *out, const struct tx *tx,
                                      unsigned int languages);
MUST_USE enum status amend_cancel_decode(struct amend_cancel *out, const struct tx *tx,
                                      unsigned int languages);
MUST_USE enum status amend_next_vote_decode(struct amend_next_vote *out, const struct tx *tx,
                                            unsigned int format);
MUST_USE enum status amend_report_decode(struct amend_report *out, const struct tx *tx);

/* Returns a decoded `card-change` with its change number `index`, which is below c->count. */
struct amend_card amend_card_at(const struct amend_card *c, size_t index);

/* The *_body functions write the bytes to be signed.  The caller then appends the signatures, as in
 * transaction.h. */
void amend_roll_body(struct writer *w, const struct amend_roll *c);
void amend_card_body(struct writer *w, const struct amend_card *c);   /* once for each change */
void amend_extend_body(struct writer *w, const struct amend_extend *x);
void amend_notice_body(struct writer *w, const struct amend_notice *n);
void amend_cancel_body(struct writer *w, const struct amend_cancel *c);
void amend_next_vote_body(struct writer *w, const struct amend_next_vote *n, unsigned int format);
void amend_report_body(struct writer *w, const struct amend_report *r);
void amend_official_write(struct writer *w, bool is_deputy, const uint8_t sig[static 64]);

#endif
