/*
 * definition.h: from what an officer writes to the manifest (formats-files.md §2).
 *
 * A definition is JSON that a person can write: members may be left out that have a usual value,
 * and cards are named by file.  Compiling fills in the usual values, puts the cards in and loads
 * the result; all rules are those of manifest_load.
 *
 * Invariant: the manifest depends on the definition and the cards alone, to the byte.
 */
#ifndef KALPIS_DEFINE_DEFINITION_H
#define KALPIS_DEFINE_DEFINITION_H

#include "common/define/manifest.h"
#include "common/define/refusal.h"

#include <stddef.h>
#include <stdint.h>

/*
 * Where cards are found.  read writes the file's bytes, at most cap (ST_LIMIT when there are
 * more).  name was checked: relative, no "..", no control characters.
 */
struct card_source {
	enum status (*read)(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len);
	void *ctx;
};

/* A source that reads files below a folder.  folder is borrowed. */
struct card_source card_source_folder(const char *folder);

/*
 * On ST_OK *out is the manifest, to be freed with manifest_free; its bytes are what is published.
 * Otherwise *out is NULL and *why, if not NULL, tells path, line and reason.  Statuses are those
 * of manifest_load and of cards->read.
 *
 * The manifest has the newest format (formats-files.md 2.13).
 */
MUST_USE enum status definition_compile(struct manifest **out, struct refusal *why,
                                        const void *text, size_t len,
                                        const struct card_source *cards);

struct jnode;
typedef enum status definition_defaults(const struct jnode *root);
/* The same, with one of the functions of defaults.h. */
MUST_USE enum status definition_compile_with(struct manifest **out, struct refusal *why,
                                             const void *text, size_t len,
                                             const struct card_source *cards,
                                             definition_defaults *complete);

/* What must be known before there are cards. */
struct definition_glance {
	bool is_rehearsal;
	const struct group *suite;   /* of trustees' keys */
	bool needs_engine_keys;      /* trustees' cards have keys for CometBFT */
};
/* What is not there, or cannot be read, is as usual: definition_compile judges it. */
void definition_glance(struct definition_glance *out, const void *text, size_t len);

#endif
