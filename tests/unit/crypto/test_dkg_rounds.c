/*
 * test_dkg_rounds.c: the key ceremony of format 2, in which the remaining trustees start a new
 * round after an exclusion (protocol.md §6; attacks.md N44, N46).
 */
#include "crypto/ceremony/dkg.h"
#include "crypto/mem.h"
#include "tests/unit/lib/ceremony.h"
#include "tests/unit/lib/draw.h"   /* repeatable random values */
#include "tests/unit/lib/recover.h"
#include "tests/unit/lib/suites.h"
#include "tests/unit/lib/test.h"

#include <string.h>

enum { ALL = 0x1f, LEFT = 0x1d, BYTES = 8192 };   /* bit sets: trustees 1 to 5; all but 2 */

static struct ceremony c;   /* the first round, of all */
static struct ceremony d;   /* the second, without 2 */
static struct prng r;

/* Two rounds of one ceremony, 3 of 5; in both everybody has dealt. */
static void deal_two_rounds(const struct group *g)
{
	ceremony_start(&c, &r, g, 5, 3);
	ceremony_round(&c, &r, ALL);
	d = c;
	ceremony_deal(&c);
	ceremony_round(&d, &r, LEFT);
	ceremony_deal(&d);
}

/* --- members --------------------------------------------------------------------------------- */

/* Any three members can recover the key. The excluded trustee's old share does not help. */
static void a_round_gives_its_key_to_its_members(void **state)
{
	static const uint8_t pick[] = { 1, 3, 5 }, cheat[] = { 1, 2, 3 };
	struct scalar shares[3], secret;
	struct element key;

	prng_seed(&r, "to_its_members");
	for (size_t s = 0; s < 2; s++) {
		const struct group *g = suites_large()[s];

		deal_two_rounds(g);
		assert_int_equal(ceremony_finish(&c), ST_OK);
		assert_int_equal(ceremony_finish(&d), ST_OK);
		assert_false(d.result.included[1]);
		assert_true(group_is_identity(g, &d.result.share[1]));
		for (size_t i = 0; i < 3; i++)
			shares[i] = d.x[pick[i] - 1];
		recover(g, &secret, pick, shares, 3);
		group_mul_base(g, &key, &secret);
		assert_true(group_is_equal(g, &key, &d.result.y));
		for (size_t i = 0; i < 3; i++)
			shares[i] = cheat[i] == 2 ? c.x[1] : d.x[cheat[i] - 1];
		recover(g, &secret, cheat, shares, 3);
		group_mul_base(g, &key, &secret);
		assert_false(group_is_equal(g, &key, &d.result.y));
	}
}

static void a_deal_holds_shares_for_the_members_only(void **state)
{
	static uint8_t bytes[BYTES], again[BYTES];
	static struct dkg_deal deal;
	size_t all, len;

	prng_seed(&r, "for_the_members_only");
	deal_two_rounds(group_ristretto255());
	all = dkg_deal_len(&c.p);
	len = dkg_deal_len(&d.p);
	assert_int_equal(all, 3 * 32 + 64 + 5 * 128);
	assert_int_equal(len, 3 * 32 + 64 + 4 * 128);
	dkg_deal_encode(&c.p, bytes, &c.deal[0]);
	assert_int_equal(dkg_deal_decode(&d.p, &deal, bytes, all), ST_FORMAT);
	dkg_deal_encode(&d.p, bytes, &d.deal[0]);
	assert_int_equal(dkg_deal_decode(&d.p, &deal, bytes, len - 1), ST_FORMAT);
	assert_int_equal(dkg_deal_decode(&d.p, &deal, bytes, len), ST_OK);
	assert_true(mem_is_zero(&deal.parcel[1], sizeof(deal.parcel[1])));
	dkg_deal_encode(&d.p, again, &deal);
	assert_memory_equal(again, bytes, len);
	assert_int_equal(dkg_deal_check(&d.p, 1, &deal, d.commit[0]), ST_OK);
}

/* Trustees commit before they know who else does. */
static void a_commit_does_not_depend_on_the_members(void **state)
{
	const struct group *g = group_ristretto255();

	prng_seed(&r, "before_the_members");
	deal_two_rounds(g);
	c = d;
	c.p.members = ALL;
	ceremony_deal(&c);
	assert_memory_equal(c.commit[0], d.commit[0], DKG_COMMIT_BYTES);
	assert_memory_equal(c.deal[0].proof, d.deal[0].proof, pok_len(g));
	for (uint8_t j = 2; j < 5; j++) {
		assert_true(group_is_equal(g, &c.deal[0].parcel[j].ephemeral,
		                           &d.deal[0].parcel[j].ephemeral));
		assert_memory_equal(c.deal[0].parcel[j].box, d.deal[0].parcel[j].box, 32);
		assert_memory_equal(c.deal[0].parcel[j].proof, d.deal[0].parcel[j].proof, 64);
	}
}

