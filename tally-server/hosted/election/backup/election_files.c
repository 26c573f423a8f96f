/*
 * election_files.c: checks an election's essential files and its record of orders, as the table
 * of files marks them (docs/spec/server-backup.md).
 */
#include "tally-server/hosted/election/backup/election_files.h"

#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/backup/meeting_voters.h"
#include "tally-server/hosted/election/state/facts.h"
#include "tally-server/hosted/election/system/tools.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { TEXT_BYTES_MAX = 1 << 28, MEMBER_TABS_MIN = 3, NODES_MAX = 7, ESSENTIALS_MAX = 64 };

/* --- damage ----------------------------------------------------------------------------------- */

static bool is_trustee_key(const char *name)
{
	return fnmatch(IN_WORK(LAYOUT_AUTOMATIC "/*"), name, 0) == 0;
}

static bool has_member_list(const struct dir *home)
{
	uint8_t *text = NULL;
	size_t len = 0, lines = 0, tabs = 0;
	bool is_sound = dir_read(home, IN_WORK(STATE_MEMBERS), &text, &len, TEXT_BYTES_MAX) == ST_OK;

	for (size_t i = 0; is_sound && i < len; i++) {
		is_sound = text[i] == '\n' ? tabs >= MEMBER_TABS_MIN : text[i] != '\0' && i + 1 < len;
		tabs = text[i] == '\n' ? 0 : tabs + (text[i] == '\t');
		lines += text[i] == '\n';
	}
	free(text);
	return is_sound && lines >= dir_number(home, IN_WORK(STATE_ENROLLED));
}

/* Returns "" for a folder, and for a file that may change. A trustee's key changes when its secret
 * is erased after the count. */
static const char *checksum_line(char out[static FORMAT_BYTES], const struct dir *home,
                                 const char *name)
{
	uint8_t *bytes, digest[HASH256_BYTES];
	char text[2 * HASH256_BYTES + 1];
	size_t len;

	if (strcmp(name, IN_WORK(STATE_MEMBERS)) == 0 || fnmatch("*.ini", name, 0) == 0 ||
	    (is_trustee_key(name) && dir_has(home, API_RESULT)) ||
	    dir_read(home, name, &bytes, &len, TEXT_BYTES_MAX) != ST_OK)
		return "";
	hash256(digest, bytes, len);
	wipe_and_free(bytes, len);
	hex_encode(text, digest, sizeof(digest));
	return format_into(out, "%s %s\n", text, name);
}

static bool is_unchanged(const struct dir *home, const char *name)
{
	char known[DIR_TEXT];

	(void)dir_get(home, known, sizeof(known), IN_WORK(STATE_CHECKSUMS));
	return strstr(known, FORMAT(" %s\n", name)) == NULL ||
	       strstr(known, checksum_line(FORMAT_BUFFER, home, name)) != NULL;
}

static bool is_sound(const struct dir *home, const char *name)
{
	struct stat info;

	if (strcmp(name, IN_WORK(STATE_MEMBERS)) == 0)
		return has_member_list(home);
	return stat(dir_path(home, name).text, &info) == 0 &&
	       (info.st_size > 0 || S_ISDIR(info.st_mode)) && is_unchanged(home, name);
}

/* People keep their own keys, partners' keys are not backed up, and erased keys are not missed. */
static bool is_needed(const struct dir *home, const char *name)
{
	return !is_trustee_key(name) ||
	       !(dir_has(home, IN_WORK(OFFER_FILE)) ||
	         facts_is_in(home, LAYOUT_WORK, FACT_KEYS_ERASED) ||
	         dir_has(home, FORMAT(IN_WORK("%s"), layout_name(TRUSTEE_TOKEN, 0).text)));
}

static bool is_unfinished(const struct dir *home)
{
	const struct dir work = dir_child(home, LAYOUT_WORK);

	return facts_is(&work, FACT_STARTED) && !facts_is(&work, FACT_OVER) &&
	       !facts_is(&work, FACT_ABANDONED) && !facts_is(&work, FACT_DELETING);
}

/* With partners, the members are enrolled before the keys are made, and replacing a partner
 * discards some keys again. Until they are made, only the organiser's input can be missing. */
