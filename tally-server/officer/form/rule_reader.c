/*
 * rule_reader.c: finds the meaning of a rule's terms.
 *
 * Commas and brackets divide a text into clauses.  Within a clause, known phrases narrow a base
 * down, as in "members present".  Separate clauses must agree.
 */
#include "tally-server/officer/form/rule_reader.h"

#include "common/define/rule_words.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "tally-server/officer/form/rule_terms.h"

#include <stdio.h>
#include <string.h>

enum { SHARE_DENOMINATOR_MAX = 100000 };
enum bound { BOUND_NONE, BOUND_AT_LEAST, BOUND_MORE_THAN };
enum abstentions { ABSTENTIONS_UNSAID, ABSTENTIONS_COUNT, ABSTENTIONS_IGNORED };

struct amount {
	uint64_t numerator, denominator; /* the denominator is 0 for a number */
	bool is_percent;
	enum bound bound;
	char text[RULE_AMOUNT_BYTES];
};

struct clause {
	unsigned int bases; /* bit i: enum outcome_base i */
	unsigned int negations;
	bool has_share, has_majority, has_abstentions, has_with, has_as;
	const struct rule_term *modifier; /* the first that needs abstentions to refer to */
	const struct rule_term *base;     /* the latest */
	const struct rule_term *bound;    /* it waits for its amount */
};

struct parser {
	struct written_rule *out;
	unsigned int allowed;
	bool is_title;
	const struct rule_term *at, *end;
	const struct rule_term *unknown; /* the first that could not be used */
	bool has_conflict;
	struct clause clause;
	struct amount share;
	enum abstentions abstentions;
	bool has_abstentions, has_votes, has_cue;
	bool says_most, says_majority, says_half, says_simple, says_absolute;
	const struct rule_term *qualified;
};

bool rule_has(const struct written_rule *r, enum rule_part part)
{
	return (r->parts >> part & 1) != 0;
}

static bool is_same_share(struct quorum_share a, struct quorum_share b)
{
	return (a.denominator == 0) == (b.denominator == 0) && a.is_more_than == b.is_more_than &&
	       (uint64_t)a.numerator * b.denominator == (uint64_t)b.numerator * a.denominator;
}

static void refuse(struct parser *p, const struct rule_term *term)
{
	p->unknown = p->unknown != NULL ? p->unknown : term;
}

static void state(struct parser *p, enum rule_part part, uint64_t value)
{
	p->has_conflict |= rule_has(p->out, part) && p->out->value[part] != value;
	p->out->parts |= 1U << part;
	p->out->value[part] = (uint32_t)value;
}

/* --- remarks ---------------------------------------------------------------------------------- */

static bool ends_clause(const struct rule_term *t)
{
	return t->kind == TERM_COMMA || t->kind == TERM_OPEN || t->kind == TERM_CLOSE;
}

/* "2/3" may be a share, but not in "§ 2/3", "7/2" or "3/2019". */
static bool may_be_share(const struct rule_term *t, const struct rule_term *from,
                         const struct rule_term *to)
{
	return t->kind == TERM_SLASH && t > from && t + 1 < to && t[-1].kind == TERM_NUMBER &&
	       t[1].kind == TERM_NUMBER && t[-1].value < t[1].value && t[1].value <= 100 &&
	       (t - 1 == from || t[-2].kind != TERM_REFERENCE);
}

/* Is it a label in a citation, such as "7.2.1", "IV" or "b"? */
static bool is_label(const struct rule_term *t)
{
	return t->len == 1 || strspn(t->text, "IVXL.0123456789") >= t->len;
}

/* A remark cites a rule or names the vote.  It has no word that could change who wins, as any
 * unknown one could: "(excluding the board)".  "Of" begins a base. */
static bool is_remark(const struct rule_term *from, const struct rule_term *to)
{
	bool has_own_words = to - from == 1 && from->kind == TERM_NUMBER && from->value > LIMIT_OPTIONS;

	for (const struct rule_term *t = from; t < to; t++) {
		const bool is_numbered = t + 1 < to && t[1].kind == TERM_NUMBER; /* "resolution 3" */

		if (t->kind >= TERM_CONDITION || may_be_share(t, from, to) ||
		    (t->kind == TERM_UNKNOWN && !is_label(t) && !is_numbered))
			return false;
		has_own_words |= t->kind == TERM_UNKNOWN || t->kind == TERM_REFERENCE ||
		                 t->kind == TERM_FAVOUR || t->kind == TERM_RESOLUTION;
	}
	return has_own_words && from->kind != TERM_OF;
}

