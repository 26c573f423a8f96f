/*
 * names.c: rejects definitions with blank names, or with options whose names differ only in white
 * space.
 */
#include "common/define/names.h"

#include "common/define/jnode.h"
#include "common/text/unicode.h"

#include <string.h>
#include <strings.h>

/* --- comparing names ------------------------------------------------------------------------- */

static bool is_white(uint32_t code)
{
	return code == ' ' || code == '\t' || code == '\r' || code == '\n' || code == 0xa0 ||
	       (code >= 0x2000 && code <= 0x200a) || code == 0x202f || code == 0x205f ||
	       code == 0x3000;
}

/* Returns the next code point and advances *name.  A run of white space between words is returned
 * as one ' '.  Returns 0 at the end. */
static uint32_t next_seen(const char **name)
{
	bool was_white = false;

	for (;;) {
		uint32_t code = 0;
		size_t step = unicode_next(&code, *name, strlen(*name));

		if (**name == '\0')
			return 0;
		if (step > 0 && !is_white(code)) {
			if (was_white)
				return ' ';
			*name += step;
			return code;
		}
		was_white = true;
		*name += step > 0 ? step : 1;
	}
}

static const char *skip_white(const char *name)
{
	uint32_t code = 0;
	size_t step;

	while ((step = unicode_next(&code, name, strlen(name))) > 0 && is_white(code))
		name += step;
	return name;
}

bool names_is_blank(const char *name)
{
	return *skip_white(name) == '\0';
}

bool names_are_alike(const char *one, const char *other)
{
	const char *a = skip_white(one), *b = skip_white(other);
	uint32_t seen;

	do {
		seen = next_seen(&a);
		if (seen != next_seen(&b))
			return false;
	} while (seen != 0);
	return true;
}

const char *names_answer(const char *name)
{
	static const char *const ANSWERS[][12] = {
		{ "yes", "for", "in favour", "in favor", "approve", "ja", "dafür", "oui", "pour", "sí",
		  "a favor" },
		{ "no", "against", "reject", "nein", "dagegen", "non", "contre", "en contra" },
		{ "abstain", "abstention", "enthaltung", "abstención" },
	};

	for (size_t i = 0; i < sizeof(ANSWERS) / sizeof(ANSWERS[0]); i++)
		for (const char *const *word = ANSWERS[i]; *word != NULL; word++)
			if (strcasecmp(name, *word) == 0)
				return ANSWERS[i][0];
	return "";
}

/* --- checking a definition ------------------------------------------------------------------- */

/* Checks that none of a text's translations is blank. */
static enum status check_text(const struct jnode *at)
{
	const char *language;
	json_t *value;

	json_object_foreach(at->json, language, value) {
		struct jnode text = jnode_child(at, language);

		if (names_is_blank(json_string_value(value)))
			return jnode_refuse(&text, ST_DEFINITION, "this text is blank, so voters would see "
			                    "nothing");
	}
	return ST_OK;
}

static enum status compare(const struct jnode *one, const struct jnode *other, size_t number)
{
	const char *language;
	json_t *value;

	json_object_foreach(one->json, language, value) {
		const json_t *twin = json_object_get(other->json, language);
		struct jnode text = jnode_child(one, language);

		if (json_is_string(twin) &&
		    names_are_alike(json_string_value(value), json_string_value(twin)))
			return jnode_refuse(&text, ST_DEFINITION, "option %zu has the same name, so voters "
			                    "could not tell them apart", number);
	}
	return ST_OK;
}

static enum status check_options(const struct jnode *contest)
{
	struct jnode list = jnode_child(contest, "options");
	enum status st = ST_OK;

	for (size_t i = 0; i < json_array_size(list.json) && st == ST_OK; i++) {
		struct jnode option = jnode_item(&list, i), name = jnode_child(&option, "name");

		st = check_text(&name);
		for (size_t j = 0; j < i && st == ST_OK; j++) {
			struct jnode before = jnode_item(&list, j), twin = jnode_child(&before, "name");

			st = compare(&name, &twin, j + 1);
		}
	}
	return st;
}

/* Applies check_text to `member` of each item in the list root[key]. */
static enum status check_all(const struct jnode *root, const char *key, const char *member)
{
	struct jnode list = jnode_child(root, key);
	enum status st = ST_OK;

	for (size_t i = 0; i < json_array_size(list.json) && st == ST_OK; i++) {
		struct jnode item = jnode_item(&list, i), text = jnode_child(&item, member);

		st = check_text(&text);
	}
	return st;
}

/* Verifiers recognise a motion by its options' ids (slate.md 1.5), but voters by their names. */
static enum status check_motion(const struct jnode *contest)
{
	const json_t *options = json_object_get(contest->json, "options"), *option;
	bool has_yes = false, has_no = false, has_ids = true;
	size_t i;

	json_array_foreach(options, i, option) {
		void *first = json_object_iter(json_object_get(option, "name"));
		const char *answer = names_answer(json_string_value(json_object_iter_value(first)));
		const bool is_yes = strcmp(answer, "yes") == 0, is_no = strcmp(answer, "no") == 0;

		if ((is_yes && !has_yes) || (is_no && !has_no))
			has_ids &= strcmp(json_string_value(json_object_get(option, "id")), answer) == 0;
		has_yes |= is_yes;
		has_no |= is_no;
	}
	return !has_yes || !has_no || has_ids ? ST_OK :
	       jnode_refuse(contest, ST_DEFINITION, "give this motion's options the ids \"yes\" and "
	                    "\"no\", or \"if_declined\" could reverse its outcome");
}

static enum status check_contests(const struct jnode *root, const char *key)
{
	struct jnode contests = jnode_child(root, key);
	enum status st = check_all(root, key, "title");

	for (size_t i = 0; i < json_array_size(contests.json) && st == ST_OK; i++) {
		struct jnode contest = jnode_item(&contests, i);

		st = check_options(&contest);
		if (st == ST_OK && json_object_get(root->json, "if_declined") != NULL)
			st = check_motion(&contest);
	}
	return st;
}

static enum status check_tree(const struct jnode *root, void *unused)
{
	struct jnode title = jnode_child(root, "title");
	enum status st;

	(void)unused;
	if ((st = check_text(&title)) != ST_OK ||
	    (st = check_all(root, "units", "name")) != ST_OK ||
	    (st = check_contests(root, "contests")) != ST_OK)
		return st;
	return check_contests(root, "uncontested");
}

enum status names_check(struct refusal *why, const void *text, size_t len)
{
	return jnode_read(why, text, len, check_tree, NULL);
}

bool names_has_key(const void *text, size_t len, size_t contest, const char *key, const char *item)
{
	json_t *root = json_loadb(text, len, 0, NULL);
	const json_t *value = json_object_get(
		json_array_get(json_object_get(root, "contests"), contest), key);
	bool is_found = value != NULL && item == NULL;

	for (size_t i = 0; item != NULL && i < json_array_size(value); i++) {
		const char *listed = json_string_value(json_array_get(value, i));

		is_found |= listed != NULL && strcmp(listed, item) == 0;
	}
	json_decref(root);
	return is_found;
}
