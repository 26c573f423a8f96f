/*
 * test_remote_voting_rules.c: the rules of the chain that format 4 adds, on elections in memory
 * (docs/spec/protocol.md 7.18 to 7.23; ranked.md 2.8, 6.2, 6.5).
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */

#include "common/base/marshal.h"
#include "common/define/derived_keys.h"
#include "common/ledger/amend.h"
#include "common/office/ready.h"
#include "common/rules/mixing.h"
#include "common/rules/state.h"
#include "crypto/group/shamir.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TRUSTEES = 5, CLOSES = 29001000, FINISH = 30, ADA = 1, ALAN = 42 };

#define OPTION(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"
#define ORIGIN "https://vote.example.org"
#define AUTOMATIC "\"closes\": 29001000, \"closing\": \"automatic\", "

static const char DEFINITION[] =
	"{\"format\": %u, \"title\": {\"en\": \"Test\"}, \"languages\": [\"en\"], \"threshold\": 3, %s"
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\", \"t5.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", \"publish_min\": 1, "
	"\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"board\"]}], "
	"\"contests\": [{\"id\": \"board\", \"type\": \"ranked\", \"rule\": \"stv\", \"ranks\": 4, "
	"\"title\": {\"en\": \"Board\"}, \"options\": [" OPTION("ada") ", " OPTION("alan") ", "
	OPTION("c") ", " OPTION("d") ", " OPTION("e") "%s]}]}";
static const char LATE[] = "\"card_changes\": {\"added\": 2}, ";
static const char REMOTE[] =
	"\"remote\": {\"gateways\": [\"" ORIGIN "\"], \"help\": {\"en\": \"Ask.\"}}, ";
static const unsigned int OFFICIALS[] = { ACT_REGISTRAR, ACT_OFFICER, 0 };

static struct town town, *t = &town;

static void make_key(unsigned int format, const char *more, trustee_set present)
{
	char text[sizeof(DEFINITION) + 256];

	(void)snprintf(text, sizeof(text), DEFINITION, format, more, "");
	town_new(t, TRUSTEES, text);
	town_ceremony(t, present);
}

/* Frees the list. */
static bool has_line(struct ready *list, enum ready_colour colour, const char *text)
{
	bool found = false;

	for (size_t i = 0; i < list->count; i++)
		found |= list->lines[i].colour == colour && strstr(list->lines[i].text, text) != NULL;
	ready_free(list);
	return found;
}

static bool checklist_has(enum tx_type step, enum ready_colour colour, const char *text)
{
	struct ready list;

	assert_int_equal(ready_make(&list, t->e, step), ST_OK);
	return has_line(&list, colour, text);
}

static void vote(uint32_t voter, uint32_t ranking)
{
	town_block_one(t, town_ballot(t, voter, 0, &ranking, 1));
}

/* Two voters leave Ada and Alan tied: ADA and ALAN number the rankings of just that name. */
static void open_and_vote(unsigned int format, const char *more, trustee_set present)
{
	make_key(format, more, present);
	town_enrol(t, NULL, NULL, 3);
	town_open(t);
	vote(0, ADA);
	vote(1, ALAN);
}

/* An `end` that names kiosk 0, or none. */
static struct town_tx end_of(bool names_kiosk, trustee_set by)
{
	static const uint16_t kiosks[] = { 0 };
	uint8_t body[64];
	struct writer w;
	size_t len;

	writer_init(&w, body, sizeof(body));
	tx_begin(&w, TX_END);
	tx_step_body(&w, t->e->now.anchor);
	tx_end_kiosks(&w, kiosks, names_kiosk ? 1 : 0);
	assert_int_equal(writer_end(&w, &len), ST_OK);
	return town_cosign(t, body, len, by);
}

static void close_and_end(void)
{
	town_block_one(t, town_phase(t, TX_CLOSE, 0x07));
	town_block_one(t, acts_closing(t, NULL, 0));
	town_block_one(t, end_of(false, 0x07));
}

/* --- named mixers ---------------------------------------------------------------------------- */

