/*
 * agenda.c: builds, validates and shows the questions of a meeting.
 */
#include "tally-server/hosted/election/meeting/agenda/agenda.h"

#include "common/define/names.h"
#include "common/define/rule_words.h"
#include "common/text/answer_names.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/doubts.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

const char *const MEETING_BASE_WORDS[MEETING_BASES] = {
	[BASE_VOTES] = WORDS("of the votes cast"),
	[BASE_BALLOTS] = WORDS("of all ballots, blank ones too"),
	[BASE_CARDS] = WORDS("of those present"), [BASE_ROLL] = WORDS("of all members"),
};

const char *const MEETING_COUNT_WORDS[MEETING_COUNTS] = {
	[MEETING_HEADS] = WORDS("by heads"), [MEETING_SHARES] = WORDS("by shares"),
	[MEETING_BOTH] = WORDS("by heads and by shares: both must agree"),
};

const char *meeting_majority_text(const struct meeting_question *q)
{
	static const char *const SHARES[MEETING_BASES] = {
		[BASE_VOTES] = WORDS("of the shares that voted"),
		[BASE_BALLOTS] = WORDS("of the shares that voted or abstained"),
		[BASE_CARDS] = WORDS("of the shares present"), [BASE_ROLL] = WORDS("of all shares"),
	};
	static char text[FORMAT_BYTES];
	const char *const *bases = q->count_by == MEETING_SHARES ? SHARES : MEETING_BASE_WORDS;
	const struct outcome_rule r = meeting_majority_rule(q);
	const struct quorum_share s = r.needed_share;
	const char *bound = s.is_more_than ? talk_word("more than %s") : talk_word("at least %s");
	char share[RULE_WORDS_TEXT];
	const char *rule = FORMAT("%s %s",
	                          r.needed == NEEDED_OTHER && !rule_is_unanimous(s) ?
	                              FORMAT(bound, q->majority.amount) :
	                              rule_majority(share, &r, words_user_language()),
	                          talk_word(bases[q->base]));

	if (meeting_named_method(q) != NULL)
		return talk_word(q->ranked->title);
	if (q->ranked != NULL)
		return talk_word("by first and next choices");
	if (q->rules.method != METHOD_NONE)
		return talk_word("seats in proportion to votes");
	if (r.needed == NEEDED_MOST)
		rule = talk_word(RULE_NEEDED_WORDS[NEEDED_MOST]);
	if (r.min_votes > 0 && (q->is_motion || q->needed == NEEDED_OTHER))
		return format_into(text, talk_word("%s, and at least %u"), rule, r.min_votes);
	if (r.needed == NEEDED_OTHER && !rule_is_over_half(s))
		return format_into(text, talk_word("most votes, and %s"), rule);   /* half or less */
	return format_into(text, "%s", rule);
}

static bool is_letter(char c)
{
	return (unsigned char)c >= 0x80 || isalnum((unsigned char)c);
}

/* Must the only candidate's name be added, because the question does not have it as whole words? */
static bool lacks_candidate(const struct meeting_question *q)
{
	const size_t len = strlen(q->candidate);

	for (const char *at = q->text; len > 0 && (at = strstr(at, q->candidate)) != NULL; at++)
		if ((at == q->text || !is_letter(at[-1])) && !is_letter(at[len]))
			return false;
	return len > 0;
}

struct meeting_title meeting_title(const struct meeting_question *q)
{
	struct meeting_title t;

	if (!lacks_candidate(q) ||
	    !bounded_printf(t.text, MEETING_TEXT, "%s %s", q->text, q->candidate))
		memcpy(t.text, q->text, MEETING_TEXT);
	return t;
}

void meeting_subject(char out[static MEETING_SUBJECT], const struct meeting_question *q)
{
	const char *text = q->text;
	char before[2][MEETING_NAME];

	(void)snprintf(before[0], MEETING_NAME, talk_word("Run-off: %.*s"), 0, "");
	(void)snprintf(before[1], MEETING_NAME, talk_word("Another vote: %.*s"), 0, "");
	for (unsigned int i = 0; i < 2; i++)
		if (strncmp(text, before[i], strlen(before[i])) == 0)
			text += strlen(before[i]);
	(void)snprintf(out, MEETING_SUBJECT, "%.*s",
	               (int)text_fit(text, strlen(text), MEETING_SUBJECT - 1), text);
}

