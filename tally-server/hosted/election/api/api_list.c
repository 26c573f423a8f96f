/*
 * api_list.c: handles a member list that was uploaded to the web console. A sandboxed child process
 * (api_reader.h) parses it, and this file checks and stores the child's output.
 */
#include "tally-server/hosted/election/api/api_list.h"

#include "common/table/encoding.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/accounts/elekto.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_github.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/online/members/sign_in.h"

#include <stdlib.h>
#include <string.h>

enum { ROWS_SHOWN = 200, MEMBER_FIELDS = 5 };   /* then identifier and postal address, if any */

/* --- reading ---------------------------------------------------------------------------------- */

static void add_encodings(json_t *findings, const struct encoding_choices *choices, bool is_open)
{
	const char *what = fault_word("some letters in this file can be read in different ways, "
	                              "because its encoding is unknown");
	json_t *encodings = json_array();

	for (unsigned int i = 0; i < choices->count; i++)
		json_append(encodings, json_pack("{ss so}", "name", choices->of[i].name, "sample",
		                                 api_string(choices->of[i].sample)));
	json_put(findings, "encodings", encodings);
	if (choices->count > 0)
		(void)json_array_insert_new(json_object_get(findings, "doubts"), 0,
		                            json_pack("{ss so sb s[] s[]}", "topic", "encoding", "what",
		                                      api_sentence(what), "is_open", is_open, "rows",
		                                      "sample"));
}

json_t *api_list_parse(struct api *a, const struct api_rows_input *list, api_reader_job *job)
{
	struct api_rows_input in = *list;
	struct encoding_choices choices;
	json_t *answer, *findings;
	bool is_open;

	encoding_list_choices(&choices, in.bytes, in.len);
	if (!api_is(in.decisions, "encoding", ""))
		in.encoding = json_text(in.decisions, "encoding");
	else if (in.is_western && choices.count > 0)
		in.encoding = choices.of[0].name;
	is_open = in.encoding == NULL && choices.count > 0;
	answer = !is_open ? job(a, &in) :
	                    json_pack("{s{s[] s[] s{} si si si} ss}", "findings", "doubts", "notes",
	                              "totals", "rows", 0, "voters", 0, "letters", 0, "rows", "");
	if (!in.is_western && (findings = json_object_get(answer, "findings")) != NULL)
		add_encodings(findings, &choices, is_open);
	return answer;
}

static json_t *read_upload(struct api *a, const void *argument)
{
	return api_list_parse(a, argument, api_rows_read);
}

/* Has the child process parse the list. Without an uploaded form, all members get the same ballot,
 * so a manifest with a single ballot style is used, even if the questions are incomplete. */
static enum status read_list(json_t **answer, struct api *a, struct api_rows_input *in,
                             struct fault *fault)
{
	static const struct manifest_unit UNIT = { .id = "all", .name = { { "all" } },
	                                           .parent = MANIFEST_NONE };
	static const struct manifest_style STYLE = { .id = "all" };
	const json_t *weight = json_object_get(json_object_get(in->decisions, "columns"), "weight");
	const struct manifest uniform = { .format = MANIFEST_FORMAT_4, .languages = { "en" },
	                                  .languages_len = 1, .units = &UNIT, .units_len = 1,
	                                  .styles = &STYLE, .styles_len = 1,
	                                  .weights_reveal = a->is_meeting || json_is_integer(weight) };
	struct api_ballot b = { .manifest = NULL };
	enum status st = ST_OK;

	*answer = NULL;
	if (dir_has(&a->o->dir.work, API_FORM)) {
		api_draft_answer(a);
		st = api_ballot_make(&b, a, true, fault);
		(void)json_array_clear(a->problems);
	}
	in->manifest = b.manifest != NULL ? b.manifest : &uniform;
	if (st == ST_OK && (st = sign_in_load_rule(&in->rule, &a->o->dir, fault)) == ST_OK)
		st = in->rule.is_github ? api_github_read_list(answer, a, in, fault) :
		                          api_reader_run(answer, a, read_upload, in,
		                                         json_text(in->decisions, "encoding"), fault);
	identifier_rule_free(&in->rule);
	in->manifest = NULL;
	api_ballot_free(&b);
	return st;
}

