/*
 * settings.c: defines the settings in server.ini, loads them, and validates their values.
 */
#include "tally-server/hosted/supervisor/settings.h"

#include "common/base/address_filter.h"
#include "common/base/punycode.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/partners/partner_list.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"

#include <arpa/inet.h>
#include <string.h>
#include <strings.h>
#include <sys/statvfs.h>

enum { NAME_BYTES_MIN = 12, MAILS_MAX = 100000000, UNPRIVILEGED_PORT = 1024 };

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789.-"
#define PATH_CHARACTERS HOST_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ/_"

const struct conf_key SETTINGS_KEYS[] = {
	{ "server", "domain", CONF_TEXT, NULL, 1, 253,
	  "elections are at NAME.DOMAIN, and the console at console.DOMAIN" },
	{ "server", "port", CONF_NUMBER, "0", 0, 65535, "the port in public addresses; 0: the usual" },
	{ "server", "operator", CONF_FREE_TEXT, NULL, 1, LIMIT_TEXT_BYTES, "who runs this server" },
	{ "server", "contact", CONF_TEXT, NULL, 3, MAIL_ADDRESS_BYTES - 1, "the operator's address" },
	{ "server", "organisers", CONF_TEXT, "", 0, CONF_LINE_BYTES,
	  "who may create elections: addresses and @domains, or * for anybody on localhost" },
	{ "server", "check_address", CONF_NUMBER, "1", 0, 1,
	  "0 if members can reach the public addresses, but this server cannot" },
	{ "server", "names", CONF_TEXT, "", 0, CONF_LINE_BYTES,
	  "without a wildcard, the names that elections get, like vote1..30" },
	{ "tls", "certificate", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES,
	  "a PEM file with a certificate for *.DOMAIN and its key; empty: Caddy obtains one per name" },
	{ "mail", "from", CONF_FREE_TEXT, NULL, 3, LIMIT_TEXT_BYTES, "the sender of all mail" },
	{ "mail", "server", CONF_TEXT, NULL, 1, LIMIT_TEXT_BYTES, "the SMTP server, or SERVER:PORT" },
	{ "mail", "user", CONF_FREE_TEXT, "", 0, LIMIT_TEXT_BYTES, "the login, if one is needed" },
	{ "mail", "password", CONF_FREE_TEXT, "", 0, LIMIT_TEXT_BYTES, "its password" },
	{ "mail", "per_minute", CONF_NUMBER, "60", 1, MAILS_MAX, "the most mails in a minute" },
	{ "mail", "per_hour", CONF_NUMBER, "0", 0, MAILS_MAX, "the most in an hour; 0: no limit" },
	{ "mail", "per_day", CONF_NUMBER, "0", 0, MAILS_MAX, "the most in a day; 0: no limit" },
	{ "mail", "connections", CONF_NUMBER, "0", 0, 100, "the most at once; 0: no limit" },
	{ "backup", "target", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES, "USER@HOST:FOLDER, or none" },
	{ "backup", "same_host", CONF_TEXT, "no", 2, 3, "yes: the target may be on this machine" },
	{ "backup", "port", CONF_NUMBER, "22", 1, 65535, "the SSH port of that host" },
	{ "backup", "key", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES, "the key that encrypts backups" },
	{ "limits", "running", CONF_NUMBER, "30", 0, 250,
	  "elections that run at once; 0: as many as the memory allows" },
	{ "limits", "running_each", CONF_NUMBER, "10", 1, 250, "the same for one organiser" },
	{ "limits", "elections_each", CONF_NUMBER, "50", 1, 1000,
	  "unfinished elections, including drafts, that one organiser has created" },
	{ "limits", "members", CONF_NUMBER, "100000", 1, LIMIT_VOTERS, "members in one election" },
	{ "limits", "reserve_mb", CONF_NUMBER, "512", 0, 1 << 30,
	  "disk space that is kept free for running elections" },
	{ "ports", "first", CONF_NUMBER, "20000", 1024, 65535, "the first port for the nodes" },
	{ "ports", "last", CONF_NUMBER, "32767", 1024, 65535, "the last; each election needs 32 more" },
	{ "partners", "running_each", CONF_NUMBER, "5", 0, 250,
	  "running elections of one other server in which this one is a partner" },
	{ "partners", "exceptions", CONF_TEXT, "", 0, PARTNER_LIST_EXCEPTIONS_BYTES - 1,
	  "private addresses, networks and names at which partners may be contacted" },
	{ "proxy", "kind", CONF_TEXT, "none", 1, LIMIT_TEXT_BYTES,
	  "the reverse proxy in front of this server: nginx, apache, traefik, caddy or none" },
	{ "proxy", "upstream", CONF_TEXT, "127.0.0.1:8438", 1, 253,
	  "HOST:PORT, at which the proxy reaches this server" },
	{ "proxy", "trusted", CONF_TEXT, "127.0.0.1", 1, LIMIT_TEXT_BYTES,
	  "the addresses or networks from which the proxy connects" },
	{ "proxy", "certificate", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES,
	  "the proxy's file with a certificate for *.DOMAIN" },
	{ "proxy", "key", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES, "its key, if that is in another file" },
	{ "bounces", "server", CONF_TEXT, "", 0, 200,
	  "the IMAP server, or SERVER:PORT; local: a mail server runs `kalpis server bounce`" },
	{ "bounces", "user", CONF_FREE_TEXT, "", 0, LIMIT_TEXT_BYTES, "the login; empty: as for mail" },
	{ "bounces", "password", CONF_FREE_TEXT, "", 0, LIMIT_TEXT_BYTES, "that user's password" },
	{ "bounces", "folder", CONF_TEXT, "INBOX", 1, 100, "the folder in which bounces arrive" },
	{ "bounces", "address", CONF_TEXT, "", 0, MAIL_ADDRESS_BYTES - 1,
	  "where bounces go; empty: to the sender" },
	{ "bounces", "test_address", CONF_TEXT, "nobody@kalpis.invalid", 0, MAIL_ADDRESS_BYTES - 1,
	  "the setup mails it to cause a bounce; empty: no test" },
	{ "oauth", "tenant", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES,
	  "the Microsoft 365 tenant, or a token endpoint's URL; empty: log in with a password" },
	{ "oauth", "client_id", CONF_TEXT, "", 0, LIMIT_TEXT_BYTES, "the application's ID" },
	{ "oauth", "client_secret", CONF_FREE_TEXT, "", 0, LIMIT_TEXT_BYTES, "its secret" },
	{ "oauth", "scope", CONF_TEXT, "https://outlook.office365.com/.default", 0, LIMIT_TEXT_BYTES,
	  "what a token is requested for" },
	{ NULL, NULL, CONF_TEXT, NULL, 0, 0, NULL }
};

