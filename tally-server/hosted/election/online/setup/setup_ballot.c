/*
 * setup_ballot.c: saves and loads the ballot of a setup, and completes it with the answers.
 *
 * The file `ballot` has the title, and for each question a line of numbers, its text and a line for
 * each name.  The file `ballot-form` is a copy of a form, and `ballot-form-name` says where it came
 * from.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/base/clock.h"
#include "common/table/book.h"
#include "common/text/fold.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/online/setup/unprintable.h"
#include "tally-server/hosted/election/state/members.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_slate.h"

#include <stdlib.h>
#include <string.h>

enum { FINISH_MINUTES = 5, LOST_CODES_MIN = 100, LOST_CODES_MAX = 10000 };
enum { TYPED_BYTES_MAX = 8 << 20, NUMBER_MAX = 1000000 };

/* --- the definition --------------------------------------------------------------------------- */

static const char *time_of(struct online *o, uint64_t minutes)
{
	char text[CLOCK_TEXT_BYTES];

	clock_format(text, minutes * 60, 1);
	return minutes == 0 ? NULL : arena_text(&o->form->plan.arena, text);
}

/* Adds the settings that all online elections share, and those that the setup asks for before the
 * ballot. Then checks the definition. */
static enum status complete(struct online *o, struct fault *fault)
{
	const char *organiser = o->answer[ANSWER_ORGANISER];
	struct plan *p = &o->form->plan;

	if (p->may_change) {
		(void)fault_set(fault, ST_FORMAT, "the form lets voters change their vote, which is not "
		                "possible in an online election");
		fault_next(fault, "In the row \"Voters may change their vote\", write no.");
		return ST_FORMAT;
	}
	if (p->languages == 0)
		p->language[p->languages++] = o->language;
	o->form->trustees = (uint16_t)online_trustees(o);
	o->form->for_belenios = false;
	p->threshold = online_threshold(o);
	p->has_finish = true;
	p->finish_minutes = FINISH_MINUTES;
	p->rehearsal = p->rehearsal || o->is_test || online_is_rehearsal(o);
	p->remote = (struct manifest_remote){ .gateways = { o->answer[ANSWER_ADDRESS] },
	                                      .gateways_len = 1,
	                                      .help.in = { organiser[0] != '\0' ? organiser : "-" } };
	form_complete(o->form);
	return form_try(o->form, fault);
}

static void allow_papers(struct online *o, size_t places)
{
	struct plan *p = &o->form->plan;

	p->members_close = p->closes;
	p->closes = time_of(o, o->paper.until);
	p->papers = o->paper.limit != 0 ? o->paper.limit :
	            places > CARD_CHANGES_MAX ? CARD_CHANGES_MAX : (uint32_t)places;
	p->removals = p->lost_codes;
}

uint32_t setup_vacant(const struct online *o, size_t members)
{
	return o->late_members != 0 ? o->late_members : members_vacant(members);
}

enum status setup_complete(struct online *o, size_t members, struct fault *fault)
{
	struct plan *p = &o->form->plan;

	p->opens = time_of(o, answer_time(o, ANSWER_OPENS));
	p->closes = time_of(o, answer_time(o, ANSWER_CLOSES));
	p->closes_automatically = p->closes != NULL;
	p->publish_min = (uint32_t)strtoul(o->answer[ANSWER_MINIMUM], NULL, 10);
	p->late_voters = setup_vacant(o, members);
	p->lost_codes = members < LOST_CODES_MIN ? LOST_CODES_MIN :
	                members > LOST_CODES_MAX ? LOST_CODES_MAX : (uint32_t)members;
	if (o->paper.until != 0)
		allow_papers(o, members + p->late_voters);
	return complete(o, fault);
}

