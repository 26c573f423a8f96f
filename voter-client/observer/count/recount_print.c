/*
 * recount_print.c: the output of `kalpis count` for people.  Figures come before names, so that
 * columns line up whatever the names are.
 */
#include "voter-client/observer/count/recount.h"

#include "common/words/words.h"
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { FIGURE_BYTES = 64 };

static const char *figure(char out[static FIGURE_BYTES], const struct recount *r, uint64_t value)
{
	(void)snprintf(out, FIGURE_BYTES, "%11" PRIu64 ".%0*" PRIu64 "  ", value / r->count.one,
	               (int)r->rule->decimals, value % r->count.one);
	return out;
}

static void print_names(const struct recount *r, uint64_t set)
{
	for (unsigned int i = 0; i < r->file.candidates; i++)
		if (count_has(set, r->order[i]))
			cli_words("    ", "%s", r->file.name[r->order[i]]);
}

static void print_votes(const struct recount *r, const struct count_round *round, unsigned int i)
{
	char votes[FIGURE_BYTES], keep[FAULT_TEXT_BYTES];
	const char *event = "";

	if (count_has(round->elected, i) && r->count.outcome.reason[i] == REASON_REOPEN) {
		event = r->limits.no_further_places ? words_in(tongue, "the count ends") :
		        words_in(tongue, "a seat stays vacant");
	} else if (count_has(round->elected, i)) {
		event = words_in(tongue, "elected");
	} else if (count_has(round->eliminated, i)) {
		event = words_in(tongue, "eliminated");
	} else if (r->rule->has_keep_factors && round->keep[i] < r->count.one) {
		(void)snprintf(votes, sizeof(votes), "0.%0*u", (int)r->rule->decimals, round->keep[i]);
		(void)snprintf(keep, sizeof(keep), words_in(tongue, "keep factor %s"), votes);
		event = keep;
	} else if (count_has(round->surplus, i)) {
		event = words_in(tongue, "surplus transferred");
	}
	cli_words(figure(votes, r, round->votes[i]), "%s%s%s", r->file.name[i],
	          *event != '\0' ? ": " : "", event);
}

static void print_round(const struct recount *r, unsigned int number)
{
	const struct count_round *round = &r->count.round[number - 1];
	char text[FIGURE_BYTES];

	printf("\n");
	tell(words_in(tongue, "Round %u"), number);
	if (round->tied != 0 && round->tie_round != 0)
		tell(words_in(tongue, "The votes of round %u broke a tie between:"), round->tie_round);
	else if (round->tied != 0)
		tell(words_in(tongue, "A lot is needed to break a tie between:"));
	print_names(r, round->tied);
	for (unsigned int k = 0; k < r->file.candidates; k++) {
		const unsigned int i = r->order[k], out = r->count.eliminated_in[i];

		if (!r->file.withdrawn[i] && (out == 0 || out >= number))
			print_votes(r, round, i);
	}
	if (round->set_aside > 0)
		printf("%s(%s)\n", figure(text, r, round->set_aside),
		       words_in(tongue, "Used for vacant seats"));
	printf("%s(%s)\n", figure(text, r, round->exhausted), words_in(tongue, "Exhausted"));
	printf("%s(%s)\n", figure(text, r, round->quota), words_in(tongue, "Quota"));
}

static void print_places(const struct recount *r)
{
	char label[FIGURE_BYTES];

	printf("\n");
	tell(words_in(tongue, "Places, with the ballots for and against each candidate when compared "
	              "with those below:"));
	for (unsigned int a = 0; a < r->file.candidates && !r->file.withdrawn[r->order[a]]; a++) {
		const unsigned int i = r->order[a];

		(void)snprintf(label, sizeof(label), "%2u. ", r->count.place[i]);
		cli_words(label, "%s", r->file.name[i]);
		for (unsigned int b = a + 1; b < r->file.candidates; b++) {
			const unsigned int j = r->order[b];

			(void)snprintf(label, sizeof(label), "%11u : %-7u ", r->pairs.before[i][j],
			               r->pairs.before[j][i]);
			if (!r->file.withdrawn[j])
				cli_words(label, "%s", r->file.name[j]);
		}
	}
}

/* outcomes.md 11.2.  A file has no caps. */
static void print_vacancies(const struct recount *r)
{
	static const char *const CAUSES[VACANT_CAUSES] = {
		[VACANT_CANDIDATES] = WORDS("for lack of candidates"),
		[VACANT_REOPEN] = WORDS("because of the votes for re-opening nominations"),
		[VACANT_VOTES] = WORDS("for lack of votes")
	};
	const struct outcome *o = &r->count.outcome;
	const unsigned int open = r->limits.seats - o->elected;
	const uint16_t reopen = r->limits.reopen;
	uint64_t preferred = o->explained[VACANT_REOPEN] > 0 ? reopen_preferred(&r->count) : 0;
	const unsigned int unwon = preferred != 0 ? o->explained[VACANT_REOPEN] - o->reopened : 0;
	char text[REOPEN_TEXT];

	if (open > 0)
		tell(words_count(tongue, "%u seat stays vacant.", "%u seats stay vacant.", open), open);
	for (unsigned int i = 0; i < VACANT_CAUSES; i++) {
		const unsigned int seats = o->explained[i] - (i == VACANT_REOPEN ? unwon : 0);

		if (seats > 0 && CAUSES[i] != NULL)
			tell_more("%u %s", seats, words_in(tongue, CAUSES[i]));
	}
	if (unwon > 0)
		tell_more("%s", reopen_vacancy(text, unwon, r->file.name[reopen], tongue));
	for (; preferred != 0; preferred &= preferred - 1) {
		const uint16_t i = (uint16_t)__builtin_ctzll(preferred);

		tell_more("%s", reopen_preference(text, r->against_reopen[i], r->file.name[i],
		                                  r->file.name[reopen], tongue));
	}
}

