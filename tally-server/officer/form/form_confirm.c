/*
 * form_confirm.c: shows a summary of the election before it is created, and lets the user correct
 * each setting by its line number.
 */
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/count/outcome.h"
#include "common/define/consequence.h"
#include "common/define/minimum.h"
#include "common/desk/review/queue.h"
#include "common/desk/website.h"
#include "common/prompt/saved_answers.h"
#include "common/text/moment.h"
#include "common/words/words.h"
#include "tally-server/officer/editor/editor.h"
#include "tally-server/officer/form/ballot_doubts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { USUAL_LATE_PLACES = 3 };

/* A menu, whose first items are the settings that can be corrected. */
struct lines {
	struct menu menu;
	struct {
		enum form_part part;
		uint16_t contest;
	} of[LIMIT_CONTESTS + 13];
	unsigned int count;
	bool is_fixed;         /* the next lines cannot be corrected here */
	struct notices *below; /* the last line's details */
};

/* Adds a line that can be corrected, and records which setting it shows. */
static void say_line(struct lines *l, enum form_part part, uint16_t contest, const char *text)
{
	struct prompt_item *item;

	if (l->is_fixed) { /* corrections are made in the file, so no number is needed */
		l->below = &l->menu.above;
		notices_add(l->below, TALK_LIST, "%s", text);
		return;
	}
	l->of[l->count].part = part;
	l->of[l->count].contest = contest;
	l->count++;
	item = menu_add(&l->menu, NULL, menu_print(&l->menu, "%s", text));
	item->is_movable = part == FORM_PART_CONTEST;
	l->below = &item->details;
}

static void say_detail(struct lines *l, const char *text)
{
	text += strspn(text, " ");
	notices_add(l->below, l->is_fixed ? TALK_LIST : TALK_PLAIN, "%s",
	            l->is_fixed ? menu_print(&l->menu, "    %s", text) : text);
}

/* Lists names one below the other, except in the full screen, which has few rows. */
static void say_list(struct lines *l, const char *const *name, size_t size, unsigned int count)
{
	const char *all = NULL;

	for (unsigned int i = 0; i < count; i++) {
		const char *text = *(const char *const *)(const void *)((const char *)name + i * size);

		if (prompt_is_full())
			menu_append(&l->menu, &all, "; ", text);
		else
			say_detail(l, text);
	}
	if (all != NULL)
		say_detail(l, all);
}

static void say_contest(struct lines *l, const struct plan *p, uint16_t index)
{
	const struct plan_contest *c = &p->contest[index];
	char text[2 * TALK_LINE];

	if (c->is_uncontested) {
		(void)snprintf(text, sizeof(text), talk_word("%s [no vote]"), c->title.in[0]);
		say_line(l, FORM_PART_CONTEST, index, text);
		say_list(l, c->option[0].name.in, sizeof(c->option[0]), c->options);
		return;
	}
	(void)snprintf(text, sizeof(text), c->ranked != NULL ?
	               talk_word("%s [voters rank the names; %u to be elected]") :
	                         talk_word("%s [choose %u]"),
	               c->title.in[0], c->max);
	say_line(l, FORM_PART_CONTEST, index, text);
	if (c->may_be_equal)
		say_detail(l, talk_word("      [voters give points, and candidates are compared in pairs; "
		                        "no rankings are published]"));
	else if (plan_is_compared(c))
		say_detail(l, talk_word("      [candidates are compared in pairs; no rankings are "
		                        "published]"));
	else if (c->ranked != NULL)
		say_detail(l, talk_word("      [votes transfer to next choices; all rankings are "
		                        "published]"));
	if (c->ranked != NULL && c->ranked != plan_default_rule(true, plan_is_compared(c)))
		say_detail(l, menu_print(&l->menu, "[%s]", talk_word(c->ranked->title)));
	say_list(l, c->option[0].name.in, sizeof(c->option[0]), c->options);
	if (c->spares > 0)
		say_detail(l, menu_print(&l->menu,
		                         words_count(words_locale(),
		                                     "      [%u free place for a candidate who is named "
		                                     "before the polls open]",
		                                     "      [%u free places for candidates who are named "
		                                     "before the polls open]",
		                                     c->spares),
		                         c->spares));
	if (!c->has_no_blank || c->ranked != NULL)
		say_detail(l, talk_word("      [or a blank vote]"));
	for (uint16_t i = 0; p->units > 1 && i < p->styles; i++)
		if ((p->style[i].contests >> index & 1) != 0)
			say_detail(l, menu_print(&l->menu, talk_word("      [for voters in %s]"),
			                         p->unit[p->style[i].unit].name.in[0]));
}

