/*
 * documents.h: writes a meeting's documents, such as the sign-in sheet and the minutes.
 */
#ifndef KALPIS_HOST_MEETING_DOCUMENTS_DOCUMENTS_H
#define KALPIS_HOST_MEETING_DOCUMENTS_DOCUMENTS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Creates a subfolder of h->documents, the folder with the meeting's documents, and returns its
 * path. */
MUST_USE enum status meeting_subfolder(struct meeting *h, char out[static LIMIT_PATH_BYTES],
                                       const char *name, struct fault *fault);
/* Writes a file into h->documents, which is created if necessary, and returns the file's path. */
MUST_USE enum status meeting_write_document(struct meeting *h, char out[static LIMIT_PATH_BYTES],
                                            const char *name, const uint8_t *bytes, size_t len,
                                            struct fault *fault);
/* Writes the sign-in sheet. */
MUST_USE enum status meeting_print_sign_in(struct meeting *h, struct fault *fault);
/* Writes the minutes and the folder that members take home. */
MUST_USE enum status meeting_publish_all(struct meeting *h, struct fault *fault);

#endif
