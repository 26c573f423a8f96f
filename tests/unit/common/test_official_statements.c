/*
 * test_official_statements.c: officials' proposals in format 2 are drafted, signed and accepted by
 * the chain. Invalid ones are refused before anybody signs.
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/attack.h"

#include "common/ledger/amend.h"
#include "common/rules/state.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static const char *const TEXTS[] = { "fr=Elle se retire.", "en=She withdraws." };
static const unsigned int TWO[] = { 2, 3, 0 };
static const unsigned int WITH_OFFICER[] = { 3, ACT_OFFICER, 1, 0 };

static struct town *t;
static uint8_t buf[1 << 16];

static struct draft_request words(const char *kind, const char *contest, const char *option)
{
	return (struct draft_request){ .kind = kind, .contest = contest, .option = option,
	                               .texts = TEXTS, .texts_len = 2 };
}

static enum status draft(struct proposal *p, enum tx_type type, struct draft_request request)
{
	struct fault fault = { 0 };
	enum status st = draft_make(p, buf, sizeof(buf), type, &request, t->e, &fault);

	assert_true((st == ST_OK) == (fault.what[0] == '\0'));
	return st;
}

static void act(enum tx_type type, struct draft_request request, const unsigned int *signers)
{
	struct proposal p;

	assert_int_equal(draft(&p, type, request), ST_OK);
	town_block_one(t, acts_sign(t, &p, signers));
	assert_int_not_equal(act_judge(t->e, &p), ST_OK);   /* a replay is refused */
}

static void texts_of_notices_are_kept_up_to_a_limit(void **state)
{
	struct election_notice kept[LIMIT_NOTICES];
	struct election_day day;
	struct proposal p;
	struct town_tx tx;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 4, 4);
	assert_int_equal(election_notices(t->e, 0, kept), 0);
	assert_int_equal(draft(&p, TX_NOTICE, words("withdrawal", "mayor", "ada")), ST_OK);
	tx = acts_sign(t, &p, WITH_OFFICER);
	assert_int_equal(town_try(t, &tx), ST_OK);   /* applied, and rolled back */
	assert_int_equal(election_notices(t->e, 0, kept), 0);
	town_tx_free(&tx);
	for (int i = 0; i < LIMIT_NOTICES + 1; i++)
		act(TX_NOTICE, words("correction", "mayor", i == 0 ? "ada" : "alan"), WITH_OFFICER);
	election_day(t->e, &day);
	assert_int_equal(day.notices, LIMIT_NOTICES + 1);
	assert_int_equal(election_notices(t->e, 0, kept), LIMIT_NOTICES);
	assert_int_equal(kept[0].option, 0);
	acts_town_free(t);
}

static void each_proposal_with_a_text_is_accepted(void **state)
{
	struct election_notice kept[LIMIT_NOTICES];
	struct election_day day;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	act(TX_NOTICE, words("correction", "mayor", "ada"), WITH_OFFICER);
	act(TX_NOTICE, words("withdrawal", "mayor", "ada"), WITH_OFFICER);
	act(TX_NOTICE, words("called-off", "parks", NULL), WITH_OFFICER);
	act(TX_EXTEND, (struct draft_request){ .closes = "2026-01-01T00:00Z" }, TWO);
	election_day(t->e, &day);
	assert_int_equal(day.notices, 3);
	assert_int_equal(election_notices(t->e, 1, kept), 3);
	assert_int_equal(kept[1].kind, NOTICE_WITHDRAWAL);
	assert_int_equal(kept[1].option, 0);
	assert_string_equal(kept[1].text, "Elle se retire.");
	assert_int_equal(kept[2].contest, 1);
	assert_int_equal(kept[2].option, AMEND_WHOLE);
	assert_int_equal(election_notices(t->e, 0, kept), 3);
	assert_string_equal(kept[2].text, "She withdraws.");
	assert_int_equal(day.called_off, 2);
	assert_int_equal(day.closes, 29453760);
	act(TX_CANCEL, words(NULL, NULL, NULL), TWO);
	assert_int_equal(election_phase(t->e), PHASE_CANCELLED);
	act(TX_DECISION, words("other", NULL, NULL), WITH_OFFICER);
	act(TX_DECISION, words("annulled", "mayor", NULL), WITH_OFFICER);
	election_day(t->e, &day);
	assert_int_equal(day.decisions, 2);
	acts_town_free(t);
}

