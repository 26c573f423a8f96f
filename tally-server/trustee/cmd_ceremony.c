/*
 * cmd_ceremony.c: ceremony and check-key.
 *
 * What a trustee says in the ceremony is a function of its key file and the chain
 * (crypto/ceremony/dkg.h), so there is no state to lose: running the command again says the same
 * again.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "crypto/ceremony/dkg.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A message under construction; guarded because deals are made from secrets. */
struct work {
	struct dkg_self *self;               /* guarded */
	struct dkg_deal *deal;
	struct dkg_deal *on_chain[DKG_MAX];
	uint8_t *tx;
	size_t tx_len;
	struct ceremony_findings found;
};

static void work_free(struct work *w)
{
	mem_secret_free(w->self);
	free(w->deal);
	for (size_t i = 0; i < DKG_MAX; i++)
		free(w->on_chain[i]);
	free(w->tx);
}

static enum status work_new(struct work *w, const struct visit *s)
{
	*w = (struct work){ 0 };
	w->self = mem_secret_alloc(sizeof(*w->self));
	w->deal = alloc_zero(1, sizeof(*w->deal));
	w->tx = alloc_zero(1, LIMIT_TX_BYTES);
	if (w->self == NULL || w->deal == NULL || w->tx == NULL)
		return ST_NO_MEMORY;
	w->self->index = (uint8_t)s->index;
	w->self->key = s->key->enc;
	keyfile_ceremony_seed(w->self->seed, s->key, s->audit.manifest->election_id);
	return ST_OK;
}

enum status visit_sign(const struct visit *s, uint8_t *tx, size_t *tx_len, enum tx_type type,
                       const void *message, size_t len)
{
	struct writer out;
	enum status st;

	writer_init(&out, tx, LIMIT_TX_BYTES);
	tx_begin(&out, type);
	tx_trustee_message_body(&out, (uint8_t)s->index, message, len);
	if ((st = writer_end(&out, tx_len)) != ST_OK)
		return st;
	return act_sign(s->params, tx, tx_len, LIMIT_TX_BYTES, &s->secret);
}

static enum status say_commit(struct work *w, const struct visit *s)
{
	uint8_t commit[DKG_COMMIT_BYTES];
	enum status st = dkg_deal_make(&s->params->dkg, w->deal, w->self);

	if (st != ST_OK)
		return st;
	dkg_commit(&s->params->dkg, commit, (uint8_t)s->index, w->deal);
	return visit_sign(s, w->tx, &w->tx_len, TX_DKG_COMMIT, commit, sizeof(commit));
}

static enum status say_deal(struct work *w, const struct visit *s)
{
	size_t len = dkg_deal_len(&s->params->dkg);
	uint8_t *bytes = alloc_zero(1, len);
	enum status st = ST_NO_MEMORY;

	if (bytes != NULL && (st = dkg_deal_make(&s->params->dkg, w->deal, w->self)) == ST_OK) {
		dkg_deal_encode(&s->params->dkg, bytes, w->deal);
		st = visit_sign(s, w->tx, &w->tx_len, TX_DKG_DEAL, bytes, len);
	}
	free(bytes);
	return st;
}

/* The deals that count, decoded. */
static enum status read_deals(struct work *w, const struct visit *s)
{
	const struct election_params *p = s->params;
	enum status st;

	for (unsigned int i = 1; i <= p->manifest->trustees_len; i++) {
		const struct params_blob *b = &p->deal[i - 1];

		if (b->bytes == NULL || trustee_in(p->excluded, i) || w->on_chain[i - 1] != NULL)
			continue;
		w->on_chain[i - 1] = alloc_zero(1, sizeof(*w->deal));
		if (w->on_chain[i - 1] == NULL)
			return ST_NO_MEMORY;
		if ((st = dkg_deal_decode(&p->dkg, w->on_chain[i - 1], b->bytes, b->len)) != ST_OK)
			return st;
	}
	return ST_OK;
}

static enum status complain_about(struct work *w, const struct visit *s, unsigned int dealer,
                                  struct dkg_complaint *list, size_t *count)
{
	struct scalar share;
	enum status st = dkg_share_open(&s->params->dkg, &share, w->self, (uint8_t)dealer,
	                                w->on_chain[dealer - 1]);

