/*
 * test_palette.c: the contrast of the kiosk's colours, by the formula of WCAG 2.
 */
#include "voter-client/kiosk/full/palette.h"
#include "tests/unit/lib/test.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The sixteen colours of an xterm, and of a console whose palette nobody has set. */
static const uint32_t XTERM[16] = {
	0x000000, 0xcd0000, 0x00cd00, 0xcdcd00, 0x0000ee, 0xcd00cd, 0x00cdcd, 0xe5e5e5,
	0x7f7f7f, 0xff0000, 0x00ff00, 0xffff00, 0x5c5cff, 0xff00ff, 0x00ffff, 0xffffff
};
static const uint32_t CONSOLE[16] = {
	0x000000, 0xaa0000, 0x00aa00, 0xaa5500, 0x0000aa, 0xaa00aa, 0x00aaaa, 0xaaaaaa,
	0x555555, 0xff5555, 0x55ff55, 0xffff55, 0x5555ff, 0xff55ff, 0x55ffff, 0xffffff
};

static uint32_t colour_256(uint8_t n)
{
	static const uint32_t step[6] = { 0x00, 0x5f, 0x87, 0xaf, 0xd7, 0xff };

	if (n < 16)
		return XTERM[n];
	if (n >= 232)
		return 0x010101 * (8 + 10 * (uint32_t)(n - 232));
	n = (uint8_t)(n - 16);
	return step[n / 36] << 16 | step[n / 6 % 6] << 8 | step[n % 6];
}

static uint32_t colour_own(enum palette_contrast contrast, uint8_t n)
{
	uint8_t rgb[3];

	palette_mix(rgb, contrast, n);
	return (uint32_t)rgb[0] << 16 | (uint32_t)rgb[1] << 8 | rgb[2];
}

static double luminance(uint32_t rgb)
{
	static const double weight[3] = { 0.2126, 0.7152, 0.0722 };
	double sum = 0;

	for (int i = 0; i < 3; i++) {
		double v = (double)(rgb >> (16 - 8 * i) & 0xff) / 255;

		sum += weight[i] * (v <= 0.03928 ? v / 12.92 : pow((v + 0.055) / 1.055, 2.4));
	}
	return sum;
}

static double ratio(uint32_t a, uint32_t b)
{
	double one = luminance(a) + 0.05, other = luminance(b) + 0.05;

	return one > other ? one / other : other / one;
}

static const char *const NAME[GRID_ATTR_COUNT] = {
	"normal", "strong", "title", "warn", "focus", "edge", "hole", "chosen", "soft", "line", "strip",
	"strip, here", "sign", "code"
};

static uint32_t colour(enum palette_contrast contrast, enum palette_depth depth, uint8_t n)
{
	return depth == PALETTE_OWN ? colour_own(contrast, n) : colour_256(n);
}

/* Lists each cell attribute's colour numbers, and their RGB values in an xterm. */
static void colours_match_their_snapshot(void **state)
{
	static const char path[] = "tests/screens/colours.txt";
	static const char *const contrast[] = { "dark on light", "light on dark", "black on white",
	                                        "white on black" };
	static const char *const depth[] = { "256", "16", "8", "mixed" };
	static char sheet[32768], approved[32768];
	bool writes = getenv("WRITE_SCREENS") != NULL;
	FILE *f = fopen(path, writes ? "w" : "r");
	size_t len = 0;

	assert_non_null(f);
	for (enum palette_contrast c = 0; c < PALETTE_CONTRAST_COUNT; c++)
		for (enum palette_depth d = 0; d < PALETTE_DEPTH_COUNT; d++)
			for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++) {
				struct palette i = palette_of(c, d, a);

				len += (size_t)snprintf(sheet + len, sizeof(sheet) - len,
				                        "%s, %s colours, %s: %u on %u%s, #%06x on #%06x\n",
				                        contrast[c], depth[d], NAME[a], i.ink, i.paper,
				                        i.is_bold ? ", bold" : "", colour(c, d, i.ink),
				                        colour(c, d, i.paper));
				assert_true(len < sizeof(sheet));
			}
	if (writes)
		assert_int_equal(fwrite(sheet, 1, len, f), len);
	else
		approved[fread(approved, 1, sizeof(approved) - 1, f)] = '\0';
	assert_int_equal(fclose(f), 0);
	assert_string_equal(writes ? sheet : approved, sheet);
}

