/*
 * terminal_rules.c: the terminal dialogue that opens when the chair selects "More rules" for a
 * question.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/prompt/answer.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/officer/form/form_ask.h"

#include <string.h>

/* --- answers --------------------------------------------------------------------------------- */

/* Asks for a number from min to max. An empty answer keeps *out, unless that is below min. */
static enum status ask_number(uint32_t *out, uint32_t min, uint32_t max, const char *question)
{
	char line[TALK_LINE];
	uint64_t value;
	enum status st;

	while ((st = talk_ask(line, "%s", question)) == ST_OK) {
		if (line[0] == '\0' && *out >= min)
			break;
		if (number_decode(&value, line, strlen(line), max) == ST_OK && value >= min) {
			*out = (uint32_t)value;
			break;
		}
		talk_say(TALK_PLAIN, "Type a whole number from %u to %u, with digits only.", min, max);
	}
	return st;
}

/* Asks for a number with one decimal place, and stores it in tenths. An empty answer gives 0. */
static enum status ask_tenths(uint32_t *out, uint32_t min, uint32_t max, const char *question)
{
	char line[TALK_LINE];
	enum status st;

	*out = 0;
	while ((st = talk_ask(line, "%s", question)) == ST_OK && line[0] != '\0' &&
	       !form_tenths(out, line, min, max))
		talk_say(TALK_PLAIN, "Type a number from %u to %u.%u, with at most one decimal.", min / 10,
		         max / 10, max % 10);
	return st;
}

static void list_names(const struct meeting_question *q)
{
	for (unsigned int i = 0; i < q->names; i++)
		talk_say(TALK_LIST, "%u %s", i + 1, q->name[i]);
}

/* Parses option numbers such as "1 3, 4" into a bit mask. Returns 0 if the text is invalid. */
static uint32_t read_members(const char *text, unsigned int names)
{
	uint32_t members = 0;

	while (*(text += strspn(text, ", ")) != '\0') {
		const size_t len = strcspn(text, ", ");
		uint64_t number;

		if (number_decode(&number, text, len, names) != ST_OK || number == 0)
			return 0;
		members |= 1u << (number - 1);
		text += len;
	}
	return members;
}

/* Asks for a category or party list, and adds it unless its name is left empty. `taken` is the bit
 * mask of options that it must not contain. */
static enum status ask_group(struct meeting_question *q, uint32_t taken, const char *question)
{
	struct meeting_group g = { .max = OUTCOME_UNBOUNDED };
	char line[TALK_LINE];
	enum status st = meeting_ask_name(g.name, sizeof(g.name), true, question);

	if (st != ST_OK || g.name[0] == '\0')
		return st;
	list_names(q);
	while ((st = talk_ask(line, "Who belongs to it? Type their numbers")) == ST_OK) {
		if ((g.members = read_members(line, q->names)) == 0)
			talk_say(TALK_PLAIN, "Type numbers from 1 to %u, with spaces between them.", q->names);
		else if ((g.members & taken) != 0)
			talk_say(TALK_PLAIN, "One of them is already on another list, or in a group with "
			                     "reserved seats.");
		else
			break;
	}
	if (st == ST_OK)
		q->rules.group[q->rules.groups++] = g;
	return st;
}

/* --- the rules ------------------------------------------------------------------------------- */

static enum status ask_category(struct meeting_question *q)
{
	struct meeting_rules *r = &q->rules;
	const unsigned int seats = meeting_rules_seats(r, q->seats, q->names), before = r->groups;
	struct meeting_group *g = &r->group[before];
	uint32_t taken = 0, grouped = 0;
	enum status st;

