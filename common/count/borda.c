/*
 * borda.c: the Borda count, by sums of pairwise margins (docs/spec/ranked.md 3.2).
 */
#include "common/count/count.h"
#include "common/words/words.h"

static int64_t points(const struct count_input *in, uint16_t i)
{
	int64_t sum = 0;

	for (uint16_t j = 0; j < in->options; j++)
		if (!in->withdrawn[j])
			sum += (int64_t)in->pairs->before[i][j] - in->pairs->before[j][i];
	return sum;
}

static enum status borda_count(struct count *out, const struct count_input *in)
{
	for (uint16_t i = 0; i < in->options; i++)
		for (uint16_t j = 0; !in->withdrawn[i] && j < in->options; j++)
			if (j == i || (!in->withdrawn[j] && points(in, j) > points(in, i)))
				out->place[i]++;
	return ST_OK;
}

static bool stays_ahead(const struct count_input *in, uint16_t a, uint16_t b, int64_t swing)
{
	int64_t rivals = -1;

	for (uint16_t i = 0; i < in->options; i++)
		rivals += !in->withdrawn[i];
	return points(in, a) - points(in, b) > 2 * rivals * swing;
}

COUNT_RULE(borda, PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_CONDORCET_LOSER,
           .encoding = ENCODING_PAIRS, .first_format = 3, .caps_format = 4, .nist = "borda",
           .stays_ahead = stays_ahead, .title = WORDS("Points by rank (Borda)"),
           .summary = WORDS("Members rank the choices. A higher rank gives more points."),
           .sentence = WORDS("A name gains a point for each name ranked below it, and loses one "
                             "for each ranked above it."));
