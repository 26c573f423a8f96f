/*
 * present.c: turns the register's counts into bounds on the number of members present.
 */
#include "common/audit/hall.h"
#include "common/audit/result.h"
#include "common/define/roll.h"

/* A district's members, or those of them who have one contest. */
struct members {
	uint32_t ballots, roll, roll_at_open;
};

/* With MANIFEST_NONE for the contest, all members count. */
static void count_members(struct members out[static LIMIT_UNITS], const struct election *e,
                          uint16_t contest)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	struct ballot_record ballot;
	struct roll_entry entry;

	for (uint32_t i = 0; i < roll->count; i++) {
		struct members *district;

		roll_at(roll, i, &entry);
		if (roll_is_vacant(roll, i) ||
		    (contest != MANIFEST_NONE && manifest_style_contest(m, entry.style, contest) == NULL))
			continue;
		district = &out[m->styles[entry.style].unit];
		district->ballots += election_find_voter(e, i, &ballot) == ST_OK;
		district->roll += !roll_is_removed(roll, i);
		district->roll_at_open += !result_is_late(roll, i);
	}
}

static uint32_t clamp(uint32_t n, const struct members *district)
{
	return n < district->ballots ? district->ballots : n > district->roll ? district->roll : n;
}

static struct present bound(const struct election *e, uint16_t unit, unsigned int statements,
                            const struct members *district)
{
	const struct hall_attendance stated = hall_attendance(e, unit, statements);

	return (struct present){ .is_bounded = true,
		                     .least = clamp(stated.least, district),
		                     .most = clamp(stated.most, district),
		                     .is_final = stated.is_final };
}

static bool is_bounded(const struct election *e)
{
	return manifest_counts_present(election_manifest(e)) && election_roll(e) != NULL;
}

struct present present_in_district(const struct election *e, uint16_t unit, unsigned int statements)
{
	struct members districts[LIMIT_UNITS] = { 0 };

	if (!is_bounded(e))
		return (struct present){ .is_bounded = false };
	count_members(districts, e, MANIFEST_NONE);
	return bound(e, unit, statements, &districts[unit]);
}

static bool is_in_all_styles(const struct manifest *m, uint16_t contest, uint16_t unit)
{
	for (uint16_t i = 0; i < m->styles_len; i++)
		if (m->styles[i].unit == unit && manifest_style_contest(m, i, contest) == NULL)
			return false;
	return true;
}

struct present present_in_contest(const struct election *e, uint16_t contest,
                                  unsigned int statements, bool with_removed)
{
	const struct manifest *m = election_manifest(e);
	struct members districts[LIMIT_UNITS] = { 0 };
	struct present sum = { .is_bounded = true, .is_final = true };

	if (!is_bounded(e) || m->contests[contest].outcome.base != BASE_CARDS)
		return (struct present){ .is_bounded = false };
	count_members(districts, e, contest);
	for (uint16_t unit = 0; unit < m->units_len; unit++) {
		struct members *district = &districts[unit];
		struct present own;

		if (with_removed && district->roll_at_open > district->roll)
			district->roll = district->roll_at_open;
		own = is_in_all_styles(m, contest, unit) ?
		          bound(e, unit, statements, district) :
		          (struct present){ true, district->ballots, district->roll, true };
		sum.least += own.least;
		sum.most += own.most;
		sum.is_final &= own.is_final || district->ballots == district->roll;
	}
	return sum;
}

bool present_is_awaited(const struct election *e, unsigned int statements)
{
	struct result *r;
	bool is_awaited = false;

	if (!is_bounded(e))
		return false;
	if (result_new_with(&r, e, statements) != ST_OK)
		return true;
	for (uint16_t i = 0; i < r->contests_len; i++)
		is_awaited |= result_awaits_register(&r->contests[i]);
	result_free(r);
	return is_awaited;
}
