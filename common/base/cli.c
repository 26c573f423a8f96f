/*
 * cli.c: a program's tables are turned into argp's, and what argp finds into a sentence and an exit
 * code.
 *
 * Invariant: argp is asked neither to print nor to exit by itself; every way out of a parse
 * passes through struct parse.code.
 */
#include "common/base/cli.h"

#include "common/base/crash.h"
#include "common/base/filetype.h"
#include "common/base/limits.h"
#include "common/base/version.h"
#include "common/text/bidi.h"
#include "common/text/nearest.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "crypto/group/group.h"

#include <argp.h>
#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OPTION_NAME_BYTES = 32 };
enum { OPTIONS_MAX = 40, KEY_FIRST = 0x1000, KEY_HELP = 'h', GOES_ON = -1 };
enum { COLUMNS = 80, WORDS_MAX = 4 * LIMIT_TEXT_BYTES };   /* three texts, and words of ours */

static const char *program_name = "kalpis";

/* What the user typed for this program or command, if it was started through `kalpis`. */
static const char PROGRAM_ALIAS[] = "KALPIS_PROGRAM", COMMAND_ALIAS[] = "KALPIS_COMMAND";
enum { ALIAS_BYTES = 64 };
static char program_alias[ALIAS_BYTES], command_alias[ALIAS_BYTES];

void cli_set_alias(const char *name, bool is_command)
{
	(void)setenv(is_command ? COMMAND_ALIAS : PROGRAM_ALIAS, name, 1);   /* only for messages */
}

/* The variable is removed, because it does not apply to this program's children. */
static void take_alias(char out[static ALIAS_BYTES], const char *variable, const char *otherwise)
{
	const char *name = getenv(variable);

	(void)snprintf(out, ALIAS_BYTES, name != NULL ? "kalpis %s" : "%s",
	               name != NULL ? name : otherwise);
	(void)unsetenv(variable);
}

/* --- messages -------------------------------------------------------------------------------- */

int cli_exit_code(enum status st)
{
	static const struct {
		enum status st;
		int code;
	} table[] = {
		{ ST_OK, CLI_YES },
		{ ST_INTERNAL, CLI_SOFTWARE },
		{ ST_USAGE, CLI_MISUSE },
		{ ST_INCOMPLETE, CLI_UNSURE },
		{ ST_VERSION, CLI_UNSURE },
		{ ST_NOT_FOUND, CLI_NO_INPUT },
		{ ST_EXISTS, CLI_CANNOT_CREATE },
		{ ST_IO, CLI_IO },
		{ ST_NO_MEMORY, CLI_OS },
		{ ST_RANDOM, CLI_OS },
		{ ST_AGAIN, CLI_TEMPORARY },
		{ ST_TIMEOUT, CLI_UNAVAILABLE },
		{ ST_DENIED, CLI_DENIED },
		{ ST_SEAL, CLI_DENIED },
		{ ST_CONFIG, CLI_CONFIG },
	};

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++)
		if (table[i].st == st)
			return table[i].code;
	return CLI_DATA;   /* all the others speak of the data that was given */
}

int cli_fault(const struct fault *fault)
{
	char text[3 * FAULT_TEXT_BYTES + 128];

	fflush(stdout);
	fault_format(text, sizeof(text), program_name, fault);
	fputs(text, stderr);
	return fault->st == ST_OK ? CLI_SOFTWARE : cli_exit_code(fault->st);
}

int cli_misuse(const struct fault *fault)
{
	struct fault copy = *fault;

	copy.st = ST_USAGE;
	if (copy.next[0] == '\0')
		fault_next(&copy, "%s --help", program_name);
	return cli_fault(&copy);
}

void cli_words(const char *label, const char *format, ...)
{
	char words[WORDS_MAX];
	const char *at = words, *mark = label;
	size_t left, take, skip;
	va_list args;

	va_start(args, format);
	(void)vsnprintf(words, sizeof(words), format, args);
	va_end(args);
	bidi_mask_lines(words);
	left = strlen(words);
	do {
		text_wrap(at, left, COLUMNS - text_width(mark, strlen(mark)), &take, &skip);
		printf("%s%.*s\n", mark, (int)take, at);
		at += take + skip;
		left -= take + skip;
		mark = CLI_MARK;
	} while (left > 0);
}

