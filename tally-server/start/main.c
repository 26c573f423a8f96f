/*
 * main.c: kalpis, the entry point to all programs (commands.h). Without a subcommand it continues
 * this computer's election. For one on a USB drive, it works out the user's role, and starts that
 * role's guided workflow.
 *
 * Invariant: it opens no key and signs nothing.
 */
#include "common/base/cli.h"
#include "common/base/file.h"
#include "common/base/sandbox.h"
#include "common/base/subprocess.h"
#include "common/desk/data_home.h"
#include "common/desk/talk.h"
#include "common/desk/workflow.h"
#include "common/text/fold.h"
#include "common/transport/network/member.h"
#include "common/transport/usb/pick_election.h"
#include "common/transport/usb/route.h"
#include "common/transport/usb/usb_mount.h"
#include "crypto/mem.h"
#include "tally-server/start/commands.h"

#include <stdlib.h>
#include <string.h>

static struct workflow_options options = { .only_people = true, .can_be_without = true };
static bool in_window;
static bool is_bare; /* no argument but --window, which the desktop icon gives */
static const char *archive;
static char introduction[WORKFLOW_PERSON]; /* who the user has said they are */

/* The roles that a user can choose, each with the program that runs its workflow. */
static const struct part {
	enum person_role roles[3];
	const char *program;
	const char *who;
} PARTS[] = {
	{ { PERSON_OFFICER, PERSON_REGISTRAR, 0 },
	  "tally-officer",
	  WORDS("I am the election officer, or keep the list of voters") },
	{ { PERSON_TRUSTEE, 0 }, "tally-trustee", WORDS("I am a trustee") },
	{ { PERSON_SERVER, 0 }, "tally-server", WORDS("I look after a server") },
	{ { PERSON_MACHINE, 0 }, "voter-client", WORDS("I look after a voting machine") },
};
enum { PARTS_LEN = sizeof(PARTS) / sizeof(PARTS[0]) };

/* The role whose key is on this computer, or NULL. */
static const struct part *find_known(const struct workspace *d)
{
	for (size_t i = 0; i < PARTS_LEN; i++)
		if (workflow_known(d, PARTS[i].roles) != NULL)
			return &PARTS[i];
	return NULL;
}

/* The drive is empty. If this computer knows an election, the drive may replace a lost one, so
 * continue in the known role. Otherwise start a new election as its officer. */
static const struct part *choose_for_empty_drive(struct workflow *m)
{
	uint8_t which[WORKFLOW_ID_BYTES];
	const struct part *part = NULL;
	struct fault none = { 0 };

	if (pick_election_at_home(which, m->home) == ST_OK &&
	    workspace_peek(&m->workspace, "", m->home, which, &none) == ST_OK)
		part = find_known(&m->workspace);
	return part == NULL ? &PARTS[0] : part;
}

static const struct part *part_of(const struct person *p)
{
	const struct part *part = PARTS;

	while (part->roles[0] != p->role && part->roles[1] != p->role)
		part++;
	return part;
}

/* Whether this person's key may still have to be made.  A voting machine can be replaced at any
 * time; all other keys exist before the manifest does. */
static bool may_need_key(const struct workspace *d, const struct person *p)
{
	return p->role == PERSON_MACHINE ||
	       (d->files.chains_len == 0 &&
	        file_set_find(&d->files, WORKFLOW_FILE_MANIFEST, PERSON_OFFICER, 1) == NULL &&
	        file_set_find(&d->files,
	                      p->role == PERSON_SERVER ? WORKFLOW_FILE_SERVER : WORKFLOW_FILE_CARD,
	                      p->role, p->number) == NULL);
}

/* Whether the user has this role, and its key is on this computer or could be made here. */
static bool is_possible(const struct workspace *d, const struct person *me, const struct part *part)
{
	for (size_t i = 0; i < d->people.count; i++) {
		const struct person *p = &d->people.list[i];

		if (part_of(p) == part && strcmp(p->name, me->name) == 0 &&
		    (workflow_known(d, part->roles) != NULL || may_need_key(d, p)))
			return true;
	}
	return false;
}

/* Opens the election in full as *d, and names the person whose turn it is.  Returns them, or
 * NULL. */
