/*
 * registry.c: lists the rules, and turns the places that a rule returns into seats.
 */
#include "common/count/count.h"

#include "common/count/caps.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

extern const struct count_rule count_stv, count_meek, count_schulze, count_borda;
const struct count_rule *const COUNT_RULES[] = {
	&count_stv, &count_meek, &count_schulze, &count_borda, NULL
};

const unsigned int COUNT_METHOD_PROPERTIES[] = {
	[METHOD_NONE] = PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_MAJORITY,
	[METHOD_DHONDT] = PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_LOWER_QUOTA |
	                  PROPERTY_HOUSE_MONOTONE,
	[METHOD_SAINTE_LAGUE] = PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_HOUSE_MONOTONE,
	[METHOD_HARE] = PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_LOWER_QUOTA |
	                PROPERTY_UPPER_QUOTA,
};

const struct count_rule *count_find(const char *name)
{
	for (size_t i = 0; name != NULL && COUNT_RULES[i] != NULL; i++)
		if (strcmp(name, COUNT_RULES[i]->name) == 0)
			return COUNT_RULES[i];
	return NULL;
}

/* Without a ballot that prefers anybody, nobody is elected (ranked.md 3.3). */
static bool has_preference(const struct count_rule *rule, const struct count_input *in)
{
	for (uint16_t i = 0; rule->encoding == ENCODING_PAIRS && i < in->options; i++)
		for (uint16_t j = 0; j < in->options; j++)
			if (in->pairs->before[i][j] > 0)
				return true;
	return false;
}

/* protocol.md D1, D2: re-open nominations bars only those who did not win the count. */
static void seat_by_order(struct count *c, const struct count_input *in)
{
	const struct outcome_rule *rule = in->outcome;
	uint8_t place[RANKING_OPTIONS_MAX];
	uint64_t winners = 0;

	memcpy(place, c->place, sizeof(place));
	for (unsigned int s = 0; s < c->rounds_len; s++)
		winners |= c->round[s].elected;
	if (rule->has_reopen && count_has(winners, rule->reopen))
		place[rule->reopen] = (uint8_t)(__builtin_popcountll(winners) + 1);
	outcome_from_places(&c->outcome, rule, place, in->options);
}

static enum status seat_after_rounds(struct count *c, const struct count_rule *rule,
                                     const struct count_input *in)
{
	const struct outcome_rule *o = in->outcome;
	struct outcome_trace trace = { 0 };
	enum status st;

	if (!o->is_format7)
		seat_by_order(c, in);
	else if ((st = caps_apply(c, rule, in)) != ST_OK)
		return st;
	for (const struct count_round *r = c->round; r < c->round + c->rounds_len; r++)
		if (o->has_reopen && count_has(r->elected, o->reopen)) {
			trace.taken++;
			trace.by_quota += r->votes[o->reopen] >= r->quota;
		}
	for (unsigned int i = 0; i < c->earlier_len; i++)
		trace.over_cap += (uint32_t)__builtin_popcountll(c->earlier[i].over_cap);
	outcome_find_vacant(&c->outcome, o, in->options, &trace);
	return ST_OK;
}

/* outcomes.md 1.8: those who beat re-open nominations keep their order. The others share the last
 * place with it, which makes them ineligible. */
static void seat_by_pairs(struct count *c, const struct count_input *in)
{
	const struct outcome_rule *rule = in->outcome;
	uint8_t place[RANKING_OPTIONS_MAX];

	memcpy(place, c->place, sizeof(place));
	if (rule->has_reopen && rule->is_format10) {
		for (unsigned int i = 0; i < in->options; i++)
			if (in->pairs->before[i][rule->reopen] > in->pairs->before[rule->reopen][i] &&
			    !in->withdrawn[i])
				c->beats_reopen |= UINT64_C(1) << i;
		for (unsigned int i = 0; i < in->options; i++) {
			place[i] = in->withdrawn[i]              ? 0 :
			           count_has(c->beats_reopen, i) ? 1 :
			                                           (uint8_t)in->options;
			for (unsigned int k = 0; count_has(c->beats_reopen, i) && k < in->options; k++)
				if (count_has(c->beats_reopen, k) && c->place[k] < c->place[i])
					place[i]++;
		}
	}
	outcome_from_places(&c->outcome, rule, place, in->options);
}

static void seat_nobody(struct outcome *out, const struct count_input *in)
{
	for (uint16_t i = 0; i < in->options; i++)
		out->reason[i] = in->withdrawn[i] ? REASON_WITHDRAWN :
		                 outcome_is_reopen(in->outcome, i) ? REASON_REOPEN : REASON_OUTVOTED;
	outcome_find_vacant(out, in->outcome, in->options, NULL);
}

enum status count_run(struct count *out, const struct count_rule *rule,
                      const struct count_input *in)
{
	enum status st;

	assert(in->options <= RANKING_OPTIONS_MAX);
	*out = (struct count){ .outcome.kind = OUTCOME_DECIDED };
	for (unsigned int i = 0; i < in->options; i++)
		out->protected |= (uint64_t)in->outcome->is_protected[i] << i;
	if ((st = rule->count(out, in)) != ST_OK)
		return st;
	if (out->rounds_len > 0)
		return seat_after_rounds(out, rule, in);
	if (has_preference(rule, in))
		seat_by_pairs(out, in);
	else
		seat_nobody(&out->outcome, in);
	return ST_OK;
}

void count_free(struct count *c)
{
	for (; c->earlier_len > 0; c->earlier_len--)
		free(c->earlier[c->earlier_len - 1].round);
	free(c->earlier);
	free(c->round);
	c->earlier = NULL;
	c->round = NULL;
}

bool count_is_outdated(const struct count_rule *rule, const struct outcome_rule *outcome)
{
	return rule != NULL && rule->encoding == ENCODING_RANKINGS &&
	       ((outcome->has_reopen && !outcome->is_format10) ||
	        (outcome->categories_len > 0 && !outcome->is_format7));
}

const struct count *count_at(const struct count *c, unsigned int index)
{
	return index < c->earlier_len ? &c->earlier[index] : c;
}

uint8_t count_option_at(const struct count *c, unsigned int place)
{
	const uint8_t *at = memchr(c->place, (int)place, sizeof(c->place));

	return at == NULL ? COUNT_NOBODY : (uint8_t)(at - c->place);
}

uint64_t count_quota(const struct count *c)
{
	return c->rounds_len == 0 ? 0 : c->round[c->rounds_len - 1].quota;
}

uint8_t count_source(const struct count_round *r)
{
	const uint64_t set = r->eliminated | r->surplus;

	return __builtin_popcountll(set) == 1 ? (uint8_t)__builtin_ctzll(set) : COUNT_NOBODY;
}

bool count_has_quota(const struct count *c, unsigned int option)
{
	const unsigned int round = c->elected_in[option];

	return round > 0 && c->round[round - 1].votes[option] >= c->round[round - 1].quota;
}

uint64_t count_without_seat(const struct count *c, const struct outcome_rule *rule)
{
	const struct count_round *last;
	uint64_t set = 0;

	if (c->protected == 0 || c->rounds_len == 0)
		return 0;
	last = &c->round[c->rounds_len - 1];
	if (rule->no_further_places && count_has(last->elected, rule->reopen))
		return 0;
	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		set |= (uint64_t)(last->votes[i] >= last->quota) << i;
	return set & ~c->kept & ~last->elected;
}
