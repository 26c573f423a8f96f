/*
 * outliers.c: finds rows of a register that may not be voters, groups them by the reason, and turns
 * each group into a question or into errors.
 */
#include "tally-server/officer/register/outliers.h"

#include "common/base/alloc.h"
#include "common/text/fold.h"
#include "tally-server/officer/register/remarks.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/screening/namesakes.h"
#include "tally-server/officer/screening/screening.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
	GROUPS = VOTERS_QUESTIONS_MAX,
	TITLE_ROWS = 3,
	PEOPLE_MIN = 3,
	MANY_ROWS = 20,
	CACHE_SLOTS = 1024
};

/* Doubtful rows that share a reason, so that one answer decides them all. */
struct group {
	enum {
		UNLIKE,        /* looks different from the other rows */
		BELOW,         /* below a subheading such as "Former members" */
		ABOVE,         /* above the heading, but looks like a voter */
		UNUSED,        /* has a number but no name */
		BY_STATUS,     /* a column marks the person as a non-voter */
		STRUCK,
		SCREENED       /* by screening.h or namesakes.h */
	} why;
	char what[FINDING_BYTES]; /* for SCREENED: the doubt */
	const char *selector;     /* for SCREENED: the word that answers for all its rows, or NULL */
	uint32_t column;   /* for BY_STATUS: that column */
	const char *value; /* for BY_STATUS: its value, or NULL for any value */
	size_t rows, first;
};

struct search {
	const struct table *t;
	const struct columns *c;
	const struct voters_config *config;
	struct voters *v;
	uint8_t *row;                   /* the classification of each row: v->fate */
	bool is_wide;                   /* at least two voters' rows have several cells */
	uint8_t *of;                    /* each row's group, from 1; 0 for none */
	struct group group[GROUPS];
	unsigned int groups;
	enum namesakes_match match;     /* that find_twice is trying */
};

static void put_in(struct search *o, size_t row, const struct group *g)
{
	unsigned int i = 0;

	if (fates_is_skipped(o->row[row]) || o->of[row] != 0)
		return;
	while (i < o->groups && (o->group[i].why != g->why || o->group[i].column != g->column ||
	                         strcmp(o->group[i].what, g->what) != 0 ||
	                         (g->value != NULL && !fold_is_same(o->group[i].value, g->value))))
		i++;
	if (i == GROUPS)
		i--;   /* the last group takes the overflow */
	if (i == o->groups)
		o->group[o->groups++] = *g;
	o->of[row] = (uint8_t)(i + 1);
}

/* --- rows that look different ---------------------------------------------------------------- */

static bool has_digit(const char *text)
{
	return strpbrk(text, "0123456789") != NULL;
}

/* Statistics on the number or name column: how many cells are filled, contain a digit, or contain
 * several words. */
struct shape {
	uint32_t column;
	size_t rows, filled, digits, multiword;
};

static struct shape shape_of(const struct search *o, size_t row, uint32_t column)
{
	const char *text = column == COLUMNS_NONE ? "" : table_text(o->t, row, column);

	return (struct shape){ column, 1, text[0] != '\0', has_digit(text),
	                       strchr(text, ' ') != NULL };
}

/* True if the row counts towards the statistics. In a table with several columns, rows with only
 * one filled cell do not. */
static bool is_counted(const struct search *o, size_t row)
{
	return o->row[row] == FATE_VOTER && (!o->is_wide || table_filled(o->t, row) > 1);
}

static struct shape column_shape(const struct search *o, uint32_t column)
{
	struct shape all = { .column = column };

	for (size_t i = o->c->first; column != COLUMNS_NONE && i < o->t->rows; i++) {
		struct shape one = shape_of(o, i, column);

		if (!is_counted(o, i))
			continue;
		all.rows++;
		all.filled += one.filled;
		all.digits += one.digits;
		all.multiword += one.multiword;
	}
	return all;
}

