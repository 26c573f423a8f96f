/*
 * hints.c: what the full screen says of itself: keys, pages, time.
 *
 * Invariant: every text has a form for 40 columns.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"
#include "common/words/words.h"

#include <stdio.h>

/* --- keys ------------------------------------------------------------------------------------ */

static const char *select_key(const struct screen *s)
{
	return words_in(s->language, s->switches == 0 ? WORDS("Enter") :
	                             s->switches == 1 ? WORDS("Switch") : WORDS("Switch 2"));
}

/* Switches reach everything in the same way, also a code's letters and the next page. */
static size_t switch_keys(struct hint out[static HINTS_MAX], const struct screen *s)
{
	size_t len = 0;

	if (s->over == OVER_STILL) {
		out[0] = (struct hint){ words_in(s->language, "Switch"),
		                        words_in(s->language, "continue") };
		return 1;
	}
	if (s->switches == 2)
		out[len++] = (struct hint){ words_in(s->language, "Switch 1"),
		                            words_in(s->language, "move") };
	out[len++] = (struct hint){ select_key(s), words_in(s->language, "choose") };
	return len;
}

static size_t code_keys(struct hint out[static HINTS_MAX], const char *l)
{
	out[0] = (struct hint){ words_in(l, "Backspace"), words_in(l, "delete") };
	out[1] = (struct hint){ words_in(l, "Enter"), words_in(l, "check") };
	return 2;
}

/* Whoever listens goes from contest to contest. */
static bool has_page(const struct drawing *d, uint16_t page)
{
	return page != DRAW_NOWHERE && !d->s->is_heard;
}

static size_t move_keys(struct hint out[static HINTS_MAX], const struct drawing *d, const char *l)
{
	bool has_points = d->s->over == OVER_NONE && d->s->items_len > 0 && d->s->item[0].has_points;

	out[0] = (struct hint){ "↑ ↓", words_in(l, "move") };
	out[1] = (struct hint){ words_in(l, "Enter"),
	                        has_points ? words_in(l, "press + or -") : words_in(l, "choose") };
	/* On a single page, the arrows do no more than the buttons. */
	if (d->s->over != OVER_NONE || d->s->at != AT_CONTEST ||
	    (!has_points && !has_page(d, d->at->page_before) && !has_page(d, d->at->page_after)))
		return 2;
	out[2] = (struct hint){ "←", has_page(d, d->at->page_before) ? words_in(l, "previous") :
	                                                               words_in(l, "back") };
	out[3] = (struct hint){ "→", has_page(d, d->at->page_after) ? words_in(l, "more") :
	                                                              words_in(l, "next") };
	if (!has_points || d->s->item[0].points_max <= 2)
		return 4;
	out[4] = (struct hint){ "3-9", words_in(l, "several points at once") };
	return 5;
}

size_t hints_keys(struct hint out[static HINTS_MAX], const struct drawing *d)
{
	const char *l = d->s->language;

	if (d->s->items_len == 0)
		return 0;
	if (d->s->switches != 0)
		return switch_keys(out, d->s);
	if (d->s->over == OVER_STILL) {
		out[0] = (struct hint){ words_in(l, "Any key"), words_in(l, "continue") };
		return 1;
	}
	if (d->at->is_reading) {
		out[0] = (struct hint){ words_in(l, "Enter"), words_in(l, "read on") };
		out[1] = (struct hint){ "←", words_in(l, "back") };
		return d->at->reading > 0 ? 2 : 1;
	}
	return d->s->field != NULL ? code_keys(out, l) : move_keys(out, d, l);
}

