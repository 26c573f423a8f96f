/*
 * test_audit_cache.c: the verification cache (common/audit/cache.h) saves work but never changes a
 * verdict, for the same, a longer or an altered archive. A cache that was tampered with is ignored.
 * struct audit_options calls the cache `memory`.
 */
#include "common/audit/audit.h"
#include "common/audit/cache.h"
#include "common/base/file.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { VOTERS = 4, OPTIONS = 2, STAGES = 5, JOBS = 2, CUTS = 9 };

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

static const char DEFINITION[] =
	"{ \"format\": 1, \"title\": {\"en\": \"Memory\"}, \"languages\": [\"en\"], "
	"\"revote\": \"last\", \"suite\": \"ristretto255\", \"threshold\": 2, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"s\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 0, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": [" NAMED("ada") ", " NAMED("alan") "]}]}";

static struct town town;
static char folder[] = "/tmp/kalpis-memory-XXXXXX";
/* The archive as it was after the roll, open, half of the ballots, the end, and the result. */
static struct { uint8_t *bytes; size_t len; uint64_t blocks; } stage[STAGES];

static void keep_stage(size_t i)
{
	char *bytes = NULL;
	FILE *file = open_memstream(&bytes, &stage[i].len);

	assert_non_null(file);
	town_archive(&town, file, town.m->quorum);
	assert_int_equal(fclose(file), 0);
	stage[i].bytes = (uint8_t *)bytes;
	stage[i].blocks = town.blocks;
}

static int setup(void **state)
{
	const uint32_t choice[OPTIONS] = { 1, 0 };

	assert_non_null(mkdtemp(folder));
	town_new(&town, 3, DEFINITION);
	town_ceremony(&town, town_everyone(&town));
	town_enrol(&town, NULL, NULL, VOTERS);
	keep_stage(0);
	town_open(&town);
	keep_stage(1);
	for (uint32_t v = 0; v < VOTERS; v++) {
		town_block_one(&town, town_ballot(&town, v, 0, choice, OPTIONS));
		if (v == VOTERS / 2)
			keep_stage(2);
	}
	town_close_and_end(&town);
	keep_stage(3);
	town_finish(&town);
	keep_stage(4);
	return 0;
}

/* Finds the cache file's path, or "" if there is none. */
static void find_cache(char out[static LIMIT_PATH_BYTES])
{
	struct file_names names;

	out[0] = '\0';
	assert_int_equal(file_list(&names, folder, 100), ST_OK);
	for (size_t i = 0; i < names.count; i++)
		if (strcmp(names.name[i], "key") != 0)
			assert_int_equal(file_join(out, LIMIT_PATH_BYTES, folder, names.name[i]), ST_OK);
	file_names_free(&names);
}

static void clear_cache(void)
{
	struct file_names names;
	char path[LIMIT_PATH_BYTES];

	assert_int_equal(file_list(&names, folder, 100), ST_OK);
	for (size_t i = 0; i < names.count; i++) {
		assert_int_equal(file_join(path, sizeof(path), folder, names.name[i]), ST_OK);
		assert_int_equal(unlink(path), 0);
	}
	file_names_free(&names);
	assert_int_equal(chmod(folder, 0700), 0);
}

static int teardown(void **state)
{
	clear_cache();
	assert_int_equal(rmdir(folder), 0);
	for (size_t i = 0; i < STAGES; i++)
		free(stage[i].bytes);
	town_free(&town);
	return 0;
}

static void run(struct audit *out, const uint8_t *bytes, size_t len, const char *memory)
{
	const struct audit_options o = { .jobs = JOBS, .memory = memory };
	FILE *file = fmemopen((void *)(uintptr_t)bytes, len, "rb");

	assert_non_null(file);
	assert_int_equal(audit_run(out, file, &o), ST_OK);
	assert_int_equal(fclose(file), 0);
}

static void assert_same(const struct audit *a, const struct audit *b)
{
	struct election_digest x, y;
	struct state_summary s, t;

	assert_int_equal(a->verdict, b->verdict);
	assert_int_equal(a->cause, b->cause);
	assert_int_equal(a->failed, b->failed);
	assert_int_equal(a->failed_st, b->failed_st);
	assert_int_equal(a->failed_height, b->failed_height);
	assert_int_equal(a->failed_item, b->failed_item);
	assert_int_equal(a->failed_offset, b->failed_offset);
	assert_int_equal(a->blocks, b->blocks);
	assert_int_equal(a->certified_height, b->certified_height);
	assert_int_equal(a->incidents_len, b->incidents_len);
	for (int i = 0; i < AUDIT_CHECKS; i++) {
		assert_int_equal(a->lines[i].outcome, b->lines[i].outcome);
		assert_int_equal(a->lines[i].count, b->lines[i].count);
	}
	assert_int_equal(a->election == NULL, b->election == NULL);
	if (a->election == NULL)
		return;
	election_digest(a->election, &x);
	election_digest(b->election, &y);
	assert_memory_equal(&x, &y, sizeof(x));
	election_summary(a->election, &s);
	election_summary(b->election, &t);
	assert_int_equal(s.live, t.live);
	assert_memory_equal(s.votes_root, t.votes_root, sizeof(s.votes_root));
}

