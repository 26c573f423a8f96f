/*
 * opening.h: tells a trustee what opening the polls makes final.
 */
#ifndef KALPIS_DESK_OPENING_H
#define KALPIS_DESK_OPENING_H

#include "common/prompt/notices.h"
#include "common/rules/election.h"

/* Adds each district's members and late places, and what can still be changed.  It needs a roll. */
void opening_add_limits(struct notices *to, const struct election *e);

#endif
