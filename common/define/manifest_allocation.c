/*
 * manifest_allocation.c: loads the categories, budget, minimum of votes and party lists of a
 * contest (docs/spec/outcomes.md §3 to §5, §7).
 *
 * Invariant: a loaded rule is satisfiable, and meets the assumptions of common/count/allocation.h.
 * The minimums fit in the seats, a category with a minimum overlaps no other, and the lists
 * partition the options.
 */
#include "common/define/manifest_load.h"

#include <string.h>

const char *const RULE_APPORTION[] = { "dhondt", "sainte-lague", "hare", NULL };
const char *const RULE_OVERRUN[] = { "skip", "stop", NULL };

static const char *const SUBSET_KEYS[] = { "id", "name", "options", NULL };

/* Loads the id, name and options of category or list number `index`. */
static enum status load_subset(struct manifest_box *box, struct manifest_subset *all, size_t index,
                               bool has[static LIMIT_OPTIONS], const struct manifest_contest *c,
                               const struct jnode *at)
{
	struct jnode id = jnode_child(at, "id"), name = jnode_child(at, "name");
	struct jnode options = jnode_child(at, "options");
	uint16_t option = 0, next = 0;
	size_t len;
	enum status st;

	if ((st = load_id(box, &all[index].id, &id)) != ST_OK ||
	    (st = load_text(box, &all[index].name, &name)) != ST_OK ||
	    (st = jnode_list(&options, &len, c->options_len)) != ST_OK)
		return st;
	for (size_t i = 0; i < index; i++)
		if (strcmp(all[i].id, all[index].id) == 0)
			return load_refuse_twice(&id, all[i].id);
	for (size_t i = 0; i < len; i++, next = (uint16_t)(option + 1)) {
		struct jnode item = jnode_item(&options, i);
		const char *text;

		if ((st = jnode_string(&item, &text, LIMIT_ID_BYTES)) != ST_OK)
			return st;
		if ((option = manifest_find_option(c, text)) == MANIFEST_NONE)
			return jnode_refuse(&item, ST_DEFINITION, "this contest has no option \"%s\"", text);
		if (option < next)
			return jnode_refuse(&item, ST_DEFINITION, "\"%s\" is repeated or out of order: list "
			                    "each option once, in the order of the contest", text);
		has[option] = true;
	}
	return ST_OK;
}

/* --- categories ------------------------------------------------------------------------------ */

static enum status load_bounds(struct outcome_category *out, const struct manifest_contest *c,
                               const struct jnode *at)
{
	struct jnode min = jnode_child(at, "min");
	uint32_t members = 0;
	enum status st;

	if (min.json == NULL && jnode_child(at, "max").json == NULL)
		return jnode_refuse(at, ST_DEFINITION, "a category needs \"min\", \"max\" or both");
	if ((st = load_optional(&out->min, at, "min", 0, c->outcome.seats, 0)) != ST_OK ||
	    (st = load_optional(&out->max, at, "max", 0, c->outcome.seats, OUTCOME_UNBOUNDED)) != ST_OK)
		return st;
	for (uint16_t i = 0; i < c->options_len; i++)
		members += out->has[i];
	if (out->min > 0 && manifest_is_stv(c))
		return jnode_refuse(&min, ST_DEFINITION, "with single transferable vote a category can "
		                    "have a maximum but no minimum: use Schulze, Borda or a plain vote");
	if (out->min > out->max)
		return jnode_refuse(&min, ST_DEFINITION, "the minimum of %u is more than the maximum of %u",
		                    out->min, out->max);
	if (out->min > members)
		return jnode_refuse(&min, ST_DEFINITION, "the minimum of %u is more than the number of "
		                    "candidates in the category, which is %u", out->min, members);
	if (out->min > 0 && c->outcome.budget.amount > 0)
		return jnode_refuse(&min, ST_DEFINITION, "with a budget a category can have a maximum but "
		                    "no minimum, because no money is reserved for it");
	return ST_OK;
}

/* A category with a minimum must not overlap another.  Otherwise other winners could fill the
 * second category's cap and so block the candidates for a reserved seat. */
