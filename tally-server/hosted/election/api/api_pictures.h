/*
 * api_pictures.h: a draft's logo, colour and photographs. A picture is uploaded first, and the
 * draft then names it by its hash.
 */
#ifndef KALPIS_HOST_API_API_PICTURES_H
#define KALPIS_HOST_API_API_PICTURES_H

#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/pictures/picture.h"

api_handler api_pictures_put_logo, api_pictures_put_photograph, api_pictures_get;
/* Call it after a change of the draft. Saves its brand, and deletes old uploads that it lacks. */
api_handler api_pictures_follow;

MUST_USE enum status api_pictures_reply(struct api *a, const struct picture *p,
                                        struct fault *fault);
/* Returns the hash under this key, or NULL if there is none. */
const char *api_pictures_hash(const json_t *object, const char *key);
/* Adds the draft's problems. Returns false if any of them blocks the start. */
bool api_pictures_check(struct api *a);
/* Writes the files that a test ballot or the election serves. For the election, it also keeps the
 * logo for the result, and deletes all unused uploads. */
MUST_USE enum status api_pictures_prepare(struct api *a, const struct manifest *m, bool is_test,
                                          struct fault *fault);

/* Returns the pictures of a copy's draft, each in hexadecimal. Deleted ones leave that draft. */
json_t *api_pictures_export(json_t *draft, const struct api *a);
MUST_USE enum status api_pictures_import(struct api *a, const json_t *pictures,
                                         struct fault *fault);

#endif
