/*
 * state.h: what the rulebook's files share; nobody else includes it (election.h is the door).
 *
 * `now` is everything small.  It is copied whole when a block begins and when an item is tried,
 * so rules may write to it freely.  Everything large (live votes, indexes, sums, trees, devices)
 * changes through the journal.
 *
 * Invariant: objects that `now` points at belong to e->owned and are dropped, newest first, when
 * the journal rolls back past their making.
 */
#ifndef KALPIS_RULES_STATE_H
#define KALPIS_RULES_STATE_H

#include "common/ballot/ballot.h"
#include "common/ledger/report.h"
#include "common/rules/election.h"
#include "common/rules/index.h"
#include "common/rules/journal.h"
#include "crypto/ceremony/dkg.h"
#include "crypto/merkle.h"

struct state_device {
	struct params_device id;
	uint32_t tests;
	bool closed;                /* its kiosk-closing is on the chain */
	bool approved;              /* and t trustees signed it */
	struct params_blob waiting; /* format 2: trackers that it lists */
};

/* The live ballot of a voter. */
struct state_vote {
	bool is_live;
	uint32_t ballots;           /* this one and those that it replaced, one after the other */
	uint8_t tracker[32];
	struct params_blob kept;    /* slip key, ciphertexts, encoded; only where a revote may come
	                               or contests are mixed */
};

struct tracker_record {
	uint8_t prefix[INDEX_KEY_10];
	uint8_t tracker[32];
	bool is_test;
	uint32_t voter;             /* or kiosk, of a test */
	uint64_t leaf;
	uint64_t height;
};

enum { STATE_OFFENCES = 7 };    /* enum evidence_kind, those that stand in transactions */

/* How often who reported, and who was shown to have done what.  By party_slot. */
struct state_reports {
	uint16_t numbers[PARTY_REPORTERS][PARTY_SLOTS + 1];   /* format 2: used; the last: nobody */
	uint8_t evidence[PARTY_REPORTERS][STATE_OFFENCES];
	uint8_t complaints[PARTY_REPORTERS];
	uint8_t incidents[PARTY_REPORTERS];
	uint8_t of[PARTY_SLOTS][STATE_OFFENCES];
};

/* Corrections of the roll that touch a unit (protocol.md 10.3). */
struct state_unit {
	uint32_t struck;
	uint32_t added;
};

/* Running hashes over transactions of a kind, in chain order (protocol.md 7.12). */
struct state_runs {
	uint8_t cards[32];
	uint8_t kiosks[32];
	uint8_t closings[32];
	uint8_t notices[32];
	uint8_t reports[32];
};

/* What a notice says: each language's text, ended by a zero. */
struct state_notice {
	uint8_t kind;
	uint16_t contest;
	uint16_t option;
	bool has_run_off;
	uint8_t run_off[32];
	struct params_blob texts;
};

/* The capacity of a list of len notices or decisions: a power of two, or 0 for an empty list. */
static inline size_t state_notice_room(size_t len)
{
	size_t room = len == 0 ? 0 : 1;

	while (room < len)
		room *= 2;
	return room;
}

/* Mixing (ranked.md 6.2): zeros before `end`, and where nothing is mixed. */
struct state_mixing {
	struct params_mixing is;    /* owned: `made` */
	struct params_blob *next;   /* owned: the next layer of each list, as far as it is there */
	uint32_t next_len;          /* lists that have it */
};

/* The next vote (hall.md 5.2). Its id is set if either flag is. */
struct state_successor {
	bool is_in_cancel; /* `cancel` named it */
	bool is_recorded;  /* `next-vote` did */
	uint8_t statements; /* that its signers had seen */
	uint8_t id[32];
};

struct state_now {
	enum election_phase phase;
	uint64_t height;
	uint64_t time;              /* of the block being applied, or the tip; minutes */
	uint64_t step_time;         /* time of the block that began the step of the ceremony */
	uint8_t tip[32];
	uint8_t anchor[32];
	uint8_t anchor_before[32];  /* when the block began: the state hash has it (protocol.md 7.12) */
	uint8_t step_block[32];
	uint8_t end_block[32];      /* that holds `end` */
	uint8_t open_block[32];     /* id of the block that holds `open` */
	trustee_set excluded;
	trustee_set acted;
	trustee_set shared;

