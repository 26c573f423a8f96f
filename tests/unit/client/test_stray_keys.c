/*
 * test_stray_keys.c: no accidental key press freezes a kiosk's screen or suspends its machine.
 */
#include "common/base/file.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/cleaner.h"

#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

enum { PATIENCE_MS = 20000 };

/* A pseudo-terminal has no Scroll Lock: tcflow stops its output in the same way. */
_Noreturn static void write_after_scroll_lock(int terminal)
{
	int exit_code = 1;

	if (dup2(terminal, STDIN_FILENO) < 0 || dup2(terminal, STDOUT_FILENO) < 0 ||
	    !cleaner_is_child(&exit_code))
		_exit(exit_code);
	_exit(tcflow(STDOUT_FILENO, TCOOFF) != 0 || write(STDOUT_FILENO, "x", 1) != 1);
}

static void output_that_was_stopped_resumes(void **state)
{
	struct pollfd screen = { .fd = posix_openpt(O_RDWR | O_NOCTTY), .events = POLLIN };
	int terminal, ready, status;
	pid_t kiosk;

	assert_true(screen.fd >= 0 && grantpt(screen.fd) == 0 && unlockpt(screen.fd) == 0);
	assert_true((terminal = open(ptsname(screen.fd), O_RDWR | O_NOCTTY)) >= 0);
	if ((kiosk = fork()) == 0)
		write_after_scroll_lock(terminal);
	ready = poll(&screen, 1, PATIENCE_MS);
	(void)tcflow(terminal, TCOON);
	assert_int_equal(waitpid(kiosk, &status, 0), kiosk);
	assert_int_equal(ready, 1);
	assert_int_equal(status, 0);
	(void)close(terminal);
	(void)close(screen.fd);
}

static void sleep_keys_and_the_lid_are_ignored(void **state)
{
	static const char *const LINES[] = { "\nHandleSuspendKey=ignore", "\nHandleLidSwitch=ignore",
	                                     "\nHandleHibernateKey=ignore",
	                                     "\nHandleSuspendKeyLongPress=ignore" };
	uint8_t *text;
	size_t len;

	assert_int_equal(file_read("voter-client/kiosk/machine/etc/systemd/logind.conf.d/"
	                           "kalpis-kiosk.conf", &text, &len, 4096), ST_OK);
	for (size_t i = 0; i < sizeof(LINES) / sizeof(LINES[0]); i++)
		assert_non_null(strstr((const char *)text, LINES[i]));
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(output_that_was_stopped_resumes),
		cmocka_unit_test(sleep_keys_and_the_lid_are_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
