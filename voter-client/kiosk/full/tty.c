/*
 * tty.c: ncurses, told of each cell that changed.
 *
 * raw(): ^C, ^Z, ^\, ^S are keys like others, and nothing more.  Cells are written one by one at
 * their place, so that a terminal that thinks otherwise about the width of a character spoils that
 * character and no other.
 *
 * Invariant: state is this file's alone; there is one terminal.
 */
#include "voter-client/kiosk/full/tty.h"

#include "common/text/text.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/full/repeat.h"

#include <curses.h>
#include <locale.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#include <wchar.h>

enum { UPPER_HALF = 0x2580, LOWER_HALF = 0x2584 };
enum { ESC_DELAY_MS = 25, KEY_ESCAPE = 27, KEY_DELETE = 127, SIGNALS = 4 };

static const int SIGNAL[SIGNALS] = { SIGINT, SIGQUIT, SIGTSTP, SIGHUP };
static struct sigaction before[SIGNALS];
static SCREEN *terminal;
static bool is_ascii, has_colours, has_blocks, is_practice;
static enum palette_depth depth;
static enum palette_contrast contrast;
/* Where the grid was shown. */
static struct { int top, left, rows, columns; } shown;

/* Some terminals put Arabic and Hebrew in order themselves, which grids have done already. */
static const char AS_WRITTEN[] = "\033[8l", AS_USUAL[] = "\033[8h";

static void write_all(const char *text)
{
	size_t len = strlen(text);

	while (len > 0) {
		ssize_t n = write(STDOUT_FILENO, text, len);

		if (n <= 0)
			return;
		text += n;
		len -= (size_t)n;
	}
}

static void ignore_signals(void)
{
	struct sigaction ignore = { .sa_handler = SIG_IGN };

	for (size_t i = 0; i < SIGNALS; i++)
		(void)sigaction(SIGNAL[i], &ignore, &before[i]);
}

static void restore_signals(void)
{
	for (size_t i = 0; i < SIGNALS; i++)
		(void)sigaction(SIGNAL[i], &before[i], NULL);
}

/* A terminal of type "dumb" cannot. */
static bool can_place_cursor(void)
{
	const char *how = tigetstr("cup");

	if (how != NULL && how != (const char *)-1)
		return true;
	(void)endwin();
	return false;
}

/* --- colours --------------------------------------------------------------------------------- */

static void find_colours(void)
{
	const char *no = getenv("NO_COLOR");

	has_blocks = (termattrs() & A_REVERSE) != 0;
	has_colours = (no == NULL || no[0] == '\0') && has_colors() && start_color() == OK &&
	              COLORS >= PALETTE_OWN_COLOURS && COLOR_PAIRS > GRID_ATTR_COUNT;
	depth = COLORS >= 256 ? PALETTE_256 : can_change_color() ? PALETTE_OWN : COLORS >= 16 ?
	    PALETTE_16 : PALETTE_8;
	has_blocks = has_blocks || has_colours;
}

/* In thousandths, as ncurses wants it; it rounds down. */
static short share(uint8_t of_255)
{
	return (short)((of_255 * 1000 + 254) / 255);
}

/* A colour that we mix: a console's white is grey. */
static void mix(short i)
{
	uint8_t rgb[3];

	palette_mix(rgb, contrast, (uint8_t)i);
	(void)init_color(i, share(rgb[0]), share(rgb[1]), share(rgb[2]));
}

bool tty_has_contrasts(void)
{
	return has_colours;
}

void tty_set_contrast(enum palette_contrast wanted)
{
	contrast = wanted;
	if (!has_colours)
		return;
	for (short i = 0; depth == PALETTE_OWN && i < PALETTE_OWN_COLOURS; i++)
		mix(i);
	for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++) {
		struct palette ink = palette_of(contrast, depth, a);

		(void)init_pair((short)(a + 1), ink.ink, ink.paper);
	}
	(void)bkgd((chtype)COLOR_PAIR(GRID_NORMAL + 1) | ' ');
}

/* Whoever says "xterm" means eight colours, and has 256 since the last century. */
static SCREEN *open_terminal(void)
{
	static const char *const modest[] = { "xterm", "screen", "tmux" };
	const char *term = getenv("TERM");
	char rich[32];
	SCREEN *out = NULL;

	for (size_t i = 0; term != NULL && i < sizeof(modest) / sizeof(modest[0]); i++) {
		if (strcmp(term, modest[i]) != 0)
			continue;
		(void)snprintf(rich, sizeof(rich), "%s-256color", term);
		out = newterm(rich, stdout, stdin);
	}
	return out != NULL ? out : newterm(NULL, stdout, stdin);
}

/* This process ignores SIGINT, but its parent (cleaner.h) then stops it. */
static void allow_interrupt(void)
{
	struct termios modes;

	if (tcgetattr(STDIN_FILENO, &modes) != 0)
		return;
	modes.c_lflag |= ISIG;
	modes.c_cc[VSUSP] = modes.c_cc[VQUIT] = _POSIX_VDISABLE;
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &modes);
	(void)def_prog_mode();
}

