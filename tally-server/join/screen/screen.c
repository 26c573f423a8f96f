/*
 * screen.c: line mode, and the keyboard of both modes (screen.h).
 */
#include "tally-server/join/screen/screen.h"

#include "common/prompt/busy.h"
#include "common/prompt/pager.h"
#include "common/view/canvas.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Verifying a long archive draws a line of progress on standard error, which would spoil the full
 * screen. */
static void mute_errors(bool mutes)
{
	static int terminal = -1, null = -1;

	if (terminal < 0) {
		terminal = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
		null = open("/dev/null", O_WRONLY | O_CLOEXEC);
	}
	(void)dup2(mutes ? null : terminal, STDERR_FILENO);
}

void screen_open(struct screen *s, bool is_plain)
{
	*s = (struct screen){ .is_full = !is_plain && canvas_open() };
	if (s->is_full)
		canvas_catch_signals();
}

static void forget_printed(struct screen *s)
{
	free(s->printed);
	s->printed = NULL;
}

void screen_close(struct screen *s)
{
	canvas_close();
	mute_errors(false);
	forget_printed(s);
}

void screen_lend(struct screen *s)
{
	if (s->is_full)
		canvas_suspend();
	else if (s->printed != NULL)
		printf("\n"); /* ends the prompt */
	if (s->is_drawn)
		printf("\033[H\033[2J");
	s->is_drawn = false;
	forget_printed(s);
	mute_errors(false);
	s->first_line = 0;
}

/* In line mode, nobody waits while the view is on display. */
void screen_begin_wait(const struct screen *s)
{
	mute_errors(s->is_full || s->printed != NULL);
	if (s->is_full || s->printed == NULL)
		busy_begin(s->is_full ? screen_draw_busy : busy_print);
}

/* --- line mode ------------------------------------------------------------------------------- */

static void print_view(const struct officials_view *v)
{
	struct notices commands = { .count = 0 };

	talk_gap();
	view_print(v);
	notices_print(&v->next);
	view_add_commands(&commands, v);
	notices_flush(&commands);
}

/* Returns the view without its turnout, or NULL if memory runs out. */
static char *text_of(const struct officials_view *v)
{
	static struct officials_view without;

	without = *v;
	without.turnout[0] = '\0';
	if (!pager_capture())
		return NULL;
	print_view(&without);
	return pager_take();
}

/* A screen reader speaks whatever is printed, so a vote adds only one line. */
static void print_changes(struct screen *s, const struct officials_view *v,
                          struct notices *messages)
{
	char *text = text_of(v);
	const bool is_same = text != NULL && s->printed != NULL && strcmp(text, s->printed) == 0;

	if (is_same && messages->count == 0 && strcmp(s->turnout, v->turnout) == 0) {
		free(text);
		return;
	}
	screen_lend(s);
	notices_flush(messages);
	if (!is_same)
		print_view(v);
	else if (strcmp(s->turnout, v->turnout) != 0)
		talk_say(TALK_PLAIN, "%s", v->turnout);
	printf("> ");
	(void)fflush(stdout);
	s->printed = text;
	memcpy(s->turnout, v->turnout, sizeof(s->turnout));
}

void screen_show(struct screen *s, const struct officials_view *v, struct notices *messages)
{
	s->is_drawn = s->is_full;
	if (s->is_full)
		screen_draw(s, v, messages);
	else
		print_changes(s, v, messages);
}

/* --- input ----------------------------------------------------------------------------------- */

static enum screen_input read_line(struct screen *s, char line[static TALK_LINE])
{
	const ssize_t len = read(STDIN_FILENO, line, TALK_LINE - 1);

	forget_printed(s);
	if (len <= 0) { /* Ctrl-D, or the window was closed */
		printf("\n");
		return SCREEN_CLOSED;
	}
	line[len] = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	return SCREEN_COMMAND;
}

static enum screen_input read_keys(struct screen *s, char line[static TALK_LINE])
{
	const int page = canvas_rows() / 2;

	for (int key; (key = canvas_key()) != INPUT_NONE;) {
		const size_t len = strlen(s->typed);

		if (key == INPUT_ENTER) {
			memcpy(line, s->typed, sizeof(s->typed));
			explicit_bzero(s->typed, sizeof(s->typed));
			s->first_line = 0;
			return SCREEN_COMMAND;
		}
		if (key == INPUT_ESCAPE)
			explicit_bzero(s->typed, sizeof(s->typed));
		else if (key == INPUT_ERASE && len > 0)
			s->typed[len - 1] = '\0';
		else if (key >= ' ' && key <= '~' && len + 1 < sizeof(s->typed))
			s->typed[len] = (char)key;
		s->first_line += key == INPUT_DOWN      ? 1 :
		                 key == INPUT_UP        ? -1 :
		                 key == INPUT_PAGE_DOWN ? page :
		                 key == INPUT_PAGE_UP   ? -page :
		                                          0;
	}
	return canvas_must_stop ? SCREEN_CLOSED : SCREEN_NOTHING;
}

enum screen_input screen_read(struct screen *s, char line[static TALK_LINE])
{
	return s->is_full ? read_keys(s, line) : read_line(s, line);
}
