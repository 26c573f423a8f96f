/*
 * result_blt.c: exports an STV contest's votes in the BLT format, which OpenSTV and OpaVote read.
 *
 * Invariant: each line is a distinct ranking with its count, and cannot be traced to a ballot.
 */
#include "common/explain/result_blt.h"

#include <stdio.h>
#include <stdlib.h>

/* Write a quoted name. BLT has no escapes, so a double quote inside becomes an apostrophe. */
static void put_name(FILE *f, const char *name)
{
	(void)fputc('"', f);
	for (; *name != '\0'; name++)
		(void)fputc(*name == '"' ? '\'' : *name, f);
	(void)fputs("\"\n", f);
}

static void put_withdrawn(FILE *f, const struct result_contest *c)
{
	bool is_first = true;

	for (unsigned int i = 0; i < c->contest->options_len; i++) {
		if (!c->is_passed_over[i])   /* passed over: withdrawn or unused */
			continue;
		(void)fprintf(f, "%s-%u", is_first ? "" : " ", i + 1);
		is_first = false;
	}
	if (!is_first)
		(void)fputc('\n', f);
}

static void put_all(FILE *f, const struct result_contest *contest, uint16_t language)
{
	const struct count_pile *piles = contest->piles;
	const struct manifest_contest *c = contest->contest;

	(void)fprintf(f, "%u %u\n", c->options_len, c->outcome.seats);
	put_withdrawn(f, contest);
	for (size_t k = 0; k < contest->piles_len; k++) {
		(void)fprintf(f, "%u", piles[k].papers);
		for (unsigned int i = 0; i < piles[k].ranking.len; i++)
			(void)fprintf(f, " %u", piles[k].ranking.option[i] + 1u);
		(void)fputs(" 0\n", f);
	}
	(void)fputs("0\n", f);
	for (uint16_t i = 0; i < c->options_len; i++)
		put_name(f, c->options[i].name.in[language]);
	put_name(f, c->title.in[language]);
}

enum status result_blt(uint8_t **out, size_t *len, const struct result_contest *c,
                       uint16_t language)
{
	char *bytes = NULL;
	bool failed = true;
	FILE *f;

	*out = NULL;
	if (!c->has_rounds)
		return ST_NOT_FOUND;
	if ((f = open_memstream(&bytes, len)) != NULL) {
		put_all(f, c, language);
		failed = ferror(f) != 0;
		failed = fclose(f) != 0 || failed;
	}
	if (failed) {
		free(bytes);
		return ST_NO_MEMORY;
	}
	*out = (uint8_t *)bytes;
	return ST_OK;
}
