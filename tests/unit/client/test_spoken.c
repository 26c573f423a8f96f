/*
 * test_spoken.c: the audio prompts of every screen, and a simulated blind voter who relies only on
 * the prompts and the keys that they name (kiosk.md: K4).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/voice/spoken.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct manifest *m;
static struct session *s, *before;
static struct screen *screen;
static uint64_t now;
static char said[1 << 16];       /* since the last event, one sentence per line */

/* --- capturing speech ------------------------------------------------------------------------- */

static void on_sentence(void *ctx, const char *language, const char *text)
{
	size_t len = strlen(said);

	(void)ctx;
	assert_non_null(language);
	assert_true(text[0] != '\0');
	assert_null(strpbrk(text, "\n\t"));
	assert_int_not_equal(strncmp(text, "! ", 2), 0);
	assert_true(len + strlen(text) + 2 < sizeof(said));
	(void)snprintf(said + len, sizeof(said) - len, "%s\n", text);
}

static const struct spoken_sink sink = { .emit = on_sentence };
static enum spoken_input input;

static unsigned int step(struct session_event ev)
{
	unsigned int effects;

	ev.now_ms = ++now;
	effects = session_step(s, &ev);
	said[0] = '\0';
	spoken_say(&sink, input, s, before, screen);
	*before = *s;
	return effects;
}

static unsigned int send_event(enum session_event_kind kind, uint32_t number)
{
	return step((struct session_event){ .kind = kind, .number = number });
}

static unsigned int command(enum session_command c)
{
	return send_event(EV_COMMAND, c);
}

static void assert_said(const char *text)
{
	if (strstr(said, text) == NULL)
		fail_msg("not \"%s\" but:\n%s", text, said);
}

/* --- navigation ------------------------------------------------------------------------------- */

static void begin(bool has_start)
{
	const struct session_config c = {
		.manifest = m, .kiosk = 3, .idle_ms = SESSION_IDLE_MS, .warn_ms = SESSION_WARN_MS,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = SESSION_END_MS, .has_start = has_start,
		.first = { .speaks = true, .speed = 3, .volume = 3 }, .can = { .voice = true },
	};

	now += 1000;
	session_init(s, &c);
	s->now_ms = now;
	*before = *s;
	(void)send_event(EV_SERVICE, SERVICE_READY);
}

static void found(uint16_t style, const uint8_t *live)
{
	const struct session_found f = { .style = style, .fingerprint = 12345, .live_tracker = live };
	struct credential_code code;
	char text[CREDENTIAL_CODE_TEXT];

	credential_code_generate(&code);
	credential_code_format(text, &code);
	assert_int_equal(step((struct session_event){ .kind = EV_LINE, .text = text,
	                                              .text_len = strlen(text) }), EFFECT_LOOKUP);
	(void)step((struct session_event){ .kind = EV_FOUND, .found = &f });
}

static void lock_it(void)
{
	uint8_t tracker[32] = { 1, 2, 3 };

	assert_int_equal(s->at, AT_LOCKING);
	(void)step((struct session_event){ .kind = EV_LOCKED, .tracker = tracker });
}

/* --- everything is spoken -------------------------------------------------------------------- */

/* Speaks the screen afresh, and asserts that it names a key if one can be pressed. */
static void assert_speaks(const char *what, int which)
{
	struct menu menu;

	session_menu(s, &menu);
	s->focus = s->over_focus = 0;
	said[0] = '\0';
	spoken_say(&sink, input, s, NULL, screen);
	if (said[0] == '\0')
		fail_msg("%s %d says nothing", what, which);
	if (menu.len > 0 && strstr(said, "ress ") == NULL && !session_is_typing(s))
		fail_msg("%s %d names no key:\n%s", what, which, said);
	assert_null(strstr(said, "%"));
}

/* Prepares a session that can show any screen: in the long last contest, after an audit. */
static void prepare_any_screen(void)
{
	begin(true);
	(void)command(CMD_START);
	found(0, NULL);
	(void)command(CMD_YES);
	s->place = 4;
	s->letter = 'B';
	(void)snprintf(s->typed, sizeof(s->typed), "KU");
	s->typed_len = 2;
	s->notice_number = 2;
}

