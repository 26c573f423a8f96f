/*
 * screen_full.c: lays the officials' view out on a full screen (screen.h).
 *
 * The title is fixed at the top, and the next step and the command line at the bottom.  The page
 * between them can be scrolled.  If it does not fit, the table of computers comes last, so that
 * what is in the way stays in sight.
 */
#include "tally-server/join/screen/screen.h"

#include "common/prompt/busy.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/view/canvas.h"
#include "tally-server/join/screen/public_view.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

enum { LINE_BYTES = 2048, GAP = 2, COMMAND_ROWS = 2 };

/* Lines are counted from 0.  Those from `first` to before `end` are drawn, from row `top` down. */
struct page {
	int line, first, end, top;
};

static bool is_visible(const struct page *p)
{
	return p->line >= p->first && p->line < p->end;
}

static void put(const struct page *p, int column, enum style style, const char *text, size_t len)
{
	char part[LINE_BYTES];

	if (!is_visible(p))
		return;
	(void)snprintf(part, sizeof(part), "%.*s", (int)text_fit(text, len, sizeof(part) - 1), text);
	(void)canvas_put(p->top + p->line - p->first, column, canvas_columns() - column, style, part);
}

/* People copy commands and paths, so these are cut at the edge, and never at a space or hyphen. */
static size_t fill_line(const char *text, size_t columns)
{
	size_t len = 0;

	for (size_t step; (step = text_next(text + len, strlen(text + len))) > 0; len += step)
		if (len > 0 && text_width(text, len + step) > columns)
			break;
	return len;
}

static void put_text(struct page *p, int column, enum style style, const char *text, bool wraps)
{
	const size_t columns = (size_t)MAX(canvas_columns() - column, 1);

	do {
		size_t take, skip = 0;

		if (wraps)
			text_wrap(text, strlen(text), columns, &take, &skip);
		else
			take = fill_line(text, columns);
		put(p, column, style, text, take);
		text += take + skip;
		p->line++;
	} while (*text != '\0');
}

static void put_notices(struct page *p, const struct notices *n)
{
	static const enum style STYLES_OF[] = {
		[TALK_PLAIN] = STYLE_PLAIN,    [TALK_OK] = STYLE_GOOD,     [TALK_WAIT] = STYLE_WARNING,
		[TALK_STOP] = STYLE_BAD,       [TALK_NEXT] = STYLE_ACCENT, [TALK_LIST] = STYLE_PLAIN,
		[TALK_VERBATIM] = STYLE_PLAIN,
	};

	for (const struct notice *m = n->list; m < n->list + n->count; m++) {
		const size_t spaces = strspn(m->text, " ");

		put(p, 0, STYLES_OF[m->sign], talk_label(m->sign), strlen(talk_label(m->sign)));
		put_text(p,
		         talk_continues(m->sign, m->text) ? talk_indent(TALK_WAIT) :
		                                            talk_indent(m->sign) + (int)spaces,
		         m->sign == TALK_NEXT || m->sign == TALK_VERBATIM ? STYLE_STRONG : STYLE_PLAIN,
		         m->text + spaces, m->sign != TALK_VERBATIM);
	}
}

/* --- the table of computers ------------------------------------------------------------------ */

static enum style style_of(enum computer_state state)
{
	if (state == COMPUTER_RUNNING || state == COMPUTER_CONNECTED || state == COMPUTER_CLOSED)
		return STYLE_GOOD;
	return state == COMPUTER_SILENT || state == COMPUTER_NODE_OFF || state == COMPUTER_WRONG_CLOCK ?
	           STYLE_BAD :
	           STYLE_WARNING;
}

static void put_table(struct page *p, const struct officials_view *v)
{
	int names = 0, roles = 0;

	for (const struct view_row *row = v->row; row < v->row + v->rows; row++) {
		names = MIN(MAX(names, canvas_width(row->name)), canvas_columns() / 3);
		roles = MAX(roles, canvas_width(row->role));
	}
	for (const struct view_row *row = v->row; row < v->row + v->rows; row++) {
		char command[INVITATION_TEXT + 16];

		if (is_visible(p))
			(void)canvas_put(p->top + p->line - p->first, GAP, names,
			                 row->of->computer->is_here ? STYLE_STRONG : STYLE_PLAIN, row->name);
		put(p, 2 * GAP + names, STYLE_FAINT, row->role, strlen(row->role));
		put_text(p, 3 * GAP + names + roles, style_of(row->of->state), row->state, true);
		if (row->invitation[0] == '\0')
			continue;
		(void)snprintf(command, sizeof(command), "kalpis join %s", row->invitation);
		put_text(p, 0, STYLE_STRONG, command, false);
	}
}

/* --- the page -------------------------------------------------------------------------------- */

enum layout { LAYOUT_ROOMY, LAYOUT_TIGHT, LAYOUT_TABLE_LAST };

static bool has_invitations(const struct officials_view *v)
{
	for (size_t i = 0; i < v->rows; i++)
		if (v->row[i].invitation[0] != '\0')
			return true;
	return false;
}

