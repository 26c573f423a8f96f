/*
 * format_number.h: feature tests on a format number, for code that has no manifest.
 */
#ifndef KALPIS_DEFINE_FORMAT_NUMBER_H
#define KALPIS_DEFINE_FORMAT_NUMBER_H

#include "common/define/manifest.h"

/* Does this format have the additions of docs/spec/protocol-format5.md? */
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
