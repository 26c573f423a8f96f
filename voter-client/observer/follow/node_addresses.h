/*
 * node_addresses.h: connects a reader to an election's nodes.
 */
#ifndef KALPIS_FOLLOW_NODE_ADDRESSES_H
#define KALPIS_FOLLOW_NODE_ADDRESSES_H

#include "common/base/cli.h"
#include "common/net/port.h"

/* Each word of `given`, such as "2=host:port", replaces the manifest's address of one node. */
MUST_USE enum status node_addresses_connect(struct port *port, const struct manifest *m,
                                            const struct cli_list *given, struct fault *fault);

#endif
