/*
 * main.c: voter-page, which serves an election's public page until it gets a signal.
 *
 * It is a separate program so that voter-observer links no networking library.
 */
#include "common/base/cli.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/observer/serve/listener.h"
#include "voter-client/observer/serve/server.h"

#include <signal.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/signalfd.h>

enum { PUBLIC_NICENESS = 10 };

static const char *folders[SERVER_FOLDERS_MAX + 1], *address;
static uint64_t port;
static bool is_forwarded;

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

	(void)fault_set(&fault, st, "%s cannot be shown: %s", folders[0], fault_reason(st));
	fault_next(&fault, "Give the folder that voter-observer publish wrote.");
	return cli_fault(&fault);
}

/* Returns a descriptor that becomes readable with a signal to stop, or -1. */
static int catch_signals(void)
{
	sigset_t ends;

	(void)sigemptyset(&ends);
	(void)sigaddset(&ends, SIGINT);
	(void)sigaddset(&ends, SIGTERM);
	(void)sigaddset(&ends, SIGHUP);
	if (sigprocmask(SIG_BLOCK, &ends, NULL) != 0 || signal(SIGPIPE, SIG_IGN) == SIG_ERR)
		return -1;
	return signalfd(-1, &ends, SFD_CLOEXEC);
}

static int serve(int listener, bool is_public)
{
	static const char *const NONE[] = { NULL };
	const int stop = catch_signals();
	struct server *s;
	enum status st;

	if (stop < 0 || (is_public && sandbox_protect_account() != ST_OK))
		return CLI_OS;
	st = is_public ? sandbox_child(NONE, folders, false) : sandbox_folders(NONE, folders);
	if (st == ST_OK || st == ST_NOT_FOUND)   /* no Landlock: rely on the server's own checks */
		st = server_start(&s, folders, listener);
	if (st != ST_OK)
		return refuse_folder(st);
	if (!is_public)
		printf(fault_word("Open http://127.0.0.1:%u/ in a browser on this computer. To stop, press "
		                  "Ctrl-C.\n"),
		       server_port(s));
	if (fflush(stdout) == 0)
		server_run(s, stop);
	server_stop(s);
	return cli_done(CLI_YES);
}

static int run_show(void)
{
	int listener;
	const enum status st = listener_open_at(&listener, "127.0.0.1", (uint16_t)port);

	return st == ST_OK ? serve(listener, false) : refuse_port(st);
}

/* The node on this computer comes first, for the processor and for the network. */
static int run_public(void)
{
	int listener;
	enum status st = listener_open_at(&listener, address, (uint16_t)port);

	if (st == ST_NOT_FOUND && is_forwarded)
		st = listener_open_at(&listener, address[0] == '[' ? "[::]" : "0.0.0.0", (uint16_t)port);
	if (st != ST_OK)
		return refuse_port(st);
	listener_yield(listener);
	(void)setpriority(PRIO_PROCESS, 0, PUBLIC_NICENESS);   /* it fails if that is a higher one */
	return serve(listener, true);
}

int main(int argc, char **argv)
{
	static const struct cli_option SHOW[] = {
		{ "port", 'p', CLI_NUMBER, &port, "NUMBER", "of the address; 0: any that is free", 0, 65535,
		  false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_operand A_FOLDER[] = {
		{ "DIR", CLI_TEXT, &folders[0], 0, 0, false }, { NULL, CLI_TEXT, NULL, 0, 0, false }
	};
	static const struct cli_option PUBLIC[] = {
		{ "address", 'a', CLI_TEXT, &address, "HOST", "this computer's IP address", 0, 0, true },
		{ "port", 'p', CLI_NUMBER, &port, "NUMBER", "of the address", 1, 65535, true },
		{ "forwarded", 'F', CLI_FLAG, &is_forwarded, NULL,
		  "if HOST is a name or a router's address, listen on every interface", 0, 0, false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_operand TWO_FOLDERS[] = {
		{ "DIR", CLI_TEXT, &folders[0], 0, 0, false },
		{ "RECORD", CLI_TEXT, &folders[1], 0, 0, false },
		{ NULL, CLI_TEXT, NULL, 0, 0, false }
	};
	static const struct cli_command COMMANDS[] = {
		{ "show", "show the files of a folder to browsers on this computer", NULL, SHOW, A_FOLDER,
		  run_show },
		{ "public", "show two folders to the network; started by kalpis join", NULL, PUBLIC,
		  TWO_FOLDERS, run_public },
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
