/*
 * current_card.h: follows the replacements of a voting card through an archive.
 */
#ifndef KALPIS_OFFICE_CURRENT_CARD_H
#define KALPIS_OFFICE_CURRENT_CARD_H

#include "common/base/fault.h"
#include "common/define/manifest.h"

/* *print is a card's fingerprint, and becomes that of the voter's current card.  It is unchanged if
 * the card was never replaced.  An archive that is cut short is no error. */
MUST_USE enum status office_current_card(uint64_t *print, const struct manifest *m,
                                         const char *archive, struct fault *fault);

#endif