static bool is_due(const struct dir *home, const struct files_row *row, unsigned int i)
{
	return dir_has(home, FORMAT(row->needed_after, i)) &&
	       ((row->flags & NEEDED_EARLY) != 0 || dir_has(home, IN_WORK(LAYOUT_KEYS_MADE)) ||
	        dir_has(home, IN_WORK(LAYOUT_MANIFEST)) || dir_has(home, IN_WORK(LAYOUT_ARCHIVE)));
}

/* An essential row with %u stands for one file of each node or trustee. */
static unsigned int essential_count(const struct files_row *row)
{
	return row->needed_after == NULL ? 0 : strchr(row->path, '%') != NULL ? NODES_MAX : 1;
}

const char *election_files_find_damage(char out[static FORMAT_BYTES], const struct dir *home)
{
	if (facts_is(home, FACT_MEETING_VIEW))
		return dir_has(home, LAYOUT_CODES) && !is_sound(home, MEETING_STATE) ? MEETING_STATE : NULL;
	if (!is_unfinished(home))
		return NULL;
	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		for (unsigned int i = 0; i < essential_count(row); i++)
			if (is_due(home, row, i) && !is_sound(home, format_into(out, row->path, i)) &&
			    is_needed(home, out))
				return out;
	return NULL;
}

enum status election_files_note_checksums(const struct dir *home, struct fault *fault)
{
	struct draft d;
	enum status st;

	if (facts_is_in(home, LAYOUT_WORK, FACT_CHECKSUMS) ||
	    !facts_is_in(home, LAYOUT_WORK, FACT_OPENED) || !is_unfinished(home) ||
	    election_files_find_damage(FORMAT_BUFFER, home) != NULL)
		return ST_OK;
	if ((st = draft_open(&d, fault)) != ST_OK)
		return st;
	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		for (unsigned int i = 0; i < essential_count(row); i++)
			(void)fputs(checksum_line(FORMAT_BUFFER, home, FORMAT(row->path, i)), d.f);
	return draft_save(&d, home, IN_WORK(STATE_CHECKSUMS), FILE_PRIVATE, fault);
}

enum status election_files_complete(const struct dir *to, const struct dir *from,
                                    struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < ESSENTIALS_MAX; i++) {
		const char *name = election_files_find_damage(FORMAT_BUFFER, to);

		if (name == NULL || !is_sound(from, name))
			break;
		st = tool_run(from, fault, ARGV("cp", "-a", "--parents", name, to->path));
	}
	return st;
}

/* --- orders ----------------------------------------------------------------------------------- */

bool election_files_has_orders(const struct dir *home, const struct dir *earlier)
{
	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		if ((row->flags & ORDER_RECORD) != 0 && is_sound(earlier, row->path) &&
		    !is_sound(home, row->path))
			return false;
	return is_sound(home, MEETING_STATE) ||
	       (facts_is_in(home, LAYOUT_WORK, FACT_STARTED) &&
	        facts_is_in(home, LAYOUT_WORK, FACT_OUTBOX) &&
	        facts_is_in(home, LAYOUT_WORK, FACT_QUEUED));
}

uint64_t election_files_orders_stamp(const struct dir *home)
{
	uint64_t stamp = dir_changed_ns(home, IN_WORK(RESTORE_LOG)) + meeting_voters_stamp(home);

	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		stamp += (row->flags & ORDER_RECORD) != 0 ? dir_changed_ns(home, row->path) : 0;
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		stamp += dir_changed_ns(home, FORMAT(IN_WORK(COUNT_GUARD_ANSWER), i));
	return stamp;
}

uint64_t election_files_last_order_s(const struct dir *home)
{
	uint64_t last_ns = dir_changed_ns(home, IN_WORK(STATE_REQUEST));

	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		if ((row->flags & ORDER_RECORD) != 0 && dir_changed_ns(home, row->path) > last_ns)
			last_ns = dir_changed_ns(home, row->path);
	return last_ns / 1000000000;
}

bool election_files_is_too_early(const struct dir *home, const struct dir *later)
{
	for (const struct files_row *row = FILES_TABLE; row->path != NULL; row++)
		if ((row->flags & MADE_ONCE) != 0 && dir_has(later, row->path) && !dir_has(home, row->path))
			return true;
	return false;
}
