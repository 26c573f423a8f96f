/*
 * dialogue.c: the interactive setup of an online election. It asks the organiser each question that
 * has no saved answer.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/prompt/saved_answers.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/backup/sealed_file.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/system/prompts.h"
#include "tally-server/officer/form/form_ask.h"

#include <string.h>

enum status setup_ask_word(const char *question, const char *word, struct fault *fault)
{
	char line[TALK_LINE];

	do
		if (talk_ask(line, "%s %s", question, word) != ST_OK)
			return talk_interrupted(fault);
	while (strcmp(line, word) != 0);
	return ST_OK;
}

/* --- the ballot ------------------------------------------------------------------------------- */

static bool is_input_file(const char *path)
{
	bool is_file;

	home_as_root(true);
	is_file = file_is_there(path) && !file_is_folder(path);
	home_as_root(false);
	return is_file;
}

/* Asks for the ballot's questions, and for the number of seats of each unranked one. The seats
 * cannot be derived from the number of choices, and a yes-or-no question has no seats. */
static enum status ask_questions(struct form *f)
{
	enum status st = form_ask_again(f, FORM_PART_MORE, 0);

	for (uint16_t i = 0; i < f->plan.contests && st == ST_OK; i++) {
		struct plan_contest *c = &f->plan.contest[i];
		unsigned int seats = 0;

		if (c->ranked != NULL)
			continue;
		talk_say(TALK_LIST, "%s", c->title.in[0]);
		st = talk_choose(&seats, c->options, "How many are elected? To show only the votes, as for "
		                 "a yes-or-no question, press Enter");
		c->rules.seats = seats;
	}
	return st;
}

/* Asks for the ballot, which is typed or given as a filled-in form. Returns ST_AGAIN if a replayed
 * answer names a form: the service's user can write saved answers, so that file must not be opened
 * with root's rights. */
static enum status ask_ballot_once(struct online *o, bool is_replay, bool *is_interrupted,
                                   struct fault *fault)
{
	char line[TALK_LINE];
	struct path path;
	enum status st;

	do
		st = talk_ask(line, "What is the election called? Or name a filled-in form");
	while (st == ST_OK && line[0] == '\0');
	if ((*is_interrupted = st != ST_OK))
		return st;
	path = dir_path(&o->from, line);
	if (is_input_file(path.text))
		return is_replay ? ST_AGAIN : setup_keep_form(o, path.text, fault);
	if ((st = setup_new_ballot(o, fault)) != ST_OK)
		return st;
	o->form->plan.title.in[0] = arena_text(&o->form->plan.arena, line);
	*is_interrupted = (st = ask_questions(o->form)) != ST_OK;
	return st == ST_OK ? setup_keep_ballot(o, fault) : st;
}

static enum status ask_ballot(struct online *o, struct fault *fault)
{
	bool is_interrupted = false;
	enum status st;

	do {
		const bool is_replay = saved_answers_begin(dir_path(&o->dir.work, SETUP_UNFINISHED).text);

		st = ask_ballot_once(o, is_replay, &is_interrupted, fault);
		saved_answers_end();
		if (is_interrupted)
			return talk_interrupted(fault);
		(void)dir_remove(&o->dir.work, SETUP_UNFINISHED);
		if (st != ST_OK && st != ST_AGAIN)
			talk_fault(fault);
	} while (st != ST_OK);
	if (setup_has_form(o))   /* a form decides which ballot each member gets */
		answer_reopen(o, ANSWER_MEMBERS);
	return ST_OK;
}

/* --- one question ----------------------------------------------------------------------------- */

static void introduce(const struct online *o, enum answer which)
{
	char key[ONLINE_TEXT];

	mail_settings_introduce(o, which);
	if (which == ANSWER_OPENS || which == ANSWER_CLOSES)
		talk_say(TALK_PLAIN, "Give a date and a time, like 2027-03-01 12:00.");
	if (which == ANSWER_TRUSTEE_1)
		talk_say(TALK_PLAIN, "Name three trustees who are not candidates, each like Ruth Okafor "
		         "<ruth@example.org>. You can add up to four more before the start. A majority "
		         "of them can count the votes.");
	if (which == ANSWER_TRUSTEE_1 || which == ANSWER_KEY_HOLDERS)
		talk_say(TALK_PLAIN, "To do without trustees, type server. This server then holds the key, "
		         "and whoever controls it or a backup could read each member's vote.");
	if (which == ANSWER_PAGE)
		talk_say(TALK_PLAIN, "If this server hosts the trustees' page, its operator could replace "
		         "the page and steal their keys. It is safer if somebody else hosts it.");
	if (which == ANSWER_BACKUP && offsite_ssh_key(&o->dir.work, key, NULL) == ST_OK)
		prompts_advise_backup(key);
}

