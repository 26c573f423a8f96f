/*
 * election.h: the rulebook, the contract of the chain (protocol.md §7).
 *
 * election_apply is the only place that says what may follow what.  It is deterministic: no
 * clock, locale, float or table order.  It demands a verdict of election_check (check.h), which
 * did the proofs and signatures. The only proof that it verifies itself is that of a complaint.
 *
 * A block is applied in four strokes:
 *     election_begin; election_apply for each item in order; election_finish; election_push
 * and undone by election_pop, newest first, until election_seal makes it final.  election_drop
 * abandons a block that was begun.
 *
 * Invariant: after a refusal the state is as it was before the call (journal.h).
 */
#ifndef KALPIS_RULES_ELECTION_H
#define KALPIS_RULES_ELECTION_H

#include "common/ballot/ballot.h"
#include "common/base/fault.h"
#include "common/ledger/transaction.h"
#include "common/rules/params.h"
#include "crypto/merkle.h"

struct election;

enum { ELECTION_UNSEALED_MAX = 2048 };   /* blocks that may wait for finality */

/* What election_check found, for whom and against what. */
struct verdict {
	uint8_t id[TX_ID_BYTES];     /* of the transaction */
	uint8_t params[32];          /* hash of the snapshot */
};

/* A ballot as its check read it, so that it is read once. */
struct choices {
	struct ballot ballot;        /* points into wire */
	const uint8_t *wire;         /* the checked bytes: in this allocation, or lent by vouched.c */
	size_t wire_len;
	uint32_t voter;              /* where it stood on the roll */
	size_t len;
	struct ciphertext at[];
};

/* Returns true if `read` was made from the same bytes as tx.  read may be NULL. */
bool election_is_read_from(const struct choices *read, const struct tx *tx);

/* What the header of a block must say of the state after it. */
struct election_digest {
	uint64_t log_size;
	uint8_t log_root[32];
	uint8_t state_hash[32];
};

/* The state after block 0.  m is borrowed for the life of the state. */
MUST_USE enum status election_new(struct election **out, const struct manifest *m);
void election_free(struct election *e);

/*
 * A state for the program's own memory (common/audit/cache.h): written, and read into a new one.
 * May it be written now?  Only with a key and while there may be ballots or sums, and not in a
 * Belenios election; and no block may be left to be undone.
 */
struct marshal;
bool election_is_lasting(const struct election *e);
MUST_USE enum status election_write(const struct election *e, struct marshal *t);
/* The tape is to be trusted: not all that it holds is looked at.  *out is NULL after a failure. */
MUST_USE enum status election_read(struct election **out, const struct manifest *m,
                                   struct marshal *t);

/* Of the state after the last pushed block (block 0: after election_new). */
void election_digest(const struct election *e, struct election_digest *out);

/* Begin the block of this height and time (minutes since 1970).  ST_INTERNAL when one is begun;
 * ST_AGAIN when ELECTION_UNSEALED_MAX are not sealed. */
MUST_USE enum status election_begin(struct election *e, uint64_t height, uint64_t time_minutes);

/*
 * One item.  ST_UNVERIFIED when verdict is not for it and the present snapshot.  ST_ORDER when
 * it breaks the order of a block (protocol.md §7: others by (type, id), then ballots and tests by
 * tracker; a phase change alone; one ballot of a credential).  Any rule's refusal otherwise.
 */
MUST_USE enum status election_apply(struct election *e, const struct tx *tx,
                                    const struct verdict *verdict);
/* The same of a ballot whose ciphertexts are at hand; NULL: they are read here. */
MUST_USE enum status election_apply_read(struct election *e, const struct tx *tx,
                                         const struct verdict *verdict,
                                         const struct choices *read);
/* And whose bytes were decoded already; NULL: they are decoded here.  Nobody asks for what was
 * decoded of another type. */
MUST_USE enum status election_apply_ballot(struct election *e, const struct tx *tx,
                                           const struct verdict *verdict,
                                           const struct ballot *ballot,
                                           const struct choices *read);
/*
 * Would election_apply accept it as the first item of a next block, of this time or the last
 * block's, if that is later?  Changes nothing.
 */
