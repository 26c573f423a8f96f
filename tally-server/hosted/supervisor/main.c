/*
 * main.c: the command line of kalpis-server.
 */
#include "common/base/cli.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/supervisor/launcher.h"
#include "tally-server/hosted/supervisor/operator/commands.h"
#include "tally-server/hosted/supervisor/partners/fetcher.h"
#include "tally-server/hosted/supervisor/serve.h"
#include "tally-server/hosted/supervisor/settings.h"
#include "tally-server/hosted/supervisor/signin/command.h"

static const char *run_option;
static bool has_no_web;
static uint64_t election;
static struct dir home, run;

/* Sets `home` and `run`, the folder of sockets. makes_run is false if the web processes run
 * separately (`kalpis-server web`), because that folder then belongs to them. */
static enum status find_folders(bool makes_run, struct fault *fault)
{
	const char *home_option = commands_options.home;
	const bool is_relative = run_option != NULL && run_option[0] != '/';
	struct dir here;
	enum status st;

	if ((st = dir_open(&home, home_option != NULL ? home_option : SETTINGS_HOME, fault)) != ST_OK ||
	    (st = dir_open(&here, is_relative ? "." : "/", fault)) != ST_OK)
		return st;
	run = run_option != NULL ? dir_child(&here, run_option) :
	      dir_child(&home, home_option != NULL ? SETTINGS_OWN_RUN : SETTINGS_RUN);
	return makes_run ? dir_make(&run, fault, ".", FILE_PUBLIC) : ST_OK;
}

static int run_serve(void)
{
	struct fault fault = { 0 };

	return find_folders(!has_no_web, &fault) == ST_OK &&
	       serve_supervise(&home, &run, !has_no_web, &fault) == ST_OK ?
	       CLI_YES : cli_fault(&fault);
}

static int run_web(void)
{
	struct fault fault = { 0 };

	return find_folders(true, &fault) == ST_OK && launcher_run(&home, &run, &fault) == ST_OK ?
	       CLI_YES : cli_fault(&fault);
}

static int run_fetch(void)
{
	struct fault fault = { 0 };

	if (election == 0)
		return cli_exit_code(fetcher_answer());
	if (find_folders(false, &fault) != ST_OK)
		return cli_fault(&fault);
	fetcher_run(&home, election);
}

#define HOME_OPTION { "home", 'H', CLI_TEXT, &commands_options.home, "FOLDER", \
                      "the server's folder (default: " SETTINGS_HOME ")", 0, 0, false }

#define BALLOTS_OPTION \
	{ \
		"ballots-taken", 0, CLI_TEXT, &commands_options.ballots_taken, "ANSWER", \
			"did any machine take ballots in the time without records: yes or no", 0, 0, false \
	}

static const struct cli_option SERVE[] = {
	{ "no-web", 0, CLI_FLAG, &has_no_web, NULL,
	  "leave the web processes to `kalpis-server web`, run by another user", 0, 0, false },
	HOME_OPTION,
	{ "run", 0, CLI_TEXT, &run_option, "FOLDER",
	  "the folder of sockets (default: " SETTINGS_RUN ", or FOLDER/run with --home)", 0, 0, false },
	{ 0 }
};

