/*
 * voice.h: the kiosk's speech output, through voter-voice, which is a separate process.
 *
 * Invariant: serving a voter never waits for audio.  Each new action interrupts the current
 * sentence, and the process is replaced after each voter.
 */
#ifndef KALPIS_VOICE_VOICE_H
#define KALPIS_VOICE_VOICE_H

#include "common/base/fault.h"
#include "voter-client/kiosk/screen/face.h"

/* All pointers are borrowed. */
struct voice_config {
	const struct manifest *manifest;
	const char *card;          /* the ALSA output device */
	const char *recordings;    /* a folder (clips.h); NULL: none */
	const char *written;       /* a file for a transcript of all speech; NULL: none */
};

struct voice;

/* ST_NOT_FOUND if there is no sound card or voter-voice cannot be started; fault says which.  The
 * kiosk can still serve sighted voters. */
MUST_USE enum status voice_start(struct voice **out, const struct voice_config *c,
                                 struct fault *fault);
void voice_free(struct voice *v);

/* The voices and recordings that are missing for this election. */
struct face_sound voice_lacks(const struct voice *v);
/* Calls `name` for each text without a recording.  Does nothing if no recordings are configured. */
void voice_unrecorded(const struct voice *v,
                      void (*name)(void *ctx, const char *language, const char *text), void *ctx);
/* Speaks a test sentence, and waits until it has been played, for at most 20 seconds. */
void voice_try(struct voice *v, const char *language, const char *text);

/* Wraps face so that it also speaks.  v and the original front end must outlive it. */
void voice_join(struct voice *v, struct face *face);

#endif
