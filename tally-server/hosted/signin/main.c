/*
 * main.c: kalpis-signin, the sign-in front and its workers. kalpis-server starts both.
 */
#include "common/base/cli.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/signin/front.h"
#include "tally-server/hosted/signin/github.h"
#include "tally-server/hosted/signin/worker.h"

static const char *own_socket, *supervisor;

static int run_front(void)
{
	struct fault fault = { 0 };

	(void)words_start();   /* without catalogues, it speaks English */
	log_setup("kalpis-signin", LOG_LEVEL_INFO, LOG_STAMP_MINUTE);
	return front_run(own_socket, supervisor, &fault) == ST_OK ? CLI_YES : cli_fault(&fault);
}

static int run_worker(void)
{
	return cli_exit_code(worker_run());
}

static int run_lookup(void)
{
	return cli_exit_code(github_run_lookup());
}

static const struct cli_option FRONT[] = {
	{ "socket", 0, CLI_TEXT, &own_socket, "PATH", "the Unix socket to listen on", 0, 0, true },
	{ "supervisor", 0, CLI_TEXT, &supervisor, "PATH", "the supervisor's socket", 0, 0, true },
	{ 0 }
};

static const struct cli_command COMMANDS[] = {
	{ "front", "serve the sign-in pages", NULL, FRONT, NULL, run_front },
	{ "worker", "complete the one sign-in that arrives on standard input", NULL, NULL, NULL,
	  run_worker },
	{ "lookup", "look up the GitHub usernames that arrive on standard input", NULL, NULL, NULL,
	  run_lookup },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-signin", .commands = COMMANDS,
		.summary = "Lets members sign in with OpenID Connect or GitHub, for kalpis-server.",
	};

	return sandbox_start() == ST_OK && crypto_init() == ST_OK ? cli_main(&program, argc, argv) :
	       CLI_OS;
}
