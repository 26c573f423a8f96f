/*
 * review.c: shows all settings of an online election as a numbered list before it starts, and lets
 * the organiser correct any of them.
 *
 * Line 1 is the ballot. The texts of a typed ballot are numbered 1.1, 1.2 and so on.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/members/members_import.h"
#include "tally-server/officer/form/form_ask.h"

#include <string.h>

enum { FIRST_LINE = 2, NUMBER_BYTES = 16 };

/* Scripts rely on these numbers, so a new line goes last. */
static const struct {
	enum answer answer;
	const char *label;
} LINES[] = {
	{ ANSWER_ADDRESS, WORDS("Address for voting") }, { ANSWER_FROM, WORDS("Sender of mail") },
	{ ANSWER_ORGANISER, WORDS("Your own email address") }, { ANSWER_MEMBERS, WORDS("Member list") },
	{ ANSWER_MINIMUM, WORDS("Fewest votes for a result") }, { ANSWER_ZONE, WORDS("Time zone") },
	{ ANSWER_OPENS, WORDS("Voting opens") }, { ANSWER_CLOSES, WORDS("Voting closes") },
	{ ANSWER_TRUSTEE_1, WORDS("First trustee") }, { ANSWER_TRUSTEE_2, WORDS("Second trustee") },
	{ ANSWER_TRUSTEE_3, WORDS("Third trustee") },
	{ ANSWER_PAGE, WORDS("Address of the trustees' page") }, { ANSWER_BACKUP, WORDS("Backups") },
	{ ANSWER_BACKUP_PORT, WORDS("SSH port of the backup server") },
	{ ANSWER_MAIL_SERVER, WORDS("Mail server") },
	{ ANSWER_PER_HOUR, WORDS("Most mails in an hour") },
	{ ANSWER_PER_DAY, WORDS("Most mails in a day") },
	{ ANSWER_KEY_HOLDERS, WORDS("Who holds the key") },
	{ ANSWER_TRUSTEE_4, WORDS("More trustees") },
	{ ANSWER_ORGANISATION, WORDS("Name of the organisation") },
};
enum { LINES_LEN = sizeof(LINES) / sizeof(LINES[0]) };

/* --- the summary ------------------------------------------------------------------------------ */

/* *count is the number of texts shown so far. */
static void show_text(const struct online *o, unsigned int *count, const char *indent,
                      const char *text)
{
	char number[NUMBER_BYTES] = "";

	if (!setup_has_form(o))
		(void)snprintf(number, sizeof(number), "1.%u", ++*count);
	talk_say(TALK_LIST, "    %-5s %s%s", number, indent, text);
}

static void show_ballot(const struct online *o)
{
	const struct plan *p = &o->form->plan;
	unsigned int count = 0;

	talk_say(TALK_LIST, "%2u  %s", 1U, talk_word("The whole ballot"));
	show_text(o, &count, "", p->title.in[0]);
	for (uint16_t i = 0; i < p->contests; i++) {
		const struct plan_contest *c = &p->contest[i];
		char text[2 * TALK_LINE];

		(void)snprintf(text, sizeof(text), c->ranked != NULL ?
		               talk_word("%s [voters rank the names; %u to be elected]") :
		               talk_word("%s [choose %u]"), c->title.in[0], c->max);
		show_text(o, &count, "", text);
		for (uint16_t k = 0; k < c->options; k++)
			show_text(o, &count, "- ", c->option[k].name.in[0]);
		if (!setup_has_form(o))
			show_text(o, &count, "  ", talk_word("(add a name)"));
		form_say_rules(o->form, i);
	}
}

