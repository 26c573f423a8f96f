/*
 * web_folder.c: loads a meeting on a server from its folder, and deletes its personal data.
 */
#include "tally-server/hosted/election/meeting/web/web_folder.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"

#include <stdlib.h>
#include <string.h>

enum { ENTRIES_MAX = 4 * MEETING_ROUNDS };

void web_folder_set_language(const json_t *draft)
{
	(void)setenv("LC_ALL", json_text(draft, "language"), 1);
	(void)setenv("TZ", json_text(draft, "zone"), 1);
	clock_find_zone();
}

struct meeting *web_folder_new(const struct dir *home)
{
	struct meeting *h = alloc_sparse(1, sizeof(*h));

	_Static_assert(_Alignof(struct meeting) <= _Alignof(max_align_t), "suits alloc_sparse");
	if (h == NULL)
		return NULL;
	h->folder = *home;
	h->is_hosted = true;
	meeting_locate(&h->dir, h, 0);
	return h;
}

/* The stored path of the documents is replaced, because a backup may be restored elsewhere. */
enum status web_folder_load(struct meeting *h, struct fault *fault)
{
	const enum status st = meeting_load(h);

	meeting_locate(&h->dir, h, h->round);
	h->documents = dir_child(&h->folder, WEB_DOCUMENTS);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "the folder %s cannot be read", h->folder.path);
}

/* The import report (API_FINDINGS) quotes the list, so only the weights' decimals are kept. */
enum status web_folder_forget_upload(const struct meeting *h, struct fault *fault)
{
	struct election_dir dir;

	layout_online(&dir, &h->dir.home);
	(void)dir_remove(&dir.work, API_LIST);
	(void)dir_remove(&dir.work, API_ROWS);
	return dir_put(&dir.work, fault, API_FINDINGS, "{\"decimals\": %u}", h->decimals);
}

void web_folder_fail(struct envelope *response, const struct fault *fault)
{
	(void)fprintf(stderr, "kalpis-host: %s\n", fault->what);
	(void)envelope_refuse(response, 500, "failed", talk_word("The server could not do this."),
	                      talk_word("Try again. If this lasts, tell the server's operator."), NULL);
}

static void delete_documents(const struct dir *home, bool keeps_minutes)
{
	const struct dir documents = dir_child(home, WEB_DOCUMENTS);
	struct file_names names;

	if (dir_list_all(&documents, ".", &names, ENTRIES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++)
		if (!(keeps_minutes && strncmp(names.name[i], "minutes.", strlen("minutes.")) == 0) &&
		    !dir_remove(&documents, names.name[i]))
			dir_empty(&documents, names.name[i]);
	file_names_free(&names);
}

/* WEB_VIEW is updated last, because it records that the deletion is complete. */
enum status web_folder_delete(const struct dir *home, bool keeps_minutes, struct fault *fault)
{
	json_t *view = json_read(home, WEB_VIEW), *draft = json_read(home, WEB_DRAFT);
	struct file_names names;
	enum status st = dir_list_all(home, ".", &names, ENTRIES_MAX);

	if (st != ST_OK)
		st = fault_set(fault, st, "the folder %s cannot be read", home->path);
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (!files_have(FILES_TABLE, names.name[i], KEPT_BY_MEETING) &&
		    !dir_remove(home, names.name[i]))
			dir_empty(home, names.name[i]);
	if (st == ST_OK) {
		file_names_free(&names);
		delete_documents(home, keeps_minutes);
		(void)dir_remove(home, WEB_ADDRESSES);
		(void)json_object_del(draft, "chair");
		json_put(json_object_get(view, "meeting"), "members", json_array());
		json_put(json_object_get(view, "meeting"), "messages", json_array());
		json_put(view, "is_deleted", json_true());
		(void)json_object_del(view, "deletes");
		if ((st = json_save(home, WEB_DRAFT, draft, fault)) == ST_OK)
			st = json_save(home, WEB_VIEW, view, fault);
	}
	json_decref(view);
	json_decref(draft);
	return st;
}