static void every_screen_message_and_ending_is_spoken(void **state)
{
	for (int at = 0; at < AT_COUNT; at++) {
		prepare_any_screen();
		s->at = (enum session_at)at;
		assert_speaks("screen", at);
	}
	for (int over = OVER_NONE + 1; over < OVER_STAFF; over++) {   /* over: the overlay */
		prepare_any_screen();
		s->over = (enum session_over)over;
		assert_speaks("question", over);
	}
	for (int end = 0; end < END_COUNT; end++)
		for (int before_it = 0; before_it <= 1; before_it++) {
			prepare_any_screen();
			s->at = AT_END;
			s->end = (enum session_end)end;
			s->has_voted_before = before_it == 1;
			assert_speaks("ending", end);
		}
	for (int service = 0; service < SERVICE_COUNT; service++) {
		prepare_any_screen();
		s->at = AT_OUT;   /* AT_OUT: out of service */
		s->service = (enum session_service)service;
		assert_speaks("service", service);
	}
	for (int notice = NOTICE_NONE + 1; notice < NOTICE_COUNT; notice++) {
		prepare_any_screen();
		*before = *s;
		s->touched_ms++;
		s->notice = (enum session_notice)notice;
		said[0] = '\0';
		spoken_say(&sink, input, s, before, screen);
		if (said[0] == '\0')
			fail_msg("message %d is silent", notice);
	}
}

/* --- the poll workers' screen ----------------------------------------------------------------- */

static void staff_menu(void *ctx, struct menu *out)
{
	(void)ctx;
	out->len = 1;
	out->item[0] = (struct menu_item){ .kind = MENU_COMMAND, .command = CMD_STAFF_ACT };
}

static void staff_screen(void *ctx, struct screen *out)
{
	(void)ctx;
	out->title = "Machine 3: look at the paper";
	out->items_len = 1;
	out->item[0] = (struct screen_item){ .kind = MENU_COMMAND, .command = CMD_STAFF_ACT,
	                                     .text = "Pause voting" };
}

static void the_staff_screen_is_spoken(void **state)
{
	const struct session_staff staff = { .menu = staff_menu, .screen = staff_screen };

	prepare_any_screen();
	s->c.staff = &staff;
	s->over = OVER_STAFF;
	assert_speaks("staff screen", 0);
	assert_string_equal(said, "Machine 3: look at the paper\nPause voting\n"
	                    "To choose this, press Enter.\n");
}

/* --- sentences ------------------------------------------------------------------------------- */

static void a_choice_is_announced_before_the_remaining_count(void **state)
{
	begin(false);
	assert_said("Type the code from your voting card");
	found(0, NULL);
	assert_string_equal(said, "Is this your ballot?\nDistrict North, 5 questions.\n"
	                    "If yes, press Enter.\nIf no, press the up arrow.\n");
	(void)command(CMD_YES);
	(void)command(CMD_NEXT);
	assert_string_equal(said, "Question 2 of 5\nCouncil\nChoose 2 to 3.\nThere are 5 names.\n"
	                    "For the first name, press the down arrow.\n"
	                    "For the next question, press the right arrow.\n");
	(void)send_event(EV_FOCUS_NEXT, 0);
	assert_string_equal(said, "Emmy Noether. 1 of 5. Not chosen.\nTo choose, press Enter.\n");
	(void)send_event(EV_FOCUS_NEXT, 0);
	assert_said(". 2 of 5. Not chosen.\n");
	assert_null(strstr(said, "To choose"));
	(void)command(CMD_REPEAT);
	assert_said(". 2 of 5. Not chosen.\nTo choose, press Enter.\n");
	(void)send_event(EV_FOCUS_BEFORE, 0);
	(void)send_event(EV_SELECT, 0);
	assert_string_equal(said, "Chosen: Emmy Noether.\nYou can choose 2 more.\n");
	(void)send_event(EV_FOCUS_BEFORE, 0); /* a second press in a row would keep the choice */
	(void)send_event(EV_FOCUS_NEXT, 0);
	(void)send_event(EV_SELECT, 0);
	assert_string_equal(said, "Removed: Emmy Noether.\nYou can choose 3 more.\n");
	/* Nothing is said twice. */
	(void)send_event(EV_TICK, 0);
	assert_string_equal(said, "");
	(void)command(CMD_REPEAT);
	assert_said("Question 2 of 5\nCouncil\n");
}