/* Adds what it takes to win a contest, and its other rules. */
static void say_rules(struct lines *l, const struct manifest_contest *c, bool is_hall)
{
	char text[CONSEQUENCE_TEXT];

	for (unsigned int i = 0; consequence_paragraph(text, c, i, 0, words_user_language()); i++)
		if (text[0] != '\0')
			say_detail(l, text);
	if (c->has_outcome && c->outcome.base == BASE_CARDS && !is_hall)
		say_detail(l, talk_word("The register says how many were present. If its counts differ, "
		                        "the outcome may stay open until the trustees agree on one."));
}

/* Adds the voting hours, if they are set. Returns false if the closing time has passed. */
static bool say_hours(struct lines *l, const struct plan *p)
{
	char opens[CLOCK_TEXT_BYTES], closes[CLOCK_TEXT_BYTES];
	uint32_t from, to;

	if (p->opens == NULL || p->closes == NULL || moment_read(&from, p->opens) != ST_OK ||
	    moment_read(&to, p->closes) != ST_OK)
		return true;
	clock_format_here(opens, from);
	clock_format_here(closes, to);
	say_detail(l, menu_print(&l->menu, talk_word("    from %s to %s"), opens, closes));
	say_detail(l, talk_word("    [the polls cannot close earlier]"));
	return to > clock_unix_min();
}

/* Adds the officials, so that typing errors are caught before the names are published. */
static void say_people(struct lines *l, const struct form *f)
{
	const char *name[LIMIT_TRUSTEES];
	char text[3 * TALK_LINE];

	(void)snprintf(text, sizeof(text), talk_word("Election officer: %s"), f->officer.name);
	if (f->officer.phone[0] != '\0')
		(void)snprintf(text, sizeof(text), talk_word("Election officer: %s, telephone %s"),
		               f->officer.name, f->officer.phone);
	say_line(l, FORM_PART_OFFICER, 0, text);
	(void)snprintf(text, sizeof(text), talk_word("Registrar (keeps the list of voters): %s"),
	               f->registrar.name);
	say_line(l, FORM_PART_REGISTRAR, 0, text);
	(void)snprintf(text, sizeof(text),
	               words_count(words_locale(), "%u trustee (%u needed to count the votes)",
	                           "%u trustees (any %u of them can count the votes)", f->trustees),
	               f->trustees, f->plan.threshold);
	if (f->trustees > 1 && f->plan.threshold == f->trustees)
		(void)snprintf(text, sizeof(text),
		               talk_word("%u trustees (all are needed to count the votes)"), f->trustees);
	say_line(l, FORM_PART_TRUSTEES, 0, text);
	for (unsigned int i = 0; i < f->trustees; i++) {
		const struct form_person *t = &f->trustee[i];

		if (f->workflow == FORM_NETWORK && strcmp(t->name, f->officer.name) == 0)
			name[i] = menu_print(&l->menu, talk_word("      %s (you)"), t->name);
		else if (t->server == NULL || strcmp(t->server, t->name) == 0)
			name[i] = t->name;
		else
			name[i] = menu_print(&l->menu, talk_word("      %s; server: %s"), t->name, t->server);
		name[i] += strspn(name[i], " ");
	}
	say_list(l, name, sizeof(name[0]), f->trustees);
	form_warn_of_few_trustees(l->below, f);
}

static void say_day(struct lines *l, const struct form *f, const struct manifest *m)
{
	char text[TALK_LINE];

	if (f->machines > 0)
		say_line(l, FORM_PART_MACHINES, 0, talk_word("Voting machines:"));
	say_list(l, f->machine, sizeof(f->machine[0]), f->machines);
	if (m != NULL)
		queue_say(l->below, m, f->machines, 0);
	if (!f->plan.has_finish)
		return;
	(void)snprintf(text, sizeof(text),
	               words_count(words_locale(),
	                           "Voters get %u minute to finish after the polls close.",
	                           "Voters get %u minutes to finish after the polls close.",
	                           f->plan.finish_minutes),
	               f->plan.finish_minutes);
	say_line(l, FORM_PART_FINISH, 0, text);
}

