/*
 * site.h: sets up the Caddy that forwards NAME.DOMAIN to the socket RUN/NAME/http. Its
 * configuration does not change with the elections.
 *
 * Normally this is the machine's Caddy, which also provides TLS. Behind the operator's own proxy it
 * is the router: a separate instance with one plain HTTP port, which serves only that proxy.
 */
#ifndef KALPIS_OPERATOR_SITE_H
#define KALPIS_OPERATOR_SITE_H

#include "tally-server/hosted/election/system/rollback.h"
#include "tally-server/hosted/supervisor/settings.h"

#define SITE_ROUTER  "kalpis-router"                 /* its systemd unit */
#define SITE_REFUSAL "Kalpis refuses this request"   /* how the router's refusals begin */

/* Configures Caddy, and starts it and the server's systemd units. Needs root. */
MUST_USE enum status site_install(struct rollback *r, const struct settings *s,
                                  struct fault *fault);
/* For a server that is not installed: writes the file `Caddyfile` in its home folder. */
MUST_USE enum status site_write(const struct settings *s, struct fault *fault);
/* The port to which browsers connect. */
unsigned int site_port(const struct settings *s);
/* Writes a regular expression that matches the domain. */
void site_put_domain_pattern(FILE *f, const struct settings *s);
/* Is the domain localhost or a name under it? Browsers and curl resolve such names without DNS, and
 * no public authority certifies them. */
bool site_is_under_localhost(const struct settings *s);

#endif