/* Returns the end of the remark that begins at t, or t.  `follows` says that one ends there,
 * or else a base, as in "all members (52)". */
static struct rule_term *remark_end(struct rule_term *t, const struct rule_term *end, bool follows,
                                    unsigned int allowed)
{
	struct rule_term *to = t + 1;
	unsigned int depth = 1;

	if (follows && ends_clause(t) && t + 1 < end && t[1].kind == TERM_NUMBER &&
	    (t + 2 == end || ends_clause(t + 2))) /* as in "article 12(3)" */
		return t + 2 + (t->kind == TERM_OPEN && t + 2 < end);
	if (t->kind == TERM_REFERENCE) {
		while (to < end && !ends_clause(to))
			to++;
		return is_remark(t, to) ? to : t;
	}
	if (t->kind != TERM_OPEN)
		return t;
	for (; to < end; to++)
		if (to->kind == TERM_OPEN)
			depth++;
		else if (to->kind == TERM_CLOSE && --depth == 0)
			break;
	return (allowed & RULE_OF_MAJORITY) == 0 || is_remark(t + 1, to) ? to + (to < end) : t;
}

/* Copies the remarks, and turns their terms into commas. */
static void take_remarks(struct written_rule *out, struct rule_term *t, const struct rule_term *end,
                         unsigned int allowed)
{
	for (bool follows = false; t < end;) {
		struct rule_term *to = remark_end(t, end, follows, allowed);
		const size_t len = strlen(out->remark);

		if (!(follows = to > t)) {
			follows = t->kind == TERM_BASE && t + 1 < end && t[1].kind == TERM_OPEN;
			t++;
			continue;
		}
		(void)bounded_printf(out->remark + len, RULE_REMARK_BYTES - len, "%s%.*s",
		                     len > 0 ? " " : "", (int)(to[-1].text + to[-1].len - t->text),
		                     t->text); /* it is only quoted */
		while (t < to)
			(t++)->kind = TERM_COMMA;
	}
}

/* --- amounts ---------------------------------------------------------------------------------- */

static bool take(struct parser *p, enum rule_term_kind kind)
{
	const bool is_next = p->at < p->end && p->at->kind == kind;

	p->at += is_next;
	return is_next;
}

static bool is_whole(const struct parser *p, const struct rule_term *t)
{
	return t < p->end && t->kind == TERM_NUMBER && t->divisor == 1 && t->value <= UINT32_MAX;
}

/* Reads "2/3", "⅔" or "two thirds". */
static bool take_fraction(struct parser *p, struct amount *a)
{
	const struct rule_term *t = p->at;
	const bool has_count = is_whole(p, t) || (t < p->end && t->kind == TERM_ARTICLE);

	if (take(p, TERM_FRACTION)) {
		a->numerator = t->value;
		a->denominator = t->divisor;
	} else if (t < p->end && t->divisor == 2 && take(p, TERM_DENOMINATOR)) {
		a->numerator = 1;
		a->denominator = 2;
	} else if (has_count && t + 1 < p->end && t[1].kind == TERM_DENOMINATOR) {
		a->numerator = t->value;
		a->denominator = t[1].divisor;
		p->at += 2;
	} else if (is_whole(p, t) && t + 2 < p->end && t[1].kind == TERM_SLASH && is_whole(p, t + 2) &&
	           t[2].value > 0) {
		a->numerator = t->value;
		a->denominator = t[2].value;
		p->at += 3;
	}
	return p->at > t;
}

static void write_fraction(struct amount *a)
{
	(void)snprintf(a->text, sizeof(a->text), "%u/%u", (unsigned int)a->numerator,
	               (unsigned int)a->denominator);
}

static void write_number(struct amount *a, const struct rule_term *t, const char *unit)
{
	if (t->divisor > 1)
		(void)snprintf(a->text, sizeof(a->text), "%.*s%s", (int)t->len, t->text, unit);
	else
		(void)snprintf(a->text, sizeof(a->text), "%llu%s", (unsigned long long)t->value, unit);
}

