/*
 * result_minutes.c: the parts of the report that an organisation's minutes need: the outcomes, the
 * summary, and the texts that members voted on.
 */
#include "common/print/result_impl.h"

#include "common/design/design.h"
#include "common/explain/result_events.h"
#include "common/text/bounded.h"
#include "common/words/date.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

enum { TITLE_COLUMN = 32 };   /* millimetres */

struct style {
	struct pdf_type outcome, title, text, small;
	double spacing;      /* millimetres, added after each paragraph */
	double title_room;   /* millimetres, to keep a title with what follows it */
};

static const struct style ROOMY = { { .points = 13, .is_bold = true },
	                                { .points = 10, .is_bold = true },
	                                { .points = 10 },
	                                { .points = 9, .is_soft = true },
	                                -1.3,
	                                20 };
static const struct style COMPACT = {
	{ .points = 11, .is_bold = true }, { .points = 9, .is_bold = true }, { .points = 9 },
	{ .points = 8, .is_soft = true }, -1.3, 11
};

static const struct style *style_of(const struct result_sheet *s)
{
	return s->layout == LAYOUT_ROOMY ? &ROOMY : &COMPACT;
}

/* Line by line, so that the text begins under its title instead of moving to the next page. */
static void long_text(struct pdf *p, const char *text)
{
	for (size_t len; *text != '\0'; text += len + (text[len] == '\n')) {
		if ((len = strcspn(text, "\n")) == 0)
			pdf_space(p, 1.5);
		else
			pdf_format(p, &PDF_TEXT, "%.*s", (int)len, text);
	}
}

/* --- the outcomes and the summary ------------------------------------------------------------ */

struct minutes {
	struct result_paragraph paragraph;   /* first, because the callbacks get its address */
	struct pdf *p;
	struct result_locale l;
	const struct style *style;
	double indent;                       /* millimetres */
	const char *topic;                   /* of the current row of events */
};

static void put(const struct minutes *m, const struct pdf_type *type, const char *text)
{
	const double wide = pdf_wide(m->p) - m->indent, high = pdf_measure(m->p, wide, type, text);

	if (text[0] == '\0')
		return;
	if (m->indent > 0 && high < pdf_bottom(m->p) / 2) {
		pdf_need(m->p, high);
		pdf_space(m->p, 1.5 + pdf_write(m->p, pdf_left(m->p) + m->indent, pdf_y(m->p), wide, type,
		                                text));
	} else {
		pdf_paragraph(m->p, type, text);
	}
	pdf_space(m->p, m->style->spacing);
}

static void draw_line(void *minutes, const char *text)
{
	const struct minutes *m = minutes;

	put(m, &m->style->text, text);
}

static void draw_rule(struct pdf *p, double space)
{
	pdf_colour_bar(p, pdf_left(p), pdf_y(p) + space, pdf_wide(p), 0.2, design_colour("line"));
	pdf_space(p, 2 * space);
}

/* Where space is short, a doubt that the page explains once for all outcomes is only marked. */
static void draw_headline(const struct minutes *m, const struct result_sheet *s,
                          const struct result_contest *c, char headline[static RESULT_TEXT])
{
	const struct declared_text note = declared_note(c, m->l.tag);
	const bool is_in_doubt = note.state == DECLARED_IN_DOUBT;
	const bool is_marked = s->layout != LAYOUT_ROOMY && (note.reason == DECLARED_LOST_BALLOTS ||
	                                                     note.reason == DECLARED_MEMBERS);
	struct pdf_type outcome = m->style->outcome, below = m->style->text;

	outcome.is_red = below.is_red = below.is_bold = is_in_doubt;
	if (is_marked)
		bounded_append(headline, RESULT_TEXT, " · ", "%s", words_in(m->l.tag, "In doubt"));
	put(m, &outcome, headline);
	put(m, &below, is_marked ? "" : note.text);
}

static void draw_details(struct minutes *m, const struct result_sheet *s,
                         const struct result_contest *c)
{
	const struct result_lines lines = { draw_line, m };
	const struct result_sentences sentences = result_paragraphs(&m->paragraph, &lines);
	char text[RESULT_TEXT];

	result_contest_decisions(&lines, c, m->l);
	result_notices(&lines, c, m->l); /* one may correct a name in the headline */
	for (unsigned int way = 0; way < c->ways; way++) {
		put(m, &m->style->small, result_summary_caption(text, c, &c->view[way], m->l));
		declared_votes(&lines, c, way, m->l);
	}
	result_explain_seats(&sentences, c, m->l);
	if (s->has_summary && !result_has_one_quorum(s->result, m->l))
		result_explain_quorum(&sentences, c, m->l);
	else if (!s->has_summary || c->outcome.kind == OUTCOME_DEPENDS)
		result_explain_unsettled(&sentences, c, m->l);
	(s->has_summary ? result_explain_ties : result_explain_lots)(&sentences, c, m->l);
	result_explain_next(&sentences, c, m->l);
}