static void an_excluded_trustee_neither_deals_nor_receives(void **state)
{
	struct dkg_complaint complaint;
	struct scalar share;

	prng_seed(&r, "no_member");
	deal_two_rounds(group_ristretto255());
	assert_int_equal(dkg_deal_make(&d.p, &d.deal[1], &d.self[1]), ST_EXCLUDED);
	assert_int_equal(dkg_share_open(&d.p, &share, &d.self[1], 1, &d.deal[0]), ST_EXCLUDED);
	assert_int_equal(dkg_share_open(&d.p, &share, &d.self[0], 2, &d.deal[0]), ST_ROLE);
	assert_int_equal(dkg_share_open(&d.p, &share, &d.self[0], 3, &d.deal[2]), ST_OK);
	assert_int_equal(dkg_deal_check(&d.p, 2, &c.deal[1], c.commit[1]), ST_ROLE);
	assert_int_equal(dkg_deal_check(&c.p, 2, &c.deal[1], c.commit[1]), ST_OK);
	cheat_complaint(&c, &complaint, 3, 2);
	assert_int_equal(dkg_complaint_judge(&d.p, 3, &complaint, &c.deal[1]), ST_ROLE);
	assert_int_equal(dkg_complaint_judge(&d.p, 2, &complaint, &c.deal[1]), ST_ROLE);
	assert_int_equal(dkg_complaint_judge(&c.p, 3, &complaint, &c.deal[1]), ST_REFUTED);
}

static void a_round_has_t_members_at_least(void **state)
{
	static const struct {
		uint16_t members;
		enum status want;
	} cases[] = {
		{ 0, ST_LIMIT }, { 0x03, ST_LIMIT }, { 0x23, ST_LIMIT }, { 0x3f, ST_LIMIT },
		{ 0x8007, ST_LIMIT }, { 0x07, ST_OK }, { 0x15, ST_OK }, { ALL, ST_OK },
	};

	prng_seed(&r, "t_members");
	ceremony_start(&c, &r, group_ristretto255(), 5, 3);
	c.p.rounds = true;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		c.p.members = cases[i].members;
		assert_int_equal(dkg_params_check(&c.p), cases[i].want);
	}
	ceremony_start(&c, &r, group_belenios2048(), 2, 1);
	ceremony_belenios(&c);
	c.p.rounds = true;
	c.p.members = 3;
	assert_int_equal(dkg_params_check(&c.p), ST_STYLE);
}

/* --- rounds ---------------------------------------------------------------------------------- */

/* One seed serves all rounds, and no secret of one is a secret of the next. */
static void another_round_has_another_deal(void **state)
{
	const struct group *g = group_ristretto255();

	prng_seed(&r, "another_round");
	deal_two_rounds(g);
	assert_memory_not_equal(c.commit[0], d.commit[0], DKG_COMMIT_BYTES);
	for (uint8_t k = 0; k < 3; k++)
		assert_false(group_is_equal(g, &c.deal[0].commit[k], &d.deal[0].commit[k]));
	for (uint8_t j = 2; j < 5; j++)
		assert_false(group_is_equal(g, &c.deal[0].parcel[j].ephemeral,
		                            &d.deal[0].parcel[j].ephemeral));
}

