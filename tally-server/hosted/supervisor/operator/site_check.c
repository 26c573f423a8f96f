/*
 * site_check.c: what the setup checks before and after it changes the machine.
 */
#include "tally-server/hosted/supervisor/operator/site_check.h"

#include "common/base/clock.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/system/caddy.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/api/instance.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/site.h"

#include <fts.h>
#include <grp.h>
#include <netdb.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>

#define SYSTEMD_RUNNING "/run/systemd/system"
#define FORGED_CLIENT "192.0.2.1"   /* reserved for documentation */

static const struct dir ROOT = { "/" };

/* --- services and ports ----------------------------------------------------------------------- */

bool site_check_is_running(const struct dir *home)
{
	return dir_probe_lock(home, FOLDERS_LOCK) == ST_AGAIN;
}

/* SETTINGS_HOME may be a symbolic link to another disk. */
static bool is_under_systemd(const struct dir *home)
{
	struct dir installed;

	return dir_open(&installed, SETTINGS_HOME, NULL) == ST_OK &&
	       strcmp(home->path, installed.path) == 0 && dir_has(&ROOT, SYSTEMD_RUNNING);
}

/* Without D-Bus, systemctl answers only root, so systemd's own links are read as well. */
static bool is_active(const char *unit)
{
	struct stat link;

	return lstat(FORMAT("/run/systemd/units/invocation:%s.service", unit), &link) == 0 ||
	       tool_is_unit(unit, "active");
}

static bool is_enabled(const char *unit)
{
	return file_is_there(FORMAT("/etc/systemd/system/multi-user.target.wants/%s.service", unit)) ||
	       tool_is_unit(unit, "enabled");
}

static const char *enable_command(const struct settings *s)
{
	return s->proxy.kind == PROXY_NONE ? "sudo systemctl enable --now kalpis-server caddy" :
	                                     "sudo systemctl enable --now kalpis-server";
}

static enum status check_units(const struct settings *s, struct fault *fault)
{
	const bool uses_caddy = s->proxy.kind == PROXY_NONE;
	const char *const units[] = { "kalpis-server", "kalpis-web",
	                              uses_caddy ? "caddy" : SITE_ROUTER };
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(units) / sizeof(units[0]); i++)
		if (!is_active(units[i]))
			st = fault_set(fault, ST_CONFIG, "the service %s is not running", units[i]);
	if (st != ST_OK)
		fault_next(fault, "Run: %s", enable_command(s));
	return st;
}

const char *site_check_boot(const struct settings *s)
{
	return !is_under_systemd(&s->home) || (is_enabled("kalpis-server") &&
	       (s->proxy.kind != PROXY_NONE || is_enabled("caddy"))) ? NULL : enable_command(s);
}

enum status site_check_services(const struct settings *s, struct fault *fault)
{
	enum status st = ST_OK;

	if (is_under_systemd(&s->home)) {
		st = check_units(s, fault);
	} else if (!site_check_is_running(&s->home)) {
		st = fault_set(fault, ST_CONFIG, "the service %s is not running", "kalpis-server");
		fault_next(fault, "Run: %s", container_is_inside() ? "docker compose up -d" :
		                             "kalpis server serve --home FOLDER");
	}
	return st;
}

/* A container cannot see the processes of another, so it assumes that a running server is the one
 * that has the ports. */
static struct listener find_rival_of_container(const struct settings *s)
{
	struct listener l = { 0 };

	if (site_check_is_running(&s->home))
		return l;
	if (s->proxy.kind != PROXY_NONE)
		return listeners_find(s->proxy.port);
	l = listeners_find(site_port(s));
	return l.port != 0 || s->is_local ? l : listeners_find(LISTENERS_HTTP);
}

struct listener site_check_rival(const struct settings *s)
{
	struct listener l;

	if (container_is_inside())
		return find_rival_of_container(s);
	home_as_root(true);
	l = s->proxy.kind == PROXY_NONE ? caddy_find_rival(site_port(s)) :
	                                  listeners_find(s->proxy.port);
	if (s->proxy.kind != PROXY_NONE && caddy_is_listener(&l, SITE_ROUTER))
		l.port = 0;
	home_as_root(false);
	return l;
}

enum status site_check_ports(const struct settings *s, struct fault *fault)
{
	const struct listener l = site_check_rival(s);
	enum status st;

	if (l.port == 0 || l.is_stopped)
		return ST_OK;
	st = listeners_refuse(&l, fault);
	if (s->proxy.kind != PROXY_NONE)
		fault_next(fault, "Choose another port for Kalpis (upstream under [proxy]).");
	else
		fault_next(fault, "Kalpis can run behind that program: see %s.",
		           container_is_inside() ? "docs/run/container.md" : "docs/run/proxy.md");
	return st;
}

/* --- owners ----------------------------------------------------------------------------------- */

static bool has_package_owners(const struct stat *home)
{
	const struct passwd *user = getpwnam("kalpis-server");
	const struct group *group = getgrnam("kalpis-web");

	return user == NULL || group == NULL ||
	       (home->st_uid == user->pw_uid && home->st_gid == group->gr_gid);
}

