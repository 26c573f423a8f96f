/*
 * peripherals.h: a running kiosk's optional parts: printer, event log and staff screen. Each is
 * opened if kiosk.ini configures it, except that line mode has no staff screen.
 *
 * Invariant: peripherals_close releases whatever peripherals_open acquired, also after a failure.
 */
#ifndef KALPIS_KIOSK_PERIPHERALS_H
#define KALPIS_KIOSK_PERIPHERALS_H

#include "common/office/legible.h"
#include "voter-client/kiosk/booth/booth.h"
#include "voter-client/kiosk/kiosk_conf.h"
#include "voter-client/kiosk/staff/staff.h"

struct peripherals {
	struct printer printer;      /* ctx NULL: none */
	struct events *events;       /* NULL: none */
	struct pin *pin;             /* NULL: there is no staff screen */
	struct staff *staff;
	struct legible_gap gap;      /* characters that the screen cannot display */
};

/* Opens the parts and enters them in c.  c->face must already be open. */
MUST_USE enum status peripherals_open(struct peripherals *a, const struct kiosk *k,
                                      struct booth_config *c, struct fault *fault);
void peripherals_close(struct peripherals *a);

#endif
