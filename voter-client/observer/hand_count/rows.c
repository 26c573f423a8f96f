/*
 * rows.c: checks each bundle or ranked paper of a block, and adds it to the totals.
 *
 * Invariant: a row with figures is added, or is a correct row of totals, or is reported.
 * A remark is left out with a note.
 */
#include "voter-client/observer/hand_count/block.h"

#include "common/table/headings.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "voter-client/observer/count/ballot_text.h"
#include "voter-client/observer/observer.h"

#include <ctype.h>
#include <string.h>

enum { MISTAKES_SHOWN = 20, FIGURE_BYTES = 3 };

struct row {
	size_t index;
	const char *label;
	uint64_t value[HAND_COLUMNS];
};

void block_mistake(struct block *b, size_t row, const char *format, ...)
{
	char text[FAULT_TEXT_BYTES], label[TABLE_PLACE_BYTES];
	va_list args;

	if (b->mistakes++ >= MISTAKES_SHOWN && b->of_row == NULL)
		return;
	va_start(args, format);
	(void)bounded_vprintf(text, sizeof(text), format, args); /* a cell may be very long */
	va_end(args);
	if (b->of_row != NULL) {
		text[0] = (char)toupper((unsigned char)text[0]);
		notices_add(&b->of_row[row], TALK_WAIT, "%s", text);
		return;
	}
	(void)snprintf(label, sizeof(label), words_in(tongue, "Row %u: "), b->table->row[row].number);
	cli_words(label, "%s", text);
}

static const struct manifest_contest *contest_of(const struct block *b)
{
	return &b->count->m->contests[b->contest];
}

static const char *cell(const struct block *b, size_t row, unsigned int column)
{
	return b->place[column] == BLOCK_NO_COLUMN ? "" : table_text(b->table, row, b->place[column]);
}

static bool has_figures(const struct block *b, size_t row)
{
	for (unsigned int i = 0; i < HAND_COLUMNS; i++)
		if (i != HAND_LABEL && cell(b, row, i)[0] != '\0')
			return true;
	return false;
}

/* A numbered row may have mistyped figures, so its remark must be one word or more in one cell. */
static bool is_remark(const struct block *b, const struct row *r)
{
	const bool is_numbered = isdigit((unsigned char)r->label[0]) || r->label[0] == '\0';
	unsigned int texts = 0;
	uint32_t number;

	for (unsigned int i = 0; i < HAND_COLUMNS; i++) {
		const char *text = i == HAND_LABEL ? "" : cell(b, r->index, i);

		if (text[0] == '\0')
			continue;
		if (ballot_text_whole(&number, text) || fold_is_same(text, "x") ||
		    (is_numbered && strlen(text) <= FIGURE_BYTES))
			return false;
		texts++;
	}
	return texts == 1 || !isdigit((unsigned char)r->label[0]);
}

static bool read_figures(struct row *r, struct block *b)
{
	for (unsigned int i = 0; i < HAND_COLUMNS; i++) {
		const char *text = i == HAND_LABEL ? "" : cell(b, r->index, i);
		char place[TABLE_PLACE_BYTES];
		uint32_t number = 0;

		if (i == HAND_BLANK && manifest_is_ranked(contest_of(b)) && fold_is_same(text, "x"))
			number = 1;
		else if (text[0] != '\0' && !ballot_text_is_listed("|-|–|—|", text) &&
		         !ballot_text_whole(&number, text)) {
			table_place(place, b->table, r->index, b->place[i]);
			block_mistake(b, r->index,
			              words_in(tongue,
			                       "cell %s has “%s”. Type a whole number, in digits only."),
			              place, text);
			return false;
		}
		r->value[i] = number;
	}
	return true;
}

static bool is_zero(const struct row *r)
{
	return memcmp(r->value, (const uint64_t[HAND_COLUMNS]){ 0 }, sizeof(r->value)) == 0;
}

/* --- labels ---------------------------------------------------------------------------------- */

/* "North 2b" has 6 bytes before the number 2, and some after it. No digits give 0. */
struct label {
	size_t before;
	uint32_t number;
	bool has_rest;
};

static struct label read_label(const char *text)
{
	struct label l = { .before = strcspn(text, "0123456789") };
	const char *rest = text + l.before;

	l.has_rest = !ballot_text_whole(&l.number, rest) && ballot_text_digits(&l.number, &rest);
	return l;
}

