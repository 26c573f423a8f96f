/*
 * test_font.c: fonts and key repeat on the Linux console, which this test simulates.
 */
#include "common/base/subprocess.h"
#include "common/define/manifest.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/full/font.h"
#include "voter-client/kiosk/full/letters.h"
#include "voter-client/kiosk/full/repeat.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/kd.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

int __wrap_ioctl(int fd, unsigned long request, void *arg);
int __wrap_access(const char *path, int mode);
int __wrap_subprocess_run(const struct subprocess *s);

/* --- the console ----------------------------------------------------------------------------- */

/* Glyphs beyond ASCII, as in Debian's Uni2-Terminus: ë, an arrow, a triangle and a heavy line. */
static const unsigned short EXTRA[] = { 0xeb, 0x2191, 0x25b6, 0x2501 };
enum { EXTRA_LEN = sizeof(EXTRA) / sizeof(EXTRA[0]), FIRST = ' ', ASCII_LEN = 95 };

static bool is_console, has_fonts, has_own_fonts;
static int get_error;                       /* of every attempt to read the font, or 0 */
static unsigned int first_height = 16;
static unsigned int spacing;                /* of the glyphs that were last read */
static char font[160];                      /* the last one that was loaded */
static unsigned int font_height, map_len;   /* as restored at the end */
static struct kbd_repeat repeat = { .delay = 1000, .period = 100 };

static int answer_map(struct unimapdesc *map)
{
	if (!is_console || map->entry_ct < ASCII_LEN + EXTRA_LEN)
		return -1;
	map->entry_ct = ASCII_LEN + EXTRA_LEN;
	for (unsigned short i = 0; i < map->entry_ct; i++)
		map->entries[i].unicode = i < ASCII_LEN ? (unsigned short)(FIRST + i) :
		                          EXTRA[i - ASCII_LEN];
	return 0;
}

/* Like the kernel, applies only positive values and returns the resulting settings. */
static void answer_repeat(struct kbd_repeat *wanted)
{
	repeat.delay = wanted->delay > 0 ? wanted->delay : repeat.delay;
	repeat.period = wanted->period > 0 ? wanted->period : repeat.period;
	*wanted = repeat;
}

/* Operations 4 and 5 set and get a font with glyphs that are not spaced by 32 rows. */
static int answer_font(struct console_font_op *op)
{
	const unsigned int wanted = op->op >= 4 ? op->height : 32;

	if (get_error != 0) {
		errno = get_error;
		return -1;
	}
	if (op->op == KD_FONT_OP_SET || op->op == 4) {
		assert_int_equal(wanted, spacing);
		font_height = op->height;
		return 0;
	}
	if (wanted < first_height)
		return -1;
	spacing = wanted;
	op->height = first_height;
	return 0;
}

int __wrap_ioctl(int fd, unsigned long request, void *arg)
{
	(void)fd;
	if (request == GIO_UNIMAP)
		return answer_map(arg);
	if (!is_console)
		return -1;
	if (request == KDKBDREP)
		answer_repeat(arg);
	if (request == PIO_UNIMAP)
		map_len = ((struct unimapdesc *)arg)->entry_ct;
	return request == KDFONTOP ? answer_font(arg) : 0;
}

int __wrap_access(const char *path, int mode)
{
	(void)mode;
	if (strstr(path, "/etc/kalpis/") != NULL)
		return has_own_fonts ? 0 : -1;
	return has_fonts && (strstr(path, "setfont") || strstr(path, "Uni2")) ? 0 : -1;
}

int __wrap_subprocess_run(const struct subprocess *s)
{
	assert_string_equal(s->argv[0], "/usr/bin/setfont");
	(void)snprintf(font, sizeof(font), "%s", s->argv[1]);
	return 0;
}