static bool format_origin(char out[static SETTINGS_ORIGIN_BYTES], const struct settings *s,
                          const char *name)
{
	char port[16] = "";

	if (s->port != 0)
		(void)snprintf(port, sizeof(port), ":%u", s->port);
	return bounded_printf(out, SETTINGS_ORIGIN_BYTES, "%s://%s.%s%s",
	                      s->is_local ? "http" : "https", name, s->domain, port);
}

void settings_origin(char out[static SETTINGS_ORIGIN_BYTES], const struct settings *s,
                     const char *name)
{
	if (!format_origin(out, s, name))
		out[0] = '\0';
}

static enum status refuse(const struct settings *s, const char *section, const char *key,
                          const char *what, struct fault *fault)
{
	(void)fault_set(fault, ST_CONFIG, "%s: %s", conf_origin(&s->conf, section, key),
	                fault_word(what));
	return ST_CONFIG;
}

static bool are_organisers(const struct settings *s)
{
	char entry[MAIL_ADDRESS_BYTES], address[MAIL_ADDRESS_BYTES];
	size_t len;

	for (const char *at = s->organisers; *(at += strspn(at, " ,")) != '\0'; at += len) {
		len = strcspn(at, " ,");
		(void)snprintf(entry, sizeof(entry), "%s%.*s", at[0] == '@' ? "a" : "", (int)len, at);
		if (strcmp(entry, "*") == 0 ? !s->is_local :
		    !mail_any_address(address, entry) || strcasecmp(address, entry) != 0)
			return false;
	}
	return true;
}

/* Is this empty, or an absolute path that a web server's configuration need not quote? */
static bool is_path(const char *text)
{
	return text[0] == '\0' || (text[0] == '/' && text[strspn(text, PATH_CHARACTERS)] == '\0');
}

