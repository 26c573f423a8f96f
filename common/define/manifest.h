/*
 * manifest.h: the election as every program holds it: compiled, bounded, immutable
 * (formats-files.md §3; protocol-ballotproof.md §2).
 *
 * The manifest is canonical JSON; election_id = SHA-256(its bytes).  manifest_load refuses every
 * byte string that is not the canonical encoding of a sound election, so that whoever holds a
 * struct manifest need not check it again: indices are in range, keys distinct and strong, cards
 * signed, units a forest, ballot layouts within limits.
 *
 * Invariant: nothing changes after manifest_load but the names of spare options, which officials
 * give before anybody votes (manifest_give_name); threads that read no names may share a manifest.
 * All pointers in it live until manifest_free.
 */
#ifndef KALPIS_DEFINE_MANIFEST_H
#define KALPIS_DEFINE_MANIFEST_H

#include "common/base/limits.h"
#include "common/count/count.h"
#include "common/define/card.h"
#include "common/define/refusal.h"
#include "crypto/group/group.h"
#include "crypto/hash.h"
#include "crypto/proof/ballotlayout.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	ELECTION_ID_BYTES = HASH256_BYTES,
	MANIFEST_NONE = 0xffff,              /* no such index: a unit without parent, a failed find */
	MANIFEST_UUID_CHARS = 22,            /* of a Belenios election: 127 bits of election_id */
	MANIFEST_BALLOT_TEXT_MAX = 900000,   /* bytes of a Belenios ballot, unsigned */
	MANIFEST_GATEWAYS_MAX = 4,           /* origins under "remote" */
	MANIFEST_ORIGIN_BYTES = 64,          /* an origin fits the label of a device */
	MANIFEST_VACANT_KEY_BYTES = 32       /* only ristretto255 has vacant places */
};

/* A text in every language of the election: in[i] is in languages[i].  NFC, no controls. */
struct manifest_text {
	const char *in[LIMIT_LANGUAGES];
};

/* What voters can read about a contest or an option (outcomes.md §9). */
enum { MANIFEST_LINK_BYTES = 256, MANIFEST_LONG_TEXT_BYTES = 32000 };
struct manifest_details {
	struct manifest_text description;   /* in[0] is NULL when there is none; from format 5 on,
	                                       a long text with line feeds */
	const char *link;                   /* NULL: none */
};

/* A category or a party list.  Its options and limits are in the contest's outcome rule. */
struct manifest_subset {
	const char *id;
	struct manifest_text name;
};

struct manifest_option {
	const char *id;
	struct manifest_text name;
	struct manifest_details details;
	const uint8_t *picture;         /* the SHA-256 of its photograph, or NULL */
	const char *person;             /* the same in all options of one person, or NULL */
	bool is_spare;                  /* nobody's: a place for a name that comes later */
};

enum contest_type {
	CONTEST_CHOOSE = 1,   /* each option 0 or 1, min..max of them */
	CONTEST_SCORE = 2,    /* each option 0..each_max points, min..max together */
	CONTEST_RANKED = 3    /* up to max options in order, or blank (docs/spec/ranked.md) */
};

/* "choose", "score", "ranked", as definitions write them; NULL: there is no such type.  Static. */
const char *manifest_type_name(enum contest_type type);
/* ST_NOT_FOUND. */
MUST_USE enum status manifest_type_by_name(enum contest_type *out, const char *name);

/* "two-thirds", "ballots": enum outcome_needed and outcome_base in a definition, then NULL. */
extern const char *const RULE_NEEDED[];
extern const char *const RULE_NEEDED_OF[];
/* "dhondt" and the other methods from METHOD_DHONDT on; "skip" and "stop". */
extern const char *const RULE_APPORTION[];
extern const char *const RULE_OVERRUN[];

/* What is added up in a contest (formats-files.md 2.4). */
enum contest_count {
	COUNT_WEIGHT = 1,     /* each ballot to the power of the voter's weight; all of format 1 */
	COUNT_HEADS = 2,
	COUNT_BOTH = 3        /* heads, then weight */
};

/* In which order a voter meets the options (formats-files.md 2.12). */
enum contest_order { ORDER_FIXED = 0, ORDER_ROTATED = 1, ORDER_SHUFFLED = 2 };
/* Their names in a definition, followed by NULL. */
extern const char *const RULE_ORDER[];

