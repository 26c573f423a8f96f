/*
 * format_number.h: what a format's number implies, where there is no manifest to ask.
 */
#ifndef KALPIS_DEFINE_FORMAT_NUMBER_H
#define KALPIS_DEFINE_FORMAT_NUMBER_H

#include "common/define/manifest.h"

/* Does this format have the additions of docs/spec/protocol-format5.md? */
static inline bool format_number_includes_5(long long format)
{
	return format >= MANIFEST_FORMAT_5;
}

#endif
