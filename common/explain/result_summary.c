/*
 * result_summary.c: adopted texts, the turnout and the quorum.
 */
#include "common/explain/result_summary.h"

#include "common/define/format_number.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

const char *result_adopted_text(const struct result_contest *c, struct result_locale l)
{
	return result_is_carried(c, l) ? c->contest->details.description.in[l.names] : NULL;
}

static bool has_adopted_text(const struct result *r, struct result_locale l)
{
	for (uint16_t i = 0; i < r->contests_len; i++)
		if (result_adopted_text(&r->contests[i], l) != NULL)
			return true;
	return false;
}

bool result_has_summary(const struct result *r, struct result_locale l)
{
	return manifest_is_remote(r->manifest) || format_number_includes_5(r->manifest->format) ||
	       has_adopted_text(r, l);
}

static void collect(void *all, const char *fact, const char *text)
{
	const size_t len = strlen(all);

	(void)fact;
	(void)snprintf((char *)all + len, RESULT_TEXT - len, "%s", text);
}

static void ignore(void *ctx)
{
	(void)ctx;
}

static const char *quorum_text(char out[static RESULT_TEXT], const struct result_contest *c,
                               struct result_locale l)
{
	out[0] = '\0';
	result_explain_quorum(&(struct result_sentences){ collect, ignore, out }, c, l);
	return out;
}

bool result_has_one_quorum(const struct result *r, struct result_locale l)
{
	char first[RESULT_TEXT], other[RESULT_TEXT];

	(void)quorum_text(first, r->contests, l);
	for (uint16_t i = 1; i < r->contests_len; i++)
		if (strcmp(first, quorum_text(other, &r->contests[i], l)) != 0)
			return false;
	return true;
}

const char *result_turnout(char out[static RESULT_TEXT], const struct result *r, const char *tag)
{
	char live[DIGITS_TEXT], roll[DIGITS_TEXT], share[DIGITS_TEXT];

	(void)snprintf(out, RESULT_TEXT, words_in(tag, "Turnout: %s of %s eligible voters, %s %%"),
	               digits_text(live, tag, r->sum.live, 0), digits_text(roll, tag, r->sum.voters, 0),
	               digits_text(share, tag, view_permille(r->sum.live, r->sum.voters), 1));
	return out;
}
