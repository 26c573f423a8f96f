/*
 * partners.h: the servers that the operator has listed. Each is a file in the folder
 * FOLDERS_PARTNERS that is named after its host, and holds the name of its operator.
 */
#ifndef KALPIS_SUPERVISOR_PARTNERS_H
#define KALPIS_SUPERVISOR_PARTNERS_H

#include "tally-server/hosted/election/partners/partner_list.h"
#include "tally-server/hosted/supervisor/settings.h"

#include <jansson.h>

void partners_load(struct partner_list *out, const struct settings *s);
/* Writes the list into a folder, for a process that cannot read the settings. */
MUST_USE enum status partners_copy(const struct settings *s, const struct dir *folder,
                                   struct fault *fault);
/* Returns the array `partners` of GET /server. The caller releases it. */
json_t *partners_describe(const struct settings *s);

#endif
