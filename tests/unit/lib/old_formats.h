/*
 * old_formats.h: manifests of earlier formats, which stored elections have and the product no
 * longer makes (tests/testlib/old_formats.c).
 */
#ifndef KALPIS_TESTS_OLD_FORMATS_H
#define KALPIS_TESTS_OLD_FORMATS_H

#include "common/define/definition.h"

/* Like definition_compile, but a definition that names a format gets it, with its defaults. */
MUST_USE enum status old_formats_compile(struct manifest **out, struct refusal *why,
                                         const void *text, size_t len,
                                         const struct card_source *cards);

#endif
