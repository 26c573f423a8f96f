/*
 * api_copy.c: copies an election in the web console, by exporting it as JSON and importing that
 * into a draft.
 *
 * An export is {draft, pictures, form, list, link}. The form and the member list are files, each
 * given as {name, hex}. The list also has `decisions`: the organiser's choices on how to read it.
 * Only a run-off has a link (run_off/link.h).
 */
#include "tally-server/hosted/election/api/api_copy.h"

#include "common/base/alloc.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/api/api_pictures.h"
#include "tally-server/hosted/election/api/api_schema.h"
#include "tally-server/hosted/election/api/api_sign_in.h"
#include "tally-server/hosted/election/api/api_slate.h"
#include "tally-server/hosted/election/api/api_state.h"
#include "tally-server/hosted/election/api/run_off/hold.h"
#include "tally-server/hosted/election/api/run_off/link.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/members/letters.h"
#include "tally-server/hosted/election/online/members/sign_in.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* --- exporting -------------------------------------------------------------------------------- */

static json_t *file_of(const char *name, const void *bytes, size_t len)
{
	char *hex = malloc(2 * len + 1);
	json_t *file = NULL;

	if (hex != NULL) {
		hex_encode(hex, bytes, len);
		file = json_pack("{so ss}", "name", api_string(name), "hex", hex);
	}
	free(hex);
	return file;
}

/* Returns a file of the work folder as {name, hex}, or NULL if it cannot be read. */
static json_t *stored_file(const struct api *a, const char *path, const char *name)
{
	uint8_t *bytes;
	size_t len;
	json_t *file = dir_read(&a->o->dir.work, path, &bytes, &len, API_FILE_BYTES) == ST_OK ?
	               file_of(name, bytes, len) : NULL;

	free(bytes);
	return file;
}

static void put_cell(FILE *f, const char *text)
{
	(void)fputs(",\"", f);
	for (; *text != '\0'; text++)
		(void)fprintf(f, *text == '"' ? "%c\"" : "%c", *text);
	(void)fputc('"', f);
}

/* Writes a stored weight, which is scaled by 10^decimals. */
static void put_weight(FILE *f, const char *stored, unsigned int decimals)
{
	const unsigned long weight = strtoul(stored, NULL, 10);
	unsigned long unit = 1;

	for (unsigned int i = 0; i < decimals; i++)
		unit *= 10;
	(void)fprintf(f, ",%lu", weight / unit);
	if (decimals > 0)   /* "1.125" could be read as 1125 */
		(void)fprintf(f, ".%0*lu%s", (int)decimals, weight % unit, decimals == 3 ? "0" : "");
}

/* Returns the decision that keeps members on paper only, or NULL if there are none. */
static json_t *keep_paper_only(const struct reissue *r)
{
	json_t *members = json_read(&r->o->dir.work, LETTERS_PAPER_ONLY), *rows;

	if (members == NULL)
		return NULL;
	rows = json_array();
	for (size_t i = 0, next = 0, row = 1; i < r->delivery.members.count; i++) {
		row += !reissue_is_removed(r, i);
		if (json_integer_value(json_array_get(members, next)) != (json_int_t)i + 1)
			continue;
		next++;
		if (!reissue_is_removed(r, i))
			json_append(rows, api_integer(row));
	}
	json_decref(members);
	return json_pack("{so ss}", "rows", rows, "choice", "paper");
}

/* Writes the current members as CSV, and returns the import decisions for that file. The first
 * column, a line number, distinguishes members with the same name. The decisions keep every row,
 * because the organiser has already approved them. */
