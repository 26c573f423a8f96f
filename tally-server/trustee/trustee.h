/*
 * trustee.h: what the commands of tally-trustee share.
 *
 * The tool reads and writes files and never touches a network.  Every command that signs first
 * checks the whole archive, says in words what it is about to sign, and asks.
 *
 * Invariant: nothing is signed or decrypted for an election other than the one whose manifest this
 * trustee signed (its id stands in KEY.election) or whose fingerprint the person gave.
 */
#ifndef KALPIS_TRUSTEE_TRUSTEE_H
#define KALPIS_TRUSTEE_TRUSTEE_H

#include "common/base/cli.h"
#include "common/desk/workflow.h"
#include "common/office/act.h"
#include "common/office/consent.h"
#include "common/office/decrypt_policy.h"
#include "common/office/office.h"
#include "common/office/report_make.h"

/* Options of all commands; each fills what it takes. */
struct trustee_options {
	const char *key;
	const char *passphrase_file;
	const char *archive;
	const char *fingerprint;
	const char *manifest;
	const char *node;
	const char *name;
	const char *address;
	const char *suite;
	const char *file;
	const char *out;
	const char *task;
	const char *offer;
	const char *request;
	struct report_wish report;
	struct workflow_options flow;
	const char *member;
	bool wants_more;
	bool is_meeting, has_strict_minimum;
	bool yes;            /* do not ask: the caller has looked */
};
extern struct trustee_options opt;

/* Everything a signing command works with.  Freed by visit_end. */
struct visit {
	struct keyfile *key;
	struct sign_secret secret;
	struct audit audit;
	const struct election_params *params;
	unsigned int index;          /* this trustee: 1..n */
};

/*
 * Open key and archive, check everything, find ourselves among the trustees.  only_looks: nothing
 * will be signed, so any election will do where the key is not bound to one.
 */
MUST_USE enum status visit_begin(struct visit *s, bool only_looks, struct fault *fault);
void visit_end(struct visit *s);
/* With key and manifest in their places: who that is among the trustees.  ST_ROLE. */
MUST_USE enum status visit_find_self(struct visit *s, struct fault *fault);

/* "yes" typed on the terminal, or --yes.  ST_DENIED. */
MUST_USE enum status ask_yes(const char *question, struct fault *fault);
/* Prints the lines of consent.h, with the manifest's texts in its language number `names`. */
struct consent print_consent(const struct manifest *m, uint16_t names);
/* Asks about a group that consent_groups found, if it is small.  --yes accepts it.  ST_DENIED. */
MUST_USE enum status ask_small_group(uint32_t ballots, struct fault *fault);
/* For fault_word: what a trustee of a remote election must tell the voters. */
extern const char ANNOUNCE_FINGERPRINT[];
/* Prints everything that a trustee agrees to by signing the manifest. */
void print_manifest(const struct manifest *m);
/* Prints what would be decrypted, and returns the size of the smallest group. */
uint32_t print_sums(const struct visit *s);
/* Print election, phase and head: what is looked at. */
void print_election(const struct audit *a);

/* The election this key is bound to: from --fingerprint or KEY.election. */
MUST_USE enum status bound_election(uint8_t out[static 32], struct fault *fault);
/* May it be bound to this one?  Asks when it is to another, unless the caller has asked already.
 * ST_CONFLICT: that one is not over. */
MUST_USE enum status bind_ask(const uint8_t election_id[static 32], bool is_confirmed,
                              struct fault *fault);
MUST_USE enum status bind_election(const uint8_t election_id[static 32], struct fault *fault);
/* Remember whether the election that the key is bound to is over. */
void bind_phase(const struct audit *a);

/* The card that goes into the manifest. */
struct pubfile;
MUST_USE enum status trustee_card(const struct keyfile *k, const struct pubfile *node,
                                  const char *name, const char *address,
                                  uint8_t out[static CARD_BYTES_MAX], size_t *len,
                                  struct fault *fault);
/* Loads --manifest; the caller frees *out. */
MUST_USE enum status manifest_read(struct manifest **out, struct fault *fault);
/* A trustee's signature under the manifest, once the key is bound to that election. */
MUST_USE enum status manifest_sign(const struct manifest *m, const struct keyfile *k,
                                   uint8_t sig[static SIGN_BYTES], struct fault *fault);

