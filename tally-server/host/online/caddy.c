/*
 * caddy.c: writes the site to a file of its own, and imports that from the Caddyfile.
 */
#include "tally-server/host/online/caddy.h"

#include "tally-server/host/online/online.h"

#include <pwd.h>
#include <stdlib.h>
#include <string.h>

#define SITE "/etc/caddy/kalpis-online.caddy"
static const char CADDYFILE[] = "Caddyfile", TRIAL[] = "Caddyfile.kalpis-trial";
static const char IMPORT[] = "import " SITE "\n";
static const struct dir ETC_CADDY = { "/etc/caddy" };

/* Any local user could reconfigure Caddy through its admin API on TCP, but `systemctl reload` needs
 * the API, so it listens on a socket that only Caddy's user can write.  The time-outs are the
 * gateway's own.  The two loggers would record a voter's IP address when a request fails. */
static const char OPTIONS[] =
	"{\n\tadmin unix//var/lib/caddy/admin.sock\n"
	"\tservers {\n\t\ttimeouts {\n\t\t\tread_header 15s\n\t\t\tread_body 6m\n"
	"\t\t\tidle 60s\n\t\t}\n\t\tmax_header_size 64KiB\n\t}\n"
	"\tlog {\n\t\texclude http.log.error http.handlers.reverse_proxy\n\t}\n}\n\n";

enum { CADDYFILE_BYTES_MAX = 1 << 20, SITE_BYTES = 4096, OUTPUT_BYTES = 64 << 10 };

/* The existing Caddyfile, split at the place of our import line. */
struct caddyfile {
	const char *text, *after;
	int before_len;
	bool has_import, has_options;
};

static const char *find_line(const char *text, const char *start)
{
	for (const char *at = strstr(text, start); at != NULL; at = strstr(at + 1, start))
		if (at == text || at[-1] == '\n')
			return at;
	return NULL;
}

/* Caddy allows one block of global options, at the very beginning. */
static struct caddyfile split(const char *text)
{
	const char *import = find_line(text, IMPORT);
	const bool has_options = find_line(text, "{") != NULL;
	const char *at = import != NULL ? import : has_options ? text + strlen(text) : text;

	return (struct caddyfile){ text, import != NULL ? at + strlen(IMPORT) : at, (int)(at - text),
	                           import != NULL, has_options };
}

static enum status write_with(const struct caddyfile *old, const char *name, const char *inserted,
                              struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%.*s%s%s%s", old->before_len, old->text, old->before_len > 0 ? "\n" : "",
	              inserted, old->after);
	return draft_save(&d, &ETC_CADDY, name, FILE_PUBLIC, fault);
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

/* A Caddyfile may be valid only in its unit's environment.  Then only the syntax can be checked. */
static enum status try_site(const struct caddyfile *old, const char *site, struct fault *fault)
{
	const char *command = run_caddy("validate", CADDYFILE, fault) == ST_OK ? "validate" : "adapt";
	enum status st = write_with(old, TRIAL, site, fault);

	if (st == ST_OK)
		st = run_caddy(command, TRIAL, fault);
	(void)dir_remove(&ETC_CADDY, TRIAL);
	return st;
}

/* The gateway uses no cookies, and those of a parent domain could exceed its limit on headers. */
static enum status add_site(const struct caddyfile *old, const char *origin, const char *port,
                            struct fault *fault)
{
	char site[SITE_BYTES];
	enum status st;

	(void)snprintf(site, sizeof(site), "# Written by kalpis online.\n%s%s {\n"
	               "\theader Strict-Transport-Security \"max-age=31536000\"\n\tencode gzip\n"
	               "\treverse_proxy 127.0.0.1:%s {\n\t\theader_up -X-Forwarded-For\n"
	               "\t\theader_up -Cookie\n\t\ttransport http {\n\t\t\tkeepalive 10s\n\t\t}\n"
	               "\t}\n}\n", old->has_options ? "" : OPTIONS, origin, port);
	if ((st = try_site(old, site, fault)) != ST_OK ||
	    (st = dir_write(&ETC_CADDY, fault, SITE, site, strlen(site), FILE_PUBLIC)) != ST_OK)
		return st;
	if (old->has_options)
		talk_say(TALK_WAIT, "Your Caddyfile has global options of its own. Add those of "
		         "docs/run/Caddyfile, or Caddy may log voters' IP addresses.");
	return old->has_import ? ST_OK : write_with(old, CADDYFILE, IMPORT, fault);
}

enum status caddy_configure(const char *origin, const char *port, struct fault *fault)
{
	struct caddyfile old;
	uint8_t *text;
	size_t len;
	enum status st = dir_read(&ETC_CADDY, CADDYFILE, &text, &len, CADDYFILE_BYTES_MAX);

	if (st == ST_NOT_FOUND)
		return fault_set(fault, st, "the program %s is missing on this computer", "caddy");
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", dir_path(&ETC_CADDY, CADDYFILE).text,
		                 fault_reason(st));
	old = split((const char *)text);
	st = add_site(&old, origin, port, fault);
	free(text);
	return st;
}
