/*
 * api_understood.c: builds `envelopes`, `unused`, `proxies` and `weights` of the Findings
 * (openapi.yaml).
 */
#include "tally-server/hosted/election/api/api_understood.h"

#include "tally-server/officer/register/values.h"
#include "tally-server/officer/screening/proxies.h"
#include "tally-server/officer/screening/screening.h"

#include <string.h>

enum { ENVELOPES_MAX = 500, EXAMPLES = 3, STATUSES = 8 };

void api_understood_begin(struct api_understood *u, const struct voters *v, const struct postal *p)
{
	postal_doubts_begin(&u->doubts, v, p);
	u->doubtful = json_array();
	u->plain = json_array();
}

bool api_understood_add_letter(struct api_understood *u, size_t row, uint32_t id)
{
	const struct postal_doubts *d = &u->doubts;
	char what[FINDING_BYTES], name[VOTERS_NAME_BYTES], address[POSTAL_BYTES], *rest = address;
	const bool is_doubtful = postal_doubts_check(what, d, row);
	json_t *list = is_doubtful ? u->doubtful : u->plain;

	if (json_array_size(list) < ENVELOPES_MAX) {
		json_t *lines = json_array();

		voters_name(name, d->v, &(struct voter){ .row = (uint32_t)row });
		postal_get(address, d->postal, d->v->table, row);
		while (rest != NULL && rest[0] != '\0')
			json_append(lines, api_string(strsep(&rest, "|")));
		json_append(list, json_pack("{so so so so*}", "row", api_integer(id), "name",
		                            api_string(name), "lines", lines, "doubt",
		                            is_doubtful ? api_sentence(what) : NULL));
	}
	return is_doubtful && d->has_columns;
}

static void add_column(json_t *unused, const struct voters *v, uint32_t column, const char *kind,
                       size_t examples)
{
	json_t *values = json_array();
	char text[FINDING_BYTES];
	struct values all;

	values_count(&all, v, column);
	for (unsigned int i = 0; i < all.count && json_array_size(values) < examples; i++)
		if (all.of[i].text[0] != '\0')
			json_append(values, api_string(values_text(text, &all, i)));
	if (json_array_size(values) > 0)
		json_append(unused, json_pack("{so ss sO}", "column", api_integer(column), "kind", kind,
		                              "values", values));
	json_decref(values);
}

static void add_proxy(void *list, size_t member, size_t holder, const char *name)
{
	json_append(list, json_pack("{so so so}", "member", api_integer(member), "holder",
	                            api_integer(holder), "name", api_string(name)));
}

static void put_proxies(json_t *findings, const struct voters *v)
{
	struct findings found = { .notes = 0 };

	proxies_find(v, &found, add_proxy, json_put(findings, "proxies", json_array()));
	for (size_t i = 0; i < found.notes; i++)
		json_append(json_object_get(findings, "notes"), api_sentence(found.note[i]));
}

void api_understood_put(json_t *findings, const struct api_understood *u, bool is_meeting)
{
	const struct voters *v = u->doubts.v;
	const unsigned int width = columns_width(v->table);
	json_t *unused = json_array();

	for (uint32_t i = 0; i < width; i++) {
		const enum screening_kind kind = screening_kind(v, i);

		if (kind == SCREENING_EXPIRY)
			add_column(unused, v, i, "expiry", EXAMPLES);
		else if (u->doubts.is_unused[i] && !is_meeting)
			add_column(unused, v, i, "address", EXAMPLES);
		else if (kind == SCREENING_STATUS &&
		         postal_part_of(v->table, &v->columns, i) == POSTAL_UNKNOWN)
			add_column(unused, v, i, "status", STATUSES);
	}
	(void)json_array_extend(u->doubtful, u->plain);
	json_put(findings, "envelopes", u->doubtful);
	json_put(findings, "unused", unused);
}

void api_understood_put_votes(json_t *findings, const struct voters *v, bool is_meeting)
{
	uint32_t least = UINT32_MAX, most = 0;
	uint64_t total = 0;

	if (is_meeting)
		put_proxies(findings, v);
	for (size_t i = 0; i < v->count; i++) {
		total += v->list[i].weight;
		least = v->list[i].weight < least ? v->list[i].weight : least;
		most = v->list[i].weight > most ? v->list[i].weight : most;
	}
	if (most > 1)
		json_put(findings, "weights", json_pack("{so so so so}", "total", api_integer(total),
		         "least", api_integer(least), "most", api_integer(most), "decimals",
		         api_integer(v->list[0].decimals)));
}
