/*
 * staff.c: the state and the actions of the staff screen (staff.h).
 */
#include "voter-client/kiosk/staff/staff_impl.h"

#include "crypto/mem.h"

#include <stdlib.h>

enum { POLL_MS = 1000 };

/* --- state ------------------------------------------------------------------------------------ */

/* Whether a locked ballot is waiting to be cast or audited. */
static bool has_ballot(const struct staff *d)
{
	return booth_session(d->booth)->at == AT_DECIDE;
}

static bool can_close(const struct staff *d)
{
	return d->checks.health.has_chain && d->checks.health.phase == PHASE_CLOSED;
}

static void forget(struct staff *d)
{
	mem_wipe(d->typed, sizeof(d->typed));
	d->typed_len = 0;
}

static struct checks_config config_of(const struct staff *d)
{
	const struct session *s = booth_session(d->booth);
	struct checks_config c = { .booth = d->booth, .folder = d->c.folder, .face = d->c.face,
	                           .language = s->c.manifest->languages[s->set.language],
	                           .lacks = d->c.lacks };

	d->c.size(&c.columns, &c.rows);
	return c;
}

static void run_checks(struct staff *d)
{
	const struct checks_config c = config_of(d);

	checks_make(&d->checks, &c);
	events_add(d->c.events, EVENT_READY, ROLE_POLL_WORKER, d->checks.red == 0, NULL);
}

/* Refreshes the readiness report every second, so that it reacts when keypad buttons are tried or
 * paper is refilled. */
static void renew_checks(struct staff *d)
{
	const struct checks_config c = config_of(d);

	if (d->at != STAFF_REPORT || d->now_ms < d->refresh_ms)
		return;
	d->refresh_ms = d->now_ms + POLL_MS;
	checks_renew(&d->checks, &c);
	booth_refresh(d->booth);
}

static bool leave(struct staff *d)
{
	forget(d);
	if (d->at != STAFF_PIN)
		events_add(d->c.events, EVENT_STAFF_OUT, ROLE_POLL_WORKER, true, NULL);
	d->at = STAFF_PIN;
	d->message = SAYS_NOTHING;
	return false;
}

/* --- menus ------------------------------------------------------------------------------------ */

static void add(struct menu *m, struct menu_item item)
{
	m->item[m->len++] = item;
}

static void add_act(struct menu *m, enum staff_act act)
{
	add(m, (struct menu_item){ .kind = MENU_COMMAND, .command = CMD_STAFF_ACT, .slot = act });
}

static void pin_menu(struct menu *m)
{
	add(m, (struct menu_item){ .kind = MENU_FIELD, .command = CMD_SUBMIT });
	for (char c = '0'; c <= '9'; c++)
		add(m, (struct menu_item){ .kind = MENU_KEY, .slot = (uint8_t)c });
	add(m, (struct menu_item){ .kind = MENU_COMMAND, .command = CMD_ERASE });
	add(m, (struct menu_item){ .kind = MENU_COMMAND, .place = PLACE_NEXT,
	                           .command = CMD_SUBMIT });
	add(m, (struct menu_item){ .kind = MENU_COMMAND, .place = PLACE_BACK, .command = CMD_CLOSE });
}

static void menu(void *ctx, struct menu *out)
{
	const struct staff *d = ctx;

	out->len = 0;
	switch (d->at) {
	case STAFF_PIN:
		pin_menu(out);
		return;
	case STAFF_LEFT:
		add_act(out, STAFF_VOID);
		break;
	case STAFF_REPORT:
		if (d->checks.health.phase != PHASE_CLOSED)
			add_act(out, STAFF_PAUSE);
		else if (d->closing == NULL)
			add_act(out, STAFF_CLOSE);
		if (d->checks.health.paper != PRINTER_PAPERS) {   /* there is a printer */
			add_act(out, STAFF_PRINT);
			add_act(out, d->closing_state == CLOSING_DONE ? STAFF_LIST : STAFF_REPRINT);
		}
		if (d->c.offers_exit)
			add_act(out, STAFF_EXIT);
		break;
	}
	add(out, (struct menu_item){ .kind = MENU_COMMAND, .place = PLACE_NEXT,
	                             .command = CMD_CLOSE });
}

static bool is_typing(void *ctx)
{
	const struct staff *d = ctx;

	return d->at == STAFF_PIN;
}

/* --- the PIN ---------------------------------------------------------------------------------- */

static void open_staff(struct staff *d)
{
	enum pin_answer answer = pin_try(d->c.pin, d->now_ms, d->typed, d->typed_len);

	forget(d);
	d->message = answer == PIN_WRONG ? SAYS_WRONG : SAYS_NOTHING;
	if (answer == PIN_WRONG)
		events_add(d->c.events, EVENT_STAFF_REFUSED, ROLE_UNKNOWN, false, NULL);
	if (answer != PIN_GOOD)
		return;
	events_add(d->c.events, EVENT_STAFF_IN, ROLE_POLL_WORKER, true, NULL);
	d->at = has_ballot(d) ? STAFF_LEFT : STAFF_REPORT;
	if (d->at == STAFF_REPORT)
		run_checks(d);
}

static void type(struct staff *d, uint32_t c)
{
	d->message = SAYS_NOTHING;
	if (c > ' ' && c <= '~' && c != '-' && d->typed_len < PIN_CHARS_MAX)
		d->typed[d->typed_len++] = (char)c;
}

static void erase(struct staff *d)
{
	if (d->typed_len > 0)
		d->typed[--d->typed_len] = '\0';
}