static void draw_outcome(struct pdf *p, const struct result_sheet *s,
                         const struct result_contest *c, double room, bool is_brief)
{
	const struct result_locale l = { s->language, s->tag };
	const struct style *style = style_of(s);
	struct minutes m = { .p = p, .l = l, .style = style };
	const struct bidi_text title = result_title(c, l);
	const double side = pdf_measure(p, TITLE_COLUMN - 2, &style->text, title.text);
	char text[RESULT_TEXT];
	double top;

	(void)result_headline(text, c, l);
	pdf_need(p, pdf_measure(p, pdf_wide(p), &style->outcome, text) + style->title_room + room);
	draw_rule(p, style == &ROOMY ? 1.5 : 1);
	top = pdf_y(p);
	if (side < COMPACT.title_room + 3) { /* at most three lines */
		(void)pdf_write(p, pdf_left(p), top + (style == &ROOMY ? 1.1 : 0.7), TITLE_COLUMN - 2,
		                &style->text, title.text);
		m.indent = TITLE_COLUMN;
	} else {
		put(&m, style == &ROOMY ? &PDF_SOFT : &style->text, title.text);
	}
	draw_headline(&m, s, c, text);
	if (is_brief)
		result_outcome_notes(&(struct result_lines){ draw_line, &m }, c, l);
	else
		draw_details(&m, s, c);
	if (m.indent > 0 && pdf_y(p) > top && pdf_y(p) < top + side)
		pdf_set_y(p, top + side);
}

void result_conclusion(struct pdf *p, const struct result_sheet *s)
{
	struct minutes m = { .p = p, .l = { s->language, s->tag }, .style = style_of(s) };
	const struct result_lines lines = { draw_line, &m };
	const struct result_sentences sentences = result_paragraphs(&m.paragraph, &lines);

	result_events_conclusion(&sentences, s->result, m.l);
}

void result_outcomes(struct pdf *p, const struct result_sheet *s, double room)
{
	for (uint16_t i = 0; i < s->result->posts_len; i++)
		draw_outcome(p, s, result_post(s->result, i), i + 1 == s->result->posts_len ? room : 0,
		             false);
}

void result_brief_outcomes(struct pdf *p, const struct result_sheet *s, double room)
{
	for (uint16_t i = 0; i < s->result->posts_len; i++)
		draw_outcome(p, s, result_post(s->result, i), i + 1 == s->result->posts_len ? room : 0,
		             true);
}

void result_evening(struct pdf *p, const struct result_sheet *s)
{
	struct result_sheet compact = *s;

	compact.layout = LAYOUT_COMPACT;
	pdf_paragraph(p, &PDF_TITLE, words_in(s->tag, "The results of all votes so far"));
	for (unsigned int i = 0; i < s->votes_len; i++) {
		const struct result *r = s->votes[i];
		const uint16_t language = manifest_find_language(r->manifest, s->tag);

		compact.language = language == MANIFEST_NONE ? 0 : language;
		pdf_space(p, 2);
		pdf_format(p, &PDF_STRONG, words_in(s->tag, "Vote %u: %s"), i + 1,
		           bidi_isolate(r->manifest->title.in[compact.language]).text);
		if (r->contests_len == 0)
			pdf_paragraph(p, &PDF_TEXT, words_in(s->tag, "The election was cancelled."));
		for (uint16_t k = 0; k < r->posts_len; k++)
			draw_outcome(p, &compact, result_post(r, k), 0, true);
	}
}

/* Says when members could vote, and how many voted before the ballot was last amended. */
static void draw_period(struct pdf *p, const struct result_sheet *s)
{
	const unsigned int earlier = (unsigned int)s->day->ballots_before_notice;
	char from[WORDS_MOMENT], to[WORDS_MOMENT], gaps[RESULT_TEXT];
	struct election_day day;
	uint32_t closed;

	election_day(s->a->election, &day);
	closed = election_members_close(&day);
	if (closed == 0 || day.close_time < closed)
		closed = (uint32_t)day.close_time;
	pdf_heading(p, words_in(s->tag, "Voting period"));
	pdf_format(p, &PDF_TEXT, words_in(s->tag, "Voting was open from %s to %s."),
	           words_moment_here(from, s->tag, (uint32_t)s->day->open_time),
	           words_moment_here(to, s->tag, closed));
	if (s->day->notice_time != 0)
		pdf_format(p, &PDF_TEXT, words_count(s->tag,
		           "%u ballot was cast before the last correction or withdrawal, on %s.",
		           "%u ballots were cast before the last correction or withdrawal, on %s.",
		           earlier), earlier, words_moment_here(to, s->tag, (uint32_t)s->day->notice_time));
	if (s->result->stated.gaps > 0)
		pdf_paragraph(p, &PDF_TEXT, result_events_gaps(gaps, s->result->stated.gaps, s->tag));
}

