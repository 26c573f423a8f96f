/*
 * changes.h: compares and merges versions of a motion's text, word by word.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_CHANGES_H
#define KALPIS_HOST_MEETING_AGENDA_CHANGES_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Lists each changed passage as it reads now and as it would read, with the changed words in
 * brackets. The list is plain text, so that it can be signed with the ballot and read aloud.
 * Returns false if it does not fit. */
bool meeting_list_changes(char out[static MEETING_BODY], const char *old, const char *new);
/* Applies to `base` both the changes that make it `a` and those that make it `b`. Returns false if
 * they touch the same words, or the result does not fit. */
bool meeting_merge_changes(char out[static MEETING_BODY], const char *base, const char *a,
                           const char *b);

#endif
