/*
 * rare_weights.c: counts the voters whose voting weight is so rare that a weighted total could
 * reveal their vote.
 */
#include "common/office/rare_weights.h"

#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>

struct voter {
	uint32_t weight;
	uint16_t style;
};

/* Counters for one contest, while the voters are visited in order of weight. */
struct sharing {
	const struct tally *t;
	const struct manifest *m;
	uint16_t contest;
	uint32_t enough;
	/* Indexed by the unit under which a group's result is published. */
	uint32_t voters[LIMIT_UNITS];    /* voters with the current weight */
	uint32_t weights[LIMIT_UNITS];   /* distinct weights so far */
	uint32_t few[LIMIT_UNITS];       /* voters whose weight is rare */
};

static int by_weight(const void *a, const void *b)
{
	const struct voter *x = a, *y = b;

	return (x->weight > y->weight) - (x->weight < y->weight);
}

static uint32_t list_voters(struct voter *out, const struct roll *roll, const struct election *cast)
{
	struct ballot_record found;
	struct roll_entry entry;
	uint32_t len = 0;

	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (cast == NULL ? !roll_is_vacant(roll, i) : election_find_voter(cast, i, &found) == ST_OK)
			out[len++] = (struct voter){ .weight = entry.weight, .style = entry.style };
	}
	qsort(out, len, sizeof(*out), by_weight);
	return len;
}

/* The unit under which this unit's votes are published; MANIFEST_NONE if they are not. */
static uint16_t published_in(const struct sharing *s, uint16_t unit)
{
	for (size_t i = 0; i < s->t->members_len; i++) {
		const struct tally_member *member = &s->t->members[i];

		if (member->contest == s->contest && member->unit == unit)
			return s->t->groups[member->group].withheld ? MANIFEST_NONE
			                                            : s->t->groups[member->group].unit;
	}
	return MANIFEST_NONE;
}

/* Called after the last voter with each weight. */
static void end_weight(struct sharing *s)
{
	for (uint16_t u = 0; u < s->m->units_len; u++) {
		s->weights[u] += s->voters[u] > 0;
		s->few[u] += s->voters[u] < s->enough ? s->voters[u] : 0;
		s->voters[u] = 0;
	}
}

static uint32_t count_contest(struct sharing *s, const struct voter *voters, uint32_t len)
{
	uint16_t place[LIMIT_STYLES];
	uint32_t few = 0;

	memset(s->weights, 0, sizeof(s->weights));
	memset(s->few, 0, sizeof(s->few));
	for (uint16_t i = 0; i < s->m->styles_len; i++)
		place[i] = manifest_style_contest(s->m, i, s->contest) == NULL ? MANIFEST_NONE :
		           published_in(s, s->m->styles[i].unit);
	for (uint32_t i = 0; i < len; i++) {
		if (place[voters[i].style] != MANIFEST_NONE)
			s->voters[place[voters[i].style]]++;
		if (i + 1 == len || voters[i + 1].weight != voters[i].weight)
			end_weight(s);
	}
	for (uint16_t u = 0; u < s->m->units_len; u++)
		few += s->weights[u] > 1 ? s->few[u] : 0;   /* equal weights reveal nothing */
	return few;
}

enum status rare_weights_count(uint32_t *out, const struct tally *t, const struct roll *roll,
                               const struct election *cast, uint32_t enough)
{
	struct sharing s = { .t = t, .m = roll->manifest, .enough = enough };
	struct voter *voters = alloc_zero(roll->count, sizeof(*voters));
	uint32_t len;

	if (voters == NULL)
		return ST_NO_MEMORY;
	len = list_voters(voters, roll, cast);
	for (s.contest = 0; s.contest < s.m->contests_len; s.contest++)
		out[s.contest] = s.m->contests[s.contest].count == COUNT_HEADS ? 0 :
		                 count_contest(&s, voters, len);
	free(voters);
	return ST_OK;
}
