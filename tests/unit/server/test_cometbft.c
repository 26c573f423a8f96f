/*
 * test_cometbft.c: the real CometBFT, with one validator, calls a test application on our socket.
 *
 * The program is $COMETBFT, or is found in PATH. Without it the tests are skipped, which is a
 * failure with CI=true. It uses only Unix sockets and loopback.
 */
#include "common/base/clock.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/scribe.h"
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

enum { SOON_MS = 120000, RING_MS = 300, HELD_MS = 1500, ITEMS = 5 };

static struct scribe scribe;
static const char *program;
static char home[SCRATCH_PATH_BYTES], log_path[SCRATCH_PATH_BYTES];
static int folder;
static pid_t engine;
static int bell = -1;               /* the connection of the last wake-up */
static uint64_t rung_ms;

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
static void ring(void)
{
	static unsigned int number;
	struct sockaddr_un un = { .sun_family = AF_UNIX };
	char line[200];
	int len;

	if (bell >= 0)
		(void)close(bell);
	bell = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	(void)snprintf(un.sun_path, sizeof(un.sun_path), "%s", scratch_path("rpc.sock"));
	if (connect(bell, (const struct sockaddr *)&un, sizeof(un)) != 0)
		return;   /* not listening yet */
	len = snprintf(line, sizeof(line),
	               "GET /broadcast_tx_async?tx=0x%016x HTTP/1.1\r\nHost: here\r\n\r\n", ++number);
	(void)send(bell, line, (size_t)len, MSG_NOSIGNAL);
}

/* Runs until all pending items are ordered and this height is reached. */
static void go_on(uint64_t height)
{
	uint64_t until_ms = clock_mono_ms() + SOON_MS;

	while (scribe.items < scribe.wanted || scribe.height < height) {
		uint64_t now = clock_mono_ms();

		if (now - rung_ms > RING_MS) {
			ring();
			rung_ms = now;
		}
		(void)scribe_turn(&scribe, 20);
		if (scribe.wrong != NULL)
			fail_msg("%s", scribe.wrong);
		assert_true(now < until_ms);
	}
}

/* --- tests ------------------------------------------------------------------------------------ */

static void what_waits_is_ordered_one_in_a_block(void **state)
{
	for (uint32_t i = 1; i <= ITEMS; i++) {
		scribe.wanted = i;
		go_on(0);
	}
	assert_int_equal(scribe.items, ITEMS);
	assert_true(scribe.seen[ABCI_INIT_CHAIN] == 1 && scribe.seen[ABCI_CHECK_TX] > 0);
}

static void a_proposal_may_be_looked_at_for_longer_than_a_round(void **state)
{
	uint64_t until_ms = clock_mono_ms() + SOON_MS, commits = scribe.seen[ABCI_COMMIT];

	scribe.wanted++;
	scribe.is_slow = true;
	while (!scribe.is_held) {
		ring();
		(void)scribe_turn(&scribe, RING_MS);
		assert_true(clock_mono_ms() < until_ms);
	}
	/* Meanwhile CometBFT's timeouts fire, and its mempool's requests are answered. */
	for (until_ms = clock_mono_ms() + HELD_MS; clock_mono_ms() < until_ms;)
		(void)scribe_turn(&scribe, 20);
	assert_int_equal(scribe.seen[ABCI_COMMIT], commits);
	scribe.is_slow = false;
	scribe_release(&scribe);
	go_on(0);
}

static void killed_it_goes_on_where_it_was(void **state)
{
	for (unsigned int i = 0; i < 2; i++) {
		stop_engine(SIGKILL);
		start_engine();
		scribe.wanted += 2;
		go_on(0);
	}
	assert_int_equal(scribe.seen[ABCI_INIT_CHAIN], 1);
}

static void it_ends_when_we_do_and_tells_all_again_to_who_forgot(void **state)
{
	uint64_t height = scribe.height;

	scribe_sleep(&scribe);
	assert_int_equal(waitpid(engine, NULL, 0), engine);
	scribe_forget(&scribe);
	scribe_wake(&scribe, folder, "abci.sock");
	start_engine();
	go_on(height);
	assert_int_equal(scribe.seen[ABCI_INIT_CHAIN], 2);
	scribe.wanted++;
	go_on(height + 1);
}

/* --- setup and teardown ----------------------------------------------------------------------- */

static int set_up(void **state)
{
	folder = open(scratch_folder(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	scribe_wake(&scribe, folder, "abci.sock");
	start_engine();
	return 0;
}

static int tear_down(void **state)
{
	stop_engine(SIGKILL);
	if (bell >= 0)
		(void)close(bell);
	scribe_sleep(&scribe);
	return close(folder);
}

static void there_is_a_program_to_try(void **state)
{
	const char *ci = getenv("CI");

	if (ci != NULL && strcmp(ci, "true") == 0)
		fail_msg("CometBFT is not here.  Next: make deps, with Go 1.22.11 or later");
	skip();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_waits_is_ordered_one_in_a_block),
		cmocka_unit_test(a_proposal_may_be_looked_at_for_longer_than_a_round),
		cmocka_unit_test(killed_it_goes_on_where_it_was),
		cmocka_unit_test(it_ends_when_we_do_and_tells_all_again_to_who_forgot),
	};
	const struct CMUnitTest none[] = { cmocka_unit_test(there_is_a_program_to_try) };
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
