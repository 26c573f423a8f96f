/*
 * test_admit.c: what may wait for a block, what is promised, and what does not wait for ever.
 *
 * Linked with --wrap: what the door says comes here; there is no network, signer or engine.
 */
#include "tally-server/node/node.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/rules/chain.h"
#include "common/rules/state.h"
#include "common/wire/message.h"
#include "crypto/mem.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/chainlet.h"
#include "tests/unit/lib/reports.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint8_t OWNER[WAL_OWNER_BYTES] = { 1 };
static struct town *town;
static unsigned int nodes;       /* so far: each has files of its own */

static uint64_t minutes(void)
{
	return town->minutes;
}

static const char *log_path(void)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "pool-%u.log", nodes);
	return scratch_path(name);
}

/* A node with so many blocks of the town, of which e is the state; as far as is needed here. */
static struct node *node_with(struct election *e, size_t blocks)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	struct branch_config cfg = { .minutes = minutes, .manifest = town->m, .election = e,
	                             .tip = town->block[blocks - 1].header };
	struct wal_report report;
	char name[32];

	assert_non_null(n);
	(void)snprintf(name, sizeof(name), "chain-%u.db", ++nodes);
	n->store = chainlet_store(scratch_path(name), STORE_WRITE);
	assert_int_equal(store_begin(n->store), ST_OK);
	for (size_t i = 0; i < blocks; i++)
		assert_int_equal(town_put(town, n->store, i, NULL), ST_OK);
	assert_int_equal(store_commit(n->store), ST_OK);
	assert_int_equal(wal_create(log_path(), OWNER), ST_OK);
	assert_int_equal(wal_open(&n->pool_log, &report, log_path(), OWNER), ST_OK);
	n->frame = malloc(LIMIT_FRAME_BULK);
	assert_non_null(n->frame);
	assert_int_equal(pool_new(&n->pool), ST_OK);
	assert_int_equal(work_new(&n->work), ST_OK);
	n->asks = alloc_zero(1, sizeof(*n->asks));
	assert_non_null(n->asks);
	cfg.pool = n->pool;
	cfg.work = n->work;
	cfg.store = n->store;
	assert_int_equal(branch_new(&n->branch, &cfg), ST_OK);
	n->manifest = town->m;
	n->election = e;
	assert_int_equal(intake_new(&n->intake), ST_OK);
	return n;
}

static struct node *node_new(void)
{
	return node_with(town->e, town->blocks);
}

static void node_free(struct node *n)
{
	branch_free(n->branch);
	wal_close(n->pool_log);
	intake_free(n->intake);
	free(n->frame);
	free(n->asks);
	work_free(n->work);
	pool_free(n->pool);
	store_close(n->store);
	free(n);
}

/* Into the pool, as the machine admits it when it is allowed by itself.  Frees t. */
static struct pool_entry *put(struct node *n, struct town_tx t)
{
	struct pool_entry e = { .wire = t.wire, .wire_len = t.len }, *in;
	const struct election_params *p = election_params(town->e);
	struct facts f;

	assert_int_equal(facts_of(&f, town->m, t.wire, t.len), ST_OK);
	assert_int_equal(election_check(p, &f.tx, &e.verdict), ST_OK);
	params_unref(p);
	e.type = f.tx.type;
	memcpy(e.id, f.id, sizeof(e.id));
	memcpy(e.tracker, f.tracker, sizeof(e.tracker));
	e.has_tracker = f.has_tracker;
	e.voter = facts_voter(&f, election_roll(town->e));
	branch_learn(n->branch, &e.verdict, NULL);
	assert_int_equal(branch_try(n->branch, &f.tx, &e.verdict), ST_OK);
	assert_int_equal(pool_add(n->pool, &in, &e, 0), ST_OK);
	town_tx_free(&t);
	return in;
}

