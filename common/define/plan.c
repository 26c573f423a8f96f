/*
 * plan.c: fills in a plan's ids and defaults, and writes it as a JSON definition.
 */
#include "common/define/plan.h"

#include "common/define/jnode.h"
#include "common/define/names.h"
#include "common/text/text.h"
#include "common/words/words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* --- ids ------------------------------------------------------------------------------------- */

/* Makes an id of at most max bytes: lower-case ASCII letters and digits, with a hyphen between
 * words. It is "" if the text has no such character. */
static void slug(char out[static LIMIT_ID_BYTES + 1], const char *text, size_t max)
{
	size_t to = 0, step;
	const char *last;

	for (; *text != '\0' && to < max; text += step) {
		char plain;

		step = text_next(text, strlen(text));
		plain = text_ascii(text, step);
		if (isalnum((unsigned char)plain))
			out[to++] = (char)tolower((unsigned char)plain);
		else if (to > 0 && out[to - 1] != '-' && plain != '\'')
			out[to++] = '-';
	}
	if (*text != '\0' && (last = memrchr(out, '-', to)) != NULL)   /* Drop a word that was cut
	                                                                * off. */
		to = (size_t)(last - out);
	while (to > 0 && out[to - 1] == '-')
		to--;
	out[to] = '\0';
}

/* Searches an array of `count` structures of `size` bytes, each of which begins with its id. */
static bool is_taken(const char *first, size_t size, size_t count, const char *id)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(first + i * size, id) == 0)
			return true;
	return false;
}

/* Gives element `index` of such an array a unique id, from text or else from `letter`. */
static void make_id(char *first, size_t size, size_t index, const char *text, char letter)
{
	char *id = first + index * size, root[LIMIT_ID_BYTES + 1];

	if (id[0] != '\0')
		return;
	slug(root, text, LIMIT_ID_BYTES - 8);
	if (root[0] == '\0')
		(void)snprintf(root, sizeof(root), "%c%zu", letter, index + 1);
	(void)snprintf(id, LIMIT_ID_BYTES + 1, "%s", root);
	for (unsigned int n = 2; is_taken(first, size, index, id); n++)
		(void)snprintf(id, LIMIT_ID_BYTES + 1, "%.24s-%u", root, n);
}

/* --- completing ------------------------------------------------------------------------------ */

static void fill(const struct plan *p, struct manifest_text *t)
{
	const char *first = NULL;

	for (uint16_t i = 0; i < p->languages && first == NULL; i++)
		first = t->in[i];
	for (uint16_t i = 0; i < p->languages; i++)
		if (t->in[i] == NULL)
			t->in[i] = first == NULL ? "" : first;
}

static void fill_contests(struct plan *p)
{
	for (uint16_t i = 0; i < p->contests; i++) {
		struct plan_contest *c = &p->contest[i];

		fill(p, &c->title);
		make_id(p->contest[0].id, sizeof(*c), i, c->title.in[0], 'q');
		c->max = c->max == 0 ? 1 : c->max;
		for (uint16_t k = 0; k < c->options; k++) {
			const char *name, *answer;

			fill(p, &c->option[k].name);
			name = c->option[k].name.in[0];
			/* Only these ids keep a lot, run-off or decline from carrying it (slate.md 1.5). */
			answer = p->counts_again || plan_declares_winners(c) ? names_answer(name) : "";
			make_id(c->option[0].id, sizeof(c->option[0]), k, answer[0] ? answer : name, 'a');
		}
	}
}

void plan_complete(struct plan *p)
{
	if (p->languages == 0)
		p->language[p->languages++] = "en";
	fill(p, &p->title);
	if (p->remote.gateways_len > 0)
		fill(p, &p->remote.help);
	fill_contests(p);
	if (p->units == 0)
		p->unit[p->units++] = (struct plan_unit){ .id = "all", .name = p->title };
	for (uint16_t i = 0; i < p->units; i++) {
		fill(p, &p->unit[i].name);
		make_id(p->unit[0].id, sizeof(p->unit[0]), i, p->unit[i].name.in[0], 'u');
	}
	for (uint16_t i = 0; p->styles == 0 && i < p->units; i++)
		p->style[i] = (struct plan_style){ .unit = i, .contests = UINT64_MAX };
	p->styles = p->styles == 0 ? p->units : p->styles;
	for (uint16_t i = 0; i < p->styles; i++)
		make_id(p->style[0].id, sizeof(p->style[0]), i, p->unit[p->style[i].unit].id, 's');
	if (p->threshold == 0)
		p->threshold = p->trustees / 2U + 1;
}

