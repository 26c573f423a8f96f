/*
 * main.c: kalpis-join, which runs the guided workflow over a network.  It is started as
 * `kalpis new`, `kalpis join`, `kalpis status` and `kalpis leave`, and starts itself for its
 * background processes.
 */
#include "common/base/cli.h"
#include "common/base/sandbox.h"
#include "common/desk/data_home.h"
#include "common/desk/talk.h"
#include "crypto/mem.h"
#include "tally-server/join/enter.h"
#include "tally-server/join/exchange/exchange.h"
#include "tally-server/join/invite.h"
#include "tally-server/join/leave/leave.h"
#include "tally-server/join/nearby/pairing_process.h"
#include "tally-server/join/service/service.h"
#include "tally-server/join/session.h"
#include "tally-server/join/screen/status.h"
#include "tally-server/join/screen/warnings.h"
#include "tally-server/join/screen/window.h"

#include <stdlib.h>

enum { MINUTES_MAX = 366 * 24 * 60 };

static struct enter_options options;
static const char *invitation, *folder;
static bool is_json;
static uint64_t minutes = INVITE_USUAL_MINUTES;

static int finish(enum status st, const struct fault *fault)
{
	if (st != ST_OK && fault->what[0] != '\0' && is_json)
		(void)cli_fault(fault);
	else if (st != ST_OK && fault->what[0] != '\0')
		talk_fault(fault);
	return cli_done(st == ST_AGAIN ? CLI_UNSURE : cli_exit_code(st));
}

/* The background processes outlive this one, so they need a path that is not relative. */
static enum status find_home(struct fault *fault)
{
	static char home[LIMIT_PATH_BYTES];
	char named[LIMIT_PATH_BYTES];
	const enum status st = data_home_find(named, options.home, fault);

	talk_begin();
	if (st == ST_OK && (options.home = realpath(named, home)) == NULL)
		return fault_set(fault, ST_IO, "%s cannot be read", named);
	return st;
}

static int refuse_redirection(struct fault *fault)
{
	(void)fault_set(fault, ST_USAGE, "this command needs a terminal");
	fault_why(fault, "It asks questions, but its input or output is redirected.");
	fault_next(fault, "Run it in a terminal window. In scripts, use the other commands.");
	return cli_misuse(fault);
}

static int take_part(bool is_new)
{
	struct fault fault = { 0 };
	struct member m = { .slot = 0 };
	enum status st = find_home(&fault);

	if (!talk_is_terminal())
		return refuse_redirection(&fault);
	if (st == ST_OK && !options.visit.is_plain)
		window_open();
	if (st == ST_OK)
		warnings_print_folder(options.home);
	if (st == ST_OK)
		st = is_new ? enter_new(&m, &options, &fault) :
		              enter_join(&m, &options, invitation, &fault);
	if (st == ST_EXISTS && fault.st == ST_OK)
		return cli_done(CLI_YES);
	if (st == ST_OK)
		st = session_run(&m, &options, minutes, &fault);
	/* `kalpis new` would now begin another election. */
	if (member_has_election(&m) && talk_is_interruption(&fault))
		fault_next(&fault, "Nothing is lost. To continue, type: kalpis join");
	return finish(st, &fault);
}

static int run_new(void)
{
	return take_part(true);
}

static int run_join(void)
{
	return take_part(false);
}

static int run_status(void)
{
	struct fault fault = { 0 };
	const enum status st = find_home(&fault);

	return finish(st == ST_OK ? status_print(options.home, is_json, &fault) : st, &fault);
}

static int run_leave(void)
{
	struct fault fault = { 0 };
	const enum status st = find_home(&fault);

	if (!talk_is_terminal())
		return refuse_redirection(&fault);
	return finish(st == ST_OK ? leave_command(options.home, &fault) : st, &fault);
}

static int run_in_background(enum status (*run)(const struct member *m, struct fault *fault))
{
	struct fault fault = { 0 };
	struct member m;
	const enum status st = folder == NULL ? ST_OK : member_load(&m, folder);

	talk_begin();
	if (st != ST_OK)
		(void)fault_set(&fault, st, "%s cannot be read", folder);
	return st == ST_OK && run(folder == NULL ? NULL : &m, &fault) == ST_OK ? CLI_YES :
	                                                                         cli_fault(&fault);
}

static int run_service(void)
{
	return run_in_background(service_serve);
}

static int run_exchange(void)
{
	return run_in_background(exchange_run);
}

