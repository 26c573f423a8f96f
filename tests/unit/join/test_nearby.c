/*
 * test_nearby.c: the order in which a host's addresses are tried, and the limits of pairing.
 */
#include "tally-server/join/nearby/hints.h"
#include "tally-server/join/nearby/pairing.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

static const uint8_t SECRET[INVITATION_SECRET_BYTES] = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 };

static void add(struct hints *h, enum hint_source source, unsigned int number)
{
	struct address at = { .base = PORT_FIRST };

	(void)snprintf(at.host, sizeof(at.host), "10.0.0.%u", number);
	hints_add(h, source, &at);
}

static void false_announcements_get_only_every_second_attempt(void **state)
{
	static const char *const KNOWN[] = { "10.0.0.1", "10.0.0.2" };
	struct hints h = { .attempts = 0 };

	add(&h, HINT_STATED, 1);
	add(&h, HINT_TYPED, 2);
	for (unsigned int round = 0; round < 10; round++) {
		for (unsigned int i = 0; i < 10; i++)
			add(&h, HINT_ANNOUNCED, 100 + 10 * round + i);
		assert_string_equal(hints_next(&h).host, KNOWN[round % 2]);
		assert_int_equal(strlen(hints_next(&h).host), strlen("10.0.0.100"));
	}
}

static void a_new_stated_address_is_tried_first_and_the_last_working_one_next(void **state)
{
	struct hints h = { .attempts = 0 };

	assert_true(hints_are_empty(&h));
	add(&h, HINT_STATED, 1);
	add(&h, HINT_ANNOUNCED, 2);
	add(&h, HINT_ANNOUNCED, 3);
	assert_string_equal(hints_next(&h).host, "10.0.0.1");
	assert_string_equal(hints_next(&h).host, "10.0.0.2");
	add(&h, HINT_WORKED, 2);
	add(&h, HINT_STATED, 4);
	assert_string_equal(hints_next(&h).host, "10.0.0.4");
	assert_string_equal(hints_next(&h).host, "10.0.0.2");
	assert_string_equal(hints_next(&h).host, "10.0.0.4");
}

/* Returns the kind of the answer. */
static unsigned int ask(struct pairing *p, struct pairing_run *run, enum pairing_kind kind)
{
	uint8_t request[PAIRING_MESSAGE_BYTES] = { (uint8_t)kind }, answer[PAIRING_MESSAGE_BYTES];

	memcpy(request + 1, run->newcomer_nonce, 32);
	if (kind == PAIRING_COMMIT)
		pairing_commitment(request + 1, run);
	assert_true(pairing_answer(p, answer, run->newcomer, request, sizeof(request)));
	if (answer[0] == PAIRING_NONCE)
		memcpy(run->organiser_nonce, answer + 1, 32);
	assert_true((answer[0] == PAIRING_SECRET) == (memcmp(answer + 1, SECRET, sizeof(SECRET)) == 0));
	return answer[0];
}

static enum status choose(struct pairing *p, uint32_t first)
{
	const struct pairing_attempt *chosen = NULL;
	const enum status st = pairing_choose(p, &chosen, first, SECRET);

	assert_true(st != ST_OK || pairing_digits(&chosen->run).first == first);
	return st;
}

static void only_the_computer_with_the_typed_digits_gets_the_invitation(void **state)
{
	struct pairing p = { .attempts = 0 };
	struct pairing_run honest = { .newcomer = { 1 } }, stranger = { .newcomer = { 2 } }, thief;

	assert_int_equal(ask(&p, &stranger, PAIRING_COMMIT), PAIRING_NONCE);
	assert_int_equal(ask(&p, &stranger, PAIRING_OPEN), PAIRING_WAIT);
	assert_int_equal(ask(&p, &honest, PAIRING_COMMIT), PAIRING_NONCE);
	assert_int_equal(choose(&p, pairing_digits(&honest).first), ST_NOT_FOUND);
	assert_int_equal(ask(&p, &honest, PAIRING_OPEN), PAIRING_WAIT);
	assert_int_equal(choose(&p, pairing_digits(&honest).first), ST_OK);
	thief = honest;
	thief.newcomer[0] = 3;
	assert_int_equal(ask(&p, &thief, PAIRING_OPEN), PAIRING_REFUSED);
	assert_int_equal(ask(&p, &stranger, PAIRING_OPEN), PAIRING_WAIT);
	assert_int_equal(ask(&p, &honest, PAIRING_OPEN), PAIRING_SECRET);
	assert_int_equal(choose(&p, pairing_digits(&honest).first), ST_EXISTS);
	p.has_ended = true;
	assert_true(pairing_is_awaited(&p));
	assert_int_equal(ask(&p, &stranger, PAIRING_OPEN), PAIRING_REFUSED);
	assert_false(pairing_is_awaited(&p));
	assert_int_equal(choose(&p, pairing_digits(&stranger).first), ST_LIMIT);
}

