/*
 * caddy.c: configures the Caddy web server. Each Kalpis site goes into a file of its own, which the
 * Caddyfile imports.
 *
 * Caddy allows only one block of global options, at the very beginning. If the Caddyfile has no
 * such block, `kalpis online` puts one into its site file, and `kalpis server` moves it to the
 * Caddyfile.
 */
#include "tally-server/hosted/election/system/caddy.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/system/tools.h"

#include <ctype.h>
#include <errno.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SITE "/etc/caddy/kalpis-online.caddy"
#define SERVER_SITE "/etc/caddy/kalpis-server.caddy"
static const char CADDYFILE[] = "Caddyfile", TRIAL[] = "Caddyfile.kalpis-trial";
static const char IMPORT[] = "import " SITE "\n", SERVER_IMPORT[] = "import " SERVER_SITE "\n";
static const struct dir ETC_CADDY = { "/etc/caddy" };

/* Any local user could reconfigure Caddy through its admin API on TCP, but `systemctl reload` needs
 * the API, so it listens on a socket that only Caddy's user can write. */
static const char OPTIONS[] = "{\n\tadmin unix//var/lib/caddy/admin.sock\n" CADDY_OPTIONS "}\n\n";

enum { CADDYFILE_BYTES_MAX = 1 << 20, SITE_BYTES = 4096, OUTPUT_BYTES = 64 << 10 };

static const char *find_line(const char *text, const char *start)
{
	for (const char *at = strstr(text, start); at != NULL; at = strstr(at + 1, start))
		if (at == text || at[-1] == '\n')
			return at;
	return NULL;
}

/* Replaces len bytes of an allocated text.  *text is NULL after any failure, and then stays so. */
static void splice_text(char **text, const char *at, size_t len, const char *inserted)
{
	char *old = *text;

	if (old != NULL &&
	    asprintf(text, "%.*s%s%s", (int)(at - old), old, inserted, at + len) < 0)
		*text = NULL;
	free(old);
}

/* Replaces a line of the allocated text. Does nothing if there is no such line. */
static void replace_line(char **text, const char *line, const char *replacement)
{
	const char *at = *text == NULL ? NULL : find_line(*text, line);

	if (at != NULL)
		splice_text(text, at, strlen(line), replacement);
}

static void append_line(char **text, const char *line)
{
	if (*text != NULL)
		splice_text(text, *text + strlen(*text), 0, "\n");
	if (*text != NULL)
		splice_text(text, *text + strlen(*text), 0, line);
}

static enum status read_text(char **out, const char *name, struct fault *fault)
{
	size_t len;
	const enum status st = dir_read(&ETC_CADDY, name, (uint8_t **)out, &len, CADDYFILE_BYTES_MAX);

	if (st == ST_NOT_FOUND && name == CADDYFILE)
		return fault_set(fault, st, "the program %s is missing on this computer", "caddy");
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be read: %s",
	                                       dir_path(&ETC_CADDY, name).text, fault_reason(st));
}

static enum status write_text(const char *name, const char *text, enum file_access access,
                              struct fault *fault)
{
	if (text == NULL) {
		(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
		return ST_NO_MEMORY;
	}
	return dir_write(&ETC_CADDY, fault, name, text, strlen(text), access);
}

/* Writes TRIAL with the Caddyfile's owner and permissions, because the text may hold secrets. */
static enum status write_trial(const char *text, struct fault *fault)
{
	const struct path trial = dir_path(&ETC_CADDY, TRIAL);
	const enum status st = write_text(TRIAL, text, FILE_PRIVATE, fault);
	struct stat old;

	if (st != ST_OK || (stat(dir_path(&ETC_CADDY, CADDYFILE).text, &old) == 0 &&
	                    chown(trial.text, old.st_uid, old.st_gid) == 0 &&
	                    chmod(trial.text, old.st_mode & ACCESSPERMS) == 0))
		return st;
	return dir_refuse(&ETC_CADDY, fault, file_status(errno), TRIAL);
}

static enum status write_caddyfile(const char *text, struct fault *fault)
{
	const enum status st = write_trial(text, fault);