/* True if `some` is at least 90% of `all`, and `all` is at least 2. */
static bool are_most(size_t some, size_t all)
{
	return all > 1 && 10 * some >= 9 * all;
}

/* True if this row's cell differs in form from nearly all other cells of the column. */
static bool is_unlike(const struct search *o, const struct shape *all, size_t row, bool are_names)
{
	struct shape one = shape_of(o, row, all->column), others = *all;
	const char *text = table_text(o->t, row, all->column);

	if (is_counted(o, row)) {
		others.rows--;
		others.filled -= one.filled;
		others.digits -= one.digits;
		others.multiword -= one.multiword;
	}
	if (one.filled == 0)
		return are_most(others.filled, others.rows);
	if (are_names)
		return text[strlen(text) - 1] == ':' ||
		       (one.digits > 0 && are_most(others.filled - others.digits, others.filled));
	/* In a single column of logins, "ann" next to "bob7" is not unusual. */
	return (one.digits == 0 && (o->is_wide || strchr(text, ' ') != NULL) &&
	        are_most(others.digits, others.filled)) ||
	       (one.multiword > 0 && are_most(others.filled - others.multiword, others.filled));
}

static const char *cell(const struct search *o, size_t row, enum column column)
{
	return table_text(o->t, row, o->c->at[column]);
}

static bool has_email(const struct search *o, size_t row)
{
	return emails_is_address(cell(o, row, COLUMN_EMAIL));
}

/*
 * True if the row is a member with some empty cells. An email address is enough evidence, unless
 * the cards need a number. So is a full name in a list that has only names and addresses; emails.c
 * then handles the missing address.
 */
static bool is_incomplete(const struct search *o, size_t row, const struct shape *number,
                          const struct shape *name)
{
	const char *own = cell(o, row, COLUMN_NAME);

	if ((own[0] != '\0' && is_unlike(o, name, row, true)) ||
	    (cell(o, row, COLUMN_NUMBER)[0] != '\0' && is_unlike(o, number, row, false)))
		return false;
	if (has_email(o, row))
		return o->config->needs_emails || number->column == COLUMNS_NONE;
	return (o->config->needs_emails ||
	        (o->config->may_lack_email && o->c->at[COLUMN_EMAIL] != COLUMNS_NONE)) &&
	       strchr(own, ' ') != NULL && !heading_is_of_non_voters(own) &&
	       o->c->heading != SIZE_MAX && table_filled(o->t, o->c->heading) == 2;
}

/* True if codes are sent by email and the row has no address, name or number, so that not even a
 * letter could be addressed. */
static bool is_anonymous(const struct search *o, size_t row)
{
	for (unsigned int i = 0; i < o->c->names; i++)
		if (table_text(o->t, row, o->c->name[i])[0] != '\0')
			return false;
	return o->config->needs_emails && strchr(cell(o, row, COLUMN_EMAIL), '@') == NULL &&
	       cell(o, row, COLUMN_NUMBER)[0] == '\0' && !config_signs_in(o->config, o->t, row);
}

/*
 * Finds rows whose number or name is unlike the others, such as a page footer ("Printed 1.12.2026
 * by Ida;Page 1 of 1") or a subheading ("B", "Former members").
 */
