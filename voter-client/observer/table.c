/*
 * table.c: renders the result model as rows of cells; voter-observer(1) describes the columns.
 */
#include "voter-client/observer/table.h"

#include "common/define/format_number.h"
#include "common/explain/declaration.h"
#include "common/explain/result_rule_words.h"
#include "common/office/office.h"
#include "common/table/xlsx_write.h"
#include "common/text/csv_cell.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>

static const char *const HEADING[] = {
	"contest", "contest_name", "units", "units_name", "option", "option_name", "by", "count",
	"state", "ballots", "ballots_weight", "voted", "voted_weight", "voters", "voters_weight",
	"fingerprint", "share", "outcome", "reason", "seats", "date",
};

struct table {
	struct xlsx_writer *book; /* NULL: the cells go to `csv` */
	FILE *csv;
	const char *before; /* separator before the next cell of a CSV file */
	const struct result *result;
	uint16_t language;
	const char *tag;
	unsigned int weight_decimals;   /* the maximum over all contests */
	uint64_t doubts;                /* bit i: contest i is in doubt */
	char print[OFFICE_FINGERPRINT_TEXT];
	char date[RESULT_DATE];
	enum status st;
};

struct row {
	const struct result_contest *contest;
	const struct result_group *group;   /* NULL: the whole contest */
	const char *id, *name, *by;
	bool has_count;
	uint64_t count;
	unsigned int decimals;
	const char *state;                  /* NULL: a derived row, without ballots and turnout */
	const struct view *share_of;        /* NULL: it has no share */
	const char *outcome, *reason;       /* may be NULL */
	bool has_counted_outcome;           /* the ballots decide it, so a doubt concerns it */
};

/* --- cells ----------------------------------------------------------------------------------- */

static FILE *next_cell(struct table *t)
{
	(void)fputs(t->before, t->csv);
	t->before = ",";
	return t->csv;
}

static void end_row(struct table *t)
{
	if (t->book != NULL)
		xlsx_write_row_end(t->book);
	else
		(void)fputs("\r\n", t->csv);
	t->before = "";
}

static void put_text(struct table *t, const char *text)
{
	if (t->book != NULL)
		xlsx_write_text(t->book, text == NULL ? "" : text);
	else if (text != NULL && text[0] != '\0')
		csv_cell_put(next_cell(t), text, "");
	else
		(void)next_cell(t);
}

static void put_number(struct table *t, bool is_known, uint64_t n, unsigned int decimals)
{
	if (!is_known)
		put_text(t, "");
	else if (t->book != NULL)
		xlsx_write_number(t->book, n, decimals);
	else
		xlsx_write_decimal(next_cell(t), n, decimals);
}

/* Write a cell that lists every district whose ballots are in the row, by name or by id, so that a
 * sum is not mistaken for the count of a single district. */
static void put_units(struct table *t, const struct row *row, bool is_named)
{
	const struct manifest_unit *units = t->result->manifest->units;
	const struct tally *tally = election_tally(t->result->election);
	const char *between = "";
	char *text = NULL;
	size_t len;
	FILE *f = open_memstream(&text, &len);

	for (size_t i = 0; f != NULL && i < tally->members_len; i++) {
		const struct tally_member *m = &tally->members[i];

		if (row->group == NULL ? m->contest != row->contest->index : m->group != row->group->index)
			continue;
		(void)fprintf(f, "%s%s", between,
		              is_named ? units[m->unit].name.in[t->language] : units[m->unit].id);
		between = " + ";
	}
	if (f != NULL && fclose(f) == 0)
		put_text(t, text);
	else
		t->st = ST_NO_MEMORY;
	free(text);
}

