/*
 * mail_html.h: derives a mail's HTML part from its text, so that both say the same.
 *
 * All text is escaped, and nothing is loaded from a server. A line becomes a link only if it is an
 * address of the election. Lines that begin with "> " are the organiser's greeting.
 */
#ifndef KALPIS_OFFICER_MAIL_MAIL_HTML_H
#define KALPIS_OFFICER_MAIL_MAIL_HTML_H

#include "tally-server/officer/mail/message.h"

/* Writes the text of one language. Its first link becomes a button, unless `button` is NULL. */
void mail_html_write(struct writer *w, const struct mail_message *message, const char *text,
                     const char *language, const char *button);

#endif
