/*
 * overview.c: prints the status of the server's elections and backups, and lets the operator answer
 * the questions of automatic trustees.
 */
#include "tally-server/hosted/supervisor/operator/overview.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "common/office/office.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/supervisor/address_probe.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/gap_question.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"
#include "tally-server/hosted/supervisor/records.h"
#include "tally-server/hosted/supervisor/signed_address.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <string.h>

#define TRUSTEE_OFFER "offer"   /* the offer that an automatic trustee has accepted */

static enum status read_elections(json_t **rows, const struct settings *s, struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, &s->home, fault);

	*rows = store_rows(&store,
	                   "SELECT id, name, kind, creator, is_started, service, state "
	                   "FROM elections LEFT JOIN takedowns ON election = id ORDER BY id",
	                   "");
	if (st == ST_OK && (st = store.st) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be read: %s", STORE_FILE, fault_reason(st));
	store_disconnect(&store);
	return st;
}

static struct dir trustee_folder(const struct settings *s, const json_t *row)
{
	const struct dir election = folders_of(&s->home, FOLDERS_ELECTIONS, json_uint(row, "id"));

	return folders_keys(&election);
}

/* Sets the folder of the election's question, and returns true if that is open. The supervisor's
 * own (count_hold.h) comes first. A refusal leaves that open, since the count still waits. */
static bool find_question(struct auto_question *q, struct dir *folder, const struct settings *s,
                          const json_t *row)
{
	*folder = folders_of(&s->home, FOLDERS_HOSTED, json_uint(row, "id"));
	if (auto_record_question(q, folder->path))
		return auto_record_reply(folder->path, q->id) != AUTO_APPROVED;
	*folder = trustee_folder(s, row);
	return auto_record_pending(q, folder->path);
}

static void say_lines(enum talk_sign sign, char *text)
{
	for (char *line; (line = strsep(&text, "\n")) != NULL; sign = TALK_PLAIN) {
		text_mask(line);
		if (line[0] != '\0')
			talk_say(sign, "%s", line);
	}
}

/* --- the status ------------------------------------------------------------------------------- */

/* Prints a translated sentence that names a command. */
static void say_advice(enum talk_sign sign, const char *sentence)
{
	talk_say(sign, "%s", container_advice(sentence).text);
}

static bool show_services(const struct settings *s)
{
	const char *enable = site_check_boot(s);
	struct fault fault = { 0 };

	if (enable != NULL)
		talk_say(TALK_NEXT, "The server will not start when this machine restarts. To change that, "
		         "run: %s", enable);
	if (site_check_services(s, &fault) != ST_OK) {
		talk_fault(&fault);
	} else if (dir_has(&s->home, FOLDERS_FAILING)) {
		talk_say(TALK_STOP, "An election's service keeps stopping. The server's log has its "
		         "number, and the reason is in %s/elections/NUMBER/private/server.log.",
		         s->home.path);
	} else if (!s->checks_address) {
		return true;   /* show_server says so */
	} else if (site_check_console(s, false, &fault) != ST_OK) {
		container_adapt(fault.next, sizeof(fault.next));
		talk_fault(&fault);
		if (s->proxy.kind == PROXY_NONE && !container_is_inside())
			talk_say(TALK_PLAIN, "If the Caddyfile was replaced, run: %s",
			         "sudo kalpis server setup");
	} else {
		talk_say(TALK_OK, "The console answers at %s", s->console);
		return true;
	}
	return false;
}

/* Prints either the server's own problems or the others. Returns false if one is a failure. */
static bool show_problems(const struct problems *list, bool is_server_wide)
{
	char when[CLOCK_TEXT_BYTES];
	bool is_healthy = true;

	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++) {
		struct fault f = problem_explain(list, k, true, words_locale());
		const bool is_failure = problem_has(k, PROBLEM_IS_FAILURE);

		if (list->of[k].since == 0 || problem_has(k, PROBLEM_IS_SERVER_WIDE) != is_server_wide ||
		    k == PROBLEM_QUESTION)   /* shown with its id */
			continue;
		clock_format_here(when, list->of[k].since);
		talk_say(is_failure ? TALK_STOP : TALK_WAIT, "Since %s: %s", when, f.what);
		say_lines(TALK_PLAIN, f.why);
		say_lines(TALK_NEXT, f.next);
		is_healthy = is_healthy && !is_failure;
	}
	return is_healthy;
}

