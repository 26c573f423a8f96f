/*
 * service.c: the main loop of the service that conducts an online election. Each round takes the
 * lock, runs a list of repeatable steps, and then sleeps.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/base/clock.h"
#include "common/base/idle.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/joint/partners.h"
#include "tally-server/hosted/election/online/mail/objections.h"
#include "tally-server/hosted/election/online/mail/scrutineer.h"
#include "tally-server/hosted/election/online/members/bounces.h"
#include "tally-server/hosted/election/online/members/codes.h"
#include "tally-server/hosted/election/online/members/lost_links.h"
#include "tally-server/hosted/election/online/members/places.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/members/turnout.h"
#include "tally-server/hosted/election/online/paper/paper.h"
#include "tally-server/hosted/election/online/service/amendments.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/online/service/propose.h"
#include "tally-server/hosted/election/online/service/server_keys.h"
#include "tally-server/hosted/election/online/service/test_ballot.h"

#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <sys/wait.h>
#include <unistd.h>

enum { BUSY_MS = 20, USUAL_MS = 1000, IDLE_MS = 10000, POLL_MS = 250 };
enum { WARN_AFTER_MIN = 10, MAILING_MS = 5000, MINUTE_MS = 60000 };
enum { FREE_BYTES_MIN = 200 << 20, CLOCK_WAIT_MS = 180000 };

static volatile sig_atomic_t must_stop;

static void on_signal(int number)
{
	if (number != SIGCHLD)
		must_stop = 1;
	idle_wake(getpid());   /* NOLINT(bugprone-signal-handler,cert-sig30-c): it only calls kill */
}

/* Configures the gateway and keeps it running. In an installed or hosted election it is only
 * configured here, because it runs as another user. */
static enum status step_gateway(struct online *o, struct fault *fault)
{
	const bool has_ended = o->gateway > 0 && waitpid(o->gateway, NULL, WNOHANG) != 0;
	enum status st = web_configure(o, fault);

	if (has_ended)
		o->gateway = 0;
	if (st != ST_OK || o->is_system || o->hosted != NULL || o->gateway > 0)
		return st;
	o->gateway = program_start(&o->dir.home, LAYOUT_GATEWAY_LOG,
	                           ARGV("voter-gateway", "--config",
	                                LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_SETTINGS));
	if (!has_ended)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "the gateway stopped, and is being started again");
	return program_explain(&o->dir.home, LAYOUT_GATEWAY_LOG, "voter-gateway", 0, fault);
}

enum status step_disk(struct online *o, struct fault *fault)
{
	struct statvfs disk;

	if (statvfs(o->dir.work.path, &disk) != 0 ||
	    (uint64_t)disk.f_bavail * disk.f_frsize >= FREE_BYTES_MIN)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "the server's disk is almost full");
	fault_next(fault, "Free at least 200 MB, but delete none of the election's files.");
	return ST_IO;
}

/* The organiser's commands create the file `ordered` when they change something. */
static enum status step_ordered(struct online *o, struct fault *fault)
{
	(void)fault;
	if (dir_remove(&o->dir.work, STATE_ORDERED))
		o->needs_backup = true;
	return ST_OK;
}

static enum status step_orders(struct online *o, struct fault *fault)
{
	return o->order_steps(o, fault);
}

/* Sends mail only if a problem lasts, because most are transient, such as nodes that are still
 * starting. For a hosted election, the supervisor's monitor sends it. */
static enum status step_problem(struct online *o, struct fault *fault)
{
	const unsigned long long now = clock_unix_min(), since = o->problem_since;
	char text[ONLINE_TEXT], key[64];

	if (o->hosted != NULL || since == 0 || now < since + WARN_AFTER_MIN)
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election server needs you: %s\n"
	               "%s\n\nOn the server, run: kalpis online"), o->problem.what, o->problem.next);
	(void)snprintf(key, sizeof(key), "problem-%llu-%llu", since, (now - since) / DAY_MIN);
	if (outbox_tell_operator(o, key, text, fault) == ST_OK)
		return ST_OK;
	o->problem_since = now + DAY_MIN;   /* it cannot be queued: send it directly, once a day */
	return outbox_alarm(o, text, fault);
}

