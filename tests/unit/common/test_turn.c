/*
 * test_turn.c: who gets the USB drive next, from the first key to the first signature.
 * After that, the chain decides (test_due.c).
 */
#include "common/desk/workspace.h"
#include "common/wire/pubfile.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static const char PEOPLE[] =
	"title\tTown council\nofficer\tAnna\t\nserver\tBen\t\nserver\tNina\t\ntrustee\tRuth\t\n"
	"trustee\tTom\t\nregistrar\tPiet\t\n\n{}";

static struct workspace d;
static struct fault fault;

/* Adds this person's file, and returns the name of the next person. */
static const char *after(enum person_role role, unsigned int number, enum workflow_file_kind kind)
{
	const struct person *next;

	d.me = *people_find(&d.people, role, number);
	assert_int_equal(workspace_add(&d, kind, "x", 1, &fault), ST_OK);
	next = turn_next(&d);
	return next == NULL ? "" : next->name;
}

static void the_drive_goes_to_whoever_has_something_to_do(void **state)
{
	assert_int_equal(workspace_begin(&d, transport_usb(scratch_folder()), scratch_path("home"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	assert_int_equal(turn_step(&d), 1);
	assert_string_equal(after(PERSON_OFFICER, 1, WORKFLOW_FILE_CARD), "Ben");
	assert_string_equal(after(PERSON_SERVER, 1, WORKFLOW_FILE_SERVER), "Nina");
	assert_string_equal(after(PERSON_SERVER, 2, WORKFLOW_FILE_SERVER), "Ruth");
	/* People may act in any order, and anybody who was skipped is named next. */
	assert_string_equal(after(PERSON_REGISTRAR, 1, WORKFLOW_FILE_CARD), "Ruth");
	assert_string_equal(after(PERSON_TRUSTEE, 2, WORKFLOW_FILE_CARD), "Ruth");
	assert_string_equal(after(PERSON_TRUSTEE, 1, WORKFLOW_FILE_CARD), "Anna");
	assert_true(turn_awaits(&d, people_find(&d.people, PERSON_OFFICER, 1)));
	workspace_close(&d);
	scratch_remove();
}

/* A trustee who has lost the key is told whether the others are enough. */
static void remaining_trustees_are_counted_from_the_chain(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	struct workspace mine = { .manifest = t->m, .me = { .role = PERSON_TRUSTEE, .number = 1 } };

	assert_int_equal(turn_other_trustees(&mine), 2);
	town_block_one(t, town_commit(t, 1));
	town_block_one(t, town_commit(t, 2));
	t->minutes += t->m->dkg_min_minutes;
	town_block_one(t, town_phase(t, TX_ADVANCE, 0x3));   /* trustee 3 does not come */
	mine.has_chain = true;
	mine.audit.election = t->e;
	mine.params = election_params(t->e);
	assert_int_equal(turn_other_trustees(&mine), 1);
	params_unref(mine.params);
	acts_town_free(t);
}

/* The manifest has the address and key of each trustee's server. */
static void a_server_at_the_address_of_another_has_moved(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	struct held_file item = { .is = { .kind = WORKFLOW_FILE_SERVER, .role = PERSON_SERVER } };
	struct workspace mine = { .manifest = t->m, .files = { .items = &item, .count = 1 } };
	const struct card *card = &t->m->trustees[1];
	struct pubfile keys = { .is_kiosk = false };
	char text[ADDRESS_TEXT_MAX + 1 + PUBFILE_TEXT_MAX];
	size_t len;

	memcpy(keys.signing, card->node_key, sizeof(keys.signing));
	memcpy(keys.checkpoint, card->checkpoint_key, sizeof(keys.checkpoint));
	memcpy(keys.transport, card->curve_key, sizeof(keys.transport));
	address_format(text, &card->address);
	len = strlen(text);
	text[len++] = '\n';
	assert_int_equal(pubfile_format(&keys, text + len, PUBFILE_TEXT_MAX, &len), ST_OK);
	item.is.bytes = (const uint8_t *)text;
	item.is.len = strlen(text);
	item.is.number = 2;
	assert_false(turn_has_moved(&mine, 2));
	item.is.number = 1;
	assert_true(turn_has_moved(&mine, 1));
	acts_town_free(t);
}

static void an_unconfirmed_trustee_is_not_awaited_for_ever(void **state)
{
	const struct person late = { .role = PERSON_TRUSTEE, .number = 3 };
	const struct person other = { .role = PERSON_TRUSTEE, .number = 1 };
	struct workspace mine = { .has_chain = true,
		                      .due = { .act = DUE_OPEN, .lists = 0x4, .need = 1 } };

	assert_true(turn_awaits_list(&mine, &late));
	assert_false(turn_awaits_list(&mine, &other));
	mine.due.need = 0;                     /* enough have agreed to open */
	assert_false(turn_awaits_list(&mine, &late));
}

/* Four trustees, of whom three open the polls; the first does not agree, and the last comes
 * late. */
static void one_who_does_not_agree_sends_the_drive_to_the_others(void **state)
{
	static const char FOUR[] =
		"title\tTown council\nofficer\tAnna\t\nserver\tBen\t\nserver\tNina\t\nserver\tOmar\t\n"
		"server\tEva\t\ntrustee\tRuth\t\ntrustee\tTom\t\ntrustee\tMina\t\ntrustee\tKarl\t\n"
		"registrar\tPiet\t\n\n{}";
	struct workspace mine = { .has_chain = true,
		                      .due = { .act = DUE_CLOSE, .by = 0xf, .need = 3 } };

	assert_int_equal(people_read(&mine.people, FOUR, sizeof(FOUR) - 1), ST_OK);
	mine.me = *people_find(&mine.people, PERSON_TRUSTEE, 1);
	assert_int_equal(turn_trustees_needed(&mine), 3);
	assert_true(turn_goes_on_without_me(&mine));
	mine.due.by = 0x7;                     /* Karl was excluded: all three are needed */
	assert_false(turn_goes_on_without_me(&mine));
	mine.due.act = DUE_DEAL;               /* every trustee must deal */
	mine.due.by = 0xf;
	assert_int_equal(turn_trustees_needed(&mine), 0);
	assert_false(turn_goes_on_without_me(&mine));
	people_free(&mine.people);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(remaining_trustees_are_counted_from_the_chain),
		cmocka_unit_test(a_server_at_the_address_of_another_has_moved),
		cmocka_unit_test(an_unconfirmed_trustee_is_not_awaited_for_ever),
		cmocka_unit_test(one_who_does_not_agree_sends_the_drive_to_the_others),
		cmocka_unit_test(the_drive_goes_to_whoever_has_something_to_do),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