static enum status check_domain(struct settings *s, struct fault *fault)
{
	const size_t taken = format_origin(s->console, s, "") ? strlen(s->console) :
	                     SETTINGS_ORIGIN_BYTES;

	if (s->domain[strspn(s->domain, HOST_CHARACTERS)] != '\0' || strstr(s->console, "..") != NULL ||
	    s->domain[strlen(s->domain) - 1] == '.' ||
	    (s->is_local ? s->proxy.kind != PROXY_NONE : strchr(s->domain, '.') == NULL))
		return refuse(s, "server", "domain",
		              FAULT_TEXT("this is not a domain name like vote.example.org"), fault);
	if (taken + NAME_BYTES_MIN >= SETTINGS_ORIGIN_BYTES)
		return refuse(s, "server", "domain", FAULT_TEXT("the domain leaves too little room for the "
		              "names of elections, whose addresses have at most 64 characters"), fault);
	s->name_max = SETTINGS_ORIGIN_BYTES - 1 - taken;
	if (s->name_max >= SETTINGS_NAME_BYTES)
		s->name_max = SETTINGS_NAME_BYTES - 1;
	if (!names_list_is_valid(s))
		return refuse(s, "server", "names", FAULT_TEXT("give up to 1000 different short names "
		              "without the domain, like \"vote1..30 board\", but none like www or console"),
		              fault);
	settings_origin(s->console, s, "console");
	s->host = strchr(s->console, '.') + 1;
	return ST_OK;
}

static enum status check(struct settings *s, struct fault *fault)
{
	const char *key = conf_text(&s->conf, "backup", "key"), *server = s->mail.server;
	const char *same_host = conf_text(&s->conf, "backup", "same_host");
	char address[MAIL_ADDRESS_BYTES];

	if (!mail_any_address(address, s->contact) || strcasecmp(address, s->contact) != 0)
		return refuse(s, "server", "contact", FAULT_TEXT("this is not an email address"), fault);
	if (!are_organisers(s))
		return refuse(s, "server", "organisers", FAULT_TEXT("give addresses like kim@example.org "
		              "or domains like @example.org, separated by spaces"), fault);
	if (!is_path(s->certificate))
		return refuse(s, "tls", "certificate", FAULT_TEXT("give a full path without spaces, like "
		              "/etc/caddy/kalpis.pem"), fault);
	if (!mail_any_address(address, s->from))
		return refuse(s, "mail", "from", FAULT_TEXT("this is not an email address"), fault);
	if (server[strspn(server, HOST_CHARACTERS ":")] != '\0')
		return refuse(s, "mail", "server", FAULT_TEXT("give a name in lower case, like "
		              "smtp.example.org or smtp.example.org:465"), fault);
	if (!oauth_is_tenant(s->mail.oauth.tenant))
		return refuse(s, "oauth", "tenant", FAULT_TEXT("give the tenant's ID, a domain like "
		              "example.onmicrosoft.com, or the HTTPS address of a token endpoint"), fault);
	if (s->backup[0] != '\0' && !offsite_is_place(s->backup))
		return refuse(s, "backup", "target", FAULT_TEXT("give a folder like "
		              "backup@other.example.org:kalpis"), fault);
	if (strcmp(same_host, "yes") != 0 && strcmp(same_host, "no") != 0)
		return refuse(s, "backup", "same_host", FAULT_TEXT("give yes or no"), fault);
	s->has_backup_key = key[0] != '\0';
	if (s->has_backup_key && hex_decode(s->backup_key, BOX_KEY_BYTES, key, strlen(key)) != ST_OK)
		return refuse(s, "backup", "key", FAULT_TEXT("this is not the key that the setup wrote"),
		              fault);
	if (s->first_port + SETTINGS_LEASE_PORTS - 1 > s->last_port)
		return refuse(s, "ports", "last", FAULT_TEXT("there are too few ports for one election"),
		              fault);
	if (!address_filter_is_valid(s->exceptions))
		return refuse(s, "partners", "exceptions", FAULT_TEXT("give addresses like 10.0.0.7 or "
		              "networks like 10.0.0.0/24, separated by spaces"), fault);
	return check_domain(s, fault);
}

