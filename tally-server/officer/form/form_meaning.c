/*
 * form_meaning.c: settles a form's doubts (ballot_doubts.h), by a prompt or by the option --rule.
 * Where nobody can be asked, an open doubt is an error that names its answer.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/define/rule_words.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/officer/editor/texts.h"
#include "tally-server/officer/form/form_slate.h"

#include <sys/param.h>

static void confirm(struct plan_contest *c, uint16_t option)
{
	c->option[option].as_written = c->option[option].name.in[0];
}

void form_make_blank(struct form *f, struct plan_contest *c, uint16_t option)
{
	const char *name = c->option[option].name.in[0];

	if (!form_drop_abstention(c, option))
		confirm(c, option);
	else
		findings_note(&f->found,
		              "in \"%s\", the blank vote takes the place of \"%s\", which cannot win",
		              c->title.in[0], name);
}

static bool is_about_meaning(const struct ballot_doubt *d)
{
	return d->kind == BALLOT_DOUBT_ABSTENTION || d->kind == BALLOT_DOUBT_REJECTION;
}

static bool can_reopen(const struct plan_contest *c)
{
	return c->rules.reopen == 0 && form_may_be_post(c);
}

/* Returns false if the role does not answer this doubt. */
static bool follow_role(struct form *f, struct plan_contest *c, const struct ballot_doubt *d,
                        enum rule_role role)
{
	if (!is_about_meaning(d) || role == RULE_ROLE_UNSAID ||
	    (role == RULE_ROLE_REOPENS && (d->kind != BALLOT_DOUBT_REJECTION || !can_reopen(c))))
		return false;
	if (role == RULE_ROLE_ABSTAINS)
		form_make_blank(f, c, d->option);
	else if (role == RULE_ROLE_REOPENS)
		c->rules.reopen = d->option + 1U;
	else
		confirm(c, d->option);
	return true;
}

/* --- prompts ---------------------------------------------------------------------------------- */

static enum status ask_meaning(struct plan_contest *c, const struct ballot_doubt *d)
{
	enum { ABSTAINS = 1, REOPENS, WINS };
	char subject[2 * TALK_LINE];
	struct menu m = { .count = 0 };
	unsigned int chosen;
	enum status st;

	(void)bounded_printf(subject, sizeof(subject), "\"%.200s\" (%.200s)", d->text, c->title.in[0]);
	(void)menu_add(&m, NULL,
	               talk_word("It is an abstention: it cannot win, and becomes the blank vote"));
	(void)menu_add(&m, NULL,
	               talk_word("The seat stays vacant: candidates must finish ahead of it"));
	(void)menu_add(&m, NULL, talk_word("It wins, like any other candidate or answer"));
	st = form_decide(&chosen, &m,
	                 WORDS("What should follow if %s gets the most votes? Type its number"),
	                 subject);
	if (st == ST_OK && chosen == REOPENS && !can_reopen(c)) {
		talk_say(TALK_WAIT, "Only one answer can leave seats vacant, and only where people are "
		                    "elected.");
		return ST_OK; /* the doubt is still open */
	}
	if (st == ST_OK && chosen == REOPENS)
		c->rules.reopen = d->option + 1U;
	else if (st == ST_OK && (chosen == WINS || !form_drop_abstention(c, d->option)))
		confirm(c, d->option);
	return st;
}

static void follow_title(struct plan_contest *c, const struct written_rule *claim)
{
	const uint32_t seats = form_seats(c), names = (uint32_t)c->options + c->spares;
	struct written_rule rule = *claim;

	/* A ranked question has no majority to take from its title. */
	if (c->ranked != NULL)
		rule.parts &= 1U << RULE_PART_SEATS;
	rule_apply(&c->rules, &rule);
	if (c->rules.needed == NEEDED_MOST)
		c->rules.needed_of = BASE_VOTES;
	if (rule_has(&rule, RULE_PART_SEATS) && (c->max == seats || c->max > c->rules.seats))
		c->max = c->ranked != NULL ? c->rules.seats : MAX(MIN(c->rules.seats, names), 1);
	if (c->ranked != NULL && rule.parts == 0) {
		c->rules.seats = seats;
		c->ranked = NULL;
		c->may_be_equal = false;
		rule_apply(&c->rules, claim);
	}
}

