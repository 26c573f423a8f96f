/*
 * session_remote.c: the steps that only a session behind a gateway has.
 *
 * Invariant: none of them leads to END_VOTED, which takes EV_CAST.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include <string.h>

bool session_is_checking(const struct session *s)
{
	return s->c.remote != NULL && (s->at == AT_OLD_SLIP || s->at == AT_OPENED);
}

static bool is_second_device(const struct session *s)
{
	return s->end == END_REMOTE &&
	       (s->outcome == OUTCOME_USED || s->outcome == OUTCOME_CHECK_FAILED ||
	        s->outcome == OUTCOME_CHECK_DIFFERS);
}

bool session_offers_check(const struct session *s)
{
	if (s->end != END_REMOTE)
		return s->c.remote != NULL && s->end == END_VOTED;
	return is_second_device(s) || s->outcome == OUTCOME_CHECK_CODE ||
	       s->outcome == OUTCOME_NO_CHECK_CODE;
}

unsigned int session_start_check(struct session *s)
{
	session_enter(s, is_second_device(s) ? AT_OLD_SLIP : AT_TESTING);
	return s->at == AT_TESTING ? EFFECT_TEST : 0;
}

unsigned int session_conclude(struct session *s, enum session_outcome outcome)
{
	s->outcome = outcome;
	return session_finish(s, END_REMOTE);
}

unsigned int session_remote_event(struct session *s, const struct session_event *ev)
{
	if (s->c.remote == NULL)
		return 0;
	if (ev->kind == EV_NEWS && s->at == AT_LOCKING) {
		s->from_review = true;
		session_show_contest(s, (uint16_t)ev->number);
		return session_say(s, NOTICE_NEWS, 0);
	}
	if (ev->kind == EV_CHECKED && s->at == AT_OLD_CHECK) {
		s->style = (uint16_t)ev->number;
		memcpy(s->opened, ev->values, ev->values_len * sizeof(*ev->values));
		session_enter(s, AT_OPENED);
	}
	if (ev->kind != EV_OUTCOME || !session_has_voter(s))
		return 0;
	if (ev->tracker != NULL)
		ballot_tracker_format(s->tracker, ev->tracker);
	if (ev->text != NULL)
		memcpy(s->check_code, ev->text, SECOND_DEVICE_CODE_CHARS);
	return session_conclude(s, (enum session_outcome)ev->number);
}
