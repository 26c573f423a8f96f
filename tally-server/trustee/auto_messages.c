/*
 * auto_messages.c: the messages of an automatic trustee (`tally-trustee auto`): the questions that
 * the server's operator must approve, and the reasons for waiting or refusing.
 *
 * Invariant: a question marks any text that the organiser wrote as a quotation.
 */
#include "tally-server/trustee/auto.h"

#include "common/base/clock.h"
#include "common/base/writer.h"
#include "common/define/terms.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/hash.h"

#include <stdio.h>
#include <string.h>

enum { FACTS_TEXT = 1024 };

/* The ID is a hash of everything that the operator's approval permits, so the approval cannot be
 * reused for anything else. */
void auto_question_id(char out[static AUTO_ID_TEXT], const struct auto_run *run,
                      enum auto_clause clause)
{
	const struct manifest *m = run->facts.m;
	const char *name = auto_policy_clause_name(clause);
	uint8_t subject[128] = { 0 }, digest[32];
	struct writer w;
	struct hash h;

	writer_init(&w, subject, sizeof(subject));
	/* A meeting is identified by its first trustee's public signing key, which is the same in all
	 * of the meeting's voting rounds. */
	writer_bytes(&w, run->facts.is_meeting ? m->trustees[0].sign_key : m->election_id, 32);
	if (clause == AUTO_SMALL_GROUPS)
		writer_u32(&w, terms_smallest_group(m));
	if (clause == AUTO_FEW_ONLINE)
		writer_u32(&w, run->facts.fewest_online);
	if (clause == AUTO_INTERRUPTION) {
		writer_u64(&w, run->clock.gap_to);
		writer_bytes(&w, run->clock.end_block, sizeof(run->clock.end_block));
	}
	if (clause == AUTO_DROPS_BALLOTS && run->facts.offer != NULL)
		writer_u32(&w, auto_policy_dropped(&run->facts));
	if (clause == AUTO_MISSING_COSIGNER) {
		writer_u32(&w, auto_policy_silent(&run->facts));
		writer_bytes(&w, run->clock.end_block, sizeof(run->clock.end_block));
	}
	hash256_purpose(&h, "auto-question");
	hash_field(&h, name, strlen(name));
	hash_field(&h, subject, sizeof(subject));
	if (run->wire != NULL && clause >= AUTO_HOME_FIRST && clause <= AUTO_LATE_LIST)
		hash_field(&h, run->proposal.tx, run->proposal.tx_len);
	hash256_final(&h, digest);
	hex_encode(out, digest, AUTO_ID_BYTES);
}

static void describe_groups(char *out, size_t cap, const struct auto_run *run)
{
	const uint32_t fewest = terms_smallest_group(run->facts.m);

	(void)snprintf(out, cap, words_count(words_locale(),
	               "These rules allow a result for only %u ballot. Without your approval, this "
	               "server requires %u.",
	               "These rules allow a result for only %u ballots. Without your approval, this "
	               "server requires %u.", fewest),
	               fewest, auto_policy_group_min(run->facts.is_meeting));
}

static void describe_weights(char *out, size_t cap, const struct auto_run *run)
{
	const uint32_t voters = run->facts.rare_weights;

	if (run->facts.task == AUTO_SIGN)
		(void)snprintf(out, cap, "%s", words_in(words_locale(), "The members of this meeting have "
		               "different voting weights. Your answer applies to all of its votes."));
	else
		(void)snprintf(out, cap, words_count(words_locale(),
		               "%u voter has a voting weight that fewer than %u voters share.",
		               "%u voters have a voting weight that fewer than %u voters share.", voters),
		               voters, run->rare_below);
}

