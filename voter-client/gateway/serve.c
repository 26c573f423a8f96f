/*
 * serve.c: the main loop of voter-gateway. One thread serves browsers, talks to the nodes, and
 * reloads the configuration.
 */
#include "voter-client/gateway/serve.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/idle.h"
#include "common/base/log.h"
#include "common/base/subprocess.h"
#include "common/net/isolate.h"
#include "common/net/lookup.h"
#include "voter-client/gateway/http.h"
#include "voter-client/gateway/settings.h"
#include "voter-client/gateway/vote_page.h"

#include <inttypes.h>
#include <libgen.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { TICK_MS = 25, IDLE_MS = 250, METRICS_MS = 15000, EVENTS_PER_TURN = 64 };
enum { UNVISITED_AFTER_MS = 30000, UNVISITED_MS = 12000 };   /* see CHAINLINK_LOST_MS */
enum { RETRY_MS = 10000, RESTART_FREE_BYTES = 16 << 20 };
/* New settings announce a change on the chain, such as the close of a meeting's vote, so the
 * gateway follows the chain closely for this long. */
enum { ALERT_MS = 3000 };
enum { FINISH_MS = 60000 };   /* the longest wait in finish_requests */

/* One election, and the settings that it was started with. */
struct instance {
	struct gateway_settings *settings;
	struct port port;
	struct gateway *gateway;
	char policy[VOTE_PAGE_POLICY_BYTES];
};

struct server {
	uint64_t busy_ms;   /* when it last had a browser, a ballot or a state other than open */
	const char *config;
	struct http *http;
	const struct peers *peers;           /* its connections */
	struct instance *instance;           /* NULL: there is no election yet */
	struct gateway_settings *settings;   /* the latest; same as the instance's until a reload */
	struct timespec config_time;         /* the configuration file's modification time */
	uint64_t retry_ms;                   /* when a failed reload is repeated; 0: none failed */
	uint64_t alert_until_ms;
	uint64_t metrics_ms;
	enum status metrics_status;
};

static volatile sig_atomic_t must_stop, must_reload;
static int wake_ups;   /* from idle_open */

static void on_signal(int number)
{
	if (number == SIGHUP)
		must_reload = 1;
	else
		must_stop = 1;
	idle_wake(getpid());
}

static void catch_signals(void)
{
	const struct sigaction action = { .sa_handler = on_signal, .sa_flags = SA_RESTART };

	wake_ups = idle_open();
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGINT, &action, NULL);
	(void)sigaction(SIGHUP, &action, NULL);
	(void)signal(SIGPIPE, SIG_IGN);
}

/* --- elections ------------------------------------------------------------------------------- */

static void free_instance(struct instance *in)
{
	if (in == NULL)
		return;
	gateway_free(in->gateway);
	if (in->port.close != NULL)
		in->port.close(in->port.ctx);
	gateway_settings_free(in->settings);
	free(in);
}

static enum status start_instance(struct instance *in, const struct peers *peers,
                                  struct fault *fault)
{
	const struct gateway_settings *s = in->settings;
	const struct gateway_config config = { .manifest = s->manifest, .key = s->key,
	                                       .number = s->number, .folder = s->folder,
	                                       .inbox = s->public_folder[0] == '\0' ? NULL : s->inbox,
	                                       .port = &in->port };
	struct log_line line;
	enum status st;

	if ((st = port_gateway(&in->port, s->manifest, s->key->curve_secret, fault)) != ST_OK ||
	    (st = gateway_new(&in->gateway, &config, fault)) != ST_OK)
		return st;
	if ((st = vote_page_policy(in->policy, s->manifest)) != ST_OK ||
	    (st = in->port.watch(in->port.ctx, wake_ups)) != ST_OK ||
	    (st = in->port.watch(in->port.ctx, peers_descriptor(peers))) != ST_OK)
		return fault_set(fault, st, "the gateway cannot start: %s", fault_reason(st));
	log_begin(&line, LOG_LEVEL_INFO, "election");
	log_hex(&line, "fingerprint", s->manifest->election_id, sizeof(s->manifest->election_id));
	log_number(&line, "number", s->number);
	log_number(&line, "waiting", booth_pending(in->gateway->booth));
	log_end(&line);
	return ST_OK;
}

/* Takes ownership of s, which may be NULL. */
static void replace_settings(struct server *server, struct gateway_settings *s)
{
	if (server->instance == NULL || server->settings != server->instance->settings)
		gateway_settings_free(server->settings);
	server->settings = s;
}

/* Takes ownership of both, which may be NULL. */
static void replace_instance(struct server *server, struct instance *in, struct gateway_settings *s)
{
	replace_settings(server, s);
	free_instance(server->instance);
	server->instance = in;
}

