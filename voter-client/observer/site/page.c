/*
 * page.c: assembles the result page from its head and sections.
 */
#include "voter-client/observer/site/site.h"

#include "common/audit/hall.h"
#include "common/design/design.h"
#include "common/words/words.h"

#include <string.h>

static const char HEAD[] =
	"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	"<meta name=\"color-scheme\" content=\"light dark\">\n"
	"<meta name=\"referrer\" content=\"no-referrer\">\n<title data-fact=\"tab\">";

/* The verdict icons, which differ in shape and not only in colour. */
static const char SHAPES[] =
	"<svg width=\"0\" height=\"0\" class=\"vh\" aria-hidden=\"true\" focusable=\"false\">\n"
	"<symbol id=\"yes\" viewBox=\"0 0 100 100\"><circle cx=\"50\" cy=\"50\" r=\"50\"/>"
	"<path class=\"sign\" d=\"M27 52l16 16 31-35\"/></symbol>\n"
	"<symbol id=\"no\" viewBox=\"0 0 100 100\"><path d=\"M0 0H100V100H0Z\"/>"
	"<path class=\"sign\" d=\"M30 30l40 40M70 30L30 70\"/></symbol>\n"
	"<symbol id=\"unsure\" viewBox=\"0 0 100 100\"><path d=\"M50 0l50 50-50 50L0 50z\"/>"
	"<path class=\"sign\" d=\"M36 40c0-20 28-20 28-2 0 12-14 12-14 24M50 70v9\"/></symbol>\n"
	"<symbol id=\"torn\" viewBox=\"0 0 100 100\"><path d=\"M14 0h50l22 22v78H14z\"/>"
	"<path class=\"sign\" d=\"M6 66l20-16 14 15 20-20 12 15 22-18\"/></symbol>\n"
	"<symbol id=\"clock\" viewBox=\"0 0 100 100\"><circle cx=\"50\" cy=\"50\" r=\"50\"/>"
	"<path class=\"sign\" d=\"M50 22v30l20 12\"/></symbol>\n"
	"<symbol id=\"out\" viewBox=\"0 0 100 100\"><circle cx=\"50\" cy=\"50\" r=\"50\"/>"
	"<path class=\"sign\" d=\"M26 50h48\"/></symbol>\n"
	"<symbol id=\"tick\" viewBox=\"0 0 20 20\"><path d=\"M3.5 10.5 8 15 16.5 5.5\"/></symbol>\n"
	"</svg>\n";

static void tag(const struct site *s, const char *name, const char *text)
{
	html_format(s, "<meta %s content=\"", name);
	html_fill(s, "%s\">\n", text);
}

/* The length of the folder part of the URL `link`, which may name either the published folder or a
 * page in that folder. */
static size_t folder_len(const char *link)
{
	const char *host = strstr(link, "://"), *last = strrchr(host == NULL ? link : host + 3, '/');

	return last != NULL && strchr(last, '.') != NULL ? (size_t)(last - link) : strlen(link);
}

/* Open Graph tags for link previews. The image needs an absolute URL. */
static void preview(const struct site *s)
{
	const char *link = s->publisher.link;
	char text[RESULT_TEXT], stem[SITE_NAME / 2], name[SITE_NAME];
	struct declared_text warnings;
	size_t len;

	if (!s->has_result || !site_has_tables(s->a))
		return;
	warnings = declared_warnings(s->result, s->tag);
	tag(s, "property=\"og:title\"",
	    result_headline(text, &s->result->contests[0], site_locale(s)));
	tag(s, "name=\"description\" property=\"og:description\"",
	    warnings.text[0] != '\0' ? warnings.text :
	    s->m->contests_len > 1 ? result_headline(text, &s->result->contests[1], site_locale(s)) :
	    words_in(s->tag, "The publisher has checked this count."));
	if (link == NULL || s->publisher.omits_documents || s->copy->base64 != NULL)
		return;
	len = folder_len(link);
	(void)snprintf(text, sizeof(text), "%.*s%s%s", (int)len, link,
	               len > 0 && link[len - 1] == '/' ? "" : "/",
	               site_name(name, s->m, s->language, site_picture(stem, 0), "png"));
	tag(s, "property=\"og:image\"", text);
	tag(s, "name=\"twitter:card\"", "summary_large_image");
}

/* Writes a style sheet without its comments, and without the spaces after punctuation. */
static void put_style(const struct site *s, const char *css)
{
	while (*css != '\0') {
		const char *end = strncmp(css, "/*", 2) == 0 ? strstr(css, "*/") : NULL;

		if (end != NULL) {
			css = end + 2;
			continue;
		}
		(void)fputc(*css, s->out);
		css += 1 + (strchr("{};:\n", *css) != NULL ? strspn(css + 1, " ") : 0);
	}
}

