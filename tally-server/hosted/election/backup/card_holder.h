/*
 * card_holder.h: finds the member because of whom a restored chain refuses a card change.
 */
#ifndef KALPIS_HOST_BACKUP_CARD_HOLDER_H
#define KALPIS_HOST_BACKUP_CARD_HOLDER_H

#include "common/define/manifest.h"
#include "tally-server/hosted/election/backup/chains.h"

/* Writes the row, name and address of the first member in the card change `tx` who has voted on the
 * chain in `work`. `newest` is the chain that has `tx`, and `work` must have its member list.
 * Returns false if there is no such member, or if the files do not say who it is. */
bool card_holder_describe(char out[static DIR_TEXT], const struct dir *work,
                          const struct chains_copy *newest, const struct tx *tx);
/* Does the same for a place on the roll whose card was changed on this chain. */
bool card_holder_at(char out[static DIR_TEXT], const struct dir *work,
                    const struct chains_copy *chain, const struct manifest *m, uint32_t place);

#endif
