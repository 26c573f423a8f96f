/*
 * risks.c: what the checks cannot show, and how likely the kiosk audits were to catch a fraud.
 */
#include "voter-client/observer/site/site.h"

#include "common/words/words.h"

/* Say whether there were enough audits, or how many would have been needed. The second is omitted
 * if some ballots are not accounted for by any kiosk, because more audits would not have covered
 * those ballots. */
static void draw_advice(const struct site *s, const struct risk_contest *d)
{
	char text[HTML_NUMBER];

	if (d->kind == RISK_TESTED)
		html_text(s, words_in(s->tag, "enough audits"));
	else if (s->risk.unaccounted == 0 && d->wanted == 0)
		html_text(s, words_in(s->tag, "too close for audits to confirm"));
	else if (s->risk.unaccounted == 0)
		html_fact(s, "audits-wanted", words_count(s->tag, "%s audit would give 95 %%",
		                                          "%s audits would give 95 %%", d->wanted),
		          html_number(text, s, d->wanted, 0));
}

static void draw_chance(const struct site *s, const struct risk_contest *d)
{
	if (d->kind == RISK_UNKNOWN) {
		html_fill(s, "<td><b>%s</b></td>", words_in(s->tag, "No estimate"));
		return;
	}
	html_format(s, "<td><b data-fact=\"chance\">%u %%</b> <small>", d->caught);
	draw_advice(s, d);
	html_format(s, "</small><svg class=\"bar\" aria-hidden=\"true\"><rect width=\"%u%%\"/><line "
	            "x1=\"95%%\" x2=\"95%%\" y1=\"-25%%\" y2=\"125%%\"/></svg></td>", d->caught);
}

static void draw_row(const struct site *s, const struct result_contest *c)
{
	struct risk_contest d;
	char text[HTML_NUMBER];

	risk_assess(&d, &s->risk, c);
	html_format(s, "<tr%s data-of=\"c%u\"><th scope=\"row\"><b data-fact=\"risk-title\">",
	            d.kind == RISK_TESTED ? " class=\"enough\"" : "", c->index);
	html_in(s, &c->contest->title);
	html(s, "</b><small>");
	if (d.kind != RISK_UNKNOWN)
		html_fact(s, "narrowest",
		          words_count(s->tag, "Another outcome needs at least %s changed ballot.",
		                      "Another outcome needs at least %s changed ballots.", d.changed),
		          html_number(text, s, d.changed, 0));
	else
		html_text(s, words_in(s->tag, risk_why_unknown(c)));
	html(s, "</small></th>");
	draw_chance(s, &d);
	html(s, "</tr>\n");
}

static void draw_table(const struct site *s)
{
	char text[RESULT_TEXT];

	html_fill(s,
	          "<p id=\"tests\" data-fact=\"audits\">%s</p>\n<table "
	          "class=\"risk\"><caption>%s</caption>",
	          risk_tests(text, &s->risk, s->tag),
	          words_in(s->tag, "If kiosks had changed enough votes to alter an outcome, how likely "
	                           "is it that these audits would have caught them?"));
	html_hidden_columns(s, words_in(s->tag, "Contest"), words_in(s->tag, "Chance of detection"),
	                    false);
	for (uint16_t c = 0; c < s->result->contests_len; c++)
		draw_row(s, &s->result->contests[c]);
	html_fill(s, "</tbody></table>\n<p class=\"soft\">%s</p>",
	          words_in(s->tag, "A low figure is no sign of fraud: it means that few ballots were "
	                           "audited, or that the result was close. The figures assume that a "
	                           "kiosk cannot tell an audit from a real vote, that voters looked up "
	                           "their tests, and that at least as many looked up a cast ballot."));
}

void site_risks(const struct site *s)
{
	const struct risk_reason *reason;

	html_section(s, "sure");
	html_fill(s, "%s</h2>\n<p>%s</p></header>\n<ol class=\"doubts\">\n",
	          words_in(s->tag, "What the checks cannot show"),
	          words_in(s->tag, "The checks prove that the recorded ballots were counted correctly. "
	                           "These questions need other evidence."));
	for (unsigned int i = 0; (reason = risk_reason(&s->risk, i)) != NULL; i++) {
		html_fill(s, "<li><h3>%s</h3><p>%s</p>", words_in(s->tag, reason->title),
		          words_in(s->tag, reason->text));
		if (i == 0 && s->risk.has_stations)
			draw_table(s);
		html(s, "</li>\n");
	}
	html(s, "</ol></section>\n");
}
