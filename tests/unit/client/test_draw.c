/*
 * test_draw.c: the screens of a voter's way, as they were looked at and approved: tests/screens/
 * holds each at 40x12, 80x24 and 120x33 (kiosk.md: K1, K3, K5, K6).
 *
 * After a change that is meant: `make screens` writes the files anew; then look at the difference.
 */
#include "common/text/wordlist.h"
#include "crypto/mem.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/scenes.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/full/draw.h"

#include <string.h>

static struct manifest *m;
static struct session *s;
static struct screen *screen;
static struct grid *grid;
static struct draw_place at;
static const char *sheet;      /* the screen as a text, after sheet_of */

/* --- drawing --------------------------------------------------------------------------------- */

static void draw(uint16_t columns, uint16_t rows, uint16_t reading)
{
	session_screen(s, screen);
	draw_screen(grid, &at, screen, columns, rows, reading);
}

static void sheet_of(uint16_t columns, uint16_t rows)
{
	session_screen(s, screen);
	sheet = snapshot_render(screen, columns, rows);
}

static void every_screen_is_as_approved(uint16_t columns, uint16_t rows)
{
	for (size_t i = 0; i < SCENES_LEN; i++) {
		SCENES[i].play();
		sheet_of(columns, rows);
		snapshot_compare(SCENES[i].name, columns, rows);
	}
}

static void screens_of_40x12_are_as_approved(void **state)
{
	every_screen_is_as_approved(40, 12);
}

static void screens_of_80x24_are_as_approved(void **state)
{
	every_screen_is_as_approved(80, 24);
}

static void screens_of_120x33_are_as_approved(void **state)
{
	every_screen_is_as_approved(120, 33);
}

static void a_smaller_window_says_so(void **state)
{
	static const uint16_t size[][2] = { { 39, 12 }, { 40, 11 }, { 8, 3 }, { 1, 1 }, { 0, 0 } };
	char row[GRID_ROW_BYTES];

	scenes_play("mayor");
	for (size_t i = 0; i < sizeof(size) / sizeof(size[0]); i++) {
		draw(size[i][0], size[i][1], 0);
		assert_true(at.is_too_small);
	}
	draw(39, 12, 0);
	(void)grid_row_text(grid, 0, row);
	assert_string_equal(row, "This window is too small to vote in. It");
}

static void a_rehearsal_says_so_on_every_screen(void **state)
{
	static const uint16_t size[][2] = { { 40, 12 }, { 80, 24 }, { 160, 45 } };
	char row[GRID_ROW_BYTES];

	m->rehearsal = true;
	for (size_t i = 0; i < SCENES_LEN; i++)
		for (size_t k = 0; k < 3; k++) {
			SCENES[i].play();
			draw(size[k][0], size[k][1], 0);
			(void)grid_row_text(grid, k == 2 ? 1 : 0, row);
			assert_non_null(strstr(row, "REHEARSAL"));
		}
	m->rehearsal = false;
}

static void a_later_vote_has_its_number_and_the_first_poster(void **state)
{
	char words[WORDLIST_TEXT];

	m->previous = (struct manifest_previous){ .number = 3, .first = { 0x12, 0x34, 0x56 } };
	wordlist_text(words, m->previous.first);
	scenes_play("start");
	sheet_of(80, 24);
	assert_non_null(strstr(sheet, "Vote 3: "));
	assert_non_null(strstr(sheet, words));
	sheet_of(40, 12);
	scenes_play("code-short");
	s->at = AT_LOOKUP;
	scenes_send(EV_UNKNOWN, 0);
	sheet_of(80, 24);
	assert_non_null(strstr(sheet, "This card is not for vote 3, “"));
	sheet_of(40, 12);
	assert_non_null(strstr(sheet, "This card is not for vote 3"));
	m->previous = (struct manifest_previous){ .number = 0 };
}

