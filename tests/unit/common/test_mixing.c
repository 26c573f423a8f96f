/*
 * test_mixing.c: in-memory elections whose ballots encode a ranking as one number. t trustees in
 * turn each make a mix step ("layer"), and the rankings are then counted (docs/spec/ranked.md 6).
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/prng.h"

#include "common/audit/result.h"
#include "common/base/marshal.h"
#include "common/office/due.h"
#include "common/rules/mixing.h"
#include "common/rules/state.h"

#include <stdio.h>
#include <string.h>

enum { TRUSTEES = 5, OPTIONS = 9, RANKS = 5, SEATS = 3, VOTERS = 40, RANKINGS = 18730 };

#define OPTION(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

/* A single-choice contest for mayor, and a ranked one for the council. */
static const char DEFINITION[] =
	"{\"format\": 3, \"title\": {\"en\": \"Test\"}, \"languages\": [\"en\"], \"threshold\": 3, %s"
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\", \"t5.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [%s\"council\"]}], "
	"\"contests\": [%s{\"id\": \"council\", \"type\": \"ranked\", \"rule\": \"stv\", "
	"\"seats\": 3, \"ranks\": 5, \"title\": {\"en\": \"Council\"}, \"options\": ["
	OPTION("a") ", " OPTION("b") ", " OPTION("c") ", " OPTION("d") ", " OPTION("e") ", "
	OPTION("f") ", " OPTION("g") ", " OPTION("h") ", " OPTION("i") "]}]}";
static const char MAYOR[] =
	"{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 0, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": [" OPTION("ada") ", " OPTION("alan") "]}, ";

static struct town town, *t = &town;
static struct prng seed;
static uint32_t cast[VOTERS];

/* Sets up an election and opens the polls. */
static void begin(const char *more, bool has_mayor, uint32_t voters)
{
	char text[sizeof(DEFINITION) + sizeof(MAYOR) + 256];
	uint16_t styles[VOTERS] = { 0 };
	uint32_t weights[VOTERS];

	for (uint32_t i = 0; i < voters; i++)
		weights[i] = 1;
	(void)snprintf(text, sizeof(text), DEFINITION, more, has_mayor ? "\"mayor\", " : "",
	               has_mayor ? MAYOR : "");
	town_new(t, TRUSTEES, text);
	town_ceremony(t, town_everyone(t));
	town_enrol(t, styles, weights, voters);
	town_open(t);
}

static void vote(uint32_t voter, bool has_mayor, uint32_t number)
{
	const uint32_t chosen[] = { voter % 3 == 0, voter % 3 == 1, number };

	cast[voter] = number;
	town_block_one(t, has_mayor ? town_ballot(t, voter, 0, chosen, 3) :
	                              town_ballot(t, voter, 0, &chosen[2], 1));
}

/* Some voters share the same few rankings. */
static void vote_all(uint32_t voters, bool has_mayor)
{
	for (uint32_t i = 0; i < voters; i++)
		vote(i, has_mayor, i % 8 == 0 ? 0 :
		     (uint32_t)prng_below(&seed, i % 2 == 0 ? RANKINGS : 2082));
}

/* Closes the polls and ends voting, signed by the trustees in `by`. */
static void end_by(trustee_set by)
{
	unsigned int signer[LIMIT_TRUSTEES + 1] = { 0 }, len = 0;
	struct proposal p = { .by_len = 0 };
	uint8_t end[128];

	for (unsigned int i = 1; i <= TRUSTEES; i++)
		if (trustee_in(by, i))
			signer[len++] = i;
	town_block_one(t, town_phase(t, TX_CLOSE, town_everyone(t)));
	town_block_one(t, acts_closing(t, NULL, 0));
	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	assert_int_equal(act_propose(t->e, TX_END, end, sizeof(end), &p.tx_len), ST_OK);
	p.tx = end;
	town_block_one(t, acts_sign(t, &p, signer));
}

static void assert_due(enum due_act act, trustee_set by)
{
	struct due due;

	due_of(&due, t->e);
	assert_int_equal(due.act, act);
	assert_int_equal(due.by, by);
}

