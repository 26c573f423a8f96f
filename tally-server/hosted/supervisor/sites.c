/*
 * sites.c: lists the host names, and copies the pages of finished elections.
 */
#include "tally-server/hosted/supervisor/sites.h"

#include "tally-server/hosted/election/partners/peer.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <string.h>

enum { FILES_MAX = 10000 };

enum status sites_write_list(struct store *store, const struct dir *home, struct fault *fault)
{
	json_t *rows = store_rows(store, "SELECT name, ?2 * id * (service = ?1 AND id NOT IN (SELECT "
	                          "election FROM takedowns)) AS id FROM elections WHERE is_started OR "
	                          "service = ?1", "nn", (uint64_t)RECORDS_ALWAYS,
	                          (uint64_t)!stale_is_set(home));
	struct draft d;
	enum status st;

	if (rows == NULL)
		return fault_set(fault, ST_IO, "the store cannot be read");
	st = draft_open(&d, fault);
	for (size_t i = 0; st == ST_OK && i < json_array_size(rows); i++)
		(void)fprintf(d.f, "%s %llu\n", json_text(json_array_get(rows, i), "name"),
		              (unsigned long long)json_uint(json_array_get(rows, i), "id"));
	json_decref(rows);
	return st != ST_OK ? st : draft_save(&d, home, SITES_LIST, FILE_PUBLIC, fault);
}

/* Makes the site's copy of a folder match the election's. Confined processes cannot create symbolic
 * links, so they cannot trick this function into publishing another file. */
static enum status mirror(const struct dir *site, const struct dir *election, const char *folder,
                          struct fault *fault)
{
	const struct dir from = dir_child(election, folder), to = dir_child(site, folder);
	struct file_names old = { 0 }, names = { 0 };
	enum status st = dir_make(&to, fault, ".", FILE_PUBLIC);

	if (st == ST_OK && ((st = dir_list(&from, ".", &names, FILES_MAX)) != ST_OK ||
	                    (st = dir_list_all(&to, ".", &old, FILES_MAX)) != ST_OK))
		(void)fault_set(fault, st, "%s cannot be read: %s", from.path, fault_reason(st));
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (names.name[i][0] != '.' && !file_is_folder(dir_path(&from, names.name[i]).text))
			st = dir_publish(&to, fault, names.name[i], &from, names.name[i]);
	for (size_t i = 0; st == ST_OK && i < old.count; i++)
		if (!dir_has(&from, old.name[i]))
			(void)dir_remove(&to, old.name[i]);
	file_names_free(&old);
	file_names_free(&names);
	return st;
}

/* Copies the result folder of each vote of a meeting from the election's folder `results`. */
static enum status mirror_votes(const struct dir *site, const struct dir *election,
                                struct fault *fault)
{
	const struct dir results = dir_child(election, LAYOUT_RESULTS);
	struct file_names names = { 0 };
	enum status st = dir_list(&results, ".", &names, FILES_MAX);

	if (st != ST_OK)
		(void)fault_set(fault, st, "%s cannot be read: %s", results.path, fault_reason(st));
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (strncmp(names.name[i], "result", strlen("result")) == 0 &&
		    file_is_folder(dir_path(&results, names.name[i]).text))
			st = mirror(site, &results, names.name[i], fault);
	file_names_free(&names);
	return st;
}

enum status sites_publish(const struct dir *home, const struct record *r, struct fault *fault)
{
	const struct dir site = folders_site(home, r->name);
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, r->id);
	/* Its own `result` is empty, so a mirror of that would remove pages that are being served. */
	const bool is_meeting = dir_has(&election, LAYOUT_RESULTS "/" LAYOUT_RESULT);
	enum status st;

	if ((st = dir_make(&site, fault, ".", FILE_PUBLIC)) != ST_OK ||
	    (st = folders_make_election(home, r->id, fault)) != ST_OK ||
	    (!is_meeting && (st = mirror(&site, &election, LAYOUT_RESULT, fault)) != ST_OK) ||
	    (st = mirror_votes(&site, &election, fault)) != ST_OK ||
	    (st = mirror(&site, &election, LAYOUT_STATUS, fault)) != ST_OK ||
	    (dir_has(&election, LAYOUT_PUBLIC "/" PEER_FILE) &&
	     (st = dir_publish(&site, fault, PEER_FILE, &election, LAYOUT_PUBLIC "/" PEER_FILE)) !=
	         ST_OK))
		return st;
	return dir_has(&election, LAYOUT_PUBLIC "/" LAYOUT_PUBLIC_STATE) ?
	           dir_publish(&site, fault, LAYOUT_PUBLIC_STATE, &election,
	                       LAYOUT_PUBLIC "/" LAYOUT_PUBLIC_STATE) :
	           ST_OK;
}

bool sites_is_published(const struct dir *home, const char *name)
{
	const struct dir site = folders_site(home, name);

	return dir_has(&site, LAYOUT_STATUS);
}