	mem_wipe(&share, sizeof(share));
	if (st == ST_OK)
		return ST_OK;
	w->found.bad |= (trustee_set)(1u << (dealer - 1));
	return dkg_complaint_make(&s->params->dkg, &list[(*count)++], w->self, (uint8_t)dealer,
	                          w->on_chain[dealer - 1]);
}

/* protocol-ceremony.md 14.8: all certificates, and the key. */
static enum status sign_keys(const struct work *w, const struct visit *s, uint8_t *bytes,
                             const struct dkg_result *keys)
{
	const struct dkg_params *p = &s->params->dkg;
	struct belenios_proof certs[DKG_MAX];
	const struct dkg_signed of = { certs, w->on_chain[s->index - 1]->commit,
	                               &keys->share[s->index - 1] };

	if (!p->contexts)
		return ST_OK;
	for (uint8_t i = 0; i < p->n; i++)
		certs[i] = w->on_chain[i]->cert;   /* nobody is left out (14.4) */
	return dkg_signatures_make(p, bytes, w->self, &of);
}

/* x_j from the deals, compared with Y_j. */
static enum status sum_share(struct work *w, const struct visit *s, struct scalar *x,
                             struct dkg_result *keys)
{
	const struct dkg_deal *deals[DKG_MAX];
	enum status st = read_deals(w, s);

	for (size_t i = 0; i < DKG_MAX; i++)
		deals[i] = w->on_chain[i];
	if (st == ST_OK && (st = dkg_result_make(&s->params->dkg, keys, deals)) == ST_OK)
		st = dkg_share_sum(&s->params->dkg, x, w->self, keys, deals);
	return st;
}

/*
 * Does this key file open its part?  key_proof has room for
 * what a confirm carries in an election that Belenios verifies (dkg_key_proof_len, and
 * dkg_signatures_len behind it).
 */
static enum status check_share(struct work *w, const struct visit *s,
                               uint8_t key_proof[static TX_KEY_PROOF_BYTES])
{
	struct dkg_result *keys = alloc_zero(1, sizeof(*keys));
	struct scalar *x = mem_secret_alloc(sizeof(*x));
	enum status st = keys == NULL || x == NULL ? ST_NO_MEMORY : sum_share(w, s, x, keys);

	if (st == ST_OK)
		st = dkg_key_prove(&s->params->dkg, key_proof, w->self, x,
		                   &keys->share[s->index - 1]);
	if (st == ST_OK)
		st = sign_keys(w, s, key_proof + dkg_key_proof_len(&s->params->dkg), keys);
	free(keys);
	mem_secret_free(x);
	return st;
}

/* In rounds the list of who has no complaint confirms the keys (protocol.md 6.5). */
static enum status write_list(struct work *w, const struct visit *s, uint8_t *bytes,
                              const struct dkg_complaint *list, size_t count)
{
	const struct dkg_params *p = &s->params->dkg;
	uint8_t unused[TX_KEY_PROOF_BYTES];
	enum status st = ST_OK;

	w->found.shares_good = count == 0;
	if (count > 0 || !p->rounds) {
		dkg_complaints_encode(p, bytes, list, count);
		return ST_OK;
	}
	if ((st = check_share(w, s, unused)) != ST_OK)
		return st;
	w->found.key_opens = true;
	dkg_complaints_encode_none(p, bytes, s->params->confirm_hash);
	return ST_OK;
}

static enum status say_complain(struct work *w, const struct visit *s)
{
	struct dkg_complaint list[DKG_MAX];
	size_t count = 0, len;
	uint8_t *bytes;
	enum status st = read_deals(w, s);

	for (unsigned int i = 1; st == ST_OK && i <= s->params->manifest->trustees_len; i++)
		if (i != s->index && w->on_chain[i - 1] != NULL)
			st = complain_about(w, s, i, list, &count);
	if (st != ST_OK)
		return st;
	len = dkg_complaints_len(&s->params->dkg, count);
	bytes = alloc_zero(1, len + 1);
	if (bytes == NULL)
		return ST_NO_MEMORY;
	if ((st = write_list(w, s, bytes, list, count)) == ST_OK)
		st = visit_sign(s, w->tx, &w->tx_len, TX_DKG_COMPLAIN, bytes, len);
	free(bytes);
	return st;
}