	struct params_blob commit[LIMIT_TRUSTEES];
	struct params_blob deal[LIMIT_TRUSTEES];
	struct params_blob complaint[LIMIT_TRUSTEES];
	struct params_blob key_proof[LIMIT_TRUSTEES];   /* of confirms; Belenios suites alone */
	struct params_blob share[LIMIT_TRUSTEES];
	uint8_t transcript[32];     /* of the ceremony, folded transaction by transaction */
	uint8_t committed[32];      /* the transcript when the commits of a round were in */
	uint8_t dealt[32];          /* and when the deals were in */
	uint8_t confirm_hash[32];
	struct dkg_result *keys;    /* owned; from PHASE_CONFIRM on */
	struct bel_election *belenios;     /* owned; Belenios suites, from PHASE_ENROL on */

	/* Format 2. */
	uint8_t round;              /* of the ceremony, from 1; 0 in a Belenios election */
	trustee_set members;        /* of the round, once the step commit has ended */
	uint8_t round_start[32];    /* R: the transcript when the round began */
	uint8_t step_start[32];     /* S: when the present step began */
	uint64_t close_time;        /* header time of `close` */
	uint32_t closes;            /* the closing time, minutes; 0: none */
	uint32_t members_close;     /* the members' deadline; 0 without paper ballots */
	uint32_t papers_entered;    /* ballots of paper places */
	uint32_t late;              /* ballots after `close` */
	uint64_t room_time;         /* of the last block that could hold any ballot; minutes */
	uint64_t listed_time;       /* of the last one that could hold a listed ballot */
	uint32_t roll_changes;
	uint32_t struck;
	uint32_t added;
	uint32_t cards[CARD_REASONS];      /* changed so far, by reason - 1 */
	uint16_t notices;
	struct state_notice *notice;       /* owned; all of them: see state_notice_room */
	uint16_t decisions;
	struct state_notice *decision;     /* likewise */
	uint64_t called_off;        /* bit c: contest c */
	struct state_runs run;
	struct params_blob statements; /* owned; see rules_hall.c */
	struct state_successor successor;

	uint32_t roll_chunks_total;
	uint32_t roll_chunks_have;
	uint32_t roll_entries;             /* in all chunks so far */
	uint8_t roll_root[32];             /* that all chunks name; once one is here */
	struct params_blob *roll_chunks;   /* owned; roll_chunks_total of them */
	struct roll *roll;                 /* owned; once complete */
	struct ballot_setup *ballots;      /* owned; from PHASE_OPEN on */
	struct tally *tally;               /* owned; from PHASE_ENDED on */
	uint64_t end_height;               /* of the block that holds `end` */
	uint64_t end_time;                 /* its header's; minutes */
	uint64_t *result;                  /* owned; from PHASE_FINAL on */
	uint8_t lot[32];                   /* C, encoded; from PHASE_FINAL on, if the tally has a lot */
	struct state_mixing mixing;

	uint32_t cast;              /* ballot transactions */
	uint32_t live;
	uint32_t tests;
	uint32_t kiosks;
	uint32_t closings;

	struct merkle_frontier log;
	struct election_params *params;    /* owned */

	/* Within the block being applied. */
	uint32_t items;
	bool alone;                 /* a phase change was applied: nothing else fits */
	bool step_over;             /* a step ended: a new snapshot is due */
	bool set_anchor;            /* the id of this block becomes the anchor */
	bool set_step_block;
	uint32_t voted;             /* in the list of the election */
	bool has_ballots;
	enum tx_type last_type;
	uint8_t last_key[32];       /* id, or tracker once has_ballots */
};

struct state_block {
	uint8_t id[32];
	uint64_t height;
	uint64_t mark;              /* of the journal before it began */
};

struct owned {
	struct owned *next;
	void *object;               /* NULL: dropped before */
	void (*drop)(void *object);
	bool is_spent;              /* of use only if a block is undone */
};