/* 1 <= options_len, 1 <= each_max, 0 <= min <= max, 1 <= max <= options_len * each_max. */
struct manifest_contest {
	const char *id;
	enum contest_type type;
	const struct count_rule *rule;  /* NULL unless it is ranked */
	struct manifest_text title;
	uint32_t min;
	uint32_t max;
	uint32_t each_max;              /* 1 for choose */
	bool blank;                     /* a blank ballot is allowed: one more ciphertext, the first */
	uint16_t options_len;
	uint16_t sure_len;              /* those that the manifest names: behind them are spare ones */
	uint16_t ciphertexts_len;       /* choices, and one more where blank is allowed */
	uint32_t rankings;              /* of a mixed one: a ballot holds numbers below it, and its
	                                   choices are what is told: first choices; else 0 */
	uint8_t width;                  /* how many numbers: more than 1 with long rankings */
	bool may_be_equal;              /* where options are compared: voters give points */
	struct manifest_option *options;
	struct manifest_option *choices;   /* what is counted: options, rankings, or pairs */
	enum contest_count count;
	bool publish_small;             /* too_small is "publish" */
	uint8_t weight_decimals;
	struct manifest_text weight_name;   /* in[0] is NULL when there is none */
	enum contest_order order;
	bool has_outcome;               /* who is elected follows from the counts, by the rule below */
	struct outcome_rule outcome;
	bool is_tie_by_lot;             /* who is level for the last seat; else they vote again */
	struct manifest_details details;
	const struct manifest_subset *categories;   /* outcome.categories_len of them */
	const struct manifest_subset *lists;        /* with panachage; else NULL */
	struct manifest_text budget_unit;           /* "EUR" */
	bool is_post;                   /* slate.md 1.5 */
	bool is_motion;                 /* by its options' ids, as there */
	bool is_uncontested;            /* then it has only id, title, details, options and seats */
};

struct manifest_unit {
	const char *id;
	struct manifest_text name;
	uint16_t parent;                /* merge_into; MANIFEST_NONE for a root */
};

/* Where a contest's ciphertexts lie in a ballot of one style. */
struct manifest_style_contest {
	uint16_t contest;               /* index into contests; ascending within a style */
	uint16_t first;                 /* its first ciphertext: the blank one where there is one */
	uint16_t len;                   /* contests[contest].ciphertexts_len; of a mixed one width */
};

struct manifest_style {
	const char *id;
	uint16_t unit;                  /* index into units */
	uint16_t contests_len;
	uint16_t ciphertexts_len;       /* M of protocol-ballotproof.md §2 */
	uint16_t bits_len;              /* N, slack included */
	uint16_t constraints_len;
	const struct manifest_style_contest *contests;
	const struct ballotlayout *layout;   /* labels: index of the style, indices of contests */
};

/* What an election of a Belenios suite has besides (protocol-belenios.md); else zero. */
struct manifest_belenios {
	const char *administrator;
	const char *credential_authority;
	char uuid[MANIFEST_UUID_CHARS + 1];   /* dialect_uuid(election_id) */
};

enum manifest_revote { REVOTE_NEVER = 0, REVOTE_LAST = 1 };

enum manifest_format {
	MANIFEST_FORMAT_1 = 1,
	MANIFEST_FORMAT_2 = 2,
	MANIFEST_FORMAT_3 = 3,
	MANIFEST_FORMAT_4 = 4,
	MANIFEST_FORMAT_5 = 5,
	MANIFEST_FORMAT_6 = 6,
	MANIFEST_FORMAT_7 = 7,
	MANIFEST_FORMAT_8 = 8,
	MANIFEST_FORMAT_9 = 9,
	MANIFEST_FORMAT_10 = 10,
	MANIFEST_FORMAT_NEWEST = MANIFEST_FORMAT_10
};

enum manifest_readers { READERS_ANYBODY = 0, READERS_VOTERS = 1, READERS_OFFICIALS = 2 };

/* Why the card of a place on the roll was changed (protocol.md 7.6). */
enum card_reason {
	CARD_LOST = 1,
	CARD_PROXY_GIVEN = 2,
	CARD_PROXY_WITHDRAWN = 3,
	CARD_ADDED = 4,                 /* a late voter gets a vacant place (protocol.md 7.21) */
	CARD_PAPER = 5,                 /* tellers will type the member's paper ballot */
	CARD_REMOVED = 6                /* the member may no longer vote */
};
enum { CARD_REASONS = 6, CARD_CHANGES_MAX = 10000 };

