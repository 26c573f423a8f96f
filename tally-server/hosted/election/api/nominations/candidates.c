/*
 * candidates.c: finds a nomination's place in the draft, and follows what happens to it there.
 */
#include "tally-server/hosted/election/api/nominations/candidates.h"

#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/online/nominations/nomination_mail.h"
#include "tally-server/hosted/election/pictures/picture_store.h"

#include <stdlib.h>
#include <string.h>

/* The console saves while the organiser types, so a mail about an edit waits for the rest of it. */
enum { EDITING_S = 600 };

json_t *candidates_questions(const struct api *a)
{
	return dir_has(&a->o->dir.work, API_FORM) ? NULL : json_object_get(a->draft, "questions");
}

uint32_t candidates_post(const json_t *question)
{
	return api_is(question, "kind", "people") ? api_number(question, "post") : 0;
}

json_t *candidates_question_of_post(const struct api *a, uint64_t post)
{
	json_t *questions = candidates_questions(a), *q;
	size_t i;

	json_array_foreach(questions, i, q)
		if (post != 0 && candidates_post(q) == post)
			return q;
	return NULL;
}

static json_t *option_in(const json_t *question, const json_t *entry)
{
	json_t *option;
	size_t i;

	json_array_foreach(json_object_get(question, "options"), i, option)
		if (api_number(option, "nomination") == api_number(entry, "id"))
			return option;
	return NULL;
}

json_t *candidates_question(const struct api *a, const json_t *entry)
{
	json_t *questions = candidates_questions(a), *q;
	size_t i;

	json_array_foreach(questions, i, q)
		if (!api_is(q, "kind", "motion") && option_in(q, entry) != NULL)
			return q;
	return candidates_question_of_post(a, api_number(entry, "post"));
}

json_t *candidates_option(const struct api *a, const json_t *entry)
{
	return option_in(candidates_question(a, entry), entry);
}

json_t *candidates_line(const json_t *object, const char *key)
{
	char *text = api_text_plain(json_text(object, key));
	json_t *line;

	text[text_fit(text, strlen(text), LIMIT_TEXT_BYTES)] = '\0';
	(void)clean_line(text);   /* a forbidden character in the draft blocks the start */
	line = json_string(text);
	free(text);
	return line;
}

/* --- following the draft ---------------------------------------------------------------------- */

void candidates_remember(const struct api *a, json_t *entry)
{
	const json_t *question = candidates_question(a, entry), *option = option_in(question, entry);
	char *statement = api_text_plain(json_text(option, "statement"));

	(void)json_object_del(entry, "ballot");
	if (option != NULL) {
		json_put(entry, "title", candidates_line(question, "text"));
		json_put(entry, "ballot",
		         json_pack("{so ss so ss}", "name", candidates_line(option, "name"), "statement",
		                   statement, "link", candidates_line(option, "link"), "picture",
		                   json_text(option, "picture")));
	}
	free(statement);
}

/* An option that refers to no entry, as in a copy of a draft, becomes an ordinary one. */
static void clean_options(json_t *options, const struct nominations *n)
{
	for (size_t i = json_array_size(options); i-- > 0;) {
		json_t *option = json_array_get(options, i);
		const json_t *entry = nominations_entry(n, api_number(option, "nomination"));

		if (entry == NULL)
			(void)json_object_del(option, "nomination");
		else if (!nominations_stands(entry))
			(void)json_array_remove(options, i);
	}
}

/* A member who was taken off the ballot needs a new decision, and so gets a reason. */
static bool follow(const struct api *a, const struct nominations *n, json_t *entry)
{
	json_t *before = json_copy(entry);
	bool has_changed;

	candidates_remember(a, entry);
	has_changed = !json_equal(before, entry);
	if (nominations_stands(entry) && has_changed) {
		nominations_notify(n, entry, "changed", EDITING_S);
		if (json_object_get(entry, "ballot") == NULL && api_number(entry, "post") != 0)
			json_put(entry, "state", json_string("waiting"));
	}
	json_decref(before);
	return has_changed;
}

bool candidates_compare(const struct api *a, struct nominations *n)
{
	bool has_changed = false;

	for (size_t i = 0; a->record == NULL && i < json_array_size(n->entries); i++)
		has_changed |= follow(a, n, json_array_get(n->entries, i));
	return has_changed;
}

void candidates_follow(struct api *a, struct nominations *n)
{
	json_t *item;
	size_t i;

	json_array_foreach(json_object_get(a->draft, "questions"), i, item)
		clean_options(json_object_get(item, "options"), n);
	(void)candidates_compare(a, n);   /* the caller saves them either way */
}

enum status candidates_save(struct api *a, struct nominations *n, struct fault *fault)
{
	enum status st;

	candidates_follow(a, n);
	st = nominations_save(n, fault);
	return st == ST_OK ? api_draft_save(a, fault) : st;
}

enum status candidates_save_draft(struct api *a, struct fault *fault)
{
	struct nominations n;
	enum status st;

	if (!nominations_exist(&a->o->dir))
		return api_draft_save(a, fault);
	if ((st = nominations_open(&n, &a->o->dir, fault)) == ST_OK)
		st = candidates_save(a, &n, fault);
	nominations_close(&n);
	return st;
}

enum status candidates_finish(struct api *a, struct fault *fault)
{
	struct nominations n;
	enum status st;

	if (!nominations_exist(&a->o->dir))
		return ST_OK;
	if ((st = nominations_open(&n, &a->o->dir, fault)) == ST_OK &&
	    (st = nominations_read_members(&n, fault)) == ST_OK)
		st = nomination_mail_finish(a->o, &n, fault);
	nominations_close(&n);
	return st;
}

/* --- photographs ------------------------------------------------------------------------------ */

const char *candidates_photograph_file(char out[static FORMAT_BYTES], const json_t *entry)
{
	const char *hash = json_text(entry, "picture");

	return format_into(out, STATE_NOMINATION_PHOTOGRAPH, api_number(entry, "id"),
	                   FORMAT("%.*s", (int)strspn(hash, "0123456789abcdef"), hash));
}

/* A candidate who was typed in begins with the organiser's photograph, which is in the store. */
bool candidates_photograph(struct picture *out, const struct api *a, const json_t *entry)
{
	const struct dir *work = &a->o->dir.work;
	uint8_t *bytes;

	if (dir_read(work, candidates_photograph_file(FORMAT_BUFFER, entry), &bytes, &out->len,
	             sizeof(out->bytes)) != ST_OK)
		return picture_store_get(out, work, json_text(entry, "picture"));
	memcpy(out->bytes, bytes, out->len);
	free(bytes);
	picture_hash(out->hash, out->bytes, out->len);
	return api_is(entry, "picture", out->hash);
}
