/*
 * service.c: the loop of one member's background process (service.h).
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/subprocess.h"
#include "common/net/lookup.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/publish.h"
#include "tally-server/join/replace.h"
#include "tally-server/join/service/autostart.h"
#include "tally-server/join/service/inhibitor.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/inotify.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

/* --- the exchange process -------------------------------------------------------------------- */

void service_forget_reports(const struct member *m)
{
	(void)unlink(member_path(m, MEMBER_REPORT).text);
	(void)unlink(member_path(m, MEMBER_CONTACTS).text);
	public_forget_state(m);
}

static void end_exchange(struct service *v)
{
	const struct address *own = &v->member->address;

	v->exchange = 0;
	v->exchange_at_ms = clock_mono_ms() + RESTART_MS;
	service_forget_reports(v->member);
	(void)fault_set(&v->exchange_trouble, ST_IO,
	                "the connection to the other computers cannot be "
	                "set up");
	if (own->base != 0)
		fault_why(&v->exchange_trouble, "Another program may be using one of the ports %u to %u.",
		          own->base, own->base + PORT_BLOCK - 1);
	fault_next(&v->exchange_trouble, "The reason is at the end of the log file %s",
	           member_path(v->member, MEMBER_LOG).text);
}

void service_stop_exchange(struct service *v)
{
	if (v->exchange != 0 && kill(v->exchange, SIGKILL) == 0)
		(void)subprocess_wait(v->exchange);
	v->exchange = 0;
	v->exchange_at_ms = 0;
	service_forget_reports(v->member);
}

static uint64_t tend_exchange(struct service *v)
{
	const uint64_t now_ms = clock_mono_ms();

	if (now_ms < v->exchange_at_ms)
		return v->exchange_at_ms;
	if (v->exchange != 0) { /* it has survived its start */
		v->exchange_trouble.st = ST_OK;
		return UINT64_MAX;
	}
	v->exchange_at_ms = now_ms + RESTART_MS;
	if (subprocess_start(&v->exchange,
	                     &(struct subprocess){
							 .argv = ARGV("kalpis-join", "exchange", "--", v->member->dir),
							 .is_sibling = true,
							 .group = SUBPROCESS_OWN_GROUP,
							 .orphan_signal = SIGKILL,
						 }) != ST_OK)
		end_exchange(v);
	return v->exchange_at_ms;
}

/* --- the loop -------------------------------------------------------------------------------- */

static void reap(struct service *v)
{
	struct signalfd_siginfo info;
	int status;
	pid_t pid;

	while (read(v->signals, &info, sizeof(info)) > 0)
		continue;
	while ((pid = waitpid(-1, &status, WNOHANG)) > 0)
		if (pid == v->server)
			service_end_server(v, WIFEXITED(status) && WEXITSTATUS(status) == 0);
		else if (pid == v->exchange)
			end_exchange(v);
}

static void tell_trouble(const struct service *v)
{
	static const struct fault NONE = { .st = ST_OK };
	const struct fault *f = v->trouble.st != ST_OK          ? &v->trouble :
	                        v->exchange_trouble.st != ST_OK ? &v->exchange_trouble :
	                        v->server_trouble.st != ST_OK   ? &v->server_trouble :
	                                                          &NONE;

	if (derived_write(member_path(v->member, MEMBER_PROBLEM).text, f, sizeof(*f), FILE_PRIVATE) !=
	    ST_OK)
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
	v->is_retired = v->now != NULL && replace_follow(v->now, &v->trouble);
	return v->now == NULL ? ST_NO_MEMORY : ST_OK;
}

static uint64_t earlier(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms < b_ms ? a_ms : b_ms;
}

static void sleep_until(struct service *v, uint64_t until_ms)
{
	struct pollfd fds[] = {
		{ .fd = v->files, .events = POLLIN },
		{ .fd = v->signals, .events = POLLIN },
		{ .fd = v->has_node_changed ? -1 : v->node_files, .events = POLLIN },
	};
	const uint64_t now_ms = clock_mono_ms();

	(void)poll(fds, 3,
	           until_ms == UINT64_MAX ? -1 :
	           until_ms > now_ms      ? (int)(until_ms - now_ms) :
	                                    0);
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

enum status service_serve(const struct member *member, struct fault *fault)
{
	struct member own = *member, *m = &own;
	struct service v = { .member = m, .files = -1 };
	bool moves = false;
	int lock;
	enum status st = file_lock(&lock, member_path(m, MEMBER_SERVICE_LOCK).text);

	(void)setenv(LOOKUP_MOVED, member_path(m, MEMBER_MOVED).text, 1); /* for a node or gateway */
	/* Somebody may hold the lock for a moment, to see whether the service runs. */
	for (int waited = 0; st == ST_AGAIN && waited < FOLLOW_UP_MS; waited += POLL_MS) {
		(void)usleep(POLL_MS * 1000);
		st = file_lock(&lock, member_path(m, MEMBER_SERVICE_LOCK).text);
	}
	/* The window and the last vote's service may both start one.  The other's files must stay. */
	if (st != ST_OK)
		return fault_set(fault, st, "%s", fault_reason(st));
	if (votes_has_later(m)) /* for example, the power failed at the end of the move */
		return service_hand_over(m, fault);
	if ((st = open_descriptors(&v)) == ST_OK) {
		service_forget_reports(m);
		st = refresh(&v);
	}
	while (st == ST_OK && !v.is_retired && !file_is_there(member_path(m, MEMBER_STOP).text) &&
	       !(moves = service_tend_move(&v) <= clock_mono_ms())) {
		uint64_t until_ms = earlier(service_tend_move(&v), service_tend_address(&v, m));

		until_ms = earlier(until_ms, tend_exchange(&v));
		until_ms = earlier(until_ms, service_tend_server(&v));
		until_ms = earlier(until_ms, public_tend(&v.public, v.now));
		until_ms = earlier(until_ms, inhibitor_tend(v.now));
		until_ms = earlier(until_ms, service_tend_result(v.now));
		autostart_follow(v.now);
		if (v.trouble.st != ST_OK)
			until_ms = earlier(until_ms, clock_mono_ms() + RESTART_MS);
		tell_trouble(&v);
		sleep_until(&v, until_ms);
		reap(&v);
		if (folder_drain(v.files) || v.trouble.st != ST_OK)
			st = refresh(&v);
	}
	public_stop(&v.public, m);
	service_stop_exchange(&v);
	if (v.server != 0 && kill(v.server, slot_is_trustee(m->slot) ? SIGKILL : SIGTERM) == 0)
		(void)subprocess_wait(v.server);
	if (v.is_retired && slot_is_trustee(m->slot) && service_stop_node(m, fault) != ST_OK)
		st = ST_TIMEOUT;
	if (v.is_retired && st == ST_OK)
		autostart_remove(m);
	if (moves)
		st = service_move(v.now, fault);
	snapshot_free(v.now);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s", fault_reason(st));
}
