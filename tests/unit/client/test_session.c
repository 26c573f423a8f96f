/*
 * test_session.c: a voter's way through the kiosk, by every way that there is and many that there
 * is not (N36, N37, N84; kiosk.md: K5, K8).
 */
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/screen/screen.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdlib.h>
#include <string.h>

static struct manifest *m;
static struct session *s;
static struct screen *screen;
static uint64_t now;

/* --- doing things ---------------------------------------------------------------------------- */

static unsigned int step(struct session_event ev)
{
	unsigned int effects;

	ev.now_ms = now;
	effects = session_step(s, &ev);
	session_screen(s, screen);
	return effects;
}

static unsigned int does(enum session_event_kind kind, uint32_t number)
{
	return step((struct session_event){ .kind = kind, .number = number });
}

static unsigned int command(enum session_command c)
{
	return does(EV_COMMAND, c);
}

static unsigned int later(uint32_t ms)
{
	now += ms;
	return does(EV_TICK, 0);
}

static void begin(void)
{
	const struct session_config c = {
		.manifest = m, .kiosk = 3, .idle_ms = SESSION_IDLE_MS, .warn_ms = SESSION_WARN_MS,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = SESSION_END_MS,
	};

	now += 1000;
	session_init(s, &c);
	s->now_ms = now;
	assert_int_equal(does(EV_SERVICE, SERVICE_READY), 0);
	assert_int_equal(s->at, AT_CREDENTIAL);
}

static unsigned int type_code(void)
{
	struct credential_code code;
	char text[CREDENTIAL_CODE_TEXT];

	credential_code_generate(&code);
	credential_code_format(text, &code);
	return step((struct session_event){ .kind = EV_LINE, .text = text,
	                                    .text_len = strlen(text) });
}

static void found(uint16_t style, const uint8_t *live)
{
	const struct session_found f = { .style = style, .fingerprint = 12345, .live_tracker = live };

	assert_int_equal(type_code(), EFFECT_LOOKUP);
	(void)step((struct session_event){ .kind = EV_FOUND, .found = &f });
}

/* At the first contest. */
static void enter_booth(uint16_t style)
{
	begin();
	found(style, NULL);
	assert_int_equal(s->at, AT_BALLOT);
	assert_int_equal(command(CMD_YES), 0);
	assert_int_equal(s->at, AT_CONTEST);
}

static void answer(const uint32_t *values, size_t len)
{
	(void)step((struct session_event){ .kind = EV_ANSWER, .values = values, .values_len = len });
}

static void fill_north(void)
{
	const uint32_t mayor[] = { 0, 0, 1, 0 }, council[] = { 1, 0, 1, 0, 0 }, parks[] = { 5, 0, 5 },
	               measure[] = { 0, 1, 0 };

	answer(mayor, 4);
	(void)command(CMD_NEXT);
	answer(council, 5);
	(void)command(CMD_NEXT);
	answer(parks, 3);
	(void)command(CMD_NEXT);
	answer(measure, 3);
	(void)command(CMD_NEXT);
	(void)command(CMD_NEXT);
	assert_int_equal(s->at, AT_REVIEW);
}

static void lock_it(void)
{
	uint8_t tracker[32];

	rng_bytes(tracker, sizeof(tracker));
	assert_int_equal(command(CMD_LOCK), EFFECT_LOCK);
	assert_int_equal(s->at, AT_LOCKING);
	(void)step((struct session_event){ .kind = EV_LOCKED, .tracker = tracker });
	assert_int_equal(s->at, AT_DECIDE);
}

/* The row that answers the last act. */
static const char *said(void)
{
	return screen->status == NULL ? "" : screen->status;
}

static enum session_command focused(void)
{
	return screen->item[screen->focus].command;
}

/* The item with this command, which must be there. */
static const struct screen_item *button(enum session_command c)
{
	for (uint16_t i = 0; i < screen->items_len; i++)
		if (screen->item[i].command == c)
			return &screen->item[i];
	fail_msg("command %d is not on the screen", (int)c);
	return NULL;
}

