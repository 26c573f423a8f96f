/*
 * public_view.h: what the officials' screen says about this computer's public page, and the
 * command `page`.
 */
#ifndef KALPIS_JOIN_SCREEN_PUBLIC_VIEW_H
#define KALPIS_JOIN_SCREEN_PUBLIC_VIEW_H

#include "common/paper/qr.h"
#include "tally-server/join/screen/view.h"

enum { PUBLIC_VIEW_MARGIN = 2 }; /* light squares around a QR code on a terminal */

/* Adds the page's address, or why it has none, and sets v->page. */
void public_view_add(struct officials_view *v, const struct roles *all);
/* Shows the addresses and the QR code, and offers to switch the page off or on. */
MUST_USE enum status public_view_ask(const struct roles *all, struct fault *fault);
/* Like qr_is_dark, but counts from the corner of the margin. */
bool public_view_is_dark(const struct qr *code, int column, int row);

#endif
