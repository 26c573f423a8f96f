/*
 * ballot_doubts.c: the doubts about one question, and the view of a definition that they need.
 */
#include "tally-server/officer/form/ballot_doubts.h"

#include "common/count/outcome.h"
#include "common/define/minimum.h"
#include "common/define/names.h"
#include "tally-server/officer/form/form_slate.h"
#include "tally-server/officer/form/lookalikes.h"
#include "tally-server/officer/register/remarks.h"

#include <string.h>

static bool is_open(const char *text, const char *confirmed)
{
	return text != NULL && (confirmed == NULL || strcmp(text, confirmed) != 0);
}

static bool found(struct ballot_doubt *d, enum ballot_doubt_kind kind, const char *code,
                  const char *advice)
{
	d->kind = kind;
	d->code = code;
	fault_next(&d->fault, "%s", fault_word(advice));
	return true;
}

bool ballot_doubts_has_people(const struct plan_contest *c)
{
	unsigned int people = 0;

	for (uint16_t i = 0; i < c->options; i++)
		people += c->option[i].name.in[0] != NULL && form_is_full_name(c->option[i].name.in[0]);
	return c->title.in[0] != NULL && !answer_title_asks_for_things(c->title.in[0]) && people > 0 &&
	       2 * people >= c->options;
}

static bool chooses_several(const struct plan_contest *c)
{
	return c->ranked == NULL && c->max > 1 && c->rules.each_max <= 1 && ballot_doubts_has_people(c);
}

static bool doubt_title(struct ballot_doubt *d, const struct plan_contest *c)
{
	if (form_title_differs(&d->claim, c, &d->fault))
		return found(d, BALLOT_DOUBT_TITLE, "contradiction",
		             FAULT_TEXT("Change the setting or the wording."));
	if (form_is_plain_motion(c) && answer_title_asks_for_names(d->text)) {
		(void)fault_set(&d->fault, ST_FORMAT,
		                "\"%.120s\" has no names, so members could only vote yes or no", d->text);
		return found(d, BALLOT_DOUBT_NO_NAMES, "no-names",
		             FAULT_TEXT("Add the candidates or options, or reword the question."));
	}
	if (chooses_several(c) && !plan_declares_winners(c)) {
		(void)fault_set(&d->fault, ST_FORMAT,
		                "in \"%.120s\", voters choose several people, but nobody would be elected",
		                d->text);
		return found(d, BALLOT_DOUBT_NO_SEATS, "no-seats",
		             FAULT_TEXT("Give the number of seats, and the majority that wins one."));
	}
	if (!d->has_weights || c->ranked == NULL)
		return false;
	(void)fault_set(&d->fault, ST_FORMAT,
	                "\"%.120s\" is ranked, so each member has one vote, whatever their weight",
	                d->text);
	return found(d, BALLOT_DOUBT_UNWEIGHTED, "unweighted",
	             FAULT_TEXT("If weights must count, choose another counting method."));
}

/* In a poll, "Neither" and "Don't know" are answers like any other. */
static bool doubt_meaning(struct ballot_doubt *d, const struct plan_contest *c)
{
	const enum answer_meaning meaning = form_answer_meaning(c, d->option);

	if (meaning == ANSWER_NAME_ORDINARY || (c->kind != PLAN_POST && !plan_declares_winners(c)) ||
	    (c->kind == PLAN_POLL &&
	     (meaning == ANSWER_NAME_REJECTS_ALL || meaning == ANSWER_NAME_UNDECIDED)))
		return false;
	(void)fault_set(&d->fault, ST_FORMAT, "in \"%.80s\", \"%.80s\" can win like any other name",
	                c->title.in[0], d->text);
	if (meaning == ANSWER_NAME_REJECTS_ALL)
		return found(
			d, BALLOT_DOUBT_REJECTION, "reopen",
			FAULT_TEXT("If its seat should stay vacant, mark it as re-opening nominations."));
	return found(
		d, BALLOT_DOUBT_ABSTENTION, "abstention",
		FAULT_TEXT("If it is an abstention, remove it: members abstain with the blank vote."));
}

