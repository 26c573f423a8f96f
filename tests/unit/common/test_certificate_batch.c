/*
 * test_certificate_batch.c: verifying quorum certificates in batches, on several threads or from
 * the cache gives the same result as verifying them one by one, and an invalid one is located.
 */
#include "common/audit/audit.h"
#include "common/audit/certificate_batch.h"
#include "common/base/file.h"
#include "crypto/mem.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum {
	NULLIFIED = QUORUMS_AT_ONCE + 9,         /* views after the last block */
	CERTIFICATES = 1 + NULLIFIED,
	JOBS = 3
};

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

static const char DEFINITION[] =
	"{ \"format\": 1, \"title\": {\"en\": \"Quorums\"}, \"languages\": [\"en\"], "
	"\"suite\": \"ristretto255\", \"threshold\": 2, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"s\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 0, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": [" NAMED("ada") ", " NAMED("alan") "]}]}";

static struct town town;
static uint8_t *archive;
static size_t archive_len;
static size_t place[CERTIFICATES];      /* each record's offset in the archive */
static char folder[] = "/tmp/kalpis-quorums-XXXXXX";

static void certify(struct archive_writer *w, enum vote_type type, uint64_t view)
{
	struct certificate c = { .type = type, .view = view };
	uint8_t body[VOTE_BODY_BYTES];
	const struct signable m = {
		.purpose = "vote", .group = town.m->suite, .election_id = town.m->election_id,
		.body = body, .body_len = sizeof(body),
	};

	if (type == VOTE_FINALIZE)
		memcpy(c.block, election_tip(town.e), sizeof(c.block));
	vote_body(body, c.type, c.view, c.block);
	for (unsigned int i = 0; i < town.m->quorum; i++) {
		c.signers |= (uint16_t)(1u << i);
		sign_message(&town.node[i], c.sig[i], &m);
	}
	archive_write_certificate(w, &c);
}

static int setup(void **state)
{
	const struct block_header *tip;
	struct archive_writer w;
	char *bytes = NULL;
	FILE *file = open_memstream(&bytes, &archive_len);

	assert_non_null(file);
	assert_non_null(mkdtemp(folder));
	town_new(&town, 3, DEFINITION);
	town_ceremony(&town, town_everyone(&town));
	town_enrol(&town, NULL, NULL, 2);
	town_open(&town);
	tip = &town.block[town.blocks - 1].header;
	archive_write_begin(&w, file);
	for (size_t i = 0; i < town.blocks; i++)
		archive_write_block(&w, &town.block[i].header, town.block[i].body,
		                    town.block[i].header.body_len);
	for (size_t i = 0; i < CERTIFICATES; i++) {
		assert_int_equal(fflush(file), 0);
		place[i] = archive_len;
		certify(&w, i == 0 ? VOTE_FINALIZE : VOTE_NULLIFY, tip->view + i);
	}
	assert_int_equal(archive_write_end(&w), ST_OK);
	assert_int_equal(fclose(file), 0);
	archive = (uint8_t *)bytes;
	return 0;
}

static int teardown(void **state)
{
	struct file_names names;
	char path[LIMIT_PATH_BYTES];

	assert_int_equal(file_list(&names, folder, 10), ST_OK);
	for (size_t i = 0; i < names.count; i++) {
		assert_int_equal(file_join(path, sizeof(path), folder, names.name[i]), ST_OK);
		assert_int_equal(unlink(path), 0);
	}
	file_names_free(&names);
	assert_int_equal(rmdir(folder), 0);
	town_free(&town);
	free(archive);
	return 0;
}

static void run(struct audit *out, unsigned int jobs, const char *memory)
{
	const struct audit_options o = { .jobs = jobs, .memory = memory };
	FILE *file = fmemopen(archive, archive_len, "rb");

	assert_non_null(file);
	assert_int_equal(audit_run(out, file, &o), ST_OK);
	assert_int_equal(fclose(file), 0);
}

static void assert_all_hold(unsigned int jobs, const char *memory, uint64_t remembered)
{
	struct audit a;

	run(&a, jobs, memory);
	assert_int_equal(a.cause, CAUSE_NONE);
	assert_int_equal(a.lines[AUDIT_CERTIFICATES].outcome, AUDIT_HELD);   /* HELD: passed */
	assert_int_equal(a.lines[AUDIT_CERTIFICATES].count, CERTIFICATES * town.m->quorum);
	assert_int_equal(a.certified_height + 1, town.blocks);
	assert_int_equal(a.remembered, remembered);
	audit_free(&a);
}

