/*
 * reopen_words.c: the sentences about re-opening that the result, `kalpis count` and ballots share.
 */
#include "common/explain/reopen_words.h"

#include "common/text/bidi.h"
#include "common/words/words.h"

#include <stdio.h>

uint64_t reopen_preferred(const struct count *c)
{
	uint64_t set = 0;

	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		set |= (uint64_t)(c->eliminated_in[i] > 0) << i;
	return set & c->beats_reopen;
}

struct reopen_ballots reopen_compare(const struct count_pile *piles, size_t len, uint16_t option,
                                     uint16_t reopen)
{
	struct reopen_ballots n = { 0 };

	for (const struct count_pile *p = piles; p < piles + len; p++) {
		const uint8_t *at = p->ranking.option, *end = at + p->ranking.len;

		while (at < end && *at != option && *at != reopen)
			at++;
		if (at < end)
			*(*at == option ? &n.above : &n.below) += p->papers;
	}
	return n;
}

const char *reopen_vacancy(char out[static REOPEN_TEXT], unsigned int seats, const char *reopen,
                           const char *tag)
{
	const char *format =
		words_count(tag,
	                "%u seat stays vacant, because those who were left at the end did not "
	                "beat “%s”, and the rules do not bring back eliminated candidates.",
	                "%u seats stay vacant, because those who were left at the end did not "
	                "beat “%s”, and the rules do not bring back eliminated candidates.",
	                seats);

	(void)snprintf(out, REOPEN_TEXT, format, seats, reopen);
	return out;
}

const char *reopen_preference(char out[static REOPEN_TEXT], struct reopen_ballots ballots,
                              const char *name, const char *reopen, const char *tag)
{
	(void)snprintf(out, REOPEN_TEXT,
	               words_in(tag, "%s was eliminated for having too few votes, "
	                             "although voters preferred this candidate to “%s” by %u to %u."),
	               name, reopen, ballots.above, ballots.below);
	return out;
}

/* voter-client/web/src/view_rules.ts has the same sentence. */
const char *reopen_ticks(char out[static REOPEN_TEXT], const struct manifest_contest *c,
                         uint16_t names, const char *tag)
{
	out[0] = '\0';
	if (!manifest_is_ranked(c) && !manifest_has_points(c) && c->max > 1 && c->outcome.has_reopen)
		(void)snprintf(out, REOPEN_TEXT,
		               words_in(tag,
		                        "Choosing “%s” counts against every "
		                        "candidate, and cancels your vote for any that you also choose."),
		               bidi_isolate(c->options[c->outcome.reopen].name.in[names]).text);
	return out;
}
