/*
 * transaction_impl.h: payload readers shared by transaction.c, amend.c and report.c.
 */
#ifndef KALPIS_LEDGER_TRANSACTION_IMPL_H
#define KALPIS_LEDGER_TRANSACTION_IMPL_H

#include "common/base/reader.h"
#include "common/ledger/transaction.h"

struct reader tx_payload(const struct tx *tx);
/* Reads a single signature, which must be the payload's last field.  The signed body is everything
 * before it. */
MUST_USE enum status tx_read_signed(struct reader *r, struct tx_signed *out);
/* Reads the list of trustees' signatures, which must be the payload's last field. */
MUST_USE enum status tx_read_cosigned(struct reader *r, struct tx_cosigned *out);

#endif