/* --- writing the rules (docs/spec/outcomes.md) ------------------------------------------------ */

/* Sets a member of a JSON object. If memory runs out, the member is left out, and
 * definition_compile later reports it if it is required. */
static void put(json_t *object, const char *key, json_t *value)
{
	(void)json_object_set_new(object, key, value);
}

static void put_number(json_t *object, const char *key, uint32_t value)
{
	if (value > 0)
		put(object, key, json_integer(value));
}

static void put_string(json_t *object, const char *key, const char *value)
{
	if (value != NULL)
		put(object, key, json_string(value));
}

static void put_flag(json_t *object, const char *key, bool is_set)
{
	if (is_set)
		put(object, key, json_true());
}

static void put_quorum(json_t *contest, const char *key, uint32_t number, struct quorum_share share)
{
	if (share.denominator == 0)
		put_number(contest, key, number);
	else
		put(contest, key,
		    json_pack("{s:[I, I]}", share.is_more_than ? "more_than" : "at_least",
		              (json_int_t)share.numerator, (json_int_t)share.denominator));
}

/* Returns a text's translations as a JSON object, which is empty if it has none. Where a
 * translation is missing, the text in the first language that has one is used. */
static json_t *text_of(const struct plan *p, const struct manifest_text *t)
{
	const char *first = NULL;
	json_t *out = json_object();

	for (uint16_t i = 0; i < p->languages && first == NULL; i++)
		first = t->in[i];
	for (uint16_t i = 0; i < p->languages; i++)
		put_string(out, p->language[i], t->in[i] == NULL ? first : t->in[i]);
	return out;
}

/* Like put, but leaves out an empty object or array. */
static void put_filled(json_t *object, const char *key, json_t *value)
{
	if (json_object_size(value) + json_array_size(value) > 0)
		put(object, key, json_incref(value));
	json_decref(value);
}

static void put_details(json_t *object, const struct plan *p, const struct manifest_details *d)
{
	put_filled(object, "description", text_of(p, &d->description));
	put_string(object, "link", d->link);
}

static void put_option(json_t *option, const struct plan *p, const struct plan_option *o)
{
	put_details(option, p, &o->details);
	if (o->person > 0)
		put(option, "person", json_sprintf("person-%u", o->person));
}

static json_t *subset_of(const struct plan *p, const struct plan_contest *c,
                         const struct plan_subset *s, json_t *id)
{
	json_t *options = json_array(), *out;

	for (uint16_t i = 0; i < c->options; i++)
		if (s->has[i])
			(void)json_array_append_new(options, json_string(c->option[i].id));
	out = json_pack("{s:o, s:o, s:o}", "id", id, "name", text_of(p, &s->name), "options", options);
	put_number(out, "min", s->min);
	put_number(out, "size", s->size);
	if (s->has_max)
		put(out, "max", json_integer(s->max));
	return out;
}

static void put_subsets(json_t *object, const char *key, const char *prefix, const struct plan *p,
                        const struct plan_contest *c, const struct plan_subsets *all)
{
	json_t *list = json_array();

	prefix = all->id_prefix != NULL ? all->id_prefix : prefix;
	for (unsigned int i = 0; i < all->len; i++)
		(void)json_array_append_new(list, subset_of(p, c, &all->at[i],
		                                            json_sprintf("%s-%u", prefix, i + 1)));
	put_filled(object, key, list);
}

static json_t *apportion_of(const struct plan *p, const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	json_t *out = json_pack("{s:s}", "method", RULE_APPORTION[r->method - METHOD_DHONDT]);

	put_number(out, "first_divisor", r->first_divisor);
	put_number(out, "threshold", r->threshold);
	put_subsets(out, "lists", "list", p, c, &r->lists);
	return out;
}

static bool has_limits(const struct plan_rules *r)
{
	return r->categories.len > 0 || r->min_votes > 0 || r->has_needed || r->quorum > 0 ||
	       r->quorum_share.denominator > 0 || r->quorum_weight > 0 ||
	       r->quorum_weight_share.denominator > 0 || r->reopen > 0;
}

bool plan_lacks_candidates(const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	const uint32_t seats = r->seats == 0 && c->ranked != NULL ? c->max : r->seats;

	return r->method == METHOD_NONE && seats + (r->reopen > 0) > (uint32_t)c->options + c->spares;
}