static enum status check_overlap(const struct manifest_contest *c, size_t last,
                                 const struct jnode *at)
{
	const struct outcome_category *all = c->outcome.categories;

	for (size_t k = 0; k < last; k++)
		for (uint16_t i = 0; i < c->options_len; i++)
			if (all[k].has[i] && all[last].has[i] && all[k].min + all[last].min > 0)
				return jnode_refuse(at, ST_DEFINITION, "\"%s\" is also in the category \"%s\", but "
				                    "a category with a minimum cannot overlap another one",
				                    c->options[i].id, c->categories[k].id);
	return ST_OK;
}

static enum status load_categories(struct manifest_box *box, struct manifest_contest *c,
                                   const struct jnode *list)
{
	static const char *const bounds[] = { "max", "min", NULL };
	struct outcome_category *rules;
	struct manifest_subset *names;
	uint32_t reserved = 0;
	size_t len;
	enum status st = jnode_list(list, &len, OUTCOME_CATEGORIES_MAX);

	if (st != ST_OK)
		return st;
	c->outcome.categories = rules = arena_alloc(&box->arena, len, sizeof(*rules));
	c->categories = names = arena_alloc(&box->arena, len, sizeof(*names));
	if (rules == NULL || names == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < len; i++) {
		struct jnode item = jnode_item(list, i), min = jnode_child(&item, "min");

		if ((st = jnode_keys(&item, SUBSET_KEYS, bounds)) != ST_OK ||
		    (st = load_subset(box, names, i, rules[i].has, c, &item)) != ST_OK ||
		    (st = load_bounds(&rules[i], c, &item)) != ST_OK ||
		    (st = check_overlap(c, i, &item)) != ST_OK)
			return st;
		if ((reserved += rules[i].min) > c->outcome.seats)
			return jnode_refuse(&min, ST_DEFINITION, "the minimums add up to %u, which is more "
			                    "than the number of seats, %u", reserved, c->outcome.seats);
	}
	c->outcome.categories_len = (uint16_t)len;
	return ST_OK;
}

/* --- budgets --------------------------------------------------------------------------------- */

static enum status load_budget(struct manifest_box *box, struct manifest_contest *c,
                               const struct jnode *budget, const struct jnode *options)
{
	static const char *const keys[] = { "amount", "overrun", "unit", NULL };
	struct jnode amount = jnode_child(budget, "amount"), unit = jnode_child(budget, "unit");
	struct outcome_budget *b = &c->outcome.budget;
	uint32_t *costs = arena_alloc(&box->arena, c->options_len, sizeof(*costs));
	unsigned int overrun;
	enum status st;

	if ((b->costs = costs) == NULL)
		return ST_NO_MEMORY;
	if ((st = jnode_keys(budget, keys, JNODE_NO_KEYS)) != ST_OK ||
	    (st = jnode_uint(&amount, &b->amount, 1, OUTCOME_AMOUNT_MAX)) != ST_OK ||
	    (st = load_text(box, &c->budget_unit, &unit)) != ST_OK ||
	    (st = load_choice(&overrun, budget, "overrun", RULE_OVERRUN)) != ST_OK)
		return st;
	b->stops_at_overrun = overrun == 1;
	for (uint16_t i = 0; i < c->options_len; i++) {
		struct jnode option = jnode_item(options, i), cost = jnode_child(&option, "cost");

		if (cost.json == NULL)
			return jnode_refuse(&option, ST_DEFINITION, "with a budget every option needs a cost");
		if ((st = jnode_uint(&cost, &costs[i], 1, OUTCOME_AMOUNT_MAX)) != ST_OK)
			return st;
		if (costs[i] > b->amount)
			return jnode_refuse(&cost, ST_DEFINITION, "this project costs %u and could never be "
			                    "funded, because the whole budget is %u", costs[i], b->amount);
	}
	return ST_OK;
}

/* --- party lists ----------------------------------------------------------------------------- */

