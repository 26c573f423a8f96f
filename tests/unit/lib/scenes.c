/*
 * scenes.c: each scene drives a kiosk session to one screen, usually by extending another scene.
 */
#include "tests/unit/lib/scenes.h"

#include "common/ledger/amend.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/test.h"

#include <string.h>

static struct manifest *m;
static struct session *s;
static uint64_t now = 1000;

static void step(struct session_event ev)
{
	ev.now_ms = now;
	(void)session_step(s, &ev);
}

void scenes_send(enum session_event_kind kind, uint32_t number)
{
	step((struct session_event){ .kind = kind, .number = number });
}

static void command(enum session_command c)
{
	scenes_send(EV_COMMAND, c);
}

static void answer(const uint32_t *values, size_t len)
{
	step((struct session_event){ .kind = EV_ANSWER, .values = values, .values_len = len });
}

bool scenes_print_nothing;

static bool has_start;
/* The election's web address, shown where voters photograph the screen instead of getting a
 * slip. */
static const char *page;
/* Treats the election as a Belenios one. The screens do not depend on its real group. */
static bool is_belenios;
static bool has_paper_record;

static void at_code(void)
{
	const struct session_config c = {
		.manifest = m, .kiosk = 3, .idle_ms = SESSION_IDLE_MS, .warn_ms = SESSION_WARN_MS,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = SESSION_END_MS, .has_start = has_start,
		.prints_nothing = scenes_print_nothing || page != NULL, .page = page,
		.can = { .sizes = true, .colours = true, .voice = true, .order = true,
		         .confirms_test = true },
		.first = { .size = SIZE_MIDDLE, .speed = 3, .volume = 3 },
	};

	m->suite = is_belenios ? group_belenios2048() : group_ristretto255();
	m->belenios.administrator = is_belenios ? "A" : NULL;
	is_belenios = false;
	m->hall.has_paper_record = has_paper_record;
	has_paper_record = false;
	session_init(s, &c);
	s->now_ms = now;
	scenes_send(EV_SERVICE, SERVICE_READY);
}

static void type(const char *text)
{
	for (; *text != '\0'; text++)
		scenes_send(EV_TYPE, (unsigned char)*text);
}

static void typed_code(void)
{
	at_code();
	type("abcd efgh j");
}

static void mistyped_code(void)
{
	at_code();
	type("K7M2-9QXR-4UTN-H3WD-8PZ5-C6JE");
	scenes_send(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_CODE_STRANGE);   /* no code contains a U */
}

static void short_code(void)
{
	typed_code();
	scenes_send(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_CODE_SHORT);
}

static void start(void)
{
	has_start = true;
	at_code();
	has_start = false;
	assert_int_equal(s->at, AT_START);
}

static void help(void)
{
	start();
	command(CMD_HELP);
	assert_int_equal(s->over, OVER_HELP);   /* over: the overlay */
}

/* As if the code had been looked up. */
static void found(bool has_live)
{
	static const uint8_t live[32] = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 };
	const struct session_found f = { .style = 0, .fingerprint = 12345,
	                                 .live_tracker = has_live ? live : NULL };

	at_code();
	s->at = AT_LOOKUP;
	step((struct session_event){ .kind = EV_FOUND, .found = &f });
	assert_int_equal(s->at, AT_BALLOT);
}

static void ballot(void)
{
	found(false);
}

static void ballot_again(void)
{
	found(true);
}

static void mayor(void)
{
	found(false);
	command(CMD_YES);
	assert_int_equal(s->at, AT_CONTEST);
}

static void mayor_chosen(void)
{
	mayor();
	scenes_send(EV_FOCUS, 2);
	scenes_send(EV_SELECT, 0);
}

static void mayor_full(void)
{
	mayor_chosen();
	scenes_send(EV_FOCUS, 0);
	scenes_send(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_FULL);
}

static void council(void)
{
	mayor_chosen();
	command(CMD_NEXT);
	scenes_send(EV_FOCUS, 1);
	scenes_send(EV_SELECT, 0);
}

static void parks(void)
{
	const uint32_t points[] = { 5, 0, 2 };

	mayor_chosen();
	command(CMD_NEXT);
	command(CMD_NEXT);
	answer(points, 3);
	scenes_send(EV_FOCUS, 1);
}

static void school(void)
{
	parks();
	command(CMD_NEXT);
	command(CMD_NEXT);
	assert_int_equal(s->place, PRECINCT_LONG);
}

