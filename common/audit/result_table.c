/*
 * result_table.c: chooses and orders the rows and columns of a ranked count.
 */
#include "common/audit/result.h"

/* A sort key, lowest for the earliest winner and highest for the first to be eliminated. */
static unsigned int rank_of(const struct result_contest *c, uint16_t option)
{
	if (c->has_pairs)
		return c->count.place[option];
	if (count_has(c->count.passed_over, option))
		return UINT32_MAX;
	return c->count.elected_in[option] > 0 ? c->count.elected_in[option] :
	       c->count.eliminated_in[option] > 0 ? UINT32_MAX - c->count.eliminated_in[option] :
	       c->count.rounds_len + 1;
}

/* Every other round but the first elects, eliminates or precedes an elimination, or transfers a
 * winner's only surplus. That bounds the columns. */
static bool is_skipped(const struct result_contest *c, const struct count_round *r)
{
	return c->contest->rule->has_keep_factors && r + 1 < c->count.round + c->count.rounds_len &&
	       r->surplus != 0 && r->elected == 0 && r[1].surplus != 0;
}

void result_table_make(struct result_contest *c)
{
	struct result_table *t = &c->table;

	*t = (struct result_table){ .rows = 0 };
	for (uint16_t i = 0, at; i < c->contest->options_len; i++) {
		if (c->is_passed_over[i])
			continue;
		for (at = t->options++; at > 0 && rank_of(c, t->row[at - 1]) > rank_of(c, i); at--)
			t->row[at] = t->row[at - 1];
		t->row[at] = i;
		if (c->count.rounds_len > 0)
			t->by_place[c->count.place[i] - 1] = i;
	}
	for (; c->has_pairs && t->columns < t->options; t->columns++)
		t->column[t->columns] = t->row[t->columns];
	for (unsigned int s = 0; s < c->count.rounds_len; s++) {
		const struct count_round *r = &c->count.round[s];

		if (!is_skipped(c, r))
			t->column[t->columns++] = (uint16_t)s;
		t->summaries |= (uint64_t)(r->exhausted > 0) << ROW_EXHAUSTED |
		                (uint64_t)(r->set_aside > 0) << ROW_SET_ASIDE |
		                (uint64_t)c->contest->rule->has_keep_factors << ROW_QUOTA;
		for (uint16_t i = 0; i <= t->options; i++) {
			const uint64_t votes = i < t->options ? r->votes[t->row[i]] : r->quota;

			t->decimals = votes % c->count.one != 0 ? c->contest->rule->decimals : t->decimals;
		}
	}
	t->has_transfers = c->count.rounds_len > 1 || c->count.earlier_len > 0;
	t->rows = t->options;
	for (uint16_t row = ROW_EXHAUSTED; row < RESULT_ROWS; row++)
		if (count_has(t->summaries, row))
			t->row[t->rows++] = row;
}

static struct result_cell round_cell(const struct result_contest *c, uint16_t row, unsigned int s)
{
	const struct count *count = &c->count;
	const struct count_round *r = &count->round[s];
	const uint64_t unit = c->table.decimals == 0 ? count->one : 1;
	struct result_cell cell = { 0 };

	if (row >= ROW_EXHAUSTED) {
		cell.is_shown = count_has(c->table.summaries, row);
		cell.figure = (row == ROW_EXHAUSTED ? r->exhausted :
		               row == ROW_SET_ASIDE ? r->set_aside : r->quota) / unit;
	} else if (count_has(count->passed_over, row)) {
		cell.is_over_limit = s == 0;
	} else if (row < c->contest->options_len && !c->is_passed_over[row]) {
		cell.is_shown = count->eliminated_in[row] == 0 || count->eliminated_in[row] > s + 1;
		cell.figure = r->votes[row] / unit;
		cell.wins = count_has(r->elected, row);
		cell.is_eliminated = count_has(r->eliminated, row);
	}
	return cell;
}

struct result_cell result_cell(const struct result_contest *c, uint16_t row, unsigned int column)
{
	const struct count_pairs *p = &c->pairs;

	if (c->has_pairs && row < c->contest->options_len)
		return (struct result_cell){ .is_shown = row != column, .figure = p->before[row][column],
		                             .wins = p->before[row][column] > p->before[column][row] };
	return column < c->count.rounds_len ? round_cell(c, row, column) : (struct result_cell){ 0 };
}

const char *result_row_id(const struct result_contest *c, uint16_t row)
{
	static const char *const IDS[] = { "(exhausted)", "(set-aside)", "(quota)" };

	return row >= ROW_EXHAUSTED ? IDS[row - ROW_EXHAUSTED] : c->contest->options[row].id;
}
