/*
 * api_reader.h: the sandboxed child process that parses an uploaded file.
 *
 * Uploads are accepted only before the election starts, and the API never loads the mail password,
 * so the child (confined.h) sees no secret. Treat its output as untrusted input from the organiser.
 */
#ifndef KALPIS_HOST_API_API_READER_H
#define KALPIS_HOST_API_API_READER_H

#include "tally-server/hosted/election/api/api.h"

/* A job parses an upload in the child process, and returns a JSON object. */
typedef json_t *api_reader_job(struct api *a, const void *argument);

/* Runs the job in the child, and stores its JSON output in *out, which the caller releases.
 * encoding is the character encoding of an uploaded text file, or "". Returns ST_LIMIT if the child
 * exceeded a limit or crashed. */
MUST_USE enum status api_reader_run(json_t **out, struct api *a, api_reader_job *job,
                                    const void *argument, const char *encoding,
                                    struct fault *fault);

#endif
