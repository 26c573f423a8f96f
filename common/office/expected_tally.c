/*
 * expected_tally.c: predicts which groups of ballots a tally would have.  It runs the chain's own
 * grouping on ballot counts alone, without ciphertexts.
 */
#include "common/office/expected_tally.h"

enum status expected_tally_make(struct tally **out, const struct manifest *m,
                                const uint32_t by_style[static LIMIT_STYLES], uint64_t called_off)
{
	struct tally_cells cells;
	enum status st = tally_cells_init(&cells, m);

	*out = NULL;
	for (uint16_t s = 0; st == ST_OK && s < m->styles_len; s++) {
		const struct manifest_style *style = &m->styles[s];

		for (uint16_t c = 0; c < style->contests_len; c++)
			tally_cell_at(&cells, style->contests[c].contest, style->unit)->ballots += by_style[s];
	}
	if (st == ST_OK)
		st = tally_make(out, &cells, called_off, NULL, 0);
	tally_cells_free(&cells);
	return st;
}
