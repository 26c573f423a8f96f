/*
 * voters_ask.c: asks the organiser the questions from voters_parse at the terminal. Each answer is
 * stored in the settings (struct voters_config), and the list is parsed again.
 */
#include "tally-server/officer/register/voters.h"

#include "common/base/alloc.h"
#include "common/base/progress.h"
#include "common/office/office.h"
#include "common/prompt/answer.h"
#include "common/prompt/text_file.h"
#include "common/table/book.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/remarks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ROWS_SHOWN = 12 };
enum { SLOW_BYTES = 4000000 };   /* a list of this size takes about a second */

struct dialogue {
	struct voters *v;
	struct voters_config config;    /* points to the members below */
	char sheet[TABLE_NAME_BYTES];
	uint8_t *row;                   /* owned */
};

/* Shows numbered answers and sets *out to the index of the chosen one. An empty answer is not
 * accepted. */
static enum status choose(unsigned int *out, const char *const *answers, unsigned int count,
                          const char *question)
{
	enum status st;

	for (unsigned int i = 0; i < count; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, answers[i]);
	do
		st = talk_choose(out, count, question);
	while (st == ST_OK && *out == 0);
	*out -= *out > 0;
	return st;
}

static enum status choose_answer(unsigned int *out, const char *const *answers, unsigned int count)
{
	return choose(out, answers, count, WORDS("Type the number of the correct answer"));
}

static enum status decide_row(struct dialogue *d, size_t row, enum row_decision what)
{
	if (d->row == NULL && (d->row = alloc_zero(d->v->rows + 1, 1)) == NULL)
		return ST_NO_MEMORY;
	d->config.row = d->row;
	d->config.rows = d->v->rows;
	d->row[row] = (uint8_t)what;
	return ST_OK;
}

void voters_say_row(const struct voters *v, size_t row)
{
	char text[REMARKS_BYTES], place[TABLE_PLACE_BYTES];

	table_row_place(place, v->table, row);
	remarks_text(text, v->table, row);
	talk_say(TALK_LIST, "row %s  %s", place, text);
}

/* --- columns --------------------------------------------------------------------------------- */

/* Lists the columns by their headings, or by the first row that is not a title. */
static void show_columns(const struct voters *v)
{
	const struct table *t = v->table;
	const unsigned int width = columns_width(t);
	size_t row = v->columns.heading != SIZE_MAX ? v->columns.heading : 0;

	while (v->columns.heading == SIZE_MAX && row + 1 < t->rows && width > 1 &&
	       t->row[row].count < 2)
		row++;
	for (unsigned int i = 0; i < width; i++) {
		size_t below = row + 1;

		while (below < t->rows && table_text(t, below, i)[0] == '\0')
			below++;
		if (below < t->rows)
			talk_say(TALK_LIST, "%u  %s  (%s)", i + 1, table_text(t, row, i),
			         table_text(t, below, i));
		else if (t->rows == row + 1 && table_text(t, row, i)[0] != '\0')
			talk_say(TALK_LIST, "%u  %s", i + 1, table_text(t, row, i));
	}
}

static enum status ask_column(struct dialogue *d, enum column column)
{
	static const char NUMBER[] = FAULT_TEXT("Which column has your number for each voter? If there "
	                                        "is none, press Enter");
	static const char WEIGHT[] = FAULT_TEXT("Which column has the weight of each vote? If there is "
	                                        "none, press Enter");
	static const char *const QUESTIONS[COLUMN_COUNT] = {
		[COLUMN_NAME] = FAULT_TEXT("Which column has the names?"),
		[COLUMN_NUMBER] = NUMBER,
		[COLUMN_DISTRICT] = FAULT_TEXT("Which column has the district?"),
		[COLUMN_WEIGHT] = WEIGHT,
		[COLUMN_EMAIL] = FAULT_TEXT("Which column has the members' own email addresses?")
	};
	unsigned int chosen;
	enum status st;

	while ((st = talk_choose(&chosen, columns_width(d->v->table), QUESTIONS[column])) == ST_OK &&
	       column == COLUMN_EMAIL && (chosen == 0 || !emails_are_in(d->v->table, 0, chosen - 1)))
		talk_say(TALK_PLAIN, "Choose a column that contains email addresses.");
	d->config.columns.is_chosen[column] = true;
	d->config.columns.chosen[column] = st != ST_OK || chosen == 0 ? COLUMNS_NONE : chosen - 1;
	return st;
}

static enum status ask_weights(struct dialogue *d)
{
	const char *const answers[] = {
		fault_word("Everybody has one vote: ignore this column"),
		fault_word("Votes should be weighted: stop without making cards")
	};
	const uint32_t column = d->v->columns.at[COLUMN_WEIGHT];
	char title[TABLE_PLACE_BYTES];
	unsigned int chosen;
	enum status st;

	columns_title(title, d->v->table, &d->v->columns, column);
	talk_say(TALK_WAIT, "In this election every vote counts once. What does the column \"%s\" "
	         "mean?", title);
	st = choose_answer(&chosen, answers, 2);
	d->config.columns.is_chosen[COLUMN_WEIGHT] = true;
	d->config.columns.chosen[COLUMN_WEIGHT] = chosen == 0 ? COLUMNS_NONE : column;
	return st;
}

static enum status ask_sheet(struct dialogue *d, const struct voters_question *q)
{
	unsigned int chosen;
	enum status st = choose(&chosen, q->sheet, 2,
	                        WORDS("Which sheet is the list of voters? Type its number"));

