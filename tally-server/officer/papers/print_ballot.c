/*
 * print_ballot.c: the sample ballot, with the contests in the kiosk's order.
 *
 * Trustees sign this document before they sign the manifest, whose fingerprint is on every page.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/define/rule_words.h"
#include "common/explain/reopen_words.h"
#include "common/define/terms.h"
#include "common/office/office.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

struct sample {
	const struct manifest *m;
	uint16_t style;
};

/* --- what voters see ------------------------------------------------------------------------- */

const char *print_rule_text(char out[static PRINT_RULE_BYTES], const struct manifest_contest *c,
                            const char *language)
{
	const size_t size = PRINT_RULE_BYTES;

	switch (c->type) {
	case CONTEST_CHOOSE:
		if (c->min == c->max)
			(void)snprintf(out, size, words_in(language, "Choose %u."), c->max);
		else if (c->min > 0)
			(void)snprintf(out, size, words_in(language, "Choose %u to %u."), c->min, c->max);
		else
			(void)snprintf(out, size, words_in(language, "Choose up to %u."), c->max);
		break;
	case CONTEST_SCORE:
		(void)snprintf(out, size,
		               words_in(language, "Give up to %u points to each, and %u in total."),
		               c->each_max, c->max);
		break;
	case CONTEST_RANKED:
		if (c->may_be_equal)
			(void)snprintf(out, size,
			               words_in(language, "Give each option 0 to %u points. More is better, "
			                                  "and equal points mean a tie."),
			               manifest_named(c) - 1U); /* options, without placeholders */
		else
			(void)snprintf(out, size,
			               c->max == 1 ?
			                   words_in(language, "Choose %u.") :
			                   words_in(language, "Choose up to %u, starting with your favourite."),
			               c->max);
		break;
	}
	return out;
}

void print_ballot_rule(struct pdf *p, const struct manifest_contest *c, const char *language)
{
	char text[PRINT_RULE_BYTES];

	pdf_paragraph(p, &PDF_TEXT, print_rule_text(text, c, language));
}

void print_ballot_limits(struct pdf *p, const struct manifest_contest *c, uint16_t language,
                         const char *tag)
{
	char text[RULE_SENTENCE_TEXT], ticks[REOPEN_TEXT];

	if (c->is_uncontested || !rule_concerns_voters(c))
		return;
	for (unsigned int i = 0; rule_sentence(text, c, i, language, tag); i++)
		pdf_paragraph(p, &PDF_TEXT, text);
	if (reopen_ticks(ticks, c, language, tag)[0] != '\0')
		pdf_paragraph(p, &PDF_TEXT, ticks);
}

void print_statement(struct pdf *p, const struct pdf_type *type, const char *name,
                     const struct manifest_details *d, uint16_t language)
{
	const char *description = d->description.in[language];

	if (description != NULL || d->link != NULL)
		pdf_statement(p, type, name, "%s\n%s", description == NULL ? "" : description,
		              d->link == NULL ? "" : d->link);
}

uint16_t print_ballot_posts(const struct manifest_contest *out[static LIMIT_CONTESTS],
                            const struct manifest *m, uint16_t style)
{
	uint16_t len = 0;

	for (const uint8_t *i = m->counting_order; i < m->counting_order + m->posts_len; i++)
		if (m->contests[*i].is_uncontested || manifest_style_contest(m, style, *i) != NULL)
			out[len++] = &m->contests[*i];
	return len;
}

void print_uncontested(struct pdf *p, const struct manifest *m, const struct manifest_contest *c,
                       uint16_t language)
{
	const char *tag = m->languages[language];
	char text[RULE_SENTENCE_TEXT];

	for (uint16_t i = 0; i < c->options_len; i++)
		pdf_format(p, &PDF_STRONG, rule_option(text, m, c, i, language, tag)[0] == '\0' ? "%s%s" :
		           "%s · %s", c->options[i].name.in[language], text);
	pdf_paragraph(p, &PDF_TEXT, rule_uncontested(text, c, tag));
}

