/*
 * excerpt.c: takes a mail apart with GMime.
 */
#include "tally-server/hosted/bounces/excerpt.h"

#include <gmime/gmime.h>
#include <string.h>

enum { PARTS_MAX = 64, LABEL_DISTANCE = 40 };

void excerpt_start(void)
{
	static const char SAMPLE[] = "Date: 1 Jan 2027 00:00 +0100\nSubject: =?latin1?q?=E4?=\n\n";
	static struct excerpt unused;

	g_mime_init();
	excerpt_read(&unused, SAMPLE, strlen(SAMPLE));   /* GLib initialises much on first use */
}

static void normalise(char *out, size_t size, const char *text, size_t len)
{
	size_t used = 0;

	for (size_t i = 0; i < len && used + 1 < size; i++)
		if ((unsigned char)text[i] > ' ')
			out[used++] = g_ascii_tolower(text[i]);
		else if (used > 0 && out[used - 1] != ' ')
			out[used++] = ' ';
	out[used] = '\0';
}

static const char *header(GMimeMessage *message, const char *name)
{
	const char *value = g_mime_object_get_header(GMIME_OBJECT(message), name);

	return value == NULL ? "" : value;
}

/* --- our id ----------------------------------------------------------------------------------- */

/* A returned message may merely refer to ours, so only its own id counts. */
static bool follows_label(const char *text, const char *at)
{
	const size_t len = MIN((size_t)(at - text), (size_t)LABEL_DISTANCE);
	char before[LABEL_DISTANCE + 1];

	normalise(before, sizeof(before), at - len, len);
	return (strstr(before, "message-id") != NULL || strstr(before, "kalpis-id") != NULL) &&
	       strstr(before, "in-reply-to") == NULL && strstr(before, "references") == NULL;
}

static void find_id(struct excerpt *e, const char *text, bool needs_label)
{
	for (const char *at = text; e->id[0] == '\0' && (at = strstr(at, BOUNCE_ID_PREFIX)) != NULL;
	     at++)
		if (strspn(at + strlen(BOUNCE_ID_PREFIX), "0123456789abcdef") == BOUNCE_ID_DIGITS &&
		    (!needs_label || follows_label(text, at)))
			memcpy(e->id, at, sizeof(e->id) - 1);
}

/* --- the failure ------------------------------------------------------------------------------ */

/* Returns the length of a header's value, with its continuation lines. */
static size_t field_len(const char *value)
{
	size_t len = strcspn(value, "\n");

	while (value[len] == '\n' && (value[len + 1] == ' ' || value[len + 1] == '\t'))
		len += 1 + strcspn(value + len + 1, "\n");
	return len;
}

static void take_reply(struct excerpt *e, const char *text, size_t len)
{
	(void)snprintf(e->reply, sizeof(e->reply), "%.*s", (int)MIN(len, sizeof(e->reply)), text);
}

static void take_fields(struct excerpt *e, const char *text)
{
	static const char LABEL[] = "Diagnostic-Code:";
	const char *value = strcasestr(text, LABEL);

	normalise(e->fields, sizeof(e->fields), text, strlen(text));
	if (value == NULL)
		return;
	value += strlen(LABEL);
	if (value[strcspn(value, ";\n")] == ';')
		value = strchr(value, ';') + 1;   /* after the type, such as "smtp" */
	take_reply(e, value, field_len(value));
}

/* In a notice, the reply begins with a code like 550. */
static void find_reply(struct excerpt *e, const char *text, size_t len)
{
	for (size_t i = 1; e->reply[0] == '\0' && i + 4 < len; i++)
		if (strchr(" \t\n'", text[i - 1]) != NULL && (text[i] == '4' || text[i] == '5') &&
		    strspn(text + i, "0123456789") == 3 && (text[i + 3] == ' ' || text[i + 3] == '-'))
			take_reply(e, text + i, MIN(field_len(text + i), len - i));
}

/* Reads the headers of the returned message, which are the first paragraph of `text`. */
static void take_returned_headers(struct excerpt *e, const char *text)
{
	for (text += strspn(text, "\r\n"); *text != '\0' && *text != '\r' && *text != '\n';) {
		const size_t len = field_len(text);

		if (g_ascii_strncasecmp(text, "To:", 3) == 0 && e->written_to[0] == '\0')
			normalise(e->written_to, sizeof(e->written_to), text + 3, len - 3);
		if (g_ascii_strncasecmp(text, "Resent-From:", 12) == 0 ||
		    g_ascii_strncasecmp(text, "X-Forwarded-To:", 15) == 0)
			e->is_resent = true;
		text += len + (text[len] == '\n');
	}
}

/* --- the body --------------------------------------------------------------------------------- */

