/*
 * rules.c: asks what a question is, and how it is decided, in steps with Back.
 *
 * Under `kalpis new`, a new question skips the steps whose answer is plain or has a documented
 * default.  The list of questions shows them, and the editor changes them.
 */
#include "tally-server/officer/editor/editor.h"

#include "common/define/names.h"
#include "common/define/rule_words.h"
#include "common/prompt/answer.h"
#include "tally-server/officer/form/form_impl.h"
#include "tally-server/officer/form/form_slate.h"
#include "tally-server/officer/form/rule_terms.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define KEEP WORDS("How is \"%s\" decided? To keep that, press Enter")
#define CHOOSE WORDS("Voters choose names")
#define RANK WORDS("Voters rank the names")
#define TRANSFER WORDS("Votes transfer to next choices")
#define COMPARE WORDS("Candidates are compared in pairs")

static const char *const MAJORITIES[NEEDED_OTHER] = {
	[NEEDED_MOST] = WORDS("most votes"),
	[NEEDED_HALF] = WORDS("more than half"),
	[NEEDED_TWO_THIRDS] = WORDS("two thirds"),
	[NEEDED_THREE_QUARTERS] = WORDS("three quarters"),
};
static const char *const KINDS[] = { [PLAN_POST] = WORDS("A post: people are elected"),
	                                 [PLAN_MOTION] = WORDS("A motion: it is carried or not"),
	                                 [PLAN_POLL] = WORDS("A poll: any other question") };

struct step {
	struct form *f;
	struct plan_contest *c;
	const char *title;
	bool is_skipped;
	bool is_brief;
	bool has_base;      /* the typed majority has said whether abstentions count */
	bool wants_ranking; /* it was chosen in place of a majority */
};

static unsigned int names_of(const struct plan_contest *c)
{
	return (unsigned int)c->options + c->spares;
}

bool editor_is_unopposed(const struct plan_contest *c)
{
	return c->kind == PLAN_POST && names_of(c) <= form_seats(c);
}

static bool may_rank(const struct plan_contest *c)
{
	return c->kind != PLAN_MOTION && !editor_is_unopposed(c) && names_of(c) <= PLAN_RANKED_MAX &&
	       (names_of(c) > 2 || c->ranked != NULL);
}

static void set_ranking(struct plan_contest *c, bool is_ranked, bool is_compared)
{
	if (c->kind != PLAN_POST && is_ranked != (c->ranked != NULL) && c->rules.method == METHOD_NONE)
		c->rules.seats = 0;
	c->ranked = plan_default_rule(is_ranked, is_compared);
	c->may_be_equal = false;
	if (c->kind == PLAN_POST)
		c->max = form_seats(c);
	if (is_ranked) { /* a ranking has no majority */
		c->rules.has_needed = false;
		c->rules.needed = NEEDED_MOST;
		c->rules.needed_of = BASE_VOTES;
		c->rules.min_votes = 0;
	}
}

void editor_fit_rules(struct plan_contest *c, bool was_unopposed)
{
	const unsigned int names = names_of(c);

	if (c->ranked != NULL &&
	    (names < 2 || !may_rank(c) || (plan_is_compared(c) && names > PLAN_COMPARED_MAX))) {
		const bool is_ranked = names > PLAN_COMPARED_MAX && may_rank(c);

		set_ranking(c, is_ranked, false);
		talk_say(TALK_WAIT, "\"%s\" can no longer be counted as before. Now: %s", c->title.in[0],
		         is_ranked ? talk_word(TRANSFER) : talk_word(CHOOSE));
	}
	if (c->kind == PLAN_POST && (was_unopposed || editor_is_unopposed(c) || c->ranked != NULL))
		c->max = MAX(1, MIN(form_seats(c), names));
	else if (c->rules.each_max <= 1 && c->rules.budget == 0)
		c->max = MAX(1, MIN(c->max, MAX(names, 2) - 1));
	if (c->kind == PLAN_POLL && c->rules.method == METHOD_NONE && c->rules.seats > names)
		c->rules.seats = 0;
}

/* --- kinds ----------------------------------------------------------------------------------- */

static bool may_be_motion(const struct plan_contest *c)
{
	return c->options >= 2 && c->options <= 3 && c->spares == 0;
}

static bool has_only_people(const struct plan_contest *c)
{
	for (uint16_t i = 0; i < c->options; i++)
		if (!form_is_full_name(c->option[i].name.in[0]))
			return false;
	return true;
}