static const struct cli_option SETUP[] = {
	{ "config", 'c', CLI_TEXT, &commands_options.config, "FILE",
	  "take the settings from a file like server.ini, and ask nothing", 0, 0, false },
	{ "proxy", 0, CLI_TEXT, &commands_options.proxy, "KIND",
	  "run behind this reverse proxy: nginx, apache, traefik, caddy or none", 0, 0, false },
	{ "names", 0, CLI_TEXT, &commands_options.names, "LIST",
	  "give elections these host names, like vote1..30, and need no wildcard", 0, 0, false },
	{ "bounces", 0, CLI_FLAG, &commands_options.bounces, NULL,
	  "only set up and test the reading of bounced mail", 0, 0, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option STATUS[] = { HOME_OPTION, { 0 } };

static const struct cli_option TOKEN[] = {
	{ "days", 0, CLI_NUMBER, &commands_options.days, "N", "how long the token lasts (default: 365)",
	  1, 3650, false },
	{ "revoke", 0, CLI_TEXT, &commands_options.revoke, "WHICH",
	  "revoke the token with this number, or all tokens and logins of this address", 0, 0, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option APPROVE[] = {
	{ "yes", 'y', CLI_FLAG, &commands_options.yes, NULL, "approve without asking", 0, 0, false },
	{ "no", 0, CLI_FLAG, &commands_options.no, NULL, "refuse without asking", 0, 0, false },
	BALLOTS_OPTION,
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option BACKUP[] = {
	{ "list", 0, CLI_FLAG, &commands_options.list, NULL,
	  "only list the times to which each election can be restored", 0, 0, false },
	{ "new-key", 0, CLI_FLAG, &commands_options.new_key, NULL,
	  "replace the recovery key, and delete the backups for the old one", 0, 0, false },
	{ "watch", 0, CLI_FLAG, &commands_options.watch, NULL,
	  "keep making backups; the server does this by itself", 0, 0, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option BLOCK[] = {
	{ "lift", 0, CLI_FLAG, &commands_options.lift, NULL, "unblock the address", 0, 0, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option ELECTION[] = {
	{ "reason", 0, CLI_TEXT, &commands_options.reason, "TEXT",
	  "add this to the public notice and to the organisers' mail", 0, 0, false },
	{ "yes", 'y', CLI_FLAG, &commands_options.yes, NULL, "confirm the erasure", 0, 0, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option RESTORE[] = {
	{ "at", 0, CLI_TEXT, &commands_options.at, "TIME",
	  "restore elections as they were at this time, like 2027-03-01T18:00Z", 0, 0, false },
	{ "election", 0, CLI_TEXT, &commands_options.election, "WHICH",
	  "restore only the election with this number or name", 0, 0, false },
	{ "undo", 0, CLI_FLAG, &commands_options.undo, NULL,
	  "put back the election or the database that the last restore set aside", 0, 0, false },
	{ "database", 0, CLI_FLAG, &commands_options.database, NULL, "restore only the database", 0, 0,
	  false },
	{ "list", 0, CLI_FLAG, &commands_options.list, NULL,
	  "only list the times to which each election can be restored", 0, 0, false },
	{ "yes", 'y', CLI_FLAG, &commands_options.yes, NULL,
	  "replace an election or a database that still exists", 0, 0, false },
	BALLOTS_OPTION,
	{ "port", 'p', CLI_NUMBER, &commands_options.port, "N",
	  "the backup server's SSH port (default: 22)", 1, 65535, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_option RECOVER[] = {
	{ "check", 0, CLI_FLAG, &commands_options.check, NULL,
	  "only say whether this is the newest copy", 0, 0, false },
	{ "keep", 0, CLI_TEXT, &commands_options.keep, "STATE",
	  "if there is a choice, keep this state: disk or backup", 0, 0, false },
	{ "overrule", 0, CLI_FLAG, &commands_options.overrule, NULL,
	  "continue with this disk alone, and give up the other state", 0, 0, false },
	{ "yes", 'y', CLI_FLAG, &commands_options.yes, NULL, "agree to any loss without being asked", 0,
	  0, false },
	BALLOTS_OPTION,
	{ "rolled-back", 0, CLI_TEXT, &commands_options.rolled_back, "TIME",
	  "this machine was restored from a snapshot of that time, like 2027-03-01T18:00Z", 0, 0,
	  false },
	{ "port", 'p', CLI_NUMBER, &commands_options.port, "N",
	  "the backup server's SSH port (default: 22)", 1, 65535, false },
	HOME_OPTION,
	{ 0 }
};

static const struct cli_operand AN_ADDRESS[] = {
	{ "ADDRESS", CLI_TEXT, &commands_options.operand, 0, 0, true }, { 0 }
};
static const struct cli_operand AN_ID[] = {
	{ "ID", CLI_TEXT, &commands_options.operand, 0, 0, true }, { 0 }
};
static const struct cli_operand A_PLACE[] = {
	{ "PLACE", CLI_TEXT, &commands_options.operand, 0, 0, true }, { 0 }
};
static const struct cli_operand AN_ELECTION[] = {
	{ "ACTION", CLI_TEXT, &commands_options.operand, 0, 0, false },
	{ "WHICH", CLI_TEXT, &commands_options.election, 0, 0, false }, { 0 }
};
static const struct cli_operand AN_ACTION[] = {
	{ "ACTION", CLI_TEXT, &commands_options.operand, 0, 0, false },
	{ "NAME", CLI_LIST, &commands_options.words, 0, COMMANDS_WORDS_MAX, false }, { 0 }
};
static const struct cli_operand A_NUMBER[] = {
	{ "NUMBER", CLI_NUMBER, &election, 1, INT64_MAX, true }, { 0 }
};

static const struct cli_command COMMANDS[] = {
	{ "setup", "set up the server, or change its settings", NULL, SETUP, NULL, commands_setup },
	{ "proxy", "print the configuration for your reverse proxy", NULL, STATUS, NULL,
	  commands_proxy },
	{ "status", "show the services, the backup and the elections",
	  "The exit code is 1 if something needs you.", STATUS, NULL, commands_status },
	{ "token", "issue, list or revoke tokens for organisers' scripts",
	  "Without ADDRESS, it lists the valid tokens.", TOKEN, AN_ADDRESS, commands_token },
	{ "approve", "answer a question that an election is waiting for",
	  "Without ID, it shows the open questions.", APPROVE, AN_ID, commands_approve },
	{ "partner", "list the servers with which this one shares elections' keys",
	  "ACTION is one of these:\n"
	  "  add HOST...     list servers, and test HTTPS, ports and clocks both ways\n"
	  "  check           repeat these tests for all listed servers\n"
	  "  list            show the servers, and the elections shared with each\n"
	  "  remove HOST...  take servers off the list\n"
	  "  withdraw NAME   leave another server's election before voting opens\n"
	  "The exit code is 1 if a test failed, and 3 if one could not be run yet.",
	  STATUS, AN_ACTION, commands_partner },
	{ "provider", "add, change or remove a login with which members can sign in",
	  "Without NAME, it lists the providers. The client secret is asked for, or is the first line "
	  "of standard input. A LIST is separated by spaces.",
	  COMMAND_PROVIDER_OPTIONS, COMMAND_PROVIDER_OPERANDS, commands_provider },
	{ "block", "keep an organiser from logging in and from using tokens",
	  "Without ADDRESS, it lists the blocked addresses.", BLOCK, AN_ADDRESS, commands_block },
	{ "election", "stop, resume, unpublish or erase an election",
	  "WHICH is its number or name. ACTION is one of these:\n"
	  "  stop       halt an unfinished election, and keep its data\n"
	  "  unpublish  remove the public pages of a finished election\n"
	  "  resume     undo either of these\n"
	  "  erase      delete it for good, also from the backups\n"
	  "Its address then shows a notice, and its organisers are mailed.",
	  ELECTION, AN_ELECTION, commands_election },
	{ "backup", "check and update the backup now", NULL, BACKUP, NULL, commands_backup },
	{ "restore", "restore a lost server, election or database",
	  "PLACE is where the backups went: USER@HOST:FOLDER, or an absolute path. The recovery key "
	  "is asked for, or is the first line of standard input.",
	  RESTORE, A_PLACE, commands_restore },
	{ "recover", "continue on a server that was rolled back or replaced",
	  "It merges this disk with the backup, or with another copy's backup at PLACE. It shows both "
	  "states first, and asks before any loss. The recovery key is asked for, or is the first line "
	  "of standard input.",
	  RECOVER, A_PLACE, commands_recover },
	{ "move", "stop this server for good, and make its last backup",
	  "Then run `kalpis server restore` on the new machine.", STATUS, NULL, commands_move },
	{ "bounce", "take a bounced mail on standard input, from a local mail server", NULL, STATUS,
	  NULL, commands_bounce },
	{ "serve", "run the server",
	  "SIGTERM stops it and all elections; they continue when it is "
	  "started again.",
	  SERVE, NULL, run_serve },
	{ "web", "run only the console and the gateways", NULL, SERVE + 1, NULL, run_web },
	{ "fetch", "make requests to partners; the server does this by itself", NULL, STATUS, A_NUMBER,
	  run_fetch },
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