/* The last name of a long contest, and then a contest that has fewer. */
static void the_last_choice_does_not_carry_into_the_next_contest(void **state)
{
	begin(false);
	found(0, NULL);
	(void)command(CMD_YES);
	(void)command(CMD_NEXT);
	(void)send_event(EV_OPTION, 4);
	assert_int_equal(s->deed_option, 4);   /* the option last acted on */
	while (votes_contest(s, s->place)->options_len > 4)
		(void)command(CMD_NEXT);
	assert_int_equal(s->at, AT_CONTEST);
	(void)send_event(EV_FOCUS_BEFORE, 0);
	assert_string_equal(said, "Help and settings\nTo choose this, press Enter.\n");
}

/* Each paragraph is a sentence of its own, and none is lost. */
static void a_text_of_several_lines_is_spoken_to_its_end(void **state)
{
	prepare_any_screen();
	s->at = AT_END;
	s->end = END_RECORDED;
	assert_speaks("ending", END_RECORDED);
	assert_said("keeps sending it.\nKeep your paper slip. After the count, look up "
	            "this number on the election officer's result page.\n");
}

static void points_are_counted_aloud(void **state)
{
	begin(false);
	found(0, NULL);
	(void)command(CMD_YES);
	(void)command(CMD_NEXT);
	(void)command(CMD_NEXT);
	(void)send_event(EV_FOCUS_NEXT, 0);
	assert_string_equal(said, "Oak park, no points.\nTo give 1 point, press Enter.\n");
	(void)send_event(EV_SELECT, 0);
	assert_string_equal(said, "Oak park, 1 point.\n9 are left.\n");
	(void)send_event(EV_FOCUS_NEXT, 0);
	assert_string_equal(said, "Oak park, 1 point.\nTo take 1 point back, press Enter.\n");
	(void)send_event(EV_SELECT, 0);
	assert_said("Oak park, no points.\n10 are left.\n");
}

static void letters_are_spelt(void **state)
{
	begin(false);
	(void)send_event(EV_TYPE, 'k');
	assert_string_equal(said, "K, as in kilo\n");
	(void)send_event(EV_TYPE, '7');
	assert_string_equal(said, "7\n");
	(void)send_event(EV_ERASE, 0);
	assert_string_equal(said, "Deleted: 7.\n");
	(void)send_event(EV_TYPE, 'U');
	(void)command(CMD_SUBMIT);
	assert_said("Codes never contain a U.");
	(void)command(CMD_SPELL);
	assert_string_equal(said, "K, as in kilo.\nU, as in uniform.\n");
}

/* The wrong letter is read out, and can be corrected with one key. */
static void a_wrong_letter_can_be_corrected_with_audio(void **state)
{
	begin(false);
	(void)send_event(EV_TYPE, 'K');
	(void)send_event(EV_TYPE, 'U');
	(void)send_event(EV_TYPE, '7');
	(void)command(CMD_SUBMIT);
	assert_string_equal(said, "Check letter 2. Codes never contain a U. Is it a V?\nYou typed:\n"
	                    "U, as in uniform\nType the right letter now.\n");
	(void)send_event(EV_TYPE, 'V');
	assert_string_equal(said, "V, as in victor\n");
	assert_string_equal(s->typed, "KV7");
	(void)send_event(EV_CARET, 0);
	assert_string_equal(said, "K, as in kilo\n");
	(void)send_event(EV_CARET, 3);
	assert_string_equal(said, "Letter 4 of 24.\n");
	(void)command(CMD_SUBMIT);
	assert_string_equal(said, "21 letters are missing. You typed 3 of 24.\n"
	                    "To hear each letter, press the left arrow.\n");
	/* The first key of the on-screen keyboard. */
	(void)send_event(EV_FOCUS_NEXT, 0);
	assert_string_equal(said, "0\nTo choose, press Enter.\n");
}

/* Help is opened over a partial code, and over a complete one. */
static void returning_to_a_code_announces_its_progress(void **state)
{
	begin(false);
	(void)send_event(EV_TYPE, 'K');
	(void)command(CMD_HELP);
	(void)command(CMD_CLOSE);
	assert_string_equal(said, "Type the code from your voting card\n"
	                    "It has 24 letters and numbers.\nLetter 2 of 24.\n");
	while (s->typed_len < 24)
		(void)send_event(EV_TYPE, 'K');
	(void)command(CMD_HELP);
	(void)command(CMD_CLOSE);
	assert_said("To check the code, press Enter.\n");
}

