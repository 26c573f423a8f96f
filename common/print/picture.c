/*
 * picture.c: renders one contest's result as an image for sharing, with its headline and a bar for
 * each leading option.
 */
#include "common/print/print.h"

#include "common/define/vote_number.h"
#include "common/design/design.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_chart.h"
#include "common/text/wordlist.h"
#include "common/words/date.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdio.h>

enum { BARS = 4 };

static const double LEFT = 11, WIDTH = 181, NAME_WIDTH = 50, SHARE_WIDTH = 30;

struct picture {
	const struct result_contest *c;
	struct result_locale l;
};

static void draw_head(struct pdf *p, const struct result_contest *c, struct result_locale l)
{
	static const struct pdf_type TITLE = { .points = 13, .is_bold = true };
	static const struct pdf_type HEADLINE = { .points = 36, .is_bold = true };
	static const struct pdf_type DAY = { .points = 10, .is_soft = true };
	char text[2 * RESULT_TEXT], caption[RESULT_TEXT] = "", day[WORDS_DATE];

	(void)pdf_fit(p, LEFT, 6, WIDTH, 6, &TITLE, result_title(c, l).text);
	if (c->ways > 0)   /* way: unweighted or weighted */
		(void)result_summary_caption(caption, c, &c->view[0], l);
	(void)snprintf(text, sizeof(text), "%s, %s%s%s",
	               bidi_isolate(c->result->manifest->title.in[l.names]).text,
	               words_local_date(day, l.tag, c->result->end_time),
	               caption[0] == '\0' ? "" : ". ", caption);
	(void)pdf_fit(p, LEFT, 12.5, WIDTH, 5, &DAY, text);
	(void)pdf_fit(p, LEFT, 18, WIDTH, 27, &HEADLINE, result_headline(text, c, l));
}

/* Unless the count has transfers, only the option of `bar` is set. */
static void draw_bar(struct pdf *p, const struct picture *of, const struct result_bar *bar,
                     double y)
{
	const uint16_t option = bar->option;
	const struct pdf_type name = { .points = 15, .is_bold = result_is_leading(of->c, 0, option) };
	static const struct pdf_type FIGURE = { .points = 18, .is_bold = true, .side = PDF_END };
	const double bars = WIDTH - NAME_WIDTH - SHARE_WIDTH - 4;
	const struct view *v = &of->c->view[0];
	const uint64_t votes = result_votes(of->c, 0, option);
	const unsigned int share = bar->ends > 0 ? bar->end[bar->ends - 1] : view_share(v, votes);
	char text[RESULT_TEXT], digits[DIGITS_TEXT];

	(void)pdf_fit(p, LEFT, y + 0.5, NAME_WIDTH - 2, 9.5, &name,
	              of->c->option[option].status == RESULT_ELECTED ?
	              result_name(of->c, option, of->l).text :
	              result_labelled_name(text, of->c, option, of->l));
	if (v->whole == 0) {
		(void)pdf_write(p, LEFT + WIDTH - SHARE_WIDTH, y, SHARE_WIDTH, &FIGURE,
		                digits_text(digits, of->l.tag, votes, v->decimals));
		return;
	}
	pdf_colour_bar(p, LEFT + NAME_WIDTH, y, bars, 8, design_colour("wash"));
	pdf_colour_bar(p, LEFT + NAME_WIDTH, y, bars * share / 1000, 8,
	               design_colour(name.is_bold ? "accent" : "line"));
	(void)snprintf(text, sizeof(text), "%s %%", digits_text(digits, of->l.tag, share, 1));
	(void)pdf_write(p, LEFT + WIDTH - SHARE_WIDTH, y, SHARE_WIDTH, &FIGURE,
	                of->c->table.has_transfers ? bar->votes : text);
}

static void draw(struct pdf *p, void *ctx)
{
	static const struct pdf_type WORDS_TYPE = { .points = 8, .side = PDF_END, .is_soft = true };
	const struct picture *of = ctx;
	const struct manifest *m = of->c->result->manifest;
	uint16_t order[LIMIT_OPTIONS], len = result_order(of->c, 0, order);
	const struct declared_text warnings = declared_warnings(of->c->result, of->l.tag);
	const bool warns = warnings.text[0] != '\0', is_in_doubt = warnings.state == DECLARED_IN_DOUBT;
	const struct pdf_type verdict = { .points = 12, .is_bold = true, .is_red = is_in_doubt };
	char words[WORDLIST_TEXT];

	draw_head(p, of->c, of->l);
	for (uint16_t i = 0; i < len && i < BARS; i++) {
		struct result_bar bar = { .option = order[i] };

		if (of->c->table.has_transfers)
			result_chart_bar(&bar, of->c, i, of->l.tag);
		draw_bar(p, of, &bar, 47 + 10.5 * i);
	}
	pdf_mark(p, LEFT, 92, 9, is_in_doubt ? PDF_NO :
	         m->rehearsal || of->c->is_annulled || warns ? PDF_NEITHER : PDF_YES);
	(void)pdf_fit(p, LEFT + 12, 93.5, 105, 8, &verdict, m->rehearsal ?
	              words_in(of->l.tag, "REHEARSAL: this is not an election.") :
	              warns ? warnings.text :
	              words_in(of->l.tag, "The publisher has checked this count."));
	wordlist_text(words, manifest_poster_id(m));
	(void)pdf_fit(p, LEFT + 120, 95, WIDTH - 120, 5, &WORDS_TYPE, words);
}

enum status print_picture(uint8_t **out, size_t *len, const struct result_contest *c,
                          uint16_t language, struct fault *fault)
{
	struct picture of = { c, { language, c->result->manifest->languages[language] } };

	return pdf_make(out, len, &(struct pdf_about){
		.kind = PDF_PNG, .size = PDF_CARD, .title = c->contest->title.in[language],
		.language = of.l.tag }, draw, &of, fault);
}
