/*
 * lost_time.c: adds up outages, and decides who is told of them.
 */
#include "tally-server/hosted/election/lost_time.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define FIELD "%20" PRIu64
enum { RECENT_BITS = 64, STATED_PERCENT = 1, ALWAYS_OFFERED = 5 };

struct lost_time lost_time_read(const struct dir *work)
{
	char text[FORMAT_BYTES], *at = text;
	struct lost_time t;

	(void)dir_get(work, text, sizeof(text), LOST_TIME_FILE);
	t.total = strtoull(at, &at, 10);
	t.until = strtoull(at, &at, 10);
	t.recent = strtoull(at, &at, 10);
	t.fair_close = strtoull(at, &at, 10);
	t.gaps = *at == ' ' ? strtoull(at, &at, 10) : t.total;   /* 0.7.0 recorded no gaps */
	t.gaps_until = strtoull(at, &at, 10);
	return t;
}

enum status lost_time_save(const struct lost_time *t, const struct dir *work)
{
	const char *text = FORMAT(FIELD " " FIELD " " FIELD " " FIELD " " FIELD " " FIELD "\n",
	                          t->total, t->until, t->recent, t->fair_close, t->gaps, t->gaps_until);

	return dir_overwrite(work, LOST_TIME_FILE, text, strlen(text));
}

static uint64_t shift_left(uint64_t bits, uint64_t by)
{
	return by < RECENT_BITS ? bits << by : 0;
}

void lost_time_add(struct lost_time *t, struct lost_time_span outage, struct lost_time_span voting,
                   bool is_lost)
{
	const uint64_t from = MAX(MAX(outage.from, voting.from), t->until);
	const uint64_t to = outage.to < voting.to ? outage.to : voting.to;
	const uint64_t gap_to = MIN(MAX(to, outage.from + 1), voting.to);

	if (gap_to > MAX(from, t->gaps_until)) {
		t->gaps += gap_to - MAX(from, t->gaps_until);
		t->gaps_until = gap_to;
	}
	if (from >= to || !is_lost)
		return;
	t->total += to - from;
	t->recent = shift_left(t->recent, to - t->until) | ~shift_left(UINT64_MAX, to - from);
	t->until = to;
	t->fair_close = MAX(t->fair_close, voting.to) + to - from;
}

uint64_t lost_time_in_last_hour(const struct lost_time *t, uint64_t closes)
{
	uint64_t count = 0;

	for (unsigned int i = 0; i < RECENT_BITS; i++)
		if (t->until + LOST_TIME_LAST_HOUR > closes + i)
			count += t->recent >> i & 1;
	return count;
}

bool lost_time_is_stated(const struct lost_time *t, struct lost_time_span voting)
{
	return 100 * t->total > STATED_PERCENT * (MAX(voting.to, voting.from) - voting.from) ||
	       lost_time_in_last_hour(t, voting.to) > 0;
}

uint64_t lost_time_to_make_up(const struct lost_time *t, struct lost_time_span voting)
{
	const uint64_t minutes = MAX(t->fair_close, voting.to) - voting.to;

	return minutes >= ALWAYS_OFFERED || lost_time_is_stated(t, voting) ? minutes : 0;
}
