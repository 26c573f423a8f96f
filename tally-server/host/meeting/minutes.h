/*
 * minutes.h: the minutes, written from the record of events.
 */
#ifndef KALPIS_HOST_MEETING_MINUTES_H
#define KALPIS_HOST_MEETING_MINUTES_H

#include "tally-server/host/meeting/meeting.h"

/* False: out of memory. */
bool here_minutes_text(FILE *f, const struct here *h, uint64_t now_min);
/* The minutes' list of those elected, as HTML.  False: out of memory. */
bool here_offices_html(FILE *f, const struct here *h);
/* The caller frees *out. */
MUST_USE enum status here_minutes_pdf(uint8_t **out, size_t *len, const struct here *h,
                                      uint64_t now_min, struct fault *fault);

#endif
