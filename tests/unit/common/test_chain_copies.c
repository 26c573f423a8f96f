/*
 * test_chain_copies.c: the USB workflow uses the newest valid copy of the chain, and stops if two
 * copies fork.
 */
#include "common/base/file.h"
#include "common/desk/motion.h"
#include "common/office/draft.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char PEOPLE[] =
	"title\tTown council\nofficer\tAnna\t\nserver\tBen\t\nserver\tNina\t\nserver\tOmar\t\n"
	"trustee\tRuth\t\ntrustee\tTom\t\ntrustee\tMina\t\nregistrar\tPiet\t\n\n{}";

static struct town *town;
static struct workspace d;
static struct fault fault;

/* Writes an archive to the USB drive. */
static void put_chain(const char *name)
{
	char path[LIMIT_PATH_BYTES];
	FILE *f;

	(void)snprintf(path, sizeof(path), "%s/kalpis/%s", scratch_folder(), name);
	f = fopen(path, "wb");
	assert_non_null(f);
	town_archive(town, f, town->m->quorum);
	assert_int_equal(fclose(f), 0);
}

static enum status open_again(void)
{
	uint8_t workflows[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];

	workspace_close(&d);
	fault = (struct fault){ .st = ST_OK };
	assert_int_equal(workspace_list(workflows, scratch_folder(), ""), 1);
	return workspace_open(&d, scratch_folder(), scratch_path("home"), workflows[0], &fault);
}

static int setup(void **state)
{
	town = acts_town(ACTS_TOWN, PHASE_COMMIT, 5, 4);
	assert_int_equal(workspace_begin(&d, transport_usb(scratch_folder()), scratch_path("home"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	assert_int_equal(workspace_add(&d, WORKFLOW_FILE_MANIFEST, town->m->bytes, town->m->len,
	                               &fault),
	                 ST_OK);
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	return 0;
}

static int teardown(void **state)
{
	workspace_close(&d);
	acts_town_free(town);
	scratch_remove();
	return 0;
}

static void the_newest_copy_replaces_the_older(void **state)
{
	put_chain("Copy of the election.kalpis");
	town_block_one(town, town_commit(town, 1));
	put_chain("election (1).kalpis");
	assert_int_equal(open_again(), ST_OK);
	assert_true(d.has_chain);
	assert_int_equal(d.chain.height, town->blocks - 1);
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	assert_int_equal(open_again(), ST_OK);
	assert_int_equal(d.chain.height, town->blocks - 1);
	assert_int_equal(d.files.chains_len, 2); /* one on the drive, one on the laptop */
}

static void a_truncated_newer_copy_is_harmless(void **state)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes;
	size_t len;

	town_block_one(town, town_commit(town, 1));
	put_chain("old.kalpis");
	town_block_one(town, town_commit(town, 2));
	put_chain("new.kalpis");
	(void)snprintf(path, sizeof(path), "%s/kalpis/new.kalpis", scratch_folder());
	assert_int_equal(file_read(path, &bytes, &len, 1 << 24), ST_OK);
	assert_int_equal(file_write(path, bytes, len / 2, FILE_REPLACE, FILE_PUBLIC), ST_OK);
	free(bytes);
	assert_int_equal(open_again(), ST_OK);
	assert_true(d.has_chain);
	assert_int_equal(d.chain.height, town->blocks - 2);
}

static void forked_copies_stop_the_workflow(void **state)
{
	struct block_header *last;

	town_block_one(town, town_commit(town, 1));
	put_chain("one.kalpis");
	last = &town->block[town->blocks - 1].header;
	last->time_min++;   /* the nodes have signed two blocks at one height */
	put_chain("other.kalpis");
	assert_int_equal(open_again(), ST_FORK);
	assert_non_null(strstr(fault.why, "one.kalpis"));
	assert_non_null(strstr(fault.why, "other.kalpis"));
	last->time_min--;
}

/* A proposal planted on the drive must not make anybody approve a phase change early. */
static void only_officials_proposals_are_offered(void **state)
{
	static uint8_t tx[4096];
	char text[LIMIT_LANGUAGES][32];
	const char *texts[LIMIT_LANGUAGES];
	struct draft_request request = { .texts = texts, .texts_len = town->m->languages_len };
	struct proposal p = { .tx = tx }, found;
	const struct person *trustee, *server;

	town_block_one(town, town_commit(town, 1));
	put_chain("election.kalpis");
	assert_int_equal(open_again(), ST_OK);
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	trustee = people_find(&d.people, PERSON_TRUSTEE, 1);
	server = people_find(&d.people, PERSON_SERVER, 1);
	assert_int_equal(act_propose(d.audit.election, TX_ADVANCE, tx, sizeof(tx), &p.tx_len), ST_OK);
	memcpy(p.election_id, d.manifest->election_id, sizeof(p.election_id));
	assert_int_equal(motion_add(&d, &p, &fault), ST_OK);   /* motion: a pending proposal */
	assert_false(motion_for(&found, &d, trustee));
	for (unsigned int i = 0; i < town->m->languages_len; i++) {
		(void)snprintf(text[i], sizeof(text[i]), "%s=No.", town->m->languages[i]);
		texts[i] = text[i];
	}
	assert_int_equal(draft_make(&p, tx, sizeof(tx), TX_CANCEL, &request, d.audit.election, &fault),
	                 ST_OK);
	assert_int_equal(motion_add(&d, &p, &fault), ST_OK);
	assert_true(motion_for(&found, &d, trustee));
	assert_int_equal(found.tx[0], TX_CANCEL);
	assert_int_equal(motion_approvals_needed(&d, &found), town->m->threshold);
	assert_false(motion_for(&found, &d, server));   /* nobody has agreed yet */
	/* A trustee who declines the proposal passes the drive to whoever has the next step. */
	d.me = *trustee;
	assert_int_equal(turn_next(&d)->role, PERSON_TRUSTEE);
	assert_int_equal(turn_next(&d)->number, 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_newest_copy_replaces_the_older, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(a_truncated_newer_copy_is_harmless, setup, teardown),
		cmocka_unit_test_setup_teardown(only_officials_proposals_are_offered, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(forked_copies_stop_the_workflow, setup,
		                                teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
