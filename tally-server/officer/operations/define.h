/*
 * define.h: from a definition to the manifest, and from its signatures to the genesis block.
 *
 * Like all of operations/, these functions read no command-line options and print nothing.
 */
#ifndef KALPIS_OFFICER_OPERATIONS_DEFINE_H
#define KALPIS_OFFICER_OPERATIONS_DEFINE_H

#include "common/base/fault.h"
#include "common/define/defaults.h"
#include "common/define/definition.h"

/* Checks and compiles a definition; `called` is its name in messages.  The caller frees *out with
 * manifest_free. */
MUST_USE enum status define_compile(struct manifest **out, const uint8_t *text, size_t len,
                                    const struct card_source *cards, const char *called,
                                    struct fault *fault);
/* Like define_compile, for a file.  The public-key files that it names are read from its folder. */
MUST_USE enum status define_read(struct manifest **out, const char *path,
                                 definition_defaults *complete, struct fault *fault);
/* Loads a compiled manifest.  *out is NULL on failure. */
MUST_USE enum status define_read_manifest(struct manifest **out, const char *path,
                                          struct fault *fault);
/* Writes an archive with the genesis block.  signatures: one file per trustee, in any order. */
MUST_USE enum status define_genesis(const struct manifest *m, const char *const *signatures,
                                    size_t count, const char *out, struct fault *fault);

#endif
