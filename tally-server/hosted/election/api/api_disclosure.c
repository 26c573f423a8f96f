/*
 * api_disclosure.c: checks and describes the draft's keys `voted_list` and `announce_by`.
 */
#include "tally-server/hosted/election/api/api_disclosure.h"

#include "tally-server/hosted/election/conductor/embargo.h"

/* The manifest's closing time: with paper ballots, the deadline for entering them; 0: unknown. */
static uint32_t count_begins(const struct api *a)
{
	return a->o->paper.until != 0 ? a->o->paper.until : answer_time(a->o, ANSWER_CLOSES);
}

/* Sets *out to 0 unless the draft has a valid time. */
static enum status read_announce_by(uint32_t *out, const struct api *a, struct fault *fault)
{
	const char *text = json_string_value(json_object_get(a->draft, "announce_by"));
	const uint32_t closes = count_begins(a);
	uint32_t minutes = 0;

	*out = 0;
	if (text == NULL || closes == 0)
		return ST_OK;
	if (online_has_partners(a->o)) {
		(void)fault_set(fault, ST_FORMAT, "partner servers publish the result themselves, so it "
		                "cannot be announced later");
		fault_next(fault, "Publish the result at once, or choose another key holder.");
		return ST_FORMAT;
	}
	if (text[0] != '\0' && answer_moment(a->o, &minutes, text, fault) != ST_OK)
		return ST_FORMAT;
	if (minutes <= closes || minutes - closes > MANIFEST_ANNOUNCE_MINUTES) {
		(void)fault_set(fault, ST_FORMAT, "the result must be published after the count, and at "
		                "most 30 days later");
		fault_next(fault, "Choose a day and time in that period.");
		return ST_FORMAT;
	}
	*out = minutes;
	return ST_OK;
}

void api_disclosure_check(struct api *a)
{
	struct fault fault;
	uint32_t minutes;

	if (read_announce_by(&minutes, a, &fault) != ST_OK)
		api_add_problem(a, "invalid", "/announce_by", true, &fault);
}

void api_disclosure_claim(struct api *a, bool is_test)
{
	struct plan *p = &a->o->form->plan;
	struct fault ignored;   /* api_disclosure_check reports it */

	p->claims.has_voted_list = json_is_true(json_object_get(a->draft, "voted_list")) ||
	                           json_is_object(json_object_get(a->draft, "scrutineer"));
	if (!is_test)
		(void)read_announce_by(&p->claims.announce_by, a, &ignored);
}

void api_disclosure_describe(struct api *a, json_t *result)
{
	const uint64_t until = embargo_until(&a->o->dir);
	struct fault fault;

	if (result == NULL || !embargo_holds_result(&a->o->dir))
		return;
	(void)json_object_del(result, "url");
	json_put(result, "held_until", api_time(60 * (until != 0 ? until : clock_unix_min())));
	(void)fault_set(&fault, ST_PHASE, "the result has not been announced yet");
	api_add_problem(a, "held", "", false, &fault);
}
