/*
 * mime.h: writes the body of a mail, with its content headers (RFC 2045, 2046 and 2387).
 */
#ifndef KALPIS_OFFICER_MAIL_MIME_H
#define KALPIS_OFFICER_MAIL_MIME_H

#include "common/base/writer.h"

struct mime_file {
	const char *name;   /* NULL: there is no file */
	const uint8_t *bytes;
	size_t len;
};

struct mime_body {
	const char *text;
	const char *html;        /* an alternative to the text, or NULL */
	struct mime_file logo;   /* a PNG file for the HTML part; its name is its Content-ID */
	struct mime_file csv;    /* an attachment */
};

/* Lines end with LF. The texts may be secret: no copy of them stays on the heap. */
void mime_write(struct writer *w, const struct mime_body *body);

#endif
