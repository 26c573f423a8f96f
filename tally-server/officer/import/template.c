/*
 * template.c: each question becomes a contest, and what has no place in one is refused.
 */
#include "tally-server/officer/import/template.h"

#include "common/base/limits.h"
#include "common/define/jnode.h"
#include "common/define/manifest.h"
#include "common/define/names.h"

#include <stdio.h>
#include <string.h>

static const char *const TEMPLATE_KEYS[] = { "description", "name", "questions", NULL };
static const char *const TEMPLATE_MORE_KEYS[] = { "administrator", "credential_authority", NULL };
static const char *const QUESTION_KEYS[] = { "answers", "max", "min", "question", NULL };
static const char *const QUESTION_MORE_KEYS[] = { "blank", NULL };

/* The one unit and the one style: Belenios asks all voters the same. */
static const char EVERYBODY[] = "all";

struct import {
	const struct template_parties *parties;
	struct template_facts *facts;
	char **out;
};

/* --- questions ------------------------------------------------------------------------------- */

/* Belenios names the kind of every question but the homomorphic. */
static enum status refuse_kind(const struct jnode *at)
{
	struct jnode type = jnode_child(at, "type");
	const char *name;
	enum status st;

	if (!json_is_object(at->json))
		return jnode_refuse(at, ST_FORMAT, "this must be an object, {...}");
	if (type.json == NULL)
		return ST_OK;
	if ((st = jnode_string(&type, &name, LIMIT_TEXT_BYTES)) != ST_OK)
		return st;
	return jnode_refuse(&type, ST_DEFINITION, "questions of the kind \"%s\" cannot be imported: "
	                    "Belenios counts them with a shuffle, which is not supported for imported "
	                    "elections",
	                    name);
}

/* A blank answer, or one that looks like another. */
static enum status refuse_unclear(const struct jnode *list, size_t index)
{
	struct jnode item = jnode_item(list, index);

	if (names_is_blank(json_string_value(item.json)))
		return jnode_refuse(&item, ST_DEFINITION, "this text is blank, so voters would see "
		                    "nothing");
	for (size_t i = 0; i < index; i++)
		if (names_are_alike(json_string_value(json_array_get(list->json, i)),
		                    json_string_value(item.json)))
			return jnode_refuse(&item, ST_DEFINITION, "answers %zu and %zu are identical, so "
			                    "voters could not tell them apart", i + 1, index + 1);
	return ST_OK;
}

static enum status import_answers(json_t *options, const char *language, const struct jnode *at)
{
	struct jnode list = jnode_child(at, "answers");
	size_t count;
	enum status st = jnode_list(&list, &count, LIMIT_OPTIONS);

	for (size_t i = 0; i < count && st == ST_OK; i++) {
		struct jnode item = jnode_item(&list, i);
		const char *text;

		if ((st = jnode_text(&item, &text)) == ST_OK && (st = refuse_unclear(&list, i)) == ST_OK &&
		    json_array_append_new(options,
		                          json_pack("{so s{ss}}", "id", json_sprintf("a%zu", i + 1), "name",
		                                    language, text)) != 0)
			st = ST_NO_MEMORY;
	}
	return st;
}

static enum status import_rule(json_t *contest, const struct jnode *at)
{
	const size_t answers = json_array_size(json_object_get(contest, "options"));
	struct jnode min = jnode_child(at, "min"), max = jnode_child(at, "max");
	struct jnode blank = jnode_child(at, "blank");
	uint32_t least, most;
	bool has_blank = false;
	enum status st;

	if ((st = jnode_uint(&min, &least, 0, UINT32_MAX)) != ST_OK ||
	    (st = jnode_uint(&max, &most, 1, UINT32_MAX)) != ST_OK ||
	    (blank.json != NULL && (st = jnode_bool(&blank, &has_blank)) != ST_OK))
		return st;
	if (least > most)
		return jnode_refuse(&min, ST_DEFINITION, "min is %u, more than max, which is %u", least,
		                    most);
	if (most > answers)
		return jnode_refuse(&max, ST_DEFINITION,
		                    "max (%u) is higher than the number of answers (%zu)", most, answers);
	return json_object_update_new(contest, json_pack("{si si sb}", "min", (int)least, "max",
	                                                 (int)most, "blank", has_blank)) == 0 ?
	           ST_OK :
	           ST_NO_MEMORY;
}