static enum status load_list(struct manifest_box *box, struct manifest_contest *c,
                             struct manifest_subset *names, uint8_t *list_of,
                             const struct jnode *at)
{
	static const char *const size[] = { "size", NULL };
	bool has[LIMIT_OPTIONS] = { false };
	enum status st;

	if ((st = jnode_keys(at, SUBSET_KEYS, size)) != ST_OK ||
	    (st = load_subset(box, names, at->index, has, c, at)) != ST_OK)
		return st;
	for (uint16_t i = 0; i < c->options_len; i++) {
		if (has[i] && list_of[i] != UINT8_MAX)
			return jnode_refuse(at, ST_DEFINITION, "\"%s\" is also on the list \"%s\", but a "
			                    "candidate can be on only one", c->options[i].id,
			                    names[list_of[i]].id);
		if (has[i])
			list_of[i] = (uint8_t)at->index;
	}
	return ST_OK;
}

/* Loads open lists (panachage): the options are candidates, each on exactly one list. */
static enum status load_lists(struct manifest_box *box, struct manifest_contest *c,
                              const struct jnode *lists)
{
	struct manifest_subset *names;
	uint8_t *list_of;
	size_t len;
	enum status st = jnode_list(lists, &len, c->options_len);

	if (st != ST_OK)
		return st;
	c->lists = names = arena_alloc(&box->arena, len, sizeof(*names));
	c->outcome.apportion.list_of = list_of = arena_alloc(&box->arena, c->options_len, 1);
	if (names == NULL || list_of == NULL)
		return ST_NO_MEMORY;
	memset(list_of, UINT8_MAX, c->options_len);
	for (size_t i = 0; i < len; i++) {
		struct jnode item = jnode_item(lists, i);

		if ((st = load_list(box, c, names, list_of, &item)) != ST_OK)
			return st;
	}
	for (uint16_t i = 0; i < c->options_len; i++)
		if (list_of[i] == UINT8_MAX)
			return jnode_refuse(lists, ST_DEFINITION, "\"%s\" is on no list: an independent "
			                    "candidate needs a list of their own", c->options[i].id);
	return ST_OK;
}

/* Loads each list's size.  lists is the contest's "options" for closed lists, otherwise its
 * "lists". */
static enum status load_sizes(struct manifest_box *box, struct outcome_apportion *how,
                              const struct jnode *lists)
{
	const size_t len = json_array_size(lists->json);
	uint32_t *sizes = arena_alloc(&box->arena, len, sizeof(*sizes));
	enum status st = sizes == NULL ? ST_NO_MEMORY : ST_OK;

	how->sizes = sizes;
	how->lists_len = (uint16_t)len;
	for (size_t i = 0; st == ST_OK && i < len; i++) {
		struct jnode item = jnode_item(lists, i);

		st = load_optional(&sizes[i], &item, "size", 1, OUTCOME_SEATS_MAX, OUTCOME_UNBOUNDED);
	}
	return st;
}

static enum status load_apportion(struct manifest_box *box, struct manifest_contest *c,
                                  const struct jnode *at, const struct jnode *options)
{
	static const char *const keys[] = { "method", "threshold", NULL };
	static const char *const more[] = { "first_divisor", "lists", NULL };
	struct jnode divisor = jnode_child(at, "first_divisor"), lists = jnode_child(at, "lists");
	struct outcome_apportion *how = &c->outcome.apportion;
	unsigned int method;
	enum status st;

	if ((st = jnode_keys(at, keys, more)) != ST_OK ||
	    (st = load_choice(&method, at, "method", RULE_APPORTION)) != ST_OK ||
	    (st = load_number(&how->threshold, at, "threshold", 0, OUTCOME_THRESHOLD_MAX)) != ST_OK)
		return st;
	how->method = (enum outcome_method)(METHOD_DHONDT + method);
	if (how->method == METHOD_SAINTE_LAGUE)
		st = jnode_uint(&divisor, &how->first_divisor, OUTCOME_DIVISOR_MIN, OUTCOME_DIVISOR_MAX);
	else if (divisor.json != NULL)
		st = jnode_refuse(&divisor, ST_DEFINITION, "only the Sainte-Laguë method has a first "
		                  "divisor");
	if (st == ST_OK && lists.json != NULL)
		st = load_lists(box, c, &lists);
	return st == ST_OK ? load_sizes(box, how, lists.json != NULL ? &lists : options) : st;
}

