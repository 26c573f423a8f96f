/*
 * letters.h: checks that the kiosk's screen can display every name in the election, for the
 * readiness report.
 */
#ifndef KALPIS_FULL_LETTERS_H
#define KALPIS_FULL_LETTERS_H

#include "common/base/fault.h"
#include "common/office/legible.h"

/* Call it after tty_start. False if a character is missing: *gap then describes it. */
bool letters_check(struct legible_gap *gap, const struct manifest *m);

#endif
