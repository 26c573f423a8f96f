/*
 * main.c: kalpis-console, the HTTP front of a Kalpis server.  `kalpis-server web` starts it.
 */
#include "common/base/cli.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "tally-server/hosted/console/front.h"

static struct front_paths paths;

static int run_serve(void)
{
	struct fault fault = { 0 };

	return front_serve(&paths, &fault) == ST_OK ? CLI_YES : cli_fault(&fault);
}

static const struct cli_option SERVE[] = {
	{ "socket", 0, CLI_TEXT, &paths.socket, "PATH", "the Unix socket to listen on", 0, 0, true },
	{ "supervisor", 0, CLI_TEXT, &paths.supervisor, "PATH", "the supervisor's socket", 0, 0, true },
	{ "sites", 0, CLI_TEXT, &paths.sites, "FOLDER", "the results of finished elections", 0, 0,
	  true },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "serve", "serve the console, its API and finished results (the default)", NULL, SERVE, NULL,
	  run_serve },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-console", .commands = COMMANDS, .otherwise = "serve",
		.summary = "Answers browsers on behalf of kalpis-server.",
	};

	if (sandbox_start() != ST_OK)
		return CLI_OS;
	(void)words_start();   /* without catalogues, it speaks English */
	log_setup(program.name, LOG_LEVEL_INFO, LOG_STAMP_MINUTE);
	return cli_main(&program, argc, argv);
}