static const struct person *suggest(struct workspace *d, const struct workflow *m)
{
	struct fault none = { 0 };   /* the role's own program reports a damaged drive */
	const struct person *next;

	if (workspace_open(d, m->root, m->home, m->workspace.files.workflow_id, &none) != ST_OK)
		return NULL;
	d->me = *people_find(&d->people, PERSON_OFFICER, 1); /* each round ends with the officer */
	if ((next = turn_next(d)) != NULL)
		talk_say(TALK_PLAIN,
		         next->role == PERSON_SERVER ?
		             WORDS("Is this the server that %s runs? Then just type yes.") :
		         next->role == PERSON_MACHINE ?
		             WORDS("Is this the voting machine \"%s\"? Then just type yes.") :
		         next->role == PERSON_TRUSTEE ?
		             WORDS("Is this the laptop of %s, the trustee? Then just type yes.") :
		             WORDS("Is this the laptop of %s? Then just type yes."),
		         next->name);
	return next;
}

/* Reads a role's number, or "yes" for the suggested person.  Returns NULL for none. */
static const struct part *ask_role(const struct person *suggested)
{
	char line[TALK_LINE];
	unsigned long number;

	while (talk_ask(line, "Type the number. If it is none of these, press Enter") == ST_OK &&
	       line[0] != '\0') {
		if (suggested != NULL &&
		    (fold_is_same(line, "yes") || fold_is_same(line, talk_word("yes")))) {
			workflow_introduce(introduction, suggested);
			return part_of(suggested);
		}
		if (talk_number(&number, line, "") && number >= 1 && number <= PARTS_LEN)
			return &PARTS[number - 1];
		talk_say(TALK_PLAIN, "Please type a number from 1 to %u, or just press Enter.",
		         (unsigned int)PARTS_LEN);
	}
	return NULL;
}

/* The role for which the drive was sent to this computer, or NULL. While the polls are open, the
 * drive always waits for a trustee, but the user may have come to restart a server. */
static const struct part *find_addressed(const struct workflow *m)
{
	const struct part *part = NULL;
	struct fault none = { 0 };
	const struct person *to;
	struct workspace d;

	if (workspace_open(&d, m->root, m->home, m->workspace.files.workflow_id, &none) == ST_OK &&
	    (to = route_read(&d)) != NULL && d.due.act != DUE_CLOSE && turn_awaits(&d, to) &&
	    workflow_known(&d, part_of(to)->roles) == to)
		part = part_of(to);
	workspace_close(&d);
	return part;
}

/* The only role that this computer can have, the one whose turn it is, or else the one that the
 * user chooses; NULL for none. */
static const struct part *choose(const struct workflow *m)
{
	const struct workspace *d = &m->workspace;
	const struct part *part = find_known(d);
	const struct person *me = part == NULL ? NULL : workflow_known(d, part->roles);
	const struct person *officer = people_find(&d->people, PERSON_OFFICER, 1);
	struct workspace whole = { .has_chain = false };
	unsigned int possible = 0;

	for (size_t i = 0; me != NULL && i < PARTS_LEN; i++)
		possible += is_possible(d, me, &PARTS[i]);
	if (possible == 1 || (possible > 1 && (part = find_addressed(m)) != NULL))
		return part;
	talk_say(TALK_PLAIN, me == NULL ?
	         WORDS("%s. This computer does not know you yet. What is your role?") :
	         WORDS("%s. You have two roles. Which one do you need now?"), d->people.title);
	for (unsigned int i = 0; i < PARTS_LEN; i++)
		if (me == NULL || is_possible(d, me, &PARTS[i]))
			talk_say(TALK_LIST, "%u  %s", i + 1, talk_word(PARTS[i].who));
	part = ask_role(me == NULL ? suggest(&whole, m) : NULL);
	workspace_close(&whole);
	if (part == NULL)
		talk_say(TALK_PLAIN, "Then you need not do anything. If this USB drive is not yours, "
		         "please give it to %s%s%s.", officer->name, officer->phone[0] != '\0' ? ", " : "",
		         officer->phone);
	return part;
}

/* Run a sibling program and return its exit code. */
static int run(const char *const *argv)
{
	const int code = subprocess_run(&(struct subprocess){ .argv = argv, .is_sibling = true });
	struct fault fault;

	if (code != SUBPROCESS_NOT_STARTED)
		return code == SUBPROCESS_NO_EXIT ? CLI_SOFTWARE : code;
	(void)fault_set(&fault, ST_NOT_FOUND, "%s cannot be started", argv[0]);
	fault_next(&fault, "Install it beside this program.");
	return cli_fault(&fault);
}

/* Pass --stick only if the user gave it: a detected drive may be remounted at another path. */
static int start(const char *name, const struct workflow *m)
{
	return run(ARGV(name, "stick", "--home", m->home, "--person", introduction,
	                options.stick == NULL ? NULL : "--stick", m->root));
}

