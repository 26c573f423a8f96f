/*
 * files.c: one row for each file of an election or a meeting (docs/spec/server-backup.md).
 */
#include "tally-server/hosted/election/state/files.h"

#include "common/base/crash.h"
#include "tally-server/hosted/election/system/tools.h"

#include <errno.h>
#include <fnmatch.h>
#include <string.h>
#include <unistd.h>

#define HOME(name, flags)             { (name), flags, NULL }
#define WORK(name, flags)             { IN_WORK(name), flags, NULL }
#define PUBLIC(name, flags)           { IN_PUBLIC(name), flags, NULL }
#define ESSENTIAL(name, after, flags) { IN_WORK(name), flags, IN_WORK(after) }

enum { ENTRIES_MAX = 1 << 22 };
enum { CARRIED_MAIL = CARRIED_VOTING | CARRIED_DRAFT };
enum { UNSENT = BACKUP_SECRET | API_ALLOWED };   /* codes that the organiser may have to print */

const struct files_row FILES_TABLE[] = {
	/* Keys, nodes and the chain. */
	ESSENTIAL(LAYOUT_PASSPHRASE, LAYOUT_KEYS_MADE, API_DENIED),
	ESSENTIAL(LAYOUT_MANIFEST, LAYOUT_ARCHIVE, MADE_ONCE | RESET_OFFER),
	ESSENTIAL(LAYOUT_GENESIS, LAYOUT_ARCHIVE, MADE_ONCE | RESET_OFFER),
	ESSENTIAL(LAYOUT_OFFICER_KEY, STATE_ENROLLED, API_DENIED),
	WORK(LAYOUT_OFFICER_CARD, 0),
	ESSENTIAL(LAYOUT_REGISTRAR_KEY, STATE_ENROLLED, API_DENIED),
	WORK(LAYOUT_REGISTRAR_CARD, 0),
	ESSENTIAL(LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_KEY, STATE_ENROLLED, 0),
	ESSENTIAL(LAYOUT_GATEWAY_SECRET, STATE_ENROLLED, RESET_OFFER),
	ESSENTIAL(LAYOUT_ISSUED, STATE_GATEWAY_TX, 0),
	WORK(LAYOUT_CARDS "/*", UNSENT),
	WORK("server-*", API_DENIED),
	WORK(LAYOUT_GATEWAY "*", API_DENIED),
	ESSENTIAL("server-%u/node.key", "address-%u", 0),
	ESSENTIAL("server-%u.ini", "address-%u", 0),
	ESSENTIAL(LAYOUT_AUTOMATIC "/%u.key", "trustee-%u.card", 0),
	WORK(LAYOUT_AUTOMATIC, CARRIED_PARTNER | BACKUP_UNSHARED | RESET_OFFER | API_DENIED),
	WORK(LAYOUT_AUTOMATIC_CLOCK, BACKUP_UNSTAMPED),
	WORK(STATE_VERDICT, BACKUP_UNSTAMPED),
	WORK("server-%u/data", BACKUP_UNSHARED),
	WORK("server-%u/data/chain.db-shm", BACKUP_UNSTAMPED),
	WORK("server-%u", RESET_OFFER),
	WORK("trustee-%u", RESET_OFFER),
	WORK("gateway-%u", RESET_OFFER),
	WORK(LAYOUT_GATEWAY, RESET_OFFER),
	WORK(STATE_GATEWAY_TX, RESET_OFFER),
	WORK(LAYOUT_ARCHIVE, RESET_OFFER),
	WORK(LAYOUT_VOTERS, RESET_OFFER),
	WORK(LAYOUT_ROLL, RESET_OFFER),
	WORK(LAYOUT_KEYS_MADE, RESET_OFFER),
	WORK("trustee-%u.sig", 0),
	WORK("address-%u", 0),
	WORK("token-%u", 0),
	WORK("answer-%u", 0),
	WORK(LAYOUT_ROLL ".part", 0),
	WORK(LAYOUT_MINUTES, 0),
	WORK(STATE_OFFERED, 0),
	WORK(STATE_STALLED, 0),
	WORK(STATE_REPAIR, 0),
	WORK(STATE_UNREPAIRED, 0),
	WORK(STATE_UPLOAD, 0),
	WORK(STATE_PLACES_TX, 0),
	WORK(OBJECTION_FILE, 0),
	WORK(STATE_LAST_DEALER, 0),
	WORK(STATE_COUNT_REQUEST, 0),
	WORK(LAYOUT_PROPOSAL "*", CARRIED_VOTING | RESET_OFFER),
	WORK(LAYOUT_PROPOSED, CARRIED_VOTING),
	WORK("approval-%u", CARRIED_VOTING | RESET_OFFER),
	WORK(STATE_ENDED, CARRIED_VOTING),
	WORK(COUNT_GUARD_ASKED "*", CARRIED_ANSWER),
	/* The setup. */
	ESSENTIAL(STATE_ANSWERS, STATE_ENROLLED, NEEDED_EARLY),
	WORK(STATE_LANGUAGE, 0),
	WORK(ONLINE_MESSAGE, 0),
	WORK(STATE_NOMINATIONS, CARRIED_DRAFT),
	WORK(STATE_PICTURES, 0),
	WORK(STATE_BRAND, 0),
	WORK(STATE_PHOTOGRAPHS, 0),
	WORK(SETUP_TOUCHED, 0),
	WORK(SETUP_BALLOT, 0),
	WORK(SETUP_FORM "*", 0),
	WORK(LAYOUT_DEFINITION, 0),
	WORK(STATE_TITLE, 0),
	WORK(STATE_VACANT, 0),
	WORK(STATE_THINGS, 0),
	WORK(STATE_EMBARGO, 0),
	WORK(LOCAL_TRUSTEES_STRICT, 0),
	WORK(LETTERS_HELP, 0),
	WORK(LETTERS_PAPER_ONLY, 0),
	WORK(SETUP_INVITED, 0),
	WORK(SETUP_PROBE, 0),
	WORK(API_FOLDER, HAS_ROWS),
	WORK(API_LIST, BACKUP_SECRET | API_ALLOWED),
	WORK(API_DRAFT, 0),
	WORK(API_FORM, 0),
	WORK(API_FORM_NAME, 0),
	WORK(API_FINDINGS, 0),
	WORK(API_ROWS, 0),
	WORK(API_READER_LOCK, 0),
	/* Members and orders. */
	ESSENTIAL(STATE_MEMBERS, STATE_ENROLLED, CARRIED | ORDER_RECORD | NEEDED_EARLY),
	ESSENTIAL(STATE_CHANGES, STATE_ENROLLED, CARRIED | ORDER_RECORD | NEEDED_EARLY),
	WORK(STATE_CHANGE_RESERVE "/*", BACKUP_SECRET),
	WORK(STATE_CHANGE_RESERVE "/*/*", BACKUP_SECRET),
	WORK(STATE_MEMBER_LETTER, UNSENT),
	WORK(STATE_CHANGES_DONE, CARRIED | ORDER_RECORD),
	WORK(STATE_LISTED, CARRIED),
	WORK(STATE_CANCEL_REASON, CARRIED | ORDER_RECORD),
	WORK(STATE_ORDERS, CARRIED | ORDER_RECORD),
	WORK(STATE_REMOVALS, CARRIED),
	WORK(STATE_REQUEST, CARRIED),
	WORK(STATE_EXTEND_UNTIL, CARRIED),
	WORK(STATE_AMENDMENTS, CARRIED),
	WORK(STATE_ABANDONED, CARRIED),
	WORK(STATE_DELETE_NOW, CARRIED),
	WORK(STATE_RUN_OFF_HOLD, 0),
	WORK(STATE_RUN_OFF_DOUBTS, CARRIED),
	WORK(STATE_ORDERED, 0),
	WORK(NOTE_FILE, CARRIED_VOTING),
	WORK(STATE_NOTES_DUE, CARRIED_VOTING),
	WORK(STATE_REMIND "*", CARRIED_VOTING),
	WORK(CODE_STORE_FOLDER, CARRIED_VOTING),
	WORK(CODE_STORE_FOLDER "/codes*", API_DENIED),
	WORK(STATE_LINK_SECRET, API_DENIED),
	/* Mail and paper. */
	WORK(STATE_OUTBOX, CARRIED_MAIL),
	WORK(STATE_OUTBOX "/code-*", UNSENT),
	WORK(STATE_REMINDER_CODES "/*", BACKUP_SECRET),
	WORK(STATE_QUEUED, CARRIED_MAIL),
	WORK(STATE_LINKS, CARRIED_VOTING | API_DENIED),
	WORK(BOUNCE_INBOX, CARRIED_MAIL),
	WORK(BOUNCE_RECORDS, CARRIED_MAIL),
	WORK(STATE_REFUSALS "*", CARRIED_VOTING),
	WORK(STATE_PAUSED_ACCOUNT, 0),
	WORK(STATE_LAST_REFUSAL, 0),
	WORK(THROTTLE_FILE, 0),
	WORK(API_LETTERS, CARRIED_VOTING | UNSENT),
	WORK(API_LETTERS_FETCHED, CARRIED_VOTING),
	WORK(STATE_ENVELOPES, CARRIED_VOTING | ORDER_RECORD),
	WORK(PILE_SECRET, CARRIED_VOTING),
	WORK(PILE_FILE, CARRIED_PAPERS),
	WORK(PILE_CONFIRMED, CARRIED_PAPERS),
	/* Progress and the result. */
	WORK(STATE_STARTED, BACKUP_NOT_ONLINE | ERASED_LAST),
	WORK(STATE_OVER, 0),
	WORK(STATE_ENROLLED, MADE_ONCE | RESET_OFFER),
	WORK(STATE_OPENED, MADE_ONCE),
	WORK(STATE_AWAITED, BACKUP_UNSHARED | RESET_OFFER),
	WORK(STATE_STATUS_JSON, BACKUP_UNSTAMPED),
	WORK(STATE_STATUS_TEXT, BACKUP_UNSTAMPED),
	WORK(STATE_DELETING, ERASED_LAST),
	WORK(PROBLEMS_FILE, 0),
	WORK(STATE_WATCHED, 0),
	WORK(STATE_VOTED, 0),
	WORK(TURNOUT_LIST, 0),
	WORK(STATE_CODES_ACCOUNTED, 0),
	WORK(STATE_ATTACHED, 0),
	WORK(STATE_HELD_RESULT "*", 0),
	WORK(STATE_RESULT_CURRENT, 0),
	WORK(STATE_TIED, 0),
	WORK(STATE_KEYS_ERASED, 0),
	WORK(HOSTED_NODES_OFF, 0),
	/* Backups, restores and other copies of the server. */
	WORK(OFFSITE_KEY "*", API_DENIED),
	WORK(OFFSITE_KNOWN_HOSTS, 0),
	WORK(STATE_PACKED, 0),
	WORK(STATE_BACKUP_KEY, 0),
	WORK(BACKUP_TAR, BACKUP_NOT_ONLINE | KEPT_BY_UNPACK | API_DENIED),
	WORK(BACKUP_FILE, BACKUP_NOT_ONLINE),
	WORK(BACKUP_TIME, BACKUP_NOT_ONLINE),
	WORK(STATE_MSMTPRC, BACKUP_NOT_ONLINE | API_DENIED),
	WORK(LAYOUT_LOG, BACKUP_NOT_ONLINE),
	WORK("server-%u.log", BACKUP_NOT_ONLINE),
	WORK(STATE_BACKED_UP, BACKUP_NEVER),
	WORK(STATE_OPENING_BACKED_UP, BACKUP_NEVER),
	WORK(BACKUP_ORDERS, 0),
	WORK(STATE_CHECKSUMS, 0),
	WORK(STATE_RESTORED, 0),
	WORK(REPLAY_TX, 0),
	WORK(REPLAY_BALLOTS, 0),
	WORK(MOVED_SPOOL, 0),
	WORK("unchecked-%u", CARRIED_VOTING),
	WORK("result-answered-%u", CARRIED_VOTING),
	WORK(STATE_RESTORED "-*", CARRIED_VOTING),
	WORK(STATE_RESTORES, CARRIED_LOSSES),
	WORK(RESTORE_LOG, CARRIED_LOSSES),
	WORK(STATE_WAS_STOPPED, CARRIED),
	WORK(LOST_TIME_FILE, CARRIED),
	WORK(HISTORIES_DOUBLES, 0),
	WORK(HISTORIES_ORDERS, CARRIED),
	WORK(HISTORIES_MERGED, CARRIED),
	WORK(HISTORIES_OVERRULED, CARRIED),
	WORK(HISTORIES_UNCHECKED, CARRIED),
	WORK(HISTORIES_ANSWERED, CARRIED),
	WORK(DOUBTS_GAP, CARRIED),
	WORK(DOUBTS_UNCONFIRMED, CARRIED),
	WORK(DOUBTS_MISSING, CARRIED),
	WORK(PRESENCE_FILE, CARRIED_PRESENCE | BACKUP_UNSTAMPED),
	WORK(PRESENCE_ENDED, 0),
	WORK(GAPS_PREFIX "*", CARRIED_PRESENCE),
	/* Partners. */
	WORK(OFFER_FILE, RESET_OFFER),
	WORK(OFFER_WITHDRAWN, 0),
	WORK(OFFER_RENEW, 0),
	WORK(LAYOUT_NO_NODE, RESET_OFFER),
	WORK(LAYOUT_HEIGHT_MIN, RESET_OFFER),
	WORK("server-0", CARRIED_PARTNER),
	WORK(PEER_APPROVED, CARRIED_PARTNER),
	WORK(PEER_REFUSED, CARRIED_PARTNER),
	HOME(WANTED_FOLDER, BACKUP_UNSHARED | ERASED),
	PUBLIC(PEER_FILE, BACKUP_UNSHARED),
	PUBLIC(OFFER_FILE, 0),
	PUBLIC(WANTED_FILE, 0),
	/* What the gateway serves. */
	PUBLIC(LAYOUT_PUBLIC_MANIFEST, 0),
	PUBLIC(LAYOUT_PUBLIC_STATE, 0),
	PUBLIC(LAYOUT_PROPOSAL, CARRIED_VOTING),
	PUBLIC(STATE_RENEW "*", CARRIED_VOTING),
	PUBLIC(LAYOUT_TRUSTEE_PAGE, BACKUP_NEVER),
	PUBLIC(STATE_PHOTOGRAPHS, BACKUP_NEVER),
	PUBLIC(LAYOUT_PUBLIC_CHAIN, 0),
	PUBLIC(STATE_TRUSTEE_CHAIN, 0),
	PUBLIC(INVITATION_FILE, 0),
	PUBLIC(PILE_PUBLIC, 0),
	PUBLIC(STATE_BRAND, 0),
	PUBLIC("lost*.html", 0),
	/* The home folder. Backups omit what the gateway writes, so that it cannot make them fail. */
	HOME(LAYOUT_WORK, HAS_ROWS),
	HOME(LAYOUT_PUBLIC, HAS_ROWS | ERASED | API_DENIED),
	HOME(LAYOUT_INBOX, ERASED),
	HOME(LAYOUT_INBOX "/*", BACKUP_NEVER),
	HOME(LAYOUT_INBOX "/" INVITATION_CARD, 0),
	HOME(LAYOUT_GATEWAY_DATA, 0),
	HOME(LAYOUT_GATEWAY_DATA "/*", BACKUP_NEVER),
	HOME(LAYOUT_GATEWAY, 0),
	HOME(LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_KEY, ERASED),
	HOME(LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_PASSPHRASE, ERASED),
	HOME(STATE_TEST, BACKUP_NEVER),
	HOME("*.log", BACKUP_NEVER),
	HOME("*/log", BACKUP_NEVER),
	HOME("*/*.log", BACKUP_NEVER),
	HOME(STATE_SERVICE_LOCK, BACKUP_NEVER),
	HOME(PARTS_UNFINISHED, BACKUP_NEVER),
	HOME(STATE_STEP_LOCK, 0),
	HOME(STATE_TURNOUT, 0),
	HOME(STATE_FINAL, 0),
	HOME(STATE_LOGO, 0),
	HOME(API_RECORD, 0),
	HOME(API_RESULT, 0),
	HOME(API_RUN_OFF, 0),
	HOME(LAYOUT_RESULT "*", 0),
	HOME(".local", 0),
	HOME(LAYOUT_RESULT, API_READ_ONLY),
	HOME(MERGED_WITH, 0),
	/* A meeting on a server. */
	HOME(WEB_FOLDER, KEPT_BY_MEETING),
	HOME(LAYOUT_STATUS, KEPT_BY_MEETING | API_READ_ONLY),
	HOME(LAYOUT_RESULTS, KEPT_BY_MEETING | API_READ_ONLY),
	HOME(MEETING_CODES, ORDER_RECORD),
	HOME(MEETING_STATE, 0),
	HOME(MEETING_RESERVE_CODES, 0),
	HOME(MEETING_BLOCKED_CODES, 0),
	HOME(MEETING_LOCK, 0),
	HOME(MEETING_ROUND, 0),
	HOME(MEETING_PLACEHOLDER, 0),
	HOME(MEETING_POSTED, 0),
	HOME(WEB_DOCUMENTS, KEPT_BY_MEETING),
	HOME(LAYOUT_AUTOMATIC, 0),
	HOME("trustee-%u", 0),
	HOME("token-%u", 0),
	HOME(LAYOUT_LOG, 0),
	{ .path = NULL }
};