/* --- building a question ---------------------------------------------------------------------- */

const char *meeting_skip_bullet(const char *line)
{
	/* U+F0B7 and U+F0A7 are the bullets of Word's symbol fonts. */
	static const char *const BULLETS[] = { "-", "*", "+ ", "•", "◦", "‣", "⁃", "·", "▪", "■", "●",
	                                       "○", "–", "—", "−", "‐", "‑", "\uf0b7", "\uf0a7" };

	for (size_t i = 0; i < sizeof(BULLETS) / sizeof(BULLETS[0]); i++) {
		const size_t len = strlen(BULLETS[i]);

		if (strncmp(line, BULLETS[i], len) == 0)
			return line + len + strspn(line + len, " \t");
	}
	return line;
}

/* Returns the number of the option with this name, from 1, or 0. */
static unsigned int find_name(const struct meeting_question *q, const char *name)
{
	for (unsigned int i = 0; i < q->names; i++)
		if (fold_is_same(q->name[i], name))   /* whatever their case or accents */
			return i + 1;
	return 0;
}

enum status meeting_add_name(struct meeting_question *q, const char *name, struct fault *fault)
{
	const size_t len = strlen(name);

	if (len == 0)
		return ST_OK;
	if (text_flaw(name, len, NULL) != TEXT_FINE)
		return chair_refuse(fault, "Name %u contains a character that cannot be shown. Type it "
		                    "again instead of pasting it.", q->names + 1);
	if (q->names == MEETING_OPTIONS || len >= MEETING_NAME)
		return chair_refuse(fault, "A question can have at most %d names, each of at most %d "
		                    "characters.", MEETING_OPTIONS, MEETING_NAME - 1);
	if (find_name(q, name) > 0)
		return chair_refuse(fault, "%s is listed twice.", name);
	memcpy(q->name[q->names++], name, len + 1);
	return ST_OK;
}

enum status meeting_set_reopen(struct meeting_question *q, const char *name, struct fault *fault)
{
	const enum status st = find_name(q, name) > 0 ? ST_OK : meeting_add_name(q, name, fault);

	q->rules.reopen = find_name(q, name);
	return st;
}

enum status meeting_add_cap(struct meeting_question *q, const char *name, uint64_t max,
                            struct fault *fault)
{
	struct meeting_group *g = &q->rules.group[q->rules.groups];

	if (q->rules.groups == MEETING_OPTIONS || max > MEETING_OPTIONS)
		return chair_refuse(fault, "A question can have at most %d seats, and as many categories.",
		                    MEETING_OPTIONS);
	if (chair_check_text(name, MEETING_NAME - 1, fault) != ST_OK)
		return ST_AGAIN;
	*g = (struct meeting_group){ .max = (uint32_t)max };
	memcpy(g->name, name, strlen(name) + 1);
	q->rules.groups++;
	return ST_OK;
}

enum status meeting_join_cap(struct meeting_question *q, const char *name, struct fault *fault)
{
	const unsigned int number = find_name(q, name);

	if (number == 0)
		return chair_refuse(fault, "\"%.60s\" is not one of the names above.", name);
	for (unsigned int k = 0; k < q->rules.groups; k++)   /* the console shows one for each name */
		if ((q->rules.group[k].members >> (number - 1) & 1) != 0)
			return chair_refuse(fault, "%s can be in only one category.", name);
	q->rules.group[q->rules.groups - 1].members |= 1U << (number - 1);
	return ST_OK;
}

const struct count_rule *meeting_find_method(const char *name)
{
	const struct count_rule *rule = count_find(name);

	return rule != NULL && rule->encoding == ENCODING_RANKINGS ? rule : NULL;
}

const char *meeting_named_method(const struct meeting_question *q)
{
	return q->ranked == NULL || q->ranked == plan_default_rule(true, false) ? NULL :
	       q->ranked->name;
}

void meeting_make_motion(struct meeting_question *q)
{
	if (q->names == 1)
		memcpy(q->candidate, q->name[0], MEETING_NAME);
	q->is_motion = true;
	q->ranked = NULL;
	q->names = 2;
	(void)snprintf(q->name[0], MEETING_NAME, "%s", talk_word("Yes"));
	(void)snprintf(q->name[1], MEETING_NAME, "%s", talk_word("No"));
}

