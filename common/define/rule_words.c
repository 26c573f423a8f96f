/*
 * rule_words.c: builds the description of a contest's rule from translated sentences.
 */
#include "common/define/rule_words.h"

#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

const char *const RULE_NEEDED_WORDS[] = {
	[NEEDED_MOST] = WORDS("most votes"), [NEEDED_HALF] = WORDS("more than half"),
	[NEEDED_TWO_THIRDS] = WORDS("two thirds"), [NEEDED_THREE_QUARTERS] = WORDS("three quarters"),
	[NEEDED_OTHER] = WORDS("another fraction or number"),
};

__attribute__((format(printf, 2, 3)))
static void say(char out[static RULE_WORDS_TEXT], const char *format, ...)
{
	size_t len = strlen(out);
	va_list args;

	if (len > 0 && len + 1 < RULE_WORDS_TEXT)
		memcpy(out + len++, " ", 2);
	va_start(args, format);
	(void)vsnprintf(out + len, RULE_WORDS_TEXT - len, format, args);
	va_end(args);
}

const char *rule_majority(char out[static RULE_WORDS_TEXT], const struct outcome_rule *rule,
                          const char *language)
{
	const struct quorum_share s = rule->needed_share;

	out[0] = '\0';
	if (rule->needed != NEEDED_OTHER)
		say(out, "%s", words_in(language, RULE_NEEDED_WORDS[rule->needed]));
	else if (rule_is_unanimous(s))
		say(out, "100\u00a0%%");
	else
		say(out,
		    s.is_more_than ? words_in(language, "more than %u/%u") :
		                     words_in(language, "at least %u/%u"),
		    s.numerator, s.denominator);
	return out;
}

const char *rule_abstention(const struct manifest_contest *c, const char *language)
{
	if (!c->has_outcome || c->outcome.needed == NEEDED_MOST || manifest_is_ranked(c) ||
	    (!c->blank && c->min > 0))
		return "";
	/* Without a blank vote, a ballot with nothing chosen is among the votes cast. */
	return c->blank && c->outcome.base == BASE_VOTES ?
	           words_in(language, "Leaving it blank is an abstention, and counts neither for nor "
	                              "against.") :
	           words_in(language, "Leaving it blank has the same effect as a vote against.");
}

const char *rule_base(const struct outcome_rule *rule, const char *language)
{
	static const char *const OF[] = {
		[BASE_VOTES] = WORDS("of the votes cast"),
		[BASE_BALLOTS] = WORDS("of all ballots, including blank ones"),
		[BASE_CARDS] = WORDS("of the voting cards handed out"),
		[BASE_ROLL] = WORDS("of all eligible voters"),
	};

	return words_in(language, rule->base == BASE_CARDS && rule->is_format10 ?
	                              WORDS("of those present") :
	                              OF[rule->base]);
}

static void say_needed(char out[static RULE_WORDS_TEXT], const struct outcome_rule *rule,
                       const char *l)
{
	bool is_most = rule->needed == NEEDED_MOST;
	char share[RULE_WORDS_TEXT];

	say(out, words_in(l, "The rule: %s%s%s."), rule_majority(share, rule, l), is_most ? "" : " ",
	    is_most ? "" : rule_base(rule, l));
}

const char *rule_words(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                       const char *language)
{
	out[0] = '\0';
	if (c->outcome.budget.amount > 0)
		return out;   /* rule_sentence describes budgets */
	if (c->outcome.apportion.method != METHOD_NONE) {
		say(out, words_in(language, "Seats: %u."), (unsigned int)c->outcome.seats);
		return out;
	}
	if (manifest_is_ranked(c))
		say(out, "%s", words_in(language, "Voters rank the candidates."));
	else if (c->has_outcome)
		say_needed(out, &c->outcome, language);
	if (manifest_is_compared(c))
		say(out, "%s", words_in(language, c->rule->sentence));
	if (out[0] != '\0' && c->outcome.seats > 1)
		say(out, words_in(language, "Seats: %u."), (unsigned int)c->outcome.seats);
	return out;
}

bool rule_is_unanimous(struct quorum_share s)
{
	return s.numerator == s.denominator && s.denominator > 0;
}

bool rule_is_over_half(struct quorum_share s)
{
	return 2 * s.numerator + s.is_more_than > s.denominator;
}

bool rule_excludes_ties(const struct manifest_contest *c)
{
	return c->max == 1 && c->outcome.needed != NEEDED_MOST &&
	       (c->outcome.needed != NEEDED_OTHER || rule_is_over_half(c->outcome.needed_share));
}

static void say_tie(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                    const char *l)
{
	/* The manifest's "tie" is "again" both if a second vote was chosen and if no tie rule was
	 * chosen, so this sentence does not promise a second vote. */
	if (!c->is_tie_by_lot)
		say(out, "%s", words_in(l, "The count does not settle a tie."));
	else if (c->outcome.budget.amount > 0 || c->outcome.apportion.method != METHOD_NONE)
		say(out, "%s", words_in(l, "A tie is decided by lot."));
	else if (rule_excludes_ties(c))
		say(out, "%s", words_in(l, "A tie does not reach this majority, so no lot is drawn."));
	else
		say(out, "%s", words_in(l, "A tie for the last seat is decided by lot."));
}

struct quorum_share rule_lowest_terms(struct quorum_share s)
{
	uint32_t common = s.denominator;

	for (uint32_t rest = s.numerator; rest > 0;) {
		const uint32_t next = common % rest;

		common = rest;
		rest = next;
	}
	if (common > 0) {
		s.numerator /= common;
		s.denominator /= common;
	}
	return s;
}

static void say_quorum(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                       const char *l)
{
	const struct quorum_share heads = rule_lowest_terms(c->outcome.quorum_share);
	const struct quorum_share weight = rule_lowest_terms(c->outcome.quorum_weight_share);
	char text[DIGITS_TEXT];

	if (c->outcome.quorum > 0)
		say(out, words_in(l, "With fewer than %u ballots nothing is decided."), c->outcome.quorum);
	if (heads.denominator > 0)
		say(out, heads.is_more_than ?
		    words_in(l, "More than %u/%u of the eligible voters must take part.") :
		    words_in(l, "At least %u/%u of the eligible voters must take part."),
		    heads.numerator, heads.denominator);
	if (c->outcome.quorum_weight > 0)
		say(out, words_in(l, "Those who take part must have a total voting weight of at least %s."),
		    digits_text(text, l, c->outcome.quorum_weight, c->weight_decimals));
	if (weight.denominator > 0)
		say(out, weight.is_more_than ?
		    words_in(l, "Those who take part must have more than %u/%u of all voting weight.") :
		    words_in(l, "Those who take part must have at least %u/%u of all voting weight."),
		    weight.numerator, weight.denominator);
}

const char *rule_words_signed(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                              const char *language)
{
	(void)rule_words(out, c, language);
	if (manifest_is_stv(c))
		say(out, "%s", words_in(language, c->rule->sentence));
	if (c->may_be_equal)
		say(out, "%s", words_in(language, "Voters give points. Candidates with the same points "
		                        "rank equally."));
	if (c->has_outcome && !manifest_is_ranked(c))
		say_tie(out, c, language);
	say_quorum(out, c, language);
	if (c->order == ORDER_SHUFFLED)
		say(out, "%s", words_in(language, "The order of the names is shuffled for each voter."));
	if (c->order == ORDER_ROTATED)
		say(out, "%s", words_in(language, "The name that appears first on the ballot varies from "
		                        "one voting card to another."));
	return out;
}
