/*
 * api_files.c: serves the web console's downloads: the empty election form, the printable letters
 * with voting codes, the documents about nominations, and the files of the published result.
 */
#include "tally-server/hosted/election/api/api_files.h"

#include "common/table/zip.h"
#include "tally-server/hosted/election/api/api_paper.h"
#include "tally-server/hosted/election/api/nominations/overview.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/service/api_result.h"

#include <stdlib.h>
#include <string.h>

/* Those after BUNDLE are not in `downloads`. */
enum file {
	FORM, BLANK, LETTERS, VOTED, REPORT, TABLE, ARCHIVE, BUNDLE, NOMINEES, CALL, RANKINGS, FILES
};

static const struct {
	const char *name, *type;
	const char *published;   /* its name in the result's folder */
	api_handler *make;       /* for a file that is made on request */
} FILE_OF[FILES] = {
	[FORM] = { "form.xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
	           NULL, NULL },
	[BLANK] = { "paper-ballot.pdf", "application/pdf", NULL, api_paper_print },
	[LETTERS] = { "letters.pdf", "application/pdf", NULL, NULL },
	[VOTED] = { TURNOUT_LIST, "text/csv; charset=utf-8", NULL, NULL },
	[REPORT] = { "report.pdf", "application/pdf", "result.pdf", NULL },
	[TABLE] = { "result.csv", "text/csv; charset=utf-8", "results.csv", NULL },
	[ARCHIVE] = { LAYOUT_ARCHIVE, "application/octet-stream", LAYOUT_ARCHIVE, NULL },
	[BUNDLE] = { "result.zip", "application/zip", LAYOUT_INDEX, NULL },
	[NOMINEES] = { "nominations.csv", "text/csv; charset=utf-8", NULL, overview_list_nominations },
	[CALL] = { "call.pdf", "application/pdf", NULL, overview_print_call },
	[RANKINGS] = { API_RANKINGS, "text/plain; charset=utf-8", NULL, NULL },
};

static struct dir result_folder(const struct election_dir *dir)
{
	return embargo_holds_result(dir) ? embargo_folder(dir) : dir->result;
}

/* Returns FILES for an unknown name. */
static enum file find_file(const char *name)
{
	for (size_t question = 1; question <= LIMIT_CONTESTS; question++)
		if (strcmp(FORMAT(API_RANKINGS, question), name) == 0)
			return RANKINGS;
	for (enum file file = 0; file < RANKINGS; file++)
		if (strcmp(FILE_OF[file].name, name) == 0)
			return file;
	return FILES;
}

static bool is_available(const struct api *a, enum file file, const char *name)
{
	const struct dir result = result_folder(&a->o->dir);

	return file == FORM ? a->record == NULL :
	       file == BLANK ? api_paper_has_ballot(a) :
	       file == LETTERS ? dir_has(&a->o->dir.work, API_LETTERS) :
	       file == VOTED ? dir_has(&a->o->dir.work, TURNOUT_LIST) :
	       file == NOMINEES || file == CALL ? nominations_exist(&a->o->dir) :
	       dir_has(&result, file == RANKINGS ? name : FILE_OF[file].published);
}

json_t *api_files_list(const struct api *a)
{
	json_t *names = json_array();

	for (enum file file = 0; file <= BUNDLE; file++)
		if (is_available(a, file, FILE_OF[file].name))
			json_append(names, json_string(FILE_OF[file].name));
	return names;
}

/* --- letters ---------------------------------------------------------------------------------- */

enum status api_files_keep_letters(struct api *a, const uint8_t *pdf, size_t len,
                                   struct fault *fault)
{
	const struct dir *work = &a->o->dir.work;

	if (dir_has(work, API_LETTERS) && !dir_has(work, API_LETTERS_FETCHED)) {
		(void)fault_set(fault, ST_PHASE, "earlier letters have not been downloaded yet");
		fault_next(fault, "Download them first, and then make the new ones.");
		return ST_PHASE;
	}
	(void)dir_remove(work, API_LETTERS_FETCHED);
	return dir_write(work, fault, API_LETTERS, pdf, len, FILE_PRIVATE);
}

