/*
 * record.h: the record of what happened at a meeting.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_RECORD_H
#define KALPIS_HOST_MEETING_LOGIC_RECORD_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Appends an event with the numbers a, b and c, and returns it. q may be NULL. If the record is
 * full, the last event is overwritten. The next meeting_save stores the event. */
struct meeting_event *meeting_record(struct meeting *h, enum meeting_event_kind kind,
                                     const struct meeting_question *q, uint64_t a, uint64_t b,
                                     uint64_t c);
/* Is more than half of the space for events used? Callers then accept only the commands that end an
 * open vote or the meeting. */
bool meeting_record_is_full(const struct meeting *h);
/* Records a sentence for the minutes.  The format is translated. */
__attribute__((format(printf, 2, 3)))
void meeting_note(struct meeting *h, const char *format, ...);
void meeting_record_proxy(struct meeting *h, unsigned int card);
/* Records an explanation of q's result, of any length, as EVENT_DETAIL. */
void meeting_record_detail(struct meeting *h, const struct meeting_question *q, const char *text);
/* The event with which the first vote began; NULL if there is none. */
const struct meeting_event *meeting_first_vote(const struct meeting *h);
bool meeting_has_accepted(const struct meeting *h, const struct meeting_question *q,
                          unsigned int name);   /* has this option's candidate accepted the seat? */
void meeting_write_events(const struct meeting *h, FILE *f);
unsigned int meeting_count_events(const char *state);   /* in a text of meeting_state_text */
bool meeting_read_event(struct meeting *h, const char *text);   /* parses and appends one */
/* The sentence for the minutes. */
const char *meeting_uncounted_text(enum meeting_uncounted how);
/* Parses the next number of a saved line, and advances *text. If the number is missing or too
 * large, it returns 0 and sets *text to NULL, which the functions below refuse. */
unsigned int meeting_take(const char **text, unsigned int most);
/* These end a line: with a text that must fit, with nothing, or with one number. */
bool meeting_copy(char *out, size_t size, const char *text);
bool meeting_is_taken(const char *text);
bool meeting_take_only(unsigned int *out, unsigned int most, const char *text);

#endif
