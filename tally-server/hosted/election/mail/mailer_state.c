/*
 * mailer_state.c: the files through which the supervisor and a draft's mailer agree on what is due.
 */
#include "tally-server/hosted/election/mail/mailer_state.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/state/facts.h"

#include <stdlib.h>

uint64_t mailer_state_stamp(const struct dir *work)
{
	return dir_changed_ns(work, STATE_NOMINATION_RECORD) + dir_changed_ns(work, STATE_MEMBERS) +
	       dir_changed_ns(work, BOUNCE_INBOX);
}

enum status mailer_state_rest(const struct dir *work, uint64_t stamp, uint64_t until_s,
                              struct fault *fault)
{
	return dir_put(work, fault, STATE_NOMINATION_MAILED, "%llu %llu", (unsigned long long)stamp,
	               (unsigned long long)until_s);
}

bool mailer_state_is_due(const struct dir *work)
{
	char text[FORMAT_BYTES], *rest;

	if (!facts_is(work, FACT_NOMINATION_RECORD))
		return false;
	(void)dir_get(work, text, sizeof(text), STATE_NOMINATION_MAILED);
	return strtoull(text, &rest, 10) != mailer_state_stamp(work) ||
	       strtoull(rest, NULL, 10) <= clock_unix_s();
}
