/*
 * derived_keys.h: group elements that are hashed from an election's id, so that nobody knows their
 * discrete logarithm (docs/spec/ranked.md 2.8; protocol.md 7.20).
 *
 * Both functions return ST_INTERNAL for a suite other than ristretto255.
 */
#ifndef KALPIS_DEFINE_DERIVED_KEYS_H
#define KALPIS_DEFINE_DERIVED_KEYS_H

#include "common/define/manifest.h"

/* Derives the element A that the trustees raise to the secret key, to seed the lot that breaks STV
 * ties. */
MUST_USE enum status derived_lot_base(struct element *out, const struct manifest *m);
/* Derives the placeholder credential of a roll entry reserved for a late voter.  index counts from
 * 0. */
MUST_USE enum status derived_vacant_key(struct element *out, const struct manifest *m,
                                        uint32_t index);

#endif
