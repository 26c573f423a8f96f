/*
 * judge_text.c: judgements in words: see judge.h.
 *
 * Invariant: one sentence says who did what and when, by the name on the poster and no more than
 * what is shown.
 */
#include "common/rules/judge.h"

#include "common/ballot/ballot.h"
#include "common/ballot/slip.h"
#include "common/base/clock.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { JUDGE_PARTY_TEXT = 128, VOTE_TEXT = 64 };

/* "node 3 (Town hall)", "trustee 3 (Town hall)", "kiosk 3": people count nodes from 1. */
static void judge_party(char out[static JUDGE_PARTY_TEXT], const struct judgement *j,
                        const struct manifest *m)
{
	unsigned int trustee = j->role == CULPRIT_NODE ? j->index : j->index - 1u;

	switch (j->role) {
	case CULPRIT_NODE:
	case CULPRIT_TRUSTEE:
		if (trustee < m->trustees_len)
			(void)snprintf(out, JUDGE_PARTY_TEXT,
			               j->role == CULPRIT_NODE ? fault_word("node %u (%.80s)") :
			               fault_word("trustee %u (%.80s)"), trustee + 1,
			               m->trustees[trustee].name);
		else
			(void)snprintf(out, JUDGE_PARTY_TEXT, "%s", fault_word("nobody"));
		return;
	case CULPRIT_KIOSK:
		(void)snprintf(out, JUDGE_PARTY_TEXT, fault_word("kiosk %u"), j->index);
		return;
	}
	(void)snprintf(out, JUDGE_PARTY_TEXT, "%s", fault_word("nobody"));
}

/* "block 01ab23cd (notarize)" */
static void name_vote(char out[static VOTE_TEXT], const struct vote *v)
{
	if (v->type == VOTE_NULLIFY)
		(void)snprintf(out, VOTE_TEXT, "%s", fault_word("no block (nullify)"));
	else
		(void)snprintf(out, VOTE_TEXT, fault_word("block %02x%02x%02x%02x (%s)"), v->block[0],
		               v->block[1], v->block[2], v->block[3], vote_type_name(v->type));
}

static void tell_votes(struct fault *out, const struct evidence *e, const char *who)
{
	char a[VOTE_TEXT], b[VOTE_TEXT];

	name_vote(a, &e->a);
	name_vote(b, &e->b);
	(void)fault_set(out, ST_CONFLICT, "DOUBLE VOTE: in consensus round %llu, %s signed two "
	                "conflicting votes: %s and %s", (unsigned long long)e->a.view,
	                who, a, b);
	fault_why(out,
	          "An honest node never signs both, because that could split the record in two. "
	          "If this node's computer was replaced, two computers may have run with its key.");
}

static void tell_block(struct fault *out, const struct evidence *e, const struct judgement *j,
                       const char *who)
{
	char when[CLOCK_TEXT_BYTES];

	clock_format(when, (uint64_t)e->header.time_min * 60, 1);
	(void)fault_set(out, j->why, "UNSOUND BLOCK: in consensus round %llu, %s signed and proposed "
	                "block %llu, dated %s, which breaks the rules: %s",
	                (unsigned long long)e->a.view, who,
	                (unsigned long long)e->header.height, when, fault_reason(j->why));
	fault_why(out, "An honest node never proposes such a block. Honest nodes reject it, so it does "
	          "no harm while fewer than a third of the nodes are dishonest.");
}

/* A whole sentence for each: who, and what is wrong with it. */
static const char *false_message(enum tx_type type)
{
	if (type == TX_DKG_DEAL)
		return FAULT_TEXT("FALSE MESSAGE: during the key ceremony, %s signed an invalid key "
		                  "contribution: %s");
	if (type == TX_DKG_COMPLAIN)
		return FAULT_TEXT("FALSE MESSAGE: during the key ceremony, %s signed an invalid complaint: "
		                  "%s");
	if (type == TX_DKG_CONFIRM)
		return FAULT_TEXT("FALSE MESSAGE: during the key ceremony, %s signed an invalid "
		                  "confirmation: %s");
	if (type == TX_SHARE)
		return FAULT_TEXT("FALSE MESSAGE: after voting ended, %s signed an invalid decryption "
		                  "share: %s");
	return FAULT_TEXT("FALSE MESSAGE: %s signed an invalid message: %s");
}

static void tell_message(struct fault *out, const struct judgement *j, const char *who)
{
	(void)fault_set(out, j->why, false_message(j->message), who,
	                fault_reason(j->why));
	fault_why(out, "An honest trustee's program checks every message before signing it. The nodes "
	          "reject invalid messages, so the count is not affected.");
}

