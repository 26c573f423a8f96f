/*
 * site.h: sets up Caddy, the reverse proxy in front of the server. Its configuration does not
 * change with the elections: Caddy forwards NAME.DOMAIN to the socket RUN/NAME/http, and obtains a
 * TLS certificate for that name if the socket exists and DOMAIN is not localhost.
 */
#ifndef KALPIS_OPERATOR_SITE_H
#define KALPIS_OPERATOR_SITE_H

#include "tally-server/supervisor/settings.h"

/* Configures Caddy, starts it and the server's two systemd units, and waits until the console
 * answers. It needs root, and uses home_as_root. */
MUST_USE enum status site_install(const struct settings *s, struct fault *fault);
/* For a server that is not installed: writes the file `Caddyfile` in its home folder. */
MUST_USE enum status site_write(const struct settings *s, struct fault *fault);
/* Checks that host names under the server's domain resolve in DNS. A domain under localhost passes
 * without a lookup. */
MUST_USE enum status site_check_dns(const struct settings *s, struct fault *fault);
/* Checks that Caddy's user can read the key of the wildcard certificate, if any. Needs root. */
MUST_USE enum status site_check_certificate(const struct settings *s, struct fault *fault);
/* Requests /health at the console's public address. If may_retry, retries for about 90 seconds. */
MUST_USE enum status site_check_health(const struct settings *s, bool may_retry,
                                       struct fault *fault);
/* Is the domain localhost or a name under it? Browsers and curl resolve such names without DNS, and
 * no public authority certifies them. */
bool site_is_under_localhost(const struct settings *s);

#endif
