/*
 * setup.c: turns answers, a form or a definition into a definition for four local trustees.
 */
#include "tally-server/try/setup.h"

#include "common/base/alloc.h"
#include "common/desk/talk.h"
#include "common/office/office.h"
#include "common/table/book.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/try/questions.h"

#include <stdlib.h>
#include <string.h>

/* --- the definition --------------------------------------------------------------------------- */

static enum status define_form(json_t **out, struct form *f, struct fault *fault)
{
	char *text = NULL;
	size_t len;
	enum status st;

	f->trustees = TRIAL_TRUSTEES;
	f->plan.threshold = TRIAL_THRESHOLD;
	f->plan.rehearsal = true;
	f->for_belenios = false;
	form_complete(f);
	json_decref(*out);
	*out = NULL;
	if ((st = form_try(f, fault)) == ST_OK &&
	    (plan_write(&text, &len, &f->plan) != ST_OK ||
	     (*out = json_loadb(text, len, 0, NULL)) == NULL))
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	free(text);
	return st;
}

static enum status read_ballot(json_t **out, struct form *f, const char *path, struct fault *fault)
{
	uint8_t *bytes = NULL;
	size_t len, start;
	enum status st = office_read(&bytes, &len, path, BOOK_FILE_BYTES, fault);

	if (st != ST_OK)
		return st;
	start = strspn((const char *)bytes, "\xef\xbb\xbf \t\r\n");
	if (bytes[start] == '{') {
		json_error_t error;

		*out = json_loadb((const char *)bytes + start, len - start, JSON_REJECT_DUPLICATES, &error);
		if (*out == NULL)
			st = fault_set(fault, ST_FORMAT, "%s cannot be read: %s",
			               phrase("%s:%d", path, error.line).text, error.text);
	} else if ((st = form_read_bytes(f, path, bytes, len, fault)) == ST_OK &&
	           (st = form_check(f, path, fault)) == ST_OK) {
		st = define_form(out, f, fault);
	}
	free(bytes);
	if (st == ST_OK)
		talk_say(TALK_PLAIN, "The rehearsal uses this file's questions and counting rules. It has "
		         "its own officials and settings: no fixed hours, no online or paper voting, no "
		         "changing of votes, and no minimum turnout for publishing.");
	return st;
}

/* `is_given`: the definition is the user's own, so nobody has looked for its doubts. */
static enum status adapt(json_t *definition, struct manifest **m, bool is_given,
                         struct fault *fault)
{
	static const char *const DROPPED[] = {
		"opens", "closes", "closing", "members_close", "announce_by", "remote", "card_changes",
		"officer_deputy", "registrar_deputy", "engine", "suite", "belenios", "revote", "operator",
		"voted_list", "batch_min", "tests_per_kiosk", "format",
	};
	char *text = NULL;
	enum status st = fault_set(fault, ST_NO_MEMORY, "not enough memory");

	for (size_t i = 0; i < sizeof(DROPPED) / sizeof(DROPPED[0]); i++)
		(void)json_object_del(definition, DROPPED[i]);
	manifest_free(*m);
	*m = NULL;
	if (json_object_update_new(definition, json_pack(
		    "{s:[ssss], s:i, s:s, s:s, s:b, s:i, s:i, s:i}", "trustees",
		    layout_name(TRUSTEE_CARD, 0).text, layout_name(TRUSTEE_CARD, 1).text,
		    layout_name(TRUSTEE_CARD, 2).text, layout_name(TRUSTEE_CARD, 3).text,
		    "threshold", TRIAL_THRESHOLD, "officer", LAYOUT_OFFICER_CARD,
		    "registrar", LAYOUT_REGISTRAR_CARD, "rehearsal", true, "publish_min", 1,
		    "finish_minutes", 0, "batch_wait_ms", 0)) == 0 &&
	    (text = json_dumps(definition, 0)) != NULL)
		st = form_compile_text(m, text, strlen(text), fault);
	if (st == ST_OK && is_given)
		st = ballot_doubts_check_definition(*m, text, strlen(text), fault);
	free(text);
	return st;
}

/* --- the voters ------------------------------------------------------------------------------- */

static enum status number_voters(struct trial *t, const struct manifest *m, size_t count,
                                 struct fault *fault)
{
	if (count < 2 || count > TRIAL_VOTERS_MAX) {
		(void)fault_set(fault, ST_LIMIT, "a rehearsal needs 2 to %d voters", TRIAL_VOTERS_MAX);
		fault_why(fault, "Give their number, their names separated by commas, or the name of a "
		          "file that exists.");
		return ST_LIMIT;
	}
	free(t->voter);
	if ((t->voter = alloc_zero(count, sizeof(*t->voter))) == NULL) {
		(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
		return ST_NO_MEMORY;
	}
	t->voters = (unsigned int)count;
	for (unsigned int i = 0; i < t->voters; i++) {
		t->voter[i].style = (uint16_t)(i % m->styles_len);
		t->voter[i].weight = 1;
		(void)snprintf(t->voter[i].name, VOTERS_NAME_BYTES, talk_word("Voter %u"), i + 1);
	}
	return ST_OK;
}

/* The full screen would hide the reader's notes at once. */
static enum status confirm_members(const struct trial *t, struct fault *fault)
{
	char answer[TALK_LINE];

