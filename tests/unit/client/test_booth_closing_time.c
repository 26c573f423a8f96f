/*
 * test_booth_closing_time.c: the polls close during a session. A voter is shown the time left, or
 * is stopped before the ballot is locked (encrypted and committed). A ballot that was locked in
 * time counts (protocol.md 7.13). The clock is simulated.
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/closing.h"

#include <stdlib.h>
#include <string.h>

enum { CLOSES = 29000100, LATE = CHAINLINK_JOBS_MAX + 8 };

static struct booths b;
static struct screen screen;

static void at_minute(uint64_t minute)
{
	booths_minutes = b.town.minutes = minute;
	booths_run(&b, 5000);
}

/* A voter has begun ten minutes before the end. */
static void begin(const char *name, const char *members)
{
	booths_make_with(&b, name, members, PHASE_OPEN);
	booths_up(&b);
	booths_enter(&b, 0);
	at_minute(CLOSES - 10);
}

static void close_polls(void)
{
	booths_minutes = b.town.minutes = CLOSES;
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	booths_run(&b, 5000);
}

static const char *status(void)
{
	session_screen(booths_session(&b), &screen);
	return screen.status;
}

static void assert_end(enum session_end end, const char *title)
{
	assert_int_equal(booths_session(&b)->at, AT_END);
	assert_int_equal(booths_session(&b)->end, end);
	(void)status();
	assert_string_equal(screen.title, title);
}

static enum closing_state close_kiosk(struct closing **c)
{
	enum closing_state state = CLOSING_WAITS;

	assert_int_equal(closing_new(c, b.booth, b.key), ST_OK);
	for (int i = 0; i < 1200 && state != CLOSING_DONE && state != CLOSING_PAPER; i++) {
		booths_run(&b, 50);
		state = closing_step(*c, b.now);
	}
	return state;
}

/* Asserts that the kiosk's late ballots count once the trustees have signed their list. */
static void assert_counts_in_the_end(uint32_t late)
{
	static const unsigned int signers[] = { 1, 2, 3, 0 };
	struct closing *c;
	struct proposal p;
	uint8_t *encoded;
	size_t len;

	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST_REQUESTED), late);
	assert_int_equal(close_kiosk(&c), CLOSING_PAPER);   /* trustees must sign */
	assert_int_equal(closing_paper(c, &encoded, &len), ST_OK);
	assert_int_equal(proposal_decode(&p, encoded, len), ST_OK);
	town_block_one(&b.town, acts_sign(&b.town, &p, signers));
	free(encoded);
	closing_free(c);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_HONEST;
	booths_down(&b);   /* officials close it once more */
	booths_up(&b);
	assert_int_equal(close_kiosk(&c), CLOSING_DONE);
	closing_free(c);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), late);
	assert_int_equal(booth_lost(b.booth), 0);
}

static void the_remaining_minutes_are_shown(void **state)
{
	static const struct { uint32_t before; const char *text; } told[] = {
		{ 6, NULL }, { 5, "You have 5 minutes left to vote." }, { 4, NULL }, { 3, NULL },
		{ 2, "You have 2 minutes left to vote." }, { 1, "You have 1 minute left to vote." },
		{ 0, "The polls have closed. You have not voted yet: vote now." },
	};

	begin("left", "\"format\":2,\"closes\":29000100,\"finish_minutes\":0,");
	for (size_t i = 0; i < sizeof(told) / sizeof(told[0]); i++) {
		uint64_t changes = booth_changes(b.booth);

		at_minute(CLOSES - told[i].before);
		assert_int_equal(booths_session(&b)->notice == NOTICE_NONE, told[i].text == NULL);
		assert_true(booth_changes(b.booth) > changes);   /* the screen is refreshed */
		if (told[i].text != NULL)
			assert_string_equal(status(), told[i].text);
		booth_event(b.booth, &(struct session_event){ .kind = EV_FOCUS_NEXT, .now_ms = b.now });
	}
	/* No `close` is on the chain yet, so in format 2 nodes still accept ballots. */
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_end(END_VOTED, "You have voted");
	booths_free(&b);
}

static void a_late_voter_is_stopped_before_locking(void **state)
{
	begin("missed", "\"closes\":29000100,\"finish_minutes\":0,");
	b.port.character[1] = NODE_REFUSER;   /* one refusal is not enough */
	at_minute(CLOSES - 1);
	assert_int_equal(booths_session(&b)->at, AT_CONTEST);
	close_polls();
	assert_end(END_MISSED, "You have not voted");
	assert_string_equal(screen.ask, "The polls closed before you locked your ballot.");
	assert_int_equal(spool_count(booth_spool(b.booth)), 0);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 5000);
	assert_int_equal(booths_session(&b)->service, SERVICE_CLOSED);
	booths_free(&b);
}

static void the_grace_period_is_honoured(void **state)
{
	begin("granted", "\"closes\":29000100,\"finish_minutes\":8,");
	close_polls();
	assert_string_equal(status(), "The polls have closed. You have 8 minutes left to vote.");
	at_minute(CLOSES + 7);
	assert_string_equal(status(), "You have 1 minute left to vote.");
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_end(END_VOTED, "You have voted");
	booths_free(&b);

	begin("granted-over", "\"closes\":29000100,\"finish_minutes\":8,");
	close_polls();
	at_minute(CLOSES + 8);
	assert_end(END_MISSED, "You have not voted");
	booths_free(&b);
}