static void invalid_requests_are_refused(void **state)
{
	static const char *const ONE[] = { "en=Only one." };
	static const char *const TWICE[] = { "en=One.", "en=Two." };
	static const char *const EMPTY[] = { "en=One.", "fr=" };
	static const char *const MORE[] = { "en=One.", "fr=Un.", "de=Eins." };
	static const char *const CONTROL[] = { "en=One.", "fr=U\tn." };
	static const struct {
		const char *kind, *contest, *option;
	} BAD[] = {
		{ NULL, "mayor", NULL }, { "lot", "mayor", NULL }, { "correction", NULL, NULL },
		{ "correction", "major", NULL }, { "correction", "mayor", "eve" },
		{ "correction", NULL, "ada" }, { "withdrawal", "mayor", NULL },
		{ "called-off", "mayor", "ada" }, { "named", NULL, NULL }, { "named", "mayor", "ada" },
	};
	struct draft_request request = words("correction", "mayor", NULL);
	struct proposal p;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++)
		assert_int_equal(draft(&p, TX_NOTICE, words(BAD[i].kind, BAD[i].contest, BAD[i].option)),
		                 ST_USAGE);
	assert_int_equal(draft(&p, TX_NOTICE, words("named", "mayor", NULL)), ST_NOT_FOUND);
	request.texts = ONE;
	request.texts_len = 1;
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_USAGE);
	request.texts_len = 2;
	request.texts = TWICE;
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_USAGE);
	request.texts = EMPTY;
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_USAGE);
	request.texts = CONTROL;
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_FORMAT);
	request.texts = MORE;
	request.texts_len = 3;
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_USAGE);
	request.texts_len = 2;
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_OK);
	assert_int_equal(draft(&p, TX_EXTEND, (struct draft_request){ 0 }), ST_USAGE);
	assert_int_equal(draft(&p, TX_EXTEND, (struct draft_request){ .closes = "tonight" }), ST_USAGE);
	assert_int_equal(draft(&p, TX_EXTEND, (struct draft_request){ .closes = "2025-02-20T14:00Z" }),
	                 ST_TIME);   /* the minute of ACTS_CLOSES */
	assert_int_equal(draft(&p, TX_EXTEND,
	                       (struct draft_request){ .closes = "2025-02-20T15:01+01:00" }), ST_OK);
	request.successor = "1234";
	assert_int_equal(draft(&p, TX_CANCEL, request), ST_USAGE);
	assert_int_equal(draft(&p, TX_DECISION, words("lot", "mayor", "ada")), ST_PHASE);
	acts_town_free(t);
}

/* --- who signs ------------------------------------------------------------------------------- */

static enum status combine(const struct proposal *p, const unsigned int *signers)
{
	const struct election_params *params = election_params(t->e);
	struct approval a[ACT_SIGNERS];
	static uint8_t out[1 << 16];
	size_t count = 0, len, bad;
	enum status st;

	for (; signers[count] != 0; count++)
		a[count] = acts_approve(t, p, signers[count]);
	st = act_combine(params, p, a, count, out, sizeof(out), &len, &bad);
	params_unref(params);
	return st;
}

/* A proposal file holds at most the registrar's and officer's signatures, or their deputies'. */
static void an_official_signs_a_proposal_once(void **state)
{
	static const struct {
		unsigned int by[ACT_OFFICIALS];
		enum status st;
	} papers[] = {
		{ { ACT_REGISTRAR, ACT_REGISTRAR }, ST_DUPLICATE },
		{ { ACT_OFFICER_DEPUTY, ACT_OFFICER }, ST_DUPLICATE }, { { 1, ACT_OFFICER }, ST_ROLE },
		{ { ACT_REGISTRAR, 132 }, ST_ROLE }, { { ACT_REGISTRAR_DEPUTY, ACT_OFFICER }, ST_OK },
	};
	static uint8_t encoded[1 << 16];
	struct proposal p, read;
	size_t len;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	assert_int_equal(draft(&p, TX_NOTICE, words("correction", "mayor", NULL)), ST_OK);
	for (size_t i = 0; i < sizeof(papers) / sizeof(papers[0]); i++) {
		for (p.by_len = 0; p.by_len < ACT_OFFICIALS; p.by_len++)
			p.by[p.by_len] = (struct approval){ .signer = (uint8_t)papers[i].by[p.by_len] };
		assert_int_equal(proposal_encode(&p, encoded, sizeof(encoded), &len), ST_OK);
		assert_int_equal(proposal_decode(&read, encoded, len), papers[i].st);
	}
	acts_town_free(t);
}

