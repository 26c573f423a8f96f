/*
 * form.c: reads an election form from a workbook. Parses the sheets "Election" and "People" itself,
 * and leaves "Ballot" and "Rules" to form_ballot.c and form_rules.c.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/office/office.h"
#include "common/prompt/platform.h"
#include "common/table/book.h"
#include "common/text/bounded.h"
#include "common/text/moment.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

struct form *form_new(void)
{
	struct form *f = alloc_sparse(1, sizeof(*f));

	_Static_assert(_Alignof(struct form) <= _Alignof(max_align_t), "suits alloc_sparse");
	if (f != NULL)
		f->officer = f->registrar = (struct form_person){ "", "", "" };
	return f;
}

void form_free(struct form *f)
{
	if (f != NULL)
		plan_free(&f->plan);
	free(f);
}

/* --- the sheet "Election" -------------------------------------------------------------------- */

static void read_languages(struct form_reading *r, const char *text)
{
	struct plan *p = &r->f->plan;
	char name[FOLD_BYTES], tag[LIMIT_LANGUAGE_BYTES + 1];

	while (form_next(name, &text) != NULL) {
		if (form_language(tag, name) != ST_OK)
			form_mistake(r, "the language \"%s\" is not recognised: use its code instead, such as "
			             "en",
			             name);
		else if (p->languages == LIMIT_LANGUAGES)
			form_mistake(r, "an election can have at most %d languages", LIMIT_LANGUAGES);
		else if ((p->language[p->languages] = arena_text(&p->arena, tag)) != NULL)
			p->languages++;
	}
}

/* True if any cell of the sheet "Ballot" contains this name, alone or in a list. */
static bool is_on_ballot(const struct form_reading *r, const char *name)
{
	for (size_t i = 0; i < r->ballot->rows; i++)
		for (unsigned int k = 0; k < r->ballot->row[i].count; k++) {
			const char *list = table_text(r->ballot, i, k);
			char one[FOLD_BYTES];

			while (form_next(one, &list) != NULL)
				if (fold_is_same(one, name))
					return true;
		}
	return false;
}

/*
 * Returns true if the last item of a list of districts is ambiguous: "South and East End" may be
 * one district or two.
 *
 * The item is one district if the cell separates its items with semicolons or line breaks, or if
 * the sheet "Ballot" mentions the whole item. It is two if that sheet mentions the text after
 * "and"; name is then cut short in place, and *second points to the second district.
 */
static bool is_two(const struct form_reading *r, const char *name, const char *rest, char **second)
{
	static const char *const AND[] = { " and ", " und ", " et ", " y ", " e ", " en ", " i ",
	                                   " och ", " & " };

	*second = NULL;
	if (strpbrk(table_shown(r->t, r->row, r->answer), ";\n") != NULL || *rest != '\0' ||
	    is_on_ballot(r, name))
		return false;
	for (size_t i = 0; i < sizeof(AND) / sizeof(AND[0]); i++) {
		char *at = strcasestr(name, AND[i]);

		if (at == NULL)
			continue;
		*second = at + strlen(AND[i]);
		if (!is_on_ballot(r, *second))
			return true;
		*at = '\0';
		return false;
	}
	return false;
}

static void read_districts(struct form_reading *r, const char *text)
{
	struct plan *p = &r->f->plan;
	char name[FOLD_BYTES], *second;

	while (form_next(name, &text) != NULL) {
		if (is_two(r, name, text, &second)) {
			form_mistake(r, "is \"%s\" one district or two?  Write each district on a separate "
			             "line", name);
			return;
		}
		if (p->units + (second == NULL ? 1 : 2) > LIMIT_UNITS) {
			form_mistake(r, "an election can have at most %d districts", LIMIT_UNITS);
			return;
		}
		p->unit[p->units++].name.in[0] = form_keep(r, name);
		if (second != NULL)
			p->unit[p->units++].name.in[0] = form_keep(r, second);
	}
}

/* Stores an answer about the date or hours of voting, to be parsed after all rows have been read.
 * Returns false for any other question. */
static bool read_hours(struct form_hours *h, const char *question, const char *answer)
{
	char *const into[] = { h->day, h->opens, h->closes, h->ahead };
	static const char *const QUESTIONS[] = { "day of voting", "polls open at", "polls close at",
	                                         "hours ahead of utc" };

	for (size_t i = 0; i < sizeof(into) / sizeof(into[0]); i++)
		if (form_asks(question, QUESTIONS[i])) {
			(void)snprintf(into[i], FORM_MOMENT, "%.40s", answer);
			return true;
		}
	return false;
}

