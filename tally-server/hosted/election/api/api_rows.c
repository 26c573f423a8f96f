/*
 * api_rows.c: parses an uploaded member list for the web console. It classifies each row (its
 * "fate"), and collects questions for the organiser ("doubts"), who answers them with "decisions".
 *
 * voters_parse reports only unanswered questions, but the console also shows the answered ones. The
 * list is therefore parsed several times: the first passes withhold the decisions, to find every
 * doubt, and the final passes apply them, to find which doubts are still open.
 */
#include "tally-server/hosted/election/api/api_rows.h"

#include "common/base/alloc.h"
#include "common/table/book.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/api/api_sign_in.h"
#include "tally-server/hosted/election/api/api_suspects.h"
#include "tally-server/hosted/election/api/api_understood.h"
#include "tally-server/hosted/election/online/members/members_import.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/voters.h"

#include <stdlib.h>
#include <string.h>

enum { SAMPLE_ROWS = 3, DOUBT_SAMPLE_ROWS = 12, SPLIT_DOUBTS_MAX = 50, CELL_BYTES = 200 };
enum { SPARE_ROWS = 1000, FINAL_PASSES = 3 };
enum { TOPIC_ERROR = VOTERS_SHARED_ADDRESS + 1, TOPIC_IDENTIFIER, TOPIC_POSTAL };

static const char *const FATES[FATE_COUNT] = {
	[FATE_VOTER] = "voter", [FATE_HEADING] = "heading", [FATE_EMPTY] = "empty",
	[FATE_TITLE] = "title", [FATE_COMMENT] = "comment", [FATE_TOTALS] = "totals",
	[FATE_NO_PERSON] = "no-person", [FATE_EXCLUDED] = "excluded", [FATE_UNDECIDED] = "undecided",
	[FATE_ERROR] = "error"
};
static const char *const TOPICS[] = {
	[VOTERS_SHEET] = "sheet", [VOTERS_COLUMN] = "column", [VOTERS_WEIGHTS] = "weights",
	[VOTERS_ROWS] = "rows", [VOTERS_NO_ADDRESS] = "no-address",
	[VOTERS_SHARED_ADDRESS] = "shared-address", [TOPIC_ERROR] = "error",
	[TOPIC_IDENTIFIER] = "identifier", [TOPIC_POSTAL] = "postal"
};
static const struct {
	const char *key, *question;
} COLUMNS[COLUMN_COUNT] = {
	[COLUMN_DISTRICT] = { "district", FAULT_TEXT("Which column has the district?") },
	[COLUMN_STYLE] = { "style", FAULT_TEXT("Which column has the district?") },
	[COLUMN_WEIGHT] = { "weight", FAULT_TEXT("Which column has the weight of each vote?") },
	[COLUMN_NUMBER] = { "number", FAULT_TEXT("Which column has the member numbers?") },
	[COLUMN_NAME] = { "name", FAULT_TEXT("Which column has the names?") },
	[COLUMN_EMAIL] = { "email", FAULT_TEXT("Which column has the members' own email addresses?") },
};

struct row {
	uint32_t id;
	uint8_t choice;     /* an enum row_decision */
	uint16_t topics;    /* bit t: a doubt of topic t lists it */
	bool wants_link;    /* the member does not sign in, whatever the row says */
	bool wants_paper;   /* the member's letter has no voting code */
	bool is_postal_accepted;
	size_t original;    /* the row that this one repeats, from 1; 0: none */
};

/* The state of classifying the rows, across all passes. */
struct sorting {
	const struct api_rows_input *in;
	struct voters_config config;
	char heading[16];
	struct voters v;          /* the output of the latest pass */
	enum status st;
	struct fault fault;
	bool is_final;            /* this pass has all decisions */
	bool has_suspects;
	bool is_open;             /* at least one doubt is unanswered */
	json_t *doubts;           /* a JSON object, in the order of discovery */
	size_t rows;              /* 0 until the table is known */
	struct row *row;
	uint8_t *wanted;          /* the array that config.row points to */
	const char **address;
	uint32_t identifier_column;   /* COLUMNS_NONE: no sign-in, or not chosen yet */
	char **identifier;        /* for each row; NULL unless that member signs in */
	struct postal postal;
	struct api_understood understood;
};

/* --- decisions -------------------------------------------------------------------------------- */

static int compare_ids(const void *id, const void *row)
{
	const uint32_t a = *(const uint32_t *)id, b = ((const struct row *)row)->id;

	return (a > b) - (a < b);
}

