/*
 * nodes.h: the nodes of an election on one machine, each a tally-server process.
 *
 * `work` is the election's working folder (layout.h).  Queries and submissions go to node 0,
 * unless nodes_set_contact names another.
 */
#ifndef KALPIS_HOST_NODES_H
#define KALPIS_HOST_NODES_H

#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/hosted/election/base/program.h"

#include <sys/types.h>

enum { NODE_PORTS = 32, NODES_VALUE = 64, NODES_ADDRESS = 320 };   /* ports per node; text sizes */

#define NODES_LOOPBACK "127.0.0.1"

/* Can these ports be bound? With is_reusing, closed connections in TIME_WAIT do not count. */
bool nodes_can_bind(uint32_t address, unsigned int first, unsigned int count, bool is_reusing);
/* Looks for count * NODE_PORTS consecutive free ports that do not include `avoided`, and returns
 * the first. If several tries find none, the ports returned may be in use. The range is random,
 * because another election's stopped nodes may need their ports again. */
unsigned int nodes_choose_ports(unsigned int count, unsigned int avoided);
/* Writes a node's settings and address, and generates its key if it has none.  A public node
 * listens on all interfaces, and any other only at `host`. */
MUST_USE enum status nodes_create(const struct dir *work, unsigned int index, const char *host,
                                  unsigned int port, bool is_public, struct fault *fault);

MUST_USE enum status nodes_start(const struct dir *work, pid_t *pid, unsigned int index,
                                 struct fault *fault);
/* Sends SIGTERM to the processes, waits up to ten seconds, and sets the id of each process that has
 * ended to 0. An id of 0 is skipped. */
void nodes_stop(pid_t *pid, unsigned int count);
/* Replaces the fault's message with the node's last error, if it logged one. */
enum status nodes_explain(const struct dir *work, unsigned int index, struct fault *fault);

/* Has this node reported that it lost data? */
bool nodes_is_damaged(const struct dir *work, unsigned int index);
/* Has it forgotten its votes, while the chain needs every node? Only a repair helps then. */
bool nodes_has_halted_chain(const struct dir *work, unsigned int index);
/* Repairs all `count` nodes, which must be stopped (docs/spec/consensus.md §6). They continue from
 * the longest chain in their stores and in the archive `chain`. If that is NULL, some node must
 * still have all of LAYOUT_ARCHIVE. */
MUST_USE enum status nodes_repair(const struct dir *work, unsigned int count, const char *chain,
                                  struct fault *fault);
/* Did a repair fail in the last few minutes? If so, fault says why. */
bool nodes_has_repair_failed(const struct dir *work, struct fault *fault);

/* Chooses the node to which this process sends its queries and submissions. */
void nodes_set_contact(unsigned int index);
/* Reads one value from `tally-server status`, such as "phase". out is "" if the node does not
 * answer. */
void nodes_status(const struct dir *work, const char *key, char out[static NODES_VALUE]);
/* Writes the chain to LAYOUT_ARCHIVE. */
MUST_USE enum status nodes_export(const struct dir *work, struct fault *fault);
/* Submit transaction files, at most LIMIT_TRUSTEES, and wait until they are final. ST_AGAIN: the
 * chain has stalled. The node keeps them, and they may become final later. */
MUST_USE enum status nodes_submit(const struct dir *work, const char *tx, struct fault *fault);
MUST_USE enum status nodes_submit_all(const struct dir *work, const char *const *txs, size_t count,
                                      struct fault *fault);
/* Submits a transaction that may be invalid.  ST_DENIED: it will never be accepted.  ST_AGAIN: the
 * node is busy, silent or stalled, so offer it again. */
MUST_USE enum status nodes_offer(const struct dir *work, const char *tx, struct fault *fault);
/* Did a submission find the chain stalled, and is it still? */
bool nodes_are_stalled(const struct dir *work);
/* Waits briefly for a node that has never run, which commands could not find yet. */
void nodes_await_first_start(const struct dir *work);
/* Like idle_watch, for new blocks. */
int nodes_watch(const struct dir *work);

enum { HOST_NODES = 3 };

/* Checks that the Kalpis programs needed for a meeting on one computer are installed. The gateway,
 * which only voting on phones needs, is not checked. */
MUST_USE enum status programs_check(struct fault *fault);

#endif
