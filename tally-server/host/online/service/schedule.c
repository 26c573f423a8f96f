/*
 * schedule.c: derives the schedule from the chain, the election's folder and the clock.
 */
#include "tally-server/host/online/service/schedule.h"

#include "common/base/clock.h"
#include "common/count/outcome.h"
#include "tally-server/host/conductor/embargo.h"
#include "tally-server/host/online/paper/paper.h"

enum { REMIND_FROM_MIN = 2 * DAY_MIN };   /* shorter elections get no automatic reminder */
enum { EVENING_MIN = 21 * HOUR_MIN, NIGHT_MIN = 10 * HOUR_MIN };   /* from 21:00 to 07:00 */

uint64_t online_closes(const struct online *o)
{
	struct election_day day;

	if (o->conductor.chain.election == NULL)
		return answer_time(o, ANSWER_CLOSES);
	election_day(o->conductor.chain.election, &day);
	return day.members_close != 0 ? day.members_close : day.closes;
}

static enum schedule_stage stage_of(const struct online *o, const struct schedule *s)
{
	const enum online_phase phase = online_phase(o);
	const uint64_t now = clock_unix_min();

	if (phase < ONLINE_OPEN)
		return SCHEDULE_PREPARING;
	if (phase > ONLINE_FINAL)
		return SCHEDULE_CANCELLED;
	if (phase == ONLINE_OPEN)
		return s->typing_ends != 0 && now >= s->closes ? SCHEDULE_TYPING : SCHEDULE_VOTING;
	return dir_has(&o->dir.work, STATE_OVER) ? SCHEDULE_PUBLISHED :
	       embargo_holds_result(&o->dir) ? SCHEDULE_HELD : SCHEDULE_COUNTING;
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

static void read_chain(struct schedule *s, const struct election *e)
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

uint64_t schedule_count_time(const struct schedule *s)
{
	return s->typing_ends != 0 ? s->typing_ends : s->closes;
}

struct schedule schedule_of(const struct online *o)
{
	const uint64_t promised = embargo_until(&o->dir);
	struct schedule s = { .closes = online_closes(o),
	                      .members = dir_number(&o->dir.work, STATE_LISTED),
	                      .vacant = dir_number(&o->dir.work, STATE_VACANT) };

	if (o->conductor.chain.election != NULL)
		read_chain(&s, o->conductor.chain.election);
	s.stage = stage_of(o, &s);
	if (s.stage <= SCHEDULE_HELD && promised > clock_unix_min() &&
	    (s.stage >= SCHEDULE_COUNTING || promised > schedule_count_time(&s)))
		s.announce_by = promised;
	s.is_postponed = promised != 0 && promised <= schedule_count_time(&s);
	if (s.typing_ends != 0 && s.stage <= SCHEDULE_TYPING)
		s.papers_waiting = paper_untyped(&o->dir);
	for (unsigned int i = 0; i < online_trustees(o); i++)
		s.is_awaited[i] = online_task(o, i) != TASK_WAIT && online_task(o, i) != TASK_DONE;
	return s;
}

void schedule_put_json(json_t *to, const struct online *o, const struct schedule *s)
{
	static const char *const STAGES[] = {
		[SCHEDULE_PREPARING] = "preparing", [SCHEDULE_VOTING] = "voting",
		[SCHEDULE_TYPING] = "typing", [SCHEDULE_COUNTING] = "counting", [SCHEDULE_HELD] = "held",
		[SCHEDULE_PUBLISHED] = "published", [SCHEDULE_CANCELLED] = "cancelled",
	};
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	to = json_put(to, "schedule", json_pack("{ss}", "stage", STAGES[s->stage]));
	json_put_number(to, "closes", 60 * s->closes);
	json_put_number(to, "typing_ends", 60 * s->typing_ends);
	json_put_number(to, "announce_by", 60 * s->announce_by);
	json_put_number(to, "members", s->members);
	json_put_number(to, "quorum", s->quorum);
	json_put_number(to, "papers_waiting", s->papers_waiting);
	to = json_put(to, "awaited", json_array());
	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (s->is_awaited[i] && answer_trustee(o, i, name, address))
			json_put_text(to, NULL, name);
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