static struct row *find_row(const struct sorting *s, const json_t *number)
{
	const uint32_t id = (uint32_t)json_integer_value(number);

	return bsearch(&id, s->row, s->rows, sizeof(*s->row), compare_ids);
}

static void take_decision(struct sorting *s, const json_t *decision)
{
	const json_t *number;
	size_t i;

	json_array_foreach(json_object_get(decision, "rows"), i, number) {
		struct row *row = find_row(s, number);

		if (row == NULL)
			continue;
		row->choice = api_is(decision, "choice", "leave-out") ? ROW_LEAVE_OUT : ROW_KEEP;
		row->wants_link = api_is(decision, "choice", "link");
		row->wants_paper = api_is(decision, "choice", "paper");
		s->address[row - s->row] = api_is(decision, "choice", "address") ?
		                           json_text(decision, "address") : NULL;
	}
}

static bool number_rows(struct sorting *s)
{
	const struct table *t = s->v.table;
	const json_t *decision;
	uint32_t before = 0;
	size_t i;

	s->row = alloc_zero(t->rows + 1, sizeof(*s->row));
	s->wanted = alloc_zero(t->rows + 1, 1);
	s->address = alloc_zero(t->rows + 1, sizeof(*s->address));
	s->identifier = alloc_zero(t->rows + 1, sizeof(*s->identifier));
	s->postal.corrected = alloc_zero(t->rows + 1, sizeof(*s->postal.corrected));
	if (s->row == NULL || s->wanted == NULL || s->address == NULL || s->identifier == NULL ||
	    s->postal.corrected == NULL)
		return false;
	for (s->rows = 0; s->rows < t->rows; s->rows++) {
		if (s->rows > 0 && t->row[s->rows].sheet != t->row[s->rows - 1].sheet)
			before = s->row[s->rows - 1].id;
		s->row[s->rows].id = before + t->row[s->rows].number;
	}
	json_array_foreach(json_object_get(s->in->decisions, "rows"), i, decision)
		take_decision(s, decision);
	return true;
}

/* Sets the parser's instruction for each row. A row that might not be a voter is left out until the
 * organiser decides, so that the other rows can be checked. */
static void configure_rows(struct sorting *s)
{
	for (size_t i = 0; i < s->rows; i++) {
		const bool is_doubtful = (s->row[i].topics >> VOTERS_ROWS & 1) != 0;

		s->wanted[i] = is_doubtful && s->row[i].choice == ROW_UNDECIDED ? ROW_LEAVE_OUT :
		               is_doubtful || s->is_final ? s->row[i].choice : ROW_UNDECIDED;
	}
	s->config.row = s->wanted;
	s->config.rows = s->rows;
	s->config.address = s->is_final ? s->address : NULL;
}

static void configure_columns(struct sorting *s, const json_t *columns)
{
	for (enum column c = 0; c < COLUMN_COUNT; c++) {
		const json_t *chosen = json_object_get(columns, COLUMNS[c].key);

		s->config.columns.is_chosen[c] = chosen != NULL;
		s->config.columns.chosen[c] = json_is_integer(chosen) ?
		                                  (uint32_t)json_integer_value(chosen) :
		                                  COLUMNS_NONE;
	}
}

static void configure_names(struct sorting *s, const json_t *parts)
{
	struct columns_config *config = &s->config.columns;
	const json_t *part;
	size_t i;

	json_array_foreach(parts, i, part) {
		*(i == 0 ? &config->chosen[COLUMN_NAME] : &config->more_name[config->more_names++]) =
			(uint32_t)json_integer_value(part);
		config->is_chosen[COLUMN_NAME] = true;
	}
}

static void choose_postal(struct sorting *s)
{
	const json_t *chosen = json_object_get(s->in->decisions, "postal_columns"), *column, *item;
	struct row *row;
	size_t i;

	if (chosen == NULL)
		postal_detect(&s->postal, s->v.table, &s->v.columns);
	json_array_foreach(chosen, i, column)   /* the schema limits their number */
		(void)postal_add(&s->postal, s->v.table, &s->v.columns,
		                 (uint32_t)json_integer_value(column));
	s->postal.is_for_all = json_is_true(json_object_get(s->in->decisions, "postal_for_all"));
	json_array_foreach(json_object_get(s->in->decisions, "postal"), i, item)
		if ((row = find_row(s, json_object_get(item, "row"))) != NULL)
			s->postal.corrected[row - s->row] = json_text(item, "text");
	json_array_foreach(json_object_get(s->in->decisions, "postal_accepted"), i, item)
		if ((row = find_row(s, item)) != NULL)
			row->is_postal_accepted = true;
}