static const char *deed_of(const struct screen *s, const struct screen_item *item)
{
	if (item->has_points && item->rank > 0)
		return s->on_minus ? WORDS("%s: move down") : WORDS("%s: move up");
	if (item->has_points && s->on_minus)
		return WORDS("%s: take 1 point back");
	if (s->has_just_chosen)
		return s->select_goes_on ? WORDS("%s: next") : NULL;
	if (item->is_shut && (item->has_points || !item->is_marked))
		return NULL;   /* whoever presses it all the same hears why not */
	if (item->has_points)
		return WORDS("%s: give 1 point");
	if (item->kind == MENU_CONTEST || (item->kind == MENU_COMMAND && item->detail != NULL &&
	                                   (s->over == OVER_HELP ||
	                                    (s->over == OVER_NONE && s->at == AT_START))))
		return WORDS("%s: change");
	if (item->kind != MENU_OPTION && item->kind != MENU_BLANK && item->kind != MENU_LANGUAGE)
		return NULL;
	if (item->kind == MENU_LANGUAGE)
		return item->is_marked ? NULL : WORDS("%s: choose");
	return item->is_marked ? WORDS("%s: remove") : WORDS("%s: choose");
}

const char *hints_deed(char out[static DRAW_LABEL_BYTES], const struct screen *s,
                       const struct screen_item *item)
{
	const char *deed = deed_of(s, item);

	if (deed == NULL)
		return NULL;
	(void)snprintf(out, DRAW_LABEL_BYTES, words_in(s->language, deed), select_key(s));
	return out;
}

/* With two there is a question, with more there are names, with points there are things. */
const char *hints_first(const struct screen *s)
{
	unsigned int options = 0;
	bool has_points = false;

	for (uint16_t i = 0; i < s->items_len; i++) {
		options += s->item[i].kind == MENU_OPTION;
		has_points = has_points || s->item[i].has_points;
	}
	return options > 2 && !has_points ? words_in(s->language, "↓ first name") :
	       words_in(s->language, "↓ first answer");
}

/* --- pages ----------------------------------------------------------------------------------- */

void hints_range(char out[static DRAW_LABEL_BYTES], const struct screen *s,
                 const struct hint_range *r)
{
	const char *format = WORDS("Names %u to %u of %u");

	if (s->over == OVER_NONE && s->at == AT_REVIEW)
		format = WORDS("Questions %u to %u of %u");
	else if (s->over == OVER_HELP || s->at == AT_START)
		format = WORDS("Lines %u to %u of %u");
	(void)snprintf(out, DRAW_LABEL_BYTES, words_in(s->language, format), r->from, r->to, r->all);
}

void hints_page(char out[static DRAW_LABEL_BYTES], const struct screen *s,
                const struct hint_range *r, bool is_before)
{
	const char *l = s->language;

	if (r->from == r->to)
		(void)snprintf(out, DRAW_LABEL_BYTES,
		               is_before ? words_in(l, "Previous: %u") : words_in(l, "More: %u"), r->from);
	else
		(void)snprintf(out, DRAW_LABEL_BYTES, is_before ? words_in(l, "Previous: %u to %u") :
		                                                  words_in(l, "More: %u to %u"),
		               r->from, r->to);
}

const char *hints_skip(char out[static DRAW_LABEL_BYTES], const struct drawing *d,
                       const struct screen_item *next, uint16_t columns)
{
	const char *const labels[] = { next->text, next->brief };

	for (size_t i = 0; i < 2 && labels[i] != NULL; i++) {
		/* Translators: on a small button, at most 27 letters with "Next". */
		const int len = snprintf(out, DRAW_LABEL_BYTES,
		                         words_count(d->s->language, "%s (skip %u name)",
		                                     "%s (skip %u names)", d->names_after),
		                         labels[i], d->names_after);

		if (len < DRAW_LABEL_BYTES && text_width(out, (size_t)len) <= columns)
			return out;
	}
	return draw_pick(next->text, next->brief, columns);
}

void hints_read_on(char out[static DRAW_LABEL_BYTES], const struct drawing *d, uint16_t page,
                   uint16_t pages)
{
	const char *l = d->s->language;

	if (d->l.kind == LAYOUT_SMALL)
		(void)snprintf(out, DRAW_LABEL_BYTES, words_in(l, "Read on %u/%u"), page, pages);
	else
		(void)snprintf(out, DRAW_LABEL_BYTES, words_in(l, "Read on: page %u of %u"), page, pages);
}