bool plan_is_compared(const struct plan_contest *c)
{
	return c->ranked != NULL && c->ranked->encoding == ENCODING_PAIRS;
}

const struct count_rule *plan_default_rule(bool is_ranked, bool is_compared)
{
	return is_ranked ? count_find(is_compared ? "schulze" : "stv") : NULL;
}

bool plan_declares_winners(const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;

	return c->ranked != NULL || r->seats > 0 || r->method != METHOD_NONE || r->budget > 0 ||
	       has_limits(r);
}

/* Writes the rules that decide who wins. If the plan gives no number of seats, a contest with
 * categories, a minimum of votes, a majority or a quorum gets as many seats as a voter may choose
 * options, unless it has party lists or a budget. */
static void put_outcome(json_t *contest, const struct plan *p, const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	const bool has_own_seats = r->method != METHOD_NONE || r->budget > 0;

	put_number(contest, "seats",
	           r->seats > 0 || has_own_seats || !has_limits(r) ? r->seats : c->max);
	if (r->needed == NEEDED_OTHER)
		put_quorum(contest, "needed", 0, r->needed_share);
	else if (c->ranked == NULL && plan_declares_winners(c))
		put(contest, "needed", json_string(RULE_NEEDED[r->needed]));
	if (r->needed != NEEDED_MOST)
		put(contest, "needed_of", json_string(RULE_NEEDED_OF[r->needed_of]));
	if (r->is_tie_by_lot)
		put(contest, "tie", json_string("lot"));
	put_quorum(contest, "quorum", r->quorum, r->quorum_share);
	put_quorum(contest, "quorum_weight", r->quorum_weight, r->quorum_weight_share);
	put_number(contest, "min_votes", r->min_votes);
	put_string(contest, "reopen", r->reopen == 0 ? NULL : c->option[r->reopen - 1].id);
	put_flag(contest, "no_further_places", r->no_further_places);
	put_subsets(contest, "categories", "category", p, c, &r->categories);
	if (r->method != METHOD_NONE)
		put(contest, "apportion", apportion_of(p, c));
	if (r->budget > 0) {
		json_t *budget = json_pack("{s:I}", "amount", (json_int_t)r->budget);

		put_filled(budget, "unit", text_of(p, &r->unit));
		put_string(budget, "overrun", RULE_OVERRUN[r->stops_at_overrun]);
		put(contest, "budget", budget);
	}
}

/* Adds c's rules, descriptions and links to `contest`, which must already have its options. */
static void put_contest_rules(json_t *contest, const struct plan *p, const struct plan_contest *c)
{
	const json_t *options = json_object_get(contest, "options");

	put_details(contest, p, &c->details);
	put_outcome(contest, p, c);
	put_string(contest, "count", c->rules.count);
	if (c->ranked == NULL && (c->rules.count == NULL || strcmp(c->rules.count, "heads") != 0))
		put_number(contest, "weight_decimals", p->weight_decimals);
	put_number(contest, "ranks", c->rules.ranks);
	put_string(contest, "order", c->order == ORDER_FIXED ? NULL : RULE_ORDER[c->order]);
	if (c->rules.each_max > 1) {
		put(contest, "type", json_string(manifest_type_name(CONTEST_SCORE)));
		put_number(contest, "each_max", c->rules.each_max);
	}
	for (uint16_t i = 0; i < c->options; i++) {
		json_t *option = json_array_get(options, i);

		put_option(option, p, &c->option[i]);
		put_number(option, "cost", c->option[i].cost);
		put_number(option, "size", c->option[i].size);
	}
}

static json_t *uncontested_of(const struct plan *p, const struct plan_contest *c)
{
	const struct plan_contest *next = c, *end = p->contest + p->contests;
	json_t *options = json_array(), *out;

	for (uint16_t i = 0; i < c->options; i++)
		if (i + 1u != c->rules.reopen) {
			json_t *option = json_pack("{s:s, s:o}", "id", c->option[i].id, "name",
			                           text_of(p, &c->option[i].name));

			put_option(option, p, &c->option[i]);
			(void)json_array_append_new(options, option);
		}
	while (next < end && next->is_uncontested)
		next++;
	out = json_pack("{s:s, s:o, s:i, s:o, s:s*}", "id", c->id, "title", text_of(p, &c->title),
	                "seats", (int)(c->rules.seats > 0 ? c->rules.seats : c->max), "options",
	                options, "before", next < end ? next->id : NULL);
	put_details(out, p, &c->details);
	return out;
}