static enum status check_findings(struct api *a, const json_t *answer,
                                  const struct api_rows_input *in, struct fault *fault)
{
	const json_t *refusal = json_object_get(answer, "refusal");
	json_t *findings = json_object_get(answer, "findings");

	if (!json_is_object(findings)) {
		(void)fault_set(fault, ST_FORMAT, "%s", json_text(refusal, "what"));
		fault_next(fault, "%s", json_text(refusal, "next"));
		return ST_FORMAT;
	}
	if (api_number(findings, "voters") > api_number(a->request.head, "members_max"))
		return api_refuse_members(a, fault);
	json_put(findings, "file", api_string(in->name));
	json_put(findings, "language", json_string(a->language));
	json_put(findings, "decisions", json_incref(in->decisions));
	return ST_OK;
}

/* Validates the member lines that the child process returned, because the service puts their texts
 * into mail. Returns the number of lines, or 0 if any is invalid. */
static size_t count_members(const char *text)
{
	char cell[MAIL_ADDRESS_BYTES], address[MAIL_ADDRESS_BYTES];
	size_t lines = 0, next = 0, len;

	for (; *text != '\0'; text += len + 1) {
		const enum text_flaw flaw = text_flaw(text, len = strcspn(text, "\t\n"), NULL);
		const size_t field = next++;

		if ((text[len] == '\n' ? next < MEMBER_FIELDS :
		     text[len] != '\t' || next > MEMBER_FIELDS + 1) ||
		    (flaw != TEXT_FINE && flaw != TEXT_NOT_NFC) ||
		    len > (field == MEMBER_FIELDS ? IDENTIFIER_BYTES - 1 : LIMIT_TEXT_BYTES))
			return 0;
		if (text[len] == '\n') {
			lines++;
			next = 0;
		}
		if (field != 0 || len == 0)
			continue;
		(void)snprintf(cell, sizeof(cell), "%.*s", (int)len, text);
		if (!mail_address(address, cell) || strlen(address) != len)
			return 0;
	}
	return next == 0 ? lines : 0;
}

/* Stores the list. The file `listed`, without which the election cannot start, is removed first and
 * written last, so an interruption cannot leave a usable partial list. */
static enum status store(struct api *a, const json_t *answer, const struct api_rows_input *in,
                         struct fault *fault)
{
	const struct dir *work = &a->o->dir.work;
	const json_t *findings = json_object_get(answer, "findings");
	const char *rows = json_text(answer, "rows"), *members = json_text(answer, "members");
	const json_t *paper_only = json_object_get(findings, "paper_only");
	const size_t count = count_members(members);
	enum status st;

	if (members[0] != '\0' && count != api_number(findings, "voters"))
		return fault_set(fault, ST_INTERNAL, "the list of members cannot be read");
	(void)dir_remove(work, STATE_LISTED);
	(void)dir_remove(work, STATE_MEMBERS);
	(void)dir_remove(work, LETTERS_PAPER_ONLY);
	if ((st = dir_make(work, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = dir_make(work, fault, API_FOLDER, FILE_PRIVATE)) != ST_OK ||
	    (st = dir_write(work, fault, API_LIST, in->bytes, in->len, FILE_PRIVATE)) != ST_OK ||
	    (st = dir_write(work, fault, API_ROWS, rows, strlen(rows), FILE_PRIVATE)) != ST_OK ||
	    (st = json_save(work, API_FINDINGS, findings, fault)) != ST_OK || count == 0 ||
	    (st = dir_write(work, fault, STATE_MEMBERS, members, strlen(members), FILE_PRIVATE)) !=
	        ST_OK)
		return st;
	if (paper_only != NULL &&
	    (st = json_save(work, LETTERS_PAPER_ONLY, paper_only, fault)) != ST_OK)
		return st;
	return dir_put(work, fault, STATE_LISTED, "%zu", count);
}

static enum status take(struct api *a, struct api_rows_input *in, bool is_change,
                        struct fault *fault)
{
	json_t *answer;
	enum status st = read_list(&answer, a, in, fault);