static enum status ask_title(struct plan_contest *c, const struct ballot_doubt *d)
{
	static struct plan_contest followed;
	struct menu m = { .count = 0 };
	char text[RULE_WORDS_TEXT];
	unsigned int chosen;
	enum status st;

	followed = *c;
	follow_title(&followed, &d->claim.rule);
	menu_detail(menu_add(&m, NULL, talk_word("As the title says.")), TALK_PLAIN,
	            form_rule_words(text, &followed, words_locale()));
	menu_detail(menu_add(&m, NULL, talk_word("As it was set.")), TALK_PLAIN,
	            form_rule_words(text, c, words_locale()));
	st = form_decide(&chosen, &m,
	                 WORDS("The title \"%s\" does not match the rules. Which is right? Type its "
	                       "number"),
	                 d->text);
	if (st == ST_OK && chosen == 1)
		*c = followed;
	else if (st == ST_OK)
		c->as_written = d->text;
	return st;
}

/* Sets *chosen to 1 for the correction, or to 2 to keep the text. */
static enum status ask_to_correct(unsigned int *chosen, const struct ballot_doubt *d,
                                  const char *correction)
{
	struct menu m = { .count = 0 };

	notices_fault(&m.above, &d->fault);
	(void)menu_add(&m, NULL, correction);
	(void)menu_add(&m, NULL, talk_word("Keep it as written"));
	return form_decide(chosen, &m, WORDS("What should be done about \"%s\"? Type its number"),
	                   d->text);
}

static enum status ask_name(struct form *f, struct plan_contest *c, const struct ballot_doubt *d)
{
	unsigned int chosen;
	enum status st = ask_to_correct(&chosen, d, talk_word("Type the correct name"));

	if (st == ST_OK && chosen == 2) {
		confirm(c, d->option);
	} else if (st == ST_OK) {
		st = texts_edit(&c->option[d->option].name.in[0], f, 0, WORDS("Type the correct name"));
		c->option[d->option].id[0] = '\0';
		st = st == ST_AGAIN ? ST_OK : st; /* the doubt is still open */
	}
	return st;
}

/* A doubt that is neither kept nor corrected here is a mistake, which blocks the summary. */
static enum status ask_keep(struct form *f, struct plan_contest *c, const struct ballot_doubt *d)
{
	unsigned int chosen;
	const enum status st = ask_to_correct(&chosen, d, talk_word("I will change that"));

	if (st == ST_OK && chosen == 2)
		(void)ballot_doubts_confirm(c, d->text);
	else if (st == ST_OK && d->kind == BALLOT_DOUBT_NO_SEATS)
		c->rules.seats = c->max;
	else if (st == ST_OK)
		findings_mistake(&f->found, 0, NULL, "%s. %s", d->fault.what, d->fault.next);
	return st;
}

/* --- errors ----------------------------------------------------------------------------------- */

static void refuse(struct form *f, const struct plan_contest *c, const struct ballot_doubt *d)
{
	const ptrdiff_t index = c - f->plan.contest;
	char what[FINDING_BYTES], option[64];

	if (is_about_meaning(d))
		(void)bounded_printf(what, sizeof(what),
		                     fault_word("%s. In the column \"Post or motion\", write abstention, "
		                                "vacant or candidate beside it"),
		                     d->fault.what);
	else if (d->kind == BALLOT_DOUBT_NO_SEATS)
		(void)bounded_printf(what, sizeof(what),
		                     fault_word("%s. In the column \"Post or motion\", write post or poll"),
		                     d->fault.what);
	else
		(void)bounded_printf(what, sizeof(what),
		                     fault_word("%s. %s To keep it, copy it into the rule \"As written\""),
		                     d->fault.what, d->fault.next);
	(void)bounded_printf(option, sizeof(option), "--rule '%td=%s'", index + 1,
	                     d->kind == BALLOT_DOUBT_REJECTION  ? "vacant" :
	                     d->kind == BALLOT_DOUBT_ABSTENTION ? "abstention" :
	                     d->kind == BALLOT_DOUBT_NO_SEATS   ? "post" :
	                                                          "...");
	form_refuse(f, f->contest_row[index], NULL, what,
	            is_about_meaning(d) || d->kind == BALLOT_DOUBT_TITLE ||
	                    d->kind == BALLOT_DOUBT_NO_SEATS ?
	                option :
	                NULL);
}

