/*
 * test_file_set.c: synchronising the USB drive with the laptop's copy. Truncated and altered
 * files, and those of other elections, are harmless and are left alone.
 */
#include "common/base/file.h"
#include "common/base/file_copy.h"
#include "common/desk/file_set.h"
#include "common/ledger/archive.h"
#include "common/transport/usb/usb_drive.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char PEOPLE[] =
	"title\tTown council 2027\nofficer\tAnna Lind\t555 0142\nregistrar\tPiet Vos\t\n"
	"trustee\tRuth Okafor, County Court\t\ntrustee\tJos\xc3\xa9 \xc3\x85ngstr\xc3\xb6m\t\n"
	"server\tBen Adler\t\nserver\tNina Falk\t\n\n{}";
static const uint8_t WORKFLOW_ID[WORKFLOW_ID_BYTES] = "one election..";

static char drive[LIMIT_PATH_BYTES], store[LIMIT_PATH_BYTES];
static struct people people;
static struct file_set s;
static struct fault fault;

static bool loses_files;    /* simulates a drive that fails after fstat */

/* Overrides libc's fstat. */
int fstat(int fd, struct stat *out)
{
	char path[64];
	int rc = fstatat(fd, "", out, AT_EMPTY_PATH);

	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	if (rc == 0 && loses_files && S_ISREG(out->st_mode))
		assert_int_equal(truncate(path, 0), 0);
	return rc;
}

static void a_drive_that_fails_while_it_is_read_back_is_an_error(void **state)
{
	static const uint8_t bytes[3 * 4096] = { 1 };
	const struct file_copy_source from = { .bytes = bytes, .len = sizeof(bytes) };
	const char *path = scratch_path("copy");

	assert_int_equal(file_copy_create(path, &from), ST_OK);
	assert_int_equal(file_copy_check(path, 0, &from), ST_OK);
	loses_files = true;
	assert_int_equal(file_copy_check(path, 0, &from), ST_IO);
	loses_files = false;
}

static int setup(void **state)
{
	const char *folder = scratch_folder();

	(void)snprintf(drive, sizeof(drive), "%s/kalpis", folder);
	(void)snprintf(store, sizeof(store), "%s/store", folder);
	assert_int_equal(people_read(&people, PEOPLE, sizeof(PEOPLE) - 1), ST_OK);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	return 0;
}

static int teardown(void **state)
{
	file_set_free(&s);
	people_free(&people);
	scratch_remove();
	return 0;
}

static void reload(void)
{
	assert_int_equal(usb_write(&s, &people, NULL, &fault), ST_OK);
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
}

static char *path_of(const char *folder, const char *name)
{
	static char path[LIMIT_PATH_BYTES + 64];

	(void)snprintf(path, sizeof(path), "%s/%s", folder, name);
	return path;
}

static void has(enum workflow_file_kind kind, enum person_role role, unsigned int number,
                const char *text)
{
	const struct workflow_file *found = file_set_find(&s, kind, role, number);

	assert_non_null(found);
	assert_int_equal(found->len, strlen(text));
	assert_memory_equal(found->bytes, text, found->len);
}

static void files_are_in_both_places_and_named_by_author(void **state)
{
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one", 3), ST_OK);
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_SIGNATURE, PERSON_TRUSTEE, 2, "two", 3), ST_OK);
	reload();
	has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one");
	has(WORKFLOW_FILE_SIGNATURE, PERSON_TRUSTEE, 2, "two");
	assert_true(file_is_there(path_of(drive, "2-waiting/01-card--1-ruth-okafor.kalpis")));
	assert_true(file_is_there(path_of(store, "2-waiting/01-card--1-ruth-okafor.kalpis")));
	assert_true(file_is_there(path_of(drive, "2-waiting/02-signed--2-jose-angstrom.kalpis")));
}

static void any_drive_can_replace_a_lost_one(void **state)
{
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one", 3), ST_OK);
	reload();
	assert_int_equal(unlink(path_of(drive, "2-waiting/01-card--1-ruth-okafor.kalpis")), 0);
	assert_int_equal(rmdir(path_of(drive, "2-waiting")), 0);
	assert_int_equal(rmdir(drive), 0);
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	reload();
	assert_true(file_is_there(path_of(drive, "2-waiting/01-card--1-ruth-okafor.kalpis")));
}

static void a_renamed_copy_is_the_same_file(void **state)
{
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one", 3), ST_OK);
	reload();
	{
		char from[LIMIT_PATH_BYTES + 64];

		(void)snprintf(from, sizeof(from), "%s",
		               path_of(drive, "2-waiting/01-card--1-ruth-okafor.kalpis"));
		assert_int_equal(rename(from, path_of(drive, "Copy of CARD (1).kalpis")), 0);
	}
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	assert_int_equal(s.count, 1);
	reload();
	assert_false(file_is_there(path_of(drive, "2-waiting/01-card--1-ruth-okafor.kalpis")));
}

