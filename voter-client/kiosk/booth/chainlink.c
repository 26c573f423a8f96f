/*
 * chainlink.c: asks one node after the other, and believes what a quorum signed.
 */
#include "voter-client/kiosk/booth/chainlink.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "crypto/rng.h"
#include "voter-client/kiosk/booth/nearest.h"
#include "voter-client/kiosk/booth/node_set.h"

#include <stdlib.h>
#include <string.h>

struct job {
	bool used;
	uint8_t tracker[32];
	uint8_t *wire;
	size_t len;
	bool was_sent;            /* to f + 1 nodes */
	uint16_t asked;           /* to take it */
	uint16_t promised;        /* by their last word, as all three */
	bool has_promise;
	struct promise promise;   /* the first that there was */
	uint16_t refused;
	uint16_t barred;          /* of these, who refused it for what it is */
	bool told_refusal;
	uint32_t next;            /* node that gets it next */
	uint32_t turn;            /* for receipts */
	uint64_t widen_ms;        /* when one more node gets it */
	uint64_t receipt_ms;      /* when to ask for the receipt again */
	bool has_result;
	struct chainlink_outcome *result;   /* owned; until it is given out */
};

struct question {
	bool used;
	uint64_t request;
	enum message_kind kind;
	uint32_t node;
	bool is_probe;
	bool is_abandoned;        /* BLOCKS: another node was asked meanwhile */
	uint64_t asked_ms;
	uint64_t from;            /* BLOCKS */
	uint32_t job;             /* SUBMIT, RECEIPT */
	uint8_t tracker[32];      /* of that job, which may have gone meanwhile */
};

struct chainlink {
	const struct port *port;
	const struct manifest *m;
	struct chainview *view;
	struct job job[CHAINLINK_JOBS_MAX];
	uint32_t first;           /* job that asks first */
	struct question question[CLIENT_PENDING_MAX];
	uint8_t *buf;             /* LIMIT_REQUEST bytes, to encode in */
	bool is_syncing;          /* a BLOCKS question is under way */
	uint32_t sync_turn;
	uint64_t sync_ms;         /* when to ask again */
	uint16_t agreed;          /* nodes that have nothing newer */
	uint64_t level_ms[LIMIT_TRUSTEES];   /* when each last said that there is nothing newer; or 0 */
	uint64_t minute_ms;       /* when `minute` came; 0: it did not */
	uint32_t minute;
	uint8_t penalty[LIMIT_TRUSTEES];   /* turns that a node loses */
	bool is_ready;
	bool is_relay;
	uint16_t avoided;         /* by a relay */
	uint64_t probe_ms[LIMIT_TRUSTEES];   /* when to probe each of these; 0: not planned yet */
	struct nearest nearest;
	uint64_t shown;           /* height of the highest head that a receipt proved */
	bool is_dead;             /* no memory for a view */
	bool has_asked;
	uint64_t heard_ms;        /* the last answer, or the first question */
	uint64_t heard_from_ms[LIMIT_TRUSTEES];   /* the last answer of each node; 0: none */
	uint32_t fed_by;          /* who sent the blocks that wait */
	bool is_heeding;          /* the phase */
	uint64_t phase_ms;        /* when to ask for it again */
	uint32_t phase_turn;
	uint8_t phase[LIMIT_TRUSTEES];     /* what each node says of it; 0: nothing yet */
};

/* --- life ------------------------------------------------------------------------------------ */

enum status chainlink_new(struct chainlink **out, const struct port *port,
                          const struct manifest *m, const struct chainview_memory *memory)
{
	struct chainlink *l = alloc_zero(1, sizeof(*l));
	enum status st = ST_NO_MEMORY;

	*out = NULL;
	if (l == NULL)
		return st;
	l->port = port;
	l->m = m;
	l->sync_turn = rng_below(port->nodes);
	l->buf = malloc(LIMIT_REQUEST);
	if (l->buf == NULL || (st = chainview_new(&l->view, m, memory)) != ST_OK) {
		chainlink_free(l);
		return st;
	}
	*out = l;
	return ST_OK;
}

static void forget_job(struct job *j)
{
	free(j->wire);
	free(j->result);
	*j = (struct job){ .used = false };
}

