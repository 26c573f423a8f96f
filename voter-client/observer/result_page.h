/*
 * result_page.h: finds the archive of a published result page (index.html).
 *
 * Invariant: nothing else of the page is read, so no verdict covers its text.
 */
#ifndef KALPIS_OBSERVER_RESULT_PAGE_H
#define KALPIS_OBSERVER_RESULT_PAGE_H

#include "common/base/fault.h"
#include "common/define/manifest.h"

#include <stdbool.h>
#include <stdio.h>

/* Is it a regular file that looks like a result page? */
bool result_page_is(const char *path);
/* Opens the archive that the page embeds, or else election.kalpis in its folder, and says on stderr
 * which one it is.  The caller closes *out. */
MUST_USE enum status result_page_open(FILE **out, const char *path, struct fault *fault);
/* succession_peek for that archive. It prints nothing. */
struct manifest *result_page_peek(const char *path);

#endif
