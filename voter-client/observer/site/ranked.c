/*
 * ranked.c: the chart of a count in rounds, and the table of its rounds or of pairwise comparisons.
 */
#include "voter-client/observer/site/site.h"

#include "common/explain/result_chart.h"
#include "common/explain/result_rule_words.h"
#include "common/words/words.h"

static void draw_line(const struct site *s, const char *class, unsigned int x)
{
	html_format(s, "<line class=\"%s\" x1=\"%u.%u%%\" x2=\"%u.%u%%\" y1=\"-30%%\" y2=\"130%%\"/>",
	            class, x / 10, x % 10, x / 10, x % 10);
}

static void draw_bar(const struct site *s, const struct result_bar *bar)
{
	const unsigned int first = bar->end[0], gain = bar->end[bar->ends - 1] - first;

	html_format(s, "<tr class=\"line\" aria-hidden=\"true\"><td colspan=\"2\"><svg class=\"bar\" "
	            "aria-hidden=\"true\"><rect width=\"%u.%u%%\"/><rect x=\"%u.%u%%\" "
	            "width=\"%u.%u%%\"/>", first / 10, first % 10, first / 10, first % 10, gain / 10,
	            gain % 10);
	for (unsigned int i = 0; i + 1 < bar->ends; i++)
		draw_line(s, "step", bar->end[i]);
	draw_line(s, "quota", bar->quota);
	html(s, "</svg></td></tr>\n");
}

void site_chart(const struct site *s, const struct result_contest *c)
{
	char text[RESULT_TEXT];
	struct result_bar bar;

	html(s, "<table class=\"bars chart\">");
	html_hidden_columns(s, words_in(s->tag, "Choice"), words_in(s->tag, "Votes"), false);
	for (uint16_t i = 0; i < c->table.options; i++) {
		result_chart_bar(&bar, c, i, s->tag);
		html_format(s, "<tr%s data-fact=\"chart\"><th scope=\"row\">",
		            result_is_leading(c, 0, bar.option) ? " class=\"top\"" : "");
		html_in(s, &c->contest->options[bar.option].name);
		html_small(s, "facts", result_facts(text, c, bar.option, site_locale(s)));
		html_small(s, "status", result_label(c, bar.option, site_locale(s)));
		html_small(s, "facts nb", bar.note);
		html_format(s, "</th><td class=\"pc\">%s</td></tr>\n", bar.votes);
		if (bar.ends > 0)
			draw_bar(s, &bar);
	}
	html(s, "</tbody></table>\n<p class=\"blankline\">");
	html_fact(s, "chart-quota", "%s", result_chart_caption(text, c, s->tag));
	html(s, "</p>\n");
}

static void draw_cell(const struct site *s, const struct result_contest *c, uint16_t row,
                      unsigned int column)
{
	const struct result_cell cell = result_cell(c, row, column);
	const char *note = result_cell_note(c, row, cell, site_locale(s));
	char text[HTML_NUMBER];

	html(s, c->has_rounds ? "<td data-round=\"" : cell.wins ? "<td class=\"top\">" : "<td>");
	if (c->has_rounds) {   /* on a narrow screen the cells wrap, and each shows its round */
		html_say(s, words_in(s->tag, "Round %u"), column + 1);
		html(s, "\">");
	}
	if (cell.is_shown)
		html(s, html_number(text, s, cell.figure, c->table.decimals));
	if (cell.is_eliminated) {
		html_say(s, "✗ %s", note);
	} else if (note[0] != '\0') {
		html(s, c->option[row].status == RESULT_ELECTED ? " <strong>✓ " : " <strong>");
		html_fill(s, "%s</strong>", note);
	}
	html(s, "</td>");
}

static void draw_row(const struct site *s, const struct result_contest *c, uint16_t row)
{
	html_format(s, "<tr%s data-fact=\"%s\"><th scope=\"row\">",
	            row < ROW_EXHAUSTED ? "" : " class=\"soft\"", c->has_pairs ? "pairs" : "rounds");
	if (row < ROW_EXHAUSTED)
		html_in(s, &c->contest->options[row].name);
	else
		html_text(s, result_row_name(c, row, site_locale(s)));
	html(s, "</th>");
	for (uint16_t i = 0; i < c->table.columns; i++)
		draw_cell(s, c, row, c->table.column[i]);
	html(s, "</tr>\n");
}

void site_ranked(const struct site *s, const struct result_contest *c)
{
	html_fill(s, "<div class=\"wide\" tabindex=\"0\" role=\"region\" aria-label=\"%s",
	          c->has_pairs ? words_in(s->tag, "Comparisons") : words_in(s->tag, "Rounds"));
	html_format(s, "\"><table class=\"rounds%s\">\n<caption>", c->has_rounds ? " wraps" : "");
	html_fill(s, "%s</caption><thead><tr data-fact=\"columns\"><th scope=\"col\">%s",
	          result_table_caption(c, site_locale(s)), words_in(s->tag, "Choice"));
	for (uint16_t i = 0; i < c->table.columns; i++) {
		html(s, "</th><th scope=\"col\">");
		if (c->has_pairs)
			html_in(s, &c->contest->options[c->table.column[i]].name);
		else
			html_say(s, words_in(s->tag, "Round %u"), c->table.column[i] + 1u);
	}
	html(s, "</th></tr></thead>\n<tbody>\n");
	for (uint16_t i = 0; i < c->table.rows; i++)
		draw_row(s, c, c->table.row[i]);
	html(s, "</tbody></table></div>\n");
}
