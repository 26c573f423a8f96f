/*
 * result_waiting.c: counts a waiting post once for each set of candidates that it may yet lose to
 * earlier posts. It may try sets that cannot occur, but it omits none that can.
 */
#include "common/audit/result_waiting.h"

#include "common/audit/result_count.h"
#include "common/audit/result_rules.h"

#include <stdlib.h>

enum { UNSETTLED_MAX = 5 };

/* The options of a post that may still win an earlier one. Bit k of a set stands for option[k]. */
struct unsettled {
	uint16_t option[LIMIT_OPTIONS], len;
};

static enum result_status status_in(const struct result_contest *post, const char *person)
{
	const uint16_t same = manifest_find_person(post->contest, person);

	return same == MANIFEST_NONE || !post->has_outcome ? RESULT_NOT_ELECTED :
	                                                     post->option[same].status;
}

/* Returns false if an earlier post was counted again, because a lot can then unseat its winners. */
static bool find_unsettled(struct unsettled *u, const struct result_contest *c)
{
	const struct result *r = c->result;

	u->len = 0;
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		bool is_open = false;

		for (const uint8_t *at = r->manifest->counting_order; *at != c->index; at++) {
			const struct result_contest *post = &r->contests[*at];
			const enum result_status status = status_in(post, c->contest->options[i].person);

			if (post->previous != NULL)
				return false;
			is_open |= status == RESULT_TIED || status == RESULT_UNDECIDED;
		}
		if (is_open && !c->is_passed_over[i])
			u->option[u->len++] = i;
	}
	return true;
}

/* Can just this set win earlier posts? Not if a plain tie would then have too many losers. */
static bool is_possible(const struct result_contest *c, const struct unsettled *u, unsigned int set)
{
	for (const uint8_t *at = c->result->manifest->counting_order; *at != c->index; at++) {
		const struct result_contest *post = &c->result->contests[*at];
		uint32_t losers = 0;

		if (post->outcome.tied == 0 || post->ways != 1 || result_has_rules(post))
			continue;
		for (uint16_t k = 0; k < u->len; k++)
			losers += !count_has(set, k) &&
			          status_in(post, c->contest->options[u->option[k]].person) == RESULT_TIED;
		if (losers + post->rule.seats > (uint32_t)post->outcome.elected + post->outcome.tied)
			return false;
	}
	return true;
}

/* Marks the options that are not elected without this set. */
static void mark_losers(bool may_lose[static LIMIT_OPTIONS], struct result_contest *trial,
                        const struct result_contest *c, const struct unsettled *u, unsigned int set)
{
	enum status st;

	*trial = *c;
	trial->count = (struct count){ .round = NULL }; /* c owns its rounds */
	for (uint16_t k = 0; k < u->len; k++)
		trial->is_passed_over[u->option[k]] = count_has(set, k);
	st = result_count(trial, MANIFEST_NONE);
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		may_lose[i] |= st != ST_OK || trial->option[i].status != RESULT_ELECTED;
	count_free(&trial->count);
}

uint16_t result_waiting_winners(uint16_t out[static LIMIT_OPTIONS], const struct result_contest *c)
{
	bool may_lose[LIMIT_OPTIONS] = { false };
	struct result_contest *trial;
	struct unsettled u;
	uint16_t len = 0;

	if (c->waits_for == MANIFEST_NONE || c->is_annulled || !find_unsettled(&u, c) ||
	    u.len > UNSETTLED_MAX || (trial = malloc(sizeof(*trial))) == NULL)
		return 0;
	for (unsigned int set = 0; set < 1U << u.len; set++)
		if (is_possible(c, &u, set)) /* the full set always is */
			mark_losers(may_lose, trial, c, &u, set);
	free(trial);
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (!may_lose[i])
			out[len++] = i;
	return len;
}
