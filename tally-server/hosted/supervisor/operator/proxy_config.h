/*
 * proxy_config.h: the configuration for the operator's reverse proxy (docs/run/proxy.md).
 *
 * Every kind forwards all names under the domain with their Host header, puts the client's address
 * last in X-Forwarded-For, allows the largest upload, and logs no requests.
 */
#ifndef KALPIS_OPERATOR_PROXY_CONFIG_H
#define KALPIS_OPERATOR_PROXY_CONFIG_H

#include "tally-server/hosted/supervisor/settings.h"

/* On Debian. Both servers make the first site their default, so these names must sort last. */
#define PROXY_CONFIG_NGINX  "/etc/nginx/sites-enabled/zz-kalpis.conf"
#define PROXY_CONFIG_APACHE "/etc/apache2/sites-enabled/zz-kalpis.conf"

/* Writes nothing if the server has no proxy. */
void proxy_config_put(FILE *f, const struct settings *s);

#endif
