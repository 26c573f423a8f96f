/*
 * ballotdef.c: reads the contests, candidates and districts of a NIST ballot definition, and
 * reports what Kalpis cannot represent.
 */
#include "tally-server/officer/import/ballotdef.h"

#include "common/base/fault.h"
#include "common/define/jnode.h"
#include "common/text/bounded.h"
#include "common/text/plain.h"
#include "common/text/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LIST_MAX = 100000, DEPTH = 4, WORDS_MAX = 1 << 16 };

struct reading {
	struct plan *p;
	struct ballotdef_facts *facts;
	struct jnode root;
	struct jnode election;
	const char *unit_id[LIMIT_UNITS];      /* the "@id" in the file */
	const char *contest_id[LIMIT_CONTESTS];
};

/* Whether the object's "@type" is "BallotDefinition." followed by type. */
static bool is_a(const struct jnode *at, const char *type)
{
	const char *name = json_string_value(json_object_get(at->json, "@type"));

	return name != NULL && strncmp(name, "BallotDefinition.", 17) == 0 &&
	       strcmp(name + 17, type) == 0;
}

/* The element of a list with this "@id". */
static bool find(struct jnode *out, const struct jnode *list, const char *id)
{
	for (size_t i = 0; id != NULL && i < json_array_size(list->json); i++) {
		*out = jnode_item(list, i);
		if (jnode_has_word(out->json, "@id", id))
			return true;
	}
	return false;
}

/* --- texts ----------------------------------------------------------------------------------- */

/* Returns the index of the language with this tag, or LIMIT_LANGUAGES if the plan lacks it. With
 * is_new, which is set for the election's title, a missing language is added if there is space. */
static uint16_t language_at(struct reading *r, const char *tag, bool is_new)
{
	struct plan *p = r->p;

	for (uint16_t i = 0; i < p->languages; i++)
		if (strcasecmp(p->language[i], tag) == 0)
			return i;
	if (!is_new || p->languages == LIMIT_LANGUAGES)
		return LIMIT_LANGUAGES;
	p->language[p->languages] = arena_text(&p->arena, tag);
	return p->language[p->languages] == NULL ? LIMIT_LANGUAGES : p->languages++;
}

/* Read a text, collapsing each run of white space into one space, because texts in these files are
 * often indented. ST_LIMIT: it is too long for a ballot. */
static enum status read_words(char out[static LIMIT_TEXT_BYTES + 1], const struct jnode *at)
{
	const char *text;
	enum text_flaw flaw;
	size_t len = 0;
	enum status st = jnode_string(at, &text, WORDS_MAX);

	for (; st == ST_OK && *text != '\0'; text++) {
		bool is_blank = strchr(" \t\r\n", *text) != NULL;

		if (is_blank && (len == 0 || out[len - 1] == ' '))
			continue;
		if (len == LIMIT_TEXT_BYTES)
			return jnode_refuse(at, ST_LIMIT, "this is longer than %d bytes", LIMIT_TEXT_BYTES);
		out[len++] = is_blank ? ' ' : *text;
	}
	len -= len > 0 && out[len - 1] == ' ';
	out[len] = '\0';
	if (st == ST_OK && (flaw = text_flaw(out, len, NULL)) != TEXT_FINE)
		return jnode_refuse(at, ST_FORMAT, "this text %s", fault_word(text_flaw_phrase(flaw)));
	return st == ST_OK && len == 0 ? jnode_refuse(at, ST_FORMAT, "this text is empty") : st;
}

