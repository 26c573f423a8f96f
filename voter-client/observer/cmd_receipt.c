/*
 * cmd_receipt.c: receipt.
 */
#include "voter-client/observer/belenios/belenios.h"
#include "voter-client/observer/observer.h"

#include "common/audit/view.h"
#include "common/ballot/slip_code.h"
#include "common/base/file.h"
#include "common/ledger/receipt.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool is_certified(const struct audit *a)
{
	return a->lines[AUDIT_CONSTITUTION].outcome == AUDIT_HELD &&
	       (a->blocks <= 1 || a->lines[AUDIT_CERTIFICATES].outcome == AUDIT_HELD);
}

enum status judge_archive(const struct audit *a, const char *path, bool needs_fingerprint,
                          struct fault *fault)
{
	if (a->cause != CAUSE_NONE)
		return audit_explain(fault, a, path);
	if (needs_fingerprint && a->lines[AUDIT_FINGERPRINT].outcome != AUDIT_HELD) {
		(void)fault_set(fault, ST_INCOMPLETE, "no fingerprint was given");
		fault_why(fault, "Without the announced fingerprint, you could be checking a fake "
		          "election.");
		fault_next(fault, "Give it with --fingerprint.");
		return ST_INCOMPLETE;
	}
	if (!is_certified(a)) {
		(void)fault_set(fault, ST_INCOMPLETE,
		                "%s is missing signatures from the trustees or the "
		                "nodes",
		                path);
		if (a->is_cut)
			fault_why(fault, "The file is incomplete: the copy was probably interrupted.");
		else
			fault_why(fault, "Without them anybody could have added ballots, or left some out.");
		fault_next(fault, "Download the archive again, from the election's page or from a node.");
		return ST_INCOMPLETE;
	}
	return ST_OK;
}

enum status open_archive(struct audit *a, const struct observe_hook *hook, struct fault *fault)
{
	enum status st;

	*a = (struct audit){ .verdict = AUDIT_UNDECIDED };
	if (belenios_is_archive(opt.archive)) {
		(void)fault_set(fault, ST_FORMAT, "%s is a record for belenios-tool", opt.archive);
		fault_why(fault, "Slips and receipts can only be looked up in a Kalpis archive.");
		fault_next(fault, "Give the file election.kalpis instead.");
		return ST_FORMAT;
	}
	st = observe_each(a, hook, fault);
	return st == ST_OK ? judge_archive(a, opt.archive, !hook->needs_no_fingerprint, fault) : st;
}

/* --- receipt --------------------------------------------------------------------------------- */

static bool is_annulled(const struct election *e, uint16_t contest)
{
	struct election_notice decision;

	for (size_t i = 0; election_decision_at(e, i, 0, &decision); i++)
		if ((enum decision_kind)decision.kind == DECISION_ANNULLED &&
		    (decision.contest == AMEND_WHOLE || decision.contest == contest))
			return true;
	return false;
}

const char *annulled_text(const struct audit *a, const struct ballot_record *b)
{
	struct roll_entry voter;

	roll_at(election_roll(a->election), b->voter, &voter);
	for (uint16_t i = 0; i < a->manifest->styles[voter.style].contests_len; i++)
		if (!is_annulled(a->election, a->manifest->styles[voter.style].contests[i].contest))
			return NULL;
	return words_in(tongue, "This ballot was counted, but its election was annulled.");
}

void print_fate(const struct audit *a, const struct ballot_record *b)
{
	bool is_over = election_phase(a->election) >= PHASE_ENDED;

	if (election_phase(a->election) == PHASE_CANCELLED) {
		printf("fate=cancelled\n");
		tell(words_in(tongue, "The election was cancelled, so no ballots are counted."));
	} else if (b->fate == FATE_REPLACED) {
		printf("fate=replaced\n");
		tell(words_in(tongue, "This ballot was replaced by a later one, using the secret code on "
		              "its slip."));
	} else if (b->fate == FATE_TESTED) {
		printf("fate=tested\n");
		tell(words_in(tongue, "This ballot was opened to test a machine, and is not counted."));
	} else if (is_over && view_is_unpublished(a, b)) {
		printf("fate=counted\npublished=no\n");
		tell(words_in(tongue, "This ballot is not part of any published count."));
		tell_more(words_in(tongue, "Too few people voted in its contests, or they were called "
		                   "off."));
	} else if (is_over) {
		const char *annulled = annulled_text(a, b);

		printf("fate=counted\n");
		tell("%s", annulled != NULL ? annulled : words_in(tongue, "YES: this ballot counts."));
	} else {
		printf("fate=included\n");
		tell(words_in(tongue, "YES: this ballot is in the public record. This archive is from "
		              "before the end of the election; a newer one will show whether the ballot "
		              "counts."));
	}
}

