/*
 * main.c: voter-voice, which speaks for the kiosk.
 *
 * It is a separate process, so that the many audio libraries have no access to the kiosk's keys.
 * It is ended after each voter, which discards everything that it has spoken.
 *
 * It reads one request per line on standard input, with tabs between the fields:
 *
 *	say LANGUAGE TEXT              queues a text for speech synthesis
 *	play LANGUAGE TEXT FILE        queues a recording; TEXT is synthesised if it cannot be played
 *	chime                          queues the chime that calls a poll worker
 *	stop                           stops speaking, and empties the queue
 *	stop private                   the same, and what follows is only for headphones
 *	pause, go                      pauses and resumes
 *	speed PERCENT, volume PERCENT  apply from the next sentence on
 *	speaks LANGUAGE                asks whether the language has a voice
 *
 * It writes lines such as "card yes", "jack in", "speaks fr yes", "mute fr" (a text could not be
 * spoken) and "quiet" (the queue is empty).
 */
#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/base/limits.h"
#include "common/base/sandbox.h"
#include "common/text/number.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/voice/speaker/speaker.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum {
	REQUEST_BYTES = 16384,
	/* Each name on a ballot may take several requests, because different voices read its parts. */
	QUEUE_MAX = 8 * LIMIT_BALLOT_CIPHERTEXTS,
	WORDS_MAX = 4,
	JACK_BYTES = 64,
	FOLLOW_MS = 300 /* between looks at which card is the default */
};

static struct {
	const char *card;
	const char *jack;
} opt = { .card = "default" };

struct sentence {
	char *language;      /* owned; text and file are in the same allocation */
	const char *text;    /* "": the chime */
	const char *file;    /* NULL: no recording */
};

struct speaker {
	struct card *card;
	struct jack *jack;
	struct speaker_tone tone;
	bool has_voices;
	bool is_paused;
	bool is_stopped;     /* the current sentence is to be abandoned */
	bool is_private;     /* what follows the last "stop" is for headphones only */
	bool is_unplugged;   /* as last reported */
	bool is_over;        /* standard input has ended */
	size_t have;
	char in[REQUEST_BYTES];
	size_t queue_len, queue_at;
	struct sentence queue[QUEUE_MAX];
};

static void answer(const char *what, const char *language, const char *how)
{
	printf("%s%s%s%s%s\n", what, language[0] == '\0' ? "" : " ", language,
	       how[0] == '\0' ? "" : " ", how);
	if (fflush(stdout) != 0)
		exit(CLI_IO);   /* the kiosk is gone */
}

/* --- the queue -------------------------------------------------------------------------------- */

static void empty_queue(struct speaker *s)
{
	for (size_t i = s->queue_at; i < s->queue_len; i++)
		free(s->queue[i].language);
	s->queue_at = s->queue_len = 0;
}

static void stop(struct speaker *s)
{
	empty_queue(s);
	s->is_stopped = true;
	s->is_paused = false;
}

static char *copy_word(char **to, const char *word)
{
	char *at = *to;
	size_t len = strlen(word) + 1;

	memcpy(at, word, len);
	*to += len;
	return at;
}

static void add(struct speaker *s, char *const word[static WORDS_MAX])
{
	struct sentence *new = &s->queue[s->queue_len];
	size_t len = 0;
	char *room;

	for (size_t i = 1; i < WORDS_MAX && word[i] != NULL; i++)
		len += strlen(word[i]) + 1;
	if ((s->is_private && s->is_unplugged) || s->queue_len == QUEUE_MAX ||
	    (room = malloc(len)) == NULL)
		return;
	new->language = copy_word(&room, word[1]);
	new->text = copy_word(&room, word[2]);
	new->file = word[3] == NULL ? NULL : copy_word(&room, word[3]);
	s->queue_len++;
}

/* --- requests -------------------------------------------------------------------------------- */

static void set_percent(unsigned int *out, const char *text)
{
	uint64_t n;

	if (number_decode(&n, text, strlen(text), 400) == ST_OK)
		*out = (unsigned int)n;
}

