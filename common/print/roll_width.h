/*
 * roll_width.h: how many dots a receipt printer prints across its paper.
 *
 * A printer silently drops the dots beyond its width, and cannot be asked for it.  So a test starts
 * with the usual width, and tries narrower ones until a person can read a whole line.
 */
#ifndef KALPIS_PRINT_ROLL_WIDTH_H
#define KALPIS_PRINT_ROLL_WIDTH_H

enum {
	ROLL_WIDTH_USUAL = 512,    /* on 80 mm paper, models have 512 or 576 */
	ROLL_WIDTH_NARROW = 384,   /* most models on 58 mm paper */
	ROLL_WIDTH_NARROWEST = 360 /* those with 512 dots, on 58 mm paper */
};

/* The next width to try, or 0 if there is none. */
static inline unsigned int roll_width_narrower(unsigned int width)
{
	if (width > ROLL_WIDTH_NARROW)
		return ROLL_WIDTH_NARROW;
	return width > ROLL_WIDTH_NARROWEST ? ROLL_WIDTH_NARROWEST : 0;
}

#endif
