/*
 * form_majority.c: the rules that decide who wins a question: majority, quorum, seats and ties.
 * They are set at the terminal, and in online.ini.
 */
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/define/consequence.h"
#include "common/define/rule_words.h"
#include "common/prompt/answer.h"
#include "common/text/number.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_slate.h"
#include "tally-server/officer/form/rule_terms.h"

#include <stdio.h>
#include <string.h>

/* --- values ---------------------------------------------------------------------------------- */

/* An item of a menu. */
struct value {
	const char *word; /* NULL ends a table */
	unsigned int meaning;
};

static const struct value MAJORITIES[] = { { WORDS("most votes"), NEEDED_MOST },
	                                       { WORDS("more than half"), NEEDED_HALF },
	                                       { WORDS("two thirds"), NEEDED_TWO_THIRDS },
	                                       { WORDS("three quarters"), NEEDED_THREE_QUARTERS },
	                                       { NULL, 0 } };

static const struct value BASES[] = { { WORDS("votes cast"), BASE_VOTES },
	                                  { WORDS("all ballots"), BASE_BALLOTS },
	                                  { WORDS("all members"), BASE_ROLL },
	                                  { NULL, 0 } };

static const struct value TIES[] = { { WORDS("another vote"), false },
	                                 { WORDS("drawing lots"), true },
	                                 { NULL, 0 } };

static enum status read_count(unsigned int *out, const char *text, unsigned int max,
                              struct fault *fault)
{
	uint64_t value;

	if (number_decode(&value, text, strlen(text), max) != ST_OK || value == 0)
		return fault_set(fault, ST_FORMAT, "\"%s\" is not a number from 1 to %u", text, max);
	*out = (unsigned int)value;
	return ST_OK;
}

/* --- rules ----------------------------------------------------------------------------------- */

enum rule { MAJORITY, MAJORITY_OF, QUORUM, SEATS, MIN_VOTES, TIE, RULES };

static const struct {
	const char *key;
	const char *prompt;
	const struct value *values;   /* NULL if the value is a number from 1 to max */
	unsigned int max;
} RULE[RULES] = {
	[MAJORITY] = { "majority", WORDS("Which majority is needed?"), MAJORITIES, 0 },
	[MAJORITY_OF] = { "majority_of", WORDS("A majority of what? Blank votes count only in the last "
	                                       "two."), BASES, 0 },
	[QUORUM] = { "quorum", WORDS("How many members must vote for the result to be valid?"), NULL,
	             LIMIT_VOTERS },
	[SEATS] = { "seats", WORDS("How many are elected?"), NULL, OUTCOME_SEATS_MAX },
	[MIN_VOTES] = { "min_votes", WORDS("How many votes does a winner need at least?"), NULL,
	                LIMIT_VOTERS },
	[TIE] = { "tie", WORDS("How is a tie settled?"), TIES, 0 },
};

static void store(struct plan_rules *r, enum rule rule, unsigned int value)
{
	switch (rule) {
	case MAJORITY:
		r->has_needed = true;
		r->needed = (enum outcome_needed)value;
		break;
	case MAJORITY_OF:
		r->needed_of = (enum outcome_base)value;
		break;
	case QUORUM:
		r->quorum = value;
		break;
	case SEATS:
		r->seats = value;
		break;
	case MIN_VOTES:
		r->min_votes = value;
		break;
	case TIE:
		r->has_needed = true;
		r->is_tie_by_lot = value != 0;
		break;
	case RULES:
		break;
	}
}

static void say_remark(const struct written_rule *rule)
{
	talk_say(TALK_WAIT, "\"%s\" was taken for a remark, and changes nothing.", rule->remark);
}

/* Reads a rule that is given in words, and checks it together with the majority that is set. */
static enum status set_words(struct plan_contest *c, enum rule which, const char *text,
                             struct fault *fault)
{
	struct written_rule rule;
	struct quorum_share share;

	if (rule_read(&rule, text, which == TIE ? 1U << RULE_PART_TIE : RULE_OF_MAJORITY, fault) !=
	    ST_OK)
		return ST_FORMAT;
	if (rule.parts == 0 || (which == MAJORITY_OF && rule.parts != 1U << RULE_PART_BASE))
		return fault_set(fault, ST_FORMAT, "\"%s\" was not understood", text);
	if (rule_needed(&share, &rule) == NEEDED_OTHER && rule.doubt == RULE_CLEAR)
		return fault_set(fault, ST_FORMAT, "for the majority \"%s\", describe the ballot in a form",
		                 text);
	if (which == MAJORITY_OF && c->rules.needed_of != BASE_VOTES &&
	    c->rules.needed_of != rule.value[RULE_PART_BASE])
		return fault_set(fault, ST_FORMAT, "\"%s\" conflicts with the value of \"majority\"", text);
	if (rule.remark[0] != '\0')
		say_remark(&rule);
	if (which == MAJORITY_OF && c->rules.needed != NEEDED_MOST) {
		rule_apply(&c->rules, &rule);
		return ST_OK;
	}
	return form_apply_rule(c, &rule, fault);
}