/* --- doubts ----------------------------------------------------------------------------------- */

/* Returns the doubt with this topic and detail, and creates it if necessary. detail distinguishes
 * doubts of one topic, and `what` is the message for the organiser. */
static json_t *find_doubt(struct sorting *s, unsigned int topic, const char *detail,
                          const char *what)
{
	char key[2 * FINDING_BYTES];
	json_t *doubt;

	(void)snprintf(key, sizeof(key), "%u %s", topic, detail);
	text_mask(key);
	if ((doubt = json_object_get(s->doubts, key)) != NULL)
		return doubt;
	json_put(s->doubts, key, json_pack("{ss so sb s[] s[]}", "topic", TOPICS[topic], "what",
	                                   api_sentence(what), "is_open", false, "rows", "sample"));
	return json_object_get(s->doubts, key);
}

static void open_doubt(struct sorting *s, json_t *doubt)
{
	if (s->is_final)
		json_put(doubt, "is_open", json_true());
	s->is_open = s->is_open || s->is_final;
}

/* Adds a row to a doubt. The doubt's `sample` holds row indices until findings_of replaces them by
 * the rows' contents. */
static void list_row(struct sorting *s, json_t *doubt, unsigned int topic, size_t row)
{
	if ((s->row[row].topics >> topic & 1) != 0)
		return;
	s->row[row].topics |= (uint16_t)(1U << topic);
	json_append(json_object_get(doubt, "rows"), api_integer(s->row[row].id));
	if (json_array_size(json_object_get(doubt, "sample")) < DOUBT_SAMPLE_ROWS)
		json_append(json_object_get(doubt, "sample"), api_integer(row));
}

static json_t *ask_for_column(struct sorting *s, unsigned int topic, enum column column)
{
	json_t *doubt = find_doubt(s, topic, COLUMNS[column].key, fault_word(COLUMNS[column].question));

	json_put(doubt, "column", json_string(COLUMNS[column].key));
	return doubt;
}

static void note_table_doubts(struct sorting *s)
{
	for (const struct voters_question *q = s->v.question; q < s->v.question + s->v.questions; q++)
		if (q->topic == VOTERS_SHEET)
			open_doubt(s, find_doubt(s, q->topic, "",
			                         fault_word("Which sheet is the list of members?")));
		else if (q->topic == VOTERS_COLUMN || q->topic == VOTERS_WEIGHTS)
			open_doubt(s, ask_for_column(s, q->topic, q->column));
}

/* Asks before unequal weights are ignored. The doubt stays listed once it is answered. */
static void ask_about_weights(struct sorting *s)
{
	char title[TABLE_PLACE_BYTES], next[FINDING_BYTES];
	json_t *doubt;

	if (s->v.ignored_weights == 0 && s->v.rows > 0 &&
	    !s->config.columns.is_chosen[COLUMN_WEIGHT])
		s->v.ignored_weights = screening_find_shares(&s->v);
	if (s->v.ignored_weights == 0 &&
	    (!s->config.columns.is_chosen[COLUMN_WEIGHT] ||
	     (s->in->manifest->contests_len > 0 && s->in->manifest->weights_reveal)))
		return;
	doubt = find_doubt(s, VOTERS_WEIGHTS, "", fault_word("Do some members have more votes than "
	                                                     "others?"));
	json_put(doubt, "column", json_string(COLUMNS[COLUMN_WEIGHT].key));
	if (s->v.ignored_weights == 0)
		return;
	columns_title(title, s->v.table, &s->v.columns, s->v.ignored_weights - 1);
	(void)snprintf(next, sizeof(next), fault_word("The column \"%s\" looks like voting weights. "
	               "Choose it, or give everybody one vote."), title);
	json_put(doubt, "next", api_sentence(next));
	open_doubt(s, doubt);
}

