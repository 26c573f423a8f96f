/*
 * mail_html.h: derives a mail's HTML part from its text, so that both say the same.
 *
 * All text is escaped, and nothing is loaded from a server. Only an address of the election at the
 * end of a line becomes a link. Lines that begin with "> " are the organiser's greeting. MAIL_TITLE
 * and MAIL_HEADING underline headings. What follows the button is smaller.
 */
#ifndef KALPIS_OFFICER_MAIL_MAIL_HTML_H
#define KALPIS_OFFICER_MAIL_MAIL_HTML_H

#include "tally-server/officer/mail/message.h"

/* Begins the document, up to its body. `language` is that of the first text. */
void mail_html_head(struct writer *w, const char *language);
/* Writes the text of one language. Its first link becomes a button, unless `button` is NULL. */
void mail_html_write(struct writer *w, const struct mail_message *message, const char *text,
                     const char *language, const char *button);

enum { MAIL_LOGO_ID = 32 };
/* The logo is a part of the mail, so that reading it causes no request. Returns the part's id, or
 * NULL without a logo. Some mail programs cache parts by their id, so it differs for each logo. */
const char *mail_html_logo_id(char out[static MAIL_LOGO_ID], const struct brand *brand);

#endif