static void read_yes(const struct form_reading *r, enum form_answer *out, const char *answer)
{
	bool is_yes;

	form_keep_yes(r, &is_yes, answer);
	*out = is_yes ? FORM_YES : FORM_NO;
}

static bool read_rule(struct form_reading *r, const char *question, const char *answer)
{
	struct plan *p = &r->f->plan;

	if (form_asks(question, "votes have a weight"))
		form_keep_yes(r, &p->has_weights, answer);
	else if (form_asks(question, "voters may change their vote"))
		form_keep_yes(r, &p->may_change, answer);
	else if (form_asks(question, "paper record"))
		form_keep_yes(r, &p->has_paper_record, answer);
	else if (form_asks(question, "rehearsal"))
		form_keep_yes(r, &p->rehearsal, answer);
	else if (form_asks(question, "checked with belenios"))
		form_keep_yes(r, &r->f->for_belenios, answer);
	else if (form_asks(question, "fewest votes that are shown"))
		form_keep_number(r, &p->publish_min, answer, 1000000);
	else if (form_asks(question, "minutes to finish after the close"))
		form_keep_number(r, &p->finish_minutes, answer, 1440);
	else if (form_asks(question, "trustees who can count"))
		form_keep_number(r, &p->threshold, answer, LIMIT_TRUSTEES);
	else if (form_asks(question, "version of the counting rules"))
		return true;   /* stored forms have this row */
	else if (form_asks(question, "one post each"))
		read_yes(r, &r->f->one_post, answer);
	else if (form_asks(question, "count again if a winner declines"))
		form_keep_yes(r, &p->counts_again, answer);
	else if (form_asks(question, "unopposed candidates need a vote"))
		read_yes(r, &r->f->needs_vote, answer);
	else
		return false;
	p->has_finish = p->finish_minutes > 0;
	p->is_hall = p->is_hall || p->has_paper_record;
	return true;
}

/* Applies one answer to the form. Returns false if the question is not recognised. */
static bool read_answer(struct form_reading *r, const char *question, const char *answer)
{
	struct plan *p = &r->f->plan;
	uint16_t language = form_language_of(p, question);

	if (read_hours(r->hours, question, answer) || read_rule(r, question, answer) ||
	    form_read_remote(r, question))
		return true;
	if (form_asks(question, "name of the election") && language < LIMIT_LANGUAGES)
		p->title.in[language] = form_keep(r, form_cell_text(r));
	else if (form_asks(question, "introduction for voters") && language < LIMIT_LANGUAGES)
		p->description.in[language] = form_keep_long(r);
	else if (form_asks(question, "languages"))
		read_languages(r, answer);
	else if (form_asks(question, "districts"))
		read_districts(r, table_shown(r->t, r->row, r->answer));
	else
		return false;
	return true;
}

/* Moves r->row to the row with this question, or to the last row if there is none. */
static void go_to(struct form_reading *r, const char *question)
{
	char folded[FOLD_BYTES];

	for (r->row = 0; r->row + 1 < r->t->rows; r->row++) {
		form_word(folded, table_text(r->t, r->row, r->question));
		if (form_asks(folded, question))
			break;
	}
}

static const char *moment(struct form_reading *r, const char *question, const char *time)
{
	char text[FORM_MOMENT];

	if (r->hours->day[0] == '\0' || time[0] == '\0')
		return NULL;
	go_to(r, question);
	if (form_moment(text, r->hours->day, time, r->hours->ahead) == ST_OK)
		return arena_text(&r->f->plan.arena, text);
	if (r->hours->ahead[0] == '\0')
		form_mistake(r, "\"%s, %s\" is not a valid date and time; write them like 2027-05-03 and "
		             "8:00", r->hours->day, time);
	else
		form_mistake(r, "\"%s, %s\", %s hours ahead of UTC, is not a valid date and time; write "
		             "them like 2027-05-03, 8:00 and 2", r->hours->day, time, r->hours->ahead);
	return NULL;
}

/* A computer whose time zone was never set, such as a container, runs on UTC. */
static bool has_time_zone(void)
{
	tzset();
	return strcmp(tzname[0], "UTC") != 0;
}