/* Verify the archive that was named, or dropped on the desktop icon. */
static int check(void)
{
	char line[TALK_LINE] = "";

	if (talk_is_terminal() && talk_ask(line, "What is the fingerprint on the poster? Type its "
	                                   "six words, or the 64 digits. If you have none, press "
	                                   "Enter") != ST_OK)
		return CLI_DENIED;
	if (line[0] == '\0')
		return run(ARGV("voter-observer", "verify", "--", archive));
	return run(ARGV("voter-observer", "verify", "--fingerprint", line, "--", archive));
}

static int run_workflow(void)
{
	const struct part *part = NULL;
	struct fault fault = { 0 };
	struct workflow m;
	enum status st;

	st = workflow_begin(&m, &options, &fault);
	if (st == ST_OK)
		part = choose(&m);
	else if (st == ST_NOT_FOUND && m.root[0] != '\0')
		part = choose_for_empty_drive(&m);
	workspace_close(&m.workspace);
	if (st == ST_USAGE)
		return cli_misuse(&fault);
	if (part != NULL)
		return start(part->program, &m);
	return st == ST_OK ? CLI_YES : cli_fault(&fault);
}

/* An election on a drive that is plugged in comes first, because somebody has just brought it. */
static int continue_election(void)
{
	uint8_t known[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];
	char home[LIMIT_PATH_BYTES], drive[LIMIT_PATH_BYTES];
	struct fault ignored = { 0 };
	struct member *members;
	size_t joined;

	if (!talk_is_terminal() || data_home_find(home, NULL, &ignored) != ST_OK)
		return commands_help();
	if (usb_mount_look(drive, "kalpis", (const char *const[]){ NULL }) == ST_OK &&
	    workspace_list(known, drive, home) > 0)
		return run_workflow();
	joined = member_list(&members, home);
	free(members);
	if (joined > 0)
		return run(ARGV("kalpis", "join"));
	/* Whoever clicks the icon has no other way to begin with a drive. */
	return in_window || workspace_list(known, "", home) > 0 ? run_workflow() : commands_help();
}

static int run_start(void)
{
	char line[TALK_LINE];
	int code;

	talk_begin();
	code = archive != NULL ? check() : is_bare ? continue_election() : run_workflow();
	if (in_window && talk_ask(line, "To close this window, press Enter") != ST_OK)
		return code;
	return code;
}

static const struct cli_option START[] = {
	{ "stick", 'S', CLI_TEXT, &options.stick, "FOLDER",
	  "the election's USB drive or shared folder (default: found automatically)", 0, 0, false },
	{ "home", 'H', CLI_TEXT, &options.home, "FOLDER",
	  "where this computer keeps keys (default: ~/.local/share/kalpis)", 0, 0, false },
	{ "window", 'w', CLI_FLAG, &in_window, NULL,
	  "wait for Enter before exiting, so that the window stays open", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_operand AN_ARCHIVE[] = {
	{ "FILE", CLI_TEXT, &archive, 0, 0, true },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "start", "do your next step with the election's USB drive",
	  "If you name an election archive as FILE, it is verified instead.", START, AN_ARCHIVE,
	  run_start },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

/* Is it a word that cli_main would call an unknown command, rather than an option or a file? */
static bool is_misspelt_command(const char *word)
{
	return word[0] != '-' && strpbrk(word, "./") == NULL && !file_is_there(word) &&
	       commands_suggest(word) != NULL;
}

static int suggest_command(const char *word)
{
	struct fault fault;

	(void)fault_set(&fault, ST_USAGE, "there is no command \"%s\"", word);
	fault_next(&fault, "did you mean \"%s %s\"?", "kalpis", commands_suggest(word));
	return cli_misuse(&fault);
}

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "kalpis", .commands = COMMANDS, .otherwise = "start", .for_files = "start",
		.summary = "Secret elections with a result that anybody can verify.",
	};
	char help[] = "--help", version[] = "--version";

	if (argc == 2 && strcmp(argv[1], "version") == 0)
		argv[1] = version;
	if (argc > 1 && (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0 ||
	                 strcmp(argv[1], "help") == 0)) {
		if (argc != 3 || !commands_exists(argv[2]))
			return commands_help();
		argv[1] = argv[2];
		argv[2] = help;
	}
	if (argc > 1 && is_misspelt_command(argv[1]))
		return suggest_command(argv[1]);
	if (argc > 1 && commands_is_forwarded(argv[1]))
		return commands_forward(argv);
	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	is_bare = argc == 1 || (argc == 2 && strcmp(argv[1], "--window") == 0);
	return cli_main(&program, argc, argv);
}
