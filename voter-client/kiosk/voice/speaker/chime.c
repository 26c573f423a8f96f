/*
 * chime.c: the two-tone chime that calls a poll worker (speaker.h).
 *
 * Each tone is a damped sine wave, computed from its previous two samples by a linear recurrence.
 */
#include "voter-client/kiosk/voice/speaker/speaker.h"

enum { TONE_SAMPLES = SPEAKER_RATE / 2 };

/* swing: 2 * cos(2 * pi * frequency / SPEAKER_RATE); first: sin of the same angle. */
static bool ring(const struct speaker_sink *sink, double swing, double first)
{
	static const double DECAY = 0.9996;
	int16_t samples[TONE_SAMPLES];
	double before = 0, now = first * 12000;

	for (size_t i = 0; i < TONE_SAMPLES; i++) {
		double next = DECAY * swing * now - DECAY * DECAY * before;

		samples[i] = (int16_t)now;
		before = now;
		now = next;
	}
	return sink->emit(sink->ctx, samples, TONE_SAMPLES);
}

void chime_ring(const struct speaker_sink *sink)
{
	if (ring(sink, 1.937460, 0.248176))      /* 880 Hz */
		(void)ring(sink, 1.964740, 0.186963); /* 660 Hz */
}