/* This node leads: a block on the last final one; returns how many transactions it holds. */
static uint32_t propose(struct node *n, uint8_t id[static 32])
{
	const struct consensus_limits limits = { .items = LIMIT_BLOCK_ITEMS,
	                                         .body_bytes = LIMIT_BLOCK_BYTES };
	struct consensus_app app = branch_app(n->branch);
	const struct block_header tip = *branch_tip(n->branch);
	struct block_header h = tip;
	const uint8_t *body;
	size_t len;

	block_id(h.parent, &tip);
	h.height++;
	h.parent_view = tip.view;
	h.view++;
	h.proposer = 0;
	assert_int_equal(app.build(app.ctx, &h, &body, &len, &tip, h.parent, &limits), ST_OK);
	block_id(id, &h);
	return h.n_items;
}

static void finalize(struct node *n, const uint8_t id[static 32])
{
	const struct branch_final final = { .id = id };

	assert_int_equal(store_begin(n->store), ST_OK);
	assert_int_equal(branch_deliver(n->branch, &final, NULL, NULL), ST_OK);
	assert_int_equal(store_commit(n->store), ST_OK);
	admit_review(n, NULL, 0, 0);
	pool_unpark(n->pool);
}

static void tests_beyond_the_quota_of_a_kiosk_leave_with_the_next_final_block(void **state)
{
	enum { QUOTA = 2, TESTS = 8 };
	struct node *n;
	uint8_t id[32];

	town = attack_town(ATTACK_NEVER, PHASE_CLOSED);
	n = node_new();
	for (uint32_t i = 0; i < TESTS; i++)
		(void)put(n, attack_test(town, i));
	assert_int_equal(propose(n, id), QUOTA);
	finalize(n, id);
	assert_int_equal(pool_count(n->pool), 0);
	node_free(n);
	attack_town_free(town);
}

/* The block of the first may be passed over, and who promised the second would have lied. */
static void a_ballot_is_promised_when_the_one_it_replaces_is_final(void **state)
{
	struct scalar slip[2];
	uint8_t tracker[2][32], id[32];
	struct pool_entry *second;
	struct node *n;

	town = attack_town(ATTACK_LAST, PHASE_OPEN);
	n = node_new();
	(void)put(n, town_reballot(town, 0, ATTACK_STYLE_NORTH, ATTACK_CHOICE, ATTACK_M, NULL, NULL,
	                           &slip[0], tracker[0]));
	assert_int_equal(propose(n, id), 1);
	pool_remove(n->pool, pool_first(n->pool));   /* as if the block were somebody else's */
	second = put(n, town_reballot(town, 0, ATTACK_STYLE_NORTH, ATTACK_CHOICE, ATTACK_M,
	                              tracker[0], &slip[0], &slip[1], tracker[1]));
	admit_promise(n, second);
	assert_int_equal(second->promised_min, 0);
	finalize(n, id);
	admit_promise(n, second);
	assert_int_not_equal(second->promised_min, 0);
	assert_int_equal(propose(n, id), 1);
	mem_wipe(slip, sizeof(slip));
	node_free(n);
	attack_town_free(town);
}

/* Nobody sends anything, and no block is made: the last one is as old as the silence. */
static void time_goes_on_without_blocks(void **state)
{
	char definition[4096];
	uint8_t id[32];
	struct node *n;

	(void)snprintf(definition, sizeof(definition), "{\"dkg_min_minutes\": 30, %s",
	               ATTACK_NEVER + 1);
	town = attack_town(definition, PHASE_COMMIT);
	for (unsigned int i = 1; i <= 3; i++)
		town_block_one(town, town_commit(town, i));
	n = node_new();
	town->minutes += 31;
	(void)put(n, town_phase(town, TX_ADVANCE, 0xf));
	assert_int_equal(propose(n, id), 1);
	node_free(n);
	attack_town_free(town);
}

/* --- after a restart ------------------------------------------------------------------------- */

