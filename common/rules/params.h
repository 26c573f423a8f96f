/*
 * params.h: the snapshot against which proofs and signatures are checked (protocol.md §7).
 *
 * A snapshot is made whenever a step or phase begins and never changes afterwards, so that any
 * thread may check against it while the state moves on.  Its hash names it: a verdict that was
 * given against one snapshot is worth nothing against another.
 *
 * Invariant: immutable once its hash is set; freed when the last reference goes.
 */
#ifndef KALPIS_RULES_PARAMS_H
#define KALPIS_RULES_PARAMS_H

#include "common/ballot/ballotsetup.h"
#include "common/base/limits.h"
#include "common/belenios/setup.h"
#include "common/define/manifest.h"
#include "common/define/roll.h"
#include "common/rules/tally.h"
#include "crypto/ceremony/dkg.h"
#include "crypto/ceremony/threshold.h"
#include "crypto/group/group.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum election_phase {
	PHASE_COMMIT = 1,     /* ceremony: trustees commit to their dealings */
	PHASE_DEAL = 2,       /* ceremony: they deal */
	PHASE_COMPLAIN = 3,   /* ceremony: each says whether its shares are good */
	PHASE_CONFIRM = 4,    /* ceremony: each confirms transcript and keys */
	PHASE_ENROL = 5,      /* the key stands; roll and kiosks are published */
	PHASE_OPEN = 6,
	PHASE_CLOSED = 7,     /* doors are shut; ballots on their way still count */
	PHASE_ENDED = 8,      /* no ballot any more; the sums are fixed */
	PHASE_FINAL = 9,      /* the result stands */
	PHASE_FAILED = 10,    /* the ceremony failed: a new manifest is needed */
	PHASE_CANCELLED = 11  /* format 2: trustees ended it, and nothing is opened */
};

const char *election_phase_name(enum election_phase phase);

/* Bit i - 1 stands for trustee i. */
typedef uint16_t trustee_set;

static inline bool trustee_in(trustee_set set, unsigned int trustee)
{
	return trustee >= 1 && trustee <= LIMIT_TRUSTEES &&
	       ((unsigned int)set >> (trustee - 1) & 1u) != 0;
}

/* The set of this one trustee; empty for a number that no trustee can have. */
static inline trustee_set trustee_bit(unsigned int trustee)
{
	return (trustee_set)(trustee >= 1 && trustee <= LIMIT_TRUSTEES ? 1u << (trustee - 1) : 0);
}

/* Bytes that the state owns and snapshots borrow: a state outlives its snapshots. */
struct params_blob {
	const uint8_t *bytes;   /* NULL when there is none */
	size_t len;
};

struct params_device {
	bool known;
	bool is_gateway;        /* it takes ballots from voters' own devices (protocol.md 7.23) */
	bool is_late;           /* registered after `close`: it served nobody */
	uint8_t sign_key[32];
	uint8_t curve_key[32];
};

/* How far mixing has come (ranked.md 6.2). */
struct params_mixing {
	uint8_t turn;
	trustee_set members;                  /* of the turn */
	trustee_set stalled;                  /* whose layer was due when a turn was given up; advice
	                                         for the tools, which no rule reads */
	uint8_t layers;                       /* that each list has */
	const struct params_blob *made;       /* by the last of them, for each list; NULL without one */
	uint8_t run[32];                      /* over all layers on the chain */
};

struct election_params {
	const struct manifest *manifest;      /* borrowed */
	enum election_phase phase;
	uint8_t anchor[32];                   /* block of the previous phase change or advance */
	uint8_t step_block[32];               /* block that ended the complaints */
	uint8_t committed[32];                /* the transcript when the commits of a round were in */
	uint8_t dealt[32];                    /* and when the deals were in; else zeros */
	uint8_t end_block[32];                /* block that holds `end`; zeros before */
	trustee_set excluded;

	/* Format 2 (protocol.md 6.1), but for Belenios elections; else zeros. */
	uint8_t round;
	trustee_set members;                  /* of the round, once the step commit has ended */
	uint8_t round_start[32];              /* R: the transcript when the round began */
	uint8_t step_start[32];               /* S: when the present step began */
	uint8_t cards[32];                    /* running hash of card changes: who is on the roll */

	struct dkg_params dkg;                       /* what everybody knows of the ceremony */
	struct params_blob commit[LIMIT_TRUSTEES];   /* from PHASE_DEAL on */
	struct params_blob deal[LIMIT_TRUSTEES];     /* from PHASE_COMPLAIN on */
	uint8_t confirm_hash[32];                    /* from PHASE_CONFIRM on; in rounds from
	                                                PHASE_COMPLAIN on */

	bool has_key;                                /* from PHASE_ENROL on */
	struct element y;
	uint8_t y_bytes[GROUP_ELEMENT_BYTES_MAX];
	size_t y_len;
	struct element share_key[LIMIT_TRUSTEES];    /* Y_j; from PHASE_CONFIRM on, follows from
	                                                what confirm_hash covers */

	const struct bel_election *belenios;         /* from PHASE_ENROL on, as Belenios writes it; NULL
	                                                of native suites; borrowed */

	const struct roll *roll;                     /* from PHASE_OPEN on; borrowed */
	const struct ballot_setup *ballots;          /* from PHASE_OPEN on; borrowed */
	const struct tally *tally;                   /* from PHASE_ENDED on; borrowed */
	struct thdec *sums;                          /* what is decrypted, from PHASE_ENDED on; NULL
	                                                when nothing is */
	uint8_t opened[32];                          /* G: of sums and lists, all that is opened; zeros
	                                                when nothing is */
	struct params_mixing mixing;                 /* from PHASE_ENDED on; zeros where nothing is
	                                                mixed */

	uint8_t hash[32];                            /* of all the above */
	_Atomic unsigned int refs;
};

/* What everybody knows before the ceremony; in rounds, before the first. */
void params_ceremony(struct dkg_params *out, const struct manifest *m);

/* One reference more.  Returns p. */
const struct election_params *params_ref(const struct election_params *p);
/* Give a reference back.  NULL is allowed. */
void params_unref(const struct election_params *p);

#endif
