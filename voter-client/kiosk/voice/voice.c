/*
 * voice.c: adds speech to a front end, by sending the audio prompts to a voter-voice child process.
 *
 * speaker/main.c describes the line protocol.
 */
#include "voter-client/kiosk/voice/voice.h"

#include "common/base/clock.h"
#include "common/base/sibling.h"
#include "common/words/words.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/voice/aloud.h"
#include "voter-client/kiosk/voice/clips.h"
#include "voter-client/kiosk/voice/names.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
	FIRST_REPLY_MS = 30000,     /* time-out of the first reply, allowing for a slow boot */
	ANSWER_MS = 100,
	CALL_VOLUME = 140,          /* percent */
	TRIAL_MS = 20000,
	ANSWER_BYTES = 256,
	REQUEST_BYTES = 8192,
	SAID_BYTES = REQUEST_BYTES - 64,
	OUT_BYTES = 1 << 18,        /* more than voter-voice can queue */
	STUCK_MS = 5000
};

static const char PROGRAM[] = "voter-voice";

/* Kept in locked memory, because it holds a copy of the session. */
struct voice {
	struct voice_config c;
	struct clips *clips;
	int written;              /* the transcript file; -1: none */
	struct sibling speaker;
	bool has_card;
	bool is_quiet;            /* the child has finished all requests */
	bool speaks[LIMIT_LANGUAGES];   /* whether each election language has a voice */
	size_t languages;         /* how many of those the child has reported */
	bool has_jack;            /* the machine can tell whether headphones are plugged in */
	bool is_plugged;
	bool was_plugged;         /* as last reported to the session */
	bool has_begun;           /* the current prompt has already interrupted the last */
	bool has_before;
	bool was_heard;           /* `before` was spoken */
	struct session_settings told;   /* speed, volume and pause, as last sent to the child */
	struct session before;
	struct face face;         /* the visual front end that this one wraps */
	size_t have;
	char in[ANSWER_BYTES];
	char said[SAID_BYTES];
	char request[REQUEST_BYTES];
	size_t out_len;           /* requests that the child has not read yet */
	char out[OUT_BYTES];
	uint64_t read_ms;         /* when the child last accepted data */
	struct screen screen;
};

/* --- the process ----------------------------------------------------------------------------- */

static void end_process(struct voice *v)
{
	sibling_end(&v->speaker);
	v->have = 0;
	mem_wipe(v->out, v->out_len);
	v->out_len = 0;
	v->told = (struct session_settings){ .speed = UINT8_MAX };
}

static enum status begin_process(struct voice *v)
{
	const char *const argv[] = { PROGRAM, "--card", v->c.card, NULL };

	end_process(v);
	return sibling_start(&v->speaker, argv);
}

/* --- replies ---------------------------------------------------------------------------------- */

static void take_answer(struct voice *v, const char *line)
{
	if (strncmp(line, "card ", 5) == 0) {
		v->has_card = strcmp(line + 5, "yes") == 0;
		v->has_jack = false; /* the previous child may have had another card */
	} else if (strncmp(line, "jack ", 5) == 0) {
		const bool is_in = strcmp(line + 5, "in") == 0;

		/* A loose plug has made the child drop its speech, so the screen is read again. */
		if (is_in && !v->is_plugged && v->was_plugged)
			v->was_plugged = v->was_heard = false;
		v->has_jack = true;
		v->is_plugged = is_in;
	} else if (strncmp(line, "speaks ", 7) == 0 && v->languages < LIMIT_LANGUAGES) {
		v->speaks[v->languages++] = strstr(line, " yes") != NULL;
	} else if (strcmp(line, "quiet") == 0) {
		v->is_quiet = true;
	}
}