/* --- all doubts ------------------------------------------------------------------------------- */

struct ballot_doubt form_doubts(const struct form *f)
{
	struct ballot_doubt d = { .has_weights = f->plan.has_weights,
		                      .elects_unopposed = f->needs_vote == FORM_NO };

	for (uint16_t i = 0; i < f->trustees; i++)
		d.trustee[i] = f->trustee[i].name;
	return d;
}

/* By --rule, or by calling the question a poll, which a definition cannot say. */
static bool is_title_answered(const struct form *f, const struct plan_contest *c,
                              const struct ballot_doubt *d)
{
	if (d->kind == BALLOT_DOUBT_NO_SEATS)
		return c->kind == PLAN_POLL;
	return d->kind == BALLOT_DOUBT_TITLE &&
	       (d->claim.rule.parts & ~form_given_parts(f, c) & ~(1U << RULE_PART_BASE)) == 0;
}

static enum status settle(struct form *f, struct plan_contest *c)
{
	enum rule_role role = form_given_role(f, c); /* it answers one doubt */
	struct ballot_doubt d = form_doubts(f);
	enum status st = ST_OK;

	while (st == ST_OK && ballot_doubts_next(&d, c)) {
		if (is_title_answered(f, c, &d)) {
			c->as_written = d.text;
		} else if (d.kind == BALLOT_DOUBT_ABSTENTION && form_is_plain_motion(c)) {
			form_make_blank(f, c, d.option);
		} else if (follow_role(f, c, &d, role)) {
			role = RULE_ROLE_UNSAID;
		} else if (f->workflow == FORM_UNATTENDED) {
			refuse(f, c, &d);
			continue;
		} else if (d.is_about_title ?
		               d.kind != BALLOT_DOUBT_TITLE :
		               d.kind == BALLOT_DOUBT_TRUSTEE || d.kind == BALLOT_DOUBT_TOTAL) {
			st = ask_keep(f, c, &d);
			continue;
		} else {
			st = d.kind == BALLOT_DOUBT_TITLE ? ask_title(c, &d) :
			     is_about_meaning(&d)         ? ask_meaning(c, &d) :
			                                    ask_name(f, c, &d);
		}
		d.passed = d.is_about_title ? 0 : d.option + 1U; /* look at this place again */
	}
	/* A definition does not say that this is a poll. */
	for (uint16_t i = 0; c->kind == PLAN_POLL && plan_declares_winners(c) && i < c->options; i++)
		if (form_answer_meaning(c, i) != ANSWER_NAME_ORDINARY)
			confirm(c, i);
	return st;
}

enum status form_settle_meaning(struct form *f)
{
	const uint64_t posts = form_posts(f);
	enum status st = ST_OK;

	for (uint16_t i = 0; st == ST_OK && i < f->plan.contests; i++) {
		struct plan_contest *c = &f->plan.contest[i];
		/* If voters choose one of several people, the most votes win, as at every entrance. */
		const bool elects_one = c->max <= 1 && c->rules.each_max <= 1 && !f->for_belenios &&
		                        form_is_post(c) && ballot_doubts_has_people(c);

		if (((posts >> i & 1) != 0 || elects_one) && c->ranked == NULL)
			c->rules.seats = form_seats(c); /* so it declares winners */
		st = settle(f, c);
	}
	return st;
}
