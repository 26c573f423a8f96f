/*
 * main.c: kalpis-try, the program behind `kalpis try`.
 */
#include "common/base/cli.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/base/scratch.h"
#include "common/desk/talk.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/try/guide.h"
#include "tally-server/try/setup.h"

#include <stdlib.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define USUAL_OUT "kalpis-rehearsal"

enum { OUT_NUMBER_MAX = 1000, FULL_BYTES = 4 << 20 };

static const char *ballot, *voters, *out;

static enum status make_out_folder(struct trial *t, struct fault *fault)
{
	struct phrase name = phrase("%s", out != NULL ? out : USUAL_OUT);
	enum status st = file_make_folder(name.text, FILE_PUBLIC);

	for (int i = 2; st == ST_EXISTS && out == NULL && i <= OUT_NUMBER_MAX; i++) {
		name = phrase(USUAL_OUT "-%d", i);
		st = file_make_folder(name.text, FILE_PUBLIC);
	}
	if (st == ST_OK)
		return dir_open(&t->out, name.text, fault);
	(void)fault_set(fault, st, "%s cannot be written", name.text);
	fault_next(fault, "Name a new folder for the result with --out.");
	return st;
}

static enum status refuse_terminal(struct fault *fault)
{
	(void)fault_set(fault, ST_NOT_FOUND, "there is no terminal to show the screen on");
	fault_why(fault, "A rehearsal draws a live view, so it needs a terminal window and TERM.");
	fault_next(fault, "For a rehearsal in plain lines, type: kalpis meeting --rehearse --plain");
	return ST_NOT_FOUND;
}

/* Sets the fault and returns true if one of the rehearsal's folders is on a full disk. */
static bool blame_disk(const struct trial *t, struct fault *fault)
{
	const char *const folders[] = { t->work.path, t->out.path };
	struct statvfs disk;

	for (size_t i = 0; i < 2; i++) {
		if (statvfs(folders[i], &disk) != 0 ||
		    (uint64_t)disk.f_bavail * disk.f_frsize >= FULL_BYTES)
			continue;
		(void)fault_set(fault, ST_IO, "the disk that holds %s is full", folders[i]);
		fault_why(fault, "A rehearsal keeps several copies of the chain in a temporary folder.");
		fault_next(fault, "Free some space, or name folders on another disk with TMPDIR and --out. "
		           "Then start a new rehearsal.");
		return true;
	}
	return false;
}

static enum status prepare(struct trial *t, struct fault *fault)
{
	static const struct talk_input INPUT = { .keeps_typeahead = true };
	enum status st = talk_is_terminal() ? programs_check(fault) : refuse_terminal(fault);

	if (st != ST_OK || (st = make_out_folder(t, fault)) != ST_OK ||
	    (st = scratch_make(t->work.path, fault)) != ST_OK)
		return st;
	if (blame_disk(t, fault))
		return ST_IO;
	talk_set_input(&INPUT);
	guide_welcome();
	if (ballot == NULL)
		talk_say(TALK_PLAIN, "Press Enter to accept the sample in brackets.");
	if ((st = trial_set_up(t, ballot, voters, fault)) != ST_OK)
		return st;
	(void)fflush(stdout);
	return canvas_open() ? ST_OK : refuse_terminal(fault);
}

static int run(void)
{
	static struct trial t;
	struct fault fault = { 0 };
	bool keeps_logs = false;
	int code = CLI_YES;
	enum status st;

	canvas_catch_signals();
	if ((st = prepare(&t, &fault)) == ST_OK) {
		st = trial_run(&t, &fault);
		keeps_logs = st != ST_OK && !canvas_must_stop && !blame_disk(&t, &fault);
		canvas_close();
	}
	if (t.is_done) {
		guide_conclude(&t);
	} else if (st == ST_OK || canvas_must_stop) {
		talk_say(TALK_PLAIN, "The rehearsal was discarded, and its nodes have stopped.");
		code = CLI_UNSURE;
	} else {
		if (keeps_logs)
			fault_next(&fault, "Start a new rehearsal. The logs are in %s", t.work.path);
		code = cli_fault(&fault);
	}
	dashboard_free(&t.view);
	relay_close(&t.relay);
	free(t.voter);
	if (!keeps_logs)
		scratch_remove(t.work.path);
	(void)rmdir(t.out.path);   /* only if nothing was published */
	return cli_done(code);
}

static const struct cli_option OPTIONS[] = {
	{ "voters", 'v', CLI_TEXT, &voters, "FILE", "a member list, or a number of voters", 0, 0,
	  false },
	{ "out", 'o', CLI_TEXT, &out, "DIR",
	  "a new folder for the archive and the result page (default: " USUAL_OUT ")", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_operand OPERANDS[] = {
	{ "BALLOT", CLI_TEXT, &ballot, 0, 0, true },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "try", "rehearse an election of your own, in five minutes",
	  "Vote at the kiosk, kill and restart nodes, and let the trustees decrypt.  BALLOT is a form "
	  "or a definition; without it, you are asked for a question.  This computer holds all keys, "
	  "so it is not a real election.", OPTIONS, OPERANDS, run },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis-try", .commands = COMMANDS, .otherwise = "try",
		.summary = "Rehearses an election on this computer.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	log_setup("kalpis-try", LOG_LEVEL_ERROR, LOG_STAMP_SECOND);
	talk_begin();
	return cli_main(&program, argc, argv);
}
