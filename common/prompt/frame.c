/*
 * frame.c: the dialogue's end of the connection to the window (frame.h).
 */
#include "common/prompt/frame.h"

#include "crypto/mem.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

enum { ESCAPE = 0x1b, CTRL_D = 4, CTRL_U = 21, DELETE = 127, ESCAPE_MS = 50, PAGE_ROWS = 10 };

/* Printed text never begins with a zero byte. */
struct header {
	uint32_t zero, kind, serial;
	int32_t style, number;
};

static uint32_t serial;
static enum frame_reply_kind last_reply;
static bool has_earlier;
static int lent = -1; /* the socket, while this process has the terminal */

static void use(int fd)
{
	(void)fflush(stdout);
	for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++)
		(void)dup2(fd, stream);
	(void)close(fd);
}

/* The variable names the socket, so it means nothing to a child whose output goes elsewhere. */
static bool name_output(char out[static 32])
{
	struct stat file;

	return fstat(STDOUT_FILENO, &file) == 0 && S_ISSOCK(file.st_mode) &&
	       snprintf(out, 32, "%llu", (unsigned long long)file.st_ino) > 0;
}

void frame_attach(int fd)
{
	char name[32];

	use(fd);
	if (name_output(name))
		(void)setenv("KALPIS_FRAME", name, 1);
}

bool frame_is_open(void)
{
	const char *wanted = getenv("KALPIS_FRAME");
	char name[32];

	return wanted != NULL && name_output(name) && strcmp(name, wanted) == 0;
}

/* --- records --------------------------------------------------------------------------------- */

/* The texts are not copied, because one may be secret. */
void frame_send(const struct frame_record *r)
{
	struct header h = { 0, r->kind, r->serial, r->style, r->number };
	struct iovec parts[1 + FRAME_TEXTS] = { { &h, sizeof(h) } };
	size_t len = sizeof(h);

	for (size_t i = 0; i < FRAME_TEXTS; i++) {
		const char *text = r->text[i] != NULL ? r->text[i] : "";

		parts[1 + i] = (struct iovec){ (void *)text, strlen(text) + 1 };
		len += parts[1 + i].iov_len;
	}
	if (len >= FRAME_PACKET_BYTES)
		abort();
	(void)fflush(stdout);
	/* If the window has gone, the next question notices. */
	(void)TEMP_FAILURE_RETRY(
		sendmsg(STDOUT_FILENO, &(struct msghdr){ .msg_iov = parts, .msg_iovlen = 1 + FRAME_TEXTS },
	            MSG_NOSIGNAL));
}

void frame_signal(enum frame_kind kind)
{
	frame_send(&(struct frame_record){ .kind = kind });
}

void frame_decode(struct frame_record *out, char *packet, size_t len)
{
	size_t at = sizeof(struct header);
	struct header h;

	packet[len] = '\0';
	*out = (struct frame_record){ FRAME_PRINTED, .text = { packet, "", "" } };
	if (len < sizeof(h) || packet[0] != '\0')
		return;
	memcpy(&h, packet, sizeof(h));
	*out = (struct frame_record){ (enum frame_kind)h.kind, h.style, h.number, .serial = h.serial };
	for (size_t i = 0; i < FRAME_TEXTS; i++) {
		out->text[i] = packet + (at < len ? at : len);
		at += strlen(out->text[i]) + 1;
	}
}

/* --- questions ------------------------------------------------------------------------------- */

/* Several processes share the socket.  A command has the serial number 0. */
static uint32_t next_serial(void)
{
	return serial = (uint32_t)getpid() << 10 | ((serial + 1) & 0x3ff);
}

bool frame_set_earlier_question(bool exists)
{
	const bool before = has_earlier;

	has_earlier = exists;
	if (exists)
		last_reply = REPLY_ANSWER;
	return before;
}

void frame_pose(const struct question *q)
{
	frame_send(&(struct frame_record){
		FRAME_ASK,
		(int)q->form | (q->has_back ? FRAME_HAS_BACK : 0) |
			(q->continues_list ? FRAME_CONTINUES_LIST : 0) |
			(q->confirms_page ? FRAME_CONFIRMS_PAGE : 0) | (has_earlier ? FRAME_HAS_EARLIER : 0),
		q->current,
		{ q->heading != NULL ? q->heading : q->text, q->preset, q->text },
		q->form == FORM_COMMAND ? 0 : next_serial(),
	});
}

bool frame_receive(struct frame_reply *out)
{
	return read(STDIN_FILENO, out, sizeof(*out)) == sizeof(*out);
}

/* A reply to an earlier question must not answer this one. */
static enum status await_reply(char answer[static TALK_LINE])
{
	struct frame_reply r;
	bool has_reply;