static void find_unlike(struct search *o)
{
	static const struct group GROUP = { .why = UNLIKE };
	struct shape number = column_shape(o, o->c->at[COLUMN_NUMBER]),
				 name = column_shape(o, o->c->at[COLUMN_NAME]);
	bool is_leading = o->config->needs_emails && o->c->heading == SIZE_MAX;

	for (size_t i = o->c->first; i < o->t->rows; i++) {
		bool is_lone = o->is_wide && table_filled(o->t, i) == 1;
		bool has_odd_name = name.column != COLUMNS_NONE && is_unlike(o, &name, i, true);
		bool is_odd = number.column == COLUMNS_NONE ? is_lone || has_odd_name :
		              is_unlike(o, &number, i, false) &&
		              (is_lone || has_odd_name || table_filled(o->t, i) == 1);

		/* Where many members lack a number, a footer is recognised by its text alone. */
		is_odd = is_odd || (o->config->needs_emails && is_lone && has_odd_name);
		/* If no heading was recognised, the rows before the first address may be the heading. */
		is_leading = is_leading && !has_email(o, i) &&
		             (i == o->c->first || !config_signs_in(o->config, o->t, i));
		if ((is_odd && !is_incomplete(o, i, &number, &name)) || is_leading ||
		    is_anonymous(o, i) || o->row[i] == FATE_UNDECIDED)
			put_in(o, i, &GROUP);
	}
}

/* True if two rows have empty cells, cells with digits and other text in the same columns. */
static bool is_alike(const struct table *t, size_t row, size_t other)
{
	for (unsigned int i = 0; i < t->row[row].count; i++) {
		const char *one = table_text(t, row, i), *two = table_text(t, other, i);

		if ((one[0] == '\0') != (two[0] == '\0') || has_digit(one) != has_digit(two))
			return false;
	}
	return t->row[row].count == t->row[other].count && table_filled(t, row) > 1;
}

/*
 * Voters above the heading: the list was sorted with its heading, or the heading was guessed
 * wrongly.  A single row that only has a voter's shape is more likely a title.
 */
static void find_above(struct search *o)
{
	static const struct group GROUP = { .why = ABOVE };
	const size_t first = o->c->first, above = o->c->heading == SIZE_MAX ? 0 : o->c->heading;
	size_t alike = 0;

	for (size_t i = 0; first < o->t->rows && i < above; i++)
		alike += is_alike(o->t, i, first);
	for (size_t i = 0; o->config->columns.heading == NULL && i < above; i++) {
		const char *name = cell(o, i, COLUMN_NAME);

		if ((has_email(o, i) && (name[0] == '\0' || name[strlen(name) - 1] != ':')) ||
		    (alike > 1 && is_alike(o->t, i, first))) {
			o->row[i] = FATE_UNDECIDED;
			put_in(o, i, &GROUP);
		}
	}
}

/*
 * Finds titles in a list of names without a heading: the first rows if an empty row follows them,
 * or a single word above full names, which may be a heading in an unsupported language.
 */
static void find_title(struct search *o)
{
	static const struct group GROUP = { .why = UNLIKE };
	const struct table_row *row = o->t->row;
	size_t rows = o->t->rows, lines = 0, whole = 0;

	if (o->c->heading != SIZE_MAX || o->c->names != 1 || o->c->at[COLUMN_EMAIL] != COLUMNS_NONE)
		return;
	for (size_t i = 1; i < rows; i++) {
		whole += strchr(table_text(o->t, i, 0), ' ') != NULL;
		if (i <= TITLE_ROWS && 2 * i < rows && row[i].number > row[i - 1].number + 1)
			lines = i;
	}
	if (lines == 0 && are_most(whole, rows - 1) && strchr(table_text(o->t, 0, 0), ' ') == NULL)
		lines = 1;
	for (size_t i = 0; i < lines; i++)
		put_in(o, i, &GROUP);
}

/* True if the row describes a person and is not just a number. */
static bool is_somebody(const struct search *o, size_t row)
{
	uint32_t name = o->c->at[COLUMN_NAME], district = o->c->at[COLUMN_DISTRICT];

	if (has_email(o, row))
		return true;
	return name == COLUMNS_NONE ? table_filled(o->t, row) > 1 :
	       table_text(o->t, row, name)[0] != '\0' || table_text(o->t, row, district)[0] != '\0';
}

