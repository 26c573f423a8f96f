/*
 * minutes.c: appends an entry to the minutes file, which records the officer's reason for proposing
 * a step although its readiness checklist showed a problem (a red line).
 */
#include "tally-server/officer/minutes.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/office/office.h"
#include "common/text/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MINUTES_BYTES_MAX = 16 << 20 };

static enum status check_reason(const char *reason, struct fault *fault)
{
	size_t at, len = strlen(reason);
	enum text_flaw flaw = text_flaw(reason, len, &at);

	if (len == 0)
		return fault_set(fault, ST_USAGE, "the reason is empty");
	if (len >= MINUTES_REASON_MAX)
		return fault_set(fault, ST_LIMIT, "the reason is longer than %d bytes",
		                 MINUTES_REASON_MAX - 1);
	return flaw == TEXT_FINE || flaw == TEXT_NOT_NFC ? ST_OK :
	       fault_set(fault, ST_FORMAT, "the reason %s, at byte %zu",
	                 fault_word(text_flaw_phrase(flaw)), at + 1);
}

static void write_entry(FILE *f, const struct ready *r, const struct manifest *m,
                        enum tx_type step, const char *reason)
{
	char when[CLOCK_TEXT_BYTES], print[OFFICE_FINGERPRINT_TEXT];

	clock_format_here(when, clock_unix_min());
	office_fingerprint_format(print, m->election_id);
	(void)fprintf(f, "%s  %s: %s\n  election  %s\n", when, tx_type_name(step), m->title.in[0],
	              print);
	for (size_t i = 0; i < r->count; i++)
		if (r->lines[i].colour == READY_RED)
			(void)fprintf(f, "  red       %s\n", r->lines[i].text);
	(void)fprintf(f, "  reason    %s\n\n", reason);
}

/* Replaces the file atomically, so a power cut leaves the old or the new minutes. */
static enum status append(const char *path, const struct ready *r, const struct manifest *m,
                          enum tx_type step, const char *reason)
{
	uint8_t *old = NULL;
	char *text = NULL;
	size_t old_len = 0, len = 0;
	FILE *f;
	enum status st = file_read(path, &old, &old_len, MINUTES_BYTES_MAX);

	if (st != ST_OK && st != ST_NOT_FOUND)
		return st;
	st = ST_NO_MEMORY;
	if ((f = open_memstream(&text, &len)) != NULL) {
		(void)fwrite(old == NULL ? "" : (const char *)old, 1, old_len, f);
		write_entry(f, r, m, step, reason);
		if (fclose(f) == 0)
			st = file_write(path, text, len, FILE_REPLACE, FILE_PUBLIC);
	}
	free(text);
	free(old);
	return st;
}

enum status minutes_append(const char *path, const struct ready *r, const struct manifest *m,
                           enum tx_type step, const char *reason, struct fault *fault)
{
	enum status st = check_reason(reason, fault);

	if (st == ST_OK && (st = append(path, r, m, step, reason)) != ST_OK)
		(void)fault_set(fault, st, "the minutes %s cannot be written: %s", path, fault_reason(st));
	return st;
}
