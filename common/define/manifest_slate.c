/*
 * manifest_slate.c: loads uncontested posts, the people who may hold only one post, and the rule
 * for a winner who declines (docs/spec/slate.md §1).
 */
#include "common/define/manifest_load.h"

#include <string.h>

static const char *const POST_KEYS[] = { "id", "options", "seats", "title", NULL };
static const char *const POST_MORE_KEYS[] = { "before", "description", "link", NULL };
static const char *const OPTION_KEYS[] = { "id", "name", NULL };
static const char *const OPTION_MORE_KEYS[] = { "description", "link", "person", NULL };

static bool elects_people(const struct manifest_contest *c)
{
	return c->is_uncontested ||
	       ((c->has_outcome || manifest_is_ranked(c)) && c->outcome.budget.amount == 0);
}

bool manifest_fills_seats(const struct manifest_contest *c)
{
	return elects_people(c) && c->outcome.apportion.method == METHOD_NONE;
}

/* 1.5: if a motion were counted again, a decline by "No" could carry it. */
static bool is_motion(const struct manifest_contest *c)
{
	unsigned int answers = 0;

	for (uint16_t i = 0; i < c->options_len; i++)
		answers += strcmp(c->options[i].id, "yes") == 0 || strcmp(c->options[i].id, "no") == 0;
	return answers == 2;
}

/* Lists have their own successors. For the base "cards", see protocol.md E1. */
static enum status check_countable(const struct manifest_contest *c, const struct jnode *at)
{
	if (c->outcome.apportion.method != METHOD_NONE)
		return jnode_refuse(at, ST_DEFINITION,
		                    "this cannot be combined with party lists, which "
		                    "\"%s\" has: remove one of them",
		                    c->id);
	if (c->outcome.base == BASE_CARDS && !c->outcome.is_format10)
		return jnode_refuse(at, ST_DEFINITION,
		                    "in this vote's format, this cannot be combined with "
		                    "a majority of those present, which \"%s\" has",
		                    c->id);
	return ST_OK;
}

static enum status load_person(struct manifest_box *box, struct manifest_contest *c,
                               uint16_t option, const struct jnode *at)
{
	const char *person;
	enum status st;

	if ((st = load_id(box, &person, at)) != ST_OK || (st = check_countable(c, at)) != ST_OK)
		return st;
	if (!elects_people(c) || c->options[option].is_spare || outcome_is_reopen(&c->outcome, option))
		return jnode_refuse(at, ST_DEFINITION, "only a named candidate in a contest that says who "
		                    "is elected can be limited to one post");
	if (manifest_find_person(c, person) != MANIFEST_NONE)
		return load_refuse_twice(at, person);
	c->options[option].person = person;
	c->is_post = true;
	return ST_OK;
}

static enum status load_people(struct manifest_box *box, struct manifest_contest *c,
                               const struct jnode *at)
{
	const struct jnode options = jnode_child(at, "options");
	enum status st = ST_OK;

	c->is_motion = is_motion(c);
	c->is_post = c->is_uncontested || (box->m.counts_again && elects_people(c) && !c->is_motion);
	for (uint16_t i = 0; st == ST_OK && i < c->options_len; i++) {
		const struct jnode option = jnode_item(&options, i);
		const struct jnode person = jnode_child(&option, "person");

		if (person.json != NULL)
			st = load_person(box, c, i, &person);
	}
	return st;
}

static enum status load_candidates(struct manifest_box *box, struct manifest_contest *c,
                                   const struct jnode *at)
{
	const struct jnode list = jnode_child(at, "options");
	const size_t len = json_array_size(list.json);
	enum status st = ST_OK;

	if (len > c->outcome.seats)
		return jnode_refuse(&list, ST_DEFINITION, "this post has more candidates than seats, so it "
		                    "needs a vote: move it to \"contests\"");
	for (size_t i = 0; st == ST_OK && i < len; i++) {
		const struct jnode item = jnode_item(&list, i);

		st = jnode_keys(&item, OPTION_KEYS, OPTION_MORE_KEYS);
	}
	return st != ST_OK || (len == 0 && json_is_array(list.json)) ? st : load_options(box, c, at);
}

