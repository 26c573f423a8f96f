/*
 * districts.c: a sorted lookup table from district names, district ids and style ids to ballot
 * styles.
 */
#include "tally-server/officer/register/districts.h"

#include "common/text/fold.h"
#include "common/text/nearest.h"

#include <stdlib.h>
#include <string.h>

struct districts_name {
	char folded[FOLD_BYTES];
	const char *shown;
	uint16_t style;          /* MANIFEST_NONE if the name matches several styles */
	bool is_id;              /* `shown` is an id, not a display name */
};

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct districts_name *)a)->folded,
	              ((const struct districts_name *)b)->folded);
}

static void add(struct districts *d, const char *shown, uint16_t style, bool is_id)
{
	struct districts_name *n = &d->name[d->names++];

	fold(n->folded, shown);
	n->shown = shown;
	n->style = style;
	n->is_id = is_id;
}

/* Sorts the table and merges entries with the same normalised name. A name that refers to several
 * styles is marked as ambiguous. */
static void join(struct districts *d)
{
	size_t to = 0;

	qsort(d->name, d->names, sizeof(*d->name), by_name);
	for (size_t i = 1; i < d->names; i++) {
		struct districts_name *last = &d->name[to];

		if (strcmp(last->folded, d->name[i].folded) != 0) {
			d->name[++to] = d->name[i];
			continue;
		}
		if (last->style != d->name[i].style)
			last->style = MANIFEST_NONE;
		last->shown = last->is_id ? d->name[i].shown : last->shown;
		last->is_id = last->is_id && d->name[i].is_id;
	}
	d->names = d->names == 0 ? 0 : to + 1;
}

enum status districts_make(struct districts *d, const struct manifest *m)
{
	size_t each = 2U + m->languages_len;   /* style id, district id, and one name per language */

	*d = (struct districts){ .m = m, .name = malloc(m->styles_len * each * sizeof(*d->name) + 1) };
	if (d->name == NULL)
		return ST_NO_MEMORY;
	for (uint16_t i = 0; i < m->styles_len; i++) {
		const struct manifest_unit *unit = &m->units[m->styles[i].unit];

		add(d, m->styles[i].id, i, true);
		add(d, unit->id, i, true);
		for (uint16_t l = 0; l < m->languages_len; l++)
			add(d, unit->name.in[l], i, false);
	}
	join(d);
	return ST_OK;
}

void districts_free(struct districts *d)
{
	free(d->name);
	*d = (struct districts){ 0 };
}

enum status districts_find(uint16_t *style, const struct districts *d, const char *text)
{
	struct districts_name wanted;
	const struct districts_name *found;

	*style = manifest_find_style(d->m, text);
	if (*style != MANIFEST_NONE)
		return ST_OK;
	fold(wanted.folded, text);
	found = bsearch(&wanted, d->name, d->names, sizeof(*d->name), by_name);
	if (found == NULL)
		return ST_NOT_FOUND;
	*style = found->style;
	return found->style == MANIFEST_NONE ? ST_DUPLICATE : ST_OK;
}

const char *districts_nearest(const struct districts *d, const char *text)
{
	struct nearest n;

	nearest_init(&n, text);
	for (size_t i = 0; i < d->names; i++)
		nearest_offer(&n, d->name[i].shown);
	return nearest_best(&n);
}
