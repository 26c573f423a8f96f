/*
 * destroy.c: sets aside what others may need, and removes the rest of a member's folder
 * (destroy.h).
 */
#include "tally-server/join/leave/destroy.h"

#include "common/base/clock.h"
#include "common/base/scratch.h"
#include "common/base/subprocess.h"
#include "common/desk/print_folder.h"
#include "common/desk/talk.h"
#include "common/text/bounded.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/result_folder.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define RECORD "record" /* in the member's folder, until it is moved to a visible place */

enum { FILES_MAX = 1 << 16 };

/* --- what is kept ---------------------------------------------------------------------------- */

/* Links each file that ends in ".evidence" into the record. */
static enum status gather_evidence(const struct member *m, enum member_program program,
                                   const char *owner_end)
{
	const struct member_path home = member_home_file(m, program, "");
	struct file_names owners = { .count = 0 }, names;
	enum status st = file_list(&owners, home.text, FILES_MAX);

	for (size_t i = 0; i < owners.count && st == ST_OK; i++) {
		char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];

		names = (struct file_names){ .count = 0 };
		if (bounded_printf(folder, sizeof(folder), "%s%s%s", home.text, owners.name[i],
		                   owner_end) &&
		    file_is_folder(folder))
			st = file_list(&names, folder, (size_t)FILES_MAX * FILES_MAX);
		for (size_t k = 0; k < names.count && st == ST_OK; k++) {
			const char *end = strrchr(names.name[k], '.');

			if (end != NULL && strcmp(end, ".evidence") == 0 &&
			    (st = file_join(path, sizeof(path), folder, names.name[k])) == ST_OK)
				st = member_link(path, member_path(m, RECORD "/%.200s", names.name[k]).text);
		}
		file_names_free(&names);
	}
	file_names_free(&owners);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* A node keeps evidence in server-N.data/evidence, and a kiosk in machine-N.receipts. */
static enum status gather(const struct member *m, bool keeps_archive)
{
	const struct member_path archive = member_path(m, MEMBER_ARCHIVE);
	enum status st = member_make_folder(member_path(m, RECORD).text);

	if (st == ST_OK && keeps_archive && file_is_there(archive.text))
		st = member_link(archive.text, member_path(m, RECORD "/election.kalpis").text);
	if (st == ST_OK)
		st = gather_evidence(m, PROGRAM_SERVER, "/evidence");
	if (st == ST_OK)
		st = gather_evidence(m, PROGRAM_PERSON, "");
	return st == ST_OK ? file_sync_folder(member_path(m, RECORD).text) : st;
}

/* Moves the record to the user's home folder, unless it is empty.  It stays where it is if that is
 * another file system.  A member's folder is named after its time and a random number. */
static void show_record(const struct member *m)
{
	const struct member_path record = member_path(m, RECORD);
	const char *home = getenv("HOME");
	char visible[LIMIT_PATH_BYTES], day[CLOCK_TEXT_BYTES], *random;
	bool is_moved;

	if (rmdir(record.text) == 0)
		return;
	clock_format_here(day, strtoull(strrchr(m->dir, '/') + 1, &random, 10) / 60);
	is_moved = home != NULL && home[0] == '/' &&
	           bounded_printf(visible, sizeof(visible), "%s/Kalpis record %.10s%s", home, day,
	                          random) &&
	           rename(record.text, visible) == 0;
	talk_say(TALK_PLAIN, "Observers may need the election's public record, and any evidence. They "
	                     "are kept in:");
	talk_say(TALK_VERBATIM, "%s", is_moved ? visible : record.text);
}

/* --- what is removed ------------------------------------------------------------------------- */

static bool is_listed(const char *name, const char *const *list)
{
	while (*list != NULL && strcmp(*list, name) != 0)
		list++;
	return *list != NULL;
}

/* Returns whether everything else in the folder is gone. */
static bool remove_all_but(const char *folder, const char *const *kept)
{
	struct file_names names = { .count = 0 };
	char path[LIMIT_PATH_BYTES];
	bool is_gone = file_list(&names, folder, FILES_MAX) == ST_OK;

	for (size_t i = 0; i < names.count; i++) {
		if (is_listed(names.name[i], kept))
			continue;
		if (file_join(path, sizeof(path), folder, names.name[i]) == ST_OK)
			scratch_remove(path);
		is_gone &= !file_is_there(path);
	}
	file_names_free(&names);
	return is_gone;
}