/* Reads one answer. Enter keeps the earlier answer, if there is one. Where the default is empty,
 * "-" clears the earlier answer. */
static enum status read_answer(char line[static TALK_LINE], enum answer which, const char *earlier)
{
	const struct question *q = &QUESTIONS[which];
	const bool is_secret = which == ANSWER_MAIL_PASSWORD, has_earlier = earlier[0] != '\0';
	const bool may_clear = has_earlier && !is_secret && q->usual != NULL && q->usual[0] == '\0';
	const char *meaning = has_earlier ? (is_secret ? talk_word("the same") : earlier) :
	                      q->enter != NULL ? talk_word(q->enter) : q->usual;
	char prompt[2 * TALK_LINE];
	enum status st;

	if (meaning == NULL || meaning[0] == '\0')
		(void)snprintf(prompt, sizeof(prompt), "%s", talk_word(q->text));
	else
		(void)snprintf(prompt, sizeof(prompt), talk_word("%s (Enter: %s)"), talk_word(q->text),
		               meaning);
	if (may_clear)
		talk_say(TALK_PLAIN, "To remove your earlier answer, type -");
	st = is_secret ? prompts_ask_hidden(line, prompt) :
	     which == ANSWER_RECOVERY_KEY ? sealed_file_ask_new_key(line, prompt) :
	     talk_ask(line, "%s", prompt);
	if (line[0] == '\0')
		memcpy(line, earlier, strlen(earlier) + 1);
	else if (may_clear && strcmp(line, "-") == 0)
		line[0] = '\0';
	return st;
}

static bool is_asked(const struct online *o, enum answer which)
{
	if (which == ANSWER_MAIL_USER)
		return o->answer[ANSWER_MAIL_SERVER][0] != '\0';
	if (which == ANSWER_MAIL_PASSWORD)
		return o->answer[ANSWER_MAIL_USER][0] != '\0';
	if (which == ANSWER_BACKUP_PORT || which == ANSWER_ORGANISATION || which == ANSWER_KEY_HOLDERS)
		return answer_is_reopened(o, which);
	if (which >= ANSWER_TRUSTEE_4 && which <= ANSWER_TRUSTEE_7)
		return online_has_people(o) && answer_is_reopened(o, which) &&
		       o->answer[which - 1][0] != '\0';
	if (which >= ANSWER_TRUSTEE_1 && which <= ANSWER_PAGE)
		return online_has_people(o);
	return QUESTIONS[which].text != NULL;
}

/* Asks one question. An invalid answer is explained and not saved. In an interactive setup, backups
 * omit the mail password, because the organiser can type it again after a restore. */
static enum status ask(struct online *o, enum answer which, struct fault *fault)
{
	char line[TALK_LINE] = "";
	enum status st;

	if (!is_asked(o, which))
		return answer_give(o, which, which == ANSWER_BACKUP_PASSWORD ? "no" : "", fault);
	introduce(o, which);
	if (read_answer(line, which, o->answer[which]) != ST_OK)
		return talk_interrupted(fault);
	if (which == ANSWER_TRUSTEE_1 && strcmp(line, "server") == 0)
		which = ANSWER_KEY_HOLDERS;
	if ((st = answer_give(o, which, line, fault)) != ST_OK)
		talk_fault(fault);
	if (which == ANSWER_BACKUP && st == ST_TIMEOUT)
		answer_reopen(o, ANSWER_BACKUP_PORT);
	mem_wipe(line, sizeof(line));
	return ST_OK;
}

enum status setup_ask_missing(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	for (enum answer a = 0; st == ST_OK && a < ANSWERS;) {
		if (a == ANSWER_MEMBERS && !o->has_ballot) {
			st = setup_load_ballot(o) ? ST_OK : ask_ballot(o, fault);
			o->has_ballot = true;
		} else if (o->is_saved[a]) {
			a++;
		} else {
			st = ask(o, a, fault);
			a = 0;
		}
	}
	return st;
}
