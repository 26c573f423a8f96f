/*
 * consequence.c: says what it takes to win a contest (protocol.md 8.7, outcomes.md §1).
 */
#include "common/define/consequence.h"

#include "common/define/names.h"
#include "common/define/rule_words.h"
#include "common/text/bidi.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { SHARE_BYTES = 256 };

_Static_assert((int)CONSEQUENCE_TEXT >= (int)RULE_SENTENCE_TEXT, "rule_sentence writes into it");

/* Appends a sentence. */
__attribute__((format(printf, 2, 3))) static void say(char out[static CONSEQUENCE_TEXT],
                                                      const char *format, ...)
{
	size_t len = strlen(out);
	va_list args;

	if (len > 0 && len + 1 < CONSEQUENCE_TEXT)
		out[len++] = ' ';
	va_start(args, format);
	(void)vsnprintf(out + len, CONSEQUENCE_TEXT - len, format, args);
	va_end(args);
}

/* Finds "yes", "no" or "abstain" by its id or, as in older definitions, by its name. */
static uint16_t find_answer(const struct manifest_contest *c, const char *answer, uint16_t names)
{
	uint16_t found = manifest_find_option(c, answer);

	for (uint16_t i = 0; found == MANIFEST_NONE && i < c->options_len; i++)
		if (strcmp(names_answer(c->options[i].name.in[names]), answer) == 0)
			found = i;
	return found;
}

/* Returns the answer that carries the motion, or MANIFEST_NONE if the contest is no motion. */
static uint16_t find_assent(const struct manifest_contest *c, uint16_t names)
{
	const unsigned int answers = find_answer(c, "abstain", names) == MANIFEST_NONE ? 2 : 3;

	if (c->options_len != answers || c->outcome.seats != 1 ||
	    find_answer(c, "no", names) == MANIFEST_NONE)
		return MANIFEST_NONE;
	return find_answer(c, "yes", names);
}

bool consequence_is_motion(const struct manifest_contest *c)
{
	return !manifest_has_points(c) && !manifest_is_ranked(c) && c->max == 1 &&
	       find_assent(c, 0) != MANIFEST_NONE;
}

bool consequence_blank_abstains(const struct manifest_contest *c)
{
	return c->blank && c->options_len == 2 && consequence_is_motion(c);
}

/* "at least two thirds of the votes cast" */
static const char *share_of(char out[static SHARE_BYTES], const struct outcome_rule *rule,
                            const char *tag)
{
	static const char *const SHARE[] = {
		[NEEDED_HALF] = WORDS("more than half"),
		[NEEDED_TWO_THIRDS] = WORDS("at least two thirds"),
		[NEEDED_THREE_QUARTERS] = WORDS("at least three quarters"),
	};
	char other[RULE_WORDS_TEXT];
	const int len = snprintf(out, SHARE_BYTES, "%s",
	                         rule->needed != NEEDED_OTHER ? words_in(tag, SHARE[rule->needed]) :
	                                                        rule_majority(other, rule, tag));

	(void)snprintf(out + len, SHARE_BYTES - (size_t)len, " %s", rule_base(rule, tag));
	return out;
}

static void say_ranked(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                       const char *tag)
{
	const unsigned int seats = c->outcome.seats;

	if (!manifest_is_stv(c) && seats == 1)
		say(out, "%s", words_in(tag, "The name that the count puts first wins."));
	else if (!manifest_is_stv(c))
		say(out, words_in(tag, "The %u seats go to the names that the count puts first."), seats);
	else if (seats == 1)
		say(out, "%s",
		    words_in(tag, "A name wins with more than half of the votes, or as the last "
		                  "one left after the others are eliminated."));
	else
		say(out,
		    words_in(tag, "A name wins one of the %u seats with more than 1/%u of the votes, "
		                  "or as one of the last left after the others are eliminated."),
		    seats, seats + 1);
	say(out, "%s", words_in(tag, c->rule->sentence));
	if (manifest_is_stv(c) && !c->rule->has_keep_factors)
		say(out, "%s",
		    words_in(tag, "The Scottish STV rules apply; other versions can elect other people."));
	if (manifest_is_stv(c))
		say(out, "%s",
		    words_in(tag, "A tie is settled by the earlier rounds, or else by an automatic lot."));
}

