/*
 * plain.c: the face of plain lines, on descriptors: see face.h and plain.h.
 *
 * Lines are read with read(2) into locked memory and written with write(2), so that no library
 * buffer keeps a choice.  A line is taken only when the session asks for one: a script may write
 * all its lines beforehand.
 *
 * Facts for scripts go to a file of their own.  Without one, and without a terminal, they go to the
 * output, and a contest's first line of numbers is the whole answer.
 *
 * Invariant: on a terminal the screen and its scrollback are cleared when a voter has left.
 */
#include "voter-client/kiosk/plain/plain.h"

#include "crypto/mem.h"
#include "voter-client/kiosk/screen/face.h"
#include "voter-client/kiosk/session/votes.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Secret memory. */
struct plain {
	int in;
	int to;
	int facts;                /* where they go; -1: nowhere */
	bool is_terminal;
	bool is_over;             /* the input has ended */
	bool is_dead;             /* the output cannot be written */
	bool skips;               /* the rest of a line that was too long */
	bool is_whole;            /* numbers are the whole answer of a contest */
	bool has_before;
	bool has_acted;           /* since something was said last */
	uint16_t first;           /* the first name of those said last */
	bool is_turning;          /* to the language that was asked for */
	uint16_t language;
	uint32_t values[LIMIT_CHOICES + 1];
	size_t have;              /* bytes in buf */
	size_t used;              /* of them, the line that was taken */
	char buf[PLAIN_LINE_MAX];
	struct plain_out talk; /* it puts into `out` */
	size_t out_len;
	char out[4096];
	struct session before;    /* as it was when something was said last */
	struct screen screen;
};

/* --- writing --------------------------------------------------------------------------------- */

static void flush(struct plain *p)
{
	size_t done = 0;

	while (done < p->out_len && !p->is_dead) {
		ssize_t n = write(p->to, p->out + done, p->out_len - done);

		if (n > 0)
			done += (size_t)n;
		else if (errno != EINTR && errno != EAGAIN)
			p->is_dead = true;
	}
	mem_wipe(p->out, p->out_len);
	p->out_len = 0;
}

static void put(void *ctx, const char *text, size_t len)
{
	struct plain *p = ctx;

	while (len > 0) {
		size_t room = sizeof(p->out) - p->out_len;
		size_t part = len < room ? len : room;

		memcpy(p->out + p->out_len, text, part);
		p->out_len += part;
		text += part;
		len -= part;
		if (p->out_len == sizeof(p->out))
			flush(p);
	}
}

static void put_text(struct plain *p, const char *text)
{
	put(p, text, strlen(text));
}

static void prompt(struct plain *p)
{
	if (p->is_terminal)
		put_text(p, "> ");
	flush(p);
}

/* --- speaking -------------------------------------------------------------------------------- */

static void clear_terminal(struct plain *p)
{
	if (p->is_terminal)
		put_text(p, "\033[H\033[2J\033[3J");
}

/* Only in a contest does a line change something and leave the question as it was. */
static bool is_refusal(const struct plain *p, const struct session *s)
{
	return p->screen.is_message || s->at != AT_CONTEST || s->over != OVER_NONE;
}

/* A new question, or one line about the last answer. */
static void speak(struct plain *p, const struct session *s)
{
	bool is_new = !p->has_before || !session_is_same_screen(s, &p->before);

	if (is_new && p->has_before && p->before.at == AT_END && s->at != AT_END)
		clear_terminal(p);
	if (is_new) {
		p->first = 0;
		p->is_whole = p->talk.is_for_program;
	}
	if (p->screen.is_message || !is_new) {
		if (p->talk.is_for_program && is_refusal(p, s))
			put_text(p, "! ");
		plain_answer(&p->talk, s, p->has_before ? &p->before : s, &p->screen);
	}
	if (is_new)
		plain_ask(&p->talk, s, &p->screen, p->first);
}