/* Finds unused numbered rows at the end of the list, each of which would otherwise get a card. */
static void find_unused_rows(struct search *o)
{
	static const struct group GROUP = { .why = UNUSED };
	size_t last = o->t->rows, first;

	while (last > o->c->first && fates_is_skipped(o->row[last - 1]))
		last--;
	for (first = last; first > o->c->first && !is_somebody(o, first - 1); first--)
		if (!has_digit(table_text(o->t, first - 1, o->c->at[COLUMN_NUMBER])))
			return;
	for (size_t i = o->c->first; i < first; i++)
		if (o->row[i] == FATE_VOTER && !is_somebody(o, i))
			return;
	for (size_t i = first; first >= o->c->first + PEOPLE_MIN && i < last; i++)
		put_in(o, i, &GROUP);
}

/* --- rows that the list marks as non-voters -------------------------------------------------- */

static const char *first_text(const struct table *t, size_t row)
{
	unsigned int i = 0;

	while (i + 1U < t->row[row].count && table_text(t, row, i)[0] == '\0')
		i++;
	return table_text(t, row, i);
}

/* Finds the rows from a subheading such as "Former members" to the next unusual row. */
static void find_below(struct search *o)
{
	static const struct group GROUP = { .why = BELOW };
	bool is_below = false;

	for (size_t i = o->c->first; i < o->t->rows; i++) {
		if (o->of[i] != 0 && o->group[o->of[i] - 1].why == UNLIKE) {
			is_below = heading_is_of_non_voters(first_text(o->t, i));
			o->of[i] = is_below ? 0 : o->of[i];   /* the subheading joins their group */
		}
		if (is_below)
			put_in(o, i, &GROUP);
	}
}

/* In a column that mostly says yes or no, and yes at least once, finds the rows that do not give
 * the answer of a voter. */
static void find_answers(struct search *o, uint32_t column, enum heading_answer of_voter)
{
	size_t count[HEADING_ANSWER_OTHER + 1] = { 0 };

	for (size_t i = o->c->first; i < o->t->rows; i++) {
		const char *text = table_text(o->t, i, column);
		const enum heading_answer answer = heading_answer(text);

		if (fates_is_skipped(o->row[i]) || o->of[i] != 0)
			continue;
		if (answer == HEADING_ANSWER_OTHER && column == o->c->at[COLUMN_WEIGHT])
			return;   /* numbers of votes */
		count[answer]++;
	}
	if (count[HEADING_ANSWER_YES] == 0 ||
	    count[HEADING_ANSWER_OTHER] > count[HEADING_ANSWER_YES] + count[HEADING_ANSWER_NO])
		return;
	for (size_t i = o->c->first; i < o->t->rows; i++) {
		const struct group group = { .why = BY_STATUS, .column = column,
		                             .value = table_text(o->t, i, column) };

		if (heading_answer(group.value) != of_voter)
			put_in(o, i, &group);
	}
}

/* True if a cell under a heading such as "Deceased" or "Left on" marks its row. */
static bool has_left(const char *text)
{
	unsigned int rank;

	return heading_answer(text) != HEADING_ANSWER_NO &&
	       heading_read(&rank, text) != HEADING_ENTITLED;   /* "active" */
}

/* A cache entry for is_former. Status columns repeat a few values many times. */
struct known {
	const char *text;
	bool is_gone;
};

static bool is_former(struct known known[static CACHE_SLOTS], const char *text, bool is_status)
{
	struct known *k = &known[numbers_hash(0, text) % CACHE_SLOTS];

	if (k->text == NULL || strcmp(k->text, text) != 0)
		*k = (struct known){ text,
			                 is_status ? heading_is_ended(text) : heading_is_former_member(text) };
	return k->is_gone;
}

/* Finds rows with a value such as "deceased" in a column of statuses, comments or unknown
 * content. */