static void put_turnout(struct table *t, const struct row *row)
{
	const struct result *r = t->result;
	const struct result_group *g = row->group;
	const struct view *total = &row->contest->total[0];
	const bool is_shown = row->state != NULL;
	const bool may_tell = is_shown && (g != NULL ? g->may_tell : total->is_told);

	put_number(t, may_tell, g != NULL ? g->tally->ballots : total->ballots, 0);
	put_number(t, may_tell, g != NULL ? g->tally->weight : total->weight, t->weight_decimals);
	put_number(t, is_shown, r->sum.live, 0);
	put_number(t, is_shown && r->may_tell_weight, r->voted_weight, t->weight_decimals);
	put_number(t, is_shown, r->sum.voters, 0);
	put_number(t, is_shown, r->sum.voters_weight, t->weight_decimals);
}

static void put_outcome(struct table *t, const struct row *row)
{
	char text[64];

	if (!row->has_counted_outcome || !count_has(t->doubts, row->contest->index)) {
		put_text(t, row->outcome);
		return;
	}
	(void)snprintf(text, sizeof(text), "%s%s%s", row->outcome == NULL ? "" : row->outcome,
	               row->outcome == NULL ? "" : ", ", declared_state_name(DECLARED_IN_DOUBT));
	put_text(t, text);
}

static void put_row(struct table *t, const struct row *row)
{
	const struct manifest_contest *def = row->contest->contest;
	const bool has_share = row->share_of != NULL && row->share_of->whole > 0;

	put_text(t, def->id);
	put_text(t, def->title.in[t->language]);
	put_units(t, row, false);
	put_units(t, row, true);
	put_text(t, row->id);
	put_text(t, row->name);
	put_text(t, row->by);
	put_number(t, row->has_count, row->count, row->decimals);
	put_text(t, row->state);
	put_turnout(t, row);
	put_text(t, t->print);
	put_number(t, has_share, has_share ? view_share(row->share_of, row->count) : 0, 1);
	put_outcome(t, row);
	put_text(t, row->reason);
	put_number(t, def->outcome.seats > 0, def->outcome.seats, 0);
	put_text(t, t->date);
	end_row(t);
}

static void set_status(struct row *row, uint16_t option)
{
	const struct result_option *o = &row->contest->option[option];

	if (o->status != RESULT_UNDECIDED || row->contest->has_outcome)
		row->outcome = result_status_name(o->status);
	row->reason = result_reason_name(o->reason);
	row->has_counted_outcome = o->status <= RESULT_NOT_ELECTED;
}

/* --- the counts as they were decrypted ------------------------------------------------------- */

/* Write the row of one slot: an option, or the blank votes. v is NULL if the counts are not
 * published. */
static void put_slot(struct table *t, struct row row, const struct view *v, uint16_t slot)
{
	const struct result_contest *c = row.contest;
	const struct manifest_option *o = manifest_slot_option(c->contest, slot);
	const uint16_t option = result_slot_option(c, slot);

	if (!result_shows_slot(c, v == NULL ? NULL : v->counts, slot))
		return;
	row.id = o == NULL ? "blank" : o->id;
	row.name = o == NULL ? words_in(t->tag, "(blank)") : o->name.in[t->language];
	row.has_count = v != NULL;
	row.count = v == NULL ? 0 : v->counts[slot];
	row.share_of = o == NULL ? NULL : v;
	if (option != MANIFEST_NONE && !c->has_rounds &&
	    (row.group == NULL || c->groups_len == 1 || c->ways == 0))
		set_status(&row, option);
	put_row(t, &row);
}

static void put_counts(struct table *t, const struct result_contest *c,
                       const struct result_group *g)
{
	const struct manifest_contest *def = c->contest;
	const struct view *views = g == NULL ? c->total : g->ways > 0 ? g->view : NULL;

	for (unsigned int w = 0; w < (def->count == COUNT_BOTH ? 2 : 1); w++) {
		/* If every voter has weight 1, the weighted count is labelled as a head count. */
		const bool by_weight = w == 1 || (def->count == COUNT_WEIGHT && t->result->is_weighted);
		const struct row row = {
			.contest = c, .group = g, .by = by_weight ? "weight" : "heads",
			.decimals = by_weight ? def->weight_decimals : 0,
			.state = g == NULL ? "total" : result_state_name(g->state),
		};

		for (uint16_t slot = 0; slot < def->ciphertexts_len; slot++)
			put_slot(t, row, views == NULL ? NULL : &views[w], slot);
	}
}

