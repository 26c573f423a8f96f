/*
 * mail_html.c: lays out a mail's text as HTML. Styles are inline, because many mail programs drop
 * style sheets.
 */
#include "tally-server/officer/mail/mail_html.h"

#include <string.h>

static void put(struct writer *w, const char *markup)
{
	writer_bytes(w, markup, strlen(markup));
}

static void put_between(struct writer *w, const char *before, const char *text, size_t len,
                        const char *after)
{
	put(w, before);
	for (const char *p = text; p < text + len; p++)
		put(w, *p == '<' ? "&lt;" : *p == '>' ? "&gt;" : *p == '&' ? "&amp;" :
		       *p == '"' ? "&quot;" : (const char[]){ *p, '\0' });
	put(w, after);
}

static bool is_under(const char *line, const char *origin)
{
	const size_t len = strlen(origin);

	return len > 0 && strncmp(line, origin, len) == 0 && line[len] == '/';
}

static bool is_link(const struct mail_message *message, const char *line, size_t len)
{
	bool is_own = is_under(line, message->origin);

	for (uint16_t i = 0; message->m != NULL && i < message->m->remote.gateways_len; i++)
		is_own = is_own || is_under(line, message->m->remote.gateways[i]);
	return is_own && memchr(line, ' ', len) == NULL;
}

/* The address is always shown, so that the reader sees where a button leads. */
static void put_link(struct writer *w, const char *url, size_t len, const char *button)
{
	put_between(w, "<div><a href=\"", url, len, "\" ");
	if (button == NULL) {
		put_between(w, "dir=\"ltr\">", url, len, "</a></div>\n");
		return;
	}
	put_between(w, "style=\"display:inline-block;margin:10px 0;border:solid #1d4f91;"
	            "border-width:14px 28px;border-radius:6px;background:#1d4f91;color:#fff;"
	            "font-weight:bold;text-decoration:none\">", button, strlen(button), "</a></div>\n");
	put_between(w, "<div dir=\"ltr\" style=\"font-size:13px\">", url, len, "</div>\n");
}

void mail_html_write(struct writer *w, const struct mail_message *message, const char *text,
                     const char *language, const char *button)
{
	const char *name = message->organisation;

	put_between(w, "<div lang=\"", language, strlen(language), "\" style=\"max-width:560px;"
	            "margin:0 auto;padding:12px;font:17px/1.45 Arial,sans-serif;"
	            "overflow-wrap:break-word\">\n");
	if (name != NULL && name[0] != '\0')
		put_between(w, "<h1 dir=\"auto\" style=\"font-size:22px\">", name, strlen(name), "</h1>\n");
	for (size_t len; *text != '\0'; text += len + (text[len] == '\n')) {
		len = strcspn(text, "\n");
		if (strncmp(text, "> ", 2) == 0) {
			put_between(w, "<div dir=\"auto\" style=\"border-left:3px solid #1d4f91;"
			            "padding:0 12px\">", text + 2, len - 2, "<br></div>\n");
		} else if (is_link(message, text, len)) {
			put_link(w, text, len, button);
			button = NULL;
		} else {
			put_between(w, "<div dir=\"auto\">", text, len, "<br></div>\n");
		}
	}
	put(w, "</div>\n");
}
