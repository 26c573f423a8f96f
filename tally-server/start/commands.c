/*
 * commands.c: the table of `kalpis` subcommands, and the help that is printed from it.
 */
#include "tally-server/start/commands.h"

#include "common/base/cli.h"
#include "common/base/sibling.h"
#include "common/base/subprocess.h"
#include "common/text/nearest.h"
#include "common/words/words.h"
#include "tally-server/start/archive_url.h"
#include "tally-server/start/trustee_link.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

struct command {
	const char *heading;    /* heading of the group that starts here, or NULL */
	const char *name;
	const char *program;    /* NULL: kalpis itself */
	const char *as;         /* that program's command; NULL: the user names one */
	const char *package;    /* the Debian package that has the program */
	const char *summary;
};

static const struct command COMMANDS[] = {
	{ WORDS("If you are organising a vote:"), "try", "kalpis-try", "try", "kalpis-try",
	  WORDS("rehearse an election of your own, in five minutes") },
	{ NULL, "new", "kalpis-join", "new", "kalpis-join",
	  WORDS("hold an election on the trustees' own computers") },
	{ NULL, "meeting", "kalpis-host", "meeting", "kalpis-trustee",
	  WORDS("hold the votes of a meeting on this computer") },
	{ NULL, "online", "kalpis-host", "online", "kalpis-online",
	  WORDS("hold an election on the internet, from this server") },
	{ NULL, "server", "kalpis-server", NULL, "kalpis-server",
	  WORDS("run a server on which organisers hold elections from a browser") },
	{ NULL, "form", "tally-officer", "form", "kalpis-trustee",
	  WORDS("create a spreadsheet in which to describe your election") },
	{ NULL, "publish", "voter-observer", "publish", "kalpis-observer",
	  WORDS("create the public result page of an election") },
	{ NULL, "count", "voter-observer", "count", "kalpis-observer",
	  WORDS("recount ranked ballots from a BLT or CSV file") },

	{ WORDS("If you are an official, a trustee or a poll worker:"), "join", "kalpis-join", "join",
	  "kalpis-join", WORDS("take part with an invitation, or continue") },
	{ NULL, "status", "kalpis-join", "status", "kalpis-join",
	  WORDS("see where your election stands, and who is awaited") },
	{ NULL, "hand-count", "voter-observer", "hand-count", "kalpis-observer",
	  WORDS("count the paper record, and compare it with the result") },
	{ NULL, "leave", "kalpis-join", "leave", "kalpis-join",
	  WORDS("stop taking part, and destroy your keys if you want") },
	{ NULL, "start", NULL, NULL, NULL,
	  WORDS("do your next step with the election's USB drive (the default)") },

	{ WORDS("If you are a voter or an observer:"), "vote", "voter-client", "vote", "kalpis-kiosk",
	  WORDS("vote in an online election") },
	{ NULL, "verify", "voter-observer", "verify", "kalpis-observer",
	  WORDS("check a whole election and show who won") },
	{ NULL, "find", "voter-observer", "find", "kalpis-observer",
	  WORDS("check that your ballot was counted") },
	{ NULL, "chain", "voter-observer", "chain", "kalpis-observer",
	  WORDS("list the blocks of the public record") },
	{ NULL, "watch", "voter-watch", "watch", "kalpis-observer",
	  WORDS("see the nodes and the chain of an election, live") },
	{ NULL, "results", "voter-observer", "results", "kalpis-observer",
	  WORDS("export the result as a table") },

	{ WORDS("For scripts and administrators, each with commands of its own:"), "officer",
	  "tally-officer", NULL, "kalpis-trustee", WORDS("define an election and enrol voters") },
	{ NULL, "trustee", "tally-trustee", NULL, "kalpis-trustee",
	  WORDS("generate keys, approve steps and decrypt the tally") },
	{ NULL, "node", "tally-server", NULL, "kalpis-node", WORDS("run a trustee's server") },
	{ NULL, "kiosk", "voter-client", NULL, "kalpis-kiosk", WORDS("run a voting machine") },
	{ NULL, "observer", "voter-observer", NULL, "kalpis-observer",
	  WORDS("check receipts, ballot audits and evidence") },
	{ NULL, "monitor", "voter-follow", NULL, "kalpis-observer",
	  WORDS("watch the servers during an election") },
};
enum { COMMANDS_LEN = sizeof(COMMANDS) / sizeof(COMMANDS[0]) };

static const struct command *find_forwarded(const char *name)
{
	for (size_t i = 0; i < COMMANDS_LEN; i++)
		if (COMMANDS[i].program != NULL && strcmp(COMMANDS[i].name, name) == 0)
			return &COMMANDS[i];
	return NULL;
}

int commands_help(void)
{
	const char *language = words_locale();

	words_use_locale();
	printf("kalpis: %s\n\nUsage: kalpis [COMMAND] [OPTION...]\n",
	       words_in(language, "Secret elections with a result that anybody can verify."));
	for (size_t i = 0; i < COMMANDS_LEN; i++) {
		if (COMMANDS[i].heading != NULL)
			printf("\n%s\n", words_in(language, COMMANDS[i].heading));
		printf("  %-10s %s\n", COMMANDS[i].name, words_in(language, COMMANDS[i].summary));
	}
	printf("\n%s\n", words_in(language, "With a trustee's invitation link, type: kalpis trustee "
	                                    "online"));
	printf("%s\n", words_in(language, "An election's https:// address can take the place of its "
	                                  "archive."));
	printf("%s\n", words_in(language, "For details, type: kalpis COMMAND --help"));
	return cli_done(CLI_YES);
}

bool commands_is_forwarded(const char *name)
{
	return find_forwarded(name) != NULL;
}

bool commands_exists(const char *name)
{
	return strcmp(name, "start") == 0 || find_forwarded(name) != NULL;
}

const char *commands_suggest(const char *word)
{
	struct nearest near;

	nearest_init(&near, word);
	for (size_t i = 0; i < COMMANDS_LEN; i++)
		nearest_offer(&near, COMMANDS[i].name);
	return commands_exists(word) ? NULL : nearest_best(&near);
}

int commands_forward(char **argv)
{
	const struct command *c = find_forwarded(argv[1]);
	char path[LIMIT_PATH_BYTES], as[32];
	struct fault fault = { 0 };
	bool is_unsure = false;

	if (strcmp(c->name, "trustee") == 0 && trustee_link_is_meant(argv + 1))
		return trustee_link_run(argv + 1);
	if (archive_url_resolve(&argv, &is_unsure, &fault) != ST_OK)
		return cli_fault(&fault);
	if (c->as == NULL) {
		argv++;
	} else {
		(void)snprintf(as, sizeof(as), "%s", c->as);
		argv[1] = as;
	}
	argv[0] = path;
	cli_set_alias(c->name, c->as != NULL);
	if (sibling_path(path, c->program) == ST_OK) {
		const struct subprocess child = { .argv = (const char *const *)argv };
		const int code = is_unsure ? subprocess_run(&child) : execv(path, argv);

		if (code == CLI_YES)
			printf("%s\n", words_in(words_locale(), "CANNOT TELL whether this is your election: "
			                                        "give its fingerprint with -f."));
		if (code >= 0)
			return code == CLI_YES ? CLI_UNSURE : code;
	}
	words_use_locale();
	(void)fprintf(stderr,
	              words_in(words_locale(),
	                       "kalpis: this command needs the program %s, which "
	                       "could not be started.\nIf you built Kalpis from source, run make. "
	                       "Otherwise install the package %s.\n"),
	              c->program, c->package);
	return CLI_NO_INPUT;
}
