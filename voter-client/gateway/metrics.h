/*
 * metrics.h: a gateway's metrics, as a text file for the Prometheus node exporter.
 *
 * Invariant: the metrics are totals and states, and identify no voter.
 */
#ifndef KALPIS_GATEWAY_METRICS_H
#define KALPIS_GATEWAY_METRICS_H

#include "voter-client/gateway/http.h"

MUST_USE enum status gateway_metrics_write(const char *path, const struct gateway *g,
                                           const struct http_figures *http);

#endif