/* What a manifest has besides from format 2 on (formats-files.md 2.1); zeros in format 1. */
struct manifest_day {
	uint32_t opens;                 /* minutes since 1970; 0: no time is named */
	uint32_t closes;
	uint32_t members_close;         /* the members' deadline; 0 without paper ballots */
	uint32_t finish_minutes;
	uint32_t archive_days;
	enum manifest_readers archive_readers;
	uint32_t card_changes[CARD_REASONS];      /* how many, by reason - 1 */
	const struct card *registrar_deputy;      /* NULL: none */
	const struct card *officer_deputy;
	bool closes_automatically;      /* nodes submit `close` and `end` (protocol.md 7.18) */
};

/* Voting from voters' own devices (protocol.md 7.22); all zero without the key "remote". */
struct manifest_remote {
	const char *gateways[MANIFEST_GATEWAYS_MAX];   /* origins: "https://vote.example.org" */
	uint16_t gateways_len;
	struct manifest_text help;      /* whom voters can contact */
};

/* What voters are told, and no verifier can check (formats-files.md 2.16); zero where absent. */
enum { MANIFEST_ANNOUNCE_MINUTES = 30 * 24 * 60 };
struct manifest_claims {
	const char *organisation;
	const char *operator;           /* who runs the server */
	bool has_voted_list;            /* the organisers get a list of who voted */
	uint32_t announce_by;           /* the result is held until then at most; minutes since 1970 */
};

/* A vote in a hall (hall.md 1.2 to 1.4); all zero without the key "hall". */
struct manifest_hall {
	bool is_set;
	uint16_t officials; /* bit i - 1: trustee i is also an official */
	bool has_paper_record;
};

/* The votes before this one (hall.md 1.5, 1.6); all zero in a first vote. It is only a claim. */
enum { MANIFEST_VOTES_MAX = 99 };
struct manifest_previous {
	uint32_t number; /* of this vote, from 2 */
	uint32_t draft;
	uint8_t first[ELECTION_ID_BYTES], before[ELECTION_ID_BYTES];
	uint32_t run_off_vote;  /* the vote whose posts this one repeats; 0: none */
	uint64_t run_off_posts; /* bit i: contests[i] of this manifest */
};

/* How a run-off differs from the usual one, and who decided that (run-off.md 1.2). */
enum { MANIFEST_CHANGES_MAX = 256 };
enum manifest_change_kind { CHANGE_DROPPED, CHANGE_ADDED, CHANGE_MAJORITY, CHANGE_MEMBERS };
struct manifest_change {
	enum manifest_change_kind kind;
	const char *by;
	struct manifest_text reason; /* in[0] is NULL if none is given */
	uint16_t post;               /* index into contests; not for CHANGE_MEMBERS */
	const char *option;          /* the id of the candidate who was dropped or added */
	struct manifest_text name;   /* that candidate's */
	uint32_t added, removed;     /* members */
};

/* What a run-off claims (run-off.md §1); all zero in any other vote. */
struct manifest_run_off {
	uint64_t posts; /* bit i: contests[i]; in a hall, those of `previous` */
	const uint8_t
		*election; /* the earlier vote's fingerprint; NULL if `previous` names that vote */
	const struct manifest_change *changes;
	uint16_t changes_len;
};

struct arena;

struct manifest {
	struct arena *arena;            /* where its texts lie */
	const uint8_t *bytes;           /* the canonical bytes, as published */
	size_t len;
	uint8_t election_id[ELECTION_ID_BYTES];

	enum manifest_format format;    /* whose rules the election follows */
	const char *engine;             /* how nodes agree: "kalpis", the usual one, or "cometbft" */
	const struct group *suite;
	struct manifest_text title;
	const char *languages[LIMIT_LANGUAGES];
	uint16_t languages_len;

	uint16_t threshold;             /* t */
	uint16_t trustees_len;          /* n; trustee j of the papers is trustees[j - 1] */
	uint16_t faults;                /* f = floor((n - 1) / 3) */
	uint16_t quorum;                /* q = n - f */
	const struct card *trustees;
	const struct card *registrar;
	const struct card *officer;

	enum manifest_revote revote;
	bool rehearsal;                 /* shown on every page; t = 1 is allowed only then */
	bool weights_reveal;            /* unequal weights were accepted */
	uint32_t publish_min;
	uint32_t tests_per_kiosk;
	uint32_t dkg_min_minutes;
	uint32_t batch_min;
	uint32_t batch_wait_ms;