/* The fewest voters for whom a quorum that is a share reaches the minimum; 0 without a share. */
static uint64_t voters_for_minimum(struct quorum_share share, uint32_t minimum)
{
	uint64_t voters;

	if (share.numerator == 0 || minimum < 2)
		return 0;
	voters = (uint64_t)(minimum - 1) * share.denominator / share.numerator;
	return voters + (outcome_quorum(0, share, voters) < minimum);
}

/* The list of voters is not known yet, so for a share the warning names the size that matters. */
static void warn_of_low_quorum(struct notices *to, const struct plan *p, uint32_t minimum)
{
	const char *title = NULL;
	uint64_t most = 0;

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		const uint64_t voters = voters_for_minimum(c->rules.quorum_share, minimum);

		if (voters > most) {
			most = voters;
			title = c->title.in[0];
		}
	}
	if (title != NULL)
		notices_add(to, TALK_WAIT,
		            "With fewer than %llu voters on the list, that is more than the quorum of "
		            "\"%s\", so a valid vote could end without a result.",
		            (unsigned long long)most, title);
}

static void say_minimum(struct lines *l, const struct plan *p)
{
	const uint32_t votes = p->publish_min > 0 ? p->publish_min : minimum_for_plan(p, 0);
	char text[TALK_LINE];

	(void)snprintf(text, sizeof(text),
	               words_count(words_locale(), "A result is published only with at least %u vote.",
	                           "A result is published only with at least %u votes.", votes), votes);
	say_line(l, FORM_PART_MINIMUM, 0, text);
	warn_of_low_quorum(l->below, p, votes);
}

static void say_slate(struct lines *l, const struct form *f)
{
	l->is_fixed |= f->is_settled;
	if (!l->is_fixed)
		say_line(l, FORM_PART_BALLOT, 0, talk_word("Add, move or delete questions"));
	if (f->one_post != FORM_UNSAID)
		say_line(l, FORM_PART_ONE_POST, 0,
		         f->one_post == FORM_YES ? talk_word("Nobody may hold more than one post.") :
		                                   talk_word("One person may hold several posts."));
	if (f->needs_vote != FORM_UNSAID)
		say_line(l, FORM_PART_UNOPPOSED, 0,
		         f->needs_vote == FORM_YES ?
		             talk_word("Unopposed candidates need a vote.") :
		             talk_word("Unopposed candidates are elected without a vote."));
}

/* This line and those of a hall come last, because scripts rely on the numbers of the others. */
static void say_website(struct lines *l, const struct form *f)
{
	char link[WEBSITE_BYTES], text[TALK_LINE];

	l->is_fixed = f->is_file;
	if (website_find(link, f->plan.description.in[0])[0] == '\0' &&
	    (f->workflow != FORM_NETWORK || f->for_belenios))
		return;
	(void)snprintf(text, sizeof(text), talk_word("Website where voters can check their slips: %s"),
	               link[0] != '\0' ? website_shown(link) : talk_word("none"));
	say_line(l, FORM_PART_WEBSITE, 0, text);
}

static void say_hall(struct lines *l, const struct plan *p)
{
	char text[TALK_LINE];

	if (!p->is_hall)
		return;
	(void)snprintf(text, sizeof(text),
	               talk_word(
					   "Late places, for members who turn out to be missing from the list: %u"),
	               p->late_voters);
	say_line(l, FORM_PART_LATE, 0, text);
	say_line(l, FORM_PART_PAPER_RECORD, 0,
	         p->has_paper_record ? talk_word("Paper record, to count by hand: yes") :
	                               talk_word("Paper record, to count by hand: no"));
}

/* Lists the summary.  `m` is NULL if the election is not valid.  Returns false if the closing time
 * has passed. */
