/*
 * cmd_auto.c: the command `tally-trustee auto`, with which a server acts as a trustee unattended.
 * It collects the policy's inputs (struct auto_facts) from the manifest or the chain, and performs
 * the requested task if the policy allows it (docs/spec/auto-trustee.md).
 *
 * A clause that asks writes the file `question` beside the keys. Its first line is an ID of twelve
 * hexadecimal digits, and the file `reply-ID` says "approved" or "refused". The ID is a hash of the
 * clause and the fingerprint. At a meeting, the first trustee's key replaces the fingerprint, so
 * that one reply serves all rounds. The hash also covers:
 *
 * - for small-groups, the smallest group, and for few-online, that number of ballots;
 * - for interruption, the end of the gap and the block with `end`;
 * - for home-first, extend, cancel, announcement and late-list, the proposal's bytes;
 * - for drops-ballots, the servers concerned;
 * - for missing-cosigner, the missing server and the block with `end`.
 *
 * Invariant: the policy judges the very manifest, chain and proposal that are then signed.
 */
#include "tally-server/trustee/auto.h"

#include "common/base/file.h"
#include "common/office/due.h"
#include "common/office/expected_tally.h"
#include "common/office/rare_weights.h"
#include "crypto/mem.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *const TASKS[AUTO_TASKS] = {
	[AUTO_SIGN] = "sign", [AUTO_CEREMONY] = "ceremony", [AUTO_APPROVE] = "approve",
	[AUTO_DECRYPT] = "decrypt", [AUTO_ERASE] = "erase",
};

/* --- the policy's inputs ---------------------------------------------------------------------- */

static enum status gather_manifest(struct auto_run *run, struct fault *fault)
{
	struct auto_facts *f = &run->facts;
	uint8_t bound[32];
	enum status st = manifest_read(&run->manifest, fault);

	if (st != ST_OK)
		return st;
	f->m = run->manifest;
	st = bound_election(bound, NULL);
	f->has_signed_other = st != ST_NOT_FOUND &&
	                      (st != ST_OK || memcmp(bound, f->m->election_id, sizeof(bound)) != 0);
	return office_key(&run->visit.key, opt.key, KEYFILE_TRUSTEE, opt.passphrase_file, fault);
}

/* Counts the voters whose voting weight is so rare that the result could reveal their vote.  Before
 * there is a tally, twice as many voters must share a weight, since only about half may vote. */
static enum status gather_weights(struct auto_run *run, const struct election *e)
{
	const struct roll *roll = election_roll(e);
	const struct tally *actual = election_tally(e);
	uint32_t by_style[LIMIT_STYLES] = { 0 }, few[LIMIT_CONTESTS];
	struct tally *expected = NULL;
	struct roll_entry entry;
	enum status st = ST_OK;

	if (roll == NULL)
		return ST_OK;
	run->rare_below = auto_policy_group_min(run->facts.is_meeting) * (actual == NULL ? 2 : 1);
	for (uint32_t i = 0; actual == NULL && i < roll->count; i++) {
		roll_at(roll, i, &entry);
		by_style[entry.style] += !roll_is_vacant(roll, i);
	}
	if (actual == NULL)
		st = expected_tally_make(&expected, run->facts.m, by_style, 0);
	if (st == ST_OK)
		st = rare_weights_count(few, actual == NULL ? expected : actual, roll,
		                        actual == NULL ? NULL : e, run->rare_below);
	for (uint16_t c = 0; st == ST_OK && c < run->facts.m->contests_len; c++)
		if (few[c] > run->facts.rare_weights)
			run->facts.rare_weights = few[c];
	tally_free(expected);
	return st;
}

/* Reads and checks the proposal.  An invalid proposal is not an error here: it is recorded in
 * f->is_proposal_valid for the policy, and *fault holds the explanation. */
static enum status gather_proposal(struct auto_run *run, struct fault *fault)
{
	struct auto_facts *f = &run->facts;
	size_t len;
	enum status st = office_read(&run->proposal_file, &len, opt.file, PROPOSAL_BYTES_MAX, fault);

	if (st != ST_OK)
		return st;
	if ((st = proposal_decode(&run->proposal, run->proposal_file, len)) != ST_OK)
		return fault_set(fault, st, "%s is not a proposal", opt.file);
	f->proposal = (enum tx_type)run->proposal.tx[0];
	st = approval_judge(&run->visit, &run->proposal, fault);
	f->is_proposal_valid = st == ST_OK || (st == ST_EARLY && f->proposal == TX_MIXERS);
	return status_is_trouble(st) ? st : ST_OK;   /* trouble: a local failure, such as no memory */
}

