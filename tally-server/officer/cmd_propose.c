/*
 * cmd_propose.c: propose: what several must sign is prepared, and put together.  The command
 * device admits a kiosk or a gateway.
 *
 * Invariant: nothing is written that the chain in the archive would not take, were it signed.
 */
#include "tally-server/officer/minutes.h"
#include "tally-server/officer/officer.h"
#include "tally-server/officer/official.h"

#include "common/office/ready.h"
#include "common/office/show.h"
#include "common/office/trustee_list.h"
#include "common/rules/mixing.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int with_election(enum status (*command)(const struct audit *a, struct fault *fault))
{
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	struct fault fault = { 0 };
	uint8_t print[32];
	enum status st;

	if ((st = office_fingerprint(print, opt.fingerprint, &fault)) == ST_OK &&
	    (st = office_archive(&a, opt.archive, print, &fault)) == ST_OK)
		st = command(&a, &fault);
	audit_free(&a);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

static void say_transaction(void)
{
	printf("transaction=%s\n", opt.out);
	cli_say("Next: submit it on a node: tally-server submit --config node.ini %s",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
}

static enum status admit_device(const struct audit *a, struct fault *fault)
{
	const enum status st = device_admit(a->election, (uint16_t)opt.kiosk, opt.kiosk_keys, opt.label,
	                                    GIVEN_KEY, opt.out, fault);

	if (st == ST_OK)
		say_transaction();
	return st;
}

int run_device(void)
{
	return with_election(admit_device);
}

/* --- a proposal ------------------------------------------------------------------------------ */

enum tx_type step_of(const char *name)
{
	for (unsigned int t = TX_GENESIS; tx_is_known(t); t++)
		if ((tx_is_phase_change((enum tx_type)t) || t == TX_EXTEND ||
		     t == TX_MIXERS) &&
		    strcmp(tx_type_name((enum tx_type)t), name) == 0)
			return (enum tx_type)t;
	return TX_GENESIS;
}

static enum status ask_reason(char reason[static MINUTES_REASON_MAX], struct fault *fault)
{
	FILE *tty = fopen("/dev/tty", "r+e");

	reason[0] = '\0';
	if (tty == NULL) {
		(void)fault_set(fault, ST_DENIED, "a check is marked RED, and no reason for continuing was "
		                "given");
		fault_why(fault, "Votes or the result could be lost, so the reason must be recorded.");
		fault_next(fault, "Fix the problem, or give your reason for the minutes: --reason "
		           "\"...\"");
		return ST_DENIED;
	}
	(void)fprintf(tty, "A check is marked RED.  To continue, type your reason for the minutes.  To "
	              "stop, press Enter: ");
	(void)fflush(tty);
	if (fgets(reason, MINUTES_REASON_MAX, tty) != NULL)
		reason[strcspn(reason, "\n")] = '\0';
	(void)fclose(tty);
	if (reason[0] != '\0')
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "you gave no reason for continuing");
	fault_why(fault, "Nothing was written.");
	return ST_DENIED;
}

/* A red line needs a reason, from --reason or the terminal, before the proposal is written. */
static enum status record_reason(const struct ready *r, const struct manifest *m, enum tx_type step,
                                 struct fault *fault)
{
	char typed[MINUTES_REASON_MAX];
	const char *reason = opt.reason == NULL ? typed : opt.reason;
	enum status st;

	if (r->red == 0)
		return ST_OK;
	if ((opt.reason == NULL && (st = ask_reason(typed, fault)) != ST_OK) ||
	    (st = minutes_append(opt.minutes, r, m, step, reason, fault)) != ST_OK)
		return st;
	printf("minutes=%s\n", opt.minutes);
	return ST_OK;
}

/* Is everything ready for it?  In format 1 the officer is told, and may go on. */
static enum status look(const struct audit *a, enum tx_type step, struct fault *fault)
{
	struct ready r;
	enum status st = ready_make(&r, a->election, step);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "the checklist for this step cannot be made: %s",
		                fault_reason(st));
	} else {
		ready_print(&r);
		if (step == TX_END && r.red > 0)
			printf("First close the kiosks if you can reach them: voter-client close.\n"
			       "Then propose this step again.\n");
		if (!manifest_is_first(a->manifest))
			st = record_reason(&r, a->manifest, step, fault);
	}
	ready_free(&r);
	return st;
}

/* `mixers` with the members that --trustees names. */
static enum status propose_mixers(struct proposal *p, uint8_t *tx, const struct audit *a,
                                  struct fault *fault)
{
	trustee_set members;
	enum status st = trustee_list_read(&members, a->manifest, opt.trustees, fault);

	if (st != ST_OK)
		return st;
	if (!manifest_names_mixers(a->manifest)) {
		(void)fault_set(fault, ST_USAGE, "before format 4 a proposal cannot name who mixes");
		fault_next(fault, "Give --trustees together with --combine instead.");
		return ST_USAGE;
	}
	return proposal_name_mixers(p, tx, a->election, members, fault);
}

/* A step whose content the chain fixes. */
static enum status propose_step(struct proposal *p, uint8_t *tx, enum tx_type type,
                                const struct audit *a, struct fault *fault)
{
	enum status st = proposal_for_step(p, tx, a->election, type, fault);

	if (st != ST_OK) {
		(void)proposal_refuse_step(a->election, type, st, fault);
		fault_next(fault, "tally-trustee inspect %s shows what is missing.",
		           cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.archive));
		return st;
	}
	if (act_is_automatic(a->manifest, p))
		cli_say("This election closes automatically: the nodes submit this step when it is due, "
		        "and nobody has to approve it.");
	if (type == TX_MIXERS && opt.trustees != NULL)
		return propose_mixers(p, tx, a, fault);
	return ready_has(type) ? look(a, type, fault) : ST_OK;
}

