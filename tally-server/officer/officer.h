/*
 * officer.h: what the commands of tally-officer share.
 *
 * The tool of the election officer and of the registrar: defines an election, enrols voters and
 * kiosks, prepares what trustees sign.  Files in, files out, no network.
 *
 * Invariant: it holds no power over votes or result; whatever it makes is checked again by all.
 */
#ifndef KALPIS_OFFICER_OFFICER_H
#define KALPIS_OFFICER_OFFICER_H

#include "common/base/cli.h"
#include "common/define/definition.h"
#include "common/desk/workflow.h"
#include "common/office/act.h"
#include "common/office/draft.h"
#include "common/office/office.h"
#include "common/office/report_make.h"
#include "common/wire/pubfile.h"
#include "tally-server/officer/official.h"
#include "tally-server/officer/operations/card_change.h"
#include "tally-server/officer/operations/define.h"
#include "tally-server/officer/operations/device.h"
#include "tally-server/officer/operations/enrol.h"
#include "tally-server/officer/operations/proposal.h"
#include "tally-server/officer/register/voters.h"

enum { OFFICER_FILES_MAX = 64 };

struct officer_options {
	const char *key;
	const char *passphrase_file;
	const char *role;
	const char *name;
	const char *archive;
	const char *fingerprint;
	const char *manifest;
	const char *definition;
	const char *form;
	const char *belenios;
	const char *ballotdef;
	const char *suite;
	const char *language;
	const char *registrar;
	const char *officer;
	const char *administrator;
	const char *authority;
	uint64_t threshold;      /* 0: not said */
	const char *voters;
	struct voters_config register_is;
	bool same_notes, accepts_too_few, accepts_weights;
	const char *kiosk_keys;
	const char *label;
	const char *out;
	const char *combine;
	const char *trustees;    /* who mixes, or whose approvals are combined */
	const char *style;       /* of a late voter's ballot */
	uint64_t kiosk;
	const char *issued;
	const char *old_card;
	const char *envelope;
	const char *reserve;
	uint64_t card;           /* a reserve card's number */
	uint64_t reserves;       /* how many to make */
	bool is_one_file;        /* all cards in one */
	const char *reason;
	const char *minutes;
	const char *cards;       /* a folder */
	const char *codes;       /* for a print shop */
	const char *addresses;
	bool is_letter;          /* paper as in North America */
	struct draft_request wish;
	bool may_move_up;
	const char *run_off;
	struct report_wish report;
	struct workflow_options flow;
	const char *member;
	bool is_registrar;
	bool reports_complaints;       /* under `kalpis join`: the command `complaints` */
	bool drafts_next, prints_pack; /* under `kalpis join`: the commands `next` and `pack` */
	bool rehearse;
	bool for_belenios;
	bool asks_kinds;
	struct cli_list files;
};
extern struct officer_options opt;
#define GIVEN_KEY (&(const struct key_source){ opt.key, opt.passphrase_file })

/* The manifest of --manifest; the caller frees *out with manifest_free. */
MUST_USE enum status open_manifest(struct manifest **out, struct fault *fault);
/* Runs a command on --archive, checked against --fingerprint, and returns the exit code. */
int with_election(enum status (*command)(const struct audit *a, struct fault *fault));

/* Writes a proposal to --out, and says that the trustees approve it next. */
MUST_USE enum status save_for_trustees(const struct proposal *p, struct fault *fault);
/* What the officer will hear before the polls open, while the lists can still be changed. */
MUST_USE enum status tell_roll(const struct roll *roll, struct fault *fault);
/* The step that can be proposed under this name; TX_GENESIS: there is none. */
enum tx_type step_of(const char *name);
/* The list of --voters, and what was understood, printed. */
MUST_USE enum status read_register(struct voters *v, const struct manifest *m,
                                   struct fault *fault);
/* Refuses a list that is too short, or whose weights reveal votes, unless an option accepts it. */
MUST_USE enum status check_whole_list(const struct voters *v, const struct manifest *m,
                                      struct fault *fault);

/* --- what the one command shares with the others --------------------------------------------- */

/* A correction of the roll: whoever signs it is asked before anything is made. */
struct correction;
struct correct_ask {
	enum status (*agree)(void *ctx, const struct correction *what, struct fault *fault);
	void *ctx;
	const struct keyfile *key;       /* open once agree has said ST_OK */
};
MUST_USE enum status correct_with(const struct audit *a, const struct election_params *params,
                                  const struct voters *voters, const struct correct_ask *ask,
                                  struct fault *fault);
/* Would it move somebody up from a later post (slate.md 3.4)? True if that cannot be computed. */
bool moves_successor(const struct election *e, const struct proposal *p);

/* Writes a completed plan to --out, as a definition. */
struct plan;
MUST_USE enum status write_plan(const struct plan *p, struct fault *fault);
/* Prints what it takes to win each contest, or that no winner is declared. */
void print_consequences(const struct manifest *m);

int run_stick(void);
int run_joined(void);
int run_keygen(void);
int run_define(void);
int run_import(void);
int run_genesis(void);
int run_form(void);
int run_new(void);
int run_check_voters(void);
int run_check_in(void);
int run_enrol(void);
int run_correct_roll(void);
int run_change_card(void);
int run_device(void);
int run_propose(void);
int run_notice(void);
int run_decide(void);
int run_report(void);
int run_print_ballots(void);
int run_print_cards(void);
int run_print_ceremony(void);
int run_print_ready(void);
int run_print_poster(void);
int run_print_shop(void);

#endif
