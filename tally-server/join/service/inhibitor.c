/*
 * inhibitor.c: runs systemd-inhibit for as long as this computer must stay awake (inhibitor.h).
 *
 * systemd-inhibit starts its command only once logind has agreed.  That command locks AWAKE_LOCK
 * and reads a pipe from the service, so the lock is held exactly while the inhibitor is.
 */
#include "tally-server/join/service/inhibitor.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/prompt/platform.h"
#include "tally-server/join/next.h"
#include "tally-server/join/service/autostart.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#define AWAKE_LOCK "work/awake.lock"
#define REASON "An election is in progress"

enum { RETRY_MS = 10000, GNOME_RENEW_MS = 60000 };
#define GNOME_HOLD_S "130" /* overlaps the next one, because GNOME may suspend in any gap */

static struct {
	bool is_needed;
	int pipe; /* the write end, or -1 */
	uint64_t retry_ms, gnome_ms;
} self = { .pipe = -1 };

/* A kiosk does not follow the chain while it is in use, and takes no votes at any other time. */
bool inhibitor_is_needed(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;

	if (!platform()->may_sleep)
		return false;
	if (d->me.role == PERSON_MACHINE && !people_is_gateway(&d->me))
		return member_is_voting(s->member) && member_is_locked(s->member, MEMBER_WINDOW_LOCK);
	return d->has_chain && !next_is_over(s) &&
	       (d->due.act > DUE_OPEN || turn_count(d, TX_OPEN) > 0);
}

bool inhibitor_is_held(const struct member *m)
{
	return member_is_locked(m, AWAKE_LOCK);
}

static void release(void)
{
	if (self.pipe >= 0)
		(void)close(self.pipe);
	self.pipe = -1;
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

	release();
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

	(void)!subprocess_start(&pid, &(struct subprocess){
									  .argv = ARGV("gnome-session-inhibit", "--app-id", "Kalpis",
	                                               "--reason", REASON, "--inhibit", "suspend",
	                                               "sleep", GNOME_HOLD_S),
									  .error = SUBPROCESS_NULL,
									  .group = SUBPROCESS_OWN_GROUP,
									  .orphan_signal = SIGTERM,
								  });
}

uint64_t inhibitor_tend(const struct snapshot *s)
{
	const uint64_t now_ms = clock_mono_ms();

	if (s->has_workspace) /* a full disk, for example, changes nothing */
		self.is_needed = autostart_has_systemd() && inhibitor_is_needed(s);
	if (!self.is_needed) {
		release();
		return UINT64_MAX;
	}
	if (now_ms < self.retry_ms)
		return self.retry_ms;
	if (!has_reader())
		ask_logind(s->member);
	if (now_ms >= self.gnome_ms) {
		ask_gnome();
		self.gnome_ms = now_ms + GNOME_RENEW_MS;
	}
	return self.retry_ms = now_ms + RETRY_MS;
}