enum status save_for_trustees(const struct proposal *p, struct fault *fault)
{
	const enum status st = proposal_save(p, opt.out, fault);

	if (st != ST_OK)
		return st;
	printf("proposal=%s\n", opt.out);
	cli_say("Next: the trustees review and sign it: tally-trustee approve --key KEY --archive %s "
	        "--out APPROVAL %s",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.archive),
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return ST_OK;
}

static enum status propose(const struct audit *a, struct fault *fault)
{
	static uint8_t tx[LIMIT_TX_BYTES];
	enum tx_type type = step_of(opt.files.word[0]);
	struct proposal p = { .by_len = 0 };
	enum status st;

	if (type == TX_GENESIS || (opt.files.count != 1 && type != TX_CANCEL)) {
		(void)fault_set(fault, ST_USAGE, "\"%.40s\" is not a step", opt.files.word[0]);
		fault_next(fault, "Choose advance, open, close, end, result, extend, cancel or mixers.");
		return ST_USAGE;
	}
	if (opt.trustees != NULL && type != TX_MIXERS)
		return fault_set(fault, ST_USAGE, "--trustees goes with the step \"mixers\" or with "
		                 "--combine");
	opt.wish.texts = opt.files.word + 1;
	opt.wish.texts_len = opt.files.count - 1;
	if (type == TX_EXTEND || type == TX_CANCEL)
		st = draft_make(&p, tx, LIMIT_TX_BYTES, type, &opt.wish, a->election, fault);
	else
		st = propose_step(&p, tx, type, a, fault);
	if (st == ST_OK && (type == TX_EXTEND || type == TX_CANCEL || type == TX_MIXERS))
		st = show_proposal(a->election, &p);
	return st != ST_OK ? st : save_for_trustees(&p, fault);
}

/* --- put together ---------------------------------------------------------------------------- */

/* An official whose signature is still missing signs now, after being shown what. */
static enum status sign_missing(struct proposal *p, const struct audit *a, struct fault *fault)
{
	const bool registrar = act_lacks_official(a->manifest, p, true);
	enum status st;

	if (!registrar && !act_lacks_official(a->manifest, p, false))
		return ST_OK;
	if ((st = act_judge(a->election, p)) != ST_OK) {
		(void)fault_set(fault, st, "the nodes would reject this: %s", fault_reason(st));
		fault_next(fault, "Use a newer archive, or ask for a new proposal.");
		return st;
	}
	if ((st = show_proposal(a->election, p)) != ST_OK)
		return fault_set(fault, st, "%s cannot be shown: %s", opt.combine, fault_reason(st));
	return official_sign_from(p, a->election, GIVEN_KEY, registrar, fault);
}

static trustee_set signers_of(const struct approval *approvals, size_t len)
{
	trustee_set signers = 0;

	for (size_t i = 0; i < len; i++)
		signers |= trustee_bit(approvals[i].signer);
	return signers;
}

/* In format 3 whoever signs `mixers` can become a member, so signers matter (protocol.md C2). */
static enum status check_signers(const struct manifest *m, const struct proposal *p,
                                 trustee_set signers, struct fault *fault)
{
	char names[TRUSTEE_LIST_TEXT];
	trustee_set wanted = act_mixers_members(p), named;
	enum status st;

	if (opt.trustees != NULL) {
		if ((st = trustee_list_read(&named, m, opt.trustees, fault)) != ST_OK)
			return st;
		if ((signers & ~named) != 0) {
			(void)fault_set(fault, ST_ROLE, "there are approvals that --trustees does not name: %s",
			                trustee_list_format(names, m, signers & (trustee_set)~named));
			fault_next(fault, "Leave their files out.");
			return ST_ROLE;
		}
		wanted |= named;
	} else if (p->tx[0] == TX_MIXERS && !manifest_names_mixers(m)) {
		cli_say("warning: these approvals make the following trustees mix: %s. Check that the one "
		        "who stalled is not among them, or name the signers with --trustees.",
		        trustee_list_format(names, m, mixing_first(m, signers)));
	}
	if ((wanted & ~signers) == 0)
		return ST_OK;
	return fault_set(fault, ST_THRESHOLD, "approvals are missing from: %s",
	                 trustee_list_format(names, m, wanted & (trustee_set)~signers));
}

static enum status combine(const struct audit *a, struct fault *fault)
{
	struct approvals approvals;
	struct proposal p;
	uint8_t *file;
	enum status st;

	if ((st = proposal_load(&p, &file, opt.combine, fault)) == ST_OK &&
	    (st = approvals_read(&approvals, opt.files.word, opt.files.count, fault)) == ST_OK &&
	    (st = check_signers(a->manifest, &p, signers_of(approvals.at, approvals.count), fault)) ==
	        ST_OK &&
	    (st = sign_missing(&p, a, fault)) == ST_OK)
		st = proposal_finish(a->election, &p, opt.combine, &approvals, opt.out, fault);
	if (st == ST_OK)
		say_transaction();
	free(file);
	return st;
}

int run_propose(void)
{
	struct fault fault = { 0 };

	if (opt.combine != NULL || opt.files.count > 0)
		return with_election(opt.combine == NULL ? propose : combine);
	(void)fault_set(&fault, ST_USAGE, "no step to propose was given");
	return cli_misuse(&fault);
}
