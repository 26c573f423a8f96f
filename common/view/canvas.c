/*
 * canvas.c: draws text with ncurses, and falls back to ASCII and to plain attributes.
 */
#include "common/view/canvas.h"

#include "common/text/text.h"
#include "common/text/unicode.h"
#include "common/view/bidi_line.h"

#include <curses.h>
#include <langinfo.h>
#include <locale.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { ESCAPE_DELAY_MS = 25, ESCAPE = 27, DELETE = 127, CLUSTER_BYTES = 32 };

/* Some terminals reorder right-to-left text themselves, which bidi_line has already done. */
static const char KEEP_ORDER[] = "\033[8l", REORDER[] = "\033[8h";

volatile sig_atomic_t canvas_must_stop;
static SCREEN *terminal;
static bool has_symbols, has_letters, keeps_order;
static attr_t attributes[STYLES], white_on_black;
static int cursor_row = -1, cursor_column;

static void on_signal(int number)
{
	(void)number;
	canvas_must_stop = 1;
}

void canvas_catch_signals(void)
{
	static const int SIGNALS[] = { SIGINT, SIGTERM, SIGHUP, SIGQUIT };
	const struct sigaction action = { .sa_handler = on_signal };

	for (size_t i = 0; i < sizeof(SIGNALS) / sizeof(SIGNALS[0]); i++)
		(void)sigaction(SIGNALS[i], &action, NULL);
	(void)signal(SIGPIPE, SIG_IGN);
}

/* The shades are of medium brightness, because the background may be dark or light. */
static void choose_attributes(void)
{
	static const struct { short rich[2], basic[2]; attr_t coloured, plain;
	} LOOKS[STYLES] = {
		[STYLE_PLAIN] = { { -1, -1 }, { -1, -1 }, A_NORMAL, A_NORMAL },
		[STYLE_STRONG] = { { -1, -1 }, { -1, -1 }, A_BOLD, A_BOLD },
		[STYLE_FAINT] = { { 244, -1 }, { -1, -1 }, A_NORMAL, A_NORMAL },
		[STYLE_ACCENT] = { { 33, -1 }, { COLOR_CYAN, -1 }, A_BOLD, A_BOLD },
		[STYLE_GOOD] = { { 35, -1 }, { COLOR_GREEN, -1 }, A_NORMAL, A_NORMAL },
		[STYLE_WARNING] = { { 172, -1 }, { COLOR_YELLOW, -1 }, A_BOLD, A_BOLD },
		[STYLE_BAD] = { { 203, -1 }, { COLOR_RED, -1 }, A_BOLD, A_BOLD },
		[STYLE_BANNER] = { { 231, 25 }, { COLOR_WHITE, COLOR_BLUE }, A_BOLD, A_REVERSE },
		[STYLE_SUCCESS] = { { 231, 22 }, { COLOR_WHITE, COLOR_GREEN }, A_BOLD, A_REVERSE },
		[STYLE_ALARM] = { { 231, 124 }, { COLOR_WHITE, COLOR_RED }, A_BOLD, A_REVERSE },
		[STYLE_FIELD] = { { 231, 239 }, { COLOR_BLACK, COLOR_WHITE }, A_NORMAL, A_UNDERLINE },
	};
	const char *no_colour = getenv("NO_COLOR");
	const bool has_colour = (no_colour == NULL || no_colour[0] == '\0') && has_colors() &&
	                        start_color() == OK && use_default_colors() == OK;

	for (int i = 0; i < STYLES; i++) {
		const short *pair = COLORS >= 256 ? LOOKS[i].rich : LOOKS[i].basic;

		attributes[i] = has_colour && init_pair((short)(i + 1), pair[0], pair[1]) == OK ?
		                (attr_t)COLOR_PAIR(i + 1) | LOOKS[i].coloured : LOOKS[i].plain;
	}
	if (has_colour && init_pair(STYLES + 1, COLORS >= 256 ? 231 : COLOR_WHITE,
	                            COLORS >= 256 ? 16 : COLOR_BLACK) == OK)
		white_on_black = (attr_t)COLOR_PAIR(STYLES + 1);
}