static json_t *doubt_about(struct sorting *s, const struct voters_question *q, size_t row)
{
	char address[MAIL_ADDRESS_BYTES], key[FOLD_BYTES + 8], what[2 * FINDING_BYTES];

	if (q->topic == VOTERS_ROWS) {
		(void)snprintf(what, sizeof(what), fault_word("these may not be voters: %s"), q->reason);
		return find_doubt(s, q->topic, q->reason, what);
	}
	if (q->topic == VOTERS_NO_ADDRESS)
		return find_doubt(s, q->topic, "", fault_word("no email address: add one, print a letter, "
		                                              "or leave the member out"));
	(void)emails_get(address, &s->v, row);
	fold(key + snprintf(key, 8, "%u ", q->topic), address);
	if (json_object_size(s->doubts) >= SPLIT_DOUBTS_MAX && json_object_get(s->doubts, key) == NULL)
		return find_doubt(s, q->topic, "", fault_word("these rows also share their addresses"));
	(void)snprintf(what, sizeof(what), fault_word("several rows have the address %s. Whoever reads "
	               "that mailbox could vote for all of them"), address);
	return find_doubt(s, q->topic, strchr(key, ' ') + 1, what);
}

/* Records the parser's questions about single rows. If the organiser keeps a row without giving a
 * new address, that counts as consent to a printed letter or to a shared mailbox. */
static void note_row_doubts(struct sorting *s)
{
	for (size_t row = 0; row < s->v.rows; row++) {
		const struct voters_question *q = s->v.question + s->v.question_of[row] - 1;
		json_t *doubt;

		if (s->v.question_of[row] == 0 || (q->topic == VOTERS_ROWS && s->row[row].original != 0))
			continue;
		list_row(s, doubt = doubt_about(s, q, row), q->topic, row);
		if (s->row[row].choice == ROW_KEEP && s->address[row] == NULL)
			s->v.fate[row] = FATE_VOTER;
		else
			open_doubt(s, doubt);
	}
}

static void note_suspect(void *context, size_t row, uint32_t column, const char *reason,
                         const char *what)
{
	struct sorting *s = context;
	const bool has_room = json_object_size(s->doubts) < SPLIT_DOUBTS_MAX;
	char key[2 * FINDING_BYTES + 8];
	json_t *doubt;

	(void)column;
	if ((s->row[row].topics >> VOTERS_ROWS & 1) != 0)
		return;
	(void)snprintf(key, sizeof(key), "%u %s", VOTERS_ROWS, what);
	if (!has_room && json_object_get(s->doubts, key) == NULL)
		what = fault_word("these rows are unusual too. May they vote?");
	list_row(s, doubt = find_doubt(s, VOTERS_ROWS, what, what), VOTERS_ROWS, row);
	json_put(doubt, "reason", json_string(reason));
	s->has_suspects = true;
}

static void note_original(void *context, size_t row, size_t original)
{
	((struct sorting *)context)->row[row].original = original + 1;
}

static bool note_suspects(struct sorting *s, bool asks_for_voters)
{
	const struct api_suspects suspects = { &s->v, alloc_zero(s->rows, 1), note_suspect,
	                                       note_original, s };
	bool is_done = suspects.standing != NULL;

	for (size_t row = 0; is_done && row < s->rows; row++)
		if (s->row[row].choice == ROW_LEAVE_OUT)
			suspects.standing[row] = NAMESAKES_LEFT_OUT;
	is_done = is_done && api_suspects_find_members(&suspects) == ST_OK;
	if (asks_for_voters)
		note_row_doubts(s);
	if (is_done)
		api_suspects_find(&suspects);
	free(suspects.standing);
	return is_done;
}

static void note_errors(struct sorting *s)
{
	const struct findings *found = &s->v.found;
	bool is_described[FINDINGS_KEPT] = { false };
	const size_t kept = found->mistakes < FINDINGS_KEPT ? found->mistakes : FINDINGS_KEPT;
	json_t *doubt;

	for (size_t row = 0; row < s->v.rows; row++) {
		const char *what = fault_word("these rows have mistakes too. Correct them in your file, or "
		                              "leave them out");
		size_t i = 0;

		if (s->v.fate[row] != FATE_ERROR)
			continue;
		while (i < kept &&
		       (is_described[i] || found->mistake[i].row != s->v.table->row[row].number))
			i++;
		if (i < kept) {
			what = found->mistake[i].text;
			is_described[i] = true;
		}
		list_row(s, doubt = find_doubt(s, TOPIC_ERROR, what, what), TOPIC_ERROR, row);
		open_doubt(s, doubt);
	}
	for (size_t i = 0; s->is_final && i < kept; i++)
		if (!is_described[i])
			open_doubt(s, find_doubt(s, TOPIC_ERROR, found->mistake[i].text,
			                         found->mistake[i].text));
}

/* Marks rows that might not be voters, and have no decision yet, as undecided, and opens their
 * doubts. The parser cannot report them, because it was told to leave them out. */