	for (unsigned int i = 0; i < before; i++) {
		taken |= r->group[i].min > 0 ? r->group[i].members : 0;
		grouped |= r->group[i].members;
	}
	if (before == MEETING_OPTIONS)
		return ST_OK;
	if ((st = ask_group(q, taken, WORDS("What is the group called?"))) != ST_OK ||
	    r->groups == before)
		return st;
	st = ask_number(&g->max, 0, seats, talk_word("How many of them can win at most? For no limit "
	                                             "press Enter"));
	if (st == ST_OK && r->budget == 0 && (g->members & grouped) == 0)
		st = ask_number(&g->min, 0, seats, talk_word("How many seats are reserved for them? For "
		                                             "none press Enter"));
	r->groups -= g->min == 0 && g->max == OUTCOME_UNBOUNDED;
	return st;
}

static enum status ask_lists(struct meeting_question *q)
{
	struct meeting_rules *r = &q->rules;
	uint32_t listed = 0;
	enum status st;

	talk_say(TALK_LIST, "1 D'Hondt");
	talk_say(TALK_LIST, "2 Sainte-Laguë");
	talk_say(TALK_LIST, "3 Hare (largest remainder)");
	r->groups = r->method = r->list_seats = r->first_divisor = 0;
	if ((st = ask_number(&r->method, METHOD_DHONDT, METHOD_HARE,
	                     talk_word("Which method do your rules name?"))) != ST_OK ||
	    (st = ask_number(&r->list_seats, 1, OUTCOME_SEATS_MAX,
	                     talk_word("How many seats are shared among the lists?"))) != ST_OK ||
	    (st = ask_tenths(&r->threshold, 0, OUTCOME_THRESHOLD_MAX,
	                     talk_word("What percentage of the votes does a list need? For no "
	                               "threshold press Enter"))) != ST_OK)
		return st;
	if (r->method == METHOD_SAINTE_LAGUE)
		st = ask_tenths(&r->first_divisor, OUTCOME_DIVISOR_MIN, OUTCOME_DIVISOR_MAX,
		                talk_word("What is the first divisor? For the usual 1 press Enter"));
	while (st == ST_OK && listed != (1u << q->names) - 1) {
		const unsigned int before = r->groups;

		st = ask_group(q, listed, before > 0 ? WORDS("What is the next list called?") :
		               WORDS("If the names are lists, press Enter. If they are candidates, type "
		                     "the name of the first list"));
		if (r->groups == 0)
			break;
		listed |= r->group[r->groups - 1].members;
	}
	return st;
}

static enum status ask_budget(struct meeting_question *q)
{
	struct meeting_rules *r = &q->rules;
	char question[TALK_LINE];
	bool stops = false;
	enum status st = meeting_ask_name(r->unit, sizeof(r->unit), false, WORDS("In which currency?"));

	r->budget = 0;
	if (st == ST_OK)
		st = ask_number(&r->budget, 1, OUTCOME_AMOUNT_MAX, talk_word("How large is the budget?"));
	for (unsigned int i = 0; st == ST_OK && i < q->names; i++) {
		(void)snprintf(question, sizeof(question), talk_word("What does \"%s\" cost?"), q->name[i]);
		r->cost[i] = 0;
		st = ask_number(&r->cost[i], 1, r->budget, question);
	}
	if (st == ST_OK)
		st = answer_word(&stops, "To skip a project that does not fit, press Enter. To fund "
		                         "nothing after it, type [stop]");
	r->stops_at_overrun = stops;
	return st;
}

static enum status ask_details(struct meeting_question *q)
{
	char line[TALK_LINE];
	struct meeting_details *d;
	unsigned int which;
	enum status st;

	list_names(q);
	if ((st = talk_choose(&which, q->names, WORDS("Which one do you want to describe? For the "
	                                              "question itself press Enter"))) != ST_OK)
		return st;
	d = &q->rules.details[which];
	st = meeting_ask_name(which == 0 ? q->rules.body : d->description, MEETING_TEXT, true,
	                      WORDS("Type the description. For none press Enter"));
	while (st == ST_OK && (st = talk_ask(line, "Type the link. For none press Enter")) == ST_OK &&
	       line[0] != '\0' && !manifest_is_link(line))
		talk_say(TALK_PLAIN, "Write the link like https://example.org/page, without spaces.");
	if (st == ST_OK)
		(void)snprintf(d->link, sizeof(d->link), "%.*s", MANIFEST_LINK_BYTES, line);
	return st;
}

