/*
 * api_schema.c: validates the JSON body and the query of an API request against tables of the
 * allowed keys, types and limits.
 */
#include "tally-server/host/api/api_schema.h"

#include "common/count/count.h"
#include "common/table/limit.h"
#include "tally-server/host/accounts/identifier.h"
#include "tally-server/host/api/api_paper.h"
#include "tally-server/officer/register/postal.h"

#include <string.h>

enum { DEPTH_MAX = 8, LONG_TEXT = 2000, ADDRESS = MAIL_ADDRESS_BYTES - 1, SHORT_TEXT = 64 };
enum { QUERY_TEXT = 200, DENOMINATOR_MAX = 10000, LATE_MEMBERS_MAX = 5000 };
enum { PASTED_TEXT = 200000 };   /* more than a ballot holds, so that such a draft is still saved */
enum { ROW_MAX = 2000000, DECISIONS_MAX = 10000, HEADING_ROW_MAX = 1000, GROUPS_MAX = 16 };

#define OBJECT(at, key)  { .path = (at), .type = JSON_OBJECT, .needs = (key) }
#define ARRAY(at, most)  { .path = (at), .type = JSON_ARRAY, .max = (most) }
#define STRING(at, most) { .path = (at), .type = JSON_STRING, .max = (most) }
#define NUMBER(at, most) { .path = (at), .type = JSON_INTEGER, .max = (most) }
#define BOOLEAN(at)      { .path = (at), .type = JSON_TRUE }
#define WORD(at, list)   { .path = (at), .type = JSON_STRING, .max = SHORT_TEXT, .words = (list) }
#define OR_NULL(at, json, most) { .path = (at), .type = (json), .max = (most), .may_be_null = true }

