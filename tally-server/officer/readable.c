/*
 * readable.c: notes, when an election is defined, how its questions are decided, and which
 * languages and characters a kiosk cannot show.
 */
#include "tally-server/officer/officer.h"

#include "common/define/consequence.h"
#include "common/office/legible.h"
#include "common/words/words.h"

#include <stdio.h>

void print_consequences(const struct manifest *m)
{
	char text[CONSEQUENCE_TEXT];

	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		for (unsigned int i = 0; consequence_paragraph(text, c, i, 0, words_locale()); i++)
			if (text[0] != '\0')
				cli_words(fault_word("note: "), "%s: %s", c->title.in[0], text);
}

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
