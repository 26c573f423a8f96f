/*
 * body.h: the whole text of a question, below its headline.
 *
 * A body is plain text with line breaks. It neither begins nor ends with an empty line.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_BODY_H
#define KALPIS_HOST_MEETING_AGENDA_BODY_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Appends a line. Returns false if it does not fit. */
bool meeting_append_line(char body[static MEETING_BODY], const char *line);
/* Validates a line and appends it. Call meeting_trim_body after the last one. */
MUST_USE enum status meeting_add_body_line(char body[static MEETING_BODY], const char *line,
                                           struct fault *fault);
void meeting_trim_body(char body[static MEETING_BODY]);
MUST_USE enum status meeting_set_body(char body[static MEETING_BODY], const char *text,
                                      struct fault *fault);
/* Replaces a passage that occurs exactly once. */
MUST_USE enum status meeting_replace_passage(char body[static MEETING_BODY], const char *old,
                                             const char *new, struct fault *fault);
/* Is there room for q's text beside the others? All of them may be on one ballot. */
MUST_USE enum status meeting_check_body_room(const struct meeting *h,
                                             const struct meeting_question *q, struct fault *fault);
void meeting_show_body(const char *body);
/* Does the ballot need a long text of format 5? */
bool meeting_has_long_text(const struct meeting_question *q);
/* Returns the description on the ballot, or "". */
const char *meeting_ballot_body(char text[static MANIFEST_LONG_TEXT_BYTES + 1],
                                const struct meeting_question *q);

/* Lists each changed passage as it reads now and as it would read, with the changed words in
 * brackets. The list is plain text, so that it can be signed with the ballot and read aloud.
 * Returns false if it does not fit. */
bool meeting_list_changes(char out[static MEETING_BODY], const char *old, const char *new);
/* Applies to `base` both the changes that make it `a` and those that make it `b`. Returns false if
 * they touch the same words, or the result does not fit. */
bool meeting_merge_changes(char out[static MEETING_BODY], const char *base, const char *a,
                           const char *b);

#endif