/* Trustee 1 stalls.  2, 3 and 4 approve a new turn; 1 swaps its own signature in. */
static void a_trustee_cannot_sign_itself_into_a_turn(void **state)
{
	open_and_vote(3, "", 0x1f);
	close_and_end();
	town_block_one(t, town_mixers(t, 1, 0x07));
	assert_int_equal(mixing_next(t->e->now.params), 1);   /* format 3 keeps this weakness */
	town_free(t);

	open_and_vote(4, "", 0x1f);
	close_and_end();
	assert_int_equal(mixing_suggest(t->e->now.params), 0x0e);
	assert_int_equal(acts_try(t, town_named_mixers(t, 1, 0x0e, 0x07)), ST_THRESHOLD);
	assert_int_equal(acts_try(t, town_named_mixers(t, 1, 0x06, 0x0e)), ST_THRESHOLD);
	assert_int_equal(acts_try(t, town_named_mixers(t, 1, 0x1e, 0x1e)), ST_THRESHOLD);
	assert_int_equal(acts_try(t, town_named_mixers(t, 1, 0x26, 0x0e)), ST_THRESHOLD);
	assert_int_not_equal(acts_try(t, town_mixers(t, 1, 0x0e)), ST_OK);
	town_block_one(t, town_named_mixers(t, 1, 0x0e, 0x0f));
	assert_int_equal(t->e->now.mixing.is.members, 0x0e);
	assert_int_equal(mixing_suggest(t->e->now.params), 0x1c);   /* if 2 stalls as well */
	town_finish(t);
	town_free(t);
}

/* --- the order of the lists ------------------------------------------------------------------ */

/* A registrar puts its target at place 0, and its own voters at the places after it. */
static void neighbours_on_the_roll_are_spread_over_the_lists(void **state)
{
	enum { VOTED = 4098, HALF = VOTED / 2 };
	static uint8_t ballot[VOTED][MIX_CIPHERTEXT_BYTES];
	static struct tally_ballot ballots[VOTED];
	const uint8_t roots[2][32] = { { 1 }, { 2 } };
	struct tally *sorted[2];
	struct tally_cells cells;

	make_key(4, "", 0x1f);
	assert_int_equal(tally_cells_init(&cells, t->m), ST_OK);
	cells.cells[0].ballots = VOTED;
	for (uint32_t i = 0; i < VOTED; i++) {
		memcpy(ballot[i], &i, sizeof(i));
		ballots[i].ciphertexts = ballot[i];
	}
	for (size_t k = 0; k < 2; k++) {
		uint32_t from_first_half = 0, place;

		assert_int_equal(tally_make_sorted(&sorted[k], &cells, 0, ballots, VOTED, roots[k]), ST_OK);
		assert_int_equal(sorted[k]->lists[0].len, HALF);
		for (size_t i = 0; i < HALF; i++) {
			memcpy(&place, sorted[k]->lists[0].pairs + i * MIX_CIPHERTEXT_BYTES, sizeof(place));
			from_first_half += place < HALF;
		}
		assert_in_range(from_first_half, HALF / 2 - 200, HALF / 2 + 200);   /* 12 sigma */
	}
	assert_memory_not_equal(sorted[0]->digest, sorted[1]->digest, sizeof(sorted[0]->digest));
	tally_free(sorted[0]);
	tally_free(sorted[1]);
	tally_cells_free(&cells);
	town_free(t);
}

/* --- the lot --------------------------------------------------------------------------------- */

/* The secret key times the lot's base point, from the shares of trustees 3, 4 and 5. */
static void expected_seed(uint8_t out[static 32])
{
	static const uint8_t who[] = { 3, 4, 5 };
	const struct group *g = t->m->suite;
	struct scalar lambda[3], x;
	struct element c;

	assert_int_equal(shamir_lagrange(g, lambda, who, 3), ST_OK);
	group_scalar_zero(g, &x);
	for (size_t i = 0; i < 3; i++) {
		group_scalar_mul(g, &lambda[i], &lambda[i], &t->share[who[i] - 1]);
		group_scalar_add(g, &x, &x, &lambda[i]);
	}
	assert_int_equal(derived_lot_base(&c, t->m), ST_OK);
	group_mul(g, &c, &c, &x);
	group_encode(g, out, &c);
}