double print_question_room(struct pdf *p, void (*draw)(struct pdf *p, void *ctx), void *ctx)
{
	enum { LONG_QUESTION_START = 110 };   /* for one that is longer than a sheet */

	if (pdf_count_breaks(p, pdf_y(p), draw, ctx) == 0)
		return 0;
	return pdf_count_breaks(p, pdf_left(p), draw, ctx) > 0 ? LONG_QUESTION_START :
	                                                         pdf_page_height(p);
}

static bool is_long(const struct manifest_details *d, uint16_t language)
{
	return d->description.in[language] != NULL &&
	       manifest_is_long_text(d->description.in[language]);
}

/* Prints an option as one table row, so that no ruled line separates its name from its cost, list
 * or description.  A row cannot span pages, so a long description is left to print_statement. */
static void say_option(struct pdf *p, const char *box, const char *name, const char *facts,
                       const struct manifest_details *d, uint16_t language)
{
	static const struct pdf_type OPTION = { .points = 11 };
	const char *const parts[] = { facts, d->description.in[language], d->link };
	char text[RULE_SENTENCE_TEXT + MANIFEST_LINK_BYTES + 2 * LIMIT_TEXT_BYTES + 16];
	size_t len = (size_t)snprintf(text, sizeof(text), "%s", name);

	for (size_t i = 0; i < (is_long(d, language) ? 1 : 3) && len < sizeof(text); i++)
		if (parts[i] != NULL && parts[i][0] != '\0')
			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s%s",
			                        len == 0 ? "" : i == 0 ? " · " : "\n", parts[i]);
	if (len > 0)
		pdf_row(p, &OPTION, (const char *[]){ box, text });
}

struct question {
	const struct manifest *m;
	const struct manifest_contest *contest;
	uint16_t language;
	const char *tag;
};

static void repeat_title(struct pdf *p, void *question)
{
	const struct question *q = question;

	pdf_format(p, &PDF_HEADING, words_in(q->tag, "%s (continued)"),
	           q->contest->title.in[q->language]);
}

