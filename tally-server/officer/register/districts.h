/*
 * districts.h: maps a register's text to a ballot style. The text may be the style's id, or the
 * name or id of a district that has only one style.
 */
#ifndef KALPIS_OFFICER_DISTRICTS_H
#define KALPIS_OFFICER_DISTRICTS_H

#include "common/define/manifest.h"

struct districts {
	const struct manifest *m;        /* borrowed */
	struct districts_name *name;     /* owned; sorted */
	size_t names;
};

MUST_USE enum status districts_make(struct districts *d, const struct manifest *m);
void districts_free(struct districts *d);

/* Looks up the style. Returns ST_NOT_FOUND for an unknown name, and ST_DUPLICATE for one that
 * matches several styles. */
MUST_USE enum status districts_find(uint16_t *style, const struct districts *d, const char *text);
/* Returns the most similar known name, as a spelling suggestion, or NULL if none is close. */
const char *districts_nearest(const struct districts *d, const char *text);

#endif
