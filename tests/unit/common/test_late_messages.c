/*
 * test_late_messages.c: what format 3 changes in the rules of the chain (protocol.md 6.9, 7.13).
 */
#include "common/office/due.h"
#include "common/rules/judge.h"
#include "common/rules/state.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/ceremony.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { ALL = 0xf, IN_TIME = 0x7, LATE = 4 };   /* trustee 4 sends its complaint list late */

static const char DEFINITION[] =
	"{\"format\": 3, \"title\": {\"en\": \"Test\"}, \"languages\": [\"en\"], \"threshold\": 2, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": ["
	"{\"id\": \"ada\", \"name\": {\"en\": \"Ada\"}}, "
	"{\"id\": \"alan\", \"name\": {\"en\": \"Alan\"}}]}]}";

static struct town town, *t = &town;
static struct ceremony c;

static enum status try(const struct town_tx *tx)
{
	return town_try(t, tx);
}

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

static struct town_tx list(unsigned int i)
{
	return town_complain(t, i);
}

static void submit(struct town_tx (*what)(unsigned int i), trustee_set by)
{
	struct town_tx txs[LIMIT_TRUSTEES];
	size_t len = 0;

	for (unsigned int i = 1; i <= t->n; i++)
		if (trustee_in(by, i))
			txs[len++] = what(i);
	town_block(t, txs, len);
}

/*
 * Completes the key ceremony without the complaint list of trustee LATE, which is returned in
 * *late. If is_cheated, dealer 1 gives LATE a bad secret share.
 */
static void begin(const char *definition, bool is_cheated, struct town_tx *late)
{
	static struct prng r;

	town_new(t, 4, definition);
	prng_seed(&r, "late");
	memset(&c, 0, sizeof(c));
	memcpy(c.self, t->self, sizeof(c.self));
	c.p = t->e->now.params->dkg;
	ceremony_deal(&c);
	if (is_cheated)
		cheat_bad_share(&c, &r, 1, LATE);
	submit(commit, ALL);
	submit(deal, ALL);
	*late = list(LATE);
	submit(list, IN_TIME);
	t->minutes += t->m->dkg_min_minutes;
	town_block_one(t, town_phase(t, TX_ADVANCE, IN_TIME));
	assert_int_equal(election_phase(t->e), PHASE_ENROL);
}

static struct town_tx complain_of(unsigned int i, uint8_t dealer)
{
	struct dkg_complaint about;
	uint8_t bytes[256];

	cheat_complaint(&c, &about, (uint8_t)i, dealer);
	dkg_complaints_encode(&c.p, bytes, &about, 1);
	return town_message(t, TX_DKG_COMPLAIN, i, bytes, dkg_complaints_len(&c.p, 1));
}

/* --- late lists ------------------------------------------------------------------------------ */

static void complaint_lists_are_accepted_until_the_polls_open(void **state)
{
	struct state_summary before, after;
	struct due due;
	struct town_tx late;

	begin(DEFINITION, false, &late);
	election_summary(t->e, &before);
	assert_int_equal(before.acted, IN_TIME);
	assert_int_equal(election_confirmed(t->e), IN_TIME);
	due_of(&due, t->e);
	assert_int_equal(due.lists, 1u << (LATE - 1));
	assert_int_equal(acts_try(t, complain_of(LATE, 1)), ST_REFUTED);   /* its share is valid */
	assert_int_equal(acts_try(t, list(1)), ST_DUPLICATE);
	town_block_one(t, town_tx_copy(&late));
	election_summary(t->e, &after);
	assert_int_equal(after.acted, ALL);
	due_of(&due, t->e);
	assert_int_equal(due.lists, 0);
	assert_int_equal(try(&late), ST_DUPLICATE);
	town_enrol(t, NULL, NULL, 3);
	town_open(t);
	election_summary(t->e, &after);
	assert_int_equal(after.acted, 0);
	assert_int_equal(try(&late), ST_PHASE);
	town_tx_free(&late);
	town_free(t);
}

/* Format 2 refuses a late complaint list, so the bad share stays. */
static void format_2_takes_no_late_list(void **state)
{
	char second[sizeof(DEFINITION)];
	struct state_summary now;
	struct town_tx late;

	memcpy(second, DEFINITION, sizeof(second));
	*strchr(second, '3') = '2';   /* the first such digit is the format */
	begin(second, true, &late);
	election_summary(t->e, &now);
	assert_int_equal(now.acted, 0);
	assert_int_equal(try(&late), ST_PHASE);
	town_tx_free(&late);
	town_free(t);
}

/* One of two halves of a roll of four. */
static struct town_tx half_of_roll(const uint8_t *entries, uint16_t half)
{
	const size_t len = 2 * roll_entry_len(t->m->suite);
	struct town_tx tx = { .wire = malloc(4096) };
	struct signable m;
	struct writer w;
	uint8_t root[32];

	assert_non_null(tx.wire);
	town_roll_root(root, t->m->suite, entries, 4);
	writer_init(&w, tx.wire, 4096);
	tx_begin(&w, TX_ROLL);
	tx_roll_body(&w, half, 2, entries + half * len, len, root);
	m = check_message(t->e->now.params, TX_ROLL, tx.wire + 1, w.pos - 1);
	sign_message(&t->registrar, tx.wire + w.pos, &m);
	tx.len = w.pos + TX_SIG_BYTES;
	return tx;
}

static void make_entries(uint8_t *entries)
{
	struct writer w;

	writer_init(&w, entries, 4 * roll_entry_len(t->m->suite));
	for (unsigned int i = 0; i < 4; i++) {
		struct roll_entry e = { .weight = 1 };

		town_credential(t, &t->voter[i]);
		e.key = t->voter[i].key_bytes;
		roll_entry_write(&w, t->m->suite, &e);
	}
	roll_sort(t->m->suite, entries, 4);
}

static void a_late_true_complaint_brings_a_new_round(void **state)
{
	uint8_t entries[4096];
	struct town_tx late, second, open;

	begin(DEFINITION, true, &late);
	make_entries(entries);
	second = half_of_roll(entries, 1);
	town_block_one(t, half_of_roll(entries, 0));
	town_block_one(t, town_device(t, 0));
	town_block_one(t, late);
	assert_int_equal(election_phase(t->e), PHASE_COMMIT);
	assert_int_equal(t->e->now.round, 2);
	assert_int_equal(t->e->now.excluded, 0x1);
	assert_int_equal(try(&second), ST_PHASE);
	town_ceremony(t, 0xe);
	town_block_one(t, second);
	assert_non_null(election_roll(t->e));
	open = town_phase(t, TX_OPEN, 0xe);
	assert_int_equal(acts_try(t, open), ST_OK);
	town_free(t);
}

/* An `open` signed for the previous round's key is refused, although the roll is unchanged. */
static void open_is_void_after_a_new_round(void **state)
{
	struct town_tx late, open;

	begin(DEFINITION, true, &late);
	town_enrol(t, NULL, NULL, 3);
	open = town_phase(t, TX_OPEN, 0xe);
	assert_int_equal(try(&open), ST_OK);
	town_block_one(t, late);
	assert_int_equal(try(&open), ST_PHASE);
	town_ceremony(t, 0xe);
	assert_int_equal(acts_try(t, open), ST_KEY);
	assert_int_equal(acts_try(t, town_phase(t, TX_OPEN, 0xe)), ST_OK);
	town_free(t);
}

/* A signed complaint about a valid share is evidence, even if it never reaches the chain. */
static void a_false_complaint_is_evidence(void **state)
{
	struct judgement j;
	struct town_tx late, lie;

	begin(DEFINITION, true, &late);
	lie = complain_of(LATE, 2);
	assert_int_equal(judge_all(&j, &(struct evidence){ .kind = EVIDENCE_FALSE_MESSAGE,
	                 .tx = lie.wire, .tx_len = lie.len }, t->e), ST_OK);
	assert_int_equal(j.index, LATE);
	assert_int_equal(j.why, ST_REFUTED);
	assert_int_equal(judge_all(&j, &(struct evidence){ .kind = EVIDENCE_FALSE_MESSAGE,
	                 .tx = late.wire, .tx_len = late.len }, t->e), ST_OPENING);   /* no offence */
	town_tx_free(&late);
	town_tx_free(&lie);
	town_free(t);
}

/* --- hours ----------------------------------------------------------------------------------- */

static const char *format3_town(void)
{
	static char text[8192];

	assert_true(strlen(ACTS_TOWN) < sizeof(text));
	memcpy(text, ACTS_TOWN, strlen(ACTS_TOWN) + 1);
	*strchr(text, '2') = '3';
	return text;
}

/* Ballots are refused finish_minutes after the closing time, even without a `close`. */
static void ballots_are_refused_after_the_grace_period(void **state)
{
	static const uint32_t ADA[3] = { 0, 1, 0 };
	const uint64_t closes = ACTS_CLOSES;
	struct town *before = t;
	struct town_tx late;

	t = acts_town(format3_town(), PHASE_OPEN, 4, 4);
	t->minutes = closes + 9;
	town_block_one(t, town_ballot(t, 0, 0, ADA, 3));
	t->minutes = closes + 10;
	town_block(t, NULL, 0);
	late = town_ballot(t, 1, 0, ADA, 3);
	assert_int_equal(try(&late), ST_PHASE);
	assert_int_equal(election_finish_time(t->e), closes + 10);
	acts_step(t, TX_CLOSE);
	assert_int_equal(try(&late), ST_PHASE);
	assert_int_equal(election_finish_time(t->e), closes + 10);
	town_tx_free(&late);
	acts_town_free(t);

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);   /* of format 2 */
	t->minutes = closes + 600;
	town_block_one(t, town_ballot(t, 0, 0, ADA, 3));
	acts_town_free(t);
	t = before;
}

