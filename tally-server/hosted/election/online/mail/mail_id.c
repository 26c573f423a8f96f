/*
 * mail_id.c: chooses the facts that a queued message's id carries.
 */
#include "tally-server/hosted/election/online/mail/mail_id.h"

#include "tally-server/hosted/election/mail/sent_log.h"

#include <string.h>

bool mail_id_has_key(const struct online *o)
{
	return o->hosted != NULL && o->hosted->bounce_key.election != 0;
}

uint32_t mail_id_card(const struct online *o, size_t member)
{
	char print[64];

	(void)dir_get(&o->dir.work, print, sizeof(print), FORMAT(STATE_MEMBER_CARD, member));
	return bounce_digest(&o->hosted->bounce_key, print);
}

bool mail_id_is_invitation(const struct queue_entry *e)
{
	return e->kind == QUEUE_CODE || strstr(e->name, "member-signin-") == e->name ||
	       strstr(e->name, "member-returned-") == e->name;
}

bool mail_id_is_about_nominations(const struct queue_entry *e)
{
	return strstr(e->name, "a-" QUEUE_NOMINATION_KEY) == e->name;
}

bool mail_id_may_pause(const struct queue_entry *e)
{
	return e->kind != QUEUE_OFFICIAL || mail_id_is_about_nominations(e);
}

const char *mail_id_make(char out[BOUNCE_ID_TEXT], const struct online *o,
                         const struct queue_entry *e, const char *to)
{
	struct bounce_id id = { .topic = BOUNCE_OF_NOTICE, .sent_s = (uint32_t)clock_unix_s() };

	if (!mail_id_has_key(o))
		return NULL;
	id.recipient = bounce_digest(&o->hosted->bounce_key, to);
	if (mail_id_is_invitation(e) && !o->is_test) {
		id.topic = BOUNCE_OF_INVITATION;
		id.member = (uint32_t)e->member;
		id.card = mail_id_card(o, e->member);
	} else if (strstr(e->name, "a-" QUEUE_NOMINATION_KEY "call-") == e->name) {
		id.topic = BOUNCE_OF_INVITATION;   /* members have no number or card yet */
	} else if (strstr(e->name, "a-invitation-") == e->name) {
		id.topic = BOUNCE_OF_TRUSTEE;
	}
	if (mail_id_may_pause(e))
		sent_log_add(&o->dir.work, &id, to);
	bounce_id_make(out, &o->hosted->bounce_key, &id);
	return out;
}
