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

#endif