static void a_newer_file_replaces_its_authors_older_one(void **state)
{
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one", 3), ST_OK);
	reload();
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "new", 3), ST_OK);
	has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "new");
	reload();
	assert_int_equal(s.count, 1);
	has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "new");
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_TX, PERSON_TRUSTEE, 1, "a", 1), ST_OK);
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_TX, PERSON_TRUSTEE, 1, "b", 1), ST_OK);
	assert_int_equal(s.count, 3);   /* transactions do not replace each other */
}

/* Each roll transaction holds 4096 voters, and all of them share a base file name. */
static void the_roll_of_a_large_town_fits(void **state)
{
	enum { PARTS = 100 };
	static const uint8_t ONE[] = { TX_ROLL, 1 }, OTHER[] = { TX_ROLL, 2 };
	char name[64];

	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_TX, PERSON_REGISTRAR, 1, ONE, 2), ST_OK);
	reload();
	assert_true(file_is_there(path_of(drive, "2-waiting/05-roll--1-piet-vos.kalpis")));
	for (int i = 2; i <= PARTS; i++) {
		FILE *f;

		(void)snprintf(name, sizeof(name), "2-waiting/05-roll--1-piet-vos-%d.kalpis", i);
		assert_non_null(f = fopen(path_of(drive, name), "we"));
		assert_int_equal(fclose(f), 0);
	}
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_TX, PERSON_REGISTRAR, 1, OTHER, 2), ST_OK);
	reload();
	assert_int_equal(s.count, 2);
	assert_true(file_is_there(path_of(drive, "2-waiting/05-roll--1-piet-vos-101.kalpis")));
}

static void foreign_and_broken_files_are_left_alone(void **state)
{
	struct file_set other;
	uint8_t *bytes;
	size_t len;

	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one", 3), ST_OK);
	reload();
	assert_int_equal(usb_read(&other, drive, "", (const uint8_t *)"another election", &fault),
	                 ST_OK);
	assert_int_equal(other.count, 0);
	assert_int_equal(other.foreign, 1);
	assert_int_equal(file_set_add(&other, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "foreign", 7),
	                 ST_OK);
	assert_int_equal(usb_write(&other, &people, NULL, &fault), ST_OK);
	file_set_free(&other);
	assert_int_equal(file_read(path_of(drive, "2-waiting/01-card--1-ruth-okafor.kalpis"), &bytes,
	                           &len, WORKFLOW_FILE_BYTES_MAX), ST_OK);
	assert_int_equal(file_write(path_of(drive, "cut.kalpis"), bytes, len - 1, FILE_NEW,
	                            FILE_PUBLIC), ST_OK);
	free(bytes);
	assert_int_equal(file_write(path_of(drive, "letter.txt"), "Dear Anna", 9, FILE_NEW,
	                            FILE_PUBLIC), ST_OK);
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	assert_int_equal(s.foreign, 1);
	assert_int_equal(s.broken, 1);
	has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "one");
	reload();
	assert_true(file_is_there(path_of(drive, "cut.kalpis")));
	assert_true(file_is_there(path_of(drive, "letter.txt")));
	assert_true(file_is_there(path_of(drive, "2-waiting/01-card--1-ruth-okafor-2.kalpis")));
}

static void obsolete_files_are_deleted(void **state)
{
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_TX, PERSON_TRUSTEE, 1, "a", 1), ST_OK);
	reload();
	assert_int_equal(s.count, 1);
	s.items[0].is_gone = true;
	reload();
	assert_int_equal(s.count, 0);
}

/* Uses the stored election, with a small limit on the drive's file size. */
static void an_archive_that_is_too_large_travels_in_parts(void **state)
{
	struct chain_copy chain;
	char part[3][64];

	assert_int_equal(chain_copy_look(&chain, "tests/compat/v2/moot.kalpis"), ST_OK);
	for (unsigned int i = 0; i < 3; i++)
		(void)snprintf(part[i], sizeof(part[i]), "election-%06u-%u-part-%u-of-3.kalpis",
		               (unsigned int)chain.height, (unsigned int)chain.size, i + 1);
	s.part_max = 4000;
	assert_int_equal(usb_write(&s, &people, &chain, &fault), ST_OK);
	assert_true(file_is_there(path_of(drive, part[0])));
	assert_true(file_is_there(path_of(drive, part[2])));
	/* Another laptop, which has never seen it. */
	file_set_free(&s);
	(void)snprintf(store, sizeof(store), "%s/other", scratch_folder());
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	assert_int_equal(s.chains_len, 1);
	assert_int_equal(s.chains[0].size, chain.size);
	assert_memory_equal(s.chains[0].tip, chain.tip, sizeof(chain.tip));
	/* A laptop with the whole archive rewrites a missing part. */
	assert_int_equal(unlink(path_of(drive, part[1])), 0);
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	s.part_max = 4000;
	assert_int_equal(usb_write(&s, &people, &s.chains[0], &fault), ST_OK);
	assert_true(file_is_there(path_of(drive, part[1])));
}

