/*
 * caddy.h: adds Kalpis's sites to the Caddyfile of this machine.
 *
 * Invariant: Caddy's files change only after Caddy has accepted the new configuration.
 */
#ifndef KALPIS_HOST_SYSTEM_CADDY_H
#define KALPIS_HOST_SYSTEM_CADDY_H

#include "tally-server/hosted/election/system/listeners.h"
#include "tally-server/hosted/election/system/rollback.h"

/* For a site and for its reverse_proxy. Caddy's own compression is wanted, so it sees
 * `no-transform` only afterwards. CDNs name or locate the client in many headers. */
#define CADDY_SITE_HEADERS \
	"\tencode gzip\n\theader {\n\t\tCache-Control \"no-store, no-transform\"\n\t\tdefer\n\t}\n"
#define CADDY_PROXY_HEADERS \
	"\t\theader_down -Cache-Control\n\t\theader_up -Forwarded\n\t\theader_up -*IP\n" \
	"\t\theader_up -CF-*\n\t\theader_up -CloudFront-*\n\t\theader_up -X-Envoy-*\n" \
	"\t\theader_up -X-Original-*\n"

/* Global options. Caddy would wait for a request without limit, so it gets the gateway's time-outs.
 * The loggers would record a voter's IP address: when a request fails, or when it is the first to
 * need a certificate. */
#define CADDY_EXCLUDE "exclude http.log.error http.handlers.reverse_proxy tls.on_demand"
#define CADDY_LOG "\tlog {\n\t\t" CADDY_EXCLUDE "\n\t}"
#define CADDY_OPTIONS \
	"\tservers {\n\t\ttimeouts {\n\t\t\tread_header 15s\n\t\t\tread_body 6m\n" \
	"\t\t\tidle 60s\n\t\t}\n\t\tmax_header_size 64KiB\n\t}\n" CADDY_LOG "\n"
/* A global option. Caddy 2.6 hangs on a name whose expired on-demand certificate it has cached and
 * has since deleted from its storage. With this, it deletes certificates only when it starts. */
#define CADDY_KEEP_EXPIRED "\tstorage_clean_interval 36500d"

/* Adds the site of `kalpis online`, which forwards `origin` to the gateway on the local `port`.
 * Needs root. origin and port are written as they are, so the caller must have checked them. */
MUST_USE enum status caddy_configure(struct rollback *r, const char *origin, const char *port,
                                     struct fault *fault);
/*
 * Adds the sites of `kalpis server`, and lets Caddy obtain a certificate for any name that the URL
 * `ask` approves, unless that is NULL.  Needs root.  The site of `kalpis online` may be added
 * before or afterwards.
 */
MUST_USE enum status caddy_configure_server(struct rollback *r, const char *sites, const char *ask,
                                            struct fault *fault);
/* Enables and starts `units`, and then enables and restarts the unit `caddy`. Needs root. */
MUST_USE enum status caddy_start_with(struct rollback *r, const char *caddy,
                                      const char *const units[], struct fault *fault);
/* For a server behind a proxy: removes its sites from the machine's Caddy, and disables that Caddy
 * if it only waits for the proxy's ports. Needs root. */
MUST_USE enum status caddy_withdraw_server(struct rollback *r, struct fault *fault);

/* Is this the Caddy of that systemd unit? */
bool caddy_is_listener(const struct listener *l, const char *unit);
/* The program, if any, that has port 80 or https_port in place of the machine's Caddy, or that will
 * want them after a reboot. Needs root. */
struct listener caddy_find_rival(unsigned int https_port);

#endif
