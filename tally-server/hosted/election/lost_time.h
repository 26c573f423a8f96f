/*
 * lost_time.h: the voting time that an election has lost to outages (docs/spec/server.md 6.6).
 *
 * The supervisor keeps the record in the election's working folder, so that it is backed up, and
 * the service states it with the result. All times are in minutes.
 */
#ifndef KALPIS_HOST_LOST_TIME_H
#define KALPIS_HOST_LOST_TIME_H

#include "tally-server/hosted/election/base/dir.h"

enum { LOST_TIME_LAST_HOUR = 60 };

/* From `from` up to, but not including, `to`. */
struct lost_time_span {
	uint64_t from, to;
};

struct lost_time {
	uint64_t total;
	uint64_t until;        /* the end of the last outage */
	uint64_t recent;       /* bit i: the minute `until - 1 - i` was lost */
	uint64_t fair_close;   /* the closing time that would make up for all outages */
	uint64_t gaps, gaps_until;   /* like total and until, but with short restarts and restores */
};

/* All zeros if there is no record. */
struct lost_time lost_time_read(const struct dir *work);
/* Once the file exists, this also works on a full disk. */
MUST_USE enum status lost_time_save(const struct lost_time *t, const struct dir *work);

/* Adds the part of an outage that lies in the voting period and after the outages so far.
 * Without is_lost, it is only a gap. Every gap takes at least a minute. */
void lost_time_add(struct lost_time *t, struct lost_time_span outage, struct lost_time_span voting,
                   bool is_lost);
uint64_t lost_time_in_last_hour(const struct lost_time *t, uint64_t closes);
/* Is the loss more than 1% of the voting period, or partly in its last hour? */
bool lost_time_is_stated(const struct lost_time *t, struct lost_time_span voting);
/* Returns the extension to offer the organiser, or 0. */
uint64_t lost_time_to_make_up(const struct lost_time *t, struct lost_time_span voting);

#endif
