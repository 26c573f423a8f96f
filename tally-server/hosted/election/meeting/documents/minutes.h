/*
 * minutes.h: the minutes, written from the record of events.
 */
#ifndef KALPIS_HOST_MEETING_DOCUMENTS_MINUTES_H
#define KALPIS_HOST_MEETING_DOCUMENTS_MINUTES_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Writes the minutes as plain text. Returns false if memory runs out. */
bool meeting_minutes_text(FILE *f, const struct meeting *h, uint64_t now_min);
/* Writes the list of elected people as HTML. Returns false if memory runs out. */
bool meeting_offices_html(FILE *f, const struct meeting *h);
/* Renders the minutes as a PDF, which the caller frees. */
MUST_USE enum status meeting_minutes_pdf(uint8_t **out, size_t *len, const struct meeting *h,
                                         uint64_t now_min, struct fault *fault);

#endif