/* A correction of the contest and of a name, and a withdrawal. */
static void mayor_notices(void)
{
	static const struct election_notice notices[] = {
		{ NOTICE_CORRECTION, PRECINCT_MAYOR, AMEND_WHOLE, "The term is five years, not four.",
		  NULL },
		{ NOTICE_CORRECTION, PRECINCT_MAYOR, 0, "Her list is the Engine Party.", NULL },
		{ NOTICE_WITHDRAWAL, PRECINCT_MAYOR, 1, "Mr Turing no longer stands.", NULL },
		{ NOTICE_CALLED_OFF, PRECINCT_PARKS, AMEND_WHOLE, "The budget was not voted.", NULL },
	};

	mayor();
	s->notices = notices;
	s->notices_len = sizeof(notices) / sizeof(notices[0]);
}

static void parks_called_off(void)
{
	mayor_notices();
	command(CMD_NEXT);
	command(CMD_NEXT);
	assert_int_equal(s->place, PRECINCT_PARKS);
}

static void school_later_page(void)
{
	school();
	scenes_send(EV_FOCUS, 1);
	scenes_send(EV_SELECT, 0);
	scenes_send(EV_FOCUS, 17);
	scenes_send(EV_SELECT, 0);
}

static void find(void)
{
	school();
	command(CMD_FIND);
	assert_int_equal(s->over, OVER_FIND);
}

static void found_names(void)
{
	find();
	scenes_send(EV_TYPE, 'c');
	assert_int_equal(s->over, OVER_FOUND);
}

static void review(void)
{
	school_later_page();
	command(CMD_NEXT);
	assert_int_equal(s->at, AT_REVIEW);
}

static void review_refused(void)
{
	review();
	command(CMD_LOCK);
	assert_int_equal(s->notice, NOTICE_TOO_FEW);
}

static void stopping(void)
{
	review();
	command(CMD_STOP);
	assert_int_equal(s->over, OVER_STOP);
}

static void still_there(void)
{
	mayor_chosen();
	now += SESSION_IDLE_MS;
	scenes_send(EV_TICK, 0);
	assert_int_equal(s->over, OVER_STILL);   /* OVER_STILL: the inactivity warning */
}

static void locking(void)
{
	const uint32_t council[] = { 1, 0, 1, 0, 0 }, measure[] = { 0, 1, 0 };

	mayor_chosen();
	command(CMD_NEXT);
	answer(council, 5);
	command(CMD_NEXT);
	command(CMD_NEXT);
	answer(measure, 3);
	command(CMD_NEXT);
	command(CMD_NEXT);
	command(CMD_LOCK);
	assert_int_equal(s->at, AT_LOCKING);
}

static void decide(void)
{
	static const uint8_t tracker[32] = { 31, 41, 59, 26, 53, 58, 97, 93, 23, 84 };

	locking();
	step((struct session_event){ .kind = EV_LOCKED, .tracker = tracker });
	assert_int_equal(s->at, AT_DECIDE);
}

static void still_copying(void)
{
	decide();
	now += SESSION_CALL_MS;
	scenes_send(EV_TICK, 0);
	assert_int_equal(s->over, OVER_STILL);
}

static void left_alone(void)
{
	decide();
	now += SESSION_CALL_MS + SESSION_WARN_MS;
	scenes_send(EV_TICK, 0);
	assert_int_equal(s->over, OVER_CALL);
}

static void proof(void)
{
	left_alone();
	command(CMD_MINE);
	type("4K");
	assert_int_equal(s->over, OVER_PROOF);
}

static void casting(void)
{
	static const char smart[] = "sMWrhJ9k6nSC+huppOWq3HRrqwdY/2CHUMbZJh7NpGg";

	decide();
	command(CMD_CAST);
	step((struct session_event){ .kind = EV_SIGNED,
	                             .smart = session_is_belenios(s) ? smart : NULL });
}

static void open_with(uint32_t ada)
{
	uint32_t values[LIMIT_BALLOT_CIPHERTEXTS];
	size_t len;

	decide();
	len = session_selections(s, values);
	values[1] = ada;      /* an option that the voter did not choose */
	command(CMD_TEST);
	command(CMD_OPEN);
	step((struct session_event){ .kind = EV_OPENED, .values = values, .values_len = len,
	                             .number = 3 });
	assert_int_equal(s->at, AT_OPENED);
}

static void opened(void)
{
	open_with(0);
}

static void opened_yes(void)
{
	opened();
	command(CMD_YES);
}

static void opened_no(void)
{
	opened();
	command(CMD_NO);
}

static void test_failed(void)
{
	opened_no();
	command(CMD_STOP);
	command(CMD_LEAVE);
}

