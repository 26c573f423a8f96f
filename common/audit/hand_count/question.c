/*
 * question.c: reads the numbers that a hand count is compared with (question.h).
 */
#include "common/audit/hand_count/question.h"

#include "common/audit/hall.h"
#include "common/define/roll.h"
#include "common/ledger/amend.h"
#include "common/rules/tally.h"

static bool is_called_off(const struct election *e, uint16_t contest)
{
	struct election_notice n;

	for (size_t i = 0; election_notice_at(e, i, 0, &n); i++)
		if (n.kind == NOTICE_CALLED_OFF && n.contest == contest)
			return true;
	return false;
}

static bool is_withheld(const struct election *e, uint16_t contest)
{
	const struct tally *t = election_tally(e);

	for (uint16_t i = 0; t != NULL && i < t->groups_len; i++)
		if (t->groups[i].contest == contest && t->groups[i].withheld)
			return true;
	return false;
}

/* Counts the voters, and each district's ballots with this contest. */
static void read_roll(struct hand_question *q, uint32_t ballots[static LIMIT_UNITS],
                      const struct election *e, uint16_t contest)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	struct ballot_record ballot;
	struct roll_entry entry;

	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (roll_is_vacant(roll, i) || manifest_style_contest(m, entry.style, contest) == NULL)
			continue;
		q->voters++;
		ballots[m->styles[entry.style].unit] += election_find_voter(e, i, &ballot) == ST_OK;
	}
}

static bool has_district(const struct manifest *m, uint16_t contest, uint16_t unit)
{
	for (uint16_t i = 0; i < m->styles_len; i++)
		if (m->styles[i].unit == unit && manifest_style_contest(m, i, contest) != NULL)
			return true;
	return false;
}

/* Every current count of the register widens the range. So does a lost ballot, which has a paper
 * and a signature, and can hide an extra ballot that has neither. */
static void read_register(struct hand_question *q, const uint32_t ballots[static LIMIT_UNITS],
                          const struct election *e, uint16_t contest)
{
	uint32_t surplus = 0, shortfall = 0, hidden;
	struct hall_count count;
	struct hall_entries x;

	hall_count(&count, e);
	q->has_register = count.is_due;
	for (uint16_t unit = 0; unit < election_manifest(e)->units_len; unit++) {
		uint32_t least = count.ballots[unit], most = least;

		q->ballots += ballots[unit];
		if (!count.is_due || !has_district(election_manifest(e), contest, unit))
			continue;
		hall_register(&x, &count, unit);
		q->has_register &= x.count > 0 || ballots[unit] == 0;
		for (unsigned int i = 0; i < x.count; i++) {
			least = x.at[i].value < least ? x.at[i].value : least;
			most = x.at[i].value > most ? x.at[i].value : most;
		}
		surplus += count.ballots[unit] - least;
		shortfall += most - count.ballots[unit];
	}
	hidden = count.lost > shortfall ? count.lost - shortfall : 0;
	q->most = q->ballots + shortfall + hidden;
	q->least = q->ballots > surplus + hidden ? q->ballots - surplus - hidden : 0;
}

void hand_question_read(struct hand_question *out, const struct election *e, uint16_t contest)
{
	const struct manifest *m = election_manifest(e);
	const struct manifest_contest *c = &m->contests[contest];
	uint32_t ballots[LIMIT_UNITS] = { 0 };

	*out = (struct hand_question){ .named = election_named(e, contest),
		                           .minimum = c->publish_small ? 0 : m->publish_min };
	read_roll(out, ballots, e, contest);
	if (is_withheld(e, contest))
		out->obstacle = HAND_WITHHELD;
	if (is_called_off(e, contest))
		out->obstacle = HAND_CALLED_OFF;
	read_register(out, ballots, e, contest);
}

bool hand_hides_totals(const struct hand_question *q, uint32_t papers)
{
	const uint32_t gap = papers > q->ballots ? papers - q->ballots : q->ballots - papers;

	return gap == 1 || (gap > 0 && gap < q->minimum);
}
