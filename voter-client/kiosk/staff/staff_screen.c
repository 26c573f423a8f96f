/*
 * staff_screen.c: the texts of the staff screen, and its printed reports (staff.h).
 */
#include "voter-client/kiosk/staff/staff_impl.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "voter-client/kiosk/screen/screen_impl.h"

#include <string.h>

enum { PIN_FIELD_LEN = 6 };

/* --- buttons ---------------------------------------------------------------------------------- */

struct button {
	const char *text, *brief, *detail;
};

static struct button button_of(const struct staff *d, const struct menu_item *m)
{
	static const struct button acts[] = {
		[STAFF_PAUSE] = { WORDS("Pause voting"), NULL, WORDS("No new voter can start.") },
		[STAFF_PRINT] = { WORDS("Print this report"), NULL, NULL },
		[STAFF_REPRINT] = { WORDS("Print the last slip again"), WORDS("Last slip again"), NULL },
		[STAFF_LIST] = { WORDS("Print the closing list"), WORDS("Closing list"),
		                 WORDS("Display it next to the poster.") },
		[STAFF_CLOSE] = { WORDS("Close this machine"), NULL,
		                  WORDS("Publishes its tests and totals.") },
		[STAFF_VOID] = { WORDS("Cancel this ballot"), NULL,
		                 WORDS("The voter has left. Their card still works.") },
		[STAFF_EXIT] = { WORDS("Unlock this computer"), NULL,
		                 WORDS("Ends the voting screen, for example to switch off.") },
	};

	if (m->command == CMD_STAFF_ACT && m->slot == STAFF_PAUSE && booth_is_paused(d->booth))
		return (struct button){ WORDS("Resume voting"), NULL, NULL };
	if (m->command == CMD_STAFF_ACT)
		return acts[m->slot];
	if (m->command == CMD_ERASE)
		return (struct button){ WORDS("Delete"), NULL, NULL };
	if (m->command == CMD_SUBMIT)
		return (struct button){ WORDS("Open"), NULL, NULL };
	if (d->at == STAFF_PIN)
		return (struct button){ WORDS("Back"), NULL, NULL };
	if (d->at == STAFF_LEFT)
		return (struct button){ WORDS("Back to the ballot"), NULL, NULL };
	return (struct button){ WORDS("Back to voters"), NULL, NULL };
}

static void write_items(const struct staff *d, struct screen *out)
{
	struct menu m;

	d->callbacks.menu(d->callbacks.ctx, &m);
	for (uint16_t i = 0; i < m.len; i++) {
		struct screen_item *item = &out->item[out->items_len++];
		struct button b;

		*item = (struct screen_item){ .kind = m.item[i].kind, .place = m.item[i].place,
		                              .command = m.item[i].command };
		if (m.item[i].kind == MENU_KEY) {
			item->text = screen_print(out, "%c", (char)m.item[i].slot);
			continue;
		}
		b = button_of(d, &m.item[i]);
		item->text = words_in(out->language, b.text);
		item->brief = b.brief == NULL ? NULL : words_in(out->language, b.brief);
		item->detail = b.detail == NULL ? NULL : words_in(out->language, b.detail);
	}
}

/* --- screens ---------------------------------------------------------------------------------- */

static void pin_screen(const struct staff *d, struct screen *out)
{
	const char *l = out->language;
	uint32_t wait = pin_wait_s(d->c.pin, d->now_ms);

	out->title = words_in(l, "Poll worker: type the PIN");
	out->ask = words_in(l, "Or scan your card.");
	out->field = screen_print(out, "%.*s", (int)d->typed_len, "********************************");
	out->field_len = PIN_FIELD_LEN;
	out->field_group = PIN_CHARS_MAX;
	out->caret = (uint16_t)d->typed_len;
	if (wait > 0)
		out->status = screen_print(out, words_count(l, "Wrong. Try again in %u second.",
		                                            "Wrong. Try again in %u seconds.", wait), wait);
	else if (d->message == SAYS_WRONG)
		out->status = words_in(l, "Wrong. Try again.");
	out->is_message = out->status != NULL;
}

static void abandoned_ballot_screen(struct screen *out)
{
	const char *l = out->language;

	out->title = words_in(l, "A locked ballot was left here");
	out->ask = words_in(l, "If the voter is still in the room, bring them back.");
	screen_say(out, LINE_PLAIN, words_in(l, "Only the voter can cast it."));
	out->status = words_in(l, "This ballot is not cast.");
}

/* Lists each failed check on a line of its own, and then all passed checks on one line. */
static void say_checks(const struct staff *d, struct screen *out)
{
	const char *l = out->language, *good = NULL;

	for (size_t i = 0; i < CHECK_COUNT; i++) {
		const struct check *check = &d->checks.check[i];

		if (check->colour != READY_GOOD)
			screen_fact(out, screen_print(out, "%s%s", check->colour == READY_RED ? "! " : "",
			                              checks_name(l, (enum check_id)i)), check->text);
	}
	for (size_t i = 0; i < CHECK_COUNT; i++) {
		if (d->checks.check[i].colour != READY_GOOD)
			continue;
		if (good == NULL)
			good = screen_print(out, "%s", checks_name(l, (enum check_id)i));
		else
			screen_append(out, ", ", checks_name(l, (enum check_id)i));
	}
	if (good != NULL)
		screen_fact(out, words_in(l, "Good"), good);
}