static bool doubt_shape(struct ballot_doubt *d, const struct plan_contest *c)
{
	for (uint16_t i = 0; i < d->option; i++)
		for (uint16_t l = 0; l < LIMIT_LANGUAGES; l++) {
			const char *earlier = c->option[i].name.in[l], *name = c->option[d->option].name.in[l];

			/* No definition can have names that are alike in more than their shape. */
			if (earlier == NULL || name == NULL || !lookalikes_match(earlier, name) ||
			    names_are_alike(earlier, name))
				continue;
			(void)fault_set(&d->fault, ST_FORMAT,
			                "in \"%.80s\", the names \"%.80s\" and \"%.80s\" look alike",
			                c->title.in[0], earlier, name);
			return found(d, BALLOT_DOUBT_LOOKALIKE, "lookalike",
			             FAULT_TEXT("Add something that tells them apart."));
		}
	return false;
}

/* A spreadsheet's last row is easily copied with the names. */
static bool doubt_total(struct ballot_doubt *d, const struct plan_contest *c)
{
	if (strchr(d->text, ' ') != NULL || !remarks_is_total(d->text))
		return false;
	(void)fault_set(&d->fault, ST_FORMAT, "in \"%.80s\", \"%.80s\" can win like any other name",
	                c->title.in[0], d->text);
	return found(d, BALLOT_DOUBT_TOTAL, "total",
	             FAULT_TEXT("If it is a row of totals, remove it."));
}

static bool is_trustee(const char *candidate, const char *trustee, struct fault *fault)
{
	const enum form_match least = form_is_full_name(candidate) && form_is_full_name(trustee) ?
	                                  FORM_NAMES_SIMILAR :
	                                  FORM_NAMES_EQUAL;

	if (form_match_names(candidate, trustee) < least)
		return false;
	(void)fault_set(fault, ST_FORMAT, "%.120s seems to be both a candidate and a trustee",
	                candidate);
	fault_next(fault,
	           "Trustees guard the secrecy of the votes, so choose one who is not standing.");
	return true;
}

static bool doubt_trustee(struct ballot_doubt *d, const struct plan_contest *c)
{
	if (c->kind == PLAN_POLL || (d->elects_unopposed && form_is_unopposed(c)))
		return false;
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		if (d->trustee[i] != NULL && is_trustee(d->text, d->trustee[i], &d->fault)) {
			d->kind = BALLOT_DOUBT_TRUSTEE;
			d->code = "candidate";
			return true;
		}
	return false;
}

bool ballot_doubts_next(struct ballot_doubt *d, const struct plan_contest *c)
{
	if (c->title.in[0] == NULL)
		return false;
	if ((d->is_about_title = d->passed == 0)) {
		d->passed++;
		d->text = c->title.in[0];
		if (is_open(d->text, c->as_written) && doubt_title(d, c))
			return true;
	}
	d->is_about_title = false;
	while (d->passed <= c->options) {
		d->option = (uint16_t)(d->passed++ - 1);
		d->text = c->option[d->option].name.in[0];
		if (is_open(d->text, c->option[d->option].as_written) &&
		    (doubt_meaning(d, c) || doubt_total(d, c) || doubt_shape(d, c) || doubt_trustee(d, c)))
			return true;
	}
	return false;
}

bool ballot_doubts_confirm(struct plan_contest *c, const char *text)
{
	bool is_found = text != NULL && c->title.in[0] != NULL && strcmp(c->title.in[0], text) == 0;

	if (is_found)
		c->as_written = c->title.in[0];
	for (struct plan_option *o = c->option; text != NULL && o < c->option + c->options; o++)
		if (o->name.in[0] != NULL && strcmp(o->name.in[0], text) == 0) {
			o->as_written = o->name.in[0];
			is_found = true;
		}
	return is_found;
}

bool ballot_doubts_is_candidate(const struct manifest *m, const char *trustee, struct fault *fault)
{
	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		for (uint16_t i = 0; i < c->sure_len; i++)
			if (is_trustee(c->options[i].name.in[0], trustee, fault))
				return true;
	return false;
}

/* --- one post each ---------------------------------------------------------------------------- */

static void say_twice(struct fault *fault, const char *name, const char *post)
{
	(void)fault_set(fault, ST_FORMAT, "%.80s seems to stand for \"%.80s\" and for another post",
	                name, post);
	fault_next(fault, "Say whether one person may hold several.");
}