/* The web user must be able to write a gateway's files. After a move, it does so as the group. */
static bool has_wrong_owner(const FTSENT *e, const struct stat *home, bool has_web_user)
{
	const struct stat *info = e->fts_statp;

	if (e->fts_level == FTS_ROOTLEVEL)
		return has_web_user && !has_package_owners(home);
	if (info->st_uid != home->st_uid)
		return info->st_uid == 0;
	return has_web_user && strstr(e->fts_path, "/" LAYOUT_GATEWAY_DATA "/") != NULL &&
	       (info->st_gid != home->st_gid || (info->st_mode & S_IWGRP) == 0);
}

enum status site_check_owners(const struct dir *home, struct fault *fault)
{
	const bool has_web_user = is_under_systemd(home);
	struct dir root = *home;
	enum status st = ST_OK;
	struct stat top;
	FTS *tree;

	if (stat(home->path, &top) != 0 ||
	    (tree = fts_open((char *[]){ root.path, NULL }, FTS_PHYSICAL | FTS_NOCHDIR, NULL)) == NULL)
		return ST_OK;
	for (const FTSENT *e; st == ST_OK && (e = fts_read(tree)) != NULL;)
		if (e->fts_info != FTS_NS && e->fts_info != FTS_ERR &&
		    has_wrong_owner(e, &top, has_web_user)) {
			st = fault_set(fault, ST_DENIED, "%s has the wrong owner", e->fts_path);
			text_mask(fault->what); /* the web user chooses some names */
			fault_next(fault, "Correct the owners as described in %s.",
			           "docs/run/troubleshooting.md");
		}
	(void)fts_close(tree);
	return st;
}

/* --- names and certificates ------------------------------------------------------------------- */

static bool is_in_dns(const struct settings *s, const char *name)
{
	struct addrinfo *found;

	if (getaddrinfo(FORMAT("%s.%s", name, s->domain), NULL, NULL, &found) != 0)
		return false;
	freeaddrinfo(found);
	return true;
}

enum status site_check_dns(const struct settings *s, struct fault *fault)
{
	enum { MISSING_SHOWN = 10 };
	char name[SETTINGS_NAME_BYTES], missing[MISSING_SHOWN * (SETTINGS_NAME_BYTES + 2)] = "";
	unsigned int count = 0;

	if (site_is_under_localhost(s))
		return ST_OK;
	for (size_t i = 0; names_list_get(name, s, i); i++)
		if (!is_in_dns(s, name) && count++ < MISSING_SHOWN)
			bounded_append(missing, sizeof(missing), ", ", "%s", name);
	if (count > 0) {
		(void)fault_set(fault, ST_CONFIG, "these names under %s are not in the DNS: %s", s->domain,
		                missing);
		if (count > MISSING_SHOWN)
			fault_why(fault,
			          words_count(words_locale(), "%u more name is missing too.",
			                      "%u more names are missing too.", count - MISSING_SHOWN),
			          count - MISSING_SHOWN);
		fault_next(fault, "Add a record with this server's IP address for each name in your "
		                  "list, and for console, signin and test-ballot.");
		return ST_CONFIG;
	}
	if (s->has_names || is_in_dns(s, FORMAT("test-%llu", (unsigned long long)clock_unix_s())))
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG, "names under %s are not in the DNS", s->domain);
	fault_why(fault, "If you cannot add a wildcard record, use a list of names: see %s.",
	          "docs/run/proxy.md");
	fault_next(fault, "Add a record for *.%s with this server's IP address.", s->domain);
	return ST_CONFIG;
}

static bool is_certified(char out[static DIR_TEXT], const struct settings *s, const char *file,
                         const char *name)
{
	return tool_capture(&ROOT, out, DIR_TEXT, NULL,
	                    ARGV("openssl", "x509", "-noout", "-pubkey", "-in", file, "-checkhost",
	                         FORMAT("%s.%s", name, s->domain))) == ST_OK &&
	       strstr(out, "does match") != NULL;
}

/* Checks that the certificate has every name that this server uses. `out` gets its public key. */
static enum status check_names(char out[static DIR_TEXT], const struct settings *s,
                               const char *file, struct fault *fault)
{
	char name[SETTINGS_NAME_BYTES];

	if (!s->has_names && !is_certified(out, s, file, "any-election"))
		return fault_set(fault, ST_CONFIG, "there is no certificate for *.%s in %s", s->domain,
		                 file);
	for (size_t i = 0; names_list_get(name, s, i); i++)
		if (!is_certified(out, s, file, name))
			return fault_set(fault, ST_CONFIG, "there is no certificate for %s.%s in %s", name,
			                 s->domain, file);
	return ST_OK;
}

enum status site_check_certificate(const struct settings *s, struct fault *fault)
{
	char certified[DIR_TEXT];
	enum status st;

