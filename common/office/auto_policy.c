/*
 * auto_policy.c: decides whether an automatic trustee (a server that holds trustee keys) may sign
 * or decrypt.  Each clause of docs/spec/auto-trustee.md §2 is one function, which returns true if
 * the clause objects to the task.
 */
#include "common/office/auto_policy.h"

#include "common/define/terms.h"
#include "common/office/consent.h"
#include "common/office/key_holders.h"

enum { SERVER_KEYS = 3, SERVER_THRESHOLD = 2, MEETING_GROUP_MIN = 3 };

uint32_t auto_policy_group_min(bool is_meeting)
{
	return is_meeting ? MEETING_GROUP_MIN : CONSENT_GROUP_MIN;
}

static bool approves(const struct auto_facts *f, enum tx_type type)
{
	return f->task == AUTO_APPROVE && f->proposal == type;
}

/* --- clauses that refuse the task ------------------------------------------------------------- */

static bool has_other_holders(const struct auto_facts *f)
{
	const unsigned int n = f->m->trustees_len;

	if (f->offer != NULL)
		return n != f->offer->count || n < 2 || f->m->threshold != (n == 2 ? 2 : 3);
	return f->m->trustees_len != SERVER_KEYS || f->m->threshold != SERVER_THRESHOLD ||
	       key_holders_on_one_server(f->m) != SERVER_KEYS;
}

static bool has_other_format(const struct auto_facts *f)
{
	if (manifest_is_belenios(f->m) || !manifest_is_usual_engine(f->m))
		return true;
	if (f->is_meeting)
		return !manifest_keeps_hours(f->m);
	return !f->m->day.closes_automatically;   /* automatic closing requires format 4 */
}

static bool is_key_used(const struct auto_facts *f)
{
	return f->task == AUTO_SIGN && f->has_signed_other && !f->is_meeting;
}

static bool has_exclusion(const struct auto_facts *f)
{
	return (f->task == AUTO_CEREMONY || approves(f, TX_OPEN)) && f->excluded > 0;
}

static bool has_other_proposal(const struct auto_facts *f)
{
	static const enum tx_type ALLOWED[] = {
		TX_OPEN, TX_EXTEND, TX_CANCEL, TX_END, TX_MIXERS, TX_NOTICE, TX_DECISION, TX_KIOSK_CLOSING,
	};

	for (size_t i = 0; i < sizeof(ALLOWED) / sizeof(ALLOWED[0]); i++)
		if (approves(f, ALLOWED[i]))
			return false;
	return f->task == AUTO_APPROVE && !(f->is_meeting && f->proposal == TX_CLOSE);
}

static bool has_invalid_proposal(const struct auto_facts *f)
{
	return f->task == AUTO_APPROVE && !f->is_proposal_valid;
}

static bool has_other_tally(const struct auto_facts *f)
{
	return f->task == AUTO_DECRYPT && f->has_other_tally;
}

/* --- clauses that make the trustee wait ------------------------------------------------------- */

static bool is_not_due(const struct auto_facts *f)
{
	return f->task != AUTO_SIGN && f->task != AUTO_APPROVE && !f->is_due;
}

static bool lacks_confirmation(const struct auto_facts *f)
{
	return approves(f, TX_OPEN) && f->confirmed < f->m->trustees_len;
}

static bool is_early(const struct auto_facts *f)
{
	return (f->task == AUTO_DECRYPT || approves(f, TX_MIXERS)) && f->is_early;
}

static bool lacks_cosignature(const struct auto_facts *f)
{
	return f->task == AUTO_DECRYPT && f->cosigners < f->m->trustees_len;
}

/* --- clauses that need the operator's approval ------------------------------------------------ */

static bool allows_small_group(const struct auto_facts *f)
{
	return f->task == AUTO_SIGN &&
	       terms_smallest_group(f->m) < auto_policy_group_min(f->is_meeting);
}

/* Whether voting weights could reveal votes.  For a meeting the operator is asked already when
 * the manifest is signed, because attendance is unknown and the meeting cannot wait for a reply
 * later. */
static bool has_rare_weights(const struct auto_facts *f)
{
	if (f->task == AUTO_SIGN)
		return f->is_meeting && f->m->weights_reveal;
	return (f->task == AUTO_DECRYPT || approves(f, TX_OPEN)) && f->rare_weights > 0;
}

static bool is_interrupted(const struct auto_facts *f)
{
	return f->task == AUTO_DECRYPT && f->is_interrupted;
}

/* --- the verdict ------------------------------------------------------------------------------ */

static const struct clause {
	const char *name;
	enum auto_answer answer;
	bool (*objects)(const struct auto_facts *f);
} CLAUSES[AUTO_CLAUSES] = {
	[AUTO_NO_CLAUSE] = { "none", AUTO_YES, NULL },
	[AUTO_HOLDERS] = { "holders", AUTO_NEVER, has_other_holders },
	[AUTO_FORMAT] = { "format", AUTO_NEVER, has_other_format },
	[AUTO_FRESH_KEY] = { "fresh-key", AUTO_NEVER, is_key_used },
	[AUTO_EXCLUSION] = { "exclusion", AUTO_NEVER, has_exclusion },
	[AUTO_PROPOSAL_TYPE] = { "proposal-type", AUTO_NEVER, has_other_proposal },
	[AUTO_PROPOSAL_VALID] = { "proposal-valid", AUTO_NEVER, has_invalid_proposal },
	[AUTO_ONE_TALLY] = { "one-tally", AUTO_NEVER, has_other_tally },
	[AUTO_DUE] = { "due", AUTO_WAIT, is_not_due },
	[AUTO_CONFIRMED] = { "confirmed", AUTO_WAIT, lacks_confirmation },
	[AUTO_FINISH_TIME] = { "finish-time", AUTO_WAIT, is_early },
	[AUTO_COSIGNED] = { "cosigned", AUTO_WAIT, lacks_cosignature },
	[AUTO_SMALL_GROUPS] = { "small-groups", AUTO_ASK, allows_small_group },
	[AUTO_WEIGHTS] = { "weights", AUTO_ASK, has_rare_weights },
	[AUTO_INTERRUPTION] = { "interruption", AUTO_ASK, is_interrupted },
};

struct auto_verdict auto_policy_decide(const struct auto_facts *f)
{
	for (enum auto_clause c = AUTO_HOLDERS; c < AUTO_CLAUSES; c++) {
		const bool asks = CLAUSES[c].answer == AUTO_ASK;

		if (!CLAUSES[c].objects(f) || (asks && f->reply[c] == AUTO_APPROVED))
			continue;
		if (asks && f->reply[c] == AUTO_REFUSED)
			return (struct auto_verdict){ AUTO_NEVER, c };
		return (struct auto_verdict){ CLAUSES[c].answer, c };
	}
	return (struct auto_verdict){ AUTO_YES, AUTO_NO_CLAUSE };
}

const char *auto_policy_clause_name(enum auto_clause clause)
{
	return CLAUSES[clause].name;
}

const char *auto_policy_answer_name(enum auto_answer answer)
{
	static const char *const NAMES[] = {
		[AUTO_YES] = "yes", [AUTO_WAIT] = "wait", [AUTO_ASK] = "ask", [AUTO_NEVER] = "never",
	};

	return NAMES[answer];
}
