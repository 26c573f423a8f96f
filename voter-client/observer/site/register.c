/*
 * register.c: places the sentences of common/explain/result_register.h and result_papers.h on the
 * pages.
 */
#include "voter-client/observer/site/register.h"

#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "voter-client/observer/site/site.h"

static bool applies(const struct site *s)
{
	return s->has_result && s->m->hall.is_set;
}

static void draw_warning(const struct site *s, const char *class)
{
	char text[RESULT_TEXT];
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	if (result_register_warning(text, s->result, s->tag)[0] == '\0')
		return;
	html_format(s, "<div class=\"%s\" id=\"surplus\"><p><b data-fact=\"register\">", class);
	html_text(s, text);
	html(s, "</b>");
	prose.is_open = true;
	result_register_doubts(&sentences, s->result, site_locale(s));
	html(s, "</div>\n");
}

/* The findings stand with the warning, or else with the register's numbers. */
static void draw_papers(const struct site *s, const char *class, bool is_warning, bool is_brief)
{
	const char *warning = result_papers_warning(s->result, s->tag);
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	if (!s->m->hall.has_paper_record || is_warning != (warning[0] != '\0'))
		return;
	html_format(s, "<div class=\"%s%s\" id=\"hand-count\">", class,
	            result_papers_differ(s->result) ? " papers-differ" : "");
	if (is_warning) {
		html(s, "<p><b data-fact=\"papers-counted\">");
		html_text(s, warning);
		html(s, "</b></p>");
	}
	result_papers_findings(&sentences, s->result, site_locale(s), is_brief);
	html(s, "</div>\n");
}

static void draw_numbers(const struct site *s, const char *class, bool is_brief)
{
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	html_format(s, "<div class=\"%s\" id=\"register\">", class);
	result_register_numbers(&sentences, s->result, site_locale(s), is_brief);
	html(s, "</div>\n");
}

void site_register_warning(const struct site *s)
{
	if (!applies(s))
		return;
	draw_papers(s, "wrap decided surplus", true, false);
	draw_warning(s, "wrap decided surplus");
}

void site_register_numbers(const struct site *s)
{
	if (applies(s))
		draw_papers(s, "wrap register", false, false);
	if (applies(s) && !result_register_is_long(s->result))
		draw_numbers(s, "wrap register", false);
}

void site_register_districts(const struct site *s)
{
	if (applies(s) && result_register_is_long(s->result))
		draw_numbers(s, "register", false);
}

void site_register_wall(const struct site *s)
{
	draw_papers(s, "decided", true, true);
	draw_warning(s, "decided");
	draw_papers(s, "register", false, true);
	if (s->m->hall.is_set)
		draw_numbers(s, "register", true);
}
