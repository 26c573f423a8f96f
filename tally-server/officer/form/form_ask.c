/*
 * form_ask.c: terminal prompts for the settings that an election form lacks, and for corrections.
 */
#include "tally-server/officer/form/form_ask.h"
#include "common/define/minimum.h"
#include "tally-server/officer/editor/menu.h"
#include "tally-server/officer/form/form.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/base/file.h"
#include "common/define/defaults.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/prompt/saved_answers.h"
#include "common/prompt/prompt.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "tally-server/officer/editor/editor.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FINISH_MAX = 120, MINIMUM_MAX = 1000000 };
enum { TRUSTEES_USUAL = 4 }; /* the fewest whose nodes can go on without one of them */

#define OFFICIALS WORDS("Officials and voting machines")

/* --- people ---------------------------------------------------------------------------------- */

/* Edits a telephone number, which is "" or has at least three digits. */
static enum status ask_phone(const char **phone, struct form *f, unsigned int flags)
{
	enum { DIGITS = 3 };

	for (;;) {
		const char *text = *phone;
		unsigned int digits = 0;
		const enum status st = texts_edit(&text, f, flags | FIELD_MAY_END,
		                                  WORDS("Your telephone number, for the others"));

		for (const char *c = text; *c != '\0'; c++)
			digits += *c >= '0' && *c <= '9';
		if (st != ST_OK || text[0] == '\0' || digits >= DIGITS) {
			*phone = text;
			return st;
		}
		talk_say(TALK_WAIT, "That is not a telephone number. If you do not have one, press Enter.");
	}
}

/* Lets the user correct names in one list: first the trustees, then the other people who run their
 * servers. */
static enum status correct_trustees(struct form *f)
{
	const char *name[2 * LIMIT_TRUSTEES] = { NULL };
	const struct texts_list all = { .text = name, .size = sizeof(name[0]) };
	unsigned int server[LIMIT_TRUSTEES] = { 0 }, count = f->trustees;
	enum status st;

	for (unsigned int i = 0; i < f->trustees; i++)
		name[i] = f->trustee[i].name;
	for (unsigned int i = 0; i < f->trustees && f->has_machines; i++) {
		for (server[i] = 0; server[i] < count; server[i]++)
			if (strcmp(name[server[i]], f->trustee[i].server) == 0)
				break;
		if (server[i] == count)
			name[count++] = f->trustee[i].server;
	}
	st = texts_correct(f, count, &all);
	for (unsigned int i = 0; i < f->trustees; i++) {
		f->trustee[i].name = name[i];
		if (f->has_machines)
			f->trustee[i].server = name[server[i]];
	}
	return st;
}

/*
 * Used once the officials have made their keys, when the list of trustees can no longer be replaced
 * and its prompt is skipped. Records "keep the list" as the answer to that prompt, so that the
 * saved answers can still be replayed for an election in which no keys have been made.
 *
 * Returns true if the saved answers hold a new list for the prompt. That list was typed before the
 * keys were made, and is already in use.
 */
static bool was_retyped(void)
{
	char question[TALK_LINE], answer[TALK_LINE];

	(void)snprintf(question, sizeof(question), "%s%s", talk_word("First trustee"),
	               talk_word(TEXTS_KEEP_LIST));
	if (saved_answers_find(answer, question))
		return answer[0] != '\0';
	saved_answers_add(question, "");
	return false;
}

void form_warn_of_few_trustees(struct notices *to, const struct form *f)
{
	if (f->trustees < TRUSTEES_USUAL)
		notices_add(to, TALK_WAIT,
		            "With fewer than four trustees, all their servers must run until the "
		            "end. If one of these computers is lost, the election must be held again.");
}

