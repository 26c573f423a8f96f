/*
 * template.c: each question becomes a contest, and what has no place in one is refused.
 */
#include "tally-server/officer/import/template.h"

#include "common/base/limits.h"
#include "common/define/jnode.h"
#include "common/define/manifest.h"
#include "common/define/names.h"
#include "common/text/plain.h"

#include <stdio.h>
#include <stdlib.h>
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
	json_t *definition;
};

/* A member.  Consumes value, NULL among them, which is memory that was not there. */
static enum status put(json_t *object, const char *key, json_t *value)
{
	return json_object_set_new(object, key, value) == 0 ? ST_OK : ST_NO_MEMORY;
}

/* "q1", "a12". */
static enum status put_id(json_t *object, const char *prefix, size_t index)
{
	char id[32];

	(void)snprintf(id, sizeof(id), "%s%zu", prefix, index + 1);
	return put(object, "id", json_string(id));
}

/* A text in the one language. */
static enum status put_text(const struct import *im, json_t *object, const char *key,
                            const char *text)
{
	return put(object, key, json_pack("{s:s}", im->parties->language, text));
}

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

static enum status import_answers(const struct import *im, json_t *contest, size_t *count,
                                  const struct jnode *at)
{
	struct jnode list = jnode_child(at, "answers");
	json_t *options = json_array();
	enum status st = put(contest, "options", options);

	if (st == ST_OK)
		st = jnode_list(&list, count, LIMIT_OPTIONS);
	for (size_t i = 0; i < *count && st == ST_OK; i++) {
		struct jnode item = jnode_item(&list, i);
		const char *text;
		json_t *option;

		if ((st = jnode_text(&item, &text)) != ST_OK ||
		    (st = refuse_unclear(&list, i)) != ST_OK)
			return st;
		option = json_object();
		if (json_array_append_new(options, option) != 0)
			return ST_NO_MEMORY;
		if ((st = put_id(option, "a", i)) == ST_OK)
			st = put_text(im, option, "name", text);
	}
	return st;
}

static enum status import_rule(json_t *contest, size_t answers, const struct jnode *at)
{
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
		return jnode_refuse(&max, ST_DEFINITION, "max (%u) is higher than the number of answers "
		                    "(%zu)", most,
		                    answers);
	if ((st = put(contest, "min", json_integer(least))) == ST_OK &&
	    (st = put(contest, "max", json_integer(most))) == ST_OK)
		st = put(contest, "blank", json_boolean(has_blank));
	return st;
}

static enum status import_question(const struct import *im, json_t *contest, size_t index,
                                   const struct jnode *at)
{
	struct jnode title = jnode_child(at, "question");
	const char *text;
	size_t answers = 0;
	enum status st;

	if ((st = refuse_kind(at)) != ST_OK ||
	    (st = jnode_keys(at, QUESTION_KEYS, QUESTION_MORE_KEYS)) != ST_OK ||
	    (st = jnode_text(&title, &text)) != ST_OK ||
	    (st = put_id(contest, "q", index)) != ST_OK ||
	    (st = put(contest, "type", json_string("choose"))) != ST_OK ||
	    (st = put_text(im, contest, "title", text)) != ST_OK ||
	    (st = import_answers(im, contest, &answers, at)) != ST_OK)
		return st;
	return import_rule(contest, answers, at);
}

static enum status import_questions(const struct import *im, const struct jnode *root)
{
	struct jnode list = jnode_child(root, "questions");
	json_t *contests = json_array();
	enum status st = put(im->definition, "contests", contests);

	if (st == ST_OK)
		st = jnode_list(&list, &im->facts->questions, LIMIT_CONTESTS);
	for (size_t i = 0; i < im->facts->questions && st == ST_OK; i++) {
		struct jnode item = jnode_item(&list, i);
		json_t *contest = json_object();

		if (json_array_append_new(contests, contest) != 0)
			return ST_NO_MEMORY;
		st = import_question(im, contest, i, &item);
	}
	return st;
}

/* --- what is around them --------------------------------------------------------------------- */

/* Who administers: as the officer said, else as the template does, which may leave it out. */
static enum status name_party(const char **out, const struct jnode *root, const char *key,
                              const char *said, const char *option)
{
	struct jnode member = jnode_child(root, key);

	*out = said;
	if (said != NULL)
		return ST_OK;
	if (member.json == NULL)
		return jnode_refuse(root, ST_DEFINITION, "the key \"%s\" is missing; the name can be given "
		                    "with %s", key, option);
	return jnode_text(&member, out);
}

static enum status import_about(const struct import *im, const struct jnode *root)
{
	struct jnode name = jnode_child(root, "name");
	struct jnode description = jnode_child(root, "description");
	const char *title, *who, *registrar;
	enum status st;

