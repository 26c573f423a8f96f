/*
 * service.c: the background process of one member (service.h).
 */
#include "tally-server/join/service.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/motion.h"
#include "common/desk/route.h"
#include "common/net/lookup.h"
#include "common/net/ports.h"
#include "tally-server/join/next.h"
#include "tally-server/join/publish.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define SERVER_LOG "work/server.log"

enum {
	POLL_MS = 20, WAIT_MS = 10000,
	RESTART_MS = 3000,           /* after a child has failed */
	FOLLOW_UP_MS = 1000,         /* the node's last write may not have been committed yet */
	PENDING_MS = 15000,          /* while something waits for other nodes, or for its time */
	ROUTINE_MS = 600000,
	VOTING_MS = 2000, VOTING_SHARE = 20   /* limit the cost of exporting the chain for each vote */
};

struct service {
	const struct member *member;
	struct snapshot *now;
	int files, node_files, signals;      /* inotify, inotify and signalfd */
	int node_watch;
	pid_t exchange, server;              /* `server` can also be a gateway */
	uint64_t exchange_at_ms;             /* when to start it again */
	uint64_t server_at_ms, server_rests_ms;
	uint64_t server_saw;                 /* what it was last given: see inputs_of */
	bool has_node_changed;
	struct fault trouble, exchange_trouble, server_trouble;
};

/* --- the server's workflow ------------------------------------------------------------------- */

static enum status start_server(pid_t *pid, const struct member *m, bool stops, struct fault *fault)
{
	const struct member_path log = member_path(m, SERVER_LOG);
	enum status st;

	(void)unlink(log.text);
	st = subprocess_start(pid, &(struct subprocess){
								   .argv = ARGV("tally-server", "joined", "--member", m->dir,
	                                            stops ? "--stop" : NULL),
								   .is_sibling = true,
								   .input = SUBPROCESS_NULL,
								   .output.file = log.text,
								   .error = SUBPROCESS_FD(STDOUT_FILENO),
								   .group = SUBPROCESS_OWN_GROUP,
								   .orphan_signal = SIGKILL,
							   });
	return st == ST_OK ? ST_OK : member_not_started("tally-server", st, fault);
}

static struct member_path node_file(const struct member *m, const char *end)
{
	char name[64];

	(void)snprintf(name, sizeof(name), "server-%u.%s", m->slot, end);
	return member_home_file(m, PROGRAM_SERVER, name);
}

static bool has_published_address(const struct snapshot *s, const char *line)
{
	const struct usb_file *f = file_set_find(&s->workspace.files, USB_FILE_SERVER, PERSON_SERVER,
	                                         s->member->slot);

	return f != NULL && f->len > strlen(line) && memcmp(f->bytes, line, strlen(line)) == 0;
}

static bool has_pending(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;
	const struct person *server = people_find(&d->people, PERSON_SERVER, route_server(d));
	struct proposal approved;

	return !d->has_chain || d->chain.height == 0 || turn_has_pending_tx(d) ||
	       motion_for(&approved, d, server) || (!d->due.is_automatic && turn_awaits(d, server));
}

static bool is_only_voting(const struct snapshot *s)
{
	return !has_pending(s) && s->workspace.due.act == DUE_CLOSE;
}

/* A number that grows whenever a bundle does, or the chain with anything but votes. */
static uint64_t inputs_of(const struct snapshot *s)
{
	uint64_t sum = s->workspace.has_chain && !is_only_voting(s) ? s->workspace.chain.size : 0;

	for (size_t i = 0; i < SLOTS; i++)
		sum += s->held.bundle[i].version;
	return sum;
}

/* Returns when the server's workflow should run next, or UINT64_MAX. */
static uint64_t server_due_ms(const struct service *v, const char *address_line)
{
	const struct snapshot *s = v->now;
	uint64_t due_ms = v->server_at_ms;

	if (!slot_is_trustee(v->member->slot) || v->server != 0 || v->trouble.st != ST_OK ||
	    !s->has_workspace || (s->lacks_my_key && s->workspace.has_chain) ||
	    v->member->is_replacement)
		return UINT64_MAX;
	if (!s->workspace.has_chain)
		return has_published_address(s, address_line) ? UINT64_MAX : v->server_rests_ms;
	if (v->server_trouble.st != ST_OK)
		return v->server_rests_ms;
	if (v->has_node_changed && v->server_rests_ms < due_ms)
		due_ms = v->server_rests_ms;
	return inputs_of(s) != v->server_saw ? 0 : due_ms;
}

/* Before the node's first start, the exchange process has to give up the ports that it tested. */
static void await_ports(const struct member *m)
{
	for (int waited = 0; waited < RESTART_MS && !file_is_there(node_file(m, "data").text) &&
	     !ports_are_free(m->address.base, ADDRESS_PORTS); waited += POLL_MS)
		(void)usleep(POLL_MS * 1000);
}

