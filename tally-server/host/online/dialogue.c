/*
 * dialogue.c: sets up an election, from questions or from a file: see online.h.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/base/conf.h"
#include "common/desk/saved_answers.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/host/online/members.h"
#include "tally-server/officer/form/form_ask.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { FINISH_MINUTES = 5 };

/* --- the ballot ------------------------------------------------------------------------------- */

static enum status new_form(struct online *o, struct fault *fault)
{
	form_free(o->form);
	return (o->form = form_new()) != NULL ? ST_OK :
	       fault_set(fault, ST_NO_MEMORY, "not enough memory");
}

static enum status complete_form(struct online *o, struct fault *fault)
{
	struct plan *p = &o->form->plan;

	if (p->languages == 0)
		p->language[p->languages++] = o->language;
	o->form->trustees = ONLINE_TRUSTEES;
	o->form->for_belenios = p->may_change = false;
	p->threshold = ONLINE_THRESHOLD;
	p->rehearsal = p->rehearsal || online_is_rehearsal(o);
	p->remote = (struct manifest_remote){ .gateways = { o->answer[ANSWER_ADDRESS] },
	                                      .gateways_len = 1,
	                                      .help.in = { o->answer[ANSWER_ORGANISER] } };
	form_complete(o->form);
	return form_try(o->form, fault);
}

enum status setup_ballot(struct online *o, const char *title, const char *question,
                         const char *names, uint32_t seats, struct fault *fault)
{
	enum status st = new_form(o, fault);
	struct plan_contest *c;
	struct plan *p;

	if (st != ST_OK)
		return st;
	p = &o->form->plan;
	c = &p->contest[p->contests++];
	p->title.in[0] = arena_text(&p->arena, title);
	c->title.in[0] = arena_text(&p->arena, question);
	c->max = c->rules.seats = seats;
	while (*(names += strspn(names, " |")) != '\0' && c->options < LIMIT_OPTIONS) {
		char name[TALK_LINE];
		size_t len = strcspn(names, "|"), kept = len;

		while (names[kept - 1] == ' ')
			kept--;
		(void)snprintf(name, sizeof(name), "%.*s", (int)kept, names);
		c->option[c->options++].name.in[0] = arena_text(&p->arena, name);
		names += len;
	}
	return complete_form(o, fault);
}

/* A form is named relative to where the command was typed, and perhaps only root can read it. */
static enum status ask_title(struct online *o, struct fault *fault)
{
	int private = open(".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	char line[TALK_LINE];
	enum status st;

	do
		st = talk_ask(line, "What is the election called? Or name a filled-in form");
	while (st == ST_OK && line[0] == '\0');
	store_as_root(true);
	if (st == ST_OK && chdir(o->from) == 0 && file_is_there(line) && !file_is_folder(line)) {
		if ((st = form_read(o->form, line, fault)) == ST_OK)
			st = findings_judge(&o->form->found, line, fault);
	} else if (st == ST_OK) {
		o->form->plan.title.in[0] = arena_text(&o->form->plan.arena, line);
	}
	if (fchdir(private) != 0)
		abort();
	store_as_root(false);
	(void)close(private);
	return st;
}

/* The number of choices does not imply the seats, and a yes-or-no question has none. */
static enum status ask_questions(struct form *f)
{
	enum status st = form_ask_again(f, FORM_PART_MORE, 0);

	for (uint16_t i = 0; i < f->plan.contests && st == ST_OK; i++) {
		struct plan_contest *c = &f->plan.contest[i];
		unsigned int seats = 0;

		if (c->is_ranked)
			continue;
		talk_say(TALK_LIST, "%s", c->title.in[0]);
		st = talk_choose(&seats, c->options, "How many are elected? To show only the votes, as for "
		                 "a yes-or-no question, press Enter");
		c->rules.seats = seats;
	}
	return st;
}

static enum status ask_ballot(struct online *o, struct fault *fault)
{
	enum status st;

	do {
		if ((st = new_form(o, fault)) != ST_OK)
			return st;
		(void)saved_answers_begin("ballot-answers");
		if ((st = ask_title(o, fault)) == ST_OK && o->form->plan.contests == 0)
			st = ask_questions(o->form);
		if (st == ST_OK)
			st = complete_form(o, fault);
		if (st != ST_OK && st != ST_DENIED) {
			talk_fault(fault);
			saved_answers_forget();
		}
		saved_answers_end();
	} while (st != ST_OK && st != ST_DENIED);
	return st == ST_OK ? ST_OK : talk_interrupted(fault);
}

/* --- the start -------------------------------------------------------------------------------- */

static const char *time_of(struct online *o, enum answer which)
{
	char text[CLOCK_TEXT_BYTES];
	uint64_t minutes = answer_time(o, which);

	clock_format(text, minutes * 60, 1);
	return minutes == 0 ? NULL : arena_text(&o->form->plan.arena, text);
}

enum status setup_start(struct online *o, struct fault *fault)
{
	struct plan *p = &o->form->plan;
	char *text;
	size_t len;
	enum status st;

