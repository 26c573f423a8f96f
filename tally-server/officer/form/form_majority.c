/*
 * form_majority.c: asks at the terminal which majority a question needs.
 */
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/define/rule_words.h"
#include "common/prompt/answer.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_slate.h"
#include "tally-server/officer/form/rule_terms.h"

#include <stdio.h>
#include <string.h>

static const char *const MAJORITIES[NEEDED_OTHER] = {
	[NEEDED_MOST] = WORDS("most votes"),
	[NEEDED_HALF] = WORDS("more than half"),
	[NEEDED_TWO_THIRDS] = WORDS("two thirds"),
	[NEEDED_THREE_QUARTERS] = WORDS("three quarters"),
};

static void set_majority(struct plan_rules *r, enum outcome_needed needed)
{
	r->has_needed = true;
	r->needed = needed;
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
		set_majority(&c->rules, (enum outcome_needed)(number - 1));
		return ST_OK;
	}
	if (rule_read(out, line, RULE_OF_MAJORITY, fault) != ST_OK)
		return ST_FORMAT;
	if (!rule_has(out, RULE_PART_SHARE))
		return fault_set(fault, ST_FORMAT, "first name the majority, such as \"%s\"",
		                 fault_word(MAJORITIES[NEEDED_TWO_THIRDS]));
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

	for (unsigned int i = 0; i < NEEDED_OTHER; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, talk_word(MAJORITIES[i]));
	talk_say(TALK_LIST, "Or type your rule, such as: 3/5 of all members");
	set_majority(&c->rules, usual);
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
		talk_say(TALK_WAIT, "\"%s\" was taken for a remark, and changes nothing.", rule.remark);
	if (st != ST_OK || rule_has(&rule, RULE_PART_BASE))
		return st;
	if (c->rules.needed != NEEDED_MOST)
		st = answer_word(&do_abstentions_count,
		                 "Do abstentions count in \"%s\"? If not, press "
		                 "Enter. If they count like votes against, type [count]",
		                 c->title.in[0]);
	c->rules.needed_of = do_abstentions_count ? BASE_BALLOTS : BASE_VOTES;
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