/* A copy of an archive without the nodes' signatures: it has the same blocks. */
static void copy_without_certificates(const char *to, const char *from)
{
	FILE *in = fopen(from, "rb"), *out = fopen(to, "wb");
	struct archive_reader r = { .buf = NULL };
	struct archive_record record;
	struct archive_writer w;

	assert_non_null(in);
	assert_non_null(out);
	assert_int_equal(archive_read_begin(&r, in), ST_OK);
	archive_write_begin(&w, out);
	while (archive_read_next(&r, &record) == ST_OK)
		if (record.kind != ARCHIVE_CERTIFICATE)
			archive_write_record(&w, &record);
	assert_int_equal(archive_write_end(&w), ST_OK);
	archive_read_end(&r);
	assert_int_equal(fclose(in), 0);
	assert_int_equal(fclose(out), 0);
}

static void parts_with_more_signatures_take_the_place_of_older_ones(void **state)
{
	static const char whole[] = "tests/compat/v2/moot.kalpis";
	char bare[LIMIT_PATH_BYTES];
	struct chain_copy older, chain;

	(void)snprintf(bare, sizeof(bare), "%s/bare.kalpis", scratch_folder());
	copy_without_certificates(bare, whole);
	assert_int_equal(chain_copy_look(&older, bare), ST_OK);
	assert_int_equal(chain_copy_look(&chain, whole), ST_OK);
	assert_memory_equal(older.tip, chain.tip, sizeof(chain.tip));
	assert_true(older.size < chain.size);
	s.part_max = (size_t)chain.size / 2 + 200;   /* each is in two parts */
	assert_int_equal(usb_write(&s, &people, &older, &fault), ST_OK);
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	s.part_max = (size_t)chain.size / 2 + 200;
	assert_int_equal(usb_write(&s, &people, &chain, &fault), ST_OK);
	/* Another laptop gets the whole archive, and only the newer version. */
	file_set_free(&s);
	(void)snprintf(store, sizeof(store), "%s/other", scratch_folder());
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	assert_int_equal(s.chains_len, 1);
	assert_int_equal(s.chains[0].size, chain.size);
}

static void a_second_save_skips_the_archive(void **state)
{
	struct chain_copy chain;

	for (unsigned int in_parts = 0; in_parts < 2; in_parts++) {
		copy_without_certificates(scratch_path("source"), in_parts ? "tests/compat/v2/moot.kalpis" :
		                          "tests/compat/v2/borough.kalpis");
		assert_int_equal(chain_copy_look(&chain, scratch_path("source")), ST_OK);
		s.part_max = (size_t)chain.size - in_parts;
		assert_int_equal(usb_write(&s, &people, &chain, &fault), ST_OK);
		/* A save that copied the source again would now spoil the drive. */
		assert_int_equal(truncate(chain.path, 0), 0);
		assert_int_equal(truncate(chain.path, (off_t)chain.size), 0);
		assert_int_equal(in_parts ? 0 : unlink(chain.path), 0);
		assert_int_equal(usb_write(&s, &people, &chain, &fault), ST_OK);
	}
	file_set_free(&s);
	(void)snprintf(store, sizeof(store), "%s/other", scratch_folder());
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	assert_int_equal(s.chains_len, 2);
}

/* The drive was full or unplugged, so the laptop has a change that the drive lacks. */
static void an_unsynced_change_takes_precedence(void **state)
{
	static const char *const text[] = { "one", "two", "three", "four" };
	char waiting[LIMIT_PATH_BYTES + 64], aside[LIMIT_PATH_BYTES + 64];

	(void)snprintf(waiting, sizeof(waiting), "%s", path_of(drive, "2-waiting"));
	(void)snprintf(aside, sizeof(aside), "%s/aside", scratch_folder());
	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[0],
	                              strlen(text[0])),
	                 ST_OK);
	reload();
	for (size_t i = 1; i < sizeof(text) / sizeof(text[0]); i++) {
		assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[i],
		                              strlen(text[i])),
		                 ST_OK);
		assert_int_equal(rename(waiting, aside), 0);
		assert_int_equal(file_write(waiting, "", 0, FILE_NEW, FILE_PUBLIC), ST_OK);
		assert_int_not_equal(usb_write(&s, &people, NULL, &fault), ST_OK);
		assert_int_equal(unlink(waiting), 0);
		assert_int_equal(rename(aside, waiting), 0);
		file_set_free(&s);
		assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
		has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[i]);
		reload();
		assert_int_equal(s.count, 1);
		has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[i]);
	}
	/* Once the change is on the drive, the drive's version takes precedence again. */
	{
		struct file_set other;

		assert_int_equal(usb_read(&other, drive, "", WORKFLOW_ID, &fault), ST_OK);
		assert_int_equal(file_set_add(&other, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "five", 4),
		                 ST_OK);
		assert_int_equal(usb_write(&other, &people, NULL, &fault), ST_OK);
		file_set_free(&other);
	}
	file_set_free(&s);
	assert_int_equal(usb_read(&s, drive, store, WORKFLOW_ID, &fault), ST_OK);
	has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, "five");
}

