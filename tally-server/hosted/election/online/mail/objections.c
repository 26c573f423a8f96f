/*
 * objections.c: tells the organiser, by mail and in the status text, that a trustee does not agree
 * to a step or has lost their key.
 */
#include "tally-server/hosted/election/online/mail/objections.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/objection.h"

/* Format arguments: the trustee's name and address. */
static const char *const SENTENCES[OBJECTION_KINDS] = {
	[OBJECTION_BALLOT] = WORDS("%s (%s) does not agree to the ballot and its rules."),
	[OBJECTION_PROPOSAL] = WORDS("%s (%s) does not agree to the step that the trustees were "
	                             "asked to approve."),
	[OBJECTION_COUNT] = WORDS("%s (%s) does not agree to count the votes."),
	[OBJECTION_LOST_KEY] = WORDS("%s (%s) has lost their key file or their five words."),
};

/* Returns advice for the organiser. It is a printf format that may take the threshold as %u. */
static const char *advice_on(const struct online *o, enum objection_kind kind)
{
	if (kind == OBJECTION_BALLOT)
		return online_advice(o, WORDS("All trustees must agree. Please get in touch. To correct "
		                     "the ballot, run kalpis online cancel, and hold a new election."),
		                     WORDS("All trustees must agree. Please get in touch. To correct the "
		                     "ballot, cancel this election and start a copy of it."));
	if (kind != OBJECTION_LOST_KEY)
		return words_in(o->language, "Please get in touch. Any %u trustees are enough for this "
		                "step.");
	if (online_phase(o) < ONLINE_OPEN)
		return online_advice(o, WORDS("A key cannot be replaced. Run kalpis online cancel, and "
		                     "hold a new election."), WORDS("A key "
		                     "cannot be replaced. Cancel this election and start a copy of it."));
	return words_in(o->language, "Counting the votes needs the keys of %u trustees. Ask the others "
	                "to keep theirs safe: with fewer keys there can be no result.");
}

bool objections_describe(char out[static ONLINE_TEXT], const struct online *o, unsigned int trustee)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES], what[ONLINE_TEXT / 2];
	char reason[ONLINE_TEXT / 4] = "", advice[ONLINE_TEXT / 8];
	struct objection objection;

	if (!objection_find(&objection, &o->dir, trustee) || !answer_trustee(o, trustee, name, address))
		return false;
	(void)snprintf(what, sizeof(what), words_in(o->language, SENTENCES[objection.kind]), name,
	               address);
	if (objection.reason[0] != '\0')
		(void)snprintf(reason, sizeof(reason), words_in(o->language, "Their reason: \"%s\""),
		               objection.reason);
	(void)snprintf(advice, sizeof(advice), advice_on(o, objection.kind), online_threshold(o));
	(void)snprintf(out, ONLINE_TEXT, "%s\n%s%s%s", what, reason, reason[0] == '\0' ? "" : "\n",
	               advice);
	return true;
}

/* A trustee causes at most one mail for each request and kind of objection. */
static enum status tell_organiser(const struct online *o, unsigned int trustee, const char *request,
                                  struct fault *fault)
{
	char text[ONLINE_TEXT];
	struct objection objection;

	if (!objection_find(&objection, &o->dir, trustee) || !objections_describe(text, o, trustee))
		return ST_OK;
	if (objection.kind == OBJECTION_LOST_KEY)
		return outbox_tell_organiser(o, FORMAT("lost-key-%u", trustee + 1), text, fault);
	return outbox_tell_organiser(o, FORMAT("objection-%u-%d-%s", trustee + 1, (int)objection.kind,
	                                       request), text, fault);
}

enum status step_objections(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (o->conductor.chain.election == NULL && dir_has(&o->dir.work, LAYOUT_GENESIS))
		return ST_OK;   /* the tasks are not known until the nodes answer */
	for (unsigned int i = 0; st == ST_OK && i < online_trustees(o); i++) {
		char request[64];

		(void)snprintf(request, sizeof(request), "%s-%.16s-%llu",
		               conductor_task_name(online_task(o, i)), o->conductor.fingerprint,
		               (unsigned long long)dir_number(&o->dir.work, LAYOUT_PROPOSED));
		if ((st = objection_follow(&o->dir, i, request, fault)) == ST_OK)
			st = tell_organiser(o, i, request, fault);
	}
	return st;
}
