/*
 * vacant.h: enrols the places that the manifest keeps for late voters (protocol.md 7.20).
 */
#ifndef KALPIS_OFFICER_CARDS_VACANT_H
#define KALPIS_OFFICER_CARDS_VACANT_H

#include "tally-server/officer/cards/cards.h"

/*
 * Appends an entry for each vacant place to c->entries, which must hold at least one voter.  Every
 * ballot style with voters gets a place if there are enough, and the rest are shared in proportion.
 * A place gets the lowest weight of any voter with its style, since officials could misuse the
 * place.  Fails only with ST_NO_MEMORY.
 */
MUST_USE enum status vacant_add(struct cards *c);

#endif
