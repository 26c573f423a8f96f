/*
 * form_ask.c: terminal prompts for the settings that an election form lacks, and for corrections.
 */
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/base/file.h"
#include "common/desk/answer.h"
#include "common/desk/people.h"
#include "common/desk/saved_answers.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FINISH_DEFAULT = 15, FINISH_MAX = 120, MINIMUM_MAX = 1000000 };

#define KEEP_LIST WORDS(". To keep the list, or to correct single names, press Enter")

/* --- prompts for texts and lists ------------------------------------------------------------- */

/* Prompts until the answer is valid text for a ballot. If may_end is set, an empty answer is
 * accepted and returned as "". Returns NULL if the user aborts. */
static const char *ask_text(struct form *f, bool may_end, const char *question)
{
	char line[TALK_LINE];

	while (talk_ask(line, "%s", talk_word(question)) == ST_OK) {
		if (line[0] == '\0' && may_end)
			return "";
		if (line[0] != '\0' && strpbrk(line, "\t") == NULL &&
		    text_check(line, strlen(line), LIMIT_TEXT_BYTES) == ST_OK)
			return arena_text(&f->plan.arena, line);
		talk_say(TALK_PLAIN, "%s", line[0] == '\0' ? talk_word("Please type an answer.") :
		         talk_word("This text is too long, or contains a character that cannot be "
		                   "displayed."));
	}
	return NULL;
}

/* Asks for a telephone number, which must have at least three digits. Returns "" if the user gives
 * none, and NULL if the user aborts. */
static const char *ask_phone(struct form *f)
{
	enum { DIGITS = 3 };
	const char *text;
	unsigned int digits;

	do {
		text = ask_text(f, true, WORDS("Your telephone number, for the others"));
		digits = 0;
		for (const char *c = text; c != NULL && *c != '\0'; c++)
			digits += *c >= '0' && *c <= '9';
		if (text != NULL && text[0] != '\0' && digits < DIGITS)
			talk_say(TALK_WAIT, "That is not a telephone number. If you do not have one, press "
			         "Enter.");
	} while (text != NULL && text[0] != '\0' && digits < DIGITS);
	return text;
}

struct list {
	const char **text;
	size_t size;             /* stride between entries, in bytes */
	unsigned int max;
	unsigned int least;
	const char *first;       /* prompts for the first entry and for later ones */
	const char *next;
	bool may_keep;           /* an empty first answer keeps the existing list */
};

static const char **text_at(const struct list *l, unsigned int index)
{
	return (const char **)(void *)((char *)l->text + index * l->size);
}

/* True if the name is the keyword "free place", which stands for a placeholder candidate. */
static bool is_placeholder(const char *name)
{
	char word[FOLD_BYTES];

	form_word(word, name);
	return strcmp(word, FORM_FREE) == 0;
}

/* Returns true, and warns the user, if name duplicates one of the first count entries. Placeholder
 * candidates may repeat. */
static bool is_named(const struct list *l, unsigned int count, const char *name)
{
	for (unsigned int i = 0; i < count && !is_placeholder(name); i++)
		if (fold_is_same(*text_at(l, i), name)) {
			talk_say(TALK_WAIT, "You have named %s already.", name);
			return true;
		}
	return false;
}

/* Shows the texts of a list, and lets the user retype single ones. */
static enum status correct_list(struct form *f, unsigned int count, const struct list *l)
{
	for (;;) {
		const char *text, *before;
		unsigned int chosen;
		enum status st;

		for (unsigned int i = 0; i < count; i++)
			talk_say(TALK_LIST, "%u  %s", i + 1, *text_at(l, i));
		st = talk_choose(&chosen, count, "To correct one of these names, type its number. If all "
		                 "are correct, press Enter");
		if (st != ST_OK || chosen == 0)
			return st;
		before = *text_at(l, chosen - 1);
		*text_at(l, chosen - 1) = "";   /* a change of case must not count as a duplicate */
		text = ask_text(f, false, WORDS("Type the correct name"));
		*text_at(l, chosen - 1) = text == NULL || is_placeholder(text) || is_named(l, count, text) ?
		                          before : text;
		if (text == NULL)
			return ST_DENIED;
	}
}

