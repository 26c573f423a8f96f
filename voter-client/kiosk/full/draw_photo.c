/*
 * draw_photo.c: draws a QR code beside the text, with two modules per character cell (draw_impl.h).
 *
 * Invariant: the QR code is drawn completely or not at all. It contains the address of the
 * election's page if one is configured and fits, and otherwise only the ballot number.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/paper/qr.h"

enum { QUIET_ZONE = 2, MARGIN = 2 }; /* the QR code's quiet zone, and its distance from the text */

/* The rows available, from just above the title down to the status line or the first item. */
static uint16_t free_rows(struct drawing *d)
{
	uint16_t top = (uint16_t)(d->l.title - 1), list = draw_list_rows(d);
	uint16_t end = (uint16_t)(list == 0 ? d->l.bottom + 2 : d->l.bottom - list);

	return end > top ? (uint16_t)(end - top) : 0;
}

static void draw(struct drawing *d, const struct qr *code)
{
	static const char *const half[] = { " ", "▄", "▀", "█" };
	uint16_t side = (uint16_t)(code->side + 2 * QUIET_ZONE);
	uint16_t left = (uint16_t)(d->l.right - side + 1), top = (uint16_t)(d->l.title - 1);

	for (uint16_t row = 0; 2 * row < side; row++)
		for (uint16_t column = 0; column < side; column++) {
			int x = column - QUIET_ZONE, y = 2 * row - QUIET_ZONE;
			unsigned int dark = 2u * qr_is_dark(code, x, y) + qr_is_dark(code, x, y + 1);

			draw_text(d, (uint16_t)(top + row), (uint16_t)(left + column), GRID_CODE, half[dark]);
		}
	d->l.width = (uint16_t)(d->l.width - side - MARGIN);
	d->has_code = true;
}

void draw_photo(struct drawing *d)
{
	const char *const texts[] = { d->s->code, d->s->code_brief };
	uint16_t room;
	struct qr code;

	if (d->s->code == NULL || d->l.kind == LAYOUT_SMALL)
		return;
	room = (uint16_t)(2 * free_rows(d));
	for (size_t i = 0; i < 2 && !d->has_code; i++)
		if (qr_text(&code, texts[i], QR_RECOVERS_7) == ST_OK &&
		    code.side + 2 * QUIET_ZONE <= room &&
		    2 * (code.side + 2 * QUIET_ZONE + MARGIN) <= d->l.width)
			draw(d, &code);
}