static int run_pairing(void)
{
	return run_in_background(pairing_serve);
}

#define OPTION_HOME \
	{ "home", 'H', CLI_TEXT, &options.home, "FOLDER", \
	  "where this computer keeps keys (default: ~/.local/share/kalpis)", 0, 0, false }
#define OPTION_ADDRESS \
	{ "address", 'a', CLI_TEXT, &options.address, "ADDRESS", \
	  "where the others reach this computer (default: found automatically)", 0, 0, false }
#define OPTION_SPARE \
	{ "spare", 'R', CLI_TEXT, &options.visit.spare, "FOLDER", \
	  "the USB drive for your spare key (default: ask for it)", 0, 0, false }
#define OPTION_VALID \
	{ "valid", 'v', CLI_NUMBER, &minutes, "MINUTES", \
	  "how long the organiser's new invitations work (default: a week)", 1, MINUTES_MAX, false }
#define OPTION_PLAIN \
	{ \
		"plain", 'P', CLI_FLAG, &options.visit.is_plain, NULL, \
			"use line mode instead of the full screen", 0, 0, false \
	}
#define OPTION_END { NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }

static const struct cli_option NEW[] = {
	{ "definition", 'd', CLI_TEXT, &options.visit.definition, "FILE",
	  "take a new election's ballot and rules from this file instead of asking", 0, 0, false },
	{ "again", 'g', CLI_FLAG, &options.reuses_answers, NULL,
	  "start with the answers of the last election on this computer", 0, 0, false },
	{ "rehearse", 'e', CLI_FLAG, &options.visit.is_rehearsal, NULL,
	  "mark a new election as a rehearsal on every screen and printout", 0, 0, false },
	OPTION_PLAIN,
	OPTION_ADDRESS,
	OPTION_VALID,
	OPTION_SPARE,
	OPTION_HOME,
	OPTION_END
};

static const struct cli_option JOIN[] = {
	{ "nearby", 'n', CLI_FLAG, &options.is_nearby, NULL,
	  "join an election in this room, even if this computer already has one", 0, 0, false },
	{ "finished", 'f', CLI_FLAG, &options.lists_all, NULL,
	  "choose among all elections on this computer, including finished ones", 0, 0, false },
	OPTION_PLAIN,
	OPTION_ADDRESS,
	OPTION_VALID,
	OPTION_SPARE,
	OPTION_HOME,
	OPTION_END
};

static const struct cli_option STATUS[] = { { "json", 'j', CLI_FLAG, &is_json, NULL,
	                                          "print one line of JSON for each election", 0, 0,
	                                          false },
	                                        OPTION_HOME,
	                                        OPTION_END };

static const struct cli_option LEAVE[] = { OPTION_HOME, OPTION_END };

static const struct cli_operand AN_INVITATION[] = {
	{ "INVITATION", CLI_TEXT, &invitation, 0, 0, true },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_FOLDER[] = {
	{ "FOLDER", CLI_TEXT, &folder, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand ANY_FOLDER[] = { { "FOLDER", CLI_TEXT, &folder, 0, 0, true },
	                                             { NULL, CLI_TEXT, NULL, 0, 0, false } };

static const struct cli_command COMMANDS[] = {
	{ "new", "hold an election on the trustees' own computers",
	  "Asks for the ballot and the people, and shows an invitation for each trustee and voting "
	  "machine.",
	  NEW, NULL, run_new },
	{ "join", "take part with an invitation, or continue",
	  "Without an invitation, it continues the election that this computer takes part in, or looks "
	  "for one nearby. If the others are not found, give the address of any one of them.",
	  JOIN, AN_INVITATION, run_join },
	{ "status", "see where your election stands, and who is awaited", NULL, STATUS, NULL,
	  run_status },
	{ "leave", "stop taking part, and destroy your keys if you want",
	  "Lists the elections on this computer. It works in every state, and needs no network.", LEAVE,
	  NULL, run_leave },
	{ "service", "run one role's background process; started by join", NULL, NULL, A_FOLDER,
	  run_service },
	{ "exchange", "run its network connections; started by service", NULL, NULL, A_FOLDER,
	  run_exchange },
	{ "pairing", "connect two computers in one room; started by join", NULL, NULL, ANY_FOLDER,
	  run_pairing },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-join", .commands = COMMANDS,
		.summary = "Holds an election over a network, with one command for each person.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	return cli_main(&program, argc, argv);
}
