/*
 * form_slate.c: shapes motions and unopposed posts, and finds unsound combinations of rules.
 */
#include "tally-server/officer/form/form_slate.h"

#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

/* Removes an option, and whatever refers to it by its position. */
static void drop_option(struct plan_contest *c, uint16_t index)
{
	struct plan_rules *r = &c->rules;
	const size_t later = (size_t)(--c->options - index);

	memmove(&c->option[index], &c->option[index + 1], later * sizeof(c->option[0]));
	memset(&c->option[c->options], 0, sizeof(c->option[0]));
	for (struct plan_subset *s = r->categories.at; s < r->categories.at + r->categories.len; s++) {
		memmove(&s->has[index], &s->has[index + 1], later * sizeof(s->has[0]));
		s->has[c->options] = false;
	}
	r->reopen -= r->reopen > index;
	r->ranks = r->ranks < (uint32_t)c->options + c->spares ? r->ranks : 0;
	if (c->ranked == NULL && r->each_max <= 1 && c->max > (uint32_t)c->options + c->spares)
		c->max = (uint32_t)c->options + c->spares;
}

/* --- motions ---------------------------------------------------------------------------------- */

void form_make_motion(struct plan_contest *c, uint16_t yes, uint16_t no)
{
	c->kind = PLAN_MOTION;
	c->max = c->rules.seats = 1;
	for (uint16_t i = 0; i < c->options; i++)
		(void)snprintf(c->option[i].id, sizeof(c->option[i].id), "%s",
		               i == yes ? "yes" :
		               i == no  ? "no" :
		                          "abstain");
}

const char *form_settle_abstention(struct plan_contest *c)
{
	for (uint16_t i = 0; c->kind == PLAN_MOTION && i < c->options; i++) {
		const char *name = c->option[i].name.in[0];

		if (strcmp(c->option[i].id, "abstain") == 0 && c->rules.needed_of == BASE_VOTES) {
			drop_option(c, i);
			c->has_no_blank = false;
			return name;
		}
	}
	return NULL;
}

/* --- unopposed and vacant posts --------------------------------------------------------------- */

uint32_t form_seats(const struct plan_contest *c)
{
	return c->rules.seats > 0 ? c->rules.seats : c->max > 0 ? c->max : 1;
}

static unsigned int candidates_of(const struct plan_contest *c)
{
	return c->options - (c->rules.reopen > 0 ? 1U : 0U);
}

bool form_is_unopposed(const struct plan_contest *c)
{
	const struct plan_subsets *categories = &c->rules.categories;
	uint32_t taken = c->options;

	if (c->spares > 0 || candidates_of(c) == 0 || c->rules.reopen > 0)
		return c->spares == 0 && candidates_of(c) == 0;
	for (const struct plan_subset *s = categories->at; s < categories->at + categories->len; s++) {
		uint32_t members = 0;

		for (uint16_t i = 0; i < c->options; i++)
			members += s->has[i];
		if (s->has_max && members > s->max)
			return false;
		taken += s->min > members ? s->min - members : 0;   /* reserved for absent candidates */
	}
	return taken <= form_seats(c);
}

/* Voters who tick a candidate and also the option to re-open would cancel their own tick. */
static void require_majority(struct plan_contest *c)
{
	struct plan_rules *r = &c->rules;

	c->max = c->options;
	c->has_no_blank = false;
	r->each_max = 0;
	r->has_needed = true;
	r->needed = r->needed == NEEDED_MOST ? NEEDED_HALF : r->needed;
	r->needed_of = r->needed_of == BASE_VOTES ? BASE_BALLOTS : r->needed_of;
}

