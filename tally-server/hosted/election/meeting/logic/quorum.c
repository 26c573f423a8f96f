/*
 * quorum.c: parses, words and computes quorums and majorities, in whole numbers only.
 */
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"

#include <ctype.h>
#include <stdio.h>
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

_Static_assert((int)MEETING_AMOUNT == (int)RULE_AMOUNT_BYTES, "amounts are copied");

void meeting_say_remark(const struct written_rule *rule)
{
	if (rule->remark[0] != '\0')
		chair_say(TALK_WAIT, "\"%s\" was taken for a remark, and changes nothing.", rule->remark);
}

static bool read_quorum(struct meeting_quorum *out, const char *text)
{
	struct written_rule rule;
	struct fault ignored; /* the caller shows examples instead */
	enum outcome_base base;

	if (rule_read(&rule, text, RULE_OF_QUORUM, &ignored) != ST_OK || rule.amount[0] == '\0')
		return false;
	base = rule_has(&rule, RULE_PART_BASE) ? rule.value[RULE_PART_BASE] : BASE_ROLL;
	*out = (struct meeting_quorum){ .is_strict = rule.share.is_more_than,
		                            .is_shares = rule_has(&rule, RULE_PART_WEIGHT),
		                            .of = rule_has(&rule, RULE_PART_TURNOUT) ?
		                                      QUORUM_VOTED_OF_PRESENT :
		                                  base == BASE_CARDS ? QUORUM_PRESENT :
		                                                       QUORUM_VOTED };
	memcpy(out->amount, rule.amount, MEETING_AMOUNT);
	meeting_say_remark(&rule);
	return base == BASE_ROLL || (base == BASE_CARDS && out->of == QUORUM_PRESENT);
}

enum status meeting_parse_quorum(struct meeting_question *q, const char *text, struct fault *fault)
{
	struct meeting_quorum rule = { .amount = "" };
	unsigned long number = 0;
	const bool is_number = text[0] == '\0' || talk_number(&number, text, "");

	if (is_number ? number > MEETING_MEMBERS : !read_quorum(&rule, text))
		return chair_refuse(fault, "Write the quorum like one of these: %s",
		                    "20; 2/3; 50% present; 500 shares; more than 50% of shares present");
	q->quorum = is_number ? (unsigned int)number : 0;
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

/* Makes the reader's error in `fault` the reason of the refusal. */
static enum status refuse_majority(struct fault *fault, bool has_reason)
{
	struct fault reason = has_reason ? *fault : (struct fault){ .st = ST_OK };
	const enum status st = chair_refuse(fault, "Write the majority like one of these: %s",
	                                    "3/5; 60%; 30");

	reason.what[0] = (char)toupper((unsigned char)reason.what[0]);
	if (has_reason)
		fault_why(fault, "%s.", reason.what);
	return st;
}

enum status meeting_read_majority(struct written_rule *out, const char *text, struct fault *fault)
{
	if (rule_read(out, text, RULE_OF_MAJORITY | 1U << RULE_PART_NUMBER | 1U << RULE_PART_WEIGHT,
	              fault) != ST_OK)
		return refuse_majority(fault, true);
	if (rule_has(out, RULE_PART_NUMBER)) {
		const uint32_t votes = out->value[RULE_PART_NUMBER];

		if (votes == 0 || votes > LIMIT_VOTERS || out->share.is_more_than ||
		    rule_has(out, RULE_PART_VOTES))
			return refuse_majority(fault, false);
		out->value[RULE_PART_VOTES] = votes;
		out->parts ^= 1U << RULE_PART_NUMBER | 1U << RULE_PART_VOTES;
	}
	if (!rule_has(out, RULE_PART_SHARE) && !rule_has(out, RULE_PART_VOTES))
		return refuse_majority(fault, false);
	meeting_say_remark(out);
	return ST_OK;
}

enum status meeting_set_majority(struct meeting_question *q, const struct written_rule *rule,
                                 struct fault *fault)
{
	const uint32_t votes = rule->value[RULE_PART_VOTES];
	struct written_rule checked = *rule;