static json_t *put_members(FILE *f, const struct api *a, const struct reissue *r)
{
	const json_t *weights = json_object_get(a->record, "form") != NULL ? NULL :
	                        json_object_get(json_object_get(a->record, "plan"), "weights");
	const bool has_styles = weights == NULL &&
	                        !json_is_true(json_object_get(a->record, "is_uniform"));
	const bool signs_in = sign_in_is_used(&a->o->dir);
	json_t *rows = json_array();
	bool has_postal = false;

	for (size_t i = 0; i < r->delivery.members.count; i++)
		has_postal = has_postal || r->delivery.members.at[i].postal[0] != '\0';
	(void)fprintf(f, "Line,Name,Email,Member number%s%s%s\n", signs_in ? ",Sign-in" : "",
	              has_postal ? ",Postal address" : "",
	              has_styles ? ",Style,Weight" : weights != NULL ? ",Weight" : "");
	for (size_t i = 0; i < r->delivery.members.count; i++) {
		const struct member *who = &r->delivery.members.at[i];
		const char *const cells[] = { who->name, who->address, who->label,
		                              signs_in ? who->identifier : NULL,
		                              has_postal ? who->postal : NULL,
		                              has_styles ? who->style : NULL,
		                              has_styles ? who->weight : NULL };

		if (reissue_is_removed(r, i))
			continue;
		(void)fprintf(f, "%zu", i + 1);
		for (size_t k = 0; k < sizeof(cells) / sizeof(cells[0]); k++)
			if (cells[k] != NULL)
				put_cell(f, cells[k]);
		if (weights != NULL)
			put_weight(f, who->weight, api_number(weights, "decimals"));
		(void)fputc('\n', f);
		json_append(rows, api_integer(json_array_size(rows) + 2));
	}
	return json_pack("{si s{si si si so* so*} s[{so ss} o*]}", "heading_row", 1, "columns",
	                 "name", 1, "email", 2, "number", 3,
	                 "identifier", signs_in ? json_integer(4) : NULL,
	                 "weight", weights != NULL ? json_integer(4 + signs_in + has_postal) : NULL,
	                 "rows", "rows", rows, "choice", "keep", keep_paper_only(r));
}

/* Closes the CSV text, and exports it as the member list. Takes over the reference to decisions. */
static void export_csv(json_t *out, const char *name, struct draft *csv, json_t *decisions)
{
	json_t *list = fclose(csv->f) == 0 ? file_of(name, csv->text, csv->len) : NULL;

	json_put(list, "decisions", decisions);
	json_put(out, "list", list);
	free(csv->text);
}

/* Exports the current members of an election that has started, including any corrected
 * addresses. */
static enum status export_members(json_t *out, const struct api *a, struct fault *fault)
{
	struct reissue r = { .o = a->o };
	struct draft text;
	enum status st = delivery_read(&r.delivery, &a->o->dir, fault);

	if (st == ST_OK && (st = draft_open(&text, fault)) == ST_OK)
		export_csv(out, json_text(a->record, "title"), &text, put_members(text.f, a, &r));
	delivery_free(&r.delivery);
	return st;
}

static void export_upload(json_t *out, const struct api *a)
{
	json_t *findings = json_read(&a->o->dir.work, API_FINDINGS);
	json_t *list = stored_file(a, API_LIST, json_text(findings, "file"));

	json_put(list, "decisions", json_incref(json_object_get(findings, "decisions")));
	json_put(out, "list", list);
	json_decref(findings);
}

static bool has_option(const json_t *set, size_t option)
{
	const json_t *item;
	size_t i;

	json_array_foreach(json_object_get(set, "options"), i, item)
		if (json_integer_value(item) == (json_int_t)option)
			return true;
	return false;
}

static json_t *run_off_option(const json_t *counted, const json_t *typed, const json_t *groups,
                              size_t index)
{
	json_t *option = json_pack("{ss}", "statement", "");
	const json_t *group;
	size_t i;

	(void)json_object_update(option, json_array_get(json_object_get(typed, "options"), index));
	(void)json_object_del(option, "group");
	json_put(option, "name", json_string(json_text(counted, "name")));
	json_array_foreach(groups, i, group)
		if (has_option(group, index))
			json_put(option, "group", json_string(json_text(group, "name")));
	return option;
}

static bool keeps_majority(const json_t *counted)
{
	return json_is_true(json_object_get(json_object_get(counted, "run_off"), "keeps_majority"));
}

/* Returns the question of a run-off for the tie or the missed majority in the result `counted`.
 * typed is the same question in the draft, or NULL if it came from a form. A result that release
 * 0.4.0 saved has no key `tie`. */