	if (st == ST_OK && (st = check_findings(a, answer, in, fault)) == ST_OK && is_change)
		st = store(a, answer, in, fault);
	if (st == ST_OK)
		st = api_reply(a, API_OK, json_incref(json_object_get(answer, "findings")), fault);
	json_decref(answer);
	return st;
}

enum status api_list_take(struct api *a, struct api_rows_input *in, struct fault *fault)
{
	return take(a, in, true, fault);
}

static enum status load_findings(json_t **out, const struct api *a, struct fault *fault)
{
	return (*out = json_read(&a->o->dir.work, API_FINDINGS)) != NULL ? ST_OK :
	       fault_set(fault, ST_NOT_FOUND, "there is no list of members yet");
}

/* For a stored list that no longer parses: responds with no members, and the error as a doubt. */
static enum status keep_refusal(struct api *a, json_t *findings, bool is_change,
                                struct fault *fault)
{
	json_t *doubt = api_explain(fault);
	enum status st = ST_OK;

	(void)json_object_update_new(doubt, json_pack("{ss sb}", "topic", "error", "is_open", true));
	(void)json_object_del(findings, "sign_in");
	(void)json_object_update_new(findings, json_pack(
		"{s[o] s[] s{so} si si ss}", "doubts", doubt, "notes", "totals", "undecided",
		api_integer(api_number(findings, "rows")), "voters", 0, "letters", 0, "language",
		a->language));
	if (is_change)
		st = json_save(&a->o->dir.work, API_FINDINGS, findings, fault);
	return st == ST_OK ? api_reply(a, API_OK, json_incref(findings), fault) : st;
}

/* Parses the stored upload again with the organiser's decisions on how to read it. If decisions is
 * NULL, the stored ones are used. */
static enum status take_stored(struct api *a, json_t *decisions, bool is_change,
                               struct fault *fault)
{
	struct api_rows_input in = { .decisions = decisions };
	uint8_t *bytes = NULL;
	json_t *findings;
	enum status st = load_findings(&findings, a, fault);

	if (st == ST_OK &&
	    dir_read(&a->o->dir.work, API_LIST, &bytes, &in.len, API_FILE_BYTES) != ST_OK)
		st = fault_set(fault, ST_IO, "the list of members cannot be read");
	in.bytes = bytes;
	in.name = json_text(findings, "file");
	in.is_western = json_object_get(findings, "encodings") == NULL;
	if (decisions == NULL)
		in.decisions = json_object_get(findings, "decisions");
	if (st == ST_OK)
		st = take(a, &in, is_change, fault);
	if (st == ST_FORMAT && decisions == NULL)
		st = keep_refusal(a, findings, is_change, fault);
	free(bytes);
	json_decref(findings);
	return st;
}

enum status api_list_refresh(struct api *a, struct fault *fault)
{
	enum status st;

	(void)dir_remove(&a->o->dir.work, STATE_LISTED);
	(void)dir_remove(&a->o->dir.work, STATE_MEMBERS);
	st = take_stored(a, NULL, true, fault);
	return st == ST_IO || st == ST_NO_MEMORY ? st : ST_OK;
}

enum status api_list_renew(struct api *a, struct fault *fault)
{
	json_t *findings = json_read(&a->o->dir.work, API_FINDINGS);
	/* Only a list that was screened has this key. */
	const bool is_old = api_number(findings, "voters") > 0 &&
	                    json_object_get(findings, "unused") == NULL;
	const enum status st = is_old ? api_list_refresh(a, fault) : ST_OK;

	json_decref(findings);
	envelope_free(&a->response);
	a->response = (struct envelope){ .head = json_object() };
	return st;
}

enum status api_list_members(struct members *out, unsigned int *decimals, const struct dir *home,
                             struct fault *fault)
{
	struct election_dir dir;
	json_t *findings;