/* Adds to the first `count` trustees, or keeps the list if it has any and none is typed. */
static enum status add_trustees(struct form *f, unsigned int count, const char *advice)
{
	const char *name[LIMIT_TRUSTEES];
	const struct texts_list names = { .text = name,
		                              .size = sizeof(name[0]),
		                              .max = LIMIT_TRUSTEES,
		                              .least = f->plan.rehearsal ? 1 : 2,
		                              .title = talk_word(OFFICIALS),
		                              .advice = advice,
		                              .first = WORDS("First trustee"),
		                              .next = WORDS("Next trustee"),
		                              .me = f->officer.name,
		                              .may_keep = count == 0 && f->trustees > 0 };
	enum status st;

	for (unsigned int i = 0; i < count; i++)
		name[i] = f->trustee[i].name;
	if ((st = texts_ask_list(f, &count, &names)) != ST_OK || count == 0)
		return st == ST_OK ? correct_trustees(f) : st;
	f->plan.threshold = count != f->trustees || names.may_keep ? 0 : f->plan.threshold;
	f->trustees = (uint16_t)count;
	f->accepts_few_trustees = false;
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		if (i >= count || f->trustee[i].name != name[i])
			f->trustee[i] = (struct form_person){ .name = i < count ? name[i] : NULL };
	return ST_OK;
}

/* Goes on after the first `count` trustees. */
static enum status ask_trustees(struct form *f, unsigned int count)
{
	struct notices warning = { .count = 0 };
	enum status st;

	if (f->has_keys)
		return was_retyped() ? ST_OK : correct_trustees(f);
	st = add_trustees(f, count,
	                  WORDS("The trustees count the votes together. Choose at least four who are "
	                        "independent of each other and are not candidates. For yourself, type "
	                        "me."));
	if (st == ST_OK && f->trustees == 2 && f->workflow != FORM_NETWORK) /* there, it is asked */
		talk_say(TALK_WAIT, "Both trustees are needed for the count: if either loses their key, "
		                    "there will be no result.");
	if (st == ST_OK && f->workflow != FORM_NETWORK)
		form_warn_of_few_trustees(&warning, f);
	notices_flush(&warning);
	return st;
}

static bool lacks_trustees(const struct form *f)
{
	return f->workflow == FORM_NETWORK && !f->has_keys && !f->plan.rehearsal &&
	       f->trustees < TRUSTEES_USUAL && !f->accepts_few_trustees;
}

/* Asks for more trustees until there are enough, or the organiser accepts the risk. */
static enum status confirm_trustees(struct form *f)
{
	enum status st = ST_OK;

	if (f->trustees == 1)
		st = add_trustees(
			f, 1, WORDS("A single trustee could read every vote, so name at least one more."));
	while (st == ST_OK && lacks_trustees(f)) {
		struct menu m = { .count = 0 };
		size_t chosen = 0;

		(void)menu_add(&m, NULL, talk_word("Name more trustees"));
		(void)menu_add(&m, "yes", talk_word("Accept the risk"));
		menu_question(&m, WORDS("You have named fewer than four trustees. If one of these "
		                        "computers is lost, the election must be held again. To name more "
		                        "trustees, press Enter. To accept that risk, type [yes]"));
		st = menu_choose(&chosen, &m);
		f->accepts_few_trustees = chosen == 1;
		if (st == ST_OK && !f->accepts_few_trustees)
			st = add_trustees(f, f->trustees, NULL);
	}
	return st;
}

/* False if the form names somebody for any of the trustees' servers. */
static bool lacks_servers(const struct form *f)
{
	for (unsigned int i = 0; i < f->trustees; i++)
		if (f->trustee[i].server != NULL && f->trustee[i].server[0] != '\0')
			return false;
	return f->has_machines && f->workflow != FORM_NETWORK;
}

static enum status ask_servers(struct form *f)
{
	enum status st = ST_OK;