const struct api_key API_DRAFT_KEYS[] = {
	OBJECT("", NULL),
	NUMBER("/format", MANIFEST_FORMAT_7),
	NUMBER("/counting_rules", MANIFEST_FORMAT_7),
	NUMBER("/list_checks", 2),
	NUMBER("/late_members", LATE_MEMBERS_MAX),
	STRING("/description", PASTED_TEXT),
	STRING("/title", LIMIT_TEXT_BYTES),
	STRING("/organisation", LIMIT_TEXT_BYTES),
	STRING("/contact", ADDRESS),
	STRING("/letter_help", ADDRESS),
	WORD("/language", "|en|de|fr|es|"),
	STRING("/message", LONG_TEXT),
	ARRAY("/questions", LIMIT_CONTESTS),
	OBJECT("/questions/#", "kind"),
	WORD("/questions/#/kind", "|people|motion|options|"),
	STRING("/questions/#/text", LIMIT_TEXT_BYTES),
	STRING("/questions/#/description", PASTED_TEXT),
	STRING("/questions/#/link", LONG_TEXT),
	WORD("/questions/#/order", "|fixed|drawn|rotated|shuffled|"),
	BOOLEAN("/questions/#/allows_equal"),
	BOOLEAN("/questions/#/no_further_places"),
	ARRAY("/questions/#/options", LIMIT_OPTIONS),
	OBJECT("/questions/#/options/#", NULL),
	STRING("/questions/#/options/#/name", LIMIT_TEXT_BYTES),
	STRING("/questions/#/options/#/statement", PASTED_TEXT),
	STRING("/questions/#/options/#/link", LONG_TEXT),
	STRING("/questions/#/options/#/group", LIMIT_TEXT_BYTES),
	BOOLEAN("/questions/#/options/#/is_reopen"),
	NUMBER("/questions/#/seats", LIMIT_OPTIONS),
	NUMBER("/questions/#/choices", LIMIT_EACH_MAX),
	NUMBER("/questions/#/points", LIMIT_EACH_MAX),
	{ .path = "/questions/#/method", .type = JSON_STRING, .max = SHORT_TEXT,
	  .words = "|most|points|", .may_be_rule = true },
	ARRAY("/questions/#/groups", GROUPS_MAX),
	OBJECT("/questions/#/groups/#", NULL),
	STRING("/questions/#/groups/#/name", LIMIT_TEXT_BYTES),
	NUMBER("/questions/#/groups/#/min", LIMIT_OPTIONS),
	OR_NULL("/questions/#/groups/#/max", JSON_INTEGER, LIMIT_OPTIONS),
	WORD("/questions/#/majority", "|most|half|two-thirds|three-quarters|"),
	WORD("/questions/#/majority_of", "|votes|ballots|members|"),
	NUMBER("/questions/#/min_votes", LIMIT_VOTERS),
	BOOLEAN("/questions/#/allows_blank"),
	NUMBER("/quorum", LIMIT_VOTERS),
	OR_NULL("/quorum_share", JSON_OBJECT, 0),
	NUMBER("/quorum_share/numerator", DENOMINATOR_MAX),
	NUMBER("/quorum_share/denominator", DENOMINATOR_MAX),
	BOOLEAN("/quorum_share/is_more_than"),
	OR_NULL("/quorum_weight_share", JSON_OBJECT, 0),
	NUMBER("/quorum_weight_share/numerator", DENOMINATOR_MAX),
	NUMBER("/quorum_weight_share/denominator", DENOMINATOR_MAX),
	BOOLEAN("/quorum_weight_share/is_more_than"),
	NUMBER("/minimum", LIMIT_VOTERS),
	OBJECT("/key", NULL),
	{ .path = "/key/holder", .type = JSON_STRING, .max = SHORT_TEXT, .may_be_null = true,
	  .words = "|server|people|partners|" },
	ARRAY("/key/partners", OFFER_SERVERS_MAX - 1),
	STRING("/key/partners/#", SHORT_TEXT),
	ARRAY("/key/people", ONLINE_TRUSTEES_MAX),
	OBJECT("/key/people/#", NULL),
	STRING("/key/people/#/name", LIMIT_TEXT_BYTES),
	STRING("/key/people/#/address", ADDRESS),
	NUMBER("/key/threshold", ONLINE_TRUSTEES_MAX),
	OR_NULL("/provider", JSON_STRING, SHORT_TEXT),
	OR_NULL("/paper", JSON_OBJECT, 0),
	OR_NULL("/paper/until", JSON_STRING, SHORT_TEXT),
	STRING("/paper/address", LIMIT_TEXT_BYTES),
	NUMBER("/paper/limit", CARD_CHANGES_MAX),
	WORD("/paper/invalid_answers", "|spoil|blank|"),
	BOOLEAN("/paper/single_entry"),
	WORD("/page_size", "|a4|letter|"),
	STRING("/zone", SHORT_TEXT),
	BOOLEAN("/voted_list"),
	BOOLEAN("/strict_minimum"),
	OR_NULL("/announce_by", JSON_STRING, SHORT_TEXT),
	OR_NULL("/opens", JSON_STRING, SHORT_TEXT),
	OR_NULL("/closes", JSON_STRING, SHORT_TEXT),
	{ .path = NULL }
};