static void opened_other(void)
{
	open_with(1);
}

static void opened_all(void)
{
	opened_other();
	command(CMD_ALL);
}

static void stopped(void)
{
	mayor_chosen();
	command(CMD_STOP);
	command(CMD_LEAVE);
	assert_int_equal(s->end, END_STOPPED);
}

static void earlier_counts(void)
{
	ballot_again();
	command(CMD_LEAVE);
	assert_true(s->has_voted_before);
}

static void voted(void)
{
	casting();
	scenes_send(EV_CAST, 0);
	assert_int_equal(s->end, END_VOTED);
}

static void without_slips(void (*play)(void))
{
	page = "https://vote.example.org/2026/";
	play();
	page = NULL;
}

static void decide_to_copy(void)
{
	without_slips(decide);
}

static void voted_to_copy(void)
{
	without_slips(voted);
}

static void opened_to_copy(void)
{
	without_slips(opened_yes);
}

static void slip_stuck(void)
{
	voted();
	scenes_send(EV_SLIP, SLIP_STUCK);
}

static void recorded(void)
{
	casting();
	now += SESSION_PATIENCE_MS;
	scenes_send(EV_TICK, 0);
	assert_int_equal(s->end, END_RECORDED);
}

static void rejected(void)
{
	casting();
	scenes_send(EV_REJECTED, 0);
	assert_int_equal(s->end, END_REJECTED);
}

/* With speech on, the help screen has more settings than rows. */
static void help_spoken(void)
{
	mayor();
	s->c.can.voice = s->set.speaks = true;
	command(CMD_HELP);
}

static void closes(uint32_t minutes, bool is_over)
{
	scenes_send(EV_SERVICE, SERVICE_CLOSED);
	step((struct session_event){ .kind = EV_LEFT, .number = minutes, .value = is_over });
	scenes_send(EV_TICK, 0);
}

static void hurry(void)
{
	mayor_chosen();
	closes(2, false);
}

static void missed(void)
{
	mayor_chosen();
	closes(0, true);
}

static void late(void)
{
	casting();
	closes(0, true);
	step((struct session_event){ .kind = EV_REJECTED, .value = 1 });
}

static void stopping_closed(void)
{
	mayor_chosen();
	closes(20, false);
	command(CMD_STOP);
}

static void stopped_closed(void)
{
	stopping_closed();
	command(CMD_LEAVE);
}

/* The same card is used again while its ballot is pending. */
static void kept(void)
{
	static const uint8_t waiting[32] = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 };
	const struct session_found f = { .waiting_tracker = waiting };

	at_code();
	s->at = AT_LOOKUP;
	step((struct session_event){ .kind = EV_FOUND, .found = &f });
	assert_int_equal(s->end, END_KEPT);
}

static void belenios_code(void)
{
	is_belenios = true;
	at_code();
}

static void belenios_typed(void)
{
	belenios_code();
	type("Y4DFjS eu");
}

static void belenios_mistyped(void)
{
	belenios_code();
	type("Y4D-FjS-Eui-6WV-824");
	scenes_send(EV_SELECT, 0);
	assert_int_equal(s->notice, NOTICE_CODE_WRONG);
}

static void belenios_unknown(void)
{
	belenios_code();
	s->at = AT_LOOKUP;
	scenes_send(EV_UNKNOWN, 0);
	assert_int_equal(s->notice, NOTICE_UNKNOWN);
}

static void belenios_review(void)
{
	is_belenios = true;
	review();
}

static void confirm_test(void)
{
	decide();
	command(CMD_TEST);
	assert_int_equal(s->over, OVER_TEST);
}

static void belenios_test(void)
{
	is_belenios = true;
	confirm_test();
}

static void belenios_voted(void)
{
	is_belenios = true;
	voted();
}

static void belenios_recorded(void)
{
	is_belenios = true;
	recorded();
}

static void closed(void)
{
	at_code();
	scenes_send(EV_SERVICE, SERVICE_CLOSED);
	assert_int_equal(s->at, AT_OUT);   /* AT_OUT: out of service */
}

/* The paper runs out during a session. */
static void no_paper(void)
{
	review();
	(void)session_step(s, &(struct session_event){ .kind = EV_PAPER, .now_ms = now });
}

static void no_slip(void)
{
	locking();
	scenes_send(EV_UNPRINTED, 0);
	assert_int_equal(s->notice, NOTICE_NO_SLIP);
}

static void out_of_paper(void)
{
	at_code();
	scenes_send(EV_SERVICE, SERVICE_NO_PAPER);
}

