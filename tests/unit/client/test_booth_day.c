/*
 * test_booth_day.c: a kiosk follows the opening and closing times, cancellation and notices on the
 * chain (protocol.md 7.13, 7.16, 7.17).
 */
#include "common/base/clock.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/closing.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdlib.h>
#include <string.h>

enum { OPENS = 29000010, CLOSES = 29000100 };

static const char HOURS[] = "\"opens\":29000010,\"closes\":29000100,";
static struct booths b;
static struct screen screen;

static void assert_service(enum session_service service)
{
	assert_int_equal(booths_session(&b)->service, service);
	/* AT_OUT: out of service */
	assert_int_equal(booths_session(&b)->at, service == SERVICE_READY ? AT_CREDENTIAL : AT_OUT);
}

/* Submits an extension or a cancellation, which only trustees sign. */
static void decide(enum tx_type type, struct draft_request request)
{
	static uint8_t body[1 << 16];
	struct fault fault = { 0 };
	struct proposal p;

	if (draft_make(&p, body, sizeof(body), type, &request, b.town.e, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	town_block_one(&b.town, town_cosign(&b.town, p.tx, p.tx_len, town_everyone(&b.town)));
}

/* Publishes a notice, signed by the officer and the trustees. */
static void notice(const char *kind, const char *contest, const char *option, const char *text)
{
	static const unsigned int signers[] = { 1, 2, 3, ACT_OFFICER, 0 };
	static uint8_t body[1 << 16];
	const struct draft_request request = { .kind = kind, .contest = contest, .option = option,
	                                       .texts = &text, .texts_len = 1 };
	struct fault fault = { 0 };
	struct proposal p;

	if (draft_make(&p, body, sizeof(body), TX_NOTICE, &request, b.town.e, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	town_block_one(&b.town, acts_sign(&b.town, &p, signers));
}

static void cancel(void)
{
	static const char *const text[] = { "en=The lists were wrong." };

	decide(TX_CANCEL, (struct draft_request){ .texts = text, .texts_len = 1 });
}

static void vote_to_the_end(void)
{
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
}

static void the_opening_time_is_shown_in_local_time(void **state)
{
	assert_int_equal(setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1), 0);
	clock_find_zone();
	booths_make_with(&b, "opens", HOURS, PHASE_ENROL);
	booths_up(&b);
	assert_service(SERVICE_NOT_OPEN);
	session_screen(booths_session(&b), &screen);
	assert_string_equal(screen.line[1].text, "The polls open on 19 February 2025 at 22:30 CET.");
	b.town.minutes = booths_minutes = OPENS;
	town_open(&b.town);
	booths_run(&b, 10000);
	assert_service(SERVICE_READY);
	booths_free(&b);
}

static void a_wrong_kiosk_number_is_reported_before_opening(void **state)
{
	struct fault fault;

	booths_make_with(&b, "number", "", PHASE_ENROL);
	b.key->sign_seed[0] ^= 1;   /* as if another kiosk had this number */
	assert_int_equal(booths_start(&b, &fault), ST_OK);
	booths_run(&b, 10000);
	assert_service(SERVICE_NOT_REGISTERED);
	booths_free(&b);
}

static void after_the_closing_time_nobody_begins(void **state)
{
	booths_make_with(&b, "closes", HOURS, PHASE_ENROL);
	b.town.minutes = OPENS;
	town_open(&b.town);
	booths_minutes = CLOSES - 1;
	booths_up(&b);
	assert_service(SERVICE_READY);
	booths_enter(&b, 0);
	booths_minutes = CLOSES;
	booths_run(&b, 1000);
	vote_to_the_end();          /* a voter who has begun may finish */
	assert_int_equal(booths_session(&b)->end, END_VOTED);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 1000);
	assert_service(SERVICE_CLOSED);
	decide(TX_EXTEND, (struct draft_request){ .closes = "2025-02-20T00:00Z" });   /* 29000160 */
	booths_run(&b, 10000);
	assert_service(SERVICE_READY);
	booths_minutes = 29000160;
	booths_run(&b, 1000);
	assert_service(SERVICE_CLOSED);
	booths_free(&b);
}

static void an_extended_closing_time_is_shown(void **state)
{
	const char *last;

	assert_int_equal(setenv("TZ", "UTC0", 1), 0);
	clock_find_zone();
	booths_make_with(&b, "later", HOURS, PHASE_ENROL);
	b.town.minutes = OPENS;
	town_open(&b.town);
	booths_minutes = OPENS;
	booths_up(&b);
	decide(TX_EXTEND, (struct draft_request){ .closes = "2025-02-20T00:00Z" });
	booths_run(&b, 10000);
	booths_enter(&b, 0);
	booths_run(&b, 1000);
	booths_command(&b, CMD_STOP);
	booths_command(&b, CMD_LEAVE);
	session_screen(booths_session(&b), &screen);
	assert_string_equal(screen.title, "You have not voted");
	last = screen.line[screen.lines_len - 1].text;
	assert_string_equal(last, "The polls close on 2025-02-20 at 00:00 UTC.");
	booths_free(&b);
}

static void the_closing_time_applies_offline(void **state)
{
	booths_make_with(&b, "offline", HOURS, PHASE_ENROL);
	b.town.minutes = OPENS;
	town_open(&b.town);
	booths_up(&b);
	assert_service(SERVICE_READY);
	b.port.is_away = true;   /* no node answers */
	booths_run(&b, 100);
	assert_service(SERVICE_READY);
	booths_minutes = CLOSES;
	booths_run(&b, 100);
	assert_service(SERVICE_CLOSED);
	booths_free(&b);
}

static void a_slow_clock_is_corrected_from_the_chain(void **state)
{
	const uint32_t mayor[4] = { 0, 1, 0, 0 };

	booths_make_with(&b, "slow", HOURS, PHASE_ENROL);
	b.town.minutes = OPENS;
	town_open(&b.town);
	booths_minutes = 0;
	booths_up(&b);
	assert_service(SERVICE_READY);
	b.town.minutes = CLOSES;
	town_block_one(&b.town, town_ballot(&b.town, 1, 1, mayor, 4));
	booths_run(&b, 10000);
	assert_service(SERVICE_CLOSED);
	booths_free(&b);
}

/* During a session the kiosk neither applies blocks nor polls the nodes. */
static void a_long_session_does_not_mark_nodes_unreachable(void **state)
{
	booths_make_with(&b, "reads", HOURS, PHASE_ENROL);
	b.town.minutes = OPENS;
	town_open(&b.town);
	booths_up(&b);
	booths_enter(&b, 0);
	town_block(&b.town, NULL, 0);
	booths_run(&b, 3 * CHAINLINK_LOST_MS);
	assert_int_equal(booths_session(&b)->at, AT_CONTEST);
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	booths_free(&b);
}

static void render(void)
{
	session_screen(booths_session(&b), &screen);
}

/* Options keep their positions and numbers. Notices about them appear below. */
static void notices_appear_on_their_screens(void **state)
{
	const uint32_t council[5] = { 1, 0, 0, 1, 0 };

	booths_make_with(&b, "notices", "", PHASE_OPEN);
	booths_up(&b);
	booths_enter(&b, 0);
	render();
	assert_int_equal(screen.lines_len, 0);
	assert_null(screen.item[0].detail);
	booths_command(&b, CMD_STOP);
	booths_command(&b, CMD_LEAVE);
	booths_command(&b, CMD_DONE);
	notice("correction", "mayor", "ada-id", "en=She is a countess.");
	notice("withdrawal", "mayor", "alan-id", "en=He withdraws.");
	notice("called-off", "council", NULL, "en=A list is missing.");
	booths_run(&b, 10000);
	booths_enter(&b, 2);
	render();
	assert_string_equal(screen.item[0].detail, "! Correction: She is a countess.");
	assert_string_equal(screen.item[1].detail, "! Withdrawn: He withdraws.");
	assert_null(screen.item[2].detail);
	assert_int_equal(screen.lines_len, 0);
	booths_command(&b, CMD_NEXT);
	render();
	assert_string_equal(screen.title, "Council");
	assert_string_equal(screen.line[0].text,
	                    "This question is cancelled and will NOT count: A list is missing.");
	/* The contest is still put to the voter. */
	booth_event(b.booth, &(struct session_event){ .kind = EV_ANSWER, .values = council,
	                                              .values_len = 5, .now_ms = b.now });
	assert_int_equal(votes_total(booths_session(&b), 1), 2);
	booths_free(&b);
}

/* This alerts a voter whose card somebody else had replaced. */
static void a_replaced_card_has_its_own_message(void **state)
{
	static const unsigned int signers[] = { ACT_OFFICER, ACT_REGISTRAR, 0 };
	static uint8_t body[1 << 16];
	struct credential fresh;
	struct fault fault = { 0 };
	struct proposal p;

	booths_make_with(&b, "replaced", "", PHASE_OPEN);
	booths_up(&b);
	town_credential(&b.town, &fresh);
	booths_line(&b, b.card[0]);
	assert_int_equal(booths_session(&b)->at, AT_BALLOT);
	booths_command(&b, CMD_NO);
	booths_command(&b, CMD_DONE);
	if (draft_card(&p, body, sizeof(body), b.town.e, b.town.voter[0].key_bytes, fresh.key_bytes,
	               CARD_LOST, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	town_block_one(&b.town, acts_sign(&b.town, &p, signers));
	booths_run(&b, 10000);
	booths_line(&b, b.card[0]);
	assert_int_equal(booths_session(&b)->at, AT_CREDENTIAL);
	assert_int_equal(booths_session(&b)->notice, NOTICE_OVER);   /* the card was revoked */
	session_screen(booths_session(&b), &screen);
	assert_string_equal(screen.status,
	                    "This card is no longer valid. Please ask a poll worker.");
	booths_free(&b);
}

/* One ballot is on the chain without a receipt, and another never reached a node. */
static void cancellation_stops_service_and_drops_pending_ballots(void **state)
{
	enum closing_state at = CLOSING_WAITS;
	struct closing *c;

	booths_make_with(&b, "cancel", "", PHASE_OPEN);
	booths_up(&b);
	b.port.is_mining = false;   /* nodes make no blocks */
	for (uint32_t v = 0; v < 2; v++) {
		booths_enter(&b, v);
		b.port.is_away = v == 1;
		vote_to_the_end();
		booths_run(&b, SESSION_PATIENCE_MS);
		assert_int_equal(booths_session(&b)->end, END_RECORDED);
		booths_command(&b, CMD_DONE);
	}
	townport_mine(&b.port);
	cancel();
	b.port.is_away = false;
	b.port.is_mining = true;
	booths_run(&b, 10000);
	assert_service(SERVICE_CANCELLED);
	session_screen(booths_session(&b), &screen);
	assert_string_equal(screen.title, "Cancelled");
	assert_int_equal(closing_new(&c, b.booth, b.key), ST_OK);
	for (int i = 0; i < 600 && at != CLOSING_CANCELLED; i++) {
		booths_run(&b, 50);
		at = closing_step(c, b.now);
	}
	assert_int_equal(at, CLOSING_CANCELLED);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_VOID), 1);
	closing_free(c);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_opening_time_is_shown_in_local_time),
		cmocka_unit_test(a_wrong_kiosk_number_is_reported_before_opening),
		cmocka_unit_test(after_the_closing_time_nobody_begins),
		cmocka_unit_test(an_extended_closing_time_is_shown),
		cmocka_unit_test(the_closing_time_applies_offline),
		cmocka_unit_test(a_slow_clock_is_corrected_from_the_chain),
		cmocka_unit_test(a_long_session_does_not_mark_nodes_unreachable),
		cmocka_unit_test(notices_appear_on_their_screens),
		cmocka_unit_test(a_replaced_card_has_its_own_message),
		cmocka_unit_test(cancellation_stops_service_and_drops_pending_ballots),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
