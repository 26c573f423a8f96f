/*
 * cmd_approve.c: approve and inspect.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/crash.h"
#include "common/desk/keyring.h"
#include "common/office/ready.h"
#include "common/office/show.h"
#include "common/rules/mixing.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- approve --------------------------------------------------------------------------------- */

static enum status refuse(struct fault *fault, enum status st)
{
	(void)fault_set(fault, st, "the proposal does not match the current state of the election: "
	                "%s",
	                fault_reason(st));
	fault_why(fault, "You would be signing something that is incorrect, or that the nodes would "
	          "reject.");
	fault_next(fault, "Ask the officer for a new proposal, made with a newer archive.");
	return st;
}

enum status approval_judge(struct visit *s, const struct proposal *p, struct fault *fault)
{
	const struct decrypt_view view = share_view(&s->audit, command_conditions());
	enum status st;

	if (!act_needs(s->audit.manifest, (enum tx_type)p->tx[0]).trustees) {
		(void)fault_set(fault, ST_ROLE, "trustees do not sign a %s",
		                tx_type_name((enum tx_type)p->tx[0]));
		fault_next(fault, "Return it: it must be signed by the officer and the registrar.");
		return ST_ROLE;
	}
	st = act_judge(s->audit.election, p);
	if (st != ST_OK)
		return refuse(fault, st);
	if ((st = decrypt_policy_approve(&view, (enum tx_type)p->tx[0])) != ST_OK)
		return share_explain(st, &view, fault);
	if ((st = act_check_officials(s->params, p)) == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the officer has not signed this: %s", fault_reason(st));
	fault_why(fault, "You would be approving something that the officer did not request.");
	fault_next(fault, "Ask the officer for the proposal that tally-officer wrote.");
	return st;
}

/* Whoever lets the polls open can open the sums. */
static enum status try_key(const struct visit *s, struct fault *fault)
{
	enum status st = visit_try_key(s);

	if (st == ST_OK) {
		cli_say("ok           this key file can decrypt your share of the election key");
		if (spare_is_used(opt.key))
			cli_say("note         it is your spare key: it decrypts only if %u of %u nodes cosign "
			        "the end", decrypt_policy_cosigners(s->audit.election),
			        s->audit.manifest->trustees_len);
		return ST_OK;
	}
	(void)fault_set(fault, st, "this key file cannot decrypt your share of the election key");
	fault_why(fault, "With too few working keys, the votes could never be counted.");
	fault_next(fault, "Test your backup copy with tally-trustee check-key, and tell the officer.");
	return st;
}

/* The same list as the officer's. */
static enum status show_ready(const struct visit *s, enum tx_type step, struct fault *fault)
{
	struct ready r;
	enum status st;

	if (!ready_has(step))
		return ST_OK;
	if ((st = ready_make(&r, s->audit.election, step)) == ST_OK)
		ready_print(&r);
	else
		(void)fault_set(fault, st, "the checklist for this step cannot be made: %s",
		                fault_reason(st));
	if (r.red > 0)
		cli_say("Sign only if the officer can explain why it is safe to continue.");
	ready_free(&r);
	return st == ST_OK && step == TX_OPEN ? try_key(s, fault) : st;
}

enum status approval_write(const struct visit *s, const struct proposal *p, struct fault *fault)
{
	uint8_t bytes[APPROVAL_BYTES];
	struct approval a;
	size_t len;
	enum status st;

	act_approve(s->params, p, s->index, &s->secret, &a);
	crash_point("approved");
	st = approval_encode(&a, bytes, sizeof(bytes), &len);
	return st != ST_OK ? st : office_write(opt.out, bytes, len, fault);
}

enum status approval_ask(struct visit *s, const struct proposal *p, struct fault *fault)
{
	enum status st;

	if ((st = show_proposal(s->audit.election, p)) != ST_OK)
		return fault_set(fault, st, "the proposal cannot be shown: %s", fault_reason(st));
	if ((st = show_ready(s, (enum tx_type)p->tx[0], fault)) != ST_OK ||
	    (st = ask_yes("Sign this proposal?", fault)) != ST_OK)
		return st;
	return approval_write(s, p, fault);
}

static enum status approve(struct visit *s, struct fault *fault)
{
	struct proposal p;
	uint8_t *file;
	size_t len;
	enum status st = office_read(&file, &len, opt.file, PROPOSAL_BYTES_MAX, fault);

	if (st != ST_OK)
		return st;
	if ((st = proposal_decode(&p, file, len)) != ST_OK)
		(void)refuse(fault, st);
	else if ((st = approval_judge(s, &p, fault)) == ST_OK)
		st = approval_ask(s, &p, fault);
	free(file);
	return st;
}

int run_approve(void)
{
	struct fault fault = { 0 };
	struct visit s;
	enum status st = visit_begin(&s, false, &fault);

	if (st == ST_OK) {
		print_election(&s.audit);
		st = trustee_in(s.params->excluded, s.index) ?
		     fault_set(&fault, ST_EXCLUDED, "you were excluded, so your signature would not "
		               "count") :
		     approve(&s, &fault);
	}
	visit_end(&s);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("approval=%s\n", opt.out);
	cli_say("Next: give it to the election officer.");
	return cli_done(CLI_YES);
}

/* --- inspect --------------------------------------------------------------------------------- */

static void print_trustees(const struct audit *a)
{
	const char *acted = election_phase(a->election) == PHASE_ENROL ?
	                    FAULT_TEXT(", has checked its key share") :
	                    FAULT_TEXT(", has done this step");
	const struct election_params *p = election_params(a->election);
	const unsigned int mixer = p->phase == PHASE_ENDED ? mixing_next(p) : 0;
	struct state_summary now;

	params_unref(p);
	election_summary(a->election, &now);
	for (unsigned int i = 1; i <= a->manifest->trustees_len; i++)
		cli_words(fault_word("trustee      "), "%u %s%s%s%s%s", i,
		          a->manifest->trustees[i - 1].name,
		          i == mixer ? fault_word(", mixes the votes next") : "",
		          trustee_in(now.excluded, i) ? fault_word(", excluded") : "",
		          trustee_in(now.acted, i) ? fault_word(acted) : "",
		          trustee_in(now.shared, i) ? fault_word(", has decrypted") : "");
	cli_say("roll         %u voters", now.voters);
	cli_say("ballots      %u live, %u replaced, %u tests", now.live, now.ballots - now.live,
	        now.tests);
}

/* What trustees compare before they decrypt, for whoever is asked about it later. */
static void print_digest(const struct audit *a)
{
	const struct election_params *p = election_params(a->election);
	char digest[OFFICE_FINGERPRINT_TEXT];

	if (!mem_is_zero(p->opened, sizeof(p->opened))) {
		office_fingerprint_format(digest, p->opened);
		cli_say("sums         %s", digest);
	}
	params_unref(p);
}

int run_inspect(void)
{
	struct fault fault = { 0 };
	uint8_t print[32];
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	enum status st = ST_OK;

	if (opt.fingerprint != NULL)
		st = office_fingerprint(print, opt.fingerprint, &fault);
	if (st == ST_OK)
		st = office_archive(&a, opt.file, opt.fingerprint == NULL ? NULL : print, &fault);
	if (st == ST_OK) {
		print_election(&a);
		print_trustees(&a);
		print_digest(&a);
	}
	audit_free(&a);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