static bool is_mailing(const struct online *o)
{
	return o->outbox.sender.is_busy || outbox_count_in(&o->dir).fresh > 0;
}

/* Stops the nodes of a hosted election once the result is final and mailed.  A mail account that
 * fails delays that by a day. */
static enum status step_stop_nodes(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const uint64_t over = facts_since(work, FACT_OVER);
	enum status st;

	if (o->hosted == NULL || over == 0 || facts_is(work, FACT_RESTORED) || server_keys_remain(o) ||
	    facts_is(work, FACT_NOTES_DUE) ||
	    amendments_are_pending(&o->dir) || conductor_awaits_cosignatures(&o->conductor) ||
	    (o->conductor.chain.election == NULL && !facts_is(work, FACT_ABANDONED)) || is_mailing(o) ||
	    (o->problem_since != 0 && clock_unix_min() < over + DAY_MIN) || partners_need_node(o))
		return ST_OK;
	if ((st = step_status(o, fault)) == ST_OK &&
	    (st = dir_mark(work, fault, HOSTED_NODES_OFF)) == ST_OK) {
		st = step_exchange(o, fault);
		online_stop_nodes(o);
	}
	return st;
}

/* A mail server's reply may name a member, and the log outlives the deletion of personal data. */
static void log_problem(struct fault problem)
{
	char *rest = problem.what;

	(void)fputs("kalpis-host:", stderr);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		(void)fprintf(stderr, " %s", strchr(word, '@') != NULL ? "[address]" : word);
	(void)fputc('\n', stderr);
}

/* The backup comes before the mail, so that codes which were sent can be restored. */
static online_step *const STEPS[] = {
	step_disk, step_answers, step_ordered, step_page, step_conduct, step_partners, step_propose,
	step_count_requests, step_exchange, step_awaited, step_gateway, step_bounces, step_codes,
	step_restored, step_lost_links, step_changes, step_removals, step_paper, step_sign_in,
	step_remind, step_orders, step_result, step_server_keys, step_amendments, step_objections,
	step_mail_trustees, step_problem, step_turnout, step_scrutineer, step_status, step_backup,
	step_send, step_expire, step_stop_nodes, step_delete, NULL
};
static online_step *const PARTNER_STEPS[] = {
	step_disk, step_ordered, step_conduct, step_partners, step_propose, step_exchange, step_awaited,
	step_gateway, step_result, step_server_keys, step_status, step_send, step_stop_nodes,
	step_expire, step_delete, NULL
};
static online_step *const TEST_STEPS[] = {
	step_conduct, step_gateway, step_codes, step_status, step_send, NULL
};
static online_step *const CLEANUP_STEPS[] = { step_ordered, step_send, step_delete, NULL };

/* A step that fails does not hold up the others: each checks what it needs. */
static void take_steps(struct online *o)
{
	const bool is_cleaning_up = hosted_is_cleaning_up(&o->dir);
	online_step *const *steps = o->is_test ? TEST_STEPS : is_cleaning_up ? CLEANUP_STEPS :
	                            o->own != 0 ? PARTNER_STEPS : STEPS;
	struct fault first = { 0 };
	struct problems found = { 0 };

	if (!is_cleaning_up)
		(void)dir_remove(&o->dir.work, HOSTED_NODES_OFF);
	for (size_t i = 0; steps[i] != NULL && must_stop == 0; i++) {
		struct fault fault = { 0 };
		enum status st = steps[i](o, &fault);

		if (st != ST_OK)
			watch_note_failure(&found, o, steps[i], &fault);
		if (st != ST_OK && first.st == ST_OK) {
			first = fault;
			first.st = st;
		}
	}
	if (first.st != ST_OK && strcmp(first.what, o->problem.what) != 0)
		log_problem(first);
	o->problem = first;
	if (first.st == ST_OK)
		o->problem_since = 0;
	else if (o->problem_since == 0)
		o->problem_since = clock_unix_min();
	if (must_stop == 0)
		watch_finish(o, &found);
}

/* A wrong clock could open or close the polls, which cannot be undone.  The wait is limited to the
 * first minutes after a boot, because some servers never synchronise their clock. */