static void reopen_undecided(struct sorting *s)
{
	const json_t *number;
	const char *key;
	json_t *doubt;
	size_t i;

	json_object_foreach(s->doubts, key, doubt)
		json_array_foreach(json_object_get(doubt, "rows"), i, number) {
			const struct row *row = find_row(s, number);

			if (!api_is(doubt, "topic", TOPICS[VOTERS_ROWS]) || row->choice != ROW_UNDECIDED)
				continue;
			open_doubt(s, doubt);
			if (s->v.rows == s->rows)
				s->v.fate[row - s->row] = FATE_UNDECIDED;
		}
}

/* --- signing in ------------------------------------------------------------------------------- */

/* Does this row's member sign in, and so need no email address? Also true for an invalid
 * identifier, which gets its own doubt, and for every row until the column is chosen. */
static bool signs_in(const void *context, const struct table *t, size_t row)
{
	const struct sorting *s = context;
	struct identifier_rule rule = s->in->rule;
	char identifier[IDENTIFIER_BYTES];

	if (s->identifier_column == COLUMNS_NONE)
		return true;
	rule.unknown = NULL;   /* this row may not be a member's */
	return !(row < s->rows && s->row[row].wants_link && s->is_final) &&
	       (api_sign_in_read_cell(identifier, &rule, t, row, s->identifier_column, NULL) !=
	        ST_OK || identifier[0] != '\0');
}

static void note_identifier(struct sorting *s, size_t row, bool is_open, const char *what,
                            const struct fault *why)
{
	json_t *doubt = find_doubt(s, TOPIC_IDENTIFIER, what, what);

	list_row(s, doubt, TOPIC_IDENTIFIER, row);
	if (!is_open)
		return;
	if (json_object_get(doubt, "next") == NULL && why != NULL)
		json_put(doubt, "next", api_sentence(why->what));
	open_doubt(s, doubt);
	s->v.fate[row] = FATE_UNDECIDED;
}

/* After the last pass, takes each member's identifier, and asks about invalid and repeated ones. */
static bool take_identifiers(struct sorting *s)
{
	struct identifier_rule rule = s->in->rule;
	json_t *taken = json_object();
	char identifier[IDENTIFIER_BYTES];
	struct fault fault;
	enum status st;

	rule.are_numbers_ids = rule.is_github && api_sign_in_has_ids(&s->v, s->identifier_column);
	for (size_t row = 0; row < s->v.rows; row++) {
		const bool is_wanted = s->v.fate[row] == FATE_VOTER && !s->row[row].wants_link;

		if (s->v.fate[row] != FATE_VOTER &&
		    (s->v.fate[row] != FATE_EXCLUDED || s->row[row].topics != 0))
			continue;
		rule.unknown = is_wanted ? s->in->rule.unknown : NULL;
		if ((st = api_sign_in_read_cell(identifier, &rule, s->v.table, row, s->identifier_column,
		                                &fault)) == ST_AGAIN)   /* api_github.c adds the doubt */
			s->v.fate[row] = is_wanted ? FATE_UNDECIDED : s->v.fate[row];
		else if (st != ST_OK)
			note_identifier(s, row, is_wanted, fault_word("these members could not sign in, "
			                "because their identifier is not valid"), &fault);
		else if (json_object_get(taken, identifier_key(&rule, identifier)) != NULL)
			note_identifier(s, row, is_wanted, fault_word("an earlier row has the same identifier, "
			                "and each account can vote only once"), NULL);
		else if (is_wanted && identifier[0] != '\0' &&
		         ((s->identifier[row] = strdup(identifier)) == NULL ||
		          json_object_set_new_nocheck(taken, identifier_key(&rule, identifier),
		                                      json_true()) != 0))
			return false;
	}
	s->is_open = s->is_open || json_object_size(s->in->rule.unknown) > 0;
	return taken != NULL;
}

static void ask_for_identifiers(struct sorting *s)
{
	const json_t *chosen = json_object_get(json_object_get(s->in->decisions, "columns"),
	                                       "identifier");
	char what[2 * TALK_LINE];
	json_t *doubt;

	(void)snprintf(what, sizeof(what), fault_word("In which column is the identifier by which %s "
	               "knows each member?"), json_text(s->in->rule.provider, "label"));
	doubt = find_doubt(s, VOTERS_COLUMN, "identifier", what);
	json_put(doubt, "column", json_string("identifier"));
	json_put(doubt, "is_open", json_boolean(!json_is_integer(chosen)));
	s->is_open = !json_is_integer(chosen);
	if (json_is_integer(chosen))
		s->identifier_column = (uint32_t)json_integer_value(chosen);
	s->config.signs_in = signs_in;
	s->config.context = s;
	s->config.has_usernames = s->in->rule.is_github;
}

