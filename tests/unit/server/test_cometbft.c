/*
 * test_cometbft.c: the real CometBFT, with one validator, calls a test application on our socket.
 *
 * The program is $COMETBFT, or is found in PATH. Without it the tests are skipped, which is a
 * failure with CI=true. It uses only Unix sockets and loopback.
 */
#include "common/base/clock.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/toy_app.h"
#include "tests/unit/lib/test.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

enum { TIMEOUT_MS = 120000, WAKE_MS = 300, HELD_MS = 1500, ITEMS = 5 };

static struct toy_app toy;
static const char *program;
static char home[SCRATCH_PATH_BYTES], log_path[SCRATCH_PATH_BYTES];
static int folder;
static pid_t engine;
static int wakeup = -1;             /* the connection of the last wake-up */
static uint64_t woken_ms;

/* --- the program ------------------------------------------------------------------------------ */

static pid_t run(const char *const argv[])
{
	posix_spawn_file_actions_t to;
	pid_t pid;

	must(posix_spawn_file_actions_init(&to) == 0 &&
	     posix_spawn_file_actions_addopen(&to, STDOUT_FILENO, log_path,
	                                      O_WRONLY | O_CREAT | O_APPEND, 0600) == 0 &&
	     posix_spawn_file_actions_adddup2(&to, STDOUT_FILENO, STDERR_FILENO) == 0);
	if (posix_spawnp(&pid, argv[0], &to, NULL, (char *const *)argv, environ) != 0)
		pid = 0;
	must(posix_spawn_file_actions_destroy(&to) == 0);
	return pid;
}

static bool make_chain(void)
{
	const char *const argv[] = { program, "init", "--home", home, NULL };
	pid_t pid = run(argv);
	int status;

	return pid > 0 && waitpid(pid, &status, 0) == pid && status == 0;
}

static void start_engine(void)
{
	char app[600], rpc[600];
	const char *const argv[] = {
		program, "start", "--home", home, "--proxy_app", app, "--rpc.laddr", rpc,
		"--p2p.laddr", "tcp://127.0.0.1:0", "--p2p.pex=false",
		"--consensus.create_empty_blocks=false", NULL,
	};

	/* A killed CometBFT leaves its socket file behind, and then cannot bind it. */
	assert_true(unlink(scratch_path("rpc.sock")) == 0 || errno == ENOENT);
	(void)snprintf(app, sizeof(app), "unix://%s", scratch_path("abci.sock"));
	(void)snprintf(rpc, sizeof(rpc), "unix://%s", scratch_path("rpc.sock"));
	engine = run(argv);
	assert_true(engine > 0);
}

static void stop_engine(int signal)
{
	if (engine > 0) {
		(void)kill(engine, signal);
		(void)waitpid(engine, NULL, 0);
	}
	engine = 0;
}

/* Each wake-up is a different transaction, because CometBFT ignores repeats. */
static void wake(void)
{
	static unsigned int number;
	struct sockaddr_un un = { .sun_family = AF_UNIX };
	char line[200];
	int len;

	if (wakeup >= 0)
		(void)close(wakeup);
	wakeup = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	(void)snprintf(un.sun_path, sizeof(un.sun_path), "%s", scratch_path("rpc.sock"));
	if (connect(wakeup, (const struct sockaddr *)&un, sizeof(un)) != 0)
		return;   /* not listening yet */
	len = snprintf(line, sizeof(line),
	               "GET /broadcast_tx_async?tx=0x%016x HTTP/1.1\r\nHost: here\r\n\r\n", ++number);
	(void)send(wakeup, line, (size_t)len, MSG_NOSIGNAL);
}

/* Runs until all pending items are ordered and this height is reached. */
static void run_until_done(uint64_t height)
{
	uint64_t until_ms = clock_mono_ms() + TIMEOUT_MS;

	while (toy.items < toy.wanted || toy.height < height) {
		uint64_t now = clock_mono_ms();

		if (now - woken_ms > WAKE_MS) {
			wake();
			woken_ms = now;
		}
		(void)toy_app_turn(&toy, 20);
		if (toy.wrong != NULL)
			fail_msg("%s", toy.wrong);
		assert_true(now < until_ms);
	}
}

