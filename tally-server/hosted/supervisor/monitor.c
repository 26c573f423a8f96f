/*
 * monitor.c: checks the server, requests each election's public address as a member would, and
 * counts the voting time that is lost.
 *
 * It keeps the last readable settings and list of elections, so that it can still tell people when
 * those files break. Times are minutes since 1970, without a jump that clock_guard.h distrusts.
 */
#include "tally-server/hosted/supervisor/monitor.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/problems.h"
#include "tally-server/hosted/supervisor/address_probe.h"
#include "tally-server/hosted/supervisor/bounces/mailbox.h"
#include "tally-server/hosted/supervisor/clients/confined_smtp.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/records.h"
#include "tally-server/hosted/supervisor/services.h"
#include "tally-server/hosted/supervisor/settings.h"
#include "tally-server/hosted/supervisor/signed_address.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define LAST_PASS FOLDERS_HOSTED "/monitored"   /* when the monitor last ran */
/* In an election's settings folder: all that releases up to 0.6.0 kept of lost_time. */
#define FAIR_CLOSE "fair-close"

enum { PASS_MS = 5000, PAUSE_MS = 500, PROBE_EVERY_MIN = 4, STARTING_MIN = 2, PROBES_MAX = 16 };
enum { BACKUP_LATE_MIN = 10, FREE_MB_MIN = 1024, DOWN_MIN = 3, DISK_RECOVERY_MS = 180000 };
enum { HUNG_MIN = 3, HUNG_MS = 15000, VOTERS_PER_MIN = 1000, BEHIND_MIN = 10 };

/* What one audience has been told. Times are minutes since 1970. All zeros at first. */
struct alerts {
	uint64_t told[PROBLEM_KINDS]; /* when each problem was last mailed */
	uint64_t failed;              /* when sending last failed */
};

struct alerts_audience {
	const char *addresses; /* separated by spaces */
	const char *language;
	const char *election; /* its name; NULL: the problems are the server's own */
	uint64_t id;          /* the election's */
	bool is_operator;
};

struct watched {
	uint64_t id;                     /* 0: unused */
	const json_t *row;               /* in monitor.rows */
	struct problems own;             /* what the monitor has found */
	struct alerts to_operator, to_organisers;
	struct address_probe probe;
	struct fault moved;              /* the outcome of signed_address_check */
	uint64_t settings_ns;            /* the file time of the settings that it has checked */
	uint64_t first_seen;
	uint64_t round_ns;               /* file time of the service's last heartbeat */
	uint64_t round_seen, round_seen_ms;
	struct lost_time_span voting;    /* all zeros if there is no such period, as in a meeting */
	struct lost_time_span unsaved;   /* an outage that is not yet on the disk */
};

struct monitor {
	struct settings buffers[2], *s;
	uint64_t settings_ns;            /* their file time, from before they were read */
	json_t *rows;
	unsigned int probes;             /* how many are pending */
	struct problems server;
	struct alerts to_operator;
	uint64_t now, down_since;        /* down_since is 0 except in the first pass after downtime */
	struct lost_time_span restart;   /* in the first pass: a downtime that is too short for that */
	uint64_t latest;                 /* the greatest value of `now` */
	uint64_t recovered_ms;           /* when services should have recovered from a full disk */
	uint64_t address_told;           /* when the operator last heard of an unreachable election */
	struct mailbox_watch bounces;
	struct network_client mail_probe;
	uint64_t mail_probed, mail_repaired, account_version;
	struct fault mail;               /* the outcome of the last probe */
	size_t count;
	struct watched election[SERVICES_MAX];
};

struct problems monitor_summary(const struct dir *home)
{
	const struct dir running = dir_child(home, FOLDERS_RUNNING);
	struct problems list = { 0 };

	problems_load(&list, &running);
	return list;
}

struct problems monitor_election(const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	struct problems list = { 0 };

	problems_load(&list, &dir.work);
	problems_load(&list, &hosted);
	return list;
}

/* --- the server ------------------------------------------------------------------------------- */

