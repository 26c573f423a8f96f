/*
 * palette.h: the kiosk's colours: four contrast settings, for terminals with 256, 16 and 8 colours.
 *
 * Everything that carries information has a contrast ratio of at least 10:1, and two settings use
 * only black and white (kiosk.md: K2).  test_palette computes the ratios.
 *
 * Invariant: only the focused item is a filled block, and no meaning depends on colour alone.
 */
#ifndef KALPIS_FULL_PALETTE_H
#define KALPIS_FULL_PALETTE_H

#include "voter-client/kiosk/full/grid.h"

#include <stdbool.h>

/* In the order in which the voter cycles through them. */
enum palette_contrast {
	PALETTE_DARK_ON_LIGHT,
	PALETTE_LIGHT_ON_DARK,
	PALETTE_BLACK_ON_WHITE,
	PALETTE_WHITE_ON_BLACK,
	PALETTE_CONTRAST_COUNT
};

/* The terminal's colour support. */
enum palette_depth {
	PALETTE_256,       /* xterm's colours */
	PALETTE_16,        /* the standard sixteen, whose exact shades vary */
	PALETTE_8,
	PALETTE_OWN,       /* eight redefinable colours: see palette_mix */
	PALETTE_DEPTH_COUNT
};

enum { PALETTE_OWN_COLOURS = 8 };

struct palette {
	uint8_t ink;   /* foreground colour number */
	uint8_t paper;   /* background colour number */
	bool is_bold;
};

struct palette palette_of(enum palette_contrast contrast, enum palette_depth depth,
                          enum grid_attr attr);
/* Red, green and blue (0 to 255) of colour i of PALETTE_OWN. */
void palette_mix(uint8_t rgb[static 3], enum palette_contrast contrast, uint8_t i);

#endif