static void put_election_details(json_t *definition, const struct plan *p)
{
	json_t *uncontested = json_array();

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		if (c->is_uncontested)
			(void)json_array_append_new(uncontested, uncontested_of(p, c));
	put_filled(definition, "uncontested", uncontested);
	put_string(definition, "if_declined", p->counts_again ? "count-again" : NULL);
	put_details(definition, p, &(struct manifest_details){ .description = p->description });
	put_string(definition, "organisation", p->claims.organisation);
	put_string(definition, "operator", p->claims.operator);
	put_string(definition, "voted_list", p->claims.has_voted_list ? "organisers" : NULL);
	put_number(definition, "announce_by", p->claims.announce_by);
	put_string(definition, "members_close",
	           p->members_close == NULL && p->papers > 0 ? p->closes : p->members_close);
}

/* --- writing the ballot and the election ------------------------------------------------------ */

/* Returns the JSON option for a late candidate's placeholder. Its name, "Free place N", is meant
 * for readers of the definition. */
static json_t *spare_of(const struct plan *p, unsigned int number)
{
	json_t *name = json_object();

	for (uint16_t i = 0; i < p->languages; i++)
		put(name, p->language[i], json_sprintf(words_in(p->language[i], "Free place %u"), number));
	return json_pack("{s:o, s:o, s:b}", "id", json_sprintf("free-%u", number), "name", name,
	                 "spare", 1);
}

/* Returns NULL if no text was confirmed. */
static json_t *as_written_of(const struct plan_contest *c)
{
	json_t *texts = json_array();

	(void)json_array_append_new(texts, json_string(c->as_written)); /* NULL adds nothing */
	for (uint16_t i = 0; i < c->options; i++)
		(void)json_array_append_new(texts, json_string(c->option[i].as_written));
	if (json_array_size(texts) > 0)
		return texts;
	json_decref(texts);
	return NULL;
}

static json_t *contest_of(const struct plan *p, const struct plan_contest *c)
{
	json_t *options = json_array(), *out;

	for (uint16_t i = 0; i < c->options; i++)
		(void)json_array_append_new(options, json_pack(
			"{s:s, s:o, s:s*}", "id", c->option[i].id, "name", text_of(p, &c->option[i].name),
			"picture", c->option[i].picture));
	for (unsigned int i = 1; i <= c->spares; i++)
		(void)json_array_append_new(options, spare_of(p, i));
	if (c->ranked != NULL) {
		out = json_pack("{s:s, s:s, s:s, s:i, s:o, s:o, s:o*}", "id", c->id, "type", "ranked",
		                "rule", c->ranked->name, "seats", (int)c->max, "title",
		                text_of(p, &c->title), "options", options, "as_written", as_written_of(c));
		put_flag(out, "equal", c->may_be_equal);
		return out;
	}
	return json_pack("{s:s, s:s, s:i, s:i, s:b, s:o, s:o, s:o*}", "id", c->id, "type", "choose",
	                 "min", 1, "max", (int)c->max, "blank", !c->has_no_blank, "title",
	                 text_of(p, &c->title), "options", options, "as_written", as_written_of(c));
}

static json_t *style_of(const struct plan *p, const struct plan_style *s)
{
	json_t *contests = json_array();

	for (uint16_t i = 0; i < p->contests; i++)
		if ((s->contests >> i & 1) != 0 && !p->contest[i].is_uncontested)
			(void)json_array_append_new(contests, json_string(p->contest[i].id));
	return json_pack("{s:s, s:s, s:o}", "id", s->id, "unit", p->unit[s->unit].id, "contests",
	                 contests);
}

static json_t *unit_of(const struct plan *p, uint16_t index)
{
	json_t *out = json_pack("{s:s, s:o}", "id", p->unit[index].id, "name",
	                        text_of(p, &p->unit[index].name));

	put_string(out, "merge_into", index > 0 ? p->unit[0].id : NULL);
	return out;
}

static json_t *remote_of(const struct plan *p)
{
	json_t *gateways = json_array();

	for (uint16_t i = 0; i < p->remote.gateways_len; i++)
		(void)json_array_append_new(gateways, json_string(p->remote.gateways[i]));
	return json_pack("{s:o, s:o}", "gateways", gateways, "help", text_of(p, &p->remote.help));
}