static uint32_t without_bit(uint32_t bits, unsigned int index)
{
	const uint32_t below = (1U << index) - 1;

	return (bits & below) | (bits >> 1 & ~below);
}

void meeting_drop_name(struct meeting_question *q, unsigned int index)
{
	struct meeting_rules *r = &q->rules;
	const size_t later = --q->names - index;
	const unsigned int groups = r->groups;

	memmove(q->name[index], q->name[index + 1], later * sizeof(q->name[0]));
	memmove(&r->cost[index], &r->cost[index + 1], later * sizeof(r->cost[0]));
	memmove(&r->details[index + 1], &r->details[index + 2], later * sizeof(r->details[0]));
	memset(&r->details[q->names + 1], 0, sizeof(r->details[0]));
	q->name[q->names][0] = '\0';
	r->cost[q->names] = 0;
	r->groups = 0;
	for (struct meeting_group *g = r->group; g < r->group + groups; g++)
		if ((g->members = without_bit(g->members, index)) != 0)
			r->group[r->groups++] = *g;
	r->reopen -= r->reopen > index;
	r->as_written = without_bit(r->as_written, index + 1);
	r->may_win_again = without_bit(r->may_win_again, index);
}

bool meeting_has_yes_and_no(const struct meeting_question *q)
{
	unsigned int yes = 0, no = 0;

	for (unsigned int i = 0; i < q->names; i++) {
		const char *answer = names_answer(q->name[i]);

		yes += strcmp(answer, "yes") == 0;
		no += strcmp(answer, "no") == 0;
	}
	return yes == 1 && no == 1;
}

/* Beside "For" and "Against", an abstention is in no doubt: it is the blank vote. */
static void drop_abstention(struct meeting_question *q)
{
	unsigned int other = 0;

	for (unsigned int i = 0; i < q->names; i++)
		other = answer_name_meaning(q->name[i]) == ANSWER_NAME_ABSTAINS ? i + 1 : other;
	if (q->names != 3 || !meeting_has_yes_and_no(q) || other == 0 || other == q->rules.reopen)
		return;
	chair_say(TALK_PLAIN, "The blank vote takes the place of \"%s\", which cannot win.",
	          q->name[other - 1]);
	meeting_drop_name(q, other - 1);
}

static bool is_abstention(const char *name)
{
	return answer_name_meaning(name) == ANSWER_NAME_ABSTAINS ||
	       answer_name_meaning(name) == ANSWER_NAME_MAY_ABSTAIN;
}

void meeting_detect_motion(struct meeting_question *q)
{
	unsigned int yes = 0, no = 0, blank = 0;

	for (unsigned int i = 0; i < q->names; i++) {
		const bool is_word = strlen(q->name[i]) > 1;   /* "J" and "N" may be options */

		yes += is_word && meeting_is_yes(q->name[i]);
		no += is_word && meeting_is_no(q->name[i]);
		blank += is_abstention(q->name[i]);
	}
	if (q->is_motion)
		return;
	if (q->names > 1 && (yes != 1 || no != 1 || 2 + blank != q->names)) {
		drop_abstention(q);
		return;
	}
	if (q->names == 1)
		chair_say(TALK_PLAIN, "With only one candidate, members vote yes or no on %s.", q->name[0]);
	else if (q->names > 1)
		q->seats = 1;
	meeting_make_motion(q);
}

enum outcome_needed meeting_usual_majority(unsigned int seats)
{
	return seats > 1 ? NEEDED_MOST : NEEDED_HALF;
}

bool meeting_has_further_rules(const struct meeting_question *q)
{
	return !q->is_motion && meeting_rules_decide(&q->rules);
}

bool meeting_counts_choices(const struct meeting_question *q)
{
	return q->rules.method != METHOD_NONE || q->rules.budget > 0;
}

/* --- showing a question ----------------------------------------------------------------------- */

static const char *tie_rule(const struct meeting_question *q)
{
	if (q->draws_lots)
		return talk_word("drawing lots");
	return meeting_has_plurality_runoff(q) ? talk_word("a run-off, in which most votes win") :
	       talk_word("a run-off");
}

const char *meeting_weight_risk(const struct meeting *h, const struct meeting_question *q)
{
	return q->count_by == MEETING_HEADS || !meeting_has_shares(h) ? NULL :
	       talk_word("Votes have different weights, so the totals can reveal how somebody voted.");
}

