/*
 * screen.c: line mode, and the commands of both modes (screen.h).
 */
#include "tally-server/join/screen/screen.h"

#include "common/base/clock.h"
#include "common/prompt/busy.h"
#include "common/prompt/frame.h"
#include "common/prompt/prompt.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { SHORT_WAIT_MS = 3000 };

/* Verifying a long archive draws a line of progress on standard error, which would spoil the
 * prompt. */
static void mute_errors(bool mutes)
{
	static int terminal = -1, null = -1;

	if (terminal < 0) {
		terminal = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
		null = open("/dev/null", O_WRONLY | O_CLOEXEC);
	}
	(void)dup2(mutes ? null : terminal, STDERR_FILENO);
}

void screen_open(struct screen *s)
{
	*s = (struct screen){ .is_full = frame_is_open() };
	if (s->is_full)
		canvas_catch_signals();
}

void screen_close(struct screen *s, bool has_messages)
{
	if (s->is_full)
		frame_signal(has_messages ? FRAME_CLEAR : FRAME_PAGE);
	mute_errors(false);
	notices_free(&s->said);
}

bool screen_must_close(void)
{
	return canvas_must_stop != 0;
}

bool screen_was_left(const struct fault *fault)
{
	return frame_was_left() && talk_is_interruption(fault);
}

void screen_lend(struct screen *s)
{
	struct phrase title = phrase("%s", s->title != NULL ? s->title : "");

	title.text[0] = (char)toupper((unsigned char)title.text[0]);
	if (s->is_full)
		prompt_page(title.text);
	else if (s->has_prompt)
		printf("\n");
	s->has_prompt = s->is_typing = false;
	mute_errors(false);
}

/* In line mode, nobody waits while the view is on display. */
void screen_begin_wait(const struct screen *s)
{
	mute_errors(s->has_prompt);
	if (!s->has_prompt)
		busy_begin(busy_print);
}

/* --- line mode ------------------------------------------------------------------------------- */

/* A command, a path, a code or a second sentence belongs to the message before it. */
static size_t paragraph_len(const struct notices *n, size_t first)
{
	size_t end = first + 1;

	while (end < n->count && (n->list[end].sign == TALK_VERBATIM ||
	                          (n->list[end].sign == TALK_LIST && n->list[end].text[0] == ' ')))
		end++;
	return end - first;
}

static bool has_paragraph(const struct notices *n, const struct notice *paragraph, size_t len)
{
	for (size_t first = 0; first < n->count; first += paragraph_len(n, first)) {
		size_t same = 0;

		while (same < len && first + same < n->count &&
		       n->list[first + same].sign == paragraph[same].sign &&
		       strcmp(n->list[first + same].text, paragraph[same].text) == 0)
			same++;
		if (same == len)
			return true;
	}
	return false;
}

/* Adds the paragraphs of `now` that `before` lacks. */
static void add_news(struct notices *to, const struct notices *now, const struct notices *before)
{
	for (size_t first = 0, len; first < now->count; first += len) {
		len = paragraph_len(now, first);
		if (!has_paragraph(before, now->list + first, len))
			notices_append(to, &(struct notices){ .list = now->list + first, .count = len });
	}
}

/* Most waits end within moments, and are not worth speaking.  Adds the other lines of the view. */
static void add_lasting_lines(struct notices *to, struct screen *s, const struct officials_view *v)
{
	struct notices all = { .count = 0 };
	const char *wait = "";
	bool is_short;

	for (size_t i = 0; i < v->awaited.count && v->charts == 0; i++)
		if (v->awaited.list[i].sign == TALK_WAIT)
			wait = v->awaited.list[i].text;
	if (strncmp(wait, s->wait.text, PHRASE_BYTES - 1) != 0) {
		s->wait = phrase("%.*s", PHRASE_BYTES - 1, wait);
		s->wait_since_ms = clock_mono_ms();
	}
	is_short = !s->wants_all && clock_mono_ms() < s->wait_since_ms + SHORT_WAIT_MS;
	if (s->wants_all)
		s->wait_since_ms = 0;
	view_add_lines(&all, v);
	for (size_t first = 0, len; first < all.count; first += len) {
		len = paragraph_len(&all, first);
		if (!is_short || strcmp(all.list[first].text, wait) != 0)
			notices_append(to, &(struct notices){ .list = all.list + first, .count = len });
	}
	notices_free(&all);
}

/* A screen reader speaks whatever is printed.  After a dialogue, only the next step is repeated. */
static void print_changes(struct screen *s, const struct officials_view *v,
                          struct notices *messages)
{
	const struct notices nothing = { .count = 0 };
	struct notices now = { .count = 0 }, news = { .count = 0 };

	add_lasting_lines(&now, s, v);
	if (notices_have_stop(&s->said) && !notices_have_stop(&now) && !notices_have_stop(&v->next))
		notices_add(&news, TALK_OK, "What was marked STOP no longer applies.");
	add_news(&news, &now, s->wants_all ? &nothing : &s->said);
	if (s->wants_all) {
		notices_append(&news, &v->margin);
		notices_append(&news, &v->advice);
	}
	add_news(&news, &v->next, s->wants_all || !s->has_prompt ? &nothing : &s->said);
	if (s->wants_all)
		view_add_commands(&news, v);
	else if (s->said.count == 0 && v->commands > 0)
		notices_add(&news, TALK_PLAIN,
		            "Changes appear by themselves. For everything, and the commands, press Enter.");
	if (news.count > 0 || messages->count > 0 || !s->has_prompt) {
		screen_lend(s);
		notices_flush(messages);
		notices_flush(&news);
		printf("> ");
		(void)fflush(stdout);
	}
	notices_append(&now, &v->next);
	notices_free(&s->said);
	s->said = now;
	s->has_prompt = true;
	s->wants_all = false;
}

void screen_show(struct screen *s, const struct officials_view *v, struct notices *messages)
{
	s->title = NULL;
	if (!s->is_full) {
		print_changes(s, v, messages);
		return;
	}
	screen_send(v, messages);
	screen_send_commands(v);
}

/* --- input ----------------------------------------------------------------------------------- */

static enum screen_input read_line(struct screen *s, char line[static TALK_LINE])
{
	const ssize_t len = read(STDIN_FILENO, line, TALK_LINE - 1);

	s->has_prompt = false;
	if (len <= 0) { /* Ctrl-D, or the window was closed */
		printf("\n");
		return SCREEN_CLOSED;
	}
	line[len] = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	s->wants_all = line[0] == '\0';
	return SCREEN_COMMAND;
}

static enum screen_input read_reply(struct screen *s, char line[static TALK_LINE])
{
	struct frame_reply r;

	if (!frame_receive(&r))
		return SCREEN_CLOSED;
	memcpy(line, r.text, TALK_LINE);
	explicit_bzero(r.text, sizeof(r.text));
	s->is_typing = r.kind == REPLY_TYPING && line[0] != '\0';
	return r.serial == 0 && r.kind == REPLY_ANSWER ? SCREEN_COMMAND : SCREEN_NOTHING;
}

enum screen_input screen_read(struct screen *s, char line[static TALK_LINE])
{
	return s->is_full ? read_reply(s, line) : read_line(s, line);
}
