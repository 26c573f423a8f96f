/*
 * conf_clean.h: strips the quotation marks and the trailing comment from a value in a
 * configuration file (commands.md, "configuration files").
 *
 * Invariant: an apparent comment that is as likely to be part of a file name or of a free text is
 * refused, and any other comment after an unquoted free text is reported.
 */
#ifndef KALPIS_BASE_CONF_CLEAN_H
#define KALPIS_BASE_CONF_CLEAN_H

#include "common/base/conf.h"

/* value is everything after the "=", and is changed in place.  Returns the error, as a phrase that
 * follows the key's name, or NULL. */
const char *conf_clean(char *value, bool *may_be_cut, enum conf_kind kind);

#endif
