/*
 * api_reader.h: the confined child process that parses an upload.
 *
 * It can read time zones but no other file, opens no socket, starts no program, and has bounded
 * time and memory.  Uploads are taken only before the start, and the API never loads the mail
 * password, so its memory holds no secret.  A file may still take control of it: treat its answer
 * as the organiser's input.
 */
#ifndef KALPIS_HOST_API_API_READER_H
#define KALPIS_HOST_API_API_READER_H

#include "tally-server/host/api/api.h"

/* Returns a JSON object. */
typedef json_t *api_reader_job(struct api *a, const void *argument);

/* encoding is that of a text file, or "".  ST_LIMIT: the child exceeded a limit, or crashed.  The
 * caller releases *out. */
MUST_USE enum status api_reader_run(json_t **out, struct api *a, api_reader_job *job,
                                    const void *argument, const char *encoding,
                                    struct fault *fault);

#endif
