/*
 * recount.c: converts a file's ballots to the encoding of a rule, and runs the count.
 */
#include "voter-client/observer/count/recount.h"

#include "common/base/alloc.h"
#include "common/text/answer_names.h"
#include "common/text/fold.h"

#include <stdlib.h>
#include <string.h>

_Static_assert((int)LIMIT_VOTERS <= (int)COUNT_BALLOTS_MAX, "a file's ballots fit in a count");

static enum status to_pile(struct count_pile *out, const struct ballot_file *f,
                           const struct ballot_row *row, struct fault *fault)
{
	uint8_t holder[RANKING_RANKS_MAX + 1] = { 0 };   /* of each rank, counted from 1 */

	for (unsigned int i = 0; i < f->candidates; i++) {
		const uint8_t rank = f->withdrawn[i] ? 0 : row->rank[i];

		if (rank != 0 && holder[rank] != 0) {
			(void)ballot_file_refuse(f, fault, row->line, "\"%.60s\" and \"%.60s\" have the same "
			                         "rank", f->name[holder[rank] - 1], f->name[i]);
			fault_why(fault, "This rule does not allow equal ranks.");
			return ballot_file_advise_equal(fault);
		}
		holder[rank] = (uint8_t)(i + 1);
	}
	out->papers = row->ballots;
	for (unsigned int rank = 1; rank <= RANKING_RANKS_MAX; rank++)
		if (holder[rank] != 0)
			out->ranking.option[out->ranking.len++] = (uint8_t)(holder[rank] - 1);
	return ST_OK;
}

/* ranked.md 5.2: unranked candidates share the last place. */
static void add_pairs(struct count_pairs *p, const struct ballot_row *row, unsigned int candidates)
{
	for (unsigned int i = 0; i < candidates; i++)
		for (unsigned int j = 0; row->rank[i] != 0 && j < candidates; j++)
			if (row->rank[j] == 0 ? !count_has(row->no_opinion, j) : row->rank[i] < row->rank[j])
				p->before[i][j] += row->ballots;
}

static bool is_blank(const struct ballot_file *f, const struct ballot_row *row)
{
	for (unsigned int i = 0; i < f->candidates; i++)
		if (row->rank[i] != 0 && !f->withdrawn[i])
			return false;
	return true;
}

static void summarise(struct recount *r)
{
	const struct count *c = &r->count;
	const unsigned int candidates = r->file.candidates;

	for (unsigned int place = 1, len = 0; place <= candidates + 1; place++)
		for (unsigned int i = 0; i < candidates; i++)
			if (c->place[i] == (place <= candidates ? place : 0))
				r->order[len++] = (uint8_t)i;
	for (unsigned int i = 0; i < candidates; i++) {
		r->winners |= (uint64_t)c->outcome.is_elected[i] << i;
		r->tied |= (uint64_t)c->outcome.is_tied[i] << i;
	}
	for (unsigned int i = 0; i < c->rounds_len; i++)
		r->has_lot = r->has_lot || (c->round[i].tied != 0 && c->round[i].tie_round == 0);
}

static enum status count_rows(struct recount *r, enum ballot_duplicates kept, struct fault *fault)
{
	const struct ballot_file *f = &r->file;
	struct count_input in = {
		.options = (uint16_t)f->candidates, .withdrawn = f->withdrawn, .outcome = &r->limits,
		.piles = alloc_zero(f->rows, sizeof(*in.piles)), .pairs = &r->pairs
	};
	enum status st = in.piles == NULL ? ST_NO_MEMORY : ST_OK;

