/*
 * card.c: audio output through ALSA (speaker.h).
 */
#include "voter-client/kiosk/voice/speaker/speaker.h"

#include "common/base/alloc.h"

#include <alsa/asoundlib.h>

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* Short enough that a key press audibly interrupts the current sentence. */
enum { CARD_LATENCY_US = 150000 };

struct card {
	snd_pcm_t *pcm;
	bool is_dead;
};

/* Suppresses ALSA's error messages, which would appear on the kiosk's screen. */
static void be_quiet(const char *file, int line, const char *function, int e, const char *format,
                     ...)
{
	(void)file;
	(void)line;
	(void)function;
	(void)e;
	(void)format;
}

enum status card_open(struct card **out, const char *device)
{
	struct card *c = alloc_zero(1, sizeof(*c));

	*out = NULL;
	if (c == NULL)
		return ST_NO_MEMORY;
	(void)snd_lib_error_set_handler(be_quiet);
	if (snd_pcm_open(&c->pcm, device, SND_PCM_STREAM_PLAYBACK, 0) != 0) {
		free(c);
		return ST_NOT_FOUND;
	}
	if (snd_pcm_set_params(c->pcm, SND_PCM_FORMAT_S16, SND_PCM_ACCESS_RW_INTERLEAVED, 1,
	                       SPEAKER_RATE, 1, CARD_LATENCY_US) != 0) {
		card_free(c);
		return ST_NOT_FOUND;
	}
	*out = c;
	return ST_OK;
}

bool card_play(struct card *c, const int16_t *samples, size_t count)
{
	while (count > 0 && !c->is_dead) {
		snd_pcm_sframes_t n = snd_pcm_writei(c->pcm, samples, count);

		if (n < 0)
			n = snd_pcm_recover(c->pcm, (int)n, 1);
		if (n < 0) {
			c->is_dead = true;
		} else {
			samples += n;
			count -= (size_t)n;
		}
	}
	return !c->is_dead;
}

void card_drop(struct card *c)
{
	if (snd_pcm_drop(c->pcm) != 0 || snd_pcm_prepare(c->pcm) != 0)
		c->is_dead = true;
}

void card_finish(struct card *c)
{
	(void)snd_pcm_drain(c->pcm);   /* if this fails, the card is gone anyway */
	if (snd_pcm_prepare(c->pcm) != 0)
		c->is_dead = true;
}

void card_free(struct card *c)
{
	if (c == NULL)
		return;
	(void)snd_pcm_close(c->pcm);
	free(c);
}

bool card_is_usb(struct card *c)
{
	snd_pcm_info_t *info = NULL;
	char *name = NULL;
	/* The driver's long name ends with the port: "Headset at usb-0000:00:14.0-1, full speed". */
	const bool is_usb = snd_pcm_info_malloc(&info) == 0 && snd_pcm_info(c->pcm, info) == 0 &&
	                    snd_card_get_longname(snd_pcm_info_get_card(info), &name) == 0 &&
	                    strstr(name, " at usb-") != NULL;

	free(name);
	snd_pcm_info_free(info);
	return is_usb;
}

bool card_default_has_changed(void)
{
	static struct timespec known;
	struct stat file;

	if (stat("/etc/asound.conf", &file) != 0 ||
	    (file.st_mtim.tv_sec == known.tv_sec && file.st_mtim.tv_nsec == known.tv_nsec))
		return false;
	known = file.st_mtim;
	(void)snd_config_update_free_global(); /* open cards keep what they need of it */
	return true;
}