void meeting_show_question(const struct meeting *h, const struct meeting_question *q)
{
	chair_gap();
	chair_say(TALK_LIST, "1 %s: %s", talk_word("Question"), meeting_title(q).text);
	if (q->is_motion)
		chair_say(TALK_LIST, "2 %s: %s", talk_word("Answers"),
		          talk_word("yes, no, or a blank vote"));
	else
		chair_say(TALK_LIST, "2 %s:", q->has_things ? talk_word("Options (not people)") :
		          talk_word("Names"));
	for (unsigned int i = 0; !q->is_motion && i < q->names; i++)
		chair_say(TALK_LIST, "    %s", q->name[i]);
	if (!q->is_motion)
		chair_say(TALK_LIST, "3 %s: %u", meeting_counts_choices(q) ?
		          talk_word("Choices per member") : talk_word("Seats"), q->seats);
	chair_say(TALK_LIST, "4 %s: %s", talk_word("Needed"), meeting_majority_text(q));
	if (q->ranked != NULL)   /* the ballot has one rank fewer than names (ranked.md 4.1) */
		chair_say(TALK_LIST, "    %s", talk_word("If a member ranks all names but one, that one is "
		                                         "last."));
	if (meeting_has_quorum_rule(q) || (q->ranked != NULL && q->quorum > 0))
		chair_say(TALK_LIST, "5 %s: %s", talk_word("Quorum"),
		          meeting_quorum_text(FORMAT_BUFFER, q));
	else if (q->ranked == NULL)
		chair_say(TALK_LIST, "5 %s: %s", talk_word("Quorum"),
		          q->quorum == 0 ? talk_word("not required") : FORMAT("%u", q->quorum));
	if (q->ranked != NULL)
		return;
	if (!q->is_motion)
		chair_say(TALK_LIST, "6 %s: %s", talk_word("In case of a tie"), tie_rule(q));
	if (meeting_has_shares(h))
		chair_say(TALK_LIST, "7 %s: %s", talk_word("Counted"),
		          talk_word(MEETING_COUNT_WORDS[q->count_by]));
	if (meeting_weight_risk(h, q) != NULL)
		chair_say(TALK_LIST, "    %s", meeting_weight_risk(h, q));
}

void meeting_warn_about(const struct meeting *h, const struct meeting_question *q)
{
	struct fault doubt = { 0 };

	if (meeting_check_doubts(h, q, &doubt) != ST_OK)
		chair_say(TALK_WAIT, "%s %s", doubt.what, doubt.next);
	meeting_check_font(meeting_title(q).text);
	for (unsigned int i = 0; i < q->names; i++)
		meeting_check_font(q->name[i]);
	if (q->rules.no_further_places)
		chair_say(TALK_WAIT, "With \"No further places\", %u percent of the voters can keep every "
		          "seat vacant.", 100 / (q->seats + 1) + 1);
	if (q->seats + (q->rules.reopen > 0) > q->names)
		chair_say(TALK_WAIT, "\"%s\" has more seats than candidates, so not all can be filled.",
		          q->text);
}

/* --- the agenda ------------------------------------------------------------------------------- */

struct meeting_question *meeting_find_question(struct meeting *h, const char *number)
{
	uint64_t at;

	return number_decode(&at, number, strlen(number), h->questions) == ST_OK && at > 0 ?
	       &h->question[at - 1] : NULL;
}

enum status meeting_check_room(const struct meeting *h, struct fault *fault)
{
	if (h->questions == MEETING_QUESTIONS)
		return chair_refuse(fault, "A meeting can have at most %d questions.", MEETING_QUESTIONS);
	return ST_OK;
}

enum status meeting_check_question(const struct meeting *h, const struct meeting_question *q,
                                   struct fault *fault)
{
	const size_t room = MEETING_TEXT - 1 - (lacks_candidate(q) ? 1 + strlen(q->candidate) : 0);

