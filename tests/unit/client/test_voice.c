/*
 * test_voice.c: the kiosk's speech output, with a fake voter-voice process: what starts and
 * interrupts speech, and that the kiosk never blocks on it. A "face" is a user interface.
 */
#include "common/base/sibling.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/voice/voice.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static struct manifest *m;
static struct session *s;
static struct voice *v;
static struct face face;
static uint64_t now;

/* --- the fake voter-voice --------------------------------------------------------------------- */

static int peer_fd;              /* its end of the socket */
static unsigned int started;
static bool is_installed = true, has_small_socket;
static const char *greeting = "card yes\nspeaks en yes\n";

enum status __wrap_sibling_start(struct sibling *out, const char *const argv[]);
void __wrap_sibling_end(struct sibling *sibling);
uint64_t __wrap_clock_mono_ms(void);

uint64_t __wrap_clock_mono_ms(void)
{
	return now;
}

enum status __wrap_sibling_start(struct sibling *out, const char *const argv[])
{
	int fd[2];

	assert_string_equal(argv[0], "voter-voice");
	if (!is_installed)
		return ST_NOT_FOUND;
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, fd), 0);
	if (has_small_socket)
		assert_int_equal(setsockopt(fd[0], SOL_SOCKET, SO_SNDBUF, &(int){ 1 }, sizeof(int)), 0);
	*out = (struct sibling){ .pid = 1, .fd = fd[0] };
	peer_fd = fd[1];
	started++;
	assert_int_equal(write(peer_fd, greeting, strlen(greeting)), strlen(greeting));
	return ST_OK;
}

void __wrap_sibling_end(struct sibling *sibling)
{
	if (sibling->pid == 0)
		return;
	(void)close(sibling->fd);
	(void)close(peer_fd);
	sibling->pid = 0;
}

/* Returns the requests that it has received since the last call. */
static const char *asked(void)
{
	static char text[1 << 16];
	ssize_t len = read(peer_fd, text, sizeof(text) - 1);

	text[len > 0 ? len : 0] = '\0';
	return text;
}

static void answers(const char *line)
{
	assert_int_equal(write(peer_fd, line, strlen(line)), strlen(line));
}

/* --- a fake visual interface ------------------------------------------------------------------ */

static struct session_event pressed;
static bool has_pressed;
static unsigned int shown;

static void show(void *ctx, const struct session *session)
{
	(void)ctx;
	(void)session;
	shown++;
}

static enum status next(void *ctx, const struct session *session, struct session_event *event)
{
	(void)ctx;
	(void)session;
	if (!has_pressed)
		return ST_AGAIN;
	has_pressed = false;
	*event = pressed;
	return ST_OK;
}

static void forget(void *ctx)
{
	(void)ctx;
}

/* Processes and shows all pending events, as run.c does. */
static void process_events(void)
{
	struct session_event ev;

	while (face.next(face.ctx, s, &ev) == ST_OK) {
		ev.now_ms = ++now;
		if ((session_step(s, &ev) & EFFECT_FORGET) != 0)
			face.forget(face.ctx);
		face.show(face.ctx, s);
	}
}

static void press(enum session_event_kind kind, uint32_t number)
{
	pressed = (struct session_event){ .kind = kind, .number = number };
	has_pressed = true;
	process_events();
}

static enum status begin(void)
{
	const struct voice_config vc = { .manifest = m, .card = "default" };
	struct session_config c = { .manifest = m, .idle_ms = SESSION_IDLE_MS, .has_start = true,
	                            .warn_ms = SESSION_WARN_MS, .end_ms = SESSION_END_MS,
	                            .patience_ms = SESSION_PATIENCE_MS, .first = { .speed = 3 } };
	const struct session_event ready = { .kind = EV_SERVICE, .number = SERVICE_READY };
	enum status st = voice_start(&v, &vc, NULL);

	if (st != ST_OK)
		return st;
	face = (struct face){ .fd = -1, .show = show, .next = next, .forget = forget };
	voice_join(v, &face);
	assert_true(face.can.voice);
	c.can = face.can;
	session_init(s, &c);
	(void)session_step(s, &ready);
	(void)asked();
	face.show(face.ctx, s);
	return ST_OK;
}

static void end(void)
{
	voice_free(v);
	v = NULL;
}

/* --- tests ----------------------------------------------------------------------------------- */