struct election {
	const struct manifest *m;
	struct journal *journal;
	struct state_now now;
	struct state_device *devices;      /* LIMIT_KIOSKS */
	struct index keys_used;            /* of the manifest and of kiosks, 32 bytes */
	struct index trackers;             /* by 80-bit prefix */
	struct index alphas;               /* SHA-256 of every alpha of every ballot and test */
	struct index ephemerals;           /* SHA-256 of every E of every deal; in rounds, of C_k too */
	struct index reported;             /* every offence and statement, hashed */
	struct index listed;               /* format 2: trackers in closings */
	struct index former;               /* format 2: SHA-256 of keys that were on the roll */
	struct state_reports *reports;
	struct state_unit units[LIMIT_UNITS];
	struct state_vote *votes;          /* one for each roll entry, once the roll is frozen */
	struct merkle_tree tree;           /* the state tree over the roll */
	uint8_t (*tree_nodes)[32];
	uint64_t voted[LIMIT_BLOCK_ITEMS]; /* whose leaf the end of the block changes */
	struct tally_cells cells;
	struct owned *owned;
	struct state_block blocks[ELECTION_UNSEALED_MAX];
	unsigned int blocks_len;
	bool begun;                        /* between election_begin and push or drop */
	bool finished;
	bool is_trial;                     /* the block will be dropped: only refusals matter */
	uint64_t begun_mark;
	struct election_digest digest;     /* of the tip, or of the finished block */
	struct dkg_params dkg;
	struct dkg_deal *scratch_deal;     /* LIMIT_TRUSTEES of them */
};

/* state.c */

/* Hand an object to the state: dropped on rollback or at the end.  On failure it is dropped. */
MUST_USE enum status state_own(struct election *e, void *object, void (*drop)(void *object));
/* Another one has taken its place: nothing but a rollback needs it any more. */
MUST_USE enum status state_spend(struct election *e, const void *object);
/* No block can be undone now: what is spent is dropped. */
void state_tidy(struct election *e);
/* A copy of bytes that lives as long as the state needs it. */
MUST_USE enum status state_blob(struct election *e, struct params_blob *out, const void *bytes,
                                size_t len);
/* A fresh snapshot of `now`. */
MUST_USE enum status state_snapshot(struct election *e);
void state_hash(const struct election *e, uint8_t out[static 32]);
/* One transaction more in a running hash. */
void state_run(uint8_t run[static 32], const uint8_t id[static TX_ID_BYTES]);
void state_summarise(const struct election *e, struct state_summary *out);

/* rules_ceremony.c */
MUST_USE enum status rule_commit(struct election *e, const struct tx *tx);
MUST_USE enum status rule_deal(struct election *e, const struct tx *tx);
MUST_USE enum status rule_complain(struct election *e, const struct tx *tx);
MUST_USE enum status rule_advance(struct election *e, const struct tx *tx);
/* At the end of a block: does a step of the ceremony end with it? */
MUST_USE enum status rule_step_end(struct election *e);
void rule_transcript(struct election *e, const uint8_t id[static TX_ID_BYTES]);
/* One message of each kind from each trustee that is not excluded (protocol.md §6). */
MUST_USE enum status rule_act(struct election *e, unsigned int trustee);
/* All deals on the chain into scratch_deal, by dealer - 1. */
MUST_USE enum status rule_read_deals(struct election *e);
/* Judge every complaint on its own, by those deals; whoever is at fault is named at the end. */
MUST_USE enum status rule_judge_complaints(struct election *e, trustee_set *at_fault);
/* The keys that those deals give to all who are not excluded, and what confirms them.  When there
 * are none, the ceremony has failed. */
MUST_USE enum status rule_make_keys(struct election *e);

/* Can the trustees who are left not end it? */
bool rule_is_lost(const struct election *e);

/* rules_single_round.c: Belenios elections, and format 1 */
MUST_USE enum status rule_confirm(struct election *e, const struct tx *tx);
MUST_USE enum status single_end_step(struct election *e);

/* rules_rounds.c: all others */
MUST_USE enum status rounds_end_step(struct election *e);
/* Is there a list of the present round that complains? */
bool rounds_has_complaint(const struct election *e);
/* The members of the round and its beginning, into parameters made by params_ceremony. */
void rounds_params(struct dkg_params *out, const struct state_now *now);