static bool act_at_pin(struct staff *d, const struct session_event *ev,
                       const struct menu_item *item)
{
	if (ev->kind == EV_TYPE)
		type(d, ev->number);
	else if (ev->kind == EV_ERASE || (item != NULL && item->command == CMD_ERASE))
		erase(d);
	else if (item != NULL && item->kind == MENU_KEY)
		type(d, item->slot);
	else if (item != NULL && item->command == CMD_CLOSE)
		return leave(d);
	else if (item != NULL && item->command == CMD_SUBMIT && d->typed_len > 0)
		open_staff(d);
	return true;
}

/* --- actions ---------------------------------------------------------------------------------- */

static void pause_or_resume(struct staff *d)
{
	bool is_paused = !booth_is_paused(d->booth);

	booth_pause(d->booth, is_paused);
	events_add(d->c.events, is_paused ? EVENT_PAUSED : EVENT_RESUMED, ROLE_POLL_WORKER, true,
	           NULL);
}

static void close_kiosk(struct staff *d)
{
	if (d->closing == NULL && can_close(d) &&
	    closing_new(&d->closing, d->booth, d->c.key) == ST_OK)
		d->closing_state = CLOSING_WAITS;
}

static void begin_list(struct staff *d)
{
	size_t len;

	free(d->list);
	d->list = NULL;
	d->list_at = 0;
	if (closing_list(&d->list, &len, booth_spool(d->booth)) == ST_OK)
		d->message = SAYS_PRINTING;
}

/* A long closing list is printed as several consecutive jobs. */
static void continue_printing(struct staff *d)
{
	const struct session *s = booth_session(d->booth);

	if (d->list == NULL || booth_has_report(d->booth))
		return;
	if (staff_next_list(d, &d->sheet, s->c.manifest->languages[s->set.language])) {
		booth_print_report(d->booth, &d->sheet);
		return;
	}
	free(d->list);
	d->list = NULL;
}

static bool run_action(struct staff *d, enum staff_act act)
{
	const struct session *s = booth_session(d->booth);

	d->message = SAYS_NOTHING;
	switch (act) {
	case STAFF_PAUSE:
		pause_or_resume(d);
		return true;
	case STAFF_PRINT:
		staff_sheet(d, &d->sheet, s->c.manifest->languages[s->set.language]);
		booth_print_report(d->booth, &d->sheet);
		d->message = SAYS_PRINTING;
		return true;
	case STAFF_REPRINT:
		d->message = booth_reprint(d->booth) ? SAYS_PRINTING : SAYS_NO_SLIP;
		return true;
	case STAFF_LIST:
		begin_list(d);
		return true;
	case STAFF_CLOSE:
		close_kiosk(d);
		return true;
	case STAFF_VOID:
		d->wants_void = true;   /* done in staff_tick, once this screen has closed */
		return leave(d);
	case STAFF_EXIT:
		d->wants_exit = true;
		return leave(d);
	}
	return true;
}

static bool act(void *ctx, const struct session_event *ev, const struct menu_item *item)
{
	struct staff *d = ctx;

	if (d->at == STAFF_PIN)
		return act_at_pin(d, ev, item);
	if (item == NULL)
		return true;
	return item->command == CMD_STAFF_ACT ? run_action(d, (enum staff_act)item->slot) : leave(d);
}

/* --- setup and the periodic tick -------------------------------------------------------------- */

enum status staff_new(struct staff **out, const struct staff_config *c)
{
	struct staff *d = mem_secret_alloc(sizeof(*d));

	*out = d;
	if (d == NULL)
		return ST_NO_MEMORY;
	d->c = *c;
	d->callbacks = (struct session_staff){ .ctx = d,
		                                   .menu = menu,
		                                   .act = act,
		                                   .is_typing = is_typing,
		                                   .screen = staff_screen };
	return ST_OK;
}

void staff_free(struct staff *d)
{
	if (d == NULL)
		return;
	closing_free(d->closing);
	free(d->list);
	mem_secret_free(d);
}

const struct session_staff *staff_callbacks(const struct staff *d)
{
	return &d->callbacks;
}

void staff_serve(struct staff *d, struct booth *b)
{
	d->booth = b;
}

bool staff_wants_exit(const struct staff *d)
{
	return d->wants_exit;
}

/* Saves the closing list, which is displayed beside the poster.  If that fails, the command `close`
 * writes it again. */
static void finish_closing(struct staff *d)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = closing_write_list(path, booth_spool(d->booth), d->c.receipts,
	                                    booth_session(d->booth)->c.kiosk);

	events_add(d->c.events, EVENT_CLOSED, ROLE_POLL_WORKER,
	           st == ST_OK && booth_lost(d->booth) == 0, NULL);
}

static void continue_closing(struct staff *d)
{
	enum closing_state before = d->closing_state;

	if (d->closing == NULL || before == CLOSING_DONE || before == CLOSING_LATE ||
	    before == CLOSING_CANCELLED || before == CLOSING_PAPER)
		return;
	d->closing_state = closing_step(d->closing, d->now_ms);
	if (d->closing_state == before)
		return;
	booth_refresh(d->booth);
	if (d->closing_state == CLOSING_DONE)
		finish_closing(d);
}

void staff_tick(struct staff *d, uint64_t now_ms)
{
	uint32_t wait = pin_wait_s(d->c.pin, d->now_ms);
	bool is_open = booth_session(d->booth)->over == OVER_STAFF;   /* over: the overlay */

	d->now_ms = now_ms;
	if (!is_open && (d->at != STAFF_PIN || d->typed_len > 0))
		(void)leave(d);   /* the session closed the screen after a time-out */
	if (is_open && wait != pin_wait_s(d->c.pin, now_ms))
		booth_refresh(d->booth);
	continue_closing(d);
	continue_printing(d);
	renew_checks(d);
	if (!d->wants_void)
		return;
	d->wants_void = false;
	booth_event(d->booth, &(struct session_event){ .kind = EV_DISMISS, .now_ms = now_ms });
}
