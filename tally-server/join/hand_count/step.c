/*
 * step.c: the hand count on the officials' live screen (step.h).
 */
#include "tally-server/join/hand_count/step.h"

#include "common/audit/hall.h"
#include "common/audit/hand_count/question.h"
#include "common/desk/statement/author.h"
#include "common/prompt/answer.h"
#include "common/words/words.h"

/* NULL unless this is the organiser or a trustee, and there is a paper record. */
static const struct workspace *own_desk(const struct roles *all)
{
	const struct workspace *d = role_is_sound(&all->role[0]) ? &all->role[0].now->workspace : NULL;

	return d != NULL && d->has_chain && d->manifest->hall.has_paper_record &&
	               (d->me.role == PERSON_OFFICER || d->me.role == PERSON_TRUSTEE) ?
	           d :
	           NULL;
}

static bool is_outstanding(const struct workspace *d)
{
	struct hand_question q;
	struct hall_entries x;

	if (d == NULL || d->params->phase != PHASE_FINAL)
		return false;
	for (uint16_t i = 0; i < d->manifest->contests_len; i++) {
		hall_findings(&x, d->audit.election, i);
		if (x.count > 0)
			return author_is_waiting(d, STATEMENT_HAND_COUNT);
	}
	for (uint16_t i = 0; i < d->manifest->contests_len; i++) {
		hand_question_read(&q, d->audit.election, i);
		if (q.obstacle == HAND_COUNTABLE && q.ballots > 0)
			return true;
	}
	return false;
}

const char *hand_count_step_command(const struct roles *all)
{
	const struct workspace *d = own_desk(all);

	/* If the trustees are lost early, the polls cannot even be closed. */
	if (d == NULL || d->params->phase > PHASE_FINAL ||
	    d->params->phase < (d->me.role == PERSON_OFFICER ? PHASE_OPEN : PHASE_CLOSED))
		return NULL;
	return d->params->phase == PHASE_FINAL ?
	           WORDS("count the papers by hand, and compare them with the result") :
	           WORDS("count the papers alone, if the electronic count is lost");
}

void hand_count_step_add_next(struct notices *to, const struct roles *all)
{
	const struct workspace *d = own_desk(all);

	if (!is_outstanding(d))
		return;
	if (author_is_waiting(d, STATEMENT_HAND_COUNT))
		notices_add(to, TALK_WAIT,
		            "Your hand count is not on record yet. That needs enough "
		            "trustees' computers. Anybody who has stopped theirs types: kalpis join");
	else if (d->me.role == PERSON_OFFICER)
		notices_add(to, TALK_NEXT,
		            "Before the sheet is printed, have the papers in the box "
		            "counted. To begin, type: papers");
	else
		notices_add(to, TALK_WAIT,
		            "The organiser has not recorded the hand count yet. Leave this "
		            "computer running until then.");
}

enum status hand_count_step_may_skip(bool *goes_on, struct session *s, struct fault *fault)
{
	if ((*goes_on = !is_outstanding(own_desk(&s->roles))))
		return ST_OK;
	screen_lend(&s->screen);
	talk_gap();
	talk_say(TALK_WAIT, "The hand count of the papers is not on record, and the result says so. It "
	                    "can be recorded only while enough trustees' computers are running. "
	                    "Otherwise, its findings go on a sheet to sign.");
	return answer_word(goes_on, "To go on without it, type [skip]. To go back, press Enter") ==
	               ST_OK ?
	           ST_OK :
	           talk_interrupted(fault);
}
