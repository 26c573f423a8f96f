/*
 * window.c: the window's process: its child, its signals and its loop (window.h).
 */
#include "tally-server/join/screen/window.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "tally-server/join/screen/display.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

/* A short piece of work leaves the last picture, so that the screen does not flicker. */
enum { STILL_MS = 300, MOVING_MS = 100, LAST_WORDS_MS = 3000 };

static const int SIGNALS[] = { SIGINT, SIGQUIT, SIGTERM, SIGHUP, SIGTSTP, SIGWINCH, SIGCHLD };
enum { SIGNAL_COUNT = sizeof(SIGNALS) / sizeof(SIGNALS[0]) };

struct window {
	struct display display;
	int socket;
	pid_t child;
	int status;      /* the child's, once it is 0 */
	bool is_typing;  /* as the session was last told */
	bool is_pasting; /* these keys were waiting before the question */
	sigset_t usual_mask;
};

static volatile sig_atomic_t is_resized;

/* The keyboard's signals reach the others too, and they decide what follows. */
static void on_signal(int number)
{
	if (number == SIGWINCH)
		is_resized = 1;
	if (number == SIGTERM || number == SIGHUP)
		canvas_must_stop = 1;
}

static void send_reply(const struct window *w, const struct frame_reply *r)
{
	const int flags = MSG_NOSIGNAL | MSG_DONTWAIT;

	if (r->serial != DISPLAY_PRINTED_SERIAL)
		(void)send(w->socket, r, sizeof(*r), flags);
	else
		(void)send(w->socket, phrase("%s\n", r->text).text,
		           r->kind == REPLY_ANSWER ? strlen(r->text) + 1 : 0, flags);
}

/* --- records --------------------------------------------------------------------------------- */

/* What was typed before a question was on the screen does not answer it. */
static void begin_question(struct window *w)
{
	const struct shown_question *q = &w->display.q;

	w->is_pasting = q->continues_list;
	w->is_typing = false;
	if (q->continues_list || q->form == FORM_CELLS)
		return;
	(void)tcflush(STDIN_FILENO, TCIFLUSH);
	while (canvas_text_key() != INPUT_NONE)
		continue;
}

static void obey(struct window *w, const struct frame_record *r)
{
	struct display *d = &w->display;
	const enum display_state before = d->state;
	const uint32_t serial = d->q.serial;

	if (r->kind == FRAME_LEND) {
		canvas_suspend();
		printf("\033[H\033[2J"); /* or an old text could be taken for the new program's */
		display_print_rest(d);
		(void)fflush(stdout);
		display_end_question(d);
		d->state = DISPLAY_LENT;
		send_reply(w, &(struct frame_reply){ .serial = r->serial });
		return;
	}
	display_apply(d, r);
	if (before == DISPLAY_LENT && d->state != before) {
		canvas_start_over();
		canvas_show(); /* the terminal's modes return with the first picture */
	}
	if (d->state == DISPLAY_ASKING && (before != DISPLAY_ASKING || serial != d->q.serial))
		begin_question(w);
}

static void receive(struct window *w)
{
	static char packet[FRAME_PACKET_BYTES + 1];
	struct frame_record r;

	for (ssize_t len; (len = recv(w->socket, packet, FRAME_PACKET_BYTES, MSG_DONTWAIT)) > 0;) {
		frame_decode(&r, packet, (size_t)len);
		obey(w, &r);
		mem_wipe(packet, (size_t)len);
	}
}

/* --- keys ------------------------------------------------------------------------------------ */

/* A dialogue must not begin in the middle of a command, and take its rest for an answer. */
static void report_typing(struct window *w)
{
	const struct display *d = &w->display;
	const bool is_typing = d->q.line.text[0] != '\0';

	if (d->state != DISPLAY_ASKING || d->q.form != FORM_COMMAND || is_typing == w->is_typing)
		return;
	w->is_typing = is_typing;
	send_reply(w, &(struct frame_reply){ .kind = REPLY_TYPING, .text = { is_typing } });
}

/* After a hidden question's last page, the keys that follow are not for this process. */
static void read_keys(struct window *w)
{
	struct display *d = &w->display;
	struct frame_reply r = { .serial = 0 };

	for (int key; d->state == DISPLAY_ASKING && (key = canvas_text_key()) != INPUT_NONE;) {
		if (w->is_pasting && key == INPUT_ENTER && d->q.line.text[0] == '\0')
			continue;
		if (display_press(d, &r, key)) {
			send_reply(w, &r);
			display_end_question(d);
		} else if (!d->q.is_read) {
			break;
		}
	}
	w->is_pasting = false;
	mem_wipe(&r, sizeof(r));
	report_typing(w);
}

/* --- the loop -------------------------------------------------------------------------------- */

