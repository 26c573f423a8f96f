/*
 * cmd_new.h: the options that only `tally-officer new` has.
 */
#ifndef KALPIS_OFFICER_CMD_NEW_H
#define KALPIS_OFFICER_CMD_NEW_H

#include "tally-server/officer/form/form.h"

/* Set by --rule and --last-row. */
extern struct form_options new_options;

#endif