static void assert_voter_is_forgotten(void)
{
	assert_true(mem_is_zero(s->value, sizeof(s->value)));
	assert_true(mem_is_zero(s->opened, sizeof(s->opened)));
	assert_true(mem_is_zero(s->typed, sizeof(s->typed)));
	assert_true(mem_is_zero(&s->code, sizeof(s->code)));
	assert_true(mem_is_zero(s->belenios_code, sizeof(s->belenios_code)));
	assert_true(mem_is_zero(s->fingerprint, sizeof(s->fingerprint)));
}

/* --- the way --------------------------------------------------------------------------------- */

static void a_voter_chooses_locks_and_casts(void **state)
{
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS];

	enter_booth(0);
	fill_north();
	assert_int_equal(session_selections(s, selections), 4 + 5 + 3 + 3 + 30);
	assert_int_equal(selections[2], 1);
	assert_int_equal(selections[9], 5);
	lock_it();
	assert_int_equal(focused(), CMD_CAST);
	assert_int_equal(button(CMD_TEST)->place, PLACE_BODY);
	assert_int_equal(button(CMD_CHANGE)->place, PLACE_BODY);
	assert_int_equal(does(EV_SELECT, 0), EFFECT_CAST);
	assert_int_equal(s->at, AT_CASTING);
	assert_int_equal(later(SESSION_PATIENCE_MS - 1), 0);
	assert_int_equal(does(EV_CAST, 0), EFFECT_FORGET);
	assert_string_equal(screen->title, "You have voted");
	assert_voter_is_forgotten();
	assert_int_equal(later(SESSION_END_MS), 0);
	assert_int_equal(s->at, AT_CREDENTIAL);
	assert_string_equal(s->tracker, "");
}

static void with_arrows_and_enter_alone_the_same(void **state)
{
	enter_booth(1);
	/* A stray Enter chooses nobody: the focus is on the question. */
	assert_int_equal(screen->item[screen->focus].kind, MENU_ASK);
	(void)does(EV_SELECT, 0);
	assert_int_equal(votes_total(s, 0), 0);
	(void)does(EV_FOCUS_NEXT, 0);
	(void)does(EV_FOCUS_NEXT, 0);
	(void)does(EV_SELECT, 0);
	assert_int_equal(votes_of(s, 0, 1), 1);
	/* One is all there is, and the focus stays where the voter looks. */
	assert_int_equal(screen->item[screen->focus].kind, MENU_OPTION);
	while (focused() != CMD_NEXT)
		(void)does(EV_FOCUS_NEXT, 0);
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->at, AT_REVIEW);
	assert_int_equal(focused(), CMD_LOCK);
	assert_int_equal(does(EV_SELECT, 0), EFFECT_LOCK);
}

static void cast_is_said_only_with_a_receipt(void **state)
{
	for (int kind = 0; kind < EV_COUNT; kind++) {
		const uint32_t none[2] = { 0, 0 };
		const struct session_found f = { .style = 0 };
		const uint8_t tracker[32] = { 1 };
		struct session_event ev = { .kind = (enum session_event_kind)kind, .values = none,
		                            .values_len = 2, .found = &f, .tracker = tracker,
		                            .text = "x", .text_len = 1 };

		enter_booth(1);
		(void)command(CMD_NEXT);
		lock_it();
		(void)command(CMD_CAST);
		(void)step(ev);
		if (kind == EV_CAST)
			assert_string_equal(screen->title, "You have voted");
		else
			assert_null(strstr(screen->title, "You have voted"));
		if (kind == EV_DISMISS) {
			assert_string_equal(screen->title, "Your ballot is waiting to be sent");
		} else if (kind != EV_CAST && kind != EV_REJECTED && kind != EV_FAILED) {
			assert_int_equal(s->at, AT_CASTING);
			assert_int_equal(later(SESSION_PATIENCE_MS), EFFECT_LATE | EFFECT_FORGET);
			assert_string_equal(screen->title, "Your ballot is waiting to be sent");
			assert_int_equal(does(EV_CAST, 0), 0);
			assert_string_equal(screen->title, "Your ballot is waiting to be sent");
		}
	}
}

