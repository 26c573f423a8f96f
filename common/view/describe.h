/*
 * describe.h: puts a watched election into the user's language, for the full screen and for lines.
 *
 * Invariant: as in `kalpis chain`, a ballot appears only by its number, without time or credential.
 */
#ifndef KALPIS_VIEW_DESCRIBE_H
#define KALPIS_VIEW_DESCRIBE_H

#include "common/explain/result_words.h"
#include "common/view/watcher.h"

/* The index of the manifest's language that suits the user. */
uint16_t describe_language(const struct manifest *m);
/* The election's title, after its number if it follows other votes. */
struct phrase describe_title(const struct manifest *m);
/* Who runs this node, counted from 0. */
struct phrase describe_operator(const struct manifest *m, unsigned int node);
struct phrase describe_source(const struct watcher *w, unsigned int index);
const char *describe_state(const struct watcher *w, enum style *style, unsigned int index);
/* Whether the chain can grow, and why not. */
struct phrase describe_health(const struct watcher *w, enum style *style);
const char *describe_phase(const struct watcher *w);
struct phrase describe_turnout(const struct watcher *w);
/* The progress of the key ceremony or of the decryption. *done: the trustees who have acted. */
struct phrase describe_key(const struct watcher *w, trustee_set *done);
/* "Encrypted ballot × 3" */
struct phrase describe_contents(const struct watcher *w, const struct watched_block *b);
/* "signed 1 2 4", or only their number if that is wider than `width`. */
struct phrase describe_signers(const struct watcher *w, const struct watched_block *b, int width);

/* These append to a pane. `marked`, unless NULL, is a ballot number that gets the label `mark`. */
void describe_block(const struct watcher *w, struct pane *out, uint64_t height,
                    const uint8_t *marked, const char *mark);
/* The choices that a test ballot reveals. Its transaction must have been verified. */
void describe_test(const struct manifest *m, struct pane *out, const uint8_t *wire, size_t len);
/* The same for an item of the chain. Adds nothing unless it is a test ballot. */
void describe_test_item(const struct watcher *w, struct pane *out, const struct store_place *item);
/* One way of counting a contest, as bars. */
void describe_counts(struct pane *out, const struct result_contest *c, unsigned int way,
                     struct result_locale l);
/* The result, or the options with encrypted totals. Needs w->election. */
void describe_totals(const struct watcher *w, struct pane *out);
/* Who can decrypt, and the fingerprint. */
void describe_trust(const struct watcher *w, struct pane *out);

#endif
