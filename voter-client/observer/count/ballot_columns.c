/*
 * ballot_columns.c: decides what each column of a spreadsheet holds, from the options, its heading
 * and its cells.  A column of numbers with an unknown heading is never ignored, because it could
 * hold weights.
 */
#include "voter-client/observer/count/ballot_sheet.h"

#include "common/text/text.h"

#include <stdio.h>
#include <string.h>

/* --- refusals -------------------------------------------------------------------------------- */

enum status ballot_columns_refuse(const struct ballot_sheet *s, unsigned int column)
{
	char letter[TABLE_PLACE_BYTES];

	table_letter(letter, column);
	(void)ballot_file_refuse(s->file, s->fault, s->line, "column %s, \"%.60s\", does not fit the "
	                         "rankings in the other columns", letter, s->column[column].heading);
	fault_why(s->fault, "It may hold weights, details of the voter, or another question.");
	fault_next(s->fault, "Leave it out with --ignore %s, or use --weight %s if it gives each row's "
	           "number of ballots. Or select the ranking's columns, as in --columns B-E.", letter,
	           letter);
	return ST_FORMAT;
}

enum status ballot_columns_refuse_rows(const struct ballot_sheet *s)
{
	(void)ballot_file_refuse(s->file, s->fault, s->line,
	                         "each row seems to be about one candidate, and is not a ballot");
	fault_next(s->fault, "Transpose or pivot the table, so that each row holds one whole ballot. "
	           "If it already does, select the ranking's columns with --columns.");
	return ST_FORMAT;
}

static enum status refuse_headings(const struct ballot_sheet *s)
{
	(void)ballot_file_refuse(s->file, s->fault, s->line, "the headings must be either the "
	                         "candidates' names, or \"Choice 1\", \"Choice 2\" and so on");
	fault_why(s->fault, "The file is neither BLT nor PrefLib, and no column has ranks under a name "
	          "or names under a rank.");
	fault_next(s->fault, "Add a row of headings if there is none. Otherwise rename the headings, "
	           "or select the ranking's columns with --columns.");
	return ST_FORMAT;
}

/* --- one column ------------------------------------------------------------------------------ */

static void profile_cells(struct ballot_sheet *s, unsigned int column)
{
	struct ballot_column *c = &s->column[column];
	uint32_t number = 0, previous = 0;

	c->is_serial = true;
	for (size_t row = s->first; row < s->end && !c->varies; row++)
		c->varies = strcmp(table_text(s->table, row, column),
		                   table_text(s->table, s->first, column)) != 0;
	for (size_t row = s->first; row < s->end && c->filled < BALLOT_SAMPLE; row++) {
		const char *text = ballot_sheet_cell(s, row, column);
		const bool is_whole = ballot_text_whole(&number, text);
		const enum word_kind kind = is_whole ? WORD_NAME : ballot_text_word(text);
		const char *figure = text + (*text == '-');

		c->is_serial = c->is_serial && is_whole && (row == s->first || number == previous + 1);
		previous = number;
		if (kind == WORD_BLANK || kind == WORD_NO_OPINION)
			continue;
		c->filled++;
		c->numbers += is_whole;
		c->zeros += is_whole && number == 0;
		c->ones += is_whole && number == 1;
		c->ordinals += !is_whole && ballot_text_ordinal(&number, text);
		c->figures += figure[strspn(figure, "0123456789.,% ")] == '\0';
		c->lists += strpbrk(text, ";>") != NULL;
		c->addresses += *text != '@' && strchr(text, '@') != NULL;
	}
}

static bool has_text(const struct ballot_column *c)
{
	return 2 * (c->figures + c->ordinals) < c->filled;
}

/* Qualtrics adds columns of its own. A preview or an unfinished response may not be a ballot. */
static enum heading_kind qualtrics_kind(const char *id, enum heading_kind by_text)
{
	if (ballot_text_is_listed("|Status|Finished|", id))
		return HEADING_VALIDITY;
	if (ballot_text_is_listed("|ResponseId|RecipientEmail|ExternalReference|", id))
		return HEADING_IDENTITY;
	return ballot_text_is_listed("|StartDate|EndDate|IPAddress|Progress|Duration (in seconds)|"
	                             "RecordedDate|RecipientLastName|RecipientFirstName|"
	                             "LocationLatitude|LocationLongitude|DistributionChannel|"
	                             "UserLanguage|", id) ? HEADING_METADATA : by_text;
}

