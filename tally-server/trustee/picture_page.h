/*
 * picture_page.h: lets a trustee at a terminal see the pictures that a manifest signs.
 */
#ifndef KALPIS_TRUSTEE_PICTURE_PAGE_H
#define KALPIS_TRUSTEE_PICTURE_PAGE_H

#include "common/base/fault.h"
#include "common/define/manifest.h"

/* Writes them as a web page into the folder of trustee_tasks.h, and says where that is. Returns
 * ST_DENIED if one is missing or differs. Does nothing if the manifest has none. */
MUST_USE enum status picture_page_offer(const struct manifest *m, const char *folder,
                                        struct fault *fault);

#endif
