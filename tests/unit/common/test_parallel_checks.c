/*
 * test_parallel_checks.c: verifying ballots ahead, in batches and on several threads gives the same
 * verdict and error position as verifying them one by one.
 */
#include "common/audit/audit.h"
#include "common/belenios/crew.h"   /* crew: worker threads */
#include "crypto/mem.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { VOTERS = 60, LATE = 9, OPTIONS = 2, JOBS = 4 };

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

static const char DEFINITION[] =
	"{ \"format\": 1, \"rehearsal\": true, \"title\": {\"en\": \"Ahead\"}, \"languages\": "
	"[\"en\"], "
	"\"suite\": \"ristretto255\", \"threshold\": 1, \"trustees\": [\"t1.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"s\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 0, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": [" NAMED("ada") ", " NAMED("alan") "]}]}";

static struct town town;
static uint8_t *archive;
static size_t archive_len;

/* One ballot per block. The last ballots follow the close, which invalidates their read-ahead
 * checks. */
static int setup(void **state)
{
	static uint16_t styles[VOTERS];
	static uint32_t weights[VOTERS];
	const uint32_t choice[OPTIONS] = { 1, 0 };
	char *bytes = NULL;
	FILE *file;

	for (size_t v = 0; v < VOTERS; v++)
		weights[v] = 1;
	town_new(&town, 1, DEFINITION);
	town_ceremony(&town, town_everyone(&town));
	town_enrol(&town, styles, weights, VOTERS);
	town_open(&town);
	for (uint32_t v = 0; v < VOTERS; v++) {
		if (v == VOTERS - LATE)
			town_block_one(&town, town_phase(&town, TX_CLOSE, town_everyone(&town)));
		town_block_one(&town, town_ballot(&town, v, 0, choice, OPTIONS));
	}
	town_block_one(&town, town_phase(&town, TX_END, town_everyone(&town)));
	town_finish(&town);
	file = open_memstream(&bytes, &archive_len);
	assert_non_null(file);
	town_archive(&town, file, town.m->quorum);
	assert_int_equal(fclose(file), 0);
	archive = (uint8_t *)bytes;
	return 0;
}

static int teardown(void **state)
{
	town_free(&town);
	free(archive);
	return 0;
}

static void audit(struct audit *out, const uint8_t *bytes, size_t len, unsigned int jobs)
{
	const struct audit_options o = { .fingerprint = town.m->election_id, .jobs = jobs };
	FILE *file = fmemopen((void *)(uintptr_t)bytes, len, "rb");

	assert_non_null(file);
	assert_int_equal(audit_run(out, file, &o), ST_OK);
	assert_int_equal(fclose(file), 0);
}

static void a_valid_archive_verifies_on_any_number_of_threads(void **state)
{
	struct audit a;

	for (unsigned int jobs = 0; jobs <= JOBS; jobs++) {
		audit(&a, archive, archive_len, jobs);
		assert_int_equal(a.cause, CAUSE_NONE);
		assert_int_equal(a.lines[AUDIT_BALLOTS].count, VOTERS);
		assert_int_equal(a.lines[AUDIT_BALLOTS].outcome, AUDIT_HELD);   /* HELD: passed */
		assert_int_equal(election_phase(a.election), PHASE_FINAL);
		audit_free(&a);
	}
}

/* The offset of a block's body in the archive. */
static size_t find_body(size_t block)
{
	const struct town_block *b = &town.block[block];
	const uint8_t *at = memmem(archive, archive_len, b->body, b->header.body_len);

	assert_non_null(at);
	return (size_t)(at - archive);
}

/* The block with the v-th ballot. */
static size_t block_of(size_t v)
{
	size_t seen = 0;

	for (size_t b = 1; b < town.blocks; b++)
		if (town.block[b].body[4] == TX_BALLOT && seen++ == v)
			return b;
	fail();
	return 0;
}

static void an_error_is_reported_at_its_position(void **state)
{
	struct audit one, many;
	size_t place;
	uint8_t *corrupted = malloc(archive_len);

	assert_non_null(corrupted);
	for (size_t v = 0; v < VOTERS; v += 17) {
		size_t block = block_of(v);

		place = find_body(block) + town.block[block].header.body_len - 1;
		memcpy(corrupted, archive, archive_len);
		corrupted[place] ^= 1;
		audit(&one, corrupted, archive_len, 1);
		audit(&many, corrupted, archive_len, JOBS);
		assert_int_equal(one.verdict, AUDIT_PROBLEM);
		assert_int_equal(one.failed_height, town.block[block].header.height);
		assert_int_equal(many.verdict, one.verdict);
		assert_int_equal(many.cause, one.cause);
		assert_int_equal(many.failed, one.failed);
		assert_int_equal(many.failed_st, one.failed_st);
		assert_int_equal(many.failed_height, one.failed_height);
		assert_int_equal(many.failed_offset, one.failed_offset);
		assert_true(one.failed_offset < place);
		assert_int_equal(many.blocks, one.blocks);
		audit_free(&one);
		audit_free(&many);
	}
	free(corrupted);
}

static void a_truncated_archive_is_reported_as_truncated(void **state)
{
	struct audit a;

	for (size_t v = 0; v < VOTERS; v += 13) {
		audit(&a, archive, find_body(block_of(v)) + 10, JOBS);
		assert_true(a.is_cut);
		assert_int_equal(a.verdict, AUDIT_UNDECIDED);
		assert_int_equal(a.lines[AUDIT_BALLOTS].count, v);
		audit_free(&a);
	}
}

static void the_number_of_threads_is_bounded(void **state)
{
	assert_int_equal(crew_threads(3), 3);
	assert_int_equal(crew_threads(CREW_THREADS_MAX + 1), CREW_THREADS_MAX);
	assert_in_range(crew_threads(0), 1, CREW_THREADS_MAX);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_number_of_threads_is_bounded),
		cmocka_unit_test(a_valid_archive_verifies_on_any_number_of_threads),
		cmocka_unit_test(an_error_is_reported_at_its_position),
		cmocka_unit_test(a_truncated_archive_is_reported_as_truncated),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests_name("test_parallel_checks", tests, setup, teardown);
}
