/*
 * here_decline.c: somebody who was elected accepts or declines the seat.
 *
 * Invariant: the count never changes.  A refusal is published beside it, and is in the minutes.
 */
#include "tally-server/host/meeting/here.h"

#include "common/desk/answer.h"
#include "common/text/number.h"
#include "common/text/text.h"

#include <stdio.h>
#include <string.h>

static bool holds_seat(const struct here_question *q, unsigned int name)
{
	return here_elects(q) && q->seat[name] == HERE_ELECTED && here_person(q, name)[0] != '\0';
}

static void join_names(char out[static HERE_SAID], const struct here_question *q,
                       const bool is_named[static HERE_OPTIONS])
{
	const char *between = ", ";
	size_t len = 0;

	out[0] = '\0';
	for (unsigned int i = 0; i < q->names; i++)
		if (strchr(q->name[i], ',') != NULL)
			between = "; ";
	for (unsigned int i = 0; i < q->names && len < HERE_SAID - 2 * HERE_NAME; i++)
		if (is_named[i])
			len += (size_t)snprintf(out + len, HERE_SAID - len, "%s%s", len > 0 ? between : "",
			                        here_person(q, i));
}

/* NULL: the chair has been told that this question elected nobody. */
static struct here_question *find_election(struct here *h, const char *number)
{
	uint64_t at;

	if (number_decode(&at, number, strlen(number), h->questions) == ST_OK && at > 0)
		for (unsigned int i = 0; i < h->question[at - 1].names; i++)
			if (h->question[at - 1].seat[i] == HERE_ELECTED &&
			    here_person(&h->question[at - 1], i)[0] != '\0')
				return &h->question[at - 1];
	talk_say(TALK_PLAIN, "Add the number of a question in which somebody was elected.");
	return NULL;
}

/* --- declining ------------------------------------------------------------------------------- */

/* Those who are next by the votes.  False: the votes do not single out exactly `seats` people. */
static bool find_next(bool is_next[static HERE_OPTIONS], const struct here *h,
                      const struct here_question *q, unsigned int seats)
{
	const struct here_question *office = here_office(h, q);
	unsigned int count = 0;

	if (q->is_motion || q->is_ranked || q->by == HERE_BOTH || q->needed != NEEDED_MOST ||
	    here_rules_decide(&q->rules))
		return false;
	for (unsigned int i = 0; i < q->names; i++) {
		unsigned int ahead = 0;

		for (unsigned int k = 0; k < q->names; k++)
			ahead += q->more[k] < q->more[i] && here_may_stand(h, office, q->name[k]);
		is_next[i] = q->more[i] < HERE_OPTIONS && ahead < seats &&
		             here_may_stand(h, office, q->name[i]);
		count += is_next[i];
	}
	return count == seats;
}

/* One question for this seat and those of a waiting question, on the terms of the first vote. */
static void vote_again(struct here *h, const struct here_question *q, unsigned int seats)
{
	bool everybody[HERE_OPTIONS];
	const struct here_question *next;

	for (unsigned int i = 0; i < HERE_OPTIONS; i++)
		everybody[i] = true;
	if ((next = here_derive(h, here_office(h, q), everybody, seats, false)) == NULL) {
		talk_say(TALK_PLAIN, "To fill the seat, type new and use the same question.");
		return;
	}
	here_drop_waiting(h, q);
	h->questions++;
	here_show_question(h, next);
	talk_say(TALK_PLAIN, "It is on the agenda. To name others, type change %u.", h->questions);
}

/* Restarts the nodes of that vote to add the decision to its archive. */
static enum status publish(struct here *h, const struct here_question *q, unsigned int who,
                           const char *text, struct fault *fault)
{
	const unsigned int last = h->round;
	unsigned int stayed = 0, open = 0;
	enum status st = ST_OK;

	for (unsigned int i = 0; i < HERE_TRUSTEES; i++) {
		stayed += h->since[i] < q->round;
		open += h->since[i] < q->round && h->key[i].len > 0;
	}
	if (stayed < HERE_THRESHOLD || q->is_motion) {   /* a motion's ballot has only Yes and No */
		talk_say(TALK_PLAIN, "This is recorded in the minutes, but not in the file of that vote.");
		return ST_OK;
	}
	if (open < HERE_THRESHOLD && (st = here_need_all(h, fault)) != ST_OK)
		return st;
	talk_say(TALK_PLAIN, "Please wait a moment.");
	(void)fflush(stdout);
	h->is_committed = true;
	h->round = q->round;
	here_locate(&h->dir, h, h->round);
	if ((st = here_restart(h, fault)) == ST_OK)
		st = here_decide(h, "declined", (unsigned int)(q - h->question), who, text, fault);
	conductor_stop(h->conductor);
	h->round = last;
	if (st != ST_OK)
		talk_fault(fault);   /* the minutes still record it */
	return ST_OK;
}

enum successor { NEXT_BY_VOTES, ANOTHER_VOTE, NOBODY };

static enum status ask_successor(enum successor *out, const char *names)
{
	char rest[TALK_LINE];
	unsigned int which = 0;
	bool is_empty = false;
	enum status st;

	here_yes_means("", NULL);
	if (names[0] != '\0')
		st = answer_menu(&which, rest, "Next by the votes: %s. To fill the open seats this way, "
		                 "press Enter. For another vote, type [vote]. To leave the seat empty, "
		                 "type [empty]", names);
	else
		st = answer_word(&is_empty, "For another vote, press Enter. To leave the seat empty, type "
		                            "[empty]");
	here_yes_means(NULL, NULL);
	*out = names[0] != '\0' ? (enum successor)which : is_empty ? NOBODY : ANOTHER_VOTE;
	return st;
}

