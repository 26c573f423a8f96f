/*
 * statements.c: collects the numbers that this server states beside the result.
 */
#include "tally-server/host/online/service/statements.h"

#include "tally-server/host/lost_time.h"
#include "tally-server/host/online/joint/partners.h"
#include "tally-server/host/online/members/interventions.h"
#include "tally-server/host/online/paper/envelopes.h"
#include "tally-server/host/online/members/letters.h"
#include "tally-server/host/online/paper/paper.h"
#include "tally-server/host/online/service/restores.h"

#include <stdlib.h>

enum status statements_keep_things(const struct online *o, uint64_t things, struct fault *fault)
{
	return dir_put(&o->dir.work, fault, STATE_THINGS, "%llx", (unsigned long long)things);
}

size_t statements_unreached(struct delivery *d, const struct election_dir *dir)
{
	size_t count = d->total[DELIVERY_WAITING] + d->total[DELIVERY_REFUSED];
	struct envelopes list;

	if (envelopes_read(&list, dir, 0, NULL) == ST_OK)
		for (const struct paper_envelope *e = list.at; e < list.at + list.count; e++)
			if (e->state == ENVELOPE_ACCEPTED && e->member <= d->members.count &&
			    delivery_is_unsent(d->state[e->member - 1])) {
				d->total[d->state[e->member - 1]]--;
				d->state[e->member - 1] = DELIVERY_SENT;
				count--;
			}
	envelopes_free(&list);
	return count;
}

static void add_lost_time(struct stated *s, const struct online *o)
{
	const struct lost_time t = lost_time_read(&o->dir.work);
	const struct lost_time_span voting = { facts_since(&o->dir.work, FACT_OPENED),
	                                       online_closes(o) };

	if (!lost_time_is_stated(&t, voting))
		return;
	s->count[STATED_INTERRUPTED] = (uint32_t)t.total;
	s->count[STATED_LAST_HOUR] = (uint32_t)lost_time_in_last_hour(&t, voting.to);
}

struct stated statements_collect(const struct online *o)
{
	const struct restores_loss loss = restores_loss(o);
	struct stated s = { .things = 0 };
	struct delivery d;
	char mask[24];

	if (dir_get(&o->dir.work, mask, sizeof(mask), STATE_THINGS))
		s.things = strtoull(mask, NULL, 16);
	interventions_count(&s, o);
	s.count[STATED_RESTORES] = loss.restores;
	s.count[STATED_LOST] = loss.ballots;
	s.count[STATED_STOPPED] = dir_has(&o->dir.work, STATE_WAS_STOPPED);
	add_lost_time(&s, o);
	if (delivery_read(&d, &o->dir, NULL) == ST_OK) {
		if (s.count[STATED_PRINTED] < d.total[DELIVERY_PRINTED] &&   /* printed by release 0.4.0 */
		    !dir_has(&o->dir.work, LETTERS_PAPER_ONLY))
			s.count[STATED_PRINTED] = (uint32_t)d.total[DELIVERY_PRINTED];
		s.count[STATED_UNREACHED] = (uint32_t)statements_unreached(&d, &o->dir);
		s.count[STATED_REMOVED] = (uint32_t)d.total[DELIVERY_REMOVED];
	}
	delivery_free(&d);
	paper_add_stated(&s, &o->dir);
	if (o->own != 0 && o->partners != NULL && online_phase(o) == ONLINE_FINAL)
		exchange_add_stated(&s, o);
	return s;
}