/* Handles the child's pending replies.  Returns false if it has ended. */
static bool read_answers(struct voice *v, int wait_ms)
{
	struct pollfd pfd = { .fd = v->speaker.fd, .events = POLLIN };
	char *end;
	ssize_t n;

	while (v->speaker.pid != 0 && poll(&pfd, 1, wait_ms) > 0) {
		n = recv(v->speaker.fd, v->in + v->have, sizeof(v->in) - v->have, MSG_DONTWAIT);
		if (n <= 0)
			return n < 0 && (errno == EAGAIN || errno == EINTR);
		v->have += (size_t)n;
		wait_ms = 0;
		while ((end = memchr(v->in, '\n', v->have)) != NULL) {
			size_t len = (size_t)(end - v->in) + 1;

			*end = '\0';
			take_answer(v, v->in);
			v->have -= len;
			memmove(v->in, end + 1, v->have);
		}
		if (v->have == sizeof(v->in))
			v->have = 0;   /* longer than any valid reply */
	}
	return v->speaker.pid != 0;
}

/* --- requests --------------------------------------------------------------------------------- */

/* Sends as much as the socket accepts without blocking, since a long ballot exceeds its buffer.  A
 * child that accepts nothing for STUCK_MS is ended, and restarted later. */
static void flush_requests(struct voice *v)
{
	uint64_t now = clock_mono_ms();
	ssize_t n;

	if (v->speaker.pid == 0 || v->out_len == 0)
		return;
	n = send(v->speaker.fd, v->out, v->out_len, MSG_DONTWAIT | MSG_NOSIGNAL);
	if (n > 0) {
		memmove(v->out, v->out + n, v->out_len - (size_t)n);
		v->out_len -= (size_t)n;
		mem_wipe(v->out + v->out_len, (size_t)n);
		v->read_ms = now;
	} else if ((errno != EAGAIN && errno != EINTR) || now - v->read_ms >= STUCK_MS) {
		end_process(v);
	}
}

static void queue_request(struct voice *v, size_t len)
{
	if (v->speaker.pid != 0 && v->out_len + len <= sizeof(v->out)) {
		if (v->out_len == 0)
			v->read_ms = clock_mono_ms();
		memcpy(v->out + v->out_len, v->request, len);
		v->out_len += len;
		flush_requests(v);
	}
	mem_wipe(v->request, len);
}

__attribute__((format(printf, 2, 3)))
static void ask(struct voice *v, const char *format, ...)
{
	va_list ap;
	int len;

	va_start(ap, format);
	len = vsnprintf(v->request, sizeof(v->request), format, ap);
	va_end(ap);
	if (len > 0 && (size_t)len < sizeof(v->request))
		queue_request(v, (size_t)len);
}

/* Whether only the voter can hear.  A machine without jack detection is assumed to have only
 * headphones. */
static bool is_private(const struct voice *v)
{
	return !v->has_jack || v->is_plugged;
}

/* Interrupts speech, and drops the sentences that are not sent yet.  The first request is kept,
 * because it may be partly sent, and so are settings.  The child enforces needs_headphones for
 * what follows, because its report that they are out may still be unread. */
static void stop_speech(struct voice *v, bool needs_headphones)
{
	size_t keep = 0, at = 0, len;

	for (; at < v->out_len; at += len) {
		const char *line = v->out + at, *end = memchr(line, '\n', v->out_len - at);

		len = end == NULL ? v->out_len - at : (size_t)(end - line) + 1;
		if (at > 0 && (strncmp(line, "say\t", 4) == 0 || strncmp(line, "play\t", 5) == 0))
			continue;
		memmove(v->out + keep, line, len);
		keep += len;
	}
	mem_wipe(v->out + keep, v->out_len - keep);
	v->out_len = keep;
	ask(v, needs_headphones ? "stop\tprivate\n" : "stop\n");
}

