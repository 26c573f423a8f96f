/*
 * test_session_settings.c: language, size and colours change at any time, and touch no choice
 * (kiosk.md: K7).
 */
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/screen/screen.h"

#include <string.h>

static struct manifest *m;
static struct session *s;
static struct screen *screen;
static const struct session_settings FIRST = { .size = SIZE_MIDDLE, .speed = 3, .volume = 3 };

static void step(struct session_event ev)
{
	static uint64_t now = 1000;

	ev.now_ms = now += 10;
	(void)session_step(s, &ev);
	session_screen(s, screen);
}

static void command(enum session_command c)
{
	step((struct session_event){ .kind = EV_COMMAND, .number = c });
}

static void begin(void)
{
	const struct session_config c = {
		.manifest = m, .kiosk = 3, .idle_ms = SESSION_IDLE_MS, .warn_ms = SESSION_WARN_MS,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = SESSION_END_MS, .has_start = true,
		.can = { .sizes = true, .colours = true, .voice = true }, .first = FIRST,
	};

	session_init(s, &c);
	step((struct session_event){ .kind = EV_SERVICE, .number = SERVICE_READY });
	assert_int_equal(s->at, AT_START);
}

/* Goes to the first contest and makes a choice. */
static void choose_somebody(void)
{
	const struct session_found found = { .style = 0, .fingerprint = 12345 };
	const uint32_t grace[] = { 0, 0, 0, 1 };

	begin();
	command(CMD_START);
	s->at = AT_LOOKUP;
	step((struct session_event){ .kind = EV_FOUND, .found = &found });
	command(CMD_YES);
	assert_int_equal(s->at, AT_CONTEST);
	step((struct session_event){ .kind = EV_ANSWER, .values = grace, .values_len = 4 });
}

static void each_language_is_offered_by_its_own_name(void **state)
{
	static const char *const name[] = { "English", "Français", "Deutsch", "Español" };
	size_t found = 0;

	begin();
	for (uint16_t i = 0; i < screen->items_len; i++)
		for (size_t k = 0; k < 4; k++)
			found += screen->item[i].kind == MENU_LANGUAGE &&
			         strcmp(screen->item[i].text, name[k]) == 0;
	assert_int_equal(found, 4);
}

static void a_language_changes_in_the_middle_and_choices_stay(void **state)
{
	static const char *const said[] = { "Vous avez choisi Grace Hopper.",
	                                    "Sie haben gewählt: Grace Hopper.", "Eligió Grace Hopper.",
	                                    "You chose Grace Hopper." };
	uint32_t before[LIMIT_BALLOT_CIPHERTEXTS];
	uint16_t focus;

	choose_somebody();
	memcpy(before, s->value, sizeof(before));
	focus = s->focus;
	for (size_t i = 0; i < 4; i++) {
		command(CMD_LANGUAGE);
		assert_memory_equal(s->value, before, sizeof(before));
		assert_int_equal(s->focus, focus);
		assert_string_equal(screen->title, "Mayor");
		if (strstr(screen->status, said[i]) == NULL)
			fail_msg("not \"%s\" but \"%s\"", said[i], screen->status);
	}
}

static void sizes_and_colours_touch_nothing_else(void **state)
{
	static const enum session_command other[] = { CMD_SIZE, CMD_COLOURS, CMD_SCAN, CMD_VOICE,
	                                              CMD_SLOWER, CMD_LOUDER };
	uint32_t before[LIMIT_BALLOT_CIPHERTEXTS];

	choose_somebody();
	memcpy(before, s->value, sizeof(before));
	for (size_t i = 0; i < sizeof(other) / sizeof(other[0]); i++) {
		struct session_settings set = s->set;

		command(other[i]);
		assert_memory_not_equal(&s->set, &set, sizeof(set));
		assert_memory_equal(s->value, before, sizeof(before));
		assert_int_equal(s->at, AT_CONTEST);
	}
}

static void settings_are_reset_for_the_next_voter(void **state)
{
	choose_somebody();
	command(CMD_LANGUAGE);
	command(CMD_SIZE);
	command(CMD_COLOURS);
	assert_memory_not_equal(&s->set, &FIRST, sizeof(FIRST));
	command(CMD_STOP);
	command(CMD_LEAVE);
	command(CMD_DONE);
	assert_int_equal(s->at, AT_START);
	assert_memory_equal(&s->set, &FIRST, sizeof(FIRST));
}

/* Going back from the code to the language screen must not turn speech off. */
static void going_back_to_the_start_keeps_the_settings(void **state)
{
	struct session_settings mine;

	choose_somebody();
	command(CMD_STOP);
	command(CMD_LEAVE);
	command(CMD_DONE);
	command(CMD_START);
	command(CMD_COLOURS);
	s->set.speaks = true;
	mine = s->set;
	command(CMD_STOP);
	assert_int_equal(s->at, AT_START);
	assert_memory_equal(&s->set, &mine, sizeof(mine));
	/* The session times out. */
	(void)session_step(s, &(struct session_event){ .kind = EV_TICK,
	                                               .now_ms = s->now_ms + s->c.idle_ms });
	assert_memory_equal(&s->set, &FIRST, sizeof(FIRST));
}

static int setup(void **state)
{
	static const char *const more[] = { "fr", "de", "es" };

	if (crypto_init() != ST_OK || words_start() != ST_OK)
		return -1;
	m = precinct_manifest("last");
	s = mem_secret_alloc(sizeof(*s));
	screen = mem_secret_alloc(sizeof(*screen));
	if (m == NULL || s == NULL || screen == NULL)
		return -1;
	precinct_speak(m, more, 3);   /* adds languages */
	return 0;
}

static int teardown(void **state)
{
	mem_secret_free(screen);
	mem_secret_free(s);
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_language_is_offered_by_its_own_name),
		cmocka_unit_test(a_language_changes_in_the_middle_and_choices_stay),
		cmocka_unit_test(sizes_and_colours_touch_nothing_else),
		cmocka_unit_test(going_back_to_the_start_keeps_the_settings),
		cmocka_unit_test(settings_are_reset_for_the_next_voter),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