	talk_say(TALK_PLAIN, "Each trustee has a server. Who runs it?");
	for (int i = 0; st != ST_DENIED && i >= 0 && i < f->trustees; i += st == ST_OK ? 1 : -1) {
		char question[2 * TALK_LINE];

		(void)snprintf(question, sizeof(question),
		               talk_word("For %s: type a name, or press Enter if they run it themselves"),
		               f->trustee[i].name);
		st = texts_edit(&f->trustee[i].server, f, FIELD_MAY_END, question);
	}
	return st;
}

/* By default, trustees run their own servers. */
static void assign_servers(struct form *f)
{
	for (struct form_person *t = f->trustee; t < f->trustee + f->trustees; t++)
		if (f->workflow == FORM_NETWORK || t->server == NULL || t->server[0] == '\0')
			t->server = t->name;
}

/* Offers the known machines again, beginning after the first `count`. */
static enum status ask_machines(struct form *f, unsigned int count)
{
	const char *name[FORM_MACHINES];
	const struct texts_list places = { .text = name,
		                               .size = sizeof(name[0]),
		                               .max = FORM_MACHINES,
		                               .least = 1,
		                               .known = f->machines,
		                               .title = talk_word(OFFICIALS),
		                               .first = WORDS("Where will the first voting machine be?"),
		                               .next = WORDS("And the next one") };
	enum status st;

	memcpy(name, f->machine, sizeof(name));
	if ((st = texts_ask_list(f, &count, &places)) != ST_OK)
		return st;
	memcpy(f->machine, name, sizeof(name));
	f->machines = (uint16_t)count;
	return ST_OK;
}

static enum status ask_finish(struct form *f, unsigned int flags)
{
	uint32_t minutes = f->plan.has_finish ? f->plan.finish_minutes : DEFAULT_FINISH_MINUTES;
	char question[TALK_LINE];
	enum status st;

	(void)snprintf(question, sizeof(question),
	               talk_word("After the polls close, how many minutes do voters get to finish "
	                         "voting? For %d minutes, press Enter"),
	               (int)minutes);
	if ((st = menu_number(&minutes, 0, FINISH_MAX, flags, question)) != ST_OK)
		return st;
	f->plan.finish_minutes = minutes;
	f->plan.has_finish = true;
	return ST_OK;
}

enum { LATE_PLACES_MAX = 1000 };

/* A hall keeps these places for members who were left off the list. */
static enum status ask_late(struct form *f)
{
	talk_say(TALK_PLAIN, "A late place lets you add a forgotten member while the polls are open. "
	                     "Keep them few: the trustees are warned that the officials could use "
	                     "these places to vote themselves.");
	return menu_number(&f->plan.late_voters, 0, LATE_PLACES_MAX, 0,
	                   talk_word("How many late places? To keep the number, press Enter"));
}

/* Explains the option of a paper record (docs/spec/hall.md 1.4), and asks for it. */
static enum status ask_paper_record(struct form *f)
{
	struct menu m = { .current = f->plan.has_paper_record };
	size_t chosen = m.current;
	enum status st;

	talk_say(TALK_PLAIN, "With a paper record, each voter reads their choices on a paper and puts "
	                     "it into a box. Anybody can then count the papers by hand.");
	talk_say(TALK_PLAIN, "You need a receipt printer on a cable at every voting machine, a ballot "
	                     "box, a stamp, and a poll worker at the box.");
	talk_say(TALK_WAIT,
	         "At least %u members must be entitled to vote. Otherwise the tellers could tell how "
	         "they voted.",
	         2 * (f->plan.publish_min > 0 ? f->plan.publish_min : minimum_for_plan(&f->plan, 0)));
	(void)menu_add(&m, "no", talk_word("Vote without a paper record"));
	(void)menu_add(&m, "yes", talk_word("Vote with a paper record"));
	menu_question(&m,
	              f->plan.has_paper_record ?
	                  WORDS("For a paper record, press Enter. To vote without one, type [no]") :
	                  WORDS("For a paper record, type [yes]. To vote without one, press Enter"));
	st = menu_choose(&chosen, &m);
	f->plan.has_paper_record = chosen == 1;
	return st;
}