static void say_piece(struct voice *v, const char *language, const struct clips_piece *piece)
{
	const char *voice = language;
	size_t run = piece->len;

	for (size_t at = 0; at < piece->len; at += run) {
		if (v->speaks[0])   /* only if the first language has a voice */
			run = names_run(&voice, v->c.manifest, language, piece->text + at, piece->len - at);
		aloud(v->said, sizeof(v->said), voice, piece->text + at, run);
		ask(v, "say\t%s\t%s\n", voice, v->said);
		mem_wipe(v->said, strlen(v->said));
	}
}

static void play_piece(struct voice *v, const char *language, const struct clips_piece *piece,
                       uint16_t index)
{
	char path[LIMIT_PATH_BYTES];

	if (piece->file == NULL ||
	    clips_path(v->clips, index, piece->file, path, sizeof(path)) != ST_OK)
		say_piece(v, language, piece);
	else
		ask(v, "play\t%s\t%.*s\t%s\n", language, (int)piece->len, piece->text, path);
}

/* The length at which to split a long text: after a space, if possible. */
static size_t cut(const char *text, size_t len)
{
	size_t most = SAID_BYTES / 2, at = most;   /* aloud() expands the text */

	if (len <= most)
		return len;
	while (at > 0 && text[at - 1] != ' ')
		at--;
	return at == 0 ? text_fit(text, len, most) : at;
}

static void log_sentence(const struct voice *v, const char *language, const char *text)
{
	if (v->written >= 0)
		(void)dprintf(v->written, "%s\t%s\n", language, text);   /* only tests use this */
}

static void on_sentence(void *ctx, const char *language, const char *text)
{
	struct voice *v = ctx;
	uint16_t index = manifest_find_language(v->c.manifest, language);

	if (!v->has_begun)
		stop_speech(v, is_private(v));
	v->has_begun = true;
	log_sentence(v, language, text);
	while (*text != '\0') {
		struct clips_piece piece = clips_next(v->clips, index, text);

		piece.len = cut(piece.text, piece.len);
		play_piece(v, language, &piece, index);
		text += piece.len;
	}
}

/* --- settings -------------------------------------------------------------------------------- */

static void send_settings(struct voice *v, const struct session_settings *set)
{
	static const unsigned int speed[SETTING_SPEEDS] = { 60, 75, 90, 100, 125, 160, 200 };
	static const unsigned int volume[SETTING_VOLUMES] = { 15, 25, 40, 60, 85, 110, 140 };

	assert(set->speed < SETTING_SPEEDS && set->volume < SETTING_VOLUMES);
	if (set->speed != v->told.speed || set->volume != v->told.volume)
		ask(v, "speed\t%u\nvolume\t%u\n", speed[set->speed], volume[set->volume]);
	if (set->is_paused != v->told.is_paused)
		ask(v, set->is_paused ? "pause\n" : "go\n");
	v->told = *set;
}

/* --- calling for help ------------------------------------------------------------------------- */

/* Sounds a chime and a loud request for a poll worker, when a locked ballot is abandoned or the
 * voter asks for help. It is called only while the screens are not being read aloud. */
static void call(struct voice *v, const struct session *s)
{
	const char *l = v->c.manifest->languages[s->c.first.language];
	bool is_called = s->over == OVER_CALL || s->over == OVER_CALLED;   /* over: the overlay */
	bool was_called = v->has_before && v->before.over == s->over;

	if (!is_called || was_called || (v->speaker.pid == 0 && begin_process(v) != ST_OK))
		return;
	send_settings(v, &s->set);
	stop_speech(v, false);
	ask(v, "volume\t%u\nchime\n", CALL_VOLUME);
	v->told.speed = UINT8_MAX;
	v->has_begun = true;
	on_sentence(v, l, words_in(l, "Please come to this voting machine."));
}

/* --- the front end with speech ---------------------------------------------------------------- */

static enum spoken_input input_of(const struct voice *v, const struct session *s)
{
	if (s->set.scan != 0)
		return INPUT_ONE_SWITCH;
	return v->face.has_switches != NULL && *v->face.has_switches ? INPUT_SWITCHES : INPUT_KEYS;
}