/* A computer that was replaced, and then took over again, has the same keys in its old folder. */
static bool remove_retired(const struct member *m)
{
	struct file_names names = { .count = 0 };
	bool is_gone = file_list(&names, member_path(m, "..").text, MEMBERS_MAX) == ST_OK;

	for (size_t i = 0; i < names.count; i++) {
		const struct member_path old = member_path(m, "../%.100s", names.name[i]);
		struct file_bytes settings = { .bytes = NULL };
		struct member retired = *m;

		member_files_read(&settings,
		                  member_path(m, "../%.100s/" MEMBER_RETIRED, names.name[i]).text,
		                  LIMIT_PATH_BYTES);
		if (settings.len > 0 && memmem(settings.bytes, settings.len, &m->own, sizeof(m->own)) &&
		    bounded_printf(retired.dir, sizeof(retired.dir), "%s", old.text))
			for (unsigned int n = 1; n <= votes_number(&retired); n++) {
				scratch_remove(votes_member(&retired, n).dir);
				is_gone &= !file_is_there(votes_member(&retired, n).dir);
			}
		free(settings.bytes);
	}
	file_names_free(&names);
	return is_gone;
}

/* The settings go first, so that a folder that is half removed is never taken for a member. */
static enum status destroy(const struct member *m, struct fault *fault)
{
	const bool keeps_documents = m->slot == SLOT_ORGANISER;
	bool is_gone = unlink(member_path(m, MEMBER_SETTINGS).text) == 0 || errno == ENOENT;

	is_gone &= remove_retired(m);
	/* If these fail, the folders are kept where they are. */
	(void)rename(member_path(m, MEMBER_EVIDENCE).text,
	             member_path(m, RECORD "/" MEMBER_EVIDENCE).text);
	(void)rename(member_path(m, MEMBER_FORK).text, member_path(m, RECORD "/" MEMBER_FORK).text);
	is_gone &= remove_all_but(m->dir, ARGV(RECORD, MEMBER_EVIDENCE, MEMBER_FORK,
	                                       keeps_documents ? MEMBER_WORK : NULL));
	if (keeps_documents)
		is_gone &= remove_all_but(member_path(m, MEMBER_WORK).text, ARGV("files"));
	show_record(m);
	(void)rmdir(m->dir); /* only if nothing is kept there */
	if (!print_folder_delete_cards(m->workflow_id))
		talk_say(TALK_WAIT,
		         "%s could not be deleted from the folder of documents to print. Delete "
		         "it yourself.",
		         PRINT_FOLDER_CARDS);
	if (is_gone)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "some files in %s could not be deleted", m->dir);
	fault_next(fault, "They may include keys. Delete that folder yourself.");
	return ST_IO;
}

enum status destroy_roles(const struct roles *all, struct fault *fault)
{
	const struct role *main = roles_main(all), *const end = all->role + all->count;
	enum status st = ST_OK;

	for (const struct role *r = all->role; r < end && st == ST_OK; r++) {
		const bool keeps_archive = r == main && r->member.slot < SLOT_HOSTS &&
		                           !result_folder_is_due(r->now);

		for (unsigned int n = 1; n <= votes_number(&r->member) && st == ST_OK; n++) {
			const struct member then = votes_member(&r->member, n);

			st = member_written(&then, gather(&then, keeps_archive), fault);
		}
	}
	if (st != ST_OK)
		return st;
	/* The oldest vote goes first, since it would otherwise become the member again. */
	for (const struct role *r = all->role; r < end; r++) {
		const unsigned int last = votes_number(&r->member);

		scratch_remove(votes_member(&r->member, last + 1).dir); /* of an interrupted move */
		for (unsigned int n = 1; n <= last; n++) {
			const struct member then = votes_member(&r->member, n);

			if (destroy(&then, fault) != ST_OK)
				st = ST_IO;
		}
	}
	if (st == ST_OK)
		talk_say(TALK_OK, "The keys and logs have been deleted from this computer.");
	return st;
}
