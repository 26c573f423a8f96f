/*
 * loop.c: the one loop of a node: network, worker, clock.
 *
 * Invariant: between two events everything that follows from the first is done, or is bounded work
 * that waits its turn; and while anything is left to be judged, the worker judges, or waits for a
 * moment for more of it (worker.c).
 */
#include "tally-server/node/node.h"

#include "common/base/clock.h"
#include "common/base/idle.h"
#include "common/base/log.h"
#include "common/base/notify.h"
#include "tally-server/node/repair.h"

#include <sys/statvfs.h>

enum {
	HOUSEKEEPING_MS = 1000,
	WAIT_MAX_MS = 1000,
	WAIT_IDLE_MS = 12000,         /* the same on a server with many elections (idle.h) */
	FULL_BYTES = 4 << 20          /* with less room a disk counts as full */
};

/* A file that cannot be written is mostly that, and has another remedy than a disk that fails. */
static bool is_disk_full(const struct node *n)
{
	struct statvfs v;

	return n->set != NULL && statvfs(n->set->data, &v) == 0 &&
	       (uint64_t)v.f_bavail * v.f_frsize < FULL_BYTES;
}

void node_fail(struct node *n, const char *where, enum status st)
{
	struct log_line line;

	if (n->failed != ST_OK)
		return;
	n->failed = st;
	log_begin(&line, LOG_LEVEL_ERROR, "stopping");
	log_text(&line, "where", where);
	log_status(&line, st);
	if (st == ST_IO && is_disk_full(n))
		log_text(&line, "disk", "full");
	log_end(&line);
}

void node_fail_signer(struct node *n)
{
	if (n->failed != ST_OK)
		return;
	LOG_EVENT(LOG_LEVEL_ERROR, "signer-gone", LOG_TEXT("how", remote_how(n->signer)));
	node_fail(n, "signer", ST_IO);
}

static void on_peer(struct node *n, const struct link_event *ev)
{
	if (ev->peer >= n->committee.n || ev->len == 0)
		return;
	gossip_heard(n, ev->peer, clock_mono_ms());
	if (ev->bytes[0] >= ENGINE_KINDS)
		gossip_hear(n, ev->peer, ev->bytes, ev->len);
	else
		order_hear(n, ev->peer, ev->bytes, ev->len);
}

static void on_event(struct node *n, const struct link_event *ev)
{
	switch (ev->kind) {
	case LINK_PEER_FAST:
	case LINK_PEER_BULK:
		on_peer(n, ev);
		break;
	case LINK_KIOSK_REQUEST:
	case LINK_READ_REQUEST:
		door_request(n, ev);
		break;
	case LINK_READABLE:
		n->tick = n->tick || ev->fd == engine_fd(n->engine);
		if (remote_is_gone(n->signer))
			node_fail_signer(n);
		break;   /* or the worker is done: looked at below, as is a signal */
	case LINK_WOKEN:
		break;
	}
}

static void keep_house(struct node *n, uint64_t now_ms)
{
	enum status st;

	door_look(n, now_ms);
	gossip_again(n, now_ms);
	cosign_look(n, now_ms);
	clocks_look(n, now_ms);
	accusations_first_look(n, now_ms);
	result_look(n, now_ms);
	hours_look(n, now_ms);
	if (now_ms < n->housekeeping_ms)
		return;
	n->housekeeping_ms = now_ms + HOUSEKEEPING_MS;
	notify_alive(now_ms);
	log_flush();
	gossip_look(n, now_ms);
	metrics_look(n, now_ms);
	places_look(n, now_ms);
	repair_note_damage(n);
	if ((st = logs_tidy(n)) != ST_OK)
		node_fail(n, "logs", st);
}

static int wait_ms(const struct node *n)
{
	uint64_t now = clock_mono_ms();
	uint64_t at = asks_deadline(n->asks);
	const int most = branch_phase(n->branch) != PHASE_OPEN || pool_count(n->pool) > 0 ||
	                 n->is_stalled || gossip_up(n) + 1 < n->committee.n ? WAIT_MAX_MS :
	                 idle_interval_ms(WAIT_MAX_MS, WAIT_IDLE_MS);

	if (engine_deadline(n->engine) < at)
		at = engine_deadline(n->engine);
	if (worker_gathers(n, now) && n->gather_ms < at)
		at = n->gather_ms;
	if (n->tick || at <= now)
		return 0;
	return at - now < (uint64_t)most ? (int)(at - now) : most;
}

static void turn(struct node *n)
{
	worker_pump(n);
	admit_flush(n);
	if (!n->tick && clock_mono_ms() < engine_deadline(n->engine))
		return;
	n->tick = false;
	order_tick(n);
}

enum status node_run(struct node *n)
{
	struct link_event ev;
	enum status st;

	LOG_EVENT(LOG_LEVEL_INFO, "started", LOG_NUMBER("node", n->self),
	          LOG_NUMBER("height", branch_tip(n->branch)->height),
	          LOG_TEXT("phase", election_phase_name(branch_phase(n->branch))));
	repair_note_damage(n);
	order_start(n);
	worker_pump(n);
	notify_ready();
	while (!*n->stop && n->failed == ST_OK) {
		st = link_poll(n->link, &ev, wait_ms(n));
		if (st == ST_OK)
			on_event(n, &ev);
		else if (st != ST_TIMEOUT)
			node_fail(n, "network", st);
		turn(n);
		keep_house(n, clock_mono_ms());
		worker_pump(n);   /* what all this wants judged does not wait for the next event */
	}
	if (n->failed == ST_OK && (st = pool_log_tidy(n, true)) != ST_OK)
		node_fail(n, "pool.log", st);
	return n->failed;
}
