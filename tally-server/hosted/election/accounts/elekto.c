/*
 * elekto.c: converts Elekto's voters.yaml to CSV, from libyaml's events.
 *
 * Every scalar is taken as written, so the usernames "no" and "007" stay text. Aliases are never
 * expanded, and nesting is limited, so the cost is linear in the size of the file.
 */
#include "tally-server/hosted/election/accounts/elekto.h"

#include "common/base/library.h"
#include "tally-server/hosted/election/accounts/github_account.h"

#include <string.h>
#include <yaml.h>

#define YAML_FUNCTIONS(F) \
	F(yaml_, event_delete) F(yaml_, parser_delete) F(yaml_, parser_initialize) \
	F(yaml_, parser_parse) F(yaml_, parser_set_input_string)

static LIBRARY_TABLE(yaml_functions, YAML_FUNCTIONS) yaml;

enum { DEPTH_MAX = 16 };

static const char KEY[] = "eligible_voters";

struct reading {
	FILE *csv;
	enum { BEFORE_KEY, AFTER_KEY, IN_LIST, AFTER_LIST } place;
	size_t depth, row, entries;
	bool is_value;   /* the next node of the outermost mapping is not a key */
};

void elekto_prepare(void)
{
	LIBRARY_LOAD(yaml, YAML_FUNCTIONS, "libyaml-0.so.2");
}

bool elekto_is_list(const char *text)
{
	while ((text = strstr(text, KEY)) != NULL) {
		text += strlen(KEY);
		if (text[strspn(text, "\"' \t")] == ':')
			return true;
	}
	return false;
}

/* The "@" keeps a username of digits from being read as an account ID. */
static void put_entry(struct reading *r, const yaml_event_t *e)
{
	const char *text = (const char *)e->data.scalar.value;

	if (e->data.scalar.length == 0)
		return;
	for (r->row++; r->row <= e->start_mark.line; r->row++)
		(void)fputc('\n', r->csv);
	(void)fputs(github_account_is_username(text) ? "\"@" : "\"", r->csv);
	for (size_t i = 0; i < e->data.scalar.length; i++)
		(void)fputc((unsigned char)text[i] < ' ' || text[i] == '"' ? '?' : text[i], r->csv);
	(void)fputs("\"\n", r->csv);
	r->entries++;
}

/* Returns false if the event has no place in such a file. */
static bool take_event(struct reading *r, const yaml_event_t *e)
{
	const bool is_scalar = e->type == YAML_SCALAR_EVENT;
	const bool opens = e->type == YAML_SEQUENCE_START_EVENT || e->type == YAML_MAPPING_START_EVENT;
	const bool closes = e->type == YAML_SEQUENCE_END_EVENT || e->type == YAML_MAPPING_END_EVENT;
	bool is_valid = r->depth < DEPTH_MAX;

	if (r->place == AFTER_KEY) {
		is_valid = e->type == YAML_SEQUENCE_START_EVENT;
		r->place = IN_LIST;
	} else if (r->place == IN_LIST && is_scalar) {
		put_entry(r, e);
	} else if (r->place == IN_LIST) {
		is_valid = closes;
		r->place = AFTER_LIST;
	} else if (r->depth == 0) {
		is_valid = e->type != YAML_SEQUENCE_START_EVENT &&
		           (!is_scalar || e->data.scalar.length == 0);
	} else if (r->depth == 1 && !r->is_value && is_scalar &&
	           strcmp((const char *)e->data.scalar.value, KEY) == 0) {
		is_valid = r->place == BEFORE_KEY;
		r->place = AFTER_KEY;
	}
	if (r->depth == 1 && !closes)
		r->is_value = !r->is_value;
	r->depth = r->depth + opens - closes;
	return is_valid;
}

/* Returns the number of the first line that is wrong, or 0. */
static size_t take_events(struct reading *r, yaml_parser_t *parser, const char *text)
{
	size_t wrong = 0;

	for (bool is_over = false; !is_over && wrong == 0;) {
		yaml_event_t e;

		if (yaml.parser_parse(parser, &e) == 0) {
			/* For a forbidden character, libyaml gives only its offset. */
			for (size_t i = 0; i < parser->problem_offset; i++)
				wrong += text[i] == '\n';
			return wrong + 1 + (parser->error == YAML_SCANNER_ERROR ? parser->context_mark.line :
			                                                          parser->problem_mark.line);
		}
		wrong = take_event(r, &e) ? 0 : e.start_mark.line + 1;
		is_over = e.type == YAML_STREAM_END_EVENT;
		yaml.event_delete(&e);
	}
	return wrong;
}

enum status elekto_to_csv(FILE *csv, const char *text, size_t len, struct fault *fault)
{
	struct reading r = { .csv = csv, .row = 1 };
	yaml_parser_t parser;
	size_t wrong;

	elekto_prepare();
	if (yaml.parser_initialize(&parser) == 0)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	yaml.parser_set_input_string(&parser, (const unsigned char *)text, len);
	(void)fputs("GitHub\n", csv);
	wrong = take_events(&r, &parser, text);
	yaml.parser_delete(&parser);
	if (wrong == 0 && r.entries > 0)
		return ST_OK;
	if (wrong == 0)
		(void)fault_set(fault, ST_FORMAT, "this YAML file lists no voters");
	else
		(void)fault_set(fault, ST_FORMAT, "line %zu of this YAML file cannot be read", wrong);
	fault_next(fault, "Write \"eligible_voters:\" once, and below it a line like \"- octocat\" for "
	           "each member. Indent these lines alike, and use no tabs and no @.");
	return ST_FORMAT;
}