/* Appends a contest, and its id to `ids`. */
static enum status import_question(json_t *contests, json_t *ids, const char *language,
                                   const struct jnode *at)
{
	struct jnode title = jnode_child(at, "question");
	const char *text;
	json_t *contest;
	enum status st;

	if ((st = refuse_kind(at)) != ST_OK ||
	    (st = jnode_keys(at, QUESTION_KEYS, QUESTION_MORE_KEYS)) != ST_OK ||
	    (st = jnode_text(&title, &text)) != ST_OK)
		return st;
	contest = json_pack("{so ss s{ss} s[]}", "id", json_sprintf("q%zu", at->index + 1), "type",
	                    "choose", "title", language, text, "options");
	if (json_array_append_new(contests, contest) != 0 ||
	    json_array_append(ids, json_object_get(contest, "id")) != 0)
		return ST_NO_MEMORY;
	st = import_answers(json_object_get(contest, "options"), language, at);
	return st == ST_OK ? import_rule(contest, at) : st;
}

/* --- what is around them --------------------------------------------------------------------- */

/* Who administers: as the officer said, else as the template does, which may leave it out. */
static enum status name_party(const char **out, const struct jnode *root, const char *key,
                              const char *option)
{
	struct jnode member = jnode_child(root, key);

	if (*out != NULL)
		return ST_OK;
	if (member.json == NULL)
		return jnode_refuse(root, ST_DEFINITION, "the key \"%s\" is missing; the name can be given "
		                    "with %s", key, option);
	return jnode_text(&member, out);
}

/* It has one unit, called as the election, and one style of all contests.  NULL without memory. */
static char *write_definition(const struct template_parties *p, const char *title, json_t *contests,
                              json_t *ids)
{
	json_t *trustees = json_array(), *definition = NULL;
	char *text;

	for (size_t i = 0; i < p->trustees_len; i++)
		(void)json_array_append_new(trustees, json_string(p->trustees[i])); /* counted below */
	/* clang-format off */
	if (json_array_size(trustees) == p->trustees_len)
		definition = json_pack(
			"{si s{ss} s[s] ss s{ss ss} sI sO ss ss sO s[{ss s{ss}}] s[{ss ss sO}]}",
			"format", MANIFEST_FORMAT_NEWEST, "title", p->language, title,
			"languages", p->language, "suite", p->suite,
			"belenios", "administrator", p->administrator, "credential_authority", p->authority,
			"threshold", (json_int_t)p->threshold, "trustees", trustees,
			"registrar", p->registrar, "officer", p->officer, "contests", contests,
			"units", "id", EVERYBODY, "name", p->language, title,
			"styles", "id", EVERYBODY, "unit", EVERYBODY, "contests", ids);
	/* clang-format on */
	text = json_dumps(definition, JSON_INDENT(2));
	json_decref(definition);
	json_decref(trustees);
	return text;
}

static enum status import_all(const struct jnode *root, void *import)
{
	const struct import *im = import;
	struct template_parties p = *im->parties;
	struct jnode name = jnode_child(root, "name"), list = jnode_child(root, "questions");
	struct jnode description = jnode_child(root, "description");
	json_t *contests, *ids;
	const char *title;
	enum status st;

	if ((st = jnode_keys(root, TEMPLATE_KEYS, TEMPLATE_MORE_KEYS)) != ST_OK ||
	    (st = jnode_text(&name, &title)) != ST_OK ||
	    (st = name_party(&p.administrator, root, "administrator", "--administrator")) != ST_OK ||
	    (st = name_party(&p.authority, root, "credential_authority", "--credential-authority")) !=
	        ST_OK)
		return st;
	if (!json_is_string(description.json))
		return jnode_refuse(&description, ST_FORMAT, "this must be a string, \"...\"");
	im->facts->has_description = json_string_length(description.json) > 0;
	contests = json_array();
	ids = json_array();
	st = jnode_list(&list, &im->facts->questions, LIMIT_CONTESTS);
	for (size_t i = 0; i < im->facts->questions && st == ST_OK; i++) {
		struct jnode item = jnode_item(&list, i);

		st = import_question(contests, ids, p.language, &item);
	}
	if (st == ST_OK && (*im->out = write_definition(&p, title, contests, ids)) == NULL)
		st = ST_NO_MEMORY;
	json_decref(contests);
	json_decref(ids);
	return st;
}

enum status template_import(char **out, size_t *len, struct template_facts *facts,
                            struct refusal *why, const void *text, size_t text_len,
                            const struct template_parties *parties)
{
	enum status st;

	*out = NULL;
	*len = 0;
	*facts = (struct template_facts){ .questions = 0 };
	if (text_len > LIMIT_MANIFEST_BYTES)
		return jnode_refuse(&(struct jnode){ .why = why }, ST_LIMIT,
		                    "a template can be at most %d bytes long", LIMIT_MANIFEST_BYTES);
	if ((st = jnode_read(why, text, text_len, import_all,
	                     &(struct import){ parties, facts, out })) == ST_OK)
		*len = strlen(*out);
	return st;
}