static void the_test_is_on_the_main_screen_and_leaves_no_vote(void **state)
{
	uint32_t opened[4] = { 0, 0, 1, 0 };
	const uint32_t mayor[] = { 0, 0, 1, 0 };

	enter_booth(1);
	answer(mayor, 4);
	(void)command(CMD_NEXT);
	lock_it();
	assert_int_equal(command(CMD_TEST), EFFECT_TEST);
	assert_int_equal(command(CMD_CAST), 0);   /* no longer */
	(void)step((struct session_event){ .kind = EV_OPENED, .values = opened, .values_len = 4,
	                                   .number = 5 });
	assert_int_equal(s->at, AT_OPENED);
	assert_string_equal(screen->title, "Is this what you chose?");
	assert_string_equal(screen->line[0].text, "Mayor");
	assert_string_equal(screen->line[0].value, "Alan Turing");
	assert_string_equal(said(), "You have not voted yet.");
	/* The screen may have lied, so a Yes leads to the look-up. */
	assert_int_equal(command(CMD_YES), 0);
	assert_string_equal(screen->title, "Finish this test after the count");
	assert_non_null(strstr(screen->line[0].text, "look up this number"));
	assert_int_equal(focused(), CMD_AGAIN);
	/* Vote again: a blank ballot. */
	(void)command(CMD_AGAIN);
	assert_int_equal(s->at, AT_CONTEST);
	assert_true(mem_is_zero(s->value, sizeof(s->value)));
	assert_int_equal(s->seen, 1);
}

static void a_machine_that_locked_something_else_is_shown_up(void **state)
{
	uint32_t opened[4] = { 0, 1, 0, 0 };
	const uint32_t mayor[] = { 0, 0, 1, 0 };

	enter_booth(1);
	answer(mayor, 4);
	(void)command(CMD_NEXT);
	lock_it();
	(void)command(CMD_TEST);
	(void)step((struct session_event){ .kind = EV_OPENED, .values = opened, .values_len = 4,
	                                   .number = 5 });
	assert_string_equal(screen->title, "Test failed: the choices differ");
	assert_string_equal(screen->line[0].text, "Mayor");
	assert_string_equal(screen->line[1].value, "Alan Turing");
	assert_string_equal(screen->line[2].value, "Ada Lovelace");
	/* Nobody is asked to vote on such a machine. */
	assert_int_equal(command(CMD_AGAIN), 0);
	assert_int_equal(s->at, AT_OPENED);
	assert_int_equal(command(CMD_CALL), EFFECT_CALL);
}

/* The machine finds no difference, because it also changed its own copy of the choices. */
static void a_voter_who_says_no_fails_the_test(void **state)
{
	const uint32_t mayor[] = { 0, 1, 0, 0 };

	enter_booth(1);
	answer(mayor, 4);
	(void)command(CMD_NEXT);
	lock_it();
	(void)command(CMD_TEST);
	(void)step(
		(struct session_event){ .kind = EV_OPENED, .values = mayor, .values_len = 4, .number = 5 });
	assert_int_equal(command(CMD_NO), EFFECT_CALL);
	assert_string_equal(screen->title, "Test failed: the choices differ");
	assert_string_equal(screen->line[0].value, "Ada Lovelace");
	assert_non_null(strstr(screen->line[1].text, "as evidence"));
	(void)command(CMD_YES);
	assert_string_equal(screen->title, "Test failed: the choices differ");
	(void)command(CMD_ELSEWHERE);
	assert_string_equal(screen->title, "This machine failed a test");
	assert_string_equal(screen->line[0].text, s->tracker);
	assert_int_equal(focused(), CMD_DONE);
}