uint64_t monitor_free_mb(const struct dir *home)
{
	struct statvfs disk;

	return statvfs(home->path, &disk) != 0 ? 0 : (uint64_t)disk.f_bavail * disk.f_frsize >> 20;
}

/* The first backup is due from the setup on. */
static bool is_backup_late(const struct settings *s, const struct dir *work, uint64_t now)
{
	const uint64_t saved = dir_number(work, PARTS_SAVED);
	const uint64_t set_up = dir_changed_ns(&s->home, SETTINGS_FILE) / UINT64_C(60000000000);

	return now > (saved != 0 ? saved : set_up) + BACKUP_LATE_MIN;
}

void monitor_check_server(struct problems *found, const struct settings *s, uint64_t now)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);
	char text[DIR_TEXT], *rest = text;
	struct fault cause;

	if (monitor_free_mb(&s->home) < FREE_MB_MIN)
		problems_add(found, PROBLEM_DISK, NULL);
	if (destination_is_missing(s) && !s->waives_backup_host)
		problems_add(found, PROBLEM_NO_BACKUP, NULL);
	if (s->backup[0] == '\0' || (!dir_get(&work, text, sizeof(text), PARTS_PROBLEM) &&
	                             !is_backup_late(s, &work, now)))
		return;
	(void)fault_set(&cause, ST_IO, "%s", strsep(&rest, "\n"));
	fault_next(&cause, "%s", rest == NULL ? "" : rest);
	problems_add(found, PROBLEM_BACKUP, &cause);
}

static void check_full_disk(struct monitor *m, struct problems *found)
{
	const struct fault full = problem_explain(found, PROBLEM_DISK, true, words_locale());

	if (found->of[PROBLEM_DISK].since == 0 || monitor_free_mb(&m->s->home) > 0)
		return;
	m->recovered_ms = clock_mono_ms() + DISK_RECOVERY_MS;
	if (json_array_size(m->rows) > 0)
		problems_add(found, PROBLEM_CHAIN, &full);
}

static void check_clock(struct monitor *m, struct problems *found, bool has_jumped)
{
	if (m->now > m->latest || clock_guard_is_synchronised())
		m->latest = m->now;
	if (has_jumped)
		problems_add(found, PROBLEM_CLOCK, NULL);
	else if (m->now + BEHIND_MIN < m->latest)
		problems_add(found, PROBLEM_CLOCK_BEHIND, NULL);
	clock_guard_save(&m->s->home);
}

static struct dir account_folder(const struct monitor *m)
{
	return dir_child(&m->s->home, FOLDERS_HOSTED "/" HOSTED_ACCOUNT_NAME);
}

/* Passes the mail settings on to the running elections. If they are new, what the old ones showed
 * no longer counts. */
static void share_account(struct monitor *m)
{
	const struct hosted h = { .operator_address = m->s->contact, .from = m->s->from,
	                          .mail = m->s->mail, .limits = m->s->mail_limits };
	const struct dir folder = account_folder(m);
	const uint64_t before = m->account_version;

	(void)!hosted_write_account(&h, &folder, NULL);   /* or in the next pass */
	m->account_version = hosted_account_version(&folder);
	if (before == 0 || before == m->account_version)
		return;
	network_client_cancel(&m->mail_probe);
	if (m->mail.st != ST_OK)
		m->mail_probed = 0;
	m->mail.st = ST_OK;
	m->mail_repaired = m->now;
}

/* Logs in to the mail account from a child process, because that can take a minute. A first failure
 * is checked again before it is listed. */
static void check_mail(struct monitor *m, struct problems *found)
{
	const bool is_new = m->now <= m->server.of[PROBLEM_MAIL_SERVER].since + 1;
	const struct dir folder = account_folder(m);

	if (m->mail_probe.pid != 0 && network_client_wait(&m->mail_probe, 0)) {
		struct fault outcome = { 0 };

		if (network_client_finish(&m->mail_probe, NULL, &outcome) == ST_OK && m->mail.st != ST_OK)
			hosted_note_repair(&folder);
		m->mail = outcome;
	}
	share_account(m);
	if (m->mail.st != ST_OK)
		problems_add(found, PROBLEM_MAIL_SERVER, &m->mail);
	if (m->mail_probe.pid != 0 || m->now - m->mail_probed < (is_new ? 1 : PROBE_EVERY_MIN))
		return;
	m->mail_probed = m->now;
	confined_smtp_check(&m->mail_probe, &m->s->mail);
}

