/*
 * differencing.c: compares the electorates of each pair of contests.
 */
#include "tally-server/officer/differencing.h"

#include <stdio.h>

static bool has(const struct manifest *m, uint16_t style, uint16_t contest)
{
	return manifest_style_contest(m, style, contest) != NULL;
}

/* Whether the electorate of contest `less` is a non-empty proper subset of that of `more`. */
static bool is_subset(struct differencing *out, const struct manifest *m, const size_t *voters,
                      uint16_t more, uint16_t less)
{
	bool is_any = false, is_both = false;

	*out = (struct differencing){ .more = more, .less = less, .unit = MANIFEST_NONE };
	for (uint16_t s = 0; s < m->styles_len; s++) {
		uint16_t unit = m->styles[s].unit;

		if (has(m, s, less)) {
			if (!has(m, s, more))
				return false;
			is_both = is_both || voters == NULL || voters[s] > 0;
		} else if (has(m, s, more) && (voters == NULL || voters[s] > 0)) {
			out->unit = !is_any || out->unit == unit ? unit : MANIFEST_NONE;
			out->voters += voters == NULL ? 0 : voters[s];
			is_any = true;
		}
	}
	return is_any && is_both;
}

size_t differencing_find(struct differencing out[static DIFFERENCING_SHOWN],
                         const struct manifest *m, const size_t *voters)
{
	struct differencing one;
	size_t len = 0;

	for (uint16_t more = 0; more < m->contests_len; more++)
		for (uint16_t less = 0; less < m->contests_len; less++) {
			if (more == less || !is_subset(&one, m, voters, more, less) ||
			    (voters == NULL ? one.unit == MANIFEST_NONE :
			     one.voters >= 2 * (size_t)m->publish_min))
				continue;
			if (len < DIFFERENCING_SHOWN)
				out[len] = one;
			len++;
		}
	return len;
}

static const char *district_name(const struct manifest *m, const struct differencing *a)
{
	return a->unit == MANIFEST_NONE ? fault_word("several districts") :
	       m->units[a->unit].name.in[0];
}

void differencing_print(const struct manifest *m)
{
	struct differencing found[DIFFERENCING_SHOWN];
	size_t len = differencing_find(found, m, NULL);

	for (size_t i = 0; i < len && i < DIFFERENCING_SHOWN; i++)
		printf("note: voters in %s vote on \"%s\" but not on \"%s\", so comparing the numbers of "
		       "ballots reveals how many of them voted. If they are few, let them vote on both; "
		       "tally-officer check-voters counts them\n", district_name(m, &found[i]),
		       m->contests[found[i].more].title.in[0], m->contests[found[i].less].title.in[0]);
	if (len > DIFFERENCING_SHOWN)
		printf("note: %zu more pairs of contests are like that\n", len - DIFFERENCING_SHOWN);
}

void differencing_note(struct findings *to, const struct manifest *m, const size_t *voters)
{
	struct differencing found[DIFFERENCING_SHOWN];
	size_t len = differencing_find(found, m, voters);

	for (size_t i = 0; i < len && i < DIFFERENCING_SHOWN; i++)
		findings_note(to, "only %zu voters (%s) vote on \"%s\" but not on \"%s\": comparing the "
		              "numbers of ballots would reveal how many of them voted, and perhaps that "
		              "all did", found[i].voters,
		              district_name(m, &found[i]), m->contests[found[i].more].title.in[0],
		              m->contests[found[i].less].title.in[0]);
}
