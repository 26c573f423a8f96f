/*
 * result_run_off.c: says who can still get an open seat, and applies a hall's run-offs.
 */
#include "common/audit/succession/result_run_off.h"

#include "common/audit/result_count.h"

#include <string.h>

uint32_t result_open_seats(const struct result_contest *c)
{
	uint32_t given = 0;

	if (!c->has_outcome || c->is_annulled || c->outcome.kind != OUTCOME_DECIDED ||
	    !manifest_allows_run_off(c->contest))
		return 0;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		given += c->settled.is_elected[i] || c->drawn[i] > 0;
	return c->rule.seats - given;
}

/* Options that have declined or are annulled still count as tied (slate.md 3.1). */
static bool has_tie(const struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (result_can_draw(c, i))
			return true;
	return false;
}

/* Is `a` ahead of `b` by at least `lead` votes in each count? */
static bool is_ahead(const struct result_contest *c, uint16_t a, uint16_t b, uint64_t lead)
{
	for (unsigned int w = 0; w < c->ways; w++)
		if (result_votes(c, w, a) < result_votes(c, w, b) + lead)
			return false;
	return true;
}

bool result_is_contender(const struct result_contest *c, uint16_t option)
{
	const bool is_ranked = manifest_is_ranked(c->contest);

	if (!c->rule.is_format10 || c->option[option].status != RESULT_NOT_ELECTED ||
	    result_open_seats(c) == 0 || c->rule.categories_len > 0 || (is_ranked && !has_tie(c)) ||
	    result_has_won_earlier(c, option))
		return false;
	return !c->rule.has_reopen || (is_ranked ? count_has(c->count.beats_reopen, option) :
	                                           is_ahead(c, option, c->rule.reopen, 1));
}

bool result_is_equal_leader(const struct result_contest *c, uint16_t option)
{
	uint32_t equals = 0;

	if (!result_is_contender(c, option) || has_tie(c))
		return false;
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (!result_is_contender(c, i))
			continue;
		if (!is_ahead(c, option, i, 0))
			return false;
		equals += is_ahead(c, i, option, 0);
	}
	return equals > result_open_seats(c);
}

bool result_may_win_run_off(const struct result_contest *c, uint16_t option)
{
	return c->rule.is_format10 && result_open_seats(c) > 0 &&
	       (result_can_draw(c, option) || result_is_contender(c, option));
}

/* --- two votes ------------------------------------------------------------------------------- */

/* 1.1: returns the run-off's post that stands for c, or NULL. */
static const struct result_contest *post_for(const struct result *later,
                                             const struct result_contest *c)
{
	const uint16_t post = manifest_find_post(later->manifest, c->contest->id);

	return post < later->posts_len && count_has(later->manifest->run_off.posts, post) ?
	           &later->contests[post] :
	           NULL;
}

bool result_confirms_run_off(const struct result *later, const struct result_contest *c,
                             uint16_t option)
{
	const uint8_t *earlier = later->manifest->run_off.election;
	const struct result_contest *post = post_for(later, c);
	uint16_t same;

	if (post == NULL || earlier == NULL ||
	    memcmp(earlier, c->result->manifest->election_id, ELECTION_ID_BYTES) != 0)
		return false;
	same = manifest_find_option(post->contest, c->contest->options[option].id);
	return same != MANIFEST_NONE && post->option[same].status == RESULT_ELECTED;
}

/* One step of a run-off's winners towards the vote that first offered their seats. */
struct handover {
	struct result *from, *to;
	uint32_t since; /* only winners of `from` whose won_in is greater are new */
	struct result_run_off source;
};

static bool is_new_winner(const struct handover *h, const struct result_contest *post, uint16_t i)
{
	return post->option[i].status == RESULT_ELECTED && post->won_in[i] > h->since;
}

static bool can_take_seat(const struct result_contest *c, const char *id)
{
	const uint16_t same = manifest_find_option(c->contest, id);

	return same != MANIFEST_NONE && result_may_win_run_off(c, same);
}

/* 3.2. Sets *is_refused, or leaves it as it is. */
static enum status hand_over_post(bool *is_refused, const struct handover *h,
                                  const struct result_contest *post, const struct result_contest *c)
{
	const struct manifest_option *options = post->contest->options;
	enum status st = ST_OK;

	*is_refused |= h->since == 0 && result_open_seats(c) < post->rule.seats;
	if (!c->rule.is_format10)
		return ST_OK;
	for (uint16_t i = 0; i < post->contest->options_len; i++)
		*is_refused |= is_new_winner(h, post, i) && !can_take_seat(c, options[i].id);
	for (uint16_t i = 0; st == ST_OK && !*is_refused && i < post->contest->options_len; i++)
		if (is_new_winner(h, post, i) && !(*is_refused = !can_take_seat(c, options[i].id)))
			st = result_decide_run_off(h->to, c->index,
			                           manifest_find_option(c->contest, options[i].id), &h->source);
	return st;
}

static enum status hand_over(const struct handover *h)
{
	enum status st = ST_OK;

	if (h->to->posts_len == 0 && h->from->posts_len > 0) /* the earlier vote was cancelled */
		h->from->refused_posts = h->from->manifest->run_off.posts;
	for (uint16_t i = 0; st == ST_OK && i < h->to->posts_len; i++) {
		const struct result_contest *c = &h->to->contests[h->to->manifest->counting_order[i]];
		const struct result_contest *post = post_for(h->from, c);
		bool is_refused;

		if (post == NULL)
			continue;
		is_refused = count_has(h->from->refused_posts, post->index);
		st = hand_over_post(&is_refused, h, post, c);
		h->from->refused_posts |= (uint64_t)is_refused << post->index;
	}
	return st;
}

enum status result_follow_run_off(struct result *const *votes, size_t count)
{
	struct handover h = { .from = votes[count - 1], .source.vote = (uint32_t)count };
	enum status st = ST_OK;

	h.source.has_election = true;
	memcpy(h.source.election, h.from->manifest->election_id, ELECTION_ID_BYTES);
	while (st == ST_OK && h.from->manifest->previous.run_off_vote != 0) {
		uint32_t before;

		h.to = votes[h.from->manifest->previous.run_off_vote - 1];
		before = h.to->decisions;
		st = hand_over(&h);
		h.from = h.to;
		h.since = before + 1;
	}
	return st;
}