enum status setup_new_ballot(struct online *o, struct fault *fault)
{
	form_free(o->form);
	if ((o->form = form_new()) != NULL)
		return ST_OK;
	(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return ST_NO_MEMORY;
}

/* --- a typed ballot --------------------------------------------------------------------------- */

enum field {
	OPTIONS, SPARES, MAX, IS_RANKED, IS_COMPARED, HAS_NO_BLANK, SEATS, MIN_VOTES, HAS_NEEDED,
	NEEDED, NEEDED_OF, QUORUM, IS_TIE_BY_LOT, FIELDS
};

static void put_contest(FILE *f, const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	const uint32_t n[FIELDS] = {
		[OPTIONS] = c->options, [SPARES] = c->spares, [MAX] = c->max,
		[IS_RANKED] = c->ranked != NULL, [IS_COMPARED] = plan_is_compared(c),
		[HAS_NO_BLANK] = c->has_no_blank, [SEATS] = r->seats,
		[MIN_VOTES] = r->min_votes, [HAS_NEEDED] = r->has_needed, [NEEDED] = r->needed,
		[NEEDED_OF] = r->needed_of, [QUORUM] = r->quorum, [IS_TIE_BY_LOT] = r->is_tie_by_lot,
	};

	for (enum field i = 0; i < FIELDS; i++)
		(void)fprintf(f, "%s%u", i == 0 ? "" : " ", n[i]);
	(void)fprintf(f, "\n%s\n", c->title.in[0]);
	for (uint16_t k = 0; k < c->options; k++)
		(void)fprintf(f, "%s\n", c->option[k].name.in[0]);
}

static bool take_text(struct plan *p, struct manifest_text *out, char **rest)
{
	const char *line = strsep(rest, "\n");

	return *rest != NULL && (out->in[0] = arena_text(&p->arena, line)) != NULL;
}

static bool take_contest(struct plan *p, struct plan_contest *c, char **rest)
{
	char *line = strsep(rest, "\n");
	uint32_t n[FIELDS];
	bool is_read;

	for (enum field i = 0; i < FIELDS; i++) {
		const char *word = strsep(&line, " ");
		uint64_t number;

		if (word == NULL || number_decode(&number, word, strlen(word), NUMBER_MAX) != ST_OK)
			return false;
		n[i] = (uint32_t)number;
	}
	if (n[OPTIONS] + n[SPARES] > LIMIT_OPTIONS || n[NEEDED] > NEEDED_THREE_QUARTERS ||
	    n[NEEDED_OF] > BASE_ROLL)
		return false;
	*c = (struct plan_contest){
		.options = (uint16_t)n[OPTIONS], .spares = (uint16_t)n[SPARES], .max = n[MAX],
		.ranked = plan_default_rule(n[IS_RANKED] != 0, n[IS_COMPARED] != 0),
		.has_no_blank = n[HAS_NO_BLANK] != 0,
		.rules = { .seats = n[SEATS], .min_votes = n[MIN_VOTES], .has_needed = n[HAS_NEEDED] != 0,
		           .needed = (enum outcome_needed)n[NEEDED], .quorum = n[QUORUM],
		           .needed_of = (enum outcome_base)n[NEEDED_OF],
		           .is_tie_by_lot = n[IS_TIE_BY_LOT] != 0 },
	};
	is_read = take_text(p, &c->title, rest);
	for (uint16_t k = 0; is_read && k < c->options; k++)
		is_read = take_text(p, &c->option[k].name, rest);
	return is_read;
}

/* Replaces o->form, and checks it as a new ballot would be.  Frees text. */
static enum status parse_typed(struct online *o, char *text, struct fault *fault)
{
	enum status st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                 setup_new_ballot(o, fault);
	struct plan *p = st == ST_OK ? &o->form->plan : NULL;
	char *rest = text;
	bool is_read = st == ST_OK && take_text(p, &p->title, &rest);