void cli_say(const char *format, ...)
{
	va_list args;
	char *text;

	va_start(args, format);
	if (vasprintf(&text, fault_word(format), args) < 0)
		abort(); /* the line may be one that a trustee must read before deciding */
	va_end(args);
	bidi_mask_lines(text);
	(void)puts(text);
	free(text);
}

int cli_done(int code)
{
	struct fault fault;

	if (fflush(stdout) == 0 && !ferror(stdout))
		return code;
	(void)fault_set(&fault, ST_IO, "the output could not be written in full");
	fault_next(&fault, "Check that the disk is not full, and run the command again.");
	return cli_fault(&fault);
}

/* --- one command's line ---------------------------------------------------------------------- */

struct parse {
	const struct cli_command *command;
	const char *typed; /* "voter-observer verify", or "kalpis verify" */
	struct argp_option option[OPTIONS_MAX + 2];
	bool seen[OPTIONS_MAX];
	size_t operand;                            /* the next one to fill */
	char usage[256];                           /* "FILE [OUT]" */
	const char *advice;                        /* before the command's --help; may be NULL */
	int code;                                  /* GOES_ON, or what to exit with */
};

static size_t option_count(const struct cli_command *c)
{
	size_t n = 0;

	while (c->options != NULL && c->options[n].name != NULL)
		n++;
	assert(n <= OPTIONS_MAX);
	return n;
}

static size_t operand_count(const struct cli_command *c)
{
	size_t n = 0;

	while (c->operands != NULL && c->operands[n].name != NULL)
		n++;
	return n;
}

/* The command line is wrong: tell what, and end the parse. */
__attribute__((format(printf, 2, 3)))
static error_t misuse(struct parse *p, const char *format, ...)
{
	char what[FAULT_TEXT_BYTES];
	struct fault fault;
	va_list args;

	va_start(args, format);
	vsnprintf(what, sizeof(what), fault_word(format), args);
	va_end(args);
	(void)fault_set(&fault, ST_USAGE, "%s", what);
	fault_next(&fault, "%s%s --help", p->advice != NULL ? p->advice : "", p->typed);
	p->code = cli_misuse(&fault);
	return EINVAL;
}

static error_t take_number(struct parse *p, const char *name, uint64_t *into, const char *word,
                           uint64_t min, uint64_t max)
{
	uint64_t value;

	if (number_decode(&value, word, strlen(word), max) != ST_OK || value < min)
		return misuse(p, "%s must be a whole number from %llu to %llu, not \"%s\"", name,
		              (unsigned long long)min, (unsigned long long)max, word);
	*into = value;
	return 0;
}

static error_t take_word(struct parse *p, const char *name, struct cli_list *into,
                         const char *word)
{
	if (into->count == into->max)
		return misuse(p, "%s: more than %zu", name, into->max);
	into->word[into->count++] = word;
	return 0;
}

static error_t take_option(struct parse *p, size_t at, const char *word)
{
	const struct cli_option *o = &p->command->options[at];
	char name[80];

	snprintf(name, sizeof(name), "--%s", o->name);
	if (p->seen[at] && o->kind != CLI_LIST && o->kind != CLI_FLAG)
		return misuse(p, "%s is given twice", name);
	p->seen[at] = true;
	switch (o->kind) {
	case CLI_FLAG:
		*(bool *)o->into = true;
		return 0;
	case CLI_TEXT:
		*(const char **)o->into = word;
		return 0;
	case CLI_NUMBER:
		return take_number(p, name, o->into, word, o->min, o->max);
	case CLI_LIST:
		return take_word(p, name, o->into, word);
	}
	return EINVAL;
}

static error_t take_operand(struct parse *p, const char *word)
{
	const struct cli_operand *o;

	if (p->operand == operand_count(p->command)) {
		p->advice = fault_word("Put text that contains spaces in quotes, \"like this\". See "
		                       "also: ");
		return misuse(p, "unexpected argument \"%s\"", word);
	}
	o = &p->command->operands[p->operand];
	if (o->kind == CLI_LIST)
		return take_word(p, o->name, o->into, word);
	p->operand++;
	if (o->kind == CLI_NUMBER)
		return take_number(p, o->name, o->into, word, o->min, o->max);
	*(const char **)o->into = word;
	return 0;
}