/* --- passes ----------------------------------------------------------------------------------- */

static void parse(struct sorting *s)
{
	voters_free(&s->v);
	s->st = voters_parse(&s->v, s->in->manifest, s->in->name[0] != '\0' ? s->in->name :
	                     fault_word("Your list"), s->in->bytes, s->in->len, &s->config, &s->fault);
	note_table_doubts(s);
}

static void parse_rows(struct sorting *s)
{
	configure_rows(s);
	parse(s);
	note_row_doubts(s);
	note_errors(s);
}

static void find_table(struct sorting *s)
{
	const json_t *d = s->in->decisions, *columns = json_object_get(d, "columns");

	s->config.encoding = s->in->encoding;
	if (!api_is(d, "sheet", "")) {
		parse(s);
		s->config.sheet = json_text(d, "sheet");
	}
	(void)snprintf(s->heading, sizeof(s->heading), "%u", api_number(d, "heading_row"));
	if (json_object_get(d, "heading_row") != NULL)
		s->config.columns.heading = api_number(d, "heading_row") == 0 ? "none" : s->heading;
	if (json_object_size(columns) > 0)
		parse(s);
	configure_columns(s, columns);
	configure_names(s, json_object_get(d, "name_columns"));
	parse(s);
	if (s->in->rule.is_github && s->config.columns.heading == NULL &&
	    api_sign_in_find_heading(s->heading, &s->v, s->identifier_column)) {
		s->config.columns.heading = s->heading;
		parse(s);
	}
}

static bool sort_rows(struct sorting *s)
{
	const bool has_choices = json_array_size(json_object_get(s->in->decisions, "rows")) > 0;
	const bool asks_for_voters = s->st == ST_AGAIN && s->v.question[0].topic == VOTERS_ROWS;

	if (s->v.rows > 0 && !note_suspects(s, asks_for_voters))
		return false;
	if (asks_for_voters || s->has_suspects) {
		parse_rows(s);
	} else {
		note_row_doubts(s);
		note_errors(s);
	}
	s->is_final = true;
	if (s->st != ST_OK || has_choices)
		parse_rows(s);
	for (int pass = 1; pass < FINAL_PASSES && s->st == ST_AGAIN && !s->is_open; pass++) {
		for (unsigned int i = 0; i < s->v.questions; i++)
			*(s->v.question[i].topic == VOTERS_NO_ADDRESS ? &s->config.without_address :
			                                                &s->config.shared_address) = ROW_KEEP;
		parse_rows(s);
	}
	reopen_undecided(s);
	if (s->st != ST_OK && !s->is_open) {
		json_t *doubt = find_doubt(s, TOPIC_ERROR, "", s->fault.what);

		(void)json_object_update_new(doubt, api_explain(&s->fault));
		open_doubt(s, doubt);
	}
	return true;
}

/* --- the JSON output -------------------------------------------------------------------------- */

/* Returns a row's classification, which is FATE_UNDECIDED until the columns have been
 * identified. */
static enum fate fate_of(const struct sorting *s, size_t row)
{
	return row < s->v.rows ? (enum fate)s->v.fate[row] : FATE_UNDECIDED;
}

/* Returns how a row's member gets the ballot, or "none" for any other row. */
static const char *access_of(const struct sorting *s, size_t row)
{
	char address[MAIL_ADDRESS_BYTES];

	if (fate_of(s, row) != FATE_VOTER ||
	    (s->config.signs_in != NULL && s->identifier_column == COLUMNS_NONE))
		return "none";
	return s->identifier[row] != NULL ? "sign-in" :
	       emails_get(address, &s->v, row) ? "link" : "letter";
}

static void check_letters(struct sorting *s, bool is_meeting)
{
	api_understood_begin(&s->understood, &s->v, &s->postal);
	for (size_t row = 0; row < s->v.rows && !is_meeting; row++) {
		json_t *doubt;

		if (strcmp(access_of(s, row), "letter") != 0 ||
		    !api_understood_add_letter(&s->understood, row, s->row[row].id))
			continue;
		doubt = find_doubt(s, TOPIC_POSTAL, "", fault_word("these postal addresses may be wrong. "
		                                                   "Check them below"));
		list_row(s, doubt, TOPIC_POSTAL, row);
		if (!s->row[row].is_postal_accepted)
			open_doubt(s, doubt);
	}
}