static void the_lot_is_unknown_until_t_trustees_decrypt(void **state)
{
	uint8_t expected[32];
	const uint8_t *seed;
	uint64_t counts[1];
	uint32_t len;
	size_t seed_len;

	open_and_vote(4, "", 0x1f);
	close_and_end();
	town_mix(t);
	for (unsigned int i = 1; i <= 3; i++) {
		assert_int_equal(election_combine(t->e, counts, 1, &len), ST_THRESHOLD);
		town_block_one(t, town_share(t, i));
	}
	town_block_one(t, town_result(t, 0));
	expected_seed(expected);
	seed = election_lot_seed(t->e, &seed_len);
	assert_int_equal(seed_len, sizeof(expected));
	assert_memory_equal(seed, expected, sizeof(expected));
	town_free(t);
}

static void without_ballots_no_lot_is_decrypted(void **state)
{
	make_key(4, "", 0x1f);
	town_enrol(t, NULL, NULL, 1);
	town_open(t);
	close_and_end();
	assert_int_equal(election_tally(t->e)->opened_len, 0);
	town_block_one(t, town_result(t, 0));
	town_free(t);
}

/* --- automatic closing ----------------------------------------------------------------------- */

static void nodes_close_and_end_at_the_signed_hours(void **state)
{
	open_and_vote(4, "\"rehearsal\": true, " AUTOMATIC, 0x1d);   /* trustee 2 is excluded */
	t->minutes = CLOSES - 1;
	assert_int_equal(acts_try(t, town_phase(t, TX_CLOSE, 0)), ST_EARLY);
	t->minutes = CLOSES;
	assert_int_equal(acts_try(t, town_phase(t, TX_CLOSE, 0x1d)), ST_FORMAT);
	town_block_one(t, town_phase(t, TX_CLOSE, 0));
	town_block_one(t, acts_closing(t, NULL, 0));
	t->minutes = CLOSES + FINISH - 1;
	assert_int_equal(acts_try(t, end_of(false, 0)), ST_EARLY);
	t->minutes = CLOSES + FINISH;
	assert_int_equal(acts_try(t, end_of(false, 0x1d)), ST_FORMAT);
	town_block_one(t, end_of(false, 0));
	assert_int_equal(t->e->now.mixing.is.members, 0x0d);
	town_finish(t);
	town_free(t);
}

static void only_trustees_give_up_on_a_device_that_owes_ballots(void **state)
{
	open_and_vote(4, AUTOMATIC, 0x1f);
	t->minutes = CLOSES + FINISH;   /* the nodes were down until now */
	town_block_one(t, town_phase(t, TX_CLOSE, 0));
	assert_int_equal(acts_try(t, end_of(false, 0)), ST_OWING);
	assert_int_equal(acts_try(t, end_of(true, 0)), ST_THRESHOLD);
	town_block_one(t, end_of(true, 0x1c));
	assert_int_equal(t->e->now.mixing.is.members, 0x1c);
	town_free(t);
}

static void without_automatic_closing_steps_need_signatures(void **state)
{
	open_and_vote(4, "\"closes\": 29001000, ", 0x1f);
	t->minutes = CLOSES + FINISH;
	assert_int_equal(acts_try(t, town_phase(t, TX_CLOSE, 0)), ST_THRESHOLD);
	town_block_one(t, town_phase(t, TX_CLOSE, 0x07));
	town_block_one(t, acts_closing(t, NULL, 0));
	assert_int_equal(acts_try(t, end_of(false, 0)), ST_THRESHOLD);
	town_free(t);
}

/* --- late voters ----------------------------------------------------------------------------- */

/* Gives the place of old_key to a new card, that of this voter. */
static struct town_tx change(const uint8_t *old_key, uint32_t voter, enum card_reason reason)
{
	struct proposal p = { .by_len = 0 };
	uint8_t body[256], old[MANIFEST_VACANT_KEY_BYTES];
	struct writer w;

	memcpy(old, old_key, sizeof(old));
	town_credential(t, &t->voter[voter]);
	writer_init(&w, body, sizeof(body));
	tx_begin(&w, TX_CARD_CHANGE);
	amend_card_body(&w, &(struct amend_card){
		.place = roll_find(election_roll(t->e), old), .old_key = old, .old_len = sizeof(old),
		.new_key = t->voter[voter].key_bytes, .new_len = sizeof(old), .reason = (uint8_t)reason });
	assert_int_equal(writer_end(&w, &p.tx_len), ST_OK);
	p.tx = body;
	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	return acts_sign(t, &p, OFFICIALS);
}

