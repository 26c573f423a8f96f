/*
 * test_endings.c: a kiosk session's final screens and overlays. A final screen says correctly
 * whether the voter has voted, and closing an overlay keeps the position and the choices (kiosk.md:
 * K5, K8, K10).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/ui_sim.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static struct manifest *m;
static struct ui_sim p;
static struct screen *screen;

static void send_event(enum session_event_kind kind, uint32_t number)
{
	ui_sim_step(&p, (struct session_event){ .kind = kind, .number = number });
	session_screen(p.s, screen);
}

static void command(enum session_command c)
{
	send_event(EV_COMMAND, c);
}

/* Chooses a mayor and two councillors, and goes to the review screen. */
static void review(void)
{
	ui_sim_begin(&p, m, 80, 24, false);
	ui_sim_enter(&p);
	send_event(EV_OPTION, 1);
	command(CMD_NEXT);
	send_event(EV_OPTION, 0);
	send_event(EV_OPTION, 2);
	for (int i = 0; i < 4; i++)
		command(CMD_NEXT);
	assert_int_equal(p.s->at, AT_REVIEW);
}

static void lock(void)
{
	review();
	command(CMD_LOCK);
	assert_int_equal(p.s->at, AT_DECIDE);
}

/* --- final screens ---------------------------------------------------------------------------- */

/* A voter who abandons a second session is told that the first vote counts. */
static void an_earlier_vote_is_never_denied(void **state)
{
	static const enum session_command leaves[] = { CMD_STOP, CMD_LEAVE };

	for (int idle = 0; idle < 3; idle++) {
		char code[32];

		lock();
		command(CMD_CAST);
		assert_string_equal(screen->title, "You have voted");
		command(CMD_DONE);
		ui_sim_code(&p, code);
		ui_sim_step(&p, (struct session_event){ .kind = EV_LINE, .text = code,
		                                        .text_len = strlen(code) });
		assert_int_equal(p.s->at, AT_BALLOT);
		if (idle == 0) {
			command(CMD_LEAVE);
		} else {
			command(CMD_YES);
			ui_sim_step(&p, (struct session_event){ .kind = EV_LINE, .text = code,
			                                        .text_len = strlen(code) });
			assert_int_equal(p.s->at, AT_CONTEST);
			for (size_t i = 0; idle == 1 && i < 2; i++)
				command(leaves[i]);
			if (idle == 2)
				ui_sim_wait(&p, SESSION_IDLE_MS + SESSION_WARN_MS);
		}
		session_screen(p.s, screen);
		assert_string_equal(screen->title, "Your earlier vote counts");
		assert_int_equal(screen->sign, SIGN_VOTED);
		assert_int_equal(ui_sim_focus(&p).command, CMD_DONE);
	}
}

static void a_voter_who_has_not_voted_is_invited_to(void **state)
{
	review();
	p.s->set.colours = COLOURS_WHITE_ON_BLACK;
	command(CMD_STOP);
	command(CMD_LEAVE);
	assert_string_equal(screen->title, "You have not voted");
	assert_int_equal(screen->sign, SIGN_NOT_VOTED);
	/* One key starts again with the voter's settings, and asks for the code. */
	assert_int_equal(ui_sim_focus(&p).command, CMD_VOTE_NOW);
	send_event(EV_SELECT, 0);
	assert_int_equal(p.s->at, AT_CREDENTIAL);
	assert_int_equal(p.s->set.colours, COLOURS_WHITE_ON_BLACK);
	assert_true(mem_is_zero(p.s->value, sizeof(p.s->value)));
}

static void the_last_screen_stays_a_minute(void **state)
{
	lock();
	command(CMD_CAST);
	ui_sim_wait(&p, 59000);
	assert_int_equal(p.s->at, AT_END);
	ui_sim_wait(&p, 1000);
	assert_int_equal(p.s->at, AT_CREDENTIAL);
}

/* --- the locked ballot ------------------------------------------------------------------------ */

static void a_locked_ballot_can_be_changed(void **state)
{
	uint32_t before[LIMIT_BALLOT_CIPHERTEXTS];

	lock();
	memcpy(before, p.s->value, sizeof(before));
	command(CMD_CHANGE);
	assert_int_equal(p.voids, 1);
	assert_int_equal(p.s->at, AT_REVIEW);
	assert_memory_equal(before, p.s->value, sizeof(before));
	assert_string_equal(p.s->tracker, "");
	send_event(EV_EDIT, 0);
	send_event(EV_OPTION, 1);
	send_event(EV_OPTION, 2);
	command(CMD_REVIEW);
	command(CMD_LOCK);
	command(CMD_CAST);
	assert_int_equal(p.s->end, END_VOTED);
	assert_int_equal(p.locks, 2);
	assert_int_equal(p.casts, 1);
	assert_int_equal(p.voids, 1);
}