/* A gateway's failure is reported until it has survived a start.  After the close, it may write a
 * late report at any time. */
static uint64_t tend_gateway(struct service *v)
{
	if (clock_mono_ms() < v->server_rests_ms)
		return v->server_rests_ms;
	if (v->server != 0)
		v->server_trouble.st = ST_OK;
	if (v->server != 0 && v->now->workspace.has_chain &&
	    v->now->workspace.params->phase == PHASE_CLOSED)
		return clock_mono_ms() +
		       (snapshot_send_report(v->now, next_machine_config(v->now).text,
		                             next_machine_number(v->now), &v->server_trouble) == ST_OK ?
		            FOLLOW_UP_MS :
		            RESTART_MS);
	if (v->server != 0 || !next_is_admitted(v->now))
		return UINT64_MAX;
	if (subprocess_start(&v->server, &(struct subprocess){
		    .argv = ARGV("voter-gateway", "--config", next_machine_config(v->now).text),
		    .is_sibling = true, .group = SUBPROCESS_OWN_GROUP, .orphan_signal = SIGTERM,
	    }) != ST_OK)
		(void)member_not_started("voter-gateway", ST_IO, &v->server_trouble);
	return v->server_rests_ms = clock_mono_ms() + RESTART_MS;
}

static uint64_t tend_server(struct service *v)
{
	const struct snapshot *s = v->now;
	char address[ADDRESS_TEXT_MAX + 1], line[sizeof(address) + 1];
	uint64_t due_ms;

	if (s->has_workspace && people_is_gateway(&s->workspace.me))
		return tend_gateway(v);
	address_format(address, &v->member->address);
	(void)snprintf(line, sizeof(line), "%s\n", address);
	if ((due_ms = server_due_ms(v, line)) > clock_mono_ms())
		return due_ms;
	if (s->workspace.has_chain)
		await_ports(v->member);
	v->server_at_ms = clock_mono_ms() + (v->has_node_changed ? FOLLOW_UP_MS :
	                                     has_pending(s) ? PENDING_MS : ROUTINE_MS);
	v->server_rests_ms = clock_mono_ms() + RESTART_MS;
	v->server_saw = inputs_of(s);
	v->has_node_changed = false;
	(void)folder_drain(v->node_files);
	return start_server(&v->server, v->member, false, &v->server_trouble) == ST_OK ?
	           UINT64_MAX :
	           v->server_rests_ms;
}

static uint64_t ms_of(struct timeval t)
{
	return (uint64_t)(t.tv_sec * 1000 + t.tv_usec / 1000);
}

static void end_server(struct service *v, bool has_succeeded, const struct rusage *used)
{
	const bool is_trustee = slot_is_trustee(v->member->slot);
	const uint64_t now_ms = clock_mono_ms();
	const int watch = inotify_add_watch(v->node_files,
	                                     node_file(v->member, "data/chain.db-wal").text, IN_MODIFY);

	/* The node closes this file when it ends.  On failure, the routine run restarts it. */
	(void)inotify_add_watch(v->node_files, node_file(v->member, "data/lock").text, IN_CLOSE_WRITE);
	v->server = 0;
	v->server_trouble.st = ST_OK;
	v->server_rests_ms = now_ms + POLL_MS;
	if (watch != v->node_watch)   /* a new log, whose first changes went unnoticed */
		v->has_node_changed = true;
	v->node_watch = watch;
	if (is_only_voting(v->now))
		v->server_rests_ms += VOTING_MS + VOTING_SHARE * (ms_of(used->ru_utime) +
		                                                  ms_of(used->ru_stime));
	if (v->server_at_ms < v->server_rests_ms)
		v->server_at_ms = v->server_rests_ms;
	if (!is_trustee || !has_succeeded) {
		(void)fault_set(&v->server_trouble, ST_IO, "your server has a problem");
		fault_next(&v->server_trouble, "The reason is at the end of the log file %s",
		           member_path(v->member, is_trustee ? SERVER_LOG : MEMBER_LOG).text);
	}
	if (v->server_trouble.st != ST_OK)
		v->server_rests_ms = now_ms + RESTART_MS;
}

/* --- the exchange process -------------------------------------------------------------------- */

static void forget_reports(const struct member *m)
{
	(void)unlink(member_path(m, MEMBER_REPORT).text);
	(void)unlink(member_path(m, MEMBER_CONTACTS).text);
}

