/*
 * meaning.c: the draft's majorities and quorums, and the doubts about its questions
 * (ballot_doubts.h).
 */
#include "tally-server/hosted/election/api/questions/meaning.h"

#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/candidates.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/form/form_slate.h"

static const char *const BASES[] = {
	[BASE_VOTES] = "votes", [BASE_BALLOTS] = "ballots", [BASE_CARDS] = NULL, [BASE_ROLL] = "members"
};

static bool has_text(const json_t *q)
{
	return !api_is(q, "majority_text", "");
}

/* The values of `majority` and `majority_of` are words that the reader knows. */
static enum status read_majority(struct written_rule *out, const json_t *q, struct fault *fault)
{
	const char *text = has_text(q) ? json_text(q, "majority_text") : json_text(q, "majority");
	struct written_rule base;

	text = text[0] == '\0' && api_is(q, "kind", "motion") ? "half" : text;
	if (rule_read(out, text, RULE_OF_MAJORITY, fault) != ST_OK ||
	    rule_read(&base, json_text(q, "majority_of"), 1U << RULE_PART_BASE, fault) != ST_OK)
		return ST_FORMAT;
	if (has_text(q) && !rule_has(out, RULE_PART_SHARE))
		return fault_set(fault, ST_FORMAT, "first name the majority, such as \"%s\"", "3/5");
	if (out->value[RULE_PART_BASE] == BASE_CARDS)
		return fault_set(
			fault, ST_FORMAT,
			"nobody is present in an online election. Write \"of all ballots\" or \"of "
			"all members\"");
	if (rule_has(out, RULE_PART_VOTES) && api_number(q, "min_votes") > 0 &&
	    api_number(q, "min_votes") != out->value[RULE_PART_VOTES])
		return fault_set(fault, ST_FORMAT, "\"%s\" conflicts with the fewest votes needed to win",
		                 text);
	if (out->share.denominator > 0 && rule_merge(out, &base) != RULE_PARTS)
		return fault_set(fault, ST_FORMAT,
		                 "\"%s\" conflicts with your answer to \"A majority of what?\"", text);
	return ST_OK;
}

void meaning_fill(struct plan_contest *c, const json_t *question)
{
	struct written_rule rule;
	struct fault ignored; /* meaning_check reports it */

	if (read_majority(&rule, question, &ignored) == ST_OK)
		(void)!form_apply_rule(c, &rule, &ignored);
}

bool meaning_has_base(const json_t *question)
{
	struct written_rule rule;
	struct fault ignored;

	return read_majority(&rule, question, &ignored) != ST_OK || rule_has(&rule, RULE_PART_BASE);
}

/* Returns whether the majority can be used. */
static bool check_majority(struct api *a, size_t index, const json_t *q,
                           const struct plan_contest *c)
{
	static struct plan_contest copy;
	const char *field = FORMAT("/questions/%zu/majority_text", index);
	struct written_rule rule;
	struct fault fault;

	copy = *c;
	if (read_majority(&rule, q, &fault) != ST_OK ||
	    form_apply_rule(&copy, &rule, &fault) != ST_OK) {
		api_add_problem(a, "invalid", field, true, &fault);
		return false;
	}
	if (rule.remark[0] != '\0') {
		(void)fault_set(&fault, ST_FORMAT, "\"%s\" was taken for a remark, and changes nothing.",
		                rule.remark);
		api_add_problem(a, "remark", field, false, &fault);
	}
	return true;
}

/* Returns the question's keys that would make it agree with its title, or NULL if none would. */
static json_t *correction_of(const struct ballot_doubt *d, const struct plan_contest *c)
{
	static const char *const NAMES[] = { [NEEDED_MOST] = "most",
		                                 [NEEDED_HALF] = "half",
		                                 [NEEDED_TWO_THIRDS] = "two-thirds",
		                                 [NEEDED_THREE_QUARTERS] = "three-quarters" };
	const struct written_rule *r = &d->claim.rule;
	struct quorum_share share;
	json_t *keys;

	if (d->kind != BALLOT_DOUBT_TITLE)
		return NULL;
	if (rule_has(r, RULE_PART_SEATS))
		return json_pack("{so}", "seats", api_integer(r->value[RULE_PART_SEATS]));
	if (c->ranked != NULL || r->value[RULE_PART_BASE] == BASE_CARDS)
		return NULL;
	keys = json_object();
	if (rule_has(r, RULE_PART_BASE))
		json_put(keys, "majority_of", json_string(BASES[r->value[RULE_PART_BASE]]));
	if (rule_has(r, RULE_PART_SHARE) && rule_needed(&share, r) == NEEDED_OTHER) {
		json_put(keys, "majority_text",
		         json_sprintf("%s%s", r->share.is_more_than ? "> " : "", r->amount));
	} else if (rule_has(r, RULE_PART_SHARE)) {
		json_put(keys, "majority", json_string(NAMES[rule_needed(&share, r)]));
		json_put(keys, "majority_text", json_string(""));
	}
	return keys;
}

