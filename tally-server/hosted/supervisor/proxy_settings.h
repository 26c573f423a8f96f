/*
 * proxy_settings.h: the section [proxy] of server.ini, for a server behind the operator's own
 * reverse proxy. Valid values need no quoting in any proxy's configuration.
 */
#ifndef KALPIS_SUPERVISOR_PROXY_SETTINGS_H
#define KALPIS_SUPERVISOR_PROXY_SETTINGS_H

#include "common/base/conf.h"

enum proxy_kind { PROXY_NONE, PROXY_NGINX, PROXY_APACHE, PROXY_TRAEFIK, PROXY_CADDY, PROXY_KINDS };

extern const char *const PROXY_SETTINGS_KINDS[PROXY_KINDS];   /* as server.ini spells them */

/* The strings point into the configuration. */
struct proxy_settings {
	enum proxy_kind kind;
	const char *upstream;            /* HOST:PORT, at which the proxy reaches this server */
	unsigned int port;               /* that PORT */
	const char *trusted;             /* the proxy's addresses and networks, separated by spaces */
	const char *certificate, *key;   /* the proxy's files; they may be the same, or "" */
};

/* PROXY_KINDS: there is no such kind. */
enum proxy_kind proxy_settings_kind(const char *name);
MUST_USE enum status proxy_settings_take(struct proxy_settings *out, const struct conf *conf,
                                         struct fault *fault);

#endif
