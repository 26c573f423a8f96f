/*
 * test_pin.c: the PIN of the staff screen, and the growing delay after each wrong attempt.
 */
#include "crypto/mem.h"
#include "tests/unit/lib/cheap_seal.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/staff/pin.h"

#include <string.h>

static const char PIN[] = "730182";

static struct pin *open_pin(uint64_t now_ms)
{
	struct fault fault = { 0 };
	struct pin *p;

	if (pin_open(&p, scratch_path("pin"), now_ms, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	return p;
}

static enum pin_answer try(struct pin *p, uint64_t now_ms, const char *text)
{
	return pin_try(p, now_ms, text, strlen(text));
}

static void obvious_pins_are_refused(void **state)
{
	static const char *const weak[] = { "", "12345", "123456", "987654", "000000", "7-7-7-7-7-7",
	                                    "123456789012345678901234567890123" };

	for (size_t i = 0; i < sizeof(weak) / sizeof(weak[0]); i++)
		assert_non_null(pin_flaw(weak[i], strlen(weak[i])));
	assert_non_null(pin_flaw("\033[B\033[1~\033[G", 10)); /* the number pad without Num Lock */
	assert_null(pin_flaw(PIN, strlen(PIN)));
	assert_null(pin_flaw("7K3Q-M9WX-2RTA-5HJD", 19));
}

static void each_mistake_doubles_the_wait(void **state)
{
	struct pin *p = open_pin(0);
	uint64_t now = 0;

	for (uint64_t wait = 1; wait < 2000; wait *= 2) {
		uint32_t wanted = wait > PIN_WAIT_MAX_S ? PIN_WAIT_MAX_S : (uint32_t)wait;

		assert_int_equal(try(p, now, "730183"), PIN_WRONG);
		assert_int_equal(pin_wait_s(p, now), wanted);
		/* Even the right PIN is refused during the delay. */
		assert_int_equal(try(p, now + 1000ull * wanted - 1, PIN), PIN_WAIT);
		now += 1000ull * wanted;
	}
	assert_int_equal(try(p, now, "73-01 82"), PIN_GOOD);
	assert_int_equal(pin_wait_s(p, now), 0);
	pin_close(p);
}

static void the_delay_survives_a_restart(void **state)
{
	struct pin *p = open_pin(0);

	assert_int_equal(try(p, 0, "111111"), PIN_WRONG);
	assert_int_equal(try(p, 1000, "111112"), PIN_WRONG);
	assert_int_equal(try(p, 3000, "111113"), PIN_WRONG);
	pin_close(p);
	p = open_pin(50);
	assert_int_equal(pin_wait_s(p, 50), 4);
	assert_int_equal(try(p, 4000, PIN), PIN_WAIT);
	assert_int_equal(try(p, 4050, PIN), PIN_GOOD);
	pin_close(p);
	p = open_pin(0);
	assert_int_equal(pin_wait_s(p, 0), 0);
	pin_close(p);
}

static void a_foreign_file_is_refused(void **state)
{
	struct fault fault = { 0 };
	struct pin *p;

	assert_int_equal(pin_open(&p, scratch_path("none"), 0, &fault), ST_NOT_FOUND);
	assert_null(p);
}

static int begin(void **state)
{
	struct fault fault = { 0 };

	cheap_seal();   /* low Argon2id cost, to unlock keys quickly */
	return crypto_init() == ST_OK &&
	       pin_write(scratch_path("pin"), PIN, strlen(PIN), &fault) == ST_OK ? 0 : -1;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(obvious_pins_are_refused),
		cmocka_unit_test(each_mistake_doubles_the_wait),
		cmocka_unit_test(the_delay_survives_a_restart),
		cmocka_unit_test(a_foreign_file_is_refused),
	};

	return cmocka_run_group_tests(tests, begin, scratch_end);
}