/* Reads "60%", "62,5 per cent" or "66 2/3 %". */
static bool take_percent(struct parser *p, struct amount *a)
{
	const struct rule_term *t = p->at;
	struct amount part = { .denominator = 1 };

	if (!take(p, TERM_NUMBER))
		return false;
	if (t->divisor == 1 && t->value <= 100)
		(void)take_fraction(p, &part); /* it is optional */
	if (part.numerator >= part.denominator || part.denominator > 100 || !take(p, TERM_PERCENT)) {
		p->at = t;
		return false;
	}
	a->numerator = t->value * part.denominator + part.numerator;
	a->denominator = 100 * part.denominator * t->divisor;
	a->is_percent = part.numerator == 0;
	for (; a->denominator > 100 && a->denominator % 10 + a->numerator % 10 == 0; a->numerator /= 10)
		a->denominator /= 10;
	if (a->is_percent)
		write_number(a, t, "%");
	return true;
}

/* Is the percentage the other share, perhaps rounded, as in "two thirds (67%)"? */
static bool is_rounded(const struct amount *percent, const struct amount *other)
{
	const uint64_t a = percent->numerator * other->denominator;
	const uint64_t b = other->numerator * percent->denominator;

	return a == b || (percent->is_percent && !other->is_percent &&
	                  100 * (a > b ? a - b : b - a) < percent->denominator * other->denominator);
}

static void state_share(struct parser *p, const struct amount *a)
{
	struct amount *known = &p->share;
	const enum bound bound = a->bound != BOUND_NONE ? a->bound : known->bound;

	if (known->denominator > 0)
		p->has_conflict |= (!is_rounded(a, known) && !is_rounded(known, a)) ||
		                   (known->bound != BOUND_NONE && known->bound != bound);
	if (known->denominator == 0 || known->is_percent)
		*known = *a;
	known->bound = bound;
	p->clause.has_share = true;
}

static enum bound take_bound(struct parser *p)
{
	const struct rule_term *t = p->clause.bound;

	p->clause.bound = NULL;
	return t == NULL ? BOUND_NONE : t->kind == TERM_MORE_THAN ? BOUND_MORE_THAN : BOUND_AT_LEAST;
}

static bool read_share(struct parser *p)
{
	const struct rule_term *first = p->at;
	struct amount a = { .text = "" };

	if (!take_percent(p, &a) && !take_fraction(p, &a))
		return false;
	a.bound = take_bound(p);
	if (a.numerator == 0 || a.numerator > a.denominator || a.denominator > SHARE_DENOMINATOR_MAX) {
		refuse(p, first);
		return true;
	}
	if (!a.is_percent)
		write_fraction(&a);
	/* "Half" by itself is the name that definitions have for more than half. */
	if (a.bound == BOUND_NONE && first->kind == TERM_DENOMINATOR && !p->is_title &&
	    (p->allowed & 1U << RULE_PART_VOTES) != 0 && (p->at == p->end || ends_clause(p->at)) &&
	    p->share.denominator == 0 && strncasecmp(first->text, "half", first->len) == 0)
		a.bound = BOUND_MORE_THAN;
	state_share(p, &a);
	return true;
}

static void read_bare_number(struct parser *p, const struct rule_term *t)
{
	struct amount a = { .bound = take_bound(p) };

	if ((p->allowed & 1U << RULE_PART_NUMBER) != 0 && !rule_has(p->out, RULE_PART_NUMBER)) {
		write_number(&a, t, "");
		state(p, RULE_PART_NUMBER, is_whole(p, t) ? t->value : 0);
		memcpy(p->out->amount, a.text, sizeof(a.text));
		p->out->share.is_more_than = a.bound == BOUND_MORE_THAN;
	} else if (is_whole(p, t) && t->value == 75 && !p->is_title) { /* as older forms have it */
		state_share(p, &(struct amount){ 3, 4, false, a.bound, "3/4" });
	} else if (!p->is_title) {
		refuse(p, t);
	}
}

static void state_seats(struct parser *p, uint64_t seats)
{
	(void)take(p, TERM_SEATS); /* as in "3 seats to be elected" */
	state(p, RULE_PART_SEATS, seats);
}

static void read_number(struct parser *p, bool follows_elect)
{
	const struct rule_term *t = p->at++;
	const bool is_count = t->divisor == 1 && t->value > 0 && t->value < LIMIT_VOTERS;

	/* "Committee (3 members)" */
	if (is_count && p->is_title && p->at < p->end && p->at->kind == TERM_BASE &&
	    p->at->value == BASE_ROLL && t->kind == TERM_NUMBER)
		follows_elect = true;
	if (is_count && (take(p, TERM_SEATS) || follows_elect))
		state_seats(p, t->value);
	else if (t->kind == TERM_ARTICLE)
		return;
	else if (p->at + 1 < p->end && p->at->kind == TERM_AND && p->at[1].kind == TERM_ARTICLE)
		refuse(p, t); /* "vingt et un" is not twenty */
	else if (is_count && (take(p, TERM_VOTES) || take(p, TERM_VOTE)))
		state(p, RULE_PART_VOTES, t->value + (take_bound(p) == BOUND_MORE_THAN));
	else
		read_bare_number(p, t);
}

