/*
 * html.c: writes escaped and translated HTML for the result page (site.h).
 */
#include "voter-client/observer/site/site.h"

#include "common/words/words.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

/* Texts never contain control characters, so two control characters can mark the beginning and end
 * of a link inside a sentence. */
enum { SENTENCE_BYTES = 4096, LINK_BEGINS = 1, LINK_ENDS = 2 };

void html(const struct site *s, const char *markup)
{
	(void)fputs(markup, s->out);
}

void html_format(const struct site *s, const char *markup, ...)
{
	va_list args;

	va_start(args, markup);
	(void)vfprintf(s->out, markup, args);
	va_end(args);
}

static void put(const struct site *s, char c, const char *href)
{
	static const char *const ESCAPED[UINT8_MAX + 1] = {
		['&'] = "&amp;",  ['<'] = "&lt;",   ['>'] = "&gt;",
		['"'] = "&quot;", ['\''] = "&#39;", [LINK_ENDS] = "</a>",
	};

	if (c == LINK_BEGINS)
		html_format(s, "<a href=\"%s\">", href);
	else if (ESCAPED[(uint8_t)c] != NULL)
		html(s, ESCAPED[(uint8_t)c]);
	else
		(void)fputc(c, s->out);
}

void html_text(const struct site *s, const char *text)
{
	for (; *text != '\0'; text++)
		put(s, *text, "");
}

void html_fill(const struct site *s, const char *markup, ...)
{
	va_list args;

	va_start(args, markup);
	for (const char *at = markup; *at != '\0'; at++) {
		if (*at != '%' || *++at == '%') {
			(void)fputc(*at, s->out);
		} else if (*at == 'u') {
			html_format(s, "%u", va_arg(args, unsigned int));
		} else {
			assert(*at == 's');
			html_text(s, va_arg(args, const char *));
		}
	}
	va_end(args);
}

/* --- sentences ------------------------------------------------------------------------------- */

void html_say(const struct site *s, const char *text, ...)
{
	char sentence[SENTENCE_BYTES];
	va_list args;

	va_start(args, text);
	(void)vsnprintf(sentence, sizeof(sentence), text, args);
	va_end(args);
	html_text(s, sentence);
}

void html_fact(const struct site *s, const char *fact, const char *text, ...)
{
	char sentence[RESULT_TEXT];
	va_list args;

	va_start(args, text);
	(void)vsnprintf(sentence, sizeof(sentence), text, args);
	va_end(args);
	html_fill(s, "<span data-fact=\"%s\">%s</span>", fact, sentence);
}

void html_link(const struct site *s, const char *href, const char *text, ...)
{
	char marked[SENTENCE_BYTES], sentence[SENTENCE_BYTES];
	va_list args;

	/* Mark the link before names are inserted, because the names may contain brackets. */
	(void)snprintf(marked, sizeof(marked), "%s", text);
	for (char *p = marked; *p != '\0'; p++)
		*p = *p == '[' ? LINK_BEGINS : *p == ']' ? LINK_ENDS : *p;
	va_start(args, text);
	(void)vsnprintf(sentence, sizeof(sentence), marked, args);
	va_end(args);
	for (const char *p = sentence; *p != '\0'; p++)
		put(s, *p, href);
}

/* The language of the page's own sentences: English if the ballot's language has no catalogue. */
static const char *page_language(const struct site *s)
{
	return words_has(s->tag) ? s->tag : "en";
}

void html_in(const struct site *s, const struct manifest_text *text)
{
	bool is_marked = strcmp(page_language(s), s->m->languages[s->language]) != 0;

	if (is_marked)
		html_fill(s, "<span lang=\"%s\">", s->m->languages[s->language]);
	html_text(s, bidi_isolate(text->in[s->language]).text);
	html(s, is_marked ? "</span>" : "");
}

struct result_locale site_locale(const struct site *s)
{
	return (struct result_locale){ s->language, s->tag };
}

