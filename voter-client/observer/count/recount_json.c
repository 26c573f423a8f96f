/*
 * recount_json.c: the output of `kalpis count --json`, which man voter-observer describes.
 *
 * A helper returns NULL if memory runs out, which makes the enclosing value fail too.
 */
#include "voter-client/observer/count/recount.h"

#include <jansson.h>
#include <stdio.h>

static void append(json_t **array, json_t *value)
{
	if (json_array_append_new(*array, value) != 0) {
		json_decref(*array);
		*array = NULL;
	}
}

static json_t *names(const struct recount *r, uint64_t set)
{
	json_t *out = json_array();

	for (unsigned int i = 0; i < r->file.candidates; i++)
		if (count_has(set, r->order[i]))
			append(&out, json_string(r->file.full_name[r->order[i]]));
	return out;
}

static json_t *numbers(const uint32_t *values, unsigned int count)
{
	json_t *out = json_array();

	for (unsigned int i = 0; i < count; i++)
		append(&out, json_integer(values[i]));
	return out;
}

static json_t *round_of(const struct recount *r, const struct count_round *round)
{
	const unsigned int candidates = r->file.candidates;
	json_t *votes = json_array();

	for (unsigned int i = 0; i < candidates; i++)
		append(&votes, json_integer((json_int_t)round->votes[i]));
	return json_pack("{s:o, s:o, s:o, s:b, s:o, s:o, s:I, s:I, s:I, s:o}",
	                 "eliminated", names(r, round->eliminated), "surplus", names(r, round->surplus),
	                 "tied", names(r, round->tied),
	                 "lot", round->tied != 0 && round->tie_round == 0,
	                 "keep", numbers(round->keep, r->rule->has_keep_factors ? candidates : 0),
	                 "votes", votes, "quota", (json_int_t)round->quota,
	                 "exhausted", (json_int_t)round->exhausted,
	                 "set_aside", (json_int_t)round->set_aside,
	                 "elected", names(r, round->elected));
}

enum status recount_print_json(const struct recount *r)
{
	const struct ballot_file *f = &r->file;
	json_t *candidates = json_array(), *rounds = json_array(), *pairs = json_array();
	json_t *notes = json_array(), *all;
	json_int_t vacant = 0;

	for (unsigned int i = 0; i < f->candidates; i++) {
		append(&candidates, json_pack("{s:s, s:i, s:s}", "name", f->full_name[i],
		                              "place", r->count.place[i],
		                              "reason", outcome_reason_name(r->count.outcome.reason[i])));
		if (r->rule->encoding == ENCODING_PAIRS)
			append(&pairs, numbers(r->pairs.before[i], f->candidates));
	}
	for (unsigned int i = 0; i < r->count.rounds_len; i++)
		append(&rounds, round_of(r, &r->count.round[i]));
	for (unsigned int i = 0; i < f->notes; i++)
		append(&notes, json_string(f->note[i]));
	for (unsigned int i = 0; i < VACANT_CAUSES; i++)
		vacant += r->count.outcome.vacant[i];
	all = json_pack("{s:b, s:s, s:s, s:i, s:i, s:i, s:o, s:b, s:o, s:I, s:o, s:o, s:i, s:o, s:o}",
	                "verified", false, "title", f->title, "rule", r->rule->name,
	                "seats", (int)r->limits.seats, "ballots", (int)r->ballots,
	                "blank", (int)r->blank, "winners", names(r, r->winners),
	                "needs_lot", r->has_lot || r->tied != 0, "tied", names(r, r->tied),
	                "vacant", vacant, "notes", notes, "candidates", candidates,
	                "decimals", (int)r->rule->decimals, "rounds", rounds, "pairs", pairs);
	if (all == NULL ||
	    (r->old_winners != r->winners &&
	     json_object_set_new(all, "old_rule_winners", names(r, r->old_winners)) != 0)) {
		json_decref(all);
		return ST_NO_MEMORY;
	}
	(void)json_dumpf(all, stdout, 0);   /* cli_done checks the stream */
	printf("\n");
	json_decref(all);
	return ST_OK;
}