static bool must_wait_for_clock(const struct online *o)
{
	struct timex state = { .modes = 0 };

	return (o->is_system || (o->hosted != NULL && !online_is_rehearsal(o))) &&
	       clock_mono_ms() < CLOCK_WAIT_MS && adjtimex(&state) == TIME_ERROR;
}

bool service_has_unfinished_setup(const struct online *o)
{
	const struct dir *work = &o->dir.work;

	return !facts_is(work, FACT_STARTED) &&
	       (facts_is(work, FACT_PORT_ANSWER) || facts_is(work, FACT_MEMBERS));
}

/* The remote backup is not erased, because it may belong to another election. */
static enum status expire_setup(const struct online *o, struct fault *fault)
{
	const uint64_t touched = dir_number(&o->dir.work, SETUP_TOUCHED);

	if (!service_has_unfinished_setup(o))
		return ST_OK;
	if (touched == 0)
		return dir_mark(&o->dir.work, fault, SETUP_TOUCHED);
	return clock_unix_min() < touched + (uint64_t)ONLINE_KEEP_DAYS * DAY_MIN ?
	           ST_OK :
	           files_erase(&o->dir.home, fault);
}

/* Runs one round of the service. A restore holds the lock while it waits for the recovery key, so
 * the round is then skipped. */
static void tick(struct online *o)
{
	const struct dir *work = &o->dir.work;
	struct fault fault = { 0 };
	enum status st = ST_OK;
	int lock;

	if (must_wait_for_clock(o) ||
	    (o->hosted != NULL || facts_is(work, FACT_STARTED) ? home_lock(&o->dir, &lock, &fault) :
	     file_lock(&lock, dir_path(&o->dir.home, STATE_STEP_LOCK).text)) != ST_OK)
		return;
	if (o->hosted != NULL) {
		(void)hosted_follow_account(o->hosted);
		st = test_ballot_follow(o, &fault);
	}
	answers_load(o);
	if (!facts_is(work, FACT_STARTED) && o->hosted == NULL)
		st = expire_setup(o, &fault);
	else if (facts_is(work, FACT_STARTED) && facts_is(work, FACT_DELETING))
		st = delete_personal_data(o, &fault);
	else if (facts_is(work, FACT_STARTED) && st == ST_OK && !outbox_continue(o))
		take_steps(o);
	if (st != ST_OK)
		log_problem(fault);
	file_unlock(lock);
}

/* --- between rounds --------------------------------------------------------------------------- */

static uint64_t pause_ms(const struct online *o)
{
	const struct conductor *c = &o->conductor;
	const bool has_new_problem = o->problem_since != 0 && !online_problem_lasts(o);

	if (o->hosted == NULL)
		return USUAL_MS;
	if (c->has_advanced && conductor_is_hurried(c))
		return 1;
	if ((c->has_advanced && c->fingerprint[0] != '\0') ||
	    (clock_mono_ms() < o->outbox.sent_ms + POLL_MS &&
	     o->outbox.next_mail_ms < clock_mono_ms()))
		return BUSY_MS;
	if (c->has_advanced || (has_new_problem && c->chain.election == NULL))
		return POLL_MS;
	if (has_new_problem || o->outbox.sender.is_busy || backup_delays_codes(o) ||
	    clock_mono_ms() < o->outbox.sent_ms + MAILING_MS || conductor_awaits_cosignatures(c) ||
	    exchange_is_urgent(o) || (o->problem_since == 0 && conductor_awaits_close(c)) ||
	    (online_phase(o) == ONLINE_CLOSED && clock_unix_min() < online_closes(o) + WARN_AFTER_MIN))
		return USUAL_MS;
	return conductor_is_idle(c) && !c->has_partners && o->problem_since == 0 &&
	       o->outbox.sender.pid == 0 && !is_mailing(o) ? MINUTE_MS : IDLE_MS;
}

/* Numbers that change with every event of their kind. */
struct events {
	uint64_t inbox_ns;      /* a file from a browser, a partner or the supervisor */
	uint64_t partners_ns;   /* a file from a partner, or a block */
	uint64_t minute;
};

static struct events read_events(const struct online *o)
{
	const uint64_t fetched_ns = dir_changed_ns(&o->dir.home, WANTED_FOLDER);

