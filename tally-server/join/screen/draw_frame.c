/*
 * draw_frame.c: draws the fixed frame (display.h): the title, the steps, the computers, one panel,
 * the action, and the keys.  The computers take less room as the panel needs more.
 */
#include "tally-server/join/screen/display.h"

#include "common/base/clock.h"
#include "common/desk/workspace.h"
#include "common/prompt/busy.h"
#include "tally-server/join/screen/public_view.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { ROWS_MIN = 16, COLUMNS_MIN = 50, LEFT = 2, GAP = 2, MARK = 2, USUAL_ROWS = 24 };
enum { CHIP_ROWS = 3, BESIDE_MIN = 44, METER_COLUMNS = 76, DIGIT_ROWS = 5, DIGIT_COLUMNS = 8 };
enum { REVEAL_MS = 1500, SPIN_MS = 150, SPINNER_CELLS = 5, QR_BESIDE_COLUMNS = 96 };

static int inner_columns(void)
{
	return canvas_columns() - 2 * LEFT;
}

static int rows_of(const struct pane *p)
{
	return pane_draw_in(p, (struct pane_box){ .column = LEFT, .columns = inner_columns() });
}

static void draw_rule(int row, const char *left, const char *right, const char *title)
{
	(void)canvas_repeat(row, 0, canvas_columns() - 1, STYLE_FAINT, "─");
	(void)canvas_put(row, 0, 1, STYLE_FAINT, left);
	(void)canvas_put(row, canvas_columns() - 1, 1, STYLE_FAINT, right);
	if (title[0] != '\0')
		(void)canvas_put(row, LEFT, inner_columns(), STYLE_ACCENT, phrase(" %.999s ", title).text);
}

static void draw_head(const struct shown_election *e)
{
	const char *title = e->title.text[0] != '\0' ? e->title.text : "Kalpis";
	const int columns = canvas_columns(), user = columns - 1 - canvas_width(e->user.text);
	int at = LEFT;

	(void)canvas_repeat(0, 0, columns, STYLE_BANNER, " ");
	if (canvas_put(0, 1, columns - 2, STYLE_BANNER, title) + GAP <= user)
		(void)canvas_put(0, user, columns, STYLE_BANNER, e->user.text);
	for (int row = 2; row < canvas_rows() - 2; row++) {
		(void)canvas_put(row, 0, 1, STYLE_FAINT, "│");
		(void)canvas_put(row, columns - 1, 1, STYLE_FAINT, "│");
	}
	draw_rule(1, "┌", "┐", "");
	draw_rule(canvas_rows() - 2, "└", "┘", "");
	if (e->step == 0)
		return;
	for (int step = 1; step <= TURN_STEPS; step++)
		at = canvas_put(1, at, 2,
		                step < e->step  ? STYLE_GOOD :
		                step == e->step ? STYLE_ACCENT :
		                                  STYLE_FAINT,
		                step <= e->step ? " ●" : " ○");
	(void)canvas_put(1, at, columns - at - 1, STYLE_STRONG,
	                 phrase("  %.999s ", e->stage.text).text);
}

/* --- the computers --------------------------------------------------------------------------- */

/* From the most to the least detailed.  A computer without a row is a name with its mark. */
enum density { ROWS_FOR_ALL, ROWS_FOR_TROUBLE, STATES_OF_TROUBLE, NAMES_ONLY };

enum name_order { NAMES_ALIGNED, NAMES_PACKED };

static bool has_row(const struct shown_computer *c, enum density density)
{
	return density == ROWS_FOR_ALL || (density != NAMES_ONLY && c->mark == MARK_TROUBLE);
}

static void draw_name(const struct shown_computer *c, int row, int column, int columns)
{
	(void)canvas_put(row, column, 1, c->style,
	                 c->mark == MARK_WORKS  ? "●" :
	                 c->mark == MARK_ABSENT ? "○" :
	                                          "!");
	(void)canvas_put(row, column + MARK, columns - MARK,
	                 c->mark == MARK_WORKS ? STYLE_PLAIN : c->style, c->name.text);
}

