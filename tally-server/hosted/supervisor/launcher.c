/*
 * launcher.c: starts, restarts and stops the HTTP front end (kalpis-console) and the gateways of
 * running elections, according to the list of host names that the supervisor writes.
 */
#include "tally-server/hosted/supervisor/launcher.h"

#include "common/base/clock.h"
#include "common/base/log.h"
#include "common/base/notify.h"
#include "common/base/sibling.h"
#include "common/http/unix_socket.h"
#include "tally-server/hosted/election/gateway_check.h"
#include "tally-server/hosted/election/partners/partner_list.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/sites.h"

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOCK_FILE ".lock"   /* in the run folder: the running launcher holds it */
#define NEW_LINK ".link"    /* in the run folder: a link that is about to replace a socket */

enum { GATEWAYS_MAX = 512, SITES_MAX = 1 << 20, LIST_BYTES = 64 << 20, FOLDERS_MAX = 8 };
enum { TICK_MS = 250, STOP_MS = 10000, CHECK_MS = 8000 };
enum { RUNNING_CHECK_TICKS = 4 };   /* checking a running gateway reads three files */

static const char FRONT[] = "console", TO_FRONT[] = "../console/http", SIGN_IN[] = "signin";

struct gateway {
	uint64_t id;   /* 0: unused */
	char name[SETTINGS_NAME_BYTES];
	bool is_listed;
	bool is_filtered;   /* it was started with the address filter */
	ino_t folder;       /* the election's folder at that time; a restore replaces it */
	struct child_slot slot;
	int folder_lock;         /* while it runs (folders_lock_election) */
	uint64_t checks;         /* GATEWAY_CHECK when it was last read */
	uint64_t check_ends_ms;  /* 0: no check is under way */
	int check_socket;        /* during a check; -1: the gateway accepted no connection */
};

struct launcher {
	const struct dir *home, *run;
	struct child_slot front, sign_in;
	struct gateway gateway[GATEWAYS_MAX];
	struct stat list;      /* the list file's metadata when it was last read */
	bool must_read;
	unsigned int ticks;
};

/* --- the list of host names ------------------------------------------------------------------ */

/* Makes a host name's socket a symbolic link to the front end's socket. A gateway that starts later
 * replaces the link with its own socket. */
static void link_to_front(const struct launcher *l, const char *name)
{
	const struct path socket = folders_socket(l->run, name), link = dir_path(l->run, NEW_LINK);
	struct stat info;

	if (lstat(socket.text, &info) == 0 && S_ISLNK(info.st_mode))
		return;
	(void)unlink(link.text);   /* there may be none */
	if (dir_make(l->run, NULL, name, FILE_PUBLIC) == ST_OK && symlink(TO_FRONT, link.text) == 0 &&
	    rename(link.text, socket.text) == 0)
		return;
	log_fields(LOG_LEVEL_ERROR, "link-failed", NULL);
}

/* An election that the operator has stopped has only a notice among the static pages. */
static bool is_finished(const struct launcher *l, const char *name)
{
	return dir_has(l->home, FORMAT(FOLDERS_SITES "/%s/" LAYOUT_RESULT, name));
}

static void take_line(struct launcher *l, const char *name, uint64_t id)
{
	struct gateway *unused = NULL;

	for (struct gateway *g = l->gateway; g < l->gateway + GATEWAYS_MAX; g++) {
		if (g->id != 0 && (g->id == id || strcmp(g->name, name) == 0)) {
			g->is_listed = g->is_listed || (g->id == id && strcmp(g->name, name) == 0);
			if (id == 0 && is_finished(l, name))
				link_to_front(l, name);   /* the gateway then finishes its visitors' requests */
			return;   /* an old gateway must end first, and then the list is read again */
		}
		if (g->id == 0 && unused == NULL)
			unused = g;
	}
	link_to_front(l, name);
	if (id != 0 && unused != NULL) {
		*unused = (struct gateway){ .id = id, .is_listed = true };
		(void)snprintf(unused->name, sizeof(unused->name), "%s", name);
	}
}

/* Removes the sockets of host names that are no longer listed, because Caddy obtains a certificate
 * for every name that has a socket. */
