/*
 * pager.c: collects wrapped output in memory, and prints it by the screenful (pager.h).
 */
#include "common/prompt/pager.h"

#include "common/desk/talk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

enum { QUESTION_ROWS = 2, HINT_ROWS = 2, ROWS_MIN = 10 };

static struct {
	FILE *terminal;    /* the real stdout, while output is being collected */
	char *text;
	size_t len, shown_len;
	unsigned int rows;
} held;
static bool is_whole;

bool pager_capture(void)
{
	FILE *memory;

	if (held.terminal != NULL || (memory = open_memstream(&held.text, &held.len)) == NULL)
		return false;
	held.terminal = stdout;
	stdout = memory;
	return true;
}

/* Returns false if the text was cut short. */
static bool end_capture(void)
{
	const bool has_error = ferror(stdout) != 0;
	const bool is_closed = fclose(stdout) == 0;

	stdout = held.terminal;
	held.terminal = NULL;
	return is_closed && !has_error;
}

char *pager_take(void)
{
	const bool is_complete = end_capture();
	char *text = held.text;

	memset(&held, 0, sizeof(held));
	if (is_complete)
		return text;
	free(text);
	return NULL;
}

void pager_begin(void)
{
	struct winsize size;

	if (talk_is_terminal() && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 &&
	    size.ws_row >= ROWS_MIN && pager_capture())
		held.rows = size.ws_row;
}

void pager_begin_whole(void)
{
	is_whole = true;
	pager_begin();
}

bool pager_is_whole(void)
{
	return is_whole;
}

/* The offset in the text after this many more lines. */
static size_t offset_after(unsigned int lines)
{
	size_t at = held.shown_len;

	for (; at < held.len && lines > 0; at++)
		lines -= held.text[at] == '\n';
	return at;
}

static void print_to(size_t end)
{
	if (end > held.shown_len)
		printf("%.*s", (int)(end - held.shown_len), held.text + held.shown_len);
	held.shown_len = end;
}

static bool show_page(void)
{
	if (held.terminal != NULL && !end_capture())
		abort(); /* out of memory: nobody may sign a text that was cut short */
	if (held.len == 0 || offset_after(held.rows - QUESTION_ROWS) == held.len) {
		pager_end();
		return false;
	}
	print_to(offset_after(held.rows - QUESTION_ROWS - HINT_ROWS));
	talk_gap();
	talk_say(TALK_WAIT, "You have seen %zu%% of this page. To read on, press the space bar.",
	         100 * held.shown_len / held.len);
	talk_note_wait(true); /* or that hint would be kept as part of what the dialogue said last */
	return true;
}

bool pager_turns(void)
{
	struct termios usual, paging;
	int key;

	(void)fflush(stdout);
	if (tcgetattr(STDIN_FILENO, &usual) != 0)
		return false;
	paging = usual;
	paging.c_cc[VEOL] = ' ';   /* the terminal then delivers a space without waiting for Enter */
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &paging);
	key = getchar();
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &usual);
	if (key == ' ')
		printf("\n\n");
	else
		(void)ungetc(key, stdin);
	return key == ' ';
}

/* Enter turns the page too, and whatever else was typed is discarded. */
bool pager_show(void)
{
	int key = 0;

	while (show_page()) {
		if (!is_whole)
			return true;
		if (key != EOF && !pager_turns())
			while ((key = getchar()) != '\n' && key != EOF)
				continue;
	}
	return false;
}

void pager_finish(void)
{
	if (is_whole)
		(void)pager_show(); /* it leaves nothing */
	is_whole = false;
}

void pager_end(void)
{
	print_to(held.len);
	free(held.text);
	memset(&held, 0, sizeof(held));
}