	return (struct events){
		.inbox_ns = dir_changed_ns(&o->dir.inbox, ".") + fetched_ns +
		            (o->hosted == NULL ? 0 : dir_changed_ns(&o->hosted->folder, ".")),
		.partners_ns = fetched_ns + dir_changed_ns(&o->dir.work, layout_name(NODE_WAL, 0).text),
		.minute = clock_unix_min(),
	};
}

/* Sleeps until a hosted election's next round (online.md 8.4). An upload ends the sleep only after
 * USUAL_MS, because anybody can upload. `before` is from before the last round. */
static void await_event(const struct online *o, uint64_t length, struct events before)
{
	const uint64_t begun_ms = clock_mono_ms();
	const bool holds_codes = backup_delays_codes(o), is_hurried = exchange_is_hurried(o);
	uint64_t wait_ms = is_hurried ? BUSY_MS : POLL_MS, slept;
	const int watches[] = {
		idle_watch(o->dir.work.path, false), idle_watch(o->dir.inbox.path, false),
		idle_watch(dir_path(&o->dir.home, WANTED_FOLDER).text, false),
		idle_watch(dir_path(&o->dir.work, BOUNCE_INBOX).text, false),
		idle_watch(o->hosted->folder.path, false),
		idle_watch(dir_path(&o->hosted->folder, HOSTED_ACCOUNT).text, false),
		length > IDLE_MS || is_hurried ? nodes_watch(&o->dir.work) : -1,
	};

	(void)signal(SIGCHLD, on_signal);
	while (must_stop == 0) {
		if ((idle_wait((int)wait_ms) || watches[0] < 0) && length > IDLE_MS)
			length = IDLE_MS;
		const struct events now = read_events(o);

		if (now.inbox_ns != before.inbox_ns && length > USUAL_MS)
			length = USUAL_MS;
		if (now.partners_ns != before.partners_ns && is_hurried)
			length = BUSY_MS;
		if ((slept = clock_mono_ms() - begun_ms) >= length || now.minute != before.minute ||
		    facts_is(&o->dir.work, FACT_ORDERED) || test_ballot_is_replaced(&o->dir.home) ||
		    (holds_codes && !backup_delays_codes(o)))
			break;
		wait_ms = o->is_test || watches[0] < 0 ? POLL_MS : MINUTE_MS - clock_unix_s() % 60 * 1000;
		wait_ms = wait_ms < length - slept ? wait_ms : length - slept;
	}
	(void)signal(SIGCHLD, SIG_DFL);
	for (size_t i = 0; i < sizeof(watches) / sizeof(watches[0]); i++)
		(void)close(watches[i]);
}

static bool has_finished(const struct online *o)
{
	struct election_dir own;

	layout_online(&own, &o->dir.home);
	return o->hosted != NULL && hosted_need(&own) != HOSTED_ALWAYS && !is_mailing(o);
}

enum status service_run(struct online *o, struct fault *fault)
{
	const struct sigaction action = { .sa_handler = on_signal, .sa_flags = SA_RESTART };
	int lock;
	const enum status st = file_lock(&lock, dir_path(&o->dir.home, STATE_SERVICE_LOCK).text);

	if (st != ST_OK)
		return fault_set(fault, st, "the service is already running");
	(void)idle_open();
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGINT, &action, NULL);
	program_end_with_parent(SIGKILL);   /* a backup may have paused the nodes */
	o->needs_backup = true;
	while (must_stop == 0) {
		const struct events before = read_events(o);

		(void)futimens(lock, NULL);   /* the monitor reports a service whose rounds stop */
		tick(o);
		if (has_finished(o))
			break;
		const uint64_t length = must_stop != 0 ? 0 : pause_ms(o);

		if (o->hosted == NULL || length <= BUSY_MS)
			(void)usleep((useconds_t)(1000 * length));
		else
			await_event(o, length, before);
	}
	if (o->gateway > 0 && kill(o->gateway, SIGTERM) == 0)
		(void)waitpid(o->gateway, NULL, 0);
	online_stop_nodes(o);
	partners_free(o);
	outbox_stop(o);
	file_unlock(lock);
	return ST_OK;
}