	if ((st = jnode_keys(root, TEMPLATE_KEYS, TEMPLATE_MORE_KEYS)) != ST_OK ||
	    (st = jnode_text(&name, &title)) != ST_OK ||
	    (st = name_party(&who, root, "administrator", im->parties->administrator,
	                     "--administrator")) != ST_OK ||
	    (st = name_party(&registrar, root, "credential_authority", im->parties->authority,
	                     "--credential-authority")) != ST_OK)
		return st;
	if (!json_is_string(description.json))
		return jnode_refuse(&description, ST_FORMAT, "this must be a string, \"...\"");
	im->facts->has_description = json_string_length(description.json) > 0;
	if ((st = put(im->definition, "format", json_integer(MANIFEST_FORMAT_NEWEST))) != ST_OK ||
	    (st = put_text(im, im->definition, "title", title)) != ST_OK ||
	    (st = put(im->definition, "languages", json_pack("[s]", im->parties->language))) != ST_OK ||
	    (st = put(im->definition, "suite", json_string(im->parties->suite))) != ST_OK)
		return st;
	return put(im->definition, "belenios", json_pack("{s:s, s:s}", "administrator", who,
	                                                 "credential_authority", registrar));
}

static enum status put_parties(const struct import *im)
{
	const struct template_parties *p = im->parties;
	json_t *trustees = json_array();
	enum status st = put(im->definition, "threshold", json_integer(p->threshold));

	if (st != ST_OK) {
		json_decref(trustees);
		return st;
	}
	if ((st = put(im->definition, "trustees", trustees)) != ST_OK)
		return st;
	for (size_t i = 0; i < p->trustees_len; i++)
		if (json_array_append_new(trustees, json_string(p->trustees[i])) != 0)
			return ST_NO_MEMORY;
	if ((st = put(im->definition, "registrar", json_string(p->registrar))) == ST_OK)
		st = put(im->definition, "officer", json_string(p->officer));
	return st;
}

/* One unit, called as the election, and one style of all contests. */
static enum status put_style(const struct import *im)
{
	json_t *contests = json_array();
	json_t *title = json_object_get(im->definition, "title");
	const json_t *list = json_object_get(im->definition, "contests");
	enum status st;

	st = put(im->definition, "units",
	         json_pack("[{s:s, s:O}]", "id", EVERYBODY, "name", title));
	if (st == ST_OK)
		st = put(im->definition, "styles",
		         json_pack("[{s:s, s:s, s:O}]", "id", EVERYBODY, "unit", EVERYBODY, "contests",
		                   contests));
	for (size_t i = 0; i < json_array_size(list) && st == ST_OK; i++) {
		const json_t *contest = json_array_get(list, i);

		if (json_array_append(contests, json_object_get(contest, "id")) != 0)
			st = ST_NO_MEMORY;
	}
	json_decref(contests);
	return st;
}

static enum status import_all(const struct import *im, const struct jnode *root)
{
	enum status st;

	if (im->definition == NULL)
		return ST_NO_MEMORY;
	if ((st = import_about(im, root)) != ST_OK ||
	    (st = put_parties(im)) != ST_OK ||
	    (st = import_questions(im, root)) != ST_OK)
		return st;
	return put_style(im);
}

static enum status import_text(char **out, const struct import *im, struct jnode *root,
                               const char *text, size_t len)
{
	enum status st = jnode_parse(root, root->why, text, len);

	if (st != ST_OK)
		return st;
	if ((st = import_all(im, root)) == ST_OK &&
	    (*out = json_dumps(im->definition, JSON_INDENT(2))) == NULL)
		st = ST_NO_MEMORY;
	json_decref(root->json);
	if (st != ST_OK && st != ST_NO_MEMORY)
		root->why->line = refusal_line(text, len, root->why->path);
	return st;
}

enum status template_import(char **out, size_t *len, struct template_facts *facts,
                            struct refusal *why, const void *text, size_t text_len,
                            const struct template_parties *parties)
{
	struct refusal local;
	struct jnode root = { .why = why == NULL ? &local : why };
	struct import im = { .parties = parties, .facts = facts };
	char *plain;
	size_t plain_len;
	enum status st, is_plain;

	*out = NULL;
	*len = 0;
	*facts = (struct template_facts){ .questions = 0 };
	if (text_len > LIMIT_MANIFEST_BYTES)
		return jnode_refuse(&root, ST_LIMIT, "a template can be at most %d bytes long",
		                    LIMIT_MANIFEST_BYTES);
	st = is_plain = plain_copy(&plain, &plain_len, text, text_len, PLAIN_COMPOSED);
	if (st != ST_NO_MEMORY) {   /* of what is not plain the parser names the byte and its line */
		im.definition = json_object();
		st = import_text(out, &im, &root, is_plain == ST_OK ? plain : text,
		                 is_plain == ST_OK ? plain_len : text_len);
		json_decref(im.definition);
	}
	free(plain);
	if (st == ST_NO_MEMORY)
		return jnode_refuse(&(struct jnode){ .why = why }, st, "not enough memory");
	if (st == ST_OK)
		*len = strlen(*out);
	return st;
}
