/*
 * proxy_config.c: writes the site for nginx, Apache, Traefik or Caddy.
 */
#include "tally-server/hosted/supervisor/operator/proxy_config.h"

#include "common/http/envelope.h"
#include "tally-server/hosted/election/system/listeners.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/site.h"

#include <string.h>

/* Both exceed the console's limits, so that organisers get its explanation and not the proxy's. */
enum { BODY_MB = (ENVELOPE_UPLOAD_BYTES >> 20) + 1, ANSWER_S = 360 };

/* The only site on IPv6 would receive the other sites' visitors, so it listens there only if nginx
 * already does. nginx's error log names clients too. */
static void begin_nginx_site(FILE *f, const struct settings *s, unsigned int port, const char *ssl)
{
	const struct listener l = listeners_find(port);
	const bool has_ipv6 = l.port != 0 ? l.has_ipv6 : listeners_find(LISTENERS_HTTP).has_ipv6;

	(void)fprintf(f, "server {\n"
	              "    listen %u%s;\n"
	              "    %slisten [::]:%u%s;\n"
	              "    server_name *.%s;\n"
	              "    access_log off;\n"
	              "    error_log /dev/null;\n",
	              port, ssl, has_ipv6 ? "" : "# If your other sites use IPv6: ", port, ssl,
	              s->domain);
}

static void put_nginx(FILE *f, const struct settings *s)
{
	(void)fputs("# Kalpis behind nginx: " PROXY_CONFIG_NGINX "\n", f);
	begin_nginx_site(f, s, site_port(s), " ssl");
	(void)fprintf(f, "    ssl_certificate %s;\n"
	              "    ssl_certificate_key %s;\n"
	              "    client_max_body_size %dm;\n"
	              "    location / {\n"
	              "        proxy_pass http://%s;\n"
	              "        proxy_http_version 1.1;\n"
	              "        proxy_set_header Host $host;\n"
	              "        proxy_set_header X-Forwarded-For $remote_addr;\n"
	              "        proxy_read_timeout %ds;\n"
	              "        proxy_intercept_errors off;\n"
	              "        # Keep member lists and voting codes off the disk.\n"
	              "        proxy_request_buffering off;\n"
	              "        proxy_max_temp_file_size 0;\n"
	              "        proxy_cache off;\n"
	              "    }\n"
	              "}\n", s->proxy.certificate, s->proxy.key, BODY_MB, s->proxy.upstream, ANSWER_S);
	if (s->port != 0)
		return;
	begin_nginx_site(f, s, LISTENERS_HTTP, "");
	(void)fputs("    return 301 https://$host$request_uri;\n}\n", f);
}

static void begin_apache_site(FILE *f, const struct settings *s, unsigned int port)
{
	(void)fprintf(f, "<VirtualHost *:%u>\n"
	              "    ServerName console.%s\n"
	              "    ServerAlias *.%s\n"
	              "    CustomLog /dev/null -\n"
	              "    ErrorLog /dev/null\n", port, s->domain, s->domain);
}

/* Outside a Location, the main server's ProxyPass lines would come first, and send organisers'
 * requests to another site. */
static void put_apache(FILE *f, const struct settings *s)
{
	(void)fputs("# Kalpis behind Apache: " PROXY_CONFIG_APACHE "\n"
	            "# It needs: a2enmod ssl proxy_http alias\n", f);
	begin_apache_site(f, s, site_port(s));
	(void)fprintf(f, "    SSLEngine on\n"
	              "    SSLCertificateFile %s\n"
	              "    SSLCertificateKeyFile %s\n"
	              "    LimitRequestBody %d\n"
	              "    ProxyPreserveHost On\n"
	              "    ProxyAddHeaders On\n"
	              "    ProxyErrorOverride Off\n"
	              "    <Location />\n"
	              "        ProxyPass http://%s/ timeout=%d retry=0 disablereuse=On\n"
	              "    </Location>\n"
	              "</VirtualHost>\n",
	              s->proxy.certificate, s->proxy.key, BODY_MB << 20, s->proxy.upstream, ANSWER_S);
	if (s->port != 0)
		return;
	begin_apache_site(f, s, LISTENERS_HTTP);
	(void)fputs("    <Location />\n"
	            "        Redirect permanent \"https://%{HTTP_HOST}%{REQUEST_URI}\"\n"
	            "    </Location>\n"
	            "</VirtualHost>\n", f);
}

