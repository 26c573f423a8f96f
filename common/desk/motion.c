/*
 * motion.c: reads officials' ad hoc proposals ("motions") from the USB drive, and determines whose
 * signatures they still need.
 */
#include "common/desk/motion.h"

#include "common/desk/absence.h"
#include "common/ledger/amend.h"

#include <stdlib.h>
#include <string.h>

/* --- reading proposals ----------------------------------------------------------------------- */

/* Is this a type of transaction that officials propose ad hoc?  The regular steps, such as opening
 * the polls, are not motions: the trustees who sign those steps also prepare them. */
static bool is_motion(enum tx_type type)
{
	return type == TX_NOTICE || type == TX_DECISION || type == TX_EXTEND || type == TX_CANCEL ||
	       type == TX_ROLL_CHANGE || type == TX_CARD_CHANGE || type == TX_NEXT_VOTE;
}

/* Decodes a proposal file: a motion that the current phase allows, or a kiosk's late report. */
static bool decode(struct proposal *out, const struct workspace *d, const struct workflow_file *s)
{
	return d->has_chain && s->kind == WORKFLOW_FILE_PROPOSAL &&
	       proposal_decode(out, s->bytes, s->len) == ST_OK &&
	       (s->role != PERSON_MACHINE ?
	            is_motion((enum tx_type)out->tx[0]) :
	            out->tx[0] == TX_KIOSK_CLOSING && d->params->phase == PHASE_CLOSED) &&
	       check_is_of_phase(d->manifest, (enum tx_type)out->tx[0], d->params->phase);
}

/* Extracts the transaction from a transaction file or a proposal file.  Returns false if there is
 * none.  The caller frees *wire. */
static bool extract_tx(struct tx *tx, uint8_t **wire, const struct workspace *d,
                       const struct held_file *s)
{
	struct proposal p;

	*wire = NULL;
	if (s->is_gone)
		return false;
	if (s->is.kind == WORKFLOW_FILE_TX)
		return tx_decode(tx, s->is.bytes, s->is.len) == ST_OK;
	return decode(&p, d, &s->is) && act_unsigned(tx, wire, d->manifest, &p) == ST_OK;
}

/* Does a pending roll correction produce the roll with this root? */
static bool makes_roll(const struct workspace *d, const uint8_t root[static 32])
{
	bool found = false;

	for (size_t i = 0; i < d->files.count && !found; i++) {
		struct amend_roll before;
		uint8_t *wire;
		struct tx tx;

		found = extract_tx(&tx, &wire, d, &d->files.items[i]) && tx.type == TX_ROLL_CHANGE &&
		        amend_roll_decode(&before, &tx) == ST_OK && memcmp(before.new_root, root, 32) == 0;
		free(wire);
	}
	return found;
}

/* Does this roll correction apply to the current roll, or to the result of another pending
 * correction?  A large correction may be split into several that build on each other. */
static bool has_base(const struct workspace *d, const struct proposal *p)
{
	const struct roll *roll = election_roll(d->audit.election);
	struct amend_roll c;
	uint8_t *wire;
	struct tx tx;
	bool found = act_unsigned(&tx, &wire, d->manifest, p) == ST_OK &&
	             amend_roll_decode(&c, &tx) == ST_OK && roll != NULL &&
	             (memcmp(c.root, roll->root, 32) == 0 || makes_roll(d, c.root));

	free(wire);
	return found;
}

bool motion_is_current(const struct workspace *d, const struct workflow_file *s)
{
	struct proposal p;

	return decode(&p, d, s) && (p.tx[0] == TX_ROLL_CHANGE ? has_base(d, &p) :
	                            act_judge(d->audit.election, &p) == ST_OK);
}

/* Has the proposal already been combined into a signed transaction on the drive? */
static bool is_combined(const struct workspace *d, const struct proposal *p)
{
	for (size_t i = 0; i < d->files.count; i++) {
		const struct held_file *s = &d->files.items[i];

		if (!s->is_gone && s->is.kind == WORKFLOW_FILE_TX && s->is.len > p->tx_len &&
		    memcmp(s->is.bytes, p->tx, p->tx_len) == 0)
			return true;
	}
	return false;
}

/* Would the chain accept the proposal, and are the officials' signatures on it valid?  If it needs
 * the registrar's signature, that must be present. */
static bool is_valid(const struct workspace *d, const struct proposal *p)
{
	return act_judge(d->audit.election, p) == ST_OK && act_check_officials(d->params, p) == ST_OK &&
	       !act_lacks_official(d->manifest, p, true);
}

bool motion_read(struct proposal *out, const struct workspace *d, const struct held_file *s)
{
	return !s->is_gone && decode(out, d, &s->is) && !is_combined(d, out) &&
	       is_valid(d, out);
}

/* --- trustees' approvals --------------------------------------------------------------------- */

/* Collects at most `most` approvals of the proposal, one per trustee, and returns how many. */
static size_t approvals(struct approval *out, size_t most, const struct workspace *d,
                        const struct proposal *p)
{
	struct approval_file a;
	trustee_set found = 0;
	size_t count = 0;

	for (size_t i = 0; i < d->files.count && count < most; i++) {
		const struct held_file *s = &d->files.items[i];

		if (!s->is_gone && approval_file_read(&a, &s->is) == ST_OK &&
		    a.proposal.tx_len == p->tx_len && memcmp(a.proposal.tx, p->tx, p->tx_len) == 0 &&
		    trustee_in((trustee_set)~found, a.approval.signer)) {
			found |= trustee_bit(a.approval.signer);
			out[count++] = a.approval;
		}
	}
	return count;
}