/* Asks for headphones if the voter has turned speech on without them. */
static void ask_for_headphones(struct voice *v, const struct session *s)
{
	const char *l = v->c.manifest->languages[s->set.language];

	if (!s->set.speaks || is_private(v) || (v->has_before && v->before.set.speaks))
		return;
	if (v->speaker.pid == 0 && begin_process(v) != ST_OK)
		return;
	v->has_begun = false;
	on_sentence(v, l, words_in(l, "Please plug in headphones."));
}

/* Stops speaking. If the same voter is still listening on headphones, it says so, because a voter
 * who muted the speech by mistake would otherwise think that the kiosk has failed. */
static void fall_silent(struct voice *v, const struct session *s)
{
	const char *l = v->c.manifest->languages[s->set.language];

	stop_speech(v, is_private(v));
	if (!is_private(v) || v->before.since_ms != s->since_ms)
		return;
	v->has_begun = true;
	on_sentence(v, l, words_in(l, "The voice is off."));
	if (input_of(v, s) == INPUT_KEYS)
		on_sentence(v, l, words_in(l, "To hear it again, press M, as in mike."));
}

static void speak(struct voice *v, const struct session *s)
{
	const struct spoken_sink sink = { .emit = on_sentence, .ctx = v };
	bool is_heard = s->set.speaks && !s->set.is_muted && is_private(v);

	/* The next voter may use the headphones that the last one left plugged in. */
	if (s->at == (s->c.starts_with_code ? AT_CREDENTIAL : AT_START) &&
	    (!v->has_before || v->before.since_ms != s->since_ms))
		v->was_plugged = false;
	if (!is_heard) {
		if (v->was_heard)
			fall_silent(v, s);
		call(v, s);
		ask_for_headphones(v, s);
	} else {
		if (v->speaker.pid == 0 && begin_process(v) != ST_OK)
			return;
		send_settings(v, &s->set);
		v->has_begun = false;
		spoken_say(&sink, input_of(v, s), s, v->was_heard ? &v->before : NULL, &v->screen);
		if (v->has_begun)
			log_sentence(v, "", "");
		screen_wipe(&v->screen);
	}
	v->before = *s;
	v->has_before = true;
	v->was_heard = is_heard;
}

static void voice_show(void *ctx, const struct session *s)
{
	struct voice *v = ctx;

	v->face.show(v->face.ctx, s);
	speak(v, s);
}

/* Plugging headphones in turns speech on, and unplugging them turns it off, so that nobody else
 * hears the choices.  Returns true if *event must be passed to the session. */
static bool poll_headphones(struct voice *v, const struct session *s, struct session_event *event)
{
	bool has_changed;

	flush_requests(v);
	if (!read_answers(v, 0))
		end_process(v);
	has_changed = v->has_jack && v->is_plugged != v->was_plugged;
	v->was_plugged = v->is_plugged;
	*event = (struct session_event){ .kind = EV_COMMAND, .number = CMD_VOICE };
	if (has_changed && s->set.speaks != v->is_plugged)
		return true;
	if (has_changed)
		speak(v, s);   /* speech was already on, and waiting for headphones */
	/* Without headphones, the screen must not stay blank. */
	event->number = CMD_HIDE;
	return s->set.is_hidden && !is_private(v);
}

static enum status voice_next(void *ctx, const struct session *s, struct session_event *event)
{
	struct voice *v = ctx;

	return poll_headphones(v, s, event) ? ST_OK : v->face.next(v->face.ctx, s, event);
}

static void voice_tell(void *ctx, const char *key, const char *value)
{
	struct voice *v = ctx;

	v->face.tell(v->face.ctx, key, value);
}