/* A voter who scanned the card at the start scans it again. */
static void scanning_the_card_resumes_a_locked_ballot(void **state)
{
	char code[32];

	lock();
	ui_sim_code(&p, code);                    /* each card's code differs */
	memcpy(code + strlen(code) - SESSION_PROOF_CHARS, p.s->proof, SESSION_PROOF_CHARS);
	ui_sim_wait(&p, SESSION_CALL_MS + SESSION_WARN_MS);
	assert_int_equal(p.s->over, OVER_CALL);
	command(CMD_MINE);
	ui_sim_wait(&p, UI_SIM_REST_MS);
	ui_sim_type(&p, code);                    /* as fast as a scanner */
	ui_sim_press(&p, 1, PRESS_ENTER, 0);
	ui_sim_wait(&p, UI_SIM_REST_MS);
	assert_int_equal(p.s->over, OVER_NONE);
	assert_int_equal(p.s->at, AT_DECIDE);
	/* Another card is refused, because its last letters differ. */
	ui_sim_wait(&p, SESSION_CALL_MS + SESSION_WARN_MS);
	command(CMD_MINE);
	code[strlen(code) - 1] = code[strlen(code) - 1] == '7' ? '8' : '7';
	ui_sim_step(&p, (struct session_event){ .kind = EV_LINE, .text = code,
	                                        .text_len = strlen(code) });
	assert_int_equal(p.s->over, OVER_PROOF);
	assert_int_equal(p.s->notice, NOTICE_PROOF_BAD);
}

/* A voter needs time to copy the ballot's number, or to hear it spelt. */
static void the_last_screen_stays_while_somebody_uses_it(void **state)
{
	lock();
	command(CMD_CAST);
	assert_int_equal(p.s->at, AT_END);
	for (int i = 0; i < 3; i++) {
		ui_sim_wait(&p, SESSION_END_MS - 1000);
		assert_int_equal(p.s->at, AT_END);
		command(CMD_SPELL);
	}
	command(CMD_VOICE);
	ui_sim_wait(&p, (uint64_t)2 * SESSION_END_MS);
	assert_int_equal(p.s->at, AT_END);
	ui_sim_wait(&p, SESSION_END_MS);
	assert_int_not_equal(p.s->at, AT_END);
}

/* An idle kiosk calls a poll worker. Resuming needs the end of the card's code (`proof`). */
static void only_its_voter_can_resume_a_locked_ballot(void **state)
{
	char proof[SESSION_PROOF_CHARS + 1];

	lock();
	memcpy(proof, p.s->proof, sizeof(proof));
	ui_sim_wait(&p, SESSION_CALL_MS + SESSION_WARN_MS);
	session_screen(p.s, screen);
	assert_string_equal(screen->title, "Please call a poll worker");
	assert_string_equal(screen->status, "This ballot will be cancelled in 3 minutes.");
	command(CMD_MINE);
	ui_sim_step(&p, (struct session_event){ .kind = EV_LINE, .text = "0000", .text_len = 4 });
	assert_int_equal(p.s->notice, NOTICE_PROOF_BAD);
	assert_int_equal(p.s->over, OVER_PROOF);
	ui_sim_step(&p, (struct session_event){ .kind = EV_LINE, .text = proof, .text_len = 4 });
	assert_int_equal(p.s->over, OVER_NONE);
	ui_sim_wait(&p, SESSION_CALL_MS - 1000);
	assert_int_equal(p.s->over, OVER_NONE);   /* there is time to read, and to press a key */
	command(CMD_CAST);
	assert_int_equal(p.s->end, END_VOTED);
}

/* --- ballot audits ---------------------------------------------------------------------------- */

static bool shows(const char *text)
{
	char row[GRID_ROW_BYTES];

	for (uint16_t r = 0; r < p.h->grid.rows; r++) {
		(void)grid_row_text(&p.h->grid, r, row);
		if (strstr(row, text) != NULL)
			return true;
	}
	return false;
}

/* Except for the last page, which has instructions. */
static void each_page_of_an_audit_names_its_contest(void **state)
{
	static const char *const title[] = { "Mayor", "Council", "Parks budget", "Shall the library",
	                                     "School board" };
	unsigned int pages = 0;

	review();
	send_event(EV_EDIT, 4);
	for (uint32_t i = 0; i < 4; i++)
		send_event(EV_OPTION, 3 + 7 * i);
	command(CMD_REVIEW);
	command(CMD_LOCK);
	command(CMD_TEST);
	command(CMD_OPEN);
	assert_int_equal(p.s->at, AT_OPENED);
	p.s->opened[1] = 1;      /* Ada, whom nobody chose */
	command(CMD_ALL);
	controller_resize(p.h, p.s, 40, 12);
	while (p.h->at.is_reading && pages < 20) {
		bool names = shows("Keep your slip");

		for (size_t i = 0; i < sizeof(title) / sizeof(title[0]); i++)
			names = names || shows(title[i]);
		assert_true(names);
		pages++;
		ui_sim_press(&p, UI_SIM_REST_MS, PRESS_RIGHT, 0);
	}
	assert_true(pages > 2 && pages < 20);
}

/* --- help and settings ----------------------------------------------------------------------- */

