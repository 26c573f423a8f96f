/*
 * test_sandbox_child.c: what a child of the server cannot do, even with the second version of
 * Landlock, which Debian 12 has. This program's `syscall` reports that version.
 */
#include "common/base/file.h"
#include "common/base/sandbox.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <netinet/in.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

enum { NOT_CONFINED = 255, ARGUMENTS = 5, OLD_LANDLOCK = 2 };

static char own[SCRATCH_PATH_BYTES], foreign[SCRATCH_PATH_BYTES], readable[SCRATCH_PATH_BYTES];
static int terminal;

long syscall(long number, ...)   /* NOLINT(readability-inconsistent-declaration-parameter-name) */
{
	long (*real)(long number, ...);
	long a[ARGUMENTS];
	va_list args;

	*(void **)&real = dlsym(RTLD_NEXT, "syscall");
	va_start(args, number);
	for (size_t i = 0; i < ARGUMENTS; i++)
		a[i] = va_arg(args, long);
	va_end(args);
	return number == SYS_landlock_create_ruleset && a[0] == 0 ? OLD_LANDLOCK :
	       real(number, a[0], a[1], a[2], a[3], a[4]);
}

/* Makes an attempt in a confined child. Returns 0 if it succeeds, and otherwise its errno. */
static int error_of(long (*attempt)(void), bool has_tcp)
{
	const char *const write[] = { own, NULL }, *const read[] = { readable, NULL };
	const pid_t pid = fork();
	int how = 0;

	assert_true(pid >= 0);
	if (pid == 0)
		_exit(chdir(own) != 0 || sandbox_child(write, read, has_tcp) != ST_OK ? NOT_CONFINED :
		      attempt() >= 0 ? 0 : errno);
	assert_int_equal(waitpid(pid, &how, 0), pid);
	assert_true(WIFEXITED(how));
	return WEXITSTATUS(how);
}

static int make_files(void **state)
{
	memcpy(own, scratch_path("own"), sizeof(own));
	memcpy(foreign, scratch_path("foreign"), sizeof(foreign));
	memcpy(readable, scratch_path("given"), sizeof(readable));
	return mkdir(own, 0700) != 0 || file_write(foreign, "k", 1, FILE_NEW, FILE_PRIVATE) != ST_OK ||
	       file_write(readable, "k", 1, FILE_NEW, FILE_PRIVATE) != ST_OK;
}

static long empty_own_file(void)
{
	return ftruncate(open("file", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600), 0);
}

static long empty_by_name(void)
{
	return truncate(foreign, 0);
}

static long empty_while_reading(void)
{
	return open(readable, O_RDONLY | O_TRUNC | O_CLOEXEC);
}

static long empty_without_access(void)
{
	return open(foreign, O_ACCMODE | O_TRUNC | O_CLOEXEC);
}

static long empty_with_openat2(void)
{
	struct open_how how = { .flags = O_RDONLY | O_TRUNC };

	return syscall(SYS_openat2, AT_FDCWD, readable, &how, sizeof(how));
}

static void a_child_can_empty_only_its_own_files(void **state)
{
	assert_int_equal(error_of(empty_own_file, true), 0);
	assert_int_equal(error_of(empty_by_name, true), EACCES);
	assert_int_equal(error_of(empty_while_reading, true), EACCES);
	assert_int_equal(error_of(empty_without_access, true), EACCES);
	assert_int_equal(error_of(empty_with_openat2, true), ENOSYS);
}

static bool protects(void)
{
	return sandbox_protect_account() == ST_OK;
}

static long change_mode(void)
{
	return protects() ? chmod(foreign, 0666) : 0;
}

static long change_mode_at(void)
{
	return protects() ? fchmodat(AT_FDCWD, foreign, 0666, 0) : 0;
}

static long change_group(void)
{
	return protects() ? chown(foreign, (uid_t)-1, getgid()) : 0;
}

static long change_times(void)
{
	return protects() ? utimensat(AT_FDCWD, foreign, NULL, 0) : 0;
}

static long change_attribute(void)
{
	return protects() ? setxattr(foreign, "user.a", "", 0, 0) : 0;
}

static long make_public_folder(void)
{
	struct stat info;

	(void)umask(077);
	errno = EIO;
	return protects() && file_make_folder("public", FILE_PUBLIC) == ST_OK &&
	               stat("public", &info) == 0 && (info.st_mode & 0777) == 0755 ?
	           0 :
	           -1;
}

static void a_child_in_an_account_changes_the_modes_of_its_own_files_only(void **state)
{
	assert_int_equal(error_of(change_mode, true), EACCES);
	assert_int_equal(error_of(change_mode_at, true), EACCES);
	assert_int_equal(error_of(change_group, true), EACCES);
	assert_int_equal(error_of(change_times, true), EACCES);
	assert_int_equal(error_of(change_attribute, true), EACCES);
	assert_int_equal(error_of(make_public_folder, true), 0);
}

static long make_tcp_socket(void)
{
	return socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
}

static long make_unix_socket(void)
{
	return socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
}

static void a_child_has_tcp_only_if_it_was_given(void **state)
{
	assert_int_equal(error_of(make_tcp_socket, true), 0);
	assert_int_equal(error_of(make_tcp_socket, false), EACCES);
	assert_int_equal(error_of(make_unix_socket, false), 0);
}

static long make_named_pipe(void)
{
	return mkfifo("pipe", 0600);
}

static void a_child_cannot_leave_a_file_that_blocks_its_reader(void **state)
{
	assert_int_equal(error_of(make_named_pipe, true), EACCES);
}

static long type_on_terminal(void)
{
	return setsid() < 0 || ioctl(terminal, TIOCSCTTY, 0) != 0 ? -1 : ioctl(terminal, TIOCSTI, "x");
}

static void a_child_cannot_type_on_a_terminal_that_it_inherits(void **state)
{
	const int master = posix_openpt(O_RDWR | O_NOCTTY);

	assert_int_equal(unlockpt(master), 0);
	terminal = open(ptsname(master), O_RDWR | O_NOCTTY | O_CLOEXEC);
	assert_int_equal(error_of(type_on_terminal, true), EACCES);
	assert_int_equal(close(terminal), 0);
	assert_int_equal(close(master), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_child_can_empty_only_its_own_files),
		cmocka_unit_test(a_child_in_an_account_changes_the_modes_of_its_own_files_only),
		cmocka_unit_test(a_child_has_tcp_only_if_it_was_given),
		cmocka_unit_test(a_child_cannot_leave_a_file_that_blocks_its_reader),
		cmocka_unit_test(a_child_cannot_type_on_a_terminal_that_it_inherits),
	};

	return cmocka_run_group_tests(tests, make_files, scratch_end);
}
