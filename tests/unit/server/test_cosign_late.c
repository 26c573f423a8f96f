/*
 * test_cosign_late.c: a node vouches for the result also when others have reported something since
 * (protocol.md 9.4): else one report, sent in time, would keep it silent for ever.
 */
#include "tally-server/node/node.h"

#include "common/base/alloc.h"
#include "tests/unit/lib/signer_thread.h"
#include "tests/unit/lib/chainlet.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/reports.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"

#include <stdlib.h>
#include <string.h>

static const char *const WORDS[] = { "It rains.", "It still rains.", "It is dry." };
enum { REPORTS = sizeof(WORDS) / sizeof(WORDS[0]) };

static struct town town;

/* Nobody else is there. */
uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes,
                               size_t len);
uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes,
                               size_t len)
{
	(void)l;
	(void)lane;
	(void)bytes;
	(void)len;
	return 0;
}

static void finish(void)
{
	static char definition[PRECINCT_DEFINITION_BYTES];
	const struct report_party who = { .role = PARTY_NODE, .index = 3 };

	precinct_definition(definition, "never", 5);
	town_new(&town, 4, definition);
	town_ceremony(&town, town_everyone(&town));
	town_enrol(&town, NULL, NULL, 3);
	town_open(&town);
	town_close_and_end(&town);
	town_finish(&town);
	for (unsigned int i = 0; i < REPORTS; i++)
		town_block_one(&town, reports_incident(&town, who, 1, -1, WORDS[i]));
}

static struct node *node_new(struct signer_thread *signer)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	struct remote_keys keys;
	struct remote_past past;
	struct remote_report report;
	struct certificate cert;
	struct fault fault;

	assert_non_null(n);
	n->manifest = town.m;
	n->election = town.e;
	n->frame = malloc(LIMIT_FRAME_BULK);
	assert_non_null(n->frame);
	n->phase = PHASE_FINAL;
	town_committee(&town, &n->committee);
	n->store = chainlet_store(scratch_path("node.db"), STORE_WRITE);
	for (size_t i = 0; i < town.blocks; i++) {
		town_certify(&town, &cert, i, 3);
		assert_int_equal(town_put(&town, n->store, i, i == 0 ? NULL : &cert), ST_OK);
	}
	assert_int_equal(remote_over(&n->signer, &keys, signer_thread_start(signer), 0, &fault), ST_OK);
	assert_int_equal(remote_begin(n->signer, &past, &n->committee, 0), ST_OK);
	assert_int_equal(remote_open(n->signer, &report, true, 1), ST_OK);
	return n;
}

static void reports_after_the_result_keep_nobody_from_vouching(void **state)
{
	struct cosignature end, result;
	struct signer_thread signer = {
		.town = &town, .checkpoint = &town.checkpoint[0],
		.log = scratch_path("votes.log"), .memory = scratch_path("memory"),
	};
	struct node *n;

	finish();
	n = node_new(&signer);
	cosign_look(n, 1);
	assert_int_equal(store_cosignature(n->store, &end, COSIGNED_END, 0), ST_OK);
	assert_int_equal(store_cosignature(n->store, &result, COSIGNED_RESULT, 0), ST_OK);
	assert_int_equal(result.size, town.block[town.blocks - 1 - REPORTS].header.log_size);
	remote_close(n->signer);
	signer_thread_join(&signer);
	store_close(n->store);
	free(n->frame);
	free(n);
	town_free(&town);
	scratch_remove();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reports_after_the_result_keep_nobody_from_vouching),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
