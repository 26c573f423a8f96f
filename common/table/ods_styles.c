/*
 * ods_styles.c: collects OpenDocument styles in an array, which is then sorted for lookup by name.
 */
#include "common/table/ods_styles.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PARENTS_MAX = 16 };

static void copy_name(char out[static ODS_STYLE_BYTES], const char *name)
{
	(void)snprintf(out, ODS_STYLE_BYTES, "%.*s", ODS_STYLE_BYTES - 1, name == NULL ? "" : name);
}

enum status ods_styles_read(struct ods_styles *s, struct table_usage *usage, const char *name,
                            xml_attributes attributes)
{
	const char *line;

	if (xml_is(name, "style")) {
		if (s->len == TABLE_STYLES_MAX)
			return table_limit_exceeded(usage, TABLE_LIMIT_STYLES);
		copy_name(s->style[s->len].name, xml_find(attributes, "name"));
		copy_name(s->style[s->len++].parent, xml_find(attributes, "parent-style-name"));
		s->is_open = true;
	} else if (strstr(name, "-style") != NULL) {   /* a number, list or default style */
		s->is_open = false;
	} else if (s->is_open && xml_is(name, "table-properties")) {
		s->style[s->len - 1].is_hidden = !xml_boolean(attributes, "display", true);
	} else if (s->is_open && xml_is(name, "text-properties") &&
	           (line = xml_find(attributes, "text-line-through-style")) != NULL) {
		s->style[s->len - 1].strike = strcmp(line, "none") == 0 ? STRIKE_NONE : STRIKE_ALL;
	}
	return ST_OK;
}

/* Compares styles or names.  Both work, because the name is a style's first member. */
static int compare(const void *a, const void *b)
{
	return strncmp(a, b, ODS_STYLE_BYTES - 1);
}

static struct ods_style *find(const struct ods_styles *s, const char *name)
{
	return name == NULL || name[0] == '\0' ? NULL :
	       bsearch(name, s->style, s->len, sizeof(s->style[0]), compare);
}

void ods_styles_end(struct ods_styles *s)
{
	qsort(s->style, s->len, sizeof(s->style[0]), compare);
	for (size_t i = 0; i < s->len; i++) {
		const struct ods_style *from = &s->style[i];

		for (int k = 0; k < PARENTS_MAX && from != NULL && from->strike == 0; k++)
			from = find(s, from->parent);
		s->style[i].strike = from == NULL ? 0 : from->strike;
	}
}

uint8_t ods_styles_strike(const struct ods_styles *s, const char *name)
{
	const struct ods_style *style = find(s, name);

	return style == NULL ? 0 : style->strike;
}

bool ods_styles_hides(const struct ods_styles *s, const char *name)
{
	const struct ods_style *style = find(s, name);

	return style != NULL && style->is_hidden;
}
