/*
 * vote_number.h: which of a meeting's votes a manifest claims to be (hall.md 1.5).
 */
#ifndef KALPIS_DEFINE_VOTE_NUMBER_H
#define KALPIS_DEFINE_VOTE_NUMBER_H

#include "common/define/manifest.h"

/* From 1. */
static inline unsigned int manifest_vote_number(const struct manifest *m)
{
	return m->previous.number == 0 ? 1 : m->previous.number;
}

/* The fingerprint on the poster, which is that of the first vote. */
static inline const uint8_t *manifest_poster_id(const struct manifest *m)
{
	return m->previous.number == 0 ? m->election_id : m->previous.first;
}

#endif