/* Calls font_start with the terminal redirected to /dev/null. */
static void start(bool console, bool fonts)
{
	int kept_in = dup(STDIN_FILENO), kept_out = dup(STDOUT_FILENO);
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);

	is_console = console;
	has_fonts = fonts;
	(void)fflush(stdout);
	assert_true(dup2(null, STDIN_FILENO) >= 0 && dup2(null, STDOUT_FILENO) >= 0);
	(void)font_start();
	assert_true(dup2(kept_in, STDIN_FILENO) >= 0 && dup2(kept_out, STDOUT_FILENO) >= 0);
	(void)close(null);
	(void)close(kept_in);
	(void)close(kept_out);
}

/* --- tests ------------------------------------------------------------------------------------ */

static void missing_symbols_get_a_substitute(void **state)
{
	start(true, true);
	assert_int_equal(font_instead('a'), 'a');
	assert_int_equal(font_instead(0x2191), 0x2191);
	assert_int_equal(font_instead(0x25ba), 0x25b6);
	assert_int_equal(font_instead(0x2584), 0x2501);
	assert_int_equal(font_instead(0x25c4), 0);      /* falls back to ASCII */
	start(false, true);
	assert_int_equal(font_instead(0x25c4), 0x25c4);
}

static void the_font_is_enlarged_and_restored(void **state)
{
	start(true, false);
	assert_false(font_has_sizes());
	start(false, true);
	assert_false(font_has_sizes());
	start(true, true);
	assert_true(font_has_sizes());
	assert_non_null(strstr(font, "28x14"));
	font_set_size(FONT_SIZES - 1);
	assert_non_null(strstr(font, "32x16"));
	font_height = map_len = 0;
	font_stop();
	assert_int_equal(font_height, 16);
	assert_int_equal(map_len, ASCII_LEN + EXTRA_LEN);
	assert_false(font_has_sizes());
}

static void a_machine_has_its_own_fonts_and_a_tall_one_is_restored(void **state)
{
	has_own_fonts = true;
	first_height = 48;
	start(true, true);
	assert_string_equal(font, "/etc/kalpis/console-fonts/2.psf.gz");
	font_set_size(FONT_SIZES - 1);
	assert_string_equal(font, "/etc/kalpis/console-fonts/4.psf.gz");
	font_stop();
	assert_int_equal(font_height, 48);
}

static void a_font_that_cannot_be_saved_leaves_the_sizes(void **state)
{
	get_error = ENOSYS;
	start(true, true);
	assert_false(font_has_sizes());
	get_error = EINVAL;
	start(true, true);
	assert_true(font_has_sizes());
	get_error = 0;
	font_height = 0;
	font_stop();
	assert_int_equal(font_height, 0);
}

static void a_held_key_repeats_soon(void **state)
{
	is_console = false;
	repeat_start();
	assert_int_equal(repeat.delay, 1000);
	is_console = true;
	repeat_start();
	assert_true(repeat.delay <= 250 && repeat.period <= 50);
	repeat_stop();
	assert_int_equal(repeat.delay, 1000);
	assert_int_equal(repeat.period, 100);
}

static void missing_glyphs_are_reported_before_opening(void **state)
{
	struct manifest m = { .title = { { "Council", "Zoë" } }, .languages_len = 2 };
	struct legible_gap gap;

	start(true, true);
	assert_true(letters_check(&gap, &m));
	m.title.in[1] = "Łódź";
	assert_false(letters_check(&gap, &m));
	assert_string_equal(gap.letter, "Ł");
	assert_string_equal(gap.text, "Łódź");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(missing_symbols_get_a_substitute),
		cmocka_unit_test(the_font_is_enlarged_and_restored),
		cmocka_unit_test(a_machine_has_its_own_fonts_and_a_tall_one_is_restored),
		cmocka_unit_test(a_font_that_cannot_be_saved_leaves_the_sizes),
		cmocka_unit_test(a_held_key_repeats_soon),
		cmocka_unit_test(missing_glyphs_are_reported_before_opening),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
