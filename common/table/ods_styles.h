/*
 * ods_styles.h: collects the styles of an OpenDocument spreadsheet that hide a sheet or strike text
 * through (OpenDocument 1.3 part 3, 16.2).
 */
#ifndef KALPIS_TABLE_ODS_STYLES_H
#define KALPIS_TABLE_ODS_STYLES_H

#include "common/table/table.h"
#include "common/table/xml.h"

enum { ODS_STYLE_BYTES = 64 };

struct ods_style {
	char name[ODS_STYLE_BYTES];
	char parent[ODS_STYLE_BYTES];
	uint8_t strike;              /* STRIKE_ALL, STRIKE_NONE, or 0 if unspecified */
	bool is_hidden;
};

/* A list of styles, empty when zeroed.  It is too large for the stack. */
struct ods_styles {
	struct ods_style style[TABLE_STYLES_MAX];
	size_t len;
	bool is_open;                /* the last style's properties are still being read */
};

/* Handles the start of an XML element outside the sheets.  ST_LIMIT if there are too many
 * styles. */
MUST_USE enum status ods_styles_read(struct ods_styles *s, struct table_usage *usage,
                                     const char *name, xml_attributes attributes);
/* Call this once, after the last style and before the first lookup. */
void ods_styles_end(struct ods_styles *s);
/* Returns the named style's `strike` value, which may be inherited.  name may be NULL. */
uint8_t ods_styles_strike(const struct ods_styles *s, const char *name);
bool ods_styles_hides(const struct ods_styles *s, const char *name);

#endif