/* Google Forms writes "Chair [Ada]", BetterVoting "Chair!!Ada", and Qualtrics "Chair - Ada". */
static void split_heading(struct ballot_column *c, bool is_qualtrics)
{
	const size_t len = strlen(c->heading);
	const char *bracket = strrchr(c->heading, '['), *marks = strstr(c->heading, "!!");
	const char *dash = is_qualtrics ? strstr(c->heading, " - ") : NULL, *end = c->heading;

	ballot_file_copy(c->label, c->heading);
	if (dash != NULL) {
		end = dash;
		ballot_file_copy(c->label, dash + strlen(" - "));
	} else if (bracket != NULL && bracket[1] != ']' && c->heading[len - 1] == ']') {
		end = bracket;
		ballot_file_copy(c->label, bracket + 1);
		c->label[strlen(c->label) - 1] = '\0';
		text_mask(c->label);
	} else if (marks != NULL && marks[strspn(marks, "!")] != '\0') {
		end = marks;
		ballot_file_copy(c->label, marks + strspn(marks, "!"));
	}
	ballot_file_copy(c->question, c->heading);
	if ((size_t)(end - c->heading) < sizeof(c->question))
		c->question[end - c->heading] = '\0';
	(void)ballot_text_trim(c->question);
}

static bool is_rank_column(struct ballot_column *c)
{
	char others[FOLD_BYTES];

	if (2 * c->ordinals > c->filled)
		return false;
	if (ballot_text_whole(&c->value, c->label))
		return has_text(c);
	if (ballot_text_find_rank(&c->value, others, c->label)) {
		if (c->question[0] == '\0')
			ballot_file_copy(c->question, others);
		return true;
	}
	if (!ballot_text_ordinal(&c->value, c->question) || !has_text(c))
		return false;
	ballot_file_copy(c->question, c->label);   /* "Choice 1 [Chair]" */
	return true;
}

/* The role that a column has if it is part of the ballots. */
static enum column_role ranking_role(struct ballot_column *c)
{
	uint32_t number;

	if (is_rank_column(c))
		return c->value <= BALLOT_MARKS_MAX ? COLUMN_RANK : COLUMN_UNDECIDED;
	if ((2 * c->lists > c->filled || (c->lists > 0 && fold_is_same(c->heading, "Ranking"))) &&
	    c->addresses == 0 && strpbrk(c->heading, ";>") == NULL) {
		ballot_file_copy(c->question, c->heading);
		return COLUMN_LIST;
	}
	if (*c->heading == '\0' || (has_text(c) && c->numbers + c->ordinals == 0) ||
	    (!c->is_explicit && ballot_text_whole(&number, c->heading)))
		return COLUMN_UNDECIDED;
	return COLUMN_CANDIDATE;
}

static enum column_role default_role(const struct ballot_sheet *s, struct ballot_column *c)
{
	const struct ballot_options *o = s->file->options;

	if (c->kind == HEADING_WEIGHT)
		return 2 * c->lists > c->filled ? ranking_role(c) :
		       o->weight == NULL ? COLUMN_WEIGHT : COLUMN_IGNORED;
	if (c->kind == HEADING_OVERVOTE)
		return COLUMN_OVERVOTE;
	if (c->kind == HEADING_METADATA || (c->kind == HEADING_IDENTITY && 2 * c->lists <= c->filled))
		return COLUMN_IGNORED;
	if (o->columns.count > 0)
		return COLUMN_UNSELECTED;
	if (s->is_qualtrics && c->kind == HEADING_VALIDITY)
		return COLUMN_UNDECIDED;
	return ranking_role(c);
}

/* --- options --------------------------------------------------------------------------------- */

static bool read_letters(unsigned int *column, const char **at)
{
	for (*column = 0; **at >= 'A' && **at <= 'Z' && *column <= TABLE_COLUMNS_MAX; ++*at)
		*column = *column * 26 + (unsigned int)(**at - 'A') + 1;
	return (*column)-- > 0;
}

static void assign(struct ballot_column *c, enum column_role role)
{
	c->is_explicit = true;
	c->role = role;
}

/* Gives a role to the columns with this heading, or else with these letters: "B,D-F". */
static enum status select_columns(struct ballot_sheet *s, const char *text, enum column_role role)
{
	bool is_found = false;
	unsigned int from, to;

