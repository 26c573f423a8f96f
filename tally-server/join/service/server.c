/*
 * server.c: runs the guided workflow of a trustee's server, which starts the node, submits the
 * others' transactions and exports the chain (service_impl.h).
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/motion.h"
#include "common/desk/route.h"
#include "common/net/ports.h"
#include "tally-server/join/replace.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#define SERVER_LOG "work/server.log"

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
	    v->member->is_replacement || !replace_is_ruled_out(s))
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
	                     !ports_are_free(m->address.base, ADDRESS_PORTS);
	     waited += POLL_MS)
		(void)usleep(POLL_MS * 1000);
}

uint64_t service_tend_server(struct service *v)
{
	const struct snapshot *s = v->now;
	char address[ADDRESS_TEXT_MAX + 1], line[sizeof(address) + 1];
	uint64_t due_ms;

	if (s->has_workspace && people_is_gateway(&s->workspace.me))
		return service_tend_gateway(v);
	address_format(address, &v->member->address);
	(void)snprintf(line, sizeof(line), "%s\n", address);
	if ((due_ms = server_due_ms(v, line)) > clock_mono_ms())
		return due_ms;
	if (s->workspace.has_chain)
		await_ports(v->member);
	v->server_at_ms = clock_mono_ms() + (v->has_node_changed ? FOLLOW_UP_MS :
	                                     has_pending(s)      ? PENDING_MS :
	                                                           ROUTINE_MS);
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

void service_end_server(struct service *v, bool has_succeeded, const struct rusage *used)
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
	if (watch != v->node_watch) /* a new log, whose first changes went unnoticed */
		v->has_node_changed = true;
	v->node_watch = watch;
	if (is_only_voting(v->now))
		v->server_rests_ms += VOTING_MS +
		                      VOTING_SHARE * (ms_of(used->ru_utime) + ms_of(used->ru_stime));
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
