/*
 * display.c: builds pages, questions and the election's frame from records (display.h).
 */
#include "tally-server/join/screen/display.h"

#include "common/base/clock.h"
#include "common/desk/workspace.h"
#include "common/text/bounded.h"
#include "crypto/mem.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

enum { CORRECTION_LINES = 4, SECRET_INDENT = 6 };

static void set(struct phrase *out, const char *text)
{
	(void)bounded_printf(out->text, sizeof(out->text), "%s", text);
}

/* Nobody may sign a text, or choose from a menu, of which a part is missing. */
static void *needed(void *memory)
{
	if (memory == NULL)
		abort();
	return memory;
}

static struct pane_line *add_line(struct pane *p, int sign, int indent, const char *text)
{
	const size_t before = p->count;

	pane_add_message(p, (enum talk_sign)(sign % (TALK_VERBATIM + 1)), indent, text);
	return needed(p->count > before ? &p->line[before] : NULL);
}

/* --- the election ---------------------------------------------------------------------------- */

static void show_arrived(struct display *d)
{
	if (d->now.step == TURN_STEPS && d->arriving.step > TURN_STEPS)
		d->revealed_ms = UINT64_MAX;
	if (d->now.step != d->arriving.step && d->q.form == FORM_COMMAND)
		d->scroll = 0;
	for (int i = 0; i < d->now.computers; i++)
		pane_clear(&d->now.computer[i].obstacles);
	for (int i = 0; i < PART_OBSTACLES; i++)
		pane_clear(&d->now.part[i]);
	d->now = d->arriving;
	memset(&d->arriving, 0, sizeof(d->arriving));
	d->arriving_part = NULL;
}

static void apply_view(struct display *d, const struct frame_record *r)
{
	struct shown_election *e = &d->arriving;
	const int kind = (int)r->kind;
	const enum style style = (enum style)(r->style % STYLES);

	if (kind == DISPLAY_HEAD) {
		set(&e->title, r->text[0]);
		set(&e->stage, r->text[1]);
		set(&e->user, r->text[2]);
		e->step = r->number;
	} else if (kind == DISPLAY_PANEL) {
		set(&e->panel_title, r->text[0]);
		set(&e->url, r->text[1]);
	} else if (kind == DISPLAY_TURNOUT) {
		set(&e->turnout, r->text[0]);
		e->votes = r->number;
		e->voters = r->style;
	} else if (kind == DISPLAY_COMPUTER && e->computers < DISPLAY_COMPUTERS) {
		struct shown_computer *c = &e->computer[e->computers++];

		set(&c->name, r->text[0]);
		set(&c->role, r->text[1]);
		set(&c->state, r->text[2]);
		c->style = style;
		c->mark = (enum computer_mark)r->number;
		d->arriving_part = &c->obstacles;
	} else if (kind == DISPLAY_PART && r->number >= 0 && r->number < PART_OBSTACLES) {
		d->arriving_part = &e->part[r->number];
	} else if (kind == DISPLAY_TEXT && d->arriving_part != NULL) {
		add_line(d->arriving_part, r->style / STYLES, r->number, r->text[0])->style = style;
	} else if (kind == DISPLAY_BAR && d->arriving_part != NULL) {
		pane_add_bar(d->arriving_part, style, r->text[0], r->number, r->text[1]);
	} else if (kind == DISPLAY_END) {
		show_arrived(d);
	}
}

/* --- items ----------------------------------------------------------------------------------- */

static void add_item(struct shown_items *to, const char *const text[static 3], bool is_movable)
{
	to->item = needed(reallocarray(to->item, (size_t)to->count + 1, sizeof(*to->item)));
	to->item[to->count++] = (struct shown_item){
		needed(strdup(text[0])),
		needed(strdup(text[1])),
		needed(strdup(text[2])),
		.is_movable = is_movable,
	};
}

