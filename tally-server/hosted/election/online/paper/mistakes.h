/*
 * mistakes.h: members who were checked in although they sent no paper (docs/spec/paper.md 3.5).
 */
#ifndef KALPIS_HOST_ONLINE_PAPER_MISTAKES_H
#define KALPIS_HOST_ONLINE_PAPER_MISTAKES_H

#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/envelopes.h"

/* Records the mistake and tells the member. The caller holds the election's lock. */
MUST_USE enum status mistakes_record(const struct online *o, size_t member, bool wants_code,
                                     struct fault *fault);
/* In the service: takes the next step towards each new code that was requested. */
MUST_USE enum status mistakes_release(struct online *o, struct envelopes *list,
                                      struct fault *fault);

#endif