static void a_notice_needs_the_officer_and_t_trustees(void **state)
{
	static const unsigned int trustees[] = { 1, 2, 3, 0 }, few[] = { ACT_OFFICER, 1, 0 };
	static const unsigned int both[] = { ACT_OFFICER, ACT_OFFICER_DEPUTY, 1, 2, 0 };
	static const unsigned int other[] = { ACT_REGISTRAR, 1, 2, 0 };
	static const unsigned int deputy[] = { ACT_OFFICER_DEPUTY, 1, 2, 0 };
	const struct election_params *params;
	static uint8_t encoded[1 << 16];
	struct proposal p, read;
	size_t len;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	assert_int_equal(draft(&p, TX_NOTICE, words("correction", "mayor", NULL)), ST_OK);
	assert_int_equal(combine(&p, trustees), ST_THRESHOLD);
	assert_int_equal(combine(&p, few), ST_THRESHOLD);
	assert_int_equal(combine(&p, both), ST_DUPLICATE);
	assert_int_equal(combine(&p, other), ST_ROLE);
	params = election_params(t->e);
	assert_int_equal(act_check_officials(params, &p), ST_ROLE);
	p.by[p.by_len++] = acts_approve(t, &p, ACT_OFFICER_DEPUTY);   /* in the same file */
	assert_int_equal(act_check_officials(params, &p), ST_OK);
	assert_int_equal(proposal_encode(&p, encoded, sizeof(encoded), &len), ST_OK);
	assert_int_equal(proposal_decode(&read, encoded, len), ST_OK);
	assert_int_equal(read.by_len, 1);
	assert_int_equal(act_check_officials(params, &read), ST_OK);
	assert_int_not_equal(proposal_decode(&read, encoded, len - 1), ST_OK);
	assert_int_equal(combine(&read, TWO), ST_OK);
	assert_int_equal(combine(&read, deputy), ST_DUPLICATE);
	read.by[0].sig[5] ^= 1;
	assert_int_equal(act_check_officials(params, &read), ST_SIGNATURE);
	params_unref(params);
	p.by_len = 0;
	town_block_one(t, acts_sign(t, &p, deputy));
	acts_town_free(t);
}

/* Altering any signed byte either makes the proposal invalid, or gives another valid proposal that
 * the original signatures do not cover. */
static void an_altered_body_has_no_signatures(void **state)
{
	struct proposal p, other;
	uint8_t *copy;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	assert_int_equal(draft(&p, TX_NOTICE, words("withdrawal", "mayor", "ada")), ST_OK);
	copy = malloc(p.tx_len);
	assert_non_null(copy);
	memcpy(copy, p.tx, p.tx_len);
	for (size_t i = 1; i < p.tx_len; i++) {
		const struct election_params *params = election_params(t->e);
		struct approval a = acts_approve(t, &p, ACT_OFFICER), b;

		other = p;
		other.tx = copy;
		copy[i] ^= 1;
		assert_int_equal(act_check(params, &other, &a), ST_HASH);
		b = acts_approve(t, &other, ACT_OFFICER);
		memcpy(b.sig, a.sig, sizeof(b.sig));
		assert_int_equal(act_check(params, &other, &b), ST_SIGNATURE);
		copy[i] ^= 1;
		params_unref(params);
	}
	free(copy);
	acts_town_free(t);
}

/* --- the roll -------------------------------------------------------------------------------- */

static const unsigned int BOTH[] = { ACT_OFFICER, ACT_REGISTRAR, 0 };

