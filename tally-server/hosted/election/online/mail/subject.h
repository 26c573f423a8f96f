/*
 * subject.h: the subjects of the notices that an online election sends.
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_SUBJECT_H
#define KALPIS_HOST_ONLINE_MAIL_SUBJECT_H

#include "tally-server/hosted/election/online/online.h"

enum { SUBJECT_BYTES = 2 * TALK_LINE };

/* Returns the subject line without the election's title, or NULL if it has nothing else. */
const char *subject_heading(const struct online *o, const char *name);
/* Writes the subject line for the queued message with this name, such as "Reminder to vote: TITLE",
 * where TITLE is the election's title. An unknown name gives the title alone. */
void subject_of(char out[static SUBJECT_BYTES], const struct online *o, const char *name);
/* Returns the label of the button in that message, or NULL if it has none. */
const char *subject_button(const struct online *o, const char *name, const char *text);

#endif
