/*
 * main.c: the command line of kalpis-server.
 */
#include "common/base/cli.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/supervisor/launcher.h"
#include "tally-server/supervisor/serve.h"
#include "tally-server/supervisor/settings.h"

static const char *home_option, *run_option;
static bool has_no_web;
static struct dir home, run;

/* The installed supervisor only names the folder of sockets, which belongs to the launcher. */
static enum status find_folders(bool makes_run, struct fault *fault)
{
	struct dir here;
	enum status st;

	if ((st = dir_open(&home, home_option != NULL ? home_option : SETTINGS_HOME, fault)) != ST_OK ||
	    (st = dir_open(&here, run_option != NULL && run_option[0] != '/' ? "." : "/", fault)) != ST_OK)
		return st;
	run = run_option != NULL ? dir_child(&here, run_option) :
	      dir_child(&home, home_option != NULL ? "run" : SETTINGS_RUN);
	return makes_run ? dir_make(&run, fault, ".", FILE_PUBLIC) : ST_OK;
}

static int run_serve(void)
{
	struct fault fault = { 0 };

	return find_folders(!has_no_web, &fault) == ST_OK &&
	       serve_run(&home, &run, !has_no_web, &fault) == ST_OK ? CLI_YES : cli_fault(&fault);
}

static int run_web(void)
{
	struct fault fault = { 0 };

	return find_folders(true, &fault) == ST_OK && launcher_run(&home, &run, &fault) == ST_OK ?
	       CLI_YES : cli_fault(&fault);
}

static const struct cli_option SERVE[] = {
	{ "no-web", 0, CLI_FLAG, &has_no_web, NULL,
	  "leave the web processes to `kalpis-server web`, run by another user", 0, 0, false },
	{ "home", 'H', CLI_TEXT, &home_option, "FOLDER",
	  "the server's folder (default: " SETTINGS_HOME ")", 0, 0, false },
	{ "run", 0, CLI_TEXT, &run_option, "FOLDER",
	  "the folder of sockets (default: " SETTINGS_RUN ", or FOLDER/run with --home)", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "serve", "run the server", "SIGTERM stops it and all elections; they continue when it is "
	  "started again.", SERVE, NULL, run_serve },
	{ "web", "run only the console and the gateways", NULL, SERVE + 1, NULL, run_web },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-server", .commands = COMMANDS,
		.summary = "Holds any number of elections, which organisers manage in a browser.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	(void)words_start();   /* without catalogues, it speaks English */
	log_setup(program.name, LOG_LEVEL_INFO, LOG_STAMP_MINUTE);
	return cli_main(&program, argc, argv);
}
