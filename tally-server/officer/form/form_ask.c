/*
 * form_ask.c: terminal prompts for the settings that an election form lacks, and for corrections.
 */
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_impl.h"

#include "common/base/file.h"
#include "common/define/defaults.h"
#include "common/desk/people.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/prompt/saved_answers.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_late.h"
#include "tally-server/officer/form/form_paper_record.h"
#include "tally-server/officer/form/form_prompts.h"
#include "tally-server/officer/form/form_slate.h"
#include "tally-server/officer/form/form_website.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { FINISH_MAX = 120, MINIMUM_MAX = 1000000 };
enum { TRUSTEES_USUAL = 4 }; /* the fewest whose nodes can go on without one of them */

/* --- the ballot ------------------------------------------------------------------------------ */

/* Sets c->ranked, to NULL if voters choose.  Enter keeps a ranking and its rule. */
static enum status ask_method(struct plan_contest *c)
{
	const unsigned int names = (unsigned int)c->options + c->spares;
	const bool may_keep = c->ranked != NULL && names > 2 &&
	                      names <= (plan_is_compared(c) ? PLAN_COMPARED_MAX : PLAN_RANKED_MAX);
	bool is_ranked = false, is_compared = false, is_changed = !may_keep;
	enum status st = !may_keep ? ST_OK :
	                 answer_word(&is_changed, "Voters rank the names. To keep that, press Enter. "
	                                          "To vote in another way, type [change]");

	if (st != ST_OK || !is_changed)
		return st;
	c->may_be_equal = false;
	st = answer_order(&is_ranked, names, PLAN_RANKED_MAX);
	if (st == ST_OK && is_ranked)
		st = answer_compared(&is_compared, names);
	c->ranked = plan_default_rule(is_ranked, is_compared);
	return st;
}

static void split_placeholders(struct plan_contest *c, unsigned int count)
{
	c->options = 0;
	for (unsigned int i = 0; i < count; i++)
		if (!form_is_placeholder(c->option[i].name.in[0]))
			c->option[c->options++] = c->option[i];
	c->spares = (uint16_t)(count - c->options);
}

/* Asks for names for placeholder candidates until the contest has one named candidate, or two if it
 * is ranked. Voters must be able to vote even if no placeholder is filled later (formats-files.md
 * 2.14). */
static enum status require_names(struct form *f, struct plan_contest *c,
                                 const struct form_list *names)
{
	while (c->options < (c->ranked != NULL ? 2 : 1)) {
		const char *name = form_ask_text(f, ASK_REQUIRED,
		                                 WORDS("There are too few candidates. Type a name for "
		                                       "one of the free places"));

		if (name == NULL)
			return ST_DENIED;
		if (form_is_placeholder(name)) {
			talk_say(TALK_WAIT, "A name is needed here, so that voters have a choice even if "
			         "nobody else stands.");
		} else if (!form_is_named(names, c->options, name)) {
			c->option[c->options++].name.in[0] = name;
			c->spares--;
		}
	}
	return ST_OK;
}

static struct form_list names_of(struct plan_contest *c)
{
	const bool may_keep = c->options > 0;

	return (struct form_list){
		.text = &c->option[0].name.in[0],
		.size = sizeof(c->option[0]),
		.max = LIMIT_OPTIONS,
		.least = 2,
		.first = may_keep ? WORDS("First name on the ballot") :
		                    WORDS("First name on the ballot (or answer, such as Yes)"),
		.next = WORDS("Next name"),
		.may_keep = may_keep,
		.may_be_short = true
	};
}

/* Asks how voters vote.  `seats` is 0 for a poll.  If is_brief, they choose one name per seat.
 * Enter keeps c->max, unless that is 0. */
static enum status ask_voting(struct form *f, struct plan_contest *c, unsigned int seats,
                              bool is_brief)
{
	const unsigned int count = (unsigned int)c->options + c->spares;
	const struct form_list names = names_of(c);
	unsigned int max = c->max > 0 && c->max < count ? c->max : seats;
	enum status st = ask_method(c);

	if (c->ranked != NULL && seats > 0)
		max = seats;
	else if (st == ST_OK && c->ranked != NULL)
		st = form_choose(&max, count - 1,
		                 max > 1 ? WORDS("How many seats does \"%s\" have? For %u, press Enter") :
		                           WORDS("How many of them are to be elected? For one press Enter"),
		                 c->title.in[0]);
	if (st == ST_OK)
		st = require_names(f, c, &names);
	if (st == ST_OK && c->ranked == NULL && MAX(seats, max) > 1)
		st = form_choose_unless(is_brief, &max, count - 1,
		                        WORDS("How many of them may each voter choose in "
		                              "\"%s\"? For %u, press Enter"),
		                        c->title.in[0]);
	else if (st == ST_OK && c->ranked == NULL && count > 2)
		st = form_choose_unless(is_brief, &max, count - 1,
		                        WORDS("How many of them may each voter choose? If it is one, "
		                              "press Enter"),
		                        "");
	c->max = max == 0 ? 1 : max;
	return st;
}

