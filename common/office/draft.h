/*
 * draft.h: builds the unsigned transactions whose content officials choose: roll corrections, card
 * replacements, extensions, notices, decisions and cancellation (protocol.md §7).
 *
 * Invariant: a transaction from draft_make or draft_card would be valid if all required signers
 * signed it now. draft_roll checks its transaction only against the roll that it is given.
 */
#ifndef KALPIS_OFFICE_DRAFT_H
#define KALPIS_OFFICE_DRAFT_H

#include "common/base/fault.h"
#include "common/office/act.h"

/* The officer's arguments, as typed; NULL if one was not given. */
struct draft_request {
	const char *kind;            /* such as "withdrawal" (a notice) or "lot" (a decision) */
	const char *contest;         /* ids, as the manifest has them */
	const char *option;
	const char *closes;          /* "2026-11-03T21:00+01:00" */
	const char *members_close;   /* only with paper ballots; a NULL time is not changed */
	const char *successor;       /* fingerprint of the replacement election: 64 hex digits */
	const uint8_t *run_off;      /* for that kind of decision: its fingerprint, or NULL */
	const char *const *texts;    /* "en=...", one for each language */
	size_t texts_len;
};

/* Drafts a transaction of `type`, which is extend, notice, decision or cancel, into the buffer tx.
 * Afterwards p->tx points into tx. */
MUST_USE enum status draft_make(struct proposal *p, uint8_t *tx, size_t cap, enum tx_type type,
                                const struct draft_request *request, struct election *e,
                                struct fault *fault);

/* The credentials to remove and the roll entries to add, each concatenated in ascending order. */
struct draft_change {
	const uint8_t *struck;   /* the credentials to remove */
	size_t struck_count;
	const uint8_t *added;
	size_t added_count;
};

/*
 * Drafts a correction of `roll`.  *next is the corrected roll, which the caller frees with
 * roll_free.  The draft is not checked against the chain, so that a further correction can be
 * drafted on *next before this one is final.
 */
MUST_USE enum status draft_roll(struct proposal *p, uint8_t *tx, size_t cap, struct roll **next,
                                const struct roll *roll, const struct draft_change *change,
                                struct fault *fault);
/* Drafts the replacement of the voting card whose credential is old_key. */
MUST_USE enum status draft_card(struct proposal *p, uint8_t *tx, size_t cap, struct election *e,
                                const uint8_t *old_key, const uint8_t *new_key,
                                enum card_reason reason, struct fault *fault);

/* One change for draft_cards.  `place` is a roll index.  Even a removal needs a new key. */
struct draft_place {
	uint32_t place;
	uint8_t new_key[ROLL_CARD_BYTES];
};
enum { DRAFT_PLACE_BYTES = 9 + 2 * ROLL_CARD_BYTES };   /* per change; tx needs one byte more */

/*
 * Drafts 1 to AMEND_CHANGES_MAX changes as one transaction (protocol.md 7.24), and sorts
 * `changes` by place.  The chain accepts all of them or none.  ST_VOTED: one of the places has a
 * ballot or was checked in.  ST_ROLL: one was removed.  ST_QUOTA: they exceed the limit.
 */
MUST_USE enum status draft_cards(struct proposal *p, uint8_t *tx, size_t cap, struct election *e,
                                 struct draft_place *changes, size_t count,
                                 enum card_reason reason, struct fault *fault);

/* The name of a notice's or decision's kind, such as "withdrawal" or "lot"; "?" if it is
 * unknown. */
const char *draft_kind_name(enum tx_type type, unsigned int kind);

#endif