	count_free(&r->count);
	memset(&r->pairs, 0, sizeof(r->pairs));
	r->ballots = r->blank = 0;
	r->winners = r->tied = 0;
	r->has_lot = false;
	for (size_t i = 0; st == ST_OK && i < f->rows; i++) {
		if ((kept == DUPLICATES_FIRST && f->row[i].has_earlier) ||
		    (kept == DUPLICATES_LAST && f->row[i].has_later) ||
		    (f->row[i].marks & r->left_out) != 0 || (r->skips_high && f->row[i].is_too_high))
			continue;
		r->ballots += f->row[i].ballots;
		r->blank += is_blank(f, &f->row[i]) ? f->row[i].ballots : 0;
		switch (r->rule->encoding) {
		case ENCODING_RANKINGS:
			st = to_pile(&in.piles[in.piles_len++], f, &f->row[i], fault);
			break;
		case ENCODING_PAIRS:
			add_pairs(&r->pairs, &f->row[i], f->candidates);
			break;
		}
	}
	if (st == ST_OK && (st = count_run(&r->count, r->rule, &in)) == ST_OK)
		summarise(r);
	for (uint16_t i = 0; st == ST_OK && r->limits.has_reopen && i < in.options; i++)
		r->against_reopen[i] = reopen_compare(in.piles, in.piles_len, i, r->limits.reopen);
	free(in.piles);
	return st == ST_NO_MEMORY ? ballot_file_lacks_memory(f, fault) : st;
}

/* Without --duplicates, all rows count, provided that the winners do not depend on it. */
static enum status count_duplicates(struct recount *r, struct fault *fault)
{
	struct ballot_file *f = &r->file;
	const enum ballot_duplicates chosen = f->options->duplicates;
	enum status st = count_rows(r, chosen != DUPLICATES_UNSET ? chosen : DUPLICATES_FIRST, fault);
	const uint64_t winners = r->winners;

	for (enum ballot_duplicates kept = DUPLICATES_LAST;
	     st == ST_OK && chosen == DUPLICATES_UNSET && kept <= DUPLICATES_ALL; kept++) {
		st = count_rows(r, kept, fault);
		if (st == ST_OK && r->winners != winners) {
			st = ballot_file_refuse(f, fault, f->duplicate_line, "the voter or ballot id \"%.60s\" "
			                        "appears more than once", f->duplicate_id);
			if (f->may_have_boxes)
				fault_why(fault, "The winners depend on whether this is a duplicate, or the "
				                 "numbers start again for another ballot box.");
			else
				fault_why(fault, "The winners depend on which duplicates are counted.");
			fault_next(fault, "Add --duplicates first, --duplicates last or --duplicates all.");
		}
	}
	if (f->may_have_boxes)
		return st;
	if (r->ballots == f->ballots)
		ballot_file_note(f, "Some voters or ballot ids appear more than once, such as \"%.60s\" on "
		                 "line %u. All were counted; --duplicates changes that.", f->duplicate_id,
		                 f->duplicate_line);
	else
		ballot_file_note(f, "This count leaves out %u of the ballots as duplicates, such as one of "
		                 "\"%.60s\".", f->ballots - r->ballots, f->duplicate_id);
	return st;
}

/* Similar names count as two candidates, provided that the winners do not depend on it. */
static enum status check_similar(struct recount *r, struct fault *fault)
{
	struct ballot_file *f = &r->file;
	struct ballot_row *const original = f->row, *merged = alloc_zero(f->rows, sizeof(*merged));
	const unsigned int rare = f->similar.rare, common = f->similar.common;
	const uint64_t winners = r->winners;
	enum status st;

	if (merged == NULL)
		return ballot_file_lacks_memory(f, fault);
	for (size_t i = 0; i < f->rows; i++) {
		merged[i] = original[i];
		merged[i].rank[common] |= merged[i].rank[rare];   /* no ballot ranks both */
		merged[i].rank[rare] = 0;
	}
	f->row = merged;
	f->withdrawn[rare] = true;
	st = count_rows(r, f->options->duplicates, fault);
	f->withdrawn[rare] = false;
	f->row = original;
	free(merged);
	if (st == ST_NO_MEMORY)
		return st;
	if (st != ST_OK || r->winners != winners)
		return ballot_file_refuse_similar(f, fault);
	ballot_file_note(f, "\"%.60s\" may be another spelling of \"%.60s\". They were counted "
	                 "separately; joining them with --alias gives the same winners.", f->name[rare],
	                 f->name[common]);
	return count_rows(r, f->options->duplicates, fault);
}

