/*
 * form_majority.c: the rules that decide who wins a question: majority, quorum, seats and ties.
 * The sheet "Rules", online.ini and the terminal use the same words for their values.
 */
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/define/consequence.h"
#include "common/define/rule_words.h"
#include "common/prompt/answer.h"
#include "common/text/fold.h"
#include "common/text/number.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

/* --- values ---------------------------------------------------------------------------------- */

struct value {
	const char *word;      /* recognised in every language; NULL ends a table */
	const char *aliases;   /* other spellings, normalised by fold_words and separated by '|' */
	unsigned int meaning;
};

static const struct value MAJORITIES[] = {
	{ WORDS("most votes"), "|most|plurality|", NEEDED_MOST },
	{ WORDS("more than half"), "|half|", NEEDED_HALF },
	{ WORDS("two thirds"), "|2 3|", NEEDED_TWO_THIRDS },
	{ WORDS("three quarters"), "|3 4|75|", NEEDED_THREE_QUARTERS },
	{ NULL, NULL, 0 }
};

static const struct value BASES[] = {
	{ WORDS("votes cast"), "|votes|", BASE_VOTES },
	{ WORDS("all ballots"), "|ballots|", BASE_BALLOTS },
	{ WORDS("all members"), "|members|roll|", BASE_ROLL },
	{ NULL, NULL, 0 }
};

static const struct value TIES[] = {
	{ WORDS("another vote"), "|again|", false },
	{ WORDS("drawing lots"), "|lot|lots|by lot|", true },
	{ NULL, NULL, 0 }
};

static bool is_value(const struct value *v, const char *text)
{
	char typed[FOLD_BYTES], word[FOLD_BYTES + 2];
	const char *language;

	fold_words(typed, text);
	for (size_t i = 0; (language = words_language(i)) != NULL; i++) {
		fold_words(word, words_in(language, v->word));
		if (strcmp(word, typed) == 0)
			return true;
	}
	(void)snprintf(word, sizeof(word), "|%s|", typed);
	return strstr(v->aliases, word) != NULL;
}

static enum status read_value(unsigned int *out, const struct value *values, const char *text,
                              struct fault *fault)
{
	char all[FAULT_TEXT_BYTES];
	size_t len = 0;

	(void)words_start();   /* without catalogues only the English words are recognised */
	for (const struct value *v = values; v->word != NULL; v++) {
		if (is_value(v, text)) {
			*out = v->meaning;
			return ST_OK;
		}
		len += (size_t)snprintf(all + len, sizeof(all) - len, "%s\"%s\"", len > 0 ? ", " : "",
		                        fault_word(v->word));
	}
	return fault_set(fault, ST_FORMAT, "\"%s\" is not one of %s", text, all);
}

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
	st = RULE[rule].values != NULL ? read_value(&read, RULE[rule].values, value, fault) :
	     read_count(&read, value, RULE[rule].max, fault);
	if (st != ST_OK)
		return st;
	if (rule == MAJORITY_OF && c->rules.needed == NEEDED_MOST)
		return fault_set(fault, ST_FORMAT, "first name the majority, such as \"%s\"",
		                 fault_word(MAJORITIES[NEEDED_TWO_THIRDS].word));
	store(&c->rules, rule, read);
	return ST_OK;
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

enum status form_ask_majority(struct plan_contest *c, enum outcome_needed usual)
{
	unsigned int count = 0, chosen = (unsigned int)usual + 1;
	bool do_abstentions_count = false;
	enum status st;

	for (; MAJORITIES[count].word != NULL; count++)
		talk_say(TALK_LIST, "%u  %s", count + 1, talk_word(MAJORITIES[count].word));
	st = form_choose(&chosen, count,
	                 WORDS("Which majority does \"%s\" need? Type its number, or "
	                       "press Enter for %u"),
	                 c->title.in[0]);
	store(&c->rules, MAJORITY, MAJORITIES[chosen - 1].meaning);
	if (st == ST_OK && c->rules.needed != NEEDED_MOST)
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
