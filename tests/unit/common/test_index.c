/*
 * test_index.c: compares the hash sets of common/rules/index.h with a plain list.
 */
#include "common/base/marshal.h"
#include "common/rules/index.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { RECORDS = 3000, RECORD = 40 };

static struct index set;
static struct journal *journal;
static uint8_t list[RECORDS][RECORD];

static int begin(void **state)
{
	index_init(&set, INDEX_KEY_10, RECORD);
	return journal_new(&journal) == ST_OK ? 0 : -1;
}

static int end(void **state)
{
	index_free(&set);
	journal_free(journal);
	return 0;
}

static void fill(struct prng *r, size_t from, size_t to)
{
	for (size_t i = from; i < to; i++) {
		prng_bytes(r, list[i], RECORD);
		assert_int_equal(index_put(&set, journal, list[i]), ST_OK);
	}
}

static void assert_holds(size_t len)
{
	assert_int_equal(set.count, len);
	for (size_t i = 0; i < RECORDS; i++) {
		const void *found = index_find(&set, list[i]);

		if (i >= len) {
			assert_null(found);
			continue;
		}
		assert_memory_equal(found, list[i], RECORD);
	}
}

static void a_record_is_found_until_it_is_rolled_back(void **state)
{
	uint64_t mark[4];
	struct prng r;

	prng_seed(&r, "test_index");
	for (size_t i = 0; i < 4; i++) {
		mark[i] = journal_mark(journal);
		fill(&r, i * RECORDS / 4, (i + 1) * RECORDS / 4);
	}
	assert_holds(RECORDS);
	for (size_t i = 4; i > 0; i--) {
		journal_rollback(journal, mark[i - 1]);
		assert_holds((i - 1) * RECORDS / 4);
	}
	fill(&r, 0, RECORDS);
	assert_holds(RECORDS);
}

/* Keys are compared by their first ten bytes. */
static void duplicate_keys_are_refused(void **state)
{
	uint8_t record[RECORD] = { 0 };

	assert_int_equal(index_put(&set, journal, record), ST_OK);
	record[10] = 1;
	assert_int_equal(index_put(&set, journal, record), ST_DUPLICATE);
	record[9] = 1;
	assert_int_equal(index_put(&set, journal, record), ST_OK);
	assert_int_equal(set.count, 2);
}

/* The largest number of records in one bucket. */
static unsigned int longest_chain(void)
{
	unsigned int longest = 0;

	for (size_t i = 0; i < (size_t)1 << set.bits; i++) {
		unsigned int len = 0;

		for (uint32_t at = set.head[i]; at != 0; len++)
			at = set.next[(at & (uint32_t)(((uint64_t)2 << set.bits) - 1)) - 1];
		longest = len > longest ? len : longest;
	}
	return longest;
}

/* This happens when the verification cache is loaded (state_marshal.c). */
static void a_reloaded_set_spreads_its_records(void **state)
{
	FILE *file = tmpfile();
	uint64_t secret[INDEX_WORDS + 1];
	struct prng r;
	struct marshal t;

	assert_non_null(file);
	prng_seed(&r, "test_index tape");
	fill(&r, 0, RECORDS);
	assert_in_range(longest_chain(), 1, 20);
	memcpy(secret, set.secret, sizeof(secret));
	marshal_write(&t, file);
	index_pass(&set, &t);   /* pass: serialise or load */
	rewind(file);
	marshal_read(&t, file);
	index_free(&set);
	assert_int_equal(set.count, 0);
	index_pass(&set, &t);
	assert_int_equal(t.st, ST_OK);
	assert_int_equal(fclose(file), 0);
	assert_holds(RECORDS);
	assert_memory_equal(set.secret, secret, sizeof(secret));
	assert_in_range(longest_chain(), 1, 20);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_record_is_found_until_it_is_rolled_back, begin, end),
		cmocka_unit_test_setup_teardown(duplicate_keys_are_refused, begin, end),
		cmocka_unit_test_setup_teardown(a_reloaded_set_spreads_its_records,
		                                begin, end),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