static void handle_request(struct speaker *s, char *word[static WORDS_MAX])
{
	if (strcmp(word[0], "stop") == 0) {
		stop(s);
		s->is_private = word[1] != NULL && strcmp(word[1], "private") == 0;
	} else if (strcmp(word[0], "pause") == 0) {
		s->is_paused = true;
	} else if (strcmp(word[0], "go") == 0) {
		s->is_paused = false;
	} else if (strcmp(word[0], "chime") == 0) {
		char *const chime[WORDS_MAX] = { word[0], word[0], word[0] + strlen(word[0]) };

		add(s, chime);
	} else if (word[1] == NULL) {
		return;
	} else if (strcmp(word[0], "speed") == 0) {
		set_percent(&s->tone.speed, word[1]);
	} else if (strcmp(word[0], "volume") == 0) {
		set_percent(&s->tone.volume, word[1]);
	} else if (strcmp(word[0], "speaks") == 0) {
		answer("speaks", word[1], s->has_voices && speech_speaks(word[1]) ? "yes" : "no");
	} else if (word[2] != NULL && (strcmp(word[0], "say") == 0 || strcmp(word[0], "play") == 0)) {
		add(s, word);
	}
}

static void handle_line(struct speaker *s, char *line)
{
	char *word[WORDS_MAX];

	for (size_t i = 0; i < WORDS_MAX; i++)
		word[i] = i + 1 < WORDS_MAX ? strsep(&line, "\t") : line;
	handle_request(s, word);
}

static void handle_requests(struct speaker *s)
{
	char *end;
	size_t len;

	while ((end = memchr(s->in, '\n', s->have)) != NULL) {
		*end = '\0';
		len = (size_t)(end - s->in) + 1;
		handle_line(s, s->in);
		s->have -= len;
		memmove(s->in, end + 1, s->have);
	}
	if (s->have == sizeof(s->in))
		s->have = 0;   /* longer than any valid request */
}

/* --- the card and its jack -------------------------------------------------------------------- */

/* The control device for jack detection: "hw:1" for the output "plughw:1,0", and none for a
 * file. */
static const char *find_jack(char out[static JACK_BYTES])
{
	const char *card = strstr(opt.card, "hw:");

	if (opt.jack != NULL)
		return opt.jack;
	(void)snprintf(out, JACK_BYTES, "%.*s", card == NULL ? 0 : (int)strcspn(card, ","),
	               card == NULL ? "" : card);
	if (strncmp(opt.card, "file:", 5) == 0)
		return "none";
	return card == NULL ? "default" : out;
}

/* Leaves the card or the jack NULL if it cannot be used. */
static void open_card(struct speaker *s)
{
	char jack[JACK_BYTES];

	card_free(s->card);
	jack_free(s->jack);
	(void)!card_open(&s->card, opt.card);
	(void)!jack_open(&s->jack, find_jack(jack));
}

static void report_jack(struct speaker *s, bool is_in)
{
	s->is_unplugged = !is_in;
	if (s->is_private && s->is_unplugged)
		stop(s);
	answer("jack", "", is_in ? "in" : "out");
}

/* Moves to the new default card.  Without jack detection, only a USB card counts as headphones.
 * Any other may be a loudspeaker, which must not get the rest of a voter's choices. */
static void follow_default(struct speaker *s)
{
	bool is_private;

	open_card(s);
	is_private = s->jack != NULL ? jack_is_in(s->jack) : s->card != NULL && card_is_usb(s->card);
	if (!is_private)
		stop(s);
	report_jack(s, is_private);
}

/* The sound card was unplugged, and the headphones with it.  Its descriptor must be closed, or poll
 * would return at once for ever. */
static void lose_jack(struct speaker *s)
{
	jack_free(s->jack);
	s->jack = NULL;
	report_jack(s, false);
}

