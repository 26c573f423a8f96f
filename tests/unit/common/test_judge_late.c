/*
 * test_judge_late.c: a node's promise to include a late ballot is broken only if a later block
 * could have included the ballot (formats-evidence.md 2.5).
 *
 * Nodes of the second release dropped such a ballot even if its kiosk listed it later. Their format
 * 2 chains get the same verdict as then, but its wording does not blame the operator.
 */
#include "common/ballot/facts.h"
#include "common/rules/judge.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/test.h"

#include <string.h>

enum { NODE = 1, FINISH = 10 };

static struct town *t;
static struct town_tx ballot;
static struct evidence breach;         /* the node's promise, as the kiosk kept it */
static uint8_t tracker[1][32];

/* A node promises a ballot of the first voter. */
static void promise(void)
{
	static const uint32_t BLANK[] = { 0, 0, 1 };
	uint8_t body[PROMISE_BODY_BYTES];
	struct signable m = { .purpose = "promise", .body = body, .body_len = sizeof(body) };
	struct facts f;

	ballot = town_ballot(t, 0, 0, BLANK, 3);
	assert_int_equal(facts_of(&f, t->m, ballot.wire, ballot.len), ST_OK);
	memcpy(tracker[0], f.tracker, sizeof(tracker[0]));
	breach = (struct evidence){ .kind = EVIDENCE_BREACH, .tx = ballot.wire, .tx_len = ballot.len,
	                          .promise = { .node = NODE, .time_min = t->minutes } };
	memcpy(breach.promise.tx_id, f.id, sizeof(breach.promise.tx_id));
	m.group = t->m->suite;
	m.election_id = t->m->election_id;
	promise_body(body, &breach.promise);
	sign_message(&t->node[NODE], breach.promise.sig, &m);
}

static void promise_late(char format)
{
	static char definition[8192];

	(void)snprintf(definition, sizeof(definition), "%s", ACTS_TOWN);
	*strchr(definition, '2') = format;
	t = acts_town(definition, PHASE_CLOSED, 2, 2);
	promise();
}

/* No block is made until the grace period ends. Then the kiosk closes, and the promise is
 * judged. */
static enum status judged(bool is_listed, struct judgement *who)
{
	t->minutes += FINISH + JUDGE_BREACH_MINUTES;
	town_block_one(t, acts_late_closing(t, (const uint8_t (*)[32])tracker, is_listed));
	assert_int_equal(judge_all(who, &breach, t->e), ST_INCOMPLETE);
	acts_step(t, TX_END);
	return judge_all(who, &breach, t->e);
}

static void end(void)
{
	town_tx_free(&ballot);
	acts_town_free(t);
}

static void a_ballot_that_no_block_could_include_is_no_breach(void **state)
{
	struct judgement who;

	for (char format = '2'; format <= '3'; format++) {
		promise_late(format);
		assert_int_equal(judged(false, &who), ST_TIME);
		assert_int_equal(who.role, 0);
		end();
	}
}

static void a_listed_ballot_could_have_been_included(void **state)
{
	struct judgement who;
	struct fault told;

	for (char format = '2'; format <= '3'; format++) {
		told = (struct fault){ .st = ST_OK };
		promise_late(format);
		assert_int_equal(judged(true, &who), ST_OK);
		assert_int_equal(who.role, CULPRIT_NODE);
		assert_int_equal(who.index, NODE);
		judge_tell(&told, &breach, &who, ST_OK, t->m);
		assert_int_equal(strstr(told.why, "an earlier release") != NULL, format == '2');
		end();
	}
}

/* The officials choose a removed place's key, so they could otherwise frame a node. */
static void a_ballot_of_a_removed_place_breaks_no_promise(void **state)
{
	static const unsigned int BOTH[] = { ACT_REGISTRAR, ACT_OFFICER, 0 };
	static char definition[8192];
	uint8_t body[1 + DRAFT_PLACE_BYTES];
	struct draft_place change;
	struct judgement who;
	struct proposal p;
	struct fault fault;

	(void)snprintf(definition, sizeof(definition), "{\"card_changes\": {\"lost\": 1, \"removed\": "
	               "1, \"proxy_given\": 0, \"proxy_withdrawn\": 0}%s", strchr(ACTS_TOWN, ','));
	for (int is_removed = 0; is_removed <= 1; is_removed++) {
		t = acts_town(definition, PHASE_OPEN, 2, 2);
		change.place = roll_find(election_roll(t->e), t->voter[0].key_bytes);
		town_credential(t, &t->voter[0]);
		memcpy(change.new_key, t->voter[0].key_bytes, sizeof(change.new_key));
		assert_int_equal(draft_cards(&p, body, sizeof(body), t->e, &change, 1,
		                             is_removed ? CARD_REMOVED : CARD_LOST, &fault), ST_OK);
		town_block_one(t, acts_sign(t, &p, BOTH));
		t->minutes = ACTS_CLOSES;
		acts_step(t, TX_CLOSE);
		promise();
		assert_int_equal(judged(true, &who), is_removed ? ST_ROLL : ST_OK);
		end();
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ballot_that_no_block_could_include_is_no_breach),
		cmocka_unit_test(a_listed_ballot_could_have_been_included),
		cmocka_unit_test(a_ballot_of_a_removed_place_breaks_no_promise),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