/* After help closes, the focus is on a button outside the list of options. */
static void from_every_button_of_a_contest_the_names_are_found(void **state)
{
	begin(false);
	found(0, NULL);
	(void)command(CMD_YES);
	(void)send_event(EV_FOCUS_BEFORE, 0);
	assert_string_equal(said, "Help and settings\nTo choose this, press Enter.\n");
	(void)command(CMD_REPEAT);
	assert_said("To choose this, press Enter.\nThere are 3 names.\n"
	            "For the first name, press the down arrow 2 times.\n"
	            "For the next question, press the right arrow.\n");
	(void)send_event(EV_FOCUS_NEXT, 0);
	assert_said("Mayor\n");
	assert_said("For the first name, press the down arrow.\n");
}

/* The earlier ballot's number would delay the question. */
static void an_earlier_vote_is_announced_without_its_number(void **state)
{
	static const uint8_t live[32] = { 1 };

	m->revote = REVOTE_LAST;
	begin(false);
	found(1, live);
	m->revote = REVOTE_NEVER;
	assert_string_equal(said, "Is this your ballot?\n"
	                          "District South, 1 question.\n"
	                          "You have already voted. A new ballot will replace that vote. You "
	                          "need your earlier slip.\n"
	                          "If yes, press Enter.\n"
	                          "If no, press the up arrow.\n"
	                          "To keep your earlier vote, press the up arrow 2 times.\n");
}

/* The voter returns from the review screen to change a contest. */
static void a_contest_that_is_changed_says_where_its_names_are(void **state)
{
	begin(false);
	found(0, NULL);
	(void)command(CMD_YES);
	(void)send_event(EV_OPTION, 0);
	while (s->at == AT_CONTEST)
		(void)command(CMD_NEXT);
	(void)send_event(EV_EDIT, 0);
	assert_string_equal(said, "Question 1 of 5\nMayor\nChoose 1.\nYou chose Ada Lovelace.\n"
	                    "To go back to the review, press Enter.\n"
	                    "To change it, press the up arrow.\n");
	(void)send_event(EV_OPTION, 0);
	(void)send_event(EV_FOCUS, 3);
	(void)send_event(EV_SELECT, 0);
	assert_said("You are leaving this question blank.\n");
	(void)send_event(EV_FOCUS, 0);
	(void)command(CMD_SPELL);
	assert_said("A, as in alfa.\nD, as in delta.\nA, as in alfa.\nBlank.\nL, as in lima.\n");
}

/* Also checks that the named keys work. */
static void help_names_a_key_for_everything(void **state)
{
	begin(true);
	(void)command(CMD_HELP);
	assert_said("To pause the voice, press P, as in papa.\n");
	assert_said("For a slower voice, press the comma key.\n");
	assert_said("To go back, press Enter.\n");
	assert_said("To call a poll worker, press the down arrow.\n");
	assert_null(strstr(said, "language"));   /* this election has only one */
	(void)command(CMD_SLOWER);
	assert_string_equal(said, "Speed 3 of 7.\n");
	(void)command(CMD_LOUDER);
	assert_string_equal(said, "Volume 5 of 7.\n");
	(void)command(CMD_HIDE);
	assert_string_equal(said, "The screen is off.\n");
	(void)command(CMD_CLOSE);
	assert_said("To start, press Enter.\n");
	assert_said("For help, or a slower voice, press F1.\n");
}

static void an_idle_voter_is_warned_twice(void **state)
{
	begin(false);
	found(0, NULL);
	now += SESSION_IDLE_MS;
	(void)send_event(EV_TICK, 0);
	assert_string_equal(said, "Are you still there?\nPress any key.\n");
	(void)send_event(EV_TICK, 0);
	assert_string_equal(said, "");
	now += SESSION_WARN_MS - 25000;
	(void)send_event(EV_TICK, 0);
	assert_string_equal(said, "Your choices will be deleted in 25 seconds.\nPress any key.\n");
}

/* --- a blind voter ---------------------------------------------------------------------------- */

/* Moves the focus, skipping the page buttons, which a single page does not have. */
static void press_arrow(bool forward)
{
	struct menu menu;
	uint16_t item;

	session_menu(s, &menu);
	item = session_focus(s);
	do
		item = (uint16_t)((item + (forward ? 1 : menu.len - 1)) % menu.len);
	while (menu.item[item].place == PLACE_PAGES);
	(void)send_event(EV_FOCUS, item);
}

