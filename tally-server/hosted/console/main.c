/*
 * main.c: kalpis-console, the server's HTTP front end (docs/spec/server.md), which `kalpis-server
 * web` starts. It routes each request by host name and path.
 *
 * At the host name `console` it serves the organisers' web page, and passes API requests to the
 * supervisor process. At any other name it serves the static pages of a finished election. /health
 * goes to the supervisor at every host name. The front end makes no decisions about tokens or
 * elections, and does not log requests.
 */
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/http/static_file.h"
#include "common/http/unix_socket.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/hosted/console/forward.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { BODIES_BYTES = 128 << 20, DISCARDED_BYTES = 256 << 20, NAME_BYTES = 64, IDLE_MS = 1000 };
enum { LINK_BYTES = 256 };

static const char NAME_LETTERS[] = "abcdefghijklmnopqrstuvwxyz0123456789-";
static const char NO_FRAMES[] = "frame-ancestors 'none'"; /* the page sets the rest of its CSP */

extern const char front_page[], front_catalogues[];
__asm__(".pushsection .rodata\n"
        ".global front_page, front_catalogues\n"
        "front_catalogues:\n"
        ".incbin \"tally-server/hosted/console/web/built/catalogues.txt\"\n"
        ".byte 0\n"
        "front_page:\n"
        ".incbin \"tally-server/hosted/console/web/built/console.html\"\n"
        ".byte 0\n"
        ".popsection\n");

static const char *own_socket, *sites; /* sites: the folder of finished elections' pages */
static struct forward forward;

/* --- pages ----------------------------------------------------------------------------------- */

static enum MHD_Result send_text(struct peer *c, unsigned int status, const char *text,
                                 struct peers_header extra)
{
	return peers_respond(c, status, peers_constant(text, strlen(text)), "text/plain; charset=utf-8",
	                     static_file_strict_policy, extra);
}

static enum MHD_Result redirect(struct peer *c, const char *location)
{
	return send_text(c, MHD_HTTP_SEE_OTHER, "", (struct peers_header){ "Location", location });
}

static enum MHD_Result send_no_page(struct peer *c, unsigned int status)
{
	return send_text(c, status,
	                 words_in(forward_language(c),
	                          "There is no page at this address. If the "
	                          "election has only just started, try again in a minute."),
	                 (struct peers_header){ 0 });
}

/* Sends a translation, or a group of screens. Each has a line: its tag, a space and JSON. */
static enum MHD_Result send_catalogue(struct peer *c, const char *tag)
{
	const size_t len = strlen(tag);

	for (const char *line = front_catalogues, *end; (end = strchr(line, '\n')) != NULL;
	     line = end + 1)
		if (strcspn(line, " ") == len && strncmp(line, tag, len) == 0)
			return peers_respond(c, MHD_HTTP_OK,
			                     peers_constant(line + len, (size_t)(end - line) - len),
			                     "application/json", static_file_strict_policy,
			                     (struct peers_header){ 0 });
	return send_no_page(c, MHD_HTTP_NOT_FOUND);
}