static enum status ask_post(struct form *f, struct plan_contest *c, bool is_brief,
                            const struct plan_rules *before)
{
	const unsigned int count = (unsigned int)c->options + c->spares;
	const struct form_list names = names_of(c);
	unsigned int seats = before != NULL && before->seats > 0 ? before->seats : 1;
	enum status st = form_choose(&seats, LIMIT_OPTIONS,
	                             WORDS("How many seats does \"%s\" have? "
	                                   "For %u, press Enter"),
	                             c->title.in[0]);

	c->rules.seats = seats;
	if (before == NULL || seats != before->seats)
		c->max = 0;
	if (count <= seats) {
		c->max = MAX(count, 1);
		c->ranked = NULL;
	}
	if (st == ST_OK && count <= seats && before != NULL && before->needed != NEEDED_MOST)
		talk_say(TALK_WAIT, "This post is now unopposed, so its majority was dropped. If you add "
		                    "names later, set it again.");
	if (st != ST_OK || count <= seats)
		return st == ST_OK && c->spares > 0 ? require_names(f, c, &names) : st;
	if ((st = ask_voting(f, c, seats, is_brief)) != ST_OK || c->ranked != NULL)
		return st;
	return form_ask_majority(c, NEEDED_MOST, before);
}

static void forget_ids(struct plan_contest *c)
{
	for (unsigned int i = 0; i < LIMIT_OPTIONS; i++)
		c->option[i].id[0] = '\0';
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

/* The answer that Enter gives, and that the prompt shows. */
static enum plan_kind suggest_kind(const struct plan_contest *c)
{
	if (c->kind != PLAN_UNSAID)
		return c->kind;
	return form_is_post(c) ? PLAN_POST : PLAN_MOTION;
}

/* Asks what kind of question it is, and then how it is decided. */
static enum status ask_rules(struct form *f, struct plan_contest *c)
{
	const bool is_brief = f->workflow == FORM_NETWORK && c->kind == PLAN_UNSAID;
	const struct plan_rules rules = c->rules, *before;
	enum plan_kind kind = suggest_kind(c);
	enum status st = ST_OK;

	if (c->options + c->spares < 2)
		kind = PLAN_POST;
	else if ((st = form_ask_kind(&kind, c, is_brief && form_is_plain_motion(c))) != ST_OK)
		return st;
	before = kind == c->kind ? &rules : NULL;
	if (kind != PLAN_POLL || c->kind == PLAN_POST || c->kind == PLAN_MOTION) {
		c->rules.seats = c->rules.min_votes = 0;
		c->rules.has_needed = false;
		c->rules.needed = NEEDED_MOST;
		c->rules.needed_of = BASE_VOTES;
	}
	if (kind != c->kind && c->kind != PLAN_UNSAID)
		c->max = 0;
	c->kind = kind;
	if (kind != PLAN_POST)
		c->rules.reopen = 0;
	forget_ids(c);
	if (kind == PLAN_POST)
		drop_numbers(c);
	return kind == PLAN_MOTION ? form_ask_motion(c, is_brief, before) :
	       kind == PLAN_POST   ? ask_post(f, c, is_brief, before) :
	                             ask_voting(f, c, 0, false);
}

static enum status ask_contest(struct form *f, struct plan_contest *c)
{
	const struct form_list names = names_of(c);
	unsigned int count = 0;
	enum status st = form_ask_list(f, &count, &names);

	if (c->kind != PLAN_MOTION)
		forget_ids(c); /* they are derived from the names again */
	if (st != ST_OK || (count == 0 && names.may_keep))
		return st == ST_OK ? form_correct_list(f, c->options, &names) : st;
	c->is_uncontested = false;
	c->rules.reopen = 0; /* form_settle_meaning asks again */
	split_placeholders(c, count);
	return ask_rules(f, c);
}

/* Asks for new contests and appends them to the existing ones. */
static enum status ask_contests(struct form *f)
{
	struct plan *p = &f->plan;
	const struct form_list titles = { .text = &p->contest[0].title.in[0],
		                              .size = sizeof(p->contest[0]) };
	enum status st = ST_OK;

	if (p->contests == 0 && !platform()->has_desktop)
		talk_say(TALK_PLAIN, "Type each post or question, and then its candidates or answers. If a "
		                     "post has one candidate or none, press Enter when there are no more.");
	else if (p->contests == 0)
		talk_say(TALK_PLAIN,
		         "Type each post or question, and then its candidates or answers. You "
		         "can paste a list with one name on each line. If a post has one candidate or "
		         "none, press Enter when there are no more.");
	while (st == ST_OK && p->contests < LIMIT_CONTESTS) {
		struct plan_contest *c = &p->contest[p->contests];
		const char *title;

		do
			title =
				form_ask_text(f, p->contests > 0 ? ASK_MAY_END : ASK_REQUIRED,
			                  p->contests == 0 ?
			                      WORDS("What do you vote on?") :
			                      WORDS("What else do you vote on? If there is nothing more, press "
			                            "Enter"));
		while (title != NULL && form_is_named(&titles, p->contests, title));
		if (title == NULL || title[0] == '\0')
			return title == NULL ? ST_DENIED : ST_OK;
		*c = (struct plan_contest){ .title.in[0] = title };
		st = ask_contest(f, c);
		p->contests++;
	}
	return st;
}

/* Returns "" to delete the contest, which the only one cannot be, and NULL if the user aborts. */
static const char *ask_title_again(struct form *f, const char *before)
{
	const bool is_only = f->plan.contests == 1;
	const char *title;
	bool removes = false;

	title = form_ask_text(f, ASK_MAY_END,
	                      is_only ? WORDS("What do you vote on? To keep the title, press Enter") :
	                                WORDS("What do you vote on? To keep the title, or to remove "
	                                      "the question, press Enter"));
	if (title == NULL || title[0] != '\0')
		return title;
	if (!is_only &&
	    answer_word(&removes, "To keep \"%s\", press Enter. To remove it, type [remove]", before) !=
	        ST_OK)
		return NULL;
	return removes ? "" : before;
}

static enum status ask_contest_again(struct form *f, uint16_t index)
{
	struct plan *p = &f->plan;
	struct plan_contest *c = &p->contest[index];
	const char *title = ask_title_again(f, c->title.in[0]);

	if (title == NULL)
		return ST_DENIED;
	if (title[0] == '\0') {
		p->contests--;
		memmove(c, c + 1, (size_t)(p->contests - index) * sizeof(*c));
		return ST_OK;
	}
	if (title != c->title.in[0]) {
		c->title = (struct manifest_text){ .in[0] = title };
		c->id[0] = '\0'; /* it is derived from the title again */
	}
	return ask_contest(f, c);
}

/* What was said about the candidates from this contest on must be asked again. */
static void forget_persons(struct plan *p, uint16_t first)
{
	for (struct plan_contest *c = p->contest + first; c < p->contest + p->contests; c++)
		for (unsigned int i = 0; i < LIMIT_OPTIONS; i++)
			c->option[i].same_as = NULL;
}

/* --- people ---------------------------------------------------------------------------------- */

/* Asks for a telephone number, which must have at least three digits. Returns "" if the user gives
 * none, and NULL if the user aborts. */
static const char *ask_phone(struct form *f, unsigned int how)
{
	enum { DIGITS = 3 };
	const char *text;
	unsigned int digits;

	do {
		text = form_ask_text(f, how | ASK_MAY_END, WORDS("Your telephone number, for the others"));
		digits = 0;
		for (const char *c = text; c != NULL && *c != '\0'; c++)
			digits += *c >= '0' && *c <= '9';
		if (text != NULL && text[0] != '\0' && digits < DIGITS)
			talk_say(TALK_WAIT, "That is not a telephone number. If you do not have one, press "
			                    "Enter.");
	} while (text != NULL && text[0] != '\0' && digits < DIGITS);
	return text;
}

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
static enum status correct_trustees(struct form *f)
{
	const char *name[2 * LIMIT_TRUSTEES] = { NULL };
	const struct form_list all = { .text = name, .size = sizeof(name[0]) };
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
	st = form_correct_list(f, count, &all);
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
	               talk_word(FORM_KEEP_LIST));
	if (saved_answers_find(answer, question))
		return answer[0] != '\0';
	saved_answers_add(question, "");
	return false;
}

