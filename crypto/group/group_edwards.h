/*
 * group_edwards.h: a second implementation of group_ed25519, for verifiers.  It computes on the
 * Ed25519 curve itself, so reading a point needs no multiplication, and the subgroup check can
 * share the doublings of power_sums_var.
 *
 * Not constant time: public data only.  It lacks group_select and the constant-time tables, so no
 * prover can use it.  Its elements cannot be mixed with those of group_ed25519; its scalars can.
 */
#ifndef KALPIS_GROUP_GROUP_EDWARDS_H
#define KALPIS_GROUP_GROUP_EDWARDS_H

#include "crypto/group/power.h"

/* Returns this implementation if g is group_ed25519 and the arithmetic in use has AVX2, and
 * otherwise g. */
const struct group *edwards_for_public_values(const struct group *g);
bool edwards_is_group(const struct group *g);

/* Reads any point of the curve in its canonical encoding.  The caller must have power_sums_var
 * check that it is in the subgroup.  On ST_ELEMENT, *out is the identity. */
MUST_USE enum status edwards_candidate_read_var(struct element *out,
                                                const uint8_t bytes[static 32]);

/* For power.c: its power_table_init and power_sums_var in this group. */
void edwards_table_init_var(struct element *storage, size_t storage_len,
                            const struct element *base);
void edwards_sums_var(struct power_base *bases, size_t bases_len, struct power_sum *sums,
                      size_t sums_len);

#endif
