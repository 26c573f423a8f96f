/*
 * schulze.c: the Schulze method, by strongest paths (docs/spec/ranked.md 3.1).
 */
#include "common/count/count.h"
#include "common/words/words.h"

/* Computes the strength of the strongest path between each pair of options (Floyd-Warshall).  A
 * path is as strong as its weakest link. */
static void find_paths(uint32_t path[][RANKING_OPTIONS_MAX], const struct count_input *in)
{
	const struct count_pairs *p = in->pairs;
	const unsigned int n = in->options;

	for (unsigned int i = 0; i < n; i++)
		for (unsigned int j = 0; j < n; j++)
			path[i][j] = !in->withdrawn[i] && !in->withdrawn[j] &&
			             p->before[i][j] > p->before[j][i] ? p->before[i][j] : 0;
	for (unsigned int k = 0; k < n; k++) {
		for (unsigned int i = 0; i < n; i++) {
			for (unsigned int j = 0; i != k && j < n; j++) {
				uint32_t weakest = path[i][k] < path[k][j] ? path[i][k] : path[k][j];

				if (i != j && path[i][j] < weakest)
					path[i][j] = weakest;
			}
		}
	}
}

static enum status schulze_count(struct count *out, const struct count_input *in)
{
	uint32_t path[RANKING_OPTIONS_MAX][RANKING_OPTIONS_MAX];
	uint8_t *place = out->place;

	find_paths(path, in);
	for (unsigned int placed = 0, now = 1; now > 0; placed += now) {
		bool is_next[RANKING_OPTIONS_MAX] = { false };

		now = 0;
		for (unsigned int i = 0; i < in->options; i++) {
			is_next[i] = !in->withdrawn[i] && place[i] == 0;
			for (unsigned int j = 0; j < in->options && is_next[i]; j++)
				is_next[i] = place[j] != 0 || path[j][i] <= path[i][j];
			now += is_next[i];
		}
		for (unsigned int i = 0; i < in->options; i++)
			if (is_next[i])
				place[i] = (uint8_t)(placed + 1);
	}
	return ST_OK;
}

static bool stays_ahead(const struct count_input *in, uint16_t a, uint16_t b, int64_t swing)
{
	return (int64_t)in->pairs->before[a][b] - in->pairs->before[b][a] > swing;
}

COUNT_RULE(schulze, PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_MAJORITY |
                    PROPERTY_CONDORCET_WINNER | PROPERTY_CONDORCET_LOSER,
           .encoding = ENCODING_PAIRS, .first_format = 3, .caps_format = 4,
           .stays_ahead = stays_ahead, .title = WORDS("Head to head (Schulze)"),
           .summary = WORDS("Members rank the choices. Each is compared with every other."),
           .sentence = WORDS("Names are compared in pairs. A name that beats all others comes "
                             "first (Schulze method)."));
