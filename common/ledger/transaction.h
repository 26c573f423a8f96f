/*
 * transaction.h: what the chain carries (formats.md, "transactions").
 *
 * A transaction on the wire is one type byte and a payload.  This file knows the bytes of every
 * payload but the two that hold a ballot (ballot/ballot.h) and the three that report somebody
 * (report.h); it checks no signature and no rule: that is rules/check.h and rules/election.h.
 *
 * Invariant: a decoded struct borrows from the payload, every list is within its limit, and
 * encoding what was decoded gives the same bytes.
 */
#ifndef KALPIS_LEDGER_TRANSACTION_H
#define KALPIS_LEDGER_TRANSACTION_H

#include "common/base/limits.h"
#include "common/base/writer.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	TX_ID_BYTES = 32,
	TX_HASH_BYTES = 32,
	TX_SIG_BYTES = 64,        /* Ed25519 */
	TX_KEY_BYTES = 32,        /* Ed25519 or CURVE public key */
	TX_LEAF_BYTES = 37,       /* type, id, length: a leaf of the log */
	TX_LABEL_BYTES = 64,      /* a kiosk's label */
	TX_KEY_PROOF_BYTES = 1536 /* the longest key proof of a confirm, and signatures behind it */
};

enum tx_type {
	TX_GENESIS = 1,
	TX_DKG_COMMIT = 2,
	TX_DKG_DEAL = 3,
	TX_DKG_COMPLAIN = 4,
	TX_DKG_CONFIRM = 5,
	TX_ADVANCE = 6,
	TX_ROLL = 7,
	TX_DEVICE = 8,
	TX_OPEN = 9,
	TX_BALLOT = 10,
	TX_TEST = 11,
	TX_CLOSE = 12,
	TX_END = 13,
	TX_KIOSK_CLOSING = 14,
	TX_SHARE = 15,
	TX_RESULT = 16,
	TX_EVIDENCE = 17, /* these three: report.h */
	TX_COMPLAINT = 18,
	TX_INCIDENT = 19,
	TX_ROLL_CHANGE = 20, /* these: format 2 (formats.md 3); their payloads: amend.h */
	TX_CARD_CHANGE = 21,
	TX_EXTEND = 22,
	TX_NOTICE = 23,
	TX_CANCEL = 24,
	TX_REPORT = 25,
	TX_DECISION = 26,
	TX_MIXERS = 27, /* these two: only where a contest is mixed (protocol.md 1.4) */
	TX_MIX = 28,
	TX_STATEMENT = 29, /* these two: only in a hall (hall.md 2.1); statement.h, amend.h */
	TX_NEXT_VOTE = 30
};

/* Stands in for the format of an election that has a mixed contest; no format has this number. */
enum { TX_FORMAT_MIXED = 1000 };
/* A bit that is added to either in an election with the key "hall". */
enum { TX_FORMAT_HALL = 1 << 12 };

/* What may be false on one chain and true on another is signed for one of them. */
enum tx_context {
	TX_OF_ELECTION = 0,       /* nothing else */
	TX_OF_DEALS,              /* the deals that it complains about */
	TX_OF_END                 /* the block that ended the election */
};

/* One transaction as it travels.  Borrowed. */
struct tx {
	enum tx_type type;
	const uint8_t *payload;
	size_t payload_len;
	const uint8_t *wire;      /* type byte and payload together */
	size_t wire_len;
};

/* Open the envelope.  ST_FORMAT for an unknown type, ST_LIMIT beyond LIMIT_TX_BYTES. */
MUST_USE enum status tx_decode(struct tx *out, const uint8_t *wire, size_t wire_len);

/* What is asked of a type; one table in transaction.c answers.  Types are numbered without gaps. */
bool tx_is_known(unsigned int type);
/* Does this format of elections have it (formats.md 3)? */
bool tx_is_of_format(enum tx_type type, unsigned int format);
/* Static, for people: "ballot", "dkg-deal". */
const char *tx_type_name(enum tx_type type);
/* The purpose under which the signature(s) of this type are made: its name, "ballot" excepted. */
const char *tx_purpose(enum tx_type type);
/* What its signature names besides the election (protocol.md §5.1). */
enum tx_context tx_context(enum tx_type type);
/* open, close, end, advance, result, cancel: alone in their block. */
bool tx_is_phase_change(enum tx_type type);
/* ballot, test: by their trackers, behind all others of a block. */
bool tx_has_tracker(enum tx_type type);
/* Must it have a block for itself?  Every phase change, and a card-change. */
bool tx_is_alone(enum tx_type type);
/* Is it signed without the joint key (protocol.md 5.1), even where there is one? */
bool tx_is_keyless(enum tx_type type, unsigned int format);
/* evidence, complaint, incident; report. */
bool tx_is_report(enum tx_type type);
/* dkg-commit, dkg-deal, dkg-complain, advance: the transcript of the ceremony has their ids. */
bool tx_is_step(enum tx_type type);

