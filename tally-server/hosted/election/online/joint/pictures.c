/*
 * pictures.c: publishes the pictures. A partner takes them from the home server and never decodes
 * them. It does not learn when the member list is deleted, so it drops the photographs as soon as
 * voting is over.
 */
#include "tally-server/hosted/election/online/joint/pictures.h"

#include "common/define/format_number.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <stdlib.h>

void pictures_want(struct wanted *w, const struct online *o)
{
	const struct manifest *m = o->conductor.chain.manifest;

	if (o->own == 0 || m == NULL || !format_number_includes_7(m->format) ||
	    online_phase(o) > ONLINE_OPEN)
		return;
	w->is_wanted[0][WANTED_BRAND] = !facts_is(&o->dir.work, FACT_BRAND);
	w->is_wanted[0][WANTED_PHOTOGRAPHS] = election_pictures_count_photographs(m) > 0 &&
	                                      !facts_is(&o->dir.public, FACT_PHOTOGRAPHS);
}

static enum status take_brand(const struct online *o, const struct dir *fetched,
                              struct fault *fault)
{
	uint8_t *bytes = NULL;
	struct brand brand;
	size_t len;
	const bool is_sound = dir_read(fetched, wanted_name(0, WANTED_BRAND).text, &bytes, &len,
	                               BRAND_WIRE_BYTES) == ST_OK &&
	                      brand_decode(&brand, bytes, len) == ST_OK &&
	                      brand_matches(&brand, o->conductor.chain.manifest);

	free(bytes);
	return is_sound ? election_pictures_save_brand(&o->dir.work, &brand, fault) : ST_OK;
}

static enum status follow_home(const struct online *o, struct fault *fault)
{
	const struct dir fetched = dir_child(&o->dir.home, WANTED_FOLDER);
	const struct layout_name photographs = wanted_name(0, WANTED_PHOTOGRAPHS);
	struct wanted w = { 0 };
	enum status st = ST_OK;

	if (online_phase(o) > ONLINE_OPEN) {
		(void)dir_remove(&o->dir.public, STATE_PHOTOGRAPHS);
		(void)dir_remove(&fetched, photographs.text);
	}
	pictures_want(&w, o);
	if (w.is_wanted[0][WANTED_BRAND])
		st = take_brand(o, &fetched, fault);
	if (st == ST_OK && w.is_wanted[0][WANTED_PHOTOGRAPHS] && dir_has(&fetched, photographs.text))
		st = dir_publish(&o->dir.public, fault, STATE_PHOTOGRAPHS, &fetched, photographs.text);
	return st;
}

enum status step_pictures(struct online *o, struct fault *fault)
{
	const enum status st = o->own == 0 ? ST_OK : follow_home(o, fault);

	return st == ST_OK ? election_pictures_copy(&o->dir.public, &o->dir.work, fault) : st;
}
