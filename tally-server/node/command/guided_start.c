/*
 * guided_start.c: creates a server's key and starts the server (guided.h).
 *
 * The key's random passphrase is stored beside it, readable only by the owner, so that the server
 * can restart unattended. This key cannot decrypt ballots.
 */
#include "tally-server/node/command/guided.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/file_copy.h"
#include "common/base/subprocess.h"
#include "common/net/ports.h"
#include "common/wire/message.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"
#include "tally-server/log/memory.h"

#include <stdio.h>
#include <unistd.h>

enum { START_MS = 30000, SYNC_MS = 10000, POLL_EVERY_MS = 20 };

static enum status path_of(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                           const char *end)
{
	int len = snprintf(out, LIMIT_PATH_BYTES, "%s/server-%u.%s", d->home, d->me.number, end);

	return len < 0 || len >= LIMIT_PATH_BYTES ? ST_LIMIT : ST_OK;
}

enum status server_find_files(struct node_files *h, struct workspace *d, struct fault *fault)
{
	h->workspace = d;
	if (path_of(h->key, d, "key") != ST_OK || path_of(h->pass, d, "pass") != ST_OK ||
	    path_of(h->config, d, "ini") != ST_OK || path_of(h->genesis, d, "genesis") != ST_OK ||
	    path_of(h->log, d, "log") != ST_OK || path_of(h->address, d, "address") != ST_OK ||
	    path_of(h->chain, d, "kalpis") != ST_OK)
		return fault_set(fault, ST_LIMIT, "the folder name is too long");
	opt.config = h->config;
	return ST_OK;
}

/* --- the key --------------------------------------------------------------------------------- */

static enum status new_key(const struct node_files *h, struct keyfile *k, struct passphrase *p,
                           struct fault *fault)
{
	enum status st = ST_OK;

	if (file_is_there(h->key)) {
		if ((st = passphrase_file(p, h->pass)) == ST_OK)
			st = keyfile_load(k, h->key, KEYFILE_NODE, p);
	} else {
		passphrase_make_key(p);
		if ((st = file_write(h->pass, p->text, p->len, FILE_REPLACE, FILE_PRIVATE)) == ST_OK) {
			keyfile_generate(k, KEYFILE_NODE, NULL);
			st = keyfile_save(h->key, k, p);
		}
	}
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the server's key cannot be made: %s",
	                                       fault_reason(st));
}

static enum status public_keys(char text[static PUBFILE_TEXT_MAX], const struct keyfile *k,
                               bool has_engine, struct fault *fault)
{
	struct pubfile pub;
	size_t len;
	enum status st = pubfile_of(&pub, k);

	pub.has_engine = has_engine;   /* only if needed: earlier releases reject these keys */
	if (st == ST_OK)
		st = pubfile_format(&pub, text, PUBFILE_TEXT_MAX, &len);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the public keys cannot be written");
}

enum status server_make_key(const struct node_files *h, const char *address, struct fault *fault)
{
	char text[PUBFILE_TEXT_MAX], entry[PUBFILE_TEXT_MAX + 300];
	struct keyfile *k = mem_secret_alloc(sizeof(*k));
	struct passphrase *p = mem_secret_alloc(sizeof(*p));
	size_t len;
	enum status st;

	if (k == NULL || p == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	else
		st = new_key(h, k, p, fault);
	if (st == ST_OK)
		st = public_keys(text, k, h->workspace->people.is.needs_engine_keys, fault);
	mem_secret_free(k);
	mem_secret_free(p);
	if (st != ST_OK)
		return st;
	len = (size_t)snprintf(entry, sizeof(entry), "%s\n%s", address, text);
	if ((st = workspace_add(h->workspace, WORKFLOW_FILE_SERVER, entry, len, fault)) == ST_OK)
		talk_say(TALK_OK, "The key for this server has been made.");
	return st;
}

/* --- running --------------------------------------------------------------------------------- */

enum status server_written(const struct node_files *h, enum status st, struct fault *fault)
{
	return st == ST_OK ? ST_OK :
	                     fault_set(fault, st, "the server's files cannot be written in %s",
	                               h->workspace->home);
}

static enum status write_files(const struct node_files *h, struct fault *fault)
{
	char text[2 * LIMIT_PATH_BYTES];
	const unsigned int n = h->workspace->me.number;
	const char *interface = ports_loopback(h->workspace->manifest->trustees[n - 1].address.host);
	struct file_copy_source chain;
	int len = snprintf(text, sizeof(text),
	                   "[node]\nkey = server-%u.key\npassphrase_file = server-%u.pass\n"
	                   "genesis = server-%u.genesis\ndata = server-%u.data\n",
	                   n, n, n, n);
	enum status st = ST_OK;