static enum status decline(struct here *h, struct here_question *q, unsigned int who,
                           struct fault *fault)
{
	const unsigned int waiting = here_waiting(h, here_office(h, q), q);
	const unsigned int seats = 1 + (waiting == 0 ? 0 : h->question[waiting - 1].seats);
	char names[HERE_SAID] = "", text[HERE_TEXT];
	bool is_next[HERE_OPTIONS] = { false };
	const size_t len = strlen(q->said);
	enum successor successor;
	enum status st;

	if (find_next(is_next, h, q, seats))
		join_names(names, q, is_next);
	names[text_fit(names, strlen(names), HERE_TEXT / 2)] = '\0';
	if (ask_successor(&successor, names) != ST_OK)
		return talk_interrupted(fault);
	(void)snprintf(text, sizeof(text), successor == NEXT_BY_VOTES ?
	               talk_word("%s. The seat goes to %s.") : successor == ANOTHER_VOTE ?
	               talk_word("%s. There is another vote.") :
	               talk_word("%s. The seat stays empty."), here_person(q, who), names);
	if (q->round > 0 && (st = publish(h, q, who, text, fault)) != ST_OK)
		return st == ST_AGAIN ? ST_OK : st;
	q->seat[who] = HERE_DECLINED;
	here_record(h, EVENT_DECLINED, q, who, 0, 0);
	(void)snprintf(q->said + len, HERE_SAID - len, "%s %s: %s",
	               len > 0 && q->said[len - 1] == '.' ? "" : ".", talk_word("Declined"), text);
	talk_say(TALK_OK, "%s", q->said);
	here_post_outcomes(h, q);
	for (unsigned int i = 0; i < q->names && successor == NEXT_BY_VOTES; i++)
		if (is_next[i])
			here_give_seat(h, q, i, SEATED_AS_NEXT);
	if (successor == NEXT_BY_VOTES)
		here_drop_waiting(h, q);
	else if (successor == ANOTHER_VOTE)
		vote_again(h, q, seats);
	return here_save(h, fault);
}

static enum status ask_who(struct here *h, struct here_question *q, struct fault *fault)
{
	unsigned int which = 0;
	enum status st;

	for (unsigned int i = 0; i < q->names; i++)
		if (q->seat[i] == HERE_ELECTED)
			talk_say(TALK_LIST, "%u %s", i + 1, here_person(q, i));
	do
		st = talk_choose(&which, q->names, WORDS("Who declines? Type the number, or press only "
		                                         "Enter"));
	while (st == ST_OK && which > 0 && q->seat[which - 1] != HERE_ELECTED);
	if (st != ST_OK)
		return talk_interrupted(fault);
	return which == 0 ? ST_OK : decline(h, q, which - 1, fault);
}

enum status here_decline(struct here *h, const char *number, struct fault *fault)
{
	struct here_question *q = find_election(h, number);

	return q == NULL ? ST_OK : ask_who(h, q, fault);
}

/* --- accepting ------------------------------------------------------------------------------- */

/* Those who hold a seat and have not accepted it yet.  False: nobody. */
static bool find_undecided(char names[static HERE_SAID], const struct here *h,
                           const struct here_question *q)
{
	bool is_undecided[HERE_OPTIONS] = { false };

	for (unsigned int i = 0; i < q->names; i++)
		is_undecided[i] = holds_seat(q, i) && !here_has_accepted(h, q, i);
	join_names(names, q, is_undecided);
	return names[0] != '\0';
}

static enum status accept_all(struct here *h, const struct here_question *q, struct fault *fault)
{
	for (unsigned int i = 0; i < q->names; i++)
		if (holds_seat(q, i) && !here_has_accepted(h, q, i)) {
			here_record(h, EVENT_ACCEPTED, q, i, 0, 0);
			talk_say(TALK_OK, "%s has accepted.", here_person(q, i));
		}
	return here_save(h, fault);
}

enum status here_accept(struct here *h, const char *number, struct fault *fault)
{
	const struct here_question *q = find_election(h, number);

	return q == NULL ? ST_OK : accept_all(h, q, fault);
}

/* The only person whom this question has seated; q->names if there are several. */
static unsigned int only_holder(const struct here_question *q)
{
	unsigned int count = 0, last = 0;

	for (unsigned int i = 0; i < q->names; i++)
		if (holds_seat(q, i)) {
			count++;
			last = i;
		}
	return count == 1 ? last : q->names;
}

static enum status ask_acceptance(struct here *h, struct here_question *q, struct fault *fault)
{
	char names[HERE_SAID], line[TALK_LINE];
	enum status st = ST_OK;

	while (st == ST_OK && find_undecided(names, h, q)) {
		if (talk_ask(line, "Elected in question %u: %s. Do they accept? Type yes or no, or press "
		             "Enter to ask them later", (unsigned int)(q - h->question) + 1,
		             names) != ST_OK)
			return talk_interrupted(fault);
		if (line[0] == '\0')
			break;
		if (here_is_yes(line))
			st = accept_all(h, q, fault);
		else if (here_is_no(line))
			st = only_holder(q) < q->names ? decline(h, q, only_holder(q), fault) :
			     ask_who(h, q, fault);
	}
	return st;
}

enum status here_ask_acceptance(struct here *h, unsigned int since, struct fault *fault)
{
	bool is_new[HERE_QUESTIONS] = { false };
	enum status st = ST_OK;

	for (unsigned int i = since; i < h->events && !host_opt.plain; i++)
		if (h->event[i].kind == EVENT_SEATED)
			is_new[h->event[i].question - 1] = true;
	for (unsigned int i = 0; i < HERE_QUESTIONS && st == ST_OK; i++)
		if (is_new[i])
			st = ask_acceptance(h, &h->question[i], fault);
	return st;
}
