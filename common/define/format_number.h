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

/* Does a contest use a counting rule that format 7 corrects? */
static inline bool manifest_has_outdated_count(const struct manifest *m)
{
	for (uint16_t i = 0; i < m->contests_len; i++)
		if (count_is_outdated(m->contests[i].rule, &m->contests[i].outcome))
			return true;
	return false;
}

#endif
