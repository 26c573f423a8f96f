/*
 * rule_sentences.c: describes each rule of docs/spec/outcomes.md in one plain sentence, for the
 * officials who sign the definition and for the result.
 * voter-client/web/src/view_rules.ts repeats those that concern voters.
 */
#include "common/define/rule_words.h"

#include "common/text/bidi.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* Selects one sentence from a sequence: offer() counts each sentence, and formats only the one with
 * index `wanted`. */
struct picker {
	char *out;
	unsigned int wanted, offered;
	uint16_t names;
	const char *tag;
};

__attribute__((format(printf, 2, 3)))
static void offer(struct picker *p, const char *format, ...)
{
	va_list args;

	if (p->offered++ != p->wanted)
		return;
	va_start(args, format);
	(void)vsnprintf(p->out, RULE_SENTENCE_TEXT, format, args);
	va_end(args);
}

/* Formats n tenths as a decimal number, such as "5" or "4.5". */
static const char *tenths(char out[static DIGITS_TEXT], const char *tag, uint32_t n)
{
	return n % 10 == 0 ? digits_text(out, tag, n / 10, 0) : digits_text(out, tag, n, 1);
}

static void offer_lists(struct picker *p, const struct outcome_apportion *how)
{
	char number[DIGITS_TEXT];

	switch (how->method) {
	case METHOD_NONE:
		return;
	case METHOD_DHONDT:
		offer(p, "%s", words_in(p->tag, "Seats are shared among the lists in proportion to their "
		                                "votes, by the D'Hondt method."));
		break;
	case METHOD_SAINTE_LAGUE:
		offer(p, "%s", words_in(p->tag, "Seats are shared among the lists in proportion to their "
		                                "votes, by the Sainte-Laguë method."));
		break;
	case METHOD_HARE:
		offer(p, "%s", words_in(p->tag, "Seats are shared among the lists in proportion to their "
		                                "votes, by largest remainder (Hare quota)."));
		break;
	}
	if (how->first_divisor > OUTCOME_DIVISOR_MIN)
		offer(p, words_in(p->tag, "The first divisor is %s, which makes a list's first seat harder "
		                          "to win."), tenths(number, p->tag, how->first_divisor));
	if (how->threshold > 0)
		offer(p, words_in(p->tag, "A list needs at least %s percent of the votes."),
		      tenths(number, p->tag, how->threshold));
	if (how->list_of != NULL)
		offer(p, "%s", words_in(p->tag, "A vote for a candidate counts for their list, and a "
		                                "list's seats go to its candidates with the most votes."));
}

static void offer_budget(struct picker *p, const struct manifest_contest *c)
{
	char amount[RULE_WORDS_TEXT];

	if (c->outcome.budget.amount == 0)
		return;
	(void)rule_amount(amount, c, c->outcome.budget.amount, p->names, p->tag);
	if (c->outcome.budget.stops_at_overrun)
		offer(p, words_in(p->tag, "Projects are funded in order of votes from a budget of %s, "
		                          "until one does not fit."), amount);
	else
		offer(p, words_in(p->tag, "Projects are funded in order of votes from a budget of %s, and "
		                          "any that does not fit is skipped."), amount);
	if (c->outcome.seats < c->options_len)
		offer(p, words_count(p->tag, "At most %u project is funded.",
		                     "At most %u projects are funded.", c->outcome.seats),
		      c->outcome.seats);
}

static void offer_category(struct picker *p, const struct manifest_contest *c, uint16_t index)
{
	const struct outcome_category *k = &c->outcome.categories[index];
	const struct bidi_text name = bidi_isolate(c->categories[index].name.in[p->names]);

	if (k->min > 0)
		offer(p, words_count(p->tag, "%u seat is reserved for the category \"%s\".",
		                     "%u seats are reserved for the category \"%s\".", k->min),
		      k->min, name.text);
	if (k->max != OUTCOME_UNBOUNDED)
		offer(p, words_count(p->tag, "At most %u from the category \"%s\" can win.",
		                     "At most %u from the category \"%s\" can win.", k->max),
		      k->max, name.text);
}

/* ranked.md §8 and §9; protocol.md D1 to D3. */
static void offer_seats(struct picker *p, const struct manifest_contest *c)
{
	const struct outcome_rule *rule = &c->outcome;

	if (manifest_is_stv(c) && rule->categories_len > 0)
		offer(p, "%s", rule->is_format7 ?
		      words_in(p->tag, "If too many from a category win, the first keep their seats, and "
		               "the ballots are counted again without the others.") :
		      words_in(p->tag, "Limits apply after the count. If a winner is passed over, the seat "
		               "goes to the next in the order of the count. That step is not "
		               "proportional."));
	if (rule->has_reopen)
		offer(p, rule->no_further_places ?
		      words_in(p->tag, "If “%s” wins a seat, that seat and all later ones stay vacant.") :
		      manifest_is_stv(c) ? words_in(p->tag, "A seat that “%s” wins stays vacant.") :
		      words_in(p->tag, "Only candidates who finish ahead of “%s” can win."),
		      bidi_isolate(c->options[rule->reopen].name.in[p->names]).text);
	if (rule->has_reopen && rule->is_format8 && manifest_is_stv(c))
		offer(p, "%s", words_in(p->tag, "A candidate without a quota wins only if more voters rank "
		                        "them above that option than below it."));
	if (rule->apportion.method == METHOD_NONE && rule->seats + rule->has_reopen > c->options_len)
		offer(p, "%s", words_in(p->tag, "There are fewer candidates than seats, so not every seat "
		                        "can be filled."));
}