MUST_USE enum status election_would_apply(struct election *e, uint64_t time_minutes,
                                          const struct tx *tx,
                                          const struct verdict *verdict);
/* The same, with `read` as for election_apply_read. */
MUST_USE enum status election_would_apply_read(struct election *e, uint64_t time_minutes,
                                               const struct tx *tx, const struct verdict *verdict,
                                               const struct choices *read);

/* End of the items: steps that are complete end here. */
MUST_USE enum status election_finish(struct election *e, struct election_digest *out);
/* The finished block has this id: it becomes the tip. */
MUST_USE enum status election_push(struct election *e, const uint8_t block_id[static 32]);
void election_drop(struct election *e);
/* Undo the newest pushed block that is not sealed.  ST_NOT_FOUND when there is none. */
MUST_USE enum status election_pop(struct election *e);
/* Blocks up to and including height are final and will not be undone. */
void election_seal(struct election *e, uint64_t height);

/* --- looking ------------------------------------------------------------------------------- */

enum election_phase election_phase(const struct election *e);
uint64_t election_height(const struct election *e);
/* Minutes since 1970, of the tip. */
uint64_t election_time(const struct election *e);
/* The id of the tip. */
const uint8_t *election_tip(const struct election *e);
const struct manifest *election_manifest(const struct election *e);

/*
 * The snapshot to check against now, with a reference taken: give it back to params_unref.  It
 * borrows roll, sums and messages from the state: while another thread checks against it, nothing
 * may be popped (election_pop) and the state not be freed.
 */
const struct election_params *election_params(const struct election *e);

enum ballot_fate { FATE_UNKNOWN = 0, FATE_LIVE, FATE_REPLACED, FATE_TESTED };

struct ballot_record {
	uint8_t tracker[32];
	enum ballot_fate fate;
	uint64_t leaf;          /* its index in the log */
	uint64_t height;        /* of its block */
	uint32_t voter;         /* index on the roll; not for a test */
	uint32_t kiosk;         /* a test's */
};

/* By the first 10 bytes of a tracker; at most one has them.  ST_NOT_FOUND. */
MUST_USE enum status election_find(const struct election *e, const uint8_t prefix[static 10],
                                   struct ballot_record *out);
/* Format 2: this key was on the roll, and is no more. */
bool election_was_card(const struct election *e, const uint8_t *key);
/* Lists the named options as this voter sees them: fixed, rotated or shuffled.  Returns how
 * many. */
uint16_t election_option_order(const struct election *e, uint16_t out[static LIMIT_OPTIONS],
                               const uint8_t *key, uint16_t contest);
/* The live ballot of a roll entry.  ST_NOT_FOUND. */
MUST_USE enum status election_find_voter(const struct election *e, uint32_t voter,
                                         struct ballot_record *out);

/*
 * Everything that the state hash covers.  With a certified header, a path from a tracker to
 * votes_root proves that the ballot counts.
 */
struct state_summary {
	enum election_phase phase;
	trustee_set excluded;
	trustee_set acted;          /* in the present step of the ceremony */
	trustee_set shared;         /* trustees whose share stands */
	uint32_t roll_count;
	uint64_t weight_sum;
	uint32_t ballots;           /* ballot transactions, replaced ones included */
	uint32_t live;              /* ballots that count */
	uint32_t tests;
	uint32_t kiosks;
	uint32_t closings;
	uint8_t votes_root[32];     /* one leaf a roll entry: its live tracker or zeros; else zeros */
	uint8_t tally_digest[32];   /* zeros before `end` */
	bool has_rest;              /* format 2 */
	uint8_t rest[32];           /* all else that decides whether a later block is valid */

	/* For turnout: roll_count and weight_sum without vacant places.  The state hash leaves these
	 * two out, and so do counted proofs. */
	uint32_t voters;
	uint64_t voters_weight;
};
void election_summary(const struct election *e, struct state_summary *out);
/* state_hash of a header = H("state", the fields above). */
void election_summary_hash(const struct state_summary *s, uint8_t out[static 32]);

MUST_USE enum status election_device(const struct election *e, unsigned int kiosk,
                                     struct params_device *out);
/* Format 2: has it no closing on the chain, or listed a ballot that is not there?  `end` must name
 * it then (protocol.md 7.13). */
