/*
 * route.h: a note on the USB drive that says to whom it was last sent, and which trustees and
 * servers it did not reach. Those count as absent until they next use the drive.
 *
 * Invariant: the note is unsigned, so it changes only who is asked first, never who may act.
 */
#ifndef KALPIS_USB_ROUTE_H
#define KALPIS_USB_ROUTE_H

#include "common/desk/workspace.h"

/* Sets d->absent_trustees and d->absent_servers, and returns the drive's recipient or NULL. */
const struct person *route_read(struct workspace *d);
/* The same once d->me is known. If the user stands in for the recipient, that one is absent. */
void route_arrive(struct workspace *d);
/* next may be NULL. Failures are ignored, because the election does not depend on the note. */
void route_write(const struct workspace *d, const struct person *next);

#endif
