/*
 * throttle.c: limits the rate of outgoing mail with sliding windows over per-minute counts, and
 * pauses sending after repeated failures.
 *
 * The state file holds the time of saving, the number of consecutive failures, and the time of the
 * next trial message during a pause. Then follow an age in minutes and a count for each minute in
 * which mail was sent.
 */
#include "common/base/clock.h"
#include "tally-server/host/mail/throttle.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOCK_FILE "lock"   /* held while a process updates the shared counts */

enum { HOUR_WINDOW = 61, RESERVE_MAX = 10, FILE_BYTES = 20 * THROTTLE_MINUTES };
enum { FAILURES_TO_PAUSE = 3, PAUSE_FIRST_MIN = 5, PAUSE_MAX_MIN = 60 };
enum { LOCK_TRIES = 500, LOCK_PAUSE_US = 2000 };

static const char NAME[] = "mail-throttle";

void throttle_load(struct throttle *t, const struct dir *dir, uint64_t now)
{
	char text[FILE_BYTES], *at = text;

	*t = (struct throttle){ .now = 0 };
	(void)dir_get(dir, text, sizeof(text), NAME);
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
	return draft_save(&d, dir, NAME, FILE_PRIVATE, fault);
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

static bool has_room(const struct throttle *t, size_t window, uint64_t limit, bool is_for_members)
{
	uint64_t sent = 0;

	for (size_t age = 0; age < window; age++)
		sent += t->sent[age];
	return limit == 0 || sent < (is_for_members ? members_share(limit) : limit);
}

bool throttle_allows(const struct throttle *t, const struct throttle_limits *limits,
                     bool is_for_members)
{
	return (!throttle_is_paused(t) || t->now >= t->probe_at) &&
	       has_room(t, HOUR_WINDOW, limits->per_hour, is_for_members) &&
	       has_room(t, THROTTLE_MINUTES, limits->per_day, is_for_members);
}

static enum status lock_shared(int *lock, const struct dir *shared)
{
	const struct path path = dir_path(shared, LOCK_FILE);
	enum status st = file_lock(lock, path.text);

	for (int i = 0; st == ST_AGAIN && i < LOCK_TRIES; i++) {
		(void)usleep(LOCK_PAUSE_US);
		st = file_lock(lock, path.text);
	}
	return st;
}

enum status throttle_take(const struct dir *shared, const struct throttle_limits *limits,
                          bool is_for_members, struct fault *fault)
{
	struct throttle t;
	int lock;
	enum status st = lock_shared(&lock, shared);

	if (st != ST_OK)
		return st == ST_AGAIN ? ST_QUOTA : dir_refuse(shared, fault, st, LOCK_FILE);
	throttle_load(&t, shared, clock_unix_min());
	if (has_room(&t, 1, limits->per_minute, is_for_members) &&
	    throttle_allows(&t, limits, is_for_members)) {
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
	enum status st = lock_shared(&lock, shared);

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
