/*
 * main.c: voter-client, the kiosk.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/member/role_program.h"
#include "common/words/words.h"
#include "crypto/mem.h"

struct kiosk_options kiosk_opt = { .wait_s = 120 };

#define OPT_CONFIG { "config", 'c', CLI_TEXT, &kiosk_opt.config, "FILE", \
                     "the kiosk's configuration file, kiosk.ini", 0, 0, true }
#define OPT_END { NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }

static const struct cli_option SERVE[] = {
	OPT_CONFIG,
	{ "plain", 'P', CLI_FLAG, &kiosk_opt.plain, NULL,
	  "use line mode instead of the full screen, for screen readers and scripts", 0, 0,
	  false },
	{ "facts", 'f', CLI_TEXT, &kiosk_opt.facts, "FILE",
	  "with --plain or --practice: write key=value lines for scripts to FILE", 0, 0, false },
	{ "once", '1', CLI_FLAG, &kiosk_opt.once, NULL, "stop after one voter", 0, 0, false },
	{ "patience", 0, CLI_NUMBER, &kiosk_opt.patience_s, "SECONDS",
	  "with --once: stop if nobody starts to vote within this time", 1, 86400, false },
	{ "next", 0, CLI_FLAG, &kiosk_opt.next, NULL,
	  "with --once: exit with 75 after a voter's visit, whether or not they voted", 0, 0, false },
	{ "practice", 0, CLI_TEXT, &kiosk_opt.practice, "FILE",
	  "in a rehearsal: fill in the code from FILE, and let Ctrl-C interrupt", 0, 0, false },
	{ "day", 'd', CLI_FLAG, &kiosk_opt.day, NULL,
	  "when the polls close, run close and then stop", 0, 0, false },
	OPT_END
};

static const struct cli_option VOTE[] = {
	{ "fingerprint", 'f', CLI_TEXT, &kiosk_opt.fingerprint, "HEX",
	  "the election's fingerprint, as it was announced", 0, 0, false },
	{ "plain", 'P', CLI_FLAG, &kiosk_opt.plain, NULL, "use line mode instead of the full screen", 0,
	  0, false },
	{ "audio", 'a', CLI_FLAG, &kiosk_opt.has_audio, NULL, "read every screen aloud", 0, 0, false },
	{ "receipt", 'r', CLI_TEXT, &kiosk_opt.out, "FILE", "save the ballot's receipt", 0, 0, false },
	{ "station", 's', CLI_FLAG, &kiosk_opt.is_station, NULL,
	  "let members vote one after another, each with their own code", 0, 0, false },
	OPT_END
};

static const struct cli_operand AN_ADDRESS[] = {
	{ "ADDRESS", CLI_TEXT, &kiosk_opt.link, 0, 0, true },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_option STICK[] = {
	{ "stick", 'S', CLI_TEXT, &kiosk_opt.flow.stick, "FOLDER",
	  "the USB drive or shared folder (default: detected)", 0, 0, false },
	{ "home", 'H', CLI_TEXT, &kiosk_opt.flow.home, "FOLDER",
	  "the folder for keys and votes (default: ~/.local/share/kalpis)", 0, 0, false },
	{ "plain", 'P', CLI_FLAG, &kiosk_opt.plain, NULL, "use line mode instead of the full screen", 0,
	  0, false },
	WORKFLOW_OPTION_PERSON(&kiosk_opt.flow.person),
	OPT_END
};

static const struct cli_option JOINED[] = { ROLE_OPTION_MEMBER(&kiosk_opt.member),
	                                        { "plain", 'P', CLI_FLAG, &kiosk_opt.plain, NULL,
	                                          "use line mode instead of the full screen", 0, 0,
	                                          false },
	                                        OPT_END };

static const struct cli_option KEYGEN[] = {
	{ "out", 'o', CLI_TEXT, &kiosk_opt.out, "DIR", "the folder for kiosk.key and kiosk.pub", 0, 0,
	  true },
	{ "passphrase-file", 'p', CLI_TEXT, &kiosk_opt.passphrase_file, "FILE",
	  "read the new passphrase from FILE instead of asking for it", 0, 0, false },
	OPT_END
};

static const struct cli_option TESTS[] = {
	OPT_CONFIG,
	{ "out", 'o', CLI_TEXT, &kiosk_opt.out, "DIR", "the folder to write the files to", 0, 0, true },
	OPT_END
};

static const struct cli_option CLOSE[] = {
	OPT_CONFIG,
	{ "wait", 'w', CLI_NUMBER, &kiosk_opt.wait_s, "SECONDS",
	  "how long to wait for the servers (default: 120)", 1, 86400, false },
	OPT_END
};

static const struct cli_option PIN[] = {
	{ "out", 'o', CLI_TEXT, &kiosk_opt.out, "FILE",
	  "the file to write; staff_pin in kiosk.ini must name it", 0,
	  0, true },
	{ "passphrase-file", 'p', CLI_TEXT, &kiosk_opt.passphrase_file, "FILE",
	  "read the PIN from FILE instead of asking for it", 0, 0, false },
	{ "card", 'C', CLI_TEXT, &kiosk_opt.card, "DEVICE",
	  "generate a long PIN and print it as a card on this printer; see "
	  "voter-printer(1)", 0, 0, false },
	OPT_END
};

static const struct cli_option PRINTER[] = {
	{ "config", 'c', CLI_TEXT, &kiosk_opt.config, "FILE",
	  "the kiosk's configuration file (default: all found on this computer)", 0, 0, false },
	{ "device", 'd', CLI_TEXT, &kiosk_opt.card, "DEVICE",
	  "the printer, named as in voter-printer(1) (default: detected)", 0, 0, false },
	{ "devices", 0, CLI_TEXT, &kiosk_opt.devices, "FOLDER",
	  "the folder with device files (default: /dev)", 0, 0,
	  false },
	{ "home", 'H', CLI_TEXT, &kiosk_opt.flow.home, "FOLDER",
	  "the folder where `stick` keeps keys and votes (default: ~/.local/share/kalpis)", 0, 0,
	  false },
	OPT_END
};

static const struct cli_option EVENTS[] = { OPT_CONFIG, OPT_END };

static const struct cli_command COMMANDS[] = {
	{ "serve", "let voters vote (the default command)",
	  "Stop it with SIGTERM.  Exit code 65 means that the input ended in the middle of a vote.  "
	  "With --once, 69 means that voting is not possible now: the polls are not open, or no server "
	  "answers.",
	  SERVE, NULL, run_serve },
	{ "vote", "vote in an online election",
	  "Without ADDRESS, it asks for your voting link, which keeps your code out of the shell's "
	  "history.  Exit code 0 means that the ballot has a verified receipt, and 3 that it is not "
	  "confirmed.",
	  VOTE, AN_ADDRESS, run_vote },
	{ "stick", "set up, start and close this kiosk, guided, with the election's USB drive",
	  "Asks for everything that it needs.  The other commands are for "
	  "scripts.",
	  STICK, NULL, run_stick },
	{ "joined", "set up or start this kiosk; started by kalpis join", NULL, JOINED, NULL,
	  run_joined },
	{ "keygen", "generate this kiosk's keys",
	  "kiosk.key is encrypted and stays on this computer.  Give kiosk.pub to the election "
	  "officer.",
	  KEYGEN, NULL, run_keygen },
	{ "close", "after the polls close: publish the test ballots and the kiosk's report",
	  "Run it after the polls close and before the election ends.  Exit code 75 means that not "
	  "everything is published yet: run it again.",
	  CLOSE, NULL, run_close },
	{ "tests", "after the polls close: save the test ballots as files",
	  "For a kiosk that cannot reach the servers.  Submit the files one by one, in the order of "
	  "their names.",
	  TESTS, NULL, run_tests },
	{ "pin", "set the PIN or card that opens the staff screen",
	  "A PIN of 6 to 32 letters or digits, or a card that a scanner reads.", PIN, NULL, run_pin },
	{ "unlock", "ask for the PIN of a locked machine; started by the bootable drive's menu", NULL,
	  NULL, NULL, run_unlock },
	{ "printer", "find the slip printer, test it and save the setting",
	  "Searches the USB and serial ports and this computer's printers, or asks for the address of "
	  "a network printer.  Exit code 69 means that no working printer was found.",
	  PRINTER, NULL, run_printer },
	{ "voice", "test the kiosk's voice and list what is missing",
	  "Speaks a sentence in each language of the election.  Exit code 1 means that a name was not "
	  "recorded or a language has no voice; 69 means that this computer cannot play "
	  "speech.",
	  EVENTS, NULL, run_voice },
	{ "events", "print the event log, for auditors",
	  "The log is JSON, in the format of NIST SP 1500-101, version 1.", EVENTS, NULL, run_events },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	const struct cli_program program = {
		.name = "voter-client", .commands = COMMANDS, .otherwise = "serve",
		.summary = "The voting machine (kiosk) for a polling place or a meeting.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	words_use_locale();       /* without catalogues it speaks English */
	/* No time stamps: a log that says when somebody voted says too much. */
	log_setup("voter-client", LOG_LEVEL_INFO, LOG_STAMP_NONE);
	return cli_main(&program, argc, argv);
}
