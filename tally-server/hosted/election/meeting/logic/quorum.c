/*
 * quorum.c: parses, words and computes quorums and majorities, in whole numbers only.
 */
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"

#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"
enum { DIGITS_MAX = 15, DENOMINATOR_MAX = 100000 };

/* Parses a decimal number, and multiplies it by 10^decimals. It may have no more places than that,
 * so that "1,000" is not mistaken for 1. */
static bool read_decimal(uint64_t *out, const char *text, size_t len, unsigned int decimals)
{
	const size_t whole = strspn(text, DIGITS), places = len > whole ? len - whole - 1 : 0;

	if (whole == 0 || whole + decimals > DIGITS_MAX || places > decimals ||
	    (len > whole && (strchr(".,", text[whole]) == NULL ||
	                     strspn(text + whole + 1, DIGITS) != places)))
		return false;
	*out = strtoull(text, NULL, 10);
	for (size_t i = 0; i < decimals; i++)
		*out = *out * 10 + (i < places ? (uint64_t)(text[whole + 1 + i] - '0') : 0);
	return true;
}

enum status meeting_parse_sum(uint64_t *out, const struct meeting *h, const char *text,
                              struct fault *fault)
{
	if (read_decimal(out, text, strlen(text), h->decimals))
		return ST_OK;
	return chair_refuse(fault, "Type the number in the same form as in the list of members.");
}

static bool is_fraction(const struct meeting_quorum *rule)
{
	return strpbrk(rule->amount, "%/") != NULL;
}

/* Reads the amount as *n / *whole. False: it is not a fraction that can be reached. */
static bool read_fraction(uint64_t *n, uint64_t *whole, const struct meeting_quorum *rule,
                          unsigned int most)
{
	const size_t len = strcspn(rule->amount, "%/");
	const char *rest = rule->amount + len;

	*whole = DENOMINATOR_MAX;   /* 100 per cent, with three decimal places */
	if (*rest == '\0' || !read_decimal(n, rule->amount, len, *rest == '%' ? 3 : 0) ||
	    (*rest == '%' ? rest[1] != '\0' : !read_decimal(whole, rest + 1, strlen(rest + 1), 0)))
		return false;
	for (; *rest == '%' && *whole > 100 && *n % 10 == 0; *n /= 10)
		*whole /= 10;
	return *n > 0 && *n + rule->is_strict <= *whole && *whole <= most;
}