/* They may finish, but not for ever. */
static void who_votes_when_the_polls_close_is_told(void **state)
{
	static const char *const scene[] = { "change", "decide" };

	for (size_t i = 0; i < sizeof(scene) / sizeof(scene[0]); i++) {
		scenes_play(scene[i]);
		sheet_of(80, 24);
		assert_null(strstr(sheet, "The polls have closed"));
		scenes_send(EV_SERVICE, SERVICE_CLOSED);
		sheet_of(80, 24);
		assert_non_null(strstr(sheet, "The polls have closed. You have not voted yet: vote"));
		sheet_of(40, 12);
		assert_non_null(strstr(sheet, "The polls have closed: vote now."));
	}
}

/* Whose earlier ballot counts has voted, and of who says "not mine" nothing is known. */
static void nobody_is_told_that_they_have_not_voted_who_may_have(void **state)
{
	static const uint8_t live[32] = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 };
	static const char *const scene[] = { "review", "decide", "opened", "opened-other",
	                                     "still-there", "still-copying" };

	for (size_t i = 0; i < sizeof(scene) / sizeof(scene[0]); i++) {
		scenes_play(scene[i]);
		sheet_of(80, 24);
		assert_non_null(strstr(sheet, i == 0 ? "question" : "You have not voted yet"));
		s->has_live = true;
		ballot_tracker_format(s->live_tracker, live);
		sheet_of(80, 24);
		assert_null(strstr(sheet, "not voted"));
	}
	scenes_play("ballot");
	scenes_send(EV_COMMAND, CMD_NO);
	sheet_of(80, 24);
	assert_non_null(strstr(sheet, "Please wait for a poll worker"));
	assert_null(strstr(sheet, "not voted"));
}

static void without_a_printer_no_voter_looks_for_a_slip(void **state)
{
	static const char *const scene[] = { "decide",       "voted",      "recorded",   "kept",
		                                 "rejected",     "late",       "opened-yes", "opened-no",
		                                 "opened-other", "test-failed" };

	for (size_t i = 0; i < sizeof(scene) / sizeof(scene[0]); i++) {
		scenes_print_nothing = false;
		scenes_play(scene[i]);
		sheet_of(80, 24);
		assert_non_null(strstr(sheet, "slip"));
		scenes_print_nothing = true;
		scenes_play(scene[i]);
		sheet_of(80, 24);
		assert_null(strstr(sheet, "slip"));
		assert_non_null(strstr(sheet, "number"));
	}
	scenes_print_nothing = false;
}

static void no_wording_speaks_of_cryptography(void **state)
{
	static const char *const word[] = { "encrypt", "hash", "nonce", "cipher", "crypto" };

	for (size_t i = 0; i < SCENES_LEN; i++) {
		SCENES[i].play();
		sheet_of(80, 24);
		for (size_t k = 0; k < sizeof(word) / sizeof(word[0]); k++)
			assert_null(strstr(sheet, word[k]));
	}
}

/* --- all -------------------------------------------------------------------------------------- */

static int setup(void **state)
{
	if (scenes_setup(&m, &s) != 0)
		return -1;
	screen = mem_secret_alloc(sizeof(*screen));
	grid = mem_secret_alloc(sizeof(*grid));
	return screen == NULL || grid == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	mem_secret_free(grid);
	mem_secret_free(screen);
	scenes_free();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(screens_of_40x12_are_as_approved),
		cmocka_unit_test(screens_of_80x24_are_as_approved),
		cmocka_unit_test(screens_of_120x33_are_as_approved),
		cmocka_unit_test(a_smaller_window_says_so),
		cmocka_unit_test(a_rehearsal_says_so_on_every_screen),
		cmocka_unit_test(a_later_vote_has_its_number_and_the_first_poster),
		cmocka_unit_test(who_votes_when_the_polls_close_is_told),
		cmocka_unit_test(nobody_is_told_that_they_have_not_voted_who_may_have),
		cmocka_unit_test(without_a_printer_no_voter_looks_for_a_slip),
		cmocka_unit_test(no_wording_speaks_of_cryptography),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
