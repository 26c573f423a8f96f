/*
 * kiosk_texts.c: prints what the kiosk shows a voter who asks for the details of each contest.
 *
 * Usage: kiosk_texts MANIFEST plain|full.  Of the full screen, it prints every page.
 */
#include "tests/unit/lib/ui_sim.h"

#include "common/base/file.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/plain/plain.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { COLUMNS = 160, ROWS = 50 };

static void put(void *ctx, const char *text, size_t len)
{
	(void)fwrite(text, 1, len, ctx);
}

static void print_pages(const struct screen *screen)
{
	static struct grid grid;
	static struct draw_place at;
	char row[GRID_ROW_BYTES];
	uint16_t page = 0;

	do {
		draw_screen(&grid, &at, screen, COLUMNS, ROWS, page++);
		for (uint16_t i = 0; i < grid.rows; i++) {
			(void)grid_row_text(&grid, i, row);
			puts(row);
		}
	} while (page <= at.reading_pages);
}

static void print_contest(struct ui_sim *p, bool is_plain)
{
	if (!p->s->shows_details)
		ui_sim_step(p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_DETAILS });
	session_screen(p->s, &p->h->screen);
	if (is_plain)
		plain_ask(&(struct plain_out){ .put = put, .ctx = stdout }, p->s, &p->h->screen, 0);
	else
		print_pages(&p->h->screen);
	ui_sim_step(p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
}

int main(int argc, char **argv)
{
	struct manifest *m;
	struct refusal why;
	struct ui_sim p;
	uint8_t *bytes;
	size_t len;

	if (argc != 3 || crypto_init() != ST_OK || file_read(argv[1], &bytes, &len, 1 << 20) != ST_OK ||
	    manifest_load(&m, &why, bytes, len) != ST_OK || !ui_sim_make(&p))
		return 1;
	ui_sim_begin(&p, m, COLUMNS, ROWS, false);
	ui_sim_enter(&p);
	for (uint16_t i = 0; i < m->contests_len; i++)
		print_contest(&p, strcmp(argv[2], "plain") == 0);
	ui_sim_free(&p);
	manifest_free(m);
	free(bytes);
	return 0;
}