static void after_the_last_test_nothing_more_is_locked_here(void **state)
{
	uint32_t opened[4] = { 1, 0, 0, 0 };

	enter_booth(1);
	(void)command(CMD_NEXT);
	lock_it();
	(void)command(CMD_TEST);
	(void)step((struct session_event){ .kind = EV_OPENED, .values = opened, .values_len = 4,
	                                   .number = 0 });
	(void)command(CMD_AGAIN);
	assert_int_equal(s->at, AT_OPENED);
	(void)command(CMD_YES);
	assert_int_equal(focused(), CMD_STOP);
	(void)command(CMD_STOP);
	assert_int_equal(command(CMD_LEAVE), EFFECT_FORGET);
	assert_int_equal(s->end, END_TEST_LEFT);
}

/* --- the rules of contests ------------------------------------------------------------------- */

static void nothing_is_ever_unchosen_silently(void **state)
{
	enter_booth(0);
	(void)does(EV_FOCUS, 0);
	(void)does(EV_SELECT, 0);
	(void)does(EV_FOCUS, 1);
	(void)does(EV_SELECT, 0);
	assert_string_equal(said(), "To choose Alan Turing, first remove Ada Lovelace.");
	assert_int_equal(votes_of(s, 0, 0), 1);
	assert_int_equal(votes_of(s, 0, 1), 0);
	assert_int_equal(screen->focus, 1);
	/* Blank beside a choice, and a choice beside blank. */
	(void)does(EV_FOCUS, 3);
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_CHOICES_FIRST);
	assert_int_equal(votes_of(s, 0, 0), 1);
	(void)does(EV_FOCUS, 0);
	(void)does(EV_SELECT, 0);
	assert_int_equal(votes_total(s, 0), 0);
	(void)does(EV_FOCUS, 3);
	(void)does(EV_SELECT, 0);
	assert_true(votes_is_blank(s, 0));
	(void)does(EV_FOCUS, 0);
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_BLANK_FIRST);
	assert_int_equal(votes_total(s, 0), 0);
	assert_true(votes_is_blank(s, 0));
}

static void points_stop_at_each_limit(void **state)
{
	enter_booth(0);
	s->place = PRECINCT_PARKS;   /* straight to the third contest */
	(void)does(EV_FOCUS, 0);
	for (int i = 0; i < 5; i++)
		(void)does(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_NONE);
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_EACH_FULL);
	(void)does(EV_FOCUS, 1);
	for (int i = 0; i < 5; i++)
		(void)does(EV_SELECT, 0);
	(void)does(EV_FOCUS, 2);
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_POINTS_GONE);
	assert_int_equal(votes_total(s, PRECINCT_PARKS), 10);
}

/* From a park's plus the next thing is its minus, and only where there is something to take. */
static void points_are_taken_back_by_a_minus(void **state)
{
	enter_booth(0);
	s->place = PRECINCT_PARKS;
	(void)does(EV_FOCUS, 0);
	(void)does(EV_SELECT, 0);
	(void)does(EV_FOCUS_NEXT, 0);
	assert_int_equal(screen->focus, 0);
	assert_true(screen->on_minus);
	(void)does(EV_SELECT, 0);
	assert_int_equal(votes_of(s, PRECINCT_PARKS, 0), 0);
	/* It does not turn into a plus under the finger. */
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_NO_POINTS);
	assert_int_equal(votes_of(s, PRECINCT_PARKS, 0), 0);
	(void)does(EV_FOCUS_NEXT, 0);
	assert_int_equal(screen->focus, 1);
	assert_false(screen->on_minus);
	(void)does(EV_FOCUS_NEXT, 0);
	assert_int_equal(screen->focus, 2);
}

