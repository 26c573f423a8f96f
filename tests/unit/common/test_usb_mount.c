/*
 * test_usb_mount.c: finding the election's USB drive among the mounted media. The red
 * drive with the spare key is not mistaken for it.
 */
#include "common/base/file.h"
#include "common/transport/usb/usb_mount.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LINE(point) "36 35 98:0 /mnt1 " point " rw,noatime master:1 - vfat /dev/sdb1 rw\n"

static const char *const NONE[] = { NULL };
static char found[LIMIT_PATH_BYTES];

static enum status find(const char *mounts)
{
	const char *path = scratch_path("mounts");

	assert_int_equal(file_write(path, mounts, strlen(mounts), FILE_REPLACE, FILE_PUBLIC), ST_OK);
	return usb_mount_find(found, path, "kalpis", NONE);
}

static void the_only_medium_is_taken(void **state)
{
	assert_int_equal(find(LINE("/") LINE("/home") LINE("/media/anna/STICK")), ST_OK);
	assert_string_equal(found, "/media/anna/STICK");
	assert_int_equal(find(LINE("/run/media/anna/My\\040stick")), ST_OK);
	assert_string_equal(found, "/run/media/anna/My stick");
}

static void two_media_are_ambiguous(void **state)
{
	assert_int_equal(find(LINE("/media/a/ONE") LINE("/media/a/TWO")), ST_CONFLICT);
	assert_string_equal(found, "");
}

static void fixed_disks_are_ignored(void **state)
{
	assert_int_equal(find(LINE("/") LINE("/mnt") LINE("/mediathek/x")), ST_NOT_FOUND);
	assert_int_equal(find(""), ST_NOT_FOUND);
	assert_int_equal(find("x\n\n36 35"), ST_NOT_FOUND);
}

/* Writes a file into a fake /sys/class/block. */
static void device(const char *name, const char *text)
{
	assert_int_equal(file_write(scratch_path(name), text, strlen(text), FILE_REPLACE, FILE_PUBLIC),
	                 ST_OK);
}

static void an_unmounted_drive_is_found(void **state)
{
	static const char *const folders[] = { "sys", "usb", "usb/sdb", "usb/sdb/sdb1", "usb/sda",
	                                       "usb/sda/sda1" };
	char sys[LIMIT_PATH_BYTES];

	(void)snprintf(sys, sizeof(sys), "%s", scratch_path("sys"));
	for (size_t i = 0; i < sizeof(folders) / sizeof(folders[0]); i++)
		assert_int_equal(file_make_folder(scratch_path(folders[i]), FILE_PUBLIC), ST_OK);
	assert_int_equal(symlink("../usb/sda/sda1", scratch_path("sys/sda1")), 0);
	assert_int_equal(symlink("../usb/sdb", scratch_path("sys/sdb")), 0);
	assert_int_equal(symlink("../usb/sdb/sdb1", scratch_path("sys/sdb1")), 0);
	device("usb/sda/removable", "0\n");            /* the disk of the computer */
	device("usb/sda/sda1/partition", "1\n");
	device("usb/sda/sda1/dev", "8:1\n");
	device("usb/sdb/removable", "1\n");
	device("usb/sdb/sdb1/partition", "1\n");
	device("usb/sdb/sdb1/dev", "8:17\n");
	device("mounts", "36 35 8:1 / / rw - ext4 /dev/sda1 rw\n");
	assert_int_equal(usb_mount_closed(found, scratch_path("mounts"), sys), ST_OK);
	assert_string_equal(found, "/dev/sdb1");
	device("mounts", "36 35 8:17 / /media/anna/STICK rw - vfat /dev/sdb1 rw\n");
	assert_int_equal(usb_mount_closed(found, scratch_path("mounts"), sys), ST_NOT_FOUND);
	assert_int_equal(usb_mount_closed(found, scratch_path("mounts"), scratch_path("no")),
	                 ST_NOT_FOUND);
	scratch_remove();
}

static void a_drive_must_be_removed_before_it_returns(void **state)
{
	assert_int_equal(file_make_folder(scratch_path("kalpis"), FILE_PUBLIC), ST_OK);
	assert_int_equal(usb_mount_return(scratch_path(""), "kalpis", NONE, 0), ST_TIMEOUT);
	assert_int_equal(usb_mount_return(scratch_path(""), "nothing", NONE, 0), ST_TIMEOUT);
	scratch_remove();
}

static const char *coming[4];     /* the mounts after each wait */

int __wrap_usleep(useconds_t us);
int __wrap_usleep(useconds_t us)
{
	static size_t at;
	const char *what = coming[at];

	(void)us;
	if (what == NULL)
		return -1;                 /* ends the wait, as if interrupted */
	at++;
	return what[0] == '-' ? rmdir(scratch_path(what + 1)) :
	       file_make_folder(scratch_path(what), FILE_PUBLIC) == ST_OK ? 0 : -1;
}

/* The election's drive is lost, and somebody plugs in a new one. */
static void an_empty_drive_is_noticed_as_well(void **state)
{
	assert_int_equal(file_make_folder(scratch_path("white"), FILE_PUBLIC), ST_OK);
	assert_int_equal(file_make_folder(scratch_path("white/kalpis"), FILE_PUBLIC), ST_OK);
	coming[0] = "-white/kalpis";   /* "-" removes a folder; "white" is the election's drive */
	coming[1] = "-white";
	coming[2] = "white";
	assert_int_equal(usb_mount_return(scratch_path("white"), "kalpis", NONE, UINT64_MAX), ST_OK);
	scratch_remove();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_only_medium_is_taken),
		cmocka_unit_test(two_media_are_ambiguous),
		cmocka_unit_test(fixed_disks_are_ignored),
		cmocka_unit_test(an_unmounted_drive_is_found),
		cmocka_unit_test(a_drive_must_be_removed_before_it_returns),
		cmocka_unit_test(an_empty_drive_is_noticed_as_well),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