static void prose_add(void *ctx, const char *fact, const char *text)
{
	struct html_prose *p = ctx;

	html(p->s, p->is_open ? " " : "<p>");
	p->is_open = true;
	if (fact != NULL)
		html_fill(p->s, "<span data-fact=\"%s\">%s</span>", fact, text);
	else
		html_text(p->s, text);
}

static void prose_end(void *ctx)
{
	struct html_prose *p = ctx;

	html(p->s, p->is_open ? "</p>\n" : "");
	p->is_open = false;
}

struct result_sentences html_prose_begin(struct html_prose *state, const struct site *s)
{
	*state = (struct html_prose){ .s = s };
	return (struct result_sentences){ prose_add, prose_end, state };
}

void html_paragraph(const struct site *s, const char *fact, const char *text)
{
	struct html_prose p = { .s = s };

	if (text[0] != '\0')
		prose_add(&p, fact, text);
	prose_end(&p);
}

const char *html_number(char out[static HTML_NUMBER], const struct site *s, uint64_t n,
                        unsigned int decimals)
{
	return digits_text(out, s->tag, n, decimals);
}

/* --- common elements ------------------------------------------------------------------------- */

void html_section(const struct site *s, const char *id)
{
	html_format(s, "<section class=\"part wrap\" id=\"%s\" aria-labelledby=\"h-%s\">\n<header>"
	            "<h2 id=\"h-%s\">", id, id, id);
}

void html_small(const struct site *s, const char *class, const char *text)
{
	if (text[0] != '\0')
		html_fill(s, " <small class=\"%s\">%s</small>", class, text);
}

void html_details(const struct site *s, const char *label)
{
	html_fill(s, "<details class=\"fold\"><summary>%s</summary>\n", label);
}

static bool has_folds(const struct site *s)
{
	return s->has_summary && s->a->verdict == AUDIT_GOOD;
}

void html_fold(const struct site *s, const char *label)
{
	if (has_folds(s))
		html_details(s, label);
}

void html_fold_end(const struct site *s)
{
	html(s, has_folds(s) ? "</details>\n" : "");
}

void html_columns(const struct site *s, const char *const *names)
{
	html(s, "<thead><tr>");
	for (size_t i = 0; names[i] != NULL; i++) {
		html(s, i == 0 ? "<th scope=\"col\">" : "<th scope=\"col\" class=\"num\">");
		html_fill(s, "%s</th>", words_in(s->tag, names[i]));
	}
	html(s, "</tr></thead>\n<tbody>\n");
}

void html_hidden_columns(const struct site *s, const char *first, const char *second,
                         bool has_shares)
{
	html_fill(s, "<thead class=\"vh\"><tr><th scope=\"col\">%s</th><th scope=\"col\">%s</th>",
	          first, second);
	html_format(s, "%s</tr></thead>\n<tbody>\n", has_shares ? "<th scope=\"col\">%</th>" : "");
}

enum status html_render(char **out, size_t *len, struct site *s, void (*draw)(const struct site *s))
{
	bool failed;

	*out = NULL;
	s->tag = s->m == NULL ? "en" : s->m->languages[s->language];
	if ((s->out = open_memstream(out, len)) == NULL)
		return ST_NO_MEMORY;
	draw(s);
	failed = ferror(s->out) != 0;
	if (fclose(s->out) == 0 && !failed)
		return ST_OK;
	free(*out);
	*out = NULL;
	return ST_NO_MEMORY;
}

static void put_words(const struct site *s, const char *typed)
{
	for (size_t len; *typed != '\0'; typed += len + strspn(typed + len, " ")) {
		len = strcspn(typed, " ");
		html_format(s, "<span>%.*s</span> ", (int)len, typed);
	}
}

void html_command(const struct site *s, const char *typed)
{
	html_command_of(s, "voter-observer", typed, "--fingerprint");
}

void html_command_of(const struct site *s, const char *program, const char *typed,
                     const char *option)
{
	html(s, "<p class=\"cmd\">");
	put_words(s, program);
	put_words(s, typed);
	put_words(s, option);
	html_fill(s, "\"%s\"</p>", words_in(s->tag, "as announced"));
}
