/*
 * message.c: validates email addresses, and composes a mail's headers and texts.
 */
#include "tally-server/officer/mail/message.h"

#include "common/base/alloc.h"
#include "common/base/punycode.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "common/text/unicode.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/officer/mail/mail_html.h"
#include "tally-server/officer/mail/voter_text.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

enum {
	LINE_BYTES = 8 * LIMIT_TEXT_BYTES,
	CELL_BYTES = LIMIT_TEXT_BYTES + 64,
	SUBJECT_COLUMNS = 42       /* an encoded word ends at the next character after this column */
};

/* --- addresses ------------------------------------------------------------------------------- */

static bool is_address(const char *text)
{
	const char *at = strchr(text, '@');

	/* To some mail servers a leading | or / names a program or a file. */
	return at != NULL && at != text && at[1] != '\0' && strchr(at + 1, '@') == NULL &&
	       strpbrk(text, " <>()[],;:\"\\") == NULL && strchr("|/.", text[0]) == NULL &&
	       at[1] != '.' && text[strlen(text) - 1] != '.' && strstr(text, "..") == NULL;
}

/* Direction marks, zero-width characters and soft hyphens, which come along with copied text. */
static bool is_invisible(uint32_t code)
{
	return code == 0xad || (code >= 0x200b && code <= 0x200f) ||
	       (code >= 0x202a && code <= 0x202e) || code == 0x2060 ||
	       (code >= 0x2066 && code <= 0x2069) || code == 0xfeff;
}

/* Copies a spreadsheet cell without its invisible characters.  No-break spaces become spaces, and
 * typographic quotes become plain ones.  Returns false if the text is too long or invalid. */
static bool copy_visible(char out[static CELL_BYTES], const char *cell)
{
	size_t len = strlen(cell), used = 0;
	uint32_t code;

	if (len >= CELL_BYTES)
		return false;
	for (size_t step; len > 0; cell += step, len -= step) {
		if ((step = unicode_next(&code, cell, len)) == 0)
			return false;
		if (!is_invisible(code))
			used += unicode_put(out + used, code == 0xa0 ? ' ' :
			                    code == 0x2018 || code == 0x2019 ? '\'' :
			                    code >= 0x201c && code <= 0x201e ? '"' : code);
	}
	out[used] = '\0';
	return text_flaw(out, used, NULL) == TEXT_FINE;
}

/* Removes what mail programs and spreadsheets put around an address. */
static char *trim(char *text)
{
	size_t len = strlen(text);

	while (len > 0 && strchr(" ,;'\"", text[len - 1]) != NULL)
		text[--len] = '\0';
	return text + strspn(text, " '\"");
}

bool mail_any_address(char out[static MAIL_ADDRESS_BYTES], const char *cell)
{
	char visible[CELL_BYTES], ascii[MAIL_ADDRESS_BYTES], *text, *open;

	out[0] = '\0';
	if (!copy_visible(visible, cell))
		return false;
	open = strchr(text = trim(visible), '<');
	if (open != NULL && text[strlen(text) - 1] == '>' &&
	    memchr(text, '@', (size_t)(open - text)) == NULL) {
		text[strlen(text) - 1] = '\0';
		text = trim(open + 1);
	} else if (strncasecmp(text, "mailto:", 7) == 0) {
		text = trim(text + 7);
	}
	if (strlen(text) >= MAIL_ADDRESS_BYTES)
		return false;
	memcpy(out, text, strlen(text) + 1);
	return text_flaw(out, strlen(out), NULL) == TEXT_FINE && is_address(out) &&
	       punycode_address(ascii, sizeof(ascii), out);
}

bool mail_address(char out[static MAIL_ADDRESS_BYTES], const char *cell)
{
	return mail_any_address(out, cell) && strchr(strchr(out, '@'), '.') != NULL &&
	       strchr(strchr(out, '@'), '\'') == NULL;
}

/* Writes the cell's address with its domain in Punycode, or "" if the cell has no valid address. */
static void wire_address(char out[static MAIL_ADDRESS_BYTES], const char *cell)
{
	char address[MAIL_ADDRESS_BYTES];

	out[0] = '\0';
	if (mail_any_address(address, cell))
		(void)punycode_address(out, MAIL_ADDRESS_BYTES, address);   /* validated above */
}

/* --- headers --------------------------------------------------------------------------------- */