static void headphones_start_and_stop_speech(void **state)
{
	assert_int_equal(begin(), ST_OK);
	process_events();
	assert_string_equal(asked(), "");
	answers("jack in\n");
	process_events();
	assert_true(s->set.speaks);
	assert_non_null(strstr(asked(), "say\ten\tTo start, press Enter.\n"));
	answers("jack out\njack in\n");
	process_events();
	assert_non_null(strstr(asked(), "say\ten\tTo start, press Enter.\n"));
	press(EV_COMMAND, CMD_HIDE);
	assert_true(s->set.is_hidden);
	answers("jack out\n");
	process_events();
	assert_false(s->set.speaks);
	assert_false(s->set.is_hidden);
	assert_non_null(strstr(asked(), "stop\n"));
	end();
}

/* The session times out, and a new one starts. */
static void headphones_that_stay_plugged_in_speak_to_the_next_voter(void **state)
{
	struct session_event tick = { .kind = EV_TICK };

	assert_int_equal(begin(), ST_OK);
	answers("jack in\n");
	process_events();
	assert_true(s->set.speaks);
	now += SESSION_IDLE_MS + SESSION_WARN_MS;
	tick.now_ms = now;
	(void)session_step(s, &tick);
	assert_false(s->set.speaks);
	face.show(face.ctx, s);
	(void)asked();
	process_events();
	assert_true(s->set.speaks);
	assert_non_null(strstr(asked(), "To start, press Enter."));
	end();
}

static void a_key_starts_and_stops_speech(void **state)
{
	assert_int_equal(begin(), ST_OK);
	press(EV_COMMAND, CMD_MUTE);
	assert_true(s->set.speaks);
	assert_non_null(strstr(asked(), "say\ten\tTown council 2026\n"));
	/* Muting speech must unhide the screen, or the voter would have no output. */
	press(EV_COMMAND, CMD_HIDE);
	(void)asked();
	press(EV_COMMAND, CMD_MUTE);
	assert_true(s->set.is_muted);
	assert_false(s->set.is_hidden);
	assert_string_equal(asked(), "stop\tprivate\nsay\ten\tThe voice is off.\n"
	                             "say\ten\tTo hear it again, press M, as in mike.\n");
	press(EV_FOCUS_NEXT, 0);
	assert_string_equal(asked(), "");
	end();
}

static void without_headphones_nobody_hears_a_choice(void **state)
{
	assert_int_equal(begin(), ST_OK);
	answers("jack out\n");
	process_events();
	press(EV_COMMAND, CMD_MUTE);
	assert_string_equal(asked(), "stop\nsay\ten\tPlease plug in headphones.\n");
	press(EV_COMMAND, CMD_HIDE);
	assert_false(s->set.is_hidden);
	press(EV_SELECT, 0);
	assert_string_equal(asked(), "");
	answers("jack in\n");
	process_events();
	assert_non_null(strstr(asked(), "Type the code from your voting card"));
	end();
}

static void a_new_key_ends_the_old_sentence(void **state)
{
	const char *said;

	assert_int_equal(begin(), ST_OK);
	press(EV_COMMAND, CMD_MUTE);
	(void)asked();
	press(EV_SELECT, 0);
	said = asked();
	assert_int_equal(strncmp(said, "stop\tprivate\nsay\ten\tType the code", 33), 0);
	assert_null(strstr(said + 5, "stop"));
	press(EV_COMMAND, CMD_FASTER);
	assert_string_equal(asked(), "speed\t125\nvolume\t15\nstop\tprivate\nsay\ten\tSpeed 5 of 7.\n");
	press(EV_COMMAND, CMD_PAUSE);
	assert_string_equal(asked(), "pause\n");
	press(EV_COMMAND, CMD_PAUSE);
	assert_string_equal(asked(), "go\n");
	/* A key also ends a pause, so that one press pauses again. */
	press(EV_COMMAND, CMD_PAUSE);
	press(EV_COMMAND, CMD_REPEAT);
	(void)asked();
	press(EV_COMMAND, CMD_PAUSE);
	assert_string_equal(asked(), "pause\n");
	end();
}

/* voter-voice has stopped reading, and its socket is full. */
static void a_hung_speech_process_does_not_block(void **state)
{
	unsigned int before;

	assert_int_equal(begin(), ST_OK);
	press(EV_COMMAND, CMD_MUTE);
	before = started;
	for (int i = 0; i < 20000 && started == before; i++)
		press(EV_COMMAND, CMD_REPEAT);
	assert_int_equal(started, before + 1);
	press(EV_COMMAND, CMD_REPEAT);
	assert_non_null(strstr(asked(), "To start"));
	end();
}

