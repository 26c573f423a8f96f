/*
 * schedule.h: what happens next in an online election: its stage, its deadlines, who is awaited,
 * and the base of the quorum. The status page, the console, the trustee's page and the mails render
 * this. Code that needs only the members' deadline gets the same value from online_closes.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_SCHEDULE_H
#define KALPIS_HOST_ONLINE_SERVICE_SCHEDULE_H

#include "tally-server/host/base/json.h"
#include "tally-server/host/online/online.h"

enum schedule_stage {
	SCHEDULE_PREPARING,
	SCHEDULE_VOTING,
	SCHEDULE_TYPING,             /* members can no longer vote, but tellers can type papers */
	SCHEDULE_COUNTING,
	SCHEDULE_HELD,               /* only the organisers see the result */
	SCHEDULE_PUBLISHED,
	SCHEDULE_CANCELLED
};

/* Times are in minutes since 1970; 0: there is none. */
struct schedule {
	enum schedule_stage stage;
	uint64_t closes;             /* the members' deadline */
	uint64_t typing_ends;
	uint64_t announce_by;        /* 0 once the count can no longer come before it */
	bool is_postponed;           /* the count comes after the date promised for the result */
	uint64_t members, vacant, ballots;
	uint64_t quorum;             /* the most ballots that a question for all members needs */
	uint32_t papers_waiting;     /* checked in, and still to be typed */
	bool is_awaited[ONLINE_TRUSTEES_MAX];
};

struct schedule schedule_of(const struct online *o);
/* The end of typing or, without paper ballots, the members' deadline. */
uint64_t schedule_count_time(const struct schedule *s);
/* Adds the member "schedule". */
void schedule_put_json(json_t *to, const struct online *o, const struct schedule *s);

/* The times of the automatic reminders, none of which is at night in `zone`. Returns how many. */
size_t schedule_reminders(uint64_t out[static 2], const char *zone, uint64_t opens,
                          uint64_t closes);

#endif
