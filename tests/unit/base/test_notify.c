/*
 * test_notify.c: readiness and watchdog notifications. The test acts as systemd.
 */
#include "common/base/notify.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* The next datagram, or "". */
static const char *received(int fd)
{
	static char text[64];
	ssize_t len = recv(fd, text, sizeof(text) - 1, MSG_DONTWAIT);

	text[len > 0 ? len : 0] = '\0';
	return text;
}

static void without_a_manager_nothing_happens(void **state)
{
	assert_int_equal(unsetenv("NOTIFY_SOCKET"), 0);
	notify_open();
	notify_ready();
	notify_alive(0);
	assert_int_equal(setenv("NOTIFY_SOCKET", "/nonexistent/notify", 1), 0);
	notify_open();
	notify_ready();
}

static void ready_is_sent_and_then_one_watchdog_ping_a_second(void **state)
{
	struct sockaddr_un at = { .sun_family = AF_UNIX };
	char name[64];
	int len = snprintf(name, sizeof(name), "@kalpis-notify-%ld", (long)getpid());
	int fd = socket(AF_UNIX, SOCK_DGRAM, 0);

	assert_true(fd >= 0 && len > 0);
	memcpy(at.sun_path + 1, name + 1, (size_t)len - 1);
	assert_int_equal(bind(fd, (const struct sockaddr *)&at,
	                      (socklen_t)(offsetof(struct sockaddr_un, sun_path) + (size_t)len)), 0);
	assert_int_equal(setenv("NOTIFY_SOCKET", name, 1), 0);
	notify_open();
	assert_string_equal(received(fd), "");
	notify_ready();
	assert_string_equal(received(fd), "READY=1");
	notify_progress(1000, "Reading", 1);
	notify_progress(1999, "Reading", 2);
	assert_string_equal(received(fd), "");
	notify_progress(2000, "Reading", 45);
	assert_string_equal(received(fd), "STATUS=Reading: 45%");
	notify_ready();
	assert_string_equal(received(fd), "STATUS=");
	assert_string_equal(received(fd), "READY=1");
	notify_alive(5000);
	assert_string_equal(received(fd), "WATCHDOG=1");
	notify_alive(5999);
	assert_string_equal(received(fd), "");
	notify_alive(6000);
	assert_string_equal(received(fd), "WATCHDOG=1");
	/* A full socket buffer does not block the sender. */
	for (uint64_t i = 7; i < 5000; i++)
		notify_alive(i * 1000);
	assert_int_equal(close(fd), 0);
	notify_ready();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_a_manager_nothing_happens),
		cmocka_unit_test(ready_is_sent_and_then_one_watchdog_ping_a_second),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
