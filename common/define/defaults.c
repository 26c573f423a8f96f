/*
 * defaults.c: completes a definition (defaults.h).
 *
 * Invariant: members are only added, except that the format gets its name, times become minutes,
 * and a score contest's max is lowered to what its options can take.
 */
#include "common/define/defaults.h"

#include "common/define/jnode.h"
#include "common/define/manifest.h"
#include "common/define/minimum.h"
#include "common/text/moment.h"

#include <stdarg.h>

/* Adds those of the packed members that the object lacks. Anything but an object is left alone. */
static bool add(json_t *object, const char *layout, ...)
{
	json_t *members;
	va_list values;
	bool is_added;

	if (!json_is_object(object))
		return true;
	va_start(values, layout);
	members = json_vpack_ex(NULL, 0, layout, values);
	va_end(values);
	is_added = json_object_update_missing(object, members) == 0;
	json_decref(members);
	return is_added;
}

static bool has(const json_t *object, const char *key)
{
	return json_object_get(object, key) != NULL;
}

/* formats-files.md 2.1 */
static bool complete_election(json_t *root)
{
	const bool is_rehearsal = json_is_true(json_object_get(root, "rehearsal"));
	const bool is_belenios = has(root, "belenios");

	return add(root, "{si ss si si s{} si ss si si sb ss ss si ss}", "archive_days", 0,
	           "archive_readers", "anybody", "batch_min", 1, "batch_wait_ms", 500, "card_changes",
	           "dkg_min_minutes", is_rehearsal ? 0 : 60, "engine", "kalpis", "finish_minutes",
	           DEFAULT_FINISH_MINUTES, "publish_min", is_belenios ? 1 : MINIMUM_USUAL, "rehearsal",
	           false, "revote", "never", "suite", "ristretto255", "tests_per_kiosk", 200,
	           "weights_reveal", "refused") &&
	       add(json_object_get(root, "card_changes"), "{si si si}", "lost", is_belenios ? 0 : 100,
	           "proxy_given", 0, "proxy_withdrawn", 0);
}

/* "2026-11-03T08:00+01:00" becomes minutes; a number stays one. */
static enum status complete_time(const struct jnode *root, const char *key)
{
	struct jnode node = jnode_child(root, key);
	uint32_t minutes;

	if (!json_is_string(node.json))
		return ST_OK;
	if (moment_read(&minutes, json_string_value(node.json)) != ST_OK)
		return jnode_refuse(&node, ST_DEFINITION,
		                    "write the time like \"2026-11-03T08:00+01:00\": the date, the time, "
		                    "and the offset from UTC");
	return json_object_set_new(root->json, key, json_integer(minutes)) == 0 ? ST_OK : ST_NO_MEMORY;
}

/* --- contests -------------------------------------------------------------------------------- */

static json_int_t count_options(const json_t *contest)
{
	return (json_int_t)json_array_size(json_object_get(contest, "options"));
}

/* formats-files.md 2.4: a missing or unreachable max becomes the highest possible total. */
static bool complete_score(json_t *contest)
{
	const json_t *max = json_object_get(contest, "max");
	const json_int_t options = count_options(contest);
	const json_int_t each = json_integer_value(json_object_get(contest, "each_max"));
	json_int_t sum = 1;   /* stays only in a contest that manifest_load refuses */

	if (options >= 1 && options <= LIMIT_OPTIONS && each >= 1 && each <= LIMIT_EACH_MAX)
		sum = options * each;
	if (max != NULL && (!json_is_integer(max) || json_integer_value(max) <= sum))
		return true;
	return json_object_set_new(contest, "max", json_integer(sum)) == 0;
}

/* outcomes.md 7.2 */
static bool complete_allocation(json_t *contest)
{
	json_t *budget = json_object_get(contest, "budget");
	json_t *lists = json_object_get(contest, "apportion");
	const bool has_winners = budget != NULL || lists != NULL || has(contest, "categories") ||
	                         has(contest, "min_votes") || has(contest, "reopen");

	return (!has_winners || add(contest, "{ss}", "needed", "most")) &&
	       (!json_is_object(budget) || add(contest, "{sI}", "seats", count_options(contest))) &&
	       add(budget, "{ss}", "overrun", "skip") && add(lists, "{si}", "threshold", 0) &&
	       (!jnode_has_word(lists, "method", "sainte-lague") ||
	        add(lists, "{si}", "first_divisor", OUTCOME_DIVISOR_MIN));
}

