/*
 * commands.c: the table of `kalpis` subcommands, and the help.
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
	const char *name;
	const char *program;    /* NULL: kalpis itself */
	const char *as;         /* that program's command; NULL: the user names one */
	const char *package;    /* the Debian package that has the program */
};

static const struct command COMMANDS[] = {
	{ "try", "kalpis-try", "try", "kalpis-try" },
	{ "new", "kalpis-join", "new", "kalpis-join" },
	{ "meeting", "kalpis-host", "meeting", "kalpis-trustee" },
	{ "online", "kalpis-host", "online", "kalpis-online" },
	{ "server", "kalpis-server", NULL, "kalpis-server" },
	{ "form", "tally-officer", "form", "kalpis-trustee" },
	{ "publish", "voter-observer", "publish", "kalpis-observer" },
	{ "count", "voter-observer", "count", "kalpis-observer" },
	{ "join", "kalpis-join", "join", "kalpis-join" },
	{ "status", "kalpis-join", "status", "kalpis-join" },
	{ "hand-count", "voter-observer", "hand-count", "kalpis-observer" },
	{ "leave", "kalpis-join", "leave", "kalpis-join" },
	{ "start", NULL, NULL, NULL },
	{ "vote", "voter-client", "vote", "kalpis-kiosk" },
	{ "verify", "voter-observer", "verify", "kalpis-observer" },
	{ "find", "voter-observer", "find", "kalpis-observer" },
	{ "chain", "voter-observer", "chain", "kalpis-observer" },
	{ "watch", "voter-watch", "watch", "kalpis-observer" },
	{ "results", "voter-observer", "results", "kalpis-observer" },
	{ "officer", "tally-officer", NULL, "kalpis-trustee" },
	{ "trustee", "tally-trustee", NULL, "kalpis-trustee" },
	{ "node", "tally-server", NULL, "kalpis-node" },
	{ "kiosk", "voter-client", NULL, "kalpis-kiosk" },
	{ "observer", "voter-observer", NULL, "kalpis-observer" },
	{ "monitor", "voter-follow", NULL, "kalpis-observer" },
};
enum { COMMANDS_LEN = sizeof(COMMANDS) / sizeof(COMMANDS[0]) };

/* The help must fit on a screen of 24 lines and 80 columns, in every language. */
static const struct {
	const char *name; /* NULL: a heading */
	const char *text;
} HELP[] = {
	{ NULL, WORDS("Hold an election:") },
	{ "try", WORDS("rehearse one, in five minutes") },
	{ "new", WORDS("in a hall, on the trustees' own computers") },
	{ "meeting", WORDS("at a meeting, on this computer alone") },
	{ "server", WORDS("online, from a server of your own") },
	{ NULL, WORDS("Take part:") },
	{ "join", WORDS("as a trustee or a poll worker, with your invitation") },
	{ "status", WORDS("see where your election stands") },
	{ "vote", WORDS("vote in an online election") },
	{ NULL, WORDS("Check a result:") },
	{ "verify", WORDS("check a whole election and show who won") },
	{ "find", WORDS("check that your ballot was counted") },
};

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
	printf("kalpis: %s\n",
	       words_in(language, "Secret elections with a result that anybody can verify."));
	for (size_t i = 0; i < sizeof(HELP) / sizeof(HELP[0]); i++)
		if (HELP[i].name == NULL)
			printf("\n%s\n", words_in(language, HELP[i].text));
		else
			printf("  %-8s %s\n", HELP[i].name, words_in(language, HELP[i].text));
	printf("\n%s\n"
	       "  form, start, leave, hand-count, count, publish, results, chain, watch,\n"
	       "  officer, trustee, node, kiosk, observer, monitor\n\n",
	       words_in(language, "More commands:"));
	printf("%s\n", words_in(language, "To continue this computer's election, type: kalpis"));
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
