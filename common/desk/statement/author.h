/*
 * author.h: signs a `statement` as the organiser or as a trustee (docs/spec/hall.md §3).
 */
#ifndef KALPIS_DESK_STATEMENT_AUTHOR_H
#define KALPIS_DESK_STATEMENT_AUTHOR_H

#include "common/desk/keyring.h"
#include "common/ledger/statement.h"

struct report_party author_of(const struct person *p);
/* Has this person signed a statement about the subject that the chain does not have yet? */
bool author_is_waiting(const struct workspace *d, enum statement_subject subject);
/* Asks for the secret words, and adds the signed statement to the workflow files. Returns ST_AGAIN
 * if the user stops. */
MUST_USE enum status author_sign(struct keyring *s, enum statement_subject subject,
                                 const struct statement_entry *entries, uint16_t count,
                                 struct fault *fault);

#endif
