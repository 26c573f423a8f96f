/*
 * conf_clean.h: strips the quotation marks and the trailing comment from a value in a configuration
 * file (commands.md, "configuration files").
 *
 * Invariant: an unquoted value is refused if its apparent comment could well belong to it, as in
 * the path "data #old" or the free text "Draft #2". If any other comment is removed from an
 * unquoted free text, *may_be_cut is set.
 */
#ifndef KALPIS_BASE_CONF_CLEAN_H
#define KALPIS_BASE_CONF_CLEAN_H

#include "common/base/conf.h"

/* Cleans `value`, which is everything after the "=", in place. Returns NULL on success. Otherwise
 * returns an error phrase, to be printed after the name of the setting. */
const char *conf_clean(char *value, bool *may_be_cut, enum conf_kind kind);

#endif