/* The polls close, or few minutes are left.  Programs have no use for that. */
static bool is_hurry(const struct plain *p, const struct session *s)
{
	return !p->talk.is_for_program && (s->notice == NOTICE_HURRY || s->notice == NOTICE_CLOSED) &&
	       (p->before.notice != s->notice || p->before.notice_number != s->notice_number);
}

static void plain_show(void *ctx, const struct session *s)
{
	struct plain *p = ctx;
	bool is_on_its_way = p->is_turning && p->language != s->set.language;

	/* Time passes without a word, until it runs out. */
	if (p->has_before && session_is_same_screen(s, &p->before) && !p->has_acted && !is_hurry(p, s))
		return;
	session_screen(s, &p->screen);
	if (!is_on_its_way)
		speak(p, s);
	p->before = *s;
	p->has_before = true;
	p->has_acted = false;
	if (!is_on_its_way && !p->screen.is_waiting)
		prompt(p);
	flush(p);
}

static void plain_tell(void *ctx, const char *key, const char *value)
{
	struct plain *p = ctx;
	char line[LIMIT_PATH_BYTES + 64];
	int len = snprintf(line, sizeof(line), "%s=%s\n", key, value);

	if (p->facts >= 0 && len > 0 && write(p->facts, line, (size_t)len) != len)
		p->facts = -1;
	if (!p->talk.is_for_program)
		return;
	put_text(p, line);
	flush(p);
}

/* --- reading --------------------------------------------------------------------------------- */

static void drop_used(struct plain *p)
{
	memmove(p->buf, p->buf + p->used, p->have - p->used);
	mem_wipe(p->buf + p->have - p->used, p->used);
	p->have -= p->used;
	p->used = 0;
}

static bool is_readable(int fd)
{
	struct pollfd pfd = { .fd = fd, .events = POLLIN };

	return poll(&pfd, 1, 0) > 0;
}

/* Get more bytes.  ST_AGAIN when there are none now, ST_NOT_FOUND at the end. */
static enum status fill(struct plain *p)
{
	ssize_t n;

	if (p->have == sizeof(p->buf)) {   /* a line that is too long: forget it */
		p->used = p->have;
		drop_used(p);
		p->skips = true;
	}
	if (p->is_over || p->is_dead)
		return ST_NOT_FOUND;
	if (!is_readable(p->in))
		return ST_AGAIN;
	n = read(p->in, p->buf + p->have, sizeof(p->buf) - p->have);
	if (n < 0)
		return errno == EINTR || errno == EAGAIN ? ST_AGAIN : ST_NOT_FOUND;
	if (n == 0) {
		p->is_over = true;
		return ST_NOT_FOUND;
	}
	p->have += (size_t)n;
	return ST_OK;
}

/* The next whole line, at buf, without its end.  The last may lack its newline. */
static enum status next_line(struct plain *p, size_t *len)
{
	enum status st = ST_OK;
	const char *end;

	drop_used(p);
	while ((end = memchr(p->buf, '\n', p->have)) == NULL && st == ST_OK)
		st = fill(p);
	if (end == NULL && (st != ST_NOT_FOUND || p->have == 0))
		return st;
	*len = end == NULL ? p->have : (size_t)(end - p->buf);
	p->used = end == NULL ? p->have : *len + 1;
	return ST_OK;
}

/* --- acts ------------------------------------------------------------------------------------ */

/* The next page of names; after the last the first. */
static void more(struct plain *p, const struct session *s)
{
	p->first = (uint16_t)(p->first + PLAIN_PAGE);
	if (p->first >= manifest_named(votes_contest(s, s->place)))
		p->first = 0;
	plain_names(&p->talk, s, &p->screen, p->first);
}

/* What the session must be told before a line can be looked at. */
static bool clears_the_way(struct plain *p, const struct session *s,
                           struct session_event *event)
{
	bool is_done = s->at == AT_END && s->over == OVER_NONE && p->talk.is_for_program;

	p->is_turning = p->is_turning && p->language != s->set.language;
	/* The next language, until it is the right one. */
	*event = (struct session_event){ .kind = EV_COMMAND,
	                                 .number = p->is_turning ? CMD_LANGUAGE : CMD_DONE };
	return p->is_turning || is_done;
}