static void the_roll_is_corrected_by_both_officials(void **state)
{
	static const unsigned int deputies[] = { ACT_REGISTRAR_DEPUTY, ACT_OFFICER_DEPUTY, 0 };
	static const unsigned int trustees[] = { 1, 2, 0 }, one[] = { ACT_REGISTRAR, 0 };
	struct credential fresh;
	struct roll_entry first;
	uint8_t entry[64];
	struct draft_change change = { .struck_count = 1, .added = entry, .added_count = 1 };
	struct roll *next, *second;
	struct fault fault = { 0 };
	struct proposal p, then;
	struct writer w;
	static uint8_t later[1 << 12];
	uint8_t struck[sizeof(fresh.key_bytes)];

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 4, 4);
	roll_at(election_roll(t->e), 0, &first);
	memcpy(struck, first.key, group_element_len(t->m->suite));   /* a correction frees that roll */
	change.struck = first.key = struck;
	town_credential(t, &fresh);
	writer_init(&w, entry, sizeof(entry));
	roll_entry_write(&w, t->m->suite,
	                 &(struct roll_entry){ .key = fresh.key_bytes, .weight = 1, .style = 1 });
	assert_int_equal(draft_roll(&p, buf, sizeof(buf), &next, election_roll(t->e), &change, &fault),
	                 ST_OK);
	assert_int_equal(next->count, 8);
	assert_int_equal(roll_find(next, first.key), ROLL_NONE);
	assert_int_equal(act_judge(t->e, &p), ST_OK);
	assert_int_equal(combine(&p, one), ST_THRESHOLD);
	assert_int_equal(combine(&p, trustees), ST_ROLE);
	change.added_count = 0;   /* a second one, on top of the first */
	change.struck = fresh.key_bytes;
	assert_int_equal(draft_roll(&then, later, sizeof(later), &second, next, &change, &fault),
	                 ST_OK);
	assert_int_equal(act_judge(t->e, &then), ST_ROLL);
	town_block_one(t, acts_sign(t, &p, BOTH));
	assert_int_equal(act_judge(t->e, &p), ST_ROLL);
	assert_int_equal(act_judge(t->e, &then), ST_OK);
	roll_free(next);
	assert_int_equal(draft_roll(&p, buf, sizeof(buf), &next, election_roll(t->e),
	                            &(struct draft_change){ .struck = first.key, .struck_count = 1 },
	                            &fault), ST_ROLL);   /* already removed */
	town_block_one(t, acts_sign(t, &then, deputies));
	assert_int_equal(election_roll(t->e)->count, 7);
	roll_free(second);
	acts_town_free(t);
}

static size_t count_kept(const struct election *e)
{
	size_t count = 0;

	for (const struct owned *o = e->owned; o != NULL; o = o->next)
		count += o->object != NULL;
	return count;
}

/* Old rolls must be freed, because a roll of a million voters takes 46 MB. */
static void a_roll_that_was_corrected_is_kept_until_the_correction_is_final(void **state)
{
	struct credential fresh;
	uint8_t entry[64];
	struct draft_change change = { .added = entry, .added_count = 1 };
	struct fault fault = { 0 };
	struct proposal p;
	struct roll *next;
	struct writer w;
	size_t kept;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 4, 4);
	election_seal(t->e, election_height(t->e));   /* makes the blocks final */
	kept = count_kept(t->e);
	for (unsigned int i = 0; i < 3; i++) {
		uint32_t count = election_roll(t->e)->count;

		town_credential(t, &fresh);
		writer_init(&w, entry, sizeof(entry));
		roll_entry_write(&w, t->m->suite,
		                 &(struct roll_entry){ .key = fresh.key_bytes, .weight = 1 });
		assert_int_equal(draft_roll(&p, buf, sizeof(buf), &next, election_roll(t->e), &change,
		                            &fault), ST_OK);
		roll_free(next);
		town_block_one(t, acts_sign(t, &p, BOTH));
		assert_int_equal(election_roll(t->e)->count, count + 1);
		election_seal(t->e, election_height(t->e));
		assert_int_equal(count_kept(t->e), kept);
		assert_int_not_equal(roll_find(election_roll(t->e), fresh.key_bytes), ROLL_NONE);
	}
	acts_town_free(t);
}

static void a_card_is_changed_while_the_polls_are_open(void **state)
{
	static const uint32_t ADA[3] = { 0, 1, 0 };
	struct credential fresh, more;
	struct fault fault = { 0 };
	struct proposal p;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	town_credential(t, &fresh);
	town_credential(t, &more);
	town_block_one(t, town_ballot(t, 0, 0, ADA, 3));
	assert_int_equal(draft_card(&p, buf, sizeof(buf), t->e, t->voter[0].key_bytes, fresh.key_bytes,
	                            CARD_LOST, &fault), ST_VOTED);
	assert_int_equal(draft_card(&p, buf, sizeof(buf), t->e, more.key_bytes, fresh.key_bytes,
	                            CARD_LOST, &fault), ST_ROLL);
	assert_int_equal(draft_card(&p, buf, sizeof(buf), t->e, t->voter[1].key_bytes, fresh.key_bytes,
	                            CARD_PROXY_GIVEN, &fault), ST_QUOTA);
	assert_int_equal(draft_card(&p, buf, sizeof(buf), t->e, t->voter[1].key_bytes, fresh.key_bytes,
	                            CARD_LOST, &fault), ST_OK);
	town_block_one(t, acts_sign(t, &p, BOTH));
	assert_int_equal(roll_find(election_roll(t->e), t->voter[1].key_bytes), ROLL_NONE);
	t->voter[1] = fresh;
	town_block_one(t, town_ballot(t, 1, 0, ADA, 3));   /* the new card votes */
	assert_int_equal(draft_card(&p, buf, sizeof(buf), t->e, t->voter[2].key_bytes,
	                            t->voter[3].key_bytes, CARD_LOST, &fault), ST_DUPLICATE);
	acts_town_free(t);
}

