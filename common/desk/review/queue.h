/*
 * queue.h: a rough estimate of how long the voting takes, while machines can still be added.
 */
#ifndef KALPIS_DESK_QUEUE_H
#define KALPIS_DESK_QUEUE_H

#include "common/define/manifest.h"
#include "common/prompt/notices.h"

/* Says how long the last of these voters waits if all come at once, and what that assumes.  If the
 * number of voters is not known yet, pass 0.  Says nothing unless m is a vote in a hall. */
void queue_say(struct notices *to, const struct manifest *m, unsigned int machines, size_t voters);

#endif
