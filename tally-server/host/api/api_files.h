/*
 * api_files.h: the files that an organiser can download.
 */
#ifndef KALPIS_HOST_API_API_FILES_H
#define KALPIS_HOST_API_API_FILES_H

#include "tally-server/host/api/api.h"

#define API_FILES_PATH "/downloads/"

api_handler api_files_get;
/* The names of those that exist now. */
json_t *api_files_list(const struct api *a);

/*
 * The letters have codes that exist nowhere else.  They are kept until an hour after their first
 * download, and no new ones can be stored before that download: ST_PHASE.
 */
MUST_USE enum status api_files_keep_letters(struct api *a, const uint8_t *pdf, size_t len,
                                            struct fault *fault);
void api_files_expire_letters(const struct api *a);

#endif