	return st == ST_OK ? dir_rename(&ETC_CADDY, fault, TRIAL, CADDYFILE) : st;
}

/* Validation creates the log files that a configuration names, so it runs as Caddy's user.  Caddy
 * prints its error after its log. */
static enum status run_caddy(const char *command, const char *name, struct fault *fault)
{
	const char *const *argv = ARGV("runuser", "-u", "caddy", "--", "caddy", command, "--adapter",
	                               "caddyfile", "--config", name);
	char output[OUTPUT_BYTES];
	char *error;
	enum status st = tool_capture(&ETC_CADDY, output, sizeof(output), fault,
	                              getpwnam("caddy") != NULL ? argv : argv + 4);

	if (st != ST_IO)
		return st;
	error = strstr(output, "Error: ");
	error = error != NULL ? error : output;
	error[strcspn(error, "\n")] = '\0';
	(void)fault_set(fault, ST_CONFIG, "Caddy does not accept /etc/caddy/Caddyfile together with "
	                "the election's site, so nothing was changed");
	fault_why(fault, "%s", error);
	fault_next(fault, "Correct that file. Each site in it needs braces, and none may use the "
	           "election's address.");
	return ST_CONFIG;
}

/*
 * Has Caddy check a trial Caddyfile in which the texts `online` and `server` replace our import
 * lines; NULL leaves an import line as it is. If the existing Caddyfile does not validate, for
 * example because it needs the environment of its systemd unit, only the syntax is checked.
 */
static enum status try_sites(const char *caddyfile, const char *online, const char *server,
                             struct fault *fault)
{
	const char *command = run_caddy("validate", CADDYFILE, fault) == ST_OK ? "validate" : "adapt";
	char *trial = caddyfile == NULL ? NULL : strdup(caddyfile);
	enum status st;

	if (online != NULL)
		replace_line(&trial, IMPORT, online);
	if (server != NULL)
		replace_line(&trial, SERVER_IMPORT, server);
	if ((st = write_trial(trial, fault)) == ST_OK)
		st = run_caddy(command, TRIAL, fault);
	(void)dir_remove(&ETC_CADDY, TRIAL);
	free(trial);
	return st;
}

static void warn_of_options(const char *caddyfile, const char *logger)
{
	if (find_line(caddyfile, "{") != NULL && strstr(caddyfile, logger) == NULL)
		talk_say(TALK_WAIT, "Your Caddyfile has global options of its own. Add those of "
		         "docs/run/Caddyfile, or Caddy may log voters' IP addresses.");
}

static enum status keep_files(struct rollback *r, struct fault *fault)
{
	enum status st;

	if ((st = rollback_keep(r, SITE, fault)) != ST_OK ||
	    (st = rollback_keep(r, SERVER_SITE, fault)) != ST_OK)
		return st;
	return rollback_keep(r, "/etc/caddy/Caddyfile", fault);
}

/* Cookies are stripped from requests: the gateway uses none, and cookies of a parent domain could
 * exceed its limit on header size. */
enum status caddy_configure(struct rollback *r, const char *origin, const char *port,
                            struct fault *fault)
{
	char site[SITE_BYTES], *text;
	bool has_options;
	enum status st = read_text(&text, CADDYFILE, fault);