void chainlink_free(struct chainlink *l)
{
	if (l == NULL)
		return;
	for (size_t i = 0; i < CHAINLINK_JOBS_MAX; i++)
		forget_job(&l->job[i]);
	chainview_free(l->view);
	free(l->buf);
	free(l);
}

const struct chainview *chainlink_view(const struct chainlink *l)
{
	return l->view;
}

void chainlink_relay(struct chainlink *l, const struct chainview_observer *observer)
{
	l->is_relay = true;
	l->nearest.nodes = l->port->nodes;
	chainview_observe(l->view, observer);
}

void chainlink_sync_within(struct chainlink *l, uint64_t now_ms, uint32_t ms)
{
	if (l->sync_ms > now_ms + ms)
		l->sync_ms = now_ms + ms;
}

bool chainlink_is_ready(const struct chainlink *l)
{
	return l->is_ready && chainview_height(l->view) >= l->shown;
}

bool chainlink_is_lost(const struct chainlink *l, uint64_t now_ms)
{
	return l->has_asked && now_ms >= l->heard_ms + CHAINLINK_LOST_MS;
}

bool chainlink_has_heard(const struct chainlink *l, uint32_t node, uint64_t now_ms)
{
	return l->heard_from_ms[node] != 0 && now_ms < l->heard_from_ms[node] + CHAINLINK_HEARD_MS;
}

unsigned int chainlink_heard(const struct chainlink *l, uint64_t now_ms)
{
	unsigned int n = 0;

	for (uint32_t i = 0; i < l->port->nodes; i++)
		n += chainlink_has_heard(l, i, now_ms);
	return n;
}

/* --- asking ---------------------------------------------------------------------------------- */

/* A node whose answer did not hold loses some turns; never all of them, for the others may be
 * worse. */
static void distrust(struct chainlink *l, uint32_t node)
{
	l->penalty[node] = CHAINLINK_PENALTY;
	if (l->is_relay)
		put_in(&l->avoided, node);
}

static bool is_avoided(const struct chainlink *l, uint32_t node)
{
	return in_set(l->avoided, node) && count_of(l->avoided) <= l->m->faults;
}

/* The next node in turn that has no turns to lose. */
static uint32_t next_node(struct chainlink *l, uint32_t *turn)
{
	for (uint32_t i = 0; i < l->port->nodes; i++) {
		*turn = (*turn + 1) % l->port->nodes;
		if (is_avoided(l, *turn))
			continue;
		if (l->penalty[*turn] == 0)
			return *turn;
		l->penalty[*turn]--;
	}
	do   /* all have some: not the same one again */
		*turn = (*turn + 1) % l->port->nodes;
	while (is_avoided(l, *turn));
	return *turn;
}

static struct question *free_question(struct chainlink *l)
{
	for (size_t i = 0; i < CLIENT_PENDING_MAX; i++)
		if (!l->question[i].used)
			return &l->question[i];
	return NULL;
}

static enum status ask(struct chainlink *l, const struct question *what,
                       const struct message_request *r, uint64_t now_ms)
{
	struct question *q = free_question(l);
	size_t len;
	enum status st;

	if (q == NULL)
		return ST_AGAIN;
	*q = *what;
	q->kind = r->kind;
	if ((st = message_request_encode(r, l->buf, LIMIT_REQUEST, &len)) != ST_OK ||
	    (st = l->port->ask(l->port->ctx, &q->request, q->node, l->buf, len,
	                       CHAINLINK_TIMEOUT_MS)) != ST_OK)
		return st;
	q->used = true;
	q->asked_ms = now_ms;
	if (!l->has_asked) {
		l->has_asked = true;
		l->heard_ms = now_ms;
	}
	return ST_OK;
}

/* A relay does not wait for the timeout of a node that has just died. */
static void avoid_slow_nodes(struct chainlink *l)
{
	for (size_t i = 0; l->is_relay && i < CLIENT_PENDING_MAX; i++) {
		struct question *q = &l->question[i];

		if (!q->used || q->is_abandoned || l->heard_ms < q->asked_ms + CHAINLINK_SLOW_MS ||
		    l->heard_from_ms[q->node] > q->asked_ms + CHAINLINK_SLOW_MS / 2)
			continue;
		put_in(&l->avoided, q->node);
		if (q->kind == MESSAGE_BLOCKS && is_avoided(l, q->node) && !chainview_is_holding(l->view)) {
			q->is_abandoned = true;
			l->is_syncing = false;
		}
	}
}