static void press(const char *key)
{
	unsigned long times = 1;
	const char *count = strpbrk(key, "0123456789\n");

	if (count != NULL && *count != '\n')
		times = strtoul(count, NULL, 10);
	for (; times > 0; times--) {
		if (strncmp(key, "press the down arrow", 20) == 0 ||
		    strncmp(key, "press the move switch", 21) == 0 || strncmp(key, "wait", 4) == 0)
			press_arrow(true);
		else if (strncmp(key, "press the up arrow", 18) == 0)
			press_arrow(false);
		else if (strncmp(key, "press the right arrow", 21) == 0)
			(void)command(CMD_NEXT);
		else if (strncmp(key, "press Enter", 11) == 0 ||
		         strncmp(key, "press the select switch", 23) == 0 ||
		         strncmp(key, "press your switch", 17) == 0)
			(void)send_event(EV_SELECT, 0);
		else
			fail_msg("unknown key: %s", key);
	}
}

static const char UNTIL[] = "press the move switch until you hear it",
                  WAIT[] = "wait until you hear it";

/* Presses the key that the prompt named for this purpose. */
static void press_named_key(const char *purpose)
{
	char text[256];
	const char *found;

	(void)snprintf(text, sizeof(text), "%s, ", purpose);
	found = strstr(said, text);
	if (found == NULL)
		fail_msg("no key for \"%s\" in:\n%s", purpose, said);
	else if (strncmp(found + strlen(text), UNTIL, sizeof(UNTIL) - 1) != 0 &&
	         strncmp(found + strlen(text), WAIT, sizeof(WAIT) - 1) != 0)
		press(found + strlen(text));
	else
		for (int i = 0; i == 0 || strstr(said, text) == NULL; i++) {
			assert_true(i < 50);
			press_arrow(true);
		}
}

/* With switches, moves to the button and then selects it. */
static void leave_contest(const char *purpose)
{
	uint16_t place = s->place;

	press_named_key(purpose);
	if (s->at == AT_CONTEST && s->place == place)
		press_named_key(purpose);
}

/* Moves down the list until the name is spoken, and selects it. */
static void choose(const char *name)
{
	for (int i = 0; strncmp(said, name, strlen(name)) != 0; i++) {
		assert_true(i < 40);
		press_arrow(true);
	}
	(void)send_event(EV_SELECT, 0);
}

static void vote_by_audio(void)
{
	begin(true);
	press_named_key("To start");
	found(0, NULL);
	press_named_key("If yes");
	press_named_key("For the first name");
	assert_said("To choose, press ");
	choose("Grace Hopper");
	assert_said("Chosen: Grace Hopper.");
	(void)command(CMD_REPEAT);
	assert_said("For the next question, ");
	leave_contest("For the next question");
	press_named_key("For the first name");
	choose("Kurt");
	choose("Sofia");
	assert_said("You can choose 1 more.");
	(void)command(CMD_REPEAT);
	assert_said("Sofia Kovalevskaya. 3 of 5. Chosen.");
	(void)command(CMD_NEXT);
	press_named_key("For the first one");
	choose("Elm park");
	(void)command(CMD_NEXT);
	press_named_key("For the answers");
	choose("No");
	leave_contest("For the next question");
	leave_contest("To check your ballot");
	assert_said("Mayor:\nGrace Hopper\nCouncil:\nKurt G\xc3\xb6" "del, Sofia Kovalevskaya");
	press_named_key("To lock your ballot");
	lock_it();
	assert_said("Your ballot is locked\nYou have not voted yet.\nTo cast your ballot, press ");
	press_named_key("To cast your ballot");
	assert_int_equal(s->at, AT_CASTING);
	assert_int_equal(votes_of(s, 0, 2), 1);
	assert_int_equal(votes_of(s, 1, 1), 1);
	assert_int_equal(votes_of(s, 1, 2), 1);
	assert_int_equal(votes_of(s, 2, 1), 1);
	assert_int_equal(votes_of(s, 3, 1), 1);
	(void)send_event(EV_CAST, 0);
	assert_said("You have voted");
}

static void a_blind_voter_votes_with_the_keyboard(void **state)
{
	input = INPUT_KEYS;
	vote_by_audio();
}

static void a_blind_voter_votes_with_two_switches(void **state)
{
	input = INPUT_SWITCHES;
	vote_by_audio();
	input = INPUT_KEYS;
}

static void a_blind_voter_votes_with_one_switch(void **state)
{
	input = INPUT_ONE_SWITCH;
	vote_by_audio();
	input = INPUT_KEYS;
}