/* Returns what follows "3. " or "3) " in the third name, or NULL. */
static const char *after_number(const struct plan_contest *c, unsigned int index)
{
	const char *name = c->option[index].name.in[0];
	char *end;

	if (strtoul(name, &end, 10) != index + 1 || (*end != '.' && *end != ')') || end[1] != ' ')
		return NULL;
	return end + 1 + strspn(end + 1, " ");
}

/* Removes the numbers of a pasted list, unless only they tell two names apart. */
static void drop_numbers(struct plan_contest *c)
{
	for (unsigned int i = 0; i < c->options; i++) {
		if (after_number(c, i) == NULL)
			return;
		for (unsigned int k = 0; k < i; k++)
			if (fold_is_same(after_number(c, i), after_number(c, k)))
				return;
	}
	if (c->options < 2)
		return;
	for (unsigned int i = 0; i < c->options; i++)
		c->option[i].name = (struct manifest_text){ .in[0] = after_number(c, i) };
	talk_say(TALK_PLAIN, "The numbers before the names were removed.");
}

static void set_kind(struct plan_contest *c, enum plan_kind kind)
{
	if (kind == c->kind)
		return;
	if (c->kind != PLAN_UNSAID) {
		c->rules.seats = c->rules.min_votes = 0;
		c->rules.has_needed = false;
		c->rules.needed = NEEDED_MOST;
		c->rules.needed_of = BASE_VOTES;
		c->max = 1;
	}
	c->kind = kind;
	for (unsigned int i = 0; i < LIMIT_OPTIONS; i++)
		c->option[i].id[0] = '\0';
	if (kind == PLAN_POST) {
		c->rules.seats = form_seats(c);
		drop_numbers(c);
	} else {
		c->rules.reopen = 0;
	}
}

/* Enter gives the kind that was chosen before, or else the one that the names suggest. */
static enum status choose_kind(enum plan_kind *kind, const struct plan_contest *c, bool is_skipped)
{
	for (;;) {
		struct menu m = { .title = c->title.in[0], .is_skipped = is_skipped };
		size_t chosen = 0;
		enum status st;

		*kind = c->kind != PLAN_UNSAID ? c->kind : form_is_post(c) ? PLAN_POST : PLAN_MOTION;
		*kind = *kind == PLAN_MOTION && !may_be_motion(c) ? PLAN_POLL : *kind;
		for (unsigned int i = PLAN_POST; i <= PLAN_POLL; i++)
			(void)menu_add(&m, NULL, talk_word(KINDS[i]));
		m.current = *kind - PLAN_POST;
		menu_question(&m,
		              WORDS("Is \"%s\" a post, a motion or a poll? Type its number, or press Enter "
		                    "for %u"),
		              c->title.in[0], *kind);
		st = menu_choose(&chosen, &m);
		*kind = (enum plan_kind)(PLAN_POST + chosen);
		if (st != ST_OK || *kind != PLAN_MOTION || may_be_motion(c))
			return st;
		talk_say(TALK_WAIT,
		         "A motion has one answer in favour, one against, and perhaps one to abstain.");
	}
}

static enum status ask_kind(struct step *s)
{
	enum plan_kind kind = PLAN_POST;
	const enum status st = choose_kind(&kind, s->c, s->is_skipped);

	if (st == ST_OK)
		set_kind(s->c, kind);
	return st;
}

/* --- a motion's answers ---------------------------------------------------------------------- */

/* Returns the index of the option that Enter chooses for this answer.  It is never `taken`. */
static size_t suggest(const struct plan_contest *c, const char *answer, size_t taken)
{
	size_t best = taken == 0 ? 1 : 0;
	unsigned int best_score = 0;

	for (size_t i = 0; i < c->options; i++) {
		const char *name = c->option[i].name.in[0], *word = names_answer(name);
		const unsigned int score = strcmp(c->option[i].id, answer) == 0 ? 3 :
		                           strcmp(word, answer) == 0            ? 2 :
		                                                                  word[0] == '\0' &&
		                                                           !answer_name_is_neutral(name);

		if (i != taken && score > best_score) {
			best = i;
			best_score = score;
		}
	}
	return best;
}

static enum status choose_answer(size_t *chosen, const struct step *s, const char *question)
{
	struct menu m = { .title = s->title, .current = *chosen, .is_skipped = s->is_skipped };

