/*
 * print_paper_ballot.c: the ballot that members fill in by hand, and its instructions.
 *
 * All copies are alike, so that a paper does not show whose it is.  Tellers type the numbers that
 * are printed beside tick boxes, or the numbers that the member wrote (docs/spec/paper.md).
 */
#include "tally-server/officer/papers/papers.h"

#include "common/define/rule_words.h"
#include "common/define/terms.h"
#include "common/office/office.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/words/date.h"
#include "common/words/words.h"

#include <stdio.h>

struct sheet {
	const struct manifest *m;
	const struct print_paper *paper;
	uint16_t style, language;
	const char *tag;
	const struct manifest_contest *contest;   /* the one that is being drawn */
	bool has_title;                           /* its title is on an earlier line */
	unsigned int number, sheets;              /* of the ballot, without the instructions */
};

static const struct pdf_type BODY = { .points = 13 }, BOLD = { .points = 13, .is_bold = true };

static void draw_title(struct pdf *p, const struct sheet *s)
{
	const struct manifest_style *style = &s->m->styles[s->style];

	pdf_masthead(p, s->paper->organisation);
	pdf_paragraph(p, &PDF_TITLE, s->m->title.in[s->language]);
	piece_rehearsal(p, s->m, s->tag);
	if (s->m->styles_len > 1)
		pdf_format(p, &BOLD, words_in(s->tag, "Ballot %u: %s"), s->style + 1u,
		           s->m->units[style->unit].name.in[s->language]);
}

static void draw_help(struct pdf *p, const struct sheet *s, const struct pdf_type *type)
{
	if (s->m->remote.gateways_len > 0)
		pdf_format(p, type, words_in(s->tag, "Help: %s"), s->m->remote.help.in[s->language]);
	if (s->paper->help[0] != '\0')
		pdf_format(p, type, words_in(s->tag, "Help without email: %s"), s->paper->help);
}

