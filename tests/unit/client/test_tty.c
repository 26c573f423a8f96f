/*
 * test_tty.c: every cell attribute on a real terminal.
 *
 * With the argument "sheet" it draws one row per attribute and per font size, for
 * tests/kiosk/test_terminal. Then "c" changes the contrast, "s" changes the size, and "q" quits.
 */
#include "common/text/text.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/full/font.h"
#include "voter-client/kiosk/full/tty.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

static struct grid grid;

static void put(uint16_t row, uint16_t column, enum grid_attr attr, const char *text)
{
	(void)grid_put(&grid, row, column, GRID_COLUMNS_MAX, attr, text, strlen(text));
}

/* Draws a focused row, with half-height borders above and below. */
static void draw_focus(uint16_t row)
{
	for (uint16_t c = 2; c < 38; c++) {
		put((uint16_t)(row - 1), c, GRID_EDGE, "▄");
		put((uint16_t)(row + 1), c, GRID_EDGE, "▀");
	}
	grid_fill(&grid, row, 2, 1, 36, GRID_FOCUS);
	put(row, 3, GRID_FOCUS, "► Zoë Łuk");
	put(row, 36, GRID_FOCUS, "◄");
}

static void draw(enum palette_contrast contrast, unsigned int size, const struct press *p)
{
	static const char *const name[GRID_ATTR_COUNT] = {
		"normal", "strong", "title", "warn", "focus", "edge", "hole", "chosen", "soft", "line",
		"strip", "strip here", "sign", "code"
	};
	uint16_t columns, rows;
	char text[64];

	tty_size(&columns, &rows);
	grid_clear(&grid, columns, rows);
	(void)snprintf(text, sizeof(text), "contrast %d of %d, size %u, %ux%u", (int)contrast,
	               tty_has_contrasts() ? PALETTE_CONTRAST_COUNT : 1, font_has_sizes() ? size : 0,
	               columns, rows);
	put(0, 2, GRID_TITLE, text);
	if (p->kind == PRESS_TOUCH || p->kind == PRESS_RELEASE) {
		(void)snprintf(text, sizeof(text), "%s row %u, column %u",
		               p->kind == PRESS_TOUCH ? "down" : "up", p->row, p->column);
		put(8, 20, GRID_NORMAL, text);
	} else if (p->kind == PRESS_HELP) {
		put(8, 20, GRID_NORMAL, "help");
	}
	draw_focus(2);
	put(4, 2, GRID_LINE, "┌────┐");
	put(4, 20, GRID_CODE, "█▀▄█");
	put(5, 20, GRID_NORMAL, "[ ] نجيب محفوظ");
	put(6, 20, GRID_NORMAL, "[ ] גולדה מאיר");
	put(7, 20, GRID_NORMAL, "[ ] 山本 Ñandú Jiří");
	for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++)
		put((uint16_t)(5 + a), 2, a, name[a]);
	tty_show(&grid, 2, 3, true);
}

static int sheet(void)
{
	enum palette_contrast contrast = PALETTE_DARK_ON_LIGHT;
	unsigned int size = FONT_USUAL;
	struct pollfd pfd = { .fd = TTY_FD, .events = POLLIN };
	struct press p = { .kind = PRESS_OTHER };
	enum status st;

	if (tty_start() != ST_OK)
		return 2;
	while (p.kind != PRESS_CHAR || p.c != 'q') {
		draw(contrast, size, &p);
		(void)poll(&pfd, 1, -1);
		if ((st = tty_next(&p)) == ST_NOT_FOUND)
			break;
		if (st != ST_OK || p.kind != PRESS_CHAR)
			continue;
		contrast = p.c == 'c' ? (enum palette_contrast)((contrast + 1) % PALETTE_CONTRAST_COUNT) :
		    contrast;
		size = p.c == 's' ? (size + 1) % FONT_SIZES : size;
		tty_set_contrast(contrast);
		font_set_size((uint8_t)size);
	}
	tty_stop();
	return 0;
}

static void letters_have_ascii_fallbacks(void **state)
{
	static const struct { const char *text; char plain; } same[] = {
		{ "a", 'a' }, { "é", 'e' }, { "Ł", 'L' }, { "ß", 's' }, { "ṩ", 's' }, { "’", '\'' },
		{ "►", '>' }, { "▄", '=' }, { "│", '|' }, { "ﬁ", 'f' }, { "字", '?' }, { "\xff", '?' },
		{ "", '?' }, { "\n", '?' },
	};

	for (size_t i = 0; i < sizeof(same) / sizeof(same[0]); i++)
		assert_int_equal(text_ascii(same[i].text, strlen(same[i].text)), same[i].plain);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(letters_have_ascii_fallbacks),
	};

	if (argc > 1 && strcmp(argv[1], "sheet") == 0)
		return sheet();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
