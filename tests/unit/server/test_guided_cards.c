/*
 * test_guided_cards.c: the registrar corrects the voter list in the USB workflow. A correction can
 * be refused or withdrawn, so no card is printed until it is on the chain.
 *
 * The user, the USB drive and the printer are faked with --wrap.
 */
#include "common/base/file.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "crypto/mem.h"
#include "tally-server/officer/guided/guided.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static const char PEOPLE[] =
	"title\tTown council\nofficer\tofficer\t\nserver\tBen\t\ntrustee\tTrustee 1\t\n"
	"registrar\tregistrar\t\n\n{}";

struct officer_options opt;

static struct town *t;
static struct workspace d;
static struct keyring s;
static struct fault fault;
static unsigned int printed, kept;   /* print runs; backups of the lists on the spare drive */

enum status __wrap_keyring_open(struct keyring *ring, const char *what_for, struct fault *f);
enum status __wrap_keyring_open(struct keyring *ring, const char *what_for, struct fault *f)
{
	(void)ring;
	(void)what_for;
	(void)f;
	return ST_OK;
}

enum status __wrap_keyring_consent(struct keyring *ring, struct fault *f);
enum status __wrap_keyring_consent(struct keyring *ring, struct fault *f)
{
	return __wrap_keyring_open(ring, "", f);
}

enum status __wrap_spare_put(const struct keyring *ring, const void *bytes, size_t len,
                             struct fault *f);
enum status __wrap_spare_put(const struct keyring *ring, const void *bytes, size_t len,
                             struct fault *f)
{
	(void)ring;
	(void)bytes;
	(void)f;
	assert_true(len > 0);
	kept++;
	return ST_OK;
}

enum status __wrap_workflow_save(struct workflow *m, struct fault *f);
enum status __wrap_workflow_save(struct workflow *m, struct fault *f)
{
	(void)m;
	return workspace_save(&d, f);
}

void __wrap_viewer_show(const char *what, const char *path);
void __wrap_viewer_show(const char *what, const char *path)
{
	(void)what;
	assert_true(file_is_there(path));
	assert_true(kept > 0);       /* the backup must precede any printing */
	printed++;
}

/* Types every keyword that is offered: "correct", "back" and "printed". */
enum status __wrap_answer_word(bool *is_typed, const char *question, ...);
enum status __wrap_answer_word(bool *is_typed, const char *question, ...)
{
	*is_typed = strstr(question, "[voter]") == NULL;
	return ST_OK;
}

static void put(const char *path, const char *text)
{
	assert_int_equal(file_write(scratch_path(path), text, strlen(text), FILE_REPLACE,
	                            FILE_PRIVATE), ST_OK);
}

/* Copies the current chain to the drive. */
static void take_chain(void)
{
	const char *path = scratch_path("newest");
	FILE *f = fopen(path, "wb");

	assert_non_null(f);
	town_archive(t, f, 3);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(workspace_take_chain(&d, path, &fault), ST_OK);
}

/* Writes the list of the cards that were issued with the first roll, numbered 1 to 8. */
static void put_issued(void)
{
	char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES], print[CREDENTIAL_FINGERPRINT_TEXT];
	FILE *f;

	assert_int_equal(file_join(folder, sizeof(folder), d.home, "voters"), ST_OK);
	assert_int_equal(file_make_folder(folder, FILE_PRIVATE), ST_OK);
	assert_int_equal(file_join(path, sizeof(path), folder, "issued.txt"), ST_OK);
	f = fopen(path, "wb");
	assert_non_null(f);
	for (uint32_t i = 0; i < t->voters; i++) {
		credential_fingerprint_format(print, credential_fingerprint(
			t->m->election_id, t->voter[i].key_bytes, group_element_len(t->m->suite)));
		assert_true(fprintf(f, "%s %s 1 %u\n", print, i < 4 ? "n" : "s", i + 1) > 0);
	}
	assert_int_equal(fclose(f), 0);
}