/* id = H("tx", type, payload).  Not for ballots, whose id leads from the tracker (ballot.h). */
void tx_plain_id(uint8_t id[static TX_ID_BYTES], const struct tx *tx);
/* A ballot's id = H("tx", type, tracker, SHA-256(witness)). */
void tx_ballot_id(uint8_t id[static TX_ID_BYTES], const uint8_t tracker[static TX_HASH_BYTES],
                  const uint8_t *witness, size_t witness_len);
/* The leaf of the log: type u8, id, wire length u32. */
void tx_leaf(uint8_t leaf[static TX_LEAF_BYTES], enum tx_type type,
             const uint8_t id[static TX_ID_BYTES], size_t wire_len);

/* What a signature covers (body) and the signature behind it, both borrowed. */
struct tx_signed {
	const uint8_t *body;
	size_t body_len;
	const uint8_t *sig;
};

/* Signatures of several trustees over one body, ascending, no repeats. */
struct tx_cosigned {
	const uint8_t *body;
	size_t body_len;
	unsigned int count;
	uint8_t trustee[LIMIT_TRUSTEES];   /* 1..n */
	const uint8_t *sig[LIMIT_TRUSTEES];
};

/* dkg-commit, dkg-deal, dkg-complain and share: a trustee's message of known inner form. */
struct tx_trustee_message {
	uint8_t trustee;                  /* 1..n */
	const uint8_t *message;
	size_t message_len;
	struct tx_signed sig;
};

struct tx_confirm {
	uint8_t trustee;
	const uint8_t *step_block;        /* id of the block that ended the complaints */
	const uint8_t *hash;              /* of transcript and keys */
	const uint8_t *key_proof;         /* Belenios's, where the manifest asks for it */
	size_t key_proof_len;
	struct tx_signed sig;
};

struct tx_advance {
	uint8_t step;                     /* the step that ends: enum election_phase */
	const uint8_t *anchor;            /* id of the block of the previous change or advance */
	struct tx_cosigned by;
};

struct tx_roll {
	uint16_t index;
	uint16_t total;
	const uint8_t *entries;           /* as roll.h encodes them */
	size_t entries_len;
	const uint8_t *root;              /* of the whole roll, of which this is a chunk; 32 bytes */
	struct tx_signed sig;
};

struct tx_device {
	uint16_t kiosk;                   /* its number */
	const uint8_t *sign_key;          /* Ed25519 */
	const uint8_t *curve_key;
	const uint8_t *label;             /* printable UTF-8, not terminated */
	size_t label_len;
	struct tx_signed sig;
};

struct tx_open {
	const uint8_t *anchor;
	const uint8_t *roll_root;
	uint32_t roll_count;
	uint64_t weight_sum;
	const uint8_t *y;                 /* encoded joint key */
	size_t y_len;
	struct tx_cosigned by;
};

/* close and end fix nothing but the anchor. */
struct tx_step {
	const uint8_t *anchor;
	struct tx_cosigned by;
};

struct tx_closing {
	uint16_t kiosk;
	const uint8_t *kiosk_key;         /* its Ed25519 key: a check needs no moving state */
	uint32_t cast;
	uint32_t tested;
	uint32_t voided;
	const uint8_t *root;              /* of the sorted (tracker, status) list */
	const uint8_t *waiting;           /* format 2: trackers without a receipt, ascending */
	size_t waiting_len;               /* of them */
	struct tx_signed sig;
	struct tx_cosigned by;            /* format 2: trustees, over the same bytes; count may be 0 */
};

/* `end` of format 2: the kiosks that still owe something. */
struct tx_end {
	const uint8_t *anchor;
	const uint8_t *kiosks;            /* kiosks_len big-endian u16, ascending */
	size_t kiosks_len;
	struct tx_cosigned by;
};

struct tx_result {
	const uint8_t *anchor;            /* id of the block that held `end` */
	uint64_t end_height;
	uint32_t counts_len;
	const uint8_t *counts;            /* counts_len big-endian u64 */
	struct tx_cosigned by;            /* format 2: nobody signs */
};

