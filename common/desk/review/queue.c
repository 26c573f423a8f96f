/*
 * queue.c: the estimate of queue.h.  Its times are assumptions, not measurements.
 */
#include "common/desk/review/queue.h"

#include "common/desk/talk.h"
#include "common/words/words.h"

#include <sys/param.h>

enum { CARD_S = 45, QUESTION_S = 15, FURTHER_MARK_S = 5, PAPER_S = 15, EXAMPLE_VOTERS = 100 };

/* For the longest ballot. */
static unsigned int time_per_voter_s(const struct manifest *m)
{
	unsigned int most_s = 0;

	for (uint16_t style = 0; style < m->styles_len; style++) {
		unsigned int time_s = CARD_S + (m->hall.has_paper_record ? PAPER_S : 0);

		for (uint16_t i = 0; i < m->styles[style].contests_len; i++) {
			const struct manifest_contest *c = &m->contests[m->styles[style].contests[i].contest];

			time_s += QUESTION_S + FURTHER_MARK_S * (MAX(MIN(c->max, c->options_len), 1U) - 1);
		}
		most_s = MAX(most_s, time_s);
	}
	return most_s;
}

void queue_say(struct notices *to, const struct manifest *m, unsigned int machines, size_t voters)
{
	const size_t count = voters == 0 ? EXAMPLE_VOTERS : voters;
	unsigned int each_s;
	size_t minutes;

	if (!m->hall.is_set || machines == 0 || count <= machines)
		return;
	each_s = time_per_voter_s(m);
	minutes = ((count + machines - 1) / machines * each_s + 59) / 60;
	notices_add(
		to, TALK_LIST,
		words_count(words_locale(),
	                "    With %u machine, a queue of %zu voters takes about %zu minutes, at %u "
	                "seconds each.",
	                "    With %u machines, a queue of %zu voters takes about %zu minutes, at %u "
	                "seconds each.",
	                machines),
		machines, count, minutes, each_s);
}
