/*
 * next_ballot.c: edits the last vote's manifest into that of the next (next_ballot.h).
 */
#include "common/member/next_ballot.h"

#include "common/audit/succession/result_run_off.h"
#include "common/define/jnode.h"
#include "common/define/vote_number.h"
#include "common/desk/talk.h"
#include "common/explain/declaration_words.h"
#include "common/prompt/answer.h"
#include "common/text/hex.h"
#include "common/words/words.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Keys that belong to one vote (hall.md 5.4), and keys of a contest or an option that a run-off
 * keeps. */
static const char *const TIMES[] = { "opens", "closes", "announce_by", NULL };
static const char *const POSTS[] = { "uncontested", "if_declined", "run_off", "run_off_changes",
	                                 NULL };
static const char *const CONTEST_KEYS[] = {
	"id",    "description", "link",   "count",         "too_small",       "weight_name",
	"order", "tie",         "quorum", "quorum_weight", "weight_decimals", NULL
};
static const char *const OPTION_KEYS[] = { "id", "description", "link", "picture", NULL };

static void apply_changes(struct run_off *next, const struct result_contest *c,
                          const struct next_changes *changes)
{
	const struct run_off usual = *next;

	next->len = 0;
	for (uint16_t i = 0, at = 0; i < c->contest->options_len; i++) {
		const bool is_usual = at < usual.len && usual.options[at] == i;

		at += is_usual;
		if (is_usual != changes->is_swapped[c->index][i] && result_may_win_run_off(c, i))
			next->options[next->len++] = i;
	}
	next->keeps_majority &= !changes->has_other_majority[c->index];
}

bool next_ballot_find_run_off(struct run_off *out, const struct result_contest *c,
                              const struct next_changes *changes)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	/* Once another vote has followed, this one's chain can record no lot. */
	const bool awaits_lot = c->contest->is_tie_by_lot &&
	                        election_successor(c->result->election) == NULL;

	if (!c->has_outcome || c->is_annulled || c->waits_for != MANIFEST_NONE || result_is_motion(c) ||
	    rule->budget.amount > 0 || rule->apportion.method != METHOD_NONE ||
	    rule->categories_len > 0 || run_off_has_ruling(c) || run_off_waits_for(c) != MANIFEST_NONE)
		return false;
	run_off_find(out, c);
	if (out->len <= out->seats || (out->is_for_tie ? awaits_lot : !out->follows_choice))
		return false;
	if (changes != NULL && c->rule.is_format10)
		apply_changes(out, c, changes);
	return true;
}

bool next_ballot_has_any_run_off(const struct result *r)
{
	struct run_off next;

	for (uint16_t i = 0; i < r->contests_len; i++)
		if (next_ballot_find_run_off(&next, &r->contests[i], NULL))
			return true;
	return false;
}

/* The other majority than most votes is more than half. */
static bool needs_half(const struct result_contest *c, const struct next_changes *changes)
{
	struct run_off usual;

	return changes != NULL && changes->has_other_majority[c->index] &&
	       next_ballot_find_run_off(&usual, c, NULL) && !usual.keeps_majority;
}

/* --- the run-off ----------------------------------------------------------------------------- */

