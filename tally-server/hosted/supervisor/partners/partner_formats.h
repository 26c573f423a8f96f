/*
 * partner_formats.h: asks an election's partners for the newest format that they know, and stores
 * the answers in PARTNER_LIST_FORMATS for kalpis-host, which has no network access.
 *
 * The caller holds the lock of c->election. Only partners that the operator has listed are asked.
 */
#ifndef KALPIS_SUPERVISOR_PARTNER_FORMATS_H
#define KALPIS_SUPERVISOR_PARTNER_FORMATS_H

#include "tally-server/hosted/supervisor/api/call.h"

/* For a request that saves the draft: asks its new partners, and those that were too old. */
void partner_formats_follow_draft(const struct call *c);
/* Before the start: asks those that were too old or have not answered. */
void partner_formats_refresh(const struct call *c);
void partner_formats_ask(const struct call *c, const char *host);

#endif
