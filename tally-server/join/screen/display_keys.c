/*
 * display_keys.c: what each key does on the full screen (display.h).
 *
 * Invariant: no single key gives a command.  Enter only opens the menu.
 */
#include "tally-server/join/screen/display.h"

#include "common/text/bounded.h"
#include "crypto/mem.h"

#include <string.h>

enum { CTRL_D = 4 };

static bool reply(struct frame_reply *out, enum frame_reply_kind kind, const char *text)
{
	out->kind = kind;
	(void)bounded_printf(out->text, sizeof(out->text), "%s", text);
	return true;
}

static bool scroll(int *at, int key, int page, bool takes_arrows)
{
	const int by = key == INPUT_PAGE_UP              ? -page :
	               key == INPUT_PAGE_DOWN            ? page :
	               takes_arrows && key == INPUT_UP   ? -1 :
	               takes_arrows && key == INPUT_DOWN ? 1 :
	                                                   0;

	*at += by;
	return by != 0;
}

static void edit(struct shown_question *q, int key)
{
	const char byte[] = { (char)key, '\0' };
	const char *bytes = key == INPUT_LEFT   ? "\033[D" :
	                    key == INPUT_RIGHT  ? "\033[C" :
	                    key == INPUT_HOME   ? "\033[H" :
	                    key == INPUT_END    ? "\033[F" :
	                    key == INPUT_ERASE  ? "\b" :
	                    key == INPUT_DELETE ? "\033[3~" :
	                    key < INPUT_LEFT    ? byte :
	                                          "";

	if (q->is_preset_selected && key >= ' ' && key < INPUT_LEFT)
		q->line = (struct line_edit){ .cursor = 0 };
	q->is_preset_selected &= *bytes == '\0';
	for (; *bytes != '\0'; bytes++)
		line_edit_add(&q->line, *bytes);
}

/* The selection goes round, through the field if there is one. */
static bool select_item(struct shown_question *q, int key)
{
	const int first = q->has_field && q->form != FORM_COMMAND ? -1 : 0, last = q->items.count - 1;

	if (last < 0)
		return false;
	if (key == INPUT_UP)
		q->current = q->current > first ? q->current - 1 : last;
	else if (key == INPUT_DOWN || key == '\t')
		q->current = q->current < last ? q->current + 1 : first;
	else if ((key == INPUT_HOME || key == INPUT_END) && q->line.text[0] == '\0')
		q->current = key == INPUT_HOME ? 0 : last;
	else
		return false;
	mem_wipe(&q->line, sizeof(q->line));
	return true;
}

static const char *answer_of(const struct shown_question *q)
{
	if (q->line.text[0] != '\0')
		return q->line.text;
	if (q->has_preset)
		return "-";
	return q->current >= 0 && q->form != FORM_CELLS ? q->items.item[q->current].answer : "";
}

static bool press_at_command(struct display *d, struct frame_reply *out, int key)
{
	struct shown_question *q = &d->q;
	const bool has_typed = q->line.text[0] != '\0';

	if (key == INPUT_ENTER && (has_typed || (d->overlay == OVERLAY_MENU && q->current >= 0)))
		return reply(out, REPLY_ANSWER, answer_of(q));
	if (key == INPUT_ESCAPE && !has_typed && d->overlay == OVERLAY_NONE)
		return reply(out, REPLY_ANSWER, ""); /* puts the messages away */
	if (key == INPUT_ENTER && q->items.count > 0) {
		d->overlay = OVERLAY_MENU;
	} else if (key == INPUT_ESCAPE) {
		d->overlay = OVERLAY_NONE;
		mem_wipe(&q->line, sizeof(q->line));
	} else if (d->overlay == OVERLAY_MENU ? !select_item(q, key) :
	                                        !scroll(&d->scroll, key, d->page_rows, true)) {
		edit(q, key);
	}
	return false;
}

static bool press_in_menu(struct shown_question *q, struct frame_reply *out, int key)
{
	const char *verb = key == '-'          ? "up" :
	                   key == '+'          ? "down" :
	                   key == INPUT_DELETE ? "delete" :
	                                         NULL;

	if (verb != NULL && q->line.text[0] == '\0' && q->current >= 0 &&
	    q->items.item[q->current].is_movable)
		return reply(out, REPLY_ANSWER, phrase("%s %s", verb, answer_of(q)).text);
	if (!select_item(q, key) && (key != ' ' || q->line.text[0] != '\0'))
		edit(q, key);
	return false;
}

static bool press_at_question(struct display *d, struct frame_reply *out, int key)
{
	struct shown_question *q = &d->q;

	if (key == INPUT_ESCAPE || (key == CTRL_D && q->line.text[0] == '\0')) {
		mem_wipe(&q->line, sizeof(q->line));
		return q->has_back && q->form != FORM_CELLS ? reply(out, REPLY_ANSWER, "back") :
		                                              reply(out, REPLY_LEAVE, "");
	}
	if (!q->is_read && (key == INPUT_ENTER || key == ' '))
		key = INPUT_PAGE_DOWN;
	if (scroll(&d->scroll, key, d->page_rows, !q->is_read || q->items.count == 0) || !q->is_read)
		return false;
	if (key == INPUT_ENTER)
		return reply(out, REPLY_ANSWER, answer_of(q));
	if (q->form == FORM_CELLS && (key == INPUT_UP || key == INPUT_DOWN || key == '\t'))
		return reply(out, key == INPUT_UP ? REPLY_UP : REPLY_DOWN, answer_of(q));
	if (q->form != FORM_CELLS)
		return press_in_menu(q, out, key);
	edit(q, key);
	return false;
}

bool display_press(struct display *d, struct frame_reply *out, int key)
{
	const struct shown_question *q = &d->q;

	out->serial = q->serial;
	if (d->overlay == OVERLAY_HELP) {
		if (scroll(&d->help_scroll, key, d->page_rows, true) || key == INPUT_OTHER)
			return false;
		d->overlay = OVERLAY_NONE;
		if (key == '?' || key >= INPUT_LEFT)
			return false;
	}
	if (key == '?' && q->line.text[0] == '\0') {
		d->overlay = OVERLAY_HELP;
		d->help_scroll = 0;
		return false;
	}
	return q->form == FORM_COMMAND ? press_at_command(d, out, key) : press_at_question(d, out, key);
}
