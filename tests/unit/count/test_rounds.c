/*
 * test_rounds.c: the key ceremony of format 2 on the chain (protocol.md §6). An excluded trustee
 * keeps no share of the key, and no message can be replayed in another round or step.
 */
#include "tests/unit/lib/ceremony.h"
#include "tests/unit/lib/recover.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */

#include "common/rules/judge.h"
#include "common/rules/state.h"

#include <string.h>

static const char DEFINITION[] =
	"{\"format\": 2, \"title\": {\"en\": \"Test\"}, \"languages\": [\"en\"], "
	"\"suite\": \"ristretto255\", \"threshold\": 3, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\", \"t5.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": ["
	"{\"id\": \"ada\", \"name\": {\"en\": \"Ada\"}}, "
	"{\"id\": \"alan\", \"name\": {\"en\": \"Alan\"}}]}]}";

enum { ALL = 0x1f, MINUTES = 60 };   /* MINUTES: a step's minimum duration */

static struct town town, *const t = &town;
static struct ceremony c;     /* this round's messages, which tests may corrupt */
static struct ceremony old;   /* the previous round's */
static struct prng r;

/* Makes the current round's messages in c. */
static void load(void)
{
	old = c;
	c.p = t->e->now.params->dkg;
	ceremony_deal(&c);
}

static void begin(void)
{
	town_new(t, 5, DEFINITION);
	prng_seed(&r, "rounds");
	memset(&c, 0, sizeof(c));
	memcpy(c.self, t->self, sizeof(c.self));
	load();
}

static void end(void)
{
	town_free(t);
}

/* --- transactions made from c ----------------------------------------------------------------- */

static struct town_tx commit(unsigned int i)
{
	return town_message(t, TX_DKG_COMMIT, i, c.commit[i - 1], DKG_COMMIT_BYTES);
}

static struct town_tx deal(unsigned int i)
{
	static uint8_t bytes[8192];

	dkg_deal_encode(&c.p, bytes, &c.deal[i - 1]);
	return town_message(t, TX_DKG_DEAL, i, bytes, dkg_deal_len(&c.p));
}

static struct town_tx honest_list(unsigned int i)
{
	return town_complain(t, i);
}

/* Trustee i reveals, with proofs, the shares from all other dealers, valid or not. */
static struct town_tx complain_of_all(unsigned int i)
{
	struct dkg_complaint list[DKG_MAX];
	uint8_t bytes[2048];
	size_t count = 0;

	for (uint8_t dealer = 1; dealer <= t->n; dealer++)
		if (dealer != i && dkg_is_member(&c.p, dealer))
			cheat_complaint(&c, &list[count++], (uint8_t)i, dealer);
	dkg_complaints_encode(&c.p, bytes, list, count);
	return town_message(t, TX_DKG_COMPLAIN, i, bytes, dkg_complaints_len(&c.p, count));
}

typedef struct town_tx (*tx_maker)(unsigned int i);

/* Adds a block with this message from each trustee in `by`. */
static void submit(tx_maker what, trustee_set by)
{
	struct town_tx txs[LIMIT_TRUSTEES];
	size_t len = 0;

	for (unsigned int i = 1; i <= t->n; i++)
		if (trustee_in(by, i))
			txs[len++] = what(i);
	town_block(t, txs, len);
}

static void advance(trustee_set by)
{
	t->minutes += MINUTES;
	town_block_one(t, town_phase(t, TX_ADVANCE, by));
}

/* Returns the status that tx would get after MINUTES. */
static enum status try_late(struct town_tx tx)
{
	struct verdict verdict;
	struct tx opened;
	enum status st = tx_decode(&opened, tx.wire, tx.len);

	if (st == ST_OK)
		st = election_check(t->e->now.params, &opened, &verdict);
	if (st == ST_OK)
		st = election_would_apply(t->e, t->minutes + MINUTES, &opened, &verdict);
	town_tx_free(&tx);
	return st;
}

static void assert_step(unsigned int round, enum election_phase phase, trustee_set excluded)
{
	assert_int_equal(t->e->now.round, round);
	assert_int_equal(election_phase(t->e), phase);
	assert_int_equal(t->e->now.excluded, excluded);
}

/* Trustees 4 and 5 complain about everybody and are excluded, which starts round 2. */
static void lose_two(void)
{
	submit(commit, ALL);
	submit(deal, ALL);
	submit(honest_list, 0x07);
	assert_step(1, PHASE_COMPLAIN, 0);
	submit(complain_of_all, 0x18);
	assert_step(2, PHASE_COMMIT, 0x18);
	load();
}

/* --- whole ceremonies ------------------------------------------------------------------------ */

static void three_steps_give_the_key(void **state)
{
	begin();
	assert_step(1, PHASE_COMMIT, 0);
	town_ceremony(t, ALL);
	assert_step(1, PHASE_ENROL, 0);
	assert_int_equal(t->block[t->blocks - 1].header.height, 3);
	end();
}

/* Computes trustee j's secret share from the values that its complaints published. */
static void published_share(struct scalar *out, const struct ceremony *of, unsigned int j)
{
	struct scalar share;

	group_scalar_zero(of->p.g, out);
	for (uint8_t i = 1; i <= 3; i++) {
		assert_int_equal(dkg_share_open(&of->p, &share, &of->self[j - 1], i,
		                                &of->deal[i - 1]), ST_OK);
		group_scalar_add(of->p.g, out, out, &share);
	}
}

/* The threshold is 3 of 5. With the shares that 4 and 5 published, one more reveals the first
 * round's key. They reveal nothing about the final key. */
static void published_shares_do_not_affect_the_key(void **state)
{
	static const uint8_t WHO[] = { 1, 4, 5 };
	struct scalar parts[3], secret;
	struct element key, first;

	begin();
	lose_two();
	for (size_t i = 0; i < 3; i++)
		published_share(&parts[i], &old, WHO[i]);
	recover(old.p.g, &secret, WHO, parts, 3);
	group_mul_base(old.p.g, &key, &secret);
	group_add(old.p.g, &first, &old.deal[0].commit[0], &old.deal[1].commit[0]);
	group_add(old.p.g, &first, &first, &old.deal[2].commit[0]);
	assert_true(group_is_equal(old.p.g, &key, &first));   /* so rounds are needed */

	town_ceremony(t, 0x07);
	assert_step(2, PHASE_ENROL, 0x18);
	assert_false(group_is_equal(old.p.g, &key, &t->e->now.keys->y));
	parts[0] = t->share[0];   /* a real share of the final key */
	recover(old.p.g, &secret, WHO, parts, 3);
	group_mul_base(old.p.g, &key, &secret);
	assert_false(group_is_equal(old.p.g, &key, &t->e->now.keys->y));
	assert_false(t->e->now.keys->included[3]);
	end();
}

static void a_silent_dealer_brings_another_round(void **state)
{
	begin();
	submit(commit, ALL);
	submit(deal, 0x1d);
	assert_step(1, PHASE_DEAL, 0);
	assert_int_equal(acts_try(t, town_phase(t, TX_ADVANCE, 0x1d)), ST_EARLY);
	advance(0x1d);
	assert_step(2, PHASE_COMMIT, 0x02);
	load();
	assert_int_equal(dkg_deal_len(&c.p) + 128, dkg_deal_len(&old.p));
	assert_int_equal(acts_try(t, commit(1)), ST_OK);
	town_ceremony(t, 0x1d);
	assert_step(2, PHASE_ENROL, 0x02);
	end();
}

/* A trustee who never committed holds no share, so no new round is needed. */
static void a_trustee_who_does_not_commit_is_excluded(void **state)
{
	begin();
	submit(commit, 0x1d);
	advance(0x1d);
	assert_step(1, PHASE_DEAL, 0x02);
	assert_int_equal(t->e->now.members, 0x1d);
	load();
	assert_int_equal(c.p.members, 0x1d);
	submit(deal, 0x1d);
	submit(honest_list, 0x1d);
	assert_step(1, PHASE_ENROL, 0x02);
	end();
}

static void the_dealer_of_a_bad_share_is_excluded(void **state)
{
	begin();
	cheat_bad_share(&c, &r, 2, 3);
	submit(commit, ALL);
	submit(deal, ALL);
	submit(honest_list, ALL);   /* trustee 3 finds the bad share and complains */
	assert_step(2, PHASE_COMMIT, 0x02);
	town_ceremony(t, 0x1d);
	assert_step(2, PHASE_ENROL, 0x02);
	end();
}

/* --- the complaint step ----------------------------------------------------------------------- */

static void t_lists_without_complaints_are_enough(void **state)
{
	begin();
	submit(commit, ALL);
	submit(deal, ALL);
	submit(honest_list, 0x03);
	assert_int_equal(try_late(town_phase(t, TX_ADVANCE, 0x07)), ST_THRESHOLD);
	submit(honest_list, 0x04);
	assert_int_equal(acts_try(t, town_phase(t, TX_ADVANCE, 0x07)), ST_EARLY);
	assert_int_equal(try_late(town_phase(t, TX_ADVANCE, 0x07)), ST_OK);
	advance(0x07);
	assert_step(1, PHASE_ENROL, 0);
	for (unsigned int i = 0; i < 5; i++)
		assert_true(t->e->now.keys->included[i]);
	end();
}

/* One complaint is enough for a verdict, and silent trustees are not excluded. */
static void a_complaint_is_judged_though_others_are_silent(void **state)
{
	begin();
	submit(commit, ALL);
	submit(deal, ALL);
	submit(complain_of_all, 0x10);
	advance(0x07);
	assert_step(2, PHASE_COMMIT, 0x10);
	end();
}

static void a_list_that_confirms_other_keys_is_refused(void **state)
{
	uint8_t bytes[33] = { 0 };

	begin();
	submit(commit, ALL);
	submit(deal, ALL);
	memcpy(bytes + 1, t->e->now.confirm_hash, 32);
	bytes[32] ^= 1;
	assert_int_equal(acts_try(t, town_message(t, TX_DKG_COMPLAIN, 1, bytes, 33)), ST_HASH);
	bytes[32] ^= 1;
	assert_int_equal(acts_try(t, town_message(t, TX_DKG_COMPLAIN, 1, bytes, 1)), ST_FORMAT);
	assert_int_equal(acts_try(t, town_message(t, TX_DKG_COMPLAIN, 1, bytes, 33)), ST_OK);
	end();
}

static void a_complaint_about_a_non_member_is_refused(void **state)
{
	struct dkg_complaint about;
	uint8_t bytes[256];

	begin();
	lose_two();
	submit(commit, 0x07);
	submit(deal, 0x07);
	cheat_complaint(&old, &about, 1, 4);
	dkg_complaints_encode(&c.p, bytes, &about, 1);
	assert_int_equal(acts_try(t, town_message(t, TX_DKG_COMPLAIN, 1, bytes,
	                                          dkg_complaints_len(&c.p, 1))), ST_EXCLUDED);
	assert_int_equal(acts_try(t, town_complain(t, 1)), ST_OK);
	assert_int_equal(acts_try(t, town_message(t, TX_DKG_COMPLAIN, 4, bytes, 1)), ST_EXCLUDED);
	end();
}

/* --- replays ---------------------------------------------------------------------------------- */

static void a_commit_serves_one_round(void **state)
{
	struct town_tx first;

	begin();
	first = commit(1);
	assert_int_equal(town_try(t, &first), ST_OK);
	lose_two();
	assert_int_equal(acts_try(t, first), ST_SIGNATURE);
	assert_int_equal(acts_try(t, commit(1)), ST_OK);
	end();
}

/* The approvals were signed while two trustees were silent, who then responded after all. */
static void approvals_of_advance_serve_one_step(void **state)
{
	struct town_tx first;

	begin();
	submit(commit, 0x1c);
	first = town_phase(t, TX_ADVANCE, 0x1c);
	assert_int_equal(try_late(town_tx_copy(&first)), ST_OK);
	submit(commit, 0x03);
	submit(deal, ALL);
	submit(honest_list, 0x0f);
	submit(complain_of_all, 0x10);
	assert_step(2, PHASE_COMMIT, 0x10);
	assert_int_equal(try_late(first), ST_SIGNATURE);   /* although the anchor is unchanged */
	assert_int_equal(try_late(town_phase(t, TX_ADVANCE, 0x0e)), ST_OK);
	end();
}

/* Judges tx as evidence of an invalid signed message. */
static enum status judge(const struct town_tx *tx, struct judgement *out)
{
	const struct evidence e = { .kind = EVIDENCE_FALSE_MESSAGE, .tx = tx->wire,
	                            .tx_len = tx->len };
	struct judgement unused;

	return judge_all(out == NULL ? &unused : out, &e, t->e);
}

/* Replays a deal unchanged, with a new signature, and with only its polynomial reused. */
static void a_deal_serves_one_round(void **state)
{
	static uint8_t bytes[8192];
	struct scalar coeffs[DKG_MAX];
	struct town_tx first;

	begin();
	submit(commit, ALL);
	first = deal(1);
	assert_int_equal(town_try(t, &first), ST_OK);
	submit(deal, ALL);
	submit(honest_list, 0x0f);
	submit(complain_of_all, 0x10);
	load();
	cheat_coefficients(&old, coeffs, 1);
	memcpy(c.deal[0].commit, old.deal[0].commit, sizeof(c.deal[0].commit));
	cheat_proof(&c, 1, &coeffs[0]);
	cheat_commit(&c, 1);
	submit(commit, 0x0f);
	assert_int_equal(acts_try(t, first), ST_SIGNATURE);
	dkg_deal_encode(&old.p, bytes, &old.deal[0]);
	assert_int_equal(acts_try(t, town_message(t, TX_DKG_DEAL, 1, bytes, dkg_deal_len(&old.p))),
	                 ST_FORMAT);
	first = deal(1);
	assert_int_equal(town_try_check(t, &first), ST_OK);
	assert_int_equal(judge(&first, NULL), ST_OPENING);   /* nobody is accused of it */
	assert_int_equal(acts_try(t, first), ST_COPIED);
	assert_int_equal(acts_try(t, deal(2)), ST_OK);
	end();
}

/* --- evidence -------------------------------------------------------------------------------- */

/* An honest trustee's messages are never evidence, in any later state. */
static void valid_messages_are_never_evidence(void **state)
{
	struct town_tx dealt, list;

	begin();
	dealt = deal(1);   /* signed too early, during the commit step */
	assert_int_equal(judge(&dealt, NULL), ST_INCOMPLETE);
	submit(commit, ALL);
	assert_int_equal(judge(&dealt, NULL), ST_SIGNATURE);
	town_tx_free(&dealt);
	dealt = deal(1);
	assert_int_equal(judge(&dealt, NULL), ST_OPENING);   /* ST_OPENING: no offence */
	submit(deal, ALL);
	list = honest_list(1);
	assert_int_equal(judge(&dealt, NULL), ST_OPENING);
	assert_int_equal(judge(&list, NULL), ST_OPENING);
	submit(honest_list, 0x0f);
	submit(complain_of_all, 0x10);
	assert_int_equal(judge(&dealt, NULL), ST_INCOMPLETE);
	town_ceremony(t, 0x0f);
	assert_int_equal(judge(&dealt, NULL), ST_INCOMPLETE);   /* of a round that is over */
	assert_int_equal(judge(&list, NULL), ST_INCOMPLETE);
	town_tx_free(&dealt);
	town_tx_free(&list);
	end();
}

static void assert_false_message(struct town_tx tx, unsigned int trustee, enum status why)
{
	const struct evidence e = { .kind = EVIDENCE_FALSE_MESSAGE, .tx = tx.wire,
	                            .tx_len = tx.len };
	struct judgement j;

	assert_int_equal(judge(&tx, &j), ST_OK);
	assert_int_equal(j.index, trustee);
	assert_int_equal(j.why, why);
	assert_int_equal(judge_check(&j, &e, t->m, NULL), ST_INCOMPLETE);   /* needs the state */
	town_tx_free(&tx);
}

static void an_invalid_message_identifies_its_signer(void **state)
{
	static const uint8_t zeros[33];

	begin();
	submit(commit, ALL);
	c.deal[1].proof[0] ^= 1;
	assert_false_message(deal(2), 2, ST_PROOF);
	c.deal[1].proof[0] ^= 1;
	assert_false_message(town_message(t, TX_DKG_DEAL, 3, zeros, 33), 3, ST_FORMAT);
	submit(deal, ALL);
	assert_false_message(town_message(t, TX_DKG_COMPLAIN, 4, zeros, 33), 4, ST_HASH);
	end();
}

/* --- when it fails --------------------------------------------------------------------------- */

static void the_ceremony_fails_with_fewer_than_t(void **state)
{
	struct fault why;

	begin();
	submit(commit, 0x03);
	advance(0x07);
	assert_int_equal(election_phase(t->e), PHASE_FAILED);
	assert_int_equal(t->e->now.excluded, 0x1c);
	end();

	begin();
	lose_two();
	submit(commit, 0x07);
	submit(deal, 0x03);
	advance(0x07);
	assert_int_equal(election_phase(t->e), PHASE_FAILED);
	assert_int_equal(election_failure(t->e, &why), ST_PHASE);
	assert_non_null(strstr(why.what, "trustee 3"));
	end();
}

/* Rolling back blocks also rolls back their round. */
static void a_round_that_is_undone_leaves_no_trace(void **state)
{
	struct election_digest before, after;
	struct town_tx list;
	struct verdict verdict;
	struct tx tx;

	begin();
	submit(commit, ALL);
	submit(deal, ALL);
	submit(honest_list, 0x0f);
	election_digest(t->e, &before);
	list = complain_of_all(5);
	assert_int_equal(tx_decode(&tx, list.wire, list.len), ST_OK);
	assert_int_equal(election_check(t->e->now.params, &tx, &verdict), ST_OK);
	assert_int_equal(election_begin(t->e, election_height(t->e) + 1, t->minutes), ST_OK);
	assert_int_equal(election_apply(t->e, &tx, &verdict), ST_OK);
	assert_int_equal(election_finish(t->e, &after), ST_OK);
	assert_int_equal(election_push(t->e, (const uint8_t[32]){ 7 }), ST_OK);
	assert_step(2, PHASE_COMMIT, 0x10);
	assert_int_equal(election_pop(t->e), ST_OK);
	assert_step(1, PHASE_COMPLAIN, 0);
	election_digest(t->e, &after);
	assert_memory_equal(before.state_hash, after.state_hash, 32);
	town_tx_free(&list);
	submit(honest_list, 0x10);
	assert_step(1, PHASE_ENROL, 0);
	end();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(three_steps_give_the_key),
		cmocka_unit_test(published_shares_do_not_affect_the_key),
		cmocka_unit_test(a_silent_dealer_brings_another_round),
		cmocka_unit_test(a_trustee_who_does_not_commit_is_excluded),
		cmocka_unit_test(the_dealer_of_a_bad_share_is_excluded),
		cmocka_unit_test(t_lists_without_complaints_are_enough),
		cmocka_unit_test(a_complaint_is_judged_though_others_are_silent),
		cmocka_unit_test(a_list_that_confirms_other_keys_is_refused),
		cmocka_unit_test(a_complaint_about_a_non_member_is_refused),
		cmocka_unit_test(a_commit_serves_one_round),
		cmocka_unit_test(approvals_of_advance_serve_one_step),
		cmocka_unit_test(a_deal_serves_one_round),
		cmocka_unit_test(valid_messages_are_never_evidence),
		cmocka_unit_test(an_invalid_message_identifies_its_signer),
		cmocka_unit_test(the_ceremony_fails_with_fewer_than_t),
		cmocka_unit_test(a_round_that_is_undone_leaves_no_trace),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