/* The drive is unplugged before the write, and plugged in again. */
static void a_returning_drive_is_updated(void **state)
{
	static const char *const text[] = { "one", "two", "three" };

	assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[0],
	                              strlen(text[0])),
	                 ST_OK);
	reload();
	for (size_t i = 1; i < sizeof(text) / sizeof(text[0]); i++) {
		assert_int_equal(file_set_add(&s, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[i],
		                              strlen(text[i])),
		                 ST_OK);
		assert_int_equal(usb_move(&s, ""), ST_OK);
		assert_int_equal(usb_write(&s, &people, NULL, &fault), ST_OK);
		assert_int_equal(usb_move(&s, drive), ST_OK);
		reload();
		assert_int_equal(s.count, 1);
		has(WORKFLOW_FILE_CARD, PERSON_TRUSTEE, 1, text[i]);
	}
}

static void people_are_read_or_refused(void **state)
{
	static const char *const wrong[] = {
		"", "title\t\x1b[31m\n", "title\tX\nofficer\tA\t\n\n", "X\nofficer\tA\t\n\n",
		"title\tX\nofficer\tA\t\nregistrar\tB\t\ntrustee\tC\t\n\n",                  /* no server */
		"title\tX\nofficer\tA\t\nregistrar\tB\t\ntrustee\tC\t\nserver\tD\tE\tF\n\n",
		"title\tX\nofficer\tA\t\nregistrar\tB\t\nclown\tC\t\nserver\tD\t\n\n",
		"title\tX\nofficer\tA\t\nregistrar\tB\t\ntrustee\t\t\nserver\tD\t\n\n",
	};
	static const char right[] =
		"title\tX\nofficer\tA\t\nregistrar\tB\t\ntrustee\tC\t\nserver\tD\t\n\n{\"x\": 1}\n\n";
	struct people p;

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		assert_int_not_equal(people_read(&p, wrong[i], strlen(wrong[i])), ST_OK);
		people_free(&p);
	}
	assert_int_equal(people_read(&p, right, strlen(right)), ST_OK);
	assert_string_equal(p.definition, "{\"x\": 1}\n\n");
	assert_string_equal(people_find(&p, PERSON_SERVER, 1)->name, "D");
	assert_null(people_find(&p, PERSON_SERVER, 2));
	people_free(&p);
}

static void names_are_fit_for_any_file_system(void **state)
{
	static const struct {
		const char *name, *slug;
	} of[] = {
		{ "Ruth Okafor, County Court", "ruth-okafor" }, { "\xc3\x89mile  Zola", "emile-zola" },
		{ "\xe7\x8e\x8b\xe6\x98\x8e", "" }, { "../../etc", "etc" }, { "CON", "con" },
		{ "\xc5\x81ucja \xc5\xbb", "lucja-z" },
		{ "Abcdefghijklmnopqrstuvwxyz", "abcdefghijklmnopqrstuvwx" },
	};

	for (size_t i = 0; i < sizeof(of) / sizeof(of[0]); i++) {
		char slug[PEOPLE_SLUG];

		people_slug(slug, of[i].name);
		assert_string_equal(slug, of[i].slug);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_drive_that_fails_while_it_is_read_back_is_an_error, setup,
		                                teardown),
#define ON_STICKS(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
		ON_STICKS(files_are_in_both_places_and_named_by_author),
		ON_STICKS(any_drive_can_replace_a_lost_one),
		ON_STICKS(a_renamed_copy_is_the_same_file),
		ON_STICKS(a_newer_file_replaces_its_authors_older_one),
		ON_STICKS(the_roll_of_a_large_town_fits),
		ON_STICKS(foreign_and_broken_files_are_left_alone),
		ON_STICKS(obsolete_files_are_deleted),
		ON_STICKS(an_archive_that_is_too_large_travels_in_parts),
		ON_STICKS(parts_with_more_signatures_take_the_place_of_older_ones),
		ON_STICKS(a_second_save_skips_the_archive),
		ON_STICKS(an_unsynced_change_takes_precedence),
		ON_STICKS(a_returning_drive_is_updated),
		cmocka_unit_test(people_are_read_or_refused),
		cmocka_unit_test(names_are_fit_for_any_file_system),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
