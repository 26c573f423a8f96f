/*
 * session_statements.c: opens one candidate's statement at a time.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "voter-client/kiosk/session/votes.h"

bool session_has_statement(const struct session *s, uint16_t option)
{
	const struct manifest_details *d = &votes_contest(s, s->place)->options[option].details;

	return d->description.in[0] != NULL || d->link != NULL;
}

bool session_has_long_statement(const struct session *s)
{
	const struct manifest_contest *c = votes_contest(s, s->place);

	for (uint16_t i = 0; i < manifest_named(c); i++) {
		const char *text = c->options[i].details.description.in[s->set.language];

		if (text != NULL && manifest_is_long_text(text))
			return true;
	}
	return false;
}

bool session_opens_statements(const struct session *s)
{
	return s->c.can.statements && session_has_long_statement(s);
}

unsigned int session_open_statement(struct session *s, uint32_t option)
{
	if (option >= manifest_named(votes_contest(s, s->place)) ||
	    !session_has_statement(s, (uint16_t)option))
		return session_say(s, NOTICE_NOT_UNDERSTOOD, 0);
	session_go_to_name(s, option);
	s->statement = (uint16_t)option;
	session_overlay(s, OVER_STATEMENT);
	return 0;
}
