/*
 * front.c: the sign-in front's loop. Requests wait in a queue, so that a crowd neither overloads
 * the supervisor nor is turned away. No provider and no client can fill the queue, and a client
 * with many requests does not delay the others.
 *
 * At most 12 workers run for one provider, and 48 requests in all. A request to a provider may take
 * 15 seconds. Of the 1,500 places, one provider gets 1,200, and one network address 500. Those
 * beyond 1,000 are kept for addresses that have none, and an address without a running request goes
 * first. Within each group, requests older than 25 seconds go last, because their authorisation
 * code may have expired. That member signs in again.
 */
#include "tally-server/hosted/signin/front.h"

#include "common/base/clock.h"
#include "common/base/log.h"
#include "common/http/unix_socket.h"
#include "crypto/mem.h"
#include "tally-server/hosted/signin/visit.h"
#include "tally-server/hosted/signin/worker.h"

#include <malloc.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

enum { ACTIVE_MAX = 48, ACTIVE_EACH_MAX = 12 };
enum { QUEUE_MAX = PEERS_MAX * 3 / 4, QUEUE_PROVIDER_MAX = 1200, QUEUE_REPEAT_MAX = 1000 };
enum { QUEUE_CLIENT_MAX = 500 };
enum { QUEUE_MS = 180000, ANSWER_MS = WORKER_TOTAL_MS + 10000, TRANSFER_MS = 5000, IDLE_MS = 1000 };
/* The authorisation codes of TARA, Estonia's login service, last 30 seconds. If a long queue were
 * served in order, every code would expire in it, so requests up to this age go first. */
enum { FRESH_MS = 25000 };
enum { DAY_S = 24 * 3600 };

struct waiter {
	struct peer peer;
	TAILQ_ENTRY(waiter) link;
	struct visit visit;
	uint64_t deadline_ms;
	int socket;
};

struct front {
	const char *supervisor;
	struct peers peers;
	TAILQ_HEAD(, waiter) queue;
	struct waiter *active[ACTIVE_MAX];
	size_t active_count;
	uint64_t day, count[OUTCOMES];
	bool has_warned[OUTCOMES];
};

static volatile sig_atomic_t must_stop;

static void on_signal(int number)
{
	(void)number;
	must_stop = 1;
}

/* --- the log ---------------------------------------------------------------------------------- */

static void log_counts(struct front *f)
{
	struct log_line line;
	uint64_t total = 0;

	log_begin(&line, LOG_LEVEL_INFO, "sign-ins");
	for (enum outcome outcome = 0; outcome < OUTCOMES; outcome++) {
		if (f->count[outcome] > 0)
			log_number(&line, outcome_name(outcome), f->count[outcome]);
		total += f->count[outcome];
		f->count[outcome] = 0;
		f->has_warned[outcome] = false;
	}
	if (total > 0)
		log_end(&line);
	f->day = clock_unix_s() / DAY_S;
}

/* What only the operator can repair, such as an expired client secret, is logged once a day without
 * waiting for the counts. An error in the callback is not, because anybody can send one. */
static void count(struct front *f, const struct visit *v)
{
	f->count[v->outcome] += v->kind == VISIT_CALLBACK;
	if (f->has_warned[v->outcome] || v->error[0] != '\0' ||
	    (v->outcome != OUTCOME_CLIENT_REFUSED && v->outcome != OUTCOME_PROVIDER_DOWN))
		return;
	f->has_warned[v->outcome] = true;
	log_fields(LOG_LEVEL_WARN, outcome_name(v->outcome), NULL);
}

/* --- the queue -------------------------------------------------------------------------------- */

static enum MHD_Result respond(struct front *f, struct waiter *w, struct envelope *answer)
{
	const enum MHD_Result result = visit_respond(&w->visit, &w->peer, answer);

	count(f, &w->visit);
	if (answer->body != NULL)
		mem_wipe(answer->body, answer->len);
	envelope_free(answer);
	return result;
}

/* If no response can be queued, on_request closes the connection. */
static void finish(struct front *f, struct waiter *w, struct envelope *answer)
{
	(void)respond(f, w, answer);
	peers_resume(&f->peers, &w->peer);
}

static bool has_room(const struct front *f, const struct visit *v, bool may_repeat_client)
{
	size_t alike = 0;

	for (size_t i = 0; i < f->active_count; i++) {
		if (!may_repeat_client && strcmp(f->active[i]->visit.client, v->client) == 0)
			return false;
		alike += strcmp(f->active[i]->visit.provider, v->provider) == 0;
	}
	return f->active_count < ACTIVE_MAX && alike < ACTIVE_EACH_MAX;
}

/* Beyond QUEUE_REPEAT_MAX requests, only clients with none in the queue may join it. */
static bool may_wait(const struct front *f, const struct visit *v)
{
	size_t provider = 0, client = 0;

	for (const struct waiter *w = TAILQ_FIRST(&f->queue); w != NULL; w = TAILQ_NEXT(w, link)) {
		provider += strcmp(w->visit.provider, v->provider) == 0;
		client += strcmp(w->visit.client, v->client) == 0;
	}
	return f->peers.suspended < (client == 0 ? QUEUE_MAX : QUEUE_REPEAT_MAX) &&
	       provider < QUEUE_PROVIDER_MAX && client < QUEUE_CLIENT_MAX;
}

