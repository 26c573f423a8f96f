/*
 * mail_logo.c: writes a multipart/related body around the HTML part.
 */
#include "tally-server/officer/mail/mail_logo.h"

#include "common/text/hex.h"
#include "crypto/base64.h"
#include "crypto/hash.h"

#include <string.h>
#include <sys/param.h>

#define BOUNDARY "=_related"

enum { LINE_BYTES = 57, SHOWN_HEIGHT = 48, SHOWN_WIDTH = 200, ID_BYTES = 8 };

static void put(struct writer *w, const char *text)
{
	writer_bytes(w, text, strlen(text));
}

static bool has_logo(const struct brand *brand)
{
	uint32_t width, height;

	return brand_logo_size(brand, &width, &height);
}

/* Some mail programs cache parts by their id, so it differs for each logo. */
static void put_id(struct writer *w, const struct brand *brand)
{
	uint8_t digest[HASH256_BYTES];
	char text[2 * ID_BYTES + 1];

	hash256(digest, brand->logo, brand->logo_len);
	hex_encode(text, digest, ID_BYTES);
	put(w, text);
	put(w, "@logo.invalid");
}

static void put_base64(struct writer *w, const struct brand *brand, const char *line_end)
{
	char line[BASE64_CHARS(LINE_BYTES)];

	for (size_t at = 0; at < brand->logo_len; at += LINE_BYTES) {
		base64_encode(line, brand->logo + at, MIN(brand->logo_len - at, LINE_BYTES));
		put(w, line);
		put(w, line_end);
	}
}

void mail_logo_open(struct writer *w, const struct brand *brand)
{
	if (has_logo(brand))
		put(w, "Content-Type: multipart/related; type=\"text/html\"; boundary=\"" BOUNDARY "\"\n\n"
		    "--" BOUNDARY "\n");
}

void mail_logo_close(struct writer *w, const struct brand *brand)
{
	if (!has_logo(brand))
		return;
	put(w, "\n--" BOUNDARY "\nContent-Type: image/png\nContent-Transfer-Encoding: base64\n"
	    "Content-Disposition: inline; filename=\"logo.png\"\nContent-ID: <");
	put_id(w, brand);
	put(w, ">\n\n");
	put_base64(w, brand, "\n");
	put(w, "\n--" BOUNDARY "--\n");
}

/* Outlook ignores sizes in styles, so they are attributes. */
bool mail_logo_image(struct writer *w, const struct brand *brand, bool is_preview)
{
	uint32_t width, height, shown;
	char start[128];

	if (!brand_logo_size(brand, &width, &height))
		return false;
	shown = MAX(1, MIN(SHOWN_HEIGHT, SHOWN_WIDTH * height / width));
	(void)snprintf(start, sizeof(start), "<img width=\"%u\" height=\"%u\" "
	               "style=\"vertical-align:middle;margin-right:12px;border-radius:4px\" src=\"",
	               shown * width / height, shown);
	put(w, start);
	put(w, is_preview ? "data:image/png;base64," : "cid:");
	if (is_preview)
		put_base64(w, brand, "");
	else
		put_id(w, brand);
	put(w, "\" alt=\"");
	return true;
}
