/*
 * earlier.h: the archives of a meeting's earlier votes, which `publish` puts beside a result.
 */
#ifndef KALPIS_OBSERVER_EARLIER_H
#define KALPIS_OBSERVER_EARLIER_H

#include "voter-client/observer/votes.h"

/* It starts zeroed. */
struct earlier {
	struct succession votes;
	unsigned int count;
	uint8_t *archive[MANIFEST_VOTES_MAX]; /* the bytes that were verified */
	size_t len[MANIFEST_VOTES_MAX];
	size_t total_len;
	struct audit *audit[MANIFEST_VOTES_MAX];
	struct result *result[MANIFEST_VOTES_MAX]; /* see earlier_declare */
};

/* With the first poster's fingerprint, this verifies the votes before this archive's. If `count` is
 * then above 0, votes.expected is the fingerprint that the archive must have. */
MUST_USE enum status earlier_read(struct earlier *out, const char *archive, struct fault *fault);
/* Fills `result` for the earlier votes, and applies their run-offs and that of `last`, which must
 * have verified. result[count] borrows `last`. */
MUST_USE enum status earlier_declare(struct earlier *e, struct result *last);
/* The archives in base64, one on each line, for the caller to free. NULL if memory is lacking. */
char *earlier_base64(const struct earlier *e);
void earlier_free(struct earlier *e);

#endif