/* A router's default priority is the length of its rule, with which this one would displace other
 * sites under the domain. It gets just less than the shortest rule for such a site. */
static void put_traefik_router(FILE *f, const struct settings *s, const char *name,
                               const char *option)
{
	(void)fprintf(f, "    %s:\n"
	              "      rule: HostRegexp(`^[a-z0-9-]+[.]", name);
	site_put_domain_pattern(f, s);
	(void)fprintf(f, "$`)\n"
	              "      priority: %zu\n"
	              "      service: kalpis\n"
	              "      observability: {accessLogs: false, tracing: false}\n"
	              "      %s\n", strlen("Host(`.`)") + strlen(s->domain), option);
}

/* Traefik can limit a body only with its buffering middleware, which writes it to the disk. */
static void put_traefik(FILE *f, const struct settings *s)
{
	(void)fprintf(f, "# Kalpis behind Traefik 3.3 or later: kalpis.yaml in its file provider's "
	              "folder.\n"
	              "# Kalpis limits uploads itself. A middleware of yours must allow %d MB.\n"
	              "http:\n"
	              "  routers:\n", BODY_MB);
	put_traefik_router(f, s, "kalpis", "tls: {}");
	put_traefik_router(f, s, "kalpis-http", "middlewares: [kalpis-https]");
	(void)fprintf(f, "  middlewares:\n"
	              "    kalpis-https:\n"
	              "      redirectScheme: {scheme: https, port: \"%u\", permanent: true}\n"
	              "  services:\n"
	              "    kalpis:\n"
	              "      loadBalancer:\n"
	              "        servers:\n"
	              "          - url: http://%s\n", site_port(s), s->proxy.upstream);
	if (s->proxy.certificate[0] != '\0')
		(void)fprintf(f, "tls:\n"
		              "  certificates:\n"
		              "    - certFile: %s\n"
		              "      keyFile: %s\n", s->proxy.certificate, s->proxy.key);
}

/* Caddy 2.8 renamed the directive skip_log to log_skip. Each only sets the variable of its name, so
 * setting both works in every version. */
#define CADDY_NO_LOG "\tvars {\n\t\tskip_log true\n\t\tlog_skip true\n\t}\n"

/* Caddy orders a certificate for each address of a site, so a list of names must be spelled out. */
static void begin_caddy_site(FILE *f, const struct settings *s, const char *scheme,
                             const char *host)
{
	char name[SETTINGS_NAME_BYTES];

	if (!s->has_names)
		(void)fprintf(f, "%s://*.%s", scheme, host);
	for (size_t i = 0; names_list_get(name, s, i); i++)
		(void)fprintf(f, "%s%s://%s.%s", i == 0 ? "" : ",\n", scheme, name, host);
	(void)fputs(" {\n", f);
}

static void put_caddy(FILE *f, const struct settings *s)
{
	(void)fprintf(f, "# Kalpis behind Caddy: put this first in the Caddyfile, and merge the global "
	              "options with yours.\n"
	              "{\n"
	              "\tlog {\n"
	              "\t\texclude http.log.error http.handlers.reverse_proxy\n"
	              "\t}\n"
	              "}\n");
	begin_caddy_site(f, s, "https", s->host);
	if (s->proxy.certificate[0] != '\0')
		(void)fprintf(f, "\ttls %s %s\n", s->proxy.certificate, s->proxy.key);
	(void)fprintf(f, CADDY_NO_LOG
	              "\trequest_body {\n"
	              "\t\tmax_size %dMiB\n"
	              "\t}\n"
	              "\treverse_proxy %s\n"
	              "}\n", BODY_MB, s->proxy.upstream);
	if (s->port != 0)
		return;
	begin_caddy_site(f, s, "http", s->domain);
	(void)fputs(CADDY_NO_LOG "\tredir https://{host}{uri} permanent\n}\n", f);
}

void proxy_config_put(FILE *f, const struct settings *s)
{
	static void (*const WRITERS[PROXY_KINDS])(FILE *, const struct settings *) = {
		[PROXY_NGINX] = put_nginx, [PROXY_APACHE] = put_apache, [PROXY_TRAEFIK] = put_traefik,
		[PROXY_CADDY] = put_caddy
	};

	if (s->proxy.kind != PROXY_NONE)
		WRITERS[s->proxy.kind](f, s);
}