/* Remembers a failure, which can only be a lack of memory. */
struct edit {
	const struct manifest *manifest;
	const struct next_changes *changes;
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

static void drop_keys(json_t *from, const char *const *keys)
{
	for (; *keys != NULL; keys++)
		(void)json_object_del(from, *keys);
}

static json_t *tree_of(const struct manifest *m)
{
	return json_loadb((const char *)m->bytes, m->len, 0, NULL);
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
	json_t *contest = json_object();

	put(e, contest, "tie", json_string("again"));
	copy_keys(e, contest, first, CONTEST_KEYS);
	put(e, contest, "title", localised(e, &c->contest->title, true));
	put(e, contest, "type", json_string("choose"));
	put(e, contest, "seats", json_integer(next->seats));
	put(e, contest, "max", json_integer(next->seats));
	put(e, contest, "min", json_integer(!next->follows_choice || c->contest->min > 0));
	put(e, contest, "blank", json_boolean(!next->follows_choice || c->contest->blank));
	put(e, contest, "needed", json_string(needs_half(c, e->changes) ? "half" : "most"));
	if (next->keeps_min_votes)
		copy_keys(e, contest, first, MINIMUM);
	if (next->keeps_majority)
		copy_keys(e, contest, first, MAJORITY);
	put(e, contest, "options", options_of(e, first, c, next));
	return contest;
}

static void add_changes(struct edit *e, json_t *list, const struct result_contest *c,
                        const struct run_off *next)
{
	const char *by = e->manifest->officer->name;

	for (uint16_t i = 0, at = 0; i < c->contest->options_len; i++) {
		const bool stands = at < next->len && next->options[at] == i;

		at += stands;
		if (e->changes->is_swapped[c->index][i] && result_may_win_run_off(c, i))
			append(e, list,
			       json_pack("{ss ss ss ss so*}", "change", stands ? "added" : "dropped", "by", by,
			                 "post", c->contest->id, "option", c->contest->options[i].id, "name",
			                 stands ? NULL : localised(e, &c->contest->options[i].name, false)));
	}
	if (e->changes->has_other_majority[c->index])
		append(e, list,
		       json_pack("{ss ss ss}", "change", "majority", "by", by, "post", c->contest->id));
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

/* Gives root, which is a definition or a manifest, the title, questions and styles of the
 * run-off. */
static enum status put_run_off(json_t *root, const struct result *r,
                               const struct next_changes *changes)
{
	static const char *const STYLES[] = { "styles", NULL };
	struct edit e = { .manifest = r->manifest, .changes = changes };
	json_t *last = tree_of(r->manifest), *contests = json_array(), *stated = json_array();
	const json_t *first = json_object_get(last, "contests");
	struct run_off next;

	for (uint16_t i = 0; i < r->contests_len; i++) {
		if (!next_ballot_find_run_off(&next, &r->contests[i], changes))
			continue;
		append(&e, contests, contest_of(&e, json_array_get(first, i), &r->contests[i], &next));
		if (changes != NULL)
			add_changes(&e, stated, &r->contests[i], &next);
	}
	copy_keys(&e, root, last, STYLES);
	trim_styles(json_object_get(root, "styles"), contests);
	put(&e, root, "contests", contests);
	put(&e, root, "title", localised(&e, &r->manifest->title, true));
	drop_keys(root, TIMES);
	drop_keys(root, POSTS);
	if (json_array_size(stated) > 0)
		put(&e, root, "run_off_changes", json_incref(stated));
	json_decref(stated);
	e.has_failed |= last == NULL;
	json_decref(last);
	return e.has_failed ? ST_NO_MEMORY : ST_OK;
}

/* --- a draft --------------------------------------------------------------------------------- */

static json_t *ids_of(struct edit *e, const json_t *contests)
{
	json_t *ids = json_array();

	for (size_t i = 0; i < json_array_size(contests); i++)
		append(e, ids, json_incref(json_object_get(json_array_get(contests, i), "id")));
	return ids;
}

/* Names the earlier votes, and loads the manifest.  Consumes root, and run_off, which may be
 * NULL. */
static enum status finish(struct manifest **out, struct refusal *why, struct edit *e, json_t *root,
                          json_t *run_off, uint32_t draft)
{
	const struct manifest *last = e->manifest;
	char first[2 * ELECTION_ID_BYTES + 1], before[sizeof(first)];
	uint8_t *bytes = malloc(LIMIT_MANIFEST_BYTES);
	size_t len;
	enum status st = ST_NO_MEMORY;

	hex_encode(first, manifest_poster_id(last), ELECTION_ID_BYTES);
	hex_encode(before, last->election_id, ELECTION_ID_BYTES);
	put(e, root, "previous",
	    json_pack("{s:i, s:s, s:s, s:I, s:o*}", "number", (int)manifest_vote_number(last) + 1,
	              "first", first, "before", before, "draft", (json_int_t)draft, "run_off",
	              run_off));
	if (bytes != NULL && !e->has_failed &&
	    (st = jnode_encode(root, bytes, LIMIT_MANIFEST_BYTES, &len)) == ST_OK)
		st = manifest_load(out, why, bytes, len);
	if (st != ST_OK)
		*out = NULL;
	free(bytes);
	json_decref(root);
	return st;
}

enum status next_ballot_run_off(struct manifest **out, struct refusal *why, const struct result *r,
                                const struct manifest *last, const struct next_changes *changes,
                                uint32_t draft)
{
	struct edit e = { .manifest = last };
	json_t *root = tree_of(r->manifest), *run_off = json_object();

	e.has_failed = put_run_off(root, r, changes) != ST_OK;
	put(&e, run_off, "vote", json_integer(manifest_vote_number(r->manifest)));
	put(&e, run_off, "posts", ids_of(&e, json_object_get(root, "contests")));
	return finish(out, why, &e, root, run_off, draft);
}

enum status next_ballot_repeat(struct manifest **out, struct refusal *why,
                               const struct manifest *last, uint32_t draft)
{
	struct edit e = { .manifest = last };
	json_t *root = tree_of(last);

	drop_keys(root, TIMES);
	return finish(out, why, &e, root,
	              json_incref(json_object_get(json_object_get(root, "previous"), "run_off")),
	              draft);
}

enum status next_ballot_other(struct manifest **out, struct refusal *why,
                              const struct manifest *first, const struct manifest *last,
                              const struct manifest *asked, uint32_t draft)
{
	static const char *const BALLOT[] = { "title", "contests", NULL };
	struct edit e = { .manifest = last };
	json_t *root = tree_of(first), *ballot = tree_of(asked);
	json_t *styles = json_object_get(root, "styles"), *given = json_object_get(ballot, "styles");

	drop_keys(root, TIMES);
	drop_keys(root, POSTS);
	copy_keys(&e, root, ballot, TIMES);
	copy_keys(&e, root, ballot, POSTS);
	copy_keys(&e, root, ballot, BALLOT);
	for (size_t i = 0; asked->styles_len == 1 && i < json_array_size(styles); i++)
		put(&e, json_array_get(styles, i), "contests",
		    json_incref(json_object_get(json_array_get(given, 0), "contests")));
	if (asked->styles_len > 1)
		put(&e, root, "styles", json_incref(given));
	json_decref(ballot);
	return finish(out, why, &e, root, NULL, draft);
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

/* run-off.md 1.1 */
static enum status link_run_off(json_t *root, const struct manifest *earlier)
{
	struct edit e = { .manifest = earlier };

	put(&e, root, "run_off",
	    json_pack("{s:o, s:o}", "election", jnode_make_hex(earlier->election_id, ELECTION_ID_BYTES),
	              "posts", ids_of(&e, json_object_get(root, "contests"))));
	return e.has_failed ? ST_NO_MEMORY : ST_OK;
}

enum status next_ballot_write_people(char **out, size_t *len, const struct people *people,
                                     const struct result *r)
{
	static const char *const HOURS[] = { "closing", "members_close", "previous", NULL };
	static const char MARK[] = "\xef\xbb\xbf";
	const size_t skipped = strncmp(people->definition, MARK, strlen(MARK)) == 0 ? strlen(MARK) : 0;
	json_t *root = json_loadb(people->definition + skipped, people->definition_len - skipped, 0,
	                          NULL);
	enum status st = root == NULL ? ST_FORMAT : put_run_off(root, r, NULL);

	*out = NULL;
	drop_keys(root, HOURS);
	if (st == ST_OK && r->manifest->format >= MANIFEST_FORMAT_10)
		st = link_run_off(root, r->manifest);
	if (st == ST_OK)
		st = write_all(out, len, people, root, r->manifest->languages[0]);
	json_decref(root);
	return st;
}

/* --- for the officials ----------------------------------------------------------------------- */

static void warn_of_other_post(const struct result_contest *c, uint16_t option,
                               struct result_locale l)
{
	const struct result *r = c->result;

	for (const struct result_contest *p = r->contests; p < r->contests + r->posts_len; p++) {
		const uint16_t same = manifest_find_person(p->contest, c->contest->options[option].person);

		if (p != c && same != MANIFEST_NONE && p->option[same].status == RESULT_ELECTED)
			talk_say(TALK_WAIT, "%s has already been elected to another post: %s",
			         result_name(c, option, l).text, result_title(p, l).text);
	}
}

static void warn_of_correction(const struct result_contest *c, uint16_t option,
                               struct result_locale l)
{
	struct election_notice n;

	for (size_t i = 0; election_notice_at(c->result->election, i, 0, &n); i++)
		if (n.kind == NOTICE_CORRECTION && n.contest == c->index && n.option == option)
			talk_say(TALK_WAIT, "The run-off lacks this correction for %s, so make it again: %s",
			         result_name(c, option, l).text, n.text);
}

static void print_contest(const struct result_contest *c, const struct run_off *next,
                          const struct next_changes *changes, struct result_locale l)
{
	talk_say(TALK_PLAIN,
	         needs_half(c, changes) ?
	             words_count(l.tag, "%s: %u seat, won with more than half of the votes",
	                         "%s: %u seats, won with more than half of the votes", next->seats) :
	         next->keeps_majority ?
	             words_count(l.tag, "%s: %u seat, with the same majority as before",
	                         "%s: %u seats, with the same majority as before", next->seats) :
	             words_count(l.tag, "%s: %u seat, won by the most votes",
	                         "%s: %u seats, won by the most votes", next->seats),
	         result_title(c, l).text, next->seats);
	for (uint16_t i = 0; i < next->len; i++)
		talk_say(TALK_LIST, "%s", result_name(c, next->options[i], l).text);
	for (uint16_t i = 0; i < next->len; i++)
		warn_of_correction(c, next->options[i], l);
}

void next_ballot_warn_of_posts(const struct result *r)
{
	const struct result_locale l = { 0, words_user_language() };
	uint16_t tied[LIMIT_OPTIONS];
	struct run_off next;

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		if (next_ballot_find_run_off(&next, c, NULL)) {
			for (uint16_t i = 0; i < next.len; i++)
				warn_of_other_post(c, next.options[i], l);
		} else if (!result_is_motion(c) && !run_off_has_ruling(c) &&
		           (c->waits_for != MANIFEST_NONE || run_off_missed_seats(c) > 0 ||
		            result_with_status(c, RESULT_TIED, tied) > 0)) {
			talk_say(TALK_WAIT, "\"%s\" is open too, but is not part of this run-off.",
			         result_title(c, l).text);
		}
}

void next_ballot_print_run_off(const struct result *r, const struct next_changes *changes)
{
	const struct result_locale l = { 0, words_user_language() };
	struct run_off next;

	talk_say(TALK_PLAIN,
	         "\"%s\" has left seats open. This run-off would decide:", r->manifest->title.in[0]);
	talk_gap();
	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		if (next_ballot_find_run_off(&next, c, changes))
			print_contest(c, &next, changes, l);
	talk_gap();
	next_ballot_warn_of_posts(r);
}

void next_ballot_read_changes(struct next_changes *out, const struct result *r,
                              const struct manifest *draft)
{
	const struct manifest_change *all = draft->run_off.changes;

	memset(out, 0, sizeof(*out));
	for (uint16_t i = 0; i < draft->run_off.changes_len; i++) {
		const uint16_t post = manifest_find_post(r->manifest, draft->contests[all[i].post].id);
		uint16_t option;

		if (post >= r->contests_len || all[i].kind == CHANGE_MEMBERS)
			continue;
		if (all[i].kind == CHANGE_MAJORITY)
			out->has_other_majority[post] = true;
		else if ((option = manifest_find_option(r->contests[post].contest, all[i].option)) !=
		         MANIFEST_NONE)
			out->is_swapped[post][option] = true;
	}
}

void next_ballot_print_changes(const struct manifest *draft)
{
	for (uint16_t i = 0; i < draft->run_off.changes_len; i++) {
		const struct manifest_change *change = &draft->run_off.changes[i];
		const char *post = draft->contests[change->post].title.in[0];

		if (change->kind == CHANGE_MAJORITY)
			talk_say(TALK_STOP, "The organiser has changed the majority for “%s”.", post);
		else if (change->kind != CHANGE_MEMBERS)
			talk_say(TALK_STOP,
			         change->kind == CHANGE_ADDED ?
			             WORDS("The organiser has added %s to “%s”. Check the rules for that.") :
			             WORDS("The organiser has dropped %s from “%s”. Check that they withdrew."),
			         change->name.in[0], post);
	}
}

enum status next_ballot_accept_doubts(const struct election *e, struct fault *fault)
{
	const struct result_locale l = { 0, words_user_language() };
	bool accepts = true;
	struct result *r;
	enum status st = ST_OK;

	if (result_new(&r, e, false) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	const struct declared_text alarm = declared_alarm(r, l.tag);

	if (alarm.state == DECLARED_IN_DOUBT) {
		talk_say(TALK_STOP, "%s", alarm.text);
		for (const struct result_contest *c = r->contests; c < r->contests + r->posts_len; c++) {
			const struct declared_text note = declared_note(c, l.tag);

			if (note.state == DECLARED_IN_DOUBT)
				talk_say(TALK_LIST, "%s: %s", result_title(c, l).text, note.text);
		}
		talk_say(TALK_PLAIN, "Once another vote follows, this one can no longer be annulled. Check "
		                     "the leftover cards now. To annul it, the organiser types: more");
		st = answer_word(&accepts, "To let this result stand despite the doubt, type [accept]. To "
		                           "go back, press Enter");
	}
	result_free(r);
	return st != ST_OK ? talk_interrupted(fault) : accepts ? ST_OK : ST_AGAIN;
}