	for (uint16_t i = 0; i < s->c->options; i++)
		(void)menu_add(&m, NULL, s->c->option[i].name.in[0]);
	menu_question(&m, question, s->title, (unsigned int)*chosen + 1);
	return menu_choose(chosen, &m);
}

static enum status ask_yes(struct step *s)
{
	size_t yes = suggest(s->c, "yes", LIMIT_OPTIONS);
	const enum status st = choose_answer(
		&yes, s,
		WORDS("Which answer is in favour of \"%s\"? Type its number, or press Enter for %u"));

	if (st != ST_OK)
		return st;
	s->c->ranked = NULL;
	s->c->may_be_equal = false;
	form_make_motion(s->c, (uint16_t)yes, (uint16_t)suggest(s->c, "no", yes));
	return ST_OK;
}

static enum status ask_no(struct step *s)
{
	const size_t yes = suggest(s->c, "yes", LIMIT_OPTIONS);
	size_t no;
	enum status st;

	do {
		no = suggest(s->c, "no", yes);
		st = choose_answer(&no, s,
		                   WORDS("Which answer is against \"%s\"? The third one is an abstention. "
		                         "Type its number, or press Enter for %u"));
	} while (st == ST_OK && no == yes);
	if (st == ST_OK)
		form_make_motion(s->c, (uint16_t)yes, (uint16_t)no);
	return st;
}

/* --- seats, and the way of voting ------------------------------------------------------------ */

static enum status ask_number(uint32_t *number, uint32_t most, const struct step *s,
                              const char *format)
{
	char question[2 * TALK_LINE];

	(void)snprintf(question, sizeof(question), talk_word(format), s->title, *number);
	if (!s->is_skipped)
		menu_page(s->title);
	return menu_number(number, 1, most, s->is_skipped ? FIELD_SKIPPED : 0U, question);
}

#define SEATS WORDS("How many seats does \"%s\" have? For %u, press Enter")

static enum status ask_seats(struct step *s)
{
	uint32_t seats = form_seats(s->c);
	const enum status st = ask_number(&seats, LIMIT_OPTIONS, s, SEATS);
	const bool is_new = s->c->max == 0 || seats != s->c->rules.seats;

	s->c->rules.seats = seats;
	editor_fit_rules(s->c, is_new);
	return st;
}

static enum status ask_winners(struct step *s)
{
	s->c->max = MAX(s->c->max, 1);
	return ask_number(&s->c->max, names_of(s->c) - 1, s,
	                  s->c->max > 1 ?
	                      SEATS :
	                      WORDS("How many of them are to be elected? For one press Enter"));
}

static enum status ask_choices(struct step *s)
{
	struct plan_contest *c = s->c;
	const uint32_t before = c->max = MAX(c->max, 1);
	const enum status st = ask_number(
		&c->max, names_of(c) - 1, s,
		form_seats(c) > 1 || c->max > 1 ?
			WORDS("How many of them may each voter choose in \"%s\"? For %u, press Enter") :
			WORDS("How many of them may each voter choose? If it is one, press Enter"));

	if (c->kind != PLAN_POST && c->max != before && c->rules.method == METHOD_NONE)
		c->rules.seats = 0;
	return st;
}

/* Asks for one of two ways.  `question` is asked while the first is set. */
static enum status choose_way(bool *is_second, struct menu *m, const struct step *s,
                              const char *question)
{
	size_t chosen = *is_second;
	enum status st;

	m->title = s->title;
	m->is_skipped = s->is_skipped;
	m->current = chosen;
	menu_question(m, *is_second ? KEEP : question, s->title);
	st = menu_choose(&chosen, m);
	*is_second = chosen == 1;
	return st;
}

static enum status ask_method(struct step *s)
{
	struct menu m = { .count = 0 };
	bool is_ranked = s->c->ranked != NULL;
	enum status st;

	(void)menu_add(&m, NULL, talk_word(CHOOSE));
	(void)menu_add(&m, "order", talk_word(RANK));
	st = choose_way(&is_ranked, &m, s,
	                WORDS("Voters can either choose names or put them in order. To let them "
	                      "choose, press Enter. To let them rank, type [order]"));
	if (is_ranked != (s->c->ranked != NULL))
		set_ranking(s->c, is_ranked, false);
	return st;
}

static enum status ask_count(struct step *s)
{
	struct menu m = { .count = 0 };
	bool is_compared = plan_is_compared(s->c);
	enum status st;