	/* A fraction is exact, so "1/2" is not asked about. */
	if (rule->doubt == RULE_DOUBT_HALF && strcmp(rule->amount, "1/2") == 0)
		checked.doubt = RULE_CLEAR;
	if (!rule_has(rule, RULE_PART_SHARE))
		checked.value[RULE_PART_BASE] = BASE_VOTES; /* meeting_check_question judges it */
	if (rule_check_majority(&checked, q->names <= 2 && q->seats == 1, fault) != ST_OK)
		return refuse_majority(fault, true);
	if (rule_has(rule, RULE_PART_WEIGHT) && q->count_by == MEETING_HEADS)
		q->count_by = MEETING_SHARES;
	if (rule_has(rule, RULE_PART_BASE))
		q->base = (enum outcome_base)rule->value[RULE_PART_BASE];
	if (!rule_has(rule, RULE_PART_SHARE) && votes == 0)
		return ST_OK;
	q->needed = rule->share.denominator == 0 && votes == 0 ? NEEDED_MOST : NEEDED_OTHER;
	q->majority = (struct meeting_quorum){ .is_strict = rule->share.is_more_than };
	if (rule->share.denominator > 0) {
		memcpy(q->majority.amount, rule->amount, MEETING_AMOUNT);
		q->rules.min_votes = votes > 0 ? votes : q->rules.min_votes;
	} else if (votes > 0) {
		(void)snprintf(q->majority.amount, MEETING_AMOUNT, "%u", votes);
	}
	if (q->needed == NEEDED_OTHER && meeting_majority_rule(q).needed == NEEDED_OTHER &&
	    meeting_majority_rule(q).needed_share.denominator == 0)
		return refuse_majority(fault, false);
	return ST_OK;
}

enum status meeting_parse_majority(struct meeting_question *q, const char *text,
                                   struct fault *fault)
{
	struct written_rule rule;
	const enum status st = meeting_read_majority(&rule, text, fault);

	/* The base has a field or a prompt of its own. */
	rule.doubt = rule.doubt == RULE_DOUBT_ABSOLUTE ? RULE_CLEAR : rule.doubt;
	return st == ST_OK ? meeting_set_majority(q, &rule, fault) : st;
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

bool meeting_depends_on_attendance(const struct meeting_question *q)
{
	return q->base == BASE_CARDS || q->quorum_rule.of != QUORUM_VOTED;
}

bool meeting_quorum_warning(char out[static MEETING_TEXT], const struct meeting *h,
                            const struct meeting_question *q)
{
	const struct meeting_quorum *rule = &q->quorum_rule;
	uint64_t entitled = 0, present = 0, needed;

	for (unsigned int i = 0; i < h->members; i++) {
		const struct meeting_member *m = &h->member[i];
		const uint64_t weight = m->is_excluded || q->excluded[i] ? 0 :
		                        rule->is_shares                  ? m->weight :
		                                                           1;

		entitled += weight;
		present += m->is_blocked ? 0 : weight;
	}
	if (!rule->is_shares)
		present -= h->uncollected < present ? h->uncollected : present;
	if (!compute(&needed, h, rule, rule->of == QUORUM_VOTED_OF_PRESENT ? present : entitled))
		needed = q->quorum;
	(void)snprintf(
		out, MEETING_TEXT,
		rule->is_shares ?
			talk_word("No quorum: question %s needs %s shares, and those present have %s.") :
			talk_word("No quorum: question %s needs %s members, and the attendance is %s."),
		meeting_item_number(FORMAT_BUFFER, h, q),
		meeting_quorum_figure(FORMAT_BUFFER, h, q, needed),
		meeting_quorum_figure(FORMAT_BUFFER, h, q, present));
	return present < needed;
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
