/*
 * relay.c: both ends of the exchange with voter-watch, and the parent's replay of the copy.
 */
#include "common/view/relay.h"

#include "common/base/subprocess.h"
#include "common/rules/chain_store.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define MONITOR "voter-watch"

struct report {
	struct fault failure;         /* st is ST_OK, or nothing else is valid */
	uint64_t height;
	struct watched_source source[LIMIT_TRUSTEES];
	trustee_set cheaters;
	bool is_forked, has_asked_all, has_sigs;
	struct phrase alarm;
	bool has_alert;               /* the first line that the parent lacks */
	struct phrase alert;
	enum style alert_style;
};

bool relay_receive(struct relay_request *out)
{
	return recv(RELAY_FD, out, sizeof(*out), 0) == (ssize_t)sizeof(*out);
}

void relay_report(const struct watcher *w, const struct relay_request *request,
                  const struct fault *failure)
{
	struct report r = { .height = w->progress.height, .cheaters = w->cheaters,
	                    .is_forked = w->is_forked, .has_asked_all = w->has_asked_all,
	                    .has_sigs = w->has_sigs, .alarm = w->alarm };

	memcpy(r.source, w->source, sizeof(r.source));
	if (failure != NULL) {
		r.failure = *failure;
	} else if (request->alerts < w->alerts.count) {
		r.has_alert = true;
		r.alert = phrase("%s", w->alerts.line[request->alerts].text);
		r.alert_style = w->alerts.line[request->alerts].style;
	}
	(void)send(RELAY_FD, &r, sizeof(r), MSG_NOSIGNAL);   /* relay_receive notices a failure */
}

static void send_request(struct relay *r, int wait_ms)
{
	r->request.wait_ms = wait_ms;
	r->request.shown_from = r->watcher.shown_from;
	r->request.shown_to = r->watcher.shown_to;
	r->request.alerts = r->watcher.alerts.count;
	r->is_waiting = true;
	/* take_report notices a failure. */
	(void)send(r->socket, &r->request, sizeof(r->request), MSG_NOSIGNAL);
}

static enum status take_report(struct relay *r, uint64_t *height, struct fault *fault)
{
	struct watcher *w = &r->watcher;
	struct report got;
	ssize_t len;

	r->is_waiting = false;
	/* If the child failed before it read the request, ECONNRESET precedes its report. */
	if ((len = recv(r->socket, &got, sizeof(got), 0)) < 0 && errno == ECONNRESET)
		len = recv(r->socket, &got, sizeof(got), 0);
	if (len != (ssize_t)sizeof(got))
		return fault_set(fault, ST_IO, "%s %s did not work", "kalpis", "watch");
	if (got.failure.st != ST_OK) {
		*fault = got.failure;
		return fault->st;
	}
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++) {
		const bool is_killed = w->source[i].is_killed;

		w->source[i] = got.source[i];
		w->source[i].origin = NULL;
		w->source[i].is_killed = is_killed;
		w->source[i].is_stalled &= !is_killed;
		if (is_killed)
			w->source[i].state = STAND_UNHEARD;
	}
	*height = got.height;
	w->cheaters = got.cheaters;
	w->is_forked = got.is_forked;
	w->has_asked_all = got.has_asked_all;
	w->has_sigs = got.has_sigs;
	w->alarm = got.alarm;
	if (got.has_alert) {
		pane_add(&w->alerts, got.alert_style, got.alert.text);
		send_request(r, 0);   /* for the next line */
	}
	return ST_OK;
}

/* The child stores only blocks that are under a certificate. */
static enum status replay_to(struct relay *r, uint64_t height)
{
	enum status st = ST_OK;

	while (st == ST_OK && replay_settled(r->replay) < height && !canvas_must_stop) {
		struct chain_fault where;
		struct block_header h;
		uint8_t *body = NULL;
		size_t len;

		st = store_block(r->watcher.store, replay_settled(r->replay) + 1, &h, &body, &len);
		if (st == ST_OK && (st = replay_accept(r->replay, &h, body, len, &where)) == ST_OK)
			replay_settle(r->replay);
		free(body);
	}
	r->watcher.election = replay_election(r->replay);
	return st == ST_OK ? watcher_advance(&r->watcher, replay_settled(r->replay)) : st;
}

static enum status start_child(struct relay *r, const struct relay_settings *s)
{
	int ends[2];
	enum status st;

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return ST_IO;
	st = subprocess_start(&r->child, &(struct subprocess){
		.argv = ARGV(MONITOR, "watch", "--relay", "--dir", s->folder, "--fingerprint",
		             s->fingerprint, s->election),
		.is_sibling = true, .input = SUBPROCESS_NULL, .output = SUBPROCESS_NULL,
		.error = SUBPROCESS_NULL, .extra = SUBPROCESS_FD(ends[1]), .group = SUBPROCESS_OWN_GROUP,
	});
	(void)close(ends[1]);
	r->socket = ends[0];
	if (st != ST_OK)
		(void)close(ends[0]);
	return st;
}

enum status relay_start(struct relay *r, const struct relay_settings *settings, struct fault *fault)
{
	struct watcher *w = &r->watcher;
	uint64_t height = 0;
	enum status st = start_child(r, settings);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be started", MONITOR);
	r->wake_fd = settings->wake_fd;
	r->request.interval_ms = settings->interval_ms;
	r->request.timeout_ms = settings->timeout_ms;
	send_request(r, 0);
	if ((st = take_report(r, &height, fault)) != ST_OK ||
	    (st = store_open(&w->store, phrase("%s/chain.db", settings->folder).text, STORE_READ,
	                     fault)) != ST_OK)
		return st;
	if ((st = chain_store_manifest(w->store, &r->manifest)) != ST_OK ||
	    (st = replay_new(&r->replay, r->manifest)) != ST_OK || (st = replay_to(r, height)) != ST_OK)
		return fault_set(fault, st, "%s %s did not work", "kalpis", "watch");
	w->m = r->manifest;
	w->sources = w->m->trustees_len;
	return ST_OK;
}

enum status relay_step(struct relay *r, int wait_ms, struct fault *fault)
{
	struct pollfd ready[] = { { .fd = r->socket, .events = POLLIN },
	                          { .fd = r->wake_fd, .events = POLLIN } };
	uint64_t height = 0;
	enum status st;

	if (!r->is_waiting)
		send_request(r, wait_ms);
	/* The report is due after wait_ms, unless the child is checking a large block. */
	if (poll(ready, 2, 2 * wait_ms) <= 0 || ready[0].revents == 0)
		return ST_OK;
	if ((st = take_report(r, &height, fault)) == ST_OK && height > r->watcher.progress.height &&
	    (st = replay_to(r, height)) != ST_OK)
		(void)fault_set(fault, st, "%s %s did not work", "kalpis", "watch");
	return st;
}

void relay_stop(struct relay *r)
{
	if (r->child == 0)
		return;
	(void)close(r->socket);
	(void)kill(r->child, SIGTERM);
	(void)subprocess_wait(r->child);
	r->child = 0;
}

void relay_close(struct relay *r)
{
	relay_stop(r);
	pane_clear(&r->watcher.alerts);
	replay_free(r->replay);
	manifest_free(r->manifest);
	store_close(r->watcher.store);
}
