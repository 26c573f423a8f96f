/*
 * readable.c: warns, when an election is defined, about languages and characters that a kiosk
 * cannot show.
 */
#include "tally-server/officer/officer.h"

#include "common/office/legible.h"
#include "common/words/words.h"

#include <stdio.h>

void print_readable(const struct manifest *m)
{
	struct legible_gap gap;

	(void)words_start();
	for (uint16_t i = 0; i < m->languages_len; i++)
		if (!words_has(m->languages[i]))
			printf("note: kiosks have no translation for the language \"%s\": names and titles "
			       "will be in it, and everything else in English\n", m->languages[i]);
	if (!legible_check(&gap, m, legible_on_console, NULL))
		printf("note: %zu text%s letters that a bare console cannot show, such as %s in \"%s\": "
		       "start the kiosks in an xterm whose font has them\n", gap.texts,
		       gap.texts == 1 ? " has" : "s have", gap.letter, gap.text);
}