/* Restarts the child, because its memory holds the voter's choices. */
static void voice_forget(void *ctx)
{
	struct voice *v = ctx;

	v->face.forget(v->face.ctx);
	screen_wipe(&v->screen);
	mem_wipe(&v->before, sizeof(v->before));
	v->has_before = false;
	v->was_heard = false;
	end_process(v);
	(void)begin_process(v);   /* on failure, the next prompt tries again */
}

static void voice_end(void *ctx)
{
	struct voice *v = ctx;

	v->face.end(v->face.ctx);
}

void voice_join(struct voice *v, struct face *face)
{
	v->face = *face;
	face->ctx = v;
	face->can.voice = true;
	face->sound = voice_lacks(v);
	face->show = voice_show;
	face->next = voice_next;
	face->tell = voice_tell;
	face->forget = voice_forget;
	face->end = voice_end;
}

/* --- starting and stopping -------------------------------------------------------------------- */

static enum status open_files(struct voice *v, struct fault *fault)
{
	/* Without recordings, everything is synthesised. */
	if (v->c.recordings != NULL &&
	    clips_open(&v->clips, v->c.recordings, v->c.manifest) == ST_NO_MEMORY)
		return ST_NO_MEMORY;
	if (v->c.written == NULL)
		return ST_OK;
	v->written = open(v->c.written, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
	return v->written >= 0 ? ST_OK : fault_set(fault, ST_IO, "%s cannot be written", v->c.written);
}

/* Starts the child and waits for its first replies: whether there is a sound card, and whether each
 * language has a voice. */
static enum status probe_child(struct voice *v, struct fault *fault)
{
	uint64_t until = clock_mono_ms() + FIRST_REPLY_MS;

	if (begin_process(v) != ST_OK)
		return fault_set(fault, ST_NOT_FOUND, "%s cannot be started", PROGRAM);
	for (uint16_t i = 0; i < v->c.manifest->languages_len; i++)
		ask(v, "speaks\t%s\n", v->c.manifest->languages[i]);
	while (v->languages < v->c.manifest->languages_len && clock_mono_ms() < until &&
	       read_answers(v, ANSWER_MS))
		continue;
	if (!v->has_card)
		return fault_set(fault, ST_NOT_FOUND, "there is no sound card, or it cannot be used");
	return ST_OK;
}

enum status voice_start(struct voice **out, const struct voice_config *c, struct fault *fault)
{
	struct voice *v = mem_secret_alloc(sizeof(*v));
	enum status st;

	*out = NULL;
	if (v == NULL)
		return ST_NO_MEMORY;
	v->c = *c;
	v->written = -1;
	if ((st = open_files(v, fault)) != ST_OK || (st = probe_child(v, fault)) != ST_OK) {
		voice_free(v);
		return st;
	}
	*out = v;
	return ST_OK;
}

struct face_sound voice_lacks(const struct voice *v)
{
	struct face_sound lacks = { .mute = NULL };

	for (uint16_t i = 0; i < v->c.manifest->languages_len; i++)
		if (!v->speaks[i])
			lacks.mute = v->c.manifest->languages[i];
	if (v->clips != NULL)
		lacks.unrecorded = clips_missing(v->clips, NULL, NULL);
	return lacks;
}

void voice_unrecorded(const struct voice *v,
                      void (*name)(void *ctx, const char *language, const char *text), void *ctx)
{
	if (v->clips != NULL)
		(void)clips_missing(v->clips, name, ctx);
}

void voice_try(struct voice *v, const char *language, const char *text)
{
	uint64_t until = clock_mono_ms() + TRIAL_MS;

	v->is_quiet = false;
	v->has_begun = true;   /* do not interrupt the current sentence */
	on_sentence(v, language, text);
	while (!v->is_quiet && clock_mono_ms() < until && read_answers(v, ANSWER_MS))
		flush_requests(v);
}

void voice_free(struct voice *v)
{
	if (v == NULL)
		return;
	end_process(v);
	if (v->written >= 0)
		(void)close(v->written);
	clips_free(v->clips);
	mem_secret_free(v);
}
