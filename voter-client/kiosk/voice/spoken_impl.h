/*
 * spoken_impl.h: the internal interfaces of the audio prompts.
 */
#ifndef KALPIS_VOICE_SPOKEN_IMPL_H
#define KALPIS_VOICE_SPOKEN_IMPL_H

#include "common/words/words.h"
#include "voter-client/kiosk/voice/spoken.h"

enum { SPOKEN_TEXT = 2 * LIMIT_TEXT_BYTES + 512 };

struct spoken {
	const struct spoken_sink *sink;
	const struct session *s;
	const struct screen *screen;
	const char *language;
	enum spoken_input input;
	bool is_new;                 /* the whole screen is being spoken */
	char text[SPOKEN_TEXT];      /* buffer for the current sentence */
};

/* Speaks a text in the session's language, line by line.  NULL and "" are ignored. */
void spoken_text(struct spoken *t, const char *text);
/* Like spoken_text, with printf formatting. */
__attribute__((format(printf, 2, 3)))
void spoken_print(struct spoken *t, const char *format, ...);

/* Speaks a label, such as "Mayor:". */
void spoken_label(struct spoken *t, const char *text);

/* How to select with the voter's input device, such as "press Enter". */
const char *spoken_enter(const struct spoken *t);
/* Writes the instruction that leads from the focus to an item, such as "press the up arrow". */
void spoken_key(struct spoken *t, char *out, size_t out_size, uint16_t item);
/* Says how to reach or use a command's item. */
void spoken_hint(struct spoken *t, uint16_t item);
/* Like spoken_hint, for the focused item and then for the screen's other main commands, the nearest
 * first. */
void spoken_hints(struct spoken *t);
/* The index of a command's item, or items_len if there is none. */
uint16_t spoken_find(const struct spoken *t, enum session_command command);

/* Speaks a language's name in that language, with the keys that select it. */
void spoken_language(struct spoken *t, uint16_t item);
/* Speaks the character at the caret of a code, or else the caret's position or how to submit. */
void spoken_caret(struct spoken *t);
/* Speaks the focused item. */
void spoken_focus(struct spoken *t);
/* Speaks the whole screen. */
void spoken_screen(struct spoken *t);
/* Names the key for help and settings. */
void spoken_help(struct spoken *t);
/* Says how many options there are, and how to reach the first. */
void spoken_offer(struct spoken *t);
/* Says how to continue from the current contest. */
void spoken_next_step(struct spoken *t);
/* Spells out the current number, name or code. */
void spoken_spell(struct spoken *t);

#endif
