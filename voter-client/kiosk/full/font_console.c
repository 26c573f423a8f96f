/*
 * font_console.c: fonts on the Linux console (font.h).  setfont, from the package kbd, loads a
 * font.  The kernel's ioctls save and restore the original font, and list a font's characters.
 */
#include "voter-client/kiosk/full/font.h"

#include "common/base/subprocess.h"

#include <errno.h>
#include <linux/kd.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum {
	GLYPHS = 512,
	SIDE = 32,       /* pixels: the largest glyph before Linux 6.3 */
	TALL_WIDTH = 64, /* and since then */
	TALL_HEIGHT = 128,
	SET_TALL = 4, /* KD_FONT_OP_SET_TALL, which older headers lack */
	GET_TALL = 5,
	GLYPH_BYTES = TALL_WIDTH * TALL_HEIGHT / 8,
	PAIRS = 8 * GLYPHS, /* several characters may share a glyph */
	CODES = 0x10000,
	NAME_BYTES = 128
};

static const char SETFONT[] = "/usr/bin/setfont";
/* Cells 12, 14 and 16 pixels wide give capitals of 4.2, 5.0 and 5.5 mm on a 24-inch screen. */
static const char *const FONT[FONT_SIZES] = { "24x12", "28x14", "32x16", "32x16" };

static unsigned char glyphs[GLYPHS * GLYPH_BYTES];
static struct console_font_op saved;      /* the original font; `map` has its characters */
static struct unipair pairs[PAIRS];
static struct unimapdesc map;
static unsigned char known[CODES / 8];    /* bitmap of the current font's characters */
static bool has_sizes, is_saved;

/* A machine may have fonts that suit its own screen, as the bootable drive has. */
static void name_of(char out[static NAME_BYTES], uint8_t size)
{
	(void)snprintf(out, NAME_BYTES, "/etc/kalpis/console-fonts/%u.psf.gz", size + 1U);
	if (access(out, R_OK) != 0)
		(void)snprintf(out, NAME_BYTES, "/usr/share/consolefonts/Uni2-TerminusBold%s.psf.gz",
		               FONT[size]);
}

static bool read_map(struct unimapdesc *out, struct unipair pair[static PAIRS])
{
	*out = (struct unimapdesc){ .entry_ct = PAIRS, .entries = pair };
	if (ioctl(STDOUT_FILENO, GIO_UNIMAP, out) != 0)
		return false;
	memset(known, 0, sizeof(known));
	for (unsigned short i = 0; i < out->entry_ct; i++)
		known[pair[i].unicode / 8] |= (unsigned char)(1 << pair[i].unicode % 8);
	return true;
}

static bool get_font(unsigned int op, unsigned int width, unsigned int height)
{
	saved = (struct console_font_op){
		.op = op, .width = width, .height = height, .charcount = GLYPHS, .data = glyphs
	};
	return ioctl(STDOUT_FILENO, KDFONTOP, &saved) == 0;
}

/* The kernel spaces the glyphs of a tall font by the height that it is given.  So the font is read
 * again with its true height, which is the spacing that SET_TALL expects. */
static bool save_font(void)
{
	return get_font(KD_FONT_OP_GET, SIDE, SIDE) || (get_font(GET_TALL, TALL_WIDTH, TALL_HEIGHT) &&
	                                                get_font(GET_TALL, saved.width, saved.height));
}

/* Linux cannot return every font that it can load, such as one of 48 by 24 pixels.  The sizes are
 * still offered then, and the usual one remains at the end. */
static bool find_sizes(void)
{
	char name[NAME_BYTES];

	is_saved = save_font();
	if ((!is_saved && errno == ENOSYS) || access(SETFONT, X_OK) != 0)
		return false;
	for (uint8_t i = 0; i < FONT_SIZES; i++) {
		name_of(name, i);
		if (access(name, R_OK) != 0)
			return false;
	}
	return true;
}

bool font_console_start(void)
{
	if (!read_map(&map, pairs))
		return false;
	has_sizes = find_sizes();
	return true;
}

bool font_console_has_sizes(void)
{
	return has_sizes;
}

void font_console_set_size(uint8_t size)
{
	static struct unipair now[PAIRS];
	struct unimapdesc new_map;
	char name[NAME_BYTES];

	if (!has_sizes)
		return;
	name_of(name, size);
	/* If the font cannot be loaded, the current one stays. */
	(void)subprocess_run(&(struct subprocess){ .argv = ARGV(SETFONT, name) });
	(void)read_map(&new_map, now);
}

void font_console_stop(void)
{
	struct unimapinit clear = { 0 };

	if (!has_sizes || !is_saved)
		return;
	saved.op = saved.op == GET_TALL ? SET_TALL : KD_FONT_OP_SET;
	if (ioctl(STDOUT_FILENO, KDFONTOP, &saved) == 0 &&
	    ioctl(STDOUT_FILENO, PIO_UNIMAPCLR, &clear) == 0)
		(void)ioctl(STDOUT_FILENO, PIO_UNIMAP, &map);
}

bool font_console_has(uint32_t code)
{
	return code < CODES && (known[code / 8] >> code % 8 & 1) != 0;
}
