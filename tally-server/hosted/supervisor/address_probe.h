/*
 * address_probe.h: requests an election's public address as a member would. It checks that this
 * election answers, that its voting page can run, and when its certificate expires.
 */
#ifndef KALPIS_SUPERVISOR_ADDRESS_PROBE_H
#define KALPIS_SUPERVISOR_ADDRESS_PROBE_H

#include "tally-server/hosted/supervisor/clients/confined_https.h"
#include "tally-server/hosted/supervisor/settings.h"

/* All zeros at first. The caller sets `origin` and is_meeting. Times are minutes since 1970. */
struct address_probe {
	char origin[SETTINGS_ORIGIN_BYTES];
	bool is_meeting, is_pending;
	uint64_t started, page_checked;
	const struct address_probe_file *file;   /* what `identity` requests */
	struct https_request identity, page;
	struct network_client identity_client, page_client;
	struct fault failure;   /* the last outcome */
	struct fault expiry;    /* ST_OK unless the certificate is overdue for renewal */
};

void address_probe_start(struct address_probe *p, const struct dir *election, uint64_t now);
/* Waits up to wait_ms for each answer. True: address_probe_finish will not block. */
bool address_probe_wait(const struct address_probe *p, unsigned int wait_ms);
/* Waits for the answers, and judges them. */
void address_probe_finish(struct address_probe *p, const struct dir *election);
/* Starts a probe, waits for it, and returns its outcome. */
MUST_USE enum status address_probe_run(struct address_probe *p, const struct dir *election);

#endif
