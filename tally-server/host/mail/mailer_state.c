/*
 * mailer_state.c: the files through which the supervisor and a draft's mailer agree on what is due.
 */
#include "tally-server/host/mail/mailer_state.h"

#include "common/base/clock.h"

#include <stdlib.h>
#include <string.h>

enum { FILE_BYTES = 64 << 20 };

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

	if (!dir_has(work, STATE_NOMINATION_RECORD))
		return false;
	(void)dir_get(work, text, sizeof(text), STATE_NOMINATION_MAILED);
	return strtoull(text, &rest, 10) != mailer_state_stamp(work) ||
	       strtoull(rest, NULL, 10) <= clock_unix_s();
}

static bool have_same(const struct dir *one, const struct dir *other, const char *name)
{
	uint8_t *a = NULL, *b = NULL;
	size_t a_len = 0, b_len = 0;
	const bool is_same = dir_read(one, name, &a, &a_len, FILE_BYTES) == ST_OK &&
	                     dir_read(other, name, &b, &b_len, FILE_BYTES) == ST_OK &&
	                     a_len == b_len && memcmp(a, b, a_len) == 0;

	free(a);
	free(b);
	return is_same;
}

/* The announcement of an earlier restore may be unfinished, and must not get lost. */
enum status mailer_state_note_restore(const struct dir *work, const struct dir *replaced,
                                      uint64_t backup_min, struct fault *fault)
{
	(void)dir_remove(work, STATE_NOMINATION_MAILED);
	if (!dir_has(work, STATE_NOMINATION_RECORD) ||
	    (replaced != NULL && have_same(work, replaced, STATE_NOMINATION_RECORD) &&
	     (!dir_has(replaced, STATE_NOMINATION_RESTORED) ||
	      have_same(work, replaced, STATE_NOMINATION_RESTORED))))
		return ST_OK;
	return dir_put(work, fault, STATE_NOMINATION_RESTORED, "%llu-%llu",
	               (unsigned long long)backup_min, (unsigned long long)clock_unix_s());
}