const char *files_pattern(char out[static FORMAT_BYTES], const char *path)
{
	const char *from = strchr(path, '%'), *to = from == NULL ? NULL : strpbrk(from, "su");

	return to == NULL ? path : format_into(out, "%.*s%s*%s", (int)(from - path), path,
	                                       *to == 'u' ? "[0-9]" : "", to + 1);
}

bool files_have(const struct files_row *table, const char *path, unsigned int flags)
{
	for (const struct files_row *row = table; row->path != NULL; row++)
		if ((row->flags & flags) != 0 && strncmp(row->path, path, strcspn(row->path, "%*")) == 0 &&
		    fnmatch(files_pattern(FORMAT_BUFFER, row->path), path, FNM_PATHNAME) == 0)
			return true;
	return false;
}

static bool matches(const char *row, const char *path, int how)
{
	return fnmatch(files_pattern(FORMAT_BUFFER, row), path, FNM_PATHNAME | how) == 0;
}

/* A folder's row covers its contents, unless they need rows of their own. */
static bool covers(const struct files_row *row, const char *path)
{
	return matches(row->path, path, FNM_LEADING_DIR) &&
	       (matches(row->path, path, 0) || !files_have(FILES_TABLE, row->path, HAS_ROWS));
}

static bool denies_api(const struct files_row *row, const char *path, bool is_change)
{
	const size_t skip = strncmp(row->path, IN_WORK(""), sizeof(LAYOUT_WORK)) == 0 ?
	                    sizeof(LAYOUT_WORK) : 0;

	if (is_change && (row->flags & API_READ_ONLY) != 0)
		return matches(row->path, path, FNM_LEADING_DIR | FNM_CASEFOLD);
	if ((row->flags & (API_DENIED | BACKUP_SECRET)) == 0 || (row->flags & API_ALLOWED) != 0)
		return false;
	for (const char *at = path; at != NULL; at = strchr(at, '/')) {
		at += *at == '/';
		if (matches(row->path + skip, at, FNM_LEADING_DIR | FNM_CASEFOLD))
			return true;
	}
	return false;
}