/* The error is not kept, because it may quote the line with the mail password. */
static void read_settings(struct monitor *m, struct problems *found, const struct dir *home)
{
	struct settings *spare = &m->buffers[m->s == m->buffers];
	struct fault ignored;

	m->settings_ns = dir_changed_ns(home, SETTINGS_FILE);
	if (settings_read(spare, home->path, &ignored) != ST_OK) {
		problems_add(found, PROBLEM_DATABASE, NULL);
		settings_release(spare);
		return;
	}
	if (m->s != NULL)
		settings_release(m->s);
	m->s = spare;
}

static void watch(struct monitor *m, const json_t *row)
{
	const uint64_t id = json_uint(row, "id");
	struct watched *unused = NULL;

	for (struct watched *w = m->election; w < m->election + m->count; w++) {
		if (w->id == id) {
			w->row = row;
			return;
		}
		unused = w->id == 0 ? w : unused;
	}
	if (unused == NULL && m->count == SERVICES_MAX)
		return;
	unused = unused != NULL ? unused : &m->election[m->count++];
	*unused = (struct watched){ .id = id, .row = row, .first_seen = m->now };
}

static void read_elections(struct monitor *m, struct problems *found)
{
	struct fault fault = { 0 };
	struct store store;
	json_t *rows = store_connect(&store, &m->s->home, &fault) != ST_OK ? NULL : store_rows(&store,
		"SELECT id, name, kind, language, (SELECT coalesce(group_concat(address, ' '), '') FROM "
		"organisers WHERE election = id) AS addresses, id IN (SELECT election FROM takedowns) AS "
		"is_unpublished FROM elections WHERE is_started AND service = ? AND " TAKEDOWN_MAY_RUN, "n",
		(uint64_t)RECORDS_ALWAYS);

	if (rows != NULL && m->s->has_names && names_list_free(&store, m->s) < NAMES_FEW)
		problems_add(found, PROBLEM_NAMES, NULL);
	store_disconnect(&store);
	if (rows == NULL) {
		problems_add(found, PROBLEM_DATABASE, &fault);
		return;
	}
	for (struct watched *w = m->election; w < m->election + m->count; w++) {
		w->id = w->row != NULL || w->probe.is_pending ? w->id : 0;
		w->row = NULL;
	}
	json_decref(m->rows);
	m->rows = rows;
	for (size_t i = 0; i < json_array_size(rows); i++)
		watch(m, json_array_get(rows, i));
}

/* --- the public address ----------------------------------------------------------------------- */

static bool is_meeting(const struct watched *w)
{
	return strcmp(json_text(w->row, "kind"), "meeting") == 0;
}

static bool checks_address(const struct monitor *m, const struct watched *w)
{
	return m->s->checks_address && json_uint(w->row, "is_unpublished") == 0;
}

static bool is_last_hour(const struct monitor *m, const struct watched *w)
{
	return m->now < w->voting.to && m->now + LOST_TIME_LAST_HOUR >= w->voting.to;
}

static bool is_probe_due(const struct monitor *m, const struct watched *w)
{
	const struct dir hosted = folders_of(&m->s->home, FOLDERS_HOSTED, w->id);

	if (w->row == NULL || m->s->is_local || !checks_address(m, w))
		return false;
	if (w->probe.failure.st != ST_OK)   /* at first, the gateway is probably still starting */
		return m->now != w->probe.started || m->now < w->first_seen + STARTING_MIN;
	return m->now - w->probe.started >= (is_last_hour(m, w) ? 1 : PROBE_EVERY_MIN) ||
	       (dir_has(&hosted, HOSTED_UNREACHED) && w->moved.st != ST_EXISTS);
}

