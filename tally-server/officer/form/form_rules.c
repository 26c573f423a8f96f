/*
 * form_rules.c: reads the sheet "Rules" of an election form, and the related columns of the sheet
 * "Ballot": descriptions, links, costs, lists and categories.
 *
 * Most conflicts between rules are detected later, when the election definition (a JSON document)
 * is compiled into a manifest. For each JSON key that this file sets from a rule, the source cell
 * is recorded, so that form_try.c can name the cell in such an error.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/text/number.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/form/form_ask.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* --- cells ----------------------------------------------------------------------------------- */

/* Records the current cell as the source of this key of the contest's definition. */
__attribute__((format(printf, 3, 4)))
static void note_cell(const struct form_reading *r, const struct plan_contest *c, const char *key,
                      ...)
{
	struct form_origin *o = arena_alloc(&r->f->plan.arena, 1, sizeof(*o));
	va_list args;
	int len;

	if (o == NULL)
		return;   /* errors will name the key instead of the cell */
	len = snprintf(o->path, sizeof(o->path), "contests[%td].", c - r->f->plan.contest);
	va_start(args, key);
	(void)vsnprintf(o->path + len, sizeof(o->path) - (size_t)len, key, args);
	va_end(args);
	table_place(o->cell, r->t, r->row, r->column);
	(void)snprintf(o->sheet, sizeof(o->sheet), "%.*s", (int)sizeof(o->sheet) - 1, r->t->name);
	o->row = r->t->row[r->row].number;
	o->next = r->f->origins;
	r->f->origins = o;
}

/* Returns the length in bytes of the thousands separator at the start of text, as in "12,000",
 * "12.000", "12 000" or "12'000". Returns 0 if there is none. */
static size_t separator_len(const char *text)
{
	static const char *const marks[] = { ",", ".", " ", "'", "\xc2\xa0", "\xe2\x80\xaf" };

	for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++)
		if (strncmp(text, marks[i], strlen(marks[i])) == 0 &&
		    strspn(text + strlen(marks[i]), "0123456789") == 3)
			return strlen(marks[i]);
	return 0;
}

/* Reads the current cell as an integer from min to max. A text cell may contain thousands
 * separators. */
static uint32_t read_number(const struct form_reading *r, uint32_t min, uint32_t max)
{
	const char *text = table_text(r->t, r->row, r->column), *at = text;
	const bool is_text = table_kind(r->t, r->row, r->column) == CELL_TEXT;
	char digits[16];
	size_t len = 0;
	uint64_t value;

	while (*at != '\0' && len < sizeof(digits)) {
		digits[len++] = *at++;
		at += is_text ? separator_len(at) : 0;
	}
	if (number_decode(&value, digits, len, max) == ST_OK && value >= min)
		return (uint32_t)value;
	form_mistake(r, "\"%s\" is not a whole number from %u to %u", text, min, max);
	return min;
}

bool form_tenths(uint32_t *out, const char *text, uint32_t min, uint32_t max)
{
	const size_t whole = strspn(text, "0123456789");
	const char *rest = text + whole;
	uint64_t value;

	if (number_decode(&value, text, whole, max) != ST_OK)
		return false;
	value *= 10;
	if ((*rest == '.' || *rest == ',') && isdigit((unsigned char)rest[1])) {
		value += (uint64_t)(rest[1] - '0');
		rest += 2 + strspn(rest + 2, "0");
	}
	if (rest[strspn(rest, " %\xc2\xa0\xe2\x80\xaf")] != '\0' || value < min || value > max)
		return false;
	*out = (uint32_t)value;
	return true;
}

/* Reads the current cell in tenths. A percentage is read as displayed, because a cell that shows
 * "5%" stores 0.05. */
static uint32_t read_tenths(const struct form_reading *r, uint32_t min, uint32_t max)
{
	const char *shown = form_cell_text(r);
	const char *text = strchr(shown, '%') != NULL ? shown : table_text(r->t, r->row, r->column);
	uint32_t value;

	if (form_tenths(&value, text, min, max))
		return value;
	form_mistake(r, "\"%s\" is not a number from %u to %u.%u with at most one decimal", text,
	             min / 10, max / 10, max % 10);
	return min;
}

/* Reads the current cell if its heading, word, is "Description", "Description in LANGUAGE" or
 * "Link". Returns false for any other heading. */
static bool read_details(const struct form_reading *r, const char *word,
                         struct manifest_details *out)
{
	const uint16_t language = form_language_of(&r->f->plan, word);