/* Reads a NIST InternationalizedText, which is a list of translations, into out. */
static enum status read_text(struct reading *r, struct manifest_text *out, const struct jnode *at,
                             bool is_new)
{
	struct jnode list = jnode_child(at, "Text");
	size_t count;
	enum status st = jnode_list(&list, &count, LIST_MAX);

	for (size_t i = 0; st == ST_OK && i < count; i++) {
		struct jnode item = jnode_item(&list, i);
		struct jnode tag = jnode_child(&item, "Language"), words = jnode_child(&item, "Content");
		char text[LIMIT_TEXT_BYTES + 1];
		const char *language;
		uint16_t index;

		if ((st = jnode_string(&tag, &language, LIMIT_LANGUAGE_BYTES)) != ST_OK ||
		    (st = read_words(text, &words)) != ST_OK)
			return st;
		index = language_at(r, language, is_new);
		if (index < LIMIT_LANGUAGES && (out->in[index] = arena_text(&r->p->arena, text)) == NULL)
			return ST_NO_MEMORY;
	}
	return st;
}

/* Use BallotTitle, which is meant for voters, or else the contest's Name. */
static enum status read_title(struct reading *r, struct plan_contest *c, const struct jnode *at)
{
	struct jnode title = jnode_child(at, "BallotTitle"), name = jnode_child(at, "Name");
	char text[LIMIT_TEXT_BYTES + 1];
	enum status st;

	if (title.json != NULL)
		return read_text(r, &c->title, &title, false);
	if ((st = read_words(text, &name)) != ST_OK)
		return st;
	c->title.in[0] = arena_text(&r->p->arena, text);
	return c->title.in[0] == NULL ? ST_NO_MEMORY : ST_OK;
}

/* Append the measure's text to a title such as "Proposition 1", if both fit. */
static enum status add_full_text(struct reading *r, struct plan_contest *c, const struct jnode *at)
{
	struct jnode full = jnode_child(at, "FullText"), summary = jnode_child(at, "SummaryText");
	struct manifest_text more = { { NULL } };
	char both[LIMIT_TEXT_BYTES + 1];
	enum status st;

	if (full.json == NULL)
		full = summary;
	if (full.json == NULL)
		return ST_OK;
	full.why = NULL;   /* an unusable text is counted, not rejected */
	st = read_text(r, &more, &full, false);
	for (uint16_t i = 0; st == ST_OK && i < r->p->languages; i++) {
		if (more.in[i] == NULL || c->title.in[i] == NULL)
			continue;
		if (!bounded_printf(both, sizeof(both), "%s: %s", c->title.in[i], more.in[i]))
			st = ST_LIMIT;
		else if ((more.in[i] = arena_text(&r->p->arena, both)) == NULL)
			return ST_NO_MEMORY;
	}
	r->facts->long_texts += st != ST_OK;
	for (uint16_t i = 0; st == ST_OK && i < r->p->languages; i++)
		if (more.in[i] != NULL && c->title.in[i] != NULL)
			c->title.in[i] = more.in[i];
	return ST_OK;
}

/* --- candidates ------------------------------------------------------------------------------ */

/* Appends a candidate to an option's name, which becomes "Ada Lovelace" or, if several candidates
 * run together on a ticket, "Ada Lovelace / Alan Turing". */
static enum status add_candidate(struct reading *r, struct manifest_text *name,
                                 const struct jnode *at)
{
	struct jnode list = jnode_child(&r->election, "Candidate"), who, words;
	struct manifest_text one = { { NULL } };
	enum status st;

	if (!find(&who, &list, json_string_value(at->json)))
		return jnode_refuse(at, ST_FORMAT, "there is no such candidate");
	words = jnode_child(&who, "BallotName");
	if ((st = read_text(r, &one, &words, false)) != ST_OK)
		return st;
	for (uint16_t i = 0; i < r->p->languages; i++) {
		const char *text = one.in[i] == NULL ? one.in[0] : one.in[i];   /* rarely translated */
		char both[2 * LIMIT_TEXT_BYTES + 8];

		if (name->in[i] != NULL && text != NULL) {
			(void)snprintf(both, sizeof(both), "%s / %s", name->in[i], text);
			text = arena_text(&r->p->arena, both);
		}
		name->in[i] = text;
	}
	return ST_OK;
}

