/*
 * speaker.h: the internal interfaces of voter-voice: sources of sound, and its output.
 *
 * Samples are 16-bit mono at SPEAKER_RATE Hz.  Volume and speed are percentages of the defaults.
 *
 * Invariant: playback that is stopped ends within one chunk.
 */
#ifndef KALPIS_SPEAKER_SPEAKER_H
#define KALPIS_SPEAKER_SPEAKER_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	SPEAKER_RATE = 22050,
	SPEAKER_CHUNK_MS = 50
};

/* A consumer of samples.  `emit` returns false to stop the source. */
struct speaker_sink {
	bool (*emit)(void *ctx, const int16_t *samples, size_t count);
	void *ctx;
};

struct speaker_tone {
	unsigned int speed;   /* percent */
	unsigned int volume;  /* percent */
};

/* --- speech.c: speech synthesis --------------------------------------------------------------- */

/* ST_NOT_FOUND: there are no voices on this machine. */
MUST_USE enum status speech_start(void);
/* Is there a voice for this language ("fr", "de-CH")? */
bool speech_speaks(const char *language);
/* ST_NOT_FOUND if there is no voice for the language. */
MUST_USE enum status speech_say(const struct speaker_sink *sink, const struct speaker_tone *tone,
                                const char *language, const char *text);
void speech_end(void);

/* --- script.c --------------------------------------------------------------------------------- */

enum { SCRIPT_VOICE_BYTES = 16 };
/* Returns the length of the first run of text that one voice reads.  `voice` is set to `language`,
 * or for a foreign script to a language that uses that script. */
size_t script_run(char voice[static SCRIPT_VOICE_BYTES], const char *language, const char *text);

/* --- clip.c: recordings ---------------------------------------------------------------------- */

/* ST_NOT_FOUND if the file cannot be opened as audio.  ST_FORMAT if it is silent, longer than
 * CLIP_SECONDS_MAX, or has an unusable rate or number of channels. */
MUST_USE enum status clip_play(const struct speaker_sink *sink, const struct speaker_tone *tone,
                               const char *path);

/* --- chime.c ---------------------------------------------------------------------------------- */

/* Plays two tones of half a second each. */
void chime_ring(const struct speaker_sink *sink);

/* --- card.c: the sound card ------------------------------------------------------------------ */

struct card;

/* `device` is an ALSA device name.  ST_NOT_FOUND if it cannot be used. */
MUST_USE enum status card_open(struct card **out, const char *device);
/* Plays the samples. Returns false if the sound card has failed or is gone. */
bool card_play(struct card *c, const int16_t *samples, size_t count);
/* Stops at once, and discards the buffered samples. */
void card_drop(struct card *c);
/* Waits until the buffered samples have been played. */
void card_finish(struct card *c);
void card_free(struct card *c);
/* Is it on a USB port, as a headset is? */
bool card_is_usb(struct card *c);
/* Has the system's configuration, which names the default card, changed since the last call?  If
 * so, the next card_open and jack_open read it again. */
bool card_default_has_changed(void);

/* --- jack.c: headphone detection -------------------------------------------------------------- */

struct jack;

/* ST_NOT_FOUND: the machine cannot tell whether headphones are plugged in. */
MUST_USE enum status jack_open(struct jack **out, const char *device);
/* The descriptor becomes readable after a change.  Then call jack_is_in. */
int jack_fd(struct jack *j);
bool jack_is_in(struct jack *j);
void jack_free(struct jack *j);

#endif
