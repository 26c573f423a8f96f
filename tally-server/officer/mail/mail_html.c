/*
 * mail_html.c: lays out a mail's text as HTML. Styles are inline, because many mail programs drop
 * style sheets.
 */
#include "tally-server/officer/mail/mail_html.h"

#include "common/design/design.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/base64.h"
#include "crypto/hash.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define LINE(style)  "<div dir=\"auto\" style=\"white-space:pre-wrap;" style "\">"
#define SOFT(style)  "<div dir=\"auto\" class=\"soft\" style=\"color:[soft];" style "\">"
#define DIVIDER      "margin:[s4] 0 [s1];padding-top:[s4];border-top:1px solid [hair];"
#define SMALL        "font-size:[text-s];margin-top:[s2]"
#define BOX          "border-radius:[radius];font-weight:bold;"
#define TITLE        "<h1 dir=\"auto\" style=\"margin:0 0 [s2];font-size:[text-xl];" \
                     "line-height:1.15\">"

enum { REM_PX = 16, CODE_MIN = 14, VOTING_CODE_MIN = 29, LOGO_HEIGHT = 48, LOGO_WIDTH = 200 };

struct layout {
	struct writer *w;
	const struct mail_message *message;
	uint32_t accent;
	bool is_dark;
	const char *warning;  /* the line that marks a rehearsal */
	const char *button;   /* the label that the next link gets, or NULL */
	const char *target;   /* the button's line in the text, once it has been written */
	const char *outcome;  /* the line below a heading that precedes a notice's button */
};

static void put_token(const struct layout *l, const char *name)
{
	char own[16] = "";
	size_t len;
	const char *value = design_value(&len, name, l->is_dark);

	if (strcmp(name, "accent") == 0)
		(void)snprintf(own, sizeof(own), "#%06x", l->accent);
	else if (strncmp(name, "text-", 5) == 0)   /* some mail programs lack the unit rem */
		(void)snprintf(own, sizeof(own), "%dpx", (int)(REM_PX * strtod(value, NULL)));
	writer_bytes(l->w, own[0] != '\0' ? own : value, own[0] != '\0' ? strlen(own) : len);
}

/* Writes markup, in which [NAME] stands for a design token. */
static void put(const struct layout *l, const char *markup)
{
	char name[16];

	for (const char *open; (open = strchr(markup, '[')) != NULL; markup = open + strlen(name) + 2) {
		writer_bytes(l->w, markup, (size_t)(open - markup));
		(void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(open + 1, "]"), open + 1);
		put_token(l, name);
	}
	writer_bytes(l->w, markup, strlen(markup));
}

static void put_between(const struct layout *l, const char *before, const char *text, size_t len,
                        const char *after)
{
	put(l, before);
	for (const char *p = text; p < text + len; p++)
		if (strchr("<>&\"", *p) == NULL)
			writer_u8(l->w, (uint8_t)*p);
		else
			put(l, *p == '<' ? "&lt;" : *p == '>' ? "&gt;" : *p == '&' ? "&amp;" : "&quot;");
	put(l, after);
}

