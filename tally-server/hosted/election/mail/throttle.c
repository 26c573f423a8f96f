/*
 * throttle.c: limits the rate of outgoing mail with sliding windows over per-minute counts, and
 * pauses sending after repeated failures.
 *
 * The state file holds the time of saving, the number of consecutive failures, and the time of the
 * next trial message during a pause. Then follow an age in minutes and a count for each minute in
 * which mail was sent.
 */
#include "common/base/clock.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/mail/throttle.h"

#include <stdlib.h>
#include <string.h>

#define LOCK_FILE "lock"   /* held while a process updates the shared counts */
#define BACKLOG_FILE "backlog-"   /* name prefix; holds a time and a count of unsent mail */

enum { HOUR_WINDOW = 61, HALF_DAY = 12 * 60, RESERVE_MAX = 10, FILE_BYTES = 20 * THROTTLE_MINUTES };
enum { FAILURES_TO_PAUSE = 3, PAUSE_FIRST_MIN = 5, PAUSE_MAX_MIN = 60 };
enum { SHARE_FACTOR = 3, FORECAST_MAX_MIN = 366 * 24 * 60 };
enum { BACKLOG_STEP_MIN = 10, BACKLOG_STALE_MIN = 30, BACKLOG_FILES_MAX = 1 << 16 };
enum { LOCK_TRIES = 500, LOCK_PAUSE_US = 2000 };

void throttle_load(struct throttle *t, const struct dir *dir, uint64_t now)
{
	char text[FILE_BYTES], *at = text;

	*t = (struct throttle){ .now = 0 };
	(void)dir_get(dir, text, sizeof(text), THROTTLE_FILE);
	t->now = strtoull(at, &at, 10);
	t->failures = strtoull(at, &at, 10);
	t->probe_at = strtoull(at, &at, 10);
	for (size_t i = 0; i < THROTTLE_MINUTES; i++) {
		const uint64_t age = strtoull(at, &at, 10), count = strtoull(at, &at, 10);

		if (count == 0 || age >= THROTTLE_MINUTES)
			break;
		t->sent[age] = (uint32_t)count;
	}
	throttle_advance(t, now);
}

enum status throttle_save(const struct throttle *t, const struct dir *dir, struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%llu %llu %llu\n", (unsigned long long)t->now,
	              (unsigned long long)t->failures, (unsigned long long)t->probe_at);
	for (size_t age = 0; age < THROTTLE_MINUTES; age++)
		if (t->sent[age] > 0)
			(void)fprintf(d.f, "%zu %u\n", age, t->sent[age]);
	return draft_save(&d, dir, THROTTLE_FILE, FILE_PRIVATE, fault);
}

/* If the clock was set back, the counts keep their ages and a pause ends at once. */
void throttle_advance(struct throttle *t, uint64_t now)
{
	const size_t passed = now <= t->now ? 0 :
	                      now - t->now < THROTTLE_MINUTES ? now - t->now : THROTTLE_MINUTES;

	memmove(t->sent + passed, t->sent, (THROTTLE_MINUTES - passed) * sizeof(t->sent[0]));
	memset(t->sent, 0, passed * sizeof(t->sent[0]));
	t->now = now;
	if (t->probe_at > now + PAUSE_MAX_MIN)
		t->probe_at = now;
}

static uint64_t members_share(uint64_t limit)
{
	return limit - (limit / 10 < RESERVE_MAX ? limit / 10 : RESERVE_MAX);
}

static uint64_t sent_in(const struct throttle *t, size_t window)
{
	uint64_t sent = 0;

	for (size_t age = 0; age < window; age++)
		sent += t->sent[age];
	return sent;
}

static bool has_room(const struct throttle *t, size_t window, uint64_t limit, bool is_for_members)
{
	return limit == 0 || sent_in(t, window) < (is_for_members ? members_share(limit) : limit);
}

/* The messages that were sent in each window. */
struct usage {
	uint64_t hour, half_day, day;
};

static struct usage usage_of(const struct throttle *t)
{
	return (struct usage){ sent_in(t, HOUR_WINDOW), sent_in(t, HALF_DAY),
	                       sent_in(t, THROTTLE_MINUTES) };
}

/* Returns what is left of a shared limit, without the reserve for logins. */
static uint64_t room(uint64_t limit, uint64_t sent, bool is_for_members)
{
	const uint64_t usable = limit - limit / (is_for_members ? 10 : 20);

	return limit == 0 ? UINT32_MAX : sent < usable ? usable - sent : 0;
}

