/*
 * service.h: the background process of one member.  It outlives the terminal.  It signs and
 * publishes this computer's bundle, verifies what arrives, and keeps the exchange process running.
 * For a trustee it also runs the server's guided workflow, which starts the node and submits the
 * others' transactions.
 *
 * Invariant: it receives nothing from the network, never asks for a passphrase, and cannot unlock a
 * person's key.
 */
#ifndef KALPIS_JOIN_SERVICE_SERVICE_H
#define KALPIS_JOIN_SERVICE_SERVICE_H

#include "common/transport/network/member.h"

/* Starts the service unless it is running. */
MUST_USE enum status service_start(const struct member *m, struct fault *fault);
/* Ends a service and node that another installation of Kalpis has started before an upgrade. */
MUST_USE enum status service_renew(const struct member *m, struct fault *fault);
/* Ends it, and waits.  A trustee's node keeps running. */
MUST_USE enum status service_stop(const struct member *m, struct fault *fault);
/* Stops a trustee's node, if it has one.  The service must have ended. */
MUST_USE enum status service_stop_node(const struct member *m, struct fault *fault);
/* The process itself. */
MUST_USE enum status service_serve(const struct member *m, struct fault *fault);

#endif