static void promised(struct node *n, const struct town_tx *t)
{
	const struct pool_entry e = { .promised_min = 1, .wire = t->wire, .wire_len = t->len };

	assert_int_equal(pool_log_append(n, &e), ST_OK);
}

/* What the log of promises gives back. */
static void load(struct node *n)
{
	struct wal_report report;

	assert_int_equal(wal_sync(n->pool_log), ST_OK);
	wal_close(n->pool_log);
	assert_int_equal(wal_open(&n->pool_log, &report, log_path(), OWNER), ST_OK);
	assert_int_equal(pool_log_load(n), ST_OK);
}

/* Until nothing is to be checked any more. */
static void check_all(struct node *n)
{
	worker_pump(n);
	while (work_is_busy(n->work) || intake_count(n->intake) > 0) {
		(void)poll(NULL, 0, 5);
		worker_pump(n);
	}
}

static void a_node_that_fetches_its_chain_again_keeps_what_it_promised(void **state)
{
	struct election *again;
	struct block_header genesis;
	struct town_tx ballot;
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	assert_int_equal(election_new(&again, town->m), ST_OK);
	assert_int_equal(chain_genesis(&genesis, again), ST_OK);
	ballot = attack_ballot(town, 0);
	n = node_with(again, 1);
	promised(n, &ballot);
	load(n);
	assert_int_equal(intake_count(n->intake), 1);
	check_all(n);
	assert_int_equal(pool_count(n->pool), 1);
	town_tx_free(&ballot);
	node_free(n);
	election_free(again);
	attack_town_free(town);
}

static bool log_holds(const struct town_tx *t)
{
	uint8_t *bytes;
	size_t len;
	bool holds;

	assert_int_equal(file_read(log_path(), &bytes, &len, 1 << 24), ST_OK);
	holds = memmem(bytes, len, t->wire, t->len) != NULL;
	free(bytes);
	return holds;
}

/* The log holds ballots in the order in which voters came, with the minute; the chain does not. */
static void a_promise_leaves_its_log_when_the_ballot_is_on_the_chain(void **state)
{
	struct town_tx ballot[2];
	struct pool_entry *e;
	uint8_t id[32];
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	ballot[0] = attack_ballot(town, 0);
	ballot[1] = attack_ballot(town, 1);
	n = node_new();
	for (unsigned int i = 0; i < 2; i++) {
		struct town_tx copy = ballot[i];

		copy.wire = malloc(copy.len);
		assert_non_null(copy.wire);
		memcpy(copy.wire, ballot[i].wire, copy.len);
		e = put(n, copy);
		e->promised_min = 1;
		promised(n, &ballot[i]);
	}
	assert_int_equal(pool_log_tidy(n, true), ST_OK);
	assert_true(log_holds(&ballot[0]) && log_holds(&ballot[1]));
	pool_remove(n->pool, pool_first(n->pool));
	assert_int_equal(pool_log_tidy(n, false), ST_OK);   /* less than a minute ago */
	assert_true(log_holds(&ballot[0]));
	n->pool_log_ms = 0;
	assert_int_equal(pool_log_tidy(n, false), ST_OK);
	assert_true(!log_holds(&ballot[0]) && log_holds(&ballot[1]));
	assert_int_equal(propose(n, id), 1);
	finalize(n, id);
	assert_int_equal(pool_log_tidy(n, true), ST_OK);
	assert_int_equal(wal_bytes(n->pool_log), WAL_HEAD_BYTES);
	load(n);
	assert_int_equal(pool_count(n->pool), 0);
	town_tx_free(&ballot[0]);
	town_tx_free(&ballot[1]);
	node_free(n);
	attack_town_free(town);
}