	for (struct ballot_column *c = s->column; c < s->column + s->width; c++)
		if (fold_is_same(c->heading, text) || fold_is_same(c->label, text)) {
			assign(c, role);
			is_found = true;
		}
	for (const char *at = text; !is_found && read_letters(&from, &at); at += *at == ',') {
		to = from;
		if (*at == '-') {
			at++;
			(void)read_letters(&to, &at);   /* a failure leaves it out of range */
		}
		if (from > to || to >= s->width)
			break;
		while (from <= to)
			assign(&s->column[from++], role);
		is_found = *at == '\0';
	}
	if (is_found)
		return ST_OK;
	(void)ballot_file_refuse(s->file, s->fault, s->line, "there is no column \"%.60s\"", text);
	fault_next(s->fault, "Give a heading, or capital letters such as C or B-E,G.");
	return ST_FORMAT;
}

static enum status apply_options(struct ballot_sheet *s)
{
	const struct ballot_options *o = s->file->options;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < o->columns.count; i++)
		st = select_columns(s, o->columns.word[i], COLUMN_UNDECIDED);
	for (size_t i = 0; st == ST_OK && i < o->ignore.count; i++)
		st = select_columns(s, o->ignore.word[i], COLUMN_IGNORED);
	if (st == ST_OK && o->weight != NULL)
		st = select_columns(s, o->weight, COLUMN_WEIGHT);
	for (struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		if (c->role != COLUMN_UNDECIDED)
			continue;
		c->is_explicit = c->is_explicit || ballot_sheet_is_candidate(s, c->label);
		c->role = c->is_explicit ? ranking_role(c) : default_role(s, c);
	}
	return st;
}

/* If --columns selects names under headings that are not all ranks, they rank from the left. */
static void rank_selected_names(struct ballot_sheet *s)
{
	unsigned int selected = 0, undecided = 0, rank = 0;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		if (c->role == COLUMN_CANDIDATE && c->filled > 0)
			return;
		undecided += c->is_explicit && c->role == COLUMN_UNDECIDED;
		selected += c->role >= COLUMN_CANDIDATE;
	}
	for (struct ballot_column *c = s->column; undecided > 0 && c < s->column + s->width; c++)
		if (c->is_explicit && (c->role == COLUMN_UNDECIDED || c->role >= COLUMN_CANDIDATE)) {
			c->role = selected + undecided == 1 ? COLUMN_LIST : COLUMN_RANK;
			c->value = ++rank;
		}
}

/* --- questions ------------------------------------------------------------------------------- */

static bool is_same_question(const struct ballot_column *a, const struct ballot_column *b)
{
	return a == b || (a->role == b->role && a->role != COLUMN_LIST &&
	                  strcmp(a->question, b->question) == 0);
}

static unsigned int question_width(const struct ballot_sheet *s, const struct ballot_column *of)
{
	unsigned int count = 0;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++)
		count += is_same_question(c, of);
	return count;
}

/* Returns a column whose rank occurred before, other than directly to its left, or NULL. */
static const struct ballot_column *repeated_rank(const struct ballot_sheet *s)
{
	bool is_seen[BALLOT_MARKS_MAX + 1] = { false };

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		if (c->role != COLUMN_RANK)
			continue;
		if (is_seen[c->value] && strcmp(c[-1].heading, c->heading) != 0)
			return c;
		is_seen[c->value] = true;
	}
	return NULL;
}

/* Corrects headings that only look like questions or ranks. */
static void tidy_questions(struct ballot_sheet *s)
{
	const bool has_one_rank_each = repeated_rank(s) == NULL;
	const bool is_one_grid = s->file->options->columns.count > 0 || ballot_grid_is_one_ranking(s);
	const struct ballot_column *first_rank = NULL;
	unsigned int candidates = 0;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++)
		candidates += c->role == COLUMN_CANDIDATE;
	for (struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		const unsigned int width = question_width(s, c);

		if (c->role == COLUMN_RANK && width == 1 && c->question[0] != '\0' && !has_text(c) &&
		    first_rank == NULL)
			c->role = COLUMN_CANDIDATE;   /* "First Choice Travel" */
		if (c->role < COLUMN_CANDIDATE && c->filled > 0)
			continue;
		if (c->role != COLUMN_RANK && c->filled == 0 && first_rank != NULL &&
		    ballot_text_whole(&c->value, c->label))
			c->role = COLUMN_UNDECIDED;   /* a rank that nobody used */
		if (c->role == COLUMN_CANDIDATE && (width == 1 || (is_one_grid && width < candidates))) {
			c->question[0] = '\0';        /* "Ada [Green]" */
			ballot_file_copy(c->label, c->heading);
		}
		if (c->role == COLUMN_RANK && first_rank == NULL)
			first_rank = c;
		else if (c->role == COLUMN_RANK && has_one_rank_each)
			ballot_file_copy(c->question, first_rank->question);
	}
}

