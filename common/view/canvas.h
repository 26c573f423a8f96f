/*
 * canvas.h: the full screen of the live view. Unlike the kiosk's screen, it keeps the terminal's
 * background, scrollback and signals.
 *
 * Invariant: text is clipped to its field, and its control characters never reach the terminal.
 */
#ifndef KALPIS_VIEW_CANVAS_H
#define KALPIS_VIEW_CANVAS_H

#include <signal.h>
#include <stdbool.h>

enum style {
	STYLE_PLAIN,
	STYLE_STRONG,
	STYLE_FAINT,
	STYLE_ACCENT,
	STYLE_GOOD,
	STYLE_WARNING,
	STYLE_BAD,
	STYLE_BANNER,
	STYLE_SUCCESS,
	STYLE_ALARM,
	STYLE_FIELD,
	STYLES
};

/* Printable ASCII characters stand for themselves. */
enum {
	INPUT_NONE = 0,
	INPUT_LEFT = 256,
	INPUT_RIGHT,
	INPUT_UP,
	INPUT_DOWN,
	INPUT_PAGE_UP,
	INPUT_PAGE_DOWN,
	INPUT_HOME,
	INPUT_END,
	INPUT_ENTER,
	INPUT_ESCAPE,
	INPUT_ERASE,
	INPUT_OTHER,
	INPUT_DELETE
};

/* Set when the terminal is gone, and after canvas_catch_signals by any signal to stop. */
extern volatile sig_atomic_t canvas_must_stop;
void canvas_catch_signals(void);

/* False if standard input and output are not a terminal that can place its cursor. */
bool canvas_open(void);
/* Restores the terminal until the next canvas_show, so that another program can use it. */
void canvas_suspend(void);
void canvas_close(void);

/* Begins an empty frame. */
void canvas_clear(void);
void canvas_show(void);
int canvas_rows(void);
int canvas_columns(void);
int canvas_width(const char *text);
/* These return the column after the text. A text wider than `width` ends in an ellipsis. */
int canvas_put(int row, int column, int width, enum style style, const char *text);
int canvas_repeat(int row, int column, int count, enum style style, const char *symbol);
/* Wraps text into at most `rows` rows, and returns how many it used. */
int canvas_wrap(int row, int column, int rows, int width, enum style style, const char *text);
/* Draws two squares in one cell, each black or white whatever the terminal's colours. Returns
 * false if the terminal cannot. */
bool canvas_put_squares(int row, int column, bool is_upper_dark, bool is_lower_dark);
/* Does not wait. */
int canvas_key(void);
/* The same for a text field: it also returns INPUT_DELETE, and any other byte as itself. */
int canvas_text_key(void);
/* Shows the cursor here, until the next canvas_clear. */
void canvas_place_cursor(int row, int column);
/* Takes the terminal's present size, and makes the next canvas_show draw everything again. */
void canvas_start_over(void);
/* Draws a line such as "[Esc] back  [?] help", with the keys emphasised. */
void canvas_put_keys(int row, const char *keys);

#endif