unsigned int site_decisions_in(const struct election *e)
{
	struct election_day day;

	election_day(e, &day);
	return day.decisions + hall_statements(e);
}

void site_head(const struct site *s)
{
	html_fill(s, "<!doctype html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n",
	          words_has(s->tag) ? s->tag : "en");
	site_policy(s);
	html(s, HEAD);
	site_headline(s);
	html(s, "</title>\n");
	preview(s);
	html(s, "<style>\n");
	put_style(s, design_tokens);
	put_style(s, site_style);
	html(s, "</style>\n");
	brand_put_style(s->out, s->publisher.brand);
	html_format(s, "</head>\n<body%s>\n",
	            s->a->verdict == AUDIT_GOOD || s->live != NULL ? "" : " class=\"unsure\"");
	html(s, SHAPES);
	html_fill(s, "<a class=\"skip vh\" href=\"#figures\">%s</a>\n<main id=\"page\"",
	          words_in(s->tag, "Skip to the figures"));
	if (s->m != NULL && s->m->hall.is_set)
		html_format(s, " data-vote=\"%u\"", manifest_vote_number(s->m));
	if (s->copy != NULL)
		html_format(s, " data-copy=\"%s\"", s->copy->mark);
	if (s->copy != NULL && s->has_result)
		html_format(s, " data-bytes=\"%llu\" data-decisions=\"%u\"",
		            (unsigned long long)s->copy->len, site_decisions_in(s->result->election));
	if (s->copy != NULL && s->copy->last_vote > 0)
		html_format(s, " data-last-vote=\"%u\" data-later-decisions=\"%u\"", s->copy->last_vote,
		            s->copy->later_decisions);
	html(s, ">\n");
	site_verdict(s);
	html(s, "<div id=\"figures\">\n");
}

/* The collapsible sections below the results. Reported problems stay outside them, in view. */
static void details(const struct site *s)
{
	const bool has_problem = s->a->reports_len + s->a->incidents_len > site_notes(s);

	html_fold(s, words_in(s->tag, "What you have to take on trust"));
	if (s->a->verdict == AUDIT_GOOD)
		site_risks(s);
	site_trust(s);
	html_fold_end(s);
	html_fold(s, words_in(s->tag, "The public record, block by block"));
	site_chain(s);
	html_fold_end(s);
	html_fold(s, words_in(s->tag, "Ballots, officials and changes to the list"));
	site_reconciliation(s);
	site_turnout(s);
	site_officials(s);
	if (!has_problem)
		site_reports(s);
	html_fold_end(s);
	if (has_problem)
		site_reports(s);
}

static void page(const struct site *s)
{
	site_head(s);
	if (s->has_result) {
		site_results(s);
		details(s);
	} else if (s->a->verdict != AUDIT_PROBLEM) {
		site_reports(s);
	}
	html_fold(s, words_in(s->tag, "Downloads, and how to check the count"));
	site_check(s);
	html_fold_end(s);
	if (s->has_result)
		site_sheet(s);
	html(s, "</div>\n</main>\n");
	site_script(s);
	html(s, "</body>\n</html>\n");
}

const char *site_picture(char out[static SITE_NAME / 2], uint16_t contest)
{
	(void)snprintf(out, SITE_NAME / 2, "contest-%u", contest + 1U);
	return out;
}

const char *site_name(char out[static SITE_NAME], const struct manifest *m, uint16_t language,
                      const char *stem, const char *end)
{
	if (m == NULL || language == 0)
		(void)snprintf(out, SITE_NAME, "%s.%s", stem, end);
	else
		(void)snprintf(out, SITE_NAME, "%s.%s.%s", stem, m->languages[language], end);
	return out;
}

enum status site_make(char **out, size_t *len, const struct audit *a, const struct result *r,
                      struct site_day *day, const struct site_copy *copy,
                      const struct site_publisher *publisher, uint16_t language)
{
	struct site s = { .a = a, .day = day, .m = a->manifest, .copy = copy, .publisher = *publisher,
	                  .result = r, .has_result = r != NULL && r->contests_len > 0,
	                  .language = language,
	                  .tag = a->manifest == NULL ? "en" : a->manifest->languages[language] };
	if (s.has_result) {
		s.sum = r->sum;
		s.has_summary = result_has_summary(r, site_locale(&s));
		risk_make(&s.risk, r->election, &day->chronicle, publisher->is_meeting);
	}
	return html_render(out, len, &s, page);
}
