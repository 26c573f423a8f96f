/*
 * series.h: the part of a hall's public page that spans a meeting's votes (public-page.md 2).
 *
 * The first vote's files are in the page's folder, and those of a later vote in vote-NUMBER/ below
 * it. There is only one page for the projector.
 */
#ifndef KALPIS_FOLLOW_SERIES_H
#define KALPIS_FOLLOW_SERIES_H

#include "common/audit/result.h"
#include "common/define/manifest.h"
#include "voter-client/observer/site/live.h"

/* It starts zeroed, which stands for a vote that follows no other. */
struct series {
	const char *folder, *address;
	char own_folder[LIMIT_PATH_BYTES]; /* for the present vote's files */
	char beside[LIMIT_PATH_BYTES];     /* a file in the folder of the earlier archives */
	const struct election *election[MANIFEST_VOTES_MAX];
	struct audit audit[MANIFEST_VOTES_MAX];
	struct result *result[MANIFEST_VOTES_MAX];
	struct site_earlier earlier;
};

/* Publishes the votes before m, whose archives are beside the file `beside`, and lists all votes.
 * `folder` and `address` must be set. */
MUST_USE enum status series_begin(struct series *s, const struct manifest *m, const char *beside);
/* Has voter-observer write a result page into a folder. `address` is NULL outside a hall. */
MUST_USE enum status series_publish(const char *folder, const char *archive,
                                    const uint8_t fingerprint[static ELECTION_ID_BYTES],
                                    const char *address);
/* Writes state.json into a folder. */
MUST_USE enum status series_put_state(const char *folder, const struct manifest *m,
                                      const struct site_live *live);
/* Shows this archive's result on the projector, above the earlier ones. After a run-off, it also
 * renews the pages of the votes whose seats that fills. */
MUST_USE enum status series_end(const struct series *s, const char *archive);
void series_free(struct series *s);

#endif