void form_warn_of_few_trustees(const struct form *f)
{
	if (f->trustees < TRUSTEES_USUAL)
		talk_say(TALK_WAIT,
		         "With fewer than four trustees, all their servers must run until the "
		         "end. If one of these computers is lost, the election must be held again.");
}

/* Adds to the first `count` trustees, or keeps the list if it has any and none is typed. */
static enum status add_trustees(struct form *f, unsigned int count, const struct form_list *names)
{
	const unsigned int first = count;
	const enum status st = form_ask_list(f, &count, names);

	if (st != ST_OK || count == 0)
		return st == ST_OK ? correct_trustees(f) : st;
	f->trustees = (uint16_t)count;
	f->plan.threshold = count > first ? 0 : f->plan.threshold;
	f->accepts_few_trustees = false;
	for (unsigned int i = first; i < LIMIT_TRUSTEES; i++)
		f->trustee[i] = (struct form_person){ .name = i < count ? f->trustee[i].name : NULL };
	for (unsigned int i = first; i < count; i++)
		warn_if_candidate(&f->plan, f->trustee[i].name);
	return ST_OK;
}

static struct form_list trustees_of(struct form *f)
{
	return (struct form_list){ .text = &f->trustee[0].name,
		                       .size = sizeof(f->trustee[0]),
		                       .max = LIMIT_TRUSTEES,
		                       .least = f->plan.rehearsal ? 1 : 2,
		                       .first = WORDS("First trustee"),
		                       .next = WORDS("Next trustee"),
		                       .me = f->officer.name,
		                       .may_keep = f->trustees > 0 };
}

