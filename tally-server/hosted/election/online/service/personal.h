/*
 * personal.h: the mailings whose text differs for each member: reminders and the result.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_PERSONAL_H
#define KALPIS_HOST_ONLINE_SERVICE_PERSONAL_H

#include "tally-server/hosted/election/online/online.h"

enum { PERSONAL_RESULT_BYTES = QUEUE_TEXT_BYTES / 2 };

/* Queues a reminder with the organiser's message, unless `key` was used before. */
MUST_USE enum status personal_remind(const struct online *o, const char *key, const char *message,
                                     struct fault *fault);
/* Writes the outcome of each question, as far as there is room, and the link to the result. */
void personal_describe_result(char out[static PERSONAL_RESULT_BYTES], const struct online *o);
/* Queues that text for the members, once, and tells each whether a ballot was cast in their name.
 * If the organiser is a member, `own` gets that sentence for the organiser's mail instead. */
MUST_USE enum status personal_tell_result(const struct online *o, char own[static ONLINE_TEXT],
                                          const char *text, struct fault *fault);

#endif
