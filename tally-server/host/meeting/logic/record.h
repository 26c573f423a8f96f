/*
 * record.h: the record of what happened at a meeting.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_RECORD_H
#define KALPIS_HOST_MEETING_LOGIC_RECORD_H

#include "tally-server/host/meeting/logic/meeting.h"

/* Appends an event with the numbers a, b and c, and returns it. q may be NULL. If the record is
 * full, the last event is overwritten. The next here_save stores the event. */
struct here_event *here_record(struct here *h, enum here_event_kind kind,
                               const struct here_question *q, uint64_t a, uint64_t b, uint64_t c);
/* Is more than half of the space for events used? Callers then accept only the commands that end an
 * open vote or the meeting. */
bool here_record_is_full(const struct here *h);
/* Records a sentence for the minutes.  The format is translated. */
__attribute__((format(printf, 2, 3)))
void here_note(struct here *h, const char *format, ...);
void here_record_proxy(struct here *h, unsigned int card);
/* Records an explanation of q's result, of any length, as EVENT_DETAIL. */
void here_record_detail(struct here *h, const struct here_question *q, const char *text);
/* The event with which the first vote began; NULL if there is none. */
const struct here_event *here_first_vote(const struct here *h);
bool here_has_accepted(const struct here *h, const struct here_question *q, unsigned int name);
void here_write_events(const struct here *h, FILE *f);
bool here_read_event(struct here *h, const char *text);

#endif