static void show_line(const struct online *o, unsigned int index)
{
	const enum answer which = LINES[index].answer;
	const char *value = o->answer[which];
	char text[2 * TALK_LINE + 1];
	struct fault warning;

	if (!online_has_people(o) && which >= ANSWER_TRUSTEE_1 && which <= ANSWER_PAGE)
		return;
	if (value[0] == '\0') {
		value = talk_word(QUESTIONS[which].enter);
	} else if (which == ANSWER_OPENS || which == ANSWER_CLOSES) {
		online_format_time(text, o, answer_time(o, which));
		value = text;
	} else if (which == ANSWER_MAIL_SERVER && o->answer[ANSWER_MAIL_USER][0] != '\0') {
		(void)snprintf(text, sizeof(text), "%s, %s", value, o->answer[ANSWER_MAIL_USER]);
		value = text;
	}
	talk_say(TALK_LIST, "%2u  %s: %s", FIRST_LINE + index, talk_word(LINES[index].label), value);
	if (which == ANSWER_CLOSES && online_closes_far_ahead(o, &warning))
		talk_fault(&warning);
	if (which == ANSWER_CLOSES && strstr(value, " 00:00") != NULL)
		talk_say(TALK_LIST, "    %s", talk_word("00:00 is the very start of that day. To include "
		                                        "the day, choose 23:59."));
	if (which == ANSWER_MEMBERS)
		members_import_show(&o->dir);
	for (unsigned int i = 4; which == ANSWER_TRUSTEE_4 && i < online_trustees(o); i++)
		talk_say(TALK_LIST, "    %s", o->answer[ANSWER_TRUSTEE_1 + i]);
}

static enum status show_all(struct online *o, const void *argument, struct fault *fault)
{
	struct manifest *m = NULL;
	enum status st = form_compile(&m, o->form, fault);

	(void)argument;
	talk_gap();
	if (st == ST_OK)
		st = mail_preview(o, m, fault);
	manifest_free(m);
	talk_gap();
	talk_say(TALK_PLAIN, "Please check the election:");
	show_ballot(o);
	for (unsigned int i = 0; i < LINES_LEN; i++)
		show_line(o, i);
	mail_settings_estimate(o);
	return st;
}

/* --- correcting a typed ballot ---------------------------------------------------------------- */

/* Enter keeps the text. */
static enum status retype(struct plan *p, struct manifest_text *text, const char *question)
{
	char line[TALK_LINE];
	const enum status st = talk_ask(line, "%s (Enter: %s)", question, text->in[0]);

	if (st == ST_OK && line[0] != '\0')
		text->in[0] = arena_text(&p->arena, line);
	return st;
}

static enum status correct_question(struct plan *p, struct plan_contest *c)
{
	unsigned int count = 0;
	enum status st = retype(p, &c->title, talk_word("What do you vote on?"));

	if (st == ST_OK && c->options > 1)
		st = talk_choose(&count, c->options, c->ranked != NULL ?
		                 WORDS("How many are elected? To keep the number, press Enter") :
		                 WORDS("How many may each voter choose? To keep the number, press Enter"));
	if (count > 0)
		c->max = count;
	return st;
}

/* index is c->options for a new name. */
static enum status correct_name(struct plan *p, struct plan_contest *c, unsigned int index)
{
	char line[TALK_LINE];
	enum status st;

	if (index == c->options) {
		if (c->options + c->spares == LIMIT_OPTIONS) {
			talk_say(TALK_STOP, "No more names fit on this ballot.");
			return ST_OK;
		}
		if ((st = talk_ask(line, "Next name")) == ST_OK && line[0] != '\0')
			c->option[c->options++].name.in[0] = arena_text(&p->arena, line);
		return st;
	}
	st = retype(p, &c->option[index].name, talk_word("Type the correct name, or - to remove it"));
	if (strcmp(c->option[index].name.in[0], "-") == 0)
		memmove(c->option + index, c->option + index + 1,
		        (--c->options - index) * sizeof(c->option[0]));
	return st;
}

/* Asks for a correction of the ballot text that show_ballot numbered 1.number. Returns ST_NOT_FOUND
 * if there is no such text. */
static enum status correct_text(struct plan *p, unsigned long number)
{
	if (number <= 1)
		return number == 0 ? ST_NOT_FOUND :
		       retype(p, &p->title, talk_word("What is the election called?"));
	number -= 2;
	for (struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		if (number == 0)
			return correct_question(p, c);
		if (number <= c->options + 1U)
			return correct_name(p, c, (unsigned int)number - 1);
		number -= c->options + 2U;
	}
	return ST_NOT_FOUND;
}

/* st is the outcome of a change to o->form.  An invalid change is explained and undone. */
static enum status keep_change(struct online *o, enum status st, struct fault *fault)
{
	if (st == ST_OK && setup_keep_ballot(o, fault) != ST_OK) {
		talk_fault(fault);
		(void)setup_load_ballot(o);
	}
	return st;
}

/* --- correcting anything ---------------------------------------------------------------------- */