/* The party that endorses the option, or else the party of its first candidate, or NULL. */
static const char *party_of(const struct reading *r, const struct jnode *option)
{
	struct jnode endorsed = jnode_child(option, "EndorsementPartyIds");
	struct jnode ids = jnode_child(option, "CandidateIds"), who;
	struct jnode list = jnode_child(&r->election, "Candidate");

	if (json_array_size(endorsed.json) > 0)
		return json_string_value(json_array_get(endorsed.json, 0));
	return find(&who, &list, json_string_value(json_array_get(ids.json, 0))) ?
	       json_string_value(json_object_get(who.json, "PartyId")) : NULL;
}

/* Append the party, as in "Ada Lovelace (Blue Party)". */
static enum status add_party(struct reading *r, struct manifest_text *name,
                             const struct jnode *option)
{
	struct jnode parties = jnode_child(&r->root, "Party"), party, words;
	struct manifest_text of = { { NULL } };
	enum status st;

	if (!find(&party, &parties, party_of(r, option)))
		return ST_OK;
	words = jnode_child(&party, "Name");
	if ((st = read_text(r, &of, &words, false)) != ST_OK)
		return st;
	for (uint16_t i = 0; i < r->p->languages; i++) {
		char both[3 * LIMIT_TEXT_BYTES];

		if (name->in[i] == NULL || of.in[i] == NULL)
			continue;
		(void)snprintf(both, sizeof(both), "%s (%s)", name->in[i], of.in[i]);
		if ((name->in[i] = arena_text(&r->p->arena, both)) == NULL)
			return ST_NO_MEMORY;
	}
	return ST_OK;
}

static enum status read_option(struct reading *r, struct plan_contest *c, const struct jnode *at,
                               bool *has_write_in)
{
	struct jnode selection = jnode_child(at, "Selection"), who = jnode_child(at, "CandidateIds");
	struct plan_option *o = &c->option[c->options];
	size_t count;
	enum status st;

	if (json_is_true(json_object_get(at->json, "IsWriteIn"))) {
		*has_write_in = true;
		return ST_OK;
	}
	if (selection.json != NULL) {
		st = read_text(r, &o->name, &selection, false);
	} else {
		if ((st = jnode_list(&who, &count, 8)) != ST_OK)
			return st;
		for (size_t i = 0; st == ST_OK && i < count; i++) {
			struct jnode id = jnode_item(&who, i);

			st = add_candidate(r, &o->name, &id);
		}
		if (st == ST_OK)
			st = add_party(r, &o->name, at);
	}
	if (st == ST_OK)
		c->options++;
	return st;
}

/* --- contests -------------------------------------------------------------------------------- */

/* Accept only contests that are counted by adding one vote per choice. */
static enum status check_kind(const struct jnode *at)
{
	static const char COUNTED[] = "|approval|majority|n-of-m|plurality|super-majority|";
	struct jnode way = jnode_child(at, "VoteVariation"), type = jnode_child(at, "@type");
	char wanted[64];
	const char *name;
	enum status st;

	if (!is_a(at, "CandidateContest") && !is_a(at, "BallotMeasureContest") &&
	    !is_a(at, "RetentionContest"))
		return jnode_refuse(&type, ST_DEFINITION, "contests that fill in other contests "
		                    "(straight-party voting) are not supported");
	if (way.json == NULL)
		return ST_OK;
	if ((st = jnode_string(&way, &name, 32)) != ST_OK)
		return st;
	(void)snprintf(wanted, sizeof(wanted), "|%s|", name);
	return strstr(COUNTED, wanted) != NULL ? ST_OK :
	       jnode_refuse(&way, ST_DEFINITION, "the counting method \"%s\" is not supported, because "
	                    "its votes cannot be added up while encrypted", name);
}

