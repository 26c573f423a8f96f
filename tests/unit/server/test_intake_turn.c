/*
 * test_intake_turn.c: what a kiosk waits for is not checked last because a peer brought it first.
 */
#include "tally-server/node/chain/intake.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static enum status put(struct intake *in, uint32_t source, uint32_t number)
{
	static const uint8_t wire[8] = { TX_BALLOT };
	struct facts f = {
		.tx = { .type = TX_BALLOT, .wire = wire, .wire_len = sizeof(wire),
			.payload = wire + 1, .payload_len = sizeof(wire) - 1 },
	};

	memcpy(f.id, &number, sizeof(number));
	return intake_put(in, source, &f);
}

static void what_a_kiosk_waits_for_comes_first_of_its_queue(void **state)
{
	struct intake *in;
	struct intake_item *item;
	uint32_t number, taken = 0;

	assert_int_equal(intake_new(&in), ST_OK);
	for (uint32_t i = 0; i < INTAKE_PEER_COUNT_MAX; i++)
		assert_int_equal(put(in, INTAKE_PEER + 2, i), ST_OK);
	/* The last of them is an honest voter's, whose kiosk comes now. */
	assert_int_equal(put(in, INTAKE_ASKER + 5, INTAKE_PEER_COUNT_MAX - 1), ST_DUPLICATE);
	do {
		item = intake_take(in);
		assert_non_null(item);
		memcpy(&number, item->facts.id, sizeof(number));
		free(item);
		taken++;
	} while (number != INTAKE_PEER_COUNT_MAX - 1);
	assert_int_equal(taken, 1);
	/* The queue is whole. */
	assert_int_equal(put(in, INTAKE_PEER + 2, 70000), ST_OK);
	for (taken = 0; (item = intake_take(in)) != NULL; taken++)
		free(item);
	assert_int_equal(taken, INTAKE_PEER_COUNT_MAX);
	intake_free(in);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_a_kiosk_waits_for_comes_first_of_its_queue),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