static void reopen_line(struct online *o, enum answer which)
{
	answer_reopen(o, which);
	if (which == ANSWER_MAIL_SERVER) {
		answer_reopen(o, ANSWER_MAIL_USER);
		answer_reopen(o, ANSWER_MAIL_PASSWORD);
	}
	for (enum answer a = ANSWER_TRUSTEE_5; which == ANSWER_TRUSTEE_4 && a <= ANSWER_TRUSTEE_7; a++)
		answer_reopen(o, a);
	/* These answers start the tests of mail and backup. */
	if (which == ANSWER_MAIL_SERVER || which == ANSWER_FROM)
		answer_reopen(o, ANSWER_ORGANISER);
	if (which == ANSWER_BACKUP_PORT)
		answer_reopen(o, ANSWER_BACKUP);
}

/* ST_NOT_FOUND: the line names nothing that can be changed.  ST_DENIED: interrupted. */
static enum status correct(struct online *o, const char *line, struct fault *fault)
{
	unsigned long number = 0;

	if (strcmp(line, "rules") == 0 && o->form == NULL) {
		talk_say(TALK_WAIT, "Change the rules in the form, then type 1 and name the form again.");
	} else if (strcmp(line, "rules") == 0) {
		return keep_change(o, form_ask_rules(o->form), fault);
	} else if (strcmp(line, "members") == 0) {
		o->reviews_members = true;
		answer_reopen(o, ANSWER_MEMBERS);
	} else if (o->form != NULL && strncmp(line, "1.", 2) == 0 &&
	           talk_number(&number, line + 2, "")) {
		return keep_change(o, correct_text(&o->form->plan, number), fault);
	} else if (talk_number(&number, line, "") && number == 1) {
		setup_forget_ballot(o);
		answer_reopen(o, ANSWER_MEMBERS);   /* the ballot styles may change */
	} else if (number >= FIRST_LINE && number < FIRST_LINE + LINES_LEN) {
		reopen_line(o, LINES[number - FIRST_LINE].answer);
	} else {
		return ST_NOT_FOUND;
	}
	return ST_OK;
}

/* Checks the answers again, and marks the first invalid one to be asked again; returns true if
 * there is one. An answer can become invalid as time passes, when another answer changes, or by an
 * edit on disk. */
static bool reopen_invalid(struct online *o, struct fault *fault)
{
	for (enum answer a = 0; a < ANSWERS; a++)
		if (a != ANSWER_RECOVERY_KEY && QUESTIONS[a].check != NULL &&
		    QUESTIONS[a].check(o, a, fault) != ST_OK) {
			talk_fault(fault);
			answer_reopen(o, a);
			return true;
		}
	return false;
}

/* ST_AGAIN: something was changed. */
static enum status review(struct online *o, struct fault *fault)
{
	char line[TALK_LINE];
	enum status st = ST_NOT_FOUND;

	if (reopen_invalid(o, fault))
		return ST_AGAIN;
	if (setup_with_ballot(o, show_all, NULL, fault) != ST_OK || setup_warn(o, fault) != ST_OK)
		talk_fault(fault);
	talk_say(TALK_PLAIN, "For a majority such as two thirds, a quorum or the number of seats, type "
	         "rules. To change how the member list is read, type members.");
	while (st == ST_NOT_FOUND) {
		if (talk_ask(line, online_has_people(o) ?
		             WORDS("To change a line, type its number. To invite the trustees, type "
		                   "start") :
		             WORDS("To change a line, type its number. If all is right, type start")) !=
		    ST_OK)
			return talk_interrupted(fault);
		if (strcmp(line, "start") == 0)
			return reopen_invalid(o, fault) ? ST_AGAIN : ST_OK;
		st = correct(o, line, fault);
	}
	return st == ST_OK ? ST_AGAIN : talk_interrupted(fault);
}

enum status setup_ask(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (!facts_is(&o->dir.work, FACT_AGREED)) {
		talk_say(TALK_PLAIN, "Whoever controls this server could vote for absent members, or serve "
		         "a page that reads votes. Anybody can check the published count.");
		if ((st = setup_ask_word(talk_word("To go on, type"), "agreed", fault)) != ST_OK ||
		    (st = dir_mark(&o->dir.work, fault, STATE_AGREED)) != ST_OK)
			return st;
	}
	do
		st = setup_ask_missing(o, fault);
	while (st == ST_OK && (st = review(o, fault)) == ST_AGAIN);
	return st == ST_OK ? setup_start(o, fault) : st;
}