static enum status ask_minimum(struct form *f)
{
	talk_say(TALK_PLAIN, "With very few votes, a result would show how people voted. Below the "
	                     "minimum, no result is ever published.");
	return menu_number(&f->plan.publish_min, 1, MINIMUM_MAX, 0,
	                   talk_word("Type the minimum number of votes. To keep it, press Enter"));
}

/* --- the whole form -------------------------------------------------------------------------- */

/*
 * True if the answer to the prompt for the election's name is a file name, typed or dragged into
 * the window; path receives it. Any existing file counts, so that a wrong one such as "letter.pdf"
 * is rejected when it is read and does not become the election's name.
 */
static bool is_file(char path[static TALK_LINE], const char *line)
{
	size_t len;

	memcpy(path, line, strlen(line) + 1);
	answer_file(path, NULL);
	len = strlen(path);
	if (len > 5 && (strcasecmp(path + len - 5, ".xlsx") == 0 ||
	                strcasecmp(path + len - 4, ".ods") == 0))
		return true;
	return strpbrk(line, "./") != NULL && file_is_there(path) && !file_is_folder(path);
}

/* On the image, a form is filled in on another computer.  Sets f->file if the user has one. */
static void carry_form(struct form *f, const char *empty)
{
	char text[TALK_LINE];
	bool is_empty;

	if (answer_word(&is_empty, "If you have filled in the form, press Enter. To copy an empty one "
	                           "to a USB drive, type [empty]") != ST_OK)
		return;
	if (!is_empty && platform()->chooser->spreadsheet(text) == ST_OK)
		(void)snprintf(f->file, sizeof(f->file), "%s", text);
	if (!is_empty || platform()->chooser->save(text, "Kalpis", ARGV(empty)) != ST_OK)
		return;
	talk_say(TALK_OK, "%s", text);
	talk_say(TALK_NEXT, "Fill in the form with LibreOffice or Excel on another computer. Then "
	                    "type form again.");
}

/* Writes an empty form to the user's home folder, unless that file exists, and prints its path. */
static void make_form(struct form *f)
{
	char path[TALK_LINE] = "~/election.xlsx";
	uint8_t *bytes;
	size_t len;
	enum status st = form_empty(&bytes, &len, words_user_language());

	answer_file(path, NULL);
	if (st == ST_OK)
		st = file_write(path, bytes, len, FILE_NEW, FILE_PUBLIC);
	free(bytes);
	if ((st == ST_OK || st == ST_EXISTS) && platform()->chooser != NULL) {
		carry_form(f, path);
		return;
	}
	if (st == ST_OK || st == ST_EXISTS)
		talk_say(TALK_OK, "The form has been saved here. Fill it in with LibreOffice or Excel, "
		         "save it, and drag it into this window:");
	else
		talk_say(TALK_WAIT, "The form could not be saved here:");
	printf("%s\n", path);
}

enum status form_restart(struct form **f)
{
	struct form *empty = form_new();

	if (empty == NULL)
		return ST_NO_MEMORY;
	if (*f != NULL)
		memcpy(empty->file, (*f)->file, sizeof(empty->file));
	/* On the image, no path can be typed, so a form with errors leads back to the chooser. */
	if (*f != NULL && (*f)->is_file && empty->file[0] == '\0' && platform()->chooser != NULL)
		(void)snprintf(empty->file, sizeof(empty->file), "form");
	form_free(*f);
	*f = empty;
	return ST_OK;
}

/* Prompts for the election's name, or takes f->file as the answer, so that a corrected form is
 * reloaded without a prompt. */
static enum status ask_name_or_file(struct form *f, char line[static TALK_LINE])
{
	if (f->file[0] == '\0')
		return talk_ask(line, "What is the election called?");
	(void)snprintf(line, TALK_LINE, "%.*s", TALK_LINE - 1, f->file);
	f->file[0] = '\0';
	saved_answers_add(talk_word("What is the election called?"), line);
	return ST_OK;
}

