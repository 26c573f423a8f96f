/*
 * draft_restore.c: chooses between the nominations of a backup and of the folder that it replaces.
 */
#include "tally-server/host/backup/draft_restore.h"

#include "common/base/clock.h"
#include "tally-server/host/base/json.h"
#include "tally-server/host/state/facts.h"
#include "tally-server/host/state/files.h"

#include <stdlib.h>
#include <string.h>

enum { FILE_BYTES = 64 << 20 };

static bool have_same(const struct dir *one, const struct dir *other, const char *name)
{
	uint8_t *a = NULL, *b = NULL;
	size_t a_len = 0, b_len = 0;
	const bool is_same = dir_read(one, name, &a, &a_len, FILE_BYTES) == ST_OK &&
	                     dir_read(other, name, &b, &b_len, FILE_BYTES) == ST_OK &&
	                     a_len == b_len && memcmp(a, b, a_len) == 0;

	free(a);
	free(b);
	return is_same;
}

/* A typed-in candidate's photograph may be among the draft's pictures instead. */
static bool is_complete(const struct dir *work)
{
	json_t *record = json_read(work, STATE_NOMINATION_RECORD), *entry;
	const json_t *entries = json_object_get(record, "entries");
	bool has_all = json_is_array(entries) && dir_has(work, STATE_NOMINATION_SECRET) &&
	               dir_has(work, STATE_OUTBOX) && dir_has(work, STATE_QUEUED);
	size_t i;

	json_array_foreach(entries, i, entry) {
		const char *hash = json_text(entry, "picture");

		if (hash[0] != '\0' && json_object_get(entry, "typed") == NULL &&
		    !dir_has(work, FORMAT(STATE_NOMINATION_PHOTOGRAPH, (unsigned int)i + 1, hash)))
			has_all = false;
	}
	json_decref(record);
	return has_all;
}

/* After a rollback of the disk, the backup is the newer one. A started election's queue has voting
 * codes, which a draft must not get. */
static bool can_carry(const struct dir *work, const struct dir *from)
{
	return !facts_is(from, FACT_STARTED) && is_complete(from) &&
	       (!dir_has(work, STATE_NOMINATION_SECRET) ||
	        have_same(work, from, STATE_NOMINATION_SECRET)) &&
	       dir_changed_ns(from, STATE_NOMINATION_RECORD) >=
	       dir_changed_ns(work, STATE_NOMINATION_RECORD);
}

/* The announcement of an earlier restore may be unfinished, and must not get lost. */
enum status draft_restore_announce(const struct dir *work, const struct dir *abandoned,
                                   uint64_t backup_min, struct fault *fault)
{
	(void)dir_remove(work, STATE_NOMINATION_MAILED);
	if (!dir_has(work, STATE_NOMINATION_RECORD) ||
	    (abandoned != NULL && have_same(work, abandoned, STATE_NOMINATION_RECORD) &&
	     (!dir_has(abandoned, STATE_NOMINATION_RESTORED) ||
	      have_same(work, abandoned, STATE_NOMINATION_RESTORED))))
		return ST_OK;
	return dir_put(work, fault, STATE_NOMINATION_RESTORED, "%llu-%llu",
	               (unsigned long long)backup_min, (unsigned long long)clock_unix_s());
}

enum status draft_restore_finish(const struct election_dir *dir,
                                 const struct election_dir *replaced, uint64_t backup_min,
                                 struct fault *fault)
{
	enum status st;

	if (replaced == NULL || !can_carry(&dir->work, &replaced->work))
		return draft_restore_announce(&dir->work, NULL, backup_min, fault);
	st = files_carry(&dir->home, &replaced->home, CARRIED_DRAFT, fault);
	(void)dir_remove(&dir->work, STATE_NOMINATION_MAILED);
	return st;
}
