/*
 * earlier.h: the archives of a meeting's other votes, which `publish` puts beside a result. They
 * are the earlier ones, and those up to its last run-off.
 */
#ifndef KALPIS_OBSERVER_EARLIER_H
#define KALPIS_OBSERVER_EARLIER_H

#include "voter-client/observer/votes.h"

/* It starts zeroed. */
struct earlier {
	struct succession votes;
	bool is_series;                       /* the fingerprint is the first poster's */
	unsigned int count;                   /* of the votes before the published one */
	unsigned int all;                     /* with it and the later ones; see earlier_declare */
	uint8_t *archive[MANIFEST_VOTES_MAX]; /* the bytes that were verified; NULL for its own */
	size_t len[MANIFEST_VOTES_MAX];
	size_t total_len;
	struct audit *audit[MANIFEST_VOTES_MAX];
	struct result *result[MANIFEST_VOTES_MAX];
};

/* With the first poster's fingerprint, this verifies the votes before this archive's. If `count` is
 * then above 0, votes.expected is the fingerprint that the archive must have. */
MUST_USE enum status earlier_read(struct earlier *out, const char *archive, struct fault *fault);
/* observe_each, which keeps the earlier votes. It is in cmd_verify.c. */
MUST_USE enum status earlier_observe(struct earlier *e, struct audit *a,
                                     const struct observe_hook *hook, struct fault *fault);
/* Verifies the later votes up to the last run-off of this one, fills `result`, and applies all
 * run-offs. `a` must have the verdict yes, and result[count] borrows its result `own`. */
MUST_USE enum status earlier_declare(struct earlier *e, const struct audit *a, struct result *own,
                                     struct fault *fault);
/* The archives in base64, one on each line, for the caller to free. NULL if memory is lacking. */
char *earlier_base64(const struct earlier *e);
void earlier_free(struct earlier *e);

#endif
