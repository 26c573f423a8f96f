/*
 * session_stop.c: lends the terminal to the dialogue of leaving (session_stop.h).
 */
#include "tally-server/join/session_stop.h"

#include "tally-server/join/leave/leave.h"
#include "tally-server/join/leave/request.h"

enum status session_stop(struct session *s, struct fault *fault)
{
	enum leave_choice choice;
	enum status st;

	screen_lend(&s->screen);
	if ((st = leave_ask(&choice, &s->roles, fault)) != ST_OK || choice == LEAVE_NOT)
		return st;
	s->is_done = true;
	for (size_t i = 0; i < s->roles.count; i++)
		visit_finish(&s->of[i].visitor);
	return leave_now(&s->roles, choice, fault);
}

enum status session_keep(struct session *s, struct fault *fault)
{
	const enum status st = leave_request_withdraw(&s->roles, fault);

	if (st == ST_OK)
		notices_add(&s->messages, TALK_OK, "The request has been withdrawn. The keys are kept.");
	return st;
}