static void end_exchange(struct service *v)
{
	const struct address *own = &v->member->address;

	v->exchange = 0;
	v->exchange_at_ms = clock_mono_ms() + RESTART_MS;
	forget_reports(v->member);
	(void)fault_set(&v->exchange_trouble, ST_IO, "the connection to the other computers cannot be "
	                "set up");
	if (own->base != 0)
		fault_why(&v->exchange_trouble, "Another program may be using one of the ports %u to %u.",
		          own->base, own->base + PORT_BLOCK - 1);
	fault_next(&v->exchange_trouble, "The reason is at the end of the log file %s",
	           member_path(v->member, MEMBER_LOG).text);
}

static uint64_t tend_exchange(struct service *v)
{
	const uint64_t now_ms = clock_mono_ms();

	if (now_ms < v->exchange_at_ms)
		return v->exchange_at_ms;
	if (v->exchange != 0) {   /* it has survived its start */
		v->exchange_trouble.st = ST_OK;
		return UINT64_MAX;
	}
	v->exchange_at_ms = now_ms + RESTART_MS;
	if (subprocess_start(&v->exchange, &(struct subprocess){
		    .argv = ARGV("kalpis-join", "exchange", "--", v->member->dir), .is_sibling = true,
		    .group = SUBPROCESS_OWN_GROUP, .orphan_signal = SIGKILL,
	    }) != ST_OK)
		end_exchange(v);
	return v->exchange_at_ms;
}

/* --- the loop -------------------------------------------------------------------------------- */

static void reap(struct service *v)
{
	struct signalfd_siginfo info;
	struct rusage used;
	int status;
	pid_t pid;

	while (read(v->signals, &info, sizeof(info)) > 0)
		continue;
	while ((pid = wait4(-1, &status, WNOHANG, &used)) > 0)
		if (pid == v->server)
			end_server(v, WIFEXITED(status) && WEXITSTATUS(status) == 0, &used);
		else if (pid == v->exchange)
			end_exchange(v);
}

static void tell_trouble(const struct service *v)
{
	static const struct fault NONE = { .st = ST_OK };
	const struct fault *f = v->trouble.st != ST_OK ? &v->trouble :
	                        v->exchange_trouble.st != ST_OK ? &v->exchange_trouble :
	                        v->server_trouble.st != ST_OK ? &v->server_trouble : &NONE;

	if (member_update(member_path(v->member, MEMBER_PROBLEM).text, f, sizeof(*f)) != ST_OK)
		(void)fprintf(stderr, "%s\n", f->what);
}

/* After a fork, nothing more is done. */
static enum status refresh(struct service *v)
{
	if (v->trouble.st == ST_FORK)
		return ST_OK;
	snapshot_free(v->now);
	v->trouble = (struct fault){ .st = ST_OK };
	v->now = publish_refresh(v->member, &v->trouble);
	return v->now == NULL ? ST_NO_MEMORY : ST_OK;
}

static void sleep_until(struct service *v, uint64_t until_ms)
{
	struct pollfd fds[] = {
		{ .fd = v->files, .events = POLLIN }, { .fd = v->signals, .events = POLLIN },
		{ .fd = v->has_node_changed ? -1 : v->node_files, .events = POLLIN },
	};
	const uint64_t now_ms = clock_mono_ms();

	(void)poll(fds, 3, until_ms == UINT64_MAX ? -1 : until_ms > now_ms ?
	           (int)(until_ms - now_ms) : 0);
	v->has_node_changed |= folder_drain(v->node_files);
}

static enum status open_descriptors(struct service *v)
{
	sigset_t children;
	enum status st;

	(void)sigemptyset(&children);
	(void)sigaddset(&children, SIGCHLD);
	v->node_files = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	if (v->node_files < 0 || sigprocmask(SIG_BLOCK, &children, NULL) != 0 ||
	    (v->signals = signalfd(-1, &children, SFD_NONBLOCK | SFD_CLOEXEC)) < 0)
		return ST_IO;
	if ((st = member_make_folder(member_path(v->member, MEMBER_LIVE_IN).text)) == ST_OK &&
	    (st = folder_watch(&v->files, v->member->dir)) == ST_OK &&
	    (st = folder_watch(&v->files, member_path(v->member, MEMBER_IN).text)) == ST_OK)
		st = folder_watch(&v->files, member_path(v->member, MEMBER_WORK).text);
	return st;
}

enum status service_serve(const struct member *m, struct fault *fault)
{
	struct service v = { .member = m, .files = -1, .node_watch = -1 };
	int lock;
	enum status st = file_lock(&lock, member_path(m, MEMBER_SERVICE_LOCK).text);

