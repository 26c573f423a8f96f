/*
 * act.h: how officials act: signed transactions, proposals and approvals (formats.md, "papers").
 *
 * A proposal is the body of a transaction that several must sign: t trustees, officer and trustees,
 * officer and registrar, or a kiosk and trustees.  An approval is one signature of it.  Both are
 * files that travel by hand; an official who made a proposal has signed in the same file.
 *
 * Invariant: what is signed is made by check_message, the same that every checker uses.
 */
#ifndef KALPIS_OFFICE_ACT_H
#define KALPIS_OFFICE_ACT_H

#include "common/rules/check.h"
#include "crypto/sign.h"

/*
 * tx holds a type byte and a body of *len bytes in all; append the signature.  ST_LIMIT when
 * there is no room.
 */
MUST_USE enum status act_sign(const struct election_params *p, uint8_t *tx, size_t *len, size_t cap,
                              const struct sign_secret *secret);

enum {
	PROPOSAL_BYTES_MAX = LIMIT_TX_BYTES,
	APPROVAL_BYTES = 16 + 32 + 32 + 1 + 64,
	ACT_OFFICIALS = 2,                           /* may have signed in a proposal */
	ACT_SIGNERS = LIMIT_TRUSTEES + ACT_OFFICIALS
};

/* Who signs: a trustee, by its number, or one of these. */
enum act_signer {
	ACT_REGISTRAR = 128,
	ACT_REGISTRAR_DEPUTY = 129,
	ACT_OFFICER = 130,
	ACT_OFFICER_DEPUTY = 131
};

struct approval {
	uint8_t election_id[32];
	uint8_t proposal[32];      /* H("proposal", tx) */
	uint8_t signer;            /* 1..n, or enum act_signer */
	uint8_t sig[TX_SIG_BYTES];
};

/* tx is borrowed: the type byte and the body, as they will stand in the transaction. */
struct proposal {
	uint8_t election_id[32];
	const uint8_t *tx;
	size_t tx_len;
	struct approval by[ACT_OFFICIALS];           /* who has signed already */
	size_t by_len;
};

MUST_USE enum status proposal_encode(const struct proposal *p, uint8_t *out, size_t cap,
                                     size_t *len);
/* ST_FORMAT, also when tx is nothing that several sign; ST_ROLE, ST_DUPLICATE: who has signed is
 * not the registrar and the officer, or deputies, once each.  Neither body nor signatures are
 * judged. */
MUST_USE enum status proposal_decode(struct proposal *out, const void *bytes, size_t len);

MUST_USE enum status approval_encode(const struct approval *a, uint8_t *out, size_t cap,
                                     size_t *len);
MUST_USE enum status approval_decode(struct approval *out, const void *bytes, size_t len);

/* Whose signatures an act needs.  All false: it is none of these acts. */
struct act_needs {
	bool registrar;
	bool officer;
	bool trustees;             /* t of them */
};
struct act_needs act_needs(const struct manifest *m, enum tx_type type);
/* Does it still need the signature of the registrar, or else of the officer?  A deputy will do. */
bool act_lacks_official(const struct manifest *m, const struct proposal *p, bool of_registrar);
/* Registrar, officer or a deputy, by the key; 0: none of them. */
unsigned int act_official(const struct manifest *m, const uint8_t key[static SIGN_KEY_BYTES]);
/* The name on the signer's card; "?" where there is nobody. */
const char *act_signer_name(const struct manifest *m, unsigned int signer);

/*
 * The proposals that can be made now: the body of a phase change of the state's present step,
 * with everything that the chain fixes filled in.  ST_PHASE when it is not its time, or when it has
 * words of its own (draft.h); for open ST_ROLL while there is no roll; for result ST_THRESHOLD
 * while shares are missing.
 */
MUST_USE enum status act_propose(const struct election *e, enum tx_type type, uint8_t *out,
                                 size_t cap, size_t *len);
/*
 * `mixers` for the next turn with these members, which format 3 does not record.  ST_ROLE: they are
 * not t trustees who are left; ST_LIMIT: there is no further turn.  act_propose chooses them
 * itself, by mixing_suggest.
 */
MUST_USE enum status act_propose_mixers(const struct election *e, trustee_set members, uint8_t *out,
                                        size_t cap, size_t *len);
/* The members that a proposal names; 0 unless it is `mixers` in the form of format 4. */
trustee_set act_mixers_members(const struct proposal *p);
/* Is it a `close` or `end` that carries no signatures (protocol.md 7.18, 7.19)? */
bool act_is_automatic(const struct manifest *m, const struct proposal *p);
/*
 * The transaction as it will be, with zeros in the place of signatures: for who reads it before
 * it is signed.  *tx borrows from *wire, which the caller frees.
 */
MUST_USE enum status act_unsigned(struct tx *tx, uint8_t **wire, const struct manifest *m,
                                  const struct proposal *p);
/*
 * Would it be valid now, were all to sign it?  What the chain fixes is compared with what
 * act_propose makes: ST_HASH when the body says anything else.
 */
MUST_USE enum status act_judge(struct election *e, const struct proposal *p);
/* One approval of a judged proposal. */
void act_approve(const struct election_params *params, const struct proposal *p,
                 unsigned int signer, const struct sign_secret *secret, struct approval *out);
/*
 * Is it an approval of this proposal, by somebody who has a say in it?  ST_ELECTION, ST_HASH (of
 * another proposal), ST_ROLE, ST_EXCLUDED, ST_SIGNATURE.
 */
MUST_USE enum status act_check(const struct election_params *params, const struct proposal *p,
                               const struct approval *a);
/*
 * Have the officials signed whom trustees follow?  ST_ROLE when the officer has not, where that is
 * needed; else what act_check says of each signature in the proposal.
 */
MUST_USE enum status act_check_officials(const struct election_params *params,
                                         const struct proposal *p);
/*
 * Put a proposal and approvals together, those in the proposal included.  Each is checked, as by
 * act_check; ST_DUPLICATE when somebody signed twice; ST_THRESHOLD when a signature is missing.
 * *bad is the index of the approval at fault; approvals_len and more: one in the proposal.
 */
MUST_USE enum status act_combine(const struct election_params *params, const struct proposal *p,
                                 const struct approval *approvals, size_t approvals_len,
                                 uint8_t *out, size_t cap, size_t *len, size_t *bad);

#endif