static void find_former(struct search *o, uint32_t column)
{
	struct known known[CACHE_SLOTS] = { { .text = NULL } };
	const bool is_status = heading_is_status(table_text(o->t, o->c->heading, column));
	struct columns_values v;

	columns_sample(&v, o->t, o->c->first, column);
	if (!is_status && v.rows > MANY_ROWS && 2 * v.filled > v.rows && 2 * v.distinct > v.filled)
		return;   /* mostly distinct values, such as names or addresses */
	for (size_t i = o->c->first; i < o->t->rows; i++) {
		const struct group group = { .why = BY_STATUS, .column = column,
		                             .value = table_text(o->t, i, column) };

		if (group.value[0] != '\0' && is_former(known, group.value, is_status))
			put_in(o, i, &group);
	}
}

static void find_by_status(struct search *o)
{
	size_t heading = o->c->heading;
	unsigned int width = heading == SIZE_MAX ? 0 : o->t->row[heading].count, rank;

	for (unsigned int i = 0; i < width; i++) {
		enum heading is = heading_read(&rank, table_text(o->t, heading, i));
		const struct group group = { .why = BY_STATUS, .column = i };

		if (i == o->c->at[COLUMN_NUMBER] || i == o->c->at[COLUMN_DISTRICT] ||
		    i == o->c->at[COLUMN_EMAIL])
			continue;
		if (is == HEADING_ENTITLED)
			find_answers(o, i, HEADING_ANSWER_YES);
		else if (is != HEADING_LEFT && heading_asks_if_gone(table_text(o->t, heading, i)))
			find_answers(o, i, HEADING_ANSWER_NO);
		for (size_t k = o->c->first; is == HEADING_LEFT && k < o->t->rows; k++)
			if (has_left(table_text(o->t, k, i)))
				put_in(o, k, &group);
		if (is == HEADING_UNKNOWN || is == HEADING_OTHER)
			find_former(o, i);
	}
}

static void find_struck(struct search *o)
{
	static const struct group GROUP = { .why = STRUCK };

	for (size_t i = o->c->first; i < o->t->rows; i++) {
		bool is_struck = o->c->at[COLUMN_NUMBER] != COLUMNS_NONE &&
		                 table_is_struck(o->t, i, o->c->at[COLUMN_NUMBER]);

		for (unsigned int k = 0; k < o->c->names; k++)
			is_struck = is_struck || table_is_struck(o->t, i, o->c->name[k]);
		if (is_struck || (o->c->names == 0 && o->t->row[i].is_struck))
			put_in(o, i, &GROUP);
	}
}

/* --- decided by an option -------------------------------------------------------------------- */

/* True if word selects this row: "5", "5-9" (only with has_ranges), "South!5", or a comma-separated
 * list of numbers and ranges. Lists and ranges do not work if several sheets were joined. */
static bool is_row(const struct table *t, size_t row, const char *word, bool has_ranges)
{
	char place[TABLE_PLACE_BYTES];

	table_row_place(place, t, row);
	if (strcmp(word, place) == 0)
		return true;
	while (*word >= '0' && *word <= '9' && t->joined == NULL) {
		char *end;
		unsigned long from = strtoul(word, &end, 10), to = from;

		if (*end == '-')
			to = strtoul(end + 1, &end, 10);
		if (t->row[row].number >= from && t->row[row].number <= to && (has_ranges || from == to))
			return true;
		word = end + (*end == ',');
	}
	return false;
}

/* A parsed argument of --keep or --leave-out. */
struct word {
	const char *text;
	uint32_t column;     /* COLUMNS_NONE if it names no column */
	const char *value;   /* NULL matches any non-empty cell */
	bool is_of_leavers;  /* the column is like "Deceased", so NULL does not match "no" */
};

/* Parses an argument such as "Status=resigned", or "Left" for any value in that column. A letter
 * alone, such as "B", is not taken as a column, because it may be a subheading. */
static struct word parse_selector(const struct search *o, const char *text)
{
	struct word w = { .text = text, .column = COLUMNS_NONE };
	size_t len = strcspn(text, "="), heading = o->c->heading;
	char name[FOLD_BYTES];
	unsigned int rank;

