/*
 * cometbft.c: a fake `cometbft` program for end-to-end tests (orderer.h).
 *
 *	cometbft start --home .       run by a node: registers, and waits to be stopped
 *	cometbft serve GENESIS        serves all nodes; GENESIS: any node's genesis.json,
 *	                              which may yet have to be written
 *
 * The two commands find each other by the chain's name.  SILENT, BLIND and UNDECIDED
 * are the percentages of rounds with no proposal, with a node that misses it, and with no decision.
 */
#include "common/base/clock.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/orderer.h"

#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum {
	SOON_MS = 60000, STEP_MS = 50, REST_US = 2000,
	HOME_BYTES = 64, TEXT_BYTES = 16384, VALUE_BYTES = 128
};

struct process {
	int fd;                           /* 0: none */
	int home;
	bool was_started;
};

static struct orderer orderer;
static struct process process[ORDERER_NODES];
static char genesis[TEXT_BYTES];
static volatile sig_atomic_t stop;

static void on_signal(int number)
{
	(void)number;
	stop = 1;
}

/* Reads a file that engine/comet/home.c wrote. Its layout is known, so no parser is needed. */
static bool load(char text[static TEXT_BYTES], int folder, const char *name)
{
	int fd = openat(folder, name, O_RDONLY | O_CLOEXEC);
	ssize_t len = fd < 0 ? 0 : read(fd, text, TEXT_BYTES - 1);

	if (fd >= 0)
		(void)close(fd);
	text[len > 0 ? len : 0] = '\0';
	return len > 0;
}

/* Returns the next value of `name` in a static buffer, or NULL, and advances *at. */
static const char *next_value(const char **at, const char *name)
{
	static char value[VALUE_BYTES];
	char key[VALUE_BYTES];
	size_t len;

	(void)snprintf(key, sizeof(key), "\"%s\":\"", name);
	if ((*at = strstr(*at, key)) == NULL)
		return NULL;
	*at += strlen(key);
	len = strcspn(*at, "\"");
	must(len < sizeof(value));
	memcpy(value, *at, len);
	value[len] = '\0';
	return value;
}

static const char *value_of(const char *text, const char *name)
{
	const char *value = next_value(&text, name);

	must(value != NULL);
	return value;
}

/* An abstract socket address, so that the processes need no shared folder. */
static socklen_t name_of(struct sockaddr_un *un, const char *chain)
{
	int len = snprintf(un->sun_path + 1, sizeof(un->sun_path) - 1, "orderer-%s", chain);

	un->sun_family = AF_UNIX;
	must(len > 0 && (size_t)len < sizeof(un->sun_path) - 1);
	return (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 + (size_t)len);
}

/* --- cometbft start --------------------------------------------------------------------------- */

static int wait_for_end(void)
{
	struct sockaddr_un un = { 0 };
	char here[PATH_MAX], byte;
	socklen_t len;
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	must(load(genesis, AT_FDCWD, "config/genesis.json") && fd >= 0 &&
	     getcwd(here, sizeof(here)) != NULL);
	len = name_of(&un, value_of(genesis, "chain_id"));
	for (int waited = 0; connect(fd, (const struct sockaddr *)&un, len) != 0; waited += STEP_MS) {
		must(waited < SOON_MS);
		(void)usleep(STEP_MS * 1000);
	}
	must(send(fd, here, strlen(here), MSG_NOSIGNAL) == (ssize_t)strlen(here));
	(void)recv(fd, &byte, 1, 0);
	return 1;
}

/* --- cometbft serve --------------------------------------------------------------------------- */

static void decode_key(uint8_t key[static ABCI_KEY_BYTES], const char *base64)
{
	static const char DIGITS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	uint32_t bits = 0;
	size_t len = 0;

	for (size_t i = 0; len < ABCI_KEY_BYTES; i++) {
		const char *digit = base64[i] == '\0' ? NULL : strchr(DIGITS, base64[i]);

		must(digit != NULL);
		bits = bits << 6 | (uint32_t)(digit - DIGITS);
		if (i % 4 != 0)
			key[len++] = (uint8_t)(bits >> (6 - 2 * (i % 4)));
	}
}

static void open_orderer(void)
{
	static char chain_id[VALUE_BYTES];
	struct abci_request chain = { 0 };
	struct tm when = { 0 };
	const char *at = genesis, *key;
	struct prng seed;

	must(strptime(value_of(genesis, "genesis_time"), "%Y-%m-%dT%H:%M:%S", &when) != NULL);
	chain.time_s = timegm(&when);
	(void)snprintf(chain_id, sizeof(chain_id), "%s", value_of(genesis, "chain_id"));
	chain.text = (struct abci_bytes){ (const uint8_t *)chain_id, strlen(chain_id) };
	while ((key = next_value(&at, "value")) != NULL) {
		must(chain.validators < ORDERER_NODES);
		decode_key(chain.validator[chain.validators].key, key);
		chain.validator[chain.validators++].power = 1;
	}
	prng_seed(&seed, "orderer");
	orderer_open(&orderer, seed, &chain);
}