static bool say_all(struct lines *l, const struct form *f, const struct manifest *m)
{
	const struct plan *p = &f->plan;
	bool is_future;

	l->is_fixed = f->is_file;
	notices_add(&l->menu.above, TALK_PLAIN, "Please check the election:");
	say_line(l, FORM_PART_NAME, 0, p->title.in[0]);
	is_future = say_hours(l, p);
	for (uint16_t i = 0; i < p->contests; i++) {
		const uint16_t post = m == NULL ? MANIFEST_NONE : manifest_find_post(m, p->contest[i].id);

		say_contest(l, p, i);
		if (post != MANIFEST_NONE)
			say_rules(l, &m->contests[post], p->is_hall);
	}
	if (f->is_further_vote) {
		say_slate(l, f);
		return is_future;
	}
	say_day(l, f, m);
	say_people(l, f);
	if (!f->for_belenios)   /* Belenios publishes every count */
		say_minimum(l, p);
	say_slate(l, f);
	say_website(l, f);
	say_hall(l, p);
	return is_future;
}

/* --- several choices, but no seats ----------------------------------------------------------- */

#define NO_SEATS WORDS("In \"%s\", voters choose up to %u, but the number of seats is not set. " \
                       "The result will only say who has the most votes. In a form, set " \
                       "\"Seats\" on the sheet \"Rules\".")

static bool lacks_seats(const struct plan_contest *c)
{
	return c->max > 1 && c->title.in[0] != NULL && !plan_declares_winners(c);
}

/* Returns whether there was anything to warn of. */
static bool warn_of_seats(struct notices *to, const struct plan *p)
{
	bool has_warned = false;

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		if (lacks_seats(c)) {
			notices_add(to, TALK_PLAIN, NO_SEATS, c->title.in[0], c->max);
			has_warned = true;
		}
	return has_warned;
}

static enum status ask_seats(struct plan *p)
{
	char question[2 * TALK_LINE];
	enum status st = ST_OK;

	for (struct plan_contest *c = p->contest; st == ST_OK && c < p->contest + p->contests; c++)
		if (lacks_seats(c)) {
			(void)snprintf(question, sizeof(question), talk_word("How many are elected in "
			               "\"%s\"? To show only the votes, press Enter"), c->title.in[0]);
			st = talk_choose(&c->rules.seats, (unsigned int)c->options + c->spares, question);
		}
	return st;
}

/* --- the ballot as it was entered ------------------------------------------------------------ */

/* form_settle adds and removes options, so corrections start from a copy made before it. */
struct entered {
	struct plan_contest contest[LIMIT_CONTESTS];
	struct plan_subset categories[LIMIT_CONTESTS][LIMIT_OPTIONS];
	size_t notes;
};

static enum status settle(struct form *f, struct entered *e)
{
	struct plan *p = &f->plan;
	const size_t known = f->found.notes;
	enum status st = f->is_settled ? ST_OK : form_settle_meaning(f);

	for (size_t i = known; i < f->found.notes; i++)
		talk_say(TALK_WAIT, "%s", f->found.note[i]);
	f->found.notes = known;
	if (st == ST_OK && !f->is_settled)
		st = form_ask_slate(f);
	e->notes = f->found.notes;
	if (st != ST_OK || f->is_settled)
		return st;
	for (uint16_t i = 0; i < p->contests; i++) {
		e->contest[i] = p->contest[i];
		for (uint16_t k = 0; k < p->contest[i].rules.categories.len; k++)
			e->categories[i][k] = p->contest[i].rules.categories.at[k];
	}
	form_settle(f);
	if (f->is_file)
		form_note_vacancies(f);
	form_complete(f);
	return ST_OK;
}

static void unsettle(struct form *f, const struct entered *e)
{
	struct plan *p = &f->plan;

	for (uint16_t i = 0; !f->is_settled && i < p->contests; i++) {
		p->contest[i] = e->contest[i];
		for (uint16_t k = 0; k < p->contest[i].rules.categories.len; k++)
			p->contest[i].rules.categories.at[k] = e->categories[i][k];
	}
	f->found.notes = e->notes;
}

static void say_findings(struct notices *to, const struct findings *found, size_t first_note)
{
	for (size_t i = first_note; i < found->notes; i++)
		notices_add(to, TALK_WAIT, "%s", found->note[i]);
	for (size_t i = 0; i < found->mistakes && i < FINDINGS_KEPT; i++)
		notices_add(to, TALK_STOP, "%s", found->mistake[i].text);
}

/* --- confirming ------------------------------------------------------------------------------ */