/* Rows that stand out in an ignored column count, provided that the winners do not depend on it.
 * Each column is tried alone, and then all together. */
static enum status check_marked_rows(struct recount *r, struct fault *fault)
{
	const struct ballot_file *f = &r->file;
	const uint64_t winners = r->winners, tied = r->tied;
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < f->marked_len + (f->marked_len > 1); i++) {
		const struct ballot_marked *first = &f->marked[i % f->marked_len];

		r->left_out = (uint8_t)(i < f->marked_len ? 1U << i : UINT8_MAX);
		st = count_rows(r, f->options->duplicates, fault);
		if (st != ST_OK || (r->winners == winners && r->tied == tied))
			continue;
		st = ballot_file_refuse(f, fault, first->line,
		                        "the column \"%.60s\" may say that this "
		                        "row is not a valid ballot",
		                        first->heading);
		fault_why(fault, "The winners depend on whether such rows are counted.");
		fault_next(fault,
		           "Delete the rows that are not valid ballots. To count all others, add "
		           "--ignore %s.",
		           first->letter);
	}
	r->left_out = 0;
	return st == ST_OK ? count_rows(r, f->options->duplicates, fault) : st;
}

/* Rows with a rank above the number of candidates count, provided that the winners do not depend
 * on it. */
static enum status check_high_ranks(struct recount *r, struct fault *fault)
{
	const struct ballot_file *f = &r->file;
	const uint64_t winners = r->winners, tied = r->tied;
	enum status st;

	r->skips_high = true;
	st = count_rows(r, f->options->duplicates, fault);
	r->skips_high = false;
	if (st == ST_NO_MEMORY)
		return st;
	if (st == ST_OK && r->ballots > 0 && r->winners == winners && r->tied == tied)
		return count_rows(r, f->options->duplicates, fault);
	st = ballot_file_refuse(f, fault, f->too_high.line,
	                        "a rank is higher than the number of candidates");
	fault_why(fault, "The winners depend on whether such rows are counted.");
	fault_next(fault, "Delete a row of totals. If the numbers are points, add --best highest. If "
	                  "they are ranks, add --best 1.");
	return st;
}

/* What the name suggests, unless it is withdrawn, confirmed by --candidate, or a doubtful word,
 * which recount_run refuses if it wins. */
static enum answer_meaning meaning_of(const struct ballot_file *f, unsigned int option)
{
	const struct cli_list *confirmed = &f->options->candidate;

	for (size_t i = 0; i < confirmed->count; i++)
		if (fold_is_same(confirmed->word[i], f->name[option]))
			return ANSWER_NAME_ORDINARY;
	if (f->withdrawn[option] || count_has(f->doubtful, option))
		return ANSWER_NAME_ORDINARY;
	return answer_name_meaning(f->name[option]);
}

/* A heading such as "Abstain" counts as a candidate, provided that it does not win. */
static enum status check_abstentions(const struct recount *r, struct fault *fault)
{
	for (unsigned int i = 0; i < r->file.candidates; i++) {
		const enum answer_meaning meaning = meaning_of(&r->file, i);

		if (!count_has(r->winners | r->tied, i) ||
		    (meaning != ANSWER_NAME_ABSTAINS && meaning != ANSWER_NAME_UNDECIDED))
			continue;
		(void)fault_set(fault, ST_FORMAT, "the winners depend on whether \"%.60s\" is a candidate",
		                r->file.name[i]);
		fault_next(fault, "If it is an abstention, leave its column out with --ignore. If it can "
		                  "be elected, name it with --candidate.");
		return ST_FORMAT;
	}
	return ST_OK;
}