static void put_if_set(const struct layout *l, const char *before, const char *text,
                       const char *after)
{
	if (text != NULL && text[0] != '\0')
		put_between(l, before, text, strlen(text), after);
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

static bool is_code(const char *word, size_t len)
{
	return len >= CODE_MIN && word[4] == '-' &&
	       strspn(word, "0123456789ABCDEFGHJKMNPQRSTVWXYZ-") == len;
}

/* The last word of a line may be a link or a code. */
static void put_sentence(const struct layout *l, const char *before, const char *text, size_t len)
{
	const char *word = text + len;

	while (word > text && word[-1] != ' ')
		word--;
	len -= (size_t)(word - text);
	put_between(l, before, text, (size_t)(word - text), "");
	if (is_link(l->message, word, len)) {
		put_between(l, "<a href=\"", word, len, "\" dir=\"ltr\" style=\"color:inherit\">");
		put_between(l, "", word, len, "</a></div>\n");
	} else if (is_code(word, len) && len >= VOTING_CODE_MIN) {
		put_between(l, "<span dir=\"ltr\" class=\"code\" style=\"display:block;" BOX
		            "margin:[s1] 0;padding:[s3] [s2];background:[wash];color:[ink];"
		            "font-family:[mono];font-size:[text-m];text-align:center\">", word, len,
		            "</span></div>\n");
	} else if (is_code(word, len)) {
		put_between(l, "<span dir=\"ltr\" style=\"display:inline-block;font-family:[mono]\">", word,
		            len, "</span></div>\n");
	} else {
		put_between(l, "", word, len, "</div>\n");
	}
}

/* A border instead of padding gives the button its size in Outlook too. */
static void put_button(struct layout *l, const char *url, size_t len)
{
	put_between(l, "<div><a href=\"", url, len, "\" ");
	put_if_set(l, "style=\"display:block;margin:[s1] 0;border:14px solid [accent];"
	           "border-radius:[radius];background:[accent];color:[on];font-weight:bold;"
	           "text-align:center;text-decoration:none\">", l->button, "</a></div>\n");
	l->button = NULL;
	l->target = url;
}

static const char *next_line(const char *text)
{
	text += strcspn(text, "\n");
	return text + (*text == '\n');
}

static bool is_underlined(const char *text, const char *rule)
{
	return strncmp(next_line(text), rule, strlen(rule)) == 0;
}

/* Returns the rest of the text. */
static const char *put_line(struct layout *l, const char *text)
{
	const size_t len = strcspn(text, "\n");
	const char *next = next_line(text);

	if (is_underlined(text, MAIL_TITLE "\n")) {
		put_between(l, TITLE, text, len, "</h1>\n");
		return next_line(next);
	}
	if (is_underlined(text, MAIL_HEADING "\n")) {
		l->outcome = l->message->kind == MAIL_NOTICE && l->button != NULL ? next_line(next) : NULL;
		put(l, "<h2 dir=\"auto\" style=\"" DIVIDER);
		put_between(l, l->outcome != NULL ? "font-size:[text-s];font-weight:normal\">" :
		            "font-size:[text-m]\">", text, len, "</h2>\n");
		return next_line(next);
	}
	if (strncmp(text, "> ", 2) == 0)
		put_between(l, LINE("border-left:3px solid [accent];padding:0 [s4]"), text + 2, len - 2,
		            "<br></div>\n");
	else if (l->button != NULL && is_link(l->message, text, len))
		put_button(l, text, len);
	else if (len == strlen(l->warning) && strncmp(text, l->warning, len) == 0)
		put_sentence(l, LINE(BOX "margin-bottom:[s3];padding:[s2] [s3];background:[warn];"
		                     "color:[warn-ink];font-size:[text-s]"), text, len);
	else if (text == l->outcome)
		put_sentence(l, LINE("font-size:[text-l];font-weight:bold;line-height:1.25"), text, len);
	else if (len > 0)
		put_sentence(l, l->target == NULL ? LINE("") : l->message->kind == MAIL_NOTICE ?
		             LINE("font-size:[text-s]") : SOFT(SMALL), text, len);
	else if (!is_underlined(next, MAIL_TITLE "\n"))
		put(l, "<div style=\"margin-top:[s4]\"></div>\n");
	return next;
}

void mail_html_head(struct writer *w, const char *language)
{
	const struct layout l = { .w = w, .is_dark = true };

	put_between(&l, "<!doctype html>\n<html lang=\"", language, strlen(language), "\">");
	put(&l, "<head><meta charset=\"utf-8\">\n"
	    "<meta name=\"viewport\" content=\"width=device-width\">\n"
	    "<meta name=\"color-scheme\" content=\"light dark\">\n"
	    "<style>@media (prefers-color-scheme:dark){"
	    "body,.sheet{background:[paper]!important;color:[ink]!important}"
	    ".code{background:[wash]!important;color:[ink]!important}"
	    ".soft{color:[soft]!important}h2,.masthead{border-color:[hair]!important}}</style>\n"
	    "</head><body style=\"margin:0\">\n");
}

const char *mail_html_logo_id(char out[static MAIL_LOGO_ID], const struct brand *brand)
{
	uint8_t digest[HASH256_BYTES];
	uint32_t width, height;
	char hex[17];

	if (!brand_logo_size(brand, &width, &height))
		return NULL;
	hash256(digest, brand->logo, brand->logo_len);
	hex_encode(hex, digest, sizeof(hex) / 2);
	(void)snprintf(out, MAIL_LOGO_ID, "%s@logo.invalid", hex);
	return out;
}

/* Begins the <img> element, up to the value of `alt`, or returns false without a logo. A preview
 * has no parts, so it gets a data URL. Outlook ignores sizes in styles, so they are attributes. */
static bool put_logo(struct writer *w, const struct brand *brand, bool is_preview)
{
	char start[256], id[MAIL_LOGO_ID], *data;
	uint32_t width, height, shown;

	if (!brand_logo_size(brand, &width, &height))
		return false;
	shown = MAX(1, MIN(LOGO_HEIGHT, LOGO_WIDTH * height / width));
	(void)snprintf(start, sizeof(start), "<img width=\"%u\" height=\"%u\" "
	               "style=\"vertical-align:middle;margin-right:12px;border-radius:4px\" src=\"%s%s",
	               shown * width / height, shown, is_preview ? "data:image/png;base64," : "cid:",
	               is_preview ? "" : mail_html_logo_id(id, brand));
	writer_bytes(w, start, strlen(start));
	if (is_preview && (data = (char *)writer_room(w, BASE64_CHARS(brand->logo_len))) != NULL) {
		base64_encode(data, brand->logo, brand->logo_len);
		w->pos--;   /* without the NUL */
	}
	writer_bytes(w, "\" alt=\"", strlen("\" alt=\""));
	return true;
}

void mail_html_write(struct writer *w, const struct mail_message *message, const char *text,
                     const char *language, const char *button)
{
	struct layout l = { .w = w, .message = message, .button = button,
	                    .warning = words_in(language, "REHEARSAL: this is not an election."),
	                    .accent = brand_accent(message->brand, design_colour("accent")) };
	const char *name = message->organisation != NULL && message->organisation[0] != '\0' ?
	                   message->organisation : "Kalpis";
	const size_t in_logo = brand_shows_name(message->brand) ? strlen(name) : 0;

	put_between(&l, "<div lang=\"", language, strlen(language), "\" class=\"sheet\" "
	            "style=\"max-width:520px;margin:0 auto;padding:0 20px [s6];"
	            "border-top:[stripe] solid [accent];background:[paper];color:[ink];"
	            "font:[text-m]/[leading] [sans];overflow-wrap:break-word\">\n"
	            "<div dir=\"auto\" class=\"masthead\" style=\"margin-bottom:[s5];padding:[s4] 0;"
	            "border-bottom:1px solid [hair];font-size:[text-s];font-weight:bold\">");
	put(&l, "<div style=\"display:table-cell;vertical-align:middle\">");
	if (put_logo(w, message->brand, message->to == NULL))
		put_between(&l, "", name, in_logo, "\">");
	put_between(&l, "</div><div style=\"display:table-cell;vertical-align:middle\">", name,
	            strlen(name) - in_logo, "</div></div>\n");
	if (message->kind == MAIL_NOTICE) {
		put_if_set(&l, SOFT(""), message->caption, "</div>\n");
		put_if_set(&l, TITLE, message->heading != NULL ? message->heading : message->subject,
		           "</h1>\n");
	}
	while (*text != '\0')
		text = put_line(&l, text);
	/* An invitation names the website and the code instead. */
	if (message->kind == MAIL_NOTICE && l.target != NULL) {
		put_if_set(&l, SOFT("font-size:[text-xs];margin-top:[s5]"),
		           words_in(language, "The button opens this address:"), "<br>");
		put_between(&l, "", l.target, strcspn(l.target, "\n"), "</div>\n");
	}
	put(&l, "</div>\n");
}
