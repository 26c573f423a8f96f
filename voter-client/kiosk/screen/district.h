/*
 * district.h: decides whether a voter is told the ballot's district.
 */
#ifndef KALPIS_KIOSK_DISTRICT_H
#define KALPIS_KIOSK_DISTRICT_H

#include "common/define/manifest.h"

#include <string.h>

/* An election without districts has one unit, which is named after the election.  A further
 * vote keeps that name under another title. */
static inline bool district_is_shown(const struct manifest *m)
{
	return m->units_len > 1 ||
	       (m->previous.number == 0 && strcmp(m->units[0].name.in[0], m->title.in[0]) != 0);
}

#endif