/* These two draw the rows that the box has, and return how many they need. */
static int draw_names(const struct shown_election *e, enum density density, struct pane_box box,
                      enum name_order order)
{
	int widest = 0, row = 0, at = 0;

	for (int i = 0; i < e->computers; i++)
		if (!has_row(&e->computer[i], density))
			widest = MAX(widest, canvas_width(e->computer[i].name.text));
	/* Trouble comes first among packed names, because there may be no room for the last. */
	for (int i = 0; i < 2 * e->computers; i++) {
		const struct shown_computer *c = &e->computer[i % e->computers];
		const int width = MARK + (order == NAMES_ALIGNED ? widest : canvas_width(c->name.text));

		if (has_row(c, density) ||
		    (order == NAMES_ALIGNED || c->mark == MARK_TROUBLE) != (i < e->computers))
			continue;
		if (at > 0 && at + width > box.columns) {
			row++;
			at = 0;
		}
		if (row < box.rows)
			draw_name(c, box.row + row, box.column + at, box.columns - at);
		at += width + GAP;
	}
	return row + (at > 0);
}

static int draw_computers(const struct shown_election *e, enum density density, struct pane_box box)
{
	const struct pane_box none = { .columns = box.columns };
	int names = 0, roles = 0, state;
	int row = draw_names(e, density, box,
	                     draw_names(e, density, none, NAMES_ALIGNED) <= 2 ? NAMES_ALIGNED :
	                                                                        NAMES_PACKED);

	for (const struct shown_computer *c = e->computer; c < e->computer + e->computers; c++) {
		names = MAX(names, has_row(c, density) ? MARK + canvas_width(c->name.text) + GAP : 0);
		roles = MAX(roles, density == ROWS_FOR_ALL ? canvas_width(c->role.text) + GAP : 0);
	}
	state = MIN(names + roles, box.columns * 2 / 3);
	roles = state < names + roles ? 0 : roles;
	state = MIN(names + roles, state);
	for (const struct shown_computer *c = e->computer; c < e->computer + e->computers; c++) {
		struct pane_line line = { .text = (char *)c->state.text, .style = c->style };
		struct pane_box beside = { box.row + row, box.rows - row, box.column + state,
			                       .columns = box.columns - state };
		const int indent = box.columns - state < BESIDE_MIN + talk_indent(TALK_WAIT) ? MARK : state;

		if (!has_row(c, density))
			continue;
		if (row < box.rows) {
			draw_name(c, beside.row, box.column, state - roles - 1);
			(void)canvas_put(beside.row, beside.column - roles, roles, STYLE_FAINT, c->role.text);
		}
		row += pane_draw_in(&(struct pane){ &line, 1 }, beside);
		if (density != STATES_OF_TROUBLE)
			row += pane_draw_in(&c->obstacles,
			                    (struct pane_box){ box.row + row, box.rows - row,
			                                       box.column + indent,
			                                       .columns = box.columns - indent });
	}
	return row;
}

/* The full table gets the `spare` rows, and trouble the `most`.  Takes the rows from the box. */
static enum density place_computers(const struct shown_election *e, struct pane_box *box, int spare,
                                    int most)
{
	struct pane_box part = { box->row, 0, box->column, .columns = box->columns };
	enum density density = ROWS_FOR_ALL;

	while (density < NAMES_ONLY &&
	       draw_computers(e, density, part) > (density == ROWS_FOR_ALL ? spare : most))
		density++;
	part.rows = MIN(draw_computers(e, density, part), MAX(most, box->rows / 3));
	if (density == ROWS_FOR_ALL)
		part.rows = draw_computers(e, density, (struct pane_box){ .columns = box->columns });
	(void)draw_computers(e, density, part);
	box->row += part.rows;
	box->rows -= part.rows;
	return density;
}

/* --- the panel ------------------------------------------------------------------------------- */

/* Before there are steps, the title takes their place. */
static void begin_panel(const struct display *d, struct pane_box *box, const char *title)
{
	if (box->row == 2 && d->now.step == 0)
		draw_rule(1, "┌", "┐", title);
	if (box->row == 2 && (d->now.step == 0 || title[0] == '\0'))
		return;
	draw_rule(box->row++, "├", "┤", title);
	box->rows--;
}

