/*
 * guided_ports.c: finds free ports for a server, and stops the server of a finished election.
 * See guided.h.
 *
 * Invariant: it offers to stop a server only if that server reports that its election is over.
 */
#include "tally-server/node/command/guided.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/net/ports.h"
#include "common/prompt/answer.h"
#include "common/text/hex.h"
#include "common/transport/usb/pick_election.h"
#include "common/wire/message.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { USUAL_PORT = 4000, HOMES_MAX = 1024, PROCESSES_MAX = 1 << 20 };
enum { STOP_MS = 15000, POLL_EVERY_MS = 50 };

static bool are_free(unsigned int base)
{
	return ports_are_free(base, ADDRESS_PORTS);
}

/* --- other servers on this computer ---------------------------------------------------------- */

struct server {
	char config[LIMIT_PATH_BYTES];
	char folder[LIMIT_PATH_BYTES];   /* its election's home folder */
	struct node_status status;
};

static bool overlaps(const char *folder, unsigned int number, unsigned int base)
{
	char name[32], path[LIMIT_PATH_BYTES], text[ADDRESS_TEXT_MAX + 1];
	struct address taken;
	size_t len;

	(void)snprintf(name, sizeof(name), "server-%u.address", number);
	return file_join(path, sizeof(path), folder, name) == ST_OK &&
	       file_read_into(path, text, &len, sizeof(text)) == ST_OK &&
	       address_parse(&taken, text, len) == ST_OK &&
	       abs((int)taken.base - (int)base) < ADDRESS_PORTS;
}

static bool is_running(struct server *s, unsigned int number)
{
	const char *own = opt.config;
	char name[32];
	bool answers;

	(void)snprintf(name, sizeof(name), "server-%u.ini", number);
	if (file_join(s->config, sizeof(s->config), s->folder, name) != ST_OK)
		return false;
	opt.config = s->config;
	answers = status_ask(&s->status, NULL) == ST_OK;
	opt.config = own;
	return answers;
}

/* Find a server of any election on this computer whose port range overlaps the one at base. */
static bool find_server(struct server *out, const struct node_files *h, unsigned int base,
                        bool running)
{
	char home[LIMIT_PATH_BYTES];
	struct file_names names;
	bool is_found = false;

	if (file_join(home, sizeof(home), h->workspace->home, "..") != ST_OK ||
	    file_list(&names, home, HOMES_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count && !is_found; i++)
		for (unsigned int n = 1; n <= LIMIT_TRUSTEES && !is_found; n++)
			is_found = file_join(out->folder, sizeof(out->folder), home, names.name[i]) == ST_OK &&
			           overlaps(out->folder, n, base) && (!running || is_running(out, n));
	file_names_free(&names);
	return is_found;
}

unsigned int server_find_port(const struct node_files *h)
{
	unsigned int base = USUAL_PORT;
	struct server other;

	while (base + SERVER_PORT_STEP <= ADDRESS_BASE_MAX &&
	       (find_server(&other, h, base, false) || !are_free(base)))
		base += SERVER_PORT_STEP;
	return base;
}

static void name_election(char out[static PICK_ELECTION_TITLE], const struct server *s)
{
	const char *id = strrchr(s->folder, '/') + 1;
	uint8_t which[WORKFLOW_ID_BYTES];
	char home[LIMIT_PATH_BYTES];
	struct fault none = { 0 };
	struct workspace d = { .has_chain = false };

	(void)snprintf(out, PICK_ELECTION_TITLE, "%.64s", id);
	if (hex_decode(which, sizeof(which), id, strlen(id)) == ST_OK &&
	    file_join(home, sizeof(home), s->folder, "..") == ST_OK &&
	    workspace_peek(&d, "", home, which, &none) == ST_OK)
		pick_election_label(out, &d);
	workspace_close(&d);
}

/* --- stopping -------------------------------------------------------------------------------- */

/* Whether server_spawn started this process with this configuration file. Servers of earlier
 * releases leave no process id, so we compare the command line. */
static bool runs_with(const char *pid, const struct stat *config)
{
	static const char COMMAND[] = "tally-server\0run\0--config";
	char path[2 * LIMIT_PATH_BYTES], line[LIMIT_PATH_BYTES] = "";
	const char *file = line + sizeof(COMMAND);
	struct stat info;
	FILE *f;
	size_t len;

	(void)snprintf(path, sizeof(path), "/proc/%.16s/cmdline", pid);
	if ((f = fopen(path, "re")) == NULL)
		return false;
	len = fread(line, 1, sizeof(line) - 1, f);
	(void)fclose(f);
	if (len <= sizeof(COMMAND) || memcmp(line, COMMAND, sizeof(COMMAND)) != 0)
		return false;
	(void)snprintf(path, sizeof(path), "/proc/%.16s/cwd/%s", pid, file);
	return stat(file[0] == '/' ? file : path, &info) == 0 && info.st_dev == config->st_dev &&
	       info.st_ino == config->st_ino;
}

bool server_stop_at(const char *config_path, unsigned int base)
{
	const uint64_t begun = clock_mono_ms();
	struct file_names names;
	struct stat config;
	bool is_signalled = false;

	if (stat(config_path, &config) != 0 || file_list(&names, "/proc", PROCESSES_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count; i++) {
		long pid = strtol(names.name[i], NULL, 10);

		if (pid > 1 && runs_with(names.name[i], &config) && kill((pid_t)pid, SIGTERM) == 0)
			is_signalled = true;
	}
	file_names_free(&names);
	while (is_signalled && !are_free(base) && clock_mono_ms() - begun < STOP_MS)
		(void)usleep(POLL_EVERY_MS * 1000);
	return are_free(base);
}

enum status server_clear_ports(const struct node_files *h, unsigned int base)
{
	char label[PICK_ELECTION_TITLE];
	struct server other;
	bool stops = false;

	if (are_free(base))
		return ST_OK;
	if (!find_server(&other, h, base, true))
		return ST_AGAIN;
	name_election(label, &other);
	if (other.status.phase < PHASE_FINAL) {
		talk_say(TALK_WAIT, "The server of %s uses port %u, and that election is not over yet.",
		         label, base);
		return ST_EXISTS;
	}
	talk_say(TALK_WAIT, "The server of %s still uses port %u. That election is over, and its "
	         "files are kept if you stop the server.", label, base);
	if (answer_word(&stops, "To stop that server, type [stop]. To leave it running, press "
	                "Enter") != ST_OK || !stops)
		return ST_EXISTS;
	if (!server_stop_at(other.config, base)) {
		talk_say(TALK_WAIT, "The old server could not be stopped. Restarting this computer will "
		         "stop it.");
		return ST_EXISTS;
	}
	talk_say(TALK_OK, "The old server has stopped.");
	return ST_OK;
}

bool server_is_finished(void)
{
	struct node_status now;

	return status_ask(&now, NULL) == ST_OK && now.phase >= PHASE_FINAL;
}

void server_offer_stop(const struct node_files *h)
{
	const struct workspace *d = h->workspace;
	bool stops = false;

	if (answer_word(&stops, "To stop the server, type [stop]. To go on, press Enter") != ST_OK ||
	    !stops)
		return;
	if (server_stop_at(h->config, d->manifest->trustees[d->me.number - 1].address.base))
		talk_say(TALK_OK, "The server has stopped. Its files are kept, and the same command "
		         "starts it again.");
	else
		talk_say(TALK_WAIT, "The server could not be stopped. Restarting this computer will stop "
		         "it.");
}
