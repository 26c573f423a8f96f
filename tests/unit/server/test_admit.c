/*
 * test_admit.c: what may wait for a block, what is promised, and what does not wait for ever.
 *
 * Linked with --wrap: what the door says comes here; there is no network, signer or engine.
 */
#include "tally-server/node/node.h"

#include "common/rules/state.h"
#include "common/wire/message.h"
#include "crypto/mem.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/lone.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct town *town;

static void tests_beyond_the_quota_of_a_kiosk_leave_with_the_next_final_block(void **state)
{
	enum { QUOTA = 2, TESTS = 8 };
	struct node *n;
	uint8_t id[32];

	town = attack_town(ATTACK_NEVER, PHASE_CLOSED);
	n = lone_new(town);
	for (uint32_t i = 0; i < TESTS; i++)
		(void)lone_put(n, attack_test(town, i));
	assert_int_equal(lone_propose(n, id), QUOTA);
	lone_finalize(n, id);
	assert_int_equal(pool_count(n->pool), 0);
	lone_free(n);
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
	n = lone_new(town);
	(void)lone_put(n, town_reballot(town, 0, ATTACK_STYLE_NORTH, ATTACK_CHOICE, ATTACK_M, NULL,
	                                NULL, &slip[0], tracker[0]));
	assert_int_equal(lone_propose(n, id), 1);
	pool_remove(n->pool, pool_first(n->pool));   /* as if the block were somebody else's */
	second = lone_put(n, town_reballot(town, 0, ATTACK_STYLE_NORTH, ATTACK_CHOICE, ATTACK_M,
	                                   tracker[0], &slip[0], &slip[1], tracker[1]));
	admit_promise(n, second);
	assert_int_equal(second->promised_min, 0);
	lone_finalize(n, id);
	admit_promise(n, second);
	assert_int_not_equal(second->promised_min, 0);
	assert_int_equal(lone_propose(n, id), 1);
	mem_wipe(slip, sizeof(slip));
	lone_free(n);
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
	n = lone_new(town);
	town->minutes += 31;
	(void)lone_put(n, town_phase(town, TX_ADVANCE, 0xf));
	assert_int_equal(lone_propose(n, id), 1);
	lone_free(n);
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
	struct node *n = lone_new(town);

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
	lone_free(n);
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
	free(first);
	params_unref(p);
	lone_check_all(n);
	assert_int_equal(promises, 0);
	admit_flush(n);
	assert_int_equal(promises, 1);
	town_tx_free(&t);
	node_with_kiosk_free(n);
}

static void only_a_busy_gateway_cuts_short_the_wait_for_a_batch(void **state)
{
	struct node *n = node_with_kiosk();

	know(n, 1);
	n->gather_ms = UINT64_MAX;
	for (uint32_t voter = 0; voter < 4; voter++)
		assert_int_equal(bring(n, 0, LINK_KIOSK_REQUEST, voter), ST_OK);
	assert_int_equal(bring(n, 1, LINK_KIOSK_REQUEST, 4), ST_OK);
	assert_true(worker_gathers(n, UINT64_MAX - 1));
	assert_int_equal(bring(n, 0, LINK_KIOSK_REQUEST, 5), ST_OK);
	assert_false(worker_gathers(n, UINT64_MAX - 1));
	lone_check_all(n);
	admit_flush(n);
	assert_int_equal(promises, 6);
	node_with_kiosk_free(n);
}

/* Its block becomes final after the ballot was admitted, and before the log was synced. */
static void who_waits_for_a_promise_hears_when_the_ballot_is_final(void **state)
{
	struct node *n = node_with_kiosk();
	struct town_tx t = attack_ballot(town, 3);
	uint8_t id[32];

	(void)lone_put(n, town_tx_copy(&t));
	assert_int_equal(lone_propose(n, id), 1);
	pool_remove(n->pool, pool_first(n->pool));   /* as if the block were somebody else's */
	submit(n, 0, LINK_KIOSK_REQUEST, &t);
	lone_check_all(n);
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

	(void)lone_put(n, town_phase(town, TX_CLOSE, 0xf));
	(void)lone_put(n, town_tx_copy(&t));
	hear(n, &t);
	assert_int_equal(lone_propose(n, id), 1);
	conclude(n, id);
	lone_check_all(n);
	assert_int_equal(branch_phase(n->branch), PHASE_CLOSED);
	assert_int_equal(pool_count(n->pool), 1);
	assert_int_equal(lone_propose(n, id), 1);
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
	(void)lone_put(n, town_tx_copy(ballot));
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
	lone_check_all(n);
	assert_int_equal(lone_propose(n, id), 2);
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

	(void)lone_put(n, acts_late_closing(town, NULL, 0));
	assert_int_equal(lone_propose(n, id), 1);
	conclude(n, id);
	assert_int_equal(pool_count(n->pool), 1);
	assert_int_equal(pool_first(n->pool)->flags, POOL_PARKED);   /* no block is made for it */
	(void)lone_put(n, acts_next(town, TX_END));
	assert_int_equal(lone_propose(n, id), 1);
	conclude(n, id);
	lone_check_all(n);
	assert_int_equal(pool_count(n->pool), 0);
	town_tx_free(&ballot);
	node_with_kiosk_free(n);
}

/* What the kiosk hears when the ballot has been checked. */
static enum status answer_to(struct node *n, const struct town_tx *t)
{
	submit(n, 0, LINK_KIOSK_REQUEST, t);
	lone_check_all(n);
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
	(void)lone_put(n, acts_late_closing(town, (const uint8_t (*)[32])trackers, 2));
	assert_int_equal(lone_propose(n, id), 1);
	conclude(n, id);
	assert_int_equal(answer_to(n, &other[2]), ST_PHASE);
	assert_int_equal(answer_to(n, &other[0]), ST_OK);
	assert_int_equal(promises, 2);
	assert_int_equal(answer_to(n, &other[1]), ST_VOTED);   /* one that can enter is enough */
	assert_int_equal(lone_propose(n, id), 1);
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
	struct pool_entry *e = lone_put(n, town_tx_copy(&t));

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
	n = lone_new(town);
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
	lone_free(n);
	attack_town_free(town);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(tests_beyond_the_quota_of_a_kiosk_leave_with_the_next_final_block),
		cmocka_unit_test(a_ballot_is_promised_when_the_one_it_replaces_is_final),
		cmocka_unit_test(time_goes_on_without_blocks),
		cmocka_unit_test(what_comes_twice_is_promised_once_it_is_on_the_disk),
		cmocka_unit_test(only_a_busy_gateway_cuts_short_the_wait_for_a_batch),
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
