/*
 * desk_view.h: the lines of the officials' screen about printing and about voting cards.
 */
#ifndef KALPIS_JOIN_DESK_VIEW_H
#define KALPIS_JOIN_DESK_VIEW_H

#include "common/prompt/notices.h"
#include "tally-server/join/roles.h"

/* Says what this role has to print next, and whether a reserve card can be handed out.  A voting
 * machine's closing list is copied to the visible folder first. */
void desk_view_add(struct notices *to, struct notices *advice, const struct role *r);

#endif