static void print_outcome(const struct recount *r)
{
	printf("\n");
	if (r->has_lot)
		tell(words_in(tongue, "A tie needs a lot. This count made an arbitrary choice instead, "
		              "and another choice could give other winners."));
	if (r->winners != 0)
		tell(r->has_lot ? words_in(tongue, "Elected with this choice:") :
		     words_in(tongue, "Elected, in order:"));
	print_names(r, r->winners);
	if ((r->count.placed_by_lot & r->winners) != 0)
		tell(words_in(tongue, "Winners with equal votes in every round are in arbitrary order."));
	if (r->tied != 0)
		tell(words_in(tongue, "A lot is needed to break a tie between:"));
	else
		print_vacancies(r);
	print_names(r, r->tied);
	if (r->count.rejected != 0)
		tell(words_in(tongue, "Not elected, because they have no quota, and were not ranked above "
		              "re-opening nominations more often than below it:"));
	print_names(r, r->count.rejected);
	if (r->old_winners == r->winners)
		return;
	tell(r->old_winners == 0 ?
	         words_in(tongue, "The earlier rule for re-opening (--old-reopen-rule) would elect "
	                          "nobody.") :
	         words_in(tongue,
	                  "The earlier rule for re-opening (--old-reopen-rule) would elect these "
	                  "instead:"));
	print_names(r, r->old_winners);
}

static void print_ballot(const struct ballot_file *f, const struct ballot_row *row)
{
	char label[FIGURE_BYTES];

	for (unsigned int rank = 1; rank <= f->candidates; rank++) {
		(void)snprintf(label, sizeof(label), "%5u. ", rank);
		for (unsigned int i = 0; i < f->candidates; i++)
			if (row->rank[i] == rank)
				cli_words(label, "%s", f->name[i]);
	}
	for (unsigned int i = 0; i < f->candidates; i++)
		if (count_has(row->no_opinion, i))
			cli_words("       ", "%s: %s", f->name[i], words_in(tongue, "no opinion"));
}

/* Shows how the file was understood, so that the user can compare it with the file. */
static void print_reading(const struct ballot_file *f)
{
	static const uint8_t BLANK[RANKING_OPTIONS_MAX];
	const struct ballot_row *first = NULL;
	uint32_t least = UINT32_MAX, most = 0;

	printf("\n");
	tell(words_in(tongue, "Layout: %s"), f->layout);
	tell(words_count(tongue, "%u candidate:", "%u candidates:", f->candidates), f->candidates);
	for (unsigned int i = 0; i < f->candidates; i++)
		cli_words("    ", "%s%s%s", f->name[i], f->withdrawn[i] ? ": " : "",
		          f->withdrawn[i] ? words_in(tongue, "withdrawn") : "");
	for (const struct ballot_row *row = f->row; row < f->row + f->rows; row++) {
		least = row->ballots < least ? row->ballots : least;
		most = row->ballots > most ? row->ballots : most;
		if (first == NULL && memcmp(row->rank, BLANK, sizeof(BLANK)) != 0)
			first = row;
	}
	if (most == 1)
		tell(words_in(tongue, "Weights: none; each line is one ballot."));
	else
		tell(words_in(tongue, "Weights: each line stands for %u to %u ballots."), least, most);
	if (first != NULL) {
		tell(words_count(tongue, "The first ranking, on line %u, counts as %u ballot:",
		                 "The first ranking, on line %u, counts as %u ballots:", first->ballots),
		     first->line, first->ballots);
		print_ballot(f, first);
	}
	for (unsigned int i = 0; i < f->notes; i++)
		tell("%s", f->note[i]);
}

void recount_print(const struct recount *r)
{
	const struct ballot_file *f = &r->file;

	if (f->title[0] != '\0')
		cli_words("", "%s", f->title);
	printf("%s, ", words_in(tongue, r->rule->title));
	printf(words_count(tongue, "%u seat", "%u seats", r->limits.seats), r->limits.seats);
	printf(", ");
	tell(words_count(tongue, "%u ballot", "%u ballots", r->ballots), r->ballots);
	if (r->blank > 0)
		tell(words_count(tongue, "%u ballot ranks nobody who is standing.",
		                 "%u ballots rank nobody who is standing.", r->blank), r->blank);
	print_reading(f);
	for (unsigned int i = 1; i <= r->count.rounds_len; i++)
		print_round(r, i);
	if (r->rule->encoding == ENCODING_PAIRS)
		print_places(r);
	print_outcome(r);
	printf("\n");
	if (f->notes > 0)
		tell(words_in(tongue, "Check the notes at the top on how the file was read."));
	tell(words_in(tongue, "This count verifies nothing: it takes the file's ballots as they are."));
}
