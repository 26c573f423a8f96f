/*
 * programs.c: the host's calls that still use the current directory.
 */
#include "tally-server/host/programs.h"

#include "common/base/sibling.h"

#include <signal.h>
#include <stdarg.h>
#include <unistd.h>

enum { ARGS = 40, NAMES = 16 };

static const struct dir CURRENT = { "." };

const char *host_name(const char *format, ...)
{
	static char name[NAMES][64];
	static unsigned int next;
	char *out = name[next++ % NAMES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(out, sizeof(name[0]), format, args);
	va_end(args);
	return out;
}

enum status host_is_whole(struct fault *fault)
{
	static const char *const programs[] = {
		"tally-server", "tally-signer", "tally-trustee", "voter-client", "voter-observer"
	};
	char path[LIMIT_PATH_BYTES];

	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++) {
		if (sibling_path(path, programs[i]) == ST_OK && access(path, X_OK) == 0)
			continue;
		(void)fault_set(fault, ST_NOT_FOUND, "the program %s is missing on this computer",
		                programs[i]);
		fault_next(fault, "For an election on one laptop, install these packages of Kalpis, too: "
		           "kalpis-node, kalpis-kiosk and kalpis-observer.");
		return ST_NOT_FOUND;
	}
	return ST_OK;
}

static void collect(const char *argv[static ARGS], const char *program, va_list words)
{
	argv[0] = program;
	for (size_t i = 1; i < ARGS - 1 && (argv[i] = va_arg(words, const char *)) != NULL; i++)
		continue;
}

#define COLLECT(argv, program) \
	const char *argv[ARGS] = { NULL }; \
	va_list words; \
	va_start(words, program); \
	collect(argv, program, words); \
	va_end(words)

enum status host_run(struct fault *fault, const struct passphrase *secret, const char *program, ...)
{
	COLLECT(argv, program);
	return program_run(&CURRENT, secret, argv, fault);
}

int host_show(const char *input, const char *program, ...)
{
	COLLECT(argv, program);
	return program_show(&CURRENT, input, argv);
}

pid_t host_start(const char *log, const char *program, ...)
{
	COLLECT(argv, program);
	return program_start(&CURRENT, log, argv);
}