/* protocol.md 7.6: a voter who has voted keeps the vote, whatever becomes of the card. */
static void no_change_of_a_card_overtakes_its_ballot(void **state)
{
	static const uint32_t ADA[3] = { 0, 1, 0 };
	struct fault fault = { 0 };
	struct town_tx change, own, other, close;
	struct credential fresh;
	struct proposal p;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	town_credential(t, &fresh);
	assert_int_equal(draft_card(&p, buf, sizeof(buf), t->e, t->voter[1].key_bytes, fresh.key_bytes,
	                            CARD_LOST, &fault), ST_OK);
	change = acts_sign(t, &p, BOTH);
	own = town_ballot(t, 1, 0, ADA, 3);
	other = town_ballot(t, 2, 0, ADA, 3);
	assert_int_equal(acts_first(t, &own, &change), TX_BALLOT);
	assert_int_equal(acts_first(t, &change, &own), TX_BALLOT);
	assert_int_equal(acts_first(t, &other, &change), TX_BALLOT);
	assert_int_equal(acts_first(t, &change, &other), TX_CARD_CHANGE);   /* it is never starved */
	t->minutes = ACTS_CLOSES;
	close = town_phase(t, TX_CLOSE, 0x3);
	assert_int_equal(acts_first(t, &change, &close), TX_CARD_CHANGE);   /* in order of arrival */
	assert_int_equal(acts_first(t, &close, &change), TX_CLOSE);
	town_tx_free(&close);
	town_tx_free(&change);
	town_tx_free(&own);
	town_tx_free(&other);
	acts_town_free(t);
}

/* --- kiosks --------------------------------------------------------------------------------- */

/* A kiosk reconnects after nodes have stopped accepting ballots (protocol.md 7.13). */
static void trustees_let_a_late_kiosk_close(void **state)
{
	const uint8_t trackers[1][32] = { { 7 } };
	struct town_tx closing;
	struct proposal p = { .by_len = 0 };

	t = acts_town(ACTS_TOWN, PHASE_CLOSED, 4, 4);
	t->minutes += 10;
	town_block(t, NULL, 0);
	closing = acts_closing(t, trackers, 1);
	assert_int_equal(town_try(t, &closing), ST_THRESHOLD);
	p.tx = closing.wire;
	p.tx_len = closing.len - 1;   /* up to the kiosk's signature */
	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	assert_int_equal(act_judge(t->e, &p), ST_OK);
	assert_int_equal(combine(&p, (const unsigned int[]){ 2, 0 }), ST_THRESHOLD);
	town_block_one(t, acts_sign(t, &p, TWO));
	assert_int_equal(election_kiosk_waiting(t->e, 0), 1);
	town_tx_free(&closing);
	acts_town_free(t);
}

/* --- format 1 -------------------------------------------------------------------------------- */

static void format_1_refuses_these_proposals(void **state)
{
	static const char *const text[] = { "en=She withdraws." };
	struct draft_request request = words("withdrawal", "mayor", "ada");
	struct proposal p;

	request.texts = text;
	request.texts_len = 1;
	t = attack_town(ATTACK_NEVER, PHASE_OPEN);   /* an election without revoting */
	assert_int_equal(draft(&p, TX_NOTICE, request), ST_PHASE);
	assert_int_equal(draft(&p, TX_CANCEL, request), ST_PHASE);
	attack_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(texts_of_notices_are_kept_up_to_a_limit),
		cmocka_unit_test(each_proposal_with_a_text_is_accepted),
		cmocka_unit_test(invalid_requests_are_refused),
		cmocka_unit_test(an_official_signs_a_proposal_once),
		cmocka_unit_test(a_notice_needs_the_officer_and_t_trustees),
		cmocka_unit_test(an_altered_body_has_no_signatures),
		cmocka_unit_test(the_roll_is_corrected_by_both_officials),
		cmocka_unit_test(a_roll_that_was_corrected_is_kept_until_the_correction_is_final),
		cmocka_unit_test(a_card_is_changed_while_the_polls_are_open),
		cmocka_unit_test(no_change_of_a_card_overtakes_its_ballot),
		cmocka_unit_test(trustees_let_a_late_kiosk_close),
		cmocka_unit_test(format_1_refuses_these_proposals),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