/* Everything was read: is anything missing? */
static error_t check_complete(struct parse *p)
{
	for (size_t i = 0; i < option_count(p->command); i++)
		if (p->command->options[i].required && !p->seen[i])
			return misuse(p, "--%s is missing", p->command->options[i].name);
	for (size_t i = p->operand; i < operand_count(p->command); i++) {
		const struct cli_operand *o = &p->command->operands[i];
		const struct cli_list *list = o->kind == CLI_LIST ? o->into : NULL;

		if (list == NULL && !o->optional)
			return misuse(p, "%s is missing", o->name);
		if (list != NULL && list->count < o->min)
			return misuse(p, list->count == 0 ? "%s is missing" :
			              FAULT_TEXT("%s: more are needed"), o->name);
		if (list != NULL && list->count > o->max)
			return misuse(p, "%s: more than %llu", o->name, (unsigned long long)o->max);
	}
	return 0;
}

/* getopt has gone past a long option, but not yet past a cluster of short ones. */
static const char *word_at_fault(const struct argp_state *state)
{
	int at = state->next;

	if (at > 0 && state->argv[at - 1][0] == '-')
		return state->argv[at - 1];
	return at < state->argc ? state->argv[at] : fault_word("the last word");
}

/* Is it a beginning of this option?  getopt takes one that fits no other. */
static bool is_meant(const struct cli_option *o, const char *word)
{
	if (strncmp(word, "--", 2) != 0)
		return o->kind != CLI_FLAG && o->letter != 0 && word[0] == '-' && word[1] == o->letter;
	return strncmp(o->name, word + 2, strcspn(word + 2, "=")) == 0;
}

/* argp does not say what is wrong with an option: whether it lacks its value, or takes none. */
static error_t misuse_option(struct parse *p, const char *word)
{
	const struct cli_option *meant = NULL;
	size_t fit = 0;

	for (size_t i = 0; i < option_count(p->command); i++) {
		const struct cli_option *o = &p->command->options[i];

		if (!is_meant(o, word))
			continue;
		fit++;
		meant = o;
		if (strcspn(word, "=") != strlen(o->name) + 2)
			continue;
		fit = 1;
		break;
	}
	if (fit != 1)
		return misuse(p, fit == 0 ? "\"%s\" is not an option" :
		              FAULT_TEXT("\"%s\" could mean several options"), word);
	if (meant->kind == CLI_FLAG)
		return misuse(p, "--%s takes no value", meant->name);
	return misuse(p, "--%s needs a value: %s", meant->name, meant->value);
}

static error_t on_key(int key, char *word, struct argp_state *state)
{
	struct parse *p = state->input;

	if (key == KEY_HELP) {
		state->flags &= ~(unsigned int)ARGP_NO_ERRS;   /* or it would be silent */
		(void)setenv("ARGP_HELP_FMT", "no-dup-args-note", 0);
		argp_state_help(state, stdout, ARGP_HELP_SHORT_USAGE | ARGP_HELP_LONG | ARGP_HELP_DOC);
		p->code = CLI_YES;
		return EINTR;   /* ends the parse */
	}
	if (key == ARGP_KEY_ARG)
		return take_operand(p, word);
	if (key == ARGP_KEY_END)
		return check_complete(p);
	if (key == ARGP_KEY_ERROR && p->code == GOES_ON)
		return misuse_option(p, word_at_fault(state));
	if (key >= KEY_FIRST && key < KEY_FIRST + OPTIONS_MAX)
		return take_option(p, (size_t)(key - KEY_FIRST), word);
	for (size_t i = 0; i < option_count(p->command); i++)
		if (p->command->options[i].letter != 0 && p->command->options[i].letter == key)
			return take_option(p, i, word);
	return ARGP_ERR_UNKNOWN;
}

/* argp's table from ours.  A short name is argp's key; without one the key is a number of ours. */
static void make_options(struct parse *p)
{
	size_t n = option_count(p->command);

	for (size_t i = 0; i < n; i++) {
		const struct cli_option *o = &p->command->options[i];

		p->option[i].name = o->name;
		p->option[i].key = o->letter != 0 ? o->letter : KEY_FIRST + (int)i;
		p->option[i].arg = o->kind == CLI_FLAG ? NULL : o->value;
		p->option[i].doc = o->help;
	}
	p->option[n].name = "help";
	p->option[n].key = KEY_HELP;
	p->option[n].doc = "Show this help";
	p->option[n].group = -1;
}