static void say_chosen(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                       uint16_t names, const char *tag)
{
	const uint16_t yes = find_assent(c, names);
	const struct outcome_rule *rule = &c->outcome;
	const struct quorum_share s = rule->needed_share;
	char share[SHARE_BYTES];

	if (yes != MANIFEST_NONE && rule->needed == NEEDED_MOST)
		say(out,
		    words_in(tag, "The motion is carried if “%s” gets more votes than any other "
		                  "answer."),
		    bidi_isolate(c->options[yes].name.in[names]).text);
	else if (yes != MANIFEST_NONE)
		say(out, words_in(tag, "The motion is carried if “%s” gets %s."),
		    bidi_isolate(c->options[yes].name.in[names]).text, share_of(share, rule, tag));
	else if (rule->needed != NEEDED_MOST)
		say(out, words_in(tag, "To win, a name needs %s."), share_of(share, rule, tag));
	else if (rule->seats == 1)
		say(out, "%s", words_in(tag, "The name with the most votes wins."));
	if (rule->needed == NEEDED_OTHER && rule->seats == 1 && !rule_is_over_half(s))
		say(out, "%s", words_in(tag, "It also needs the most votes."));
	if (rule->seats > 1)
		say(out,
		    rule->needed == NEEDED_MOST ?
		        words_in(tag, "The %u seats go to the names with the most votes.") :
		        words_in(tag, "The %u seats go to those of them with the most votes; any seat left "
		                      "over stays vacant."),
		    rule->seats);
}

static void say_abstentions(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                            uint16_t names, const char *tag)
{
	const uint16_t abstain = find_answer(c, "abstain", names);
	const bool needs_share = !manifest_is_ranked(c) && c->outcome.needed != NEEDED_MOST;

	if (needs_share && c->outcome.base == BASE_BALLOTS)
		say(out, "%s", words_in(tag, "An abstention has the same effect as a vote against."));
	else if (needs_share && c->outcome.base != BASE_VOTES)
		say(out, "%s",
		    words_in(tag, "Abstaining or not voting has the same effect as a vote "
		                  "against."));
	else if (abstain != MANIFEST_NONE)
		say(out, words_in(tag, "“%s” counts as a vote cast, but a blank vote does not."),
		    bidi_isolate(c->options[abstain].name.in[names]).text);
	else if (c->blank || c->min == 0 || manifest_is_ranked(c))
		say(out, "%s", words_in(tag, "Abstentions (blank votes) do not count."));
	else
		say(out, "%s", words_in(tag, "Voters cannot abstain."));
}

static bool has_conditions(const struct manifest_contest *c)
{
	const struct outcome_rule *r = &c->outcome;

	for (uint16_t i = 0; i < c->options_len; i++)
		if (c->options[i].person != NULL)
			return true;
	return r->quorum > 0 || r->quorum_weight > 0 || r->quorum_share.denominator > 0 ||
	       r->quorum_weight_share.denominator > 0 || r->min_votes > 0 || r->categories_len > 0 ||
	       r->has_reopen || r->apportion.threshold > 0;
}

/* The first rule_sentence of a budget or of party lists says how they are decided. */
static bool is_allocation(const struct manifest_contest *c)
{
	return c->outcome.budget.amount > 0 || c->outcome.apportion.method != METHOD_NONE;
}

/* Returns whether the count can elect anybody. */
static bool say_main_rule(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                          uint16_t names, const char *tag)
{
	out[0] = '\0';
	if (c->is_uncontested) {
		(void)rule_uncontested(out, c, tag);
		return false;
	}
	if (!c->has_outcome && !manifest_is_ranked(c)) {
		say(out, "%s", words_in(tag, "No winner is declared: the result only shows the votes."));
		return false;
	}
	if (is_allocation(c))
		(void)rule_sentence(out, c, 0, names, tag);
	else if (manifest_is_ranked(c))
		say_ranked(out, c, tag);
	else
		say_chosen(out, c, names, tag);
	if (c->count == COUNT_BOTH)
		say(out, "%s", words_in(tag, "This must hold both by number of voters and by weight."));
	say_abstentions(out, c, names, tag);
	return true;
}

const char *consequence_text(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                             uint16_t names, const char *tag)
{
	if (say_main_rule(out, c, names, tag) && has_conditions(c))
		say(out, "%s", words_in(tag, "Further conditions apply."));
	return out;
}

static void cut(char *text, const char *sentence)
{
	char *at = strstr(text, sentence);
	const char *rest = at == NULL ? NULL : at + strlen(sentence);

	if (at != NULL)
		memmove(at, rest + strspn(rest, " "), strlen(rest + strspn(rest, " ")) + 1);
}

/* The signed rules that consequence_text leaves out, such as the quorum. */
static const char *other_rules(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                               const char *tag)
{
	char said[RULE_WORDS_TEXT];

	(void)rule_words_signed(out, c, tag);
	if (c->outcome.apportion.method == METHOD_NONE)
		cut(out, rule_words(said, c, tag));
	if (c->rule != NULL)
		cut(out, words_in(tag, c->rule->sentence));
	if (rule_excludes_ties(c))
		cut(out, words_in(tag, "The count does not settle a tie."));
	return out;
}

bool consequence_paragraph(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                           unsigned int index, uint16_t names, const char *tag)
{
	if (index == 0)
		(void)say_main_rule(out, c, names, tag);
	else if (c->is_uncontested)
		return false;
	else if (index == 1)
		(void)other_rules(out, c, tag);
	else
		return rule_sentence(out, c, index - 2 + is_allocation(c), names, tag);
	return true;
}