/* Starts serving the election that s describes, and takes ownership of s. After a failure the
 * server is unchanged. */
static enum status switch_to(struct server *server, struct gateway_settings *s, struct fault *fault)
{
	struct instance *in = alloc_zero(1, sizeof(*in));
	enum status st;

	if (in == NULL) {
		gateway_settings_free(s);
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	}
	in->settings = s;
	if ((st = start_instance(in, server->peers, fault)) != ST_OK) {
		free_instance(in);
		return st;
	}
	replace_instance(server, in, s);
	return ST_OK;
}

static enum status reload(struct server *server, struct fault *fault)
{
	const struct instance *in = server->instance;
	struct gateway_settings *s, *running = in == NULL ? NULL : in->settings;
	uint32_t waiting = in == NULL || running->may_discard ? 0 : booth_pending(in->gateway->booth);
	enum status st = gateway_settings_load(&s, server->config, fault);

	if (st != ST_OK)
		return st;
	if (s->manifest == NULL && waiting == 0) {
		replace_instance(server, NULL, s);
		return ST_OK;
	}
	if (s->manifest != NULL && running != NULL &&
	    memcmp(s->manifest->election_id, running->manifest->election_id, 32) == 0) {
		replace_settings(server, s);
		return ST_OK;
	}
	if (waiting == 0)
		return switch_to(server, s, fault);
	gateway_settings_free(s);
	return fault_set(fault, ST_AGAIN, "ballots of the current election are still waiting");
}

static void reload_and_log(struct server *server)
{
	struct fault fault = { 0 };
	enum status st = reload(server, &fault);
	struct log_line line;

	log_begin(&line, st == ST_OK ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR,
	          st == ST_OK ? "reloaded" : "reload-failed");
	if (st != ST_OK)
		log_text(&line, "what", fault.what);
	log_end(&line);
	server->metrics_ms = 0;
	server->alert_until_ms = clock_mono_ms() + ALERT_MS;
	server->retry_ms = st == ST_OK ? 0 : clock_mono_ms() + RETRY_MS;
}

/* --- metrics ---------------------------------------------------------------------------------- */

/* The metrics are totals and states, which identify no voter. They are written in Prometheus's
 * text format, for its node exporter. */

enum { METRICS_BYTES = 4096 };

struct metric {
	const char *name, *help;
	uint64_t value;
};

static enum status save_metrics(const char *path, const struct gateway *g, const struct peers *http)
{
	const struct chainlink *link = booth_link(g->booth);
	const struct spool *spool = booth_spool(g->booth);
	bool is_healthy = g->state == GATEWAY_NOT_OPEN || g->state == GATEWAY_OPEN ||
	                  g->state == GATEWAY_CLOSED || g->state == GATEWAY_CANCELLED;
	const struct metric metrics[] = {
		{ "healthy", "1 if it is admitted, reaches the nodes and can write", is_healthy },
		{ "open", "1 if it accepts ballots", g->state == GATEWAY_OPEN },
		{ "height", "newest block applied", chainview_height(chainlink_view(link)) },
		{ "nodes_heard", "nodes that answered in the last minute",
		  chainlink_heard(link, g->now_ms) },
		{ "ballots_cast", "accepted ballots on the chain", spool_count_in(spool, SPOOL_CAST) },
		{ "ballots_waiting", "accepted ballots not yet on the chain", booth_pending(g->booth) },
		{ "ballots_void", "accepted ballots that the chain can never take",
		  spool_count_in(spool, SPOOL_VOID) },
		{ "ballots_room", "ballots that it can still accept in this election",
		  SPOOL_RECORDS_MAX - spool_count(spool) },
		{ "ballots_refused_total", "refused ballots", g->refused },
		{ "openings", "openings held for a second device", g->openings.len },
		{ "closing_done", "1 if its close-of-poll report is complete", gateway_has_reported(g) },
		{ "closing_needs_trustees", "1 if trustees must sign its close-of-poll report",
		  g->closing_state == CLOSING_PAPER },
		{ "connections", "open HTTP connections", http->listed },
		{ "connections_dropped_total", "connections closed to make room", http->dropped },
		{ "requests_total", "HTTP requests", http->requests },
	};
	char text[METRICS_BYTES];
	size_t len = 0;

	for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]) && len < sizeof(text); i++) {
		const struct metric *m = &metrics[i];

		len += (size_t)snprintf(text + len, sizeof(text) - len,
		                        "# HELP kalpis_gateway_%s %s\n# TYPE kalpis_gateway_%s %s\n"
		                        "kalpis_gateway_%s %" PRIu64 "\n",
		                        m->name, m->help, m->name,
		                        strstr(m->name, "_total") != NULL ? "counter" : "gauge", m->name,
		                        m->value);
	}
	return len < sizeof(text) ? file_write(path, text, len, FILE_REPLACE, FILE_PUBLIC) : ST_LIMIT;
}

