/*
 * findings.c: collects and prints the notes and errors found in an input file.
 */
#include "tally-server/officer/findings.h"

#include "common/base/cli.h"
#include "common/desk/talk.h"

#include <stdarg.h>
#include <stdio.h>

/* Formats a message. It may quote untrusted input, so it is passed through fault_set, which filters
 * out terminal control characters. */
static void put(char out[static FINDING_BYTES], const char *format, va_list args)
{
	char words[FAULT_TEXT_BYTES];
	struct fault clean;

	(void)vsnprintf(words, sizeof(words), fault_word(format), args);
	(void)fault_set(&clean, ST_OK, "%s", words);
	(void)snprintf(out, FINDING_BYTES, "%.*s", FINDING_BYTES - 1, clean.what);
}

void findings_note(struct findings *f, const char *format, ...)
{
	va_list args;

	if (f->notes == FINDINGS_NOTES) {
		(void)snprintf(f->note[f->notes - 1], FINDING_BYTES, "%s",
		               fault_word("there are more notes than can be shown"));
		return;
	}
	va_start(args, format);
	put(f->note[f->notes++], format, args);
	va_end(args);
}

void findings_mistake(struct findings *f, uint32_t row, const char *cell, const char *format, ...)
{
	struct finding *m;
	va_list args;

	if (f->mistakes++ >= FINDINGS_KEPT)
		return;
	m = &f->mistake[f->mistakes - 1];
	m->row = row;
	(void)snprintf(m->cell, sizeof(m->cell), "%s", cell == NULL ? "" : cell);
	va_start(args, format);
	put(m->text, format, args);
	va_end(args);
}

enum status findings_judge(const struct findings *f, const char *path, struct fault *fault)
{
	const struct finding *m = &f->mistake[0];

	if (f->mistakes == 0)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "%s:%u: %s%s%s", path, m->row, m->cell,
	                m->cell[0] == '\0' ? "" : ": ", m->text);
	if (f->mistakes > 1)
		fault_why(fault, "The file has %zu errors, so nothing was created.", f->mistakes);
	else
		fault_why(fault, "Entries that cannot be read would be missing or wrong, so nothing was "
		          "created.");
	if (f->advice[0] != '\0')
		fault_next(fault, "%s", f->advice);
	else
		fault_next(fault, f->mistakes > 1 ? "Correct them, and try again." :
		           FAULT_TEXT("Correct the line, and try again."));
	return ST_FORMAT;
}

void findings_print(const struct findings *f, const char *path)
{
	size_t kept = f->mistakes < FINDINGS_KEPT ? f->mistakes : FINDINGS_KEPT;

	for (size_t i = 0; f->mistakes == 0 && i < f->notes; i++)
		cli_words(fault_word("note: "), "%s", f->note[i]);
	if (f->mistakes < 2)
		return;
	(void)fflush(stdout);
	(void)fprintf(stderr, "%s has %zu mistakes%s:\n", path, f->mistakes,
	              f->mistakes > kept ? "; the first of them" : "");
	for (size_t i = 0; i < kept; i++)
		(void)fprintf(stderr, "  row %-7u %-5s %s\n", f->mistake[i].row, f->mistake[i].cell,
		              f->mistake[i].text);
	if (f->mistakes > kept)
		(void)fprintf(stderr, "  and %zu more\n", f->mistakes - kept);
}

void findings_say(const struct findings *f, const struct fault *fault)
{
	size_t kept = f->mistakes < FINDINGS_KEPT ? f->mistakes : FINDINGS_KEPT;

	if (f->mistakes == 0) {
		talk_fault(fault);
		return;
	}
	talk_say(TALK_STOP, "This file has errors:");
	for (size_t i = 0; i < kept; i++)
		talk_say(TALK_LIST, "row %u  %s  %s", f->mistake[i].row, f->mistake[i].cell,
		         f->mistake[i].text);
	if (f->mistakes > kept)
		talk_say(TALK_LIST, "and %zu more", f->mistakes - kept);
	if (f->advice[0] != '\0')
		talk_say(TALK_PLAIN, "%s", f->advice);
	talk_say(TALK_PLAIN, "Nothing was created. Correct the file, save it, and choose it again.");
}