/* From format 3 on, the closing time applies even without a `close` (protocol.md 7.13). */
static void voting_ends_without_a_close_transaction(void **state)
{
	begin("hours", "\"format\":3,\"closes\":29000100,\"finish_minutes\":8,");
	at_minute(CLOSES + 7);
	assert_string_equal(status(), "You have 1 minute left to vote.");
	at_minute(CLOSES + 8);
	assert_end(END_MISSED, "You have not voted");
	booths_free(&b);
}

static void a_ballot_locked_in_time_counts(void **state)
{
	begin("locked", "\"closes\":29000100,\"finish_minutes\":0,");
	at_minute(CLOSES - 1);
	booths_choose_and_lock(&b, 1);
	close_polls();
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_end(END_LATE, "Your ballot is kept here");
	assert_string_equal(booths_told(&b, "fate"), "RECORDED");
	booths_command(&b, CMD_DONE);
	assert_counts_in_the_end(1);
	booths_free(&b);
}

/* Changing or auditing the ballot would void it, and it is too late to lock another. */
static void a_locked_ballot_cannot_be_voided_after_the_close(void **state)
{
	static const enum session_command gives_up[] = { CMD_CHANGE, CMD_TEST };

	begin("given-up", "\"closes\":29000100,\"finish_minutes\":0,");
	at_minute(CLOSES - 1);
	booths_choose_and_lock(&b, 1);
	close_polls();
	for (size_t i = 0; i < 2; i++) {
		booths_command(&b, gives_up[i]);
		booths_run(&b, 2000);
		assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	}
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_end(END_LATE, "Your ballot is kept here");
	booths_free(&b);
}

/* Nodes promised to include the ballot, but the polls closed first, so they now refuse it. */
static void a_promised_ballot_that_missed_the_close_counts(void **state)
{
	begin("promised", "\"closes\":29000100,\"finish_minutes\":0,");
	at_minute(CLOSES - 1);
	b.port.is_mining = false;   /* nodes make no blocks */
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2 * SESSION_PATIENCE_MS);
	assert_end(END_RECORDED, "Your ballot is waiting to be sent");
	booths_command(&b, CMD_DONE);
	close_polls();
	townport_mine(&b.port);   /* an empty block: it is too late */
	b.port.is_mining = true;
	assert_counts_in_the_end(1);
	booths_free(&b);
}

/* More ballots than a kiosk submits at once. Audited ballots are published too. */
static void many_late_ballots_all_count(void **state)
{
	booths_make_with(&b, "many", "\"closes\":29000100,\"finish_minutes\":0,", PHASE_OPEN);
	booths_up(&b);
	at_minute(CLOSES - 10);
	for (size_t i = 1; i < 4; i++)
		b.port.character[i] = NODE_SILENT;   /* leaves one isolated node */
	b.port.is_mining = false;
	for (uint32_t v = 0; v < LATE; v++) {
		booths_enter(&b, v);
		booths_choose_and_lock(&b, 1);
		if (v == 0) {
			booths_command(&b, CMD_TEST);
			booths_command(&b, CMD_AGAIN);
			booths_choose_and_lock(&b, 1);
		}
		b.told_len = 0;   /* discards the kiosk's output so far */
		booths_command(&b, CMD_CAST);
		booths_run(&b, 2 * SESSION_PATIENCE_MS);
		assert_end(END_RECORDED, "Your ballot is waiting to be sent");
		booths_command(&b, CMD_DONE);
	}
	close_polls();
	townport_mine(&b.port);
	for (size_t i = 1; i < 4; i++)
		b.port.character[i] = NODE_HONEST;
	b.port.is_mining = true;
	assert_counts_in_the_end(LATE);
	booths_free(&b);
}

static void one_false_promise_does_not_exclude_a_ballot(void **state)
{
	begin("flatterer", "\"closes\":29000100,\"finish_minutes\":0,");
	at_minute(CLOSES - 1);
	booths_choose_and_lock(&b, 1);
	close_polls();
	b.port.character[2] = NODE_FLATTERER;   /* promises anything, and stores nothing */
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2 * SESSION_PATIENCE_MS);
	/* The final screen depends on which node is asked first, which is random. */
	assert_int_equal(booths_session(&b)->at, AT_END);
	booths_command(&b, CMD_DONE);
	assert_counts_in_the_end(1);
	booths_free(&b);
}

/* The nodes restart, and lose an audited ballot that was not yet in a block. */
static void an_audit_is_published_after_the_closing_report(void **state)
{
	begin("tested", "\"closes\":29000100,\"finish_minutes\":0,");
	at_minute(CLOSES - 1);
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_TEST);
	booths_command(&b, CMD_AGAIN);
	booths_choose_and_lock(&b, 1);
	close_polls();
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_end(END_LATE, "Your ballot is kept here");
	booths_command(&b, CMD_DONE);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_FORGETFUL;   /* promises, but stores nothing */
	assert_counts_in_the_end(1);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_remaining_minutes_are_shown),
		cmocka_unit_test(a_late_voter_is_stopped_before_locking),
		cmocka_unit_test(the_grace_period_is_honoured),
		cmocka_unit_test(voting_ends_without_a_close_transaction),
		cmocka_unit_test(a_ballot_locked_in_time_counts),
		cmocka_unit_test(a_locked_ballot_cannot_be_voided_after_the_close),
		cmocka_unit_test(a_promised_ballot_that_missed_the_close_counts),
		cmocka_unit_test(many_late_ballots_all_count),
		cmocka_unit_test(one_false_promise_does_not_exclude_a_ballot),
		cmocka_unit_test(an_audit_is_published_after_the_closing_report),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
