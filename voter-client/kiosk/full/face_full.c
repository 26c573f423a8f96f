/*
 * face_full.c: a session on a terminal: see face_full.h.
 */
#include "voter-client/kiosk/full/face_full.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/full/controller.h"
#include "voter-client/kiosk/full/font.h"
#include "voter-client/kiosk/full/tty.h"

/* Secret memory. */
struct full {
	struct controller hand;
	uint32_t keys;               /* that were pressed: bits of enum face_key */
	uint8_t size, colours;       /* as the terminal has them */
};

_Static_assert((int)SIZE_COUNT == (int)FONT_SIZES && (int)SIZE_MIDDLE == (int)FONT_USUAL,
               "a voter's sizes are the terminal's");
_Static_assert((int)COLOURS_COUNT == (int)PALETTE_CONTRAST_COUNT &&
               (int)COLOURS_WHITE_ON_BLACK == (int)PALETTE_WHITE_ON_BLACK,
               "a voter's colours are the terminal's");

/* What the voter has chosen, and for the next voter what the kiosk began with. */
static void follow_settings(struct full *f, const struct session_settings *set)
{
	if (set->colours != f->colours)
		tty_set_contrast((enum palette_contrast)set->colours);
	if (set->size != f->size)
		font_set_size(set->size);
	f->colours = set->colours;
	f->size = set->size;
}

static void put(struct controller *h)
{
	tty_show(&h->grid, h->at.row, h->at.column, !h->at.is_too_small);
}

/* For the poll worker's report: which keys work. */
static void note_key(struct full *f, const struct press *p)
{
	static const struct { enum press_kind kind; char c; enum face_key key; } keys[] = {
		{ PRESS_UP, 0, FACE_KEY_UP }, { PRESS_DOWN, 0, FACE_KEY_DOWN },
		{ PRESS_LEFT, 0, FACE_KEY_LEFT }, { PRESS_RIGHT, 0, FACE_KEY_RIGHT },
		{ PRESS_ENTER, 0, FACE_KEY_ENTER }, { PRESS_HELP, 0, FACE_KEY_HELP },
		{ PRESS_CHAR, '1', FACE_KEY_1 }, { PRESS_CHAR, '2', FACE_KEY_2 },
		{ PRESS_CHAR, 'l', FACE_KEY_LANGUAGE }, { PRESS_CHAR, 'L', FACE_KEY_LANGUAGE },
	};

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		if (p->kind == keys[i].kind && (p->kind != PRESS_CHAR || p->c == keys[i].c))
			f->keys |= 1u << keys[i].key;
}

static void full_show(void *ctx, const struct session *s)
{
	struct full *f = ctx;
	struct controller *h = &f->hand;

	follow_settings(f, &s->set);
	tty_size(&h->columns, &h->rows);
	if (controller_show(h, s, clock_mono_ms()))
		tty_flush();
	put(h);
}

static void resize(struct controller *h, const struct session *s)
{
	uint16_t columns, rows;

	tty_size(&columns, &rows);
	controller_resize(h, s, columns, rows);
	put(h);
}

/* What waited, and then what the terminal has. */
static enum status full_next(void *ctx, const struct session *s, struct session_event *event)
{
	struct full *f = ctx;
	struct controller *h = &f->hand;
	enum controller_result wish;
	uint64_t looked_ms;
	struct press p;
	enum status st;

	while ((wish = controller_wait(h, s, clock_mono_ms(), event)) == CONTROLLER_DRAWN)
		put(h);
	while (wish == CONTROLLER_NOTHING) {
		looked_ms = clock_mono_ms();
		st = tty_next(&p);
		if (st != ST_OK) {
			pace_quiet(&h->pace, looked_ms);
			return st;
		}
		note_key(f, &p);
		if (p.kind == PRESS_RESIZE)
			resize(h, s);
		else
			wish = controller_press(h, s, &p, clock_mono_ms(), event);
	}
	put(h);
	return ST_OK;
}

/* A full screen says everything itself. */
static void full_tell(void *ctx, const char *key, const char *value)
{
	(void)ctx;
	(void)key;
	(void)value;
}

static void full_forget(void *ctx)
{
	controller_forget(&((struct full *)ctx)->hand);
	tty_clear();
}

static void full_end(void *ctx)
{
	tty_stop();
	mem_secret_free(ctx);
}

enum status face_full_open(struct face *out)
{
	struct full *f = mem_secret_alloc(sizeof(*f));
	enum status st;

	if (f == NULL)
		return ST_NO_MEMORY;
	if ((st = tty_start()) != ST_OK) {
		mem_secret_free(f);
		return st;
	}
	controller_init(&f->hand);
	f->size = FONT_USUAL;
	f->colours = PALETTE_DARK_ON_LIGHT;
	*out = (struct face){ .ctx = f,
		                  .fd = TTY_FD,
		                  .keys = &f->keys,
		                  .has_switches = &f->hand.fingers.has_switches,
		                  .show = full_show,
		                  .next = full_next,
		                  .tell = full_tell,
		                  .forget = full_forget,
		                  .end = full_end,
		                  .can = { .sizes = font_has_sizes(),
		                           .colours = tty_has_contrasts(),
		                           .order = true,
		                           .statements = true,
		                           .confirms_test = true } };
	return ST_OK;
}