	answer_explain_ranking(&m.above, names_of(s->c));
	if (names_of(s->c) > PLAN_COMPARED_MAX) {
		notices_flush(&m.above);
		return ST_OK;
	}
	(void)menu_add(&m, NULL, talk_word(TRANSFER));
	menu_detail(menu_add(&m, "compare", talk_word(COMPARE)), TALK_PLAIN,
	            talk_word("The one whom voters prefer to every other candidate wins. No rankings "
	                      "are published, although an unusual one may still show if few people "
	                      "vote."));
	st = choose_way(&is_compared, &m, s,
	                WORDS("To count by next choices (the usual method), press Enter. To compare "
	                      "candidates in pairs, type [compare]"));
	if (is_compared != plan_is_compared(s->c))
		set_ranking(s->c, true, is_compared);
	return st;
}

/* Voters must be able to vote even if no placeholder is filled later (formats-files.md 2.14). */
static bool lacks_names(const struct plan_contest *c)
{
	return c->spares > 0 && c->options < (c->ranked != NULL ? 2 : 1);
}

static enum status ask_names(struct step *s)
{
	struct plan_contest *c = s->c;
	const struct texts_list names = editor_names(c);

	while (lacks_names(c)) {
		const char *name = NULL;
		const enum status st = texts_edit(
			&name, s->f, 0,
			WORDS("There are too few candidates. Type a name for one of the free places"));

		if (st != ST_OK)
			return st;
		if (texts_is_placeholder(name)) {
			talk_say(TALK_WAIT, "A name is needed here, so that voters have a choice even if "
			                    "nobody else stands.");
		} else if (!texts_is_named(&names, c->options, c->options, name)) {
			c->option[c->options++] = (struct plan_option){ .name.in[0] = name };
			c->spares--;
		}
	}
	return ST_OK;
}

/* --- majorities ------------------------------------------------------------------------------ */

/* Can the menu and the question about abstentions express it? */
static bool is_usual_majority(const struct plan_rules *r)
{
	return r->needed != NEEDED_OTHER && r->min_votes == 0 &&
	       (r->needed_of == BASE_VOTES || r->needed_of == BASE_BALLOTS);
}

