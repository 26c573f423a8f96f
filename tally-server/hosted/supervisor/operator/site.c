/*
 * site.c: writes Caddy's configuration for the server, and starts the services.
 */
#include "tally-server/hosted/supervisor/operator/site.h"

#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/system/caddy.h"
#include "tally-server/hosted/election/system/tools.h"

#include <stdlib.h>
#include <string.h>

#define OWN_CADDYFILE "Caddyfile"   /* with --home: the setup writes Caddy's settings here */
#define ROUTER_CADDYFILE "/etc/kalpis-router.caddy"

/* Before it obtains a certificate on demand, Caddy asks this URL, which it serves itself, whether
 * the host name is allowed. It cannot ask over a Unix socket. */
#define ASK "http://127.0.0.1:8439"
/* The arguments of `header_up` that remove every other cookie. */
#define ONLY_COOKIE(name) "Cookie \"^(?:(?:.*; )?(" name "=[^;]*))?.*$\" \"$1\""

static const struct dir ROOT = { "/" };

bool site_is_under_localhost(const struct settings *s)
{
	const char *last = strrchr(s->domain, '.');

	return last == NULL || strcmp(last, ".localhost") == 0;
}

static bool is_on_demand(const struct settings *s)
{
	return !s->is_local && s->certificate[0] == '\0' && s->proxy.kind == PROXY_NONE;
}

unsigned int site_port(const struct settings *s)
{
	return s->port != 0 ? s->port : s->is_local ? LISTENERS_HTTP : LISTENERS_HTTPS;
}

void site_put_domain_pattern(FILE *f, const struct settings *s)
{
	for (const char *c = s->domain; *c != '\0'; c++)
		(void)fprintf(f, *c == '.' ? "[%c]" : "%c", *c);
}

/* Writes a Caddy `map` that sets {kalpis_name} to the host name's first label. It accepts only
 * letters, digits and hyphens, because the value becomes part of a file path. */
static void put_name(FILE *f, const struct settings *s, const char *host)
{
	(void)fprintf(f, "\tmap %s {kalpis_name} {\n\t\t~^([a-z0-9-]+)[.]", host);
	site_put_domain_pattern(f, s);
	(void)fputs("$ \"${1}\"\n\t\tdefault _\n\t}\n", f);
}

/* Looks for the socket's folder, because the `file` matcher of newer versions of Caddy finds no
 * sockets. */
static void put_missing(FILE *f, const char *run)
{
	(void)fprintf(f, "\t@missing not file {\n\t\troot \"%s\"\n\t\ttry_files /{kalpis_name}/"
	              "\n\t}\n\trespond @missing \"There is no election at this address.\" 404\n", run);
}

/* Only the console and the sign-in front learn the client's address, to limit requests.  Only the
 * latter gets a cookie, and only its own, because those of a parent domain could exceed the limit
 * on headers. */
static void put_proxy(FILE *f, const struct settings *s, const char *matcher, const char *run)
{
	const bool is_console = strcmp(matcher, "@console ") == 0;
	const bool is_sign_in = strcmp(matcher, "@signin ") == 0;
	const char *cookies = !is_sign_in ? "-Cookie" :
	                      s->is_local ? ONLY_COOKIE("kalpis-signin") :
	                                    ONLY_COOKIE("__Host-kalpis-signin");
	const char *client = !is_console && !is_sign_in ? "\t\theader_up -X-Forwarded-For\n" :
	                     s->proxy.kind == PROXY_NONE ? "" :
	                     "\t\theader_up X-Forwarded-For {header.X-Forwarded-For}\n";

	(void)fprintf(f, "\treverse_proxy %s\"unix/%s/%s/http\" {\n%s\t\theader_up %s\n"
	              CADDY_PROXY_HEADERS
	              "\t\ttransport http {\n\t\t\tkeepalive 10s\n\t\t}\n\t}\n", matcher, run,
	              is_console ? "console" : "{kalpis_name}", client, cookies);
}

/* Refusing these requests makes a wrong configuration obvious. If they were served, all clients
 * would share one limit. In a container, the engine decides who can reach the port. */
static void begin_router(FILE *f, const struct proxy_settings *p)
{
	(void)fprintf(f, "# Written by kalpis server setup.\nhttp://:%u {\n", p->port);
	if (!container_is_inside())
		(void)fprintf(f, "\tbind %.*s\n", (int)strcspn(p->upstream, ":"), p->upstream);
	(void)fprintf(f, "\t@untrusted not remote_ip %s\n"
	              "\t@unnamed not header_regexp X-Forwarded-For .\n"
	              "\troute {\n"
	              "\t\trespond @untrusted \"" SITE_REFUSAL ": {remote_host} is not listed as "
	              "trusted under [proxy] in server.ini.\" 403\n"
	              "\t\trespond @unnamed \"" SITE_REFUSAL ": the proxy must set "
	              "X-Forwarded-For.\" 403\n"
	              "\t}\n", p->trusted);
}