	if (form_asks(word, "description") && language == LIMIT_LANGUAGES)
		form_mistake(r, "this is not one of the election's languages: %s", word);
	else if (form_asks(word, "description"))
		out->description.in[language] = form_keep_long(r);
	else if (strcmp(word, "link") != 0)
		return false;
	else if (!manifest_is_link(out->link = form_keep(r, form_cell_text(r))))
		form_mistake(r, "write the link like \"https://example.org/page\": with the host in lower "
		             "case, no port, and spaces, brackets and accents percent-encoded");
	return true;
}

/* --- the sheet "Ballot" ---------------------------------------------------------------------- */

static struct plan_subset *find_subset(const struct plan_subsets *all, const char *name)
{
	for (uint16_t i = 0; i < all->len; i++)
		if (fold_is_same(all->at[i].name.in[0], name))
			return &all->at[i];
	return NULL;
}

/* Adds the option to the category or list of this name, which is created if necessary. */
static void join(const struct form_reading *r, struct plan_subsets *all, const char *name,
                 uint16_t option)
{
	struct plan_subset *s = find_subset(all, name);

	if (all->at == NULL)
		all->at = arena_alloc(&r->f->plan.arena, LIMIT_OPTIONS, sizeof(*all->at));
	if (s == NULL && (all->at == NULL || all->len == LIMIT_OPTIONS)) {
		form_mistake(r, "this question has too many categories or lists");
		return;
	}
	if (s == NULL) {
		s = &all->at[all->len++];
		s->name.in[0] = form_keep(r, name);
	}
	s->has[option] = true;
}

void form_read_option_rules(struct form_reading *r, size_t heading, struct plan_contest *c)
{
	const uint16_t index = c->options - 1;
	struct plan_option *o = &c->option[index];
	char head[FOLD_BYTES], name[FOLD_BYTES];

	note_cell(r, c, "options[%u]", index);
	for (r->column = 0; r->column < r->t->row[heading].count; r->column++) {
		const char *text = table_text(r->t, r->row, r->column);

		form_word(head, table_text(r->t, heading, r->column));
		if (text[0] == '\0' || read_details(r, head, &o->details))
			continue;
		if (strcmp(head, "cost") == 0) {
			o->cost = read_number(r, 1, OUTCOME_AMOUNT_MAX);
			note_cell(r, c, "options[%u].cost", index);
		} else if (strcmp(head, "list") == 0) {
			join(r, &c->rules.lists, form_cell_text(r), index);
			note_cell(r, c, "apportion.lists");
		}
		/* Semicolons separate categories, because a name such as "Acme, Inc." has a comma. */
		while (strcmp(head, "category") == 0 && *(text += strspn(text, "; ")) != '\0') {
			const uint16_t known = c->rules.categories.len;
			size_t len = strcspn(text, ";");

			while (text[len - 1] == ' ')
				len--;
			(void)snprintf(name, sizeof(name), "%.*s", (int)len, text);
			join(r, &c->rules.categories, name, index);
			if (c->rules.categories.len > known)
				note_cell(r, c, "categories[%u].name", known);
			text += len;
		}
	}
}

/* --- the sheet "Rules" ----------------------------------------------------------------------- */

static void read_method(const struct form_reading *r, struct plan_rules *rules)
{
	char word[FOLD_BYTES];

	fold_words(word, form_cell_text(r));
	form_note_brackets(r, table_text(r->t, r->row, r->column));
	if (strstr(word, "hondt") != NULL)
		rules->method = METHOD_DHONDT;
	else if (strstr(word, "lague") != NULL)
		rules->method = METHOD_SAINTE_LAGUE;
	else if (strstr(word, "hare") != NULL)
		rules->method = METHOD_HARE;
	else
		form_mistake(r, "write D'Hondt, Sainte-Laguë or Hare");
}

