/*
 * test_closing_late.c: ballots of a kiosk that reached too few nodes until the polls had closed:
 * all of them are listed for the trustees, however many there are (protocol.md 7.10).
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/closing.h"

#include <stdlib.h>

enum { CLOSES = 29000100, A_MINUTE_MS = 60000 };

static struct booths b;

#define HOURS "\"closes\":29000100,\"finish_minutes\":0,"

static void begin(const char *name, const char *members)
{
	booths_make_with(&b, name, members, PHASE_OPEN);
	booths_up(&b);
	booths_minutes = b.town.minutes = CLOSES - 10;
	booths_run(&b, 5000);
}

/* Voter v casts, and leaves without a receipt. */
static void cast(uint32_t v)
{
	booths_enter(&b, v);
	booths_choose_and_lock(&b, 1);
	b.told_len = 0;   /* discards the kiosk's output so far */
	booths_command(&b, CMD_CAST);
	booths_run(&b, SESSION_PATIENCE_MS + 1000);
	assert_int_equal(booths_session(&b)->end, END_RECORDED);
	booths_command(&b, CMD_DONE);
}

static void polls_close(void)
{
	booths_minutes = b.town.minutes = CLOSES;
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	townport_mine(&b.port);   /* an empty block: it is too late */
}

/* Runs the closing until it needs the trustees' signatures, or has finished. */
static enum closing_state run_until_done(struct closing *c, uint32_t ms)
{
	enum closing_state state = CLOSING_WAITS;

	for (uint32_t t = 0; t < ms && state != CLOSING_PAPER && state != CLOSING_DONE; t += 50) {
		booths_run(&b, 50);
		state = closing_step(c, b.now);
	}
	return state;
}

/* Three trustees sign the list of late ballots, and the kiosk sees it on the chain. */
static void put_on_chain(const struct closing *c)
{
	static const unsigned int signers[] = { 1, 2, 3, 0 };
	struct proposal p;
	uint8_t *encoded;
	size_t len;

	assert_int_equal(closing_paper(c, &encoded, &len), ST_OK);
	assert_int_equal(proposal_decode(&p, encoded, len), ST_OK);
	town_block_one(&b.town, acts_sign(&b.town, &p, signers));
	free(encoded);
	while (!chainview_has_closing(chainlink_view(booth_link(b.booth)), BOOTHS_KIOSK))
		booths_run(&b, 50);
}

static void assert_all_count(uint32_t cast)
{
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), cast);
	assert_int_equal(booth_pending(b.booth), 0);
	assert_int_equal(booth_lost(b.booth), 0);
}

/* Two of four nodes promise to include each ballot, but are too few to make a block. */
static void more_late_ballots_than_one_batch_are_listed(void **state)
{
	struct closing *c;

	begin("many", HOURS);
	b.port.character[2] = b.port.character[3] = NODE_SILENT;
	b.port.is_mining = false;   /* nodes make no blocks */
	for (uint32_t v = 0; v <= CHAINLINK_JOBS_MAX; v++)
		cast(v);
	polls_close();
	b.port.character[2] = b.port.character[3] = NODE_HONEST;
	b.port.is_mining = true;
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	assert_int_equal(run_until_done(c, 2 * A_MINUTE_MS), CLOSING_PAPER);   /* awaits trustees */
	assert_int_equal(booth_late(b.booth), CHAINLINK_JOBS_MAX + 1);
	put_on_chain(c);
	assert_int_equal(run_until_done(c, 2 * A_MINUTE_MS), CLOSING_DONE);
	assert_all_count(CHAINLINK_JOBS_MAX + 1);
	closing_free(c);
	booths_free(&b);
}

/* Nodes accept the same ballots once the list is on the chain. */
static void refused_ballots_are_retried_after_the_list(void **state)
{
	struct closing *c;

	begin("list", HOURS);
	b.port.is_away = true;   /* no node answers */
	cast(0);
	polls_close();
	b.port.is_away = false;
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_PAPER);
	put_on_chain(c);
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_DONE);
	assert_all_count(1);
	closing_free(c);
	booths_free(&b);
}

/* The connection fails again just after the kiosk has seen its list on the chain. */
static void refusals_from_before_the_list_void_nothing(void **state)
{
	struct closing *c;

	begin("again", HOURS);
	b.port.is_away = true;
	cast(0);
	polls_close();
	b.port.is_away = false;
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_PAPER);
	booths_run(&b, 1000);   /* so that the list arrives between two attempts to send */
	put_on_chain(c);
	b.port.is_away = true;
	(void)run_until_done(c, A_MINUTE_MS);
	b.port.is_away = false;
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_DONE);
	assert_all_count(1);
	closing_free(c);
	booths_free(&b);
}

/* The kiosk is offline until after the close, and then reaches two of four nodes. */
static void half_of_the_nodes_are_enough_for_the_list(void **state)
{
	struct closing *c;

	begin("half", HOURS);
	b.port.is_away = true;
	cast(0);
	polls_close();
	b.port.character[2] = b.port.character[3] = NODE_SILENT;
	b.port.is_away = false;
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_PAPER);
	put_on_chain(c);
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_DONE);
	assert_all_count(1);
	closing_free(c);
	booths_free(&b);
}

/* The card is replaced while its holder stands at the kiosk.  No list could save that ballot. */
static void format_5_voids_the_ballot_of_a_replaced_card(void **state)
{
	static const unsigned int officials[] = { ACT_REGISTRAR, ACT_OFFICER, 0 };
	struct fault fault = { 0 };
	struct credential reserve;
	struct proposal p;
	struct closing *c;
	uint8_t tx[1024];

	begin("replaced", "\"format\":5," HOURS);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	town_credential(&b.town, &reserve);
	assert_int_equal(draft_card(&p, tx, sizeof(tx), b.town.e, b.town.voter[0].key_bytes,
	                            reserve.key_bytes, CARD_LOST, &fault), ST_OK);
	town_block_one(&b.town, acts_sign(&b.town, &p, officials));
	booths_command(&b, CMD_CAST);
	booths_run(&b, SESSION_PATIENCE_MS + 1000);
	booths_command(&b, CMD_DONE);
	polls_close();
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	assert_int_equal(run_until_done(c, A_MINUTE_MS), CLOSING_DONE);
	assert_int_equal(booth_lost(b.booth), 1);
	closing_free(c);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(more_late_ballots_than_one_batch_are_listed),
		cmocka_unit_test(refused_ballots_are_retried_after_the_list),
		cmocka_unit_test(refusals_from_before_the_list_void_nothing),
		cmocka_unit_test(half_of_the_nodes_are_enough_for_the_list),
		cmocka_unit_test(format_5_voids_the_ballot_of_a_replaced_card),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