/* formats-files.md 2.11. Party lists have no default number of seats. */
static bool complete_outcome(json_t *contest)
{
	return !has(contest, "needed") ||
	       (add(contest, "{ss}", "tie", "again") &&
	        (has(contest, "apportion") || add(contest, "{si}", "seats", 1)) &&
	        (jnode_has_word(contest, "needed", "most") ||
	         add(contest, "{ss}", "needed_of", "votes")));
}

/* formats-files.md 2.4 */
static bool complete_marked(json_t *contest, bool has_weights)
{
	return add(contest, "{si sb ss}", "min", 0, "blank", false, "count",
	           has_weights ? "weight" : "heads") &&
	       (jnode_has_word(contest, "count", "heads") ||
	        add(contest, "{si}", "weight_decimals", 0)) &&
	       complete_allocation(contest) && complete_outcome(contest);
}

static bool complete_contest(json_t *contest, bool has_weights)
{
	const char *name = json_string_value(json_object_get(contest, "type"));
	enum contest_type type;

	if (name == NULL || manifest_type_by_name(&type, name) != ST_OK)
		return true;   /* manifest_load refuses it */
	if (!add(contest, "{ss ss}", "too_small", "withhold", "order", "fixed"))
		return false;
	switch (type) {
	case CONTEST_SCORE:
		return complete_marked(contest, has_weights) && complete_score(contest);
	case CONTEST_CHOOSE:
		return complete_marked(contest, has_weights);
	case CONTEST_RANKED:   /* ranked.md 4.1 */
		return add(contest, "{ss si sI}", "count", "heads", "seats", 1, "ranks",
		           count_options(contest) - 1);
	}
	return true;
}

/* --- all together ---------------------------------------------------------------------------- */

static enum status complete(const struct jnode *root, uint32_t oldest)
{
	static const char *const TIMES[] = { "members_close", "announce_by", "opens", "closes" };
	const struct jnode asked = jnode_child(root, "format");
	uint32_t format = MANIFEST_FORMAT_NEWEST;
	enum status st = asked.json == NULL ? ST_OK :
	                 jnode_uint(&asked, &format, MANIFEST_FORMAT_1, MANIFEST_FORMAT_NEWEST);
	json_t *contest;
	size_t i;

	for (i = 0; st == ST_OK && i < sizeof(TIMES) / sizeof(TIMES[0]); i++)
		st = complete_time(root, TIMES[i]);
	if (st != ST_OK)
		return st;
	json_array_foreach(json_object_get(root->json, "contests"), i, contest)
		if (!complete_contest(contest, jnode_has_word(root->json, "weights_reveal", "accepted")))
			return ST_NO_MEMORY;
	if (!complete_election(root->json) ||
	    json_object_set_new(root->json, "format", json_sprintf(
		    "kalpis/v%u/manifest", format < oldest ? MANIFEST_FORMAT_NEWEST : format)) != 0)
		return ST_NO_MEMORY;
	return ST_OK;
}

enum status defaults_for_new(const struct jnode *root)
{
	const struct jnode stated = jnode_child(root, "publish_min");
	const uint32_t minimum = minimum_for_definition(root->json, 0);

	if (stated.json != NULL || has(root->json, "belenios"))
		return complete(root, MANIFEST_FORMAT_NEWEST);
	if (minimum < MINIMUM_LEAST)
		return jnode_refuse(&stated, ST_DEFINITION, "the quorum is below %d, and a result of so "
		                    "few ballots can reveal votes: state the fewest votes for which a "
		                    "result is published", MINIMUM_LEAST);
	if (!add(root->json, "{si}", "publish_min", (int)minimum))
		return ST_NO_MEMORY;
	return complete(root, MANIFEST_FORMAT_NEWEST);
}

enum status defaults_for_started(const struct jnode *root)
{
	return complete(root, MANIFEST_FORMAT_4);
}