static void put(struct writer *w, const char *text)
{
	writer_bytes(w, text, strlen(text));
}

/* Writes header text as encoded words (RFC 2047), never splitting a UTF-8 character. GMime 3.2
 * exceeds their maximum length in Chinese, and would let a title's own "=?" begin one. */
static void put_encoded_words(struct writer *w, const char *text, size_t len)
{
	size_t column = 0;

	put(w, "=?UTF-8?Q?");
	for (const char *p = text; p < text + len; p++) {
		const unsigned char c = (unsigned char)*p;
		char piece[4] = { c == ' ' ? '_' : *p };

		/* Some mail clients add a space between encoded words, so split at a real space. */
		if ((column >= SUBJECT_COLUMNS && (c & 0xc0) != 0x80) ||
		    (column >= SUBJECT_COLUMNS - 12 && p[-1] == ' ')) {
			put(w, "?=\n =?UTF-8?Q?");
			column = 0;
		}
		if (c != ' ' && (c > '~' || isalnum(c) == 0))
			(void)snprintf(piece, sizeof(piece), "=%02X", c);
		put(w, piece);
		column += strlen(piece);
	}
	put(w, "?=\n");
}

static bool is_set(const char *text)
{
	return text != NULL && text[0] != '\0';
}

/* Writes the From header.  cell is like "Chess Club <vote@example.org>", or a bare address. */
static void put_from(struct writer *w, const char *cell, const char *name, const char *address)
{
	size_t len = strchr(cell, '<') == NULL ? 0 : strcspn(cell, "<");

	while (len > 0 && cell[len - 1] == ' ')
		len--;
	if (len >= 2 && cell[0] == '"' && cell[len - 1] == '"') {
		cell++;
		len -= 2;
	}
	if (is_set(name)) {
		cell = name;
		len = strlen(name);
	}
	put(w, "From: ");
	if (len > 0) {
		put_encoded_words(w, cell, len);
		put(w, " <");
	}
	put(w, address);
	put(w, len > 0 ? ">\n" : "\n");
}

/* --- the message ----------------------------------------------------------------------------- */

static void make_subject(char out[static LINE_BYTES], const struct mail_message *message)
{
	const struct manifest *m = message->m;
	const char *tag = m->languages[0];

	(void)snprintf(out, LINE_BYTES,
	               message->is_test ? words_in(tag, "Your test ballot: %s") :
	               message->kind == MAIL_CARD ? words_in(tag, "Your voting code: %s") :
	               message->kind == MAIL_SAMPLE ? words_in(tag, "Sample of the voters' mail: %s") :
	               words_in(tag, "Reminder to vote: %s"), m->title.in[0]);
}

static void put_headers(struct writer *w, const struct mail_message *message)
{
	const time_t now = (time_t)message->unix_s;
	char text[LINE_BYTES], date[64] = "", id[33];
	char from[MAIL_ADDRESS_BYTES], to[MAIL_ADDRESS_BYTES];
	uint8_t random[16];
	struct tm utc;

	if (gmtime_r(&now, &utc) != NULL)   /* the process stays in the C locale */
		(void)strftime(date, sizeof(date), "%a, %d %b %Y %H:%M:%S +0000", &utc);
	rng_bytes(random, sizeof(random));
	hex_encode(id, random, sizeof(random));
	wire_address(from, message->from);
	wire_address(to, message->to);
	put_from(w, message->from, message->sender_name, from);
	(void)snprintf(text, sizeof(text), "To: %s\nDate: %s\nMessage-ID: <%s%s>\nSubject: ", to, date,
	               message->id != NULL ? message->id : id, from + strcspn(from, "@"));
	put(w, text);
	if (message->kind == MAIL_NOTICE || message->reminder != NULL)
		(void)snprintf(text, sizeof(text), "%.*s", (int)text_fit(message->subject,
		               strlen(message->subject), sizeof(text) - 1), message->subject);
	else
		make_subject(text, message);
	put_encoded_words(w, text, strlen(text));
	wire_address(to, message->reply_to != NULL ? message->reply_to : "");
	(void)snprintf(text, sizeof(text), "Reply-To: %s\n", to);
	if (to[0] != '\0')
		put(w, text);
	if (message->id != NULL) {   /* some providers replace the Message-ID */
		put(w, "X-Kalpis-Id: ");
		put(w, message->id);
		put(w, "\n");
	}
	put(w, "Auto-Submitted: auto-generated\nMIME-Version: 1.0\n");
}