void tty_set_practice(void)
{
	is_practice = true;
}

enum status tty_start(void)
{
	if (isatty(STDIN_FILENO) != 1 || isatty(STDOUT_FILENO) != 1)
		return ST_NOT_FOUND;
	/* A service has no LANG; what we write is UTF-8 whatever it says. */
	(void)setlocale(LC_CTYPE, "C.UTF-8");
	ignore_signals();
	terminal = open_terminal();
	if (terminal == NULL || !can_place_cursor()) {
		restore_signals();
		return ST_CONFIG;
	}
	(void)raw();
	if (is_practice)
		allow_interrupt();
	(void)noecho();
	(void)nonl();
	(void)set_escdelay(ESC_DELAY_MS);
	(void)keypad(stdscr, TRUE);
	(void)mousemask(BUTTON1_PRESSED | BUTTON1_RELEASED, NULL);
	(void)mouseinterval(0);            /* down and up, each when it happens */
	(void)nodelay(stdscr, TRUE);
	(void)curs_set(1);
	write_all(AS_WRITTEN);
	is_ascii = !font_start();
	repeat_start();
	find_colours();
	tty_set_contrast(PALETTE_DARK_ON_LIGHT);
	tty_clear();
	return ST_OK;
}

/* --- showing --------------------------------------------------------------------------------- */

void tty_size(uint16_t *columns, uint16_t *rows)
{
	struct winsize size;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 && size.ws_col > 0 &&
	    is_term_resized(size.ws_row, size.ws_col)) {
		(void)resizeterm(size.ws_row, size.ws_col);
		(void)clearok(curscr, TRUE);
	}
	*columns = (uint16_t)(COLS < GRID_COLUMNS_MAX ? COLS : GRID_COLUMNS_MAX);
	*rows = (uint16_t)(LINES < GRID_ROWS_MAX ? LINES : GRID_ROWS_MAX);
}

static attr_t look_of(enum grid_attr attr)
{
	static const attr_t WITHOUT_COLOURS[GRID_ATTR_COUNT] = {
		[GRID_STRONG] = A_BOLD,
		[GRID_WARN] = A_BOLD,
		[GRID_CHOSEN] = A_BOLD,
		[GRID_STRIP_HERE] = A_BOLD,
		[GRID_TITLE] = A_BOLD | A_UNDERLINE,
		[GRID_FOCUS] = A_REVERSE,
	};

	if (!has_colours)
		return WITHOUT_COLOURS[attr];
	return (attr_t)COLOR_PAIR(attr + 1) |
	       (palette_of(contrast, depth, attr).is_bold ? A_BOLD : A_NORMAL);
}

/* Without reverse the row itself becomes the line that shows the focus. */
static bool is_line_of_focus(const struct grid *g, uint16_t row, uint16_t column)
{
	for (int i = -1; i <= 1; i++) {
		const struct grid_cell *c;

		if (column + i < 0 || column + i >= g->columns)
			return false;
		c = grid_at(g, row, (uint16_t)(column + i));
		if (c->attr != GRID_FOCUS || c->len != 1 || c->text[0] != ' ')
			return false;
	}
	return true;
}

/* The cell's text, or what the terminal has in its place.  False: only ASCII is left. */
static bool wide_text(wchar_t out[static GRID_CELL_BYTES + 1], const struct grid_cell *c)
{
	char text[GRID_CELL_BYTES + 1];
	size_t n;

	memcpy(text, c->text, c->len);
	text[c->len] = '\0';
	n = mbstowcs(out, text, GRID_CELL_BYTES + 1);
	mem_wipe(text, sizeof(text));
	if (is_ascii || n == (size_t)-1 || n == 0)
		return false;
	out[0] = (wchar_t)font_instead((uint32_t)out[0]);
	return out[0] != 0;
}

/*
 * The upper half of a cell below a block.  Fonts leave a gap above it, and none below a lower half:
 * so the lower half is drawn, in the colour of the paper.
 */
static void turn_half(wchar_t *text, const struct grid_cell *c)
{
	if (c->attr != GRID_EDGE || !has_blocks || text[0] != UPPER_HALF ||
	    font_instead(LOWER_HALF) != LOWER_HALF)
		return;
	text[0] = LOWER_HALF;
	(void)attrset((int)(look_of(GRID_EDGE) ^ A_REVERSE));
}

static bool can_draw_codes(void)
{
	return !is_ascii && font_instead(UPPER_HALF) == UPPER_HALF &&
	       font_instead(LOWER_HALF) == LOWER_HALF;
}

static void show_cell(int row, int column, const struct grid_cell *c, bool is_line)
{
	wchar_t wide[GRID_CELL_BYTES + 1];

	if (c->width == 0)
		return;
	(void)attrset((int)look_of((enum grid_attr)c->attr));
	if (is_line) {
		(void)mvaddch(row, column, '=');
	} else if (c->attr == GRID_CODE && !can_draw_codes()) { /* no phone could read it */
		(void)mvaddch(row, column, ' ' | look_of(GRID_NORMAL));
	} else if (wide_text(wide, c)) {
		turn_half(wide, c);
		(void)mvaddwstr(row, column, wide);
	} else {
		(void)mvaddch(row, column, (chtype)text_ascii(c->text, c->len));
	}
	mem_wipe(wide, sizeof(wide));
}