static void computers_that_connect_together_each_get_their_own_secret(void **state)
{
	struct pairing p = { .attempts = 0 };
	struct pairing_run run[PAIRING_NONCES + 1] = { { .newcomer = { 0 } } };

	for (uint8_t i = 0; i < PAIRING_NONCES; i++) {
		run[i].newcomer[0] = i + 1;
		assert_int_equal(ask(&p, &run[i], PAIRING_COMMIT), PAIRING_NONCE);
		assert_int_equal(ask(&p, &run[i], PAIRING_OPEN), PAIRING_WAIT);
	}
	for (uint8_t i = 0; i < PAIRING_NONCES; i++) {
		const uint8_t secret[INVITATION_SECRET_BYTES] = { i };
		const struct pairing_attempt *chosen;

		assert_int_equal(choose(&p, UINT32_MAX), ST_NOT_FOUND); /* a typing error for each */
		assert_int_equal(pairing_choose(&p, &chosen, pairing_digits(&run[i]).first, secret), ST_OK);
	}
	for (uint8_t i = 0; i < PAIRING_NONCES; i++) {
		uint8_t request[PAIRING_MESSAGE_BYTES] = { PAIRING_OPEN }, answer[PAIRING_MESSAGE_BYTES];

		assert_true(pairing_answer(&p, answer, run[i].newcomer, request, sizeof(request)));
		assert_memory_equal(answer, ((uint8_t[]){ PAIRING_SECRET, i }), 2);
	}
	assert_int_equal(ask(&p, &run[PAIRING_NONCES], PAIRING_COMMIT), PAIRING_REFUSED);
}

static void every_nonce_counts_even_if_it_is_never_opened(void **state)
{
	struct pairing p = { .attempts = 0 };
	struct pairing_run run = { .newcomer = { 1 } }, again;

	for (; run.newcomer_nonce[0] < PAIRING_NONCES; run.newcomer_nonce[0]++) {
		assert_int_equal(ask(&p, &run, PAIRING_COMMIT), PAIRING_NONCE);
		again = run;
		assert_int_equal(ask(&p, &again, PAIRING_COMMIT), PAIRING_NONCE);
		assert_memory_equal(&again, &run, sizeof(run));
	}
	assert_int_equal(ask(&p, &run, PAIRING_COMMIT), PAIRING_REFUSED);
	assert_int_equal(ask(&p, &run, PAIRING_OPEN), PAIRING_REFUSED);
	assert_int_equal(ask(&p, &again, PAIRING_OPEN), PAIRING_WAIT);
}

static void the_organiser_has_three_tries(void **state)
{
	struct pairing p = { .attempts = 0 };
	struct pairing_run run = { .newcomer = { 1 } };

	assert_int_equal(ask(&p, &run, PAIRING_COMMIT), PAIRING_NONCE);
	assert_int_equal(ask(&p, &run, PAIRING_OPEN), PAIRING_WAIT);
	for (uint32_t i = 1; i <= PAIRING_TRIES; i++)
		assert_int_equal(choose(&p, pairing_digits(&run).first + i),
		                 i < PAIRING_TRIES ? ST_NOT_FOUND : ST_LIMIT);
	assert_int_equal(choose(&p, pairing_digits(&run).first), ST_LIMIT);
	assert_int_equal(ask(&p, &run, PAIRING_OPEN), PAIRING_REFUSED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(false_announcements_get_only_every_second_attempt),
		cmocka_unit_test(a_new_stated_address_is_tried_first_and_the_last_working_one_next),
		cmocka_unit_test(only_the_computer_with_the_typed_digits_gets_the_invitation),
		cmocka_unit_test(computers_that_connect_together_each_get_their_own_secret),
		cmocka_unit_test(every_nonce_counts_even_if_it_is_never_opened),
		cmocka_unit_test(the_organiser_has_three_tries),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