/* The seats are part of the question, because scripts give their answers in a fixed order. */
static void add_replies(struct menu *m, const struct form *f, bool offers_seats)
{
	const bool offers_late = f->is_file && f->plan.is_hall && !f->is_further_vote;

	if (offers_seats)
		(void)menu_add(m, "seats", talk_word("Set the number of seats"));
	if (!f->is_file)
		(void)menu_add(m, "more", talk_word("Add a question"));
	(void)menu_add(m, "preview", talk_word("See it as voters will"));
	if (offers_late)
		(void)menu_add(m, "late", talk_word("Change the late places"));
	(void)menu_add(m, "again",
	               f->is_file ? talk_word("Read the form again") : talk_word("Start over"));
	m->takes_text = true;
	if (offers_late)
		menu_question(m,
		              offers_seats ?
		                  WORDS("Are several to be elected? Then type [seats]. If it is right, "
		                        "press Enter. If not, correct the form, save the file, and type "
		                        "[again]. To change the late places, type [late]") :
		                  WORDS("If it is right, press Enter. If not, correct the form, save the "
		                        "file, and type [again]. To change the late places, type [late]"));
	else if (f->is_file)
		menu_question(m,
		              offers_seats ?
		                  WORDS("Are several to be elected? Then type [seats]. If it is right, "
		                        "press Enter. If not, correct the form, save the file, and type "
		                        "[again]") :
		                  WORDS("If it is right, press Enter. If not, correct the form, save the "
		                        "file, and type [again]"));
	else
		menu_question(m,
		              offers_seats ?
		                  WORDS("Are several to be elected? Then type [seats]. If it is right, "
		                        "press Enter. To correct a line, type [change] and its number. To "
		                        "add a question, type [more]. To start over, type [again]") :
		                  WORDS("If it is right, press Enter. To correct a line, type [change] and "
		                        "its number. To add a question, type [more]. To start over, type "
		                        "[again]"));
}

static enum status ask_to_start_over(bool *is_wrong, const struct form *f)
{
	struct menu m = { .title = talk_word("Start over") };
	size_t chosen = 1;
	enum status st = ST_OK;

	if (!f->is_file) {
		(void)menu_add(&m, NULL, talk_word("Keep my answers"));
		(void)menu_add(&m, "discard", talk_word("Discard all my answers"));
		menu_question(&m, WORDS("To keep your answers, press Enter. To discard them all, type "
		                        "[discard]"));
		st = menu_choose(&chosen, &m);
	}
	if ((*is_wrong = st == ST_OK && chosen == 1))
		saved_answers_forget();
	return st;
}

/* Returns the line that was chosen, also as "change 2", or l->count. */
static size_t find_line(const struct lines *l)
{
	const char *typed = l->menu.text;
	unsigned long number = 0;

	if (l->menu.verb != PROMPT_TYPED)
		return MIN(l->menu.current, l->count);
	if (menu_begins_with(&l->menu, "change") &&
	    talk_number(&number, typed + strcspn(typed, "0123456789"), "") && number >= 1 &&
	    number <= l->count)
		return number - 1;
	if (l->count > 0)
		talk_say(TALK_PLAIN, "Please add the line number, for example: change 1");
	else
		talk_say(TALK_PLAIN, "\"%s\" is not one of the choices.", typed);
	return l->count;
}

/* Acts on any reply but the confirmation.  Sets *is_wrong if the user wants to start over. */
static enum status correct(struct form *f, const struct lines *l, bool *is_wrong)
{
	const struct menu *m = &l->menu;
	size_t line = find_line(l);
	enum status st;

	if (menu_chose(m, "right") && !prompt_is_full()) /* line mode does not repeat the list */
		notices_print(&m->item[m->current].details);
	if (menu_chose(m, "again"))
		return ask_to_start_over(is_wrong, f);
	if (menu_chose(m, "preview"))
		return m->is_replayed ? ST_OK : editor_preview(f);
	if (menu_chose(m, "more"))
		return form_ask_again(f, FORM_PART_BALLOT, 0);
	if (line < l->count || menu_chose(m, "seats") || menu_chose(m, "late"))
		menu_page(m->item[line < l->count ? line : m->current].label);
	if (line == l->count)
		return menu_chose(m, "seats") ? ask_seats(&f->plan) :
		       menu_chose(m, "late")  ? form_ask_again(f, FORM_PART_LATE, 0) :
		                                ST_OK;
	if (m->verb == PROMPT_CHOOSE || m->verb == PROMPT_TYPED)
		return form_ask_again(f, l->of[line].part, l->of[line].contest);
	line = l->of[line].contest;
	st = editor_arrange(f, &line, m->verb);
	return st == ST_OK && f->plan.contests == 0 ? form_ask_again(f, FORM_PART_BALLOT, 0) : st;
}

