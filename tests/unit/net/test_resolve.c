/*
 * test_resolve.c: a sandboxed process can resolve host names, even after a file in /etc was
 * replaced. The test mounts its own /etc in a mount namespace.
 */
#include "common/base/file.h"
#include "common/base/sandbox.h"
#include "common/net/lookup.h"
#include "common/net/resolve.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { FOUND = 40, LOST = 41, NO_NAMESPACE = 42, BROKEN = 43 };   /* what the child exits with */
enum { POLLS = 1000, POLL_US = 10000 };

static char etc[SCRATCH_PATH_BYTES];

/* Replaces the file with a new one, as system tools do. */
static void replace(const char *name, const char *text)
{
	char path[SCRATCH_PATH_BYTES + 32];

	(void)snprintf(path, sizeof(path), "%s/%s", etc, name);
	assert_int_equal(file_write(path, text, strlen(text), FILE_REPLACE, FILE_PUBLIC), ST_OK);
}

static bool mount_own_etc(void)
{
	return unshare(CLONE_NEWNS) == 0 && mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	       mount(etc, "/etc", NULL, MS_BIND, NULL) == 0;
}

/* Waits until the name resolves to this address. */
static bool becomes(struct resolve *r, const char *address)
{
	struct lookup_result known[LOOKUP_MAX];
	struct in_addr want;

	if (inet_pton(AF_INET, address, &want) != 1)
		return false;
	for (int i = 0; i < POLLS; i++) {
		const struct sockaddr_in *at = (const struct sockaddr_in *)&known[0].addr;

		if (resolve_get(r, known) > 0 && at->sin_family == AF_INET &&
		    at->sin_addr.s_addr == want.s_addr)
			return true;
		resolve_again(r);
		(void)usleep(POLL_US);
	}
	return false;
}

/* As tally-server confines itself (tally-server/node/open.c). */
static int confined(int told, int tell)
{
	static const char *const write_here[] = { "/dev/null", NULL };
	static const char *const read_here[] = { "/usr", "/lib", "/lib64", "/etc/hosts",
	                                         "/etc/nsswitch.conf", "/etc/host.conf", NULL };
	struct resolve *r;
	enum status st;
	char byte = 0;

	if (!mount_own_etc())
		return NO_NAMESPACE;
	if (lookup_start() != ST_OK)
		return BROKEN;
	st = sandbox_folders(write_here, read_here);
	if ((st != ST_OK && st != ST_NOT_FOUND) || resolve_open(&r, "node.test", 4000) != ST_OK ||
	    !becomes(r, "127.0.0.5") || write(tell, &byte, 1) != 1 || read(told, &byte, 1) != 1)
		return BROKEN;
	return becomes(r, "127.0.0.6") ? FOUND : LOST;
}

static void a_confined_process_sees_the_new_hosts(void **state)
{
	int down[2], up[2], status = 0;
	char byte = 0;
	pid_t pid;

	memcpy(etc, scratch_path("etc"), sizeof(etc));
	assert_int_equal(mkdir(etc, 0755), 0);
	replace("nsswitch.conf", "hosts: files\n");   /* no DNS queries */
	replace("hosts", "127.0.0.5 node.test\n");
	assert_int_equal(pipe(down) | pipe(up), 0);
	assert_true((pid = fork()) >= 0);
	if (pid == 0)
		_exit(confined(down[0], up[1]));
	(void)close(up[1]);
	if (read(up[0], &byte, 1) == 1) {
		replace("hosts", "127.0.0.6 node.test\n");
		assert_int_equal(write(down[1], &byte, 1), 1);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	if (WEXITSTATUS(status) == NO_NAMESPACE)
		skip();
	assert_int_equal(WEXITSTATUS(status), FOUND);
}

/* Lookups of this name report what their process can reach, as the last byte of an address. */
enum { READS_KEY = 1, HAS_UNIX_SOCKET = 2, CHANGES_MODE = 4 };
static char key[SCRATCH_PATH_BYTES];

int __real_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                       struct addrinfo **out);
int __wrap_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                       struct addrinfo **out);

int __wrap_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                       struct addrinfo **out)
{
	char address[32];

	if (strncmp(host, "reach.", 6) != 0 || (hints->ai_flags & AI_NUMERICHOST) != 0)
		return __real_getaddrinfo(host, port, hints, out);
	(void)snprintf(address, sizeof(address), "127.0.1.%d",
	               READS_KEY * (open(key, O_RDONLY | O_CLOEXEC) >= 0) +
	                   HAS_UNIX_SOCKET * (socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0) >= 0) +
	                   CHANGES_MODE * (chmod(key, 0600) == 0));
	return __real_getaddrinfo(address, port, hints, out);
}

static int reach_of(const char *name, bool has_helper)
{
	const pid_t pid = fork();
	struct lookup_result found[LOOKUP_MAX];
	int status = 0;

	if (pid == 0)
		_exit((has_helper && lookup_start() != ST_OK) || lookup_name(found, name, "4000") == 0 ?
		          BROKEN :
		          (int)(ntohl(((struct sockaddr_in *)&found[0].addr)->sin_addr.s_addr) & 0xff));
	assert_int_equal(waitpid(pid, &status, 0), pid);
	return WEXITSTATUS(status);
}

static void a_lookup_reaches_neither_a_key_nor_the_session(void **state)
{
	memcpy(key, scratch_path("node.key"), sizeof(key));
	assert_int_equal(file_write(key, "k", 1, FILE_NEW, FILE_PRIVATE), ST_OK);
	assert_int_equal(reach_of("reach.test", false), READS_KEY | HAS_UNIX_SOCKET | CHANGES_MODE);
	assert_int_equal(reach_of("reach.test", true), 0);
	assert_int_equal(reach_of("reach.local", true) & (READS_KEY | HAS_UNIX_SOCKET),
	                 HAS_UNIX_SOCKET);
}

static void a_moved_node_is_followed_on_its_own_ports(void **state)
{
	struct resolve *r, *neighbour;

	memcpy(etc, scratch_path("moves"), sizeof(etc));
	assert_int_equal(mkdir(etc, 0755), 0);
	replace("moved", "");
	assert_int_equal(setenv(LOOKUP_MOVED, scratch_path("moves/moved"), 1), 0);
	assert_int_equal(resolve_open(&r, "127.0.0.5", 4027), ST_OK);
	assert_int_equal(resolve_open(&neighbour, "127.0.0.5", 4032), ST_OK);
	replace("moved", "127.0.0.55 4000 127.0.0.9\n127.0.0.5 4000 127.0.0.6\n"
	                 "127.0.0.5 4032 127.0.0.7\n");
	assert_true(becomes(r, "127.0.0.6") && becomes(neighbour, "127.0.0.7"));
	replace("moved", "");
	assert_true(becomes(r, "127.0.0.5"));
	resolve_close(r);
	resolve_close(neighbour);
}

static void a_number_needs_no_lookup(void **state)
{
	struct lookup_result known[LOOKUP_MAX];
	struct resolve *r;

	assert_int_equal(resolve_open(&r, "[::1]", 4000), ST_OK);
	assert_int_equal(resolve_get(r, known), 1);
	assert_int_equal(known[0].addr.ss_family, AF_INET6);
	resolve_close(r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_confined_process_sees_the_new_hosts),
		cmocka_unit_test(a_number_needs_no_lookup),
		cmocka_unit_test(a_lookup_reaches_neither_a_key_nor_the_session),
		cmocka_unit_test(a_moved_node_is_followed_on_its_own_ports),
	};

	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
