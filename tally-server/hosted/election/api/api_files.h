/*
 * api_files.h: the files that an organiser can download.
 */
#ifndef KALPIS_HOST_API_API_FILES_H
#define KALPIS_HOST_API_API_FILES_H

#include "tally-server/hosted/election/api/api.h"

#define API_FILES_PATH "/downloads/"

api_handler api_files_get;
/* Returns a JSON array with the names of the files that can be downloaded now. */
json_t *api_files_list(const struct api *a);

/*
 * Stores the PDF of printable letters, whose voting codes exist nowhere else.
 * api_files_expire_letters deletes it an hour after its first download. Returns ST_PHASE if an
 * earlier PDF has not been downloaded yet.
 */
MUST_USE enum status api_files_keep_letters(struct api *a, const uint8_t *pdf, size_t len,
                                            struct fault *fault);
void api_files_expire_letters(const struct api *a);

#endif