/* --- rounds and places ----------------------------------------------------------------------- */

static struct row option_row(const struct table *t, const struct result_contest *c, uint16_t option,
                             const char *by)
{
	const struct manifest_option *o = &c->contest->options[option];

	return (struct row){ .contest = c, .id = o->id, .name = o->name.in[t->language], .by = by,
	                     .has_count = true };
}

/* Write a candidate's row for one STV round. The candidate's status appears only in the round in
 * which that status was decided. */
static void put_candidate(struct table *t, const struct result_contest *c, unsigned int stage,
                          uint16_t option, const char *by)
{
	const struct result_cell cell = result_cell(c, option, stage);
	struct row row = option_row(t, c, option, by);

	if (c->option[option].status == RESULT_UNUSED ||
	    (stage > 0 && !cell.is_shown && !cell.is_eliminated))
		return;
	row.count = cell.figure;
	row.decimals = c->table.decimals;
	if (c->count.elected_in[option] > 0 ? c->count.elected_in[option] == stage + 1 :
	    !cell.is_shown || stage + 1 == c->count.rounds_len)
		set_status(&row, option);
	if (row.outcome != NULL && c->option[option].reason == RESULT_BY_ELIMINATION)
		row.outcome = "out";
	put_row(t, &row);
}

static void put_summary(struct table *t, const struct result_contest *c, unsigned int stage,
                        uint16_t row, const char *by)
{
	put_row(t, &(struct row){
		.contest = c, .id = result_row_id(c, row), .by = by, .decimals = c->table.decimals,
		.name = result_row_name(c, row, (struct result_locale){ t->language, t->tag }),
		.has_count = stage < c->count.rounds_len || row == ROW_EXHAUSTED,
		.count = result_cell(c, row, stage).figure });
}

static void put_rounds(struct table *t, const struct result_contest *c)
{
	char by[32];

	for (unsigned int s = 0; s == 0 || s < c->count.rounds_len; s++) {
		(void)snprintf(by, sizeof(by), "round %u", s + 1);
		for (uint16_t i = 0; i < c->contest->options_len; i++)
			put_candidate(t, c, s, i, by);
		for (uint16_t row = ROW_EXHAUSTED; row < RESULT_ROWS; row++)
			if (row == ROW_EXHAUSTED || result_cell(c, row, s).is_shown)
				put_summary(t, c, s, row, by);
	}
	put_summary(t, c, c->count.rounds_len > 0 ? c->count.rounds_len - 1 : 0, ROW_QUOTA, "quota");
}

static void put_order_and_vacancies(struct table *t, const struct result_contest *c)
{
	for (uint16_t i = 0; c->count.rounds_len > 0 && i < c->table.options; i++) {
		struct row row = option_row(t, c, c->table.by_place[i], "order");

		row.count = i + 1u;
		put_row(t, &row);
	}
	for (enum outcome_vacancy i = 0; i < VACANT_CAUSES; i++)
		if (c->settled.vacant[i] > 0)
			put_row(t, &(struct row){ .contest = c, .id = "(vacant)", .by = "vacant seats",
			                          .has_count = true, .count = c->settled.vacant[i],
			                          .reason = outcome_vacancy_name(i) });
}

/* Writes each option's status: with its place, or alone if the post is uncontested. */
static void put_places(struct table *t, const struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		struct row row = option_row(t, c, i, c->has_pairs ? "place" : "no vote");

		row.has_count = c->count.place[i] > 0;
		row.count = c->count.place[i];
		set_status(&row, i);
		if (c->option[i].status != RESULT_UNUSED)
			put_row(t, &row);
	}
}

/* --- lists and budgets ----------------------------------------------------------------------- */