/* The machine's clock was behind when it started, and nobody sends anything else. */
static void what_is_early_after_a_restart_comes_in_its_time(void **state)
{
	char definition[4096];
	struct town_tx advance;
	uint8_t id[32];
	struct node *n;

	(void)snprintf(definition, sizeof(definition), "{\"dkg_min_minutes\": 30, %s",
	               ATTACK_NEVER + 1);
	town = attack_town(definition, PHASE_COMMIT);
	for (unsigned int i = 1; i <= 3; i++)
		town_block_one(town, town_commit(town, i));
	n = node_new();
	advance = town_phase(town, TX_ADVANCE, 0xf);
	promised(n, &advance);
	load(n);
	check_all(n);
	town->minutes += 31;
	assert_int_equal(propose(n, id), 1);
	town_tx_free(&advance);
	node_free(n);
	attack_town_free(town);
}

/* Block i of the town comes from other nodes. */
static void fetch(struct node *n, size_t i)
{
	const struct town_block *b = &town->block[i];
	struct consensus_app app = branch_app(n->branch);
	uint8_t id[32];

	block_id(id, &b->header);
	assert_int_equal(app.put(app.ctx, &b->header, id, b->body, b->header.body_len), ST_OK);
	finalize(n, id);
	admit_recheck(n);
	check_all(n);
}

/* The polls are open again before the ballot is there that this one replaces. */
static void so_it_keeps_a_ballot_that_replaces_another(void **state)
{
	struct election *again;
	struct scalar slip[2];
	uint8_t tracker[2][32], id[32];
	struct town_tx second;
	struct node *n;

	town = attack_town(ATTACK_LAST, PHASE_OPEN);
	town_block_one(town, town_reballot(town, 0, ATTACK_STYLE_NORTH, ATTACK_CHOICE, ATTACK_M, NULL,
	                                   NULL, &slip[0], tracker[0]));
	second = town_reballot(town, 0, ATTACK_STYLE_NORTH, ATTACK_CHOICE, ATTACK_M, tracker[0],
	                       &slip[0], &slip[1], tracker[1]);
	assert_int_equal(election_new(&again, town->m), ST_OK);
	n = node_with(again, 1);
	promised(n, &second);
	load(n);
	check_all(n);
	for (size_t i = 1; i < town->blocks; i++)
		fetch(n, i);
	assert_int_equal(propose(n, id), 1);
	mem_wipe(slip, sizeof(slip));
	town_tx_free(&second);
	node_free(n);
	election_free(again);
	attack_town_free(town);
}

/* The log holds what was dropped since, too. */
static void the_newest_promises_have_room_after_a_restart(void **state)
{
	struct town_tx t;
	struct facts f;
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	n = node_new();
	t = attack_test(town, 0);
	for (uint32_t i = 0; i <= POOL_COUNT_MAX; i++) {
		memcpy(t.wire + t.len / 2, &i, sizeof(i));   /* other transactions, true or not */
		promised(n, &t);
	}
	load(n);
	assert_int_equal(facts_of(&f, town->m, t.wire, t.len), ST_OK);
	assert_non_null(pool_find(n->pool, f.id));
	assert_int_equal(pool_count(n->pool), POOL_COUNT_MAX);
	town_tx_free(&t);
	node_free(n);
	attack_town_free(town);
}

/* Reports have room of their own. */
static void ballots_make_no_room_for_reports_after_a_restart(void **state)
{
	const struct report_party by = { PARTY_TRUSTEE, 2 };
	struct town_tx ballot, report;
	struct facts f;
	char text[16];
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	n = node_new();
	ballot = attack_ballot(town, 0);
	promised(n, &ballot);
	for (unsigned int i = 0; i <= POOL_REPORTS_MAX; i++) {
		(void)snprintf(text, sizeof(text), "%u", i);
		report = reports_incident(town, by, INCIDENT_OTHER, -1, text);
		promised(n, &report);
		town_tx_free(&report);
	}
	load(n);
	assert_int_equal(facts_of(&f, town->m, ballot.wire, ballot.len), ST_OK);
	assert_non_null(pool_find(n->pool, f.id));
	assert_int_equal(pool_count(n->pool), 1 + POOL_REPORTS_MAX);
	town_tx_free(&ballot);
	node_free(n);
	attack_town_free(town);
}