/* Sets *position to the index of the contest that follows the post, or to contests_len. */
static enum status load_post(struct manifest_box *box, struct manifest_contest *c,
                             uint16_t *position, const struct jnode *at)
{
	const struct jnode id = jnode_child(at, "id"), title = jnode_child(at, "title");
	const struct jnode seats = jnode_child(at, "seats"), before = jnode_child(at, "before");
	const char *next;
	enum status st;

	c->is_uncontested = c->outcome.is_format7 = c->outcome.is_format8 = true;
	c->outcome.is_format10 = box->m.format >= MANIFEST_FORMAT_10;
	*position = box->m.contests_len;
	if ((st = jnode_keys(at, POST_KEYS, POST_MORE_KEYS)) != ST_OK ||
	    (st = load_id(box, &c->id, &id)) != ST_OK)
		return st;
	if (manifest_find_post(&box->m, c->id) != MANIFEST_NONE)
		return load_refuse_twice(&id, c->id);
	if ((st = load_text(box, &c->title, &title)) != ST_OK ||
	    (st = load_details(box, &c->details, at)) != ST_OK ||
	    (st = jnode_uint(&seats, &c->outcome.seats, 1, LIMIT_OPTIONS)) != ST_OK ||
	    (st = load_candidates(box, c, at)) != ST_OK ||
	    (st = load_people(box, c, at)) != ST_OK || before.json == NULL ||
	    (st = jnode_string(&before, &next, LIMIT_ID_BYTES)) != ST_OK)
		return st;
	if ((*position = manifest_find_contest(&box->m, next)) == MANIFEST_NONE)
		return jnode_refuse(&before, ST_DEFINITION, "there is no contest \"%s\"", next);
	return ST_OK;
}

static enum status load_uncontested(struct manifest_box *box, struct manifest_contest *contests,
                                    const struct jnode *list)
{
	struct manifest *m = &box->m;
	uint16_t position[LIMIT_CONTESTS];
	size_t len = 0, placed = 0;
	enum status st = list->json == NULL ? ST_OK :
	                 jnode_list(list, &len, (size_t)LIMIT_CONTESTS - m->contests_len);

	m->posts_len = m->contests_len;
	for (size_t i = 0; st == ST_OK && i < len; i++, m->posts_len++) {
		const struct jnode item = jnode_item(list, i);

		st = load_post(box, &contests[m->posts_len], &position[i], &item);
	}
	for (uint16_t c = 0; st == ST_OK && c <= m->contests_len; c++) {
		for (size_t i = 0; i < len; i++)
			if (position[i] == c)
				m->counting_order[placed++] = (uint8_t)(m->contests_len + i);
		if (c < m->contests_len)
			m->counting_order[placed++] = (uint8_t)c;
	}
	return st;
}

enum status load_slate(struct manifest_box *box, struct manifest_contest *contests,
                       const struct jnode *root)
{
	static const char *const rules[] = { "count-again", NULL };
	const struct jnode rule = jnode_child(root, "if_declined");
	const struct jnode list = jnode_child(root, "contests");
	const struct jnode uncontested = jnode_child(root, "uncontested");
	unsigned int which;
	enum status st = rule.json == NULL ? ST_OK : load_choice(&which, root, "if_declined", rules);

	box->m.counts_again = rule.json != NULL;
	for (uint16_t i = 0; st == ST_OK && i < box->m.contests_len; i++) {
		const struct jnode item = jnode_item(&list, i);

		if (rule.json == NULL || (st = check_countable(&contests[i], &rule)) == ST_OK)
			st = load_people(box, &contests[i], &item);
	}
	return st == ST_OK ? load_uncontested(box, contests, &uncontested) : st;
}