	(void)snprintf(name, sizeof(name), "%.*s", (int)len, text);
	if (heading != SIZE_MAX)
		w.column = columns_named(o->t, heading, name);
	if (text[len] == '=')
		w.value = text + len + 1;
	else if (w.column != COLUMNS_NONE && !fold_is_same(table_text(o->t, heading, w.column), name))
		w.column = COLUMNS_NONE;
	w.is_of_leavers = heading_read(&rank, name) == HEADING_LEFT || heading_asks_if_gone(name);
	return w;
}

/*
 * True if this argument of --keep or --leave-out selects the row.  A word such as "struck" selects
 * all rows of its kind.  A single number selects that row, unless it is a heading.  A range selects
 * only the doubtful rows in it.
 */
static bool is_selected(const struct search *o, const struct word *w, size_t row)
{
	const struct group *g = o->of[row] == 0 ? NULL : &o->group[o->of[row] - 1];
	const char *text = table_text(o->t, row, w->column);
	const bool is_skipped = fates_is_skipped(o->row[row]);

	if (w->column != COLUMNS_NONE)
		return !is_skipped && (w->value != NULL ? fold_is_same(text, w->value) :
		                       w->is_of_leavers ? has_left(text) : text[0] != '\0');
	if (g != NULL && ((g->why == STRUCK && strcmp(w->text, "struck") == 0) ||
	                  (g->selector != NULL && strcmp(w->text, g->selector) == 0) ||
	                  (g->why <= UNUSED && strcmp(w->text, "unlike") == 0)))
		return true;
	return o->row[row] != FATE_HEADING && is_row(o->t, row, w->text, g != NULL);
}

/* A script's row number may point at somebody else once the list has changed. */
static void note_ordinary_voter(struct search *o, size_t row)
{
	char text[REMARKS_BYTES], place[TABLE_PLACE_BYTES];

	table_row_place(place, o->t, row);
	remarks_text(text, o->t, row);
	findings_note(&o->v->found, "check that you meant to leave out row %s, which looks like an "
	              "ordinary voter: %s", place, text);
}

/* Applies the arguments of --keep or --leave-out to the rows that are not yet decided. An argument
 * that matches nothing is reported, because a typing error could give codes to former members. */
static void apply_selectors(struct search *o, uint8_t *decided, const struct cli_list *words,
                            enum row_decision what)
{
	char setting[CONFIG_TEXT_BYTES];

	for (size_t i = 0; i < words->count; i++) {
		const struct word w = parse_selector(o, words->word[i]);
		size_t selected = 0;

		for (size_t row = 0; row < o->t->rows; row++) {
			if (!is_selected(o, &w, row))
				continue;
			selected++;
			if (what == ROW_LEAVE_OUT && w.column == COLUMNS_NONE &&
			    decided[row] == ROW_UNDECIDED && o->of[row] == 0 && o->row[row] == FATE_VOTER)
				note_ordinary_voter(o, row);
			decided[row] = decided[row] == ROW_UNDECIDED ? (uint8_t)what : decided[row];
		}
		(void)config_setting(setting, what == ROW_KEEP ? "keep" : "leave-out", w.text);
		if (selected == 0)
			findings_note(&o->v->found, "%s applies to no row", setting);
	}
}

/* --- undecided ------------------------------------------------------------------------------- */

static void describe(char out[static FINDING_BYTES], const struct search *o, const struct group *g)
{
	static const char *const WHY[] = {
		[UNLIKE] = FAULT_TEXT("different from the other rows"),
		[BELOW] = FAULT_TEXT("under a separate heading"),
		[ABOVE] = FAULT_TEXT("above the heading"),
		[UNUSED] = FAULT_TEXT("a number without a name"),
		[STRUCK] = FAULT_TEXT("crossed out")
	};
	char title[TABLE_PLACE_BYTES];

	if (g->why != BY_STATUS) {
		(void)snprintf(out, FINDING_BYTES, "%s",
		               g->why == SCREENED ? g->what : fault_word(WHY[g->why]));
		return;
	}
	columns_title(title, o->t, o->c, g->column);
	(void)snprintf(out, FINDING_BYTES, fault_word("the column \"%s\" says \"%.60s\""), title,
	               g->value != NULL ? g->value : table_text(o->t, g->first, g->column));
}