static enum status stop_at_namesakes(void *first, const struct form_namesakes *pair)
{
	if (pair->earlier->person != 0 && pair->option->person != 0)
		return ST_OK;
	*(struct form_namesakes *)first = *pair;
	return ST_DUPLICATE;
}

const struct plan_contest *ballot_doubts_one_post(struct plan *p, uint64_t posts,
                                                  struct fault *fault)
{
	struct form_namesakes pair;

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		for (const struct plan_option *o = c->option; o < c->option + c->options; o++)
			for (const struct plan_contest *earlier = p->contest; earlier < c; earlier++)
				if (o->name.in[0] != NULL && earlier->title.in[0] != NULL &&
				    form_stands_in(earlier, o->person)) {
					say_twice(fault, o->name.in[0], earlier->title.in[0]);
					return c;
				}
	if (form_visit_namesakes(p, posts, stop_at_namesakes, &pair) == ST_OK)
		return NULL;
	say_twice(fault, pair.option->name.in[0],
	          pair.earlier_post->title.in[0] != NULL ? pair.earlier_post->title.in[0] : "");
	return pair.post;
}

/* --- the minimum ------------------------------------------------------------------------------ */

enum status ballot_doubts_check_minimum(const struct manifest *m, uint64_t members,
                                        struct fault *fault)
{
	/* With districts, the minimum also says which of them are counted together. */
	if (m->publish_min <= MINIMUM_LEAST || m->units_len > 1)
		return ST_OK;
	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++) {
		const uint64_t quorum = outcome_quorum(c->outcome.quorum, c->outcome.quorum_share, members);

		if (quorum == 0 || quorum >= m->publish_min || c->publish_small ||
		    (members == 0 && c->outcome.quorum == 0))
			continue;
		(void)fault_set(fault, ST_FORMAT,
		                "the minimum of %u votes is above the quorum of \"%.80s\", "
		                "so a valid vote could end without a result",
		                m->publish_min, c->title.in[0]);
		fault_next(fault, "Lower the fewest votes for which a result is published, or remove that "
		                  "setting.");
		return ST_FORMAT;
	}
	return ST_OK;
}

/* --- definitions ------------------------------------------------------------------------------ */

/* A definition has no kinds, but an answer in favour makes a motion. */
static void view_contest(struct plan_contest *out, const struct manifest_contest *c)
{
	const bool is_ranked = manifest_is_ranked(c);

	*out = (struct plan_contest){ .title = c->title, .max = is_ranked ? c->outcome.seats : c->max };
	out->ranked = plan_default_rule(is_ranked, false);
	out->rules = (struct plan_rules){ .seats = c->has_outcome ? c->outcome.seats : 0,
		                              .needed = c->outcome.needed,
		                              .needed_share = c->outcome.needed_share,
		                              .needed_of = c->outcome.base,
		                              .each_max = c->each_max };
	for (; out->options < c->sure_len; out->options++) {
		const struct manifest_option *o = &c->options[out->options];

		out->option[out->options].name = o->name;
		if (strcmp(o->id, "yes") == 0 || strcmp(names_answer(o->name.in[0]), "yes") == 0)
			out->kind = PLAN_MOTION;
		if (outcome_is_reopen(&c->outcome, out->options))
			out->rules.reopen = out->options + 1U;
	}
}

/* Does the contest give seats to its options themselves? */
static bool elects(const struct manifest_contest *c)
{
	return c->has_outcome && c->outcome.budget.amount == 0 &&
	       c->outcome.apportion.method == METHOD_NONE;
}

/* Returns an earlier or uncontested post for which this option's name stands too, or NULL. Only a
 * full name is taken for a person's, since answers repeat. */
static const struct manifest_contest *other_post(const struct manifest *m, uint16_t contest,
                                                 const struct manifest_option *o)
{
	if (!elects(&m->contests[contest]) || o->person != NULL || !form_is_full_name(o->name.in[0]) ||
	    answer_name_meaning(o->name.in[0]) != ANSWER_NAME_ORDINARY)
		return NULL;
	for (uint16_t i = 0; i < m->posts_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		for (uint16_t k = 0; (i < contest || i >= m->contests_len) && k < c->sure_len; k++)
			if (elects(c) && names_are_alike(c->options[k].name.in[0], o->name.in[0]))
				return c;
	}
	return NULL;
}