	if (interface != NULL)
		len += snprintf(text + len, sizeof(text) - (size_t)len, "[net]\nbind = %s\n", interface);
	/* A replacement begins with the whole chain so far. */
	if (!file_is_there(h->genesis) &&
	    (st = file_copy_open(&chain, h->workspace->chain.path)) == ST_OK) {
		st = file_copy_create(h->genesis, &chain);
		(void)close(chain.fd);
	}
	if (st == ST_OK && !file_is_there(h->config))   /* keep manual changes */
		st = file_write(h->config, text, (size_t)len, FILE_NEW, FILE_PUBLIC);
	return server_written(h, st, fault);
}

/* A key that is known to have been used, and has no logs, has amnesia.  The chain's height is no
 * evidence, because the computer that supplied the chain may have withheld blocks. */
enum status server_require_guard(const struct node_files *h, struct fault *fault)
{
	const uint8_t *election = h->workspace->manifest->election_id;
	char path[LIMIT_PATH_BYTES];
	struct memory past;
	bool is_known;
	enum status st = path_of(path, h->workspace, "key.elections");

	if (st == ST_OK && (st = memory_read(path, election, &is_known, &past)) == ST_OK && !is_known)
		st = memory_write(path, election, &(struct memory){ .votes = 1, .node = 1 });
	return server_written(h, st, fault);
}

/* Start the server in its own session, so that it keeps running when this window is closed. */
static enum status spawn(const struct node_files *h)
{
	pid_t pid;

	return subprocess_start(&pid, &(struct subprocess){
		.argv = ARGV("tally-server", "run", "--config", h->config), .is_sibling = true,
		.input = SUBPROCESS_NULL, .output.file = h->log, .error = SUBPROCESS_FD(STDOUT_FILENO),
		.group = SUBPROCESS_OWN_SESSION,
	}) == ST_OK ? ST_OK : ST_IO;
}

bool server_is_responding(void)
{
	struct node_status now;

	return status_ask(&now, NULL) == ST_OK;
}

/* Whether any other server should be running by now. */
static bool has_others(const struct workspace *d)
{
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		if (i != d->me.number &&
		    file_set_find(&d->files, WORKFLOW_FILE_STARTED, PERSON_SERVER, i) != NULL)
			return true;
	return d->chain.height > 0 && d->people.trustees > 1;
}

bool server_is_in_sync(const struct node_files *h)
{
	const struct workspace *d = h->workspace;
	char address[ADDRESS_TEXT_MAX + 1];
	uint64_t begun = clock_mono_ms();
	struct node_status now = { .peers = 0 };
	enum status st;

	if (!has_others(d))
		return true;
	while ((st = status_ask(&now, NULL)) == ST_OK &&
	       (now.peers == 0 || now.height < d->chain.height) && clock_mono_ms() - begun < SYNC_MS)
		(void)usleep(POLL_EVERY_MS * 1000);
	if (now.peers > 0 && now.height >= d->chain.height)
		return true;
	address_format(address, &d->manifest->trustees[d->me.number - 1].address);
	if (st != ST_OK)
		talk_say(TALK_WAIT, "This server does not answer at the moment. It may be waiting for a "
		                    "slow drive.");
	else if (now.peers == 0 && now.phase >= PHASE_FINAL)
		talk_say(TALK_WAIT, "The election is over, and no other server can be reached. They may "
		         "have been stopped.");
	else if (now.peers == 0)
		talk_say(TALK_WAIT, "This server cannot reach any other server. They connect to it at %s. "
		         "Check the network cable, and that this address is correct.", address);
	else
		talk_say(TALK_WAIT, "This server has not caught up with the others yet.");
	talk_say(TALK_PLAIN, "The files stay on the USB drive. Run the same command again later, or "
	                     "take the drive to another server.");
	return false;
}

enum status server_spawn(const struct node_files *h, struct fault *fault)
{
	const unsigned int base =
		h->workspace->manifest->trustees[h->workspace->me.number - 1].address.base;
	uint64_t begun;
	enum status st;

	if (!file_is_there(h->key)) {
		(void)fault_set(fault, ST_NOT_FOUND, "this server's key is not on this computer");
		fault_next(fault, "Run the command on the computer where the key was made.");
		return ST_NOT_FOUND;
	}
	if ((st = write_files(h, fault)) != ST_OK || server_is_responding())
		return st;
	if (!h->workspace->transport.is_network && server_clear_ports(h, base) == ST_EXISTS) {
		(void)fault_set(fault, ST_TIMEOUT, "the server cannot start, because port %u is in use",
		                base);
		fault_next(fault, "Stop the other server first, then run the same command again.");
		return ST_TIMEOUT;
	}
	begun = clock_mono_ms();
	if ((st = spawn(h)) != ST_OK)
		return fault_set(fault, st, "the server cannot be started");
	while (clock_mono_ms() - begun < START_MS) {
		(void)usleep(POLL_EVERY_MS * 1000);
		if (server_is_responding())
			return ST_OK;
	}
	(void)fault_set(fault, ST_TIMEOUT, "the server did not start");
	fault_next(fault, "The reason is at the end of the log file %s", h->log);
	return ST_TIMEOUT;
}
