/*
 * test_workspace.c: which copy of the chain the USB workflow (struct workspace) uses, and when it
 * stops.
 */
#include "common/base/file.h"
#include "common/desk/workspace.h"
#include "common/transport/usb/usb_drive.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char PEOPLE[] =
	"title\tTown council\nofficer\tAnna\t\nserver\tBen\t\ntrustee\tRuth\t\nregistrar\tPiet\t\n\n{}";

static struct town *t;
static struct workspace d; /* the state of the USB workflow */
static struct fault fault;
static uint8_t which[WORKFLOW_ID_BYTES];

static int setup(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	assert_int_equal(workspace_begin(&d, transport_usb(scratch_folder()), scratch_path("home"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	memcpy(which, d.files.workflow_id, sizeof(which));
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	assert_int_equal(workspace_add(&d, WORKFLOW_FILE_MANIFEST, t->m->bytes, t->m->len, &fault),
	                 ST_OK);
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	workspace_close(&d);
	return 0;
}

static int teardown(void **state)
{
	workspace_close(&d);
	acts_town_free(t);
	scratch_remove();
	return 0;
}

/* Writes the chain to the drive, less its last `without` blocks, signed by `nodes` nodes. */
static const char *put(const char *name, size_t without, unsigned int nodes)
{
	const char *path = scratch_path(name);
	FILE *f = fopen(path, "wb");

	assert_non_null(f);
	t->blocks -= without;
	town_archive(t, f, nodes);
	t->blocks += without;
	assert_int_equal(fclose(f), 0);
	return path;
}

static enum status open_again(void)
{
	return workspace_open(&d, scratch_folder(), scratch_path("home"), which, &fault);
}

static void the_highest_copy_is_taken(void **state)
{
	(void)put("kalpis/older.kalpis", 1, 3);
	(void)put("kalpis/newer.kalpis", 0, 3);
	assert_int_equal(open_again(), ST_OK);
	assert_int_equal(d.chain.height, t->blocks - 1);
	assert_int_equal(d.files.broken, 0);
}

static void an_unsigned_copy_is_ignored(void **state)
{
	(void)put("kalpis/good.kalpis", 1, 3);
	t->block[t->blocks - 1].header.state_hash[0] ^= 1;
	(void)put("kalpis/changed.kalpis", 0, 0);
	assert_int_equal(open_again(), ST_OK);
	assert_int_equal(d.chain.height, t->blocks - 2);
	assert_int_equal(d.files.broken, 1);
}

static void an_unsigned_lower_copy_is_ignored(void **state)
{
	(void)put("kalpis/good.kalpis", 0, 3);
	t->block[t->blocks - 2].header.state_hash[0] ^= 1;
	(void)put("kalpis/changed.kalpis", 1, 0);
	assert_int_equal(open_again(), ST_OK);
	assert_int_equal(d.chain.height, t->blocks - 1);
	assert_int_equal(d.files.broken, 1);
	workspace_close(&d);
	(void)put("kalpis/changed.kalpis", 1, 3);   /* but nodes signed this one */
	assert_int_equal(open_again(), ST_FORK);
}

/* Like put, but the last block has another time, behind which the real certificate stays. */
static void put_forged(const char *name, size_t without)
{
	struct block_header h = t->block[t->blocks - 1 - without].header;
	const char *path = put(name, without, 3);
	uint8_t real[BLOCK_HEADER_BYTES], *bytes, *at;
	size_t len;

	block_header_encode(real, &h);
	assert_int_equal(file_read(path, &bytes, &len, 1 << 24), ST_OK);
	assert_non_null(at = memmem(bytes, len, real, sizeof(real)));
	h.time_min++;
	block_header_encode(at, &h);
	assert_int_equal(file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC), ST_OK);
	free(bytes);
}

static void forged_copies_with_real_certificates_are_ignored(void **state)
{
	put_forged("kalpis/higher.kalpis", 0);
	(void)put("kalpis/good.kalpis", 1, 3);
	put_forged("kalpis/lower.kalpis", 2);
	assert_int_equal(open_again(), ST_OK);
	assert_int_equal(d.chain.height, t->blocks - 2);
	assert_int_equal(d.files.broken, 2);
}

/* A signed invalid block is evidence, and an older valid copy must not hide it. */
static void a_signed_invalid_copy_stops_the_workflow(void **state)
{
	const char *path;

	(void)put("kalpis/older.kalpis", 1, 3);
	t->block[t->blocks - 1].header.state_hash[0] ^= 1;
	path = put("kalpis/false.kalpis", 0, 3);
	assert_int_not_equal(open_again(), ST_OK);
	assert_non_null(strstr(fault.why, "evidence"));
	assert_true(file_is_there(path));
}

/* The server is isolated, and the drive has a newer chain. */
static void a_lagging_server_keeps_the_newer_chain_on_the_drive(void **state)
{
	const char *older;

	(void)put("kalpis/newer.kalpis", 0, 3);
	assert_int_equal(open_again(), ST_OK);
	older = put("server.kalpis", 2, 3);
	assert_int_equal(workspace_take_chain(&d, older, &fault), ST_OK);
	assert_int_equal(d.chain.height, t->blocks - 1);
}

/* An outdated drive is used again. */
static void an_outdated_drive_is_detected(void **state)
{
	(void)put("kalpis/newer.kalpis", 0, 3);
	assert_int_equal(open_again(), ST_OK);
	assert_false(usb_is_older(&d.files, &d.chain));
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	workspace_close(&d);
	for (size_t i = 0; i < t->blocks; i++) {
		char name[64];

		(void)snprintf(name, sizeof(name), "kalpis/election-%06zu.kalpis", i);
		(void)unlink(scratch_path(name));
	}
	(void)unlink(scratch_path("kalpis/newer.kalpis"));
	(void)put("kalpis/older.kalpis", 1, 3);
	assert_int_equal(open_again(), ST_OK);
	assert_int_equal(d.chain.height, t->blocks - 1);
	assert_true(usb_is_older(&d.files, &d.chain));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define AT_DESK(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
		AT_DESK(the_highest_copy_is_taken),
		AT_DESK(an_unsigned_copy_is_ignored),
		AT_DESK(an_unsigned_lower_copy_is_ignored),
		AT_DESK(forged_copies_with_real_certificates_are_ignored),
		AT_DESK(a_signed_invalid_copy_stops_the_workflow),
		AT_DESK(a_lagging_server_keeps_the_newer_chain_on_the_drive),
		AT_DESK(an_outdated_drive_is_detected),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