static void set_majority(struct plan_rules *r, enum outcome_needed needed)
{
	if (!is_usual_majority(r) || needed == NEEDED_MOST)
		r->needed_of = BASE_VOTES;
	r->min_votes = 0;
	r->has_needed = true;
	r->needed = needed;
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

/* Applies a majority in words.  Returns false, and says why, if it is none. */
static bool read_majority(struct step *s, const char *line)
{
	const struct plan_rules before = s->c->rules;
	struct written_rule rule = { .parts = 0 };
	unsigned long number;
	struct fault fault;
	enum status st = strchr(line, '%') == NULL && talk_number(&number, line, "") ?
	                     fault_set(&fault, ST_FORMAT, "\"%s\" is not a number from 1 to %u", line,
	                               (unsigned int)NEEDED_OTHER) :
	                     rule_read(&rule, line, RULE_OF_MAJORITY, &fault);

	if (st == ST_OK && !rule_has(&rule, RULE_PART_SHARE))
		st = fault_set(&fault, ST_FORMAT, "first name the majority, such as \"%s\"",
		               fault_word(MAJORITIES[NEEDED_TWO_THIRDS]));
	set_majority(&s->c->rules, NEEDED_MOST);
	if (st != ST_OK || form_apply_rule(s->c, &rule, &fault) != ST_OK) {
		s->c->rules = before;
		talk_fault(&fault);
		if (has_other_rule(line))
			talk_say(TALK_PLAIN,
			         "Type only the majority. The form has rows for a quorum and for ties.");
		return false;
	}
	if (rule.remark[0] != '\0')
		talk_say(TALK_WAIT, "\"%s\" was taken for a remark, and changes nothing.", rule.remark);
	s->has_base = rule_has(&rule, RULE_PART_BASE);
	return true;
}

static void list_majorities(struct menu *m, const struct step *s)
{
	const struct plan_rules *r = &s->c->rules;

	for (unsigned int i = 0; i < NEEDED_OTHER; i++)
		(void)menu_add(m, NULL, talk_word(MAJORITIES[i]));
	menu_add(m, "rule", talk_word("another rule"))->value = talk_word(
		"such as 3/5 of those present, or 2/3 including abstentions");
	if (s->is_brief && may_rank(s->c))
		(void)menu_add(m, "order", talk_word("voters rank the names"));
	m->current = r->has_needed ? r->needed : s->c->kind == PLAN_MOTION ? NEEDED_HALF : NEEDED_MOST;
	if (is_usual_majority(r)) {
		if (s->is_brief && r->needed_of != BASE_BALLOTS)
			notices_add(&m->above, TALK_PLAIN,
			            "Abstentions do not count, unless you choose another rule.");
		menu_question(m,
		              WORDS("Which majority does \"%s\" need? Type its number, or press Enter for "
		                    "%u"),
		              s->title, (unsigned int)m->current + 1);
		return;
	}
	m->current = m->count;
	(void)menu_add(m, "keep", editor_rule_value(m, s->c, RULE_STEP_MAJORITY));
	menu_question(m,
	              WORDS("Which majority does \"%s\" need? Type its number, or press Enter to keep "
	                    "this rule"),
	              s->title);
}

static enum status ask_majority(struct step *s)
{
	bool is_set = false;
	enum status st = ST_OK;

	s->has_base = false;
	for (const char *title = s->title; st == ST_OK && !is_set; title = NULL) {
		struct menu m = { .title = title, .takes_text = true };
		char line[TALK_LINE] = "";

		list_majorities(&m, s);
		is_set = (st = menu_ask(&m)) == ST_OK;
		if (is_set && menu_chose(&m, "rule")) {
			st = menu_field(line, 0, talk_word("Type the majority as your rules state it"));
			is_set = st == ST_OK && line[0] != '\0' && read_majority(s, line);
			st = st == ST_AGAIN ? ST_OK : st;
		} else if (is_set && m.verb == PROMPT_TYPED) {
			is_set = read_majority(s, m.text);
		} else if (is_set && m.current < NEEDED_OTHER) {
			set_majority(&s->c->rules, (enum outcome_needed)m.current);
		} else if (is_set) {
			s->has_base = true;
			s->wants_ranking = menu_chose(&m, "order");
		}
		menu_free(&m);
	}
	return st;
}

static enum status ask_abstentions(struct step *s)
{
	struct menu m = { .count = 0 };
	bool do_count = s->c->rules.needed_of == BASE_BALLOTS;
	enum status st;

	(void)menu_add(&m, NULL, talk_word("Abstentions do not count"));
	(void)menu_add(&m, "count", talk_word("Abstentions count like votes against"));
	st = choose_way(&do_count, &m, s,
	                WORDS("Do abstentions count in \"%s\"? If not, press Enter. If they count like "
	                      "votes against, type [count]"));
	s->c->rules.needed_of = do_count ? BASE_BALLOTS : BASE_VOTES;
	return st;
}

/* --- the steps ------------------------------------------------------------------------------- */

bool editor_rule_applies(const struct plan_contest *c, enum editor_rule rule)
{
	const bool has_majority = c->kind == PLAN_MOTION ||
	                          (c->kind == PLAN_POST && c->ranked == NULL &&
	                           (!editor_is_unopposed(c) || c->rules.has_needed));

	switch (rule) {
	case RULE_STEP_KIND:
		return names_of(c) >= 2;
	case RULE_STEP_YES:
		return c->kind == PLAN_MOTION && may_be_motion(c);
	case RULE_STEP_NO:
		return c->kind == PLAN_MOTION && c->options == 3;
	case RULE_STEP_SEATS:
		return c->kind == PLAN_POST;
	case RULE_STEP_METHOD:
		return may_rank(c);
	case RULE_STEP_COUNT:
		return c->ranked != NULL;
	case RULE_STEP_WINNERS:
		return c->ranked != NULL && c->kind != PLAN_POST && names_of(c) > 1;
	case RULE_STEP_NAMES:
		return lacks_names(c);
	case RULE_STEP_CHOICES:
		return c->kind != PLAN_MOTION && c->ranked == NULL && names_of(c) > 2 &&
		       !editor_is_unopposed(c);
	case RULE_STEP_MAJORITY:
		return has_majority;
	case RULE_STEP_ABSTENTIONS:
		return has_majority && c->rules.needed != NEEDED_MOST;
	}
	return false;
}

const char *editor_rule_value(struct menu *m, const struct plan_contest *c, enum editor_rule rule)
{
	const struct plan_rules *r = &c->rules;
	const struct manifest_contest shown = {
		.has_outcome = true,
		.outcome = { .needed = r->needed, .needed_share = r->needed_share, .base = r->needed_of }
	};
	char text[RULE_WORDS_TEXT];

	if (rule == RULE_STEP_KIND)
		return talk_word(KINDS[c->kind != PLAN_UNSAID ? c->kind :
		                       form_is_post(c)        ? PLAN_POST :
		                                                PLAN_POLL]);
	if (rule == RULE_STEP_YES)
		return c->option[suggest(c, "yes", LIMIT_OPTIONS)].name.in[0];
	if (rule == RULE_STEP_METHOD)
		return talk_word(c->ranked == NULL ? CHOOSE : RANK);
	if (rule == RULE_STEP_COUNT)
		return talk_word(plan_is_compared(c) ? COMPARE : TRANSFER);
	if (rule != RULE_STEP_MAJORITY)
		return menu_print(m, "%u", rule == RULE_STEP_SEATS ? form_seats(c) : c->max);
	if (!is_usual_majority(r) || r->needed_of != BASE_VOTES)
		return menu_print(m, "%s", rule_words(text, &shown, words_locale()));
	return r->needed == NEEDED_MOST ? talk_word(MAJORITIES[r->needed]) :
	                                  menu_print(m, talk_word("%s, not counting abstentions"),
	                                             talk_word(MAJORITIES[r->needed]));
}

static bool is_plain(const struct plan_contest *c, enum editor_rule rule)
{
	if (rule == RULE_STEP_KIND && has_only_people(c))
		return true;
	if (rule <= RULE_STEP_NO)
		return form_is_plain_motion(c);
	if (rule == RULE_STEP_METHOD) /* a post's menu of majorities offers it */
		return c->kind == PLAN_POST && c->ranked == NULL;
	return rule == RULE_STEP_ABSTENTIONS || (rule == RULE_STEP_CHOICES && c->kind == PLAN_POST);
}

static bool is_due(const struct step *s, enum editor_rule rule)
{
	return editor_rule_applies(s->c, rule) && (rule != RULE_STEP_ABSTENTIONS || !s->has_base);
}

enum status editor_ask_rules(struct form *f, struct plan_contest *c, enum editor_rule first,
                             enum editor_rule last)
{
	static enum status (*const ASK[])(struct step *) = { ask_kind,     ask_yes,        ask_no,
		                                                 ask_seats,    ask_method,     ask_count,
		                                                 ask_winners,  ask_names,      ask_choices,
		                                                 ask_majority, ask_abstentions };
	struct step s = { f, c, c->title.in[0],
		              .is_brief = f->workflow == FORM_NETWORK && c->max == 0 };
	bool goes_back = false;

	if (names_of(c) < 2)
		set_kind(c, PLAN_POST);
	for (int i = (int)first; i <= (int)last; i += goes_back ? -1 : 1) {
		enum status st;

		if (i < (int)first)
			return ST_AGAIN;
		s.is_skipped = s.is_brief && is_plain(c, (enum editor_rule)i);
		if (!is_due(&s, (enum editor_rule)i) ||
		    (goes_back &&
		     (s.is_skipped || (i == RULE_STEP_COUNT && names_of(c) > PLAN_COMPARED_MAX))))
			continue;
		if ((st = ASK[i](&s)) == ST_DENIED)
			return st;
		goes_back = st == ST_AGAIN;
		if (s.wants_ranking) {
			s.wants_ranking = false;
			set_ranking(c, true, false);
			i = RULE_STEP_METHOD;
		}
	}
	c->max = MAX(c->max, 1);
	return ST_OK;
}

enum status editor_ask_unsaid(struct form *f)
{
	struct plan *p = &f->plan;
	enum status st = ST_OK;

	for (struct plan_contest *c = p->contest; st != ST_DENIED && c < p->contest + p->contests;
	     c++) {
		const bool seems_post = form_is_post(c);
		enum plan_kind kind = PLAN_UNSAID;

		if (!f->has_slate_rules || c->kind != PLAN_UNSAID || !form_may_be_post(c) ||
		    (seems_post && !may_be_motion(c)))
			continue;
		do {
			c->kind = PLAN_UNSAID;
			/* Confirming what the words suggest leaves the file's answers and rules as they are. */
			if ((st = choose_kind(&kind, c, false)) != ST_OK || (kind == PLAN_POST) == seems_post)
				continue;
			c->kind = kind;
			c->max = MAX(c->max, 1);
			if (kind == PLAN_MOTION)
				st = editor_ask_rules(f, c, RULE_STEP_YES,
				                      c->rules.has_needed ? RULE_STEP_NO : RULE_STEP_ABSTENTIONS);
		} while (st == ST_AGAIN);
	}
	return st;
}
