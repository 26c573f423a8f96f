/*
 * audit.h: every check of a whole election, from its archive alone (observing.md).
 *
 * The observer, the trustee's tool and the tests call this one function.  It reads block by
 * block, replays the rulebook from the manifest on, and checks every signature it meets; nothing
 * in the file is taken on trust.
 *
 * Invariant: AUDIT_GOOD is only said when every check ran and held.
 */
#ifndef KALPIS_AUDIT_AUDIT_H
#define KALPIS_AUDIT_AUDIT_H

#include "common/base/fault.h"
#include "common/base/filetype.h"
#include "common/ledger/archive.h"
#include "common/ledger/evidence.h"
#include "common/ledger/report.h"
#include "common/rules/chain.h"

enum audit_check {
	AUDIT_MANIFEST = 0,     /* canonical, sound; cards signed */
	AUDIT_FINGERPRINT,      /* the manifest is the one on the poster */
	AUDIT_CONSTITUTION,     /* every trustee signed the manifest */
	AUDIT_BLOCKS,           /* each block follows the one before, with the body it names */
	AUDIT_CEREMONY,         /* commitments, deals, complaints, confirmations */
	AUDIT_ROLL,             /* roll chunks and kiosks, signed by those who may */
	AUDIT_PHASES,           /* advance, open, close, end: t trustees each */
	AUDIT_BALLOTS,          /* every ballot: credential, signature, proof, once */
	AUDIT_TESTS,            /* every test opened */
	AUDIT_CLOSINGS,         /* what kiosks said at the close; what does not fit is an incident */
	AUDIT_REPORTS,          /* evidence, complaints, incidents: by who may; evidence is shown */
	AUDIT_SHARES,           /* every decryption share proved */
	AUDIT_RESULT,           /* every count is that of its encrypted sum */
	AUDIT_LOG,              /* the log's root and the state's hash after every block */
	AUDIT_CERTIFICATES,     /* q nodes signed; the last block is final */
	AUDIT_COSIGNATURES,     /* nodes that vouch for this end and this result, once and for all */
	AUDIT_COMPLETE,         /* the chain reaches a result and the file its end */
	AUDIT_CHECKS            /* not a check: how many there are */
};

enum audit_outcome {
	AUDIT_NOT_RUN = 0,      /* nothing of the kind was reached: never green */
	AUDIT_HELD,
	AUDIT_FAILED,
	AUDIT_MISSING           /* could not be checked for want of data */
};

enum audit_verdict {
	AUDIT_GOOD = 0,         /* the exit code of the same number */
	AUDIT_PROBLEM = 1,      /* evidence that something is wrong */
	AUDIT_UNDECIDED = 3     /* all that is there holds, but not all is there */
};

/*
 * What a failure comes from, as far as the file itself tells.  Only a contradiction speaks against
 * anybody: whoever hands on a copy can change everything in it but signatures.
 */
enum audit_cause {
	CAUSE_NONE = 0,
	CAUSE_NO_ARCHIVE,   /* the file is something else */
	CAUSE_UNKNOWN,      /* made by rules that this program does not know: undecided */
	CAUSE_STRANGER,     /* another election than that of the fingerprint */
	CAUSE_LATER_VOTE,   /* it claims to follow that election: undecided, and nothing is read */
	CAUSE_DEFINITION,   /* the manifest of this very fingerprint is not sound */
	CAUSE_CHANGED,      /* a block does not hold, and no quorum signed it */
	CAUSE_FOREIGN,      /* the blocks hold; a record behind them does not */
	CAUSE_OLD,          /* the blocks hold; nodes signed later ones, which are not here */
	CAUSE_CONTRADICTION /* a signature contradicts another, or the chain */
};

struct audit_line {
	enum audit_outcome outcome;
	uint64_t count;         /* how many things were checked */
	uint64_t ns;            /* time spent, for people; never part of a decision */
};

/* Figures of kiosks that do not fit the chain: told, and never a reason for a verdict. */
enum audit_figure {
	FIGURE_BALLOTS = 0,     /* cast at all kiosks together */
	FIGURE_CLOSINGS,        /* kiosks that signed their figures, and all kiosks */
	FIGURE_TESTS            /* of one kiosk */
};

struct audit_incident {
	enum audit_figure figure;
	unsigned int kiosk;     /* FIGURE_TESTS */
	uint64_t said;
	uint64_t found;         /* on the chain */
	char text[160];
};
enum { AUDIT_INCIDENTS = 16 };