static void a_repeated_review_starts_at_the_focus(void **state)
{
	begin(false);
	found(1, NULL);
	(void)command(CMD_YES);
	(void)send_event(EV_OPTION, 0);
	(void)command(CMD_NEXT);
	assert_said("To lock your ballot, press Enter.\nTo change it, press the up arrow.\n");
	(void)send_event(EV_FOCUS, 0);
	assert_string_equal(said, "Mayor:\nAda Lovelace\nTo change it, press Enter.\n");
	(void)command(CMD_REPEAT);
	assert_said("To change it, press Enter.\nTo lock your ballot, press the down arrow.\n");
}

static void after_the_lock_one_key_casts(void **state)
{
	begin(false);
	found(1, NULL);
	(void)command(CMD_YES);
	(void)send_event(EV_OPTION, 0);
	(void)command(CMD_NEXT);
	(void)command(CMD_LOCK);
	lock_it();
	assert_string_equal(said, "Your ballot is locked\nYou have not voted yet.\n"
	                    "To cast your ballot, press Enter.\n"
	                    "To change your ballot, press the up arrow.\n"
	                    "To test this machine, press the up arrow 2 times.\n"
	                    "Leave your slip in the printer for now.\n"
	                    "To hear the number of your ballot, press S, as in sierra.\n");
}

static void a_blind_voter_is_asked_about_the_ballot_paper(void **state)
{
	m->hall.has_paper_record = true;
	begin(false);
	found(1, NULL);
	(void)command(CMD_YES);
	(void)send_event(EV_OPTION, 0);
	(void)command(CMD_NEXT);
	(void)command(CMD_LOCK);
	m->hall.has_paper_record = false;
	lock_it();
	assert_said("a helper of your choice can read it");
	assert_said("Is your ballot paper right?\nIf yes, press Enter to cast your ballot.\n");
	assert_said("If no, press the down arrow 2 times.");
	assert_said("Leave your slip in the printer for now.\nTo hear the number of your ballot");
	assert_int_equal(command(CMD_NO), EFFECT_CALL);
	assert_said("do not show it");
	assert_said("To vote again here, press Enter.");
	assert_int_equal(send_event(EV_SELECT, 0), EFFECT_VOID);
	assert_said("Tear up the ballot paper: it does not count. Keep the VOID slip.");
	m->hall.has_paper_record = true;
	(void)command(CMD_LOCK);
	m->hall.has_paper_record = false;
	lock_it();
	assert_int_equal(send_event(EV_SELECT, 0), EFFECT_CAST);
	(void)send_event(EV_CAST, 0);
	assert_said("take it to the ballot box");
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_manifest("never");
	s = mem_secret_alloc(sizeof(*s));
	before = mem_secret_alloc(sizeof(*before));
	screen = mem_secret_alloc(sizeof(*screen));
	return s == NULL || before == NULL || screen == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	mem_secret_free(s);
	mem_secret_free(before);
	mem_secret_free(screen);
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_screen_message_and_ending_is_spoken),
		cmocka_unit_test(the_staff_screen_is_spoken),
		cmocka_unit_test(a_choice_is_announced_before_the_remaining_count),
		cmocka_unit_test(the_last_choice_does_not_carry_into_the_next_contest),
		cmocka_unit_test(a_text_of_several_lines_is_spoken_to_its_end),
		cmocka_unit_test(points_are_counted_aloud),
		cmocka_unit_test(letters_are_spelt),
		cmocka_unit_test(a_wrong_letter_can_be_corrected_with_audio),
		cmocka_unit_test(returning_to_a_code_announces_its_progress),
		cmocka_unit_test(from_every_button_of_a_contest_the_names_are_found),
		cmocka_unit_test(an_earlier_vote_is_announced_without_its_number),
		cmocka_unit_test(a_contest_that_is_changed_says_where_its_names_are),
		cmocka_unit_test(help_names_a_key_for_everything),
		cmocka_unit_test(an_idle_voter_is_warned_twice),
		cmocka_unit_test(a_blind_voter_votes_with_the_keyboard),
		cmocka_unit_test(a_blind_voter_votes_with_two_switches),
		cmocka_unit_test(a_blind_voter_votes_with_one_switch),
		cmocka_unit_test(a_repeated_review_starts_at_the_focus),
		cmocka_unit_test(after_the_lock_one_key_casts),
		cmocka_unit_test(a_blind_voter_is_asked_about_the_ballot_paper),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