/* Commitments, proofs and share encryption are all bound to round_start (R in protocol.md). */
static void nothing_of_one_round_serves_another(void **state)
{
	struct dkg_complaint complaint;
	struct scalar share;
	uint8_t commit[DKG_COMMIT_BYTES];

	prng_seed(&r, "nothing_of_one_round");
	deal_two_rounds(group_ristretto255());
	memcpy(commit, d.commit[0], sizeof(commit));
	cheat_commit(&d, 1);
	assert_memory_equal(commit, d.commit[0], sizeof(commit));
	cheat_bad_share(&d, &r, 1, 3);   /* correctly encrypted and proved */
	assert_int_equal(dkg_deal_check(&d.p, 1, &d.deal[0], commit), ST_OK);
	assert_int_equal(dkg_complaint_make(&d.p, &complaint, &d.self[2], 1, &d.deal[0]), ST_OK);
	assert_int_equal(dkg_complaint_judge(&d.p, 3, &complaint, &d.deal[0]), ST_OK);
	assert_int_equal(dkg_share_open(&d.p, &share, &d.self[3], 1, &d.deal[0]), ST_OK);
	d.p.round_start[31] ^= 1;
	assert_int_equal(dkg_deal_check(&d.p, 1, &d.deal[0], commit), ST_HASH);
	cheat_commit(&d, 1);
	assert_int_equal(dkg_deal_check(&d.p, 1, &d.deal[0], d.commit[0]), ST_PROOF);
	assert_int_equal(dkg_complaint_judge(&d.p, 3, &complaint, &d.deal[0]), ST_PROOF);
	assert_int_equal(dkg_share_open(&d.p, &share, &d.self[3], 1, &d.deal[0]), ST_OPENING);
}

/*
 * Dealer 1 reuses a coefficient of its first polynomial, of which the excluded trustee 2 holds a
 * share. Comparing with earlier commitments detects this.
 */
static void a_polynomial_is_dealt_once(void **state)
{
	const struct group *g = group_ristretto255();
	uint8_t seen[DKG_ONCE_MAX * 32 + 1];
	size_t count;

	prng_seed(&r, "dealt_once");
	deal_two_rounds(g);
	seen[sizeof(seen) - 1] = 0xa5;
	count = dkg_deal_once(&c.p, seen, &c.deal[0]);   /* the points that may not recur */
	assert_int_equal(count, 5 + 3);
	assert_int_equal(dkg_deal_is_new(&d.p, &d.deal[0], seen, count), ST_OK);
	d.deal[0].commit[2] = c.deal[0].commit[2];   /* one coefficient is enough */
	assert_int_equal(dkg_deal_is_new(&d.p, &d.deal[0], seen, count), ST_DUPLICATE);
	assert_int_equal(dkg_deal_is_new(&d.p, &d.deal[0], seen, count - 1), ST_OK);
	assert_int_equal(dkg_deal_once(&d.p, seen, &d.deal[0]), 4 + 3);
	assert_int_equal(seen[sizeof(seen) - 1], 0xa5);
}

/* --- lists ----------------------------------------------------------------------------------- */

/* An empty complaint list states the keys that it confirms. */
static void an_empty_complaint_list_carries_a_confirmation(void **state)
{
	struct dkg_complaint list[DKG_MAX], one;
	uint8_t bytes[256], confirm[DKG_CONFIRM_BYTES];
	size_t count = 9;

	prng_seed(&r, "a_list_of_none");
	deal_two_rounds(group_ristretto255());
	prng_bytes(&r, confirm, sizeof(confirm));
	assert_int_equal(dkg_complaints_len(&d.p, 0), 33);
	dkg_complaints_encode_none(&d.p, bytes, confirm);
	assert_int_equal(bytes[0], 0);
	assert_memory_equal(bytes + 1, confirm, sizeof(confirm));
	for (size_t len = 0; len < 40; len++)
		assert_int_equal(dkg_complaints_decode(&d.p, list, &count, bytes, len),
		                 len == 33 ? ST_OK : ST_FORMAT);
	assert_int_equal(dkg_complaints_decode(&d.p, list, &count, bytes, 33), ST_OK);
	assert_int_equal(count, 0);
	cheat_complaint(&d, &one, 3, 1);
	assert_int_equal(dkg_complaints_len(&d.p, 1), 1 + 97);
	dkg_complaints_encode(&d.p, bytes, &one, 1);
	assert_int_equal(dkg_complaints_decode(&d.p, list, &count, bytes, 98), ST_OK);
	assert_int_equal(count, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_round_gives_its_key_to_its_members),
		cmocka_unit_test(a_deal_holds_shares_for_the_members_only),
		cmocka_unit_test(a_commit_does_not_depend_on_the_members),
		cmocka_unit_test(an_excluded_trustee_neither_deals_nor_receives),
		cmocka_unit_test(a_round_has_t_members_at_least),
		cmocka_unit_test(another_round_has_another_deal),
		cmocka_unit_test(nothing_of_one_round_serves_another),
		cmocka_unit_test(a_polynomial_is_dealt_once),
		cmocka_unit_test(an_empty_complaint_list_carries_a_confirmation),
	};
	return cmocka_run_group_tests(tests, test_start, NULL);
}