/* Handles the pending requests and jack events.  If `wait` is set, it waits for one. */
static void listen(struct speaker *s, bool wait)
{
	const bool follows = strcmp(opt.card, "default") == 0;
	const int wait_ms = follows ? FOLLOW_MS : -1;
	struct pollfd pfd[] = {
		{ .fd = STDIN_FILENO, .events = POLLIN },
		{ .fd = s->jack == NULL ? -1 : jack_fd(s->jack), .events = POLLIN },
	};
	ssize_t n;

	if (follows && card_default_has_changed()) {
		follow_default(s);
		return;
	}
	if (s->is_over || poll(pfd, 2, wait ? wait_ms : 0) <= 0)
		return;
	if ((pfd[1].revents & (POLLERR | POLLHUP | POLLNVAL)) != 0)
		lose_jack(s);
	else if (pfd[1].revents != 0)
		report_jack(s, jack_is_in(s->jack));
	if (pfd[0].revents == 0)
		return;
	n = read(STDIN_FILENO, s->in + s->have, sizeof(s->in) - s->have);
	if (n <= 0) {
		s->is_over = true;
		s->is_paused = false;
		return;
	}
	s->have += (size_t)n;
	handle_requests(s);
}

/* --- speaking -------------------------------------------------------------------------------- */

static bool on_sound(void *ctx, const int16_t *samples, size_t count)
{
	struct speaker *s = ctx;

	listen(s, false);
	while (s->is_paused && !s->is_stopped)
		listen(s, true);
	return !s->is_stopped && s->card != NULL && card_play(s->card, samples, count);
}

static void say_next(struct speaker *s)
{
	const struct speaker_sink sink = { .emit = on_sound, .ctx = s };
	struct sentence now = s->queue[s->queue_at++];
	enum status st = ST_NOT_FOUND;

	if (s->queue_at == s->queue_len)
		s->queue_at = s->queue_len = 0;
	s->is_stopped = false;
	if (now.text[0] == '\0') {
		chime_ring(&sink);
		st = ST_OK;
	} else if (now.file != NULL) {
		st = clip_play(&sink, &s->tone, now.file);
	}
	if (st != ST_OK && s->has_voices &&
	    speech_say(&sink, &s->tone, now.language, now.text) != ST_OK)
		answer("mute", now.language, "");
	free(now.language);
	if (s->is_stopped && s->card != NULL)
		card_drop(s->card);
}

static void speak(struct speaker *s)
{
	while (!s->is_over || s->queue_len > 0) {
		if (s->queue_len == 0) {
			listen(s, true);
		} else if (s->card == NULL) {
			empty_queue(s);
		} else {
			say_next(s);
			if (s->queue_len == 0 && s->card != NULL) {
				card_finish(s->card);
				answer("quiet", "", "");
			}
		}
	}
}

static int run(void)
{
	struct speaker *s = alloc_zero(1, sizeof(*s));

	if (s == NULL)
		return CLI_OS;
	s->tone = (struct speaker_tone){ .speed = 100, .volume = 100 };
	s->has_voices = speech_start() == ST_OK;
	(void)card_default_has_changed(); /* notes the present configuration */
	open_card(s);
	/* Both lines go out together, so the kiosk never takes this card for one without a jack. */
	printf("card %s\n", s->card != NULL ? "yes" : "no");
	if (s->jack != NULL)
		report_jack(s, jack_is_in(s->jack));
	(void)fflush(stdout);
	speak(s);
	empty_queue(s);
	card_free(s->card);
	jack_free(s->jack);
	if (s->has_voices)
		speech_end();
	free(s);
	return CLI_YES;
}

int main(int argc, char **argv)
{
	static const struct cli_option RUN[] = {
		{ "card", 'c', CLI_TEXT, &opt.card, "DEVICE",
		  "the ALSA device to play on (default: the default device)", 0, 0, false },
		{ "jack", 'j', CLI_TEXT, &opt.jack, "DEVICE",
		  "the sound card whose jack detects headphones (default: that of --card)", 0, 0, false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_command COMMANDS[] = {
		{ "run", "speak the requests that arrive on standard input", NULL, RUN, NULL, run },
		{ NULL, NULL, NULL, NULL, NULL, NULL }
	};
	static const struct cli_program program = {
		.name = "voter-voice", .commands = COMMANDS, .otherwise = "run",
		.summary = "Reads the kiosk's screens aloud.  Started by voter-client.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	return cli_main(&program, argc, argv);
}