static unsigned int from_env(const char *name)
{
	const char *text = getenv(name);

	return text == NULL ? 0 : (unsigned int)strtoul(text, NULL, 10);
}

/* Reads the node's index from its configuration. */
static size_t index_of(int home)
{
	static const char NAME[] = "moniker = \"node-";
	char text[TEXT_BYTES];
	const char *at;

	must(load(text, home, "config/config.toml"));
	if ((at = strstr(text, NAME)) == NULL)
		abort();
	return strtoul(at + strlen(NAME), NULL, 10);
}

static bool is_validator(int home, size_t i)
{
	uint8_t key[ABCI_KEY_BYTES];
	char text[TEXT_BYTES];

	must(load(text, home, "config/priv_validator_key.json"));
	decode_key(key, value_of(text, "value"));   /* the public key comes first */
	return memcmp(key, orderer.genesis.validator[i].key, sizeof(key)) == 0;
}

static void end_process(size_t i)
{
	struct process *p = &process[i];

	orderer_stop(&orderer, i);
	(void)close(p->fd);
	(void)close(p->home);
	*p = (struct process){ .fd = 0 };
}

static void take_process(int fd)
{
	char path[PATH_MAX] = "", home[HOME_BYTES];
	int folder, mark;
	size_t i;

	must(recv(fd, path, sizeof(path) - 1, 0) > 0);
	if ((folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) < 0) {
		(void)close(fd);
		return;
	}
	i = index_of(folder);
	must(i < orderer.n);
	if (process[i].fd != 0)
		end_process(i);
	/* The simulated state is kept in memory, and is reset if this marker file has been deleted. */
	mark = openat(folder, "data/orderer", O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (mark >= 0) {
		orderer_forget(&orderer, i);
		(void)close(mark);
	}
	process[i] = (struct process){ .fd = fd, .home = folder };
	orderer.node[i].has_random_key = !is_validator(folder, i);
	(void)snprintf(home, sizeof(home), "/proc/self/fd/%d", folder);
	if (!orderer_start(&orderer, i, home))
		end_process(i);
}

static bool poll_processes(int listener)
{
	int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
	char byte;

	if (fd >= 0)
		take_process(fd);
	for (size_t i = 0; i < orderer.n; i++)
		if (process[i].fd != 0 && (orderer.node[i].stage == ORDERER_AWAY ||
		                           recv(process[i].fd, &byte, 1, MSG_DONTWAIT) == 0))
			end_process(i);
	return fd >= 0;
}

static int serve(const char *path)
{
	struct sockaddr_un un = { 0 };
	int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	socklen_t len;

	while (!load(genesis, AT_FDCWD, path)) {
		if (stop)
			return 0;
		(void)usleep(STEP_MS * 1000);
	}
	len = name_of(&un, value_of(genesis, "chain_id"));
	must(bind(listener, (const struct sockaddr *)&un, len) == 0 &&
	     listen(listener, ORDERER_NODES) == 0);
	open_orderer();
	orderer.silent = from_env("SILENT");
	orderer.blind = from_env("BLIND");
	orderer.undecided = from_env("UNDECIDED");
	while (!stop && orderer.wrong == NULL) {
		bool any = poll_processes(listener);

		if (!orderer_turn(&orderer, clock_mono_ms(), (int64_t)clock_unix_s()) && !any)
			(void)usleep(REST_US);
	}
	printf("height=%llu rounds=%llu again=%llu rejected=%llu%s%s\n",
	       (unsigned long long)orderer.height, (unsigned long long)orderer.rounds,
	       (unsigned long long)orderer.again, (unsigned long long)orderer.rejected,
	       orderer.wrong == NULL ? "" : " wrong: ", orderer.wrong == NULL ? "" : orderer.wrong);
	return orderer.wrong != NULL;
}

int main(int argc, char **argv)
{
	const struct sigaction act = { .sa_handler = on_signal };

	if (argc > 1 && strcmp(argv[1], "start") == 0)
		return wait_for_end();
	if (argc != 3 || strcmp(argv[1], "serve") != 0)
		return 2;
	must(sigaction(SIGTERM, &act, NULL) == 0 && sigaction(SIGINT, &act, NULL) == 0);
	return serve(argv[2]);
}