bool overview_warn_of_destination(const struct settings *s)
{
	enum { SHOWN_MIN = 7 * 24 * 60 };
	const uint64_t lacked = dir_number(&s->home, PARTS_WORK "/" DESTINATION_LACKED);
	const bool has_lacked = lacked != 0 && clock_unix_min() < lacked + SHOWN_MIN;
	const bool is_here = destination_is_on_own_disk(s);
	char when[CLOCK_TEXT_BYTES];

	clock_format_here(when, lacked);
	if (is_here)
		talk_say(TALK_WAIT, "The backups in %s are on this server's own disk, and would be lost "
		         "with it. If they belong on another disk, mount it.", s->backup);
	if (has_lacked)
		talk_say(TALK_WAIT, "At %s, earlier backups were missing from %s. Check that the right "
		         "disk is mounted there.", when, s->backup);
	return is_here || has_lacked;
}

static void show_free_names(const struct settings *s)
{
	struct fault ignored;   /* read_elections has reported it */
	struct store store;
	const size_t count = store_connect(&store, &s->home, &ignored) == ST_OK ?
	                     names_list_free(&store, s) : 0;

	if (store.st == ST_OK)
		talk_say(count < NAMES_FEW ? TALK_WAIT : TALK_OK, words_count(words_locale(),
		         "%u host name is free for a new election.",
		         "%u host names are free for new elections.", count), (unsigned int)count);
	store_disconnect(&store);
}

/* The disk and the backups are checked again, because the monitor may not be running. */
static bool show_server(const struct settings *s)
{
	const uint64_t saved = dir_number(&s->home, PARTS_WORK "/" PARTS_SAVED);
	struct problems list = monitor_summary(&s->home), found = list;
	const bool is_in_doubt = s->backup[0] != '\0' && overview_warn_of_destination(s);
	char when[CLOCK_TEXT_BYTES];

	found.of[PROBLEM_DISK].since = found.of[PROBLEM_BACKUP].since = 0;
	found.of[PROBLEM_NO_BACKUP].since = 0;
	monitor_check_server(&found, s, clock_unix_min());
	problems_update(&list, &found, clock_unix_min());
	clock_format_here(when, saved);
	if (s->backup[0] == '\0')
		talk_say(TALK_WAIT, "Without backups, every election is lost if this server's disk is.");
	else if (saved == 0)
		talk_say(list.of[PROBLEM_BACKUP].since == 0 ? TALK_WAIT : TALK_STOP,
		         "No backup has been made yet.");
	else
		talk_say(list.of[PROBLEM_BACKUP].since != 0 ? TALK_STOP : is_in_doubt ? TALK_WAIT : TALK_OK,
		         "The last complete backup is from %s.", when);
	talk_say(list.of[PROBLEM_DISK].since == 0 ? TALK_OK : TALK_STOP,
	         "Free space on the disk: %llu MB", (unsigned long long)monitor_free_mb(&s->home));
	if (s->has_names)
		show_free_names(s);
	if (!s->checks_address)
		talk_say(TALK_WAIT, "The public addresses are not checked. Open one from another network.");
	if (!clock_guard_is_synchronised()) {
		clock_format_here(when, clock_unix_min());
		talk_say(TALK_WAIT, "The clock is not synchronised. Check that it is %s.", when);
		talk_say(TALK_PLAIN, "To keep it right, install a time service such as systemd-timesyncd "
		         "on this machine, outside any container.");
	}
	return show_problems(&list, true);
}

static bool show_election_problems(const struct settings *s, const json_t *row)
{
	const unsigned long long id = json_uint(row, "id");
	const struct problems list = monitor_election(&s->home, id);

	if (json_uint(row, "service") != RECORDS_ALWAYS || show_problems(&list, false))
		return true;
	talk_say(TALK_PLAIN, "Its log is %s/elections/%llu/private/server.log.", s->home.path, id);
	return false;
}

/* The monitor needs minutes to report an address, so it is tried now. A failure may only mean that
 * the gateway is starting, and therefore does not change the exit code. */
