/*
 * ballot_marks.c: turns the marks of any layout into a ranking, and finds ballots that share an id.
 */
#include "voter-client/observer/count/ballot_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void ballot_marks_add(struct ballot_marks *m, unsigned int candidate, uint32_t rank)
{
	size_t at = m->count++;

	if (at >= BALLOT_MARKS_MAX)
		return;
	for (; at > 0 && m->rank[at - 1] > rank; at--) {
		m->rank[at] = m->rank[at - 1];
		m->candidate[at] = m->candidate[at - 1];
	}
	m->rank[at] = rank;
	m->candidate[at] = (uint8_t)candidate;
}

static void add_case(struct ballot_cases *cases, const struct ballot_marks *m, bool applies)
{
	if (applies && cases->ballots == 0)
		cases->line = m->line;
	cases->ballots += applies ? m->ballots : 0;
}

void ballot_marks_find_gap(struct ballot_file *f, const struct ballot_marks *m)
{
	add_case(&f->skipped, m,
	         m->count > 0 && m->count <= BALLOT_MARKS_MAX && m->rank[m->count - 1] > m->count);
}

void ballot_marks_find_high_rank(struct ballot_file *f, const struct ballot_marks *m)
{
	add_case(&f->too_high, m,
	         m->count > 0 && m->count <= BALLOT_MARKS_MAX && m->rank[m->count - 1] > f->candidates);
}

enum status ballot_file_advise_equal(struct fault *fault)
{
	fault_next(fault, "Follow the election's rules: --equal stop ends such a ballot before that "
	           "rank, --equal skip passes over the rank, and --equal discard makes the ballot "
	           "blank.");
	return ST_FORMAT;
}

static enum status refuse_repeat(const struct ballot_file *f, uint32_t line, unsigned int candidate,
                                 struct fault *fault)
{
	char number[16];   /* a BLT file's names come after its ballots */

	(void)snprintf(number, sizeof(number), "%u", candidate + 1);
	(void)ballot_file_refuse(f, fault, line, "the ballot ranks candidate \"%.60s\" twice",
	                         candidate < f->candidates ? f->name[candidate] : number);
	fault_next(fault, "Follow the election's rules: --repeated skip keeps only the better rank, "
	           "--repeated stop ends such a ballot there, and --repeated discard makes it blank. "
	           "If the word is not a candidate, name it with --blank.");
	return ST_FORMAT;
}

/* The marks that share one rank. */
struct group {
	size_t end;
	uint64_t candidates, repeated;
	unsigned int standing;
	bool is_overvote;
};

static struct group read_group(const struct ballot_file *f, const struct ballot_marks *m, size_t at,
                               uint64_t ranked)
{
	struct group g = { .end = at };

	for (; g.end < m->count && m->rank[g.end] == m->rank[at]; g.end++) {
		const unsigned int i = m->candidate[g.end];
		const uint64_t bit = UINT64_C(1) << i;

		if (i == BALLOT_OVERVOTE) {
			g.is_overvote = true;
			continue;
		}
		g.repeated |= (ranked | g.candidates) & bit;
		g.standing += !f->withdrawn[i] && (g.candidates & bit) == 0;
		g.candidates |= bit;
	}
	return g;
}

/* Without --equal, equal ranks are kept, and the counting rule may refuse them. */
static enum status rank_marks(struct ballot_file *f, struct ballot_row *row,
                              const struct ballot_marks *m, struct fault *fault)
{
	const struct ballot_options *o = f->options;
	bool has_equal = false, has_repeat = false, has_ended = false;
	uint64_t ranked = 0;
	uint8_t rank = 0;

	for (size_t at = 0; at < m->count; ) {
		const struct group g = read_group(f, m, at, ranked);
		const bool is_equal = o->equal != POLICY_UNSET && (g.is_overvote || g.standing > 1);
		uint64_t added;

		if (g.is_overvote && o->equal == POLICY_UNSET) {
			(void)ballot_file_refuse(f, fault, m->line, "the ballot has an overvote: several "
			                         "candidates have the same rank");
			return ballot_file_advise_equal(fault);
		}
		if (g.repeated != 0 && o->repeated == POLICY_UNSET)
			return refuse_repeat(f, m->line, (unsigned int)__builtin_ctzll(g.repeated), fault);
		has_equal = has_equal || is_equal;
		has_repeat = has_repeat || g.repeated != 0;
		has_ended = has_ended || (is_equal && o->equal == POLICY_STOP) ||
		            (g.repeated != 0 && o->repeated == POLICY_STOP);
		added = is_equal ? 0 : g.candidates & ~ranked;
		ranked |= added;
		if (added != 0)
			rank++;
		for (; added != 0 && !has_ended; added &= added - 1)
			row->rank[__builtin_ctzll(added)] = rank;
		at = g.end;
	}
	if ((has_equal && o->equal == POLICY_DISCARD) || (has_repeat && o->repeated == POLICY_DISCARD))
		memset(row->rank, 0, sizeof(row->rank));
	add_case(&f->equal, m, has_equal);
	add_case(&f->repeated, m, has_repeat);
	add_case(&f->no_opinion, m, m->no_opinion != 0);
	return ST_OK;
}

enum status ballot_marks_store(struct ballot_file *f, const struct ballot_marks *m,
                               struct fault *fault)
{
	struct ballot_row row = { .line = m->line, .ballots = m->ballots, .no_opinion = m->no_opinion };

	if (m->count > BALLOT_MARKS_MAX)
		return ballot_file_refuse(f, fault, m->line, "the ballot has more than %d choices",
		                          BALLOT_MARKS_MAX);
	if (m->ballots > LIMIT_VOTERS - f->ballots)
		return ballot_file_refuse(f, fault, m->line, "there are more than %d ballots",
		                          LIMIT_VOTERS);
	if (rank_marks(f, &row, m, fault) != ST_OK)
		return ST_FORMAT;
	if (m->ballots == 0)
		return ST_OK;
	if (f->rows == f->row_cap) {
		const size_t cap = 2 * f->row_cap + 64;
		struct ballot_row *grown = reallocarray(f->row, cap, sizeof(*grown));

		if (grown == NULL)
			return ballot_file_lacks_memory(f, fault);
		f->row = grown;
		f->row_cap = cap;
	}
	row.is_too_high = m->count > 0 && m->rank[m->count - 1] > f->candidates;
	f->row[f->rows++] = row;
	f->ballots += m->ballots;
	return ST_OK;
}

static int compare_texts(const char *a, const char *b)
{
	const int order = strcasecmp(a, b);

	return order != 0 || strchr(a, '@') != NULL ? order : strcmp(a, b);
}

static int compare_ids(const void *one, const void *other)
{
	const struct ballot_id *a = one, *b = other;
	const int order = compare_texts(a->text, b->text);

	return order != 0 ? order : (a->row > b->row) - (a->row < b->row);
}

void ballot_marks_find_duplicates(struct ballot_file *f, struct ballot_id *id, size_t count)
{
	qsort(id, count, sizeof(*id), compare_ids);
	if (count > 2 && count == f->rows && compare_texts(id[0].text, id[count - 1].text) == 0)
		return;   /* a label that all rows share identifies nobody */
	for (size_t i = 1; i < count; i++) {
		struct ballot_row *row = &f->row[id[i].row];

		if (compare_texts(id[i - 1].text, id[i].text) != 0)
			continue;
		f->row[id[i - 1].row].has_later = true;
		row->has_earlier = true;
		if (f->duplicate_line == 0 || row->line < f->duplicate_line) {
			f->duplicate_line = row->line;
			ballot_file_copy(f->duplicate_id, id[i].text);
		}
	}
}