static void assert_turnout(uint32_t voters, uint32_t given, uint32_t voted)
{
	struct election_late_voters late;
	struct state_summary sum;

	election_summary(t->e, &sum);
	election_late_voters(t->e, &late);
	assert_int_equal(sum.roll_count, 5);
	assert_int_equal(sum.voters, voters);
	assert_int_equal(sum.voters_weight, voters);
	assert_int_equal(late.places, 2);
	assert_int_equal(late.given, given);
	assert_int_equal(late.voted, voted);
}

static void reload_state(void)
{
	struct election *copy;
	struct marshal stream;
	FILE *f = tmpfile();

	assert_non_null(f);
	election_seal(t->e, election_height(t->e));   /* makes the blocks final */
	marshal_write(&stream, f);
	assert_int_equal(election_write(t->e, &stream), ST_OK);
	assert_int_equal(fseek(f, 0, SEEK_SET), 0);
	marshal_read(&stream, f);
	assert_int_equal(election_read(&copy, t->m, &stream), ST_OK);
	assert_int_equal(fclose(f), 0);
	election_free(t->e);
	t->e = copy;
}

static void a_late_voter_takes_a_vacant_place(void **state)
{
	open_and_vote(4, LATE, 0x1f);
	assert_turnout(3, 0, 0);
	assert_false(checklist_has(TX_CLOSE, READY_NOTE, "late voters"));
	assert_int_equal(acts_try(t, change(t->m->vacant_keys, 3, CARD_LOST)), ST_FORMAT);
	assert_int_equal(acts_try(t, change(t->voter[2].key_bytes, 3, CARD_ADDED)), ST_FORMAT);
	town_block_one(t, change(t->m->vacant_keys, 3, CARD_ADDED));
	assert_turnout(4, 1, 0);
	town_block_one(t, change(t->voter[3].key_bytes, 3, CARD_LOST));   /* still a late voter */
	vote(3, ADA);
	assert_turnout(4, 1, 1);
	assert_true(checklist_has(TX_CLOSE, READY_NOTE, "late voters: 1 added, of whom 1 voted"));
	reload_state();
	assert_turnout(4, 1, 1);
	town_free(t);
}

static struct town_tx correct_roll(const struct draft_change *change_of)
{
	struct fault fault = { 0 };
	struct proposal p;
	struct roll *next;
	uint8_t body[512];

	assert_int_equal(draft_roll(&p, body, sizeof(body), &next, election_roll(t->e), change_of,
	                            &fault), ST_OK);
	roll_free(next);
	return acts_sign(t, &p, OFFICIALS);
}

static void the_polls_open_only_with_every_vacant_place(void **state)
{
	uint8_t missing[MANIFEST_VACANT_KEY_BYTES + 6];
	struct writer w;

	make_key(4, LATE, 0x1f);
	t->vacant_left_out = 1;
	town_enrol(t, NULL, NULL, 3);
	t->vacant_left_out = 0;
	assert_int_equal(acts_try(t, town_phase(t, TX_OPEN, 0x07)), ST_ROLL);
	assert_true(checklist_has(TX_OPEN, READY_RED, "lacks 1 of the 2 vacant places"));
	assert_int_equal(acts_try(t, correct_roll(&(struct draft_change){
		.struck = t->m->vacant_keys, .struck_count = 1 })), ST_ROLL);
	writer_init(&w, missing, sizeof(missing));
	roll_entry_write(&w, t->m->suite, &(struct roll_entry){
		.key = t->m->vacant_keys + MANIFEST_VACANT_KEY_BYTES, .weight = 1 });
	town_block_one(t, correct_roll(&(struct draft_change){ .added = missing, .added_count = 1 }));
	assert_false(checklist_has(TX_OPEN, READY_RED, "vacant places"));
	assert_true(checklist_has(TX_OPEN, READY_NOTE, "vacant places for late voters: 2"));
	town_open(t);
	town_free(t);
}