/* Returns the time until the next picture, or -1. */
static int draw(struct window *w)
{
	struct display *d = &w->display;
	const uint64_t worked_ms = clock_mono_ms() - d->working_since_ms;
	bool moves;

	if (d->state == DISPLAY_LENT)
		return -1;
	if (d->state == DISPLAY_WORKING && worked_ms < STILL_MS)
		return (int)(STILL_MS - worked_ms);
	if (is_resized) {
		is_resized = 0;
		canvas_start_over();
	}
	moves = display_draw(d);
	if (d->state == DISPLAY_ASKING && d->q.form == FORM_HIDDEN && d->q.is_read &&
	    d->overlay == OVERLAY_NONE) {
		d->state = DISPLAY_HIDING;
		send_reply(w, &(struct frame_reply){ .serial = d->q.serial });
	}
	return moves ? MOVING_MS : w->is_pasting && d->state == DISPLAY_ASKING ? 0 : -1;
}

static bool has_ended(struct window *w)
{
	if (w->child != 0 && waitpid(w->child, &w->status, WNOHANG) == w->child)
		w->child = 0;
	return w->child == 0;
}

static void serve(struct window *w)
{
	bool is_connected = true;

	while (!has_ended(w) && !canvas_must_stop) {
		const int wait_ms = draw(w);
		const struct timespec wait = { wait_ms / 1000, wait_ms % 1000 * 1000000L };
		const bool reads = w->display.state == DISPLAY_ASKING;
		struct pollfd fds[] = { { .fd = is_connected ? w->socket : -1, .events = POLLIN },
			                    { .fd = STDIN_FILENO, .events = reads ? POLLIN : 0 } };

		(void)ppoll(fds, 2, wait_ms < 0 ? NULL : &wait, &w->usual_mask);
		canvas_must_stop |= (fds[1].revents & (POLLHUP | POLLERR)) != 0;
		is_connected &= (fds[0].revents & POLLHUP) == 0;
		if (reads)
			read_keys(w);
		receive(w);
	}
}

/* Without replies, every question ends as if the user had quit. */
static void await_child(struct window *w)
{
	const uint64_t until_ms = clock_mono_ms() + LAST_WORDS_MS;

	(void)shutdown(w->socket, SHUT_WR);
	if (w->child != 0)
		(void)kill(w->child, SIGHUP);
	while (!has_ended(w) && clock_mono_ms() < until_ms) {
		(void)poll(NULL, 0, MOVING_MS);
		receive(w);
	}
	receive(w);
}

static _Noreturn void run(struct window *w, const struct termios *usual)
{
	struct phrase unfinished;
	int signal_number;

	w->display.working_since_ms = clock_mono_ms();
	serve(w);
	unfinished = phrase("%s", display_unfinished(&w->display));
	await_child(w);
	canvas_close();
	(void)tcsetattr(STDIN_FILENO, TCSAFLUSH, usual);
	if (unfinished.text[0] != '\0')
		talk_say(TALK_PLAIN, "You had not finished this line: %s", unfinished.text);
	display_print_rest(&w->display);
	(void)fflush(stdout);
	if (w->child == 0 && WIFEXITED(w->status))
		_exit(WEXITSTATUS(w->status));
	signal_number = w->child == 0 ? WTERMSIG(w->status) : SIGHUP;
	(void)signal(signal_number, SIG_DFL);
	(void)sigprocmask(SIG_SETMASK, &w->usual_mask, NULL);
	(void)raise(signal_number);
	_exit(EXIT_FAILURE);
}

/* Ctrl-Z would stop the others, and leave the window waiting for them. */
static bool open_canvas(struct termios *usual)
{
	const int tty = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC);
	struct termios modes;

	if (tty < 0 || close(tty) != 0 || tcgetattr(STDIN_FILENO, usual) != 0)
		return false;
	modes = *usual;
	modes.c_cc[VSUSP] = _POSIX_VDISABLE;
	(void)tcsetattr(STDIN_FILENO, TCSANOW, &modes);
	if (canvas_open())
		return true;
	(void)tcsetattr(STDIN_FILENO, TCSANOW, usual);
	return false;
}

void window_open(void)
{
	static struct window w;
	struct sigaction before[SIGNAL_COUNT];
	struct termios usual;
	sigset_t blocked;
	int ends[2];

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return;
	(void)sigemptyset(&blocked);
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		(void)sigaddset(&blocked, SIGNALS[i]);
	(void)sigprocmask(SIG_BLOCK, &blocked, &w.usual_mask);
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		(void)sigaction(SIGNALS[i], &(struct sigaction){ .sa_handler = on_signal }, &before[i]);
	(void)fflush(stdout);
	w.socket = ends[0];
	w.child = -1;
	if (open_canvas(&usual) && (w.child = fork()) < 0) {
		canvas_close();
		(void)tcsetattr(STDIN_FILENO, TCSANOW, &usual);
	}
	if (w.child == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		frame_attach(ends[1]);
	} else {
		(void)close(ends[1]);
	}
	if (w.child > 0)
		run(&w, &usual);
	(void)close(ends[0]);
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		(void)sigaction(SIGNALS[i], &before[i], NULL);
	(void)sigprocmask(SIG_SETMASK, &w.usual_mask, NULL);
}
