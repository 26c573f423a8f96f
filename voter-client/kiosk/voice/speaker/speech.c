/*
 * speech.c: speech synthesis with espeak-ng, which no other file uses directly (speaker.h).
 */
#include "voter-client/kiosk/voice/speaker/speaker.h"

#include <espeak-ng/speak_lib.h>

#include <stdlib.h>
#include <string.h>

/* Words per minute.  espeak-ng's default of 175 is too fast to be understood reliably. */
enum { USUAL_RATE = 150 };

/* Global, because the library's callback has no context argument. */
static const struct speaker_sink *listener;

static int on_samples(short *samples, int count, espeak_EVENT *events)
{
	(void)events;
	if (samples == NULL || count <= 0 || listener == NULL)
		return 0;
	return listener->emit(listener->ctx, samples, (size_t)count) ? 0 : 1;
}

enum status speech_start(void)
{
	int rate = espeak_Initialize(AUDIO_OUTPUT_SYNCHRONOUS, SPEAKER_CHUNK_MS, NULL,
	                             espeakINITIALIZE_DONT_EXIT);

	if (rate != SPEAKER_RATE)
		return ST_NOT_FOUND;
	espeak_SetSynthCallback(on_samples);
	return ST_OK;
}

/* voice->languages is a list of strings, each preceded by a priority byte.  A zero byte ends it. */
static bool has_language(const espeak_VOICE *voice, const char *language)
{
	const char *at = voice == NULL || voice->languages == NULL ? "" : voice->languages;
	size_t len = strcspn(language, "-");

	for (; *at != '\0'; at += strlen(at) + 1)
		if (strncmp(at + 1, language, len) == 0 && (at[1 + len] == '\0' || at[1 + len] == '-'))
			return true;
	return false;
}

static bool choose(const char *language)
{
	espeak_VOICE wanted = { .languages = language };

	/* For an unknown language, espeak-ng selects some other voice, so the result is checked. */
	return espeak_SetVoiceByProperties(&wanted) == EE_OK &&
	       has_language(espeak_GetCurrentVoice(), language);
}

bool speech_speaks(const char *language)
{
	return choose(language);
}

static int words_a_minute(unsigned int speed)
{
	int rate = (int)(USUAL_RATE * speed / 100);

	return rate < espeakRATE_MINIMUM ? espeakRATE_MINIMUM :
	       rate > espeakRATE_MAXIMUM ? espeakRATE_MAXIMUM : rate;
}

/* Speaks len bytes with one voice, and pauses afterwards if they end the text. */
static enum status say_run(const char *voice, const struct speaker_tone *tone, const char *text,
                           size_t len)
{
	unsigned int flags = espeakCHARS_UTF8 | (text[len] == '\0' ? espeakENDPAUSE : 0);
	char *run;
	espeak_ERROR e;

	if (!choose(voice))
		return ST_NOT_FOUND;
	if ((run = strndup(text, len)) == NULL)
		return ST_NO_MEMORY;
	(void)espeak_SetParameter(espeakRATE, words_a_minute(tone->speed), 0);
	(void)espeak_SetParameter(espeakVOLUME, (int)tone->volume, 0);
	e = espeak_Synth(run, len + 1, 0, POS_CHARACTER, 0, flags, NULL, NULL);
	free(run);
	return e == EE_OK ? ST_OK : ST_INTERNAL;
}

enum status speech_say(const struct speaker_sink *sink, const struct speaker_tone *tone,
                       const char *language, const char *text)
{
	char voice[SCRIPT_VOICE_BYTES];
	enum status st = ST_OK;
	size_t len;

	listener = sink;
	for (; *text != '\0' && st == ST_OK; text += len) {
		len = script_run(voice, language, text);
		st = say_run(voice, tone, text, len);
		/* Without a voice for that script, the language's own voice spells it out. */
		if (st == ST_NOT_FOUND && strcmp(voice, language) != 0)
			st = say_run(language, tone, text, len);
	}
	listener = NULL;
	return st;
}

void speech_end(void)
{
	(void)espeak_Terminate();
}