/* Lists each question's first column.  Names without a question count only if some have ranks. */
static unsigned int list_questions(const struct ballot_sheet *s, const struct ballot_column **out)
{
	const struct ballot_column *bare = NULL;
	unsigned int count = 0, bare_count = 0;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		bool is_new = c->role >= COLUMN_CANDIDATE;

		if (c->role == COLUMN_CANDIDATE && c->question[0] == '\0') {
			bare = bare_count == 0 ? c : bare;
			bare_count += c->kind == HEADING_UNKNOWN && c->ordinals > 0;
			continue;
		}
		for (unsigned int i = 0; is_new && i < count; i++)
			is_new = !is_same_question(out[i], c);
		if (is_new)
			out[count++] = c;
	}
	if (bare != NULL && (count == 0 || bare_count > 1))
		out[count++] = bare;
	return count;
}

/* --question is a number, a whole title, or a part of exactly one title. */
static const struct ballot_column *find_question(const struct ballot_column **all,
                                                 unsigned int count, const char *wanted)
{
	const struct ballot_column *found = NULL;
	char part[FOLD_BYTES], title[FOLD_BYTES];
	unsigned int matches = 0;
	uint32_t number;

	if (ballot_text_whole(&number, wanted) && number >= 1 && number <= count)
		return all[number - 1];
	fold(part, wanted);
	for (int is_whole = 1; is_whole >= 0 && matches == 0; is_whole--)
		for (unsigned int i = 0; i < count; i++) {
			fold(title, all[i]->question);
			if (is_whole ? strcmp(title, part) == 0 : strstr(title, part) != NULL) {
				found = all[i];
				matches++;
			}
		}
	return matches == 1 ? found : NULL;
}

static enum status refuse_questions(const struct ballot_sheet *s, const struct ballot_column **all,
                                    unsigned int count)
{
	char list[FAULT_TEXT_BYTES] = "";

	for (size_t i = 0, len = 0; i < count; i++, len = strlen(list))
		(void)snprintf(list + len, sizeof(list) - len, "%s%zu \"%.60s\"", i > 0 ? ", " : "", i + 1,
		               all[i]->question[0] != '\0' ? all[i]->question : all[i]->heading);
	(void)ballot_file_refuse(s->file, s->fault, s->line, "the sheet has these questions: %s", list);
	fault_why(s->fault, "Each question is counted separately.");
	fault_next(s->fault, "Choose one by its number or title, as in --question 1.");
	return ST_FORMAT;
}

static enum status choose_question(struct ballot_sheet *s)
{
	const char *const wanted = s->file->options->question;
	const struct ballot_column *all[TABLE_COLUMNS_MAX], *chosen;
	const unsigned int count = list_questions(s, all);

	if (count == 0)
		return refuse_headings(s);
	chosen = wanted != NULL ? find_question(all, count, wanted) : count == 1 ? all[0] : NULL;
	if (chosen == NULL)
		return refuse_questions(s, all, count);
	s->layout = chosen->role;
	if (wanted != NULL)
		ballot_file_copy(s->file->title, chosen->question);
	for (struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		const bool is_bare = c->role == COLUMN_CANDIDATE && c->question[0] == '\0';

		if (c->role >= COLUMN_CANDIDATE && !is_same_question(c, chosen))
			c->role = is_bare && c->ordinals == 0 ? COLUMN_UNDECIDED : COLUMN_UNSELECTED;
		if (c->role == COLUMN_OVERVOTE && (c == s->column || c[-1].role == COLUMN_UNSELECTED))
			c->role = COLUMN_UNSELECTED;
		if (c->role == COLUMN_UNDECIDED && c->filled > 0 && c->question[0] != '\0' &&
		    strcmp(c->question, chosen->question) == 0)
			return ballot_columns_refuse(s, (unsigned int)(c - s->column));
		s->has_overvote_column = s->has_overvote_column || c->role == COLUMN_OVERVOTE;
	}
	chosen = repeated_rank(s);
	return chosen == NULL ? ST_OK : ballot_columns_refuse(s, (unsigned int)(chosen - s->column));
}