static void start_probes(struct monitor *m)
{
	for (struct watched *w = m->election; w < m->election + m->count; w++) {
		const struct dir folder = folders_of(&m->s->home, FOLDERS_ELECTIONS, w->id);

		if (m->probes == PROBES_MAX || !is_probe_due(m, w))
			continue;
		w->probe.is_meeting = is_meeting(w);
		address_probe_start(&w->probe, &folder, m->now);
		m->probes++;
	}
}

/* Tells the election's service whether it may mail voting links. */
static void publish_reachability(const struct monitor *m, const struct watched *w)
{
	const struct dir hosted = folders_of(&m->s->home, FOLDERS_HOSTED, w->id);

	if (w->probe.failure.st == ST_OK && w->moved.st != ST_EXISTS)
		(void)dir_remove(&hosted, HOSTED_UNREACHED);
	else
		(void)!dir_put(&hosted, NULL, HOSTED_UNREACHED, "%s", "");   /* or at the next probe */
}

static void finish_probes(struct monitor *m)
{
	for (struct watched *w = m->election; w < m->election + m->count; w++) {
		if (!w->probe.is_pending)
			continue;
		if (!address_probe_wait(&w->probe, PAUSE_MS))
			return;
		const struct election_dir dir = folders_of_election(&m->s->home, w->id);

		address_probe_finish(&w->probe, &dir.home);
		publish_reachability(m, w);
		m->probes--;
	}
}

static void check_address(const struct monitor *m, struct watched *w, struct problems *found,
                          const struct dir *election)
{
	if (w->moved.st != ST_OK || w->settings_ns != m->settings_ns)
		w->moved.st = signed_address_check(w->probe.origin, m->s, election,
		                                   json_text(w->row, "name"), &w->moved);
	w->settings_ns = m->settings_ns;
	if (!checks_address(m, w))
		w->probe.failure.st = w->probe.expiry.st = ST_OK;
	if (!checks_address(m, w) || w->moved.st == ST_EXISTS)
		publish_reachability(m, w);
	if (w->moved.st == ST_EXISTS)
		problems_add(found, PROBLEM_DOMAIN, &w->moved);
	if (w->probe.failure.st != ST_OK && found->of[PROBLEM_CLOCK].since == 0)
		problems_add(found, PROBLEM_ADDRESS, &w->probe.failure);
}

static void check_certificates(const struct monitor *m, struct problems *found)
{
	for (const struct watched *w = m->election; w < m->election + m->count; w++)
		if (w->row != NULL && w->probe.expiry.st != ST_OK)
			problems_add(found, PROBLEM_CERTIFICATE, &w->probe.expiry);
}

/* --- lost voting time ------------------------------------------------------------------------- */

static struct lost_time_span voting_period(const struct election_dir *dir)
{
	const struct facts f = facts_load_public(dir);
	struct lost_time_span voting = { f.opens, f.closes };

	if (voting.from == 0)
		voting.from = facts_since(&dir->work, FACT_OPENED);
	return voting.from == 0 || voting.to == 0 ? (struct lost_time_span){ 0 } : voting;
}

enum status monitor_note_outage(const struct dir *home, uint64_t id, struct lost_time_span outage,
                                bool is_lost)
{
	const struct election_dir dir = folders_of_election(home, id);
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	const struct lost_time_span voting = voting_period(&dir);
	struct lost_time t = lost_time_read(&dir.work);

	if (voting.to == 0 || (!is_lost && outage.from >= voting.to))
		return ST_OK;
	if (t.fair_close == 0 && dir_number(&hosted, FAIR_CLOSE) > voting.to) {
		t.fair_close = dir_number(&hosted, FAIR_CLOSE);
		t.total = t.fair_close - voting.to;
	}
	lost_time_add(&t, outage, voting, is_lost);
	return lost_time_save(&t, &dir.work);
}

/* The record is created before the first outage, which may be a full disk. An extension is offered
 * when voting resumes, or in the last hour as soon as the chain could record it. */