static void draw_instructions(struct pdf *p, const struct sheet *s)
{
	static const struct pdf_column COLUMNS[] = { { 9, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	static const char *const STEPS[][2] = {
		{ "1.", WORDS("Fill in the ballot with a pen.") },
		{ "2.", WORDS("Seal the ballot in a plain envelope. Write nothing on this envelope.") },
		{ "3.", WORDS("Seal that envelope in a second one. On the outer envelope, write your name "
		              "and sign it. Add your member number if your letter shows one.") },
	};
	char when[WORDS_MOMENT], terms[TERM_TEXT];

	draw_title(p, s);
	pdf_heading(p, words_in(s->tag, "How to vote on paper"));
	pdf_table(p, COLUMNS, 2);
	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++)
		pdf_row(p, &BODY, (const char *[]){ STEPS[i][0], words_in(s->tag, STEPS[i][1]) });
	pdf_space(p, 5);
	(void)words_moment_here(when, s->tag, s->paper->deadline);
	pdf_format(p, &BOLD, words_in(s->tag, "Send or bring it to: %s"), s->paper->address);
	pdf_format(p, &BOLD, words_in(s->tag, "It must arrive by: %s"), when);
	pdf_space(p, 5);
	pdf_paragraph(p, &BODY, words_in(s->tag, "Vote either on paper or online. If you do both, only "
	                                 "the vote that is recorded first counts."));
	pdf_paragraph(p, &BODY, words_in(s->tag, "Tellers tick off your name, and shuffle the plain "
	                                 "envelopes before they open them. You rely on them to keep "
	                                 "your vote secret, and to enter it correctly."));
	if (terms_disclosure(terms, s->m, s->tag)[0] != '\0')
		pdf_paragraph(p, &BODY, terms);
	draw_help(p, s, &BODY);
}

static void draw_seats_and_majority(struct pdf *p, const struct sheet *s,
                                    const struct manifest_contest *c)
{
	const unsigned int seats = c->outcome.seats;
	char rule[RULE_WORDS_TEXT];

	if (!manifest_is_ranked(c) && c->has_outcome && c->outcome.needed != NEEDED_MOST)
		pdf_paragraph(p, &PDF_STRONG, rule_words(rule, c, s->tag));
	else if (seats > 1 && c->outcome.budget.amount == 0)
		pdf_format(p, &PDF_STRONG, words_count(s->tag, "There is %u seat to fill.",
		           "There are %u seats to fill.", seats), seats);
}

/* Draws a box for a number in the row that was just written. */
static void draw_box(struct pdf *p)
{
	const double x[] = { pdf_left(p), pdf_left(p) + 13 }, y[] = { pdf_y(p) - 7, pdf_y(p) - 0.7 };

	for (int i = 0; i < 2; i++) {
		pdf_line(p, x[0], y[i], x[1], y[i], 0.25);
		pdf_line(p, x[i], y[0], x[i], y[1], 0.25);
	}
}

static void draw_contest(struct pdf *p, void *context)
{
	static const struct pdf_column COLUMNS[] = { { 20, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	struct sheet *s = context;
	const struct manifest_contest *c = s->contest;
	const uint16_t options = manifest_named(c);   /* options, without placeholders */
	const bool takes_numbers = manifest_has_points(c) || manifest_is_ranked(c);
	char box[32], facts[RULE_SENTENCE_TEXT], name[LIMIT_TEXT_BYTES + RULE_SENTENCE_TEXT + 8];

	pdf_heading(p, c->title.in[s->language]);
	s->has_title = true;
	if (c->is_uncontested) {
		print_uncontested(p, s->m, c, s->language);
		s->has_title = false;
		return;
	}
	draw_seats_and_majority(p, s, c);
	if (manifest_is_ranked(c) && !c->may_be_equal)
		pdf_format(p, &PDF_TEXT, words_in(s->tag, "Write 1 beside your favourite, 2 beside the "
		           "next, and so on, up to %u. Use each number only once."),
		           c->max + 1 >= options ? options : c->max);
	else
		print_ballot_rule(p, c, s->tag);
	print_ballot_limits(p, c, s->language, s->tag);
	if (c->blank)
		pdf_paragraph(p, &PDF_SOFT, words_in(s->tag, "To abstain, mark nothing here."));
	else if (s->paper->is_invalid_blank && c->min > 0)
		pdf_paragraph(p, &PDF_STRONG, words_in(s->tag, "Without a valid answer here, the whole "
		                                       "ballot is spoiled."));
	pdf_table(p, COLUMNS, 2);
	for (uint16_t i = 0; i < options; i++) {
		const char *more = rule_option(facts, s->m, c, i, s->language, s->tag);

		(void)snprintf(box, sizeof(box), "☐  %u", i + 1u);
		(void)snprintf(name, sizeof(name), "%s%s%s", c->options[i].name.in[s->language],
		               more[0] == '\0' ? "" : " · ", more);
		pdf_row(p, &BODY, (const char *[]){ takes_numbers ? "" : box, name });
		if (takes_numbers)
			draw_box(p);
	}
	s->has_title = false;
}

/* The number is below the text area, so that it does not change the number of sheets. */
static void begin_sheet(struct pdf *p, void *context)
{
	struct sheet *s = context;
	char number[TERM_TEXT];

	(void)snprintf(number, sizeof(number),
	               words_in(s->tag, "Ballot sheet %u of %u. Return all sheets together."),
	               ++s->number, s->sheets);
	if (s->sheets > 1)
		(void)pdf_write(p, pdf_left(p), pdf_bottom(p), pdf_wide(p), &PDF_STRONG, number);
	if (s->has_title)
		pdf_format(p, &PDF_HEADING, words_in(s->tag, "%s (continued)"),
		           s->contest->title.in[s->language]);
}

static void draw_contests(struct pdf *p, void *context)
{
	struct sheet s = *(const struct sheet *)context;
	const struct manifest_contest *posts[LIMIT_CONTESTS];

	begin_sheet(p, &s);
	for (uint16_t i = 0, len = print_ballot_posts(posts, s.m, s.style); i < len; i++) {
		double need;

		s.contest = posts[i];
		pdf_on_new_page(p, NULL, NULL);
		need = s.sheets == 1 ? 0 : print_question_room(p, draw_contest, &s);
		pdf_on_new_page(p, begin_sheet, &s);
		pdf_need(p, need);
		draw_contest(p, &s);
	}
	pdf_on_new_page(p, NULL, NULL);
}

static bool has_details(const struct manifest_details *d, uint16_t language)
{
	return d->description.in[language] != NULL || d->link != NULL;
}

struct first_statement {
	const struct manifest_contest *contest;
	const struct manifest_option *option;
	uint16_t language;
};

static void draw_first_statement(struct pdf *p, void *context)
{
	const struct first_statement *f = context;

	pdf_heading(p, f->contest->title.in[f->language]);
	print_statement(p, &PDF_STRONG, f->option->name.in[f->language], &f->option->details,
	                f->language);
}

static void draw_descriptions(struct pdf *p, const struct manifest_contest *c, uint16_t language)
{
	bool has_heading = has_details(&c->details, language);

	print_statement(p, &PDF_HEADING, c->title.in[language], &c->details, language);
	for (const struct manifest_option *o = c->options; o < c->options + manifest_named(c); o++) {
		struct first_statement first = { c, o, language };

		if (has_heading || !has_details(&o->details, language)) {
			print_statement(p, &PDF_STRONG, o->name.in[language], &o->details, language);
			continue;
		}
		if (pdf_count_breaks(p, pdf_y(p), draw_first_statement, &first) > 0)
			pdf_need(p, 90);   /* keeps the heading with a statement that is not split */
		draw_first_statement(p, &first);
		has_heading = true;
	}
}

/* The member keeps the instructions and the descriptions, so the ballot begins a page. */
void print_paper_sheets(struct pdf *p, const struct print_paper *paper, uint16_t style,
                        uint16_t language)
{
	const struct manifest *m = paper->m;
	const struct manifest_contest *posts[LIMIT_CONTESTS];
	struct sheet s = { .m = m, .paper = paper, .style = style, .language = language,
	                   .tag = m->languages[language] };

	pdf_set_language(p, s.tag);
	draw_instructions(p, &s);
	print_statement(p, &PDF_STRONG, words_in(s.tag, "From the organiser"), &m->details, language);
	for (uint16_t i = 0, len = print_ballot_posts(posts, m, style); i < len; i++)
		draw_descriptions(p, posts[i], language);
	pdf_new_page(p);
	draw_title(p, &s);
	pdf_paragraph(p, &BODY, paper->is_invalid_blank ?
	              words_in(s.tag, "Do not write your name on this ballot. An answer that breaks "
	                       "its rule counts as blank.") :
	              words_in(s.tag, "Do not write your name on this ballot. If one answer breaks its "
	                       "rule, the whole ballot is spoiled."));
	draw_help(p, &s, &PDF_SOFT);
	s.sheets = 1 + pdf_count_breaks(p, pdf_y(p), draw_contests, &s);
	draw_contests(p, &s);
}

static void draw(struct pdf *p, void *context)
{
	const struct print_paper *paper = context;

	for (uint16_t style = 0; style < paper->m->styles_len; style++)
		for (uint16_t language = 0; language < paper->m->languages_len; language++) {
			if (style > 0 || language > 0)
				pdf_new_page(p);
			print_paper_sheets(p, paper, style, language);
		}
}

enum status print_paper_ballot(uint8_t **out, size_t *len, const struct print_paper *paper,
                               struct fault *fault)
{
	const struct manifest *m = paper->m;
	struct print_paper context = *paper;
	char foot[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(foot, m->election_id);
	return pdf_make(out, len, piece_brand(&paper->brand, &(struct pdf_about){
		.size = paper->size, .title = m->title.in[0], .language = m->languages[0], .foot = foot }),
		draw, &context, fault);
}