	if (chair_check_text(q->text, room, fault) != ST_OK)
		return ST_AGAIN;
	if (q->names < 2 || q->seats == 0 ||
	    q->seats > (q->is_motion ? 1 : meeting_counts_choices(q) ? q->names : MEETING_OPTIONS))
		return chair_refuse(fault, "\"%s\" has too few names for its number of seats.", q->text);
	/* A draft is checked again once it has a member list. */
	if ((q->count_by != MEETING_HEADS && h->members > 0 && !meeting_has_shares(h)) ||
	    (q->ranked != NULL && q->count_by != MEETING_HEADS) ||
	    (q->is_motion && q->rules.reopen + q->rules.groups > 0) ||
	    (q->rules.reopen > 0 && q->ranked == NULL && q->base == BASE_CARDS) ||
	    (meeting_majority_rule(q).needed == NEEDED_MOST && q->base != BASE_VOTES))
		return chair_refuse(fault, "The settings of \"%s\" cannot be used together or with this "
		                    "list of members.", q->text);
	if (meeting_check_quorum(h, q, fault) != ST_OK || meeting_check_body_room(h, q, fault) != ST_OK)
		return ST_AGAIN;
	return meeting_check_rules(h, q, fault);
}

enum status meeting_add_question(struct meeting *h, const struct meeting_question *draft,
                                 struct fault *fault)
{
	struct meeting_question *q = &h->question[h->questions];

	if (meeting_check_room(h, fault) != ST_OK || meeting_check_question(h, draft, fault) != ST_OK)
		return ST_AGAIN;
	*q = *draft;
	h->questions++;
	meeting_join_office(h, q);
	if (meeting_check_office(h, q, fault) == ST_OK)
		return meeting_save(h, fault);
	h->questions--;
	fault_next(fault, "%s", talk_word("The agenda was not changed."));
	return ST_AGAIN;
}

static bool has_missed_quorum(const struct meeting *h, const struct meeting_question *q)
{
	bool has_missed = false;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->question == meeting_question_number(h, q) && e->kind == EVENT_RESULT)
			has_missed = e->n[1] < q->quorum;
		else if (e->question == meeting_question_number(h, q) && e->kind == EVENT_QUORUM)
			has_missed = e->n[1] < e->n[0];
	return has_missed;
}

bool meeting_is_repeated(const struct meeting *h, const struct meeting_question *q)
{
	for (const struct meeting_question *v = h->question; v < h->question + h->questions; v++)
		if (v->repeats == meeting_question_number(h, q) && v->state != MEETING_DROPPED)
			return true;
	return false;
}

bool meeting_may_repeat(const struct meeting *h, const struct meeting_question *q)
{
	const struct meeting_question *office = meeting_office(h, q);

	return q->state == MEETING_DONE && has_missed_quorum(h, q) && !meeting_is_repeated(h, q) &&
	       (q->amends == 0 || h->question[q->amends - 1].state == MEETING_READY) &&
	       (!meeting_elects(q) ||
	        (meeting_open_seats(h, office) > 0 && meeting_pending_vote(h, office, q) == 0));
}

/* `amends` is the motion that the copy amends, or 0. */
static enum status add_again(struct meeting *h, const struct meeting_question *q,
                             unsigned int amends, struct fault *fault)
{
	static struct meeting_question again;
	enum status st;

	again = *q;
	again.state = MEETING_READY;
	again.repeats = meeting_question_number(h, q);
	again.amends = amends;
	again.round = again.present = 0;
	again.outcome[0] = '\0';
	again.is_selected = false;
	if ((st = meeting_add_question(h, &again, fault)) != ST_OK)
		return st;
	chair_say(TALK_OK, "It is on the agenda again, as question %u.", h->questions);
	if (amends != 0) /* the motion may have changed since the first vote */
		meeting_record_rewording(h, &h->question[amends - 1], h->question[amends - 1].text);
	return ST_OK;
}

/* A motion comes back with those of its amendments that missed their quorum too. */
enum status meeting_repeat_question(struct meeting *h, const struct meeting_question *q,
                                    struct fault *fault)
{
	const unsigned int before = h->questions;
	enum status st;

	if (!meeting_may_repeat(h, q))
		return chair_refuse(fault, "Only a question that missed its quorum, and is still "
		                           "undecided, can be repeated.");
	if ((st = add_again(h, q, q->amends, fault)) != ST_OK)
		return st;
	for (const struct meeting_question *a = h->question; a < h->question + before; a++)
		if (a->amends == meeting_question_number(h, q) && a->state == MEETING_DONE &&
		    has_missed_quorum(h, a) && !meeting_is_repeated(h, a) &&
		    add_again(h, a, before + 1, fault) != ST_OK)
			chair_report(fault);
	return meeting_save(h, fault);
}

