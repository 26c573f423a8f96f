/*
 * test_wal_amnesia.c: what a log must not forget that it forgot (wal.h): damage in front of an
 * unfinished tail, an older copy of itself.
 */
#include "common/base/file.h"
#include "crypto/mem.h"
#include "tally-server/log/wal_impl.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { FILE_MAX = 1 << 16, RECORDS = 12 };

static struct prng random_bytes;
static const uint8_t OWNER[32] = { 1 };

/* A sound log of RECORDS records, opened once, and where each record of the file begins. */
static uint8_t image[FILE_MAX];
static size_t image_len, begins[RECORDS + 2];

static void write_file(const char *path, const uint8_t *bytes, size_t len)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0600);

	assert_true(fd >= 0);
	assert_int_equal(write(fd, bytes, len), len);
	close(fd);
}

static void make_image(void)
{
	const char *path = scratch_path("image.log");
	struct wal_report report;
	uint8_t payload[300], *bytes;
	struct wal *w;

	assert_int_equal(wal_create(path, OWNER), ST_OK);
	assert_int_equal(wal_open(&w, &report, path, OWNER, NULL), ST_OK);
	begins[0] = WAL_HEAD_BYTES;
	for (size_t i = 0; i < RECORDS; i++) {
		memset(payload, (int)i + 1, sizeof(payload));
		begins[i + 1] = (size_t)wal_bytes(w);
		assert_int_equal(wal_append(w, (uint8_t)i, payload, 7 + 23 * i), ST_OK);
		assert_int_equal(wal_sync(w), ST_OK);
	}
	begins[RECORDS + 1] = (size_t)wal_bytes(w);
	wal_close(w);
	assert_int_equal(file_read(path, &bytes, &image_len, FILE_MAX), ST_OK);
	memcpy(image, bytes, image_len);
	free(bytes);
}

static enum status see(void *ctx, uint8_t type, const uint8_t *payload, size_t len)
{
	size_t *count = ctx;

	assert_int_equal(type, *count);
	assert_int_equal(len, 7 + 23 * *count);
	assert_int_equal(payload[0], *count + 1);
	(*count)++;
	return ST_OK;
}

static void expect_all(struct wal *w)
{
	size_t count = 0;

	assert_int_equal(wal_replay(w, see, &count), ST_OK);
	assert_int_equal(count, RECORDS);
}

/* Damage and a power cut: what was synced behind the damage must not be cut off in silence. */
static void a_byte_flipped_before_unwritten_sectors_is_damage(void **state)
{
	static uint8_t bad[FILE_MAX];
	const char *path = scratch_path("both.log");
	struct wal_report report;
	struct wal *w;
	size_t record = 0;

	for (size_t at = WAL_HEAD_BYTES; at < image_len; at++) {
		record += at >= begins[record + 1];
		memcpy(bad, image, image_len);
		memset(bad + image_len, 0, 1024);
		bad[at] ^= (uint8_t)(1 + prng_below(&random_bytes, 255));
		write_file(path, bad, image_len + 1024);
		assert_int_equal(wal_open(&w, &report, path, OWNER, NULL), ST_OK);
		assert_int_equal(report.found, WAL_DAMAGED);
		assert_int_equal(report.damage_at, begins[record]);
		assert_true(wal_has_amnesia(w));
		wal_close(w);
		assert_int_equal(unlink(report.aside), 0);
	}
	/* The same tail behind a sound log is an unfinished write. */
	memcpy(bad, image, image_len);
	write_file(path, bad, image_len + 1024);
	assert_int_equal(wal_open(&w, &report, path, OWNER, NULL), ST_OK);
	assert_int_equal(report.found, WAL_CUT);
	assert_false(wal_has_amnesia(w));
	expect_all(w);
	wal_close(w);
}

/* An older copy is noticed after the opening: the log must be read all the same. */
static void amnesia_set_before_the_replay_does_not_hinder_it(void **state)
{
	const char *path = scratch_path("late.log");
	struct wal_report report;
	struct wal *w;

	write_file(path, image, image_len);
	assert_int_equal(wal_open(&w, &report, path, OWNER, NULL), ST_OK);
	assert_int_equal(wal_set_amnesia(w), ST_OK);
	assert_int_equal(wal_sync(w), ST_OK);
	expect_all(w);
	wal_close(w);
}

/* Open it, remembering that a log there had come so far; what was found, and how far it is now. */
static enum wal_found open_past(const char *path, struct wal_reach *past, bool *amnesia)
{
	struct wal_report report;
	struct wal *w;

	assert_int_equal(wal_open(&w, &report, path, OWNER, past), ST_OK);
	*amnesia = wal_has_amnesia(w);
	if (report.found != WAL_MISSING)
		expect_all(w);
	*past = wal_reach(w);
	wal_close(w);
	return report.found;
}

