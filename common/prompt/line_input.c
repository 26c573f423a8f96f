/*
 * line_input.c: the terminal's side of line editing (line_input.h).
 */
#include "common/prompt/line_input.h"

#include "common/prompt/line_edit.h"
#include "common/text/text.h"
#include "crypto/mem.h"

#include <errno.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

static struct termios usual;
static int waiting_at_prompt; /* bytes; what arrives later is an answer, however soon */

/* --- drawing --------------------------------------------------------------------------------- */

/* The column equals the width after a row's last character, until the next one is written. */
struct place {
	size_t row, column;
};

struct echo {
	char shown[TALK_LINE];
	size_t cursor;
	size_t first_column, width;
	struct place at; /* of the terminal's cursor */
};

static bool is_control(char byte)
{
	return (unsigned char)byte < ' ';
}

/* Moves the place over the text between two offsets, and with `prints` also writes that text.  A
 * tab appears as a space, and another control character as "^" and a letter. */
static void advance(struct place *p, const struct echo *e, size_t from, size_t to, bool prints)
{
	for (size_t len; from < to; from += len) {
		const char *c = e->shown + from;
		size_t wide;

		len = is_control(*c) ? 1 : text_next(c, to - from);
		wide = *c == '\t' ? 1 : is_control(*c) ? 2 : text_width(c, len);
		if (p->column + wide > e->width)
			*p = (struct place){ .row = p->row + 1 };
		p->column += wide;
		if (prints && is_control(*c))
			printf(*c == '\t' ? " " : "^%c", *c + '@');
		else if (prints)
			printf("%.*s", (int)len, c);
	}
}

static void move_to(struct echo *e, size_t offset)
{
	struct place to = { .column = e->first_column };

	if (offset >= e->cursor) {
		advance(&e->at, e, e->cursor, offset, true);
		e->cursor = offset;
		return;
	}
	advance(&to, e, 0, offset, false);
	if (to.column == e->width)
		to = (struct place){ .row = to.row + 1 };
	if (to.row < e->at.row)
		printf("\033[%zuA", e->at.row - to.row);
	printf("\r");
	if (to.column > 0)
		printf("\033[%zuC", to.column);
	e->at = to;
	e->cursor = offset;
}

/* The offset of the first character that differs. */
static size_t first_change(const char *old, const char *new)
{
	size_t at = 0;

	for (size_t len; (len = text_next(old + at, strlen(old + at))) > 0; at += len)
		if (len != text_next(new + at, strlen(new + at)) || memcmp(old + at, new + at, len) != 0)
			break;
	return at;
}

static void draw(struct echo *e, const struct line_edit *line, size_t cursor)
{
	const size_t change = first_change(e->shown, line->text);

	if (strcmp(e->shown, line->text) != 0) {
		move_to(e, change);
		if (e->shown[change] != '\0' && e->at.column == e->width) {
			printf(" \r"); /* or the row's last character would be erased too */
			e->at = (struct place){ .row = e->at.row + 1 };
		}
		if (e->shown[change] != '\0')
			printf("\033[J");
		memcpy(e->shown, line->text, sizeof(e->shown));
		move_to(e, strlen(e->shown));
	}
	move_to(e, cursor);
	(void)fflush(stdout);
}

/* --- reading --------------------------------------------------------------------------------- */

static int bytes_waiting(void)
{
	int count;

	return ioctl(STDIN_FILENO, FIONREAD, &count) == 0 ? count : 0;
}

bool line_input_begin(void)
{
	struct termios raw;

	if (tcgetattr(STDIN_FILENO, &usual) != 0 || (usual.c_lflag & ECHO) == 0)
		return false;
	raw = usual;
	raw.c_lflag &= ~(tcflag_t)(ECHO | ICANON | ISIG | IEXTEN);
	raw.c_iflag |= ICRNL;
	raw.c_cc[VMIN] = 1;
	raw.c_cc[VTIME] = 0;
	if (tcsetattr(STDIN_FILENO, TCSANOW, &raw) != 0)
		return false;
	waiting_at_prompt = bytes_waiting();
	return true;
}

static bool is_key(char byte, int which)
{
	return usual.c_cc[which] != _POSIX_VDISABLE && (cc_t)byte == usual.c_cc[which];
}

/* Returns the signal that the terminal would have sent for this key, or 0. */
static int signal_of(char byte)
{
	if ((usual.c_lflag & ISIG) == 0)
		return 0;
	return is_key(byte, VINTR) ? SIGINT :
	       is_key(byte, VQUIT) ? SIGQUIT :
	       is_key(byte, VSUSP) ? SIGTSTP :
	                             0;
}

/* If the process goes on after the signal, the line is drawn again. */
static void send_signal(struct echo *e, int number)
{
	printf("\n");
	(void)fflush(stdout);
	(void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &usual);
	(void)kill(0, number);
	(void)line_input_begin(); /* if the terminal has gone, the next read says so */
	printf("> ");
	*e = (struct echo){ .first_column = 2, .width = e->width, .at.column = 2 };
}

static bool read_byte(char *out)
{
	ssize_t len;

	while ((len = read(STDIN_FILENO, out, 1)) < 0 && errno == EINTR)
		continue;
	return len == 1;
}

bool line_input_read(char out[static TALK_LINE], size_t column, bool skips_pasted_blanks)
{
	struct line_edit line = { .cursor = 0 };
	struct echo e = { .width = SIZE_MAX / 2 };
	struct winsize size;
	int pasted = skips_pasted_blanks ? waiting_at_prompt : 0;
	bool has_line;
	char byte;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
		e.width = size.ws_col;
	e.at.column = e.first_column = (column - 1) % e.width + 1;
	(void)fflush(stdout);
	while ((has_line = read_byte(&byte) && !(is_key(byte, VEOF) && line.text[0] == '\0'))) {
		const bool was_pasted = pasted-- > 0;

		if (byte == '\n' && !(was_pasted && line.text[strspn(line.text, " \t")] == '\0'))
			break;
		if (signal_of(byte) != 0) {
			draw(&e, &line, strlen(line.text));
			send_signal(&e, signal_of(byte));
		} else if (byte != '\n' && !is_key(byte, VEOF)) {
			line_edit_add(&line, byte);
		}
		if (bytes_waiting() == 0)
			draw(&e, &line, line.cursor);
	}
	line_edit_end(&line);
	draw(&e, &line, strlen(line.text));
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &usual);
	if (has_line)
		printf("\n");
	memcpy(out, line.text, sizeof(line.text));
	mem_wipe(&line, sizeof(line));
	mem_wipe(&e, sizeof(e));
	return has_line;
}
