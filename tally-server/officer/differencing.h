/*
 * differencing.h: detects differencing attacks. If a few voters lack a contest that everybody else
 * has, comparing the two results reveals how many of those few voted.
 *
 * The officer is warned while the election can still be changed: when it is defined, and when the
 * voter list is read. Published results are not altered.
 */
#ifndef KALPIS_OFFICER_DIFFERENCING_H
#define KALPIS_OFFICER_DIFFERENCING_H

#include "common/define/manifest.h"
#include "tally-server/officer/findings.h"

enum { DIFFERENCING_SHOWN = 5 };

struct differencing {
	uint16_t more, less;     /* the exposed voters have contest `more` but not `less` */
	uint16_t unit;           /* their district; MANIFEST_NONE if several */
	size_t voters;           /* their number; 0 without a voter list */
};

/*
 * Find the pairs of contests that expose a small group. voters is the number of voters per ballot
 * style, or NULL. If voters is given, small means under twice publish_min, because at normal
 * turnout fewer than publish_min would vote. If it is NULL, small means a single district. Returns
 * the number of pairs, and stores the first DIFFERENCING_SHOWN in out.
 */
size_t differencing_find(struct differencing out[static DIFFERENCING_SHOWN],
                         const struct manifest *m, const size_t *voters);
/* Print the warnings that follow from the definition alone. */
void differencing_print(const struct manifest *m);
/* Add the warnings that follow from the voter list to its other findings. */
void differencing_note(struct findings *to, const struct manifest *m, const size_t *voters);

#endif