/* --- clauses ---------------------------------------------------------------------------------- */

/* "And" also ends these, as in "two thirds of the votes cast and a majority of all members". */
static void end_base(struct parser *p)
{
	struct clause *c = &p->clause;
	const bool has_votes = (c->bases & 1U << BASE_VOTES) != 0;
	enum outcome_base base = BASE_VOTES;

	while (c->bases != 0 && (c->bases >> base & 1) == 0)
		base++; /* each base narrows the later ones down */
	p->has_conflict |= has_votes && (c->bases & 1U << BASE_BALLOTS) != 0;
	if (c->bases != 0)
		state(p, RULE_PART_BASE, base);
	p->says_half |= c->has_majority && c->bases != 0 && !c->has_share;
	if (c->bound != NULL && c->bound->kind == TERM_AT_LEAST && p->share.denominator > 0 &&
	    p->share.bound != BOUND_MORE_THAN)
		p->share.bound = BOUND_AT_LEAST; /* "two thirds or more" */
	else if (c->bound != NULL && !(c->has_majority && c->bound->kind == TERM_AT_LEAST))
		refuse(p, c->bound);
	c->bound = c->base = NULL;
	c->bases = 0;
	c->has_majority = c->has_share = false;
}

static void end_clause(struct parser *p)
{
	const struct clause *c = &p->clause;
	const enum abstentions said = c->negations % 2 == 1 ? ABSTENTIONS_IGNORED : ABSTENTIONS_COUNT;

	end_base(p);
	p->has_abstentions |= c->has_abstentions;
	if (c->modifier != NULL && !p->has_abstentions) {
		refuse(p, c->modifier);
	} else if (c->modifier != NULL || (c->has_abstentions && c->has_with)) {
		p->has_conflict |= p->abstentions != ABSTENTIONS_UNSAID && p->abstentions != said;
		p->abstentions = said;
	} else if (c->has_abstentions && !p->is_title) {
		state(p, RULE_PART_ROLE, RULE_ROLE_ABSTAINS);
	}
	p->clause = (struct clause){ 0 };
}

/* Reads a word that only sets a flag.  Returns false for any other. */
static bool read_flag(struct parser *p, const struct rule_term *t)
{
	const struct {
		enum rule_term_kind kind;
		bool *flag;
	} flags[] = {
		{ TERM_REQUIRES, &p->has_cue },
		{ TERM_VOTE, &p->has_cue },
		{ TERM_VOTES, &p->has_votes },
		{ TERM_MOST, &p->says_most },
		{ TERM_MAJORITY, &p->says_majority },
		{ TERM_MAJORITY, &p->clause.has_majority },
		{ TERM_SIMPLE, &p->says_simple },
		{ TERM_ABSOLUTE, &p->says_absolute },
		{ TERM_AS, &p->clause.has_as },
		{ TERM_WITH, &p->clause.has_with },
		{ TERM_ABSTENTIONS, &p->clause.has_abstentions },
	};
	bool is_read = t->kind == TERM_FILLER || t->kind == TERM_OF;

	for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++)
		if (flags[i].kind == t->kind)
			is_read = *flags[i].flag = true;
	return is_read;
}

/* Reads a word that states a part by itself.  Returns false for any other. */
static bool read_part(struct parser *p, const struct rule_term *t)
{
	static const struct {
		enum rule_term_kind kind;
		enum rule_part part;
	} PARTS[] = { { TERM_KIND, RULE_PART_KIND },
		          { TERM_ROLE, RULE_PART_ROLE },
		          { TERM_TIE, RULE_PART_TIE },
		          { TERM_SHARES, RULE_PART_WEIGHT },
		          { TERM_TURNOUT, RULE_PART_TURNOUT } };

	for (size_t i = 0; i < sizeof(PARTS) / sizeof(PARTS[0]); i++)
		if (PARTS[i].kind == t->kind) {
			state(p, PARTS[i].part, t->value);
			return true;
		}
	return false;
}