/* "2 recount" repeats "2". "2a" and "2b" are its parts, unless they have too many papers. */
static bool is_same_bundle(const struct block *b, size_t earlier, const struct row *r)
{
	const char *text = cell(b, earlier, HAND_LABEL);
	const struct label x = read_label(text), y = read_label(r->label);
	uint32_t papers;

	if (!ballot_text_whole(&papers, cell(b, earlier, HAND_PAPERS)) || papers == 0)
		return false;
	if (x.number != y.number || x.number == 0 || fold_is_same(text, r->label))
		return fold_is_same(text, r->label);
	if (x.before != y.before || strncasecmp(text, r->label, x.before) != 0)
		return (x.before == 0 && !x.has_rest) || (y.before == 0 && !y.has_rest);
	return !x.has_rest || !y.has_rest || papers + r->value[HAND_PAPERS] > HAND_BUNDLE;
}

/* The papers of a ranked question may be numbered afresh in each bundle, or not at all. */
static bool has_own_label(struct block *b, const struct row *r)
{
	if (r->label[0] == '\0') {
		block_mistake(b, r->index, "%s",
		              words_in(tongue, "this row has no bundle number. Give it "
		                               "one, or write “Total” if it is a sum."));
		return false;
	}
	for (size_t i = b->first; i < r->index; i++)
		if (is_same_bundle(b, i, r)) {
			block_mistake(b, r->index,
			              words_in(tongue, "bundle %s is also in row %u. Keep one row for each "
			                               "bundle, and give each bundle its own number."),
			              r->label, b->table->row[i].number);
			return false;
		}
	return true;
}

static bool is_called_total(const char *label)
{
	char words[FOLD_BYTES];

	fold_words(words, label);
	return words[0] != '\0' && ballot_text_is_listed(HEADINGS[HEADINGS_TOTAL], words);
}

/* --- bundles --------------------------------------------------------------------------------- */

static bool adds_up(struct block *b, const struct row *r)
{
	const struct manifest_contest *c = contest_of(b);
	const uint64_t papers = r->value[HAND_PAPERS];
	const uint64_t blank = r->value[HAND_BLANK] + r->value[HAND_NOTHING];
	const uint64_t marked = papers > blank ? papers - blank : 0;
	const uint64_t least = marked * (c->max == 1 ? 1 : c->min), most = marked * c->max;
	uint64_t sum = 0, greatest = 0;

	for (uint16_t i = 0; i < c->options_len; i++) {
		sum += r->value[i];
		greatest = r->value[i] > greatest ? r->value[i] : greatest;
	}
	if (blank <= papers && sum >= least && sum <= most && greatest <= marked * c->each_max)
		return true;
	if (papers == 0)
		block_mistake(b, r->index, words_in(tongue, "bundle %s lacks its number of papers."),
		              r->label);
	else if (c->max == 1)
		block_mistake(b, r->index,
		              words_in(tongue, "bundle %s does not add up. Its votes and blanks come to "
		                               "%llu, but “Papers” says %llu. Count it again."),
		              r->label, (unsigned long long)sum + blank, (unsigned long long)papers);
	else if (blank <= papers && (sum < least || sum > most))
		block_mistake(b, r->index,
		              words_in(tongue, "bundle %s does not add up. Its answers come to %llu, but "
		                               "its papers allow from %llu to %llu. Count it again."),
		              r->label, (unsigned long long)sum, (unsigned long long)least,
		              (unsigned long long)most);
	else
		block_mistake(b, r->index,
		              words_in(tongue, "bundle %s does not add up. One of its numbers is too high "
		                               "for its papers. Count it again."),
		              r->label);
	return false;
}