/* Reads a number, or a share of all members. */
static void read_quorum(const struct form_reading *r, uint32_t *number, struct quorum_share *share,
                        uint32_t max)
{
	const char *text = table_shown(r->t, r->row, r->column);
	struct written_rule rule;
	struct fault fault;
	const enum status st = rule_read(
		&rule, text, 1U << RULE_PART_SHARE | 1U << RULE_PART_BASE | 1U << RULE_PART_NUMBER, &fault);

	*share = (struct quorum_share){ 0 };
	if (table_kind(r->t, r->row, r->column) == CELL_DAY) {
		form_refuse_date(r, text);
	} else if (text[strspn(text, "0123456789,.' \xc2\xa0\xe2\x80\xaf")] == '\0' ||
	           (table_kind(r->t, r->row, r->column) == CELL_NUMBER &&
	            strpbrk(text, "%/") == NULL)) {
		*number = read_number(r, 1, max);
	} else if (st != ST_OK && text[strspn(text, "0123456789,./%> ")] != '\0') {
		form_mistake(r, "%.250s. Write a number, or a share such as 1/3, 25%% or >50%%",
		             fault.what);
	} else if (st != ST_OK ||
	           (rule.share.denominator == 0 && rule.value[RULE_PART_NUMBER] - 1 >= max - 1)) {
		form_mistake(r, "\"%s\" is neither a number nor a share such as 1/3, 25%% or >50%%", text);
	} else if (rule_has(&rule, RULE_PART_BASE) && rule.value[RULE_PART_BASE] != BASE_ROLL) {
		form_mistake(r,
		             "\"%s\" cannot be checked: a quorum here counts the members who vote. If "
		             "that is what you mean, write only the number or share, such as 20 or 1/3",
		             text);
	} else {
		/* Definitions have always had a percentage in thousandths. */
		const uint32_t scale = strchr(rule.amount, '%') != NULL && rule.share.denominator == 100 ?
		                           10 :
		                           1;

		if (rule.share.denominator == 0)
			*number = rule.value[RULE_PART_NUMBER] + rule.share.is_more_than;
		else
			*share = (struct quorum_share){ scale * rule.share.numerator,
				                            scale * rule.share.denominator,
				                            rule.share.is_more_than };
		if (rule.remark[0] != '\0')
			form_note_remark(r, rule.remark);
	}
}

/* Reads a rule that applies to a whole contest. Returns its key in the definition, or NULL if word
 * is not one of these rules. */
static const char *read_question_rule(const struct form_reading *r, const char *word,
                                      struct plan_rules *rules)
{
	const struct {
		const char *word, *key;
		uint32_t *value;
		uint32_t min, max;
		bool in_tenths;
	} numbers[] = {
		{ "ranks", "ranks", &rules->ranks, 1, PLAN_RANKED_MAX - 1, false },
		{ "votes for one name", "each_max", &rules->each_max, 1, 100, false },
		{ "budget", "budget", &rules->budget, 1, OUTCOME_AMOUNT_MAX, false },
		{ "threshold in percent", "apportion.threshold", &rules->threshold, 0,
		  OUTCOME_THRESHOLD_MAX, true },
		{ "first divisor", "apportion.first_divisor", &rules->first_divisor, OUTCOME_DIVISOR_MIN,
		  OUTCOME_DIVISOR_MAX, true },
	};

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (strcmp(word, numbers[i].word) == 0) {
			*numbers[i].value = (numbers[i].in_tenths ? read_tenths : read_number)(
				r, numbers[i].min, numbers[i].max);
			return numbers[i].key;
		}
	if (strcmp(word, "quorum") == 0) {
		read_quorum(r, &rules->quorum, &rules->quorum_share, LIMIT_VOTERS);
		return "quorum";
	}
	if (strcmp(word, "quorum by weight") == 0) {
		read_quorum(r, &rules->quorum_weight, &rules->quorum_weight_share, UINT32_MAX);
		return "quorum_weight";
	}
	if (strcmp(word, "method for lists") == 0) {
		read_method(r, rules);
		return "apportion";
	}
	if (strcmp(word, "currency") == 0) {
		rules->unit.in[0] = form_keep(r, form_cell_text(r));
		return "budget.unit";
	}
	if (strcmp(word, "stop when a project does not fit") != 0)
		return NULL;
	form_keep_yes(r, &rules->stops_at_overrun, form_cell_text(r));
	return "budget.overrun";
}

/* The rules that the column "Post or motion" can also state. */
static const struct stated_row {
	const char *word, *key;
	enum rule_part part;
	unsigned int allowed; /* the parts that its text may have; 0 if it is a number */
	uint32_t max;
} STATED[] = {
	{ "majority needed", "needed", RULE_PART_SHARE, RULE_OF_MAJORITY, 0 },
	{ "majority of", "needed_of", RULE_PART_BASE, RULE_OF_MAJORITY, 0 },
	{ "a tie is settled by", "tie", RULE_PART_TIE, 1U << RULE_PART_TIE, 0 },
	{ "seats", "seats", RULE_PART_SEATS, 0, OUTCOME_SEATS_MAX },
	{ "votes needed to win", "min_votes", RULE_PART_VOTES, 0, LIMIT_VOTERS },
};

