/*
 * form_slate.c: finds the people who stand twice, and the posts that are unopposed.
 */
#include "tally-server/officer/form/form_slate.h"

#include "common/words/words.h"
#include "tally-server/officer/form/form_impl.h"
#include "tally-server/officer/screening/namesakes.h"

#include <stdio.h>
#include <string.h>

enum { ALL_OPTIONS = LIMIT_CONTESTS * LIMIT_OPTIONS };

/* --- one post each ---------------------------------------------------------------------------- */

static bool stands_in(const struct plan_contest *c, uint32_t person)
{
	for (uint16_t i = 0; person != 0 && i < c->options; i++)
		if (c->option[i].person == person)
			return true;
	return false;
}

void form_find_persons(struct plan *p, uint64_t posts)
{
	static struct candidate {
		const struct plan_contest *post;
		struct plan_option *option;
		uint64_t name;
	} all[ALL_OPTIONS];
	uint8_t stands[FORM_KNOWN_PERSONS + ALL_OPTIONS] = { 0 };
	size_t count = 0;

	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; (posts >> i & 1) != 0 && k < p->contest[i].options; k++) {
			struct plan_option *o = &p->contest[i].option[k];

			if (k + 1U != p->contest[i].rules.reopen && o->name.in[0] != NULL &&
			    !plan_is_reopen_name(o->name.in[0]))
				all[count++] = (struct candidate){ &p->contest[i], o,
				                                   namesakes_hash(o->name.in[0], SEARCH_SHORT) };
		}
	for (struct candidate *c = all; c < all + count; c++) {
		for (size_t k = 0; c->option->person == 0 && c->name != 0 && k < count; k++)
			if (all[k].name == c->name && !stands_in(c->post, all[k].option->person))
				c->option->person = all[k].option->person;
		if (c->option->person == 0)
			c->option->person = (uint32_t)(FORM_KNOWN_PERSONS + (c - all));
		stands[c->option->person]++;
	}
	for (struct candidate *c = all; c < all + count; c++)
		if (stands[c->option->person] == 1)
			c->option->person = 0;
}

/* --- unopposed and vacant posts --------------------------------------------------------------- */

static uint32_t seats_of(const struct plan_contest *c)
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
	return taken <= seats_of(c);
}

void form_settle_unopposed(struct plan *p, struct plan_contest *c, bool needs_vote)
{
	struct manifest_text *name = &c->option[c->options % LIMIT_OPTIONS].name;

	c->rules.seats = seats_of(c);
	c->is_uncontested = !needs_vote || candidates_of(c) == 0;
	if (c->is_uncontested || c->options == LIMIT_OPTIONS)
		return;
	for (uint16_t i = 0; i == 0 || i < p->languages; i++)
		name->in[i] = words_in(p->languages == 0 ? "en" : p->language[i], "Re-open nominations");
	if (c->ranked == NULL && c->rules.each_max <= 1 && c->max > c->options)
		c->max = c->options;
	c->rules.reopen = ++c->options;
	p->counting_rules = MANIFEST_FORMAT_8;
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
	unsigned int vacant = seats_of(c);

	if (f == NULL)
		return out;
	(void)fprintf(f, "%s%s", c->title.in[0], words_in(language, ": "));
	for (uint16_t i = 0; i < c->options; i++) {
		const struct plan_contest *first = p->contest;

		while (first < c && !stands_in(first, c->option[i].person))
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

/* --- the form --------------------------------------------------------------------------------- */

/* A form does not say which questions elect people, so the notes show what was understood. */
static bool is_post(const struct plan_contest *c)
{
	static const char *const ASSENT[] = { "For", "In favour", "Approve", "Dafür", "Pour",
	                                      "A favor" };
	bool is_motion = false, answer;

	for (uint16_t i = 0; i < c->options && c->option[i].name.in[0] != NULL; i++) {
		is_motion |= form_yes(&answer, c->option[i].name.in[0]) == ST_OK;
		for (size_t k = 0; k < sizeof(ASSENT) / sizeof(ASSENT[0]); k++)
			is_motion |= fold_is_same(c->option[i].name.in[0], ASSENT[k]);
	}
	return !is_motion && c->title.in[0] != NULL && c->rules.budget == 0 &&
	       c->rules.method == METHOD_NONE;
}

bool form_limit_posts(struct plan *p, bool is_one_post)
{
	uint64_t posts = 0;
	bool stands_twice = false;

	for (struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		posts |= (uint64_t)(is_post(c) && plan_declares_winners(c)) << (c - p->contest);
		for (unsigned int k = 0; k < LIMIT_OPTIONS; k++)
			c->option[k].person = 0;
	}
	form_find_persons(p, is_one_post ? posts : 0);
	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		for (uint16_t k = 0; k < c->options; k++)
			stands_twice |= c->option[k].person != 0;
	return stands_twice;
}

static void note_post(struct form *f, const struct plan_contest *c)
{
	const struct plan *p = &f->plan;
	char text[FORM_DECLARATION_BYTES];

	if (c->is_uncontested)
		findings_note(&f->found, "no vote is held. %s",
		              form_declare(text, p, c, words_locale()));
	for (const struct plan_option *o = c->option; o < c->option + c->options; o++)
		for (const struct plan_contest *earlier = p->contest; earlier < c; earlier++)
			if (stands_in(earlier, o->person))
				findings_note(&f->found, "if %s wins \"%s\", they are not counted for \"%s\"",
				              o->name.in[0], earlier->title.in[0], c->title.in[0]);
}

void form_apply_slate(const struct form_reading *r)
{
	struct plan *p = &r->f->plan;
	uint64_t posts = 0;

	if (r->f->found.mistakes > 0 || !(r->is_one_post || r->has_unopposed_rule || p->counts_again))
		return;
	p->counting_rules = MANIFEST_FORMAT_8;
	for (uint16_t i = 0; i < p->contests; i++) {
		struct plan_contest *c = &p->contest[i];

		if (!is_post(c))
			continue;
		posts |= 1ULL << i;
		c->rules.seats = seats_of(c);
		if (r->has_unopposed_rule && form_is_unopposed(c))
			form_settle_unopposed(p, c, r->needs_vote);
	}
	if (r->is_one_post)
		form_find_persons(p, posts);
	for (uint16_t i = 0; i < p->contests; i++)
		note_post(r->f, &p->contest[i]);
	if (p->contests > 0 && !form_has_vote(p))
		findings_mistake(&r->f->found, 0, NULL, "no post is contested, so no election is needed");
}
