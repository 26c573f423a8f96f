/*
 * voter_text.h: the wording of a mail that brings a voting code, in the form of mail_html.h.
 */
#ifndef KALPIS_OFFICER_MAIL_VOTER_TEXT_H
#define KALPIS_OFFICER_MAIL_VOTER_TEXT_H

#include "tally-server/officer/mail/message.h"

/* Writes the text in one of the election's languages.  It may contain the secret voting code. */
void voter_text_write(struct writer *w, const struct mail_message *message, uint16_t language,
                      bool is_for_html);
/* Writes the sections on checking a vote and on who could read it.  tag is the language. */
void voter_text_safeguards(struct writer *w, const struct manifest *m, const struct mail_roll *roll,
                           const char *tag);

#endif
