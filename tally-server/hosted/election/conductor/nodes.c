/*
 * nodes.c: finds free ports, and runs tally-server to start, query and feed the nodes.
 */
#include "tally-server/hosted/election/conductor/nodes.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/idle.h"
#include "common/base/sibling.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/state/facts.h"

#include <arpa/inet.h>
#include <assert.h>
#include <libgen.h>
#include <netinet/in.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define DAMAGED       "/data/damaged"   /* in a node's folder; see tally-server(1) */
#define RUNNING       "/data/running"   /* likewise */
#define HALTED        "/data/halted"    /* likewise */

enum { FIRST_START_MS = 1000 };
/* Each node gets a range of NODE_PORTS ports. All ranges lie below Linux's ephemeral ports. */
enum { PORT_FROM = 10240, PORT_BLOCKS = 702, PORT_TRIES = 20 };
enum { STOP_MS = 10000, POLL_US = 4000, OUTPUT_BYTES = 4096, REPAIR_AGAIN_MIN = 5 };

static unsigned int contact;

#define CONTACT "--config", layout_name(NODE_SETTINGS, contact).text

/* --- ports and settings ----------------------------------------------------------------------- */

bool nodes_can_bind(uint32_t address, unsigned int first, unsigned int count, bool is_reusing)
{
	bool is_free = true;

	for (unsigned int port = first; is_free && port < first + count; port++) {
		const struct sockaddr_in at = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port),
		                                .sin_addr.s_addr = htonl(address) };
		const int on = is_reusing, fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

		is_free = fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
		          bind(fd, (const struct sockaddr *)&at, sizeof(at)) == 0;
		if (fd >= 0)
			(void)close(fd);
	}
	return is_free;
}

unsigned int nodes_choose_ports(unsigned int count, unsigned int avoided)
{
	unsigned int from, tries = 0;
	uint16_t random;

	do {
		rng_bytes(&random, sizeof(random));
		from = PORT_FROM + (unsigned int)random % (PORT_BLOCKS - count + 1) * NODE_PORTS;
	} while ((avoided >= from && avoided < from + count * NODE_PORTS) ||
	         (++tries < PORT_TRIES &&
	          !nodes_can_bind(INADDR_LOOPBACK, from, count * NODE_PORTS, false)));
	return from;
}

enum status nodes_create(const struct dir *work, unsigned int index, const char *host,
                         unsigned int port, bool is_public, struct fault *fault)
{
	const struct layout_name folder = layout_name(NODE_FOLDER, index);
	enum status st = ST_OK;

	if (!dir_has(work, layout_name(NODE_PUBLIC_KEYS, index).text))
		st = program_run(work,
		                 ARGV("tally-server", "keygen", "--out", folder.text, "--passphrase-file",
		                      LAYOUT_PASSPHRASE),
		                 fault);
	if (st == ST_OK)
		st = dir_put(work, fault, layout_name(NODE_SETTINGS, index).text,
		             "[node]\nkey = %s/node.key\npassphrase_file = " LAYOUT_PASSPHRASE "\n"
		             "genesis = " LAYOUT_GENESIS "\ndata = %s/data\n[net]\nbind = %s\n",
		             folder.text, folder.text, is_public ? "*" : host);
	if (st != ST_OK)
		return st;
	return dir_put(work, fault, layout_name(NODE_ADDRESS, index).text, "%s:%u", host, port);
}

/* --- processes -------------------------------------------------------------------------------- */

enum status nodes_start(const struct dir *work, pid_t *pid, unsigned int index, struct fault *fault)
{
	*pid = program_start(work, layout_name(NODE_LOG, index).text,
	                     ARGV("tally-server", "run", "--config",
	                          layout_name(NODE_SETTINGS, index).text));
	if (*pid == 0)
		return fault_set(fault, ST_IO, "a server cannot be started");
	return dir_put(work, fault, layout_name(NODE_PID, index).text, "%ld\n", (long)*pid);
}

void nodes_await_first_start(const struct dir *work)
{
	const char *mark = FORMAT("%s" RUNNING, layout_name(NODE_FOLDER, contact).text);

	for (unsigned int ms = 0; ms < FIRST_START_MS && !dir_has(work, mark); ms++)
		(void)usleep(1000);
}

int nodes_watch(const struct dir *work)
{
	struct path wal = dir_path(work, layout_name(NODE_WAL, 0).text);

	return idle_watch(dirname(wal.text), true);
}

void nodes_stop(pid_t *pid, unsigned int count)
{
	uint64_t begun = clock_mono_ms();
	unsigned int left = 0;

	for (unsigned int i = 0; i < count; i++)
		if (pid[i] > 0 && kill(pid[i], SIGTERM) == 0)
			left++;
	while (left > 0 && clock_mono_ms() - begun < STOP_MS) {
		for (unsigned int i = 0; i < count; i++)
			if (pid[i] > 0 && waitpid(pid[i], NULL, WNOHANG) != 0) {
				pid[i] = 0;
				left--;
			}
		if (left > 0)
			(void)usleep(POLL_US);
	}
}

enum status nodes_explain(const struct dir *work, unsigned int index, struct fault *fault)
{
	return program_explain(work, layout_name(NODE_LOG, index).text, "tally-server", 0, fault);
}

/* --- repairs ---------------------------------------------------------------------------------- */

bool nodes_is_damaged(const struct dir *work, unsigned int index)
{
	return dir_has(work, FORMAT("%s" DAMAGED, layout_name(NODE_FOLDER, index).text));
}

