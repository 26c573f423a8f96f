/*
 * form_paper_record.h: the option of a paper record (docs/spec/hall.md 1.4), in the form and at the
 * prompts.
 */
#ifndef KALPIS_OFFICER_FORM_PAPER_RECORD_H
#define KALPIS_OFFICER_FORM_PAPER_RECORD_H

#include "tally-server/officer/form/form_impl.h"

/* Records an error for the current cell if the form asks for a paper record that cannot be had. */
void form_check_paper_record(const struct form_reading *r);
/* Explains the option, and asks for it.  ST_DENIED: the user quit. */
MUST_USE enum status form_ask_paper_record(struct form *f);

#endif
