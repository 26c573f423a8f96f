/*
 * watcher.h: follows an election through its nodes or its gateways, in the monitor's verified copy
 * of the chain, and keeps what the live view shows. Blocks stay on disk.
 *
 * Invariant: `progress` and every block up to progress.height are valid and under a quorum
 * certificate. The copy itself may hold further blocks that are not certified yet.
 */
#ifndef KALPIS_WATCH_WATCHER_H
#define KALPIS_WATCH_WATCHER_H

#include "common/office/due.h"
#include "voter-client/observer/follow/lookout.h"
#include "voter-client/observer/follow/reports.h"
#include "voter-client/watch/pane.h"

/* A node or a gateway. */
struct watched_source {
	enum lookout_stand state;
	uint64_t height;              /* the last that it showed */
	uint64_t answered_ms;         /* 0: never */
	bool is_stalled;              /* by its own unsigned word */
	bool is_killed;               /* set by a caller that runs the nodes */
	const char *origin;           /* of a gateway */
};

struct watched_progress {
	uint64_t height;
	struct state_summary summary;
	struct due due;
	trustee_set decrypted;        /* those whose decryption share or mix step is on the chain */
};

struct watched_block {
	struct block_header header;
	uint8_t id[BLOCK_ID_BYTES];
	uint64_t certified_by;        /* its own height, or that of a later block */
	trustee_set signers;          /* of that certificate */
};

struct watcher {
	struct copy copy;
	struct vault vault;
	struct reports reports;
	struct watched_progress progress;
	struct watched_source source[LIMIT_TRUSTEES];
	unsigned int sources;
	struct pane alerts;           /* all findings and reports, oldest first */
	struct phrase alarm;          /* the most serious finding, or "" */
	trustee_set cheaters;         /* nodes whose own signatures prove that they broke the rules */
	bool is_forked;               /* a quorum signed conflicting or invalid blocks */
	bool has_evidence;            /* this run has saved some in the vault's folder */
	bool has_asked_all;           /* every source has answered or timed out */
	uint64_t shown_from, shown_to;   /* the blocks on the screen, whose signers are fetched */
	const char *evidence_folder;  /* unless NULL: where a node keeps its evidence */
	uint64_t evidence_ms;
	int wake_fd;                  /* the keyboard, or -1; set it before starting a feed */
	bool shows_test_choices;      /* only in `kalpis try`, because `kalpis chain` omits them */
	struct node_feed *nodes;      /* at most one feed is set */
	struct gateway_feed *gateways;
};

/* w starts zeroed, and must not move. Call watcher_close even after a failure. */
MUST_USE enum status watcher_open(struct watcher *w, const char *folder,
                                  const struct copy_source *from, struct fault *fault);
void watcher_close(struct watcher *w);
/* Works or waits for about wait_ms. It returns early if wake_fd is readable. */
MUST_USE enum status watcher_step(struct watcher *w, int wait_ms, struct fault *fault);

/* The state at progress.height; NULL while uncertified blocks are being checked. */
const struct election *watcher_election(const struct watcher *w);
unsigned int watcher_count(const struct watcher *w, enum lookout_stand state);
/* Has the copy caught up with enough sources that one of them is honest, or with a gateway? */
bool watcher_is_current(const struct watcher *w);

/* These return false if the certified chain has no such block, item or ballot. */
bool watcher_block(const struct watcher *w, struct watched_block *out, uint64_t height);
bool watcher_item(const struct watcher *w, struct store_place *out, const struct watched_block *b,
                  uint32_t index);
bool watcher_find(const struct watcher *w, struct store_place *out,
                  const uint8_t number[static BALLOT_PREFIX_BYTES]);

/* For the feeds: records a finding. file may be NULL. */
void watcher_alert(struct watcher *w, const struct fault *finding, const char *file, bool is_fork);

#endif