static const struct stated_row *find_stated(const char *word)
{
	for (size_t i = 0; i < sizeof(STATED) / sizeof(STATED[0]); i++)
		if (strcmp(word, STATED[i].word) == 0)
			return &STATED[i];
	return NULL;
}

/* Also reads words, such as "two (2)" or "two seats". */
static uint32_t read_stated_number(const struct form_reading *r, const struct stated_row *row)
{
	const uint32_t value = rule_read_number(table_text(r->t, r->row, r->column), row->part);

	return value > 0 && value <= row->max ? value : read_number(r, 1, row->max);
}

static void read_stated(struct form_reading *r, const struct stated_row *row,
                        const struct plan_contest *c)
{
	struct written_rule rule;
	struct fault fault;

	note_cell(r, c, "%s", row->key);
	if (row->allowed == 0) {
		form_state_part(r, c, row->part, read_stated_number(r, row));
	} else if (form_state(&rule, r, c, form_cell_text(r), row->allowed) && rule.parts == 0) {
		(void)fault_set(&fault, ST_FORMAT, "\"%s\" was not understood",
		                table_text(r->t, r->row, r->column));
		form_refuse_cell(r, c, fault.what);
	}
}

/* Reads the rule "At most" or "At least". A row without a category applies to every category that
 * has no such row of its own. */
static void read_bound(const struct form_reading *r, struct plan_contest *c, const char *name,
                       bool is_max)
{
	const struct plan_subsets *all = &c->rules.categories;
	const struct plan_subset *named = find_subset(all, name);
	uint32_t bound;

	if (named == NULL && (name[0] != '\0' || all->len == 0)) {
		form_mistake(r, "no name in this question has \"%s\" in the column \"Category\" of the "
		             "sheet \"Ballot\"", name);
		return;
	}
	bound = read_number(r, is_max ? 0 : 1, LIMIT_OPTIONS);
	note_cell(r, c, "categories");
	for (unsigned int i = 0; i < all->len; i++) {
		struct plan_subset *s = &all->at[i];

		if (named != NULL ? s != named : is_max ? s->has_max : s->min > 0)
			continue;
		s->has_max |= is_max;
		*(is_max ? &s->max : &s->min) = bound;
		note_cell(r, c, "categories[%u]", i);
		note_cell(r, c, "categories[%u].%s", i, is_max ? "max" : "min");
	}
}

/* Reads the rule "Size of list". If voters choose candidates across lists (panachage), name refers
 * to the column "List"; otherwise the list is itself an option on the ballot. */
static void read_size(const struct form_reading *r, struct plan_contest *c, const char *name)
{
	struct plan_subset *s = find_subset(&c->rules.lists, name);
	uint32_t *size = s == NULL ? NULL : &s->size;

	for (uint16_t i = 0; c->rules.lists.len == 0 && i < c->options; i++)
		if (fold_is_same(c->option[i].name.in[0], name)) {
			size = &c->option[i].size;
			note_cell(r, c, "options[%u].size", i);
		}
	if (size == NULL)
		form_mistake(r, "this question has no list \"%s\"", name);
	else
		*size = read_number(r, 1, OUTCOME_SEATS_MAX);
}

/* Reads the rule "Re-open nominations", whose value is a name on the ballot. */
static void read_reopen(const struct form_reading *r, struct plan_contest *c)
{
	const char *name = form_cell_text(r);
	uint16_t i = 0;

	while (i < c->options && !fold_is_same(c->option[i].name.in[0], name))
		i++;
	if (c->rules.reopen > 0 && c->rules.reopen != i + 1U)
		form_mistake(r, "only one option can re-open nominations");
	else if (i == c->options)
		form_mistake(r, "write one of this question's names, as it is on the sheet \"Ballot\"");
	else
		c->rules.reopen = i + 1U;
	note_cell(r, c, "reopen");
}

/* Returns the contest named in the current cell, which may be empty if there is only one contest.
 * Records an error and returns NULL if none matches. */
static struct plan_contest *find_contest(const struct form_reading *r)
{
	const char *title = table_text(r->t, r->row, r->column);
	struct plan *p = &r->f->plan;