static json_t *cell_of(const struct table *t, size_t row, unsigned int column)
{
	const char *text = table_text(t, row, column);
	char cut[CELL_BYTES + 1];

	(void)snprintf(cut, sizeof(cut), "%.*s", (int)text_fit(text, strlen(text), CELL_BYTES), text);
	return api_string(cut);
}

static json_t *row_of(const struct sorting *s, size_t row)
{
	const struct table *t = s->v.table;
	char name[VOTERS_NAME_BYTES];
	const size_t original = s->row[row].original;
	json_t *cells = json_array(), *same = original == 0 ? NULL :
		json_pack("{so so}", "row", api_integer(s->row[original - 1].id), "address",
		          cell_of(t, original - 1, s->v.columns.at[COLUMN_EMAIL]));

	voters_name(name, &s->v, &(struct voter){ .row = (uint32_t)row });
	for (unsigned int i = 0; i < t->row[row].count; i++)
		json_append(cells, cell_of(t, row, i));
	return json_pack("{so ss so so so* so so*}", "row", api_integer(s->row[row].id), "fate",
	                 FATES[fate_of(s, row)], "name", api_string(name), "address",
	                 cell_of(t, row, s->v.columns.at[COLUMN_EMAIL]), "identifier",
	                 s->identifier_column == COLUMNS_NONE ? NULL :
	                 cell_of(t, row, s->identifier_column), "cells", cells, "same_as", same);
}

static void put_table(json_t *findings, const struct sorting *s)
{
	json_t *headings = json_array(), *columns = json_object(), *sample = json_array();
	json_t *names = json_array(), *postal = json_array();
	const struct columns *c = &s->v.columns;
	const unsigned int width = columns_width(s->v.table);
	char title[TABLE_PLACE_BYTES];

	for (uint32_t i = 0; i < width; i++) {
		columns_title(title, s->v.table, c, i);
		json_append(headings, api_string(title));
	}
	for (enum column i = 0; i < COLUMN_COUNT; i++)
		json_put(columns, COLUMNS[i].key, c->at[i] == COLUMNS_NONE ? json_null() :
		                                  api_integer(c->at[i]));
	if (s->config.signs_in != NULL)
		json_put(columns, "identifier", s->identifier_column == COLUMNS_NONE ? json_null() :
		                                api_integer(s->identifier_column));
	for (unsigned int i = 0; i < c->names; i++)
		json_append(names, api_integer(c->name[i]));
	for (size_t row = c->first; row < s->rows && row < c->first + SAMPLE_ROWS; row++)
		json_append(sample, row_of(s, row));
	for (unsigned int i = 0; i < s->postal.first.count; i++)
		json_append(postal, api_integer(s->postal.first.column[i]));
	json_put(findings, "postal_columns", postal);
	json_put(findings, "sheet", api_string(s->v.table->name));
	json_put(findings, "headings", headings);
	json_put(findings, "columns", columns);
	json_put(findings, "name_columns", names);
	json_put(findings, "sample", sample);
}

static void put_totals(json_t *findings, const struct sorting *s)
{
	size_t count[FATE_COUNT], rows = 0, letters = 0, signing_in = 0;
	json_t *totals = json_object(), *paper = json_array();

	fates_count(count, &s->v);
	count[FATE_UNDECIDED] += s->rows - s->v.rows;
	for (enum fate fate = 0; fate < FATE_COUNT; fate++) {
		json_put(totals, FATES[fate], api_integer(count[fate]));
		rows += count[fate];
	}
	for (size_t row = 0, member = 0; row < s->v.rows; row++) {
		const char *access = access_of(s, row);

		member += fate_of(s, row) == FATE_VOTER;
		if (s->row[row].wants_paper && strcmp(access, "letter") == 0)
			json_append(paper, api_integer(member));

		letters += strcmp(access, "letter") == 0;
		signing_in += strcmp(access, "sign-in") == 0;
	}
	if (s->identifier_column != COLUMNS_NONE)
		json_put(findings, "sign_in", api_integer(signing_in));
	if (json_array_size(paper) > 0)
		json_put(findings, "paper_only", paper);
	json_put(findings, "totals", totals);
	json_put(findings, "rows", api_integer(rows));
	json_put(findings, "voters", api_integer(count[FATE_VOTER]));
	json_put(findings, "decimals", api_integer(s->v.count > 0 ? s->v.list[0].decimals : 0));
	json_put(findings, "letters", api_integer(letters));
}

