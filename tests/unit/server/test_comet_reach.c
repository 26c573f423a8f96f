/*
 * test_comet_reach.c: which peer addresses CometBFT is given, and when it is restarted.
 *
 * A script replaces CometBFT: it saves its configuration and waits. The clock is simulated.
 */
#include "common/base/file.h"
#include "crypto/mem.h"
#include "tally-server/engine/comet/comet.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { SECOND = 1000, POLLS = 2000 };

static const char DEFINITION[] =
	"{\"format\": 2, \"title\": {\"en\": \"A\"}, \"languages\": [\"en\"], \"threshold\": 3,"
	" \"engine\": \"cometbft\", \"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
	" \"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
	" \"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}],"
	" \"styles\": [{\"id\": \"s\", \"unit\": \"u\", \"contests\": [\"c\"]}],"
	" \"contests\": [{\"id\": \"c\", \"type\": \"choose\", \"max\": 1, \"title\": {\"en\": \"C\"},"
	" \"options\": [{\"id\": \"o\", \"name\": {\"en\": \"O\"}}]}]}";
static const char SCRIPT[] = "#!/bin/sh\ncp config/config.toml told.new && mv told.new told\n"
                             "exec sleep 600\n";

static struct parties people;
static struct manifest *manifest;
static uint64_t clock_ms;
static const char *place[4];          /* each node's address, or NULL if unresolved */
static unsigned int links;            /* number of reachable nodes */
static char program[SCRATCH_PATH_BYTES];
static struct comet c;

static uint64_t now_ms(void *ctx)
{
	(void)ctx;
	return clock_ms;
}

static bool host(void *ctx, char out[static ADDRESS_HOST_MAX + 1], uint8_t peer)
{
	(void)ctx;
	if (place[peer] != NULL)
		(void)snprintf(out, ADDRESS_HOST_MAX + 1, "%s", place[peer]);
	return place[peer] != NULL;
}

static unsigned int online(void *ctx)
{
	(void)ctx;
	return links;
}

/* Advances the clock, and polls the engine every second. */
static void pass(uint64_t seconds)
{
	for (uint64_t i = 0; i < seconds; i++) {
		clock_ms += SECOND;
		reach_poll(&c, clock_ms);
		child_poll(&c, clock_ms);
	}
}

/* Waits for the script to start, and returns its configuration. The caller frees it. */
static char *child_config(void)
{
	uint8_t *text = NULL;
	size_t len;

	for (int i = 0; i < POLLS && text == NULL; i++) {
		if (file_read(scratch_path("told"), &text, &len, 65536) != ST_OK)
			(void)poll(NULL, 0, 5);
		child_poll(&c, clock_ms);   /* restarts a stopped process */
	}
	assert_non_null(text);
	assert_int_equal(unlink(scratch_path("told")), 0);
	return (char *)text;
}

static void assert_config(const char *what, bool is_there)
{
	char *text = child_config();

	if ((strstr(text, what) != NULL) != is_there)
		fail_msg("%s in: %s", what, text);
	free(text);
}

static int begin(void **state)
{
	static const char *const PLACES[4] = { "10.0.0.1", "10.0.0.2", "[fd00::3]", "10.0.0.4" };

	memcpy(place, PLACES, sizeof(place));
	clock_ms = UINT64_C(100) * SECOND;
	links = 4;
	c = (struct comet){
		.cfg = {
			.self = 0, .delta_ms = 100, .node = { .now_ms = now_ms, .host = host, .heard = online },
			.outside = { .manifest = manifest, .program = program, .bind = "*" },
		},
		.home = open(scratch_folder(), O_RDONLY | O_DIRECTORY | O_CLOEXEC),
		.events = -1, .child = { .rpc_fd = -1, .pidfd = -1 },
	};
	must_ok(manifest_committee(&c.cfg.committee, manifest));
	(void)snprintf(c.path, sizeof(c.path), "%s", scratch_folder());
	return 0;
}

static int end(void **state)
{
	(void)kill(c.child.pid, SIGKILL);
	(void)waitpid(c.child.pid, NULL, 0);
	return close(c.home);
}

