/*
 * audit_explain.c: turns the cause of a failed audit into an error message with advice.
 *
 * Invariant: a message uses the word "evidence" only if signed statements contradict each other or
 * the chain.
 */
#include "common/audit/audit.h"

#include "common/text/hex.h"

const char *audit_cause_name(enum audit_cause cause)
{
	switch (cause) {
	case CAUSE_NONE:
		return "none";
	case CAUSE_NO_ARCHIVE:
		return "no-archive";
	case CAUSE_UNKNOWN:
		return "unknown-rules";
	case CAUSE_STRANGER:   /* another election's archive */
		return "another-election";
	case CAUSE_LATER_VOTE:
		return "later-vote";
	case CAUSE_DEFINITION:
		return "definition";
	case CAUSE_CHANGED:
		return "changed";
	case CAUSE_FOREIGN:   /* a record after the blocks is invalid */
		return "foreign-record";
	case CAUSE_OLD:
		return "older-copy";
	case CAUSE_CONTRADICTION:
		return "contradiction";
	}
	return "none";
}

static enum status no_archive(struct fault *fault, const struct audit *a, const char *path)
{
	(void)fault_set(fault, ST_FORMAT, "%s: this is not an election archive%s%s", path,
	                a->guise == NULL ? "" : ": ", a->guise == NULL ? "" : fault_word(a->guise->is));
	fault_why(fault, "Nothing was checked.");
	if (a->guise != NULL)   /* guise: the file's actual type */
		fault_next(fault, "%s", fault_word(a->guise->next));
	else
		fault_next(fault, "Give the file election.kalpis, from the election's page or from a "
		           "node.");
	return ST_FORMAT;
}

/* The fingerprint does not match.  A typing error or another election's file is the likely cause,
 * so the message does not suggest fraud. */
static enum status other_election(struct fault *fault, const struct audit *a, const char *path)
{
	char fingerprint[80] = "";

	if (a->manifest != NULL)
		hex_groups(fingerprint, a->manifest->election_id, 32);
	(void)fault_set(fault, ST_ELECTION, "%s does not belong to the election whose fingerprint you "
	                                "gave",
	                path);
	fault_why(fault, "Its fingerprint is %s.", fingerprint);
	fault_next(fault, "Compare it with the announced one, digit by digit. If you mistyped it, run "
	           "this again. Otherwise this file belongs to a different election.");
	return ST_ELECTION;
}

enum status audit_explain(struct fault *fault, const struct audit *a, const char *path)
{
	unsigned long long height = a->failed_height;

	if (a->cause == CAUSE_NO_ARCHIVE)
		return no_archive(fault, a, path);
	if (a->cause == CAUSE_STRANGER)
		return other_election(fault, a, path);
	if (a->cause == CAUSE_LATER_VOTE) {
		(void)fault_set(fault, ST_INCOMPLETE, "%s could not be checked", path);
		fault_why(fault,
		          "It says that it is vote %u of the meeting whose fingerprint you gave. "
		          "Only the archives of the earlier votes can show that.",
		          a->manifest->previous.number);
		fault_next(fault,
		           "Get vote-1.kalpis and the other earlier archives from the public page or "
		           "the result folder. Put them beside this vote's archive, and check "
		           "that again.");
		return ST_INCOMPLETE;
	}
	if (a->cause == CAUSE_UNKNOWN) {
		(void)fault_set(fault, ST_VERSION, "%s could not be checked", path);
		fault_why(fault, "It uses rules that this program does not know. That is no sign of "
		          "fraud.");
		fault_next(fault, "Install a newer version of Kalpis.");
		return ST_VERSION;
	}
	(void)fault_set(fault, a->failed_st, "%s fails the check \"%s\": %s", path,
	                audit_check_name(a->failed), fault_reason(a->failed_st));
	fault_next(fault, "Download the archive from another server, and check that copy.");
	if (a->cause == CAUSE_CHANGED)
		fault_why(fault, "This copy has been altered or damaged. The servers did not sign block "
		          "%llu as it appears here.", height);
	else if (a->cause == CAUSE_FOREIGN)
		fault_why(fault, "This copy has been altered or damaged. The blocks are valid, but the "
		          "data after them is not.");
	else if (a->cause == CAUSE_OLD)
		fault_why(fault, "This is an older copy, or its end is missing. Its blocks are valid, but "
		          "the servers signed later ones that it lacks.");
	else if (a->cause == CAUSE_DEFINITION)
		fault_why(fault, "The error is in the election's own setup, not in this copy.");
	else
		fault_why(fault, "It contains signed statements that contradict each other. Keep the file: "
		          "it may be evidence of fraud.");
	return a->failed_st;
}