static void put_part(struct page *p, const struct notices *n, enum layout layout)
{
	p->line += n->count > 0 && layout == LAYOUT_ROOMY;
	put_notices(p, n);
}

static void put_page(struct page *p, const struct officials_view *v, const struct notices *messages,
                     enum layout layout)
{
	const int beside = canvas_columns() - canvas_width(v->turnout);
	const bool shares_line = v->identity.count > 0 &&
	                         canvas_width(v->identity.list[0].text) + GAP <= beside;

	if (shares_line)
		put(p, beside, STYLE_STRONG, v->turnout, strlen(v->turnout));
	put_notices(p, &v->identity);
	if (!shares_line && v->turnout[0] != '\0')
		put_text(p, 0, STYLE_STRONG, v->turnout, true);
	put_part(p, &v->problems, layout);
	put_part(p, messages, layout);
	p->line += v->rows > 0 && layout == LAYOUT_ROOMY;
	if (layout != LAYOUT_TABLE_LAST)
		put_table(p, v);
	put_part(p, &v->body, layout);
	if (layout == LAYOUT_TABLE_LAST)
		put_table(p, v);
}

static int count_lines(const struct officials_view *v, const struct notices *messages,
                       enum layout layout)
{
	struct page p = { .line = 0 };

	put_page(&p, v, messages, layout);
	return p.line;
}

static void draw_title(const struct officials_view *v)
{
	const int columns = canvas_columns();
	const int stage = MAX(columns - canvas_width(v->stage) - 1, columns / 4);

	(void)canvas_repeat(0, 0, columns, STYLE_BANNER, " ");
	(void)canvas_put(0, 1, stage - 1 - GAP, STYLE_BANNER,
	                 v->title[0] != '\0' ? v->title : "Kalpis");
	(void)canvas_put(0, stage, columns - stage, STYLE_BANNER, v->stage);
}

/* The public page's QR code goes below the text, if there is room for it. */
static void draw_qr(const char *url, int top, int rows)
{
	struct qr code;
	int side;

	if (qr_text(&code, url, QR_RECOVERS_7) != ST_OK)
		return;
	side = code.side + 2 * PUBLIC_VIEW_MARGIN;
	for (int y = 0; (side + 1) / 2 <= rows && GAP + side <= canvas_columns() && y < side; y += 2)
		for (int x = 0; x < side; x++)
			if (!canvas_put_squares(top + y / 2, GAP + x, public_view_is_dark(&code, x, y),
			                        public_view_is_dark(&code, x, y + 1)))
				return;
}

static void draw_commands(const struct screen *s, const struct officials_view *v)
{
	const int row = canvas_rows() - COMMAND_ROWS, room = canvas_columns() - 4;
	const int len = (int)strlen(s->typed);
	char words[LINE_BYTES] = "";
	int column;

	for (size_t i = 0; i < v->commands; i++)
		bounded_append(words, sizeof(words), "   ", "%s", v->command[i].word);
	bounded_append(words, sizeof(words), "   ", "%s", "help");
	(void)canvas_put(row, 0, canvas_columns(), STYLE_FAINT, words);
	column = canvas_put(row + 1, 0, GAP, STYLE_STRONG, "> ");
	column = canvas_put(row + 1, column, room, STYLE_STRONG,
	                    s->typed + MIN(MAX(len - room, 0), len));
	(void)canvas_put(row + 1, column, 1, STYLE_STRONG, "_");
}

void screen_draw(struct screen *s, const struct officials_view *v, const struct notices *messages)
{
	struct page next = { .line = 0 }, page;
	enum layout layout = LAYOUT_ROOMY;
	int room, lines;

	put_notices(&next, &v->next);
	room = MAX(canvas_rows() - 1 - next.line - COMMAND_ROWS, 2);
	if (count_lines(v, messages, layout) >= room)
		layout = LAYOUT_TIGHT;
	if ((lines = count_lines(v, messages, layout)) > room && !has_invitations(v))
		layout = LAYOUT_TABLE_LAST;
	canvas_clear();
	draw_title(v);
	next = (struct page){ .end = next.line, .top = 1 + room };
	put_notices(&next, &v->next);
	if (lines > room)
		(void)canvas_put(room--, 0, canvas_columns(), STYLE_ACCENT,
		                 talk_word("There is more. To scroll, press the arrow keys Up and Down."));
	s->first_line = MAX(MIN(s->first_line, lines - room), 0);
	page = (struct page){ .first = s->first_line, .end = s->first_line + room, .top = 1 };
	put_page(&page, v, messages, layout);
	draw_qr(v->page, 2 + lines, room - lines - 1);
	draw_commands(s, v);
	canvas_show();
}

void screen_draw_busy(unsigned int seconds)
{
	char text[BUSY_TEXT];

	busy_text(text, seconds);
	(void)canvas_repeat(canvas_rows() - 1, 0, canvas_columns() - 1, STYLE_PLAIN, " ");
	(void)canvas_put(canvas_rows() - 1, 0, canvas_columns() - 1, STYLE_WARNING, text);
	canvas_show();
}
