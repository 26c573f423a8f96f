/*
 * legible.h: finds texts of an election that a kiosk's screen cannot display, so that they can be
 * corrected before the polls open.
 */
#ifndef KALPIS_OFFICE_LEGIBLE_H
#define KALPIS_OFFICE_LEGIBLE_H

#include "common/define/manifest.h"

struct legible_gap {
	const char *text;        /* the first text that cannot be shown; borrowed from the manifest */
	char letter[8];          /* its first missing character, in UTF-8 */
	size_t texts;            /* the number of texts that cannot be shown */
};

/*
 * Checks the titles and the names of units and options, in every language.  The callback returns
 * whether the screen can show a text, and otherwise sets *code to the missing character.  Returns
 * true if all texts can be shown.
 */
bool legible_check(struct legible_gap *gap, const struct manifest *m,
                   bool (*shows)(void *ctx, const char *text, uint32_t *code), void *ctx);

/* A callback for legible_check: the Linux console with Debian's fonts, which have Latin, Greek and
 * Cyrillic letters.  ctx is not used. */
bool legible_on_console(void *ctx, const char *text, uint32_t *code);

#endif
