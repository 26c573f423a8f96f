/*
 * spoken.h: the audio prompts, as text (kiosk.md, "By ear").
 *
 * A prompt says what changed, then what is asked, then how to answer.  The action comes before its
 * key, because listeners best remember what they heard last.  Each part is a separate sentence.
 *
 * Invariant: the prompts depend only on the session now and at the previous prompt.  Every screen
 * and message has one, and they are enough to vote without seeing the screen.
 */
#ifndef KALPIS_VOICE_SPOKEN_H
#define KALPIS_VOICE_SPOKEN_H

#include "voter-client/kiosk/screen/screen.h"

/* Receives one sentence at a time.  `language` is one of the manifest's language tags. */
struct spoken_sink {
	void (*emit)(void *ctx, const char *language, const char *text);
	void *ctx;
};

/* The voter's input device: a keyboard; two switches, to move and to select; or a single switch
 * that selects while the focus moves by itself. */
enum spoken_input { INPUT_KEYS, INPUT_SWITCHES, INPUT_ONE_SWITCH };

/* Produces the prompts for the session `now`.  `before` is the session at the previous call, or
 * NULL to speak the whole screen.  `screen` is scratch space, and is secret. */
void spoken_say(const struct spoken_sink *sink, enum spoken_input input, const struct session *now,
                const struct session *before, struct screen *screen);

/* Spells out the current number, name or code in the spelling alphabet. */
void spoken_spelt(const struct spoken_sink *sink, const struct session *s, struct screen *screen);

/* The instruction for a command in the session's language, with %s for the key: "To cast your
 * ballot, %s." NULL if the command has none. */
const char *spoken_purpose(const struct session *s, enum session_command command);

enum { SPOKEN_LETTER_BYTES = 64 };
/* One character in the spelling alphabet: "K, as in kilo". */
void spoken_letter(char out[static SPOKEN_LETTER_BYTES], const char *language, const char *letter,
                   size_t len);

/* How somebody who cannot see finds the ballot paper, and checks it. */
const char *spoken_paper_help(const char *language);

#endif