static bool show_address(const struct settings *s, const json_t *row)
{
	const struct dir folder = folders_of(&s->home, FOLDERS_ELECTIONS, json_uint(row, "id"));
	struct address_probe p = { .is_meeting = strcmp(json_text(row, "kind"), "meeting") == 0 };

	if (s->is_local || !s->checks_address || json_uint(row, "is_started") == 0 ||
	    json_uint(row, "service") != RECORDS_ALWAYS || json_uint(row, "state") != TAKEDOWN_NONE ||
	    signed_address_check(p.origin, s, &folder, json_text(row, "name"), NULL) == ST_EXISTS ||
	    address_probe_run(&p, &folder) == ST_OK)
		return true;
	talk_say(TALK_WAIT, "The voting page does not work at %s just now.", p.origin);
	say_lines(TALK_PLAIN, p.failure.what);
	talk_say(TALK_NEXT, "If that lasts for a minute, read: %s",
	         container_advice("journalctl -u caddy -u kalpis-web").text);
	return false;
}

/* Prints the id of the block that ended voting. Operators compare it if a cosignature is
 * missing. */
static void show_end(const struct dir *trustee)
{
	char digest[OFFICE_FINGERPRINT_TEXT];
	struct auto_clock c;

	if (!dir_has(trustee, TRUSTEE_OFFER) || !auto_record_clock(&c, trustee->path) ||
	    mem_is_zero(c.end_block, sizeof(c.end_block)))
		return;
	office_fingerprint_format(digest, c.end_block);
	talk_say(TALK_PLAIN, "The end of voting has the fingerprint %s.", digest);
}

/* Returns false if the election cannot go on without the answer. */
static bool show_question(const char *id, bool is_waiting)
{
	if (is_waiting)
		say_advice(TALK_STOP, FORMAT(talk_word("This election is waiting for you. Run: sudo kalpis "
		                                       "server approve %s"),
		                             id));
	else
		say_advice(TALK_WAIT, FORMAT(talk_word("Was this machine restored? Answer before the "
		                                       "count: sudo kalpis server approve %s"),
		                             id));
	return !is_waiting;
}

static bool show_questions(const struct settings *s, const json_t *row)
{
	const bool is_waiting = count_hold_is_waiting(&s->home, json_uint(row, "id"));
	struct auto_question q;
	struct dir folder;
	struct gaps g;
	bool is_healthy = !find_question(&q, &folder, s, row) ||
	                  show_question(q.id, is_waiting || strcmp(folder.path,
	                                                           trustee_folder(s, row).path) == 0);

	gap_question_read(&g, &s->home, json_uint(row, "id"));
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++)
		if (gap->holds_count && is_waiting)
			is_healthy = show_question(gap->absence.id, true) && is_healthy;
	gap_question_advise_on(&s->home, json_uint(row, "id"));
	return is_healthy;
}

/* While *is_reachable, the elections' addresses are tried. The first failure clears it. */
static bool show_elections(const struct settings *s, bool *is_reachable, const json_t *rows)
{
	bool is_healthy = true;

	if (json_array_size(rows) == 0)
		talk_say(TALK_PLAIN, "There are no elections yet.");
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const struct dir trustee = trustee_folder(s, row);
		const char *state = json_uint(row, "is_started") == 0 ? talk_word("draft") :
		                    json_uint(row, "service") == RECORDS_ALWAYS ?
		                    talk_word("running") : talk_word("finished");

		printf("%4llu  %-10s %-28s %s\n", (unsigned long long)json_uint(row, "id"), state,
		       json_text(row, "name"), json_text(row, "creator"));
		if (json_uint(row, "state") != TAKEDOWN_NONE)
			talk_say(TALK_LIST, "%s",
			         talk_word(takedown_sentence((enum takedown)json_uint(row, "state"))));
		show_end(&trustee);
		*is_reachable = *is_reachable && show_address(s, row);
		is_healthy = show_election_problems(s, row) && is_healthy;
		is_healthy = show_questions(s, row) && is_healthy;
	}
	return is_healthy;
}

enum status overview_status(const struct settings *s, enum cli_exit *verdict, struct fault *fault)
{
	json_t *rows;
	struct fault stopped, owners = { 0 };
	bool is_healthy, is_reachable;
	const enum status st = read_elections(&rows, s, fault);

	*verdict = CLI_NO;
	if (stale_check(&s->home, &stopped) != ST_OK) {
		talk_fault(&stopped);
		json_decref(rows);
		return st;
	}
	is_healthy = is_reachable = show_services(s);
	is_healthy = show_server(s) && is_healthy;
	talk_gap();
	is_healthy = st == ST_OK && show_elections(s, &is_reachable, rows) && is_healthy;
	if (!(is_healthy && is_reachable) && site_check_owners(&s->home, &owners) != ST_OK) {
		talk_gap();
		talk_fault(&owners);
	} else if (is_healthy) {
		*verdict = CLI_YES;
	}
	json_decref(rows);
	return st;
}