static enum status say_confirm(struct work *w, const struct visit *s)
{
	uint8_t key_proof[TX_KEY_PROOF_BYTES];
	struct writer out;
	enum status st = check_share(w, s, key_proof);

	if (st != ST_OK)
		return st;
	w->found.key_opens = true;
	writer_init(&out, w->tx, LIMIT_TX_BYTES);
	tx_begin(&out, TX_DKG_CONFIRM);
	tx_confirm_body(&out, (uint8_t)s->index, s->params->step_block, s->params->confirm_hash,
	                key_proof, dkg_key_proof_len(&s->params->dkg) +
	                           dkg_signatures_len(&s->params->dkg));
	if ((st = writer_end(&out, &w->tx_len)) != ST_OK)
		return st;
	return act_sign(s->params, w->tx, &w->tx_len, LIMIT_TX_BYTES, &s->secret);
}

/* protocol.md 6.9: whoever was silent may try its part until the polls open. */
static bool is_heard_late(const struct visit *s, const struct state_summary *now)
{
	return s->params->phase == PHASE_ENROL && manifest_has_late_lists(s->params->manifest) &&
	       !trustee_in(now->acted, s->index);
}

/* What is due, if anything: ST_AGAIN when others are, ST_PHASE when the ceremony is over. */
static enum status say_next(struct work *w, const struct visit *s)
{
	struct state_summary now;

	election_summary(s->audit.election, &now);
	if (s->params->phase == PHASE_FAILED)
		return ST_PHASE;
	if (trustee_in(now.excluded, s->index))
		return ST_EXCLUDED;
	if (s->params->phase <= PHASE_CONFIRM && trustee_in(now.acted, s->index))
		return ST_AGAIN;
	if (is_heard_late(s, &now))
		return say_complain(w, s);
	switch (s->params->phase) {
	case PHASE_COMMIT:
		return say_commit(w, s);
	case PHASE_DEAL:
		return say_deal(w, s);
	case PHASE_COMPLAIN:
		return say_complain(w, s);
	case PHASE_CONFIRM:
		return say_confirm(w, s);
	case PHASE_ENROL:
	case PHASE_OPEN:
	case PHASE_CLOSED:
	case PHASE_ENDED:
	case PHASE_FINAL:
	case PHASE_FAILED:
	case PHASE_CANCELLED:
		break;
	}
	return ST_PHASE;
}

/* Too late to complain, and early enough to begin anew. */
static bool has_bad_part(const struct visit *s)
{
	enum status st = s->params->phase == PHASE_ENROL ? visit_try_key(s) : ST_OK;

	return st != ST_OK && !status_is_trouble(st);
}

static void explain(struct fault *fault, const struct visit *s, enum status st)
{
	if (st == ST_AGAIN) {
		(void)fault_set(fault, st, "you have already done this step");
		fault_why(fault, "The step ends when every trustee has done it, or when the trustees agree "
		          "to advance.");
		fault_next(fault, "Run this again with a newer archive.");
	} else if (st == ST_PHASE && s->params->phase == PHASE_FAILED) {
		(void)election_failure(s->audit.election, fault);
	} else if (st == ST_PHASE && has_bad_part(s)) {
		(void)fault_set(fault, ST_OPENING, "your share of the election key cannot be decrypted");
		fault_why(fault, "You cannot help decrypt the result. Another trustee sent you an invalid "
		          "share, and it is too late to complain.");
		fault_next(fault, "Tell the election officer before the polls open. If too few trustees "
		           "can count, the election must be started again.");
	} else if (st == ST_PHASE) {
		(void)fault_set(fault, st, "the key ceremony is over (%s)",
		                election_phase_name(s->params->phase));
		fault_next(fault, "Check your key: tally-trustee check-key");
	} else if (st == ST_EXCLUDED) {
		(void)fault_set(fault, st, "you were excluded from the key ceremony");
		fault_why(fault, "You had missed a step when the others agreed to advance, or a complaint "
		          "was decided against you.");
		fault_next(fault, "The ceremony continues without you. Your node still takes part in the "
		           "election.");
	} else {
		(void)fault_set(fault, st, "this step cannot be prepared: %s", fault_reason(st));
	}
}

enum status ceremony_make(const struct visit *s, uint8_t **tx, size_t *len,
                          struct ceremony_findings *found, struct fault *fault)
{
	struct work w;
	enum status st = work_new(&w, s);