static void probe_tick(struct chainlink *l, uint64_t now_ms)
{
	const struct message_request r = { .kind = MESSAGE_STATUS };

	for (uint32_t node = 0; node < l->port->nodes; node++) {
		const struct question q = { .node = node, .is_probe = true };

		if (!in_set(l->avoided, node))
			l->probe_ms[node] = 0;
		else if (l->probe_ms[node] == 0 ||
		         (now_ms >= l->probe_ms[node] && ask(l, &q, &r, now_ms) == ST_OK))
			l->probe_ms[node] = now_ms + CHAINLINK_PROBE_MS;
	}
}

/* --- following ------------------------------------------------------------------------------- */

/* An answer certifies only its last block. If the result is announced later, a relay may show no
 * certificate after `end`, so it catches up with the chain's last blocks one at a time. */
static bool needs_single_blocks(const struct chainlink *l)
{
	return l->is_relay && l->m->claims.announce_by != 0 && !l->is_ready &&
	       !chainview_is_holding(l->view) &&
	       chainview_wanted(l->view) + 2 * MESSAGE_BLOCKS_MAX >= chainview_said_height(l->view);
}

static void sync_tick(struct chainlink *l, uint64_t now_ms)
{
	const struct message_request r = {
		.kind = MESSAGE_BLOCKS, .from_height = chainview_wanted(l->view) + 1,
		.max_bytes = needs_single_blocks(l) ? 1 : MESSAGE_BLOCKS_BYTES,
	};
	struct question q = { .from = r.from_height, .node = l->fed_by };

	if (l->is_dead || l->is_syncing || chainview_has_work(l->view) || now_ms < l->sync_ms)
		return;
	/* What one node began it finishes, so that what turns out false is nobody else's. */
	if (!chainview_is_holding(l->view) &&
	    !nearest_for_blocks(&l->nearest, &q.node, l->avoided, now_ms))
		q.node = next_node(l, &l->sync_turn);
	l->sync_ms = now_ms + (chainlink_is_ready(l) ? CHAINLINK_SYNC_MS : CHAINLINK_HASTE_MS);
	l->is_syncing = ask(l, &q, &r, now_ms) == ST_OK;
}

/* No blocks, or no good ones: others are asked. */
static void leave_source(struct chainlink *l, uint32_t node)
{
	distrust(l, node);
	chainview_let_go(l->view);
}

/* A node's word that there is nothing newer; f + 1 of them are worth one honest one. */
static void note_agreement(struct chainlink *l, uint32_t node)
{
	if (!chainview_is_proven(l->view))
		return;
	put_in(&l->agreed, node);
	if (count_of(l->agreed) >= l->m->faults + 1u)
		l->is_ready = true;
}

/* --- the time --------------------------------------------------------------------------------- */

/* Have f + 1 nodes just said that there is nothing newer?  Then what comes next is new. */
static bool is_level(const struct chainlink *l, uint64_t now_ms)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < l->port->nodes; i++)
		n += l->level_ms[i] != 0 && now_ms - l->level_ms[i] <= CHAINLINK_LEVEL_MS;
	return n > l->m->faults;
}

static void note_minute(struct chainlink *l, uint32_t before, uint64_t now_ms)
{
	uint32_t minute = chainview_head_time(l->view);

	if (minute <= before || !is_level(l, now_ms))
		return;
	l->minute = minute;
	l->minute_ms = now_ms;
}

bool chainlink_minute(const struct chainlink *l, uint64_t now_ms, uint64_t *minute)
{
	if (l->minute_ms == 0)
		return false;
	*minute = l->minute + (now_ms - l->minute_ms) / 60000;
	return true;
}

void chainlink_forget_minute(struct chainlink *l)
{
	l->minute_ms = 0;
}

/* --- blocks ----------------------------------------------------------------------------------- */