/* Reads entries until an empty answer or until the list is full. *count is 0 if the user keeps the
 * existing list. */
static enum status ask_list(struct form *f, unsigned int *count, const struct list *l)
{
	char question[TALK_LINE];

	for (*count = 0; *count < l->max; (*count)++) {
		const bool may_keep = l->may_keep && *count == 0;
		const char *text;

		(void)snprintf(question, sizeof(question), "%s%s",
		               talk_word(*count == 0 ? l->first : l->next),
		               may_keep ? talk_word(KEEP_LIST) :
		               *count >= l->least ? talk_word(". If there are no more, press Enter") : "");
		do
			text = ask_text(f, may_keep || *count >= l->least, question);
		while (text != NULL && is_named(l, *count, text));
		if (text == NULL)
			return ST_DENIED;
		if (text[0] == '\0')
			break;
		*text_at(l, *count) = text;
	}
	return ST_OK;
}

/* --- the ballot ------------------------------------------------------------------------------ */

static enum status ask_ranking(struct plan_contest *c, unsigned int names)
{
	unsigned int seats = 0;
	bool is_ranked, is_compared = false;
	enum status st = answer_order(&is_ranked, names, PLAN_RANKED_MAX);

	if (st == ST_OK && is_ranked)
		st = answer_compared(&is_compared, names);
	if ((c->ranked = plan_default_rule(is_ranked, is_compared)) == NULL || st != ST_OK)
		return st;
	st = talk_choose(&seats, names - 1, "How many of them are to be elected? For one press Enter");
	c->max = seats == 0 ? 1 : seats;
	return st;
}

static void split_placeholders(struct plan_contest *c, unsigned int count)
{
	c->options = 0;
	for (unsigned int i = 0; i < count; i++)
		if (!is_placeholder(c->option[i].name.in[0]))
			c->option[c->options++] = c->option[i];
	c->spares = (uint16_t)(count - c->options);
}

/* Asks for names for placeholder candidates until the contest has one named candidate, or two if it
 * is ranked. Voters must be able to vote even if no placeholder is filled later (formats-files.md
 * 2.14). */
static enum status require_names(struct form *f, struct plan_contest *c, const struct list *names)
{
	while (c->options < (c->ranked != NULL ? 2 : 1)) {
		const char *name = ask_text(f, false, WORDS("There are too few candidates. Type a name for "
		                                            "one of the free places"));

		if (name == NULL)
			return ST_DENIED;
		if (is_placeholder(name)) {
			talk_say(TALK_WAIT, "A name is needed here, so that voters have a choice even if "
			         "nobody else stands.");
		} else if (!is_named(names, c->options, name)) {
			c->option[c->options++].name.in[0] = name;
			c->spares--;
		}
	}
	return ST_OK;
}

static enum status ask_contest(struct form *f, struct plan_contest *c)
{
	const struct list names = { .text = &c->option[0].name.in[0], .size = sizeof(c->option[0]),
	                            .max = LIMIT_OPTIONS, .least = 2,
	                            .first = c->options > 0 ? WORDS("First name on the ballot") :
	                                     WORDS("First name on the ballot (or answer, such as Yes)"),
	                            .next = WORDS("Next name"), .may_keep = c->options > 0 };
	unsigned int count = 0, max = 0;
	enum status st = ask_list(f, &count, &names);

	if (st != ST_OK || count == 0)
		return st == ST_OK ? correct_list(f, c->options, &names) : st;
	c->may_be_equal = false;
	split_placeholders(c, count);
	if (st != ST_OK || (st = ask_ranking(c, count)) != ST_OK ||
	    (st = require_names(f, c, &names)) != ST_OK || c->ranked != NULL)
		return st;
	if (count > 2)
		st = talk_choose(&max, count - 1, "How many of them may each voter choose? If it is one, "
		                 "press Enter");
	c->max = max == 0 ? 1 : max;
	return st;
}