static int tell_fate(const struct audit *a, const struct receipt *r)
{
	struct fault fault = { 0 };
	struct ballot_record b;

	if (election_find(a->election, r->tracker, &b) != ST_OK ||
	    memcmp(b.tracker, r->tracker, sizeof(b.tracker)) != 0) {
		if (a->head.height < r->head.header.height) {
			tell(words_in(tongue, "CANNOT TELL: the archive ends before the block named in the "
			              "receipt."));
			return CLI_UNSURE;
		}
		tell(words_in(tongue, "NO: the nodes signed a receipt for this ballot, but it is missing "
		              "from the public record."));
		tell_more(words_in(tongue, "Keep the receipt and the archive: together they are "
		                   "evidence."));
		return CLI_NO;
	}
	print_fate(a, &b);
	return tell_counted(a, &b, &fault) == ST_OK ? CLI_YES : cli_fault(&fault);
}

/* The ballot of a receipt, in a Belenios election: what Belenios calls it. */
struct wanted {
	const struct receipt *receipt;
	char smart[BELENIOS_HASH_TEXT];
};

static void look_for(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	struct wanted *w = ctx;
	struct ballot b;

	(void)height;
	if (!manifest_is_belenios(a->manifest) || tx->type != TX_BALLOT ||
	    ballot_decode(&b, a->manifest, tx) != ST_OK ||
	    memcmp(b.body.tracker, w->receipt->tracker, sizeof(b.body.tracker)) != 0 ||
	    ballot_smart_tracker(w->smart, a->manifest, &b) != ST_OK)
		return;
}

/* A receipt, or a counted proof.  The receipt borrows the bytes, which are the caller's to free in
 * any case. */
static enum status read_receipt(struct receipt *r, struct counted *c, bool *is_proof,
                                uint8_t **bytes, struct fault *fault)
{
	size_t len;
	enum status st = office_read(bytes, &len, opt.file, RECEIPT_BYTES_MAX, fault);

	*is_proof = st == ST_OK && counted_decode(c, *bytes, len) == ST_OK;
	if (st == ST_OK && !*is_proof && (st = receipt_decode(r, *bytes, len)) != ST_OK) {
		(void)fault_set(fault, st, "%s is not a receipt: %s", opt.file,
		                fault_reason(st));
		fault_next(fault, "Copy it again from where the kiosk keeps its receipts.");
	}
	return st;
}

static int judge_receipt(const struct audit *a, const struct receipt *r, const char *smart)
{
	char text[BALLOT_TRACKER_TEXT];
	struct fault fault = { 0 };
	struct committee committee;
	int code;
	enum status st;

	if ((st = manifest_committee(&committee, a->manifest)) == ST_OK)
		st = receipt_check(r, &committee);
	if (st != ST_OK) {
		tell(words_in(tongue, "NO: the receipt is invalid: %s"), fault_reason(st));
		return CLI_NO;
	}
	ballot_tracker_format(text, r->tracker);
	printf("tracker=%s\n", text);
	if (smart[0] != '\0')
		printf("smart-tracker=%s\n", smart);
	code = tell_fate(a, r);
	if (opt.proof != NULL && code == CLI_YES && write_proof(r->leaf, &fault) != ST_OK)
		code = cli_fault(&fault);
	return code;
}

/* People bring what they have, and that is mostly the slip. */
static bool is_slip(void)
{
	struct slip_code slip;
	uint8_t *text = NULL;
	size_t len;
	bool is_one = slip_code_read(&slip, opt.file, strlen(opt.file)) == ST_OK ||
	              (file_read(opt.file, &text, &len, SLIP_FILE_MAX) == ST_OK &&
	               slip_code_read(&slip, (const char *)text, len) == ST_OK);

	free(text);
	return is_one && opt.proof == NULL && opt.counted == NULL;
}

int run_receipt(void)
{
	struct fault fault = { 0 };
	struct receipt r = { .leaf = 0 };
	struct counted c;
	bool is_proof;
	struct wanted wanted = { .receipt = &r };
	const struct observe_hook hook = { .each = look_for, .ctx = &wanted, .hears_belenios = true };
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	uint8_t *bytes = NULL;
	int code;

	observer_speak();
	if (is_slip()) {
		opt.number = opt.file;
		return run_find();
	}
	if (read_receipt(&r, &c, &is_proof, &bytes, &fault) != ST_OK ||
	    open_archive(&a, &hook, &fault) != ST_OK)
		code = cli_fault(&fault);
	else
		code = is_proof ? judge_counted(&a, &c) : judge_receipt(&a, &r, wanted.smart);
	free(bytes);
	audit_free(&a);
	return cli_done(code);
}