/* Builds the Findings object (openapi.yaml). The parser's notes are omitted while a doubt is open,
 * because they would describe a pass that left out the undecided rows. */
static json_t *findings_of(const struct sorting *s)
{
	json_t *findings = json_pack("{s[] s[] s[]}", "doubts", "notes", "sheets"), *doubt, *index;
	const char *key;
	size_t i;

	json_object_foreach(s->doubts, key, doubt) {
		json_t *sample = json_object_get(doubt, "sample");

		json_array_foreach(sample, i, index)
			(void)json_array_set_new(sample, i, row_of(s, (size_t)json_integer_value(index)));
		json_append(json_object_get(findings, "doubts"), json_incref(doubt));
	}
	for (i = 0; !s->is_open && i < s->v.found.notes; i++)
		json_append(json_object_get(findings, "notes"), api_sentence(s->v.found.note[i]));
	/* `book` is the parsed workbook. A text file (BOOK_TEXT) has no sheets to choose from. */
	for (i = 0; s->v.book->kind != BOOK_TEXT && i < s->v.book->sheets; i++)
		json_append(json_object_get(findings, "sheets"), api_string(s->v.book->sheet[i].name));
	if (s->v.table != NULL)
		put_table(findings, s);
	if (s->understood.plain != NULL)
		api_understood_put(findings, &s->understood, !s->config.needs_emails);
	put_totals(findings, s);
	if (!s->is_open)
		api_understood_put_votes(findings, &s->v, !s->config.needs_emails);
	return findings;
}

static json_t *answer_of(const struct sorting *s)
{
	struct draft rows, members;

	if (draft_open(&rows, NULL) != ST_OK || draft_open(&members, NULL) != ST_OK)
		return NULL;
	for (size_t i = 0; i < s->rows; i++) {
		json_t *row = row_of(s, i);

		(void)fprintf(rows.f, "%u %s %s ", s->row[i].id, FATES[fate_of(s, i)], access_of(s, i));
		if (json_dumpf(row, rows.f, JSON_COMPACT) != 0 || fputc('\n', rows.f) == EOF)
			return NULL;
		json_decref(row);
	}
	if (!s->is_open)
		members_import_put(members.f, &s->v, s->in->manifest, s->identifier, &s->postal);
	if (fclose(rows.f) != 0 || fclose(members.f) != 0)
		return NULL;
	return json_pack("{so ss ss*}", "findings", findings_of(s), "rows", rows.text, "members",
	                 s->is_open ? NULL : members.text);
}

/* The process ends with this job, so nothing is freed. */
json_t *api_rows_read(struct api *a, const void *argument)
{
	static struct sorting s;
	const size_t rows_max = 2 * envelope_number(&a->request, "members_max") + SPARE_ROWS;

	s.in = argument;
	s.doubts = json_object();
	s.config = (struct voters_config){ .source = FROM_DIALOGUE,
		                               .may_ask = true,
		                               .has_names = true,
		                               .needs_emails = !a->is_meeting,
		                               .may_lack_email = a->is_meeting,
		                               .may_correct = true,
		                               .columns.is_selective = true };
	s.identifier_column = COLUMNS_NONE;
	if (s.in->rule.provider != NULL)
		ask_for_identifiers(&s);
	find_table(&s);
	if (s.v.table == NULL && s.st == ST_OK)   /* a plain voters file, which has no table */
		(void)fault_set(&s.fault, ST_FORMAT, "the list of members cannot be read");
	if (s.v.table == NULL && s.st != ST_AGAIN)
		return json_pack("{so}", "refusal", api_explain(&s.fault));
	if (s.v.table != NULL && s.v.table->rows > rows_max)
		return json_pack("{s{so}}", "findings", "voters", api_integer(s.v.table->rows));
	if ((s.v.table != NULL && !number_rows(&s)) || !sort_rows(&s))
		return NULL;
	if (s.v.table != NULL && !a->is_meeting) {
		ask_about_weights(&s);
		choose_postal(&s);
	}
	if (s.identifier_column != COLUMNS_NONE && !take_identifiers(&s))
		return NULL;
	if (s.v.rows > 0 && !s.config.columns.is_chosen[COLUMN_NAME] &&
	    !(s.in->rule.is_github && columns_width(s.v.table) == 1) && screening_misses_names(&s.v))
		open_doubt(&s, ask_for_column(&s, VOTERS_COLUMN, COLUMN_NAME));
	if (s.v.rows > 0)
		check_letters(&s, a->is_meeting);
	return answer_of(&s);
}