	(void)setenv(LOOKUP_MOVED, member_path(m, MEMBER_MOVED).text, 1); /* for a node or gateway */
	/* Somebody may hold the lock for a moment, to see whether the service runs. */
	for (int waited = 0; st == ST_AGAIN && waited < FOLLOW_UP_MS; waited += POLL_MS) {
		(void)usleep(POLL_MS * 1000);
		st = file_lock(&lock, member_path(m, MEMBER_SERVICE_LOCK).text);
	}
	if (st == ST_OK && (st = open_descriptors(&v)) == ST_OK)
		st = refresh(&v);
	while (st == ST_OK && !file_is_there(member_path(m, MEMBER_STOP).text)) {
		const uint64_t exchange_ms = tend_exchange(&v), server_ms = tend_server(&v);
		const uint64_t retry_ms = v.trouble.st == ST_OK ? UINT64_MAX : clock_mono_ms() + RESTART_MS;
		const uint64_t first_ms = exchange_ms < server_ms ? exchange_ms : server_ms;

		tell_trouble(&v);
		sleep_until(&v, first_ms < retry_ms ? first_ms : retry_ms);
		reap(&v);
		if (folder_drain(v.files) || v.trouble.st != ST_OK)
			st = refresh(&v);
	}
	if (v.exchange != 0 && kill(v.exchange, SIGKILL) == 0)
		(void)subprocess_wait(v.exchange);
	if (v.server != 0 && kill(v.server, slot_is_trustee(m->slot) ? SIGKILL : SIGTERM) == 0)
		(void)subprocess_wait(v.server);
	snapshot_free(v.now);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s", fault_reason(st));
}

/* --- from the terminal ----------------------------------------------------------------------- */

static enum status await_service(const struct member *m, bool runs, struct fault *fault)
{
	for (int waited = 0; waited < WAIT_MS; waited += POLL_MS) {
		if (member_is_locked(m, MEMBER_SERVICE_LOCK) == runs)
			return ST_OK;
		(void)usleep(POLL_MS * 1000);
	}
	(void)fault_set(fault, ST_TIMEOUT, "the background program does not respond");
	fault_next(fault, "The reason is at the end of the log file %s",
	           member_path(m, MEMBER_LOG).text);
	return ST_TIMEOUT;
}

/* Tells one installation of this program from another. */
struct build {
	uint64_t inode, size, modified_s;
};

static struct build own_build(void)
{
	struct stat info = { .st_ino = 0 };

	(void)stat("/proc/self/exe", &info);
	return (struct build){ info.st_ino, (uint64_t)info.st_size, (uint64_t)info.st_mtime };
}

enum status service_renew(const struct member *m, struct fault *fault)
{
	const struct build own = own_build();
	struct build running;

	return !member_is_locked(m, MEMBER_SERVICE_LOCK) ||
	               (member_read(&running, sizeof(running),
	                            member_path(m, MEMBER_SERVICE_BUILD).text) &&
	                memcmp(&running, &own, sizeof(own)) == 0) ?
	           ST_OK :
	           service_stop(m, fault);
}

enum status service_start(const struct member *m, struct fault *fault)
{
	const struct build build = own_build();
	const struct member_path log = member_path(m, MEMBER_LOG);
	pid_t pid;

	if (member_is_locked(m, MEMBER_SERVICE_LOCK))
		return ST_OK;
	(void)unlink(member_path(m, MEMBER_STOP).text);
	forget_reports(m);
	if (member_update(member_path(m, MEMBER_SERVICE_BUILD).text, &build, sizeof(build)) != ST_OK)
		(void)unlink(member_path(m, MEMBER_SERVICE_BUILD).text); /* it is restarted once more */
	if (subprocess_start(&pid, &(struct subprocess){
		    .argv = ARGV("kalpis-join", "service", "--", m->dir), .is_sibling = true,
		    .input = SUBPROCESS_NULL, .output.file = log.text,
		    .error = SUBPROCESS_FD(STDOUT_FILENO), .group = SUBPROCESS_OWN_SESSION,
	    }) != ST_OK)
		return fault_set(fault, ST_IO, "%s cannot be started", "kalpis-join");
	return await_service(m, true, fault);
}

enum status service_stop(const struct member *m, struct fault *fault)
{
	const enum status st = file_write(member_path(m, MEMBER_STOP).text, "", 0, FILE_REPLACE,
	                                  FILE_PRIVATE);

	return st == ST_OK ? await_service(m, false, fault) :
	       fault_set(fault, st, "%s cannot be written", m->dir);
}

enum status service_stop_node(const struct member *m, struct fault *fault)
{
	pid_t pid = 0;
	const enum status st = start_server(&pid, m, true, fault);

	(void)subprocess_wait(pid);
	if (st != ST_OK || ports_are_free(m->address.base, ADDRESS_PORTS))
		return st;
	(void)fault_set(fault, ST_TIMEOUT, "your server has a problem");
	fault_next(fault, "The reason is at the end of the log file %s",
	           member_path(m, SERVER_LOG).text);
	return ST_TIMEOUT;
}