/* --- the loop -------------------------------------------------------------------------------- */

static void write_metrics(struct server *server, uint64_t now_ms)
{
	enum status st;

	if (server->settings->metrics[0] == '\0' || now_ms < server->metrics_ms)
		return;
	server->metrics_ms = now_ms + METRICS_MS;
	st = save_metrics(server->settings->metrics, server->instance->gateway, server->peers);
	if (st != ST_OK && st != server->metrics_status)
		LOG_EVENT(LOG_LEVEL_WARN, "metrics-not-written", LOG_STATUS(st));
	server->metrics_status = st;
}

/* `kalpis online` runs as another user, so it cannot send a signal when it changes the settings. */
static bool has_new_config(struct server *server)
{
	const struct timespec before = server->config_time;
	struct stat file;

	if (server->retry_ms != 0 && clock_mono_ms() >= server->retry_ms)
		return true;
	if (stat(server->config, &file) != 0)
		return false;
	server->config_time = file.st_mtim;
	return before.tv_sec != file.st_mtim.tv_sec || before.tv_nsec != file.st_mtim.tv_nsec;
}

static struct http_site site_of(const struct server *server)
{
	const struct gateway_settings *s = server->settings;
	const struct instance *in = server->instance;

	return (struct http_site){ in == NULL ? NULL : in->gateway, in == NULL ? NULL : in->policy,
	                           s->status_folder, s->result_folder, { s->public_folder, s->inbox } };
}

static void run_without_nodes(struct server *server)
{
	const struct http_site site = site_of(server);
	struct pollfd ready[] = { { .fd = peers_descriptor(server->peers), .events = POLLIN },
		                      { .fd = wake_ups, .events = POLLIN } };

	(void)poll(ready, must_stop != 0 ? 1 : 2, peers_has_work(server->peers) ? 0 : IDLE_MS);
	http_run(server->http, &site, clock_mono_ms());
	log_flush();
}

/* Returns how long to wait for events; any request or message ends the wait early. A gateway on a
 * Unix socket is one of many on its server, so it wakes less often while it is idle. */
static int wait_ms_of(struct server *server)
{
	const struct gateway *g = server->instance->gateway;

	if (gateway_has_work(g) || peers_has_work(server->peers))
		return 0;
	if (clock_mono_ms() < server->alert_until_ms)
		return TICK_MS;
	if (server->settings->socket[0] == '\0' || g->state != GATEWAY_OPEN ||
	    booth_pending(g->booth) > 0 || server->peers->listed > 0) {
		server->busy_ms = g->now_ms;
		return TICK_MS;
	}
	return g->now_ms < server->busy_ms + UNVISITED_AFTER_MS ? IDLE_MS :
	       idle_interval_ms(IDLE_MS, UNVISITED_MS);
}

static void run_once(struct server *server)
{
	const struct instance *in = server->instance;
	const struct http_site site = site_of(server);
	int wait_ms = wait_ms_of(server);
	struct client_event event;

	for (int i = 0; i < EVENTS_PER_TURN; i++, wait_ms = 0) {
		if (in->port.poll(in->port.ctx, &event, wait_ms) != ST_OK || event.kind == CLIENT_READABLE)
			break;
		booth_answer(in->gateway->booth, &event, clock_mono_ms());
	}
	if (clock_mono_ms() < server->alert_until_ms)
		relay_hurry(in->gateway->relay, clock_mono_ms());
	in->gateway->is_cancelled = server->settings->is_cancelled;
	gateway_tick(in->gateway, clock_mono_ms());
	http_run(server->http, &site, clock_mono_ms());
	write_metrics(server, clock_mono_ms());
	log_flush();
}

static enum status listen_for_browsers(struct server *server, const struct gateway_settings *s,
                                       struct fault *fault)
{
	enum status st = s->socket[0] != '\0' ? http_start_local(&server->http, s->socket) :
	                                        http_start(&server->http, s->address, s->port);

	if (st == ST_OK) {
		server->peers = http_peers(server->http);
		return ST_OK;
	}
	if (s->socket[0] != '\0')   /* the path has the election's name, which no log may show */
		return fault_set(fault, ST_CONFIG, "the gateway cannot listen on its socket: %s",
		                 fault_reason(st));
	(void)fault_set(fault, ST_CONFIG, "the gateway cannot listen on %s, port %u", s->address,
	                s->port);
	if (st == ST_EXISTS)
		fault_why(fault, "Another program is using this port.");
	else
		fault_why(fault, "The address must be an IP address of this machine, and a port below 1024 "
		          "needs special rights.");
	fault_next(fault, "Change \"bind\" or \"port\" in %s.", server->config);
	return ST_CONFIG;
}