	for (uint16_t i = 0; i < p->contests; i++)
		if (title[0] == '\0' ? p->contests == 1 :
		    p->contest[i].title.in[0] != NULL && fold_is_same(p->contest[i].title.in[0], title))
			return &p->contest[i];
	form_mistake(r, "write the question to which this rule applies, as it is on the sheet "
	             "\"Ballot\"");
	return NULL;
}

struct columns {
	unsigned int question, rule, value, subset;
};

/* Refuses the current row if an earlier one gives its rule another value. */
static void check_repeats(const struct form_reading *r, const struct columns *at, const char *word)
{
	const char *question = table_text(r->t, r->row, at->question);
	char other[FOLD_BYTES];

	for (size_t row = 0; row < r->row; row++) {
		if (table_text(r->t, row, at->value)[0] == '\0' ||
		    (r->f->plan.contests > 1 && question[0] != '\0' &&
		     table_text(r->t, row, at->question)[0] != '\0' &&
		     !fold_is_same(table_text(r->t, row, at->question), question)) ||
		    !fold_is_same(table_text(r->t, row, at->subset), table_text(r->t, r->row, at->subset)))
			continue;
		form_word(other, table_text(r->t, row, at->rule));
		if (strcmp(other, word) == 0)
			form_check_repeat(r, row);
	}
}

/* Brackets may be part of a rule's name, as in "Majority needed (of all members)". */
static void read_rule_name(struct form_reading *r, const struct stated_row *row,
                           const struct plan_contest *c)
{
	const char *brackets = strpbrk(table_text(r->t, r->row, r->column), "([");
	struct written_rule rule;

	if (brackets != NULL && row != NULL && row->allowed != 0)
		(void)form_state(&rule, r, c, brackets, row->allowed);
	else if (brackets != NULL)
		form_note_remark(r, brackets);
}

/* A meeting usually has one quorum, so that row needs no question. */
static void read_common_quorum(struct form_reading *r, const struct columns *at)
{
	struct plan *p = &r->f->plan;
	const struct plan_rules *first = &p->contest[0].rules;

	r->column = at->rule;
	read_rule_name(r, NULL, p->contest);
	r->column = at->value;
	check_repeats(r, at, "quorum");
	(void)read_question_rule(r, "quorum", &p->contest[0].rules);
	for (struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		c->rules.quorum = first->quorum;
		c->rules.quorum_share = first->quorum_share;
		note_cell(r, c, "quorum");
	}
	findings_note(&r->f->found,
	              "the row \"Quorum\" names no question, so it applies to all of them");
}

static void read_rule(struct form_reading *r, const struct columns *at)
{
	const char *subset = table_text(r->t, r->row, at->subset), *key;
	const struct stated_row *stated;
	struct plan_contest *c;
	char word[FOLD_BYTES];

	r->column = at->question;
	form_word(word, table_text(r->t, r->row, at->rule));
	if (strcmp(word, "quorum") == 0 && r->f->plan.contests > 1 &&
	    table_text(r->t, r->row, at->question)[0] == '\0') {
		read_common_quorum(r, at);
		return;
	}
	if ((c = find_contest(r)) == NULL)
		return;
	stated = find_stated(word);
	r->column = at->rule;
	read_rule_name(r, stated, c);
	r->column = at->value;
	if (stated == NULL && strcmp(word, "re open nominations") != 0 &&
	    strcmp(word, "as written") != 0)
		check_repeats(r, at, word);
	if (stated != NULL) {
		read_stated(r, stated, c);
	} else if (strcmp(word, "at most") == 0 || strcmp(word, "at least") == 0) {
		read_bound(r, c, subset, strcmp(word, "at most") == 0);
	} else if (strcmp(word, "size of list") == 0) {
		read_size(r, c, subset);
	} else if (strcmp(word, "re open nominations") == 0) {
		read_reopen(r, c);
	} else if (strcmp(word, "as written") == 0) {
		if (!ballot_doubts_confirm(c, form_keep(r, form_cell_text(r))))
			form_mistake(r, "copy this question's title, or one of its names, from the sheet "
			                "\"Ballot\"");
	} else if (strcmp(word, "no further places") == 0) {
		form_keep_yes(r, &c->rules.no_further_places, form_cell_text(r));
		note_cell(r, c, "no_further_places");
	} else if (strcmp(word, "shuffle the names") == 0) {
		bool is_shuffled = false;

		form_keep_yes(r, &is_shuffled, form_cell_text(r));
		c->order = is_shuffled ? ORDER_SHUFFLED : ORDER_FIXED;
		note_cell(r, c, "order");
	} else if ((key = read_question_rule(r, word, &c->rules)) != NULL) {
		note_cell(r, c, "%s", key);
	} else if (!read_details(r, word, &c->details)) {
		r->column = at->rule;
		form_mistake(r, "there is no such rule: an empty form lists them all");
	}
}