	const struct manifest_unit *units;
	const struct manifest_style *styles;
	const struct manifest_contest *contests;   /* followed by the uncontested posts */
	uint16_t units_len;
	uint16_t styles_len;
	uint16_t contests_len;
	uint16_t posts_len;             /* the contests and the uncontested posts together */
	uint8_t counting_order[LIMIT_CONTESTS];   /* their indices, as on the ballot (slate.md 1.2) */
	bool counts_again;              /* if a winner declines */
	uint32_t value_max;             /* K: the largest value of one selection of any contest */

	struct manifest_belenios belenios;
	struct manifest_day day;
	struct manifest_remote remote;
	struct manifest_details details;   /* never has a link */
	struct manifest_claims claims;
	struct manifest_hall hall;
	struct manifest_previous previous;
	struct manifest_run_off run_off;
	const uint8_t *logo;            /* the SHA-256 of the organisation's logo, or NULL */
	const uint8_t *vacant_keys;     /* manifest_vacant_count credentials, encoded and sorted */
};

/*
 * Is it an election whose ballots, keys and result are Belenios's (protocol-belenios.md)?  Then
 * suite is one of the modp groups, there is one style with all contests, one unit, and every
 * contest is of the choose type.
 */
static inline bool manifest_is_belenios(const struct manifest *m)
{
	return m->belenios.administrator != NULL;
}

/* Do its nodes agree by what tally-server holds itself? */
bool manifest_is_usual_engine(const struct manifest *m);

/*
 * What elections have since some format.  Everybody asks for the thing by its name, and nobody for
 * the number of the format.  Which transactions there are: tx_is_of_format.
 */

/* Is it of the oldest format (protocol.md, Appendix B)? */
static inline bool manifest_is_first(const struct manifest *m)
{
	return m->format == MANIFEST_FORMAT_1;
}

/* Is its key made in rounds (protocol.md 6)?  Belenios elections keep the ceremony of format 1. */
static inline bool manifest_has_rounds(const struct manifest *m)
{
	return !manifest_is_first(m) && !manifest_is_belenios(m);
}

/* May a trustee still say whether its part is good when the key stands (protocol.md 6.9)? */
static inline bool manifest_has_late_lists(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_3 && manifest_has_rounds(m);
}

/* Is there a time after which a ballot counts only if a kiosk's closing lists it (protocol.md 7.10,
 * 7.13)?  Without it all count that come before `end`. */
static inline bool manifest_has_finish(const struct manifest *m)
{
	return !manifest_is_first(m);
}

/* Do nodes go by the hours that it names: an early `open` waits, and the time to finish begins when
 * the polls were to close, whenever `close` comes (protocol.md 7.6, 7.13)? */
static inline bool manifest_keeps_hours(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_3;
}

/* Can options get their name after the manifest was signed (formats-files.md 2.14)? */
static inline bool manifest_has_late_names(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_3;
}

/* Does `mixers` name the members of the next turn (ranked.md 6.5)? */
static inline bool manifest_names_mixers(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_4;
}

/* Are ballots sorted by a hash before they are cut into lists for mixing (ranked.md 6.2)? */
static inline bool manifest_sorts_lists(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_4;
}

/* Is it ranked, and counted by single transferable vote? */
bool manifest_is_stv(const struct manifest_contest *c);

/* Is the lot that breaks this contest's ties seeded by a decryption (ranked.md 2.8)? */
static inline bool manifest_decrypts_lot(const struct manifest *m, const struct manifest_contest *c)
{
	return m->format >= MANIFEST_FORMAT_4 && manifest_is_stv(c);
}

/* May one `card-change` hold several changes (protocol.md 7.24)? */
static inline bool manifest_has_change_lists(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_5;
}

/* May tellers enter paper ballots (protocol.md 7.25, 7.26)? */
static inline bool manifest_has_paper(const struct manifest *m)
{
	return m->day.card_changes[CARD_PAPER - 1] > 0;
}

/* Does this description need format 5, because of its length or a line feed? */
bool manifest_is_long_text(const char *text);

/* May voters vote from their own devices, through a gateway? */
static inline bool manifest_is_remote(const struct manifest *m)
{
	return m->remote.gateways_len > 0;
}