/* `sum` has the bundles above this row, even those that do not add up. */
static void add_bundle(struct block *b, const struct row *r, struct row *sum)
{
	struct hand_totals *t = &b->count->contest[b->contest].totals;
	const bool is_sum = memcmp(r->value, sum->value, sizeof(r->value)) == 0;

	if (is_called_total(r->label)) {
		for (unsigned int i = 0; i < HAND_COLUMNS; i++)
			if (cell(b, r->index, i)[0] != '\0' && r->value[i] != sum->value[i]) {
				block_mistake(b, r->index, "%s",
				              words_in(tongue,
				                       "this total is not the sum of "
				                       "the bundles above it. Correct it, or delete the row."));
				break;
			}
		return;
	}
	if (is_sum && r->value[HAND_PAPERS] > HAND_BUNDLE && sum->index > 1) {
		block_mistake(b, r->index, "%s",
		              words_in(tongue,
		                       "this row is the sum of those above it. "
		                       "Write “Total” in its first cell, or split it if it is a bundle."));
		return;
	}
	for (unsigned int i = 0; i < HAND_COLUMNS; i++)
		sum->value[i] += r->value[i];
	sum->index++;
	if (!has_own_label(b, r) || !adds_up(b, r))
		return;
	if (sum->value[HAND_PAPERS] > LIMIT_VOTERS) {
		block_mistake(b, r->index, "%s", words_in(tongue, "no election has so many papers."));
		return;
	}
	t->papers += (uint32_t)r->value[HAND_PAPERS];
	t->blank += (uint32_t)r->value[HAND_BLANK];
	for (uint16_t i = 0; i < LIMIT_OPTIONS; i++)
		t->votes[i] += r->value[i];
}

/* --- ranked papers --------------------------------------------------------------------------- */

/* Returns what is wrong, or NULL. A last place that follows from the others is left out. */
static const char *read_ranks(uint8_t rank[static RANKING_OPTIONS_MAX], const struct block *b,
                              const struct row *r)
{
	const struct manifest_contest *c = contest_of(b);
	const uint16_t named = b->count->contest[b->contest].question.named;
	unsigned int count = 0;
	uint64_t used = 0;

	for (uint16_t i = 0; i < named; i++) {
		if (r->value[i] > named)
			return WORDS(
				"a rank is higher than the number of candidates. Look at the paper again.");
		rank[i] = (uint8_t)(r->value[i] > c->max && !c->may_be_equal ? 0 : r->value[i]);
		count += r->value[i] > 0;
		used |= r->value[i] > 0 ? UINT64_C(1) << (r->value[i] - 1) : 0;
	}
	if (r->value[HAND_BLANK] > (count == 0))
		return WORDS(
			"a row is one paper, which is either ranked or blank. Look at the paper again.");
	if (count == 0 && r->value[HAND_BLANK] == 0)
		return WORDS("this row has no rank. For a blank paper, put an x under “Left blank”.");
	if (!c->may_be_equal && used != (UINT64_C(1) << count) - 1)
		return WORDS("a rank is used twice, or left out. Look at the paper again.");
	if (!c->may_be_equal && count > c->max + (c->max + 1 == named))
		return WORDS("there are more ranks than a voter could give. Look at the paper again.");
	return NULL;
}

static enum status add_paper(struct block *b, const struct row *r)
{
	struct hand_totals *t = &b->count->contest[b->contest].totals;
	uint8_t rank[RANKING_OPTIONS_MAX] = { 0 };
	const char *wrong = is_called_total(r->label) ?
	                        WORDS("ranks cannot be added up. Delete this row.") :
	                    t->papers == LIMIT_VOTERS ? WORDS("no election has so many papers.") :
	                                                read_ranks(rank, b, r);

	if (wrong == NULL)
		return hand_totals_add_ranks(t, contest_of(b), rank, 1);
	block_mistake(b, r->index, "%s", words_in(tongue, wrong));
	return ST_OK;
}

enum status block_add_rows(struct block *b)
{
	struct row sum = { .index = 0 }; /* its index counts the bundles */
	enum status st = ST_OK;

	for (size_t i = b->first;
	     st == ST_OK && i < b->end && (b->mistakes <= MISTAKES_SHOWN || b->of_row != NULL); i++) {
		struct row r = { .index = i, .label = cell(b, i, HAND_LABEL) };

		if (!has_figures(b, i))
			continue;
		if (is_remark(b, &r)) {
			cli_words(words_in(tongue, "note: "),
			          words_in(tongue, "Row %u has no figures, and is not part of the count."),
			          b->table->row[i].number);
			continue;
		}
		if (!read_figures(&r, b))
			continue;
		if (read_label(r.label).number < HAND_BUNDLES)
			b->count->contest[b->contest].has_bundle[read_label(r.label).number] = true;
		if (b->table->row[i].is_hidden || b->table->row[i].is_struck)
			block_mistake(b, i, "%s",
			              words_in(tongue, "this row is hidden or struck through. "
			                               "Delete it, or make it an ordinary row."));
		else if (manifest_is_ranked(contest_of(b)))
			st = add_paper(b, &r);
		else if (!is_zero(&r))
			add_bundle(b, &r, &sum);
	}
	return st;
}