static const char *closing_text(const struct staff *d, const char *l)
{
	switch (d->closing_state) {
	case CLOSING_WAITS:
	case CLOSING_TESTS:
	case CLOSING_SIGNS:
		return words_in(l, "This machine is being closed. Please wait.");
	case CLOSING_DONE:
		return booth_lost(d->booth) == 0 ?
		       words_in(l, "This machine is closed. You can switch it off.") :
		       words_in(l, "! Ballots were lost. Tell the election officer now.");
	case CLOSING_LATE:
		return words_in(l, "The election ended before this machine closed. Tell the election "
		                   "officer.");
	case CLOSING_CANCELLED:
		return words_in(l, "The election was cancelled. Nothing is left to do.");
	case CLOSING_PAPER:   /* the trustees must approve the report */
		break;
	}
	return words_in(l, "Some ballots are late. Ask the technician to run voter-client close.");
}

static const char *polls_text(const struct staff *d, const char *l)
{
	if (booth_is_paused(d->booth))
		return words_in(l, "Voting is paused.");
	if (!d->checks.health.has_chain)
		return words_in(l, "The election is loading.");
	if (d->checks.health.phase < PHASE_OPEN)
		return words_in(l, "The polls are not open yet.");
	if (d->checks.health.phase > PHASE_CLOSED)
		return words_in(l, "The election is over.");
	return d->checks.health.phase == PHASE_OPEN ? words_in(l, "The polls are open.") :
	                                              words_in(l, "The polls are closed.");
}

static void report_screen(const struct staff *d, struct screen *out)
{
	const struct booth_health *h = &d->checks.health;
	const char *l = out->language;
	bool is_good = d->checks.good == CHECK_COUNT;
	unsigned int kiosk = booth_session(d->booth)->c.kiosk;

	if (booth_place(d->booth) != NULL)
		out->title = screen_print(out,
		                          is_good ? words_in(l, "The machine “%s” is ready") :
		                                    words_in(l, "The machine “%s” needs attention"),
		                          booth_place(d->booth));
	else
		out->title = screen_print(out,
		                          is_good ? words_in(l, "Machine %u is ready") :
		                                    words_in(l, "Machine %u needs attention"),
		                          kiosk);
	out->ask = screen_print(out, words_in(l, "%u of %u checks passed. %s"), d->checks.good,
	                        CHECK_COUNT, polls_text(d, l));
	say_checks(d, out);
	screen_fact(out, words_in(l, "Ballots"),
	            screen_print(out, words_in(l, "cast %u, tested %u, void %u, waiting %u"), h->cast,
	                         h->tested, h->voided, h->waiting));
	if (d->closing != NULL)
		out->status = closing_text(d, l);
	else if (d->message == SAYS_PRINTING)
		out->status = words_in(l, "It is being printed.");
	else if (d->message == SAYS_NO_SLIP)
		out->status = words_in(l, "There is no slip to print again.");
	else
		out->status = words_in(l, "Nobody is voting at this machine now.");
}

void staff_screen(void *ctx, struct screen *out)
{
	const struct staff *d = ctx;

	out->steps = 0;
	out->is_calm = true;   /* calm: shows no choices */
	switch (d->at) {
	case STAFF_PIN:
		pin_screen(d, out);
		break;
	case STAFF_LEFT:
		abandoned_ballot_screen(out);
		break;
	case STAFF_REPORT:
		report_screen(d, out);
		break;
	}
	write_items(d, out);
}

/* --- printed reports -------------------------------------------------------------------------- */

static void begin_sheet(struct sheet *out, const struct staff *d, const char *language)
{
	const struct session *s = booth_session(d->booth);

	*out = (struct sheet){ .len = 0 };
	sheet_add(out, "language", "%s", language);
	sheet_add(out, "title", "%s", s->c.manifest->title.in[s->set.language]);
	if (booth_place(d->booth) != NULL)
		sheet_add(out, "head", words_in(language, "%s (machine %u)"), booth_place(d->booth),
		          s->c.kiosk);
	else
		sheet_add(out, "head", words_in(language, "Machine %u"), s->c.kiosk);
}

void staff_sheet(const struct staff *d, struct sheet *out, const char *language)
{
	const struct booth_health *h = &d->checks.health;
	char time[CLOCK_TEXT_BYTES];

	clock_format_here(time, clock_unix_min());
	begin_sheet(out, d, language);
	sheet_add(out, "text", "%s", time);
	sheet_add(out, "line", "%s", "");
	for (size_t i = 0; i < CHECK_COUNT; i++)
		sheet_add(out, "text", "%s%s%s%s", d->checks.check[i].colour == READY_RED ? "! " : "",
		          checks_name(language, (enum check_id)i), words_in(language, ": "),
		          d->checks.check[i].text);
	sheet_add(out, "line", "%s", "");
	sheet_add(out, "text", "%s", polls_text(d, language));
	sheet_add(out, "text", words_in(language, "cast %u, tested %u, void %u, waiting %u"), h->cast,
	          h->tested, h->voided, h->waiting);
	sheet_add(out, "text", "%s", words_in(language, "Name and signature:"));
	sheet_add(out, "text", "%s", " ");
	sheet_add(out, "line", "%s", "");
}

/* The closing list has a line "NUMBER STATUS" for each ballot.  This many fit on a manageable
 * slip. */
enum { LIST_LINES = 100 };

bool staff_next_list(struct staff *d, struct sheet *out, const char *language)
{
	const char *at = d->list + d->list_at, *end;

	if (*at == '\0')
		return false;
	begin_sheet(out, d, language);
	for (unsigned int i = 0; i < LIST_LINES && (end = strchr(at, '\n')) != NULL; i++) {
		sheet_add(out, "text", "%.*s", (int)(end - at), at);
		at = end + 1;
	}
	d->list_at = (size_t)(at - d->list);
	return true;
}