/* --- the checklist --------------------------------------------------------------------------- */

/* Keys do not matter to the checklist, so the town's roll is stretched with copies of one entry. */
static bool warns_about_lists(uint32_t voters)
{
	struct roll roll = *election_roll(t->e);
	struct ready list;

	roll.count = voters;
	roll.entries = calloc(voters, roll.entry_len);
	assert_non_null(roll.entries);
	for (uint32_t i = 0; i < voters; i++)
		memcpy(roll.entries + i * roll.entry_len, election_roll(t->e)->entries, roll.entry_len);
	assert_int_equal(ready_make_roll(&list, &roll), ST_OK);
	free(roll.entries);
	return has_line(&list, READY_NOTE, "the registrar can choose who shares a list");
}

static void the_checklist_warns_about_stv_in_format_3_only(void **state)
{
	char text[sizeof(DEFINITION) + 256];

	for (unsigned int format = 3; format <= 4; format++) {
		(void)snprintf(text, sizeof(text), DEFINITION, format, "",
		               ", {\"id\": \"f\", \"name\": {\"en\": \"f\"}, \"spare\": true}");
		town_new(t, TRUSTEES, text);
		town_ceremony(t, 0x1f);
		town_enrol(t, NULL, NULL, 3);
		assert_int_equal(checklist_has(TX_OPEN, READY_NOTE, "which would win a tie"), format == 3);
		assert_int_equal(warns_about_lists(LIMIT_MIX_LIST + 1), format == 3);
		assert_false(warns_about_lists(LIMIT_MIX_LIST));
		assert_true(checklist_has(TX_OPEN, READY_NOTE, "only if 4 of the 5 nodes cosign"));
		town_free(t);
	}
}

/* --- gateways -------------------------------------------------------------------------------- */

static void a_gateway_is_named_in_the_manifest_and_has_no_audits(void **state)
{
	const uint32_t ranking = ADA;
	struct params_device device;

	make_key(4, REMOTE, 0x1f);
	assert_int_equal(acts_try(t, town_labelled_device(t, 0, ORIGIN "/")), ST_ROLE);
	assert_int_equal(acts_try(t, town_labelled_device(t, 0, "http://vote.example.org")), ST_ROLE);
	assert_int_equal(acts_try(t, town_labelled_device(t, 0, "Office")), ST_OK);
	town_block_one(t, town_labelled_device(t, 0, ORIGIN));
	assert_int_equal(election_device(t->e, 0, &device), ST_OK);
	assert_true(device.is_gateway);
	town_block_one(t, town_roll(t, NULL, NULL, 1));
	town_open(t);
	town_block_one(t, town_phase(t, TX_CLOSE, 0x07));
	assert_int_equal(acts_try(t, town_test(t, 0, 0, &ranking, 1)), ST_ROLE);
	town_free(t);
}

static void a_web_address_is_an_ordinary_label_before_format_4(void **state)
{
	for (unsigned int format = 3; format <= 4; format++) {
		make_key(format, "", 0x1f);
		assert_int_equal(acts_try(t, town_labelled_device(t, 0, ORIGIN)),
		                 format == 3 ? ST_OK : ST_ROLE);
		town_free(t);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_trustee_cannot_sign_itself_into_a_turn),
		cmocka_unit_test(neighbours_on_the_roll_are_spread_over_the_lists),
		cmocka_unit_test(the_lot_is_unknown_until_t_trustees_decrypt),
		cmocka_unit_test(without_ballots_no_lot_is_decrypted),
		cmocka_unit_test(nodes_close_and_end_at_the_signed_hours),
		cmocka_unit_test(only_trustees_give_up_on_a_device_that_owes_ballots),
		cmocka_unit_test(without_automatic_closing_steps_need_signatures),
		cmocka_unit_test(a_late_voter_takes_a_vacant_place),
		cmocka_unit_test(the_polls_open_only_with_every_vacant_place),
		cmocka_unit_test(the_checklist_warns_about_stv_in_format_3_only),
		cmocka_unit_test(a_gateway_is_named_in_the_manifest_and_has_no_audits),
		cmocka_unit_test(a_web_address_is_an_ordinary_label_before_format_4),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
