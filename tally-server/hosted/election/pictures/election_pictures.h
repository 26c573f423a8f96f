/*
 * election_pictures.h: the two files in which a gateway serves an election's pictures
 * (docs/spec/remote.md 5.3). They are made in the working folder, and the service publishes
 * them.
 */
#ifndef KALPIS_HOST_PICTURES_ELECTION_PICTURES_H
#define KALPIS_HOST_PICTURES_ELECTION_PICTURES_H

#include "tally-server/hosted/election/base/dir.h"
#include "tally-server/hosted/election/pictures/picture.h"

enum {
	ELECTION_PHOTOGRAPHS_MAX = 250,
	ELECTION_PHOTOGRAPHS_BYTES = ELECTION_PHOTOGRAPHS_MAX * (4 + PICTURE_PHOTOGRAPH_BYTES)
};

/* Reads the brand of an election or a draft into the buffer, and returns it, or NULL. */
const struct brand *election_pictures_brand(struct brand *buffer, const struct dir *work);
MUST_USE enum status election_pictures_save_brand(const struct dir *work, const struct brand *brand,
                                                  struct fault *fault);
/* Gathers the manifest's photographs from the picture store into one file. */
MUST_USE enum status election_pictures_save_photographs(const struct dir *work,
                                                        const struct manifest *m,
                                                        struct fault *fault);
/* Copies each of the two files that `from` has and `to` lacks. */
MUST_USE enum status election_pictures_copy(const struct dir *to, const struct dir *from,
                                            struct fault *fault);
size_t election_pictures_count_photographs(const struct manifest *m);

#endif