enum proxy_kind settings_proxy_kind(const char *name)
{
	static const char *const NAMES[PROXY_KINDS] = { [PROXY_NONE] = "none",
		                                            [PROXY_NGINX] = "nginx",
		                                            [PROXY_APACHE] = "apache",
		                                            [PROXY_TRAEFIK] = "traefik",
		                                            [PROXY_CADDY] = "caddy" };
	enum proxy_kind kind = PROXY_NONE;

	while (kind < PROXY_KINDS && strcasecmp(name, NAMES[kind]) != 0)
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
	                       is_ipv6 ? 128 : 32) == ST_OK &&
	         bits > 0));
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
	const char *colon = text + strspn(text, HOST_CHARACTERS);
	uint64_t port;

	return colon > text && *colon == ':' &&
	               number_decode(&port, colon + 1, strlen(colon + 1), UINT16_MAX) == ST_OK ?
	           (unsigned int)port :
	           0;
}

static enum status take_proxy(struct settings *s, struct fault *fault)
{
	const struct conf *conf = &s->conf;
	struct proxy_settings *out = &s->proxy;

	out->kind = settings_proxy_kind(conf_text(conf, "proxy", "kind"));
	out->upstream = conf_text(conf, "proxy", "upstream");
	out->port = port_of(out->upstream);
	out->trusted = conf_text(conf, "proxy", "trusted");
	out->certificate = conf_text(conf, "proxy", "certificate");
	out->key = conf_text(conf, "proxy", "key");
	if (out->key[0] == '\0')
		out->key = out->certificate;
	if (out->kind == PROXY_KINDS)
		return refuse(s, "proxy", "kind",
		              FAULT_TEXT("give one of these: nginx, apache, traefik, caddy, "
		                         "none"),
		              fault);
	if (out->port < UNPRIVILEGED_PORT)
		return refuse(s, "proxy", "upstream",
		              FAULT_TEXT("give an address and a port above 1023, like "
		                         "127.0.0.1:8438"),
		              fault);
	if (!are_networks(out->trusted))
		return refuse(s, "proxy", "trusted",
		              FAULT_TEXT("give addresses like 10.0.0.7 or networks like "
		                         "10.0.0.0/24, separated by spaces"),
		              fault);
	if (!is_path(out->certificate) || !is_path(out->key))
		return refuse(s, "proxy", is_path(out->certificate) ? "key" : "certificate",
		              FAULT_TEXT("give a full path without spaces, like /etc/ssl/vote.pem"), fault);
	return ST_OK;
}

static enum status take_bounces(struct settings *s, struct fault *fault)
{
	const struct conf *c = &s->conf;
	const char *login = conf_text(c, "bounces", "user")[0] != '\0' ? "bounces" : "mail";
	const char *server = conf_text(c, "bounces", "server");
	const char *to = conf_text(c, "bounces", "address");
	char address[MAIL_ADDRESS_BYTES];

	s->bounces = (struct imap_account){ server, conf_text(c, login, "user"),
	                                    conf_text(c, login, "password"),
	                                    conf_text(c, "bounces", "folder"), s->mail.oauth };
	if (strcmp(login, "bounces") == 0 && s->bounces.password[0] != '\0')
		s->bounces.oauth.tenant = "";
	s->has_mailbox = server[0] != '\0' && strcmp(server, "local") != 0;
	s->mail.return_path = server[0] != '\0' ? to : "";
	if (server[strspn(server, HOST_CHARACTERS ":")] != '\0')
		return refuse(s, "bounces", "server", FAULT_TEXT("give a name in lower case, like "
		              "imap.example.org or imap.example.org:143"), fault);
	if (!punycode_is_ascii(s->bounces.folder) || strpbrk(s->bounces.folder, "\"\\") != NULL)
		return refuse(s, "bounces", "folder", FAULT_TEXT("use a folder whose name has no accents, "
		              "quotation marks or backslashes"), fault);
	if (to[0] != '\0' && (!mail_any_address(address, to) || strcmp(address, to) != 0))
		return refuse(s, "bounces", "address", FAULT_TEXT("this is not an email address"), fault);
	return ST_OK;
}

static enum status take_values(struct settings *s, struct fault *fault)
{
	const struct conf *c = &s->conf;

