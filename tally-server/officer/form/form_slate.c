/*
 * form_slate.c: shapes motions and unopposed posts, and finds unsound combinations of rules.
 */
#include "tally-server/officer/form/form_slate.h"

#include "common/define/names.h"
#include "common/define/rule_words.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

static void drop_member(const struct plan_subsets *all, uint16_t index, uint16_t left)
{
	for (uint16_t i = 0; i < all->len; i++) {
		bool *has = all->at[i].has;

		memmove(&has[index], &has[index + 1], (size_t)(left - index) * sizeof(has[0]));
		has[left] = false;
	}
}

void form_drop_option(struct plan_contest *c, uint16_t index)
{
	struct plan_rules *r = &c->rules;
	const size_t later = (size_t)(--c->options - index);

	memmove(&c->option[index], &c->option[index + 1], later * sizeof(c->option[0]));
	memset(&c->option[c->options], 0, sizeof(c->option[0]));
	drop_member(&r->categories, index, c->options);
	drop_member(&r->lists, index, c->options);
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

/* Under another fraction, it could come first and keep the motion from being carried. */
static bool keeps_third_answer(const struct plan_contest *c)
{
	return c->rules.needed_of != BASE_VOTES && c->rules.needed != NEEDED_OTHER;
}

const char *form_settle_abstention(struct plan_contest *c)
{
	for (uint16_t i = 0; c->kind == PLAN_MOTION && i < c->options; i++) {
		const char *name = c->option[i].name.in[0];

		if (strcmp(c->option[i].id, "abstain") == 0 && !keeps_third_answer(c)) {
			form_drop_option(c, i);
			c->has_no_blank = false;
			return name;
		}
	}
	return NULL;
}

static unsigned int count_answers(const struct plan_contest *c, const char *answer)
{
	unsigned int count = 0;

	for (uint16_t i = 0; i < c->options; i++)
		count += c->option[i].name.in[0] != NULL &&
		         strcmp(names_answer(c->option[i].name.in[0]), answer) == 0;
	return count;
}

bool form_is_plain_motion(const struct plan_contest *c)
{
	return c->spares == 0 && count_answers(c, "yes") == 1 && count_answers(c, "no") == 1 &&
	       c->options == 2 + (count_answers(c, "abstain") == 1);
}

/* --- answers that are no person --------------------------------------------------------------- */

static bool counts_as_against(const struct plan_contest *c)
{
	return form_is_plain_motion(c) && keeps_third_answer(c);
}

enum answer_meaning form_answer_meaning(const struct plan_contest *c, uint16_t option)
{
	const char *name = c->option[option].name.in[0];

	if (name == NULL || c->kind == PLAN_MOTION || c->rules.reopen == option + 1U ||
	    counts_as_against(c))
		return ANSWER_NAME_ORDINARY;
	if (c->kind == PLAN_POST && strcmp(names_answer(name), "no") == 0 &&
	    count_answers(c, "yes") == 0)
		return ANSWER_NAME_REJECTS_ALL;
	if (c->kind == PLAN_POST && answer_name_meaning(name) == ANSWER_NAME_UNDECIDED)
		return ANSWER_NAME_ABSTAINS;
	return answer_name_meaning(name);
}

bool form_drop_abstention(struct plan_contest *c, uint16_t option)
{
	if (c->options == 1 || counts_as_against(c))
		return false;
	c->rules.reopen = c->rules.reopen == option + 1U ? 0 : c->rules.reopen;
	form_drop_option(c, option);
	c->has_no_blank = false;
	if (c->ranked != NULL && c->options + c->spares == 1) { /* one name cannot be ranked */
		c->rules.seats = form_seats(c);
		c->ranked = NULL;
		c->may_be_equal = false;
		c->max = 1;
	}
	return true;
}

/* --- written rules ---------------------------------------------------------------------------- */

enum status form_apply_rule(struct plan_contest *c, const struct written_rule *rule,
                            struct fault *fault)
{
	const bool is_motion = c->kind == PLAN_MOTION || form_is_plain_motion(c);
	const struct quorum_share s = rule->share;
	const uint32_t seats = c->rules.seats;

	if (c->ranked != NULL &&
	    (rule->parts & (1U << RULE_PART_SHARE | 1U << RULE_PART_BASE | 1U << RULE_PART_TIE)) != 0)
		return fault_set(fault, ST_FORMAT, "this rule cannot be used for a ranked question");
	if (rule_check_majority(rule, is_motion || (c->options + c->spares == 2 && c->max <= 1),
	                        fault) != ST_OK)
		return ST_FORMAT;
	if (is_motion && s.denominator > 0 && !rule_is_over_half(s) &&
	    rule->value[RULE_PART_BASE] == BASE_VOTES)
		return fault_set(fault, ST_FORMAT,
		                 "a motion cannot be carried by half of the votes cast, or by less");
	rule_apply(&c->rules, rule);
	if (c->ranked != NULL && c->rules.seats == c->max)
		c->rules.seats = seats;
	return ST_OK;
}

const char *form_rule_words(char out[static RULE_WORDS_TEXT], const struct plan_contest *c,
                            const char *language)
{
	const uint32_t seats = form_seats(c);
	const struct manifest_contest shown = { .has_outcome = c->ranked == NULL,
		                                    .outcome = { .needed = c->rules.needed,
		                                                 .needed_share = c->rules.needed_share,
		                                                 .base = c->rules.needed_of,
		                                                 .is_format10 = true } };
	const size_t len = strlen(rule_words(out, &shown, language));

	if (c->kind != PLAN_MOTION && !form_is_plain_motion(c)) {
		out[len] = ' ';
		(void)snprintf(out + len + (len > 0), RULE_WORDS_TEXT - len - 1,
		               words_in(language, "Seats: %u."), seats);
	}
	return out;
}

bool form_title_differs(struct title_claim *out, const struct plan_contest *c, struct fault *fault)
{
	const bool has_seats = c->kind != PLAN_MOTION && !form_is_plain_motion(c) &&
	                       c->rules.budget == 0;
	char set[RULE_WORDS_TEXT];

	if (!rule_title_differs(out, c->title.in[0], c->ranked == NULL ? &c->rules : NULL,
	                        has_seats ? form_seats(c) : 0))
		return false;
	(void)form_rule_words(set, c, words_locale());
	set[strlen(set) - 1] = '\0'; /* the full stop */
	(void)fault_set(fault, ST_FORMAT,
	                "the title \"%.120s\" does not match how the votes will be counted. %s",
	                c->title.in[0], set);
	return true;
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
	if (c->ranked == NULL) {   /* one tick, for the candidate or against */
		c->max = 1;
		c->rules.each_max = 0;
	}
	c->rules.reopen = ++c->options;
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
	form_drop_option(c, option);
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