/* Asks for new contests and appends them to the existing ones. */
static enum status ask_contests(struct form *f)
{
	struct plan *p = &f->plan;
	const struct list titles = { .text = &p->contest[0].title.in[0],
	                             .size = sizeof(p->contest[0]) };
	enum status st = ST_OK;

	while (st == ST_OK && p->contests < LIMIT_CONTESTS) {
		struct plan_contest *c = &p->contest[p->contests];
		const char *title;

		do
			title = ask_text(f, p->contests > 0, p->contests == 0 ? WORDS("What do you vote on?") :
			                 WORDS("What else do you vote on? If there is nothing more, press "
			                       "Enter"));
		while (title != NULL && is_named(&titles, p->contests, title));
		if (title == NULL || title[0] == '\0')
			return title == NULL ? ST_DENIED : ST_OK;
		*c = (struct plan_contest){ .title.in[0] = title };
		st = ask_contest(f, c);
		p->contests++;
	}
	return st;
}

/* Asks for one contest again. An empty title deletes it, unless it is the only one. */
static enum status ask_contest_again(struct form *f, uint16_t index)
{
	struct plan *p = &f->plan;
	struct plan_contest *c = &p->contest[index];
	const char *title = ask_text(f, p->contests > 1, p->contests > 1 ?
	                             WORDS("What do you vote on? To leave this question out, press "
	                                   "Enter") : WORDS("What do you vote on?"));
	enum status st;

	if (title == NULL)
		return ST_DENIED;
	if (title[0] == '\0') {
		p->contests--;
		memmove(c, c + 1, (size_t)(p->contests - index) * sizeof(*c));
		return ST_OK;
	}
	c->title = (struct manifest_text){ .in[0] = title };
	if ((st = ask_contest(f, c)) != ST_OK)
		return st;
	c->id[0] = '\0';   /* ids are derived from the texts again */
	for (unsigned int i = 0; i < LIMIT_OPTIONS; i++)
		c->option[i].id[0] = '\0';
	return ST_OK;
}

/* --- people ---------------------------------------------------------------------------------- */

/* Warns if a trustee is also a candidate. This is allowed, but the officer should be aware of
 * it. */
static void warn_if_candidate(const struct plan *p, const char *trustee)
{
	for (uint16_t i = 0; i < p->contests; i++)
		for (uint16_t k = 0; k < p->contest[i].options; k++)
			if (fold_is_same(p->contest[i].option[k].name.in[0], trustee)) {
				talk_say(TALK_WAIT, "%s is a candidate and should not also be a trustee.",
				         trustee);
				return;
			}
}

/* Lets the user correct names in one list: first the trustees, then the other people who run their
 * servers. */
static enum status correct_trustees(struct form *f, const struct list *trustees)
{
	const char *name[2 * LIMIT_TRUSTEES] = { NULL };
	const struct list all = { .text = name, .size = sizeof(name[0]) };
	unsigned int server[LIMIT_TRUSTEES] = { 0 }, count = f->trustees;
	enum status st;

	for (unsigned int i = 0; i < f->trustees; i++)
		name[i] = *text_at(trustees, i);
	for (unsigned int i = 0; i < f->trustees && f->has_machines; i++) {
		for (server[i] = 0; server[i] < count; server[i]++)
			if (strcmp(name[server[i]], f->trustee[i].server) == 0)
				break;
		if (server[i] == count)
			name[count++] = f->trustee[i].server;
	}
	st = correct_list(f, count, &all);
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
	               talk_word(KEEP_LIST));
	if (saved_answers_find(answer, question))
		return answer[0] != '\0';
	saved_answers_add(question, "");
	return false;
}

static enum status ask_trustees(struct form *f)
{
	const struct list names = { .text = &f->trustee[0].name, .size = sizeof(f->trustee[0]),
	                            .max = LIMIT_TRUSTEES, .least = f->plan.rehearsal ? 1 : 2,
	                            .first = WORDS("First trustee"), .next = WORDS("Next trustee"),
	                            .may_keep = f->trustees > 0 };
	unsigned int count = 0;
	enum status st;