static json_t *run_off_of(const json_t *counted, const json_t *typed)
{
	static const char *const MAJORITY[] = { "majority", "majority_text", "majority_of",
		                                    "allows_blank" };
	const json_t *missed = json_object_get(counted, "run_off");
	const json_t *open = missed != NULL ? missed : json_object_get(counted, "tie");
	json_t *options = json_array(), *groups = NULL, *item, *out;
	size_t i;

	if (json_array_size(json_object_get(open, "groups")) > 0)
		groups = json_deep_copy(json_object_get(open, "groups"));
	json_array_foreach(json_object_get(counted, "options"), i, item) {
		const json_t *own = json_array_get(json_object_get(typed, "options"), i);

		if ((open != NULL ? has_option(open, i) : api_is(item, "outcome", "tied")) ||
		    (missed != NULL && json_is_true(json_object_get(own, "is_reopen"))))
			json_append(options, run_off_option(item, typed, groups, i));
	}
	json_array_foreach(groups, i, item)
		(void)json_object_del(item, "options");
	out = json_pack("{ss ss sO* sO* sO* so so so*}", "kind",
	                api_is(typed, "kind", "options") ? "options" : "people", "text",
	                json_text(counted, "text"), "description",
	                json_object_get(typed, "description"), "link", json_object_get(typed, "link"),
	                "order", json_object_get(typed, "order"), "seats",
	                api_integer(open != NULL ? api_number(open, "seats") :
	                                           api_number(counted, "tied_seats")),
	                "options", options, "groups", groups);
	/* It repeats the title with other rules. */
	json_put(out, "as_written", json_pack("[s]", json_text(counted, "text")));
	json_put(out, "min_votes", json_incref(json_object_get(missed, "min_votes")));
	for (i = 0; keeps_majority(counted) && i < sizeof(MAJORITY) / sizeof(MAJORITY[0]); i++)
		json_put(out, MAJORITY[i], json_incref(json_object_get(typed, MAJORITY[i])));
	return out;
}

/* Returns a copy of the draft's question with only the options that were on the ballot, or NULL if
 * the ballot came from a form. */
static json_t *typed_question(const struct api *a, size_t index)
{
	const json_t *slate = json_object_get(json_object_get(a->record, "plan"), "slate");
	const json_t *q = json_array_get(json_object_get(a->draft, "questions"), index);
	json_t *copy = json_object_get(a->record, "form") != NULL ? NULL : json_deep_copy(q);
	json_t *options = json_object_get(copy, "options");

	(void)json_array_clear(options);
	for (size_t i = 0; i < json_array_size(json_object_get(q, "options")); i++)
		(void)json_array_append(options, json_array_get(json_object_get(q, "options"),
		                                                api_slate_typed_option(slate, index, i)));
	return copy;
}

/* Adds the run-off for this question of the result, if it needs one. */
static enum status add_run_off(json_t *out, const struct api *a, const json_t *counted,
                               size_t index, struct fault *fault)
{
	const json_t *asked = json_array_get(json_object_get(a->record, "ballot"), index);
	json_t *questions = json_object_get(json_object_get(out, "draft"), "questions"), *typed;

	if ((api_number(counted, "tied_seats") == 0 && json_object_get(counted, "run_off") == NULL) ||
	    !api_is(counted, "waits_for", ""))
		return ST_OK;
	typed = typed_question(a, MAX(index, api_number(asked, "draft_question")));
	if (typed == NULL &&
	    (keeps_majority(counted) || !json_is_true(json_object_get(a->record, "is_uniform")))) {
		(void)fault_set(fault, ST_PHASE, "this run-off needs a form, as its election did");
		fault_next(fault, "Copy the whole election, and upload a form with the run-off's names.");
		return ST_PHASE;
	}
	run_off_link_add(json_object_get(out, "link"), index, counted,
	                 json_append(questions, api_is(typed, "kind", "motion") ?
	                                        json_deep_copy(typed) : run_off_of(counted, typed)));
	json_decref(typed);
	return ST_OK;
}

/* Reduces the draft to the run-off of one question or, with SIZE_MAX, to all run-offs. */
static enum status export_run_off(json_t *out, struct api *a, size_t index, struct fault *fault)
{
	json_t *result = api_state_result(a), *draft = json_object_get(out, "draft"), *counted;
	const json_t *link = json_put(out, "link", run_off_link_new(a));
	json_t *questions = json_put(draft, "questions", json_array());
	enum status st = embargo_check_announced(&a->o->dir, fault);
	size_t i;

	json_array_foreach(json_object_get(result, "questions"), i, counted)
		if (st == ST_OK && (index == SIZE_MAX || index == i))
			st = add_run_off(out, a, counted, i, fault);
	json_decref(result);
	if (st == ST_OK && json_array_size(questions) == 0)
		return fault_set(fault, ST_PHASE, "there is no tie to settle");
	(void)json_object_del(draft, "message");
	json_put(draft, "description",
	         json_sprintf(words_in(json_text(draft, "language"),
	                               "The result of the first vote: %s"),
	                      json_text(link, "url")));
	json_put(draft, "title",
	         json_sprintf(words_in(json_text(draft, "language"), "Run-off: %s"),
	                      json_text(a->record, "title")));
	return st == ST_OK ? run_off_hold_begin(a, fault) : st;
}

