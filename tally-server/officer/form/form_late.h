/*
 * form_late.h: the places that an election in a hall keeps for members who were left off the list.
 */
#ifndef KALPIS_OFFICER_FORM_LATE_H
#define KALPIS_OFFICER_FORM_LATE_H

#include "tally-server/officer/form/form.h"

enum { FORM_USUAL_LATE_PLACES = 3 };

/* Asks for their number.  ST_DENIED: the user quit. */
MUST_USE enum status form_ask_late(struct form *f);

#endif