/* rules_voting.c */
MUST_USE enum status rule_roll(struct election *e, const struct tx *tx);
MUST_USE enum status rule_device(struct election *e, const struct tx *tx);
MUST_USE enum status rule_open(struct election *e, const struct tx *tx);
MUST_USE enum status rule_close(struct election *e, const struct tx *tx);
MUST_USE enum status rule_end(struct election *e, const struct tx *tx);
MUST_USE enum status rule_closing(struct election *e, const struct tx *tx);
/* read: what its check read, or NULL. */
MUST_USE enum status rule_ballot(struct election *e, const struct ballot *b,
                                 const struct choices *read);
MUST_USE enum status rule_test(struct election *e, const struct ballot_test *t);

/* rules_result.c */
MUST_USE enum status rule_share(struct election *e, const struct tx *tx);
MUST_USE enum status rule_result(struct election *e, const struct tx *tx);

/* rules_mixing.c: format 3 */
MUST_USE enum status rule_mixers(struct election *e, const struct tx *tx);
MUST_USE enum status rule_mix(struct election *e, const struct tx *tx);
/* At the end of a block: has each list another layer? */
MUST_USE enum status rule_mixed(struct election *e);
/* The sums, and the lists that are mixed; those who signed `end` begin. */
MUST_USE enum status rule_tally(struct election *e);
MUST_USE enum status rule_begin_mixing(struct election *e, uint8_t turn, trustee_set members);

/* Since format 2: rules_roll_changes.c, rules_card_changes.c, rules_paper_ballots.c,
 * rules_deadlines.c, rules_notices.c and rules_incident_reports.c */
/* Hands a new roll to the state, like state_own. */
MUST_USE enum status rule_own_roll(struct election *e, struct roll *roll);
/* Records that this credential has left the roll, so that it cannot be added again. */
MUST_USE enum status rule_put_former(struct election *e, const uint8_t *key);
MUST_USE enum status rule_paper_change(const struct election *e, uint32_t place,
                                       enum card_reason reason);
MUST_USE enum status rule_roll_change(struct election *e, const struct tx *tx);
MUST_USE enum status rule_card_change(struct election *e, const struct tx *tx);
MUST_USE enum status rule_extend(struct election *e, const struct tx *tx);
MUST_USE enum status rule_notice(struct election *e, const struct tx *tx);
MUST_USE enum status rule_cancel(struct election *e, const struct tx *tx);
MUST_USE enum status rule_decision(struct election *e, const struct tx *tx);
MUST_USE enum status rule_counted_report(struct election *e, const struct tx *tx);
/* protocol.md 7.13: may a ballot with this tracker still come? */
MUST_USE enum status rule_late(const struct election *e, const uint8_t tracker[static 32]);
/* At the end of a block: its ballots enter the state tree. */
void rule_voted(struct election *e);
/* formats-evidence.md 2.5: at the end of a block: could it have held a ballot? */
void rule_room(struct election *e);
/* 7.13: the list of a closing. */
MUST_USE enum status rule_waiting(struct election *e, const struct tx_closing *msg,
                                  struct state_device *device);
/* 7.13: what `end` must name. */
MUST_USE enum status rule_owing(const struct election *e, const struct tx_end *msg);
/* Is there such a party?  Kiosks are those that are registered before it. */
bool rule_has_party(const struct election *e, const struct report_party *p);
/* The phase changes, alone in its block. */
MUST_USE enum status rule_enter(struct election *e, enum election_phase phase);

/* rules_hall.c: format 9 */
MUST_USE enum status rule_statement(struct election *e, const struct tx *tx);
MUST_USE enum status rule_next_vote(struct election *e, const struct tx *tx);

/* rules_format1.c: format 1 */
MUST_USE enum status rule_evidence(struct election *e, const struct tx *tx);
MUST_USE enum status rule_complaint(struct election *e, const struct tx *tx);
MUST_USE enum status rule_incident(struct election *e, const struct tx *tx);

#endif
