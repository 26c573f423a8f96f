/*
 * due.h: the next step of an election, and who must take it.
 *
 * Invariant: the answer depends only on the chain.
 */
#ifndef KALPIS_OFFICE_DUE_H
#define KALPIS_OFFICE_DUE_H

#include "common/rules/election.h"

enum due_act {
	DUE_COMMIT = 1,     /* key ceremony: every trustee who is not excluded */
	DUE_DEAL,           /* each sends encrypted secret shares to the others */
	DUE_COMPLAIN,       /* each checks the shares received, and reports invalid ones */
	DUE_CONFIRM,        /* only in format 1 and in Belenios elections */
	DUE_ENROL,          /* the registrar submits the roll, the officer admits devices */
	DUE_OPEN,           /* t trustees approve open, close and end; but see is_automatic */
	DUE_CLOSE,
	DUE_END,
	DUE_MIX,            /* t trustees mix in turn; each also makes a decryption share */
	DUE_SHARE,          /* t trustees make decryption shares */
	DUE_RESULT,         /* the nodes submit the result, unless manifest_signs_result */
	DUE_NOTHING,        /* the result is final */
	DUE_FAILED          /* the ceremony failed, or the election was cancelled */
};

struct due {
	enum due_act act;
	trustee_set by;             /* the trustees who can still take the step */
	trustee_set lists;          /* those who can still confirm their secret share before `open` */
	unsigned int need;          /* how many more of `by` are needed */
	bool is_automatic;          /* for DUE_CLOSE and DUE_END: nodes submit it, and need is 0 */
	bool lacks_roll;            /* for DUE_ENROL */
	bool lacks_machine;         /* before `open`: no device has been admitted */
	uint64_t not_before;        /* minutes since 1970, or 0 for now.  In the key ceremony: when
	                             * `advance` may skip the missing trustees */
};

void due_of(struct due *out, const struct election *e);

/* Returns the type of the transaction for DUE_OPEN, DUE_CLOSE, DUE_END or DUE_RESULT, and
 * TX_GENESIS for any other step. */
enum tx_type due_step(enum due_act act);

unsigned int trustee_count(trustee_set set);

#endif