/* A server and a trial set their own hours, so the form's cannot keep anybody from voting there. */
static void check_hours(struct form_reading *r)
{
	const struct plan *p = &r->f->plan;
	uint32_t opens, closes = UINT32_MAX;

	if (p->closes != NULL && moment_read(&closes, p->closes) == ST_OK && p->opens != NULL &&
	    moment_read(&opens, p->opens) == ST_OK && closes <= opens) {
		form_mistake(r, "the polls would close before they open");
		return;
	}
	if ((p->opens == NULL && p->closes == NULL) ||
	    (r->f->options == NULL && r->f->workflow == FORM_UNATTENDED))
		return;
	go_to(r, "day of voting");
	if (closes < clock_unix_min() && r->f->workflow == FORM_UNATTENDED) /* else the summary does */
		form_mistake(r, "the day of voting is in the past: %s", r->hours->day);
	go_to(r, "hours ahead of utc");
	if (r->hours->ahead[0] == '\0' && !has_time_zone())
		form_mistake(r, "this computer has no time zone, so fill in \"Hours ahead of UTC\"");
	else if (r->hours->ahead[0] == '\0')
		findings_note(&r->f->found, "the times are in this computer's time zone, which is UTC%s",
		              (p->closes != NULL ? p->closes : p->opens) + strlen("2027-05-03T08:00"));
}

static void refuse_question(struct form_reading *r)
{
	r->column = r->question;
	form_mistake(r, "\"%s\" is not one of the form's questions.  Restore the question from an "
	             "empty form, or delete this row", table_text(r->t, r->row, r->question));
	r->column = r->answer;
}

/* Lists of languages, districts and websites may continue in further rows. */
static void check_repeats(const struct form_reading *r, const char *question)
{
	char other[FOLD_BYTES];

	if (form_asks(question, "languages") || form_asks(question, "districts") ||
	    form_asks(question, "website for voting"))
		return;
	for (size_t row = 0; row < r->row; row++) {
		form_word(other, table_text(r->t, row, r->question));
		if (strcmp(other, question) == 0)
			form_check_repeat(r, row);
	}
}

/* Records an error for the current cell if the form asks for a paper record that cannot be had. */
static void check_paper_record(const struct form_reading *r)
{
	const struct form *f = r->f;

	if (!f->plan.has_paper_record)
		return;
	if (f->plan.has_weights)
		form_mistake(r, "a paper record cannot be combined with weights, because a weight on a "
		                "paper could identify its voter. Answer no to one of the two");
	else if (f->plan.may_change)
		form_mistake(r, "with a paper record, voters cannot change their vote, because the earlier "
		                "paper could not be found in the box. Answer no to one of the two");
	else if (f->plan.remote.gateways_len > 0)
		form_mistake(r, "a paper record cannot be combined with voting from home, because the "
		                "difference between the two counts would reveal those votes. Answer no "
		                "here, or remove the website for voting");
	else if (f->for_belenios)
		form_mistake(r, "an election with a paper record cannot be checked with Belenios. Answer "
		                "no to one of the two");
	else if (f->workflow != FORM_NETWORK)
		form_mistake(r, "a paper record needs an election that is set up with kalpis new, in a "
		                "hall. Answer no here, or start a new election with that command");
}

static void read_election(struct form_reading *r)
{
	char question[FOLD_BYTES];
	size_t heading, website = SIZE_MAX;

	form_check_strikes(r);
	r->answer = 1;
	if (form_has_heading(r->t, "your answer", &heading)) {
		r->answer = form_column_of(r->t, heading, "your answer");
		r->question = form_column_of(r->t, heading, "question");
	}
	r->column = r->answer;
	/* Read the languages in a first pass, because other rows refer to them. */
	for (unsigned int pass = 0; pass < 2; pass++)
		for (r->row = 0; r->row < r->t->rows; r->row++) {
			const char *answer = table_text(r->t, r->row, r->answer);

			form_word(question, table_text(r->t, r->row, r->question));
			if (answer[0] == '\0' || strcmp(question, "question") == 0 ||
			    form_asks(question, "languages") != (pass == 0))
				continue;
			form_check_not_struck(r);
			check_repeats(r, question);
			if (form_asks(question, "website for the result"))
				website = r->row;
			else if (!read_answer(r, question, answer))
				refuse_question(r);
		}
	if ((r->row = website) != SIZE_MAX)
		form_read_website(r);
	go_to(r, "website for voting");
	form_check_remote(r);
	go_to(r, "paper record");
	check_paper_record(r);
	r->f->plan.opens = moment(r, "polls open at", r->hours->opens);
	if (form_is_midnight(r->hours->closes))   /* midnight at the end of the day */
		(void)snprintf(r->hours->closes, FORM_MOMENT, "24:00");
	r->f->plan.closes = moment(r, "polls close at", r->hours->closes);
	check_hours(r);
}