static int draw_number(int number, int row, int column)
{
	/* Each octal digit is a row of three squares. */
	static const unsigned int SHAPES[] = { 075557, 026227, 071747, 071717, 055711,
		                                   074717, 074757, 071111, 075757, 075717 };
	const struct phrase digits = phrase("%d", number);

	for (const char *digit = digits.text; *digit != '\0'; digit++, column += DIGIT_COLUMNS)
		for (int i = 0; i < 3 * DIGIT_ROWS; i++)
			if ((SHAPES[*digit - '0'] >> (3 * DIGIT_ROWS - 1 - i) & 1) != 0)
				(void)canvas_repeat(row + i / 3, column + i % 3 * 2, 2, STYLE_ACCENT, "█");
	return column + 1;
}

/* The number is large if there are `spare` rows for it. */
static void draw_turnout(const struct shown_election *e, struct pane_box *box, int spare)
{
	const bool is_large = spare >= DIGIT_ROWS + 1 && e->step < TURN_STEPS;
	const int top = box->row + (spare >= DIGIT_ROWS + 2 && is_large);
	const int left = is_large ? draw_number(MAX(e->votes, 0), top, box->column + 1) : box->column;
	const int columns = MIN(box->column + box->columns - left, METER_COLUMNS);
	const int rows = is_large ? top - box->row + DIGIT_ROWS + 1 : 1;

	(void)canvas_put(top + is_large, left, columns, STYLE_STRONG, e->turnout.text);
	if (is_large && e->voters > 0) {
		const int end = canvas_repeat(top + 3, left, columns - 6, STYLE_FAINT, "·");
		const int64_t votes = MIN(e->votes, e->voters);

		(void)canvas_repeat(top + 3, left, (int)(votes * (columns - 6) / e->voters), STYLE_ACCENT,
		                    "■");
		(void)canvas_put(top + 3, end + 1, 5, STYLE_PLAIN,
		                 phrase("%d %%", (int)(100 * votes / e->voters)).text);
	}
	box->row += rows;
	box->rows -= rows;
}

/* Draws a QR code in the box's lower right corner, if it fits.  Returns its columns, or 0. */
static int draw_qr(const char *url, struct pane_box box)
{
	struct qr code;
	int side;

	if (url[0] == '\0' || qr_text(&code, url, QR_RECOVERS_7) != ST_OK)
		return 0;
	side = code.side + 2 * PUBLIC_VIEW_MARGIN;
	if ((side + 1) / 2 > box.rows || side > box.columns)
		return 0;
	for (int y = 0; y < side; y += 2)
		for (int x = 0; x < side; x++)
			if (!canvas_put_squares(box.row + box.rows - (side + 1) / 2 + y / 2,
			                        box.column + box.columns - side + x,
			                        public_view_is_dark(&code, x, y),
			                        public_view_is_dark(&code, x, y + 1)))
				return 0;
	return side;
}

/* Returns how much shorter the result's bars still are. */
static int reveal(struct display *d)
{
	const uint64_t now_ms = clock_mono_ms();

	if (d->revealed_ms == UINT64_MAX)
		d->revealed_ms = now_ms;
	if (d->revealed_ms == 0 || now_ms - d->revealed_ms >= REVEAL_MS)
		return 0;
	return (int)(1000 - (now_ms - d->revealed_ms) * 1000 / REVEAL_MS);
}

/* Copies the lines, which the pane must not free. */
static void borrow(struct pane *to, const struct pane *from)
{
	struct pane_line *all = reallocarray(to->line, to->count + from->count + 1, sizeof(*all));

	if (all == NULL)
		return;
	to->line = all;
	for (size_t i = 0; i < from->count; i++)
		all[to->count++] = from->line[i];
}

static bool has_verbatim(const struct pane *p)
{
	for (size_t i = 0; i < p->count; i++)
		if (p->line[i].sign == TALK_VERBATIM)
			return true;
	return false;
}

/* Obstacles that have no room beside their computers come first, and then the actions that have
 * none below.  Returns whether all fits. */