void form_settle_unopposed(struct plan *p, struct plan_contest *c, bool needs_vote)
{
	struct manifest_text *name = &c->option[c->options % LIMIT_OPTIONS].name;

	c->rules.seats = form_seats(c);
	c->is_uncontested = !needs_vote || candidates_of(c) == 0;
	if (!c->is_uncontested && c->ranked == NULL && c->options > 1) {
		require_majority(c);
		return;
	}
	if (c->is_uncontested || c->options == LIMIT_OPTIONS)
		return;
	for (uint16_t i = 0; i == 0 || i < p->languages; i++)
		name->in[i] = words_in(p->languages == 0 ? "en" : p->language[i], "Re-open nominations");
	if (c->ranked == NULL && c->rules.each_max <= 1 && c->max > c->options)
		c->max = c->options;
	c->rules.reopen = ++c->options;
	p->counting_rules = MANIFEST_FORMAT_8;
}

const struct plan_contest *form_elected_in(const struct plan *p, const struct plan_contest *c,
                                           uint16_t option)
{
	for (const struct plan_contest *earlier = p->contest; earlier < c; earlier++)
		if (earlier->is_uncontested && form_stands_in(earlier, c->option[option].person))
			return earlier;
	return NULL;
}

/* Placeholders need named candidates beside them, and a category needs enough members. */
static bool is_needed(const struct plan_contest *c, uint16_t option)
{
	const struct plan_subsets *categories = &c->rules.categories;

	for (const struct plan_subset *s = categories->at; s < categories->at + categories->len; s++) {
		uint32_t members = 0;

		for (uint16_t i = 0; i < c->options; i++)
			members += s->has[i];
		if (s->has[option] && (members == 1 || members <= s->min))
			return true;
	}
	return c->spares > 0 && candidates_of(c) <= 2;
}

bool form_drop_elected(const struct plan *p, struct plan_contest *c, uint16_t option)
{
	if (form_elected_in(p, c, option) == NULL || is_needed(c, option))
		return false;
	c->rules.seats = form_seats(c);
	drop_option(c, option);
	return true;
}

bool form_has_vote(const struct plan *p)
{
	for (uint16_t i = 0; i < p->contests; i++)
		if (!p->contest[i].is_uncontested)
			return true;
	return false;
}

const char *form_declare(char out[static FORM_DECLARATION_BYTES], const struct plan *p,
                         const struct plan_contest *c, const char *language)
{
	FILE *f = fmemopen(memset(out, 0, FORM_DECLARATION_BYTES), FORM_DECLARATION_BYTES - 1, "w");
	unsigned int vacant = form_seats(c);

	if (f == NULL)
		return out;
	(void)fprintf(f, "%s%s", c->title.in[0], words_in(language, ": "));
	for (uint16_t i = 0; i < c->options; i++) {
		const struct plan_contest *first = p->contest;

		while (first < c && !form_stands_in(first, c->option[i].person))
			first++;
		if (i + 1U == c->rules.reopen || (first < c && first->is_uncontested))
			continue;
		(void)fprintf(f, words_in(language, "%s is elected unopposed."), c->option[i].name.in[0]);
		(void)fputs(--vacant > 0 || i + 1U < c->options ? " " : "", f);
	}
	if (vacant > 0)
		(void)fprintf(f, words_count(language, "%u seat stays vacant.", "%u seats stay vacant.",
		                             vacant), vacant);
	(void)fclose(f);   /* a text that is too long is cut */
	return out;
}

/* --- unsound combinations --------------------------------------------------------------------- */

const char *form_unsound(const struct plan_contest *c)
{
	if (c->is_uncontested || c->rules.reopen == 0)
		return NULL;
	if (c->ranked != NULL && c->ranked->reopens_one_seat && form_seats(c) > 1)
		return WORDS("With several seats and an option to re-open nominations, Meek STV can elect "
		             "candidates whom most voters rejected, or let a few votes leave seats vacant. "
		             "Use the usual single transferable vote instead.");
	if (c->ranked == NULL && c->max > 1)
		return WORDS("A voter who ticks candidates and also the option to re-open nominations does "
		             "not help those candidates to beat it. It is safer to remove that option, and "
		             "to require more than half of all ballots.");
	return NULL;
}