static void say_question(struct pdf *p, void *question)
{
	static const struct pdf_column COLUMNS[] = { { 6, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	const struct question *q = question;
	const struct manifest_contest *c = q->contest;
	const uint16_t language = q->language;
	const char *tag = q->tag, *box = manifest_has_points(c) || manifest_is_ranked(c) ? "__" : "☐";
	char facts[RULE_SENTENCE_TEXT];

	if (!is_long(&c->details, language))
		pdf_heading(p, c->title.in[language]);
	pdf_on_new_page(p, repeat_title, question);
	if (c->is_uncontested)
		print_uncontested(p, q->m, c, language);
	else
		print_ballot_rule(p, c, tag);
	print_ballot_limits(p, c, language, tag);
	pdf_table(p, COLUMNS, 2);
	say_option(p, "", "", NULL, &c->details, language);
	for (uint16_t i = 0; !c->is_uncontested && i < manifest_named(c); i++)
		say_option(p, box, c->options[i].name.in[language],
		           rule_option(facts, q->m, c, i, language, tag), &c->options[i].details, language);
	if (c->blank)
		say_option(p, "☐", words_in(tag, "Leave this contest blank"), NULL,
		           &(struct manifest_details){ .link = NULL }, language);
	pdf_on_new_page(p, NULL, NULL);
}

static void say_contest(struct pdf *p, const struct manifest *m, const struct manifest_contest *c,
                        uint16_t language)
{
	struct question q = { m, c, language, m->languages[language] };
	double room;

	if (is_long(&c->details, language))
		print_statement(p, &PDF_HEADING, c->title.in[language], &c->details, language);
	room = print_question_room(p, say_question, &q);
	if (is_long(&c->details, language))
		pdf_on_new_page(p, repeat_title, &q);
	pdf_need(p, room);
	say_question(p, &q);
	for (uint16_t i = 0; i < manifest_named(c); i++)
		if (c->is_uncontested || is_long(&c->options[i].details, language))
			print_statement(p, &PDF_STRONG, c->options[i].name.in[language], &c->options[i].details,
			                language);
}

static void say_ballot(struct pdf *p, const struct sample *s, uint16_t language)
{
	const struct manifest_style *style = &s->m->styles[s->style];
	const char *tag = s->m->languages[language];
	const char *district = s->m->units[style->unit].name.in[language];
	const struct manifest_contest *posts[LIMIT_CONTESTS];

	pdf_set_language(p, tag);
	pdf_paragraph(p, &PDF_SOFT, words_in(tag, "Sample ballot. It cannot be used to vote."));
	pdf_paragraph(p, &PDF_TITLE, s->m->title.in[language]);
	piece_rehearsal(p, s->m, tag);
	if (strcmp(district, s->m->title.in[language]) != 0)
		pdf_paragraph(p, &PDF_HEADING, district);
	if (s->m->details.description.in[language] != NULL)
		pdf_paragraph(p, &PDF_TEXT, s->m->details.description.in[language]);
	for (uint16_t i = 0, len = print_ballot_posts(posts, s->m, s->style); i < len; i++)
		say_contest(p, s->m, posts[i], language);
}

/* --- what trustees sign ---------------------------------------------------------------------- */

/* Print each contest's rule for who is elected, if it has one. */
static void say_elected(struct pdf *p, const struct sample *s, const char *l)
{
	const struct manifest_style *style = &s->m->styles[s->style];
	char rule[RULE_SENTENCE_TEXT];

	for (uint16_t i = 0; i < style->contests_len; i++) {
		const struct manifest_contest *c = &s->m->contests[style->contests[i].contest];

		if (rule_words_signed(rule, c, l)[0] != '\0')
			pdf_row(p, &PDF_TEXT, (const char *[]){ c->title.in[0], rule });
		for (unsigned int k = 0; rule_sentence(rule, c, k, 0, l); k++)
			pdf_row(p, &PDF_TEXT, (const char *[]){ "", rule });
	}
}

static void say_rules(struct pdf *p, const struct sample *s, const char *l)
{
	static const struct pdf_column COLUMNS[] = { { 42, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	const struct manifest *m = s->m;
	struct term term[TERMS_MAX];
	size_t terms = terms_make(term, m, l);
	char ballot[TERM_TEXT];

	pdf_heading(p, words_in(l, "The rules of this election"));
	pdf_table(p, COLUMNS, 2);
	(void)snprintf(ballot, sizeof(ballot), words_count(l, "style \"%s\", in %u language",
	                                                   "style \"%s\", in %u languages",
	                                                   m->languages_len),
	               m->styles[s->style].id, m->languages_len);
	if (m->styles_len > 1)
		pdf_row(p, &PDF_TEXT, (const char *[]){ words_in(l, "This ballot"), ballot });
	for (size_t i = 0; i < terms; i++)
		pdf_row(p, &PDF_TEXT, (const char *[]){ term[i].what, term[i].text });
	say_elected(p, s, l);
}

static void say_signed(struct pdf *p, const struct sample *s, const char *l)
{
	const char *names[LIMIT_TRUSTEES];

	for (uint16_t i = 0; i < s->m->trustees_len; i++)
		names[i] = s->m->trustees[i].name;
	pdf_heading(p, words_in(l, "Signed by the trustees"));
	pdf_paragraph(p, &PDF_TEXT, words_in(l, "This is the ballot that voters will see, in every "
	                                     "language, and these are the rules. Before you sign on "
	                                     "your own computer, check that it shows the same "
	                                     "fingerprint."));
	piece_fingerprint(p, s->m, l);
	pdf_signatures(p, names, s->m->trustees_len);
}

static void draw(struct pdf *p, void *ctx)
{
	const struct sample *s = ctx;

	for (uint16_t i = 0; i < s->m->languages_len; i++) {
		say_ballot(p, s, i);
		pdf_new_page(p);
	}
	pdf_set_language(p, piece_language(s->m));
	say_rules(p, s, piece_language(s->m));
	say_signed(p, s, piece_language(s->m));
}

enum status print_ballot(uint8_t **out, size_t *len, const struct manifest *m, uint16_t style,
                         enum pdf_size size, struct fault *fault)
{
	struct sample s = { .m = m, .style = style };
	char foot[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(foot, m->election_id);
	return pdf_make(out, len, &(struct pdf_about){
		.needs_all_fonts = true,   /* voters must be able to read every name */
		.size = size, .title = m->title.in[0], .language = m->languages[0], .foot = foot,
		.minutes = m->day.opens }, draw, &s, fault);
}
