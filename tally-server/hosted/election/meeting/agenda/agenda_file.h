/*
 * agenda_file.h: reads an agenda from a text file.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_AGENDA_FILE_H
#define KALPIS_HOST_MEETING_AGENDA_AGENDA_FILE_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Appends the file's questions.  ST_AGAIN: the file is refused, and nothing is added. */
MUST_USE enum status meeting_read_agenda(struct meeting *h, const char *path, struct fault *fault);
/* Like meeting_read_agenda, but parses UTF-8 text, which it modifies. */
MUST_USE enum status meeting_paste_agenda(struct meeting *h, char *text, struct fault *fault);

#endif
