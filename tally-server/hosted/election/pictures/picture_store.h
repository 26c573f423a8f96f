/*
 * picture_store.h: the pictures that were uploaded for a draft, each named after its hash. They are
 * in the working folder, and so are deleted with the member list.
 */
#ifndef KALPIS_HOST_PICTURES_PICTURE_STORE_H
#define KALPIS_HOST_PICTURES_PICTURE_STORE_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/pictures/picture.h"

/* Stores a result of picture_encode. Returns ST_QUOTA if the store is full. */
MUST_USE enum status picture_store_put(const struct dir *work, const uint8_t *bytes, size_t len,
                                       struct fault *fault);
/* Returns false if the picture is missing or damaged. `hash` may be untrusted. */
bool picture_store_get(struct picture *out, const struct dir *work, const char *hash);
/* Deletes the pictures that are not keys of the object `kept`, and were stored before this
 * time (dir_changed_ns). */
void picture_store_prune(const struct dir *work, const json_t *kept, uint64_t before_ns);

#endif
