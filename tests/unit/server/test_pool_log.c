/*
 * test_pool_log.c: transactions that a node has promised to include survive a restart, and are
 * removed from its log promptly.
 */
#include "tally-server/node/node.h"

#include "common/base/file.h"
#include "common/rules/chain.h"
#include "crypto/mem.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/lone.h"   /* a single node without consensus */
#include "tests/unit/lib/reports.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct town *town;   /* town: an election in memory */

static void log_promise(struct node *n, const struct town_tx *t)
{
	const struct pool_entry e = { .promised_min = 1, .wire = t->wire, .wire_len = t->len };

	assert_int_equal(pool_log_append(n, &e), ST_OK);
}

/* Reloads the mempool from the log. */
static void load(struct node *n)
{
	struct wal_report report;

	assert_int_equal(wal_sync(n->pool_log), ST_OK);
	wal_close(n->pool_log);
	assert_int_equal(wal_open(&n->pool_log, &report, lone_log_path(), LONE_OWNER, NULL), ST_OK);
	assert_int_equal(pool_log_load(n), ST_OK);
}

static void a_node_that_fetches_its_chain_again_keeps_what_it_promised(void **state)
{
	struct election *again;
	struct block_header genesis;
	struct town_tx ballot;
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);   /* an election without revoting */
	assert_int_equal(election_new(&again, town->m), ST_OK);
	assert_int_equal(chain_genesis(&genesis, again), ST_OK);
	ballot = attack_ballot(town, 0);
	n = lone_with(town, again, 1);
	log_promise(n, &ballot);
	load(n);
	assert_int_equal(intake_count(n->intake), 1);
	lone_check_all(n);
	assert_int_equal(pool_count(n->pool), 1);
	town_tx_free(&ballot);
	lone_free(n);
	election_free(again);
	attack_town_free(town);
}

static bool log_holds(const struct town_tx *t)
{
	uint8_t *bytes;
	size_t len;
	bool holds;

	assert_int_equal(file_read(lone_log_path(), &bytes, &len, 1 << 24), ST_OK);
	holds = memmem(bytes, len, t->wire, t->len) != NULL;
	free(bytes);
	return holds;
}

/* Unlike the chain, the log reveals the order and minute in which voters came. */
static void a_promise_leaves_its_log_when_the_ballot_is_on_the_chain(void **state)
{
	struct town_tx ballot[2];
	struct pool_entry *e;
	uint8_t id[32];
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	ballot[0] = attack_ballot(town, 0);
	ballot[1] = attack_ballot(town, 1);
	n = lone_new(town);
	for (unsigned int i = 0; i < 2; i++) {
		struct town_tx copy = ballot[i];

		copy.wire = malloc(copy.len);
		assert_non_null(copy.wire);
		memcpy(copy.wire, ballot[i].wire, copy.len);
		e = lone_put(n, copy);
		e->promised_min = 1;
		log_promise(n, &ballot[i]);
	}
	assert_int_equal(pool_log_tidy(n, true), ST_OK);
	assert_true(log_holds(&ballot[0]) && log_holds(&ballot[1]));
	pool_remove(n->pool, pool_first(n->pool));
	assert_int_equal(pool_log_tidy(n, false), ST_OK);   /* less than a minute ago */
	assert_true(log_holds(&ballot[0]));
	n->pool_log_ms = 0;
	assert_int_equal(pool_log_tidy(n, false), ST_OK);
	assert_true(!log_holds(&ballot[0]) && log_holds(&ballot[1]));
	assert_int_equal(lone_propose(n, id), 1);
	lone_finalize(n, id);
	assert_int_equal(pool_log_tidy(n, true), ST_OK);
	assert_int_equal(wal_bytes(n->pool_log), WAL_HEAD_BYTES);
	load(n);
	assert_int_equal(pool_count(n->pool), 0);
	town_tx_free(&ballot[0]);
	town_tx_free(&ballot[1]);
	lone_free(n);
	attack_town_free(town);
}