static enum status check_posts(const struct manifest *m, uint16_t contest, const void *text,
                               size_t len, struct fault *fault)
{
	const struct manifest_contest *c = &m->contests[contest], *other;

	for (const struct manifest_option *o = c->options; o < c->options + c->sure_len; o++)
		if ((other = other_post(m, contest, o)) != NULL &&
		    !names_has_key(text, len, contest, "as_written", o->name.in[0])) {
			struct fault doubt;

			say_twice(&doubt, o->name.in[0], other->title.in[0]);
			(void)fault_set(fault, ST_DEFINITION, "contests[%u]: %s", contest, doubt.what);
			fault_next(fault,
			           "If nobody may hold both posts, give both options the same "
			           "\"person\". Otherwise add the name to this contest's list \"as_written\".");
			return ST_DEFINITION;
		}
	return ST_OK;
}

void ballot_doubts_confirm_namesakes(struct plan *p, struct plan_contest *c)
{
	for (struct plan_option *o = c->option; o < c->option + c->options; o++) {
		if (o->person != 0 || o->name.in[0] == NULL || !form_is_full_name(o->name.in[0]))
			continue;
		for (const struct plan_contest *post = p->contest; post < p->contest + p->contests; post++)
			for (uint16_t k = 0; (post < c || post->is_uncontested) && k < post->options; k++)
				if (post->option[k].name.in[0] != NULL &&
				    names_are_alike(post->option[k].name.in[0], o->name.in[0]))
					o->as_written = o->name.in[0];
	}
}

/* A rule that the definition states is its own answer. */
static bool is_answered(const struct ballot_doubt *d, const void *text, size_t len, size_t contest)
{
	if (names_has_key(text, len, contest, "as_written", d->text))
		return true;
	if (d->kind == BALLOT_DOUBT_UNWEIGHTED)
		return names_has_key(text, len, contest, "count", NULL);
	return d->kind == BALLOT_DOUBT_TITLE &&
	       (!rule_has(&d->claim.rule, RULE_PART_SEATS) ||
	        names_has_key(text, len, contest, "seats", NULL)) &&
	       (!rule_has(&d->claim.rule, RULE_PART_SHARE) ||
	        names_has_key(text, len, contest, "needed", NULL));
}

/* Without "seats", a definition elects one, however many a voter may choose. */
static enum status check_seats(const struct plan_contest *c, const void *text, size_t len,
                               uint16_t contest, struct fault *fault)
{
	if (!chooses_several(c) || c->rules.seats != 1 ||
	    names_has_key(text, len, contest, "seats", NULL))
		return ST_OK;
	(void)fault_set(fault, ST_DEFINITION,
	                "contests[%u]: voters choose several people, but only one would be elected",
	                contest);
	fault_next(fault, "Add the key \"seats\", even if it is 1.");
	return ST_DEFINITION;
}

enum status ballot_doubts_check_definition(const struct manifest *m, const void *text, size_t len,
                                           struct fault *fault)
{
	static struct plan_contest c;
	struct ballot_doubt d = { .has_weights = m->weights_reveal };

	for (uint16_t i = 0; i < m->trustees_len; i++)
		d.trustee[i] = m->trustees[i].name;
	for (uint16_t i = 0; i < m->contests_len; i++) {
		d.passed = 0;
		view_contest(&c, &m->contests[i]);
		while (ballot_doubts_next(&d, &c)) {
			if (is_answered(&d, text, len, i))
				continue;
			(void)fault_set(fault, ST_DEFINITION, "contests[%u]: %s", i, d.fault.what);
			fault_next(fault, "%s If it is meant as written, add it to the list \"as_written\".",
			           d.fault.next);
			return ST_DEFINITION;
		}
		if (check_seats(&c, text, len, i, fault) != ST_OK ||
		    check_posts(m, i, text, len, fault) != ST_OK)
			return ST_DEFINITION;
	}
	return ST_OK;
}
