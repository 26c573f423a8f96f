/*
 * vote_log.c: opens the signer's vote log, and detects a log that was replaced by an older copy.
 */
#include "tally-server/signer/vote_log.h"

#include "common/base/crash.h"

enum status vote_log_read(struct vote_log *out, const char *memory,
                          const uint8_t election_id[static 32])
{
	struct wal_reach mark;
	enum status st;

	*out = (struct vote_log){ .memory = memory };
	if ((st = memory_read(memory, election_id, &out->known, &out->openings)) != ST_OK ||
	    (st = memory_mark_read(&mark, memory, election_id)) != ST_OK)
		return st;
	/* The progress mark is used only if it belongs to the most recent opening of the log. */
	out->votes.instance = out->openings.votes;
	out->votes.next = mark.instance == out->votes.instance ? mark.next : 0;
	return ST_OK;
}

/*
 * Record this opening in the memory file. If the vote log or the node's own log is an older copy,
 * first set the signer's amnesia flag, because it may have signed votes that it no longer knows.
 */
static enum status record_opening(struct signer *s, const struct vote_log *past,
                                  const struct vote_log_log *log, bool older)
{
	const uint8_t *election = log->committee->election_id;
	const struct memory now = { .votes = signer_instance(s), .node = log->node_instance };
	enum status st = older ? signer_set_amnesia(s) : ST_OK;
	int mark;

	crash_point("votes-opened");
	if (st != ST_OK || (st = memory_write(past->memory, election, &now)) != ST_OK ||
	    (st = memory_mark_open(&mark, past->memory, election)) != ST_OK)
		return st;
	return signer_mark_in(s, mark);
}

enum status vote_log_open(struct signer **out, struct wal_report *report, bool *older,
                          const struct vote_log *past, const struct vote_log_log *log)
{
	enum status st;

	*out = NULL;
	/* A new, empty log is complete only if this key has never been used in the election. */
	if (log->create && !past->known &&
	    (st = signer_create(log->path, log->committee, log->self)) != ST_OK && st != ST_EXISTS)
		return st;
	if ((st = signer_open(out, report, log->path, log->secret, log->committee, log->self,
	                      &past->votes)) != ST_OK)
		return st;
	*older = past->known && (report->found == WAL_OLDER ||
	                         log->node_instance <= past->openings.node);
	if ((st = record_opening(*out, past, log, *older)) == ST_OK)
		return ST_OK;
	signer_close(*out);
	*out = NULL;
	return st;
}