/* The trustees' addresses are deleted with the member list, but their names are public. */
static void export_key(json_t *draft, const struct api *a)
{
	json_t *key = json_deep_copy(json_object_get(a->draft, "key"));

	if (api_is(key, "holder", "people") && json_object_get(key, "people") == NULL) {
		json_t *state = json_read(&a->o->dir.home, STATE_FINAL), *people = json_array();
		const json_t *trustee;
		size_t i;

		json_array_foreach(json_object_get(state, "trustees"), i, trustee)
			json_append(people, json_pack("{ss}", "name", json_text(trustee, "name")));
		json_put(key, "people", people);
		json_decref(state);
	}
	json_put(draft, "key", key);
}

/* The option that re-opens nominations is a rule, so it stays. */
static void drop_candidates(json_t *draft)
{
	json_t *q;
	size_t i;

	(void)json_object_del(json_object_get(draft, "slate"), "same_person");
	json_array_foreach(json_object_get(draft, "questions"), i, q) {
		json_t *options = api_is(q, "kind", "people") ? json_object_get(q, "options") : NULL;

		(void)json_object_del(q, "is_vacant");
		for (size_t k = json_array_size(options); k-- > 0;)
			if (!json_is_true(json_object_get(json_array_get(options, k), "is_reopen")))
				(void)json_array_remove(options, k);
	}
}

enum status api_copy_export(struct api *a, struct fault *fault)
{
	static const char *const NOT_COPIED[] = { "key", "opens", "closes", NULL };
	json_t *draft = json_deep_copy(a->draft), *out = json_pack("{so}", "draft", draft);
	size_t run_off = SIZE_MAX;
	char name[TALK_LINE];
	enum status st = out == NULL ? api_no_memory(fault) :
	                 api_query_number(&run_off, a, "run_off", fault);

	for (const char *const *key = NOT_COPIED; st == ST_OK && *key != NULL; key++)
		(void)json_object_del(draft, *key);
	(void)json_object_del(json_object_get(draft, "paper"), "until");
	if (json_is_string(json_object_get(draft, "announce_by")))
		json_put(draft, "announce_by", json_string(""));   /* the copy asks for a new date */
	if (api_query(a, "with_trustees")[0] != '\0')
		export_key(draft, a);
	if (api_query(a, "without_candidates")[0] != '\0')
		drop_candidates(draft);
	if (st == ST_OK && (run_off != SIZE_MAX || api_query(a, "all_run_offs")[0] != '\0'))
		st = export_run_off(out, a, run_off, fault);
	else if (dir_get(&a->o->dir.work, name, sizeof(name), API_FORM_NAME))
		json_put(out, "form", stored_file(a, API_FORM, name));
	json_put(out, "pictures", api_pictures_export(draft, a));
	if (a->record == NULL)
		export_upload(out, a);
	else if (st == ST_OK && !api_state_is_deleted(a))
		st = export_members(out, a, fault);
	if (st == ST_OK)
		return api_reply(a, API_OK, out, fault);
	json_decref(out);
	return st;
}

/* --- importing -------------------------------------------------------------------------------- */

/* Decodes the contents of an exported file, {name, hex}. The caller frees *bytes. */
static enum status decode(uint8_t **bytes, size_t *len, const json_t *file, struct fault *fault)
{
	const char *hex = json_text(file, "hex");

	*len = strlen(hex) / 2;
	if ((*bytes = alloc_zero(*len + 1, 1)) == NULL ||
	    hex_decode(*bytes, *len, hex, 2 * *len) != ST_OK)
		return api_no_memory(fault);
	return ST_OK;
}

static enum status import_list(struct api *a, const json_t *list, struct fault *fault)
{
	struct api_rows_input in = { .name = json_text(list, "name"),
	                             .decisions = json_object_get(list, "decisions") };
	uint8_t *bytes;
	enum status st = decode(&bytes, &in.len, list, fault);

	in.bytes = bytes;
	if (st == ST_OK && (st = api_schema_check(a, in.decisions, API_DECISION_KEYS, fault)) == ST_OK)
		st = api_list_take(a, &in, fault);
	free(bytes);
	return st;
}

