/*
 * relay.c: stores a gateway's ballots and submits them to the nodes. It keeps an index of the
 * ballots that are not on the chain yet, and a window of those that are being submitted. Overdue
 * ballots are left to the booth (booth.h), which resubmits them.
 */
#include "voter-client/kiosk/booth/relay.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "voter-client/kiosk/booth/booth_impl.h"

#include <stdlib.h>
#include <string.h>

enum {
	FLIGHT_MAX = 24,        /* ballots submitted at once. The connection needs spare capacity for
	                         * the booth's resubmissions and for fetching blocks */
	TIMEOUT_S = 5,          /* after this, the booth takes over a ballot */
	BUSY_SYNC_MS = 25,      /* between requests for blocks while voters wait for receipts */
	IDLE_SYNC_MS = 500
};

struct waiting {
	uint32_t sequence;
	uint8_t tracker[32];
	uint8_t credential[32];
};

struct relay {
	struct booth *b;
	struct waiting waiting[LIMIT_WAITING];
	size_t waiting_len;
	uint32_t indexed;                    /* spool records already scanned for `waiting` */
	uint32_t submitted;                  /* spool records already scanned for submission */
	uint32_t flight[FLIGHT_MAX];         /* sequence numbers; 0: free */
	uint32_t stored[TIMEOUT_S];          /* the spool's size 1, 2, ... seconds ago */
	uint32_t reached[TIMEOUT_S];         /* `submitted` at the same times */
	uint64_t moving_until_ms;            /* TIMEOUT_S after f + 1 nodes last promised a ballot */
	uint64_t next_second_ms;
	bool may_evict;
	struct spool_update arrived[LIMIT_WAITING];
};

static const struct spool_record *record(const struct relay *r, uint32_t sequence)
{
	return spool_at(r->b->spool, sequence - 1);
}

/* Adds the spool's new pending ballots to r->waiting. This includes the records of an earlier run,
 * and those that a failed write left on the disk. */
static void index_new_records(struct relay *r)
{
	while (r->indexed < spool_count(r->b->spool) && r->waiting_len < LIMIT_WAITING) {
		const struct spool_record *s = record(r, ++r->indexed);
		struct waiting *w = &r->waiting[r->waiting_len];
		struct ballot ballot;
		struct tx tx;

		if (s->state != SPOOL_CAST_REQUESTED || tx_decode(&tx, s->bytes, s->bytes_len) != ST_OK ||
		    ballot_decode(&ballot, r->b->m, &tx) != ST_OK)
			continue;
		w->sequence = s->sequence;
		memcpy(w->tracker, s->tracker, sizeof(w->tracker));
		memcpy(w->credential, ballot.credential, sizeof(w->credential));
		r->waiting_len++;
	}
}

enum status relay_new(struct relay **out, struct booth *b,
                      const struct chainview_observer *observer)
{
	struct relay *r = alloc_zero(1, sizeof(*r));

	*out = r;
	if (r == NULL)
		return ST_NO_MEMORY;
	r->b = b;
	chainlink_relay(b->link, observer);
	index_new_records(r);
	return ST_OK;
}

void relay_free(struct relay *r)
{
	free(r);
}

/* --- submitting ------------------------------------------------------------------------------ */

/* Stops submitting this ballot once enough nodes have promised to include it. Returns true if its
 * slot in r->flight can be reused. */
static bool release(struct relay *r, uint32_t sequence)
{
	struct booth *b = r->b;
	const uint8_t *tracker = record(r, sequence)->tracker;

	if (chainlink_is_promised(b->link, tracker)) {
		chainlink_drop(b->link, tracker);
		b->turn[sequence] = TURN_TAKEN;   /* mark it as promised by f + 1 nodes */
		r->moving_until_ms = b->now_ms + TIMEOUT_S * UINT64_C(1000);
	}
	return !chainlink_is_sending(b->link, tracker) || sequence <= b->overdue;
}

/* Frees a submission job, so that ballots which the nodes keep refusing cannot occupy all of them.
 * The search is slow, so after a failure it is not repeated in the same second. */
static bool evict_overdue(struct relay *r)
{
	r->may_evict = r->may_evict && booth_make_room(r->b);
	return r->may_evict;
}

/* Submits the next pending ballot, and returns its sequence number. Returns 0 if there is no such
 * ballot, or no free submission job. b->turn has the nodes' answer to each ballot, or TURN_NONE. */
static uint32_t submit_next(struct relay *r)
{
	struct booth *b = r->b;

	for (; r->submitted < spool_count(b->spool); r->submitted++) {
		const struct spool_record *s = record(r, r->submitted + 1);
		enum status st;

		if (s->state != SPOOL_CAST_REQUESTED || b->turn[s->sequence] != TURN_NONE)
			continue;
		st = chainlink_send(b->link, b->now_ms, s->tracker, s->bytes, s->bytes_len);
		if (st == ST_AGAIN && evict_overdue(r))
			st = chainlink_send(b->link, b->now_ms, s->tracker, s->bytes, s->bytes_len);
		if (st != ST_EXISTS)
			return st == ST_OK ? ++r->submitted : 0;
	}
	return 0;
}