/* --- the door -------------------------------------------------------------------------------- */

enum { TOOLS = LIMIT_KIOSKS, STRANGER = LIMIT_KIOSKS + 1 };

static enum status answered;     /* by the door; ST_OK: nothing yet */
static unsigned int promises;    /* that it gave */

enum status __wrap_remote_promise(struct remote *r, struct promise *p, size_t count);
enum status __wrap_remote_promise(struct remote *r, struct promise *p, size_t count)
{
	(void)r;
	(void)p;
	(void)count;
	return ST_OK;
}

uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes,
                               size_t len);
uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes, size_t len)
{
	(void)l;
	(void)lane;
	(void)bytes;
	(void)len;
	return 0;
}

enum status __wrap_engine_certificate(const struct engine *e, struct certificate *out,
                                      enum vote_type type, uint64_t view);
enum status __wrap_engine_certificate(const struct engine *e, struct certificate *out,
                                      enum vote_type type, uint64_t view)
{
	(void)e;
	(void)out;
	(void)type;
	(void)view;
	return ST_NOT_FOUND;
}

enum status __wrap_link_reply(struct link *l, const struct link_token *token, const void *bytes,
                              size_t len);
enum status __wrap_link_reply(struct link *l, const struct link_token *token, const void *bytes,
                              size_t len)
{
	struct message_response r;

	(void)l;
	(void)token;
	assert_int_equal(message_response_decode(&r, bytes, len), ST_OK);
	if (r.answer == ANSWER_OK) {
		promises++;
		return ST_OK;
	}
	assert_int_equal(r.answer, ANSWER_REFUSED);
	answered = r.status;
	return ST_OK;
}

static void submit(struct node *n, uint32_t from, enum link_kind kind, const struct town_tx *t)
{
	const struct message_request r = { .kind = MESSAGE_SUBMIT, .tx = t->wire, .tx_len = t->len };
	uint8_t *bytes = malloc(LIMIT_REQUEST);
	struct link_event ev = { .kind = kind, .bytes = bytes };

	assert_non_null(bytes);
	assert_int_equal(message_request_encode(&r, bytes, LIMIT_REQUEST, &ev.len), ST_OK);
	memset(ev.key, (int)(from % 251), sizeof(ev.key));
	answered = ST_OK;
	door_request(n, &ev);
	free(bytes);
}

/* What this one hears who asks to take a ballot; ST_OK: it is being checked. */
static enum status bring(struct node *n, uint32_t from, enum link_kind kind, uint32_t voter)
{
	struct town_tx t = attack_ballot(town, voter);
	size_t before = intake_count(n->intake);

	submit(n, from, kind, &t);
	assert_int_equal(intake_count(n->intake), before + (answered == ST_OK ? 1 : 0));
	town_tx_free(&t);
	return answered;
}

/* Who comes in with a key of `number` everywhere, as bring has it. */
static void know(struct node *n, uint32_t number)
{
	struct node_kiosk *k = &n->kiosk[n->kiosks++];

	k->number = number;
	memset(k->key, (int)(number % 251), sizeof(k->key));
}

/* A node of the town, and a kiosk that it knows. */
static struct node *node_at_the_door(void)
{
	struct node *n = node_new();

	n->answer = malloc(LIMIT_RESPONSE);
	assert_non_null(n->answer);
	know(n, 0);
	promises = 0;
	return n;
}

static struct node *node_with_kiosk(void)
{
	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	return node_at_the_door();
}

static void node_with_kiosk_free(struct node *n)
{
	free(n->answer);
	node_free(n);
	attack_town_free(town);
}

/* As another node says it. */
static void hear(struct node *n, const struct town_tx *t)
{
	struct facts f;

	assert_int_equal(facts_of(&f, town->m, t->wire, t->len), ST_OK);
	assert_int_equal(intake_put(n->intake, INTAKE_PEER + 1, &f), ST_OK);
}