/* Who mixes from now on, from the ballots again. */
struct tx_mixers {
	const uint8_t *end;               /* id of the block that held `end` */
	uint8_t turn;
	uint16_t members;                 /* from format 4 on: bit i - 1 is trustee i; else 0 */
	struct tx_cosigned by;
};

/* A layer of mixing of one list. */
struct tx_mix {
	uint8_t turn;
	uint8_t layer;
	uint16_t contest;
	uint16_t list;
	const uint8_t *message;           /* as crypto/mix/mix.h has it */
	size_t message_len;
	struct tx_signed sig;
};

MUST_USE enum status tx_trustee_message_decode(struct tx_trustee_message *out, const struct tx *tx);
MUST_USE enum status tx_confirm_decode(struct tx_confirm *out, const struct tx *tx);
MUST_USE enum status tx_advance_decode(struct tx_advance *out, const struct tx *tx);
MUST_USE enum status tx_roll_decode(struct tx_roll *out, const struct tx *tx);
MUST_USE enum status tx_device_decode(struct tx_device *out, const struct tx *tx);
MUST_USE enum status tx_open_decode(struct tx_open *out, const struct tx *tx);
MUST_USE enum status tx_step_decode(struct tx_step *out, const struct tx *tx);
/* These three have other bytes in format 1. */
MUST_USE enum status tx_closing_decode(struct tx_closing *out, const struct tx *tx,
                                       unsigned int format);
MUST_USE enum status tx_end_decode(struct tx_end *out, const struct tx *tx, unsigned int format);
MUST_USE enum status tx_result_decode(struct tx_result *out, const struct tx *tx,
                                      unsigned int format);
MUST_USE enum status tx_mixers_decode(struct tx_mixers *out, const struct tx *tx);
/* The form of `mixers` from format 4 on, which names the members. */
MUST_USE enum status tx_named_mixers_decode(struct tx_mixers *out, const struct tx *tx);
MUST_USE enum status tx_mix_decode(struct tx_mix *out, const struct tx *tx);
uint16_t tx_end_kiosk(const struct tx_end *e, size_t index);
uint64_t tx_result_count(const struct tx_result *r, uint32_t index);

/*
 * Writing: tx_begin writes the type byte; a *_body call writes what is signed; the caller signs
 * the bytes from body_start on and appends the signature or, for cosigned ones, the list.
 */
void tx_begin(struct writer *w, enum tx_type type);
void tx_trustee_message_body(struct writer *w, uint8_t trustee, const void *message, size_t len);
void tx_confirm_body(struct writer *w, uint8_t trustee, const uint8_t step_block[static 32],
                     const uint8_t hash[static 32], const void *key_proof, size_t key_proof_len);
void tx_advance_body(struct writer *w, uint8_t step, const uint8_t anchor[static 32]);
void tx_roll_body(struct writer *w, uint16_t index, uint16_t total, const void *entries,
                  size_t len, const uint8_t root[static 32]);
void tx_device_body(struct writer *w, uint16_t kiosk, const uint8_t sign_key[static 32],
                    const uint8_t curve_key[static 32], const char *label);
void tx_open_body(struct writer *w, const uint8_t anchor[static 32],
                  const uint8_t roll_root[static 32], uint32_t roll_count, uint64_t weight_sum,
                  const uint8_t *y, size_t y_len);
void tx_step_body(struct writer *w, const uint8_t anchor[static 32]);
void tx_closing_body(struct writer *w, uint16_t kiosk, const uint8_t kiosk_key[static 32],
                     uint32_t cast, uint32_t tested, uint32_t voided,
                     const uint8_t root[static 32]);
/* Format 2: the list behind the fields of tx_closing_body; trackers ascend. */
void tx_closing_waiting(struct writer *w, const uint8_t (*trackers)[32], size_t count);
/* Format 2: behind the anchor of tx_step_body; kiosks ascend. */
void tx_end_kiosks(struct writer *w, const uint16_t *kiosks, size_t count);
void tx_result_body(struct writer *w, const uint8_t anchor[static 32], uint64_t end_height,
                    const uint64_t *counts, uint32_t counts_len);
void tx_mixers_body(struct writer *w, const uint8_t end[static 32], uint8_t turn);
/* Format 4: follows the fields of tx_mixers_body. */
void tx_mixers_members(struct writer *w, uint16_t members);
/* Before the layer itself. */
void tx_mix_place(struct writer *w, uint8_t turn, uint8_t layer, uint16_t contest, uint16_t list);
/* The list of signatures behind a cosigned body: count u8, then (trustee u8, signature)... */
void tx_cosign_list(struct writer *w, const uint8_t *trustee, const uint8_t (*sig)[64],
                    unsigned int count);

#endif