static void take_blocks(struct chainlink *l, const struct question *q,
                        const struct message_response *r, uint64_t now_ms)
{
	uint32_t before = l->is_dead ? 0 : chainview_head_time(l->view);

	if (l->is_dead || q->from != chainview_wanted(l->view) + 1)
		return;
	if (r->answer != ANSWER_OK || r->blocks == 0) {
		if (chainview_is_holding(l->view)) {
			leave_source(l, q->node);
		} else if (r->answer == ANSWER_REFUSED && r->status == ST_NOT_FOUND) {
			l->level_ms[q->node] = now_ms;
			note_agreement(l, q->node);
		}
		return;
	}
	if (chainview_feed(l->view, r) != ST_OK) {
		leave_source(l, q->node);
		return;
	}
	l->fed_by = q->node;
	note_minute(l, before, now_ms);
	if (chainview_is_holding(l->view) || chainview_wanted(l->view) < r->tip)
		l->sync_ms = now_ms;   /* there is more */
}

/* What nodes said before an outage says nothing of what happened in it. */
static void forget_agreement(struct chainlink *l)
{
	l->agreed = 0;
	l->is_ready = false;
}

bool chainlink_work(struct chainlink *l)
{
	enum status st = l->is_dead ? ST_NOT_FOUND : chainview_work(l->view);

	if (st == ST_NOT_FOUND)
		return false;
	if (st != ST_OK) {
		distrust(l, l->fed_by);
		forget_agreement(l);
		l->is_dead = chainview_reset(l->view) != ST_OK;
	}
	return true;
}

/* --- the phase -------------------------------------------------------------------------------- */

void chainlink_heed_phase(struct chainlink *l, bool is_heeded)
{
	if (l->is_heeding && !is_heeded)
		memset(l->phase, 0, sizeof(l->phase));
	l->is_heeding = is_heeded;
}

bool chainlink_is_at(const struct chainlink *l, enum election_phase phase)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < l->port->nodes; i++)
		n += l->phase[i] >= phase && (l->phase[i] != PHASE_CANCELLED || phase == PHASE_CANCELLED);
	return n > l->m->faults;
}

/* While blocks wait for a voter to leave, this alone says that the nodes are still there. */
static void phase_tick(struct chainlink *l, uint64_t now_ms)
{
	const struct message_request r = { .kind = MESSAGE_STATUS };
	struct question q = { .job = 0 };

	if ((!l->is_heeding && !chainview_has_work(l->view)) || now_ms < l->phase_ms)
		return;
	l->phase_ms = now_ms + (l->is_heeding ? CHAINLINK_PHASE_MS : CHAINLINK_SYNC_MS);
	l->phase_turn = (l->phase_turn + 1) % l->port->nodes;
	q.node = l->phase_turn;
	(void)ask(l, &q, &r, now_ms);   /* if not now, then next time */
}

/* --- bringing -------------------------------------------------------------------------------- */

static struct job *find_job(const struct chainlink *l, const uint8_t tracker[static 32])
{
	for (size_t i = 0; i < CHAINLINK_JOBS_MAX; i++)
		if (l->job[i].used && memcmp(l->job[i].tracker, tracker, 32) == 0)
			return (struct job *)&l->job[i];
	return NULL;
}

static enum status submit_to(struct chainlink *l, struct job *j, uint32_t node, uint64_t now_ms)
{
	const struct message_request r = { .kind = MESSAGE_SUBMIT, .tx = j->wire, .tx_len = j->len };
	struct question q = { .node = node, .job = (uint32_t)(j - l->job) };

	memcpy(q.tracker, j->tracker, sizeof(q.tracker));
	return ask(l, &q, &r, now_ms);
}

/* f + 1 at once; then one more now and again, those first that were never asked.  Who has promised
 * is asked again, too: behind the close it may have to take that back. */
static void widen(struct chainlink *l, struct job *j, uint64_t now_ms)
{
	uint32_t n = l->port->nodes;
	uint32_t want = j->was_sent ? 1 : l->m->faults + 1u;
	bool all = count_of(j->asked) >= n;

	if (now_ms < j->widen_ms)
		return;
	for (uint32_t i = 0; i < n && want > 0; i++, j->next = (j->next + 1) % n) {
		if ((in_set(j->asked, j->next) && !all) || (!j->was_sent && is_avoided(l, j->next)))
			continue;
		if (submit_to(l, j, j->next, now_ms) != ST_OK)
			return;   /* at its next turn */
		put_in(&j->asked, j->next);
		want--;
	}
	j->widen_ms = now_ms + CHAINLINK_WIDEN_MS;
	j->was_sent = true;
}