/* file_write first writes NAME.DIGITS.tmp. Returns the length of the path without that ending. */
static size_t final_len(const char *path)
{
	static const char ENDING[] = "*.????????????????.tmp";

	return strlen(path) - (fnmatch(ENDING, path, 0) == 0 ? strlen(ENDING) - 1 : 0);
}

bool files_allow_api(const char *path, bool is_change)
{
	char name[LIMIT_PATH_BYTES];
	bool has_row = false;

	if (strlen(path) >= sizeof(name))
		return false;
	(void)snprintf(name, sizeof(name), "%.*s", (int)final_len(path), path);
	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++) {
		if (denies_api(row, name, is_change))
			return false;
		has_row = has_row || covers(row, name);
	}
	return has_row;
}

enum status files_remove(const struct dir *home, const char *folder, unsigned int flags,
                         bool is_flagged, struct fault *fault)
{
	const struct dir d = dir_child(home, folder);
	struct file_names names;
	enum status st = dir_list_all(&d, ".", &names, ENTRIES_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", d.path, fault_reason(st));
	for (size_t i = 0; i < names.count; i++) {
		if (files_have(FILES_TABLE, FORMAT("%s/%s", folder, names.name[i]), flags) != is_flagged)
			continue;
		dir_empty(&d, names.name[i]);
		if (remove(dir_path(&d, names.name[i]).text) != 0 && errno != ENOENT)
			st = dir_refuse(&d, fault, file_status(errno), names.name[i]);
		if (flags == ERASED_LAST)
			crash_point("online-deleted");
	}
	file_names_free(&names);
	return st;
}

enum status files_carry(const struct dir *to, const struct dir *from, unsigned int flags,
                        struct fault *fault)
{
	struct file_names names;
	enum status st = ST_OK;

	for (const struct files_row *row = FILES_TABLE; st == ST_OK && row->path != NULL; row++) {
		if ((row->flags & HAS_ROWS) == 0 || !dir_has(from, row->path) || !dir_has(to, row->path))
			continue;
		if ((st = dir_list(from, row->path, &names, ENTRIES_MAX)) != ST_OK)
			return fault_set(fault, st, "%s cannot be read: %s", from->path, fault_reason(st));
		st = files_remove(to, row->path, flags, true, fault);
		for (size_t i = 0; st == ST_OK && i < names.count; i++) {
			const char *path = FORMAT("%s/%s", row->path, names.name[i]);

			if (files_have(FILES_TABLE, path, flags) &&   /* link fails for a folder */
			    link(dir_path(from, path).text, dir_path(to, path).text) != 0)
				st = tool_run(from, fault, ARGV("cp", "-al", path, dir_path(to, row->path).text));
		}
		file_names_free(&names);
	}
	return st;
}

enum status files_erase(const struct dir *home, struct fault *fault)
{
	enum status st;

	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		if ((row->flags & ERASED) != 0 && !dir_remove(home, row->path))
			dir_empty(home, row->path);
	if ((st = files_remove(home, LAYOUT_WORK, ERASED_LAST, false, fault)) == ST_OK) {
		(void)dir_remove(home, IN_WORK(STATE_STARTED));
		(void)dir_remove(home, IN_WORK(STATE_DELETING));
	}
	return st;
}