/* Asserts equal results with and without the cache. Returns the number of cached blocks. */
static uint64_t compare(const uint8_t *bytes, size_t len)
{
	struct audit with, without;
	uint64_t remembered;

	run(&without, bytes, len, NULL);
	run(&with, bytes, len, folder);
	assert_same(&with, &without);
	remembered = with.remembered;
	audit_free(&with);
	audit_free(&without);
	return remembered;
}

/* The archive may be older or newer than the cached one, or the same. */
static void the_cache_never_changes_the_result(void **state)
{
	for (size_t before = 0; before < STAGES; before++) {
		for (size_t now = before == 0 ? 0 : before - 1; now < STAGES; now += 2) {
			clear_cache();
			assert_int_equal(compare(stage[before].bytes, stage[before].len), 0);
			/* Nothing is cached before `open`. */
			assert_int_equal(compare(stage[now].bytes, stage[now].len),
			                 before == 0 || now < before ? 0 : stage[before].blocks);
		}
	}
}

/* An attacker changes a byte of a block that is already cached as valid. */
static void an_altered_archive_fails_despite_the_cache(void **state)
{
	const size_t len = stage[4].len;
	uint8_t *corrupted = malloc(len);

	assert_non_null(corrupted);
	clear_cache();
	assert_int_equal(compare(stage[4].bytes, len), 0);
	for (size_t at = len / 8; at < len; at += len / 8) {
		struct audit with, without;

		memcpy(corrupted, stage[4].bytes, len);
		corrupted[at] ^= 1;
		run(&without, corrupted, len, NULL);
		run(&with, corrupted, len, folder);
		assert_int_equal(with.verdict, AUDIT_PROBLEM);
		assert_int_equal(without.verdict, AUDIT_PROBLEM);
		assert_same(&with, &without);
		audit_free(&with);
		audit_free(&without);
		/* The valid archive is still cached. */
		assert_int_equal(compare(stage[4].bytes, len), town.blocks);
	}
	free(corrupted);
}

static void flip(const char *path, size_t at)
{
	FILE *f = fopen(path, "r+b");
	int c;

	assert_non_null(f);
	assert_int_equal(fseek(f, (long)at, SEEK_SET), 0);
	c = fgetc(f);
	assert_int_equal(fseek(f, (long)at, SEEK_SET), 0);
	assert_int_equal(fputc(c ^ 1, f), c ^ 1);
	assert_int_equal(fclose(f), 0);
}

static uint64_t cached_blocks(void)
{
	return compare(stage[4].bytes, stage[4].len);
}

static void an_altered_or_truncated_cache_is_ignored(void **state)
{
	char path[LIMIT_PATH_BYTES];
	struct stat s;

	clear_cache();
	assert_int_equal(cached_blocks(), 0);
	find_cache(path);
	assert_int_equal(stat(path, &s), 0);
	for (size_t at = 0; at < (size_t)s.st_size; at += (size_t)s.st_size / 5) {
		assert_int_equal(cached_blocks(), town.blocks);
		flip(path, at);
		assert_int_equal(cached_blocks(), 0);   /* this also rewrites the cache */
	}
	assert_int_equal(truncate(path, s.st_size - 1), 0);
	assert_int_equal(cached_blocks(), 0);
	assert_int_equal(cached_blocks(), town.blocks);
}

/* The same cache file, with another user's authentication key. */
static void another_users_cache_is_ignored(void **state)
{
	char path[LIMIT_PATH_BYTES], key[LIMIT_PATH_BYTES];
	uint8_t *bytes;
	size_t len;

	clear_cache();
	assert_int_equal(cached_blocks(), 0);
	find_cache(path);
	assert_int_equal(file_read(path, &bytes, &len, 1 << 30), ST_OK);
	clear_cache();
	assert_int_equal(cached_blocks(), 0);
	find_cache(path);
	assert_int_equal(cached_blocks(), town.blocks);
	assert_int_equal(file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE), ST_OK);
	assert_int_equal(cached_blocks(), 0);
	assert_int_equal(cached_blocks(), town.blocks);
	/* A key that others may read could have been used by them. */
	assert_int_equal(file_join(key, sizeof(key), folder, "key"), ST_OK);
	assert_int_equal(chmod(key, 0640), 0);
	assert_int_equal(cached_blocks(), 0);
	assert_int_equal(chmod(key, 0600), 0);
	assert_int_equal(cached_blocks(), town.blocks);
	free(bytes);
}