	s->domain = conf_text(c, "server", "domain");
	s->is_local = strcmp(s->domain, "localhost") == 0;
	s->port = (unsigned int)conf_number(c, "server", "port");
	s->operator_name = conf_text(c, "server", "operator");
	s->contact = conf_text(c, "server", "contact");
	s->organisers = conf_text(c, "server", "organisers");
	s->names = conf_text(c, "server", "names");
	s->has_names = s->names[strspn(s->names, " ,")] != '\0';
	s->certificate = conf_text(c, "tls", "certificate");
	s->from = conf_text(c, "mail", "from");
	s->checks_address = conf_number(c, "server", "check_address") != 0;
	s->mail_folder = dir_child(&s->home, FOLDERS_MAIL);
	s->mail = (struct smtp_account){ conf_text(c, "mail", "server"), conf_text(c, "mail", "user"),
	                                 conf_text(c, "mail", "password"), s->console,
	                                 (unsigned int)conf_number(c, "mail", "connections"),
	                                 s->mail_folder.path, NULL,
	                                 { conf_text(c, "oauth", "tenant"),
	                                   conf_text(c, "oauth", "client_id"),
	                                   conf_text(c, "oauth", "client_secret"),
	                                   conf_text(c, "oauth", "scope") } };
	s->mail_limits = (struct throttle_limits){ conf_number(c, "mail", "per_minute"),
	                                           conf_number(c, "mail", "per_hour"),
	                                           conf_number(c, "mail", "per_day") };
	const bool has_none = strcmp(conf_text(c, "backup", "target"), "none") == 0;

	s->backup = has_none ? "" : conf_text(c, "backup", "target");
	s->waives_backup_host = has_none || (s->backup[0] != '\0' &&
	                                     strcmp(conf_text(c, "backup", "same_host"), "yes") == 0);
	s->running_max = conf_number(c, "limits", "running");
	s->running_each_max = conf_number(c, "limits", "running_each");
	s->elections_each_max = conf_number(c, "limits", "elections_each");
	s->members_max = conf_number(c, "limits", "members");
	s->first_port = (unsigned int)conf_number(c, "ports", "first");
	s->last_port = (unsigned int)conf_number(c, "ports", "last");
	s->running_partner_max = conf_number(c, "partners", "running_each");
	s->exceptions = conf_text(c, "partners", "exceptions");
	return take_proxy(s, fault) == ST_OK && take_bounces(s, fault) == ST_OK ? check(s, fault) :
	                                                                          ST_CONFIG;
}

enum status settings_read(struct settings *s, const char *home, struct fault *fault)
{
	struct path path;
	enum status st;

	memset(s, 0, sizeof(*s));
	conf_init(&s->conf, SETTINGS_KEYS);
	if ((st = dir_open(&s->home, home, fault)) != ST_OK)
		return st;
	path = dir_path(&s->home, SETTINGS_FILE);
	if ((st = conf_load(&s->conf, path.text, fault)) == ST_NOT_FOUND)
		fault_next(fault, "To continue from a backup, use the command \"restore\". For a new "
		           "server, run: %s", "sudo kalpis server setup");
	else if (st == ST_OK && (st = take_values(s, fault)) != ST_OK)
		fault_next(fault, "Correct %s.", path.text);
	return st;
}

enum status settings_parse(struct settings *s, const struct dir *home, const char *name,
                           const char *text, size_t len, struct fault *fault)
{
	enum status st;

	memset(s, 0, sizeof(*s));
	conf_init(&s->conf, SETTINGS_KEYS);
	s->home = *home;
	st = conf_parse(&s->conf, name, text, len, fault);
	return st == ST_OK ? take_values(s, fault) : st;
}

void settings_release(struct settings *s)
{
	conf_free(&s->conf);
}

bool settings_has_room(const struct settings *s, uint64_t bytes)
{
	const uint64_t reserve = conf_number(&s->conf, "limits", "reserve_mb") << 20;
	struct statvfs disk;

	return statvfs(s->home.path, &disk) == 0 &&
	       (uint64_t)disk.f_bavail * disk.f_frsize >= reserve + bytes;
}

bool settings_lists(const struct settings *s, const char *address)
{
	const char *domain = strrchr(address, '@'), *at = s->organisers;

	while (domain != NULL && *(at += strspn(at, " ,")) != '\0') {
		const size_t len = strcspn(at, " ,");
		const char *wanted = at[0] == '@' ? domain : address;

		if ((len == 1 && at[0] == '*') ||
		    (strlen(wanted) == len && strncasecmp(at, wanted, len) == 0))
			return true;
		at += len;
	}
	return false;
}