/* "No" negates in "no se cuentan", but is a vote against in "count as a no".  "Abstentions: no" can
 * mean either.  No rule can count them in favour. */
static void read_answer(struct parser *p, const struct rule_term *t)
{
	struct clause *c = &p->clause;
	const struct rule_term *next = p->at;

	while (next < p->end && next->kind == TERM_FILLER)
		next++;
	if (t->kind == TERM_FAVOUR) {
		if (c->has_abstentions && c->negations == 0)
			refuse(p, t);
		return;
	}
	if (next < p->end && (next->kind == TERM_COUNTED || next->kind == TERM_ABSTENTIONS) &&
	    !c->has_as)
		c->negations++;
	else if (!c->has_as || !c->has_abstentions)
		refuse(p, t);
	c->modifier = c->modifier != NULL ? c->modifier : t;
}

/* In "present and entitled to vote", both words describe the same people. */
static bool continues_base(const struct parser *p)
{
	return (p->clause.bases & 1U << BASE_CARDS) != 0 && p->at < p->end && p->at->kind == TERM_BASE;
}

static void read_word(struct parser *p)
{
	const struct rule_term *t = p->at++;
	struct clause *c = &p->clause;

	if (ends_clause(t)) {
		end_clause(p);
	} else if (t->kind == TERM_AND) {
		if (!continues_base(p))
			end_base(p);
	} else if (t->kind == TERM_NO || t->kind == TERM_FAVOUR) {
		read_answer(p, t);
	} else if (t->kind == TERM_BASE) {
		/* In "New members (two thirds)", they are the subject. */
		if (p->is_title && p->share.denominator == 0 && !p->says_majority)
			return;
		if (c->base != NULL && !rule_terms_narrow(c->base, t))
			refuse(p, t);
		c->bases |= 1U << t->value;
		c->base = t;
	} else if (t->kind == TERM_NOT || t->kind == TERM_COUNTED) {
		c->negations += t->kind == TERM_NOT;
		c->modifier = c->modifier != NULL ? c->modifier : t;
	} else if ((t->kind == TERM_MORE_THAN || t->kind == TERM_AT_LEAST) && c->bound == NULL) {
		c->bound = t;
	} else if (t->kind == TERM_PLUS_ONE && p->share.denominator > 0) {
		p->share.bound = BOUND_MORE_THAN;
	} else if (t->kind == TERM_QUALIFIED || t->kind == TERM_RESOLUTION) {
		p->qualified = t;
	} else if (t->kind == TERM_ELECT && is_whole(p, p->at)) {
		read_number(p, true);
	} else if (!read_flag(p, t) && !read_part(p, t)) {
		refuse(p, t);
	}
}

/* --- the whole text --------------------------------------------------------------------------- */

static enum rule_doubt doubt_of(const struct amount *a)
{
	if (a->bound == BOUND_NONE &&
	    (2 * a->numerator == a->denominator || strcmp(a->text, "51%") == 0))
		return RULE_DOUBT_HALF;
	return a->is_percent && 100 * a->numerator >= 66 * a->denominator &&
	               100 * a->numerator <= 67 * a->denominator ?
	           RULE_DOUBT_ROUNDED :
	           RULE_CLEAR;
}

static void finish_share(struct parser *p)
{
	struct written_rule *out = p->out;
	const bool has_amount = p->share.denominator > 0;
	const bool is_named = p->says_majority || p->says_simple || p->says_absolute;

	if (p->qualified != NULL && !has_amount)
		refuse(p, p->qualified);
	p->has_conflict |= p->says_most && (has_amount || (is_named && !p->says_simple));
	if (!p->says_most && (p->says_half || p->says_simple || (is_named && !has_amount)))
		state_share(p, &(struct amount){ 1, 2, false, BOUND_MORE_THAN, "1/2" });
	if (p->share.denominator == 0 && !p->says_most)
		return;
	p->has_conflict |= rule_has(out, RULE_PART_NUMBER);
	state(p, RULE_PART_SHARE, 0);
	if (p->says_most)
		return;
	out->share = (struct quorum_share){ (uint32_t)p->share.numerator,
		                                (uint32_t)p->share.denominator,
		                                p->share.bound == BOUND_MORE_THAN };
	memcpy(out->amount, p->share.text, sizeof(out->amount));
	out->doubt = p->says_simple && !has_amount   ? RULE_DOUBT_SIMPLE :
	             p->says_absolute && !has_amount ? RULE_DOUBT_ABSOLUTE :
	                                               doubt_of(&p->share);
}