static void a_cache_that_others_can_write_is_ignored(void **state)
{
	char path[LIMIT_PATH_BYTES], away[LIMIT_PATH_BYTES + 8];

	clear_cache();
	assert_int_equal(cached_blocks(), 0);
	assert_int_equal(chmod(folder, 0770), 0);
	assert_int_equal(cached_blocks(), 0);
	assert_int_equal(chmod(folder, 0700), 0);
	assert_int_equal(cached_blocks(), town.blocks);
	find_cache(path);
	assert_int_equal(chmod(path, 0666), 0);
	assert_int_equal(cached_blocks(), 0);
	assert_int_equal(cached_blocks(), town.blocks);
	/* A symbolic link is refused, even to the right file. */
	(void)snprintf(away, sizeof(away), "%s.away", path);
	assert_int_equal(rename(path, away), 0);
	assert_int_equal(symlink(away, path), 0);
	assert_int_equal(cached_blocks(), 0);
}

/* Another election's fingerprint is refused, whatever the cache holds. */
static void the_fingerprint_is_always_checked(void **state)
{
	const uint8_t other[32] = { 1 };
	const struct audit_options o = { .fingerprint = other, .memory = folder };
	struct audit a;
	FILE *file;

	clear_cache();
	assert_int_equal(cached_blocks(), 0);
	file = fmemopen(stage[4].bytes, stage[4].len, "rb");
	assert_non_null(file);
	assert_int_equal(audit_run(&a, file, &o), ST_OK);
	assert_int_equal(fclose(file), 0);
	assert_int_equal(a.verdict, AUDIT_PROBLEM);
	assert_int_equal(a.cause, CAUSE_STRANGER);   /* another election's archive */
	audit_free(&a);
	assert_int_equal(cached_blocks(), town.blocks);
}

/* The end of the record that starts at `at`, from its length field. */
static size_t end_of_record(const uint8_t *bytes, size_t at)
{
	size_t len = (size_t)bytes[at + 1] << 24 | (size_t)bytes[at + 2] << 16 |
	             (size_t)bytes[at + 3] << 8 | bytes[at + 4];

	return at + 5 + len;
}

/* Format 2 elections with replaced ballots, changed cards and a cancelled contest. A truncated copy
 * is verified first, and then the whole file. */
static void resuming_from_the_cache_gives_the_same_result(void **state)
{
	static const char *const FILES[] = { "tests/compat/v2/borough.kalpis",
	                                     "tests/compat/v2/moot.kalpis" };
	size_t remembered = 0;

	for (size_t f = 0; f < 2; f++) {
		size_t len, at = 8, next = 0;
		uint8_t *bytes;

		assert_int_equal(file_read(FILES[f], &bytes, &len, 1 << 30), ST_OK);
		for (; at < len; at = end_of_record(bytes, at)) {
			if (at < next)
				continue;
			next = at + len / CUTS;
			clear_cache();
			assert_int_equal(compare(bytes, at), 0);
			remembered += compare(bytes, len) > 0;
		}
		free(bytes);
	}
	assert_true(remembered >= CUTS / 2);
}

/* Hashes each reported transaction with its height and time. */
static void on_tx(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	const uint64_t place[] = { height, a->head.height, a->head.time_min,
		                       a->manifest->trustees_len };

	hash_field(ctx, place, sizeof(place));
	hash_field(ctx, tx->wire, tx->wire_len);
}

static uint64_t hash_transactions(uint8_t heard[static HASH256_BYTES])
{
	struct hash h;
	/* hears_again: also report cached blocks. */
	const struct audit_options o = {
		.jobs = JOBS, .memory = folder, .each = on_tx, .ctx = &h, .hears_again = true,
	};
	FILE *file = fmemopen(stage[4].bytes, stage[4].len, "rb");
	uint64_t remembered;
	struct audit a;

	assert_non_null(file);
	hash256_init(&h);
	assert_int_equal(audit_run(&a, file, &o), ST_OK);
	assert_int_equal(fclose(file), 0);
	hash256_final(&h, heard);
	remembered = a.remembered;
	audit_free(&a);
	return remembered;
}

/* The result page needs every transaction, without verifying the ballots again. */
static void a_callback_also_gets_cached_transactions(void **state)
{
	uint8_t first[HASH256_BYTES], again[HASH256_BYTES];

	clear_cache();
	assert_int_equal(hash_transactions(first), 0);
	assert_int_equal(hash_transactions(again), town.blocks);
	assert_memory_equal(first, again, sizeof(first));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_cache_never_changes_the_result),
		cmocka_unit_test(an_altered_archive_fails_despite_the_cache),
		cmocka_unit_test(an_altered_or_truncated_cache_is_ignored),
		cmocka_unit_test(another_users_cache_is_ignored),
		cmocka_unit_test(a_cache_that_others_can_write_is_ignored),
		cmocka_unit_test(the_fingerprint_is_always_checked),
		cmocka_unit_test(resuming_from_the_cache_gives_the_same_result),
		cmocka_unit_test(a_callback_also_gets_cached_transactions),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests(tests, setup, teardown);
}
