/*
 * texts.c: the ballot's long texts on the result page.
 */
#include "voter-client/observer/site/site.h"

#include "common/text/redline.h"
#include "common/words/words.h"

#include <string.h>

enum { UNFOLDED_BYTES = 600 };   /* a longer adopted text is folded */

/* As on the ballot, a link's host is plain ASCII and has no user name, so that it cannot pass for
 * another. `rest` is the address after its scheme. */
static bool has_plain_host(const char *rest, size_t len)
{
	size_t at = strspn(rest, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-");

	if (at > 0 && rest[at] == ':')
		at += 1 + strspn(rest + at + 1, "0123456789");
	return at > 0 && (at >= len || strchr("/?#", rest[at]) != NULL);
}

/* Returns the length of the https address at the start of text, without closing punctuation. */
static size_t address_len(const char *text)
{
	static const char SCHEME[] = "https://";
	const size_t host = strlen(SCHEME);
	size_t len = strncmp(text, SCHEME, host) != 0 ? 0 : strcspn(text, " \n<>\"");

	while (len > 0 && strchr(".,;:!?)]'", text[len - 1]) != NULL)
		len--;
	return len > host && has_plain_host(text + host, len - host) ? len : 0;
}

static void put_piece(const struct site *s, const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		html_text(s, (const char[]){ text[i], '\0' });
}

/* The brackets are hidden only from the eye, so that copied text keeps its meaning. */
static void put_redline(const struct site *s, const char *text, const struct redline *mark)
{
	const char *element = mark->is_deleted ? "del" : "ins";

	html_format(s, "<%s><i class=\"vh\">", element);
	put_piece(s, text, mark->words);
	html(s, "</i>");
	put_piece(s, text + mark->words, mark->end - mark->words);
	html_format(s, "<i class=\"vh\">]</i></%s>", element);
}

static void long_text(const struct site *s, const char *fact, const char *text)
{
	html_fill(s, "<blockquote class=\"text\" data-fact=\"%s\" lang=\"%s\">", fact,
	          s->m->languages[s->language]);
	while (*text != '\0') {
		const size_t len = address_len(text);
		struct redline mark;

		if (redline_at(&mark, text)) {
			put_redline(s, text, &mark);
			text += mark.end + 1;
			continue;
		}
		if (len == 0) {
			put_piece(s, text++, 1);
			continue;
		}
		html(s, "<a rel=\"external\" href=\"");
		put_piece(s, text, len);
		html(s, "\">");
		put_piece(s, text, len);
		html(s, "</a>");
		text += len;
	}
	html(s, "</blockquote>\n");
}

void site_texts(const struct site *s, const struct result_contest *c)
{
	const char *text = c->contest->details.description.in[s->language];
	bool has_begun = false;

	if (text != NULL && result_adopted_text(c, site_locale(s)) == NULL) {
		html_details(s, words_in(s->tag, "The text on the ballot"));
		long_text(s, "text", text);
		html(s, "</details>\n");
	}
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if ((text = c->contest->options[i].details.description.in[s->language]) == NULL)
			continue;
		if (!has_begun)
			html_details(s, words_in(s->tag, "The statements on the ballot"));
		has_begun = true;
		html(s, "<p class=\"kicker\" data-fact=\"statement\">");
		html_in(s, &c->contest->options[i].name);
		html(s, "</p>\n");
		long_text(s, "statement", text);
	}
	html(s, has_begun ? "</details>\n" : "");
}

void site_adopted(const struct site *s, const struct result_contest *c)
{
	const char *text = result_adopted_text(c, site_locale(s));

	if (text == NULL)
		return;
	html_format(s, "<details class=\"fold\"%s><summary>",
	            strlen(text) > UNFOLDED_BYTES ? "" : " open");
	html_fill(s, "%s</summary>\n", words_in(s->tag, "Adopted text"));
	long_text(s, "adopted", text);
	html(s, "</details>\n");
}

void site_introduction(const struct site *s)
{
	if (s->m->details.description.in[s->language] == NULL)
		return;
	html_details(s, words_in(s->tag, "The introduction on the ballot"));
	long_text(s, "introduction", s->m->details.description.in[s->language]);
	html(s, "</details>\n");
}
