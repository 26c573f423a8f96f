/*
 * result_chart.c: rounds and scales the votes of a count in rounds.
 */
#include "common/explain/result_chart.h"

#include "common/words/words.h"

#include <stdio.h>

static uint64_t hundredths(const struct count *count, uint64_t votes)
{
	return (100 * votes + count->one / 2) / count->one;
}

static const char *votes_text(char out[static DIGITS_TEXT], const struct result_contest *c,
                              uint64_t n, const char *tag)
{
	return c->table.decimals == 0 ? digits_text(out, tag, n / 100, 0) : digits_text(out, tag, n, 2);
}

const char *result_chart_votes(char out[static DIGITS_TEXT], const struct result_contest *c,
                               uint64_t votes, const char *tag)
{
	return votes_text(out, c, hundredths(&c->count, votes), tag);
}

/* The round, from 0, whose votes decided about the option. */
static unsigned int deciding_round(const struct count *count, uint16_t option)
{
	return count->elected_in[option] > 0 ? count->elected_in[option] - 1U :
	       count->eliminated_in[option] > 1 ? count->eliminated_in[option] - 2U :
	       count->rounds_len - 1U;
}

static uint64_t deciding_votes(const struct count *count, uint16_t option)
{
	return hundredths(count, count->round[deciding_round(count, option)].votes[option]);
}

static uint64_t last_quota(const struct count *count)
{
	return hundredths(count, count->round[count->rounds_len - 1].quota);
}

/* The hundredths of a vote that fill the chart's width; at least 1. */
static uint64_t full_width(const struct result_contest *c)
{
	uint64_t most = last_quota(&c->count);

	for (uint16_t i = 0; i < c->table.options; i++)
		if (deciding_votes(&c->count, c->table.row[i]) > most)
			most = deciding_votes(&c->count, c->table.row[i]);
	return most > 0 ? most : 1;
}

void result_chart_bar(struct result_bar *out, const struct result_contest *c, uint16_t position,
                      const char *tag)
{
	const struct count *count = &c->count;
	const uint16_t option = c->table.by_place[position];
	const uint64_t full = full_width(c), votes = deciding_votes(count, option);

	*out = (struct result_bar){ .option = option,
	                            .quota = (unsigned int)(1000 * last_quota(count) / full) };
	if (count_has(count->passed_over, option))
		return;
	(void)votes_text(out->votes, c, votes, tag);
	if (count->elected_in[option] > 0)
		(void)snprintf(out->note, sizeof(out->note), words_in(tag, "round %u"),
		               (unsigned int)count->elected_in[option]);
	else if (count->eliminated_in[option] > 0)
		(void)snprintf(out->note, sizeof(out->note), words_in(tag, "out in round %u"),
		               (unsigned int)count->eliminated_in[option]);
	for (uint16_t i = 0; i < c->table.columns; i++) {
		const uint64_t then = hundredths(count, count->round[c->table.column[i]].votes[option]);
		const unsigned int end = (unsigned int)(1000 * (then < votes ? then : votes) / full);

		if (i == 0 || end > out->end[out->ends - 1])
			out->end[out->ends++] = end;
	}
}

const char *result_chart_caption(char out[static RESULT_TEXT], const struct result_contest *c,
                                 const char *tag)
{
	char quota[DIGITS_TEXT];

	(void)snprintf(out, RESULT_TEXT, words_in(tag, "Each bar starts with the first choices, and "
	               "adds the votes transferred in later rounds, so the sum of the bars can exceed "
	               "the number of ballots. The line is the final quota, %s."),
	               votes_text(quota, c, last_quota(&c->count), tag));
	return out;
}
