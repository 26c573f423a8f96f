/*
 * main.c: tally-trustee, the tool that holds a trustee's share: files in, files out, no network.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/sandbox.h"
#include "common/desk/kept_chain.h"
#include "common/member/role_program.h"
#include "common/words/words.h"
#include "crypto/mem.h"

struct trustee_options opt = { .suite = "ristretto255" };

#define OPT_KEY { "key", 'k', CLI_TEXT, &opt.key, "FILE", "your encrypted key file", 0, 0, true }
#define OPT_PASS { "passphrase-file", 'p', CLI_TEXT, &opt.passphrase_file, "FILE", \
                   "read the passphrase from this file instead of asking for it", 0, 0, false }
#define OPT_ARCHIVE { "archive", 'a', CLI_TEXT, &opt.archive, "FILE", \
                      "the current archive of the election, such as election.kalpis", 0, 0, true }
#define OPT_PRINT { "fingerprint", 'f', CLI_TEXT, &opt.fingerprint, "HEX", \
                    "the election's fingerprint; not needed once you have signed its manifest", \
                    0, 0, false }
#define OPT_OUT { "out", 'o', CLI_TEXT, &opt.out, "FILE", "the file to write", 0, 0, true }
#define OPT_YES { "yes", 'y', CLI_FLAG, &opt.yes, NULL, "do not ask before signing", 0, 0, false }
#define OPT_END { NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }

static const struct cli_option KEYGEN[] = {
	OPT_KEY, OPT_PASS,
	{ "suite", 's', CLI_TEXT, &opt.suite, "NAME", "the cryptographic group: ristretto255 "
	  "(default), or belenios-2048 or rfc3526-2048 for a Belenios election", 0, 0, false },
	OPT_END
};

static const struct cli_option CARD[] = {
	OPT_KEY, OPT_PASS, OPT_OUT,
	{ "node", 'n', CLI_TEXT, &opt.node, "FILE", "your node's public keys: node.pub", 0, 0, true },
	{ "name", 'N', CLI_TEXT, &opt.name, "TEXT", "your organisation's name", 0, 0, true },
	{ "address", 'A', CLI_TEXT, &opt.address, "HOST:PORT", "your node's network address", 0, 0,
	  true },
	OPT_END
};

static const struct cli_option GENESIS[] = {
	OPT_KEY, OPT_PASS, OPT_OUT, OPT_YES, OPT_PRINT,
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json", 0, 0, true },
	OPT_END
};

static const struct cli_option SIGN[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT, OPT_OUT, OPT_YES, OPT_END
};

static const struct cli_option LOOK[] = {
	OPT_KEY, OPT_PASS, OPT_PRINT,
	{ "archive", 'a', CLI_TEXT, &opt.archive, "FILE", "an archive from after the key ceremony; "
	  "without it, only the key's owner is shown", 0, 0, false },
	OPT_END
};

static const struct cli_option REPORT[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT, OPT_OUT, OPT_YES,
	REPORT_OPTIONS(opt.report), OPT_END
};

static const struct cli_option INSPECT[] = {
	{ "fingerprint", 'f', CLI_TEXT, &opt.fingerprint, "HEX", "the election's fingerprint",
	  0, 0, false },
	OPT_END
};

static const struct cli_option STICK[] = {
	{ "stick", 'S', CLI_TEXT, &opt.flow.stick, "FOLDER",
	  "the USB drive or shared folder of the election (default: detect it)", 0, 0, false },
	{ "stay", 'L', CLI_FLAG, &opt.flow.stay, NULL,
	  "keep running and continue when the drive is plugged in again (default without --stick)", 0,
	  0, false },
	{ "home", 'H', CLI_TEXT, &opt.flow.home, "FOLDER",
	  "where your key is kept (default: ~/.local/share/kalpis)", 0, 0, false },
	{ "spare", 'R', CLI_TEXT, &opt.flow.spare, "FOLDER",
	  "the USB drive for your spare key (default: ask for it)", 0, 0, false },
	WORKFLOW_OPTION_PERSON(&opt.flow.person),
	OPT_END
};

static const struct cli_option JOINED[] = {
	ROLE_OPTION_MEMBER(&opt.member),
	ROLE_OPTION_SIGNATURES(&opt.flow.states_register),
	{ "more", 0, CLI_FLAG, &opt.wants_more, NULL,
	  "offer what else you can do, instead of the step that is due", 0, 0, false },
	{ "first-key", 0, CLI_TEXT, &opt.flow.first_key, "FILE",
	  "your key as the organiser, whose secret words a new key gets too", 0, 0, false },
	{ "spare", 'R', CLI_TEXT, &opt.flow.spare, "FOLDER",
	  "the USB drive for your spare key (default: ask for it)", 0, 0, false },
	OPT_END
};

static const struct cli_option AUTO[] = {
	OPT_KEY, OPT_PASS,
	{ "meeting", 'M', CLI_FLAG, &opt.is_meeting, NULL,
	  "the key is used for all rounds of a meeting", 0, 0, false },
	{ "strict-minimum", 'Q', CLI_FLAG, &opt.has_strict_minimum, NULL,
	  "paper ballots do not count towards the minimum", 0, 0, false },
	{ "fingerprint", 'f', CLI_TEXT, &opt.fingerprint, "HEX", "with --meeting: the fingerprint of "
	  "an earlier round", 0, 0, false },
	{ "offer", 'O', CLI_TEXT, &opt.offer, "FILE", "with partner servers: the offer and each "
	  "server's public keys", 0, 0, false },
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json, for the task sign", 0, 0,
	  false },
	{ "archive", 'a', CLI_TEXT, &opt.archive, "FILE", "the current archive, for all other tasks",
	  0, 0, false },
	{ "proposal", 'P', CLI_TEXT, &opt.file, "FILE", "the proposal, for the task approve", 0, 0,
	  false },
	{ "request", 'R', CLI_TEXT, &opt.request, "FILE", "with --offer: the home server's approval "
	  "of the proposal", 0, 0, false },
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE", "the file to write", 0, 0, false },
	OPT_END
};

static const struct cli_option TASKS[] = {
	OPT_KEY,
	{ "folder", 'F', CLI_TEXT, &opt.file, "FOLDER", "where the downloads and the answers are", 0, 0,
	  true },
	OPT_END
};

static const struct cli_option NO_OPTIONS[] = { OPT_END };

static const struct cli_operand A_TASK[] = {
	{ "TASK", CLI_TEXT, &opt.task, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_FILE[] = {
	{ "FILE", CLI_TEXT, &opt.file, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

/* Verifying fills this program's cache, so that little is left to verify at the close. */
static int run_precheck(void)
{
	const struct kept_chain *chain = NULL;
	struct fault fault = { 0 };
	bool is_evidence;

	if (kept_chain_verify(&chain, &is_evidence, opt.file, NULL, &fault) != ST_OK || chain == NULL)
		return cli_fault(&fault);
	kept_chain_release(chain);
	return cli_done(CLI_YES);
}

