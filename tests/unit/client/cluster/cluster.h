/*
 * cluster.h: the four nodes of a town, as its kiosks meet them: the production code of their doors,
 * pools, promises, rules and stores.  In place of network and consensus stands the test, which says
 * who hears whom; where a quorum does, what waits in the leader's pool becomes the next block.
 *
 * Invariant: the nodes are honest, and the town's chain is the one that they made.
 */
#ifndef KALPIS_TESTS_CLUSTER_H
#define KALPIS_TESTS_CLUSTER_H

#include "common/net/port.h"
#include "tests/unit/lib/town.h"

enum { CLUSTER_NODES = 4, CLUSTER_KIOSKS = 2, CLUSTER_ALL = 0xf };

struct cluster;

/* Nodes that stand where the town stands.  number: of the kiosks, as registered. */
struct cluster *cluster_new(struct town *t, const uint16_t number[static CLUSTER_KIOSKS]);
void cluster_free(struct cluster *h);
/* What a kiosk asks them through. */
const struct port *cluster_port(struct cluster *h, unsigned int kiosk);

/* The nodes that this kiosk reaches, as a set. */
void cluster_reach(struct cluster *h, unsigned int kiosk, unsigned int nodes);
/* These nodes hear each other, and so do the others. */
void cluster_part(struct cluster *h, unsigned int nodes);
/* Officials hand this in at every node.  Frees tx. */
void cluster_submit(struct cluster *h, struct town_tx tx);
/* What waits is looked at, by a clock that goes on. */
void cluster_tick(struct cluster *h, uint64_t now_ms);

#endif
