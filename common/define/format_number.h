/*
 * format_number.h: feature tests on an election's format.
 */
#ifndef KALPIS_DEFINE_FORMAT_NUMBER_H
#define KALPIS_DEFINE_FORMAT_NUMBER_H

#include "common/define/manifest.h"

/* Does this format have the additions of format 5 (formats-files.md 2.13)? */
static inline bool format_number_includes_5(long long format)
{
	return format >= MANIFEST_FORMAT_5;
}

static inline bool format_number_includes_6(long long format)
{
	return format >= MANIFEST_FORMAT_6;
}

static inline bool format_number_includes_7(long long format)
{
	return format >= MANIFEST_FORMAT_7;
}

static inline bool format_number_includes_8(long long format)
{
	return format >= MANIFEST_FORMAT_8;
}

static inline bool format_number_includes_9(long long format)
{
	return format >= MANIFEST_FORMAT_9;
}

/* Does a contest use a counting rule that a later format corrects? */
static inline bool manifest_has_outdated_count(const struct manifest *m)
{
	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		if (count_is_outdated(c->rule, &c->outcome) ||
		    (manifest_is_stv(c) && c->outcome.has_reopen && !c->outcome.is_format8))
			return true;
	return false;
}

#endif
