/*
 * main.c: kalpis-bounce, which classifies the mail on its standard input. Anybody can send that
 * mail, so the process gives up files, sockets and child processes before it reads a byte.
 */
#include "common/base/cli.h"
#include "common/base/sandbox.h"
#include "common/base/subprocess.h"
#include "tally-server/hosted/bounces/classify.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

enum { CPU_SECONDS = 5, WALL_SECONDS = 60, MEMORY_BYTES = 512 << 20 };

/* It exists only with AddressSanitizer, under which the address space cannot be limited. */
extern void __asan_init(void) __attribute__((weak));   /* NOLINT(bugprone-reserved-identifier) */

static bool wants_details;

static bool confine(void)
{
	static const struct rlimit CPU = { CPU_SECONDS, CPU_SECONDS };
	static const struct rlimit MEMORY = { MEMORY_BYTES, MEMORY_BYTES };

	(void)alarm(WALL_SECONDS);
	closefrom(STDERR_FILENO);   /* a library's warning could quote the mail */
	return setrlimit(RLIMIT_CPU, &CPU) == 0 &&
	       (__asan_init != NULL || setrlimit(RLIMIT_AS, &MEMORY) == 0) &&
	       sandbox_folders(ARGV(NULL), ARGV(NULL)) == ST_OK &&
	       sandbox_child_calls(false) == ST_OK && sandbox_calls() == ST_OK;
}

static int run(void)
{
	static char message[BOUNCE_MESSAGE_BYTES];
	static struct excerpt excerpt;
	char text[BOUNCE_TEXT];
	struct bounce b;

	excerpt_start();
	if (setvbuf(stdin, NULL, _IONBF, 0) != 0 || !confine())
		return CLI_DENIED;
	excerpt_read(&excerpt, message, fread(message, 1, sizeof(message), stdin));
	b = classify_mail(&excerpt);
	if (!wants_details) {
		b.is_forwarded = false;
		b.reply[0] = '\0';
	}
	(void)bounce_format(text, &b);
	_exit(!ferror(stdin) && write(STDOUT_FILENO, text, strlen(text)) > 0 ? CLI_YES : CLI_IO);
}

int main(int argc, char **argv)
{
	static const struct cli_option OPTIONS[] = {
		{ "details", 0, CLI_FLAG, &wants_details, NULL,
		  "also print whether it was forwarded, and the remote server's words", 0, 0, false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_command COMMANDS[] = {
		{ "classify", "print what the mail on standard input reports", NULL, OPTIONS, NULL, run },
		{ NULL, NULL, NULL, NULL, NULL, NULL }
	};
	static const struct cli_program program = {
		.name = "kalpis-bounce", .commands = COMMANDS,
		.summary = "Classifies returned mail, for kalpis-server.",
	};

	return sandbox_start() == ST_OK ? cli_main(&program, argc, argv) : CLI_OS;
}