/* Is this trustee, from 1, no official, so that they can confirm a statement (hall.md 3.7)? */
static inline bool manifest_is_witness(const struct manifest *m, unsigned int trustee)
{
	return (m->hall.officials >> (trustee - 1) & 1) == 0;
}

/*
 * Checks conditions 2 to 5 of hall.md 5.4. `earlier` has the manifests of all `count` votes before
 * `next`, the first vote first. The caller checks condition 1, with election_successor.
 * ST_ELECTION: it names other votes; ST_DEFINITION: it changes a rule; ST_NO_MEMORY.
 */
MUST_USE enum status manifest_follows(const struct manifest *next, struct refusal *why,
                                      const struct manifest *const *earlier, size_t count);

/* What the label of a `device` makes it (protocol.md 7.23).  Before format 4, always a kiosk. */
enum device_kind {
	DEVICE_KIOSK,
	DEVICE_GATEWAY,                 /* the label is one of the manifest's origins */
	DEVICE_UNLISTED                 /* any other web address: the chain refuses it */
};
enum device_kind manifest_device_kind(const struct manifest *m, const void *label, size_t len);

/* The number of places on the roll that are kept for late voters. */
static inline uint32_t manifest_vacant_count(const struct manifest *m)
{
	return m->day.card_changes[CARD_ADDED - 1];
}

/* Is this encoded credential that of a vacant place?  Nobody can vote with one. */
bool manifest_is_vacant_key(const struct manifest *m, const uint8_t *key);

/* Do trustees sign the result?  Else it follows from their shares, and nodes bring it (8.6). */
static inline bool manifest_signs_result(const struct manifest *m)
{
	return manifest_is_first(m);
}

/* Ranked, and a ballot holds one number, which is opened after mixing (docs/spec/ranked.md 6)? */
static inline bool manifest_is_mixed(const struct manifest_contest *c)
{
	return c->rankings > 0;
}

/* Are its options party lists, among which seats are shared (outcomes.md 5.4)? */
static inline bool manifest_has_closed_lists(const struct manifest_contest *c)
{
	return c->outcome.apportion.method != METHOD_NONE && c->lists == NULL;
}

/* Figures of a contest in the result of one group; of a mixed one they are first choices. */
static inline uint16_t manifest_figures(const struct manifest_contest *c)
{
	return (uint16_t)(c->ciphertexts_len * (c->count == COUNT_BOTH ? 2 : 1));
}

/* Sums of a contest in one unit: its ciphertexts, once for each thing that is counted. */
static inline uint16_t manifest_slots(const struct manifest_contest *c)
{
	return manifest_is_mixed(c) ? 0 : manifest_figures(c);
}

/*
 * Check and compile manifest bytes (copied).  On ST_OK the caller frees *out with manifest_free;
 * otherwise *out is NULL and *why, if not NULL, says where and why.  ST_FORMAT: not canonical
 * JSON; ST_VERSION: made by rules that this program does not know; ST_LIMIT:
 * beyond limits.h; ST_KEY, ST_SIGNATURE, ST_PROOF, ST_ELEMENT: a card;
 * ST_DEFINITION: another rule; ST_NO_MEMORY.  Needs crypto_init.
 */
MUST_USE enum status manifest_load(struct manifest **out, struct refusal *why,
                                   const void *bytes, size_t len);
void manifest_free(struct manifest *m);

/* Index by id or key; MANIFEST_NONE when there is none.  Trustees are 0-based here. */
uint16_t manifest_find_unit(const struct manifest *m, const char *id);
uint16_t manifest_find_style(const struct manifest *m, const char *id);
uint16_t manifest_find_contest(const struct manifest *m, const char *id);
uint16_t manifest_find_option(const struct manifest_contest *c, const char *id);
uint16_t manifest_find_post(const struct manifest *m, const char *id);   /* even if uncontested */
uint16_t manifest_find_person(const struct manifest_contest *c, const char *person);   /* or NULL */
uint16_t manifest_find_language(const struct manifest *m, const char *language);
uint16_t manifest_find_trustee(const struct manifest *m, const uint8_t key[static CARD_KEY_BYTES]);
uint16_t manifest_find_node(const struct manifest *m, const uint8_t key[static CARD_KEY_BYTES]);

