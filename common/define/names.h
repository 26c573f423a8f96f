/*
 * names.h: checks that the names and titles in a new definition are not blank, and that voters can
 * tell a contest's options apart (formats-files.md 2.10).
 *
 * Manifests that are already signed must stay valid, so this check is not a consensus rule.
 */
#ifndef KALPIS_DEFINE_NAMES_H
#define KALPIS_DEFINE_NAMES_H

#include "common/define/refusal.h"

#include <stdbool.h>

/* Is the name empty or only white space? */
bool names_is_blank(const char *name);
/* Are the names equal, after trimming white space and collapsing each run of it to one space? */
bool names_are_alike(const char *one, const char *other);

/* Returns "yes", "no" or "abstain" if the name is a usual word for that answer, and else "". */
const char *names_answer(const char *name);

/* Checks the text of a definition that definition_compile has accepted.  Fails with ST_DEFINITION
 * or ST_NO_MEMORY. */
MUST_USE enum status names_check(struct refusal *why, const void *text, size_t len);
/* Does this contest of a definition have the key, and `item` in its list, unless that is NULL? */
bool names_has_key(const void *text, size_t len, size_t contest, const char *key, const char *item);

#endif