static bool has_person(const struct manifest_contest *c)
{
	for (uint16_t i = 0; i < c->options_len; i++)
		if (c->options[i].person != NULL)
			return true;
	return false;
}

bool rule_concerns_voters(const struct manifest_contest *c)
{
	return c->outcome.categories_len > 0 || c->outcome.has_reopen || has_person(c);
}

const char *rule_uncontested(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                             const char *tag)
{
	const unsigned int vacant = c->outcome.seats - c->options_len;
	const size_t len = (size_t)snprintf(out, RULE_WORDS_TEXT, "%s", c->options_len == 0 ?
		words_in(tag, "Nobody is standing, so no vote is held and the post stays vacant.") :
		words_in(tag, "Unopposed, so no vote is held."));

	if (c->options_len > 0 && vacant > 0) {
		out[len] = ' ';
		(void)snprintf(out + len + 1, RULE_WORDS_TEXT - len - 1,
		               words_count(tag, "%u seat stays vacant.", "%u seats stay vacant.", vacant),
		               vacant);
	}
	return out;
}

bool rule_sentence(char out[static RULE_SENTENCE_TEXT], const struct manifest_contest *c,
                   unsigned int index, uint16_t names, const char *tag)
{
	struct picker p = { .out = out, .wanted = index, .names = names, .tag = tag };
	char number[DIGITS_TEXT];

	out[0] = '\0';
	offer_lists(&p, &c->outcome.apportion);
	offer_budget(&p, c);
	if (c->outcome.min_votes > 0)
		offer(&p, words_count(tag, "At least %s vote is needed to win.",
		                      "At least %s votes are needed to win.", c->outcome.min_votes),
		      digits_text(number, tag, c->outcome.min_votes, 0));
	for (uint16_t i = 0; i < c->outcome.categories_len; i++)
		offer_category(&p, c, i);
	offer_seats(&p, c);
	if (has_person(c))
		offer(&p, "%s", words_in(tag, "A person can hold one post only. Whoever wins a post is not "
		                         "counted for the later ones."));
	return index < p.offered;
}

const char *rule_amount(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                        uint64_t amount, uint16_t names, const char *tag)
{
	char number[DIGITS_TEXT];

	(void)snprintf(out, RULE_WORDS_TEXT, "%s %.*s", digits_text(number, tag, amount, 0),
	               LIMIT_TEXT_BYTES + 8, bidi_isolate(c->budget_unit.in[names]).text);
	return out;
}

static void append(char out[static RULE_SENTENCE_TEXT], const char *text)
{
	const size_t len = strlen(out);

	if (len + strlen(text) + sizeof(", ") <= RULE_SENTENCE_TEXT)
		(void)snprintf(out + len, RULE_SENTENCE_TEXT - len, "%s%s", len == 0 ? "" : ", ", text);
}

const char *rule_option(char out[static RULE_SENTENCE_TEXT], const struct manifest *m,
                        const struct manifest_contest *c, uint16_t option, uint16_t names,
                        const char *tag)
{
	const struct outcome_rule *rule = &c->outcome;
	const uint16_t list = c->lists == NULL ? option : rule->apportion.list_of[option];
	char text[RULE_WORDS_TEXT];
	bool is_earlier = true;

	out[0] = '\0';
	for (uint16_t i = 0; i < m->posts_len; i++) {
		const struct manifest_contest *other = &m->contests[m->counting_order[i]];

		is_earlier = is_earlier && other != c;
		if (other == c || manifest_find_person(other, c->options[option].person) == MANIFEST_NONE)
			continue;
		(void)snprintf(text, sizeof(text), is_earlier ?
		               words_in(tag, "also stands for “%s”, which is counted first") :
		               words_in(tag, "also stands for “%s”"),
		               bidi_isolate(other->title.in[names]).text);
		append(out, text);
	}
	if (rule->budget.amount > 0)
		append(out, rule_amount(text, c, rule->budget.costs[option], names, tag));
	if (c->lists != NULL)
		append(out, bidi_isolate(c->lists[list].name.in[names]).text);
	if (rule->apportion.method != METHOD_NONE && rule->apportion.sizes[list] != OUTCOME_UNBOUNDED) {
		const uint32_t size = rule->apportion.sizes[list];

		(void)snprintf(text, sizeof(text), words_count(tag, "at most %u seat", "at most %u seats",
		                                               size), size);
		append(out, text);
	}
	for (uint16_t i = 0; i < rule->categories_len; i++)
		if (rule->categories[i].has[option])
			append(out, bidi_isolate(c->categories[i].name.in[names]).text);
	return out;
}