enum status form_ask_name(struct form *f, struct fault *fault)
{
	char line[TALK_LINE], path[TALK_LINE];
	enum status st;

	while (f->plan.title.in[0] == NULL) {
		prompt_name_election(NULL);
		if ((st = ask_name_or_file(f, line)) != ST_OK)
			return st;
		if (fold_is_same(line, "form") || fold_is_same(line, talk_word("form"))) {
			make_form(f);
		} else if (is_file(path, line) && !file_is_there(path)) {
			talk_say(TALK_PLAIN, "That file was not found.");
		} else if (is_file(path, line)) {
			st = form_read(f, path, fault);
			f->is_file = true;
			if (st != ST_OK || (st = findings_judge(&f->found, path, fault)) != ST_OK)
				return st;
			(void)snprintf(f->file, sizeof(f->file), "%s", path);
		} else if (line[0] == '\0') {
			talk_say(TALK_PLAIN, "Please type a name.");
		} else if (texts_clean(line)) {
			f->plan.title.in[0] = arena_text(&f->plan.arena, line);
			if (f->plan.languages == 0)
				f->plan.language[f->plan.languages++] = words_user_language();
		}
	}
	prompt_name_election(f->plan.title.in[0]);
	return ST_OK;
}

/* Was this role given as "me"?  Under `kalpis new`, the officer's name means the same. */
static bool is_officer(const struct form *f, const char *name, const char *officer)
{
	return officer[0] != '\0' &&
	       (name == officer || (f->workflow == FORM_NETWORK && strcmp(name, officer) == 0));
}

static enum status ask_officer(struct form *f, unsigned int phone_flags)
{
	const char *before = f->officer.name, *name = before, *phone = f->officer.phone;
	enum status st;

	while ((st = texts_edit(&name, f, 0, WORDS("Your own name"))) == ST_OK &&
	       (st = ask_phone(&phone, f, phone_flags)) == ST_AGAIN)
		continue;
	if (st != ST_OK)
		return st;
	f->officer.name = name;
	f->officer.phone = phone;
	if (is_officer(f, f->registrar.name, before))
		f->registrar.name = name;
	for (struct form_person *t = f->trustee; t < f->trustee + f->trustees; t++)
		if (is_officer(f, t->name, before)) {
			t->server = t->server != NULL && strcmp(t->server, before) == 0 ? name : t->server;
			t->name = name;
		}
	return ST_OK;
}

static enum status ask_registrar(struct form *f)
{
	enum status st;

	if (saved_answers_peek(talk_word("Who keeps the list of voters?")) == NULL)
		talk_say(TALK_PLAIN, "The keeper of the list makes the voting cards. An organiser who does "
		                     "that too could vote with cards that nobody uses.");
	st = texts_edit(&f->registrar.name, f, 0, WORDS("Who keeps the list of voters?"));
	if (fold_is_same(f->registrar.name, talk_word("me")))
		f->registrar.name = f->officer.name;
	return st;
}

static enum status ask_title(struct form *f)
{
	struct plan *p = &f->plan;
	enum status st;

	if (p->units == 1)
		p->units = p->styles = 0; /* form_complete names the only district after the election */
	st = texts_edit(&p->title.in[0], f, 0, WORDS("What is the election called?"));
	prompt_name_election(p->title.in[0]);
	return st;
}

enum step { TITLE, BALLOT, OFFICER, REGISTRAR, TRUSTEES, FEW, SERVERS, MACHINES, FINISH, STEPS };

static enum status ask_step(struct form *f, enum step step)
{
	/* `kalpis new` leaves the settings that have a default to the summary. */
	const unsigned int optional = f->workflow == FORM_NETWORK ? FIELD_SKIPPED : 0U;

