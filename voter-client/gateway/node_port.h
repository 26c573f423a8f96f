/*
 * node_port.h: a gateway's client for the nodes (port.h), with up to three connections to each.
 *
 * A node answers four requests of a connection at a time, and under load waits 25 ms to verify
 * ballots together.  One connection per node would therefore limit a gateway to about 300 ballots a
 * second.  A node allows four connections per key; the fourth stays free for a restart.
 */
#ifndef KALPIS_GATEWAY_NODE_PORT_H
#define KALPIS_GATEWAY_NODE_PORT_H

#include "common/net/port.h"

/* Sets up the connections to all nodes of the manifest. secret is the gateway's CURVE transport
 * key. */
MUST_USE enum status node_port_open(struct port *out, const struct manifest *m,
                                    const uint8_t *secret, struct fault *fault);

#endif