/* The C locale says nothing about the terminal, and is the default in containers.  It gets ASCII
 * symbols, but names keep their letters so that they stay distinct, as at the kiosk. */
static void choose_characters(void)
{
	const char *locale = setlocale(LC_CTYPE, "");
	const bool is_c = locale != NULL && strcmp(locale, "C") == 0;

	if (locale == NULL || is_c) /* NULL: the user's locale is not installed */
		(void)setlocale(LC_CTYPE, "C.UTF-8");
	has_letters = strcmp(nl_langinfo(CODESET), "UTF-8") == 0;
	has_symbols = has_letters && !is_c;
}

bool canvas_open(void)
{
	if (isatty(STDIN_FILENO) != 1 || isatty(STDOUT_FILENO) != 1)
		return false;
	choose_characters();
	if ((terminal = newterm(NULL, stdout, stdin)) == NULL)
		return false;
	if (tigetstr("cup") == NULL) {
		canvas_close();
		return false;
	}
	(void)cbreak();
	(void)noecho();
	(void)keypad(stdscr, TRUE);
	(void)nodelay(stdscr, TRUE);
	(void)set_escdelay(ESCAPE_DELAY_MS);
	(void)curs_set(0);
	choose_attributes();
	return true;
}

static void keep_order(bool wanted)
{
	if (wanted != keeps_order)
		(void)!write(STDOUT_FILENO, wanted ? KEEP_ORDER : REORDER, sizeof(REORDER) - 1);
	keeps_order = wanted;
}

/* A second endwin would move the cursor back to where the first left it. */
void canvas_suspend(void)
{
	if (!isendwin())
		(void)endwin();
	keep_order(false);
}

void canvas_close(void)
{
	if (terminal == NULL)
		return;
	canvas_suspend();
	delscreen(terminal);
	terminal = NULL;
}

void canvas_clear(void)
{
	(void)erase();
	cursor_row = -1;
}

void canvas_place_cursor(int row, int column)
{
	cursor_row = row;
	cursor_column = column;
}

void canvas_start_over(void)
{
	struct winsize size;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 && size.ws_col > 0)
		(void)resize_term(size.ws_row, size.ws_col);
	(void)clearok(curscr, TRUE);
}

void canvas_show(void)
{
	if (cursor_row >= 0)
		(void)move(cursor_row, cursor_column);
	(void)refresh();
	(void)curs_set(cursor_row >= 0);
}

int canvas_rows(void)
{
	return LINES;
}

int canvas_columns(void)
{
	return COLS;
}

int canvas_width(const char *text)
{
	return (int)text_width(text, strlen(text));
}

static char to_ascii(const char *cluster)
{
	static const char *const PAIRS[] = { "#■", ".·", "*●", "o○", "+✓", "=═", "|║", "+╔",
		                                 "+╗", "+╚", "+╝", "~…", "#█", "+├", "+┤" };

	for (size_t i = 0; i < sizeof(PAIRS) / sizeof(PAIRS[0]); i++)
		if (strcmp(PAIRS[i] + 1, cluster) == 0)
			return PAIRS[i][0];
	return text_ascii(cluster, strlen(cluster));
}

/* The middle dot, the multiplication sign, or anything from general punctuation to dingbats. */
static bool is_symbol(const char *text, size_t len)
{
	uint32_t code = 0;

	return unicode_next(&code, text, len) > 0 &&
	       (code == 0xb7 || code == 0xd7 || (code >= 0x2000 && code < 0x27c0));
}

static void put_cluster(int row, int column, const char *text, size_t len)
{
	char cluster[CLUSTER_BYTES] = "";

	memcpy(cluster, text, text_fit(text, len, sizeof(cluster) - 1));
	if (len > 1 && !(is_symbol(text, len) ? has_symbols : has_letters)) {
		(void)mvaddch(row, column, (chtype)to_ascii(cluster));
		return;
	}
	text_mask(cluster);
	(void)mvaddstr(row, column, cluster);
}

