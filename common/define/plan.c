/*
 * plan.c: fills in a plan's ids and defaults, and writes it as a JSON definition.
 */
#include "common/define/plan.h"

#include "common/define/jnode.h"
#include "common/define/names.h"
#include "common/define/plan_rules.h"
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
			answer = plan_declares_winners(c) ? names_answer(name) : "";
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

/* --- writing --------------------------------------------------------------------------------- */

static json_t *text_of(const struct plan *p, const struct manifest_text *t)
{
	json_t *out = json_object();

	for (uint16_t i = 0; i < p->languages; i++)
		(void)json_object_set_new(out, p->language[i], json_string(t->in[i]));
	return out;
}

/* Returns the JSON option for a late candidate's placeholder. Its name, "Free place N", is meant
 * for readers of the definition. */
static json_t *spare_of(const struct plan *p, unsigned int number)
{
	json_t *name = json_object();

	for (uint16_t i = 0; i < p->languages; i++)
		(void)json_object_set_new(name, p->language[i], json_sprintf(
			words_in(p->language[i], "Free place %u"), number));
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
		if (c->may_be_equal)
			(void)json_object_set_new(out, "equal", json_true());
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

	if (index > 0)
		(void)json_object_set_new(out, "merge_into", json_string(p->unit[0].id));
	return out;
}

static json_t *remote_of(const struct plan *p)
{
	json_t *gateways = json_array();

	for (uint16_t i = 0; i < p->remote.gateways_len; i++)
		(void)json_array_append_new(gateways, json_string(p->remote.gateways[i]));
	return json_pack("{s:o, s:o}", "gateways", gateways, "help", text_of(p, &p->remote.help));
}

static json_t *card_changes_of(const struct plan *p)
{
	json_t *out = json_object();

	if (p->late_voters > 0)
		(void)json_object_set_new(out, "added", json_integer(p->late_voters));
	if (p->lost_codes > 0)
		(void)json_object_set_new(out, "lost", json_integer(p->lost_codes));
	if (p->papers > 0)
		(void)json_object_set_new(out, "paper", json_integer(p->papers));
	if (p->removals > 0)
		(void)json_object_set_new(out, "removed", json_integer(p->removals));
	return out;
}

static void put_rules(json_t *out, const struct plan *p)
{
	if (p->administrator != NULL) {
		(void)json_object_set_new(out, "suite", json_string("belenios-2048"));
		(void)json_object_set_new(out, "belenios", json_pack(
			"{s:s, s:s}", "administrator", p->administrator, "credential_authority", p->authority));
	}
	if (p->opens != NULL)
		(void)json_object_set_new(out, "opens", json_string(p->opens));
	if (p->closes != NULL)
		(void)json_object_set_new(out, "closes", json_string(p->closes));
	if (p->closes_automatically)
		(void)json_object_set_new(out, "closing", json_string("automatic"));
	if (p->late_voters > 0 || p->lost_codes > 0 || p->papers > 0 || p->removals > 0)
		(void)json_object_set_new(out, "card_changes", card_changes_of(p));
	if (p->publish_min > 0)
		(void)json_object_set_new(out, "publish_min", json_integer(p->publish_min));
	if (p->has_finish)
		(void)json_object_set_new(out, "finish_minutes", json_integer(p->finish_minutes));
	if (p->logo != NULL)
		(void)json_object_set_new(out, "logo", json_string(p->logo));
	if (p->rehearsal)
		(void)json_object_set_new(out, "rehearsal", json_true());
	if (p->has_weights)
		(void)json_object_set_new(out, "weights_reveal", json_string("accepted"));
	if (p->may_change)
		(void)json_object_set_new(out, "revote", json_string("last"));
	if (p->remote.gateways_len > 0)
		(void)json_object_set_new(out, "remote", remote_of(p));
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
	(void)json_object_set_new(out, "run_off",
	                          json_pack("{s:i, s:o}", "vote", (int)v->run_off_vote, "posts",
	                                    posts));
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
		plan_rules_add(contest, p, &p->contest[i]);
		(void)json_array_append_new(contests, contest);
	}
	out = json_pack("{s:i, s:o, s:o, s:i, s:o, s:s, s:s}", "format", MANIFEST_FORMAT_NEWEST,
	                "title", text_of(p, &p->title), "languages", languages, "threshold",
	                (int)p->threshold, "trustees", trustees, "registrar", p->registrar, "officer",
	                p->officer);
	if (out != NULL) {
		put_rules(out, p);
		plan_rules_add_election(out, p);
	}
	if (p->is_hall)
		(void)json_object_set_new(out, "hall", json_object());
	if (p->has_paper_record)
		(void)json_object_set_new(out, "paper_record", json_true());
	if (p->previous.number != 0)
		(void)json_object_set_new(out, "previous", previous_of(p));
	(void)json_object_set_new(out, "units", units);   /* These free the array if out is NULL. */
	(void)json_object_set_new(out, "styles", styles);
	(void)json_object_set_new(out, "contests", contests);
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