static void check_lost_time(const struct monitor *m, struct watched *w, struct problems *found,
                            const struct election_dir *dir)
{
	struct problems list = problems_lasting(&w->own, m->now);
	uint64_t stopped, minutes;
	struct lost_time t;
	struct fault cause;

	w->voting = voting_period(dir);
	if (w->voting.to == 0)
		return;
	problems_load(&list, &dir->work);
	if (m->restart.from != 0)
		(void)!monitor_note_outage(&m->s->home, w->id, m->restart, false);
	stopped = m->down_since != 0 ? m->down_since : problems_since(&list, PROBLEM_STOPS_VOTING);
	if (stopped != 0)
		w->unsaved = (struct lost_time_span){ w->unsaved.to != 0 ? w->unsaved.from : stopped,
		                                      m->now };
	if ((w->unsaved.to != 0 || (m->now < w->voting.to && !dir_has(&dir->work, LOST_TIME_FILE))) &&
	    monitor_note_outage(&m->s->home, w->id, w->unsaved, true) == ST_OK)
		w->unsaved.to = 0;
	t = lost_time_read(&dir->work);
	minutes = lost_time_to_make_up(&t, w->voting);
	(void)fault_set(&cause, ST_OK, "%llu", (unsigned long long)minutes);
	if (is_last_hour(m, w))
		list.of[PROBLEM_ADDRESS].since = 0;
	if (minutes > 0 && problems_since(&list, PROBLEM_STOPS_VOTING) == 0)
		problems_add(found, PROBLEM_TIME_LOST, &cause);
}

/* --- one election ----------------------------------------------------------------------------- */

/* A large election gets more time, because one pass of its service may enrol or mix all voters. */
static bool is_hung(const struct monitor *m, struct watched *w, const struct election_dir *dir)
{
	const uint64_t round_ns = dir_changed_ns(&dir->home, STATE_SERVICE_LOCK);

	if (round_ns != w->round_ns || round_ns == 0 ||
	    !file_is_there(folders_of(&m->s->home, FOLDERS_RUNNING, w->id).path)) {
		w->round_ns = round_ns;
		w->round_seen = m->now;
		w->round_seen_ms = clock_mono_ms();
	}
	return clock_mono_ms() >= w->round_seen_ms + HUNG_MS &&
	       m->now >= w->round_seen + HUNG_MIN + facts_load_public(dir).members / VOTERS_PER_MIN;
}

/* Saves what the monitor knows about the election, and returns that with the service's problems. */
static struct problems check_election(const struct monitor *m, struct watched *w)
{
	const struct election_dir dir = folders_of_election(&m->s->home, w->id);
	const struct dir hosted = folders_of(&m->s->home, FOLDERS_HOSTED, w->id);
	struct problems found = m->server, list;
	char failing[SERVICES_FAILING_BYTES];

	found.of[PROBLEM_CERTIFICATE].since = found.of[PROBLEM_NAMES].since = 0;
	found.of[PROBLEM_NO_BACKUP].since = 0;
	if (dir_get(&m->s->home, failing, sizeof(failing), FOLDERS_FAILING) &&
	    strstr(failing, FORMAT(" %llu,", (unsigned long long)w->id)) != NULL)
		problems_add(&found, PROBLEM_STOPPED, NULL);
	check_address(m, w, &found, &dir.home);
	if (is_hung(m, w, &dir))
		problems_add(&found, PROBLEM_HUNG, NULL);
	check_lost_time(m, w, &found, &dir);
	problems_update(&w->own, &found, m->now);
	list = problems_lasting(&w->own, m->now);
	problems_save(&list, &hosted);
	problems_load(&list, &dir.work);
	return list;
}

/* --- mail ------------------------------------------------------------------------------------- */

/* Lasting problems are mailed to the operator and to organisers. The mail goes straight to the mail
 * server, so it needs neither the disk nor the election's service. */

enum { TELL_AFTER_MIN = 5, TELL_CLOCK_MIN = 2, HOUR_MIN = 60, DAY_MIN = 24 * HOUR_MIN };

static bool concerns(const struct alerts_audience *to, enum problem_kind kind)
{
	if (kind == PROBLEM_MAIL_SERVER) /* this mail could arrive only after the repair */
		return false;
	if (!to->is_operator)
		return problem_has(kind, PROBLEM_MAILS_ORGANISER);
	return (problem_has(kind, PROBLEM_IS_FAILURE) || kind == PROBLEM_CERTIFICATE ||
	        kind == PROBLEM_NAMES || kind == PROBLEM_MAIL_DOMAIN) &&
	       (to->election == NULL || !problem_has(kind, PROBLEM_IS_SERVER_WIDE));
}