static bool is_fair(struct usage own, struct usage all, const struct throttle_limits *limits,
                    struct throttle_demand demand)
{
	const uint64_t hour = room(limits->per_hour, all.hour, true);
	const uint64_t day = room(limits->per_day, all.day, true);

	if (demand.others > 0)
		return own.hour < SHARE_FACTOR * hour && own.day < SHARE_FACTOR * day;
	return hour > 0 && day > 0 && (demand.own <= day ||
	       own.half_day < SHARE_FACTOR * room(limits->per_day, own.half_day, true));
}

bool throttle_is_fair(const struct throttle *own, const struct throttle *all,
                      const struct throttle_limits *limits, struct throttle_demand demand)
{
	return is_fair(usage_of(own), usage_of(all), limits, demand);
}

bool throttle_spares_logins(const struct throttle *all, const struct throttle_limits *limits,
                            bool is_for_members)
{
	return room(limits->per_hour, sent_in(all, HOUR_WINDOW), is_for_members) > 0 &&
	       room(limits->per_day, sent_in(all, THROTTLE_MINUTES), is_for_members) > 0;
}

bool throttle_allows(const struct throttle *t, const struct throttle_limits *limits,
                     bool is_for_members)
{
	return (!throttle_is_paused(t) || t->now >= t->probe_at) &&
	       has_room(t, HOUR_WINDOW, limits->per_hour, is_for_members) &&
	       has_room(t, THROTTLE_MINUTES, limits->per_day, is_for_members);
}

enum status throttle_take(const struct dir *shared, const struct throttle_limits *limits,
                          bool is_for_members, struct fault *fault)
{
	struct throttle t;
	int lock;
	enum status st = dir_lock(shared, &lock, LOCK_FILE, LOCK_TRIES, LOCK_PAUSE_US);

	if (st != ST_OK)
		return st == ST_AGAIN ? ST_QUOTA : dir_refuse(shared, fault, st, LOCK_FILE);
	throttle_load(&t, shared, clock_unix_min());
	if (has_room(&t, 1, limits->per_minute, is_for_members) &&
	    (is_for_members ? throttle_spares_logins(&t, limits, true) :
	                      throttle_allows(&t, limits, false))) {
		t.sent[0]++;
		st = throttle_save(&t, shared, fault);
	} else {
		st = ST_QUOTA;
	}
	file_unlock(lock);
	return st;
}

enum status throttle_give_back(const struct dir *shared, struct fault *fault)
{
	struct throttle t;
	int lock;
	enum status st = dir_lock(shared, &lock, LOCK_FILE, LOCK_TRIES, LOCK_PAUSE_US);

	if (st != ST_OK)
		return dir_refuse(shared, fault, st, LOCK_FILE);
	throttle_load(&t, shared, clock_unix_min());
	for (size_t age = 0; age < HOUR_WINDOW; age++)
		if (t.sent[age] > 0) {
			t.sent[age]--;
			break;
		}
	st = throttle_save(&t, shared, fault);
	file_unlock(lock);
	return st;
}

void throttle_fail(struct throttle *t)
{
	uint64_t wait = PAUSE_FIRST_MIN;

	t->failures++;
	for (uint64_t i = FAILURES_TO_PAUSE; i < t->failures && wait < PAUSE_MAX_MIN; i++)
		wait *= 2;
	t->probe_at = t->now + (wait < PAUSE_MAX_MIN ? wait : PAUSE_MAX_MIN);
}

bool throttle_is_paused(const struct throttle *t)
{
	return t->failures >= FAILURES_TO_PAUSE;
}

/* Each limit lets a full batch through per window, and the remainder is sent at the rate of the
 * limit with the next shorter window. A limit with a shorter window may be the stricter one, so the
 * estimate is made starting from each limit, and the largest is returned. */
uint64_t throttle_estimate(const struct throttle_limits *limits, uint64_t count)
{
	const uint64_t batch[] = { members_share(limits->per_day), members_share(limits->per_hour),
	                           limits->per_minute };
	const uint64_t window[] = { THROTTLE_MINUTES, HOUR_WINDOW, 1 };
	uint64_t longest = 0;

	for (size_t first = 0; first < 3 && count > 0; first++) {
		uint64_t minutes = 1, before_last = count - 1;

		for (size_t i = first; i < 3; i++)
			if (batch[i] > 0) {
				minutes += before_last / batch[i] * window[i];
				before_last %= batch[i];
			}
		longest = minutes > longest ? minutes : longest;
	}
	return longest;
}

