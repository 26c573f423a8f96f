/*
 * minimum.h: the default for the fewest ballots whose result is published (formats-files.md 2.18).
 *
 * Invariant: it is never above a quorum, so no quorate vote is left without a result. A value
 * below MINIMUM_LEAST can reveal votes, and is used only if the organiser states it.
 */
#ifndef KALPIS_DEFINE_MINIMUM_H
#define KALPIS_DEFINE_MINIMUM_H

#include <stdint.h>

/* MINIMUM_SMALL is for a small body that has accepted the risk. A meeting allows no less. */
enum { MINIMUM_SMALL = 3, MINIMUM_LEAST = 5, MINIMUM_USUAL = 10 };

struct json_t;
struct plan;

/* `members` is the length of the member list, or 0 while it is unknown. */
uint32_t minimum_for_definition(const struct json_t *definition, uint64_t members);
/* The same for a completed plan, whatever its publish_min is. */
uint32_t minimum_for_plan(const struct plan *p, uint64_t members);

#endif
