/*
 * monitor.h: follows an election through its nodes or its gateways, in a verified copy of the
 * chain, and keeps a watcher up to date.
 */
#ifndef KALPIS_WATCH_MONITOR_H
#define KALPIS_WATCH_MONITOR_H

#include "common/view/watcher.h"
#include "voter-client/observer/follow/lookout.h"
#include "voter-client/observer/follow/reports.h"

struct monitor {
	struct watcher view;
	struct copy copy;
	struct vault vault;
	struct reports reports;
	bool has_evidence;            /* this run has saved some in the vault's folder */
	const char *evidence_folder;  /* unless NULL: where a node keeps its evidence */
	uint64_t evidence_ms;
	int wake_fd;                  /* the keyboard, or -1; set it before starting a feed */
	struct node_feed *nodes;      /* at most one feed is set */
	struct gateway_feed *gateways;
};

/* w starts zeroed, and must not move. Call monitor_close even after a failure. */
MUST_USE enum status monitor_open(struct monitor *w, const char *folder,
                                  const struct copy_source *from, struct fault *fault);
void monitor_close(struct monitor *w);
/* Brings the view up to the copy, which has grown without a feed. */
MUST_USE enum status monitor_refresh(struct monitor *w, struct fault *fault);
/* Works or waits for about wait_ms. It returns early if wake_fd is readable. */
MUST_USE enum status monitor_step(struct monitor *w, int wait_ms, struct fault *fault);

/* For the feeds: records a finding. file may be NULL. */
void monitor_alert(struct monitor *w, const struct fault *finding, const char *file, bool is_fork);

#endif
