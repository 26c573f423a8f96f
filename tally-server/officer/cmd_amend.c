/*
 * cmd_amend.c: the commands notice, decide and change-card. Each writes a proposal that an official
 * has already signed, for others to approve.
 */
#include "tally-server/officer/officer.h"
#include "tally-server/officer/official.h"

#include "common/audit/succession/result_run_off.h"
#include "common/audit/succession/succession.h"
#include "common/explain/result_words.h"
#include "common/office/show.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool moves_successor(const struct election *e, const struct proposal *p)
{
	const struct manifest *m = election_manifest(e);
	uint16_t post = MANIFEST_NONE, option = 0;
	struct amend_notice d;
	struct result *r = NULL;
	uint8_t *wire = NULL;
	struct tx tx;
	const bool moves = m->counts_again && p->tx[0] == TX_DECISION &&
		(act_unsigned(&tx, &wire, m, p) != ST_OK ||
		 amend_notice_decode(&d, &tx, m->languages_len) != ST_OK ||
		 result_new(&r, e, false) != ST_OK ||
		 result_decide(r, (enum decision_kind)d.kind, d.contest, d.option) != ST_OK ||
		 result_next_mover(r, &post, &option));

	result_free(r);
	free(wire);
	return moves;
}

/* Shows the drafted proposal, and signs it as the officer or registrar. */
static enum status show_and_sign(struct proposal *p, const struct audit *a, bool is_registrar,
                                 struct fault *fault)
{
	enum status st = show_proposal(a->election, p);

	if (st != ST_OK)
		return fault_set(fault, st, "the proposal cannot be shown: %s", fault_reason(st));
	if (!opt.may_move_up && moves_successor(a->election, p))
		return fault_set(fault, ST_USAGE, "nothing was signed, because a successor would give up "
		                 "another post for good. If everybody named above agrees, add --move-up");
	return official_sign_from(p, a->election, GIVEN_KEY, is_registrar, fault);
}

/* --- notices and decisions ------------------------------------------------------------------- */

/* Verifies the archive of --run-off, and gives its fingerprint if it elects this option. */
static enum status confirm_run_off(uint8_t fingerprint[static ELECTION_ID_BYTES],
                                   const struct result_contest *c, uint16_t option,
                                   struct fault *fault)
{
	struct manifest *m = succession_peek(opt.run_off);
	struct result *later = NULL;
	struct audit a;
	enum status st;

	if (m == NULL)
		return fault_set(fault, ST_FORMAT, "%s is not an election's archive", opt.run_off);
	memcpy(fingerprint, m->election_id, ELECTION_ID_BYTES);
	manifest_free(m);
	if ((st = office_archive(&a, opt.run_off, fingerprint, fault)) == ST_OK &&
	    (st = result_new(&later, a.election, false)) != ST_OK)
		(void)fault_set(fault, st, "not enough memory");
	if (st == ST_OK && !result_confirms_run_off(later, c, option)) {
		st = fault_set(fault, ST_CONFLICT, "%s is not a run-off of this post that elected \"%s\"",
		               opt.run_off, opt.wish.option);
		fault_next(fault, "Check --option, and export the run-off's archive after its count.");
	}
	result_free(later);
	audit_free(&a);
	return st;
}

/* Refuses a run-off that would have no effect (run-off.md 2.4). */
static enum status check_run_off(uint8_t fingerprint[static ELECTION_ID_BYTES],
                                 const struct result *r, struct fault *fault)
{
	const uint16_t post = opt.wish.contest == NULL ?
	                          MANIFEST_NONE :
	                          manifest_find_post(r->manifest, opt.wish.contest);
	const struct result_contest *c = post < r->posts_len ? &r->contests[post] : NULL;
	const uint16_t option = c == NULL || opt.wish.option == NULL ?
	                            MANIFEST_NONE :
	                            manifest_find_option(c->contest, opt.wish.option);

	if (r->manifest->format < MANIFEST_FORMAT_10)
		return fault_set(fault, ST_USAGE,
		                 "this election's rules have no such decision: use --kind "
		                 "lot after a tie, and otherwise --kind other");
	if (option == MANIFEST_NONE)
		return fault_set(fault, ST_USAGE,
		                 "a run-off needs a counted election, the id of a contest "
		                 "in --contest, and that of its winner in --option");
	if (result_is_motion(c) || result_open_seats(c) == 0)
		return fault_set(fault, ST_CONFLICT, "\"%s\" has no seat that a run-off can fill",
		                 opt.wish.contest);
	if (!result_may_win_run_off(c, option))
		return fault_set(fault, ST_CONFLICT, "\"%s\" cannot take the open seat", opt.wish.option);
	return opt.run_off == NULL ? ST_OK : confirm_run_off(fingerprint, c, option, fault);
}