static bool is_due(enum problem_kind kind, uint64_t since, uint64_t told, uint64_t now)
{
	if (since == 0)
		return false;
	if (kind == PROBLEM_TIME_LOST)
		return since > told;
	return now >= since + (kind == PROBLEM_CLOCK ? TELL_CLOCK_MIN : TELL_AFTER_MIN) &&
	       now >= told + (since > told ? HOUR_MIN : DAY_MIN);
}

/* Returns true if anybody got the mail, so that one bad address does not cause repeats. */
static bool deliver(const struct settings *s, const struct alerts_audience *to, const char *text)
{
	const char *subject = FORMAT("%s: %s",
	                             to->is_operator ?
	                                 words_in(to->language, "The election server needs you") :
	                                 words_in(to->language, "Your election needs attention"),
	                             to->election != NULL ? to->election : s->domain);
	char *addresses = strdup(to->addresses), *rest = addresses;
	bool is_sent = false;

	for (const char *address; (address = strsep(&rest, " ")) != NULL;)
		is_sent = notice_send_to(s, address, subject, text, NULL) == ST_OK || is_sent;
	free(addresses);
	return is_sent;
}

/* Sends one mail with the problems that are due, if any. A problem is due after five minutes, and
 * then daily. One that comes and goes is mailed at most once an hour. Problems that are almost due
 * join the same mail. */
static void send_alerts(struct alerts *a, const struct settings *s,
                        const struct alerts_audience *to, const struct problems *list, uint64_t now)
{
	char text[(PROBLEM_KINDS + 1) * sizeof(struct fault)];
	struct alerts next = *a;
	bool is_any_due = false;
	size_t len = 0;

	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (concerns(to, k) && is_due(k, list->of[k].since, a->told[k], now + TELL_AFTER_MIN)) {
			const struct fault f = problem_explain(list, k, to->is_operator, to->language);

			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s\n%s%s%s\n\n", f.what, f.why,
			                        f.why[0] == '\0' ? "" : "\n", f.next);
			is_any_due = is_any_due || is_due(k, list->of[k].since, a->told[k], now);
			next.told[k] = now;
		}
	if (!is_any_due || to->addresses[0] == '\0' || now - a->failed < TELL_AFTER_MIN)
		return;
	if (to->is_operator)
		(void)snprintf(text + len, sizeof(text) - len, "%s",
		               words_in(to->language, "On the server, run: sudo kalpis server status"));
	else
		(void)snprintf(text + len, sizeof(text) - len, "%s\n%s/#/elections/%llu",
		               words_in(to->language, "Manage the election here:"), s->console,
		               (unsigned long long)to->id);
	container_adapt(text, sizeof(text));
	if (deliver(s, to, text))
		*a = next;
	else
		a->failed = now;
}

static bool was_disk_full(const struct monitor *m)
{
	return clock_mono_ms() < m->recovered_ms;
}

/* A full disk causes these failures, so they get no mails of their own. */
static void omit_consequences(const struct monitor *m, struct problems *list)
{
	static const enum problem_kind KINDS[] = {
		PROBLEM_DATABASE, PROBLEM_STOPPED, PROBLEM_ADDRESS, PROBLEM_HUNG, PROBLEM_STEP,
		PROBLEM_CODES_HELD, PROBLEM_BACKUP
	};

	for (size_t i = 0; was_disk_full(m) && i < sizeof(KINDS) / sizeof(KINDS[0]); i++)
		list->of[KINDS[i]].since = 0;
}

static void mail_server(struct monitor *m)
{
	const struct alerts_audience to = { m->s->contact, words_locale(), NULL, 0, true };
	struct problems list = problems_lasting(&m->server, m->now);

	omit_consequences(m, &list);
	send_alerts(&m->to_operator, m->s, &to, &list, m->now);
}