unsigned int motion_approvals_needed(const struct workspace *d, const struct proposal *p)
{
	struct approval by[LIMIT_TRUSTEES];
	unsigned int have = (unsigned int)approvals(by, LIMIT_TRUSTEES, d, p);

	if (!act_needs(d->manifest, (enum tx_type)p->tx[0]).trustees || have >= d->manifest->threshold)
		return 0;
	return d->manifest->threshold - have;
}

bool motion_awaits_trustee(const struct workspace *d, const struct proposal *p, unsigned int number)
{
	struct approval by[LIMIT_TRUSTEES];
	size_t have = approvals(by, LIMIT_TRUSTEES, d, p);

	for (size_t i = 0; i < have; i++)
		if (by[i].signer == number)
			return false;
	return motion_approvals_needed(d, p) > 0 && !trustee_in(d->params->excluded, number);
}

/* --- all roles ------------------------------------------------------------------------------- */

static bool awaits(const struct workspace *d, const struct proposal *p, const struct person *who)
{
	const struct act_needs needs = act_needs(d->manifest, (enum tx_type)p->tx[0]);
	bool lacks_officer = act_lacks_official(d->manifest, p, false);

	switch (who->role) {
	case PERSON_OFFICER:
		return lacks_officer;
	case PERSON_TRUSTEE:
		return !lacks_officer && motion_awaits_trustee(d, p, who->number);
	case PERSON_SERVER:
		return who->number == absence_first_server(d) && !lacks_officer && needs.trustees &&
		       motion_approvals_needed(d, p) == 0;
	case PERSON_REGISTRAR:
	case PERSON_MACHINE:
		break;
	}
	return false;
}

bool motion_next(struct proposal *out, const struct workspace *d, const struct person *p,
                 size_t *at)
{
	while (*at < d->files.count)
		if (motion_read(out, d, &d->files.items[(*at)++]) && out->tx[0] != TX_NEXT_VOTE &&
		    awaits(d, out, p))
			return true;
	return false;
}

bool motion_for(struct proposal *out, const struct workspace *d, const struct person *p)
{
	size_t at = 0;

	return motion_next(out, d, p, &at);
}

bool motion_of(struct proposal *out, const struct workspace *d, enum person_role role)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (d->files.items[i].is.role == role && motion_read(out, d, &d->files.items[i]) &&
		    out->tx[0] != TX_NEXT_VOTE)
			return true;
	return false;
}

bool motion_waits(const struct workspace *d, enum tx_type type)
{
	bool waits = false;

	for (size_t i = 0; i < d->files.count && !waits; i++) {
		uint8_t *wire;
		struct tx tx;

		waits = extract_tx(&tx, &wire, d, &d->files.items[i]) && tx.type == type;
		free(wire);
	}
	return waits;
}

/* Does a pending change issue the card with this key, or change this place on the roll? */
static bool has_card_change(const struct workspace *d, const uint8_t *key, uint32_t place)
{
	struct amend_card c;
	struct tx tx;
	uint8_t *wire;
	bool found = false;

	for (size_t i = 0; i < d->files.count && !found; i++) {
		found = extract_tx(&tx, &wire, d, &d->files.items[i]) && tx.type == TX_CARD_CHANGE &&
		        amend_card_decode(&c, &tx) == ST_OK &&
		        (c.place == place || (c.new_len == group_element_len(d->manifest->suite) &&
		                              memcmp(c.new_key, key, c.new_len) == 0));
		free(wire);
	}
	return found;
}

bool motion_issues_card(const struct workspace *d, const uint8_t *key)
{
	return has_card_change(d, key, ROLL_NONE);
}

bool motion_clashes(const struct workspace *d, const struct proposal *p)
{
	struct amend_card c;
	struct tx tx;
	uint8_t *wire;
	const bool found = act_unsigned(&tx, &wire, d->manifest, p) == ST_OK &&
	                   amend_card_decode(&c, &tx) == ST_OK &&
	                   has_card_change(d, c.new_key, c.place);

	free(wire);
	return found;
}

enum status motion_combine(const struct workspace *d, const struct proposal *p, uint8_t *tx,
                           size_t cap, size_t *len)
{
	struct approval by[LIMIT_TRUSTEES];
	size_t have = approvals(by, d->manifest->threshold, d, p), bad;

	return act_combine(d->params, p, by, have, tx, cap, len, &bad);
}

enum status motion_add(struct workspace *d, const struct proposal *p, struct fault *fault)
{
	uint8_t *bytes = malloc(PROPOSAL_BYTES_MAX);
	size_t len;
	enum status st = ST_NO_MEMORY;

	if (bytes != NULL)
		st = proposal_encode(p, bytes, PROPOSAL_BYTES_MAX, &len);
	st = st == ST_OK ? workspace_add(d, WORKFLOW_FILE_PROPOSAL, bytes, len, fault) :
	                   fault_set(fault, st, "the file cannot be created: %s", fault_reason(st));
	free(bytes);
	return st;
}
