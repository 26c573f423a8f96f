/*
 * test_follow_once.c: `voter-follow --once` waits, and reports progress, while its copy of the
 * chain catches up. The real loop runs on a simulated clock (--wrap).
 */
#include "common/base/file.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/stroll.h"   /* a monitor among simulated nodes (the "crowd") */
#include "tests/unit/lib/test.h"
#include "voter-client/observer/follow/follow.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { BLOCKS = 60, WAIT_MS = 500, TIMEOUT_S = 10 };

struct follow_options follow_opt = { .interval_s = 10, .timeout_s = TIMEOUT_S, .once = true };

static struct stroll s;
static uint64_t clock_ms = 1000;
static enum status (*inner)(void *ctx, struct client_event *event, int timeout_ms);

uint64_t __wrap_clock_mono_ms(void);
uint64_t __wrap_clock_mono_ms(void)
{
	return clock_ms;
}

static enum status slowly(void *ctx, struct client_event *event, int timeout_ms)
{
	clock_ms += WAIT_MS;
	return inner(ctx, event, timeout_ms);
}

/* Runs the loop of `voter-follow --once`. The caller frees its output, *said. */
static struct follow_run look_once(char **said)
{
	const volatile sig_atomic_t stop = 0;
	struct sink lines = { .fd = STDOUT_FILENO };
	struct follow_run r = { .presence = { .nodes = 4 }, .out = &lines };
	char path[SCRATCH_PATH_BYTES], there[SCRATCH_PATH_BYTES];
	int out = dup(STDOUT_FILENO), fd;
	uint8_t *text = NULL;
	size_t len;

	(void)snprintf(path, sizeof(path), "%s", scratch_path("said"));
	(void)snprintf(there, sizeof(there), "%s", scratch_path("presence"));
	r.port = &s.crowd.port;
	r.copy = &s.copy;
	r.vault = &s.vault;
	r.w = s.w;
	r.presence_path = there;
	(void)fflush(stdout);
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	assert_true(fd >= 0 && dup2(fd, STDOUT_FILENO) >= 0);
	follow_loop(&r, &stop);
	(void)fflush(stdout);
	assert_true(dup2(out, STDOUT_FILENO) >= 0 && close(out) == 0 && close(fd) == 0);
	assert_int_equal(file_read(path, &text, &len, 1 << 20), ST_OK);
	*said = (char *)text;
	return r;
}

static void make(const char *name)
{
	stroll_make(&s, stroll_town, name);
	s.crowd.blocks_max = 1;
	inner = s.crowd.port.poll;
	s.crowd.port.poll = slowly;
	stroll_up(&s);
}

static void catching_up_does_not_time_out(void **state)
{
	uint64_t begun = clock_ms;
	struct follow_run r;
	char *said;

	make("long");
	r = look_once(&said);
	assert_int_equal(r.failed, ST_OK);
	assert_int_equal(r.end, FOLLOW_REACHED);
	assert_true(clock_ms - begun > UINT64_C(1000) * TIMEOUT_S);
	assert_non_null(strstr(said, "catching up with block"));
	assert_null(strstr(said, ": 0 of 4 nodes agree"));
	assert_non_null(strstr(said, "4 of 4 nodes agree."));
	free(said);
	reports_free(&r.reports);
	stroll_free(&s);
}

static void too_few_answering_nodes_time_out(void **state)
{
	uint64_t begun = clock_ms;
	struct follow_run r;
	char *said;

	make("few");
	for (int i = 0; i < 3; i++)
		s.crowd.node[i].character = CROWD_SILENT;
	r = look_once(&said);
	assert_int_equal(r.end, FOLLOW_TIMED_OUT);
	assert_in_range(clock_ms - begun, 1000 * TIMEOUT_S, 200 * 1000 * TIMEOUT_S);
	free(said);
	reports_free(&r.reports);
	stroll_free(&s);
}

static int set_up(void **state)
{
	int rc = stroll_begin(state);

	while (stroll_town->blocks < BLOCKS)
		town_block(stroll_town, NULL, 0);
	return rc;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(catching_up_does_not_time_out),
		cmocka_unit_test(too_few_answering_nodes_time_out),
	};

	return cmocka_run_group_tests(tests, set_up, stroll_end);
}