	if (st == ST_OK) {
		(void)snprintf(d->sheet, sizeof(d->sheet), "%s", q->sheet[chosen]);
		d->config.sheet = d->sheet;
	}
	return st;
}

/* --- rows ------------------------------------------------------------------------------------ */

static bool is_asked_about(const struct voters *v, const struct voters_question *q, size_t row)
{
	return v->question_of[row] == q - v->question + 1;
}

static void show_rows(const struct voters *v, const struct voters_question *q)
{
	size_t shown = 0;

	for (size_t row = 0; row < v->rows && shown < ROWS_SHOWN; row++)
		if (is_asked_about(v, q, row)) {
			voters_say_row(v, row);
			shown++;
		}
	if (q->rows > shown)
		talk_say(TALK_LIST, "and %zu more", q->rows - shown);
}

/* In the order in which the answers are offered. */
static const enum row_decision DECISIONS[] = { ROW_KEEP, ROW_LEAVE_OUT, ROW_CORRECT };
enum { ONE_BY_ONE = 3 };

static enum status ask_rows(struct dialogue *d, const struct voters_question *q)
{
	const char *const answers[] = {
		talk_word("They are voters and get a card"), talk_word("They are not voters"),
		talk_word("Only some of them are voters: I will correct the list"),
		talk_word("Decide for one row at a time")
	};
	unsigned int chosen;
	enum status st;

	talk_say(TALK_WAIT,
	         words_count(words_locale(), "%zu row may not be a voter (%s). Please decide:",
	                     "%zu rows may not be voters (%s). Please decide:", q->rows),
	         q->rows, q->reason);
	show_rows(d->v, q);
	st = choose_answer(&chosen, answers, ONE_BY_ONE + (q->rows > 1));
	for (size_t row = 0; st == ST_OK && row < d->v->rows; row++) {
		unsigned int own = chosen;

		if (!is_asked_about(d->v, q, row))
			continue;
		if (chosen == ONE_BY_ONE) {
			voters_say_row(d->v, row);
			st = choose_answer(&own, answers, 2);
		}
		if (st == ST_OK)
			st = decide_row(d, row, DECISIONS[own]);
	}
	return st;
}

static enum status ask(struct dialogue *d, const struct voters_question *q)
{
	switch (q->topic) {
	case VOTERS_SHEET:
		return ask_sheet(d, q);
	case VOTERS_COLUMN:
		if (q == d->v->question) {
			talk_say(TALK_PLAIN, "The meaning of these columns is not clear:");
			show_columns(d->v);
		}
		return ask_column(d, q->column);
	case VOTERS_WEIGHTS:
		return ask_weights(d);
	case VOTERS_ROWS:
		return ask_rows(d, q);
	case VOTERS_NO_ADDRESS:
	case VOTERS_SHARED_ADDRESS:
		return ST_INTERNAL; /* only the console mails codes to a list (needs_emails) */
	}
	return ST_OK;
}

/* --- reading --------------------------------------------------------------------------------- */

static enum status ask_all(struct dialogue *d)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < d->v->questions; i++)
		st = ask(d, &d->v->question[i]);
	return st == ST_OK ? ST_AGAIN : st;
}

enum status voters_ask(struct voters *out, const struct manifest *m, const char *path,
                       const void *bytes, size_t len, const struct voters_config *config,
                       struct fault *fault)
{
	struct dialogue d = { .v = out, .config = *config };
	struct progress line;
	enum status st, asked;

	*out = (struct voters){ 0 };
	if (config->may_ask && (st = text_file_ask(&d.config.encoding, bytes, len, fault)) != ST_OK)
		return st;
	do {
		asked = ST_OK;
		progress_announce(&line, fault_word("Reading the list of voters"), len > SLOW_BYTES);
		st = voters_parse(out, m, path, bytes, len, &d.config, fault);
		progress_end(&line);
		if (st == ST_AGAIN)
			asked = ask_all(&d);
		if (asked != ST_OK)
			voters_free(out);
	} while (asked == ST_AGAIN);
	free(d.row);
	if (asked == ST_OK)
		return st;
	return fault_set(fault, asked, asked == ST_NO_MEMORY ? "not enough memory" :
	                 FAULT_TEXT("you did not decide which rows are voters"));
}

enum status voters_read(struct voters *out, const struct manifest *m, const char *path,
                        const struct voters_config *config, struct fault *fault)
{
	static const struct voters_config NOTHING;
	uint8_t *bytes;
	size_t len;
	enum status st;

	*out = (struct voters){ 0 };
	if ((st = office_read(&bytes, &len, path, BOOK_FILE_BYTES, fault)) != ST_OK)
		return st;
	st = voters_ask(out, m, path, bytes, len, config == NULL ? &NOTHING : config, fault);
	free(bytes);
	return st;
}

enum status voters_read_members(struct voters *out, const char *path, struct fault *fault)
{
	/* A dummy district and style, with an id that no real list uses. */
	static const struct manifest_unit unit = { .id = "=", .name = { { "=" } },
	                                           .parent = MANIFEST_NONE };
	static const struct manifest_style style = { .id = "=" };
	static const struct voters_config CONFIG = { .source = FROM_DIALOGUE, .may_ask = true,
	                                             .has_names = true, .is_screened = true };
	const struct manifest m = { .format = MANIFEST_FORMAT_2, .languages = { "en" },
	                            .languages_len = 1, .units = &unit, .units_len = 1,
	                            .styles = &style, .styles_len = 1, .weights_reveal = true };

	return voters_read(out, &m, path, &CONFIG, fault);
}