/* Opens a folder of an election's published pages. Returns -1 if there is no such folder. */
static int open_folder(const char *site, const char *folder, size_t len)
{
	char path[LIMIT_PATH_BYTES];

	(void)snprintf(path, sizeof(path), "%s/%s/%.*s", sites, site, (int)len, folder);
	return site[0] == '\0' ? -1 : open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static bool has_page(const char *site, const char *folder)
{
	char path[LIMIT_PATH_BYTES];

	(void)snprintf(path, sizeof(path), "%s/%s%sindex.html", sites, site, folder);
	return site[0] != '\0' && file_is_there(path);
}

/* Redirects old voting links and invitations to the result page or, without one, to the status
 * page. The empty fragment removes the link's secret from the browser's address bar. */
static enum MHD_Result send_elsewhere(struct peer *c, const char *site)
{
	if (has_page(site, "/result/"))
		return redirect(c, "/result/#");
	return has_page(site, "/status/") ? redirect(c, "/status/#") :
	                                    send_no_page(c, MHD_HTTP_NOT_FOUND);
}

static enum MHD_Result send_file(struct peer *c, int folder, const char *name,
                                 struct peers_header extra)
{
	struct MHD_Response *response;
	struct static_file file;
	const bool is_found = folder >= 0 && static_file_open(&file, folder, name);

	if (folder >= 0)
		(void)close(folder);
	if (!is_found)
		return send_no_page(c, MHD_HTTP_NOT_FOUND);
	if ((response = MHD_create_response_from_fd64(file.size, file.fd)) == NULL)
		(void)close(file.fd);
	c->is_downloading = true;
	return peers_respond(c, MHD_HTTP_OK, response, file.type, file.policy, extra);
}

static enum MHD_Result send_site(struct peer *c, const char *site, const char *path)
{
	static const struct peers_header ANY_ORIGIN = { "Access-Control-Allow-Origin", "*" };
	const size_t len = strspn(path + 1, NAME_LETTERS);
	const char *rest = path + 1 + len;
	char location[NAME_BYTES];
	int folder;

	/* Trustees' pages, partners and a meeting's phones poll the next paths, from any origin. */
	if (strcmp(path, "/state") == 0 || strcmp(path, "/peer") == 0)
		return send_file(c, open_folder(site, ".", 1), path, ANY_ORIGIN);
	if (strcmp(path, "/meeting") == 0)
		return send_file(c, open_folder(site, "status", strlen("status")), path, ANY_ORIGIN);
	if (len > 0 && len < NAME_BYTES - 2 && rest[0] == '\0') {
		(void)snprintf(location, sizeof(location), "%s/", path);
		return redirect(c, location);
	}
	if (len == 0 || strcmp(path, "/trustee.html") == 0 ||
	    (strcmp(path, "/result/") == 0 && !has_page(site, path)))
		return send_elsewhere(c, site);
	folder = rest[0] == '/' ? open_folder(site, path + 1, len) : -1;
	return send_file(c, folder, rest, (struct peers_header){ 0 });
}

/* --- requests -------------------------------------------------------------------------------- */

/* The first label of the host name; "" if it cannot be an election's. */
static void find_site(char out[static NAME_BYTES], const struct peer *c)
{
	const char *host = MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND, "Host");
	const size_t len = host == NULL ? 0 : strspn(host, NAME_LETTERS);

	(void)snprintf(out, NAME_BYTES, "%.*s", len > 0 && host[len] == '.' ? (int)len : 0,
	               len > 0 ? host : "");
}

/* Is this a request to the API, one from a partner server, or a health check? Monitoring tools may
 * request /health at any host name. */
static bool is_for_supervisor(const struct peer *c, const char *path)
{
	char site[NAME_BYTES];

	find_site(site, c);
	return strcmp(path, "/health") == 0 ||
	       (strcmp(site, "console") == 0 &&
	        (strncmp(path, "/api/", strlen("/api/")) == 0 || strcmp(path, "/offers") == 0 ||
	         strcmp(path, "/pairing") == 0));
}

static size_t body_limit(const char *path, const char *method)
{
	return strcmp(method, "PUT") == 0 && strstr(path, "/files/") != NULL ? ENVELOPE_UPLOAD_BYTES :
	                                                                       ENVELOPE_JSON_BYTES;
}

static enum MHD_Result refuse_large(struct peer *c, const char *path, size_t max)
{
	const char *language = forward_language(c);
	const bool is_upload = max == ENVELOPE_UPLOAD_BYTES;
	const bool is_picture = strstr(path, "/logo") != NULL || strstr(path, "/photograph") != NULL;
	char what[FAULT_TEXT_BYTES];

	(void)snprintf(what, sizeof(what),
	               words_in(language, "This is larger than the limit of %u MB."),
	               (unsigned int)(max >> 20));
	return forward_refuse(c, MHD_HTTP_CONTENT_TOO_LARGE, "too-large", what,
	                      !is_upload ?
	                          NULL :
	                      is_picture ?
	                          words_in(language, "Save a smaller copy, and choose that.") :
	                          words_in(language,
	                                   "Remove pictures and unused sheets, or save the list "
	                                   "as CSV."));
}

/* A gateway may take over an election's socket at any moment. Connections for an election's host
 * name are closed, because the proxy would otherwise reuse them and bypass the gateway. Until
 * then, a POST must be repeated: 404 would tell the sender that their link or code is unknown. */
static enum MHD_Result begin(void *ctx, struct peer *c, const char *path, const char *method)
{
	const char *language = forward_language(c);
	const size_t max = body_limit(path, method);
	char site[NAME_BYTES];
	enum status st;

	(void)ctx;
	find_site(site, c);
	c->must_close = strcmp(site, "console") != 0;
	if (!is_for_supervisor(c, path) &&
	    (path[0] != '/' || (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0)))
		return send_no_page(c, c->must_close && !has_page(site, "/status/") &&
		                               !has_page(site, "/result/") ?
		                           MHD_HTTP_SERVICE_UNAVAILABLE :
		                           MHD_HTTP_NOT_FOUND);
	c->is_uploading = true;
	st = peers_has_long_header(c) ? ST_FORMAT : peers_expect_body(c, max, false);
	if (st == ST_OK)
		return MHD_YES;
	if (st != ST_LIMIT)
		return forward_refuse(c, MHD_HTTP_BAD_REQUEST, "malformed",
		                      words_in(language, "The request is malformed."),
		                      words_in(language, "Send Content-Length, and at most 8 KB of "
		                                         "headers."));
	/* Caddy answers 502 if the connection closes while it is still sending the body. */
	if (MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND, "X-Forwarded-For") == NULL)
		return refuse_large(c, path, max);
	c->is_discarding = true;
	c->body_size = DISCARDED_BYTES;
	return MHD_YES;
}