static void help_leads_back_to_the_same_place(void **state)
{
	uint32_t before[LIMIT_BALLOT_CIPHERTEXTS];
	struct menu_item focus;

	review();
	send_event(EV_EDIT, 1);
	send_event(EV_FOCUS, 3);
	focus = ui_sim_focus(&p);
	memcpy(before, p.s->value, sizeof(before));
	command(CMD_HELP);
	for (uint32_t i = 0; i < 12; i++) {
		send_event(EV_FOCUS, i);
		if (ui_sim_focus(&p).command != CMD_STOP && ui_sim_focus(&p).command != CMD_CALL &&
		    ui_sim_focus(&p).command != CMD_CLOSE)
			send_event(EV_SELECT, 0);
	}
	assert_int_equal(p.s->over, OVER_HELP);
	command(CMD_CLOSE);
	assert_int_equal(p.s->over, OVER_NONE);
	assert_int_equal(ui_sim_focus(&p).kind, focus.kind);
	assert_int_equal(ui_sim_focus(&p).slot, focus.slot);
	assert_memory_equal(before, p.s->value, sizeof(before));
}

/* kiosk.md, K17. */
static void waiting_screens_give_their_reason(void **state)
{
	static const enum session_at waits[] = { AT_LOOKUP, AT_OLD_CHECK, AT_LOCKING, AT_CASTING,
	                                         AT_TESTING };

	ui_sim_begin(&p, m, 80, 24, false);
	for (size_t i = 0; i < sizeof(waits) / sizeof(waits[0]); i++) {
		p.s->at = waits[i];
		assert_true(session_is_waiting(p.s));
		session_screen(p.s, screen);
		assert_non_null(strstr(screen->title, " is being "));
		assert_string_equal(screen->ask, "Please wait.");
	}
}

/* --- at a meeting ---------------------------------------------------------------------------- */

static void assert_fits_a_meeting(const char *text)
{
	static const char *const untrue[] = { "oll worker", "slip", "poster", "election office",
	                                      "Nobody can see how" };

	for (size_t i = 0; text != NULL && i < sizeof(untrue) / sizeof(untrue[0]); i++)
		if (strstr(text, untrue[i]) != NULL)
			fail_msg("a meeting's kiosk says: %s", text);
}

static void check_meeting_screen(void)
{
	session_screen(p.s, screen);
	assert_fits_a_meeting(screen->title);
	assert_fits_a_meeting(screen->ask);
	assert_fits_a_meeting(screen->ask_brief);
	assert_fits_a_meeting(screen->status);
	for (uint16_t i = 0; i < screen->lines_len; i++)
		assert_fits_a_meeting(screen->line[i].text);
	for (uint16_t i = 0; i < screen->items_len; i++)
		assert_fits_a_meeting(screen->item[i].text);
}

/* Screens that need a printer, a card's fingerprint or a second ballot do not occur there. */
static void a_meeting_has_no_poll_worker_and_promises_no_secrecy(void **state)
{
	/* OVER_STILL: the inactivity warning */
	static const enum session_over overs[] = { OVER_STILL, OVER_CALL, OVER_CALLED, OVER_HELP };
	static const enum session_notice notices[] = { NOTICE_UNKNOWN, NOTICE_OVER };

	lock();
	p.s->c.is_meeting = p.s->c.prints_nothing = true;
	for (size_t i = 0; i < sizeof(overs) / sizeof(overs[0]); i++) {
		p.s->over = overs[i];
		check_meeting_screen();
	}
	p.s->over = OVER_NONE;
	for (size_t i = 0; i < sizeof(notices) / sizeof(notices[0]); i++) {
		p.s->notice = notices[i];
		check_meeting_screen();
	}
	command(CMD_CAST);
	for (p.s->end = END_VOTED; p.s->end < END_COUNT; p.s->end++)
		if (p.s->end != END_NOT_MINE)
			check_meeting_screen();
	p.s->at = AT_OUT;   /* AT_OUT: out of service */
	for (p.s->service = 0; p.s->service < SERVICE_COUNT; p.s->service++)
		if (p.s->service != SERVICE_NO_PAPER && p.s->service != SERVICE_NO_PRINTER)
			check_meeting_screen();
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_manifest("last");
	screen = mem_secret_alloc(sizeof(*screen));
	return m != NULL && screen != NULL && ui_sim_make(&p) ? 0 : -1;
}

static int teardown(void **state)
{
	ui_sim_free(&p);
	mem_secret_free(screen);
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_earlier_vote_is_never_denied),
		cmocka_unit_test(a_voter_who_has_not_voted_is_invited_to),
		cmocka_unit_test(scanning_the_card_resumes_a_locked_ballot),
		cmocka_unit_test(the_last_screen_stays_a_minute),
		cmocka_unit_test(a_locked_ballot_can_be_changed),
		cmocka_unit_test(only_its_voter_can_resume_a_locked_ballot),
		cmocka_unit_test(the_last_screen_stays_while_somebody_uses_it),
		cmocka_unit_test(each_page_of_an_audit_names_its_contest),
		cmocka_unit_test(waiting_screens_give_their_reason),
		cmocka_unit_test(help_leads_back_to_the_same_place),
		cmocka_unit_test(a_meeting_has_no_poll_worker_and_promises_no_secrecy),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