/* --- tests ------------------------------------------------------------------------------------ */

static void pending_items_are_ordered_one_per_block(void **state)
{
	for (uint32_t i = 1; i <= ITEMS; i++) {
		toy.wanted = i;
		run_until_done(0);
	}
	assert_int_equal(toy.items, ITEMS);
	assert_true(toy.seen[ABCI_INIT_CHAIN] == 1 && toy.seen[ABCI_CHECK_TX] > 0);
}

static void validation_may_take_longer_than_a_round(void **state)
{
	uint64_t until_ms = clock_mono_ms() + TIMEOUT_MS, commits = toy.seen[ABCI_COMMIT];

	toy.wanted++;
	toy.is_slow = true;
	while (!toy.is_held) {
		wake();
		(void)toy_app_turn(&toy, WAKE_MS);
		assert_true(clock_mono_ms() < until_ms);
	}
	/* Meanwhile CometBFT's timeouts fire, and its mempool's requests are answered. */
	for (until_ms = clock_mono_ms() + HELD_MS; clock_mono_ms() < until_ms;)
		(void)toy_app_turn(&toy, 20);
	assert_int_equal(toy.seen[ABCI_COMMIT], commits);
	toy.is_slow = false;
	toy_app_release(&toy);
	run_until_done(0);
}

static void it_resumes_after_being_killed(void **state)
{
	for (unsigned int i = 0; i < 2; i++) {
		stop_engine(SIGKILL);
		start_engine();
		toy.wanted += 2;
		run_until_done(0);
	}
	assert_int_equal(toy.seen[ABCI_INIT_CHAIN], 1);
}

static void it_exits_with_the_application_and_replays_lost_blocks(void **state)
{
	uint64_t height = toy.height;

	toy_app_stop(&toy);
	assert_int_equal(waitpid(engine, NULL, 0), engine);
	toy_app_forget(&toy);
	toy_app_start(&toy, folder, "abci.sock");
	start_engine();
	run_until_done(height);
	assert_int_equal(toy.seen[ABCI_INIT_CHAIN], 2);
	toy.wanted++;
	run_until_done(height + 1);
}

/* --- setup and teardown ----------------------------------------------------------------------- */

static int set_up(void **state)
{
	folder = open(scratch_folder(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	toy_app_start(&toy, folder, "abci.sock");
	start_engine();
	return 0;
}

static int tear_down(void **state)
{
	stop_engine(SIGKILL);
	if (wakeup >= 0)
		(void)close(wakeup);
	toy_app_stop(&toy);
	return close(folder);
}

static void cometbft_is_installed(void **state)
{
	const char *ci = getenv("CI");

	if (ci != NULL && strcmp(ci, "true") == 0)
		fail_msg("CometBFT is not here.  Next: make cometbft");
	skip();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pending_items_are_ordered_one_per_block),
		cmocka_unit_test(validation_may_take_longer_than_a_round),
		cmocka_unit_test(it_resumes_after_being_killed),
		cmocka_unit_test(it_exits_with_the_application_and_replays_lost_blocks),
	};
	const struct CMUnitTest none[] = { cmocka_unit_test(cometbft_is_installed) };
	const char *named = getenv("COMETBFT");
	int failed;

	program = named != NULL && named[0] != '\0' ? named : "cometbft";
	(void)snprintf(home, sizeof(home), "%s", scratch_path("comet"));
	(void)snprintf(log_path, sizeof(log_path), "%s", scratch_path("log"));
	must(setenv("CMT_CONSENSUS_TIMEOUT_COMMIT", "10ms", 1) == 0);
	must(setenv("CMT_CONSENSUS_TIMEOUT_PROPOSE", "500ms", 1) == 0);
	failed = make_chain() ? cmocka_run_group_tests(tests, set_up, tear_down)
	                      : cmocka_run_group_tests(none, NULL, NULL);
	if (getenv("KEEP") == NULL)
		scratch_remove();
	return failed;
}
