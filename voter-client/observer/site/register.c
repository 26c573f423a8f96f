/*
 * register.c: places the sentences of common/explain/result_register.h and result_papers.h on the
 * pages.
 */
#include "voter-client/observer/site/register.h"

#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/words/words.h"
#include "voter-client/observer/site/site.h"

static bool applies(const struct site *s)
{
	return s->has_result && s->m->hall.is_set;
}

static void draw_sentence(void *s, const char *fact, const char *text)
{
	if (text[0] != '\0' && fact != NULL)
		html_fill(s, "<p><span data-fact=\"%s\">%s</span></p>", fact, text);
	else if (text[0] != '\0')
		html_fill(s, "<p>%s</p>", text);
}

static void draw_warnings(const struct site *s, const struct declaration *all, bool are_doubts)
{
	const struct result_sentences sentences = { draw_sentence, NULL, (void *)(uintptr_t)s };

	declared_explain(&sentences, s->result, all, are_doubts, s->tag);
}

void site_alarm(const struct site *s)
{
	struct declaration all;

	if (!s->has_result || (all = declare_all(s->result)).state != DECLARED_IN_DOUBT)
		return;
	html_fill(s,
	          "<section class=\"alarm\" aria-labelledby=\"doubt\"><div class=\"wrap\"><h2 "
	          "id=\"doubt\" data-fact=\"alarm\">%s</h2>",
	          words_in(s->tag, "This result is in doubt."));
	draw_warnings(s, &all, true);
	if (declared_has(&all, DECLARED_EXTRA_BALLOTS)) /* the numbers are far below */
		html_paragraph(s, NULL,
		               words_in(s->tag, "There are more ballots than signatures in the register."));
	html(s, "</div></section>\n");
}

static void draw_comparisons(const struct site *s, bool has_numbers, bool is_brief)
{
	const struct declaration all = declare_all(s->result);
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	html(s, "<div class=\"register\" id=\"hand-count\">");
	draw_warnings(s, &all, false);
	result_papers_findings(&sentences, s->result, site_locale(s), is_brief);
	result_register_doubts(&sentences, s->result, site_locale(s));
	if (has_numbers)
		result_register_numbers(&sentences, s->result, site_locale(s), is_brief);
	html(s, "</div>\n");
}

void site_register_numbers(const struct site *s)
{
	if (applies(s))
		draw_comparisons(s, !result_register_is_long(s->result), false);
}

void site_register_districts(const struct site *s)
{
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	if (!applies(s) || !result_register_is_long(s->result))
		return;
	html(s, "<div class=\"register\" id=\"register\">");
	result_register_numbers(&sentences, s->result, site_locale(s), false);
	html(s, "</div>\n");
}

void site_register_wall(const struct site *s)
{
	if (s->m->hall.is_set)
		draw_comparisons(s, true, true);
}
