/*
 * print_paper_ballot.c: the ballot that members fill in by hand, and its instructions.
 *
 * All copies are alike, so that a paper does not show whose it is.  Tellers type the numbers that
 * are printed beside tick boxes, or the numbers that the member wrote (docs/spec/paper.md).
 */
#include "tally-server/officer/papers/papers.h"

#include "common/define/rule_words.h"
#include "common/define/terms.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/words/date.h"
#include "common/words/words.h"

#include <stdio.h>

struct sheet {
	const struct manifest *m;
	const char *address;
	uint32_t deadline;
	uint16_t style, language;
	const char *tag;
};

static const struct pdf_type BODY = { .points = 13 }, BOLD = { .points = 13, .is_bold = true };

static void draw_title(struct pdf *p, const struct sheet *s)
{
	const struct manifest_style *style = &s->m->styles[s->style];

	pdf_paragraph(p, &PDF_TITLE, s->m->title.in[s->language]);
	piece_rehearsal(p, s->m, s->tag);
	if (s->m->styles_len > 1)
		pdf_format(p, &BOLD, words_in(s->tag, "Ballot %u: %s"), s->style + 1u,
		           s->m->units[style->unit].name.in[s->language]);
}

static void draw_instructions(struct pdf *p, const struct sheet *s)
{
	static const struct pdf_column COLUMNS[] = { { 9, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	static const char *const STEPS[][2] = {
		{ "1.", WORDS("Fill in the ballot with a pen.") },
		{ "2.", WORDS("Seal the ballot in a plain envelope. Write nothing on this envelope.") },
		{ "3.", WORDS("Seal that envelope in a second one. On the outer envelope, write your name "
		              "and your member number if you have one, and sign it.") },
	};
	char when[WORDS_MOMENT], terms[TERM_TEXT];

	draw_title(p, s);
	pdf_heading(p, words_in(s->tag, "How to vote on paper"));
	pdf_table(p, COLUMNS, 2);
	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++)
		pdf_row(p, &BODY, (const char *[]){ STEPS[i][0], words_in(s->tag, STEPS[i][1]) });
	pdf_space(p, 5);
	(void)words_moment_here(when, s->tag, s->deadline);
	pdf_format(p, &BOLD, words_in(s->tag, "Send or bring it to: %s"), s->address);
	pdf_format(p, &BOLD, words_in(s->tag, "It must arrive by: %s"), when);
	pdf_space(p, 5);
	pdf_paragraph(p, &BODY, words_in(s->tag, "Vote either on paper or online. If you do both, only "
	                                 "the vote that is recorded first counts."));
	pdf_paragraph(p, &BODY, words_in(s->tag, "Tellers tick off your name, and shuffle the plain "
	                                 "envelopes before they open them. You rely on them to keep "
	                                 "your vote secret, and to enter it correctly."));
	if (terms_disclosure(terms, s->m, s->tag)[0] != '\0')
		pdf_paragraph(p, &BODY, terms);
	if (s->m->remote.gateways_len > 0)
		pdf_format(p, &BODY, words_in(s->tag, "Help: %s"), s->m->remote.help.in[s->language]);
}

static void draw_contest(struct pdf *p, const struct sheet *s, const struct manifest_contest *c)
{
	static const struct pdf_column COLUMNS[] = { { 20, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	const uint16_t options = manifest_named(c);   /* options, without placeholders */
	const bool takes_numbers = manifest_has_points(c) || manifest_is_ranked(c);
	char box[32], facts[RULE_SENTENCE_TEXT], name[LIMIT_TEXT_BYTES + RULE_SENTENCE_TEXT + 8];

	pdf_need(p, 25 + 10.0 * (options < 8 ? options : 8));
	pdf_heading(p, c->title.in[s->language]);
	if (manifest_is_ranked(c) && !c->may_be_equal)
		pdf_format(p, &PDF_TEXT, words_in(s->tag, "Write 1 beside your favourite, 2 beside the "
		           "next, and so on, up to %u. Use each number only once."),
		           c->max + 1 >= options ? options : c->max);
	else
		print_ballot_rule(p, c, s->tag);
	if (c->blank)
		pdf_paragraph(p, &PDF_SOFT, words_in(s->tag, "To abstain, mark nothing here."));
	pdf_table(p, COLUMNS, 2);
	pdf_repeat_title(p, c->title.in[s->language]);
	for (uint16_t i = 0; i < options; i++) {
		const char *more = rule_option(facts, c, i, s->language, s->tag);

		(void)snprintf(box, sizeof(box), "☐  %u", i + 1u);
		(void)snprintf(name, sizeof(name), "%s%s%s", c->options[i].name.in[s->language],
		               more[0] == '\0' ? "" : " · ", more);
		pdf_row(p, &BODY, (const char *[]){ takes_numbers ? "_____" : box, name });
	}
}

static bool has_details(const struct manifest_details *d, uint16_t language)
{
	return d->description.in[language] != NULL || d->link != NULL;
}

static void draw_details(struct pdf *p, const struct manifest_details *d, uint16_t language)
{
	if (d->description.in[language] != NULL)
		pdf_paragraph(p, &PDF_TEXT, d->description.in[language]);
	if (d->link != NULL)
		pdf_paragraph(p, &PDF_SOFT, d->link);
}

static void draw_descriptions(struct pdf *p, const struct manifest_contest *c, uint16_t language)
{
	bool has_any = has_details(&c->details, language);

	for (uint16_t i = 0; i < manifest_named(c); i++)
		has_any = has_any || has_details(&c->options[i].details, language);
	if (has_any)
		pdf_heading(p, c->title.in[language]);
	draw_details(p, &c->details, language);
	for (uint16_t i = 0; i < manifest_named(c); i++)
		if (has_details(&c->options[i].details, language)) {
			pdf_need(p, 20);
			pdf_paragraph(p, &PDF_STRONG, c->options[i].name.in[language]);
			draw_details(p, &c->options[i].details, language);
		}
}

/* The member keeps the instructions and the descriptions, so the ballot begins a page. */
static void draw_sheet(struct pdf *p, const struct sheet *s)
{
	const struct manifest_style *style = &s->m->styles[s->style];

	pdf_set_language(p, s->tag);
	draw_instructions(p, s);
	pdf_space(p, 5);
	draw_details(p, &s->m->details, s->language);
	for (uint16_t i = 0; i < style->contests_len; i++)
		draw_descriptions(p, &s->m->contests[style->contests[i].contest], s->language);
	pdf_new_page(p);
	draw_title(p, s);
	pdf_paragraph(p, &BODY, words_in(s->tag, "Do not write your name on this ballot. If one answer "
	                                 "breaks its rule, the whole ballot is spoiled."));
	for (uint16_t i = 0; i < style->contests_len; i++)
		draw_contest(p, s, &s->m->contests[style->contests[i].contest]);
}

static void draw(struct pdf *p, void *context)
{
	struct sheet *s = context;

	for (s->style = 0; s->style < s->m->styles_len; s->style++)
		for (s->language = 0; s->language < s->m->languages_len; s->language++) {
			if (s->style > 0 || s->language > 0)
				pdf_new_page(p);
			s->tag = s->m->languages[s->language];
			draw_sheet(p, s);
		}
}

enum status print_paper_ballot(uint8_t **out, size_t *len, const struct manifest *m,
                               const char *address, uint32_t deadline, struct fault *fault)
{
	struct sheet s = { .m = m, .address = address, .deadline = deadline };
	char foot[PIECE_FOOT];

	piece_foot(foot, m);   /* the page footer */
	return pdf_make(out, len, &(struct pdf_about){
		.size = PDF_A4, .title = m->title.in[0], .language = m->languages[0], .foot = foot },
		draw, &s, fault);
}
