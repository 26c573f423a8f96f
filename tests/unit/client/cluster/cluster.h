/*
 * cluster.h: four nodes for kiosk tests, with production request handlers, mempools, rules and
 * stores. The test replaces network and consensus: it sets the partitions, and if the leader
 * reaches a quorum, its mempool becomes the next block.
 *
 * Invariant: the nodes are honest, and build the chain of the test election (struct town).
 */
#ifndef KALPIS_TESTS_CLUSTER_H
#define KALPIS_TESTS_CLUSTER_H

#include "common/net/port.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

enum { CLUSTER_NODES = 4, CLUSTER_KIOSKS = 2, CLUSTER_ALL = 0xf };   /* ALL: the set of all nodes */

struct cluster;

/* Creates nodes that have t's chain. `number` holds the kiosks' registered numbers. */
struct cluster *cluster_new(struct town *t, const uint16_t number[static CLUSTER_KIOSKS]);
void cluster_free(struct cluster *h);
/* The connection through which this kiosk sends requests. */
const struct port *cluster_port(struct cluster *h, unsigned int kiosk);

/* The nodes that this kiosk reaches, as a set. */
void cluster_reach(struct cluster *h, unsigned int kiosk, unsigned int nodes);
/* Partitions the network into this set of nodes and the rest. */
void cluster_partition(struct cluster *h, unsigned int nodes);
/* Submits an officials' transaction to every node. Frees tx. */
void cluster_submit(struct cluster *h, struct town_tx tx);
/* Advances the clock, and processes pending work. */
void cluster_tick(struct cluster *h, uint64_t now_ms);

#endif