void meaning_check(struct api *a, size_t index, struct plan_contest *c)
{
	const json_t *q = json_array_get(candidates_questions(a), index);
	const bool has_majority = !has_text(q) || c->ranked != NULL || check_majority(a, index, q, c);
	struct ballot_doubt d = { .has_weights = a->o->form->plan.has_weights };
	json_t *text;
	size_t i;

	json_array_foreach(json_object_get(q, "as_written"), i, text) {
		json_t *typed = json_pack("{sO}", "text", text);

		(void)ballot_doubts_confirm(c, api_text_line(&a->o->form->plan, typed, "text"));
		json_decref(typed);
	}
	while (ballot_doubts_next(&d, c)) {
		const char *field = d.is_about_title ? FORMAT("/questions/%zu/text", index) :
		                                       FORMAT("/questions/%zu/options/%u", index, d.option);
		json_t *problem;

		if (d.kind == BALLOT_DOUBT_TITLE && !has_majority)
			continue;
		problem = api_add_problem(a, d.code, field, true, &d.fault);
		json_put(problem, "as_written", api_string(d.text));
		json_put(problem, "correction", correction_of(&d, c));
	}
}

json_t *meaning_majorities(const struct api *a)
{
	json_t *all = json_array();
	const json_t *q;
	size_t i;

	json_array_foreach(candidates_questions(a), i, q) {
		struct written_rule r;
		struct fault ignored;

		if (has_text(q) && read_majority(&r, q, &ignored) == ST_OK && r.share.denominator > 0)
			json_append(all, json_pack("{so so so sb ss}", "question", api_integer(i), "numerator",
			                           api_integer(r.share.numerator), "denominator",
			                           api_integer(r.share.denominator), "is_more_than",
			                           r.share.is_more_than, "of", BASES[r.value[RULE_PART_BASE]]));
	}
	if (json_array_size(all) > 0)
		return all;
	json_decref(all);
	return NULL;
}

/* --- quorums ---------------------------------------------------------------------------------- */

/* A missing or impossible fraction gives the denominator 0. */
static struct quorum_share share_of(const struct api *a, const char *key)
{
	const json_t *given = json_object_get(a->draft, key);
	const struct quorum_share s = { api_number(given, "numerator"),
		                            api_number(given, "denominator"),
		                            json_is_true(json_object_get(given, "is_more_than")) };

	return s.numerator > 0 && s.numerator + s.is_more_than <= s.denominator ?
	           s :
	           (struct quorum_share){ 0 };
}

void api_quorum_fill(struct plan_contest *c, const struct api *a)
{
	c->rules.quorum = api_number(a->draft, "quorum");
	c->rules.quorum_share = share_of(a, "quorum_share");
	if (a->o->form->plan.has_weights)
		c->rules.quorum_weight_share = share_of(a, "quorum_weight_share");
}

/* `conflict` says why the fraction cannot be used with the rest of the draft, or is NULL. */
static void check_share(struct api *a, const char *key, const char *field, const char *conflict)
{
	const char *what = share_of(a, key).denominator > 0 ?
	                       conflict :
	                       FAULT_TEXT("choose a quorum that is above zero and can be reached");

	if (what != NULL && json_is_object(json_object_get(a->draft, key)))
		api_add_blocker(a, "invalid", field, what);
}

void api_quorum_check(struct api *a)
{
	check_share(a, "quorum_share", "/quorum",
	            api_number(a->draft, "quorum") == 0 ?
	                NULL :
	                FAULT_TEXT("give the quorum as a number or as a fraction, but not as both"));
	check_share(a, "quorum_weight_share", "/quorum_weight_share",
	            a->o->form->plan.has_weights ?
	                NULL :
	                FAULT_TEXT(
						"remove this quorum, or choose a column of weights in the member list"));
}
