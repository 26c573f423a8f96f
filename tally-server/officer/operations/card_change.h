/*
 * card_change.h: a reserve card replaces a voter's card, or takes a place for a late voter
 * (protocol.md 7.6).
 */
#ifndef KALPIS_OFFICER_OPERATIONS_CARD_CHANGE_H
#define KALPIS_OFFICER_OPERATIONS_CARD_CHANGE_H

#include "common/base/fault.h"
#include "common/office/act.h"

/* The old card is identified either by old_card, or by envelope and issued. With CARD_ADDED there
 * is no old card. Unused fields are NULL. */
struct card_change {
	enum card_reason reason;
	const char *old_card;   /* its fingerprint */
	const char *envelope;   /* the note for that card in `issued`, the list of issued cards */
	const char *issued;
	const char *archive;    /* with envelope: the archive, to trace earlier replacements */
	const char *style;      /* a late voter's ballot style; optional if there is only one */
	const char *reserve;    /* the file that lists the reserve cards */
	unsigned int card;      /* the new card's number in that file */
};

/* Drafts the change as an unsigned proposal; p->tx points into tx. ST_VOTED: the old card was used.
 * ST_QUOTA: the limit on card changes or on late voters has been reached. */
MUST_USE enum status card_change_draft(struct proposal *p, uint8_t *tx, size_t cap,
                                       struct election *e, const struct card_change *r,
                                       struct fault *fault);

#endif
