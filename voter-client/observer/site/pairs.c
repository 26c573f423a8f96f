/*
 * pairs.c: the pairwise comparison table of a ranked contest. Each cell has the number of voters
 * who ranked the row's option above the column's, and is highlighted if that option wins the pair.
 */
#include "voter-client/observer/site/site.h"

#include "common/words/words.h"

static void draw_row(const struct site *s, const struct result_contest *c, const uint16_t *order,
                     uint16_t len, uint16_t at)
{
	const struct pairs *p = &c->pairs;
	char text[HTML_NUMBER];

	html(s, "<tr data-fact=\"pairs\"><th scope=\"row\">");
	html_in(s, &c->contest->options[order[at]].name);
	html(s, "</th>");
	for (uint16_t i = 0; i < len; i++) {
		uint32_t mine = p->before[order[at]][order[i]], theirs = p->before[order[i]][order[at]];

		html(s, mine > theirs ? "<td class=\"top\">" : "<td>");
		if (i != at)
			html(s, html_number(text, s, mine, 0));
		html(s, "</td>");
	}
	html(s, "</tr>\n");
}

void site_pairs(const struct site *s, const struct result_contest *c)
{
	uint16_t order[LIMIT_OPTIONS], len = result_order(c, 0, order);

	html(s, "<div class=\"wide\" tabindex=\"0\" role=\"region\" aria-label=\"");
	html_text(s, words_in(s->tag, "Comparisons"));
	html(s, "\"><table class=\"rounds\">\n<caption>");
	html_text(s, words_in(s->tag, "How many voters ranked the name on the left above the name at "
	                      "the top."));
	html(s, "</caption><thead><tr data-fact=\"columns\"><th scope=\"col\">");
	html_text(s, words_in(s->tag, "Choice"));
	html(s, "</th>");
	for (uint16_t i = 0; i < len; i++) {
		html(s, "<th scope=\"col\">");
		html_in(s, &c->contest->options[order[i]].name);
		html(s, "</th>");
	}
	html(s, "</tr></thead>\n<tbody>\n");
	for (uint16_t i = 0; i < len; i++)
		draw_row(s, c, order, len, i);
	html(s, "</tbody></table></div>\n");
}
