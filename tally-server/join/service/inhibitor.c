/*
 * inhibitor.c: runs systemd-inhibit for as long as this computer must stay awake (inhibitor.h).
 *
 * systemd-inhibit starts its command only once logind has agreed.  That command locks AWAKE_LOCK
 * and reads a pipe from the service, so the lock is held exactly while the inhibitor is.
 */
#include "tally-server/join/service/inhibitor.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/subprocess.h"
#include "common/member/next_draft.h"
#include "common/prompt/platform.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/further/next_step.h"
#include "tally-server/join/next.h"
#include "tally-server/join/service/autostart.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#define AWAKE_LOCK "work/awake.lock"
#define ALONE_SINCE MEMBER_LIVE_OUT "/alone-since" /* seconds since 1970; it outlasts a restart */
#define REASON "An election is in progress"

enum { RETRY_MS = 10000, GNOME_RENEW_MS = 60000, ALONE_S = 2 * 60 * 60 };
#define GNOME_HOLD_S "130" /* overlaps the next one, because GNOME may suspend in any gap */

static struct {
	bool is_needed, awaits_vote;
	int pipe;          /* the write end, or -1 */
	int gnome_pipe[2]; /* the same for GNOME's, with both ends */
	uint64_t retry_ms, gnome_ms;
} self = { .pipe = -1, .gnome_pipe = { -1, -1 } };

static bool is_kiosk(const struct workspace *d)
{
	return d->me.role == PERSON_MACHINE && !people_is_gateway(&d->me);
}

/* A kiosk does not follow the chain while it is in use, and takes no votes at any other time. */
bool inhibitor_is_needed(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;

	if (!platform()->may_sleep)
		return false;
	if (is_kiosk(d))
		return member_is_voting(s->member) && member_is_locked(s->member, MEMBER_WINDOW_LOCK);
	if (next_is_over(s))
		return next_step_may_succeed(s);
	return d->has_chain &&
	       (votes_number(s->member) > 1 || d->due.act > DUE_OPEN || turn_count(d, TX_OPEN) > 0);
}

/* Nobody touches a kiosk between two votes, so it must not fall asleep by itself.  Closing its lid
 * still works, because the last vote may have been the evening's last. */
static bool awaits_vote(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;

	if (!platform()->may_sleep || !is_kiosk(d) || !member_is_locked(s->member, MEMBER_WINDOW_LOCK))
		return false;
	return next_is_over(s) ? next_draft_obstacle(d, &s->held) == NULL : votes_number(s->member) > 1;
}

bool inhibitor_is_held(const struct member *m)
{
	return member_is_locked(m, AWAKE_LOCK);
}

bool inhibitor_has_lapsed(const struct member *m)
{
	uint64_t since_s;

	return member_read(&since_s, sizeof(since_s), member_path(m, ALONE_SINCE).text) &&
	       clock_unix_s() >= since_s + ALONE_S;
}

/* The two roles of an organiser who is a trustee are no company for each other. */
static bool has_peer(const struct snapshot *s)
{
	const unsigned int own = s->member->slot, shared = people_officer_trustee(&s->workspace.people);
	const unsigned int twin = own == SLOT_ORGANISER ? shared : own == shared ? SLOT_ORGANISER : own;
	struct exchange_contacts all;

	(void)member_read(&all, sizeof(all), member_path(s->member, MEMBER_CONTACTS).text);
	for (unsigned int i = 0; i < SLOTS; i++)
		if (i != own && i != twin && all.slot[i].contact == CONTACT_ANSWERS)
			return true;
	return false;
}

/* If the file cannot be written, the computer stays awake. */
static void note_peers(const struct snapshot *s)
{
	const struct member_path path = member_path(s->member, ALONE_SINCE);
	const uint64_t now_s = clock_unix_s();
	uint64_t since_s;

	if (is_kiosk(&s->workspace) || has_peer(s))
		(void)unlink(path.text);
	else if (!member_read(&since_s, sizeof(since_s), path.text) || since_s == 0 || since_s > now_s)
		(void)!derived_write(path.text, &now_s, sizeof(now_s), FILE_PRIVATE);
}

static void close_end(int *end)
{
	if (*end >= 0)
		(void)close(*end);
	*end = -1;
}

static void release(void)
{
	close_end(&self.pipe);
	close_end(&self.gnome_pipe[0]);
	close_end(&self.gnome_pipe[1]);
	self.gnome_ms = 0;
}

static bool has_reader(void)
{
	struct pollfd end = { .fd = self.pipe };

	return self.pipe >= 0 && poll(&end, 1, 0) == 0;
}

/* A failure shows as a missing lock.  logind refuses, for example, while nobody is logged in. */
static void ask_logind(const struct member *m)
{
	const struct member_path lock = member_path(m, AWAKE_LOCK);
	int ends[2];
	pid_t pid;

	close_end(&self.pipe);
	if (pipe2(ends, O_CLOEXEC) != 0)
		return;
	self.pipe = ends[1];
	(void)!subprocess_start(&pid,
	                        &(struct subprocess){
								.argv = ARGV("systemd-inhibit", "--what=sleep:handle-lid-switch",
	                                         "--mode=block", "--who=Kalpis", "--why", REASON,
	                                         "flock", "--no-fork", lock.text, "cat"),
								.input = SUBPROCESS_FD(ends[0]),
								.error = SUBPROCESS_NULL,
								.group = SUBPROCESS_OWN_GROUP,
							});
	(void)close(ends[0]);
}

/* Before systemd 257, an inhibitor does not bind its own user, and GNOME's idle timer heeds only
 * GNOME's inhibitors.  Those are lost at logout, so they are renewed.  Elsewhere, this fails. */
static void ask_gnome(void)
{
	pid_t pid;

	if (self.gnome_pipe[0] < 0 && pipe2(self.gnome_pipe, O_CLOEXEC) != 0)
		return;
	(void)!subprocess_start(&pid, &(struct subprocess){
									  .argv = ARGV("gnome-session-inhibit", "--app-id", "Kalpis",
	                                               "--reason", REASON, "--inhibit", "suspend",
	                                               "timeout", GNOME_HOLD_S, "cat"),
									  .input = SUBPROCESS_FD(self.gnome_pipe[0]),
									  .error = SUBPROCESS_NULL,
									  .group = SUBPROCESS_OWN_GROUP,
									  .orphan_signal = SIGTERM,
								  });
}

uint64_t inhibitor_tend(const struct snapshot *s)
{
	const uint64_t now_ms = clock_mono_ms();

	if (s->has_workspace) { /* a full disk, for example, changes nothing */
		self.is_needed = inhibitor_is_needed(s);
		self.awaits_vote = awaits_vote(s);
	}
	if (!self.is_needed && !self.awaits_vote) {
		release();
		return UINT64_MAX;
	}
	if (!self.is_needed)
		close_end(&self.pipe);
	if (now_ms < self.retry_ms)
		return self.retry_ms;
	self.retry_ms = now_ms + RETRY_MS;
	if (s->has_workspace)
		note_peers(s);
	if (!autostart_has_systemd() || inhibitor_has_lapsed(s->member)) {
		release();
		return self.retry_ms;
	}
	if (self.is_needed && !has_reader())
		ask_logind(s->member);
	if (now_ms >= self.gnome_ms) {
		ask_gnome();
		self.gnome_ms = now_ms + GNOME_RENEW_MS;
	}
	return self.retry_ms;
}
