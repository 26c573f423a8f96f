/*
 * result_summary.c: arranges the summary's sections, and leaves out the empty ones.
 */
#include "common/explain/result_summary.h"

#include "common/define/format_number.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

typedef void explainer(const struct result_sentences *to, const struct result_contest *c,
                       struct result_locale l);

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

/* Returns the beginning of what `explain` would say. */
static const char *preview(char out[static RESULT_TEXT], explainer *explain,
                           const struct result_contest *c, struct result_locale l)
{
	out[0] = '\0';
	explain(&(struct result_sentences){ collect, ignore, out }, c, l);
	return out;
}

static bool has_one_quorum(const struct result *r, struct result_locale l)
{
	char first[RESULT_TEXT], other[RESULT_TEXT];

	(void)preview(first, result_explain_quorum, r->contests, l);
	for (uint16_t i = 1; i < r->contests_len; i++)
		if (strcmp(first, preview(other, result_explain_quorum, &r->contests[i], l)) != 0)
			return false;
	return true;
}

struct section {
	const char *heading, *title_fact;
	explainer *explain;
	uint16_t contests;     /* how many contests it covers, from the first */
};

static void say_section(const struct result_summary *to, const struct result *r,
                        struct result_locale l, struct section s)
{
	char text[RESULT_TEXT];

	for (const struct result_contest *c = r->contests; c < r->contests + s.contests; c++) {
		if (preview(text, s.explain, c, l)[0] == '\0')
			continue;
		if (s.heading != NULL)
			to->heading(to->sentences.ctx, words_in(l.tag, s.heading));
		s.heading = NULL;
		to->contest(to->sentences.ctx, c, s.contests > 1 ? s.title_fact : NULL);
		s.explain(&to->sentences, c, l);
		to->sentences.end_paragraph(to->sentences.ctx);
		to->contest(to->sentences.ctx, NULL, NULL);
	}
}

static void say_notice(void *sentences, const char *text)
{
	const struct result_sentences *to = sentences;

	to->sentence(to->ctx, "notice", text);
	to->end_paragraph(to->ctx);
}

static void explain_notices(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	struct result_sentences copy = *to;

	result_notices(&(struct result_lines){ say_notice, &copy }, c, l);
}

/* The notices about an adopted text are shown above it, so that nobody copies it without them. */
static void explain_other_notices(const struct result_sentences *to, const struct result_contest *c,
                                  struct result_locale l)
{
	if (result_adopted_text(c, l) == NULL)
		explain_notices(to, c, l);
}

const char *result_turnout(char out[static RESULT_TEXT], const struct result *r, const char *tag)
{
	char live[DIGITS_TEXT], roll[DIGITS_TEXT], share[DIGITS_TEXT];

	(void)snprintf(out, RESULT_TEXT, words_in(tag, "Turnout: %s of %s eligible voters, %s %%"),
	               digits_text(live, tag, r->sum.live, 0), digits_text(roll, tag, r->sum.voters, 0),
	               digits_text(share, tag, view_permille(r->sum.live, r->sum.voters), 1));
	return out;
}

static void say_turnout(const struct result_sentences *to, const struct result *r, const char *tag)
{
	char live[DIGITS_TEXT], roll[DIGITS_TEXT], share[DIGITS_TEXT], text[RESULT_TEXT];

	(void)snprintf(text, sizeof(text), words_in(tag, "%s of %s have voted: %s %%"),
	               digits_text(live, tag, r->sum.live, 0), digits_text(roll, tag, r->sum.voters, 0),
	               digits_text(share, tag, view_permille(r->sum.live, r->sum.voters), 1));
	to->sentence(to->ctx, "turnout", text);
	to->end_paragraph(to->ctx);
}

void result_summarise_adopted(const struct result_summary *to, const struct result *r,
                              struct result_locale l)
{
	const uint16_t all = r->contests_len;
	void *ctx = to->sentences.ctx;

	if (has_adopted_text(r, l))
		to->heading(ctx, words_in(l.tag, "Adopted text"));
	for (const struct result_contest *c = r->contests; c < r->contests + all; c++) {
		if (result_adopted_text(c, l) == NULL)
			continue;
		to->contest(ctx, c, all > 1 ? "adopted-title" : NULL);
		explain_notices(&to->sentences, c, l);
		to->adopted(ctx, result_adopted_text(c, l));
		to->contest(ctx, NULL, NULL);
	}
}

void result_summarise_events(const struct result_summary *to, const struct result *r,
                             struct result_locale l, bool follows_adopted)
{
	const uint16_t all = r->contests_len;

	say_section(to, r, l, (struct section){ WORDS("Quorum"), "quorum-title", result_explain_quorum,
	                                        has_one_quorum(r, l) ? 1 : all });
	to->heading(to->sentences.ctx, words_in(l.tag, "Turnout"));
	say_turnout(&to->sentences, r, l.tag);
	result_explain_voters(&to->sentences, r, l);
	say_section(to, r, l, (struct section){ WORDS("Ties"), "ties-title", result_explain_ties,
	                                        all });
	say_section(to, r, l, (struct section){ WORDS("Corrections and withdrawals"), "notices-title",
	            follows_adopted ? explain_other_notices : explain_notices, all });
}

void result_summarise(const struct result_summary *to, const struct result *r,
                      struct result_locale l)
{
	result_summarise_adopted(to, r, l);
	result_summarise_events(to, r, l, true);
	if (r->manifest->claims.organisation != NULL || r->manifest->claims.operator != NULL)
		to->heading(to->sentences.ctx, words_in(l.tag, "Who held the vote"));
	result_explain_claims(&to->sentences, r, l);
}
