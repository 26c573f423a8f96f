/*
 * roll_impl.h: internal functions shared by roll.c, roll_change.c and roll_marshal.c.
 */
#ifndef KALPIS_DEFINE_ROLL_IMPL_H
#define KALPIS_DEFINE_ROLL_IMPL_H

#include "common/define/roll.h"

/* These return the current replacement voting card at a roll index or with a given public key, or
 * NULL. */
const struct roll_card *roll_card_at(const struct roll *r, uint32_t place);
const struct roll_card *roll_card_of(const struct roll *r, const uint8_t *key);
/* Fills r's empty table of replacement cards from old's cards plus newest; r may refer to older
 * rolls for some of them.  If newest is NULL, copies all valid cards, so that r needs no older
 * roll.  Can fail with ST_NO_MEMORY. */
MUST_USE enum status roll_take_cards(struct roll *r, const struct roll *old,
                                     const struct roll_card *newest);
/* Builds the index of public-key prefixes that roll_find uses.  Call it once all entries are
 * present.  Can fail with ST_NO_MEMORY. */
MUST_USE enum status roll_index_prefixes(struct roll *r);

#endif