	*out = (struct members){ .text = NULL };
	layout_online(&dir, home);
	if ((findings = json_read(&dir.work, API_FINDINGS)) == NULL)
		return fault_set(fault, ST_NOT_FOUND, "add the list of members");
	*decimals = api_number(findings, "decimals");
	json_decref(findings);
	return facts_is(&dir.work, FACT_LISTED) ? members_read(out, &dir, fault) :
	       fault_set(fault, ST_INCOMPLETE, "answer the open questions about the list of members");
}

/* --- requests --------------------------------------------------------------------------------- */

enum status api_list_upload(struct api *a, struct fault *fault)
{
	struct api_rows_input in = { .name = api_draft_file_name(a), .bytes = a->request.body,
	                             .len = a->request.len, .decisions = json_object() };
	enum status st = api_github_forget(a, fault);

	if (st == ST_OK)
		st = api_list_take(a, &in, fault);
	if (st == ST_FORMAT && !a->is_meeting && !sign_in_is_used(&a->o->dir) && in.len > 0 &&
	    elekto_is_list((const char *)in.bytes)) {
		(void)fault_set(fault, st, "this is a list of GitHub usernames");
		fault_next(fault, "First choose that members sign in with GitHub. If that is not offered, "
		           "ask the server's operator.");
	}
	json_decref(in.decisions);
	return st;
}

enum status api_list_decide(struct api *a, struct fault *fault)
{
	return take_stored(a, a->body, true, fault);
}

/* Another language needs the list to be parsed again. Reads may run in parallel, so only one does
 * that at a time, and the others get the stored language. */
enum status api_list_findings(struct api *a, struct fault *fault)
{
	json_t *findings;
	enum status st = load_findings(&findings, a, fault);
	int lock;

	if (st != ST_OK)
		return st;
	if (api_is(findings, "language", a->language) ||
	    file_lock(&lock, dir_path(&a->o->dir.work, API_READER_LOCK).text) != ST_OK)
		return api_reply(a, API_OK, findings, fault);
	json_decref(findings);
	st = take_stored(a, NULL, false, fault);
	file_unlock(lock);
	return st;
}

/* Returns the ids of the rows that a doubt (a question to the organiser) concerns, as the keys of a
 * JSON object. */
static json_t *rows_of(const json_t *doubt)
{
	json_t *set = json_object();
	const json_t *id;
	size_t i;

	json_array_foreach(json_object_get(doubt, "rows"), i, id)
		json_put(set, FORMAT("%lld", json_integer_value(id)), json_true());
	return set;
}

static json_t *select_rows(char *text, const struct api *a, const json_t *only, size_t offset)
{
	const char *fate = api_query(a, "fate"), *access = api_query(a, "access");
	json_t *rows = json_array();
	size_t total = 0;

	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *id = strsep(&line, " "), *own = strsep(&line, " "), *way = strsep(&line, " ");

		if (line == NULL || (fate[0] != '\0' && strcmp(fate, own) != 0) ||
		    (access[0] != '\0' && strcmp(access, way) != 0) ||
		    (only != NULL && json_object_get(only, id) == NULL))
			continue;
		if (total++ >= offset && json_array_size(rows) < ROWS_SHOWN)
			json_append(rows, json_loads(line, 0, NULL));
	}
	return json_pack("{so so}", "total", api_integer(total), "rows", rows);
}

enum status api_list_rows(struct api *a, struct fault *fault)
{
	json_t *findings = NULL, *only = NULL;
	size_t offset = 0, doubt = SIZE_MAX, len;
	uint8_t *text = NULL;
	enum status st;

	if ((st = api_query_number(&offset, a, "offset", fault)) == ST_OK &&
	    (st = api_query_number(&doubt, a, "doubt", fault)) == ST_OK &&
	    (st = load_findings(&findings, a, fault)) == ST_OK &&
	    dir_read(&a->o->dir.work, API_ROWS, &text, &len, API_FILE_BYTES) != ST_OK)
		st = fault_set(fault, ST_IO, "the list of members cannot be read");
	if (doubt != SIZE_MAX)
		only = rows_of(json_array_get(json_object_get(findings, "doubts"), doubt));
	if (st == ST_OK)
		st = api_reply(a, API_OK, select_rows((char *)text, a, only, offset), fault);
	free(text);
	json_decref(only);
	json_decref(findings);
	return st;
}