static void ask_receipt(struct chainlink *l, struct job *j, uint64_t now_ms)
{
	const struct message_request r = { .kind = MESSAGE_RECEIPT, .tracker = j->tracker };
	struct question q = { .job = (uint32_t)(j - l->job) };

	if (l->is_relay || now_ms < j->receipt_ms || j->wire[0] != TX_BALLOT)
		return;
	memcpy(q.tracker, j->tracker, sizeof(q.tracker));
	q.node = next_node(l, &j->turn);
	if (ask(l, &q, &r, now_ms) == ST_OK)
		j->receipt_ms = now_ms + CHAINLINK_RECEIPT_MS;
}

void chainlink_tick(struct chainlink *l, uint64_t now_ms)
{
	if (chainlink_is_lost(l, now_ms))
		forget_agreement(l);
	sync_tick(l, now_ms);
	phase_tick(l, now_ms);
	avoid_slow_nodes(l);
	probe_tick(l, now_ms);
	/* All jobs together have more to ask than may be under way: each is the first in its turn. */
	l->first = (l->first + 1) % CHAINLINK_JOBS_MAX;
	for (uint32_t i = 0; i < CHAINLINK_JOBS_MAX; i++) {
		struct job *j = &l->job[(l->first + i) % CHAINLINK_JOBS_MAX];

		if (!j->used || (j->has_result && j->result->news == CHAINLINK_RECEIPT))
			continue;
		widen(l, j, now_ms);
		ask_receipt(l, j, now_ms);
	}
}

/* --- answers --------------------------------------------------------------------------------- */

static enum status check_promise(const struct chainlink *l, const struct job *j, uint32_t node,
                                 const struct promise *p)
{
	uint8_t body[PROMISE_BODY_BYTES], id[TX_ID_BYTES];
	const struct signable m = { .purpose = "promise", .group = l->m->suite,
	                           .election_id = l->m->election_id,
	                           .body = body, .body_len = sizeof(body) };
	struct tx tx;
	enum status st;

	if ((st = tx_decode(&tx, j->wire, j->len)) != ST_OK ||
	    (st = chain_tx_id(id, l->m, &tx)) != ST_OK)
		return st;
	if (p->node != node || memcmp(p->tx_id, id, sizeof(id)) != 0)
		return ST_SIGNATURE;
	promise_body(body, p);
	return sign_verify(l->m->trustees[node].node_key, p->sig, &m);
}

/*
 * The world's troubles pass; the rulebook's refusals do not.  Of a reason that only later releases
 * know nobody can say.
 */
static bool is_for_good(enum status st)
{
	return !status_is_trouble(st) && st != ST_DENIED && st != ST_DUPLICATE && st != ST_EXISTS;
}

/* Of f + 1 the honest one may be behind the chain; of n - f one is honest and is not. */
static bool is_enough(const struct chainlink *l, uint16_t nodes)
{
	return count_of(nodes) >= l->port->nodes - l->m->faults;
}

static void refused(struct chainlink *l, struct job *j, uint32_t node, enum status st)
{
	bool is_new = !in_set(j->refused, node);

	if (!is_for_good(st))
		return;
	take_out(&j->promised, node);
	put_in(&j->refused, node);
	if (st != ST_PHASE)
		put_in(&j->barred, node);
	if (j->promised != 0 || j->told_refusal || j->has_result)
		return;
	if (!is_enough(l, j->refused)) {
		if (is_new)
			j->widen_ms = 0;   /* another one is asked at once */
		return;
	}
	j->result = alloc_zero(1, sizeof(*j->result));
	if (j->result == NULL)
		return;
	j->told_refusal = true;
	j->has_result = true;
	j->result->news = CHAINLINK_REFUSED;
	j->result->status = st;
}

