/*
 * events.c: the result page's table of what happened during the election, and the organiser's
 * notes.
 */
#include "voter-client/observer/site/site.h"

#include "common/audit/result_doubt.h"
#include "common/explain/result_events.h"
#include "common/words/words.h"

struct table {
	const struct site *s;
	bool has_source;
};

static void end_row(void *table)
{
	html(((struct table *)table)->s, "</td></tr>\n");
}

static void begin_source(void *table, const char *heading, bool is_stated)
{
	struct table *t = table;

	html_format(t->s, "%s<tbody%s><tr><th scope=\"rowgroup\" colspan=\"2\">",
	            t->has_source ? "</tbody>" : "", is_stated ? " data-fact=\"stated\"" : "");
	html_fill(t->s, "%s</th></tr>\n", heading);
	t->has_source = true;
}

static void begin_row(void *table, const char *topic)
{
	struct table *t = table;

	html_fill(t->s, "<tr><th scope=\"row\">%s</th><td>", topic);
}

static void put_sentence(void *table, const char *fact, const char *text)
{
	html_paragraph(((struct table *)table)->s, fact, text);
}

static void draw_table(const struct site *s)
{
	struct table t = { .s = s };
	const struct result_events rows = { { put_sentence, end_row, &t }, begin_source, begin_row };

	html_fill(s, "<div class=\"card events\" id=\"events\"><h2>%s</h2>\n<table>",
	          words_in(s->tag, "What happened during the election"));
	result_events_list(&rows, s->result, site_locale(s));
	html(s, "</tbody></table></div>\n");
}

void site_conclusion(const struct site *s)
{
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	if (!result_has_doubt(s->result))
		return;
	html_format(s, "<div class=\"effect%s\" id=\"effect\">",
	            result_doubt_is_unbounded(s->result) ? " warn" : "");
	result_events_conclusion(&sentences, s->result, site_locale(s));
	html_link(s, "#events", words_in(s->tag, "[See what happened]"));
	html(s, "</div>\n");
}

const char *site_note(const struct site *s, const struct audit_report *report)
{
	return s->has_result ? result_events_note(s->m, report) : NULL;
}

size_t site_notes(const struct site *s)
{
	size_t count = 0;

	for (size_t i = 0; i < s->a->reports_len; i++)
		count += site_note(s, &s->a->reports[i]) != NULL;
	return count;
}

static void draw_notes(const struct site *s)
{
	html_fill(s, "<div class=\"card\" id=\"notes\"><h2>%s</h2>\n",
	          words_count(s->tag, "Note from the organiser", "Notes from the organiser",
	                      site_notes(s)));
	for (size_t i = 0; i < s->a->reports_len; i++) {
		const char *note = site_note(s, &s->a->reports[i]);

		if (note == NULL)
			continue;
		html_fill(s, "<blockquote class=\"text\" data-fact=\"note\">%s</blockquote>\n", note);
	}
	html(s, "</div>\n");
}

void site_events(const struct site *s)
{
	if (result_has_events(s->result))
		draw_table(s);
	if (site_notes(s) > 0)
		draw_notes(s);
}