bool election_is_owing(const struct election *e, unsigned int kiosk);
/* Format 2: ballots that its closing lists and that are not on the chain. */
uint32_t election_kiosk_waiting(const struct election *e, unsigned int kiosk);
/* Its closing is on the chain. */
bool election_has_closed(const struct election *e, unsigned int kiosk);
/* And t trustees signed it. */
bool election_is_approved(const struct election *e, unsigned int kiosk);
unsigned int election_kiosk_tests(const struct election *e, unsigned int kiosk);

/* The path of a roll entry to votes_root.  ST_NOT_FOUND before `open` or beyond the roll. */
MUST_USE enum status election_counted_path(const struct election *e, uint32_t voter,
                                           uint8_t path[static MERKLE_PATH_MAX][32],
                                           size_t *path_len);
/* What happened besides the steps of the day; zeros in format 1. */
struct election_day {
	uint32_t closes;                    /* the closing time, minutes since 1970; 0: none */
	uint32_t members_close;             /* the members' deadline; 0 without paper ballots */
	uint32_t papers_received;           /* paper places */
	uint32_t papers_entered;            /* of these, with a ballot */
	uint64_t close_time;                /* of the block with `close`; 0 before */
	uint32_t late;                      /* ballots after `close` */
	uint32_t struck;
	uint32_t added;
	uint32_t card_changes[CARD_REASONS];        /* by reason - 1 */
	uint16_t notices;                   /* how many: the last has this number */
	uint16_t decisions;
	uint64_t called_off;                /* bit c: contest c */
};
void election_day(const struct election *e, struct election_day *out);
/* When voting ends for members. With paper ballots, the tellers have until `closes`. */
static inline uint32_t election_members_close(const struct election_day *day)
{
	return day->members_close != 0 ? day->members_close : day->closes;
}
/* Would a block at this time accept ballots only from paper places? */
bool election_is_closed_to_members(const struct election *e, uint64_t minutes);
/* A notice in one language; text is valid until the state changes. */
struct election_notice {
	uint8_t kind;                       /* enum notice_kind */
	uint16_t contest;
	uint16_t option;                    /* AMEND_WHOLE: the contest */
	const char *text;
	const uint8_t *run_off; /* with DECISION_RUN_OFF: its fingerprint, or NULL */
};
/* Of the first LIMIT_NOTICES of the chain what voters are told, in its order.  Returns how many. */
size_t election_notices(const struct election *e, uint16_t language,
                        struct election_notice out[static LIMIT_NOTICES]);
/* Any notice, or any decision, by its place on the chain, from 0.  False after the last.  In a
 * decision, kind is an enum decision_kind, and contest may be AMEND_WHOLE. */
bool election_notice_at(const struct election *e, size_t index, uint16_t language,
                        struct election_notice *out);
bool election_decision_at(const struct election *e, size_t index, uint16_t language,
                          struct election_notice *out);
/* Options of a contest that have a name: voters see no other. */
uint16_t election_named(const struct election *e, uint16_t contest);
/* Nobody is elected there: whoever has withdrawn, and options without a name. */
void election_passed_over(const struct election *e, uint16_t contest,
                          bool out[static LIMIT_OPTIONS]);
/*
 * The manifest gets the names that officials gave since (manifest_give_name).  For programs that
 * show names, before they do and once more when blocks were added.  ST_NO_MEMORY.
 */
MUST_USE enum status election_give_names(const struct election *e);

/* How the roll of a unit was corrected (protocol.md 10.3). */
struct election_corrections {
	uint32_t struck;
	uint32_t added;
	uint32_t changed;                   /* places whose card was changed */
	uint32_t changed_voted;             /* of these, with a ballot that counts */
};
void election_corrections(const struct election *e, uint16_t unit,
                          struct election_corrections *out);
/* The places that the manifest keeps for late voters (protocol.md 7.21); zeros without any. */
struct election_late_voters {
	uint32_t places;
	uint32_t given;                     /* of these, to a card */
	uint32_t voted;                     /* of those, with a ballot that counts */
	uint64_t voted_weight;
};
void election_late_voters(const struct election *e, struct election_late_voters *out);
/* The lowest number that a report of by about this party may have; about NULL: nobody.  ST_QUOTA
 * when all are used. */