/* --- estimates on a shared account ------------------------------------------------------------ */

enum status throttle_note_backlog(const struct dir *shared, const char *name, uint64_t count,
                                  struct fault *fault)
{
	const unsigned long long time = clock_unix_min() / BACKLOG_STEP_MIN * BACKLOG_STEP_MIN;
	const char *file = FORMAT(BACKLOG_FILE "%s", name);

	if (count > 0)
		return dir_put(shared, fault, file, "%llu %llu", time, (unsigned long long)count);
	(void)dir_remove(shared, file);
	return ST_OK;
}

uint64_t throttle_backlog(const struct dir *shared, const char *except)
{
	struct file_names files;
	uint64_t count = 0;
	char text[64], *at;

	if (dir_list(shared, ".", &files, BACKLOG_FILES_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < files.count; i++)
		if (strstr(files.name[i], BACKLOG_FILE) == files.name[i] &&
		    strcmp(files.name[i] + strlen(BACKLOG_FILE), except) != 0 &&
		    dir_get(shared, text, sizeof(text), files.name[i]) &&
		    clock_unix_min() < strtoull(text, &at, 10) + BACKLOG_STALE_MIN)
			count += (uint32_t)strtoul(at, NULL, 10);
	file_names_free(&files);
	return count;
}

/* A simulated mailing.  `sent` is a ring, indexed by the minute. */
struct flow {
	uint32_t sent[THROTTLE_MINUTES];
	struct usage used;
	uint64_t left;
};

static void flow_add(struct flow *f, size_t slot, uint32_t count, size_t age)
{
	f->sent[slot] += count;
	f->used.hour += age < HOUR_WINDOW ? count : 0;
	f->used.half_day += age < HALF_DAY ? count : 0;
	f->used.day += count;
}

static bool flow_send(struct flow *f, const struct flow *other, size_t slot,
                      const struct throttle_limits *limits)
{
	const struct usage all = { .hour = f->used.hour + other->used.hour,
	                           .day = f->used.day + other->used.day };

	if (f->left == 0 ||
	    !is_fair(f->used, all, limits, (struct throttle_demand){ f->left, other->left }) ||
	    (limits->per_minute != 0 &&
	     f->sent[slot] + other->sent[slot] >= members_share(limits->per_minute)))
		return false;
	flow_add(f, slot, 1, 0);
	f->left--;
	return true;
}

/* Advances to the minute `slot`, and drops the counts that leave each window. */
static void flow_enter(struct flow *f, size_t slot)
{
	f->used.hour -= f->sent[(slot + THROTTLE_MINUTES - HOUR_WINDOW) % THROTTLE_MINUTES];
	f->used.half_day -= f->sent[(slot + THROTTLE_MINUTES - HALF_DAY) % THROTTLE_MINUTES];
	f->used.day -= f->sent[slot];
	f->sent[slot] = 0;
}

uint64_t throttle_forecast(const struct throttle *own, const struct throttle *all,
                           const struct throttle_limits *limits, uint64_t count, uint64_t backlog)
{
	struct flow ours = { .left = count }, others = { .left = backlog };
	uint64_t minutes = 0;

	for (size_t age = 0; age < THROTTLE_MINUTES; age++) {
		const size_t slot = (THROTTLE_MINUTES - age) % THROTTLE_MINUTES;

		flow_add(&ours, slot, own->sent[age], age);
		if (all->sent[age] > own->sent[age])
			flow_add(&others, slot, all->sent[age] - own->sent[age], age);
	}
	while (ours.left > 0 && minutes < FORECAST_MAX_MIN) {
		const size_t slot = minutes++ % THROTTLE_MINUTES;

		for (bool has_sent = true; has_sent && ours.left > 0;) {
			has_sent = flow_send(&ours, &others, slot, limits);
			has_sent = flow_send(&others, &ours, slot, limits) || has_sent;
		}
		flow_enter(&ours, minutes % THROTTLE_MINUTES);
		flow_enter(&others, minutes % THROTTLE_MINUTES);
	}
	return minutes;
}
