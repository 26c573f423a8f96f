/*
 * peripherals.c: opens the kiosk's printer, event log and staff screen, if kiosk.ini configures
 * them.
 */
#include "voter-client/kiosk/peripherals.h"

#include "common/base/clock.h"
#include "common/desk/image.h"
#include "voter-client/kiosk/full/letters.h"
#include "voter-client/kiosk/full/tty.h"

static enum status open_staff(struct peripherals *a, const struct kiosk *k, struct booth_config *c,
                              struct fault *fault)
{
	struct staff_config config = { .events = a->events,
		                           .key = k->key,
		                           .folder = k->spool,
		                           .receipts = k->receipts,
		                           .face = c->face,
		                           .size = tty_size,
		                           .offers_exit = image_is_locked() };
	enum status st = pin_open(&a->pin, k->staff_pin, clock_mono_ms(), fault);

	if (st != ST_OK)
		return st;
	if (letters_check(&a->gap, k->manifest, NULL) != ST_OK)
		config.lacks = a->gap.letter;
	config.pin = a->pin;
	if ((st = staff_new(&a->staff, &config)) != ST_OK)
		return fault_set(fault, st, "cannot reserve protected memory for secrets");
	c->session.staff = staff_callbacks(a->staff);
	return ST_OK;
}

enum status peripherals_open(struct peripherals *a, const struct kiosk *k, struct booth_config *c,
                             struct fault *fault)
{
	enum status st;

	*a = (struct peripherals){ .events = NULL };
	c->page = k->page;
	if (k->events[0] != '\0') {
		if ((st = events_open(&a->events, k->events, clock_unix_min, fault)) != ST_OK)
			return st;
		c->events = a->events;
		events_add(a->events, EVENT_STARTED, ROLE_MACHINE, true, NULL);
	}
	if (k->manifest->hall.has_paper_record && !printer_suits_paper_record(&k->printer))
		c->session.lacks_printer = true; /* hall.md 1.4 */
	if (k->printer.device[0] != '\0') {
		if ((st = printer_start(&a->printer, &k->printer, fault)) != ST_OK)
			return st;
		c->printer = &a->printer;
	}
	/* Line mode has no staff screen, since its user has a shell anyway. */
	return k->staff_pin[0] == '\0' || c->face->keys == NULL ? ST_OK : open_staff(a, k, c, fault);
}

void peripherals_close(struct peripherals *a)
{
	staff_free(a->staff);
	pin_close(a->pin);
	events_add(a->events, EVENT_STOPPED, ROLE_MACHINE, true, NULL);
	events_close(a->events);
	if (a->printer.ctx != NULL)
		a->printer.free(a->printer.ctx);
	*a = (struct peripherals){ .events = NULL };
}