static void put_notice(struct writer *w, const struct mail_message *message)
{
	const size_t len = strlen(message->text);

	put(w, message->text);
	if (len > 0 && message->text[len - 1] != '\n')
		put(w, "\n");
	if (is_set(message->organisation)) {
		put(w, "\n");
		put(w, message->organisation);
		put(w, "\n");
	}
}

static void put_text(struct writer *w, const struct mail_message *message)
{
	if (message->kind == MAIL_NOTICE)
		put_notice(w, message);
	for (uint16_t i = 0; message->kind != MAIL_NOTICE && i < message->m->languages_len; i++) {
		if (i > 0)
			put(w, "\n----------------------------------------\n\n");
		voter_text_write(w, message, i, false);
	}
}

static const char *language_tag(const struct mail_message *message, uint16_t language)
{
	return message->kind == MAIL_NOTICE ? message->language : message->m->languages[language];
}

static void put_html(struct writer *w, const struct mail_message *message, uint16_t language)
{
	const bool is_notice = message->kind == MAIL_NOTICE;
	const char *tag = language_tag(message, language);
	char text[MAIL_MESSAGE_BYTES] = "";
	struct writer part;

	writer_init(&part, text, sizeof(text) - 1);
	if (!is_notice)
		voter_text_write(&part, message, language, true);
	mail_html_write(w, message, is_notice ? message->text : text, tag,
	                is_notice ? message->button : words_in(tag, "Vote now"));
	w->failed |= part.failed;
	mem_wipe(text, part.pos);
}

void mail_message_write(struct writer *w, const struct mail_message *message)
{
	char text[MAIL_MESSAGE_BYTES] = "", html[MAIL_MESSAGE_BYTES] = "", id[MAIL_LOGO_ID];
	struct mime_body body = { .text = text, .csv = message->csv };
	struct writer plain, page;

	writer_init(&plain, text, sizeof(text) - 1);
	writer_init(&page, html, sizeof(html) - 1);
	put_text(&plain, message);
	if (message->origin != NULL) {
		const uint16_t languages = message->kind == MAIL_NOTICE ? 1 : message->m->languages_len;

		mail_html_head(&page, language_tag(message, 0));
		for (uint16_t i = 0; i < languages; i++)
			put_html(&page, message, i);
		put(&page, "</body></html>\n");
		body.html = html;
		if (mail_html_logo_id(id, message->brand) != NULL)
			body.logo = (struct mime_file){ id, message->brand->logo, message->brand->logo_len };
	}
	put_headers(w, message);
	mime_write(w, &body);
	w->failed |= plain.failed || page.failed;
	mem_wipe(text, plain.pos);
	mem_wipe(html, page.pos);
}

void mail_message_preview(struct writer *w, const struct mail_message *message)
{
	char subject[LINE_BYTES];

	if (message->origin != NULL) {
		struct mail_message shown = *message;

		/* A preview has room for only one copy of the logo. */
		for (uint16_t i = 0; i < message->m->languages_len; i++, shown.brand = NULL)
			put_html(w, &shown, i);
		return;
	}
	make_subject(subject, message);
	put(w, subject);
	put(w, "\n\n");
	put_text(w, message);
}

enum status mail_envelope_new(struct mail_envelope **out, const struct mail_message *message,
                              struct fault *fault)
{
	struct mail_envelope *e = *out = alloc_zero(1, sizeof(*e));
	struct mail_message plain = *message;
	struct writer w;

	if (e == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	wire_address(e->from, message->from);
	wire_address(e->to, message->to);
	if (e->from[0] == '\0' || e->to[0] == '\0')
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address",
		                 e->from[0] == '\0' ? message->from : message->to);
	writer_init(&w, e->bytes, sizeof(e->bytes));
	mail_message_write(&w, message);
	if (writer_end(&w, &e->len) == ST_OK)
		return ST_OK;
	plain.origin = NULL;   /* it may fit without the HTML part */
	writer_init(&w, e->bytes, sizeof(e->bytes));
	mail_message_write(&w, &plain);
	if (writer_end(&w, &e->len) != ST_OK)
		return fault_set(fault, ST_LIMIT, "the message is too long");
	return ST_OK;
}

void mail_envelope_free(struct mail_envelope *e)
{
	if (e != NULL)
		mem_wipe(e, sizeof(*e));
	free(e);
}
