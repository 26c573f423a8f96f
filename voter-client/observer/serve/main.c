/*
 * main.c: voter-page, which serves a folder to browsers on this computer until it gets a signal.
 *
 * It is a separate program so that voter-observer links no networking library.
 */
#include "common/base/cli.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/observer/serve/server.h"

#include <signal.h>
#include <stdio.h>

static const char *folder;
static uint64_t port;

static int refuse_port(enum status st)
{
	struct fault fault = { 0 };

	if (st == ST_EXISTS) {
		(void)fault_set(&fault, st, "port %u is in use", (unsigned int)port);
		fault_why(&fault, "Another program is listening on it.");
	} else {
		(void)fault_set(&fault, st, "port %u cannot be used: %s", (unsigned int)port,
		                fault_reason(st));
	}
	fault_next(&fault, "Choose another port, or leave the option out to use a free one.");
	return cli_fault(&fault);
}

static int refuse_folder(enum status st)
{
	struct fault fault = { 0 };

	(void)fault_set(&fault, st, "%s cannot be shown: %s", folder, fault_reason(st));
	fault_next(&fault, "Give the folder that voter-observer publish wrote.");
	return cli_fault(&fault);
}

static int run_show(void)
{
	const char *const files[] = { folder, NULL }, *const none[] = { NULL };
	struct server *s;
	sigset_t ends;
	enum status st;
	int which, listener;

	/* Block the signals before the server's thread starts, so that sigwait receives them. */
	(void)sigemptyset(&ends);
	(void)sigaddset(&ends, SIGINT);
	(void)sigaddset(&ends, SIGTERM);
	(void)sigaddset(&ends, SIGHUP);
	if (sigprocmask(SIG_BLOCK, &ends, NULL) != 0 || signal(SIGPIPE, SIG_IGN) == SIG_ERR)
		return CLI_OS;
	if ((st = server_listen(&listener, (uint16_t)port)) != ST_OK)
		return refuse_port(st);
	st = sandbox_folders(none, files);
	if (st == ST_OK || st == ST_NOT_FOUND)   /* no Landlock: rely on the server's own checks */
		st = server_start(&s, folder, listener);
	if (st != ST_OK)
		return refuse_folder(st);
	printf(fault_word("Open http://127.0.0.1:%u/ in a browser on this computer. To stop, press "
	                  "Ctrl-C.\n"),
	       server_port(s));
	if (fflush(stdout) == 0)
		(void)sigwait(&ends, &which);
	server_stop(s);
	return cli_done(CLI_YES);
}

int main(int argc, char **argv)
{
	static const struct cli_option SHOW[] = {
		{ "port", 'p', CLI_NUMBER, &port, "NUMBER", "of the address; 0: any that is free", 0, 65535,
		  false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_operand A_FOLDER[] = {
		{ "DIR", CLI_TEXT, &folder, 0, 0, false }, { NULL, CLI_TEXT, NULL, 0, 0, false }
	};
	static const struct cli_command COMMANDS[] = {
		{ "show", "show the files of a folder to browsers on this computer", NULL, SHOW, A_FOLDER,
		  run_show },
		{ NULL, NULL, NULL, NULL, NULL, NULL }
	};
	static const struct cli_program program = {
		.name = "voter-page", .commands = COMMANDS, .otherwise = "show",
		.summary = "Shows the public page of an election.  voter-observer serve starts it.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	words_use_locale();
	return cli_main(&program, argc, argv);
}
