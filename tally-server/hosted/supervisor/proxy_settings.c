/*
 * proxy_settings.c: validates the section [proxy] of server.ini.
 */
#include "tally-server/hosted/supervisor/proxy_settings.h"

#include "common/text/number.h"
#include "tally-server/hosted/supervisor/settings.h"

#include <arpa/inet.h>
#include <string.h>
#include <strings.h>

enum { UNPRIVILEGED_PORT = 1024 };

const char *const PROXY_SETTINGS_KINDS[PROXY_KINDS] = {
	[PROXY_NONE] = "none", [PROXY_NGINX] = "nginx", [PROXY_APACHE] = "apache",
	[PROXY_TRAEFIK] = "traefik", [PROXY_CADDY] = "caddy"
};

enum proxy_kind proxy_settings_kind(const char *name)
{
	enum proxy_kind kind = PROXY_NONE;

	while (kind < PROXY_KINDS && strcasecmp(name, PROXY_SETTINGS_KINDS[kind]) != 0)
		kind++;
	return kind;
}

/* A prefix of length 0 is refused, because it would trust every client. */
static bool is_network(const char *text, size_t len)
{
	const size_t address_len = strcspn(text, "/ ");
	const char *address = FORMAT("%.*s", (int)address_len, text);
	const bool is_ipv6 = strchr(address, ':') != NULL;
	struct in6_addr parsed;
	uint64_t bits;

	return inet_pton(is_ipv6 ? AF_INET6 : AF_INET, address, &parsed) == 1 &&
	       (address_len == len ||
	        (number_decode(&bits, text + address_len + 1, len - address_len - 1,
	                       is_ipv6 ? 128 : 32) == ST_OK && bits > 0));
}

static bool are_networks(const char *list)
{
	size_t len = 0;

	for (const char *at = list; *(at += strspn(at, " ")) != '\0'; at += len)
		if (!is_network(at, len = strcspn(at, " ")))
			return false;
	return len > 0;
}

/* 0: the text is not HOST:PORT. */
static unsigned int port_of(const char *text)
{
	const char *colon = text + strspn(text, SETTINGS_HOST_CHARACTERS);
	uint64_t port;

	return colon > text && *colon == ':' &&
	       number_decode(&port, colon + 1, strlen(colon + 1), UINT16_MAX) == ST_OK ?
	       (unsigned int)port : 0;
}

static enum status refuse(const struct conf *conf, const char *key, const char *what,
                          struct fault *fault)
{
	return fault_set(fault, ST_CONFIG, "%s: %s", conf_origin(conf, "proxy", key), what);
}

enum status proxy_settings_take(struct proxy_settings *out, const struct conf *conf,
                                struct fault *fault)
{
	out->kind = proxy_settings_kind(conf_text(conf, "proxy", "kind"));
	out->upstream = conf_text(conf, "proxy", "upstream");
	out->port = port_of(out->upstream);
	out->trusted = conf_text(conf, "proxy", "trusted");
	out->certificate = conf_text(conf, "proxy", "certificate");
	out->key = conf_text(conf, "proxy", "key");
	if (out->key[0] == '\0')
		out->key = out->certificate;
	if (out->kind == PROXY_KINDS)
		return refuse(conf, "kind", fault_word("give one of these: nginx, apache, traefik, caddy, "
		                                       "none"), fault);
	if (out->port < UNPRIVILEGED_PORT)
		return refuse(conf, "upstream", fault_word("give an address and a port above 1023, like "
		                                           "127.0.0.1:8438"), fault);
	if (!are_networks(out->trusted))
		return refuse(conf, "trusted", fault_word("give addresses like 10.0.0.7 or networks like "
		                                          "10.0.0.0/24, separated by spaces"), fault);
	if (!settings_is_path(out->certificate) || !settings_is_path(out->key))
		return refuse(conf, settings_is_path(out->certificate) ? "key" : "certificate",
		              fault_word("give a full path without spaces, like /etc/ssl/vote.pem"), fault);
	return ST_OK;
}