/* --- questions -------------------------------------------------------------------------------- */

static enum status approve(const char *folder, const char *id, enum overview_reply reply,
                           struct fault *fault)
{
	unsigned int choice = reply == OVERVIEW_YES ? 1 : 2;
	enum status st;

	if (reply == OVERVIEW_ASK &&
	    (talk_choose(&choice, 2, "Type 1 to approve or 2 to refuse. To decide later, press "
	                 "Enter") != ST_OK || choice == 0))
		return ST_OK;
	if ((st = auto_record_answer(folder, id, choice == 1, fault)) == ST_OK)
		talk_say(TALK_OK, "%s", choice == 1 ? talk_word("Approved.") :
		         talk_word("Refused. The election waits until you approve, or it is cancelled."));
	return st;
}

struct answering {
	const char *id; /* NULL: all open questions are shown */
	enum overview_reply reply;
	enum gap_answer answer;
	bool is_found;
};

static void put_question(struct answering *a, struct auto_question *q, const json_t *row)
{
	a->is_found = true;
	talk_say(TALK_WAIT, "Question %s, about the election %s by %s:", q->id, json_text(row, "name"),
	         json_text(row, "creator"));
	say_lines(TALK_PLAIN, q->text);
	if (a->id == NULL)
		say_advice(TALK_NEXT,
		           FORMAT(talk_word("To answer, run: sudo kalpis server approve %s"), q->id));
}

static enum status approve_gaps(struct answering *a, const struct settings *s, const json_t *row,
                                struct fault *fault)
{
	const enum gap_order order = a->reply == OVERVIEW_YES ? GAP_ALLOW_COUNT :
	                             a->reply == OVERVIEW_NO  ? GAP_HOLD_COUNT :
	                                                        GAP_NO_ORDER;
	struct auto_question q;
	struct gaps g;

	gap_question_read(&g, &s->home, json_uint(row, "id"));
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++) {
		if (a->id == NULL ? !gap->holds_count : strcmp(gap->absence.id, a->id) != 0)
			continue;
		gap_question_describe(&q, &s->home, json_uint(row, "id"), gap);
		put_question(a, &q, row);
		if (a->id != NULL)
			return gap_question_reply(&s->home, gap, a->answer, order, fault);
	}
	return ST_OK;
}

static enum status approve_stored(struct answering *a, const struct settings *s, const json_t *row,
                                  struct fault *fault)
{
	struct auto_question q;
	struct dir folder;
	const bool is_open = find_question(&q, &folder, s, row);

	if (a->id == NULL ? !is_open :
	                    !auto_record_question(&q, folder.path) || strcmp(q.id, a->id) != 0)
		return ST_OK;
	put_question(a, &q, row);
	if (a->id != NULL && a->answer != GAP_UNKNOWN && a->reply == OVERVIEW_ASK)
		return fault_set(fault, ST_USAGE, "this question needs --yes or --no");
	return a->id == NULL ? ST_OK : approve(folder.path, a->id, a->reply, fault);
}

enum status overview_approve(const struct settings *s, const char *id, enum overview_reply reply,
                             enum gap_answer answer, struct fault *fault)
{
	struct answering a = { id, reply, answer, false };
	json_t *rows;
	enum status st = read_elections(&rows, s, fault);

	for (size_t i = 0; st == ST_OK && i < json_array_size(rows) && !(a.is_found && id != NULL); i++)
		if ((st = approve_gaps(&a, s, json_array_get(rows, i), fault)) == ST_OK)
			st = approve_stored(&a, s, json_array_get(rows, i), fault);
	json_decref(rows);
	if (st == ST_OK && !a.is_found && id == NULL)
		talk_say(TALK_OK, "No election is waiting for you.");
	if (st != ST_OK || a.is_found || id == NULL)
		return st;
	(void)fault_set(fault, ST_NOT_FOUND, "no election has asked the question %s", id);
	fault_why(fault, "If you copied it correctly, its meeting has ended, or its election was "
	                 "cancelled or has deleted its personal data. The result can then no longer "
	                 "change.");
	return ST_NOT_FOUND;
}