void tty_show(const struct grid *g, uint16_t row, uint16_t column, bool has_cursor)
{
	shown.top = LINES > g->rows ? (LINES - g->rows) / 2 : 0;
	shown.left = COLS > g->columns ? (COLS - g->columns) / 2 : 0;
	shown.rows = g->rows;
	shown.columns = g->columns;
	(void)erase();
	for (uint16_t r = 0; r < g->rows; r++)
		for (uint16_t c = 0; c < g->columns; c++)
			show_cell(shown.top + r, shown.left + c, grid_at(g, r, c),
			          !has_blocks && is_line_of_focus(g, r, c));
	(void)attrset((int)look_of(GRID_NORMAL));
	(void)curs_set(has_cursor ? 1 : 0);
	(void)move(has_cursor ? shown.top + row : 0, has_cursor ? shown.left + column : 0);
	(void)refresh();
}

/* --- keys ------------------------------------------------------------------------------------ */

/* A finger, or a mouse's first button.  Beside the grid it touches nothing. */
static struct press touch(void)
{
	struct press p = { .kind = PRESS_OTHER, .row = UINT16_MAX, .column = UINT16_MAX };
	MEVENT event;
	int row, column;

	if (getmouse(&event) != OK || (event.bstate & (BUTTON1_PRESSED | BUTTON1_RELEASED)) == 0)
		return p;
	p.kind = (event.bstate & BUTTON1_PRESSED) != 0 ? PRESS_TOUCH : PRESS_RELEASE;
	row = event.y - shown.top;
	column = event.x - shown.left;
	if (row >= 0 && row < shown.rows && column >= 0 && column < shown.columns) {
		p.row = (uint16_t)row;
		p.column = (uint16_t)column;
	}
	return p;
}

static struct press press_of(int key)
{
	static const int KEYS[][2] = {
		{ KEY_UP, PRESS_UP },           { KEY_BTAB, PRESS_UP },
		{ KEY_DOWN, PRESS_DOWN },       { '\t', PRESS_DOWN },
		{ KEY_LEFT, PRESS_LEFT },       { KEY_RIGHT, PRESS_RIGHT },
		{ KEY_ENTER, PRESS_ENTER },     { '\r', PRESS_ENTER },
		{ '\n', PRESS_ENTER },          { KEY_BACKSPACE, PRESS_ERASE },
		{ KEY_DC, PRESS_ERASE },        { '\b', PRESS_ERASE },
		{ KEY_DELETE, PRESS_ERASE },    { KEY_PPAGE, PRESS_PAGE_UP },
		{ KEY_NPAGE, PRESS_PAGE_DOWN }, { KEY_ESCAPE, PRESS_ESC },
		{ KEY_F(1), PRESS_HELP },       { KEY_RESIZE, PRESS_RESIZE },
	};

	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		if (KEYS[i][0] == key)
			return (struct press){ .kind = (enum press_kind)KEYS[i][1] };
	if (key == KEY_MOUSE)
		return touch();
	/* What lies beyond ASCII comes in bytes: keys of another layout (session_code.c). */
	if ((key >= ' ' && key <= '~') || (key >= 0x80 && key <= 0xff))
		return (struct press){ .kind = PRESS_CHAR, .c = (char)key };
	return (struct press){ .kind = PRESS_OTHER };
}

/* No key came: is there still somebody who could press one? */
static bool is_gone(void)
{
	struct pollfd pfd = { .fd = STDIN_FILENO, .events = POLLIN };
	int bytes = 0;

	if (poll(&pfd, 1, 0) <= 0)
		return false;
	if ((pfd.revents & (POLLHUP | POLLERR | POLLNVAL)) != 0)
		return true;
	return ioctl(STDIN_FILENO, FIONREAD, &bytes) != 0;
}

enum status tty_next(struct press *out)
{
	int key = getch();

	if (key == ERR)
		return is_gone() ? ST_NOT_FOUND : ST_AGAIN;
	*out = press_of(key);
	return ST_OK;
}

void tty_flush(void)
{
	(void)flushinp();
}

/* --- clearing -------------------------------------------------------------------------------- */

void tty_clear(void)
{
	/* The scrollback, where there is one.  A console erases the screen as well, in black. */
	if (!is_practice)
		write_all("\033[3J");
	(void)erase();
	(void)clearok(stdscr, TRUE);
	(void)refresh();
}

void tty_stop(void)
{
	if (terminal == NULL)
		return;
	tty_clear();
	font_stop();
	repeat_stop();
	write_all(AS_USUAL);
	(void)endwin();
	delscreen(terminal);
	terminal = NULL;
	if (!is_practice)
		write_all("\033[0m\033[H\033[2J\033[3J");
	restore_signals();
}