void result_preamble(struct pdf *p, const struct result_sheet *s)
{
	struct minutes m = { .p = p, .l = { s->language, s->tag }, .style = style_of(s) };
	const struct result_lines lines = { draw_line, &m };
	const struct result_sentences sentences = result_paragraphs(&m.paragraph, &lines);
	char text[RESULT_TEXT];

	draw_rule(p, 1.5);
	(void)snprintf(m.paragraph.text, sizeof(m.paragraph.text), "%.1000s.",
	               result_turnout(text, s->result, s->tag));
	if (result_has_one_quorum(s->result, m.l))
		result_explain_quorum(&sentences, s->result->contests, m.l);
	sentences.end_paragraph(sentences.ctx);
}

void result_decision_list(struct pdf *p, const struct result_sheet *s)
{
	struct minutes m = { .p = p, .l = { s->language, s->tag }, .style = style_of(s) };

	result_election_decisions(&(struct result_lines){ draw_line, &m }, s->result, m.l);
}

static void draw_source(void *minutes, const char *heading, bool is_stated)
{
	const struct minutes *m = minutes;

	(void)is_stated;   /* the heading says so */
	pdf_need(m->p, m->style->title_room);
	pdf_space(m->p, 1);
	put(m, &m->style->small, heading);
}

static void set_topic(void *minutes, const char *name)
{
	((struct minutes *)minutes)->topic = name;
}

static void draw_event(void *minutes, const char *text)
{
	const struct minutes *m = minutes;
	struct pdf *p = m->p;
	const double indent = TITLE_COLUMN, wide = pdf_wide(p) - indent;
	const double high = pdf_measure(p, wide, &m->style->text, text);

	pdf_need(p, high + 1);
	draw_rule(p, 0.5);
	(void)pdf_fit(p, pdf_left(p), pdf_y(p), indent - 2, high, &m->style->title, m->topic);
	pdf_space(p, pdf_write(p, pdf_left(p) + indent, pdf_y(p), wide, &m->style->text, text));
}

void result_events(struct pdf *p, const struct result_sheet *s)
{
	struct minutes m = { .p = p, .l = { s->language, s->tag }, .style = style_of(s) };
	const struct result_lines lines = { draw_event, &m };
	const struct result_events rows = { result_paragraphs(&m.paragraph, &lines), draw_source,
	                                    set_topic };

	pdf_space(p, 2);
	if (!result_has_events(s->result))
		return;
	pdf_need(p, 2 * m.style->title_room);
	put(&m, &m.style->outcome, words_in(s->tag, "What happened during the election"));
	result_events_list(&rows, s->result, m.l);
	pdf_space(p, 2);
}

void result_background(struct pdf *p, const struct result_sheet *s)
{
	const struct result *r = s->result;
	struct minutes m = { .p = p, .l = { s->language, s->tag }, .style = &ROOMY };
	const struct result_lines lines = { draw_line, &m };
	const struct result_sentences sentences = result_paragraphs(&m.paragraph, &lines);

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++) {
		if (result_adopted_text(c, m.l) == NULL)
			continue;
		pdf_heading(p, words_in(s->tag, "Adopted text"));
		put(&m, &ROOMY.title, result_title(c, m.l).text);
		result_notices(&lines, c, m.l);   /* so that nobody copies the text without them */
		long_text(p, result_adopted_text(c, m.l));
	}
	if (s->risk.is_remote)
		draw_period(p, s);
	result_explain_claims(&sentences, r, m.l);
}

/* --- the appendix ---------------------------------------------------------------------------- */

/* Draws nothing if text is NULL. The first text begins the appendix. */
static void append(struct pdf *p, bool *has_begun, const struct result_sheet *s, const char *name,
                   const char *text)
{
	if (text == NULL)
		return;
	if (!*has_begun) {
		pdf_new_page(p);
		pdf_heading(p, words_in(s->tag, "Appendix: texts on the ballot"));
	}
	*has_begun = true;
	pdf_statement(p, &PDF_STRONG, name, "%s", text);
}

void result_appendix(struct pdf *p, const struct result_sheet *s)
{
	const struct result_locale l = { s->language, s->tag };
	char name[RESULT_TEXT];
	bool has_begun = false;

	append(p, &has_begun, s, s->m->title.in[l.names], s->m->details.description.in[l.names]);
	for (uint16_t i = 0; i < s->result->posts_len; i++) {
		const struct result_contest *c = result_post(s->result, i);

		if (result_adopted_text(c, l) == NULL)
			append(p, &has_begun, s, result_title(c, l).text,
			       c->contest->details.description.in[l.names]);
		for (uint16_t k = 0; k < c->contest->options_len; k++) {
			(void)snprintf(name, sizeof(name), "%s (%s)", result_name(c, k, l).text,
			               result_title(c, l).text);
			append(p, &has_begun, s, name, c->contest->options[k].details.description.in[l.names]);
		}
	}
}