static enum status import_form(struct api *a, const json_t *form, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = decode(&bytes, &len, form, fault);

	if (st == ST_OK)
		st = api_draft_keep_form(a, json_text(form, "name"), bytes, len, fault);
	free(bytes);
	return st;
}

static json_t *load_export(const struct api *a)
{
	return json_loadb((const char *)a->request.body, a->request.len, 0, NULL);
}

enum status api_copy_import(struct api *a, struct fault *fault)
{
	json_t *all = load_export(a);
	const json_t *list = json_object_get(all, "list");
	const enum status st = list != NULL ? import_list(a, list, fault) :
	                       fault_set(fault, ST_PHASE, "that election has no list of members");

	json_decref(all);
	return st;
}

enum status api_copy_create(struct api *a, struct fault *fault)
{
	json_t *all = load_export(a);
	const json_t *form = json_object_get(all, "form"), *list = json_object_get(all, "list");
	enum status st;

	json_put(a->draft, "language", json_string(a->language));
	(void)json_object_update(a->draft, json_object_get(all, "draft"));   /* if copying */
	json_put(a->draft, "contact", json_string(envelope_text(&a->request, "organiser")));
	if ((st = api_schema_check(a, a->draft, API_DRAFT_KEYS, fault)) == ST_OK &&
	    (st = api_pictures_import(a, json_object_get(all, "pictures"), fault)) == ST_OK)
		st = api_draft_save(a, fault);
	if (st == ST_OK)
		st = api_sign_in_follow(a, fault);
	if (st == ST_OK && form != NULL)
		st = import_form(a, form, fault);
	if (st == ST_OK && list != NULL)
		st = import_list(a, list, fault);
	if (st == ST_OK && json_object_get(all, "link") != NULL)
		st = run_off_link_save(a, json_object_get(all, "link"), fault);
	json_decref(all);
	return st == ST_OK ? api_state_get(a, fault) : st;
}

/* --- meetings --------------------------------------------------------------------------------- */

/* Writes a meeting's members in the form of put_members. Weights are scaled by 10^decimals. */
static json_t *put_meeting(FILE *f, const struct members *m, unsigned int decimals)
{
	json_t *rows = json_array();
	bool has_shares = decimals > 0;

	for (size_t i = 0; i < m->count; i++)
		has_shares = has_shares || strcmp(m->at[i].weight, "1") != 0;
	(void)fprintf(f, "Line,Name,Email,Member number%s\n", has_shares ? ",Shares" : "");
	for (size_t i = 0; i < m->count; i++) {
		(void)fprintf(f, "%zu", i + 1);
		put_cell(f, m->at[i].name);
		put_cell(f, m->at[i].address);
		put_cell(f, m->at[i].label);
		if (has_shares)
			put_weight(f, m->at[i].weight, decimals);
		(void)fputc('\n', f);
		json_append(rows, api_integer(i + 2));
	}
	return json_pack("{si s{si si so so*} s[{so ss}]}", "heading_row", 1, "columns", "name", 1,
	                 "email", 2, "number",
	                 m->count > 0 && m->at[0].label[0] != '\0' ? json_integer(3) : json_null(),
	                 "weight", has_shares ? json_integer(4) : NULL, "rows", "rows", rows, "choice",
	                 "keep");
}

/* Exports the members of a meeting whose upload was deleted at its start, unless they are deleted
 * too. */
static void export_meeting(json_t *out, const struct api *a)
{
	struct members m;
	struct fault ignored;
	struct draft text;
	unsigned int decimals;

	if (api_list_members(&m, &decimals, &a->o->dir.home, &ignored) == ST_OK &&
	    draft_open(&text, &ignored) == ST_OK)
		export_csv(out, json_text(json_object_get(out, "settings"), "title"), &text,
		           put_meeting(text.f, &m, decimals));
	members_free(&m);
}

enum status api_copy_export_list(struct api *a, struct fault *fault)
{
	json_t *out;

	if (envelope_number(&a->response, "status") != API_OK)
		return ST_OK;
	out = json_loadb((const char *)a->response.body, a->response.len, 0, NULL);
	if (dir_has(&a->o->dir.work, API_LIST))
		export_upload(out, a);
	else
		export_meeting(out, a);
	return api_reply(a, API_OK, out, fault);
}

enum status api_copy_create_list(struct api *a, struct fault *fault)
{
	json_t *all = load_export(a);
	const json_t *list = json_object_get(all, "list");
	const enum status st = list == NULL ? ST_OK : import_list(a, list, fault);

	json_decref(all);
	return st;
}