/* The value for --keep and --leave-out that selects this row or its group. */
static void name_group(char out[static FINDING_BYTES], const struct search *o,
                       const struct group *g, size_t row)
{
	char title[TABLE_PLACE_BYTES];

	if (g->selector != NULL) {
		(void)snprintf(out, FINDING_BYTES, "%s", g->selector);
		return;
	}
	if (g->why != BY_STATUS) {
		table_row_place(out, o->t, row);
		return;
	}
	columns_title(title, o->t, o->c, g->column);
	(void)snprintf(out, FINDING_BYTES, "%s%s%.60s", title, g->value == NULL ? "" : "=",
	               g->value == NULL ? "" : g->value);
}

/* Records an error for each row of the group, or only for the first if one answer covers them all.
 * Where options are available, the error says which to use. */
static void refuse(struct search *o, unsigned int group)
{
	const struct group *g = &o->group[group];
	char why[FINDING_BYTES], name[FINDING_BYTES], text[REMARKS_BYTES];
	char keep[CONFIG_TEXT_BYTES], leave_out[CONFIG_TEXT_BYTES];
	const bool is_one = g->why == BY_STATUS || g->selector != NULL;
	struct findings *found = &o->v->found;

	describe(why, o, g);
	if (g->why == UNLIKE && o->config->source != FROM_DIALOGUE)
		(void)snprintf(found->advice, sizeof(found->advice), fault_word("Correct the list. If none "
		               "of the unusual rows is a voter, use %s"),
		               config_setting(leave_out, "leave-out", "unlike"));
	for (size_t i = g->first; i < o->t->rows; i++) {
		if (o->of[i] != group + 1 || (is_one && i > g->first))
			continue;
		name_group(name, o, g, i);
		remarks_text(text, o->t, i);
		if (is_one && g->rows > 1)
			(void)snprintf(text, sizeof(text), fault_word("%zu rows"), g->rows);
		if (o->config->may_ask || o->config->source == FROM_DIALOGUE)
			findings_mistake(found, o->t->row[i].number, NULL, "%s: %s", text, why);
		else
			findings_mistake(found, o->t->row[i].number, NULL, "%s: %s. If this is a voter, use "
			                 "%s; if not, use %s", text, why,
			                 config_setting(keep, "keep", name),
			                 config_setting(leave_out, "leave-out", name));
	}
}

static void ask(struct search *o, unsigned int group)
{
	struct voters_question *q = voters_new_question(o->v, VOTERS_ROWS);

	describe(q->reason, o, &o->group[group]);
	for (size_t i = o->group[group].first; i < o->t->rows; i++)
		if (o->of[i] == group + 1)
			voters_ask_about(o->v, i, q);
}

static void find_all(struct search *o)
{
	for (size_t i = o->c->first, wide = 0; i < o->t->rows && !o->is_wide; i++) {
		wide += o->row[i] == FATE_VOTER && table_filled(o->t, i) > 1;
		o->is_wide = wide > 1;
	}
	find_above(o);
	find_title(o);
	find_unlike(o);
	find_below(o);
	if (o->c->at[COLUMN_NUMBER] != COLUMNS_NONE)
		find_unused_rows(o);
	find_by_status(o);
	find_struck(o);
}

/* The prompt or the refusal asks in its own words, so a doubt loses its closing question. */
static void put_in_screened(struct search *o, size_t row, const char *selector, const char *what)
{
	struct group g = { .why = SCREENED, .selector = selector };
	char *end = NULL;

	(void)snprintf(g.what, sizeof(g.what), "%s", what);
	for (char *at = g.what; (at = strstr(at, ". ")) != NULL; at++)
		end = at;
	if (end != NULL && strchr(end, '?') != NULL)
		*end = '\0';
	put_in(o, row, &g);
}

