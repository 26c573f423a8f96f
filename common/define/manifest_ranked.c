/*
 * manifest_ranked.c: loads ranked contests (docs/spec/ranked.md §4).
 *
 * A ballot encodes a ranking in one of three ways.  Schulze and Borda contests have one ciphertext
 * per ordered pair of options, and one for the blank vote.  Single transferable vote (STV) contests
 * with few possible rankings have one ciphertext per ranking, in index order; the empty ranking is
 * the blank vote.  With more rankings, the ballot encrypts the ranking as numbers, which the
 * trustees mix.
 */
#include "common/count/ranking.h"
#include "common/define/manifest_load.h"

#include <stdio.h>

enum { RANKINGS_MAX = LIMIT_OPTIONS, COMPARED_MAX = 16, NAMES_BYTES = 4 * (LIMIT_TEXT_BYTES + 8) };

enum status load_known_rule(const struct manifest *m, const struct jnode *contest)
{
	struct jnode node = jnode_child(contest, "rule");
	const char *name = json_string_value(node.json);
	const struct count_rule *rule = count_find(name);
	char known[LIMIT_TEXT_BYTES];

	if (name == NULL || (rule != NULL && rule->first_format <= m->format))
		return ST_OK;   /* a missing rule is reported later */
	if (rule != NULL)
		return jnode_refuse(&node, ST_VERSION, "this needs format %u: set \"format\" to %u",
		                    rule->first_format, rule->first_format);
	for (size_t i = 0, len = 0; COUNT_RULES[i] != NULL && len < sizeof(known); i++)
		len += (size_t)snprintf(known + len, sizeof(known) - len, "%s\"%s\"", i == 0 ? "" : ", ",
		                        COUNT_RULES[i]->name);
	return jnode_refuse(&node, ST_VERSION, "the rule \"%s\" is not supported: use one of %s", name,
	                    known);
}

/* Gives a ranking its id ("ada>ben") and its name in each language ("1 Ada, 2 Ben"). */
static enum status name_ranking(const struct manifest *m, struct manifest_option *out,
                                const struct manifest_contest *c, const struct ranking *r)
{
	char text[NAMES_BYTES];
	size_t len = 0;

	for (unsigned int i = 0; i < r->len; i++)
		len += (size_t)snprintf(text + len, sizeof(text) - len, "%s%s", i == 0 ? "" : ">",
		                        c->options[r->option[i]].id);
	if ((out->id = arena_text(m->arena, text)) == NULL)
		return ST_NO_MEMORY;
	for (uint16_t language = 0; language < m->languages_len; language++) {
		len = 0;
		for (unsigned int i = 0; i < r->len; i++)
			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s%u %s", i == 0 ? "" : ", ",
			                        i + 1, c->options[r->option[i]].name.in[language]);
		if ((out->name.in[language] = arena_text(m->arena, text)) == NULL)
			return ST_NO_MEMORY;
	}
	return ST_OK;
}

/* Gives the pair "a is preferred to b" its id ("ada>ben") and its names ("Ada > Ben"). */
static enum status name_pair(const struct manifest *m, struct manifest_option *out,
                             const struct manifest_option *a, const struct manifest_option *b)
{
	char text[NAMES_BYTES];

	(void)snprintf(text, sizeof(text), "%s>%s", a->id, b->id);
	if ((out->id = arena_text(m->arena, text)) == NULL)
		return ST_NO_MEMORY;
	for (uint16_t language = 0; language < m->languages_len; language++) {
		(void)snprintf(text, sizeof(text), "%s > %s", a->name.in[language], b->name.in[language]);
		if ((out->name.in[language] = arena_text(m->arena, text)) == NULL)
			return ST_NO_MEMORY;
	}
	return ST_OK;
}

static enum status name_pairs(const struct manifest *m, const struct manifest_contest *c)
{
	enum status st = ST_OK;

	for (uint16_t i = 0; i < c->options_len; i++)
		for (uint16_t j = 0; st == ST_OK && j < c->options_len; j++)
			if (i != j)
				st = name_pair(m, &c->choices[manifest_pair(c, i, j)], &c->options[i],
				               &c->options[j]);
	return st;
}

enum status name_choices(const struct manifest *m, const struct manifest_contest *c)
{
	enum status st = ST_OK;

	if (manifest_is_compared(c))   /* Schulze or Borda */
		return name_pairs(m, c);
	for (uint16_t i = 1; st == ST_OK && i < c->ciphertexts_len; i++) {
		struct ranking r;

		ranking_read(&r, i, c->options_len, c->max);
		st = name_ranking(m, &c->choices[i - 1], c, &r);
	}
	return st;
}

