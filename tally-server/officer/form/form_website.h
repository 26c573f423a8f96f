/*
 * form_website.h: lets the organiser name the website for the result.
 */
#ifndef KALPIS_OFFICER_FORM_WEBSITE_H
#define KALPIS_OFFICER_FORM_WEBSITE_H

#include "tally-server/officer/form/form_impl.h"

/* Reads the current row.  The other rows of the sheet must have been read. */
void form_read_website(struct form_reading *r);
/* ST_DENIED: the user quit. */
MUST_USE enum status form_ask_website(struct form *f);

#endif