static void a_log_opened_less_often_than_is_remembered_says_that_it_forgot(void **state)
{
	const char *path = scratch_path("counted.log");
	struct wal_reach past = { .instance = 1 };
	bool amnesia;

	write_file(path, image, image_len);   /* opened once */
	assert_int_equal(open_past(path, &past, &amnesia), WAL_SOUND);
	assert_false(amnesia);
	past.instance++;
	assert_int_equal(open_past(path, &past, &amnesia), WAL_OLDER);
	assert_true(amnesia);
	/* It counts on from what is remembered, and has not forgotten that it forgot. */
	assert_int_equal(open_past(path, &past, &amnesia), WAL_SOUND);
	assert_true(amnesia);
}

static void a_log_with_fewer_records_than_is_remembered_says_that_it_forgot(void **state)
{
	const char *path = scratch_path("marked.log");
	struct wal_reach past;
	struct wal_report report;
	bool amnesia;
	struct wal *w;

	write_file(path, image, image_len);
	assert_int_equal(wal_open(&w, &report, path, OWNER, NULL), ST_OK);
	past = wal_reach(w);
	wal_close(w);
	assert_int_equal(open_past(path, &past, &amnesia), WAL_SOUND);
	assert_false(amnesia);
	past.next++;                          /* a record that this copy does not have */
	assert_int_equal(open_past(path, &past, &amnesia), WAL_OLDER);
	assert_true(amnesia);
}

/* A disk is taken away, the node runs on an empty one, and the first one comes back. */
static void a_log_whose_place_was_taken_is_older_when_it_comes_back(void **state)
{
	const char *path = scratch_path("place.log");
	struct wal_reach past = { .instance = 1 };
	bool amnesia;

	assert_int_equal(open_past(path, &past, &amnesia), WAL_MISSING);
	write_file(path, image, image_len);
	assert_int_equal(open_past(path, &past, &amnesia), WAL_OLDER);
	assert_true(amnesia);
}

/* Openings of it that ended before anybody could remember them change nothing. */
static void openings_that_nobody_remembers_do_not_hide_that_it_is_older(void **state)
{
	const char *path = scratch_path("unremembered.log"), *away = scratch_path("away.log");
	struct wal_reach past = { .instance = 1 }, nobody = past;
	bool amnesia;

	write_file(path, image, image_len);
	for (int i = 0; i < 20; i++)
		assert_int_equal(open_past(path, &nobody, &amnesia), WAL_SOUND);
	assert_int_equal(rename(path, away), 0);
	assert_int_equal(open_past(path, &past, &amnesia), WAL_MISSING);
	assert_int_equal(rename(away, path), 0);
	assert_int_equal(open_past(path, &past, &amnesia), WAL_OLDER);
	assert_true(amnesia);
}

/* Its head says so, or a record of the log's own that is whole and unknown. */
static void a_log_of_a_later_release_is_refused_and_stays_as_it_is(void **state)
{
	static uint8_t later[FILE_MAX + WAL_RECORD_OVERHEAD];
	const char *path = scratch_path("later.log");
	struct wal_report report;
	struct wal_scan scan;
	uint8_t *after, *room = malloc(WAL_BATCH_BYTES);
	struct wal *w;
	size_t len;
	int fd;

	assert_non_null(room);
	for (int i = 0; i < 2; i++) {
		memcpy(later, image, image_len);
		len = image_len;
		write_file(path, image, image_len);
		if (i == 0) {
			memcpy(later, "kalpis-log-v2", 13);
		} else {
			fd = open(path, O_RDONLY);
			assert_true(fd >= 0);
			assert_int_equal(wal_scan_file(&scan, fd, room, NULL, NULL), ST_OK);
			(void)close(fd);
			wal_record_write(later + len, &scan.link, WAL_TYPE_RECOVERED + 1, NULL, 0);
			len += WAL_RECORD_OVERHEAD;
		}
		write_file(path, later, len);
		assert_int_equal(wal_open(&w, &report, path, OWNER, NULL), ST_VERSION);
		assert_null(w);
		assert_int_equal(file_read(path, &after, &len, sizeof(later)), ST_OK);
		assert_memory_equal(after, later, len);
		free(after);
	}
	free(room);
}

static int set_up(void **state)
{
	make_image();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_byte_flipped_before_unwritten_sectors_is_damage),
		cmocka_unit_test(amnesia_set_before_the_replay_does_not_hinder_it),
		cmocka_unit_test(a_log_opened_less_often_than_is_remembered_says_that_it_forgot),
		cmocka_unit_test(a_log_with_fewer_records_than_is_remembered_says_that_it_forgot),
		cmocka_unit_test(a_log_of_a_later_release_is_refused_and_stays_as_it_is),
		cmocka_unit_test(a_log_whose_place_was_taken_is_older_when_it_comes_back),
		cmocka_unit_test(openings_that_nobody_remembers_do_not_hide_that_it_is_older),
	};

	if (crypto_init() != ST_OK)
		return 1;
	prng_seed(&random_bytes, "test_wal_amnesia");
	return cmocka_run_group_tests(tests, set_up, scratch_end);
}