/* Computes what the rule requires of `base`. False: its amount is invalid. */
static bool compute(uint64_t *out, const struct meeting *h, const struct meeting_quorum *rule,
                    uint64_t base)
{
	uint64_t n, whole;

	if (read_decimal(&n, rule->amount, strlen(rule->amount), rule->is_shares ? h->decimals : 0)) {
		*out = n + rule->is_strict;
		return n > 0 && (rule->is_shares || n <= MEETING_MEMBERS);
	}
	if (!read_fraction(&n, &whole, rule, DENOMINATOR_MAX))
		return false;
	*out = base * n / whole + (rule->is_strict || base * n % whole != 0);
	return true;
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool read_word(struct meeting_quorum *rule, const char *word)
{
	const size_t len = strlen(rule->amount);

	if (len == 0 ? strspn(word, DIGITS) > 0 : strcmp(word, "%") == 0)
		return bounded_printf(rule->amount + len, MEETING_AMOUNT - len, "%s", word);
	if (fold_is_same(word, "more"))
		rule->is_strict = true;
	else if (fold_is_same(word, "shares"))
		rule->is_shares = true;
	else if (fold_is_same(word, "present") && rule->of == QUORUM_VOTED)
		rule->of = QUORUM_PRESENT;
	else if (fold_is_same(word, "turnout") && rule->of == QUORUM_VOTED)
		rule->of = QUORUM_VOTED_OF_PRESENT;
	else
		return strcasestr("  than at least of all the members ", FORMAT(" %s ", word)) != NULL;
	return true;
}

enum status meeting_parse_quorum(struct meeting_question *q, const char *text, struct fault *fault)
{
	struct meeting_quorum rule = { .amount = "" };
	char line[MEETING_NAME], *at = line;
	unsigned long number = 0;
	bool is_valid = bounded_printf(line, MEETING_NAME, "%s", text);

	if (text[0] == '\0' || talk_number(&number, text, "")) {
		is_valid = number <= MEETING_MEMBERS;
	} else {
		for (const char *word; is_valid && (word = strsep(&at, " ")) != NULL;)
			is_valid = read_word(&rule, word);
		is_valid = is_valid && rule.amount[0] != '\0';
		number = 0;
	}
	if (!is_valid)
		return chair_refuse(fault, "Write the quorum like one of these: %s",
		                    "20; 2/3; 50% present; 500 shares; more than 50% of shares present");
	q->quorum = (unsigned int)number;
	q->quorum_rule = rule;
	return ST_OK;
}

struct outcome_rule meeting_majority_rule(const struct meeting_question *q)
{
	const struct meeting_quorum *m = &q->majority;
	struct outcome_rule r = { .needed = q->needed, .base = q->base, .seats = q->seats,
	                          .min_votes = q->rules.min_votes };
	uint64_t n, whole;

	if (q->needed != NEEDED_OTHER || q->ranked != NULL)
		return r;
	if (read_fraction(&n, &whole, m, QUORUM_DENOMINATOR_MAX)) {
		r.needed_share = (struct quorum_share){ (uint32_t)n, (uint32_t)whole, m->is_strict };
	} else if (read_decimal(&n, m->amount, strlen(m->amount), 0) && n > 0 && n <= LIMIT_VOTERS &&
	           !m->is_strict) {
		r.needed = NEEDED_MOST;
		r.min_votes = n > r.min_votes ? (uint32_t)n : r.min_votes;
	}
	return r;
}

enum status meeting_parse_majority(struct meeting_question *q, const char *text,
                                   struct fault *fault)
{
	const size_t words = strcspn(text, DIGITS);
	const char *bound = FORMAT("%.*s", (int)words, text);
	struct outcome_rule r;
	size_t len = 0;

	q->needed = NEEDED_OTHER;
	q->majority = (struct meeting_quorum){ .is_strict = strcasecmp(bound, "more than ") == 0 };
	for (text += words; *text != '\0' && len < MEETING_AMOUNT - 1; text++)
		if (strcmp(text, " %") != 0)
			q->majority.amount[len++] = *text;
	r = meeting_majority_rule(q);
	if (*text != '\0' || (r.needed == NEEDED_OTHER && r.needed_share.denominator == 0) ||
	    (words > 0 && !q->majority.is_strict && strcasecmp(bound, "at least ") != 0))
		return chair_refuse(fault, "Write the majority like one of these: %s", "3/5; 60%; 30");
	return ST_OK;
}

bool meeting_has_quorum_rule(const struct meeting_question *q)
{
	return q->quorum_rule.amount[0] != '\0';
}

enum status meeting_check_quorum(const struct meeting *h, const struct meeting_question *q,
                                 struct fault *fault)
{
	const struct meeting_quorum *rule = &q->quorum_rule;
	const size_t len = strlen(rule->amount);
	uint64_t needed;

	if (!meeting_has_quorum_rule(q) ||
	    (rule->is_shares && h->members == 0 && strspn(rule->amount, DIGITS ".,/%") == len))
		return ST_OK;   /* the decimal places of shares are not known yet */
	if (rule->is_shares && !meeting_has_shares(h))
		return chair_refuse(fault, "A quorum of shares needs a member list with a column of "
		                    "shares.");
	if (!compute(&needed, h, rule, 0))
		return chair_refuse(fault, "Write the quorum like one of these: %s", "20; 50%; 2/3");
	if (rule->is_shares && rule->of != QUORUM_PRESENT && q->count_by == MEETING_HEADS)
		return chair_refuse(fault, "A vote by heads does not show how many shares took part. Let "
		                    "the quorum count the shares that are present.");
	return ST_OK;
}

/* --- words and figures ------------------------------------------------------------------------ */

const char *meeting_quorum_text(char out[static FORMAT_BYTES], const struct meeting_question *q)
{
	/* Translators: %s is "at least 20" or "more than 20". */
	static const char *const NUMBERS[][2] = {
		{ WORDS("%s members take part"), WORDS("%s shares take part") },
		{ WORDS("%s members are present"), WORDS("%s shares are present") },
	};
	/* Translators: %s is "at least 2/3" or "more than 1/2". */
	static const char *const FRACTIONS[][2] = {
		{ WORDS("%s of all members take part"), WORDS("%s of all shares take part") },
		{ WORDS("%s of all members are present"), WORDS("%s of all shares are present") },
		{ WORDS("%s of the members present take part"),
		  WORDS("%s of the shares present take part") },
	};
	const struct meeting_quorum *rule = &q->quorum_rule;
	const char *bound = rule->is_strict ? talk_word("more than %s") : talk_word("at least %s");
	const char *const *words = is_fraction(rule) ? FRACTIONS[rule->of] :
	                                               NUMBERS[rule->of == QUORUM_PRESENT];

	if (q->quorum == 0 && !meeting_has_quorum_rule(q))
		return "";
	return format_into(out, talk_word(words[rule->is_shares]),
	                   FORMAT(bound, q->quorum > 0 ? FORMAT("%u", q->quorum) : rule->amount));
}

const char *meeting_quorum_figure(char out[static FORMAT_BYTES], const struct meeting *h,
                                  const struct meeting_question *q, uint64_t n)
{
	return digits_text(out, words_user_language(), n, q->quorum_rule.is_shares ? h->decimals : 0);
}

static uint64_t count_present(const struct meeting *h, bool is_shares)
{
	return is_shares ? meeting_present_shares(h) : meeting_present_count(h);
}

uint64_t meeting_quorum_needed(const struct meeting *h, const struct meeting_question *q)
{
	const struct meeting_quorum *rule = &q->quorum_rule;
	const uint64_t base = rule->of == QUORUM_VOTED_OF_PRESENT ? count_present(h, rule->is_shares) :
	                      rule->is_shares ? meeting_entitled_shares(h) : meeting_entitled_count(h);
	uint64_t needed;

	return compute(&needed, h, rule, base) ? needed : q->quorum;
}

uint64_t meeting_quorum_reached(const struct meeting *h, const struct meeting_question *q,
                                uint64_t ballots, uint64_t shares)
{
	const struct meeting_quorum *rule = &q->quorum_rule;

	if (rule->of == QUORUM_PRESENT)
		return count_present(h, rule->is_shares);
	return rule->is_shares ? shares : ballots;
}

unsigned int meeting_quorum_ballots(const struct meeting *h, const struct meeting_question *q)
{
	return q->quorum_rule.is_shares || q->quorum_rule.of == QUORUM_PRESENT ? 0 :
	       (unsigned int)meeting_quorum_needed(h, q);
}

static bool needs_present_shares(const struct meeting_question *q)
{
	return (q->count_by != MEETING_HEADS && q->base == BASE_CARDS) ||
	       (q->quorum_rule.is_shares && q->quorum_rule.of != QUORUM_VOTED);
}

enum status meeting_check_shares_known(const struct meeting_question *q, unsigned int uncollected,
                                       struct fault *fault)
{
	if (uncollected == 0 || !needs_present_shares(q))
		return ST_OK;
	return chair_refuse(fault, "This question depends on the shares that are present. Type table "
	                    "0, and name the missing members with absent.");
}
