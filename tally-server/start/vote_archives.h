/*
 * vote_archives.h: downloads the other votes of a meeting in a hall (hall.md 5.7).
 */
#ifndef KALPIS_START_VOTE_ARCHIVES_H
#define KALPIS_START_VOTE_ARCHIVES_H

#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/http/url.h"

/*
 * `file` is an archive that was downloaded from *u. If other votes' archives are beside it there,
 * all are saved in one folder, and `file` becomes the path in that folder. ST_FORK: one conflicts
 * with a copy that was saved earlier.
 */
MUST_USE enum status vote_archives_fetch(char file[static LIMIT_PATH_BYTES], const struct url *u,
                                         struct fault *fault);

#endif