static void it_gets_numeric_addresses_and_keeps_dialling(void **state)
{
	char *text;

	child_poll(&c, clock_ms);
	text = child_config();
	assert_non_null(strstr(text, "\nblock_time_tolerance = \"87600h\"\n"));
	assert_non_null(strstr(text, "@10.0.0.2:"));
	assert_non_null(strstr(text, "@[fd00::3]:"));
	assert_null(strstr(text, "@10.0.0.1:"));   /* itself */
	assert_non_null(strstr(text, "pex = true"));
	free(text);
}

static void it_restarts_when_a_missing_name_resolves(void **state)
{
	place[3] = NULL;
	child_poll(&c, clock_ms);
	assert_int_equal(c.child.pid, 0);   /* the first answers may take a moment */
	pass(4);
	assert_config("@10.0.0.4:", false);
	place[3] = "10.0.0.4";
	pass(20);
	assert_config("@10.0.0.4:", true);
}

static void it_restarts_when_a_node_has_moved(void **state)
{
	child_poll(&c, clock_ms);
	assert_config("@10.0.0.2:", true);
	place[1] = NULL;                    /* a lookup that fails changes nothing */
	pass(20);
	assert_false(c.child.is_replaced);
	place[1] = "10.0.0.77";
	pass(20);
	assert_config("@10.0.0.77:", true);
}

/* After a long outage CometBFT redials only hourly, while our own links recover at once. */
static void it_restarts_when_stalled_despite_a_quorum(void **state)
{
	pid_t first;

	child_poll(&c, clock_ms);
	free(child_config());
	first = c.child.pid;
	c.work_ms = clock_ms;               /* a ballot waits */
	links = 2;
	pass(3600);
	assert_int_equal(c.child.pid, first);
	links = 3;
	pass(50);
	assert_int_equal(c.child.pid, first);
	pass(15);
	free(child_config());
	assert_int_not_equal(c.child.pid, first);
	first = c.child.pid;
	pass(100);                          /* the timeout grows each time */
	assert_int_equal(c.child.pid, first);
	assert_false(c.child.is_replaced);
	pass(30);
	free(child_config());
	assert_int_not_equal(c.child.pid, first);
}

static void it_is_left_alone_while_blocks_come_or_nothing_waits(void **state)
{
	pid_t first;

	child_poll(&c, clock_ms);
	free(child_config());
	first = c.child.pid;
	pass(600);
	assert_int_equal(c.child.pid, first);
	c.work_ms = clock_ms;
	for (int i = 0; i < 20; i++) {
		pass(50);
		reach_moved(&c);   /* a block was committed */
	}
	assert_int_equal(c.child.pid, first);
	assert_false(c.child.is_replaced);
}

static void make_program(void)
{
	FILE *f;

	(void)snprintf(program, sizeof(program), "%s", scratch_path("program"));
	f = fopen(program, "we");
	must(f != NULL && fputs(SCRIPT, f) >= 0 && fclose(f) == 0);
	must(chmod(program, 0700) == 0 && mkdir(scratch_path("config"), 0700) == 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(it_gets_numeric_addresses_and_keeps_dialling, begin, end),
		cmocka_unit_test_setup_teardown(
			it_restarts_when_a_missing_name_resolves, begin, end),
		cmocka_unit_test_setup_teardown(it_restarts_when_a_node_has_moved, begin, end),
		cmocka_unit_test_setup_teardown(it_restarts_when_stalled_despite_a_quorum,
		                                begin, end),
		cmocka_unit_test_setup_teardown(it_is_left_alone_while_blocks_come_or_nothing_waits, begin,
		                                end),
	};
	int failed;

	must_ok(crypto_init());
	parties_make(&people, 4, 1);
	for (size_t i = 0; i < 4; i++) {
		struct sign_secret secret;

		people.party[i].draft.has_engine_keys = true;
		sign_keygen(&secret, people.party[i].draft.vote_key);
		sign_keygen(&secret, people.party[i].draft.peer_key);
		parties_remake(&people, i);
	}
	manifest = parties_manifest(&people, DEFINITION);
	make_program();
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	manifest_free(manifest);
	scratch_remove();
	return failed;
}
