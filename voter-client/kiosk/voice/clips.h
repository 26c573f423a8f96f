/*
 * clips.h: human recordings, which are played in place of synthesised speech.
 *
 * FOLDER/LANGUAGE/TEXT.wav is a recording of TEXT, for example "fr/Ada Lovelace.wav".  In the file
 * name, "/" is written as "-", and a long text is cut to CLIPS_NAME_BYTES. If that makes two of the
 * election's texts identical, both are synthesised.
 *
 * Invariant: every part of a sentence is either played or synthesised, in order.
 */
#ifndef KALPIS_VOICE_CLIPS_H
#define KALPIS_VOICE_CLIPS_H

#include "common/define/manifest.h"

#include <stdbool.h>
#include <stddef.h>

enum { CLIPS_NAME_BYTES = 200, CLIPS_MAX = 4096 };

struct clips;

/* m is borrowed.  ST_NOT_FOUND: there is no such folder. */
MUST_USE enum status clips_open(struct clips **out, const char *folder, const struct manifest *m);
void clips_free(struct clips *c);

/* A piece of a sentence, len bytes at text; file: the name of its recording, or NULL. */
struct clips_piece {
	const char *text;
	size_t len;
	const char *file;
};
/* Returns the first piece of a non-empty text that is either one recording or to be synthesised.
 * Call it again with the rest of the text. */
struct clips_piece clips_next(const struct clips *c, uint16_t language, const char *text);

MUST_USE enum status clips_path(const struct clips *c, uint16_t language, const char *file,
                                char *out, size_t out_size);

/* Calls `tell`, unless it is NULL, for each name and title that has no recording, in each of the
 * election's languages.  Returns their number. */
size_t clips_missing(const struct clips *c,
                     void (*tell)(void *ctx, const char *language, const char *text), void *ctx);

#endif
