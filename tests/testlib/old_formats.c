/*
 * old_formats.c: gives a test's definition the format that it names. Tests in C call
 * old_formats_compile, and build/cheap/tally-officer gets the wrapper.
 */
#include "tests/unit/lib/old_formats.h"

#include "common/define/defaults.h"
#include "common/define/jnode.h"

#include <string.h>

enum status __wrap_defaults_for_new(const struct jnode *root);
enum status __real_defaults_for_new(const struct jnode *root) __attribute__((weak));

/* Removes the defaults that the format lacks. */
static void take_back(json_t *object, const json_t *given, const char *const *keys)
{
	for (; *keys != NULL; keys++)
		if (json_object_get(given, *keys) == NULL)
			(void)json_object_del(object, *keys);
}

static void set_default(json_t *object, const json_t *given, const char *key, json_int_t value)
{
	if (json_object_get(given, key) == NULL)
		(void)json_object_set_new(object, key, json_integer(value));
}

static void age_contest(json_t *contest, const json_t *given, json_int_t format)
{
	static const char *const OF_2[] = { "count", "too_small", "weight_decimals", NULL };
	static const char *const OF_3[] = { "order", "needed", "needed_of", "seats", "tie", NULL };
	const char *rule = json_string_value(json_object_get(contest, "rule"));

	if (rule == NULL && format < 2)
		take_back(contest, given, OF_2);
	if (rule == NULL && format < 3)
		take_back(contest, given, OF_3);
	if (rule != NULL && strcmp(rule, "stv") == 0 &&
	    json_integer_value(json_object_get(contest, "ranks")) > 3)
		set_default(contest, given, "ranks", 3);
}

/* Formats 1 to 3 differ in their defaults. */
static void age(json_t *root, const json_t *given, json_int_t format)
{
	static const char *const OF_2[] = { "archive_days", "archive_readers", "card_changes",
		                                "engine",       "finish_minutes",  NULL };
	json_t *contest, *changes = json_object_get(given, "card_changes");
	size_t i;

	(void)json_object_set_new(root, "format", json_sprintf("kalpis/v%d/manifest", (int)format));
	if (changes != NULL)
		(void)json_object_set(root, "card_changes", changes);
	if (format < 2) {
		take_back(root, given, OF_2);
		set_default(root, given, "dkg_min_minutes", 0);
		set_default(root, given, "publish_min", 1);
	}
	json_array_foreach(json_object_get(root, "contests"), i, contest)
		age_contest(contest, json_array_get(json_object_get(given, "contests"), i), format);
}

enum status __wrap_defaults_for_new(const struct jnode *root)
{
	const json_int_t format = json_integer_value(json_object_get(root->json, "format"));
	json_t *given;
	enum status st;

	if (format < 1 || format >= MANIFEST_FORMAT_NEWEST)   /* only a wrapped program has __real_ */
		return (__real_defaults_for_new != NULL ? __real_defaults_for_new : defaults_for_new)(root);
	given = json_deep_copy(root->json);
	st = given == NULL ? ST_NO_MEMORY : defaults_for_started(root);
	if (st == ST_OK && format < 4)
		age(root->json, given, format);
	json_decref(given);
	return st;
}

enum status old_formats_compile(struct manifest **out, struct refusal *why, const void *text,
                                size_t len, const struct card_source *cards)
{
	return definition_compile_with(out, why, text, len, cards, __wrap_defaults_for_new);
}
