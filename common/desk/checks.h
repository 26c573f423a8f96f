/*
 * checks.h: the security checks of the guided workflow that depend on its transport.  checks.c has
 * a table for each role, and docs/architecture.md gives the reasons.  Both transports make every
 * check that is not listed here.
 *
 * Invariant: transport.is_network decides no check outside checks.c.
 */
#ifndef KALPIS_DESK_CHECKS_H
#define KALPIS_DESK_CHECKS_H

#include "common/desk/transport.h"

enum trustee_check {
	TRUSTEE_COMPARES_POSTER,    /* before signing: the manifest against the printed poster */
	TRUSTEE_COMPARES_CODE,      /* before signing: the 24 words, with the other trustees */
	TRUSTEE_REFUSES_DEPUTIES,   /* before signing: the manifest names no deputy's key */
	TRUSTEE_TESTS_SPARE_EARLY,  /* the spare key, at the end of the key ceremony */
	TRUSTEE_TESTS_SPARE_LATE,   /* the spare key, before approving `open` */
	TRUSTEE_DROPS_OTHER_ENDS,   /* counts only approvals of the `end` that the chain calls for */
	TRUSTEE_KEEPS_MIXING_TURN,  /* one proposal to mix again does not stop the mixer */
	TRUSTEE_READS_REPLACEMENTS, /* a replaced computer stops, and its cosignature is discounted */
	TRUSTEE_ASKS_DECLARATION,   /* a spare key without cosignatures: has its owner counted? */
	TRUSTEE_PASSES_DIGEST,      /* offers to show the tally's digest to all before any decrypts */
	TRUSTEE_CHECKS
};

enum officer_check {
	OFFICER_REVIEWS_BALLOT,        /* reads it before sending it, even if she signs it later */
	OFFICER_COMPARES_CHECK_NUMBER, /* before admitting a kiosk: the number on its screen */
	OFFICER_CHECKS
};

enum kiosk_check {
	KIOSK_COMPARES_CODE, /* before making its key: the 24 words, with a trustee */
	KIOSK_CHECKS
};

bool checks_trustee(const struct transport *t, enum trustee_check check);
bool checks_officer(const struct transport *t, enum officer_check check);
bool checks_kiosk(const struct transport *t, enum kiosk_check check);

#endif
