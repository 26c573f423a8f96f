/*
 * result_waiting.h: finds who wins a post that waits for an earlier one, however that is decided
 * (docs/spec/slate.md 2.4). This changes no status.
 *
 * voter-client/observer/page/src/slate.ts computes the same for the result page.
 */
#ifndef KALPIS_AUDIT_RESULT_WAITING_H
#define KALPIS_AUDIT_RESULT_WAITING_H

#include "common/audit/result.h"

/* Lists these options in ballot order, and returns how many. It lists none if c does not wait, if
 * there are too many cases to try, or without memory. */
uint16_t result_waiting_winners(uint16_t out[static LIMIT_OPTIONS], const struct result_contest *c);

#endif
