/*
 * programs.c: builds command lines, spawns children, and reads their errors from the log.
 */
#include "tally-server/host/programs.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/sibling.h"

#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

enum { ARGS = 40, NAMES = 16, SECRET_FD = 3, STOP_MS = 10000, STATUS_MAX = 4096 };
enum { LOOK_EVERY_MS = 50 };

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

/* --- command lines ---------------------------------------------------------------------------- */

/* Words for argv, which is not const; and where the program is: beside this one. */
struct command {
	size_t count, used;
	char *arg[ARGS + 1];
	char words[4 * LIMIT_PATH_BYTES];
	char path[LIMIT_PATH_BYTES];
};

static void add(struct command *c, const char *word)
{
	size_t len = strlen(word) + 1;

	if (c->count == ARGS || len > sizeof(c->words) - c->used)
		return;
	c->arg[c->count++] = memcpy(c->words + c->used, word, len);
	c->arg[c->count] = NULL;
	c->used += len;
}

static void begin(struct command *c, const char *program, va_list words)
{
	ssize_t len = readlink("/proc/self/exe", c->path, sizeof(c->path) - 1);
	const char *word;
	char *slash;

	*c->arg = NULL;
	c->count = 0;
	c->used = 0;
	c->path[len > 0 ? len : 0] = '\0';
	slash = strrchr(c->path, '/');
	if (program[0] == '/')
		(void)snprintf(c->path, sizeof(c->path), "%s", program);
	else if (slash == NULL || (size_t)(slash - c->path) + strlen(program) + 2 > sizeof(c->path))
		c->path[0] = '\0';
	else
		memcpy(slash + 1, program, strlen(program) + 1);
	add(c, program);
	while ((word = va_arg(words, const char *)) != NULL)
		add(c, word);
}

/* --- children --------------------------------------------------------------------------------- */

static bool ends_children;

void host_end_children_with_parent(void)
{
	ends_children = true;
	program_end_with_parent(SIGTERM);
}

static bool redirect(int from, int to)
{
	return from >= 0 && (from == to ? fcntl(to, F_SETFD, 0) : dup2(from, to)) >= 0;
}

/* input, NULL: nothing to read; log, NULL: the terminal is the child's. */
static pid_t spawn(const struct command *c, const char *input, const char *log, int secret)
{
	const pid_t parent = getpid(), pid = access(c->path, X_OK) == 0 ? fork() : -1;

	if (pid != 0)
		return pid < 0 ? 0 : pid;
	if ((!ends_children || (prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 && getppid() == parent)) &&
	    (input == NULL || redirect(open(input, O_RDONLY | O_CLOEXEC), 0)) &&
	    (log == NULL || (redirect(open(log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600), 1) &&
	                     redirect(1, 2))) &&
	    (secret < 0 || redirect(secret, SECRET_FD)))
		(void)execve(c->path, c->arg, environ);
	_exit(127);
}

static int await(pid_t pid)
{
	int how;

	return pid > 0 && waitpid(pid, &how, 0) == pid && WIFEXITED(how) ? WEXITSTATUS(how) : -1;
}

/* A pipe that holds the words already, so nobody waits for anybody. */
static int secret_pipe(const struct passphrase *p)
{
	int end[2];

	if (pipe2(end, O_CLOEXEC) != 0)
		return -1;
	if (write(end[1], p->text, p->len) != (ssize_t)p->len) {
		(void)close(end[0]);
		end[0] = -1;
	}
	(void)close(end[1]);
	return end[0];
}

/* How much of the file log earlier programs have written. */
static long log_end(void)
{
	struct stat file;

	return stat("log", &file) == 0 ? (long)file.st_size : 0;
}

/* Without the end of the line.  False: it does not begin so. */
static bool is_line(char out[static FAULT_TEXT_BYTES], const char *line, const char *begin)
{
	size_t len = strlen(begin);

	if (strncmp(line, begin, len) != 0)
		return false;
	(void)snprintf(out, FAULT_TEXT_BYTES, "%.*s", (int)strcspn(line + len, "\n"), line + len);
	return true;
}

/* What the program said last of itself, as fault_format writes it.  False: nothing. */
static bool read_reason(struct fault *out, const char *log, const char *program, long from)
{
	FILE *f = fopen(log, "re");
	char line[2 * FAULT_TEXT_BYTES], name[64];

	(void)snprintf(name, sizeof(name), "%s: ", program);
	out->what[0] = '\0';
	out->why[0] = '\0';
	if (f != NULL && fseek(f, from, SEEK_SET) == 0)
		while (fgets(line, sizeof(line), f) != NULL)
			if (!is_line(out->what, line, name))
				(void)is_line(out->why, line, fault_word("  why:  "));
	if (f != NULL)
		(void)fclose(f);
	return out->what[0] != '\0';
}