/* Asserts that the decrypted rankings give the same count as those that were cast. */
static void assert_counted(uint32_t voters)
{
	static const bool NONE[OPTIONS];
	struct count_pile pile[VOTERS];
	const struct election_params *p = election_params(t->e);
	struct count_input in = { OPTIONS, NONE, &(struct outcome_rule){ .seats = SEATS }, pile, voters,
	                          .lot = { { 0 }, p->y_bytes, p->y_len, t->m->contests_len - 1u } };
	const uint64_t *counts;
	struct count mine, *theirs;
	struct result *r;
	uint32_t len;

	for (uint32_t i = 0; i < voters; i++) {
		pile[i] = (struct count_pile){ .papers = 1 };
		ranking_read(&pile[i].ranking, cast[i], OPTIONS, RANKS);
	}
	memcpy(in.lot.election_id, t->m->election_id, ELECTION_ID_BYTES);
	assert_int_equal(count_run(&mine, count_find("stv"), &in), ST_OK);
	params_unref(p);
	assert_int_equal(result_new(&r, t->e, false), ST_OK);
	theirs = &r->contests[in.lot.contest].count;
	assert_int_equal(theirs->rounds_len, mine.rounds_len);
	assert_int_equal(theirs->papers, mine.papers);
	assert_memory_equal(theirs->elected_in, mine.elected_in, sizeof(mine.elected_in));
	for (unsigned int s = 0; s < mine.rounds_len; s++)
		assert_memory_equal(theirs->round[s].votes, mine.round[s].votes,
		                    sizeof(mine.round[s].votes));
	result_free(r);
	counts = election_result(t->e, &len);
	assert_int_equal(counts[len], voters - mine.papers);   /* blank; then first choices */
	for (unsigned int i = 0; i < OPTIONS; i++)
		assert_int_equal(counts[len + 1 + i] * mine.one,
		                 mine.rounds_len == 0 ? 0 : mine.round[0].votes[i]);
	count_free(&mine);
}

/* --- complete elections ----------------------------------------------------------------------- */

/* Trustees 1, 3 and 4 signed `end`; 3 makes its layer and is never seen again. */
static void a_council_is_mixed_and_one_trustee_disappears(void **state)
{
	struct town_tx late;

	begin("", true, VOTERS);
	vote_all(VOTERS, true);
	end_by(0x1d);   /* 1, 3, 4, 5: the first three begin */
	assert_int_equal(election_tally(t->e)->lists_len, 1);
	assert_int_equal(election_tally(t->e)->opened_len, 2);   /* totals to decrypt */
	assert_due(DUE_MIX, 0x0d);
	town_block_one(t, town_share(t, 1));
	town_block_one(t, town_layer(t, 0));
	assert_due(DUE_MIX, 0x0c);
	town_block_one(t, town_share(t, 3));
	town_block_one(t, town_layer(t, 0));
	assert_due(DUE_MIX, 0x08);
	late = town_layer(t, 0);

	assert_int_equal(acts_try(t, town_mixers(t, 1, 0x03)), ST_THRESHOLD);
	assert_int_equal(acts_try(t, town_mixers(t, 2, 0x13)), ST_PHASE);
	assert_int_equal(acts_try(t, town_mixers(t, 0, 0x13)), ST_PHASE);
	town_block_one(t, town_mixers(t, 1, 0x13));
	assert_due(DUE_MIX, 0x13);
	assert_int_equal(town_try(t, &late), ST_PHASE);
	town_tx_free(&late);
	town_block_one(t, town_share(t, 2));
	town_mix(t);
	assert_int_equal(acts_try(t, town_mixers(t, 2, 0x13)), ST_PHASE);   /* already decrypted */
	town_block_one(t, town_result(t, 0));
	assert_counted(VOTERS);
	assert_int_equal(town_count(t, "mayor", 0, 0), 14);
	town_free(t);
}

static void a_result_waits_for_every_layer(void **state)
{
	uint8_t room[256];
	struct town_tx early = { .wire = room };
	uint64_t counts[4];
	struct writer w;
	uint32_t len;

	begin("", false, 12);
	vote_all(12, false);
	end_by(0x07);
	assert_int_equal(election_tally(t->e)->opened_len, 0);   /* nobody gives a share */
	for (unsigned int layer = 0; layer < 3; layer++) {
		assert_int_equal(election_combine(t->e, counts, 4, &len), ST_THRESHOLD);
		writer_init(&w, room, sizeof(room));
		tx_begin(&w, TX_RESULT);
		tx_result_body(&w, t->e->now.anchor, t->e->now.end_height, NULL, 0);
		assert_int_equal(writer_end(&w, &early.len), ST_OK);
		assert_int_equal(town_try(t, &early), ST_THRESHOLD);
		town_block_one(t, town_layer(t, 0));
	}
	assert_int_equal(town_try(t, &early), ST_OK);
	town_finish(t);
	assert_counted(12);
	town_free(t);
}