static void marks_can_be_set_one_by_one_without_the_focus(void **state)
{
	enter_booth(0);
	(void)does(EV_OPTION, 1);
	assert_int_equal(votes_of(s, 0, 1), 1);
	assert_int_equal(s->deed, DEED_CHOSEN);
	(void)does(EV_OPTION, 0);
	assert_int_equal(s->notice, NOTICE_FULL);
	assert_int_equal(votes_of(s, 0, 1), 1);
	(void)does(EV_OPTION, 1);
	assert_int_equal(s->deed, DEED_TAKEN_AWAY);
	(void)does(EV_OPTION, 3);
	assert_int_equal(s->notice, NOTICE_NOT_UNDERSTOOD);
	s->place = PRECINCT_PARKS;
	(void)step((struct session_event){ .kind = EV_POINTS, .number = 0, .value = 5 });
	(void)step((struct session_event){ .kind = EV_POINTS, .number = 1, .value = 5 });
	assert_int_equal(votes_total(s, PRECINCT_PARKS), 10);
	(void)step((struct session_event){ .kind = EV_POINTS, .number = 2, .value = 1 });
	assert_int_equal(s->notice, NOTICE_POINTS_GONE);
	(void)step((struct session_event){ .kind = EV_POINTS, .number = 2, .value = UINT32_MAX });
	assert_int_equal(s->notice, NOTICE_EACH_FULL);
	(void)step((struct session_event){ .kind = EV_POINTS, .number = 0, .value = 2 });
	assert_int_equal(votes_total(s, PRECINCT_PARKS), 7);
	assert_int_equal(s->deed, DEED_TAKEN_BACK);
}

static void an_answer_that_breaks_a_rule_changes_nothing(void **state)
{
	const uint32_t good[] = { 0, 1, 0, 0 };
	const uint32_t bad[][4] = { { 0, 1, 1, 0 }, { 1, 1, 0, 0 }, { 2, 0, 0, 0 }, { 0, 2, 0, 0 },
	                            { 0, UINT32_MAX, UINT32_MAX, 3 } };

	enter_booth(0);
	answer(good, 4);
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		answer(bad[i], 4);
		assert_int_not_equal(s->notice, NOTICE_NONE);
		assert_int_equal(votes_of(s, 0, 0), 1);
		assert_int_equal(votes_total(s, 0), 1);
	}
	answer(good, 3);
	assert_int_equal(s->notice, NOTICE_NOT_UNDERSTOOD);
}

static void undervotes_are_flagged_and_what_cannot_count_is_not_locked(void **state)
{
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS];
	const uint32_t one[] = { 0, 1, 0, 0, 0 };

	enter_booth(0);
	(void)command(CMD_NEXT);
	answer(one, 5);
	for (int i = 0; i < 4; i++)
		(void)command(CMD_NEXT);
	assert_int_equal(s->at, AT_REVIEW);
	assert_string_equal(screen->item[0].detail, "Nothing chosen: it counts as left blank");
	assert_string_equal(screen->item[1].detail, "Kurt G\xc3\xb6" "del (Too few: 2 are needed)");
	assert_string_equal(screen->item[2].detail, "Nothing chosen");
	for (int i = 0; i < 5; i++)
		assert_true(screen->item[i].is_flagged);
	assert_int_equal(command(CMD_LOCK), 0);
	assert_int_equal(s->notice, NOTICE_TOO_FEW);
	assert_int_equal(screen->focus, 1);   /* at the contest that stands in the way */
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->place, 1);
	/* One more Enter leads back and changes nothing. */
	assert_int_equal(focused(), CMD_REVIEW);
	(void)does(EV_FOCUS, 0);
	(void)does(EV_SELECT, 0);
	(void)command(CMD_REVIEW);
	assert_int_equal(s->at, AT_REVIEW);
	assert_int_equal(focused(), CMD_LOCK);
	assert_int_equal(session_selections(s, selections), 45);
	assert_int_equal(selections[0], 1);                /* blank: one was needed */
	assert_int_equal(selections[4 + 5 + 3], 0);        /* none was needed: not blank, but empty */
	assert_int_equal(command(CMD_LOCK), EFFECT_LOCK);
}