/* --- the sheet "People" ---------------------------------------------------------------------- */

/* Normalises a role to its English name. Up to three trailing characters are ignored, so that
 * "Treuhänderin", "Trustee 2" and "Depositarios" are all recognised. */
static void read_role(char out[static FOLD_BYTES], const char *part)
{
	static const char ROLES[] = "|officer|registrar|trustee|voting machine|";
	char folded[FOLD_BYTES], wanted[FOLD_BYTES + 2];
	size_t len;

	fold_words(folded, part);
	len = strlen(folded);
	for (size_t less = 0; less <= 3 && less < len; less++) {
		folded[len - less] = '\0';
		form_word(out, folded);
		(void)snprintf(wanted, sizeof(wanted), "|%s|", out);
		if (strstr(ROLES, wanted) != NULL)
			return;
	}
	form_word(out, part);
}

/* There is one officer and one registrar. */
static void set_official(const struct form_reading *r, struct form_person *official,
                         const char *part, const struct form_person *who)
{
	char what[FINDING_BYTES];

	(void)bounded_printf(what, sizeof(what),
	                     fault_word("both %.80s and %.80s have the part \"%.80s\". Delete one row"),
	                     official->name, who->name, part);
	if (official->name[0] != '\0' && !fold_is_same(official->name, who->name) &&
	    (r->f->options == NULL || !r->f->options->takes_last_row))
		form_refuse(r->f, r->t->row[r->row].number, NULL, what, "--last-row");
	*official = *who;
}

static void add_person(struct form_reading *r, const char *part, const struct form_person *who)
{
	struct form *f = r->f;
	char folded[FOLD_BYTES];

	read_role(folded, part);
	if (strcmp(folded, "officer") == 0)
		set_official(r, &f->officer, part, who);
	else if (strcmp(folded, "registrar") == 0)
		set_official(r, &f->registrar, part, who);
	else if (strcmp(folded, "trustee") == 0 && f->trustees < LIMIT_TRUSTEES)
		f->trustee[f->trustees++] = *who;
	else if (strcmp(folded, "voting machine") == 0 && f->machines < FORM_MACHINES)
		f->machine[f->machines++] = who->name;
	else
		form_mistake(r, "\"%s\": write officer, registrar, trustee (at most %d) or voting machine",
		             part, LIMIT_TRUSTEES);
}

static void read_people(struct form_reading *r)
{
	unsigned int part, name, phone, server;
	size_t heading;

	if (!form_has_heading(r->t, "part", &heading))
		return;
	form_check_strikes(r);
	part = form_column_of(r->t, heading, "part");
	name = form_column_of(r->t, heading, "name");
	phone = form_column_of(r->t, heading, "telephone");
	server = form_column_of(r->t, heading, "who looks after the server");
	for (r->row = heading + 1; r->row < r->t->rows; r->row++) {
		struct form_person who;

		r->column = name;
		if (table_text(r->t, r->row, name)[0] == '\0')
			continue;   /* unused row */
		form_check_not_struck(r);
		who = (struct form_person){ form_keep(r, form_cell_text(r)),
		                            form_keep(r, table_text(r->t, r->row, phone)),
		                            form_keep(r, table_text(r->t, r->row, server)) };
		r->column = part;
		add_person(r, table_text(r->t, r->row, part), &who);
	}
}

/* --- the form -------------------------------------------------------------------------------- */

static const struct table *sheet_of(const struct book *b, const char *name)
{
	char folded[FOLD_BYTES];

	for (size_t i = 0; i < b->sheets; i++) {
		form_word(folded, b->sheet[i].name);
		if (strcmp(folded, name) == 0)
			return &b->sheet[i];
	}
	return NULL;
}