static void make_usage(struct parse *p)
{
	size_t len = 0;

	p->usage[0] = '\0';
	for (size_t i = 0; i < operand_count(p->command); i++) {
		const struct cli_operand *o = &p->command->operands[i];
		bool optional = o->kind == CLI_LIST ? o->min == 0 : o->optional;
		int more = snprintf(p->usage + len, sizeof(p->usage) - len, "%s%s%s%s%s",
		                    i > 0 ? " " : "", optional ? "[" : "", o->name,
		                    o->kind == CLI_LIST ? "..." : "", optional ? "]" : "");

		len += more > 0 ? (size_t)more : 0;
		assert(len < sizeof(p->usage));
	}
}

/* A long option that no option of the command begins with: argp would only say "unrecognized". */
static error_t check_spelling(struct parse *p, int argc, char **argv)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
		struct nearest near;
		char name[NEAREST_WORD_BYTES + 2];
		size_t len = strcspn(argv[i] + strspn(argv[i], "-"), "=");
		bool known = strncmp(argv[i], "--", 2) != 0 || len >= sizeof(name);

		if (known)
			continue;
		snprintf(name, sizeof(name), "%.*s", (int)len, argv[i] + 2);
		nearest_init(&near, name);
		for (size_t k = 0; p->option[k].name != NULL; k++) {
			known = known || strncmp(p->option[k].name, name, len) == 0;
			nearest_offer(&near, p->option[k].name);
		}
		if (!known && nearest_best(&near) != NULL)
			return misuse(p, "there is no option --%s; did you mean --%s?", name,
			              nearest_best(&near));
		if (!known)
			return misuse(p, "there is no option --%s", name);
	}
	return 0;
}

/* argv[0] is what argp calls the command in its messages. */
static int run_command(const struct cli_command *c, int argc, char **argv)
{
	struct parse p = { .command = c, .typed = argv[0], .code = GOES_ON };
	char doc[2048];
	struct argp argp = { .options = p.option, .parser = on_key, .args_doc = p.usage, .doc = doc };
	error_t wrong;

	make_options(&p);
	make_usage(&p);
	snprintf(doc, sizeof(doc), "%s\v%s", c->summary, c->help != NULL ? c->help : "");
	wrong = check_spelling(&p, argc, argv);
	if (wrong == 0)
		wrong = argp_parse(&argp, argc, argv, ARGP_SILENT, NULL, &p);
	if (p.code != GOES_ON)
		return p.code == CLI_YES ? cli_done(CLI_YES) : p.code;
	assert(wrong == 0);   /* on_key tells of every error and leaves a code */
	return c->run();
}

/* --- the program ----------------------------------------------------------------------------- */

static void show_help(const struct cli_program *program, FILE *to)
{
	fprintf(to, "%s: %s\n\nUsage: %s COMMAND [OPTION...]\n\nCommands:\n", program_alias,
	        program->summary, program_alias);
	for (const struct cli_command *c = program->commands; c->name != NULL; c++)
		fprintf(to, "  %-14s %s\n", c->name, c->summary);
	fprintf(to, "\n%s COMMAND --help tells more about one of them.\n", program_alias);
}

static const struct cli_command *find_command(const struct cli_program *program, const char *name)
{
	for (const struct cli_command *c = program->commands; name != NULL && c->name != NULL; c++)
		if (strcmp(c->name, name) == 0)
			return c;
	return NULL;
}

static int unknown_command(const struct cli_program *program, const char *name)
{
	char typed[CLI_TYPED_BYTES];
	struct nearest near;
	struct fault fault;

	(void)fault_set(&fault, ST_USAGE, "there is no command \"%s\"", name);
	nearest_init(&near, name);
	for (const struct cli_command *c = program->commands; c->name != NULL; c++)
		nearest_offer(&near, c->name);
	if (filetype_is_archive(name)) {
		(void)fault_set(&fault, ST_USAGE, "%s is an election archive, not a command", name);
		fault_next(&fault, "To check it: voter-observer %s", cli_typed(typed, name));
	} else if (nearest_best(&near) != NULL) {
		fault_next(&fault, "did you mean \"%s %s\"?", program_name, nearest_best(&near));
	} else if (access(name, F_OK) == 0) {
		fault_next(&fault, "Put a command before the file name: %s --help", program_name);
	}
	return cli_misuse(&fault);
}