static void remove_unlisted(const struct launcher *l, const json_t *listed)
{
	struct file_names names = { 0 };

	if (dir_list(l->run, ".", &names, SITES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++)
		if (!names_is_reserved(names.name[i]) && json_object_get(listed, names.name[i]) == NULL &&
		    unlink(folders_socket(l->run, names.name[i]).text) == 0)
			(void)rmdir(dir_path(l->run, names.name[i]).text);
	file_names_free(&names);
}

static void read_list(struct launcher *l)
{
	json_t *listed;
	struct stat info;
	uint8_t *text;
	size_t len;

	if (stat(dir_path(l->home, SITES_LIST).text, &info) != 0 ||
	    (!l->must_read && info.st_ino == l->list.st_ino &&
	     info.st_mtim.tv_sec == l->list.st_mtim.tv_sec &&
	     info.st_mtim.tv_nsec == l->list.st_mtim.tv_nsec) ||
	    dir_read(l->home, SITES_LIST, &text, &len, LIST_BYTES) != ST_OK)
		return;
	l->list = info;
	l->must_read = false;
	listed = json_object();
	for (size_t i = 0; i < GATEWAYS_MAX; i++)
		l->gateway[i].is_listed = false;
	for (char *rest = (char *)text, *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *name = strsep(&line, " ");

		if (line != NULL && names_is_valid(name, SETTINGS_NAME_BYTES - 1) &&
		    json_object_set_new(listed, name, json_true()) == 0)
			take_line(l, name, strtoull(line, NULL, 10));
	}
	remove_unlisted(l, listed);
	json_decref(listed);
	free(text);
}

/* --- the processes --------------------------------------------------------------------------- */

static pid_t start_front(const struct launcher *l)
{
	const struct path sites = dir_path(l->home, FOLDERS_SITES);
	const struct path supervisor = dir_path(l->home, FOLDERS_SOCKET);

	return child_start(&(struct child){
		.argv = ARGV("kalpis-console", "--socket", folders_socket(l->run, FRONT).text,
		             "--supervisor", supervisor.text, "--sites", sites.text),
		.write = ARGV(dir_path(l->run, FRONT).text, dir_path(l->home, FOLDERS_FRONT).text),
		.read = ARGV(sites.text),
	});
}

/* A build without cjose has no such program. */
static pid_t start_sign_in(const struct launcher *l)
{
	char path[LIMIT_PATH_BYTES];

	if (sibling_path(path, "kalpis-signin") == ST_OK && access(path, F_OK) != 0)
		return 0;
	return child_start(&(struct child){
		.argv = ARGV("kalpis-signin", "front", "--socket", folders_socket(l->run, SIGN_IN).text,
		             "--supervisor", dir_path(l->home, FOLDERS_SOCKET).text),
		.write = ARGV(dir_path(l->run, SIGN_IN).text, dir_path(l->home, FOLDERS_FRONT).text),
	});
}

static void join_all(const char **out, struct path *storage, const struct dir *folder,
                     const char *const *names)
{
	for (size_t i = 0; names[i] != NULL; i++) {
		storage[i] = dir_path(folder, names[i]);
		out[i] = storage[i].text;
	}
}

static bool has_partners(const struct launcher *l, const struct gateway *g)
{
	const struct dir election = folders_of(l->home, FOLDERS_ELECTIONS, g->id);

	return dir_has(&election, LAYOUT_PUBLIC "/" OFFER_FILE);
}

static ino_t folder_of(const struct launcher *l, const struct gateway *g)
{
	struct stat info;

	return stat(folders_of(l->home, FOLDERS_ELECTIONS, g->id).path, &info) == 0 ? info.st_ino : 0;
}

static uint64_t requested_checks(const struct launcher *l, const struct gateway *g)
{
	const struct dir election = folders_of(l->home, FOLDERS_ELECTIONS, g->id);

	return dir_number(&election, LAYOUT_GATEWAY "/" GATEWAY_CHECK);
}

/* Carries out the check of gateway_check.h, without blocking. Any answer will do. */
static void check_gateway(const struct launcher *l, struct gateway *g)
{
	static const char REQUEST[] = "GET /meeting HTTP/1.1\r\nHost: localhost\r\n\r\n";
	struct pollfd answer = { .fd = g->check_socket, .events = POLLIN };

	if (g->check_ends_ms == 0) {
		if (g->slot.pid == 0 || g->checks == requested_checks(l, g))
			return;
		g->checks = requested_checks(l, g);
		g->check_ends_ms = clock_mono_ms() + CHECK_MS;
		if (unix_socket_connect(&g->check_socket, folders_socket(l->run, g->name).text) == ST_OK)
			(void)!write(g->check_socket, REQUEST, sizeof(REQUEST) - 1);
		else
			g->check_socket = -1;
	} else if (g->slot.pid == 0 || poll(&answer, 1, 0) > 0) {
		if (g->check_socket >= 0)
			(void)close(g->check_socket);
		g->check_ends_ms = 0;
	} else if (clock_mono_ms() >= g->check_ends_ms) {
		(void)kill(g->slot.pid, SIGKILL);
	}
}

/* Partners choose their nodes' addresses, so the gateway then gets the address filter. This
 * server's own node may have a private address. */
static void start_gateway(const struct launcher *l, struct gateway *g)
{
	const struct dir election = folders_of(l->home, FOLDERS_ELECTIONS, g->id);
	const struct path config = dir_path(&election, LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_SETTINGS);
	const struct path sockets = dir_path(l->run, g->name);
	const char *write[FOLDERS_MAX] = { sockets.text }, *read[FOLDERS_MAX] = { NULL };
	const struct dir sites = dir_child(l->home, FOLDERS_SITES);
	char filter[PARTNER_LIST_EXCEPTIONS_BYTES + PARTNER_LIST_HOST_BYTES];
	struct path storage[2][FOLDERS_MAX];
	struct partner_list list;

	if (!file_is_there(config.text))
		return;
	g->folder = folder_of(l, g);
	g->checks = requested_checks(l, g);
	g->is_filtered = has_partners(l, g);
	partner_list_read(&list, &sites);
	(void)snprintf(filter, sizeof(filter), "%s %s", list.exceptions,
	               partner_list_node_host(list.self).text);
	join_all(write + 1, storage[0], &election, FOLDERS_GATEWAY_WRITES);
	join_all(read, storage[1], &election, FOLDERS_GATEWAY_READS);
	child_begin(&g->slot, child_start(&(struct child){
		.argv = ARGV("voter-gateway", "--config", config.text), .write = write, .read = read,
		.has_tcp = true, .filter = g->is_filtered ? filter : NULL, .needs_right_time = true,
	}));
	g->folder_lock = g->slot.pid == 0 ? -1 : folders_lock_election(l->home, g->id, true);
}

/* Lets the supervisor's user read the sealed spool of an interrupted election, which a move takes
 * along. The command always fails for the folder itself, which belongs to that user. */
static void share_spool(const struct launcher *l, const struct gateway *g)
{
	const struct dir election = folders_of(l->home, FOLDERS_ELECTIONS, g->id);

	if (!g->is_listed && !is_finished(l, g->name))
		(void)!tool_run(&election, NULL, ARGV("chmod", "-R", "g+rX", LAYOUT_GATEWAY_DATA));
}

static void take_exit(struct launcher *l, pid_t pid, int how)
{
	struct log_line line;

	log_begin(&line, how == 0 ? LOG_LEVEL_INFO : LOG_LEVEL_WARN,
	          pid == l->front.pid ? "front-ended" :
	          pid == l->sign_in.pid ? "sign-in-ended" : "gateway-ended");
	if (pid == l->sign_in.pid)
		child_note_end(&l->sign_in);
	if (pid == l->front.pid)
		child_note_end(&l->front);
	for (struct gateway *g = l->gateway; g < l->gateway + GATEWAYS_MAX; g++)
		if (g->slot.pid == pid) {
			child_note_end(&g->slot);
			share_spool(l, g);
			if (g->folder_lock >= 0)
				(void)close(g->folder_lock);
			link_to_front(l, g->name);
			log_number(&line, "election", g->id);
		}
	log_number(&line, "wait-status", (uint64_t)how);
	log_end(&line);
}

static void update(struct launcher *l)
{
	const bool is_time_right = clock_guard_check() == 0;
	const bool checks_running = l->ticks++ % RUNNING_CHECK_TICKS == 0;
	pid_t pid;
	int how;

	while ((pid = child_reap(&how)) != 0)
		take_exit(l, pid, how);
	read_list(l);
	if (checks_running)
		(void)folders_sweep(l->home);   /* the monitor removes the emptied folders */
	if (child_is_due(&l->front) && dir_has(l->home, FOLDERS_SOCKET))
		child_begin(&l->front, start_front(l));
	if (child_is_due(&l->sign_in) && dir_has(l->home, FOLDERS_SOCKET))
		child_begin(&l->sign_in, start_sign_in(l));
	for (struct gateway *g = l->gateway; g < l->gateway + GATEWAYS_MAX; g++) {
		if (g->is_listed && g->slot.pid != 0 && !checks_running)
			continue;
		check_gateway(l, g);
		if (is_time_right && g->is_listed && child_is_due(&g->slot))
			start_gateway(l, g);
		if (!g->is_listed || (!g->is_filtered && has_partners(l, g)) ||
		    g->folder != folder_of(l, g))
			child_stop(&g->slot);
		if (!g->is_listed && g->id != 0 && g->slot.pid == 0) {
			g->id = 0;
			l->must_read = true;
		}
	}
}

enum status launcher_run(const struct dir *home, const struct dir *run, struct fault *fault)
{
	static struct launcher l;
	struct pollfd watch = { .events = POLLIN };
	uint64_t deadline;
	enum status st;
	int lock;

	l.home = home;
	l.run = run;
	if ((st = child_check(home, fault)) != ST_OK ||
	    (st = dir_make(run, fault, FRONT, FILE_PUBLIC)) != ST_OK ||
	    (st = dir_make(run, fault, SIGN_IN, FILE_PUBLIC)) != ST_OK)
		return st;
	if ((st = file_lock(&lock, dir_path(run, LOCK_FILE).text)) != ST_OK)
		return fault_set(fault, st, "a server is already running in %s", run->path);
	if ((watch.fd = child_watch()) < 0)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	notify_open();
	notify_ready();
	while (!child_must_stop(watch.fd)) {
		update(&l);
		notify_alive(clock_mono_ms());
		log_flush();
		(void)poll(&watch, 1, TICK_MS);
	}
	deadline = clock_mono_ms() + STOP_MS;
	child_stop(&l.front);
	child_stop(&l.sign_in);
	for (size_t i = 0; i < GATEWAYS_MAX; i++)
		child_stop(&l.gateway[i].slot);
	child_await(&l.front, deadline);
	child_await(&l.sign_in, deadline);
	for (size_t i = 0; i < GATEWAYS_MAX; i++)
		child_await(&l.gateway[i].slot, deadline);
	return ST_OK;
}