static void change(void)
{
	decide();
	command(CMD_CHANGE);
	assert_int_equal(s->at, AT_REVIEW);
}

static void paper_asked(void)
{
	has_paper_record = true;
	decide();
}

static void paper_wrong(void)
{
	paper_asked();
	command(CMD_NO);
	assert_int_equal(s->over, OVER_CALLED);
}

static void paper_change(void)
{
	paper_asked();
	command(CMD_CHANGE);
}

static void paper_left(void)
{
	paper_asked();
	scenes_send(EV_DISMISS, 0);
}

static void paper_voted(void)
{
	paper_asked();
	command(CMD_CAST);
	scenes_send(EV_CAST, 0);
	assert_int_equal(s->end, END_VOTED);
}

static void paper_elsewhere(void)
{
	paper_wrong();
	command(CMD_ELSEWHERE);
	assert_int_equal(s->end, END_ELSEWHERE);
}

static void paper_no_printer(void)
{
	has_paper_record = true;
	at_code();
	scenes_send(EV_SERVICE, SERVICE_NO_PRINTER);
}

const struct scene SCENES[] = {
	{ "start", start },
	{ "help", help },
	{ "code-short", short_code },
	{ "council", council },
	{ "find", find },
	{ "found", found_names },
	{ "left-alone", left_alone },
	{ "still-copying", still_copying },
	{ "proof", proof },
	{ "opened-other", opened_other },
	{ "opened-all", opened_all },
	{ "stopped", stopped },
	{ "earlier-counts", earlier_counts },
	{ "confirm-test", confirm_test },
	{ "code", at_code },
	{ "code-typed", typed_code },
	{ "code-mistyped", mistyped_code },
	{ "ballot", ballot },
	{ "ballot-again", ballot_again },
	{ "mayor", mayor },
	{ "mayor-chosen", mayor_chosen },
	{ "mayor-full", mayor_full },
	{ "parks", parks },
	{ "school", school },
	{ "school-later-page", school_later_page },
	{ "review", review },
	{ "review-refused", review_refused },
	{ "stopping", stopping },
	{ "still-there", still_there },
	{ "locking", locking },
	{ "decide", decide },
	{ "opened", opened },
	{ "voted", voted },
	{ "mayor-notices", mayor_notices },
	{ "parks-called-off", parks_called_off },
	{ "no-paper", no_paper },
	{ "no-slip", no_slip },
	{ "out-of-paper", out_of_paper },
	{ "recorded", recorded },
	{ "kept", kept },
	{ "closed", closed },
	{ "help-to-hear", help_spoken },
	{ "hurry", hurry },
	{ "missed", missed },
	{ "late", late },
	{ "stopping-closed", stopping_closed },
	{ "stopped-closed", stopped_closed },
	{ "rejected", rejected },
	{ "change", change },
	{ "decide-to-copy", decide_to_copy },
	{ "voted-to-copy", voted_to_copy },
	{ "opened-yes", opened_yes },
	{ "opened-no", opened_no },
	{ "test-failed", test_failed },
	{ "opened-to-copy", opened_to_copy },
	{ "slip-stuck", slip_stuck },
	{ "paper-asked", paper_asked },
	{ "paper-wrong", paper_wrong },
	{ "paper-elsewhere", paper_elsewhere },
	{ "paper-change", paper_change },
	{ "paper-left", paper_left },
	{ "paper-voted", paper_voted },
	{ "paper-no-printer", paper_no_printer },
	{ "belenios-code", belenios_code },
	{ "belenios-typed", belenios_typed },
	{ "belenios-mistyped", belenios_mistyped },
	{ "belenios-unknown", belenios_unknown },
	{ "belenios-review", belenios_review },
	{ "belenios-test", belenios_test },
	{ "belenios-voted", belenios_voted },
	{ "belenios-recorded", belenios_recorded },
};

const size_t SCENES_LEN = sizeof(SCENES) / sizeof(SCENES[0]);

void scenes_play(const char *name)
{
	for (size_t i = 0; i < SCENES_LEN; i++)
		if (strcmp(SCENES[i].name, name) == 0) {
			SCENES[i].play();
			return;
		}
	fail_msg("there is no scene \"%s\"", name);
}

int scenes_setup(struct manifest **manifest, struct session **session)
{
	if (crypto_init() != ST_OK || words_start() != ST_OK)
		return -1;
	*manifest = m = precinct_manifest("last");
	*session = s = mem_secret_alloc(sizeof(*s));
	return m == NULL || s == NULL ? -1 : 0;
}

void scenes_free(void)
{
	mem_secret_free(s);
	manifest_free(m);
}
