/*
 * font.c: probes the terminal by printing a character and asking for the cursor's position.
 *
 * TERM is often wrong, so the terminal itself is asked.  A two-byte UTF-8 character advances the
 * cursor by one column if the terminal understands UTF-8, and by two if not.  If the terminal does
 * not answer, the locale variables decide.
 */
#include "voter-client/kiosk/full/font.h"

#include "common/base/clock.h"
#include "common/base/plain_locale.h"

#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ANSWER_MS = 300, ANSWER_BYTES = 512, SIZE_MAX_POINTS = 999 };

static const char ASK_FONT[] = "\033]50;?\007";                /* xterm: report the font */
static const char ASK_LETTER[] = "\r\303\251\033[6n";      /* "é", then report the cursor */

static enum { OTHER, XTERM, CONSOLE } terminal_kind;
/* xterm's font name, split around its size: "DejaVu Sans Mono:pixelsize=", 24, and the rest. */
static char name[ANSWER_BYTES], after[ANSWER_BYTES];
static unsigned long base_size;

static void write_terminal(const char *text)
{
	if (write(STDOUT_FILENO, text, strlen(text)) < 0)
		return;   /* the terminal is gone, which the input loop will notice */
}

/* The column in the reply "ESC [ row ; column R", or 0 if the reply is incomplete. */
static unsigned long column_in(const char *answer)
{
	const char *at = strrchr(answer, '[');
	char *end;
	unsigned long column;

	if (at == NULL || (at = strchr(at, ';')) == NULL)
		return 0;
	column = strtoul(at + 1, &end, 10);
	return *end == 'R' ? column : 0;
}

/* Reads the terminal's replies.  Returns the cursor's column, or 0 after a time-out. */
static unsigned long read_reply(char answer[static ANSWER_BYTES])
{
	struct pollfd pfd = { .fd = STDIN_FILENO, .events = POLLIN };
	uint64_t until = clock_mono_ms() + ANSWER_MS, now;
	unsigned long column = 0;
	size_t len = 0;

	while (column == 0 && len + 1 < ANSWER_BYTES && (now = clock_mono_ms()) < until &&
	       poll(&pfd, 1, (int)(until - now)) == 1) {
		ssize_t n = read(STDIN_FILENO, answer + len, ANSWER_BYTES - 1 - len);

		if (n <= 0)
			break;
		len += (size_t)n;
		answer[len] = '\0';
		column = column_in(answer);
	}
	return column;
}

/* Without any locale variable, as in a service, UTF-8 is assumed. */
static bool environment_has_unicode(void)
{
	static const char *const key[] = { "LC_ALL", "LC_CTYPE", "LANG" };

	for (size_t i = 0; i < sizeof(key) / sizeof(key[0]); i++) {
		const char *value = getenv(key[i]);

		if (value != NULL && value[0] != '\0')
			return strcasestr(value, "UTF-8") != NULL || strcasestr(value, "UTF8") != NULL;
	}
	return true;
}

/* Parses the font name in "ESC ] 50 ; name BEL".  Returns false if it contains no size. */
static bool read_name(const char *answer)
{
	static const char begin[] = "\033]50;", size[] = "size=";
	const char *from = strstr(answer, begin), *at = from == NULL ? NULL : strstr(from, size);
	char *end;
	size_t len;

	if (at == NULL)
		return false;
	from += sizeof(begin) - 1;
	at += sizeof(size) - 1;
	base_size = strtoul(at, &end, 10);
	len = strcspn(end, "\007\033");
	if (base_size == 0 || base_size > SIZE_MAX_POINTS)
		return false;
	(void)snprintf(name, sizeof(name), "%.*s", (int)(at - from), from);
	(void)snprintf(after, sizeof(after), "%.*s", (int)len, end);
	return true;
}

bool font_start(void)
{
	const char *term = getenv("TERM");
	char answer[ANSWER_BYTES] = "";
	unsigned long column;

	terminal_kind = OTHER;
	if (term != NULL && strncmp(term, "xterm", 5) == 0)
		write_terminal(ASK_FONT);
	write_terminal(ASK_LETTER);
	column = read_reply(answer);
	if (read_name(answer))
		terminal_kind = XTERM;
	else if (font_console_start())
		terminal_kind = CONSOLE;
	/* The console's default font is too small for voting. */
	if (terminal_kind == CONSOLE)
		font_console_set_size(FONT_USUAL);
	return column == 0 ? environment_has_unicode() : column == 2;
}

bool font_has_sizes(void)
{
	return terminal_kind == XTERM || (terminal_kind == CONSOLE && font_console_has_sizes());
}

void font_set_size(uint8_t size)
{
	/* Percentages of the usual size, spaced like the four text sizes of the voting system
	 * guidelines. */
	static const unsigned int percent[FONT_SIZES] = { 75, 100, 133, 177 };
	char text[3 * ANSWER_BYTES];

	if (size >= FONT_SIZES)
		return;
	if (terminal_kind == CONSOLE)
		font_console_set_size(size);
	if (terminal_kind != XTERM)
		return;
	(void)snprintf(text, sizeof(text), "\033]50;%s%lu%s\007", name,
	               (base_size * percent[size] + 50) / 100, after);
	write_terminal(text);
}

void font_stop(void)
{
	font_set_size(FONT_USUAL);
	if (terminal_kind == CONSOLE)
		font_console_stop();
	terminal_kind = OTHER;
}

/* --- character coverage ----------------------------------------------------------------------- */

uint32_t font_instead(uint32_t code)
{
	/* Substitutes for the focus markers that Debian's console fonts lack. */
	static const uint32_t like[][2] = { { 0x25ba, 0x25b6 }, { 0x25c4, 0x25c0 },
	                                    { 0x2580, 0x2501 }, { 0x2584, 0x2501 } };

	if (plain_locale_replaces(code))
		return 0;
	if (terminal_kind != CONSOLE || font_console_has(code))
		return code;
	for (size_t i = 0; i < sizeof(like) / sizeof(like[0]); i++)
		if (like[i][0] == code && font_console_has(like[i][1]))
			return like[i][1];
	return 0;
}

bool font_has(uint32_t code)
{
	const char *x = getenv("DISPLAY"), *wayland = getenv("WAYLAND_DISPLAY");

	if (terminal_kind == CONSOLE)
		return font_console_has(code);
	if ((x == NULL || x[0] == '\0') && (wayland == NULL || wayland[0] == '\0'))
		return true;
	return font_desktop_has(code);
}