static void free_items(struct shown_items *all)
{
	for (int i = 0; i < all->count; i++) {
		free(all->item[i].label);
		free(all->item[i].value);
		free(all->item[i].answer);
		pane_clear(&all->item[i].details);
	}
	free(all->item);
	*all = (struct shown_items){ .count = 0 };
}

/* Returns the text after "3  ", or NULL if the line does not begin with that number. */
static const char *after_number(const struct pane_line *line, int number)
{
	const struct phrase start = phrase("%d  ", number);
	const size_t len = strlen(start.text);

	return strncmp(line->text, start.text, len) == 0 ? line->text + len : NULL;
}

/* Makes items of the page's last lines that are numbered from 1 to `count`, if it has them. */
static void take_numbered_lines(struct display *d, int count)
{
	const struct pane_line *line = d->page.line;
	size_t end = d->page.count, first;

	while (end > 0 && after_number(&line[end - 1], count) == NULL)
		end--;
	for (first = end; first > 0 && count > 0; first--)
		count -= after_number(&line[first - 1], count) != NULL;
	if (count > 0)
		return;
	for (size_t i = first; i < end; i++) {
		const char *label = after_number(&line[i], d->offered.count + 1);

		if (label != NULL)
			add_item(&d->offered,
			         (const char *[]){ label, "", phrase("%d", d->offered.count + 1).text }, false);
		else
			(void)add_line(&d->offered.item[d->offered.count - 1].details, TALK_PLAIN, 0,
			               line[i].text);
	}
	pane_remove(&d->page, first, end);
}

/* --- pages ----------------------------------------------------------------------------------- */

static void drop_lines(struct display *d, size_t end)
{
	pane_remove(&d->page, 0, end);
	d->answered = d->first_asked = 0;
}

void display_end_question(struct display *d)
{
	d->state = DISPLAY_WORKING;
	d->working_since_ms = clock_mono_ms();
	d->overlay = OVERLAY_NONE;
	d->answered = d->page.count;
	if (d->q.form != FORM_FIELD || talk_is_secret(d->q.line.text))
		mem_wipe(&d->q.line, sizeof(d->q.line));
}

/* Unless it clears, what has been said but not yet shown with a question stays. */
static void begin_page(struct display *d, bool clears)
{
	if (d->state != DISPLAY_WORKING && d->state != DISPLAY_LENT)
		display_end_question(d);
	drop_lines(d, clears ? d->page.count : d->answered);
	d->q.form = FORM_PAUSE;
	d->q.text[0] = d->code.text[0] = '\0';
}

static void add_printed(struct display *d, const char *text)
{
	for (size_t len; *text != '\0'; text += len + (text[len] != '\0')) {
		const size_t had = strlen(d->printed.text);

		len = strcspn(text, "\r\n");
		(void)bounded_printf(d->printed.text + had, PHRASE_BYTES - had, "%.*s", (int)len, text);
		if (text[len] == '\n')
			(void)add_line(&d->page, d->printed.text[0] == '/' ? TALK_VERBATIM : TALK_PLAIN, 0,
			               d->printed.text);
		if (text[len] != '\0')
			d->printed.text[0] = '\0';
	}
}

static void trim_page(struct pane *p)
{
	while (p->count > 0 && p->line[0].text[0] == '\0')
		pane_remove(p, 0, 1);
	while (p->count > 0 && p->line[p->count - 1].text[0] == '\0')
		pane_remove(p, p->count - 1, p->count);
}

/* A question that is repeated after a correction keeps its page, and so do the fields of a list.
 * Other fields keep only the earlier answers.  Returns whether the page is an old one. */