static void put_rules(json_t *out, const struct plan *p)
{
	json_t *changes = json_object();

	if (p->administrator != NULL) {
		put_string(out, "suite", "belenios-2048");
		put(out, "belenios",
		    json_pack("{s:s, s:s}", "administrator", p->administrator, "credential_authority",
		              p->authority));
	}
	put_string(out, "opens", p->opens);
	put_string(out, "closes", p->closes);
	put_string(out, "closing", p->closes_automatically ? "automatic" : NULL);
	put_number(changes, "added", p->late_voters);
	put_number(changes, "lost", p->lost_codes);
	put_number(changes, "paper", p->papers);
	put_number(changes, "removed", p->removals);
	put_filled(out, "card_changes", changes);
	put_number(out, "publish_min", p->publish_min);
	if (p->has_finish)
		put(out, "finish_minutes", json_integer(p->finish_minutes));
	put_string(out, "logo", p->logo);
	put_flag(out, "rehearsal", p->rehearsal);
	put_string(out, "weights_reveal", p->has_weights ? "accepted" : NULL);
	put_string(out, "revote", p->may_change ? "last" : NULL);
	if (p->remote.gateways_len > 0)
		put(out, "remote", remote_of(p));
}

/* hall.md 1.5, 1.6. A run-off lists its contests before its uncontested posts. */
static json_t *previous_of(const struct plan *p)
{
	const struct manifest_previous *v = &p->previous;
	json_t *posts,
		*out = json_pack("{s:i, s:i, s:o, s:o}", "number", (int)v->number, "draft", (int)v->draft,
	                     "first", jnode_make_hex(v->first, sizeof(v->first)), "before",
	                     jnode_make_hex(v->before, sizeof(v->before)));

	if (v->run_off_vote == 0)
		return out;
	posts = json_array();
	for (int is_uncontested = 0; is_uncontested <= 1; is_uncontested++)
		for (uint16_t i = 0; i < p->contests; i++)
			if ((v->run_off_posts >> i & 1) != 0 && p->contest[i].is_uncontested == is_uncontested)
				(void)json_array_append_new(posts, json_string(p->contest[i].id));
	put(out, "run_off", json_pack("{s:i, s:o}", "vote", (int)v->run_off_vote, "posts", posts));
	return out;
}

static json_t *write_all(const struct plan *p)
{
	json_t *languages = json_array(), *trustees = json_array(), *units = json_array();
	json_t *styles = json_array(), *contests = json_array(), *out;

	for (uint16_t i = 0; i < p->languages; i++)
		(void)json_array_append_new(languages, json_string(p->language[i]));
	for (uint16_t i = 0; i < p->trustees; i++)
		(void)json_array_append_new(trustees, json_string(p->trustee[i]));
	for (uint16_t i = 0; i < p->units; i++)
		(void)json_array_append_new(units, unit_of(p, i));
	for (uint16_t i = 0; i < p->styles; i++)
		(void)json_array_append_new(styles, style_of(p, &p->style[i]));
	for (uint16_t i = 0; i < p->contests; i++) {
		json_t *contest;

		if (p->contest[i].is_uncontested)
			continue;
		contest = contest_of(p, &p->contest[i]);
		put_contest_rules(contest, p, &p->contest[i]);
		(void)json_array_append_new(contests, contest);
	}
	out = json_pack("{s:i, s:o, s:o, s:i, s:o, s:s, s:s}", "format", MANIFEST_FORMAT_NEWEST,
	                "title", text_of(p, &p->title), "languages", languages, "threshold",
	                (int)p->threshold, "trustees", trustees, "registrar", p->registrar, "officer",
	                p->officer);
	if (out != NULL) {
		put_rules(out, p);
		put_election_details(out, p);
	}
	if (p->is_hall)
		put(out, "hall", json_object());
	put_flag(out, "paper_record", p->has_paper_record);
	if (p->previous.number != 0)
		put(out, "previous", previous_of(p));
	put(out, "units", units); /* These free the array if out is NULL. */
	put(out, "styles", styles);
	put(out, "contests", contests);
	return out;
}

/* If memory runs out while one JSON member is built, that member is left out, and
 * definition_compile later reports it if it is required. */
enum status plan_write(char **out, size_t *len, const struct plan *p)
{
	json_t *all = write_all(p);

	*out = all == NULL ? NULL : json_dumps(all, JSON_INDENT(2));
	json_decref(all);
	*len = *out == NULL ? 0 : strlen(*out);
	return *out == NULL ? ST_NO_MEMORY : ST_OK;
}

void plan_free(struct plan *p)
{
	arena_free(&p->arena);
}