static void finish_base(struct parser *p)
{
	struct written_rule *out = p->out;
	const bool has_base = rule_has(out, RULE_PART_BASE);
	const uint32_t base = out->value[RULE_PART_BASE];

	if (p->abstentions == ABSTENTIONS_IGNORED) {
		p->has_conflict |= has_base && base == BASE_ROLL;
		out->value[RULE_PART_BASE] = BASE_VOTES;
	} else if (p->abstentions == ABSTENTIONS_COUNT && base == BASE_VOTES) {
		out->value[RULE_PART_BASE] = BASE_BALLOTS;
	}
	if (p->abstentions != ABSTENTIONS_UNSAID || p->has_votes)
		out->parts |= 1U << RULE_PART_BASE;
}

static void parse(struct parser *p)
{
	while (p->at < p->end)
		if (read_share(p))
			continue;
		else if (p->at->kind == TERM_NUMBER || p->at->kind == TERM_ARTICLE)
			read_number(p, false);
		else
			read_word(p);
	end_clause(p);
	finish_share(p);
	finish_base(p);
}

enum { QUOTED_BYTES = 160 };

static enum status refuse_word(const char *text, const struct rule_term *word, unsigned int allowed,
                               struct fault *fault)
{
	/* A long rule is not repeated, because the message would be cut before its end. */
	if (word->len == strlen(text) || strlen(text) > QUOTED_BYTES)
		(void)fault_set(fault, ST_FORMAT, "\"%.*s\" was not understood",
		                (int)text_fit(word->text, word->len, QUOTED_BYTES), word->text);
	else
		(void)fault_set(fault, ST_FORMAT, "in \"%s\", \"%.*s\" was not understood", text,
		                (int)word->len, word->text);
	if ((allowed & 1U << RULE_PART_KIND) != 0)
		fault_next(fault,
		           "Write it like \"post\", \"poll\" or \"motion, two thirds of all members\".");
	else if ((allowed & 1U << RULE_PART_SHARE) != 0)
		fault_next(fault,
		           "Write it like \"most votes\", \"two thirds\" or \"3/5 of all members\".");
	else if ((allowed & 1U << RULE_PART_TIE) != 0)
		fault_next(fault, "Write \"another vote\" or \"drawing lots\", whichever your rules try "
		                  "first. For a casting vote, leave this empty, and apply it yourself.");
	return ST_FORMAT;
}

enum status rule_read(struct written_rule *out, const char *text, unsigned int allowed,
                      struct fault *fault)
{
	struct rule_term terms[RULE_TERMS_MAX];
	const size_t count = rule_terms_split(terms, text);
	struct parser p = { .out = out, .allowed = allowed, .at = terms, .end = terms + count };

	*out = (struct written_rule){ .parts = 0 };
	take_remarks(out, terms, p.end, allowed);
	parse(&p);
	if (p.unknown != NULL)
		return refuse_word(text, p.unknown, allowed, fault);
	if (p.has_conflict)
		return fault_set(fault, ST_FORMAT, "\"%s\" has two rules that contradict each other", text);
	/* "Post, more than half, abstentions" must not turn its candidate into an abstention. */
	if ((out->parts & ~allowed) != 0 ||
	    (out->value[RULE_PART_ROLE] == RULE_ROLE_ABSTAINS &&
	     (rule_has(out, RULE_PART_KIND) || rule_has(out, RULE_PART_SHARE))))
		return fault_set(fault, ST_FORMAT, "\"%s\" says something that does not belong here", text);
	return ST_OK;
}

uint32_t rule_read_number(const char *text, enum rule_part unit)
{
	struct written_rule rule;
	struct fault ignored;

	if (rule_read(&rule, text, 1U << RULE_PART_NUMBER | 1U << unit, &ignored) != ST_OK ||
	    rule.share.is_more_than || rule.remark[0] != '\0')
		return 0;
	return rule.parts == 1U << RULE_PART_NUMBER ? rule.value[RULE_PART_NUMBER] :
	       rule.parts == 1U << unit             ? rule.value[unit] :
	                                              0;
}

/* --- using a rule ----------------------------------------------------------------------------- */