/* Returns true if the gateway should exit in order to be restarted, which is the only recovery from
 * a failed write. The gateway of an online election runs unattended, so it exits as soon as the
 * disk has free space again, and its supervisor restarts it. */
static bool needs_restart(const struct server *server)
{
	const struct instance *in = server->instance;
	struct statvfs disk;

	return in != NULL && in->gateway->state == GATEWAY_CANNOT_WRITE &&
	       in->settings->public_folder[0] != '\0' && statvfs(in->settings->folder, &disk) == 0 &&
	       (uint64_t)disk.f_bavail * disk.f_frsize >= RESTART_FREE_BYTES;
}

/* When an election ends, its server replaces the gateway's socket with a link to the static pages,
 * and stops the gateway. Visitors who are loading the result at that moment still get all of it.
 * The state no longer changes here, and only GATEWAY_OPEN would accept a ballot. */
static void finish_requests(struct server *server)
{
	const uint64_t deadline_ms = clock_mono_ms() + FINISH_MS;
	struct stat info;

	if (server->instance != NULL && server->instance->gateway->state == GATEWAY_OPEN)
		return;
	if (lstat(server->settings->socket, &info) != 0 || !S_ISLNK(info.st_mode))
		return;
	do
		run_without_nodes(server);
	while (peers_is_serving(server->peers) && clock_mono_ms() < deadline_ms);
}

/* Under `kalpis join`.  This cannot be undone, so a request to reload ends the gateway instead, and
 * the service starts it with the new folders. */
static enum status confine(const char *config, const struct gateway_settings *s,
                           struct fault *fault)
{
	char own[LIMIT_PATH_BYTES], metrics[LIMIT_PATH_BYTES];
	enum status st;

	(void)snprintf(own, sizeof(own), "%s", config);
	(void)snprintf(metrics, sizeof(metrics), "%s", s->metrics);
	st = isolate(ARGV("/dev/null", s->folder, metrics[0] == '\0' ? NULL : dirname(metrics)),
	             ARGV("/usr", "/lib", "/lib64", "/dev/urandom", "/etc/localtime", dirname(own),
	                  s->status_folder, s->result_folder));
	if (st == ST_NOT_FOUND) {
		log_fields(LOG_LEVEL_WARN, "no-landlock", NULL);
		return ST_OK;
	}
	return st == ST_OK ? ST_OK :
	                     fault_set(fault, st, "the gateway cannot start: %s", fault_reason(st));
}

enum status serve_gateway(const char *config, struct fault *fault)
{
	struct server server = { .config = config };
	char folder[LIMIT_PATH_BYTES];
	struct gateway_settings *s;
	enum status st;

	if (isolate_is_asked() && (st = lookup_start()) != ST_OK)
		return fault_set(fault, st, "the gateway cannot start: %s", fault_reason(st));
	catch_signals();
	(void)has_new_config(&server);
	if ((st = gateway_settings_load(&s, config, fault)) != ST_OK)
		return st;
	if ((st = listen_for_browsers(&server, s, fault)) != ST_OK ||
	    (isolate_is_asked() && (st = confine(config, s, fault)) != ST_OK))
		gateway_settings_free(s);
	else if (s->manifest == NULL)
		server.settings = s;
	else
		st = switch_to(&server, s, fault);
	if (st == ST_OK && server.settings->socket[0] == '\0') {
		printf("port=%u\n", http_port(server.http));
		(void)fflush(stdout);
	}
	if (st == ST_OK && server.settings->public_folder[0] != '\0') {
		(void)snprintf(folder, sizeof(folder), "%s", config);
		(void)idle_watch(dirname(folder), false);
		(void)idle_watch(server.settings->public_folder, false);   /* it changes with the chain */
	}
	while (st == ST_OK && must_stop == 0 && (must_reload == 0 || !isolate_is_asked())) {
		if (must_reload != 0 ||
		    (server.settings->public_folder[0] != '\0' && has_new_config(&server))) {
			must_reload = 0;
			reload_and_log(&server);
		}
		if (server.instance == NULL)
			run_without_nodes(&server);
		else
			run_once(&server);
		if (idle_wait(0) && server.alert_until_ms < clock_mono_ms() + 2 * (uint64_t)TICK_MS)
			server.alert_until_ms = clock_mono_ms() + 2 * (uint64_t)TICK_MS;
		if (needs_restart(&server))
			st = fault_set(fault, ST_IO, "the gateway stopped, and is being started again");
	}
	if (st == ST_OK)
		finish_requests(&server);
	http_stop(server.http);
	replace_instance(&server, NULL, NULL);
	return st;
}