enum status form_set_rule(struct form *f, uint16_t contest, const char *key, const char *value,
                          struct fault *fault)
{
	struct plan_contest *c = &f->plan.contest[contest];
	enum rule rule = 0;
	unsigned int read = 0;
	enum status st;

	while (rule < RULES && strcmp(RULE[rule].key, key) != 0)
		rule++;
	if (rule == RULES)
		return fault_set(fault, ST_USAGE, "there is no rule \"%s\"", key);
	if (value[0] == '\0')
		return ST_OK;
	if (c->ranked != NULL && rule != SEATS)
		return fault_set(fault, ST_FORMAT, "this rule cannot be used for a ranked question");
	if (RULE[rule].values != NULL)
		return set_words(c, rule, value, fault);
	if ((st = read_count(&read, value, RULE[rule].max, fault)) == ST_OK)
		store(&c->rules, rule, read);
	return st;
}

/* --- at the terminal ------------------------------------------------------------------------- */

void form_say_rules(const struct form *f, uint16_t contest)
{
	const struct manifest_contest *c;
	char text[CONSEQUENCE_TEXT];
	struct manifest *m = NULL;
	struct fault fault;

	if (form_compile(&m, f, &fault) != ST_OK) {
		talk_fault(&fault);
		return;
	}
	c = &m->contests[manifest_find_post(m, f->plan.contest[contest].id)];
	for (unsigned int i = 0; consequence_paragraph(text, c, i, 0, words_user_language()); i++)
		if (text[0] != '\0')
			talk_say(TALK_LIST, "    %s", text);
	manifest_free(m);
}

static enum status ask_value(struct plan_rules *r, enum rule rule)
{
	const struct value *values = RULE[rule].values;
	unsigned int count = 0, chosen;
	enum status st;

	for (; values[count].word != NULL; count++)
		talk_say(TALK_LIST, "%u  %s", count + 1, talk_word(values[count].word));
	st = talk_choose(&chosen, count, "Type its number, or press Enter to leave it as it is");
	if (st == ST_OK && chosen > 0)
		store(r, rule, values[chosen - 1].meaning);
	return st;
}

/* Reads a number of the menu, or a rule in words. */
static enum status read_majority(struct written_rule *out, struct plan_contest *c, const char *line,
                                 struct fault *fault)
{
	unsigned long number = 0;

	*out = (struct written_rule){ .parts = 0 };
	if (strchr(line, '%') == NULL && talk_number(&number, line, "")) {
		if (number == 0 || number > NEEDED_OTHER)
			return fault_set(fault, ST_FORMAT, "\"%s\" is not a number from 1 to %u", line,
			                 (unsigned int)NEEDED_OTHER);
		store(&c->rules, MAJORITY, MAJORITIES[number - 1].meaning);
		return ST_OK;
	}
	if (rule_read(out, line, RULE_OF_MAJORITY, fault) != ST_OK)
		return ST_FORMAT;
	if (!rule_has(out, RULE_PART_SHARE))
		return fault_set(fault, ST_FORMAT, "first name the majority, such as \"%s\"",
		                 fault_word(MAJORITIES[NEEDED_TWO_THIRDS].word));
	return form_apply_rule(c, out, fault);
}

static bool has_other_rule(const char *line)
{
	struct rule_term terms[RULE_TERMS_MAX];
	const size_t count = rule_terms_split(terms, line);

	for (size_t i = 0; i < count; i++)
		if (terms[i].kind == TERM_CONDITION || terms[i].kind == TERM_TIE)
			return true;
	return false;
}

static enum status ask_line(char line[static TALK_LINE], const struct plan_contest *c,
                            enum outcome_needed usual, const struct plan_rules *kept)
{
	static struct plan_contest shown;
	char text[RULE_WORDS_TEXT];