/* Is it for trustees, would the chain take it, and has the officer signed what has words? */
MUST_USE enum status approval_judge(struct visit *s, const struct proposal *p, struct fault *fault);
/* Signs a proposal that approval_judge has accepted, and writes --out. */
MUST_USE enum status approval_write(const struct visit *s, const struct proposal *p,
                                    struct fault *fault);
/* The same, after showing it and asking. ST_DENIED. */
MUST_USE enum status approval_ask(struct visit *s, const struct proposal *p, struct fault *fault);

/* Signs a trustee's message as a transaction, into tx (LIMIT_TX_BYTES). */
MUST_USE enum status visit_sign(const struct visit *s, uint8_t *tx, size_t *tx_len,
                                enum tx_type type, const void *message, size_t len);

/* What was found while a step of the ceremony was made. */
struct ceremony_findings {
	trustee_set bad;             /* who dealt this trustee a bad share */
	bool shares_good;            /* all that were dealt were looked at, and are good */
	bool key_opens;              /* the part of the joint key does */
};
/* The transaction of the step that is due; the caller frees *tx.  ST_AGAIN when others are due. */
MUST_USE enum status ceremony_make(const struct visit *s, uint8_t **tx, size_t *len,
                                   struct ceremony_findings *found, struct fault *fault);

/* What this trustee knows for decrypt_policy.h: the archive, this laptop's key and its clock. */
struct decrypt_view share_view(const struct audit *a, struct decrypt_conditions conditions);
/* The conditions of a single command, from its options --key and --yes. */
struct decrypt_conditions command_conditions(void);
/* Explains a refusal of decrypt_policy.h, and returns st. */
MUST_USE enum status share_explain(enum status st, const struct decrypt_view *v,
                                   struct fault *fault);
/* Is it the time for this trustee's share?  ST_PHASE, ST_EXCLUDED, ST_TALLY. */
MUST_USE enum status share_due(const struct visit *s, struct fault *fault);
/* Who mixes a second time has opened the sums before, if there are any. */
bool share_is_due(const struct visit *s);
/* The one share, made or given out again; the caller frees *tx. */
MUST_USE enum status share_make(const struct visit *s, uint8_t **tx, size_t *len,
                                struct decrypt_conditions conditions, struct fault *fault);
/* Writes the share and this trustee's mix steps to --out, --out.2 and so on, and counts them. */
MUST_USE enum status share_write(const struct visit *s, unsigned int *written, bool is_confirmed,
                                 struct fault *fault);
/* Fails if this key's marker names a different tally (ST_ONCE), is damaged, or cannot be read. */
MUST_USE enum status share_check_marker(const struct visit *s, struct fault *fault);
/* The trustee's part of the joint key. */
MUST_USE enum status visit_share(const struct visit *s, struct scalar *x);
/* From now on this key opens these sums and lists, and no others (ST_ONCE). */
MUST_USE enum status share_intend(const struct visit *s, struct fault *fault);
/*
 * This trustee's next layer of each list that is mixed: one transaction after the other is given to
 * take, number i of `of`.  Only when mixing_next names it.
 */
typedef enum status (*layers_take)(void *ctx, const uint8_t *tx, size_t len, size_t i, size_t of,
                                   struct fault *fault);
MUST_USE enum status layers_make(const struct visit *v, layers_take take, void *ctx,
                                 struct fault *fault);
/* Does the key file open its part of the joint key?  ST_PHASE before that stands. */
MUST_USE enum status visit_try_key(const struct visit *s);

int run_stick(void);
int run_joined(void);
int run_keygen(void);
int run_card(void);
int run_sign_genesis(void);
int run_ceremony(void);
int run_check_key(void);
int run_approve(void);
int run_decrypt(void);
int run_auto(void);
int run_tasks(void);
int run_report(void);
int run_inspect(void);

/* Lets the trustee see the pictures that a manifest signs.  Writes them as a web page into the
 * folder of trustee_tasks.h, and says where that is.  ST_DENIED: one is missing or differs.  Does
 * nothing if the manifest has none. */
MUST_USE enum status picture_page_offer(const struct manifest *m, const char *folder,
                                        struct fault *fault);

#endif
