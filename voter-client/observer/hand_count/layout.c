/*
 * layout.c: the titles and columns that the tally sheets and the spreadsheet have in common.
 */
#include "voter-client/observer/hand_count/hand_count.h"

#include "common/text/hex.h"
#include "common/words/words.h"

#include <stdio.h>

unsigned int hand_columns(uint16_t out[static HAND_COLUMNS], const struct hand_count *h,
                          uint16_t contest)
{
	const struct manifest_contest *c = &h->m->contests[contest];
	unsigned int count = 0;

	out[count++] = HAND_LABEL;
	if (!manifest_is_ranked(c))
		out[count++] = HAND_PAPERS;
	for (uint16_t i = 0; i < h->contest[contest].question.named; i++)
		out[count++] = i;
	if (c->blank || manifest_is_ranked(c))
		out[count++] = HAND_BLANK;
	if (!manifest_is_ranked(c) && !c->blank && c->min == 0 && c->max == 1)
		out[count++] = HAND_NOTHING;
	return count;
}

/* HAND_NOTHING counts the same papers as HAND_BLANK, where the rule has no blank vote. */
const char *hand_heading(const struct manifest_contest *c, uint16_t column, struct result_locale l)
{
	if (column == HAND_LABEL)
		return manifest_is_ranked(c) ? words_in(l.tag, "Paper no.") : words_in(l.tag, "Bundle");
	if (column == HAND_PAPERS)
		return words_in(l.tag, "Papers");
	return column < LIMIT_OPTIONS ? c->options[column].name.in[l.names] :
	                                words_in(l.tag, "Left blank");
}

const char *hand_title(char out[static HAND_TITLE_BYTES], const struct manifest *m,
                       uint16_t contest, uint16_t language)
{
	(void)snprintf(out, HAND_TITLE_BYTES, "%u. %s", contest + 1U,
	               m->contests[contest].title.in[language]);
	return out;
}

const char *hand_mark(char out[static HAND_MARK_BYTES], const struct manifest *m)
{
	char digits[17];

	hex_encode(digits, m->election_id, 8);
	(void)snprintf(out, HAND_MARK_BYTES, HAND_MARK_PREFIX "%s", digits);
	return out;
}