	p->opens = time_of(o, ANSWER_OPENS);
	p->closes = time_of(o, ANSWER_CLOSES);
	p->closes_automatically = p->closes != NULL;
	p->publish_min = (uint32_t)strtoul(o->answer[ANSWER_MINIMUM], NULL, 10);
	p->late_voters = members_vacant(store_number("listed"));
	p->has_finish = true;
	p->finish_minutes = FINISH_MINUTES;
	if ((st = complete_form(o, fault)) != ST_OK)
		return st;
	if ((st = plan_write(&text, &len, p)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	st = store_write(fault, "definition.json", text, len, FILE_PRIVATE);
	free(text);
	if (st != ST_OK || (st = store_put(fault, "title", "%s", p->title.in[0])) != ST_OK ||
	    (st = store_put(fault, "language", "%s", p->language[0])) != ST_OK ||
	    (st = store_put(fault, "vacant", "%u", p->late_voters)) != ST_OK)
		return st;
	(void)rename("../result", host_name("../result-%llu", (unsigned long long)clock_unix_s()));
	return store_mark(fault, "started");
}

/* --- questions -------------------------------------------------------------------------------- */

static enum status ask_word(const char *question, const char *word, struct fault *fault)
{
	char line[TALK_LINE];

	do
		if (talk_ask(line, "%s %s", question, word) != ST_OK)
			return talk_interrupted(fault);
	while (strcmp(line, word) != 0);
	return ST_OK;
}

static enum status ask_password(char line[static TALK_LINE], const char *question)
{
	char prompt[TALK_LINE];
	struct passphrase typed;
	enum status st;

	(void)snprintf(prompt, sizeof(prompt), "%s > ", question);
	st = passphrase_ask(&typed, prompt, 0);
	(void)snprintf(line, TALK_LINE, "%.*s", st == ST_OK ? (int)typed.len : 0, typed.text);
	mem_wipe(&typed, sizeof(typed));
	return st == ST_FORMAT ? ST_OK : st;
}

static enum status store_password(struct online *o, const char *password, struct fault *fault)
{
	enum status st = answer_give(o, ANSWER_MAIL_PASSWORD, password, fault);

	if (st == ST_OK)
		st = outbox_configure(o, fault);
	return st == ST_OK ? store_mark(fault, "ordered") : st;
}

/* If the mail server refuses the new password, the old one stays. */
static enum status change_password(struct online *o, const char *password, struct fault *fault)
{
	char old[sizeof(o->answer[ANSWER_MAIL_PASSWORD])];
	enum status st;

	memcpy(old, o->answer[ANSWER_MAIL_PASSWORD], sizeof(old));
	if ((st = store_password(o, password, fault)) == ST_OK)
		st = outbox_test(o, talk_word("The new password works."), fault);
	if (st == ST_OK) {
		talk_say(TALK_OK, "The new password works.");
	} else {
		const enum status restored = store_password(o, old, fault);

		st = restored == ST_OK ? st : restored;
	}
	mem_wipe(old, sizeof(old));
	return st;
}

enum status setup_password(struct online *o, struct fault *fault)
{
	char line[TALK_LINE] = "";
	enum status st;
	int lock;

	if (o->answer[ANSWER_MAIL_USER][0] == '\0')
		return fault_set(fault, ST_USAGE, "this election sends mail without a password");
	if (o->is_asking ? ask_password(line, talk_word(QUESTIONS[ANSWER_MAIL_PASSWORD].text)) != ST_OK
	                 : fgets(line, sizeof(line), stdin) == NULL)
		return talk_interrupted(fault);
	line[strcspn(line, "\r\n")] = '\0';
	if ((st = store_lock(&lock, fault)) == ST_OK) {
		st = change_password(o, line, fault);
		file_unlock(lock);
	}
	mem_wipe(line, sizeof(line));
	return st;
}

static enum status ask_recovery_key(char line[static TALK_LINE], const char *question)
{
	uint8_t key[32], typed[32];
	char text[2 * sizeof(key) + 1];
	enum status st;

	rng_bytes(key, sizeof(key));
	hex_encode(text, key, sizeof(key));
	talk_say(TALK_PLAIN, "Keep this recovery key away from the server. Backups cannot be opened "
	         "without it.");
	talk_say(TALK_LIST, "%s", text);
	do
		st = talk_ask(line, "%s", question);
	while (st == ST_OK && (hex_decode_typed(typed, sizeof(typed), line, strlen(line)) != ST_OK ||
	                       memcmp(typed, key, sizeof(key)) != 0));
	return st;
}

static void introduce(enum answer which)
{
	char key[ONLINE_TEXT];

	if (which == ANSWER_TRUSTEE_1)
		talk_say(TALK_PLAIN, "Name three trustees who are not candidates, each like Ruth Okafor "
		         "<ruth@example.org>. Any two of them can count the votes.");
	if (which == ANSWER_PAGE)
		talk_say(TALK_PLAIN, "If this server hosts the trustees' page, its operator could replace "
		         "the page and steal their keys. It is safer if somebody else hosts it.");
	if (which == ANSWER_BACKUP && backup_public_key(key, NULL) == ST_OK) {
		talk_say(TALK_PLAIN, "Allow this SSH key on the backup server. Then give a folder like "
		         "backup@other.example.org:kalpis, or the word none.");
		printf("%s", key);
	}
}

static bool is_needed(const struct online *o, enum answer which)
{
	if (which == ANSWER_MAIL_USER)
		return o->answer[ANSWER_MAIL_SERVER][0] != '\0';
	if (which == ANSWER_MAIL_PASSWORD)
		return o->answer[ANSWER_MAIL_USER][0] != '\0';
	return QUESTIONS[which].text != NULL;
}

/* A refused answer is explained, and stays unsaved. */
static enum status ask(struct online *o, enum answer which, struct fault *fault)
{
	char line[TALK_LINE] = "";
	enum status st = ST_OK;

	if (!is_needed(o, which))
		return answer_give(o, which, "", fault);
	introduce(which);
	if (which == ANSWER_MAIL_PASSWORD)
		st = ask_password(line, talk_word(QUESTIONS[which].text));
	else if (which == ANSWER_RECOVERY_KEY)
		st = ask_recovery_key(line, talk_word(QUESTIONS[which].text));
	else
		st = talk_ask(line, "%s", talk_word(QUESTIONS[which].text));
	if (st != ST_OK)
		return talk_interrupted(fault);
	if (answer_give(o, which, line, fault) != ST_OK)
		talk_fault(fault);
	mem_wipe(line, sizeof(line));
	return ST_OK;
}

static enum status ask_missing(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	for (enum answer a = 0; st == ST_OK && a < ANSWERS;) {
		if (a == ANSWER_MEMBERS && o->form == NULL) {
			st = ask_ballot(o, fault);
		} else if (answer_is_saved(a)) {
			a++;
		} else {
			st = ask(o, a, fault);
			a = 0;
		}
	}
	return st;
}

static const enum answer SHOWN[] = {
	ANSWER_ADDRESS, ANSWER_FROM, ANSWER_ORGANISER, ANSWER_MEMBERS, ANSWER_MINIMUM, ANSWER_ZONE,
	ANSWER_OPENS, ANSWER_CLOSES, ANSWER_TRUSTEE_1, ANSWER_TRUSTEE_2, ANSWER_TRUSTEE_3, ANSWER_PAGE,
	ANSWER_BACKUP
};
enum { SHOWN_LEN = sizeof(SHOWN) / sizeof(SHOWN[0]) };

static void show_all(const struct online *o)
{
	const struct plan *p = &o->form->plan;

	talk_gap();
	talk_say(TALK_LIST, "%2u  %s", 1U, p->title.in[0]);
	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++) {
		talk_say(TALK_LIST, "    %s (%u)", c->title.in[0], c->max);
		for (uint16_t k = 0; k < c->options; k++)
			talk_say(TALK_LIST, "    - %s", c->option[k].name.in[0]);
	}
	for (unsigned int i = 0; i < SHOWN_LEN; i++)
		talk_say(TALK_LIST, "%2u  %s  %s", i + 2, talk_word(QUESTIONS[SHOWN[i]].text),
		         o->answer[SHOWN[i]]);
}

static void forget_line(struct online *o, unsigned long number)
{
	if (number == 1) {
		(void)unlink("ballot-answers");
		form_free(o->form);
		o->form = NULL;
		answer_forget(ANSWER_MEMBERS);   /* the ballot styles may change */
	} else if (number >= 2 && number < SHOWN_LEN + 2) {
		answer_forget(SHOWN[number - 2]);
		if (SHOWN[number - 2] == ANSWER_FROM)
			answer_forget(ANSWER_ORGANISER);   /* mail is tested again */
	}
}

/* Time has passed since some answers were given, and others have changed. */
static bool are_still_valid(struct online *o, struct fault *fault)
{
	for (enum answer a = ANSWER_MINIMUM; a <= ANSWER_CLOSES; a++)
		if (QUESTIONS[a].check(o, a, fault) != ST_OK) {
			talk_fault(fault);
			answer_forget(a);
			return false;
		}
	return true;
}

enum status setup_ask(struct online *o, struct fault *fault)
{
	char line[TALK_LINE];
	unsigned long number;
	enum status st = ST_OK;

