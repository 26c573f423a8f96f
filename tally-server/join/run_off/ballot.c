/*
 * ballot.c: edits the first election's definition into that of its run-off (ballot.h).
 */
#include "tally-server/join/run_off/ballot.h"

#include "common/explain/result_words.h"
#include "common/words/words.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Keys of the election that a run-off lacks, and keys of a contest or an option that it keeps. */
static const char *const DROPPED[] = { "uncontested", "if_declined",   "previous",
	                                   "opens",       "closes",        "closing",
	                                   "announce_by", "members_close", NULL };
static const char *const CONTEST_KEYS[] = {
	"id",    "description", "link",   "count",         "too_small",       "weight_name",
	"order", "tie",         "quorum", "quorum_weight", "weight_decimals", NULL
};
static const char *const OPTION_KEYS[] = { "id", "description", "link", "picture", NULL };

static bool is_choice(const struct manifest_contest *c)
{
	switch (c->type) {
	case CONTEST_CHOOSE:
		return true;
	case CONTEST_SCORE:
	case CONTEST_RANKED:
		break;
	}
	return false;
}

bool run_off_ballot_has(struct run_off *out, const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;

	if (!c->has_outcome || c->is_annulled || c->waits_for != MANIFEST_NONE || result_is_motion(c) ||
	    rule->budget.amount > 0 || rule->apportion.method != METHOD_NONE ||
	    rule->categories_len > 0 || run_off_has_ruling(c))
		return false;
	run_off_find(out, c);
	return out->len > out->seats &&
	       (out->is_for_tie ? !c->contest->is_tie_by_lot : is_choice(c->contest));
}

/* --- the definition -------------------------------------------------------------------------- */

/* Remembers a failure, which can only be a lack of memory. */
struct edit {
	const struct manifest *manifest;
	bool has_failed;
};

/* Consumes the value. */
static void put(struct edit *e, json_t *object, const char *key, json_t *value)
{
	e->has_failed |= json_object_set_new(object, key, value) != 0;
}

static void append(struct edit *e, json_t *array, json_t *value)
{
	e->has_failed |= json_array_append_new(array, value) != 0;
}

static void copy_keys(struct edit *e, json_t *to, const json_t *from, const char *const *keys)
{
	for (; *keys != NULL; keys++)
		if (json_object_get(from, *keys) != NULL)
			put(e, to, *keys, json_incref(json_object_get(from, *keys)));
}

/* A title that is marked already, or has no room, stays as it is. */
static json_t *localised(struct edit *e, const struct manifest_text *text, bool is_title)
{
	json_t *all = json_object();

	for (uint16_t i = 0; i < e->manifest->languages_len; i++) {
		const char *language = e->manifest->languages[i];
		char mark[LIMIT_TEXT_BYTES], marked[2 * LIMIT_TEXT_BYTES];

		(void)snprintf(mark, sizeof(mark), words_in(language, "Run-off: %s"), "");
		(void)snprintf(marked, sizeof(marked), words_in(language, "Run-off: %s"), text->in[i]);
		put(e, all, language,
		    json_string(is_title && strncmp(text->in[i], mark, strlen(mark)) != 0 &&
		                        strlen(marked) <= LIMIT_TEXT_BYTES ?
		                    marked :
		                    text->in[i]));
	}
	return all;
}

/* The names come from the chain, which has those of late candidates. */
static json_t *options_of(struct edit *e, const json_t *first, const struct result_contest *c,
                          const struct run_off *next)
{
	json_t *options = json_array();

	for (uint16_t i = 0; i < next->len; i++) {
		json_t *option = json_object();

		copy_keys(e, option, json_array_get(json_object_get(first, "options"), next->options[i]),
		          OPTION_KEYS);
		put(e, option, "name", localised(e, &c->contest->options[next->options[i]].name, false));
		append(e, options, option);
	}
	return options;
}

