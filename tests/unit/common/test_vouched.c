/*
 * test_vouched.c: replaying blocks that a quorum has certified ("vouched" for) without verifying
 * their proofs gives the same state. Malformed data is still refused.
 */
#include "common/rules/vouched.h"
#include "crypto/mem.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct vouched *vouched;

/* Applies a block to e without verifying its proofs. */
static enum status take(struct election *e, const struct town_block *b)
{
	const struct election_params *p = election_params(e);
	struct chain_checked items = vouched_next(vouched, p, b->header.n_items);
	struct chain_fault fault;

	params_unref(p);
	return chain_accept_checked(e, NULL, &items, &b[-1].header, &b->header, b->body,
	                            b->header.body_len, &fault);
}

/* Under revote "last" more is kept of each ballot. */
static void a_chain_comes_to_the_same_state_without_its_proofs(void **state)
{
	static const char *const definitions[] = { ATTACK_NEVER, ATTACK_LAST };

	for (size_t i = 0; i < 2; i++) {
		struct town *t = attack_town(definitions[i], PHASE_ENDED);
		struct election *e;

		assert_int_equal(election_new(&e, t->m), ST_OK);
		vouched_reset(vouched);
		for (size_t b = 1; b < t->blocks; b++)
			assert_int_equal(vouched_add(vouched, t->m, t->block[b].header.n_items,
			                             t->block[b].body, t->block[b].header.body_len), ST_OK);
		assert_int_equal(vouched_end(vouched, t->m), ST_OK);
		for (size_t b = 1; b < t->blocks; b++) {
			assert_int_equal(take(e, &t->block[b]), ST_OK);
			election_seal(e, t->block[b].header.height);   /* makes the blocks final */
		}
		assert_int_equal(election_phase(e), PHASE_ENDED);
		assert_memory_equal(election_tip(e), election_tip(t->e), BLOCK_ID_BYTES);
		election_free(e);
		attack_town_free(t);
	}
}

static void an_invalid_point_is_refused(void **state)
{
	struct town *t = attack_town(ATTACK_NEVER, PHASE_OPEN);   /* an election without revoting */
	struct town_tx tx = attack_ballot(t, 0);
	struct ballot b = attack_decode(t, &tx);
	const size_t len = 4 + tx.len;
	uint8_t *body = malloc(len);
	struct writer w;

	assert_non_null(body);
	for (unsigned int corrupted = 0; corrupted < 2; corrupted++) {
		if (corrupted == 1)
			memset(attack_part(&tx, b.body.ciphertexts + 32), 0xff, 32);
		writer_init(&w, body, len);
		block_item_write(&w, tx.wire, tx.len);
		vouched_reset(vouched);
		assert_int_equal(vouched_add(vouched, t->m, 1, body, len), ST_OK);
		assert_int_equal(vouched_end(vouched, t->m), corrupted == 1 ? ST_ELEMENT : ST_OK);
	}
	free(body);
	town_tx_free(&tx);
	attack_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_chain_comes_to_the_same_state_without_its_proofs),
		cmocka_unit_test(an_invalid_point_is_refused),
	};
	int failed;

	if (crypto_init() != ST_OK || vouched_new(&vouched) != ST_OK)
		return 1;
	failed = cmocka_run_group_tests_name("test_vouched", tests, NULL, NULL);
	vouched_free(vouched);
	return failed;
}
