/*
 * http.h: the gateway's HTTP server, on libmicrohttpd (remote.md §2, §5, §6).
 *
 * It runs in the caller's event loop.  Nothing is logged about a request.
 * common/http/peers.h bounds its connections.
 */
#ifndef KALPIS_GATEWAY_HTTP_H
#define KALPIS_GATEWAY_HTTP_H

#include "common/http/peers.h"
#include "voter-client/gateway/gateway.h"
#include "voter-client/gateway/inbox.h"

/* The content that the server offers. It must stay valid until http_run is called with another
 * site. */
struct http_site {
	struct gateway *gateway;         /* NULL: there is no election yet */
	const char *policy;              /* the voting page's Content-Security-Policy */
	const char *status_folder;       /* for /status/; "": none */
	const char *result_folder;       /* for /result/; "": none */
	struct inbox inbox;
};

struct http;

/* address is numeric, IPv4 or IPv6; port 0 is any free one.  ST_FORMAT: the address is invalid.
 * ST_EXISTS: the port is in use. */
MUST_USE enum status http_start(struct http **out, const char *address, uint16_t port);
/* Replaces any socket at this path.  Everybody who can reach its folder may connect. */
MUST_USE enum status http_start_local(struct http **out, const char *path);
void http_stop(struct http *h);
uint16_t http_port(const struct http *h);

/* The server's connections. They tell when to call http_run, in place of peers_run. */
const struct peers *http_peers(const struct http *h);
void http_run(struct http *h, const struct http_site *site, uint64_t now_ms);

#endif
