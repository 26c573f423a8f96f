/*
 * holder.h: checks that a reserve voting card is mailed only to the voter to whom it was assigned
 * on the blockchain.
 */
#ifndef KALPIS_OFFICER_MAIL_HOLDER_H
#define KALPIS_OFFICER_MAIL_HOLDER_H

#include "tally-server/officer/mail/journal.h"
#include "tally-server/officer/papers/papers.h"

/*
 * Checks that the card belongs to the recipient, whose register number is card->note.  Reads the
 * files given by --archive and --issued.  The chain does not name voters who were added late, so a
 * late voter's card may go to anybody who was not enrolled.  It is refused if the journal shows a
 * sent or deferred message with this card to somebody else.
 */
MUST_USE enum status holder_check(const struct manifest *m, const struct print_card *card,
                                  const struct mail_journal *journal, struct fault *fault);

#endif