/* The program speaks the language of this computer, too: whoever sits here reads its own words. */
enum status host_explain(struct fault *fault, const char *log, const char *program, long from)
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = fault->st;
	struct fault reason;

	if (getcwd(folder, sizeof(folder)) == NULL)
		folder[0] = '\0';
	if (read_reason(&reason, log, program, from))
		(void)fault_set(fault, st, "%s", reason.what);
	if (reason.why[0] != '\0')
		fault_why(fault, "%s", reason.why);
	fault_next(fault, "Type the same again: nothing that was counted is lost. Whoever helps you "
	                  "finds more at the end of the file %s/%s", folder, log);
	return st;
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

enum status host_run(struct fault *fault, const struct passphrase *secret, const char *program, ...)
{
	struct command c;
	va_list words;
	int fd = secret == NULL ? -1 : secret_pipe(secret), code;
	long from = log_end();

	va_start(words, program);
	begin(&c, program, words);
	va_end(words);
	if (secret != NULL) {
		add(&c, "--passphrase-file");
		add(&c, "/dev/fd/3");
	}
	code = await(spawn(&c, "/dev/null", "log", fd));
	if (fd >= 0)
		(void)close(fd);
	crash_point("host-ran");
	if (code == 0)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "%s %s did not work", program, c.count > 1 ? c.arg[1] : "");
	return host_explain(fault, "log", program, from);
}

int host_show(const char *input, const char *program, ...)
{
	struct command c;
	va_list words;
	int code;

	va_start(words, program);
	begin(&c, program, words);
	va_end(words);
	code = await(spawn(&c, input, input == NULL ? NULL : "log", -1));
	return code;
}

/* --- servers ---------------------------------------------------------------------------------- */

pid_t host_start(const char *log, const char *program, ...)
{
	struct command c;
	va_list words;

	va_start(words, program);
	begin(&c, program, words);
	va_end(words);
	return spawn(&c, "/dev/null", log, -1);
}

static enum status serve(pid_t *server, unsigned int index, const char *program, ...)
{
	struct command c;
	va_list words;

	va_start(words, program);
	begin(&c, program, words);
	va_end(words);
	server[index] = spawn(&c, "/dev/null", host_name("server-%u.log", index), -1);
	return server[index] > 0 ? ST_OK : ST_IO;
}

enum status host_serve(pid_t server[static HOST_NODES], unsigned int index, struct fault *fault)
{
	const char *pid = host_name("server-%u.pid", index), *text;

	if (serve(server, index, "tally-server", "run", "--config", host_name("server-%u.ini", index),
	          NULL) != ST_OK)
		return fault_set(fault, ST_IO, "a server cannot be started");
	text = host_name("%ld\n", (long)server[index]);
	return file_write(pid, text, strlen(text), FILE_REPLACE, FILE_PRIVATE) == ST_OK ? ST_OK :
	       fault_set(fault, ST_IO, "the disk is full");
}

void host_stop(pid_t server[static HOST_NODES])
{
	uint64_t begun = clock_mono_ms();
	unsigned int left = 0;

	for (unsigned int i = 0; i < HOST_NODES; i++)
		if (server[i] > 0 && kill(server[i], SIGTERM) == 0)
			left++;
	while (left > 0 && clock_mono_ms() - begun < STOP_MS) {
		for (unsigned int i = 0; i < HOST_NODES; i++)
			if (server[i] > 0 && waitpid(server[i], NULL, WNOHANG) != 0) {
				server[i] = 0;
				left--;
			}
		(void)usleep(LOOK_EVERY_MS * 1000);
	}
}

/* What the program prints goes to a file of its own. */
static int print_to(const char *path, const char *program, ...)
{
	struct command c;
	va_list words;
	int code;

	(void)unlink(path);
	va_start(words, program);
	begin(&c, program, words);
	va_end(words);
	code = await(spawn(&c, "/dev/null", path, -1));
	return code;
}

void host_status(const char *key, char out[static 64])
{
	const char *const path = "status";
	uint8_t *text;
	char *line;
	size_t len;

	out[0] = '\0';
	if (print_to(path, "tally-server", "status", "--config", "server-0.ini", NULL) !=
	    0 || file_read(path, &text, &len, STATUS_MAX) != ST_OK)
		return;
	line = strstr((char *)text, key);
	if (line != NULL && line[strlen(key)] == '=')
		(void)snprintf(out, 64, "%.*s", (int)strcspn(line + strlen(key) + 1, "\n"),
		               line + strlen(key) + 1);
	free(text);
}

enum status host_offer(struct fault *fault, const char *tx)
{
	const int code = print_to("offered", "tally-server", "submit", "--config", "server-0.ini",
	                          "--wait", "30", tx, NULL);
	char said[STATUS_MAX];
	size_t len = 0;

	crash_point("host-offered");
	if (code == CLI_YES)
		return ST_OK;
	if (file_read_into("offered", said, &len, sizeof(said) - 1) != ST_OK)
		len = 0;
	said[len] = '\0';
	if (code == CLI_DATA || (code == CLI_NO && len > 0 &&
	                         strstr(said, host_name(" why=%s ", status_name(ST_AGAIN))) == NULL))
		return ST_DENIED;
	return fault_set(fault, ST_AGAIN, "the nodes do not answer");
}