/* Lists the summary and the replies.  Returns whether it can be confirmed. */
static bool list_summary(struct lines *l, const struct form *f, size_t first_note)
{
	struct fault fault = { 0 };
	struct manifest *m = NULL;
	const bool is_valid = f->found.mistakes == 0 && form_compile(&m, f, &fault) == ST_OK &&
	                      ballot_doubts_check_minimum(m, 0, &fault) == ST_OK;
	const bool is_future = say_all(l, f, m);
	struct prompt_item *right;
	struct notices *last;

	manifest_free(m);
	l->menu.title = f->plan.title.in[0];
	l->menu.current = l->menu.count;
	l->menu.is_review = is_valid;
	right = menu_add(&l->menu, "right",
	                 is_valid ? talk_word("All of it is right") :
	                            talk_word("This must be corrected first"));
	last = f->is_file ? &l->menu.above : &right->details;
	say_findings(last, &f->found, first_note);
	if (!is_future)
		notices_add(last, TALK_STOP, "That date is in the past.");
	if (!is_valid && f->found.mistakes == 0)
		notices_fault(last, &fault);
	add_replies(&l->menu, f, warn_of_seats(last, &f->plan));
	return is_valid && (is_future || !f->is_file);
}

/* Shows the summary once.  Returns ST_AGAIN if it must be shown again. */
static enum status ask_change(struct form *f, const struct entered *e, bool *is_wrong)
{
	struct lines l = { .count = 0 };
	const bool is_valid = list_summary(&l, f, e->notes);
	enum status st = ST_OK;

	if (f->is_file && !is_valid) {
		notices_print(&l.menu.above);
		talk_say(TALK_PLAIN, "Correct the form, save it, and choose it again.");
		*is_wrong = true;
		f->file[0] = '\0';
		saved_answers_forget();
	} else if ((st = menu_ask(&l.menu)) == ST_OK && is_valid && menu_chose(&l.menu, "right")) {
		/* Only the user confirms. A replay has got here to let them correct something. */
		st = l.menu.is_replayed ? ST_AGAIN : ST_OK;
		if (st == ST_AGAIN)
			unsettle(f, e);
	} else if (st != ST_DENIED) {
		unsettle(f, e);
		st = st == ST_OK ? correct(f, &l, is_wrong) :
		     f->is_file  ? ST_OK :
		                   form_ask_again(f, FORM_PART_BALLOT, 0);
		st = st == ST_OK && !*is_wrong ? ST_AGAIN : st;
	}
	menu_free(&l.menu);
	return st;
}

/* Only `kalpis new` has the screens that ask for the register's count (docs/spec/hall.md 1.2). */
static bool is_hall(const struct form *f)
{
	return f->workflow == FORM_NETWORK && !f->for_belenios && f->plan.remote.gateways_len == 0 &&
	       f->plan.papers == 0;
}

enum status form_confirm(struct form *f, bool *is_right)
{
	struct entered *entered = alloc_sparse(1, sizeof(*entered));
	bool is_wrong = false;
	enum status st = entered == NULL ? ST_NO_MEMORY : f->is_settled ? ST_OK : editor_ask_unsaid(f);

	f->plan.is_hall = is_hall(f);
	if (f->plan.is_hall)
		f->plan.late_voters = USUAL_LATE_PLACES;
	for (st = st == ST_OK ? ST_AGAIN : st; st == ST_AGAIN;) {
		if ((st = settle(f, entered)) == ST_OK)
			st = ask_change(f, entered, &is_wrong);
		else if (st == ST_AGAIN && !f->is_file) /* Back from a doubt leads to the editor */
			st = form_ask_again(f, FORM_PART_BALLOT, 0) == ST_DENIED ? ST_DENIED : ST_AGAIN;
		if (st == ST_AGAIN)
			f->found.mistakes = 0;
	}
	free(entered);
	*is_right = !is_wrong;
	return is_wrong ? ST_OK : st;
}