	while (is_read && rest[0] != '\0')
		is_read = p->contests < LIMIT_CONTESTS &&
		          take_contest(p, &p->contest[p->contests++], &rest);
	free(text);
	if (st != ST_OK)
		return st;
	return is_read ? complete(o, fault) :
	       fault_set(fault, ST_FORMAT, "%s cannot be read: %s", SETUP_BALLOT,
	                 fault_reason(ST_FORMAT));
}

/* An abstention must not take a seat. */
static void drop_abstentions(struct plan_contest *c)
{
	for (uint16_t k = c->options; plan_declares_winners(c) && k-- > 0;) {
		const char *name = c->option[k].name.in[0];

		if (form_answer_meaning(c, k) == ANSWER_NAME_ABSTAINS && form_drop_abstention(c, k))
			talk_say(TALK_WAIT, "The blank vote takes the place of \"%s\", which cannot win.",
			         name);
	}
}

/* The ballot is rebuilt from its text, so that ids are derived from the corrected names. */
enum status setup_keep_ballot(struct online *o, struct fault *fault)
{
	struct plan *p = &o->form->plan;
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%s\n", p->title.in[0]);
	for (uint16_t i = 0; i < p->contests; i++) {
		drop_abstentions(&p->contest[i]);
		put_contest(d.f, &p->contest[i]);
	}
	if ((st = parse_typed(o, fflush(d.f) == 0 ? strdup(d.text) : NULL, fault)) == ST_OK)
		return draft_save(&d, &o->dir.work, SETUP_BALLOT, FILE_PRIVATE, fault);
	(void)fclose(d.f);
	free(d.text);
	return st;
}

static enum status add_names(struct plan *p, struct plan_contest *c, const char *names,
                             struct fault *fault)
{
	while (*(names += strspn(names, " \t|")) != '\0') {
		const size_t len = strcspn(names, "|");
		char name[TALK_LINE];
		size_t kept = len;

		while (names[kept - 1] == ' ' || names[kept - 1] == '\t')
			kept--;
		if (c->options == LIMIT_OPTIONS)
			return fault_set(fault, ST_LIMIT, "a question can have at most %d names",
			                 LIMIT_OPTIONS);
		if (kept > LIMIT_TEXT_BYTES)
			return fault_set(fault, ST_LIMIT, "a name can have at most %d bytes", LIMIT_TEXT_BYTES);
		(void)snprintf(name, sizeof(name), "%.*s", (int)kept, names);
		c->option[c->options++].name.in[0] = arena_text(&p->arena, name);
		names += len;
	}
	return ST_OK;
}

enum status setup_ballot(struct online *o, const char *title, const char *question,
                         const char *names, uint32_t seats, struct fault *fault)
{
	enum status st = setup_new_ballot(o, fault);
	struct plan_contest *c;
	struct plan *p;

	if (st != ST_OK)
		return st;
	p = &o->form->plan;
	c = &p->contest[p->contests++];
	p->title.in[0] = arena_text(&p->arena, title);
	c->title.in[0] = arena_text(&p->arena, question);
	c->max = c->rules.seats = seats;
	return (st = add_names(p, c, names, fault)) == ST_OK ? setup_keep_ballot(o, fault) : st;
}

/* --- a form ----------------------------------------------------------------------------------- */

bool setup_has_form(const struct online *o)
{
	return dir_has(&o->dir.work, SETUP_FORM);
}

/* Parses the saved form into o->form. Call it only in an unprivileged child process. name receives
 * the form's original path. */
static enum status parse_form(struct online *o, char name[static LIMIT_PATH_BYTES],
                              struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = dir_read(&o->dir.work, SETUP_FORM, &bytes, &len, BOOK_FILE_BYTES);

	(void)dir_get(&o->dir.work, name, LIMIT_PATH_BYTES, SETUP_FORM_NAME);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be read: %s", SETUP_FORM, fault_reason(st));
		return st;
	}
	if ((st = setup_new_ballot(o, fault)) == ST_OK)
		st = form_read_bytes(o->form, name, bytes, len, fault);
	free(bytes);
	return st;
}

static enum status check_form(void *context, struct fault *fault)
{
	struct online *o = context;
	char name[LIMIT_PATH_BYTES];
	enum status st;

	if ((st = parse_form(o, name, fault)) != ST_OK)
		return st;
	form_note_seats(o->form);
	if ((st = form_check(o->form, name, fault)) != ST_OK)
		return st;
	if (!o->form->plan.counts_again)
		return complete(o, fault);
	(void)fault_set(fault, ST_FORMAT, "the form promises to count again if a winner declines, "
	                "which kalpis online cannot do");
	fault_next(fault, "In the row \"Count again if a winner declines\", write no. Or hold this "
	           "election in the console of a Kalpis server.");
	return ST_FORMAT;
}

enum status setup_keep_form(struct online *o, const char *path, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	uint8_t *bytes;
	size_t len;
	enum status st = home_read_input(&bytes, &len, path, BOOK_FILE_BYTES, fault);

	if (st != ST_OK)
		return st;
	setup_forget_ballot(o);
	if ((st = dir_put(work, fault, SETUP_FORM_NAME, "%s", path)) == ST_OK &&
	    (st = dir_write(work, fault, SETUP_FORM, bytes, len, FILE_PRIVATE)) == ST_OK)
		st = home_run_unprivileged(check_form, o, fault);
	free(bytes);
	if (st != ST_OK)
		setup_forget_ballot(o);
	return st;
}

/* --- functions for both kinds of ballot ------------------------------------------------------- */

void setup_forget_ballot(struct online *o)
{
	(void)dir_remove(&o->dir.work, SETUP_BALLOT);
	(void)dir_remove(&o->dir.work, SETUP_FORM);
	(void)dir_remove(&o->dir.work, SETUP_FORM_NAME);
	form_free(o->form);
	o->form = NULL;
	o->has_ballot = false;
}

bool setup_load_ballot(struct online *o)
{
	struct fault fault = { 0 };
	uint8_t *text;
	size_t len;
	enum status st = ST_NOT_FOUND;

	if (setup_has_form(o))
		st = home_run_unprivileged(check_form, o, &fault);
	else if (dir_read(&o->dir.work, SETUP_BALLOT, &text, &len, TYPED_BYTES_MAX) == ST_OK)
		st = parse_typed(o, (char *)text, &fault);
	if (fault.st != ST_OK)
		talk_fault(&fault);
	if (st != ST_OK)
		setup_forget_ballot(o);
	return st == ST_OK;
}

struct call {
	struct online *o;
	setup_job *job;
	const void *argument;
};