/* Proposes and signs `end` as the officer and trustees would, and returns its status. */
static enum status try_end(void)
{
	static const unsigned int two[] = { 1, 3, 0 };
	uint8_t tx[4096];
	struct proposal p = { .tx = tx };

	assert_int_equal(act_propose(t->e, TX_END, tx, sizeof(tx), &p.tx_len), ST_OK);
	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	return acts_try(t, acts_sign(t, &p, two));
}

/* finish_minutes lets voters finish. Format 3 skips it once all kiosks have closed. */
static void the_end_is_immediate_once_all_kiosks_have_closed(void **state)
{
	const char *definition[] = { format3_town(), ACTS_TOWN };
	struct town *before = t;

	for (int i = 0; i < 2; i++) {
		t = acts_town(definition[i], PHASE_OPEN, 4, 4);
		t->minutes = ACTS_CLOSES;
		acts_step(t, TX_CLOSE);
		assert_int_equal(try_end(), ST_EARLY);
		assert_int_equal(election_may_end(t->e), ACTS_CLOSES + 10);
		town_block_one(t, acts_closing(t, NULL, 0));
		assert_int_equal(try_end(), i == 0 ? ST_OK : ST_EARLY);
		assert_int_equal(election_may_end(t->e), i == 0 ? 0 : ACTS_CLOSES + 10);
		acts_town_free(t);
	}
	t = before;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(complaint_lists_are_accepted_until_the_polls_open),
		cmocka_unit_test(format_2_takes_no_late_list),
		cmocka_unit_test(a_late_true_complaint_brings_a_new_round),
		cmocka_unit_test(open_is_void_after_a_new_round),
		cmocka_unit_test(a_false_complaint_is_evidence),
		cmocka_unit_test(ballots_are_refused_after_the_grace_period),
		cmocka_unit_test(the_end_is_immediate_once_all_kiosks_have_closed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