const struct api_key API_DECISION_KEYS[] = {
	OBJECT("", NULL),
	STRING("/sheet", LIMIT_TEXT_BYTES),
	STRING("/encoding", SHORT_TEXT / 2),
	NUMBER("/heading_row", HEADING_ROW_MAX),
	OBJECT("/columns", NULL),
	OR_NULL("/columns/email", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	OR_NULL("/columns/name", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	OR_NULL("/columns/number", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	OR_NULL("/columns/weight", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	OR_NULL("/columns/district", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	OR_NULL("/columns/style", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	OR_NULL("/columns/identifier", JSON_INTEGER, TABLE_COLUMNS_MAX - 1),
	ARRAY("/name_columns", COLUMNS_PARTS),
	NUMBER("/name_columns/#", TABLE_COLUMNS_MAX - 1),
	ARRAY("/postal_columns", POSTAL_COLUMNS_MAX),
	NUMBER("/postal_columns/#", TABLE_COLUMNS_MAX - 1),
	BOOLEAN("/postal_for_all"),
	ARRAY("/postal", DECISIONS_MAX),
	OBJECT("/postal/#", "row"),
	NUMBER("/postal/#/row", ROW_MAX),
	STRING("/postal/#/text", ADDRESS),
	ARRAY("/postal_accepted", ROW_MAX),
	NUMBER("/postal_accepted/#", ROW_MAX),
	ARRAY("/rows", DECISIONS_MAX),
	OBJECT("/rows/#", "choice"),
	ARRAY("/rows/#/rows", ROW_MAX),
	NUMBER("/rows/#/rows/#", ROW_MAX),
	WORD("/rows/#/choice", "|keep|leave-out|address|link|paper|"),
	STRING("/rows/#/address", ADDRESS),
	{ .path = NULL }
};

const struct api_key API_ORDER_KEYS[] = {
	OBJECT("", "order"),
	STRING("/order", SHORT_TEXT),
	NUMBER("/member", UINT32_MAX),
	ARRAY("/members", API_ENVELOPES_MAX),
	NUMBER("/members/#", UINT32_MAX),
	ARRAY("/lines", API_ENVELOPES_MAX),
	STRING("/lines/#", ADDRESS),
	NUMBER("/entered", CARD_CHANGES_MAX),
	NUMBER("/spoiled", CARD_CHANGES_MAX),
	NUMBER("/invalid", LIMIT_VOTERS),
	BOOLEAN("/new_code"),
	BOOLEAN("/packs"),
	STRING("/postal", ADDRESS),
	BOOLEAN("/only_non_voters"),
	NUMBER("/like", UINT32_MAX),
	STRING("/address", ADDRESS),
	STRING("/name", LIMIT_TEXT_BYTES),
	STRING("/identifier", IDENTIFIER_BYTES - 1),
	STRING("/partner", SHORT_TEXT),
	STRING("/with", SHORT_TEXT),
	BOOLEAN("/now"),
	STRING("/message", LONG_TEXT),
	NUMBER("/trustee", ONLINE_TRUSTEES_MAX - 1),
	OR_NULL("/closes", JSON_STRING, SHORT_TEXT),
	NUMBER("/question", LIMIT_CONTESTS - 1),
	NUMBER("/option", LIMIT_OPTIONS - 1),
	ARRAY("/winners", LIMIT_OPTIONS),
	NUMBER("/winners/#", LIMIT_OPTIONS - 1),
	STRING("/text", LIMIT_REPORT_TEXT),
	STRING("/reason", LIMIT_TEXT_BYTES),
	{ .path = NULL }
};

static const struct api_key QUERY_KEYS[] = {
	STRING("q", QUERY_TEXT),
	STRING("name", QUERY_TEXT),
	WORD("fate", "|voter|heading|empty|title|comment|totals|no-person|excluded|undecided|error|"),
	WORD("delivery", "|waiting|sent|refused|printed|replaced|removed|sign-in|"),
	WORD("access", "|sign-in|link|letter|"),
	{ .path = NULL }
};

/* --- one value -------------------------------------------------------------------------------- */

static size_t count_characters(const char *text)
{
	size_t count = 0;

	for (; *text != '\0'; text++)
		count += ((unsigned char)*text & 0xc0) != 0x80;
	return count;
}

static bool is_listed(const char *words, const char *text)
{
	char word[SHORT_TEXT];

	return strchr(text, '|') == NULL &&
	       snprintf(word, sizeof(word), "|%s|", text) < (int)sizeof(word) &&
	       strstr(words, word) != NULL;
}

static enum status check_value(const struct api_key *key, const json_t *value, struct fault *fault)
{
	const char *text = json_string_value(value);

	if (json_is_null(value) ? key->may_be_null : key->may_be_rule && count_find(text) != NULL)
		return ST_OK;
	if ((json_is_false(value) ? JSON_TRUE : json_typeof(value)) != key->type ||
	    (key->words != NULL && !is_listed(key->words, text)))
		return fault_set(fault, ST_FORMAT, "this value is not allowed here");
	if (key->needs != NULL && json_object_get(value, key->needs) == NULL)
		return fault_set(fault, ST_FORMAT, "the key \"%s\" is missing", key->needs);
	if (json_integer_value(value) < 0 || json_integer_value(value) > key->max)
		return fault_set(fault, ST_FORMAT, "give a number from 0 to %u", key->max);
	if (json_array_size(value) > key->max)
		return fault_set(fault, ST_FORMAT, "the list has %zu entries; at most %zu are allowed",
		                 json_array_size(value), (size_t)key->max);
	if (text != NULL && count_characters(text) > key->max)
		return fault_set(fault, ST_FORMAT, "shorten this text to %u characters", key->max);
	return ST_OK;
}

enum status api_schema_check_query(const struct api *a, struct fault *fault)
{
	for (const struct api_key *key = QUERY_KEYS; key->path != NULL; key++) {
		const json_t *value = json_object_get(json_object_get(a->request.head, "query"), key->path);

		if (value != NULL && check_value(key, value, NULL) != ST_OK)
			return fault_set(fault, ST_FORMAT, "the parameter \"%s\" is not valid", key->path);
	}
	return ST_OK;
}

/* --- the walk --------------------------------------------------------------------------------- */

/* An object or array whose members are being visited. */
struct level {
	json_t *value;
	void *member;                  /* for an object: iterator at the next member */
	size_t index;                  /* for an array: index of the next element */
	char pattern[API_FIELD_BYTES], field[API_FIELD_BYTES];
};

/* Moves to the parent's next member, and describes it in *child. Returns false if there are no
 * more. */
static bool take_next(struct level *child, struct level *parent)
{
	char index[24];
	const char *key = index;

	if (parent->member != NULL) {
		key = json_object_iter_key(parent->member);
		child->value = json_object_iter_value(parent->member);
		parent->member = json_object_iter_next(parent->value, parent->member);
	} else if (parent->index < json_array_size(parent->value)) {
		(void)snprintf(index, sizeof(index), "%zu", parent->index);
		child->value = json_array_get(parent->value, parent->index++);
	} else {
		return false;
	}
	child->member = json_object_iter(child->value);
	child->index = 0;
	(void)snprintf(child->field, API_FIELD_BYTES, "%.60s/%.30s", parent->field, key);
	(void)snprintf(child->pattern, API_FIELD_BYTES, "%.60s/%.30s", parent->pattern,
	               key == index ? "#" : strpbrk(key, "/#") != NULL ? "?" : key);
	return true;
}

static enum status check_level(struct api *a, const struct level *at, const struct api_key *key,
                               struct fault *fault)
{
	while (key->path != NULL && strcmp(key->path, at->pattern) != 0)
		key++;
	return api_blame(a, at->field, key->path != NULL ? check_value(key, at->value, fault) :
	                 fault_set(fault, ST_FORMAT, "unknown key \"%s\"", at->field));
}

/* Every path in the tables has fewer than DEPTH_MAX components, so a deeper key is refused before
 * the stack is full. */
enum status api_schema_check(struct api *a, json_t *value, const struct api_key *keys,
                             struct fault *fault)
{
	struct level stack[DEPTH_MAX + 1] = { { .value = value, .member = json_object_iter(value) } };
	enum status st = value == NULL ? api_no_memory(fault) : check_level(a, stack, keys, fault);

	for (size_t depth = 1; st == ST_OK && depth > 0;) {
		struct level child;

		if (take_next(&child, &stack[depth - 1])) {
			stack[depth++] = child;
			st = check_level(a, &child, keys, fault);
		} else {
			depth--;
		}
	}
	return st;
}