struct report_party;
MUST_USE enum status election_report_number(const struct election *e,
                                            const struct report_party *by,
                                            const struct report_party *about, uint8_t *out);

/* Steps through the statements (hall.md §3) in chain order, starting with *at = 0. Returns false
 * after the last. *out has no signature, and is valid until the state changes. */
struct statement;
bool election_next_statement(const struct election *e, size_t *at, struct statement *out);
/* How many statements the chain has. Each one outdates the result's documents. */
unsigned int election_statements(const struct election *e);
/* The same, but after `next-vote` only those that its signers had seen (hall.md 8.3). */
unsigned int election_statements_seen(const struct election *e);
/* How many statements this author has made, which is the number of the last one. */
unsigned int election_statements_by(const struct election *e, const struct report_party *by);
/* The fingerprint that `next-vote` names (hall.md §5), or NULL. */
const uint8_t *election_successor(const struct election *e);

/* The trustees who are not excluded. */
trustee_set election_left(const struct election *e);
/*
 * Of these, who has said, of the key that stands or is being made, that their part of it opens:
 * whose list without complaints is on the chain (protocol.md 6.5).  In format 1 and in Belenios
 * elections, whose chains do not tell, all.
 */
trustee_set election_confirmed(const struct election *e);
/* The key stands, and others may still say it, or complain (protocol.md 6.9). */
bool election_awaits_lists(const struct election *e);

/* NULL before PHASE_ENDED. */
const struct tally *election_tally(const struct election *e);
/* Format 2: the minute from which a ballot counts only if a closing lists it (protocol.md 7.13); 0:
 * not known yet. */
uint64_t election_finish_time(const struct election *e);
/* The minute from which `end` may come: that one, or 0 when nobody needs it (protocol.md 7.13). */
uint64_t election_may_end(const struct election *e);
/* When the present step of the key ceremony began, in minutes since 1970. */
uint64_t election_step_time(const struct election *e);
/* Height of the block that holds `end`; 0 before. */
uint64_t election_end_height(const struct election *e);
/* The time of that block; 0 before. */
uint64_t election_end_time(const struct election *e);
/* Format 2: was there a block, not before this minute, that could have held a ballot with this
 * tracker (formats-evidence.md 2.5)? */
bool election_could_hold(const struct election *e, const uint8_t tracker[static 32],
                         uint64_t since);
/*
 * ST_COPIED: an alpha of this body, whose proofs hold, stands in it twice, or in a ballot or test
 * on the chain, its own included.  Since PHASE_OPEN.  ST_NO_MEMORY.
 */
struct ballot_body;
MUST_USE enum status election_copied(const struct election *e, const struct ballot_body *b);
/* NULL until every chunk is on the chain. */
const struct roll *election_roll(const struct election *e);

/* Of PHASE_FAILED: who was excluded, why the ceremony cannot go on, what to do.  ST_PHASE. */
enum status election_failure(const struct election *e, struct fault *out);

/* Has each list of the tally all its layers (ranked.md 6.2)?  True after `end` where nothing is
 * mixed; `result` waits for it. */
bool election_is_mixed(const struct election *e);
/* After mixing: the ranking in a row of a list.  False: the row's numbers encode none, and it
 * counts as blank (ranked.md 1.3). */
struct ranking;
bool election_ranking(struct ranking *out, const struct election *e, size_t list, uint32_t index);
/* How many such ballots a contest has; 0 until mixing is complete. */
uint32_t election_invalid_rankings(const struct election *e, uint16_t contest);

/* The counts of the result, in the order of the aggregates; behind them stands what is told of
 * mixed contests (tally.h).  NULL before PHASE_FINAL. */
const uint64_t *election_result(const struct election *e, uint32_t *len);
/* What seeds the lot of ranked.md 2.7: the joint key, or from format 4 on the element C of
 * ranked.md 2.9.  In PHASE_FINAL; valid until the state changes. */
const uint8_t *election_lot_seed(const struct election *e, size_t *len);
/* Combine the shares on the chain; ST_THRESHOLD with fewer than t.  counts: tally order. */
MUST_USE enum status election_combine(const struct election *e, uint64_t *counts, size_t cap,
                                      uint32_t *len);

#endif