/* --- refusals --------------------------------------------------------------------------------- */

static void a_layer_for_another_position_is_refused(void **state)
{
	struct town_tx good, bad;

	begin("", true, 12);
	vote_all(12, true);
	end_by(0x07);
	for (unsigned int layer = 0; layer < 3; layer++) {
		const uint8_t l = (uint8_t)layer;
		const unsigned int me = layer + 1;

		assert_int_equal(acts_try(t, town_layer_at(t, 0, 1, l, 1, 0, me)), ST_PHASE);
		assert_int_equal(acts_try(t, town_layer_at(t, 0, 0, l + 1, 1, 0, me)), ST_PHASE);
		assert_int_equal(acts_try(t, town_layer_at(t, 0, 0, l, 0, 0, me)), ST_TALLY);
		assert_int_equal(acts_try(t, town_layer_at(t, 0, 0, l, 1, 1, me)), ST_TALLY);
		assert_int_equal(acts_try(t, town_layer_at(t, 0, 0, l, 1, 0, me % 3 + 1)), ST_SIGNATURE);
		good = town_layer(t, 0);
		bad = town_tx_copy(&good);
		bad.wire[300] ^= 1;
		assert_int_equal(town_try(t, &bad), ST_SIGNATURE);
		town_tx_free(&bad);
		bad = town_tx_copy(&good);
		town_block_one(t, good);
		assert_int_equal(town_try(t, &bad), ST_PHASE);   /* twice */
		town_tx_free(&bad);
	}
	town_free(t);
}

static void an_invalid_ranking_number_is_refused(void **state)
{
	const uint8_t bytes[32] = { 7 };
	struct ballot_intent intent = { .blinding = bytes, .device = bytes };
	const struct manifest_style *style;
	struct ballot_locked *b;
	uint32_t number;

	begin("", false, 2);
	intent.credential = &t->voter[1];
	style = &t->m->styles[0];
	assert_int_equal(style->ciphertexts_len, 1);
	assert_int_equal(style->layout->groups[0].rule.each_max, RANKINGS - 1);
	vote(0, false, RANKINGS - 1);
	number = RANKINGS;
	assert_int_equal(ballot_lock(&b, t->setup, &intent, &number, 1), ST_RANGE);
	town_free(t);
}

/* --- contests that are not mixed -------------------------------------------------------------- */

static void a_withheld_contest_is_not_mixed(void **state)
{
	begin("\"publish_min\": 10, ", true, 12);
	for (uint32_t i = 0; i < 9; i++)
		vote(i, true, i);
	end_by(0x07);
	assert_int_equal(election_tally(t->e)->lists_len, 0);
	assert_int_equal(acts_try(t, town_mixers(t, 1, 0x07)), ST_PHASE);
	town_free(t);
}

static void a_cancelled_contest_is_not_mixed(void **state)
{
	begin("", true, 12);
	vote_all(12, true);
	t->e->now.called_off = 1 << 1;
	end_by(0x07);
	assert_int_equal(election_tally(t->e)->lists_len, 0);
	assert_int_equal(election_tally(t->e)->opened_len, 2);
	town_free(t);
}

/* Every bit of every ballot affects the digest that trustees decrypt. */
static void the_tally_digest_covers_every_ballot(void **state)
{
	const struct election_params *p;
	struct thdec_list *list;
	struct thdec d;
	uint8_t *pairs;

	begin("", false, 12);
	vote_all(12, false);
	end_by(0x07);
	p = election_params(t->e);
	assert_null(p->sums);
	d = (struct thdec){ .g = t->m->suite };
	memcpy(d.election_id, t->m->election_id, sizeof(d.election_id));
	list = election_tally(t->e)->lists;
	pairs = election_tally(t->e)->pairs;
	thdec_set_lists(&d, list, 1);
	assert_memory_equal(d.digest, p->opened, sizeof(d.digest));
	for (size_t i = 0; i < 12 * (size_t)MIX_CIPHERTEXT_BYTES; i++) {
		pairs[i] ^= (uint8_t)(1u << i % 8);
		thdec_set_lists(&d, list, 1);
		assert_memory_not_equal(d.digest, p->opened, sizeof(d.digest));
		pairs[i] ^= (uint8_t)(1u << i % 8);
	}
	params_unref(p);
	town_free(t);
}

