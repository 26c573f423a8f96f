/*
 * test_due.c: in each phase, the chain determines the next step and who must take it.
 */
#include "common/office/due.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct due due;

/* Asserts the step that is due, the set of trustees who can take it, and how many must. */
static void assert_due(struct town *t, enum due_act act, trustee_set by, unsigned int need)
{
	due_of(&due, t->e);
	assert_int_equal(due.act, act);
	assert_int_equal(due.by, by);
	assert_int_equal(due.need, need);
}

static void each_trustee_acts_in_each_step_of_the_ceremony(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 5, 4);

	assert_due(t, DUE_COMMIT, 7, 3);   /* 7: a bit set, here trustees 1 to 3 */
	assert_int_equal(due.not_before, election_step_time(t->e) + t->m->dkg_min_minutes);
	town_block_one(t, town_commit(t, 2));
	assert_due(t, DUE_COMMIT, 5, 2);
	town_block_one(t, town_commit(t, 1));
	town_block_one(t, town_commit(t, 3));
	assert_due(t, DUE_DEAL, 7, 3);
	for (unsigned int i = 1; i <= 3; i++)
		town_block_one(t, town_deal(t, i));
	assert_due(t, DUE_COMPLAIN, 7, 3);
	town_block_one(t, town_complain(t, 3));
	assert_due(t, DUE_COMPLAIN, 3, 2);
	acts_town_free(t);
}

static void excluded_trustees_are_not_awaited(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 5, 4);

	town_block_one(t, town_commit(t, 1));
	town_block_one(t, town_commit(t, 3));
	t->minutes += t->m->dkg_min_minutes;
	town_block_one(t, town_phase(t, TX_ADVANCE, 5));
	assert_due(t, DUE_DEAL, 5, 2);
	acts_town_free(t);
}

static void roll_and_machines_come_before_the_polls_open(void **state)
{
	static const uint16_t styles[4] = { 0, 0, 1, 1 };
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 5, 4);

	town_ceremony(t, town_everyone(t));
	assert_due(t, DUE_ENROL, 7, 0);
	assert_true(due.lacks_roll);
	assert_true(due.lacks_machine);
	town_block_one(t, town_device(t, 0));
	assert_due(t, DUE_ENROL, 7, 0);
	assert_true(due.lacks_roll);
	assert_false(due.lacks_machine);
	town_block_one(t, town_roll(t, styles, NULL, 4));
	assert_due(t, DUE_OPEN, 7, 2);
	acts_town_free(t);
}

static void t_trustees_approve_each_phase_change(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_OPEN, 5, 4);

	assert_due(t, DUE_CLOSE, 7, 2);
	assert_int_equal(due.not_before, ACTS_CLOSES);
	acts_town_free(t);
	t = acts_town(ACTS_TOWN, PHASE_CLOSED, 5, 4);
	assert_due(t, DUE_END, 7, 2);
	assert_int_equal(due.not_before, ACTS_CLOSES + 10);   /* finish_minutes */
	acts_town_free(t);
}

static void vote_for_ada(struct town *t, uint32_t voters)
{
	static const uint32_t choice[] = { 0, 1, 0 };

	for (uint32_t v = 0; v < voters; v++)
		town_block_one(t, town_ballot(t, v, 0, choice, 3));
}

/* The result transaction, which is unsigned in format 2. */
static struct town_tx result_of(struct town *t)
{
	struct town_tx tx = { .wire = malloc(LIMIT_TX_BYTES) };

	assert_non_null(tx.wire);
	assert_int_equal(act_propose(t->e, TX_RESULT, tx.wire, LIMIT_TX_BYTES, &tx.len), ST_OK);
	return tx;
}

static void t_trustees_decrypt_and_the_nodes_write_the_result(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 0);

	vote_for_ada(t, 4);
	t->minutes = ACTS_CLOSES;
	acts_step(t, TX_CLOSE);
	t->minutes += 10;
	acts_step(t, TX_END);
	assert_due(t, DUE_SHARE, 7, 2);
	town_block_one(t, town_share(t, 2));
	assert_due(t, DUE_SHARE, 5, 1);
	town_block_one(t, town_share(t, 3));
	assert_due(t, DUE_RESULT, 7, 0);
	town_block_one(t, result_of(t));
	assert_due(t, DUE_NOTHING, 0, 0);
	acts_town_free(t);
}

static void small_groups_are_not_decrypted(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 0);

	vote_for_ada(t, 2);
	t->minutes = ACTS_CLOSES;
	acts_step(t, TX_CLOSE);
	t->minutes += 10;
	acts_step(t, TX_END);
	assert_due(t, DUE_RESULT, 7, 0);
	acts_town_free(t);
}

static void steps_that_trustees_agree_to_have_a_transaction(void **state)
{
	assert_int_equal(due_step(DUE_OPEN), TX_OPEN);
	assert_int_equal(due_step(DUE_CLOSE), TX_CLOSE);
	assert_int_equal(due_step(DUE_END), TX_END);
	assert_int_equal(due_step(DUE_SHARE), TX_GENESIS);
	assert_int_equal(due_step(DUE_COMMIT), TX_GENESIS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_trustee_acts_in_each_step_of_the_ceremony),
		cmocka_unit_test(excluded_trustees_are_not_awaited),
		cmocka_unit_test(roll_and_machines_come_before_the_polls_open),
		cmocka_unit_test(t_trustees_approve_each_phase_change),
		cmocka_unit_test(t_trustees_decrypt_and_the_nodes_write_the_result),
		cmocka_unit_test(small_groups_are_not_decrypted),
		cmocka_unit_test(steps_that_trustees_agree_to_have_a_transaction),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
