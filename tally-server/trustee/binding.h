/*
 * binding.h: ties a trustee's key to one election.  trustee.h has the rest of this interface.
 */
#ifndef KALPIS_TRUSTEE_BINDING_H
#define KALPIS_TRUSTEE_BINDING_H

#include "tally-server/trustee/trustee.h"

/* Like bind_ask, for a caller that has asked already. */
MUST_USE enum status bind_check(const uint8_t election_id[static 32], struct fault *fault);

#endif