	while ((has_reply = frame_receive(&r)) && r.serial != serial)
		continue;
	last_reply = has_reply ? r.kind : REPLY_ANSWER;
	if (has_reply)
		memcpy(answer, r.text, TALK_LINE);
	mem_wipe(&r, sizeof(r)); /* people type their secret words at the wrong prompt */
	return has_reply && last_reply != REPLY_LEAVE ? ST_OK : ST_DENIED;
}

enum status frame_ask(char answer[static TALK_LINE], const struct question *q)
{
	frame_pose(q);
	return await_reply(answer);
}

enum frame_reply_kind frame_last_reply(void)
{
	return last_reply;
}

bool frame_was_left(void)
{
	return last_reply == REPLY_LEAVE;
}

/* --- hidden input ---------------------------------------------------------------------------- */

/* Returns -1 after the time, after a signal, or if the terminal or the window has gone. */
static int read_key(int tty, int wait_ms)
{
	struct pollfd fds[] = { { .fd = tty, .events = POLLIN }, { .fd = STDIN_FILENO } };
	unsigned char key;

	return poll(fds, 2, wait_ms) > 0 && fds[1].revents == 0 && read(tty, &key, 1) == 1 ? key : -1;
}

/* Reads what follows an Escape.  Returns false if nothing does. */
static bool read_sequence(int *rows, int tty)
{
	int key = read_key(tty, ESCAPE_MS), first;

	if (key != '[' && key != 'O')
		return key >= 0;
	for (first = key = read_key(tty, ESCAPE_MS); key >= 0 && (key < '@' || key == '[');)
		key = read_key(tty, ESCAPE_MS);
	*rows = first == 'A' ? -1 :
	        first == 'B' ? 1 :
	        first == '5' ? -PAGE_ROWS :
	        first == '6' ? PAGE_ROWS :
	                       0;
	return true;
}

static void erase_last(struct passphrase *p)
{
	for (bool is_inside = true; is_inside && p->len > 0; p->text[p->len] = '\0')
		is_inside = (p->text[--p->len] & 0xc0) == 0x80;
}

static enum status read_hidden(struct passphrase *out, int tty, passphrase_echo *echo)
{
	char shown[PASSPHRASE_ECHO] = "";

	for (int key; (key = read_key(tty, -1)) != '\n' && key != '\r';) {
		int rows = 0;

		if (key < 0 || key == CTRL_D)
			return ST_DENIED;
		if (key == ESCAPE && !read_sequence(&rows, tty)) {
			last_reply = has_earlier ? REPLY_LEAVE : last_reply;
			return ST_FORMAT;
		}
		if (key == '\b' || key == DELETE)
			erase_last(out);
		else if (key == CTRL_U)
			mem_wipe(out, sizeof(*out));
		else if (key != ESCAPE && out->len < sizeof(out->text))
			out->text[out->len++] = (char)key;
		if (echo != NULL)
			echo(shown, out);
		frame_send(&(struct frame_record){ FRAME_ECHO, .number = rows, .text = { shown } });
	}
	return out->len == 0 ? ST_FORMAT : out->len == sizeof(out->text) ? ST_LIMIT : ST_OK;
}

/* The window has switched the terminal's echo off, and replies when it has stopped reading. */
enum status frame_ask_hidden(struct passphrase *out, const char *prompt, passphrase_echo *echo)
{
	const int tty = open("/dev/tty", O_RDONLY | O_NOCTTY | O_CLOEXEC);
	char nothing[TALK_LINE];
	enum status st;

	out->len = 0;
	if (tty < 0)
		return ST_NOT_FOUND;
	st = frame_ask(nothing, &(struct question){ .text = prompt, .form = FORM_HIDDEN });
	st = st == ST_OK ? read_hidden(out, tty, echo) : frame_was_left() ? ST_FORMAT : st;
	frame_signal(FRAME_ANSWERED);
	(void)close(tty);
	if (st != ST_OK)
		mem_wipe(out, sizeof(*out));
	return st;
}

/* --- other programs' screens ----------------------------------------------------------------- */

void frame_take_terminal(void)
{
	char nothing[TALK_LINE];
	int tty;

	(void)fflush(stdout);
	if (!frame_is_open() || (tty = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC)) < 0)
		return;
	frame_send(&(struct frame_record){ FRAME_LEND, .serial = next_serial() });
	(void)!await_reply(nothing); /* without a window, the terminal is free anyway */
	lent = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 2);
	use(tty);
}

void frame_return_terminal(void)
{
	if (lent < 0)
		return;
	use(lent);
	lent = -1;
	frame_signal(FRAME_RETURN);
}
