/*
 * cmd_voice.c: the command `voice`, which tests the kiosk's audio and lists texts that have no
 * recording.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/words/words.h"
#include "voter-client/kiosk/kiosk_conf.h"

#include <stdio.h>

static void tell_unrecorded(void *ctx, const char *language, const char *text)
{
	(void)ctx;
	printf("unrecorded=%s %s\n", language, text);
}

static int try_voice(const struct kiosk *k, struct voice *v)
{
	struct face_sound lacks = voice_lacks(v);

	for (uint16_t i = 0; i < k->manifest->languages_len; i++) {
		const char *l = k->manifest->languages[i];

		voice_try(v, l, words_in(l, "This kiosk speaks your language."));
	}
	if (lacks.mute != NULL)   /* a language that has no voice */
		printf("mute=%s\n", lacks.mute);
	voice_unrecorded(v, tell_unrecorded, NULL);
	if (lacks.mute == NULL && lacks.unrecorded == 0)
		printf("voice=good\n");
	return lacks.mute == NULL && lacks.unrecorded == 0 ? CLI_YES : CLI_NO;
}

static enum status start(const struct kiosk *k, struct voice **v, struct fault *fault)
{
	enum status st;

	*v = NULL;
	if (k->voice.card == NULL)
		return fault_set(fault, ST_NOT_FOUND, "speech is turned off in kiosk.ini");
	if ((st = voice_start(v, &k->voice, fault)) != ST_OK)
		fault_next(fault, "Check the sound card: list the cards with aplay -l, and set card under "
		           "[voice] in kiosk.ini.");
	return st;
}

int run_voice(void)
{
	struct fault fault = { 0 };
	struct voice *v;
	struct kiosk k;
	enum status st = kiosk_read(&k, kiosk_opt.config, &fault);
	int code;

	if (st != ST_OK) {
		kiosk_unload(&k);
		return cli_fault(&fault);
	}
	if (start(&k, &v, &fault) == ST_OK) {
		code = cli_done(try_voice(&k, v));
	} else {
		(void)cli_fault(&fault);
		code = CLI_UNAVAILABLE;
	}
	voice_free(v);
	kiosk_unload(&k);
	return code;
}