	if (f->has_keys)
		return was_retyped() ? ST_OK : correct_trustees(f, &names);
	talk_gap();
	talk_say(TALK_PLAIN, "The trustees count the votes together. Choose three or more people who "
	         "are independent of each other and are not candidates.");
	if ((st = ask_list(f, &count, &names)) != ST_OK || count == 0)
		return st == ST_OK ? correct_trustees(f, &names) : st;
	f->trustees = (uint16_t)count;
	f->plan.threshold = 0;
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		f->trustee[i] = (struct form_person){ .name = i < count ? f->trustee[i].name : NULL };
	for (unsigned int i = 0; i < count; i++)
		warn_if_candidate(&f->plan, f->trustee[i].name);
	if (count == 2)
		talk_say(TALK_WAIT, "Both trustees are needed for the count: if either loses their key, "
		         "there will be no result. With three trustees, any two are enough.");
	return st;
}

/* Asks who runs each trustee's server, unless the form already names somebody for any of them. By
 * default, trustees run their own. */
static enum status ask_servers(struct form *f)
{
	bool is_known = false;

	for (unsigned int i = 0; i < f->trustees; i++)
		is_known = is_known || (f->trustee[i].server != NULL && f->trustee[i].server[0] != '\0');
	if (!is_known)
		talk_say(TALK_PLAIN, "Each trustee has a server. Who runs it?");
	for (unsigned int i = 0; i < f->trustees; i++) {
		struct form_person *t = &f->trustee[i];
		char question[TALK_LINE];

		(void)snprintf(question, sizeof(question),
		               talk_word("For %s: type a name, or press Enter if they run it themselves"),
		                         t->name);
		if (!is_known && (t->server = ask_text(f, true, question)) == NULL)
			return ST_DENIED;
		if (t->server == NULL || t->server[0] == '\0')
			t->server = t->name;
	}
	return ST_OK;
}

static enum status ask_machines(struct form *f)
{
	const struct list places = { .text = &f->machine[0], .size = sizeof(f->machine[0]),
	                             .max = FORM_MACHINES, .least = 1,
	                             .first = WORDS("Where will the first voting machine be?"),
	                             .next = WORDS("And the next one") };
	unsigned int count = 0;
	bool is_settled = f->machines > 0 || f->plan.remote.gateways_len > 0;
	enum status st = is_settled ? ST_OK : ask_list(f, &count, &places);

	f->machines = f->machines > 0 ? f->machines : (uint16_t)count;
	for (uint16_t i = 0; i < f->plan.remote.gateways_len; i++)
		talk_say(TALK_PLAIN, "Voters can vote on their own phone or computer at %s.",
		         f->plan.remote.gateways[i]);
	return st;
}

static enum status ask_finish(struct form *f)
{
	char line[TALK_LINE];
	unsigned long minutes = FINISH_DEFAULT;
	enum status st;

	while ((st = talk_ask(line, "After the polls close, how many minutes do voters get to finish "
	                      "voting? For %d minutes, press Enter", FINISH_DEFAULT)) == ST_OK &&
	       line[0] != '\0' && (!talk_number(&minutes, line, "m") || minutes > FINISH_MAX)) {
		talk_say(TALK_PLAIN, "Please type a number from 0 to %d.", FINISH_MAX);
		minutes = FINISH_DEFAULT;
	}
	if (st != ST_OK)
		return st;
	f->plan.finish_minutes = (uint32_t)minutes;
	f->plan.has_finish = true;
	return ST_OK;
}

static enum status ask_minimum(struct form *f)
{
	unsigned int votes;
	enum status st;