/* The block is final, and whom it concerns is told. */
static void conclude(struct node *n, const uint8_t id[static 32])
{
	struct consensus_app app = branch_app(n->branch);
	struct consensus_delivery d = { .has_cert = false };

	memcpy(d.id, id, sizeof(d.id));
	assert_int_equal(app.get(app.ctx, &d.header, NULL, NULL, id), ST_OK);
	assert_int_equal(finals_all(n, &d, 1), ST_OK);
}

/* Another node said it, and while that is checked a kiosk brings it: both are admitted at once. */
static void what_comes_twice_is_promised_once_it_is_on_the_disk(void **state)
{
	struct node *n = node_with_kiosk();
	struct town_tx t = attack_ballot(town, 3);
	const struct election_params *p = branch_params(n->branch);
	struct intake_item *first;
	struct verdict v;

	hear(n, &t);
	first = intake_take(n->intake);   /* as the worker does */
	submit(n, 0, LINK_KIOSK_REQUEST, &t);
	assert_int_equal(election_check(p, &first->facts.tx, &v), ST_OK);
	branch_learn(n->branch, &v, NULL);
	admit_outcome(n, first, ST_OK, &v, p->hash);
	intake_drop(first);
	params_unref(p);
	check_all(n);
	assert_int_equal(promises, 0);
	admit_flush(n);
	assert_int_equal(promises, 1);
	town_tx_free(&t);
	node_with_kiosk_free(n);
}

/* Its block becomes final after the ballot was admitted, and before the log was synced. */
static void who_waits_for_a_promise_hears_when_the_ballot_is_final(void **state)
{
	struct node *n = node_with_kiosk();
	struct town_tx t = attack_ballot(town, 3);
	uint8_t id[32];

	(void)put(n, town_tx_copy(&t));
	assert_int_equal(propose(n, id), 1);
	pool_remove(n->pool, pool_first(n->pool));   /* as if the block were somebody else's */
	submit(n, 0, LINK_KIOSK_REQUEST, &t);
	check_all(n);
	conclude(n, id);
	admit_flush(n);
	assert_int_equal(promises, 1);
	town_tx_free(&t);
	node_with_kiosk_free(n);
}

/* It waits for a block, and once more for its check, when the polls close. */
static void what_came_twice_is_checked_anew_after_the_close(void **state)
{
	struct node *n = node_with_kiosk();
	struct town_tx t = attack_ballot(town, 3);
	uint8_t id[32];

	(void)put(n, town_phase(town, TX_CLOSE, 0xf));
	(void)put(n, town_tx_copy(&t));
	hear(n, &t);
	assert_int_equal(propose(n, id), 1);
	conclude(n, id);
	check_all(n);
	assert_int_equal(branch_phase(n->branch), PHASE_CLOSED);
	assert_int_equal(pool_count(n->pool), 1);
	assert_int_equal(propose(n, id), 1);
	town_tx_free(&t);
	node_with_kiosk_free(n);
}

/* A node that promised this ballot after the close; then the time to finish went by without any
 * block: there was no quorum. */
static struct node *node_without_quorum(struct town_tx *ballot)
{
	static const uint32_t BLANK[] = { 0, 0, 1 };
	struct node *n;

	town = acts_town(ACTS_TOWN, PHASE_CLOSED, 2, 2);
	n = node_at_the_door();
	*ballot = town_ballot(town, 0, 0, BLANK, 3);
	(void)put(n, town_tx_copy(ballot));
	submit(n, 0, LINK_KIOSK_REQUEST, ballot);
	admit_flush(n);
	assert_int_equal(promises, 1);
	town->minutes += town->m->day.finish_minutes;
	return n;
}