static int setup(void **state)
{
	uint8_t which[WORKFLOW_ID_BYTES];

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 4, 4);
	assert_int_equal(workspace_begin(&d, transport_usb(scratch_folder()), scratch_path("home"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	memcpy(which, d.files.workflow_id, sizeof(which));
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	assert_int_equal(workspace_add(&d, WORKFLOW_FILE_MANIFEST, t->m->bytes, t->m->len, &fault),
	                 ST_OK);
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	workspace_close(&d);
	assert_int_equal(workspace_open(&d, scratch_folder(), scratch_path("home"), which, &fault),
	                 ST_OK);
	d.me = *people_find(&d.people, PERSON_REGISTRAR, 1);
	take_chain();
	put_issued();
	s = (struct keyring){ .workspace = &d,
		                  .is_open = true,
		                  .key = mem_secret_alloc(sizeof(*s.key)) };
	assert_non_null(s.key);
	memcpy(s.key->sign_seed, t->registrar.bytes, sizeof(s.key->sign_seed));
	printed = kept = 0;
	return 0;
}

static int teardown(void **state)
{
	mem_secret_free(s.key);
	workspace_close(&d);
	acts_town_free(t);
	scratch_remove();
	return 0;
}

static void type_list(const char *last)
{
	char list[256], typed[SCRATCH_PATH_BYTES + 1];

	(void)snprintf(list, sizeof(list), "No;District;Weight\n1;n;1\n2;n;1\n3;n;1\n4;n;1\n5;s;1\n"
	               "6;s;1\n7;s;1\n%s;s;1\n", last);
	put("list.csv", list);
	(void)snprintf(typed, sizeof(typed), "%s\n", scratch_path("list.csv"));
	put("typed", typed);
	assert_non_null(freopen(scratch_path("typed"), "re", stdin));
}

/* Number 8 has left, and another has come. */
static void correct(const char *last)
{
	type_list(last);
	assert_int_equal(guided_correct_roll(&s, &fault), ST_OK);
}

/* Starts after the key ceremony, with an empty roll. */
static int setup_first(void **state)
{
	assert_int_equal(setup(state), 0);
	acts_town_free(t);
	workspace_close(&d);
	scratch_remove();
	t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	town_ceremony(t, town_everyone(t));
	assert_int_equal(workspace_begin(&d, transport_usb(scratch_folder()), scratch_path("home"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	d.me = *people_find(&d.people, PERSON_REGISTRAR, 1);
	d.manifest = t->m;
	take_chain();
	memcpy(s.key->sign_seed, t->registrar.bytes, sizeof(s.key->sign_seed));
	return 0;
}

static int teardown_first(void **state)
{
	d.manifest = NULL;               /* borrowed from the test election */
	return teardown(state);
}

static void the_first_cards_are_printed_when_list_and_copy_are_safe(void **state)
{
	assert_true(turn_lacks_roll(&d));
	type_list("8");
	assert_int_equal(guided_enrol(&s, &fault), ST_OK);
	assert_int_equal(printed, 1);
	assert_true(motion_waits(&d, TX_ROLL));   /* motion: a pending proposal */
	assert_false(turn_lacks_roll(&d));
	assert_false(memo_has_cards(&d));   /* no cards are waiting to be printed */
}

static void new_cards_are_printed_when_the_correction_is_in_the_election(void **state)
{
	static const unsigned int OFFICER[] = { ACT_OFFICER, 0 };
	struct proposal p;

	correct("9");
	assert_int_equal(printed, 0);
	assert_true(memo_has_cards(&d));
	assert_true(motion_of(&p, &d, PERSON_REGISTRAR));
	assert_false(turn_awaits(&d, &d.me));
	town_block_one(t, acts_sign(t, &p, OFFICER));
	take_chain();
	assert_true(turn_awaits(&d, &d.me)); /* the drive comes back for the cards */
	assert_int_equal(guided_cards(&s, &fault), ST_OK);
	assert_int_equal(printed, 1);
	assert_false(memo_has_cards(&d));
	assert_false(turn_awaits(&d, &d.me));
}

/* The officer has refused the correction. It blocks nothing, and has left no cards. */
static void a_refused_correction_can_be_replaced(void **state)
{
	struct proposal p, next;

	correct("9");
	assert_true(motion_of(&p, &d, PERSON_REGISTRAR));
	correct("10");
	assert_int_equal(printed, 0);
	assert_int_equal(guided_folders(&d), 2); /* the first roll's, and one correction's */
	assert_true(motion_of(&next, &d, PERSON_REGISTRAR));
	assert_true(next.tx_len != p.tx_len || memcmp(next.tx, p.tx, p.tx_len) != 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define AT_DESK(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
		cmocka_unit_test_setup_teardown(
			the_first_cards_are_printed_when_list_and_copy_are_safe, setup_first, teardown_first),
		AT_DESK(new_cards_are_printed_when_the_correction_is_in_the_election),
		AT_DESK(a_refused_correction_can_be_replaced),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