/* The machine's clock was behind when it started, and nobody sends anything else. */
static void an_early_transaction_is_retried_after_a_restart(void **state)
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
	n = lone_new(town);
	advance = town_phase(town, TX_ADVANCE, 0xf);
	log_promise(n, &advance);
	load(n);
	lone_check_all(n);
	town->minutes += 31;
	assert_int_equal(lone_propose(n, id), 1);
	town_tx_free(&advance);
	lone_free(n);
	attack_town_free(town);
}

/* Delivers block i of the test election, as if fetched from peers. */
static void fetch(struct node *n, size_t i)
{
	const struct town_block *b = &town->block[i];
	struct consensus_app app = branch_app(n->branch);
	uint8_t id[32];

	block_id(id, &b->header);
	assert_int_equal(app.put(app.ctx, &b->header, id, b->body, b->header.body_len), ST_OK);
	lone_finalize(n, id);
	admit_recheck(n);
	lone_check_all(n);
}

/* While catching up, the node sees `open` before it sees the ballot that this one replaces. */
static void a_replacing_ballot_survives_catching_up(void **state)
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
	n = lone_with(town, again, 1);
	log_promise(n, &second);
	load(n);
	lone_check_all(n);
	for (size_t i = 1; i < town->blocks; i++)
		fetch(n, i);
	assert_int_equal(lone_propose(n, id), 1);
	mem_wipe(slip, sizeof(slip));
	town_tx_free(&second);
	lone_free(n);
	election_free(again);
	attack_town_free(town);
}

/* The log also holds transactions that have since been dropped. */
static void the_newest_promises_have_room_after_a_restart(void **state)
{
	struct town_tx t;
	struct facts f;
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	n = lone_new(town);
	t = attack_test(town, 0);
	for (uint32_t i = 0; i <= POOL_COUNT_MAX; i++) {
		memcpy(t.wire + t.len / 2, &i, sizeof(i));   /* distinct, though invalid */
		log_promise(n, &t);
	}
	load(n);
	assert_int_equal(facts_of(&f, town->m, t.wire, t.len), ST_OK);
	assert_non_null(pool_find(n->pool, f.id));
	assert_int_equal(pool_count(n->pool), POOL_COUNT_MAX);
	town_tx_free(&t);
	lone_free(n);
	attack_town_free(town);
}

/* Reports have a separate quota. */
static void reports_evict_no_ballots_after_a_restart(void **state)
{
	const struct report_party by = { PARTY_TRUSTEE, 2 };
	struct town_tx ballot, report;
	struct facts f;
	char text[16];
	struct node *n;

	town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	n = lone_new(town);
	ballot = attack_ballot(town, 0);
	log_promise(n, &ballot);
	for (unsigned int i = 0; i <= POOL_REPORTS_MAX; i++) {
		(void)snprintf(text, sizeof(text), "%u", i);
		report = reports_incident(town, by, INCIDENT_OTHER, -1, text);
		log_promise(n, &report);
		town_tx_free(&report);
	}
	load(n);
	assert_int_equal(facts_of(&f, town->m, ballot.wire, ballot.len), ST_OK);
	assert_non_null(pool_find(n->pool, f.id));
	assert_int_equal(pool_count(n->pool), 1 + POOL_REPORTS_MAX);
	town_tx_free(&ballot);
	lone_free(n);
	attack_town_free(town);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_fetches_its_chain_again_keeps_what_it_promised),
		cmocka_unit_test(a_promise_leaves_its_log_when_the_ballot_is_on_the_chain),
		cmocka_unit_test(an_early_transaction_is_retried_after_a_restart),
		cmocka_unit_test(a_replacing_ballot_survives_catching_up),
		cmocka_unit_test(the_newest_promises_have_room_after_a_restart),
		cmocka_unit_test(reports_evict_no_ballots_after_a_restart),
	};
	int failed;

	if (crypto_init() != ST_OK)
		return 1;
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	scratch_remove();
	return failed;
}