/* Comparing the names takes quadratic time, so their number is checked first. */
static void check_size(struct form *f, uint64_t everywhere)
{
	for (uint16_t style = 0; style == 0 || style < f->plan.units; style++) {
		const uint64_t contests = f->plan.style[style].contests | everywhere;
		unsigned int names = 0;

		for (uint16_t i = 0; i < f->plan.contests; i++) {
			const struct plan_contest *c = &f->plan.contest[i];

			if ((contests >> i & 1) == 0 || c->ranked != NULL || c->options <= c->max ||
			    (names += c->options) <= LIMIT_BALLOT_CIPHERTEXTS)
				continue;
			findings_mistake(&f->found, f->contest_row[i], NULL,
			                 "from here on, the ballot is too large. "
			                 "One ballot has room for %d names",
			                 LIMIT_BALLOT_CIPHERTEXTS);
			return;
		}
	}
}

static void settle_unasked(struct form *f)
{
	if (f->found.mistakes == 0)
		(void)!form_settle_meaning(f); /* it asks nothing, and so cannot fail */
	if (f->found.mistakes == 0)
		form_check_persons(f);
	if (f->found.mistakes == 0)
		form_settle(f);
	form_note_vacancies(f);
	f->is_settled = true;
}

static enum status read_sheets(struct form *f, const struct book *b, const char *path,
                               struct fault *fault)
{
	struct form_hours hours = { .day = "" };
	const struct table *ballot = sheet_of(b, "ballot"), *people = sheet_of(b, "people");
	struct form_reading r = { .f = f, .t = sheet_of(b, "election"), .hours = &hours,
	                          .ballot = ballot, .rules = sheet_of(b, "rules") };

	if (r.t == NULL || ballot == NULL) {
		(void)fault_set(fault, ST_FORMAT, "%s is not an election form", path);
		fault_why(fault, "It does not have the sheets \"Election\" and \"Ballot\".");
		if (platform()->has_shell)
			fault_next(fault, "To get an empty form, run: kalpis form");
		return ST_FORMAT;
	}
	if ((r.stated = arena_alloc(&f->plan.arena, LIMIT_CONTESTS, sizeof(*r.stated))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	read_election(&r);
	r.t = ballot;
	form_read_ballot(&r);
	if ((r.t = r.rules) != NULL)
		form_read_rules(&r);
	form_apply_stated(&r);
	if (r.rules != NULL)
		form_check_rules(f);
	form_read_kinds(&r);
	check_size(f, r.everywhere);
	f->has_slate_rules = f->one_post == FORM_YES || f->needs_vote != FORM_UNSAID ||
	                     f->plan.counts_again;
	if ((r.t = people) != NULL)
		read_people(&r);
	if (f->workflow == FORM_UNATTENDED)
		settle_unasked(f);
	for (uint16_t i = 0; i < f->plan.units; i++) {
		f->plan.style[i].unit = i;
		f->plan.style[i].contests |= r.everywhere;
	}
	f->plan.styles = f->plan.units;
	return ST_OK;
}

enum status form_read_bytes(struct form *f, const char *path, const void *bytes, size_t len,
                            struct fault *fault)
{
	struct book *b = alloc_zero(1, sizeof(*b));
	enum status st;

	if (b == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = book_read(b, path, bytes, len, fault)) == ST_OK)
		st = read_sheets(f, b, path, fault);
	book_free(b);
	free(b);
	return st;
}

enum status form_read(struct form *f, const char *path, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = office_read(&bytes, &len, path, BOOK_FILE_BYTES, fault);

	if (st != ST_OK)
		return st;
	st = form_read_bytes(f, path, bytes, len, fault);
	free(bytes);
	return st;
}

enum status form_check(const struct form *f, const char *path, struct fault *fault)
{
	findings_print(&f->found, path);
	return findings_judge(&f->found, path, fault);
}

void form_complete(struct form *f)
{
	struct plan *p = &f->plan;
	char name[32];

	for (p->trustees = 0; p->trustees < f->trustees; p->trustees++) {
		(void)snprintf(name, sizeof(name), "trustee-%u.card", p->trustees + 1U);
		p->trustee[p->trustees] = arena_text(&p->arena, name);
	}
	p->registrar = "registrar.card";
	p->officer = "officer.card";
	if (f->for_belenios) {
		p->administrator = f->officer.name;
		p->authority = f->registrar.name;
		p->publish_min = 0;   /* Belenios publishes every count */
	}
	plan_complete(p);
}