static void assert_fails(unsigned int jobs, const char *memory, enum status st, size_t which)
{
	struct audit a;

	run(&a, jobs, memory);
	assert_int_equal(a.verdict, AUDIT_PROBLEM);
	assert_int_equal(a.failed, AUDIT_CERTIFICATES);
	assert_int_equal(a.failed_st, st);
	assert_int_equal(a.failed_offset, place[which]);
	assert_int_equal(a.lines[AUDIT_CERTIFICATES].count, which * town.m->quorum);
	audit_free(&a);
}

/* Flips a bit of a certificate's last signature. A second call restores it. */
static void flip_bit(size_t which)
{
	size_t end = which + 1 < CERTIFICATES ? place[which + 1] : archive_len;

	archive[end - 60] ^= 1;
}

static void the_first_invalid_certificate_is_located(void **state)
{
	static const size_t which[] = { 0, 1, QUORUMS_AT_ONCE - 1, QUORUMS_AT_ONCE, NULLIFIED };

	assert_all_hold(1, NULL, 0);
	assert_all_hold(JOBS, NULL, 0);
	for (size_t i = sizeof(which) / sizeof(which[0]); i-- > 0;) {
		flip_bit(which[i]);   /* later ones stay corrupt */
		assert_fails(1, NULL, ST_SIGNATURE, which[i]);
		assert_fails(JOBS, NULL, ST_SIGNATURE, which[i]);
	}
	for (size_t i = 0; i < sizeof(which) / sizeof(which[0]); i++)
		flip_bit(which[i]);
	assert_all_hold(JOBS, NULL, 0);
}

/* The earliest error is reported, although pending certificates are verified together. */
static void a_malformed_record_hides_no_earlier_error(void **state)
{
	const size_t kind_of_vote = 5;   /* after the record's kind and length */

	archive[place[20] + kind_of_vote] ^= 0x80;
	assert_fails(JOBS, NULL, ST_FORMAT, 20);
	flip_bit(10);
	assert_fails(JOBS, NULL, ST_SIGNATURE, 10);
	flip_bit(10);
	archive[place[20] + kind_of_vote] ^= 0x80;
	assert_all_hold(JOBS, NULL, 0);
}

static void the_cache_hides_no_error(void **state)
{
	assert_all_hold(JOBS, folder, 0);
	assert_all_hold(JOBS, folder, town.blocks);
	for (size_t i = 0; i < CERTIFICATES; i += effort_step(4) * QUORUMS_AT_ONCE / 2) {
		flip_bit(i);
		assert_fails(JOBS, folder, ST_SIGNATURE, i);
		flip_bit(i);
	}
	assert_all_hold(JOBS, folder, town.blocks);
}

/* Marks a batch with an invalid signature as verified, to show that it is then skipped. */
static void a_cached_batch_is_not_verified_again(void **state)
{
	static struct quorums before, now;
	const struct archive_record rec = {
		.kind = ARCHIVE_CERTIFICATE,
		.bytes = archive + place[1] + 5, .len = place[2] - place[1] - 5,
	};
	struct committee committee;

	assert_int_equal(manifest_committee(&committee, town.m), ST_OK);
	flip_bit(1);
	assert_int_equal(quorums_add(&before, &rec, 0), ST_OK);
	quorums_check(&before, &committee, 1);
	assert_int_equal(before.batch[0].st, ST_SIGNATURE);
	assert_int_equal(quorums_next(&before), ST_OK);
	now.known = before.held;
	now.known_len = before.held_len;
	assert_int_equal(quorums_add(&now, &rec, 0), ST_OK);
	quorums_check(&now, &committee, 1);
	assert_int_equal(now.batch[0].st, ST_OK);
	quorums_free(&now);
	flip_bit(1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_invalid_certificate_is_located),
		cmocka_unit_test(a_malformed_record_hides_no_earlier_error),
		cmocka_unit_test(the_cache_hides_no_error),
		cmocka_unit_test(a_cached_batch_is_not_verified_again),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests_name("test_certificate_batch", tests, setup, teardown);
}