/* "None of the above" counts as a candidate, provided that the winners do not depend on it. */
static enum status check_unmarked_option(struct recount *r, struct fault *fault)
{
	struct ballot_file *f = &r->file;
	const uint64_t winners = r->winners;
	uint16_t option = 0;
	enum status st;

	while (option < f->candidates && meaning_of(f, option) != ANSWER_NAME_REJECTS_ALL)
		option++;
	if (r->limits.has_reopen || option == f->candidates)
		return ST_OK;
	r->limits.has_reopen = true;
	r->limits.reopen = option;
	st = count_rows(r, f->options->duplicates, fault);
	r->limits.has_reopen = false;
	r->limits.reopen = 0;
	if (st == ST_OK && r->winners != winners) {
		(void)fault_set(fault, ST_FORMAT, "the winners depend on whether \"%.60s\" is a candidate",
		                f->name[option]);
		fault_next(fault, "Name it with --reopen if it keeps seats vacant, or with --candidate if "
		                  "it can be elected.");
		return ST_FORMAT;
	}
	ballot_file_note(f,
	                 "\"%.60s\" was counted as a candidate. To let it keep seats "
	                 "vacant, name it with --reopen.",
	                 f->name[option]);
	return st == ST_OK ? count_rows(r, f->options->duplicates, fault) : st;
}

static enum status compare_old_rule(struct recount *r, struct fault *fault)
{
	const enum ballot_duplicates kept = r->file.options->duplicates;
	enum status st;

	r->old_winners = r->winners;
	if (!r->limits.has_reopen || !r->limits.is_format10 || r->rule->encoding != ENCODING_RANKINGS)
		return ST_OK;
	r->limits.is_format8 = r->limits.is_format10 = false;
	st = count_rows(r, kept, fault);
	r->old_winners = r->winners;
	r->limits.is_format8 = r->limits.is_format10 = true;
	return st == ST_OK ? count_rows(r, kept, fault) : st;
}

static enum status refuse_no_opinion(const struct ballot_file *f, struct fault *fault)
{
	const struct ballot_row *row = f->row;

	while (row->no_opinion == 0)
		row++;
	(void)ballot_file_refuse(f, fault, row->line, "\"No opinion\" under \"%.60s\" can be counted "
	                         "only with --rule schulze", f->name[__builtin_ctzll(row->no_opinion)]);
	fault_next(fault, "To rank those candidates last instead, add --blank 'No opinion'.");
	return ST_FORMAT;
}

enum status recount_run(struct recount *r, struct fault *fault)
{
	const struct ballot_file *f = &r->file;
	enum status st;

	if (f->no_opinion.ballots > 0 && r->rule != count_find("schulze"))
		return refuse_no_opinion(f, fault);
	st = f->duplicate_line != 0 ? count_duplicates(r, fault) : count_rows(r, DUPLICATES_ALL, fault);
	if (st == ST_OK && f->similar.line != 0)
		st = check_similar(r, fault);
	if (st == ST_OK && f->marked_len > 0)
		st = check_marked_rows(r, fault);
	if (st == ST_OK && f->too_high.ballots > 0 && f->options->best == BEST_UNSET)
		st = check_high_ranks(r, fault);
	if (st == ST_OK && (r->winners & f->doubtful) == 0 &&
	    (st = check_abstentions(r, fault)) == ST_OK)
		st = check_unmarked_option(r, fault);
	if (st == ST_OK)
		st = compare_old_rule(r, fault);
	if (st != ST_OK || (r->winners & f->doubtful) == 0)
		return st;
	(void)fault_set(fault, ST_FORMAT, "\"%.60s\" would win a seat",
	                f->name[__builtin_ctzll(r->winners & f->doubtful)]);
	fault_why(fault, "This word does not usually stand for a candidate.");
	fault_next(fault, "Name it with --blank if it marks an unused rank, or with --candidate if it "
	           "can be elected.");
	return ST_FORMAT;
}

void recount_free(struct recount *r)
{
	count_free(&r->count);
	ballot_file_free(&r->file);
}