static bool turn_page(struct display *d, const struct frame_record *r, bool is_repeated)
{
	const enum question_form form = (enum question_form)(r->style & FRAME_FORM);
	const size_t fresh = d->page.count - d->answered;
	const bool goes_on = fresh == 0 && form == d->q.form &&
	                     (form == FORM_FIELD || form == FORM_CELLS);

	if (d->keeps_lines)
		return true;
	if (is_repeated && fresh > 0 && fresh <= CORRECTION_LINES) {
		pane_remove(&d->page, d->first_asked, d->answered);
		return true;
	}
	while (goes_on && form == FORM_FIELD && (r->style & FRAME_CONTINUES_LIST) == 0 &&
	       !is_repeated && d->page.count > 0 && d->page.line[0].style != STYLE_FAINT)
		pane_remove(&d->page, 0, 1);
	if (goes_on && form == FORM_FIELD && d->q.line.text[0] != '\0')
		pane_add(&d->page, STYLE_FAINT,
		         phrase("%.900s > %.900s", d->q.heading, d->q.line.text).text);
	if (!goes_on && !(is_repeated && fresh == 0)) {
		drop_lines(d, d->answered);
		trim_page(&d->page);
	}
	d->first_asked = d->page.count;
	return goes_on;
}

/* The view is sent again whenever it changes, also while the user is typing or choosing. */
static void renew_commands(struct display *d, int current)
{
	struct shown_question *q = &d->q;

	for (int i = 0; d->overlay == OVERLAY_MENU && q->current >= 0 && i < d->offered.count; i++)
		if (strcmp(d->offered.item[i].answer, q->items.item[q->current].answer) == 0)
			current = i;
	if (d->overlay == OVERLAY_MENU && d->offered.count == 0)
		d->overlay = OVERLAY_NONE;
	free_items(&q->items);
	q->items = d->offered;
	q->current = current;
}

static void ask(struct display *d, const struct frame_record *r)
{
	struct shown_question *q = &d->q;
	const enum question_form form = (enum question_form)(r->style & FRAME_FORM);
	const bool is_repeated = form == q->form && strcmp(r->text[2], q->text) == 0;
	const bool is_old = form != FORM_COMMAND && turn_page(d, r, is_repeated);

	if (form == FORM_COMMAND) {
		drop_lines(d, d->page.count);
		d->keeps_lines = false;
		d->title.text[0] = '\0';
	}
	if (form == FORM_NUMBER && is_old && is_repeated) {
		d->offered = q->items;
		q->items = (struct shown_items){ .count = 0 };
	} else if (form == FORM_NUMBER) {
		take_numbered_lines(d, r->number);
		d->first_asked = d->page.count;
	}
	free_items(&q->items);
	*q = (struct shown_question){
		.form = form,
		.serial = r->serial,
		.items = d->offered,
		.lines = d->page.count,
		.current = form == FORM_NUMBER || r->number >= d->offered.count ? -1 : r->number,
		.has_back = (r->style & FRAME_HAS_BACK) != 0,
		.has_earlier = (r->style & FRAME_HAS_EARLIER) != 0,
		.continues_list = (r->style & FRAME_CONTINUES_LIST) != 0,
		.has_preset = r->text[1][0] != '\0',
		.is_preset_selected = r->text[1][0] != '\0',
	};
	q->has_field = form != FORM_PAUSE && form != FORM_CELLS && q->current < 0;
	q->is_read = (q->has_back && (r->style & FRAME_CONFIRMS_PAGE) == 0) || form == FORM_COMMAND;
	(void)bounded_printf(q->heading, sizeof(q->heading), "%s", r->text[0]);
	(void)bounded_printf(q->text, sizeof(q->text), "%s", r->text[2]);
	(void)bounded_printf(q->line.text, sizeof(q->line.text), "%s", r->text[1]);
	q->line.cursor = strlen(q->line.text);
	for (size_t len = strlen(q->heading); len > 0 && strchr(" >", q->heading[len - 1]) != NULL;)
		q->heading[--len] = '\0';
	d->scroll = is_old ? INT_MAX / 2 : 0;
	d->overlay = OVERLAY_NONE;
	d->state = DISPLAY_ASKING;
}