/* Lists follow the order of the roll, and each fits into one transaction. */
static void many_ballots_are_mixed_in_several_lists(void **state)
{
	enum { ROLL = 9000, VOTED = 8193 };
	static uint8_t ballot[ROLL][MIX_CIPHERTEXT_BYTES];
	static struct tally_ballot ballots[ROLL];
	static const uint32_t LEN[] = { 2731, 2731, 2731 };
	struct tally_cells cells;
	struct tally *y;
	uint32_t next = 0;

	begin("", false, 1);
	assert_int_equal(tally_cells_init(&cells, t->m), ST_OK);
	cells.cells[0].ballots = VOTED;
	for (uint32_t i = 0, voted = 0; i < ROLL && voted < VOTED; i++) {
		if (i % 13 == 5)
			continue;                        /* did not vote */
		memcpy(ballot[i], &voted, sizeof(voted));
		ballots[i].ciphertexts = ballot[i];
		voted++;
	}
	assert_int_equal(tally_make(&y, &cells, 0, ballots, ROLL), ST_OK);
	assert_int_equal(y->lists_len, 3);
	for (uint32_t l = 0; l < 3; l++) {
		assert_int_equal(y->lists[l].list, l);
		assert_int_equal(y->lists[l].len, LEN[l]);
		for (uint32_t i = 0; i < LEN[l]; i++, next++)
			assert_memory_equal(y->lists[l].pairs + i * (size_t)MIX_CIPHERTEXT_BYTES, &next,
			                    sizeof(next));
	}
	tally_free(y);
	tally_cells_free(&cells);
	town_free(t);
}

/* A program that stops between two mix steps resumes from its serialised state. */
static void the_state_can_be_saved_between_layers(void **state)
{
	struct election *copy;
	struct marshal stream;
	FILE *f = tmpfile();

	assert_non_null(f);
	begin("", true, 12);
	vote_all(12, true);
	end_by(0x07);
	town_block_one(t, town_layer(t, 0));
	election_seal(t->e, election_height(t->e));   /* makes the blocks final */
	marshal_write(&stream, f);
	assert_int_equal(election_write(t->e, &stream), ST_OK);
	rewind(f);
	marshal_read(&stream, f);
	assert_int_equal(election_read(&copy, t->m, &stream), ST_OK);
	assert_int_equal(fclose(f), 0);
	election_free(t->e);
	t->e = copy;
	town_finish(t);
	assert_counted(12);
	town_free(t);
}

static void a_contest_without_ballots_has_a_result(void **state)
{
	begin("", true, 2);
	end_by(0x07);
	assert_int_equal(election_tally(t->e)->lists_len, 0);
	town_finish(t);
	assert_counted(0);
	town_free(t);
}

static void one_ballot_and_only_blank_ones_are_mixed(void **state)
{
	static const char all[] = "\"publish_min\": 1, ";

	for (uint32_t voters = 1; voters <= 2; voters++) {
		begin(all, false, voters);
		for (uint32_t i = 0; i < voters; i++)
			vote(i, false, voters == 1 ? 77 : 0);
		end_by(0x07);
		town_finish(t);
		assert_counted(voters);
		town_free(t);
	}
}

static int setup(void **state)
{
	prng_seed(&seed, "mixing");
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_council_is_mixed_and_one_trustee_disappears),
		cmocka_unit_test(a_result_waits_for_every_layer),
		cmocka_unit_test(a_layer_for_another_position_is_refused),
		cmocka_unit_test(an_invalid_ranking_number_is_refused),
		cmocka_unit_test(a_withheld_contest_is_not_mixed),
		cmocka_unit_test(a_cancelled_contest_is_not_mixed),
		cmocka_unit_test(the_tally_digest_covers_every_ballot),
		cmocka_unit_test(many_ballots_are_mixed_in_several_lists),
		cmocka_unit_test(the_state_can_be_saved_between_layers),
		cmocka_unit_test(a_contest_without_ballots_has_a_result),
		cmocka_unit_test(one_ballot_and_only_blank_ones_are_mixed),
	};

	return cmocka_run_group_tests(tests, setup, NULL);
}
