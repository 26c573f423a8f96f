/*
 * slip_paper.h: the printed slip that a voter takes home, in the voter's language (formats-kiosk.md
 * §2).
 *
 * Machine-readable data is in a QR code.  Like the slip's file (slip_text.h), it contains no
 * choice, name or time.
 *
 * Invariant: the upper half never shows the ballot's final status, and the lower half names the
 * same ballot.
 */
#ifndef KALPIS_BOOTH_SLIP_PAPER_H
#define KALPIS_BOOTH_SLIP_PAPER_H

#include "voter-client/kiosk/booth/slip_text.h"
#include "voter-client/kiosk/printer/sheet.h"

struct slip_print {
	const struct manifest *m;
	const struct sign_secret *kiosk;
	const char *hall_page;   /* on the hall's network; NULL or "": none */
	const char *page;          /* the address of the election's public page; "": none */
	const char *place;         /* the machine's name; NULL: none */
	uint16_t language;         /* index into the manifest's languages */
	unsigned int copy;         /* 1 for the original, more for reprints */
};

/* Lays out the slip's upper half, which is printed when the ballot is locked. */
void slip_paper_top(struct sheet *out, const struct slip *slip, const struct slip_print *p);
/* Lays out the slip's lower half, which gives the ballot's status. slip->half must be SLIP_WAITING
 * or SLIP_DECIDED. */
void slip_paper_end(struct sheet *out, const struct slip *slip, const struct slip_print *p);
/* Lays out a separate slip with the secret code for voting again. The caller must treat *out as
 * secret. */
void slip_paper_secret(struct sheet *out, const uint8_t tracker[static 32],
                       const struct credential_code *code, const struct slip_print *p);

#endif