static void the_first_pass_goes_through_every_contest(void **state)
{
	enter_booth(0);
	(void)command(CMD_REVIEW);
	assert_int_equal(s->notice, NOTICE_SEE_ALL);
	(void)command(CMD_NEXT);
	(void)command(CMD_BACK);
	assert_int_equal(s->place, 0);
	for (int i = 0; i < 5; i++)
		(void)command(CMD_NEXT);
	assert_int_equal(s->at, AT_REVIEW);
	(void)does(EV_EDIT, 3);
	assert_int_equal(s->at, AT_CONTEST);
	assert_int_equal(s->place, 3);
	(void)command(CMD_NEXT);
	assert_int_equal(s->at, AT_REVIEW);
}

/* --- credentials ----------------------------------------------------------------------------- */

static void a_mistyped_code_is_told_where(void **state)
{
	struct credential_code code;
	char text[CREDENTIAL_CODE_TEXT];

	begin();
	credential_code_generate(&code);
	credential_code_format(text, &code);
	text[6] = text[6] == '7' ? '8' : '7';   /* the second group's second character */
	assert_int_equal(step((struct session_event){ .kind = EV_LINE, .text = text,
	                                              .text_len = strlen(text) }), 0);
	assert_string_equal(said(),
	                    "Compare the code with your card. If letter 6 is wrong, type it again.");
	assert_int_equal(screen->wrong_at, 6);
	/* The next letter takes the place of the wrong one, and all is well. */
	credential_code_format(text, &code);
	(void)does(EV_TYPE, (uint32_t)text[6]);
	assert_int_equal(does(EV_SELECT, 0), EFFECT_LOOKUP);
	begin();
	(void)step((struct session_event){ .kind = EV_LINE, .text = "7K3Q", .text_len = 4 });
	assert_int_equal(s->notice, NOTICE_CODE_SHORT);
	assert_string_equal(said(), "20 letters are missing. You typed 4 of 24.");
	(void)step((struct session_event){ .kind = EV_LINE, .text = "7K3QU", .text_len = 5 });
	assert_string_equal(said(), "Check letter 5. Codes never contain a U. Is it a V?");
	assert_int_equal(type_code(), EFFECT_LOOKUP);
	(void)does(EV_UNKNOWN, 0);
	assert_int_equal(s->at, AT_CREDENTIAL);
	assert_int_equal(s->notice, NOTICE_UNKNOWN);
}

static void a_code_can_be_typed_key_by_key(void **state)
{
	struct credential_code code;
	char text[CREDENTIAL_CODE_TEXT];
	size_t letters = 0;

	begin();
	credential_code_generate(&code);
	credential_code_format(text, &code);
	(void)does(EV_TYPE, 'Z');
	assert_string_equal(screen->field, "Z");
	(void)does(EV_ERASE, 0);
	(void)does(EV_ERASE, 0);
	(void)does(EV_TYPE, 27);
	/* Hyphens do not matter and are not kept. */
	for (size_t i = 0; text[i] != '\0'; i++) {
		(void)does(EV_TYPE, (uint32_t)text[i]);
		if (text[i] != '-')
			assert_int_equal(screen->field[letters++], text[i]);
	}
	assert_int_equal(strlen(screen->field), letters);
	assert_int_equal(does(EV_SELECT, 0), EFFECT_LOOKUP);
	assert_true(mem_is_zero(s->typed, sizeof(s->typed)));
	assert_memory_equal(&s->code, &code, sizeof(code));
}

static void who_has_voted_may_not_again_under_never(void **state)
{
	const uint8_t live[32] = { 9 };

	begin();
	found(1, live);
	assert_int_equal(s->at, AT_END);
	assert_string_equal(screen->title, "Your earlier vote counts");
	assert_voter_is_forgotten();
}

