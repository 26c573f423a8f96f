/*
 * officials.h: the tasks of the election officer and the registrar, which kalpis-host performs
 * itself with the operations in tally-server/officer/. Both officials' signing keys are in the
 * election's working folder (layout.h).
 *
 * File names are relative to that folder. These functions use c->chain without refreshing it.
 */
#ifndef KALPIS_HOST_OFFICIALS_H
#define KALPIS_HOST_OFFICIALS_H

#include "common/office/report_make.h"   /* report_wish: a report's requested contents */
#include "tally-server/hosted/election/conductor/conductor.h"
#include "tally-server/officer/operations/card_change.h"

/* Returns "NAME (ROLE)", valid until the next call, for the officer's public-key file.  Returns
 * role alone if name is empty, or is not a text that a manifest accepts. */
const char *officials_officer_name(const char *name, const char *role);

/* Parts of conductor_step: these write the officials' keys, the manifest and the genesis block. */
MUST_USE enum status officials_make_keys(const struct conductor *c, struct fault *fault);
MUST_USE enum status officials_define(const struct conductor *c, struct fault *fault);
MUST_USE enum status officials_genesis(const struct conductor *c, struct fault *fault);
/* Makes LAYOUT_ROLL unless it exists, and submits the roll. */
MUST_USE enum status officials_enrol(const struct conductor *c, struct fault *fault);
/* Adds the officials' signatures that this proposal needs. */
MUST_USE enum status officials_sign(const struct conductor *c, struct proposal *p,
                                    struct fault *fault);
/* Signs a proposal that needs no trustee, and writes its transaction to the file `tx`. */
MUST_USE enum status officials_finish(const struct conductor *c, struct proposal *p, const char *tx,
                                      struct fault *fault);

/* Admits a kiosk or a gateway, unless the chain already has a device with this number. `keys` is
 * the device's public-key file. The transaction is kept in the file `tx`, and reused if that file
 * exists. */
MUST_USE enum status officials_admit(const struct conductor *c, uint16_t number, const char *keys,
                                     const char *label, const char *tx, struct fault *fault);
/* The same, but leaves it to the caller to submit `tx`, if *is_needed. */
MUST_USE enum status officials_draft_admission(const struct conductor *c, bool *is_needed,
                                               uint16_t number, const char *keys, const char *label,
                                               const char *tx, struct fault *fault);
/* Makes reserve cards in the new folder `out`.  codes, unless NULL, is a file with their codes. */
MUST_USE enum status officials_reserve(const struct conductor *c, unsigned int count,
                                       const char *codes, const char *out, struct fault *fault);
/* Writes the signed transaction of a card change, and does not submit it.  change.archive is
 * ignored. */
MUST_USE enum status officials_change_card(const struct conductor *c, struct card_change change,
                                           const char *tx, struct fault *fault);
/* Unless the file `tx` exists, writes the officer's report to it, and the report's text to
 * TX.words. The report is not submitted. */
MUST_USE enum status officials_report(struct conductor *c, const struct report_wish *request,
                                      const char *tx, struct fault *fault);

#endif
