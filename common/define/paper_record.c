/*
 * paper_record.c: the lines of a ballot paper, and the limits of a paper record (paper_record.h).
 */
#include "common/define/paper_record.h"

#include "common/define/consequence.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <string.h>

/* A cautious estimate of the paper's length, for a roll of 58 mm. */
enum { ROW_BYTES = 14, ROW_MM = 5, GAP_MM = 3 };

struct writing {
	const struct manifest *m;
	paper_record_fn *put;
	void *ctx;
	bool is_whole;
};

/* Joins the translations that differ. */
static void put_text(struct writing *w, struct paper_record_line line,
                     const struct manifest_text *t)
{
	char text[PAPER_RECORD_LINE_BYTES] = "";

	for (uint16_t i = 0; i < w->m->languages_len; i++) {
		const size_t len = strlen(text);
		uint16_t first = 0;

		while (strcmp(t->in[first], t->in[i]) != 0)
			first++;
		if (first == i &&
		    !bounded_printf(text + len, sizeof(text) - len, "%s%s", i == 0 ? "" : " / ", t->in[i]))
			w->is_whole = false;
	}
	line.text = text;
	w->put(w->ctx, &line);
}

static void put_words(struct writing *w, struct paper_record_line line, const char *english)
{
	struct manifest_text t;

	for (uint16_t i = 0; i < w->m->languages_len; i++)
		t.in[i] = words_in(w->m->languages[i], english);
	put_text(w, line, &t);
}

static void put_heading(struct writing *w)
{
	const struct paper_record_line title = { .kind = PAPER_RECORD_TITLE };
	const struct manifest *m = w->m;
	char number[LIMIT_LANGUAGES][128];
	struct manifest_text t;

	if (m->rehearsal)
		put_words(w, title, WORDS("REHEARSAL"));
	put_words(w, title, WORDS("BALLOT PAPER"));
	put_text(w, (struct paper_record_line){ .kind = PAPER_RECORD_TEXT }, &m->title);
	for (uint16_t i = 0; i < m->languages_len; i++) {
		(void)bounded_printf(number[i], sizeof(number[i]),
		                     words_in(m->languages[i], "Vote %u (same on every paper)"),
		                     m->previous.number == 0 ? 1 : m->previous.number);
		t.in[i] = number[i];
	}
	put_text(w, (struct paper_record_line){ .kind = PAPER_RECORD_TEXT }, &t);
}

static void put_contest(struct writing *w, const struct manifest_contest *c, uint16_t place)
{
	struct paper_record_line line = { .kind = PAPER_RECORD_QUESTION, .place = place };

	put_text(w, line, &c->title);
	line.kind = PAPER_RECORD_OPTION;
	for (; line.option < manifest_named(c); line.option++)
		put_text(w, line, &c->options[line.option].name);
	line.kind = PAPER_RECORD_BLANK;
	if (c->blank) /* the tellers' sheets always say "Left blank" */
		put_words(w, line, consequence_blank_abstains(c) ? WORDS("Abstain (left blank)") :
		                                                   WORDS("Left blank"));
}

bool paper_record_write(const struct manifest *m, uint16_t style, paper_record_fn *put, void *ctx)
{
	const struct paper_record_line rule = { .kind = PAPER_RECORD_RULE, .text = "" };
	struct writing w = { .m = m, .put = put, .ctx = ctx, .is_whole = true };

	put_heading(&w);
	put(ctx, &rule);
	for (uint16_t place = 0; place < m->styles[style].contests_len; place++) {
		put_contest(&w, &m->contests[m->styles[style].contests[place].contest], place);
		put(ctx, &rule);
	}
	put_words(&w, (struct paper_record_line){ .kind = PAPER_RECORD_TEXT },
	          WORDS("Cast your ballot on the screen. Then fold this paper, and take it to the "
	                "ballot box."));
	return w.is_whole;
}

struct size {
	size_t lines, bytes, length_mm;
};

static void measure(void *ctx, const struct paper_record_line *line)
{
	struct size *size = ctx;
	const size_t len = strlen(line->text);

	size->lines++;
	size->bytes += len + PAPER_RECORD_LINE_EXTRA;
	size->length_mm += (len + ROW_BYTES - 1) / ROW_BYTES * ROW_MM + GAP_MM;
}

bool paper_record_fits(const struct manifest *m)
{
	for (uint16_t style = 0; style < m->styles_len; style++) {
		struct size size = { 0 };

		if (!paper_record_write(m, style, measure, &size) || size.lines > PAPER_RECORD_LINES_MAX ||
		    size.bytes > PAPER_RECORD_BYTES || size.length_mm > PAPER_RECORD_LENGTH_MAX_MM)
			return false;
	}
	return true;
}

/* Twice the minimum, because only about half of the members may come. */
bool paper_record_is_traceable(const struct manifest *m, size_t members)
{
	return m->hall.has_paper_record && members > 0 && members < 2 * (size_t)m->publish_min;
}

enum status paper_record_check_members(const struct manifest *m, const size_t *members,
                                       struct fault *fault)
{
	for (uint16_t style = 0; style < m->styles_len; style++) {
		if (!paper_record_is_traceable(m, members[style]))
			continue;
		(void)fault_set(fault, ST_FORMAT,
		                "a paper record needs at least %u members for each ballot, and \"%s\" has "
		                "only %zu",
		                2 * m->publish_min, m->units[m->styles[style].unit].name.in[0],
		                members[style]);
		fault_why(fault, "Tellers see whole papers, and could tell how so few members voted.");
		fault_next(fault, m->styles_len > 1 ?
		                      FAULT_TEXT("If members are missing, add them. Otherwise set up the "
		                                 "election again, without a paper record or with larger "
		                                 "districts.") :
		                      FAULT_TEXT("If members are missing, add them. Otherwise set up the "
		                                 "election again, without a paper record."));
		return ST_FORMAT;
	}
	return ST_OK;
}