enum status meeting_ask_order(struct meeting_question *q)
{
	bool is_ranked;
	const enum status st = answer_order(&is_ranked, q->names, MEETING_OPTIONS);

	if (!is_ranked || q->ranked == NULL)
		q->ranked = plan_default_rule(is_ranked, false);
	return st;
}

static enum status ask_method(struct meeting_question *q)
{
	unsigned int count = 0, which;
	enum status st;

	for (const struct count_rule *const *r = COUNT_RULES; *r != NULL; r++)
		if (meeting_find_method((*r)->name) != NULL)
			talk_say(TALK_LIST, "%u %s. %s", ++count, talk_word((*r)->title),
			         talk_word((*r)->summary));
	st = talk_choose(&which, count, WORDS("Which method do your rules name?"));
	for (const struct count_rule *const *r = COUNT_RULES; st == ST_OK && which > 0; r++)
		if (meeting_find_method((*r)->name) != NULL && --which == 0)
			q->ranked = *r;
	return st;
}

enum choice {
	CATEGORY = 1, LISTS, BUDGET, MIN_VOTES, ORDER, DETAILS, CLEAR, METHOD, REOPEN, SEATS, NO_FURTHER
};

static enum status ask_choice(struct meeting_question *q, enum choice choice)
{
	switch (choice) {
	case CATEGORY:
		if (q->rules.method == METHOD_NONE)
			return ask_category(q);
		talk_say(TALK_WAIT, "A group cannot be limited where seats are shared among lists.");
		break;
	case LISTS:
		q->needed = NEEDED_MOST;
		return ask_lists(q);
	case BUDGET:
		q->needed = NEEDED_MOST;
		return ask_budget(q);
	case MIN_VOTES:
		q->rules.min_votes = 0;
		return ask_number(&q->rules.min_votes, 0, LIMIT_VOTERS,
		                  talk_word("How many votes are needed to win? For any number "
		                            "press Enter"));
	case ORDER:
		if (q->names > 2 && q->seats < q->names)
			return meeting_ask_order(q);
		talk_say(TALK_WAIT, "An order needs at least three names, and more names than seats.");
		break;
	case DETAILS:
		return ask_details(q);
	case CLEAR:
		q->rules = (struct meeting_rules){ .groups = 0 };
		break;
	case METHOD:
		return ask_method(q);
	case REOPEN:
		list_names(q);
		return talk_choose(&q->rules.reopen, q->names,
		                   WORDS("Which of them re-opens nominations? For none press Enter"));
	case NO_FURTHER:
		q->rules.no_further_places = !q->rules.no_further_places;
		break;
	case SEATS:
		return ask_number(&q->seats, 1, MEETING_OPTIONS, talk_word("How many seats are there?"));
	}
	return ST_OK;
}

enum status meeting_ask_rules(struct meeting_question *q)
{
	static const char *const CHOICES[] = {
		WORDS("limit or reserve seats for a group"), WORDS("share seats among lists"),
		WORDS("spend a budget on projects"), WORDS("require a minimum number of votes"),
		WORDS("let members put the names in order"), WORDS("add a description or a link"),
		WORDS("remove these rules and descriptions"), WORDS("choose how rankings are counted"),
		WORDS("mark a name as re-opening nominations"), WORDS("set more seats than names"),
		WORDS("turn the rule \"No further places\" on or off"),
	};
	unsigned int which = DETAILS;
	enum status st = ST_OK;

	for (unsigned int i = 0; !q->is_motion && i < NO_FURTHER; i++)
		talk_say(TALK_LIST, "%u %s", i + 1, talk_word(CHOICES[i]));
	if (!q->is_motion)
		st = talk_choose(&which, NO_FURTHER,
		                 WORDS("What do you want to do? For nothing press Enter"));
	return st != ST_OK || which == 0 ? st : ask_choice(q, (enum choice)which);
}
