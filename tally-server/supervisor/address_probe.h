/*
 * address_probe.h: requests an election's public address as a member would. It checks that this
 * election answers, that its voting page can run, and when its certificate expires.
 */
#ifndef KALPIS_SUPERVISOR_ADDRESS_PROBE_H
#define KALPIS_SUPERVISOR_ADDRESS_PROBE_H

#include "common/http/https.h"
#include "tally-server/supervisor/settings.h"

enum { ADDRESS_PROBE_REQUESTS = 2 };   /* the most that one probe has pending */

/* All zeros at first. The caller sets `origin` and is_meeting. Times are minutes since 1970. */
struct address_probe {
	char origin[SETTINGS_ORIGIN_BYTES];
	bool is_meeting, is_pending;
	uint64_t started, page_checked;
	const struct address_probe_file *file;   /* what `identity` requests */
	struct https_request identity, page;
	struct fault failure;   /* the last outcome */
	struct fault expiry;    /* ST_OK unless the certificate is overdue for renewal */
};

void address_probe_start(struct address_probe *p, struct https *client, const struct dir *election,
                         uint64_t now);
/* Judges the answers, once none is pending. */
void address_probe_finish(struct address_probe *p, const struct dir *election);

#endif