	if (kept == NULL)
		return talk_ask(line,
		                "Which majority does \"%s\" need? Type its number, or press Enter for %u",
		                c->title.in[0], usual + 1U);
	shown = *c;
	shown.rules = *kept;
	talk_say(TALK_PLAIN, "%s", form_rule_words(text, &shown, words_locale()));
	return talk_ask(line,
	                "Which majority does \"%s\" need? Type its number, or press Enter to keep this "
	                "rule",
	                c->title.in[0]);
}

enum status form_ask_majority(struct plan_contest *c, enum outcome_needed usual,
                              const struct plan_rules *before)
{
	const bool may_keep = before != NULL && before->has_needed &&
	                      (before->needed != usual || before->needed_of != BASE_VOTES ||
	                       before->min_votes > 0);
	struct plan_rules kept = may_keep ? *before : c->rules;
	struct written_rule rule = { .parts = 0 };
	bool do_abstentions_count = false;
	char line[TALK_LINE];
	struct fault fault;
	enum status st;

	for (unsigned int i = 0; MAJORITIES[i].word != NULL; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, talk_word(MAJORITIES[i].word));
	talk_say(TALK_LIST, "Or type your rule, such as: 3/5 of all members");
	store(&c->rules, MAJORITY, usual);
	kept.seats = c->rules.seats;
	kept.reopen = c->rules.reopen;
	while ((st = ask_line(line, c, usual, may_keep ? &kept : NULL)) == ST_OK && line[0] != '\0' &&
	       read_majority(&rule, c, line, &fault) != ST_OK) {
		talk_fault(&fault);
		if (has_other_rule(line))
			talk_say(TALK_PLAIN,
			         "Type only the majority. The form has rows for a quorum and for ties.");
		rule = (struct written_rule){ .parts = 0 };
	}
	if (st == ST_OK && may_keep && line[0] == '\0') {
		c->rules = kept;
		return ST_OK;
	}
	if (st == ST_OK && rule.remark[0] != '\0')
		say_remark(&rule);
	if (st != ST_OK || rule_has(&rule, RULE_PART_BASE))
		return st;
	if (c->rules.needed != NEEDED_MOST)
		st = answer_word(&do_abstentions_count,
		                 "Do abstentions count in \"%s\"? If not, press "
		                 "Enter. If they count like votes against, type [count]",
		                 c->title.in[0]);
	store(&c->rules, MAJORITY_OF, do_abstentions_count ? BASE_BALLOTS : BASE_VOTES);
	return st;
}

static enum status ask_count(struct form *f, uint16_t contest, enum rule rule)
{
	char line[TALK_LINE];
	struct fault fault;
	enum status st;

	while ((st = talk_ask(line, "Type a number, 0 for no such rule, or press Enter to leave it as "
	                      "it is")) == ST_OK) {
		if (strcmp(line, "0") == 0)
			store(&f->plan.contest[contest].rules, rule, 0);
		else if (form_set_rule(f, contest, RULE[rule].key, line, &fault) != ST_OK) {
			talk_fault(&fault);
			continue;
		}
		break;
	}
	return st;
}

/* Asks for each rule of the contest. If the answers are not valid together, explains why and
 * restores the previous rules. */
static enum status ask_contest(struct form *f, uint16_t contest)
{
	struct plan_contest *c = &f->plan.contest[contest];
	const struct plan_rules before = c->rules;
	struct fault fault;
	enum status st = ST_OK;

	for (enum rule rule = 0; st == ST_OK && rule < RULES; rule++) {
		if ((c->ranked != NULL && rule != SEATS) ||
		    (rule == MAJORITY_OF && c->rules.needed == NEEDED_MOST))
			continue;
		talk_say(TALK_PLAIN, "%s", talk_word(RULE[rule].prompt));
		st = RULE[rule].values != NULL ? ask_value(&c->rules, rule) : ask_count(f, contest, rule);
	}
	if (st == ST_OK && form_try(f, &fault) == ST_OK)
		return ST_OK;
	c->rules = before;
	if (st == ST_OK) {
		talk_fault(&fault);
		talk_say(TALK_PLAIN, "The rules were not changed.");
	}
	return st;
}

enum status form_ask_which(unsigned int *chosen, const struct plan *p)
{
	*chosen = 1;
	if (p->contests == 1)
		return ST_OK;
	for (unsigned int i = 0; i < p->contests; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, p->contest[i].title.in[0]);
	return talk_choose(chosen, p->contests, "For which question? Type its number");
}

enum status form_ask_rules(struct form *f)
{
	unsigned int chosen;
	const enum status st = form_ask_which(&chosen, &f->plan);

	return st != ST_OK || chosen == 0 ? st : ask_contest(f, (uint16_t)(chosen - 1));
}