/* --- allowed combinations of rules (outcomes.md 7.1) ------------------------------------------ */

static enum status check_rule_fits(const struct manifest_contest *c, const struct jnode *contest,
                                   const char *key)
{
	const struct jnode node = jnode_child(contest, key);
	const bool is_categories = strcmp(key, "categories") == 0;
	const bool is_min_votes = strcmp(key, "min_votes") == 0;

	if (node.json == NULL)
		return ST_OK;
	if (manifest_is_ranked(c) && !is_categories)
		return jnode_refuse(&node, ST_DEFINITION, "a ranked contest cannot have this rule");
	if (!manifest_is_ranked(c) && !c->has_outcome)
		return jnode_refuse(&node, ST_DEFINITION, "this rule decides who wins, so the contest also "
		                    "needs \"needed\"");
	if (!is_categories && !is_min_votes && c->outcome.needed != NEEDED_MOST)
		return jnode_refuse(&node, ST_DEFINITION, "this rule cannot require a majority: set "
		                    "\"needed\" to \"most\"");
	if (strcmp(key, "apportion") != 0 && jnode_child(contest, "apportion").json != NULL)
		return jnode_refuse(&node, ST_DEFINITION, "this rule cannot be combined with party lists");
	if (!is_min_votes && c->count == COUNT_BOTH)
		return jnode_refuse(&node, ST_DEFINITION, "this rule needs a single count: set \"count\" "
		                    "to \"heads\" or \"weight\"");
	if (!is_min_votes && c->sure_len < c->options_len)
		return jnode_refuse(&node, ST_DEFINITION, "this rule needs all candidates in advance: "
		                    "remove the placeholders for late names");
	return ST_OK;
}

static enum status check_option_keys(const struct manifest_contest *c, const struct jnode *options)
{
	for (uint16_t i = 0; i < c->options_len; i++) {
		struct jnode option = jnode_item(options, i);
		struct jnode cost = jnode_child(&option, "cost"), size = jnode_child(&option, "size");

		if (cost.json != NULL && c->outcome.budget.amount == 0)
			return jnode_refuse(&cost, ST_DEFINITION, "a cost needs a budget for the contest");
		if (size.json != NULL && !manifest_has_closed_lists(c))
			return jnode_refuse(&size, ST_DEFINITION, "only a party list has a size");
	}
	return ST_OK;
}

enum status load_allocation(struct manifest_box *box, struct manifest_contest *c,
                            const struct jnode *at)
{
	static const char *const rules[] = { "apportion", "budget", "categories", "min_votes" };
	struct jnode apportion = jnode_child(at, "apportion"), budget = jnode_child(at, "budget");
	struct jnode categories = jnode_child(at, "categories"), options = jnode_child(at, "options");
	enum status st;

	if (categories.json != NULL && c->rule != NULL && box->m.format < c->rule->caps_format)
		return jnode_refuse(&categories, ST_DEFINITION, "this needs format %u: set \"format\" to "
		                    "%u", c->rule->caps_format, c->rule->caps_format);
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++)
		if ((st = check_rule_fits(c, at, rules[i])) != ST_OK)
			return st;
	c->outcome.is_format7 = box->m.format >= MANIFEST_FORMAT_7;
	c->outcome.is_format8 = box->m.format >= MANIFEST_FORMAT_8;
	c->outcome.is_format10 = box->m.format >= MANIFEST_FORMAT_10;
	if ((st = load_optional(&c->outcome.min_votes, at, "min_votes", 1, LIMIT_VOTERS, 0)) != ST_OK ||
	    (apportion.json != NULL && (st = load_apportion(box, c, &apportion, &options)) != ST_OK) ||
	    (budget.json != NULL && (st = load_budget(box, c, &budget, &options)) != ST_OK) ||
	    (categories.json != NULL && (st = load_categories(box, c, &categories)) != ST_OK) ||
	    (st = load_reopen(c, at)) != ST_OK)
		return st;
	return check_option_keys(c, &options);
}