enum rule_part rule_merge(struct written_rule *r, const struct written_rule *more)
{
	for (enum rule_part i = 0; i < RULE_PARTS; i++)
		if (rule_has(r, i) && rule_has(more, i) &&
		    (r->value[i] != more->value[i] ||
		     (i == RULE_PART_SHARE && !is_same_share(r->share, more->share))))
			return i;
	if (rule_has(more, RULE_PART_SHARE) &&
	    (!rule_has(r, RULE_PART_SHARE) || more->doubt == RULE_CLEAR)) {
		r->share = more->share;
		r->doubt = more->doubt;
		memcpy(r->amount, more->amount, sizeof(r->amount));
	}
	for (enum rule_part i = 0; i < RULE_PARTS; i++)
		r->value[i] = rule_has(more, i) ? more->value[i] : r->value[i];
	r->parts |= more->parts;
	return RULE_PARTS;
}

static const struct quorum_share NAMED_SHARES[] = {
	[NEEDED_HALF] = { 1, 2, true },
	[NEEDED_TWO_THIRDS] = { 2, 3, false },
	[NEEDED_THREE_QUARTERS] = { 3, 4, false },
};

enum outcome_needed rule_needed(struct quorum_share *share, const struct written_rule *r)
{
	*share = (struct quorum_share){ 0 };
	for (enum outcome_needed needed = NEEDED_MOST; needed < NEEDED_OTHER; needed++)
		if (r->share.denominator == 0 || is_same_share(r->share, NAMED_SHARES[needed]))
			return needed;
	*share = rule_lowest_terms(r->share);
	return NEEDED_OTHER;
}

enum status rule_check_majority(const struct written_rule *r, bool is_duel, struct fault *fault)
{
	struct quorum_share share;
	const enum outcome_needed needed = rule_needed(&share, r);
	const bool has_base = rule_has(r, RULE_PART_BASE);
	const bool is_of_votes = r->value[RULE_PART_BASE] == BASE_VOTES;

	if (r->doubt == RULE_DOUBT_HALF && 2 * r->share.numerator > r->share.denominator)
		return fault_set(fault, ST_FORMAT,
		                 "51 votes of 101 are more than half, but less than 51%%. Write \"more "
		                 "than half\" or \"at least 51%%\"");
	if (r->doubt == RULE_DOUBT_HALF)
		return fault_set(fault, ST_FORMAT,
		                 "is exactly half enough? Write \"more than half\" or \"at least half\"");
	if (r->doubt == RULE_DOUBT_ROUNDED)
		return fault_set(fault, ST_FORMAT,
		                 "%s is not exactly two thirds. Write \"two thirds\", or a fraction such "
		                 "as 67/100",
		                 r->amount);
	if (r->doubt == RULE_DOUBT_SIMPLE && !is_duel)
		return fault_set(fault, ST_FORMAT,
		                 "a simple majority can mean two things. Write \"most votes\" or \"more "
		                 "than half\"");
	if (r->doubt == RULE_DOUBT_ABSOLUTE && !has_base)
		return fault_set(fault, ST_FORMAT,
		                 "an absolute majority can mean two things. Add \"of the votes cast\" or "
		                 "\"of all members\"");
	if (needed == NEEDED_MOST && !is_of_votes)
		return fault_set(fault, ST_FORMAT, "first name the majority, such as \"%s\"",
		                 fault_word("two thirds"));
	if (needed == NEEDED_OTHER && (share.denominator > QUORUM_DENOMINATOR_MAX ||
	                               share.numerator + share.is_more_than > share.denominator))
		return fault_set(fault, ST_FORMAT, "this majority cannot be reached, or is too precise");
	return ST_OK;
}

void rule_apply(struct plan_rules *rules, const struct written_rule *r)
{
	if (rule_has(r, RULE_PART_SHARE))
		rules->needed = rule_needed(&rules->needed_share, r);
	if (rule_has(r, RULE_PART_BASE))
		rules->needed_of = (enum outcome_base)r->value[RULE_PART_BASE];
	if (rule_has(r, RULE_PART_SEATS))
		rules->seats = r->value[RULE_PART_SEATS];
	if (rule_has(r, RULE_PART_VOTES))
		rules->min_votes = r->value[RULE_PART_VOTES];
	if (rule_has(r, RULE_PART_TIE))
		rules->is_tie_by_lot = r->value[RULE_PART_TIE] != 0;
	rules->has_needed |= rule_has(r, RULE_PART_SHARE) || rule_has(r, RULE_PART_TIE);
}

/* --- titles ----------------------------------------------------------------------------------- */