static enum status load_and_call(void *context, struct fault *fault)
{
	const struct call *call = context;
	struct online *o = call->o;
	char name[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	if (o->form == NULL && (st = parse_form(o, name, fault)) == ST_OK)
		st = findings_judge(&o->form->found, name, fault);
	if (st != ST_OK)
		return st;
	st = setup_complete(o, dir_number(&o->dir.work, STATE_LISTED), fault);
	zone_enter(o->answer[ANSWER_ZONE]);
	if (st == ST_OK)
		st = call->job(o, call->argument, fault);
	zone_leave();
	return st;
}

enum status setup_with_ballot(struct online *o, setup_job *job, const void *argument,
                              struct fault *fault)
{
	return home_run_unprivileged(load_and_call, &(struct call){ o, job, argument }, fault);
}

/* --- warnings --------------------------------------------------------------------------------- */

static bool differs(const char *in_form, const char *answer)
{
	return in_form != NULL && strcmp(in_form, answer) != 0;
}

static void warn_of_overrides(const struct online *o)
{
	const struct form *f = o->form;
	const struct plan *p = &f->plan;
	const struct {
		bool applies;
		const char *what;
	} OVERRIDES[] = {
		{ p->opens != NULL || p->closes != NULL, WORDS("the day and hours of voting") },
		{ p->publish_min != 0 && p->publish_min != strtoul(o->answer[ANSWER_MINIMUM], NULL, 10),
		  WORDS("the fewest votes for a result") },
		{ p->has_finish && p->finish_minutes != FINISH_MINUTES,
		  WORDS("the minutes to finish after the close") },
		{ f->trustees > 0 || f->machines > 0 || f->officer.name[0] != '\0' ||
		  f->registrar.name[0] != '\0', WORDS("the people and voting machines") },
		{ p->threshold != 0 && p->threshold != online_threshold(o),
		  WORDS("the number of trustees who can count") },
		{ p->remote.gateways_len > 1 || differs(p->remote.gateways[0], o->answer[ANSWER_ADDRESS]),
		  WORDS("the website for voting") },
		{ differs(p->remote.help.in[0], o->answer[ANSWER_ORGANISER]),
		  WORDS("the help for voters") },
		{ f->for_belenios, WORDS("the check with Belenios") },
	};

	for (size_t i = 0; i < sizeof(OVERRIDES) / sizeof(OVERRIDES[0]); i++)
		if (OVERRIDES[i].applies)
			talk_say(TALK_WAIT, "An online election does not take this from the form: %s.",
			         talk_word(OVERRIDES[i].what));
}

static bool is_candidate(const struct plan *p, const char *name)
{
	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		for (uint16_t k = 0; k < c->options; k++)
			if (c->option[k].name.in[0] != NULL && fold_is_same(c->option[k].name.in[0], name))
				return true;
	return false;
}

/* A form has its own warnings. */
static void warn_of_typed(const struct plan *p)
{
	struct title_claim claim;
	struct fault fault;

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		if (form_title_differs(&claim, c, &fault))
			talk_say(TALK_WAIT, "%s", fault.what);
		for (uint16_t k = 0; plan_declares_winners(c) && k < c->options; k++)
			if (form_answer_meaning(c, k) != ANSWER_NAME_ORDINARY)
				talk_say(TALK_WAIT, "\"%s\" can win a seat like any other name.",
				         c->option[k].name.in[0]);
	}
}

static enum status warn(void *context, struct fault *fault)
{
	struct online *o = context;
	char path[LIMIT_PATH_BYTES], name[TALK_LINE], address[MAIL_ADDRESS_BYTES];
	enum status st = ST_OK;

	if (!setup_has_form(o) && o->form != NULL)
		warn_of_typed(&o->form->plan);
	if (o->form == NULL && (st = parse_form(o, path, fault)) == ST_OK)
		warn_of_overrides(o);
	for (unsigned int i = 0; st == ST_OK && i < online_trustees(o); i++)
		if (answer_trustee(o, i, name, address) && is_candidate(&o->form->plan, name))
			talk_say(TALK_WAIT, "%s is a candidate and should not also be a trustee.", name);
	return st;
}

static enum status warn_of_fonts(struct online *o, const void *argument, struct fault *fault)
{
	struct manifest *m = NULL;
	struct fault warning;

	(void)argument;
	if (form_compile(&m, o->form, fault) == ST_OK &&
	    (unprintable_in_ballot(&warning, o, m) || unprintable_in_letters(&warning, o)))
		talk_fault(&warning);
	manifest_free(m);
	return ST_OK;   /* an invalid ballot is reported when it is defined */
}

enum status setup_warn(struct online *o, struct fault *fault)
{
	const enum status st = home_run_unprivileged(warn, o, fault);

	return st == ST_OK ? setup_with_ballot(o, warn_of_fonts, NULL, fault) : st;
}