static enum status read_contest(struct reading *r, struct plan_contest *c, const struct jnode *at)
{
	/* Drafts of the standard name this list ContestSelection. */
	struct jnode options = jnode_child(at, "ContestOption"), most = jnode_child(at, "VotesAllowed");
	bool has_write_in = false;
	size_t count;
	enum status st;

	if (options.json == NULL)
		options = jnode_child(at, "ContestSelection");
	if ((st = check_kind(at)) != ST_OK || (st = read_title(r, c, at)) != ST_OK ||
	    (st = add_full_text(r, c, at)) != ST_OK ||
	    (st = jnode_list(&options, &count, LIMIT_OPTIONS)) != ST_OK)
		return st;
	for (size_t i = 0; st == ST_OK && i < count; i++) {
		struct jnode item = jnode_item(&options, i);

		st = read_option(r, c, &item, &has_write_in);
	}
	c->max = 1;
	if (st == ST_OK && most.json != NULL)
		st = jnode_uint(&most, &c->max, 1, 1000);
	if (st == ST_OK && c->options == 0)
		return jnode_refuse(&options, ST_DEFINITION, "this contest has no candidates");
	c->max = c->max > c->options ? c->options : c->max;
	r->facts->write_ins += has_write_in;
	return st;
}

static enum status read_contests(struct reading *r)
{
	struct jnode list = jnode_child(&r->election, "Contest");
	size_t count;
	enum status st = jnode_list(&list, &count, LIMIT_CONTESTS);

	for (size_t i = 0; st == ST_OK && i < count; i++) {
		struct jnode item = jnode_item(&list, i);
		struct jnode id = jnode_child(&item, "@id");

		if ((st = jnode_string(&id, &r->contest_id[i], LIMIT_TEXT_BYTES)) == ST_OK &&
		    (st = read_contest(r, &r->p->contest[i], &item)) == ST_OK)
			r->p->contests++;
	}
	return st;
}

/* --- ballot styles --------------------------------------------------------------------------- */

/* Collect a ballot style's contests, including those nested under headers. */
static enum status read_content(const struct reading *r, uint64_t *contests, const struct jnode *at)
{
	struct jnode list[DEPTH] = { jnode_child(at, "OrderedContent") }, item[DEPTH];
	size_t next[DEPTH] = { 0 }, depth = 1;

	while (depth > 0) {
		struct jnode *here = &item[depth - 1];
		const char *id;
		uint16_t c = 0;

		if (next[depth - 1] == json_array_size(list[depth - 1].json)) {
			depth--;
			continue;
		}
		*here = jnode_item(&list[depth - 1], next[depth - 1]++);
		if (json_object_get(here->json, "OrderedContent") != NULL) {
			if (depth == DEPTH)
				return jnode_refuse(here, ST_LIMIT, "headers are nested too deeply");
			list[depth] = jnode_child(here, "OrderedContent");
			next[depth++] = 0;
			continue;
		}
		if ((id = json_string_value(json_object_get(here->json, "ContestId"))) == NULL)
			continue;   /* a header without content */
		while (c < r->p->contests && strcmp(r->contest_id[c], id) != 0)
			c++;
		if (c == r->p->contests)
			return jnode_refuse(here, ST_FORMAT, "there is no such contest");
		*contests |= 1ULL << c;
	}
	return *contests != 0 ? ST_OK :
	       jnode_refuse(at, ST_DEFINITION, "this ballot style does not list its contests");
}

static enum status find_unit(struct reading *r, uint16_t *out, const struct jnode *at)
{
	struct jnode list = jnode_child(&r->root, "GpUnit"), unit, name;
	const char *id = json_string_value(at->json);
	struct plan *p = r->p;
	enum status st = ST_OK;