static bool draw_panel(struct display *d, struct pane_box box, bool has_obstacles,
                       const struct pane *actions)
{
	const struct shown_election *e = &d->now;
	struct pane all = { .count = 0 };
	int lines, beside = 0;

	for (int i = 0; has_obstacles && i < e->computers; i++)
		borrow(&all, &e->computer[i].obstacles);
	borrow(&all, actions);
	borrow(&all, &e->part[PART_PANEL]);
	begin_panel(d, &box, e->panel_title.text);
	if (e->turnout.text[0] != '\0')
		draw_turnout(e, &box, box.rows - rows_of(&all));
	box.shrink = reveal(d);
	if (box.columns >= QR_BESIDE_COLUMNS && !has_verbatim(&all))
		beside = draw_qr(e->url.text, box);
	box.columns -= beside > 0 ? beside + GAP : 0;
	lines = pane_draw_in(&all, (struct pane_box){ .column = box.column,
	                                              .columns = box.columns,
	                                              .has_gaps = true });
	box.has_gaps = lines <= box.rows;
	if (beside == 0)
		(void)draw_qr(e->url.text, (struct pane_box){ box.row + lines, box.rows - lines, box.column,
		                                              .columns = box.columns });
	(void)draw_scrolled(&all, box, &d->scroll);
	d->page_rows = MAX(box.rows - 1, 1);
	lines = pane_draw_in(&all, (struct pane_box){ .column = box.column, .columns = box.columns });
	free(all.line);
	return lines <= box.rows;
}

/* Returns the messages that have no room, as borrowed lines. */
static struct pane draw_action(const struct display *d, struct pane_box *box)
{
	const struct pane *all = &d->now.part[PART_ACTION];
	struct pane action = *all, rest = { .count = 0 };
	const bool has_typed = d->q.line.text[0] != '\0';
	struct pane_box part = *box;

	while (action.count > 1 && rows_of(&action) > box->rows * 2 / 5)
		rest = (struct pane){ all->line + --action.count, rest.count + 1 };
	part.rows = MIN(rows_of(&action), box->rows / 2) + has_typed;
	if (part.rows == 0)
		return rest;
	box->rows -= part.rows + 1;
	part.row += box->rows + 1;
	draw_rule(part.row - 1, "├", "┤", "");
	part.rows -= has_typed;
	(void)pane_draw_in(&action, part);
	part.row += part.rows;
	if (has_typed)
		draw_field(&d->q, part);
	return rest;
}

static struct phrase draw_home(struct display *d, struct pane_box box)
{
	const struct shown_election *e = &d->now;
	const struct pane actions = draw_action(d, &box);
	const int lines = rows_of(&actions) + rows_of(&e->part[PART_PANEL]);
	const int has_turnout = e->turnout.text[0] != '\0';
	enum density density;
	bool fits;

	if (d->overlay == OVERLAY_MENU) {
		(void)place_computers(e, &box, box.rows - 1 - d->q.items.count, CHIP_ROWS);
		begin_panel(d, &box, talk_word("What do you want to do?"));
		(void)draw_items(&d->q, box);
		return phrase("%s  %s  %s", talk_word("[↑ ↓] select"), talk_word("[Enter] go on"),
		              talk_word("[Esc] back"));
	}
	density = place_computers(e, &box, box.rows - 1 - lines - has_turnout * (DIGIT_ROWS + 2),
	                          box.rows - 1 - MIN(lines + has_turnout, box.rows / 3));
	fits = draw_panel(d, box, density >= STATES_OF_TROUBLE, &actions);
	return phrase("%s%s%s%s%s", d->q.items.count > 0 ? talk_word("[Enter] menu") : "",
	              d->q.items.count > 0 ? "  " : "", fits ? "" : talk_word("[↑ ↓] more"),
	              fits ? "" : "  ", talk_word("[?] help"));
}