static void under_last_the_secret_of_the_old_slip_is_asked_for(void **state)
{
	struct manifest *last = precinct_manifest("last");
	struct manifest *never = m;
	const uint8_t live[32] = { 9 };

	m = last;
	begin();
	found(1, live);
	assert_int_equal(s->at, AT_BALLOT);
	(void)command(CMD_YES);
	assert_int_equal(s->at, AT_OLD_SLIP);
	assert_int_equal(type_code(), EFFECT_OLD);
	(void)does(EV_OLD_BAD, 0);
	assert_int_equal(s->at, AT_OLD_SLIP);
	assert_int_equal(s->notice, NOTICE_OLD_BAD);
	assert_int_equal(type_code(), EFFECT_OLD);
	(void)does(EV_OLD_GOOD, 0);
	assert_int_equal(s->at, AT_CONTEST);
	m = never;
	begin();
	manifest_free(last);
}

/* --- idle and service ------------------------------------------------------------------------ */

static void who_is_idle_is_warned_then_cleared(void **state)
{
	enter_booth(0);
	(void)does(EV_OPTION, 0);
	assert_int_equal(later(SESSION_IDLE_MS - 1), 0);
	assert_int_equal(s->over, OVER_NONE);
	assert_int_equal(later(1), 0);
	assert_string_equal(screen->title, "Are you still there?");
	(void)does(EV_SELECT, 0);
	assert_int_equal(s->over, OVER_NONE);
	assert_int_equal(votes_of(s, 0, 0), 1);
	assert_int_equal(later(SESSION_IDLE_MS + SESSION_WARN_MS - 1), 0);
	assert_int_equal(s->over, OVER_STILL);
	assert_int_equal(later(1), EFFECT_FORGET);
	assert_int_equal(s->end, END_CLEARED);
	assert_voter_is_forgotten();
}

static void who_is_idle_with_a_locked_ballot_leaves_it_void(void **state)
{
	enter_booth(1);
	(void)command(CMD_NEXT);
	lock_it();
	assert_int_equal(later(SESSION_CALL_MS - 1), 0);
	assert_int_equal(s->over, OVER_NONE);
	/* Whoever copies the number is warned before it goes, and any key brings it back. */
	assert_int_equal(later(1), 0);
	assert_string_equal(screen->title, "Are you still there?");
	assert_int_equal(screen->seconds_left, SESSION_WARN_MS / 1000);
	(void)does(EV_COMMAND, CMD_STILL);
	assert_int_equal(s->over, OVER_NONE);
	assert_string_equal(screen->line[0].text, s->tracker);
	assert_int_equal(later(SESSION_CALL_MS), 0);
	assert_int_equal(s->over, OVER_STILL);
	assert_int_equal(later(SESSION_WARN_MS), EFFECT_CALL);
	assert_string_equal(screen->title, "Please call a poll worker");
	/* Whoever comes next and presses keys neither casts it nor keeps it alive. */
	for (int i = 0; i < 10; i++) {
		assert_int_equal(later(10000), 0);
		(void)does(EV_SELECT, 0);
		assert_int_equal(command(CMD_CAST), 0);
		assert_int_equal(s->at, AT_DECIDE);
	}
	assert_int_equal(later(SESSION_IDLE_MS - 100000), EFFECT_VOID | EFFECT_FORGET);
	assert_string_equal(screen->title, "You have not voted");
	assert_int_equal(s->end, END_VOIDED);
}

static void half_a_code_does_not_stay_on_the_screen(void **state)
{
	begin();
	(void)does(EV_TYPE, '7');
	(void)later(SESSION_IDLE_MS);
	assert_int_equal(later(SESSION_WARN_MS), EFFECT_FORGET);
	assert_int_equal(s->at, AT_CREDENTIAL);
	assert_string_equal(s->typed, "");
	assert_string_equal(said(), "");
	assert_int_equal(later(10 * SESSION_IDLE_MS), 0);
	assert_int_equal(s->over, OVER_NONE);
}