	if (!file_is_there("agreed")) {
		talk_say(TALK_PLAIN, "Whoever controls this server could vote for absent members, or serve "
		         "a page that reads votes. Anybody can check the published count.");
		if ((st = ask_word(talk_word("To go on, type"), "agreed", fault)) == ST_OK)
			st = store_mark(fault, "agreed");
	}
	while (st == ST_OK && (st = ask_missing(o, fault)) == ST_OK) {
		show_all(o);
		if (talk_ask(line, "To change a line, type its number. To invite the trustees, type "
		             "start") != ST_OK)
			return talk_interrupted(fault);
		if (strcmp(line, "start") == 0 && are_still_valid(o, fault))
			return setup_start(o, fault);
		if (talk_number(&number, line, ""))
			forget_line(o, number);
	}
	return st;
}

/* --- a file ----------------------------------------------------------------------------------- */

static const struct conf_key BALLOT_KEYS[] = {
	{ "ballot", "form", CONF_PATH, "", 0, LIMIT_PATH_BYTES, "a filled-in election form" },
	{ "ballot", "title", CONF_TEXT, "", 0, CONF_LINE_BYTES, "or the name of the election" },
	{ "ballot", "question", CONF_TEXT, "", 0, CONF_LINE_BYTES, "its one question" },
	{ "ballot", "candidates", CONF_TEXT, "", 0, CONF_LINE_BYTES, "their names, separated by |" },
	{ "ballot", "seats", CONF_NUMBER, "1", 1, LIMIT_OPTIONS, "how many are elected" },
	{ NULL, NULL, CONF_TEXT, NULL, 0, 0, NULL }
};

static enum status read_ballot(struct online *o, const struct conf *c, struct fault *fault)
{
	const char *form = conf_path(c, "ballot", "form");
	enum status st;