	for (*out = 0; *out < p->units; (*out)++)
		if (id != NULL && strcmp(r->unit_id[*out], id) == 0)
			return ST_OK;
	if (!find(&unit, &list, id))
		return jnode_refuse(at, ST_FORMAT, "there is no such unit");
	if (p->units == LIMIT_UNITS)
		return jnode_refuse(at, ST_LIMIT, "an election can have at most %d districts", LIMIT_UNITS);
	name = jnode_child(&unit, "Name");
	if (name.json != NULL)
		st = read_text(r, &p->unit[p->units].name, &name, false);
	else
		p->unit[p->units].name.in[0] = arena_text(&p->arena, id);
	r->unit_id[p->units++] = id;
	return st;
}

/* A Kalpis ballot style has one district. Styles that differ only in language are merged. */
static enum status add_style(struct plan *p, const struct jnode *at, uint16_t unit,
                             uint64_t contests)
{
	for (uint16_t i = 0; i < p->styles; i++)
		if (p->style[i].unit == unit && p->style[i].contests == contests)
			return ST_OK;
	if (p->styles == LIMIT_STYLES)
		return jnode_refuse(at, ST_LIMIT, "an election can have at most %d ballot styles",
		                    LIMIT_STYLES);
	p->style[p->styles++] = (struct plan_style){ .unit = unit, .contests = contests };
	return ST_OK;
}

static enum status read_styles(struct reading *r)
{
	struct jnode list = jnode_child(&r->election, "BallotStyle");
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < json_array_size(list.json); i++) {
		struct jnode item = jnode_item(&list, i), units = jnode_child(&item, "GpUnitIds");
		uint64_t contests = 0;
		size_t count;

		if ((st = jnode_list(&units, &count, LIST_MAX)) != ST_OK ||
		    (st = read_content(r, &contests, &item)) != ST_OK)
			return st;
		for (size_t k = 0; st == ST_OK && k < count; k++) {
			struct jnode id = jnode_item(&units, k);
			uint16_t unit;

			if ((st = find_unit(r, &unit, &id)) == ST_OK)
				st = add_style(r->p, &item, unit, contests);
		}
	}
	return st;
}

/* --- the file -------------------------------------------------------------------------------- */

static enum status read_all(const struct jnode *root, void *reading)
{
	struct reading *r = reading;
	struct jnode version = jnode_child(root, "Version"), list = jnode_child(root, "Election"), name;
	const char *number;
	size_t count;
	enum status st;

	r->root = *root;
	if (!is_a(root, "BallotDefinition"))
		return jnode_refuse(root, ST_FORMAT,
		                    "this is not a NIST SP 1500-20 ballot "
		                    "definition");
	if ((st = jnode_string(&version, &number, 32)) != ST_OK)
		return st;
	if (strcmp(number, "1.0.0") != 0)
		return jnode_refuse(&version, ST_VERSION, "only version 1.0.0 is supported");
	if ((st = jnode_list(&list, &count, LIST_MAX)) != ST_OK)
		return st;
	if (count != 1)
		return jnode_refuse(&list, ST_DEFINITION, "the file contains %zu elections: remove all but "
		                    "one", count);
	r->election = jnode_item(&list, 0);
	name = jnode_child(&r->election, "Name");
	if ((st = read_text(r, &r->p->title, &name, true)) != ST_OK ||
	    (st = read_contests(r)) != ST_OK)
		return st;
	return read_styles(r);
}

enum status ballotdef_read(struct plan *p, struct ballotdef_facts *facts, struct refusal *why,
                           const void *text, size_t len)
{
	struct reading r = { .p = p, .facts = facts, .root = { .why = why } };
	char *plain;
	size_t plain_len;
	enum status st = plain_copy(&plain, &plain_len, text, len, PLAIN_COMPOSED);

	*facts = (struct ballotdef_facts){ 0 };
	if (st == ST_FORMAT)
		return jnode_refuse(&r.root, st, "this is not UTF-8 text");
	if (st == ST_OK)
		st = jnode_read(why, plain, plain_len, read_all, &r);
	free(plain);
	return st;
}