/* A long ballot exceeds the socket's buffer, so the rest is sent as the process reads. */
static void a_slow_speech_process_gets_everything(void **state)
{
	static char heard[1 << 16];
	unsigned int before;
	size_t len = 0;

	has_small_socket = true;
	assert_int_equal(begin(), ST_OK);
	press(EV_COMMAND, CMD_MUTE);
	for (const char *more = asked(); more[0] != '\0'; more = asked())
		process_events();
	before = started;
	s->at = AT_REVIEW;
	for (uint16_t i = 0; i < 30; i++)   /* too many choices, to get a long text */
		s->value[votes_blank_slot(s, PRECINCT_LONG) + i] = 1;
	press(EV_COMMAND, CMD_REPEAT);
	for (const char *more = asked(); more[0] != '\0'; more = asked()) {
		len += (size_t)snprintf(heard + len, sizeof(heard) - len, "%s", more);
		process_events();
	}
	has_small_socket = false;
	assert_int_equal(started, before);
	assert_non_null(strstr(heard, "Check your ballot."));
	for (uint16_t i = 0; i < 30; i++)
		assert_non_null(strstr(heard, votes_contest(s, PRECINCT_LONG)->options[i].name.in[0]));
	assert_non_null(strstr(heard, "To change it"));
	end();
}

static void speech_is_wiped_between_voters(void **state)
{
	unsigned int before;

	assert_int_equal(begin(), ST_OK);
	answers("jack in\n");
	process_events();
	before = started;
	face.forget(face.ctx);
	assert_int_equal(started, before + 1);
	end();
}

static void an_abandoned_locked_ballot_calls_staff(void **state)
{
	assert_int_equal(begin(), ST_OK);
	s->over = OVER_CALL;   /* over: the overlay */
	face.show(face.ctx, s);
	assert_non_null(strstr(asked(), "chime\nsay\ten\tPlease come to this voting machine.\n"));
	face.show(face.ctx, s);
	assert_string_equal(asked(), "");
	end();
}

/* In French, in an election whose first language is English. */
static const char *name_said(const char *answers_of_voice)
{
	static const char *const more[] = { "fr" };
	struct manifest *usual = m;
	const char *said;

	m = precinct_manifest("never");
	precinct_speak(m, more, 1);   /* adds languages */
	greeting = answers_of_voice;
	assert_int_equal(begin(), ST_OK);
	s->at = AT_CONTEST;
	s->set.language = 1;
	press(EV_COMMAND, CMD_MUTE);
	(void)asked();
	press(EV_FOCUS, 2);
	said = asked();
	end();
	manifest_free(m);
	m = usual;
	greeting = "card yes\nspeaks en yes\n";
	return said;
}

static void names_have_the_voice_of_the_first_language_where_there_is_one(void **state)
{
	assert_non_null(strstr(name_said("card yes\nspeaks en yes\nspeaks fr yes\n"),
	                       "say\ten\tGrace Hopper. \nsay\tfr\t3 "));
	assert_non_null(strstr(name_said("card yes\nspeaks en no\nspeaks fr yes\n"),
	                       "say\tfr\tGrace Hopper. 3 "));
}

static void a_machine_without_sound_says_so(void **state)
{
	greeting = "card no\nspeaks en yes\n";
	assert_int_equal(begin(), ST_NOT_FOUND);
	greeting = "card yes\nspeaks en no\n";
	assert_int_equal(begin(), ST_OK);
	assert_string_equal(face.sound.mute, "en");
	end();
	greeting = "card yes\nspeaks en yes\n";
	is_installed = false;
	assert_int_equal(begin(), ST_NOT_FOUND);
	is_installed = true;
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	(void)words_start();
	m = precinct_manifest("never");
	s = mem_secret_alloc(sizeof(*s));
	return s == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	mem_secret_free(s);
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(headphones_start_and_stop_speech),
		cmocka_unit_test(headphones_that_stay_plugged_in_speak_to_the_next_voter),
		cmocka_unit_test(a_key_starts_and_stops_speech),
		cmocka_unit_test(without_headphones_nobody_hears_a_choice),
		cmocka_unit_test(a_new_key_ends_the_old_sentence),
		cmocka_unit_test(a_hung_speech_process_does_not_block),
		cmocka_unit_test(a_slow_speech_process_gets_everything),
		cmocka_unit_test(speech_is_wiped_between_voters),
		cmocka_unit_test(an_abandoned_locked_ballot_calls_staff),
		cmocka_unit_test(names_have_the_voice_of_the_first_language_where_there_is_one),
		cmocka_unit_test(a_machine_without_sound_says_so),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