static void describe_interruption(char *out, size_t cap, const struct auto_clock *c)
{
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES], finish[CLOCK_TEXT_BYTES];

	clock_format_here(from, c->gap_from);
	clock_format_here(to, c->gap_to);
	clock_format_here(finish, c->finish);
	if (c->gap_from == 0)
		(void)snprintf(out, cap, words_in(words_locale(), "This server has no record of running "
		               "before %s. Voting ended at %s."), to, finish);
	else if (c->gaps > 1)
		(void)snprintf(out, cap, words_in(words_locale(), "This server has no record of running "
		               "during %u separate periods. The first began at %s, and the last ended at "
		               "%s. Voting ended at %s. You must be able to explain every period."),
		               (unsigned int)c->gaps, from, to, finish);
	else
		(void)snprintf(out, cap, words_in(words_locale(), "This server has no record of running "
		               "between %s and %s. Voting ended at %s."), from, to, finish);
}

static const char *advise_on_interruption(const struct auto_run *run)
{
	if (run->facts.offer != NULL)
		return words_in(words_locale(), "If it was restored from a snapshot, ballots may have been "
			"dropped, or the votes may already have been counted once. Two different counts can "
			"show how individual members voted. Approve only if you know that nothing was "
			"restored. Ask your hosting provider, and do not rely on the organiser.");
	return words_in(words_locale(), "If it was restored from a backup or a snapshot, the votes "
		"may already have been counted once. Two different counts can show how individual "
		"members voted. Approve only if nothing was restored, or if you and the organiser are "
		"sure that no result was published or mailed.");
}

enum status auto_question_make(struct auto_question *out, const struct auto_run *run,
                               enum auto_clause clause, struct fault *fault)
{
	const char *advice = words_in(
		words_locale(),
		"The result could then show how individual members "
		"voted. Approve only if the organiser confirms that the members know and accept this.");
	char facts[FACTS_TEXT];

