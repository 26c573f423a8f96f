/*
 * main.c: tally-server, a node of the ledger.
 */
#include "common/base/sandbox.h"
#include "common/member/role_program.h"
#include "crypto/group/arithmetic.h"
#include "crypto/mem.h"
#include "tally-server/node/command/commands.h"

#include <string.h>

static const char *files[SUBMIT_FILES_MAX], *configs[LIMIT_TRUSTEES];

struct server_options opt = {
	.files = { .word = files, .max = SUBMIT_FILES_MAX },
	.configs = { .word = configs, .max = LIMIT_TRUSTEES },
};

#define OPT_CONFIG { "config", 'c', CLI_TEXT, &opt.config, "FILE", \
                     "the node's configuration file, node.ini", 0, 0, true }
#define OPT_PASS { "passphrase-file", 'p', CLI_TEXT, &opt.passphrase_file, "FILE", \
                   "read the passphrase from FILE instead of asking for it", 0, 0, false }
#define OPT_END { NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }

static const struct cli_option KEYGEN[] = {
	{ "out", 'o', CLI_TEXT, &opt.out, "FOLDER",
	  "the folder for node.key and node.pub", 0, 0, true },
	OPT_PASS, OPT_END
};

static const struct cli_option RUN[] = {
	OPT_CONFIG, OPT_PASS,
	{ "first-start", 'f', CLI_FLAG, &opt.first_start, NULL,
	  "confirm that this key, used in other elections, is new to this one", 0, 0, false },
	OPT_END
};

static const struct cli_option SUBMIT[] = {
	OPT_CONFIG, OPT_PASS,
	{ "wait", 'w', CLI_NUMBER, &opt.wait_s, "SECONDS",
	  "wait up to SECONDS until all transactions are final", 1, SUBMIT_WAIT_MAX, false },
	{ "unless-stalled", 'u', CLI_FLAG, &opt.unless_stalled, NULL,
	  "stop waiting as soon as the node reports a stall", 0, 0, false },
	OPT_END
};

static const struct cli_option STATUS[] = {
	OPT_CONFIG, { "json", 'j', CLI_FLAG, &opt.json, NULL, "print one JSON object", 0, 0, false },
	OPT_END
};

static const struct cli_option EXPORT[] = {
	OPT_CONFIG,
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE",
	  "the archive to write, such as election.kalpis", 0, 0, false },
	{ "tlog", 't', CLI_TEXT, &opt.tlog, "FOLDER",
	  "write the transparency log as static files (C2SP checkpoint, tiles and "
	  "entries)", 0, 0, false },
	{ "replace", 'r', CLI_FLAG, &opt.replace, NULL, "overwrite FILE if it exists", 0, 0,
	  false },
	OPT_END
};

static const struct cli_option DOCTOR[] = { OPT_CONFIG, OPT_END };

static const struct cli_option BACKUP[] = {
	OPT_CONFIG,
	{ "out", 'o', CLI_TEXT, &opt.out, "FOLDER", "a new folder for the backup", 0, 0, true },
	OPT_END
};

static const struct cli_option RESTORE[] = {
	{ "config", 'c', CLI_TEXT, &opt.config, "FILE",
	  "where to write node.ini; the other files go to the paths that it names", 0, 0, true },
	{ "from", 'f', CLI_TEXT, &opt.from, "FOLDER", "the folder that backup wrote", 0, 0, true },
	OPT_END
};

static const struct cli_option REPAIR[] = {
	{ "archive", 'a', CLI_TEXT, &opt.from, "FILE",
	  "refuse unless the repaired chain contains this archive's", 0, 0, false },
	{ "import", 'i', CLI_FLAG, &opt.import, NULL,
	  "take blocks that no node has from that archive", 0, 0, false },
	OPT_END
};

static const struct cli_option STICK[] = {
	{ "stick", 'S', CLI_TEXT, &opt.flow.stick, "FOLDER",
	  "the USB drive or shared folder (default: detected)", 0, 0, false },
	{ "stay", 'L', CLI_FLAG, &opt.flow.stay, NULL,
	  "keep running, and continue when the drive is back in FOLDER (default for a detected "
	  "drive)",
	  0, 0, false },
	{ "home", 'H', CLI_TEXT, &opt.flow.home, "FOLDER",
	  "the folder for keys and election data (default: ~/.local/share/kalpis)", 0, 0, false },
	WORKFLOW_OPTION_PERSON(&opt.flow.person),
	OPT_END
};

static const struct cli_option JOINED[] = { ROLE_OPTION_MEMBER(&opt.member),
	                                        { "stop", 0, CLI_FLAG, &opt.stops, NULL,
	                                          "stop the node instead", 0, 0, false },
	                                        OPT_END };

static const struct cli_operand A_TX[] = {
	{ "FILE", CLI_LIST, &opt.files, 1, SUBMIT_FILES_MAX, false },
	{ NULL, CLI_FLAG, NULL, 0, 0, false }
};

static const struct cli_operand CONFIGS[] = {
	{ "CONFIG", CLI_LIST, &opt.configs, 1, LIMIT_TRUSTEES, false },
	{ NULL, CLI_FLAG, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "run", "run the node (the default command)",
	  "Runs until SIGTERM.  Logs one line for each event to standard error.", RUN, NULL, run_node },
	{ "stick", "set up and run the node, guided, with the election's USB drive",
	  "Generates the server's key, starts the server, submits the signed files on the drive, and "
	  "copies the latest archive to it.  The other commands are for "
	  "scripts.",
	  STICK, NULL, run_stick },
	{ "joined", "set up or start the node; started by kalpis join", NULL, JOINED, NULL,
	  run_joined },
	{ "keygen", "generate the node's keys", NULL, KEYGEN, NULL, run_keygen },
	{ "submit", "submit transactions to the running node",
	  "Exits with 0 only if the node has accepted all of them or, with --wait, if all are final.",
	  SUBMIT, A_TX, run_submit },
	{ "status", "show the state of the running node", NULL, STATUS, NULL, run_status },
	{ "doctor", "check this computer's setup and the node's health",
	  "Exits with 1 if any line is RED.", DOCTOR, NULL, run_doctor },
	{ "export", "write the whole bulletin board, with its proofs, to an archive",
	  "Works while the node runs.", EXPORT, NULL, run_export },
	{ "backup", "back up the node's key and settings (other nodes have the chain)",
	  "Works while the node runs.", BACKUP, NULL, run_backup },
	{ "restore", "set up a node again from its backup",
	  "Does not overwrite a node's existing data.  Before the restored node signs anything, it "
	  "asks the other nodes what it has already signed.",
	  RESTORE, NULL, run_restore },
	{ "repair", "repair nodes that have lost data, if all are on this machine",
	  "Stop the nodes, and name the node.ini of each.  They continue from the longest chain.",
	  REPAIR, CONFIGS, run_repair },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "tally-server", .commands = COMMANDS, .otherwise = "run",
		.summary = "An election server: one of the nodes that jointly keep the public bulletin "
		           "board.",
	};

	if (argc > 1 && (strcmp(argv[1], "status") == 0 || strcmp(argv[1], "export") == 0 ||
	                 strcmp(argv[1], "submit") == 0))
		arithmetic_defer();
	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	return cli_main(&program, argc, argv);
}
