/*
 * clip.c: plays a recording in any format that libsndfile reads, at the voter's speed and volume
 * (speaker.h).
 */
#include "voter-client/kiosk/voice/speaker/speaker.h"

#include <sndfile.h>
#include <sonic.h>

#include <string.h>

enum { CLIP_CHUNK = 1024, CLIP_SECONDS_MAX = 120, CLIP_CHANNELS_MAX = 8, CLIP_RATE_MAX = 192000 };

/* A recording whose peak is below this fraction of full scale counts as silent: the microphone was
 * off. */
static const double SILENCE = 0.005;

static bool is_supported(SNDFILE *file, const SF_INFO *info)
{
	double loudest = 0;

	return info->channels >= 1 && info->channels <= CLIP_CHANNELS_MAX && info->samplerate >= 4000 &&
	       info->samplerate <= CLIP_RATE_MAX && info->frames > 0 &&
	       info->frames <= (sf_count_t)info->samplerate * CLIP_SECONDS_MAX &&
	       sf_command(file, SFC_CALC_NORM_SIGNAL_MAX, &loudest, sizeof(loudest)) == 0 &&
	       loudest >= SILENCE;
}

/* Mixes all channels down to mono.  libsndfile scales samples to the range -1 to 1, but
 * floating-point files can exceed it, so they are clipped. */
static void mix(int16_t *out, const float *in, size_t frames, int channels)
{
	for (size_t i = 0; i < frames; i++) {
		float sum = 0;

		for (int c = 0; c < channels; c++)
			sum += in[i * (size_t)channels + (size_t)c];
		sum /= (float)channels;
		sum = sum > 1 ? 1 : sum < -1 ? -1 : sum;
		out[i] = (int16_t)(sum * INT16_MAX);
	}
}

/* Plays the samples that Sonic has ready.  Returns false if playback was stopped. */
static bool pass_on(sonicStream stretch, const struct speaker_sink *sink)
{
	int16_t samples[CLIP_CHUNK];
	int count;

	while ((count = sonicReadShortFromStream(stretch, samples, CLIP_CHUNK)) > 0)
		if (!sink->emit(sink->ctx, samples, (size_t)count))
			return false;
	return true;
}

static void play(SNDFILE *file, const SF_INFO *info, sonicStream stretch,
                 const struct speaker_sink *sink)
{
	float in[CLIP_CHUNK * CLIP_CHANNELS_MAX];
	int16_t mono[CLIP_CHUNK];
	sf_count_t frames;

	while ((frames = sf_readf_float(file, in, CLIP_CHUNK)) > 0) {
		mix(mono, in, (size_t)frames, info->channels);
		if (sonicWriteShortToStream(stretch, mono, (int)frames) == 0 || !pass_on(stretch, sink))
			return;
	}
	if (sonicFlushStream(stretch) != 0)
		(void)pass_on(stretch, sink);   /* the remaining samples */
}

enum status clip_play(const struct speaker_sink *sink, const struct speaker_tone *tone,
                      const char *path)
{
	SF_INFO info;
	SNDFILE *file;
	sonicStream stretch;
	float rate;

	memset(&info, 0, sizeof(info));
	if ((file = sf_open(path, SFM_READ, &info)) == NULL)
		return ST_NOT_FOUND;
	if (!is_supported(file, &info)) {
		(void)sf_close(file);
		return ST_FORMAT;
	}
	if ((stretch = sonicCreateStream(info.samplerate, 1)) == NULL) {
		(void)sf_close(file);
		return ST_NO_MEMORY;
	}
	/* Changing the playback rate by this factor resamples the file to SPEAKER_RATE, and keeps its
	 * pitch. */
	rate = (float)info.samplerate / SPEAKER_RATE;
	sonicSetRate(stretch, rate);
	sonicSetSpeed(stretch, (float)tone->speed / 100);
	sonicSetVolume(stretch, (float)tone->volume / 100);
	play(file, &info, stretch, sink);
	sonicDestroyStream(stretch);
	(void)sf_close(file);
	return ST_OK;
}