/* Is it a link that a manifest may hold (outcomes.md 9.1)? */
bool manifest_is_link(const char *text);
/* Does a voter give each option a number of points, or a mark? */
bool manifest_has_points(const struct manifest_contest *c);
/* Options that have a name: the spare ones stand behind them. */
uint16_t manifest_named(const struct manifest_contest *c);
/*
 * The first spare option of a contest gets its name, in every language; text is copied.  No thread
 * may read names meanwhile.  ST_NOT_FOUND: there is none; ST_NO_MEMORY.
 */
MUST_USE enum status manifest_give_name(const struct manifest *m, uint16_t contest,
                                        const struct manifest_text *text);
/* Do voters put options in order?  Then outcome.seats are elected. */
bool manifest_is_ranked(const struct manifest_contest *c);
/* Ranked, and counted is for each two options who stands before the other. */
bool manifest_is_compared(const struct manifest_contest *c);
/* Is any contest published however few ballots it has? */
bool manifest_publishes_small(const struct manifest *m);
/* Is any contest mixed? */
bool manifest_has_mixed(const struct manifest *m);
/* Whose transactions it has: its format or TX_FORMAT_MIXED, plus TX_FORMAT_HALL in a hall. */
unsigned int manifest_tx_format(const struct manifest *m);
/* Where "i before j" stands among its choices. */
uint16_t manifest_pair(const struct manifest_contest *c, uint16_t i, uint16_t j);
/* The other way round. */
void manifest_pair_of(const struct manifest_contest *c, uint16_t choice, uint16_t *i, uint16_t *j);
/* Is this unit that of some ballot style (hall.md 3.4)? */
bool manifest_is_district(const struct manifest *m, uint16_t unit);
/* Does the register bound some contest's majority of those present (hall.md §8)? */
bool manifest_counts_present(const struct manifest *m);
/* Has the contest an outcome, and neither a budget nor lists? A motion is such a one. */
bool manifest_fills_seats(const struct manifest_contest *c);
/* Can a decision of the kind run-off name it, in a format that has them (run-off.md 2.1)? */
bool manifest_allows_run_off(const struct manifest_contest *c);
/* The entry of a contest in a style; NULL when the style does not carry it. */
const struct manifest_style_contest *manifest_style_contest(const struct manifest *m,
                                                            uint16_t style, uint16_t contest);
/* The option or ranking whose votes this ciphertext of the contest holds; NULL: the blank vote. */
const struct manifest_option *manifest_slot_option(const struct manifest_contest *c, uint16_t slot);

/* What is allowed but weak.  Shown when the election is defined, and by the observer. */
enum manifest_warning {
	WARNING_NODE_FAULTS,      /* f = 0: no node may fail or cheat */
	WARNING_THRESHOLD_LOW,    /* n - t + 1 > t: fewer can decrypt than can prevent it */
	WARNING_THRESHOLD_HIGH,   /* t > n - f: no tally when f trustees are lost with their nodes */
	WARNING_THRESHOLD_ALL,    /* t = n <= n - f: no tally when one key is lost */
	WARNING_PUBLISH_MIN,      /* publish_min 1: a lone ballot's content is published */
	WARNING_TOO_SMALL,        /* the same where a contest overrides a higher publish_min */
	WARNING_PUBLISH_ALL,      /* the same where a Belenios suite leaves no choice */
	WARNING_BATCH_MIN,        /* batch_min 1: no order privacy */
	WARNING_REHEARSAL,        /* marked as a rehearsal: not an election */
	WARNING_UNIT_UNUSED,      /* a unit that no style and no other unit names */
	WARNING_ARCHIVE,          /* it promises who reads the archive, or for how long it is kept */
	WARNING_FINISH,           /* whoever votes at the close has no time to finish */
	WARNING_ORDERS,           /* how often each order was chosen is published */
	WARNING_PATTERNS,         /* the same of so many orders that most are rare */
	WARNING_STV_FORMAT,       /* STV in format 3, which lacks the safeguards of format 4 */
	WARNING_REMOTE,           /* voters use their own devices */
	WARNING_LATE_VOTERS,      /* officer and registrar could vote with the vacant places */
	WARNING_COUNT             /* not a warning: how many there are */
};

/* Fill out with those that apply, in the order of the enum; returns how many. */
size_t manifest_warnings(const struct manifest *m, enum manifest_warning out[static WARNING_COUNT]);
/* What it is, why it matters, what to do.  Static. */
const char *manifest_warning_text(enum manifest_warning w);

/* The nodes that vote, for certificates and receipts. */
struct committee;
MUST_USE enum status manifest_committee(struct committee *out, const struct manifest *m);

#endif