	if (step == TITLE || step == OFFICER || step == REGISTRAR)
		menu_page(step == TITLE ? talk_word("The ballot") : talk_word(OFFICIALS));
	switch (step) {
	case TITLE:
		return ask_title(f);
	case BALLOT:
		return editor_ballot(f, false);
	case OFFICER:
		return ask_officer(f, optional);
	case REGISTRAR:
		return ask_registrar(f);
	case TRUSTEES:
		return ask_trustees(f, f->trustees);
	case FEW:
		return confirm_trustees(f);
	case SERVERS:
		return ask_servers(f);
	case MACHINES:
		return ask_machines(f, f->machines);
	case FINISH:
		return ask_finish(f, optional);
	case STEPS:
		break;
	}
	return ST_OK;
}

enum status form_ask_rest(struct form *f, bool with_machines)
{
	const bool needs_machine = with_machines && f->plan.remote.gateways_len == 0;
	bool is_due[STEPS] = { [BALLOT] = f->plan.contests == 0,
		                   [OFFICER] = f->officer.name[0] == '\0',
		                   [REGISTRAR] = f->registrar.name[0] == '\0',
		                   [TRUSTEES] = f->trustees == 0,
		                   [MACHINES] = needs_machine && f->machines == 0,
		                   [FINISH] = with_machines && !f->plan.has_finish };
	enum status st = ST_OK;

	f->has_machines = with_machines;
	for (int i = BALLOT; i < STEPS; i += st == ST_AGAIN ? -1 : 1) {
		is_due[TITLE] = is_due[BALLOT];
		is_due[FEW] = st == ST_OK && lacks_trustees(f);
		is_due[SERVERS] = is_due[SERVERS] || (i == SERVERS && lacks_servers(f));
		if (is_due[i] && (st = ask_step(f, (enum step)i)) != ST_OK && st != ST_AGAIN)
			return st;
		st = i == TITLE ? ST_OK : st; /* Back goes no further */
	}
	if (fold_is_same(f->registrar.name, talk_word("me"))) /* in a form */
		f->registrar.name = f->officer.name;
	if (with_machines)
		assign_servers(f);
	for (uint16_t i = 0; with_machines && i < f->plan.remote.gateways_len; i++)
		talk_say(TALK_PLAIN, "Voters can vote on their own phone or computer at %s.",
		         f->plan.remote.gateways[i]);
	return ST_OK;
}

enum status form_ask_again(struct form *f, enum form_part part, uint16_t contest)
{
	enum status st;

	switch (part) {
	case FORM_PART_NAME:
		return ask_title(f);
	case FORM_PART_CONTEST:
		st = editor_replay_correction(f, contest);
		return st == ST_NOT_FOUND ? editor_question(f, &f->plan.contest[contest]) : st;
	case FORM_PART_ONE_POST:
		editor_forget_persons(&f->plan, 0);
		f->one_post = FORM_UNSAID;
		return ST_OK;
	case FORM_PART_UNOPPOSED:
		f->needs_vote = FORM_UNSAID;
		return ST_OK;
	case FORM_PART_BALLOT:
		while ((st = editor_ballot(f, true)) == ST_AGAIN && f->plan.contests == 0)
			continue;
		return st;
	case FORM_PART_OFFICER:
		return ask_officer(f, 0);
	case FORM_PART_REGISTRAR:
		return ask_registrar(f);
	case FORM_PART_TRUSTEES:
		return (st = ask_trustees(f, 0)) != ST_OK ? st : form_ask_rest(f, f->has_machines);
	case FORM_PART_MACHINES:
		return ask_machines(f, 0);
	case FORM_PART_FINISH:
		return ask_finish(f, 0);
	case FORM_PART_MINIMUM:
		return ask_minimum(f);
	case FORM_PART_WEBSITE:
		return form_ask_website(f);
	case FORM_PART_LATE:
		return ask_late(f);
	case FORM_PART_PAPER_RECORD:
		return ask_paper_record(f);
	}
	return ST_OK;
}