	if (talk_ask(answer, "The list has %u voters, from %s to %s. Press Enter to begin", t->voters,
	             t->voter[0].name, t->voter[t->voters - 1].name) == ST_OK)
		return ST_OK;
	return talk_interrupted(fault);
}

/* A typed ballot has no districts, and takes whatever weights the list has. */
static enum status read_members(struct trial *t, const struct manifest *m, const char *path,
                                bool is_typed, struct fault *fault)
{
	const struct voters_config config = { .source = FROM_DIALOGUE, .may_ask = true,
	                                      .has_names = true };
	struct voters list = { .count = 0 };
	enum status st = is_typed ? voters_read_members(&list, path, fault) :
	                            voters_read(&list, m, path, &config, fault);

	findings_print(&list.found, path);
	if (st == ST_OK)
		st = number_voters(t, m, list.count, fault);
	for (size_t i = 0; st == ST_OK && i < list.count; i++) {
		const struct voter *from = &list.list[i];
		char name[VOTERS_NAME_BYTES];

		voters_name(name, &list, from);
		if (name[0] != '\0' || from->note[0] != '\0')
			(void)snprintf(t->voter[i].name, sizeof(name), "%s",
			               name[0] != '\0' ? name : from->note);
		t->voter[i].style = from->style;
		t->voter[i].weight = from->weight;
		t->weight_decimals = from->decimals;
	}
	if (st == ST_OK)
		st = confirm_members(t, fault);
	voters_free(&list);
	return st;
}

static enum status take_voters(struct trial *t, const struct manifest *m, const char *answer,
                               bool is_typed, struct fault *fault)
{
	struct typed_list names;
	unsigned long count;
	enum status st;

	if (talk_number(&count, answer, ""))
		return number_voters(t, m, count, fault);
	if (file_is_there(questions_path(answer).text))
		return read_members(t, m, questions_path(answer).text, is_typed, fault);
	if (answer[strspn(answer, "0123456789,.' ")] == '\0') { /* "1,000" is not two names */
		(void)fault_set(fault, ST_FORMAT, "\"%.60s\" is neither a number nor a list of names",
		                answer);
		fault_why(fault, "Type the number with digits only, like 1000.");
		return ST_FORMAT;
	}
	questions_split(&names, answer);
	if (names.count == 1) {
		(void)fault_set(fault, ST_FORMAT, "\"%.60s\" is neither a file nor a list of names",
		                answer);
		fault_next(fault, "Check the file's name, or give the number of voters.");
		return ST_FORMAT;
	}
	if (!questions_are_distinct(&names))
		return fault_set(fault, ST_DUPLICATE, "two voters have the same name");
	st = number_voters(t, m, names.count, fault);
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		(void)snprintf(t->voter[i].name, VOTERS_NAME_BYTES, "%s", names.item[i]);
	return st;
}

static enum status ask_voters(struct trial *t, const struct manifest *m, bool is_typed,
                              struct fault *fault)
{
	char answer[TALK_LINE];

	while (questions_ask(answer,
	                     talk_word("Voters: a number, names separated by commas, or a file"),
	                     "20")) {
		if (take_voters(t, m, answer, is_typed, fault) == ST_OK)
			return ST_OK;
		talk_fault(fault);
	}
	return talk_interrupted(fault);
}

static bool has_weights(const struct trial *t)
{
	for (unsigned int i = 0; i < t->voters; i++)
		if (t->voter[i].weight != 1)
			return true;
	return false;
}

enum status trial_set_up(struct trial *t, const char *ballot, const char *voters,
                         struct fault *fault)
{
	struct form *f = form_new();
	struct manifest *m = NULL;
	json_t *definition = NULL;
	enum status st;

	if (f == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (ballot != NULL)
		st = read_ballot(&definition, f, ballot, fault);
	else
		st = questions_ask_ballot(f) ? define_form(&definition, f, fault) : talk_interrupted(fault);
	if (st == ST_OK && (st = adapt(definition, &m, f->plan.contests == 0, fault)) == ST_OK &&
	    m != NULL)
		st = voters != NULL ? take_voters(t, m, voters, ballot == NULL, fault) :
		                      ask_voters(t, m, ballot == NULL, fault);
	if (st == ST_OK && ballot == NULL && has_weights(t)) {
		f->plan.has_weights = true;
		f->plan.weight_decimals = t->weight_decimals;
		if ((st = define_form(&definition, f, fault)) == ST_OK)
			st = adapt(definition, &m, false, fault);
	}
	if (st == ST_OK)
		st = json_save(&t->work, LAYOUT_DEFINITION, definition, fault);
	json_decref(definition);
	manifest_free(m);
	form_free(f);
	return st;
}