/* What stands on the chain about somebody: proven (evidence), or claimed by who signed it. */
struct audit_report {
	enum tx_type type;               /* TX_EVIDENCE, TX_COMPLAINT, TX_INCIDENT; TX_REPORT */
	struct report_party by;
	bool has_about;
	struct report_party about;       /* accused; of an incident the kiosk, where it has one */
	enum evidence_kind kind;         /* TX_EVIDENCE; TX_REPORT, when proven */
	enum incident_category category; /* TX_INCIDENT */
	bool has_tx;
	uint8_t tx[TX_ID_BYTES];         /* what a complaint names; a TX_REPORT's own id */
	char text[LIMIT_REPORT_TEXT + 1];
	uint64_t height;
	/* TX_REPORT: text is empty until the archive shows it. */
	uint8_t text_hash[32];
	uint32_t attachment_len;
	uint8_t attachment[32];
	bool has_attachment;             /* the archive holds it */
	bool is_proven;                  /* it is evidence, and the chain shows it */
};

struct audit {
	struct audit_line lines[AUDIT_CHECKS];
	enum audit_verdict verdict;
	bool is_cut;                     /* the file stops before its end: a copy that broke off */
	enum audit_cause cause;
	const struct filetype *guise;       /* of a file that is no archive; NULL: like nothing known */
	/* The failure, when there is one. */
	enum audit_check failed;
	enum status failed_st;
	uint64_t failed_height;
	uint32_t failed_item;            /* CHAIN_NO_ITEM: the block itself */
	uint64_t failed_offset;          /* in the file */

	struct manifest *manifest;       /* owned; NULL when it was refused */
	struct election *election;       /* owned; the state after the last good block */
	struct block_header head;        /* the last good block */
	uint8_t head_id[BLOCK_ID_BYTES];
	uint64_t blocks;
	uint64_t remembered;             /* of these, checked by an earlier run */
	uint64_t certified_height;       /* the highest block under a certificate */
	struct certificate certificate;  /* that one */
	trustee_set cosigned[COSIGNED_HEADS];   /* bit i: node i vouches; by enum cosigned_head - 1 */
	struct audit_incident incidents[AUDIT_INCIDENTS];   /* the heaviest first */
	size_t incidents_len;
	size_t incidents_more;           /* for which there was no room */
	struct audit_report *reports;    /* owned; as many as the quotas allow at most */
	size_t reports_len;
};

struct audit_options {
	const uint8_t *fingerprint;      /* 32 bytes, or NULL */
	bool may_be_first;               /* of a poster, which serves later votes too (hall.md 5.5) */
	unsigned int gamma;              /* how many nodes must vouch; 0: certificates are enough */
	unsigned int jobs;               /* threads that check ballots; 0: one for each processor */
	/* Called for every transaction that was accepted; NULL allowed. */
	void (*each)(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height);
	void *ctx;
	bool hears_belenios;             /* each wants to hear of nothing but a Belenios election */
	bool hears_again;                /* each looks at manifest and head of *a alone */
	/*
	 * A folder for what holds (cache.h); NULL: none.  Blocks that an earlier run checked are then
	 * compared and not checked again.  memory_least: so many bytes of new blocks are worth it.
	 */
	const char *memory;
	uint64_t memory_least;
	/* Called after every record, with the bytes checked so far; NULL allowed. */
	void (*progress)(void *ctx, size_t bytes);
	void *progress_ctx;
	uint64_t (*clock_ns)(void);      /* for audit_line.ns; NULL: none */
};

enum { AUDIT_MEMORY_LEAST = 4 << 20 };   /* what programs ask for: a second of checking */

/* "manifest", "ballots", ...  Static. */
const char *audit_check_name(enum audit_check check);
/* What it shows, for a person.  Static. */
const char *audit_check_text(enum audit_check check);

/*
 * Read and check everything.  ST_OK: *out says what was found.  Else it could not be run at all
 * (ST_NO_MEMORY, ST_IO).  Free with audit_free in any case.  file is borrowed.
 */
MUST_USE enum status audit_run(struct audit *out, FILE *file, const struct audit_options *options);
void audit_free(struct audit *a);

/* "no-archive", "contradiction", ...  Static. */
const char *audit_cause_name(enum audit_cause cause);
/* Tell in words what a->cause is, of the file at path; it is not CAUSE_NONE.  Returns fault->st. */
enum status audit_explain(struct fault *fault, const struct audit *a, const char *path);

/* "proof: node 2 did double-vote, shown by trustee 1": who says what of whom. */
enum { AUDIT_REPORT_TEXT = 160 };
void audit_report_text(char out[static AUDIT_REPORT_TEXT], const struct audit_report *r);

/* "ballots", "closings", "tests".  Static. */
const char *audit_figure_name(enum audit_figure figure);

/* How many nodes vouch for a head. */
unsigned int audit_cosigners(const struct audit *a, enum cosigned_head head);

#endif