static void apply_question(struct display *d, const struct frame_record *r)
{
	if (d->state == DISPLAY_ASKING && d->q.form == FORM_COMMAND && r->serial == 0)
		renew_commands(d, r->number);
	else
		ask(d, r);
	d->offered = (struct shown_items){ .count = 0 };
}

/* Asks the unfinished line, if it is a prompt. */
static void ask_printed(struct display *d)
{
	const struct phrase text = d->printed;
	const size_t len = strlen(text.text);
	int count = 0;

	if (len < strlen(" > ") || strcmp(text.text + len - strlen(" > "), " > ") != 0)
		return;
	d->printed.text[0] = '\0';
	begin_page(d, false);
	for (size_t i = 0; i < d->page.count; i++)
		count += after_number(&d->page.line[i], count + 1) != NULL;
	apply_question(d, &(struct frame_record){ FRAME_ASK,
	                                          count > 0 ? FORM_NUMBER : FORM_FIELD,
	                                          count,
	                                          { text.text, "", "" },
	                                          DISPLAY_PRINTED_SERIAL });
}

void display_apply(struct display *d, const struct frame_record *r)
{
	if (r->kind == FRAME_PRINTED) {
		add_printed(d, r->text[0]);
		ask_printed(d);
	} else if (r->kind == FRAME_PAGE) {
		begin_page(d, false);
		set(&d->title, r->text[0]);
		d->keeps_lines = r->style != 0;
	} else if (r->kind == FRAME_NAME) {
		set(&d->now.title, r->text[0]);
		if (d->now.step == 0)
			set(&d->now.user, talk_word("New election, before step 1"));
	} else if (r->kind == FRAME_CLEAR) {
		begin_page(d, true);
	} else if (r->kind == FRAME_LINE) {
		(void)add_line(&d->page, r->style, r->number, r->text[0]);
	} else if (r->kind == FRAME_SECRET) {
		(void)add_line(&d->page, TALK_PLAIN, 0, "");
		add_line(&d->page, TALK_PLAIN, SECRET_INDENT, r->text[0])->style = STYLE_ACCENT;
		(void)add_line(&d->page, TALK_PLAIN, 0, "");
	} else if (r->kind == FRAME_CODE) {
		set(&d->code, r->text[0]);
	} else if (r->kind == FRAME_ITEM) {
		add_item(&d->offered, r->text, r->style != 0);
	} else if (r->kind == FRAME_DETAIL && d->offered.count > 0) {
		(void)add_line(&d->offered.item[d->offered.count - 1].details, r->style, -1, r->text[0]);
	} else if (r->kind == FRAME_ASK) {
		apply_question(d, r);
	} else if (r->kind == FRAME_ECHO) {
		(void)bounded_printf(d->q.line.text, sizeof(d->q.line.text), "%s", r->text[0]);
		d->q.line.cursor = strlen(d->q.line.text);
		d->scroll += r->number;
	} else if (r->kind == FRAME_ANSWERED || (r->kind == FRAME_RETURN && d->state == DISPLAY_LENT)) {
		display_end_question(d);
	} else {
		apply_view(d, r);
	}
}

const char *display_unfinished(const struct display *d)
{
	const struct shown_question *q = &d->q;

	return d->state == DISPLAY_ASKING && q->has_back && !q->is_preset_selected &&
	               !talk_is_secret(q->line.text) ?
	           q->line.text :
	           "";
}

/* New secret words are the only accented line of a page. */
void display_print_rest(const struct display *d)
{
	const bool is_asked = d->state == DISPLAY_ASKING || d->state == DISPLAY_HIDING;

	for (size_t i = is_asked ? d->q.lines : d->answered; i < d->page.count; i++) {
		const struct pane_line *line = &d->page.line[i];

		if (line->sign == TALK_LIST)
			talk_indented(line->indent, "%s", line->text);
		else if (line->style != STYLE_ACCENT && line->text[0] != '\0')
			talk_say(line->sign, "%s", line->text);
	}
}
