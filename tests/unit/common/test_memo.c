/*
 * test_memo.c: pending proposals on the USB drive may not conflict, and a withdrawn one stays
 * withdrawn on every laptop.
 */
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/office/current_card.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static const char PEOPLE[] =
	"title\tTown council\nofficer\tAnna\t\nserver\tBen\t\ntrustee\tRuth\t\nregistrar\tPiet\t\n\n{}";

static struct town *t;
static struct workspace d;
static struct fault fault;
static uint8_t which[WORKFLOW_ID_BYTES];

static void act_as(const char *laptop, enum person_role role)
{
	assert_int_equal(workspace_open(&d, scratch_folder(), scratch_path(laptop), which, &fault),
	                 ST_OK);
	assert_true(d.has_chain);
	d.me = *people_find(&d.people, role, 1);
}

static void save_and_close(void)
{
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	workspace_close(&d);
}

static int setup(void **state)
{
	FILE *f;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	assert_int_equal(workspace_begin(&d, transport_usb(scratch_folder()), scratch_path("piet"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	memcpy(which, d.files.workflow_id, sizeof(which));
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	assert_int_equal(workspace_add(&d, WORKFLOW_FILE_MANIFEST, t->m->bytes, t->m->len, &fault),
	                 ST_OK);
	save_and_close();
	f = fopen(scratch_path("kalpis/chain.kalpis"), "wb");
	assert_non_null(f);
	town_archive(t, f, 3);
	assert_int_equal(fclose(f), 0);
	return 0;
}

static int teardown(void **state)
{
	workspace_close(&d);
	acts_town_free(t);
	scratch_remove();
	return 0;
}

/* Proposes to replace the lost card at this place in the roll with a reserve card. */
static struct proposal replace(uint32_t place, const struct credential *reserve)
{
	static uint8_t tx[2][1024];
	static unsigned int at;
	struct roll_entry entry;
	struct proposal p;

	roll_at(election_roll(t->e), place, &entry);
	assert_int_equal(draft_card(&p, tx[at++ % 2], sizeof(tx[0]), t->e, entry.key,
	                            reserve->key_bytes, CARD_LOST, &fault), ST_OK);
	return p;
}

static void a_reserve_card_is_assigned_to_one_voter(void **state)
{
	struct credential one, other;
	struct proposal p;

	town_credential(t, &one);
	town_credential(t, &other);
	act_as("piet", PERSON_REGISTRAR);
	p = replace(1, &one);
	assert_false(motion_clashes(&d, &p));   /* motion: a pending proposal */
	assert_int_equal(motion_add(&d, &p, &fault), ST_OK);
	p = replace(2, &one);              /* the same reserve card */
	assert_true(motion_clashes(&d, &p));
	p = replace(1, &other);            /* the same card, twice */
	assert_true(motion_clashes(&d, &p));
	p = replace(2, &other);
	assert_false(motion_clashes(&d, &p));
}

static void a_withdrawn_proposal_does_not_return_from_another_laptop(void **state)
{
	struct credential one;
	struct proposal p;

	town_credential(t, &one);
	act_as("piet", PERSON_REGISTRAR);
	p = replace(1, &one);
	assert_int_equal(motion_add(&d, &p, &fault), ST_OK);
	save_and_close();
	act_as("anna", PERSON_OFFICER); /* she does not agree, and has a copy */
	assert_true(motion_waits(&d, TX_CARD_CHANGE));
	save_and_close();
	act_as("piet", PERSON_REGISTRAR);
	assert_int_equal(memo_withdraw(&d, &fault), ST_OK);
	assert_false(motion_waits(&d, TX_CARD_CHANGE));
	save_and_close();
	act_as("anna", PERSON_OFFICER);
	assert_false(motion_waits(&d, TX_CARD_CHANGE));
	save_and_close();
	act_as("piet", PERSON_REGISTRAR);
	assert_false(motion_waits(&d, TX_CARD_CHANGE));
}

/* The new proposal gets the file name of the withdrawn one, and one memo supersedes another. */
static void saving_twice_keeps_only_the_newest_files(void **state)
{
	struct credential one;
	struct proposal p;

	town_credential(t, &one);
	act_as("piet", PERSON_REGISTRAR);
	p = replace(1, &one);
	assert_int_equal(motion_add(&d, &p, &fault), ST_OK);
	save_and_close();
	for (uint32_t place = 2; place <= 3; place++) {
		act_as("piet", PERSON_REGISTRAR);
		assert_int_equal(memo_withdraw(&d, &fault), ST_OK);
		assert_int_equal(workspace_save(&d, &fault), ST_OK);
		p = replace(place, &one);
		assert_int_equal(motion_add(&d, &p, &fault), ST_OK);
		assert_int_equal(memo_set_cards(&d, true, &fault), ST_OK);
		save_and_close();
		act_as("anna", PERSON_OFFICER);
		assert_true(motion_waits(&d, TX_CARD_CHANGE));
		assert_true(memo_has_cards(&d));
		workspace_close(&d);
	}
}

/* A voter loses the card, and then its replacement. */
static void a_reserve_card_can_be_lost_as_well(void **state)
{
	static const unsigned int BOTH[] = { ACT_REGISTRAR, ACT_OFFICER, 0 };
	const size_t len = group_element_len(t->m->suite);
	struct credential one, other;
	struct roll_entry entry;
	struct proposal p;
	uint64_t print;
	FILE *f;

	town_credential(t, &one);
	town_credential(t, &other);
	roll_at(election_roll(t->e), 3, &entry);
	print = credential_fingerprint(t->m->election_id, entry.key, len);
	p = replace(3, &one);
	town_block_one(t, acts_sign(t, &p, BOTH));
	p = replace(3, &other);
	town_block_one(t, acts_sign(t, &p, BOTH));
	f = fopen(scratch_path("chain"), "wb");
	assert_non_null(f);
	town_archive(t, f, 3);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(office_current_card(&print, t->m, scratch_path("chain"), &fault), ST_OK);
	assert_true(print == credential_fingerprint(t->m->election_id, other.key_bytes, len));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define AT_DESK(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
		AT_DESK(a_reserve_card_is_assigned_to_one_voter),
		AT_DESK(a_withdrawn_proposal_does_not_return_from_another_laptop),
		AT_DESK(saving_twice_keeps_only_the_newest_files),
		AT_DESK(a_reserve_card_can_be_lost_as_well),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
