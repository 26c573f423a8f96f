/*
 * busy.c: a thread that counts seconds until it is told to stop (busy.h).
 */
#include "common/prompt/busy.h"

#include "common/base/thread.h"
#include "common/desk/talk.h"
#include "common/prompt/frame.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

enum { FIRST_S = 2, PRINT_EVERY_S = 10, SECOND_MS = 1000 };

static struct {
	void (*show)(unsigned int seconds); /* NULL: no thread runs */
	pthread_t thread;
	int ends[2];
} ticker;

static void *tick(void *unused)
{
	struct pollfd stop = { .fd = ticker.ends[0], .events = POLLIN };

	for (unsigned int seconds = 1; poll(&stop, 1, SECOND_MS) == 0; seconds++)
		if (seconds >= FIRST_S)
			ticker.show(seconds);
	return unused;
}

static void close_pipe(void)
{
	(void)close(ticker.ends[0]);
	(void)close(ticker.ends[1]);
	ticker.show = NULL;
}

/* The full screen shows progress by itself.  If the system refuses a thread, there is none. */
void busy_begin(void (*show)(unsigned int seconds))
{
	busy_end();
	if (frame_is_open() || pipe2(ticker.ends, O_CLOEXEC) != 0)
		return;
	ticker.show = show;
	if (thread_start(&ticker.thread, tick, NULL) != ST_OK)
		close_pipe();
}

/* A forked child may hold the pipe open, so a byte is written instead of closing it. */
void busy_end(void)
{
	if (ticker.show == NULL)
		return;
	(void)!write(ticker.ends[1], "", 1);
	(void)pthread_join(ticker.thread, NULL);
	close_pipe();
}

void busy_text(char out[static BUSY_TEXT], unsigned int seconds)
{
	(void)snprintf(out, BUSY_TEXT, talk_word("This computer is working (%u s). Please wait."),
	               seconds);
}

/* The main thread may have redirected `stdout`, so this writes to the descriptor. */
void busy_print(unsigned int seconds)
{
	char text[BUSY_TEXT];

	if (seconds != FIRST_S && seconds % PRINT_EVERY_S != 0)
		return;
	busy_text(text, seconds);
	(void)dprintf(STDOUT_FILENO, "\r%s\n", text);
}