static void put_lists(struct table *t, const struct result_contest *c)
{
	const struct view all = { .whole = result_list_votes(c) };

	for (uint16_t i = 0; i < c->contest->outcome.apportion.lists_len; i++) {
		const struct outcome_list *x = &c->settled.list[i];
		const struct manifest_subset list = result_list(c, i);
		struct row row = { .contest = c, .id = list.id, .name = list.name.in[t->language],
		                   .by = "list votes", .has_count = true, .count = x->votes,
		                   .decimals = c->view[0].decimals, .share_of = &all };

		put_row(t, &row);
		put_row(t, &(struct row){ .contest = c, .id = row.id, .name = row.name, .by = "list seats",
		                          .has_count = true, .count = x->seats,
		                          .reason = result_list_reason(c, i) });
	}
}

static void put_costs(struct table *t, const struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		struct row row = option_row(t, c, i, "cost");

		row.count = c->contest->outcome.budget.costs[i];
		put_row(t, &row);
	}
	put_row(t, &(struct row){ .contest = c, .id = "(spent)", .by = "spent", .has_count = true,
	                          .name = c->contest->budget_unit.in[t->language],
	                          .count = result_spent(c) });
}

/* Writes the heading and all rows to the book, or else to the CSV file. */
static enum status write_rows(struct xlsx_writer *book, FILE *csv, const struct result *r,
                              uint16_t language)
{
	const struct result_contest *const end = r->contests + r->posts_len;
	struct table t = { .book = book,
		               .csv = csv,
		               .before = "",
		               .result = r,
		               .language = language,
		               .tag = r->manifest->languages[language],
		               .st = ST_OK };

	office_fingerprint_format(t.print, r->manifest->election_id);
	(void)result_date(t.date, r->end_time);
	for (const struct result_contest *c = r->contests; c < end; c++) {
		if (c->contest->weight_decimals > t.weight_decimals)
			t.weight_decimals = c->contest->weight_decimals;
		t.doubts |= (uint64_t)(declare(c).state == DECLARED_IN_DOUBT) << c->index;
	}
	for (size_t i = 0; i < sizeof(HEADING) / sizeof(HEADING[0]); i++)
		put_text(&t, HEADING[i]);
	end_row(&t);
	for (const struct result_contest *c = r->contests; c < end; c++)
		for (uint16_t g = 0; g < c->groups_len; g++)
			put_counts(&t, c, &c->groups[g]);
	for (const struct result_contest *c = r->contests; c < end; c++)
		if (c->ways > 0 && c->groups_len > 1)   /* way: unweighted or weighted */
			put_counts(&t, c, NULL);
	for (const struct result_contest *c = r->contests; c < end; c++) {
		if (c->has_rounds)
			put_rounds(&t, c);
		if (c->has_pairs || c->contest->is_uncontested)
			put_places(&t, c);
		if (c->has_outcome)
			put_lists(&t, c);
		if (c->has_outcome && c->contest->outcome.budget.amount > 0)
			put_costs(&t, c);
		if (format_number_includes_6(r->manifest->format))
			put_order_and_vacancies(&t, c);
	}
	return t.st;
}

/* RFC 4180 in UTF-8. Text is quoted and numbers are not. The file starts with a byte order mark,
 * without which Excel assumes a legacy encoding. A text that begins with =, +, - or @ gets a
 * leading apostrophe, so that spreadsheets do not evaluate it as a formula. */
enum status table_csv(uint8_t **out, size_t *len, const struct result *r, uint16_t language)
{
	char *bytes = NULL;
	FILE *f = open_memstream(&bytes, len);
	enum status st;
	bool failed;

	*out = NULL;
	if (f == NULL)
		return ST_NO_MEMORY;
	(void)fputs("\xef\xbb\xbf", f);
	st = write_rows(NULL, f, r, language);
	failed = ferror(f) != 0;
	if (fclose(f) != 0 || failed)
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		*out = (uint8_t *)bytes;
	else
		free(bytes);
	return st;
}

enum status table_xlsx(uint8_t **out, size_t *len, const struct result *r, uint16_t language)
{
	struct xlsx_writer book;
	enum status st, made;

	xlsx_write_begin(&book);
	xlsx_write_sheet(&book, "Result");
	made = write_rows(&book, NULL, r, language);
	st = xlsx_write_end(&book, out, len);
	return made == ST_OK ? st : made;
}