/* Who has promised it knows it, and answers as soon as there is a receipt. */
static void ask_promiser(struct chainlink *l, struct job *j, uint32_t node, uint64_t now_ms)
{
	j->turn = (node + l->port->nodes - 1) % l->port->nodes;
	j->receipt_ms = now_ms;
	ask_receipt(l, j, now_ms);
}

static void take_submit(struct chainlink *l, struct job *j, uint32_t node,
                        const struct message_response *r, uint64_t now_ms)
{
	bool is_first = j->promised == 0;

	if (r->answer == ANSWER_OK) {
		if (check_promise(l, j, node, &r->promise) != ST_OK) {
			distrust(l, node);
		} else {
			/* One that is dated after the end would prove nothing. */
			if (!j->has_promise || r->promise.time_min < j->promise.time_min)
				j->promise = r->promise;
			j->has_promise = true;
			put_in(&j->promised, node);
			take_out(&j->refused, node);
			take_out(&j->barred, node);
			if (is_first && !j->has_result)
				ask_promiser(l, j, node, now_ms);
		}
		crash_point("cast-promised");
	} else if (r->answer == ANSWER_REFUSED) {
		refused(l, j, node, r->status);
	}
}

/* Is it the receipt of the very transaction that we submitted? */
static enum status check_receipt(const struct chainlink *l, const struct job *j,
                                 const struct receipt *r)
{
	enum status st = receipt_check(r, chainview_committee(l->view));

	if (st != ST_OK)
		return st;
	if (memcmp(r->tracker, j->tracker, sizeof(r->tracker)) != 0)
		return ST_TRACKER;
	if (r->wire_len != j->len || r->witness_len >= j->len ||
	    memcmp(r->witness, j->wire + j->len - r->witness_len, r->witness_len) != 0)
		return ST_HASH;
	return ST_OK;
}

static void take_receipt(struct chainlink *l, struct job *j, uint32_t node,
                         const struct message_response *msg, uint64_t now_ms)
{
	struct receipt r;

	if (msg->answer != ANSWER_OK || (j->has_result && j->result->news == CHAINLINK_RECEIPT))
		return;
	if (msg->bytes_len > RECEIPT_BYTES_MAX ||
	    receipt_decode(&r, msg->bytes, msg->bytes_len) != ST_OK ||
	    check_receipt(l, j, &r) != ST_OK) {
		distrust(l, node);
		return;
	}
	if (j->result == NULL)
		j->result = alloc_zero(1, sizeof(*j->result));
	if (j->result == NULL)
		return;
	l->sync_ms = now_ms;   /* there is a new block */
	if (r.head.header.height > l->shown)
		l->shown = r.head.header.height;
	j->has_result = true;
	j->result->news = CHAINLINK_RECEIPT;
	j->result->height = r.head.header.height;
	j->result->receipt_len = msg->bytes_len;
	memcpy(j->result->receipt, msg->bytes, msg->bytes_len);
}

static void take_answer(struct chainlink *l, const struct question *q, const uint8_t *bytes,
                        size_t len, uint64_t now_ms)
{
	struct message_response r;
	struct job *j = &l->job[q->job];
	bool has_job = j->used && memcmp(j->tracker, q->tracker, sizeof(q->tracker)) == 0;

	l->heard_ms = now_ms;
	l->heard_from_ms[q->node] = now_ms;
	if (message_response_decode(&r, bytes, len) != ST_OK || r.kind != q->kind) {
		if (q->kind == MESSAGE_BLOCKS && !l->is_dead)
			leave_source(l, q->node);
		else
			distrust(l, q->node);
		return;
	}
	switch (q->kind) {
	case MESSAGE_BLOCKS:
		l->nearest.round_trip_ms[q->node] = now_ms - q->asked_ms;
		take_blocks(l, q, &r, now_ms);
		break;
	case MESSAGE_SUBMIT:
		if (has_job)
			take_submit(l, j, q->node, &r, now_ms);
		break;
	case MESSAGE_RECEIPT:
		if (has_job)
			take_receipt(l, j, q->node, &r, now_ms);
		break;
	case MESSAGE_STATUS:
		if (r.answer == ANSWER_OK && l->is_heeding)
			l->phase[q->node] = r.node.phase;
		if (r.answer == ANSWER_OK && q->is_probe)
			take_out(&l->avoided, q->node);
		break;
	case MESSAGE_HEAD:
	case MESSAGE_FATE:
	case MESSAGE_VOTER:
	case MESSAGE_GENESIS:
	case MESSAGE_VOUCHERS:
	case MESSAGE_CLOCKS:
		break;
	}
}

