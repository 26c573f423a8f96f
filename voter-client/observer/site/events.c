/*
 * events.c: the result page's table of what happened during the election, and the organiser's
 * notes.
 */
#include "voter-client/observer/site/site.h"

#include "common/explain/result_events.h"
#include "common/words/words.h"

struct table {
	struct html_prose prose;   /* first, because the callbacks get its address */
	bool has_source, has_row;
};

static void end_row(struct table *t)
{
	html(t->prose.s, t->has_row ? "</td></tr>\n" : "");
	t->has_row = false;
}

static void begin_source(void *table, const char *heading, bool is_stated)
{
	struct table *t = table;

	end_row(t);
	html_format(t->prose.s, "%s<tbody%s><tr><th scope=\"rowgroup\" colspan=\"2\">",
	            t->has_source ? "</tbody>" : "", is_stated ? " data-fact=\"stated\"" : "");
	html_text(t->prose.s, heading);
	html(t->prose.s, "</th></tr>\n");
	t->has_source = true;
}

static void begin_row(void *table, const char *topic)
{
	struct table *t = table;

	end_row(t);
	html(t->prose.s, "<tr><th scope=\"row\">");
	html_text(t->prose.s, topic);
	html(t->prose.s, "</th><td>");
	t->has_row = true;
}

static void draw_table(const struct site *s)
{
	struct table t = { 0 };
	const struct result_events rows = { html_prose_begin(&t.prose, s), begin_source, begin_row };

	html(s, "<div class=\"card events\" id=\"events\"><h2>");
	html_text(s, words_in(s->tag, "What happened during the election"));
	html(s, "</h2>\n<table>");
	result_events_list(&rows, s->result, site_locale(s));
	end_row(&t);
	html(s, "</tbody></table>\n");
	html_paragraph(s, "effect", result_events_conclusion(s->result, s->tag));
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
	html(s, "<div class=\"card\" id=\"notes\"><h2>");
	html_text(s, words_count(s->tag, "Note from the organiser", "Notes from the organiser",
	                         site_notes(s)));
	html(s, "</h2>\n");
	for (size_t i = 0; i < s->a->reports_len; i++) {
		const char *note = site_note(s, &s->a->reports[i]);

		if (note == NULL)
			continue;
		html(s, "<blockquote class=\"text\" data-fact=\"note\">");
		html_text(s, note);
		html(s, "</blockquote>\n");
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
