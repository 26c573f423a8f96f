/*
 * reissue.h: copies a transaction that is already on the chain out of an archive.
 *
 * Scripts written for earlier releases run commands for steps that newer formats no longer have.
 * Such a command outputs the existing transaction that made the step unnecessary. When the script
 * submits that transaction, it is reported as already final.
 */
#ifndef KALPIS_OFFICE_REISSUE_H
#define KALPIS_OFFICE_REISSUE_H

#include "common/base/fault.h"
#include "common/ledger/transaction.h"
#include "common/rules/election.h"

/*
 * The newest transaction of this type in a verified archive; the caller frees *out.  `by` is the
 * number of the trustee who sent it, or 0 for any sender.  ST_NOT_FOUND if there is none.
 */
MUST_USE enum status office_find_tx(uint8_t **out, size_t *len, const char *archive,
                                    enum tx_type type, unsigned int by, struct fault *fault);

/*
 * Follows the replacements of a voting card: *print is its fingerprint, and becomes that of the
 * voter's current card.  It is unchanged if the card was never replaced.
 */
MUST_USE enum status office_current_card(uint64_t *print, const struct manifest *m,
                                         const char *archive, struct fault *fault);

/*
 * The result transaction, in formats in which nodes submit it without approval (protocol.md 8.6).
 * ST_PHASE if there is no result yet, or if trustees must approve it.
 */
MUST_USE enum status office_result_tx(uint8_t **out, size_t *len, const struct election *e,
                                      const char *archive, struct fault *fault);

#endif