/* The kiosk hears that it has to list the ballot; the promise stands, whatever becomes of it. */
static void what_was_promised_waits_for_the_list_of_its_kiosk(void **state)
{
	struct town_tx ballot, closing;
	struct node *n = node_without_quorum(&ballot);
	uint8_t id[32];
	struct facts f;

	submit(n, 0, LINK_KIOSK_REQUEST, &ballot);
	assert_int_equal(answered, ST_PHASE);
	assert_int_equal(promises, 1);
	assert_int_equal(pool_count(n->pool), 1);
	assert_int_equal(pool_first(n->pool)->flags, POOL_PARKED);   /* no block is made for it */
	assert_int_equal(facts_of(&f, town->m, ballot.wire, ballot.len), ST_OK);
	closing = acts_late_closing(town, (const uint8_t (*)[32])&f.tracker, 1);
	hear(n, &closing);
	check_all(n);
	assert_int_equal(propose(n, id), 2);
	conclude(n, id);
	assert_true(branch_is_final(n->branch, f.tracker, f.id));
	town_tx_free(&closing);
	town_tx_free(&ballot);
	node_with_kiosk_free(n);
}

static void what_no_kiosk_lists_waits_until_the_end(void **state)
{
	struct town_tx ballot;
	struct node *n = node_without_quorum(&ballot);
	uint8_t id[32];

	(void)put(n, acts_late_closing(town, NULL, 0));
	assert_int_equal(propose(n, id), 1);
	conclude(n, id);
	assert_int_equal(pool_count(n->pool), 1);
	assert_int_equal(pool_first(n->pool)->flags, POOL_PARKED);   /* no block is made for it */
	(void)put(n, acts_next(town, TX_END));
	assert_int_equal(propose(n, id), 1);
	conclude(n, id);
	check_all(n);
	assert_int_equal(pool_count(n->pool), 0);
	town_tx_free(&ballot);
	node_with_kiosk_free(n);
}

/* What the kiosk hears when the ballot has been checked. */
static enum status answer_to(struct node *n, const struct town_tx *t)
{
	submit(n, 0, LINK_KIOSK_REQUEST, t);
	check_all(n);
	admit_flush(n);
	return answered;
}

/* A card was used at two kiosks that were cut off; one of them may never close. */
static void what_no_kiosk_lists_keeps_no_listed_ballot_of_its_card_out(void **state)
{
	static const uint32_t BLANK[] = { 0, 0, 1 };
	struct town_tx unlisted, other[3];
	struct node *n = node_without_quorum(&unlisted);
	uint8_t trackers[2][32], id[32];
	struct facts f[3];

	for (size_t i = 0; i < 3; i++) {
		other[i] = town_ballot(town, 0, 0, BLANK, 3);
		assert_int_equal(facts_of(&f[i], town->m, other[i].wire, other[i].len), ST_OK);
	}
	memcpy(trackers[memcmp(f[0].tracker, f[1].tracker, 32) > 0], f[0].tracker, 32);
	memcpy(trackers[memcmp(f[0].tracker, f[1].tracker, 32) < 0], f[1].tracker, 32);
	(void)put(n, acts_late_closing(town, (const uint8_t (*)[32])trackers, 2));
	assert_int_equal(propose(n, id), 1);
	conclude(n, id);
	assert_int_equal(answer_to(n, &other[2]), ST_PHASE);
	assert_int_equal(answer_to(n, &other[0]), ST_OK);
	assert_int_equal(promises, 2);
	assert_int_equal(answer_to(n, &other[1]), ST_VOTED);   /* one that can enter is enough */
	assert_int_equal(propose(n, id), 1);
	conclude(n, id);
	assert_true(branch_is_final(n->branch, f[0].tracker, f[0].id));
	for (size_t i = 0; i < 3; i++)
		town_tx_free(&other[i]);
	town_tx_free(&unlisted);
	node_with_kiosk_free(n);
}