static bool is_yes(const char *line, size_t len)
{
	return len == 3 && memcmp(line, "yes", 3) == 0;
}

/* Whoever types anything is still there; what was typed is then taken for itself. */
static bool shows_life(struct plain *p, const struct session *s, struct session_event *event)
{
	if (s->over != OVER_STILL)
		return false;
	p->used = 0;
	*event = (struct session_event){ .kind = EV_COMMAND, .number = CMD_STILL };
	return true;
}

/* What the face answers itself.  False: the session is told. */
static bool answers(struct plain *p, const struct session *s, const struct session_event *event,
                    enum plain_wish wish, size_t len)
{
	switch (wish) {
	case PLAIN_EVENT:
		p->is_whole = p->is_whole && event->kind != EV_ANSWER;
		return false;
	case PLAIN_LANGUAGE:
		p->language = (uint16_t)event->number;
		p->is_turning = true;
		return false;
	case PLAIN_AGAIN:
		plain_ask(&p->talk, s, &p->screen, p->first);
		break;
	case PLAIN_MORE:
		more(p, s);
		break;
	case PLAIN_SPELL:
		plain_spell(&p->talk, s, &p->screen);
		break;
	case PLAIN_HAS:
		plain_has(&p->talk, s, event->number);
		break;
	case PLAIN_NAMES:
		plain_found(&p->talk, s, p->buf, len);
		break;
	case PLAIN_DOUBT:
		plain_doubt(&p->talk, s, event);
		break;
	}
	prompt(p);
	return true;
}

static enum status next_act(struct plain *p, const struct session *s, struct session_event *event)
{
	enum plain_wish wish;
	enum status st;
	size_t len;

	if (clears_the_way(p, s, event))
		return ST_OK;
	while ((st = next_line(p, &len)) == ST_OK) {
		if (p->skips) {
			p->skips = false;
			*event = (struct session_event){ .kind = EV_BAD_INPUT };
			return ST_OK;
		}
		if (!is_yes(p->buf, len) && shows_life(p, s, event))
			return ST_OK;
		wish = plain_parse(event, p->values, s,
		                   p->is_whole            ? PLAIN_WHOLE :
		                   p->talk.is_for_program ? PLAIN_PROGRAM :
		                                            PLAIN_PERSON,
		                   p->buf, len);
		if (answers(p, s, event, wish, len))
			continue;
		if (wish == PLAIN_EVENT || clears_the_way(p, s, event))
			return ST_OK;
	}
	return st;
}

static enum status plain_next(void *ctx, const struct session *s, struct session_event *event)
{
	struct plain *p = ctx;
	enum status st = next_act(p, s, event);

	p->has_acted = p->has_acted || st == ST_OK;
	return st;
}

/* --- ending ---------------------------------------------------------------------------------- */

static void plain_forget(void *ctx)
{
	struct plain *p = ctx;

	screen_wipe(&p->screen);
	mem_wipe(p->values, sizeof(p->values));
	mem_wipe(&p->before, sizeof(p->before));
	p->has_before = false;
	clear_terminal(p);
	flush(p);
}

static void plain_end(void *ctx)
{
	plain_forget(ctx);
	mem_secret_free(ctx);
}

enum status plain_open(struct face *out, int in, int to, int facts)
{
	struct plain *p = mem_secret_alloc(sizeof(*p));

	if (p == NULL)
		return ST_NO_MEMORY;
	p->in = in;
	p->to = to;
	p->facts = facts;
	p->is_terminal = isatty(in) == 1 && isatty(to) == 1;
	p->talk = (struct plain_out){ put, p, .is_for_program = !p->is_terminal && facts < 0 };
	*out = (struct face){ .ctx = p,
		                  .fd = in,
		                  .can.confirms_test = p->is_terminal && facts < 0,
		                  .show = plain_show,
		                  .next = plain_next,
		                  .tell = plain_tell,
		                  .forget = plain_forget,
		                  .end = plain_end,
		                  .has_script = p->talk.is_for_program || facts >= 0 };
	return ST_OK;
}