static void submit(struct relay *r)
{
	for (size_t i = 0; i < FLIGHT_MAX; i++)
		if (r->flight[i] == 0 || release(r, r->flight[i]))
			r->flight[i] = submit_next(r);
}

size_t relay_room(const struct relay *r)
{
	size_t in_spool = SPOOL_RECORDS_MAX - spool_count(r->b->spool);
	size_t in_report = LIMIT_WAITING - r->waiting_len;

	return in_spool < in_report ? in_spool : in_report;
}

enum status relay_store(struct relay *r, const struct spool_update *ballots, size_t len)
{
	enum status st;

	crash_point("gateway-verified");
	if ((st = spool_write_group(r->b->spool, ballots, len)) != ST_OK) {
		booth_break(r->b, "spool", st);   /* takes the booth out of service */
		return st;
	}
	crash_point("gateway-stored");
	index_new_records(r);
	submit(r);
	return ST_OK;
}

/* --- arrival on the chain -------------------------------------------------------------------- */

static void record_arrivals(struct relay *r)
{
	struct booth *b = r->b;
	const struct election *e = chainview_election(chainlink_view(b->link));
	struct ballot_record found;
	size_t len = 0;
	enum status st;

	for (size_t i = 0; e != NULL && i < r->waiting_len; i++) {
		const struct waiting *w = &r->waiting[i];

		if (record(r, w->sequence)->state == SPOOL_CAST_REQUESTED &&
		    election_find(e, w->tracker, &found) == ST_OK &&
		    memcmp(found.tracker, w->tracker, sizeof(w->tracker)) == 0)
			r->arrived[len++] = (struct spool_update){ .sequence = w->sequence,
			                                           .state = SPOOL_CAST };
	}
	if (len == 0 || (b->is_broken && !b->is_mended))   /* mended: storage works again */
		return;
	crash_point("gateway-arrived");
	if ((st = spool_write_group(b->spool, r->arrived, len)) != ST_OK)
		booth_break(b, "spool", st);
}

/* Removes the ballots that are on the chain, and those that the booth has voided. */
static void forget_settled(struct relay *r)
{
	size_t kept = 0;

	for (size_t i = 0; i < r->waiting_len; i++) {
		const struct waiting w = r->waiting[i];
		enum spool_state state = record(r, w.sequence)->state;

		if (state == SPOOL_CAST_REQUESTED) {
			r->waiting[kept++] = w;
		} else if (state == SPOOL_CAST) {
			chainlink_drop(r->b->link, w.tracker);
			if (w.sequence <= r->b->overdue)
				booth_drop_promise(r->b, w.tracker);
		}
	}
	r->waiting_len = kept;
}

/* Hands old ballots to the booth.  While the nodes keep promising ballots, the time that one spends
 * in the queue does not count: the booth is far slower, and would make a long queue longer. */
static void mark_overdue(struct relay *r, uint64_t now_ms)
{
	const uint32_t last = (now_ms < r->moving_until_ms ? r->reached : r->stored)[TIMEOUT_S - 1];

	if (last > r->b->overdue)
		r->b->overdue = last;
	memmove(r->stored + 1, r->stored, (TIMEOUT_S - 1) * sizeof(r->stored[0]));
	memmove(r->reached + 1, r->reached, (TIMEOUT_S - 1) * sizeof(r->reached[0]));
	r->stored[0] = (uint32_t)spool_count(r->b->spool);
	r->reached[0] = r->submitted;
}

static void each_second(struct relay *r, uint64_t now_ms)
{
	record_arrivals(r);
	forget_settled(r);
	index_new_records(r);
	r->may_evict = true;
	mark_overdue(r, now_ms);
}

void relay_hurry(struct relay *r, uint64_t now_ms)
{
	chainlink_sync_within(r->b->link, now_ms, BUSY_SYNC_MS);
}

void relay_tick(struct relay *r, uint64_t now_ms)
{
	struct booth *b = r->b;
	bool is_busy = r->waiting_len > 0 && b->overdue < spool_count(b->spool);

	if (now_ms >= r->next_second_ms) {
		r->next_second_ms = now_ms + 1000;
		each_second(r, now_ms);
	}
	chainlink_sync_within(b->link, now_ms, is_busy ? BUSY_SYNC_MS : IDLE_SYNC_MS);
	booth_tick(b, now_ms);
	submit(r);
}

/* --- lookups --------------------------------------------------------------------------------- */

bool relay_has_tracker(const struct relay *r, const uint8_t tracker[static 32])
{
	for (size_t i = 0; i < r->waiting_len; i++)
		if (memcmp(r->waiting[i].tracker, tracker, 32) == 0)
			return record(r, r->waiting[i].sequence)->state != SPOOL_VOID;
	return false;
}

const uint8_t *relay_find_credential(const struct relay *r, const uint8_t credential[static 32])
{
	for (size_t i = 0; i < r->waiting_len; i++)
		if (memcmp(r->waiting[i].credential, credential, 32) == 0)
			return r->waiting[i].tracker;
	return NULL;
}

uint64_t relay_minute(const struct relay *r)
{
	return booth_minute(r->b);
}
