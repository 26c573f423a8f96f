/*
 * draft_restore.c: chooses between the nominations of a backup and of the folder that it replaces.
 */
#include "tally-server/hosted/election/backup/draft_restore.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/state/facts.h"
#include "tally-server/hosted/election/state/files.h"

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
	bool has_all = json_is_array(entries) && facts_is(work, FACT_NOMINATION_SECRET) &&
	               facts_is(work, FACT_OUTBOX) && facts_is(work, FACT_QUEUED);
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
	       (!facts_is(work, FACT_NOMINATION_SECRET) ||
	        have_same(work, from, STATE_NOMINATION_SECRET)) &&
	       dir_changed_ns(from, STATE_NOMINATION_RECORD) >=
	       dir_changed_ns(work, STATE_NOMINATION_RECORD);
}

/* The announcement of an earlier restore may be unfinished, and must not get lost. */
enum status draft_restore_announce(const struct dir *work, const struct dir *abandoned,
                                   uint64_t backup_min, struct fault *fault)
{
	(void)dir_remove(work, STATE_NOMINATION_MAILED);
	if (!facts_is(work, FACT_NOMINATION_RECORD) ||
	    (abandoned != NULL && have_same(work, abandoned, STATE_NOMINATION_RECORD) &&
	     (!facts_is(abandoned, FACT_NOMINATION_RESTORED) ||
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

/* --- two drafts ------------------------------------------------------------------------------- */

static bool is_withdrawn(const json_t *entry)
{
	return strcmp(json_text(entry, "state"), "withdrawn") == 0;
}

/* The copies may have numbered their entries differently. */
static json_t *find_entry(const json_t *record, const json_t *like)
{
	json_t *entry;
	size_t i;

	json_array_foreach(json_object_get(record, "entries"), i, entry)
		if (strcmp(json_text(entry, "address"), json_text(like, "address")) == 0 &&
		    strcmp(json_text(entry, "member"), json_text(like, "member")) == 0 &&
		    json_uint(entry, "post") == json_uint(like, "post"))
			return entry;
	return NULL;
}

/* A candidate with a later version may have withdrawn, and then stood again. */
static bool lacks_withdrawal(const json_t *kept, const json_t *other)
{
	return kept != NULL && is_withdrawn(other) && !is_withdrawn(kept) &&
	       json_uint(kept, "version") <= json_uint(other, "version");
}

size_t draft_restore_compare(const struct dir *work, const struct dir *abandoned, bool names_them)
{
	json_t *record = json_read(work, STATE_NOMINATION_RECORD), *other;
	json_t *others = json_read(abandoned, STATE_NOMINATION_RECORD);
	size_t i, lost = 0;

	json_array_foreach(json_object_get(others, "entries"), i, other) {
		const json_t *kept = find_entry(record, other);
		const char *name = json_text(other, "name");
		const bool is_lost = !is_withdrawn(other) && (kept == NULL ||
		                     json_uint(kept, "version") < json_uint(other, "version"));

		lost += is_lost;
		if (names_them && is_lost)
			talk_say(TALK_STOP, "The nomination of %s, or its latest change, would be lost.", name);
		else if (names_them && kept != NULL && is_withdrawn(other) && !is_withdrawn(kept) &&
		         !lacks_withdrawal(kept, other))
			talk_say(TALK_WAIT, "%s withdrew in one state, and may have stood again in the other. "
			         "Ask the organiser to check.", name);
	}
	json_decref(record);
	json_decref(others);
	return lost;
}

static void remove_option(const json_t *draft, uint64_t nomination)
{
	json_t *question;
	size_t i;

	json_array_foreach(json_object_get(draft, "questions"), i, question) {
		json_t *options = json_object_get(question, "options");

		for (size_t k = json_array_size(options); k-- > 0;)
			if (json_uint(json_array_get(options, k), "nomination") == nomination)
				(void)json_array_remove(options, k);
	}
}

enum status draft_restore_carry_withdrawals(const struct dir *work, const struct dir *abandoned,
                                            struct fault *fault)
{
	json_t *record = json_read(work, STATE_NOMINATION_RECORD), *draft = json_read(work, API_DRAFT);
	json_t *others = json_read(abandoned, STATE_NOMINATION_RECORD), *other;
	enum status st = ST_OK;
	bool has_changed = false;
	size_t i;

	json_array_foreach(json_object_get(others, "entries"), i, other) {
		json_t *kept = find_entry(record, other);

		if (!lacks_withdrawal(kept, other))
			continue;
		json_put_text(kept, "state", "withdrawn");
		json_put_number(kept, "version", json_uint(other, "version") + 1);
		(void)json_object_del(kept, "ballot");
		remove_option(draft, json_uint(kept, "id"));
		has_changed = true;
	}
	if (has_changed && (draft == NULL || (st = json_save(work, API_DRAFT, draft, fault)) == ST_OK))
		st = json_save(work, STATE_NOMINATION_RECORD, record, fault);
	json_decref(record);
	json_decref(draft);
	json_decref(others);
	return st;
}