	if (form[0] == '\0')
		return setup_ballot(o, conf_text(c, "ballot", "title"), conf_text(c, "ballot", "question"),
		                    conf_text(c, "ballot", "candidates"),
		                    (uint32_t)conf_number(c, "ballot", "seats"), fault);
	if ((st = new_form(o, fault)) != ST_OK)
		return st;
	store_as_root(true);
	st = form_read(o->form, form, fault);
	store_as_root(false);
	if (st == ST_OK && (st = findings_judge(&o->form->found, form, fault)) == ST_OK)
		st = complete_form(o, fault);
	return st;
}

enum status setup_read(struct online *o, const char *config, struct fault *fault)
{
	static struct conf_key keys[ANSWERS + sizeof(BALLOT_KEYS) / sizeof(BALLOT_KEYS[0])];
	static struct conf c;
	enum status st;

	for (enum answer a = 0; a < ANSWERS; a++) {
		keys[a] = (struct conf_key){ "online", QUESTIONS[a].key,
		                             a == ANSWER_MEMBERS ? CONF_PATH : CONF_TEXT,
		                             QUESTIONS[a].usual, 0, LIMIT_TEXT_BYTES, QUESTIONS[a].key };
		answer_forget(a);
	}
	memcpy(keys + ANSWERS, BALLOT_KEYS, sizeof(BALLOT_KEYS));
	conf_init(&c, keys);
	store_as_root(true);
	st = conf_load(&c, config, fault);
	store_as_root(false);
	for (enum answer a = 0; st == ST_OK && a < ANSWERS; a++) {
		if (a != ANSWER_MEMBERS)
			st = answer_give(o, a, conf_text(&c, "online", keys[a].name), fault);
		else if ((st = read_ballot(o, &c, fault)) == ST_OK)
			st = answer_give(o, a, conf_path(&c, "online", keys[a].name), fault);
		if (st != ST_OK && fault->why[0] == '\0')
			fault_why(fault, "This concerns %s.", conf_origin(&c, "online", keys[a].name));
	}
	conf_free(&c);
	return st == ST_OK ? setup_start(o, fault) : st;
}