static void add_keys(struct pane *to, const struct shown_question *q)
{
	bool has_movable = false;

	for (int i = 0; i < q->items.count; i++)
		has_movable |= q->items.item[i].is_movable;
	pane_add(to, STYLE_PLAIN,
	         talk_word("Choose with the arrow keys and Enter, or type the word that the screen "
	                   "names. Escape goes back. Page Up and Page Down scroll a long text."));
	if (has_movable)
		pane_add(to, STYLE_PLAIN,
		         talk_word("To move the selected line up or down, press - or +. To delete it, "
		                   "press Delete. To change it, press Enter."));
	pane_add(to, STYLE_PLAIN,
	         q->has_back ?
	             talk_word("Ctrl-C ends the program, which then says how to continue. It keeps "
	                       "every line of a ballot that you have finished with Enter.") :
	             talk_word("Ctrl-C ends the program, which then says how to continue."));
	pane_add(to, STYLE_PLAIN, "");
}

static struct phrase draw_help(struct display *d, struct pane_box box)
{
	struct pane all = { .count = 0 };
	size_t own;

	add_keys(&all, &d->q);
	own = all.count;
	borrow(&all, &d->now.part[PART_HELP]);
	begin_panel(d, &box, talk_word("Help"));
	(void)draw_scrolled(&all, box, &d->help_scroll);
	d->page_rows = MAX(box.rows - 1, 1);
	all.count = own;
	pane_clear(&all);
	return phrase("%s  %s", talk_word("[↑ ↓] more"), talk_word("[Esc] back"));
}

static void draw_work(const struct display *d, struct pane_box box)
{
	const uint64_t ms = clock_mono_ms() - d->working_since_ms;
	const size_t first = d->keeps_lines ? 0 : d->answered;
	const struct pane said = { d->page.count > 0 ? d->page.line + first : NULL,
		                       d->page.count - first };
	const int row = box.row + box.rows - 1;
	int scroll = rows_of(&said), at = box.column;
	char text[BUSY_TEXT];

	box.rows -= 2;
	(void)draw_scrolled(&said, box, &scroll);
	for (uint64_t i = 0; i < SPINNER_CELLS; i++)
		at = canvas_put(row, at, 1, STYLE_ACCENT, i == ms / SPIN_MS % SPINNER_CELLS ? "■" : "·");
	busy_text(text, (unsigned int)(ms / 1000));
	(void)canvas_put(row, at + GAP, box.columns - at, STYLE_PLAIN, text);
}

bool display_draw(struct display *d)
{
	struct pane_box box = { 2, canvas_rows() - 4, LEFT, .columns = inner_columns() };
	const int spare = MAX((canvas_rows() - USUAL_ROWS) / 2, 0);
	struct phrase keys = { "" };

	canvas_clear();
	if (canvas_rows() < ROWS_MIN || canvas_columns() < COLUMNS_MIN) {
		(void)canvas_wrap(0, 0, canvas_rows(), canvas_columns(), STYLE_PLAIN,
		                  talk_word("Enlarge this window to 80 columns and 24 rows."));
		canvas_show();
		return false;
	}
	draw_head(&d->now);
	if (d->state == DISPLAY_ASKING && d->q.form == FORM_COMMAND && d->overlay != OVERLAY_HELP) {
		keys = draw_home(d, box);
	} else if (d->overlay == OVERLAY_HELP) {
		(void)place_computers(&d->now, &box, box.rows / 2, CHIP_ROWS);
		keys = draw_help(d, box);
	} else {
		const bool has_code = d->code.text[0] != '\0';
		const bool is_title_wrong = d->state == DISPLAY_WORKING &&
		                            strcmp(d->title.text, talk_word("Your turn")) == 0;

		(void)place_computers(&d->now, &box, has_code ? 0 : spare,
		                      has_code ? 1 : CHIP_ROWS + spare);
		begin_panel(d, &box, is_title_wrong ? "" : d->title.text);
		box.columns -= has_code ? draw_qr(d->code.text, box) + GAP : 0;
		if (d->state == DISPLAY_WORKING)
			draw_work(d, box);
		else
			keys = draw_dialogue(d, box);
	}
	canvas_put_keys(canvas_rows() - 1, keys.text);
	canvas_show();
	return d->state == DISPLAY_WORKING || (d->revealed_ms != UINT64_MAX && reveal(d) > 0);
}