enum status meeting_change_question(struct meeting *h, struct meeting_question *q,
                                    const struct meeting_question *changed, struct fault *fault)
{
	static struct meeting_question before;

	for (const struct meeting_question *a = h->question; a < h->question + h->questions; a++)
		if (a->amends == meeting_question_number(h, q) && a->state == MEETING_OPEN)
			return chair_refuse(fault, "Members are voting on an amendment to this motion. Change "
			                           "it after that vote.");
	before = *q;
	*q = *changed;
	if (q->amends != 0 && (!q->is_motion || strcmp(before.text, q->text) != 0 ||
	                       strcmp(before.rules.body, q->rules.body) != 0)) {
		*q = before;
		return chair_refuse(fault, "The wording of an amendment cannot be changed. Drop it, and "
		                    "add another.");
	}
	if (meeting_check_question(h, q, fault) == ST_OK &&
	    meeting_check_office(h, q, fault) == ST_OK) {
		meeting_record_rewording(h, q, before.text);
		if (strcmp(before.rules.body, q->rules.body) != 0 && meeting_first_vote(h) != NULL)
			meeting_note(h, "The chair edited the text of this question: %s", q->text);
		return meeting_save(h, fault);
	}
	*q = before;
	fault_next(fault, "%s", talk_word("The agenda was not changed."));
	return ST_AGAIN;
}

enum status meeting_drop_question(struct meeting *h, struct meeting_question *q,
                                  struct fault *fault)
{
	q->state = MEETING_DROPPED;
	for (struct meeting_question *other = h->question; other < h->question + h->questions; other++)
		if (other->amends == meeting_question_number(h, q) && other->state == MEETING_READY)
			other->state = MEETING_DROPPED;
	chair_say(TALK_OK, "Question %u was taken off the agenda.", meeting_question_number(h, q));
	return meeting_save(h, fault);
}

static unsigned int exchange(unsigned int number, unsigned int a, unsigned int b)
{
	return number == a ? b : number == b ? a : number;
}

/* Only questions that await their first vote can move. A decided question's number is part of its
 * contest id, and a run-off or repeated vote must stay after the election that it continues. */
enum status meeting_swap_questions(struct meeting *h, struct meeting_question *a,
                                   struct meeting_question *b, struct fault *fault)
{
	static struct meeting_question kept;
	const unsigned int first = meeting_question_number(h, a),
					   second = meeting_question_number(h, b);

	if (a->state != MEETING_READY || b->state != MEETING_READY || a->office != 0 ||
	    b->office != 0)
		return chair_refuse(fault, "Only questions that are waiting for their first vote can be "
		                    "moved.");
	kept = *a;
	*a = *b;
	*b = kept;
	h->debated = exchange(h->debated, first, second);
	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		q->amends = exchange(q->amends, first, second);
	for (struct meeting_event *e = h->event; e < h->event + h->events; e++)
		e->question = exchange(e->question, first, second);
	return meeting_save(h, fault);
}

unsigned int meeting_question_number(const struct meeting *h, const struct meeting_question *q)
{
	return (unsigned int)(q - h->question) + 1;
}

unsigned int meeting_ready_count(const struct meeting *h)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < h->questions; i++)
		count += h->question[i].state == MEETING_READY;
	return count;
}

void meeting_show_agenda(const struct meeting *h)
{
	const char *tag = words_user_language();

	chair_gap();
	chair_say(TALK_PLAIN, "%s: %u of %u cards are in use.", h->title, meeting_present_count(h),
	          h->members);
	if (meeting_has_shares(h) && h->uncollected == 0)
		chair_say(TALK_PLAIN, "They carry %s of %s shares.",
		          digits_text(FORMAT_BUFFER, tag, meeting_present_shares(h), h->decimals),
		          digits_text(FORMAT_BUFFER, tag, meeting_entitled_shares(h), h->decimals));
	for (unsigned int i = 0; i < h->questions; i++) {
		const struct meeting_question *q = &h->question[i];

		if (q->state == MEETING_DROPPED)
			continue;
		chair_say(TALK_LIST, "%u %s", i + 1, meeting_title(q).text);
		chair_say(TALK_LIST, "    %s", q->outcome[0] != '\0' ? meeting_outcome(h, q) :
		          talk_word("not voted on yet"));
	}
}
