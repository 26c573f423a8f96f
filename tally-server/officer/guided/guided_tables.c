/*
 * guided_tables.c: exports the counts as CSV with English headings, for programs, and as a workbook
 * in the ballot's language, for people. The workbook is needed because Excel does not split
 * comma-separated lines in locales with a decimal comma.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/audit/chronicle.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_words.h"
#include "common/ledger/amend.h"
#include "common/table/xlsx_write.h"
#include "common/text/bounded.h"
#include "common/text/csv_cell.h"
#include "common/words/words.h"

#include <stdio.h>

struct count_row {
	const char *contest, *district;
	const char *choice;              /* NULL for blank ballots */
	bool is_weight;
	unsigned int decimals;
	uint64_t count;
	char notice[LIMIT_TEXT_BYTES + 64];
	char outcome[RESULT_TEXT];       /* of the whole contest */
};

struct rows {
	void (*put)(void *ctx, const struct count_row *f);
	void *ctx;
};

/* The latest notice about this option or its contest: "Withdrawn: Ada has withdrawn." */
static void name_notice(struct count_row *f, const struct result_contest *c, uint16_t option)
{
	struct election_notice n;

	f->notice[0] = '\0';
	for (size_t i = 0; election_notice_at(c->result->election, i, 0, &n); i++)
		if (n.contest == c->index && n.kind != NOTICE_NAMED &&
		    (n.option == AMEND_WHOLE || n.option == option))
			(void)snprintf(f->notice, sizeof(f->notice), "%s: %s",
			               chronicle_notice_name(c->result->manifest->languages[0], n.kind),
			               n.text);
}

static void put_view(const struct rows *to, const struct result_contest *c,
                     const struct result_group *g, unsigned int way)
{
	const struct manifest *m = c->result->manifest;
	const struct view *v = &g->view[way];   /* way: unweighted or weighted */
	const struct declared_text note = declared_note(c, m->languages[0]);
	struct count_row f = {
		.contest = c->contest->title.in[0], .district = m->units[g->tally->unit].name.in[0],
		.is_weight = way == 1 || (v->is_weighted && m->weights_reveal),
	};

	f.decimals = f.is_weight ? v->decimals : 0;
	(void)result_headline(f.outcome, c, (struct result_locale){ 0, m->languages[0] });
	if (note.state == DECLARED_IN_DOUBT)
		bounded_append(f.outcome, sizeof(f.outcome), ". ", "%s", note.text);
	for (uint16_t slot = 0; slot < c->contest->ciphertexts_len; slot++) {
		const struct manifest_option *o = manifest_slot_option(c->contest, slot);

		f.choice = o == NULL ? NULL : o->name.in[0];
		f.count = v->counts[slot];
		name_notice(&f, c, result_slot_option(c, slot));
		if (result_shows_slot(c, v->counts, slot))
			to->put(to->ctx, &f);
	}
}

static enum status put_rows(const struct rows *to, const struct election *e)
{
	struct result *r;
	enum status st = result_new(&r, e, false);

	for (uint16_t c = 0; st == ST_OK && c < r->contests_len; c++)
		for (uint16_t g = 0; g < r->contests[c].groups_len; g++)
			for (unsigned int w = 0; w < r->contests[c].groups[g].ways; w++)
				put_view(to, &r->contests[c], &r->contests[c].groups[g], w);
	result_free(r);
	return st;
}

static void put_line(void *ctx, const struct count_row *f)
{
	csv_cell_put(ctx, f->contest, ",");
	csv_cell_put(ctx, f->district, ",");
	csv_cell_put(ctx, f->choice == NULL ? "Blank" : f->choice, ",");
	csv_cell_put(ctx, f->is_weight ? "by weight" : "votes", ",");
	xlsx_write_decimal(ctx, f->count, f->decimals);
	(void)fputc(',', ctx);
	csv_cell_put(ctx, f->notice, ",");
	csv_cell_put(ctx, f->outcome, "\r\n");
}

enum status guided_table(char **out, size_t *len, const struct election *e)
{
	FILE *f = open_memstream(out, len);
	enum status st;

	if (f == NULL)
		return ST_NO_MEMORY;
	(void)fputs("\xef\xbb\xbf" "Contest,District,Choice,Counted,Number,Notice,Outcome\r\n", f);
	st = put_rows(&(struct rows){ put_line, f }, e);
	return fclose(f) == 0 ? st : ST_NO_MEMORY;
}

struct workbook {
	struct xlsx_writer w;
	const char *language;
};

static void put_cells(void *ctx, const struct count_row *f)
{
	struct workbook *b = ctx;

	xlsx_write_text(&b->w, f->contest);
	xlsx_write_text(&b->w, f->district);
	xlsx_write_text(&b->w, f->choice == NULL ? words_in(b->language, "Blank") : f->choice);
	xlsx_write_text(&b->w, f->is_weight ? words_in(b->language, "by weight") :
	                words_in(b->language, "Votes"));
	xlsx_write_number(&b->w, f->count, f->decimals);
	xlsx_write_text(&b->w, f->notice);
	xlsx_write_text(&b->w, f->outcome);
	xlsx_write_row_end(&b->w);
}

enum status guided_workbook(uint8_t **out, size_t *len, const struct election *e)
{
	static const char *const HEADS[] = { WORDS("Question"), WORDS("District"),
	                                     WORDS("Name on the ballot"), WORDS("Counted"),
	                                     WORDS("Votes"), WORDS("Notice"), WORDS("Outcome") };
	struct workbook b = { .language = election_manifest(e)->languages[0] };
	enum status st, made;

	xlsx_write_begin(&b.w);
	xlsx_write_sheet(&b.w, words_in(b.language, "Election"));
	for (size_t i = 0; i < sizeof(HEADS) / sizeof(HEADS[0]); i++)
		xlsx_write_text(&b.w, words_in(b.language, HEADS[i]));
	xlsx_write_row_end(&b.w);
	made = put_rows(&(struct rows){ put_cells, &b }, e);
	st = xlsx_write_end(&b.w, out, len);
	return made == ST_OK ? st : made;
}
