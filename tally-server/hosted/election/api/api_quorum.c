/*
 * api_quorum.c: reads and checks a draft's quorums.
 */
#include "tally-server/hosted/election/api/api_quorum.h"


/* A missing or impossible fraction gives the denominator 0. */
static struct quorum_share share_of(const struct api *a, const char *key)
{
	const json_t *given = json_object_get(a->draft, key);
	const struct quorum_share s = { api_number(given, "numerator"),
	                                api_number(given, "denominator"),
	                                json_is_true(json_object_get(given, "is_more_than")) };

	return s.numerator > 0 && s.numerator + s.is_more_than <= s.denominator ? s :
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
	const char *what = share_of(a, key).denominator > 0 ? conflict :
	                   FAULT_TEXT("choose a quorum that is above zero and can be reached");

	if (what != NULL && json_is_object(json_object_get(a->draft, key)))
		api_add_blocker(a, "invalid", field, what);
}

void api_quorum_check(struct api *a)
{
	check_share(a, "quorum_share", "/quorum", api_number(a->draft, "quorum") == 0 ? NULL :
	            FAULT_TEXT("give the quorum as a number or as a fraction, but not as both"));
	check_share(a, "quorum_weight_share", "/quorum_weight_share",
	            a->o->form->plan.has_weights ? NULL :
	            FAULT_TEXT("remove this quorum, or choose a column of weights in the member list"));
}