/* Many mail servers append the returned message to their explanation. */
static void take_notice(struct excerpt *e, const char *text)
{
	static const char *const HEADERS[] = { "\nReceived:", "\nReturn-Path:", "\nDKIM-Signature:",
	                                       "\nMessage-ID:", "\nX-Kalpis-Id:" };
	size_t len = strlen(text);

	find_id(e, text, true);
	if (e->notice[0] != '\0')
		return;
	for (size_t i = 0; i < G_N_ELEMENTS(HEADERS); i++) {
		const char *found = strcasestr(text, HEADERS[i]);

		if (found != NULL && found < text + len)
			len = (size_t)(found - text);
	}
	normalise(e->notice, sizeof(e->notice), text, len);
	find_reply(e, text, len);
	take_returned_headers(e, text + len);
}

static void take_leaf(struct excerpt *e, GMimePart *part)
{
	GMimeContentType *type = g_mime_object_get_content_type(GMIME_OBJECT(part));
	GMimeDataWrapper *content = g_mime_part_get_content(part);
	GMimeStream *decoded = g_mime_stream_mem_new();
	GByteArray *bytes = g_mime_stream_mem_get_byte_array(GMIME_STREAM_MEM(decoded));
	const char *text;

	if (content != NULL)
		(void)g_mime_data_wrapper_write_to_stream(content, decoded);   /* a part of it will do */
	for (guint i = 0; i < bytes->len; i++)
		bytes->data[i] = bytes->data[i] == 0 ? ' ' : bytes->data[i];
	text = (const char *)g_byte_array_append(bytes, (const guint8 *)"", 1)->data;
	if (g_mime_content_type_is_type(type, "message", "delivery-status") ||
	    g_mime_content_type_is_type(type, "message", "global-delivery-status"))
		take_fields(e, text);
	if (g_mime_content_type_is_type(type, "text", "rfc822-headers") ||
	    g_mime_content_type_is_type(type, "message", "global-headers"))
		take_returned_headers(e, text);
	if (g_mime_content_type_is_type(type, "message", "feedback-report"))
		e->is_feedback = true;
	if (g_mime_content_type_is_type(type, "text", "plain") ||
	    g_mime_content_type_is_type(type, "text", "html"))
		take_notice(e, text);
	else
		find_id(e, text, true);
	g_object_unref(decoded);
}

static void take_returned(struct excerpt *e, GMimeMessage *returned)
{
	char *headers;

	if (returned == NULL)
		return;
	headers = g_mime_object_get_headers(GMIME_OBJECT(returned), NULL);
	take_returned_headers(e, headers);
	g_free(headers);
	find_id(e, header(returned, "Message-ID"), false);
	find_id(e, header(returned, "X-Kalpis-Id"), false);
}

/* Visits the parts in order, without entering an attached message. */
static void take_body(struct excerpt *e, GMimeObject *body)
{
	GMimeObject *stack[PARTS_MAX] = { body };

	for (int count = 1; count > 0;) {
		GMimeObject *part = stack[--count];

		if (GMIME_IS_MULTIPART(part)) {
			GMimeMultipart *parent = GMIME_MULTIPART(part);
			const int children = g_mime_multipart_get_count(parent);

			if (children == 0 && g_mime_multipart_get_prologue(parent) != NULL)
				take_notice(e, g_mime_multipart_get_prologue(parent));   /* a wrong boundary */
			for (int i = MIN(children, PARTS_MAX - count); i > 0; i--)
				stack[count++] = g_mime_multipart_get_part(parent, i - 1);
		} else if (GMIME_IS_MESSAGE_PART(part)) {
			take_returned(e, g_mime_message_part_get_message(GMIME_MESSAGE_PART(part)));
		} else if (GMIME_IS_PART(part)) {
			take_leaf(e, GMIME_PART(part));
		}
	}
}

static void take_message(struct excerpt *e, GMimeMessage *message)
{
	const char *from = header(message, "From"), *subject = header(message, "Subject");
	const char *sender = header(message, "Return-Path");
	const char *failed = header(message, "X-Failed-Recipients");

	normalise(e->from, sizeof(e->from), from, strlen(from));
	normalise(e->subject, sizeof(e->subject), subject, strcspn(subject, ":"));
	e->has_null_sender = sender[0] != '\0' && strchr(sender, '@') == NULL;
	normalise(e->failed_recipients, sizeof(e->failed_recipients), failed, strlen(failed));
	e->is_auto_replied = strcasestr(header(message, "Auto-Submitted"), "auto-replied") != NULL;
	take_body(e, g_mime_message_get_mime_part(message));
	find_id(e, header(message, "In-Reply-To"), false);
}

void excerpt_read(struct excerpt *out, const char *message, size_t len)
{
	GMimeStream *stream = g_mime_stream_mem_new_with_buffer(message, len);
	GMimeParser *parser = g_mime_parser_new_with_stream(stream);
	GMimeMessage *parsed = g_mime_parser_construct_message(parser, NULL);

	memset(out, 0, sizeof(*out));
	if (parsed != NULL) {
		take_message(out, parsed);
		g_object_unref(parsed);
	}
	g_object_unref(parser);
	g_object_unref(stream);
}