/* Ten minutes protect who promises just before `end`: a slow clock must not use them up. */
static void a_promise_is_never_dated_before_the_chain(void **state)
{
	struct node *n = node_with_kiosk();
	struct town_tx t = attack_ballot(town, 3);
	const uint64_t tip = branch_tip(n->branch)->time_min;
	struct pool_entry *e = put(n, town_tx_copy(&t));

	town->minutes = tip - 15;
	submit(n, 0, LINK_KIOSK_REQUEST, &t);
	assert_int_equal(answered, ST_AGAIN);
	assert_int_equal(e->promised_min, 0);
	town->minutes = tip - 1;   /* as far as honest clocks may differ */
	submit(n, 0, LINK_KIOSK_REQUEST, &t);
	admit_flush(n);
	assert_int_equal(promises, 1);
	assert_int_equal(e->promised_min, tip);
	town_tx_free(&t);
	node_with_kiosk_free(n);
}

/* protocol.md 7.13: who could hold a ballot from before, and nobody else. */
static void after_the_close_kiosks_bring_what_they_held(void **state)
{
	struct sign_secret secret;
	const uint8_t seed[32] = { 3 };
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_CLOSED);
	sign_from_seed(&secret, town->kiosk_key, seed);
	town_block_one(town, town_device(town, 1));
	n = node_new();
	n->answer = malloc(LIMIT_RESPONSE);
	assert_non_null(n->answer);
	know(n, 0);
	know(n, 1);
	know(n, TOOLS);
	assert_int_equal(bring(n, STRANGER, LINK_KIOSK_REQUEST, 3), ST_DENIED);
	assert_int_equal(bring(n, 0, LINK_READ_REQUEST, 3), ST_DENIED);
	assert_int_equal(bring(n, TOOLS, LINK_KIOSK_REQUEST, 3), ST_PHASE);
	assert_int_equal(bring(n, 1, LINK_KIOSK_REQUEST, 3), ST_PHASE);
	assert_int_equal(bring(n, 0, LINK_KIOSK_REQUEST, 3), ST_OK);
	town->e->devices[0].closed = true;   /* it has said that it holds nothing more */
	assert_int_equal(bring(n, 0, LINK_KIOSK_REQUEST, 4), ST_PHASE);
	free(n->answer);
	node_free(n);
	attack_town_free(town);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(tests_beyond_the_quota_of_a_kiosk_leave_with_the_next_final_block),
		cmocka_unit_test(a_ballot_is_promised_when_the_one_it_replaces_is_final),
		cmocka_unit_test(time_goes_on_without_blocks),
		cmocka_unit_test(a_node_that_fetches_its_chain_again_keeps_what_it_promised),
		cmocka_unit_test(a_promise_leaves_its_log_when_the_ballot_is_on_the_chain),
		cmocka_unit_test(what_is_early_after_a_restart_comes_in_its_time),
		cmocka_unit_test(so_it_keeps_a_ballot_that_replaces_another),
		cmocka_unit_test(the_newest_promises_have_room_after_a_restart),
		cmocka_unit_test(ballots_make_no_room_for_reports_after_a_restart),
		cmocka_unit_test(what_comes_twice_is_promised_once_it_is_on_the_disk),
		cmocka_unit_test(who_waits_for_a_promise_hears_when_the_ballot_is_final),
		cmocka_unit_test(what_came_twice_is_checked_anew_after_the_close),
		cmocka_unit_test(what_was_promised_waits_for_the_list_of_its_kiosk),
		cmocka_unit_test(what_no_kiosk_lists_waits_until_the_end),
		cmocka_unit_test(what_no_kiosk_lists_keeps_no_listed_ballot_of_its_card_out),
		cmocka_unit_test(a_promise_is_never_dated_before_the_chain),
		cmocka_unit_test(after_the_close_kiosks_bring_what_they_held),
	};
	int failed;

	if (crypto_init() != ST_OK)
		return 1;
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	scratch_remove();
	return failed;
}
