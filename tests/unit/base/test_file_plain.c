/*
 * test_file_plain.c: files are written atomically and never overwritten, even on limited file
 * systems. The test wraps link and renameat2: FAT has no hard links, and some shared folders
 * support neither call.
 */
#include "common/base/file.h"
#include "common/base/part.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

int __real_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                     unsigned int flags);                          /* NOLINT: the linker's name */
int __wrap_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                     unsigned int flags);                          /* NOLINT: the linker's name */
int __wrap_link(const char *from, const char *to);                 /* NOLINT: the linker's name */

static bool has_renameat2;

int __wrap_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                     unsigned int flags)                           /* NOLINT: the linker's name */
{
	if (has_renameat2)
		return __real_renameat2(from_dir, from, to_dir, to, flags);
	errno = EINVAL;
	return -1;
}

int __wrap_link(const char *from, const char *to)                  /* NOLINT: the linker's name */
{
	(void)from;
	(void)to;
	errno = EPERM;
	return -1;
}

static void expect(const char *path, const char *text)
{
	uint8_t *bytes;
	size_t len;

	assert_int_equal(file_read(path, &bytes, &len, 100), ST_OK);
	assert_string_equal((const char *)bytes, text);
	free(bytes);
}

static enum status export(const char *path, const char *text)
{
	struct part p;
	enum status st;

	assert_int_equal(part_open(&p, path), ST_OK);
	assert_true(fputs(text, p.file) >= 0);
	assert_int_equal(part_sync(&p), ST_OK);
	st = part_name(&p, false);   /* gives the file its final name */
	part_drop(&p);
	return st;
}

static void check_no_overwrite(void)
{
	struct file_names names;

	assert_int_equal(export(scratch_path("export"), "whole"), ST_OK);
	assert_int_equal(export(scratch_path("export"), "other"), ST_EXISTS);
	expect(scratch_path("export"), "whole");
	assert_int_equal(file_write(scratch_path("paper"), "text", 4, FILE_NEW, FILE_PUBLIC), ST_OK);
	assert_int_equal(file_write(scratch_path("paper"), "more", 4, FILE_NEW, FILE_PUBLIC),
	                 ST_EXISTS);
	expect(scratch_path("paper"), "text");
	assert_int_equal(file_list(&names, scratch_folder(), 10), ST_OK);
	assert_int_equal(names.count, 2);
	file_names_free(&names);
}

static void writing_works_without_hard_links(void **state)
{
	has_renameat2 = true;
	check_no_overwrite();
}

static void writing_works_without_rename_noreplace(void **state)
{
	has_renameat2 = false;
	check_no_overwrite();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(writing_works_without_hard_links, scratch_end),
		cmocka_unit_test_teardown(writing_works_without_rename_noreplace,
		                          scratch_end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