/* Completes opt.wish for a decision of the kind run-off, and leaves any other as it is. */
static enum status prepare_run_off(uint8_t fingerprint[static ELECTION_ID_BYTES],
                                   const struct election *e, struct fault *fault)
{
	struct result *r;
	enum status st;

	if (strcmp(opt.wish.kind, draft_kind_name(TX_DECISION, DECISION_RUN_OFF)) != 0)
		return opt.run_off == NULL ? ST_OK :
		                             fault_set(fault, ST_USAGE, "--run-off needs --kind run-off");
	if ((st = result_new(&r, e, false)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	st = check_run_off(fingerprint, r, fault);
	result_free(r);
	opt.wish.run_off = opt.run_off == NULL ? NULL : fingerprint;
	return st;
}

static enum status propose_amendment(const struct audit *a, enum tx_type type, struct fault *fault)
{
	static uint8_t tx[LIMIT_TX_BYTES];
	struct proposal p;
	enum status st;

	opt.wish.texts = opt.files.word;   /* wish: the requested notice or decision */
	opt.wish.texts_len = opt.files.count;
	if ((st = draft_make(&p, tx, sizeof(tx), type, &opt.wish, a->election, fault)) == ST_OK)
		st = show_and_sign(&p, a, false, fault);
	return st == ST_OK ? save_for_trustees(&p, fault) : st;
}

static enum status propose_notice(const struct audit *a, struct fault *fault)
{
	return propose_amendment(a, TX_NOTICE, fault);
}

static enum status propose_decision(const struct audit *a, struct fault *fault)
{
	static uint8_t run_off[ELECTION_ID_BYTES];   /* opt.wish points to it */
	const enum status st = prepare_run_off(run_off, a->election, fault);

	return st == ST_OK ? propose_amendment(a, TX_DECISION, fault) : st;
}

int run_notice(void)
{
	return with_election(propose_notice);
}

int run_decide(void)
{
	return with_election(propose_decision);
}

/* --- cards ----------------------------------------------------------------------------------- */

static enum status find_reason(enum card_reason *out, struct fault *fault)
{
	static const char *const names[CARD_REASONS] = {
		"lost", "proxy-given", "proxy-withdrawn", "added", "paper", "removed"
	};

	*out = CARD_LOST;
	for (unsigned int i = 0; i < CARD_REASONS; i++) {
		if (opt.reason != NULL && strcmp(names[i], opt.reason) != 0)
			continue;
		*out = (enum card_reason)(i + 1);
		return ST_OK;
	}
	return fault_set(fault, ST_USAGE, "--reason must be lost, proxy-given, proxy-withdrawn, "
	                 "added, paper or removed");
}

static enum status change_card(const struct audit *a, struct fault *fault)
{
	struct card_change change = {
		.old_card = opt.old_card, .envelope = opt.envelope, .issued = opt.issued,
		.archive = opt.archive, .style = opt.style, .reserve = opt.reserve,
		.card = (unsigned int)opt.card,
	};
	struct proposal p;
	uint8_t tx[1024];
	enum status st;

	if ((st = find_reason(&change.reason, fault)) != ST_OK ||
	    (st = card_change_draft(&p, tx, sizeof(tx), a->election, &change, fault)) != ST_OK ||
	    (st = show_and_sign(&p, a, true, fault)) != ST_OK ||
	    (st = proposal_save(&p, opt.out, fault)) != ST_OK)
		return st;
	printf("proposal=%s\n", opt.out);
	cli_say("Next: the officer reviews and signs it: tally-officer propose --combine %s --key "
	        "officer.key",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return ST_OK;
}

int run_change_card(void)
{
	return with_election(change_card);
}
