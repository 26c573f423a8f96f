/*
 * derived.h: group elements that are hashed from an election's id, so that nobody knows their
 * discrete logarithm (docs/spec/ranked.md 2.8; protocol.md 7.20).
 *
 * Both functions return ST_INTERNAL for a suite other than ristretto255.
 */
#ifndef KALPIS_DEFINE_DERIVED_H
#define KALPIS_DEFINE_DERIVED_H

#include "common/define/manifest.h"

/* A: the element that the trustees raise to the secret key to seed the STV lot. */
MUST_USE enum status derived_lot_base(struct element *out, const struct manifest *m);
/* The credential of a vacant place for a late voter; index counts from 0. */
MUST_USE enum status derived_vacant_key(struct element *out, const struct manifest *m,
                                        uint32_t index);

#endif
