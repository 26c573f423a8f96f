/*
 * election_files.c: the tables of an election's essential files and of those that record orders
 * (docs/spec/server-backup.md). A new file that says who may vote belongs in GROUPS.
 */
#include "tally-server/host/backup/election_files.h"

#include "common/text/hex.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/host/accounts/code_store.h"
#include "tally-server/host/backup/histories.h"
#include "tally-server/host/backup/meeting_voters.h"
#include "tally-server/host/backup/restore_log.h"
#include "tally-server/host/base/layout.h"
#include "tally-server/host/conductor/count_guard.h"
#include "tally-server/host/system/tools.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define WORK(name)    (LAYOUT_WORK "/" name)
#define PUBLIC(name)  (LAYOUT_PUBLIC "/" name)
#define ENVELOPES     WORK("paper-envelopes")
#define FIRST_TOKEN   WORK("token-0")   /* only people get an invitation */
#define PARTNER_OFFER WORK("offer")
#define CHECKSUMS     WORK("checksums")   /* a line "SHA-256 NAME" for each fixed file */

enum { TEXT_BYTES_MAX = 1 << 28, FILES_MAX = 1 << 22, MEMBER_TABS_MIN = 3 };

#define NODE(i) { WORK("server-" #i "/node.key"), WORK("address-" #i) }, \
                { WORK("server-" #i ".ini"), WORK("address-" #i) }

/* Each file must exist once the file `after` does. */
static const struct {
	const char *name, *after;
} ESSENTIAL[] = {
	{ WORK(LAYOUT_PASSPHRASE), WORK(LAYOUT_KEYS_MADE) },
	{ WORK(LAYOUT_MANIFEST), WORK(LAYOUT_ARCHIVE) },
	{ WORK(LAYOUT_GENESIS), WORK(LAYOUT_ARCHIVE) },
	{ WORK(LAYOUT_OFFICER_KEY), WORK(STATE_ENROLLED) },
	{ WORK(LAYOUT_REGISTRAR_KEY), WORK(STATE_ENROLLED) },
	{ WORK(LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_KEY), WORK(STATE_ENROLLED) },
	{ WORK(LAYOUT_GATEWAY_SECRET), WORK(STATE_ENROLLED) },
	{ WORK(STATE_MEMBERS), WORK(STATE_ENROLLED) },
	{ WORK(STATE_CHANGES), WORK(STATE_ENROLLED) },
	{ WORK(LAYOUT_ISSUED), WORK("gateway.tx") },
	{ WORK(STATE_ANSWERS), WORK(STATE_ENROLLED) },
	NODE(0), NODE(1), NODE(2), NODE(3), NODE(4), NODE(5), NODE(6),
	{ WORK(LAYOUT_AUTOMATIC "/1.key"), WORK("trustee-1.card") },
	{ WORK(LAYOUT_AUTOMATIC "/2.key"), WORK("trustee-2.card") },
	{ WORK(LAYOUT_AUTOMATIC "/3.key"), WORK("trustee-3.card") },
};

/* Patterns of fnmatch. Only the last part of a path may have a wildcard. */
static const char *const *const GROUPS[] = {
	[ELECTION_FILES_ORDERS] = ARGV(
		WORK(STATE_MEMBERS), WORK(STATE_LISTED), WORK(STATE_CHANGES), WORK(STATE_CHANGES_DONE),
		WORK("removals-due"), WORK(STATE_REQUEST), WORK(STATE_EXTEND_UNTIL), WORK(STATE_AMENDMENTS),
		WORK(STATE_CANCEL_REASON), WORK(STATE_ABANDONED), WORK(STATE_DELETE_NOW),
		WORK(STATE_WAS_STOPPED), WORK("lost-time"), WORK(HISTORIES_ORDERS),
		WORK(HISTORIES_MERGED), WORK(HISTORIES_OVERRULED), WORK(HISTORIES_UNCHECKED)),
	[ELECTION_FILES_ANSWERS] = ARGV(WORK(COUNT_GUARD_ASKED "*")),
	[ELECTION_FILES_VOTING] = ARGV(
		WORK(STATE_OUTBOX), WORK(STATE_QUEUED), WORK(STATE_REFUSALS "*"), WORK(API_LETTERS),
		WORK(STATE_REMIND "*"), WORK("links"), PUBLIC("renew-*"), WORK(CODE_STORE_FOLDER),
		ENVELOPES, WORK("paper-secret"), WORK("note*"), WORK(STATE_RESTORED "-*"),
		WORK(LAYOUT_PROPOSAL "*"), WORK(LAYOUT_PROPOSED), PUBLIC(LAYOUT_PROPOSAL),
		WORK("approval-*"), WORK("ended.kalpis")),
	[ELECTION_FILES_PAPERS] = ARGV(WORK("paper-*.json")),
	[ELECTION_FILES_RESTORES] = ARGV(WORK(STATE_RESTORES), WORK(RESTORE_LOG)),
	[ELECTION_FILES_PARTNER] = ARGV(
		WORK(LAYOUT_AUTOMATIC), WORK("server-0"), WORK("approved.json"), WORK("late-refused")),
};

/* Orders change these, and nothing removes them before the personal data is deleted. */
static const char *const ORDERS[] = {
	WORK(STATE_MEMBERS), WORK(STATE_CHANGES), WORK(STATE_CHANGES_DONE), ENVELOPES,
	WORK(STATE_CANCEL_REASON), LAYOUT_CODES, NULL
};

/* --- damage ----------------------------------------------------------------------------------- */

static bool is_trustee_key(const char *name)
{
	return fnmatch(WORK(LAYOUT_AUTOMATIC "/*"), name, 0) == 0;
}

static bool has_member_list(const struct dir *home)
{
	uint8_t *text = NULL;
	size_t len = 0, lines = 0, tabs = 0;
	bool is_sound = dir_read(home, WORK(STATE_MEMBERS), &text, &len, TEXT_BYTES_MAX) == ST_OK;

	for (size_t i = 0; is_sound && i < len; i++) {
		is_sound = text[i] == '\n' ? tabs >= MEMBER_TABS_MIN : text[i] != '\0' && i + 1 < len;
		tabs = text[i] == '\n' ? 0 : tabs + (text[i] == '\t');
		lines += text[i] == '\n';
	}
	free(text);
	return is_sound && lines >= dir_number(home, WORK(STATE_ENROLLED));
}

/* Returns "" for a folder, and for a file that may change. A trustee's key changes when its secret
 * is erased after the count. */
static const char *checksum_line(char out[static FORMAT_BYTES], const struct dir *home,
                                 const char *name)
{
	uint8_t *bytes, digest[HASH256_BYTES];
	char text[2 * HASH256_BYTES + 1];
	size_t len;

	if (strcmp(name, WORK(STATE_MEMBERS)) == 0 || fnmatch("*.ini", name, 0) == 0 ||
	    (is_trustee_key(name) && dir_has(home, API_RESULT)) ||
	    dir_read(home, name, &bytes, &len, TEXT_BYTES_MAX) != ST_OK)
		return "";
	hash256(digest, bytes, len);
	mem_wipe(bytes, len);
	free(bytes);
	hex_encode(text, digest, sizeof(digest));
	return format_into(out, "%s %s\n", text, name);
}

static bool is_unchanged(const struct dir *home, const char *name)
{
	char known[DIR_TEXT];

	(void)dir_get(home, known, sizeof(known), CHECKSUMS);
	return strstr(known, FORMAT(" %s\n", name)) == NULL ||
	       strstr(known, checksum_line(FORMAT_BUFFER, home, name)) != NULL;
}

static bool is_sound(const struct dir *home, const char *name)
{
	struct stat info;

	if (strcmp(name, WORK(STATE_MEMBERS)) == 0)
		return has_member_list(home);
	return stat(dir_path(home, name).text, &info) == 0 &&
	       (info.st_size > 0 || S_ISDIR(info.st_mode)) && is_unchanged(home, name);
}

/* People keep their own keys, partners' keys are not backed up, and erased keys are not missed. */
static bool is_needed(const struct dir *home, const char *name)
{
	return !is_trustee_key(name) ||
	       !(dir_has(home, PARTNER_OFFER) || dir_has(home, WORK(STATE_KEYS_ERASED)) ||
	         dir_has(home, FIRST_TOKEN));
}

const char *election_files_find_damage(const struct dir *home)
{
	if (dir_has(home, STATE_MEETING_VIEW))
		return dir_has(home, LAYOUT_CODES) && !is_sound(home, MEETING_STATE) ? MEETING_STATE : NULL;
	if (!dir_has(home, WORK(STATE_STARTED)) || dir_has(home, WORK(STATE_OVER)) ||
	    dir_has(home, WORK(STATE_ABANDONED)) || dir_has(home, WORK(STATE_DELETING)))
		return NULL;
	for (size_t i = 0; i < sizeof(ESSENTIAL) / sizeof(ESSENTIAL[0]); i++)
		if (dir_has(home, ESSENTIAL[i].after) && !is_sound(home, ESSENTIAL[i].name) &&
		    is_needed(home, ESSENTIAL[i].name))
			return ESSENTIAL[i].name;
	return NULL;
}

enum status election_files_note_checksums(const struct dir *home, struct fault *fault)
{
	struct draft d;
	enum status st;

	if (dir_has(home, CHECKSUMS) || !dir_has(home, WORK(STATE_OPENED)) ||
	    dir_has(home, WORK(STATE_OVER)) || dir_has(home, WORK(STATE_DELETING)) ||
	    election_files_find_damage(home) != NULL)
		return ST_OK;
	if ((st = draft_open(&d, fault)) != ST_OK)
		return st;
	for (size_t i = 0; i < sizeof(ESSENTIAL) / sizeof(ESSENTIAL[0]); i++)
		(void)fputs(checksum_line(FORMAT_BUFFER, home, ESSENTIAL[i].name), d.f);
	return draft_save(&d, home, CHECKSUMS, FILE_PRIVATE, fault);
}

enum status election_files_complete(const struct dir *to, const struct dir *from,
                                    struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(ESSENTIAL) / sizeof(ESSENTIAL[0]); i++) {
		const char *name = election_files_find_damage(to);

		if (name == NULL || !is_sound(from, name))
			break;
		st = tool_run(from, fault, ARGV("cp", "-a", "--parents", name, to->path));
	}
	return st;
}

/* --- orders ----------------------------------------------------------------------------------- */

bool election_files_has_orders(const struct dir *home, const struct dir *earlier)
{
	for (const char *const *name = ORDERS; *name != NULL; name++)
		if (is_sound(earlier, *name) && !is_sound(home, *name))
			return false;
	return is_sound(home, MEETING_STATE) ||
	       (dir_has(home, WORK(STATE_STARTED)) && dir_has(home, WORK(STATE_OUTBOX)) &&
	        dir_has(home, WORK(STATE_QUEUED)));
}

uint64_t election_files_orders_stamp(const struct dir *home)
{
	uint64_t stamp = dir_changed_ns(home, WORK(RESTORE_LOG)) + meeting_voters_stamp(home);

	for (const char *const *name = ORDERS; *name != NULL; name++)
		stamp += dir_changed_ns(home, *name);
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		stamp += dir_changed_ns(home, FORMAT(WORK(COUNT_GUARD_ANSWER), i));
	return stamp;
}

uint64_t election_files_last_order_s(const struct dir *home)
{
	uint64_t last_ns = dir_changed_ns(home, WORK(STATE_REQUEST));

	for (const char *const *name = ORDERS; *name != NULL; name++)
		if (dir_changed_ns(home, *name) > last_ns)
			last_ns = dir_changed_ns(home, *name);
	return last_ns / 1000000000;
}

bool election_files_is_too_early(const struct dir *home, const struct dir *later)
{
	static const char *const MARKS[] = {
		WORK(LAYOUT_MANIFEST), WORK(LAYOUT_GENESIS), WORK(STATE_ENROLLED), WORK(STATE_OPENED), NULL
	};

	for (const char *const *mark = MARKS; *mark != NULL; mark++)
		if (dir_has(later, *mark) && !dir_has(home, *mark))
			return true;
	return false;
}

/* --- carrying files over ---------------------------------------------------------------------- */

static enum status link_entry(const struct dir *to, const struct dir *from, const char *name,
                              struct fault *fault)
{
	if (link(dir_path(from, name).text, dir_path(to, name).text) == 0)
		return ST_OK;
	return tool_run(from, fault, ARGV("cp", "-al", "--", name, to->path));   /* a folder */
}

static enum status carry(const struct dir *to_home, const struct dir *from_home, const char *path,
                         struct fault *fault)
{
	const char *pattern = strrchr(path, '/') + 1;
	const char *folder = FORMAT("%.*s", (int)(pattern - path), path);
	const struct dir to = dir_child(to_home, folder), from = dir_child(from_home, folder);
	struct file_names old = { 0 }, names = { 0 };
	enum status st;

	if (!dir_has(&from, ".") || !dir_has(&to, "."))
		return ST_OK;
	if ((st = dir_list_all(&to, ".", &old, FILES_MAX)) != ST_OK ||
	    (st = dir_list(&from, ".", &names, FILES_MAX)) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be read: %s", from.path, fault_reason(st));
	for (size_t i = 0; st == ST_OK && i < old.count; i++)
		if (fnmatch(pattern, old.name[i], 0) == 0) {
			dir_empty(&to, old.name[i]);
			if (remove(dir_path(&to, old.name[i]).text) != 0)
				st = dir_refuse(&to, fault, ST_IO, old.name[i]);
		}
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (fnmatch(pattern, names.name[i], 0) == 0)
			st = link_entry(&to, &from, names.name[i], fault);
	file_names_free(&old);
	file_names_free(&names);
	return st;
}

enum status election_files_carry(const struct dir *to, const struct dir *from,
                                 enum election_files_group group, struct fault *fault)
{
	enum status st = ST_OK;

	for (const char *const *path = GROUPS[group]; st == ST_OK && *path != NULL; path++)
		st = carry(to, from, *path, fault);
	return st;
}