static void put_in_doubtful(void *context, size_t row, uint32_t column, const char *reason,
                            const char *what)
{
	struct search *o = context;

	if (strcmp(reason, "status") == 0)
		put_in(o, row, &(struct group){ .why = BY_STATUS, .column = column,
		                                .value = table_text(o->t, row, column) });
	else
		put_in_screened(o, row, strcmp(reason, "comment") == 0 ? NULL : reason, what);
}

static void put_in_twice(void *context, size_t row, size_t original)
{
	struct search *o = context;

	(void)original;
	if (!o->config->has_names && (o->match == NAMESAKES_BOTH || o->match == NAMESAKES_NUMBER))
		return; /* in an official register, voters_check_notes refuses equal numbers */
	o->of[row] = 0;
	put_in_screened(o, row, NULL, namesakes_text(o->match));
}

/* Only the rows that are not left out can give somebody two votes. */
static enum status find_twice(struct search *o, const uint8_t *decided)
{
	uint8_t *standing = alloc_zero(o->t->rows + 1, 1);
	enum status st = standing == NULL ? ST_NO_MEMORY : ST_OK;

	for (size_t i = 0; st == ST_OK && i < o->t->rows; i++)
		if (fates_is_skipped(o->row[i]) || decided[i] == ROW_LEAVE_OUT)
			standing[i] = NAMESAKES_IGNORED;
		else if (o->of[i] != 0)
			standing[i] = NAMESAKES_DOUBTFUL;
	for (o->match = NAMESAKES_BOTH; st == ST_OK && o->match <= NAMESAKES_EMAIL; o->match++)
		st = namesakes_find(o->v, standing, o->match, put_in_twice, o);
	free(standing);
	return st;
}

/* Writes the decisions to v->fate, and leaves only the undecided rows in their groups. */
static void apply(struct search *o, const uint8_t *decided)
{
	for (size_t i = o->t->rows; i-- > 0;) {
		if (decided[i] == ROW_KEEP || decided[i] == ROW_LEAVE_OUT) {
			o->row[i] = decided[i] == ROW_KEEP ? FATE_VOTER : FATE_EXCLUDED;
			o->of[i] = 0;
		} else if (o->of[i] != 0) {
			o->row[i] = FATE_UNDECIDED;
			o->group[o->of[i] - 1].rows++;
			o->group[o->of[i] - 1].first = i;
		}
	}
}

enum status outliers_decide(struct voters *v, const struct voters_config *config, bool is_uniform)
{
	struct search o = { .t = v->table, .c = &v->columns, .config = config, .v = v, .row = v->fate,
	                    .of = alloc_zero(v->rows + 1, 2) };
	enum status st = ST_OK;
	uint8_t *decided;

	if (o.of == NULL)
		return ST_NO_MEMORY;
	decided = o.of + v->rows + 1;
	if (!is_uniform)
		find_all(&o);
	if (config->is_screened)
		screening_find(v, put_in_doubtful, &o);
	if (config->row != NULL && config->rows == v->rows)
		memcpy(decided, config->row, v->rows);
	apply_selectors(&o, decided, &config->keep, ROW_KEEP);
	apply_selectors(&o, decided, &config->leave_out, ROW_LEAVE_OUT);
	if (config->is_screened)
		st = find_twice(&o, decided);
	apply(&o, decided);
	for (unsigned int i = 0; i < o.groups; i++) {
		if (o.group[i].rows == 0)
			continue;
		if (config->may_ask && decided[o.group[i].first] != ROW_CORRECT)
			ask(&o, i);
		else
			refuse(&o, i);
	}
	free(o.of);
	return st;
}