/* While the login fails, a mail about paused mail could arrive only after the repair. The service
 * then needs a moment to resume. The disk and the web server are shared, so the operator hears of
 * them once for all elections. */
static void mail_election(struct monitor *m, struct watched *w, struct problems *list)
{
	struct alerts_audience to = { json_text(w->row, "addresses"), json_text(w->row, "language"),
	                              json_text(w->row, "name"), w->id, false };

	if (m->mail.st != ST_OK || m->now < m->mail_repaired + STARTING_MIN)
		list->of[PROBLEM_MAIL].since = 0;
	omit_consequences(m, list);
	send_alerts(&w->to_organisers, m->s, &to, list, m->now);
	to = (struct alerts_audience){ m->s->contact, words_locale(), to.election, w->id, true };
	if (was_disk_full(m) || m->server.of[PROBLEM_DISK].since != 0) {
		send_alerts(&m->to_operator, m->s, &to, list, m->now);
		return;
	}
	w->to_operator.told[PROBLEM_ADDRESS] = m->address_told;
	send_alerts(&w->to_operator, m->s, &to, list, m->now);
	m->address_told = w->to_operator.told[PROBLEM_ADDRESS];
}

/* --- the loop --------------------------------------------------------------------------------- */

/* A slow mail server must not delay the checks, so mail stops after PASS_MS until the next pass. */
static void pass(struct monitor *m, const struct dir *home, bool has_clock_jumped)
{
	const struct dir running = dir_child(home, FOLDERS_RUNNING);
	struct problems found = { 0 }, all;
	uint64_t mail_until_ms;

	read_settings(m, &found, home);
	if (m->s == NULL)
		return;
	(void)folders_sweep(home);   /* the launcher deletes the rest */
	read_elections(m, &found);
	monitor_check_server(&found, m->s, m->now);
	check_full_disk(m, &found);
	check_certificates(m, &found);
	check_clock(m, &found, has_clock_jumped);
	check_mail(m, &found);
	mailbox_watch(&m->bounces, &found, m->s, json_array_size(m->rows) > 0);
	problems_update(&m->server, &found, m->now);
	all = problems_lasting(&m->server, m->now);
	mail_until_ms = clock_mono_ms() + PASS_MS;
	mail_server(m);
	for (struct watched *w = m->election; w < m->election + m->count; w++)
		if (w->row != NULL) {
			found = check_election(m, w);
			problems_merge(&all, &found);
			if (clock_mono_ms() < mail_until_ms)
				mail_election(m, w, &found);
		}
	if (dir_has(home, FOLDERS_FAILING))   /* also that of a draft or a finished election */
		problems_add(&all, PROBLEM_STOPPED, NULL);
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (!problem_has(k, PROBLEM_IS_SERVER_WIDE))   /* its cause may name a member */
			all.of[k] = (struct problem){ .since = all.of[k].since };
	problems_save(&all, &running);
	(void)!dir_put(home, NULL, LAST_PASS, "%llu", (unsigned long long)m->now);   /* or next time */
	m->down_since = m->restart.from = 0;
	if (m->probes == 0)
		start_probes(m);
}

pid_t monitor_start(const struct dir *home)
{
	static struct monitor m;
	const pid_t pid = fork();

	if (pid != 0)
		return pid < 0 ? 0 : pid;
	(void)child_detach(-1);
	m.mail_probed = clock_unix_min();
	m.latest = dir_number(home, LAST_PASS);
	m.down_since = m.latest + DOWN_MIN <= clock_unix_min() ? m.latest : 0;
	m.restart = (struct lost_time_span){ m.down_since == 0 ? m.latest : 0, clock_unix_min() };
	for (uint64_t next_ms = 0;;) {
		const uint64_t ahead = clock_guard_check(), now = clock_unix_min() - ahead;

		presence_keeper_tick(home);
		if ((now != m.now || clock_mono_ms() >= next_ms) && ahead == clock_guard_check()) {
			m.now = now;
			pass(&m, home, ahead != 0);
			next_ms = clock_mono_ms() + PASS_MS;
		}
		if (m.probes == 0)
			(void)usleep(1000 * PAUSE_MS);
		else
			finish_probes(&m);
	}
}