	talk_say(TALK_PLAIN, "With very few votes, a result would show how people voted. Below the "
	         "minimum, no result is ever published.");
	st = talk_choose(&votes, MINIMUM_MAX, "Type the minimum number of votes. To keep it, press "
	                 "Enter");
	if (st == ST_OK && votes > 0)
		f->plan.publish_min = votes;
	return st;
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

/* Writes an empty form to the user's home folder, unless that file exists, and prints its path. */
static void make_form(void)
{
	char path[TALK_LINE] = "~/election.xlsx";
	uint8_t *bytes;
	size_t len;
	enum status st = form_empty(&bytes, &len, words_user_language());

	answer_file(path, NULL);
	if (st == ST_OK)
		st = file_write(path, bytes, len, FILE_NEW, FILE_PUBLIC);
	free(bytes);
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
		if ((st = ask_name_or_file(f, line)) != ST_OK)
			return st;
		if (fold_is_same(line, "form") || fold_is_same(line, talk_word("form"))) {
			make_form();
		} else if (is_file(path, line) && !file_is_there(path)) {
			talk_say(TALK_PLAIN, "That file was not found.");
		} else if (is_file(path, line)) {
			if ((st = form_read(f, path, fault)) != ST_OK ||
			    (st = findings_judge(&f->found, path, fault)) != ST_OK)
				return st;
			f->is_file = true;
			(void)snprintf(f->file, sizeof(f->file), "%s", path);
		} else if (line[0] != '\0' && text_check(line, strlen(line), LIMIT_TEXT_BYTES) == ST_OK) {
			f->plan.title.in[0] = arena_text(&f->plan.arena, line);
			if (f->plan.languages == 0)
				f->plan.language[f->plan.languages++] = words_user_language();
		} else {
			talk_say(TALK_PLAIN, "Please type a name.");
		}
	}
	return ST_OK;
}

enum status form_ask_rest(struct form *f, bool with_machines)
{
	enum status st = f->plan.contests > 0 ? ST_OK : ask_contests(f);

	f->has_machines = with_machines;
	if (st == ST_OK && f->officer.name[0] == '\0' &&
	    ((f->officer.name = ask_text(f, false, WORDS("Your own name"))) == NULL ||
	     (f->officer.phone = ask_phone(f)) == NULL))
		st = ST_DENIED;
	if (st == ST_OK && f->registrar.name[0] == '\0' &&
	    (f->registrar.name = ask_text(f, false, WORDS("Who keeps the list of voters?"))) == NULL)
		st = ST_DENIED;
	if (st == ST_OK && fold_is_same(f->registrar.name, talk_word("me")))
		f->registrar.name = f->officer.name;
	if (st == ST_OK && f->trustees == 0)
		st = ask_trustees(f);
	if (st != ST_OK || !with_machines)
		return st;
	if ((st = ask_servers(f)) != ST_OK || (st = ask_machines(f)) != ST_OK)
		return st;
	return f->plan.has_finish ? ST_OK : ask_finish(f);
}

enum status form_ask_again(struct form *f, enum form_part part, uint16_t contest)
{
	struct plan *p = &f->plan;
	const char *text;
	enum status st;

	p->units = p->styles = 0;   /* form_complete derives districts and styles again */
	switch (part) {
	case FORM_PART_NAME:
		if ((text = ask_text(f, false, WORDS("What is the election called?"))) != NULL)
			p->title.in[0] = text;
		return text == NULL ? ST_DENIED : ST_OK;
	case FORM_PART_CONTEST:
		return ask_contest_again(f, contest);
	case FORM_PART_MORE:
		return ask_contests(f);
	case FORM_PART_OFFICER:
		f->officer.name = "";
		break;
	case FORM_PART_REGISTRAR:
		f->registrar.name = "";
		break;
	case FORM_PART_TRUSTEES:
		return (st = ask_trustees(f)) != ST_OK || f->trustee[0].server != NULL ? st :
		       form_ask_rest(f, f->has_machines);
	case FORM_PART_MACHINES:
		f->machines = 0;
		break;
	case FORM_PART_FINISH:
		p->has_finish = false;
		break;
	case FORM_PART_MINIMUM:
		return ask_minimum(f);
	}
	return form_ask_rest(f, f->has_machines);
}
