/*
 * question.c: reads the numbers that a hand count is compared with (question.h).
 */
#include "common/audit/hand_count/question.h"

#include "common/audit/hall.h"
#include "common/define/roll.h"
#include "common/ledger/amend.h"
#include "common/rules/tally.h"

enum { FEW_PAPERS = 5 };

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

static bool all_have(const struct manifest *m, uint16_t contest, uint16_t unit)
{
	for (uint16_t i = 0; i < m->styles_len; i++)
		if (m->styles[i].unit == unit && manifest_style_contest(m, i, contest) == NULL)
			return false;
	return true;
}

/* Returns a witness's first count of a district, if no witness has ever stated more, or else 0. */
static uint32_t read_witnesses(const struct election *e, uint16_t unit)
{
	uint32_t first = 0, most = 0, seen = 0;
	struct statement s;

	for (size_t at = 0; election_next_statement(e, &at, &s);) {
		if (s.subject != STATEMENT_REGISTER || s.by.role != PARTY_TRUSTEE ||
		    !manifest_is_witness(election_manifest(e), s.by.index))
			continue;
		for (size_t i = 0; i < s.count; i++) {
			const struct statement_entry entry = statement_entry_at(&s, i);

			if (entry.index != unit)
				continue;
			if ((seen >> s.by.index & 1) == 0 && entry.count > first)
				first = entry.count;
			most = entry.count > most ? entry.count : most;
			seen |= 1U << s.by.index;
		}
	}
	return first == most ? first : 0;
}

/* Every current count of the register widens the range. So does a lost ballot, which has a paper
 * and a signature, and can hide an extra ballot that has neither. */
static void read_register(struct hand_question *q, const uint32_t ballots[static LIMIT_UNITS],
                          const struct election *e, uint16_t contest)
{
	uint32_t surplus = 0, shortfall = 0, hidden, signatures;
	bool is_witnessed = true;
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
		/* Where only some members get the contest, the register cannot say whose papers lack. */
		signatures = read_witnesses(e, unit);
		is_witnessed &= signatures == count.ballots[unit] ||
		                (signatures > 0 && all_have(election_manifest(e), contest, unit));
		q->witnessed += signatures == count.ballots[unit] ? ballots[unit] : signatures;
	}
	q->witnessed = is_witnessed ? q->witnessed : 0;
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
	out->few = m->publish_min > FEW_PAPERS ? m->publish_min : FEW_PAPERS;
	read_roll(out, ballots, e, contest);
	if (is_withheld(e, contest))
		out->obstacle = HAND_WITHHELD;
	if (is_called_off(e, contest))
		out->obstacle = HAND_CALLED_OFF;
	read_register(out, ballots, e, contest);
}

static uint32_t gap_of(const struct hand_question *q, uint32_t papers)
{
	return papers > q->ballots ? papers - q->ballots : q->ballots - papers;
}

/* With a gap of one, a finding that depends on the papers would show what that paper says. */
bool hand_is_complete(const struct hand_question *q, uint32_t papers)
{
	return papers == q->witnessed && gap_of(q, papers) != 1;
}

bool hand_hides_totals(const struct hand_question *q, uint32_t papers, bool is_alone)
{
	if (gap_of(q, papers) > 0 && gap_of(q, papers) < q->few)
		return true;
	return !is_alone && ((hand_missing(q, papers) > 0 && q->least < papers + q->few) ||
	                     (hand_extra(q, papers) > 0 && papers < q->most + q->few));
}