/* Records an error for the cell from which this key of the contest, or one of its subkeys, was
 * read. */
static void refuse_key(struct form *f, const struct plan_contest *c, const char *key,
                       const char *why)
{
	const struct form_origin *o = f->origins;
	char path[FORM_PATH_BYTES];
	const int len = snprintf(path, sizeof(path), "contests[%td].%s", c - f->plan.contest, key);

	while (o != NULL && strncmp(o->path, path, (size_t)len) != 0)
		o = o->next;
	findings_mistake(&f->found, o == NULL ? 0 : o->row, o == NULL ? NULL : o->cell, "%s: %s",
	                 o == NULL ? key : o->sheet, fault_word(why));
}

/* Reports incomplete or inapplicable rules, which would otherwise be ignored silently. */
static void check_complete(struct form *f, const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	char key[32];

	if (r->method == METHOD_NONE && (r->lists.len > 0 || r->threshold + r->first_divisor > 0))
		refuse_key(f, c, "apportion", FAULT_TEXT("lists need the rule \"Method for lists\""));
	if (r->method != METHOD_NONE && r->seats == 0)
		refuse_key(f, c, "apportion", FAULT_TEXT("lists need the rule \"Seats\""));
	if ((r->budget > 0) != (r->unit.in[0] != NULL) || (r->stops_at_overrun && r->budget == 0))
		refuse_key(f, c, "budget", FAULT_TEXT("a budget needs both the rule \"Budget\" and the "
		                                      "rule \"Currency\""));
	if (c->ranked != NULL && r->each_max > 1)
		refuse_key(f, c, "each_max", FAULT_TEXT("this rule cannot be used for a ranked question"));
	if (!f->plan.has_weights && (r->quorum_weight > 0 || r->quorum_weight_share.denominator > 0))
		refuse_key(f, c, "quorum_weight", FAULT_TEXT("this rule needs votes that have a weight"));
	if (c->ranked == NULL && r->ranks > 0)
		refuse_key(f, c, "ranks", FAULT_TEXT("this rule is only for ranked questions"));
	for (unsigned int i = 0; i < r->categories.len; i++) {
		(void)snprintf(key, sizeof(key), "categories[%u]", i);
		if (!r->categories.at[i].has_max && r->categories.at[i].min == 0)
			refuse_key(f, c, key, FAULT_TEXT("this category needs the rule \"At most\" or \"At "
			                                 "least\" on the sheet \"Rules\""));
	}
}

void form_read_rules(struct form_reading *r)
{
	size_t heading;

	if (form_has_heading(r->t, "rule", &heading)) {
		const struct columns at = {
			form_column_of(r->t, heading, "question"), form_column_of(r->t, heading, "rule"),
			form_column_of(r->t, heading, "value"),
			form_column_of(r->t, heading, "category or list"),
		};

		for (r->row = heading + 1; r->row < r->t->rows; r->row++)
			if (table_text(r->t, r->row, at.value)[0] != '\0')
				read_rule(r, &at);
	}
}

void form_check_rules(struct form *f)
{
	for (uint16_t i = 0; i < f->plan.contests; i++)
		check_complete(f, &f->plan.contest[i]);
}

void form_note_vacancies(struct form *f)
{
	for (uint16_t i = 0; i < f->plan.contests; i++) {
		const struct plan_contest *c = &f->plan.contest[i];

		if (c->options > 0 && !c->is_uncontested && plan_lacks_candidates(c))
			findings_note(&f->found, "question %u has more seats than candidates", i + 1U);
	}
}

/* --- from a key back to its cell ------------------------------------------------------------- */

const struct form_origin *form_origin_of(const struct form *f, const char *path)
{
	const struct form_origin *best = NULL;

	for (const struct form_origin *o = f->origins; o != NULL; o = o->next) {
		const size_t len = strlen(o->path);

		if (strncmp(path, o->path, len) == 0 && strchr(".[", path[len]) != NULL &&
		    (best == NULL || len > strlen(best->path)))
			best = o;
	}
	return best;
}