	if (st != ST_OK)
		return st;
	has_options = find_line(text, "{") != NULL;
	(void)snprintf(site, sizeof(site), "# Written by kalpis online.\n%s%s {\n"
	               "\theader Strict-Transport-Security \"max-age=31536000\"\n" CADDY_SITE_HEADERS
	               "\treverse_proxy 127.0.0.1:%s {\n\t\theader_up -X-Forwarded-For\n"
	               CADDY_PROXY_HEADERS
	               "\t\theader_up -Cookie\n\t\ttransport http {\n\t\t\tkeepalive 10s\n\t\t}\n"
	               "\t}\n}\n", has_options ? "" : OPTIONS, origin, port);
	if (find_line(text, IMPORT) == NULL && has_options)
		append_line(&text, IMPORT);
	else if (find_line(text, IMPORT) == NULL)
		splice_text(&text, text, 0, IMPORT);
	if ((st = try_sites(text, site, NULL, fault)) == ST_OK &&
	    (st = keep_files(r, fault)) == ST_OK &&
	    (st = write_text(SITE, site, FILE_PUBLIC, fault)) == ST_OK &&
	    (st = write_caddyfile(text, fault)) == ST_OK)
		warn_of_options(text, "http.log.error");
	free(text);
	return st;
}

/* Adds `lines` to the global options, unless the Caddyfile already has the option `name`. */
static void add_option(char **text, const char *name, const char *lines)
{
	const char *options = *text == NULL ? NULL : find_line(*text, "{");

	if (options != NULL && strstr(*text, name) == NULL)
		splice_text(text, options + 1, 0, lines);
}

/* Keeps voters' addresses out of Caddy's log. A log that the operator has configured in the global
 * options is not changed, so it must already exclude them. */
static enum status add_log_option(char **text, struct fault *fault)
{
	const char *at = *text == NULL ? NULL : find_line(*text, "{");
	const char *end = at == NULL ? NULL : find_line(at, "}");
	unsigned int logs = 0, exclusions = 0;

	for (const char *line = at; line != NULL && line < end; line = strchr(line, '\n')) {
		line += strspn(line, " \t\r\n");
		logs += strncmp(line, "log", 3) == 0 && isspace((unsigned char)line[3]);
		exclusions += strncmp(line, CADDY_EXCLUDE, strlen(CADDY_EXCLUDE)) == 0;
	}
	if (at != NULL && logs == 0)
		splice_text(text, at + 1, 0, "\n" CADDY_LOG);
	if (exclusions >= logs)
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG,
	                "a log in /etc/caddy/Caddyfile would record voters' IP "
	                "addresses, so nothing was changed");
	fault_next(fault, "Add this line to each log in its global options: %s", CADDY_EXCLUDE);
	return ST_CONFIG;
}

/* Adds the server's global options. Caddy allows on_demand_tls only once, so this fails if the
 * Caddyfile already sets it with a URL other than `ask`. */
static enum status add_server_options(char **text, const char *ask, struct fault *fault)
{
	if (ask != NULL && strstr(*text, ask) == NULL && strstr(*text, "on_demand_tls") != NULL) {
		(void)fault_set(fault, ST_CONFIG, "/etc/caddy/Caddyfile already uses on_demand_tls for "
		                "other sites, so nothing was changed");
		fault_next(fault, "Remove that option, or give a wildcard certificate.");
		return ST_CONFIG;
	}
	if (find_line(*text, "{") == NULL)
		splice_text(text, *text, 0, OPTIONS);
	if (ask != NULL) {
		add_option(text, "on_demand_tls", FORMAT("\n\ton_demand_tls {\n\t\task %s\n\t}", ask));
		add_option(text, "storage_clean_interval", "\n" CADDY_KEEP_EXPIRED);
	}
	return add_log_option(text, fault);
}

enum status caddy_configure_server(struct rollback *r, const char *sites, const char *ask,
                                   struct fault *fault)
{
	char *text, *online = NULL;
	enum status st = read_text(&text, CADDYFILE, fault);

	if (st == ST_OK && find_line(text, IMPORT) != NULL)
		st = read_text(&online, SITE, fault);
	if (st == ST_OK && (st = add_server_options(&text, ask, fault)) == ST_OK) {
		const char *begin = online == NULL ? NULL : find_line(online, "{\n");
		const char *end = begin == NULL ? NULL : find_line(begin, "}\n");

		if (end != NULL)
			splice_text(&online, begin, (size_t)(end + 2 - begin), "");
		if (text != NULL && find_line(text, SERVER_IMPORT) == NULL)
			append_line(&text, SERVER_IMPORT);
		if ((st = try_sites(text, online, sites, fault)) == ST_OK &&
		    (st = keep_files(r, fault)) == ST_OK &&
		    (st = write_text(SERVER_SITE, sites, FILE_PUBLIC, fault)) == ST_OK &&
		    (online == NULL || (st = write_text(SITE, online, FILE_PUBLIC, fault)) == ST_OK))
			st = write_caddyfile(text, fault);
	}
	free(text);
	free(online);
	return st;
}