/* --- the other columns ----------------------------------------------------------------------- */

/* Among bare names, a column of words could be a candidate with marks such as "X". */
static bool is_harmless(const struct ballot_column *c, bool has_bare_names)
{
	if (c->is_explicit)
		return false;
	if (c->filled == 0 || c->kind == HEADING_PERSON || c->kind == HEADING_DETAIL)
		return true;
	if (c->kind == HEADING_VALIDITY)
		return !c->varies;
	if (c->kind == HEADING_NUMBER)
		return has_text(c) || c->is_serial;
	return has_text(c) ? !has_bare_names : c->is_serial && c->filled > 4;
}

static enum status settle_others(struct ballot_sheet *s)
{
	unsigned int bare = 0, ranked = 0, texts = 0, weights = 0;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		bare += c->role == COLUMN_CANDIDATE && c->question[0] == '\0';
		ranked += c->role == COLUMN_CANDIDATE && c->filled > 0;
		texts += c->role == COLUMN_UNDECIDED && c->filled > 0;
	}
	for (const struct ballot_column *c = s->column; bare > 0 && c < s->column + s->width; c++)
		if (c->kind == HEADING_CANDIDATE && !c->is_explicit && c->role != COLUMN_UNSELECTED &&
		    (has_text(c) || ranked == 1 || strncasecmp(c->heading, "candidate", 9) == 0))
			return ballot_columns_refuse_rows(s);
	if (bare > 0 && ((ranked < 2 && texts > 0) || (ranked == 0 && s->width > bare + 2)))
		return refuse_headings(s);
	for (unsigned int i = 0; i < s->width; i++) {
		struct ballot_column *c = &s->column[i];

		if (bare == 1 && c->role == COLUMN_CANDIDATE && !c->is_explicit && c->numbers > 0 &&
		    c->ones == 0)
			return refuse_headings(s);   /* a list of members with their ages, for example */
		if (c->role == COLUMN_WEIGHT && weights++ > 0)
			return ballot_columns_refuse(s, i);
		if (c->role != COLUMN_UNDECIDED || (*c->heading == '\0' && (i > 0 || c->filled == 0)))
			continue;
		if (!is_harmless(c, bare > 0))
			return ballot_columns_refuse(s, i);
		c->role = COLUMN_IGNORED;
	}
	return ST_OK;
}

/* Some scanners write a column for each box on the paper. */
static enum status check_tick_boxes(const struct ballot_sheet *s)
{
	const struct ballot_options *o = s->file->options;
	unsigned int boxes = 0;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		if (c->kind == HEADING_OVERVOTE)
			return ST_OK;
		boxes += c->zeros > 0 && c->zeros + c->ones == c->numbers;
	}
	if (boxes < 4 || 2 * boxes < s->width || o->best != BEST_UNSET || o->columns.count > 0 ||
	    o->question != NULL)
		return ST_OK;
	(void)ballot_file_refuse(s->file, s->fault, s->line,
	                         "most columns hold only 0 and 1, which are not ranks");
	fault_next(s->fault, "If they are points, add --best highest. A column for each candidate and "
	           "rank is not supported: export one column for each rank instead.");
	return ST_FORMAT;
}

enum status ballot_columns_read(struct ballot_sheet *s, size_t headings)
{
	s->line = s->table->row[headings].number;
	s->width = s->table->row[headings].count;
	for (unsigned int i = 0; i < s->width; i++) {
		struct ballot_column *c = &s->column[i];

		c->heading = table_text(s->table, headings, i);
		c->kind = ballot_text_heading(c->heading);
		s->is_rctab = s->is_rctab || fold_is_same(c->heading, "CVR Provider");
		if (s->is_qualtrics)
			c->kind = qualtrics_kind(table_text(s->table, headings - 1, i), c->kind);
		split_heading(c, s->is_qualtrics);
		profile_cells(s, i);
		if (c->kind == HEADING_UNKNOWN && 2 * c->addresses > c->filled)
			c->kind = HEADING_PERSON;
	}
	if (check_tick_boxes(s) != ST_OK || apply_options(s) != ST_OK)
		return ST_FORMAT;
	rank_selected_names(s);
	tidy_questions(s);
	return choose_question(s) == ST_OK ? settle_others(s) : ST_FORMAT;
}