void chainlink_answer(struct chainlink *l, const struct client_event *event, uint64_t now_ms)
{
	if (event->kind == CLIENT_READABLE)
		return;
	for (size_t i = 0; i < CLIENT_PENDING_MAX; i++) {
		struct question q = l->question[i];

		if (!q.used || q.request != event->request)
			continue;
		l->question[i].used = false;
		if (q.is_abandoned)
			return;
		if (q.kind == MESSAGE_BLOCKS)
			l->is_syncing = false;
		if (event->kind == CLIENT_ANSWER)
			take_answer(l, &q, event->bytes, event->len, now_ms);
		else if (q.kind == MESSAGE_BLOCKS && !l->is_dead)
			leave_source(l, q.node);
		else
			distrust(l, q.node);   /* a silent node holds questions, of which there are few */
		return;
	}
}

/* --- jobs ------------------------------------------------------------------------------------ */

enum status chainlink_send(struct chainlink *l, uint64_t now_ms,
                           const uint8_t tracker[static 32], const uint8_t *wire, size_t len)
{
	if (find_job(l, tracker) != NULL)
		return ST_EXISTS;
	for (size_t i = 0; i < CHAINLINK_JOBS_MAX; i++) {
		struct job *j = &l->job[i];

		if (j->used)
			continue;
		j->wire = malloc(len);
		if (j->wire == NULL)
			return ST_NO_MEMORY;
		memcpy(j->wire, wire, len);
		j->len = len;
		memcpy(j->tracker, tracker, sizeof(j->tracker));
		if (!nearest_for_ballot(&l->nearest, &j->next, l->avoided, now_ms))
			j->next = rng_below(l->port->nodes);
		j->turn = j->next;
		j->widen_ms = now_ms;
		j->receipt_ms = now_ms + CHAINLINK_RECEIPT_MS;   /* sooner with a promise */
		j->used = true;
		widen(l, j, now_ms);   /* a voter waits */
		return ST_OK;
	}
	return ST_AGAIN;
}

bool chainlink_is_sending(const struct chainlink *l, const uint8_t tracker[static 32])
{
	return find_job(l, tracker) != NULL;
}

const struct promise *chainlink_promise(const struct chainlink *l,
                                        const uint8_t tracker[static 32])
{
	const struct job *j = find_job(l, tracker);

	return j == NULL || !j->has_promise ? NULL : &j->promise;
}

bool chainlink_is_promised(const struct chainlink *l, const uint8_t tracker[static 32])
{
	const struct job *j = find_job(l, tracker);

	return j != NULL && count_of(j->promised) > l->m->faults;
}

bool chainlink_is_unwanted(const struct chainlink *l, const uint8_t tracker[static 32])
{
	const struct job *j = find_job(l, tracker);

	return j != NULL && count_of(j->refused) > l->m->faults;
}

bool chainlink_is_refused(const struct chainlink *l, const uint8_t tracker[static 32])
{
	const struct job *j = find_job(l, tracker);

	return j != NULL && j->promised == 0 && is_enough(l, j->refused);
}

bool chainlink_is_barred(const struct chainlink *l, const uint8_t tracker[static 32])
{
	const struct job *j = find_job(l, tracker);

	return j != NULL && j->promised == 0 && is_enough(l, j->barred);
}

void chainlink_drop(struct chainlink *l, const uint8_t tracker[static 32])
{
	struct job *j = find_job(l, tracker);

	if (j != NULL)
		forget_job(j);
}

bool chainlink_outcome(struct chainlink *l, struct chainlink_outcome *out)
{
	for (size_t i = 0; i < CHAINLINK_JOBS_MAX; i++) {
		struct job *j = &l->job[i];

		if (!j->used || !j->has_result)
			continue;
		*out = *j->result;
		memcpy(out->tracker, j->tracker, sizeof(out->tracker));
		j->has_result = false;
		if (out->news == CHAINLINK_RECEIPT)
			forget_job(j);
		return true;
	}
	return false;
}