static enum status ask_trustees(struct form *f)
{
	const struct form_list names = trustees_of(f);
	enum status st;

	if (f->has_keys)
		return was_retyped() ? ST_OK : correct_trustees(f);
	talk_gap();
	talk_say(TALK_PLAIN,
	         "The trustees count the votes together. Choose four people, or more, who "
	         "are independent of each other and are not candidates. With four, the election goes "
	         "on if one of their computers fails. For yourself, type me.");
	if ((st = add_trustees(f, 0, &names)) == ST_OK && f->trustees == 2)
		talk_say(TALK_WAIT, "Both trustees are needed for the count: if either loses their key, "
		                    "there will be no result.");
	if (st == ST_OK && f->workflow != FORM_NETWORK)
		form_warn_of_few_trustees(f);
	return st;
}

/* Asks for more trustees until there are enough, or the organiser accepts the risk. */
static enum status confirm_trustees(struct form *f)
{
	const struct form_list names = trustees_of(f);
	enum status st = ST_OK;

	if (f->trustees == 1) {
		talk_say(TALK_WAIT, "A single trustee could read every vote, so name at least one more.");
		st = add_trustees(f, 1, &names);
	}
	while (st == ST_OK && f->trustees < TRUSTEES_USUAL && !f->accepts_few_trustees) {
		st = answer_word(&f->accepts_few_trustees,
		                 "You have named fewer than four trustees. If "
		                 "one of these computers is lost, the election must be held again. To "
		                 "name more trustees, press Enter. To accept that risk, type [yes]");
		if (st == ST_OK && !f->accepts_few_trustees)
			st = add_trustees(f, f->trustees, &names);
	}
	return st;
}

/* Asks who runs each trustee's server, unless the form already names somebody for any of them. By
 * default, trustees run their own. */
static enum status ask_servers(struct form *f)
{
	bool is_known = f->workflow == FORM_NETWORK;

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
		if (!is_known && (t->server = form_ask_text(f, ASK_MAY_END, question)) == NULL)
			return ST_DENIED;
		if (f->workflow == FORM_NETWORK || t->server == NULL || t->server[0] == '\0')
			t->server = t->name;
	}
	return ST_OK;
}

static enum status ask_machines(struct form *f)
{
	const struct form_list places = { .text = &f->machine[0],
		                              .size = sizeof(f->machine[0]),
		                              .max = FORM_MACHINES,
		                              .least = 1,
		                              .first = WORDS("Where will the first voting machine be?"),
		                              .next = WORDS("And the next one") };
	unsigned int count = 0;
	bool is_settled = f->machines > 0 || f->plan.remote.gateways_len > 0;
	enum status st = is_settled ? ST_OK : form_ask_list(f, &count, &places);

	f->machines = f->machines > 0 ? f->machines : (uint16_t)count;
	for (uint16_t i = 0; i < f->plan.remote.gateways_len; i++)
		talk_say(TALK_PLAIN, "Voters can vote on their own phone or computer at %s.",
		         f->plan.remote.gateways[i]);
	return st;
}

static enum status ask_finish(struct form *f, unsigned int how)
{
	char line[TALK_LINE], question[TALK_LINE];
	unsigned long minutes = DEFAULT_FINISH_MINUTES;
	enum status st;

