/*
 * palette.c: a colour table for each contrast setting and terminal type.
 *
 * Each setting has eight colours, one for each purpose in enum use. The colour numbers depend on
 * the terminal.
 */
#include "voter-client/kiosk/full/palette.h"

#include <assert.h>

/* The uses of the eight colours.  TEXT and PAPER (the background) have the numbers of black and
 * white in the standard palette. */
enum use { TEXT, WARN, LINE, SOFT, FOCUS, CHOSEN, STRIP, PAPER, USES };

_Static_assert((int)USES == (int)PALETTE_OWN_COLOURS, "a palette holds every use");

static const uint8_t COLOUR[PALETTE_CONTRAST_COUNT][PALETTE_OWN][USES] = {
	[PALETTE_DARK_ON_LIGHT] = {
		[PALETTE_256] = { [TEXT] = 16, [WARN] = 88, [LINE] = 242, [SOFT] = 237, [FOCUS] = 18,
		                  [CHOSEN] = 189, [STRIP] = 254, [PAPER] = 231 },
		/* Red and blue have too little contrast on white, and light grey varies between
		 * terminals. */
		[PALETTE_16] = { [CHOSEN] = 15, [STRIP] = 15, [PAPER] = 15 },
		[PALETTE_8] = { [CHOSEN] = 7, [STRIP] = 7, [PAPER] = 7 },
	},
	[PALETTE_LIGHT_ON_DARK] = {
		[PALETTE_256] = { [TEXT] = 255, [WARN] = 217, [LINE] = 246, [SOFT] = 251, [FOCUS] = 222,
		                  [CHOSEN] = 236, [STRIP] = 236, [PAPER] = 233 },
		[PALETTE_16] = { [TEXT] = 15, [WARN] = 11, [LINE] = 7, [SOFT] = 15, [FOCUS] = 11 },
		[PALETTE_8] = { [TEXT] = 7, [WARN] = 7, [LINE] = 7, [SOFT] = 7, [FOCUS] = 7 },
	},
	[PALETTE_BLACK_ON_WHITE] = {
		[PALETTE_256] = { [TEXT] = 16, [WARN] = 16, [LINE] = 16, [SOFT] = 16, [FOCUS] = 16,
		                  [CHOSEN] = 231, [STRIP] = 231, [PAPER] = 231 },
		[PALETTE_16] = { [CHOSEN] = 15, [STRIP] = 15, [PAPER] = 15 },
		[PALETTE_8] = { [CHOSEN] = 7, [STRIP] = 7, [PAPER] = 7 },
	},
	[PALETTE_WHITE_ON_BLACK] = {
		[PALETTE_256] = { [TEXT] = 231, [WARN] = 231, [LINE] = 231, [SOFT] = 231, [FOCUS] = 231,
		                  [CHOSEN] = 16, [STRIP] = 16, [PAPER] = 16 },
		[PALETTE_16] = { [TEXT] = 15, [WARN] = 15, [LINE] = 15, [SOFT] = 15, [FOCUS] = 15 },
		[PALETTE_8] = { [TEXT] = 7, [WARN] = 7, [LINE] = 7, [SOFT] = 7, [FOCUS] = 7 },
	},
};

/* The colour of focused text: that of the background, or pure black where this gives more
 * contrast. */
static uint8_t ink_on_focus(enum palette_contrast contrast, enum palette_depth depth)
{
	if (depth == PALETTE_OWN)
		return PAPER;
	return contrast == PALETTE_LIGHT_ON_DARK &&
	       depth == PALETTE_256 ? 16 : COLOUR[contrast][depth][PAPER];
}

struct palette palette_of(enum palette_contrast contrast, enum palette_depth depth,
                          enum grid_attr attr)
{
	static const struct { enum use ink, paper; bool is_bold; } role[GRID_ATTR_COUNT] = {
		[GRID_NORMAL] = { TEXT, PAPER, false }, [GRID_STRONG] = { TEXT, PAPER, true },
		[GRID_TITLE] = { TEXT, PAPER, true }, [GRID_WARN] = { WARN, PAPER, true },
		[GRID_FOCUS] = { PAPER, FOCUS, true }, [GRID_EDGE] = { FOCUS, PAPER, true },
		/* GRID_HOLE is an unfilled cell within the focused item. */
		[GRID_HOLE] = { TEXT, PAPER, true }, [GRID_CHOSEN] = { TEXT, CHOSEN, true },
		[GRID_SOFT] = { SOFT, PAPER, false }, [GRID_LINE] = { LINE, PAPER, false },
		[GRID_STRIP] = { TEXT, STRIP, false }, [GRID_STRIP_HERE] = { TEXT, STRIP, true },
		[GRID_SIGN] = { TEXT, PAPER, false }, [GRID_CODE] = { TEXT, PAPER, false },
	};
	/* With few colours, terminals draw bold text in another colour, such as grey for black. */
	struct palette out = { .is_bold = role[attr].is_bold && depth == PALETTE_256 };

	bool is_inverted = attr == GRID_CODE &&   /* a QR code is always dark on light */
	                   (contrast == PALETTE_LIGHT_ON_DARK || contrast == PALETTE_WHITE_ON_BLACK);
	enum use ink = is_inverted ? role[attr].paper : role[attr].ink;
	enum use paper = is_inverted ? role[attr].ink : role[attr].paper;

	assert(contrast < PALETTE_CONTRAST_COUNT);
	assert(depth < PALETTE_DEPTH_COUNT);
	out.ink = depth == PALETTE_OWN ? (uint8_t)ink : COLOUR[contrast][depth][ink];
	out.paper = depth == PALETTE_OWN ? (uint8_t)paper : COLOUR[contrast][depth][paper];
	if (attr == GRID_FOCUS)
		out.ink = ink_on_focus(contrast, depth);
	return out;
}

/* Colour n >= 16 of xterm's 256. */
static void mix_256(uint8_t rgb[static 3], unsigned int n)
{
	static const uint8_t step[6] = { 0, 95, 135, 175, 215, 255 };

	if (n >= 232) {
		rgb[0] = rgb[1] = rgb[2] = (uint8_t)(8 + 10 * (n - 232));
		return;
	}
	rgb[0] = step[(n - 16) / 36];
	rgb[1] = step[(n - 16) / 6 % 6];
	rgb[2] = step[(n - 16) % 6];
}

void palette_mix(uint8_t rgb[static 3], enum palette_contrast contrast, uint8_t i)
{
	assert(contrast < PALETTE_CONTRAST_COUNT);
	assert(i < PALETTE_OWN_COLOURS);
	mix_256(rgb, COLOUR[contrast][PALETTE_256][i]);
}
