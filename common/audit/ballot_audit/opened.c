/*
 * opened.c: decodes an audited ballot's selections (ranked.md 5.1).  page/src/opened.ts does the
 * same in the browser.
 */
#include "common/audit/ballot_audit/opened.h"

#include "common/count/ranking.h"

#include <stdlib.h>

struct opened *opened_new(const struct manifest *m, const struct ballot_test *t)
{
	const size_t count = m->styles[t->body.style].ciphertexts_len;
	struct opened *out = malloc(sizeof(*out) + count * sizeof(*out->selections));

	if (out == NULL)
		return NULL;
	out->style = t->body.style;
	for (size_t i = 0; i < count; i++)
		out->selections[i] = ballot_test_selection(t, m, i);
	return out;
}

static void add(struct opened_contest *out, uint16_t option, uint32_t value)
{
	out->choice[out->count++] = (struct opened_choice){ option, value };
}

static void read_ranking(struct opened_contest *out, const struct manifest_contest *c,
                         const uint32_t *values)
{
	struct ranking r = { .len = 0 };

	if (manifest_is_mixed(c))
		out->is_invalid = !ranking_decode(&r, values, c->options_len, c->max);
	for (uint16_t i = 1; !manifest_is_mixed(c) && i < c->ciphertexts_len; i++)
		if (values[i] != 0)
			ranking_read(&r, i, c->options_len, c->max);
	for (unsigned int i = 0; i < r.len; i++)
		add(out, r.option[i], i + 1);
	out->is_blank = r.len == 0 && !out->is_invalid;
}

static void read_pairs(struct opened_contest *out, const struct manifest_contest *c,
                       const uint32_t *pairs)
{
	uint16_t wins[LIMIT_OPTIONS] = { 0 }, losses[LIMIT_OPTIONS] = { 0 };

	for (uint16_t i = 0; i < c->options_len; i++)
		for (uint16_t j = 0; j < c->options_len; j++)
			if (i != j && pairs[manifest_pair(c, i, j)] != 0) {
				wins[i]++;
				losses[j]++;
			}
	for (uint32_t ahead = 0; ahead < c->options_len; ahead++)
		for (uint16_t i = 0; i < c->options_len; i++)
			if (losses[i] == ahead && (wins[i] > 0 || !c->options[i].is_spare))
				add(out, i, wins[i] == 0 && ahead > 0 ? OPENED_LAST : ahead + 1);
}

void opened_contest(struct opened_contest *out, const struct manifest *m,
                    const struct opened *ballot, uint16_t index)
{
	const struct manifest_style_contest *at = &m->styles[ballot->style].contests[index];
	const struct manifest_contest *c = &m->contests[at->contest];
	const uint32_t *values = ballot->selections + at->first, *votes = values + c->blank;

	*out = (struct opened_contest){ .contest = at->contest };
	if (manifest_is_ranked(c) && !manifest_is_compared(c))
		read_ranking(out, c, values);
	else if (c->blank && values[0] != 0)
		out->is_blank = true;
	else if (manifest_is_compared(c))
		read_pairs(out, c, votes);
	else
		for (uint16_t i = 0; i < c->options_len; i++)
			if (votes[i] != 0)
				add(out, i, votes[i]);
}