static int put_text(int row, int column, int width, const char *text, size_t len)
{
	char visual[4 * BIDI_CODES];
	const size_t visual_len = bidi_line(visual, text, len);
	const int end = column + width < COLS ? column + width : COLS;
	bool is_cut;

	if (visual_len > 0) {
		keep_order(true);
		text = visual;
		len = visual_len;
	}
	is_cut = column + (int)text_width(text, len) > end;
	for (size_t at = 0; at < len;) {
		const size_t step = text_next(text + at, len - at);
		const int cells = (int)text_width(text + at, step);

		if (column + cells + is_cut > end)
			break;
		if (cells > 0)
			put_cluster(row, column, text + at, step);
		column += cells;
		at += step;
	}
	if (is_cut && column < end)
		put_cluster(row, column++, "…", strlen("…"));
	return column;
}

int canvas_put(int row, int column, int width, enum style style, const char *text)
{
	(void)attrset((int)attributes[style]);
	return put_text(row, column, width, text, strlen(text));
}

int canvas_repeat(int row, int column, int count, enum style style, const char *symbol)
{
	(void)attrset((int)attributes[style]);
	for (int i = 0; i < count; i++)
		put_cluster(row, column++, symbol, strlen(symbol));
	return column;
}

int canvas_wrap(int row, int column, int rows, int width, enum style style, const char *text)
{
	int used = 0;

	(void)attrset((int)attributes[style]);
	for (; used < rows && *text != '\0' && width > 0; used++) {
		size_t take = strlen(text), skip = 0;

		if (used + 1 < rows)
			text_wrap(text, strlen(text), (size_t)width, &take, &skip);
		(void)put_text(row + used, column, width, text, take);
		text += take + skip;
	}
	return used;
}

void canvas_put_keys(int row, const char *keys)
{
	bool is_key = false;

	for (int at = 1; *keys != '\0'; is_key = !is_key) {
		const size_t len = strcspn(keys, "[]");

		(void)attrset((int)attributes[is_key ? STYLE_ACCENT : STYLE_FAINT]);
		at = put_text(row, at, COLS, keys, len);
		keys += len + (keys[len] != '\0');
	}
}

bool canvas_put_squares(int row, int column, bool is_upper_dark, bool is_lower_dark)
{
	static const char *const HALVES[] = { "█", "▀", "▄", " " };

	if (!has_symbols || white_on_black == 0)
		return false;
	(void)attrset((int)white_on_black);
	(void)mvaddstr(row, column, HALVES[2 * is_upper_dark + is_lower_dark]);
	(void)attrset(A_NORMAL);
	return true;
}

int canvas_text_key(void)
{
	static const int KEYS[][2] = {
		{ ERR, INPUT_NONE },
		{ KEY_LEFT, INPUT_LEFT },
		{ KEY_RIGHT, INPUT_RIGHT },
		{ KEY_UP, INPUT_UP },
		{ KEY_DOWN, INPUT_DOWN },
		{ KEY_PPAGE, INPUT_PAGE_UP },
		{ KEY_NPAGE, INPUT_PAGE_DOWN },
		{ KEY_HOME, INPUT_HOME },
		{ KEY_END, INPUT_END },
		{ KEY_ENTER, INPUT_ENTER },
		{ '\n', INPUT_ENTER },
		{ '\r', INPUT_ENTER },
		{ ESCAPE, INPUT_ESCAPE },
		{ KEY_BACKSPACE, INPUT_ERASE },
		{ DELETE, INPUT_ERASE },
		{ '\b', INPUT_ERASE },
		{ KEY_F(1), '?' },
		{ KEY_DC, INPUT_DELETE },
	};
	struct pollfd hang_up = { .fd = STDIN_FILENO };
	const int key = getch();

	if (key == ERR && poll(&hang_up, 1, 0) > 0)
		canvas_must_stop = 1;
	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		if (KEYS[i][0] == key)
			return KEYS[i][1];
	return key > 0 && key < INPUT_LEFT ? key : INPUT_OTHER;
}

int canvas_key(void)
{
	const int key = canvas_text_key();
	const bool is_named = key == INPUT_NONE || (key >= INPUT_LEFT && key < INPUT_OTHER);

	return is_named || (key >= ' ' && key <= '~') ? key : INPUT_OTHER;
}