/* The number of the ballot as its slip shows it; empty when it cannot be read. */
static void name_ballot(char out[static BALLOT_TRACKER_TEXT], const struct evidence *e,
                        const struct manifest *m)
{
	struct ballot_test t;
	struct ballot b;
	struct tx tx;

	out[0] = '\0';
	if (e->kind == EVIDENCE_TWO_FATES)
		ballot_tracker_format(out, e->fates.tracker);
	else if (tx_decode(&tx, e->tx, e->tx_len) != ST_OK)
		return;
	else if (tx.type == TX_BALLOT && ballot_decode(&b, m, &tx) == ST_OK)
		ballot_tracker_format(out, b.body.tracker);
	else if (tx.type == TX_TEST && ballot_test_decode(&t, m, &tx) == ST_OK)
		ballot_tracker_format(out, t.body.tracker);
}

/* Programs of the release that made elections of format 2 gave up ballots that came late. */
static void tell_breach(struct fault *out, const struct evidence *e, const char *who,
                        const char *ballot, const struct manifest *m)
{
	char when[CLOCK_TEXT_BYTES];

	clock_format(when, e->promise.time_min * 60, 1);
	(void)fault_set(out, ST_NOT_FOUND, "BROKEN PROMISE: at %s, %s promised to record the ballot "
	                "%s, but voting ended without it", when, who, ballot);
	if (manifest_has_finish(m) && !manifest_keeps_hours(m))
		fault_why(out, "The voter's ballot was not counted, and nothing in the public record "
		          "explains why. The node withheld it, was cut off from the others until the end, "
		          "or ran an earlier release that dropped late ballots.");
	else
		fault_why(out, "The voter's ballot was not counted, and nothing in the public record "
		          "explains why. The node withheld it, or was cut off from the others until the "
		          "end.");
}

static void tell_kiosk(struct fault *out, const struct evidence *e, const char *who,
                       const char *ballot)
{
	if (e->kind == EVIDENCE_TWO_FATES)
		(void)fault_set(out, ST_CONFLICT, "TWO FATES: %s signed statements that the ballot %s was "
		                "both %s and %s", who, ballot,
		                slip_fate_name((enum slip_fate)e->fates.fate[0]),
		                slip_fate_name((enum slip_fate)e->fates.fate[1]));
	else
		(void)fault_set(out, ST_CONFLICT, "CAST AND TESTED: %s signed a test that reveals the "
		                "ballot %s, which is recorded as cast", who, ballot);
	fault_why(out, "An honest machine never signs both, so this machine's slips cannot be "
	          "trusted.");
}

static void tell_open(struct fault *out, const struct evidence *e, const char *who)
{
	(void)fault_set(out, ST_INCOMPLETE, "UNDECIDED: the file accuses %s: %s; the election's "
	                "archive is needed to decide", who, evidence_kind_name(e->kind));
	if (e->kind == EVIDENCE_UNSOUND_BLOCK)
		fault_why(out, "A block can only be checked together with the block before it.");
	else if (e->kind == EVIDENCE_BREACH)
		fault_why(out, "A promise is broken only if voting has ended without the promised "
		          "ballot.");
	else
		fault_why(out, "The signed message is well formed. Whether it is invalid depends on this "
		          "election's record.");
	fault_next(out, "voter-observer evidence FILE --fingerprint F --archive election.kalpis");
}

void judge_tell(struct fault *out, const struct evidence *e, const struct judgement *j,
                enum status st, const struct manifest *m)
{
	char who[JUDGE_PARTY_TEXT], ballot[BALLOT_TRACKER_TEXT];

	judge_party(who, j, m);
	name_ballot(ballot, e, m);
	if (st != ST_OK) {
		tell_open(out, e, who);
		return;
	}
	switch (e->kind) {
	case EVIDENCE_DOUBLE_VOTE:
		tell_votes(out, e, who);
		break;
	case EVIDENCE_UNSOUND_BLOCK:
		tell_block(out, e, j, who);
		break;
	case EVIDENCE_FALSE_MESSAGE:
		tell_message(out, j, who);
		break;
	case EVIDENCE_BREACH:
		tell_breach(out, e, who, ballot, m);
		break;
	case EVIDENCE_TWO_FATES:
	case EVIDENCE_CAST_AND_TESTED:
		tell_kiosk(out, e, who, ballot);
		break;
	case EVIDENCE_FORK:
	case EVIDENCE_ROLLBACK:
	case EVIDENCE_FALSE_ANSWER:
		(void)fault_set(out, ST_NOT_FOUND, "this is evidence of another kind");
		return;
	}
	if (e->kind == EVIDENCE_CAST_AND_TESTED)
		fault_next(out, "This file shows how the voter voted, so do not publish it. Show it, with "
		           "the archive, to the trustees and to whoever decides on complaints.");
	else if (judge_is_self_contained(e, m))
		fault_next(out, "Keep this file, and tell the trustees and the public. Anybody can check "
		           "it.");
	else
		fault_next(out, "Keep this file and the archive, and tell the trustees and the public. "
		           "Anybody can check it.");
}