static void a_voter_at_work_is_not_put_out_of_service(void **state)
{
	enter_booth(1);
	(void)does(EV_SERVICE, SERVICE_CLOSED);
	assert_int_equal(s->at, AT_CONTEST);
	(void)command(CMD_NEXT);
	lock_it();
	(void)command(CMD_CAST);
	(void)does(EV_CAST, 0);
	(void)command(CMD_DONE);
	assert_int_equal(s->at, AT_OUT);
	assert_string_equal(screen->title, "Closed");
	(void)does(EV_SERVICE, SERVICE_READY);
	assert_int_equal(s->at, AT_CREDENTIAL);
}

/* A code that is typed, or mistyped, while the polls close begins nothing. */
static void no_code_is_taken_after_the_close(void **state)
{
	begin();
	(void)does(EV_TYPE, 'a');
	(void)does(EV_SERVICE, SERVICE_CLOSED);
	assert_int_equal(s->at, AT_CREDENTIAL);
	assert_int_equal(type_code(), EFFECT_FORGET);
	assert_int_equal(s->at, AT_OUT);
	(void)does(EV_SERVICE, SERVICE_READY);
	assert_int_equal(type_code(), EFFECT_LOOKUP);
	(void)does(EV_SERVICE, SERVICE_CLOSED);
	(void)does(EV_UNKNOWN, 0);
	(void)command(CMD_OK);
	(void)does(EV_TICK, 0);
	assert_int_equal(s->at, AT_OUT);
}

static void a_failure_is_said_and_the_kiosk_stops(void **state)
{
	enter_booth(1);
	(void)command(CMD_NEXT);
	assert_int_equal(command(CMD_LOCK), EFFECT_LOCK);
	assert_int_equal(does(EV_FAILED, 0), EFFECT_FORGET);
	assert_int_equal(s->end, END_BROKEN);
	(void)command(CMD_DONE);
	assert_int_equal(s->at, AT_OUT);
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_manifest("never");
	s = mem_secret_alloc(sizeof(*s));
	screen = calloc(1, sizeof(*screen));
	return s == NULL || screen == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	mem_secret_free(s);
	free(screen);
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_voter_chooses_locks_and_casts),
		cmocka_unit_test(with_arrows_and_enter_alone_the_same),
		cmocka_unit_test(cast_is_said_only_with_a_receipt),
		cmocka_unit_test(the_test_is_on_the_main_screen_and_leaves_no_vote),
		cmocka_unit_test(a_voter_who_says_no_fails_the_test),
		cmocka_unit_test(a_machine_that_locked_something_else_is_shown_up),
		cmocka_unit_test(after_the_last_test_nothing_more_is_locked_here),
		cmocka_unit_test(nothing_is_ever_unchosen_silently),
		cmocka_unit_test(points_stop_at_each_limit),
		cmocka_unit_test(points_are_taken_back_by_a_minus),
		cmocka_unit_test(marks_can_be_set_one_by_one_without_the_focus),
		cmocka_unit_test(an_answer_that_breaks_a_rule_changes_nothing),
		cmocka_unit_test(undervotes_are_flagged_and_what_cannot_count_is_not_locked),
		cmocka_unit_test(the_first_pass_goes_through_every_contest),
		cmocka_unit_test(a_mistyped_code_is_told_where),
		cmocka_unit_test(a_code_can_be_typed_key_by_key),
		cmocka_unit_test(who_has_voted_may_not_again_under_never),
		cmocka_unit_test(under_last_the_secret_of_the_old_slip_is_asked_for),
		cmocka_unit_test(who_is_idle_is_warned_then_cleared),
		cmocka_unit_test(who_is_idle_with_a_locked_ballot_leaves_it_void),
		cmocka_unit_test(half_a_code_does_not_stay_on_the_screen),
		cmocka_unit_test(a_voter_at_work_is_not_put_out_of_service),
		cmocka_unit_test(no_code_is_taken_after_the_close),
		cmocka_unit_test(a_failure_is_said_and_the_kiosk_stops),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