/* --- Caddy's service and ports ---------------------------------------------------------------- */

enum status caddy_start_with(struct rollback *r, const char *caddy, const char *const units[],
                             struct fault *fault)
{
	enum status st;

	for (size_t i = 0; units[i] != NULL; i++)
		if ((st = rollback_systemctl(r, "start", units[i], fault)) != ST_OK ||
		    (st = rollback_systemctl(r, "enable", units[i], fault)) != ST_OK)
			return st;
	st = rollback_systemctl(r, "restart", caddy, fault);
	return st != ST_OK ? st : rollback_systemctl(r, "enable", caddy, fault);
}

bool caddy_is_listener(const struct listener *l, const char *unit)
{
	return strcmp(l->program, "caddy") == 0 && tool_is_unit(unit, "active");
}

static bool has_any(const char *const words[])
{
	char *text = NULL;
	bool is_found = false;

	if (read_text(&text, CADDYFILE, NULL) == ST_OK)
		for (size_t i = 0; words[i] != NULL; i++)
			is_found |= strstr(text, words[i]) != NULL;
	free(text);
	return is_found;
}

struct listener caddy_find_rival(unsigned int https_port)
{
	static const char *const UNITS[] = { "nginx", "apache2", "traefik" };
	const struct listener https = listeners_find(https_port), http = listeners_find(LISTENERS_HTTP);
	struct listener stopped = { 0 };

	/* With these options, the operator has arranged for Caddy to avoid the other program. */
	if (caddy_is_listener(&https, "caddy") ||
	    has_any(ARGV("default_bind", "http_port", "https_port", "auto_https")))
		return stopped;
	if (https.port != 0)
		return https;
	if (http.port != 0)
		return caddy_is_listener(&http, "caddy") ? stopped : http;
	for (size_t i = 0; i < sizeof(UNITS) / sizeof(UNITS[0]); i++)
		if (tool_is_unit(UNITS[i], "enabled") && !tool_is_unit(UNITS[i], "active")) {
			stopped.port = LISTENERS_HTTP;
			stopped.is_stopped = true;
			(void)snprintf(stopped.program, sizeof(stopped.program), "%s", UNITS[i]);
		}
	return stopped;
}

enum status caddy_withdraw_server(struct rollback *r, struct fault *fault)
{
	static const char NO_SITES[] = "# Kalpis runs behind a proxy.\n(kalpis_server_unused) {\n}\n";
	const bool is_active = tool_is_unit("caddy", "active");
	char sites[SITE_BYTES];
	enum status st = ST_OK;

	if (dir_get(&ETC_CADDY, sites, sizeof(sites), SERVER_SITE) && strcmp(sites, NO_SITES) != 0 &&
	    (st = rollback_keep(r, SERVER_SITE, fault)) == ST_OK &&
	    (st = write_text(SERVER_SITE, NO_SITES, FILE_PUBLIC, fault)) == ST_OK && is_active)
		st = rollback_systemctl(r, "restart", "caddy", fault);
	if (st != ST_OK || is_active || !tool_is_unit("caddy", "enabled") ||
	    !has_any(ARGV("\n:80 {", SERVER_IMPORT)) || caddy_find_rival(LISTENERS_HTTPS).port == 0)
		return st;
	talk_say(TALK_PLAIN, "Caddy's own service is being disabled, because it could take your "
	         "proxy's ports after a reboot.");
	return rollback_retire(r, "caddy", fault);
}