static const struct cli_command COMMANDS[] = {
	{ "stick", "get guidance on your next step (the default in a terminal)",
	  "Finds the election's USB drive, shows the state of the election, guides you through your "
	  "next step, and tells you who gets the drive next.  The other commands are meant for "
	  "scripts.",
	  STICK, NULL, run_stick },
	{ "joined", "do your next step; started by kalpis join", NULL, JOINED, NULL, run_joined },
	{ "precheck", "verify the votes so far; started by kalpis join", NULL, NO_OPTIONS, A_FILE,
	  run_precheck },
	{ "keygen", "make your key file", NULL, KEYGEN, NULL, run_keygen },
	{ "card", "make your card (public-key file) for the manifest", NULL, CARD, NULL, run_card },
	{ "sign-genesis", "review a manifest and sign it", NULL, GENESIS, NULL, run_sign_genesis },
	{ "ceremony", "do the next step of the key ceremony",
	  "Run it again with each newer archive.  It works out which step is due, and exits with code "
	  "75 if there is nothing to do.",
	  SIGN, NULL, run_ceremony },
	{ "check-key", "check that your key file can decrypt your share of the election key", NULL,
	  LOOK, NULL, run_check_key },
	{ "approve", "review a proposal, such as open or close, and sign it", NULL, SIGN, A_FILE,
	  run_approve },
	{ "decrypt", "verify the election, then help decrypt the totals", NULL, SIGN, NULL,
	  run_decrypt },
	{ "auto", "act as a server's automatic trustee",
	  "Does the task sign, ceremony, approve, decrypt or erase if the policy allows it.  The exit "
	  "code is 0 if it was done, 75 to wait, 3 if the operator must approve, and 1 if it is "
	  "refused.",
	  AUTO, A_TASK, run_auto },
	{ "tasks", "the offline part of `kalpis trustee online`, for online elections",
	  "Type `kalpis trustee online`, which asks for your invitation link and starts this command.",
	  TASKS, NULL, run_tasks },
	{ "report", "record evidence, a complaint or an incident",
	  "Choose the kind of report with --evidence, --about or --category.  Reports are public and "
	  "permanent, so do not identify any voter.",
	  REPORT, NULL, run_report },
	{ "inspect", "show the current state of an election", NULL, INSPECT, A_FILE, run_inspect },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	const struct cli_program program = {
		.name = "tally-trustee", .commands = COMMANDS, .at_terminal = "stick",
		.summary = "A trustee's tool for the key ceremony, approvals and decryption.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	words_use_locale();
	return cli_main(&program, argc, argv);
}