	auto_question_id(out->id, run, clause);
	if (clause == AUTO_SMALL_GROUPS) {
		describe_groups(facts, sizeof(facts), run);
	} else if (clause == AUTO_WEIGHTS) {
		describe_weights(facts, sizeof(facts), run);
	} else if (clause == AUTO_FEW_ONLINE) {
		(void)snprintf(facts, sizeof(facts), words_count(words_locale(),
		               "Only %u member voted online, and the tellers know the paper ballots.",
		               "Only %u members voted online, and the tellers know the paper ballots.",
		               run->facts.fewest_online), run->facts.fewest_online);
	} else if (clause == AUTO_INTERRUPTION) {
		describe_interruption(facts, sizeof(facts), &run->clock);
		advice = advise_on_interruption(run);
	} else {
		return auto_partners_describe(out->text, run, clause) ? ST_OK :
		       fault_set(fault, ST_LIMIT, "the proposal is too long to be shown to the operator");
	}
	(void)snprintf(out->text, sizeof(out->text), "%s\n\n%s\n", facts, advice);
	return ST_OK;
}

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): each entry has its own index */
static const char *const REASONS[AUTO_CLAUSES] = {
	[AUTO_HOLDERS] = FAULT_TEXT("The manifest must name three keys of one server with a threshold "
	                            "of two, or one key of each server in the offer."),
	[AUTO_FORMAT] = FAULT_TEXT("The election must use ristretto255 and the built-in consensus "
	                           "engine. Unless it is a meeting, it must close automatically."),
	[AUTO_LISTED] = FAULT_TEXT("The offer names a server that the operator has not listed."),
	[AUTO_PEERS] = FAULT_TEXT("The manifest does not have the keys that the servers published."),
	[AUTO_ADDRESSES] = FAULT_TEXT("The manifest does not have the servers' own addresses."),
	[AUTO_OFFER] = FAULT_TEXT("The title or the voting period differs from the offer, or the "
	                          "closing time has passed."),
	[AUTO_SETTINGS] = FAULT_TEXT("The manifest has settings that partners do not accept."),
	[AUTO_GROUP_SIZE] = FAULT_TEXT("The rules allow a result for very few ballots."),
	[AUTO_FRESH_KEY] = FAULT_TEXT("This key has already signed a different manifest."),
	[AUTO_EXCLUSION] = FAULT_TEXT("A trustee was excluded from the key ceremony."),
	[AUTO_PROPOSAL_TYPE] = FAULT_TEXT("Automatic trustees do not sign proposals of this type."),
	[AUTO_FOREIGN_LIST] = FAULT_TEXT("The late ballots do not come from one of the servers."),
	[AUTO_ONE_TALLY] = FAULT_TEXT("This key has already been used for different totals in this "
	                              "election."),
	[AUTO_DUE] = FAULT_TEXT("This step is not due."),
	[AUTO_CONFIRMED] = FAULT_TEXT("Not all trustees have confirmed the election key."),
	[AUTO_ROLL] = FAULT_TEXT("The roll has more voters than the offer."),
	[AUTO_GATEWAYS] = FAULT_TEXT("The admitted devices are not exactly the servers' gateways."),
	[AUTO_FINISH_TIME] = FAULT_TEXT("By this server's clock, voting is not over."),
	[AUTO_GRACE] = FAULT_TEXT("A server may still have ballots, and has a day to deliver them."),
	[AUTO_COSIGNED] = FAULT_TEXT("Not all nodes have cosigned the end of voting."),
	[AUTO_RESTORE_WINDOW] = FAULT_TEXT("The count begins six minutes after the end of voting."),
	[AUTO_MIX_TURN] = FAULT_TEXT("Only a server whose mix step is an hour overdue is replaced, and "
	                             "only if another can take its place."),
	[AUTO_SMALL_GROUPS] = FAULT_TEXT("The rules allow a result for very few ballots."),
	[AUTO_DISTRICTS] = FAULT_TEXT("The election has districts or voting weights."),
	[AUTO_DURATION] = FAULT_TEXT("Voting closes in more than 60 days."),
	[AUTO_WEIGHTS] = FAULT_TEXT("The voting weights could show how individual members voted."),
	[AUTO_FEW_ONLINE] = FAULT_TEXT("The tellers could work out the few online votes."),
	[AUTO_HOME_FIRST] = FAULT_TEXT("The organiser's server has not approved this proposal."),
	[AUTO_EXTEND] = FAULT_TEXT("The extension comes after the closing time, or exceeds a week."),
	[AUTO_CANCEL] = FAULT_TEXT("The organiser may already know who has voted."),
	[AUTO_ANNOUNCEMENT] = FAULT_TEXT("A server cannot judge a notice or a decision."),
	[AUTO_LATE_LIST] = FAULT_TEXT("A server cannot tell whether late ballots were cast in time."),
	[AUTO_DROPS_BALLOTS] = FAULT_TEXT("Ending the election now would lose a server's ballots."),
	[AUTO_MISSING_COSIGNER] = FAULT_TEXT("Not all nodes have cosigned the end of voting."),
	[AUTO_INTERRUPTION] = FAULT_TEXT("The server was interrupted around the end of voting."),
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */

void auto_explain(struct fault *fault, const struct auto_run *run, struct auto_verdict verdict)
{
	const bool asks = verdict.clause >= AUTO_FIRST_QUESTION;
	char id[AUTO_ID_TEXT];

	auto_question_id(id, run, verdict.clause);
	if (verdict.clause == AUTO_PROPOSAL_VALID)
		return;
	if (verdict.answer == AUTO_WAIT)
		(void)fault_set(fault, ST_AGAIN, "the automatic trustee is waiting");
	else if (verdict.answer == AUTO_ASK)
		(void)fault_set(fault, ST_AGAIN, "the server's operator must approve this step");
	else if (asks)
		(void)fault_set(fault, ST_DENIED, "the server's operator has refused this step");
	else
		(void)fault_set(fault, ST_DENIED, "the automatic trustee refuses this step");
	fault_why(fault, "%s", fault_word(REASONS[verdict.clause]));
	if (asks)
		fault_next(fault, "The operator can review it with: sudo kalpis server approve %s", id);
	else if (verdict.answer == AUTO_WAIT)
		fault_next(fault, "Run this again with a newer archive.");
}