static void begin_public_site(FILE *f, const struct settings *s)
{
	char origin[SETTINGS_ORIGIN_BYTES];

	settings_origin(origin, s, "*");
	(void)fprintf(f, "# Written by kalpis server setup.\n%s {\n", origin);
	if (s->is_local)
		(void)fputs("\tbind 127.0.0.1\n", f);
	else if (is_on_demand(s))
		(void)fprintf(f, "\ttls %s{\n\t\ton_demand\n\t}\n",
		              site_is_under_localhost(s) ? "internal " : "");
	else
		(void)fprintf(f, "\ttls %s %s\n", s->certificate, s->certificate);
}

static void put_sites(FILE *f, const struct settings *s, const char *run)
{
	if (s->proxy.kind == PROXY_NONE)
		begin_public_site(f, s);
	else
		begin_router(f, &s->proxy);
	if (!s->is_local)
		(void)fputs("\theader Strict-Transport-Security \"max-age=31536000\"\n", f);
	(void)fputs(CADDY_SITE_HEADERS, f);
	put_name(f, s, "{host}");
	put_missing(f, run);
	(void)fprintf(f, "\t@console host console.%s\n", s->domain);
	put_proxy(f, s, "@console ", run);
	(void)fprintf(f, "\t@signin host signin.%s\n", s->domain);
	put_proxy(f, s, "@signin ", run);
	put_proxy(f, s, "", run);
	(void)fputs("}\n", f);
	if (!is_on_demand(s))
		return;
	(void)fputs(ASK " {\n\tbind 127.0.0.1\n", f);
	put_name(f, s, "{query.domain}");
	put_missing(f, run);
	(void)fputs("\trespond 200\n}\n", f);
}

static enum status write_caddyfile(const struct settings *s, const char *path, const char *run,
                                   enum file_access access, struct fault *fault)
{
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "{\n\tadmin off\n" CADDY_OPTIONS "%s}\n", !is_on_demand(s) ? "" :
	              CADDY_KEEP_EXPIRED "\n\ton_demand_tls {\n\t\task " ASK "\n\t}\n");
	put_sites(d.f, s, run);
	return draft_save(&d, &ROOT, path, access, fault);
}

enum status site_write(const struct settings *s, struct fault *fault)
{
	return write_caddyfile(s, dir_path(&s->home, OWN_CADDYFILE).text,
	                       dir_path(&s->home, SETTINGS_OWN_RUN).text, FILE_PRIVATE, fault);
}

static enum status configure_router(struct rollback *r, const struct settings *s,
                                    struct fault *fault)
{
	enum status st;

	if ((st = caddy_withdraw_server(r, fault)) != ST_OK ||
	    (st = rollback_keep(r, ROUTER_CADDYFILE, fault)) != ST_OK)
		return st;
	return write_caddyfile(s, ROUTER_CADDYFILE, SETTINGS_RUN, FILE_PUBLIC, fault);
}

static enum status configure_caddy(struct rollback *r, const struct settings *s,
                                   struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	put_sites(d.f, s, SETTINGS_RUN);
	st = fclose(d.f) == 0 ? caddy_configure_server(r, d.text, is_on_demand(s) ? ASK : NULL, fault) :
	                        fault_set(fault, ST_NO_MEMORY, "not enough memory");
	free(d.text);
	if (st == ST_OK &&
	    (tool_is_unit(SITE_ROUTER, "enabled") || tool_is_unit(SITE_ROUTER, "active")))
		st = rollback_retire(r, SITE_ROUTER, fault);
	if (st == ST_OK && (st = rollback_keep(r, ROUTER_CADDYFILE, fault)) == ST_OK)
		(void)dir_remove(&ROOT, ROUTER_CADDYFILE);   /* without it, the router does not start */
	return st;
}

enum status site_install(struct rollback *r, const struct settings *s, struct fault *fault)
{
	const bool has_proxy = s->proxy.kind != PROXY_NONE;
	enum status st = has_proxy ? configure_router(r, s, fault) : configure_caddy(r, s, fault);

	/* kalpis-server starts these too, so the rollback must learn their state first. */
	if (st == ST_OK && has_proxy)
		st = rollback_systemctl(r, "enable", SITE_ROUTER, fault);
	if (st == ST_OK)
		st = rollback_systemctl(r, "enable", "kalpis-web", fault);
	return st != ST_OK ? st : caddy_start_with(r, has_proxy ? SITE_ROUTER : "caddy",
	                                           ARGV("kalpis-server", "kalpis-web"), fault);
}