static bool have_letters_expired(const struct dir *work)
{
	const uint64_t fetched = dir_number(work, API_LETTERS_FETCHED);

	return fetched != 0 && clock_unix_min() >= fetched + HOUR_MIN && dir_has(work, API_LETTERS);
}

/* It checks again under the lock, because an order may be writing new letters. */
void api_files_expire_letters(const struct api *a)
{
	const struct dir *work = &a->o->dir.work;
	int lock;

	if (!have_letters_expired(work) || home_lock(&a->o->dir, &lock, NULL) != ST_OK)
		return;
	if (have_letters_expired(work))
		(void)dir_remove(work, API_LETTERS);
	file_unlock(lock);
}

/* --- downloads -------------------------------------------------------------------------------- */

/* Zips the result page together with the archive and the reports, so that the page can verify the
 * archive without the server. */
static enum status bundle(struct envelope *out, const struct dir *result)
{
	enum { PARTS = BUNDLE - REPORT + 1 };
	struct zip_member members[PARTS];
	uint8_t *bytes[PARTS] = { NULL };
	size_t lens[PARTS], count = 0;
	enum status st = ST_OK;

	for (enum file file = REPORT; st == ST_OK && file <= BUNDLE; file++) {
		const char *name = FILE_OF[file].published;

		if (!dir_has(result, name))
			continue;   /* a cancelled election lacks some of these files */
		st = dir_read(result, name, &bytes[count], &lens[count], API_FILE_BYTES);
		members[count] = (struct zip_member){ name, (const char *)bytes[count] };
		count++;
	}
	if (st == ST_OK)
		st = zip_make_binary(&out->body, &out->len, members, lens, count);
	for (size_t i = 0; i < count; i++)
		free(bytes[i]);
	return st;
}

static enum status fetch(struct api *a, enum file file, const char *name)
{
	const struct election_dir *dir = &a->o->dir;
	const struct dir result = result_folder(dir);
	struct envelope *out = &a->response;

	if (file == FORM)
		return form_empty(&out->body, &out->len, a->language);
	if (file == BUNDLE)
		return bundle(out, &result);
	if (file == VOTED || file == RANKINGS)
		return dir_read(file == VOTED ? &dir->work : &result, name, &out->body, &out->len,
		                API_FILE_BYTES);
	return dir_read(file == LETTERS ? &dir->work : &result,
	                file == LETTERS ? API_LETTERS : FILE_OF[file].published, &out->body, &out->len,
	                API_FILE_BYTES);
}

enum status api_files_get(struct api *a, struct fault *fault)
{
	const char *name = envelope_text(&a->request, "path") + strlen(API_FILES_PATH);
	const enum file file = find_file(name);
	enum status st;

	if (file == FILES || !is_available(a, file, name))
		return fault_set(fault, ST_NOT_FOUND, "this election has no such file");
	st = FILE_OF[file].make != NULL ? FILE_OF[file].make(a, fault) : fetch(a, file, name);
	if (st != ST_OK && FILE_OF[file].make != NULL)
		return st;
	if (st == ST_LIMIT) {
		(void)fault_set(fault, st, "this file is too large for the console");
		fault_next(fault, "Download it from the result page.");
		return st;
	}
	if (st != ST_OK)
		return fault_set(fault, ST_IO, "%s cannot be read: %s", name, fault_reason(st));
	if (file == LETTERS && !dir_has(&a->o->dir.work, API_LETTERS_FETCHED))
		st = dir_mark(&a->o->dir.work, fault, API_LETTERS_FETCHED);
	json_put(a->response.head, "status", json_integer(API_OK));
	json_put(a->response.head, "type", json_string(FILE_OF[file].type));
	json_put(a->response.head, "filename", json_string(name));
	return st;
}
