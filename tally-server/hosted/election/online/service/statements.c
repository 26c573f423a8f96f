/*
 * statements.c: collects the numbers that this server states beside the result.
 */
#include "tally-server/hosted/election/online/service/statements.h"

#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/online/joint/partners.h"
#include "tally-server/hosted/election/online/members/interventions.h"
#include "tally-server/hosted/election/online/paper/paper.h"
#include "tally-server/hosted/election/online/service/restores.h"

enum status statements_keep_things(const struct online *o, uint64_t things, struct fault *fault)
{
	return dir_put(&o->dir.work, fault, STATE_THINGS, "%llx", (unsigned long long)things);
}

enum status statements_doubt_run_off(const struct online *o, uint16_t contest, struct fault *fault)
{
	return dir_put(&o->dir.work, fault, STATE_RUN_OFF_DOUBTS, "%llx",
	               online_doubted(o) | 1ULL << contest);
}

static void add_lost_time(struct stated *s, const struct online *o)
{
	const struct lost_time t = lost_time_read(&o->dir.work);
	const struct lost_time_span voting = { facts_since(&o->dir.work, FACT_OPENED),
	                                       online_closes(o) };

	s->gaps = (uint32_t)(t.gaps > t.total ? t.gaps : t.total);   /* an outage can be noted late */
	if (!lost_time_is_stated(&t, voting))
		return;
	s->count[STATED_INTERRUPTED] = (uint32_t)t.total;
	s->count[STATED_LAST_HOUR] = (uint32_t)lost_time_in_last_hour(&t, voting.to);
}

struct stated statements_collect(const struct online *o)
{
	const struct restores_loss loss = restores_loss(o);
	struct stated s = { .things = online_things(o), .doubted = online_doubted(o) };
	struct delivery d;

	interventions_count(&s, o);
	s.count[STATED_RESTORES] = loss.restores;
	s.count[STATED_LOST] = loss.ballots;
	s.count[STATED_STOPPED] = facts_is(&o->dir.work, FACT_WAS_STOPPED);
	add_lost_time(&s, o);
	if (delivery_read(&d, &o->dir, NULL) == ST_OK) {
		if (s.count[STATED_PRINTED] < d.total[DELIVERY_PRINTED] &&   /* printed by release 0.4.0 */
		    !dir_has(&o->dir.work, LETTERS_PAPER_ONLY))
			s.count[STATED_PRINTED] = (uint32_t)d.total[DELIVERY_PRINTED];
		s.count[STATED_UNREACHED] = (uint32_t)delivery_unreached(&d, &o->dir);
		s.count[STATED_REMOVED] = (uint32_t)d.total[DELIVERY_REMOVED];
	}
	delivery_free(&d);
	paper_add_stated(&s, &o->dir);
	if (o->own != 0 && o->partners != NULL && online_phase(o) == ONLINE_FINAL)
		exchange_add_stated(&s, o);
	return s;
}