/* Sets up `count` choices, with one ciphertext for each and one for the blank vote. */
static enum status load_choices(struct manifest_box *box, struct manifest_contest *c,
                                uint32_t count)
{
	c->ciphertexts_len = (uint16_t)(1 + count);
	c->choices = arena_alloc(&box->arena, count, sizeof(*c->choices));
	return c->choices == NULL ? ST_NO_MEMORY : name_choices(&box->m, c);
}

/* Sets up a contest with too many rankings for one ciphertext each.  A ballot then encrypts its
 * ranking as numbers, and the trustees mix the ballots before decrypting them. */
static enum status load_numbers(const struct manifest *m, struct manifest_contest *c,
                                uint32_t count, const struct jnode *ranks)
{
	if (count > RANKING_COUNT_MAX && m->format < MANIFEST_FORMAT_4)
		return jnode_refuse(ranks, ST_LIMIT, "%u options with %u ranks give more than %d possible "
		                    "rankings, which is too many for format 3: set \"format\" to 4, or "
		                    "allow fewer ranks", c->options_len, c->max,
		                    RANKING_COUNT_MAX);
	if (m->suite != group_ristretto255())
		return jnode_refuse(ranks, ST_DEFINITION, "this many possible rankings need the suite "
		                    "\"ristretto255\": choose that suite, or allow fewer ranks");
	c->ciphertexts_len = (uint16_t)(c->options_len + 1);
	c->rankings = ranking_bound(c->options_len, c->max);
	c->width = (uint8_t)ranking_width(c->options_len, c->max);
	c->choices = c->options;
	return ST_OK;
}

static enum status load_compared(struct manifest_box *box, struct manifest_contest *c,
                                 const struct jnode *options)
{
	if (c->options_len > COMPARED_MAX)
		return jnode_refuse(options, ST_LIMIT, "at most %d options can be compared with each other",
		                    COMPARED_MAX);
	return load_choices(box, c, c->options_len * (c->options_len - 1u));
}

enum status load_ranked(struct manifest_box *box, struct manifest_contest *c,
                        const struct jnode *at)
{
	static const char *const heads[] = { "heads", NULL };
	struct jnode options = jnode_child(at, "options"), ranks = jnode_child(at, "ranks");
	struct jnode rule = jnode_child(at, "rule"), equal = jnode_child(at, "equal");
	const char *name;
	unsigned int which;
	uint32_t count;
	enum status st;

	if (c->options_len < 2)
		return jnode_refuse(&options, ST_DEFINITION, "a ranked contest needs at least two "
		                    "options");
	if (c->options_len > RANKING_OPTIONS_MAX)
		return jnode_refuse(&options, ST_LIMIT, "at most %d options can be ranked",
		                    RANKING_OPTIONS_MAX);
	if ((st = jnode_string(&rule, &name, LIMIT_TEXT_BYTES)) != ST_OK ||
	    (st = load_choice(&which, at, "count", heads)) != ST_OK ||
	    (st = load_seats(&box->m, c, at)) != ST_OK ||
	    (st = jnode_uint(&ranks, &c->max, 1, c->options_len - 1u)) != ST_OK ||
	    (equal.json != NULL && (st = jnode_bool(&equal, &c->may_be_equal)) != ST_OK))
		return st;
	c->rule = count_find(name);   /* load_known_rule has refused other names */
	if (c->may_be_equal && manifest_is_stv(c))
		return jnode_refuse(&equal, ST_DEFINITION, "the rule \"%s\" does not allow equal ranks: "
		                    "remove \"equal\", or use the rule \"%s\"", name, "schulze");
	c->min = 1;
	c->each_max = 1;
	c->blank = true;
	/* The ballot proof limits the range of ranks, but not how many options are ranked (ranked.md
	 * 4.1). */
	if (manifest_is_compared(c) && c->max + 1 < c->options_len)
		return jnode_refuse(&ranks, ST_DEFINITION, "with the rule \"%s\" voters can always rank "
		                    "every option: remove \"ranks\"", name);
	if (manifest_is_compared(c))
		return load_compared(box, c, &options);
	count = ranking_count(c->options_len, c->max);
	if (count > RANKINGS_MAX)
		return load_numbers(&box->m, c, count, &ranks);
	return load_choices(box, c, count - 1);
}