	(void)snprintf(question, sizeof(question),
	               talk_word("After the polls close, how many minutes do voters get to finish "
	                         "voting? For %d minutes, press Enter"),
	               DEFAULT_FINISH_MINUTES);
	while ((st = form_ask_line(line, how, question)) == ST_OK && line[0] != '\0' &&
	       (!talk_number(&minutes, line, "m") || minutes > FINISH_MAX)) {
		talk_say(TALK_PLAIN, "Please type a number from 0 to %d.", FINISH_MAX);
		minutes = DEFAULT_FINISH_MINUTES;
	}
	f->plan.finish_minutes = st == ST_OK ? (uint32_t)minutes : f->plan.finish_minutes;
	f->plan.has_finish |= st == ST_OK;
	return st;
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
		} else if (form_clean_answer(line)) {
			f->plan.title.in[0] = arena_text(&f->plan.arena, line);
			if (f->plan.languages == 0)
				f->plan.language[f->plan.languages++] = words_user_language();
		}
	}
	return ST_OK;
}

/* Was this role given as "me"?  Under `kalpis new`, the officer's name means the same. */
static bool is_officer(const struct form *f, const char *name, const char *officer)
{
	return officer[0] != '\0' &&
	       (name == officer || (f->workflow == FORM_NETWORK && strcmp(name, officer) == 0));
}

static enum status ask_officer(struct form *f, unsigned int how_phone)
{
	const char *before = f->officer.name;
	const char *name = form_ask_text(f, ASK_REQUIRED, WORDS("Your own name"));
	const char *phone = name == NULL ? NULL : ask_phone(f, how_phone);

	if (phone == NULL)
		return ST_DENIED;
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

enum status form_ask_rest(struct form *f, bool with_machines)
{
	/* `kalpis new` leaves the settings that have a default to the summary. */
	const unsigned int optional = f->workflow == FORM_NETWORK ? ASK_SKIPPED : ASK_REQUIRED;
	enum status st = f->plan.contests > 0 ? ST_OK : ask_contests(f);

	f->has_machines = with_machines;
	if (st == ST_OK && f->officer.name[0] == '\0')
		st = ask_officer(f, optional);
	if (st == ST_OK && f->registrar.name[0] == '\0' &&
	    (f->registrar.name = form_ask_text(f, ASK_REQUIRED,
	                                       WORDS("Who keeps the list of voters?"))) == NULL)
		st = ST_DENIED;
	if (st == ST_OK && fold_is_same(f->registrar.name, talk_word("me")))
		f->registrar.name = f->officer.name;
	if (st == ST_OK && f->trustees == 0)
		st = ask_trustees(f);
	if (st == ST_OK && f->workflow == FORM_NETWORK && !f->has_keys && !f->plan.rehearsal)
		st = confirm_trustees(f);
	if (st != ST_OK || !with_machines)
		return st;
	if ((st = ask_servers(f)) != ST_OK || (st = ask_machines(f)) != ST_OK)
		return st;
	return f->plan.has_finish ? ST_OK : ask_finish(f, optional);
}

enum status form_ask_again(struct form *f, enum form_part part, uint16_t contest)
{
	struct plan *p = &f->plan;
	const char *text;
	enum status st;

	p->units = p->styles = 0;   /* form_complete derives districts and styles again */
	switch (part) {
	case FORM_PART_NAME:
		if ((text = form_ask_text(f, ASK_REQUIRED, WORDS("What is the election called?"))) != NULL)
			p->title.in[0] = text;
		return text == NULL ? ST_DENIED : ST_OK;
	case FORM_PART_CONTEST:
		forget_persons(p, contest);
		return ask_contest_again(f, contest);
	case FORM_PART_RULES:
		forget_persons(p, contest);
		return ask_rules(f, &p->contest[contest]);
	case FORM_PART_ONE_POST:
		forget_persons(p, 0);
		f->one_post = FORM_UNSAID;
		return ST_OK;
	case FORM_PART_UNOPPOSED:
		f->needs_vote = FORM_UNSAID;
		return ST_OK;
	case FORM_PART_MORE:
		return ask_contests(f);
	case FORM_PART_OFFICER:
		return ask_officer(f, ASK_REQUIRED);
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
		return ask_finish(f, ASK_REQUIRED);
	case FORM_PART_MINIMUM:
		return ask_minimum(f);
	case FORM_PART_WEBSITE:
		return form_ask_website(f);
	case FORM_PART_LATE:
		return form_ask_late(f);
	case FORM_PART_PAPER_RECORD:
		return form_ask_paper_record(f);
	}
	return form_ask_rest(f, f->has_machines);
}
