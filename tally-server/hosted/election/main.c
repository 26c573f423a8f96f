/*
 * main.c: the command line of kalpis-host.
 */
#include "common/base/cli.h"
#include "common/base/sandbox.h"
#include "common/words/words.h"
#include "crypto/group/arithmetic.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/host.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/web/web_service.h"

#include <string.h>

struct host_options host_opt;

static const struct cli_option MEETING[] = {
	{ "home", 'H', CLI_TEXT, &host_opt.home, "FOLDER",
	  "where the meeting's working files are kept (default: ~/.local/share/kalpis)", 0, 0, false },
	{ "rehearse", 'e', CLI_FLAG, &host_opt.rehearse, NULL,
	  "run a practice meeting with made-up members", 0, 0, false },
	{ "plain", 'P', CLI_FLAG, &host_opt.plain, NULL,
	  "for screen readers: no line editing, and no full screen", 0, 0, false },
	{ "agenda", 'a', CLI_TEXT, &meeting_opt.agenda, "FILE",
	  "take the first questions from this text file", 0, 0, false },
	{ "minimum", 0, CLI_NUMBER, &meeting_opt.minimum, "NUMBER",
	  "the fewest ballots that are counted in a new meeting (default: 5)", MINIMUM_SMALL,
	  MEETING_MEMBERS, false },
	{ "address", 0, CLI_TEXT, &meeting_opt.phones, "URL",
	  "let members vote on their phones at this HTTPS address", 0, 0, false },
	{ "listen", 0, CLI_NUMBER, &meeting_opt.port, "PORT",
	  "the local port to which that address is forwarded (default: 8440)", 1, 65535, false },
	{ "phone-trustees", 0, CLI_FLAG, &meeting_opt.phone_trustees, NULL,
	  "keep the trustees' keys on their own phones, if there is an address", 0, 0, false },
	{ "trustee-page", 0, CLI_TEXT, &meeting_opt.trustee_page, "URL",
	  "the same, with trustee.html from this other host", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_option ONLINE[] = {
	{ "config", 'c', CLI_TEXT, &host_opt.config, "FILE", "refused: use kalpis server", 0, 0,
	  false },
	{ "rehearse", 'e', CLI_FLAG, &host_opt.rehearse, NULL, "refused: use kalpis try", 0, 0, false },
	{ "yes", 'y', CLI_FLAG, &host_opt.yes, NULL, "ask nothing", 0, 0, false },
	{ "json", 'j', CLI_FLAG, &host_opt.json, NULL, "with status or members: print JSON", 0, 0,
	  false },
	{ "now", 0, CLI_FLAG, &host_opt.now, NULL,
	  "with resend or remove: change the code at once", 0, 0, false },
	{ "home", 'H', CLI_TEXT, &host_opt.home, "FOLDER",
	  "use the election in this folder, and leave systemd and Caddy alone", 0, 0, false },
	{ "hosted", 0, CLI_TEXT, &host_opt.hosted, "FOLDER",
	  "take the operator's settings from this folder; kalpis server does that", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_option API[] = {
	{ "home", 'H', CLI_TEXT, &host_opt.home, "FOLDER", "the election's folder", 0, 0, true },
	{ "hosted", 0, CLI_TEXT, &host_opt.hosted, "FOLDER", "the server's settings for it", 0, 0,
	  true },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_operand ONLINE_WORDS[] = {
	{ "ACTION", CLI_TEXT, &host_opt.words[0], 0, 0, true },
	{ "ARGUMENT", CLI_TEXT, &host_opt.words[1], 0, 0, true },
	{ "ARGUMENT", CLI_TEXT, &host_opt.words[2], 0, 0, true },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "meeting", "hold the votes of a meeting on this computer",
	  "Guides you from the list of members to the verified results and the minutes.", MEETING,
	  NULL, run_meeting },
	{ "online", "finish an election that this command has stored",
	  "New elections are held with kalpis server.  The actions are status, members [STATE], "
	  "add ADDRESS, resend MEMBER [ADDRESS], remove MEMBER, letters FILE [MEMBER], invite TRUSTEE, "
	  "remind, extend TIME, withdraw NAME, lot NAME, approve ID, cancel REASON, delete, "
	  "mail [KEY VALUE], password, restore FILE and serve.", ONLINE, ONLINE_WORDS, run_online },
	{ "api", "answer one request of kalpis server",
	  "The server runs this itself, for each request that concerns an election.", API, NULL,
	  run_api },
	{ "chair", "conduct one meeting of kalpis server",
	  "The server runs this itself, for each meeting that is chaired from a browser.", API, NULL,
	  run_chair },
	{ "mailer", "send the mail about one draft's nominations",
	  "The server runs this itself, whenever such mail is due.", API, NULL, run_mailer },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-host", .commands = COMMANDS,
		.summary = "Runs a whole election on one machine.",
	};
	const bool sends_mail = argc > 1 && strcmp(argv[1], "online") == 0;

	if (argc > 1 && (strcmp(argv[1], "api") == 0 || strcmp(argv[1], "mailer") == 0))
		arithmetic_defer();
	if ((sends_mail ? sandbox_start_for_sendmail() : sandbox_start()) != ST_OK ||
	    crypto_init() != ST_OK)
		return CLI_OS;
	words_use_locale();
	return cli_main(&program, argc, argv);
}