static bool is_due(enum auto_task task, const struct visit *v)
{
	struct due due;

	due_of(&due, v->audit.election);
	if (task == AUTO_ERASE)
		return due.act == DUE_NOTHING || due.act == DUE_FAILED;
	if (task == AUTO_DECRYPT)
		return share_due(v, NULL) == ST_OK;
	return trustee_in(due.act <= DUE_CONFIRM ? due.by : due.lists, v->index);
}

static enum status gather_chain(struct auto_run *run, struct fault *fault)
{
	struct auto_facts *f = &run->facts;
	const struct visit *v = &run->visit;
	struct decrypt_view view;
	enum status st = visit_begin(&run->visit, false, fault);

	if (st != ST_OK)
		return st;
	view = share_view(&v->audit, command_conditions());
	f->m = v->audit.manifest;
	f->is_due = is_due(f->task, v);
	f->excluded = trustee_count(v->params->excluded);
	f->confirmed = trustee_count(election_confirmed(view.election));
	f->cosigners = view.cosigners;
	f->is_early = decrypt_policy_check(&view) == ST_EARLY;
	if (election_tally(view.election) != NULL)
		f->fewest_online = tally_fewest_beside_papers(election_tally(view.election));
	f->has_other_tally = v->params->phase == PHASE_ENDED && share_check_marker(v, NULL) != ST_OK;
	if (!f->is_meeting) {
		if ((st = auto_record_tick(run->folder, view.election, view.minutes, fault)) != ST_OK)
			return st;
		f->is_interrupted = !auto_record_clock(&run->clock, run->folder) || run->clock.gap_to != 0;
	}
	if ((st = gather_weights(run, view.election)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	return f->task == AUTO_APPROVE ? gather_proposal(run, fault) : ST_OK;
}

static enum status gather(struct auto_run *run, struct fault *fault)
{
	char id[AUTO_ID_TEXT];
	enum status st = opt.offer == NULL ? ST_OK : auto_offer_load(&run->offer, opt.offer, fault);

	run->facts.offer = opt.offer == NULL ? NULL : &run->offer;
	if (st == ST_OK)
		st = run->facts.task == AUTO_SIGN ? gather_manifest(run, fault) : gather_chain(run, fault);
	if (st == ST_OK && opt.offer != NULL)
		st = auto_partners_gather(run, fault);
	for (enum auto_clause c = AUTO_FIRST_QUESTION; st == ST_OK && c < AUTO_CLAUSES; c++) {
		auto_question_id(id, run, c);
		run->facts.reply[c] = auto_record_reply(run->folder, id);
	}
	return st;
}

/* --- tasks ------------------------------------------------------------------------------------ */

static enum status sign(const struct auto_run *run, struct fault *fault)
{
	uint8_t sig[SIGN_BYTES];
	enum status st = opt.offer == NULL ? ST_OK :
	                 auto_record_begin(run->folder, run->manifest, run->facts.partners.now, fault);

	if (st == ST_OK)
		st = manifest_sign(run->manifest, run->visit.key, sig, fault);
	return st == ST_OK ? office_write(opt.out, sig, sizeof(sig), fault) : st;
}

static enum status take_ceremony_step(const struct visit *v, struct fault *fault)
{
	struct ceremony_findings found;
	uint8_t *tx = NULL;
	size_t len;
	enum status st = ceremony_make(v, &tx, &len, &found, fault);

	if (st == ST_OK)
		st = office_write(opt.out, tx, len, fault);
	free(tx);
	return st;
}

/* Overwrites the old key file with zeros.  Best effort: a file system may keep the old data. */
static void overwrite(int fd)
{
	static const uint8_t ZEROS[2048];

	if (write(fd, ZEROS, sizeof(ZEROS)) > 0)
		(void)fsync(fd);
}

static enum status erase(const struct auto_run *run, struct fault *fault)
{
	const int old = open(opt.key, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);
	struct passphrase *p;
	struct keyfile *key;
	enum status st = office_key_with(&key, &p, opt.key, KEYFILE_TRUSTEE, opt.passphrase_file,
	                                 fault);

	if (st == ST_OK) {
		mem_wipe(&key->enc, sizeof(key->enc));
		mem_wipe(key->ceremony_seed, sizeof(key->ceremony_seed));
		if ((st = keyfile_replace(opt.key, key, p)) != ST_OK)
			(void)fault_set(fault, st, "the key could not be written to %s", opt.key);
	}
	if (st == ST_OK && old >= 0)
		overwrite(old);
	if (old >= 0)
		(void)close(old);
	office_forget(key);
	office_forget(p);
	/* An interrupted write may have left a copy of a secret key file under a temporary name. */
	if (st == ST_OK && (st = file_sweep(run->folder)) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be written: %s", run->folder, fault_reason(st));
	return st == ST_OK ? auto_record_ask(run->folder, NULL, fault) : st;
}

static enum status perform(const struct auto_run *run, struct fault *fault)
{
	unsigned int written;

	switch (run->facts.task) {
	case AUTO_SIGN:
		return sign(run, fault);
	case AUTO_CEREMONY:
		return take_ceremony_step(&run->visit, fault);
	case AUTO_APPROVE:
		return approval_write(&run->visit, &run->proposal, fault);
	case AUTO_DECRYPT:
		return share_write(&run->visit, &written, true, fault);
	case AUTO_ERASE:
	case AUTO_TASKS:
		break;
	}
	return erase(run, fault);
}

/* --- the command ------------------------------------------------------------------------------ */

static int decide(const struct auto_run *run, struct fault *fault)
{
	const struct auto_verdict verdict = auto_policy_decide(&run->facts);
	struct auto_question q;

	printf("answer=%s\n", auto_policy_answer_name(verdict.answer));
	/* With partners a question can lapse, for example when a missing cosignature arrives.  No
	 * approval makes a key decrypt a second tally, so that refusal also withdraws it. */
	if (((verdict.answer == AUTO_YES && opt.offer != NULL) || verdict.clause == AUTO_ONE_TALLY) &&
	    auto_record_ask(run->folder, NULL, fault) != ST_OK)
		return cli_fault(fault);
	if (verdict.answer == AUTO_YES)
		return perform(run, fault) == ST_OK ? cli_done(CLI_YES) : cli_fault(fault);
	printf("clause=%s\n", auto_policy_clause_name(verdict.clause));
	if (verdict.clause >= AUTO_FIRST_QUESTION) {
		if (auto_question_make(&q, run, verdict.clause, fault) != ST_OK ||
		    auto_record_ask(run->folder, &q, fault) != ST_OK)
			return cli_fault(fault);
		printf("question=%s\n", q.id);
	}
	if (verdict.clause != AUTO_ONE_TALLY || share_check_marker(&run->visit, fault) == ST_ONCE)
		auto_explain(fault, run, verdict);   /* otherwise the marker is damaged or unreadable */
	(void)cli_fault(fault);   /* the answer decides the exit code */
	return verdict.answer == AUTO_WAIT ? CLI_TEMPORARY :
	       verdict.answer == AUTO_ASK ? CLI_UNSURE : CLI_NO;
}

/* The first option that the task needs and did not get; NULL if there is none. */
static const char *missing_option(enum auto_task task)
{
	if (task == AUTO_SIGN && opt.manifest == NULL)
		return "--manifest";
	if (task != AUTO_SIGN && opt.archive == NULL)
		return "--archive";
	if (task == AUTO_APPROVE && opt.file == NULL)
		return "--proposal";
	return task != AUTO_ERASE && opt.out == NULL ? "--out" : NULL;
}

static enum status read_options(struct auto_run *run, struct fault *fault)
{
	const char *slash = strrchr(opt.key, '/');
	enum auto_task task = AUTO_SIGN;

	while (task < AUTO_TASKS && strcmp(opt.task, TASKS[task]) != 0)
		task++;
	if (task == AUTO_TASKS)
		return fault_set(fault, ST_USAGE, "the task must be sign, ceremony, approve, decrypt or "
		                 "erase");
	if (missing_option(task) != NULL)
		return fault_set(fault, ST_USAGE, "this task needs %s", missing_option(task));
	if (opt.fingerprint != NULL && !opt.is_meeting)
		return fault_set(fault, ST_USAGE, "--fingerprint needs --meeting");
	if (opt.offer != NULL && opt.is_meeting)
		return fault_set(fault, ST_USAGE, "--offer cannot be used with --meeting");
	run->facts.task = task;
	run->facts.is_meeting = opt.is_meeting;
	run->facts.has_strict_minimum = opt.has_strict_minimum;
	(void)snprintf(run->folder, sizeof(run->folder), "%.*s.",
	               slash == NULL ? 0 : (int)(slash + 1 - opt.key), opt.key);
	return ST_OK;
}

int run_auto(void)
{
	struct fault fault = { 0 };
	struct auto_run run = { .rare_below = 0 };
	int code;

	if (read_options(&run, &fault) != ST_OK)
		return cli_misuse(&fault);
	code = gather(&run, &fault) == ST_OK ? decide(&run, &fault) : cli_fault(&fault);
	visit_end(&run.visit);
	manifest_free(run.manifest);
	free(run.proposal_file);
	free(run.wire);
	return code;
}