	if (s->is_local || s->certificate[0] == '\0' || s->proxy.kind != PROXY_NONE)
		return ST_OK;
	home_as_root(true);
	st = tool_run(&ROOT, fault, ARGV("runuser", "-u", "caddy", "--", "grep", "-q", "PRIVATE KEY",
	                                 s->certificate));
	if (st == ST_OK && s->has_names)
		st = check_names(certified, s, s->certificate, fault);
	home_as_root(false);
	if (st != ST_IO)
		return st;
	(void)fault_set(fault, ST_CONFIG, "Caddy cannot read a certificate with its key from %s",
	                s->certificate);
	fault_next(fault, "Put both into that file, and let the user caddy read it. The server guide "
	           "has a script for this.");
	return ST_CONFIG;
}

/* Apache's own check does not read certificates, and a reload with a bad one stops every site. */
static enum status check_key_pair(const struct settings *s, struct fault *fault)
{
	const char *certificate = s->proxy.certificate, *key = s->proxy.key;
	char certified[DIR_TEXT], public_key[DIR_TEXT];

	if (check_names(certified, s, certificate, fault) != ST_OK)
		return ST_CONFIG;
	if (tool_capture(&ROOT, public_key, sizeof(public_key), NULL,
	                 ARGV("openssl", "pkey", "-pubout", "-passin", "pass:", "-in", key)) != ST_OK ||
	    strstr(certified, public_key) == NULL)
		return fault_set(fault, ST_CONFIG, "the certificate's private key is not in %s", key);
	return ST_OK;
}

enum status site_check_proxy_tls(const struct settings *s, bool is_installed, struct fault *fault)
{
	const char *unit = s->proxy.kind == PROXY_NGINX ? "nginx" :
	                   s->proxy.kind == PROXY_APACHE ? "apache2" : NULL;
	enum status st = ST_OK;

	if (unit == NULL)
		return ST_OK;
	home_as_root(true);
	if (s->proxy.certificate[0] == '\0')
		st = s->has_names ? fault_set(fault, ST_CONFIG, "the proxy needs a certificate") :
		     fault_set(fault, ST_CONFIG, "the proxy needs a certificate for *.%s", s->domain);
	else if ((is_installed && tool_is_unit(unit, "active")) ||
	         (s->has_names && file_is_there(s->proxy.certificate)))
		st = check_key_pair(s, fault);
	home_as_root(false);
	if (st != ST_OK && s->has_names)
		fault_next(fault, "Give the files of one certificate for all the names, and of its key: "
		           "see %s.", "docs/run/proxy.md");
	else if (st != ST_OK)
		fault_next(fault, "Give the files of a wildcard certificate and its key: see %s.",
		           "docs/run/proxy.md");
	return st;
}

/* --- the public address ----------------------------------------------------------------------- */

static enum status check_answer(const struct settings *s, const char *answer, const char *instance,
                                struct fault *fault)
{
	if (strstr(answer, instance) == NULL)
		return fault_set(fault, ST_IO, "another site answers at %s", s->console);
	if (strstr(answer, "\"" FORGED_CLIENT "\"") != NULL)
		return fault_set(fault, ST_CONFIG, "the proxy lets clients forge their address in "
		                 "X-Forwarded-For");
	return ST_OK;
}

/* Replaces curl's error, which is followed by a whole page if a web server has answered. */
static void explain_failure(const struct settings *s, const char *output, struct fault *fault)
{
	const char *reason = strstr(output, SITE_REFUSAL);

	if (reason == NULL)
		reason = strstr(output, "curl: ");
	(void)fault_set(fault, ST_IO, "the console does not answer at %s", s->console);
	if (reason != NULL)
		fault_why(fault, "%s", FORMAT("%.*s", (int)strcspn(reason, "\n"), reason));
}

enum status site_check_console(const struct settings *s, bool is_direct, struct fault *fault)
{
	char instance[INSTANCE_TEXT_BYTES], output[DIR_TEXT];
	const bool has_instance = instance_read(&s->home, instance);
	const char *path = has_instance ? "/api/v1/instance" : "/health?only=console";
	const char *names = FORMAT("%s.%s", s->has_names ? "console" : "*", s->domain);
	enum status st = tool_connect(&s->home, output, sizeof(output), NULL, NULL, fault, ARGV(
		"curl", "-q", "-sS", "--fail-with-body", "--noproxy", "*", "--max-time", "20",
		"--max-filesize", "1M", "--header", FORMAT("X-Forwarded-For: %s", FORGED_CLIENT),
		"--connect-to", is_direct ? "::127.0.0.1:" : ":::", FORMAT("%s%s", s->console, path)));

	if (st == ST_IO)
		explain_failure(s, output, fault);
	if (st == ST_OK && has_instance && (st = check_answer(s, output, instance, fault)) != ST_OK)
		fault_why(fault, "The DNS record or the proxy's configuration is wrong.");
	if (st != ST_OK && s->proxy.kind != PROXY_NONE)
		fault_next(fault, "Check that %s points at your proxy, and that the proxy has loaded the "
		           "configuration from: sudo kalpis server proxy", names);
	else if (st != ST_OK)
		fault_next(fault, "Check that %s points at this server and that ports 80 and 443 are "
		           "open. Then read: journalctl -u caddy -u kalpis-server -u kalpis-web", names);
	return st;
}