static bool is_subject(const struct rule_term *t)
{
	return t->kind == TERM_UNKNOWN || t->kind == TERM_REFERENCE || t->kind == TERM_CONDITION ||
	       t->kind == TERM_RESOLUTION;
}

/* Returns the end of the clauses from t on that have no word of the question's subject. */
static const struct rule_term *plain_end(const struct rule_term *t, const struct rule_term *end)
{
	const struct rule_term *found = t;

	for (; t < end && !is_subject(t); t++)
		found = ends_clause(t) ? t : found;
	return t == end ? end : found;
}

/* "Sell half of the boat" and "Raise the dues (10%)" name no majority. */
static void read_claim(struct title_claim *out, const struct rule_term *from,
                       const struct rule_term *to, bool is_plain)
{
	struct written_rule r = { .parts = 0 };
	struct parser p = { .out = &r, .is_title = true, .at = from, .end = to };
	bool has_cue, has_digits = false;

	parse(&p);
	for (const struct rule_term *t = from; t < to; t++)
		has_digits |= t->kind == TERM_SLASH || t->kind == TERM_PERCENT;
	has_cue = p.has_cue || p.has_votes ||
	          (p.says_majority && (is_plain || r.share.numerator > 1)) ||
	          (is_plain && rule_has(&r, RULE_PART_BASE));
	if (!has_cue && (!is_plain || !rule_is_over_half(r.share)))
		r.parts &= ~(1U << RULE_PART_SHARE);
	if (!rule_has(&r, RULE_PART_SHARE))
		r.parts &= ~(1U << RULE_PART_BASE);
	r.parts &= 1U << RULE_PART_SHARE | 1U << RULE_PART_BASE | 1U << RULE_PART_SEATS;
	/* "Motion 2/3" may be a number. */
	is_plain &= p.unknown == NULL && !p.has_conflict && (has_cue || !has_digits);
	if (r.parts == 0 || (out->is_plain && !is_plain))
		return;
	if (is_plain && !out->is_plain)
		*out = (struct title_claim){ .is_plain = true };
	(void)rule_merge(&out->rule, &r); /* of two claims, the first stands */
}

static void read_title(struct title_claim *out, const char *title)
{
	struct rule_term terms[RULE_TERMS_MAX];
	const struct rule_term *end = terms + rule_terms_split(terms, title), *to;

	*out = (struct title_claim){ .is_plain = false };
	rule_terms_find_seats(terms, (size_t)(end - terms));
	for (const struct rule_term *t = terms; t < end; t = to + (to < end)) {
		const bool begins_clause = t == terms || ends_clause(t - 1);
		const bool is_plain = begins_clause && (to = plain_end(t, end)) > t;

		if (!is_plain)
			for (to = t; to < end && !is_subject(to) && !ends_clause(to);)
				to++;
		read_claim(out, t, to, is_plain);
	}
}

/* Titles are brief, so "two thirds" also fits more than two thirds. */
static bool share_fits(const struct written_rule *claim, const struct plan_rules *rules)
{
	struct quorum_share set;

	if (rules == NULL)
		return is_same_share(claim->share, NAMED_SHARES[NEEDED_HALF]);
	set = rules->needed == NEEDED_OTHER ? rules->needed_share : NAMED_SHARES[rules->needed];
	set.is_more_than &= claim->share.is_more_than;
	return is_same_share(claim->share, set) ||
	       (claim->doubt == RULE_DOUBT_HALF && rules->needed == NEEDED_HALF) ||
	       (claim->doubt == RULE_DOUBT_SIMPLE && rules->needed == NEEDED_MOST) ||
	       (claim->doubt == RULE_DOUBT_ROUNDED && rules->needed == NEEDED_TWO_THIRDS);
}

bool rule_title_differs(struct title_claim *out, const char *title, const struct plan_rules *rules,
                        uint32_t seats)
{
	struct written_rule *r = &out->rule;

	read_title(out, title);
	if (seats == 0 || r->value[RULE_PART_SEATS] == seats ||
	    r->value[RULE_PART_SEATS] > LIMIT_OPTIONS)
		r->parts &= ~(1U << RULE_PART_SEATS);
	if (share_fits(r, rules) && (rules == NULL || !rule_has(r, RULE_PART_BASE) ||
	                             r->value[RULE_PART_BASE] == rules->needed_of))
		r->parts &= 1U << RULE_PART_SEATS;
	return r->parts != 0;
}