static bool is_informative(enum grid_attr attr)
{
	return attr != GRID_LINE && attr != GRID_EDGE;
}

/* The lowest contrast among the attributes that carry information. */
static double lowest(enum palette_contrast contrast, enum palette_depth depth,
                     const uint32_t *palette)
{
	double least = 21;

	for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++) {
		struct palette i = palette_of(contrast, depth, a);
		double r = depth == PALETTE_OWN ?
		           ratio(colour_own(contrast, i.ink), colour_own(contrast, i.paper)) :
		           palette == NULL ? ratio(colour_256(i.ink), colour_256(i.paper)) :
		           ratio(palette[i.ink], palette[i.paper]);

		if (is_informative(a) && r < least)
			least = r;
	}
	return least;
}

static void information_has_a_contrast_of_ten(void **state)
{
	for (enum palette_contrast c = 0; c < PALETTE_CONTRAST_COUNT; c++) {
		assert_true(lowest(c, PALETTE_256, NULL) >= 10);
		assert_true(lowest(c, PALETTE_OWN, NULL) >= 10);
		assert_true(lowest(c, PALETTE_16, XTERM) >= 10);
		assert_true(lowest(c, PALETTE_16, CONSOLE) >= 10);
		assert_true(lowest(c, PALETTE_8, XTERM) >= 10);
	}
	/* Checks the formula on pairs with known low contrast. */
	assert_true(ratio(CONSOLE[7], CONSOLE[0]) < 10);
	assert_true(ratio(XTERM[1], XTERM[15]) < 6);
}

static void monochrome_uses_only_black_and_white(void **state)
{
	for (enum palette_contrast c = PALETTE_BLACK_ON_WHITE; c <= PALETTE_WHITE_ON_BLACK; c++)
		for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++) {
			struct palette i = palette_of(c, PALETTE_256, a);

			assert_true(ratio(colour_256(i.ink), colour_256(i.paper)) > 20.9);
			i = palette_of(c, PALETTE_16, a);
			assert_true(ratio(CONSOLE[i.ink], CONSOLE[i.paper]) > 20.9);
		}
}

/* A terminal of eight or sixteen colours shows bold black as grey. */
static void bold_changes_no_colour(void **state)
{
	for (enum palette_contrast c = 0; c < PALETTE_CONTRAST_COUNT; c++)
		for (enum palette_depth d = 0; d < PALETTE_DEPTH_COUNT; d++)
			for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++) {
				struct palette i = palette_of(c, d, a);

				assert_true(!i.is_bold || i.ink >= 16);
			}
	assert_true(palette_of(PALETTE_DARK_ON_LIGHT, PALETTE_256, GRID_TITLE).is_bold);
}

static bool is_the_same(struct palette a, struct palette b)
{
	return a.ink == b.ink && a.paper == b.paper;
}

static void only_the_focus_has_a_filled_background(void **state)
{
	for (enum palette_contrast c = 0; c < PALETTE_CONTRAST_COUNT; c++)
		for (enum palette_depth d = 0; d < PALETTE_DEPTH_COUNT; d++) {
			struct palette focus = palette_of(c, d, GRID_FOCUS), edge = palette_of(c, d, GRID_EDGE);

			for (enum grid_attr a = 0; a < GRID_ATTR_COUNT; a++)
				assert_true(a == GRID_FOCUS || a == GRID_CODE ||
				            palette_of(c, d, a).paper != focus.paper);
			/* The focus's border has the focus's colour, on the normal background. */
			assert_int_equal(edge.ink, focus.paper);
			assert_int_equal(edge.paper, palette_of(c, d, GRID_NORMAL).paper);
			assert_false(is_the_same(focus, palette_of(c, d, GRID_HOLE)));
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(information_has_a_contrast_of_ten),
		cmocka_unit_test(monochrome_uses_only_black_and_white),
		cmocka_unit_test(colours_match_their_snapshot),
		cmocka_unit_test(bold_changes_no_colour),
		cmocka_unit_test(only_the_focus_has_a_filled_background),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
