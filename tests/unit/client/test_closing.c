/*
 * test_closing.c: a kiosk's close-of-poll report accounts for every ballot. Lost ballots are
 * reported, and refused ones do not prevent closing (protocol.md 7.10, 7.13).
 */
#include "common/base/file.h"
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/booth_impl.h"
#include "voter-client/kiosk/booth/closing.h"

#include <stdlib.h>
#include <string.h>

static struct booths b;

static enum closing_state close_for(uint32_t ms)
{
	enum closing_state state = CLOSING_WAITS;
	struct closing *c;

	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	for (uint32_t t = 0; t < ms && state != CLOSING_DONE && state != CLOSING_LATE; t += 50) {
		booths_run(&b, 50);
		state = closing_step(c, b.now);
	}
	closing_free(c);
	return state;
}

static void phase(enum tx_type type)
{
	town_block_one(&b.town, town_phase(&b.town, type, town_everyone(&b.town)));
}

/* Voter v casts, and leaves without a receipt. */
static void cast(uint32_t v)
{
	booths_enter(&b, v);
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2 * SESSION_PATIENCE_MS);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 0);
}

static void assert_account(uint32_t voided, uint32_t lost)
{
	struct closing_account a;

	assert_int_equal(closing_account(&a, booth_spool(b.booth)), ST_OK);
	assert_int_equal(a.cast, 0);
	assert_int_equal(a.voided, voided);
	assert_int_equal(booth_lost(b.booth), lost);
}

/* The kiosk is cut off until the election has ended. */
static void a_lost_ballot_stays_reported_as_lost(void **state)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *slip;
	size_t len;

	booths_make(&b, "lost", "never", 3);
	booths_up(&b);
	b.port.is_away = true;   /* no node answers */
	cast(0);
	phase(TX_CLOSE);
	assert_int_equal(close_for(5000), CLOSING_WAITS);
	phase(TX_END);
	b.port.is_away = false;
	assert_int_equal(close_for(60000), CLOSING_DONE);
	assert_account(1, 1);
	booths_down(&b);
	booths_up(&b);
	assert_int_equal(close_for(60000), CLOSING_DONE);
	assert_account(1, 1);
	assert_int_equal(booth_path(b.booth, path, PAPER_SLIP,
	                            spool_at(booth_spool(b.booth), 0)->tracker), ST_OK);
	assert_int_equal(file_read(path, &slip, &len, SLIP_TEXT_MAX), ST_OK);
	assert_non_null(strstr((char *)slip, "It did not reach the election in time."));
	assert_non_null(strstr((char *)slip, "\nfate=VOID\n"));
	free(slip);
	booths_free(&b);
}

/* The same card votes at another kiosk while this one is cut off. */
static void vote_at_two_kiosks(const char *revote, uint32_t lost)
{
	const uint32_t mayor[4] = { 0, 1, 0, 0 };

	booths_make(&b, revote, revote, 3);
	booths_up(&b);
	b.port.is_away = true;
	cast(1);
	town_block_one(&b.town, town_ballot(&b.town, 1, 1, mayor, 4));
	phase(TX_CLOSE);
	b.port.is_away = false;
	assert_int_equal(close_for(60000), CLOSING_DONE);
	assert_account(1, lost);
	booths_free(&b);
}

static void a_ballot_is_not_lost_when_another_of_its_card_counts(void **state)
{
	vote_at_two_kiosks("never", 0);
}

/* It is unknown which of the two ballots was cast last. */
static void with_revoting_a_missing_ballot_is_lost(void **state)
{
	vote_at_two_kiosks("last", 1);
}

static void a_refused_ballot_does_not_prevent_closing(void **state)
{
	booths_make(&b, "false", "never", 3);
	booths_up(&b);
	for (size_t i = 0; i < 3; i++)
		b.port.character[i] = NODE_DOUBTER;   /* rejects every ballot as invalid */
	b.port.character[3] = NODE_FORGETFUL;   /* promises, but stores nothing */
	cast(0);
	phase(TX_CLOSE);
	/* One node promises to include the ballot, and may be the honest one. */
	assert_int_equal(close_for(60000), CLOSING_TESTS);   /* still submitting */
	booths_down(&b);
	b.port.character[3] = NODE_SILENT;
	booths_up(&b);
	assert_int_equal(close_for(60000), CLOSING_DONE);
	assert_account(1, 1);
	booths_free(&b);
}

/* A lagging node refuses the ballot because of the phase, but will accept it later. */
static void a_ballot_refused_by_lagging_nodes_is_retried(void **state)
{
	booths_make(&b, "early", "never", 3);
	booths_up(&b);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_REFUSER;
	cast(0);
	phase(TX_CLOSE);
	assert_int_equal(close_for(60000), CLOSING_TESTS);
	assert_int_equal(booth_pending(b.booth), 1);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_HONEST;
	assert_int_equal(close_for(60000), CLOSING_DONE);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lost_ballot_stays_reported_as_lost),
		cmocka_unit_test(a_ballot_is_not_lost_when_another_of_its_card_counts),
		cmocka_unit_test(with_revoting_a_missing_ballot_is_lost),
		cmocka_unit_test(a_refused_ballot_does_not_prevent_closing),
		cmocka_unit_test(a_ballot_refused_by_lagging_nodes_is_retried),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