bool nodes_has_halted_chain(const struct dir *work, unsigned int index)
{
	return dir_has(work, FORMAT("%s" HALTED, layout_name(NODE_FOLDER, index).text));
}

static enum status explain_repair(const struct dir *work, struct fault *fault)
{
	struct fault cause;

	(void)fault_set(&cause, ST_IO, "%s %s did not work", "tally-server", "repair");
	(void)program_explain(work, STATE_REPAIR, "tally-server", 0, &cause);
	(void)fault_set(fault, ST_IO, "the election's files are damaged, and the repair failed: %s",
	                cause.what);
	fault_next(fault, "Check the disk. If the files are lost, restore the election from a backup. "
	           "On a server, use: sudo kalpis server restore --election NUMBER");
	return ST_IO;
}

enum status nodes_repair(const struct dir *work, unsigned int count, const char *chain,
                         struct fault *fault)
{
	const char *argv[LIMIT_TRUSTEES + 6] = { "tally-server", "repair" };
	struct layout_name settings[LIMIT_TRUSTEES];
	size_t used = 2;

	assert(count <= LIMIT_TRUSTEES);
	if (chain != NULL)
		argv[used++] = "--import";
	if (chain != NULL || dir_has(work, LAYOUT_ARCHIVE)) {
		argv[used++] = "--archive";
		argv[used++] = chain != NULL ? chain : LAYOUT_ARCHIVE;
	}
	for (unsigned int i = 0; i < count; i++) {
		settings[i] = layout_name(NODE_SETTINGS, i);
		argv[used++] = settings[i].text;
	}
	(void)dir_remove(work, STATE_UNREPAIRED);
	if (program_capture(work, STATE_REPAIR, argv) == CLI_YES)
		return ST_OK;
	return dir_mark(work, fault, STATE_UNREPAIRED) == ST_OK ? explain_repair(work, fault) : ST_IO;
}

bool nodes_has_repair_failed(const struct dir *work, struct fault *fault)
{
	if (clock_unix_min() - dir_number(work, STATE_UNREPAIRED) >= REPAIR_AGAIN_MIN)
		return false;
	(void)explain_repair(work, fault);
	return true;
}

/* --- the chain -------------------------------------------------------------------------------- */

void nodes_set_contact(unsigned int index)
{
	contact = index;
}

void nodes_status(const struct dir *work, const char *key, char out[static NODES_VALUE])
{
	const size_t len = strlen(key);
	char text[OUTPUT_BYTES], *rest = text;

	out[0] = '\0';
	if (program_read(work, text, sizeof(text), ARGV("tally-server", "status", CONTACT)) != 0)
		return;
	for (const char *line; (line = strsep(&rest, "\n")) != NULL && out[0] == '\0';)
		if (strncmp(line, key, len) == 0 && line[len] == '=')
			(void)snprintf(out, NODES_VALUE, "%.*s", NODES_VALUE - 1, line + len + 1);
}

enum status nodes_export(const struct dir *work, struct fault *fault)
{
	return program_run(
		work, ARGV("tally-server", "export", CONTACT, "--replace", "--out", LAYOUT_ARCHIVE), fault);
}

enum status nodes_submit_all(const struct dir *work, const char *const *txs, size_t count,
                             struct fault *fault)
{
	enum { FIXED_ARGS = 7 };
	const struct layout_name settings = layout_name(NODE_SETTINGS, contact);
	const char *argv[FIXED_ARGS + LIMIT_TRUSTEES + 1] = {
		"tally-server", "submit", "--config", settings.text, "--wait", "60", "--unless-stalled"
	};
	enum status st;
	int code;

	assert(count <= LIMIT_TRUSTEES);
	for (size_t i = 0; i < count; i++)
		argv[FIXED_ARGS + i] = txs[i];
	st = program_run_for_code(work, &code, NULL, argv, fault);
	if (code != CLI_TEMPORARY || (st = dir_mark(work, fault, STATE_STALLED)) != ST_OK)
		return st;
	return fault_set(fault, ST_AGAIN, "the nodes do not answer");
}

bool nodes_are_stalled(const struct dir *work)
{
	char stalled[NODES_VALUE];

	if (!facts_is(work, FACT_STALLED))
		return false;
	nodes_status(work, "stalled", stalled);
	if (strcmp(stalled, "no") != 0)
		return true;
	(void)dir_remove(work, STATE_STALLED);
	return false;
}

enum status nodes_submit(const struct dir *work, const char *tx, struct fault *fault)
{
	return nodes_submit_all(work, &tx, 1, fault);
}

enum status nodes_offer(const struct dir *work, const char *tx, struct fault *fault)
{
	const int code = program_capture(work, STATE_OFFERED,
	                                 ARGV("tally-server", "submit", CONTACT, "--wait", "30",
	                                      "--unless-stalled", tx));
	const char *busy = FORMAT(" why=%s ", status_name(ST_AGAIN));
	char output[OUTPUT_BYTES];

	crash_point("host-offered");
	if (code == CLI_YES)
		return ST_OK;
	(void)dir_get(work, output, sizeof(output), STATE_OFFERED);
	if (code == CLI_DATA || (code == CLI_NO && output[0] != '\0' && strstr(output, busy) == NULL))
		return ST_DENIED;
	return fault_set(fault, ST_AGAIN, "the nodes do not answer");
}

/* --- the programs ----------------------------------------------------------------------------- */

enum status programs_check(struct fault *fault)
{
	static const char *const programs[] = { "tally-server", "tally-signer", "tally-trustee",
		                                    "voter-client", "voter-observer" };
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