static int start_command(const struct cli_command *c, int argc, char **argv)
{
	char typed[128];
	char **words;
	struct fault fault;
	int code;

	if (!crash_arm()) {
		(void)fault_set(&fault, ST_CONFIG, "KALPIS_CRASH_AT is not a known crash point");
		fault_next(&fault, "Unset it: it is for tests (crash-points.md).");
		return cli_fault(&fault);
	}
	words = calloc((size_t)argc + 2, sizeof(words[0]));
	if (words == NULL) {
		(void)fault_set(&fault, ST_NO_MEMORY, "no memory");
		return cli_fault(&fault);
	}
	snprintf(typed, sizeof(typed), "%s %s", program_alias, c->name);
	words[0] = command_alias[0] != '\0' ? command_alias : typed;
	for (int i = 0; i < argc; i++)
		words[i + 1] = argv[i];
	code = run_command(c, argc + 1, words);
	free(words);
	return code;
}

static bool is_help(const char *word)
{
	return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0;
}

/* Who computes with public points: as the environment asks, and a word where ours failed. */
static bool settle_arithmetic(void)
{
	const char *wanted = getenv("KALPIS_ARITHMETIC");

	if (!group_arithmetic_is_sound())
		fprintf(stderr, "%s: this processor gives other sums than the library. What agrees with "
		        "it does the work, more slowly. Please report it.\n", program_name);
	if (wanted == NULL || group_arithmetic_choose(wanted) == ST_OK)
		return true;
	fprintf(stderr, "%s: KALPIS_ARITHMETIC is \"%s\". It can be library, portable, or avx2 or "
	        "ifma where the processor has that. Leave it out for the fastest.\n", program_name,
	        wanted);
	return false;
}

/* A name that no command has: with a dot or a folder, or that of a file which is there. */
static bool is_file(const char *word)
{
	return word[0] != '-' && (strpbrk(word, "./") != NULL || access(word, F_OK) == 0);
}

bool cli_is_regular_file(const char *word)
{
	struct stat file;

	return stat(word, &file) == 0 && S_ISREG(file.st_mode);
}

int cli_main(const struct cli_program *program, int argc, char **argv)
{
	const char *first = argc > 1 ? argv[1] : NULL;
	const struct cli_command *c = find_command(program, first);
	const struct cli_command *otherwise = find_command(program, program->otherwise);
	const struct cli_command *for_files = find_command(program, program->for_files);
	char help[] = "--help", *only_help[] = { help, NULL };

	program_name = program->name;
	take_alias(program_alias, PROGRAM_ALIAS, program->name);
	take_alias(command_alias, COMMAND_ALIAS, "");
	if (isatty(STDERR_FILENO))   /* scripts may match the program's own name in an error */
		program_name = command_alias[0] != '\0' ? command_alias : program_alias;
	if (!settle_arithmetic())
		return CLI_MISUSE;
	if (c != NULL)
		return start_command(c, argc - 2, argv + 2);
	if (first != NULL && strcmp(first, "help") == 0 && argc == 3 &&
	    find_command(program, argv[2]) != NULL)
		return start_command(find_command(program, argv[2]), 1, only_help);
	if (first != NULL && is_help(first)) {
		show_help(program, stdout);
		return cli_done(CLI_YES);
	}
	if (first != NULL && strcmp(first, "--version") == 0) {
		printf("%s %s\n", program->name, KALPIS_VERSION);
		return cli_done(CLI_YES);
	}
	if (otherwise == NULL && (first != NULL || (isatty(STDIN_FILENO) && isatty(STDOUT_FILENO))))
		otherwise = find_command(program, program->at_terminal);
	if (otherwise != NULL && (first == NULL || first[0] == '-'))
		return start_command(otherwise, argc - 1, argv + 1);
	if (first != NULL && for_files != NULL &&
	    (is_file(first) || (first[0] == '-' && is_file(argv[argc - 1]))))
		return start_command(for_files, argc - 1, argv + 1);
	if (first != NULL)
		return unknown_command(program, first);
	show_help(program, stderr);
	return CLI_MISUSE;
}
