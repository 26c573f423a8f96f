/*
 * schedule.c: derives the facts from the chain, the election's folder and the clock.
 */
#include "tally-server/hosted/election/online/online.h"

#include "common/base/clock.h"
#include "common/count/outcome.h"
#include "tally-server/hosted/election/conductor/count_guard.h"

enum { TRANSIENT_MIN = 2 };
enum { REMIND_FROM_MIN = 2 * DAY_MIN };   /* shorter elections get no automatic reminder */
enum { EVENING_MIN = 21 * HOUR_MIN, NIGHT_MIN = 10 * HOUR_MIN };   /* from 21:00 to 07:00 */

uint64_t online_closes(const struct online *o)
{
	struct election_day day;

	if (o->conductor.chain.election == NULL)
		return answer_time(o, ANSWER_CLOSES);
	election_day(o->conductor.chain.election, &day);
	return election_members_close(&day);
}

static uint64_t quorum_of(const struct manifest *m, uint64_t members)
{
	uint64_t most = 0;

	for (uint16_t c = 0; c < m->contests_len; c++) {
		const struct outcome_rule *rule = &m->contests[c].outcome;
		uint64_t needed = outcome_quorum(rule->quorum, rule->quorum_share, members);

		for (uint16_t style = 0; style < m->styles_len; style++)
			needed = manifest_style_contest(m, style, c) != NULL ? needed : 0;
		most = needed > most ? needed : most;
	}
	return most;
}

static void read_chain(struct facts *s, const struct election *e)
{
	struct state_summary sum;
	struct election_day day;

	election_day(e, &day);
	s->typing_ends = day.members_close != 0 ? day.closes : 0;
	if (election_roll(e) != NULL) {
		election_summary(e, &sum);
		s->members = sum.voters;
		s->vacant = election_roll(e)->vacant;
		s->ballots = sum.live;
	}
	s->quorum = quorum_of(election_manifest(e), s->members);
}

struct facts online_facts(const struct online *o)
{
	struct facts s = { .phase = online_phase(o), .opens = answer_time(o, ANSWER_OPENS),
	                   .closes = online_closes(o), .vacant = dir_number(&o->dir.work, STATE_VACANT),
	                   .members = dir_number(&o->dir.work, STATE_LISTED) };

	if (o->conductor.chain.election != NULL)
		read_chain(&s, o->conductor.chain.election);
	facts_derive(&s, &o->dir);
	return s;
}

enum online_phase online_phase(const struct online *o)
{
	const struct election *e = o->conductor.chain.election;

	if (facts_is(&o->dir.work, FACT_ABANDONED))
		return ONLINE_CANCELLED;
	if (e == NULL)
		return o->conductor.fingerprint[0] == '\0' ? ONLINE_KEYS : ONLINE_SIGNING;
	switch (election_phase(e)) {
	case PHASE_COMMIT:
	case PHASE_DEAL:
	case PHASE_COMPLAIN:
	case PHASE_CONFIRM:
		return ONLINE_CEREMONY;
	case PHASE_ENROL:
		if (trustee_count(election_left(e)) < online_trustees(o))
			break;   /* a trustee was excluded: too little margin for lost keys */
		return dir_has(&o->dir.work, LAYOUT_PROPOSAL_TX) ? ONLINE_READY : ONLINE_ENROLMENT;
	case PHASE_OPEN:
		return ONLINE_OPEN;
	case PHASE_CLOSED:
		return ONLINE_CLOSED;
	case PHASE_ENDED:
		return ONLINE_COUNTING;
	case PHASE_FINAL:   /* with too few ballots, no trustee is needed to get here */
		return count_guard_is_held(o->conductor.hosted, &o->dir.work) ? ONLINE_COUNTING :
		                                                                ONLINE_FINAL;
	case PHASE_CANCELLED:
		return ONLINE_CANCELLED;
	case PHASE_FAILED:
		break;
	}
	return ONLINE_FAILED;
}

bool online_has_lapsed(const struct online *o)
{
	return !facts_is(&o->dir.work, FACT_OPENED) && online_phase(o) < ONLINE_FINAL &&
	       online_closes(o) != 0 && clock_unix_min() >= online_closes(o);
}

bool online_problem_lasts(const struct online *o)
{
	return o->problem_since != 0 && clock_unix_min() >= o->problem_since + TRANSIENT_MIN;
}

enum task online_task(const struct online *o, unsigned int trustee)
{
	if (online_phase(o) >= ONLINE_FINAL)
		return online_phase(o) == ONLINE_FINAL && proposal_awaits(&o->conductor, trustee) ?
		       TASK_APPROVE : TASK_DONE;
	return online_has_lapsed(o) ? TASK_WAIT : conductor_task(&o->conductor, trustee);
}

bool online_awaits(const struct online *o, unsigned int trustee)
{
	return online_task(o, trustee) != TASK_WAIT && online_task(o, trustee) != TASK_DONE;
}

/* Moves a time at night back to the evening before. */
static uint64_t by_day(const char *zone, uint64_t minutes)
{
	const uint64_t local = (uint64_t)((int64_t)minutes + zone_ahead(zone, minutes));
	const uint64_t since_evening = (local - EVENING_MIN) % DAY_MIN;

	return since_evening < NIGHT_MIN ? minutes - since_evening : minutes;
}

size_t schedule_reminders(uint64_t out[static 2], const char *zone, uint64_t opens, uint64_t closes)
{
	if (closes < opens + REMIND_FROM_MIN)
		return 0;
	out[0] = by_day(zone, opens + (closes - opens) / 2);
	out[1] = by_day(zone, closes - DAY_MIN);
	return out[0] < out[1] ? 2 : 1;
}

bool schedule_is_late_lists_turn(uint64_t since)
{
	return (clock_unix_min() - since + HOUR_MIN) / PROPOSE_LATE_LIST_TURN_MIN % 2 == 0;
}