/* Voters choose in a run-off, also after a ranking or points.  They may then leave it blank. */
static json_t *contest_of(struct edit *e, const json_t *first, const struct result_contest *c,
                          const struct run_off *next)
{
	static const char *const MAJORITY[] = { "needed", "needed_of", NULL };
	static const char *const MINIMUM[] = { "min_votes", NULL };
	const bool was_choice = is_choice(c->contest);
	json_t *contest = json_object();

	copy_keys(e, contest, first, CONTEST_KEYS);
	put(e, contest, "title", localised(e, &c->contest->title, true));
	put(e, contest, "type", json_string("choose"));
	put(e, contest, "seats", json_integer(next->seats));
	put(e, contest, "max", json_integer(next->seats));
	put(e, contest, "min", json_integer(!was_choice || c->contest->min > 0));
	put(e, contest, "blank", json_boolean(!was_choice || c->contest->blank));
	put(e, contest, "needed", json_string("most"));
	if (!next->is_for_tie)
		copy_keys(e, contest, first, MINIMUM);
	if (next->keeps_majority)
		copy_keys(e, contest, first, MAJORITY);
	put(e, contest, "options", options_of(e, first, c, next));
	return contest;
}

static bool has_contest(const json_t *contests, const json_t *id)
{
	for (size_t i = 0; i < json_array_size(contests); i++)
		if (json_equal(json_object_get(json_array_get(contests, i), "id"), id))
			return true;
	return false;
}

/* A style cannot be empty, so one without a run-off is left out. */
static void trim_styles(json_t *styles, const json_t *contests)
{
	for (size_t i = json_array_size(styles); i-- > 0;) {
		json_t *ids = json_object_get(json_array_get(styles, i), "contests");

		for (size_t k = json_array_size(ids); k-- > 0;)
			if (!has_contest(contests, json_array_get(ids, k)))
				(void)json_array_remove(ids, k);
		if (json_array_size(ids) == 0)
			(void)json_array_remove(styles, i);
	}
}

static enum status edit_definition(json_t *root, const struct result *r)
{
	struct edit e = { .manifest = r->manifest };
	const json_t *first = json_object_get(root, "contests");
	json_t *contests = json_array();
	struct run_off next;

	for (uint16_t i = 0; i < r->contests_len; i++)
		if (run_off_ballot_has(&next, &r->contests[i]))
			append(&e, contests, contest_of(&e, json_array_get(first, i), &r->contests[i], &next));
	trim_styles(json_object_get(root, "styles"), contests);
	put(&e, root, "contests", contests);
	put(&e, root, "title", localised(&e, &r->manifest->title, true));
	for (const char *const *key = DROPPED; *key != NULL; key++)
		(void)json_object_del(root, *key);
	return e.has_failed ? ST_NO_MEMORY : ST_OK;
}

/* --- the list of people ---------------------------------------------------------------------- */

static enum status write_all(char **out, size_t *len, const struct people *people,
                             const json_t *root, const char *language)
{
	FILE *f = open_memstream(out, len);
	bool is_written;

	if (f == NULL)
		return ST_NO_MEMORY;
	(void)fprintf(f, "title\t%s\n",
	              json_string_value(json_object_get(json_object_get(root, "title"), language)));
	for (const struct person *p = people->list; p < people->list + people->count; p++)
		(void)fprintf(f, "%s\t%s\t%s\n", people_role_name(p->role), p->name, p->phone);
	(void)fputc('\n', f);
	is_written = json_dumpf(root, f, JSON_INDENT(2)) == 0;
	return fclose(f) == 0 && is_written ? ST_OK : ST_NO_MEMORY;
}

enum status run_off_ballot_write(char **out, size_t *len, const struct people *people,
                                 const struct result *r)
{
	static const char MARK[] = "\xef\xbb\xbf";
	const size_t skipped = strncmp(people->definition, MARK, strlen(MARK)) == 0 ? strlen(MARK) : 0;
	json_t *root = json_loadb(people->definition + skipped, people->definition_len - skipped, 0,
	                          NULL);
	enum status st = root == NULL ? ST_FORMAT : edit_definition(root, r);

	*out = NULL;
	if (st == ST_OK)
		st = write_all(out, len, people, root, r->manifest->languages[0]);
	json_decref(root);
	return st;
}