/* Mail services may write a link's "#" as %23, and sometimes escape that again. Returns the page's
 * address with the fragment restored, or "/". */
static const char *repair_link(char out[static LINK_BYTES], const char *path)
{
	const size_t skip = strncmp(path, "/#", 2) == 0 ? 2 : strncmp(path, "/%23", 4) == 0 ? 4 : 0;

	if (skip == 0 || !bounded_printf(out, LINK_BYTES, "/#%s", path + skip))
		return "/";
	if (skip > 2)
		(void)MHD_http_unescape(out);
	for (const char *at = out; *at != '\0'; at++)
		if (*at <= ' ' || *at > '~')
			return "/";
	return out;
}

static enum MHD_Result answer(void *ctx, struct peer *c, const char *path, const char *method)
{
	static const char *const PARTS[][2] = {
		{ "/meeting.json", "meeting" },   { "/nominations.json", "nominations" },
		{ "/result.json", "result" },     { "/slate.json", "slate" },
		{ "/check_in.json", "check_in" },
	};
	char site[NAME_BYTES], link[LINK_BYTES];

	(void)ctx;
	if (c->was_suspended) /* no response could be queued */
		return MHD_NO;
	if (c->is_discarding)
		return refuse_large(c, path, body_limit(path, method));
	if (is_for_supervisor(c, path))
		return forward_answer(&forward, (struct exchange *)c, path, method);
	find_site(site, c);
	if (strcmp(site, "console") != 0)
		return send_site(c, site, path);
	if (strncmp(path, "/words/", strlen("/words/")) == 0)
		return send_catalogue(c, path + strlen("/words/"));
	for (size_t i = 0; i < sizeof(PARTS) / sizeof(PARTS[0]); i++)
		if (strcmp(path, PARTS[i][0]) == 0)
			return send_catalogue(c, PARTS[i][1]);
	if (strcmp(path, "/") != 0)
		return redirect(c, repair_link(link, path));
	return peers_respond(c, MHD_HTTP_OK, peers_constant(front_page, strlen(front_page)),
	                     "text/html; charset=utf-8", NO_FRAMES, (struct peers_header){ 0 });
}

/* Serves requests until a signal ends the process, which has no state to save. Returns only if it
 * cannot start listening. */
static int run_serve(void)
{
	static struct peers peers = { .begin = begin,
		                          .answer = answer,
		                          .bodies_max = BODIES_BYTES,
		                          .peer_size = sizeof(struct exchange) };
	struct fault fault;
	int listener;
	enum status st = pipe2(forward.done, O_CLOEXEC) == 0 ?
	                     unix_socket_listen(&listener, own_socket) :
	                     ST_IO;

	if (st != ST_OK || (st = peers_listen(&peers, listener)) != ST_OK) {
		(void)fault_set(&fault, st, "cannot listen on %s: %s", own_socket, fault_reason(st));
		return cli_fault(&fault);
	}
	forward.peers = &peers;
	(void)signal(SIGPIPE, SIG_IGN);
	json_object_seed(0); /* before there are threads */
	for (;;) {
		struct pollfd ready[] = { { .fd = peers_descriptor(&peers), .events = POLLIN },
			                      { .fd = forward.done[0], .events = POLLIN } };

		(void)poll(ready, 2, peers_has_work(&peers) ? 0 : IDLE_MS);
		peers_run(&peers, clock_mono_ms());
		if (ready[1].revents != 0)
			forward_collect(&forward);
	}
}

static const struct cli_option SERVE[] = {
	{ "socket", 0, CLI_TEXT, &own_socket, "PATH", "the Unix socket to listen on", 0, 0, true },
	{ "supervisor", 0, CLI_TEXT, &forward.supervisor, "PATH", "the supervisor's socket", 0, 0,
	  true },
	{ "sites", 0, CLI_TEXT, &sites, "FOLDER", "the results of finished elections", 0, 0, true },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "serve", "serve the console, its API and finished results (the default)", NULL, SERVE, NULL,
	  run_serve },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-console", .commands = COMMANDS, .otherwise = "serve",
		.summary = "Answers browsers on behalf of kalpis-server.",
	};

	if (sandbox_start() != ST_OK)
		return CLI_OS;
	(void)words_start();   /* without catalogues, it speaks English */
	log_setup(program.name, LOG_LEVEL_INFO, LOG_STAMP_MINUTE);
	return cli_main(&program, argc, argv);
}