	if (st == ST_OK)
		st = say_next(&w, s);
	if (st != ST_OK)
		explain(fault, s, st);
	*found = w.found;
	*tx = st == ST_OK ? w.tx : NULL;
	*len = w.tx_len;
	if (st == ST_OK)
		w.tx = NULL;
	work_free(&w);
	return st;
}

static void print_findings(const struct visit *s, const struct ceremony_findings *found)
{
	for (unsigned int i = 1; i <= s->audit.manifest->trustees_len; i++)
		if (trustee_in(found->bad, i))
			cli_say("Trustee %u (%s) sent you an invalid share. You will file a complaint, with "
			        "proof.", i,
			        s->audit.manifest->trustees[i - 1].name);
	if (found->shares_good)
		cli_say("All the shares that you received are valid.");
	if (found->key_opens && found->shares_good)
		cli_say("Your share of the election key is valid. You will confirm the key.");
	else if (found->key_opens)
		cli_say("Your share of the election key is valid, and matches the published record of the "
		        "ceremony.");
}

int run_ceremony(void)
{
	struct ceremony_findings found;
	struct fault fault = { 0 };
	struct visit s;
	uint8_t *tx = NULL;
	size_t len;
	enum status st = visit_begin(&s, false, &fault);

	if (st == ST_OK) {
		print_election(&s.audit);
		st = ceremony_make(&s, &tx, &len, &found, &fault);
		print_findings(&s, &found);
		if (found.bad != 0 && s.params->phase == PHASE_ENROL)
			cli_say("The key will be made again without them before the polls open. Tell the "
			        "officer.");
		crash_point("step-made");
		if (st == ST_OK && (st = ask_yes("Sign this step?", &fault)) == ST_OK)
			st = office_write(opt.out, tx, len, &fault);
	}
	free(tx);
	visit_end(&s);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("transaction=%s\n", opt.out);
	cli_say("Next: submit it on a node: tally-server submit --config node.ini %s",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return cli_done(CLI_YES);
}

enum status visit_share(const struct visit *s, struct scalar *x)
{
	struct dkg_result *keys = alloc_zero(1, sizeof(*keys));
	struct work w;
	enum status st = work_new(&w, s);

	if (st == ST_OK)
		st = keys == NULL ? ST_NO_MEMORY : sum_share(&w, s, x, keys);
	work_free(&w);
	free(keys);
	return st;
}

enum status visit_try_key(const struct visit *s)
{
	uint8_t unused[TX_KEY_PROOF_BYTES];
	struct work w;
	enum status st = work_new(&w, s);

	if (st == ST_OK)
		st = s->params->has_key ? check_share(&w, s, unused) : ST_PHASE;
	work_free(&w);
	return st;
}

/* The key alone: it opens, and names its owner. */
static int tell_owner(void)
{
	struct fault fault = { 0 };
	struct keyfile *k = NULL;
	char name[KEYFILE_NAME_BYTES];

	if (office_key(&k, opt.key, KEYFILE_TRUSTEE, opt.passphrase_file, &fault) != ST_OK)
		return cli_fault(&fault);
	memcpy(name, k->name, sizeof(name));
	office_forget(k);
	if (name[0] == '\0')
		printf("The key file opens. It does not name its owner, because it was saved before the "
		       "card was made.\n");
	else
		cli_words("owner=", "%s", name);
	cli_say("Next: after the key ceremony, test it against the election key: tally-trustee "
	        "check-key --key %s --archive FILE",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.key));
	return cli_done(CLI_YES);
}

int run_check_key(void)
{
	struct fault fault = { 0 };
	struct visit s;
	enum status st;

	if (opt.archive == NULL)
		return tell_owner();
	if ((st = visit_begin(&s, true, &fault)) == ST_OK) {
		print_election(&s.audit);
		cli_words("owner=", "%s", s.audit.manifest->trustees[s.index - 1].name);
		if ((st = visit_try_key(&s)) != ST_OK)
			(void)fault_set(&fault, st, st == ST_PHASE ?
			                "the election key has not been made yet" :
			                FAULT_TEXT("this key file cannot decrypt your share of the election "
			                           "key"));
	}
	visit_end(&s);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("key=good\n");
	return cli_done(CLI_YES);
}
