/*
 * ballot_paper.h: the paper that a voter reads and puts into the ballot box (kiosk.md).
 *
 * Invariant: it depends only on the manifest, the ballot style and what is encrypted.  It has no
 * number, machine or time, and follows neither the voter's language nor their order of the names.
 */
#ifndef KALPIS_BOOTH_BALLOT_PAPER_H
#define KALPIS_BOOTH_BALLOT_PAPER_H

#include "voter-client/kiosk/printer/sheet.h"
#include "voter-client/kiosk/session/session.h"

/* Lays out the session's choices.  *out is secret. */
void ballot_paper_write(struct sheet *out, const struct session *s);

#endif