/* A request is small enough for the socket's buffer, so writing it does not block. */
static enum status ask(struct front *f, struct waiter *w)
{
	enum status st = unix_socket_connect(&w->socket, f->supervisor);

	if (st != ST_OK)
		return st;
	st = envelope_write(&w->visit.request, w->socket, clock_mono_ms() + TRANSFER_MS);
	if (st != ST_OK) {
		(void)close(w->socket);
		return st;
	}
	w->deadline_ms = clock_mono_ms() + ANSWER_MS;
	f->active[f->active_count++] = w;
	return ST_OK;
}

/* Starts the requests that have room and have waited for at most max_age_ms. */
static void serve_queue(struct front *f, bool may_repeat_client, uint64_t max_age_ms)
{
	const uint64_t now_ms = clock_mono_ms();

	for (struct waiter *w = TAILQ_FIRST(&f->queue), *next; w != NULL; w = next) {
		const bool is_late = now_ms >= w->deadline_ms;
		const bool is_due = !is_late && now_ms + QUEUE_MS - w->deadline_ms <= max_age_ms;
		const enum status st = is_due && has_room(f, &w->visit, may_repeat_client) ? ask(f, w) :
		                       ST_AGAIN;

		next = TAILQ_NEXT(w, link);
		if (st == ST_AGAIN && !is_late)
			continue;
		TAILQ_REMOVE(&f->queue, w, link);
		if (is_late)
			w->visit.outcome = OUTCOME_BUSY;
		if (st != ST_OK)
			finish(f, w, &(struct envelope){ 0 });
	}
}

/* ready[i] belongs to f->active[i]. */
static void collect(struct front *f, const struct pollfd *ready)
{
	for (size_t i = f->active_count; i-- > 0;) {
		struct waiter *w = f->active[i];
		struct envelope answer = { 0 };

		if (ready[i].revents == 0 && clock_mono_ms() < w->deadline_ms)
			continue;
		if (ready[i].revents == 0 || envelope_read(&answer, w->socket, ENVELOPE_JSON_BYTES,
		                                           clock_mono_ms() + TRANSFER_MS) != ST_OK)
			w->visit.outcome = OUTCOME_FAILED;
		(void)close(w->socket);
		f->active[i] = f->active[--f->active_count];
		finish(f, w, &answer);
	}
}

/* --- HTTP ------------------------------------------------------------------------------------- */

static enum MHD_Result on_headers(void *ctx, struct peer *c, const char *path, const char *method)
{
	(void)ctx, (void)path;
	if (strcmp(method, "GET") == 0 && peers_expect_body(c, 0, false) == ST_OK)
		return MHD_YES;
	return peers_respond(c, MHD_HTTP_METHOD_NOT_ALLOWED, peers_constant("", 0), NULL, NULL,
	                     (struct peers_header){ "Allow", "GET" });
}

static enum MHD_Result on_request(void *ctx, struct peer *c, const char *path, const char *method)
{
	struct waiter *w = (struct waiter *)c;
	struct front *f = ctx;

	(void)method;
	if (c->was_suspended)
		return MHD_NO;
	visit_read(&w->visit, c, path);
	if (!may_wait(f, &w->visit))
		w->visit.outcome = OUTCOME_BUSY;
	if (w->visit.request.head == NULL || w->visit.outcome == OUTCOME_BUSY)
		return respond(f, w, &(struct envelope){ 0 });
	w->deadline_ms = clock_mono_ms() + QUEUE_MS;
	TAILQ_INSERT_TAIL(&f->queue, w, link);
	peers_suspend(&f->peers, c);
	return MHD_YES;
}

/* Voting codes pass through Jansson's strings. */
static void wipe_and_free(void *memory)
{
	mem_wipe(memory, malloc_usable_size(memory));
	free(memory);
}

enum status front_run(const char *socket, const char *supervisor, struct fault *fault)
{
	static struct front f = { .peers = { .begin = on_headers, .answer = on_request, .ctx = &f,
	                                     .peer_size = sizeof(struct waiter) } };
	const struct sigaction action = { .sa_handler = on_signal };
	struct pollfd ready[ACTIVE_MAX + 1];
	int listener;
	enum status st = unix_socket_listen(&listener, socket);

	if (st != ST_OK || (st = peers_listen(&f.peers, listener)) != ST_OK)
		return fault_set(fault, st, "cannot listen on %s: %s", socket, fault_reason(st));
	f.supervisor = supervisor;
	TAILQ_INIT(&f.queue);
	json_set_alloc_funcs(malloc, wipe_and_free);
	(void)signal(SIGPIPE, SIG_IGN);
	(void)sigaction(SIGTERM, &action, NULL);
	while (must_stop == 0) {
		if (clock_unix_s() / DAY_S != f.day)
			log_counts(&f);
		for (size_t i = 0; i <= f.active_count; i++)
			ready[i] = (struct pollfd){ .events = POLLIN, .fd = i < f.active_count ?
			                            f.active[i]->socket : peers_descriptor(&f.peers) };
		(void)poll(ready, f.active_count + 1, peers_has_work(&f.peers) ? 0 : IDLE_MS);
		collect(&f, ready);
		peers_run(&f.peers, clock_mono_ms());
		serve_queue(&f, false, FRESH_MS);
		serve_queue(&f, false, QUEUE_MS);
		serve_queue(&f, true, FRESH_MS);
		serve_queue(&f, true, QUEUE_MS);
		log_flush();
	}
	log_counts(&f);
	return ST_OK;
}
